/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of groups: they find the partitions of a reset, and ask for its target. */
#include <string.h>

#include "app/audit.h"
#include "base/typed.h"
#include "core/change/reset_offsets.h"
#include "ui/console/console.h"
#include "view/groups/group_text.h"
#include "view/groups/peek_text.h"

/* From the key until the check. */
struct reset_ui {
	struct arena *ar;
	enum action action;
	struct reset reset;
	struct row_places rows; /* none: all partitions that the group reads */
	const char *topic;      /* of a list of readers, which narrows those; else NULL */
	int64_t shown;          /* the offset that the operator has seen, for ACTION_SKIP_RECORD */
};

void console_reset_end(struct console *co)
{
	if (co->reset)
		arena_free(&co->reset->ar);
	mem_free(&co->reset);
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

/* A partition without records and without a commit has no row. NULL: no topic has one. */
static const char *topic_with_omissions(
	const struct cluster *cl, const struct reset_ui *ui, const struct consumer_group *gr)
{
	const char *checked = NULL;

	for (size_t i = 0; ui->rows.n == 0 && i < gr->n_parts; i++) {
		const char *topic = gr->parts[i].log->topic;

		if (topic == checked || !is_in_scope(ui, &gr->parts[i]))
			continue;
		const struct topic *tp = cluster_topic_find(cl, topic);

		for (size_t k = 0; tp && k < tp->n_parts; k++)
			if (!group_partition_find(gr, topic, tp->parts[k].id))
				return topic;
		checked = topic;
	}
	return NULL;
}

static void add_items(struct command *cm, const struct cluster *cl, const struct reset_ui *ui,
	const struct consumer_group *gr)
{
	const char *omitted = topic_with_omissions(cl, ui, gr);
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
	else if (omitted)
		cm->note = arena_printf(cm->text,
			"Empty partitions without an offset are left out. To include them, use "
			"kafops reset-offsets --topic %s.",
			omitted);
}

static enum select_result select_items(void *ctx, struct command **cm);

static void begin(struct console *co)
{
	const struct reset_ui *ui = co->reset;
	const struct consumer_group *gr =
		traffic_group(session_cluster(co->ss)->traffic, ui->reset.group);
	size_t n_parts = gr ? gr->n_parts : 0, n = 0;
	const char **topics = arena_alloc(ui->ar, (n_parts + 1) * sizeof(*topics));

	for (size_t i = 0; i < n_parts; i++)
		if (is_in_scope(ui, &gr->parts[i]))
			topics[n++] = gr->parts[i].log->topic;
	bool takes_rows = ui->action == ACTION_RESET_OFFSETS && ui->rows.n > 0;

	console_change_select(co, command_reset_new(&ui->reset, topics, n), ui->action,
		takes_rows ? SELECTED_ROWS : NO_SELECTION, select_items);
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
	co->reset->reset.is_isolation_chosen = true;
	begin(co);
	return true;
}

static bool needs_isolation(const struct reset_ui *ui, const struct consumer_group *gr)
{
	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];

		if (reset_needs_isolation(&ui->reset, pa) && is_in_scope(ui, pa))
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

static enum select_result select_undo(struct console *co, struct command **cm)
{
	struct err err = { 0 };

	command_free(cm);
	*cm = audit_undo(
		&command_reset_offsets, 0, co->reset->reset.group, session_cluster(co->ss), &err);
	if (*cm)
		return SELECT_DONE;
	console_say(co, true, "%s", err.text);
	return SELECT_FAILED;
}

static enum select_result select_items(void *ctx, struct command **cm)
{
	struct console *co = ctx;
	const struct reset_ui *ui = co->reset;
	const struct cluster *cl = session_cluster(co->ss);
	const struct consumer_group *gr = traffic_group(cl->traffic, ui->reset.group);

	if (!console_change_is_awaited(co))
		return SELECT_FAILED;
	co->message[0] = '\0';
	if (!gr) {
		console_say(co, true, "%s", reset_obstacle(cl, ui->reset.group, co->ar).text);
		return SELECT_FAILED;
	}
	if (needs_isolation(ui, gr)) {
		console_ask_isolation(co, take_isolation);
		return SELECT_FAILED;
	}
	if (ui->action == ACTION_SKIP_RECORD && has_moved_on(ui, gr)) {
		console_say(co, true,
			"Offset %lld is no longer the group's next record. Nothing was skipped.",
			(long long)ui->shown);
		return SELECT_FAILED;
	}
	if (ui->action == ACTION_UNDO_RESET)
		return select_undo(co, cm);
	add_items(*cm, cl, ui, gr);
	return SELECT_DONE;
}

static bool take_target(struct console *co, const char *text, struct err *err)
{
	if (!reset_parse(text, session_now(co->ss), &co->reset->reset.target, err))
		return false;
	begin(co);
	return true;
}

/* The rows are copied now, so that nothing that moves on the screen changes them. */
static void ask_target(struct console *co, struct reset_ui *ui)
{
	const struct screen *sc = screens_top(&co->st);
	const char *scope = "all its partitions";

	if (sc->type == &group_page) {
		ui->rows = selection_places(sc->view, screen_key(sc), ui->ar);
		for (size_t i = 0; i < ui->rows.n; i++)
			ui->rows.v[i].topic = arena_strdup(ui->ar, ui->rows.v[i].topic);
	}
	if (sc->type == &group_list && sc->view->arg) {
		ui->topic = arena_strdup(ui->ar, sc->view->arg);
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
	const char *name = console_group_on_view(co);
	struct reset_ui ui = { .action = is_undo ? ACTION_UNDO_RESET : ACTION_RESET_OFFSETS };

	if (!name)
		return;
	const struct consumer_group *gr = traffic_group(session_cluster(co->ss)->traffic, name);

	if (gr && reset_why_impossible(gr)) {
		console_say(co, true, "%s", reset_why_impossible(gr));
		return;
	}
	/* The reset changes the order of the rows, and the cursor must stay on its row. */
	tablewin_move(&screens_top(&co->st)->tw, screen_table(screens_top(&co->st)), 0);
	console_change_cancel(co); /* an earlier reset would select with the new target */
	console_reset_end(co);
	ui.ar = arena_new(0);
	ui.reset.group = arena_strdup(ui.ar, name);
	co->reset = mem_dup(&ui, sizeof(ui));
	if (is_undo)
		begin(co);
	else
		ask_target(co, co->reset);
}

void console_skip(struct console *co, const struct peek *pk)
{
	struct reset_ui ui = { arena_new(0), ACTION_SKIP_RECORD,
		.shown = peek_next(pk, pk->isolation).offset };

	ui.reset = (struct reset){ arena_strdup(ui.ar, pk->group), { .kind = RESET_SKIP_RECORD },
		.isolation = pk->isolation, .is_isolation_chosen = pk->is_isolation_chosen };
	ui.rows.v = arena_alloc(ui.ar, sizeof(*ui.rows.v));
	ui.rows.v[ui.rows.n++] = (struct row_place){ .topic = arena_strdup(ui.ar, pk->topic),
		.partition = pk->partition };
	console_reset_end(co);
	co->reset = mem_dup(&ui, sizeof(ui));
	begin(co);
}
