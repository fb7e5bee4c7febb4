/* SPDX-License-Identifier: Apache-2.0 */
/*
 * People type what they know from Kafka's tools or from kubectl. A line that isn't understood is rewritten by a table of such
 * habits; if the result is a valid line, the error offers it, and says where it differs from the tool.
 */
#include "options_parts.h"

#include <stdint.h>
#include <string.h>

#include "base/array.h"
#include "base/ascii.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/configs/configs.h"
#include "core/pattern/pattern.h"
#include "core/settings/secrets.h"

/* What a line is about. If its words suggest several, the highest counts. */
enum subject { TOPICS = 1, CONFIGS = 2, GROUPS = 4, OFFSETS = 8, RUNS = 16, ELECTIONS = 32, DIRS = 64, ANY = 127 };

static const struct {
	const char *typed;
	enum subject subject;
} signs[] = {
	{ "configs", CONFIGS },
	{ "--entity-type", CONFIGS },
	{ "--entity-name", CONFIGS },
	{ "--add-config", CONFIGS },
	{ "--delete-config", CONFIGS },
	{ "groups", GROUPS },
	{ "consumer-groups", GROUPS },
	{ "--group", GROUPS },
	{ "--all-groups", GROUPS },
	{ "reset-offsets", OFFSETS },
	{ "--reset-offsets", OFFSETS },
	{ "--delete-offsets", OFFSETS },
	{ "reassign", RUNS },
	{ "reassign-partitions", RUNS },
	{ "--resume", RUNS },
	{ "--reassignment-json-file", RUNS },
	{ "leader-election", ELECTIONS },
	{ "--election-type", ELECTIONS },
	{ "--all-topic-partitions", ELECTIONS },
	{ "log-dirs", DIRS },
	{ "--topic-list", DIRS },
};

enum use {
	HABIT_COMMAND, /* names a command, as an option or a word */
	HABIT_OPTION,  /* an option by its name here */
	HABIT_DROP,    /* has no meaning here */
	HABIT_LACKING  /* kafops can't do it; `here` says what to do */
};

static const char only_topics[] = "kafops configs changes only topics, and lists broker settings with --broker ID or --broker all. Use kafka-configs for the rest";
static const char no_creation[] = "kafops creates no topics. Use kafka-topics --create";
static const char one_group[] = "kafops changes one group at a time. Write one command for each --group NAME; kafops groups lists the names";

