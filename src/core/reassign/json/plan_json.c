/* SPDX-License-Identifier: Apache-2.0 */
/* Reads plans and topics-to-move files. */
#include "core/reassign/plan_json.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/secret.h"
#include "base/typed.h"
#include "core/reassign/plan_goal.h"
#include "plan_json_paste.h"
#include "plan_json_reader.h"

enum { TOP_VERSION, TOP_PARTITIONS, TOP_TOPICS, TOP_GOAL, TOP_THROTTLE, TOP_DIR_THROTTLE };
static const char *const top_names[] = { "version", "partitions", "topics", "goal", "throttle",
	"log_dir_throttle", NULL };

enum { TOPIC, PARTITION, REPLICAS, LOG_DIRS, FROM, OBSERVERS };
static const char *const entry_names[] = { "topic", "partition", "replicas", "log_dirs", "from",
	"observers", NULL };
static const char *const topic_names[] = { "topic", NULL };

/* What differs between the two kinds of files. */
struct format {
	int list, other_list; /* TOP_* */
	const char *list_name, *example, *if_other;
	/* Appends the next member of the list to `into`, unless the member is unusable. */
	void (*read_member)(struct plan_reader *rd, struct plan *into, struct arena *ar);
};

static struct text_place place_of(const struct plan_entry *entry)
{
	return (struct text_place){ entry->line, entry->column };
}

static struct plan_entry entry_at(struct text_place place)
{
	return (struct plan_entry){ .partition = -1, .line = place.line, .column = place.column };
}

/* Fields come in any order, so an entry's errors get their partition afterwards. */
static void name_errors(struct plan *plan, size_t first, const struct plan_entry *entry)
{
	for (size_t i = first; entry->topic && i < plan->n_findings; i++) {
		if (plan->findings[i].severity != SEVERITY_ERROR)
			continue;
		plan->findings[i].topic = arena_strdup(plan->ar, entry->topic);
		plan->findings[i].partition = entry->partition;
	}
}

/* Returns the number of ids, or -1 after an error. */
static int read_ids(struct plan_reader *rd, const char *what, int32_t ids[REPLICAS_MAX])
{
	struct walk_value list;
	bool is_ok = true;

	if (!reader_value(rd, WALK_LIST, what, &list))
		return -1;
	while (json_walk_next(&rd->wk, &list)) {
		int32_t id = reader_number(rd, "A broker id");

		is_ok &= id >= 0 && list.n <= REPLICAS_MAX;
		if (is_ok)
			ids[list.n - 1] = id;
	}
	if (list.n > REPLICAS_MAX)
		reader_report(rd, list.place, SEVERITY_ERROR, "too-long",
			"%s has more than %d brokers.", what, REPLICAS_MAX);
	return is_ok ? (int)list.n : -1;
}

static struct walk_value read_dirs(
	struct plan_reader *rd, const char *dirs[REPLICAS_MAX], struct arena *ar)
{
	struct walk_value list;

	if (!reader_value(rd, WALK_LIST, "\"log_dirs\"", &list))
		return list;
	while (json_walk_next(&rd->wk, &list)) {
		const char *dir;

		if (list.n > REPLICAS_MAX) {
			reader_skip(rd);
			continue;
		}
		dir = reader_string(rd, "A log dir", SEVERITY_WARNING, ar);
		dirs[list.n - 1] = str_same(dir, "any") ? NULL : dir;
	}
	return list;
}

static bool dirs_fit(struct plan_reader *rd, struct walk_value dirs, int n_replicas)
{
	if (dirs.kind != WALK_LIST || n_replicas < 0)
		return false;
	if (dirs.n != n_replicas)
		reader_report(rd, dirs.place, SEVERITY_ERROR, "log-dirs-length",
			"\"replicas\" has length %d, but \"log_dirs\" has length %lld. Write a "
			"path or \"any\" for each replica.",
			n_replicas, (long long)dirs.n);
	return dirs.n == n_replicas;
}

/* A field of Confluent Server. Kafka's API has no place for it. */
static void read_observers(struct plan_reader *rd)
{
	struct text_place place = rd->wk.field_place;
	int32_t ids[REPLICAS_MAX];

	if (read_ids(rd, "\"observers\"", ids) > 0)
		reader_report(rd, place, SEVERITY_ERROR, "observers",
			"kafops can't assign observers. They would become ordinary replicas, and "
			"producers with acks=all would wait for them. Run this plan with "
			"Confluent's tool.");
}

