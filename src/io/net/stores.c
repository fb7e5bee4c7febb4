/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Bytes in, items (stores_pem, stores_p12, stores_jks), a choice among them, PEM out. The
 * choice for a key store: the key with the best certificate (rank_cert), and the chain
 * that leads from there.
 */
#include "io/net/stores.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>
#include <time.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "base/ascii.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/linkage.h"
#include "io/slurp.h"
#include "net_tls_parts.h"
#include "stores_parts.h"

enum { EXPIRED_NAMED_MAX = 8, NAME_MAX_BYTES = 200 };

/* ---- first bytes ------------------------------------------------------------------- */

/* The tag behind a SEQUENCE's length: INTEGER (the version) in PKCS12, SEQUENCE in a certificate. */
static enum store_kind kind_of_sequence(const unsigned char *v, size_t n)
{
	size_t header = 2 + (v[1] > 0x80 ? (size_t)(v[1] & 0x7f) : 0);

	return header < n && header <= 6 && v[header] == 0x02 ? STORE_PKCS12 : STORE_DER;
}

enum store_kind store_kind_of(const void *bytes, size_t n)
{
	const unsigned char *v = bytes;

	if (n >= 4 && memcmp(v, "\xfe\xed\xfe\xed", 4) == 0)
		return STORE_JKS;
	if (n >= 4 && memcmp(v, "\xce\xce\xce\xce", 4) == 0)
		return STORE_JCEKS;
	if (n >= 2 && v[0] == 0x30 && (v[1] >= 0x80 || (size_t)v[1] + 2 == n))
		return kind_of_sequence(v, n);
	return memmem(v, n, "-----BEGIN ", 11) ? STORE_PEM : STORE_UNKNOWN;
}

/* ---- notes --------------------------------------------------------------------------- */

