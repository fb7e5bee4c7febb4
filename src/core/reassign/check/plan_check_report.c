/* SPDX-License-Identifier: Apache-2.0 */
/* Hands out the totals and the findings of a check. */
#include "base/array.h"
#include "base/str.h"
#include "core/reassign/plan_trial.h"
#include "plan_check_impl.h"

enum { IDS_SHOWN = 24 };

static const struct {
	const char *name;
	enum severity severity;
} kinds[] = {
#define KIND(id, name, severity) { name, SEVERITY_##severity },
#include "plan_check_kinds.def"
#undef KIND
};

enum severity kind_severity(enum kind kind)
{
	return kinds[kind].severity;
}

/* A new replication factor is no finding if the whole topic gets it. */
static bool applies(const struct check_row *row, enum kind kind)
{
	return kind != KIND_MIXED_REPLICATION || (row && topic_is_mixed(row->topic));
}

static bool is_wanted(const struct report *rp, enum kind kind)
{
	return !rp->is_stopped && kind_severity(kind) == rp->severity && applies(rp->row, kind);
}

static void deliver(struct report *rp, const struct plan_finding *finding)
{
	if (!rp->is_stopped && finding->severity == rp->severity)
		rp->is_stopped = !rp->fn(finding, rp->ctx);
}

bool report_found(struct report *rp, enum kind kind)
{
	if (!rp->fn) {
		*array_push(rp->kinds, rp->n_kinds, rp->cap_kinds) = (uint8_t)kind;
		return false;
	}
	if (!is_wanted(rp, kind))
		return false;
	rp->finding.kind = kinds[kind].name;
	rp->finding.severity = kinds[kind].severity;
	rp->finding.accepted_as = NULL;
	rp->n_found[kind]++;
	return true;
}

void report_text(struct report *rp, int32_t broker, const char *brief, const char *fmt, ...)
{
	struct plan_finding finding = rp->finding;
	va_list ap;

	finding.broker = broker;
	finding.brief = brief;
	va_start(ap, fmt);
	finding.text = arena_vprintf(rp->ar, fmt, ap);
	va_end(ap);
	deliver(rp, &finding);
	arena_clear(rp->ar);
}

const char *report_ids(struct report *rp, const struct ids *ids)
{
	return ids_listed(ids, IDS_SHOWN, rp->ar);
}

void report_brokers(struct report *rp, enum kind kind, struct ids *brokers, const char *before,
	const char *after)
{
	if (brokers->n > 0 && report_found(rp, kind))
		report_text(rp, brokers->n == 1 ? brokers->v[0] : BROKER_NONE, NULL,
			"%s broker%s %s. %s", before, brokers->n == 1 ? "" : "s",
			report_ids(rp, brokers), after);
	ids_fini(brokers);
}

struct plan_totals plan_check_totals(const struct plan_check *ck)
{
	struct plan_totals totals = {
		.n_changed = ck->by_mark[MARK_CHANGED],
		.n_errors = ck->by_severity[SEVERITY_ERROR],
		.n_warnings = ck->by_severity[SEVERITY_WARNING],
		.bytes = sum_bytes(ck->bytes),
		.n_unsized = ck->by_mark[MARK_INVALID] + ck->by_mark[MARK_UNREAD] +
			ck->by_mark[MARK_UNSIZED],
	};
	struct report rp = { 0 };

	check_named_dirs(&rp, ck);
	check_whole_rules(&rp, ck);
	for (size_t i = 0; i < rp.n_kinds; i++) {
		totals.n_errors += kind_severity(rp.kinds[i]) == SEVERITY_ERROR;
		totals.n_warnings += kind_severity(rp.kinds[i]) == SEVERITY_WARNING;
	}
	mem_free(&rp.kinds);
	return totals;
}

struct plan_effect plan_check_effect(const struct plan_check *ck, size_t at)
{
	const struct plan_entry *entry = &ck->plan->v[at];
	const struct check_row *row = ck->rows[at];
	enum severity worst = SEVERITY_INFO;
	size_t n;
	const struct inherited *inherited = inherited_of(ck, entry->topic, entry->partition, &n);

