/* SPDX-License-Identifier: Apache-2.0 */
/* Which certificates are accepted, as librdkafka asks: from the top of the chain down to the
 * broker's own. Certificates are made here. */
#include "src/io/net/net_tls_parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/clock.h"
#include "io/net/net.h"
#include "tests/lib/unit.h"

#define COUNT(a) (sizeof(a) / sizeof((a)[0]))
enum { DAY_S = 24 * 3600 };

struct cert {
	X509 *x;
	EVP_PKEY *key;
};

struct plan {
	const char *name, *alternatives; /* "DNS:a,IP:192.0.2.1"; NULL: none */
	const struct cert *issuer;       /* NULL: itself */
	const struct cert *renews;       /* has its key; NULL: a key of its own */
	bool is_ca, is_expired;
	int rsa_bits;                    /* 0: an elliptic curve */
	const char *curve;               /* NULL: P-256 */
	const char *hash;                /* NULL: SHA256 */
};

static void add_extension(X509 *x, int nid, const char *value)
{
	X509_EXTENSION *ext = X509V3_EXT_conf_nid(NULL, NULL, nid, value);

	assert_non_null(ext);
	assert_int_equal(X509_add_ext(x, ext, -1), 1);
	X509_EXTENSION_free(ext);
}

static struct cert make(const struct plan *pl)
{
	static long serial;
	struct cert ct = { X509_new(), NULL };
	const struct cert *issuer = pl->issuer ? pl->issuer : &ct;
	X509_NAME *name = X509_get_subject_name(ct.x);

	if (pl->renews) {
		ct.key = pl->renews->key;
		assert_int_equal(EVP_PKEY_up_ref(ct.key), 1);
	} else {
		ct.key = pl->rsa_bits ? EVP_RSA_gen((unsigned)pl->rsa_bits) :
			EVP_EC_gen(pl->curve ? pl->curve : "P-256");
	}
	assert_non_null(ct.key);
	X509_set_version(ct.x, X509_VERSION_3);
	ASN1_INTEGER_set(X509_get_serialNumber(ct.x), ++serial);
	X509_gmtime_adj(X509_getm_notBefore(ct.x), -100 * DAY_S);
	X509_gmtime_adj(X509_getm_notAfter(ct.x), pl->is_expired ? -DAY_S : 100 * DAY_S);
	X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, (const unsigned char *)pl->name, -1,
				   -1, 0);
	X509_set_issuer_name(ct.x, X509_get_subject_name(issuer->x));
	X509_set_pubkey(ct.x, ct.key);
	add_extension(ct.x, NID_basic_constraints, pl->is_ca ? "critical,CA:TRUE" : "CA:FALSE");
	if (pl->alternatives)
		add_extension(ct.x, NID_subject_alt_name, pl->alternatives);
	assert_true(X509_sign(ct.x, issuer->key,
			      EVP_get_digestbyname(pl->hash ? pl->hash : "SHA256")) > 0);
	return ct;
}

static void drop(struct cert *ct)
{
	X509_free(ct->x);
	EVP_PKEY_free(ct->key);
}

static struct net_tls *trusting(const struct cert *ct)
{
	struct client_tls from = { .must_verify = true, .must_check_host = true,
				  .versions = CLIENT_TLS_1_2 | CLIENT_TLS_1_3 };
	BIO *bio = BIO_new(BIO_s_mem());
	struct net_tls *tls;
	struct err err;
	char *text;
	long n;

	err_init(&err);
	assert_int_equal(PEM_write_bio_X509(bio, ct->x), 1);
	n = BIO_get_mem_data(bio, &text);
	secret_setn(&from.trust.pem, text, (size_t)n);
	tls = net_tls_new(&from, clock_wall(), &err);
	if (!tls)
		fail_msg("%s", err.text);
	secret_fini(&from.trust.pem);
	BIO_free(bio);
	return tls;
}

/* chain[0] is the broker's own. As OpenSSL tells librdkafka, with a fault for what it does not
 * know. */
static bool check(struct net_tls *tls, const char *host, const struct cert *const *chain, int n,
		  struct err *err)
{
	bool is_good = true;

