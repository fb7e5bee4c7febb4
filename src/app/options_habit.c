/* SPDX-License-Identifier: Apache-2.0 */
/*
 * People type what they know from Kafka's tools or from kubectl. A line that isn't understood is rewritten by a table of such
 * habits; if the result is a valid line, the error offers it.
 */
#include "options_parts.h"

#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"

enum use {
	HABIT_COMMAND,  /* names a command, as an option or a word */
	HABIT_OPTION,   /* an option by its name here */
	HABIT_DROP      /* has no meaning here */
};

static const struct habit {
	const char *typed;
	enum use use;
	const char *here;
} habits[] = {
	/* kafka-topics, kafka-log-dirs */
	{ "--list", HABIT_COMMAND, "topics" },
	{ "--describe", HABIT_COMMAND, "describe" },
	{ "--delete", HABIT_COMMAND, "delete" },
	{ "--if-exists", HABIT_DROP, NULL },
	{ "--topics", HABIT_OPTION, "--topic" },
	{ "--under-min-isr", HABIT_OPTION, "--under-min-isr-partitions" },
	/* kafka-reassign-partitions */
	{ "--generate", HABIT_COMMAND, "plan" },
	/* kubectl and shells */
	{ "list", HABIT_COMMAND, "topics" },
	{ "ls", HABIT_COMMAND, "topics" },
	{ "rm", HABIT_COMMAND, "delete" },
	{ "get", HABIT_DROP, NULL },
	{ "show", HABIT_DROP, NULL },
	{ "topic", HABIT_DROP, NULL },
	{ "-o", HABIT_OPTION, "--output" },
	{ "-t", HABIT_OPTION, "--topic" },
	{ "help", HABIT_OPTION, "--help" },
};

static const struct habit *habit_find(const char *word)
{
	for (size_t i = 0; i < sizeof(habits) / sizeof(habits[0]); i++)
		if (strcmp(habits[i].typed, word) == 0)
			return &habits[i];
	return NULL;
}

/* A line in the making: the command first, then the options, then the topics that were named without an option. */
struct command_line {
	const char *command;
	const char **words;
	size_t n;
	struct strbuf topics;
	bool is_changed, is_reassign;
	size_t n_names;
	bool has_bare_name, has_topic_word;
};

static void take_command(struct command_line *ln, const char *name)
{
	/* "topics --describe": what is to be done with them is the command. */
	if (ln->command == NULL || strcmp(ln->command, "topics") == 0 ||
		(str_same(ln->command, "reassign") && str_same(name, "plan")))
		ln->command = name;
}

static void take_topic(struct command_line *ln, const char *name, bool is_option)
{
	ln->n_names++;
	ln->has_bare_name |= !is_option;
	ln->is_changed |= !is_option || ln->topics.len > 0;
	strbuf_printf(&ln->topics, "%s%s", ln->topics.len > 0 ? "," : "", name);
}

/* Takes argv[i], and what follows if it is the value of an option. Returns the last index taken. */
static int take_word(struct command_line *ln, int argc, const char *const *argv, int i)
{
	bool is_own = ln->is_reassign && str_same(argv[i], "--list");
	const struct habit *ha = is_own ? NULL : habit_find(argv[i]);
	const char *name = ha != NULL && ha->use == HABIT_OPTION ? ha->here : argv[i];

	ln->is_changed |= ha != NULL;
	ln->has_topic_word |= str_same(name, "topic") || str_same(name, "topics");
	if (ha != NULL && ha->use == HABIT_DROP)
		return i;
	if (ha != NULL && ha->use == HABIT_COMMAND) {
		take_command(ln, ha->here);
	} else if (name[0] != '-' && options_is_command(name)) {
		take_command(ln, name);
	} else if (name[0] != '-' && (ln->is_reassign || str_same(ln->command, "plan")) && str_ends(name, ".json")) {
		ln->words[ln->n++] = "--reassignment-json-file";
		ln->words[ln->n++] = name;
		ln->is_changed = true;
	} else if (name[0] != '-') {
		take_topic(ln, name, false);
	} else if (strcmp(name, "--topic") == 0 && i + 1 < argc) {
		take_topic(ln, argv[++i], true);
	} else {
		ln->words[ln->n++] = name;
		if (options_takes_value(name) && i + 1 < argc && !str_starts(argv[i + 1], "--"))
			ln->words[ln->n++] = argv[++i];
	}
	return i;
}

/* The same words, checked as a command line. */
static bool is_valid(const struct command_line *ln)
{
	const char **argv = mem_array(ln->n + 4, sizeof(*argv));
	struct options opt;
	struct err err = { 0 };
	bool ok;

	argv[1] = ln->command;
	memcpy(argv + 2, ln->words, ln->n * sizeof(*argv));
	argv[ln->n + 2] = "--topic";
	argv[ln->n + 3] = ln->topics.s;
	ok = options_parse_words((int)ln->n + (ln->topics.len > 0 ? 4 : 2), argv, &opt, &err);
	options_fini(&opt);
	mem_free(&argv);
	return ok;
}

/* In "delete group orders", neither word is a topic. Nor is 9 in "plan --drain 8 9". */
static bool is_unsafe_guess(const struct command_line *ln)
{
	if (str_same(ln->command, "plan"))
		return ln->has_bare_name;
	return str_same(ln->command, "delete") && ln->n_names > 1 && ln->has_bare_name &&
		!ln->has_topic_word;
}

bool options_offer(int argc, const char *const *argv, struct err *err)
{
	struct command_line ln = { .words = mem_array((size_t)argc * 2 + 1, sizeof(*ln.words)) };
	SCOPED_STRBUF(text);
	bool is_offered;

	strbuf_init(&ln.topics);
	for (int i = 1; i < argc; i++)
		ln.is_reassign |= str_same(argv[i], "reassign") || str_same(argv[i], "--resume") ||
			str_starts(argv[i], "--reassignment-json-file");
	for (int i = 1; i < argc; i++)
		i = take_word(&ln, argc, argv, i);
	if (ln.command == NULL && ln.is_reassign) {
		ln.command = "reassign";
		ln.is_changed = true;
	}
	is_offered = ln.is_changed && ln.command != NULL && !is_unsafe_guess(&ln) && is_valid(&ln);
	if (is_offered) {
		strbuf_printf(&text, "%.*s. Write: kafops %s", (int)strcspn(err->text, ";"), err->text, ln.command);
		for (size_t i = 0; i < ln.n; i++) {
			strbuf_putc(&text, ' ');
			strbuf_put_shell(&text, ln.words[i]);
		}
		if (ln.topics.len > 0) {
			strbuf_put(&text, " --topic ");
			strbuf_put_shell(&text, ln.topics.s);
		}
		err_init(err);
		err_set(err, ERR_USAGE, "%s", text.s);
	}
	strbuf_fini(&ln.topics);
	mem_free(&ln.words);
	return is_offered;
}
