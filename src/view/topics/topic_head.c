/* SPDX-License-Identifier: Apache-2.0 */
#include "topic_head.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/zookeeper/ids.h"
#include "view/text/broker_facts.h"
#include "view/text/topic_facts.h"
#include "view/text/under_text.h"

static const char min_isr_name[] = "min.insync.replicas";

/* Where there is no room left the line is dropped: the first ones matter most. */
static void head_put(struct topic_head *th, struct strbuf *sb, enum cell_style style)
{
	if (th->n < VM_HEAD_LINES_MAX) {
		th->lines[th->n].text = arena_strdup(th->text, sb->s);
		th->lines[th->n].style = (uint8_t)style;
		th->n++;
	}
	strbuf_clear(sb);
}

static void put_rf(struct strbuf *sb, const struct topic *tp)
{
	int32_t low, high;

	topic_rf_range(tp, &low, &high);
	if (tp->rf < 0)
		strbuf_put(sb, "   RF ?");
	else if (low == high)
		strbuf_printf(sb, "   RF %d", low);
	else
		strbuf_printf(sb, "   RF %d to %d", low, high);
}

/* "1.2 TiB": of all replicas; "1.2 TiB?" while some broker has not reported. Nothing before any has. */
static void put_size(struct strbuf *sb, const struct cluster *cl, const struct topic *tp)
{
	char text[UNITS_TEXT_MAX];

	if (tp->size_bytes > 0 || (tp->n_sized > 0 && cluster_size_is_whole(cl, tp)))
		strbuf_printf(sb, "   %s", units_bytes_so_far(text, tp->size_bytes, cluster_size_is_whole(cl, tp)));
}

/* "   min.insync.replicas 2 (default)": what the leaders' own settings say where the topic has no override; "1 to 2" where they differ. */
static void put_min_isr(struct strbuf *sb, const struct cluster *cl, const struct topic *tp)
{
	int32_t low = -1, high = -1;

	for (size_t i = 0; i < tp->n_parts; i++) {
		int32_t n = cluster_min_isr(cl, tp, &tp->parts[i]);

		if (n < 0)
			continue;
		low = low < 0 || n < low ? n : low;
		high = n > high ? n : high;
	}
	if (high >= 0 && low == high)
		strbuf_printf(sb, "   min.insync.replicas %d (default)", low);
	else if (high >= 0)
		strbuf_printf(sb, "   min.insync.replicas %d to %d (brokers' defaults)", low, high);
}

/* "orders.events   48 partitions   RF 3   1.2 TiB   min.insync.replicas 2": what matters for safety. */
static void set_title(struct topic_head *th, const struct topic *tp, const char *count, struct strbuf *sb)
{
	const char *min = zk_config_find(&tp->config, min_isr_name);

	strbuf_printf(sb, "%s   ", tp->name);
	if (tp->node.know != KNOW_PRESENT && tp->n_parts == 0) {
		strbuf_put(sb, tp->node.know == KNOW_UNREADABLE ? "unreadable" : "not read yet");
	} else {
		strbuf_put(sb, count);
		put_rf(sb, tp);
		put_size(sb, th->cl, tp);
	}
	if (min)
		strbuf_printf(sb, "   %s %s", min_isr_name, min);
	else
		put_min_isr(sb, th->cl, tp);
	th->title = arena_strdup(th->text, sb->s);
	strbuf_clear(sb);
}

/* Config overrides but for that in the title. */
static void head_overrides(struct topic_head *th, const struct topic *tp, struct strbuf *sb)
{
	for (size_t i = 0; i < tp->config.n; i++)
		if (strcmp(tp->config.v[i].key, min_isr_name) != 0)
			strbuf_printf(sb, "%s%s %s", sb->len ? "   " : "", tp->config.v[i].key, tp->config.v[i].value);
	if (sb->len > 0)
		head_put(th, sb, CELL_NORMAL);
}

static void put_since(struct strbuf *sb, const struct topic_head *th, const struct topic *tp, unsigned flag)
{
	struct since since = topic_since(tp, flag);
	char text[UNITS_TEXT_MAX];

	if (since.at.ms)
		strbuf_printf(sb, " since %s", units_since(text, since.at, since.exact, th->now));
}

/* "12 under-replicated since 03:09:51, all missing broker 7" */
static void put_under(struct strbuf *sb, const struct topic_head *th, const struct topic *tp, const struct under_causes *uc, size_t n)
{
	char text[UNITS_TEXT_MAX];

	strbuf_printf(sb, "%s under-replicated", units_count(text, (int64_t)n));
	put_since(sb, th, tp, PT_UNDER);
	under_put_short(sb, uc, n);
}

