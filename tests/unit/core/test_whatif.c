/* SPDX-License-Identifier: Apache-2.0 */
/* What happens if some brokers or controllers stop now. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/health/whatif.h"
#include "core/pattern/pattern.h"
#include "core/pattern/policy.h"
#include "core/problems/problems.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/brokers/whatif_consent.h"
#include "view/brokers/whatif_text.h"

#define BROKER(id) \
	"/brokers/ids/" id "\t{\"host\":\"b" id "\",\"port\":9092,\"jmx_port\":-1,\"version\":1}" \
	"\n"
#define TOPIC(name, replicas) \
	"/brokers/topics/" name "\t{\"version\":1,\"partitions\":{\"0\":[" replicas "]}}\n"
#define MOVING(name, replicas, adding, removing) \
	"/brokers/topics/" name "\t{\"version\":2,\"partitions\":{\"0\":[" replicas \
	"]},\"adding_replicas\":{\"0\":[" adding "]},\"removing_replicas\":{\"0\":[" removing \
	"]}}\n"
#define STATE(name, leader, isr) \
	"/brokers/topics/" name "/partitions/0/state\t{\"controller_epoch\":1,\"leader\":" leader \
	",\"version\":1,\"leader_epoch\":0,\"isr\":[" isr "]}\n"
#define CONFIG(name, key, value) \
	"/config/topics/" name "\t{\"version\":1,\"config\":{\"" key "\":\"" value "\"}}\n"
#define MIN_ISR(name, n) CONFIG(name, "min.insync.replicas", n)
#define ORDERS(isr) TOPIC("a", "1,2,3") STATE("a", "1", isr) MIN_ISR("a", "2")

static struct fixture *fx;
static struct stop_question question;
static struct whatif wi;
static struct arena *ar;

static void connect_brokers(const char *protocol)
{
	for (int id = 1; id <= 4; id++)
		fixture_said(fx,
			arena_printf(ar,
				"link %d up\nsettings %d inter.broker.protocol.version=%s "
				"min.insync.replicas=1",
				id, id, protocol));
}

/* Brokers 1 to 4 run, and 4 is the controller. */
static void with_zookeeper(const char *nodes)
{
	fixture_load_text(fx,
		arena_printf(ar, "%s%s",
			BROKER("1") BROKER("2") BROKER("3")
				BROKER("4") "/cluster/id\t{\"version\":"
					    "\"1\",\"id\":\"here\"}\n/"
					    "controller\t{\"version\":1,\"brokerid\":4}\n",
			nodes));
	connect_brokers("2.8");
}

/* The same through the brokers alone. `lines` describe topic a, which has min ISR 2. */
static void alone(const char *protocol, const char *lines)
{
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx,
		arena_printf(ar,
			"lives 1 2 3 4\n%s\nmetadata 4 all controller=4\nreassigning 4\n"
			"topic-config a min.insync.replicas=2\n"
			"dir /d\ndisks 1\ndir /d\ndisks 2\ndir /d\ndisks 3\ndir /d\ndisks 4",
			lines));
	connect_brokers(protocol);
}

static struct event *event_now(enum event_kind kind)
{
	return event_of_broker(kind, 4, NULL, (mono_ms){ fx->at }, fixture_now(fx));
}

/* Controllers 1, 2 and `third`; 1 leads. */
static void quorum(struct voter third)
{
	struct voter voters[] = { { 1, 0, 0 }, { 2, 0, 400 }, third };
	struct link_info link = { .state = LINK_UP, .is_kraft = true };
	struct event *ev = event_now(EV_APPLIED);

	model_apply(fx->md, event_link(4, &link, (mono_ms){ fx->at }, fixture_now(fx)));
	ev->u.number = 1000;
	model_apply(fx->md, ev);
	ev = event_now(EV_QUORUM);
	ev->u.quorum = (struct quorum){ 1, 1, 1001, .voters = mem_dup(voters, sizeof(voters)),
		.n_voters = 3 };
	model_apply(fx->md, ev);
}

static void with_kraft(struct voter third)
{
	alone("", "says a 0 leader=4 replicas=4,3,2 isr=4,3,2");
	quorum(third);
}

