/* SPDX-License-Identifier: Apache-2.0 */
/* Compares each open debt with the cluster, and joins the remaining debts into duties. */
#include "core/duties/duties.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/str.h"
#include "core/change/aftermath.h"
#include "core/cluster/assignment.h"
#include "core/configs/retention.h"
#include "core/groups/readers.h"
#include "core/run/run_list.h"

enum {
	SETTLE_MS = 120000, /* a broker may show the state from before a change for so long */
	RESCUE_KEPT_MS = 7 * 86400000
};

enum debt_verdict {
	DEBT_OPEN,
	DEBT_UNVERIFIED,
	DEBT_HIDDEN, /* there is nothing to do now, but that may change */
	DEBT_DONE
};

/* ---- verdicts ---- */

static enum debt_verdict done_if_settled(const struct debt *debt, const struct duty_facts *fa)
{
	return fa->now.ms - debt->at.ms >= SETTLE_MS ? DEBT_DONE : DEBT_HIDDEN;
}

static const struct consumer_group *group_of(const struct debt *debt, const struct cluster *cl)
{
	return debt->name ? traffic_group(cl->traffic, debt->name) : NULL;
}

int64_t debt_commit(const struct debt *debt, const struct cluster *cl)
{
	const struct consumer_group *gr = group_of(debt, cl);

	if (!gr || !gr->is_current)
		return -1;
	const struct group_partition *pa = group_partition_find(gr, debt->topic, debt->partition);

	return pa ? pa->offset : -1;
}

/* Once the group has read on, nothing shows a reset. So it counts as soon as a round sees it. */
static enum debt_verdict judge_reset(const struct debt *debt, const struct duty_facts *fa)
{
	const struct traffic *tr = fa->cl->traffic;
	const struct consumer_group *gr = group_of(debt, fa->cl);
	const struct partition_log *log = traffic_log(tr, debt->topic, debt->partition);
	bool lists_all = tr->n_rounds > 0 && !traffic_why_incomplete(tr) && !tr->is_loading;
	bool is_later = fa->groups_read.ms > debt->at.ms;
	bool is_settled = fa->groups_read.ms - debt->at.ms >= SETTLE_MS;
	int64_t commit = debt_commit(debt, fa->cl);

	if (!debt->name)
		return DEBT_OPEN;
	if (gr ? !gr->is_current : !lists_all)
		return DEBT_UNVERIFIED;
	if (!is_later)
		return DEBT_OPEN;
	if (commit < 0)
		return is_settled ? DEBT_DONE : DEBT_HIDDEN;
	bool is_deleted = log && (log->range.start >= debt->found || log->range.start >= commit);

	return commit <= debt->wanted || is_deleted ? DEBT_DONE : DEBT_OPEN;
}

static enum debt_verdict judge_replicas(const struct debt *debt, const struct partition *pt)
{
	int32_t target[REPLICAS_MAX];

	if (pt->flags & PT_OFFLINE) /* the rescue comes first */
		return DEBT_HIDDEN;
	if (pt->n_adding > 0 || partition_target(pt, target) < debt->wanted)
		return DEBT_OPEN;
	/* Without the list of moves, a recreation that hasn't ended looks like a long list. */
	return pt->n_isr >= debt->wanted ? DEBT_DONE : DEBT_HIDDEN;
}

/* -1: unknown. */
static int64_t default_of(const char *setting, const struct cluster *cl)
{
	int64_t value = -1;

	for (size_t i = 0; value < 0 && i < cl->n_brokers; i++)
		if (str_same(setting, "retention.ms"))
			value = retention_default(cl->brokers[i], setting);
		else
			value = cl->brokers[i]->min_isr;
	return value;
}

/* Sets `found` to the present value. */
static enum debt_verdict judge_setting(
	struct debt *debt, const struct topic *tp, const struct duty_facts *fa)
{
	const char *override = kafka_config_find(&tp->config, debt->name);
	int64_t value = override ? retention_limit(override, 1) : default_of(debt->name, fa->cl);
	dur_ms age = tp->config_asked.ms ? mono_since(fa->mono, tp->config_asked) : 0;
	dur_ms read_after = fa->now.ms - age - debt->at.ms;
	bool is_older = tp->config_asked.ms && read_after < 0;

	if (!fact_is_known(&tp->config_fact) || is_older)
		return DEBT_UNVERIFIED;
	if (value >= debt->wanted || str_same(override, debt->override))
		return read_after >= SETTLE_MS ? DEBT_DONE : DEBT_HIDDEN;
	if (value < 0)
		return DEBT_UNVERIFIED;
	debt->found = value;
	return DEBT_OPEN;
}

