/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of io/net/net_tls share. Nobody else includes this. */
#ifndef IO_NET_NET_TLS_PARTS_H
#define IO_NET_NET_TLS_PARTS_H

#include <openssl/ssl.h>
#include <pthread.h>
#include <stdatomic.h>

#include "base/err.h"
#include "core/settings/zkconnect.h"
#include "io/net/net_tls.h"
#include "io/net/stores.h"

struct client_tls;

enum { NET_FIRST_BYTES = 4 };

/* The rules, made once. */
struct net_tls {
	SSL_CTX *ctx;
	BIO_METHOD *socket;   /* send(2) without SIGPIPE; keeps the peer's first bytes */
	bool must_verify, must_check_host;
	bool has_own_trust;   /* else the system's CAs */
	bool has_identity;
	struct store_notes trust_notes, own_notes;
	char *old_ciphers;    /* up to TLS 1.2, by OpenSSL's names; NULL for its own choice */
	char *_Atomic weak;   /* the warning about the first weak certificate; set once */
	pthread_mutex_t lock; /* guards what follows */
	STACK_OF(X509) *seen; /* issuers that brokers sent to librdkafka; NULL for none */
};

struct net_session {
	struct net_tls *tls;       /* borrowed */
	SSL *ssl;
	int fd;                    /* borrowed */
	char host[ZKCONNECT_HOST_MAX];
	unsigned char first[NET_FIRST_BYTES]; /* of what the peer said */
	size_t n_first;
	wall_ms expiry;            /* of the peer's own certificate; {0}: none was seen */
	bool is_eof;
	bool was_asked;            /* for a certificate of ours */
	bool was_read;             /* anything, so we were let in */
	int sys_errno;             /* of the last call on the socket */
	struct err unverified;     /* why its certificate was refused; ERR_NONE else */
};

/* OpenSSL's verify callback: is the certificate that `sc` is at accepted by Java's rules? Else ns->unverified says why. */
bool net_tls_judge(struct net_session *ns, bool is_ok, X509_STORE_CTX *sc);
/* Does one of its names fit, with wildcards as Java has them? */
bool net_tls_host_fits(const X509 *x, const char *host);
/* Which host the certificate must be for, where that is to be checked. */
bool net_tls_set_host(const struct net_tls *tls, X509_VERIFY_PARAM *param, const char *host);

/* Says in ns->unverified what is wrong with the certificate that `sc` has stopped at. The first fault counts. Always false. */
bool net_tls_blame(struct net_session *ns, X509_STORE_CTX *sc);
/* Why OpenSSL gave up, from its queue of errors and what is known of the peer. */
void net_tls_explain(const struct net_session *ns, struct err *err);
/* The peer ended it: true when it is likely that our certificate, or none, is why. */
bool net_tls_explain_end(const struct net_session *ns, struct err *err);

/* Trusts what `from` says; fills in has_own_trust and trust_notes. */
bool net_tls_set_trust(struct net_tls *tls, const struct client_tls *from, wall_ms now, struct err *err) __attribute__((warn_unused_result));

/* "<what>: " and what OpenSSL said last. Always false. */
bool net_tls_openssl_fails(const char *what, struct err *err);
/* The next certificate of some PEM; NULL behind the last. */
X509 *net_tls_next_cert(BIO *bio);

/* Ciphers of ssl.cipher.suites into tls->ctx and old_ciphers; takes from *versions (CLIENT_TLS_*) what has none left. */
bool net_tls_set_ciphers(struct net_tls *tls, const char *names, unsigned *versions, struct err *err) __attribute__((warn_unused_result));
/* At most `max` bytes of a name, "CN=ca.example,O=Example", or `if_empty`. Valid until the block ends. */
#define CERT_NAME(name, max, if_empty) net_tls_name((char[(max) + 1]){ 0 }, (max) + 1, name, if_empty)
const char *net_tls_name(char *out, size_t size, const X509_NAME *name, const char *if_empty);
/* A date of a certificate: "2026-01-02". Valid until the block ends. */
#define CERT_DAY(at) net_tls_day(UNITS_TEXT, at)
const char *net_tls_day(char out[UNITS_TEXT_MAX], const ASN1_TIME *at);

#endif
