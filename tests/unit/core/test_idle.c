/* SPDX-License-Identifier: Apache-2.0 */
/* The work that kafops skips while nothing changes, and what it must still notice. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/mem.h"
#include "core/cluster/polls.h"
#include "core/cluster/unlisted.h"
#include "core/problems/problems.h"
#include "core/throttles/throttle.h"
#include "core/traffic/step.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define BROKER "{\"host\":\"b\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}"
#define STATE_PATH "/brokers/topics/a/partitions/0/state"
#define STATE(isr) \
	"{\"controller_epoch\":1,\"leader\":1,\"version\":1,\"leader_epoch\":1,\"isr\":[" isr "]}"
#define CONFIG(key, value) "{\"version\":1,\"config\":{\"" key "\":\"" value "\"}}"

static const char tree[] = "/brokers/ids/1\t" BROKER "\n"
			   "/brokers/ids/2\t" BROKER "\n"
			   "/controller\t{\"version\":1,\"brokerid\":1,\"timestamp\":\"1\"}\n"
			   "/controller_epoch\t1\n"
			   "/admin/delete_topics\t\n"
			   "/brokers/topics/a\t{\"version\":1,\"partitions\":{\"0\":[1,2]}}\n"
			   "/brokers/topics/a/partitions/0/state\t" STATE("1,2") "\n";
static const char usual_answers[] = "link 1 up\ndir /d\nholds a 0 size=5\ndisks 1\nreassigning 1\n";

static struct fixture *healthy(void)
{
	struct fixture *fx = fixture_new();

	fixture_load_text(fx, tree);
	fixture_said(fx, usual_answers);
	return fx;
}

static int64_t quiet_from(const struct fixture *fx)
{
	return cluster_quiet_from(fixture_cluster(fx)).ms;
}

static void a_cluster_stays_quiet_while_only_sizes_change(void **state)
{
	struct fixture *fx = healthy();

	fixture_said(fx, "dir /d\nholds a 0 size=9\ndisks 1\n");
	assert_int_equal(cluster_topic_find(fixture_cluster(fx), "a")->size_bytes, 9);
	assert_int_equal(quiet_from(fx), 1);
	fixture_free(&fx);
}

static void a_cluster_is_quiet_only_a_while_after_its_last_problem(void **state)
{
	struct fixture *fx = healthy();

	fixture_znode(fx, STATE_PATH, STATE("1"));
	assert_int_equal(quiet_from(fx), 0);
	fixture_znode(fx, STATE_PATH, STATE("1,2"));
	assert_in_range(quiet_from(fx) - fx->at, 10000, 20001);
	fixture_new_epoch(fx);
	assert_int_equal(quiet_from(fx), 0);
	fixture_free(&fx);
}

static void offline_dirs_orphans_and_future_replicas_are_not_quiet(void **state)
{
	static const char *const answers[] = {
		"dir /d\nholds a 0 size=5\ndir /e error=56\ndisks 1\n",
		"dir /d\nholds a 7 size=5\ndisks 1\n",
		"dir /d\nholds a 0 size=5\ndir /e\nholds a 0 size=1 future\ndisks 1\n",
	};
	struct fixture *fx = healthy();

	for (size_t i = 0; i < sizeof(answers) / sizeof(*answers); i++) {
		for (int repeat = 0; repeat < 2; repeat++) {
			fixture_said(fx, answers[i]);
			assert_int_equal(quiet_from(fx), 0);
		}
		fixture_said(fx, usual_answers);
		assert_int_equal(quiet_from(fx), 1);
	}
	fixture_free(&fx);
}

static void brokers_that_disagree_with_zookeeper_are_queried_again_as_usual(void **state)
{
	static const char *const answers[] = {
		"says a 0 leader=2 replicas=1,2 isr=1,2\nmetadata 1 all controller=1\n",
		"says other 0 leader=1 replicas=1 isr=1\nmetadata 1 some controller=1\n",
		"metadata 2 some controller=2\n",
		"metadata 1 all controller=1\n",
	};

	for (size_t i = 0; i < sizeof(answers) / sizeof(*answers); i++) {
		struct fixture *fx = healthy();

		fixture_said(fx,
			"says a 0 leader=1 replicas=1,2 isr=1,2\nmetadata 1 all controller=1\n");
		assert_int_equal(quiet_from(fx), 1);
		fixture_said(fx, answers[i]);
		assert_true(quiet_from(fx) == 0 || quiet_from(fx) > fx->at);
		fixture_free(&fx);
	}
}

static void only_a_changed_znode_starts_a_search_for_the_first_throttle(void **state)
{
	struct fixture *fx = healthy();
	struct throttles_memo memo = { 0 };

	assert_int_equal(throttles_memo_of(&memo, fixture_cluster(fx))->n, 0);
	fixture_said(fx, usual_answers);
	assert_int_equal(throttles_memo_of(&memo, fixture_cluster(fx))->n, 0);
	assert_int_equal(memo.n_made, 1);
	fixture_znode(fx, "/config/topics/a", CONFIG("leader.replication.throttled.replicas", "*"));
	assert_int_equal(throttles_memo_of(&memo, fixture_cluster(fx))->n, 1);
	throttles_fini(&memo.th);
	fixture_free(&fx);
}

#define TOPIC_A "says a 0 leader=1 replicas=1,2 isr=1,2\n"
#define TOPIC_B "says b 0 leader=1 replicas=1,2 isr=1,2\n"
#define METADATA "metadata 1 all controller=1 cluster=c\n"

static struct fixture *without_zookeeper(void)
{
	struct fixture *fx = fixture_new();

	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, "link 1 up\nlives 1 2\n" TOPIC_A TOPIC_B METADATA);
	fixture_said(fx, usual_answers);
	return fx;
}

static void unknown_configs_start_no_search_for_throttles_but_stay_counted(void **state)
{
	struct fixture *fx = without_zookeeper();
	const struct cluster *cl = fixture_cluster(fx);
	struct throttles_memo memo = { 0 };

	assert_int_equal(throttles_memo_of(&memo, cl)->n_unread, 4);
	fixture_said(fx, usual_answers);
	assert_int_equal(throttles_memo_of(&memo, cl)->n_unread, 4);
	assert_int_equal(memo.n_made, 1);
	fixture_said(fx, "lives 1\n" TOPIC_A TOPIC_B METADATA);
	assert_int_equal(throttles_memo_of(&memo, cl)->n_unread, 3);
	fixture_said(fx, "topic-config a retention.ms=1\n");
	assert_int_equal(throttles_memo_of(&memo, cl)->n_unread, 2);
	throttles_fini(&memo.th);
	fixture_free(&fx);
}

static void a_replica_is_unlisted_only_while_metadata_omits_its_topic(void **state)
{
	struct fixture *fx = without_zookeeper();
	const struct cluster *cl = fixture_cluster(fx);

	assert_int_equal(unlisted_total(cl), 0);
	fixture_said(fx, "lives 1 2\n" TOPIC_B METADATA);
	assert_int_equal(unlisted_total(cl), 1);
	fixture_said(fx, "lives 1 2\n" TOPIC_A TOPIC_B METADATA);
	assert_int_equal(unlisted_total(cl), 0);
	fixture_said(fx, "dir /d\nholds hidden 0 size=5\ndisks 1\n");
	assert_int_equal(unlisted_total(cl), 1);
	fixture_free(&fx);
}

static void refuse_config(struct fixture *fx, const char *topic)
{
	struct topic_config config = { .topic = mem_strdup(topic), .why = mem_strdup("forbidden") };
	struct event *ev =
		event_of_broker(EV_TOPIC_CONFIGS, 1, NULL, (mono_ms){ fx->at }, fixture_now(fx));

	ev->u.topic_configs.v = mem_dup(&config, sizeof(config));
	ev->u.topic_configs.n = 1;
	model_apply(fx->md, ev);
}

static void a_refused_config_counts_until_it_is_read_or_its_topic_is_deleted(void **state)
{
	struct fixture *fx = without_zookeeper();
	const struct cluster *cl = fixture_cluster(fx);

	refuse_config(fx, "a");
	refuse_config(fx, "a");
	refuse_config(fx, "b");
	assert_int_equal(cl->n_configs_refused, 2);
	fixture_said(fx, "topic-config a retention.ms=1\n");
	assert_string_equal(poll_refusal(cl, POLL_TOPIC_CONFIGS), "forbidden");
	fixture_said(fx, "lives 1 2\n" TOPIC_A METADATA);
	assert_int_equal(cl->n_configs_refused, 0);
	fixture_free(&fx);
}

/* Brokers 0, 3 and 4 are unknown. */
static void a_step_is_sorted_without_repeats_from_any_order(void **state)
{
	enum { BROKERS = 5, PARTITIONS = 3, PER_BROKER = TRAFFIC_KINDS * PARTITIONS };
	enum { SUBJECTS = BROKERS * PER_BROKER, PRIME = 101 };
	struct fixture *fx = healthy();
	struct next_step ns = step_begin(fixture_cluster(fx), NULL);

	for (int i = 0; i < 2 * SUBJECTS; i++) {
		int place = i * PRIME % SUBJECTS;
		struct traffic_subject subject = { .broker = place / PER_BROKER,
			.kind = (enum traffic_kind)(place % PER_BROKER / PARTITIONS),
			.name = "a",
			.partition = place % PARTITIONS };

		step_add(&ns, subject);
	}
	struct traffic_step *step = step_end(&ns);

	assert_int_equal(step->n, SUBJECTS);
	for (int i = 0; i < SUBJECTS; i++) {
		assert_int_equal(step->v[i].broker, i / PER_BROKER);
		assert_int_equal(step->v[i].kind, i % PER_BROKER / PARTITIONS);
		assert_int_equal(step->v[i].partition, i % PARTITIONS);
	}
	traffic_step_free(&step);
	fixture_free(&fx);
}

