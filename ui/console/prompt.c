/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/prompt.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "ui/terminal/keymap.h"

void prompt_fini(struct prompt *pr)
{
	for (size_t k = 0; k < PROMPT_KINDS; k++)
		for (size_t i = 0; i < pr->history[k].n; i++)
			mem_free(&pr->history[k].lines[i]);
}

void prompt_open(struct prompt *pr, enum prompt_kind kind, const char *text)
{
	assert(kind > PROMPT_NONE && kind < PROMPT_KINDS);
	pr->kind = kind;
	pr->question[0] = '\0';
	pr->note[0] = '\0';
	pr->at = pr->history[kind].n;
	lineedit_set(&pr->le, text);
	pr->is_proposed = kind == PROMPT_FILE && *text;
}

static void prompt_remember(struct prompt_history *hi, const char *line)
{
	if (!*line || (hi->n && !strcmp(hi->lines[hi->n - 1], line)))
		return;
	if (hi->n == PROMPT_HISTORY_MAX) {
		mem_free(&hi->lines[0]);
		memmove(hi->lines, hi->lines + 1, (PROMPT_HISTORY_MAX - 1) * sizeof(hi->lines[0]));
		hi->n--;
	}
	hi->lines[hi->n++] = mem_strdup(line);
}

void prompt_close(struct prompt *pr, bool accepted)
{
	if (accepted && pr->kind != PROMPT_OVERWRITE && pr->kind != PROMPT_CONFIRM)
		prompt_remember(&pr->history[pr->kind], pr->le.text);
	pr->kind = PROMPT_NONE;
	lineedit_clear(&pr->le);
	pr->note[0] = '\0';
}

void prompt_note(struct prompt *pr, const char *text)
{
	str_printf(pr->note, sizeof(pr->note), "%.*s", PROMPT_NOTE_MAX - 1, text);
	pr->keeps_question = false;
}

void prompt_note_reason(struct prompt *pr, const char *text)
{
	prompt_note(pr, text);
	pr->keeps_question = true;
}

const char *prompt_label(const struct prompt *pr)
{
	switch (pr->kind) {
	case PROMPT_FILTER: return "/";
	case PROMPT_COMMAND: return ":";
	case PROMPT_MENU: return "find an action: ";
	case PROMPT_PATTERN: return "select by pattern: ";
	case PROMPT_QUESTION:
	case PROMPT_CONFIRM: return pr->question;
	case PROMPT_FILE: return "write to: ";
	case PROMPT_OVERWRITE: return "The file exists. Overwrite it? (yes or no) ";
	default: return "";
	}
}

/* ---- history ----------------------------------------------------------------- */

static enum prompt_result prompt_recall(struct prompt *pr, int by)
{
	struct prompt_history *hi = &pr->history[pr->kind];

	if (pr->le.is_list || (by < 0 && pr->at == 0) || (by > 0 && pr->at == hi->n))
		return PROMPT_IGNORED;
	if (pr->at == hi->n)
		memcpy(pr->typed, pr->le.text, pr->le.len + 1);
	pr->at = by < 0 ? pr->at - 1 : pr->at + 1;
	lineedit_set(&pr->le, pr->at == hi->n ? pr->typed : hi->lines[pr->at]);
	return PROMPT_EDITED;
}

/* ---- keys ----------------------------------------------------------------------- */

static enum prompt_result prompt_edit(struct prompt *pr, void (*edit)(struct lineedit *))
{
	size_t before = pr->le.len;

	edit(&pr->le);
	return pr->le.len == before ? PROMPT_MOVED : PROMPT_EDITED;
}

static enum prompt_result prompt_insert(struct prompt *pr, int32_t key, bool replaces)
{
	if (utf8_cp_columns(key) < 0)
		return PROMPT_IGNORED;
	if (replaces)
		lineedit_clear(&pr->le);
	if (lineedit_insert(&pr->le, key))
		return PROMPT_EDITED;
	prompt_note(pr, "the line is full");
	return PROMPT_IGNORED;
}

