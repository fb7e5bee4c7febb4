/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ApiVersions (18), versions 0 to 4: what a broker speaks. Version 5 also checks who it is.
 *
 * A broker that does not know the version answers error 35 in the form of v0,
 * since Kafka 2.4 with the range of ApiVersions alone (KIP-511): ask again with v0.
 * Before SASL authentication only one answer without an error is allowed, a second request
 * closes the connection (SaslServerAuthenticator.handleApiVersionsRequest).
 * Source: ApiVersionsRequest.json, ApiVersionsResponse.json, 2.5 to 3.9;
 * ApiVersionsResponse.parse. Since Kafka 3.9, an answer in v3 omits each supported feature whose
 * lowest level is 0, because older clients fail on it (KAFKA-17011). Version 4 has all.
 * Thread: any (pure).
 */
#ifndef WIRE_VERSIONS_H
#define WIRE_VERSIONS_H

#include "core/cluster/types/features.h"
#include "wire/api.h"
#include "wire/buf.h"

struct arena;

struct wire_versions {
	int16_t error;            /* 35: the ranges are of v0 form, and may be none */
	int32_t throttle_ms;      /* v1+, else 0 */
	struct wire_range *v;     /* [n], in the broker's order; from the arena */
	uint32_t n;
	struct features features; /* v3+, else empty and without an epoch */
	bool is_migrating;        /* ZkMigrationReady: the broker is set up for a migration to KRaft */
};

/* From v3 on a broker refuses (42) a name or version that isn't [a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?. */
void wire_versions_encode(struct wire_writer *wr, int16_t version, const char *software, const char *software_version);
enum { WIRE_VERSIONS_USUAL = 3, WIRE_VERSIONS_ALL_FEATURES = 4, WIRE_VERSIONS_CHECK = 5 };
/* Version 5 (KIP-1242). Another broker or cluster answers WIRE_REBOOTSTRAP_REQUIRED, but not before a SASL login. */
void wire_versions_encode_check(struct wire_writer *wr, const char *software, const char *software_version, const char *cluster_id, int32_t broker);
/* `version` is that of the request. */
bool wire_versions_decode(struct wire_reader *rd, int16_t version, struct arena *ar, struct wire_versions *out, struct err *err)
	__attribute__((warn_unused_result));
/* A broker with these APIs runs in KRaft mode. */
bool wire_versions_are_kraft(const struct wire_versions *vs);
/* The server has requests of Kafka 4 without its quorum, so it isn't Apache Kafka. */
bool wire_versions_are_foreign(const struct wire_versions *vs);

#endif
