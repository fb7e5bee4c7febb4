/* SPDX-License-Identifier: Apache-2.0 */
/*
 * OpenSSL's faults as sentences: of certificates while they are verified, of
 * alerts that the peer sends, of bytes that are no TLS; and the names of ciphers.
 * What TLS calls an alert: RFC 8446 section 6.2. What Java sends: sun.security.ssl.Alert.
 */
#include <arpa/inet.h>
#include <string.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/net/net.h"
#include "net_tls_parts.h"

enum { NAMES_MAX = 4, NAME_MAX_BYTES = 80, RECORD_FIRST = 20, RECORD_LAST = 23 };

/* ---- certificates ------------------------------------------------------------------- */

#define SUBJECT(x) CERT_NAME(X509_get_subject_name(x), NAME_MAX_BYTES, "(no name)")
#define ISSUER(x) CERT_NAME(X509_get_issuer_name(x), NAME_MAX_BYTES, "(no name)")

const char *net_tls_name(char *out, size_t size, const X509_NAME *name, const char *if_empty)
{
	BIO *bio = BIO_new(BIO_s_mem());
	int n;

	X509_NAME_print_ex(bio, name, 0, XN_FLAG_RFC2253 & ~(unsigned long)ASN1_STRFLGS_ESC_MSB);
	n = BIO_read(bio, out, (int)size - 1);
	out[n > 0 ? n : 0] = '\0';
	BIO_free(bio);
	return n > 0 ? out : if_empty;
}

const char *net_tls_day(char out[UNITS_TEXT_MAX], const ASN1_TIME *at)
{
	struct tm tm = { .tm_year = 0 };

	if (ASN1_TIME_to_tm(at, &tm) != 1)
		return "an unreadable date";
	str_printf(out, UNITS_TEXT_MAX, "%04d-%02d-%02d", tm.tm_year + 1900, tm.tm_mon + 1, tm.tm_mday);
	return out;
}

static void put_ip(struct strbuf *out, const ASN1_OCTET_STRING *ip)
{
	char text[INET6_ADDRSTRLEN] = "?";

	if (ip->length == 4 || ip->length == 16)
		inet_ntop(ip->length == 4 ? AF_INET : AF_INET6, ip->data, text, sizeof(text));
	strbuf_put(out, text);
}

/* Names and addresses; how many were put. */
static int put_alternatives(struct strbuf *out, const GENERAL_NAMES *names)
{
	int n = 0;

	for (int i = 0; i < sk_GENERAL_NAME_num(names); i++) {
		const GENERAL_NAME *gn = sk_GENERAL_NAME_value(names, i);

		if (gn->type != GEN_DNS && gn->type != GEN_IPADD)
			continue;
		if (n++ >= NAMES_MAX)
			continue;
		strbuf_put(out, n > 1 ? ", " : "");
		if (gn->type == GEN_DNS)
			strbuf_printf(out, "%.*s", gn->d.dNSName->length < NAME_MAX_BYTES ? gn->d.dNSName->length : NAME_MAX_BYTES,
				      (const char *)gn->d.dNSName->data);
		else
			put_ip(out, gn->d.iPAddress);
	}
	if (n > NAMES_MAX)
		strbuf_printf(out, " and %d more", n - NAMES_MAX);
	return n;
}

bool net_tls_put_identity(struct strbuf *out, const struct net_tls *tls)
{
	const X509 *x = SSL_CTX_get0_certificate(tls->ctx);

	if (x)
		strbuf_printf(out, "%s, issued by %s, valid until %s", SUBJECT(x), ISSUER(x), CERT_DAY(X509_get0_notAfter(x)));
	return x != NULL;
}

bool net_tls_put_trust(struct strbuf *out, const struct net_tls *tls)
{
	enum { NAMED_MAX = 3 };
	STACK_OF(X509) *all = X509_STORE_get1_all_certs(SSL_CTX_get_cert_store(tls->ctx));
	int n = sk_X509_num(all);

	for (int i = 0; i < n && i < NAMED_MAX; i++)
		strbuf_printf(out, "%s%s", i > 0 ? "; " : "", SUBJECT(sk_X509_value(all, i)));
	if (n > NAMED_MAX)
		strbuf_printf(out, " and %d more", n - NAMED_MAX);
	sk_X509_pop_free(all, X509_free);
	return n > 0;
}

