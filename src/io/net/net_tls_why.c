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

static void put_cut(struct strbuf *out, const char *s, size_t n, size_t max)
{
	strbuf_putn(out, s, n < max ? n : max);
}

bool net_tls_put_name(struct strbuf *out, const X509_NAME *name, size_t max)
{
	BIO *bio = BIO_new(BIO_s_mem());
	char *text;
	long n;

	X509_NAME_print_ex(bio, name, 0, XN_FLAG_RFC2253 & ~(unsigned long)ASN1_STRFLGS_ESC_MSB);
	n = BIO_get_mem_data(bio, &text);
	if (n > 0)
		put_cut(out, text, (size_t)n, max);
	BIO_free(bio);
	return n > 0;
}

static void put_name(struct strbuf *out, const X509_NAME *name)
{
	if (!net_tls_put_name(out, name, NAME_MAX_BYTES))
		strbuf_put(out, "(no name)");
}

void net_tls_put_day(struct strbuf *out, const ASN1_TIME *at)
{
	struct tm tm = { .tm_year = 0 };

	if (ASN1_TIME_to_tm(at, &tm) == 1)
		strbuf_printf(out, "%04d-%02d-%02d", tm.tm_year + 1900, tm.tm_mon + 1, tm.tm_mday);
	else
		strbuf_put(out, "an unreadable date");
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
			put_cut(out, (const char *)gn->d.dNSName->data, (size_t)gn->d.dNSName->length, NAME_MAX_BYTES);
		else
			put_ip(out, gn->d.iPAddress);
	}
	if (n > NAMES_MAX)
		strbuf_printf(out, " and %d more", n - NAMES_MAX);
	return n;
}

/* "b1.example, b2.example": what a certificate is for. */
static void put_for(struct strbuf *out, X509 *x)
{
	GENERAL_NAMES *names = X509_get_ext_d2i(x, NID_subject_alt_name, NULL, NULL);

	if (!names || put_alternatives(out, names) == 0)
		put_name(out, X509_get_subject_name(x));
	GENERAL_NAMES_free(names);
}

bool net_tls_put_identity(struct strbuf *out, const struct net_tls *tls)
{
	const X509 *x = SSL_CTX_get0_certificate(tls->ctx);

	if (!x)
		return false;
	put_name(out, X509_get_subject_name(x));
	strbuf_put(out, ", issued by ");
	put_name(out, X509_get_issuer_name(x));
	strbuf_put(out, ", valid until ");
	net_tls_put_day(out, X509_get0_notAfter(x));
	return true;
}

bool net_tls_put_trust(struct strbuf *out, const struct net_tls *tls)
{
	enum { NAMED_MAX = 3 };
	STACK_OF(X509) *all = X509_STORE_get1_all_certs(SSL_CTX_get_cert_store(tls->ctx));
	int n = sk_X509_num(all);

	for (int i = 0; i < n && i < NAMED_MAX; i++) {
		strbuf_put(out, i > 0 ? "; " : "");
		put_name(out, X509_get_subject_name(sk_X509_value(all, i)));
	}
	if (n > NAMED_MAX)
		strbuf_printf(out, " and %d more", n - NAMED_MAX);
	sk_X509_pop_free(all, X509_free);
	return n > 0;
}

static const char *whose_trust(const struct net_session *ns)
{
	return ns->tls->has_own_trust ? "isn't in the trust store (ssl.truststore.location)" :
					"isn't among this machine's CAs. Set ssl.truststore.location";
}

static void put_validity(struct strbuf *out, X509 *x, int depth, bool is_over)
{
	strbuf_put(out, depth == 0 ? "the broker's certificate" : "the CA certificate");
	strbuf_put(out, " (");
	put_name(out, X509_get_subject_name(x));
	strbuf_put(out, is_over ? ") expired on " : ") isn't valid before ");
	net_tls_put_day(out, is_over ? X509_get0_notAfter(x) : X509_get0_notBefore(x));
}

static void put_wrong_host(struct strbuf *out, const struct net_session *ns, X509 *x)
{
	strbuf_put(out, "the broker's certificate is for ");
	put_for(out, x);
	strbuf_printf(out, ", not for %s. Connect by one of these names, or set ssl.endpoint.identification.algorithm to an empty value",
		      ns->host);
}

static unsigned put_untrusted(struct strbuf *out, const struct net_session *ns, const char *what, const X509_NAME *name)
{
	strbuf_put(out, what);
	put_name(out, name);
	strbuf_printf(out, ") %s", whose_trust(ns));
	return ns->tls->has_own_trust ? BECAUSE_UNTRUSTED : 0;
}

