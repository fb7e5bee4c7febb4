/* SPDX-License-Identifier: Apache-2.0 */
/* Gives a process without ZooKeeper the answers of its polls, each from an earlier moment. */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "core/cluster/metadata.h"
#include "core/model/model.h"
#include "tests/sim/runs/world.h"

/* Before Kafka 2.7, leaders report the changes of ISRs in batches. */
enum { EVERY_MS = 1000, ISR_BATCH_MS = 40000 };

static bool is_listed(const struct sim_topic *tp)
{
	return tp->n_parts > 0 && !tp->is_deleting;
}

static bool lacks_ids(const struct world *w)
{
	return w->version < KAFKA_VERSION(2, 8);
}

static struct event *event_of(struct world *w, enum event_kind kind)
{
	return event_of_broker(kind, w->controller, NULL, (mono_ms){ w->now }, process_wall(w));
}

static struct ids ids_of(struct arena *ar, const struct replicas *list, unsigned mask)
{
	struct replicas some = replicas_among(list, mask);
	int32_t *v = ar ? arena_alloc(ar, sizeof(some.v)) : mem_alloc(sizeof(some.v));

	return (struct ids){ memcpy(v, some.v, sizeof(some.v)), (uint32_t)some.n };
}

static struct md_partition partition_of(struct world *w, struct sim_part *pt, struct arena *ar)
{
	if (!lacks_ids(w) || pt->reported_epoch != pt->epoch || !pt->reported_isr ||
		w->now / ISR_BATCH_MS != pt->reported_at / ISR_BATCH_MS)
		pt->reported_isr = pt->isr;
	pt->reported_epoch = pt->epoch;
	pt->reported_at = w->now;
	struct ids replicas = ids_of(ar, &pt->replicas, ~0U);
	struct ids isr = ids_of(ar, &pt->replicas, pt->reported_isr);

	return (struct md_partition){ pt->id, pt->leader ? pt->leader : BROKER_NONE, pt->epoch,
		.replicas = replicas.v, .n_replicas = replicas.n, .isr = isr.v, .n_isr = isr.n };
}

/* The broker answers from a cache that the controller doesn't reach for a while. */
void cache_stalls(struct world *w, const struct action *ac)
{
	if (!w->is_polled || w->now < w->stalled_until)
		return;
	trace(w, "FAULT cache_stalls, %d s", (int)(ac->duration / SECOND));
	w->stalled_parts = memcpy(arena_alloc(w->ar, sizeof(w->parts)), w->parts, sizeof(w->parts));
	w->stalled_until = w->now + ac->duration;
}

static struct event *describe_cluster(struct world *w)
{
	struct sim_part *parts = w->now < w->stalled_until ? w->stalled_parts : w->parts;
	struct event *ev = event_of(w, EV_METADATA);
	struct arena *ar = arena_new(0);
	struct metadata md = { .controller = w->controller,
		.cluster_id = "simulated",
		.brokers = arena_alloc(ar, BROKERS * sizeof(*md.brokers)),
		.topics = arena_alloc(ar, TOPICS * sizeof(*md.topics)),
		.partitions = arena_alloc(ar, PARTS * sizeof(*md.partitions)) };

	EACH_BROKER (w, id)
		if (w->brokers[id].is_registered)
			md.brokers[md.n_brokers++] =
				(struct md_broker){ id, 9092, .host = "kafka" };
	for (int t = 0; t < TOPICS; t++) {
		if (!is_listed(&w->topics[t]))
			continue;
		struct md_topic *mt = &md.topics[md.n_topics++];

		*mt = (struct md_topic){ w->topics[t].name,
			.id = { (uint8_t)(lacks_ids(w) ? 0 : t + 1) },
			.partitions = md.partitions + md.n_partitions };
		for (struct sim_part *pt = parts; pt < parts + w->n_parts; pt++)
			if (pt->topic == &w->topics[t] && pt->replicas.n)
				mt->partitions[mt->n_partitions++] = partition_of(w, pt, ar);
		md.n_partitions += mt->n_partitions;
	}
	metadata_sort(&md);
	ev->u.metadata = mem_dup(
		&(struct metadata_answer){ ar, md, .is_all = true }, sizeof(*ev->u.metadata));
	return ev;
}

