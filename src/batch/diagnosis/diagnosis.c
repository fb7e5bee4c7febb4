/* SPDX-License-Identifier: Apache-2.0 */
/* The order of the diagnosis, and its forms of output. What matters most comes last. */
#include "batch/diagnosis.h"

#include <string.h>

#include "base/utf8.h"
#include "batch/wait.h"
#include "diagnosis_parts.h"
#include "view/text/broker_facts.h"

enum { EXTRA_WAIT_MS = 3000, RESERVE_MS = 200, TURN_MS = 20 };

void info_put(struct batch_job *job, const char *name, json_t *value, const char *set_by)
{
	json_t *item = json_object();

	json_put(item, "name", json_text(name));
	json_put(item, "value", value);
	json_put(item, "set_by", json_text(set_by));
	json_push(job->items, item);
}

void diagnosis_item(struct diagnosis *dg, const char *key, const char *name, const char *value)
{
	if (dg->job->opt->output != OUTPUT_TABLE)
		info_put(dg->job, arena_printf(dg->ar, "%s_%s", key, name), json_text(value),
			"diagnosis");
}

const char *result_word(enum result result)
{
	static const char *const words[] = { [RESULT_OK] = "ok",
		[RESULT_FAILED] = "failed",
		[RESULT_NOT_REACHED] = "not-reached",
		[RESULT_NOT_USED] = "not-used",
		[RESULT_UNKNOWN] = NULL };

	return words[result];
}

void diagnosis_say(struct diagnosis *dg, int indent, const char *fmt, ...)
{
	SCOPED_STRBUF(safe);
	const char *text;
	va_list ap;

	va_start(ap, fmt);
	text = arena_vprintf(dg->ar, fmt, ap);
	va_end(ap);
	utf8_printable(&safe, text, strlen(text), false);
	for (text = safe.s; *text; text += strspn(text, " ")) {
		size_t n = utf8_fit_words(text, (size_t)(COLUMNS - indent));

		strbuf_printf(&dg->text, "%*s%.*s\n", indent, "", (int)n, text);
		text += n;
	}
}

void diagnosis_command(struct diagnosis *dg, const char *words)
{
	struct strbuf *out = &dg->text;
	const char *line = strrchr(out->s, '\n') + 1;

	if (!words) {
		strbuf_putc(out, '\n');
		return;
	}
	if (!*line)
		strbuf_put(out, "    ");
	else if (utf8_columns(line) + utf8_columns(words) + strlen("  \\") > COLUMNS)
		strbuf_put(out, " \\\n      ");
	else
		strbuf_putc(out, ' ');
	utf8_printable(out, words, strlen(words), false);
}

const char *diagnosis_quoted(struct diagnosis *dg, const char *word)
{
	SCOPED_STRBUF(quoted);

	strbuf_put_shell(&quoted, word);
	return strbuf_to_arena(&quoted, dg->ar);
}

const char *diagnosis_address(struct diagnosis *dg, const struct zkserver *server)
{
	char text[SERVER_HOST_MAX + 16];

	zkserver_text(server, text, sizeof(text));
	return arena_strdup(dg->ar, text);
}

const char *diagnosis_brokers(struct diagnosis *dg, const struct ids *ids)
{
	SCOPED_STRBUF(text);

	brokers_put(&text, ids);
	return strbuf_to_arena(&text, dg->ar);
}

dur_ms diagnosis_extra_time(const struct batch_job *job)
{
	session_tick(job->world.ss);
	return dur_sooner(EXTRA_WAIT_MS,
		dur_longer(job->opt->timeout - RESERVE_MS -
				mono_since(session_mono(job->world.ss), job->begun),
			0));
}

/* The other bootstrap servers are tried after the first has answered. */
static bool awaits_bootstrap(const struct diagnosis *dg)
{
	for (size_t i = 0; dg->entry && i < dg->n_servers; i++) {
		const struct server *sv = &dg->servers[i];

		if (!sv->broker && sv->link->state <= LINK_CONNECTING && !sv->link->error[0])
			return true;
	}
	return false;
}

void diagnosis_make(struct batch_job *job)
{
	struct diagnosis dg = { job, job->links, reach_config(job->reach), &job->opt->route,
		.ar = arena_new(0) };
	mono_ms deadline = batch_deadline(job, job->cl ? diagnosis_extra_time(job) : 0);

	steps_find(&dg);
	while (awaits_bootstrap(&dg) && batch_wait(job, deadline, TURN_MS)) {
		arena_clear(dg.ar);
		steps_find(&dg);
	}
	strbuf_init(&dg.text);
	rights_find(&dg);
	steps_put(&dg);
	rights_put(&dg);
	if (job->cl && !job->loop.signal)
		replication_put(&dg, diagnosis_extra_time(job));
	if (job->cl && !job->loop.signal)
		certificates_put(&dg, diagnosis_extra_time(job));
	advice_put(&dg);
	if (job->opt->output == OUTPUT_TABLE)
		job->closing = strbuf_take(&dg.text);
	strbuf_fini(&dg.text);
	arena_free(&dg.ar);
}
