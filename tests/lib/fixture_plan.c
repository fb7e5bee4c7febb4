/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the description of a cluster into znodes and answers of brokers. */
#include "tests/lib/fixture_plan.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"

enum { EVENT_MS = 1000, STORAGE_ERROR = 56, TEXT_MAX = 400 };

struct fixture_topic {
	struct fixture_partition *parts;
	size_t n, cap;
	bool is_changed;
};

struct fixture_plan *fixture_plan_new(int n_brokers)
{
	struct fixture_plan *fp = mem_zalloc(sizeof(*fp));

	fp->fx = fixture_new();
	fp->topics = map_new();
	fixture_load_text(fp->fx,
		"/cluster/id\t{\"version\":\"1\",\"id\":\"fixture\"}\n/controller_epoch\t1\n"
		"/brokers/ids\n/brokers/topics\n/admin/delete_topics\n/config/topics\n"
		"/config/brokers\n");
	for (int id = 1; id <= n_brokers; id++)
		fixture_plan_broker(fp, id);
	return fp;
}

static void free_topic(void *value)
{
	struct fixture_topic *topic = value;

	mem_free(&topic->parts);
	mem_free(&topic);
}

void fixture_plan_free(struct fixture_plan **pp)
{
	if (!*pp)
		return;
	fixture_free(&(*pp)->fx);
	map_free(&(*pp)->topics, free_topic);
	mem_free(&(*pp)->brokers);
	mem_free(pp);
}

struct fixture_broker *fixture_plan_broker(struct fixture_plan *fp, int32_t id)
{
	struct fixture_broker *br;

	fp->brokers_changed = true;
	for (size_t i = 0; i < fp->n_brokers; i++)
		if (fp->brokers[i].id == id)
			return &fp->brokers[i];
	br = array_push(fp->brokers, fp->n_brokers, fp->cap_brokers);
	*br = (struct fixture_broker){ .id = id, .n_dirs = 1, .min_isr = 1, .version = "3.9" };
	return br;
}

struct fixture_partition *fixture_plan_partition(
	struct fixture_plan *fp, const char *topic, int32_t partition)
{
	struct fixture_topic *tp = map_find(fp->topics, topic);

	if (!tp) {
		tp = mem_zalloc(sizeof(*tp));
		map_set(fp->topics, topic, tp);
	}
	while (tp->n <= (size_t)partition)
		*array_push(tp->parts, tp->n, tp->cap) = (struct fixture_partition){ 0 };
	tp->is_changed = true;
	return &tp->parts[partition];
}

void fixture_plan_dirs(struct fixture_plan *fp, int n_dirs, int64_t volume)
{
	assert(n_dirs <= FIXTURE_DIRS_MAX);
	for (size_t i = 0; i < fp->n_brokers; i++) {
		fp->brokers[i].n_dirs = n_dirs;
		for (int d = 0; d < n_dirs; d++)
			fp->brokers[i].volume[d] = volume;
	}
}

void fixture_plan_topic(
	struct fixture_plan *fp, const char *topic, const char *assignment, int64_t bytes)
{
	fixture_plan_delete(fp, topic);
	for (int32_t id = 0; *assignment; id++) {
		struct fixture_partition *pt = fixture_plan_partition(fp, topic, id);
		char *end;

		pt->bytes = bytes;
		do {
			assert(pt->n_replicas < FIXTURE_REPLICAS_MAX);
			pt->replicas[pt->n_replicas] = (int32_t)strtol(assignment, &end, 10);
			assert(end != assignment);
			if (str_starts(end, "/d"))
				pt->dirs[pt->n_replicas] = (uint8_t)(strtol(end + 2, &end, 10) - 1);
			pt->n_replicas++;
			assignment = end + (*end != '\0');
		} while (*end == ',');
	}
}

void fixture_plan_fill(
	struct fixture_plan *fp, int n_topics, int n_partitions, int rf, int64_t max_bytes)
{
	uint64_t seed = 1;

	assert(rf <= FIXTURE_REPLICAS_MAX && (size_t)rf <= fp->n_brokers);
	for (int i = 0; i < n_topics * n_partitions; i++) {
		struct fixture_partition *pt;
		char name[TEXT_MAX];

		str_printf(name, sizeof(name), "t%05d", i / n_partitions);
		pt = fixture_plan_partition(fp, name, i % n_partitions);
		seed = seed * UINT64_C(6364136223846793005) + 1;
		pt->bytes = 1 + (int64_t)(seed >> 20) % max_bytes;
		pt->n_replicas = (uint8_t)rf;
		for (int r = 0; r < rf; r++) {
			const struct fixture_broker *br =
				&fp->brokers[(i + r) % (int)fp->n_brokers];

			pt->replicas[r] = br->id;
			if (br->n_dirs)
				pt->dirs[r] = (uint8_t)(i / (int)fp->n_brokers % br->n_dirs);
		}
	}
}

void fixture_plan_delete(struct fixture_plan *fp, const char *topic)
{
	struct fixture_topic *tp = map_remove(fp->topics, topic);

	if (tp)
		free_topic(tp);
}

