/* SPDX-License-Identifier: Apache-2.0 */
/* Writes what stays uneven: the worst case, its cause, and what would help. */
#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"
#include "layout_impl.h"

enum { BROKERS_LISTED = 10 };
enum { OF_THE_RESULT = (1 << MEASURE_SENT) - 1 }; /* the other measures are of the price */

static const char *const measure_names[MEASURES] = {
	[MEASURE_BYTES] = "bytes",
	[MEASURE_REPLICAS] = "replicas",
	[MEASURE_TOPIC] = "replicas of large topics",
	[MEASURE_DIR_BYTES] = "log dirs",
	[MEASURE_LEADERS] = "leaders",
	[MEASURE_LED] = "led bytes",
	[MEASURE_TOPIC_LEADERS] = "leaders of large topics",
	[MEASURE_COORDINATORS] = "coordinators",
	[MEASURE_FAILOVER] = "leaders after the loss of a broker",
	[MEASURE_SENT] = "bytes sent",
	[MEASURE_COPIED] = "bytes copied",
	[MEASURE_MOVES] = "replicas copied",
};

static void put_names(struct strbuf *out, unsigned measures)
{
	const char *separator = "";

	for (enum measure measure = 0; measure < MEASURES; measure++) {
		if (!(measures >> measure & 1))
			continue;
		strbuf_printf(out, "%s%s", separator, measure_names[measure]);
		measures &= ~(1U << measure);
		separator = measures & (measures - 1) ? ", " : " and ";
	}
}

const char *layout_uneven_names(struct plan_layout *lay, struct arena *ar)
{
	SCOPED_STRBUF(text);

	layout_verdict(lay);
	put_names(&text, lay->uneven & OF_THE_RESULT);
	return strbuf_to_arena(&text, ar);
}

static int count_brokers_in_use(const struct plan_layout *lay)
{
	int n = 0;

	for (int i = 0; i < lay->n_nodes; i++) {
		bool has_replicas = lay->nodes[i].sums[LAYOUT_AFTER].load.replicas > 0;

		n += has_replicas || lay->members[LAYOUT_AFTER][i].takes_part;
	}
	return n;
}

const char *layout_even_text(struct plan_layout *lay, struct arena *ar)
{
	struct layout_verdict verdict = layout_verdict(lay);
	int n_members = lay->n_members[LAYOUT_AFTER];
	int n_in_use = count_brokers_in_use(lay);
	const char *text = "even in leaders";

	if (!layout_is_whole_balance(lay) || lay->uneven & OF_THE_RESULT)
		return NULL;
	if (lay->is_balance && verdict.has_sizes)
		text = "even in bytes, replicas and leaders";
	else if (lay->is_balance)
		text = "even in replicas and leaders";
	if (n_members == n_in_use)
		return text;
	return arena_printf(ar, "%s, on %d of %d brokers", text, n_members, n_in_use);
}

static const char *term(const struct plan_layout *lay, const char *option, const char *field)
{
	return plan_term(lay->fa, option, field);
}

/* ---- the case ---- */

static const char *amount_text(enum measure measure, double amount, struct arena *ar)
{
	int64_t whole = (int64_t)(amount + 0.5);
	double fraction = amount - (double)whole;

	if (measure_is_in_bytes(measure))
		return arena_strdup(ar, UNITS_BYTES(whole));
	if (amount < 10 && (fraction > 0.05 || fraction < -0.05))
		return arena_printf(ar, "%.1f", amount);
	return arena_strdup(ar, UNITS_COUNT(whole));
}

/* "has 12 replicas of topic orders" */
static const char *holding_text(const struct layout_gauge *gauge, int64_t value, struct arena *ar)
{
	const char *verb = measure_is_of_leaders(gauge->measure) ? "leads" : "has";
	const char *noun = measure_is_of_leaders(gauge->measure) ? "partition" : "replica";

	if (measure_is_in_bytes(gauge->measure))
		return arena_printf(ar, "%s %s", verb, UNITS_BYTES(value));
	const char *text = arena_printf(ar, "%s %s", verb, str_counted(ar, (size_t)value, noun));

	if (gauge->topic)
		return arena_printf(ar, "%s of topic %s", text, gauge->topic->name);
	if (gauge->measure == MEASURE_TOPIC)
		return arena_printf(ar, "%s of large topics", text);
	return text;
}