/* The first row that fits counts. */
static const struct habit {
	const char *typed;
	unsigned subjects;
	enum use use;
	const char *here;
} habits[] = {
	/* kafka-consumer-groups */
	{ "consumer-groups", ANY, HABIT_DROP, NULL },
	{ "groups", OFFSETS, HABIT_DROP, NULL },
	{ "--list", GROUPS, HABIT_DROP, NULL },
	{ "list", GROUPS, HABIT_DROP, NULL },
	{ "--describe", GROUPS, HABIT_OPTION, "--partitions" },
	{ "describe", GROUPS, HABIT_OPTION, "--partitions" },
	{ "--members", GROUPS, HABIT_DROP, NULL },
	{ "--offsets", GROUPS, HABIT_DROP, NULL },
	{ "--state", GROUPS, HABIT_DROP, NULL },
	{ "--type", GROUPS, HABIT_DROP, NULL },
	{ "--verbose", GROUPS, HABIT_DROP, NULL },
	{ "--all-groups", GROUPS, HABIT_DROP, NULL },
	{ "--all-groups", OFFSETS, HABIT_LACKING, "kafops resets one group at a time. Write --group NAME; kafops groups lists the names" },
	{ "--delete", GROUPS, HABIT_COMMAND, "delete" },
	{ "--reset-offsets", OFFSETS, HABIT_DROP, NULL },
	{ "--partitions", OFFSETS, HABIT_OPTION, "--partition" },
	{ "--dry-run", ANY, HABIT_DROP, NULL },
	/* kafka-configs */
	{ "--alter", TOPICS | CONFIGS, HABIT_DROP, NULL },
	{ "--force", CONFIGS, HABIT_DROP, NULL },
	{ "--describe", CONFIGS, HABIT_DROP, NULL },
	{ "--list", CONFIGS, HABIT_DROP, NULL },
	{ "--entity-name", CONFIGS, HABIT_OPTION, "--topic" },
	{ "--entity-type", ANY, HABIT_LACKING, only_topics },
	{ "--entity-default", ANY, HABIT_LACKING, only_topics },
	{ "--broker-defaults", ANY, HABIT_LACKING, only_topics },
	{ "--broker-logger", ANY, HABIT_LACKING, only_topics },
	{ "--user", CONFIGS, HABIT_LACKING, only_topics },
	{ "--client", CONFIGS, HABIT_LACKING, only_topics },
	{ "--add-config-file", ANY, HABIT_LACKING, "kafops reads no file of configs. Write its lines as kafops configs --topic NAME --add-config K=V,K=V" },
	/* kafka-topics */
	{ "--list", TOPICS, HABIT_COMMAND, "topics" },
	{ "--describe", TOPICS, HABIT_COMMAND, "describe" },
	{ "--delete", TOPICS, HABIT_COMMAND, "delete" },
	{ "--create", TOPICS, HABIT_LACKING, no_creation },
	{ "create", TOPICS, HABIT_LACKING, no_creation },
	{ "--replica-assignment", TOPICS, HABIT_LACKING, "kafops add-partitions places the replicas itself. To choose them, use kafka-topics" },
	{ "--if-exists", ANY, HABIT_DROP, NULL },
	{ "--topics", ANY, HABIT_OPTION, "--topic" },
	{ "--under-min-isr", ANY, HABIT_OPTION, "--under-min-isr-partitions" },
	/* kafka-leader-election, kafka-log-dirs */
	{ "leader-election", ANY, HABIT_DROP, NULL },
	{ "--all-topic-partitions", ANY, HABIT_DROP, NULL },
	{ "--path-to-json-file", ANY, HABIT_LACKING, "kafops elect reads no file. Write kafops elect --topic PATTERN, and perhaps --partition N,N" },
	{ "log-dirs", ANY, HABIT_DROP, NULL },
	{ "--describe", DIRS, HABIT_OPTION, "--replicas" },
	{ "--broker-list", DIRS, HABIT_OPTION, "--broker" },
	{ "--topic-list", DIRS, HABIT_OPTION, "--topic" },
	/* kafka-reassign-partitions, kafka-console-consumer */
	{ "reassign-partitions", ANY, HABIT_DROP, NULL },
	{ "--disallow-replication-factor-change", ANY, HABIT_LACKING,
		"kafops has no --disallow-replication-factor-change. Remove it: the check without --execute names each change of a replication factor" },
	{ "--generate", ANY, HABIT_COMMAND, "plan" },
	{ "console-consumer", ANY, HABIT_LACKING, "kafops consumes no topics. To see a few records, use kafops peek" },
	/* kubectl and shells */
	{ "list", TOPICS, HABIT_COMMAND, "topics" },
	{ "ls", TOPICS, HABIT_COMMAND, "topics" },
	{ "rm", TOPICS, HABIT_COMMAND, "delete" },
	{ "get", ANY, HABIT_DROP, NULL },
	{ "show", ANY, HABIT_DROP, NULL },
	{ "topic", ANY, HABIT_DROP, NULL },
	{ "-o", ANY, HABIT_OPTION, "--output" },
	{ "-t", ANY, HABIT_OPTION, "--topic" },
	{ "help", ANY, HABIT_OPTION, "--help" },
};

static const char only_rows[] = "tail -n +2";
static const char only_names[] = "tail -n +2 | cut -f1";
static const char one_line[] = "paste -sd ' ' -";