static bool blame_host(struct net_session *ns, X509 *x)
{
	GENERAL_NAMES *names = X509_get_ext_d2i(x, NID_subject_alt_name, NULL, NULL);
	SCOPED_STRBUF(list);

	if (put_alternatives(&list, names) == 0)
		strbuf_put(&list, SUBJECT(x));
	err_because(&ns->unverified, ERR_REFUSED, BECAUSE_WRONG_HOST, "the broker's certificate is for %s, not for %s. Connect by one of these names, "
		    "or set ssl.endpoint.identification.algorithm to an empty value", list.s, ns->host);
	GENERAL_NAMES_free(names);
	return false;
}

static bool blame_trust(struct net_session *ns, const char *what, const char *name)
{
	if (ns->tls->has_own_trust)
		return err_because(&ns->unverified, ERR_REFUSED, BECAUSE_UNTRUSTED, "%s (%s) isn't in the trust store (ssl.truststore.location)", what, name);
	return err_set(&ns->unverified, ERR_REFUSED, "%s (%s) isn't among this machine's CAs. Set ssl.truststore.location", what, name);
}

/* Java refuses the same hashes and short keys (jdk.certpath.disabledAlgorithms). */
static bool blame_hash(struct net_session *ns, X509 *x)
{
	int hash = NID_undef;

	(void)X509_get_signature_info(x, &hash, NULL, NULL, NULL);
	return err_set(&ns->unverified, ERR_REFUSED, "the certificate (%s) is signed with %s, which is too weak. Create a new one%s", SUBJECT(x),
		       hash == NID_undef ? "an old hash" : OBJ_nid2sn(hash),
		       !ns->tls->has_own_trust && hash == NID_sha1 ? ", or put its CA into a trust store (ssl.truststore.location)" : "");
}

bool net_tls_blame(struct net_session *ns, X509_STORE_CTX *sc)
{
	X509 *x = X509_STORE_CTX_get_current_cert(sc);
	const char *whose = X509_STORE_CTX_get_error_depth(sc) == 0 ? "the broker's" : "the CA";
	int fault = X509_STORE_CTX_get_error(sc);
	struct err *err = &ns->unverified;

	if (!x)
		return err_set(err, ERR_REFUSED, "%s", X509_verify_cert_error_string(fault));
	switch (fault) {
	case X509_V_ERR_CERT_HAS_EXPIRED:
		return err_set(err, ERR_REFUSED, "%s certificate (%s) expired on %s", whose, SUBJECT(x), CERT_DAY(X509_get0_notAfter(x)));
	case X509_V_ERR_CERT_NOT_YET_VALID:
		return err_set(err, ERR_REFUSED, "%s certificate (%s) isn't valid before %s", whose, SUBJECT(x), CERT_DAY(X509_get0_notBefore(x)));
	case X509_V_ERR_HOSTNAME_MISMATCH:
	case X509_V_ERR_IP_ADDRESS_MISMATCH:
		return blame_host(ns, x);
	case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
		return blame_trust(ns, "the broker's self-signed certificate", SUBJECT(x));
	case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
		return blame_trust(ns, "the CA of the broker's certificate", SUBJECT(x));
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
	case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
		return blame_trust(ns, "the CA of the broker's certificate", ISSUER(x));
	case X509_V_ERR_EE_KEY_TOO_SMALL:
		return err_set(err, ERR_REFUSED, "the certificate (%s) has a key of only %d bits. Create a new certificate with a longer key", SUBJECT(x),
			       EVP_PKEY_get_bits(X509_get0_pubkey(x)));
	case X509_V_ERR_CA_MD_TOO_WEAK:
		return blame_hash(ns, x);
	default:
		return err_set(err, ERR_REFUSED, "the certificate (%s) is refused: %s", SUBJECT(x), X509_verify_cert_error_string(fault));
	}
}

/* ---- the rest of the handshake ------------------------------------------------------- */

#define EXPIRED_TEXT "the client certificate has expired (ssl.keystore.location)"

/* Java's alert doesn't say so. */
static bool has_expired_identity(const struct net_session *ns)
{
	const X509 *x = SSL_CTX_get0_certificate(ns->tls->ctx);

	return x && X509_cmp_current_time(X509_get0_notAfter(x)) < 0;
}

