/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What a batch command works with, and what they share: which topics and
 * partitions were asked for, warnings, and fields that are null when unknown. A
 * command turns a loaded cluster into items; it asks nobody and prints nothing.
 * Thread: UI thread; pure.
 */
#ifndef BATCH_JOB_H
#define BATCH_JOB_H

#include <stddef.h>

#include "app/options.h"
#include "app/session/session.h"
#include "app/world/loop.h"
#include "base/json.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "batch/print.h"
#include "view/list/view.h"

struct batch_command;
struct err;
struct pattern;
struct reach;
struct throttles;
struct watch_ops;

struct batch_job {
	const struct batch_command *command;
	const struct options *opt;
	mono_ms begun, mono;               /* when the queries began, and when the answer was made */
	wall_ms now;
	struct reach *reach;               /* how the cluster is reached, for info; may be NULL */
	const struct cluster *cl;          /* NULL: nothing was asked (info without a cluster) */
	const struct cluster *links;       /* whose connections to brokers info tells, without an answer, too; NULL: none was tried */
	const struct session_stats *stats; /* NULL when there are none */
	struct pattern *pattern;           /* NULL: all topics */
	struct pattern *excluded;          /* of delete --exclude-topic; may be NULL. A plan leaves that to its goal */
	struct pattern *groups;            /* of --group; NULL: all, or an exact name */
	/* The items of kafops groups. `pa` is NULL without --partitions. */
	struct group_rows { struct group_row { const struct consumer_group *gr; const struct group_partition *pa; } *v; size_t n, cap; } group_rows;
	struct reset_request *reset;       /* of reset-offsets */
	struct cut_request *cuts;          /* of delete-records */
	json_t *items;                     /* an array for items_push and items_get */
	json_t *controllers;               /* for the envelope; may be NULL */
	struct item_stream stream;         /* replaces `items` if it is set */
	struct { struct partition_item *v; size_t n, cap; } partitions; /* the stream of describe */
	struct plan_request *plan;
	struct reassign *reassign;
	struct stop_job *stop;
	struct world world;                /* with the command's parts */
	struct loop loop;
	const char *const *table_fields;   /* replaces the command's if it is set */
	const char *sampled_fields[FIELD_SET_MAX]; /* holds table_fields with --sample */
	struct field_set fields;           /* of the items; set by the first batch_add */
	struct arena *ar;                  /* for the texts of one item */
	json_t *warnings;                  /* array of strings */
	json_t *notes;                     /* the same: said to people besides, in no envelope */
	char *closing;                     /* printable lines that end a table's output, after the warnings; may be NULL */
	size_t n_printed;                  /* warnings that are on standard error already */
	size_t n_warned;                   /* some may be counted only */
	bool has_match;                    /* a topic whose name matches the pattern was met, whatever the filters say of it */
	bool is_undecided;                 /* a filter asked for could not be decided for something */
	uint64_t sent_id;                  /* of the journal: a change was sent under it; 0 none was */
	mono_ms early_round_metadata;      /* the Metadata with which a round has begun early; {0}: none has */
	bool has_early_configs;            /* the plan has requested its configs, and waits for them when it is made */
	bool lacks_configs;                /* a warning says that needed topic configs are unknown */
	bool has_given_up;                 /* the pattern can't be decided for a name: nothing is selected, whatever else matches */
	bool is_refused;                   /* the check found an error: exit status 3 */
	const char *failure;               /* why a whole source has failed; NULL: none has */
	int plugin_status;                 /* the exit status of a command that is_plugin */
	bool has_failed;                   /* what the items come from can't be read (batch_fail) */
	/* Left out for want of an effective min.insync.replicas, and of the list of brokers: one warning each for all. */
	struct { size_t topics, partitions; } no_min, no_brokers;
};

/* The list that a command's items come from: when it can't be read there is no answer. */
enum batch_list { BATCH_TOPICS, BATCH_BROKERS, BATCH_NO_LIST };

