/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that show a group's next record, and that skip it when the consumers have stopped. */
#include "ui/console/console.h"
#include "view/groups/group_text.h"
#include "view/groups/peek_text.h"

enum { PATIENCE_MS = 30000 };

static bool is_on_view(const struct console *co)
{
	return screens_top(&co->st)->type == &peek_page;
}

static bool is_open(const struct console *co)
{
	for (size_t i = 0; i < co->st.n; i++)
		if (co->st.v[i]->type == &peek_page)
			return true;
	return false;
}

/* ---- fetching ---- */

static void fetch(struct console *co, const struct peek *wanted)
{
	co->world.facts.peek = co->peek = session_peek(co->ss, wanted, PATIENCE_MS);
	co->peek->is_new = true;
}

static void open_page(struct console *co, bool is_skipping)
{
	struct screen *sc = screens_top(&co->st);
	struct item it;

	if (!view_item(sc->view, screen_key(sc), &it))
		return;
	const struct consumer_group *gr = it.extra;
	const struct group_partition *pa = it.of;

	/* A skip changes the order of the rows, and the cursor must stay on its row. */
	tablewin_move(&sc->tw, screen_table(sc), 0);
	fetch(co,
		&(struct peek){ gr->name, pa->log->topic, pa->log->partition, pa->position,
			.wants_contents = !is_skipping && !co->opt->policy.forbids_peek,
			.is_skipping = is_skipping });
	console_open(co, &peek_page, NULL);
}

/* The group's page lists the worst partition first. */
static void open_from_list(struct console *co, bool is_skipping)
{
	const char *group = screen_key(screens_top(&co->st));
	struct item it;

	console_open(co, &group_page, group);
	const struct screen *sc = screens_top(&co->st);
	const struct group_partition *worst =
		view_item(sc->view, screen_key(sc), &it) ? it.of : NULL;

	if (worst && worst->is_stuck)
		open_page(co, is_skipping);
	else
		console_say(
			co, false, "Choose a partition, then press %c.", is_skipping ? 'x' : 'v');
}

/* Also cancels a skip, and asks for the isolation level again. */
static void fetch_again(struct console *co)
{
	const struct peek *pk = co->peek;

	fetch(co,
		&(struct peek){ pk->group, pk->topic, pk->partition, pk->offset,
			.wants_contents = !co->opt->policy.forbids_peek });
}

/* ---- the isolation level ---- */

static bool take_isolation(struct console *co, const char *text, struct err *err)
{
	co->peek->is_isolation_chosen = console_parse_isolation(text, &co->peek->isolation, err);
	return co->peek->is_isolation_chosen;
}

static bool needs_isolation(const struct console *co)
{
	return !co->peek->is_isolation_chosen && peek_isolation_text(co->peek, co->ar);
}

/* ---- the skip ---- */

/* Else the check explains why not, and nobody stops consumers in vain. */
static bool can_ever_skip(const struct console *co, const struct consumer_group *gr)
{
	const struct policy *policy = &co->opt->policy;

	return gr && gr->type != GROUP_SHARE && policy->operate &&
		!policy_expects_other_cluster(policy, session_cluster(co->ss)->cluster_id);
}

static void continue_skip(struct console *co)
{
	struct peek *pk = co->peek;
	const struct consumer_group *gr =
		traffic_group(session_cluster(co->ss)->traffic, pk->group);

	if (needs_isolation(co)) { /* the question was cancelled */
		pk->is_skipping = false;
	} else if (peek_next(pk, pk->isolation).kind != NEXT_RECORD) {
		pk->is_skipping = false;
		console_say(co, true,
			"kafops sees no next record to skip. To set an offset, press q, then o.");
	} else if (!can_ever_skip(co, gr) || (gr->is_current && gr->n_members == 0)) {
		pk->is_skipping = false;
		screens_pop(&co->st, session_now(co->ss));
		console_skip(co, pk);
	}
}

const char *console_skip_obstacle(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	struct item it;

	if (session_replay(co->ss).is_replay && !co->opt->operate) /* else it is practice */
		return "A recording has no records.";
	if (sc->type == &group_page && !view_item(sc->view, screen_key(sc), &it))
		return "No partition is under the cursor.";
	return NULL;
}

const char *console_peek_obstacle(const struct console *co)
{
	if (is_on_view(co))
		return console_replay_obstacle(co);
	return console_skip_obstacle(co);
}

void console_peek(struct console *co, bool is_skipping)
{
	if (screens_top(&co->st)->type == &group_list)
		open_from_list(co, is_skipping);
	else if (!is_on_view(co))
		open_page(co, is_skipping);
	else if (is_skipping)
		co->peek->is_skipping = co->peek->is_new = true;
	else
		fetch_again(co);
}

bool console_peek_has_arrived(const struct console *co)
{
	return is_on_view(co) && co->peek->is_new && !co->peek->is_fetching &&
		co->pr.kind == PROMPT_NONE;
}

void console_peek_update(struct console *co)
{
	struct peek *pk = co->peek;

	if (pk && !is_open(co)) {
		co->world.facts.peek = co->peek = NULL;
		session_peek_end(co->ss);
	}
	if (!is_on_view(co) || pk->is_fetching || co->pr.kind != PROMPT_NONE)
		return;
	if (pk->is_new && needs_isolation(co))
		console_ask_isolation(co, take_isolation);
	else if (pk->is_skipping)
		continue_skip(co);
	pk->is_new = false;
}