/* What a script reads from Kafka's tool, and how kafops prints that. The first row that fits counts. */
static const struct script_output {
	const char *command, *typed;
	const char *format, *filter;
} script_outputs[] = {
	{ "topics", "--list", "tsv", only_names },
	{ "groups", "--list", "tsv", only_names },
	{ "describe", "--under-replicated-partitions", "tsv", only_rows },
	{ "describe", "--unavailable-partitions", "tsv", only_rows },
	{ "describe", "--under-min-isr-partitions", "tsv", only_rows },
	{ "describe", "--at-min-isr-partitions", "tsv", only_rows },
	{ "plan", "--generate", "plan", one_line },
};

static const char previews_count[] = "The line only shows the change. To make it, add --operate --execute --expect-count N";
static const char previews[] = "The line only shows the change. To make it, add --operate --execute";
static const char other_columns[] = "The columns differ from those of Kafka's tool";

/* Where the offered line doesn't do what Kafka's tool does. Each row that fits counts. kafops never adds a guard itself. */
static const struct habit_difference {
	const char *command; /* NULL: any */
	const char *typed, *unless_typed;
	const char *text;
} differences[] = {
	{ "delete", "--delete", "--execute", previews_count },
	{ "delete-records", "--offset-json-file", "--execute", previews_count },
	{ "elect", "--election-type", "--execute", previews },
	{ "dirs", "--describe", NULL, "kafops prints a table. With --json, its fields differ from those of Kafka's tool" },
	{ "configs", "--alter", "--execute", previews_count },
	{ "add-partitions", "--alter", "--execute", previews },
	{ "reassign", "--cancel", "--execute", previews },
	{ "reset-offsets", "--execute", "--expect-partitions", "To reset the offsets, add --operate --expect-partitions N" },
	{ "reassign", "--execute", "--operate",
		"To run a plan, add --operate --expect-partitions N. kafops waits until the moves end, and has --undo instead of JSON for a rollback" },
	{ "reassign", "--verify", NULL,
		"kafops prints a table and removes no throttles. The exit status is 4 while partitions move, and 5 if one differs" },
	{ "reassign", "--list", NULL, other_columns },
	{ "plan", "--generate", NULL, "kafops prints only the proposed plan, with no headings and no current assignment" },
	{ "describe", "--describe", NULL, "The columns differ from those of Kafka's tool, and only kafops configs shows a topic's configs" },
	{ "groups", "--describe", NULL, other_columns },
	{ "configs", "--describe", NULL, other_columns },
	{ "groups", "--state", NULL, "kafops has no --state, so the line lists groups in every state" },
	{ "groups", "--type", NULL, "kafops has no --type, so the line lists groups of every type" },
	{ NULL, "--if-exists", NULL, "kafops has no --if-exists: if no topic matches, the exit status is 1" },
};

/* A typed word, with its value if it is an option that has one. */
struct typed_word {
	const char *name, *value;
};

/* A line in the making: the command first, then the options, then the topics that were named without an option. */
struct command_line {
	struct arena *ar;
	struct typed_word *typed;
	size_t n_typed;
	enum subject subject;
	const char *command;
	const char *filter; /* the shell's commands that the output is piped to; NULL: none */
	const char **words;
	size_t n;
	struct strbuf topics;
	const char *lack; /* why no line exists */
	size_t n_names;
	bool is_changed, is_unclear, is_dry_run, alters, deletes;
	bool has_bare_name, has_topic_word, has_partitions;
	bool has_broker_type, names_broker;
};

bool options_has_partitions(const char *topic)
{
	const char *colon = topic ? topic + strcspn(topic, ":([") : "";

	return colon[0] == ':' && colon[1] != '\0' && colon[1 + strspn(colon + 1, "0123456789,")] == '\0';
}

static const struct habit *habit_find(const char *word, enum subject subject)
{
	for (size_t i = 0; i < array_length(habits); i++)
		if ((habits[i].subjects & subject) && str_same(habits[i].typed, word))
			return &habits[i];
	return NULL;
}

static bool was_typed(const struct command_line *ln, const char *name)
{
	for (size_t i = 0; i < ln->n_typed; i++)
		if (str_same(ln->typed[i].name, name))
			return true;
	return false;
}

