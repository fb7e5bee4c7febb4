/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sets the scores for the order of the lists: first for the preferred leaders, and then for their
 * successors. The unit of both scores is the price of one new preferred leader.
 */
#include "base/minmax.h"
#include "optimise.h"
#include "score.h"

/* The price of a new leader grows with its partition, which has more clients. */
static const double PRICE_PER_SIZE = 0.15;
/* In addition, for a partition that the plan wouldn't have otherwise. */
static const double ENTRY_PRICE = 0.3;
static const double SUCCESSOR_PRICE = 0.5;
/* Decides a tie if the preferred leader changes anyway. */
static const double TIE_PRICE = 0.002;
/* If the limits are out of reach, new leaders must remove this part of the distance. */
static const double LEAST_GAIN = 0.05;
/* Logs grow during the run, so the led bytes avoid this part of a share at the limit. */
static const double LED_MARGIN = 0.01;
/* A selected topic comes before the totals. */
static const double SELECTED_URGENCY = 20;

struct leading {
	struct score sc;
	struct placement *pm;
	struct share_node *nodes;
	double *ideals;
	double per_byte; /* 1 for a partition of the mean size; 0: sizes are unknown */
};

static bool is_placed(const struct part *part)
{
	for (int i = 0; i < part->n; i++)
		if (part->replicas[i].node == NOWHERE)
			return false;
	return true;
}

/* A leader on a broker that takes no part stays, and doesn't count for the mean. */
static bool takes_part(const struct placement *pm, const struct part *part)
{
	return is_placed(part) && pm->nodes[part->replicas[0].node].is_up;
}