static int32_t broker_at(const struct plan_layout *lay, const struct uneven_case *it)
{
	return lay->nodes[it->gauge.is_of_dirs ? lay->dirs[it->place].node : it->place].id;
}

static void put_price(struct strbuf *out, const struct plan_layout *lay, struct arena *ar)
{
	const struct uneven_case *it = &lay->worst;
	enum measure measure = it->gauge.measure;
	const char *value =
		amount_text(measure, (double)it->gauge.values[LAYOUT_AFTER][it->place], ar);
	const char *ideal = amount_text(measure, it->gauge.ideals[LAYOUT_AFTER][it->place], ar);

	if (measure == MEASURE_SENT)
		strbuf_printf(out,
			"Broker %d sends %s, and the busiest target receives only %s, so this "
			"sender decides the time.",
			broker_at(lay, it), value, ideal);
	else if (measure == MEASURE_MOVES)
		strbuf_printf(out, "The plan copies %s replicas, but even numbers need only %s.",
			value, ideal);
	else
		strbuf_printf(out, "The plan copies %s, but %s only %s.", value,
			lay->goal->kind == GOAL_DRAIN ? "the drain needs" : "even bytes need",
			ideal);
}

static void put_case(struct strbuf *out, const struct plan_layout *lay, struct arena *ar)
{
	const struct uneven_case *it = &lay->worst;
	const struct layout_gauge *gauge = &it->gauge;
	int64_t before = gauge->values[LAYOUT_BEFORE][it->place];
	int64_t after = gauge->values[LAYOUT_AFTER][it->place];

	strbuf_printf(out, "After the %s, ", lay->is_past ? "run" : "plan");
	if (gauge->is_of_dirs)
		strbuf_printf(out, "log dir %s of ", lay->dirs[it->place].path);
	strbuf_printf(out, "broker %d %s", broker_at(lay, it), holding_text(gauge, after, ar));
	if (gauge->measure == MEASURE_FAILOVER)
		strbuf_printf(out, " if broker %d fails",
			lay->nodes[layout_worst_loss(lay, LAYOUT_AFTER, it->place)].id);
	if (before != after)
		strbuf_printf(out, " (%s before)", amount_text(gauge->measure, (double)before, ar));
	strbuf_printf(out, ", but its fair share is %s.",
		amount_text(gauge->measure, gauge->ideals[LAYOUT_AFTER][it->place], ar));
}

/* ---- the cause ---- */

/* "To even it out, ..." for a goal that doesn't repair the measure. */
static void put_next_goal(struct strbuf *out, const struct plan_layout *lay)
{
	const struct uneven_case *it = &lay->worst;

	strbuf_put(out, " To even it out, ");
	if (it->gauge.is_of_dirs && lay->fa->is_in_form)
		strbuf_put(out, "use the goal Balance log dirs");
	else if (it->gauge.is_of_dirs)
		strbuf_printf(out, "plan --balance-dirs %d", broker_at(lay, it));
	else if (measure_is_of_leaders(it->gauge.measure))
		strbuf_put(out, term(lay, "plan --spread-leaders", "use the goal Spread leaders"));
	else
		strbuf_put(out, term(lay, "plan --rebalance", "use the goal Balance the cluster"));
	strbuf_put(out, lay->is_past ? "." : " afterwards.");
}

static void put_price_cause(struct strbuf *out, const struct plan_layout *lay)
{
	if (lay->worst.gauge.measure == MEASURE_SENT)
		strbuf_printf(out,
			" It leads these partitions during their copies. For a shorter run, first "
			"%s.",
			term(lay, "move its leaders with --demote",
				"use the goal Move leaders off"));
	else if (lay->goal->kind == GOAL_DRAIN)
		strbuf_put(
			out, " Some rows move replicas of other brokers. Plan again without them.");
	else
		strbuf_printf(out,
			" Only whole partitions can move, and the other measures count too. To "
			"copy less, raise %s.",
			term(lay, "--tolerance", "the tolerance"));
}

