/* SPDX-License-Identifier: Apache-2.0 */
/* The list of moves, and the fields of `kafops moves`. it->of is a struct move. */
#include "core/problems/problems.h"
#include "core/run/run_counts.h"
#include "core/throttles/throttle.h"
#include "view/list/advice.h"
#include "view/moves/run_text.h"

#define MEMBER(name) .arg = offsetof(struct move, name)

enum { OLD_SIZES_MS = 35000, RUNS_SHOWN = 3, DONE_ROWS_MAX = 1000 };

/* The moves of runs that have ended are in their reports, and not in the list. */
struct listed_moves {
	bool *is_old; /* by index in the moves */
	size_t n_old[MOVE_PHASES];
};

static const struct move *move(const struct item *it)
{
	return it->of;
}

static const void *member(const struct item *it)
{
	return (const char *)it->of + it->arg;
}

static struct value get_id(const struct item *it)
{
	const int32_t *id = member(it);

	return *id < 0 ? value_none(true) : value_of(VALUE_NUMBER, *id);
}

static struct value get_ids(const struct item *it)
{
	const struct ids *ids = member(it);

	if (move_is_between_dirs(it->of) || (!move(it)->copies && ids->n == 0))
		return value_none(true);
	return item_is_batch(it) ? value_ids(ids->v, ids->n)
				 : value_text(ids_text(ids->v, ids->n, it->ar));
}

static struct value get_bytes(const struct item *it)
{
	const int64_t *bytes = member(it);

	return *bytes < 0 ? value_none(!move_is_active(it->of)) : value_of(VALUE_BYTES, *bytes);
}

static struct value get_move(const struct item *it)
{
	return value_text(move_route_text(it->of, it->ar));
}

static struct value get_percent(const struct item *it)
{
	int percent = move(it)->percent;

	if (percent < 0)
		return value_none(!move_is_active(it->of));
	if (it->form == FORM_DATA)
		return value_of(VALUE_NUMBER, percent);
	return value_printf(it, percent, CELL_NORMAL, "%d%%", percent);
}

static struct value get_bar(const struct item *it)
{
	int percent = move(it)->percent;

	if (percent < 0)
		return get_percent(it);
	return value_cell(it, percent, move_meter(it->of, 10, it->ar));
}

static struct value get_rate(const struct item *it)
{
	const int64_t *rate = member(it);

	if (*rate < 0 || *rate == INT64_MAX)
		return value_none(*rate > 0 || !move_is_active(it->of));
	if (it->form == FORM_DATA || *rate == 0)
		return value_of(VALUE_COUNT, *rate);
	return value_printf(it, *rate, CELL_NORMAL, "%s/s", UNITS_BYTES(*rate));
}

/* In batch, it->extra is the struct run_list. */
static const struct run_list *runs_of(const struct item *it)
{
	return it->view ? it->view->world->runs : it->extra;
}

static struct value get_left(const struct item *it)
{
	const char *range = move_eta_text(move(it)->progress.eta, it->now, it->ar);
	const wall_ms *end = member(it);

	if (!range || move_is_on_hold(runs_of(it), it->of))
		return value_none(!move_is_active(it->of) || move(it)->phase == MOVE_FINISHING);
	if (it->form == FORM_DATA)
		return value_of(
			VALUE_NUMBER, (wall_latest(*end, it->now).ms - it->now.ms + 999) / 1000);
	return value_ranked(end->ms, CELL_NORMAL, range);
}

/* Scripts rely on the phase `copying`, so they learn this from the field `why`. */
static bool lacks_growth(const struct move *mv)
{
	return mv->phase == MOVE_COPYING && !mv->has_grown;
}

static struct value get_phase(const struct item *it)
{
	if (it->form == FORM_TABLE && lacks_growth(it->of))
		return value_text("started");
	return value_ranked(move(it)->phase, CELL_NORMAL, move_phase_name(move(it)->phase));
}

static bool awaits_verification(const struct view *view, const struct move *mv)
{
	const struct run_entry *owner = move_owner(view->world->runs, mv);

	return owner && run_find(owner->run, mv->topic, mv->partition)->state < PART_DONE;
}

