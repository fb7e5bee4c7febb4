/* SPDX-License-Identifier: Apache-2.0 */
/* The cluster, the selection and the plan that the tests of the goals work on. */
#ifndef TESTS_UNIT_CORE_GOAL_WORLD_H
#define TESTS_UNIT_CORE_GOAL_WORLD_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/str.h"
#include "core/goals/goal.h"
#include "tests/lib/fixture_plan.h"

static struct fixture_plan *fp;
static struct plan *plan;
static struct strset selection;
static struct replica_name replicas[2];
static size_t n_replicas;
static bool adds; /* to the last plan */

static inline int clean_up(void **state)
{
	(void)state;
	if (fp)
		fixture_plan_free(&fp);
	plan_free(&plan);
	strset_fini(&selection);
	n_replicas = 0;
	adds = false;
	return 0;
}

/* One letter per broker: its rack, or "-". Topic t gets the assignment. */
static inline void given(const char *racks, const char *assignment, int64_t bytes)
{
	static const char *const names[] = { "a", "b", "c" };

	fp = fixture_plan_new((int)strlen(racks));
	for (int i = 0; racks[i]; i++)
		fixture_plan_broker(fp, i + 1)->rack =
			racks[i] == '-' ? NULL : names[racks[i] - 'a'];
	fixture_plan_topic(fp, "t", assignment, bytes);
}

static inline struct fixture_partition *partition(int32_t id)
{
	return fixture_plan_partition(fp, "t", id);
}

static inline void make(enum goal_kind kind, const char *arg)
{
	struct goal goal;

	if (!adds) {
		plan_free(&plan);
		plan = plan_new();
	}
	plan->n_findings = 0;
	assert_true(goal_parse(&goal, kind, arg, plan->ar, NULL));
	goal.replicas = replicas;
	goal.n_replicas = n_replicas;
	goal.topics = selection.n ? &selection : NULL;
	goal_plan(plan, &goal, &(struct plan_facts){ .cl = fixture_plan_apply(fp) });
}

/* Entries as "t0=1,2/d2", then findings as "warning:kind". */
static inline void expect(enum goal_kind kind, const char *arg, const char *expected)
{
	struct strbuf text;

	make(kind, arg);
	strbuf_init(&text);
	for (size_t e = 0; e < plan->n; e++) {
		const struct plan_entry *entry = &plan->v[e];

		strbuf_printf(&text, " %.1s%d", entry->topic, entry->partition);
		for (size_t i = 0; i < entry->n_replicas; i++)
			strbuf_printf(&text, "%c%d%s", i ? ',' : '=', entry->replicas[i],
				plan_dir(entry, i) ? plan_dir(entry, i) : "");
	}
	for (size_t i = 0; i < plan->n_findings; i++)
		strbuf_printf(&text, " %s:%s", severity_name(plan->findings[i].severity),
			plan->findings[i].kind);
	assert_string_equal(text.s + 1, expected);
	strbuf_fini(&text);
}

/* How many entries have the broker among their first `n` replicas. */
static inline int entries_with(int32_t broker, size_t n)
{
	int count = 0;

	for (size_t i = 0; i < plan->n; i++)
		count += ids_has(plan->v[i].replicas, n, broker);
	return count;
}

static inline void set_sizes(const int64_t *bytes, int n)
{
	for (int i = 0; i < n; i++)
		partition(i)->bytes = bytes[i];
}

#define TEST(claim) cmocka_unit_test_teardown(claim, clean_up)

#endif
