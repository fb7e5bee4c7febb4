/* SPDX-License-Identifier: Apache-2.0 */
/* Derives a batch command from the items of a change, so that it selects exactly those. */
#include "view/changes/batch_command.h"

#include <string.h>

#include "base/map.h"
#include "core/change/delete_records.h"
#include "core/change/record.h"
#include "core/change/rescue.h"
#include "core/change/reset_offsets.h"
#include "core/configs/configs.h"
#include "core/pattern/pattern.h"
#include "view/list/advice.h"
#include "view/plans/plan_form.h"

#define INDENT "    "

/* A command that is being written into the rows of a page. */
struct shell_writer {
	struct page *pg;
	struct arena *ar;
	const char *connection;
	const char *row; /* not on the page yet */
	const struct cluster *cl;
	const struct change *cg;
};

/* ---- words and rows ---- */

static size_t room(const struct shell_writer *wr)
{
	size_t used = strlen(wr->row) + strlen(" \\");

	return used < page_columns(wr->pg) ? page_columns(wr->pg) - used : 0;
}

static void continue_row(struct shell_writer *wr)
{
	page_row(wr->pg, "", "", arena_printf(wr->ar, "%s \\", wr->row), CELL_HEADING);
	wr->row = INDENT;
}

/* The words stay in one row. */
__attribute__((format(printf, 2, 3))) static void put(struct shell_writer *wr, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	const char *words = arena_vprintf(wr->ar, fmt, ap);

	va_end(ap);
	if (strlen(words) >= room(wr))
		continue_row(wr);
	wr->row = arena_printf(wr->ar, "%s %s", wr->row, words);
}

/* Nothing if `value` is NULL. */
static void put_option(struct shell_writer *wr, const char *name, const char *value)
{
	SCOPED_STRBUF(quoted);

	if (!value)
		return;
	strbuf_put_option(&quoted, name, value);
	put(wr, "%s", quoted.s);
}

/* Each of the options is quoted, and follows a blank. */
static void put_options(struct shell_writer *wr, const char *options)
{
	bool is_quoted = false;
	const char *start = options;

	for (const char *at = options; *at; at++) {
		if (*at == '\\' && !is_quoted)
			at++;
		else if (*at == '\'')
			is_quoted = !is_quoted;
		if (at[1] && (is_quoted || !str_starts(at + 1, " --")))
			continue;
		put(wr, "%.*s", (int)(at - start), start + 1);
		start = at + 1;
	}
}

static void begin(struct shell_writer *wr, const char *command)
{
	wr->row = arena_printf(wr->ar, "kafops %s", command);
	put_options(wr, wr->connection);
}

static void end(struct shell_writer *wr)
{
	put(wr, "--operate --execute");
	page_row(wr->pg, "", "", wr->row, CELL_HEADING);
}

static void remark(struct shell_writer *wr, const char *text)
{
	page_text(wr->pg, "", text, CELL_DEGRADED);
}

/* ---- topics ---- */

/* A pattern ignores blanks, so it can continue in the next row. */
static void put_pattern(struct shell_writer *wr, const char *pattern)
{
	bool fits = strlen(INDENT " --topic '' \\") + strlen(pattern) <= page_columns(wr->pg);

	if (fits || strpbrk(pattern, "\"$`!") || strstr(pattern, "\\\\")) {
		put_option(wr, "--topic", pattern);
		return;
	}
	put(wr, "--topic \"");
	while (strlen(pattern) >= room(wr)) {
		const char *bar = memrchr(pattern, '|', room(wr));
		size_t n = str_same(wr->row, INDENT) ? room(wr) : 0;

		if (bar)
			n = (size_t)(bar - pattern) + 1;
		wr->row = arena_printf(wr->ar, "%s%.*s", wr->row, (int)n, pattern);
		pattern += n;
		continue_row(wr);
	}
	wr->row = arena_printf(wr->ar, "%s%s\"", wr->row, pattern);
}

/* As a pattern, "a.b" also matches "a_b". */
static bool matches_only_itself(const struct cluster *cl, const char *topic)
{
	struct pattern *pattern = pattern_new(topic, NULL);
	bool is_exact = pattern_matches(pattern, topic);

	for (size_t i = 0; is_exact && i < cl->n_topics; i++)
		if (!str_same(cl->topics[i]->name, topic))
			is_exact = !pattern_matches(pattern, cl->topics[i]->name);
	pattern_free(&pattern);
	return is_exact;
}

