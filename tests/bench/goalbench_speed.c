/* SPDX-License-Identifier: Apache-2.0 */
/* Processor time and memory of plans for 200,000 partitions with 3 replicas on 60 brokers. */
#include <float.h>
#include <malloc.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/reassign/plan_check.h"
#include "core/reassign/plan_json.h"
#include "goalbench.h"
#include "tests/lib/fixture_plan.h"

enum { BROKERS = 60, NEW_BROKERS = 3, TOPICS = 10000, PARTITIONS = 20, FILE_ENTRIES = 20000 };
enum { TURNS = 3 };

static const struct job {
	const char *name;
	enum goal_kind kind;
	const char *arg;
	int n_topics; /* selected; 0: no selection */
} jobs[] = {
	{ "drain", GOAL_DRAIN, "8,11,14", 0 }, { "replace", GOAL_REPLACE, "1=61", 0 },
	{ "add", GOAL_ADD, "61,62,63", 0 }, { "factor_up", GOAL_FACTOR, "4", 0 },
	{ "factor_down", GOAL_FACTOR, "2", 0 }, { "fix_racks", GOAL_FIX_RACKS, "", 0 },
	{ "spread_leaders", GOAL_SPREAD_LEADERS, "", 0 },
	{ "drain_dir", GOAL_DRAIN_DIR, "3:/d2", 0 },
	{ "balance_dirs", GOAL_BALANCE_DIRS, "1,2,3,4,5,6", 0 },
	{ "rebalance", GOAL_REBALANCE, "", 0 }, { "traffic", GOAL_REBALANCE, "--by traffic", 0 },
	{ "rebalance_tightly", GOAL_REBALANCE, "--tolerance 0.5", 0 },
	{ "rebalance_a_little", GOAL_REBALANCE, "--max-bytes 1TB --exclude-topic .*00", 0 },
	{ "rebalance_100_topics", GOAL_REBALANCE, "", 100 },
	{ "rebalance_each_topic", GOAL_REBALANCE, "", TOPICS },
	{ "spread_each_topic", GOAL_SPREAD_LEADERS, "", TOPICS },
	{ "to", GOAL_TO, "1,2,3,4,5,6,7,8,9,61,62,63", TOPICS / 10 },
	{ "to_all_topics", GOAL_TO,
		"1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29,30,"
		"31,32,33,34,35,36,37,38,39,40,41,42,43,44,45,46,47,48,61,62,63",
		TOPICS },
	{ "demote", GOAL_DEMOTE, "1,2,4", 0 }, { "free", GOAL_FREE, "3:/d2=1TB", 0 },
	{ "replace_lost", GOAL_REPLACE_LOST, "", 0 }, /* last, because it stops brokers */
};

static double now_ms(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &ts);
	return (double)ts.tv_sec * 1e3 + (double)ts.tv_nsec / 1e6;
}

static long peak_mb(void)
{
	struct rusage usage;

	getrusage(RUSAGE_SELF, &usage);
	return usage.ru_maxrss / 1024;
}

static bool passes_check(struct plan *plan, const struct plan_facts *fa)
{
	struct plan_check *ck = plan_check_new(plan, fa);
	struct plan_totals totals = plan_check_totals(ck);

	plan_check_free(&ck);
	return totals.n_errors == 0 && totals.n_changed > 0;
}

static bool measure_file(struct plan head, const struct plan_facts *fa)
{
	struct plan *plan = plan_new();
	struct strbuf json;

	head.n = head.n < FILE_ENTRIES ? head.n : FILE_ENTRIES;
	strbuf_init(&json);
	plan_write(&json, &head, true);
	double start = now_ms();

	plan_read(plan, json.s, json.len, PLAN_USE_NONE);
	bool ok = passes_check(plan, fa) && plan->n == FILE_ENTRIES;

	printf("plan_open_20k\t%.0f\tms\n", now_ms() - start);
	strbuf_fini(&json);
	plan_free(&plan);
	return ok;
}

static void select_topics(struct strset *topics, const struct cluster *cl, size_t n)
{
	const char **names = mem_array(n + 1, sizeof(*names));

	for (size_t i = 0; i < n; i++)
		names[i] = cl->topics[i]->name;
	strset_fill(topics, names, n);
	mem_free(&names);
}

static struct plan *make_plan(const struct job *job, const struct plan_facts *fa)
{
	struct strset topics = { 0 };
	struct plan *plan = plan_new();
	struct goal goal;

	if (!goal_parse(&goal, job->kind, job->arg, plan->ar, NULL))
		return plan;
	select_topics(&topics, fa->cl, (size_t)job->n_topics);
	goal.topics = topics.n > 0 ? &topics : NULL;
	goal_plan(plan, &goal, fa);
	strset_fini(&topics);
	return plan;
}

