/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzzes the readers of plans and topics files, with jansson as the judge of what JSON is. */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/json.h"
#include "base/str.h"
#include "core/configs/configs.h"
#include "core/reassign/plan_facts.h"
#include "core/reassign/plan_json.h"
#include "core/reset/csv.h"
#include "core/reset/target.h"

const char *const fuzz_words[] = { "{", "}", "[", "]", ",", ":", "\"", "'", "\\", "\\u0000", "\r\n",
	"\n", "//", "/*", "*/", "#", "null", "-", "0", ".5", "2147483648", "\"topic\":", "\"any\"",
	"\"replicas\":[]", "\"partitions\":", "\xef\xbb\xbf", "\xe2\x80\x9d", "\xc2\xa0", "\xff",
	"Proposed partition reassignment configuration\n" };
const size_t fuzz_n_words = sizeof(fuzz_words) / sizeof(fuzz_words[0]);

static void check_findings(const struct plan *plan)
{
	for (size_t i = 0; i < plan->n_findings; i++) {
		const struct plan_finding *fi = &plan->findings[i];

		assert(fi->text[0] && (fi->column > 0 || str_same(fi->kind, "more-findings")));
	}
}

static void check_with_jansson(const struct plan *plan, const char *text, size_t n)
{
	json_t *top = json_read(text, n, NULL), *list = json_object_get(top, "partitions");

	assert(json_array_size(list) == plan->n);
	for (size_t i = 0; i < plan->n; i++) {
		json_t *object = json_array_get(list, i),
		       *ids = json_object_get(object, "replicas");
		const struct plan_entry *entry =
			plan_find(plan, json_string_value(json_object_get(object, "topic")),
				(int32_t)json_integer_value(json_object_get(object, "partition")));

		assert(entry && entry->n_replicas == json_array_size(ids));
		for (size_t k = 0; k < entry->n_replicas; k++)
			assert(entry->replicas[k] == json_integer_value(json_array_get(ids, k)));
	}
	json_decref(top);
}

static void check_round_trip(const struct plan *plan)
{
	struct plan *again = plan_new();
	struct strbuf first, second;

	strbuf_init(&first);
	strbuf_init(&second);
	plan_write(&first, plan, true);
	plan_read(again, first.s, first.len, PLAN_USE_NONE);
	plan_write(&second, again, true);
	assert(str_same(first.s, second.s));
	strbuf_fini(&first);
	strbuf_fini(&second);
	plan_free(&again);
}

static void fuzz_plan(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct plan *plan = plan_new();
	enum plan_text found = plan_read(plan, (const char *)bytes, n, (enum plan_use)way);

	assert(plan->n > 0 ? found == PLAN_TEXT_PLAN : plan_has_error(plan));
	check_findings(plan);
	check_round_trip(plan);
	if (plan->n_findings == 0)
		check_with_jansson(plan, (const char *)bytes, n);
	plan_free(&plan);
}

static void fuzz_topics(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct plan *plan = plan_new();
	struct strset topics = { 0 };
	bool is_ok = plan_read_topics(plan, (const char *)bytes, n, &topics);

	assert(plan->n == 0 && (!is_ok || topics.n > 0));
	check_findings(plan);
	strset_fini(&topics);
	plan_free(&plan);
}

static void fuzz_offsets(int which, size_t way, const uint8_t *data, size_t n)
{
	struct arena *ar = arena_new(0);
	const char *text = arena_strndup(ar, (const char *)data, n);
	struct reset_target target;
	struct reset_rows rows;
	struct err err = { 0 };

	if (reset_parse(text, (wall_ms){ INT64_C(1700000000000) }, &target, NULL))
		assert(target.kind == RESET_SHIFT || target.n >= 0);
	if (reset_read_csv(text, "billing", ar, &rows, &err))
		for (size_t i = 0; i < rows.n; i++)
			assert(rows.v[i].topic[0] && rows.v[i].partition >= 0 &&
				rows.v[i].offset >= 0);
	else
		fuzz_check_failure(&err);
	arena_free(&ar);
}

static void fuzz_edits(int which, size_t way, const uint8_t *data, size_t n)
{
	struct arena *ar = arena_new(0);
	const char *text = arena_strndup(ar, (const char *)data, n);
	struct config_edits edits;
	struct err err = { 0 };

	if (config_edits_parse(way ? NULL : text, way ? text : NULL, ar, &edits, &err))
		for (size_t i = 0; i < edits.n; i++)
			assert(edits.v[i].key[0] && !edits.v[i].value == (way == 1) &&
				!config_value_text(edits.v[i].key, edits.v[i].value, ar) ==
					(way == 1));
	else
		fuzz_check_failure(&err);
	arena_free(&ar);
}

static void fuzz_pacing(int which, size_t way, const uint8_t *data, size_t n)
{
	struct arena *ar = arena_new(0);
	struct plan_settings settings = { .throttle = 1, .timetable = "22:00-06:00=2" };
	const char **texts[] = { &settings.timetable, &settings.give_way, &settings.zone };
	const wall_ms now = { INT64_C(1700000000000) };
	struct err err = { 0 };

	*texts[way] = arena_strndup(ar, (const char *)data, n);
	if (plan_check_pacing(&settings, &err)) {
		struct timetable tt = plan_timetable(&settings, (wall_ms){ 0 });
		wall_ms next = timetable_next(&tt, now);

		assert(timetable_lowest(&tt) > 0 &&
			timetable_lowest(&tt) <= timetable_at(&tt, now)->rate);
		assert(!next.ms || timetable_at(&tt, next)->rate != timetable_at(&tt, now)->rate);
	} else {
		fuzz_check_failure(&err);
	}
	arena_free(&ar);
}

const char fuzz_corpus[] = "tests/fuzz/plans";

const struct fuzz_target fuzz_targets[] = {
	{ .name = "plan", .n_ways = PLAN_USE_PROPOSED + 1, .run = fuzz_plan },
	{ .name = "topics-to-move", .n_ways = 1, .run = fuzz_topics },
	{ .name = "offsets", .n_ways = 1, .run = fuzz_offsets },
	{ .name = "edits", .n_ways = 2, .run = fuzz_edits },
	{ .name = "pacing", .n_ways = 3, .run = fuzz_pacing },
};
const size_t fuzz_n_targets = sizeof(fuzz_targets) / sizeof(fuzz_targets[0]);
