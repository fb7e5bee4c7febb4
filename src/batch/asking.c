/* SPDX-License-Identifier: Apache-2.0 */
#include "asking.h"

#include <string.h>

#include "app/reach.h"
#include "base/str.h"
#include "batch/job.h"
#include "batch/watch.h"
#include "batch/configs.h"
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
	memset(as, 0, sizeof(*as));
	if (opt->from == FROM_ZOOKEEPER && !opt->has_zookeeper)
		return err_set(err, ERR_USAGE, "which cluster? Write --zookeeper zk1:2181,zk2:2181/kafka");
	if (!opt->has_zookeeper && !has_bootstrap(reach)) {
		options_profiles_text(opt, profiles, sizeof(profiles));
		return err_set(err, ERR_USAGE, "which cluster? Write --zookeeper zk1:2181,zk2:2181/kafka, or --bootstrap-server kafka1:9092%s", profiles);
	}
	/* Without bootstrap servers it is ZooKeeper that says where brokers are. */
	as->ask.zookeeper = opt->has_zookeeper && (opt->from != FROM_BROKERS || !has_bootstrap(reach));
	as->ask.only_brokers = opt->from == FROM_BROKERS;
	as->ask.no_states = command->no_states;
	as->ask.watch = opt->watch || command->act != NULL;
	as->ask.operate = command->act != NULL && opt->execute && opt->policy.operate;
	as->ask.fills_configs = opt->watch && (command->parts & WORLD_EVENTS);
	as->ask.memory = command->remembers;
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

static const char failed_word[] = "failed: ";

void asked_fail(struct asked *sd, const struct err *why)
{
	sd->has_failed = true;
	str_printf(sd->text, sizeof(sd->text), "%s%s", failed_word, why->text);
}

const char *asked_reason(const struct asked *sd)
{
	return sd->text + strlen(failed_word);
}

/* The first connection that has something to say about itself. */
static const struct broker *link_with_error(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.error[0] != '\0')
			return cl->brokers[i];
	return NULL;
}

static void set_brokers_timed_out(const struct cluster *cl, const char *within, struct err *err)
{
	const struct broker *br = link_with_error(cl);

	if (br == NULL && cl->n_links_up == 0 && cl->bootstrap.n > 0 && cl->bootstrap.v[0].error[0] != '\0')
		err_set(err, ERR_TIMEOUT, "no broker answered within %s; %s", within, cl->bootstrap.v[0].error);
	else if (br != NULL)
		err_set(err, ERR_TIMEOUT, "not all brokers answered within %s; broker %d: %s", within, br->id, br->link.error);
	else
		err_set(err, ERR_TIMEOUT, "not all brokers answered within %s. Allow more time with --timeout%s", within,
			behaviour_of(cl)->has_znodes ? ", or leave the brokers out with --from zookeeper" : "");
}

/* ---- waiting ------------------------------------------------------------------------------- */

enum { LOOK_EVERY_MS = 1000 /* for not every event wakes (session_fd) */ };

static bool is_settled(const struct asked *sd)
{
	return !sd->is_asked || sd->has_failed || sd->text[0] != '\0';
}

static void settle(struct asked *sd, const char *text)
{
	str_printf(sd->text, sizeof(sd->text), "%s", text);
}

/* The sources that have said all, or can't. */
static void look(struct asking *as, const struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct err err = { 0 };

	if (!is_settled(&as->zookeeper)) {
		if (!zktext_check(cl, session_zookeeper(ss), NULL, &err))
			asked_fail(&as->zookeeper, &err);
		else if (cluster_was_read(cl)) /* the session of a batch command may be closed by now: what counts is that all was read */
			settle(&as->zookeeper, "live");
	}
	err_init(&err); /* what follows is about the brokers */
	/* ZooKeeper may say so after the brokers have said all. */
	if (as->brokers.is_asked && !as->brokers.has_failed && cl->foreign_id != NULL) {
		err_set(&err, ERR_REFUSED, "the brokers belong to cluster %s, but ZooKeeper has cluster %s", cl->foreign_id, cl->cluster_id);
		asked_fail(&as->brokers, &err);
	}
	if (is_settled(&as->brokers))
		return;
	if (cluster_has_left_zookeeper(cl)) {
		settle(&as->brokers, "not asked");
	} else if (cl->asked_fact.know == KNOW_UNREADABLE) {
		err_set(&err, ERR_NET, "%s", why_text(cl->asked_why));
		asked_fail(&as->brokers, &err);
	} else if (cl->asked_fact.know == KNOW_PRESENT) {
		if (!(as->ask.brokers & ASK_ELIGIBLE) || !session_awaits_eligible(ss))
			settle(&as->brokers, "live");
	} else if (as->zookeeper.has_failed && !session_has_bootstrap(ss)) {
		err_set(&err, ERR_NET, "not queried, because kafops reads their addresses from ZooKeeper. To query only the brokers, use --bootstrap-server");
		asked_fail(&as->brokers, &err);
	}
}

