/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Which broker certificates are accepted: Java's rules where OpenSSL has others, so that kafops
 * connects where Kafka's own tools do. Java: sun.security.validator.PKIXValidator,
 * sun.security.util.HostnameChecker, jdk.certpath.disabledAlgorithms of JDK 17.
 *
 *   trust anchor   A certificate that is in the trust store, or has the name and the key of one
 *                  there. Neither it nor what is above it in the chain is checked: it may have
 *                  expired, and it may be the broker's own. Only if it signs another certificate
 *                  must it be a CA with a strong key.
 *   strength       Refused are signatures with MD5, and keys below RSA 1024 or EC 224; with the
 *                  system's CAs also SHA-1. OpenSSL's security level is 0, so that this file alone
 *                  decides.
 *   host name      `*` stands for any part of one label, in any label, as in "broker-*.example";
 *                  never alone, nor in the last label.
 *
 * librdkafka has only OpenSSL's rules. It passes the certificates to kafops one by one, from the top
 * of the chain down to the broker's own. net_tls_check_cert collects them, and at the last one
 * verifies the chain with the same rules as for our own connections.
 */
#include <arpa/inet.h>
#include <assert.h>
#include <string.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "net_tls_parts.h"

/* SHA1_BITS, STRONG_BITS: bits of security as X509_get_signature_info(3) has them. MD5 has 39. */
enum { RSA_KEY_BITS = 1024, EC_KEY_BITS = 224, SHA1_BITS = 63, STRONG_BITS = 80, CHAIN_MAX = 32 };

/* ---- host names ----------------------------------------------------------------------------- */

/* One label; each * stands for any letters, also for none (HostnameChecker.matchWildCards). */
static bool label_fits(const char *name, size_t n, const char *pattern, size_t m)
{
	size_t star = SIZE_MAX, retry = 0, i = 0, k = 0;

	while (i < n) {
		if (k < m && pattern[k] == '*') {
			star = k++;
			retry = i;
		} else if (k < m && str_lower(pattern[k]) == str_lower(name[i])) {
			i++;
			k++;
		} else if (star != SIZE_MAX) {
			k = star + 1;
			i = ++retry;
		} else {
			return false;
		}
	}
	while (k < m && pattern[k] == '*')
		k++;
	return k == m;
}

/* Without * in the last label (hasIllegalWildcard), and label by label. */
static bool name_fits(const char *name, const char *pattern, size_t n)
{
	const char *end = pattern + n, *last_dot = memrchr(pattern, '.', n);
	const char *star = memrchr(pattern, '*', n);

	if (n == 0 || memchr(pattern, '\0', n) || (star && (!last_dot || star > last_dot)))
		return false;
	for (;;) {
		size_t label = strcspn(name, "."), m = 0;

		while (pattern + m < end && pattern[m] != '.')
			m++;
		if (label == 0 || !label_fits(name, label, pattern, m))
			return false;
		name += label;
		pattern += m;
		if (*name == '\0' || pattern == end)
			return *name == '\0' && pattern == end;
		name++;
		pattern++;
	}
}

/* The most specific common name, which counts where the certificate names no DNS name. */
static bool common_name_fits(const X509 *x, const char *host)
{
	const X509_NAME *subject = X509_get_subject_name(x);
	int at = -1, last = -1;
	const X509_NAME_ENTRY *entry;
	unsigned char *text;
	bool fits;
	int n;

	while ((at = X509_NAME_get_index_by_NID(subject, NID_commonName, at)) >= 0)
		last = at;
	if (last < 0)
		return false;
	entry = X509_NAME_get_entry(subject, last);
	n = ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(entry));
	if (n < 0)
		return false;
	fits = name_fits(host, (const char *)text, (size_t)n);
	OPENSSL_free(text);
	return fits;
}

bool net_tls_host_fits(const X509 *x, const char *host)
{
	GENERAL_NAMES *names = X509_get_ext_d2i(x, NID_subject_alt_name, NULL, NULL);
	bool has_names = false, fits = false;

	for (int i = 0; !fits && i < sk_GENERAL_NAME_num(names); i++) {
		const GENERAL_NAME *gn = sk_GENERAL_NAME_value(names, i);

		if (gn->type != GEN_DNS)
			continue;
		has_names = true;
		fits = name_fits(host, (const char *)gn->d.dNSName->data,
				 (size_t)gn->d.dNSName->length);
	}
	GENERAL_NAMES_free(names);
	return has_names ? fits : common_name_fits(x, host);
}