/* Returns the number of topics. A guarded topic must be given by its plain name. */
static size_t put_topics(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	SCOPED_STRBUF(pattern);
	size_t n_topics = 0;

	for (size_t i = 0; i < n; i++) {
		if (i > 0 && str_same(items[i].topic, items[i - 1].topic))
			continue;
		pattern_add_topic(&pattern, items[i].topic);
		n_topics++;
	}
	if (n_topics == 1 && matches_only_itself(wr->cl, items->topic))
		put_pattern(wr, items->topic);
	else
		put_pattern(wr, pattern.s);
	return n_topics;
}

static void put_partitions(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	const struct topic *tp = cluster_topic_find(wr->cl, items->topic);
	SCOPED_STRBUF(list);

	put_topics(wr, items, n);
	for (size_t i = 0; i < n; i++)
		strbuf_printf(&list, "%s%d", i > 0 ? "," : "", items[i].partition);
	if (!tp || n < tp->n_parts)
		put_option(wr, "--partition", list.s);
	put(wr, "--expect-partitions %zu", n);
}

/* ---- the options of each change ---- */

static void put_counted_topics(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	size_t n_topics = put_topics(wr, items, n);

	put(wr, "--expect-count %zu", n_topics);
}

static void put_election(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	put_topics(wr, items, n);
}

static void put_leftover(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	put(wr, "--clear-leftover");
}

static void put_broker(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	put(wr, "%d", items->retired->id);
}

static void put_total(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	put_topics(wr, items, n);
	put(wr, "--total %d", items[n - 1].partition + 1);
}

static void put_rescue(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	bool recreates = false;

	put_partitions(wr, items, n);
	put(wr, "--accept-data-loss");
	for (size_t i = 0; i < n; i++)
		recreates |= items[i].rescue->is_recreation;
	if (recreates)
		put(wr, "--recreate-empty");
}

/* All topics get the same value of a setting. */
static void put_configs(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	struct map *seen = map_new();
	SCOPED_STRBUF(added);
	SCOPED_STRBUF(deleted);

	for (const struct command_item *it = items; it < items + n; it++) {
		struct strbuf *list = it->after ? &added : &deleted;
		const char *value = config_masked(it->setting, it->after);

		if (map_set(seen, it->setting, seen))
			continue;
		strbuf_printf(list, "%s%s", list->len > 0 ? "," : "", it->setting);
		if (value)
			strbuf_printf(list, strchr(value, ',') ? "=[%s]" : "=%s", value);
	}
	map_free(&seen, NULL);
	put_counted_topics(wr, items, n);
	if (added.len > 0)
		put_option(wr, "--add-config", added.s);
	if (deleted.len > 0)
		put_option(wr, "--delete-config", deleted.s);
}

static void put_reset(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	static const char *const targets[] = { [RESET_EARLIEST] = "--to-earliest",
		[RESET_LATEST] = "--to-latest",
		[RESET_OFFSET] = "--to-offset",
		[RESET_SHIFT] = "--shift-by",
		[RESET_TIME] = "--to-datetime",
		[RESET_SKIP_RECORD] = "--skip-record",
		[RESET_CURRENT] = "--to-current",
		[RESET_DELETE] = "--delete-offsets" };
	const struct reset *reset = wr->cg->cm->scope.reset;
	struct reset_target target = reset->target;

	put_option(wr, "--group", reset->group);
	put_partitions(wr, items, n);
	if (target.kind == RESET_OFFSET)
		put_option(wr, targets[target.kind], items->after);
	else if (target.kind == RESET_SHIFT)
		put(wr, "%s %lld", targets[target.kind], (long long)target.n);
	else if (target.kind == RESET_TIME)
		put(wr, "%s %s", targets[target.kind], UNITS_RFC3339((wall_ms){ target.n }));
	else
		put(wr, "%s", targets[target.kind]);
	if (target.kind == RESET_SKIP_RECORD && reset->is_isolation_chosen)
		put(wr, "--isolation-level read_%scommitted",
			reset->isolation == READ_COMMITTED ? "" : "un");
}

