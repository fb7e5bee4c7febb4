/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Copies a manual page to standard output and fills its generated blocks from the program's tables.
 * A block is between  .\" BEGIN name  and  .\" END.  Names: commands, options, examples, keys, filter, states, marks.
 * Not installed; `make update-docs` and `make check-docs` run it.
 */
#include <stdio.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "ui/views/help.h"
#include "ui/terminal/keymap.h"

enum { DOCGEN_LINE_MAX = 4096 };

/* Text for roff: a backslash is \e, a hyphen that is typed stays one, `words` in backquotes are bold. */
static void docgen_text(const char *s)
{
	bool bold = false;

	if (*s == '.' || *s == '\'')
		fputs("\\&", stdout);
	for (; *s; s++) {
		if (*s == '`') {
			fputs(bold ? "\\fR" : "\\fB", stdout);
			bold = !bold;
		} else if (*s == '\\')
			fputs("\\e", stdout);
		else if (*s == '-')
			fputs("\\-", stdout);
		else if (*s == '~')
			fputs("\\(ti", stdout);
		else if (*s == '^')
			fputs("\\(ha", stdout);
		else
			putchar(*s);
	}
}

static void docgen_entry(const char *tag, const char *arg, const char *text)
{
	fputs(".TP\n\\fB", stdout);
	docgen_text(tag);
	fputs("\\fR", stdout);
	if (arg) {
		fputs(" \\fI", stdout);
		docgen_text(arg);
		fputs("\\fR", stdout);
	}
	putchar('\n');
	docgen_text(text);
	putchar('\n');
}

static void docgen_heading(const char *title)
{
	fputs(".SS ", stdout);
	docgen_text(title);
	putchar('\n');
}

static void docgen_command(const char *name, const char *operand, const char *brief, const char *words)
{
	if (brief)
		docgen_entry(name, *operand ? operand : NULL, words);
}

static void docgen_commands(void)
{
#define JOB(title) docgen_heading(title);
#define PAGE(...) docgen_command(__VA_ARGS__);
#define COMMAND(id, ...) docgen_command(__VA_ARGS__);
#include "batch/commands.def"
}

static void docgen_example(const char *text, const char *line)
{
	fputs(".PP\n", stdout);
	docgen_text(text);
	fputs(":\n.in +4n\n.nf\n", stdout);
	for (; *line; line++) {
		if (*line == '\n')
			fputs(" \\e\n    ", stdout);
		else if (*line == '\'')
			fputs("\\(aq", stdout);
		else if (*line == '.')
			putchar('.');
		else
			docgen_text((char[]){ *line, '\0' });
	}
	fputs("\n.fi\n.in\n", stdout);
}

/* The examples before the first heading are those of kafops --help, and would appear twice. */
static void docgen_examples(void)
{
	bool has_heading = false;

#define JOB(title) docgen_heading(title), has_heading = true;
#define PAGE(name, operand, brief, words) if (!strcmp(name, "console")) docgen_heading("Console and connection");
#define EXAMPLE(text, line) if (has_heading) docgen_example(text, line);
#include "batch/commands.def"
}

static bool has_word(const char *list, const char *word)
{
	for (const char *at = list; *at; at += strspn(at, " ")) {
		size_t len = strcspn(at, " ");

		if (len == strlen(word) && strncmp(at, word, len) == 0)
			return true;
		at += len;
	}
	return false;
}

/* Lists the commands that take an option, or the others if they are few. */
static void docgen_scope(const char *commands)
{
	static const char *const names[] = { "console", "replay", "demo",
#define COMMAND(id, name, ...) name,
#include "batch/commands.def"
	};
	size_t n = sizeof(names) / sizeof(names[0]), n_others = 0;

	for (size_t i = 0; i < n; i++)
		n_others += !has_word(commands, names[i]);
	bool lists_others = n_others < n / 4;
	const char *before = lists_others ? ".br\nNot for: " : ".br\nOnly for: ";

	for (size_t i = 0; i < n; i++) {
		if (has_word(commands, names[i]) == lists_others)
			continue;
		printf("%s%s", before, names[i]);
		before = ", ";
	}
	putchar('\n');
}

