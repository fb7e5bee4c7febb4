/* SPDX-License-Identifier: Apache-2.0 */
/* Appends a transition if a new value differs. Call these before the model stores the value. */
#ifndef CORE_MODEL_MODEL_TRANSITIONS_H
#define CORE_MODEL_MODEL_TRANSITIONS_H

#include "core/model/model.h"

struct new_state {
	int32_t leader, leader_epoch;
	const int32_t *isr;
	uint32_t n_isr;
	/* Only ZooKeeper shows these: */
	bool is_next_write; /* kafops has missed no state before this one */
	bool is_recovering;
};

void model_note(struct model *md, struct transition tr);
void model_note_number(struct model *md, struct transition tr, int32_t before, int32_t after);
void model_note_topic(struct model *md, enum transition_kind kind, const struct topic *tp);
void model_note_broker(struct model *md, struct broker *br, bool is_up);
void model_set_stuck_list(struct model *md, bool is_stuck);
void model_note_controller(struct model *md, int32_t broker, int64_t czxid);
void model_note_state(
	struct model *md, const struct topic *tp, const struct partition *pt, struct new_state to);
void model_note_assignment(struct model *md, const struct topic *tp, const struct partition *pt,
	const struct assignment *as);
/* `after` NULL: no settings. */
void model_note_config(struct model *md, const char *topic, int32_t broker,
	const struct kafka_config *before, const struct kafka_config *after);

/* model_losses.c */
bool model_is_unclean_election(const struct model *md, const struct topic *tp,
	const struct partition *pt, const struct new_state *to);
void model_note_shorter_copies(
	struct model *md, const struct broker *br, const struct disks *fresh);

#endif
