/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of groups. A reset waits for a new round, so that its offsets are the present ones. */
#include <string.h>

#include "app/audit.h"
#include "base/typed.h"
#include "core/change/reset_offsets.h"
#include "core/rounds/round.h"
#include "ui/console/console.h"
#include "view/groups/group_text.h"
#include "view/groups/peek_text.h"

/* From the key until the check. */
struct reset_ui {
	struct arena *ar;
	const struct screen *screen; /* only to compare */
	struct reset reset;
	struct row_places rows; /* none: all partitions that the group reads */
	const char *topic;      /* of a list of readers, which narrows those; else NULL */
	bool is_undo, is_isolation_chosen;
	bool skips_shown; /* the operator has seen the record at `shown` */
	int64_t shown;
	uint32_t round; /* that the reset waits for; 0: the question is still open */
};

void console_reset_end(struct console *co)
{
	if (co->reset)
		arena_free(&co->reset->ar);
	mem_free(&co->reset);
}

/* The opened group, else the group under the cursor, or NULL. */
static const char *group_on_view(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const char *key = sc->type == &group_page ? sc->view->arg
		: sc->type == &group_list         ? screen_key(sc)
						  : NULL;

	return key && str_starts(key, GROUP_KEY) ? key + strlen(GROUP_KEY) : NULL;
}

void console_want_reset(const struct console *co, struct need_list *needs)
{
	if (!co->reset)
		return;
	const struct reset *reset = &co->reset->reset;
	struct need need = { .facts = NEED_AGES | NEED_PAST | NEED_NEXT_DELETION,
		.every = TRAFFIC_ON_VIEW_MS,
		.group = reset->group };

	if (reset->target.kind == RESET_SKIP_RECORD)
		need.facts |= NEED_SKIPPED_RECORDS;
	if (reset->target.kind == RESET_TIME)
		need.time.ms = reset->target.n;
	need_add(needs, need);
}

/* ---- from the key to the check ---- */

static bool is_in_scope(const struct reset_ui *ui, const struct group_partition *pa)
{
	for (const struct row_place *row = ui->rows.v; row && row < ui->rows.v + ui->rows.n; row++)
		if (row->partition == pa->log->partition && str_same(row->topic, pa->log->topic))
			return true;
	return ui->rows.n == 0 && !pa->is_left &&
		(!ui->topic || str_same(ui->topic, pa->log->topic));
}

static void begin_reset(
	struct console *co, const struct reset_ui *ui, const struct consumer_group *gr)
{
	const struct cluster *cl = session_cluster(co->ss);
	struct command *cm = command_new(&command_reset_offsets);
	bool is_exact = true;

	for (size_t i = 0; i < ui->rows.n; i++)
		is_exact &= command_add_reset(
			cm, cl, &ui->reset, ui->rows.v[i].topic, ui->rows.v[i].partition);
	for (size_t i = 0; ui->rows.n == 0 && i < gr->n_parts; i++)
		if (is_in_scope(ui, &gr->parts[i]))
			is_exact &= command_add_reset(cm, cl, &ui->reset, gr->parts[i].log->topic,
				gr->parts[i].log->partition);
	if (ui->reset.target.kind == RESET_TIME)
		cm->note = arena_printf(cm->text, "The target is the first record since %s.",
			reset_time_text((wall_ms){ ui->reset.target.n }, cm->text));
	else if (!is_exact)
		cm->note = "A target outside the log becomes the log's start or end.";
	console_change_begin(co, cm, ui->skips_shown ? ACTION_SKIP_RECORD : ACTION_RESET_OFFSETS);
}

static void begin_undo(struct console *co, const char *group)
{
	struct err err = { 0 };
	struct command *cm =
		audit_undo(&command_reset_offsets, 0, group, session_cluster(co->ss), &err);

	if (cm)
		console_change_begin(co, cm, ACTION_UNDO_RESET);
	else
		console_say(co, true, "%s", err.text);
}

static void await_round(struct console *co)
{
	console_want(co);
	co->reset->round = session_refresh_groups(co->ss, 0);
	console_say(co, false, "Reading the group's offsets.");
}

void console_ask_isolation(
	struct console *co, bool (*answer)(struct console *co, const char *text, struct err *err))
{
	console_ask(co,
		(struct ui_question){ "The consumers' isolation.level: read_",
			"committed, or uncommitted (Java's default), which also gets aborted "
			"records",
			.answer = answer },
		"");
}

bool console_parse_isolation(const char *text, enum isolation *out, struct err *err)
{
	if (typed_is(text, SIZE_MAX, "committed") || typed_is(text, SIZE_MAX, "read-committed"))
		*out = READ_COMMITTED;
	else if (typed_is(text, SIZE_MAX, "uncommitted") ||
		typed_is(text, SIZE_MAX, "read-uncommitted"))
		*out = READ_UNCOMMITTED;
	else
		return err_set(err, ERR_USAGE, "Type committed or uncommitted, or press Esc.");
	return true;
}

static bool take_isolation(struct console *co, const char *text, struct err *err)
{
	if (!console_parse_isolation(text, &co->reset->reset.isolation, err))
		return false;
	co->reset->is_isolation_chosen = true;
	await_round(co);
	return true;
}

