/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps what was found and lets it ripen. Where it is looked for: problems_controller.c, problems_poison.c, problems_metadata.c, problems_disks.c, problems_throttles.c. */
#include "core/problems/problems.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/throttles/throttle.h"
#include "problems_parts.h"

struct problems {
	struct map *by_key;    /* key -> struct found; owns them */
	struct problem_list list; /* of the ripe ones */
	struct storm storm;
	struct flaps flaps;
	size_t n_idle;
	struct throttles_memo *throttles;
	uint64_t structure_gen; /* of the cluster at the last scan */
	bool is_frozen;        /* the data was stale at the last update */
	bool is_changed;       /* the list differs since the last update */
	mono_ms mono;          /* of this update */
	wall_ms now;
	uint64_t position;     /* in the cluster's transitions */
};

/* ---- what is found -------------------------------------------------------------------------- */

static void found_free(void *p)
{
	struct found *fo = p;

	mem_free(&fo->key);
	mem_free(&fo->subject);
	mem_free(&fo->what);
	mem_free(&fo->topic);
	mem_free(&fo->place);
	mem_free(&fo->plan);
	mem_free(&fo);
}

/* Names of topics can't hold a '/', as no znode's can; log dirs come last. */
static void put_key(struct strbuf *sb, const struct sighting *si)
{
	strbuf_printf(sb, "%d/%s/%d/%d/%s/%s", (int)si->kind, si->topic ? si->topic : "", si->partition, si->broker,
		si->key ? si->key : "", si->place ? si->place : "");
}

static void put_subject(struct strbuf *sb, const struct sighting *si)
{
	if (si->topic != NULL)
		strbuf_put(sb, si->topic);
	if (si->partition >= 0)
		strbuf_printf(sb, " %d", si->partition);
	if (si->broker != BROKER_NONE)
		strbuf_printf(sb, "%sbroker %d", sb->len > 0 ? " on " : "", si->broker);
	if (si->place != NULL)
		strbuf_printf(sb, "%s%s", sb->len > 0 ? ", " : "", si->place);
}

static struct found *found_new(struct problems *tr, const struct sighting *si, const char *key)
{
	struct found *fo = mem_zalloc(sizeof(*fo));
	SCOPED_STRBUF(subject);

	put_subject(&subject, si);
	*fo = (struct found){
		.kind = si->kind, .is_poison = problem_rules[si->kind].is_poison && !si->is_harmless, .key = mem_strdup(key),
		.subject = strbuf_take(&subject), .broker = si->broker, .partition = si->partition, .since = tr->now,
		.topic = mem_strdup_or_null(si->topic), .place = mem_strdup_or_null(si->place),
	};
	fo->first = tr->mono;
	fo->may_be_old = tr->is_frozen && !si->is_recent;
	tr->is_changed |= problem_rules[si->kind].causes != 0; /* what it may cause is held back */
	map_set(tr->by_key, key, fo);
	return fo;
}

/* Takes `text`. */
static void set_text(struct problems *tr, struct found *fo, char **dst, char *text)
{
	if (str_same(*dst, text)) {
		mem_free(&text);
		return;
	}
	mem_free(dst);
	*dst = text;
	tr->is_changed |= fo->is_ripe;
}

static void count_answer(struct found *fo, const struct sighting *si)
{
	if (si->answers > 0)
		fo->answers = si->answers;
	else if (si->answer.ms != 0 && si->answer.ms != fo->answer.ms)
		fo->answers++;
	fo->answer = si->answer;
}

void problems_see(struct problems *tr, const struct sighting *si, const char *fmt, ...)
{
	const struct problem_rule *rule = &problem_rules[si->kind];
	const struct problem_advice *advice = si->advice != NULL ? si->advice : &rule->advice;
	SCOPED_STRBUF(key);
	SCOPED_STRBUF(what);
	struct found *fo;
	va_list ap;

	put_key(&key, si);
	fo = map_find(tr->by_key, key.s);
	if (fo == NULL)
		fo = found_new(tr, si, key.s);
	fo->is_seen = true;
	fo->hold = si->hold != 0 ? si->hold : rule->hold;
	if (si->is_certain)
		fo->hold = 0;
	if (si->since.ms != 0) {
		fo->since = si->since;
		fo->since_exact = si->since_exact;
	}
	set_text(tr, fo, &fo->plan, mem_strdup_or_null(si->plan));
	tr->is_changed |= fo->is_ripe && fo->advice != advice;
	fo->advice = advice;
	count_answer(fo, si);
	va_start(ap, fmt);
	strbuf_vprintf(&what, fmt, ap);
	va_end(ap);
	set_text(tr, fo, &fo->what, strbuf_take(&what));
}

