/* SPDX-License-Identifier: Apache-2.0 */
/* realloc(3) may leave the old bytes behind, so growing is copying and wiping. */
#include "base/secret.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/utf8.h"

enum { SECRET_FIRST_BYTES = 64 };

void secret_init(struct secret *sc)
{
	*sc = (struct secret){ NULL, 0, 0 };
}

void secret_fini(struct secret *sc)
{
	if (sc->bytes)
		explicit_bzero(sc->bytes, sc->cap);
	mem_free(&sc->bytes);
	secret_init(sc);
}

/* Room for `n` bytes and the NUL. */
static void grow(struct secret *sc, size_t n)
{
	struct secret bigger;

	assert(n < SIZE_MAX / 2);
	if (n < sc->cap)
		return;
	bigger.cap = sc->cap * 2 > n + 1 ? sc->cap * 2 : n + 1;
	if (bigger.cap < SECRET_FIRST_BYTES)
		bigger.cap = SECRET_FIRST_BYTES;
	bigger.bytes = mem_alloc(bigger.cap);
	bigger.n = sc->n;
	if (sc->bytes)
		memcpy(bigger.bytes, sc->bytes, sc->n);
	bigger.bytes[bigger.n] = '\0';
	secret_fini(sc);
	*sc = bigger;
}

void secret_setn(struct secret *sc, const void *bytes, size_t n)
{
	struct secret fresh = { 0 };

	secret_putn(&fresh, bytes, n);
	secret_move(sc, &fresh);
}

void secret_set(struct secret *sc, const char *s)
{
	secret_setn(sc, s, strlen(s));
}

void secret_putn(struct secret *sc, const void *bytes, size_t n)
{
	grow(sc, sc->n + n);
	if (n > 0)
		memcpy(sc->bytes + sc->n, bytes, n);
	sc->n += n;
	sc->bytes[sc->n] = '\0';
}

void secret_putc(struct secret *sc, char c)
{
	secret_putn(sc, &c, 1);
}

void secret_put_utf8(struct secret *out, uint32_t cp)
{
	char bytes[4];

	secret_putn(out, bytes, utf8_encode_cp((int32_t)cp, bytes));
}

void secret_put_escaped(struct secret *out, const char *text, const char *keep)
{
	static const char hex[] = "0123456789ABCDEF";

	for (; *text; text++) {
		unsigned char c = (unsigned char)*text;

		if (ascii_is_alnum_or(*text, keep))
			secret_putc(out, (char)(c == ' ' ? '+' : c));
		else
			secret_putn(out, (const char[]){ '%', hex[c >> 4], hex[c & 15] }, 3);
	}
}

void secret_move(struct secret *to, struct secret *from)
{
	struct secret moved = *from;

	secret_init(from);
	secret_fini(to);
	*to = moved;
}

bool secret_is_set(const struct secret *sc)
{
	return sc->bytes != NULL;
}

const char *secret_reveal(const struct secret *sc)
{
	return sc->bytes ? sc->bytes : "";
}

const char *secret_text(const struct secret *sc)
{
	return sc->n > 0 ? "***" : "";
}

void secret_free_text(char **pp)
{
	if (*pp)
		explicit_bzero(*pp, strlen(*pp));
	mem_free(pp);
}
