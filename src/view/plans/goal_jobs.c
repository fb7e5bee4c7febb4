/* SPDX-License-Identifier: Apache-2.0 */
/* The values of the field Goal, the fields of each, and the list that Space opens. */
#include <assert.h>

#include "view/list/condition.h"
#include "view/plans/plan_form.h"

static const struct goal_column emptied = {
	.set = SET_SOURCES,
	.title = "EMPTY",
	.help = "The replicas leave each checked broker.",
	.lack = "Check the brokers to empty.",
};
static const struct goal_column demoted = {
	.set = SET_SOURCES,
	.title = "DEMOTE",
	.help = "A checked broker keeps its data, and other brokers lead.",
	.lack = "Check the brokers that give up their leaders.",
};
static const struct goal_column replaced = {
	.set = SET_SOURCES,
	.title = "OLD",
	.help = "Old and new brokers are paired in the order in which you check them.",
	.lack = "Check the broker to replace.",
};
static const struct goal_column evened = {
	.set = SET_SOURCES,
	.title = "BALANCE",
	.help = "Replicas move between the log dirs of each checked broker.",
	.lack = "Check the brokers whose log dirs to balance.",
};
static const struct goal_column replacing = {
	.set = SET_TARGETS,
	.title = "NEW",
	.help = "Old and new brokers are paired in the order in which you check them.",
	.lack = "Check the new broker.",
};
static const struct goal_column targets = {
	.set = SET_TARGETS,
	.title = "TARGET",
	.help = "The replicas move to the checked brokers.",
	.lack = "Check the brokers that get the replicas.",
};
static const struct goal_column taking_part = {
	.set = SET_RESTING,
	.title = "TAKES PART",
	.help = "An unchecked broker stays as it is. Uncheck a broker that you retire.",
};
static const struct goal_column receiving = {
	.set = SET_BARRED,
	.title = "MAY RECEIVE",
	.help = "Only the checked brokers get new replicas.",
};
static const struct goal_column leading = {
	.set = SET_BARRED,
	.title = "MAY LEAD",
	.help = "Only the checked brokers get new leaders.",
};

/* The most frequent jobs come first. */
static const struct goal_job jobs[GOAL_JOBS] = {
	{ .name = "rebalance",
		.title = "Balance the cluster",
		.summary = "even out the bytes, and fill new brokers",
		.kind = GOAL_REBALANCE,
		.fits = FITS_TOPICS,
		.columns = { &taking_part, &receiving } },
	{ .name = "drain",
		.title = "Empty brokers",
		.summary = "move their replicas to other brokers",
		.kind = GOAL_DRAIN,
		.fits = FITS_BROKER,
		.columns = { &emptied, &receiving } },
	{ .name = "to",
		.title = "Move to brokers",
		.summary = "put topics on the brokers that you check",
		.kind = GOAL_TO,
		.fits = FITS_TOPICS,
		.columns = { &targets } },
	{ .name = "demote",
		.title = "Move leaders off",
		.summary = "a broker keeps its data; others lead",
		.kind = GOAL_DEMOTE,
		.fits = FITS_BROKER,
		.columns = { &demoted, &leading } },
	{ .name = "replace",
		.title = "Replace a broker",
		.summary = "give its replicas to another broker",
		.kind = GOAL_REPLACE,
		.fits = FITS_BROKER,
		.columns = { &replaced, &replacing, &receiving } },
	{ .name = "replace-lost",
		.title = "Replace lost replicas",
		.summary = "those on dead brokers and failed disks",
		.kind = GOAL_REPLACE_LOST,
		.fits = FITS_BROKER | FITS_DIR,
		.columns = { &receiving } },
	{ .name = "replication-factor",
		.title = "Set replication factor",
		.summary = "add or remove replicas",
		.kind = GOAL_FACTOR,
		.fits = FITS_TOPICS,
		.columns = { &receiving } },
	{ .name = "fix-racks",
		.title = "Fix racks",
		.summary = "spread replicas over the racks",
		.kind = GOAL_FIX_RACKS,
		.fits = FITS_TOPICS,
		.columns = { &receiving } },
	{ .name = "spread-leaders",
		.title = "Spread leaders",
		.summary = "change only the order; no data moves",
		.kind = GOAL_SPREAD_LEADERS,
		.fits = FITS_TOPICS,
		.columns = { &leading } },
	{ .name = "by-traffic",
		.title = "Balance the traffic",
		.summary = "relieve a hot broker",
		.kind = GOAL_REBALANCE,
		.by_traffic = true,
		.columns = { &taking_part, &receiving } },
	{ .name = "free",
		.title = "Free a log dir",
		.summary = "to other log dirs, else to other brokers",
		.kind = GOAL_FREE,
		.fits = FITS_DIR,
		.columns = { &receiving } },
	{ .name = "drain-dir",
		.title = "Empty a log dir",
		.summary = "only to its broker's other log dirs",
		.kind = GOAL_DRAIN_DIR,
		.fits = FITS_DIR },
	{ .name = "balance-dirs",
		.title = "Balance log dirs",
		.summary = "even out the disks within a broker",
		.kind = GOAL_BALANCE_DIRS,
		.fits = FITS_BROKER | FITS_DIR,
		.columns = { &evened } },
	{ .name = "broker-list",
		.title = "Kafka's own layout",
		.summary = "as Kafka's tool does; most replicas move",
		.kind = GOAL_KAFKA_LAYOUT,
		.columns = { &targets } },
	{ .name = "by-hand",
		.title = "Edit by hand",
		.summary = "start from the current assignment",
		.kind = GOAL_KINDS },
};

