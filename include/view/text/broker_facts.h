/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What view models say of a broker beyond its fields. Texts live in `ar`; they come from outside and may be hostile.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_TEXT_BROKER_FACTS_H
#define VIEW_TEXT_BROKER_FACTS_H

#include "core/cluster/cluster.h"

struct arena;
struct strbuf;

/* Registered, and the registration can't be read. */
bool broker_is_unreadable(const struct broker *br);
/* "b1.example:9092", of the endpoint that clients of old use; "unreadable: why"; NULL while unknown. */
const char *broker_address_text(const struct broker *br, struct arena *ar);
/* "INTERNAL b1.example:9092, EXTERNAL b1.example:9093 SASL_SSL": the protocol where the name doesn't say it. NULL: unknown. */
const char *broker_listeners_text(const struct broker *br, struct arena *ar);
/* Metadata has only the address of the listener that kafops uses, without its name. */
bool broker_listeners_are_known(const struct cluster *cl, const struct broker *br);
bool broker_is_controller(const struct cluster *cl, const struct broker *br);
/* Since when it is up or down; of a broker that was down already when the list of brokers was first read, that moment, as a
 * bound. at {0}: unknown. */
struct since broker_since(const struct cluster *cl, const struct broker *br);
/* "up", "down", "?" */
const char *broker_state_word(enum know alive);

/* An error of its connection: "kafka02:9092: refused" as ": refused (kafka02:9092)", so that what is cut off is the address. */
void broker_put_reason(struct strbuf *sb, const struct link_info *link);
/* The brokers are the only source, and none answers any more. */
bool brokers_are_all_lost(const struct cluster *cl);
/* If no broker answers and a tunnel has failed: its error without the addresses. Else NULL. */
const char *brokers_tunnel_error(const struct cluster *cl);
/* Of the error of a wrong entry of the map: "127.0.0.1:19002 leads to broker 3, not to broker 2". */
void broker_put_wrong_entry(struct strbuf *sb, const struct link_info *link);

/* "broker 7", "brokers 3, 7", "brokers 1, 2, 3, 4 and 5 more" */
void brokers_put(struct strbuf *sb, const struct ids *l);
/* "broker names don't resolve here", or the like, if advertised addresses are why kafops can't connect. Else NULL. */
const char *brokers_address_trouble(const struct cluster *cl);
/* "broker 7 down since 03:09:51", "brokers 3, 7 down since 03:09:51": the time is that of the first. False: none is down.
 * "or earlier" is written out, and the time is there at all, only if the text then fits into `columns`. */
bool brokers_put_down(struct strbuf *sb, const struct cluster *cl, wall_ms now, int columns);

/* The broker leads no partition, although an election would make it a leader. */
bool broker_awaits_election(const struct cluster *cl, const struct broker *br);
/* Appends "broker 3 leads nothing" for such brokers. False: there is none. */
bool brokers_put_without_leaders(struct strbuf *out, const struct cluster *cl);

#endif