/* The fixture adds a second for each event. This keeps the time of the next event as it is. */
static struct fixture *same_time(struct fixture_plan *fp)
{
	fp->fx->at -= EVENT_MS;
	return fp->fx;
}

static void register_broker(struct fixture_plan *fp, const struct fixture_broker *br)
{
	char path[TEXT_MAX], rack[TEXT_MAX] = "", data[TEXT_MAX];

	if (br->rack)
		str_printf(rack, sizeof(rack), ",\"rack\":\"%s\"", br->rack);
	str_printf(path, sizeof(path), "/brokers/ids/%d", br->id);
	str_printf(data, sizeof(data),
		"{\"version\":4,\"host\":\"kafka%d.example\",\"port\":9092,\"timestamp\":\"1\","
		"\"listener_security_protocol_map\":{\"PLAINTEXT\":\"PLAINTEXT\"},"
		"\"jmx_port\":-1,\"endpoints\":[\"PLAINTEXT://kafka%d.example:9092\"]%s}",
		br->id, br->id, rack);
	fixture_znode(same_time(fp), path, br->is_down ? NULL : data);
}

static void apply_brokers(struct fixture_plan *fp)
{
	struct arena *ar = arena_new(0);
	const char **ids = arena_alloc(ar, (fp->n_brokers + 1) * sizeof(*ids));
	size_t n = 0;

	for (size_t i = 0; i < fp->n_brokers; i++)
		if (!fp->brokers[i].is_down)
			ids[n++] = arena_printf(ar, "%d", fp->brokers[i].id);
	fixture_children(same_time(fp), "/brokers/ids", ids);
	for (size_t i = 0; i < fp->n_brokers; i++)
		register_broker(fp, &fp->brokers[i]);
	fixture_znode(same_time(fp), "/controller",
		n ? arena_printf(ar, "{\"version\":1,\"brokerid\":%s,\"timestamp\":\"1\"}", ids[0])
		  : NULL);
	arena_free(&ar);
}

static void put_replicas(struct strbuf *out, const struct fixture_partition *pt, unsigned mask)
{
	const char *comma = "";

	strbuf_putc(out, '[');
	for (int r = 0; r < pt->n_replicas; r++)
		if (mask >> r & 1) {
			strbuf_printf(out, "%s%d", comma, pt->replicas[r]);
			comma = ",";
		}
	strbuf_putc(out, ']');
}

static void put_assignment(struct strbuf *out, const struct fixture_topic *tp)
{
	static const char *const fields[] = { "partitions", "adding_replicas",
		"removing_replicas" };

	strbuf_put(out, "{\"version\":2");
	for (size_t f = 0; f < sizeof(fields) / sizeof(*fields); f++) {
		const char *comma = "";

		strbuf_printf(out, ",\"%s\":{", fields[f]);
		for (size_t p = 0; p < tp->n; p++) {
			unsigned masks[] = { ~0U, tp->parts[p].adding, tp->parts[p].removing };

			if (!masks[f])
				continue;
			strbuf_printf(out, "%s\"%zu\":", comma, p);
			put_replicas(out, &tp->parts[p], masks[f]);
			comma = ",";
		}
		strbuf_putc(out, '}');
	}
	strbuf_putc(out, '}');
}

static void put_state(
	struct strbuf *out, const struct cluster *cl, const struct fixture_partition *pt)
{
	int32_t leader = BROKER_NONE;
	unsigned isr = 0;

	for (int r = pt->n_replicas - 1; r >= 0; r--)
		if (!((pt->out_of_sync | pt->adding) >> r & 1) &&
			cluster_broker_alive(cl, pt->replicas[r]) == KNOW_PRESENT) {
			leader = pt->replicas[r];
			isr |= 1U << r;
		}
	strbuf_printf(out,
		"{\"controller_epoch\":1,\"leader\":%d,\"version\":1,\"leader_epoch\":0,\"isr\":",
		leader);
	put_replicas(out, pt, isr ? isr : 1); /* Kafka never empties an ISR */
	strbuf_putc(out, '}');
}

static void apply_topic(struct fixture_plan *fp, const char *name, struct fixture_topic *tp)
{
	char path[TEXT_MAX];
	struct strbuf data;

	strbuf_init(&data);
	put_assignment(&data, tp);
	str_printf(path, sizeof(path), "/brokers/topics/%s", name);
	fixture_znode(same_time(fp), path, data.s);
	for (size_t p = 0; p < tp->n; p++) {
		strbuf_clear(&data);
		put_state(&data, fixture_cluster(fp->fx), &tp->parts[p]);
		str_printf(path, sizeof(path), "/brokers/topics/%s/partitions/%zu/state", name, p);
		fixture_znode(same_time(fp), path, data.s);
	}
	str_printf(path, sizeof(path), "/config/topics/%s", name);
	if (cluster_topic_find(fixture_cluster(fp->fx), name)->config_fact.know == KNOW_UNKNOWN)
		fixture_znode(same_time(fp), path, NULL);
	strbuf_fini(&data);
	tp->is_changed = false;
}

