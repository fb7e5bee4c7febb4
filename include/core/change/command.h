/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A command that changes a cluster: its table of functions, its items and its check. Pure.
 * CONTRIBUTING.md says how to add a command.
 */
#ifndef CORE_CHANGE_COMMAND_H
#define CORE_CHANGE_COMMAND_H

#include "core/change/name_part.h"
#include "core/change/request.h"
#include "core/cluster/cluster.h"
#include "core/cluster/severity.h"
#include "core/harm/harm.h"

struct arena;
struct check;
struct command;
struct err;
struct need;
struct need_list;

enum danger { DANGER_REVERSIBLE = 1, DANGER_DISRUPTIVE, DANGER_DESTROYS };

/* What a command does to the topics of its items. guards.c guards them accordingly. */
enum topic_effect {
	EFFECT_NONE,         /* not guarded: moves, elections, resets and rescues */
	EFFECT_DELETES,      /* the check also gets an appraisal and the earlier requests */
	EFFECT_EDITS_CONFIG, /* an item's `removal` says whether that removes records */
	EFFECT_ADDS_PARTITIONS,
	EFFECT_CUTS_LOGS /* its items are partitions, each with the `removal` of its topic */
};

/* What a command's records mean for the duties (core/duties/ledger.h). */
enum aftermath {
	AFTERMATH_NONE,
	AFTERMATH_REPLICAS, /* it may leave a partition with one replica */
	AFTERMATH_LIST,     /* it may remove the stopped brokers from a partition */
	AFTERMATH_CUT,      /* it may cut a log below a commit */
	AFTERMATH_COMMITS,  /* it may repair that */
	AFTERMATH_SETTINGS,
	AFTERMATH_CLEANING /* a cancel leaves retention off, which only the run knows */
};

enum { SETTLING_MS = 10000 }; /* twice the default auto.commit.interval.ms */

/* What a command's needs are for. */
enum command_phase {
	PHASE_SELECT, /* the items; their selection waits for one round with these needs */
	PHASE_CHECK,  /* the check, while the operator reads it */
	PHASE_SEND,   /* `evidence`, and the checks between requests */
	PHASE_VERIFY  /* `is_in_force` */
};

/* All that a command may look at. */
struct command_facts {
	const struct cluster *cl;
	const struct deletions *ds; /* NULL: unknown */
	const struct policy *po;
	const struct appraisal *ap; /* NULL: not queried */
	uint64_t ap_gen;            /* rises when `ap` has other results */
	wall_ms now;
	const struct throttle_notes *throttle_notes; /* NULL: there are none */
};

/* A command with its items, in words. Only the first three are required. */
struct command_words {
	const char *title;            /* "Delete 2 topics" */
	const char *effect, *request; /* one line each, for the journal */
	const char *how;              /* a paragraph for the page */
	const char *warning;          /* the last line before the question */
	const char *question;         /* "Type how many topics to delete: " */
	const char *answer_name;      /* "the number of topics" */
	const char *answer;           /* what to type; NULL: Enter confirms */
	struct name_part part;        /* of a long answer; the console takes it too */
	const char *cluster; /* the cluster's name, if it must be typed next; "" if unknown */
};

/* What the operator has chosen for a command. Without `topic` and `name`: the whole cluster. */
struct command_subject {
	const struct topic *topic;
	const char *name;      /* of something that isn't a topic, such as a broker's id */
	const char *parameter; /* as typed, and valid; NULL if the command has none */
	bool by_hand;          /* as in command_item */
	bool is_under_cursor;  /* the topic is not part of a selection */
};

/* A value that the operator gives: at a prompt, after `:NAME`, or in an option. */
struct command_parameter {
	const char *question, *help; /* of the prompt */
	bool (*is_valid)(const char *text, struct err *err);
};

/* A result of a check. The journal has the fields up to `n_replicas`. */
struct finding {
	enum severity severity;
	const char *kind;          /* for scripts: "under-reassignment" */
	const char *topic;         /* name of the item or topic; NULL: the command as a whole */
	const char *text;          /* what, why, and what to do */
	const char *cause;         /* why a deletion will wait: "Broker 3 is down."; else NULL */
	size_t n_replicas;         /* that it will wait for */
	struct ids brokers;        /* of these replicas, sorted */
	const char *text_of_many;  /* `text` for several topics; NULL: `text` fits */
	struct command_item *item; /* valid until command_set_aside; NULL: none */
	bool skips;                /* the item isn't sent, but the others are */
	bool is_volatile;          /* the text changes by itself, so the digest ignores it */
	enum harm harm;            /* that the item would do; see check_harm */
	const char *harmed;        /* the name of that harm */
	bool may_pass;             /* the next commits of running groups may end that harm */
	bool stops;                /* the command has no consent for that harm */
	uint64_t digest;
};

