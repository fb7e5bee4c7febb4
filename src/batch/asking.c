/* SPDX-License-Identifier: Apache-2.0 */
#include "asking.h"

#include <string.h>

#include "app/reach.h"
#include "base/str.h"
#include "batch/job.h"
#include "batch/watch.h"
#include "batch/configs.h"
#include "batch/groups.h"
#include "batch/wait.h"
#include "core/change/address_map.h"
#include "core/settings/servers.h"
#include "view/zookeeper/session_text.h"

/* ---- whom ------------------------------------------------------------------------------ */

static bool has_bootstrap(const struct reach *reach)
{
	return reach_bootstrap(reach)->n > 0;
}

bool asking_init(struct asking *as, const struct options *opt, const struct reach *reach, const struct batch_command *command,
	struct err *err)
{
	bool is_detailed = opt->with_replicas && command->detail_fields != NULL;
	unsigned of_brokers = is_detailed ? command->detail_asks : command->asks;
	char profiles[ERR_TEXT_MAX];

	of_brokers |= opt->watch && command->watch ? command->watch->also_asks : 0;
	of_brokers |= opt->sample > 0 ? ASK_METADATA | ASK_DISKS | ASK_SETTINGS : 0; /* for the rates and the retention */
	memset(as, 0, sizeof(*as));
	if (opt->from == FROM_ZOOKEEPER && !opt->has_zookeeper)
		return err_set(err, ERR_USAGE, "which cluster? Write --zookeeper zk1:2181,zk2:2181/kafka");
	if (!opt->has_zookeeper && !has_bootstrap(reach)) {
		if (opt->cluster != NULL)
			return options_explain_empty_profile(opt, err);
		options_profiles_text(opt, profiles, sizeof(profiles));
		return err_set(err, ERR_USAGE, "which cluster? Write --zookeeper zk1:2181,zk2:2181/kafka, or --bootstrap-server kafka1:9092%s", profiles);
	}
	/* Without bootstrap servers it is ZooKeeper that says where brokers are. */
	as->ask.zookeeper = opt->has_zookeeper && (opt->from != FROM_BROKERS || !has_bootstrap(reach));
	as->ask.only_brokers = opt->from == FROM_BROKERS;
	as->ask.counts_config_changes = command == &cmd_info;
	as->ask.reads_consumers = opt->value[OPT_OLDER_THAN] != NULL || opt->without_groups;
	as->ask.no_states = command->no_states && opt->sample == 0;
	as->ask.watch = opt->watch || opt->sample > 0 || command->act != NULL;
	as->ask.operate = command->act != NULL && opt->execute && opt->policy.operate;
	as->ask.fills_configs = opt->watch && (command->parts & WORLD_EVENTS);
	/* A recorder stays, as a console does, so it remembers its own requests. */
	as->ask.only_looks = command->only_looks && !as->ask.fills_configs;
	as->ask.judges = (command->parts & WORLD_PROBLEMS) != 0;
	as->ask.permits_stop = command == &cmd_safe_to_stop;
	as->ask.memory = command->remembers;
	/* One reading takes the moves from ZooKeeper. Only `status` waits to see that the controller works. */
	if ((command->parts & WORLD_PROBLEMS) && !as->ask.watch && !command->is_plugin)
		of_brokers &= ~(unsigned)ASK_REASSIGNING;
	/* Metadata for want of ZooKeeper; and where they may be of another cluster, for that stands there. */
	if (opt->from != FROM_ZOOKEEPER)
		as->ask.brokers = of_brokers | (as->ask.zookeeper && opt->from == FROM_BOTH && !has_bootstrap(reach) ? 0 : ASK_METADATA);
	/* Only the controller's list shows moves, and that a controller works. */
	if (opt->from == FROM_BROKERS || !opt->has_zookeeper)
		as->ask.brokers |= ASK_REASSIGNING | command->asks_alone | (command->reads_config ? ASK_SETTINGS : 0);
	/* The list of reassignments shows whether the login may describe the cluster. */
	as->ask.diagnoses = command == &cmd_info && as->ask.brokers != 0;
	as->ask.brokers |= as->ask.diagnoses ? ASK_REASSIGNING : 0;
	as->ask.patience_ms = opt->value[OPT_TIMEOUT] != NULL ? opt->timeout * 3 / 4 : dur_sooner(ASKING_PATIENCE_MS, opt->timeout * 3 / 4);
	as->zookeeper.is_asked = as->ask.zookeeper;
	as->brokers.is_asked = as->ask.brokers != 0;
	if (opt->from == FROM_ZOOKEEPER && command->needs_brokers)
		return err_set(err, ERR_USAGE, "%s reads from the brokers, so it doesn't work with --from zookeeper", opt->command);
	return true;
}

