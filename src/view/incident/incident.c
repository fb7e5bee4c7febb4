/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the parts of an incident report, and writes what is open and the summary. */
#include <stdlib.h>

#include "core/cluster/unlisted.h"
#include "core/duties/duties.h"
#include "core/health/report.h"
#include "core/pattern/policy.h"
#include "core/problems/problems.h"
#include "core/throttles/throttle.h"
#include "core/timeline/recovery.h"
#include "incident_parts.h"
#include "view/runs/run_report.h"

enum { NAMES_SHOWN = 4 };

const char *incident_heading(enum incident_section section)
{
	static const char *const headings[INCIDENT_SECTIONS] = { "Summary", "Impact", "Timeline",
		"Still open", "Not recorded" };

	return headings[section];
}

/* ---- what is open ---- */

static void add_duties(struct incident_draft *dr, const struct duties *duties)
{
	for (size_t i = 0; i < duties->n; i++) {
		const struct duty *duty = &duties->v[i];
		struct incident_line *line = incident_add(dr, INCIDENT_OPEN,
			duty_kind_name(duty->kind), "Duty", "%s. %s", duty->title, duty->detail);

		line->at = duty->since;
		if (duty->n_commands == 1)
			line->command = incident_copy(dr, duty->commands[0]);
		else
			line->command = incident_command(dr, "status");
	}
	if (duties->gap || duties->is_loading) {
		incident_add(dr, INCIDENT_UNRECORDED, "duties", "Duties", "%s",
			duties->gap ? duties->gap : "kafops is still reading the journal.");
		dr->is_damaged = true;
	}
}

static void add_open_runs(struct incident_draft *dr, const struct run_list *runs)
{
	for (size_t i = 0; i < runs->n; i++) {
		const struct run_entry *entry = &runs->v[i];

		if (!entry->run || entry->run->ended_at.ms)
			continue;
		struct incident_line *line =
			incident_add(dr, INCIDENT_OPEN, "run", "Run", "%s hasn't ended: %s.",
				entry->id, run_report_counts(entry->run, dr->cl, dr->ar));

		line->name = incident_copy(dr, entry->id);
		line->command = run_command(entry, runs->options, "--report", dr->ar);
	}
}

static void add_faults(struct incident_draft *dr)
{
	for (size_t i = 0; i < dr->faults.n; i++) {
		if (dr->faults.v[i].kind == CAUSE_RUN_UNFINISHED) /* each open run has its line */
			continue;
		struct incident_line *line = incident_add(
			dr, INCIDENT_OPEN, "fault", "Fault", "%s.", dr->faults.v[i].text);

		line->command = incident_command(dr, "status");
	}
}

static enum headline add_health(struct incident_draft *dr)
{
	const struct world_facts *world = dr->question->world;
	struct health_input in = { .cl = dr->cl,
		.policy = world->policy,
		.problems = world->problems,
		.deletions = world->deletions,
		.moves = world->moves,
		.n_leftover = problems_throttles_of(world->problems, dr->cl)->n_leftover,
		.n_unlisted = unlisted_total(dr->cl),
		.runs = world->runs };
	struct health_report health = health_report_of(&in, dr->ar);

	if (dr->question->failure && health.headline != HEADLINE_UNHEALTHY) {
		health.headline = HEADLINE_UNKNOWN;
		health.summary = dr->question->failure;
	}
	const char *word = headline_word(health.headline);
	struct incident_line *line = incident_add(dr, INCIDENT_OPEN, "health", "Cluster",
		"%s at %s%s%s.", word, incident_time(dr, dr->question->now),
		*health.summary ? ": " : "", health.summary);

	line->name = word;
	line->at = dr->question->now;
	line->alarm = headline_word(HEADLINE_UNHEALTHY);
	if (cluster_was_read(dr->cl))
		dr->faults = cause_titles_of(world, &in, &health, dr->ar);
	add_faults(dr);
	return health.headline;
}

/* ---- the summary ---- */

static bool has_no_history(const struct incident_draft *dr)
{
	return dr->unrecorded >= dr->until.ms - dr->since.ms;
}

/* No record of a problem doesn't prove that there was none. */
static const char *none_text(const struct incident_draft *dr, const char *what)
{
	if (has_no_history(dr))
		return "Unknown, because nothing was recorded in this time.";
	if (dr->unrecorded > 0 || dr->is_damaged)
		return arena_printf(
			dr->ar, "kafops recorded no %s, but its history is incomplete.", what);
	return arena_printf(dr->ar, "kafops recorded no %s.", what);
}

