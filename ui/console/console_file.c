/* SPDX-License-Identifier: Apache-2.0 */
/* Completes the name of a file in the prompt. */
#include <string.h>

#include "app/file_names.h"
#include "base/utf8.h"
#include "ui/console/console.h"

/* Where the file's name begins in the line; NULL if the prompt doesn't ask for a file. */
static const char *typed_name(const struct console *co)
{
	const char *line = co->pr.le.text, *command = line + strspn(line, " ");
	size_t length = strcspn(command, " ");

	if (co->pr.kind == PROMPT_FILE || (co->pr.kind == PROMPT_QUESTION && co->question.is_file))
		return line;
	if (co->pr.kind != PROMPT_COMMAND || !command[length])
		return NULL;
	enum action a = keymap_by_name(console_where(co), arena_strndup(co->ar, command, length));

	if (a == ACTION_NONE || !(keymap_row(a)->flags & TAKES_FILE))
		return NULL;
	return command + length + strspn(command + length, " ");
}

/* Stops at a byte that the line can't hold: without that byte, the name is another file's. */
static bool append(struct lineedit *le, const char *text)
{
	int32_t cp;

	lineedit_last(le);
	while (*text) {
		text += utf8_decode(text, strlen(text), &cp);
		if (!lineedit_insert(le, cp))
			return false;
	}
	return true;
}

static void note_names(struct console *co, const struct file_names *names)
{
	SCOPED_STRBUF(note);

	strbuf_printf(&note, "%s:", str_counted(co->ar, names->n, "file"));
	for (size_t i = 0; i < names->some.n; i++)
		strbuf_printf(&note, "  %s", names->some.v[i]);
	prompt_note(&co->pr, note.s);
}

bool console_complete_file(struct console *co)
{
	const char *typed = typed_name(co), *slash;
	struct file_names names = { 0 };
	struct err err = { 0 };

	if (!typed)
		return false;
	slash = strrchr(typed, '/');
	if (str_same(typed, "~"))
		append(&co->pr.le, "/");
	else if (!file_names_find(typed, &names, &err))
		prompt_note(&co->pr, err.text);
	else if (names.n == 0)
		prompt_note(&co->pr, "no match");
	else if (!append(&co->pr.le, names.common + strlen(slash ? slash + 1 : typed)) &&
		names.n == 1)
		prompt_note(&co->pr, "the name is unprintable or too long");
	else if (names.n > 1)
		note_names(co, &names);
	strset_fini(&names.some);
	return true;
}