/* "wait: a under-min-isr 1>3 [3]". A "!" marks a lasting effect. */
static const char *stopping(const char *nodes)
{
	struct strbuf sb;

	ids_fini(&question.nodes);
	assert_true(whatif_parse_nodes(nodes, &question.nodes));
	whatif_update(&wi, &question);
	strbuf_init(&sb);
	strbuf_put(&sb, stop_verdict_name(wi.verdict));
	for (const struct effect *effect = wi.effects; effect && effect < wi.effects + wi.n;
		effect++)
		strbuf_printf(&sb, "%s %s %s%s %d>%d [%s]", effect == wi.effects ? ":" : ",",
			effect->topic, effect_name(effect->kind), effect->is_lasting ? "!" : "",
			effect->leader, effect->next_leader,
			ids_text(effect->isr_after.v, effect->isr_after.n, ar));
	return strbuf_to_arena(&sb, ar);
}

static void assert_unknown(const char *nodes, enum stop_doubt doubt)
{
	stopping(nodes);
	assert_int_equal(wi.doubt.kind, doubt);
	assert_int_equal(wi.verdict, STOP_UNKNOWN);
}

static int start(void **unused)
{
	fx = fixture_new();
	ar = arena_new(0);
	question = (struct stop_question){ .cl = fixture_cluster(fx) };
	return 0;
}

static int stop(void **unused)
{
	whatif_fini(&wi);
	ids_fini(&question.nodes);
	pattern_free(&question.consent.pattern);
	arena_free(&ar);
	fixture_free(&fx);
	return 0;
}

static void one_of_three_replicas_can_stop_and_two_never(void **unused)
{
	with_zookeeper(ORDERS("3,2,1"));
	assert_string_equal(stopping("4"), "safe");
	assert_string_equal(stopping("3"), "safe: a at-min-isr 1>1 [2,1]");
	assert_string_equal(
		stopping("1"), "safe: a at-min-isr 1>2 [3,2], a leader-moves 1>2 [3,2]");
	assert_string_equal(stopping("2,3"), "never: a under-min-isr! 1>1 [1]");
	assert_string_equal(stopping("1,2,3"), "never: a offline! 1>-1 []");
}

static void consumers_stop_under_min_isr_from_kafka_3_7_on(void **unused)
{
	with_zookeeper(TOPIC("a", "1,2") STATE("a", "1", "1,2") MIN_ISR("a", "3"));
	stopping("2");
	assert_true(str_ends(whatif_text_of(&question, &wi, "", ar).harm, "with acks=all."));
	assert_int_equal(wi.effects[0].min_isr, 3);
	connect_brokers("3.7");
	stopping("2");
	assert_true(str_ends(whatif_text_of(&question, &wi, "", ar).harm, "and all consumers."));
	assert_int_equal(wi.effects[0].min_isr, 2);
	assert_non_null(
		strstr(whatif_text_of(&question, &wi, "", ar).advice, "Give it 4 replicas"));
	assert_non_null(
		strstr(whatif_text_of(&question, &wi, "", ar).advice, "lower the setting to 2"));
}

static void a_replica_that_is_out_of_sync_is_worth_waiting_for(void **unused)
{
	with_zookeeper(ORDERS("1,2"));
	assert_string_equal(stopping("3"), "safe");
	assert_string_equal(stopping("2"), "wait: a under-min-isr 1>1 [1]");
	assert_string_equal(ids_text(wi.to_sync.v, wi.to_sync.n, ar), "3");
}

static void a_replica_of_a_partition_under_min_isr_must_keep_running(void **unused)
{
	with_zookeeper(ORDERS("1"));
	assert_string_equal(stopping("3"), "wait: a under-min-isr 1>1 [1]");
	assert_string_equal(stopping("1"), "wait: a offline 1>-1 []");
}

static void a_killed_broker_in_the_isr_counts_as_stopped(void **unused)
{
	with_zookeeper(ORDERS("1,2,3"));
	fixture_said(fx, "link 1 failed connection refused");
	assert_string_equal(stopping("2"), "wait: a under-min-isr 1>3 [3]");
	assert_string_equal(ids_text(wi.to_start.v, wi.to_start.n, ar), "1");
}

static void an_unreachable_broker_may_still_serve_its_only_replica(void **unused)
{
	with_zookeeper(TOPIC("a", "1") STATE("a", "1", "1"));
	fixture_said(fx, "link 1 failed connection refused");
	assert_string_equal(stopping("1"), "never: a offline! 1>-1 []");
}

static void a_broker_that_is_down_changes_nothing_but_blocks_others(void **unused)
{
	with_zookeeper(TOPIC("a", "1,2,5") STATE("a", "1", "1,2") MIN_ISR("a", "2"));
	assert_string_equal(stopping("5"), "safe");
	assert_string_equal(stopping("2"), "wait: a under-min-isr 1>1 [1]");
}

