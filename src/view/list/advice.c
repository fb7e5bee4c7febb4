/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces the actions that advice names by keys or by commands. */
#include "view/list/advice.h"

#include <ctype.h>
#include <string.h>

#include "view/list/view.h"

/* The parts of {action=argument words|command}. */
struct mention {
	const char *action, *argument, *words;
	const char *command; /* NULL: the command has the action's name */
};

/* `text` is what the braces enclose. False: it is something else, such as JSON. */
static bool parse_mention(char *text, struct mention *out, struct arena *ar)
{
	char *console = strsep(&text, "|");

	console[0] = (char)tolower((unsigned char)console[0]);
	size_t n_name = strspn(console, "abcdefghijklmnopqrstuvwxyz-");
	const char *rest = console + n_name;

	*out = (struct mention){ .action = arena_strndup(ar, console, n_name),
		.argument = "",
		.words = rest,
		.command = text };
	if (*rest == '=') {
		out->argument = arena_strndup(ar, rest + 1, strcspn(rest + 1, " "));
		out->words = rest + 1 + strlen(out->argument);
	}
	return n_name > 0;
}

static bool put_mention(const struct view *view, const struct mention *mention, struct strbuf *out)
{
	const struct advice_guide *guide = view ? view->world->guide : NULL;

	if (guide) {
		if (!guide->put_way(guide->ctx, view, mention->action, mention->argument, out))
			return false;
		strbuf_put(out, mention->words);
	} else if (mention->command) {
		strbuf_put(out, mention->command);
	} else {
		strbuf_printf(out, "run kafops %s", mention->action);
		if (*mention->argument)
			strbuf_printf(out, " %s", mention->argument);
	}
	return true;
}

const char *advice_text(const struct view *view, const char *text, struct arena *ar)
{
	if (!text || !strchr(text, '{'))
		return text;
	SCOPED_STRBUF(out);

	while (*text) {
		const char *end = *text == '{' ? strchr(text, '}') : NULL;
		size_t start = out.len;
		struct mention mention;
		bool is_mention = end &&
			parse_mention(arena_strndup(ar, text + 1, (size_t)(end - text) - 1),
				&mention, ar);

		if (!is_mention || !put_mention(view, &mention, &out)) {
			strbuf_putc(&out, *text++);
			continue;
		}
		if (isupper((unsigned char)text[1]) && out.len > start)
			out.s[start] = (char)toupper((unsigned char)out.s[start]);
		text = end + 1;
	}
	return strbuf_to_arena(&out, ar);
}

const char *view_advice(const struct view *view, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	const char *text = arena_vprintf(view->page.text, fmt, ap);

	va_end(ap);
	return advice_text(view, text, view->page.text);
}
