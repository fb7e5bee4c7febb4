/* SPDX-License-Identifier: Apache-2.0 */
/* The replicas that one answer to Metadata shows as out of sync, so that another can be compared.
 */
#ifndef IO_POLLS_SHORT_ISRS_H
#define IO_POLLS_SHORT_ISRS_H

#include <stddef.h>
#include <stdint.h>

struct md_topic;
struct metadata;

/* Some replicas that are out of sync. Their order means nothing, so the digest is a sum. */
struct lag_digest {
	size_t n;
	uint64_t digest;
};

/* Starts zeroed. */
struct short_isrs {
	struct lag_digest all;
	uint64_t *hashes; /* of each replica, sorted */
	size_t cap;
};

void short_isrs_take(struct short_isrs *known, const struct metadata *md);
void short_isrs_fini(struct short_isrs *known);
/* Adds the replicas that are out of sync in `mt`, but not in `known`. */
void short_isrs_add_unknown(
	const struct short_isrs *known, const struct md_topic *mt, struct lag_digest *unknown);

#endif
