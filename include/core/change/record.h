/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One line of the journal as a struct, and its JSON (kafops-journal(5)). Every line has every field, in one order; what does not
 * apply is null. Names are hostile: the JSON is printable on any terminal.
 *
 *   intent   a command was allowed, checked and confirmed, and is about to be sent: written before anything leaves
 *   outcome  what came of some or all of its items, under the intent's id
 *   refused  a command was asked for and not sent; `text` says why
 *   note     something that belongs to an intent and was learnt later
 *
 * No secret is ever part of a record.
 * Thread: any; a record belongs to its owner.
 */
#ifndef CORE_CHANGE_RECORD_H
#define CORE_CHANGE_RECORD_H

#include <stddef.h>
#include <stdint.h>

#include "base/json.h"
#include "base/units.h"
#include "core/change/command.h"
#include "core/cluster/identity.h"

struct err;
struct strbuf;

enum { RECORD_VERSION = 5, RECORD_ITEMS_MAX = 100000 };
/* Items, and findings, in one record. So many fit into a line with the longest names. */
enum { RECORD_PART_MAX = 5000, RECORD_COMMITS_PART_MAX = 200 };

enum record_phase { RECORD_INTENT = 0, RECORD_OUTCOME, RECORD_REFUSED, RECORD_NOTE, RECORD_PHASES };

/* Who sat at the keyboard, as far as the system tells. */
struct record_who {
	const char *login;           /* by the login, which sudo leaves alone; else by the uid; NULL unknown */
	int64_t uid;           /* -1 unknown */
	const char *host;            /* this machine's name */
	const char *ssh_client;      /* address that the SSH connection came from; NULL: none */
	const char *tty;             /* NULL: none */
	int64_t pid;
	const char *version;         /* of the program: "kafops 0.1" */
};

enum { RECORD_NO_OUTCOME = -1, RECORD_ANY_OUTCOME = -2 /* only for record_count */ };

struct record_item {
	const char *topic;           /* "" of a command that is about none */
	struct identity identity;
	int64_t partitions, replicas, size_bytes; /* -1 unknown */
	int outcome;           /* enum outcome_code, or RECORD_NO_OUTCOME */
	int kafka_error;       /* 0 none */
	const char *text;            /* the sentence that came with the outcome; NULL: none */
	/* Only if the item is not a whole topic; else NULL, and not written. */
	const char *name, *before, *after;
	/* Only in the intent of a deletion: what is needed to create the topic again. */
	size_t replication_factor;   /* 0: unknown */
	const char *overrides;       /* a JSON object, without secrets; NULL: unknown */
	/* What an undo needs to find the item again. Only written with `has_key`. */
	bool has_key;
	int32_t partition, broker;   /* -1: none */
	const char *topic_id, *setting, *consumer_group;
	const char *metadata;        /* of the offset in `before`, in base64 */
	const char *default_value;   /* of `setting`, without an override */
	/* The log that a rescue leaves. Only written with `has_log`. */
	bool has_log;
	int64_t end_offset, n_lost;  /* at least so many records are lost; -1 unknown */
	const char *down;            /* its replicas on brokers that were down: "3,4"; NULL: none */
	const char *commits;         /* those beyond the end, as JSON: [{"group":"a","offset":7}]; may be NULL */
	bool is_closed;              /* only in a change (joined.h): a note, and no answer, gave the outcome */
};

/* Unique in the record: "orders", "orders:3". */
static inline const char *record_item_name(const struct record_item *it)
{
	return it->name != NULL ? it->name : it->topic;
}

struct record {
	uint64_t id;           /* one command's; 16 hexadecimal digits in JSON */
	wall_ms at;
	enum record_phase phase;
	int format;            /* of the line that was read; 0: a new record, which gets RECORD_VERSION */
	bool is_undo;          /* only written if set */
	struct record_who who;
	const char *cluster_id;      /* NULL unknown */
	const char *zookeeper;       /* servers and chroot as given; NULL: none */
	const char *cluster_mode;    /* "kraft"; NULL: the cluster uses ZooKeeper */
	const char *mode;            /* "operate" or "read-only" */
	const char *command;         /* "delete-topics" */
	int danger;            /* enum danger */
	const char *effect;          /* one line, as it was shown */
	const char *pattern;         /* that chose the topics; NULL: none */
	struct record_item *items;
	size_t n_items;
	struct finding *findings;    /* when read, `kind` and `text` may be NULL */
	size_t n_findings;
	const char *request;         /* what is sent, or was; NULL: nothing */
	const char *way;             /* "api" or "znode"; NULL: none */
	int32_t broker;        /* of an outcome: who answered; of an intent: the controller then; BROKER_NONE: ZooKeeper, or nobody */
	int32_t controller_epoch; /* of an intent: then; -1 unknown, or none */
	const char *text;            /* of a refusal or a note: why, what; NULL: none */
	const char *run;             /* the id of the run that sent the command; NULL: none */
	const char *duty, *duty_state; /* of a note about a duty: "reset-needed", "done"; else NULL */
	wall_ms answered;            /* only in a change (joined.h): its last outcome; {0}: none */
};

struct record *record_new(void);
struct record *record_copy(const struct record *re);
/* Appends copies of the items and findings of `part`. */
void record_append(struct record *re, const struct record *part);
void record_free(struct record **pp);
void record_who_fini(struct record_who *who);

json_t *record_json(const struct record *re);                   /* new reference */
void record_write(const struct record *re, struct strbuf *out); /* appends it as one line, without the line's end */
/* Whether the line has a `run`, without parsing it. A quote within a text is escaped, so no text can match. */
bool record_line_has_run(const char *line);
/* Reads what record_write wrote, and lines of which fields are missing. False: it is none, or of a later version. */
bool record_read(const char *line, size_t n, struct record **out, struct err *err) __attribute__((warn_unused_result));

/* The command of a record, for its words. One that this version doesn't know gets neutral words. */
const struct command_ops *record_ops(const struct record *re);
/* The item is an offset of a deleted group. It shares the group's outcome, so counts leave it out. */
bool record_item_is_offset(const struct record *re, const struct record_item *it);
/* The command deletes topics, and the cluster queues such deletions. */
bool record_queues_topics(const struct record *re);
/* The word for the items that are done: "elected", "queued", or in KRaft mode "deleted". */
const char *record_done(const struct record *re);

/* What goes between the text of a refusal and its effect, in one line. */
const char *record_separator(const struct record *re);

/* The time, and 20 bits of `seed` that keep the journal's writers apart. Always above `last`. */
uint64_t record_next_id(uint64_t last, wall_ms now, uint64_t seed);

enum { RECORD_ID_MAX = 17 };
const char *record_id_text(char out[RECORD_ID_MAX], uint64_t id);
bool record_id_parse(const char *text, uint64_t *id);
const char *record_phase_name(enum record_phase ph);
const char *record_outcome_name(int outcome);  /* "taken", "refused", "unknown"; NULL for none */
/* The names of the fields, in their order, NULL-terminated. */
extern const char *const record_fields[];

#endif
