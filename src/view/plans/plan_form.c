/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the open plan checked, and decides when its rows are listed again. */
#include "view/plans/plan_form.h"

#include <string.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/minmax.h"
#include "core/cluster/health.h"
#include "core/pattern/pattern.h"
#include "core/reassign/plan_loss.h"
#include "core/throttles/lag_limit.h"
#include "view/list/view_needs.h"
#include "view/plans/forecast_text.h"

enum {
	ANY_TIME_MS = 3600 * 1000,
	CHECK_PAUSE_MS = 1000,
	ENTRIES_PER_MS = 20, /* on average, while the cluster keeps changing */
	KEY_PAUSE_MS = 1000, /* ends a burst of keys */
	/* Sizes and configs arrive all the time. Their checks take under 1 % of a core. */
	ROUTINE_ENTRIES_PER_MS = 2,
	ROUTINE_PARTITIONS_PER_MS = 20,
	CHECKED_CHANGES = CHG_TOPIC | CHG_BROKERS | CHG_TOPICS | CHG_DISKS | CHG_DELETIONS |
		CHG_REASSIGN | CHG_METADATA | CHG_CLUSTER | CHG_PROGRESS
};

void plan_form_init(
	struct plan_form *form, const struct cluster *cl, const struct plan_settings *settings)
{
	*form = (struct plan_form){ .fa = { .cl = cl, .settings = *settings, .is_in_form = true } };
	form->fa.confirmed = &form->confirmed;
	strbuf_init(&form->accepted);
	form->options = *settings;
	form->selected = map_new();
	goal_form_init(&form->goal);
}

void plan_form_fini(struct plan_form *form)
{
	plan_editor_free(&form->ed);
	map_free(&form->selected, NULL);
	ids_fini(&form->cursor.row_brokers);
	goal_form_fini(&form->goal);
	need_list_fini(&form->offsets);
	strset_fini(&form->topics);
	mem_free(&form->drafts.v);
	mem_free(&form->opened.v);
	harms_fini(&form->confirmed);
	strbuf_fini(&form->accepted);
	mem_free(&form->timetable);
	mem_free(&form->give_way);
}

static void set_name(struct plan_form *form, const char *text)
{
	SCOPED_STRBUF(name);

	goal_put_short_name(&name, text, sizeof(form->name) - 1);
	str_printf(form->name, sizeof(form->name), "%s", name.s);
}

/* Derives the rates from the operator's choice, and returns the rate between brokers. */
static int64_t update_throttle(struct plan_form *form)
{
	struct plan_settings *settings = &form->fa.settings;
	struct arena *ar = arena_new(0);
	const struct plan *saved = form->ed->plan;
	int64_t rate = settings->throttle;

	form->fa.is_throttle_pending = !form->has_chosen_throttle;
	if (!form->has_chosen_throttle) {
		rate = forecast_of_traffic(form->ed->check, ar).proposed_throttle;
		rate = settings->throttle = rate > 0 ? rate : 0;
	} else if (settings->within > 0) {
		rate = forecast_of_traffic(form->ed->check, ar).throttle;
	}
	/* The rate between log dirs follows the other rate, unless it was set separately. */
	if (form->ed->choices.dir_throttle > 0)
		settings->dir_throttle = form->ed->choices.dir_throttle;
	else if (!form->options.is_dir_throttle_given && form->options.dir_throttle == 0 &&
		(saved->dir_throttle == 0 || rate != saved->throttle))
		settings->dir_throttle = rate > 0 ? rate : 0;
	else
		settings->dir_throttle = plan_settings_for(saved, form->options).dir_throttle;
	arena_free(&ar);
	return rate;
}

const char *plan_form_accepted(const struct plan_form *form)
{
	return form->accepted.len > 0 ? form->accepted.s : NULL;
}

/* Returns true if the box was checked. The plan must then be checked again. */
static bool clear_box(struct plan_form *form, enum harm harm)
{
	bool was_confirmed = harms_count(&form->confirmed, harm) > 0;

	map_free(&form->confirmed.names[harm], NULL);
	if (harm == HARM_OUTAGE)
		strbuf_clear(&form->accepted);
	return was_confirmed;
}