static struct event *describe_ends(struct world *w)
{
	struct event *ev = event_of(w, EV_END_OFFSETS);
	struct offset_list *list = &ev->u.offsets;

	list->v = mem_array(PARTS, sizeof(*list->v));
	EACH_PART (w, pt)
		list->v[list->n++] =
			(struct listed_offset){ mem_strdup(pt->topic->name), pt->id, { 0, 0 } };
	return ev;
}

static struct event *describe_firsts(struct world *w)
{
	struct event *ev = describe_ends(w);

	ev->kind = EV_FIRST_RECORDS;
	return ev;
}

static struct event *describe_configs(struct world *w)
{
	struct event *ev = event_of(w, EV_TOPIC_CONFIGS);
	struct topic_configs *configs = &ev->u.topic_configs;

	configs->v = mem_array(TOPICS, sizeof(*configs->v));
	for (int t = 0; t < TOPICS; t++) {
		const char *list = w->topics[t].config[THROTTLE_FOLLOWER_LIST];
		struct topic_config *config = &configs->v[configs->n++];

		*config = (struct topic_config){ mem_strdup(w->topics[t].name),
			.is_read = is_listed(&w->topics[t]) };
		config->overrides.v = mem_array(1, sizeof(*config->overrides.v));
		if (list)
			config->overrides.v[config->overrides.n++] = (struct kafka_setting){
				mem_strdup(throttle_setting_name(THROTTLE_FOLLOWER_LIST)),
				mem_strdup(list)
			};
	}
	return ev;
}

static int move_cmp(const void *a, const void *b)
{
	const struct reassigning *x = a, *y = b;
	int by = topic_name_cmp(x->topic, y->topic);

	return by ? by : ids_cmp(&x->as.partition, &y->as.partition);
}

void polled_list_moves(struct world *w, struct reassigning_list *list)
{
	list->v = mem_array(PARTS, sizeof(*list->v));
	EACH_PART (w, pt)
		if (part_is_moving(pt))
			list->v[list->n++] = (struct reassigning){ mem_strdup(pt->topic->name),
				{ pt->id, ids_of(NULL, &pt->replicas, ~0U),
					ids_of(NULL, &pt->replicas, pt->adding),
					ids_of(NULL, &pt->replicas, pt->removing) } };
	qsort(list->v, list->n, sizeof(*list->v), move_cmp);
}

void polled_hasten_configs(struct process *pr)
{
	pr->cluster_polls[POLLS_CONFIGS].next_at = pr->w->now;
}

/* Each leader answers for its own partitions. */
static void apply_offsets(struct process *pr, struct event *ev)
{
	EACH_BROKER (pr->w, id) {
		struct event *copy = describe_ends(pr->w);

		copy->kind = ev->kind;
		copy->id = id;
		copy->round_trip = ev->round_trip;
		if (pr->polls[id].link == LINK_UP)
			model_apply(pr->md, copy);
		else
			event_free(&copy);
	}
	event_free(&ev);
}

bool polled_deliver(struct process *pr)
{
	static struct event *(*const describe[CLUSTER_POLLS])(struct world *w) = { describe_cluster,
		describe_configs, describe_ends, describe_firsts };
	struct world *w = pr->w;
	bool has_news = false;

	for (int i = 0; i < CLUSTER_POLLS; i++) {
		struct poll *poll = &pr->cluster_polls[i];

		if (!pr->is_connected)
			event_free(&poll->answer);
		else if (!poll->answer && w->now >= poll->next_at && w->controller &&
			w->brokers[w->controller].is_running) {
			poll->answer = describe[i](w);
			poll->at = w->now + facts_draw_lag(pr);
			/* kafops requests offsets as soon as a partition needs them. */
			poll->next_at = w->now +
				(i < POLLS_ENDS ? EVERY_MS + draw(w, -1, 1) * TICK
						: draw(w, TICK, EVERY_MS));
		}
		if (!poll->answer || w->now < poll->at)
			continue;
		poll->answer->round_trip = (uint16_t)(w->now - poll->answer->seen.ms);
		poll->answer->seen.ms = w->now;
		if (i < POLLS_ENDS)
			model_apply(pr->md, poll->answer);
		else
			apply_offsets(pr, poll->answer);
		poll->answer = NULL;
		has_news = true;
	}
	return has_news;
}
