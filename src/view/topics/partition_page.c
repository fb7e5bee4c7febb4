/* SPDX-License-Identifier: Apache-2.0 */
/* The page of a partition such as "orders-3": why it is offline or degraded, and what to do. */
#include <string.h>

#include "view/list/advice.h"
#include "view/list/view_needs.h"
#include "view/polled/eligible_text.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"
#include "view/text/topic_facts.h"
#include "view/text/under_text.h"
#include "view/topics/partition_fields.h"
#include "view/topics/rescue_text.h"

struct opened_partition {
	struct view *view;
	struct page *pg;
	const struct cluster *cl;
	const struct topic *tp;
	const struct partition *pt;
	int32_t min_isr; /* in force; -1: unknown */
	struct under_causes causes;
	const char *label;           /* of the next advice */
	struct rescue_option rescue; /* of an offline partition */
};

static bool is_down(const struct opened_partition *op, int32_t id)
{
	return cluster_broker_alive(op->cl, id) == KNOW_ABSENT;
}

static bool has_failed_dir(const struct opened_partition *op, int32_t id)
{
	return !is_down(op, id) && health_is_in_offline_dir(op->cl, op->tp, op->pt, id);
}

/* If the candidates are unknown, any replica may be one. */
static bool may_lead(const struct partition *pt, int32_t id)
{
	struct ids candidates = health_candidates(pt);

	return candidates.n == 0 || ids_has(candidates.v, candidates.n, id);
}

/* ---- why, and what to do ---- */

static void advise(struct opened_partition *op, const char *text)
{
	page_text(op->pg, op->label, advice_text(op->view, text, op->pg->text), CELL_HEADING);
	op->label = "";
}

/* "Broker 4 is down. A log dir of broker 2 is offline.", of the replicas that may lead. */
static const char *offline_reason(const struct opened_partition *op)
{
	const char *text = "";

	for (size_t i = 0; i < op->pt->n_replicas; i++) {
		int32_t id = op->pt->ids[i];

		if (may_lead(op->pt, id) && (is_down(op, id) || has_failed_dir(op, id)))
			text = arena_printf(op->pg->text,
				is_down(op, id) ? "%sBroker %d is down. "
						: "%sA log dir of broker %d is offline. ",
				text, id);
	}
	return text;
}

static void describe_readers(struct opened_partition *op)
{
	const struct traffic *tr = op->cl->traffic;
	const struct consumer_group *first = NULL;
	size_t n = 0;

	for (size_t i = 0; i < tr->n_groups; i++)
		if (group_is_beyond(tr->groups[i], op->tp->name, op->pt->id, op->rescue.end) &&
			n++ == 0)
			first = tr->groups[i];
	if (!first)
		return;
	struct next_read next = group_after_rescue(first, op->tp->name, op->pt->id, op->rescue.end);

	page_printf(op->pg, "", CELL_NORMAL, "Group %s %s committed beyond the new end. %s",
		first->name, n > 1 ? arena_printf(op->pg->text, "and %zu more have", n - 1) : "has",
		rescue_reader_outcomes(first->type != GROUP_SHARE, next.at_stake, op->pg->text));
}

static void describe_rescue(struct opened_partition *op, const struct offline_total *total)
{
	const struct rescue_option *rescue = &op->rescue;
	const char *way = "recreate the partition on another broker";

	if (rescue->obstacle != RESCUE_POSSIBLE) {
		page_text(op->pg, "RESCUE",
			rescue->obstacle == RESCUE_ELECTING ? NULL : rescue->why, CELL_NORMAL);
		return;
	}
	if (rescue->n_candidates > 0)
		way = arena_printf(op->pg->text, "elect broker %d", rescue->leader);
	page_text(op->pg, "RESCUE",
		view_advice(op->view, "%s, {rescue-now|run kafops rescue} to %s.",
			rescue_condition(total), way),
		CELL_NORMAL);
	page_text(op->pg, "", rescue_price(&total->sum, op->view->now, op->pg->text),
		rescue_keeps_all(rescue) ? CELL_NORMAL : CELL_WRONG);
	describe_readers(op);
}

