/* SPDX-License-Identifier: Apache-2.0 */
#include "topic_head.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/cluster/types/ids.h"
#include "core/groups/readers.h"
#include "view/list/rate_fields.h"
#include "view/polled/eligible_text.h"
#include "view/polled/polled_text.h"
#include "view/text/broker_facts.h"
#include "view/list/partition_strip.h"
#include "view/text/topic_facts.h"
#include "view/text/under_text.h"

static const char min_isr_name[] = "min.insync.replicas";

static void head_put(struct view *view, struct strbuf *sb, enum cell_style style)
{
	view_line(view, style, "%s", sb->s);
	strbuf_clear(sb);
}

static void put_rf(struct view *view, const struct topic *tp)
{
	int32_t low, high;

	topic_rf_range(tp, &low, &high);
	if (tp->rf < 0)
		view_title(view, "   RF ?");
	else if (low == high)
		view_title(view, "   RF %d", low);
	else
		view_title(view, "   RF %d to %d", low, high);
}

/* "1.2 TiB": of all replicas; "1.2 TiB?" while some broker has not reported. Nothing before any has. */
static void put_size(struct view *view, const struct topic *tp)
{
	if (tp->size_bytes > 0 || (tp->n_sized > 0 && cluster_size_is_whole(view->cl, tp)))
		view_title(view, "   %s%s", UNITS_BYTES_SO_FAR(tp->size_bytes, cluster_size_is_whole(view->cl, tp)), topic_is_tiered(tp) ? " local" : "");
}

/* "min.insync.replicas 2 (default)", or NULL: what the leaders' own settings say where the topic has no override; "1 to 2" where they differ. */
static const char *min_isr_text(struct view *view, const struct topic *tp)
{
	const char *own = kafka_config_find(&tp->config, min_isr_name);
	struct arena *ar = view->page.text;
	int32_t low = -1, high = -1;

	if (own)
		return arena_printf(ar, "%s %s", min_isr_name, own);
	for (size_t i = 0; i < tp->n_parts; i++) {
		int32_t n = cluster_min_isr(view->cl, tp, &tp->parts[i]);

		if (n < 0)
			continue;
		low = low < 0 || n < low ? n : low;
		high = n > high ? n : high;
	}
	if (high < 0)
		return NULL;
	if (low == high)
		return arena_printf(ar, "%s %d (default)", min_isr_name, low);
	return arena_printf(ar, "%s %d to %d (brokers' defaults)", min_isr_name, low, high);
}

/* "orders.events   48 partitions   RF 3   1.2 TiB" */
static void set_title(struct view *view, const struct topic *tp)
{
	if (tp->node.know != KNOW_PRESENT && tp->n_parts == 0) {
		view_title(view, tp->node.know == KNOW_UNREADABLE ? "unreadable" : "not read yet");
	} else {
		if (view->qu.n_words > 0)
			view_title(view, "%s of ", view_shown(view));
		view_title(view, "%s%s", view_counted(view, view->n_all, "partition"), view_undecided(view));
		put_rf(view, tp);
		put_size(view, tp);
	}
}

/* The min ISR matters for safety, so it is in the title if that has room. */
static void head_overrides(struct view *view, const struct topic *tp, struct strbuf *sb)
{
	enum { RULE_COLUMNS = 2 };
	const char *min_isr = min_isr_text(view, tp);
	int room = view->page.width - RULE_COLUMNS - (int)strlen(view_table(view)->title);

	if (min_isr && (int)(strlen("   ") + strlen(min_isr)) <= room)
		view_title(view, "   %s", min_isr);
	else if (min_isr)
		strbuf_put(sb, min_isr);
	for (size_t i = 0; i < tp->config.n; i++)
		if (strcmp(tp->config.v[i].key, min_isr_name) != 0)
			strbuf_printf(sb, "%s%s %s", sb->len ? "   " : "", tp->config.v[i].key, tp->config.v[i].value);
	if (sb->len > 0)
		head_put(view, sb, CELL_NORMAL);
}