/* One row of app/options.def. */
struct docgen_option {
	const char *name, *arg, *env, *commands, *help;
};

static void docgen_option(const char *id, const struct docgen_option *op)
{
	static const struct { const char *name, *id; } aliases[] = {
#define OPTION(...)
#define ALIAS(alias, of) { alias, #of },
#include "app/options.def"
	};
	char tag[256];
	int n = snprintf(tag, sizeof(tag), "%s", op->name);

	for (size_t i = 0; i < sizeof(aliases) / sizeof(aliases[0]); i++)
		if (!strcmp(aliases[i].id, id) && n > 0 && (size_t)n < sizeof(tag))
			n += snprintf(tag + n, sizeof(tag) - (size_t)n, ", %s", aliases[i].name);
	docgen_entry(tag, op->arg, op->help);
	if (op->env)
		printf(".br\nEnvironment variable: \\fB%s\\fR\n", op->env);
	if (op->commands)
		docgen_scope(op->commands);
}

static void docgen_help_in(const char *command, const char *help)
{
	fputs(".br\n\\fB", stdout);
	docgen_text(command);
	fputs("\\fR: ", stdout);
	docgen_text(help);
	putchar('\n');
}

static void docgen_options(void)
{
#define HELP_IN(command, help) docgen_help_in(command, help);
#define GROUP(title, is_shared) docgen_heading(title);
#define OPTION(id, name, arg, env, kind, field, commands, help) \
	docgen_option(#id, &(struct docgen_option){ name, arg, env, commands, help });
#include "app/options.def"
}

static void docgen_help_line(const char *key, const char *text, void *ctx)
{
	(void)ctx;
	if (!key) {
		fputs(".PP\n", stdout);
		docgen_text(text);
		fputs(":\n", stdout);
	} else {
		docgen_entry(key, NULL, text);
	}
}

/* A heading of KEYS. It has the keys that work only on its pages. */
static const struct key_area {
	const char *title;
	uint64_t pages;
	uint64_t usual; /* the keys of this place don't name it */
} key_areas[] = {
	{ "Everywhere", 0, IN_ALL },
	{ "Lists", 0, IN_LISTS },
	{ "Several views", 0, 0 },
	{ "The overview, problems and duties", IN_OVERVIEW | IN_PROBLEM | IN_DUTIES, 0 },
	{ "The list of topics", IN_TOPICS, IN_TOPICS },
	{ "A topic and its config", IN_CONFIGURING | IN_OFFLINE, 0 },
	{ "Brokers", IN_ANY_BROKER | IN_BROKER_CONFIGS, IN_BROKERS },
	{ "Deletions", IN_DELETION | IN_STRAYS, IN_DELETION },
	{ "Moves and runs", IN_STEERING | IN_REPORT | IN_CANCEL | IN_THROTTLES, IN_STEERING },
	{ "Editing a plan", IN_PLAN, IN_PLAN },
	{ "The other pages of a plan", IN_PLANNING, 0 },
	{ "Events", IN_ANY_EVENT, IN_ANY_EVENT },
	{ "Groups", IN_PEEKING, IN_ANY_GROUP },
	{ "Confirming a change", IN_CONFIRMING, IN_CONFIRM },
	{ "In a replay", IN_REPLAY, IN_REPLAY },
	{ "While you type a line", IN_PROMPT, IN_PROMPT },
};
enum { AREA_EVERYWHERE, AREA_LISTS, AREA_SEVERAL };

static size_t area_of(uint64_t where)
{
	if (where == IN_LISTS)
		return AREA_LISTS;
	if (where == IN_ALL || where == IN_WRITING || where == IN_PANES || where == IN_OPENING || where == IN_HELP)
		return AREA_EVERYWHERE;
	for (size_t i = 0; i < array_length(key_areas); i++)
		if ((where & ~key_areas[i].pages) == 0)
			return i;
	return AREA_SEVERAL;
}

static void docgen_key(const struct action_row *row, bool names_place)
{
	char command[64];

	snprintf(command, sizeof(command), ":%s", row->name);
	docgen_entry(*row->keys ? row->keys : command, NULL, row->help);
	if (names_place) {
		fputs("[", stdout);
		docgen_text(keymap_place(row->where));
		fputs("]\n", stdout);
	}
}

static void docgen_keys(void)
{
	for (size_t i = 0; i < array_length(key_areas); i++) {
		docgen_heading(key_areas[i].title);
		for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++)
			if (area_of(keymap_row(a)->where) == i)
				docgen_key(keymap_row(a), keymap_row(a)->where != key_areas[i].usual);
	}
}