/* Partitions without anything to delete are left out, but were selected. */
static bool has_all_partitions(const struct command *cm, const struct topic *tp)
{
	size_t n = cm->n_items;

	for (size_t i = 0; i < cm->n_left_out; i++)
		n += str_same(cm->left_out[i].topic, tp->name);
	return n >= tp->n_parts;
}

static void put_cuts(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	const struct topic *tp = cluster_topic_find(wr->cl, items->topic);
	struct cut_target target = items->cut->target;
	bool is_one_topic = str_same(items->topic, items[n - 1].topic);
	SCOPED_STRBUF(list);

	put_counted_topics(wr, items, n);
	for (size_t i = 0; i < n; i++)
		strbuf_printf(&list, "%s%d", i > 0 ? "," : "", items[i].partition);
	if (is_one_topic && tp && !has_all_partitions(wr->cg->cm, tp))
		put_option(wr, "--partition", list.s);
	if (target.kind == CUT_ALL)
		put(wr, "--all");
	else if (target.kind == CUT_OLDER)
		put(wr, "--older-than %s", UNITS_LIMIT(target.n));
	else
		put(wr, "--to-offset %lld", (long long)target.n);
}

static void put_group(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	put_option(wr, "--group", items->consumer_group);
}

static void put_undo(struct shell_writer *wr, const struct command_item *items, size_t n)
{
	char id[RECORD_ID_MAX];
	size_t n_topics = 1;

	for (size_t i = 1; i < n; i++)
		n_topics += !str_same(items[i].topic, items[i - 1].topic);
	put(wr, "--undo %s", record_id_text(id, wr->cg->cm->undone));
	if (items->consumer_group)
		put(wr, "--expect-partitions %zu", n);
	else
		put(wr, "--expect-count %zu", n_topics);
}

static const struct batch_form {
	const struct command_ops *ops;
	const char *command;
	void (*put)(struct shell_writer *wr, const struct command_item *items, size_t n);
	bool is_per_topic; /* --partition would apply to each topic */
	bool expects_cluster;
	const char *remark;
} forms[] = {
	{ &command_delete_topics, "delete", put_counted_topics, .expects_cluster = true },
	{ &command_delete_records, "delete-records", put_cuts, .expects_cluster = true },
	{ &command_delete_groups, "delete", .put = put_group },
	{ &command_alter_configs, "configs", put_configs, .expects_cluster = true },
	{ &command_add_partitions, "add-partitions", .put = put_total },
	{ &command_unregister_broker, "unregister", .put = put_broker },
	{ &command_reset_offsets, "reset-offsets", put_reset, .is_per_topic = true },
	{ &command_rescue, "rescue", put_rescue, .is_per_topic = true },
	{ &command_elect_leaders, "elect", put_election,
		.remark = "The command covers all partitions of its topics." },
	{ &command_clear_throttles, "throttles", put_leftover,
		.remark = "The command removes all leftover throttles, also unselected ones." },
};

/* One command has one offset, and one value for a setting. */
static bool can_join(const struct batch_form *form, const struct command *cm,
	const struct command_item *first, const struct command_item *next)
{
	bool sets_offset = cm->scope.reset && cm->scope.reset->target.kind == RESET_OFFSET;
	bool sets_same_setting =
		cm->ops->effect == EFFECT_EDITS_CONFIG && str_same(first->setting, next->setting);

	if (cm->is_undo)
		return true;
	if (!str_same(first->consumer_group, next->consumer_group))
		return false;
	if (form->is_per_topic && !str_same(first->topic, next->topic))
		return false;
	return !(sets_offset || sets_same_setting) || str_same(first->after, next->after);
}

/* Returns the number of items that the command covers. */
static size_t put_command(struct shell_writer *wr, const struct batch_form *form, size_t first)
{
	const struct command *cm = wr->cg->cm;
	const struct command_item *items = cm->items + first;
	size_t n = 1;
	SCOPED_STRBUF(consent);

	while (first + n < cm->n_items && can_join(form, cm, items, items + n))
		n++;
	begin(wr, form->command);
	if (cm->is_undo)
		put_undo(wr, items, n);
	else
		form->put(wr, items, n);
	if (form->expects_cluster)
		put_option(wr, "--expect-cluster", wr->cg->findings.words.cluster);
	bool has_all_names = harms_put_options(&wr->cg->findings.harms, &consent);

	put_options(wr, consent.s);
	end(wr);
	if (!has_all_names)
		remark(wr, "PATTERN must match the topics that would stop working.");
	return n;
}