static void describe_offline(struct opened_partition *op)
{
	const char *reason = offline_reason(op);
	struct arena *ar = op->pg->text;
	struct offline_total total = { 0 };

	op->rescue = rescue_option_of(op->cl, op->tp, op->pt, ar);
	offline_total_add(&total, &op->rescue);
	page_printf(op->pg, "WHY", CELL_NORMAL,
		"%sThe partition has no leader, so clients can't read or write it.", reason);
	for (const char *line = rescue_advice(op->cl, &total, ar); *line;
		line = strchr(line, '\n') + 1)
		advise(op, arena_strndup(ar, line, strcspn(line, "\n")));
	for (size_t i = 0; i < total.waiting_for.n; i++)
		if (has_failed_dir(op, total.waiting_for.v[i]))
			advise(op,
				arena_printf(ar,
					"After the repair, {safe-to-stop=%d}, then restart "
					"the broker.",
					total.waiting_for.v[i]));
	if (total.waiting_for.n == 0 && total.n_stranded == 0)
		advise(op, "If no leader is elected soon, check the controller in view 1.");
	describe_rescue(op, &total);
	offline_total_fini(&total);
	if (op->pt->n_replicas > 1 && cluster_elects_uncleanly(op->cl, op->tp, op->pt))
		page_text(op->pg, "RISK",
			"Unclean elections are on. Kafka may elect a replica that lacks records.",
			CELL_NORMAL);
}

/* The lines of a command are indented, and must not be wrapped. */
static void advise_on(struct opened_partition *op, enum under_cause cause)
{
	SCOPED_STRBUF(sb);
	size_t n = 0;
	const struct under_item *items = under_causes_of(&op->causes, cause, &n);

	for (size_t i = 0; items && i < n; i++) {
		const char *caution = start_caution_advice(op->cl, items[i].broker, op->pg->text);

		if (caution) {
			advise(op, caution);
			return;
		}
	}
	under_put_advice(&sb, op->cl, op->tp, &op->causes, cause);
	for (const char *rest = sb.s; *rest; rest += *rest == '\n') {
		const char *line = arena_strndup(op->pg->text, rest, strcspn(rest, "\n"));

		if (*line == ' ')
			page_wide_row(op->pg, line, CELL_NORMAL);
		else
			advise(op, line);
		rest += strlen(line);
	}
}

static const char *effect_text(const struct opened_partition *op)
{
	const char *clients = kafka_stopped_clients(op->cl, op->pt->leader);

	if (op->min_isr < 0)
		return "Min ISR is unknown.";
	if (op->pt->n_isr < op->min_isr)
		return arena_printf(
			op->pg->text, "Min ISR is %d, so %s are stopped.", op->min_isr, clients);
	return arena_printf(op->pg->text, "Min ISR is %d%s.", op->min_isr,
		op->pt->n_isr == op->min_isr ? ", so no replica is spare" : "");
}

static void describe_online(struct opened_partition *op)
{
	const struct partition *pt = op->pt;

	page_printf(op->pg, pt->flags & (PT_UNDER | PT_UNDER_MIN) ? "WHY" : "ISR", CELL_NORMAL,
		"%d of %s %s in sync. %s", pt->n_isr,
		view_counted(op->view, pt->n_replicas, "replica"), pt->n_isr == 1 ? "is" : "are",
		effect_text(op));
	for (enum under_cause cause = 0; cause < UNDER_CAUSES; cause++)
		advise_on(op, cause);
	if (op->min_isr > pt->n_replicas)
		advise(op,
			"Add replicas in view 7, or {set on the topic|run kafops configs} to lower "
			"min.insync.replicas.");
	if (pt->flags & PT_MOVING)
		advise(op, "Press 5 to follow the move, to change its throttle or to cancel it.");
	if (pt->flags & PT_RECOVERING)
		page_text(op->pg, "RISK",
			"The leader is recovering from an unclean election. Records may be lost.",
			CELL_NORMAL);
}

/* ---- the replicas ---- */

