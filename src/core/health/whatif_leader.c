/* SPDX-License-Identifier: Apache-2.0 */
/* Checks whether the next leader of a partition keeps its records and serves its clients. */
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/cluster/error_codes.h"
#include "core/removal/newcomer.h"
#include "core/traffic/answers.h"
#include "whatif_survey.h"

/* ---- the facts that the checks need ---- */

static int log_cmp(const void *a, const void *b)
{
	const struct counted_log *x = a, *y = b;
	int order = strcmp(x->topic, y->topic);

	if (order != 0)
		return order;
	return (x->partition > y->partition) - (x->partition < y->partition);
}

/*
 * NULL: it needs no query. A log stays listed once it is, because the sizes of busy
 * replicas differ now and then, and each new entry makes the verdict wait.
 */
static struct counted_log *list_log(
	struct stop_survey *su, const struct effect *base, bool needs_offsets)
{
	const struct whatif *earlier = su->earlier;
	const struct counted_log *listed = NULL;
	struct counted_log log = {
		.topic = base->topic, .partition = base->partition, .next_leader = base->next_leader
	};

	if (earlier->n_logs > 0)
		listed = bsearch(&log, earlier->logs, earlier->n_logs, sizeof(log), log_cmp);
	if (listed && listed->next_leader == log.next_leader) {
		log.round = listed->round;
		log.is_repeated = listed->is_repeated;
	}
	if (!su->question->is_live || (!needs_offsets && log.round == 0))
		return NULL;
	*array_push(su->wi->logs, su->wi->n_logs, su->wi->cap_logs) = log;
	return &su->wi->logs[su->wi->n_logs - 1];
}

static bool is_queried(const struct stop_survey *su, const struct counted_log *log)
{
	return log->round != 0 && su->cl->traffic->n_rounds >= log->round;
}

static void await_answer(struct stop_survey *su, int32_t broker)
{
	survey_doubt(su, (struct whatif_doubt){ .kind = STOP_PENDING, .node = broker });
}

static void check_broker_facts(struct stop_survey *su, int32_t id)
{
	const struct broker *br = cluster_broker_find(su->cl, id);
	struct whatif_doubt no_settings = { .kind = STOP_NO_SETTINGS,
		.node = id,
		.why = poll_failure(su->cl, br, POLL_SETTINGS),
		.is_lasting = br->settings_fact.is_forbidden };
	struct whatif_doubt no_sizes = { .kind = STOP_NO_SIZES,
		.node = id,
		.why = poll_failure(su->cl, br, POLL_DISKS),
		.is_lasting = br->disks_fact.is_forbidden };
	bool is_unanswered =
		br->settings_fact.know == KNOW_UNKNOWN || br->disks_fact.know == KNOW_UNKNOWN;

	if (su->question->is_live && is_unanswered) {
		su->wi->awaits_brokers = true;
		await_answer(su, id);
	}
	if (no_settings.why)
		survey_gap(su, UNCHECKED_SETTINGS, no_settings);
	if (no_sizes.why)
		survey_gap(su, UNCHECKED_LOG_DIRS, no_sizes);
}

/* The controller may still reach a broker that kafops can't, and then elects it. */
static void check_unreached_leader(
	struct stop_survey *su, const struct partition *pt, int32_t next_leader)
{
	for (const int32_t *id = pt->ids; *id != next_leader; id++) {
		const struct broker *br = cluster_broker_find(su->cl, *id);
		bool may_lead = br && !survey_stops(su, *id) && ids_has(pt->isr, pt->n_isr, *id);

		if (may_lead && cluster_broker_is_silent(su->cl, br))
			survey_gap(su, UNCHECKED_SETTINGS,
				(struct whatif_doubt){ .kind = STOP_NO_SETTINGS,
					.node = *id,
					.why = "it doesn't answer, and leads next if it still "
					       "runs" });
	}
}

/* A missing right or an old format lasts. Another failure can pass. */
static bool refuses_offsets(const struct partition_log *log)
{
	return log &&
		(log->last_error == ERROR_TOPIC_FORBIDDEN || log->last_error == ERROR_OLD_FORMAT);
}

static bool has_failed_query(const struct cluster *cl, int32_t broker)
{
	const struct traffic_broker *br = traffic_broker_find(cl->traffic, broker);

	return br && (br->failure || br->has_slow_search);
}

