/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Settings for librdkafka from those of core/settings/client_config, so that it connects where our own connections do. Certificates and keys are PEM in
 * memory (io/net/stores), never a file on a disk.
 * Its names: librdkafka's CONFIGURATION.md, 2.0.2.
 */
#include <errno.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/servers.h"
#include "io/clock.h"
#include "io/net/net.h"
#include "io/net/net_tls.h"
#include "rdk_parts.h"
#include "io/net/stores.h"

/* ---- one by one --------------------------------------------------------------------------- */

/* The value may be a secret: librdkafka's words on a bad one, which quote it, are not passed on. */
static bool set_secret(rd_kafka_conf_t *conf, const char *name, const char *value, struct err *err)
{
	char text[RDK_TEXT_MAX];

	return rd_kafka_conf_set(conf, name, value, text, sizeof(text)) == RD_KAFKA_CONF_OK ||
	       err_set(err, ERR_UNSUPPORTED, "librdkafka refuses the value of %s", name);
}

static bool set(rd_kafka_conf_t *conf, const char *name, const char *value, struct err *err)
{
	char text[RDK_TEXT_MAX];

	return rd_kafka_conf_set(conf, name, value, text, sizeof(text)) == RD_KAFKA_CONF_OK ||
	       err_set(err, ERR_UNSUPPORTED, "librdkafka refuses %s: %s", name, text);
}

static bool set_plain(const struct rdk *rd, enum isolation isolation, rd_kafka_conf_t *conf, struct err *err)
{
	bool reads_tails = rd->kind == TRAFFIC_PAST;
	const struct { const char *name, *value; } v[] = {
		{ "bootstrap.servers", rd->servers },
		{ "client.id", rd->client_id },
		{ "security.protocol", client_protocol_name(rd->protocol) },
		{ "allow.auto.create.topics", "false" },
		{ "enable.auto.commit", "false" },
		{ "enable.auto.offset.store", "false" },
		{ "enable.partition.eof", "true" },
		{ "auto.offset.reset", reads_tails ? "earliest" : "error" },
		/* librdkafka raises this for a larger batch. */
		{ "max.partition.fetch.bytes", reads_tails ? "1048576" : "65536" },
		/* Kafka 3.7 cancels a remote read after this time (KAFKA-15776). */
		{ "fetch.wait.max.ms", rd->may_be_remote ? "2000" : "10" },
		{ "isolation.level", isolation == READ_COMMITTED ? "read_committed" : "read_uncommitted" },
		{ "log.connection.close", "false" },
		{ "socket.connection.setup.timeout.ms", "5000" },
		{ "socket.nagle.disable", "true" },
		{ "socket.timeout.ms", "5000" },
		/* Longer than a step: a login that is refused is given up before it is tried again, for accounts are locked. */
		{ "reconnect.backoff.ms", "1000" },
		{ "reconnect.backoff.max.ms", "2000" },
		{ "topic.metadata.refresh.interval.ms", "-1" },
	};

	for (size_t i = 0; i < sizeof(v) / sizeof(v[0]); i++)
		if (!set(conf, v[i].name, v[i].value, err))
			return false;
	return true;
}

/* ---- TLS ------------------------------------------------------------------------------------- */

static bool set_trust(struct rdk *rd, rd_kafka_conf_t *conf, struct err *err)
{
	struct store_trust tr;
	bool is_ok;

	if (!stores_has_trust(&rd->tls))
		return true;
	if (rd->tls.trust.location && net_tls_is_folder(rd->tls.trust.location))
		return set(conf, "ssl.ca.location", rd->tls.trust.location, err);
	if (!stores_open_trust(&rd->tls.trust, clock_wall(), &tr, err))
		return false;
	is_ok = set(conf, "ssl.ca.pem", tr.pem, err);
	store_trust_fini(&tr);
	return is_ok;
}

/* Of ssl.certificate.pem librdkafka takes the first certificate alone, and a broker that knows only the root can't check it: so it gets a file with
 * the whole chain, in memory. */
static bool set_chain(struct rdk *rd, rd_kafka_conf_t *conf, const char *pem, struct err *err)
{
	size_t n = strlen(pem);
	char path[40];

	fd_close(rd->chain_fd); /* an earlier handle has read it */
	rd->chain_fd = memfd_create("kafops-chain", MFD_CLOEXEC);
	if (rd->chain_fd < 0 || write(rd->chain_fd, pem, n) != (ssize_t)n)
		return err_set(err, ERR_IO, "can't hand the client certificate to librdkafka: %s", strerror(errno));
	return str_printf(path, sizeof(path), "/proc/self/fd/%d", rd->chain_fd) && set(conf, "ssl.certificate.location", path, err);
}

static bool set_identity(struct rdk *rd, rd_kafka_conf_t *conf, struct err *err)
{
	struct store_identity si;
	bool is_ok;

	if (!stores_has_identity(&rd->tls))
		return true;
	if (!stores_open_identity(&rd->tls, clock_wall(), &si, err))
		return false;
	is_ok = set_chain(rd, conf, si.chain_pem, err) && set_secret(conf, "ssl.key.pem", secret_reveal(&si.key_pem), err);
	store_identity_fini(&si);
	return is_ok;
}

