/* SPDX-License-Identifier: Apache-2.0 */
/* The event data-lost, and the harmless changes that resemble a loss. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/mem.h"
#include "core/timeline/causes.h"
#include "core/timeline/reconstruct.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/text/event_text.h"

#define UNCLEAN "t 0: unclean election of broker 2, records may be lost"
#define SHRANK(to) "t 0 shrank from 900 B to " to " B (only in-sync copy, broker 1)"

static struct fixture *fx;
static struct timeline tl;
static struct arena *ar;
static uint64_t position;
static int epoch;

/* `elections` have happened since the last answer. */
static void metadata(const char *brokers, int elections, const char *state)
{
	epoch += elections;
	fixture_said(fx,
		arena_printf(ar,
			"lives %s\nsays t 0 epoch=%d %s id=1 replicas=1,2,3\nmetadata 3 all "
			"controller=3\nreassigning 3\n",
			brokers, epoch, state));
}

static void disks(int size)
{
	fixture_said(fx, arena_printf(ar, "dir /d\nholds t 0 size=%d\ndisks 1\n", size));
}

static void eligible(int32_t replica, int32_t last_known)
{
	struct event *ev =
		event_of_broker(EV_ELIGIBLE, 3, NULL, (mono_ms){ fx->at }, fixture_now(fx));
	struct eligible_entry entry = { mem_strdup("t"), 0, epoch, { .is_known = true } };

	ids_push(&entry.eligible.replicas, replica);
	ids_push(&entry.eligible.last_known, last_known);
	ev->u.eligible = (struct eligible_list){ mem_dup(&entry, sizeof(entry)), 1 };
	model_apply(fx->md, ev);
}

static int begin(void **unused)
{
	fx = fixture_new();
	ar = arena_new(0);
	position = 0;
	model_set_mode(fx->md, MODE_BROKERS);
	metadata("1 2 3", 0, "leader=1 isr=1");
	fixture_said(fx, "topic-config t x=1\n");
	disks(900);
	return 0;
}

static int end(void **unused)
{
	fixture_free(&fx);
	arena_free(&ar);
	return 0;
}

/* Since the last call. */
static const char *losses(void)
{
	struct causes causes = { &tl, fx->world, .position = position };
	const char *text = "";

	causes_read(&causes, fixture_now(fx));
	causes_end(&causes);
	position = causes.position;
	for (size_t i = 0; i < tl.n; i++)
		if (tl.v[i]->ev.kind == TIMELINE_DATA_LOST)
			text = arena_printf(ar, "%s%s", text, event_text(&tl.v[i]->ev, ar));
	timeline_fini(&tl);
	return text;
}

static const char *elect_2(int elections)
{
	metadata("2 3", elections, "leader=2 isr=2");
	return losses();
}

static void a_leader_from_outside_the_isr_is_a_loss_unless_a_state_was_missed(void **unused)
{
	metadata("2 3", 1, "leader=-1 isr=1");
	assert_string_equal(elect_2(1), UNCLEAN);
	metadata("3", 1, "leader=-1 isr=2");
	assert_string_equal(elect_2(1), "");
	metadata("2 3", 2, "leader=-1 isr=1");
	assert_string_equal(elect_2(2), UNCLEAN);
	metadata("2 3", 2, "leader=-1 isr=1");
	metadata("1 2 3", 2, "leader=2 isr=1,2");
	metadata("2 3", 2, "leader=-1 isr=1");
	fx->at += 10000;
	assert_string_equal(elect_2(2), "");
}

static void reassigned(const char *replicas, const char *state)
{
	fixture_said(fx,
		arena_printf(ar,
			"lives 2 3 4 5\nsays t 0 epoch=%d %s id=1 replicas=%s\n"
			"metadata 3 all controller=3\nreassigning 3\n",
			++epoch, state, replicas));
}

static void a_replica_that_was_added_without_a_leader_empties_the_partition(void **unused)
{
	reassigned("1,2,3", "leader=-1 isr=1");
	reassigned("4,1,2,3", "leader=-1 isr=1");
	reassigned("4,1,2,3", "leader=4 isr=4");
	assert_string_equal(losses(), "t 0: emptied by the election of a new replica");
	/* The model holds a longer list back, until the list of moves is known not to have it. */
	for (int i = 0; i < 3; i++) {
		reassigned("5,4,1,2,3", "leader=4 isr=4");
		fx->at += 60000;
	}
	assert_int_equal(cluster_partition_find(fixture_cluster(fx), "t", 0)->n_replicas, 5);
	reassigned("5,4,1,2,3", "leader=-1 isr=4");
	reassigned("5,4,1,2,3", "leader=5 isr=5");
	assert_string_equal(losses(), "t 0: unclean election of broker 5, records may be lost");
}

static void an_emptied_partition_is_known_before_its_move_is_listed(void **unused)
{
	reassigned("1,2,3", "leader=-1 isr=1");
	reassigned("4,1,2,3", "leader=4 isr=4");
	assert_string_equal(losses(), "t 0: emptied by the election of a new replica");
}

static void an_eligible_or_last_known_leader_is_no_loss(void **unused)
{
	for (int i = 0; i < 4; i++) {
		metadata("3", 1, "leader=-1");
		if (i > 0)
			eligible(i == 1 ? 2 : 1, i == 2 ? 2 : 1);
		assert_string_equal(elect_2(1), i == 3 ? UNCLEAN : "");
	}
}

