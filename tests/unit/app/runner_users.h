/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Two runners with a real runs folder, journal and driver. Each has a session of its own, with the
 * facts of one fixture and a port that only records requests.
 */
#ifndef TESTS_UNIT_APP_RUNNER_USERS_H
#define TESTS_UNIT_APP_RUNNER_USERS_H

#include "app/runs/runner.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <string.h>
#include <sys/resource.h>

#include <cmocka.h>

#include "app/audit.h"
#include "base/json.h"
#include "base/mem.h"
#include "core/change/port_write.h"
#include "core/cluster/outcome.h"
#include "core/run/alarm.h"
#include "core/run/run_check.h"
#include "io/files/teamfile.h"
#include "src/app/session/session_parts.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/scratch.h"
#include "tests/lib/unit.h"
#include "view/moves/run_text.h"

#define FOLDER "kafops/runs/fixture/"
#define assert_has(text, part) assert_string_equal(strstr(text, part) ? (part) : (text), part)

struct user {
	struct options opt;
	struct session ss;
	struct port_write port;
	struct operate op;
	struct runner *rn;
	struct outcome *answer; /* to the last request */
	size_t n_requests;
	struct run *saved; /* one.json at the last request */
};

static struct fixture_plan *fp;
static struct user ann, bob;
static struct err err;

static inline struct run *read_run(const char *path)
{
	struct strbuf text;
	struct run *run;

	strbuf_init(&text);
	run = teamfile_read(path, SIZE_MAX, &text, NULL) ? run_read(text.s, text.len, NULL) : NULL;
	strbuf_fini(&text);
	return run;
}

static inline void write_run(const char *path, struct run *run)
{
	struct strbuf text;

	strbuf_init(&text);
	run_write(run, &text);
	scratch_write(path, text.s);
	strbuf_fini(&text);
	run_free(&run);
}

static inline bool record_request(void *ctx, const struct request *rq, struct err *unused)
{
	struct user *user = ctx;

	outcome_free(&user->answer);
	user->answer = outcome_new(rq->id, rq->n);
	for (size_t i = 0; i < rq->n; i++)
		user->answer->items[i] = (struct outcome_item){ .code = OUTCOME_DONE,
			.name = mem_strdup(rq->items[i].name) };
	user->n_requests++;
	run_free(&user->saved);
	user->saved = read_run(FOLDER "one.json");
	return true;
}

static inline void answer(struct user *user)
{
	struct outcome *oc = user->answer;

	assert_non_null(oc);
	user->answer = NULL;
	user->ss.on_outcome(user->ss.outcome_ctx, oc);
	outcome_free(&oc);
}

/* Like the loop, this updates the runner only when it asks for that. */
static inline void pass(struct user *user, dur_ms time)
{
	for (dur_ms wait = 0; wait <= time; wait = runner_wait(user->rn)) {
		time -= wait;
		fp->fx->at += wait;
		user->ss.now = fixture_now(fp->fx);
		user->ss.mono.ms += wait;
		runner_update(user->rn, NULL);
	}
}

static inline void log_in(struct user *user)
{
	*user = (struct user){ .port = { user, record_request },
		.ss = { fp->fx->md, &user->port, .mono = { 1 }, .now = fixture_now(fp->fx) } };
	policy_init(&user->opt.policy);
	user->opt.policy.operate = true;
	operate_init(&user->op, &user->opt, &user->ss);
	user->rn = runner_new(&user->opt, &user->op);
}

static inline void log_out(struct user *user)
{
	runner_free(&user->rn);
	operate_fini(&user->op);
	live_close(&user->ss.live);
	declarations_fini(&user->ss.declared);
	policy_fini(&user->opt.policy);
	outcome_free(&user->answer);
	run_free(&user->saved);
}

static inline int set_up(void **state)
{
	if (scratch_enter(state) != 0 || setenv("XDG_STATE_HOME", scratch, 1) != 0)
		return -1;
	fp = fixture_plan_new(4);
	fixture_plan_topic(fp, "one", "1,2 1,2", 1 << 30);
	fixture_plan_topic(fp, "two", "1,2 1,2", 1 << 30);
	fixture_plan_apply(fp);
	log_in(&ann);
	log_in(&bob);
	err_init(&err);
	return 0;
}

static inline int tear_down(void **state)
{
	log_out(&ann);
	log_out(&bob);
	fixture_plan_free(&fp);
	return scratch_leave(state);
}

/* Moves a topic to brokers 3 and 4, one partition at a time. The topic is the run's id. */
static inline struct run *new_run(const char *topic, int64_t throttle)
{
	struct run_settings settings = { .plan.throttle = throttle, .plan.parallel = 1 };
	const struct cluster *cl = fixture_cluster(fp->fx);
	struct plan_entry entry = { topic, (int32_t[]){ 3, 4 }, .n_replicas = 2 };
	struct plan *plan = plan_new();
	struct run *run;

	for (; topic_partition_find(cluster_topic_find(cl, topic), entry.partition);
		entry.partition++)
		plan_set(plan, &entry);
	run = run_new(plan, cl, &settings, fixture_now(fp->fx));
	run->id = topic;
	plan_free(&plan);
	return run;
}

static inline void start(struct user *user, const char *topic, int64_t throttle)
{
	runner_start(user->rn, new_run(topic, throttle), &err);
	assert_string_equal(err.text, "");
}

static inline const struct run_entry *first(const struct user *user)
{
	assert_true(runner_list(user->rn)->n > 0);
	return runner_list(user->rn)->v;
}

static inline void order(struct user *user, struct run_order what)
{
	assert_true(runner_order(user->rn, "one", &what, &err));
}

static inline void show_moving(const char *topic)
{
	fixture_plan_topic(fp, topic, "3,4,1,2 1,2", 1 << 30);
	fixture_plan_partition(fp, topic, 0)->adding = 3;
	fixture_plan_partition(fp, topic, 0)->removing = 12;
	fixture_plan_apply(fp);
}

static inline void assert_refused(struct user *user, const char *name, const char *why)
{
	assert_false(runner_resume(user->rn, name, &err));
	assert_has(err.text, why);
	err_init(&err);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

#endif
