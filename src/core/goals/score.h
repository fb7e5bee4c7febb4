/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The score of a layout, which the search lowers. It is the price of the changes, plus a cost for
 * each sum that is outside its band, plus a slight pull of each sum towards its ideal. The pull is
 * too weak to pay for a change, so it only chooses among changes of about the same price.
 */
#ifndef CORE_GOALS_SCORE_H
#define CORE_GOALS_SCORE_H

#include "core/reassign/measures.h"
#include "placement.h"

/* What the pieces of a score are. A successor is the second replica of a list. */
enum role { ROLE_REPLICA, ROLE_LEADER, ROLE_SUCCESSOR };

/* One sum, such as the bytes on a node. */
struct score_tally {
	int64_t value;
	struct band band;
	double ideal;
	double per_ideal; /* 0: the sum doesn't count */
};

/* The tallies of one measure: one for each node, unless `struct score` says otherwise. */
struct score_row {
	enum measure measure;
	struct score_tally *v;
	int n;
	bool sums_weights; /* of a topic's row; or else it counts pieces */
	double unit;       /* the price of changes that shift a value by 1 */
	double urgency;    /* multiplies the cost outside the band */
	double step;       /* a value outside its band counts as this much further out */
	int64_t margin;    /* inside each end of the band, which a value avoids if that is cheap */
	const struct topic *topic; /* of a selected topic's first row */
	struct score_row *next;
};

/* What the search moves from node to node. */
struct score_piece {
	struct part *part;
	struct replica *re;      /* only for ROLE_REPLICA */
	struct score_row *topic; /* NULL: its topic has no row */
	struct spot at;
	struct spot start; /* before the search */
	int home;          /* where it costs nothing; may be NOWHERE */
	double price;      /* of being on another node */
	double size;       /* in the units of the score */
	bool is_away;      /* the search has listed it as moved */
};

struct score {
	struct placement *pm;
	struct arena *ar;
	enum role role;
	bool is_balance; /* no piece has to move; otherwise each has lost its place */
	bool lacks_room; /* a full disk has refused a piece */
	struct score_piece *pieces;
	size_t n_pieces, cap_pieces;
	struct score_row *rows;
	/*
	 * The rows that aren't of one topic; may be NULL. MEASURE_COPIED and MEASURE_MOVES have one
	 * tally, and MEASURE_FAILOVER has one for each pair of leader and successor.
	 */
	struct score_row *of[MEASURES];
	struct score_row **dirs; /* NULL, or for each node a row with a tally for each disk */
	unsigned insisted;       /* a bit for each measure that comes first at full pressure */
	double pull;             /* weaker in wider bands, so that it never pays for a change */
	double slopes[MEASURES]; /* the cost of one unit outside the band */
};

/* Rules come before any score: a place for each replica, rack spread, and known disks. */
struct cost {
	int64_t rules;
	double score;
};

void score_init(struct score *sc, struct placement *pm, enum role role, bool is_balance);
void score_fini(struct score *sc);
/* The values of the rows must include the piece already. */
void score_add_piece(struct score *sc, struct score_piece piece);
/* Its tallies don't count until they have an aim. */
struct score_row *score_add_row(struct score *sc, enum measure measure, int n, double unit);
void tally_aim(struct score_tally *tally, double ideal, struct band band);
/* Aims at the ideal of each node that takes part, with the bands of the measure `limit`. */
void score_aim_row(const struct score *sc, struct score_row *row, const struct share_node *nodes,
	const double *ideals, enum measure limit);
/* Removes the row's bands, so that it only pulls. */
void row_release(struct score_row *row);
/* The row's values may stay as they are, but get no worse. */
void row_hold(struct score_row *row);
double row_mean_ideal(const struct score_row *row);
/* How far its values are outside their bands, in the units of the score. */
double row_distance(const struct score_row *row);

/* At full pressure, this measure comes before the others. */
void score_insist(struct score *sc, enum measure measure);
/* From 0 to 1. The slopes rise with it, so that the cheapest changes are made first. */
void score_press(struct score *sc, double pressure);
/* For a piece that is NOWHERE. The result is NOWHERE if the piece may not go to the node. */
struct spot score_find_spot(struct score *sc, const struct score_piece *piece, int node);
/* What a piece that is NOWHERE would cost at the spot, which may be NOWHERE too. */
struct cost score_cost(const struct score *sc, const struct score_piece *piece, struct spot at);
/* Checks no rule. */
void score_put(struct score *sc, struct score_piece *piece, struct spot to);
/* Returns each piece to its start. */
void score_undo(struct score *sc);
struct cost score_total(const struct score *sc);
/* For a piece that is NOWHERE: the measure that most prefers `own` to `rival`; or MEASURES. */
enum measure score_reason(const struct score *sc, const struct score_piece *piece, struct spot own,
	struct spot rival);

/* How far the measure's values are outside their bands, in the units of the score. */
double score_distance(const struct score *sc, enum measure measure);
/* How many measures have a value outside its band. */
int score_count_uneven(const struct score *sc);
struct uneven_topics score_uneven_topics(const struct score *sc);

/* search.c: moves the pieces until the score is low. It counts steps, not time. */
void search_lower_score(struct score *sc);
/* One pass without chance: the smallest pieces leave the nodes with too many of their topic. */
void search_shed_surplus(struct score *sc);

static inline bool cost_is_less(struct cost a, struct cost b)
{
	return a.rules != b.rules ? a.rules < b.rules : a.score < b.score;
}

static inline struct cost cost_plus(struct cost a, struct cost b)
{
	return (struct cost){ .rules = a.rules + b.rules, .score = a.score + b.score };
}

#endif