static enum debt_verdict judge_restart(
	const struct debt *debt, const struct partition *pt, const struct cluster *cl)
{
	const struct broker *br = cluster_broker_find(cl, debt->broker);

	if (!br || !ids_has(pt->ids, pt->n_replicas, br->id))
		return DEBT_DONE;
	struct since since = broker_known_since(br);
	bool is_new = since.exact && since.at.ms > debt->at.ms;

	if (identity_is_comparable(&br->identity, &debt->identity))
		is_new = identity_is_newer(&br->identity, &debt->identity);
	return br->up && is_new ? DEBT_DONE : DEBT_OPEN;
}

static enum debt_verdict judge(struct debt *debt, const struct duty_facts *fa)
{
	const struct topic *tp = cluster_topic_find(fa->cl, debt->topic);
	const struct partition *pt = topic_partition_find(tp, debt->partition);

	if (!cluster_was_read(fa->cl) || cluster_is_stale(fa->cl))
		return DEBT_UNVERIFIED;
	if (!tp && cluster_lists_all_topics(fa->cl))
		return done_if_settled(debt, fa);
	if (!tp || tp->deleting)
		return DEBT_HIDDEN;
	if (debt->kind != DUTY_RESTART && topic_replaces(tp, &debt->identity))
		return done_if_settled(debt, fa);
	if (debt->kind == DUTY_SETTING)
		return judge_setting(debt, tp, fa);
	if (!pt)
		return tp->n_parts > 0 ? DEBT_HIDDEN : DEBT_UNVERIFIED;
	if (debt->kind == DUTY_RESET)
		return judge_reset(debt, fa);
	if (debt->kind == DUTY_REPLICAS)
		return judge_replicas(debt, pt);
	return judge_restart(debt, pt, fa->cl);
}

/* ---- duties ---- */

struct deriving {
	const struct duty_facts *fa;
	struct duties out;
	struct map *places; /* the index of each duty, by its key */
};

static void push(struct debt_list *list, const struct debt *debt)
{
	*array_push(list->v, list->n, list->cap) = *debt;
}

static const char *duty_key(const struct debt *debt, struct arena *ar)
{
	const char *kind = duty_kind_name(debt->kind);

	switch (debt->kind) {
	case DUTY_RESET:
		return debt->name ? arena_printf(ar, "%s:%s", kind, debt->name) : kind;
	case DUTY_REPLICAS:
		return arena_printf(ar, "%s:%lld", kind, (long long)debt->wanted);
	case DUTY_SETTING:
		return arena_printf(
			ar, "%s:%s=%s", kind, debt->name, debt->override ? debt->override : "");
	default:
		return arena_printf(ar, "%s:%d", kind, debt->broker);
	}
}

static struct duty *duty_of(struct deriving *de, const struct debt *debt)
{
	struct duties *all = &de->out;
	const char *key = duty_key(debt, all->ar);
	size_t *place = map_find(de->places, key);

	if (!place) {
		place = arena_alloc(all->ar, sizeof(*place));
		*place = all->n;
		map_set(de->places, key, place);
		*array_push(all->v, all->n, all->cap) =
			(struct duty){ .kind = debt->kind, .key = key, .since = debt->at };
	}
	return &all->v[*place];
}

static enum debt_verdict add_debt(struct deriving *de, struct debt debt)
{
	if (debt.kind == DUTY_RESET && debt.name)
		debt.name =
			arena_strdup(de->out.ar, journaled_group(de->fa->cl->traffic, debt.name));
	enum debt_verdict verdict = judge(&debt, de->fa);

	if (verdict == DEBT_DONE)
		push(&de->out.done, &debt);
	if (verdict == DEBT_DONE || verdict == DEBT_HIDDEN)
		return verdict;
	struct duty *duty = duty_of(de, &debt);

	push(&duty->debts, &debt);
	duty->is_unverified |= verdict == DEBT_UNVERIFIED;
	if (debt.at.ms < duty->since.ms)
		duty->since = debt.at;
	return verdict;
}