static void put_count(struct strbuf *sb, const struct topic *tp, unsigned flag, const char *words)
{
	uint32_t n = topic_count(&tp->counts, flag);

	if (n > 0)
		strbuf_printf(sb, "%s%s %s", sb->len ? ", " : "", UNITS_COUNT(n), words);
}

/* "2 offline", as the line of counts begins; "" if nothing is wrong. */
static const char *worst_count(const struct topic *tp, struct arena *ar)
{
	static const struct {
		unsigned flag;
		const char *words;
	} states[] = { { PT_OFFLINE, "offline" }, { PT_UNDER_MIN, "under min ISR" },
		{ PT_UNDER, "under-replicated" }, { PT_UNREADABLE, "unreadable" } };
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < sizeof(states) / sizeof(states[0]) && sb.len == 0; i++)
		put_count(&sb, tp, states[i].flag, states[i].words);
	return strbuf_to_arena(&sb, ar);
}

/* For more partitions than one glance at the table shows. */
static void head_strip(struct view *view, const struct topic *tp)
{
	enum { FEW_PARTITIONS = 12 };
	struct cell strip;

	if (tp->n_parts <= FEW_PARTITIONS || !view_is_large(view))
		return;
	strip = partition_strip(view->page.text, tp, view->page.width - 2);
	if (topic_is_old(view->cl, tp))
		strip.style = CELL_OLD;
	view_line_cell(view, strip);
}

/* The line that is always there: what is wrong, or that nothing is. */
static void head_health(struct view *view, const struct topic *tp, const struct under_causes *uc, struct strbuf *sb)
{
	uint32_t under = topic_count(&tp->counts, PT_UNDER), known = topic_count(&tp->counts, PT_KNOWN);
	uint32_t unreadable = topic_count(&tp->counts, PT_UNREADABLE);
	bool is_offline = topic_count(&tp->counts, PT_OFFLINE) > 0, has_cause;
	enum cell_style style = CELL_NORMAL;
	struct arena *ar = view->page.text;

	put_count(sb, tp, PT_OFFLINE, "offline");
	strbuf_put(sb, view_since(view, topic_since(tp, TOPIC_OFFLINE)));
	put_count(sb, tp, PT_UNDER_MIN, "under min ISR");
	has_cause = sb->len == 0 && under_causes_is_one(uc);
	put_count(sb, tp, PT_UNDER, "under-replicated");
	if (!is_offline)
		strbuf_put(sb, view_since(view, topic_since(tp, TOPIC_UNDER)));
	if (has_cause)
		under_put_short(sb, uc, under);
	put_count(sb, tp, PT_UNREADABLE, "unreadable");
	if (sb->len > 0)
		style = is_offline || unreadable > 0 ? CELL_WRONG : CELL_DEGRADED;
	put_count(sb, tp, PT_MOVING, "moving");
	put_count(sb, tp, PT_ALIVE_UNKNOWN, "with unknown leader state");
	if (sb->len == 0 && known == tp->n_parts && tp->n_parts > 0)
		strbuf_put(sb, tp->n_parts == 1 ? "in sync" : "all in sync");
	if (sb->len == 0 && tp->n_parts == 0 && tp->node.know == KNOW_PRESENT)
		strbuf_put(sb, "no partitions");
	if (known + unreadable < tp->n_parts)
		strbuf_printf(sb, "%s%s not read yet", sb->len ? ", " : "", UNITS_COUNT((int64_t)(tp->n_parts - known - unreadable)));
	if (style == CELL_NORMAL)
		put_count(sb, tp, PT_NOT_PREFERRED, "not preferred");
	view_line_cell(view, cell_highlight(ar, arena_strdup(ar, sb->s), worst_count(tp, ar), style));
	strbuf_clear(sb);
	if (!has_cause && uc->n > 0) {
		strbuf_put(sb, "Under-replicated");
		under_put_short(sb, uc, under);
		head_put(view, sb, CELL_NORMAL);
	}
}