/* NULL: no query has failed, so a size or a setting has changed since the last round. */
static const char *offsets_failure(const struct newcomer *nc, const struct partition_log *log)
{
	if (!log)
		return NULL;
	if (log->last_error == ERROR_TOPIC_FORBIDDEN)
		return "this login needs DESCRIBE on the topic";
	if (log->last_error == ERROR_OLD_FORMAT)
		return "its records have no timestamps";
	bool has_failed = log->last_error != 0 || log->range.start < 0 || log->range.end < 0;

	if (has_failed || has_failed_query(nc->cl, nc->broker) ||
		has_failed_query(nc->cl, nc->source))
		return "a query for its offsets has failed";
	return NULL;
}

/* The next leader's replica is smaller than the leader's, and no answer shows why. */
static void check_smaller_replica(
	struct stop_survey *su, const struct newcomer *nc, struct counted_log *listed)
{
	const struct partition_log *log = traffic_log(su->cl->traffic, nc->tp->name, nc->pt->id);
	struct whatif_doubt doubt = { .node = nc->broker, .topic = nc->tp->name };

	if (!fact_is_known(&nc->tp->config_fact)) {
		doubt.kind = STOP_NO_CONFIG;
		doubt.is_lasting = nc->tp->config_fact.know == KNOW_UNREADABLE;
		doubt.why = doubt.is_lasting ? nc->tp->config_why
					     : poll_failure(su->cl, NULL, POLL_TOPIC_CONFIGS);
		survey_gap(su, UNCHECKED_SETTINGS, doubt);
		return;
	}
	doubt.kind = STOP_NO_OFFSETS;
	doubt.is_lasting = refuses_offsets(log);
	doubt.why = offsets_failure(nc, log);
	if (!doubt.why && !listed->is_repeated) {
		listed->round = 0;
		listed->is_repeated = true;
		su->wi->awaits_offsets = true;
		await_answer(su, BROKER_NONE);
		return;
	}
	if (!doubt.why)
		doubt.why = "the brokers don't report its offsets";
	survey_gap(su, UNCHECKED_OFFSETS, doubt);
}

/* ---- the harms ---- */

/* Waiting helps if a replica that comes earlier in the list can still join the ISR. */
static bool stays_next_leader(const struct stop_survey *su, const struct newcomer *nc)
{
	for (const int32_t *id = nc->pt->ids; *id != nc->broker; id++)
		if (!survey_stops(su, *id))
			return false;
	return true;
}

static void add_leader_harm(
	struct stop_survey *su, const struct newcomer *nc, const struct effect *harm)
{
	if (!harm->is_accepted && !stays_next_leader(su, nc))
		survey_await_replicas(su, nc->tp, nc->pt);
	survey_add(su, harm, harm->kind);
}

/* The query for offsets has failed, and the next one may show that no record is affected. */
static bool may_count_later(
	const struct stop_survey *su, const struct newcomer *nc, const struct newcomer_loss *loss)
{
	if (!su->question->is_live || loss->amount.records >= 0 || loss->amount.bytes > 0)
		return false;
	return !refuses_offsets(traffic_log(su->cl->traffic, nc->tp->name, nc->pt->id));
}

static void add_loss(struct stop_survey *su, const struct newcomer *nc,
	const struct newcomer_loss *loss, struct effect harm)
{
	struct arena *ar = su->wi->ar;
	bool stays = stays_next_leader(su, nc);
	bool awaits_count = may_count_later(su, nc, loss);

	harm.kind = EFFECT_DATA_LOSS;
	harm.loss = arena_printf(
		ar, "%s:%d: %s", harm.topic, harm.partition, newcomer_loss_text(nc, loss, ar));
	harm.lost_records = loss->amount.records;
	harm.is_lasting = stays && !awaits_count;
	harm.is_accepted = survey_harm(su, HARM_LOSS, harm.topic, stays);
	su->wi->awaits_count |= stays && awaits_count && !harm.is_accepted;
	add_leader_harm(su, nc, &harm);
}

/* Returns the setting that the effect names; DEFAULTS: none. */
static enum default_id survey_records(
	struct stop_survey *su, const struct newcomer *nc, const struct effect *base)
{
	struct newcomer_loss loss = newcomer_worst_loss_of(nc);
	bool awaits_config = su->question->is_live && loss.needs_offsets &&
		nc->tp->config_fact.know == KNOW_UNKNOWN &&
		!poll_failure(su->cl, NULL, POLL_TOPIC_CONFIGS);
	struct counted_log *listed = list_log(su, base, loss.needs_offsets);
	bool awaits_offsets = listed && loss.needs_offsets && !is_queried(su, listed);