/* Warnings are shown by harm, in this order. */
enum warning_rank {
	WARNS_OF_WRITES,
	WARNS_OF_HARM,  /* any other that needs consent */
	WARNS_OF_STATE, /* that a program stores in the topic */
	WARNS_OF_UNKNOWN_WRITES,
	WARNS_OF_READERS,
	WARNS_OF_OTHER,
	WARNING_RANKS
};
enum warning_rank finding_rank(const struct finding *fi);
/* The finding warns of a harm, or that a program uses the topic for its state. */
bool finding_shows_use(const struct finding *fi);

struct command_ops {
	const char *name; /* in the journal: "delete-topics" */
	enum danger danger;
	enum topic_effect effect;
	enum aftermath aftermath;
	enum request_api api;
	bool to_zookeeper; /* else a request goes to its items' broker, or to the controller */
	/* Items in a request; 0: policy.group_topics. Only a reset of offsets splits a topic. */
	size_t group;
	dur_ms item_ms;  /* what each item adds to the time-out of a request */
	dur_ms apply_ms; /* how long the brokers may take until `is_in_force` holds */
	/* ASK_*: the polls that show the change, and are sent sooner after it. */
	unsigned refreshes;
	bool needs_order;   /* no request follows one in which an item failed */
	bool is_per_broker; /* a broker that refuses or doesn't answer doesn't stop the others */
	bool is_parallel;   /* with is_per_broker: each round sends one request to every broker */
	bool is_local;      /* the broker executes it without the controller */
	bool is_separable;  /* a harm stops only its own item, and the others are sent */
	bool can_deselect;  /* the operator may leave out single items; needs check_items */
	bool is_cure;       /* it can end harm, so it never waits for newer partitions */
	bool reads_again;   /* a new round comes right before the request */
	bool watches_use; /* the topics' use is read again before each request; a late round doesn't
			     stop the request */
	/* The check needs the configs of tiered topics. EFFECT_DELETES implies this. */
	bool erases_remote_data;
	const struct command_ops *fallback; /* offered for the same items if the check fails */
	const struct command_parameter *parameter; /* NULL: none */
	/* Sets the items' `before` again; see undo.h. NULL: the command has no undo. */
	const struct command_ops *inverse;
	bool journals_offsets; /* its items are groups, and have `offsets` */
	bool is_resumable;     /* a later command reads its items, as an undo would */

	const char *view;         /* of the console, which shows the result */
	bool opens_view;          /* afterwards; else the console returns to where it was */
	const char *noun;         /* of an item: "topic" */
	const char *done;         /* "queued" */
	const char *done_long;    /* "queued for deletion"; optional */
	const char *afterwards;   /* advice after the result, in the console; optional */
	const char *undo_subject; /* for an undo by key: "reset of this group" */
	const char *summary[3];   /* by enum outcome_code, in place of the number of items */

