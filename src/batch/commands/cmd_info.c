/* SPDX-License-Identifier: Apache-2.0 */
/* kafops info: every option with what set it, then what was found of the cluster. */
#include "app/reach.h"
#include "base/err.h"
#include "base/str.h"
#include "batch/diagnosis.h"
#include "batch/job.h"
#include "core/cluster/releases.h"
#include "core/configs/owners.h"
#include "core/settings/client_config.h"
#include "view/text/version_text.h"
#include "view/zookeeper/session_text.h"

enum { CELL_COLUMNS = 25 /* two of these and "option --bootstrap-server" fit in 80 */ };

static const char *const fields[] = { "name", "value", "set_by", NULL };

static void put_option(const char *name, const char *value, const char *set_by, void *ctx)
{
	info_put(ctx, name, json_text(value && value[0] ? value : NULL), set_by);
}

static void put_text(struct batch_job *job, const char *name, const char *value)
{
	info_put(job, name, json_text(value), "cluster");
}

static void put_count(struct batch_job *job, const char *name, bool is_known, int64_t n)
{
	info_put(job, name, batch_count(is_known, n), "cluster");
}

static const char *migration_text(const struct cluster *cl)
{
	bool is_known = cl->zk.migration_fact.know != KNOW_UNKNOWN && cl->controller_fact.know != KNOW_UNKNOWN;

	if (cluster_in_migration(cl))
		return "to KRaft";
	return is_known ? "none" : NULL;
}

static const char *feature_text(const struct cluster *cl)
{
	if (cl->zk.feature_fact.know == KNOW_PRESENT)
		return cl->zk.feature.enabled ? "enabled" : "disabled";
	return cl->zk.feature_fact.know == KNOW_ABSENT ? "absent" : NULL;
}

/* Each line of the client settings, those without effect, too (the warnings say why); secrets are masked already. */
static void put_settings(struct batch_job *job, const char *file, const struct client_config *cc)
{
	for (size_t i = 0; i < cc->n_settings; i++) {
		const struct client_setting *st = &cc->settings[i];

		info_put(job, st->key, json_text(st->shown), arena_printf(job->ar, "%s:%u", file, st->at.line));
	}
}

static void warn_of_reach(struct batch_job *job)
{
	const struct err *why = reach_error(job->reach);
	const char *text;

	if (why)
		batch_warn(job, "%s", why->text);
	for (size_t i = 0; (text = reach_note(job->reach, i)) != NULL; i++)
		batch_warn(job, "%s", text);
}

/* What the library has. kafops adds TLS and SASL itself. */
static void put_library(struct batch_job *job)
{
	info_put(job, "zookeeper_library", json_text(reach_zk_library()), "build");
	info_put(job, "zookeeper_library_digest", json_true(), "build");
	info_put(job, "zookeeper_library_tls", json_boolean(reach_zk_has_tls()), "build");
	info_put(job, "zookeeper_library_sasl", json_boolean(reach_zk_has_sasl()), "build");
}

/* Without a trace there is no item: the login may only lack the right to see the trace. */
static void put_owners(struct batch_job *job)
{
	for (const struct owner *ow = NULL; (ow = owner_next(job->cl, ow));)
		put_text(job, "managed_by", ow->name);
}

/* A handshake omits the supported levels of most features, and `info` sends no later ApiVersions. */
static void put_feature(struct batch_job *job, const struct feature *feature)
{
	int supported = cluster_supported_level(job->cl, feature);

	put_count(job, arena_printf(job->ar, "%s_finalized", feature->name), true, feature->finalized);
	put_count(job, arena_printf(job->ar, "%s_supported", feature->name), supported >= 0, supported);
}

static void put_versions(struct batch_job *job)
{
	const struct features *features = &job->cl->kraft.features;
	struct upgrade upgrade = cluster_upgrade(job->cl, job->ar);

	put_text(job, "kafka_version", cluster_release_text(job->cl, job->ar));
	if (upgrade.name)
		put_text(job, upgrade.name, upgrade.finalized);
	for (size_t i = 0; i < features->n; i++)
		put_feature(job, &features->v[i]);
}

