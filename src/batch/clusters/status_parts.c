/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the ordinary `kafops status` in a child for each cluster, and reads its answer. */
#include "status_parts.h"

#include <errno.h>
#include <poll.h>
#include <sys/mman.h>

#include "app/exit.h"
#include "app/world/loop.h"
#include "base/fd.h"
#include "base/mem.h"
#include "batch/print.h"

enum { CHILDREN_MAX = 100, CHECK_EVERY_MS = 500 };

struct part_query {
	struct profile_child child;
	mono_ms started;
	int output; /* a file in memory, so that the child never waits for its reader */
};

struct part_queries {
	const struct options *opt;
	program_fn *program;
	struct status_parts *parts;
	struct part_query *v;
	size_t n_started, n_running;
};

static json_t *unknown_envelope(const struct options *opt, const char *name, const char *why)
{
	struct status_answer answer = status_unknown(name, &opt->thresholds, why);
	struct envelope env = { .command = opt->command,
		.taken_at = loop_real_now(),
		.zookeeper = "not asked",
		.brokers = "not asked",
		.warnings = json_array(),
		.items = json_array() };

	answer.taken_at = env.taken_at;
	json_push(env.warnings, json_text(why));
	json_push(env.items, status_item(&answer));
	json_t *envelope = envelope_json(&env);

	json_put(envelope, "part", status_part(&answer, json_array()));
	json_decref(env.warnings);
	json_decref(env.items);
	return envelope;
}

/* False: kafops has run out of processes or descriptors. Retry after a child has ended. */
static bool start_next(struct part_queries *all)
{
	struct status_part *part = &all->parts->v[all->n_started];
	struct part_query *query = &all->v[all->n_started];
	struct err err = { 0 };

	query->started = loop_real_mono();
	query->output = memfd_create("status", MFD_CLOEXEC);
	struct child_job job = { .opt = all->opt,
		.program = all->program,
		.profile = part->name,
		.role = ROLE_STATUS,
		.output = query->output };

	if (query->output < 0)
		err_set(&err, ERR_IO, "can't start a process: %s", ERRNO_TEXT(errno));
	if (query->output >= 0 && profile_child_start(&query->child, &job, &err)) {
		all->n_running++;
	} else {
		fd_close(query->output);
		if (all->n_running > 0)
			return false;
		part->envelope = unknown_envelope(all->opt, part->name, err.text);
	}
	all->n_started++;
	return true;
}

/* NULL: the child has given no whole answer. */
static json_t *read_envelope(int output)
{
	SCOPED_STRBUF(text);

	if (lseek(output, 0, SEEK_SET) != 0 || !fd_read(output, JSON_INPUT_MAX_BYTES, &text))
		return NULL;
	return json_read_object(text.s, text.len, NULL);
}

/* A child enforces the timeout itself, unless it is suspended. */
static bool is_overdue(const struct part_queries *all, const struct part_query *query)
{
	dur_ms limit = 2 * (all->opt->timeout + all->opt->sample) + CHILD_READING_S * 1000;

	return mono_since(loop_real_mono(), query->started) > limit;
}

static void take_answers(struct part_queries *all)
{
	for (size_t i = 0; i < all->n_started; i++) {
		struct status_part *part = &all->parts->v[i];
		struct child_news news = profile_child_check(&all->v[i].child, NULL);

		if (news.state >= CHILD_HAS_EXITED) {
			part->envelope = read_envelope(all->v[i].output);
		} else if (!part->envelope && is_overdue(all, &all->v[i])) {
			profile_child_reap(&all->v[i].child);
			str_copy_message(news.reason, sizeof(news.reason),
				"the process for this cluster doesn't respond");
		} else {
			continue;
		}
		if (!part->envelope)
			part->envelope = unknown_envelope(all->opt, part->name, news.reason);
		close(all->v[i].output);
		all->n_running--;
	}
}

static void stop_all(struct part_queries *all)
{
	for (size_t i = 0; i < all->n_started; i++)
		profile_child_stop(&all->v[i].child);
	for (size_t i = 0; i < all->n_started; i++)
		profile_child_reap(&all->v[i].child);
}

bool status_parts_collect(const struct options *opt, const struct profiles *profiles,
	program_fn *program, struct status_parts *out, struct arena *ar)
{
	struct part_queries all = { .opt = opt,
		.program = program,
		.parts = out,
		.v = arena_alloc(ar, (profiles->n + 1) * sizeof(*all.v)) };
	struct pollfd news = { .fd = exit_fd(), .events = POLLIN };

	*out = (struct status_parts){ .v = arena_alloc(ar, (profiles->n + 1) * sizeof(*out->v)) };
	for (size_t i = 0; i < profiles->n; i++)
		if (profiles->v[i].is_watched)
			out->v[out->n++].name = profiles->v[i].name;
	exit_unblock();
	while (exit_signal() == 0) {
		take_answers(&all);
		while (all.n_started < out->n && all.n_running < CHILDREN_MAX)
			if (!start_next(&all))
				break;
		if (all.n_running == 0)
			return true;
		poll(&news, 1, CHECK_EVERY_MS);
	}
	stop_all(&all);
	return false;
}
