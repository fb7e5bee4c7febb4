/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the rows of a check, and their sums, up to date with the plan and the cluster. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/minmax.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "core/rates/rates.h"
#include "plan_check_impl.h"

static void add_factor(struct factor_sums *sums, int64_t factor, int sign)
{
	sums->sum += sign * factor;
	sums->squares += sign * factor * factor;
}

bool topic_is_mixed(const struct topic_sums *topic)
{
	int64_t sum = topic->present.sum + topic->change.sum;
	int64_t mean = topic->n_partitions ? sum / topic->n_partitions : 0;

	return topic->present.squares + topic->change.squares != mean * sum;
}

/* Here and below, `sign` is 1 to add to the sums and -1 to subtract. */
static void count_topic(struct plan_check *ck, const struct topic_sums *topic, int sign)
{
	if (topic->n_rows == 0)
		return;
	ck->n_topics += (size_t)sign;
	ck->n_missing_topics += (size_t)sign * topic->is_missing;
	if (topic->n_resized > 0 && topic_is_mixed(topic))
		ck->by_severity[kind_severity(KIND_MIXED_REPLICATION)] +=
			(size_t)sign * topic->n_resized;
}

static void count_row(struct plan_check *ck, const struct check_row *row, int sign)
{
	count_topic(ck, row->topic, -1);
	row->topic->n_rows += (size_t)sign;
	row->topic->n_adding += (size_t)sign * (row->marks >> MARK_ADDS & 1);
	row->topic->n_shrunk += (size_t)sign * (row->n_target < row->n_present);
	ck->n_shrunk += (size_t)sign * (row->n_target < row->n_present);
	add_factor(&row->topic->change, row->n_present, -sign);
	add_factor(&row->topic->change, row->n_target, sign);
	for (size_t i = 0; i < row->n_kinds; i++)
		if (row->kinds[i] == KIND_MIXED_REPLICATION)
			row->topic->n_resized += (size_t)sign;
		else
			ck->by_severity[kind_severity(row->kinds[i])] += (size_t)sign;
	count_topic(ck, row->topic, 1);

	count_harms(ck, row, sign);
	for (int mark = 0; mark < MARKS; mark++)
		ck->by_mark[mark] += (size_t)sign * (row->marks >> mark & 1);
	for (int id = 0; row->differences && id < DEFAULTS; id++)
		ck->by_difference[id] += (size_t)sign * (row->differences >> id & 1);
	ck->bytes += row->bytes > 0 ? (uint64_t)(sign * row->bytes) : 0;
	for (size_t i = 0; i < row->n_steps; i++)
		loads_add(ck->loads, &row->steps[i], sign);
	if (row->n_target > 0)
		loads_add_leaders(ck->loads, row, sign);
}

static void read_topic(struct plan_check *ck, struct topic_sums *topic, const char *name)
{
	const struct topic *tp = cluster_topic_find(ck->fa->cl, name);

	count_topic(ck, topic, -1);
	topic->is_missing = !tp && fact_is_known(&ck->fa->cl->topics_fact);
	topic->n_partitions = tp ? (int64_t)tp->n_parts : 0;
	topic->present = (struct factor_sums){ 0 };
	for (int64_t p = 0; p < topic->n_partitions; p++) {
		const struct partition *pt = &tp->parts[p];

		add_factor(&topic->present, pt->n_replicas - pt->n_removing, 1);
	}
	topic->generation = ck->fa->cl->facts_gen;
	count_topic(ck, topic, 1);
}

static struct topic_sums *topic_of(struct plan_check *ck, size_t at)
{
	const char *name = ck->plan->v[at].topic;
	bool is_as_before = at > 0 && ck->plan->v[at - 1].topic == name;
	struct topic_sums *topic =
		is_as_before ? ck->rows[at - 1]->topic : map_find(ck->topics, name);

	if (!topic) {
		topic = mem_zalloc(sizeof(*topic));
		map_set(ck->topics, name, topic);
	}
	if (topic->generation != ck->fa->cl->facts_gen)
		read_topic(ck, topic, name);
	return topic;
}

static void drop_row(struct plan_check *ck, size_t at)
{
	if (ck->rows[at])
		count_row(ck, ck->rows[at], -1);
	mem_free(&ck->rows[at]);
}

