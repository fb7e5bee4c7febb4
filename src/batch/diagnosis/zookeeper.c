/* SPDX-License-Identifier: Apache-2.0 */
/* How far the connection to ZooKeeper has come, and whether its servers are one ensemble. */
#include "batch/diagnosis.h"

#include "app/exit.h"
#include "batch/wait.h"
#include "diagnosis_parts.h"
#include "view/zookeeper/session_text.h"

static enum result result_of(enum link_step step, bool is_used, enum link_step reached)
{
	if (step == reached)
		return RESULT_FAILED;
	if (!is_used)
		return RESULT_NOT_USED;
	return step < reached ? RESULT_OK : RESULT_NOT_REACHED;
}

void diagnosis_put_zookeeper(struct batch_job *job, const struct cluster *cl)
{
	const struct options *opt = job->opt;
	bool has_proxy = route_is_set(&opt->zk_route);
	const struct {
		const char *name;
		enum link_step step;
		bool is_used;
	} steps[] = {
		{ "zookeeper_step_proxy", STEP_PROXY, has_proxy },
		{ "zookeeper_step_name", STEP_NAME, !has_proxy },
		{ "zookeeper_step_tcp", STEP_TCP, true },
		{ "zookeeper_step_tls", STEP_TLS, opt->zk_tls_config_file != NULL },
		{ "zookeeper_step_session", STEP_KAFKA, true },
		{ "zookeeper_step_login", STEP_LOGIN, opt->zk_auth_is_sasl },
	};
	enum link_step reached = zktext_step(cl);

	if (reached == STEP_NONE)
		return;
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		enum result result = result_of(steps[i].step, steps[i].is_used, reached);

		info_put(job, steps[i].name, json_text(result_word(result)), "diagnosis");
	}
}

/* NULL: it can't be opened. The caller has blocked the signals. */
static struct session *open_server(struct batch_job *job, size_t at, struct options *opt)
{
	struct session_ask ask = { .zookeeper = true, .only_brokers = true };
	struct err err = { 0 };

	*opt = *job->opt;
	opt->connect.servers[0] = job->opt->connect.servers[at];
	opt->connect.n_servers = 1;
	opt->record_file = NULL;
	return session_new(opt, job->reach, ask, &err);
}

/* "cluster ID" or "no cluster"; NULL: unknown. */
static const char *cluster_on(const struct session *ss, struct arena *ar)
{
	if (!ss)
		return NULL;
	const struct cluster *cl = session_cluster(ss);

	if (cl->cluster_id)
		return arena_printf(ar, "cluster %s", cl->cluster_id);
	if (cl->cluster_id_fact.know == KNOW_ABSENT || zktext_lacks_root(cl))
		return "no cluster";
	return NULL;
}

static bool awaits_server(struct session *const *sessions, size_t n)
{
	bool awaits = false;

	for (size_t i = 0; i < n; i++) {
		struct err err = { 0 };

		if (!sessions[i])
			continue;
		session_drain(sessions[i]);
		const struct cluster *cl = session_cluster(sessions[i]);

		awaits |= cl->cluster_id_fact.know == KNOW_UNKNOWN &&
			zktext_check(cl, "", NULL, &err);
	}
	return awaits;
}

static void warn_if_different(struct batch_job *job, struct session *const *sessions)
{
	const struct zkconnect *connect = &job->opt->connect;
	const char *last = NULL;
	bool differs = false;
	SCOPED_STRBUF(list);

	for (size_t i = 0; i < connect->n_servers; i++) {
		const char *cluster = cluster_on(sessions[i], job->ar);
		char address[SERVER_HOST_MAX + 16];

		if (!cluster)
			continue;
		zkserver_text(&connect->servers[i], address, sizeof(address));
		strbuf_printf(&list, "%s%s has %s", last ? ", " : "", address, cluster);
		differs |= last && !str_same(cluster, last);
		last = cluster;
	}
	if (differs)
		batch_warn(job,
			"the ZooKeeper servers are not one ensemble: %s. Each client sees only one "
			"of them. Check the connect string, and the server.N lines in each zoo.cfg",
			list.s);
}

void diagnosis_compare_zookeepers(struct batch_job *job, const struct cluster *cl)
{
	enum { TURN_MS = 10 };
	size_t n = job->opt->connect.n_servers;

	/* A refused login must not be repeated at each server. */
	if (n < 2 || !behaviour_of(cl)->has_znodes ||
		(!cluster_was_read(cl) && !zktext_lacks_root(cl)))
		return;
	struct options *options = mem_array(n, sizeof(*options));
	struct session *sessions[ZKCONNECT_SERVERS_MAX] = { 0 };
	mono_ms deadline = batch_deadline(job, diagnosis_extra_time(job));

	exit_block(); /* for the new threads */
	for (size_t i = 0; i < n; i++)
		sessions[i] = open_server(job, i, &options[i]);
	exit_unblock();
	while (awaits_server(sessions, n))
		if (!batch_wait(job, deadline, TURN_MS))
			break;
	warn_if_different(job, sessions);
	for (size_t i = 0; i < n; i++)
		session_free(&sessions[i]);
	mem_free(&options);
}
