/* SPDX-License-Identifier: Apache-2.0 */
#include "view/polled/quorum_text.h"

#include "base/mem.h"
#include "view/list/view.h"
#include "view/text/broker_facts.h"

struct voter_text {
	const char *role;
	char lag[UNITS_TEXT_MAX], contact[UNITS_TEXT_MAX + 8];
};

/* The last quorum stays in the model after a failed request, but its roles may have changed. */
static size_t count_voters(const struct cluster *cl)
{
	return cl->kraft.quorum_fact.know == KNOW_PRESENT ? cl->kraft.quorum.n_voters : 0;
}

static struct voter_text text_of(const struct quorum *quorum, const struct voter *voter)
{
	struct voter_text text = { voter_is_lost(voter) ? "lost" : "follower", "?", "unknown" };

	if (voter->id == quorum->leader)
		text.role = "leader";
	if (voter->lag >= 0)
		str_printf(text.lag, sizeof(text.lag), "%lld", (long long)voter->lag);
	if (voter->silence >= 0)
		str_printf(text.contact, sizeof(text.contact), "%s ago",
			UNITS_DUR(voter->silence / 1000 * 1000));
	return text;
}

/* The followers that work share one entry, with the worst of their values. */
bool quorum_put_voters(struct strbuf *sb, const struct cluster *cl, struct arena *ar)
{
	const struct quorum *quorum = &cl->kraft.quorum;
	struct voter worst = { BROKER_NONE, 0, 0 };
	struct ids followers = { 0 };
	struct voter_text text;
	bool has_lost = false;

	strbuf_put(sb, "leader");
	for (size_t i = 0; i < count_voters(cl); i++) {
		const struct voter *voter = &quorum->voters[i];

		text = text_of(quorum, voter);
		if (voter_is_observer(quorum, voter)) {
			strbuf_printf(sb, "; node %d lost (now an observer)", voter->id);
			has_lost = true;
		} else if (voter_is_lost(voter)) {
			strbuf_printf(sb, "; node %d lost (lag %s, %s)", voter->id, text.lag,
				voter->silence < 0 ? "no contact" : text.contact);
			has_lost = true;
		} else if (voter->id != quorum->leader) {
			ids_push(&followers, voter->id);
			worst.lag = voter->lag > worst.lag ? voter->lag : worst.lag;
			worst.silence =
				voter->silence > worst.silence ? voter->silence : worst.silence;
		}
	}
	text = text_of(quorum, &worst);
	if (followers.n > 0)
		strbuf_printf(sb, "; follower%s %s (lag %s, %s)", followers.n == 1 ? "" : "s",
			ids_listed(&followers, 8, ar), text.lag, text.contact);
	ids_fini(&followers);
	return has_lost;
}

const char *quorum_needs_text(const struct quorum *quorum, uint32_t named, struct arena *ar)
{
	struct ids voters = { .v = arena_alloc(ar, quorum->n_voters * sizeof(*voters.v)) };

	for (size_t i = 0; i < quorum->n_voters; i++)
		voters.v[voters.n++] = quorum->voters[i].id;
	return arena_printf(ar, "the quorum needs %u of node%s %s", voters.n / 2 + 1,
		voters.n == 1 ? "" : "s", ids_listed(&voters, named, ar));
}

const char *quorum_unknown_text(const struct cluster *cl, struct arena *ar)
{
	if (!cl->kraft.is_quorum_silent || cl->kraft.quorum.n_voters == 0)
		return arena_strdup(ar, why_text(cl->kraft.quorum_why));
	return arena_printf(ar, "no answer; %s", quorum_needs_text(&cl->kraft.quorum, 8, ar));
}

