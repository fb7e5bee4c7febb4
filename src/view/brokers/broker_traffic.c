/* SPDX-License-Identifier: Apache-2.0 */
#include "broker_traffic.h"

#include "base/minmax.h"
#include "base/utf8.h"
#include "view/list/advice.h"

enum { HOT_FROM = 100 * 1024 /* bytes per second; less troubles no broker */ };
enum { NAME_LEAST = 10, NAME_MOST = 60, BAR_COLUMNS = 8, FIGURES_COLUMNS = 50 };
static const double hot_ratio = 1.5;

/* The mean of the other brokers whose rates are known. */
struct other_brokers {
	size_t n;
	double per_s, leaders;
};

static struct other_brokers others_of(const struct cluster *cl, const struct broker *br)
{
	struct other_brokers others = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++) {
		if (cl->brokers[i] == br || !broker_has_rates(cl->brokers[i]))
			continue;
		others.n++;
		others.per_s += cl->brokers[i]->disks->led_per_s;
		others.leaders += cl->brokers[i]->leaders;
	}
	if (others.n > 0) {
		others.per_s /= (double)others.n;
		others.leaders /= (double)others.n;
	}
	return others;
}

bool broker_is_hot(const struct cluster *cl, const struct broker *br)
{
	if (!broker_has_rates(br) || br->disks->led_per_s < HOT_FROM)
		return false;
	struct other_brokers others = others_of(cl, br);

	return others.n > 0 && br->disks->led_per_s >= hot_ratio * others.per_s;
}

static void rank_topic(struct broker_traffic *traffic, const struct led_topic *topic)
{
	for (size_t i = BUSIEST_TOPICS; i-- > 0 && traffic->topics[i].per_s < topic->per_s;) {
		if (i + 1 < BUSIEST_TOPICS)
			traffic->topics[i + 1] = traffic->topics[i];
		traffic->topics[i] = *topic;
	}
}

static void add_topic(
	struct broker_traffic *traffic, const struct broker *br, const struct topic *tp)
{
	struct led_topic topic = { .n_partitions = tp->n_parts };
	size_t n;
	const struct disk_replica *replicas = disks_topic(br->disks, tp->name, &n);

	for (size_t i = 0; i < n; i++) {
		const struct partition *pt = topic_partition_find(tp, replicas[i].partition);

		if (!pt || pt->leader != br->id || replicas[i].is_future)
			continue;
		double per_s = rate_of_replica(br, &replicas[i]).per_s;

		topic.n_led++;
		if (per_s <= 0)
			continue;
		topic.per_s += per_s;
		if (per_s > topic.busiest_per_s) {
			topic.busiest = pt->id;
			topic.busiest_per_s = per_s;
		}
		if (pt->flags & PT_NOT_PREFERRED) {
			traffic->n_borrowed++;
			traffic->borrowed_per_s += per_s;
		}
	}
	str_printf(topic.name, sizeof(topic.name), "%s", tp->name);
	rank_topic(traffic, &topic);
}

struct broker_traffic broker_traffic_of(const struct cluster *cl, const struct broker *br)
{
	struct broker_traffic traffic = { 0 };
	const char *last = NULL; /* the replicas of a topic share its name */

	if (!broker_has_rates(br))
		return traffic;
	for (size_t i = 0; i < br->disks->n_growing; i++) {
		const char *name = br->disks->replicas[br->disks->growing[i].at].topic;
		const struct topic *tp = name != last ? cluster_topic_find(cl, name) : NULL;

		if (tp)
			add_topic(&traffic, br, tp);
		last = name;
	}
	return traffic;
}

/* What the broker gets because it leads more than its share of the topic's partitions. */
static double surplus_of(const struct led_topic *topic, size_t n_brokers)
{
	size_t share = (topic->n_partitions + n_brokers - 1) / n_brokers;

	if (topic->n_led <= share)
		return 0;
	return topic->per_s * (double)(topic->n_led - share) / (double)topic->n_led;
}

