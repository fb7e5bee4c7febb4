/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The model's broker configs: /config/brokers/N and <default>. A config may be read before anything names its
 * broker, and stays after it went, so those of brokers that aren't there stand in a list of their own.
 * Without ZooKeeper, the configs of brokers and topics come from DescribeConfigs.
 */
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "model_priv.h"
#include "core/cluster/health.h"
#include "core/throttles/throttle.h"

static size_t place(const struct cluster *cl, int32_t id, bool *is_there)
{
	size_t at = lower_bound(i, cl->n_configs_only, cl->configs_only[i].id < id);

	*is_there = at < cl->n_configs_only && cl->configs_only[at].id == id;
	return at;
}

static void entry_fini(struct broker_config *bc)
{
	kafka_config_fini(&bc->config);
	mem_free(&bc->why);
}

static void drop(struct cluster *cl, size_t at)
{
	entry_fini(&cl->configs_only[at]);
	array_remove(cl->configs_only, cl->n_configs_only, at);
}

/* The entry of a broker that isn't there, made if need be. */
static struct broker_config *need(struct cluster *cl, int32_t id)
{
	bool is_there;
	size_t at = place(cl, id, &is_there);

	if (is_there)
		return &cl->configs_only[at];
	array_insert(cl->configs_only, cl->n_configs_only, at);
	cl->configs_only[at].id = id;
	return &cl->configs_only[at];
}

void model_broker_config_meet(struct model *md, struct broker *br)
{
	struct cluster *cl = &md->cl;
	bool is_there;
	size_t at = place(cl, br->id, &is_there);

	if (!is_there)
		return;
	br->config_fact = cl->configs_only[at].fact;
	br->config_why = cl->configs_only[at].why;
	br->config_changed = cl->configs_only[at].changed;
	br->config = cl->configs_only[at].config;
	array_remove(cl->configs_only, cl->n_configs_only, at);
}

void model_broker_config_leave(struct model *md, struct broker *br)
{
	struct broker_config *bc;

	if (br->config_fact.know != KNOW_PRESENT && br->config_fact.know != KNOW_UNREADABLE)
		return;
	bc = need(&md->cl, br->id);
	entry_fini(bc);
	bc->fact = br->config_fact;
	bc->why = br->config_why;
	bc->changed = br->config_changed;
	bc->config = br->config;
	br->config_why = NULL;
	memset(&br->config, 0, sizeof(br->config));
}

/* `ev` NULL: the node is gone. */
static void take_config(struct model *md, int32_t broker, struct kafka_config *config, struct event *ev)
{
	struct kafka_config fresh = { 0 };

	if (ev != NULL && ev->know == KNOW_UNREADABLE && ev->u.config.bad_key == NULL)
		return;
	if (ev != NULL && ev->know != KNOW_ABSENT) {
		fresh = ev->u.config;
		memset(&ev->u.config, 0, sizeof(ev->u.config));
	}
	model_note_config(md, NULL, broker, config, &fresh);
	kafka_config_fini(config);
	*config = fresh;
}

static void take_only(struct model *md, int32_t id, struct event *ev)
{
	struct cluster *cl = &md->cl;
	struct broker_config *bc;
	bool is_there;
	size_t at = place(cl, id, &is_there);

	if (ev->know == KNOW_ABSENT) {
		if (is_there)
			drop(cl, at);
		return;
	}
	bc = need(cl, id);
	model_take_fact(ev, &bc->fact, &bc->why);
	bc->changed = ev->stat.mtime;
	take_config(md, id, &bc->config, ev);
}

/* Before the config is taken. */
static void note_dir_rate(struct broker *br, const struct kafka_config *config, const struct event *ev)
{
	const char *name = throttle_setting_name(THROTTLE_DIR_RATE);
	const char *old = kafka_config_find(&br->config, name);
	const char *fresh = ev->know == KNOW_PRESENT ? kafka_config_find(config, name) : NULL;
	bool was_known = fact_is_known(&br->config_fact);

	if (was_known && fresh != NULL && !str_same(old, fresh))
		br->dir_rate_seen = ev->seen;
}

void model_broker_config(struct model *md, struct event *ev)
{
	int32_t id = str_number(ev->name, SIZE_MAX);
	struct broker *br;

	md->bits |= CHG_BROKERS;
	if (strcmp(ev->name, "<default>") == 0) {
		take_config(md, BROKER_NONE, &md->cl.default_config, ev);
		return;
	}
	if (id < 0)
		return;
	br = model_broker_find(md, id);
	if (br == NULL) {
		take_only(md, id, ev);
		return;
	}
	note_dir_rate(br, &ev->u.config, ev);
	br->config_changed = ev->stat.mtime;
	model_take_fact(ev, &br->config_fact, &br->config_why);
	take_config(md, id, &br->config, ev);
}

void model_broker_configs_list(struct model *md, struct event *ev)
{
	struct cluster *cl = &md->cl;
	struct ids listed;

	model_take_fact(ev, &cl->zk.config_brokers_fact, &cl->zk.config_brokers_why);
	md->bits |= CHG_BROKERS;
	if (ev->know == KNOW_UNREADABLE)
		return;
	listed = model_listed_brokers(ev);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct broker *br = cl->brokers[i];

		if (ids_has(listed.v, listed.n, br->id))
			continue;
		br->config_fact = model_fact(ev);
		br->config_fact.know = KNOW_ABSENT;
		take_config(md, br->id, &br->config, NULL);
	}
	for (size_t i = cl->n_configs_only; i-- > 0;)
		if (!ids_has(listed.v, listed.n, cl->configs_only[i].id))
			drop(cl, i);
	ids_fini(&listed);
	if (ev->know != KNOW_PRESENT || !strset_has(&ev->u.list, "<default>"))
		take_config(md, BROKER_NONE, &cl->default_config, NULL);
}