/* "The offline partitions are waiting for broker 3.": they get a leader when it starts. */
static void head_waiting(struct view *view, const struct topic *tp, struct strbuf *sb)
{
	struct ids down = { NULL, 0 };

	for (size_t i = 0; i < tp->n_parts; i++)
		for (uint32_t j = 0; j < tp->parts[i].n_isr; j++)
			if (health_waits_for(view->cl, &tp->parts[i], tp->parts[i].isr[j]))
				ids_add(&down, tp->parts[i].isr[j]);
	if (down.n > 0) {
		ids_sort(&down);
		strbuf_printf(sb, "The offline partition%s waiting for ", topic_count(&tp->counts, PT_OFFLINE) == 1 ? " is" : "s are");
		brokers_put(sb, &down);
		strbuf_putc(sb, '.');
		head_put(view, sb, CELL_NORMAL);
	}
	ids_fini(&down);
}

static const struct partition *first_with(const struct topic *tp, unsigned flag)
{
	for (size_t i = 0; i < tp->n_parts; i++)
		if (tp->parts[i].flags & flag)
			return &tp->parts[i];
	return NULL;
}

static void head_capped(struct view *view, const struct topic *tp)
{
	const struct partition *pt = first_with(tp, PT_MIN_CAPPED);

	if (pt)
		view_line(view, CELL_NORMAL, "The min ISR in force is %d for partitions with %s.",
			  cluster_min_isr_in_force(view->cl, tp, pt->leader, pt->n_replicas), view_counted(view, pt->n_replicas, "replica"));
}

static void head_unreadable(struct view *view, const struct topic *tp)
{
	const struct partition *pt = first_with(tp, PT_UNREADABLE);

	if (tp->node.know == KNOW_UNREADABLE)
		view_line(view, CELL_WRONG, "The topic's node can't be read: %s", why_text(tp->why));
	if (tp->config_fact.know == KNOW_UNREADABLE)
		view_line(view, topic_config_is_broken(tp) ? CELL_WRONG : CELL_DIM, "Config overrides can't be read: %s", why_text(tp->config_why));
	if (tp->config_fact.know == KNOW_UNKNOWN && poll_failure(view->cl, NULL, POLL_TOPIC_CONFIGS))
		polled_explain(view, POLL_TOPIC_CONFIGS, "Config overrides");
	polled_explain(view, POLL_DISKS, "Sizes");
	polled_explain(view, POLL_REASSIGNING, "Moves");
	if (tp->min_isr < 0 && tp->config_fact.know != KNOW_UNREADABLE)
		polled_explain(view, POLL_SETTINGS, "min.insync.replicas");
	if (pt)
		view_line(view, CELL_WRONG, "The state of partition %d can't be read: %s", pt->id, why_text(pt->why));
}

static void head_warnings(struct view *view, const struct topic *tp, wall_ms recreated)
{
	enum { NAMED = 4 };
	struct ids recovering = { 0 };

	for (size_t i = 0; i < tp->n_parts; i++)
		if (tp->parts[i].flags & PT_RECOVERING)
			ids_push(&recovering, tp->parts[i].id);
	if (fact_is_provisional(view->cl, &tp->node))
		view_line(view, CELL_DIM, "Reported by the brokers. The topic's node in ZooKeeper is unknown.");
	if (tp->deleting)
		view_line(view, CELL_BUSY, "queued for deletion");
	if (recovering.n > 0)
		view_line(view, CELL_WRONG, "partition%s %s: recovering from an unclean leader election, records may be lost",
			  recovering.n == 1 ? "" : "s", ids_listed(&recovering, NAMED, view->page.text));
	if (tp->quoted_ids)
		view_line(view, CELL_WRONG, "The topic's node has broker ids as strings. The next controller can't start until this is fixed.");
	if (recreated.ms)
		view_line(view, CELL_WRONG, "recreated %s: the topic that you opened was deleted", UNITS_MOMENT(recreated, view->now));
	ids_fini(&recovering);
}