/* The first cause that explains half of what the broker gets above the cluster's mean. */
static const char *cause_text(
	const struct view *view, const struct broker *br, const struct broker_traffic *traffic)
{
	struct other_brokers others = others_of(view->cl, br);
	size_t n_brokers = others.n + 1;
	double excess =
		(br->disks->led_per_s - others.per_s) * (double)others.n / (double)n_brokers;
	struct arena *ar = view->page.text;

	if (traffic->borrowed_per_s >= excess / 2)
		return arena_printf(ar, "It leads %s in place of the preferred leader.",
			view_counted(view, traffic->n_borrowed, "busy partition"));
	for (size_t i = 0; i < BUSIEST_TOPICS; i++) {
		const struct led_topic *topic = &traffic->topics[i];
		bool is_skewed = topic->busiest_per_s > topic->per_s * 2 / 3;

		if (!is_skewed && surplus_of(topic, n_brokers) >= excess / 2)
			return arena_printf(ar, "It leads too many partitions of %s.", topic->name);
		if (topic->busiest_per_s >= excess / 2)
			return arena_printf(ar, "Partition %d of %s alone gets %s/s.",
				topic->busiest, topic->name,
				UNITS_BYTES(rate_whole(topic->busiest_per_s)));
	}
	if (br->leaders >= hot_ratio * others.leaders)
		return arena_printf(ar, "It leads %s, and the others %.0f on average.",
			view_counted(view, br->leaders, "partition"), others.leaders);
	return "Its partitions are busier than those of the others.";
}

struct cell topic_rate_cell(
	const struct view *view, const char *topic, size_t columns, double per_s, double total)
{
	struct arena *ar = view->page.text;
	int room = view->page.width - FIGURES_COLUMNS;
	bool has_bar = room >= NAME_LEAST;
	struct cell cell = { 0 };
	SCOPED_STRBUF(name);

	if (!has_bar)
		room += BAR_COLUMNS + 3;
	columns = MIN(columns, (size_t)MIN(MAX(room, NAME_LEAST), NAME_MOST));
	size_t used = names_put(view_names(view), &name, topic, columns);

	cell_printf(&cell, ar, CELL_NORMAL, "  %s%*s", name.s, (int)(columns - used + has_bar), "");
	if (has_bar)
		cell_append(&cell, ar,
			cell_meter(
				ar, CELL_CHART, rate_whole(per_s), rate_whole(total), BAR_COLUMNS));
	cell_printf(&cell, ar, CELL_NORMAL, " %8s/s", UNITS_BYTES(rate_whole(per_s)));
	return cell;
}

static void describe_topics(struct view *view, const struct broker_traffic *traffic, double total)
{
	size_t columns = 0;

	for (size_t i = 0; i < BUSIEST_TOPICS; i++)
		columns = MAX(columns, utf8_columns(traffic->topics[i].name));
	for (size_t i = 0; i < BUSIEST_TOPICS && traffic->topics[i].per_s > 0; i++) {
		const struct led_topic *topic = &traffic->topics[i];
		struct cell line = topic_rate_cell(view, topic->name, columns, topic->per_s, total);

		cell_printf(&line, view->page.text, CELL_DIM, "  leads %s of %s",
			view_count(view, topic->n_led), view_count(view, topic->n_partitions));
		view_line_cell(view, line);
	}
}

void broker_traffic_describe(
	struct view *view, const struct broker *br, const struct broker_traffic *traffic)
{
	struct arena *ar = view->page.text;

	if (!broker_has_rates(br) || br->disks->written_per_s <= 0)
		return;
	view_line(view, CELL_NORMAL, "%s/s in as leader, %s/s written in all",
		UNITS_BYTES(rate_whole(br->disks->led_per_s)),
		UNITS_BYTES(rate_whole(br->disks->written_per_s)));
	describe_topics(view, traffic, br->disks->led_per_s);
	if (!broker_is_hot(view->cl, br))
		return;
	struct cell line = cell_of(CELL_DEGRADED, "Hot:");

	cell_printf(&line, ar, CELL_NORMAL, " the other brokers get %s/s on average.",
		UNITS_BYTES(rate_whole(others_of(view->cl, br).per_s)));
	view_line_cell(view, line);
	view_line(view, CELL_NORMAL, "%s %s", cause_text(view, br, traffic),
		view_advice(view, "{Plan} to balance the traffic."));
}
