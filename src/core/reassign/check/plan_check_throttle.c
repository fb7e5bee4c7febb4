/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for the throttle of a plan: whether it has one, and whether that can hold. */
#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "plan_check_impl.h"

static const char *list_text(const struct topic *tp, enum throttle_setting setting)
{
	return kafka_config_find(&tp->config, throttle_setting_name(setting));
}

void throttle_facts_fini(struct throttle_facts *tf)
{
	mem_free(&tf->sharers);
	strset_fini(&tf->topics);
}

void throttle_facts_read(struct throttle_facts *tf, const struct cluster *cl)
{
	const char **names = mem_array(cl->n_topics + 1, sizeof(*names));
	size_t n = 0;

	throttle_facts_fini(tf);
	tf->sharers = throttle_sharers_of(cl);
	tf->n_sharers = cl->n_brokers;
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if (tp->config_fact.know == KNOW_UNREADABLE ||
			list_text(tp, THROTTLE_LEADER_LIST) ||
			list_text(tp, THROTTLE_FOLLOWER_LIST))
			names[n++] = tp->name;
	}
	strset_fill(&tf->topics, names, n);
	mem_free(&names);
}

static bool has_unthrottled_dir_moves(const struct plan_check *ck)
{
	const struct cluster *cl = ck->fa->cl;

	for (size_t i = 0; ck->fa->settings.dir_throttle <= 0 && i < cl->n_brokers; i++)
		if (loads_count(ck->loads, cl->brokers[i]->id, STEP_DIR_IN) > 0 &&
			configured_rate(cl, cl->brokers[i], THROTTLE_DIR_RATE) < 0)
			return true;
	return false;
}

static bool throttles_copies(const struct plan_check *ck)
{
	const struct plan_settings *settings = &ck->fa->settings;
	bool has_sizes = !ck->by_mark[MARK_UNSIZED] && !ck->by_mark[MARK_UNREAD];

	return settings->throttle > 0 || (settings->within > 0 && has_sizes);
}

static void check_missing(struct report *rp, const struct plan_check *ck)
{
	if (ck->fa->is_throttle_pending)
		return;
	if (ck->by_mark[MARK_ADDS] && !throttles_copies(ck))
		REPORT(rp, KIND_NO_THROTTLE, BROKER_NONE, NULL,
			"%s. Copies at full speed can slow down clients. Set a rate (--throttle).",
			ck->fa->settings.within > 0
				? "Can't choose a throttle for the given time without sizes"
				: "The plan has no throttle");
	if (has_unthrottled_dir_moves(ck))
		REPORT(rp, KIND_NO_THROTTLE, BROKER_NONE, NULL,
			"The plan has no throttle for copies between log dirs. They can slow down "
			"the disks. Set a rate (--replica-alter-log-dirs-throttle).");
}

static void check_floor(struct report *rp, const struct plan_check *ck)
{
	struct timetable tt = plan_timetable(&ck->fa->settings, (wall_ms){ 0 });
	int64_t rate = timetable_lowest(&tt);

	if (rate > 0 && rate < THROTTLE_FLOOR)
		REPORT(rp, KIND_THROTTLE_TOO_LOW, BROKER_NONE, NULL,
			"Kafka can't keep a copy at %s/s. Under any throttle, a broker fetches up "
			"to 1 MiB every 11 s for each partition. Expect %s/s on each target "
			"broker, "
			"or "
			"set a rate of at least 100kB.",
			UNITS_BYTES(rate), UNITS_BYTES(THROTTLE_FLOOR));
}

/* With zookeeper.set.acl, only brokers may read /config/brokers. Up to 2.5.0 they hide a rate. */
static bool hides_rate(
	const struct cluster *cl, const struct broker *br, enum throttle_setting setting)
{
	const char *rate;

	if (fact_is_known(&br->config_fact) ||
		(br->config_fact.know != KNOW_UNREADABLE &&
			cl->zk.config_brokers_fact.know != KNOW_UNREADABLE))
		return false;
	return !broker_own_rate(br, throttle_setting_name(setting), &rate) ||
		broker_may_hide_rates(br);
}

/* Without ZooKeeper. A run can restore a hidden rate only if it wasn't set, or another run has it.
 */
static void check_rate_shown(struct report *rp, const struct cluster *cl, const struct broker *br,
	enum throttle_setting setting)
{
	const char *name = throttle_setting_name(setting);
	const char *option =
		setting == THROTTLE_DIR_RATE ? "replica-alter-log-dirs-throttle" : "throttle";

	if (br->settings_fact.know == KNOW_UNREADABLE && report_found(rp, KIND_THROTTLE_UNREADABLE))
		report_text(rp, br->id, NULL,
			"Can't read the throttle of broker %d: %s. To copy at full speed, use --%s "
			"none.",
			br->id, why_text(br->settings_why), option);
	else if (str_same(broker_setting(br, name), SETTING_HIDDEN) &&
		!cluster_run_of(cl, (struct replica_name){ NULL, -1, br->id }))
		REPORT(rp, KIND_THROTTLE_UNREADABLE, br->id, NULL,
			"Broker %d already has a %s and hides its value (Kafka up to 2.5.0), so a "
			"run couldn't restore it. Delete the rate with kafka-configs, or use --%s "
			"none.",
			br->id, name, option);
}

static void check_rate(struct report *rp, const struct cluster *cl, const struct broker *br,
	enum throttle_setting setting, struct ids *unread)
{
	if (behaviour_of(cl)->is_polled)
		check_rate_shown(rp, cl, br, setting);
	else if (hides_rate(cl, br, setting))
		ids_push(unread, br->id);
}