/* A command. */
struct batch_command {
	enum batch_list list;
	const char *nothing;               /* said to people when there is no item; NULL: "nothing matches" */
	const struct view_type *entity, *detail_entity; /* the lists whose fields batch_add reads */
	const char *const *fields;         /* of an item, in order, NULL-terminated */
	const char *const *table_fields;   /* columns of the table form, "field" or "field=TITLE" */
	const char *const *detail_fields, *const *detail_table_fields; /* the same with --replicas, NULL: no difference */
	unsigned asks, detail_asks;        /* ASK_*: what brokers are asked for beside ZooKeeper; the latter with --replicas */
	unsigned spare_asks;               /* those of `asks` whose failure is a warning, and leaves the answer complete */
	unsigned asks_alone;               /* in addition, without ZooKeeper */
	unsigned needs;                    /* NEED_*: what batch_read_needs reads about --group and --topic */
	bool needs_brokers;                /* without their word there is nothing to tell */
	bool remembers;                    /* what was seen of deletions before is of use, and kept (io/files/memory) */
	unsigned parts;                    /* WORLD_*: what it reads of the world */
	unsigned table_parts;              /* in addition, for the table form */
	bool is_local;                     /* nobody is asked: what it tells is on this machine */
	bool is_plugin;                    /* it also runs without an answer, and exits like a monitoring plugin */
	bool outlasts_failures;            /* `act` also runs while no source answers; the envelope describes the sources after it */
	bool takes_exact_names;            /* in --topic, an existing topic's name selects only that topic */
	bool only_looks;                   /* it can answer without topic configs, so it risks no broker for them (io/files/unanswered) */
	bool no_states;                    /* states of partitions and configs are of no use to it: they aren't read */
	const struct batch_change_form *change; /* for batch/change.h; NULL: it doesn't use that */
	bool (*check_usage)(const struct batch_job *job, struct err *err); /* of its options; may be NULL */
	/* Reads the command's input before any query, and frees it after printing. Both may be NULL. */
	bool (*prepare)(struct batch_job *job, struct err *err);
	void (*release)(struct batch_job *job);
	/* Without ZooKeeper: the answer needs this topic's config. NULL: it needs none. */
	bool (*reads_config)(struct batch_job *job, const struct topic *tp);
	void (*run)(struct batch_job *job);
	/* Once all is read: makes the items, and changes the cluster where that is asked for (--execute); NULL: it changes nothing. The exit status. */
	int (*act)(struct batch_job *job);
	const struct watch_ops *watch;     /* what --watch tells after that; NULL: it has no --watch */
};

#define COMMAND(id, ...) extern const struct batch_command cmd_##id;
#include "batch/commands.def"
extern const struct batch_command cmd_clear_leftover, cmd_runs, cmd_cluster_journal, cmd_group_partitions, cmd_abort_transaction, cmd_alter_configs, cmd_broker_configs,
	cmd_delete_group; /* chosen by an option */

/* Takes the pattern from the options. False with a sentence (usage): a pattern that can't be used, filters that exclude each other. */
bool batch_job_init(struct batch_job *job, const struct options *opt, const struct cluster *cl, struct err *err) __attribute__((warn_unused_result));
void batch_job_fini(struct batch_job *job);