	err_init(err);
	for (int depth = n - 1; is_good && depth >= 0; depth--) {
		int fault = depth > 0 && depth == n - 1 ? X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN :
			X509_V_OK;
		unsigned char *der = NULL;
		int size = i2d_X509(chain[depth]->x, &der);

		is_good = net_tls_check_cert(tls, host, depth, &fault, der, (size_t)size, err);
		assert_true(!is_good || fault == X509_V_OK);
		OPENSSL_free(der);
	}
	return is_good;
}

static void assert_accepted(const struct cert *trusted, const struct cert *const *chain, int n)
{
	struct net_tls *tls = trusting(trusted);
	struct err err;

	if (!check(tls, "b1.example", chain, n, &err))
		fail_msg("%s", err.text);
	net_tls_free(&tls);
}

static void assert_refused(const struct cert *trusted, const struct cert *const *chain, int n,
			   const char *why)
{
	struct net_tls *tls = trusting(trusted);
	struct err err;

	assert_false(check(tls, "b1.example", chain, n, &err));
	assert_string_equal(err.text, why);
	net_tls_free(&tls);
}

/* ---- trust anchors ------------------------------------------------------------------------- */

static void a_trust_anchor_may_have_expired(void **state)
{
	struct cert old_ca = make(&(struct plan){ .name = "old-ca", .is_ca = true,
						 .is_expired = true });
	struct cert new_ca = make(&(struct plan){ .name = "old-ca", .is_ca = true,
						 .renews = &old_ca });
	struct cert own = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
					      .issuer = &old_ca });
	struct cert lone = make(&(struct plan){ .name = "b1.example", .is_expired = true });
	const struct cert *chain[] = { &own, &old_ca }, *renewed[] = { &own, &new_ca }, *alone[] =
		{ &lone };

	assert_accepted(&old_ca, chain, 1);
	assert_accepted(&old_ca, chain, 2);
	assert_accepted(&old_ca, renewed, 2);
	assert_accepted(&lone, alone, 1);
	drop(&lone);
	drop(&own);
	drop(&new_ca);
	drop(&old_ca);
}

static void the_brokers_own_certificate_may_be_all_there_is_in_the_store(void **state)
{
	struct cert ca = make(&(struct plan){ .name = "ca", .is_ca = true, .is_expired = true });
	struct cert own = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
					      .issuer = &ca, .is_expired = true });
	struct cert other = make(&(struct plan){ .name = "b2", .alternatives = "DNS:b1.example",
						.issuer = &ca });
	const struct cert *chain[] = { &own, &ca }, *another[] = { &other, &ca };

	assert_accepted(&own, chain, 1);
	assert_accepted(&own, chain, 2);
	assert_refused(&own, another, 2, "the CA of the broker's certificate (CN=ca) isn't in the "
		       "trust store (ssl.truststore.location)");
	drop(&other);
	drop(&own);
	drop(&ca);
}

static void what_is_no_anchor_must_be_valid(void **state)
{
	struct cert ca = make(&(struct plan){ .name = "ca", .is_ca = true });
	struct cert forged_ca = make(&(struct plan){ .name = "ca", .is_ca = true });
	struct cert middle = make(&(struct plan){ .name = "middle", .is_ca = true,
						 .is_expired = true, .issuer = &ca });
	struct cert expired = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
						  .issuer = &ca, .is_expired = true });
	struct cert below = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
						.issuer = &middle });
	struct cert forged = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
						 .issuer = &forged_ca });
	struct cert lone = make(&(struct plan){ .name = "b1.example" });
	const struct cert *one[] = { &expired }, *two[] = { &below, &middle }, *three[] =
		{ &forged, &forged_ca }, *four[] = { &lone };
	struct net_tls *tls = trusting(&ca);
	struct err err;

	assert_false(check(tls, "b1.example", one, 1, &err));
	assert_true(str_starts(err.text, "the broker's certificate (CN=b1) expired on "));
	assert_false(check(tls, "b1.example", two, 2, &err));
	assert_true(str_starts(err.text, "the CA certificate (CN=middle) expired on "));
	assert_false(check(tls, "b1.example", three, 2, &err));
	assert_false(check(tls, "b1.example", four, 1, &err));
	assert_string_equal(err.text, "the broker's self-signed certificate (CN=b1.example) isn't "
			    "in the trust store (ssl.truststore.location)");
	net_tls_free(&tls);
	/* In the store, the same one in the middle is an anchor. */
	assert_accepted(&middle, two, 2);
	drop(&lone);
	drop(&forged);
	drop(&below);
	drop(&expired);
	drop(&middle);
	drop(&forged_ca);
	drop(&ca);
}

