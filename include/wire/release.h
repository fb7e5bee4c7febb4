/* SPDX-License-Identifier: Apache-2.0 */
/* Derives a broker's Kafka release from its answer to ApiVersions, which doesn't name it. Pure. */
#ifndef WIRE_RELEASE_H
#define WIRE_RELEASE_H

#include "wire/versions.h"

struct wire_release {
	int version; /* KAFKA_VERSION; 0: unknown, or older than 1.1 */
	enum release_match match;
	int16_t metadata_level; /* the highest metadata.version that it supports; 0: none */
};

struct wire_release wire_release_of(const struct wire_versions *vs);

#endif
