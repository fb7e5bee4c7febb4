/* SPDX-License-Identifier: Apache-2.0 */
/* The cluster and the plan that the tests of check and forecast start with. */
#ifndef TESTS_UNIT_CORE_PLAN_WORLD_H
#define TESTS_UNIT_CORE_PLAN_WORLD_H

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "tests/lib/fixture_plan.h"
#include "view/plans/forecast_text.h"

#define MB INT64_C(1000000)
#define CLAIM(name) static void name(void **state __attribute__((unused)))
#define WORLD_TEST(name) cmocka_unit_test_setup_teardown(name, world_setup, world_teardown)

static struct fixture_plan *fp;
static struct plan_facts facts;
static struct plan *plan;
static struct plan_check *check;
static struct arena *ar;

/* Brokers 1 to 4 with two log dirs of 1000 MB; "t" has two partitions of 100 MB in /d1. */
static inline int world_setup(void **state __attribute__((unused)))
{
	fp = fixture_plan_new(4);
	fixture_plan_dirs(fp, 2, 1000 * MB);
	fixture_plan_topic(fp, "t", "1,2 2,3", 100 * MB);
	facts = (struct plan_facts){ .cl = fixture_plan_apply(fp),
		.settings = { .throttle = MB, .dir_throttle = MB } };
	plan = plan_new();
	check = plan_check_new(plan, &facts);
	ar = arena_new(0);
	return 0;
}

static inline int world_teardown(void **state __attribute__((unused)))
{
	plan_check_free(&check);
	plan_free(&plan);
	fixture_plan_free(&fp);
	arena_free(&ar);
	return 0;
}

static inline void apply(void)
{
	fixture_plan_apply(fp);
	plan_check_all(check);
}

/* In "1,2/d2", the replica on broker 2 has the log dir "/d2". */
static inline struct plan_entry entry_of(const char *topic, int32_t partition, const char *list)
{
	int32_t *ids = arena_alloc(ar, (strlen(list) + 1) * sizeof(*ids));
	const char **dirs = arena_alloc(ar, (strlen(list) + 1) * sizeof(*dirs));
	uint16_t n = 0;

	for (char *end; *list; n++) {
		size_t length;

		ids[n] = (int32_t)strtol(list, &end, 10);
		length = strcspn(end, ",");
		dirs[n] = length ? arena_strndup(ar, end, length) : NULL;
		list = end + length + (end[length] == ',');
	}
	return (struct plan_entry){ topic, ids, dirs, .partition = partition, .n_replicas = n };
}

static inline void set(const char *topic, int32_t partition, const char *list)
{
	struct plan_entry entry = entry_of(topic, partition, list);

	plan_check_set(check, topic, partition, &entry);
}

static inline void configure(const char *entity, const char *key, const char *value)
{
	fixture_znode(fp->fx, arena_printf(ar, "/config/%s", entity),
		arena_printf(ar, "{\"version\":1,\"config\":{\"%s\":\"%s\"}}", key, value));
	plan_check_all(check);
}

static inline const char *joined(struct plan_lines lines)
{
	const char *text = "";

	for (size_t i = 0; i < lines.n; i++)
		text = arena_printf(ar, "%s%s\n", text, lines.v[i].text);
	return text;
}

#define assert_contains(text, part) assert_string_equal(strstr(text, part) ? (part) : (text), part)

#endif
