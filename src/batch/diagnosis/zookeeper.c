/* SPDX-License-Identifier: Apache-2.0 */
/* How far the connection to ZooKeeper has come, if it has TLS, SASL or a proxy. */
#include "batch/diagnosis.h"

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
