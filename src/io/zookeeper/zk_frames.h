/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The frames of ZooKeeper's protocol that the relay reads or writes itself (zookeeper.jute).
 * A frame starts with its length. All numbers are big-endian. Thread: any (pure).
 */
#ifndef IO_ZOOKEEPER_ZK_FRAMES_H
#define IO_ZOOKEEPER_ZK_FRAMES_H

#include "wire/buf.h"

enum { ZK_LENGTH_BYTES = 4, ZK_FRAME_MAX_BYTES = 64 * 1024 };

struct zk_sasl_answer {
	int32_t error;          /* KeeperException.Code; 0: none */
	struct wire_span token; /* within the frame; `s` is NULL without a token */
};

/* How many bytes the frame still lacks after its first `n`. ERR_FORMAT for an impossible length. */
bool zk_frame_missing(const uint8_t *frame, size_t n, size_t *missing, struct err *err);

/* Checks a whole ConnectResponse. ERR_NET if the session has expired. */
bool zk_frame_check_session(const uint8_t *frame, size_t n, struct err *err);

void zk_frame_put_sasl(struct wire_writer *wr, const void *token, size_t n);
bool zk_frame_read_sasl(
	const uint8_t *frame, size_t n, struct zk_sasl_answer *out, struct err *err);

#endif
