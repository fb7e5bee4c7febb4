/* SPDX-License-Identifier: Apache-2.0 */
/* Questions about topics that librdkafka asks (io/rdk): of whom, and of which partitions. */
#include "app/reach.h"
#include "session_parts.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/address_map.h"
#include "core/cluster/appraisal.h"
#include "core/settings/client_config.h"
#include "core/change/command.h"
#include "core/settings/servers.h"
#include "io/kafka/kclient.h"
#include "io/rdk/rdk.h"

static const char offsets_topic[] = "__consumer_offsets";

bool session_can_inquire(const struct session *ss)
{
	return ss->live.kafka != NULL;
}

void session_inquire_end(struct session *ss)
{
	rdk_end(&ss->live.inquiry.rd);
	ss->live.inquiry.fn = NULL;
	poll_subjects_fini(&ss->live.needs.subjects[POLL_RIGHTS]);
}

/* librdkafka can't ask for the login's rights, so a poll does. Each inquiry asks again. */
static void need_rights(struct session *ss, const struct command *cm)
{
	struct poll_subject *topics = mem_array(cm->n_items + 1, sizeof(*topics));

	for (size_t i = 0; i < cm->n_items; i++)
		topics[i] = (struct poll_subject){ cm->items[i].topic, .version = (int64_t)ss->live.inquiry.id };
	poll_subjects_fill(&ss->live.needs.subjects[POLL_RIGHTS], topics, cm->n_items);
	mem_free(&topics);
	live_pass_needs(ss);
}

/* ---- of whom ------------------------------------------------------------------------------ */

/* The listeners that have answered, else all. librdkafka may pick any address, and the inquiry
 * ends at the first listener that refuses our certificate or login. */
static struct broker_address *working_addresses(const struct session *ss, size_t *n)
{
	struct broker_address *list = live_addresses(ss, n);
	size_t n_working = 0;

	for (size_t i = 0; i < *n; i++) {
		const struct broker *broker = cluster_broker_find(session_cluster(ss), list[i].id);
		const struct link_info *link = &broker->link;
		bool has_answered = link->state == LINK_UP || link->last_answer.ms != 0;
		char address[sizeof(link->address)];

		servers_text(list[i].host, list[i].port, address, sizeof(address));
		if (has_answered && !link->error[0] && str_same(address, link->address))
			list[n_working++] = list[i];
	}
	if (n_working > 0)
		*n = n_working;
	return list;
}

/* ---- of what ------------------------------------------------------------------------------- */

/* Asking for the end offset of a partition without a leader would only wait for one. */
static bool may_have_leader(const struct partition *pt)
{
	return !(pt->flags & (PT_NO_LEADER | PT_OFFLINE));
}

/* False: it is not the one that was chosen, or goes already: nothing is asked. */
static bool put_topic(const struct cluster *cl, const struct command_item *ct, struct rdk_topic *out)
{
	const struct topic *tp = cluster_topic_find(cl, ct->name);
	int32_t *ids;

	if (!topic_is(tp, &ct->identity) || tp->deleting)
		return false;
	ids = mem_array(tp->n_parts + 1, sizeof(*ids));
	*out = (struct rdk_topic){ .name = tp->name, .partitions = ids };
	for (size_t i = 0; i < tp->n_parts; i++)
		if (may_have_leader(&tp->parts[i]))
			ids[out->n++] = tp->parts[i].id;
	out->n_leaderless = tp->n_parts - out->n;
	return true;
}

static bool begin(struct session *ss, const struct command *cm, const struct broker_address *servers, size_t n_servers, struct err *err)
{
	const struct cluster *cl = session_cluster(ss);
	struct rdk_topic *topics = mem_array(cm->n_items + 1, sizeof(*topics));
	struct rdk_options opt = {
		.id = ++ss->live.inquiry.id, .config = reach_config(ss->live.reach), .servers = servers, .n_servers = n_servers,
		.client_id = reach_client_id(ss->live.reach), .topics = topics, .has_offsets = cluster_topic_find(cl, offsets_topic) != NULL,
	};

	for (size_t i = 0; i < cm->n_items; i++)
		opt.n_topics += put_topic(cl, &cm->items[i], &topics[opt.n_topics]);
	ss->live.inquiry.rd = rdk_begin(&opt, ss->live.queue, err);
	for (size_t i = 0; i < opt.n_topics; i++)
		mem_free(&topics[i].partitions);
	mem_free(&topics);
	return ss->live.inquiry.rd != NULL;
}

bool session_inquire(struct session *ss, const struct command *cm, void (*fn)(void *ctx, const struct appraisal *ap), void *ctx, struct err *err)
{
	struct broker_address *working = NULL;
	size_t n = ss->live.n_bootstrap;
	bool is_begun;

	session_inquire_end(ss);
	if (kclient_is_login_refused(ss->live.kafka, err))
		return false; /* librdkafka would send it again */
	if (n == 0 && live_why_no_brokers(ss))
		return err_set(err, ERR_NOT_FOUND, "%s", live_why_no_brokers(ss));
	/* The same servers that the kafka thread asks: librdkafka asks whom it reaches first for the rest. */
	if (n == 0)
		working = working_addresses(ss, &n);
	is_begun = n > 0 ? begin(ss, cm, working ? working : ss->live.bootstrap, n, err) :
			   err_set(err, ERR_NOT_FOUND, "no registered broker has a %s listener", client_protocol_name(reach_config(ss->live.reach)->protocol));
	mem_free(&working);
	if (!is_begun)
		return false;
	need_rights(ss, cm);
	kclient_recheck_map(ss->live.kafka);
	ss->live.inquiry.fn = fn;
	ss->live.inquiry.ctx = ctx;
	return true;
}

void inquiry_take(struct session *ss, const struct event *ev)
{
	struct inquiry *in = &ss->live.inquiry;
	struct appraisal ap;

	if (in->fn == NULL || ev->u.appraised.id != in->id)
		return;
	appraisal_copy(ev->u.appraised.ap, &ap);
	map_doubt_appraisal(session_cluster(ss), &ap);
	in->fn(in->ctx, &ap);
	appraisal_fini(&ap);
}