/* ---- what can go wrong -------------------------------------------------------------------- */

const char *asked_text(const struct asked *sd, char out[ASKED_TEXT_MAX])
{
	if (!asked_has_failed(sd))
		return sd->is_asked ? "live" : "not asked";
	str_printf(out, ASKED_TEXT_MAX, "failed: %s", sd->failure.text);
	return out;
}

/* A bootstrap server that works, but has taken much of the time. NULL: none. */
static const struct link_info *slow_bootstrap(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->bootstrap.n; i++) {
		const struct link_info *link = &cl->bootstrap.v[i];
		bool owes_metadata = link->state == LINK_UP && link->latency < 0 && cl->n_brokers == 0;

		if (owes_metadata || link->latency >= LINK_FAST_MS)
			return link;
	}
	return NULL;
}

static bool blame_bootstrap(const struct cluster *cl, const struct link_info *slow, const char *within, struct err *err)
{
	char broker[32] = "";

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (str_same(cl->brokers[i]->link.address, slow->address))
			str_printf(broker, sizeof(broker), " (broker %d)", cl->brokers[i]->id);
	return err_set(err, ERR_TIMEOUT, "the bootstrap server %s%s is slow, so %s within %s. Use another one, or allow more time with --timeout",
		slow->address, broker, slow->latency < 0 ? "no metadata came" : "not all answers came", within);
}

static bool brokers_timed_out(const struct cluster *cl, const char *within, struct err *err)
{
	const struct link_info *slow = slow_bootstrap(cl);

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.error[0] != '\0')
			return err_set(err, ERR_TIMEOUT, "not all brokers answered within %s; broker %d: %s", within, cl->brokers[i]->id,
				cl->brokers[i]->link.error);
	if (slow)
		return blame_bootstrap(cl, slow, within, err);
	if (cl->n_links_up == 0 && cl->bootstrap.n > 0 && cl->bootstrap.v[0].error[0] != '\0')
		return err_set(err, ERR_TIMEOUT, "no broker answered within %s; %s", within, cl->bootstrap.v[0].error);
	return err_set(err, ERR_TIMEOUT, "not all brokers answered within %s. Allow more time with --timeout%s", within,
		behaviour_of(cl)->has_znodes ? ", or leave the brokers out with --from zookeeper" : "");
}

/* ---- waiting ------------------------------------------------------------------------------- */

enum { LOOK_EVERY_MS = 1000 /* for not every event wakes (session_fd) */ };

static bool is_settled(const struct asked *sd)
{
	return !sd->is_asked || sd->is_done || asked_has_failed(sd);
}

