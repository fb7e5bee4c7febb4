/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A live session: the ports opened, their queue drained into the model, and what the model
 * learns of brokers told to the kafka thread.
 *
 * Brokers are those that are registered in ZooKeeper, by the endpoint that fits security.protocol; with bootstrap
 * servers given, those that these name: the operator has said which listener is theirs.
 */
#include "app/reach.h"
#include "session_parts.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "core/settings/servers.h"
#include "io/clock.h"
#include "io/evq.h"
#include "io/kafka/kclient.h"
#include "io/files/trace.h"
#include "io/zookeeper/zk.h"

/* ---- opening -------------------------------------------------------------------------- */

static bool reads_once(const struct options *opt, struct session_ask ask)
{
	return opt->command != NULL && !ask.watch;
}

static bool open_zookeeper(struct session *ss, const struct options *opt, struct session_ask ask, struct err *err)
{
	struct zk_options zo = {
		.connect = opt->connect,
		.session_timeout = opt->zk_session_timeout,
		.allow_readonly_server = opt->zk_allow_readonly_server,
		.once = reads_once(opt, ask),
		.keeps_session = ask.reads_consumers,
		.only_brokers = ask.only_brokers,
		.counts_config_changes = ask.counts_config_changes,
		.no_states = ask.no_states,
		.may_write = ask.operate,
		.keep_raw = opt->record_file != NULL,
		.digest = reach_zk_digest(ss->live.reach),
		.access = reach_zk_access(ss->live.reach),
	};

	consumers_init(ss);
	ss->live.zk = zk_new(&zo, ss->live.queue, err);
	return ss->live.zk != NULL;
}

static bool open_brokers(struct session *ss, const struct options *opt, struct session_ask ask, struct err *err)
{
	const struct bootstrap *bs = reach_bootstrap(ss->live.reach);
	struct kclient_options ko = {
		.config = reach_config(ss->live.reach),
		.tls = reach_tls(ss->live.reach),
		.bootstrap = ss->live.bootstrap,
		.n_bootstrap = bs->n,
		.client_id = reach_client_id(ss->live.reach),
		.asks = ask.brokers,
		.is_alone = !ask.zookeeper || ask.only_brokers,
		.once = reads_once(opt, ask),
		.diagnoses = ask.diagnoses,
		.patience_ms = ask.patience_ms,
		.awaits_brokers = ask.zookeeper && bs->n == 0,
		.expects_configs = ask.expects_configs && (!ask.zookeeper || ask.only_brokers),
		.only_looks = ask.only_looks && (!ask.zookeeper || ask.only_brokers),
		.judges = ask.judges || !reads_once(opt, ask),
		.permits_stop = ask.permits_stop,
		.judges_only = ask.judges_only && reads_once(opt, ask),
		.may_write = ask.operate,
		.may_validate = ss->live.may_validate,
		.keep_raw = opt->record_file != NULL,
		/* Bootstrap servers answer whether ZooKeeper does or not. */
		.awaits_subjects = (ask.zookeeper && !ask.only_brokers && bs->n == 0 && (ask.brokers & ASK_METADATA)) || ss->live.may_validate,
	};

	for (size_t i = 0; i < bs->n; i++)
		ss->live.bootstrap[i] = (struct broker_address){ BROKER_NONE, bs->servers[i].host, bs->servers[i].port };
	ss->live.n_bootstrap = bs->n;
	ss->live.configs = (struct config_needs){ .is_on = ko.is_alone, .repeats = !ko.once, .fills = opt->command == NULL || ask.fills_configs };
	ss->live.kafka = kclient_new(&ko, ss->live.queue, err);
	return ss->live.kafka != NULL;
}

bool live_open(struct session *ss, const struct options *opt, struct reach *reach, struct session_ask ask, struct err *err)
{
	bool has_zookeeper = ask.zookeeper && !ask.only_brokers;

	model_set_dir_sizes(ss->model, opt->plan.sizes, opt->plan.n_sizes);
	model_set_dir_percents(ss->model, thresholds_dir_percents(&opt->thresholds));
	model_set_mode(ss->model, has_zookeeper ? MODE_ZOOKEEPER : MODE_BROKERS);
	model_set_only_looks(ss->model, ask.only_looks);
	ss->live.reach = reach;
	ss->live.keeper.is_on = ask.memory;
	ss->live.keeper.only_reads = opt->role == ROLE_WATCHER;
	ss->live.may_validate = opt->policy.operate && ask.memory && !has_zookeeper;
	ss->live.may_write = ask.operate;
	if (!str_copy(ss->zookeeper, sizeof(ss->zookeeper), ask.zookeeper ? opt->zookeeper : ""))
		return err_set(err, ERR_LIMIT, "--zookeeper is too long");
	if (opt->record_file != NULL) {
		ss->live.record = trace_create(opt->record_file, has_zookeeper ? opt->zookeeper : "", clock_wall(), err);
		if (ss->live.record == NULL)
			return err_wrap(err, "--record");
	}
	ss->live.queue = evq_new(err);
	if (ss->live.queue != NULL && reads_once(opt, ask))
		evq_gather(ss->live.queue, SESSION_GATHER);
	return ss->live.queue != NULL && (!ask.zookeeper || open_zookeeper(ss, opt, ask, err)) &&
		(ask.brokers == 0 || open_brokers(ss, opt, ask, err));
}

void live_close(struct live *li)
{
	rounds_fini(&li->rounds);
	/* A thread that can't be ended goes on reading the settings; nobody takes what it says. */
	if (!kclient_free(&li->kafka))
		reach_leave(li->reach);
	zk_free(&li->zk);
	for (struct event *next; li->taken != NULL; li->taken = next) {
		next = li->taken->next;
		event_free(&li->taken);
	}
	needs_fini(&li->needs);
	configs_fini(&li->configs);
	evq_free(&li->queue);
	trace_close(&li->record);
}

