/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/problems/under_cause.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

static const char *const causes[UNDER_CAUSES] = {
	[UNDER_BROKER_DOWN] = "down", [UNDER_MOVE_WAITS] = "move-waits", [UNDER_NO_LEADER] = "no-leader", [UNDER_DIR_OFFLINE] = "dir",
	[UNDER_SILENT] = "silent", [UNDER_THROTTLED] = "throttled", [UNDER_COPYING] = "copying", [UNDER_UNKNOWN] = "unknown",
	[UNDER_UNMEASURED] = "unmeasured",
};

/* All topics: "down 3: 2 of 2 partitions, 1 topics". */
static void assert_causes(const struct fixture *fx, const char *expected)
{
	const struct cluster *cl = fixture_cluster(fx);
	struct under_causes uc = { .n = 0 };
	struct strbuf out;

	strbuf_init(&out);
	for (size_t i = 0; i < cl->n_topics; i++)
		under_causes_add_topic(&uc, cl, cl->topics[i]);
	for (size_t i = 0; i < uc.n; i++) {
		const struct under_item *it = &uc.v[i];

		strbuf_printf(&out, "%s %d: %u of %u partitions, %u topics", causes[it->cause], it->broker, it->n_partitions,
			uc.n_partitions[it->cause], uc.n_topics[it->cause]);
		if (it->cause == UNDER_THROTTLED)
			strbuf_printf(&out, ", %lld/s by %d%s", (long long)it->rate, it->sides, it->is_needed ? ", needed" : "");
		if (it->cause == UNDER_THROTTLED || it->cause == UNDER_COPYING || it->cause == UNDER_UNMEASURED)
			strbuf_printf(&out, ", %lld%s to copy", (long long)it->bytes, it->has_all_bytes ? "" : "?");
		strbuf_putc(&out, '\n');
	}
	assert_string_equal(out.s, expected);
	strbuf_fini(&out);
	under_causes_fini(&uc);
}

#define BROKER(id) "/brokers/ids/" id "\t{\"host\":\"b" id ".example\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}\n"
#define STATE(topic, part, leader, isr) "/brokers/topics/" topic "/partitions/" part "/state\t{\"controller_epoch\":1,\"leader\":" leader \
	",\"version\":1,\"leader_epoch\":0,\"isr\":[" isr "]}\n"

/* Brokers 1 to 4; a on 1,2,3 and 2,3,1, b on 3,2. */
static struct fixture *cluster_of(const char *states)
{
	struct fixture *fx = fixture_new();
	struct strbuf text;

	strbuf_init(&text);
	strbuf_printf(&text, "%s%s", BROKER("1") BROKER("2") BROKER("3") BROKER("4")
		"/brokers/topics/a\t{\"version\":1,\"partitions\":{\"0\":[1,2,3],\"1\":[2,3,1]}}\n"
		"/brokers/topics/b\t{\"version\":1,\"partitions\":{\"0\":[3,2]}}\n", states);
	fixture_load_text(fx, text.s);
	strbuf_fini(&text);
	return fx;
}

static const char without_3[] = STATE("a", "0", "1", "1,2") STATE("a", "1", "2", "2,1") STATE("b", "0", "2", "2");

static void partitions_that_miss_one_broker_that_is_down_are_one_cause(void **state)
{
	struct fixture *fx = cluster_of(without_3);

	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "4", NULL });
	assert_causes(fx, "down 3: 3 of 3 partitions, 2 topics\n");
	fixture_free(&fx);
}

static void of_several_brokers_that_are_down_each_is_named(void **state)
{
	struct fixture *fx = cluster_of(STATE("a", "0", "1", "1") STATE("a", "1", "1", "1") STATE("b", "0", "3", "3,2"));

	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "4", NULL });
	/* Partition 0 of b has no live leader, and its ISR still says that all is in sync. */
	assert_causes(fx, "down 2: 2 of 2 partitions, 1 topics\ndown 3: 2 of 2 partitions, 1 topics\n");
	fixture_free(&fx);
}

static void without_a_leader_a_living_replica_waits_for_who_was_in_sync(void **state)
{
	struct fixture *fx = cluster_of(STATE("a", "0", "1", "1,2,3") STATE("a", "1", "2", "2,3,1") STATE("b", "0", "-1", "3"));

	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "4", NULL });
	assert_causes(fx, "down 3: 1 of 1 partitions, 1 topics\n");
	fixture_free(&fx);
}

