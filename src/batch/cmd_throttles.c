/* SPDX-License-Identifier: Apache-2.0 */
/* kafops throttles: an item a replication throttle that is set, with the moves it serves. What they are: core/reassign/throttle.h. */
#include "core/reassign/throttle.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "job.h"
#include "core/cluster/health.h"
#include "core/problems/under_cause.h"

static const char *const fields[] = { "scope", "name", "setting", "value", "serves", "leftover", "holds_back", NULL };
static const char *const table_fields[] = { "scope", "name", "setting", "value", "serves", "leftover=LEFTOVER", NULL };

/* ---- replicas that can't catch up ------------------------------------------------------------ */

struct held_back {
	const struct topic *tp;
	int32_t partition, broker, leader;
	uint8_t sides;       /* as in struct under_item */
};

struct held_list {
	struct held_back *v;      /* in the order of the cluster's topics */
	size_t n, cap;
};

static void hold_partition(struct held_list *hl, const struct cluster *cl, const struct topic *tp, const struct partition *pt, struct under_causes *uc)
{
	const struct under_item *v;
	size_t n;

	under_causes_clear(uc);
	under_causes_add_partition(uc, cl, tp, pt);
	v = under_causes_of(uc, UNDER_THROTTLED, &n);
	for (size_t i = 0; i < n; i++) {
		if (hl->n == hl->cap) {
			hl->cap = hl->cap ? 2 * hl->cap : 16;
			hl->v = mem_realloc_array(hl->v, hl->cap, sizeof(*hl->v));
		}
		hl->v[hl->n++] = (struct held_back){ tp, pt->id, v[i].broker, pt->leader, v[i].sides };
	}
}

static struct held_list held_back(const struct cluster *cl)
{
	struct held_list hl = { NULL, 0, 0 };
	struct under_causes uc = { .n = 0 };

	for (size_t i = 0; i < cl->n_topics; i++)
		for (size_t p = 0; cl->topics[i]->config.n > 0 && topic_count(&cl->topics[i]->counts, PT_UNDER) > 0 && p < cl->topics[i]->n_parts; p++)
			hold_partition(&hl, cl, cl->topics[i], &cl->topics[i]->parts[p], &uc);
	under_causes_fini(&uc);
	return hl;
}

/* The first of a topic, by its name. */
static size_t held_from(const struct held_list *hl, const char *topic)
{
	size_t low = 0, high = hl->n;

	while (low < high) {
		size_t mid = low + (high - low) / 2;

		if (topic_name_cmp(hl->v[mid].tp->name, topic) < 0)
			low = mid + 1;
		else
			high = mid;
	}
	return low;
}

/* Whether the rate in force on that broker is this one. */
static bool is_rate_of(const struct cluster *cl, const struct throttle *to, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return to->broker == broker || (to->broker == BROKER_NONE && br && !zk_config_find(&br->config, throttle_setting_name(to->setting)));
}

static bool holds(const struct cluster *cl, const struct throttle *to, const struct held_back *he)
{
	switch (to->setting) {
	case THROTTLE_LEADER_LIST: return he->sides & UNDER_LEADER_LIST;
	case THROTTLE_FOLLOWER_LIST: return he->sides & UNDER_FOLLOWER_LIST;
	case THROTTLE_LEADER_RATE: return (he->sides & UNDER_LEADER_LIST) && is_rate_of(cl, to, he->leader);
	case THROTTLE_FOLLOWER_RATE: return (he->sides & UNDER_FOLLOWER_LIST) && is_rate_of(cl, to, he->broker);
	default: return false;
	}
}

static json_t *holds_back(const struct cluster *cl, const struct throttle *to, const struct held_list *hl)
{
	json_t *list = json_array();

	for (size_t i = to->topic ? held_from(hl, to->topic) : 0; i < hl->n && (!to->topic || !strcmp(hl->v[i].tp->name, to->topic)); i++) {
		json_t *one;

		if (!holds(cl, to, &hl->v[i]))
			continue;
		one = json_object();
		json_put(one, "topic", json_text(hl->v[i].tp->name));
		json_put(one, "partition", json_integer(hl->v[i].partition));
		json_put(one, "broker", json_integer(hl->v[i].broker));
		json_push(list, one);
	}
	return list;
}

/* ---- items ---------------------------------------------------------------------------------- */

/* What isn't known is null; but one move is enough to know that it isn't left over. */
static json_t *serves(const struct throttle *to)
{
	json_t *list;

	if (to->n_serves == 0 && !to->is_whole)
		return json_null();
	list = json_array();
	for (size_t i = 0; i < to->n_serves; i++) {
		json_t *one = json_object();

		json_put(one, "topic", json_text(to->serves[i].topic));
		json_put(one, "partition", json_integer(to->serves[i].partition));
		json_put(one, "broker", batch_count(to->serves[i].broker != BROKER_NONE, to->serves[i].broker));
		json_push(list, one);
	}
	return list;
}

