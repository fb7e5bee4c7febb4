/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The replicas that are assigned to one broker, below some lines about the broker.
 * The view's argument is the broker's id. A row's key is "orders-3".
 */
#include <stdlib.h>

#include "broker_traffic.h"
#include "core/cluster/types/ids.h"
#include "view/list/advice.h"
#include "view/list/duty_lines.h"
#include "view/list/view_needs.h"
#include "view/moves/catch_up_text.h"
#include "view/polled/eligible_text.h"
#include "view/polled/polled_text.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"
#include "view/topics/partition_fields.h"

enum { BAR_COLUMNS = 14, MANY_REPLICAS = 1000 };

struct opened_broker {
	int32_t id;
	enum know alive; /* when the rows were made */
	mono_ms sized;   /* the report that the order by size or rate is based on */
	struct catch_up catch_up;
	struct broker_traffic traffic;
};

static int32_t id_of(const struct view *view)
{
	return ((const struct opened_broker *)view->state)->id;
}

/* "follower*" is the preferred leader. */
static struct value get_role(const struct item *it)
{
	const struct partition *pt = it->pt;
	int32_t id = id_of(it->view);

	if (!(pt->flags & PT_KNOWN))
		return value_unknown();
	if (pt->leader == id)
		return value_ranked(0, CELL_NORMAL, "leader");
	if (pt->flags & PT_NO_LEADER)
		return value_ranked(1, CELL_NORMAL, "no leader");
	return value_ranked(
		1, CELL_NORMAL, pt->n_replicas > 0 && pt->ids[0] == id ? "follower*" : "follower");
}

static struct value get_state(const struct item *it)
{
	static const struct {
		uint8_t rank, style, style_offline;
	} states[] = {
		[REPLICA_BROKER_DOWN] = { 1, CELL_WRONG, CELL_WRONG },
		[REPLICA_DIR_OFFLINE] = { 2, CELL_WRONG, CELL_WRONG },
		[REPLICA_OUT_OF_SYNC] = { 3, CELL_DEGRADED, CELL_WRONG },
		[REPLICA_ADDING] = { 4, CELL_BUSY, CELL_BUSY },
		[REPLICA_REMOVING] = { 5, CELL_BUSY, CELL_BUSY },
		[REPLICA_UNKNOWN] = { 6, CELL_DIM, CELL_DIM },
		[REPLICA_IN_SYNC] = { 6, CELL_NORMAL, CELL_WRONG },
	};
	enum replica_state state = health_replica(it->cl, it->pt, id_of(it->view));

	if (it->pt->flags & PT_OFFLINE)
		return value_ranked(0, states[state].style_offline, "offline");
	return value_ranked(states[state].rank, states[state].style, health_replica_word(state));
}

/* A broker doesn't report the replicas in a log dir that has an error. */
static struct value get_size(const struct item *it)
{
	const struct broker *br = cluster_broker_find(it->cl, id_of(it->view));
	const struct disk_replica *dr;
	bool is_known;

	if (!br)
		return value_unknown();
	dr = cluster_disk_replica(it->cl, br->id, it->tp->name, it->pt->id, false, &is_known);
	return value_styled(it->form == FORM_SCREEN && broker_disks_are_old(it->cl, br)
			? CELL_OLD
			: CELL_NORMAL,
		dr ? value_of(VALUE_BYTES, dr->size_bytes)
		   : value_none(is_known && disks_unread(br->disks) == 0));
}

static struct value get_rate(const struct item *it)
{
	const struct broker *br = cluster_broker_find(it->cl, id_of(it->view));

	if (!broker_has_rates(br))
		return value_unknown();
	return rate_bytes_value(
		it, rate_of_replica(br, disks_replica(br->disks, it->tp->name, it->pt->id, false)));
}

static bool has_rates(const struct view *view)
{
	return view_has_rates(view) && broker_has_rates(cluster_broker_find(view->cl, id_of(view)));
}