/* No rule stands in the way, so the cause is what the goal aims at. */
static void put_goal_cause(struct strbuf *out, const struct plan_layout *lay)
{
	const struct layout_gauge *gauge = &lay->worst.gauge;
	const struct goal *goal = lay->goal;
	bool is_from_file = lay->plan->n > 0 && lay->plan->v[0].line > 0;
	bool is_of_leaders = measure_is_of_leaders(gauge->measure);

	if (lay->plan->goal.is_undo) {
		strbuf_put(out, " An undo restores the earlier layout.");
	} else if (!goal || is_from_file) {
		strbuf_put(out, " The plan's replica lists cause this.");
	} else if (goal->by_traffic) {
		strbuf_put(out, " This goal evens out only the traffic.");
	} else if (goal->kind == GOAL_KAFKA_LAYOUT) {
		strbuf_put(out, " Kafka's layout ignores sizes and other topics.");
	} else if (goal->had_selection) {
		strbuf_put(out, " The selection comes first, and the totals second.");
	} else if (!layout_repairs(lay, gauge->measure, gauge->is_of_dirs)) {
		if (gauge->measure == MEASURE_DIR_BYTES)
			strbuf_put(out, " This goal moves nothing between log dirs.");
		else if (is_of_leaders)
			strbuf_put(out, " This goal changes only the leaders that it must.");
		else
			strbuf_put(out, " This goal copies only what it must.");
	} else if (lay->is_past) {
		strbuf_put(out, " Partitions that could even it out didn't move.");
	} else if (is_of_leaders) {
		strbuf_put(out,
			" kafops found no order that evens out this and the other measures of "
			"leaders at once. Edit the order if this one matters most.");
		return;
	} else if (gauge->measure == MEASURE_BYTES || goal->tolerance == 0) {
		strbuf_printf(out,
			" kafops found no closer plan, because only whole replicas can move. A "
			"higher %s accepts this.",
			term(lay, "--tolerance", "tolerance"));
		return;
	} else {
		strbuf_printf(out,
			" kafops found no closer plan that copies only about as much as even bytes "
			"need. A lower %s allows more copies.",
			term(lay, "--tolerance", "tolerance"));
		return;
	}
	put_next_goal(out, lay);
}

static int32_t down_broker_of(const struct plan_layout *lay, const struct layout_part *part)
{
	struct replica_list list = part->lists[LAYOUT_AFTER];

	for (int i = 0; i < list.n; i++)
		if (!lay->nodes[list.v[i].node].is_up)
			return lay->nodes[list.v[i].node].id;
	return BROKER_NONE;
}

static void put_max_bytes(
	struct strbuf *out, const struct plan_layout *lay, struct uneven_cause cause)
{
	int64_t most = lay->goal->max_bytes;

	strbuf_printf(out, " %s allows only %s", term(lay, "--max-bytes", "The field Copy up to"),
		UNITS_BYTES(most));
	if (cause.part && cause.part->bytes > most)
		strbuf_printf(out,
			", less than the replicas that would help, such as %s-%d (%s). Raise it.",
			cause.topic->name, cause.part->id, UNITS_BYTES(cause.part->bytes));
	else
		strbuf_put(out, ". Raise it, or plan again after the run.");
}

/* The topic that adds most to the broker's surplus of leaders, or to its lack of them. */
static const char *lopsided_topic(const struct plan_layout *lay)
{
	const struct uneven_case *it = &lay->worst;
	const struct layout_topic *worst = it->gauge.topic;
	double most = 0;

	for (size_t t = 0; !it->gauge.topic && t < lay->n_topics; t++) {
		const struct layout_topic *topic = &lay->topics[t];
		double surplus = -(double)topic->n_parts / MAX(lay->n_members[LAYOUT_AFTER], 1);

		for (size_t i = 0; i < topic->n_parts; i++) {
			struct replica_list list = topic->parts[i].lists[LAYOUT_AFTER];

			surplus += list.n > 0 && list.v[0].node == it->place;
		}
		double gap = it->is_high ? surplus : -surplus;

		if (!worst || gap > most) {
			worst = topic;
			most = gap;
		}
	}
	return worst ? worst->name : "";
}

