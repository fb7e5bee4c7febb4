/* SPDX-License-Identifier: Apache-2.0 */
/*
 * PEM as people have it: with words between the blocks, on one line in a
 * properties file, with blanks where line ends were (Kafka reads all of these:
 * DefaultSslEngineFactory.PemParser). OpenSSL wants lines of at most 64, so each
 * block is written anew and handed to it alone.
 */
#include "stores_parts.h"

#include <string.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/linkage.h"

enum { PEM_LINE = 64 };

static const char begin_mark[] = "-----BEGIN ", end_mark[] = "-----END ", dashes[] = "-----";

struct block {
	const char *label, *body, *next; /* next: behind the whole */
	size_t label_n, body_n;
	unsigned line;                   /* where it begins, from 1 */
};

struct pem {
	const struct store_how *how;
	struct store_items *it;
	const char *start;
};

static unsigned line_of(const struct pem *pm, const char *at)
{
	unsigned line = 1;

	for (const char *s = pm->start; s < at; s++)
		line += *s == '\n';
	return line;
}

/* ---- blocks ------------------------------------------------------------------------ */

/* `begin` is at a begin_mark. */
static bool read_block(const struct pem *pm, const char *begin, struct block *bl, struct err *err)
{
	const char *end;
	char closing[128];

	bl->line = line_of(pm, begin);
	bl->label = begin + strlen(begin_mark);
	end = strstr(bl->label, dashes);
	bl->label_n = end ? (size_t)(end - bl->label) : 0;
	if (bl->label_n == 0 || !str_printf(closing, sizeof(closing), "%s%.*s%s", end_mark, (int)bl->label_n, bl->label, dashes))
		return err_set(err, ERR_FORMAT, "%s: line %u: the first line of this PEM block is damaged", pm->how->name, bl->line);
	bl->body = end + strlen(dashes);
	end = strstr(bl->body, closing);
	if (!end)
		return err_set(err, ERR_FORMAT, "%s: the PEM block that begins in line %u has no end", pm->how->name, bl->line);
	bl->body_n = (size_t)(end - bl->body);
	bl->next = end + strlen(closing);
	return true;
}

static bool put_base64(const struct pem *pm, const struct block *bl, struct secret *out, struct err *err)
{
	unsigned column = 0;

	for (size_t i = 0; i < bl->body_n; i++) {
		char c = bl->body[i];

		if (ascii_is_space(c))
			continue;
		if (!ascii_is_alnum_or(c, "+/="))
			return err_set(err, ERR_FORMAT, "%s: the PEM block in line %u has a character that isn't base64",
				       pm->how->name, bl->line);
		secret_putc(out, c);
		if (++column % PEM_LINE == 0)
			secret_putc(out, '\n');
	}
	if (column % PEM_LINE != 0) /* an empty line would end headers that aren't there */
		secret_putc(out, '\n');
	return true;
}

/* Of a block with headers (Proc-Type, of old enciphered keys), which must be in lines already. */
static bool put_lines(const struct pem *pm, const struct block *bl, struct secret *out, struct err *err)
{
	size_t i = 0;

	while (i < bl->body_n && bl->body[i] != '\n' && ascii_is_space(bl->body[i]))
		i++;
	if (i == bl->body_n || bl->body[i] != '\n')
		return err_set(err, ERR_FORMAT, "%s: write each header of the PEM block in line %u on its own line",
			       pm->how->name, bl->line);
	secret_putn(out, bl->body + i + 1, bl->body_n - i - 1);
	return true;
}

/* The block as OpenSSL wants it. */
static bool rewrite(const struct pem *pm, const struct block *bl, struct secret *out, struct err *err)
{
	bool has_headers = memchr(bl->body, ':', bl->body_n) != NULL;

	secret_set(out, begin_mark);
	secret_putn(out, bl->label, bl->label_n);
	secret_putn(out, "-----\n", 6);
	if (has_headers ? !put_lines(pm, bl, out, err) : !put_base64(pm, bl, out, err))
		return false;
	secret_putn(out, end_mark, strlen(end_mark));
	secret_putn(out, bl->label, bl->label_n);
	secret_putn(out, "-----\n", 6);
	return true;
}

static bool label_ends(const struct block *bl, const char *word)
{
	size_t n = strlen(word);

	return bl->label_n >= n && memcmp(bl->label + bl->label_n - n, word, n) == 0;
}

/* ---- keys ---------------------------------------------------------------------------- */

