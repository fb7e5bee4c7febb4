/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Records where a rescue cuts a log and which groups are beyond that, a setting's default, and what
 * is needed to create a deleted topic again.
 */
#include "core/change/aftermath.h"

#include <string.h>

#include "base/str.h"
#include "core/change/rescue.h"
#include "core/change/undo.h"
#include "core/cluster/outcome.h"
#include "core/configs/configs.h"
#include "core/groups/readers.h"

const char *journaled_group(const struct traffic *tr, const char *stored)
{
	for (size_t i = 0; stored && !traffic_group(tr, stored) && i < tr->n_groups; i++)
		if (json_text_is(stored, tr->groups[i]->name))
			return tr->groups[i]->name;
	return stored;
}

/* An election only reorders the list, and a recreation replaces it with one new broker. */
bool record_item_is_recreation(const struct record_item *it)
{
	return it->after && !strchr(it->after, ',') && !str_same(it->before, it->after);
}

static void push_commit(json_t *commits, const char *group, json_t *offset)
{
	json_t *commit = json_object();

	json_put(commit, "group", json_text(group));
	json_put(commit, "offset", offset);
	json_push(commits, commit);
}

/* A commit without a group stands for the groups that kafops can't see. */
static const char *commits_beyond(
	const struct command_item *it, const struct traffic *tr, struct arena *ar)
{
	const struct rescue_option *op = &it->rescue->option;
	bool has_unseen = traffic_why_incomplete(tr) != NULL;
	json_t *commits = json_array();
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];
		const struct group_partition *pa =
			group_partition_find(gr, it->topic, it->partition);

		has_unseen |= !gr->is_current;
		if (pa && pa->offset > op->end)
			push_commit(commits, gr->name, json_integer(pa->offset));
	}
	if (has_unseen && !topic_is_internal(it->topic) && !rescue_keeps_all(op))
		push_commit(commits, NULL, json_null());
	json_write(&text, commits);
	json_decref(commits);
	return strbuf_to_arena(&text, ar);
}

static void put_log(struct record_item *out, const struct rescue_choice *rc,
	const struct cluster *cl, struct arena *ar)
{
	struct ids down = { 0 };

	for (size_t i = 0; i < rc->old.n; i++)
		if (cluster_broker_alive(cl, rc->old.v[i]) == KNOW_ABSENT)
			ids_push(&down, rc->old.v[i]);
	out->has_log = true;
	out->end_offset = rc->option.end;
	out->n_lost = rc->option.lost > 0 ? rc->option.lost : -1;
	out->down = down.n > 0 ? ids_text(down.v, down.n, ar) : NULL;
	ids_fini(&down);
}

/* The lists of throttled replicas belong to a move, not to the topic, and can be very long. */
static const char *overrides_of(const struct topic *tp, struct arena *ar)
{
	json_t *overrides = json_object();
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < tp->config.n; i++) {
		const struct kafka_setting *one = &tp->config.v[i];

		if (!str_ends(one->key, ".throttled.replicas"))
			json_put(overrides, one->key,
				json_text(config_masked(one->key, one->value)));
	}
	json_write(&text, overrides);
	json_decref(overrides);
	return strbuf_to_arena(&text, ar);
}

void aftermath_put_topics(struct record *re, const struct cluster *cl, struct arena *ar)
{
	enum {
		OVERRIDES_MAX_BYTES = 4 * 1024 * 1024
	}; /* a quarter of the journal's longest line */
	size_t n_bytes = 0;

	if (re->phase != RECORD_INTENT || record_ops(re)->effect != EFFECT_DELETES)
		return;
	for (struct record_item *it = re->items; it < re->items + re->n_items; it++) {
		const struct topic *tp = cluster_topic_find(cl, it->topic);

		if (!tp)
			continue;
		it->replication_factor = tp->rf > 0 ? (size_t)tp->rf : 0;
		if (!fact_is_known(&tp->config_fact) || n_bytes > OVERRIDES_MAX_BYTES)
			continue;
		it->overrides = overrides_of(tp, ar);
		n_bytes += strlen(it->overrides);
	}
}

void aftermath_put(struct record_item *out, const struct record *re, const struct command_item *it,
	const struct cluster *cl, struct arena *ar)
{
	const struct command_ops *ops = record_ops(re);

	if (ops->aftermath == AFTERMATH_SETTINGS) {
		const struct described_topic *dt = described_find(cl, it->topic);
		const struct reported_config *config =
			dt ? described_config(dt, it->setting) : NULL;

		if (config && !config->is_sensitive)
			out->default_value = config_masked(it->setting, config->without_override);
	}
	if (it->rescue || ops->aftermath == AFTERMATH_LIST)
		undo_put_key(out, it);
	if (!it->rescue || re->phase != RECORD_INTENT || it->rescue->leader == BROKER_NONE)
		return;
	put_log(out, it->rescue, cl, ar);
	/* The election directly follows a round, so it has the latest commits. */
	if (ops->aftermath == AFTERMATH_CUT)
		out->commits = commits_beyond(it, cl->traffic, ar);
}
