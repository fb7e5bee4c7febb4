/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Reads /consumers once, on request and without watches. An empty /consumers costs one read. A
 * group costs one more, or two if it has offsets. Only a group with members costs one for each
 * topic. The scan runs under the handle's `turn`.
 */
#include "base/array.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/zookeeper/zkconsumers.h"
#include "io/clock.h"
#include "zk_parts.h"

enum {
	READS_AT_ONCE = 500, /* the watches of the session wait behind them */
	SCAN_MS = 8000       /* a deletion's check has APPRAISAL_TOTAL_S */
};

enum node_kind {
	NODE_GROUPS,  /* /consumers */
	NODE_OFFSETS, /* /consumers/GROUP/offsets */
	NODE_MEMBERS, /* /consumers/GROUP/ids */
	NODE_OWNERS   /* /consumers/GROUP/owners/TOPIC */
};

/* A node whose children are wanted. */
struct consumer_node {
	struct zk_handle *h;
	enum node_kind kind;
	const char *group, *path;
	size_t first, n; /* the readers that it is about */
	struct consumer_node *next;
};

struct zk_consumer_scan {
	struct arena *ar; /* owns the nodes */
	struct zk_consumers *found;
	struct consumer_node *unsent;
	size_t n_out;
	mono_ms deadline;
};

static void want(struct zk_handle *h, struct consumer_node node)
{
	struct consumer_node *copy = arena_alloc(h->scan->ar, sizeof(*copy));

	*copy = node;
	copy->h = h;
	copy->next = h->scan->unsent;
	h->scan->unsent = copy;
}

static void want_offsets(struct zk_handle *h, const char *name)
{
	struct zk_consumer_scan *scan = h->scan;

	want(h,
		(struct consumer_node){ .kind = NODE_OFFSETS,
			.group = arena_strdup(scan->found->ar, name),
			.path = arena_printf(scan->ar, "/consumers/%s/offsets", name) });
}

static void take_topics(const struct consumer_node *node, const struct String_vector *names)
{
	struct zk_consumer_scan *scan = node->h->scan;

	want(node->h,
		(struct consumer_node){ .kind = NODE_MEMBERS,
			.path = arena_printf(scan->ar, "/consumers/%s/ids", node->group),
			.first = scan->found->n,
			.n = (size_t)names->count });
	for (int32_t i = 0; i < names->count; i++)
		zk_consumers_add(scan->found, node->group, names->data[i]);
}

static void want_owners(struct zk_handle *h, size_t at)
{
	const struct zk_reader *reader = &h->scan->found->v[at];
	const char *path =
		arena_printf(h->scan->ar, "/consumers/%s/owners/%s", reader->group, reader->topic);

	want(h, (struct consumer_node){ .kind = NODE_OWNERS, .path = path, .first = at, .n = 1 });
}

/* There is at least one child. */
static void take_children(const struct consumer_node *node, const struct String_vector *names)
{
	switch (node->kind) {
	case NODE_GROUPS:
		for (int32_t i = 0; i < names->count; i++)
			want_offsets(node->h, names->data[i]);
		break;
	case NODE_OFFSETS:
		take_topics(node, names);
		break;
	case NODE_MEMBERS:
		for (size_t i = 0; i < node->n; i++)
			want_owners(node->h, node->first + i);
		break;
	case NODE_OWNERS:
		node->h->scan->found->v[node->first].is_running = true;
		break;
	}
}

static void take_failure(const struct consumer_node *node, int rc)
{
	char text[120];
	const char *why;

	if (zk_rc_of(node->h, rc, text, sizeof(text), &why) != ZNODE_ABSENT)
		zk_consumers_fail(node->h->scan->found, node->path, why);
}

static void emit(struct zk *zk, struct zk_consumers *found)
{
	struct event *ev = event_new(EV_CONSUMERS, 0, clock_mono(), clock_wall());

	log_put(LOG_INFO, "zk", "/consumers: %zu reads", found->n_reads);
	zk_consumers_finish(found);
	ev->u.consumers = found;
	zk_emit(zk, ev);
}

static void end_scan(struct zk_handle *h)
{
	emit(h->zk, h->scan->found);
	arena_free(&h->scan->ar);
	mem_free(&h->scan);
}

static void on_children(int rc, const struct String_vector *names, const void *data);

static void send_read(struct zk_handle *h, struct consumer_node *node)
{
	const char *path = arena_printf(h->scan->ar, "%s%s", h->zk->opt.connect.chroot, node->path);

	atomic_fetch_add(&h->out, 1);
	int rc = zoo_aget_children(h->zh, path, 0, on_children, node);

	if (rc != ZOK) {
		zk_out_minus_one(h);
		take_failure(node, rc);
		return;
	}
	atomic_fetch_add_explicit(&h->zk->n_reads, 1, memory_order_relaxed);
	h->scan->found->n_reads++;
	h->scan->n_out++;
}

static void go_on(struct zk_handle *h)
{
	struct zk_consumer_scan *scan = h->scan;

	if (scan->unsent && clock_mono().ms > scan->deadline.ms) {
		zk_consumers_fail(scan->found, "a part of /consumers", "the reading took too long");
		scan->unsent = NULL;
	}
	while (scan->unsent && scan->n_out < READS_AT_ONCE) {
		struct consumer_node *node = scan->unsent;

		scan->unsent = node->next;
		send_read(h, node);
	}
	if (scan->n_out == 0)
		end_scan(h);
}

static void on_children(int rc, const struct String_vector *names, const void *data)
{
	const struct consumer_node *node = data;
	struct zk_handle *h = node->h;

	pthread_mutex_lock(&h->turn);
	if (zk_answer_begins(h, rc)) {
		h->scan->n_out--;
		if (rc != ZOK)
			take_failure(node, rc);
		else if (names->count > 0)
			take_children(node, names);
		go_on(h);
	}
	pthread_mutex_unlock(&h->turn);
}

static void begin_scan(struct zk_handle *h)
{
	h->scan = mem_zalloc(sizeof(*h->scan));
	h->scan->ar = arena_new(0);
	h->scan->found = zk_consumers_new();
	h->scan->deadline.ms = clock_mono().ms + SCAN_MS;
	want(h, (struct consumer_node){ .kind = NODE_GROUPS, .path = "/consumers" });
}

static bool take_request(struct zk *zk)
{
	pthread_mutex_lock(&zk->lock);
	bool was_requested = zk->wants_consumers;

	zk->wants_consumers = false;
	pthread_mutex_unlock(&zk->lock);
	return was_requested;
}

void zk_consumers_begin(struct zk_handle *h)
{
	take_request(h->zk);
	pthread_mutex_lock(&h->turn);
	if (!h->scan) {
		begin_scan(h);
		go_on(h);
	}
	pthread_mutex_unlock(&h->turn);
}

void zk_consumers_settle(struct zk_handle *h)
{
	if (take_request(h->zk) && !h->scan)
		begin_scan(h);
	if (!h->scan)
		return;
	zk_consumers_fail(h->scan->found, "/consumers", "the session was lost");
	end_scan(h);
}

void zk_read_consumers(struct zk *zk)
{
	pthread_mutex_lock(&zk->lock);
	bool has_session = zk->h && zk->h->is_up;

	zk->wants_consumers = has_session;
	pthread_cond_signal(&zk->changed);
	pthread_mutex_unlock(&zk->lock);
	if (has_session)
		return;
	struct zk_consumers *none = zk_consumers_new();

	zk_consumers_fail(none, "/consumers", "kafops has no session");
	emit(zk, none);
}
