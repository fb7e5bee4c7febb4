/* SPDX-License-Identifier: Apache-2.0 */
/* A cluster of two brokers and its timeline, for the tests of events. */
#ifndef TESTS_UNIT_CORE_TIMELINE_WORLD_H
#define TESTS_UNIT_CORE_TIMELINE_WORLD_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/timeline/causes.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/text/event_text.h"

#define BROKER \
	"{\"host\":\"kafka\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}"
#define CONTROLLER(id) "{\"version\":1,\"brokerid\":" id ",\"timestamp\":\"1\"}"
#define TOPIC(partitions) "{\"version\":2,\"partitions\":{" partitions "}}"
#define CONFIG(settings) "{\"version\":1,\"config\":{" settings "}}"
#define NAMES(...) ((const char *[]){ __VA_ARGS__, NULL })
#define PARTITIONS "\"0\":[1,2],\"1\":[2,1]"

static struct fixture *fx;
static struct timeline tl;
static struct causes causes;
static struct arena *ar;
static size_t n_read;
static int epoch;

/* The fixture takes a second for each node. */
static inline void znode(const char *path, const char *data)
{
	fx->at -= 1000;
	fixture_znode(fx, path, data);
}

static inline void children(const char *path, const char *const *names)
{
	fx->at -= 1000;
	fixture_children(fx, path, names);
}

static inline void state(const char *topic, int partition, int leader, const char *isr)
{
	znode(arena_printf(ar, "/brokers/topics/%s/partitions/%d/state", topic, partition),
		arena_printf(ar,
			"{\"controller_epoch\":1,\"leader\":%d,\"leader_epoch\":%d,\"isr\":[%s]}",
			leader, epoch, isr));
}

static inline void pass(dur_ms time)
{
	causes_read(&causes, fixture_now(fx));
	timeline_sample_cluster(&tl, fixture_cluster(fx), fixture_now(fx));
	fx->at += time;
	causes_read(&causes, fixture_now(fx));
}

/* A new process, which sees only what happens from now on. */
static inline void start_watching(void)
{
	causes_end(&causes);
	timeline_fini(&tl);
	causes =
		(struct causes){ &tl, fx->world, .position = fixture_cluster(fx)->transitions.end };
	n_read = 0;
}

static inline int begin_empty(void **unused)
{
	fx = fixture_new();
	ar = arena_new(0);
	epoch = 0;
	start_watching();
	return 0;
}

/* Topic a is on both brokers, and topic b only on broker 2. It ends at 22:20:00. */
static inline int begin(void **unused)
{
	begin_empty(unused);
	fixture_load_text(fx,
		"/brokers/ids/1\t" BROKER "\n/brokers/ids/2\t" BROKER
		"\n/controller\t" CONTROLLER("1") "\n/brokers/topics/a\t" TOPIC(
			PARTITIONS) "\n/brokers/topics/b\t" TOPIC("\"0\":[2]") "\n");
	state("a", 0, 1, "1,2");
	state("a", 1, 2, "2,1");
	state("b", 0, 2, "2");
	epoch = 1;
	fx->at = 400000;
	start_watching();
	return 0;
}

static inline int end(void **unused)
{
	causes_end(&causes);
	timeline_fini(&tl);
	fixture_free(&fx);
	arena_free(&ar);
	return 0;
}

static inline const char *lines_of(const struct timeline *of, size_t from)
{
	const struct timeline_event *ev;
	struct strbuf out;

	strbuf_init(&out);
	for (size_t i = from; (ev = timeline_at(of, i)); i++)
		strbuf_printf(&out, "%s %s\n", timeline_kind_name(ev->kind), event_text(ev, ar));
	return strbuf_to_arena(&out, ar);
}

/* The events since the last call, when all are complete. */
static inline const char *news(void)
{
	size_t from = n_read;

	pass(10000);
	n_read = tl.n;
	assert_int_equal(causes_wait(&causes, fixture_now(fx)), -1);
	return lines_of(&tl, from);
}

static inline void kill_broker_2(void)
{
	children("/brokers/ids", NAMES("1"));
	state("a", 0, 1, "1");
	state("a", 1, 1, "1");
	state("b", 0, -1, "2");
}

static inline void start_broker_2(void)
{
	children("/brokers/ids", NAMES("1", "2"));
	znode("/brokers/ids/2", BROKER);
	state("b", 0, 2, "2");
	state("a", 0, 1, "1,2");
	state("a", 1, 1, "1,2");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

#endif
