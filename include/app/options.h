/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The command line, and where each value came from. One table (app/options.def)
 * makes parsing, --help and the manual's option section.
 * Precedence: command line, then environment (KAFOPS_*, NO_COLOR), then the profile (--cluster, io/files/config), then default.
 * Thread: UI thread.
 */
#ifndef APP_OPTIONS_H
#define APP_OPTIONS_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/strset.h"
#include "base/units.h"
#include "core/cluster/traffic_answer.h"
#include "core/health/thresholds.h"
#include "core/pattern/policy.h"
#include "core/reassign/plan_facts.h"
#include "core/reassign/plan_json.h"
#include "core/settings/route.h"
#include "core/settings/servers.h"
#include "core/settings/zkconnect.h"
#include "core/reset/target.h"
#include "io/files/config.h"

struct err;

enum option_id {
#define OPTION(id, ...) OPT_##id,
#include "app/options.def"
	OPTIONS_COUNT
};

enum from { FROM_BOTH, FROM_ZOOKEEPER, FROM_BROKERS };
enum output { OUTPUT_TABLE, OUTPUT_TSV, OUTPUT_JSON, OUTPUT_PLAN, OUTPUT_NAGIOS, OUTPUT_PROMETHEUS };
enum until { UNTIL_HEALTHY, UNTIL_DELETED, UNTIL_MOVED, UNTIL_CAUGHT_UP };
enum color_mode { COLOR_AUTO, COLOR_ALWAYS, COLOR_NEVER };
/* All but the first are children, which app/clusters/profile_child.h describes. */
enum process_role { ROLE_ALONE, ROLE_CONSOLE, ROLE_WATCHER, ROLE_STATUS };

struct options {
	int argc;                     /* the command line, as it was given */
	char **argv;
	enum process_role role;
	const bool *ignored;          /* while it is parsed again: by option id, what only the profile may set */
	const char *command;          /* NULL: the console */
	const char *replay_file;      /* kafops replay FILE; for the demo, only a name */
	bool is_demo;                 /* the replay of a built-in recording, */
	const struct demo_cluster *demo; /* which is this one */
	const char *subject, *parameter; /* of a change, as `name` and `parameter` of struct command_subject; NULL: not given */
	bool has_zookeeper;
	char zookeeper[1024];         /* as given */
	struct zkconnect connect;
	dur_ms zk_session_timeout;
	bool zk_allow_readonly_server;
	const char *zk_auth;          /* the file of digest:FILE or sasl:FILE, NULL: none */
	bool zk_auth_is_sasl;
	const char *zk_tls_config_file; /* NULL: no TLS */
	struct route zk_route;        /* --zk-proxy; it has no map */
	/* brokers */
	const char *command_config;   /* file, NULL: none */
	const char *bootstrap_server; /* as given, NULL: not */
	struct bootstrap bootstrap;   /* n 0: not given */
	struct route route;           /* --proxy, and the maps of option, variable and profile together */
	char *map_text;               /* owns value[OPT_MAP_ADDRESS] */
	const char *record_file, *log_file;
	bool verbose;
	/* what may be done, and where */
	const char *cluster;          /* the profile's name, NULL: none */
	bool all_clusters;
	bool has_several;             /* the list of clusters, or their status. No profile is read */
	struct strset cluster_names;  /* of --cluster a,b; else empty */
	const char *config_file;      /* --config, NULL: where it is looked for by itself */
	bool operate, read_only;      /* as asked for on the command line; policy.operate is what holds */
	struct config config;         /* the profile; empty without one */
	struct policy policy;
	const char *tint;             /* colour of the cluster's name, NULL: none in particular */
	/* terminal */
	enum color_mode color;
	bool ascii, no_panes, no_mouse, no_clipboard;
	dur_ms delay;                 /* clock of the screen */
	const char *view;             /* the first one; NULL: overview */
	/* replay */
	double speed;                 /* 0: at once, to the end */
	dur_ms at;                    /* start there, paused; -1 not asked */
	/* batch */
	enum output output;
	enum from from;
	dur_ms timeout;
	bool watch;
	wall_ms since, until_time; /* {0}: no limit */
	bool with_partitions;
	bool execute, wait, clear_leftover, dismiss;
	const char *expect_count, *expect_cluster; /* NULL: not given */
	dur_ms watch_for;          /* 0: without end */
	const char *topic_pattern;    /* NULL: all */
	bool under_replicated, unavailable, under_min_isr, at_min_isr, with_overrides, without_groups;
	bool exclude_internal, with_replicas;
	struct thresholds thresholds; /* of status */
	const char *dismissed_duty;   /* its kind; NULL: none */
	enum until until;
	const char *nodes;            /* of safe-to-stop */
	/* groups */
	const char *group;            /* NULL: not given */
	enum isolation isolation;
	dur_ms max_behind;            /* 0: not given */
	dur_ms sample;                /* 0: one round */
	struct reset_target reset;
	bool all_topics, to_earliest, to_latest, to_current, skips_record, deletes_offsets, new_group, exports;
	const char *partitions, *reset_file;
	/* configs */
	const char *added_configs, *deleted_configs;
	const char *brokers;
	bool all;                 /* settings, or records */
	const char *offsets_file; /* of delete-records */
	/* rescue */
	bool accepts_loss, recreates, aborts;
	dur_ms older_than;
	int64_t start_offset;
	/* plans */
	struct plan_settings plan;
	char *accept_text;            /* owns plan.accept */
	struct dir_size *dir_sizes;   /* owns plan.sizes */
	const char *goal_arg;         /* of the goal's option */
	const char *factor;           /* a goal, or a limit of --drain */
	const char *to, *exclude_brokers, *exclude_log_dirs, *exclude_topic, *tolerance, *max_bytes, *by;
	bool rebalance, replace_lost, fix_racks, spread_leaders, ignores_racks, any_log_dir;
	const char *plan_file, *topics_file, *output_file;
	enum plan_use use;
	int64_t start, shift;         /* -1: not given */
	/* runs */
	const char *runs_dir;         /* NULL: the default */
	const char *run;              /* a name, an id or a file; NULL: not given */
	int64_t expect_partitions;    /* -1: not given */
	int64_t parallel;             /* 0: not given */
	bool additional, preserves_throttles, no_elect, no_wait, detaches;
	bool verify, list, list_runs, pauses, continues, stops, closes, has_same_topics;
	bool help, version;
	/* Per option: the text of its value (NULL: default), the option, variable or "FILE:LINE" that set it, and which of these it was. */
	const char *value[OPTIONS_COUNT];
	const char *set_by[OPTIONS_COUNT];
	uint8_t origin[OPTIONS_COUNT]; /* enum options_origin */
};

