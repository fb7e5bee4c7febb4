/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/str.h"
#include "core/duties/duties.h"
#include "core/groups/readers.h"
#include "core/run/run_list.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define BROKER "{\"version\":1,\"host\":\"kafka\",\"port\":9092}"
#define TOPIC(replicas) "{\"version\":1,\"partitions\":{\"0\":[" replicas "]}}"
#define STATE(isr) \
	"{\"version\":1,\"leader\":1,\"leader_epoch\":1,\"controller_epoch\":1,\"isr\":[" isr "]}"
#define MIN_ISR(n) "{\"version\":1,\"config\":{\"min.insync.replicas\":\"" n "\"}}"
#define EDIT(before, after) \
	"'partition':null,'setting':'min.insync.replicas','before':'" before "','after':'" after "'"
#define RECREATION "'partition':0,'before':'4,5','after':'1'"
#define CUT(end, commit) \
	"'partition':0,'end_offset':" #end ",'commits':[{'group':'g','offset':" #commit "}]"

static struct fixture *fx;
static struct ledger ledger;
static struct duties duties;
static struct run_list runs;
static unsigned last_id;
static int journal_second;
static mono_ms mono_now;

static int set_up(void **state)
{
	fx = fixture_new();
	fixture_load_text(fx,
		"/brokers/ids/1\t" BROKER "\n/brokers/ids/2\t" BROKER "\n"
		"/brokers/topics/t\t" TOPIC("1") "\n");
	fixture_znode(fx, "/brokers/topics/t/partitions/0/state", STATE("1"));
	fixture_znode(fx, "/config/topics/t", MIN_ISR("1"));
	return 0;
}

static int tear_down(void **state)
{
	duties_fini(&duties);
	ledger_fini(&ledger);
	fixture_free(&fx);
	runs.n = 0;
	journal_second = 0;
	return 0;
}

static void read_line(const struct strbuf *line)
{
	struct record *re;

	assert_true(record_read(line->s, line->len, &re, NULL));
	if (ledger_wants(&ledger, line->s))
		ledger_take(&ledger, re);
	record_free(&re);
}

/* `item` has single quotes. An intent gets a new id. */
static void journal(const char *phase, const char *command, const char *item)
{
	SCOPED_STRBUF(line);

	last_id += str_same(phase, "intent");
	strbuf_printf(&line,
		"{'v':2,'id':'%016x','at':'2023-11-14T20:00:%02d.000Z','phase':'%s',"
		"'cluster_id':'c','command':'%s','items':[{'topic':'t',%s}]}",
		last_id, journal_second, phase, command, item);
	for (char *at = line.s; *at; at++)
		if (*at == '\'')
			*at = '"';
	read_line(&line);
}

static void note(struct debt_list debts, enum duty_state state)
{
	SCOPED_STRBUF(line);

	if (debts.n == 0)
		return;
	struct record re = debts_note(debts.v, debts.n, state, duties.ar);

	re.at = fixture_now(fx);
	record_write(&re, &line);
	read_line(&line);
}

static size_t count_duties(void)
{
	duties_fini(&duties);
	duties = duties_derive(&(struct duty_facts){ .ledger = &ledger,
		.runs = &runs,
		.cl = fixture_cluster(fx),
		.cluster_id = "c",
		.now = fixture_now(fx),
		.mono = mono_now });
	note(duties.done, DUTY_DONE);
	note(duties.unjournaled, DUTY_OPEN);
	return duties.n;
}

static void a_setting_lowered_twice_needs_its_first_value(void **state)
{
	journal("intent", "alter-configs", EDIT("3", "2"));
	journal("intent", "alter-configs", EDIT("2", "1"));
	assert_int_equal(count_duties(), 1);
	assert_string_equal(duties.v->detail, "On t it is 1, and was 3.");
	fixture_znode(fx, "/config/topics/t", MIN_ISR("2"));
	assert_int_equal(count_duties(), 1);
	fixture_znode(fx, "/config/topics/t", MIN_ISR("3"));
	assert_int_equal(count_duties(), 0);
	fixture_znode(fx, "/config/topics/t", MIN_ISR("1"));
	assert_int_equal(count_duties(), 0);
}

static void a_config_that_was_read_before_the_outcome_ends_no_duty(void **state)
{
	const wall_ms read_at = { 1699992001000 }; /* 20:00:01 */

	journal("intent", "alter-configs", EDIT("3", "1"));
	fixture_znode(fx, "/config/topics/t", MIN_ISR("3"));
	journal_second = 2;
	journal("outcome", "alter-configs", EDIT("3", "1") ",'outcome':'taken'");
	mono_now.ms = fixture_now(fx).ms;
	fixture_cluster(fx)->topics[0]->config_asked.ms = read_at.ms;
	assert_int_equal(count_duties(), 1);
}

static void a_config_from_a_broker_that_may_lag_ends_no_duty(void **state)
{
	const wall_ms read_at = { 1699992001000 }; /* 20:00:01 */

	journal("intent", "alter-configs", EDIT("3", "1"));
	fixture_znode(fx, "/config/topics/t", MIN_ISR("3"));
	mono_now.ms = fixture_now(fx).ms;
	fixture_cluster(fx)->topics[0]->config_asked.ms = read_at.ms;
	assert_int_equal(count_duties(), 0);
	fixture_znode(fx, "/config/topics/t", MIN_ISR("1"));
	assert_int_equal(count_duties(), 1);
}

