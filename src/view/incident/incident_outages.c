/* SPDX-License-Identifier: Apache-2.0 */
/*
 * How many partitions were unhealthy and for how long, and in which topics. The history's counts
 * decide when there was an outage. The rows of its events only share that time among the topics, so
 * a missing row can't invent an outage.
 */
#include <stdlib.h>
#include <string.h>

#include "core/cluster/health.h"
#include "incident_parts.h"

enum { TOPIC_LINES = 4, TOPICS_NAMED = 12, CONFIG_TOPICS_MAX = 200 };

static const struct {
	const char *kind, *label, *state;
} measure_words[MEASURES] = {
	[MEASURE_OFFLINE] = { "offline", "Offline", "offline" },
	[MEASURE_UNDER_MIN] = { "under-min-isr", "Under min ISR", "under min ISR or offline" },
	[MEASURE_UNDER] = { "under-replicated", "Under-replicated", "under-replicated" },
};

struct outage_times {
	struct periods counted; /* in the report's time, while the count was above 0 */
	struct periods whole;   /* each outage of the history, including its gaps */
	int32_t peak;
	dur_ms unknown; /* outside the gaps */
	bool touches_gap;
	bool has_online; /* at some time, it counted more than the offline partitions */
};

/* ---- the cluster ---- */

static struct outage_times times_of(const struct incident_draft *dr, enum timeline_measure measure)
{
	const struct timeline_sample *v = dr->tl->samples;
	struct outage_times times = { .peak = 0 };
	bool is_outage = false;

	for (size_t i = 0; i < dr->tl->n_samples; i++) {
		bool is_last = i + 1 == dr->tl->n_samples;
		/* A command takes its only sample at the end of the report. */
		int64_t begin = v[i].at.ms - (v[i].at.ms == dr->question->now.ms);
		int64_t end = is_last ? dr->tl->recorded.ms : v[i + 1].at.ms;
		int64_t from = larger(begin, dr->since.ms), to = smaller(end, dr->until.ms);
		int32_t count = v[i].counts[measure];

		if (count >= 0)
			is_outage = count > 0;
		if (is_outage)
			periods_add(&times.whole, begin, end);
		if (count < 0)
			times.unknown +=
				larger(to - from, 0) - periods_overlap(&dr->gaps, from, to);
		if (count <= 0 || from >= to)
			continue;
		bool follows_gap = i == 0 || v[i - 1].counts[measure] < 0;
		bool precedes_gap = is_last || v[i + 1].counts[measure] < 0;

		periods_add(&times.counted, from, to);
		times.peak = (int32_t)larger(times.peak, count);
		times.has_online |= count != v[i].counts[MEASURE_OFFLINE];
		times.touches_gap |= follows_gap && from > dr->since.ms;
		times.touches_gap |= precedes_gap && to < dr->until.ms;
	}
	periods_join(&times.counted);
	periods_join(&times.whole);
	return times;
}

static const char *length_text(const struct incident_draft *dr, dur_ms length, bool is_minimum)
{
	if (length < 1000)
		return is_minimum ? "an unknown time" : "less than a second";
	return arena_printf(dr->ar, "%s%s", is_minimum ? "at least " : "", UNITS_DUR(length));
}

static void add_measure(
	struct incident_draft *dr, enum timeline_measure measure, const struct outage_times *times)
{
	const char *kind = measure_words[measure].kind, *label = measure_words[measure].label;
	const struct periods *counted = &times->counted;

	if (times->unknown > TIMELINE_SKEW_MS)
		incident_add(dr, INCIDENT_UNRECORDED, kind, label,
			"The count was unknown for %s outside the gaps.",
			UNITS_DUR(times->unknown));
	if (counted->n == 0)
		return;
	wall_ms from = { counted->v[0].from }, to = { counted->v[counted->n - 1].to };
	dur_ms length = periods_overlap(counted, from.ms, to.ms);
	const char *how_long = length_text(dr, length, times->touches_gap);
	const char *peak = str_counted(dr->ar, (uint64_t)times->peak, "partition");
	bool continues = to.ms == dr->until.ms;
	struct incident_line *line = incident_add(dr, INCIDENT_IMPACT, kind, label,
		"%s at the peak, for %s between %s%s.", peak, how_long,
		incident_range(dr, from, "and", to), continues ? ", and not over by then" : "");