/* Those of TLS 1.3 can't be chosen: all are offered. Security level 0 is for what Java accepts; on_cert judges the rest. */
static bool set_ciphers(const struct rdk *rd, rd_kafka_conf_t *conf, struct err *err)
{
	SCOPED_STRBUF(list);

	strbuf_printf(&list, "%s:@SECLEVEL=0", net_tls_ciphers(rd->checker));
	return set(conf, "ssl.cipher.suites", list.s, err);
}

/* Thread: any of librdkafka's. */
static int on_cert(rd_kafka_t *rk, const char *broker, int32_t id, int *fault, int depth, const char *der, size_t n, char *text, size_t size, void *opaque)
{
	struct rdk *rd = opaque;
	char host[SERVER_HOST_MAX];
	struct err err = { 0 };

	if (rdk_host_of(broker, host) && net_tls_check_cert(rd->checker, host, depth, fault, der, n, &err))
		return 1;
	pthread_mutex_lock(&rd->lock);
	err_set(&rd->untrusted, ERR_REFUSED, "%s: %s", broker, err.code != ERR_NONE ? err.text : "its name is too long");
	pthread_mutex_unlock(&rd->lock);
	(void)str_printf(text, size, "%s", err.text);
	return 0;
}

/* OpenSSL's own rules, which librdkafka has, refuse what Kafka's tools and our own connections accept (io/net/net_tls_check). */
static bool set_checker(struct rdk *rd, rd_kafka_conf_t *conf, struct err *err)
{
	if (rd->checker == NULL)
		rd->checker = net_tls_new(&rd->tls, clock_wall(), err);
	if (rd->checker == NULL)
		return false;
	return !rd->tls.must_verify || rd_kafka_conf_set_ssl_cert_verify_cb(conf, on_cert) == RD_KAFKA_CONF_OK ||
	       err_set(err, ERR_UNSUPPORTED, "this librdkafka has no TLS");
}

static bool set_tls(struct rdk *rd, rd_kafka_conf_t *conf, struct err *err)
{
	if (!client_protocol_has_tls(rd->protocol))
		return true;
	/* A version more than the settings name, on top, does no harm; one below them would. */
	if (!(rd->tls.versions & CLIENT_TLS_1_2))
		return err_set(err, ERR_UNSUPPORTED, "librdkafka needs TLS 1.2. Add TLSv1.2 to ssl.enabled.protocols");
	return set(conf, "enable.ssl.certificate.verification", rd->tls.must_verify ? "true" : "false", err) &&
	       set(conf, "ssl.endpoint.identification.algorithm", rd->tls.must_check_host ? "https" : "none", err) && set_checker(rd, conf, err) &&
	       set_trust(rd, conf, err) && set_identity(rd, conf, err) && set_ciphers(rd, conf, err);
}

/* ---- logging in ---------------------------------------------------------------------------------- */

static bool set_kerberos(const struct rdk *rd, rd_kafka_conf_t *conf, struct err *err)
{
	if (rd->login.use_keytab || rd->login.ticket_cache != NULL)
		return err_set(err, ERR_UNSUPPORTED, "librdkafka can only use Kerberos's default ticket cache, and the settings name a %s",
			       rd->login.use_keytab ? "keytab" : "ticket cache");
	/* No kinit of its own: it would change the user's tickets. */
	return set(conf, "sasl.kerberos.service.name", rd->login.service, err) && set(conf, "sasl.kerberos.kinit.cmd", "", err) &&
	       set(conf, "sasl.kerberos.min.time.before.relogin", "0", err);
}

static bool set_login(struct rdk *rd, rd_kafka_conf_t *conf, struct err *err)
{
	if (!client_protocol_has_sasl(rd->protocol))
		return true;
	if (rd->login.is_token)
		return err_set(err, ERR_UNSUPPORTED, "librdkafka can't log in with a delegation token");
	if (!set(conf, "sasl.mechanisms", client_mechanism_name(rd->login.mechanism), err))
		return false;
	if (rd->login.mechanism == CLIENT_GSSAPI)
		return set_kerberos(rd, conf, err);
	if (rd->login.mechanism == CLIENT_OAUTHBEARER)
		return true; /* its token comes when librdkafka asks for it */
	return set_secret(conf, "sasl.username", rd->login.username, err) && set_secret(conf, "sasl.password", secret_reveal(&rd->login.password), err);
}

rd_kafka_conf_t *rdk_settings_make(struct rdk *rd, enum isolation isolation, struct err *err)
{
	rd_kafka_conf_t *conf = rd_kafka_conf_new();

	if (set_plain(rd, isolation, conf, err) && set_tls(rd, conf, err) && set_login(rd, conf, err)) {
		rdk_route_set(rd, conf);
		return conf;
	}
	rd_kafka_conf_destroy(conf);
	return NULL;
}