enum prompt_result prompt_key(struct prompt *pr, int32_t key)
{
	bool replaces = pr->is_proposed;

	pr->is_proposed = false;
	pr->note[0] = '\0';
	switch (keymap_find(IN_PROMPT, key)) {
#define LINE(id, keys, label, help, result, ...) case ACTION_LINE_##id: return result;
#include "ui/terminal/actions.def"
	default: return prompt_insert(pr, key, replaces);
	}
}

enum prompt_result prompt_paste(struct prompt *pr, const char *text, size_t n)
{
	size_t kept = pr->is_proposed ? 0 : pr->le.len;

	pr->note[0] = '\0';
	if (kept + n > lineedit_room(&pr->le)) {
		prompt_note(pr, "not pasted: too long");
		return PROMPT_IGNORED;
	}
	bool replaces = pr->is_proposed;

	if (replaces)
		lineedit_clear(&pr->le);
	pr->is_proposed = false;
	lineedit_insert_text(&pr->le, text, n);
	return replaces || pr->le.len > kept ? PROMPT_EDITED : PROMPT_IGNORED;
}

enum prompt_result prompt_paste_list(struct prompt *pr, const char *text, size_t n)
{
	SCOPED_STRBUF(lines);
	SCOPED_STRBUF(list);

	strbuf_putn(&lines, text, n);
	for (char *rest = lines.s; rest;) {
		const char *word = strsep(&rest, "\r\n\t");

		if (*word && list.len > 0 && !str_ends(list.s, ","))
			strbuf_putc(&list, ',');
		strbuf_put(&list, word);
	}
	return prompt_paste(pr, list.s, list.len);
}

/* ---- completion ----------------------------------------------------------------- */

enum { PROMPT_SHARED_SHOWN = 16 }; /* a longer shared beginning would hide what differs */

struct prompt_match {
	const char *typed;
	size_t typed_len, n;
	size_t n_hidden; /* bytes at the beginning of each candidate that the note leaves out */
	struct strbuf common;
	char note[PROMPT_NOTE_MAX];
};

static void prompt_match(void *ctx, const char *candidate)
{
	struct prompt_match *pm = ctx;
	size_t used = strlen(pm->note), i = 0;

	if (strncmp(candidate, pm->typed, pm->typed_len) != 0)
		return;
	if (pm->n++ == 0) {
		strbuf_put(&pm->common, candidate);
	} else {
		while (pm->common.s[i] && pm->common.s[i] == candidate[i])
			i++;
		if (i < pm->common.len) {
			pm->common.len = utf8_begin(pm->common.s, i);
			pm->common.s[pm->common.len] = '\0';
		}
	}
	const char *dots = pm->n_hidden ? "..." : "";

	candidate += pm->n_hidden;
	if (used + strlen(dots) + strlen(candidate) + 2 < sizeof(pm->note))
		str_printf(pm->note + used, sizeof(pm->note) - used, "%s%s%s", used ? " " : "", dots, candidate);
}

bool prompt_complete(struct prompt *pr, size_t from, void (*each)(void *ctx, prompt_take_fn *take, void *take_ctx), void *ctx)
{
	struct prompt_match pm = { .typed = pr->le.text + from, .typed_len = pr->le.len - from };
	bool grew;

	strbuf_init(&pm.common);
	each(ctx, prompt_match, &pm);
	if (!pm.n) {
		prompt_note(pr, "no match");
		return false;
	}
	if (pm.n > 1 && pm.common.len > PROMPT_SHARED_SHOWN) {
		pm.n_hidden = pm.common.len;
		pm.note[0] = '\0';
		each(ctx, prompt_match, &pm);
	}
	grew = pm.common.len > pm.typed_len && from + pm.common.len <= lineedit_room(&pr->le);
	if (grew) {
		pr->le.at = pr->le.len;
		lineedit_insert_text(&pr->le, pm.common.s + pm.typed_len, pm.common.len - pm.typed_len);
	}
	strbuf_fini(&pm.common);
	if (pm.n > 1)
		prompt_note(pr, pm.note);
	return grew;
}
