/* SPDX-License-Identifier: Apache-2.0 */
/* The findings of kafops status --group: by each group's state, or with --max-behind by its age. */
#include "batch/groups.h"
#include "batch/status_formats.h"
#include "core/groups/next.h"

enum { GROUPS_NAMED = 3 };

/* "group <heading>: <name> (<detail>)". Without a heading, the group is fine. */
struct group_finding {
	enum health_kind kind;
	const char *heading, *detail;
};

static struct group_finding by_state(const struct consumer_group *gr)
{
	switch (group_state_of(gr)) {
	case GROUP_LOSING_DATA:
		return (struct group_finding){ HEALTH_GROUP_LOSING_DATA, "losing-data", NULL };
	case GROUP_BLOCKED:
		return (struct group_finding){ HEALTH_GROUP_STUCK, "stuck",
			"blocked by the cluster" };
	case GROUP_STUCK:
		return (struct group_finding){ HEALTH_GROUP_STUCK, "stuck", NULL };
	case GROUP_REBALANCING:
		if (group_has_stuck_partition(gr))
			return (struct group_finding){ HEALTH_GROUP_STUCK, "stuck", "rebalancing" };
		return (struct group_finding){ .heading = NULL };
	case GROUP_STOPPED:
		return (struct group_finding){ HEALTH_GROUP_STOPPED, "stopped", NULL };
	case GROUP_UNKNOWN:
		return (struct group_finding){ HEALTH_GROUP_UNKNOWN, "state unknown", NULL };
	default:
		return (struct group_finding){ .heading = NULL };
	}
}

/* Why `age` is unknown, or may not be that of the next record. NULL: it holds. */
static const char *doubt_about_age(
	const struct batch_job *job, const struct group_partition *pa, dur_ms age)
{
	struct next_read next = group_next_read(pa, READ_COMMITTED);
	bool is_late = age > job->opt->max_behind;
	bool may_be_old_marker = pa->lag == MARKER_LAG && is_late;

	if (pa->blocker == BLOCKED_BY_MIN_ISR)
		return "under min ISR";
	if (next.kind == NEXT_UNKNOWN)
		return log_failure(job->cl, pa->log);
	if (next.place == COMMIT_BEYOND_END)
		return "the commit is beyond the end";
	if (next.place == COMMIT_MISSING && age < 0)
		return "no commit yet";
	if (next.kind == NEXT_UNFETCHED && (age < 0 || may_be_old_marker))
		return why_unfetched(job->cl->traffic, pa, READ_COMMITTED);
	if (age < 0 || (next.kind == NEXT_RECORD && !next.timestamp.ms && !is_late))
		return "timestamps are missing, or in the future";
	return NULL;
}

static struct group_finding by_age(const struct batch_job *job, const struct consumer_group *gr)
{
	struct group_finding unknown = { HEALTH_GROUP_UNKNOWN, "age unknown", NULL };
	dur_ms oldest = 0;

	if (!gr->is_current || group_may_lack_offsets(job->cl->traffic, gr))
		return unknown;
	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];
		dur_ms age =
			partition_behind_bound(pa, job->cl->traffic->seen, job->opt->max_behind);
		const char *doubt = doubt_about_age(job, pa, age);

		if (pa->is_left)
			continue;
		if (!doubt)
			oldest = dur_longer(oldest, age);
		else if (!unknown.detail)
			unknown.detail = arena_printf(
				job->ar, "%s-%d: %s", pa->log->topic, pa->log->partition, doubt);
	}
	if (oldest > job->opt->max_behind)
		return (struct group_finding){ HEALTH_GROUP_BEHIND, "behind",
			arena_strdup(job->ar, UNITS_DUR(oldest)) };
	return unknown.detail ? unknown : (struct group_finding){ .heading = NULL };
}

static void add_group(
	struct health_report *report, const struct batch_job *job, const struct consumer_group *gr)
{
	bool is_by_age = job->opt->max_behind > 0 && group_state_of(gr) != GROUP_LOSING_DATA;
	struct group_finding found = is_by_age ? by_age(job, gr) : by_state(gr);
	struct health_finding *finding = &report->of[found.kind];
	const char *name = STR_QUOTE(gr->name, 80);

