/* SPDX-License-Identifier: Apache-2.0 */
/* The values of the page Goal, the goal that they make, and its result. Pure. */
#ifndef VIEW_PLANS_GOAL_FORM_H
#define VIEW_PLANS_GOAL_FORM_H

#include "core/goals/goal.h"
#include "view/list/form.h"
#include "view/plans/plan_bars.h"

/* The ids of the fields. */
enum goal_field {
	/* Columns of check boxes. The last two sets hold the brokers that are not checked. */
	SET_SOURCES,
	SET_TARGETS,
	SET_RESTING,
	SET_BARRED,
	GOAL_SETS,

	TEXT_AMOUNT = GOAL_SETS,
	TEXT_TOPICS,
	TEXT_EXCEPT,
	TEXT_AVOIDED_DIRS,
	TEXT_REPLICAS,
	TEXT_TOLERANCE,
	TEXT_MAX_BYTES,
	GOAL_TEXTS_END,

	CHOICE_JOB = GOAL_TEXTS_END,
	CHOICE_BROKER,
	BOX_DIR,
	BOX_SELECTION,
	BOX_ADDS,
	BOX_PINS,
	BUTTON_REVIEW,
	BUTTON_CONTINUE,
	BUTTON_RUN,
	BUTTON_DRAFTS,
	BUTTON_LOAD,
	GOAL_FIELDS
};

/* The keys of rows. A draft's key is its path. */
#define GOAL_ROW_JOB "goal"
#define GOAL_ROW_ALL "all brokers" /* that the filter finds */
#define GOAL_ROW_CONTINUE "continue"
#define GOAL_ROW_RUN "run:" /* and its id */
#define GOAL_ROW_RUNS "runs"

/* The kinds of rows on which R offers a job first. */
enum { FITS_BROKER = 1, FITS_DIR = 2, FITS_TOPICS = 4 };
enum { MANY_BROKERS = 8 }; /* from so many on, / finds brokers, not goals */
enum { GOAL_COLUMNS_MAX = 3, GOAL_JOBS = 15 };

struct goal_column {
	enum goal_field set;
	const char *title, *help;
	const char *lack; /* shown while no broker is checked; NULL: the column may stay empty */
};

/* One value of the field Goal. */
struct goal_job {
	const char *name, *title, *summary;
	enum goal_kind kind; /* GOAL_KINDS: by hand */
	bool by_traffic;
	unsigned fits;
	const struct goal_column *columns[GOAL_COLUMNS_MAX + 1]; /* end with NULL */
};

/* The rows that were selected when R was pressed. A cleared struct means everything. */
struct plan_scope {
	struct strset topics;
	struct replica_name *replicas; /* or partitions, of `topics`; see struct goal */
	size_t n_replicas;
};

struct goal_text {
	struct strbuf typed;
	struct err error; /* by goal_form_read, like `n_topics` */
	size_t n_topics;  /* that a pattern matches */
	struct err warning;
};

enum { RESULT_FINDINGS = 4 };

/* It has no pointers, because another process makes it. The log dirs and the draft follow it. */
struct goal_result {
	struct plan_totals totals;
	bool has_failed; /* there is no plan to review, and the first finding says why */
	struct result_finding {
		enum severity severity;
		size_t n; /* of its kind */
		char text[FORM_TEXT_MAX];
	} findings[RESULT_FINDINGS];
	size_t n_findings, n_brokers, n_dirs;
	struct broker_bars brokers[];
};

struct goal_form {
	const struct goal_job *job;
	unsigned fits; /* the jobs with this bit come first */
	struct ids sets[GOAL_SETS];
	struct goal_text texts[GOAL_TEXTS_END]; /* by id */
	int32_t dir_broker;
	char dir[VIEW_ARG_MAX];
	struct plan_scope scope;
	bool ignores_scope;
	bool may_add, adds; /* to the open plan */
	bool has_made_plan; /* the open plan, which a new result then replaces */
	bool drops_pins;
	bool is_edited; /* no draft has these values */

	/* By goal_form_read. */
	struct strset topics; /* that may move; empty: all */
	struct err lack;      /* why the values make no goal */
	enum goal_field lacking;

	char waiting[FORM_TEXT_MAX]; /* says which facts are pending; "": none */
	struct strbuf result;        /* from goal_result_write; may be empty */
	bool is_outdated;            /* the result is of earlier values */
	bool is_stale;               /* the cluster has changed since the planner began */
};

/* goal_jobs.c */
/* The jobs in the order of the field Goal. `at` is below GOAL_JOBS. */
const struct goal_job *goal_job_at(const struct goal_form *gf, size_t at);
const struct goal_job *goal_job_named(const char *name); /* may be NULL */
const struct goal_job *goal_job_of(enum goal_kind kind, bool by_traffic);
bool goal_job_has(const struct goal_job *job, enum goal_field id);

/* goal_form.c */
void goal_form_init(struct goal_form *gf);
void goal_form_fini(struct goal_form *gf);
void goal_form_type(struct goal_form *gf, enum goal_field id, const char *text);
/* What an empty field means. The operator may type that too. */
const char *goal_form_blank(enum goal_field id);
void goal_form_select(struct goal_form *gf, const struct replica_name *replicas, size_t n);
bool goal_form_has_selection(const struct goal_form *gf);
/* Sets the values of a new form from a goal, without its selection. */
void goal_form_fill(struct goal_form *gf, const struct goal *goal, const struct cluster *cl);
bool goal_form_is_checked(const struct goal_form *gf, enum goal_field set, int32_t broker);
void goal_form_check(struct goal_form *gf, enum goal_field set, int32_t broker, bool is_checked);
/* Why a broker has no box in this column, or NULL. */
const char *goal_form_barrier(
	const struct goal_form *gf, enum goal_field set, const struct broker *br);
/* Returns false if the values make no goal, and `gf->lack` says why. The goal borrows from `gf`
 * and `ar`. For editing by hand, it has only a selection. */
bool goal_form_read(
	struct goal_form *gf, const struct cluster *cl, struct goal *goal, struct arena *ar);

/* goal_values.c: the values as a draft stores them. Reading needs a new form. */
void goal_values_write(const struct goal_form *gf, struct strbuf *out);
bool goal_values_read(struct goal_form *gf, const char *text);

/* goal_result.c */
/* Plans and checks the goal, which can take seconds. */
void goal_result_write(
	const struct world_facts *world, const struct goal *goal, struct strbuf *out);
const struct goal_result *goal_result_of(const struct goal_form *gf); /* NULL: none */
struct plan_editor *goal_result_open(const struct goal_form *gf, const struct plan_facts *fa);
struct bar_lists goal_result_bars(const struct goal_result *result);
void goal_result_put_findings(struct view *view, const struct goal_result *result);

/* goal_table.c */
void goal_put_brokers(struct view *view);
void goal_put_dirs(struct view *view);

extern const struct view_type goal_page, result_pane, job_page, draft_page;

#endif
