/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Where Kafka is, when it isn't where it was looked for: a chroot that was forgotten, mistyped or changed is the usual reason for
 * an empty cluster. The nodes around the place are listed, at most READS_MAX of them, and what looks like the root of a Kafka cluster is named.
 * Everything here runs on the library's completion thread, under the handle's `turn`.
 */
#include "zk_parts.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"

enum { READS_MAX = 60, FOUND_MAX = 3, DEPTH_MAX = 2 /* below a place where the search begins */ };

struct near_read {
	struct zk_near *near;
	char *path;
	int depth;
};

struct zk_near {
	struct zk_handle *h;
	struct near_read reads[READS_MAX];
	size_t n, out;
	size_t found[FOUND_MAX], n_found; /* of reads; n_found may be more */
	zk_near_fn *done;
};

static void on_children(int rc, const struct String_vector *names, const void *data);

static void look(struct zk_near *near, const char *path, int depth)
{
	struct near_read *rd = &near->reads[near->n];

	if (near->n == READS_MAX)
		return;
	for (size_t i = 0; i < near->n; i++)
		if (strcmp(near->reads[i].path, path) == 0)
			return;
	atomic_fetch_add(&near->h->out, 1);
	*rd = (struct near_read){ near, mem_strdup(path), depth };
	near->n++;
	if (zoo_aget_children(near->h->zh, path, 0, on_children, rd) == ZOK)
		near->out++;
	else
		zk_out_minus_one(near->h);
}

static bool has_name(const struct String_vector *names, const char *name)
{
	for (int32_t i = 0; i < names->count; i++)
		if (strcmp(names->data[i], name) == 0)
			return true;
	return false;
}

/* What each broker makes when it starts (KafkaZkClient.createTopLevelPaths). */
static bool is_kafka(const struct String_vector *names)
{
	return has_name(names, "brokers") && has_name(names, "config") && has_name(names, "admin");
}

/* The likely ones first, as not all may be read. */
static void look_below(struct zk_near *near, const struct near_read *rd, const struct String_vector *names)
{
	char path[ZKCONNECT_CHROOT_MAX];

	for (int likely = 1; likely >= 0; likely--)
		for (int32_t i = 0; i < names->count; i++)
			if ((str_casefind(names->data[i], "kafka") != NULL) == likely && strcmp(names->data[i], "zookeeper") != 0 &&
			    str_printf(path, sizeof(path), "%s/%s", strcmp(rd->path, "/") == 0 ? "" : rd->path, names->data[i]))
				look(near, path, rd->depth + 1);
}

static char *found_text(const struct zk_near *near)
{
	size_t n = near->n_found < FOUND_MAX ? near->n_found : FOUND_MAX;
	SCOPED_STRBUF(sb);

	if (n == 0)
		return NULL;
	strbuf_put(&sb, n == 1 ? "There is one at " : "There are some at ");
	for (size_t i = 0; i < n; i++) {
		const char *path = near->reads[near->found[i]].path;

		strbuf_printf(&sb, "%s%s", i == 0 ? "" : i + 1 == n && near->n_found <= FOUND_MAX ? " and " : ", ", path);
		if (strcmp(path, "/") == 0)
			strbuf_put(&sb, " (no chroot)");
	}
	strbuf_put(&sb, near->n_found > FOUND_MAX ? " and elsewhere." : ".");
	return strbuf_take(&sb);
}

static void take_children(struct near_read *rd, int rc, const struct String_vector *names)
{
	struct zk_near *near = rd->near;
	char *text;

	near->out--;
	if (!zk_answer_begins(near->h, rc))
		return;
	if (rc == ZOK && is_kafka(names)) {
		if (near->n_found < FOUND_MAX)
			near->found[near->n_found] = (size_t)(rd - near->reads);
		near->n_found++;
	} else if (rc == ZOK && rd->depth < DEPTH_MAX) {
		look_below(near, rd, names);
	}
	if (near->out > 0)
		return;
	text = found_text(near);
	near->done(near->h, text);
	mem_free(&text);
}

static void on_children(int rc, const struct String_vector *names, const void *data)
{
	struct near_read *rd = (struct near_read *)(uintptr_t)data;
	struct zk_handle *h = rd->near->h;

	pthread_mutex_lock(&h->turn);
	take_children(rd, rc, names);
	pthread_mutex_unlock(&h->turn);
}

bool zk_near_begin(struct zk_handle *h, zk_near_fn *done)
{
	size_t len = strlen(h->zk->opt.connect.chroot);
	char path[ZKCONNECT_CHROOT_MAX];

	zk_near_free(&h->near);
	h->near = mem_zalloc(sizeof(*h->near));
	h->near->h = h;
	h->near->done = done;
	/* From the place itself upwards to the root. */
	while (len > 0 && str_copyn(path, sizeof(path), h->zk->opt.connect.chroot, len)) {
		look(h->near, path, 0);
		while (len > 0 && path[--len] != '/')
			continue;
	}
	look(h->near, "/", 0);
	return h->near->out > 0;
}

void zk_near_free(struct zk_near **pp)
{
	if (*pp == NULL)
		return;
	for (size_t i = 0; i < (*pp)->n; i++)
		mem_free(&(*pp)->reads[i].path);
	mem_free(pp);
}
