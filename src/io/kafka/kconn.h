/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One connection to one broker, from the name to answers: io/net/net below it, the
 * frames and correlation ids of wire/header in it.
 *
 * When it is open it asks for the broker's versions (ApiVersions v3, v0 where the broker
 * does not know that), logs in if there is a login, checks who answers at a forwarded port (kconn_check), then it is ready. When the broker says how long a session lasts
 * (KIP-368) it logs in again before, on the same connection; what is sent meanwhile waits. Requests go out in the order of kconn_send, as many
 * at a time as one likes; a broker answers in the same order.
 *   if (kconn_choose(kc, api, &version, err)) { wr = kconn_begin(kc, api, version); the codec's encode;
 *           kconn_send(kc, now, timeout_ms, answer, ctx, err); }
 * What a login has to wait for, a KDC or a command that gives a token, is waited for in a thread (io/net/sasl_first).
 * The caller polls as with io/net/net: kconn_poll, kconn_deadline, kconn_on_ready.
 *
 * Whatever goes wrong ends the connection, a request without an answer in time, too: what comes behind it
 * on this connection waits for the same answer (NetworkClient.handleTimedOutRequests). All that were asked are then told, once. Errors
 * stay and say "broker 3: b1:9092: what". A time-out names its limit: for all that comes before it is ready that is `ready_timeout_ms`,
 * whatever was left of it for the step that hung. When to try again is the caller's to decide.
 * Thread: one at a time for a kconn.
 */
#ifndef IO_KAFKA_KCONN_H
#define IO_KAFKA_KCONN_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "core/cluster/event.h"
#include "wire/api.h"
#include "wire/buf.h"
#include "wire/release.h"

struct client_login;
struct err;
struct kconn;
struct net_tls;
struct pollfd;
struct route;

/* Of an answer. Metadata of 30,000 topics with 210,000 partitions of three replicas has 9.8 MB, decoded 19 MB; at worst an answer is fourteen
 * times its size then. */
enum { KCONN_FRAME_MAX_BYTES = 32 * 1024 * 1024 };

struct kconn_where {
	int32_t broker;            /* BROKER_NONE: a bootstrap server */
	const char *host;          /* copied, like client_id */
	int port;
	struct net_tls *tls;       /* borrowed; NULL: plain */
	const struct client_login *login; /* borrowed; NULL: none */
	const struct route *route; /* borrowed; NULL: direct */
	bool waits_for_turn;       /* the first login begins only after kconn_give_turn */
	const char *client_id;     /* NULL: "kafops" */
	dur_ms ready_timeout_ms;   /* for all that comes before it is ready */
	dur_ms lookup_timeout_ms;  /* for the name, before that time starts; 0: the lookup is part of it */
	bool may_write;            /* else an API that changes a cluster can't be begun: that would be a bug */
	bool was_answered;         /* the cluster's brokers have answered requests with the same settings: they are what they should be */
	char **cluster_id;         /* borrowed; a forwarded port must lead there, and the first check fills in NULL. NULL: no check */
	size_t frame_max_bytes;    /* of an answer; 0: KCONN_FRAME_MAX_BYTES, which is the most */
};

enum kconn_state { KCONN_OPENING, KCONN_READY, KCONN_FAILED };

/* What came of a request, once for each. Either `err` is set or the rest of it, which is borrowed for the time of the call. */
struct kconn_answer {
	enum wire_api api;
	int16_t version;
	struct wire_reader *rd; /* stands on the body, for the codec's decode */
	size_t n;               /* bytes of the frame, with its header */
	const struct err *err;
};
/* May send and choose, must not free the kconn. */
typedef void kconn_on_answer(void *ctx, const struct kconn_answer *an);

struct kconn *kconn_new(const struct kconn_where *where, mono_ms now);
void kconn_free(struct kconn **pp); /* who waits for an answer is not told */

enum kconn_state kconn_state(const struct kconn *kc);
enum link_step kconn_step(const struct kconn *kc); /* in progress, or the one that failed */
/* LINK_MAP_PENDING until the check has a result. With LINK_MAP_WRONG, the connection fails. */
enum link_map kconn_map(const struct kconn *kc);
bool kconn_goes_to(const struct kconn *kc, int32_t broker, const char *host, int port);
int32_t kconn_broker(const struct kconn *kc); /* BROKER_NONE: a bootstrap server */
const char *kconn_name(const struct kconn *kc); /* "broker 3", "bootstrap server" */
size_t kconn_poll(const struct kconn *kc, struct pollfd *fds); /* fds[NET_FDS_MAX], as net_poll */
mono_ms kconn_deadline(const struct kconn *kc);
/* Reads, calls back, writes. False after a failure. */
bool kconn_on_ready(struct kconn *kc, mono_ms now, struct err *err) __attribute__((warn_unused_result));

/* Unknown before the broker has answered. */
struct wire_release kconn_release(const struct kconn *kc);
bool kconn_is_kraft(const struct kconn *kc);
bool kconn_is_migrating(const struct kconn *kc);
/* The server isn't Apache Kafka (wire_versions_are_foreign). */
bool kconn_is_foreign(const struct kconn *kc);
/* When ready, in KRaft mode: the applied offset at the handshake; -1: none. */
int64_t kconn_applied_offset(const struct kconn *kc);
/* When ready: the feature levels at the handshake. */
const struct features *kconn_features(const struct kconn *kc);
/* When ready. The highest version that both speak (wire_api_choose). */
bool kconn_choose(const struct kconn *kc, enum wire_api api, int16_t *version, struct err *err) __attribute__((warn_unused_result));
/* When ready. A request, begun; the writer is the kconn's. */
struct wire_writer *kconn_begin(struct kconn *kc, enum wire_api api, int16_t version);
/* Sends what was begun, at the next kconn_on_ready; false when it can't be encoded or the kconn has failed, and then `answer`
 * is not called. An answer is due within `timeout_ms`. */
bool kconn_send(struct kconn *kc, mono_ms now, dur_ms timeout_ms, kconn_on_answer *answer, void *ctx, struct err *err)
	__attribute__((warn_unused_result));
/* When ready. As net_limit_delivery. */
void kconn_limit_delivery(struct kconn *kc, dur_ms limit_ms);
bool kconn_awaits_turn(const struct kconn *kc);
/* The login begins at the next kconn_on_ready, and has `ready_timeout_ms` again. */
void kconn_give_turn(struct kconn *kc, mono_ms now);
bool kconn_has_turn(const struct kconn *kc); /* false again when the login has ended */
bool kconn_is_login_refused(const struct kconn *kc); /* by the broker: user or password */
bool kconn_is_hearing(const struct kconn *kc); /* an answer has come in part */
mono_ms kconn_requested_at(const struct kconn *kc); /* of the oldest open request; {0}: none is open */
mono_ms kconn_heard(const struct kconn *kc); /* when the last bytes came; {0}: none have */
size_t kconn_waiting(const struct kconn *kc); /* requests without an answer so far */

#endif
