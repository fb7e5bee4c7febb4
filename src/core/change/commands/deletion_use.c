/* SPDX-License-Identifier: Apache-2.0 */
/* A deletion stops the clients of a topic that is being written, or that a running group reads. */
#include "deletion_use.h"

#include "base/map.h"
#include "core/cluster/health.h"
#include "core/groups/readers.h"
#include "core/rates/rates.h"
#include "core/zookeeper/zkconsumers.h"

/* ---- one topic ---- */

const char *command_rate_text(struct arena *ar, double bytes_per_s, double records_per_s)
{
	if (bytes_per_s >= 1)
		return arena_printf(ar, "%s/s", UNITS_BYTES(rate_whole(bytes_per_s)));
	if (bytes_per_s > 0)
		return "under 1 B/s";
	if (records_per_s >= 1)
		return arena_printf(
			ar, "%s/s", str_counted(ar, (uint64_t)rate_whole(records_per_s), "record"));
	if (records_per_s > 0)
		return "under 1 record/s";
	return bytes_per_s < 0 ? NULL : "0 B/s";
}

/* `rate` may be NULL. */
static const char *writes_text(struct check *ck, const char *fact, const char *rate)
{
	const char *effect = "The deletion stops these producers.";

	if (cluster_auto_creates(ck->cl) == KNOW_PRESENT)
		effect = "Stop the producers first, or they may recreate the topic at once.";
	if (rate == NULL)
		return arena_printf(ck->out.text, "%s. %s", fact, effect);
	return arena_printf(ck->out.text, "%s (%s). %s", fact, rate, effect);
}

static bool is_active(const struct appraisal *ap, const char *topic)
{
	for (size_t i = 0; ap != NULL && i < ap->n_active; i++)
		if (str_same(ap->active[i], topic))
			return true;
	return false;
}

/*
 * A producer may have started since the last sample. So a rate of 0 counts only if it includes the
 * ends that the appraisal's first round has read.
 */
static bool is_still_idle(const struct check *ck, const struct topic *tp)
{
	if (ck->fa->ap->writes_again.ms == 0)
		return false;
	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition_log *log =
			traffic_log(ck->cl->traffic, tp->name, tp->parts[i].id);

		if (log == NULL || log_rate(log, WINDOW_RECENT) < 0 ||
			gauge_has_risen(&log->written, WINDOW_RECENT))
			return false;
	}
	return true;
}

/* The item keeps the first ends, because a round forgets the logs that it doesn't read. */
static bool has_grown(struct check *ck, const struct topic *tp)
{
	struct command_item *it = ck->item;
	bool is_read = ck->fa->ap && !ck->fa->ap->groups_pending;
	bool is_longer = false;

	if (!it->first_ends && is_read) {
		it->first_ends =
			arena_alloc(ck->cm->text, (it->n_partitions + 1) * sizeof(int64_t));
		for (size_t i = 0; i < it->n_partitions; i++)
			it->first_ends[i] = -1;
	}
	for (size_t i = 0; it->first_ends && i < it->n_partitions && i < tp->n_parts; i++) {
		const struct partition_log *log =
			traffic_log(ck->cl->traffic, tp->name, tp->parts[i].id);

		if (log && it->first_ends[i] < 0)
			it->first_ends[i] = log->range.end;
		is_longer |= log && log->range.end > it->first_ends[i];
	}
	return is_longer;
}

static void check_writers(struct check *ck, struct deletion_use *use, const struct topic *tp)
{
	const struct appraisal *ap = ck->fa->ap;
	bool is_written = has_grown(ck, tp) || is_active(ap, tp->name);
	struct command_item *it = ck->item;
	const char *rate = NULL;

	it->bytes_per_s = rate_of_bytes(ck->cl, tp, NULL, WINDOW_RECENT).per_s;
	it->records_per_s = rate_of_records(ck->cl, tp, NULL, WINDOW_RECENT).per_s;
	it->has_rates = true;
	it->newest = appraisal_newest(ap, tp->name);
	if (it->newest.searched.ms)
		it->newest.age += dur_longer(ck->fa->now.ms - it->newest.searched.ms, 0);
	if (it->bytes_per_s > 0 || it->records_per_s > 0) {
		rate = command_rate_text(ck->out.text, it->bytes_per_s, it->records_per_s);
	} else if (!is_written) {
		ck->out.awaits_writes |= ap != NULL && ap->writes_pending && !is_still_idle(ck, tp);
		return;
	}
	it->newest = (struct newest_record){ .state = NEWEST_FOUND, .age = 0 };
	use->n_written++;
	if (it->bytes_per_s > 0) {
		use->n_with_bytes++;
		use->bytes_per_s += it->bytes_per_s;
	}
	check_harm(ck, HARM_OUTAGE,
		cluster_auto_creates(ck->cl) == KNOW_PRESENT ? "auto-create" : "last-writes",
		writes_text(ck, "Still receives writes", rate));
}

