/* SPDX-License-Identifier: Apache-2.0 */
/* --watch: prints the answer, and then a line for each change. */
#include "batch/watch.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "app/exit.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "batch/groups.h"
#include "batch/wait.h"

enum { TOPICS_MAX = 200 };

bool watch_print(void *watch, json_t *line)
{
	struct watch *wa = watch;
	SCOPED_STRBUF(out);

	json_write(&out, line);
	strbuf_putc(&out, '\n');
	json_decref(line);
	errno = 0;
	if (fwrite(out.s, 1, out.len, stdout) != out.len || fflush(stdout) != 0)
		wa->error = errno ? errno : EIO;
	return wa->error == 0;
}

static void put_snapshot(struct watch *wa, const struct envelope *env)
{
	json_t *line = json_object();

	json_put(line, "at", batch_time(wa->job->now));
	json_put(line, "snapshot", envelope_json(env));
	(void)watch_print(wa, line);
}

/* Otherwise dead brokers would look like a cluster without changes. */
static void report_freshness(struct watch *wa)
{
	const char *doubt = cluster_cache_doubt(wa->job->cl);
	char at[UNITS_TEXT_MAX], text[ERR_TEXT_MAX];

	if ((doubt != NULL) == wa->was_stale)
		return;
	wa->was_stale = !wa->was_stale;
	units_rfc3339(at, wa->job->now);
	if (wa->was_stale)
		str_printf(text, sizeof(text), "%s: the data may be old: %s. kafops keeps trying",
			at, doubt);
	else
		str_printf(text, sizeof(text), "%s: the data is up to date again", at);
	batch_say(text);
}

static void look(void *ctx, const struct changes *ch)
{
	struct watch *wa = ctx;
	struct batch_job *job = wa->job;
	const struct watch_ops *ops = job->command->watch;
	const char *names[TOPICS_MAX];

	if (job->loop.signal || job->loop.has_lost_reader)
		return;
	batch_date_answer(job);
	report_freshness(wa);
	ops->look(wa, ch);
	batch_follow(job, names, ops->topics ? ops->topics(job, names, TOPICS_MAX) : 0, ops->asks);
}

int watch_run(struct batch_job *job, const struct envelope *env)
{
	struct watch wa = { .job = job };
	mono_ms deadline = batch_deadline_of_for(job, job->mono);

	put_snapshot(&wa, env);
	look(&wa, NULL);
	job->loop = (struct loop){ &job->world, &wa, .show = look, .n_outputs = 1 };
	while (!wa.error && !job->loop.has_lost_reader && batch_wait(job, deadline, -1))
		continue;
	if (wa.state)
		job->command->watch->end(wa.state);
	if (job->loop.signal)
		return exit_status_of_signal(job->loop.signal);
	if (wa.error == EPIPE || (wa.error == 0 && job->loop.has_lost_reader))
		return EXIT_DONE;
	if (wa.error == 0)
		return wa.was_stale ? EXIT_SOME_FAILED : EXIT_DONE;
	batch_say(arena_printf(job->ar, "standard output: %s", strerror(wa.error)));
	return EXIT_FAILED;
}