static void a_replica_in_a_failed_log_dir_is_not_in_sync(void **unused)
{
	with_zookeeper(ORDERS("1,2,3"));
	fixture_said(fx, "dir /d error=56\ndisks 3");
	assert_string_equal(stopping("2"), "wait: a under-min-isr 1>1 [1]");
}

static void min_isr_above_the_replication_factor_is_never_safe(void **unused)
{
	with_zookeeper(TOPIC("a", "1,2") STATE("a", "1", "1,2") MIN_ISR("a", "3"));
	assert_string_equal(stopping("2"), "never: a under-min-isr! 1>1 [1]");
}

static void the_default_min_isr_is_that_of_the_next_leader(void **unused)
{
	with_zookeeper(TOPIC("a", "1,2") STATE("a", "1", "1,2"));
	fixture_said(fx, "settings 2 min.insync.replicas=2");
	assert_string_equal(stopping("2"), "safe: a at-min-isr 1>1 [1]");
	assert_string_equal(
		stopping("1"), "never: a under-min-isr! 1>2 [2], a leader-moves 1>2 [2]");
	fixture_said(fx, "settings 2 num.partitions=1");
	assert_unknown("1", STOP_NO_MIN_ISR);
}

static void an_unclean_election_is_not_safe(void **unused)
{
	with_zookeeper(TOPIC("a", "1,2,3") STATE("a", "1", "1")
			CONFIG("a", "unclean.leader.election.enable", "true"));
	assert_string_equal(stopping("1"), "wait: a unclean-leader 1>2 [2]");
	assert_string_equal(stopping("1,2,3"), "never: a offline! 1>-1 []");
}

static void only_the_accepted_topics_may_suffer(void **unused)
{
	struct err err = { 0 };

	with_zookeeper(TOPIC("__consumer_offsets", "2") STATE("__consumer_offsets", "2", "2")
			TOPIC("tmp", "1") STATE("tmp", "1", "1"));
	question.consent.pattern = pattern_new("tmp", &err);
	assert_string_equal(stopping("1"), "safe: tmp offline! 1>-1 []");
	assert_string_equal(stopping("2"), "never: __consumer_offsets offline! 2>-1 []");
}

static void a_move_stalls_without_its_target_and_frees_its_source(void **unused)
{
	with_zookeeper(MOVING("a", "2,1", "2", "1") STATE("a", "1", "1"));
	assert_string_equal(stopping("2"), "safe: a move-stalls 1>1 [1]");
	assert_string_equal(stopping("1"), "wait: a offline 1>-1 [], a move-stalls 1>-1 []");
	assert_true(wi.awaits_moves);
}

static void a_topic_that_is_being_deleted_only_stalls(void **unused)
{
	with_zookeeper(TOPIC("a", "1") STATE("a", "1", "1") "/admin/delete_topics/a\t\n");
	assert_string_equal(stopping("1"), "safe: a deletion-stalls 1>-1 []");
}

static void nothing_is_safe_without_complete_and_fresh_data(void **unused)
{
	struct policy policy = { .expected_cluster_id = arena_strdup(ar, "elsewhere") };

	with_zookeeper(ORDERS("1,2,3"));
	fixture_said(fx, "link 2 connecting");
	assert_unknown("3", STOP_PENDING);
	fixture_said(fx, "link 2 up\nlink 4 failed connection refused");
	assert_unknown("3", STOP_NO_CONTROLLER);
	fixture_unreadable(fx, "/brokers/topics/a/partitions/0/state", "no permission");
	assert_unknown("3", STOP_UNREAD);
	assert_unknown("3,9", STOP_UNKNOWN_ID);
	fixture_said(fx, "link 1 failed no route\nlink 2 failed no route\nlink 3 failed no route");
	assert_unknown("3", STOP_UNREACHED);
	fixture_new_epoch(fx);
	assert_unknown("3", STOP_STALE);
	question.policy = &policy;
	assert_unknown("3", STOP_OTHER_CLUSTER);
}

static void nothing_is_safe_if_no_other_controller_could_start(void **unused)
{
	struct problems *problems = problems_new();

	with_zookeeper(ORDERS("1,2,3") "/controller_epoch\tx\n");
	problems_update(problems, question.cl, NULL, (mono_ms){ fx->at }, fixture_now(fx));
	question.problems = problems;
	assert_unknown("4", STOP_CRITICAL_PROBLEM);
	problems_free(&problems);
}