static void apply_topics(struct fixture_plan *fp)
{
	const char **names = mem_array(map_count(fp->topics) + 1, sizeof(*names));
	struct map_iter it = map_iter(fp->topics);
	const char *name;
	size_t n = 0;

	while (map_next(&it, &name, NULL))
		names[n++] = name;
	fixture_children(same_time(fp), "/brokers/topics", names);
	for (size_t i = 0; i < n; i++) {
		struct fixture_topic *tp = map_find(fp->topics, names[i]);

		if (tp->is_changed || fp->brokers_changed)
			apply_topic(fp, names[i], tp);
	}
	mem_free(&names);
}

static void add_replica(struct disks *ds, int dir, const char *topic, size_t partition,
	bool is_future, int64_t bytes)
{
	assert((size_t)dir < ds->n_dirs);
	if (ds->dirs[dir].error)
		return;
	disks_add_topic(ds, dir, topic);
	disks_add_replica(ds, (int32_t)partition, is_future, bytes, 0);
}

static void add_replicas(struct disks *ds, const struct fixture_broker *br, const char *name,
	const struct fixture_topic *tp)
{
	for (size_t p = 0; p < tp->n; p++) {
		const struct fixture_partition *pt = &tp->parts[p];

		if (pt->orphan_on && pt->orphan_on == br->id)
			add_replica(ds, 0, name, p, false, pt->bytes);
		for (int r = 0; r < pt->n_replicas; r++) {
			if (pt->replicas[r] != br->id)
				continue;
			add_replica(ds, pt->dirs[r], name, p, false,
				pt->adding >> r & 1 ? pt->copied : pt->bytes);
			if (pt->refused >> r & 1)
				ds->replicas[ds->n_replicas - 1].lag = -1;
			if (pt->future >> r & 1)
				add_replica(ds, (pt->dirs[r] + 1) % br->n_dirs, name, p, true,
					pt->copied);
		}
	}
}

static struct disks *disks_of(const struct fixture_plan *fp, const struct fixture_broker *br)
{
	struct map_iter it = map_iter(fp->topics);
	struct disks *ds = disks_new();
	const char *name;
	void *tp;

	for (int d = 0; d < br->n_dirs; d++) {
		bool is_offline = br->offline_dirs >> d & 1;
		char path[TEXT_MAX];

		str_printf(
			path, sizeof(path), "%s%d", br->dir_prefix ? br->dir_prefix : "/d", d + 1);
		disks_add_dir(ds, path, is_offline ? STORAGE_ERROR : br->dir_error,
			br->volume[d] && !is_offline ? br->volume[d] : -1, -1);
		ds->dirs[d].is_cordoned = br->cordoned_dirs >> d & 1;
	}
	while (map_next(&it, &name, &tp))
		add_replicas(ds, br, name, tp);
	disks_finish(ds);
	for (size_t d = 0; d < ds->n_dirs; d++) {
		struct disk_dir *dir = &ds->dirs[d];
		int64_t room = dir->total_bytes - dir->size_bytes;

		if (dir->total_bytes > 0)
			dir->usable_bytes = room > 0 ? room : 0;
	}
	return ds;
}

static void answer(struct fixture_plan *fp, const struct fixture_broker *br)
{
	struct event *ev = event_of_broker(
		EV_DISKS, br->id, NULL, (mono_ms){ 1 + fp->fx->at }, fixture_now(fp->fx));
	char line[TEXT_MAX];

	str_printf(line, sizeof(line), "link %d up", br->id);
	fixture_said(same_time(fp), line);
	str_printf(line, sizeof(line), "settings %d min.insync.replicas=%d %s%s", br->id,
		br->min_isr, br->version ? "inter.broker.protocol.version=" : "",
		br->version ? br->version : "");
	fixture_said(same_time(fp), line);
	ev->u.disks = disks_of(fp, br);
	model_apply(fp->fx->md, ev);
}

const struct cluster *fixture_plan_apply(struct fixture_plan *fp)
{
	fp->fx->at += EVENT_MS;
	if (fp->brokers_changed)
		apply_brokers(fp);
	apply_topics(fp);
	for (size_t i = 0; i < fp->n_brokers; i++)
		if (!fp->brokers[i].is_down && fp->brokers[i].n_dirs)
			answer(fp, &fp->brokers[i]);
	fixture_said(same_time(fp), "asked");
	fp->brokers_changed = false;
	return fixture_cluster(fp->fx);
}

const struct cluster *fixture_plan_pass(struct fixture_plan *fp, int seconds)
{
	void *value;

	for (struct map_iter it = map_iter(fp->topics); map_next(&it, NULL, &value);) {
		struct fixture_topic *tp = value;

		for (size_t p = 0; p < tp->n; p++)
			tp->parts[p].bytes += tp->parts[p].writes * seconds;
	}
	fp->fx->at += (dur_ms)(seconds - 1) * EVENT_MS;
	return fixture_plan_apply(fp);
}