void model_broker_configs_clear(struct model *md)
{
	struct cluster *cl = &md->cl;

	while (cl->n_configs_only > 0)
		drop(cl, cl->n_configs_only - 1);
	mem_free(&cl->configs_only);
	kafka_config_fini(&cl->default_config);
}

/* Moves `from` into `to`. True: they differed. Only a change of a known config is a transition. */
static bool replace_config(struct model *md, const char *topic, int32_t broker, bool is_known, struct kafka_config *to, struct kafka_config *from)
{
	bool differs = to->n != from->n;

	for (size_t i = 0; !differs && i < to->n; i++)
		differs = !str_same(to->v[i].key, from->v[i].key) || !str_same(to->v[i].value, from->v[i].value);
	if (differs && is_known)
		model_note_config(md, topic, broker, to, from);
	/* Views may point into a config until a change bit is set. */
	if (differs) {
		kafka_config_fini(to);
		*to = *from;
		*from = (struct kafka_config){ 0 };
	}
	return differs;
}

static bool hides_a_rate(const struct kafka_config *config)
{
	for (int setting = 0; setting < THROTTLE_LEADER_LIST; setting++)
		if (str_same(kafka_config_find(config, throttle_setting_name(setting)), SETTING_HIDDEN))
			return true;
	return false;
}

void model_reported_configs(struct model *md, struct broker *br, struct event *ev)
{
	struct broker_settings *settings = &ev->u.settings;
	const char *why = ev->why;
	struct fact old = br->config_fact;
	bool has_changed = false;

	if (!why && !settings->has_defaults)
		return;
	if (!why && hides_a_rate(&settings->overrides)) {
		why = "the broker hides the values of its throttle rates, as Kafka does up to 2.5.0";
		kafka_config_fini(&settings->overrides);
	}
	if (ev->know == KNOW_PRESENT) {
		note_dir_rate(br, &settings->overrides, ev);
		has_changed = replace_config(md, NULL, br->id, old.know == KNOW_PRESENT && !why, &br->config, &settings->overrides);
		md->cl.structure_gen += replace_config(md, NULL, BROKER_NONE, br->settings.n > 0, &md->cl.default_config, &settings->defaults);
	}
	br->config_fact = model_fact(ev);
	br->config_fact.know = why ? KNOW_UNREADABLE : KNOW_PRESENT;
	mem_free(&br->config_why);
	br->config_why = mem_strdup_or_null(why);
	if (has_changed && old.know == KNOW_PRESENT)
		br->config_changed = ev->seen_wall;
	md->cl.structure_gen += has_changed || old.know != br->config_fact.know;
}

bool model_config_is_refused(const struct topic *tp)
{
	return tp->config_fact.know == KNOW_UNREADABLE && tp->config_fact.source == SOURCE_BROKERS;
}

static void take_topic_config(struct model *md, struct topic *tp, struct topic_config *config, const struct event *ev)
{
	enum know old = tp->config_fact.know;
	struct turn turn = { old == KNOW_PRESENT, ev->seen_wall, ev->seen_wall };
	bool has_changed = replace_config(md, tp->name, BROKER_NONE, old == KNOW_PRESENT && config->is_read, &tp->config, &config->overrides);

	md->cl.n_configs_refused -= model_config_is_refused(tp);
	tp->config_fact = model_fact(ev);
	tp->config_fact.know = config->is_read ? KNOW_PRESENT : KNOW_UNREADABLE;
	md->cl.n_configs_refused += model_config_is_refused(tp);
	model_text_take(&tp->config_why, &config->why);
	if (!has_changed && old == tp->config_fact.know)
		return;
	if (old == KNOW_PRESENT && config->is_read)
		tp->config_changed = ev->seen_wall;
	md->cl.structure_gen++;
	model_topic_set_min_isr(tp);
	model_judge_topic(md, tp, &turn);
}

void model_set_only_looks(struct model *md, bool only_looks)
{
	md->cl.only_looks = only_looks;
}

static void take_skipping(struct model *md, const struct event *ev)
{
	struct cluster *cl = &md->cl;
	bool used_default = health_uses_default_min_isr(cl);
	struct turn turn = { .at = ev->seen_wall, .seen = ev->seen_wall };

	cl->skips_topic_configs = ev->doubt == DOUBT_NOT_SENT;
	if (health_uses_default_min_isr(cl) == used_default)
		return;
	for (size_t i = 0; i < cl->n_topics; i++)
		model_judge_topic(md, cl->topics[i], &turn);
}

void model_topic_configs(struct model *md, struct event *ev)
{
	struct topic_configs *configs = &ev->u.topic_configs;
	struct cluster *cl = &md->cl;

	md->bits |= cl->topic_configs_fact.know != ev->know ? CHG_CLUSTER : 0;
	model_take_fact(ev, &cl->topic_configs_fact, &cl->topic_configs_why);
	take_skipping(md, ev);
	cl->n_config_answers++;
	for (size_t i = 0; i < configs->n; i++) {
		struct topic *tp = map_find(cl->topic_by_name, configs->v[i].topic);

		if (!tp)
			continue;
		tp->config_asked = (mono_ms){ ev->seen.ms - configs->round_trip };
		/* A KRaft broker that is behind would bring back an older config. */
		if (cl->kraft.applied < cl->kraft.newest && tp->config_fact.know == KNOW_PRESENT)
			continue;
		if (configs->v[i].is_read || configs->v[i].why)
			take_topic_config(md, tp, &configs->v[i], ev);
	}
}