static bool takes_value(const char *name, const char *next)
{
	const struct habit *ha = habit_find(name, ANY);

	if (str_starts(next, "--"))
		return false;
	if (str_same(name, "--partitions"))
		return next[0] >= '0' && next[0] <= '9';
	if (str_same(name, "--election-type") || str_same(name, "--entity-type") || str_same(name, "--state") || str_same(name, "--type"))
		return true;
	return options_takes_value(ha && ha->use == HABIT_OPTION ? ha->here : name);
}

/* Returns the number of words. The first may be a tool's name, such as kafka-topics.sh. */
static size_t split_words(struct command_line *ln, int argc, const char *const *argv, struct typed_word *out)
{
	size_t n = 0;

	for (int i = 1; i < argc; i++) {
		struct typed_word word = { .name = argv[i] };
		const char *equals = strchr(word.name, '=');
		const char *slash = strrchr(word.name, '/');
		const char *program = slash ? slash + 1 : word.name;

		if (i == 1 && word.name[0] != '-' && str_starts(program, "kafka-")) {
			const char *tool = program + strlen("kafka-");

			word.name = arena_printf(ln->ar, "%.*s", (int)strcspn(tool, "."), tool);
			ln->is_changed = true;
		} else if (str_starts(word.name, "--") && equals) {
			word.value = equals + 1;
			word.name = arena_printf(ln->ar, "%.*s", (int)(equals - word.name), word.name);
		} else if (i + 1 < argc && takes_value(word.name, argv[i + 1])) {
			word.value = argv[++i];
		}
		out[n++] = word;
	}
	return n;
}

/* Notes what changes the meaning of other words. */
static void survey_word(struct command_line *ln, const char *name, const char *value)
{
	for (size_t i = 0; i < array_length(signs); i++)
		if (str_same(signs[i].typed, name) && signs[i].subject > ln->subject)
			ln->subject = signs[i].subject;
	ln->is_dry_run |= str_same(name, "--dry-run");
	ln->deletes |= str_same(name, "--delete") || str_same(name, "delete");
	ln->alters |= str_same(name, "--alter");
	ln->has_broker_type |= str_same(name, "--entity-type") && str_same(value, "brokers");
	ln->names_broker |= str_same(name, "--broker");
}

static void take_command(struct command_line *ln, const char *name)
{
	/* "topics --describe": what is to be done with them is the command. */
	if (ln->command == NULL || str_same(ln->command, "topics") || (str_same(ln->command, "reassign") && str_same(name, "plan")))
		ln->command = name;
	else if (str_same(name, "delete") && !str_same(ln->command, name))
		ln->is_unclear = true;
}

static bool takes_group_pattern(const struct command_line *ln)
{
	return ln->subject == GROUPS && !ln->deletes;
}

static void add_option(struct command_line *ln, const char *name, const char *value)
{
	bool is_list = str_same(name, "--add-config") || str_same(name, "--delete-config") ||
		(str_same(name, "--group") && takes_group_pattern(ln));

	for (size_t i = 0; !is_list && str_same(name, "--group") && i < ln->n; i++)
		if (str_same(ln->words[i], name))
			ln->lack = one_group;
	for (size_t i = 0; is_list && value && i + 1 < ln->n; i++) {
		if (!str_same(ln->words[i], name))
			continue;
		ln->words[i + 1] = arena_printf(ln->ar, "%s,%s", ln->words[i + 1], value);
		ln->is_changed = true;
		return;
	}
	ln->words[ln->n++] = name;
	if (value)
		ln->words[ln->n++] = value;
}

/* For groups, offsets and configs, Kafka's tools take exact names. In a pattern, a dot would match more. */
static const char *exact_pattern(struct command_line *ln, const char *name)
{
	SCOPED_STRBUF(pattern);

	if (!topic_name_is_legal(name))
		return name;
	pattern_add_topic(&pattern, name);
	return arena_printf(ln->ar, "%s", pattern.s);
}