/* ---- strength ---------------------------------------------------------------------------- */

static void weak_certificates_are_accepted_as_far_as_java_accepts_them(void **state)
{
	struct cert ca = make(&(struct plan){ .name = "ca", .is_ca = true, .rsa_bits = 1024,
					     .hash = "SHA1" });
	struct cert own = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
					      .issuer = &ca, .rsa_bits = 1024, .hash = "SHA1" });
	struct cert md5 = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
					      .issuer = &ca, .hash = "MD5" });
	struct cert tiny = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
					       .issuer = &ca, .rsa_bits = 768 });
	struct cert curve = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
						.issuer = &ca, .curve = "P-192" });
	const struct cert *one[] = { &own, &ca }, *two[] = { &md5, &ca }, *three[] = { &tiny, &ca },
		*four[] = { &curve, &ca };

	assert_accepted(&ca, one, 2);
	assert_refused(&ca, two, 2, "the certificate (CN=b1) is signed with MD5, which is too "
		       "weak. Create a new one");
	assert_refused(&ca, three, 2, "the certificate (CN=b1) has a key of only 768 bits. Create "
		       "a new certificate with a longer key");
	assert_refused(&ca, four, 2, "the certificate (CN=b1) has a key of only 192 bits. Create "
		       "a new certificate with a longer key");
	/* A trust anchor is not checked. */
	assert_accepted(&tiny, three, 2);
	drop(&curve);
	drop(&tiny);
	drop(&md5);
	drop(&own);
	drop(&ca);
}

static void a_trust_anchor_with_a_weak_key_signs_nothing(void **state)
{
	struct cert ca = make(&(struct plan){ .name = "ca", .is_ca = true, .rsa_bits = 768 });
	struct cert own = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
					      .issuer = &ca });
	const struct cert *chain[] = { &own, &ca };

	assert_refused(&ca, chain, 1, "the certificate (CN=ca) has a key of only 768 bits. Create "
		       "a new certificate with a longer key");
	assert_refused(&ca, chain, 2, "the certificate (CN=ca) has a key of only 768 bits. Create "
		       "a new certificate with a longer key");
	assert_accepted(&own, chain, 2);
	drop(&own);
	drop(&ca);
}

/* Without a certificate there is nothing to check. Java: jdk.tls.disabledAlgorithms. */
static void ciphers_without_certificate_or_encryption_are_refused(void **state)
{
	static char lists[][64] = { "TLS_DH_anon_WITH_AES_128_GCM_SHA256", "ADH-AES128-SHA256",
				    "TLS_RSA_WITH_NULL_SHA256", "aNULL" };
	struct client_tls from = { .must_verify = false, .versions = CLIENT_TLS_1_2 };
	struct net_tls *tls;
	struct err err;

	for (size_t i = 0; i < COUNT(lists); i++) {
		err_init(&err);
		from.ciphers = lists[i];
		assert_null(net_tls_new(&from, clock_wall(), &err));
		assert_true(str_starts(err.text, "ssl.cipher.suites: OpenSSL has none of these"));
	}
	err_init(&err);
	from.ciphers = (char[]){ "ALL" };
	tls = net_tls_new(&from, clock_wall(), &err);
	assert_non_null(tls);
	for (int i = 0; i < sk_SSL_CIPHER_num(SSL_CTX_get_ciphers(tls->ctx)); i++) {
		const SSL_CIPHER *sc = sk_SSL_CIPHER_value(SSL_CTX_get_ciphers(tls->ctx), i);

		assert_int_not_equal(SSL_CIPHER_get_auth_nid(sc), NID_auth_null);
		assert_int_not_equal(SSL_CIPHER_get_cipher_nid(sc), NID_undef);
	}
	net_tls_free(&tls);
}

/* ---- host names -------------------------------------------------------------------------- */