/* For people: the first few, "orders:0 orders:1 and 40 more". */
static json_t *serves_text(const struct throttle *to)
{
	enum { SHOWN_MAX = 3 };
	struct strbuf out;
	json_t *v;

	if (to->n_serves == 0)
		return to->is_whole ? json_text("none") : json_null();
	strbuf_init(&out);
	for (size_t i = 0; i < to->n_serves && i < SHOWN_MAX; i++)
		strbuf_printf(&out, "%s%s:%d", i ? " " : "", to->serves[i].topic, to->serves[i].partition);
	if (to->n_serves > SHOWN_MAX)
		strbuf_printf(&out, " and %zu more", to->n_serves - SHOWN_MAX);
	v = json_text(out.s);
	strbuf_fini(&out);
	return v;
}

/* "10 MiB/s"; what is no rate stays as it stands, and so do lists. */
static json_t *value_text(const struct throttle *to)
{
	char text[UNITS_TEXT_MAX], rate[UNITS_TEXT_MAX + 8];
	int64_t n;

	if (to->topic != NULL || !str_to_i64(to->value, 0, INT64_MAX, &n))
		return json_text(to->value[0] ? to->value : "none");
	str_printf(rate, sizeof(rate), "%s/s", units_bytes(text, n));
	return json_text(n == INT64_MAX ? "unlimited" : rate);
}

static json_t *throttle_item(const struct batch_job *job, const struct throttle *to, const struct held_list *hl)
{
	bool is_table = job->opt->output == OUTPUT_TABLE;
	char name[ZNODE_NAME_MAX + 1];
	json_t *item = json_object();

	json_put(item, "scope", json_text(throttle_scope(to)));
	json_put(item, "name", json_text(throttle_name(to, name, sizeof(name))));
	json_put(item, "setting", json_text(throttle_setting_name(to->setting)));
	json_put(item, "value", is_table ? value_text(to) : json_text(to->value));
	json_put(item, "serves", is_table ? serves_text(to) : serves(to));
	json_put(item, "leftover", batch_bool(to->use != THROTTLE_UNCERTAIN, to->use == THROTTLE_LEFT));
	json_put(item, "holds_back", holds_back(job->cl, to, hl));
	return item;
}

/* Where more may be set. */
static void warn_unread(struct batch_job *job)
{
	const struct cluster *cl = job->cl;

	if (cl->config_brokers_fact.know == KNOW_UNREADABLE)
		batch_warn(job, "/config/brokers can't be read: %s", why_text(cl->config_brokers_why));
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->config_fact.know == KNOW_UNREADABLE)
			batch_warn(job, "/config/brokers/%d can't be read: %s", cl->brokers[i]->id, why_text(cl->brokers[i]->config_why));
	for (size_t i = 0; i < cl->n_configs_only; i++)
		if (cl->configs_only[i].fact.know == KNOW_UNREADABLE)
			batch_warn(job, "/config/brokers/%d can't be read: %s", cl->configs_only[i].id, why_text(cl->configs_only[i].why));
	for (size_t i = 0; i < cl->n_topics; i++)
		if (cl->topics[i]->config_fact.know == KNOW_UNREADABLE)
			batch_warn(job, "/config/topics/%s can't be read: %s", cl->topics[i]->name, why_text(cl->topics[i]->config_why));
}

static void run(struct batch_job *job)
{
	struct throttles th = throttles_of(job->cl);
	struct held_list hl = held_back(job->cl);

	for (size_t i = 0; i < th.n; i++) {
		char name[ZNODE_NAME_MAX + 1];

		json_push(job->items, throttle_item(job, &th.v[i], &hl));
		if (th.v[i].use == THROTTLE_UNCERTAIN)
			batch_warn(job, "%s %s, %s: unknown whether a move needs it: %s", throttle_scope(&th.v[i]),
				   throttle_name(&th.v[i], name, sizeof(name)), throttle_setting_name(th.v[i].setting), th.v[i].why);
	}
	warn_unread(job);
	/* More may be set where a config can't be read. */
	job->is_undecided |= th.n_unread > 0 || job->cl->config_topics_fact.know == KNOW_UNREADABLE;
	mem_free(&hl.v);
	throttles_fini(&th);
}

const struct batch_command cmd_throttles = {
	.list = BATCH_NO_LIST, .nothing = "no throttle is set", .fields = fields, .table_fields = table_fields, .asks = ASK_REASSIGNING | ASK_DISKS,
	.needs_zookeeper = true, .run = run,
};
