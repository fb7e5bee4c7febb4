/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of io/rdk share: the state of one inquiry.
 *
 * Its thread opens a handle, logs in, requests the list of groups, and queries the end offsets. It serves the answers about groups until
 * the end offsets are due again, queries them, and waits for the remaining groups. It pushes an event after each of these steps.
 */
#ifndef IO_RDK_RDK_PARTS_H
#define IO_RDK_RDK_PARTS_H

#include <pthread.h>
#include <stdatomic.h>

#include <librdkafka/rdkafka.h>

#include "base/err.h"
#include "base/strset.h"
#include "core/cluster/appraisal.h"
#include "core/settings/client_config.h"
#include "io/rdk/rdk.h"

enum { RDK_MAGIC = 0x72646b31, RDK_STEP_MS = 500, RDK_TEXT_MAX = 512 };

struct rdk_part {
	const char *topic;       /* the string in `topics` */
	int32_t id;
	int64_t first;           /* end offset as it was asked first; -1 not known */
	bool is_up;              /* and more the second time */
	bool is_known;           /* both times */
};

/* No group of anybody's has this name; ACLs that allow all groups allow it. */
#define RDK_NO_GROUP "__kafops.may-see-groups"

/* Consumer groups, as far as they are. */
struct rdk_groups {
	rd_kafka_queue_t *queue; /* answers; NULL: not begun, or not needed */
	struct strset names;
	size_t n_asked, n_seen, n_out; /* n_out includes the probe */
	bool *has_offsets;       /* [names.n] */
	bool is_listed;          /* the list came */
	bool is_list_out;
	struct err list;         /* what is missing from it */
	struct err probe;        /* this user may not see them all */
	struct err refused;      /* the first group that could not be looked at */
	mono_ms until, told;
};

struct rdk {
	uint32_t magic;
	uint64_t id;
	pthread_mutex_t lock;    /* guards q */
	struct evq *q;           /* NULL when nobody listens any more */
	atomic_int refs;         /* its owner's, its thread's */
	atomic_bool stop;
	struct rdk_times times;

	/* Copies. */
	enum client_protocol protocol;
	struct client_login login;
	struct client_tls tls;
	struct net_tls *checker; /* judges brokers' certificates; NULL without TLS */
	int chain_fd;            /* our own certificate with its issuers, a file in memory; -1: none */
	struct err untrusted;    /* guarded by lock: the first certificate that was refused */
	struct route route;
	struct err unreached;    /* guarded by lock: why the last connection over the route failed */
	char *client_id, *servers;
	struct strset topics;
	struct rdk_part *parts;
	size_t n_parts;
	size_t n_leaderless;     /* partitions of these topics that aren't in parts */
	bool has_offsets;

	/* The thread's. */
	rd_kafka_t *rk;
	mono_ms begun;
	struct appraisal ap;     /* as told last */
	struct rdk_groups groups;
	bool has_token;
	struct err fatal;        /* no login, no TLS: nothing more will come */
	struct err trouble;      /* what librdkafka said last of a connection */
	struct err offsets;      /* the first partition that could not be asked */
};

/* ---- rdk_config ---- */
/* May wait for a disk. NULL: librdkafka can't do it; ERR_UNSUPPORTED and whatever stores give. */
rd_kafka_conf_t *rdk_settings_make(struct rdk *rd, struct err *err);

/* ---- rdk_route ---- */
/* The host of librdkafka's HOST:PORT. Only some IPv6 hosts have brackets. False: it is too long. */
bool rdk_host_of(const char *name, char host[SERVER_HOST_MAX]);
/* With a proxy or a map, librdkafka neither resolves a name nor connects by itself. */
void rdk_route_set(const struct rdk *rd, rd_kafka_conf_t *conf);
/* Is this error of librdkafka the route's fault? Then `out` is overwritten: librdkafka would blame TLS or a made-up address. */
bool rdk_route_explain(struct rdk *rd, const char *text, struct err *out);

/* ---- rdk ---- */
bool rdk_is_stopped(const struct rdk *rd);   /* nobody listens, or nothing more will come */
/* Callbacks of librdkafka that wait for us: errors, tokens. */
void rdk_serve(struct rdk *rd);
dur_ms rdk_left(const struct rdk *rd, mono_ms begun, dur_ms most); /* of `most`, and of the whole; 0: nothing */
void rdk_tell(struct rdk *rd);

/* ---- rdk_offsets ---- */
/* Asks for end offsets; waits. */
void rdk_offsets_ask(struct rdk *rd, bool is_second);
/* Of some the first time was answered: a second makes sense. */
bool rdk_offsets_have_any(const struct rdk *rd);
/* After the second time, or instead: what is known. */
void rdk_offsets_judge(struct rdk *rd);

/* ---- rdk_groups ---- */
void rdk_groups_begin(struct rdk *rd);
/* Serves answers for at most so long, or until it is over. */
void rdk_groups_turn(struct rdk *rd, dur_ms wait);
bool rdk_groups_are_over(const struct rdk *rd);
/* What is known, as far as they came. */
void rdk_groups_judge(struct rdk *rd);
void rdk_groups_fini(struct rdk *rd);

#endif