/* Java refuses the same ones (jdk.certpath.disabledAlgorithms). */
static void put_weak(struct strbuf *out, const struct net_session *ns, int fault, X509 *x)
{
	int hash = NID_undef;

	strbuf_put(out, "the certificate (");
	put_name(out, X509_get_subject_name(x));
	if (fault == X509_V_ERR_EE_KEY_TOO_SMALL) {
		strbuf_printf(out, ") has a key of only %d bits. Create a new certificate with a longer key", EVP_PKEY_get_bits(X509_get0_pubkey(x)));
		return;
	}
	(void)X509_get_signature_info(x, &hash, NULL, NULL, NULL);
	strbuf_printf(out, ") is signed with %s, which is too weak. Create a new one", hash == NID_undef ? "an old hash" : OBJ_nid2sn(hash));
	if (!ns->tls->has_own_trust && hash == NID_sha1)
		strbuf_put(out, ", or put its CA into a trust store (ssl.truststore.location)");
}

/* Returns bits of enum err_cause. */
static unsigned put_fault(struct strbuf *out, const struct net_session *ns, int fault, X509 *x, int depth)
{
	switch (fault) {
	case X509_V_ERR_CERT_HAS_EXPIRED:
	case X509_V_ERR_CERT_NOT_YET_VALID:
		put_validity(out, x, depth, fault == X509_V_ERR_CERT_HAS_EXPIRED);
		break;
	case X509_V_ERR_HOSTNAME_MISMATCH:
	case X509_V_ERR_IP_ADDRESS_MISMATCH:
		put_wrong_host(out, ns, x);
		return BECAUSE_WRONG_HOST;
	case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
		return put_untrusted(out, ns, "the broker's self-signed certificate (", X509_get_subject_name(x));
	case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
		return put_untrusted(out, ns, "the CA of the broker's certificate (", X509_get_subject_name(x));
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
	case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
	case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
		return put_untrusted(out, ns, "the CA of the broker's certificate (", X509_get_issuer_name(x));
	case X509_V_ERR_EE_KEY_TOO_SMALL:
	case X509_V_ERR_CA_MD_TOO_WEAK:
		put_weak(out, ns, fault, x);
		break;
	default:
		strbuf_put(out, "the certificate (");
		put_name(out, X509_get_subject_name(x));
		strbuf_printf(out, ") is refused: %s", X509_verify_cert_error_string(fault));
	}
	return 0;
}

void net_tls_blame(struct net_session *ns, X509_STORE_CTX *sc)
{
	X509 *x = X509_STORE_CTX_get_current_cert(sc);
	unsigned causes = 0;
	SCOPED_STRBUF(text);

	if (x)
		causes = put_fault(&text, ns, X509_STORE_CTX_get_error(sc), x, X509_STORE_CTX_get_error_depth(sc));
	else
		strbuf_put(&text, X509_verify_cert_error_string(X509_STORE_CTX_get_error(sc)));
	err_because(&ns->unverified, ERR_REFUSED, causes, "%s", text.s);
}

/* ---- the rest of the handshake ------------------------------------------------------- */

/* NULL unless the alert can be about the client certificate. */
static const char *certificate_alert_text(const struct net_session *ns, int alert)
{
	switch (alert) {
	case SSL_AD_BAD_CERTIFICATE:
	case SSL_AD_UNSUPPORTED_CERTIFICATE:
	case SSL_AD_CERTIFICATE_UNKNOWN:
	case SSL_AD_CERTIFICATE_REQUIRED:
	case SSL_AD_NO_CERTIFICATE:
		return ns->tls->has_identity ? "the broker refuses the client certificate (ssl.keystore.location)" :
					       "the broker requires a client certificate. Set ssl.keystore.location";
	case SSL_AD_CERTIFICATE_EXPIRED:
		return "the client certificate has expired (ssl.keystore.location)";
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

static bool explain_no_tls(const struct net_session *ns, struct err *err)
{
	const char *who = net_who_speaks(ns->first, ns->n_first);

	if (is_tls(ns))
		return false;
	if (who)
		err_set(err, ERR_FORMAT, "%s", who);
	else
		err_set(err, ERR_FORMAT, "this port doesn't use TLS. Set security.protocol to PLAINTEXT or SASL_PLAINTEXT");
	return true;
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
	if (ns->unverified.code)
		err_copy(err, &ns->unverified);
	else if (!explain_no_tls(ns, err))
		explain_reason(ns, err);
}

/* A reset overtakes the alert, when our first request was under way. */
bool net_tls_explain_end(const struct net_session *ns, struct err *err)
{
	if (!ns->was_asked || ns->was_read)
		return false;
	if (ns->tls->has_identity)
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