static void brokers_alone_must_list_their_topics_and_report_isrs_at_once(void **unused)
{
	alone("2.7", "says a 0 leader=1 replicas=1,2,3 isr=1,2,3");
	assert_string_equal(stopping("3"), "safe: a at-min-isr 1>1 [1,2]");
	fixture_said(fx, "dir /d\nholds hidden 0 size=1\ndisks 3");
	assert_unknown("3", STOP_UNLISTED);
	fixture_said(fx, "refuses-disks 3");
	assert_unknown("3", STOP_NO_DIRS);
	connect_brokers("2.6");
	assert_unknown("3", STOP_LATE_ISR);
	assert_true(wi.doubt.is_lasting);
}

static void a_restarted_broker_is_not_in_sync_by_old_metadata(void **unused)
{
	alone("2.8", "says a 0 leader=1 replicas=1,2,3 isr=1,2,3");
	fixture_said(fx, "link 2 failed connection refused");
	assert_string_equal(stopping("3"), "wait: a under-min-isr 1>1 [1]");
	fixture_said(fx, "link 2 up");
	assert_unknown("3", STOP_PENDING);
	fixture_said(fx,
		"lives 1 2 3 4\nsays a 0 leader=1 replicas=1,2,3 isr=1,2,3\nmetadata 4 all "
		"controller=4");
	assert_unknown("3", STOP_PENDING); /* the controller may hang */
	fixture_said(fx, "reassigning 4");
	assert_string_equal(stopping("3"), "safe: a at-min-isr 1>1 [1,2]");
}

static void the_quorum_keeps_a_majority_of_caught_up_controllers(void **unused)
{
	struct err err = { 0 };

	with_kraft((struct voter){ 103, 0, 400 });
	question.consent.pattern = pattern_new(".*", &err);
	assert_string_equal(stopping("103"), "safe");
	assert_string_equal(stopping("1"), "safe: __cluster_metadata leader-moves 1>-1 [2,103]");
	assert_string_equal(stopping("1,103"), "never: __cluster_metadata quorum-lost! 1>-1 [2]");
	quorum((struct voter){ 103, 5000, 0 });
	assert_string_equal(stopping("1"), "wait: __cluster_metadata quorum-lost 1>-1 [2]");
	quorum((struct voter){ 103, 0, 2000 });
	assert_string_equal(stopping("1"), "wait: __cluster_metadata quorum-lost 1>-1 [2]");
	question.since = (mono_ms){ 0 };
	assert_string_equal(stopping("103"), "safe");
}

static void a_killed_combined_node_has_no_vote(void **unused)
{
	with_kraft((struct voter){ 3, 0, 400 });
	fixture_said(fx, "link 3 failed connection refused");
	assert_string_equal(stopping("1"), "wait: __cluster_metadata quorum-lost 1>-1 [2]");
}

/* The fetch of 900 ms ago may have been waiting at the leader since before the question. */
static void a_voter_must_have_fetched_since_the_question(void **unused)
{
	with_kraft((struct voter){ 103, 0, 900 });
	fixture_said(fx, "lives 1 2 3 4\nmetadata 4 all");
	question.since.ms = fx->at - 1000;
	quorum((struct voter){ 103, 0, 900 });
	assert_unknown("2", STOP_PENDING);
	quorum((struct voter){ 103, 0, 100 });
	assert_string_equal(stopping("2"), "safe");
}

static void a_kraft_move_can_end_without_a_kept_replica(void **unused)
{
	alone("", "says a 0 leader=2 replicas=3,4,2,1 isr=3,2,1");
	fixture_said(fx,
		"reassigns a 0 replicas=3,4,2,1 adding=4 removing=2,1\nreassigning 4\n"
		"lives 1 2 3 4\nsays a 0 leader=2 replicas=3,4,2,1 isr=3,2,1\nmetadata 4 all");
	quorum((struct voter){ 103, 0, 400 });
	assert_string_equal(stopping("3"), "never: a under-min-isr! 2>2 [2,1]");
	assert_string_equal(stopping("4"), "safe: a move-stalls 2>2 [3,2,1]");
}

static struct whatif_text text_accepting(const char *pattern)
{
	struct err err = { 0 };

	pattern_free(&question.consent.pattern);
	question.consent.pattern = pattern ? pattern_new(pattern, &err) : NULL;
	stopping("1");
	return whatif_text_of(&question, &wi, "", ar);
}

static const char *advice_accepting(const char *pattern)
{
	text_accepting(pattern);
	return whatif_consent_advice(&question, &wi, ar);
}

static void an_unclean_leader_needs_consent_for_its_loss_too(void **unused)
{
	with_zookeeper(TOPIC("a", "1,2,3") STATE("a", "1", "1")
			CONFIG("a", "unclean.leader.election.enable", "true"));
	text_accepting("a");
	assert_int_equal(wi.verdict, STOP_WAIT);
	question.consent.accepts_loss = true;
	text_accepting(NULL);
	assert_int_equal(wi.verdict, STOP_WAIT);
	text_accepting("a");
	assert_int_equal(wi.verdict, STOP_SAFE);
}

