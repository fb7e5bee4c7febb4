/* SPDX-License-Identifier: Apache-2.0 */
/* The timeline of an incident report: every change, and as many events as stay readable. */
#include <stdlib.h>

#include "core/run/run_list.h"
#include "incident_parts.h"
#include "view/text/event_text.h"

enum event_rank { RANK_CHANGE, RANK_MAJOR, RANK_WARNING, RANK_MINOR, RANK_HIDDEN };

/* Warnings and minor events only fill a timeline up to SHORT_LINES. */
enum { MAJOR_MAX = 100, SHORT_LINES = 18 };

static const char *const openings[TIMELINE_KINDS] = {
	[TIMELINE_BROKER_UP] = "Up: broker",
	[TIMELINE_BROKER_DOWN] = "Down: broker",
	[TIMELINE_CONTROLLER_CHANGED] = "Controller changed:",
	[TIMELINE_LEADER_CHANGED] = "Leader changed:",
	[TIMELINE_ISR_SHRUNK] = "ISR shrank:",
	[TIMELINE_ISR_EXPANDED] = "ISR grew:",
	[TIMELINE_PARTITION_CHANGED] = "Leader or ISR changed:",
	[TIMELINE_PARTITIONS_ADDED] = "Partitions added:",
	[TIMELINE_TOPIC_CREATED] = "Topic created:",
	[TIMELINE_TOPIC_DELETED] = "Topic deleted:",
	[TIMELINE_TOPIC_RECREATED] = "Topic recreated:",
	[TIMELINE_CONFIG_CHANGED] = "Config changed:",
	[TIMELINE_MOVE_STARTED] = "Move started:",
	[TIMELINE_MOVE_ENDED] = "End of the move of",
	[TIMELINE_DELETION_STARTED] = "Deletion started:",
	[TIMELINE_DELETION_ENDED] = "Deletion of",
	[TIMELINE_DIR_OFFLINE] = "Log dir offline on",
	[TIMELINE_DIR_ONLINE] = "Log dir online on",
	[TIMELINE_KAFOPS_CHANGE] = "Change requested:",
	[TIMELINE_DATA_LOST] = "Data loss in",
	[TIMELINE_GROUP_STATE] = "State of group",
	[TIMELINE_BROKER_SILENT] = "Unreachable: broker",
	[TIMELINE_DIR_FULL] = "Disk space on",
	[TIMELINE_RUN_ATTENTION] = "Attention:",
	[TIMELINE_VERSION_CHANGED] = "Version changed on",
	[TIMELINE_FEATURE_CHANGED] = "Feature level changed:",
};

static enum event_rank rank_of(const struct incident_draft *dr, const struct timeline_event *ev)
{
	if (ev->kind == TIMELINE_GAP || !incident_has_event(dr, ev) || incident_explains(dr, ev))
		return RANK_HIDDEN;
	if (ev->kind == TIMELINE_KAFOPS_CHANGE) /* a run can vary its throttle all the time */
		return ev->run && !ev->user ? RANK_WARNING : RANK_CHANGE;
	if (ev->run)
		return RANK_CHANGE;
	if (timeline_severity(ev) == SEVERITY_ERROR || ev->n_online > 0)
		return RANK_MAJOR;
	switch (ev->kind) {
	case TIMELINE_BROKER_UP:
		return ev->is_reconstructed ? RANK_MINOR : RANK_MAJOR;
	case TIMELINE_BROKER_DOWN:
	case TIMELINE_BROKER_SILENT:
	case TIMELINE_DIR_FULL:
	case TIMELINE_DIR_ONLINE:
	case TIMELINE_CONFIG_CHANGED:
	case TIMELINE_TOPIC_DELETED:
	case TIMELINE_TOPIC_RECREATED:
	case TIMELINE_VERSION_CHANGED:
	case TIMELINE_FEATURE_CHANGED:
		return RANK_MAJOR;
	default:
		return timeline_severity(ev) == SEVERITY_WARNING ? RANK_WARNING : RANK_MINOR;
	}
}

/* NULL: kafops hasn't read the run's file. */
static const struct run *find_run(const struct incident_draft *dr, const char *id)
{
	const struct run_list *runs = dr->question->world->runs;

	for (size_t i = 0; runs && i < runs->n; i++)
		if (runs->v[i].run && str_same(runs->v[i].run->id, id))
			return runs->v[i].run;
	return NULL;
}

/* The replicas stay on their brokers, so the values become "2:/data/d1" and "2:/data/d2". */
static void name_log_dirs(
	const struct incident_draft *dr, const struct run_part *part, struct incident_value *value)
{
	SCOPED_STRBUF(before);
	SCOPED_STRBUF(after);

	for (size_t i = 0; part->target.dirs && i < part->target.n_replicas; i++) {
		const char *from = NULL, *to = part->target.dirs[i];
		const char *comma = after.len > 0 ? "," : "";

		if (part->original.dirs && i < part->original.n_replicas)
			from = part->original.dirs[i];
		if (!to || str_same(from, to))
			continue;
		strbuf_printf(&before, "%s%d:%s", comma, part->target.replicas[i],
			from ? from : "unknown");
		strbuf_printf(&after, "%s%d:%s", comma, part->target.replicas[i], to);
	}
	if (after.len == 0)
		return;
	value->before = incident_copy(dr, before.s);
	value->after = incident_copy(dr, after.s);
}

