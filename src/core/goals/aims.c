/* SPDX-License-Identifier: Apache-2.0 */
/* Sets the score for replicas: the fair shares of the nodes, log dirs and large topics. */
#include "aims.h"

#include "base/minmax.h"

/* Even an empty replica is a move, and a new preferred leader costs the clients a retry. */
static const double MOVE_PRICE = 0.1;
static const double LEADER_PRICE = 0.02;
/* A node that is just outside its band is still uneven. That counts as this part of a share. */
static const double STEP_PER_SHARE = 0.002;
/* The unit of a leader, while replicas are placed. */
static const double LEADER_UNIT = 0.5;
static const double ALMOST_ONE = 0.999; /* rounds up, in spite of rounding errors */
/* Gives a selected topic about the slope that the bytes have in a plain balance. */
static const double SELECTED_URGENCY = 10;

struct aims {
	struct score *sc;
	const struct placement *pm;
	struct share_node *nodes;
	struct shares *shares;
	double *ideals;    /* the last division, for each node */
	double per_weight; /* the unit of a weight */
	int n_sharing;     /* the nodes that take part */
};

enum amount { BY_WEIGHT, BY_COUNT, BY_COUNT_IF_EMPTY, BY_COUNT_IF_LARGE };

/* The rows for a topic's partitions with and without data; NULL: none. */
struct topic_rows {
	struct score_row *filled, *empty;
};

static int64_t amount_of(const struct part *part, enum amount by)
{
	switch (by) {
	case BY_WEIGHT:
		return part->weight;
	case BY_COUNT_IF_EMPTY:
		return part->bytes == 0;
	case BY_COUNT_IF_LARGE:
		return part->is_of_large_topic;
	default:
		return 1;
	}
}

/* ---- shares ---- */

static void describe_nodes(struct aims *am)
{
	const struct placement *pm = am->pm;
	int64_t all_weight = 0;
	int64_t shared_weight = 0;
	int64_t n_replicas = 0;

	for (int i = 0; i < pm->n_nodes; i++) {
		const struct node *node = &pm->nodes[i];

		am->nodes[i] = placement_share_node(pm, i);
		am->nodes[i].takes_part = am->sc->is_balance ? node->is_up : node->is_open;
		am->n_sharing += am->nodes[i].takes_part;
		shared_weight += am->nodes[i].takes_part ? node->load : 0;
	}
	for (const struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		all_weight += part->weight * part->n;
		n_replicas += part->n;
		for (int i = 0; i < part->n; i++)
			shared_weight += part->replicas[i].node == NOWHERE ? part->weight : 0;
	}
	am->per_weight = (double)MAX(n_replicas, 1) / (double)MAX(all_weight, 1);
	int64_t bytes = pm->counts_replicas ? 0 : shared_weight;

	if (pm->has_dirs_as_nodes)
		shares_fit_dirs(am->nodes, pm->n_nodes, bytes);
	else
		shares_fit_brokers(am->nodes, pm->n_nodes, bytes, pm->tolerance);
}

static void add_to_shares(struct shares *sh, struct parts parts, enum amount by, bool is_balance)
{
	int list[REPLICAS_MAX];

	for (const struct part *part = parts.first; part < parts.end; part++) {
		for (int i = 0; i < part->n; i++) {
			int node = part->replicas[i].node;

			list[i] = node == NOWHERE ? SHARE_UNPLACED : node;
		}
		shares_add(sh, amount_of(part, by), list, part->n, is_balance);
	}
}

/* Adds a row for the replicas of these partitions, with the bands of the measure `limit`. */
static struct score_row *add_row(struct aims *am, enum measure measure, struct parts parts,
	enum amount by, enum measure limit)
{
	const struct placement *pm = am->pm;
	double unit = by == BY_WEIGHT ? am->per_weight : 1;
	struct score_row *row = score_add_row(am->sc, measure, pm->n_nodes, unit);

	row->sums_weights = by == BY_WEIGHT;
	for (const struct part *part = parts.first; part < parts.end; part++)
		for (int i = 0; i < part->n; i++)
			if (part->replicas[i].node != NOWHERE)
				row->v[part->replicas[i].node].value += amount_of(part, by);
	shares_clear(am->shares);
	add_to_shares(am->shares, parts, by, am->sc->is_balance);
	for (int node = 0; measure == MEASURE_BYTES && node < pm->n_nodes; node++) {
		row->v[node].value += pm->nodes[node].other_load;
		shares_add(am->shares, pm->nodes[node].other_load, &node, 1, am->sc->is_balance);
	}
	shares_divide(am->shares, am->ideals);
	score_aim_row(am->sc, row, am->nodes, am->ideals, limit);
	return row;
}

