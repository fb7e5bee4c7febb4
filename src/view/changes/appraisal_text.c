/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/appraisal_text.h"

#include <string.h>

#include "base/str.h"
#include "core/cluster/appraisal.h"
#include "core/change/command.h"

static const char *these(size_t n_topics)
{
	return n_topics == 1 ? "this topic" : "these topics";
}

static void put_why(struct strbuf *out, const char *why)
{
	strbuf_printf(out, "%s%s.", why != NULL ? ": " : "", why != NULL ? why : "");
}

static void put_active(const struct appraisal *ap, struct strbuf *out)
{
	char more[UNITS_TEXT_MAX];

	strbuf_printf(out, "%s", ap->active[0]);
	if (ap->n_active > 1)
		strbuf_printf(out, " and %s more", units_count(more, (int64_t)ap->n_active - 1));
	strbuf_printf(out, " received writes in the last %d s.", APPRAISAL_APART_S);
	if (!ap->writes_known && !ap->writes_pending) {
		strbuf_put(out, " Can't tell for the other topics");
		put_why(out, ap->why_writes);
	}
}

bool appraisal_text_writes(const struct appraisal *ap, size_t n_topics, mono_ms now, struct strbuf *out)
{
	dur_ms left = ap->writes_again.ms != 0 ? ap->writes_again.ms - now.ms : 0;

	if (ap->n_active > 0) {
		put_active(ap, out);
	} else if (ap->writes_pending && left > 0) {
		strbuf_printf(out, "Checking for writes, %lld s left.", (long long)((left + 999) / 1000));
	} else if (ap->writes_pending) {
		strbuf_put(out, "Checking for writes.");
	} else if (ap->writes_known) {
		strbuf_printf(out, "No writes in the last %d s.", APPRAISAL_APART_S);
	} else {
		strbuf_printf(out, "Can't tell whether %s receive%s writes", these(n_topics), n_topics == 1 ? "s" : "");
		put_why(out, ap->why_writes);
	}
	return ap->n_active > 0 || (!ap->writes_pending && !ap->writes_known);
}

bool appraisal_text_groups(const struct appraisal *ap, size_t n_topics, struct strbuf *out)
{
	bool is_all = ap->groups_seen == ap->groups_total && ap->why_groups == NULL;
	char seen[UNITS_TEXT_MAX], total[UNITS_TEXT_MAX];

	units_count(seen, (int64_t)ap->groups_seen);
	units_count(total, (int64_t)ap->groups_total);
	if (ap->groups_pending) {
		strbuf_put(out, "Checking consumer groups");
		if (ap->groups_total > 0)
			strbuf_printf(out, ", %s of %s done", seen, total);
		strbuf_putc(out, '.');
		return false;
	}
	if (!ap->groups_known) {
		strbuf_printf(out, "Can't tell which consumer groups have offsets on %s", these(n_topics));
		put_why(out, ap->why_groups);
		return true;
	}
	if (ap->n_groups > 0) {
		strbuf_printf(out, "Consumer groups with offsets on %s: ", these(n_topics));
		appraisal_put_groups(ap, out);
		strbuf_putc(out, '.');
	} else {
		strbuf_printf(out, "No consumer group has offsets on %s.", these(n_topics));
	}
	if (!is_all) {
		strbuf_printf(out, " Checked only %s of %s groups", seen, total);
		put_why(out, ap->why_groups);
	}
	return ap->n_groups > 0 || !is_all;
}

bool appraisal_text_covers(const struct appraisal *ap, const struct finding *fi)
{
	static const char *const kinds[] = { "last-writes-unknown", "no-writes", "consumer-groups", "consumer-groups-unknown", "no-consumer-groups" };

	if (ap == NULL)
		return false;
	if (fi->topic != NULL)
		return ap->n_active == 1 && strcmp(fi->kind, "last-writes") == 0;
	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (strcmp(fi->kind, kinds[i]) == 0)
			return true;
	return false;
}
