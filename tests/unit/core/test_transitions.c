/* SPDX-License-Identifier: Apache-2.0 */
/* The transitions that the model appends, from ZooKeeper and from Metadata. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define BROKER "{\"host\":\"b\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}"
#define CONTROLLER(id) "{\"version\":1,\"brokerid\":" id ",\"timestamp\":\"1\"}"
#define TOPIC(partitions) "{\"version\":2,\"partitions\":{" partitions "}}"
#define TOPIC_PATH "/brokers/topics/a"
#define STATE_PATH TOPIC_PATH "/partitions/0/state"
#define STATE(leader, isr) \
	"{\"controller_epoch\":1,\"leader\":" leader ",\"leader_epoch\":1,\"isr\":[" isr "]}"
#define CONFIG(settings) "{\"version\":1,\"config\":{" settings "}}"

static struct fixture *fx;
static uint64_t position;

static int begin(void **state)
{
	fx = fixture_new();
	position = 0;
	return 0;
}

static int end(void **state)
{
	fixture_free(&fx);
	return 0;
}

static void load(void)
{
	static const char *const lines[] = { "/brokers/ids/1\t" BROKER, "/brokers/ids/2\t" BROKER,
		"/controller\t" CONTROLLER("1"), "/controller_epoch\t1",
		TOPIC_PATH "\t" TOPIC("\"0\":[1,2]"), STATE_PATH "\t" STATE("1", "1,2"),
		"/config/topics/a\t" CONFIG("\"x\":\"1\",\"y\":\"1\""),
		"/config/brokers/1\t" CONFIG("\"num.io.threads\":\"4\"") };
	struct strbuf tree;

	strbuf_init(&tree);
	for (size_t i = 0; i < sizeof(lines) / sizeof(*lines); i++)
		strbuf_printf(&tree, "%s\n", lines[i]);
	fixture_load_text(fx, tree.s);
	strbuf_fini(&tree);
}

static const struct transition *next(void)
{
	return transitions_next(&fixture_cluster(fx)->transitions, &position);
}

static void put_value(struct strbuf *out, const struct transition_value *value)
{
	for (size_t i = 0; i < value->n_ids; i++)
		strbuf_printf(out, "%s%d", i ? "," : "[", value->ids[i]);
	if (value->n_ids > 0)
		strbuf_put(out, value->number ? " moving]" : "]");
	else if (value->text)
		strbuf_printf(out, "'%s'", value->text);
	else
		strbuf_printf(out, "%d", value->number);
}

/* Each new transition as "kind subject before>after; ". An empty value is 0. */
static const char *news(void)
{
	static const char *const kinds[] = { "gap", "leader", "isr", "assignment", "up", "down",
		"controller", "epoch", "created", "deleted", "recreated", "config", "dir", "deletion" };
	static char text[1024];
	const struct transition *tr;
	struct strbuf out;

	strbuf_init(&out);
	while ((tr = next())) {
		strbuf_put(&out, kinds[tr->kind]);
		if (tr->topic)
			strbuf_printf(&out, " %s", tr->topic);
		if (tr->partition > 0 || tr->broker > 0)
			strbuf_printf(&out, " %d", tr->topic ? tr->partition : tr->broker);
		if (tr->name)
			strbuf_printf(&out, " %s", tr->name);
		if (memcmp(&tr->before, &tr->after, sizeof(tr->after)) != 0 || tr->after.number) {
			strbuf_putc(&out, ' ');
			put_value(&out, &tr->before);
			strbuf_putc(&out, '>');
			put_value(&out, &tr->after);
		}
		strbuf_put(&out, "; ");
	}
	str_printf(text, sizeof(text), "%s", out.s);
	strbuf_fini(&out);
	return text;
}

static void metadata(const char *brokers, const char *partitions, int controller)
{
	char lines[512];

	str_printf(lines, sizeof(lines), "lives %s\n%s\nmetadata 1 all controller=%d\n", brokers,
		partitions, controller);
	fixture_said(fx, lines);
}

static void the_first_reading_and_an_equal_one_are_no_change(void **state)
{
	load();
	assert_string_equal(news(), "");
	fixture_new_epoch(fx);
	fixture_znode(fx, TOPIC_PATH, TOPIC("\"0\":[1,2]"));
	fixture_znode(fx, STATE_PATH, STATE("1", "2,1"));
	fixture_znode(fx, "/config/topics/a", CONFIG("\"x\":\"1\",\"y\":\"1\""));
	fixture_children(fx, "/brokers/ids", (const char *[]){ "1", "2", NULL });
	assert_string_equal(news(), "");
}