static void put_topic_plan(struct strbuf *out, const struct plan_layout *lay)
{
	const char *topic = lopsided_topic(lay);

	if (lay->goal && lay->goal->had_selection)
		strbuf_printf(out, " Move replicas of topic %s by hand.", topic);
	else if (lay->fa->is_in_form)
		strbuf_printf(out, " To even it out, select only topic %s for this goal.", topic);
	else
		strbuf_printf(out, " To even it out, plan --rebalance --topic %s%s", topic,
			lay->is_past ? "." : " afterwards.");
}

static void put_no_replica(struct strbuf *out, const struct plan_layout *lay)
{
	const struct uneven_case *it = &lay->worst;

	if (it->gauge.measure == MEASURE_SENT) {
		strbuf_put(out,
			" No other replica of these partitions stays. Only a higher throttle "
			"shortens the run.");
		return;
	}
	if (it->gauge.measure == MEASURE_FAILOVER) {
		strbuf_put(out,
			" These partitions have no third replica, and kafops changes no leader "
			"only "
			"for this. Reverse some of their lists, or raise the replication factor.");
		return;
	}
	if (it->is_high)
		strbuf_put(out, " Brokers that lead less have too few replicas of its partitions.");
	else
		strbuf_put(out, " It has too few replicas of the partitions of busier leaders.");
	if (lay->is_balance)
		put_topic_plan(out, lay);
	else
		strbuf_printf(out, " To move replicas too, %s.",
			term(lay, "plan --rebalance", "use the goal Balance the cluster"));
}

static void put_cause(struct strbuf *out, const struct plan_layout *lay, struct uneven_cause cause,
	struct arena *ar)
{
	const char *name = "";

	if (cause.part)
		name = arena_printf(ar, "%s-%d", cause.topic->name, cause.part->id);
	switch (cause.obstacle) {
	case OBSTACLE_GIANT:
		strbuf_printf(out,
			" Partition %s alone has %s, more than a share. Give its topic more "
			"partitions or a shorter retention.",
			name, UNITS_BYTES(cause.part->bytes));
		break;
	case OBSTACLE_TOO_LARGE:
		strbuf_printf(out,
			" The partitions are too few or too large: even %s (%s) would overshoot. "
			"More partitions would help.",
			name, UNITS_BYTES(cause.part->bytes));
		break;
	case OBSTACLE_PINNED:
		strbuf_printf(out,
			" Edited or pinned rows cause this, such as %s. Change or unpin them.",
			name);
		break;
	case OBSTACLE_MAX_BYTES:
		put_max_bytes(out, lay, cause);
		break;
	case OBSTACLE_SELECTION:
		if (lay->goal->had_selection)
			strbuf_put(out,
				" The selected topics come first, and the others may not change. "
				"For even totals, select no topics.");
		else
			strbuf_printf(out,
				" %s keeps topics such as %s as they are. Exclude fewer.",
				term(lay, "--exclude-topic", "The field Except"),
				cause.topic->name);
		break;
	case OBSTACLE_OUT_OF_SYNC:
		strbuf_printf(out,
			" Replicas that could lead are out of sync, as in %s. Plan again when they "
			"are in sync.",
			name);
		break;
	case OBSTACLE_BUSY:
		strbuf_printf(out,
			" Partitions such as %s are moving, offline or queued for deletion. Plan "
			"again when that is over.",
			name);
		break;
	case OBSTACLE_DOWN:
		strbuf_printf(out,
			" Broker %d is down, so its partitions can't move. Plan again when it is "
			"up.",
			down_broker_of(lay, cause.part));
		break;
	case OBSTACLE_NO_TARGET:
		strbuf_printf(out, " %s leaves out the brokers that have less. Allow more targets.",
			term(lay, "--to", "The column MAY RECEIVE"));
		break;
	case OBSTACLE_FULL:
		strbuf_printf(out,
			" The disks that should get more would be over %d %% full. Free space or "
			"add capacity.",
			plan_fill_percent(lay->fa));
		break;
	case OBSTACLE_RACKS:
		strbuf_put(out,
			" The moves that would help put more replicas of a partition into one "
			"rack. Racks with equal numbers of brokers would help.");
		break;
	case OBSTACLE_NO_REPLICA:
		put_no_replica(out, lay);
		break;
	default:
		if (lay->worst.gauge.measure >= MEASURE_SENT)
			put_price_cause(out, lay);
		else
			put_goal_cause(out, lay);
	}
}