static void head_identity(struct view *view, const struct topic *tp, struct strbuf *sb)
{
	if (tp->node.know != KNOW_PRESENT)
		return;
	if (tp->topic_id)
		strbuf_printf(sb, "topic id %s", tp->topic_id);
	if (tp->created.ms)
		strbuf_printf(sb, "%screated %s ago", sb->len > 0 ? ", " : "", UNITS_DUR(view->now.ms - tp->created.ms));
	if (tp->last_change.ms)
		strbuf_printf(sb, "%slast change %s ago", sb->len > 0 ? ", " : "", UNITS_DUR(view->now.ms - tp->last_change.ms));
	if (sb->len > 0)
		head_put(view, sb, CELL_DIM);
}

static void put_reader(
	struct strbuf *out, const struct traffic *tr, const struct consumer_group *gr, const char *topic)
{
	struct group_sum sum = group_sum_of(gr, (struct topic_filter){ .name = topic }, tr->seen);
	const char *state = group_state_name(group_state_of(gr));

	if (sum.n == 0)
		strbuf_printf(out, "%s (left)", gr->name);
	else
		strbuf_printf(out, "%s (%s%slag %s)", gr->name, state ? state : "", state ? ", " : "",
			UNITS_COUNT_SO_FAR(sum.lag, sum.n_unknown == 0 && gr->is_current));
}

/* NULL: groups were not queried. */
static const char *readers_text(const struct traffic *tr, const char *topic, struct arena *ar)
{
	enum { READERS_NAMED = 4 };
	const char *why = traffic_why_incomplete(tr);
	SCOPED_STRBUF(out);
	size_t n = 0;

	if (tr->n_rounds == 0)
		return NULL;
	for (enum group_state state = 0; state < GROUP_STATES; state++)
		for (size_t i = 0; i < tr->n_groups; i++) {
			const struct consumer_group *gr = tr->groups[i];

			if (group_state_of(gr) != state)
				continue;
			if (!gr->is_current && !why)
				why = "some groups are unknown";
			if (!group_next(gr, (struct topic_filter){ .name = topic }, &(size_t){ 0 }) ||
				n++ >= READERS_NAMED)
				continue;
			strbuf_put(&out, n > 1 ? ", " : "");
			put_reader(&out, tr, gr, topic);
		}
	if (n > READERS_NAMED)
		strbuf_printf(&out, " and %s more", UNITS_COUNT((int64_t)(n - READERS_NAMED)));
	if (n == 0 && !why)
		return "Readers: none that commits offsets";
	return arena_printf(ar, "Readers (r): %s%s%s", n > 0 ? out.s : "none seen", why ? "; " : "",
		why ? why : "");
}

void topic_head(struct view *view, const struct topic *tp, wall_ms recreated)
{
	const char *readers = readers_text(view->cl->traffic, tp->name, view->page.text);
	struct under_causes causes = { .n = 0 };
	SCOPED_STRBUF(sb);

	set_title(view, tp);
	head_strip(view, tp);
	under_causes_add_topic(&causes, view->cl, tp);
	head_health(view, tp, &causes, &sb);
	if (behaviour_of(view->cl)->empties_isr)
		eligible_describe(view, tp);
	else
		head_waiting(view, tp, &sb);
	head_warnings(view, tp, recreated);
	head_capped(view, tp);
	head_unreadable(view, tp);
	if (!topic_name_is_legal(tp->name))
		view_line(view, CELL_WRONG, "Illegal name: Kafka would not create this topic.");
	if (readers)
		view_line(view, CELL_NORMAL, "%s", readers);
	head_overrides(view, tp, &sb);
	head_identity(view, tp, &sb);
	view_explain_rates(view);
	if (view_is_large(view))
		view_line(view, CELL_NORMAL, "%s", "");
	under_causes_fini(&causes);
}