static void read_entry(struct plan_reader *rd, struct plan *into, struct arena *ar)
{
	struct reader_object object = { .names = entry_names };
	int32_t replicas[REPLICAS_MAX], from[REPLICAS_MAX];
	const char *dirs[REPLICAS_MAX];
	struct walk_value dir_list = { 0 };
	size_t first_finding = rd->plan->n_findings;
	int n_replicas = -1, n_from = -1;
	struct plan_entry entry;

	if (!reader_value(rd, WALK_OBJECT, "An entry of \"partitions\"", &object.value))
		return;
	entry = entry_at(object.value.place);
	while (reader_next_field(rd, &object)) {
		if (object.field == TOPIC)
			entry.topic = reader_string(rd, "\"topic\"", SEVERITY_ERROR, ar);
		else if (object.field == PARTITION)
			entry.partition = reader_number(rd, "\"partition\"");
		else if (object.field == REPLICAS)
			n_replicas = read_ids(rd, "\"replicas\"", replicas);
		else if (object.field == LOG_DIRS)
			dir_list = read_dirs(rd, dirs, ar);
		else if (object.field == OBSERVERS)
			read_observers(rd);
		else
			n_from = read_ids(rd, "\"from\"", from);
	}
	for (int field = TOPIC; field <= REPLICAS; field++)
		reader_require(rd, &object, field);
	if (n_from == 0)
		reader_report(rd, object.value.place, SEVERITY_ERROR, "empty-replicas",
			"\"from\" is empty. List the replicas that the plan was made for, or "
			"remove the field.");
	entry.dirs = dirs_fit(rd, dir_list, n_replicas) ? dirs : NULL;
	name_errors(rd->plan, first_finding, &entry);
	if (!entry.topic || entry.partition < 0 || n_replicas < 0)
		return;
	entry.replicas = replicas;
	entry.n_replicas = (uint16_t)n_replicas;
	entry.from = from;
	entry.n_from = n_from > 0 ? (uint16_t)n_from : 0;
	plan_append(into, &entry);
}

/* A topic becomes an entry without a partition. */
static void read_topic(struct plan_reader *rd, struct plan *into, struct arena *ar)
{
	struct reader_object object = { .names = topic_names };
	struct plan_entry entry;

	if (!reader_value(rd, WALK_OBJECT, "An entry such as {\"topic\":\"NAME\"}", &object.value))
		return;
	entry = entry_at(object.value.place);
	while (reader_next_field(rd, &object))
		entry.topic = reader_string(rd, "\"topic\"", SEVERITY_ERROR, ar);
	reader_require(rd, &object, TOPIC);
	if (entry.topic)
		plan_append(into, &entry);
}

static int by_partition_then_place(const void *a, const void *b)
{
	const struct plan_entry *x = a, *y = b;
	int order = plan_entry_cmp(x, y);

	if (order != 0)
		return order;
	return x->line != y->line ? (int)x->line - (int)y->line : (int)x->column - (int)y->column;
}

static void report_duplicate(
	struct plan_reader *rd, const struct plan_entry *first, const struct plan_entry *again)
{
	size_t first_finding = rd->plan->n_findings;
	bool is_topic = first->partition < 0;

	reader_report(rd, place_of(again), SEVERITY_ERROR,
		is_topic ? "duplicate-topic" : "duplicate-partition",
		"%s%s is listed twice, first at line %u, column %u. Remove one entry.",
		is_topic ? "Topic " : "The partition", is_topic ? first->topic : "", first->line,
		first->column);
	name_errors(rd->plan, first_finding, again);
}

static void sort_and_drop_duplicates(struct plan_reader *rd, struct plan *plan)
{
	size_t last = 0;

	if (plan->n == 0)
		return;
	qsort(plan->v, plan->n, sizeof(*plan->v), by_partition_then_place);
	for (size_t i = 1; i < plan->n; i++) {
		if (plan_entry_cmp(&plan->v[last], &plan->v[i]) == 0)
			report_duplicate(rd, &plan->v[last], &plan->v[i]);
		else
			plan->v[++last] = plan->v[i];
	}
	plan->n = last + 1;
}

static void read_list(struct plan_reader *rd, const struct format *format, struct plan *into)
{
	struct walk_value list;
	struct arena *ar;

	if (!reader_value(rd, WALK_LIST, format->list_name, &list))
		return;
	ar = arena_new(0);
	while (json_walk_next(&rd->wk, &list)) {
		format->read_member(rd, into, ar);
		arena_clear(ar);
	}
	arena_free(&ar);
	if (list.n == 0)
		reader_report(rd, list.place, SEVERITY_ERROR, "empty-list",
			"The list %s is empty, so there is nothing to do.", format->list_name);
	sort_and_drop_duplicates(rd, into);
}

static void read_version(struct plan_reader *rd)
{
	struct walk_value version;

	if (reader_value(rd, WALK_INTEGER, "\"version\"", &version) && version.n != 1)
		reader_report(rd, version.place, SEVERITY_ERROR, "unknown-version",
			"Version %lld is unknown; only version 1 is supported. The field is the "
			"version of the format and doesn't count edits. Write \"version\":1.",
			(long long)version.n);
}

static int64_t read_rate(struct plan_reader *rd)
{
	struct walk_value rate;

	if (!reader_value(rd, WALK_INTEGER, "A throttle", &rate))
		return 0;
	if (rate.n <= 0)
		reader_report(rd, rate.place, SEVERITY_ERROR, "invalid-throttle",
			"A throttle must be above 0 bytes per second. For no throttle, remove the "
			"field.");
	return rate.n > 0 ? rate.n : 0;
}