static const char *candidacy_text(const struct partition *pt, int32_t id)
{
	if (pt->flags & PT_NO_STATE)
		return "can be the first leader";
	if (partition_has_lost_eligible(pt))
		return "can lead only after a rescue";
	if (health_candidates(pt).n == 0)
		return "unknown whether it can lead";
	if (!may_lead(pt, id) && id == partition_last_leader(pt))
		return "was the last leader, but can lead only after a rescue";
	if (!may_lead(pt, id))
		return "can't lead: it may lack records";
	if (pt->eligible && pt->eligible->replicas.n > 0)
		return id == partition_last_leader(pt)
			? "can lead: it is eligible, and was the last leader"
			: "can lead: it is eligible, with what was written with acks=all";
	if (pt->eligible && pt->eligible->last_known.n > 0)
		return "can lead as the last leader, but records may be lost";
	return "can lead: it was in sync";
}

static const char *condition_text(const struct opened_partition *op, int32_t id)
{
	const struct broker *br = cluster_broker_find(op->cl, id);
	enum replica_state state = health_replica(op->cl, op->pt, id);
	SCOPED_STRBUF(sb);

	if (is_down(op, id))
		return arena_printf(op->pg->text, "down%s",
			br ? view_since(op->view, broker_since(op->cl, br)) : "");
	if (has_failed_dir(op, id))
		return "log dir offline";
	if (op->pt->flags & PT_OFFLINE)
		return broker_state_word(cluster_broker_alive(op->cl, id));
	strbuf_put(&sb, id == op->pt->leader ? "leader, " : "");
	if (!under_put_replica(&sb, &op->causes, id))
		strbuf_put(&sb, health_replica_word(state));
	return strbuf_to_arena(&sb, op->pg->text);
}

/* A broker doesn't say which replicas a failed log dir has, so all its failed ones are named. */
static const char *place_text(const struct opened_partition *op, const struct broker *br)
{
	const struct disks *ds = br->disks;
	const struct disk_replica *dr = disks_replica(ds, op->tp->name, op->pt->id, false);
	const char *address = broker_address_text(br, op->pg->text), *separator = "   ";
	SCOPED_STRBUF(sb);

	strbuf_put(&sb, address ? address : "address unknown");
	if (dr)
		strbuf_printf(&sb, "   %s   %s%s", ds->dirs[dr->dir].path,
			dr->size_bytes < 0 ? "?" : UNITS_BYTES(dr->size_bytes),
			broker_disks_are_old(op->cl, br) ? " (last known)" : "");
	for (size_t i = 0; !dr && ds && has_failed_dir(op, br->id) && i < ds->n_dirs; i++)
		if (disk_dir_is_offline(&ds->dirs[i])) {
			strbuf_printf(&sb, "%s%s", separator, ds->dirs[i].path);
			separator = " or ";
		}
	return strbuf_to_arena(&sb, op->pg->text);
}

/* "ends at 200, last record 03:09:48, epoch 4: the best". NULL: unknown. */
static const char *log_text(const struct opened_partition *op, int32_t id)
{
	const struct rescue_option *rescue = &op->rescue;
	const struct replica_log *log = rescue->candidates;
	SCOPED_STRBUF(sb);

	while (log && log < rescue->candidates + rescue->n_candidates && log->broker != id)
		log++;
	if (!log || log == rescue->candidates + rescue->n_candidates || log->end < 0)
		return NULL;
	strbuf_printf(&sb, "ends at %s", UNITS_COUNT(log->end));
	if (log->newest.ms)
		strbuf_printf(&sb, ", last record %s", UNITS_MOMENT(log->newest, op->view->now));
	if (log->epoch >= 0)
		strbuf_printf(&sb, ", epoch %d", log->epoch);
	if (rescue->n_candidates > 1 && id == rescue->leader)
		strbuf_put(&sb, ": the best");
	else if (rescue->n_candidates > 1 && id == rescue->kafka_choice && rescue->end >= 0)
		strbuf_put(&sb, ": Kafka's choice");
	return strbuf_to_arena(&sb, op->pg->text);
}