static void check_readers(struct check *ck, struct deletion_use *use, const struct topic *tp)
{
	struct arena *ar = ck->out.text;
	struct zk_readers others = zk_consumers_of(ck->cl->traffic->zk_consumers, tp->name);
	const char *first = NULL;
	size_t n = 0;

	for (size_t i = others.n; i-- > 0;) {
		if (!others.v[i].is_running)
			continue;
		first = others.v[i].group;
		n++;
	}
	if (!use->readers)
		use->readers = readers_by_topic(ck->cl->traffic, ar);
	/* The list is sorted backwards. */
	for (const struct topic_reader *at = map_find(use->readers, tp->name); at; at = at->next) {
		const struct consumer_group *gr = at->group;
		/* Its members can be known although its offsets aren't. */
		bool knows_members = gr->is_current || gr->described == gr->listed;

		if (!knows_members || !group_is_running(gr) || !group_is_reader(gr, tp->name))
			continue;
		first = gr->name;
		n++;
	}
	if (n == 0)
		return;
	const char *who = arena_printf(ar, "group %s", STR_QUOTE(first, 80));

	if (n > 1)
		who = arena_printf(ar, "%s and %s", who, str_counted(ar, n - 1, "more group"));
	struct finding *fi = check_harm(ck, HARM_OUTAGE, "running-group",
		arena_printf(ar, "Still read by %s. The deletion stops these consumers.", who));

	fi->text_of_many =
		"Running groups still read these topics. The deletion stops their consumers.";
	use->n_read++;
}

void deletion_check_use(struct check *ck, struct deletion_use *use, const struct topic *tp)
{
	check_writers(ck, use, tp);
	check_readers(ck, use, tp);
}

/* ---- all topics ---- */

/* The topics that receive writes share one warning on the page. */
static void sum_up_writers(struct check *ck, const struct deletion_use *use)
{
	struct arena *ar = ck->out.text;
	const char *rate = NULL;

	if (use->n_with_bytes > 0)
		rate = arena_printf(ar, "%s %s",
			use->n_with_bytes == use->n_written ? "together" : "at least",
			command_rate_text(ar, use->bytes_per_s, -1));
	const char *text = writes_text(ck, "These topics still receive writes", rate);

	for (size_t i = 0; i < ck->out.n; i++)
		if (finding_rank(&ck->out.v[i]) == WARNS_OF_WRITES)
			ck->out.v[i].text_of_many = text;
}

/* A question that is still open, or was never asked, is no warning. */
static void say_open(struct check *ck, const char *kind, const char *question)
{
	check_info(ck, kind, "%s %s.", ck->fa->ap ? "Still checking" : "Not checked:", question);
}

static void check_writes(
	struct check *ck, const struct deletion_use *use, const struct appraisal *ap)
{
	struct arena *ar = ck->out.text;
	size_t n = ck->cm->n_items;

	if (use->n_written == n && ap->n_active == 0) /* the rates have answered the question */
		return;
	if (!ap->writes_known && (ap->writes_pending || ck->fa->ap == NULL))
		say_open(ck, "last-writes-unknown", appraisal_writes_question(ap, n));
	else if (!ap->writes_known)
		check_warn(ck, "last-writes-unknown", "%s", appraisal_writes_unknown(ar, ap, n));
	else if (ap->n_active + use->n_written == 0)
		check_info(ck, "no-writes", "%s", appraisal_no_writes(ar, n));
}

static void check_groups(
	struct check *ck, const struct deletion_use *use, const struct appraisal *ap)
{
	size_t n = ck->cm->n_items;
	const char *found = appraisal_groups_found(ck->out.text, ap, n);
	const char *unknown = appraisal_groups_unknown(ck->out.text, ap, n);

	if (ap->n_groups > 0)
		check_warn(ck, "consumer-groups", "%s", found);
	if (!ap->groups_known && (ap->groups_pending || ck->fa->ap == NULL))
		say_open(ck, "consumer-groups-unknown", appraisal_groups_question(n));
	else if (unknown != NULL)
		check_warn(ck, "consumer-groups-unknown", "%s", unknown);
	else if (ap->n_groups + use->n_read == 0)
		check_info(ck, "no-consumer-groups", "%s", found);
}

static bool loses_all_topics(const struct check *ck, const struct consumer_group *gr)
{
	for (size_t i = 0; i < gr->n_parts; i++)
		if (!command_has_topic(ck->cm, gr->parts[i].log->topic))
			return false;
	return gr->n_parts > 0;
}

static void note_bare_groups(struct check *ck)
{
	enum { NAMED_MAX = 5 };
	const struct traffic *tr = ck->cl->traffic;
	size_t n = 0;
	SCOPED_STRBUF(names);

	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];
		bool is_kept =
			broker_keeps_bare_groups(cluster_broker_find(ck->cl, gr->coordinator));

		if (!is_kept || !gr->is_current || gr->n_members > 0 || !loses_all_topics(ck, gr))
			continue;
		if (n++ < NAMED_MAX)
			strbuf_printf(&names, "%s%s", n > 1 ? ", " : "", STR_QUOTE(gr->name, 80));
	}
	if (n > NAMED_MAX)
		strbuf_printf(&names, " and %zu more", n - NAMED_MAX);
	if (n > 0)
		check_info(ck, GROUPS_WITHOUT_TOPICS, "Kafka still lists %s without a topic: %s.",
			str_counted(ck->out.text, n, "group"), names.s);
}

void deletion_sum_up_use(struct check *ck, struct deletion_use *use)
{
	static const struct appraisal not_queried;
	const struct appraisal *ap = ck->fa->ap != NULL ? ck->fa->ap : &not_queried;

	sum_up_writers(ck, use);
	check_writes(ck, use, ap);
	check_groups(ck, use, ap);
	note_bare_groups(ck);
	map_free(&use->readers, NULL);
}