static struct value get_state(const struct item *it)
{
	const struct move *mv = it->of;
	const char *text = mv->phase == MOVE_WAITING ? "waiting" : move_phase_name(mv->phase),
		   *brief;

	if (it->form == FORM_ORDER)
		return get_phase(it);
	if (mv->stalled.at.ms && it->now.ms - mv->stalled.at.ms >= 1000)
		text = item_printf(it, "%s %s", text, UNITS_AGE(it->now.ms - mv->stalled.at.ms));
	else if (mv->phase == MOVE_DONE && it->view && awaits_verification(it->view, mv))
		text = "to verify";
	else if (move_has_ended(mv))
		text = item_printf(it, "%s %s", text, UNITS_CLOCK(move_phase_since(mv)));
	brief = move_advice(it->cl, mv, it->ar).brief;
	return value_styled(
		move_style(mv), value_text(brief ? item_printf(it, "%s: %s", text, brief) : text));
}

static struct value get_stalled(const struct item *it)
{
	return value_time(VALUE_TIME, move(it)->stalled.at);
}

static struct value get_why(const struct item *it)
{
	struct move_advice advice = move_advice(it->cl, it->of, it->ar);

	if (!advice.why && lacks_growth(it->of))
		advice = (struct move_advice){ .brief = "progress unknown",
			.why = "kafops hasn't seen the copy grow, so its progress is unknown." };
	return value_text(it->form == FORM_TABLE ? advice.brief : advice.why);
}

/* Kafka doesn't record who started a move. */
static struct value get_owner(const struct item *it)
{
	const struct run_entry *owner = move_owner(runs_of(it), it->of);

	if (!owner)
		return value_unknown();
	return value_text(item_is_batch(it) ? owner->id : run_entry_name(owner, it->ar));
}

static struct value get_kind(const struct item *it)
{
	return value_text(move_is_between_dirs(it->of) ? "log-dir" : "reassignment");
}

static struct value get_lag(const struct item *it)
{
	int64_t lag = move(it)->offset_lag;

	return lag >= 0 ? value_of(VALUE_COUNT, lag)
			: value_none(!move_is_between_dirs(it->of) || move_has_ended(it->of));
}

static struct value get_size(const struct item *it)
{
	return value_if(move(it)->progress.total >= 0, VALUE_BYTES, move(it)->progress.total);
}

static struct value get_leaders(const struct item *it)
{
	struct item loaded = *it;

	loaded.pt = cluster_partition_find(it->cl, move(it)->topic, move(it)->partition);
	return condition_get_leaders(&loaded);
}

/* The replicas before and after a reassignment. */
static struct value get_brokers(const struct item *it)
{
	const struct move *mv = it->of;
	size_t n = (size_t)mv->origin.n + mv->target.n;
	int32_t *ids = arena_alloc(it->ar, (n + 1) * sizeof(*ids));

	if (move_is_between_dirs(mv))
		return condition_one_broker(it, mv->broker);
	for (size_t i = 0; i < n; i++)
		ids[i] = i < mv->origin.n ? mv->origin.v[i] : mv->target.v[i - mv->origin.n];
	return value_ids(ids, n);
}