	if (!found.heading)
		return;
	if (found.detail)
		name = arena_printf(job->ar, "%s (%s)", name, found.detail);
	finding->count++;
	if (finding->count == 1)
		finding->text = arena_printf(job->ar, "group %s: %s", found.heading, name);
	else if (finding->count <= GROUPS_NAMED)
		finding->text = arena_printf(job->ar, "%s, %s", finding->text, name);
	else if (finding->count == GROUPS_NAMED + 1)
		finding->text = arena_printf(job->ar, "%s, ...", finding->text);
}

/* No further sample would give this share group a state. NULL: that isn't known. */
static const char *why_without_lag(const struct batch_job *job, const struct consumer_group *gr)
{
	const struct group_partition *pa = share_without_lag(gr);

	if (!pa || !pa->has_share_state || gr->state != GROUP_UNKNOWN)
		return NULL;
	return arena_printf(
		job->ar, "Kafka reports no lag for %s %d", pa->log->topic, pa->log->partition);
}

/* `why`: the reason for which groups may be missing, or NULL. */
static void explain_unknown(
	struct status_answer *answer, const struct batch_job *job, const char *why)
{
	struct health_finding *unknown = &answer->report.of[HEALTH_GROUP_UNKNOWN];

	if (unknown->count > 0) {
		if (!why && job->opt->max_behind == 0)
			why = batch_sample_advice(job);
		if (why)
			unknown->text = arena_printf(job->ar, "%s (%s)", unknown->text, why);
	} else if (why) {
		unknown->count = 1;
		unknown->text = arena_printf(job->ar, "groups may be missing: %s", why);
	} else if (answer->n_groups == 0) {
		unknown->count = 1;
		unknown->text = "no group matches --group";
	}
}

/* A healthy cluster has groups without offsets, so they count only if no other group matches. */
static void add_skipped(struct status_answer *answer, const struct batch_job *job, size_t n_judged)
{
	const char *text = batch_skipped_groups(job, group_keeps_no_offsets);
	enum health_kind kind = n_judged > 0 ? HEALTH_UNCHECKED : HEALTH_GROUP_UNKNOWN;
	struct health_finding *finding = &answer->report.of[kind];

	if (!text)
		return;
	if (n_judged > 0)
		answer->skipped_groups = text;
	if (finding->count > 0)
		text = arena_printf(job->ar, "%s; %s", finding->text, text);
	finding->count++;
	finding->text = text;
}

void status_add_groups(struct status_answer *answer, const struct batch_job *job)
{
	const struct traffic *tr = job->cl->traffic;
	const char *why = tr->n_rounds > 0 ? batch_groups_gap(job) : "the groups were not read";
	struct health_finding *of = answer->report.of;
	const struct consumer_group *gr;
	const char *no_lag = NULL;
	size_t n_judged = 0;

	answer->groups = arena_alloc(job->ar, (tr->n_groups + 1) * sizeof(gr));
	for (size_t at = 0; (gr = batch_next_group(job, &at));) {
		answer->groups[answer->n_groups++] = gr;
		why = why ? why : gr->failure;
		no_lag = no_lag ? no_lag : why_without_lag(job, gr);
		if (group_keeps_no_offsets(tr, gr))
			continue;
		add_group(&answer->report, job, gr);
		n_judged++;
	}
	if (!why && of[HEALTH_GROUP_UNKNOWN].count > 0)
		why = no_lag;
	explain_unknown(answer, job, why);
	add_skipped(answer, job, n_judged);
	for (enum health_kind kind = HEALTH_GROUP_LOSING_DATA; kind < HEALTH_GROUP_UNKNOWN; kind++)
		of[kind].is_undecided = of[HEALTH_GROUP_UNKNOWN].count > 0;
	answer->is_by_age = job->opt->max_behind > 0;
}