const struct goal_job *goal_job_at(const struct goal_form *gf, size_t at)
{
	const struct goal_job *order[GOAL_JOBS];
	size_t n = 0;

	for (const struct goal_job *job = jobs; job < jobs + GOAL_JOBS; job++)
		if (job->fits & gf->fits)
			order[n++] = job;
	for (const struct goal_job *job = jobs; job < jobs + GOAL_JOBS; job++)
		if (!(job->fits & gf->fits))
			order[n++] = job;
	assert(at < n);
	return order[at];
}

const struct goal_job *goal_job_named(const char *name)
{
	for (const struct goal_job *job = jobs; job < jobs + GOAL_JOBS; job++)
		if (str_same(job->name, name))
			return job;
	return NULL;
}

const struct goal_job *goal_job_of(enum goal_kind kind, bool by_traffic)
{
	if (kind == GOAL_ADD) /* a balance in which an empty broker takes part */
		kind = GOAL_REBALANCE;
	for (const struct goal_job *job = jobs; job < jobs + GOAL_JOBS; job++)
		if (job->kind == kind && job->by_traffic == by_traffic)
			return job;
	return jobs;
}

bool goal_job_has(const struct goal_job *job, enum goal_field id)
{
	if (job->kind == GOAL_KINDS)
		return id == TEXT_TOPICS;
	for (size_t i = 0; job->columns[i]; i++)
		if (job->columns[i]->set == id)
			return true;
	switch (id) {
	case BOX_DIR:
		return job->kind == GOAL_FREE || job->kind == GOAL_DRAIN_DIR;
	case TEXT_AMOUNT:
		return job->kind == GOAL_FREE;
	case TEXT_REPLICAS:
		return job->kind == GOAL_FACTOR || goal_takes_limit(job->kind, LIMIT_FACTOR);
	case TEXT_AVOIDED_DIRS:
		return goal_takes_limit(job->kind, LIMIT_EXCLUDE_DIRS);
	case TEXT_TOLERANCE:
		return goal_takes_limit(job->kind, LIMIT_TOLERANCE);
	case TEXT_MAX_BYTES:
		return goal_takes_limit(job->kind, LIMIT_MAX_BYTES);
	default:
		return id == TEXT_TOPICS || id == TEXT_EXCEPT;
	}
}

/* Marks the jobs that one word of the filter hides. A bad word hides all, and says why. */
static void apply_word(struct view *view, struct query_word word, bool is_hidden[GOAL_JOBS])
{
	static const struct field no_fields[] = { { 0 } };
	struct condition condition = { 0 };

	condition_set(&condition, &word, no_fields, view->cl);
	word.pattern = condition.pattern;
	for (size_t i = 0; i < GOAL_JOBS; i++) {
		const char *text = arena_printf(
			view->page.text, "%s %s %s", jobs[i].title, jobs[i].summary, jobs[i].name);
		bool has_word = query_word_text(&word, text) == VERDICT_YES;

		is_hidden[i] |= condition.problem[0] || has_word == word.negated;
	}
	if (condition.problem[0])
		view_empty(view, "%s", condition.problem);
	condition_fini(&condition);
}

static void describe(struct view *view)
{
	bool is_hidden[GOAL_JOBS] = { false };

	plan_put_steps(view, 1);
	view_empty(view, "No goal matches /%s/.", view->qu.text);
	for (size_t i = 0; i < view->qu.n_words; i++)
		apply_word(view, view->qu.words[i], is_hidden);
	for (size_t i = 0; i < GOAL_JOBS; i++) {
		const struct goal_job *job = goal_job_at(&view->world->form->goal, i);

		if (!is_hidden[job - jobs])
			page_row(&view->page, job->name, job->title, job->summary, CELL_DIM);
	}
}

const struct view_type job_page = {
	.tab = "plan",
	.where = IN_GOALS,
	.label_columns = 23,
	.describe = describe,
};