/* NULL unless the alert can be about the client certificate. */
static const char *certificate_alert_text(const struct net_session *ns, int alert)
{
	switch (alert) {
	case SSL_AD_BAD_CERTIFICATE:
	case SSL_AD_UNSUPPORTED_CERTIFICATE:
	case SSL_AD_CERTIFICATE_UNKNOWN:
	case SSL_AD_CERTIFICATE_REQUIRED:
	case SSL_AD_NO_CERTIFICATE:
		if (has_expired_identity(ns))
			return EXPIRED_TEXT;
		return ns->tls->has_identity ? "the broker refuses the client certificate (ssl.keystore.location)" :
					       "the broker requires a client certificate. Set ssl.keystore.location";
	case SSL_AD_CERTIFICATE_EXPIRED:
		return EXPIRED_TEXT;
	case SSL_AD_CERTIFICATE_REVOKED:
		return "the client certificate is revoked (ssl.keystore.location)";
	case SSL_AD_UNKNOWN_CA:
		return "the broker doesn't trust the CA of the client certificate (ssl.keystore.location)";
	case SSL_AD_HANDSHAKE_FAILURE:
	case SSL_AD_INSUFFICIENT_SECURITY:
		return ns->tls->has_identity ? "the broker refuses the handshake. It supports none of the ciphers (ssl.cipher.suites), or it refuses the client certificate" :
			"the broker refuses the handshake. It supports none of the ciphers (ssl.cipher.suites), or it requires a client certificate (ssl.keystore.location)";
	default:
		return NULL;
	}
}

/* NULL for an alert that says nothing to an operator. */
static const char *alert_text(const struct net_session *ns, int alert)
{
	switch (alert) {
	case SSL_AD_PROTOCOL_VERSION:
		return "the broker supports none of the TLS versions in ssl.enabled.protocols";
	case SSL_AD_UNRECOGNIZED_NAME:
		return "the broker doesn't accept this host name";
	case SSL_AD_ACCESS_DENIED:
		return "the broker denies access";
	default:
		return certificate_alert_text(ns, alert);
	}
}

static bool is_tls(const struct net_session *ns)
{
	return ns->n_first == 0 || (ns->first[0] >= RECORD_FIRST && ns->first[0] <= RECORD_LAST &&
				    (ns->n_first == 1 || ns->first[1] == 3));
}

/* Kafka's brokers before 3.x that miss a certificate write what is no TLS where their alert should be (seen: 1.1.1 to 2.8.2 with
 * Java 17, TLS 1.2 and 1.3): zeros from a buffer of SslTransportLayer. */
static bool is_garbage(const struct net_session *ns, int reason)
{
	return ns->was_asked && !ns->was_read && reason > 0 && reason < SSL_AD_REASON_OFFSET;
}

static void explain_reason(const struct net_session *ns, struct err *err)
{
	unsigned long queued = ERR_peek_error();
	int reason = ERR_GET_LIB(queued) == ERR_LIB_SSL ? ERR_GET_REASON(queued) : 0;
	int alert = reason - SSL_AD_REASON_OFFSET;
	const char *why = ERR_reason_error_string(queued);

	if (reason == SSL_R_UNSUPPORTED_PROTOCOL || reason == SSL_R_WRONG_SSL_VERSION || reason == SSL_R_WRONG_VERSION_NUMBER)
		alert = SSL_AD_PROTOCOL_VERSION;
	if (!alert_text(ns, alert) && is_garbage(ns, reason))
		alert = SSL_AD_CERTIFICATE_REQUIRED;
	if (alert_text(ns, alert))
		err_because(err, ERR_REFUSED, certificate_alert_text(ns, alert) ? BECAUSE_CLIENT_CERTIFICATE : 0, "TLS: %s", alert_text(ns, alert));
	else
		err_set(err, ERR_NET, "TLS: %s", why ? why : "the handshake failed");
}

void net_tls_explain(const struct net_session *ns, struct err *err)
{
	const char *who = net_who_speaks(ns->first, ns->n_first);

	if (ns->unverified.code)
		err_copy(err, &ns->unverified);
	else if (is_tls(ns))
		explain_reason(ns, err);
	else
		err_set(err, ERR_FORMAT, "%s", who ? who : "this port doesn't use TLS. Set security.protocol to PLAINTEXT or SASL_PLAINTEXT");
}

/* A reset overtakes the alert, when our first request was under way. */
bool net_tls_explain_end(const struct net_session *ns, struct err *err)
{
	if (!ns->was_asked || ns->was_read)
		return false;
	if (has_expired_identity(ns))
		err_because(err, ERR_REFUSED, BECAUSE_CLIENT_CERTIFICATE, EXPIRED_TEXT);
	else if (ns->tls->has_identity)
		err_because(err, ERR_NET, BECAUSE_CLIENT_CERTIFICATE, "the broker closed the connection after it received the client certificate. Does it trust the certificate (ssl.keystore.location)?");
	else
		err_because(err, ERR_NET, BECAUSE_CLIENT_CERTIFICATE, "the broker closed the connection without a client certificate. If it requires one, set ssl.keystore.location");
	return true;
}