/* Returns PLAN_TEXT_PLAN for the wanted format, and PLAN_TEXT_TOPICS for the other one. */
static enum plan_text read_top(
	struct plan_reader *rd, const struct format *format, struct plan *into)
{
	struct reader_object top = { json_walk_value(&rd->wk), .names = top_names };
	struct text_place other = { 0 };

	while (top.value.kind == WALK_OBJECT && reader_next_field(rd, &top)) {
		if (top.field == TOP_VERSION) {
			read_version(rd);
		} else if (top.field == TOP_GOAL) {
			into->goal = plan_goal_read(
				reader_string(rd, "\"goal\"", SEVERITY_WARNING, into->ar),
				into->ar);
		} else if (top.field == TOP_THROTTLE) {
			into->throttle = read_rate(rd);
		} else if (top.field == TOP_DIR_THROTTLE) {
			into->dir_throttle = read_rate(rd);
		} else if (top.field == format->list) {
			read_list(rd, format, into);
		} else {
			other = rd->wk.field_place;
			reader_skip(rd);
		}
	}
	if (top.seen & 1U << format->list) {
		if (other.line)
			reader_report(rd, other, SEVERITY_WARNING, "unknown-field",
				"The field \"%s\" is ignored.", top_names[format->other_list]);
		return PLAN_TEXT_PLAN;
	}
	if (other.line) {
		reader_report(rd, other, SEVERITY_ERROR, "wrong-file", "%s", format->if_other);
		return PLAN_TEXT_TOPICS;
	}
	reader_report(rd, top.value.place, SEVERITY_ERROR,
		top.value.kind == WALK_LIST ? "wrong-type" : "missing-field",
		"Expected an object with the field %s%s: %s", format->list_name,
		top.value.kind == WALK_LIST ? ", not a list" : "", format->example);
	return PLAN_TEXT_UNREADABLE;
}

/* Findings go to `plan`, and entries to `into`. */
static enum plan_text read_text(struct plan *plan, const char *text, size_t n, enum plan_use use,
	const struct format *format, struct plan *into)
{
	enum plan_text found = PLAN_TEXT_UNREADABLE;
	struct plan_reader rd;
	struct secret decoded = { 0 };
	bool has_bom = typed_decode(text, n, &decoded);

	reader_init(&rd, plan, secret_reveal(&decoded), decoded.n);
	if (has_bom)
		reader_report(&rd, json_walk_place(&rd.wk), SEVERITY_WARNING, "byte-order-mark",
			"The file begins with a byte order mark (BOM). kafops reads it, but "
			"Kafka's tool needs plain UTF-8.");
	const char *nul = memchr(rd.wk.at, '\0', decoded.n);

	if (nul) {
		rd.wk.at = nul;
		reader_report(&rd, json_walk_place(&rd.wk), SEVERITY_ERROR, "encoding",
			"Found a NUL byte. The file is damaged, or in UTF-16. Save it as UTF-8.");
	} else {
		found = plan_paste_find(plan, &rd.wk, use, format->example);
	}
	rd.is_not_json = found == PLAN_TEXT_PLAN && plan_has_error(plan);
	if (found == PLAN_TEXT_PLAN)
		found = read_top(&rd, format, into);
	if (rd.is_not_json)
		found = PLAN_TEXT_UNREADABLE;
	if (found != PLAN_TEXT_PLAN) {
		into->n = 0;
		into->goal = (struct plan_goal){ 0 };
		into->throttle = into->dir_throttle = 0;
	}
	reader_fini(&rd);
	secret_fini(&decoded);
	return found;
}

enum plan_text plan_read(struct plan *plan, const char *text, size_t n, enum plan_use use)
{
	static const struct format format = {
		.list = TOP_PARTITIONS,
		.other_list = TOP_TOPICS,
		.list_name = "\"partitions\"",
		.example = "{\"partitions\":[{\"topic\":\"NAME\",\"partition\":0,\"replicas\":[1,2]"
			   "}]}",
		.if_other = "This file lists \"topics\" to move, so it isn't a plan. Generate a "
			    "plan from it with --topics-to-move-json-file and --broker-list.",
		.read_member = read_entry,
	};

	return read_text(plan, text, n, use, &format, plan);
}

bool plan_read_topics(struct plan *plan, const char *text, size_t n, struct strset *topics)
{
	static const struct format format = {
		.list = TOP_TOPICS,
		.other_list = TOP_PARTITIONS,
		.list_name = "\"topics\"",
		.example = "{\"topics\":[{\"topic\":\"NAME\"}]}",
		.if_other = "This file is a plan, not a list of topics to move. Check it with "
			    "--reassignment-json-file.",
		.read_member = read_topic,
	};
	struct plan *list = plan_new();
	const char **names;

	read_text(plan, text, n, PLAN_USE_PROPOSED, &format, list);
	names = arena_alloc(list->ar, (list->n + 1) * sizeof(*names));
	for (size_t i = 0; i < list->n; i++)
		names[i] = list->v[i].topic;
	strset_fill(topics, names, list->n);
	plan_free(&list);
	return !plan_has_error(plan);
}