	line->from = from;
	line->at = to;
	line->length = length;
	line->is_minimum = times->touches_gap;
	line->n_partitions = times->peak;
	if (measure == MEASURE_UNDER_MIN && !times->has_online)
		return;
	dr->outages[measure] = arena_printf(dr->ar, "%s %s for %s%s", peak,
		measure_words[measure].state, how_long, continues ? " (not over)" : "");
}

/* ---- offline topics ---- */

struct offline_topic {
	const char *name;
	struct periods periods;
	size_t n_partitions;
	dur_ms length;
};

struct offline_partition {
	const char *topic;
	int64_t lost;     /* when it lost its leader; 0: it has one, or that is unknown */
	int64_t last_led; /* when it last got a leader */
	bool is_counted;
};

struct offline_search {
	struct incident_draft *dr;
	const struct outage_times *times;
	struct map *partitions, *topics; /* the report's arena owns the values */
};

static struct offline_partition *need_partition(
	struct offline_search *se, const char *topic, int32_t number)
{
	char key[ZNODE_NAME_MAX + UNITS_TEXT_MAX];

	str_printf(key, sizeof(key), "%d %s", number, topic);
	struct offline_partition *part = map_find(se->partitions, key);

	if (!part) {
		part = arena_alloc(se->dr->ar, sizeof(*part));
		part->topic = topic;
		map_set(se->partitions, key, part);
	}
	return part;
}

/* Without its row, a partition lost its leader when the outage began. */
static void end_offline(struct offline_search *se, struct offline_partition *part, int64_t at)
{
	int64_t inside = part->lost ? part->lost : at - TIMELINE_SKEW_MS;
	const struct period *outage = periods_after(&se->times->whole, inside);
	int64_t from = larger(part->lost, part->last_led);

	part->lost = 0;
	part->last_led = at;
	if (!outage)
		return;
	from = larger(from, outage->from);
	at = smaller(at, outage->to);
	if (periods_overlap(&se->times->counted, from, at) == 0)
		return;
	struct offline_topic *topic = map_find(se->topics, part->topic);

	if (!topic) {
		topic = arena_alloc(se->dr->ar, sizeof(*topic));
		topic->name = incident_copy(se->dr, part->topic);
		map_set(se->topics, topic->name, topic);
	}
	periods_add(&topic->periods, from, at);
	topic->n_partitions += !part->is_counted;
	part->is_counted = true;
}

static void end_deleted_topic(
	struct offline_search *se, const struct timeline_event *ev, const struct timeline_row *row)
{
	void *value;

	if (periods_overlap(&se->times->whole, ev->at.ms - 1, ev->at.ms) == 0)
		return;
	for (struct map_iter it = map_iter(se->partitions); map_next(&it, NULL, &value);) {
		struct offline_partition *part = value;

		if (part->lost && str_same(part->topic, row->topic))
			end_offline(se, part, row->at.ms);
	}
}

static void take_leaders(struct offline_search *se, const struct timeline_event *ev)
{
	for (size_t i = 0; ev->kind != TIMELINE_DATA_LOST && i < ev->n_rows; i++) {
		const struct timeline_row *row = &ev->rows[i];
		bool was_offline = row->leader_before == BROKER_NONE;

		if (row->kind == TIMELINE_TOPIC_DELETED || row->kind == TIMELINE_TOPIC_RECREATED)
			end_deleted_topic(se, ev, row);
		else if (!was_offline && row->leader_after == BROKER_NONE)
			need_partition(se, row->topic, row->partition)->lost = row->at.ms - 1;
		else if (was_offline && row->leader_after >= 0)
			end_offline(se, need_partition(se, row->topic, row->partition), row->at.ms);
	}
}