/* A filter word is explained once. Each later list only names it. */
struct filter_words {
	struct strbuf explained; /* lines of word and help */
	struct strbuf repeated;  /* in the present list */
};

static void docgen_repeated_words(struct filter_words *words)
{
	if (words->repeated.len == 0)
		return;
	fputs(".PP\nAs above: ", stdout);
	docgen_text(words->repeated.s);
	putchar('\n');
	strbuf_clear(&words->repeated);
}

static void docgen_filter_line(const char *word, const char *help, void *ctx)
{
	struct filter_words *words = ctx;
	SCOPED_STRBUF(line);

	if (!word) {
		docgen_repeated_words(words);
		docgen_heading(help);
		return;
	}
	strbuf_printf(&line, "\n%s %s\n", word, help);
	if (strstr(words->explained.s, line.s)) {
		strbuf_printf(&words->repeated, "%s`%s`", words->repeated.len > 0 ? ", " : "", word);
		return;
	}
	strbuf_put(&words->explained, line.s);
	docgen_entry(word, NULL, help);
}

static void docgen_filter(void)
{
	struct filter_words words;

	strbuf_init(&words.explained);
	strbuf_init(&words.repeated);
	help_filter(&(struct help_sink){ docgen_filter_line, &words }, 0);
	docgen_repeated_words(&words);
	strbuf_fini(&words.explained);
	strbuf_fini(&words.repeated);
}

static bool docgen_block(const char *name)
{
	static const struct help_sink help = { docgen_help_line, NULL };

	if (!strcmp(name, "commands"))
		docgen_commands();
	else if (!strcmp(name, "options"))
		docgen_options();
	else if (!strcmp(name, "examples"))
		docgen_examples();
	else if (!strcmp(name, "keys"))
		docgen_keys();
	else if (!strcmp(name, "filter"))
		docgen_filter();
	else if (!strcmp(name, "states"))
		help_states(&help);
	else if (!strcmp(name, "marks"))
		help_marks(&help);
	else
		return false;
	return true;
}

int main(int argc, char **argv)
{
	static const char begin[] = ".\\\" BEGIN ", end[] = ".\\\" END";
	char line[DOCGEN_LINE_MAX];
	bool inside = false;
	FILE *in = argc == 2 ? fopen(argv[1], "r") : NULL;

	if (!in) {
		fprintf(stderr, "usage: docgen MANUAL\n");
		return 2;
	}
	while (fgets(line, sizeof(line), in)) {
		if (!strncmp(line, end, strlen(end)))
			inside = false;
		if (!inside)
			fputs(line, stdout);
		if (!strncmp(line, begin, strlen(begin))) {
			line[strcspn(line, "\n")] = '\0';
			inside = true;
			if (!docgen_block(line + strlen(begin))) {
				fprintf(stderr, "docgen: unknown block %s\n", line + strlen(begin));
				return 1;
			}
		}
	}
	fclose(in);
	return fflush(stdout) || ferror(stdout) || inside ? 1 : 0;
}