/* ---- trust anchors ----------------------------------------------------------------------- */

static bool is_anchor(X509_STORE_CTX *sc, X509 *x)
{
	STACK_OF(X509) *same = X509_STORE_CTX_get1_certs(sc, X509_get_subject_name(x));
	bool is_found = false;

	for (int i = 0; !is_found && i < sk_X509_num(same); i++)
		is_found = EVP_PKEY_eq(X509_get0_pubkey(sk_X509_value(same, i)),
				       X509_get0_pubkey(x)) == 1;
	sk_X509_pop_free(same, X509_free);
	return is_found;
}

/* Is there an anchor at `depth` of the chain, or below? */
static bool is_anchored(X509_STORE_CTX *sc, int depth)
{
	STACK_OF(X509) *chain = X509_STORE_CTX_get0_chain(sc);

	for (int i = 0; i <= depth && i < sk_X509_num(chain); i++)
		if (is_anchor(sc, sk_X509_value(chain, i)))
			return true;
	return false;
}

/* ---- strength ---------------------------------------------------------------------------- */

static bool has_weak_key(const X509 *x)
{
	const EVP_PKEY *key = X509_get0_pubkey(x);

	switch (EVP_PKEY_get_base_id(key)) {
	case EVP_PKEY_ED25519:
	case EVP_PKEY_ED448:
		return false;
	case EVP_PKEY_EC:
		return EVP_PKEY_get_bits(key) < EC_KEY_BITS;
	default:
		return EVP_PKEY_get_bits(key) < RSA_KEY_BITS;
	}
}

/* X509_V_OK, or what OpenSSL calls it at a security level above 0. */
static int weakness(const struct net_session *ns, X509 *x)
{
	int bits = STRONG_BITS;

	if (has_weak_key(x))
		return X509_V_ERR_EE_KEY_TOO_SMALL;
	if (X509_get_signature_info(x, NULL, NULL, &bits, NULL) == 1 &&
	    bits < (ns->tls->has_own_trust ? SHA1_BITS : STRONG_BITS))
		return X509_V_ERR_CA_MD_TOO_WEAK;
	return X509_V_OK;
}

/* Warns about a certificate that is accepted, but weak. */
static void note_weak(const struct net_session *ns, X509 *x)
{
	int key_bits = EVP_PKEY_get_bits(X509_get0_pubkey(x)), bits = STRONG_BITS;
	bool is_sha1 = X509_get_signature_info(x, NULL, NULL, &bits, NULL) && bits < STRONG_BITS;
	bool is_short = EVP_PKEY_is_a(X509_get0_pubkey(x), "RSA") && key_bits < 2048;
	struct strbuf text;
	char *none = NULL;

	if (!is_sha1 && !is_short)
		return;
	strbuf_init(&text);
	strbuf_printf(&text, "%s: the broker's certificate is weak (%s%s%s). Replace it", ns->host,
		      is_sha1 ? "SHA-1 signature" : "", is_sha1 && is_short ? ", " : "",
		      is_short ? "RSA key below 2048 bits" : "");
	log_put(LOG_WARN, "net", "%s", text.s);
	if (!atomic_compare_exchange_strong(&ns->tls->weak, &none, text.s))
		strbuf_fini(&text);
}

/* ---- the judgement ----------------------------------------------------------------------- */

/* Faults that don't count for a trust anchor and what is above it. A wrong signature always counts. */
static bool is_of_chain(int fault)
{
	switch (fault) {
	case X509_V_ERR_CERT_HAS_EXPIRED:
	case X509_V_ERR_CERT_NOT_YET_VALID:
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
	case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
	case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
	case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
	case X509_V_ERR_INVALID_PURPOSE:
	case X509_V_ERR_INVALID_CA:
	case X509_V_ERR_EE_KEY_TOO_SMALL:
	case X509_V_ERR_CA_KEY_TOO_SMALL:
	case X509_V_ERR_CA_MD_TOO_WEAK:
		return true;
	default:
		return false;
	}
}

static bool is_accepted(const struct net_session *ns, X509_STORE_CTX *sc, int *fault)
{
	X509 *x = X509_STORE_CTX_get_current_cert(sc);
	int depth = X509_STORE_CTX_get_error_depth(sc);

	if (!x)
		return false;
	if (*fault == X509_V_ERR_HOSTNAME_MISMATCH)
		return net_tls_host_fits(x, ns->host);
	if (*fault == X509_V_OK)
		*fault = weakness(ns, x);
	if (*fault == X509_V_OK)
		return true;
	/* What signs must be a CA with a strong key, also in the trust store. */
	if (*fault == X509_V_ERR_INVALID_CA || (*fault == X509_V_ERR_EE_KEY_TOO_SMALL && depth > 0))
		depth--;
	return is_of_chain(*fault) && is_anchored(sc, depth);
}