static const struct field fields[] = {
	{ field_text, "TOPIC", "topic", FIELD_NAME | FIELD_SEARCH, MEMBER(topic), .min = 10,
		.fit = 30, .max = 249, .json = "topic" },
	{ get_id, "PART", "partition", FIELD_RIGHT, MEMBER(partition), .min = 4, .fit = 7,
		.json = "partition" },
	{ get_move, "MOVE", "move", FIELD_GROWS | FIELD_BY_TEXT | FIELD_SEARCH, .min = 6, .fit = 24,
		.max = 60, .json = "move" },
	{ get_ids, "TARGET", "target", FIELD_BY_TEXT, MEMBER(target), .min = 6, .fit = 20,
		.need = 7, .json = "target_replicas" },
	{ get_bar, "PROGRESS", "progress", FIELD_BIG_FIRST, .min = 12, .need = 5 },
	{ get_percent, "DONE", "done", FIELD_AMOUNT, .min = 4, .json = "percent" },
	{ get_bytes, "COPIED", "copied", FIELD_AMOUNT, MEMBER(progress.done), .min = 8, .need = 6,
		.json = "bytes_done" },
	{ get_bytes, "SIZE", "size", FIELD_AMOUNT, MEMBER(progress.total), .min = 8, .need = 4,
		.json = "bytes_total" },
	{ get_lag, "LAG", "lag", FIELD_AMOUNT, .min = 3, .fit = 15, .need = 9,
		.json = "offset_lag" },
	{ get_rate, "THROTTLE", "throttle", FIELD_AMOUNT, MEMBER(throttle), .min = 9, .need = 8 },
	{ get_rate, "RATE", "rate", FIELD_AMOUNT, MEMBER(progress.rate), .min = 9, .need = 3,
		.json = "bytes_per_s" },
	{ get_left, "LEFT", "left", FIELD_AMOUNT, MEMBER(progress.eta.likely), .min = 8, .need = 2,
		.json = "seconds_left" },
	{ get_state, "STATE", "state", FIELD_GROWS | FIELD_SEARCH, .min = 14, .fit = 34,
		.max = 44 },
	{ get_owner, "STARTED", "owner",
		FIELD_NAME | FIELD_BY_TEXT | FIELD_SEARCH | FIELD_IF_ANY | FIELD_NEEDS_DATA,
		.min = 7, .fit = 16, .max = 40, .need = 6, .json = "owner" },
	{ get_left, MEMBER(progress.eta.earliest), .json = "seconds_left_min" },
	{ get_left, MEMBER(progress.eta.latest), .json = "seconds_left_max" },
	{ get_ids, MEMBER(adding), .json = "adding_replicas" },
	{ get_ids, MEMBER(removing), .json = "removing_replicas" },
	{ get_id, MEMBER(broker), .json = "broker" },
	{ get_id, MEMBER(waits_for), .json = "waiting_for" },
	{ field_text, MEMBER(from_dir), .json = "from_dir" },
	{ field_text, MEMBER(to_dir), .json = "to_dir" },
	{ get_stalled, .json = "stalled_since" },
	{ get_why, .json = "why" },
	{ get_phase, .json = "phase", .word = "stuck", "makes no progress" },
	{ get_phase, .word = "copying", "is copying data" },
	{ get_phase, .word = "queued", "is waiting for other copies" },
	{ get_phase, .word = "done", "reached its target in the last 10 minutes" },
	{ get_kind, .json = "kind", .word = "reassignment", "moves between brokers" },
	{ get_kind, .word = "log-dir", "moves between the log dirs of a broker" },
	LEADER_CONDITION(get_leaders),
	BROKER_CONDITION(get_brokers),
	SIZE_CONDITION(get_size),
	{ 0 },
};

/* In a large run, listing them again after each change would delay the keys. */
static bool hides_done(const struct view *view)
{
	return moves_totals(view->world->moves)->by_phase[MOVE_DONE] > DONE_ROWS_MAX;
}

static bool is_old(const struct view *view, const struct move *mv)
{
	const struct run_entry *owner =
		move_has_ended(mv) ? move_owner(view->world->runs, mv) : NULL;

	return owner && !run_entry_is_open(owner);
}

static size_t count(struct view *view)
{
	/* In this case, the view neither lists nor counts the moves that are done. */
	bool skips_done = hides_done(view) && run_entry_open_at(view->world->runs, 0);
	struct listed_moves *listed = view->state;
	size_t n = 0;

	while (moves_at(view->world->moves, n))
		n++;
	*listed = (struct listed_moves){ .is_old = arena_alloc(view->kept, n + 1) };
	for (size_t i = 0; i < n; i++) {
		const struct move *mv = moves_at(view->world->moves, i);

		listed->is_old[i] = !(skips_done && mv->phase == MOVE_DONE) && is_old(view, mv);
		listed->n_old[mv->phase] += listed->is_old[i];
	}
	return n;
}

static bool load(struct item *it)
{
	const struct listed_moves *listed = it->view->state;

	it->of = moves_at(it->view->world->moves, it->at);
	return it->of && !listed->is_old[it->at] &&
		!(move(it)->phase == MOVE_DONE && hides_done(it->view));
}

