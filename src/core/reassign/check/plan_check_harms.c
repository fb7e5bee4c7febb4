/* SPDX-License-Identifier: Apache-2.0 */
/* Turns each harm of an entry into an error, or into a warning if it is accepted. */
#include "base/array.h"
#include "plan_check_impl.h"

static const struct harm_kind {
	enum kind error, warning;
	enum harm harm;
} harm_kinds[] = {
	{ KIND_DATA_LOSS, KIND_DATA_LOSS_ACCEPTED, HARM_LOSS },
	{ KIND_ISR_DROPPED, KIND_ISR_DROP_ACCEPTED, HARM_LOSS },
	{ KIND_OUTAGE, KIND_OUTAGE_ACCEPTED, HARM_OUTAGE },
	{ KIND_LESS_PROTECTION, KIND_LESS_PROTECTION_ACCEPTED, HARM_LESS_PROTECTION },
};

/* NULL: the kind reports no harm. */
static const struct harm_kind *harm_kind_find(enum kind kind)
{
	for (size_t i = 0; i < array_length(harm_kinds); i++)
		if (harm_kinds[i].error == kind || harm_kinds[i].warning == kind)
			return &harm_kinds[i];
	return NULL;
}

bool report_harm(struct report *rp, const struct entry_diff *df, enum kind kind, const char *name)
{
	const struct harm_kind *found = harm_kind_find(kind);

	if (rp->harms && rp->harm == found->harm)
		harms_add(rp->harms, found->harm, name);
	if (!harm_stops(found->harm, name, &df->ck->consent))
		kind = found->warning;
	if (!report_found(rp, kind))
		return false;
	if (found->harm != HARM_LOSS)
		rp->finding.accepted_as = name;
	return true;
}

void row_add_harms(struct check_row *row)
{
	for (size_t i = 0; i < row->n_kinds; i++) {
		const struct harm_kind *found = harm_kind_find(row->kinds[i]);

		if (found)
			row->harms |= 1 << found->harm;
		if (found && found->error == row->kinds[i])
			row->unaccepted |= 1 << found->harm;
	}
}

void count_harms(struct plan_check *ck, const struct check_row *row, int sign)
{
	if (!row->harms)
		return;
	for (enum harm harm = 0; harm < HARMS; harm++) {
		ck->by_harm[harm] += (size_t)sign * (row->harms >> harm & 1);
		ck->by_unaccepted[harm] += (size_t)sign * (row->unaccepted >> harm & 1);
	}
	for (size_t i = 0; i < row->n_kinds; i++) {
		const struct harm_kind *found = harm_kind_find(row->kinds[i]);

		if (found && found->error == row->kinds[i])
			ck->n_harm_errors += (size_t)sign;
	}
}

size_t plan_harmed_partitions(const struct plan_check *ck, enum harm harm)
{
	return ck->by_harm[harm];
}

void plan_add_harms(const struct plan_check *ck, enum harm harm, struct harms *out)
{
	struct report rp = { .harms = out, .harm = harm };
	struct entry_diff df;

	for (size_t at = 0; ck->by_harm[harm] > 0 && at < ck->n_rows; at++) {
		if (!(ck->rows[at]->harms & 1 << harm))
			continue;
		diff_init(&df, ck, &ck->plan->v[at]);
		rp.n_kinds = 0;
		check_entry_rules(&rp, &df);
	}
	mem_free(&rp.kinds);
}

struct harms plan_harms_of(const struct plan_check *ck)
{
	struct harms all = { 0 };

	for (enum harm harm = 0; harm < HARMS; harm++)
		plan_add_harms(ck, harm, &all);
	return all;
}

bool plan_lacks_consent(const struct plan_check *ck, enum harm harm)
{
	return ck->by_unaccepted[harm] > 0;
}

bool plan_has_other_errors(const struct plan_check *ck)
{
	return plan_check_totals(ck).n_errors > ck->n_harm_errors;
}