/* A draft has the escaped names, with a bar between them. */
static void restore_outages(struct plan_form *form, const char *pattern)
{
	SCOPED_STRBUF(name);

	for (const char *at = pattern; *at; at++) {
		if (*at != '\\' && *at != '|')
			strbuf_putc(&name, *at);
		if (at[1] != '\0' && at[1] != '|')
			continue;
		harms_add(&form->confirmed, HARM_OUTAGE, name.s);
		pattern_add_topic(&form->accepted, name.s);
		strbuf_clear(&name);
	}
	plan_check_all(form->ed->check);
}

static void keep_choices(struct plan_form *form)
{
	const struct plan_settings *settings = &form->fa.settings;
	int64_t dir_throttle = form->ed->choices.dir_throttle;

	plan_edit_choose(form->ed,
		(struct plan_choices){ form->has_chosen_throttle, settings->throttle,
			settings->within, dir_throttle ? dir_throttle : form->options.dir_throttle,
			plan_form_accepted(form), settings->timetable, settings->give_way,
			form->ed->choices.typed });
}

static void copy_pacing(struct plan_form *form, const char *timetable, const char *give_way)
{
	char *before[] = { form->timetable, form->give_way };

	form->fa.settings.timetable = form->timetable = mem_strdup_or_null(timetable);
	form->fa.settings.give_way = form->give_way = mem_strdup_or_null(give_way);
	mem_free(&before[0]);
	mem_free(&before[1]);
}

/* The choices of a draft come before the options, as they did when the operator made them. */
static void restore_choices(struct plan_form *form)
{
	struct plan_choices choices = form->ed->choices;

	if (choices.has_throttle) {
		form->fa.settings.throttle = choices.throttle;
		form->fa.settings.within = choices.within;
		copy_pacing(form, choices.timetable, choices.give_way);
		form->has_chosen_throttle = true;
	}
	if (!plan_check_pacing(&form->fa.settings, NULL))
		copy_pacing(form, NULL, NULL);
	if (choices.accept)
		restore_outages(form, choices.accept);
	if (form->has_chosen_throttle || form->options.dir_throttle)
		keep_choices(form);
}

void plan_form_reset_throttles(struct plan_form *form, int64_t dir_throttle)
{
	copy_pacing(form, NULL, NULL);
	form->fa.settings.throttle = form->fa.settings.within = 0;
	form->has_chosen_throttle = false;
	form->fa.is_throttle_pending = true;
	form->ed->choices.dir_throttle = dir_throttle;
	keep_choices(form);
	form->version++;
}

bool plan_form_set_throttle(struct plan_form *form, const char *text, struct err *err)
{
	struct plan_settings before = form->fa.settings;
	bool had_chosen = form->has_chosen_throttle;

	if (!plan_input_throttle(&form->fa.settings, text, err))
		return false;
	form->has_chosen_throttle = true;
	form->version++;
	if (update_throttle(form) > 0 || form->fa.settings.within == 0) {
		keep_choices(form);
		return true;
	}
	form->fa.settings = before;
	form->has_chosen_throttle = had_chosen;
	form->fa.is_throttle_pending = !had_chosen;
	return err_set(err, ERR_USAGE,
		"A time works only for copies between brokers, with known sizes. Type a rate, for "
		"example 50MiB/s.");
}

bool plan_form_set_pacing(
	struct plan_form *form, bool is_timetable, const char *text, struct err *err)
{
	struct plan_settings settings = form->fa.settings;

	*(is_timetable ? &settings.timetable : &settings.give_way) = text;
	if (!plan_check_pacing(&settings, err))
		return false;
	copy_pacing(form, settings.timetable, settings.give_way);
	form->has_chosen_throttle = true;
	keep_choices(form);
	form->version++;
	return true;
}

static void note_copy_sizes(struct plan_form *form)
{
	const struct plan *plan = form->ed->plan;
	struct copy_sizes *sizes = &form->opened;

	mem_free(&sizes->v);
	*sizes =
		(struct copy_sizes){ .v = mem_array(plan->n + 1, sizeof(*sizes->v)), .n = plan->n };
	for (size_t i = 0; i < plan->n; i++) {
		int64_t bytes = plan_check_effect(form->ed->check, i).bytes;

		sizes->v[i].row = (struct plan_key){ plan->v[i].topic, plan->v[i].partition };
		sizes->v[i].bytes = MAX(bytes, 0);
		sizes->has_unknown |= bytes < 0;
	}
}