static bool has_disks(const struct view *view)
{
	const struct broker *br = cluster_broker_find(view->cl, id_of(view));

	return br && br->disks;
}

static struct value get_replicas(const struct item *it)
{
	return value_ranked(it->pt->n_replicas, CELL_NORMAL, partition_replicas_text(it));
}

/* Room for the highest broker id and it->arg more characters per replica. */
static size_t ids_width(const struct item *it)
{
	const struct cluster *cl = it->cl;
	int32_t highest = cl->n_brokers > 0 ? cl->brokers[cl->n_brokers - 1]->id : 0;

	return (size_t)(it->tp->rf > 1 ? it->tp->rf : 1) *
		(table_number_columns(highest) + it->arg);
}

static const struct field fields[] = {
	{ topic_get_name, "TOPIC", "topic", FIELD_NAME, .min = 8, .fit = 30, .max = 256 },
	{ partition_get_number, "PART", "partition", FIELD_RIGHT, .min = 5 },
	{ get_role, "ROLE", "role", .min = 9, .need = 1 },
	{ get_state, "STATE", "state", .min = 11 },
	{ partition_get_isr, "ISR", "isr", FIELD_GROWS, .min = 3, .fit = 12, .max = 256, .need = 2,
		.width = ids_width, .arg = 1 },
	{ get_size, "SIZE", "bytes", FIELD_AMOUNT, .min = 7, .need = 3, .has_data = has_disks },
	{ get_rate, "BYTES/S", "bytes_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA | FIELD_PICTURE,
		.min = 8, .need = 1, .has_data = has_rates },
	{ partition_get_under_since, "UNDER SINCE", "under_since", .min = 11, .need = 4 },
	{ get_replicas, "REPLICAS", "replicas", FIELD_GROWS, .min = 8, .fit = 12, .max = 256,
		.need = 5, .width = ids_width, .arg = 2 },
	LEADER_CONDITION(condition_get_leaders),
	BROKER_CONDITION(condition_get_replicas),
	SIZE_CONDITION(get_size),
	{ 0 },
};

/* For a large broker, only new sizes are worth the time. */
static void measure(struct view *view, const struct broker *br)
{
	struct opened_broker *opened = view->state;
	uint32_t causes = br->replicas > MANY_REPLICAS ? CHG_DISKS : VIEW_ANY_CHANGE;

	if (!(view->reasons & causes))
		return;
	opened->catch_up = catch_up_of(view->cl, br);
	opened->traffic = broker_traffic_of(view->cl, br);
}

static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct opened_broker *opened = view->state, before = *opened;
	bool follows_sizes =
		view_is_sorted_by(view, "bytes") || view_is_sorted_by(view, "bytes_per_s");
	const struct broker *br;

	opened->id = (int32_t)strtol(view->arg, NULL, 10);
	opened->alive = cluster_broker_alive(view->cl, opened->id);
	br = cluster_broker_find(view->cl, opened->id);
	opened->sized = br && follows_sizes ? br->disks_fact.seen : (mono_ms){ 0 };
	if (br)
		measure(view, br);
	return opened->alive != before.alive || opened->sized.ms != before.sized.ms ||
		view_conditions_changed(view, ch);
}

static bool has_partition(const struct item *it)
{
	const struct partition *pt = it->pt;

	return ids_has(
		pt->ids, (size_t)pt->n_replicas + pt->n_adding + pt->n_removing, id_of(it->view));
}

static enum verdict topic_word(const struct item *it, const struct query_word *word)
{
	return query_word_replica(word, it->tp, it->pt, id_of(it->view));
}

static bool place(const struct item *it, struct row_place *out)
{
	int32_t id = id_of(it->view);

	*out = (struct row_place){ it->tp->name, it->pt->id, id,
		cluster_replica_dir(it->cl, id, it->tp->name, it->pt->id, false), get_size(it) };
	return true;
}