	su->wi->awaits_offsets |= awaits_offsets;
	if (awaits_offsets || awaits_config) {
		await_answer(su, BROKER_NONE);
		return DEFAULTS;
	}
	if (loss.cause != LOSS_NONE) {
		add_loss(su, nc, &loss, *base);
		return loss.setting;
	}
	if (!su->question->is_live && !su->unrecorded)
		su->unrecorded = newcomer_unchecked_text(nc, su->wi->ar);
	if (listed && loss.is_unchecked)
		check_smaller_replica(su, nc, listed);
	else if (listed)
		listed->is_repeated = false;
	return DEFAULTS;
}

/* Consent for an outage of the topic also covers each listener. */
static bool accepts_listener(struct stop_survey *su, const struct effect *harm, const char *name)
{
	if (survey_harm(su, HARM_OUTAGE, harm->topic, false))
		return true;
	name = arena_printf(su->wi->ar, LISTENER_PREFIX "%s", name);
	return survey_harm(su, HARM_OUTAGE, name, harm->is_lasting);
}

/* False: the next leader has each listener that most brokers have. */
static bool survey_listeners(struct stop_survey *su, const struct newcomer *nc, struct effect harm)
{
	const char *name;

	harm.kind = EFFECT_NO_LISTENER;
	harm.is_lasting = stays_next_leader(su, nc);
	harm.is_accepted = true;
	for (int at = 0; (name = newcomer_next_missing_listener(nc, &at));) {
		if (harm.is_accepted)
			harm.listener = arena_strdup(su->wi->ar, name);
		harm.is_accepted &= accepts_listener(su, &harm, name);
	}
	if (harm.listener)
		add_leader_harm(su, nc, &harm);
	return harm.listener != NULL;
}

/* The controller also elects a broker that Metadata omits because it lacks kafops's listener. */
static void survey_omitted_leader(struct stop_survey *su, const struct topic *tp,
	const struct partition *pt, struct effect harm)
{
	size_t n_omitted = 0;

	for (const int32_t *id = pt->ids; *id != harm.next_leader; id++) {
		const struct broker *br = cluster_broker_find(su->cl, *id);

		if (br && br->lacks_listener && !survey_stops(su, *id) &&
			ids_has(pt->isr, pt->n_isr, *id)) {
			harm.next_leader = *id;
			harm.kind = EFFECT_NO_LISTENER;
			break;
		}
	}
	if (harm.kind != EFFECT_NO_LISTENER)
		return;
	for (size_t i = 0; i < su->cl->n_brokers; i++)
		n_omitted += su->cl->brokers[i]->lacks_listener;
	struct newcomer nc = { .tp = tp, .pt = pt, .broker = harm.next_leader };

	if (n_omitted >= cluster_brokers_up(su->cl))
		return;
	harm.is_lasting = stays_next_leader(su, &nc);
	harm.is_accepted = survey_harm(su, HARM_OUTAGE, harm.topic, harm.is_lasting);
	add_leader_harm(su, &nc, &harm);
}

void survey_next_leader(struct stop_survey *su, const struct topic *tp, const struct partition *pt,
	const struct effect *base)
{
	struct newcomer nc = newcomer_of(su->defaults, tp, pt, base->next_leader);

	check_unreached_leader(su, pt, nc.broker);
	check_broker_facts(su, pt->leader);
	check_broker_facts(su, nc.broker);
	enum default_id explained = survey_records(su, &nc, base);
	uint64_t differences = newcomer_differences(&nc);

	if (survey_listeners(su, &nc, *base))
		differences &= ~default_bit(DEFAULT_LISTENERS);
	else
		survey_omitted_leader(su, tp, pt, *base);
	for (enum default_id id = 0; differences && id < DEFAULTS; id++)
		if ((differences & default_bit(id)) && id != explained &&
			su->differences[id].n++ == 0)
			su->differences[id].first = nc;
}

static void add_note(struct whatif *wi, const char *text)
{
	if (text)
		*array_push(wi->notes, wi->n_notes, wi->cap_notes) = text;
}

void survey_end_next_leaders(struct stop_survey *su)
{
	struct whatif *wi = su->wi;

	if (wi->n_logs > 0)
		qsort(wi->logs, wi->n_logs, sizeof(*wi->logs), log_cmp);
	if (wi->doubt.kind == STOP_NO_DOUBT)
		add_note(wi, su->unrecorded);
	for (enum default_id id = 0; id < DEFAULTS; id++) {
		const struct differing_leaders *all = &su->differences[id];

		if (all->n > 0)
			add_note(wi, newcomer_warning_text(&all->first, id, all->n, wi->ar));
	}
}