/* A copy that takes a leader's place may have to lead, so its node should need leaders. */
static struct score_row *add_leader_row(struct aims *am, enum measure measure, struct parts parts)
{
	struct score_row *row = score_add_row(am->sc, measure, am->pm->n_nodes, LEADER_UNIT);
	int64_t total = 0;

	for (const struct part *part = parts.first; part < parts.end; part++) {
		int node = part->replicas[0].node;

		total += node == NOWHERE || am->nodes[node].takes_part;
		if (node != NOWHERE)
			row->v[node].value++;
	}
	shares_divide_evenly(am->nodes, row->n, total, am->ideals);
	score_aim_row(am->sc, row, am->nodes, am->ideals, measure);
	return row;
}

/* ---- the totals ---- */

static double size_of(const struct aims *am, const struct part *part)
{
	return (double)part->weight * am->per_weight + MOVE_PRICE;
}

static double mean_large_size(const struct aims *am)
{
	const struct placement *pm = am->pm;
	double sum = 0;
	int64_t n = 0;

	for (const struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		sum += part->is_of_large_topic ? size_of(am, part) : 0;
		n += part->is_of_large_topic;
	}
	return sum / (double)MAX(n, 1);
}

static void aim_at_bytes(struct aims *am)
{
	struct score_row *row =
		add_row(am, MEASURE_BYTES, placement_parts(am->pm), BY_WEIGHT, MEASURE_BYTES);

	row->step = row_mean_ideal(row) * STEP_PER_SHARE;
	for (int i = 0; i < row->n; i++) {
		int64_t share = (int64_t)am->ideals[i] + 1;

		/* The tolerance is no reason to fill a small disk further. */
		if (am->nodes[i].is_stopped && row->v[i].value <= share)
			row->v[i].band.high = share;
		/* Only a balance must fill a light node. Otherwise the pull is enough. */
		if (!am->sc->is_balance)
			row->v[i].band.low = 0;
	}
	am->sc->of[MEASURE_BYTES] = row;
}

static void aim_at_totals(struct aims *am)
{
	struct score *sc = am->sc;
	struct parts all = placement_parts(am->pm);

	aim_at_bytes(am);
	if (!am->pm->counts_replicas)
		sc->of[MEASURE_REPLICAS] =
			add_row(am, MEASURE_REPLICAS, all, BY_COUNT, MEASURE_REPLICAS);
	if (am->pm->has_dirs_as_nodes) {
		sc->of[MEASURE_TOPIC] =
			add_row(am, MEASURE_TOPIC, all, BY_COUNT_IF_LARGE, MEASURE_TOPIC);
		sc->of[MEASURE_TOPIC]->unit = mean_large_size(am);
	} else if (!sc->is_balance) {
		sc->of[MEASURE_LEADERS] = add_leader_row(am, MEASURE_LEADERS, all);
		row_release(sc->of[MEASURE_LEADERS]);
	}
}

/* ---- the log dirs of brokers ---- */

/* Gives each disk its part of the node's share. */
static void divide_among_disks(const struct node *node, double share, struct score_row *row)
{
	struct share_node *dirs = mem_array((size_t)node->n_disks, sizeof(*dirs));
	double *ideals = mem_array((size_t)node->n_disks, sizeof(*ideals));

	for (int d = 0; d < node->n_disks; d++)
		dirs[d] = (struct share_node){
			.rack = d, .takes_part = true, .disks = node->disks[d].volume
		};
	shares_fit_dirs(dirs, node->n_disks, (int64_t)share);
	shares_divide_by_weight(dirs, node->n_disks, share, ideals);
	for (int d = 0; d < node->n_disks; d++)
		row->v[d].ideal = ideals[d];
	mem_free(&ideals);
	mem_free(&dirs);
}

/* How many times its ideal the fullest log dir has before the plan, without the empty brokers. */
static double worst_dir_before(struct aims *am)
{
	const struct placement *pm = am->pm;
	struct share_node *nodes = mem_array((size_t)pm->n_nodes, sizeof(*nodes));
	double worst = 0;

	for (int i = 0; i < pm->n_nodes; i++) {
		nodes[i] = am->nodes[i];
		nodes[i].takes_part &= pm->nodes[i].stored > 0;
	}
	struct shares *sh = shares_new(nodes, pm->n_nodes);

	add_to_shares(sh, placement_parts(pm), BY_WEIGHT, true);
	shares_divide(sh, am->ideals);
	for (int i = 0; i < pm->n_nodes; i++) {
		const struct score_row *row = am->sc->dirs[i];

		for (int d = 0; row && d < row->n; d++) {
			double part = row->v[d].ideal / am->sc->of[MEASURE_BYTES]->v[i].ideal;
			double ideal = am->ideals[i] * part;

			if (ideal > 0)
				worst = MAX(worst, (double)pm->nodes[i].disks[d].stored / ideal);
		}
	}
	shares_free(&sh);
	mem_free(&nodes);
	return worst;
}