static void update_row(struct plan_check *ck, size_t at)
{
	drop_row(ck, at);
	ck->rows[at] = row_new(ck, at);
	ck->rows[at]->topic = topic_of(ck, at);
	count_row(ck, ck->rows[at], 1);
}

static int partition_cmp(const struct plan_finding *finding, const char *topic, int32_t partition)
{
	int order = topic_name_cmp(finding->topic, topic);

	return order ? order : ids_cmp(&finding->partition, &partition);
}

static int inherited_cmp(const void *a, const void *b)
{
	const struct plan_finding *x = ((const struct inherited *)a)->finding;
	const struct plan_finding *y = ((const struct inherited *)b)->finding;
	int order = partition_cmp(x, y->topic, y->partition);

	return order ? order : (x > y) - (x < y);
}

static void inherit_findings(struct plan_check *ck)
{
	ck->inherited = mem_array(ck->plan->n_findings + 1, sizeof(*ck->inherited));
	for (size_t i = 0; i < ck->plan->n_findings; i++) {
		const struct plan_finding *finding = &ck->plan->findings[i];
		const struct plan_entry *entry;

		ck->by_severity[finding->severity]++;
		if (!finding->topic || finding->partition < 0)
			continue;
		entry = plan_find(ck->plan, finding->topic, finding->partition);
		ck->inherited[ck->n_inherited++] =
			(struct inherited){ finding, entry ? *entry : (struct plan_entry){ 0 } };
	}
	qsort(ck->inherited, ck->n_inherited, sizeof(*ck->inherited), inherited_cmp);
}

static bool is_unchanged(const struct plan_entry *then, const struct plan_entry *now)
{
	if (!then->topic || !now)
		return !then->topic && !now;
	return plan_same_target(then, now);
}

const struct inherited *inherited_of(
	const struct plan_check *ck, const char *topic, int32_t partition, size_t *n)
{
	const struct inherited *v = ck->inherited;
	size_t from =
		lower_bound(i, ck->n_inherited, partition_cmp(v[i].finding, topic, partition) < 0);
	size_t to =
		lower_bound(i, ck->n_inherited, partition_cmp(v[i].finding, topic, partition) <= 0);

	*n = to - from;
	if (*n > 0 && !is_unchanged(&v[from].entry, plan_find(ck->plan, topic, partition)))
		*n = 0;
	return &v[from];
}

bool plan_check_inherits(const struct plan_check *ck, const struct plan_finding *finding)
{
	size_t n = 1;

	if (ck->is_withdrawn && ck->is_withdrawn[finding - ck->plan->findings])
		return false;
	if (finding->topic && finding->partition >= 0)
		inherited_of(ck, finding->topic, finding->partition, &n);
	return n > 0;
}

bool plan_check_inherits_error(const struct plan_check *ck, const struct plan_entry *entry)
{
	size_t n;
	const struct inherited *v = inherited_of(ck, entry->topic, entry->partition, &n);

	for (size_t i = 0; i < n; i++)
		if (v[i].finding->severity == SEVERITY_ERROR)
			return true;
	return false;
}

void plan_check_restate(struct plan_check *ck, size_t at, const char *text)
{
	struct plan_finding *finding = &ck->plan->findings[at];

	if (!ck->is_withdrawn)
		ck->is_withdrawn = mem_array(ck->plan->n_findings, sizeof(*ck->is_withdrawn));
	ck->by_severity[finding->severity] -= !ck->is_withdrawn[at];
	ck->is_withdrawn[at] = !text;
	ck->by_severity[finding->severity] += !ck->is_withdrawn[at];
	if (text && !str_same(text, finding->text))
		finding->text = arena_strdup(ck->plan->ar, text);
}

static void count_inherited(struct plan_check *ck, const char *topic, int32_t partition, int sign)
{
	size_t n;
	const struct inherited *v = inherited_of(ck, topic, partition, &n);

	for (size_t i = 0; i < n; i++)
		ck->by_severity[v[i].finding->severity] += (size_t)sign;
}

struct plan_check *plan_check_new(struct plan *plan, const struct plan_facts *fa)
{
	struct plan_check *ck = mem_zalloc(sizeof(*ck));