static void a_move_whose_new_replica_is_complete_waits_for_the_dead_broker(void **state)
{
	struct fixture *fx = cluster_of(STATE("a", "0", "1", "1,2,3") STATE("a", "1", "2", "2,3,1") STATE("b", "0", "4", "4"));

	/* b goes from 3,1 to 3,4, and 3 died. */
	fixture_znode(fx, "/brokers/topics/b", "{\"version\":3,\"partitions\":{\"0\":[3,4,1]},\"adding_replicas\":{\"0\":[4]},\"removing_replicas\":{\"0\":[1]}}");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "4", NULL });
	fixture_znode(fx, "/brokers/topics/b/partitions/0/state", "{\"controller_epoch\":1,\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1]}");
	assert_causes(fx, "down 3: 1 of 1 partitions, 1 topics\n");
	fixture_znode(fx, "/brokers/topics/b/partitions/0/state", "{\"controller_epoch\":1,\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[1,4]}");
	assert_causes(fx, "move-waits 3: 1 of 1 partitions, 1 topics\n");
	fixture_free(&fx);
}

static void a_log_dir_that_is_offline_comes_before_a_throttle(void **state)
{
	struct fixture *fx = cluster_of(without_3);

	fixture_znode(fx, "/config/topics/b", "{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:3\"}}");
	fixture_znode(fx, "/config/brokers/3", "{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"1000\"}}");
	fixture_said(fx, "dir /d1\nholds a 0 size=40\nholds a 1 size=100\ndir /d2 error=56\ndisks 3\n"
		"dir /d1\nholds a 0 size=100\ndisks 1\ndir /d1\nholds a 1 size=100\ndisks 2\n");
	assert_causes(fx, "dir 3: 1 of 1 partitions, 1 topics\nunmeasured 3: 1 of 1 partitions, 1 topics, 60 to copy\nunknown 3: 1 of 1 partitions, 1 topics\n");
	fixture_free(&fx);
}