/* "broker 7   down since 03:09:51" */
static void title(struct view *view, const struct broker *br)
{
	enum know alive = cluster_broker_alive(view->cl, br->id);

	view_title(view, "broker %d   %s", br->id,
		alive == KNOW_UNKNOWN ? "state unknown" : broker_state_word(alive));
	if (alive != KNOW_UNKNOWN)
		view_title(view, "%s", view_since(view, broker_since(view->cl, br)));
	if (broker_is_controller(view->cl, br))
		view_title(view, "   controller");
	if (br->has_info && br->info.rack)
		view_title(view, "   rack %s", br->info.rack);
	if (alive == KNOW_ABSENT)
		view_title_highlight(view, CELL_WRONG, "down");
}

/* The offline partitions that get a leader when this broker starts. */
static void head_waiting(struct view *view, int32_t id)
{
	const struct cluster *cl = view->cl;
	size_t n = 0;

	if (cluster_broker_alive(cl, id) != KNOW_ABSENT ||
		topic_count(&cl->totals, PT_OFFLINE) == 0)
		return;
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		for (size_t j = 0; j < tp->n_parts && topic_count(&tp->counts, PT_OFFLINE) > 0; j++)
			n += health_waits_for(cl, &tp->parts[j], id);
	}
	if (n > 0) {
		struct cell line = cell_of(CELL_WRONG, view_counted(view, n, "offline partition"));

		cell_printf(&line, view->page.text, CELL_NORMAL, " %s waiting for this broker",
			n == 1 ? "is" : "are");
		view_line_cell(view, line);
	}
	const char *caution = start_caution(cl, id, view->page.text);

	if (caution)
		view_line(view, CELL_HEADING, "%s", caution);
}

static void head_counts(struct view *view, const struct broker *br, const char *replicas)
{
	bool has_states = cluster_counts_are_whole(view->cl), is_filtered = view->qu.n_words > 0;
	struct cell line = { 0 };

	cell_printf(&line, view->page.text, CELL_NORMAL, "%s%s%s%s, %s",
		is_filtered ? view_shown(view) : "", is_filtered ? " of " : "", replicas,
		view_undecided(view), view_so_far(view, br->leaders, has_states, "leader"));
	if (br->under_followers > 0)
		cell_printf(&line, view->page.text, CELL_DEGRADED, ", %s out of sync",
			UNITS_COUNT_SO_FAR(br->under_followers, has_states));
	view_line_cell(view, line);
}

static void head_catch_up(struct view *view, const struct broker *br)
{
	const struct catch_up *catch_up = &((const struct opened_broker *)view->state)->catch_up;
	struct arena *ar = view->page.text;

	if (catch_up->n_replicas == 0 || !broker_may_catch_up(view->cl, br))
		return;
	struct progress pr = catch_up_progress(catch_up);
	const char *throttle = catch_up_throttle_text(catch_up, br->id, ar);
	bool will_end = catch_up->stalled == 0 && !catch_up->is_outrun;
	struct cell line = cell_of(CELL_HEADING, "Catching up ");

	cell_append(&line, ar,
		cell_meter(ar, will_end ? CELL_BUSY : CELL_DEGRADED, pr.sum.done, pr.sum.total,
			BAR_COLUMNS));
	cell_printf(&line, ar, CELL_NORMAL, " %s", progress_bytes_text(&pr, ar));
	view_line_cell(view, line);
	line = cell_of(will_end ? CELL_NORMAL : CELL_DEGRADED,
		catch_up_pace_text(catch_up, view->now, ar));
	if (throttle)
		cell_printf(&line, ar, CELL_NORMAL, "; %s. %s", throttle,
			view_advice(view, "{Throttles} to review it."));
	view_line_cell(view, line);
}