	ck->plan = plan;
	ck->fa = fa;
	ck->cap_rows = plan->n + 1;
	ck->rows = mem_array(ck->cap_rows, sizeof(*ck->rows));
	ck->n_rows = plan->n;
	ck->topics = map_new();
	ck->loads = loads_new();
	ck->scratch = arena_new(0);
	inherit_findings(ck);
	plan_check_all(ck);
	return ck;
}

void plan_check_free(struct plan_check **pp)
{
	struct plan_check *ck = *pp;

	if (!ck)
		return;
	for (size_t i = 0; i < ck->n_rows; i++)
		mem_free(&ck->rows[i]);
	mem_free(&ck->rows);
	mem_free(&ck->inherited);
	mem_free(&ck->is_withdrawn);
	plan_free(&ck->requested);
	map_free(&ck->topics, map_free_block);
	loads_free(&ck->loads);
	layout_free(&ck->layout);
	layout_free(&ck->next_layout);
	ids_fini(&ck->racks);
	pattern_free(&ck->consent.pattern);
	defaults_free(&ck->defaults);
	throttle_facts_fini(&ck->throttles);
	arena_free(&ck->scratch);
	mem_free(pp);
}

static void insert_row(struct plan_check *ck, size_t at)
{
	array_reserve(ck->rows, ck->cap_rows, ck->n_rows + 1);
	memmove(&ck->rows[at + 1], &ck->rows[at], (ck->n_rows++ - at) * sizeof(*ck->rows));
	ck->rows[at] = NULL;
	ck->next += at < ck->next;
	ck->n_due += ck->n_due > 0;
}

static void remove_row(struct plan_check *ck, size_t at)
{
	drop_row(ck, at);
	array_remove(ck->rows, ck->n_rows, at);
	ck->next -= at < ck->next;
	ck->n_due -= ck->n_due > ck->n_rows;
}

void plan_check_set(
	struct plan_check *ck, const char *topic, int32_t partition, const struct plan_entry *entry)
{
	size_t at = plan_place(ck->plan, topic, partition);

	count_inherited(ck, topic, partition, -1);
	if (entry) {
		struct plan_entry named = *entry;

		named.topic = topic;
		named.partition = partition;
		plan_set(ck->plan, &named);
		if (ck->plan->n > ck->n_rows)
			insert_row(ck, at);
		update_row(ck, at);
	} else {
		plan_remove(ck->plan, topic, partition);
		if (ck->plan->n < ck->n_rows)
			remove_row(ck, at);
	}
	count_inherited(ck, topic, partition, 1);
	layout_edit(ck->layout, topic, partition, entry);
	if (ck->next_layout)
		layout_edit(ck->next_layout, topic, partition, entry);
}

/* The entries and rows that plan_check_set_many has taken from the check and not yet put back. */
struct rest {
	struct plan_entry *entries;
	struct check_row **rows;
	size_t at, n;
};

/* Puts back all up to the partition of `last`, or all if that is NULL. */
static void put_back(struct plan_check *ck, struct rest *rest, const struct plan_entry *last)
{
	while (rest->at < rest->n &&
		(!last || plan_entry_cmp(&rest->entries[rest->at], last) <= 0)) {
		ck->plan->v[ck->plan->n++] = rest->entries[rest->at];
		ck->rows[ck->n_rows++] = rest->rows[rest->at++];
	}
}

/* Rebuilds the plan from the front, so that each edit happens at its end and moves nothing. */
void plan_check_set_many(struct plan_check *ck, const struct plan_entry *set, size_t n_set,
	const struct plan_entry *remove, size_t n_remove)
{
	struct plan *plan = ck->plan;
	struct rest rest = { plan->v, ck->rows, 0, plan->n };
	bool is_due = ck->n_due > 0;

	if (n_set + n_remove == 0)
		return;
	if (n_set + n_remove == 1) {
		const struct plan_entry *edit = n_set ? set : remove;

		plan_check_set(ck, edit->topic, edit->partition, n_set ? edit : NULL);
		return;
	}
	plan->cap = ck->cap_rows = plan->n + n_set + 1;
	plan->n = ck->n_rows = 0;
	plan->v = mem_array(plan->cap, sizeof(*plan->v));
	ck->rows = mem_array(ck->cap_rows, sizeof(*ck->rows));
	for (size_t s = 0, r = 0; s < n_set || r < n_remove;) {
		bool is_set =
			r == n_remove || (s < n_set && plan_entry_cmp(&set[s], &remove[r]) < 0);
		const struct plan_entry *edit = is_set ? &set[s++] : &remove[r++];

		put_back(ck, &rest, edit);
		plan_check_set(ck, edit->topic, edit->partition, is_set ? edit : NULL);
	}
	put_back(ck, &rest, NULL);
	ck->n_due = is_due ? ck->n_rows : 0;
	mem_free(&rest.entries);
	mem_free(&rest.rows);
}