/* NULL: the event is no failure. */
static const char *failure_of(const struct incident_draft *dr, size_t index)
{
	const struct timeline_event *ev = timeline_at(dr->tl, index);

	if (ev->kind == TIMELINE_BROKER_DOWN || timeline_is_unseen_restart(dr->tl, index))
		return arena_printf(dr->ar, "Broker %d went down", ev->broker);
	if (ev->kind == TIMELINE_DIR_OFFLINE)
		return arena_printf(dr->ar, "Log dir %s of broker %d failed",
			ev->name ? ev->name : "?", ev->broker);
	if (ev->kind == TIMELINE_DIR_FULL && ev->after)
		return arena_printf(dr->ar, "Log dir %s of broker %d was short of space (%s)",
			ev->name ? ev->name : "?", ev->broker, ev->after);
	if (ev->kind == TIMELINE_BROKER_SILENT)
		return arena_printf(dr->ar, "Broker %d stopped answering", ev->broker);
	if (ev->kind == TIMELINE_CONTROLLER_CHANGED && timeline_severity(ev) > SEVERITY_INFO)
		return "The cluster lost its controller";
	if (ev->kind == TIMELINE_ISR_SHRUNK && ev->broker != BROKER_NONE)
		return arena_printf(dr->ar, "Broker %d fell out of sync", ev->broker);
	return ev->n_offline > 0 ? "Leaders were lost" : NULL;
}

static bool breaks_broker(const struct timeline_event *ev)
{
	return ev->kind == TIMELINE_BROKER_DOWN || ev->kind == TIMELINE_DIR_OFFLINE ||
		ev->kind == TIMELINE_BROKER_SILENT;
}

/* Searches from the event in one direction. Returns `index` if its broker has no failure nearby. */
static size_t failure_near(const struct incident_draft *dr, size_t index, int step)
{
	enum { NEAR_MS = 60000 };
	const struct timeline_event *effect = timeline_at(dr->tl, index), *ev;

	for (size_t i = index + (size_t)step; (ev = timeline_at(dr->tl, i)); i += (size_t)step) {
		if (llabs(effect->at.ms - ev->at.ms) > NEAR_MS)
			break;
		if (ev->broker != effect->broker)
			continue;
		if (ev->kind == TIMELINE_BROKER_UP || ev->kind == TIMELINE_ISR_EXPANDED)
			break;
		if (breaks_broker(ev))
			return i;
	}
	return index;
}

/* KRaft fences a dead broker seconds later, and a poll finds a failed disk after its effects. */
static size_t cause_of(const struct incident_draft *dr, size_t index)
{
	enum timeline_kind kind = timeline_at(dr->tl, index)->kind;

	if (kind != TIMELINE_ISR_SHRUNK && kind != TIMELINE_LEADER_CHANGED)
		return index;
	size_t cause = failure_near(dr, index, -1);

	if (cause == index)
		cause = failure_near(dr, index, 1);
	return timeline_at(dr->tl, cause)->at.ms <= dr->until.ms ? cause : index;
}

/* The follower was out of sync for a reason of its own, and not only while its broker stopped. */
static bool is_own_lag(const struct incident_draft *dr, size_t index)
{
	size_t cause = cause_of(dr, index);
	const struct timeline_event *ev = timeline_at(dr->tl, cause);
	bool is_later_stop = ev->kind == TIMELINE_BROKER_DOWN &&
		ev->at.ms - timeline_at(dr->tl, index)->at.ms > TIMELINE_SKEW_MS;

	return cause == index || is_later_stop || !incident_has_event(dr, ev);
}

enum failure_level { UNREPORTED, TOOK_OFFLINE, FAILED, LAGGED };

/* One for each event of the history. */
static enum failure_level *failure_levels(const struct incident_draft *dr)
{
	size_t n = timeline_count(dr->tl);
	enum failure_level *levels = arena_alloc(dr->ar, (n + 1) * sizeof(*levels));
	struct ids lagged = { 0 };