static void a_disagreement_of_the_sources_is_no_change(void **state)
{
	metadata("1 3", "says a 0 leader=3 replicas=3,1 isr=3\nsays b 0 leader=1 replicas=1", 3);
	load();
	metadata("1 3", "says a 0 leader=3 replicas=3,1 isr=3", 3);
	assert_string_equal(news(), "");
	fixture_children(fx, "/brokers/topics", (const char *[]){ "a", "c", NULL });
	metadata("1 2", "says c 0 leader=1 replicas=1 isr=1", 1);
	fixture_znode(fx, "/brokers/topics/c", TOPIC("\"0\":[2,1]"));
	fixture_znode(fx, "/brokers/topics/c/partitions/0/state", STATE("2", "2,1"));
	assert_string_equal(news(), "created c; ");
}

static void an_isr_that_shrinks_and_grows_gives_two_transitions(void **state)
{
	load();
	fixture_znode(fx, STATE_PATH, STATE("2", "2"));
	fixture_znode(fx, STATE_PATH, STATE("2", "2,1"));
	assert_string_equal(news(), "leader a 1>2; isr a [1,2]>[2]; isr a [2]>[2,1]; ");
	fixture_znode(fx, STATE_PATH, STATE("1", "2,1"));
	assert_int_equal(next()->at.ms, fixture_now(fx).ms);
}

static void a_move_and_a_new_partition_change_the_assignment(void **state)
{
	load();
	fixture_znode(
		fx, TOPIC_PATH, "{\"partitions\":{\"0\":[1,2]},\"removing_replicas\":{\"0\":[2]}}");
	fixture_znode(fx, TOPIC_PATH, TOPIC("\"0\":[1],\"1\":[2]"));
	assert_string_equal(news(),
		"assignment a [1,2]>[1,2 moving]; assignment a [1,2 moving]>[1]; "
		"assignment a 1 0>[2]; ");
}

static void brokers_and_controllers_come_and_go(void **state)
{
	load();
	fixture_children(fx, "/brokers/ids", (const char *[]){ "2", NULL });
	fixture_znode(fx, "/brokers/ids/1", NULL);
	fixture_znode(fx, "/controller", NULL);
	fixture_znode(fx, "/controller", CONTROLLER("2"));
	fixture_znode(fx, "/controller_epoch", "2");
	fixture_znode(fx, "/brokers/ids/1", BROKER);
	assert_string_equal(news(), "down 1; controller 1>-1; controller -1>2; epoch 1>2; up 1; ");
	fixture_znode(fx, "/controller", CONTROLLER("2"));
	assert_string_equal(news(), "controller 2>2; ");
}

static void topics_are_created_deleted_and_recreated(void **state)
{
	static const char node[] = TOPIC("\"0\":[2]");

	load();
	model_apply(fx->md,
		event_from_znode(TOPIC_PATH, ZNODE_OK, NULL, node, strlen(node),
			&(struct znode_stat){ .czxid = 9999 }, fx->epoch, (mono_ms){ fx->at },
			fixture_now(fx)));
	fixture_children(fx, "/brokers/topics", (const char *[]){ "b", NULL });
	fixture_znode(fx, "/brokers/topics/b", node);
	fixture_znode(fx, "/brokers/topics/b", NULL);
	assert_string_equal(news(), "recreated a; deleted a; created b; deleted b; ");
}

static void each_changed_setting_is_a_transition(void **state)
{
	load();
	fixture_znode(fx, "/config/topics/a", CONFIG("\"y\":\"2\",\"z\":\"3\""));
	assert_string_equal(news(), "config a x '1'>0; config a y '1'>'2'; config a z 0>'3'; ");
	fixture_children(fx, "/config/topics", NULL);
	fixture_children(fx, "/config/brokers", NULL);
	assert_string_equal(
		news(), "config a y '2'>0; config a z '3'>0; config 1 num.io.threads '4'>0; ");
	fixture_znode(fx, "/config/brokers/<default>", CONFIG("\"ssl.key.password\":\"secret\""));
	assert_string_equal(news(), "config ssl.key.password 0>'***'; ");
}

static void a_log_dir_fails_and_returns(void **state)
{
	load();
	fixture_said(fx, "dir /a\ndir /b error=56\ndisks 1\n");
	fixture_said(fx, "dir /a error=56\ndir /b\ndisks 1\n");
	assert_string_equal(news(), "dir 1 /a 0>56; dir 1 /b 56>0; ");
}

static void metadata_gives_the_same_transitions(void **state)
{
	model_set_mode(fx->md, MODE_BROKERS);
	metadata("1 2", "says a 0 leader=1 replicas=1,2 isr=1,2\nsays b 0 leader=1 replicas=1", 1);
	fixture_said(fx, "reassigning 1\n");
	assert_string_equal(news(), "");
	metadata("2 3", "says a 0 leader=2 replicas=2,1 isr=2\nsays c 0 leader=2 replicas=2", 2);
	assert_string_equal(news(),
		"up 3; down 1; controller 1>2; assignment a [1,2]>[2,1]; leader a 1>2; "
		"isr a [1,2]>[2]; created c; deleted b; ");
}

