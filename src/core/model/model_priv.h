/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of core/model/model share, and nobody else.
 *
 * Counts are kept by tallies: before a partition changes its share is taken
 * out of the counts of its topic, the cluster and its brokers; after the change it is put back. So a
 * change costs what it touches.
 */
#ifndef CORE_MODEL_MODEL_PRIV_H
#define CORE_MODEL_MODEL_PRIV_H

#include "model_transitions.h"

/* A topic's config read before the topic was (Kafka writes /config/topics/T first), or left after it went. */
struct waiting_config {
	struct fact fact;
	char *why;
	struct kafka_config config;
	wall_ms changed;
};

struct grace {
	bool is_allowed;
	bool has_controller;      /* after the last event */
	wall_ms due;              /* no grace period ends earlier; {0}: there is none */
	struct held_shrink {      /* the last partition of model_grace_holds_state */
		uint32_t topic_serial;
		int32_t partition, leader_epoch;
		mono_ms since, answer; /* the first and the last answer with the smaller ISR */
	} shrink;
};

/* A topic was created or deleted. */
struct topic_change {
	struct identity identity;
	bool exists;
	mono_ms seen; /* {0}: unused */
};

enum { ORDER_CHANGES = 16 };

struct cache_order {
	struct topic_change changes[ORDER_CHANGES]; /* the latest */
	int32_t compared_from;                      /* the broker of the last comparison */
	bool has_dropped;                           /* that broker's answer was older */
};

struct model {
	struct cluster cl;
	int64_t newest_zxid;     /* the highest mzxid that was read */
	int64_t zk_offset;       /* ZooKeeper's clock less the monotonic one, at least; valid with has_zk_offset */
	bool has_zk_offset;
	wall_ms first_topic_id;  /* the earliest mtime of a topic node with an id; {0} none */
	uint32_t serial;         /* of the newest identity */
	uint8_t overdue_kind;    /* of the event that set cl.is_overdue */
	bool may_be_starting;    /* all brokers may have restarted, and no answer has shown a filled cache since */
	struct cache_order order;
	mono_ms controlled_since; /* the first answer with a working controller after that; {0}: none */
	uint32_t bits;            /* CHG_* */
	struct topic **changed;   /* topics with `dirty` */
	size_t n_changed, cap_changed;
	struct map *waiting;      /* name -> struct waiting_config */
	struct strset configs; /* children of /config/topics, sorted */
	wall_ms seen;             /* of the event being applied */
	mono_ms seen_mono;
	uint8_t source;           /* of that event */
	bool was_read;            /* the first reading was complete before that event */
	struct grace grace;
	wall_ms history_due;      /* when time alone changes a history; {0}: none */
};

/* model_cold_start.c */
void model_suspect_start(struct model *md);
/* Sets cl.is_cache_partial for this answer. Call it before the answer is applied. */
void model_judge_cache(struct model *md, const struct event *ev);

/* model.c */
struct fact model_fact(const struct event *ev);
void model_text_take(char **dst, char **src);     /* frees *dst, moves *src there */
void model_take_fact(struct event *ev, struct fact *fact, char **why); /* the fact of `ev`, and takes its reason */
struct broker *model_broker_need(struct model *md, int32_t id);
struct broker *model_broker_find(struct model *md, int32_t id);  /* NULL when it isn't there */
struct ids model_listed_brokers(const struct event *ev); /* the ids among the names of u.list, sorted; the caller frees them */
void model_brokers_prune(struct model *md);       /* drops those only ever named in assignments that no longer are */

uint16_t model_bounded(uint32_t n);               /* at most REPLICAS_MAX */
void model_ids_set(int32_t **dst, uint16_t *n_dst, const int32_t *v, uint32_t n); /* copies the first REPLICAS_MAX */
void model_broker_forget_info(struct broker *br); /* its registration, as if it had never been seen */

/* model_topics.c */
void model_topics_list(struct model *md, struct event *ev);
void model_topic_node(struct model *md, struct event *ev);
void model_state(struct model *md, struct event *ev);
void model_topic_config(struct model *md, struct event *ev);
void model_topic_configs_list(struct model *md, struct event *ev);
void model_markers(struct model *md, struct event *ev);
void model_topics_clear(struct model *md);
struct topic *model_topic_add(struct model *md, const char *name, enum transition_kind how); /* that isn't there */
void model_topic_remove(struct model *md, struct topic *tp);          /* frees it */
/* `list` is sorted, and may borrow from the topic's partitions. */
void model_topic_assign(struct model *md, struct topic *tp, const struct assignment *list, size_t n, const struct event *ev);
struct partition *model_partition_find(struct topic *tp, int32_t id); /* `tp` may be NULL */
void model_topic_set_min_isr(struct topic *tp);
void waiting_config_free(void *p);