static void put_uneven(struct strbuf *out, const struct plan_layout *lay,
	const struct plan_marks *pins, struct arena *ar)
{
	unsigned others = lay->uneven & ~(1U << lay->worst.gauge.measure);

	if (lay->worst.gauge.measure >= MEASURE_SENT)
		put_price(out, lay, ar);
	else
		put_case(out, lay, ar);
	put_cause(out, lay, layout_cause(lay, pins), ar);
	if (others == 0)
		return;
	strbuf_put(out, " Also outside the limits: ");
	put_names(out, others);
	strbuf_put(out, ".");
}

/* ---- the other remarks ---- */

/* Their size costs these disks more room than other files do. */
static bool is_mainly_small(const struct plan_layout *lay, struct share_disks disks)
{
	const struct share_node *members = lay->members[LAYOUT_AFTER];

	for (const struct share_node *other = members; other < members + lay->n_nodes; other++) {
		int64_t smaller_by = other->disks.size - disks.size;

		if (other->takes_part && smaller_by > MAX(disks.foreign - other->disks.foreign, 0))
			return true;
	}
	return false;
}

static void put_small_disks(struct strbuf *out, const struct plan_layout *lay, struct arena *ar)
{
	const struct share_node *members = lay->members[LAYOUT_AFTER];
	struct ids others = { 0 };
	int first = NO_PLACE;

	for (int i = 0; i < lay->n_nodes; i++) {
		if (members[i].is_stopped && first == NO_PLACE)
			first = i;
		else if (members[i].is_stopped)
			ids_push(&others, lay->nodes[i].id);
	}
	int64_t share = (int64_t)lay->fair_bytes[first];
	struct share_disks disks = members[first].disks;

	strbuf_printf(out, "The share of broker %d stops at %s, because ", lay->nodes[first].id,
		UNITS_BYTES(share));
	if (is_mainly_small(lay, disks))
		strbuf_printf(out, "its disks are smaller (%s).", UNITS_BYTES(disks.size));
	else
		strbuf_printf(out, "other files take %s of its disks.", UNITS_BYTES(disks.foreign));
	if (others.n > 0)
		strbuf_printf(out, " The same applies to broker%s %s.", others.n > 1 ? "s" : "",
			ids_listed(&others, BROKERS_LISTED, ar));
	ids_fini(&others);
}

const char *layout_text(struct plan_layout *lay, enum layout_remark remark,
	const struct plan_marks *pins, struct arena *ar)
{
	SCOPED_STRBUF(text);

	layout_verdict(lay);
	if (remark == REMARK_UNEVEN)
		put_uneven(&text, lay, pins, ar);
	else if (remark == REMARK_SMALL_DISKS)
		put_small_disks(&text, lay, ar);
	else
		strbuf_printf(&text,
			"After the %s, %s could span more of the %d racks. To spread the replicas, "
			"%s.",
			lay->is_past ? "run" : "plan",
			str_counted(ar, (size_t)lay->n_crowded, "partition"),
			lay->n_racks[LAYOUT_AFTER],
			term(lay, "plan --fix-racks", "use the goal Fix racks"));
	return strbuf_to_arena(&text, ar);
}