	for (size_t i = 0; i < n; i++) {
		const struct timeline_event *ev = timeline_at(dr->tl, i);

		if (!incident_has_event(dr, ev))
			continue;
		if (ev->n_offline > 0) {
			levels[cause_of(dr, i)] = TOOK_OFFLINE;
		} else if (ev->kind != TIMELINE_ISR_SHRUNK) {
			if (levels[i] == UNREPORTED)
				levels[i] = FAILED;
		} else if (!ids_has(lagged.v, lagged.n, ev->broker) && is_own_lag(dr, i)) {
			levels[i] = LAGGED;
			ids_add(&lagged, ev->broker);
		}
	}
	ids_fini(&lagged);
	return levels;
}

static bool tells_fault(const struct timeline_event *ev, const struct cause_title *fault)
{
	switch (fault->kind) {
	case CAUSE_BROKER_DOWN:
		return ev->kind == TIMELINE_BROKER_DOWN;
	case CAUSE_DIR_OFFLINE:
		return ev->kind == TIMELINE_DIR_OFFLINE;
	case CAUSE_BROKER_SILENT:
		return ev->kind == TIMELINE_BROKER_SILENT;
	case CAUSE_DIR_FULL:
		return ev->kind == TIMELINE_DIR_FULL;
	case CAUSE_LAGGING:
		return ev->kind == TIMELINE_ISR_SHRUNK;
	case CAUSE_NO_CONTROLLER:
		return ev->kind == TIMELINE_CONTROLLER_CHANGED;
	default:
		return false;
	}
}

/* Adds the overview's causes that the events in `told` don't name. Blocked work is only open. */
static void put_faults(struct strbuf *text, const struct incident_draft *dr,
	const struct timeline_event *const *told, size_t n_told)
{
	size_t n = 0;

	for (size_t i = 0; i < dr->faults.n; i++) {
		const struct cause_title *fault = &dr->faults.v[i];
		bool is_told = false;

		for (size_t k = 0; k < n_told; k++)
			is_told |= told[k]->broker == fault->broker && tells_fault(told[k], fault);
		if (is_told || fault->kind >= CAUSE_MOVE_STUCK || n++ >= NAMES_SHOWN)
			continue;
		strbuf_printf(text, " %s%s.", n == 1 ? "Now: " : "", fault->text);
	}
	if (n > NAMES_SHOWN)
		strbuf_printf(text, " The cluster has %s.",
			str_counted(dr->ar, n - NAMES_SHOWN, "more fault"));
}

/* Returns one sentence, or "". A stop that took partitions offline stays a failure. */
static const char *take_rolling_restart(const struct incident_draft *dr, enum failure_level *levels)
{
	struct rolling_restart roll = rolling_restart_of(dr->tl, dr->since, dr->until);
	const struct timeline_event *ev;

	if (roll.brokers.n == 0)
		return "";
	for (size_t i = 0; (ev = timeline_at(dr->tl, i)); i++) {
		if (levels[i] != FAILED && levels[i] != LAGGED)
			continue;
		bool is_stop = timeline_at(dr->tl, cause_of(dr, i))->kind == TIMELINE_BROKER_DOWN;

		if (is_stop && ids_has(roll.brokers.v, roll.brokers.n, ev->broker))
			levels[i] = UNREPORTED;
	}
	const char *brokers = ids_listed(&roll.brokers, NAMES_SHOWN, dr->ar);

	ids_fini(&roll.brokers);
	return arena_printf(dr->ar, " Brokers %s restarted one at a time between %s.", brokers,
		incident_range(dr, roll.from, "and", roll.to));
}

/* The worst come first. A broker that only fell out of sync is named once. */
static void put_failures(struct strbuf *text, const struct incident_draft *dr, bool adds_present)
{
	enum failure_level *levels = failure_levels(dr);
	const char *restarts = take_rolling_restart(dr, levels);
	const struct timeline_event *ev, *told[NAMES_SHOWN];
	size_t n = 0, n_told = 0;

	for (int pass = TOOK_OFFLINE; pass <= LAGGED; pass++) {
		for (size_t i = 0; (ev = timeline_at(dr->tl, i)); i++) {
			if ((int)levels[i] != pass)
				continue;
			const char *failure = failure_of(dr, i);
			bool is_earlier = ev->from.ms || ev->kind == TIMELINE_BROKER_UP;

			if (!failure || n++ >= NAMES_SHOWN)
				continue;
			told[n_told++] = ev;
			strbuf_printf(text, " %s %s %s%s.", failure, is_earlier ? "before" : "at",
				incident_time(dr, ev->at),
				pass == TOOK_OFFLINE ? ", which took partitions offline" : "");
		}
	}
	if (n > NAMES_SHOWN)
		strbuf_printf(text, " The history has %s.",
			str_counted(dr->ar, n - NAMES_SHOWN, "more failure"));
	strbuf_put(text, restarts);
	if (adds_present)
		put_faults(text, dr, told, n_told);
}