const char *quorum_stopped_text(const struct cluster *cl, struct arena *ar)
{
	const struct kraft_facts *kraft = &cl->kraft;
	const struct quorum *quorum = &kraft->quorum;
	struct ids nodes = { 0 };
	const char *text = NULL;

	if (count_voters(cl) == 0 || kraft->fenced_fact.know != KNOW_ABSENT)
		return NULL;
	for (size_t i = 0; i < quorum->stopped.n; i++) {
		int32_t id = quorum->stopped.v[i];

		if (!cluster_broker_find(cl, id) && !quorum_voter_find(quorum, id) &&
			!ids_has(quorum->observers.v, quorum->observers.n, id) &&
			!ids_has(kraft->unregistered.v, kraft->unregistered.n, id))
			ids_add(&nodes, id);
	}
	ids_sort(&nodes);
	if (nodes.n > 0)
		text = arena_printf(ar,
			"Broker%s %s stopped, and may still be registered. If retired: kafops "
			"unregister %d",
			nodes.n == 1 ? "" : "s", ids_listed(&nodes, 8, ar), nodes.v[0]);
	ids_fini(&nodes);
	return text;
}

/* A broker can forward remove-controller to a former leader, and doesn't retry it. */
const char *quorum_observer_advice(const struct cluster *cl, int32_t id, struct arena *ar)
{
	const struct voter *voter = quorum_voter_find(&cl->kraft.quorum, id);

	if (count_voters(cl) == 0 || !voter || !voter_is_observer(&cl->kraft.quorum, voter))
		return NULL;
	return arena_printf(ar,
		"Controller %d runs as an observer without a vote, because its metadata dir is "
		"new. Use kafka-metadata-quorum.sh --bootstrap-controller: first remove-controller "
		"with the old directory id (the Follower in describe --replication), then "
		"add-controller on node %d.",
		id, id);
}

void quorum_describe(struct view *view)
{
	const struct kraft_facts *kraft = &view->cl->kraft;
	struct arena *ar = view->page.text;
	const char *stopped = quorum_stopped_text(view->cl, ar);
	struct ids silent = { 0 };

	/* A killed broker stays listed until a controller fences it. */
	for (size_t i = 0; behaviour_of(view->cl)->has_quorum && i < view->cl->n_brokers; i++)
		if (cluster_broker_is_silent(view->cl, view->cl->brokers[i]))
			ids_push(&silent, view->cl->brokers[i]->id);
	if (silent.n > 0)
		view_line(view, CELL_WRONG, "Unreachable, but still listed as up: broker%s %s",
			silent.n == 1 ? "" : "s", ids_listed(&silent, 8, ar));
	if (kraft->quorum_fact.know == KNOW_UNREADABLE)
		view_line(view, kraft->is_quorum_silent ? CELL_WRONG : CELL_DIM,
			"Controllers unknown: %s", quorum_unknown_text(view->cl, ar));
	if (stopped)
		view_line(view, CELL_BUSY, "%s", stopped);
	ids_fini(&silent);
	if (count_voters(view->cl) > 0 && brokers_are_all_lost(view->cl)) {
		view_line(view, CELL_DIM, "Controllers unknown: no broker answers");
		return;
	}
	for (size_t i = 0; i < count_voters(view->cl); i++) {
		const struct voter *voter = &kraft->quorum.voters[i];
		struct voter_text text = text_of(&kraft->quorum, voter);

		view_line(view, voter_is_lost(voter) ? CELL_WRONG : CELL_NORMAL,
			"controller %-5d %-9s lag %-6s last contact %s", voter->id, text.role,
			text.lag, text.contact);
		if (voter_is_observer(&kraft->quorum, voter))
			view_line(view, CELL_NORMAL,
				"  It runs as an observer, and needs remove-controller, then "
				"add-controller.");
	}
}

json_t *quorum_json(const struct cluster *cl)
{
	json_t *list = count_voters(cl) > 0 ? json_array() : json_null();

	for (size_t i = 0; i < count_voters(cl); i++) {
		const struct voter *voter = &cl->kraft.quorum.voters[i];
		wall_ms contact = { cl->kraft.quorum_seen.ms - voter->silence };
		json_t *item = json_object();

		json_put(item, "id", json_integer(voter->id));
		json_put(item, "role", json_text(text_of(&cl->kraft.quorum, voter).role));
		json_put(item, "lag", voter->lag < 0 ? json_null() : json_integer(voter->lag));
		json_put(item, "last_contact",
			json_text(voter->silence < 0 ? NULL : UNITS_RFC3339(contact)));
		json_push(list, item);
	}
	return list;
}