static struct plan *plan_of_znode(const struct zk_reassign *node)
{
	struct plan_entry *entries = mem_array(node->n + 1, sizeof(*entries));
	struct plan *plan = plan_new();

	for (size_t i = 0; i < node->n; i++)
		entries[i] = (struct plan_entry){ .topic = node->v[i].topic,
			.partition = node->v[i].partition,
			.replicas = node->v[i].replicas.v,
			.n_replicas = (uint16_t)node->v[i].replicas.n };
	qsort(entries, node->n, sizeof(*entries), plan_entry_cmp);
	for (size_t i = 0; i < node->n; i++)
		plan_set(plan, &entries[i]);
	mem_free(&entries);
	return plan;
}

static void read_racks(struct plan_check *ck)
{
	const struct cluster *cl = ck->fa->cl;

	ids_fini(&ck->racks);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *rack = cl->brokers[i]->up ? plan_rack(cl->brokers[i]) : NULL;

		if (rack && first_in_rack(cl, ck->racks.v, ck->racks.n, rack) == BROKER_NONE)
			ids_push(&ck->racks, cl->brokers[i]->id);
	}
}

void plan_check_later(struct plan_check *ck)
{
	plan_free(&ck->requested);
	ck->requested = plan_of_znode(&ck->fa->cl->zk.reassign);
	read_racks(ck);
	pattern_free(&ck->consent.pattern);
	ck->consent = (struct consent){ .accepts_loss = ck->fa->accepts_loss,
		.pattern = plan_accepted_new(&ck->fa->settings),
		.confirmed = ck->fa->confirmed };
	defaults_free(&ck->defaults);
	ck->defaults = defaults_new(ck->fa->cl);
	throttle_facts_read(&ck->throttles, ck->fa->cl);
	loads_read_pending(ck->loads, ck->fa->cl);
	ck->measured = rates_sample_time(ck->fa->cl);
	if (ck->measured > 0)
		loads_read_rates(ck->loads, ck->fa);
	ck->n_due = ck->n_rows;
	layout_free(&ck->next_layout);
	ck->next_layout = layout_new(ck->plan, ck->fa);
}

/* A partition of the layout costs much less than an entry. */
static void read_layout(struct plan_check *ck, size_t n_entries)
{
	enum { PARTITIONS_PER_ENTRY = 4 };
	size_t n = MIN(n_entries, SIZE_MAX / PARTITIONS_PER_ENTRY) * PARTITIONS_PER_ENTRY;

	if (!ck->next_layout || layout_work(ck->next_layout, n))
		return;
	layout_free(&ck->layout);
	ck->layout = ck->next_layout;
	ck->next_layout = NULL;
}

static void check_rows(struct plan_check *ck, size_t n_entries)
{
	for (; ck->n_due > 0 && n_entries > 0; ck->n_due--, n_entries--) {
		if (ck->next >= ck->n_rows)
			ck->next = 0;
		update_row(ck, ck->next++);
	}
}

bool plan_check_work(struct plan_check *ck, size_t n_entries)
{
	read_layout(ck, n_entries);
	check_rows(ck, n_entries);
	return ck->n_due > 0 || ck->next_layout;
}

void plan_check_finish_entries(struct plan_check *ck)
{
	check_rows(ck, SIZE_MAX);
}

void plan_check_all(struct plan_check *ck)
{
	plan_check_later(ck);
	plan_check_work(ck, SIZE_MAX);
}