bool net_tls_judge(struct net_session *ns, bool is_ok, X509_STORE_CTX *sc)
{
	int fault = is_ok ? X509_V_OK : X509_STORE_CTX_get_error(sc);
	bool is_good = is_accepted(ns, sc, &fault);

	if (is_good && X509_STORE_CTX_get_error_depth(sc) == 0)
		note_weak(ns, X509_STORE_CTX_get_current_cert(sc));
	X509_STORE_CTX_set_error(sc, is_good ? X509_V_OK : fault);
	return is_good || net_tls_blame(ns, sc);
}

/* ---- for librdkafka ---------------------------------------------------------------------- */

static int on_verify(int is_ok, X509_STORE_CTX *sc)
{
	return net_tls_judge(X509_STORE_CTX_get_app_data(sc), is_ok, sc);
}

static bool check_chain(struct net_tls *tls, const char *host, X509 *x, struct err *err)
{
	struct net_session ns = { .tls = tls };
	X509_STORE_CTX *sc = X509_STORE_CTX_new();
	bool is_good;

	if (!sc || X509_STORE_CTX_init(sc, SSL_CTX_get_cert_store(tls->ctx), x, tls->seen) != 1 ||
	    X509_STORE_CTX_set_default(sc, "ssl_server") != 1)
		assert(!"OpenSSL can check a certificate");
	is_good = str_copy(ns.host, sizeof(ns.host), host) &&
		net_tls_set_host(tls, X509_STORE_CTX_get0_param(sc), ns.host);
	X509_STORE_CTX_set_app_data(sc, &ns);
	X509_STORE_CTX_set_verify_cb(sc, on_verify);
	is_good = is_good && X509_verify_cert(sc) == 1;
	if (!is_good)
		err_set(err, ERR_REFUSED, "%s", ns.unverified.code ? ns.unverified.text :
			"the broker's certificate can't be checked");
	X509_STORE_CTX_free(sc);
	ERR_clear_error();
	return is_good;
}

/* Keeps an issuer that a broker sent, to build chains with. That doesn't make it trusted. */
static void keep_issuer(struct net_tls *tls, X509 *x)
{
	for (int i = 0; i < sk_X509_num(tls->seen); i++)
		if (X509_cmp(sk_X509_value(tls->seen, i), x) == 0)
			return;
	if (!tls->seen)
		tls->seen = sk_X509_new_null();
	if (sk_X509_num(tls->seen) == CHAIN_MAX)
		X509_free(sk_X509_shift(tls->seen));
	if (X509_up_ref(x) != 1 || sk_X509_push(tls->seen, x) <= 0)
		assert(!"there is room for a certificate");
}

/*
 * OpenSSL reports the broker's own certificate last: without a fault, or because its issuer is
 * missing. Then check_chain verifies the whole chain. Until then the faults that check_chain will
 * find again may pass (can_wait). All other faults end the connection.
 */
static bool is_last(int fault, int depth)
{
	return depth == 0 && (fault == X509_V_OK ||
			      fault == X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE);
}

static bool can_wait(int fault)
{
	return fault == X509_V_OK || fault == X509_V_ERR_HOSTNAME_MISMATCH ||
		fault == X509_V_ERR_IP_ADDRESS_MISMATCH || is_of_chain(fault);
}

bool net_tls_check_cert(struct net_tls *tls, const char *host, int depth, int *fault,
			const void *der, size_t n, struct err *err)
{
	const unsigned char *at = der;
	X509 *x = d2i_X509(NULL, &at, (long)n);
	bool is_good;

	if (!x)
		return err_set(err, ERR_FORMAT, "the broker's certificate can't be read");
	pthread_mutex_lock(&tls->lock);
	if (depth > 0)
		keep_issuer(tls, x);
	if (is_last(*fault, depth))
		is_good = check_chain(tls, host, x, err);
	else
		is_good = can_wait(*fault) ||
			  err_set(err, ERR_REFUSED, "the broker's certificate is refused: %s",
				  X509_verify_cert_error_string(*fault));
	pthread_mutex_unlock(&tls->lock);
	if (is_good)
		*fault = X509_V_OK;
	X509_free(x);
	return is_good;
}