static size_t count_problems(struct problems *problems, struct fixture *fx)
{
	struct changes changes = model_changes(fx->md);

	problems_update(
		problems, fixture_cluster(fx), &changes, (mono_ms){ 1 + fx->at }, fixture_now(fx));
	model_changes_clear(fx->md);
	return problems_count(problems);
}

static void a_rejected_config_is_a_problem_until_its_znode_changes(void **state)
{
	struct fixture *fx = healthy();
	struct problems *problems = problems_new();

	assert_int_equal(count_problems(problems, fx), 0);
	fixture_znode(fx, "/config/topics/a", CONFIG("retention.ms", "long"));
	count_problems(problems, fx);
	fx->at += 60000;
	fixture_said(fx, usual_answers);
	assert_int_equal(count_problems(problems, fx), 1);
	fixture_znode(fx, "/config/topics/a", CONFIG("retention.ms", "1"));
	assert_int_equal(count_problems(problems, fx), 0);
	problems_free(&problems);
	fixture_free(&fx);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_cluster_stays_quiet_while_only_sizes_change),
		cmocka_unit_test(a_cluster_is_quiet_only_a_while_after_its_last_problem),
		cmocka_unit_test(offline_dirs_orphans_and_future_replicas_are_not_quiet),
		cmocka_unit_test(brokers_that_disagree_with_zookeeper_are_queried_again_as_usual),
		cmocka_unit_test(only_a_changed_znode_starts_a_search_for_the_first_throttle),
		cmocka_unit_test(unknown_configs_start_no_search_for_throttles_but_stay_counted),
		cmocka_unit_test(a_replica_is_unlisted_only_while_metadata_omits_its_topic),
		cmocka_unit_test(a_refused_config_counts_until_it_is_read_or_its_topic_is_deleted),
		cmocka_unit_test(a_step_is_sorted_without_repeats_from_any_order),
		cmocka_unit_test(a_rejected_config_is_a_problem_until_its_znode_changes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