static double checked_ms(const struct job *job, const struct plan_facts *fa)
{
	double start = now_ms();
	struct plan *plan = make_plan(job, fa);

	passes_check(plan, fa);
	double took = now_ms() - start;

	plan_free(&plan);
	return took;
}

/* The machine's speed varies, so both jobs take turns, and the best time of each counts. */
static double ratio_of(const struct job *job, const struct job *other, const struct plan_facts *fa)
{
	double best[2] = { DBL_MAX, DBL_MAX };

	for (int i = 0; i < 2 * TURNS; i++) {
		double took = checked_ms(i % 2 ? job : other, fa);

		best[i % 2] = took < best[i % 2] ? took : best[i % 2];
	}
	return best[1] / best[0];
}

static bool measure_job(const struct job *job, const struct plan_facts *fa)
{
	long before = peak_mb();
	double start = now_ms();
	struct plan *plan = make_plan(job, fa);

	printf("goal_%s_made\t%.0f\tms\n", job->name, now_ms() - start);
	bool ok = passes_check(plan, fa);

	printf("goal_%s_checked\t%.0f\tms\n", job->name, now_ms() - start);
	printf("goal_%s_memory\t%ld\tMB\n", job->name, peak_mb() - before);
	if (job->kind == GOAL_DRAIN)
		ok &= measure_file(*plan, fa);
	plan_free(&plan);
	if (job->kind == GOAL_REBALANCE && !*job->arg && job->n_topics % TOPICS == 0)
		printf("goal_%s_drains\t%.2f\tx\n", job->name, ratio_of(job, &jobs[0], fa));
	if (str_same(job->name, "traffic"))
		printf("goal_traffic_by_size\t%.2f\tx\n", ratio_of(job, job - 1, fa));
	return ok;
}

/* A child process has its own peak of memory. */
static bool measure_in_child(const struct job *job, const struct plan_facts *fa)
{
	int status;
	pid_t child = fork();

	if (child == 0) {
		bool ok = measure_job(job, fa);

		fflush(stdout);
		_exit(!ok);
	}
	return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}

/* Each goal has work to do: one rack leads everything, and the last log dirs are empty. */
static void describe_partition(struct fixture_partition *pt, uint64_t number)
{
	uint64_t bits = (number + 1) * UINT64_C(0x9e3779b97f4a7c15);

	pt->n_replicas = 3;
	pt->bytes = (int64_t)(bits >> 40) << number % 11;
	for (int i = 0; i < 3; i++) {
		bits = (bits ^ bits >> 31) * UINT64_C(0x9e3779b97f4a7c15);
		pt->replicas[i] = (int32_t)((bits >> 32) % (BROKERS / 3)) * 3 + i + 1;
		pt->dirs[i] = (uint8_t)((bits >> 48) % 3);
	}
	pt->writes = (int64_t)(bits >> 52)
		<< number % 7 << (pt->replicas[0] <= 6); /* two hot brokers */
	if (number % 10 == 0)                            /* two replicas in one rack */
		pt->replicas[2] = (pt->replicas[1] + 3) % BROKERS;
}

bool measure_speed(void)
{
	static const char *const racks[] = { "a", "b", "c" };
	struct fixture_plan *fp = fixture_plan_new(BROKERS + NEW_BROKERS);
	char name[32];
	bool ok = true;

	mem_return_large();
	fixture_plan_dirs(fp, 4, INT64_C(20) << 40);
	for (int id = 1; id <= BROKERS + NEW_BROKERS; id++)
		fixture_plan_broker(fp, id)->rack = racks[id % 3];
	for (int i = 0; i < TOPICS * PARTITIONS; i++) {
		str_printf(name, sizeof(name), "team.events.%05d", i / PARTITIONS);
		describe_partition(fixture_plan_partition(fp, name, i % PARTITIONS), (uint64_t)i);
	}
	struct plan_facts fa = { .cl = fixture_plan_apply(fp) };

	measure_traffic(fp);
#ifdef __GLIBC__
	malloc_trim(0); /* or the plans would reuse what the fixture has freed */
#endif
	for (size_t i = 0; i < sizeof(jobs) / sizeof(*jobs); i++) {
		if (jobs[i].kind == GOAL_REPLACE_LOST) {
			fixture_plan_broker(fp, 7)->is_down = true;
			fixture_plan_broker(fp, 10)->offline_dirs = 1;
			fixture_plan_apply(fp);
		}
		ok &= measure_in_child(&jobs[i], &fa);
	}
	fixture_plan_free(&fp);
	return ok;
}
