/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/console.h"

#include <string.h>
#include <strings.h>

#include "app/markfile.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "ui/console/export.h"
#include "ui/terminal/term.h"
#include "view/groups/peek_text.h"
#include "view/incident/incident.h"
#include "view/overview/overview_views.h"

const char *console_copy_command_obstacle(const struct console *co)
{
	if (!problem_page_has_command(screens_top(&co->st)->view))
		return "This page has no command.";
	return NULL;
}

void console_copy(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const char *key = tablewin_key(&sc->tw, screen_table(sc));
	SCOPED_STRBUF(sb);

	if (!key && !(sc->type->is_text && sc->type->copy)) {
		console_say(co, true, "Nothing to copy here.");
		return;
	}
	if (co->opt->no_clipboard) {
		console_say(co, true, "Copying is disabled by %s.", co->opt->set_by[OPT_NO_CLIPBOARD]);
		return;
	}
	if (sc->type->copy)
		sc->type->copy(sc->view, key, &sb);
	else
		strbuf_put(&sb, key);
	if (!key && sb.len == 0)
		console_say(co, true, "Nothing to copy here.");
	else if (term_copy(sb.s, sb.len))
		console_say(co, false, "Sent to the clipboard, if the terminal allows it: %s", key ? sb.s : "the summary");
	else
		console_say(co, true, "Not copied: the text is too long.");
}

/* False: the record on view has no value, and the message says so. */
static bool has_value(struct console *co)
{
	const char *why = peek_why_unsaved(co->peek);

	if (why)
		console_say(co, true, "%s", why);
	return !why;
}

static void ask_for_path(struct console *co, console_save_fn *save, const char *proposal)
{
	co->save = save;
	prompt_open(&co->pr, PROMPT_FILE, proposal);
}

/* The overview is written as a whole, whatever the terminal's size. */
static struct screen *screen_to_write(const struct console *co)
{
	struct screen *sc = screens_main(&co->st);

	return screen_is_grid(sc) ? sc : screens_top(&co->st);
}

/* "cluster 9lkx... at zk1:2181/kafka, 2026-03-14T03:00:13.000Z, /clicks/, worst, then name" */
static const char *console_about(const struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);
	const struct screen *sc = screen_to_write(co);
	const char *filter = sc->qu.text;
	const char *source = arena_printf(co->ar, "cluster %s at %s", cl->cluster_id ? cl->cluster_id : "?", session_address(co->ss));

	return arena_printf(co->ar, "%s, %s%s%s%s, %s", console_lists_clusters(co) ? "clusters" : source,
		   UNITS_RFC3339(sc->frozen ? sc->frozen_at : session_now(co->ss)), *filter ? ", /" : "", filter, *filter ? "/" : "",
		   screen_table(sc)->sort_text);
}

void console_file_failed(struct console *co, const char *path, console_save_fn *save, const struct err *err)
{
	if (err->code != ERR_REFUSED) {
		console_say(co, true, "%s", err->text);
		return;
	}
	str_printf(co->file, sizeof(co->file), "%s", path);
	co->save = save;
	prompt_open(&co->pr, PROMPT_OVERWRITE, "");
}

static void write_value(struct console *co, const char *path, bool overwrite)
{
	struct err err = { 0 };

	if (!has_value(co))
		return;
	if (markfile_save_value(path, overwrite, co->peek->contents[co->peek->isolation], &err))
		console_say(co, false, "Saved the value to %s.", path);
	else
		console_file_failed(co, path, write_value, &err);
}

/* The end of the name chooses the format of a table. */
static void write_view(struct console *co, const char *path, bool overwrite)
{
	struct screen *sc = screen_to_write(co);
	const struct table *tb = screen_table(sc);
	const char *ending = strrchr(path, '.'), *about = console_about(co);
	struct cell head[VIEW_HEAD_MAX];
	struct err err = { 0 };
	SCOPED_STRBUF(text);

	screen_requery(sc, session_now(co->ss)); /* the cells must be of this turn */
	if (sc->type->write)
		sc->type->write(sc->view, &text);
	else if (ending && strcasecmp(ending, ".tsv") == 0)
		table_tsv(tb, &text);
	else if (ending && strcasecmp(ending, ".csv") == 0)
		table_csv(tb, &text);
	else
		export_text(&text, about, tb, head, screen_head(sc, head), term_is_ascii());
	if (!markfile_export(path, overwrite, &text, &err))
		console_file_failed(co, path, write_view, &err);
	else if (sc->type->write)
		console_say(co, false, "Saved to %s.", path);
	else
		console_say(co, false, "%zu row%s written to %s", tb->n_rows, tb->n_rows == 1 ? "" : "s", path);
}

void console_write(struct console *co, const char *path)
{
	const struct screen *sc = screen_to_write(co);
	const char *subject = sc->type->write ? sc->view->arg : sc->type->tab;

	if (*path)
		write_view(co, path, false);
	else if (sc->type == &incident_page)
		ask_for_path(co, write_view, "kafops-incident.md");
	else
		ask_for_path(co, write_view, arena_printf(co->key_ar, "kafops-%s.txt", subject));
}

const char *console_value_obstacle(const struct console *co)
{
	return peek_why_unsaved(co->peek);
}

void console_save_value(struct console *co, const char *path)
{
	const struct peek *pk = co->peek;
	long long offset = pk->search.found[pk->isolation].offset;

	if (*path)
		write_value(co, path, false);
	else
		ask_for_path(co, write_value, arena_printf(co->key_ar, "%s-%d-%lld.value", pk->topic, pk->partition, offset));
}
