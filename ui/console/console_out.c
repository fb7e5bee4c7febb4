/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/console.h"

#include <string.h>

#include "app/markfile.h"
#include "base/err.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "ui/console/export.h"
#include "ui/terminal/term.h"

enum { CONSOLE_ABOUT_MAX = 1024 };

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

void console_write_open(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	char name[LINEEDIT_MAX];

	str_printf(name, sizeof(name), "kafops-%s.txt", sc->type->write ? sc->view->arg : sc->type->tab);
	prompt_open(&co->pr, PROMPT_FILE, name);
}

/* "cluster 9lkx... at zk1:2181/kafka, 2026-03-14T03:00:13.000Z, /clicks/, worst, then name" */
static void console_about(const struct console *co, char *out, size_t size)
{
	const struct cluster *cl = session_cluster(co->ss);
	const struct screen *sc = screens_top(&co->st);
	const char *filter = sc->qu.text;

	str_printf(out, size, "cluster %s at %s, %s%s%s%s, %s", cl->cluster_id ? cl->cluster_id : "?", session_address(co->ss),
		   UNITS_RFC3339(sc->frozen ? sc->frozen_at : session_now(co->ss)), *filter ? ", /" : "", filter, *filter ? "/" : "",
		   screen_table(sc)->sort_text);
}

static bool console_write_text(const struct view *view, const char *path, bool overwrite, struct err *err)
{
	SCOPED_STRBUF(text);

	view->type->write(view, &text);
	return markfile_export(path, overwrite, &text, err);
}

void console_write(struct console *co, const char *path, bool overwrite)
{
	static const struct changes none;
	struct screen *sc = screens_top(&co->st);
	struct cell head[VIEW_HEAD_MAX];
	char about[CONSOLE_ABOUT_MAX];
	struct err err = { 0 };
	size_t n;

	console_about(co, about, sizeof(about));
	view_update(sc->view, &none, &sc->qu, session_now(co->ss)); /* the cells must be of this turn */
	n = screen_head(sc, head);
	if (sc->type->write && console_write_text(sc->view, path, overwrite, &err)) {
		console_say(co, false, "Saved to %s.", path);
	} else if (!sc->type->write && export_write(path, overwrite, about, screen_table(sc), head, n, term_is_ascii(), &err)) {
		console_say(co, false, "%zu row%s written to %s", screen_table(sc)->n_rows,
			screen_table(sc)->n_rows == 1 ? "" : "s", path);
	} else if (err.code == ERR_REFUSED) {
		str_printf(co->file, sizeof(co->file), "%s", path);
		co->file_is_marks = false;
		prompt_open(&co->pr, PROMPT_OVERWRITE, "");
	} else {
		console_say(co, true, "%s", err.text);
	}
}