static void find_offline(struct offline_search *se)
{
	const struct incident_draft *dr = se->dr;
	void *value;

	for (size_t i = 0; i < dr->tl->n; i++)
		take_leaders(se, timeline_at(dr->tl, i));
	int64_t end = smaller(dr->tl->recorded.ms, dr->question->now.ms);

	for (size_t i = 0; i < dr->cl->n_topics; i++) {
		const struct topic *tp = dr->cl->topics[i];

		for (size_t k = 0; !tp->deleting && k < tp->n_parts; k++)
			if (tp->parts[k].flags & PT_OFFLINE)
				end_offline(se, need_partition(se, tp->name, tp->parts[k].id), end);
	}
	for (struct map_iter it = map_iter(se->partitions); map_next(&it, NULL, &value);)
		if (((struct offline_partition *)value)->lost)
			end_offline(se, value, end);
}

static int by_harm(const void *a, const void *b)
{
	const struct offline_topic *x = a, *y = b;
	double excess = (double)x->length * (double)x->n_partitions -
		(double)y->length * (double)y->n_partitions;

	if (excess != 0)
		return excess > 0 ? -1 : 1;
	return strcmp(x->name, y->name);
}

/* The worst first. */
static const struct offline_topic *measure_topics(const struct offline_search *se)
{
	struct offline_topic *all =
		arena_alloc(se->dr->ar, (map_count(se->topics) + 1) * sizeof(*all));
	size_t n = 0;
	void *value;

	for (struct map_iter it = map_iter(se->topics); map_next(&it, NULL, &value);) {
		struct offline_topic *topic = value;

		periods_join(&topic->periods);
		for (size_t i = 0; i < topic->periods.n; i++)
			topic->length += periods_overlap(&se->times->counted,
				topic->periods.v[i].from, topic->periods.v[i].to);
		mem_free(&topic->periods.v);
		all[n++] = *topic;
	}
	qsort(all, n, sizeof(*all), by_harm);
	return all;
}

static void add_offline_topics(struct incident_draft *dr, const struct outage_times *times)
{
	struct offline_search se = {
		.dr = dr, .times = times, .partitions = map_new(), .topics = map_new()
	};
	struct map *others = map_new();

	find_offline(&se);
	const struct offline_topic *all = measure_topics(&se);

	for (size_t i = 0; i < map_count(se.topics); i++) {
		struct incident_line *line = incident_add(dr, INCIDENT_IMPACT, "topic-offline",
			"Topic", "%s had %s offline for %s.", all[i].name,
			str_counted(dr->ar, all[i].n_partitions, "partition"),
			length_text(dr, all[i].length, times->touches_gap));

		line->name = all[i].name;
		line->n_partitions = (int64_t)all[i].n_partitions;
		line->length = all[i].length;
		line->is_minimum = times->touches_gap;
		line->is_detail = i >= TOPIC_LINES;
		incident_add_name(dr->topics, line->name);
		if (line->is_detail)
			incident_add_name(others, line->name);
	}
	if (map_count(others) > 0)
		incident_add(dr, INCIDENT_IMPACT, "more", "Topics", "Also offline: %s.",
			incident_names(dr, others, TOPICS_NAMED));
	map_free(&others, NULL);
	map_free(&se.partitions, NULL);
	map_free(&se.topics, NULL);
}

/* ---- topics under min ISR ---- */

struct min_isr_search {
	struct incident_draft *dr;
	struct map *earlier; /* by topic: the next row that changes its min ISR */
	struct map *under, *unknown;
};

bool incident_reads_config(const struct cluster *cl, const struct topic *tp)
{
	return cl->n_topics <= CONFIG_TOPICS_MAX || topic_count(&tp->counts, PT_UNDER) > 0;
}

/* -1: unknown. */
static int32_t min_isr_then(const struct min_isr_search *se, const struct timeline_row *row)
{
	const struct timeline_row *change = map_find(se->earlier, row->topic);
	const struct topic *tp = cluster_topic_find(se->dr->cl, row->topic);
	const struct partition *pt = tp ? topic_partition_find(tp, row->partition) : NULL;

	if (change)
		return change->before ? str_number(change->before, strlen(change->before)) : -1;
	return pt ? cluster_min_isr_in_force(se->dr->cl, tp, pt->leader, pt->n_replicas) : -1;
}