static void leading_init(struct leading *ld, struct placement *pm, enum role role, bool is_balance)
{
	size_t n = (size_t)pm->n_nodes + 1;
	double all_bytes = 0;
	int64_t stored = 0;

	*ld = (struct leading){ .pm = pm };
	score_init(&ld->sc, pm, role, is_balance);
	ld->nodes = arena_alloc(ld->sc.ar, n * sizeof(*ld->nodes));
	ld->ideals = arena_alloc(ld->sc.ar, n * sizeof(*ld->ideals));
	for (int i = 0; i < pm->n_nodes; i++) {
		ld->nodes[i] = placement_share_node(pm, i);
		stored += pm->nodes[i].is_up && !pm->counts_replicas ? pm->nodes[i].load : 0;
	}
	shares_fit_brokers(ld->nodes, pm->n_nodes, stored, pm->tolerance);
	for (const struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		all_bytes += (double)part->bytes;
	if (!pm->counts_replicas && all_bytes > 0)
		ld->per_byte = (double)pm->n_parts / all_bytes;
}

static double size_of(const struct leading *ld, const struct part *part)
{
	return 1 + PRICE_PER_SIZE * (double)part->bytes * ld->per_byte;
}

/* ---- the rows of the leaders ---- */

/* Adds a row for the leaders of these partitions, with the bands of the measure `limit`. */
static struct score_row *add_row(
	struct leading *ld, enum measure measure, struct parts parts, enum measure limit)
{
	const struct placement *pm = ld->pm;
	struct score_row *row = score_add_row(&ld->sc, measure, pm->n_nodes, 1);
	int64_t total = 0;

	for (const struct part *part = parts.first; part < parts.end; part++) {
		int64_t amount = measure == MEASURE_LED ? part->bytes : 1;

		if (!takes_part(pm, part))
			continue;
		row->v[part->replicas[0].node].value += amount;
		total += amount;
	}
	shares_divide_evenly(ld->nodes, pm->n_nodes, total, ld->ideals);
	score_aim_row(&ld->sc, row, ld->nodes, ld->ideals, limit);
	return row;
}

/* Only the brokers that have the topic count for its mean. */
static struct score_row *aim_at_selected_topic(struct leading *ld, struct parts topic)
{
	const struct placement *pm = ld->pm;

	for (int i = 0; i < pm->n_nodes; i++)
		ld->nodes[i].takes_part = false;
	for (const struct part *part = topic.first; part < topic.end; part++)
		for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			if (re->node != NOWHERE)
				ld->nodes[re->node].takes_part = pm->nodes[re->node].is_up;
	struct score_row *row = add_row(ld, MEASURE_TOPIC_LEADERS, topic, MEASURE_LEADERS);

	row->topic = topic.first->tp;
	row->urgency = SELECTED_URGENCY;
	return row;
}

static struct score_row *aim_at_topic(struct leading *ld, struct parts topic)
{
	bool coordinates = measure_topic_coordinates(topic.first->tp->name);
	enum measure measure = coordinates ? MEASURE_COORDINATORS : MEASURE_TOPIC_LEADERS;
	double size = 0;

	if (ld->pm->evens_each_topic)
		return topic.end - topic.first > 1 ? aim_at_selected_topic(ld, topic) : NULL;
	if (!coordinates && !topic.first->is_of_large_topic)
		return NULL;
	struct score_row *row = add_row(ld, measure, topic, measure);

	for (const struct part *part = topic.first; part < topic.end; part++)
		size += size_of(ld, part);
	row->unit = size / (double)(topic.end - topic.first);
	return row;
}

/* The run takes as long as its busiest broker, so no sender should be busier than a target. */
static void aim_at_senders(struct leading *ld)
{
	const struct placement *pm = ld->pm;
	struct score_row *row = score_add_row(&ld->sc, MEASURE_SENT, pm->n_nodes, ld->per_byte);
	int64_t *received = arena_alloc(ld->sc.ar, (size_t)pm->n_nodes * sizeof(*received));
	int64_t most = 0;

	for (const struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		for (const struct replica *re = part->replicas; re < part->replicas + part->n;
			re++) {
			if (!replica_is_copy(re))
				continue;
			int sender = placement_sender(part, part->replicas[0].node);

			received[re->node] += part->bytes;
			most = MAX(most, received[re->node]);
			if (sender != NOWHERE)
				row->v[sender].value += part->bytes;
		}
	for (int i = 0; i < pm->n_nodes; i++)
		tally_aim(&row->v[i], (double)most,
			measure_band(MEASURE_SENT, (double)most, pm->tolerance));
	ld->sc.of[MEASURE_SENT] = row;
}

/* ---- pieces ---- */

/* Adds a piece for the replica at this place of the list, if another replica could be there. */
static void add_piece(struct leading *ld, struct part *part, int place, double price)
{
	int node = part->replicas[place].node;
	bool has_choice = false;

	for (int i = place; i < part->n; i++) {
		part->replicas[i].can_lead = placement_can_lead(ld->pm, &part->replicas[i]);
		has_choice |= i > place && part->replicas[i].can_lead;
	}
	if (!has_choice)
		return;
	if (!placement_changes(part))
		price += ENTRY_PRICE;
	score_add_piece(&ld->sc,
		(struct score_piece){ .part = part,
			.at = { .node = node, .disk = NOWHERE },
			.home = node,
			.price = price,
			.size = place == 0 ? size_of(ld, part) : 1 });
}

/* A replica that stays is better than a copy, because it can lead at once. */
static double price_of_new_leader(const struct leading *ld, const struct part *part)
{
	if (!replica_is_copy(part->replicas))
		return part->needs_leader ? TIE_PRICE : size_of(ld, part);
	for (int i = 1; i < part->n; i++)
		if (!replica_is_copy(&part->replicas[i]))
			return -TIE_PRICE;
	return TIE_PRICE;
}

static void add_topic(struct leading *ld, struct parts topic)
{
	struct score *sc = &ld->sc;
	size_t n_before = sc->n_pieces;
	bool is_open = false;

	for (struct part *part = topic.first; part < topic.end; part++) {
		bool may_change = !part->is_fixed && (sc->is_balance || part->needs_leader);

		is_open |= may_change;
		if (may_change && takes_part(ld->pm, part))
			add_piece(ld, part, 0, price_of_new_leader(ld, part));
	}
	struct score_row *row = is_open ? aim_at_topic(ld, topic) : NULL;

	for (size_t i = n_before; i < sc->n_pieces; i++)
		sc->pieces[i].topic = row;
}

static void reorder(struct leading *ld, int place)
{
	for (const struct score_piece *piece = ld->sc.pieces;
		piece < ld->sc.pieces + ld->sc.n_pieces; piece++) {
		struct part *part = piece->part;
		int from = place;

		while (part->replicas[from].node != piece->at.node)
			from++;
		if (from != place)
			placement_reorder(ld->pm, part, from, place);
	}
}

static double all_distances(const struct score *sc)
{
	double sum = 0;

	for (enum measure m = 0; m < MEASURES; m++)
		sum += score_distance(sc, m) * sc->slopes[m];
	return sum;
}

static bool changes_anything(const struct placement *pm)
{
	for (const struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		if (placement_changes(part))
			return true;
	return false;
}

/* An order that is even, or that can hardly be improved, is no reason for a plan. */
static void search_order(struct leading *ld, int place)
{
	struct score *sc = &ld->sc;
	bool is_only_reason = sc->is_balance && !changes_anything(ld->pm);
	int n_uneven = score_count_uneven(sc);
	double distance = all_distances(sc);

	if (n_uneven == 0 && (is_only_reason || sc->role == ROLE_SUCCESSOR))
		return;
	search_lower_score(sc);
	bool has_gained = score_count_uneven(sc) < n_uneven ||
		all_distances(sc) < distance * (1 - LEAST_GAIN);

	if (has_gained || !is_only_reason)
		reorder(ld, place);
	else
		score_undo(sc);
}

static void aim_at_led_bytes(struct leading *ld)
{
	struct score_row *row = add_row(ld, MEASURE_LED, placement_parts(ld->pm), MEASURE_LED);

	row->unit = ld->per_byte;
	row->margin = (int64_t)(row_mean_ideal(row) * LED_MARGIN);
	/* Getting inside the band is worth a swap of two leaders, however little is missing. */
	row->step = 2 / ld->per_byte + (double)row->margin;
	if (ld->pm->evens_each_topic)
		row_release(row);
	ld->sc.of[MEASURE_LED] = row;
}

static struct uneven_topics order_leaders(struct placement *pm, bool is_balance)
{
	struct leading ld;

	leading_init(&ld, pm, ROLE_LEADER, is_balance);
	ld.sc.of[MEASURE_LEADERS] =
		add_row(&ld, MEASURE_LEADERS, placement_parts(pm), MEASURE_LEADERS);
	if (ld.per_byte > 0)
		aim_at_led_bytes(&ld);
	if (ld.per_byte > 0 && !is_balance)
		aim_at_senders(&ld);
	for (struct parts topic = { 0 }; placement_next_topic(pm, &topic);)
		add_topic(&ld, topic);
	search_order(&ld, 0);
	struct uneven_topics uneven = score_uneven_topics(&ld.sc);

	score_fini(&ld.sc);
	return uneven;
}

/* ---- successors ---- */

/* After the loss of a broker, each other broker has its own leaders and those that it inherits. */
static void aim_at_failover(struct leading *ld)
{
	const struct placement *pm = ld->pm;
	int n = pm->n_nodes;
	struct score_row *row = score_add_row(&ld->sc, MEASURE_FAILOVER, n * n, 1);
	int64_t total = 0;
	int n_up = 0;

	for (const struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		total += takes_part(pm, part);
		if (takes_part(pm, part) && part->n > 1)
			row->v[part->replicas[0].node * n + part->replicas[1].node].value++;
	}
	for (int i = 0; i < n; i++)
		n_up += pm->nodes[i].is_up;
	shares_divide_evenly(ld->nodes, n, total, ld->ideals);
	for (int heir = 0; heir < n && n_up > 1; heir++) {
		double then = ld->ideals[heir] * n_up / (n_up - 1);
		int64_t limit = measure_band(MEASURE_FAILOVER, then, pm->tolerance).high;
		/* Too many leaders of its own are another measure's fault. */
		int64_t own = MIN(pm->nodes[heir].n_leaders,
			measure_band(MEASURE_LEADERS, ld->ideals[heir], pm->tolerance).high);

		for (int lost = 0; lost < n && pm->nodes[heir].is_up; lost++)
			tally_aim(&row->v[lost * n + heir], then - ld->ideals[heir],
				(struct band){ .high = limit - own });
	}
	ld->sc.of[MEASURE_FAILOVER] = row;
}

static void order_successors(struct placement *pm, bool is_balance)
{
	struct leading ld;

	if (pm->evens_each_topic)
		return;
	leading_init(&ld, pm, ROLE_SUCCESSOR, is_balance);
	aim_at_failover(&ld);
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		bool may_change = !part->is_fixed && (is_balance || placement_changes(part));

		if (may_change && part->n > 2 && takes_part(pm, part))
			add_piece(&ld, part, 1, SUCCESSOR_PRICE);
	}
	search_order(&ld, 1);
	score_fini(&ld.sc);
}

struct uneven_topics balance_leaders(struct placement *pm)
{
	struct uneven_topics uneven = order_leaders(pm, true);

	order_successors(pm, true);
	return uneven;
}

void choose_leaders(struct placement *pm)
{
	order_leaders(pm, false);
	order_successors(pm, false);
}
