/* SPDX-License-Identifier: Apache-2.0 */
/* Signs the URL with AWS Signature Version 4, as aws-msk-iam-sasl-signer-python 1.0.2 does. */
#include "msk.h"

#include <string.h>
#include <time.h>

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include "base/base64.h"
#include "base/mem.h"
#include "base/str.h"

enum { LIFE_MS = 900 * 1000, DAY_BYTES = 8 };

struct signing {
	const struct msk_credentials *credentials;
	char time[sizeof("20260102T030405Z")];
	char scope[MSK_REGION_MAX + 40];
	char host[MSK_REGION_MAX + 24];
	struct secret query;
};

/* Appends the strings up to a NULL. */
static void put_all(struct secret *out, const char *const *parts)
{
	for (; *parts; parts++)
		secret_putn(out, *parts, strlen(*parts));
}

#define PUT(out, ...) put_all(out, (const char *const[]){ __VA_ARGS__, NULL })

static void put_escaped(struct secret *out, const char *prefix, const char *value)
{
	PUT(out, prefix);
	secret_put_escaped(out, value, "-_.~");
}

static void put_hex(struct secret *out, const unsigned char sum[SHA256_DIGEST_LENGTH])
{
	for (size_t i = 0; i < SHA256_DIGEST_LENGTH; i++) {
		secret_putc(out, "0123456789abcdef"[sum[i] >> 4]);
		secret_putc(out, "0123456789abcdef"[sum[i] & 15]);
	}
}

static bool put_hash(struct secret *out, const char *text)
{
	unsigned char sum[SHA256_DIGEST_LENGTH];

	if (!SHA256((const unsigned char *)text, strlen(text), sum))
		return false;
	put_hex(out, sum);
	return true;
}

/* Replaces the key by its HMAC of the text. */
static bool mix(struct secret *key, const char *text, size_t n)
{
	unsigned char sum[SHA256_DIGEST_LENGTH] = { 0 };
	bool is_ok = HMAC(EVP_sha256(), secret_reveal(key), (int)key->n,
			     (const unsigned char *)text, n, sum, NULL) != NULL;

	secret_setn(key, sum, sizeof(sum));
	explicit_bzero(sum, sizeof(sum));
	return is_ok;
}

/* The parameters are sorted by name. */
static void make_query(struct signing *sg)
{
	PUT(&sg->query, "Action=kafka-cluster%3AConnect&X-Amz-Algorithm=AWS4-HMAC-SHA256");
	put_escaped(&sg->query, "&X-Amz-Credential=", secret_reveal(&sg->credentials->key_id));
	put_escaped(&sg->query, "%2F", sg->scope);
	PUT(&sg->query, "&X-Amz-Date=", sg->time, "&X-Amz-Expires=900");
	if (sg->credentials->session.n > 0)
		put_escaped(&sg->query,
			"&X-Amz-Security-Token=", secret_reveal(&sg->credentials->session));
	PUT(&sg->query, "&X-Amz-SignedHeaders=host");
}

static bool put_signature(struct secret *out, const struct signing *sg)
{
	struct secret request = { 0 }, text = { 0 }, key = { 0 };
	bool is_ok;

	PUT(&request, "GET\n/\n", secret_reveal(&sg->query), "\nhost:", sg->host, "\n\nhost\n");
	PUT(&text, "AWS4-HMAC-SHA256\n", sg->time, "\n", sg->scope, "\n");
	PUT(&key, "AWS4", secret_reveal(&sg->credentials->key));
	is_ok = put_hash(&request, "") && put_hash(&text, secret_reveal(&request));
	for (const char *part = sg->scope; is_ok && *part; part += *part == '/') {
		size_t n = strcspn(part, "/");

		is_ok = mix(&key, part, n);
		part += n;
	}
	is_ok = is_ok && mix(&key, secret_reveal(&text), text.n);
	if (is_ok)
		put_hex(out, (const unsigned char *)secret_reveal(&key));
	secret_fini(&request);
	secret_fini(&text);
	secret_fini(&key);
	return is_ok;
}

bool msk_sign(const struct msk_credentials *credentials, const char *region, wall_ms now,
	struct token *out)
{
	struct signing sg = { .credentials = credentials };
	time_t seconds = (time_t)(now.ms / 1000);
	struct secret url = { 0 };
	struct tm utc;
	char *text;
	bool is_ok;

	if (!gmtime_r(&seconds, &utc) ||
		!strftime(sg.time, sizeof(sg.time), "%Y%m%dT%H%M%SZ", &utc))
		return false;
	str_printf(sg.scope, sizeof(sg.scope), "%.*s/%s/kafka-cluster/aws4_request", DAY_BYTES,
		sg.time, region);
	str_printf(sg.host, sizeof(sg.host), "kafka.%s.amazonaws.com", region);
	make_query(&sg);
	PUT(&url, "https://", sg.host, "/?", secret_reveal(&sg.query), "&X-Amz-Signature=");
	is_ok = put_signature(&url, &sg);
	PUT(&url, "&User-Agent=kafops");
	text = base64_url(mem_alloc(BASE64_SIZE(url.n)), secret_reveal(&url), url.n);
	secret_set(&out->text, text);
	out->end.ms = (int64_t)seconds * 1000 + LIFE_MS;
	if (credentials->end.ms != 0 && credentials->end.ms < out->end.ms)
		out->end = credentials->end;
	secret_free_text(&text);
	secret_fini(&url);
	secret_fini(&sg.query);
	return is_ok;
}