enum options_origin { BY_OPTION = 0, BY_VARIABLE, BY_FILE };

/* False with a sentence that says what to do: the name nearest to one that is none, among those that have a meaning there.
 * Pointers are borrowed from argv and the environment. Options may stand before or after the command. Reads the profile; may wait for a disk.
 * On failure there is nothing to release, and `command` and `output` are a guess for the error message. */
bool options_parse(int argc, char **argv, struct options *out, struct err *err) __attribute__((warn_unused_result));
void options_fini(struct options *opt);
/* For the process of one profile. It gets no option that was meant for another cluster. `out` may borrow from `parent`. */
bool options_for_profile(const struct options *parent, const char *profile, enum process_role role, struct options *out, struct err *err)
	__attribute__((warn_unused_result));
/* Turns the options of a console into those of `kafops demo`. */
void options_choose_demo(struct options *opt);
/* "; or --cluster NAME: there is prod-eu and test" for who named no cluster; "" when there is no file of profiles. */
void options_profiles_text(const struct options *opt, char *out, size_t size);
/* Returns false. */
bool options_explain_empty_profile(const struct options *opt, struct err *err);
/* The i-th thing about profile and environment that the operator should know, a sentence; false behind the last. */
bool options_note(const struct options *opt, size_t i, char *out, size_t size);
/* With its dashes. */
const char *options_name(enum option_id id);
/* The options that lead to a cluster, which a suggested command repeats. Ends with OPTIONS_COUNT. */
extern const enum option_id options_of_connection[];
/* `command` is "console" for none. */
/* --group is an exact name for this command, not a pattern. */
bool options_names_one_group(const struct options *opt);
bool options_applies(enum option_id id, const char *command);
/* Each option that has a meaning for the console or `info`, in order, for `info`: its name without dashes, the value in use,
 * and what set it: "default", "option --zookeeper", "variable KAFOPS_ZOOKEEPER", "FILE:3"; then what else a profile may say. */
void options_each(const struct options *opt, void (*fn)(const char *name, const char *value, const char *set_by, void *ctx), void *ctx);

#endif