static void a_throttle_that_holds_a_replica_back_has_its_rate_and_what_is_left(void **state)
{
	struct fixture *fx = cluster_of(without_3);

	fixture_znode(fx, "/config/topics/a", "{\"version\":1,\"config\":{}}");
	fixture_znode(fx, "/config/topics/b", "{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:3\",\"leader.replication.throttled.replicas\":\"0:2\"}}");
	assert_causes(fx, "unknown 3: 3 of 3 partitions, 2 topics\n"); /* a list without a rate limits nothing */
	fixture_znode(fx, "/config/brokers/3", "{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"1000\"}}");
	assert_causes(fx, "throttled 3: 1 of 1 partitions, 1 topics, 1000/s by 2, 0? to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	fixture_said(fx, "dir /d1\nholds b 0 size=5000\ndisks 2\ndir /d1\nholds b 0 size=2000\ndisks 3\n");
	assert_causes(fx, "throttled 3: 1 of 1 partitions, 1 topics, 1000/s by 2, 3000 to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	/* The leader's side limits, too, and more; a rate of all brokers counts where a broker has none. */
	fixture_said(fx, "settings 1 inter.broker.protocol.version=3.9\nsettings 2 inter.broker.protocol.version=3.9\n"
		"settings 3 inter.broker.protocol.version=3.9\n");
	fixture_znode(fx, "/config/brokers/<default>", "{\"version\":1,\"config\":{\"leader.replication.throttled.rate\":\"10\"}}");
	assert_causes(fx, "throttled 3: 1 of 1 partitions, 1 topics, 10/s by 3, 3000 to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	/* It is no leftover where a move may be running: one that can't be read, or one that is there. */
	fixture_unreadable(fx, "/admin/reassign_partitions", "no permission to read it");
	assert_causes(fx, "throttled 3: 1 of 1 partitions, 1 topics, 10/s by 3, needed, 3000 to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	fixture_znode(fx, "/admin/reassign_partitions", "{\"version\":1,\"partitions\":[]}");
	assert_causes(fx, "throttled 3: 1 of 1 partitions, 1 topics, 10/s by 3, 3000 to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	fixture_znode(fx, "/brokers/topics/b", "{\"version\":3,\"partitions\":{\"0\":[4,3,2]},\"adding_replicas\":{\"0\":[4]},\"removing_replicas\":{}}");
	assert_causes(fx, "throttled 3: 1 of 1 partitions, 1 topics, 10/s by 3, needed, 3000 to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	fixture_free(&fx);
}

static void a_replica_that_does_not_grow_is_not_copying(void **state)
{
	struct fixture *fx = cluster_of(without_3);

	fixture_znode(fx, "/config/topics/b", "{\"version\":1,\"config\":{}}");
	fx->at += 30000;
	fixture_said(fx, "dir /d1\nholds b 0 size=5000\ndisks 2\ndir /d1\nholds b 0 size=1000 lag=-1\ndisks 3\n");
	assert_causes(fx, "unknown 3: 3 of 3 partitions, 2 topics\n");
	fixture_said(fx, "dir /d1\nholds b 0 size=2000\ndisks 3\n");
	assert_causes(fx, "copying 3: 1 of 1 partitions, 1 topics, 3000 to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	fixture_said(fx, "dir /d1\nholds b 0 size=2000\ndisks 3\n");
	assert_causes(fx, "unknown 3: 3 of 3 partitions, 2 topics\n");
	fixture_free(&fx);
}

static void growth_from_before_a_replica_dropped_out_is_no_copy(void **state)
{
	struct fixture *fx = cluster_of(STATE("a", "0", "1", "1,2,3") STATE("a", "1", "2", "2,3,1") STATE("b", "0", "2", "2,3"));

	fixture_said(fx, "dir /d1\nholds b 0 size=1000\ndisks 3\n");
	fixture_znode(fx, "/brokers/topics/b/partitions/0/state", "{\"controller_epoch\":1,\"leader\":2,\"leader_epoch\":1,\"isr\":[2]}");
	fixture_said(fx, "dir /d1\nholds b 0 size=5000\ndisks 2\ndir /d1\nholds b 0 size=2000\ndisks 3\n");
	assert_causes(fx, "unmeasured 3: 1 of 1 partitions, 1 topics, 3000 to copy\n");
	fixture_free(&fx);
}

static void a_config_that_cannot_be_read_leaves_the_cause_open(void **state)
{
	struct fixture *fx = cluster_of(without_3);

	fixture_said(fx, "dir /d1\nholds b 0 size=5000\ndisks 2\ndir /d1\nholds b 0 size=2000\ndisks 3\n");
	fixture_znode(fx, "/config/topics/b", "{\"version\":1,\"config\":{}}");
	assert_causes(fx, "unmeasured 3: 1 of 1 partitions, 1 topics, 3000 to copy\nunknown 3: 2 of 2 partitions, 1 topics\n");
	fixture_unreadable(fx, "/config/topics/b", "no permission to read it");
	assert_causes(fx, "unknown 3: 3 of 3 partitions, 2 topics\n");
	fixture_free(&fx);
}

static void a_broker_that_is_up_and_does_not_answer_is_the_cause(void **state)
{
	struct fixture *fx = cluster_of(without_3);

	fixture_said(fx, "link 1 up\nlink 2 up\nlink 3 failed refused\n");
	assert_causes(fx, "silent 3: 3 of 3 partitions, 2 topics\n");
	fixture_free(&fx);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(partitions_that_miss_one_broker_that_is_down_are_one_cause),
		cmocka_unit_test(of_several_brokers_that_are_down_each_is_named),
		cmocka_unit_test(without_a_leader_a_living_replica_waits_for_who_was_in_sync),
		cmocka_unit_test(a_move_whose_new_replica_is_complete_waits_for_the_dead_broker),
		cmocka_unit_test(a_log_dir_that_is_offline_comes_before_a_throttle),
		cmocka_unit_test(a_throttle_that_holds_a_replica_back_has_its_rate_and_what_is_left),
		cmocka_unit_test(a_replica_that_does_not_grow_is_not_copying),
		cmocka_unit_test(growth_from_before_a_replica_dropped_out_is_no_copy),
		cmocka_unit_test(a_config_that_cannot_be_read_leaves_the_cause_open),
		cmocka_unit_test(a_broker_that_is_up_and_does_not_answer_is_the_cause),
	};

	return cmocka_run_group_tests_name("core/problems/under_cause", tests, NULL, NULL);
}