	/* Optional. Why the console doesn't offer the command, or NULL. Called for each frame. */
	const char *(*unavailable)(const struct cluster *cl, const struct command_subject *subject);
	/* Optional. Adds to what command_needs declares for every command. */
	void (*needs)(const struct command *cm, const struct command_facts *fa,
		enum command_phase phase, struct need_list *list);
	/* Adds the items for one subject. NULL: the command's own header adds them. */
	void (*select)(struct command *cm, const struct command_facts *fa,
		const struct command_subject *subject);
	/* Optional. Fills in the items, or leaves them out, after the round of PHASE_SELECT. */
	void (*complete)(struct command *cm, const struct command_facts *fa);
	/* Optional. Renews the forecasts of the items, when a round has ended. */
	void (*forecast)(struct command *cm, const struct command_facts *fa);
	/* Optional. True delays the check by up to SETTLING_MS, because clients may end a harm. */
	bool (*awaits_clients)(const struct command *cm, const struct cluster *cl);
	/* Optional. Fits an item of an undo to the present cluster, before it is added. */
	void (*adapt_undo)(struct command *cm, const struct cluster *cl, struct command_item *it);
	void (*check)(struct check *ck);
	struct command_words (*words)(
		const struct command *cm, const struct command_facts *fa, struct arena *ar);
	/* For command_append and check_obstacles: why the item can't be sent, or a finding without
	 * a kind. `tp` is NULL if the item's topic was deleted. */
	struct finding (*obstacle)(const struct command_item *it, const struct cluster *cl,
		const struct topic *tp, struct arena *ar);
	/* Optional. The `broker` of an item, as late as possible: after the confirmation. */
	int32_t (*receiver)(const struct command_item *it, const struct cluster *cl);
	/* Optional. Sets the broker, the API and more of the request for an item, as it is sent. */
	void (*route)(const struct command_item *it, const struct cluster *cl, struct request *rq);
	/* Optional. False: an earlier request in the journal forbids this item. */
	bool (*allows)(const struct command_item *it, wall_ms now, struct err *err);
	/* Optional. For a request without an answer: what shows it as done, or NULL. */
	const char *(*evidence)(
		const struct command_item *it, const struct cluster *cl, struct arena *ar);
	/* Optional. Whether the cluster shows an accepted item. */
	bool (*is_in_force)(const struct command_item *it, const struct cluster *cl);
	/* With `is_in_force`. The warning if `n` items never appear. */
	const char *(*unconfirmed)(
		const struct command *cm, const struct cluster *cl, size_t n, struct arena *ar);
};

#define COMMAND(id) extern const struct command_ops command_##id;
#include "core/change/commands.def"

/* NULL: `name` is NULL, or no command of this version. */
const struct command_ops *command_ops_find(const char *name);

/* `done` or `done_long`, or TEXT_DELETED for a deletion in KRaft mode. */
const char *command_done(const struct command_ops *ops, const struct cluster *cl, bool is_long);
/* Says what Kafka's answer means in this kind of cluster. NULL: the codec's text fits. */
const char *command_answer_text(
	const struct command_ops *ops, const struct cluster *cl, const struct command_item *it);
#define TEXT_DELETED "deleted"

/* What to read for a command whose items come from a round. Any member may be left out. */
struct command_scope {
	const char *topic_pattern; /* borrowed */
	const char **topics;       /* in the command's `text`, like `reset` */
	size_t n_topics;
	const struct reset *reset;
};

struct command {
	const struct command_ops *ops;
	struct command_scope scope;
	struct command_item *items, *left_out; /* `items` is sorted by command_item_cmp */
	size_t n_items, n_left_out, cap_items, cap_left_out;
	const char *pattern; /* that selected the topics; borrowed; NULL: none */
	struct arena *text;  /* owns the strings of the items */
	bool is_partly_sent; /* in the check between two requests */
	bool is_undo;
	uint64_t undone;            /* of an undo: the id of the change in the journal */
	bool destroys;              /* with these items, its danger is DANGER_DESTROYS */
	struct arena *forecasts;    /* may be NULL */
	const char *key;            /* that the console's pages name as its start; static */
	const char *note;           /* for its page; static or in `text`; NULL: none */
	const char *run;            /* the id of the run that sends it; borrowed; NULL: none */
	struct request_lease lease; /* of that run */
	struct consent consent;     /* from the options, or with `confirmed` */
	struct harms confirmed;     /* in the console */
};

struct command *command_new(const struct command_ops *ops);
void command_free(struct command **pp);
/* Adds a pending item, or finds it. `setting` is static. Valid until the next call. */
struct command_item *command_add(struct command *cm, const char *topic, int32_t partition,
	int32_t broker, const char *setting);
/* The same for a whole topic. NULL: the cluster has no topic with this name. */
struct command_item *command_add_topic(
	struct command *cm, const struct cluster *cl, const char *name, bool by_hand);
/* The item about the same thing as `like`, or NULL. */
const struct command_item *command_item_find(
	const struct command *cm, const struct command_item *like);