/* model_metadata.c: the brokers' word on the cluster */
struct md_broker;
void model_broker_set_address(struct broker *br, const struct md_broker *mb); /* and its rack */
void model_link(struct model *md, struct event *ev);
void model_rights(struct model *md, struct event *ev);
void model_peer_metadata(struct model *md, struct event *ev);
void model_metadata(struct model *md, struct event *ev);
enum { MODEL_PART = 2000 }; /* partitions */
/* The next part of it. True when that was all. */
bool model_metadata_part(struct model *md, struct event *ev);
void model_reassigning(struct model *md, struct event *ev);
/* Only the controller's list shows moves. It has answered before, and may answer again. */
bool model_polls_moves(const struct model *md);
void model_broker_settings(struct model *md, struct event *ev);
void model_broker_description(struct model *md, struct event *ev);
void model_brokers_asked(struct model *md, struct event *ev);
/* The state node was read: what the brokers said is another's word, or the same. */
void model_reported_meets_state(struct partition *pt);
void model_reported_free(struct reported_state **pp);

/* model_assignments.c. True: the assignment has changed. */
struct md_topic;
bool model_assign_reported(struct model *md, struct topic *tp, const struct md_topic *mt, const struct event *ev);
void model_assign_listed(struct model *md, const struct event *ev);

/* model_identity.c: without ZooKeeper */
struct md_partition;
bool model_is_recreated(const struct model *md, const struct topic *tp, const struct md_topic *mt, const struct event *ev);
void model_offsets(struct model *md, struct event *ev);
void model_identify(struct model *md, struct topic *tp, const struct md_topic *mt);
/* The answer is older than what the model has. */
bool model_is_behind(const struct partition *pt, const struct md_partition *mp);
struct identity model_identity_of(const struct md_topic *mt);

/* model_order.c: without ZooKeeper */
/* The topic has just been created, or is about to be removed. */
void model_order_note(struct model *md, const struct topic *tp, bool exists, mono_ms now);
/* The Metadata of `ev` is from another broker, whose cache is older than the model. */
bool model_drops_older_cache(struct model *md, const struct event *ev);

/* model_kraft.c */
void model_applied(struct model *md, struct event *ev);
void model_eligible(struct model *md, struct event *ev);
void model_quorum(struct model *md, struct event *ev);
void model_fenced(struct model *md, struct event *ev);
/* The controller has answered that this broker isn't registered any more. */
void model_unregistered(struct model *md, int32_t id);
/* The Metadata of `ev` is from a broker that hasn't applied all that the model shows. */
bool model_is_older_view(struct model *md, const struct event *ev);

/* model_releases.c. Call these before the model stores the link or the settings. */
/* A link that isn't up gets the release of the last connection. */
void model_take_release(struct model *md, struct broker *br, struct link_info *link);
void model_take_features(struct model *md, const struct features *fresh);
void model_note_protocol(struct model *md, const struct broker *br, const struct kafka_config *fresh);

/* model_forget.c */
/* The brokers turned out to be of another cluster, or this one another, as `ev` tells: nothing they said is kept. */
void model_forget_reported(struct model *md, const struct event *ev);

/* model_configs.c: configs of brokers */
void model_broker_config(struct model *md, struct event *ev);
void model_broker_configs_list(struct model *md, struct event *ev);
void model_topic_configs(struct model *md, struct event *ev);
/* Without ZooKeeper, a broker's settings also give its config and the default config. */
void model_reported_configs(struct model *md, struct broker *br, struct event *ev);
bool model_config_is_refused(const struct topic *tp); /* it counts in cluster.n_configs_refused */
void model_broker_configs_clear(struct model *md);
/* A broker that is new here takes over its config; one that goes leaves it behind. */
void model_broker_config_meet(struct model *md, struct broker *br);
void model_broker_config_leave(struct model *md, struct broker *br);

/* model_disks.c: log dirs */
void model_disks(struct model *md, struct event *ev);
void model_disks_forget(struct model *md, struct broker *br);
/* Takes an answer of TRAFFIC_SIZES. */
void model_sizes(struct model *md, const struct event *ev);
/* A topic that is new here: what brokers hold of its name. */
void model_disks_size_topic(struct model *md, struct topic *tp);
/* What is assigned to whom changed for this name: which of its replicas are orphans. */
void model_disks_reflag(struct model *md, const char *name);
/* The same for all names: whether it is known what topics there are, and which go, changed. */
void model_disks_reflag_all(struct model *md);