static void a_change_that_did_not_happen_leaves_no_duty(void **state)
{
	journal("intent", "alter-configs", EDIT("2", "1"));
	journal("outcome", "alter-configs", EDIT("2", "1") ",'outcome':'refused'");
	journal("intent", "elect-unclean", CUT(200, 250));
	journal("outcome", "elect-unclean", "'partition':0,'outcome':'taken','kafka_error':84");
	assert_int_equal(count_duties(), 0);
}

static void a_recreation_by_an_earlier_release_needs_its_factor(void **state)
{
	journal("intent", "rescue", RECREATION);
	assert_int_equal(count_duties(), 1);
	assert_string_equal(duties.v->commands[0], "kafops plan --topic t --replication-factor 2");
	fixture_znode(fx, "/brokers/topics/t", TOPIC("1,2"));
	fixture_znode(fx, "/brokers/topics/t/partitions/0/state", STATE("1,2"));
	assert_int_equal(count_duties(), 0);
}

static void a_recreated_or_deleted_topic_has_no_duty(void **state)
{
	journal("intent", "rescue", RECREATION ",'czxid':999999");
	assert_int_equal(count_duties(), 0);
	journal("intent", "rescue", RECREATION);
	assert_int_equal(count_duties(), 1);
	fixture_children(fx, "/brokers/topics", (const char *[]){ NULL });
	assert_int_equal(count_duties(), 0);
}

static void only_a_reset_to_the_lowest_rescued_end_counts(void **state)
{
	journal("intent", "elect-unclean", CUT(200, 250));
	journal("intent", "elect-unclean", CUT(220, 250));
	journal("outcome", "reset-offsets",
		"'partition':0,'group':'g','after':'220','outcome':'taken'");
	assert_int_equal(count_duties(), 1);
	assert_true(duties.v->is_unverified);
	journal("outcome", "reset-offsets",
		"'partition':0,'group':'g','after':'200','outcome':'taken'");
	assert_int_equal(count_duties(), 0);
}

static void a_group_that_one_early_round_missed_is_not_deleted(void **state)
{
	struct traffic no_groups = *fixture_cluster(fx)->traffic;
	struct cluster cl = *fixture_cluster(fx);
	struct duty_facts fa = {
		.ledger = &ledger, .cl = &cl, .cluster_id = "c", .now = fixture_now(fx)
	};
	size_t at = 0;

	no_groups.n_rounds = 1;
	cl.traffic = &no_groups;
	journal("intent", "elect-unclean", CUT(200, 250));
	fa.groups_read.ms = ledger_next(&ledger, "c", &at)->at.ms + 1000;
	duties = duties_derive(&fa);
	assert_int_equal(duties.done.n, 0);
	duties_fini(&duties);
	fa.groups_read = fa.now;
	duties = duties_derive(&fa);
	assert_int_equal(duties.done.n, 1);
}

static void a_dismissal_does_not_cover_a_later_change(void **state)
{
	journal("intent", "alter-configs", EDIT("2", "1"));
	assert_int_equal(count_duties(), 1);
	note(duties.v->debts, DUTY_DISMISSED);
	assert_int_equal(count_duties(), 0);
	journal("intent", "alter-configs", EDIT("2", "1"));
	assert_int_equal(count_duties(), 1);
}

static void a_restart_is_needed_also_when_the_run_is_no_longer_listed(void **state)
{
	struct run_uncleaned log = { .topic = "t",
		.broker = 1,
		.identity = cluster_broker_find(fixture_cluster(fx), 1)->identity };
	struct run run = { .uncleaned = &log, .n_uncleaned = 1, .ended_at = fixture_now(fx) };
	struct run_entry entry = { .id = "cancel", .run = &run };

	runs = (struct run_list){ .v = &entry, .n = 1 };
	assert_int_equal(count_duties(), 1);
	runs = (struct run_list){ .n = 0 };
	assert_int_equal(count_duties(), 1);
	assert_string_equal(duties.v->title, "Broker 1 needs a restart");
	fixture_znode(fx, "/brokers/ids/1", NULL);
	assert_int_equal(count_duties(), 1);
	fixture_znode(fx, "/brokers/ids/1", BROKER);
	assert_int_equal(count_duties(), 0);
}

#define DUTY_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		DUTY_TEST(a_setting_lowered_twice_needs_its_first_value),
		DUTY_TEST(a_config_that_was_read_before_the_outcome_ends_no_duty),
		DUTY_TEST(a_config_from_a_broker_that_may_lag_ends_no_duty),
		DUTY_TEST(a_change_that_did_not_happen_leaves_no_duty),
		DUTY_TEST(a_recreation_by_an_earlier_release_needs_its_factor),
		DUTY_TEST(a_recreated_or_deleted_topic_has_no_duty),
		DUTY_TEST(only_a_reset_to_the_lowest_rescued_end_counts),
		DUTY_TEST(a_group_that_one_early_round_missed_is_not_deleted),
		DUTY_TEST(a_dismissal_does_not_cover_a_later_change),
		DUTY_TEST(a_restart_is_needed_also_when_the_run_is_no_longer_listed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
