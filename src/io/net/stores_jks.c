/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Reads JKS stores of versions 1 and 2, as JavaKeyStore.java and KeyProtector.java of the JDK do.
 * The first pass only finds the checksum, so that a store that is cut off isn't reported as a
 * wrong password. The second pass decodes the entries.
 */
#include "stores_parts.h"

#include <string.h>

#include <openssl/sha.h>

#include "base/utf8.h"
#include "wire/buf.h"

enum { TAG_KEY = 1, TAG_TRUSTED = 2, ENTRY_MIN_BYTES = 18, CERT_MIN_BYTES = 4 };

static const char checksum_words[] = "Mighty Aphrodite";
static const char protector_oid[] = "1.3.6.1.4.1.42.2.17.1.1";

struct jks {
	struct wire_reader rd;
	int32_t version;
	const struct store_how *how;
	struct store_items *it; /* NULL in the first pass */
};

static void put_utf16(struct secret *out, uint32_t unit)
{
	secret_putc(out, (char)(unit >> 8));
	secret_putc(out, (char)(unit & 0xff));
}

/*
 * Sets `out` to a form of the password in UTF-16BE, or returns false after the last form. The odd
 * forms take each byte as a character, because Kafka's tools read their settings as Latin-1.
 */
static bool password_form(const struct secret *password, unsigned form, struct secret *out)
{
	struct secret text = { 0 };
	const char *s;

	if (!store_password(password, form / 2, &text))
		return false;
	s = secret_reveal(&text);
	secret_set(out, "");
	for (size_t at = 0; at < text.n;) {
		int32_t cp = (unsigned char)s[at];
		uint16_t units[2];

		at += form % 2 ? 1 : utf8_decode(s + at, text.n - at, &cp);
		size_t n_units = utf16_encode(cp, units);

		for (size_t i = 0; i < n_units; i++)
			put_utf16(out, units[i]);
	}
	secret_fini(&text);
	return true;
}

/* SHA-1 of the password, the words and the bytes. */
static bool digest(const struct secret *password, const char *words, const void *bytes, size_t n,
	unsigned char out[SHA_DIGEST_LENGTH])
{
	EVP_MD_CTX *ctx = EVP_MD_CTX_new();
	bool is_ok = ctx && EVP_DigestInit_ex(ctx, EVP_sha1(), NULL) &&
		EVP_DigestUpdate(ctx, secret_reveal(password), password->n) &&
		EVP_DigestUpdate(ctx, words, strlen(words)) && EVP_DigestUpdate(ctx, bytes, n) &&
		EVP_DigestFinal_ex(ctx, out, NULL);

	EVP_MD_CTX_free(ctx);
	return is_ok;
}

/* Is the digest of the bytes equal to the 20 bytes at `expected`? */
static bool has_digest(const struct secret *password, const char *words, const void *bytes,
	size_t n, const void *expected)
{
	unsigned char sum[SHA_DIGEST_LENGTH];

	return digest(password, words, bytes, n, sum) && memcmp(sum, expected, sizeof(sum)) == 0;
}

/* `salt` is followed by n encrypted bytes and their check. Returns whether the password fits. */
static bool decrypt(
	const struct secret *password, const unsigned char *salt, size_t n, struct secret *plain)
{
	const unsigned char *encrypted = salt + SHA_DIGEST_LENGTH;
	unsigned char block[SHA_DIGEST_LENGTH];
	bool is_ok = true;

	memcpy(block, salt, sizeof(block));
	secret_set(plain, "");
	for (size_t i = 0; is_ok && i < n; i++) {
		if (i % sizeof(block) == 0)
			is_ok = digest(password, "", block, sizeof(block), block);
		secret_putc(plain, (char)(encrypted[i] ^ block[i % sizeof(block)]));
	}
	explicit_bzero(block, sizeof(block));
	return is_ok && has_digest(password, "", secret_reveal(plain), n, encrypted + n);
}

/* As in Kafka, the store's password opens the keys only if ssl.key.password isn't set. */
static bool unprotect(const struct store_how *how, const ASN1_OCTET_STRING *octets,
	struct secret *plain, struct err *err)
{
	bool has_own = secret_is_set(how->key_password), is_open = false;
	const struct secret *given = has_own ? how->key_password : how->password;
	int n = ASN1_STRING_length(octets) - 2 * SHA_DIGEST_LENGTH;
	struct secret password = { 0 };

	if (n <= 0)
		return err_set(
			err, ERR_FORMAT, "%s: a private key in the store is damaged", how->name);
	for (unsigned form = 0; !is_open && password_form(given, form, &password); form++)
		is_open = decrypt(&password, ASN1_STRING_get0_data(octets), (size_t)n, plain);
	secret_fini(&password);
	return is_open ||
		err_set(err, ERR_REFUSED, "%s: %s ssl.key.password", how->name,
			has_own ? "wrong password for the private key. Check"
				: "the private key has its own password. Set");
}

