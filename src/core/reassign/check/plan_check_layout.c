/* SPDX-License-Identifier: Apache-2.0 */
/* The rules about the layout that a plan leaves behind. */
#include "plan_check_impl.h"

static enum kind uneven_kind(struct layout_verdict verdict)
{
	if (verdict.is_about_leaders)
		return verdict.is_worse ? KIND_LEADERS_GET_UNEVEN : KIND_LEADERS_STAY_UNEVEN;
	return verdict.is_worse ? KIND_GETS_UNEVEN : KIND_STAYS_UNEVEN;
}

bool knows_layout(const struct plan_check *ck)
{
	if (ck->by_mark[MARK_INVALID] || ck->by_mark[MARK_UNREAD])
		return false;
	if (ck->by_severity[SEVERITY_ERROR] && plan_has_error(ck->plan))
		return false;
	return cluster_assignments_are_whole(ck->fa->cl);
}

void check_layout_rules(struct report *rp, const struct plan_check *ck)
{
	if (!knows_layout(ck))
		return;
	struct layout_verdict verdict = layout_verdict(ck->layout);
	bool has_own_warning = verdict.is_about_leaders && gathers_leaders(ck);

	check_full_dirs(rp, ck);
	if (verdict.has[REMARK_UNEVEN] && !has_own_warning)
		REPORT(rp, uneven_kind(verdict), verdict.broker, NULL, "%s",
			layout_text(ck->layout, REMARK_UNEVEN, ck->pins, rp->ar));
	if (verdict.has[REMARK_SMALL_DISKS])
		REPORT(rp, KIND_SMALL_DISKS, BROKER_NONE, NULL, "%s",
			layout_text(ck->layout, REMARK_SMALL_DISKS, NULL, rp->ar));
	if (verdict.has[REMARK_MORE_RACKS])
		REPORT(rp, KIND_MORE_RACKS, BROKER_NONE, NULL, "%s",
			layout_text(ck->layout, REMARK_MORE_RACKS, NULL, rp->ar));
}

void plan_check_watch_pins(struct plan_check *ck, const struct plan_marks *pins)
{
	ck->pins = pins;
}