/* ---- ripening --------------------------------------------------------------------------------- */

void problems_restart(struct problems *tr, enum problem_kind kind)
{
	struct map_iter it = map_iter(tr->by_key);
	void *p;

	while (map_next(&it, NULL, &p)) {
		struct found *fo = p;

		if (fo->kind == kind && !fo->is_ripe) {
			fo->first = tr->mono;
			fo->answers = 0;
		}
	}
}

static void restart_all(struct problems *tr, bool by_controller)
{
	for (int k = 0; k < PROBLEM_KINDS; k++)
		if (!by_controller || problem_rules[k].by_controller)
			problems_restart(tr, (enum problem_kind)k);
}

static void ripen(struct problems *tr)
{
	struct map_iter it = map_iter(tr->by_key);
	void *p;

	while (map_next(&it, NULL, &p)) {
		struct found *fo = p;

		if (fo->is_ripe || mono_since(tr->mono, fo->first) < fo->hold || fo->answers < problem_rules[fo->kind].answers)
			continue;
		fo->is_ripe = true;
		tr->is_changed = true;
	}
}

/* ---- looking ------------------------------------------------------------------------------------- */

/* In addition to the bits of the model: cluster.structure_gen has risen, or the flapping replicas have changed. */
enum { CHG_STRUCTURE = 1 << 30, CHG_FLAPS = 1 << 29 };

/* What each group hangs on. */
static const struct {
	uint32_t bits;
	void (*look)(const struct problem_scan *scan);
} groups[PROBLEM_GROUPS] = {
	[GROUP_REASSIGN] = { CHG_REASSIGN | CHG_TOPIC | CHG_TOPICS | CHG_DELETIONS | CHG_METADATA | CHG_CLUSTER, scan_reassign },
	[GROUP_CLUSTER] = { CHG_CLUSTER | CHG_METADATA | CHG_COUNTS | CHG_BROKERS, scan_cluster },
	[GROUP_TOPICS] = { CHG_TOPIC | CHG_TOPICS | CHG_DELETIONS | CHG_METADATA | CHG_COUNTS | CHG_BROKERS | CHG_CLUSTER, scan_topics },
	[GROUP_FLAPS] = { CHG_FLAPS, scan_flaps },
	[GROUP_MOVES] = { CHG_TOPIC | CHG_TOPICS | CHG_DELETIONS | CHG_METADATA | CHG_CLUSTER, scan_moves },
	[GROUP_NAMES] = { CHG_LINKS | CHG_TOPICS | CHG_DELETIONS | CHG_METADATA | CHG_BROKERS | CHG_CLUSTER, scan_names },
	[GROUP_DISKS] = { CHG_DISKS | CHG_TOPICS | CHG_TOPIC | CHG_DELETIONS | CHG_BROKERS | CHG_METADATA | CHG_COUNTS, scan_disks },
	[GROUP_CONFIGS] = { CHG_STRUCTURE, scan_configs },
	[GROUP_THROTTLES] = { CHG_TOPIC | CHG_TOPICS | CHG_BROKERS | CHG_REASSIGN | CHG_DISKS | CHG_CLUSTER, scan_throttles },
};

static void forget(struct problems *tr, struct found *fo)
{
	tr->is_changed |= fo->is_ripe || problem_rules[fo->kind].causes != 0;
	map_remove(tr->by_key, fo->key);
	found_free(fo);
}

static void scan_group(const struct problem_scan *scan, enum problem_group group)
{
	struct map_iter it = map_iter(scan->tr->by_key);
	void *p;

	while (map_next(&it, NULL, &p))
		((struct found *)p)->is_seen = false;
	groups[group].look(scan);
	it = map_iter(scan->tr->by_key);
	while (map_next(&it, NULL, &p)) {
		struct found *fo = p;

		if (problem_rules[fo->kind].group == group && !fo->is_seen)
			forget(scan->tr, fo);
	}
}

