/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/appraisal_text.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/appraisal.h"
#include "core/change/command.h"

bool appraisal_text_writes(const struct appraisal *ap, size_t n_topics, mono_ms now, struct strbuf *out)
{
	dur_ms left = ap->writes_again.ms != 0 ? ap->writes_again.ms - now.ms : 0;
	bool is_unknown = !ap->writes_pending && !ap->writes_known;
	struct arena *ar = arena_new(0);

	if (ap->n_active > 0) {
		strbuf_put(out, ap->active[0]);
		if (ap->n_active > 1)
			strbuf_printf(out, " and %s more", UNITS_COUNT((int64_t)ap->n_active - 1));
		strbuf_printf(out, " received writes in the last %d s.", APPRAISAL_APART_S);
	} else if (ap->writes_pending && left > 0) {
		strbuf_printf(out, "Checking for writes, %lld s left.", (long long)((left + 999) / 1000));
	} else if (ap->writes_pending) {
		strbuf_put(out, "Checking for writes.");
	} else if (ap->writes_known) {
		strbuf_put(out, appraisal_no_writes(ar, n_topics));
	}
	if (is_unknown)
		strbuf_printf(out, "%s%s", ap->n_active > 0 ? " " : "",
			appraisal_writes_unknown(ar, ap, n_topics));
	arena_free(&ar);
	return ap->n_active > 0 || is_unknown;
}

bool appraisal_text_groups(const struct appraisal *ap, size_t n_topics, struct strbuf *out)
{
	const char *unknown;
	struct arena *ar;
	bool has_groups = ap->groups_known && ap->n_groups > 0, is_warning;

	if (ap->groups_pending) {
		strbuf_put(out, "Checking consumer groups");
		if (ap->groups_total > 0)
			strbuf_printf(out, ", %s of %s done", UNITS_COUNT((int64_t)ap->groups_seen), UNITS_COUNT((int64_t)ap->groups_total));
		strbuf_putc(out, '.');
		return false;
	}
	ar = arena_new(0);
	unknown = appraisal_groups_unknown(ar, ap, n_topics);
	is_warning = has_groups || unknown != NULL;
	if (has_groups || unknown == NULL)
		strbuf_put(out, appraisal_groups_found(ar, ap, n_topics));
	if (unknown != NULL)
		strbuf_printf(out, "%s%s", has_groups ? " " : "", unknown);
	arena_free(&ar);
	return is_warning;
}

const char *appraisal_text_dates(const struct command *cm)
{
	enum { OLD_MS = 3600000 };

	for (size_t i = 0; i < cm->n_items; i++)
		if (cm->items[i].newest.state == NEWEST_FOUND && cm->items[i].newest.age >= OLD_MS)
			return "NEWEST RECORD is the record's own date, which a producer can set.";
	return NULL;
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