static void configs_from_brokers_give_the_same_transitions(void **state)
{
	model_set_mode(fx->md, MODE_BROKERS);
	metadata("1 2", "says a 0 leader=1 replicas=1,2 isr=1,2", 1);
	fixture_said(fx, "reassigning 1\ntopic-config a x=1 y=1\noverrides 1 num.io.threads=4");
	assert_string_equal(news(), "");
	fixture_said(fx, "topic-config a y=2\noverrides 1 num.io.threads=5");
	assert_string_equal(
		news(), "config a x '1'>0; config a y '1'>'2'; config 1 num.io.threads '4'>'5'; ");
	fixture_said(fx, "defaults 1 z=1\ndefaults 2 z=1");
	assert_string_equal(news(), "config 1 num.io.threads '5'>0; config z 0>'1'; ");
}

static void a_move_that_was_running_at_the_start_is_no_change(void **state)
{
	model_set_mode(fx->md, MODE_BROKERS);
	metadata("1 2", "says a 0 leader=1 replicas=2,1 isr=1", 1);
	fixture_said(fx, "reassigns a 0 replicas=2,1 adding=2 removing=1\nreassigning 1\n");
	assert_string_equal(news(), "");
	metadata("1 2", "says a 0 leader=1 replicas=2 isr=1", 1);
	assert_string_equal(news(), "assignment a [2,1 moving]>[2]; ");
}

static void metadata_shows_a_recreated_topic_as_one_transition(void **state)
{
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx, "reassigning 1\n");
	metadata("1 2", "says a 0 leader=1 epoch=5 replicas=1 isr=1", 1);
	metadata("1 2", "says a 0 leader=2 epoch=0 replicas=2 isr=2", 1);
	assert_string_equal(news(), "recreated a; ");
}

static void only_the_reader_that_fell_behind_gets_a_gap(void **state)
{
	uint64_t other = 0;
	size_t n = 0;

	load();
	for (int i = 0; i <= TRANSITIONS_MAX; i++) {
		fixture_znode(fx, STATE_PATH, i % 2 ? STATE("1", "1,2") : STATE("2", "1,2"));
		assert_int_equal(transitions_next(&fixture_cluster(fx)->transitions, &other)->kind,
			TRANSITION_LEADER);
	}
	assert_int_equal(next()->kind, TRANSITION_GAP);
	while (next())
		n++;
	assert_int_equal(n, TRANSITIONS_MAX);
}

static void long_values_do_not_fill_the_memory(void **state)
{
	enum { SIZE = 1 << 20 };
	struct transitions ring = { 0 };
	char *value = memset(mem_zalloc(SIZE), 'x', SIZE - 1);

	for (int i = 0; i < 100; i++)
		transitions_append(
			&ring, &(struct transition){ TRANSITION_CONFIG, .after.text = value });
	assert_in_range(ring.end - ring.first, 1, TRANSITIONS_MAX_BYTES / SIZE + 1);
	transitions_clear(&ring);
	mem_free(&value);
}

static void a_reset_is_a_gap_and_the_next_reading_is_a_first_one(void **state)
{
	load();
	fixture_znode(fx, STATE_PATH, STATE("2", "1,2"));
	assert_string_equal(news(), "leader a 1>2; ");
	model_reset(fx->md);
	load();
	assert_string_equal(news(), "gap; ");
	fixture_znode(fx, STATE_PATH, STATE("2", "1,2"));
	assert_string_equal(news(), "leader a 1>2; ");
}

#define CLAIM(test) cmocka_unit_test_setup_teardown(test, begin, end)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		CLAIM(the_first_reading_and_an_equal_one_are_no_change),
		CLAIM(a_disagreement_of_the_sources_is_no_change),
		CLAIM(an_isr_that_shrinks_and_grows_gives_two_transitions),
		CLAIM(a_move_and_a_new_partition_change_the_assignment),
		CLAIM(brokers_and_controllers_come_and_go),
		CLAIM(topics_are_created_deleted_and_recreated),
		CLAIM(each_changed_setting_is_a_transition),
		CLAIM(a_log_dir_fails_and_returns),
		CLAIM(metadata_gives_the_same_transitions),
		CLAIM(configs_from_brokers_give_the_same_transitions),
		CLAIM(a_move_that_was_running_at_the_start_is_no_change),
		CLAIM(metadata_shows_a_recreated_topic_as_one_transition),
		CLAIM(only_the_reader_that_fell_behind_gets_a_gap),
		CLAIM(long_values_do_not_fill_the_memory),
		CLAIM(a_reset_is_a_gap_and_the_next_reading_is_a_first_one),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