static void time_out(struct asking *as, const struct session *ss, dur_ms timeout)
{
	const struct cluster *cl = session_cluster(ss);
	char within[UNITS_TEXT_MAX];
	struct err err = { 0 };

	units_limit(within, timeout);
	if (!is_settled(&as->zookeeper) && !zktext_check(cl, session_zookeeper(ss), within, &err))
		asked_fail(&as->zookeeper, &err);
	look(as, ss);
	if (is_settled(&as->brokers))
		return;
	err_init(&err);
	set_brokers_timed_out(cl, within, &err);
	asked_fail(&as->brokers, &err);
}

static void wait_for_all(struct asking *as, struct batch_job *job, dur_ms timeout)
{
	const struct session *ss = job->world.ss;
	mono_ms deadline = batch_deadline(job, timeout);
	bool has_requested = false;

	for (dur_ms every = 0; batch_wait(job, deadline, every) && !job->loop.signal; every = LOOK_EVERY_MS) {
		look(as, ss);
		if (is_settled(&as->zookeeper) && is_settled(&as->brokers))
			return;
		has_requested = has_requested || batch_request_configs_early(job);
	}
	if (!job->loop.signal)
		time_out(as, ss, timeout);
}

void asking_nobody(struct asking *as)
{
	memset(as, 0, sizeof(*as));
	settle(&as->zookeeper, "not asked");
	settle(&as->brokers, "not asked");
}

void asking_wait(struct asking *as, struct batch_job *job)
{
	bool ends_early = job->command->outlasts_failures && job->opt->watch_for > 0;

	wait_for_all(as, job, ends_early ? dur_sooner(job->opt->timeout, job->opt->watch_for) : job->opt->timeout);
	if (cluster_has_left_zookeeper(job->cl)) { /* the old tree hides what the brokers report */
		as->brokers = (struct asked){ 0 };
		as->ask.brokers = 0;
	}
	if (!as->zookeeper.is_asked)
		settle(&as->zookeeper, "not asked");
	if (!as->brokers.is_asked)
		settle(&as->brokers, "not asked");
}

static void renew(struct asked *sd, const char *failure)
{
	if (!sd->is_asked)
		return;
	sd->has_failed = failure != NULL;
	str_printf(sd->text, sizeof(sd->text), "%s%s", failure ? failed_word : "", failure ? failure : "live");
}

void asking_renew(struct asking *as, const struct batch_job *job)
{
	const struct cluster *cl = job->cl;

	renew(&as->zookeeper, cluster_is_stale(cl) && !cluster_cache_doubt(cl) ? cluster_stale_reason(cl) : NULL);
	renew(&as->brokers, cl->n_links_up == 0 ? "no broker answers" : cluster_cache_doubt(cl));
}

bool asking_has_answer(const struct asking *as)
{
	return (as->zookeeper.is_asked && !as->zookeeper.has_failed) || (as->brokers.is_asked && !as->brokers.has_failed);
}

/* ---- warnings --------------------------------------------------------------------------------- */

/* One warning for each reason, with the brokers that gave it. */
static bool warn_poll(struct batch_job *job, enum poll_kind kind)
{
	const struct cluster *cl = job->cl;
	bool has_failed = poll_failure(cl, NULL, kind) != NULL;

	if (has_failed)
		batch_warn(job, "can't read the brokers' %s: %s", poll_name(kind), poll_failure(cl, NULL, kind));
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const char *why = poll_failure(cl, cl->brokers[i], kind);
		bool is_first = why != NULL && cl->brokers[i]->link.map != LINK_MAP_WRONG; /* see warn_map */
		SCOPED_STRBUF(ids);
		size_t n = 0;

		for (size_t j = 0; is_first && j < i; j++)
			is_first = !str_same(poll_failure(cl, cl->brokers[j], kind), why);
		if (!is_first)
			continue;
		for (size_t j = i; j < cl->n_brokers; j++)
			if (str_same(poll_failure(cl, cl->brokers[j], kind), why))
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

bool asking_warn(const struct asking *as, struct batch_job *job)
{
	bool is_partial = false;

	if (as->zookeeper.has_failed)
		batch_warn(job, "%s", asked_reason(&as->zookeeper));
	if (as->brokers.has_failed)
		batch_warn(job, "brokers: %s", asked_reason(&as->brokers));
	if (map_error(job->cl)) {
		warn_map(job);
		is_partial = true;
	}
	/* Metadata, the first poll, comes last. */
	for (int k = 1; !as->brokers.has_failed && k <= POLL_KINDS; k++)
		if (as->ask.brokers >> k % POLL_KINDS & 1)
			is_partial |= warn_poll(job, k % POLL_KINDS);
	if (cluster_moves_failure(job->cl) && !as->brokers.has_failed && (job->command->list != BATCH_NO_LIST || (job->command->asks & ASK_REASSIGNING))) {
		if (job->cl->reassigning_fact.know == KNOW_UNREADABLE) {
			batch_warn(job, "can't read the reassignments: %s", cluster_moves_failure(job->cl));
			return true;
		}
		batch_note(job, "Reassignments are unknown, because brokers report them only from Kafka 2.4 on.");
	}
	return is_partial || as->zookeeper.has_failed || as->brokers.has_failed;
}