static int row_cmp(struct plan_key a, struct plan_key b)
{
	int order = topic_name_cmp(a.topic, b.topic);

	return order ? order : ids_cmp(&a.partition, &b.partition);
}

int64_t plan_form_opening_bytes(const struct plan_form *form, struct plan_key row, size_t at)
{
	const struct copy_size *v = form->opened.v;
	size_t n = form->opened.n;

	if (at < n && row_cmp(v[at].row, row) == 0)
		return v[at].bytes;
	at = lower_bound(i, n, row_cmp(v[i].row, row) < 0);
	return at < n && row_cmp(v[at].row, row) == 0 ? v[at].bytes : 0;
}

void plan_form_take(struct plan_form *form, struct plan_editor *ed, const char *name)
{
	bool has_old_consent = false;

	set_name(form, name);
	plan_editor_free(&form->ed);
	form->ed = ed;
	form->fa.settings = plan_settings_for(ed->plan, form->options);
	for (enum harm harm = 0; harm < HARMS; harm++)
		has_old_consent |= clear_box(form, harm);
	if (has_old_consent)
		plan_check_all(ed->check);
	form->has_chosen_throttle = form->fa.settings.throttle > 0 || form->options.within > 0 ||
		form->options.is_throttle_given;
	form->path[0] = '\0';
	form->start = (struct start_form){ .is_proposed = false };
	form->is_saved = form->shows_all = form->is_stale = false;
	form->progress = plan_progress_of(ed);
	form->cursor.topic[0] = '\0';
	form->cursor.is_steered = false;
	form->version++;
	form->check_version++;
	form->rows_gen++;
	form->next_routine_check = form->next_check;
	note_copy_sizes(form);
	strset_fill(&form->topics, (const char *const *)form->goal.topics.v, form->goal.topics.n);
	map_clear(form->selected, NULL);
	restore_choices(form);
	update_throttle(form);
}

static bool is_large(const struct plan_form *form)
{
	return form->ed->plan->n > LARGE_PLAN ||
		(form->shows_all && form->fa.cl->n_partitions > LARGE_PLAN);
}

/* In a large plan, an edited row keeps its place until the rows are listed for another reason. */
void plan_form_edited(struct plan_form *form, size_t n)
{
	bool was_confirmed = clear_box(form, HARM_LOSS);

	was_confirmed |= clear_box(form, HARM_LESS_PROTECTION);
	if (was_confirmed) {
		form->is_stale = true;
		plan_form_check(form);
	}
	form->is_saved = false;
	form->is_stale |= form->progress.phase != PLAN_NOT_RUNNING;
	form->progress = is_large(form) ? (struct plan_progress){ 0 } : plan_progress_of(form->ed);
	form->version++;
	form->check_version++;
	form->rows_gen += n > 1 || !is_large(form);
}

/* The box showed a number of partitions, so it covers no further partition of the same topics. */
static void clear_box_if_grown(struct plan_form *form, enum harm harm)
{
	bool has_grown = plan_harmed_partitions(form->ed->check, harm) > form->n_confirmed[harm];

	if (has_grown && clear_box(form, harm))
		plan_check_all(form->ed->check);
}

static void finish_check(struct plan_form *form)
{
	clear_box_if_grown(form, HARM_LOSS);
	clear_box_if_grown(form, HARM_LESS_PROTECTION);
	if (form->opened.has_unknown && form->ed->n_steps == 0)
		note_copy_sizes(form);
	form->rows_gen += form->is_checking;
	form->is_checking = false;
	form->progress = plan_progress_of(form->ed);
	form->version++;
	form->check_version++;
	update_throttle(form);
}