static void put_cluster(struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	bool has_topics = cl->topics_fact.know == KNOW_PRESENT, has_brokers = cluster_brokers_are_known(cl);

	put_text(job, "mode", behaviour_of(cl)->name);
	put_text(job, "cluster_id", cl->cluster_id);
	put_count(job, "controller", cl->controller_fact.know == KNOW_PRESENT, cl->controller.broker);
	info_put(job, "controller_since", batch_time(cl->controller_fact.know == KNOW_PRESENT ? cl->zk.controller_since : (wall_ms){ 0 }), "cluster");
	put_count(job, "controller_epoch", cluster_controller_epoch(cl) >= 0, cluster_controller_epoch(cl));
	put_text(job, "migration", migration_text(cl));
	put_text(job, "feature_versioning", feature_text(cl));
	put_versions(job);
	put_count(job, "brokers_up", has_brokers, (int64_t)cluster_brokers_up(cl));
	put_count(job, "brokers", has_brokers, (int64_t)cl->n_brokers);
	put_count(job, "topics", has_topics, (int64_t)cl->n_topics);
	put_count(job, "partitions", has_topics, (int64_t)cl->n_partitions);
	put_count(job, "replicas", has_topics, (int64_t)cl->n_replicas);
	put_count(job, "config_change_nodes", cl->zk.knows_config_changes,
		(int64_t)cl->zk.n_config_changes);
	put_owners(job);
	batch_warn_fact(job, &cl->cluster_id_fact, "/cluster/id", cl->cluster_id_why);
	batch_warn_fact(job, &cl->controller_fact, "/controller", cl->controller_why);
	batch_warn_fact(job, &cl->kraft.quorum_fact, "the controllers", cl->kraft.quorum_why);
	batch_warn_fact(job, &cl->zk.controller_epoch_fact, "/controller_epoch", cl->zk.controller_epoch_why);
	batch_warn_fact(job, &cl->zk.feature_fact, "/feature", cl->zk.feature_why);
	batch_warn_fact(job, &cl->zk.migration_fact, "/migration", cl->zk.migration_why);
	batch_warn_fact(job, &cl->zk.reassign_fact, "/admin/reassign_partitions", cl->zk.reassign_why);
}

static void put_session(struct batch_job *job)
{
	json_t *items = zktext_session_json(job->cl), *value;
	const char *name;

	json_object_foreach(items, name, value)
		info_put(job, name, json_incref(value), "session");
	json_decref(items);
	if (!job->stats && behaviour_of(job->cl)->has_znodes)
		return;
	info_put(job, "zookeeper_watches", job->stats ? json_integer((json_int_t)job->stats->watches) : json_null(), "session");
	info_put(job, "zookeeper_reads", job->stats ? json_integer((json_int_t)job->stats->reads) : json_null(), "session");
}

/* How each broker was reached: NAME_address, NAME_connection, NAME_error. */
static void put_link(struct batch_job *job, const struct broker *br)
{
	static const char *const states[] = {
		[LINK_NONE] = "none", [LINK_CONNECTING] = "connecting", [LINK_UP] = "up", [LINK_FAILED] = "failed",
	};
	const struct link_info *li = &br->link;

	info_put(job, arena_printf(job->ar, "broker_%d_address", br->id), json_text(li->address[0] ? li->address : NULL), "brokers");
	info_put(job, arena_printf(job->ar, "broker_%d_connection", br->id), json_text(states[li->state]), "brokers");
	info_put(job, arena_printf(job->ar, "broker_%d_error", br->id), json_text(li->error[0] ? li->error : NULL), "brokers");
}

static void run(struct batch_job *job)
{
	job->stream.cell_columns = CELL_COLUMNS;
	options_each(job->opt, put_option, job);
	put_library(job);
	if (job->reach) {
		warn_of_reach(job);
		put_settings(job, reach_file(job->reach), reach_config(job->reach));
		put_settings(job, job->opt->zk_tls_config_file, reach_zk_config(job->reach));
	}
	if (job->cl) {
		put_cluster(job);
		put_session(job);
	}
	for (size_t i = 0; job->links && i < job->links->n_brokers; i++)
		put_link(job, job->links->brokers[i]);
	if (job->world.ss) {
		diagnosis_put_zookeeper(job, session_cluster(job->world.ss));
		diagnosis_compare_zookeepers(job, session_cluster(job->world.ss));
	}
	if (job->links && job->reach)
		diagnosis_make(job);
}

const struct batch_command cmd_info = { .list = BATCH_NO_LIST, .fields = fields, .table_fields = fields, .asks = ASK_SETTINGS, .asks_alone = ASK_FENCED, .run = run };
