/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of io/rdk share: the state of one reading. */
#ifndef IO_RDK_RDK_PARTS_H
#define IO_RDK_RDK_PARTS_H

#include <pthread.h>
#include <stdatomic.h>

#include <librdkafka/rdkafka.h>

#include "base/err.h"
#include "core/cluster/traffic_answer.h"
#include "core/settings/client_config.h"
#include "io/rdk/rdk.h"

enum { RDK_MAGIC = 0x72646b31, RDK_STEP_MS = 500, RDK_TEXT_MAX = 512 };

struct event;

struct rdk {
	uint32_t magic;
	pthread_mutex_t lock;    /* guards q, held and is_released */
	struct evq *q;           /* NULL when nobody listens any more */
	struct event *held;      /* until rdk_release */
	bool is_released;
	atomic_int refs;         /* its owner's, its thread's */
	atomic_bool stop;
	enum traffic_kind kind;
	dur_ms patience;
	bool keeps_raw, keeps_contents, may_be_remote;
	uint32_t peek_id;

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
	struct traffic_step *step;
	atomic_bool has_step;    /* only then may the thread read `step` */

	/* The thread's. */
	rd_kafka_t *handles[ISOLATIONS];
	rd_kafka_t *rk;          /* the handle that was opened last */
	mono_ms begun;
	bool has_token, has_reported, are_all_down;
	struct err fatal;        /* no login, no TLS: nothing more will come */
	struct err trouble;      /* what librdkafka said last of a connection */
};

/* ---- rdk_config ---- */
/* May wait for a disk. NULL: librdkafka can't do it; ERR_UNSUPPORTED and whatever stores give. */
rd_kafka_conf_t *rdk_settings_make(struct rdk *rd, enum isolation isolation, struct err *err);

/* ---- rdk_route ---- */
/* The host of librdkafka's HOST:PORT. Only some IPv6 hosts have brackets. False: it is too long. */
bool rdk_host_of(const char *name, char host[SERVER_HOST_MAX]);
/* With a proxy or a map, librdkafka neither resolves a name nor connects by itself. */
void rdk_route_set(const struct rdk *rd, rd_kafka_conf_t *conf);
/* Is this error of librdkafka the route's fault? Then `out` is overwritten: librdkafka would blame TLS or a made-up address. */
bool rdk_route_explain(struct rdk *rd, const char *text, struct err *out);

/* ---- rdk ---- */
/* Sets rd->rk, once for each level. Waits for a token. False: see rd->fatal. */
bool rdk_open(struct rdk *rd, enum isolation isolation);
/* After rdk_open. The patience counts from the step's arrival. False: as rdk_goes_on. */
bool rdk_await_step(struct rdk *rd);
/* One attempt, for the topics of rd->rk. NULL: no answer yet. The caller destroys the answer. */
const struct rd_kafka_metadata *rdk_try_metadata(struct rdk *rd);
/* False: the session has stopped the read, a fatal error has occurred, or the time limit has passed. */
bool rdk_goes_on(const struct rdk *rd);
void rdk_report(struct rdk *rd, struct event *ev); /* takes `ev` */

/* ---- rdk_tails, rdk_search ---- */
/* These report the answer, or leave the reason in rd->fatal or rd->trouble. They wait. */
void rdk_read_tails(struct rdk *rd);
void rdk_search(struct rdk *rd);

#endif
