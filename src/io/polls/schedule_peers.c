/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Chooses the two brokers that confirm the source's Metadata, and counts their answers. They report
 * their list of brokers, the controller and a sample of the topics.
 */
#include "schedule_parts.h"

/* A verdict waits for the source's next answer. The first round has its own comparison. */
static bool has_open_question(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	return source->is_settled && !sched->once && source->asked.ms < sched->question.ms;
}

/* The controller, and brokers with distant ids, which are less likely to share a rack. */
static void choose_peers(struct schedule *sched)
{
	struct source_check *source = &sched->source;
	int32_t lowest = BROKER_NONE, highest = BROKER_NONE, controller = BROKER_NONE;
	/* The controller's peers can answer while it becomes the source. */
	bool is_switching = source->next != BROKER_NONE && source->next == source->controller;
	const struct polled_broker *named = target_find(sched, source->controller);
	/* Rule S2. If the controller will answer a question, it can't be its own peer. */
	bool takes_over = has_open_question(sched) && source->next == BROKER_NONE &&
		can_answer(named) && target_is_trusted_controller(sched, named);
	int32_t next = is_switching || takes_over ? source->controller : source->id;

	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (!can_answer(br) || br->useless_as_peer.ms || br->id == next)
			continue;
		if (br->id == source->controller) {
			controller = br->id;
			continue;
		}
		if (lowest == BROKER_NONE || br->id < lowest)
			lowest = br->id;
		if (br->id > highest)
			highest = br->id;
	}
	source->peers[0] = controller != BROKER_NONE ? controller : lowest;
	source->peers[1] = highest != source->peers[0] ? highest : BROKER_NONE;
}

bool source_has_peer(const struct schedule *sched, int32_t id)
{
	const struct source_check *source = &sched->source;

	return source->since.ms && (id == source->peers[0] || id == source->peers[1]);
}

bool source_queries(const struct schedule *sched, const struct polled_broker *br)
{
	if (is_bootstrap(br))
		return br->is_unlisted;
	return !sched->kraft.is_on && source_has_peer(sched, br->id);
}

mono_ms source_awaits_peers_until(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;
	mono_ms until = { 0 };

	if (sched->kraft.is_on || !has_open_question(sched))
		return until;
	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br = target_find(sched, source->peers[i]);

		if (!br ||
			(br->compared.ms >= sched->question.ms && !sample_owes_whole(source, br)))
			continue;
		/* Rule S18. */
		if (br->differs_since.ms && br->compared.ms >= source->questioned.ms)
			continue; /* a series of questions would hold the news back for ever */
		dur_ms wait = CONFIRM_WAIT_MS + 2 * br->slots[POLL_PEER_METADATA].took;

		if (sample_owes_whole(source, br))
			wait += 2 * sched->metadata->took;
		until = mono_latest(until, (mono_ms){ sched->question.ms + wait });
	}
	return until;
}

/* ---- what the peers have confirmed ---- */

/* The first Metadata arrives before the schedule gets its brokers. */
static bool has_listed_broker(const struct schedule *sched)
{
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (!is_bootstrap(sched->brokers[i]))
			return true;
	return false;
}

/* What the last answers of the peers say about the source. */
struct peer_tally {
	int n_answers, n_worse;
	bool is_open;       /* a peer owes its answer, or has a newer cache */
	mono_ms as_of;      /* of the oldest answer */
	int32_t controller; /* as in struct confirmation */
	int32_t worse_peer;
};

static struct peer_tally tally_peers(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;
	struct peer_tally tally = { .controller = BROKER_NONE };
	int n_named = 0;

	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br = target_find(sched, source->peers[i]);

		if (!br || br->slots[POLL_PEER_METADATA].is_refused)
			continue;
		tally.is_open |= !br->compared.ms || sample_owes_whole(source, br);
		if (!br->compared.ms)
			continue;
		bool differs = br->view.digest != source->view.digest;
		bool is_older = differs && view_is_newer(&source->view, &br->view);

		tally.is_open |= differs && view_is_newer(&br->view, &source->view);
		tally.as_of = mono_earliest(tally.as_of, br->compared);
		tally.n_answers++;
		if (is_older)
			continue;
		if (br->view.n_lagging > source->view.n_lagging) {
			tally.n_worse++;
			tally.worse_peer = br->id;
		}
		if (n_named++ == 0)
			tally.controller = br->view.controller;
		else if (br->view.controller != tally.controller)
			tally.controller = BROKER_NONE;
	}
	return tally;
}

/* Rules V11 and V12. */
static void note_confirmed(struct schedule *sched, const struct peer_tally *tally)
{
	struct source_check *source = &sched->source;

	if (tally->is_open)
		return;
	if (tally->n_answers == 0 && has_listed_broker(sched))
		source->confirmed = source->asked;
	else if (tally->n_worse < tally->n_answers) /* one old cache must not hold a verdict back */
		source->confirmed = mono_latest(source->confirmed, tally->as_of);
}

void peers_update(struct schedule *sched)
{
	choose_peers(sched);
	if (sched->kraft.is_on)
		return;
	struct peer_tally tally = tally_peers(sched);

	note_confirmed(sched, &tally);
}

struct confirmation schedule_confirmation(struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	if (!source->since.ms)
		return (struct confirmation){ 0 };
	if (sched->kraft.is_on)
		return (struct confirmation){ .is_required = kraft_needs_confirmation(sched),
			.as_of = source->confirmed };
	choose_peers(sched);
	struct peer_tally tally = tally_peers(sched);

	note_confirmed(sched, &tally);
	return (struct confirmation){ .is_required = true,
		.is_source_changing = source_has_next(sched),
		.is_contradicted = tally.n_worse > 0,
		.contradicted_by = tally.worse_peer,
		.as_of = source->confirmed,
		.controller = tally.controller,
		.controller_as_of = tally.as_of };
}