/* Kafka's tool takes a group's exact name, which can have any character. kafops takes a name outside ASCII as it is. */
static const char *group_pattern(struct command_line *ln, const char *name)
{
	bool is_pattern = strpbrk(name, "*|,[") != NULL || strstr(name, "\\.") != NULL;
	SCOPED_STRBUF(pattern);

	if (is_pattern && !was_typed(ln, "consumer-groups"))
		return name;
	for (const char *ch = name; *ch; ch++) {
		if ((unsigned char)*ch >= 0x80)
			return name;
		if (ascii_is_alnum_or(*ch, "_-"))
			strbuf_putc(&pattern, *ch);
		else if (*ch <= ' ' || ascii_is_one_of(*ch, ",\"'")) /* a pattern drops or replaces these */
			strbuf_printf(&pattern, "\\x%02x", (unsigned)*ch);
		else
			strbuf_printf(&pattern, "\\%c", *ch);
	}
	return strbuf_to_arena(&pattern, ln->ar);
}

static void take_topic(struct command_line *ln, const char *name, bool is_option)
{
	if (options_has_partitions(name)) {
		add_option(ln, "--partition", strchr(name, ':') + 1);
		name = arena_printf(ln->ar, "%.*s", (int)strcspn(name, ":"), name);
		ln->has_partitions = ln->is_changed = true;
	}
	if (ln->subject == OFFSETS || ln->subject == CONFIGS || ln->subject == ELECTIONS)
		name = exact_pattern(ln, name);
	ln->n_names++;
	ln->has_bare_name |= !is_option;
	ln->is_changed |= !is_option || ln->topics.len > 0;
	strbuf_printf(&ln->topics, "%s%s", ln->topics.len > 0 ? "," : "", name);
	if (ln->has_partitions && ln->n_names > 1)
		ln->lack = "--partition applies to every topic of --topic. Write one command for each topic";
}

static void take_bare_word(struct command_line *ln, const char *word)
{
	if (str_same(word, "groups") && ln->deletes) {
		ln->is_changed = true;
		return;
	}
	if (options_is_command(word)) {
		take_command(ln, word);
		return;
	}
	ln->is_changed = true;
	if ((ln->subject == RUNS || str_same(ln->command, "plan")) && str_ends(word, ".json"))
		add_option(ln, "--reassignment-json-file", word);
	else if (str_same(ln->command, "add-partitions") && ln->n_names > 0)
		add_option(ln, "--total", word);
	else if (str_same(ln->command, "peek"))
		take_topic(ln, word, false);
	else if (ln->command && ln->subject == GROUPS)
		add_option(ln, "--group", word);
	else if (ln->subject == GROUPS || ln->subject == OFFSETS || ln->command == NULL)
		ln->is_unclear = true;
	else
		take_topic(ln, word, false);
}

/* The line is one of Kafka's tools, whose --timeout has that unit. */
static bool counts_milliseconds(const struct command_line *ln)
{
	static const char *const words[] = { "reassign-partitions", "consumer-groups", "--describe", "--list", "--delete", "--reset-offsets" };

	for (size_t i = 0; i < array_length(words); i++)
		if (was_typed(ln, words[i]) && ln->subject >= GROUPS)
			return true;
	return false;
}

/* Takes an option whose meaning depends on its value or on other words. False: it is none. */
static bool take_special(struct command_line *ln, struct typed_word word)
{
	if (str_same(word.name, "--partitions") && word.value && ln->subject == TOPICS) {
		take_command(ln, "add-partitions");
		add_option(ln, "--total", word.value);
		return true;
	}
	if (str_same(word.name, "--config") && ln->alters && word.value && strchr(word.value, '=')) {
		const char *value = strchr(word.value, '=') + 1;

		if (strchr(value, ','))
			word.value = arena_printf(ln->ar, "%.*s[%s]", (int)(value - word.value), word.value, value);
		take_command(ln, "configs");
		add_option(ln, "--add-config", word.value);
		return true;
	}
	if (str_same(word.name, "--entity-name") && ln->has_broker_type) {
		add_option(ln, "--broker", word.value);
		ln->names_broker = true;
		return true;
	}
	if (str_same(word.name, "--election-type") && word.value) {
		if (!typed_is(word.value, SIZE_MAX, "preferred"))
			ln->lack = "kafops elect makes only preferred elections. For an unclean election, use kafops rescue, which chooses the best replica";
		return true;
	}
	if (str_ends(word.name, "throttle") && str_same(word.value, "-1")) {
		add_option(ln, word.name, "none");
		return true;
	}
	if (str_same(word.name, "--all-groups") && ln->deletes)
		ln->lack = one_group;
	if (str_same(word.name, "--timeout") && counts_milliseconds(ln) && word.value && typed_number(word.value, SIZE_MAX) >= 0) {
		add_option(ln, "--timeout", arena_printf(ln->ar, "%sms", word.value));
		return true;
	}
	if (str_same(word.name, "--preserve-throttles"))
		return was_typed(ln, "--verify");
	if (str_same(word.name, "--entity-type"))
		return str_same(word.value, "topics") || str_same(word.value, "brokers");
	return str_same(word.name, "--execute") && ln->is_dry_run;
}