/* At most BATCH_WARNINGS_MAX are kept; batch_job_end says how many more there were, and what was left out altogether. */
enum { BATCH_WARNINGS_MAX = 20 };
void batch_warn(struct batch_job *job, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Nothing to worry about, but good to know: for people. */
void batch_note(struct batch_job *job, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* The options of this command that lead to the cluster, each after a blank, for a command that is printed as advice. */
const char *batch_connection(const struct batch_job *job);
/* Prints "kafops: TEXT" on standard error at once. */
void batch_say(const char *text);
/* Prints the warnings so far at once, instead of after the result. */
void batch_say_warnings(struct batch_job *job);
void batch_job_end(struct batch_job *job);
/* A warning, and the command has failed (exit status 1). */
void batch_fail(struct batch_job *job, const char *text);

/* By name: --topic, --exclude-internal. Where the pattern can't be decided for one name, nothing is selected from then on (has_given_up), and
 * batch_job_end removes the items made before. */
bool batch_wants_name(struct batch_job *job, const struct topic *tp);
/* Fills in the names for which that is true. */
void batch_wanted_topics(struct batch_job *job, struct strset *out);
/* The same of a name that may be no topic's. */
bool batch_wants_text(struct batch_job *job, const char *name);
/* Sets has_match if one of the cluster's topics matches, for a command that has no item for some topics. */
void batch_match_topics(struct batch_job *job);
/* False: the pattern can't be decided for one of the cluster's topics, so the command must not run. */
bool batch_job_decide(struct batch_job *job) __attribute__((warn_unused_result));

/* After a command that asks of topics: there was a pattern, and no topic of a name that matches (with the sentence). */
bool batch_job_found_no_topic(const struct batch_job *job, struct err *err);

/* A note when the pattern has a star as in a shell, and more topics match what was probably meant. */
void batch_hint_star(struct batch_job *job);
/* No topic matches: a note when the pattern is a part of topics' names. */
void batch_hint_part(struct batch_job *job);
/* If a list such as "a,b" matches topics, warns about each entry that matches none. */
void batch_warn_unmatched(struct batch_job *job);
/* The same for --group. */
void batch_warn_unmatched_groups(struct batch_job *job);
/* Warns about each entry of --accept that matches none of `topics`. `noun` says whose topics they are: "plan". */
void batch_warn_unused_accept(struct batch_job *job, const char *const *topics, size_t n, const char *noun);
/* The entries of such a list that match neither a listed topic nor one of `names`, or NULL. */
const char *batch_unmatched(struct batch_job *job, const char *const *names, size_t n);

/* By the one report filter that was asked for. */
enum verdict batch_wants_partition(const struct batch_job *job, const struct topic *tp, const struct partition *pt);
enum verdict batch_wants_topic(const struct batch_job *job, const struct topic *tp);
/* For reads_config. */
bool batch_prints_topic(struct batch_job *job, const struct topic *tp);
bool batch_moving_topic(struct batch_job *job, const struct topic *tp);
bool batch_any_topic(struct batch_job *job, const struct topic *tp);
/* Notes that `n` partitions of it, or the topic itself, could not be decided. */
void batch_undecided(struct batch_job *job, const struct topic *tp, size_t n);
/* Warns "can't read WHAT: WHY" if the fact is unreadable. */
void batch_warn_fact(struct batch_job *job, const struct fact *fact, const char *what, const char *why);
/* Says what of a topic can't be read. */
void batch_warn_unreadable(struct batch_job *job, const struct topic *tp);

/* Warns of throttles whose use is unknown, and of configs that may hide more. */
void batch_warn_throttles(struct batch_job *job, const struct throttles *all);
void batch_warn_unused_sizes(struct batch_job *job);
/* Warns about each run file that can't be read, because its run may be open. */
void batch_warn_ignored_runs(struct batch_job *job);

/* Adds an item with the command's fields. The caller sets the entity in `it`, and may set its form. */
void batch_add(struct batch_job *job, struct item it);
/* Returns the item instead of adding it. Clears job->ar. */
json_t *batch_item(struct batch_job *job, struct item it);
/* Reads the item's values for item_stream.load. The caller clears job->ar first. */
void batch_load(struct batch_job *job, struct item it, struct value *values);
/* The command's fields. */
const struct field_set *batch_fields(struct batch_job *job);

/* Values. */
json_t *batch_nulls(const char *const *fields);            /* an item in which every field is null */
json_t *batch_time(wall_ms at);                            /* RFC 3339, null when unknown */
json_t *batch_bool(bool is_known, bool value);
json_t *batch_count(bool is_known, int64_t n);

#endif
