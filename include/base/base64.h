/* SPDX-License-Identifier: Apache-2.0 */
/* Bytes as text and back: RFC 4648, without line ends. Not for secrets. */
#ifndef BASE_BASE64_H
#define BASE_BASE64_H

#include <stddef.h>

#include "base/json.h"

struct strbuf;

#define BASE64_SIZE(n) (((n) + 2) / 3 * 4 + 1)

/* The alphabet for URLs, without padding. Returns `out`, which needs BASE64_SIZE(n) bytes. */
char *base64_url(char *out, const void *bytes, size_t n);
/* Appends the standard form, with padding. */
void base64_write(struct strbuf *out, const void *bytes, size_t n);
/* The standard form as a new JSON string. */
json_t *base64_json(const void *bytes, size_t n);
/* Appends the decoded bytes. False: `s` isn't base64. */
bool base64_read(struct strbuf *out, const char *s) __attribute__((warn_unused_result));
/* Stores text under `key`, other bytes as base64 under `key`64. data[len] must be a NUL. */
void base64_put_field(json_t *obj, const char *key, const char *data, size_t len);
/* Appends what base64_put_field stored. A missing field is no error. */
bool base64_get_field(
	const json_t *obj, const char *key, struct strbuf *out, bool *found, struct err *err);

#endif
