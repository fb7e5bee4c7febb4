/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the overview of --help, and a page for each command. No line is wider than 80 columns. */
#include "batch/usage.h"

#include <string.h>

#include "app/options.h"
#include "base/str.h"
#include "base/utf8.h"

enum { COLUMNS = 79, NAME_INDENT = 2, TEXT_INDENT = 6 };

/* A row of commands.def: a job, a page or an example. */
static const struct usage_row {
	const char *job;
	const char *name, *operand, *brief, *words;
	const char *text, *line;
} rows[] = {
#define JOB(title) { .job = (title) },
#define PAGE(n, o, b, w) { .name = (n), .operand = (o), .brief = (b), .words = (w) },
#define COMMAND(id, ...) PAGE(__VA_ARGS__)
#define EXAMPLE(t, l) { .text = (t), .line = (l) },
#include "batch/commands.def"
};

/* A row of options.def: a group, an option, or an ALIAS or HELP_IN of the option before it. */
static const struct usage_option {
	const char *group, *alias, *name, *arg, *env, *page, *help;
	enum option_id id;
	bool is_shared;
} options[] = {
#define GROUP(title, shared) { .group = (title), .is_shared = (shared) },
#define OPTION(i, n, a, e, kind, field, commands, h) \
	{ .id = OPT_##i, .name = (n), .arg = (a), .env = (e), .help = (h) },
#define HELP_IN(p, h) { .page = (p), .help = (h) },
#define ALIAS(n, i) { .alias = (n) },
#include "app/options.def"
};

enum { ROWS = sizeof(rows) / sizeof(*rows), OPTIONS = sizeof(options) / sizeof(*options) };

static const char cluster_help[] =
	"\nCLUSTER is one of these. For TLS or a login, add --command-config FILE.\n"
	"  --bootstrap-server HOST:PORT  any cluster, in KRaft or ZooKeeper mode\n"
	"  --zookeeper HOSTS[/chroot]    in ZooKeeper mode, this shows more, and sooner\n"
	"  --cluster NAME                a profile; see man kafops-config\n";

static void put_wrapped(FILE *out, int indent, const char *text)
{
	while (*text) {
		size_t len = utf8_fit_words(text, (size_t)(COLUMNS - indent));

		fprintf(out, "%*s%.*s\n", indent, "", (int)len, text);
		text += len + strspn(text + len, " ");
	}
}

/* Those from row `at` to the next row of another kind. */
static void put_examples(FILE *out, size_t at)
{
	fputs("Examples\n", out);
	for (; at < ROWS && rows[at].line; at++) {
		if (at > 0) /* the lines of the usage explain the first example */
			fprintf(out, "  # %s\n", rows[at].text);
		fputs("  ", out);
		for (const char *p = rows[at].line; *p; p++) {
			if (*p == '\n')
				fprintf(out, " \\\n%*s", TEXT_INDENT, "");
			else
				fputc(*p, out);
		}
		fputc('\n', out);
	}
}

static void put_names(struct strbuf *text, size_t at)
{
	strbuf_put(text, options[at].name);
	while (++at < OPTIONS && !options[at].name)
		if (options[at].alias)
			strbuf_printf(text, ", %s", options[at].alias);
}

static const char *help_in(const char *page, size_t at)
{
	for (size_t i = at + 1; i < OPTIONS && !options[i].name; i++)
		if (str_same(options[i].page, page))
			return options[i].help;
	return options[at].help;
}

static void put_option(FILE *out, const char *page, size_t at)
{
	const struct usage_option *op = &options[at];
	SCOPED_STRBUF(head);

	put_names(&head, at);
	if (op->arg)
		strbuf_printf(&head, " %s", op->arg);
	if (op->env)
		strbuf_printf(&head, "   $%s", op->env);
	put_wrapped(out, NAME_INDENT, head.s);
	put_wrapped(out, TEXT_INDENT, help_in(page, at));
}

/* The page "connect" explains the shared groups, and every other page its own options. */
static void put_groups(FILE *out, const char *page)
{
	bool is_connect = str_same(page, "connect"), is_shared = false;
	const char *title = NULL;

	for (size_t i = 0; i < OPTIONS; i++) {
		if (options[i].group) {
			title = options[i].group;
			is_shared = options[i].is_shared;
		} else if (options[i].name && is_shared == is_connect &&
			(is_connect || options_applies(options[i].id, page))) {
			if (title)
				fprintf(out, "\n%s\n", title);
			title = NULL;
			put_option(out, page, i);
		}
	}
}

static void put_shared_names(FILE *out, const char *page)
{
	bool is_shared = false;
	SCOPED_STRBUF(names);

	for (size_t i = 0; i < OPTIONS; i++) {
		if (options[i].group) {
			is_shared = options[i].is_shared;
		} else if (options[i].name && is_shared && options_applies(options[i].id, page)) {
			strbuf_put(&names, names.len > 0 ? ", " : "");
			put_names(&names, i);
		}
	}
	fputs("\nShared options (see kafops help connect)\n", out);
	put_wrapped(out, NAME_INDENT, names.s);
}

static void put_page(FILE *out, size_t at)
{
	const struct usage_row *row = &rows[at];
	bool is_connect = str_same(row->name, "connect");
	bool has_cluster = is_connect || options_applies(OPT_BOOTSTRAP_SERVER, row->name);
	const char *command = is_connect ? "[COMMAND]" : row->brief ? row->name : "";

	fprintf(out, "usage: kafops%s%s%s%s%s [OPTION...]\n\n", *command ? " " : "", command,
		*row->operand ? " " : "", row->operand, has_cluster ? " CLUSTER" : "");
	put_wrapped(out, NAME_INDENT, row->words);
	if (has_cluster)
		fputs(cluster_help, out);
	put_groups(out, row->name);
	if (!is_connect)
		put_shared_names(out, row->name);
	fputc('\n', out);
	put_examples(out, at + 1);
}

static void put_overview(FILE *out)
{
	const char *job = "";

	fputs("kafops: operations console for Apache Kafka. Read-only without --operate.\n"
	      "usage: kafops CLUSTER [OPTION...]          open the console; ? lists its keys\n"
	      "       kafops COMMAND CLUSTER [OPTION...]  run one command\n",
		out);
	for (size_t i = 0; i < ROWS; i++) {
		if (rows[i].job) {
			job = rows[i].job;
		} else if (rows[i].brief) {
			fprintf(out, "%-9s %-14s %s\n", job, rows[i].name, rows[i].brief);
			job = "";
		}
	}
	fputs(cluster_help, out);
	put_examples(out, 0);
	fputs("More: kafops help COMMAND, kafops help console, kafops help connect, man kafops\n",
		out);
}

void usage_print(FILE *out, const char *name)
{
	for (size_t i = 0; name && i < ROWS; i++) {
		if (str_same(rows[i].name, name)) {
			put_page(out, i);
			return;
		}
	}
	put_overview(out);
}
