/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the commands of Kafka's own tools have in common, where kafops shows one to copy into a shell.
 * Thread: any (pure).
 */
#ifndef CORE_CLUSTER_TOOL_COMMAND_H
#define CORE_CLUSTER_TOOL_COMMAND_H

#include <stdint.h>

struct arena;
struct cluster;
struct strbuf;

/* What a command has where kafops doesn't know the address. */
#define TOOL_ADDRESS_UNKNOWN "HOST:PORT"

/* The shell takes `s` as it is: one word, nothing special in it. */
bool tool_word_is_plain(const char *s);
/* The value of --bootstrap-server, and --command-config where the listener needs it: of this broker, or of another one while it isn't
 * reachable (BROKER_NONE: of any). */
void tool_put_server(struct strbuf *out, const struct cluster *cl, int32_t broker);
/* For kafka-leader-election, which knows --command-config only from Kafka 4.2 on. */
void tool_put_election_server(struct strbuf *out, const struct cluster *cl, int32_t broker);
/* zookeeper-shell up to its verb, with TLS and a login if kafops uses them. */
void tool_put_zookeeper_shell(struct strbuf *out, const struct cluster *cl);
/* Makes a change of one topic's config that removes no records. For an internal topic, which kafops guards, it is Kafka's tool. */
const char *tool_config_command(const struct cluster *cl, const char *topic, const char *change, struct arena *ar);
/* kafops resets no share group. */
const char *tool_share_reset(const struct cluster *cl, const char *group, const char *topic, int32_t partition, int64_t offset, struct arena *ar);

#endif
