/* SPDX-License-Identifier: Apache-2.0 */
/*
 * AlterReplicaLogDirs (34), versions 0 to 2. Each item's `after` is its log dir.
 * Source: AlterReplicaLogDirsRequest.json and its response, ReplicaManager, 2.5 to 3.9.
 */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "wire/change.h"
#include "wire/pass.h"

static int by_dir(const void *a, const void *b)
{
	const struct command_item *x = a, *y = b;
	int order = strcmp(x->after, y->after);

	order = order != 0 ? order : strcmp(x->topic, y->topic);
	return order != 0 ? order : (x->partition > y->partition) - (x->partition < y->partition);
}

/* How many of the items have the dir of the first. */
static size_t count_in_dir(const struct command_item *items, size_t n)
{
	size_t count = 1;

	while (count < n && strcmp(items[count].after, items->after) == 0)
		count++;
	return count;
}

static void encode(struct wire_writer *wr, const struct request *rq)
{
	struct command_item *items = mem_dup(rq->items, rq->n * sizeof(*items));
	size_t n_dirs = 0;

	qsort(items, rq->n, sizeof(*items), by_dir);
	for (size_t i = 0; i < rq->n; i += count_in_dir(items + i, rq->n - i))
		n_dirs++;
	wire_put_count(wr, n_dirs, "log dirs");
	for (size_t i = 0; i < rq->n;) {
		struct request of_dir = { .items = items + i,
			.n = count_in_dir(items + i, rq->n - i) };

		wire_put_string(wr, items[i].after, "log dir");
		wire_put_partitions(wr, &of_dir, NULL);
		wire_put_tags(wr);
		i += of_dir.n;
	}
	wire_put_tags(wr);
	mem_free(&items);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	wire_read_partitions(ps, results, false);
	wire_skip_tags(ps->rd);
}

static const char remembered[] = "the broker remembers the log dir for the new replica";

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "submitted", 0 },
	{ 3, OUTCOME_DONE, remembered, 0 },
	{ 9, OUTCOME_DONE, remembered, 0 },
	{ 17, OUTCOME_REFUSED, "the topic's name is too long for a log-dir move", 0 },
	{ 31, OUTCOME_REFUSED, "no permission: the ACL for ALTER on the cluster is missing", 0 },
	{ 39, OUTCOME_REFUSED, "the log dir is cordoned (cordoned.log.dirs)", 0 },
	{ 56, OUTCOME_REFUSED, "no log-dir move can start while a log dir of the broker is offline",
		0 },
	{ 57, OUTCOME_REFUSED, "the broker has no log dir with this path", 0 },
	{ 0 },
};

const struct wire_change wire_alter_log_dirs = {
	.api = WIRE_ALTER_LOG_DIRS,
	.noun = "replica",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out = "the broker's log dirs show whether the request was executed",
	.is_local = true,
};