static void the_advised_pattern_accepts_all_lasting_harm(void **unused)
{
	struct whatif_text text;

	with_zookeeper(TOPIC("a.b", "1") STATE("a.b", "1", "1") TOPIC("c", "1,2")
			STATE("c", "1", "1,2") MIN_ISR("c", "2"));
	text = text_accepting(NULL);
	assert_string_equal(text.harm,
		"1 partition would be offline: a.b. "
		"1 partition would be online but under min ISR: c. "
		"That stops producers with acks=all.");
	assert_null(strstr(text.advice, "--accept"));
	assert_string_equal(advice_accepting(NULL), "To accept the outage, use --accept 'a\\.b|c'");
	assert_string_equal(
		advice_accepting("a.*"), "To accept the outage, use --accept 'a\\.b|c'");
	text = text_accepting("a\\.b|c");
	assert_int_equal(wi.verdict, STOP_SAFE);
	assert_non_null(strstr(text.rest, "You accept that 1 partition would be offline: a.b."));
}

static void one_pattern_serves_a_rolling_restart(void **unused)
{
	with_zookeeper(TOPIC("a", "1") STATE("a", "1", "1") TOPIC("b", "2,3") STATE("b", "2", "2,3")
			MIN_ISR("b", "2") TOPIC("c", "1,2,3") STATE("c", "1", "1,2,3")
				MIN_ISR("c", "2"));
	assert_string_equal(advice_accepting(NULL), "To accept the outage, use --accept a");
	assert_string_equal(whatif_restart_advice(&question, &wi, ar),
		"For a rolling restart of all brokers, use --accept 'a|b'");
	text_accepting("a|b");
	assert_string_equal(whatif_restart_advice(&question, &wi, ar), "");
	assert_true(str_starts(stopping("2"), "safe"));
	assert_true(str_starts(stopping("3"), "safe"));
}

static void the_advice_for_many_topics_says_how_to_list_them(void **unused)
{
	const char *topics = "";

	for (int i = 0; i < 21; i++)
		topics = arena_printf(
			ar, "%s" TOPIC("t%d", "1") STATE("t%d", "1", "1"), topics, i, i);
	with_zookeeper(topics);
	assert_non_null(strstr(advice_accepting(NULL), "--accept PATTERN. "));
	assert_non_null(strstr(advice_accepting(NULL), "To list the topics, add --output tsv"));
}

static void only_ids_and_ranges_are_a_list(void **unused)
{
	static const char *const bad[] = { "", "3,", ",3", "-1", "4-3", "x", "99999999999" };

	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		assert_false(whatif_parse_nodes(bad[i], &question.nodes));
	assert_true(whatif_parse_nodes("4, 0,4 ", &question.nodes));
	assert_string_equal(ids_text(question.nodes.v, question.nodes.n, ar), "0,4");
}

#define IN_SYNC "says a 0 leader=1 replicas=1,2,3 isr=1,2,3"

static void safe_expires_until_the_next_reading(void **unused)
{
	alone("2.8", IN_SYNC);
	model_set_clock(fx->md, (mono_ms){ cluster_as_of(question.cl).ms + 1000 });
	assert_true(str_starts(stopping("2"), "safe"));
	fx->at += 10000;
	model_set_clock(fx->md, (mono_ms){ fx->at });
	assert_unknown("2", STOP_PENDING);
	fixture_said(fx, "lives 1 2 3 4\n" IN_SYNC "\nmetadata 4 all controller=4");
	assert_true(str_starts(stopping("2"), "safe"));
}

static void a_verdict_waits_for_metadata_from_after_the_question(void **unused)
{
	alone("2.8", IN_SYNC);
	question.since.ms = fx->at + 1;
	fixture_said(fx, "reassigning 4");
	assert_unknown("2", STOP_PENDING);
	assert_int_equal(whatif_awaits_metadata_from(&wi, &question).ms, question.since.ms);
	fixture_said(fx, "lives 1 2 3 4\n" IN_SYNC "\nmetadata 4 all controller=4");
	assert_true(str_starts(stopping("2"), "safe"));
	assert_int_equal(whatif_awaits_metadata_from(&wi, &question).ms, 0);
}

/* A trace has no confirmations, so the fixture has none either. */
static void confirm(struct confirmation confirmation)
{
	struct event *ev = event_now(EV_BROKERS_ASKED);

	confirmation.is_required = true;
	ev->confirmation = confirmation;
	model_apply(fx->md, ev);
}