/* ---- ciphers -------------------------------------------------------------------------- */

/* Two lists for OpenSSL: of TLS 1.3 and of those before. */
struct suites {
	SSL_CTX *probe;
	struct strbuf new_ones, old_ones;
};

static bool is_new(const char *name)
{
	return str_starts(name, "TLS_") && !str_ends(name, "_SCSV"); /* signals, no ciphers; OpenSSL sends them by itself */
}

/* IANA's name (which is Java's, but for SSL_ before the oldest) as OpenSSL's; else it may be OpenSSL's already. */
static void add_suite(struct suites *su, const char *name, size_t n)
{
	char *given = mem_strndup(name, n);
	const char *known;
	bool is_known;

	if (str_starts(given, "SSL_"))
		memcpy(given, "TLS_", 4);
	known = OPENSSL_cipher_name(given);
	is_known = strcmp(known, "(NONE)") != 0;
	if (!is_known)
		known = given;
	if (is_known && is_new(known) && SSL_CTX_set_ciphersuites(su->probe, known) == 1)
		strbuf_printf(&su->new_ones, "%s%s", su->new_ones.len > 0 ? ":" : "", known);
	else if (!is_new(known) && SSL_CTX_set_cipher_list(su->probe, known) == 1)
		strbuf_printf(&su->old_ones, "%s%s", su->old_ones.len > 0 ? ":" : "", known);
	ERR_clear_error();
	mem_free(&given);
}

static void add_suites(struct suites *su, const char *names)
{
	for (size_t n; *names; names += n) {
		names += strspn(names, ",: \t");
		n = strcspn(names, ",: \t");
		if (n > 0)
			add_suite(su, names, n);
	}
}

/* Ciphers without a certificate (anonymous) or without encryption: Java refuses them (jdk.tls.disabledAlgorithms), OpenSSL at security level 0 doesn't. */
static void drop_unsafe(struct suites *su)
{
	if (su->old_ones.len == 0)
		return;
	strbuf_put(&su->old_ones, ":!aNULL:!eNULL");
	if (SSL_CTX_set_cipher_list(su->probe, su->old_ones.s) != 1)
		strbuf_clear(&su->old_ones);
	ERR_clear_error();
}

static bool take_suites(struct suites *su, SSL_CTX *ctx, const char *names, unsigned *versions, struct err *err)
{
	if (su->new_ones.len == 0)
		*versions &= ~(unsigned)CLIENT_TLS_1_3;
	if (su->old_ones.len == 0)
		*versions &= CLIENT_TLS_1_3;
	if (su->new_ones.len == 0 && su->old_ones.len == 0)
		return err_set(err, ERR_UNSUPPORTED, "ssl.cipher.suites: OpenSSL has none of these ciphers: %s", names);
	if (*versions == 0)
		return err_set(err, ERR_UNSUPPORTED, "ssl.cipher.suites: none of these ciphers works with ssl.enabled.protocols: %s", names);
	return (su->new_ones.len == 0 || SSL_CTX_set_ciphersuites(ctx, su->new_ones.s) == 1) &&
	       (su->old_ones.len == 0 || SSL_CTX_set_cipher_list(ctx, su->old_ones.s) == 1);
}

bool net_tls_set_ciphers(struct net_tls *tls, const char *names, unsigned *versions, struct err *err)
{
	struct suites su = { .probe = SSL_CTX_new(TLS_client_method()) };
	bool is_ok;

	strbuf_init(&su.new_ones);
	strbuf_init(&su.old_ones);
	add_suites(&su, names);
	drop_unsafe(&su);
	is_ok = take_suites(&su, tls->ctx, names, versions, err);
	if (is_ok && su.old_ones.len > 0)
		tls->old_ciphers = mem_strdup(su.old_ones.s);
	if (!is_ok)
		err_set(err, ERR_UNSUPPORTED, "ssl.cipher.suites: OpenSSL refuses these ciphers: %s", names);
	strbuf_fini(&su.new_ones);
	strbuf_fini(&su.old_ones);
	SSL_CTX_free(su.probe);
	return is_ok || err_blame(err, "ssl.cipher.suites");
}
