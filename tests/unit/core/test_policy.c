/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "core/cluster/event.h"
#include "core/model/model.h"
#include "core/cluster/outcome.h"
#include "core/pattern/pattern.h"
#include "core/pattern/policy.h"
#include "tests/lib/unit.h"
#include "tests/lib/event_name.h"

static void protect(struct policy *po, const char *pattern)
{
	struct err err;

	err_init(&err);
	po->protected_topics = mem_realloc_array(po->protected_topics, po->n_protected + 1, sizeof(struct pattern *));
	po->protected_topics[po->n_protected] = pattern_new(pattern, &err);
	assert_non_null(po->protected_topics[po->n_protected]);
	po->n_protected++;
}

static bool is_protected(const struct policy *po, const char *topic)
{
	return policy_protection(po, topic, NULL) != PROTECTION_NONE;
}

/* Each name, and the names around it, against the pattern that the manual states. */
static void default_rules_protect_what_their_patterns_match(void **state)
{
	static const char *const names[] = {
		"connect-configs", "connect-offsets", "connect-status", "prod.connect-status", "prod_connect-offsets", "a-connect-configs", "a.b-c.connect-status",
		".connect-status", "xconnect-status", "connect-statuses", "connect-status.old", "connect-status-connect-status", "connect-", "connect-connect-status",
		"_schemas", "_schemas2", "a._schemas", "__schemas", "_confluent", "_confluent-metrics", "_confluent.support", "__confluent", "confluent", "_conflu",
		"mm2-offsets.a.internal", "mm2-.internal", "mm2-internal", "mm2.internal", "mm2-a.internal.b", "a.mm2-b.internal", "mm2-ainternal", "mm2-", "orders", "",
		"connect-cluster-configs", "my-connect-cluster-status", "mirrormaker2-cluster-offsets", "connect-cluster-events", "__msk_connect_status_a",
		"__amazon_msk_connect_configs_a_1", "__msk_connect_status", "__CruiseControlMetrics", "__KafkaCruiseControlPartitionMetricSamples",
		"strimzi.cruisecontrol.metrics", "strimzi.cruisecontrol",
	};
	static const char *const rules[] = { "(.*[._-])?connect-(configs|offsets|status)", "_schemas", "_confluent.*", "mm2-.*\\.internal",
		"(.*[._-])?(connect|mirrormaker2)-cluster-(configs|offsets|status)", "__(amazon_)?msk_connect_(configs|offsets|status)_.*",
		"__CruiseControlMetrics", "__KafkaCruiseControl.*", "strimzi\\.cruisecontrol\\..*", NULL };
	struct policy po;
	struct err err;

	(void)state;
	err_init(&err);
	policy_init(&po);
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		const char *rule, *expected = NULL;

		for (size_t k = 0; rules[k] != NULL; k++) {
			struct pattern *pn = pattern_new(rules[k], &err);

			assert_non_null(pn);
			if (pattern_test(pn, names[i], &err) == PATTERN_YES)
				expected = rules[k];
			pattern_free(&pn);
		}
		assert_int_equal(policy_protection(&po, names[i], &rule), expected != NULL ? PROTECTION_DEFAULT : PROTECTION_NONE);
		assert_true(expected != NULL ? strcmp(rule, expected) == 0 : rule == NULL);
	}
	po.no_default_protection = true;
	assert_false(is_protected(&po, "_schemas"));
	policy_fini(&po);
}

/* The profile adds to the default rules, and its word is the stronger one. */
static void a_profile_protects_beyond_the_default_rules(void **state)
{
	const char *rule;
	struct policy po;

	(void)state;
	policy_init(&po);
	protect(&po, "_sch.*");
	assert_int_equal(policy_protection(&po, "_schemas", &rule), PROTECTION_PROFILE);
	assert_string_equal(rule, "_sch.*");
	assert_int_equal(policy_protection(&po, "connect-status", &rule), PROTECTION_DEFAULT);
	policy_fini(&po);
}

static void by_default_nothing_may_be_changed(void **state)
{
	struct policy po;

	(void)state;
	policy_init(&po);
	assert_false(po.operate);
	assert_false(po.internal_by_hand || po.protected_by_hand);
	assert_int_equal(po.many_topics, 20);
	assert_int_equal(po.many_percent, 5);
	assert_int_equal(po.group_topics, 20);
	assert_false(is_protected(&po, "orders"));
	policy_fini(&po);
}

static void a_pattern_protects_whole_names(void **state)
{
	struct policy po;

	(void)state;
	policy_init(&po);
	protect(&po, "pay.*,ledger");
	protect(&po, "audit");
	assert_true(is_protected(&po, "payments"));
	assert_true(is_protected(&po, "ledger"));
	assert_true(is_protected(&po, "audit"));
	assert_false(is_protected(&po, "audit.copy"));
	assert_false(is_protected(&po, "ledgers"));
	policy_fini(&po);
}

/* A pattern that goes on for ever on this name. */
static void a_name_that_a_pattern_gives_up_on_counts_as_protected(void **state)
{
	struct policy po;
	char name[300];

	(void)state;
	policy_init(&po);
	protect(&po, "(a|aa)*(a|aa)*(a|aa)*(a|aa)*b");
	memset(name, 'a', sizeof(name) - 1);
	name[sizeof(name) - 1] = '\0';
	assert_true(is_protected(&po, name));
	assert_false(is_protected(&po, "orders"));
	policy_fini(&po);
}

static void an_outcome_goes_with_its_event_and_leaves_the_model_alone(void **state)
{
	struct model *md = model_new();
	struct outcome *oc = outcome_new(7, 2);
	struct event *ev;

	(void)state;
	oc->items[0].name = mem_strdup("orders");
	oc->items[1].name = mem_strdup("web");
	oc->items[1].code = OUTCOME_REFUSED;
	oc->items[1].text = mem_strdup("no permission");
	ev = event_outcome(oc, (mono_ms){ 5 }, (wall_ms){ 6 });
	assert_string_equal(event_kind_name(ev->kind), "outcome");
	model_apply(md, ev);
	assert_int_equal(model_changes(md).bits, 0);
	model_free(&md);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(by_default_nothing_may_be_changed),
		cmocka_unit_test(default_rules_protect_what_their_patterns_match),
		cmocka_unit_test(a_profile_protects_beyond_the_default_rules),
		cmocka_unit_test(a_pattern_protects_whole_names),
		cmocka_unit_test(a_name_that_a_pattern_gives_up_on_counts_as_protected),
		cmocka_unit_test(an_outcome_goes_with_its_event_and_leaves_the_model_alone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