static void take_word(struct command_line *ln, struct typed_word word)
{
	const struct habit *ha = habit_find(word.name, ln->subject);
	const char *name = ha != NULL && ha->use == HABIT_OPTION ? ha->here : word.name;
	enum use use = ha != NULL ? ha->use : HABIT_OPTION;

	ln->is_changed |= ha != NULL;
	ln->has_topic_word |= str_same(name, "topic") || str_same(name, "topics");
	if (take_special(ln, word) || use == HABIT_DROP)
		ln->is_changed = true;
	else if (use == HABIT_LACKING)
		ln->lack = ln->lack ? ln->lack : ha->here;
	else if (use == HABIT_COMMAND)
		take_command(ln, ha->here);
	else if (name[0] != '-')
		take_bare_word(ln, name);
	else if (str_same(name, "--topic") && word.value)
		take_topic(ln, word.value, true);
	else if (str_same(name, "--group") && word.value && takes_group_pattern(ln))
		add_option(ln, name, group_pattern(ln, word.value));
	else
		add_option(ln, name, word.value);
}

static bool only_reads(const struct command_line *ln)
{
	for (size_t i = 0; i < ln->n; i++)
		if (str_starts(ln->words[i], "--add-config") || str_starts(ln->words[i], "--delete-config") || str_starts(ln->words[i], "--undo"))
			return false;
	return true;
}

/* Without a name, kafka-configs describes all topics or brokers. */
static void complete_configs(struct command_line *ln)
{
	bool is_of_brokers = ln->has_broker_type || ln->names_broker;

	if (is_of_brokers && !only_reads(ln))
		ln->lack = only_topics;
	else if (is_of_brokers && ln->has_bare_name)
		ln->lack = "kafops configs has no filter for settings. Write kafops configs --broker ID --all | grep NAME";
	else if (is_of_brokers && !ln->names_broker)
		add_option(ln, "--broker", "all");
	else if (!is_of_brokers && ln->n_names == 0 && only_reads(ln))
		strbuf_put(&ln->topics, ".*");
}

static void choose_output(struct command_line *ln)
{
	bool has_output = was_typed(ln, "--output") || was_typed(ln, "-o") || was_typed(ln, "--json") || was_typed(ln, "--output-file");
	bool is_own_describe = str_same(ln->command, "describe") && !was_typed(ln, "--describe");

	if (has_output || is_own_describe || was_typed(ln, "--help"))
		return;
	for (size_t i = 0; i < array_length(script_outputs); i++) {
		const struct script_output *row = &script_outputs[i];

		if (str_same(row->command, ln->command) && was_typed(ln, row->typed)) {
			add_option(ln, "--output", row->format);
			ln->filter = row->filter;
			return;
		}
	}
}

