/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The texts of the frame's first three lines: cluster, connection, mode, clock; the current view; what needs attention.
 * Texts only, from a const cluster; ui/frame paints them.
 * Thread: UI thread; pure.
 */
#ifndef UI_CONSOLE_STATUS_H
#define UI_CONSOLE_STATUS_H

#include "view/zookeeper/session_text.h"

struct policy;
struct session;

enum { STATUS_TEXT_MAX = SESSION_TEXT_MAX, STATUS_WORD_MAX = SESSION_WORD_MAX };

/* The profile, or else "9lkx3A": the first six characters of cluster_id_distinct(), "?" while unknown, "-" when there is none. And a short form of it. */
void status_name(const struct cluster *cl, const struct policy *po, char out[STATUS_WORD_MAX], char brief[STATUS_WORD_MAX]);
/* The host of the first server in a list of brokers or a ZooKeeper connect string. */
void status_server(const char *address, char out[STATUS_TEXT_MAX]);
/* The cluster may be changed: it is allowed, and the cluster has the id that the profile expects. */
bool status_operates(const struct cluster *cl, const struct policy *po);
/* The cluster is not the one that the profile is for, or that can't be known. Goes before zktext_banner. */
bool status_other_cluster(const struct cluster *cl, const struct policy *po, char out[STATUS_TEXT_MAX]);
/* "3/3 brokers", "?/? brokers", "3/3 up, 1 unreachable". */
enum cell_style status_brokers(const struct cluster *cl, char out[STATUS_WORD_MAX], char brief[STATUS_WORD_MAX]);
/* "in 212 MiB/s" and "2 groups in trouble". Line 1 queries nothing, so each is "" unless it is known and recent. */
void status_traffic(const struct cluster *cl, wall_ms now, char out[STATUS_WORD_MAX]);
/* "27 offline", else "31 under min ISR", else "". */
void status_outage(const struct cluster *cl, char out[STATUS_WORD_MAX]);
void status_groups(const struct cluster *cl, wall_ms now, char out[STATUS_WORD_MAX], char brief[STATUS_WORD_MAX]);

/* "sizes and log dirs 4m old", in brief "sizes 4m old": the oldest answer of a connected broker, once it has missed the round of each minute. Otherwise "". */
void status_dirs_age(const struct cluster *cl, mono_ms now, char out[STATUS_TEXT_MAX], char brief[STATUS_WORD_MAX]);

/* What must be known of the brokers' side: they don't answer, since when and why, or they are of another cluster. It stands in the line
 * of messages while there is no other, for it may stay so and must not cover what is wrong with the cluster. False: nothing. */
bool status_broker_side(const struct cluster *cl, mono_ms now, wall_ms now_wall, char out[STATUS_TEXT_MAX]);

/* "paused, 1m20s long", and in brief "paused"; where the recorded connection had a problem, "STALE 14 s, paused", and in brief "STALE 14 s".
 * "" when it is no replay. */
void status_replay_state(const struct session *ss, const struct cluster *cl, mono_ms now, char out[STATUS_TEXT_MAX], char brief[STATUS_WORD_MAX]);

#endif
