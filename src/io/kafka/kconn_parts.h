/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of io/kafka/kconn share. Nobody else includes this. */
#ifndef IO_KAFKA_KCONN_PARTS_H
#define IO_KAFKA_KCONN_PARTS_H

#include "base/err.h"
#include "kconn.h"
#include "wire/header.h"

struct arena;
struct net;
struct sasl_first;
struct sasl_login;

/* A request, from kconn_send to its answer. */
struct flight {
	enum wire_api api;
	int16_t version;
	int32_t id;            /* correlation id */
	mono_ms requested;
	mono_ms until;
	dur_ms limit_ms;       /* what of one of ours is told: all of the opening has it together, so it does not depend on the rest */
	kconn_on_answer *answer; /* NULL: our own, of the opening */
	void *ctx;
	uint8_t *frame;        /* NULL when it is written whole */
	size_t n, at;          /* size, and what of it is written */
};

/* Oldest first. */
struct flights {
	struct flight **v;
	size_t n;
};

enum kconn_phase { KCONN_TO_CONNECT, KCONN_TO_HEAR_VERSIONS, KCONN_TO_GET_TURN, KCONN_TO_SHAKE_HANDS, KCONN_TO_LOG_IN, KCONN_TO_CHECK, KCONN_UP, KCONN_TO_HEAR_WHO };

struct kconn {
	struct kconn_where where; /* owns its host and client_id */
	enum kconn_state state;
	enum kconn_phase phase;
	enum link_step step;      /* after the last turn */
	struct err err;
	char name[32];
	struct net *net;
	mono_ms now;              /* of the turn */
	mono_ms until;            /* to be ready */
	struct wire_versions *versions; /* from `memory`; NULL before */
	struct arena *memory;
	struct wire_writer wr;    /* the request that is being made */
	enum wire_api wr_api;
	int16_t wr_version;
	int32_t wr_id;
	struct flights own, queue, flying; /* ours and theirs, not begun; begun, in the order of the wire */
	struct flight *writing;   /* the last of `flying`, when it is not written whole */
	uint8_t *in;              /* a frame with its prefix, as far as it came */
	size_t n_in, cap_in, frame_bytes; /* frame_bytes: without prefix, 0 when not known yet */
	struct sasl_first *first; /* while our first token is awaited */
	struct sasl_login *sasl;  /* from then on, while logging in */
	bool has_turn;
	bool is_login_done;       /* we are content, the broker isn't yet */
	bool is_login_refused;    /* user or password */
	dur_ms session_ms;        /* of the last login; 0: none yet, or unlimited */
	mono_ms again_at;         /* to log in again; {0}: never */
	bool was_answered;        /* any request of the caller's, here or over another connection */
	enum link_map map;
	const char *found;        /* with LINK_MAP_WRONG, after "leads to"; from `memory` */
	/* While a server that closed the connection is asked who it is (kconn_who). */
	struct err closed;        /* why it failed */
	bool is_who_asked;
	char who[64];
	size_t n_who;
	mono_ms heard;            /* the last bytes of an answer */
};

/* ---- kconn_flights ---- */
/* Drops all requests. With `err`, each caller gets that error first. */
void kconn_end_flights(struct kconn *kc, const struct err *err);
/* The one whose time is up first, NULL when there is none. */
const struct flight *kconn_first_due(const struct kconn *kc);
/* Of what was begun in kc->wr. */
bool kconn_put(struct kconn *kc, dur_ms timeout_ms, kconn_on_answer *answer, void *ctx, struct err *err) __attribute__((warn_unused_result));
/* One of ours, due by kc->until. */
bool kconn_put_own(struct kconn *kc) __attribute__((warn_unused_result));
/* As far as possible without waiting. False with kc->err set, without name. */
bool kconn_write(struct kconn *kc) __attribute__((warn_unused_result));
bool kconn_has_to_write(const struct kconn *kc);
bool kconn_read(struct kconn *kc) __attribute__((warn_unused_result));

/* ---- kconn_login ---- */
/* The first time, or again: asks for the handshake. kc->until bounds all of it. */
bool kconn_login_begin(struct kconn *kc) __attribute__((warn_unused_result));
bool kconn_login_on_handshake(struct kconn *kc, int16_t version, struct wire_reader *rd) __attribute__((warn_unused_result));
/* Goes on when our first token is there; false, too, when it is overdue. */
bool kconn_login_on_first(struct kconn *kc) __attribute__((warn_unused_result));
bool kconn_login_on_token(struct kconn *kc, int16_t version, struct wire_reader *rd) __attribute__((warn_unused_result));

/* ---- kconn_check ---- */
bool kconn_check_begin(struct kconn *kc) __attribute__((warn_unused_result));
bool kconn_check_on_answer(struct kconn *kc, const struct flight *fl, struct wire_reader *rd) __attribute__((warn_unused_result));
/* With LINK_MAP_WRONG: replaces kc->err, whatever has ended the connection. */
void kconn_check_explain(struct kconn *kc);

/* ---- kconn_who ---- */
/* The connection has failed, kc->err says why. True when it is found out first who the server is. */
bool kconn_ask_who(struct kconn *kc);
/* False when that is over, with kc->err. */
bool kconn_hear_who(struct kconn *kc);

/* ---- kconn ---- */
/* The login is done, or there is none. A forwarded port is checked first. */
bool kconn_up(struct kconn *kc) __attribute__((warn_unused_result));
struct wire_writer *kconn_begin_own(struct kconn *kc, enum wire_api api, int16_t version);
/* An answer to one of our own requests. False with kc->err set, without name. */
bool kconn_on_own(struct kconn *kc, const struct flight *fl, struct wire_reader *rd) __attribute__((warn_unused_result));
/* Why it was closed, as far as one can guess. */
bool kconn_closed(struct kconn *kc);

#endif