/* model_history.c: what is kept of deletions */
/* The list of markers changed from `old`; `was_read`: that was known. */
void model_history_markers(struct model *md, const struct strset *old, bool was_read);
void model_history_marker(struct model *md, struct event *ev);
/* A topic's node was read, or a topic of this name came or went. */
void model_history_topic(struct model *md, const char *name);
/* The list of topics was read. */
void model_history_topics(struct model *md);
/* A reassignment of one of its partitions ended. */
void model_history_reassigned(struct model *md, const struct topic *tp, wall_ms at);
/* A registration was read; the controller or its epoch was. */
void model_history_broker(struct model *md, const struct broker *br);
void model_history_controller(struct model *md);
/* What time alone changes. After every event. */
void model_history_due(struct model *md);
/* A topic is not there any more, and was by a list read over the same connection; right before it is dropped. */
void model_history_vanished(struct model *md, const struct topic *tp);
/* A broker still lists or stores the topic. If it vanished without a marker, that was no deletion. */
void model_history_disprove(struct model *md, const char *name);
void model_histories_clear(struct model *md);
/* The one that goes on; NULL: none. */
struct deletion_history *model_history_live(struct model *md, const char *topic);
/* It changed, for whoever looks; and: what it watches moved. */
void model_history_touch(struct model *md, struct deletion_history *wi);
/* Forgets the refusal by a quota that the request of `wi` has retried. */
void model_history_drop_retried(struct model *md, const struct deletion_history *wi);
void model_history_moved(struct model *md, struct deletion_history *wi);
/* For model_requests.c. False: there is no room, and `wi` was freed. */
bool model_history_add(struct model *md, struct deletion_history *wi);
void model_history_attempt(struct model *md, struct deletion_history *wi, enum history_trigger trigger, int32_t id, wall_ms at);
void model_history_end(struct model *md, struct deletion_history *wi, enum history_end how);

/* model_requests.c: deletions that kafops requested without ZooKeeper */
void model_request_outcome(struct model *md, struct event *ev);
void model_deletion_queue(struct model *md, struct event *ev);

/* model_attempts.c: what held up an attempt, by what the model sees of those left */
/* Of the last one, when it is counted. True: it is another than before. */
bool model_attempt_note(const struct model *md, struct deletion_history *wi);
/* A broker went: what rests may have been held up by it before its session was over. */
void model_attempts_lost(struct model *md);

/* model_refuser.c: who refused a deletion */
/* At the end of one whose topic node stays; when the controller changed; when a broker's settings came. */
void model_refuser_note(struct model *md, struct deletion_history *wi);
void model_refuser_controller(struct model *md, struct deletion_history *wi);
void model_refuser_settings(struct model *md, const struct broker *br);

/* model_observe.c: what is seen of them */
void model_observe_assignment(struct model *md, struct deletion_history *wi, const struct topic *tp);
void model_observe_states(struct model *md, struct deletion_history *wi, const struct topic *tp);
/* A state node was read; `was` is a shallow copy from before. */
void model_observe_state(struct model *md, const struct topic *tp, const struct partition *was, const struct partition *pt);
/* The broker's log dirs were told. */
void model_observe_disks(struct model *md, const struct broker *br);
void model_observe_host(struct model *md, struct deletion_history *wi, const struct broker *br); /* for one deletion */
/* An answer to Metadata lists the topic (KNOW_PRESENT), or would if the broker knew it (KNOW_ABSENT). */
void model_observe_report(struct model *md, const struct event *ev, const char *topic, enum know says);
/* The brokers were others. */
void model_observe_forget(struct model *md);

/* model_verdicts.c */
/* Takes a partition's share out of every count (sign -1) or puts it in (+1). */
void model_tally(struct model *md, struct topic *tp, const struct partition *pt, int sign);
void model_tally_topic(struct model *md, struct topic *tp, int sign);
/* In and out of the topics that changed. */
void model_topic_mark(struct model *md, struct topic *tp);
void model_topic_unmark(struct model *md, struct topic *tp);
/* What a judgement follows. */
struct turn {
	bool was_sure;   /* what was read now had been read before in this epoch: what turns by it turns now */
	wall_ms at;      /* when: of the write just read, or of its being noticed */
	wall_ms seen;    /* of the event */
};
struct turn model_turn(const struct event *ev, bool was_sure);
/* Judges a partition whose share is not in the counts, and keeps since when it is as it is (struct since). */
void model_judge(struct model *md, struct topic *tp, struct partition *pt, const struct turn *tu);
/* Judges all of a topic again: its surroundings changed. */
void model_judge_topic(struct model *md, struct topic *tp, const struct turn *tu);
/* The same for what a broker leads, because its settings changed. BROKER_NONE: for all, because brokers came or went. */
void model_judge_led(struct model *md, int32_t broker, const struct event *ev);

/* model_grace.c. Call the first three after the change, and before the partition is judged. */
void model_grace_new_partition(struct model *md, struct topic *tp, struct partition *pt);
void model_grace_assignment(struct model *md, struct topic *tp, struct partition *pt);
void model_grace_state(struct model *md, struct topic *tp, struct partition *pt);
/* True: the list of moves is older than the partition's state, so a repeated state ends no grace period. */
bool model_grace_awaits_moves(const struct model *md, const struct partition *pt);
/* True: the reported state may be the end of a move, and counts only if a later answer repeats it. */
bool model_grace_holds_state(struct model *md, const struct topic *tp, const struct partition *pt, const struct md_partition *mp);
/* A state of this answer is held back, so no verdict may count the answer as a reading. */
bool model_grace_is_holding(const struct model *md);
/* After each event that may change the controller. */
void model_grace_controller(struct model *md);

/* model_clock.c: compares the times of nodes with this host's clock. Before the event is applied. */
void model_clock_note(struct model *md, const struct event *ev);

#endif