/* What sun.security.util.HostnameChecker of JDK 17 says of each. */
static void wildcards_stand_for_what_java_lets_them(void **state)
{
	static const struct { const char *pattern, *host; bool fits; } cases[] = {
		{ "b1.example", "b1.example", true }, { "B1.Example", "b1.eXample", true },
			{ "b1.example", "b2.example", false },
		{ "*.example", "b1.example", true }, { "*.example", "b1.a.example", false },
			{ "*.example", "example", false },
		{ "b*.example", "b1.example", true }, { "b*.example", "b.example", true },
			{ "b*.example", "c1.example", false },
		{ "*-kafka.example", "b1-kafka.example", true },
			{ "b*-*a.example", "b1-kafka.example", true },
		{ "b1.*.example", "b1.west.example", true },
			{ "*.*.example", "b1.west.example", true },
		{ "*", "localhost", false }, { "*.*", "b1.example", false },
			{ "b1.*", "b1.example", false }, { "*.com", "b1.com", true },
		{ "b1.example", "b1.example.com", false },
			{ "b1.example.com", "b1.example", false },
	};

	for (size_t i = 0; i < COUNT(cases); i++) {
		char alternatives[64];
		struct cert by_name, by_subject;

		assert_true(str_printf(alternatives, sizeof(alternatives), "DNS:%s",
				       cases[i].pattern));
		by_name = make(&(struct plan){ .name = "other", .alternatives = alternatives });
		by_subject = make(&(struct plan){ .name = cases[i].pattern,
						 .alternatives = "IP:192.0.2.1" });
		if (net_tls_host_fits(by_name.x, cases[i].host) != cases[i].fits ||
		    net_tls_host_fits(by_subject.x, cases[i].host) != cases[i].fits)
			fail_msg("%s for %s", cases[i].pattern, cases[i].host);
		drop(&by_subject);
		drop(&by_name);
	}
}

static void a_trusted_certificate_counts_only_for_its_host(void **state)
{
	struct cert ca = make(&(struct plan){ .name = "ca", .is_ca = true });
	struct cert own = make(&(struct plan){ .name = "b1", .alternatives = "DNS:b1.example",
					      .issuer = &ca });
	const struct cert *chain[] = { &own, &ca };
	struct net_tls *tls = trusting(&ca);
	struct err err;

	assert_true(check(tls, "b1.example", chain, 2, &err));
	assert_false(check(tls, "b2.example", chain, 2, &err));
	assert_true(str_starts(err.text, "the broker's certificate is for b1.example, not for "
			       "b2.example"));
	assert_false(check(tls, "192.0.2.1", chain, 2, &err));
	/* For OpenSSL, no name means: any host. */
	assert_false(check(tls, "", chain, 2, &err));
	net_tls_free(&tls);
	drop(&own);
	drop(&ca);
}

static void a_common_name_counts_only_without_dns_names(void **state)
{
	struct cert named = make(&(struct plan){ .name = "b1.example",
						.alternatives = "DNS:b2.example" });
	struct cert address = make(&(struct plan){ .name = "192.0.2.7" });
	const struct cert *chain[] = { &address };
	struct net_tls *tls = trusting(&address);
	struct err err;

	assert_false(net_tls_host_fits(named.x, "b1.example"));
	/* An address must be among the alternative names. */
	assert_false(check(tls, "192.0.2.7", chain, 1, &err));
	net_tls_free(&tls);
	drop(&address);
	drop(&named);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_trust_anchor_may_have_expired),
		cmocka_unit_test(the_brokers_own_certificate_may_be_all_there_is_in_the_store),
		cmocka_unit_test(what_is_no_anchor_must_be_valid),
		cmocka_unit_test(weak_certificates_are_accepted_as_far_as_java_accepts_them),
		cmocka_unit_test(a_trust_anchor_with_a_weak_key_signs_nothing),
		cmocka_unit_test(ciphers_without_certificate_or_encryption_are_refused),
		cmocka_unit_test(wildcards_stand_for_what_java_lets_them),
		cmocka_unit_test(a_trusted_certificate_counts_only_for_its_host),
		cmocka_unit_test(a_common_name_counts_only_without_dns_names),
	};

	return cmocka_run_group_tests_name("io/net/net_tls", tests, NULL, NULL);
}