static bool has_outage(const struct incident_draft *dr)
{
	return dr->has_rescue || dr->outages[MEASURE_OFFLINE] || dr->outages[MEASURE_UNDER_MIN];
}

/* An operator often starts kafops only after the failure. */
static void put_earlier_failure(struct strbuf *text, const struct incident_draft *dr)
{
	strbuf_put(text, " The failure began earlier, or wasn't recorded.");
	if (dr->down)
		strbuf_printf(text, " Down during the rescue: broker %s.", dr->down);
}

/* When partitions were first offline in the report's time; {0}: never. */
static wall_ms first_offline(const struct incident_draft *dr)
{
	const struct incident_lines *impact = &dr->out->sections[INCIDENT_IMPACT];

	for (size_t i = 0; i < impact->n; i++)
		if (str_same(impact->v[i].kind, "offline"))
			return impact->v[i].from;
	return (wall_ms){ 0 };
}

/* A failure doesn't explain partitions that were offline before it. */
static bool lacks_cause(const struct incident_draft *dr)
{
	wall_ms offline = first_offline(dr);
	const struct timeline_event *ev;

	for (size_t i = 0; (ev = timeline_at(dr->tl, i)); i++) {
		bool is_later = offline.ms && ev->at.ms - TIMELINE_SKEW_MS > offline.ms;

		if (!is_later && ev->kind != TIMELINE_DIR_FULL && incident_has_event(dr, ev) &&
			failure_of(dr, i))
			return false;
	}
	return has_outage(dr) || dr->outages[MEASURE_UNDER];
}

static void add_cause(struct incident_draft *dr)
{
	bool is_unexplained = lacks_cause(dr);
	SCOPED_STRBUF(text);

	if (is_unexplained)
		put_earlier_failure(&text, dr);
	put_failures(&text, dr, is_unexplained || incident_has_time(dr, dr->question->now));
	if (dr->blindness)
		strbuf_printf(
			&text, " kafops couldn't see the cluster for a while: %s.", dr->blindness);
	incident_add(dr, INCIDENT_SUMMARY, "cause", "What broke", "%s",
		text.len > 0 ? text.s + 1 : none_text(dr, "failure"));
}

static void add_length(struct incident_draft *dr)
{
	enum timeline_measure end = has_outage(dr) ? MEASURE_UNDER : MEASURES;
	SCOPED_STRBUF(text);

	for (enum timeline_measure measure = 0; measure < end; measure++)
		if (dr->outages[measure])
			strbuf_printf(
				&text, "%s %s", text.len ? ", and" : "Up to", dr->outages[measure]);
	if (dr->has_rescue && !dr->outages[MEASURE_OFFLINE])
		strbuf_printf(&text, "%sThe rescued partitions were offline for an unknown time",
			text.len > 0 ? ". " : "");
	strbuf_put(&text, text.len > 0 ? "." : none_text(dr, "outage"));
	if (dr->unrecorded > 0 && !has_no_history(dr))
		strbuf_printf(&text, " Not recorded: %s of %s.",
			UNITS_DUR(larger(dr->unrecorded, 1000)),
			UNITS_DUR(dr->until.ms - dr->since.ms));
	incident_add(dr, INCIDENT_SUMMARY, "duration", "How long", "%s", text.s);
}

static void put_names(struct strbuf *text, const struct incident_draft *dr, const char *noun,
	const struct map *names)
{
	if (map_count(names) > 0)
		strbuf_printf(text, "%s%s (%s)", text->len > 0 ? " and " : "",
			str_counted(dr->ar, map_count(names), noun),
			incident_names(dr, names, NAMES_SHOWN));
}