static bool needs_isolation(const struct reset_ui *ui, const struct consumer_group *gr)
{
	if (ui->is_isolation_chosen || ui->reset.target.kind != RESET_SKIP_RECORD)
		return false;
	for (size_t i = 0; i < gr->n_parts; i++) {
		struct next_read next = group_next_read(&gr->parts[i], READ_COMMITTED);

		if ((next.passes_aborted || next.kind == NEXT_HELD) &&
			is_in_scope(ui, &gr->parts[i]))
			return true;
	}
	return false;
}

/* A consumer commits when it leaves, so the next record may now be a good one. */
static bool has_moved_on(const struct reset_ui *ui, const struct consumer_group *gr)
{
	const struct group_partition *pa =
		group_partition_find(gr, ui->rows.v->topic, ui->rows.v->partition);

	if (!pa)
		return true;
	struct next_read next = group_next_read(pa, ui->reset.isolation);

	return pa->offset > ui->shown || (next.kind == NEXT_RECORD && next.offset != ui->shown);
}

static void begin(struct console *co)
{
	const struct cluster *cl = session_cluster(co->ss);
	const char *name = co->reset->reset.group;
	const struct consumer_group *gr = traffic_group(cl->traffic, name);

	co->message[0] = '\0';
	if (gr && needs_isolation(co->reset, gr)) {
		co->reset->round = 0;
		console_ask_isolation(co, take_isolation);
		return;
	}
	if (!gr)
		console_say(co, true, "%s", reset_obstacle(cl, name, co->ar).text);
	else if (co->reset->is_undo)
		begin_undo(co, name);
	else if (co->reset->skips_shown && has_moved_on(co->reset, gr))
		console_say(co, true,
			"Offset %lld is no longer the group's next record. Nothing was skipped.",
			(long long)co->reset->shown);
	else
		begin_reset(co, co->reset, gr);
	console_reset_end(co);
}

void console_reset_update(struct console *co)
{
	if (!co->reset)
		return;
	bool is_asking = co->reset->round == 0, has_prompt = co->pr.kind != PROMPT_NONE;

	/* The user has left the screen, cancelled the question, or opened another prompt. */
	if (screens_top(&co->st) != co->reset->screen || has_prompt != is_asking)
		console_reset_end(co);
	else if (!is_asking &&
		(session_cluster(co->ss)->traffic->n_rounds >= co->reset->round ||
			!session_can_inquire(co->ss)))
		begin(co);
}

static bool take_target(struct console *co, const char *text, struct err *err)
{
	if (!reset_parse(text, session_now(co->ss), &co->reset->reset.target, err))
		return false;
	await_round(co);
	return true;
}

/* The rows are copied now, so that nothing that moves on the screen changes them. */
static void ask_target(struct console *co, struct reset_ui *ui)
{
	const char *scope = "all its partitions";

	if (ui->screen->type == &group_page) {
		ui->rows = selection_places(ui->screen->view, screen_key(ui->screen), ui->ar);
		for (size_t i = 0; i < ui->rows.n; i++)
			ui->rows.v[i].topic = arena_strdup(ui->ar, ui->rows.v[i].topic);
	}
	if (ui->screen->type == &group_list && ui->screen->view->arg) {
		ui->topic = arena_strdup(ui->ar, ui->screen->view->arg);
		scope = console_shortened(co, ui->topic, 30);
	}
	if (ui->rows.n == 1)
		scope = arena_printf(ui->ar, "%s %d",
			console_shortened(co, ui->rows.v[0].topic, 30), ui->rows.v[0].partition);
	else if (ui->rows.n > 1)
		scope = str_counted(ui->ar, ui->rows.n, "partition");
	console_ask(co,
		(struct ui_question){ arena_printf(co->key_ar, "Reset %s to: ", scope),
			"earliest, latest, skip, an offset, -100, or a time: 2h, 2026-01-02 "
			"02:10",
			.answer = take_target },
		"");
}

void console_reset(struct console *co, bool is_undo)
{
	const char *name = group_on_view(co);
	struct reset_ui ui = { .screen = screens_top(&co->st), .is_undo = is_undo };

	if (!name || console_is_frozen(co))
		return;
	/* The reset changes the order of the rows, and the cursor must stay on its row. */
	tablewin_move(&screens_top(&co->st)->tw, screen_table(screens_top(&co->st)), 0);
	console_reset_end(co);
	ui.ar = arena_new(0);
	ui.reset.group = arena_strdup(ui.ar, name);
	co->reset = mem_dup(&ui, sizeof(ui));
	if (is_undo)
		await_round(co);
	else
		ask_target(co, co->reset);
}

void console_skip(struct console *co, const struct peek *pk)
{
	struct reset_ui ui = { arena_new(0), screens_top(&co->st), .is_isolation_chosen = true,
		.skips_shown = true, .shown = peek_next(pk, pk->isolation).offset };

	ui.reset = (struct reset){ arena_strdup(ui.ar, pk->group), { .kind = RESET_SKIP_RECORD },
		.isolation = pk->isolation };
	ui.rows.v = arena_alloc(ui.ar, sizeof(*ui.rows.v));
	ui.rows.v[ui.rows.n++] = (struct row_place){ .topic = arena_strdup(ui.ar, pk->topic),
		.partition = pk->partition };
	console_reset_end(co);
	co->reset = mem_dup(&ui, sizeof(ui));
	await_round(co);
}

void console_open_of_topic(struct console *co, const struct view_type *type)
{
	const struct screen *sc = screens_top(&co->st);
	const char *topic = console_where(co) & IN_TOPIC ? sc->view->arg : screen_key(sc);

	if (topic && *topic)
		console_open(co, type, arena_strdup(co->key_ar, topic));
}
