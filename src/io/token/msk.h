/* SPDX-License-Identifier: Apache-2.0 */
/* The token of Amazon MSK's IAM login: a URL that is signed with AWS credentials. */
#ifndef IO_TOKEN_MSK_H
#define IO_TOKEN_MSK_H

#include "source.h"

enum { MSK_REGION_MAX = 40 };

struct msk_credentials {
	struct secret key_id, key, session; /* `session` is empty for permanent credentials */
	wall_ms end;                        /* 0 if it is unknown */
};

/* Finds the region in a host name of AWS. Returns false for other names. */
bool msk_region_of_host(const char *host, char region[MSK_REGION_MAX]);

/* The token ends after 15 minutes, or with the credentials. Fails only if OpenSSL does. Pure. */
bool msk_sign(const struct msk_credentials *credentials, const char *region, wall_ms now,
	struct token *out) __attribute__((warn_unused_result));

#endif