static void add_summary(struct incident_draft *dr, enum headline health)
{
	size_t n_open = dr->out->sections[INCIDENT_OPEN].n - 1; /* without the health */
	const char *changes = "No change with kafops is recorded", *tasks = "";
	SCOPED_STRBUF(hurt);

	add_cause(dr);
	add_length(dr);
	put_names(&hurt, dr, "topic", dr->topics);
	put_names(&hurt, dr, "group", dr->groups);
	if (hurt.len == 0 && has_outage(dr))
		strbuf_put(&hurt, "The topics are unknown");
	strbuf_put(
		&hurt, hurt.len > 0 ? "." : none_text(dr, "topic or group that stopped working"));
	incident_add(dr, INCIDENT_SUMMARY, "affected", "Who was hurt", "%s", hurt.s);
	incident_add(dr, INCIDENT_SUMMARY, "loss", "What was lost", "%s",
		dr->loss ? dr->loss : none_text(dr, "loss"));
	if (dr->n_changes > 0)
		changes = arena_printf(dr->ar, "%s%s with kafops, by %s",
			dr->out->lacks_changes ? "At least " : "",
			str_counted(dr->ar, dr->n_changes, "change"),
			incident_names(dr, dr->users, NAMES_SHOWN));
	else if (dr->out->lacks_changes)
		changes = "The changes with kafops are unknown";
	if (n_open > 0)
		tasks = arena_printf(dr->ar, ", with %s", str_counted(dr->ar, n_open, "open task"));
	else if (health == HEADLINE_HEALTHY)
		tasks = ", and kafops knows of no open task";
	incident_add(dr, INCIDENT_SUMMARY, "response", "What was done",
		"%s. The cluster is now %s%s.", changes, headline_word(health), tasks);
}

/* ---- all ---- */

static void add_title(struct incident_draft *dr)
{
	const struct policy *policy = dr->question->world->policy;
	const char *name = dr->cluster_id ? dr->cluster_id : "with an unknown id";

	if (policy->profile && *policy->profile &&
		!policy_expects_other_cluster(policy, dr->cluster_id))
		name = arena_printf(dr->ar, "%s (%s)", policy->profile, name);
	dr->out->title = arena_printf(dr->ar, "Incident report for cluster %s", name);
	dr->out->period = arena_printf(dr->ar, "From %s to %s. Times are in UTC.",
		incident_date(dr, dr->since), incident_date(dr, dr->until));
}

static void fill_if_empty(
	struct incident_draft *dr, enum incident_section section, const char *what)
{
	if (dr->out->sections[section].n == 0)
		incident_add(dr, section, "none", NULL, "%s", none_text(dr, what));
}

struct incident incident_of(const struct incident_question *question)
{
	const struct world_facts *world = question->world;
	struct incident out = { .ar = arena_new(0) };
	struct incident_draft dr = { .question = question,
		.cl = world->cl,
		.tl = world->timeline,
		.cluster_id = world->cl->cluster_id,
		.since = question->since,
		.until = question->until,
		.out = &out,
		.ar = out.ar,
		.topics = map_new(),
		.groups = map_new(),
		.users = map_new() };

	if (!dr.cluster_id)
		dr.cluster_id = world->policy->expected_cluster_id;
	add_title(&dr);
	enum headline health = add_health(&dr);

	incident_read_changes(&dr);
	incident_add_gaps(&dr);
	incident_add_outages(&dr);
	incident_add_losses(&dr);
	incident_add_groups(&dr);
	incident_add_timeline(&dr);
	if (world->duties)
		add_duties(&dr, world->duties);
	if (world->runs)
		add_open_runs(&dr, world->runs);
	add_summary(&dr, health);
	fill_if_empty(&dr, INCIDENT_IMPACT, "impact");
	fill_if_empty(&dr, INCIDENT_TIMELINE, "event");
	incident_add(&dr, INCIDENT_UNRECORDED, "limits", "Limits",
		"kafops records only while a console or \"kafops events --watch\" runs. It doesn't "
		"see "
		"the errors of clients, or who used another tool, account or host.");
	incident_free_changes(&dr);
	map_free(&dr.topics, NULL);
	map_free(&dr.groups, NULL);
	map_free(&dr.users, NULL);
	mem_free(&dr.gaps.v);
	return out;
}

void incident_fini(struct incident *incident)
{
	for (enum incident_section section = 0; section < INCIDENT_SECTIONS; section++)
		mem_free(&incident->sections[section].v);
	arena_free(&incident->ar);
}
