/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/tool_command.h"

#include <string.h>

#include "base/str.h"
#include "core/cluster/cluster.h"

enum { SERVER_TEXT_MAX = 300 };

bool tool_word_is_plain(const char *s)
{
	static const char plain[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-/:";

	return *s != '\0' && *s != '-' && s[strspn(s, plain)] == '\0';
}

static const struct endpoint *endpoint_of(const struct cluster *cl, int32_t broker)
{
	const struct endpoint *first = NULL;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		const struct endpoint *ep = br->up && br->has_info ? broker_main_endpoint(&br->info) : NULL;

		if (ep == NULL || ep->port < 0 || ep->host == NULL || ep->host[0] == '\0' || cluster_broker_is_silent(cl, br))
			continue;
		if (br->id == broker)
			return ep;
		first = first != NULL ? first : ep;
	}
	return first;
}

/* Metadata names no protocol. Its addresses are of the listener that kafops connects to. */
static bool is_plain(const struct cluster *cl, const struct endpoint *ep)
{
	for (size_t i = 0; str_same(ep->protocol, "") && i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.is_plain)
			return true;
	return str_same(ep->protocol, "PLAINTEXT");
}

static void put_server(struct strbuf *out, const struct cluster *cl, int32_t broker, const char *option)
{
	const struct endpoint *ep = endpoint_of(cl, broker);
	char server[SERVER_TEXT_MAX];

	if (ep == NULL) {
		strbuf_put(out, TOOL_ADDRESS_UNKNOWN);
		return;
	}
	endpoint_text(ep, server, sizeof(server));
	strbuf_put_shell(out, server);
	/* Without it the tool speaks plain text, and hangs at a listener that doesn't. */
	if (!is_plain(cl, ep))
		strbuf_printf(out, " %s client.properties", option);
}

void tool_put_server(struct strbuf *out, const struct cluster *cl, int32_t broker)
{
	put_server(out, cl, broker, "--command-config");
}

void tool_put_election_server(struct strbuf *out, const struct cluster *cl, int32_t broker)
{
	put_server(out, cl, broker, "--admin.config");
}

void tool_put_zookeeper_shell(struct strbuf *out, const struct cluster *cl)
{
	const struct conn_info *conn = &cl->zk.conn;

	if (conn->has_sasl)
		strbuf_put(out, "KAFKA_OPTS=-Djava.security.auth.login.config=jaas.conf ");
	strbuf_put(out, "zookeeper-shell ");
	if (conn->server[0] != '\0')
		strbuf_printf(out, "%s%s", conn->server, conn->chroot);
	else
		strbuf_put(out, TOOL_ADDRESS_UNKNOWN);
	if (conn->has_tls)
		strbuf_put(out, " -zk-tls-config-file zk-tls.properties");
}

const char *tool_config_command(const struct cluster *cl, const char *topic, const char *change, struct arena *ar)
{
	bool is_own = !topic_is_internal(topic);
	SCOPED_STRBUF(name);
	SCOPED_STRBUF(sb);

	for (const char *at = topic; *at; at++)
		strbuf_printf(&name, is_own && *at == '.' ? "\\%c" : "%c", *at);
	strbuf_printf(&sb, "%s --bootstrap-server ", is_own ? "kafops configs" : "kafka-configs");
	tool_put_server(&sb, cl, BROKER_NONE);
	strbuf_put(&sb, is_own ? " --topic " : " --alter --entity-type topics --entity-name ");
	strbuf_put_shell(&sb, name.s);
	strbuf_printf(&sb, " %s%s", change, is_own ? " --operate --execute --expect-count 1" : "");
	return strbuf_to_arena(&sb, ar);
}

const char *tool_share_reset(const struct cluster *cl, const char *group, const char *topic, int32_t partition, int64_t offset, struct arena *ar)
{
	SCOPED_STRBUF(sb);

	strbuf_put(&sb, "kafka-share-groups --bootstrap-server ");
	tool_put_server(&sb, cl, BROKER_NONE);
	strbuf_put_option(&sb, " --reset-offsets --group", group);
	strbuf_put_option(&sb, " --topic", topic);
	strbuf_printf(&sb, ":%d --to-offset %lld --execute", partition, (long long)offset);
	return strbuf_to_arena(&sb, ar);
}