/* ---- whom the kafka thread asks ------------------------------------------------------------ */

/* Every broker in the list has been read, so that a command that asks once asks all. */
static bool brokers_are_read(const struct cluster *cl)
{
	if (cl->broker_ids_fact.source != SOURCE_ZOOKEEPER || !cluster_brokers_are_known(cl))
		return cl->broker_ids_fact.know == KNOW_UNREADABLE;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && cl->brokers[i]->reg.know == KNOW_UNKNOWN)
			return false;
	return true;
}

/* None of its listeners is for us: said where a connection that failed is said. */
static void say_no_endpoint(struct session *ss, const struct broker *br, enum client_protocol protocol)
{
	struct link_info info = { .state = LINK_FAILED, .latency = -1 };
	struct event *ev;
	const char *wanted = client_protocol_name(protocol);
	bool has_listener = false;
	SCOPED_STRBUF(has);

	for (size_t i = 0; i < br->info.n_endpoints; i++) {
		has_listener |= str_same(br->info.endpoints[i].protocol, wanted);
		strbuf_printf(&has, "%s%s", i > 0 ? ", " : "", br->info.endpoints[i].protocol);
	}
	if (has_listener)
		str_printf(info.error, sizeof(info.error), "its %s listener has no host or no port. Set advertised.listeners", wanted);
	else
		str_printf(info.error, sizeof(info.error), "no listener for security.protocol %s, only for %s", wanted, has.len > 0 ? has.s : "none");
	ev = event_link(br->id, &info, clock_mono(), clock_wall());
	live_record(ss, ev);
	model_apply(ss->model, ev);
}

/* Passes the list of brokers to the kafka thread, if it has changed and is known in full. */
static void tell_brokers(struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);
	struct needs *needs = &ss->live.needs;
	struct broker_address *list;
	size_t n;

	if (ss->live.kafka == NULL || ss->live.n_bootstrap > 0 || !(model_changes(ss->model).bits & CHG_BROKERS) || !brokers_are_read(cl))
		return;
	enum client_protocol protocol = reach_config(ss->live.reach)->protocol;

	list = live_addresses(ss, &n);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (live_is_registered(br) && br->link.state == LINK_NONE && broker_endpoint_next(&br->info, protocol, NULL) == NULL)
			say_no_endpoint(ss, br, protocol);
	}
	address_list_clear(&needs->brokers);
	for (size_t i = 0; i < n; i++)
		if (list[i].id >= 0)
			address_list_add(&needs->brokers, list[i].id, list[i].host, list[i].port);
	needs->why_no_brokers = live_why_no_brokers(ss);
	needs->has_brokers = true;
	kclient_need(ss->live.kafka, needs);
	mem_free(&list);
}

static bool follows_named_group(const struct need_list *needs)
{
	for (size_t i = 0; i < needs->n; i++)
		if (needs->v[i].group != NULL)
			return true;
	return false;
}

/* The next part of the next event. False: there is none. */
static bool take_next(struct session *ss)
{
	struct live *li = &ss->live;
	struct event *next;
	enum traffic_kind traffic;
	bool is_of_list;

	if (li->taken == NULL)
		li->taken = evq_take_some(li->queue, SESSION_DRAIN_CHUNK);
	if (li->taken == NULL)
		return false;
	next = li->taken->next;
	if (li->taken->kind == EV_TRAFFIC && li->taken->u.traffic->peek_id != 0) {
		peek_take(ss, li->taken);
		li->taken = next;
		return true;
	}
	if (li->taken->kind == EV_CONSUMERS) {
		struct event *ev = li->taken;

		li->taken = next;
		if (rounds_take_consumers(ss, ev))
			inquiry_take_round(ss);
		return true;
	}
	if (!li->is_begun)
		live_record(ss, li->taken);
	is_of_list = li->taken->kind == EV_BROKER_IDS || li->taken->kind == EV_BROKER;
	if (li->taken->kind == EV_CLUSTER_ID && li->taken->know == KNOW_PRESENT) {
		mem_free(&li->needs.cluster_id);
		li->needs.cluster_id = mem_strdup(li->taken->u.text);
	}
	traffic = li->taken->kind == EV_TRAFFIC ? li->taken->u.traffic->kind : TRAFFIC_KINDS;
	if (li->taken->kind == EV_APPLIED)
		configs_take_applied(&li->configs, li->taken);
	if (li->taken->kind == EV_OUTCOME && follows_named_group(session_needs(ss)))
		session_refresh_groups(ss, 0);
	if (li->taken->kind == EV_OUTCOME)
		configs_take_outcome(&li->configs, li->taken);
	if (li->taken->kind == EV_OUTCOME && ss->on_outcome != NULL)
		ss->on_outcome(ss->outcome_ctx, li->taken->u.outcome);
	li->is_begun = !model_apply_part(ss->model, &li->taken);
	if (!li->is_begun)
		li->taken = next;
	/* Brokers take a while to answer: they begin while the rest is still being read. */
	if (is_of_list)
		tell_brokers(ss);
	if (rounds_take(ss, traffic))
		inquiry_take_round(ss);
	return true;
}

bool live_drain(struct session *ss)
{
	mono_ms begun = clock_mono();
	bool is_more;

	/* At least one event, even if a starved thread has no time left. */
	do
		is_more = take_next(ss);
	while (is_more && mono_since(clock_mono(), begun) < SESSION_DRAIN_MS);
	tell_brokers(ss);
	keeper_turn(ss);
	live_pass_needs(ss);
	if (!ss->live.is_begun && rounds_turn(ss))
		inquiry_take_round(ss);
	return is_more;
}
