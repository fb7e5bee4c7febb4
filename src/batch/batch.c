/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One command from start to end: open a session, wait until all is read (or
 * it is plain that it won't be), make the items, print them.
 */
#include "batch/batch.h"

#include <fcntl.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "app/exit.h"
#include "app/reach.h"
#include "app/session/session.h"
#include "core/cluster/unlisted.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "asking.h"
#include "batch/job.h"
#include "batch/print.h"
#include "batch/status_formats.h"
#include "batch/wait.h"
#include "batch/watch.h"
#include "batch/configs.h"
#include "core/change/record.h"
#include "core/change/unsent.h"
#include "core/health/transients.h"
#include "view/polled/polled_text.h"
#include "view/text/broker_facts.h"

static const struct { const char *name; const struct batch_command *command; } commands[] = {
#define COMMAND(id, name, ...) { name, &cmd_##id },
#include "batch/commands.def"
};

enum { COMMANDS = sizeof(commands) / sizeof(commands[0]) };

static const struct batch_command *command_find(const char *name)
{
	for (size_t i = 0; i < COMMANDS; i++)
		if (strcmp(commands[i].name, name) == 0)
			return commands[i].command;
	return NULL;
}

int batch_give_up(const struct options *opt, const char *why, int status)
{
	struct status_answer answer = status_unknown(NULL, &opt->thresholds, why);
	SCOPED_STRBUF(line);

	batch_say(why);
	if (!str_same(opt->command, "status"))
		return status;
	if (opt->output == OUTPUT_NAGIOS) /* a monitoring system shows only standard output */
		status_put_nagios(&line, &answer);
	fputs(line.s, stdout);
	fflush(stdout);
	return HEALTH_UNKNOWN;
}

/* ---- answering ------------------------------------------------------------------- */

struct answer {
	const struct batch_command *command;
	struct batch_job job;
	struct reach *reach;
	struct envelope env;
	struct asking asking;
	char sources[2][ASKED_TEXT_MAX]; /* for the envelope */
	bool is_made;                /* there are items, or it is known that there are none */
	struct err no_topic;         /* set: no topic has a name as asked for */
	int acted;                   /* the exit status of a command that changes the cluster; -1: it is none */
};

/* The list that the command's items come from. */
static bool is_list_readable(const struct cluster *cl, const struct batch_command *command, struct err *err)
{
	bool is_brokers = command->list == BATCH_BROKERS;
	const struct fact *fa = is_brokers ? &cl->broker_ids_fact : &cl->topics_fact;
	const char *why = is_brokers ? cl->broker_ids_why : cl->topics_why;

	if (command->list == BATCH_NO_LIST || fa->know != KNOW_UNREADABLE)
		return true;
	return err_set(err, ERR_REFUSED, "can't read %s: %s", is_brokers ? "/brokers/ids" : "/brokers/topics", why_text(why));
}

static void warn_settings(struct answer *an)
{
	for (const char *text; (text = reach_take_warning(an->reach)) != NULL;)
		batch_warn(&an->job, "%s", text);
}

/* Lists that items lean on but don't come from. */
static void warn_lists(struct batch_job *job)
{
	const struct cluster *cl = job->cl;

	if (cl->broker_ids_fact.know == KNOW_UNREADABLE)
		batch_warn(job, "can't read /brokers/ids: %s. kafops doesn't know which brokers are up", why_text(cl->broker_ids_why));
	batch_warn_fact(job, &cl->topics_fact, "/brokers/topics", cl->topics_why);
	batch_warn_fact(job, &cl->zk.markers_fact, "/admin/delete_topics", cl->zk.markers_why);
	batch_warn_fact(job, &cl->zk.config_topics_fact, "/config/topics", cl->zk.config_topics_why);
	if (evidence_for(cl, EVIDENCE_QUORUM).gap == GAP_NO_QUORUM)
		batch_warn(job, "the ZooKeeper server has lost its quorum, so its data may be old");
}

/* For a moment after a cold start, Metadata names a controller and no topic. */
static void warn_no_topics(struct answer *an)
{
	const struct cluster *cl = an->job.cl;
	size_t n;

	if (!behaviour_of(cl)->hides_topics || cl->n_topics > 0 || cl->topics_fact.know != KNOW_PRESENT || an->command->list != BATCH_TOPICS)
		return;
	n = unlisted_total(cl);
	if (n > 0 || cl->n_disks == 0)
		batch_warn(&an->job, "the brokers list no topics%s%s. They may have just started, or this login may not describe any topic",
			   n > 0 ? ", but their log dirs hold " : "", n > 0 ? str_counted(an->job.ar, n, "replica") : "");
}

/* Warns if the profile's cluster-id is another cluster's. `info` then also counts as incomplete, so its exit status shows the mistake. */
static bool is_expected_cluster(struct answer *an)
{
	const char *expected = an->job.opt->policy.expected_cluster_id, *is = an->job.cl->cluster_id;

	if (!policy_expects_other_cluster(&an->job.opt->policy, is))
		return true;
	batch_warn(&an->job, "this is cluster %s, but the profile \"%s\" expects %s. Check the profile's servers and its cluster-id", is,
		   an->job.opt->cluster != NULL ? an->job.opt->cluster : "", expected);
	return an->command != &cmd_info;
}

/* A source was asked and has not said all. */
static void answer_failed(struct answer *an, struct asked *source, const struct err *why)
{
	source->failure = *why;
	an->env.complete = false;
	batch_warn(&an->job, "%s", why->text);
}

/* Brokers repeat their caches, so an answer alone doesn't show that the data is fresh. */
static void check_freshness(struct answer *an)
{
	struct err why = { 0 };

	if (!cluster_cache_doubt(an->job.cl) || asked_has_failed(&an->asking.brokers))
		return;
	err_set(&why, ERR_NET, "the data may be old: %s", cluster_stale_reason(an->job.cl));
	answer_failed(an, &an->asking.brokers, &why);
}

/* Not earlier, because the parts would be updated many times while the cluster is read. */
static void open_parts(struct batch_job *job, struct session *ss)
{
	world_close(&job->world);
	world_open(&job->world, job->opt, ss, job->command->parts | (job->opt->output == OUTPUT_TABLE ? job->command->table_parts : 0));
	world_drive(&job->world);
	world_update(&job->world);
	world_clear_changes(&job->world);
	if (job->world.runner && job->world.facts.runs->error)
		batch_warn(job, "%s", job->world.facts.runs->error);
}

static void explain_no_topic(struct answer *an)
{
	if (an->command == &cmd_deletions && behaviour_of(an->job.cl)->deletes_at_once) {
		batch_note(&an->job, "In KRaft mode, this command lists only deletions with an unknown outcome, and topics with stray folders.");
		return;
	}
	batch_hint_part(&an->job);
	if (behaviour_of(an->job.cl)->hides_topics)
		batch_note(&an->job, behaviour_of(an->job.cl)->deletes_at_once ? "The brokers don't list topics that this login may not describe." :
			   "The brokers don't list topics that are being deleted, or that this login may not describe.");
}

static void note_failure(struct answer *an)
{
	const struct asking *as = &an->asking;

	if (asked_has_failed(&as->zookeeper))
		an->job.failure = as->zookeeper.failure.text;
	else if (asked_has_failed(&as->brokers))
		an->job.failure = as->brokers.failure.text;
}

/* The cluster may be starting, so a source that has failed so far ends nothing. */
static void answer_after_waiting(struct answer *an, struct session *ss)
{
	if (!asking_has_answer(&an->asking) && an->job.opt->output == OUTPUT_TABLE)
		batch_say(an->job.failure);
	open_parts(&an->job, ss);
	an->acted = an->command->act(&an->job);
	if (health_uses_default_min_isr(an->job.cl))
		batch_warn(&an->job, "can't read topic configs: %s", poll_failure(an->job.cl, NULL, POLL_TOPIC_CONFIGS));
	asking_renew(&an->asking, &an->job);
	an->env.cluster_id = an->job.cl->cluster_id;
	an->env.complete = an->acted != EXIT_SOME_FAILED && !cluster_is_stale(an->job.cl);
}

static void answer_make(struct answer *an, struct session *ss)
{
	struct err err = { 0 };

	an->env.complete = !asking_warn(&an->asking, &an->job);
	if (an->command->act == NULL) /* the check of a change reports a wrong cluster itself */
		an->env.complete &= is_expected_cluster(an);
	if (!is_list_readable(an->job.cl, an->command, &err)) {
		answer_failed(an, &an->asking.zookeeper, &err);
		return;
	}
	an->is_made = true;
	warn_lists(&an->job);
	warn_no_topics(an);
	batch_read_command_configs(&an->job);
	if (an->job.loop.signal != 0)
		return;
	check_freshness(an);
	open_parts(&an->job, ss);
	if (batch_job_decide(&an->job)) {
		if (an->command->act != NULL)
			an->acted = an->command->act(&an->job);
		else
			an->command->run(&an->job);
	}
	if (an->job.lacks_configs) /* a plan reads its configs later */
		check_freshness(an);
	an->env.complete &= !an->job.is_undecided && (!an->job.lacks_configs || an->job.cl->skips_topic_configs);
	batch_hint_star(&an->job);
	if (batch_job_found_no_topic(&an->job, &an->no_topic)) {
		batch_warn(&an->job, "%s", an->no_topic.text);
		explain_no_topic(an);
	}
}

/* Why there is no answer. */
static void say_failed(const struct answer *an)
{
	const struct asking *as = &an->asking;

	if (asked_has_failed(&as->zookeeper))
		batch_say(as->zookeeper.failure.text);
	if (asked_has_failed(&as->brokers))
		batch_say(arena_printf(an->job.ar, "brokers: %s", as->brokers.failure.text));
}

static void hint_at_info(const struct answer *an)
{
	const char *trouble = an->job.links && !an->env.complete ? brokers_address_trouble(an->job.links) : NULL;

	if (trouble && !an->job.closing)
		batch_say(arena_printf(an->job.ar, "%s. You may need --proxy or --map-address; run kafops info for the commands", trouble));
}

static const char *why_no_items(const struct answer *an)
{
	if (an->command == &cmd_deletions && behaviour_of(an->job.cl)->deletes_at_once && an->env.complete)
		return "no deletion is pending, and kafops has noted no stray folders from its own deletions and runs on this host";
	if (an->command->nothing && an->env.complete)
		return an->command->nothing;
	if (an->command == &cmd_deletions && behaviour_of(an->job.cl)->hides_queues && !an->job.pattern)
		return "no deletion that kafops knows of is in progress";
	return json_array_size(an->job.warnings) > 0 ? "no certain match; see the warnings" : "nothing matches";
}

/* Messages of the forms for people; JSON has them within. */
static void say_warnings(const struct answer *an)
{
	const struct options *opt = an->job.opt;
	size_t n = json_array_size(an->job.warnings);

	if (opt->output == OUTPUT_JSON && an->no_topic.code != ERR_NONE)
		batch_say(an->no_topic.text);
	if (opt->output == OUTPUT_JSON && !asking_has_answer(&an->asking))
		say_failed(an);
	if (opt->output == OUTPUT_JSON)
		return;
	for (size_t i = an->job.n_printed; i < n; i++)
		batch_say(json_string_value(json_array_get(an->job.warnings, i)));
	for (size_t i = 0; i < json_array_size(an->job.notes); i++)
		batch_say(json_string_value(json_array_get(an->job.notes, i)));
	if (an->no_topic.code != ERR_NONE || !an->is_made || an->job.stream.put_rest || ((an->command->parts & WORLD_DELETIONS) && asked_has_failed(&an->asking.zookeeper)))
		return;
	if (opt->exports && an->job.stream.heading)
		return;
	if (opt->output == OUTPUT_TABLE && json_array_size(an->job.items) + an->job.stream.n_items == 0 && an->command != &cmd_info && !an->job.loop.signal && !an->job.has_failed && !an->job.is_refused && !an->job.has_given_up)
		batch_say(why_no_items(an));
}

static bool is_detailed(const struct answer *an)
{
	return an->job.opt->with_replicas && an->command->detail_fields;
}

/* The envelope is whole. */
static void answer_end(struct answer *an)
{
	const struct options *opt = an->job.opt;

	batch_job_end(&an->job);
	an->env.command = opt->command;
	an->env.zookeeper = asked_text(&an->asking.zookeeper, an->sources[0]);
	an->env.brokers = asked_text(&an->asking.brokers, an->sources[1]);
	an->env.warnings = an->job.warnings;
	an->env.items = an->job.items;
	an->env.controllers = an->job.controllers;
	an->env.stream = an->job.stream;
	an->env.fields = is_detailed(an) ? an->command->detail_fields : an->command->fields;
}

/* There is no answer to read it in. */
static void say_sent(const struct answer *an)
{
	char id[RECORD_ID_MAX];

	if (an->job.sent_id != 0)
		batch_say(arena_printf(an->job.ar, "the request was sent. See its outcome with kafops journal, record %s", record_id_text(id, an->job.sent_id)));
}

/* Then the exit status of `info` reports only on the file, even if it connects. */
static bool is_info_of_file(const struct answer *an)
{
	return an->command == &cmd_info && !an->job.opt->has_zookeeper && !an->job.opt->value[OPT_BOOTSTRAP_SERVER];
}

static int answer_print(struct answer *an)
{
	const struct options *opt = an->job.opt;
	struct err err = { 0 };

	answer_end(an);
	if (!print_envelope(stdout, opt->output, &an->env,
			    an->job.table_fields ? an->job.table_fields :
			    is_detailed(an) ? an->command->detail_table_fields : an->command->table_fields, &err)) {
		batch_say(err.text);
		say_sent(an);
		if (exit_signal() != 0 && !an->command->is_plugin) /* a hangup also ends the output */
			return exit_status_of_signal(exit_signal());
		return an->command->is_plugin ? HEALTH_UNKNOWN : an->job.sent_id != 0 ? EXIT_SOME_FAILED : EXIT_FAILED;
	}
	say_warnings(an);
	if (opt->output != OUTPUT_JSON)
		hint_at_info(an);
	if (an->job.closing) {
		fputs(an->job.closing, stdout);
		fflush(stdout);
	}
	if (an->command->is_plugin)
		return an->job.plugin_status;
	if (an->job.is_refused)
		return EXIT_REFUSED;
	if (an->no_topic.code != ERR_NONE || an->job.has_failed)
		return EXIT_FAILED;
	/* What was done was done, whoever was silent. */
	if (an->acted > EXIT_DONE || (an->acted == EXIT_DONE && opt->execute))
		return an->acted;
	return an->env.complete || (is_info_of_file(an) && !reach_error(an->reach)) ? EXIT_DONE : EXIT_SOME_FAILED;
}

/* `info` without a cluster, or without all that is needed to reach it: the options and settings alone. And what tells of this machine. */
static int run_without_cluster(struct answer *an)
{
	const struct err *why = an->command->is_local ? NULL : reach_error(an->reach);
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	an->job.cl = NULL;
	an->env.taken_at = (wall_ms){ (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000 };
	an->asking = (struct asking){ 0 };
	an->is_made = true;
	an->command->run(&an->job);
	an->env.complete = why == NULL && !an->job.has_failed;
	if (why != NULL && an->job.opt->output == OUTPUT_JSON) /* the other forms say all warnings */
		batch_say(why->text);
	return answer_print(an);
}

static bool does_without_sources(const struct answer *an)
{
	const struct batch_job *job = &an->job;

	/* The profile names the history of a cluster that is down. */
	if (an->command == &cmd_events || an->command == &cmd_report)
		return job->opt->policy.expected_cluster_id && !job->opt->watch;
	/* The brokers that have answered in time may have reported an outage. */
	return an->command->is_plugin && an->asking.brokers.failure.code == ERR_TIMEOUT && job->cl->metadata_fact.know == KNOW_PRESENT;
}

static int run_with_session(struct answer *an, struct session *ss)
{
	const struct cluster *cl = session_cluster(ss);
	struct session_stats stats;
	char message[ERR_TEXT_MAX];

	if (an->job.loop.signal != 0 && an->job.opt->execute)
		batch_say(UNSENT(.event = "Interrupted"));
	if (an->job.loop.signal != 0)
		return exit_status_of_signal(an->job.loop.signal);
	session_tick(ss);
	batch_date_answer(&an->job);
	an->job.links = an->asking.brokers.is_asked ? cl : NULL;
	note_failure(an);
	if (an->command->outlasts_failures) {
		answer_after_waiting(an, ss);
	} else if (asking_has_answer(&an->asking)) {
		an->job.stats = session_stats(ss, &stats) ? &stats : NULL;
		answer_make(an, ss);
		if (an->job.loop.signal != 0 && an->acted < 0)
			return exit_status_of_signal(an->job.loop.signal);
		an->env.cluster_id = cl->cluster_id;
	} else if (does_without_sources(an)) {
		an->env.cluster_id = cl->cluster_id;
		an->env.complete = !asking_warn(&an->asking, &an->job);
		open_parts(&an->job, ss);
		an->command->run(&an->job);
	} else {
		an->env.complete = !asking_warn(&an->asking, &an->job);
		if (an->command == &cmd_report)
			batch_warn(&an->job, "for a report while the cluster is down, use a profile with its cluster-id. The files in ~/.local/state/kafops/events are named by that id");
		/* What was set can be said all the same. */
		an->job.cl = NULL;
		if (an->command == &cmd_info || an->command->is_plugin)
			an->command->run(&an->job);
	}
	an->env.taken_at = an->job.now;
	warn_settings(an);
	if (session_take_message(ss, message, sizeof(message)))
		batch_say(message);
	if (!an->asking.ask.watch)
		session_stop_polls(ss); /* the connections close while the answer is printed */
	if (!an->job.opt->watch || !an->is_made || an->job.has_given_up)
		return answer_print(an);
	answer_end(an);
	return watch_run(&an->job, &an->env);
}

/* ---- the command ----------------------------------------------------------------- */

/* Input may come from a pipe or a terminal, so a signal must end the wait. */
static int prepare(struct answer *an)
{
	struct err err = { 0 };
	bool is_ok;

	exit_unblock();
	is_ok = an->command->prepare(&an->job, &err);
	exit_block();
	if (exit_signal() != 0)
		return exit_status_of_signal(exit_signal());
	if (is_ok)
		return EXIT_DONE;
	batch_say(err.text);
	return err.code == ERR_USAGE ? EXIT_USAGE : EXIT_FAILED;
}

/* Such a command raises alarms, or saves what it sees in the history. */
static bool judges_health(const struct batch_command *command)
{
	return (command->parts | command->table_parts) & WORLD_EVENTS;
}

static void use_session(struct batch_job *job, struct session *ss)
{
	world_close(&job->world);
	world_open(&job->world, job->opt, ss, 0);
	job->cl = session_cluster(ss);
	job->loop.world = &job->world;
	exit_unblock();
}

/* In one reading of the brokers, a later answer may only correct an old cache. A grace period would hide what it shows. */
static bool allows_grace(const struct answer *an)
{
	const struct session_ask *ask = &an->asking.ask;
	bool reads_znodes = ask->zookeeper && !ask->only_brokers;

	return judges_health(an->command) && (ask->watch || reads_znodes);
}

/* NULL: it can't be opened. */
static struct session *open_session(struct answer *an, struct err *err)
{
	struct session *ss = session_new(an->job.opt, an->reach, an->asking.ask, err);

	if (!ss)
		return NULL;
	if (allows_grace(an))
		model_allow_grace(session_model(ss));
	use_session(&an->job, ss);
	session_tick(ss);
	return ss;
}

/* A command that judges health may read the cluster several times. */
struct readings {
	struct session *ss; /* of the last one that counts */
	struct asking unasked;
	struct transients found;
	mono_ms first_begun, last_begun;
};

/* Waits a moment for the new session's Metadata. */
static bool controller_has_worked(struct batch_job *job, const struct cluster *before)
{
	enum { METADATA_MS = 1500, TURN_MS = 50 };
	mono_ms deadline = batch_deadline(job, METADATA_MS);

	while (job->cl->metadata_fact.know != KNOW_PRESENT)
		if (!batch_wait(job, deadline, TURN_MS))
			return false;
	return controller_progress(job->cl) != controller_progress(before);
}

/* Waits for the new session. False: the earlier reading is the better one. */
static bool finish_reading(struct answer *an, struct readings *rs, const struct asking *earlier)
{
	struct batch_job *job = &an->job;
	const struct cluster *before = session_cluster(rs->ss);

	rs->last_begun = session_mono(job->world.ss);
	if (controller_may_be_busy(before)) {
		if (!cluster_shows_moves(before) && !controller_has_worked(job, before))
			return false;
		if (!job->opt->value[OPT_TIMEOUT])
			job->begun = rs->last_begun; /* the default time limit counts again */
	}
	asking_wait(&an->asking, job);
	if (an->command->is_plugin && !rs->found.has_ended_move && transients_hide_fault(before, job->cl))
		return false;
	if (controller_may_be_busy(before) && controller_progress(job->cl) == controller_progress(before))
		return false;
	bool has_lost_brokers = asked_has_failed(&an->asking.brokers) && !asked_has_failed(&earlier->brokers);
	bool has_found_controller = cluster_awaits_controller(before) && !cluster_is_stale(job->cl); /* rule G1 */

	if (has_lost_brokers)
		model_doubt_moves(session_model(rs->ss));
	return (!has_lost_brokers || has_found_controller) && !asked_has_failed(&an->asking.zookeeper);
}

/* Replaces the session with a later one. False: the earlier one still counts. */
static bool read_again(struct answer *an, struct readings *rs)
{
	const struct asking earlier = an->asking;
	struct err err = { 0 };
	mono_ms from = behaviour_of(an->job.cl)->is_polled ? cluster_as_of(an->job.cl) : rs->last_begun;

	/* Rule G7. */
	mono_ms after_list = { an->job.cl->reassigning_fact.seen.ms + CACHE_LAG_MS };

	while (batch_wait(&an->job, mono_latest((mono_ms){ from.ms + TRANSIENT_MS }, after_list), -1))
		continue;
	if (an->job.loop.signal)
		return false;
	exit_block(); /* for the new threads */
	an->asking = rs->unasked;
	if (behaviour_of(an->job.cl)->has_znodes) /* the list of moves has only probed the controller */
		an->asking.ask.brokers &= ~(unsigned)ASK_REASSIGNING;
	struct session *next = open_session(an, &err);

	if (!next || !finish_reading(an, rs, &earlier)) {
		an->asking = earlier;
		use_session(&an->job, rs->ss);
		session_free(&next);
		return false;
	}
	session_free(&rs->ss);
	rs->ss = next;
	return true;
}

static bool needs_reading(struct answer *an, struct readings *rs)
{
	enum { BUSY_CONTROLLER_MS = 20000 }; /* no reading begins later */
	const struct options *opt = an->job.opt;
	mono_ms now = session_mono(rs->ss);

	if (!judges_health(an->command) || an->asking.ask.watch || asked_has_failed(&an->asking.zookeeper))
		return false;
	if (controller_may_be_busy(an->job.cl) && cluster_shows_moves(an->job.cl))
		return true;
	if (controller_may_be_busy(an->job.cl))
		return !opt->value[OPT_TIMEOUT] && mono_since(now, rs->first_begun) < BUSY_CONTROLLER_MS;
	/* On a slow link, the answers of one reading are far apart. So the default time limit counts again, once. */
	bool is_slow = mono_since(now, rs->last_begun) > opt->timeout / 3;
	bool gets_more_time = is_slow && !opt->value[OPT_TIMEOUT] && an->job.begun.ms == rs->first_begun.ms;

	if (!transients_need_reading(&rs->found, an->job.cl, now, session_now(rs->ss)))
		return false;
	if (!gets_more_time && mono_since(now, an->job.begun) + TRANSIENT_MS >= opt->timeout) {
		model_doubt_moves(session_model(rs->ss));
		return false;
	}
	if (gets_more_time)
		an->job.begun = now;
	return true;
}

static struct session *read_cluster(struct answer *an, struct err *err)
{
	struct readings rs = { .unasked = an->asking };

	rs.ss = open_session(an, err);
	if (!rs.ss)
		return NULL;
	an->job.begun = rs.first_begun = rs.last_begun = session_mono(rs.ss);
	asking_wait(&an->asking, &an->job);
	while (needs_reading(an, &rs))
		if (!read_again(an, &rs))
			break;
	transients_fini(&rs.found);
	return rs.ss;
}

static int run_command(struct answer *an, const struct options *opt)
{
	struct session *ss;
	struct err err = { 0 };
	bool tests_file = opt->output == OUTPUT_TABLE && opt->from != FROM_ZOOKEEPER && reach_bootstrap(an->reach)->n > 0;
	int status;

	if (an->command->is_local || (an->command == &cmd_info && reach_error(an->reach)) || (is_info_of_file(an) && !tests_file))
		return run_without_cluster(an);
	if (!asking_init(&an->asking, opt, an->reach, an->command, &err))
		return batch_give_up(opt, err.text, EXIT_USAGE);
	if (an->command->prepare && (status = prepare(an)) != EXIT_DONE)
		return status;
	an->asking.ask.expects_configs = batch_expects_configs(&an->job);
	an->asking.ask.judges_only = batch_judges_only(&an->job) && !opt->with_replicas;
	ss = read_cluster(an, &err);
	if (!ss && is_info_of_file(an)) {
		batch_warn(&an->job, "%s", err.text);
		return run_without_cluster(an);
	}
	if (!ss)
		return batch_give_up(opt, err.text, err.code == ERR_USAGE ? EXIT_USAGE : EXIT_FAILED);
	status = run_with_session(an, ss);
	world_close(&an->job.world);
	session_free(&ss);
	return status;
}

bool batch_does_without_reach(const char *command)
{
	const struct batch_command *bc = command_find(command);

	return bc && (bc == &cmd_info || bc->is_local);
}

/* A variable or a default profile doesn't count. */
static bool is_cluster_typed(const struct options *opt)
{
	static const enum option_id ids[] = { OPT_ZOOKEEPER, OPT_BOOTSTRAP_SERVER, OPT_COMMAND_CONFIG, OPT_CLUSTER };

	for (size_t i = 0; i < sizeof(ids) / sizeof(*ids); i++)
		if (opt->value[ids[i]] && opt->origin[ids[i]] == BY_OPTION)
			return true;
	return false;
}

int batch_run(const struct options *opt, struct reach *reach)
{
	struct answer an = { .reach = reach, .acted = -1 };
	struct err err = { 0 };
	int status;

	an.command = opt->clear_leftover ? &cmd_clear_leftover : opt->list_runs ? &cmd_runs : command_find(opt->command);
	if (an.command == &cmd_groups && opt->with_partitions)
		an.command = &cmd_group_partitions;
	if (an.command == &cmd_configs && opt->brokers)
		an.command = &cmd_broker_configs;
	if (an.command == &cmd_configs && (opt->added_configs || opt->deleted_configs || opt->value[OPT_UNDO]))
		an.command = &cmd_alter_configs;
	if (an.command == &cmd_journal && is_cluster_typed(opt))
		an.command = &cmd_cluster_journal;
	if (an.command == &cmd_cluster_journal && reach_error(reach))
		return batch_give_up(opt, reach_error(reach)->text, reach_error(reach)->code == ERR_USAGE ? EXIT_USAGE : EXIT_FAILED);
	if (an.command == &cmd_delete && opt->group)
		an.command = &cmd_delete_group;
	if (opt->aborts)
		an.command = &cmd_abort_transaction;
	if (!an.command) {
		batch_say("unknown command; see kafops --help");
		return EXIT_USAGE;
	}
	/* Before any descriptor is opened that would take its number. */
	if (fcntl(STDOUT_FILENO, F_GETFD) < 0)
		return batch_give_up(opt, "standard output is closed, so there is no place for the answer", EXIT_FAILED);
	if (opt->execute && !print_can(STDOUT_FILENO, &err)) {
		err_wrap(&err, "nothing was sent");
		batch_say(err.text);
		return EXIT_FAILED;
	}
	if (!batch_job_init(&an.job, opt, NULL, &err))
		return batch_give_up(opt, err.text, EXIT_USAGE);
	an.job.command = an.command;
	if (an.command->check_usage && !an.command->check_usage(&an.job, &err)) {
		batch_job_fini(&an.job);
		return batch_give_up(opt, err.text, EXIT_USAGE);
	}
	an.job.reach = reach;
	warn_settings(&an);
	/* After the change, a warning about a mistyped `protected` line would come too late. */
	if (opt->execute)
		batch_say_warnings(&an.job);
	status = run_command(&an, opt);
	batch_job_fini(&an.job);
	return status;
}