static void put_count(struct strbuf *sb, const struct topic *tp, unsigned flag, const char *words)
{
	uint32_t n = topic_count(&tp->counts, flag);
	char text[UNITS_TEXT_MAX];

	if (n > 0)
		strbuf_printf(sb, "%s%s %s", sb->len ? ", " : "", units_count(text, n), words);
}

/* The line that is always there: what is wrong, or that nothing is. */
static void head_health(struct topic_head *th, const struct topic *tp, const struct under_causes *uc, struct strbuf *sb)
{
	uint32_t under = topic_count(&tp->counts, PT_UNDER), known = topic_count(&tp->counts, PT_KNOWN);
	uint32_t unreadable = topic_count(&tp->counts, PT_UNREADABLE);
	enum cell_style style = CELL_NORMAL;
	char text[UNITS_TEXT_MAX];

	put_count(sb, tp, PT_OFFLINE, "offline");
	put_since(sb, th, tp, PT_OFFLINE);
	put_count(sb, tp, PT_UNDER_MIN, "under min ISR");
	if (under > 0) {
		strbuf_put(sb, sb->len ? ", " : "");
		put_under(sb, th, tp, uc, under);
	}
	put_count(sb, tp, PT_UNREADABLE, "unreadable");
	if (sb->len > 0)
		style = CELL_WRONG;
	put_count(sb, tp, PT_MOVING, "moving");
	put_count(sb, tp, PT_ALIVE_UNKNOWN, "with unknown leader state");
	if (sb->len == 0 && known == tp->n_parts && tp->n_parts > 0)
		strbuf_put(sb, tp->n_parts == 1 ? "in sync" : "all in sync");
	if (sb->len == 0 && tp->n_parts == 0 && tp->node.know == KNOW_PRESENT)
		strbuf_put(sb, "no partitions");
	if (known + unreadable < tp->n_parts)
		strbuf_printf(sb, "%s%s not read yet", sb->len ? ", " : "", units_count(text, (int64_t)(tp->n_parts - known - unreadable)));
	put_count(sb, tp, PT_NOT_PREFERRED, "not preferred");
	head_put(th, sb, style);
}

/* "The offline partitions are waiting for broker 3. It may have the only copy.": they get a leader when it starts. */
static void head_waiting(struct topic_head *th, const struct topic *tp, struct strbuf *sb)
{
	struct ids down = { NULL, 0 };

	for (size_t i = 0; i < tp->n_parts; i++)
		for (uint32_t j = 0; j < tp->parts[i].n_isr; j++)
			if (health_waits_for(th->cl, &tp->parts[i], tp->parts[i].isr[j]))
				ids_add(&down, tp->parts[i].isr[j]);
	if (down.n > 0) {
		ids_sort(&down);
		strbuf_printf(sb, "The offline partition%s waiting for ", topic_count(&tp->counts, PT_OFFLINE) == 1 ? " is" : "s are");
		brokers_put(sb, &down);
		strbuf_put(sb, down.n == 1 ? ". It may have the only copy." : ". They may have the only copies.");
		head_put(th, sb, CELL_WRONG);
	}
	ids_fini(&down);
}

/* What to do, of each cause for which there is something. */
static void head_advice(struct topic_head *th, const struct topic *tp, const struct under_causes *uc, struct strbuf *sb)
{
	for (int c = 0; c < UNDER_CAUSES; c++) {
		struct strbuf line;

		under_put_advice(sb, th->cl, tp, uc, (enum under_cause)c);
		strbuf_init(&line);
		for (const char *at = sb->s; *at; at += *at == '\n') {
			size_t len = strcspn(at, "\n");

			strbuf_putn(&line, at, len);
			head_put(th, &line, CELL_NORMAL);
			at += len;
		}
		strbuf_fini(&line);
		strbuf_clear(sb);
	}
}

static const struct partition *first_with(const struct topic *tp, unsigned flag)
{
	for (size_t i = 0; i < tp->n_parts; i++)
		if (tp->parts[i].flags & flag)
			return &tp->parts[i];
	return NULL;
}