static void a_verdict_waits_until_other_brokers_have_confirmed_its_metadata(void **unused)
{
	question.since.ms = fx->at;
	alone("2.8", IN_SYNC);
	confirm((struct confirmation){ .as_of.ms = question.since.ms - 1 });
	assert_unknown("2", STOP_PENDING);
	confirm((struct confirmation){ .as_of = question.since });
	assert_true(str_starts(stopping("2"), "safe"));
	confirm((struct confirmation){ .as_of = question.since, .is_contradicted = true });
	assert_unknown("2", STOP_PENDING);
}

static void a_broker_that_lags_behind_the_controllers_proves_nothing(void **unused)
{
	question.since.ms = fx->at;
	with_kraft((struct voter){ 103, 0, 0 });
	confirm((struct confirmation){ .as_of.ms = question.since.ms - 1 });
	assert_unknown("3", STOP_PENDING);
	confirm((struct confirmation){ .as_of = question.since });
	assert_true(str_starts(stopping("3"), "safe"));
}

static void a_late_confirmation_makes_the_data_look_older(void **unused)
{
	alone("2.8", IN_SYNC);
	mono_ms read = cluster_as_of(question.cl);

	confirm((struct confirmation){ .as_of.ms = read.ms - 500 });
	assert_int_equal(cluster_confirmed_as_of(question.cl).ms, read.ms);
	fx->at += 10000;
	fixture_said(fx, "lives 1 2 3 4\n" IN_SYNC "\nmetadata 4 all controller=4");
	assert_int_equal(cluster_confirmed_as_of(question.cl).ms, read.ms + 2500);
}

static void a_migration_to_kraft_ends_the_wait_for_a_confirmation(void **unused)
{
	struct link_info link = { .state = LINK_UP, .is_kraft = true };

	alone("2.8", IN_SYNC);
	confirm((struct confirmation){ .as_of.ms = 1 });
	model_apply(fx->md, event_link(4, &link, (mono_ms){ fx->at }, fixture_now(fx)));
	quorum((struct voter){ 103, 0, 400 });
	assert_false(question.cl->confirmation.is_required);
}

static void a_source_that_is_being_replaced_proves_no_lost_controller(void **unused)
{
	struct event *refusal = event_of_broker(
		EV_REASSIGNING, 4, "not the controller", (mono_ms){ fx->at }, fixture_now(fx));

	alone("2.8", IN_SYNC);
	refusal->doubt = DOUBT_CONTROLLER;
	model_apply(fx->md, refusal);
	confirm((struct confirmation){ .is_source_changing = true });
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_OLD_CACHE);
	confirm((struct confirmation){ .is_source_changing = false });
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_NO_CONTROLLER);
}

static void a_crash_after_the_reading_proves_no_lost_controller(void **unused)
{
	struct link_info link = { .state = LINK_FAILED, .error = "closed" };

	alone("2.8", IN_SYNC);
	link.last_answer.ms = fx->at;
	fixture_said(fx, "asked");
	model_apply(fx->md, event_link(4, &link, (mono_ms){ fx->at }, fixture_now(fx)));
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_OLD_CACHE);
	fx->at += 1000;
	fixture_said(fx, "lives 1 2 3 4\n" IN_SYNC "\nmetadata 1 all controller=4");
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_NO_CONTROLLER);
}

static void a_broker_that_answers_again_needs_a_new_reading(void **unused)
{
	struct link_info link = { .state = LINK_FAILED, .error = "closed" };

	alone("2.8", IN_SYNC);
	model_apply(fx->md, event_link(3, &link, (mono_ms){ fx->at }, fixture_now(fx)));
	fx->at += 1000;
	fixture_said(fx, "link 3 up");
	assert_int_equal(evidence_for(question.cl, EVIDENCE_FOR_HEALTH).gap, GAP_PENDING);
	fixture_said(fx, "lives 1 2 3 4\n" IN_SYNC "\nmetadata 4 all controller=4");
	assert_int_equal(evidence_for(question.cl, EVIDENCE_FOR_HEALTH).gap, GAP_NONE);
}

static void fail_probe(int32_t broker)
{
	struct event *failure = event_of_broker(
		EV_REASSIGNING, broker, "no answer", (mono_ms){ fx->at }, fixture_now(fx));

	failure->doubt = DOUBT_CONTROLLER;
	model_apply(fx->md, failure);
}