static size_t count_in_phase(const struct view *view, enum move_phase phase)
{
	const struct listed_moves *listed = view->state;

	return moves_totals(view->world->moves)->by_phase[phase] - listed->n_old[phase];
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return move(it)->key;
}

static bool place(const struct item *it, struct row_place *out)
{
	const struct move *mv = it->of;

	*out = (struct row_place){ mv->topic, mv->partition, mv->broker, mv->from_dir,
		get_size(it) };
	return move_is_active(mv);
}

static void style(const struct item *it, struct row *row)
{
	if (cluster_is_stale(it->cl) && cluster_was_read(it->cl))
		row_set_old(row);
}

/* A run counts its ended partitions itself, also those that the list no longer has. */
static void describe_phases(struct view *view)
{
	enum move_phase end =
		run_entry_open_at(view->world->runs, 0) ? MOVE_CANCELLED : MOVE_PHASES;

	for (enum move_phase phase = 0; phase < end; phase++) {
		if (count_in_phase(view, phase) == 0)
			continue;
		if (view->n_head == 0)
			view_line(view, CELL_NORMAL, "%s", "");
		else
			view_append(view, ", ");
		view_append(view, "%s %s", view_count(view, count_in_phase(view, phase)),
			move_phase_name(phase));
	}
}

static void describe_request_node(struct view *view)
{
	const struct cluster *cl = view->cl;

	if (cl->zk.reassign_fact.know == KNOW_UNREADABLE) {
		view_line(view, CELL_DEGRADED, "Can't read /admin/reassign_partitions: %s",
			why_text(cl->zk.reassign_why));
	} else if (cl->zk.reassign_fact.know == KNOW_PRESENT &&
		cl->zk.reassign.shape != ZK_REASSIGN_OK) {
		view_line(view, CELL_DEGRADED,
			"/admin/reassign_partitions has no valid plan and blocks new plans. Press "
			"1.");
		view_line(view, CELL_NORMAL, "  %s", cl->zk.reassign.why);
	}
}

static void put_foot(struct view *view, size_t n, const char *noun, const char *advice)
{
	if (n > 0 && view->n_foot < VIEW_FOOT_MAX)
		view->foot[view->n_foot++] = cell_of(CELL_DEGRADED,
			view_advice(view, "%s %s", view_counted(view, n, noun), advice));
}

static void describe_leftovers(struct view *view)
{
	const struct throttles *throttles = problems_throttles_of(view->world->problems, view->cl);
	size_t n_replicas = 0;

	for (size_t i = 0; i < problems_count(view->world->problems); i++)
		if (problems_at(view->world->problems, i)->kind == PROBLEM_ORPHAN_ADOPTED)
			n_replicas += problems_at(view->world->problems, i)->n_own;
	if (throttles->has_unknown_run)
		view->foot[view->n_foot++] = cell_of(CELL_DEGRADED, TEXT_UNKNOWN_RUN);
	put_foot(view, throttles->n_leftover, "leftover throttle",
		"can slow down replication. {Leftover-throttles} to review and clear.");
	put_foot(view, n_replicas, "leftover replica",
		"on disk. {Leftover-replicas} to see how to free the space.");
}

static void describe_run(struct view *view, const struct run_entry *entry)
{
	struct arena *ar = view->page.text;
	struct cell state = run_entry_state(entry);
	const char *problem = entry->error ? entry->error : entry->refusal;

	view_line(view, state.style, "Run %s, %s: %s", run_entry_name(entry, ar), state.text,
		run_done_text(entry->run, view->cl, ar));
	if (entry->run->mode == RUN_PAUSED) {
		struct progress pr = progress_of(view->world->moves, NULL, entry, view->now);

		if (run_counts_of(entry->run, view->cl).moving > 0)
			view_line(view, CELL_NORMAL, "%s", progress_floor_text(&pr, ar));
	} else {
		view_append(view, "; throttle %s", run_throttle_text(entry->run, ar));
	}
	if (!problem && run_entry_status(entry))
		problem = run_entry_status(entry)->blocker;
	/* The key that resumes works only on a move of this run. */
	if (!problem && entry->run->mode == RUN_PAUSED)
		problem = view_advice(view, "A paused run doesn't finish. {Plan} to resume it.");
	if (problem)
		view_line(view, CELL_DEGRADED, "%s", problem);
}