static bool has_found(const struct problems *tr, enum problem_kind kind)
{
	struct map_iter it = map_iter(tr->by_key);
	void *p;

	while (map_next(&it, NULL, &p))
		if (((struct found *)p)->kind == kind && ((struct found *)p)->is_ripe)
			return true;
	return false;
}

/* A new controller takes up what the one before left, and says its own. */
static void read_transitions(struct problems *tr, const struct cluster *cl)
{
	const struct transition *next;

	while ((next = transitions_next(&cl->transitions, &tr->position)) != NULL) {
		bool is_election = (next->kind == TRANSITION_CONTROLLER || next->kind == TRANSITION_CONTROLLER_EPOCH) && next->after.number >= 0;

		flaps_take(&tr->flaps, cl, next, tr->mono);
		if (is_election || next->kind == TRANSITION_GAP)
			restart_all(tr, true);
		/* The repair of an epoch that is too low raises it without elections. */
		if (next->kind == TRANSITION_CONTROLLER_EPOCH && next->before.number >= 0 && !has_found(tr, PROBLEM_EPOCH_BEHIND))
			storm_add_rises(&tr->storm, (int64_t)next->after.number - next->before.number, tr->mono);
	}
}

/* ---- what others call ------------------------------------------------------------------------------- */

struct problems *problems_new(void)
{
	struct problems *tr = mem_zalloc(sizeof(*tr));

	tr->by_key = map_new();
	tr->flaps.replicas = map_new();
	problem_list_init(&tr->list);
	tr->throttles = mem_zalloc(sizeof(*tr->throttles));
	tr->is_frozen = true;
	return tr;
}

void problems_free(struct problems **pp)
{
	if (*pp == NULL)
		return;
	map_free(&(*pp)->by_key, found_free);
	flaps_clear(&(*pp)->flaps);
	map_free(&(*pp)->flaps.replicas, NULL);
	problem_list_fini(&(*pp)->list);
	throttles_fini(&(*pp)->throttles->th);
	mem_free(&(*pp)->throttles);
	mem_free(pp);
}

/* Nothing new can be known. What is told stands, unless all is forgotten (a trace that is wound back). */
static void freeze(struct problems *tr, const struct cluster *cl)
{
	tr->is_frozen = true;
	tr->storm = (struct storm){ 0 };
	if (cluster_was_read(cl))
		return;
	tr->is_changed = tr->list.n > 0;
	flaps_clear(&tr->flaps);
	map_clear(tr->by_key, found_free);
}

static void scan_again(struct problems *tr, const struct cluster *cl, uint32_t bits)
{
	struct problem_scan scan = { tr, cl, tr->now, &tr->storm, &tr->n_idle, &tr->flaps, tr->mono };

	if (tr->is_frozen) {
		restart_all(tr, false);
		tr->position = cl->transitions.end; /* the times of these changes are unknown */
	}
	if (tr->structure_gen != cl->structure_gen)
		bits |= CHG_STRUCTURE;
	tr->structure_gen = cl->structure_gen;
	read_transitions(tr, cl);
	if (flaps_update(&tr->flaps, cl, tr->mono))
		bits |= CHG_FLAPS;
	storm_update(&tr->storm, tr->mono, tr->now);
	for (int g = 0; g < PROBLEM_GROUPS; g++)
		if (bits & groups[g].bits)
			scan_group(&scan, (enum problem_group)g);
	tr->is_frozen = false;
	ripen(tr);
}

bool problems_update(struct problems *tr, const struct cluster *cl, const struct changes *ch, mono_ms mono, wall_ms now)
{
	mono_ms over = storm_end(&tr->storm);
	uint32_t bits = ch == NULL || tr->is_frozen ? ~(uint32_t)0 : ch->bits;

	tr->mono = mono;
	tr->now = now;
	tr->is_changed = false;
	if (over.ms != 0 && mono.ms >= over.ms)
		bits |= CHG_CLUSTER;
	if (cluster_is_stale(cl))
		freeze(tr, cl);
	else
		scan_again(tr, cl, bits);
	if (problem_list_connect(&tr->list, cl) && tr->list.n > 0)
		tr->is_changed = true;
	if (tr->is_changed)
		problem_list_make(&tr->list, tr->by_key);
	return tr->is_changed;
}