/* A balance of brokers need not repair log dirs, but the fullest must shrink with its share. */
static void aim_at_dirs(struct aims *am)
{
	const struct placement *pm = am->pm;
	struct score *sc = am->sc;

	sc->dirs = arena_alloc(sc->ar, (size_t)pm->n_nodes * sizeof(*sc->dirs));
	for (int i = 0; i < pm->n_nodes; i++) {
		const struct node *node = &pm->nodes[i];
		double share = sc->of[MEASURE_BYTES]->v[i].ideal;

		if (node->n_disks == 1 || share == 0)
			continue;
		sc->dirs[i] = score_add_row(sc, MEASURE_DIR_BYTES, node->n_disks, am->per_weight);
		divide_among_disks(node, share, sc->dirs[i]);
	}
	double worst = worst_dir_before(am);

	for (int i = 0; i < pm->n_nodes; i++)
		for (int d = 0; sc->dirs[i] && d < sc->dirs[i]->n; d++) {
			struct score_tally *tally = &sc->dirs[i]->v[d];
			int64_t limit = measure_limit_after(
				MEASURE_DIR_BYTES, tally->ideal, pm->tolerance, worst);

			tally->value = pm->nodes[i].disks[d].bytes;
			tally_aim(tally, tally->ideal, (struct band){ .high = limit });
		}
}

static bool has_several_dirs(const struct placement *pm)
{
	for (int i = 0; i < pm->n_nodes; i++)
		if (pm->nodes[i].n_disks > 1)
			return true;
	return false;
}

/* ---- topics ---- */

static double mean_weight(struct parts topic)
{
	double sum = 0;

	for (const struct part *part = topic.first; part < topic.end; part++)
		sum += (double)part->weight;
	return sum / (double)(topic.end - topic.first);
}

static double mean_size(const struct aims *am, struct parts topic)
{
	return mean_weight(topic) * am->per_weight + MOVE_PRICE;
}

/*
 * Counting is right for a topic without data, or with at most one replica per broker. It is also
 * right for a few partitions of about one size, where bytes would swap replicas for little gain.
 */
static bool is_better_counted(const struct aims *am, struct parts topic)
{
	int64_t least = INT64_MAX;
	int64_t most = 0;
	int64_t n_replicas = 0;
	int64_t n_nodes = MAX(am->n_sharing, 1);

	for (const struct part *part = topic.first; part < topic.end; part++) {
		least = MIN(least, part->bytes);
		most = MAX(most, part->bytes);
		n_replicas += part->n;
	}
	if (am->pm->counts_replicas || most == 0 || n_replicas <= n_nodes)
		return true;
	int64_t rest = n_replicas % n_nodes;
	int64_t slack = n_replicas * am->pm->tolerance / 1000;
	bool are_alike = most - least <= least / 4;

	return are_alike && rest > 0 && MAX(rest, n_nodes - rest) > slack;
}

static bool has_empty_partition(struct parts topic)
{
	for (const struct part *part = topic.first; part < topic.end; part++)
		if (part->bytes == 0)
			return true;
	return false;
}

static struct score_row *add_selected_row(struct aims *am, struct parts topic, enum amount by)
{
	struct score_row *row = add_row(am, MEASURE_TOPIC, topic, by, MEASURE_BYTES);

	row->urgency = SELECTED_URGENCY;
	row->unit = by == BY_COUNT_IF_EMPTY ? MOVE_PRICE : mean_size(am, topic);
	if (by == BY_WEIGHT) {
		/* A small topic is worth its moves too. */
		row->unit /= mean_weight(topic);
		row->step = row_mean_ideal(row) * STEP_PER_SHARE;
	}
	if (by != BY_COUNT_IF_EMPTY)
		row->topic = topic.first->tp;
	return row;
}

/* The tolerance applies to each selected topic. */
static struct topic_rows aim_at_selected_topic(struct aims *am, struct parts topic)
{
	struct topic_rows rows = { 0 };

	if (topic.end - topic.first == 1)
		return rows;
	if (is_better_counted(am, topic)) {
		rows.filled = rows.empty = add_selected_row(am, topic, BY_COUNT);
		return rows;
	}
	rows.filled = add_selected_row(am, topic, BY_WEIGHT);
	if (has_empty_partition(topic))
		rows.empty = add_selected_row(am, topic, BY_COUNT_IF_EMPTY);
	return rows;
}

/*
 * A broker can lead a partition only if it has a replica. So each keeps replicas for its share of
 * the topic's leaders, and gets more if the other brokers can't lead the rest within their limit.
 */
