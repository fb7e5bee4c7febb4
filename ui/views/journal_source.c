/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the journal for the views that show it. */
#include "ui/views/journal_source.h"

#include "app/audit.h"
#include "app/session/operate.h"
#include "view/incident/incident.h"

void journal_source_read(struct journal_source *source, struct view *view, wall_ms now)
{
	bool is_due = !source->audit || source->second != now.ms / 1000;
	struct audit_state st;

	if (!source->audit && view->type == &incident_page)
		source->audit = audit_new_changes(incident_page_since(view), (wall_ms){ 0 });
	if (!source->audit)
		source->audit = audit_new();
	if (is_due)
		audit_refresh(source->audit);
	source->second = now.ms / 1000;
	st = audit_state(source->audit);
	source->facts = (struct journal_facts){
		.records = st.records,
		.n = st.n,
		.n_left_out = st.n_left_out,
		.open = st.open,
		.n_bad = st.n_bad_all + st.is_torn,
		.bad_at = st.is_torn   ? st.torn_at
			: st.n_bad > 0 ? st.bad[st.n_bad - 1].offset
				       : 0,
		.error = st.error,
		.running = view->world->operate ? change_running(view->world->operate->change) : 0,
		.is_elsewhere = audit_is_under_way,
		.version = st.version * (INTENTS_MAX + 1),
	};
	/* Another kafops can exit without writing an outcome. That changes the rows, too. */
	for (size_t i = 0; i < st.open->n; i++)
		source->facts.version += audit_is_under_way(st.open->v[i], now);
	view->journal = &source->facts;
}

void journal_source_fini(struct journal_source *source)
{
	audit_free(&source->audit);
}
