/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the answer of a token server, a token, and the claims of a JWT. */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/mem.h"
#include "src/io/token/decode.h"

enum { WAY_ANSWER, WAY_REFUSAL, WAY_TOKEN, WAY_CLAIMS, WAYS };

const char *const fuzz_words[] = { "\"access_token\":", "\"id_token\":", "\"expires_in\":",
	"\"exp\":", "\"error\":", "\"pa55\"", "{", "}", ",", ".", "=", "-1", "1e308",
	"9223372036854775807", "\\u0000", "\\u0001", " ", "\xff" };
const size_t fuzz_n_words = sizeof(fuzz_words) / sizeof(fuzz_words[0]);

static void make_jwt(struct secret *out, const uint8_t *claims, size_t n)
{
	char *middle = base64_url(mem_alloc(BASE64_SIZE(n)), claims, n);

	secret_set(out, "e30.");
	secret_putn(out, middle, strlen(middle));
	secret_putc(out, '.');
	mem_free(&middle);
}

static void fuzz_way(int which, size_t way, const uint8_t *bytes, size_t n)
{
	const wall_ms now = { 1700000000000 };
	int status = way == WAY_ANSWER ? 200 : (int)(300 + n % 300);
	struct secret body = { 0 };
	struct token token = { 0 };
	struct err err = { 0 };

	secret_setn(way < WAY_TOKEN ? &body : &token.text, bytes, n);
	if (way == WAY_CLAIMS)
		make_jwt(&token.text, bytes, n);
	if ((way >= WAY_TOKEN || token_decode_answer("URL", status, &body, now, &token, &err)) &&
		token_decode(&token, &err)) {
		assert(way != WAY_REFUSAL && token.text.n > 0 && token.text.n <= TOKEN_MAX_BYTES);
		assert(token.end.ms >= 0 && token.end.ms < INT64_MAX / 1000); /* librdkafka's µs */
		for (size_t i = 0; i < token.text.n; i++)
			assert(token.text.bytes[i] > ' ' && token.text.bytes[i] <= '~');
	} else {
		assert(!strstr(err.text, "pa55"));
		fuzz_check_failure(&err);
	}
	secret_fini(&body);
	secret_fini(&token.text);
}

const char fuzz_corpus[] = "tests/fuzz/token";

const struct fuzz_target fuzz_targets[] = {
	{ .name = "token", .n_ways = WAYS, .run = fuzz_way },
};
const size_t fuzz_n_targets = sizeof(fuzz_targets) / sizeof(fuzz_targets[0]);