static void keep_replicas_to_lead(
	struct aims *am, struct score_row *row, int64_t n_parts, enum measure limit)
{
	int64_t n_unled = n_parts;
	double all_lacks = 0;

	shares_divide_evenly(am->nodes, row->n, n_parts, am->ideals);
	for (int i = 0; i < row->n; i++) {
		int64_t most = measure_band(limit, am->ideals[i], am->pm->tolerance).high;

		n_unled -= MIN(row->v[i].value, most);
		all_lacks += MAX(am->ideals[i] - (double)row->v[i].value, 0);
	}
	for (int i = 0; i < row->n; i++) {
		struct score_tally *tally = &row->v[i];
		double wanted = (double)tally->value;
		double lack = am->ideals[i] - wanted;
		double enough = MIN(am->ideals[i], tally->ideal);

		if (n_unled > 0 && lack > 0) {
			int64_t more = (int64_t)((double)n_unled * lack / all_lacks + ALMOST_ONE);

			wanted += (double)more;
			n_unled -= more;
			all_lacks -= lack;
		}
		tally->band.low = (int64_t)MIN(wanted, enough);
	}
}

static struct topic_rows aim_at_topic(struct aims *am, struct parts topic)
{
	bool is_large = topic.first->is_of_large_topic;
	bool coordinates = measure_topic_coordinates(topic.first->tp->name);

	if (am->pm->evens_each_topic)
		return aim_at_selected_topic(am, topic);
	if (!is_large && !coordinates)
		return (struct topic_rows){ 0 };
	struct score_row *row = add_row(am, MEASURE_TOPIC, topic, BY_COUNT, MEASURE_TOPIC);
	double size = mean_size(am, topic);

	row->unit = MAX(size, 1);
	if (!is_large || am->pm->has_dirs_as_nodes)
		row_release(row);
	if (am->sc->is_balance && !am->pm->has_dirs_as_nodes)
		keep_replicas_to_lead(am, row, topic.end - topic.first,
			coordinates ? MEASURE_COORDINATORS : MEASURE_TOPIC_LEADERS);
	return (struct topic_rows){ .filled = row, .empty = row };
}

/* ---- pieces ---- */

static bool is_piece(const struct score *sc, const struct replica *re)
{
	if (re->part->is_fixed)
		return false;
	if (!sc->is_balance)
		return re->node == NOWHERE;
	return !re->part->keeps_nodes && sc->pm->nodes[re->home].is_up;
}

static void add_piece(struct aims *am, struct replica *re)
{
	double size = size_of(am, re->part);
	bool leads = replica_leads(re) && !am->pm->has_dirs_as_nodes;

	score_add_piece(am->sc,
		(struct score_piece){ .part = re->part,
			.re = re,
			.at = replica_spot(re),
			.home = am->sc->is_balance ? re->home : NOWHERE,
			.price = size + (leads ? LEADER_PRICE : 0),
			.size = size });
}

static void add_topic(struct aims *am, struct parts topic)
{
	struct score *sc = am->sc;
	size_t first = sc->n_pieces;

	for (struct part *part = topic.first; part < topic.end; part++)
		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			if (is_piece(sc, re))
				add_piece(am, re);
	if (sc->n_pieces == first)
		return;
	struct topic_rows rows = aim_at_topic(am, topic);
	struct score_row *leaders = NULL;

	if (sc->of[MEASURE_LEADERS] && measure_topic_coordinates(topic.first->tp->name) &&
		!am->pm->evens_each_topic)
		leaders = add_leader_row(am, MEASURE_COORDINATORS, topic);
	for (struct score_piece *piece = sc->pieces + first; piece < sc->pieces + sc->n_pieces;
		piece++) {
		piece->topic = piece->part->bytes > 0 ? rows.filled : rows.empty;
		if (leaders && replica_leads(piece->re))
			piece->topic = leaders;
	}
}

void aims_init_score(struct score *sc, struct placement *pm, bool is_balance)
{
	struct aims am = { .sc = sc, .pm = pm };

	score_init(sc, pm, ROLE_REPLICA, is_balance);
	am.nodes = mem_array((size_t)pm->n_nodes + 1, sizeof(*am.nodes));
	am.ideals = mem_array((size_t)pm->n_nodes + 1, sizeof(*am.ideals));
	describe_nodes(&am);
	am.shares = shares_new(am.nodes, pm->n_nodes);
	aim_at_totals(&am);
	if (is_balance && !pm->counts_replicas && has_several_dirs(pm))
		aim_at_dirs(&am);
	for (struct parts topic = { 0 }; placement_next_topic(pm, &topic);)
		add_topic(&am, topic);
	shares_free(&am.shares);
	mem_free(&am.ideals);
	mem_free(&am.nodes);
}