/* The list of runs has only the latest that have ended, so the journal takes their debts over. */
static void add_run(struct deriving *de, const struct run_entry *entry)
{
	const struct run *run = entry->run;

	for (size_t i = 0; run && i < run->n_uncleaned; i++) {
		const struct run_uncleaned *log = &run->uncleaned[i];
		const struct run_part *part = run_find(run, log->topic, log->partition);
		struct debt debt = { .kind = DUTY_RESTART,
			.cluster_id = arena_strdup(de->out.ar, de->fa->cluster_id),
			.topic = arena_strdup(de->out.ar, log->topic),
			.partition = log->partition,
			.broker = log->broker,
			.name = arena_strdup(de->out.ar, entry->id),
			.identity = log->identity,
			.id = (uint64_t)run->started_at.ms << 20, /* as the gate makes ids */
			.at = run->started_at };

		if (part)
			debt.at = wall_latest(debt.at, part->dirs_sent_at);
		if (ledger_has(de->fa->ledger, &debt))
			continue;
		if (add_debt(de, debt) == DEBT_OPEN && run->ended_at.ms)
			push(&de->out.unjournaled, &debt);
	}
}

static int compare_debts(const void *a, const void *b)
{
	const struct debt *x = a, *y = b;
	int order = strcmp(x->topic, y->topic);

	return order ? order : ids_cmp(&x->partition, &y->partition);
}

static int compare_duties(const void *a, const void *b)
{
	const struct duty *x = a, *y = b;

	if (x->kind != y->kind)
		return (int)x->kind - (int)y->kind;
	return strcmp(x->key, y->key);
}

struct duties duties_derive(const struct duty_facts *fa)
{
	struct deriving de = { .fa = fa, .out.ar = arena_new(0), .places = map_new() };
	struct duties *all = &de.out;
	const struct debt *debt;

	for (size_t at = 0; (debt = ledger_next(fa->ledger, fa->cluster_id, &at));) {
		if (debt->down && fa->now.ms - debt->at.ms < RESCUE_KEPT_MS)
			push(&all->rescues, debt);
		if (!debt->is_closed && debt->kind != DEBT_ELECTION)
			add_debt(&de, *debt);
	}
	for (size_t i = 0; fa->runs && i < fa->runs->n; i++)
		add_run(&de, &fa->runs->v[i]);
	map_free(&de.places, NULL);
	if (all->n > 1)
		qsort(all->v, all->n, sizeof(*all->v), compare_duties);
	all->digest = all->rescues.n;
	for (size_t i = 0; i < all->n; i++) {
		struct duty *duty = &all->v[i];

		qsort(duty->debts.v, duty->debts.n, sizeof(*duty->debts.v), compare_debts);
		duty_describe(duty, fa, all->ar);
		all->digest = hash_text(hash_text(all->digest, duty->title), duty->detail);
	}
	return de.out;
}

void duties_fini(struct duties *duties)
{
	for (size_t i = 0; i < duties->n; i++)
		mem_free(&duties->v[i].debts.v);
	mem_free(&duties->v);
	mem_free(&duties->done.v);
	mem_free(&duties->unjournaled.v);
	mem_free(&duties->rescues.v);
	arena_free(&duties->ar);
	*duties = (struct duties){ 0 };
}

const struct duty *duties_find(const struct duties *duties, const char *key)
{
	for (size_t i = 0; i < duties->n; i++)
		if (str_same(duties->v[i].key, key))
			return &duties->v[i];
	return NULL;
}

const struct duty *duties_of_group(const struct duties *duties, const char *group)
{
	for (size_t i = 0; i < duties->n; i++)
		if (duties->v[i].kind == DUTY_RESET && str_same(duties->v[i].debts.v->name, group))
			return &duties->v[i];
	return NULL;
}

const char **duty_topics(const struct duty *duty, size_t *n, struct arena *ar)
{
	const char **topics = arena_alloc(ar, duty->debts.n * sizeof(*topics));

	*n = 0;
	for (size_t i = 0; i < duty->debts.n; i++)
		if (*n == 0 || !str_same(topics[*n - 1], duty->debts.v[i].topic))
			topics[(*n)++] = duty->debts.v[i].topic;
	return topics;
}

void duties_add_needs(const struct duties *duties, struct need_list *needs)
{
	for (size_t i = 0; i < duties->n; i++) {
		const struct duty *duty = &duties->v[i];
		const char *name = duty->debts.v->name;
		struct need configs = { .facts = NEED_OVERRIDES };

		if (duty->kind == DUTY_RESET && name)
			need_add(needs,
				(struct need){ .facts = NEED_LAG,
					.group = name,
					.every = TRAFFIC_ON_VIEW_MS });
		if (duty->kind != DUTY_SETTING)
			continue;
		configs.topics = duty_topics(duty, &configs.n_topics, duties->ar);
		need_add(needs, configs);
	}
}