/* The bits of a change can't tell a fault from a routine report: sizes also set CHG_BROKERS. */
static uint64_t state_digest(const struct cluster *cl)
{
	static const unsigned flags[] = { PT_OFFLINE, PT_UNDER, PT_UNDER_MIN, PT_MOVING };
	uint64_t digest = hash_int(HASH_START, (int64_t)cl->n_replicas);

	digest = hash_int(digest, cluster_is_stale(cl));
	for (size_t i = 0; i < sizeof(flags) / sizeof(*flags); i++)
		digest = hash_int(digest, topic_count(&cl->totals, flags[i]));
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		digest = hash_int(digest, br->up);
		digest = hash_int(digest, br->replicas);
		digest = hash_int(digest, br->disks ? (int64_t)disks_offline(br->disks) : -1);
	}
	return digest;
}

static void start_check(struct plan_form *form)
{
	plan_check_later(form->ed->check);
	form->checked_state = state_digest(form->fa.cl);
	form->is_stale = false;
	form->is_checking = true;
}

void plan_form_check(struct plan_form *form)
{
	if (form->is_stale)
		start_check(form);
	plan_check_finish_entries(form->ed->check);
	bool reads_layout = plan_check_work(form->ed->check, LARGE_PLAN);

	finish_check(form);
	form->is_checking = reads_layout;
}

void plan_form_check_soon(struct plan_form *form)
{
	if (form->ed->plan->n <= LARGE_PLAN)
		plan_form_check(form);
	else
		form->next_check = form->next_routine_check = (mono_ms){ 0 };
}

static void keep_outages(struct plan_form *form)
{
	const struct map *names = form->confirmed.names[HARM_OUTAGE];
	const char *name;

	if (names)
		for (struct map_iter it = map_iter(names); map_next(&it, &name, NULL);)
			pattern_add_topic(&form->accepted, name);
	keep_choices(form);
}

void plan_form_confirm(struct plan_form *form, enum harm harm, bool is_confirmed)
{
	struct harms shown = { 0 };

	if (is_confirmed)
		plan_add_harms(form->ed->check, harm, &shown);
	clear_box(form, harm);
	form->confirmed.names[harm] = shown.names[harm];
	form->n_confirmed[harm] = plan_harmed_partitions(form->ed->check, harm);
	if (harm == HARM_OUTAGE)
		keep_outages(form);
	form->is_stale = true;
	plan_form_check(form);
}

bool plan_form_has_started(const struct plan_form *form)
{
	return form->progress.phase != PLAN_NOT_RUNNING && form->progress.n_errors == 0;
}

/* This reads the whole plan, so it doesn't run for each frame. */
static void update_offsets_need(struct plan_form *form)
{
	if (form->offsets_version == form->version)
		return;
	form->offsets_version = form->version;
	need_list_fini(&form->offsets);
	if (!plan_needs_offsets(form->ed->check))
		return;
	struct arena *ar = arena_new(0);
	struct need need = plan_offsets_need(form->ed->check, ar);

	need.every = TRAFFIC_CONFIRMING_MS;
	need_add(&form->offsets, need);
	arena_free(&ar);
}

static bool is_check_due(const struct plan_form *form, mono_ms now)
{
	if (now.ms >= form->next_routine_check.ms)
		return true;
	return now.ms >= form->next_check.ms && state_digest(form->fa.cl) != form->checked_state;
}

static void schedule_checks(struct plan_form *form, mono_ms now)
{
	dur_ms n_entries = (dur_ms)form->ed->plan->n;
	dur_ms n_partitions = (dur_ms)form->fa.cl->n_partitions;

	form->next_check.ms = now.ms + CHECK_PAUSE_MS + n_entries / ENTRIES_PER_MS;
	form->next_routine_check.ms = form->next_check.ms + n_entries / ROUTINE_ENTRIES_PER_MS +
		n_partitions / ROUTINE_PARTITIONS_PER_MS;
}

