/* SPDX-License-Identifier: Apache-2.0 */
#include "view/polled/quorum_text.h"

#include "view/list/view.h"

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
	char ago[UNITS_TEXT_MAX];

	if (voter->id == quorum->leader)
		text.role = "leader";
	if (voter->lag >= 0)
		str_printf(text.lag, sizeof(text.lag), "%lld", (long long)voter->lag);
	if (voter->silence >= 0)
		str_printf(text.contact, sizeof(text.contact), "%s ago",
			units_dur(ago, voter->silence / 1000 * 1000));
	return text;
}

bool quorum_put_voters(struct strbuf *sb, const struct cluster *cl)
{
	const struct quorum *quorum = &cl->kraft.quorum;
	bool has_lost = false;

	strbuf_put(sb, "leader");
	for (int lost = 1; lost >= 0; lost--)
		for (size_t i = 0; i < count_voters(cl); i++) {
			const struct voter *voter = &quorum->voters[i];
			struct voter_text text = text_of(quorum, voter);

			if (voter->id == quorum->leader || voter_is_lost(voter) != lost)
				continue;
			strbuf_printf(sb, "; %d %s, lag %s, %s", voter->id, text.role, text.lag,
				voter->silence < 0 ? "no contact" : text.contact);
			has_lost |= lost;
		}
	return has_lost;
}

bool quorum_put_lost(struct strbuf *sb, const struct cluster *cl)
{
	size_t before = sb->len;

	for (size_t i = 0; i < count_voters(cl); i++)
		if (voter_is_lost(&cl->kraft.quorum.voters[i]))
			strbuf_printf(sb, "%scontroller %d lost", sb->len ? "; " : "",
				cl->kraft.quorum.voters[i].id);
	return sb->len > before;
}

void quorum_describe(struct view *view)
{
	const struct kraft_facts *kraft = &view->cl->kraft;

	if (kraft->quorum_fact.know == KNOW_UNREADABLE)
		view_line(view, kraft->is_quorum_silent ? CELL_WRONG : CELL_DIM,
			"Controllers unknown: %s", why_text(kraft->quorum_why));
	for (size_t i = 0; i < count_voters(view->cl); i++) {
		const struct voter *voter = &kraft->quorum.voters[i];
		struct voter_text text = text_of(&kraft->quorum, voter);

		view_line(view, voter_is_lost(voter) ? CELL_WRONG : CELL_NORMAL,
			"controller %-5d %-9s lag %-6s last contact %s", voter->id, text.role,
			text.lag, text.contact);
	}
}

json_t *quorum_json(const struct cluster *cl)
{
	json_t *list = count_voters(cl) > 0 ? json_array() : json_null();

	for (size_t i = 0; i < count_voters(cl); i++) {
		const struct voter *voter = &cl->kraft.quorum.voters[i];
		wall_ms contact = { cl->kraft.quorum_seen.ms - voter->silence };
		json_t *item = json_object();
		char time[UNITS_TEXT_MAX];

		json_put(item, "id", json_integer(voter->id));
		json_put(item, "role", json_text(text_of(&cl->kraft.quorum, voter).role));
		json_put(item, "lag", voter->lag < 0 ? json_null() : json_integer(voter->lag));
		json_put(item, "last_contact",
			json_text(voter->silence < 0 ? NULL : units_rfc3339(time, contact)));
		json_push(list, item);
	}
	return list;
}