/* Returns the key of an EncryptedPrivateKeyInfo, or NULL. Only a wrong password sets `err`. */
static EVP_PKEY *open_key(const struct store_how *how, struct wire_span der, struct err *err)
{
	const unsigned char *at = (const unsigned char *)der.s;
	X509_SIG *info = d2i_X509_SIG(NULL, &at, (long)der.n);
	char oid[sizeof(protector_oid) + 1] = "";
	const ASN1_OCTET_STRING *octets;
	const X509_ALGOR *algorithm;
	struct secret plain = { 0 };
	EVP_PKEY *key = NULL;

	if (!info)
		return NULL;
	X509_SIG_get0(info, &algorithm, &octets);
	OBJ_obj2txt(oid, sizeof(oid), algorithm->algorithm, 1);
	if (strcmp(oid, protector_oid) == 0 && unprotect(how, octets, &plain, err)) {
		at = (const unsigned char *)secret_reveal(&plain);
		key = d2i_AutoPrivateKey(NULL, &at, (long)plain.n);
	}
	secret_fini(&plain);
	X509_SIG_free(info);
	return key;
}

/* Reads one certificate, and keeps it if `is_wanted`. */
static bool read_cert(struct jks *jk, bool is_wanted, struct store_key_id id, struct err *err)
{
	const unsigned char *at;
	struct wire_span der;
	X509 *x;

	if (jk->version == 2)
		wire_get_string(&jk->rd, "type");
	der = wire_get_bytes(&jk->rd, "certificate");
	if (!jk->it || !is_wanted)
		return wire_reader_ok(&jk->rd);
	at = (const unsigned char *)der.s;
	x = d2i_X509(NULL, &at, (long)der.n);
	if (!x)
		return err_set(err, ERR_FORMAT, "%s: a certificate in the store is damaged",
			jk->how->name);
	return store_items_add_cert(jk->it, jk->how, (struct store_cert){ x, id, true }, err);
}

/* Java trusts only the first certificate of a key's chain (TrustStoreUtil). */
static bool read_key(struct jks *jk, struct err *err)
{
	struct wire_span der = wire_get_bytes(&jk->rd, "key");
	uint32_t n_chain = wire_get_count(&jk->rd, CERT_MIN_BYTES, CERT_MIN_BYTES, "chain");
	struct store_key sk = { NULL, { .n = 0 } };

	if (jk->it)
		jk->it->n_shrouded++;
	if (jk->it && jk->how->wants_keys) {
		sk.key = open_key(jk->how, der, err);
		if (!sk.key)
			return err_set(err, ERR_FORMAT,
				"%s: a private key in the store is damaged, or OpenSSL doesn't "
				"support it",
				jk->how->name);
		sk.id = (struct store_key_id){ { (unsigned char)jk->it->n_keys }, 1 };
		if (!store_items_add_key(jk->it, jk->how, sk, err))
			return false;
	}
	for (uint32_t i = 0; i < n_chain; i++)
		if (!read_cert(jk, i == 0 || jk->how->wants_keys, sk.id, err))
			return false;
	return true;
}

/* Leaves the reader at the checksum. The first pass sets no error. */
static bool read_entries(struct jks *jk, const struct secret *bytes, struct err *err)
{
	const struct store_key_id no_id = { .n = 0 };
	bool is_ok = true;
	uint32_t n;

	wire_reader_init(&jk->rd, secret_reveal(bytes), bytes->n, false);
	wire_get_i32(&jk->rd, "magic");
	jk->version = wire_get_i32(&jk->rd, "version");
	n = wire_get_count(&jk->rd, ENTRY_MIN_BYTES, ENTRY_MIN_BYTES, "entries");
	if (jk->version != 1 && jk->version != 2)
		return false;
	for (uint32_t i = 0; is_ok && i < n; i++) {
		int32_t tag = wire_get_i32(&jk->rd, "tag");

		wire_get_string(&jk->rd, "alias");
		wire_get_i64(&jk->rd, "time");
		if (tag == TAG_KEY)
			is_ok = read_key(jk, err);
		else
			is_ok = tag == TAG_TRUSTED &&
				read_cert(jk, !jk->how->wants_keys, no_id, err);
	}
	return is_ok && wire_reader_left(&jk->rd) >= SHA_DIGEST_LENGTH;
}

/* Java checks nothing without a password, and Kafka allows that only for a trust store. */
static bool check_password(const struct jks *jk, struct err *err)
{
	const struct store_how *how = jk->how;
	struct secret password = { 0 };
	bool is_right = false;

	if (!secret_is_set(how->password))
		return !how->wants_keys ||
			err_set(err, ERR_REFUSED, "%s: a JKS key store needs a password. Set %s",
				how->name, how->password_setting);
	for (unsigned form = 0; !is_right && password_form(how->password, form, &password); form++)
		is_right = has_digest(
			&password, checksum_words, jk->rd.data, jk->rd.at, jk->rd.data + jk->rd.at);
	secret_fini(&password);
	return is_right ||
		err_set(err, ERR_REFUSED,
			"%s: wrong password for the store, or the file is damaged. Check %s",
			how->name, how->password_setting);
}

bool store_read_jks(const struct secret *bytes, const struct store_how *how, struct store_items *it,
	struct err *err)
{
	struct jks jk = { .how = how };

	if (!read_entries(&jk, bytes, err))
		return err_set(err, ERR_FORMAT,
			"%s: the JKS store is damaged or incomplete. Copy the file again",
			how->name);
	if (!check_password(&jk, err))
		return false;
	jk.it = it;
	return read_entries(&jk, bytes, err);
}
