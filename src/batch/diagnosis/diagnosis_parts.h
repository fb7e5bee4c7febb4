/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the diagnosis share. */
#ifndef BATCH_DIAGNOSIS_DIAGNOSIS_PARTS_H
#define BATCH_DIAGNOSIS_DIAGNOSIS_PARTS_H

#include "app/reach.h"
#include "base/mem.h"
#include "base/str.h"
#include "batch/job.h"
#include "core/settings/route.h"

enum { COLUMNS = 80 };

enum result { RESULT_OK, RESULT_FAILED, RESULT_NOT_REACHED, RESULT_NOT_USED, RESULT_UNKNOWN };

/* A bootstrap server or a broker. */
struct server {
	const struct broker *broker; /* NULL: a bootstrap server */
	const char *key;             /* of its items: "broker_3", "bootstrap_1" */
	const char *address;
	struct zkserver at;
	const struct zkserver *local; /* its side of --map-address; NULL: not mapped */
	const struct link_info *link;
	enum link_step step; /* the first that hasn't passed */
	const char *error;   /* without the address; NULL: `step` hasn't failed */
	unsigned causes;     /* of `error`: bits of enum err_cause */
};

struct diagnosis {
	struct batch_job *job;
	const struct cluster *cl;
	const struct client_config *config;
	const struct route *route;
	struct arena *ar;
	struct server *servers; /* the bootstrap servers, then the brokers that are up */
	size_t n_servers, n_brokers, n_brokers_reached;
	const struct server *entry;             /* the first server that works, or NULL */
	enum result describe, describe_configs; /* the rights on the cluster */
	const char *suspect; /* an inter-broker address that may block replicas */
	const char *expired; /* the brokers with an expired certificate; NULL: none */
	struct strbuf text;
};

static inline bool server_is_reached(const struct server *sv)
{
	return sv->step == STEP_DONE && !sv->error;
}

/* ---- diagnosis.c ---- */
/* Adds an item with the name KEY_NAME, unless the output is a table. `value` may be NULL. */
void diagnosis_item(struct diagnosis *dg, const char *key, const char *name, const char *value);
/* How long a check may take that the other items don't need. */
dur_ms diagnosis_extra_time(const struct batch_job *job);
const char *result_word(enum result result);
/* Adds printable, wrapped lines to the text. */
void diagnosis_say(struct diagnosis *dg, int indent, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
/* Adds the next words of a shell command, which the caller has quoted. NULL ends the command. */
void diagnosis_command(struct diagnosis *dg, const char *words);
const char *diagnosis_quoted(struct diagnosis *dg, const char *word);
const char *diagnosis_address(struct diagnosis *dg, const struct zkserver *server);
const char *diagnosis_brokers(struct diagnosis *dg, const struct ids *ids);

/* ---- steps.c ---- */
void steps_find(struct diagnosis *dg);
void steps_put(struct diagnosis *dg);
const char *step_title(enum link_step step);

/* ---- rights.c ---- */
void rights_find(struct diagnosis *dg);
bool rights_are_lacking(const struct diagnosis *dg);
enum result rights_on(const struct diagnosis *dg, const struct broker *br);
void rights_put(struct diagnosis *dg);

/* ---- replication.c ---- */
/* Says nothing unless replicas lag. Waits at most `limit`. */
void replication_put(struct diagnosis *dg, dur_ms limit);

/* ---- certificates.c ---- */
/* Says nothing unless a broker has a TLS listener. Waits at most `limit`. */
void certificates_put(struct diagnosis *dg, dur_ms limit);

/* ---- advice.c ---- */
/* One paragraph for each step at which servers stop, and the result. */
void advice_put(struct diagnosis *dg);

#endif
