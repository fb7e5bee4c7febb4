/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps each true state of the cluster with its time, and says which of them a cache shows. */
#include <assert.h>
#include <stdarg.h>

#include "base/minmax.h"
#include "evidence.h"

enum { SHORT_NAMES = 12, TICK_MS = 500, MOST_USUAL_LAG_MS = 40 };

unsigned replicas_of(const struct true_partition *partition)
{
	unsigned replicas = 0;

	for (int i = 0; i < partition->n_replicas; i++)
		replicas |= bit(partition->replicas[i]);
	return replicas;
}

bool has_outage(const struct true_cluster *cluster, const struct true_state *state, int topic,
	int number, enum outage outage)
{
	const struct true_partition *partition =
		&state->partitions[cluster->topics[topic].first + number];
	unsigned isr = partition->isr & ~state->down;

	if (!state->has_topic[topic])
		return false;
	switch (outage) {
	case OUTAGE_OFFLINE:
		return isr == 0;
	case OUTAGE_UNDER_MIN:
		return __builtin_popcount(isr) < cluster->topics[topic].min_isr;
	case OUTAGE_UNDER:
		return replicas_of(partition) & ~bit(partition->adding) & ~isr;
	default:
		return partition->adding != NOBODY;
	}
}

static void derive(const struct true_cluster *cluster, struct true_state *state)
{
	bool is_stuck = state->controller_hangs || state->controller_loads;

	state->down = state->dead | state->unregistered;
	state->silent = state->down | state->paused | state->unreachable;
	if (is_stuck && !cluster->is_kraft)
		state->silent |= bit(state->controller);
	state->lacks_controller =
		is_stuck || (!cluster->is_kraft && (state->silent & bit(state->controller)));
	state->out_of_sync = state->needed = 0;
	state->has_move = false;
	for (int t = 0; t < cluster->n_topics; t++) {
		const struct true_topic *topic = &cluster->topics[t];

		for (int p = 0; state->has_topic[t] && p < topic->n_partitions; p++) {
			const struct true_partition *part = &state->partitions[topic->first + p];
			unsigned isr = part->isr & ~state->down;

			state->out_of_sync |= replicas_of(part) & ~bit(part->adding) & ~isr;
			state->has_move |= part->adding != NOBODY;
			if (__builtin_popcount(isr) <= topic->min_isr)
				state->needed |= isr;
		}
	}
}

bool state_is_healthy(const struct true_state *state)
{
	return !state->down && !state->out_of_sync && !state->controller_hangs &&
		!state->controller_loads;
}

bool state_is_calm(const struct true_state *state)
{
	bool has_old_cache = state->frozen || state->lagging;

	return state_is_healthy(state) && !state->silent && !has_old_cache && !state->is_suspended;
}

/* ---- the caches ---- */

int64_t offset_at(const struct true_state *state, int64_t time)
{
	if (state->controller_hangs)
		return state->offset;
	return state->offset + time / TICK_MS - state->since / TICK_MS;
}

/* No cache goes back. */
static void advance_cache(struct history *history, int broker)
{
	struct true_cluster *cluster = &history->cluster;
	const struct true_state *state = true_now(cluster);

	assert(broker != NOBODY);
	int64_t lag = state->lagging & bit(broker) ? cluster->lag : cluster->usual_lag[broker];

	if (!((state->frozen | state->cut_off) & bit(broker)))
		cluster->cached_until[broker] =
			MAX(cluster->cached_until[broker], history->sim->now - lag);
}

const struct true_state *cached_state(struct history *history, int broker, int64_t *offset)
{
	const struct true_state *state = true_now(&history->cluster);

	advance_cache(history, broker);
	while (state->since > history->cluster.cached_until[broker])
		state--;
	*offset = offset_at(state, history->cluster.cached_until[broker]);
	return state;
}

/* ---- changes ---- */

struct true_state *change_begin(struct history *history)
{
	struct true_cluster *cluster = &history->cluster;
	struct true_state *last = true_now(cluster);