static void a_failed_probe_of_a_former_controller_proves_nothing(void **unused)
{
	alone("2.8", IN_SYNC);
	fail_probe(3);
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_OLD_CACHE);
	fail_probe(4);
	confirm((struct confirmation){ .controller = 2, .controller_as_of.ms = fx->at });
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_OLD_CACHE);
	confirm((struct confirmation){ .controller = 4, .controller_as_of.ms = fx->at });
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_NO_CONTROLLER);
}

static void a_silent_successor_of_a_probed_controller_is_a_fault(void **unused)
{
	struct link_info link = { .state = LINK_FAILED, .error = "closed" };

	alone("2.8", IN_SYNC);
	fail_probe(3);
	model_apply(fx->md, event_link(4, &link, (mono_ms){ fx->at }, fixture_now(fx)));
	fx->at += 1000;
	fixture_said(fx, "lives 1 2 3 4\n" IN_SYNC "\nmetadata 1 all controller=4");
	assert_int_equal(evidence_for(question.cl, EVIDENCE_SOURCE).gap, GAP_NO_CONTROLLER);
}

static void one_cache_alone_only_shows_that_its_controller_is_silent(void **unused)
{
	struct link_info link = { .state = LINK_FAILED, .error = "closed" };

	alone("2.8", IN_SYNC);
	model_apply(fx->md, event_link(4, &link, (mono_ms){ fx->at }, fixture_now(fx)));
	fx->at += 1000;
	fixture_said(fx, "lives 1 2 3 4\n" IN_SYNC "\nmetadata 1 all controller=4");
	confirm((struct confirmation){ .controller = BROKER_NONE });
	assert_true(cluster_awaits_controller(question.cl));
	assert_string_equal(
		cluster_stale_reason(question.cl), "the last known controller doesn't answer");
	confirm((struct confirmation){ .controller = 4, .controller_as_of.ms = fx->at });
	assert_string_equal(cluster_stale_reason(question.cl), "no working controller");
}

#define AFTER_STOP "lives 2 3 4\nsays a 0 id=1 epoch=6 leader=2 replicas=1,2,3 isr=2,3\n"
#define BEFORE_STOP "lives 1 2 3 4\nsays a 0 id=1 epoch=5 leader=1 replicas=1,2,3 isr=1,2,3\n"

static void an_older_cache_brings_no_broker_back_for_a_minute(void **unused)
{
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, AFTER_STOP "metadata 4 all controller=4");
	fixture_said(fx, BEFORE_STOP "metadata 3 all controller=4");
	assert_int_equal(cluster_brokers_up(question.cl), 3);
	fixture_said(fx, "lives 1 2 3 4\nmetadata 3 some controller=1");
	assert_int_equal(question.cl->controller.broker, 4);
	fx->at += 61000;
	fixture_said(fx, BEFORE_STOP "metadata 3 all controller=4");
	assert_int_equal(cluster_brokers_up(question.cl), 4);
}

#define TOPIC_B "says b 0 id=2 epoch=0 leader=2 replicas=2 isr=2\n"

static void an_older_cache_undoes_no_deletion_or_creation_unless_it_shows_a_fault(void **unused)
{
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, BEFORE_STOP TOPIC_B "metadata 4 all controller=4\nreassigning 4\nasked");
	fixture_said(fx, BEFORE_STOP "metadata 4 all controller=4");
	fixture_said(fx, BEFORE_STOP TOPIC_B "metadata 3 all controller=4");
	assert_null(cluster_topic_find(question.cl, "b"));
	fixture_said(fx,
		BEFORE_STOP "says c 0 id=3 epoch=0 leader=2 replicas=2 isr=2\n"
			    "metadata 4 all controller=4");
	fixture_said(fx, BEFORE_STOP "metadata 3 all controller=4");
	assert_non_null(cluster_topic_find(question.cl, "c"));
	fixture_said(fx,
		"lives 1 2 3 4\nsays a 0 id=1 epoch=5 leader=1 replicas=1,2,3 isr=1\n"
		"metadata 3 all controller=4");
	assert_int_equal(topic_count(&question.cl->totals, PT_UNDER), 1);
}

static void a_fault_of_a_recreated_topic_is_not_taken_for_an_older_cache(void **unused)
{
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, BEFORE_STOP "metadata 4 all controller=4\nreassigning 4\nasked");
	fixture_said(fx, BEFORE_STOP TOPIC_B "metadata 4 all controller=4");
	fixture_said(fx,
		BEFORE_STOP "says b 0 id=3 epoch=0 leader=2 replicas=2,3 isr=2\n"
			    "metadata 3 all controller=4");
	assert_int_equal(question.cl->metadata_from, 3);
}