/* The sources that have said all, or can't. */
static void look(struct asking *as, const struct batch_job *job)
{
	const struct session *ss = job->world.ss;
	const struct cluster *cl = job->cl;
	struct asked *zookeeper = &as->zookeeper, *brokers = &as->brokers;

	/* The session of a batch command may be closed by now: what counts is that all was read. */
	if ((!is_settled(zookeeper) || cluster_has_left_zookeeper(cl)) && zktext_check(cl, session_zookeeper(ss), NULL, &zookeeper->failure))
		zookeeper->is_done = cluster_was_read(cl);
	/* ZooKeeper may say so after the brokers have said all. */
	if (brokers->is_asked && cl->foreign_id != NULL)
		err_set(&brokers->failure, ERR_REFUSED, "the brokers belong to cluster %s, but ZooKeeper has cluster %s", cl->foreign_id, cl->cluster_id);
	if (is_settled(brokers))
		return;
	if (cluster_has_left_zookeeper(cl))
		brokers->is_done = true;
	else if (cl->asked_fact.know == KNOW_UNREADABLE)
		err_set(&brokers->failure, ERR_NET, "%s", why_text(cl->asked_why));
	else if (cl->asked_fact.know == KNOW_PRESENT)
		brokers->is_done = !(as->ask.brokers & ASK_ELIGIBLE) || !session_awaits_eligible(ss);
	else if (asked_has_failed(zookeeper) && !has_bootstrap(job->reach))
		err_set(&brokers->failure, ERR_NET,
			"not queried, because kafops reads their addresses from ZooKeeper. To query only the brokers, use --bootstrap-server");
}

static void time_out(struct asking *as, const struct batch_job *job, const char *within)
{
	if (!is_settled(&as->zookeeper))
		zktext_check(job->cl, session_zookeeper(job->world.ss), within, &as->zookeeper.failure);
	look(as, job);
	if (!is_settled(&as->brokers))
		brokers_timed_out(job->cl, within, &as->brokers.failure);
}

/* The comparison of the brokers' caches costs up to two answers. The default limit allows for them. */
static mono_ms deadline_of(const struct batch_job *job, dur_ms timeout)
{
	const struct cluster *cl = job->cl;
	bool is_default = !job->opt->value[OPT_TIMEOUT] && timeout == job->opt->timeout;
	dur_ms slowest = 0;

	for (size_t i = 0; is_default && i < cl->n_brokers; i++)
		slowest = dur_longer(slowest, cl->brokers[i]->link.latency);
	return (mono_ms){ job->begun.ms + timeout + 2 * dur_sooner(slowest, LINK_SLOW_MS) };
}

static void wait_for_all(struct asking *as, struct batch_job *job, dur_ms timeout)
{
	bool has_requested = false;

	for (dur_ms every = 0; batch_wait(job, deadline_of(job, timeout), every) && !job->loop.signal; every = LOOK_EVERY_MS) {
		look(as, job);
		if (is_settled(&as->zookeeper) && is_settled(&as->brokers))
			return;
		has_requested = has_requested || batch_request_configs_early(job);
		batch_request_groups_early(job);
	}
	if (!job->loop.signal)
		time_out(as, job, UNITS_LIMIT(timeout));
}

void asking_wait(struct asking *as, struct batch_job *job)
{
	bool ends_early = job->command->outlasts_failures && job->opt->watch_for > 0;

	wait_for_all(as, job, ends_early ? dur_sooner(job->opt->timeout, job->opt->watch_for) : job->opt->timeout);
	if (cluster_has_left_zookeeper(job->cl)) { /* the old tree hides what the brokers report */
		as->brokers = (struct asked){ 0 };
		as->ask.brokers = 0;
	}
}

static void renew(struct asked *sd, const char *failure)
{
	if (!sd->is_asked)
		return;
	err_init(&sd->failure);
	if (failure)
		err_set(&sd->failure, ERR_NET, "%s", failure);
}

void asking_renew(struct asking *as, const struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	struct evidence evidence = evidence_for(cl, EVIDENCE_SOURCE);

	renew(&as->zookeeper, evidence.gap == GAP_NO_SESSION ? evidence.reason : NULL);
	renew(&as->brokers, cl->n_links_up == 0 ? "no broker answers" : cluster_cache_doubt(cl));
}

bool asking_has_answer(const struct asking *as)
{
	return (as->zookeeper.is_asked && !asked_has_failed(&as->zookeeper)) || (as->brokers.is_asked && !asked_has_failed(&as->brokers));
}

/* ---- warnings --------------------------------------------------------------------------------- */

