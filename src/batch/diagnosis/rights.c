/* SPDX-License-Identifier: Apache-2.0 */
/* What this login may read, judged by the answers to the polls of kafops info. */
#include "core/settings/client_config.h"
#include "diagnosis_parts.h"

static enum result judge(const struct fact *fact)
{
	if (fact->know == KNOW_PRESENT)
		return RESULT_OK;
	return fact->is_forbidden ? RESULT_FAILED : RESULT_UNKNOWN;
}

void rights_find(struct diagnosis *dg)
{
	const struct cluster *cl = dg->cl;

	dg->describe = judge(&cl->reassigning_fact);
	dg->describe_configs = RESULT_UNKNOWN;
	for (size_t i = 0; i < cl->n_brokers && dg->describe_configs != RESULT_FAILED; i++)
		if (judge(&cl->brokers[i]->settings_fact) != RESULT_UNKNOWN)
			dg->describe_configs = judge(&cl->brokers[i]->settings_fact);
}

bool rights_are_lacking(const struct diagnosis *dg)
{
	return dg->describe == RESULT_FAILED || dg->describe_configs == RESULT_FAILED;
}

enum result rights_on(const struct diagnosis *dg, const struct broker *br)
{
	enum result configs = judge(&br->settings_fact);

	return dg->describe == RESULT_FAILED || configs == RESULT_OK ? dg->describe : configs;
}

/* Brokers omit the topics that a login may not describe, so an empty list proves nothing. */
static size_t topics_listed(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_topics; i++)
		n += cl->topics[i]->md_visible;
	return n;
}

static void put_right(struct diagnosis *dg, const char *name, const char *label, enum result result,
	const char *remark)
{
	diagnosis_item(dg, "right", name, result_word(result));
	if (dg->entry)
		diagnosis_say(dg, 2, "%-28s %s%s", label,
			result == RESULT_OK               ? "yes"
				: result == RESULT_FAILED ? "NO"
							  : "unknown",
			remark);
}

/*
 * Only the broker knows which principal it makes of a certificate, a ticket or a token. There is no
 * command for topics: with allow.everyone.if.no.acl.found, their first ACL locks out all clients.
 */
static void put_grant(struct diagnosis *dg)
{
	const struct client_config *config = dg->config;
	const char *user = config->protocol == CLIENT_PLAINTEXT ? "ANONYMOUS"
		: client_protocol_has_sasl(config->protocol)    ? config->login.username
								: NULL;

	diagnosis_say(dg, 2, "Ask an administrator of the cluster to run%s:",
		user ? "" : " this, with your principal for NAME");
	diagnosis_command(dg, "kafka-acls.sh --bootstrap-server");
	diagnosis_command(dg, diagnosis_quoted(dg, dg->entry->address));
	if (config->protocol != CLIENT_PLAINTEXT)
		diagnosis_command(dg, "--command-config admin.properties");
	diagnosis_command(dg, "--add --cluster --allow-principal");
	diagnosis_command(
		dg, diagnosis_quoted(dg, arena_printf(dg->ar, "User:%s", user ? user : "NAME")));
	if (dg->describe == RESULT_FAILED)
		diagnosis_command(dg, "--operation Describe");
	if (dg->describe_configs == RESULT_FAILED)
		diagnosis_command(dg, "--operation DescribeConfigs");
	diagnosis_command(dg, NULL);
}

void rights_put(struct diagnosis *dg)
{
	size_t n = topics_listed(dg->cl);
	bool has_list = dg->cl->metadata_fact.know == KNOW_PRESENT;

	if (dg->entry)
		diagnosis_say(dg, 0, "Rights of this login");
	put_right(dg, "describe_cluster", "describe the cluster", dg->describe,
		dg->describe == RESULT_FAILED ? ": no sizes, log dirs or moves" : "");
	put_right(dg, "describe_cluster_configs", "describe its configs", dg->describe_configs,
		dg->describe_configs == RESULT_FAILED ? ": no broker settings or throttles" : "");
	put_right(dg, "describe_topics", "describe topics", n > 0 ? RESULT_OK : RESULT_UNKNOWN,
		n > 0 ? arena_printf(dg->ar, ", %s; brokers hide forbidden ones",
				str_counted(dg->ar, n, "topic"))
			: has_list ? ": there is none, or all are forbidden"
				   : "");
	if (!dg->entry)
		return;
	diagnosis_say(dg, 2, "%-28s not checked", "topic configs, any change");
	if (rights_are_lacking(dg))
		put_grant(dg);
	if (rights_are_lacking(dg) || (has_list && n == 0))
		diagnosis_say(dg, 2,
			"If topics or their configs are missing, ask for Describe and "
			"DescribeConfigs on the topics.");
	strbuf_putc(&dg->text, '\n');
}
