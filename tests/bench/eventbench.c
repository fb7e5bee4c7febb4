/* SPDX-License-Identifier: Apache-2.0 */
/*
 * eventbench FILE: what events cost the UI thread, in a cluster of 200,000 partitions. Prints
 * "name TAB value TAB unit" for each figure, and writes a full history to FILE.
 */
#include <malloc.h>
#include <stdio.h>
#include <time.h>

#include "base/mem.h"
#include "core/timeline/causes.h"
#include "core/timeline/reconstruct.h"
#include "core/timeline/timeline_text.h"
#include "tests/lib/fixture.h"

enum { TOPICS = 4000, PARTS = 50, STORM_TOPICS = 1000, ROWS_EACH = 10 };

static struct fixture *fx;
static struct arena *ar;

static double cpu_ms(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &ts);
	return (double)ts.tv_sec * 1e3 + (double)ts.tv_nsec / 1e6;
}

static double heap_mb(void)
{
	struct mallinfo2 heap = mallinfo2();

	return (double)(heap.uordblks + heap.hblkhd) / 1e6;
}

static void report(const char *name, double begun)
{
	printf("events.%s\t%.1f\tms\n", name, cpu_ms() - begun);
}

static const char *topic_name(int topic)
{
	return arena_printf(ar, "team.orders.events-%05d", topic);
}

static void znode(const char *path, const char *data)
{
	fx->at -= 1000; /* the fixture takes a second for each node */
	fixture_znode(fx, path, data);
}

/* From epoch 1 on, each write changes the leader and the ISR. */
static void write_states(int topic, int from, int to, int epoch)
{
	for (int i = from; i < to; i++)
		znode(arena_printf(
			      ar, "/brokers/topics/%s/partitions/%d/state", topic_name(topic), i),
			arena_printf(ar,
				"{\"controller_epoch\":1,\"leader\":%d,\"leader_epoch\":%d,"
				"\"isr\":[%s2,3]}",
				1 + epoch % 2, epoch, epoch % 2 ? "" : "1,"));
	arena_clear(ar);
}

static void load(void)
{
	struct strbuf node;

	strbuf_init(&node);
	for (int i = 0; i < PARTS; i++)
		strbuf_printf(
			&node, "%s\"%d\":[1,2,3]", i ? "," : "{\"version\":1,\"partitions\":{", i);
	strbuf_put(&node, "}}");
	for (int topic = 0; topic < TOPICS; topic++) {
		znode(arena_printf(ar, "/brokers/topics/%s", topic_name(topic)), node.s);
		write_states(topic, 0, PARTS, 0);
	}
	strbuf_fini(&node);
	fixture_children(fx, "/brokers/ids", (const char *[]){ "1", "2", "3", NULL });
	fixture_loaded(fx);
}

static void measure_storm(struct causes *causes)
{
	double spent = 0, begun;
	struct strbuf text;

	for (int topic = 0; topic < STORM_TOPICS; topic++) {
		write_states(topic, 0, PARTS, 1);
		fx->at++;
		begun = cpu_ms();
		causes_read(causes, fixture_now(fx));
		timeline_sample_cluster(causes->tl, fixture_cluster(fx), fixture_now(fx));
		spent += cpu_ms() - begun;
	}
	begun = cpu_ms();
	strbuf_init(&text);
	causes_end(causes);
	timeline_write(causes->tl, 0, fixture_now(fx), &text);
	strbuf_fini(&text);
	report("storm", begun - spent);
	printf("events.storm-events\t%zu\tevents\n", timeline_count(causes->tl));
}

static void fill(struct causes *causes)
{
	for (int i = 0; i < TIMELINE_EVENTS_MAX; i++) {
		write_states(
			i % TOPICS, 0, ROWS_EACH, 1 + i / TOPICS + (i % TOPICS < STORM_TOPICS));
		causes_read(causes, fixture_now(fx));
		fx->at += 10000;
	}
	causes_end(causes);
}

static bool measure_file(const struct timeline *tl, const char *path)
{
	struct timeline_reader reader = { 1, .to = { INT64_MAX } };
	struct timeline copy = { 0 };
	FILE *file = fopen(path, "w");
	double begun = cpu_ms();
	struct strbuf text;

	strbuf_init(&text);
	timeline_write(tl, 0, fixture_now(fx), &text);
	report("replace", begun);
	bool is_ok = file && fwrite(text.s, 1, text.len, file) == text.len && fclose(file) == 0;
	double heap = heap_mb();

	begun = cpu_ms();
	is_ok &= timeline_read(&copy, &reader, text.s, text.len, NULL);
	report("load", begun);
	printf("events.memory\t%.1f\tMB\nevents.file\t%.1f\tMB\n", heap_mb() - heap,
		(double)text.len / 1e6);
	is_ok &= copy.n == TIMELINE_EVENTS_MAX && copy.n_rows == TIMELINE_ROWS_MAX;
	timeline_fini(&copy);
	strbuf_fini(&text);
	return is_ok;
}

static void measure_gap(const char *name, int n_changed_topics)
{
	struct timeline_gap gap = { .from = fixture_now(fx) };
	struct timeline tl = { 0 };
	double begun = cpu_ms();
	struct strbuf text;

	strbuf_init(&text);
	saved_state_write(fixture_cluster(fx), NULL, gap.from, &text);
	if (n_changed_topics == 0)
		report("state", begun);
	fx->at += 60000;
	for (int topic = 0; topic < n_changed_topics; topic++)
		write_states(topic, 0, PARTS, 100);
	gap.to = fixture_now(fx);
	begun = cpu_ms();
	saved_state_read(&gap.before, &text, NULL);
	reconstruct_gap(&tl, fx->world, &gap);
	saved_state_fini(&gap.before);
	report(name, begun);
	timeline_fini(&tl);
}

int main(int argc, char **argv)
{
	struct timeline tl = { 0 };

	fx = fixture_new();
	ar = arena_new(0);
	struct causes causes = { &tl, .facts = fx->world };

	load();
	measure_storm(&causes);
	fill(&causes);
	bool is_ok = argc == 2 && measure_file(&tl, argv[1]);

	timeline_fini(&tl);
	measure_gap("quiet-gap", 0);
	measure_gap("stormy-gap", STORM_TOPICS);
	arena_free(&ar);
	fixture_free(&fx);
	return !is_ok;
}