static void describe_replica(const struct opened_partition *op, int32_t id)
{
	const struct broker *br = cluster_broker_find(op->cl, id);
	const char *label = arena_printf(op->pg->text, "BROKER %d", id);
	enum cell_style style = health_misses(op->pt, id) ? CELL_DEGRADED : CELL_NORMAL;
	bool is_offline = op->pt->flags & PT_OFFLINE;

	if (is_down(op, id) || has_failed_dir(op, id))
		style = CELL_WRONG;
	else if (is_offline)
		style = CELL_NORMAL;
	page_gap(op->pg);
	page_text(op->pg, label, condition_text(op, id), style);
	if (is_offline) {
		const char *log = log_text(op, id);

		page_text(op->pg, "", log ? log : candidacy_text(op->pt, id), CELL_NORMAL);
	}
	if (br)
		page_text(op->pg, "", place_text(op, br), CELL_DIM);
}

static void describe_state(struct opened_partition *op)
{
	const struct partition *pt = op->pt;
	enum topic_state state = op->tp->deleting ? TOPIC_DELETING : partition_state(pt);

	view_title(op->view, "   %s%s", health_topic_word(state),
		view_since(op->view, partition_since(pt, state)));
	view_title_highlight(op->view, state_style(state),
		arena_printf(op->pg->text, "   %s", health_topic_word(state)));
	if (state == TOPIC_DELETING)
		advise(op, "The topic is queued for deletion. Press 4 to follow it.");
	else if (state == TOPIC_UNREADABLE)
		page_printf(op->pg, "WHY", CELL_NORMAL, "Its state can't be read: %s",
			why_text(pt->why));
	else if (state == TOPIC_UNKNOWN || !(pt->flags & PT_KNOWN))
		page_text(op->pg, "WHY", "The leader's state isn't known yet.", CELL_NORMAL);
	else if (state == TOPIC_OFFLINE)
		describe_offline(op);
	else
		describe_online(op);
}

static void fit_labels(struct page *pg, const struct partition *pt)
{
	struct column *labels = &pg->cols[0];

	for (size_t i = 0; i < pt->n_replicas; i++) {
		uint16_t width = (uint16_t)(strlen("BROKER  ") + table_number_columns(pt->ids[i]));

		if (width > labels->min)
			labels->min = labels->max = width;
	}
}

static const struct partition *find_opened(const struct view *view, struct view_target *name)
{
	return partition_enter_topic(view, view->arg, name)
		? cluster_partition_find(
			  view->cl, name->arg, str_number(name->key, strlen(name->key)))
		: NULL;
}

bool partition_page_is_offline(const struct view *view)
{
	const struct partition *pt = view->type == &partition_page
		? find_opened(view, &(struct view_target){ 0 })
		: NULL;

	return pt && (pt->flags & PT_OFFLINE);
}

static void describe(struct view *view)
{
	struct opened_partition op = { view, &view->page, view->cl, .label = "DO" };
	struct view_target name = { 0 };

	op.pt = find_opened(view, &name);
	op.tp = cluster_topic_find(op.cl, name.arg);
	view_title(view, "%s %s", name.arg, name.key);
	if (!op.pt) {
		view_empty(view, "The cluster no longer lists this partition.");
		return;
	}
	op.min_isr = cluster_min_isr_in_force(op.cl, op.tp, op.pt->leader, op.pt->n_replicas);
	under_causes_add_partition(&op.causes, op.cl, op.tp, op.pt);
	fit_labels(op.pg, op.pt);
	describe_state(&op);
	for (size_t i = 0; i < op.pt->n_replicas; i++)
		describe_replica(&op, op.pt->ids[i]);
	under_causes_fini(&op.causes);
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	struct view_target topic;

	if (partition_enter_topic(view, view->arg, &topic))
		need_topic(needs, 0, topic.arg);
	need_offline_logs(needs, view->cl);
}

const struct view_type partition_page = {
	.tab = "topics",
	.where = IN_PARTITION,
	.asks = ASK_METADATA | ASK_DISKS,
	.is_text = true,
	.describe_on = VIEW_ANY_CHANGE,
	.describe = describe,
	.label_columns = 9,
	.needs = add_needs,
};