	for (size_t i = 0; i < n; i++)
		if (inherited[i].finding->severity > worst)
			worst = inherited[i].finding->severity;
	for (size_t i = 0; i < row->n_kinds; i++)
		if (kind_severity(row->kinds[i]) > worst && applies(row, row->kinds[i]))
			worst = kind_severity(row->kinds[i]);
	return (struct plan_effect){ row->bytes, row->change, (uint8_t)worst };
}

static void report_row(struct report *rp, const struct plan_check *ck, size_t at, size_t n_texts)
{
	const struct plan_entry *entry = &ck->plan->v[at];
	const struct check_row *row = ck->rows[at];
	struct entry_diff df;

	if (row->n_kinds == 0)
		return;
	rp->row = row;
	rp->finding = (struct plan_finding){ .topic = entry->topic,
		.partition = entry->partition,
		.broker = BROKER_NONE,
		.line = entry->line,
		.column = entry->column };
	for (size_t i = 0; i < row->n_kinds; i++)
		if (is_wanted(rp, row->kinds[i]) && rp->n_found[row->kinds[i]] < n_texts) {
			diff_init(&df, ck, &ck->plan->v[at]);
			check_entry_rules(rp, &df);
			return;
		}
	for (size_t i = 0; i < row->n_kinds; i++)
		if (report_found(rp, row->kinds[i]))
			deliver(rp, &rp->finding);
}

void plan_check_entry(const struct plan_check *ck, size_t at, plan_finding_fn *fn, void *ctx)
{
	const struct plan_entry *entry = &ck->plan->v[at];
	struct report rp = { .fn = fn, .ctx = ctx, .ar = arena_new(0) };
	size_t n;
	const struct inherited *inherited = inherited_of(ck, entry->topic, entry->partition, &n);

	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_INFO; severity--) {
		rp.severity = (enum severity)severity;
		for (size_t i = 0; i < n; i++)
			deliver(&rp, inherited[i].finding);
		report_row(&rp, ck, at, SIZE_MAX);
	}
	arena_free(&rp.ar);
}

void plan_check_trial(
	const struct plan_check *ck, const struct plan_entry *entry, plan_finding_fn *fn, void *ctx)
{
	struct report rp = { .fn = fn, .ctx = ctx, .ar = arena_new(0) };
	struct entry_diff df;

	rp.finding = (struct plan_finding){ .topic = entry->topic, .partition = entry->partition };
	diff_init(&df, ck, entry);
	for (int severity = SEVERITY_ERROR; severity > SEVERITY_INFO; severity--) {
		rp.severity = (enum severity)severity;
		check_entry_rules(&rp, &df);
	}
	arena_free(&rp.ar);
}

static void report_inherited(struct report *rp, const struct plan_check *ck)
{
	for (size_t i = 0; i < ck->plan->n_findings && !rp->is_stopped; i++) {
		const struct plan_finding *finding = &ck->plan->findings[i];

		if (finding->severity == rp->severity && plan_check_inherits(ck, finding))
			deliver(rp, finding);
	}
}

void plan_check_skim(const struct plan_check *ck, size_t n_texts, plan_finding_fn *fn, void *ctx)
{
	struct report rp = { .fn = fn, .ctx = ctx, .ar = arena_new(0) };

	for (int severity = SEVERITY_ERROR; severity >= SEVERITY_INFO; severity--) {
		rp.severity = (enum severity)severity;
		rp.row = NULL;
		rp.finding = (struct plan_finding){ .partition = -1 };
		check_named_dirs(&rp, ck);
		report_inherited(&rp, ck);
		check_whole_rules(&rp, ck);
		for (size_t at = 0; at < ck->n_rows && ck->by_severity[severity] && !rp.is_stopped;
			at++)
			report_row(&rp, ck, at, n_texts);
	}
	arena_free(&rp.ar);
}

void plan_check_each(const struct plan_check *ck, plan_finding_fn *fn, void *ctx)
{
	plan_check_skim(ck, SIZE_MAX, fn, ctx);
}
