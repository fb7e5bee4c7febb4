/* SPDX-License-Identifier: Apache-2.0 */
/* Leaves this console's runs running or interrupts them, and prints what remains. */
#include <stdio.h>
#include <string.h>

#include "base/typed.h"
#include "base/utf8.h"
#include "ui/runs/runs.h"
#include "ui/terminal/term.h"
#include "view/runs/run_report.h"

static bool has_tunnel(const struct options *opt)
{
	return opt->value[OPT_PROXY] || opt->value[OPT_MAP_ADDRESS] || opt->value[OPT_ZK_PROXY];
}

const char *runs_lifetime_text(const struct console *co)
{
	if (launcher_ends_with_us())
		return "The run stops with this console, which is the container's first process.";
	if (has_tunnel(co->opt))
		return "The run continues without this console, as long as the tunnel stays open.";
	return "The run continues without this console.";
}

static const char *after_interrupt(const struct run *run)
{
	if (run->mode == RUN_PAUSED)
		return "A paused run doesn't finish, but each copy still receives about 1 MiB "
		       "every 11 s.";
	if (run->mode == RUN_CANCELLING)
		return "The cancel isn't complete, and the throttles stay.";
	if (plan_is_paced(&run->settings.plan))
		return "Kafka finishes the moving partitions. No others start. kafops leaves the "
		       "lowest scheduled throttle, or the present one if that is lower.";
	return "Kafka finishes the moving partitions. No others start, and the throttles stay.";
}

static bool is_word(const char *text, const char *letter, const char *word)
{
	return typed_is(text, SIZE_MAX, letter) || typed_is(text, SIZE_MAX, word);
}

static bool take_answer(struct console *co, const char *text, struct err *err)
{
	bool leaves = !launcher_ends_with_us() && is_word(text, "l", "leave");

	if (is_word(text, "n", "no"))
		return true;
	co->runs->interrupts = is_word(text, "i", "interrupt");
	co->quit = leaves || co->runs->interrupts;
	return co->quit ||
		err_set(err, ERR_USAGE, "Type %sinterrupt, or press Esc to stay.",
			launcher_ends_with_us() ? "" : "leave or ");
}

void runs_quit(struct console *co)
{
	const struct run_entry *entry, *ours = NULL;

	for (size_t i = 0; (entry = run_entry_open_at(co->runs->list, i)); i++)
		if (entry->held == HELD_BY_US && (!ours || entry->run->mode == RUN_PAUSED))
			ours = entry;
	co->quit = !ours;
	if (!ours)
		return;
	const char *if_left = "If you leave it, it continues without this console.";

	if (ours->run->mode == RUN_PAUSED)
		if_left = "If you leave it, it stays paused.";
	else if (launcher_ends_with_us() || has_tunnel(co->opt))
		if_left = runs_lifetime_text(co);
	const char *if_interrupted = ours->run->mode == RUN_ACTIVE
		? "If you interrupt it, only the moving partitions finish, and the throttles stay."
		: "If you interrupt it, the throttles stay until you resume it.";
	struct ui_question question = {
		.label = arena_printf(co->key_ar, "To %s, type %sinterrupt: ",
			co->destination.kind == TO_SHELL ? "quit" : "switch",
			launcher_ends_with_us() ? "" : "leave or "),
		.help = arena_printf(co->key_ar, "Run %s isn't finished. %s %s",
			run_entry_name(ours, co->ar), if_left, if_interrupted),
		.answer = take_answer,
	};

	console_ask(co, question, "");
}

void runs_leave(struct console *co)
{
	bool interrupts = co->runs->interrupts || launcher_ends_with_us();

	runner_leave_processes(co->world.runner, interrupts);
}

static void print_running(const struct console *co, const struct run_entry *entry)
{
	struct run_options options = co->runs->list->options;

	if (entry->is_interrupted)
		fprintf(stderr,
			"kafops: run %s is still driven by %s. If that process doesn't end in a "
			"few "
			"seconds, use kill -KILL.\n",
			entry->id, entry->holder);
	else
		fprintf(stderr,
			"kafops: run %s %s in %s: %s.\nTo watch it, start kafops again. To stop "
			"it: "
			"%s --stop\n",
			entry->id, entry->run->mode == RUN_PAUSED ? "stays paused" : "continues",
			entry->holder, run_done_text(entry->run, session_cluster(co->ss), co->ar),
			run_command(entry, options, "--operate --execute --control", co->ar));
}

static void print_line(const char *text)
{
	SCOPED_STRBUF(safe);

	utf8_printable(&safe, text, strlen(text), false);
	fprintf(stderr, "%s\n", safe.s);
}

static void print_interrupted(const struct console *co, const struct run_entry *entry)
{
	const char *warning = runs_last_warning(entry->run);

	fprintf(stderr, "kafops: run %s isn't finished: %s.\n%s\n", entry->id,
		run_done_text(entry->run, session_cluster(co->ss), co->ar),
		after_interrupt(entry->run));
	if (warning)
		print_line(warning);
	fprintf(stderr, "Resume it in view 7, or with: %s%s\n",
		run_command(entry, co->runs->list->options, "--operate --execute --resume", co->ar),
		run_resume_options(entry->run));
	runner_mark_seen(co->world.runner, entry->id);
}

void runs_report_unfinished(const struct console *co)
{
	bool has_withdrawn = runner_withdraw(co->world.runner);
	const struct run_entry *entry;

	if (term_is_lost())
		return;
	if (has_withdrawn)
		fputs("kafops: your last request is withdrawn, because the run's process hasn't "
		      "taken it.\n",
			stderr);
	for (size_t i = 0; (entry = run_entry_open_at(co->runs->list, i)); i++)
		if (entry->held == HELD_BY_US || (entry->held && entry->is_unseen))
			print_running(co, entry);
		else if (entry->is_interrupted)
			print_interrupted(co, entry);
}