static void note(struct store_notes *notes, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
static void note(struct store_notes *notes, const char *fmt, ...)
{
	SCOPED_STRBUF(text);
	va_list ap;

	if (notes->n == STORE_NOTES_MAX)
		return;
	va_start(ap, fmt);
	strbuf_vprintf(&text, fmt, ap);
	va_end(ap);
	notes->v[notes->n++] = strbuf_take(&text);
}

void store_notes_fini(struct store_notes *notes)
{
	for (size_t i = 0; i < notes->n; i++)
		mem_free(&notes->v[i]);
	notes->n = 0;
}

void store_notes_move(struct store_notes *to, struct store_notes *from)
{
	assert(to->n == 0);
	*to = *from;
	from->n = 0;
}

/* True when there was something to say. */
static bool note_validity(struct store_notes *notes, const char *name, const X509 *x, wall_ms now)
{
	time_t at = (time_t)(now.ms / 1000);
	bool is_over = X509_cmp_time(X509_get0_notAfter(x), &at) < 0;
	bool is_early = X509_cmp_time(X509_get0_notBefore(x), &at) > 0;

	if (now.ms == 0 || (!is_over && !is_early))
		return false;
	note(notes, "%s: the certificate of %s %s %s", name, CERT_NAME(X509_get_subject_name(x), NAME_MAX_BYTES, ""),
	     is_over ? "expired on" : "isn't valid before", CERT_DAY(is_over ? X509_get0_notAfter(x) : X509_get0_notBefore(x)));
	return true;
}

/* ---- items --------------------------------------------------------------------------- */

void store_items_fini(struct store_items *it)
{
	for (size_t i = 0; i < it->n_certs; i++)
		X509_free(it->certs[i].x);
	mem_free(&it->certs);
	for (size_t i = 0; i < it->n_keys; i++)
		EVP_PKEY_free(it->keys[i].key);
	if (it->legacy.ctx) {
		OSSL_PROVIDER_unload(it->legacy.own);
		OSSL_PROVIDER_unload(it->legacy.usual);
		OSSL_LIB_CTX_free(it->legacy.ctx);
	}
	*it = (struct store_items){ .n_certs = 0 };
}

bool store_items_add_cert(struct store_items *it, const struct store_how *how, struct store_cert ct, struct err *err)
{
	if (it->n_certs == STORE_CERTS_MAX) {
		X509_free(ct.x);
		return err_set(err, ERR_LIMIT, "%s: more than %d certificates", how->name, STORE_CERTS_MAX);
	}
	if (it->n_certs % 64 == 0)
		it->certs = mem_realloc_array(it->certs, it->n_certs + 64, sizeof(*it->certs));
	it->certs[it->n_certs++] = ct;
	return true;
}

bool store_items_add_key(struct store_items *it, const struct store_how *how, struct store_key sk, struct err *err)
{
	if (it->n_keys == STORE_KEYS_MAX) {
		EVP_PKEY_free(sk.key);
		return err_set(err, ERR_LIMIT, "%s: more than %d private keys", how->name, STORE_KEYS_MAX);
	}
	it->keys[it->n_keys++] = sk;
	return true;
}

bool store_legacy_load(struct store_legacy *lg, const struct store_how *how, struct err *err)
{
	if (lg->ctx)
		return true;
	if (linkage_is_static())
		return err_set(err, ERR_UNSUPPORTED, "%s: the store uses old ciphers, which the static kafops lacks. "
			       "Convert the store with keytool -importkeystore of Java 17. If its key has another password, "
			       "check ssl.key.password first", how->name);
	lg->ctx = OSSL_LIB_CTX_new();
	lg->own = OSSL_PROVIDER_load(lg->ctx, "legacy");
	lg->usual = OSSL_PROVIDER_load(lg->ctx, "default");
	if (lg->own && lg->usual)
		return true;
	if (lg->own)
		OSSL_PROVIDER_unload(lg->own);
	if (lg->usual)
		OSSL_PROVIDER_unload(lg->usual);
	OSSL_LIB_CTX_free(lg->ctx);
	*lg = (struct store_legacy){ NULL, NULL, NULL };
	return err_set(err, ERR_UNSUPPORTED, "%s: the store uses old ciphers, and OpenSSL's legacy provider isn't installed. Convert the store with keytool -importkeystore of Java 17", how->name);
}

bool store_password(const struct secret *password, unsigned i, struct secret *out)
{
	size_t n = password->n;
	const char *s = i == 0 ? secret_reveal(password) : ascii_trim(secret_reveal(password), &n);

	if (i > 1 || (i == 1 && n == password->n))
		return false;
	secret_setn(out, s, n);
	return true;
}

/* ---- opening --------------------------------------------------------------------------- */

static void put_conversion(struct strbuf *out, const char *from, const char *to)
{
	SCOPED_STRBUF(new_store);

	strbuf_printf(&new_store, "%s.p12", to);
	strbuf_clear(out);
	strbuf_put(out, "only Java can open a JCEKS store. Convert it once: keytool -importkeystore -srcstoretype JCEKS -srckeystore ");
	strbuf_put_shell(out, from);
	strbuf_put(out, " -deststoretype PKCS12 -destkeystore ");
	strbuf_put_shell(out, new_store.s);
}

/* Always false. Leaves room for the name of the settings file: first the new store leaves its folder, then a word stands for the path. */
static bool refuse_jceks(const char *path, struct err *err)
{
	const char *slash = strrchr(path, '/');
	SCOPED_STRBUF(text);

	put_conversion(&text, path, path);
	if (text.len >= ERR_TEXT_MAX / 2)
		put_conversion(&text, path, slash ? slash + 1 : path);
	if (text.len >= ERR_TEXT_MAX / 2)
		put_conversion(&text, "STORE", "STORE");
	return err_set(err, ERR_UNSUPPORTED, "%s", text.s);
}

static bool read_der(const struct secret *bytes, const struct store_how *how, struct store_items *it, struct err *err)
{
	const unsigned char *at = (const unsigned char *)secret_reveal(bytes);
	X509 *x = d2i_X509(NULL, &at, (long)bytes->n);

	if (!x)
		return err_set(err, ERR_FORMAT, "%s: the file is neither a PKCS12 store nor a certificate", how->name);
	return store_items_add_cert(it, how, (struct store_cert){ x, { .n = 0 }, true }, err);
}

static bool read_items(const struct secret *bytes, const struct store_how *how, enum store_kind *kind,
		       struct store_items *it, struct err *err)
{
	*kind = store_kind_of(secret_reveal(bytes), bytes->n);
	switch (*kind) {
	case STORE_PEM:
		return store_read_pem(bytes, how, it, err);
	case STORE_PKCS12:
		return store_read_pkcs12(bytes, how, it, err);
	case STORE_DER:
		return read_der(bytes, how, it, err);
	case STORE_JKS:
		return store_read_jks(bytes, how, it, err);
	case STORE_JCEKS:
		return refuse_jceks(how->name, err);
	default:
		return err_set(err, ERR_FORMAT, bytes->n == 0 ? "%s: it is empty" :
			       "%s: not PEM, PKCS12 or JKS", how->name);
	}
}

/* Reads `cm` from its file or from memory. */
static bool open_items(const struct client_material *cm, struct store_how *how, const char *pem_setting,
		       enum store_kind *kind, struct store_items *it, struct store_notes *notes, struct err *err)
{
	bool others_may_read = false, is_ok;
	struct secret bytes = { 0 };

	how->name = cm->location ? cm->location : pem_setting;
	if (cm->location)
		is_ok = slurp_file(cm->location, STORE_MAX_BYTES, &bytes, &others_may_read, err) && read_items(&bytes, how, kind, it, err);
	else
		is_ok = read_items(&cm->pem, how, kind, it, err);
	secret_fini(&bytes);
	ERR_clear_error();
	if (is_ok && it->n_shrouded > 0 && others_may_read)
		note(notes, "%s: every user of this machine can read this file, and it holds a private key. Run chmod o-r on it", how->name);
	return is_ok;
}

/* ---- writing PEM -------------------------------------------------------------------------- */

static void put_cert(BIO *bio, X509 *x)
{
	if (PEM_write_bio_X509(bio, x) != 1)
		assert(!"a certificate that was read is written");
}

static char *take_text(BIO *bio)
{
	char *data, *text;
	long n = BIO_get_mem_data(bio, &data);

	text = mem_strndup(data, n > 0 ? (size_t)n : 0);
	BIO_free(bio);
	return text;
}

static bool write_key(EVP_PKEY *key, const struct store_how *how, struct secret *out, struct err *err)
{
	BIO *bio = BIO_new(BIO_s_mem()); /* wipes what it held (BUF_MEM_free) */
	bool is_ok = PEM_write_bio_PKCS8PrivateKey(bio, key, NULL, NULL, 0, NULL, NULL) == 1;
	char *data;
	long n = BIO_get_mem_data(bio, &data);

	if (is_ok)
		secret_setn(out, data, (size_t)n);
	else
		err_set(err, ERR_UNSUPPORTED, "%s: kafops doesn't support this kind of private key", how->name);
	BIO_free(bio);
	return is_ok;
}

/* ---- trust --------------------------------------------------------------------------------- */

static bool is_same_id(const struct store_key_id *a, const struct store_key_id *b)
{
	return a->n > 0 && a->n == b->n && memcmp(a->v, b->v, a->n) == 0;
}

/* Java's own certificate of a key: the first in the store that carries its id. */
static bool is_keys_own(const struct store_items *it, size_t i)
{
	for (size_t k = 0; k < it->n_keys; k++) {
		size_t first = 0;

		while (first < it->n_certs && !is_same_id(&it->certs[first].id, &it->keys[k].id))
			first++;
		if (first == i)
			return true;
	}
	return false;
}

/* Marks what Java would trust; in a store where it would see no certificate at all, everything. */
static void choose_trusted(struct store_items *it, const struct store_how *how, struct store_notes *notes)
{
	size_t n = 0;

	for (size_t i = 0; i < it->n_certs; i++) {
		it->certs[i].is_trusted = it->certs[i].is_trusted || is_keys_own(it, i);
		n += it->certs[i].is_trusted;
	}
	if (n > 0 || it->n_certs == 0)
		return;
	for (size_t i = 0; i < it->n_certs; i++)
		it->certs[i].is_trusted = true;
	note(notes, "%s: no certificate in the store is marked as trusted. kafops trusts all of them, Java trusts none", how->name);
}

static void write_trust(const struct store_items *it, const struct store_how *how, wall_ms now, struct store_trust *out)
{
	BIO *bio = BIO_new(BIO_s_mem());
	size_t n_over = 0;

	for (size_t i = 0; i < it->n_certs; i++) {
		if (!it->certs[i].is_trusted)
			continue;
		put_cert(bio, it->certs[i].x);
		out->n++;
		if (n_over < EXPIRED_NAMED_MAX)
			n_over += note_validity(&out->notes, how->name, it->certs[i].x, now);
	}
	out->pem = take_text(bio);
}

bool stores_has_trust(const struct client_tls *tls)
{
	return tls->trust.location || secret_is_set(&tls->trust.pem);
}

bool stores_open_trust(const struct client_material *from, wall_ms now, struct store_trust *out, struct err *err)
{
	struct store_how how = { .password = &from->password, .password_setting = "ssl.truststore.password" };
	struct store_items it = { .n_certs = 0 };
	bool is_ok;

	assert(from->location || secret_is_set(&from->pem));
	*out = (struct store_trust){ .pem = NULL };
	is_ok = open_items(from, &how, "ssl.truststore.certificates", &out->kind, &it, &out->notes, err);
	if (is_ok && it.n_certs == 0)
		is_ok = err_set(err, ERR_FORMAT, "%s: no certificate found", how.name);
	if (is_ok) {
		choose_trusted(&it, &how, &out->notes);
		write_trust(&it, &how, now, out);
		out->is_legacy = it.legacy.ctx != NULL;
	}
	store_items_fini(&it);
	if (!is_ok)
		store_trust_fini(out);
	return is_ok || err_blame(err, from->location ? "ssl.truststore.location" : how.name);
}

void store_trust_fini(struct store_trust *tr)
{
	mem_free(&tr->pem);
	store_notes_fini(&tr->notes);
	*tr = (struct store_trust){ .pem = NULL };
}

/* ---- identity ------------------------------------------------------------------------------- */

/* The certificate that has the key's public half, if possible with the key's id; SIZE_MAX when there is none. */
static size_t find_own_cert(const struct store_items *certs, const struct store_key *sk)
{
	size_t found = SIZE_MAX;

	for (size_t i = 0; i < certs->n_certs; i++) {
		if (EVP_PKEY_eq(X509_get0_pubkey(certs->certs[i].x), sk->key) != 1)
			continue;
		if (is_same_id(&certs->certs[i].id, &sk->id))
			return i;
		if (found == SIZE_MAX)
			found = i;
	}
	return found;
}

/* Searches from the next certificate on, because a store keeps each chain together. */
static size_t find_issuer(const struct store_items *certs, size_t of, const bool *used)
{
	for (size_t step = 1; step < certs->n_certs; step++) {
		size_t i = (of + step) % certs->n_certs;

		if (!used[i] && X509_check_issued(certs->certs[i].x, certs->certs[of].x) == X509_V_OK)
			return i;
	}
	return SIZE_MAX;
}

/* From the own certificate up to where the store, or the chain, ends. */
static void write_chain(const struct store_items *certs, size_t own, const struct store_how *how, wall_ms now,
			struct store_identity *out)
{
	bool *used = mem_array(certs->n_certs, sizeof(*used));
	BIO *bio = BIO_new(BIO_s_mem());

	for (size_t at = own; at != SIZE_MAX;) {
		X509 *x = certs->certs[at].x;

		used[at] = true;
		put_cert(bio, x);
		out->n_chain++;
		if (out->n_chain <= EXPIRED_NAMED_MAX)
			note_validity(&out->notes, how->name, x, now);
		at = X509_check_issued(x, x) == X509_V_OK ? SIZE_MAX : find_issuer(certs, at, used);
	}
	out->chain_pem = take_text(bio);
	mem_free(&used);
}

/* Did a certificate of `trust` issue one of the chain that has this id? */
static bool has_trusted_issuer(const struct store_items *certs, const struct store_key_id *id, const struct store_items *trust)
{
	for (size_t i = 0; trust && i < certs->n_certs; i++)
		for (size_t t = 0; is_same_id(&certs->certs[i].id, id) && t < trust->n_certs; t++)
			if (X509_check_issued(trust->certs[t].x, certs->certs[i].x) == X509_V_OK)
				return true;
	return false;
}

/*
 * Higher is better, and 1 is the least. Java chooses by the CAs that the broker names, but librdkafka needs the key before it
 * connects. So the CAs of our own trust store stand in for them.
 */
static unsigned rank_cert(const struct store_items *certs, size_t own, const struct store_items *trust, enum store_kind kind,
			  wall_ms now)
{
	X509 *x = certs->certs[own].x;
	time_t at = (time_t)(now.ms / 1000);
	bool is_usable = X509_cmp_time(X509_get0_notAfter(x), &at) > 0 && X509_cmp_time(X509_get0_notBefore(x), &at) < 0 &&
			 (X509_get_extended_key_usage(x) & (XKU_SSL_CLIENT | XKU_ANYEKU));

	/* With the other kinds, a key that worked in an earlier release stays in use. */
	if (kind != STORE_JKS)
		return is_usable ? 2 : 1;
	return 1 + (is_usable ? 4u : 0) + (has_trusted_issuer(certs, &certs->certs[own].id, trust) ? 2u : 0) +
	       (X509_check_issued(x, x) != X509_V_OK);
}

static void note_choice(struct store_notes *notes, const char *name, size_t n_keys, const X509 *x)
{
	note(notes, "%s: the store has %zu private keys. kafops uses the key of %s, issued by %s. To use another key, put it into "
	     "a store of its own", name, n_keys, CERT_NAME(X509_get_subject_name(x), NAME_MAX_BYTES, ""),
	     CERT_NAME(X509_get_issuer_name(x), NAME_MAX_BYTES, ""));
}

/* `certs` and `keys` are the same where a store holds both. Of equal keys the first is chosen. */
static bool choose_identity(const struct store_items *certs, const struct store_items *keys, const struct store_items *trust,
			    const struct store_how *how, wall_ms now, struct store_identity *out, struct err *err)
{
	size_t own = 0, chosen = 0;
	unsigned best = 0;

	if (keys->n_keys == 0)
		return err_set(err, ERR_FORMAT, "%s: no private key found", how->name);
	if (certs->n_certs == 0)
		return err_set(err, ERR_FORMAT, "%s: no certificate found for the private key", how->name);
	for (size_t k = 0; k < keys->n_keys; k++) {
		size_t found = find_own_cert(certs, &keys->keys[k]);
		unsigned rank = found == SIZE_MAX ? 0 : rank_cert(certs, found, trust, out->kind, now);

		if (rank > best) {
			best = rank;
			own = found;
			chosen = k;
		}
	}
	if (best == 0)
		return err_set(err, ERR_FORMAT, "%s: no certificate matches the private key", how->name);
	if (keys->n_keys > 1)
		note_choice(&out->notes, how->name, keys->n_keys, certs->certs[own].x);
	write_chain(certs, own, how, now, out);
	return write_key(keys->keys[chosen].key, how, &out->key_pem, err);
}

/* stores_open_trust reports what is wrong with the trust store. */
static void peek_trust(const struct client_material *from, struct store_items *it)
{
	struct store_how how = { .password = &from->password, .password_setting = "" };
	struct store_notes notes = { .n = 0 };
	enum store_kind kind;

	if (!open_items(from, &how, "", &kind, it, &notes, NULL))
		store_items_fini(it);
	store_notes_fini(&notes);
}

static bool open_keystore(const struct client_tls *tls, wall_ms now, struct store_identity *out, struct err *err)
{
	struct store_how how = { .password = &tls->keystore.password, .password_setting = "ssl.keystore.password",
				 .key_password = &tls->key_password, .wants_keys = true };
	struct store_items it = { .n_certs = 0 };
	struct store_items trust = { .n_certs = 0 };
	bool is_ok = open_items(&tls->keystore, &how, "", &out->kind, &it, &out->notes, err);

	if (is_ok && it.n_keys > 1 && stores_has_trust(tls))
		peek_trust(&tls->trust, &trust);
	is_ok = is_ok && choose_identity(&it, &it, &trust, &how, now, out, err);
	out->is_legacy = it.legacy.ctx != NULL;
	store_items_fini(&trust);
	store_items_fini(&it);
	return is_ok || err_blame(err, "ssl.keystore.location");
}

static bool open_pair(const struct client_tls *tls, wall_ms now, struct store_identity *out, struct err *err)
{
	struct store_how key_how = { .password = &tls->key_password, .password_setting = "ssl.key.password",
				     .key_password = &tls->key_password, .wants_keys = true };
	struct store_how chain_how = { .password = &tls->key_password, .password_setting = "ssl.key.password" };
	struct store_items key = { .n_certs = 0 }, chain = { .n_certs = 0 };
	enum store_kind ignored;
	const char *blamed = tls->key.location ? "ssl.key.location" : "ssl.keystore.key";
	bool is_ok = open_items(&tls->key, &key_how, blamed, &out->kind, &key, &out->notes, err);

	if (is_ok && !open_items(&tls->chain, &chain_how, "ssl.keystore.certificate.chain", &ignored, &chain, &out->notes, err)) {
		blamed = tls->chain.location ? "ssl.certificate.location" : chain_how.name;
		is_ok = false;
	}
	is_ok = is_ok && choose_identity(&chain, &key, NULL, &key_how, now, out, err);
	out->is_legacy = key.legacy.ctx != NULL;
	store_items_fini(&chain);
	store_items_fini(&key);
	return is_ok || err_blame(err, blamed);
}

bool stores_has_identity(const struct client_tls *tls)
{
	return tls->keystore.location || tls->key.location || secret_is_set(&tls->key.pem);
}

bool stores_open_identity(const struct client_tls *tls, wall_ms now, struct store_identity *out, struct err *err)
{
	bool is_ok;

	assert(stores_has_identity(tls));
	*out = (struct store_identity){ .chain_pem = NULL };
	is_ok = tls->keystore.location ? open_keystore(tls, now, out, err) : open_pair(tls, now, out, err);
	ERR_clear_error();
	if (!is_ok)
		store_identity_fini(out);
	return is_ok;
}

void store_identity_fini(struct store_identity *si)
{
	mem_free(&si->chain_pem);
	secret_fini(&si->key_pem);
	store_notes_fini(&si->notes);
	*si = (struct store_identity){ .chain_pem = NULL };
}