static void a_cache_with_one_lower_and_one_higher_epoch_shows_its_fault(void **unused)
{
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx,
		BEFORE_STOP "says b 0 id=2 epoch=9 leader=2 replicas=2 isr=2\n"
			    "metadata 4 all controller=4");
	fixture_said(fx,
		AFTER_STOP "says b 0 id=2 epoch=8 leader=2 replicas=2 isr=2\n"
			   "metadata 3 all controller=4");
	assert_int_equal(cluster_brokers_up(question.cl), 3);
}

static void new_brokers_with_old_leaders_prove_nothing(void **unused)
{
	alone("2.8", IN_SYNC);
	fx->at += 1000;
	fixture_said(fx, "lives 2 3 4\nmetadata 4 some controller=4");
	assert_int_equal(topic_count(&question.cl->totals, PT_OFFLINE), 0);
	assert_unknown("2", STOP_PENDING);
	fixture_said(fx,
		"lives 2 3 4\nsays a 0 leader=-1 replicas=1,2,3 isr=1\nmetadata 4 all "
		"controller=4");
	assert_int_equal(topic_count(&question.cl->totals, PT_OFFLINE), 1);
	assert_int_equal(evidence_for(question.cl, EVIDENCE_FOR_STOP).gap, GAP_NONE);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, start, stop)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(safe_expires_until_the_next_reading),
		TEST(a_verdict_waits_for_metadata_from_after_the_question),
		TEST(a_verdict_waits_until_other_brokers_have_confirmed_its_metadata),
		TEST(a_late_confirmation_makes_the_data_look_older),
		TEST(a_migration_to_kraft_ends_the_wait_for_a_confirmation),
		TEST(a_source_that_is_being_replaced_proves_no_lost_controller),
		TEST(a_crash_after_the_reading_proves_no_lost_controller),
		TEST(a_broker_that_answers_again_needs_a_new_reading),
		TEST(a_failed_probe_of_a_former_controller_proves_nothing),
		TEST(a_silent_successor_of_a_probed_controller_is_a_fault),
		TEST(one_cache_alone_only_shows_that_its_controller_is_silent),
		TEST(an_older_cache_brings_no_broker_back_for_a_minute),
		TEST(an_older_cache_undoes_no_deletion_or_creation_unless_it_shows_a_fault),
		TEST(a_fault_of_a_recreated_topic_is_not_taken_for_an_older_cache),
		TEST(a_cache_with_one_lower_and_one_higher_epoch_shows_its_fault),
		TEST(new_brokers_with_old_leaders_prove_nothing),
		TEST(one_of_three_replicas_can_stop_and_two_never),
		TEST(a_replica_that_is_out_of_sync_is_worth_waiting_for),
		TEST(a_replica_of_a_partition_under_min_isr_must_keep_running),
		TEST(a_killed_broker_in_the_isr_counts_as_stopped),
		TEST(an_unreachable_broker_may_still_serve_its_only_replica),
		TEST(a_broker_that_is_down_changes_nothing_but_blocks_others),
		TEST(a_replica_in_a_failed_log_dir_is_not_in_sync),
		TEST(min_isr_above_the_replication_factor_is_never_safe),
		TEST(the_default_min_isr_is_that_of_the_next_leader),
		TEST(an_unclean_election_is_not_safe),
		TEST(an_unclean_leader_needs_consent_for_its_loss_too),
		TEST(only_the_accepted_topics_may_suffer),
		TEST(a_move_stalls_without_its_target_and_frees_its_source),
		TEST(a_topic_that_is_being_deleted_only_stalls),
		TEST(nothing_is_safe_without_complete_and_fresh_data),
		TEST(nothing_is_safe_if_no_other_controller_could_start),
		TEST(brokers_alone_must_list_their_topics_and_report_isrs_at_once),
		TEST(a_restarted_broker_is_not_in_sync_by_old_metadata),
		TEST(the_quorum_keeps_a_majority_of_caught_up_controllers),
		TEST(a_killed_combined_node_has_no_vote),
		TEST(a_voter_must_have_fetched_since_the_question),
		TEST(a_broker_that_lags_behind_the_controllers_proves_nothing),
		TEST(a_kraft_move_can_end_without_a_kept_replica),
		TEST(the_advised_pattern_accepts_all_lasting_harm),
		TEST(consumers_stop_under_min_isr_from_kafka_3_7_on),
		TEST(one_pattern_serves_a_rolling_restart),
		TEST(the_advice_for_many_topics_says_how_to_list_them),
		TEST(only_ids_and_ranges_are_a_list),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
