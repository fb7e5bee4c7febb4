/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A glossary from the terms of io/net to ZooKeeper's, so that io/net needs each message only once.
 * It only changes words, and decides nothing. tests/layers.sh checks that io/net uses each term.
 */
#include "io/zookeeper/zk.h"

#include <string.h>

#include "base/str.h"

/* Settings have their whole names, because a store may be called ssl.keystore.jks. */
static const struct term {
	const char *kafka, *zookeeper;
} terms[] = {
	{ "the broker", "the server" },
	{ "a Kafka broker", "ZooKeeper" },
	{ "TLS: TLS:", "TLS:" }, /* the step's title, and the prefix of an alert */
	{ "--proxy", "--zk-proxy" },
	{ "ssl.key.password", "zookeeper.ssl.keystore.password" },
	{ "ssl.keystore)", "zookeeper.ssl.keystore)" },
	{ "ssl.keystore.location", "zookeeper.ssl.keystore.location" },
	{ "ssl.keystore.password", "zookeeper.ssl.keystore.password" },
	{ "ssl.truststore.location", "zookeeper.ssl.truststore.location" },
	{ "ssl.truststore.password", "zookeeper.ssl.truststore.password" },
	{ "ssl.cipher.suites", "zookeeper.ssl.cipher.suites" },
	{ "ssl.enabled.protocols", "zookeeper.ssl.enabled.protocols" },
	{ "ssl.endpoint.identification", "zookeeper.ssl.endpoint.identification" },
	{ "sasl.jaas.config", "the JAAS file" },
	{ "sasl.kerberos.service.name", "zookeeper.sasl.client.username in the JAAS file" },
	{ "the client settings", "whether the port uses TLS" },
	{ "Check security.protocol", "Use the server's secureClientPort" },
	{ "Set security.protocol to PLAINTEXT or SASL_PLAINTEXT",
		"Use the server's secureClientPort" },
	{ "Set security.protocol to SSL or SASL_SSL", "Add --zk-tls-config-file" },
};

static const struct term *term_at(const char *message, const char *at)
{
	bool starts_word = at == message || at[-1] == ' ' || at[-1] == '(';

	for (size_t i = 0; starts_word && i < sizeof(terms) / sizeof(terms[0]); i++)
		if (str_starts(at, terms[i].kafka))
			return &terms[i];
	return NULL;
}

void zk_reword(char *out, size_t size, const char *message)
{
	SCOPED_STRBUF(text);

	for (const char *at = message; *at;) {
		const struct term *term = term_at(message, at);

		if (term) {
			strbuf_put(&text, term->zookeeper);
			at += strlen(term->kafka);
		} else {
			strbuf_putc(&text, *at++);
		}
	}
	str_copy_message(out, size, text.s);
}