static size_t count_unreported(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += cl->brokers[i]->up && cl->brokers[i]->disks_fact.know != KNOW_PRESENT;
	return n;
}

static void describe_old_sizes(struct view *view)
{
	for (size_t i = 0; i < view->cl->n_brokers; i++) {
		const struct broker *br = view->cl->brokers[i];
		dur_ms time = view->now.ms - moves_wall(view->world->moves, br->disks_fact.seen).ms;

		if (br->up && br->disks && time > OLD_SIZES_MS) {
			view_line(view, CELL_DIM,
				"Sizes of broker %d are %s old. Slow or large brokers are queried "
				"less often.",
				br->id, UNITS_AGE(time));
			return;
		}
	}
}

static void describe(struct view *view)
{
	const struct move_totals *sum = moves_totals(view->world->moves);
	struct progress pr = progress_of(view->world->moves, view->world->runs, NULL, view->now);
	size_t n_unreported = count_unreported(view->cl);
	const char *gap = moves_gap_text(view->cl, view->page.text);
	const struct run_entry *open = run_entry_open_at(view->world->runs, 0);

	view->is_partial = !cluster_was_read(view->cl) || !cluster_assignments_are_whole(view->cl);
	view_title(view, "%s", view_so_far(view, sum->n_active, !view->is_partial, "move"));
	if (pr.has_work)
		view_title(view, ": %s", progress_text(&pr, view->now, view->page.text));
	describe_phases(view);
	if (sum->by_phase[MOVE_STUCK] > 0)
		view->head[0] =
			cell_highlight(view->page.text, view->head[0].text, "stuck", CELL_WRONG);
	if (hides_done(view) && !run_entry_open_at(view->world->runs, 0) &&
		count_in_phase(view, MOVE_DONE) > 0)
		view_append(view, " (too many to list)");
	for (size_t i = 0; i < RUNS_SHOWN && run_entry_open_at(view->world->runs, i); i++)
		describe_run(view, run_entry_open_at(view->world->runs, i));
	if (n_unreported > 0)
		view_line(view, CELL_DIM,
			"Sizes and log-dir moves of %s are unknown. Press 6 to see why.",
			view_counted(view, n_unreported, "broker"));
	else if (sum->n_active > 0)
		describe_old_sizes(view);
	describe_request_node(view);
	if (gap)
		view_line(view, CELL_DEGRADED, "%s", gap);
	describe_leftovers(view);
	if (view->is_partial)
		view_empty(view, "No move found so far. kafops hasn't read all topics from %s.",
			behaviour_of(view->cl)->origin);
	else if (gap)
		view_empty(view, "No move is known.");
	else if (open)
		view_empty(view,
			"Nothing moves now, but run %s isn't finished. {Run} for the runs.",
			run_entry_name(open, view->page.text));
	else
		view_empty(view, "No %s is in progress. Press 7 to plan one%s.",
			n_unreported ? "reassignment" : "move",
			view->world->runs && view->world->runs->n > 0 ? ", or r for the runs" : "");
}

const struct view_type move_list = {
	.name = "moves",
	.tab = "moves",
	.where = IN_MOVES,
	.has_details = true,
	.asks = ASK_REASSIGNING | ASK_DISKS,
	.state_size = sizeof(struct listed_moves),
	.rebuild_on = VIEW_MOVES | VIEW_RUNS,
	.describe_on = VIEW_THROTTLE_CHANGES,
	.is_outdated = view_conditions_changed,
	.describe = describe,
	.opens = &move_page,
	.fields = fields,
	.noun = "move",
	.count = count,
	.load = load,
	.key = key_of,
	.place = place,
	.unselectable = "Only a move that is in progress can be selected.",
	.order = get_phase,
	.order_text = "stuck first",
	.tie_text = "name",
	.style = style,
};