bool problems_controller_is_new(const struct problems *tr, const struct cluster *cl)
{
	uint64_t position = cl->transitions.first;
	wall_ms elected = cl->zk.controller_since;
	const struct transition *change;

	while (!cl->zk.controller_since.ms && (change = transitions_next(&cl->transitions, &position)))
		if (change->kind == TRANSITION_CONTROLLER)
			elected = change->at;
	if (tr == NULL || elected.ms == 0)
		return false;
	/* Rule H4. */
	return cluster_age(cl, elected, tr->now) < (dur_ms)cl->n_partitions * LOAD_PARTITION_MS;
}

dur_ms problems_wait(const struct problems *tr, mono_ms mono)
{
	struct map_iter it = map_iter(tr->by_key);
	mono_ms over = storm_end(&tr->storm);
	dur_ms wait = flaps_wait(&tr->flaps, mono);
	void *p;

	if (tr->is_frozen)
		return -1;
	while (map_next(&it, NULL, &p)) {
		const struct found *fo = p;

		if (!fo->is_ripe && fo->answers >= problem_rules[fo->kind].answers)
			wait = dur_sooner(wait, dur_longer(fo->hold - mono_since(mono, fo->first), 0));
	}
	if (over.ms != 0)
		wait = dur_sooner(wait, dur_longer(mono_since(over, mono), 0));
	return wait;
}

struct throttles_memo *problems_throttles(const struct problems *tr)
{
	return tr->throttles;
}

size_t problems_count(const struct problems *tr)
{
	return tr->list.n;
}

size_t problems_poison(const struct problems *tr)
{
	size_t n = 0;

	while (n < tr->list.n && tr->list.v[n].is_poison)
		n++;
	return n;
}

const char *problems_suspected(const struct problems *tr)
{
	struct map_iter it = map_iter(tr->by_key);
	enum problem_kind first = PROBLEM_KINDS;
	void *p;

	while (map_next(&it, NULL, &p)) {
		const struct found *fo = p;

		if (fo->is_poison && fo->may_be_old && !fo->is_ripe && fo->kind < first)
			first = fo->kind;
	}
	return first < PROBLEM_KINDS ? problem_kind_name(first) : NULL;
}

const struct problem *problems_at(const struct problems *tr, size_t i)
{
	assert(i < tr->list.n);
	return &tr->list.v[i];
}

const struct problem *problems_find(const struct problems *tr, const char *key)
{
	uintptr_t at = (uintptr_t)map_find(tr->list.by_key, key);

	return at > 0 ? &tr->list.v[at - 1] : NULL;
}

/* ---- what the looks share ------------------------------------------------------------------------------ */

bool problems_zk_says(const struct cluster *cl, const struct fact *fact)
{
	return fact->source == SOURCE_ZOOKEEPER && fact->epoch == cl->zk.epoch && fact_is_known(fact);
}

bool problems_owner_says(const struct cluster *cl, const struct fact *fact)
{
	return behaviour_of(cl)->is_polled ? fact_is_known(fact) : problems_zk_says(cl, fact);
}

bool problems_just_started(const struct problem_scan *scan, int32_t broker)
{
	const struct broker *br = cluster_broker_find(scan->cl, broker);

	return br == NULL || !br->up || cluster_age(scan->cl, br->since, scan->now) < 60000;
}

bool problems_plan(struct strbuf *out, const char *topic, int32_t partition, const int32_t *replicas, size_t n)
{
	char ids[IDS_TEXT_MAX];

	if (topic[strspn(topic, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-")] != '\0' || n == 0 || n > 16)
		return false;
	strbuf_printf(out, "%s{\"topic\":\"%s\",\"partition\":%d,\"replicas\":%s}", out->len > 0 ? "," : "", topic, partition, problems_ids(ids, replicas, n));
	return true;
}

char *problems_ids(char out[IDS_TEXT_MAX], const int32_t *v, size_t n)
{
	size_t len = 1;

	str_printf(out, IDS_TEXT_MAX, "[");
	for (size_t i = 0; i < n; i++) {
		if (len > IDS_TEXT_MAX - 20) {
			str_printf(out + len, IDS_TEXT_MAX - len, ",...");
			break;
		}
		str_printf(out + len, IDS_TEXT_MAX - len, "%s%d", i > 0 ? "," : "", v[i]);
		len = strlen(out);
	}
	str_printf(out + strlen(out), IDS_TEXT_MAX - strlen(out), "]");
	return out;
}