/* Drops the items that are about other partitions, also among those that are left out. */
void command_keep_partitions(struct command *cm, const struct ids *partitions);
/* Keeps only the items of this consumer group, also among those that are left out. */
void command_keep_group(struct command *cm, const char *group);
/* Sets each item's `broker` by `receiver`, or without `cl` clears it again. */
void command_address(struct command *cm, const struct cluster *cl);
bool command_has_topic(const struct command *cm, const char *topic);
bool command_has_settings(const struct command *cm);
bool command_has_undo(const struct command *cm);
/* By broker, with BROKER_NONE last; then by topic, partition, setting and consumer group. */
int command_item_cmp(const void *a, const void *b);
/* `state` is ITEM_EXCLUDED or ITEM_NOT_NEEDED. The strings must live as long as the command. */
void command_leave_out(
	struct command_item *it, enum item_state state, const char *reason, const char *text);
/* The part of its text that says why, for after words like "refused or not sent". */
const char *command_item_why(const struct command_item *it);
/* Moves the items that are left out from `items` to `left_out`, and sorts `items`. */
void command_set_aside(struct command *cm);
size_t command_group(const struct command *cm, const struct policy *po);

/* command_needs.c. What the guards, the items and the command's `needs` read in this phase. */
void command_needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list);
/* Adds `need` for the topics of the items. */
void command_need_topics(const struct command *cm, struct need need, struct need_list *list);

struct command_totals {
	size_t n[ITEM_STATES];
	size_t n_refused, n_unanswered; /* failed or not sent; sent or lost */
	uint64_t partitions, replicas;  /* of whole topics */
	int64_t bytes;                  /* -1: unknown */
	bool is_whole;                  /* all sizes are known */
};
struct command_totals command_totals(const struct command *cm);
/* "809 KiB", "at least 809 KiB" or "size unknown". */
const char *command_size_text(struct arena *ar, const struct command_totals *sum);

/* "4.6 KiB/s", or "50 records/s" if the sizes show no writes yet. NULL: unknown. */
const char *command_rate_text(struct arena *ar, double bytes_per_s, double records_per_s);

/* "12 topics: a, b, ... and 2 more" */
const char *command_names(struct arena *ar, const struct command *cm);
/* The profile's name, else the first six characters of cluster_id_distinct(); "" if unknown. */
const char *command_cluster_name(struct arena *ar, const struct command_facts *fa);

/* The resets that keep readers from skipping records after a change. */
struct reset_advice {
	const char *when;     /* the sentence before them */
	const char **options; /* of each kafops reset-offsets, quoted for a shell */
	size_t n, cap, n_omitted;
};
#define TEXT_MORE_RESETS "%zu more resets are not shown. kafops groups --topic lists all readers."

/* The kind of a finding that is meant for the result of a deletion of topics. */
#define GROUPS_WITHOUT_TOPICS "groups-without-topics"

/* The result of a check. Errors come first, then warnings, each sorted by topic. */
struct findings {
	struct finding *v;
	size_t n, cap, n_errors, n_warnings;
	struct command_words words;
	struct reset_advice resets;
	struct harms harms;   /* of all findings */
	struct harms refused; /* those without consent */
	bool awaits_writes;   /* a topic has no rate, and the appraisal of writes is pending */
	uint64_t digest;      /* differs if the items or the findings differ */
	struct arena *text;   /* owns all strings */
};

struct findings command_check(const struct command *cm, const struct command_facts *fa);
/* An error for each excluded item, and an info for each other left-out item with a text. */
struct findings command_left_out(const struct command *cm);
void findings_fini(struct findings *fs);
/* The operator has confirmed the command with these findings on the screen. */
void command_confirm_harms(struct command *cm, struct findings *shown);
/* There are harms without consent, and each of them may pass. */
bool findings_await_commits(const struct findings *fs);
/* The first finding whose harm stops the item with this name, or with NULL any item. */
const struct finding *findings_first_stop(const struct findings *fs, const char *name);
const struct finding *findings_find(const struct findings *fs, const char *kind, const char *topic);
/* The findings of one severity about the item `name`, or with NULL about the whole command. */
const struct finding *findings_about(
	const struct findings *fs, enum severity sv, const char *name, size_t *n);
/* `now` warns of a topic, or of the command, in a kind or of a harm that `before` doesn't. */
bool findings_add_warning(const struct findings *before, const struct findings *now);
/* What changed between two checks, one line each. False: nothing that matters. */
bool findings_differ(const struct findings *before, const struct findings *now, struct strbuf *out);

#endif