static void check_rates_readable(struct report *rp, const struct plan_check *ck)
{
	const struct cluster *cl = ck->fa->cl;
	struct ids copying = { 0 }, moving = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (!br->up)
			continue;
		if (throttles_copies(ck) && loads_count(ck->loads, br->id, STEP_ADD) > 0)
			check_rate(rp, cl, br, THROTTLE_FOLLOWER_RATE, &copying);
		if (ck->fa->settings.dir_throttle > 0 &&
			loads_count(ck->loads, br->id, STEP_DIR_IN) > 0)
			check_rate(rp, cl, br, THROTTLE_DIR_RATE, &moving);
	}
#define WAYS_OUT \
	"A run could neither confirm nor restore it. Allow kafops to read /config/brokers " \
	"(--zk-auth), or from Kafka 2.5.1 on allow it DescribeConfigs on the cluster. To copy " \
	"at full speed, "
	report_brokers(rp, KIND_THROTTLE_UNREADABLE, &copying, "Can't read the throttle of",
		plan_term(ck->fa, WAYS_OUT "use --throttle none.",
			WAYS_OUT "type none in the field Throttle."));
	report_brokers(rp, KIND_THROTTLE_UNREADABLE, &moving, "Can't read the log-dir throttle of",
		plan_term(ck->fa, WAYS_OUT "use --replica-alter-log-dirs-throttle none.",
			WAYS_OUT "type none in the field Log dirs."));
#undef WAYS_OUT
}

static const char *removal(struct report *rp, const struct cluster *cl, const char *topic,
	enum throttle_setting setting)
{
	SCOPED_STRBUF(command);

	throttle_put_command(&command, cl,
		&(struct throttle){ setting, BROKER_NONE, .topic = topic }, 1U << setting, NULL);
	return strbuf_to_arena(&command, rp->ar);
}

static bool fails_on_a_target(const struct plan_check *ck, const char *list)
{
	const struct cluster *cl = ck->fa->cl;

	for (size_t i = 0; list && i < cl->n_brokers; i++)
		if (loads_count(ck->loads, cl->brokers[i]->id, STEP_ADD) > 0 &&
			throttle_list_fails_on(list, cl->brokers[i]->id))
			return true;
	return false;
}

static void report_list(struct report *rp, const struct plan_check *ck, const struct topic *tp,
	enum throttle_setting setting)
{
	REPORT(rp, KIND_THROTTLE_LIST_BROKEN, BROKER_NONE, NULL,
		"The copies would run at full speed. %s has an empty item, a blank or "
		"another fault, so brokers ignore the topic's throttled replicas. Correct "
		"the list, or "
		"remove it: %s",
		throttle_setting_name(setting), removal(rp, ck->fa->cl, tp->name, setting));
}

/* The run rewrites the follower list, so that list only has to be readable. */
static void check_lists(struct report *rp, const struct plan_check *ck, const struct topic *tp)
{
	const char *followers = list_text(tp, THROTTLE_FOLLOWER_LIST);
	struct throttle_list list = { 0 };

	rp->finding.topic = tp->name;
	if (tp->config_fact.know == KNOW_UNREADABLE)
		REPORT(rp, KIND_THROTTLE_UNREADABLE, BROKER_NONE, NULL,
			"Can't read the topic's config, so a run can't throttle its replicas. "
			"%s. To copy at full speed, %s.",
			topic_config_is_broken(tp)
				? arena_printf(rp->ar,
					  "Repair /config/topics/%s, or allow kafops to read it "
					  "(--zk-auth)",
					  tp->name)
				: arena_printf(rp->ar, "Cause: %s", why_text(tp->config_why)),
			plan_term(
				ck->fa, "use --throttle none", "type none in the field Throttle"));
	if (fails_on_a_target(ck, list_text(tp, THROTTLE_LEADER_LIST)))
		report_list(rp, ck, tp, THROTTLE_LEADER_LIST);
	if (followers && !throttle_list_parse(followers, &list))
		report_list(rp, ck, tp, THROTTLE_FOLLOWER_LIST);
	throttle_list_fini(&list);
	rp->finding.topic = NULL;
}

static void check_sharers(
	struct report *rp, const struct plan_check *ck, const struct throttle_sharers *sharers)
{
	if (sharers->n > 0 && loads_count(ck->loads, sharers->broker, STEP_ADD) > 0)
		REPORT(rp, KIND_THROTTLE_SHARED, sharers->broker, NULL,
			"The throttle also applies to %s on broker %d, which the follower list of "
			"topic %s%s names. New writes there use up the rate first, so the copies "
			"can stand still. A listed replica that leaves the ISR may not return, "
			"which can stop producers. Review the lists with kafops throttles (T in "
			"view 5).",
			str_counted(rp->ar, sharers->n, "other replica"), sharers->broker,
			sharers->topic, sharers->n > 1 ? " or of another topic" : "");
}

void check_throttle_rules(struct report *rp, const struct plan_check *ck)
{
	const struct throttle_facts *tf = &ck->throttles;

	check_missing(rp, ck);
	check_rates_readable(rp, ck);
	if (!ck->by_mark[MARK_ADDS] || !throttles_copies(ck))
		return;
	check_floor(rp, ck);
	for (size_t i = 0; i < tf->topics.n; i++) {
		const struct topic_sums *sums = map_find(ck->topics, tf->topics.v[i]);
		const struct topic *tp = cluster_topic_find(ck->fa->cl, tf->topics.v[i]);

		if (tp && sums && sums->n_adding > 0)
			check_lists(rp, ck, tp);
	}
	for (size_t i = 0; i < tf->n_sharers; i++)
		check_sharers(rp, ck, &tf->sharers[i]);
}