struct password_request {
	const struct secret *password;
	bool was_asked;
};

static int give_password(char *buf, int size, int rwflag, void *ctx)
{
	struct password_request *as = ctx;

	as->was_asked = true;
	if (as->password->n > (size_t)size)
		return -1;
	memcpy(buf, secret_reveal(as->password), as->password->n);
	return (int)as->password->n;
}

static EVP_PKEY *read_key_once(const struct secret *text, struct password_request *as, OSSL_LIB_CTX *ctx)
{
	BIO *bio = BIO_new_mem_buf(secret_reveal(text), (int)text->n);
	EVP_PKEY *key = PEM_read_bio_PrivateKey_ex(bio, NULL, give_password, as, ctx, NULL);

	BIO_free(bio);
	return key;
}

/* With every form of the password; then once more with the ciphers of old. */
static EVP_PKEY *read_key(struct pem *pm, const struct secret *text, bool *was_asked)
{
	struct secret password = { 0 };
	struct password_request as = { &password, false };
	EVP_PKEY *key = NULL;

	for (unsigned round = 0; round < 2 && !key; round++) {
		if (round > 0 && (!as.was_asked || !store_legacy_load(&pm->it->legacy, pm->how, NULL)))
			break;
		for (unsigned i = 0; !key && store_password(pm->how->key_password, i, &password); i++)
			key = read_key_once(text, &as, pm->it->legacy.ctx);
	}
	secret_fini(&password);
	*was_asked = as.was_asked;
	return key;
}

static bool add_key(struct pem *pm, const struct block *bl, const struct secret *text, struct err *err)
{
	struct store_key sk = { NULL, { .n = 0 } };
	bool was_asked;

	pm->it->n_shrouded++;
	if (!pm->how->wants_keys)
		return store_items_add_key(pm->it, pm->how, sk, err);
	sk.key = read_key(pm, text, &was_asked);
	if (sk.key)
		return store_items_add_key(pm->it, pm->how, sk, err);
	if (was_asked && pm->how->key_password->n == 0)
		return err_set(err, ERR_REFUSED, "%s: the private key is encrypted. Set ssl.key.password", pm->how->name);
	if (was_asked && linkage_is_static())
		return err_set(err, ERR_REFUSED, "%s: can't decrypt the private key. Check ssl.key.password. If the key uses an old "
			       "cipher, which the static kafops lacks, convert the key with openssl pkcs8 -topk8 -v2 aes256", pm->how->name);
	if (was_asked)
		return err_set(err, ERR_REFUSED, "%s: wrong password for the private key. Check ssl.key.password",
			       pm->how->name);
	return err_set(err, ERR_FORMAT, "%s: the private key in line %u is damaged, or OpenSSL doesn't support it",
		       pm->how->name, bl->line);
}

/* ---- the whole ------------------------------------------------------------------------- */

static bool add_cert(struct pem *pm, const struct block *bl, const struct secret *text, struct err *err)
{
	BIO *bio = BIO_new_mem_buf(secret_reveal(text), (int)text->n);
	X509 *x = PEM_read_bio_X509(bio, NULL, NULL, NULL);

	BIO_free(bio);
	if (!x)
		return err_set(err, ERR_FORMAT, "%s: the certificate in line %u is damaged", pm->how->name, bl->line);
	return store_items_add_cert(pm->it, pm->how, (struct store_cert){ x, { .n = 0 }, true }, err);
}

static bool add_block(struct pem *pm, const struct block *bl, struct err *err)
{
	bool is_cert = label_ends(bl, "CERTIFICATE"), is_key = label_ends(bl, "PRIVATE KEY");
	struct secret text = { 0 };
	bool is_ok;

	if (!is_cert && !is_key)
		return true; /* revocation lists, parameters */
	is_ok = rewrite(pm, bl, &text, err) && (is_cert ? add_cert(pm, bl, &text, err) : add_key(pm, bl, &text, err));
	secret_fini(&text);
	return is_ok;
}

bool store_read_pem(const struct secret *bytes, const struct store_how *how, struct store_items *it, struct err *err)
{
	struct pem pm = { how, it, secret_reveal(bytes) };
	struct block bl = { .label = NULL };

	for (const char *at = strstr(pm.start, begin_mark); at; at = strstr(bl.next, begin_mark))
		if (!read_block(&pm, at, &bl, err) || !add_block(&pm, &bl, err))
			return false;
	return true;
}
