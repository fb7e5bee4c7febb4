/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Tells a topic from a recreated one of the same name, whatever the source knows of them. A
 * broker's registration and a controller's term have an identity too. Two identities can be the
 * same, differ, or have nothing in common to compare.
 */
#ifndef CORE_CLUSTER_IDENTITY_H
#define CORE_CLUSTER_IDENTITY_H

#include <stdint.h>

enum { TOPIC_ID_LENGTH = 22, IDENTITY_TEXT_MAX = 24 };

/* The first member that both have decides. All zero: unknown. */
struct identity {
	int64_t czxid;                      /* of the znode */
	char topic_id[TOPIC_ID_LENGTH + 1]; /* as Kafka prints it */
	uint32_t serial; /* without ZooKeeper, the model counts what appears; never stored */
};

bool identity_is_known(const struct identity *id);
/* Nothing but signs, such as a lower leader epoch, would show that the topic was recreated. */
static inline bool identity_is_guessed(const struct identity *id)
{
	return id->serial && !id->czxid && !id->topic_id[0];
}
bool identity_same(const struct identity *a, const struct identity *b);
bool identity_differs(const struct identity *a, const struct identity *b);
static inline bool identity_is_comparable(const struct identity *a, const struct identity *b)
{
	return identity_same(a, b) || identity_differs(a, b);
}
/* Adds to `id` the members that only `other` has. */
void identity_adopt(struct identity *id, const struct identity *other);
/* `a` is known to have appeared after `b`. */
bool identity_is_newer(const struct identity *a, const struct identity *b);
uint64_t identity_hash(const struct identity *id);
/* A key for rows and maps, and its inverse, which ignores text after the key. */
const char *identity_text(const struct identity *id, char out[IDENTITY_TEXT_MAX]);
struct identity identity_parse(const char *text);

#endif