	assert(cluster->n_states < MOST_STATES);
	task_sleep(1);
	for (int broker = 0; broker < cluster->n_brokers; broker++)
		advance_cache(history, broker);
	last[1] = last[0];
	return &last[1];
}

static bool has_same_records(const struct true_state *a, const struct true_state *b)
{
	return a->unregistered == b->unregistered &&
		memcmp(a->has_topic, b->has_topic, sizeof(a->has_topic)) == 0 &&
		memcmp(a->partitions, b->partitions, sizeof(a->partitions)) == 0;
}

void change_end(struct history *history, const char *format, ...)
{
	struct true_cluster *cluster = &history->cluster;
	struct true_state *last = true_now(cluster), *next = last + 1;
	SCOPED_STRBUF(text);
	va_list arguments;

	last->until = next->since = history->sim->now;
	next->offset = offset_at(last, next->since) + !has_same_records(last, next);
	derive(cluster, next);
	if (!cluster->is_kraft && next->controller != last->controller)
		last->lacks_controller |= (next->unregistered & bit(last->controller)) != 0;
	cluster->n_states++;
	network_follow();
	va_start(arguments, format);
	strbuf_vprintf(&text, format, arguments);
	va_end(arguments);
	sim_say(history->sim, "%s", text.s);
}

/* ---- the first state ---- */

static void add_partition(struct history *history, int factor)
{
	struct true_cluster *cluster = &history->cluster;
	struct true_partition *partition = &cluster->states[0].partitions[cluster->n_partitions++];

	while (partition->n_replicas < factor) {
		int broker = (int)draw(&history->random, 0, cluster->n_brokers - 1);

		if (!(replicas_of(partition) & bit(broker)))
			partition->replicas[partition->n_replicas++] = (int8_t)broker;
	}
	partition->isr = (uint8_t)replicas_of(partition);
	partition->leader = partition->replicas[0];
	partition->adding = partition->removing = NOBODY;
}

static char *add_topic(struct history *history, int n_partitions, int factor, int min_isr)
{
	struct true_cluster *cluster = &history->cluster;
	struct true_topic *topic = &cluster->topics[cluster->n_topics];

	cluster->states[0].has_topic[cluster->n_topics++] = true;
	topic->first = cluster->n_partitions;
	topic->n_partitions = n_partitions;
	topic->min_isr = min_isr;
	for (int i = 0; i < n_partitions; i++)
		add_partition(history, factor);
	return topic->name;
}

/* The names are sorted. The last topic doesn't exist yet. */
void cluster_begin(struct history *history, int n_long_names)
{
	static const int sizes[] = { 3, 4, 4, 6 };
	struct true_cluster *cluster = &history->cluster;
	struct true_state *first = &cluster->states[0];
	size_t room = sizeof(cluster->topics[0].name);

	cluster->n_brokers = sizes[draw(&history->random, 0, 3)];
	cluster->first_id = draw(&history->random, 0, 1) ? 1 : 1001;
	for (int i = 0; i < n_long_names; i++)
		str_printf(add_topic(history, 1, 3, 1), room, "payloads-%03d-%0227d", i, 0);
	for (int i = 0; i <= SHORT_NAMES; i++) {
		int factor = draw(&history->random, 0, 2) ? 3 : 2;
		int n_partitions = (int)draw(&history->random, 1, 4);

		str_printf(add_topic(history, n_partitions, factor, factor - 1), room,
			"payments-fraud-detection-%02d-prod-changelog", i);
	}
	for (int broker = 0; broker < cluster->n_brokers; broker++)
		cluster->usual_lag[broker] = draw(&history->random, 0, MOST_USUAL_LAG_MS);
	first->has_topic[cluster->n_topics - 1] = false;
	first->controller = (int)draw(&history->random, 0, cluster->n_brokers - 1);
	first->until = NEVER;
	first->offset = 100;
	derive(cluster, first);
	cluster->n_states = 1;
}