static void take_isr(struct min_isr_search *se, const struct timeline_row *row, const char *isr)
{
	if (!isr || map_find(se->dr->topics, row->topic))
		return;
	int32_t min_isr = min_isr_then(se, row), n_isr = 1;

	for (; *isr; isr++)
		n_isr += *isr == ',';
	if (min_isr < 0)
		incident_add_name(se->unknown, row->topic);
	else if (n_isr < min_isr)
		incident_add_name(se->under, row->topic);
}

/* The row is in an outage that reaches into the report's time. */
static bool is_in_outage(const struct outage_times *times, const struct timeline_row *row)
{
	const struct period *outage = periods_after(&times->whole, row->at.ms - TIMELINE_SKEW_MS);

	return outage && outage->from <= row->at.ms + TIMELINE_SKEW_MS &&
		periods_overlap(&times->counted, outage->from, outage->to) > 0;
}

static void take_isrs(struct min_isr_search *se, const struct outage_times *times,
	const struct timeline_event *ev)
{
	for (size_t i = 0; i < ev->n_rows; i++) {
		struct timeline_row *row = &ev->rows[i];
		bool has_isr = row->kind >= TIMELINE_LEADER_CHANGED &&
			row->kind <= TIMELINE_PARTITION_CHANGED;

		if (row->kind == TIMELINE_CONFIG_CHANGED &&
			str_same(ev->name, "min.insync.replicas"))
			map_set(se->earlier, row->topic, row);
		if (!has_isr || !is_in_outage(times, row))
			continue;
		if (row->at.ms >= se->dr->since.ms)
			take_isr(se, row, row->before);
		if (incident_has_time(se->dr, row->at))
			take_isr(se, row, row->after);
	}
}

static void add_topics_under_min(struct incident_draft *dr, const struct outage_times *times)
{
	struct min_isr_search se = {
		.dr = dr, .earlier = map_new(), .under = map_new(), .unknown = map_new()
	};
	const char *name;

	for (size_t i = dr->tl->n; i-- > 0;)
		take_isrs(&se, times, timeline_at(dr->tl, i));
	for (size_t i = 0; incident_has_time(dr, dr->question->now) && i < dr->cl->n_topics; i++) {
		const struct topic *tp = dr->cl->topics[i];

		if (topic_count(&tp->counts, PT_UNDER_MIN) > 0 && !map_find(dr->topics, tp->name))
			incident_add_name(se.under, tp->name);
	}
	for (struct map_iter it = map_iter(se.under); map_next(&it, &name, NULL);) {
		struct incident_line *line = incident_add(dr, INCIDENT_IMPACT,
			"topic-under-min-isr", "Topic", "%s was under min ISR.", name);

		line->name = incident_copy(dr, name);
		line->is_detail = true;
		incident_add_name(dr->topics, name);
		map_remove(se.unknown, name);
	}
	if (map_count(se.under) > 0)
		incident_add(dr, INCIDENT_IMPACT, "more", "Topics",
			"Online but under min ISR, which stops producers with acks=all: %s.",
			incident_names(dr, se.under, TOPICS_NAMED));
	if (map_count(se.unknown) > 0)
		incident_add(dr, INCIDENT_UNRECORDED, "min-isr", "Min ISR",
			"It is unknown for these topics, which lost in-sync replicas: %s.",
			incident_names(dr, se.unknown, TOPICS_NAMED));
	map_free(&se.earlier, NULL);
	map_free(&se.under, NULL);
	map_free(&se.unknown, NULL);
}

void incident_add_outages(struct incident_draft *dr)
{
	struct outage_times times[MEASURES];

	for (enum timeline_measure measure = 0; measure < MEASURES; measure++) {
		times[measure] = times_of(dr, measure);
		add_measure(dr, measure, &times[measure]);
	}
	if (times[MEASURE_OFFLINE].peak > 0)
		add_offline_topics(dr, &times[MEASURE_OFFLINE]);
	if (times[MEASURE_UNDER_MIN].has_online)
		add_topics_under_min(dr, &times[MEASURE_UNDER_MIN]);
	for (enum timeline_measure measure = 0; measure < MEASURES; measure++) {
		mem_free(&times[measure].counted.v);
		mem_free(&times[measure].whole.v);
	}
}
