/* SPDX-License-Identifier: Apache-2.0 */
/* The section of an incident report that says what was not recorded. */
#include "core/run/run_list.h"
#include "incident_parts.h"

enum { GAPS_SHOWN = 8 };

static void add_gap(struct incident_draft *dr, wall_ms from, wall_ms to, const char *why)
{
	from.ms = larger(from.ms, dr->since.ms);
	to.ms = smaller(to.ms, dr->until.ms);
	if (from.ms >= to.ms)
		return;
	periods_add(&dr->gaps, from.ms, to.ms);
	struct incident_line *line =
		incident_add(dr, INCIDENT_UNRECORDED, "gap", "Gap", "%s (%s): %s.",
			incident_range(dr, from, "to", to), UNITS_DUR(to.ms - from.ms), why);

	line->from = from;
	line->at = to;
	line->length = to.ms - from.ms;
	line->is_detail = dr->gaps.n > GAPS_SHOWN;
}

/* A full history has dropped its oldest events or counts. */
static wall_ms history_start(const struct incident_draft *dr)
{
	const struct timeline *tl = dr->tl;

	if (tl->n_samples == 0)
		return dr->until;
	wall_ms start = tl->samples[0].at;

	if (tl->n >= TIMELINE_EVENTS_MAX)
		start = wall_latest(start, tl->v[0]->ev.at);
	for (size_t i = 0; i < tl->n; i++)
		if (tl->v[i]->ev.kind == TIMELINE_GAP && !tl->v[i]->ev.from.ms)
			start = wall_latest(start, tl->v[i]->ev.at);
	return start;
}

static void add_history(struct incident_draft *dr)
{
	static const char not_running[] = "no kafops was recording";
	const struct timeline_event *ev;
	wall_ms start = history_start(dr);
	size_t n_bare = 0;

	add_gap(dr, dr->since, start, "the history begins later");
	for (size_t i = 0; (ev = timeline_at(dr->tl, i)); i++) {
		if (!incident_has_event(dr, ev))
			continue;
		n_bare += ev->n_partitions > 0 && ev->n_rows == 0;
		if (ev->kind != TIMELINE_GAP)
			continue;
		add_gap(dr, wall_latest(ev->from, start), ev->at,
			ev->name ? ev->name : not_running);
		if (ev->name)
			dr->blindness = ev->name;
	}
	add_gap(dr, wall_latest(dr->tl->recorded, start), dr->until,
		"the history ends there, and kafops can't read the cluster now");
	if (dr->gaps.n > GAPS_SHOWN)
		incident_add(dr, INCIDENT_UNRECORDED, "more", "Gaps", "%s.",
			str_counted(dr->ar, dr->gaps.n - GAPS_SHOWN, "later gap"));
	periods_join(&dr->gaps);
	dr->unrecorded = periods_overlap(&dr->gaps, dr->since.ms, dr->until.ms);
	if (n_bare > 0)
		incident_add(dr, INCIDENT_UNRECORDED, "history", "History",
			"It lacks the partitions of %s, so topics may be missing.",
			str_counted(dr->ar, n_bare, "event"));
}

static void add_damage(
	struct incident_draft *dr, const char *kind, const char *label, const char *text)
{
	if (!text)
		return;
	incident_add(dr, INCIDENT_UNRECORDED, kind, label, "%s", text);
	dr->is_damaged = true;
}

static void add_journal(struct incident_draft *dr)
{
	const struct journal_facts *journal = dr->question->journal;

	dr->out->lacks_changes = journal->error || journal->n_left_out > 0;
	add_damage(dr, "journal", "Journal", journal->error);
	if (journal->n_bad > 0)
		add_damage(dr, "journal", "Journal",
			arena_printf(dr->ar, "kafops can't read %s, so changes may be missing.",
				str_counted(dr->ar, journal->n_bad, "line")));
	if (journal->n_left_out > 0)
		add_damage(dr, "journal", "Journal",
			arena_printf(dr->ar, "The report leaves out %s. Choose a shorter time.",
				str_counted(dr->ar, journal->n_left_out, "older record")));
}

static void add_runs(struct incident_draft *dr, const struct run_list *runs)
{
	bool reaches_back = runs->n_older == 0;

	add_damage(dr, "runs", "Runs", runs->error);
	for (size_t i = 0; i < runs->n; i++) {
		const struct run *run = runs->v[i].run;

		if (run)
			reaches_back |= run->ended_at.ms && run->ended_at.ms < dr->since.ms;
		else
			add_damage(dr, "runs", "Runs", runs->v[i].error);
	}
	if (!reaches_back && dr->unrecorded > 0)
		incident_add(dr, INCIDENT_UNRECORDED, "runs", "Runs",
			"kafops reads only the latest runs, so an older run in a gap may be "
			"missing.");
}

void incident_add_gaps(struct incident_draft *dr)
{
	add_history(dr);
	add_damage(dr, "history", "History", timeline_warning(dr->tl));
	add_journal(dr);
	if (dr->question->world->runs)
		add_runs(dr, dr->question->world->runs);
}