/* An old cache may have listed a broker that is down. */
static const char *broker_failure(const struct cluster *cl, const struct broker *br, enum poll_kind kind)
{
	if (!br->up && behaviour_of(cl)->is_polled)
		return NULL;
	return poll_failure(cl, br, kind);
}

/* One warning for each reason, with the brokers that gave it. */
static bool warn_poll(struct batch_job *job, enum poll_kind kind)
{
	const struct cluster *cl = job->cl;
	bool has_failed = poll_failure(cl, NULL, kind) != NULL;

	if (has_failed)
		batch_warn(job, "can't read the brokers' %s: %s", poll_name(kind), poll_failure(cl, NULL, kind));
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *why = broker_failure(cl, cl->brokers[i], kind);
		bool is_first = why != NULL && cl->brokers[i]->link.map != LINK_MAP_WRONG; /* see warn_map */
		SCOPED_STRBUF(ids);
		size_t n = 0;

		if (cl->brokers[i]->link.causes & BECAUSE_FILE_LIMIT)
			continue; /* one warning counts them all */
		for (size_t j = 0; is_first && j < i; j++)
			is_first = !str_same(broker_failure(cl, cl->brokers[j], kind), why);
		if (!is_first)
			continue;
		for (size_t j = i; j < cl->n_brokers; j++)
			if (str_same(broker_failure(cl, cl->brokers[j], kind), why))
				strbuf_printf(&ids, "%s%d", n++ > 0 ? ", " : "", cl->brokers[j]->id);
		batch_warn(job, "can't read the %s of broker%s %s: %s", poll_name(kind), n == 1 ? "" : "s", ids.s, why);
		has_failed = true;
	}
	return has_failed;
}

static void warn_map(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	const char *first = map_error(cl);

	batch_warn(job, "the address map is wrong: %s", first);
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.map == LINK_MAP_WRONG && cl->brokers[i]->link.error != first)
			batch_warn(job, "the address map is wrong: %s", cl->brokers[i]->link.error);
}

static void note_single_source(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	size_t n_silent = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n_silent += cluster_broker_is_silent(cl, cl->brokers[i]);
	if (behaviour_of(cl)->hides_zookeeper && n_silent > 0 && n_silent + 1 == cluster_brokers_up(cl))
		batch_note(job, "Only one broker answers, so kafops can't confirm its metadata.");
}

bool asking_warn(const struct asking *as, struct batch_job *job)
{
	bool is_partial = false;

	if (asked_has_failed(&as->zookeeper))
		batch_warn(job, "%s", as->zookeeper.failure.text);
	if (asked_has_failed(&as->brokers))
		batch_warn(job, "brokers: %s", as->brokers.failure.text);
	if (map_error(job->cl)) {
		warn_map(job);
		is_partial = true;
	}
	if (cluster_brokers_over_file_limit(job->cl) > 0) {
		batch_warn(job, "%s not queried: " FILE_LIMIT_TEXT, str_counted(job->ar, cluster_brokers_over_file_limit(job->cl), "broker"));
		is_partial = true;
	}
	note_single_source(job);
	/* Metadata, the first poll, comes last. */
	for (int k = 1; !asked_has_failed(&as->brokers) && k <= POLL_KINDS; k++)
		if (as->ask.brokers >> k % POLL_KINDS & 1)
			is_partial |= warn_poll(job, k % POLL_KINDS) && !(job->command->spare_asks >> k % POLL_KINDS & 1);
	if (cluster_moves_failure(job->cl) && !asked_has_failed(&as->brokers) && (job->command->list != BATCH_NO_LIST || (job->command->asks & ASK_REASSIGNING))) {
		if (job->cl->reassigning_fact.know == KNOW_UNREADABLE) {
			batch_warn(job, "can't read the reassignments: %s", cluster_moves_failure(job->cl));
			return true;
		}
		batch_note(job, "Reassignments are unknown, because %s.", cluster_moves_failure(job->cl));
	}
	return is_partial || asked_has_failed(&as->zookeeper) || asked_has_failed(&as->brokers);
}