static void an_election_is_a_loss_also_if_the_poll_of_eligible_replicas_sees_it_first(void **unused)
{
	metadata("2 3", 1, "leader=-1");
	eligible(1, 1);
	epoch++;
	eligible(2, 2);
	assert_string_equal(elect_2(0), UNCLEAN);
}

static void a_polled_failover_is_unclean_only_if_the_topic_allows_that(void **unused)
{
	assert_string_equal(elect_2(1), "");
	metadata("1 2 3", 2, "leader=1 isr=1");
	fixture_said(fx, "topic-config t unclean.leader.election.enable=true\n");
	assert_string_equal(elect_2(1), UNCLEAN);
	metadata("1 2 3", 1, "leader=1 isr=1,2");
	metadata("1 2 3 4", 1, "leader=4 isr=4 replicas=4");
	assert_string_equal(losses(), "");
}

static void an_unclean_election_in_a_gap_is_reconstructed(void **unused)
{
	for (int32_t replica = 1; replica <= 2; replica++) {
		struct timeline_gap gap = { .from = fixture_now(fx) };
		struct strbuf text;

		metadata("2 3", 1, "leader=-1");
		eligible(replica, 1);
		strbuf_init(&text);
		saved_state_write(fixture_cluster(fx), NULL, gap.from, &text);
		assert_true(saved_state_read(&gap.before, &text, NULL));
		strbuf_fini(&text);
		elect_2(1);
		gap.to = fixture_now(fx);
		reconstruct_gap(&tl, fx->world, &gap);
		saved_state_fini(&gap.before);
		assert_int_equal(str_starts(losses(), UNCLEAN " (reconstructed"), replica == 1);
	}
}

static void restart_1(const char *state)
{
	metadata("2 3", 1, "leader=-1 isr=1");
	metadata("1 2 3", 2, state);
}

static const char *return_with(int size)
{
	disks(900);
	restart_1("leader=1 isr=1");
	disks(size);
	return losses();
}

static void an_only_copy_that_returns_much_shorter_is_a_loss(void **unused)
{
	assert_string_equal(return_with(900), "");
	assert_string_equal(return_with(800), "");
	assert_string_equal(return_with(450), SHRANK("450"));
	assert_string_equal(return_with(0), SHRANK("0"));
}

static void a_failed_disk_is_a_loss_once_it_returns_empty(void **unused)
{
	restart_1("leader=-1 isr=1");
	fixture_said(fx, "dir /d error=56\ndisks 1\n");
	assert_string_equal(losses(), "");
	restart_1("leader=1 isr=1");
	fixture_said(fx, "dir /d\ndisks 1\n");
	disks(0);
	assert_string_equal(losses(), SHRANK("0"));
}

static void retention_and_compaction_are_no_loss(void **unused)
{
	static const char *const configs[] = { "topic-config t retention.ms=60000\n",
		"topic-config t retention.bytes=100\n", "topic-config t local.retention.ms=1000\n",
		"topic-config t x=1\nsettings 1 log.retention.minutes=5\n",
		"topic-config t cleanup.policy=compact\n" };

	for (size_t i = 0; i < sizeof(configs) / sizeof(*configs); i++) {
		fixture_said(fx, configs[i]);
		assert_string_equal(return_with(100), "");
	}
	assert_string_equal(return_with(0), SHRANK("0"));
}

static void a_log_that_also_shrinks_on_a_running_broker_is_no_loss(void **unused)
{
	disks(0);
	assert_string_equal(return_with(0), "");
}

static void a_size_from_long_after_the_start_is_no_loss(void **unused)
{
	restart_1("leader=1 isr=1");
	fx->at += 30000;
	disks(0);
	assert_string_equal(losses(), "");
}

static void a_follower_a_moved_replica_or_a_recreated_topic_is_no_loss(void **unused)
{
	static const char *const states[] = { "leader=2 isr=2", "leader=2 isr=2 replicas=2,3",
		"leader=1 isr=1 id=2" };

	for (size_t i = 0; i < sizeof(states) / sizeof(*states); i++) {
		disks(900);
		restart_1(states[i]);
		disks(0);
		assert_string_equal(losses(), "");
	}
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_leader_from_outside_the_isr_is_a_loss_unless_a_state_was_missed),
		TEST(a_replica_that_was_added_without_a_leader_empties_the_partition),
		TEST(an_emptied_partition_is_known_before_its_move_is_listed),
		TEST(an_eligible_or_last_known_leader_is_no_loss),
		TEST(an_election_is_a_loss_also_if_the_poll_of_eligible_replicas_sees_it_first),
		TEST(a_polled_failover_is_unclean_only_if_the_topic_allows_that),
		TEST(an_unclean_election_in_a_gap_is_reconstructed),
		TEST(an_only_copy_that_returns_much_shorter_is_a_loss),
		TEST(a_failed_disk_is_a_loss_once_it_returns_empty),
		TEST(retention_and_compaction_are_no_loss),
		TEST(a_log_that_also_shrinks_on_a_running_broker_is_no_loss),
		TEST(a_size_from_long_after_the_start_is_no_loss),
		TEST(a_follower_a_moved_replica_or_a_recreated_topic_is_no_loss),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