/* "1.8 TiB in 3 log dirs, 1 offline" */
static void head_disks(struct view *view, const struct broker *br)
{
	const char *why = broker_disks_why(view->cl, br, view->page.text);
	enum cell_style plain = why ? CELL_DIM : CELL_NORMAL;

	if (br->disks) {
		size_t offline = disks_offline(br->disks);
		size_t unlisted = unlisted_last_seen(view->cl, br, NULL);

		view_line(view, offline > 0 ? CELL_WRONG : plain, "%s in %s",
			UNITS_BYTES(disks_size(br->disks)),
			view_counted(view, br->disks->n_dirs, "log dir"));
		if (offline > 0)
			view_append(view, ", %zu offline", offline);
		if (unlisted > 0) {
			view_append(
				view, "; %s not listed", view_counted(view, unlisted, "replica"));
			view_legend(view, unlisted_legend);
		}
		if (why)
			view_append(view, "; last known data, as of %s: %s",
				UNITS_MOMENT(br->disks_seen, view->now), why);
	} else if (why && br->disks_fact.know == KNOW_UNREADABLE) {
		view_line(view, CELL_DIM, "log dirs unknown: %s", why);
	}
}

static void head_settings(struct view *view, const struct broker *br)
{
	const char *listeners = broker_listeners_text(br, view->page.text);
	const char *address = broker_address_text(br, view->page.text);
	SCOPED_STRBUF(sb);

	if (listeners && !broker_is_unreadable(br) && broker_listeners_are_known(view->cl, br))
		view_line(view, CELL_DIM, "listeners %s", listeners);
	else
		view_line(view, CELL_DIM, "address %s", address ? address : "unknown");
	for (size_t i = 0; i < br->config.n; i++)
		strbuf_printf(
			&sb, "%s%s %s", i ? "  " : "", br->config.v[i].key, br->config.v[i].value);
	if (sb.len > 0)
		view_line(view, CELL_NORMAL, "overrides %s", sb.s);
	else if (behaviour_of(view->cl)->is_polled && br->up &&
		br->config_fact.know == KNOW_UNREADABLE)
		view_line(view, CELL_DIM, "overrides unknown: %s", why_text(br->config_why));
}

static void describe(struct view *view)
{
	const struct opened_broker *opened = view->state;
	const struct broker *br = cluster_broker_find(view->cl, id_of(view));
	bool is_whole = cluster_assignments_are_whole(view->cl);
	const char *replicas;

	view_empty(view, "No topic %shas a replica on broker %d.",
		behaviour_of(view->cl)->hides_topics ? "that the brokers list "
			: is_whole                   ? ""
						     : "read so far ",
		id_of(view));
	if (!br) {
		view_title(view, "broker %d   not registered, and no topic has a replica on it",
			id_of(view));
		view_title_highlight(view, CELL_WRONG, "not registered");
		return;
	}
	replicas = view_so_far(view, br->replicas, is_whole, "replica");
	if (view->qu.n_words > 0 && br->replicas > 0)
		view_no_match(view, br->replicas, is_whole, "replica");
	title(view, br);
	duty_lines_of_broker(view, br->id);
	head_waiting(view, br->id);
	head_counts(view, br, replicas);
	head_catch_up(view, br);
	head_disks(view, br);
	if (br->leaders > 0 || opened->catch_up.n_replicas == 0) /* else it repeats the catch-up */
		broker_traffic_describe(view, br, &opened->traffic);
	head_settings(view, br);
	if (view_is_large(view))
		view_line(view, CELL_NORMAL, "%s", "");
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	need_facts(needs, NEED_RATES);
}

const struct view_type broker_replica_list = {
	.tab = "brokers",
	.where = IN_BROKER,
	.asks = ASK_METADATA,
	.needs = add_needs,
	.state_size = sizeof(struct opened_broker),
	.describe_on = VIEW_ANY_CHANGE,
	.is_outdated = is_outdated,
	.describe = describe,
	.enter = partition_enter_topic,
	.fields = fields,
	.has_partition = has_partition,
	.topic_word = topic_word,
	.place = place,
	.order = get_state,
	.order_text = "worst, then topic",
	.tie_text = "topic",
	.fits_shown = true,
	.style = partition_style,
};