static void head_unreadable(struct topic_head *th, const struct topic *tp, struct strbuf *sb)
{
	const struct partition *pt = first_with(tp, PT_UNREADABLE);

	if (tp->node.know == KNOW_UNREADABLE) {
		strbuf_printf(sb, "The topic's node can't be read: %s", why_text(tp->why));
		head_put(th, sb, CELL_WRONG);
	}
	if (tp->config_fact.know == KNOW_UNREADABLE) {
		strbuf_printf(sb, "Config overrides can't be read: %s", why_text(tp->config_why));
		head_put(th, sb, CELL_WRONG);
	}
	if (pt) {
		strbuf_printf(sb, "The state of partition %d can't be read: %s", pt->id, why_text(pt->why));
		head_put(th, sb, CELL_WRONG);
	}
}

static void head_warnings(struct topic_head *th, const struct topic *tp, struct strbuf *sb)
{
	if (tp->node.source == SOURCE_BROKERS) {
		strbuf_put(sb, "Reported by the brokers. The topic's node in ZooKeeper is unknown.");
		head_put(th, sb, CELL_DIM);
	}
	if (tp->deleting) {
		strbuf_put(sb, "queued for deletion");
		head_put(th, sb, CELL_BUSY);
	}
	if (topic_count(&tp->counts, PT_RECOVERING) > 0) {
		strbuf_put(sb, topic_count(&tp->counts, PT_RECOVERING) == 1 ? "partition " : "partitions ");
		topic_put_partitions(sb, tp, PT_RECOVERING);
		strbuf_put(sb, ": recovering from an unclean leader election, records may be lost");
		head_put(th, sb, CELL_WRONG);
	}
	if (tp->quoted_ids) {
		strbuf_put(sb, "The topic's node has broker ids as strings. The next controller can't start until this is fixed.");
		head_put(th, sb, CELL_WRONG);
	}
	if (th->again_since.ms) {
		char text[UNITS_TEXT_MAX];

		strbuf_printf(sb, "recreated %s: the topic that you opened was deleted",
			      units_moment(text, th->again_since, th->now));
		head_put(th, sb, CELL_WRONG);
	}
}

static void head_identity(struct topic_head *th, const struct topic *tp, struct strbuf *sb)
{
	char text[UNITS_TEXT_MAX];

	if (tp->node.know != KNOW_PRESENT)
		return;
	strbuf_printf(sb, "topic id %s", tp->topic_id ? tp->topic_id : "-");
	if (tp->created.ms)
		strbuf_printf(sb, ", created %s ago", units_dur(text, th->now.ms - tp->created.ms));
	if (tp->last_change.ms)
		strbuf_printf(sb, ", last change %s ago", units_dur(text, th->now.ms - tp->last_change.ms));
	head_put(th, sb, CELL_DIM);
}

static void set_title_gone(struct topic_head *th, struct strbuf *sb)
{
	char text[UNITS_TEXT_MAX];

	strbuf_put(sb, th->name);
	if (th->gone_since.ms)
		strbuf_printf(sb, "   deleted %s", units_moment(text, th->gone_since, th->now));
	else
		strbuf_put(sb, th->cl->topics_fact.know == KNOW_UNKNOWN ? "   not read yet" : "   no such topic");
	th->title = arena_strdup(th->text, sb->s);
}

void topic_head_set(struct topic_head *th, const struct cluster *cl, const struct topic *tp, const char *name, const char *count,
	wall_ms gone_since, wall_ms again_since, wall_ms now)
{
	struct under_causes causes = { .n = 0 };
	struct strbuf sb;

	strbuf_init(&sb);
	arena_clear(th->text);
	th->n = 0;
	th->cl = cl;
	th->name = name;
	th->gone_since = gone_since;
	th->again_since = again_since;
	th->now = now;
	if (!tp) {
		set_title_gone(th, &sb);
	} else {
		set_title(th, tp, count, &sb);
		under_causes_add_topic(&causes, cl, tp);
		head_health(th, tp, &causes, &sb);
		head_waiting(th, tp, &sb);
		head_advice(th, tp, &causes, &sb);
		head_warnings(th, tp, &sb);
		head_unreadable(th, tp, &sb);
		head_overrides(th, tp, &sb);
		head_identity(th, tp, &sb);
	}
	under_causes_fini(&causes);
	strbuf_fini(&sb);
}

void topic_head_init(struct topic_head *th)
{
	memset(th, 0, sizeof(*th));
	th->text = arena_new(0);
}

void topic_head_fini(struct topic_head *th)
{
	arena_free(&th->text);
	memset(th, 0, sizeof(*th));
}