void batch_command_of_change(
	struct page *pg, const struct change *cg, const struct cluster *cl, const char *connection)
{
	struct shell_writer wr = {
		.pg = pg, .ar = pg->text, .connection = connection, .cl = cl, .cg = cg
	};
	const struct batch_form *form = NULL;

	for (size_t i = 0; i < sizeof(forms) / sizeof(*forms); i++)
		if (forms[i].ops == cg->cm->ops)
			form = &forms[i];
	if (!form) {
		remark(&wr, "No batch command makes this change.");
	} else if (cg->cm->n_items == 0) {
		remark(&wr, "A batch command would have nothing to change.");
	} else {
		for (size_t i = 0; i < cg->cm->n_items;)
			i += put_command(&wr, form, i);
		remark(&wr, form->remark);
	}
	page_gap(pg);
}

/* ---- runs ---- */

static struct shell_writer writer_of_runs(struct view *view)
{
	struct run_options options = view->world->runs->options;
	struct arena *ar = view->page.text;

	return (struct shell_writer){ .pg = &view->page,
		.ar = ar,
		.connection = arena_printf(ar, "%s%s", options.cluster, options.folder) };
}

static void put_rate(struct shell_writer *wr, const char *name, int64_t rate)
{
	if (rate > 0)
		put(wr, "%s %lld", name, (long long)rate);
	else
		put(wr, "%s none", name);
}

/* False: there are too many names, so the command has a placeholder. */
static bool put_plan_consent(struct shell_writer *wr, const struct plan_check *ck)
{
	struct harms harms = plan_harms_of(ck);
	SCOPED_STRBUF(options);
	bool is_exact = harms_put_options(&harms, &options);

	put_options(wr, options.s);
	harms_fini(&harms);
	return is_exact;
}

void batch_command_of_start(struct view *view, const struct run *run, bool is_additional)
{
	const struct plan_form *plan = view->world->form;
	const struct plan_settings *settings = &run->settings.plan;
	struct shell_writer wr = writer_of_runs(view);

	begin(&wr, "reassign");
	put_option(&wr, "--reassignment-json-file", plan->is_saved ? plan->path : "FILE");
	put_rate(&wr, "--throttle", settings->throttle);
	if (settings->dir_throttle != settings->throttle || plan_names_dirs(plan->ed->plan))
		put_rate(&wr, "--replica-alter-log-dirs-throttle", settings->dir_throttle);
	put_option(&wr, "--timetable", settings->timetable);
	put_option(&wr, "--give-way", settings->give_way);
	bool is_exact = put_plan_consent(&wr, plan->ed->check);

	if (settings->fill_percent > 0)
		put(&wr, "--max-fill %d", settings->fill_percent);
	if (settings->reuses_old_copies)
		put(&wr, "--reuse-old-copies");
	if (is_additional)
		put(&wr, "--additional");
	put(&wr, "--expect-partitions %zu", run->n_parts);
	end(&wr);
	if (!is_exact)
		remark(&wr,
			"Without --execute and --accept, the command says how to list PATTERN.");
	if (!plan->is_saved)
		remark(&wr, view_advice(view, "{Save} to save the plan as FILE."));
	page_gap(wr.pg);
}

void batch_command_of_cancel(
	struct view *view, const char *run_id, bool is_all, size_t n_partitions)
{
	struct shell_writer wr = writer_of_runs(view);

	begin(&wr, "reassign");
	if (run_id[0])
		put_option(&wr, "--cancel", run_id);
	else if (is_all)
		put(&wr, "--cancel --expect-partitions %zu", n_partitions);
	else
		put(&wr, "--cancel --reassignment-json-file FILE");
	end(&wr);
	if (!run_id[0] && !is_all)
		remark(&wr, "FILE is a plan with only these partitions.");
	page_gap(wr.pg);
}