static void rewrite(struct command_line *ln, int argc, const char *const *argv)
{
	static const char *const commands[] = { [CONFIGS] = "configs", [GROUPS] = "groups", [OFFSETS] = "reset-offsets", [RUNS] = "reassign",
		[ELECTIONS] = "elect", [DIRS] = "dirs" };
	struct typed_word *typed = arena_alloc(ln->ar, (size_t)argc * sizeof(*typed));
	size_t n = split_words(ln, argc, argv, typed);

	ln->typed = typed;
	ln->n_typed = n;
	for (size_t i = 0; i < n; i++)
		survey_word(ln, typed[i].name, typed[i].value);
	for (size_t i = 0; i < n; i++)
		take_word(ln, typed[i]);
	bool lacks_command = ln->command == NULL || (ln->alters && str_same(ln->command, "topics"));

	if (lacks_command) {
		ln->command = commands[ln->subject];
		ln->is_changed = true;
	}
	if (ln->subject == GROUPS && ln->deletes && ln->n_names > 0)
		ln->lack = "A group is deleted as a whole. To remove its offsets of one topic, use kafops reset-offsets --delete-offsets";
	if (was_typed(ln, "--all-topic-partitions") && ln->n_names == 0)
		strbuf_put(&ln->topics, ".*");
	if (str_same(ln->command, "configs"))
		complete_configs(ln);
	choose_output(ln);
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

/* In "delete group orders", neither word is a topic. Nor is b in "plan --drain 8 b". */
static bool is_unsafe_guess(const struct command_line *ln)
{
	if (ln->is_unclear || text_has_secret(ln->topics.s))
		return true;
	for (size_t i = 1; ln->has_bare_name && i < ln->n; i++)
		if (str_same(ln->words[i - 1], "--add-config") && options_may_be_secret(ln->words[i]))
			return true;
	if (str_same(ln->command, "plan"))
		return ln->has_bare_name;
	return str_same(ln->command, "delete") && ln->n_names > 1 && ln->has_bare_name &&
		!ln->has_topic_word;
}

static void put_differences(struct strbuf *out, const struct command_line *ln)
{
	for (size_t i = 0; i < array_length(differences); i++) {
		const struct habit_difference *row = &differences[i];
		bool is_of_command = row->command == NULL || str_same(row->command, ln->command);
		bool needs_no_count = row->text == previews_count && ln->subject == GROUPS;

		if (is_of_command && was_typed(ln, row->typed) && !was_typed(ln, row->unless_typed) && !ln->is_dry_run)
			strbuf_printf(out, "%s. ", needs_no_count ? previews : row->text);
	}
	if (ln->filter)
		strbuf_put(out, "A script needs set -o pipefail to see a failure. ");
}

bool options_offer(int argc, const char *const *argv, struct err *err)
{
	struct command_line ln = { .ar = arena_new(0), .subject = TOPICS, .words = mem_array((size_t)argc * 2 + 3, sizeof(*ln.words)) };
	SCOPED_STRBUF(text);
	bool is_offered;

	strbuf_init(&ln.topics);
	rewrite(&ln, argc, argv);
	is_offered = !ln.lack && ln.is_changed && ln.command != NULL && !is_unsafe_guess(&ln) && is_valid(&ln);
	if (ln.lack) {
		err_init(err);
		err_set(err, ERR_USAGE, "%s", ln.lack);
	} else if (is_offered) {
		put_differences(&text, &ln);
		strbuf_printf(&text, "Write: kafops %s", ln.command);
		for (size_t i = 0; i < ln.n; i++) {
			strbuf_putc(&text, ' ');
			strbuf_put_shell(&text, config_masked(NULL, ln.words[i]));
		}
		if (ln.topics.len > 0) {
			strbuf_put(&text, " --topic ");
			strbuf_put_shell(&text, ln.topics.s);
		}
		if (ln.filter)
			strbuf_printf(&text, " | %s", ln.filter);
		const char *reason = arena_printf(ln.ar, "%.*s. ", (int)strcspn(err->text, ";"), err->text);

		/* A message that is too long is shortened, and the line would no longer work. */
		if (strlen(reason) + text.len >= ERR_TEXT_MAX)
			reason = "";
		options_set_offer(arena_printf(ln.ar, "%s%s", reason, text.s), err);
	}
	strbuf_fini(&ln.topics);
	mem_free(&ln.words);
	arena_free(&ln.ar);
	return is_offered;
}