static void describe_run(
	struct incident_draft *dr, const struct timeline_event *ev, struct incident_line *line)
{
	struct incident_value *values = arena_alloc(dr->ar, (ev->n_rows + 1) * sizeof(*values));
	const struct run *run = find_run(dr, ev->run);
	const char *replicas = "unknown";

	for (size_t i = 0; i < ev->n_rows; i++) {
		values[i].name =
			arena_printf(dr->ar, "%s:%d", ev->rows[i].topic, ev->rows[i].partition);
		values[i].before = incident_copy(dr, ev->rows[i].before);
		values[i].after = incident_copy(dr, ev->rows[i].after);
		if (!run || !str_same(values[i].before, values[i].after))
			continue;
		const struct run_part *part =
			run_find(run, ev->rows[i].topic, ev->rows[i].partition);

		if (part)
			name_log_dirs(dr, part, &values[i]);
	}
	if (ev->n_rows > 0)
		replicas = incident_values_text(dr, values, ev->n_rows);
	line->values = values;
	line->n_values = ev->n_rows;
	line->text = arena_printf(dr->ar, "Change by %s: move %s in run %s (replicas: %s).",
		ev->user ? ev->user : "an unknown user",
		str_counted(dr->ar, ev->n_partitions, "partition"), ev->run, replicas);
}

static void add_event(struct incident_draft *dr, const struct timeline_event *ev)
{
	struct timeline_event untimed = *ev; /* event_text would add local times */
	const char *opening = openings[ev->kind], *range = "";
	bool starts_run = ev->run && ev->kind == TIMELINE_MOVE_STARTED;
	bool is_order = ev->run && ev->kind == TIMELINE_KAFOPS_CHANGE && ev->user;

	untimed.from.ms = 0;
	if (ev->from.ms)
		range = arena_printf(
			dr->ar, ", at some time after %s", incident_time(dr, ev->from));
	if (ev->run && ev->kind != TIMELINE_RUN_ATTENTION)
		opening = ev->kind == TIMELINE_MOVE_ENDED ? "End of" : "Throttle of";
	if (is_order)
		opening = "Order for";
	struct incident_line *line = incident_add(dr, INCIDENT_TIMELINE,
		timeline_kind_name(ev->kind), incident_time(dr, ev->at), "%s %s%s.", opening,
		event_text(&untimed, dr->ar), range);

	line->from = ev->from;
	line->at = ev->at;
	line->name = incident_copy(dr, ev->run ? ev->run : ev->name);
	line->user = incident_copy(dr, ev->user);
	line->n_partitions = ev->n_partitions;
	if (timeline_severity(ev) == SEVERITY_ERROR)
		line->alarm = opening;
	if (starts_run)
		describe_run(dr, ev, line);
	if (starts_run || is_order || (ev->kind == TIMELINE_KAFOPS_CHANGE && !ev->run)) {
		dr->n_changes++;
		incident_add_name(dr->users, ev->user ? ev->user : "an unknown user");
	}
}

/* Lines of the same time keep their order. */
static int by_time(const void *a, const void *b)
{
	const struct incident_line *const *x = a, *const *y = b;

	if ((*x)->at.ms != (*y)->at.ms)
		return (*x)->at.ms < (*y)->at.ms ? -1 : 1;
	return (*x > *y) - (*x < *y);
}

static void sort_lines(struct incident_draft *dr, struct incident_lines *lines)
{
	struct incident_line *copies = arena_alloc(dr->ar, (lines->n + 1) * sizeof(*copies));
	struct incident_line **order = arena_alloc(dr->ar, (lines->n + 1) * sizeof(*order));

	for (size_t i = 0; i < lines->n; i++) {
		copies[i] = lines->v[i];
		order[i] = &copies[i];
	}
	qsort(order, lines->n, sizeof(*order), by_time);
	for (size_t i = 0; i < lines->n; i++)
		lines->v[i] = *order[i];
}

void incident_add_timeline(struct incident_draft *dr)
{
	struct incident_lines *lines = &dr->out->sections[INCIDENT_TIMELINE];
	enum event_rank *ranks = arena_alloc(dr->ar, (dr->tl->n + 1) * sizeof(*ranks));
	size_t n_left_out = 0, n_major_left_out = 0;

	incident_add_changes(dr);
	for (size_t i = 0; i < dr->tl->n; i++)
		ranks[i] = rank_of(dr, timeline_at(dr->tl, i));
	for (enum event_rank rank = 0; rank < RANK_HIDDEN; rank++) {
		size_t limit = rank == RANK_MAJOR ? lines->n + MAJOR_MAX : SHORT_LINES;

		for (size_t i = 0; i < dr->tl->n; i++) {
			if (ranks[i] != rank)
				continue;
			if (rank == RANK_CHANGE || lines->n < limit)
				add_event(dr, timeline_at(dr->tl, i));
			else
				n_left_out++;
		}
		if (rank == RANK_MAJOR)
			n_major_left_out = n_left_out;
	}
	sort_lines(dr, lines);
	if (n_left_out == 0)
		return;
	struct incident_line *line = incident_add(dr, INCIDENT_TIMELINE, "more", "Left out", "%s.",
		str_counted(dr->ar, n_left_out,
			n_major_left_out > 0 ? "later or minor event" : "minor event"));

	line->command = arena_printf(dr->ar, "%s --since %s --until %s",
		incident_command(dr, "events"), UNITS_RFC3339(dr->since), UNITS_RFC3339(dr->until));
}