bool plan_form_update(struct plan_form *form, const struct changes *ch, bool is_shown, mono_ms now)
{
	form->goal.is_stale |= (ch->bits & CHECKED_CHANGES) != 0;
	if (!form->ed)
		return false;
	form->is_stale |= (ch->bits & CHECKED_CHANGES) != 0;
	form->is_stale |= (ch->bits & CHG_GROUPS) && plan_needs_offsets(form->ed->check);
	form->version += form->fa.settings.give_way && (ch->bits & CHG_GROUPS);
	bool is_paced = is_large(form) || form->fa.cl->n_partitions > LARGE_PLAN;

	if (!is_shown || (is_paced && mono_since(now, form->last_key) < KEY_PAUSE_MS))
		return false;
	if (form->is_stale && (!is_paced || is_check_due(form, now))) {
		start_check(form);
		schedule_checks(form, now);
	}
	if (plan_check_work(form->ed->check, LARGE_PLAN))
		return true;
	if (form->is_checking)
		finish_check(form);
	update_offsets_need(form);
	return false;
}

const char *plan_key_text(struct plan_key key, struct arena *ar)
{
	const char *number = item_number(&(struct item){ .ar = ar }, key.partition);
	char *text = arena_alloc(ar, strlen(key.topic) + strlen(number) + 2);

	stpcpy(stpcpy(stpcpy(text, key.topic), "-"), number); /* printf would slow the filter */
	return text;
}

struct plan_key plan_key_parse(const char *text, struct arena *ar)
{
	const char *dash = strrchr(text, '-');
	int32_t partition = dash ? str_number(dash + 1, strlen(dash + 1)) : -1;

	if (partition < 0)
		return (struct plan_key){ 0 };
	return (struct plan_key){ arena_strndup(ar, text, (size_t)(dash - text)), partition };
}

enum cell_style plan_severity_style(enum severity severity)
{
	static const enum cell_style styles[] = { CELL_NORMAL, CELL_DEGRADED, CELL_WRONG };

	return styles[severity];
}

void plan_put_steps(struct view *view, int step)
{
	static const char *const steps[] = { "Goal", "Plan", "Start", "Run", NULL };

	for (int i = 1; steps[i - 1]; i++)
		view_title(view, i == step ? "%s[%s]" : "%s%s", i > 1 ? " > " : "", steps[i - 1]);
	view_title_highlight(view, CELL_CHART, steps[step - 1]);
}

bool plan_describe_step(struct view *view, int step)
{
	const struct plan_form *form = view->world->form;
	struct table *tb = &view->page.tb;
	enum plan_phase phase = form->is_typing ? PLAN_NOT_RUNNING : form->progress.phase;
	struct plan_totals totals;

	if (step > 1 && phase != PLAN_NOT_RUNNING)
		step = 4;
	plan_put_steps(view, step);
	if (step == 1)
		return false;
	totals = plan_check_totals(form->ed->check);
	str_printf(tb->sort_text, sizeof(tb->sort_text), "%s, %s",
		names_cut(view_names(view), form->name, view->page.width < 104 ? 16 : PLAN_NAME_MAX,
			view->page.text),
		form->is_saved ? "saved" : "not saved");
	if (phase != PLAN_NOT_RUNNING)
		view_line(view, form->progress.n_errors > 0 ? CELL_WRONG : CELL_NORMAL, "%s",
			plan_progress_text(&form->progress, view->page.text));
	else
		view_line(view, totals.n_errors > 0 ? CELL_WRONG : CELL_NORMAL, "%s",
			plan_summary_text(&totals, view->page.text));
	if (form->draft_error.code && !form->is_saved)
		view_line(view, CELL_WRONG, "Can't keep a draft, so {save} to save the plan: %s",
			form->draft_error.text);
	return totals.n_errors > 0;
}

void plan_form_add_needs(
	const struct plan_form *form, const struct cluster *cl, struct need_list *needs)
{
	size_t n;

	if (form->is_measuring)
		need_facts(needs, NEED_RATES);
	if (!form->ed || !behaviour_of(cl)->is_polled)
		return;
	const char **topics = plan_topic_names(form->ed->plan, &n);

	need_add(needs, (struct need){ .facts = NEED_OVERRIDES, .topics = topics, .n_topics = n });
	mem_free(&topics);
}

void plan_check_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	const struct plan_form *form = view->world->form;

	if (!form->ed)
		return;
	lag_limit_add_needs(form->fa.settings.give_way, needs);
	if (form->offsets.n > 0)
		need_add(needs, form->offsets.v[0]);
}
