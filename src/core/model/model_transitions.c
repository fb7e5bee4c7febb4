/* SPDX-License-Identifier: Apache-2.0 */
/* Compares new values with those in the model, and appends the differences as transitions. */
#include "base/str.h"
#include "core/cluster/assignment.h"
#include "model_priv.h"

void model_note(struct model *md, struct transition tr)
{
	tr.at = md->seen;
	if (md->was_read)
		transitions_append(&md->cl.transitions, &tr);
}

void model_note_number(struct model *md, struct transition tr, int32_t before, int32_t after)
{
	tr.before.number = before;
	tr.after.number = after;
	if (before != after)
		model_note(md, tr);
}

void model_set_stuck_list(struct model *md, bool is_stuck)
{
	if (md->cl.has_stuck_list != is_stuck)
		md->bits |= CHG_CONN | CHG_CLUSTER;
	md->cl.has_stuck_list = is_stuck;
}

static void note_controller_write(struct model *md)
{
	if (md->source != SOURCE_ZOOKEEPER || !md->cl.zk.loaded)
		return;
	md->cl.controller_wrote = md->seen_mono;
	model_set_stuck_list(md, false);
}

void model_note_topic(struct model *md, enum transition_kind kind, const struct topic *tp)
{
	if (kind == TRANSITION_TOPIC_DELETED)
		note_controller_write(md);
	model_note(md, (struct transition){ kind, .topic = tp->name, .n_partitions = tp->n_parts });
}

static void unlist_broker(struct ids *listed, int32_t id)
{
	for (uint32_t i = 0; i < listed->n; i++)
		if (listed->v[i] == id)
			listed->v[i] = BROKER_NONE;
}

void model_note_broker(struct model *md, struct broker *br, bool is_up)
{
	enum transition_kind kind = is_up ? TRANSITION_BROKER_UP : TRANSITION_BROKER_DOWN;

	if (br->up == is_up)
		return;
	model_note(md, (struct transition){ kind, .broker = br->id });
	br->recalled = (struct since){ 0 };
	if (br->link.state != LINK_UP)
		br->release_since = (mono_ms){ 0 };
	if (md->cl.zk.loaded_once)
		unlist_broker(&md->cl.listed_brokers, br->id);
	if (is_up && br->disks)
		br->disks->broker_returned = md->seen_mono;
}

void model_note_controller(struct model *md, int32_t broker, int64_t czxid)
{
	const struct cluster *cl = &md->cl;
	struct transition tr = { TRANSITION_CONTROLLER, .after.number = broker };
	/* On KRaft, a query can fail during an election. The last leader counts until the next. */
	bool has_previous = cl->controller_fact.know == KNOW_PRESENT || cl->mode == MODE_KRAFT;

	tr.before.number = has_previous ? cl->controller.broker : BROKER_NONE;
	if (tr.before.number != broker || (broker >= 0 && czxid != cl->zk.controller_term.czxid)) {
		model_note(md, tr);
		model_set_stuck_list(md, false);
	}
}

/* Two sources can disagree for a moment, so only values from one source are compared. */
void model_note_state(
	struct model *md, const struct topic *tp, const struct partition *pt, struct new_state to)
{
	struct transition tr = { TRANSITION_LEADER, pt->id, .topic = tp->name };

	/* A leader that changes its ISR keeps the epoch. */
	if (to.leader_epoch >= 0 && to.leader_epoch != pt->leader_epoch)
		note_controller_write(md);
	if (!fact_is_known(&pt->state) || pt->state.source != md->source)
		return;
	model_note_number(md, tr, pt->leader, to.leader);
	tr.kind = TRANSITION_ISR;
	tr.before = (struct transition_value){ .n_ids = pt->n_isr, .ids = pt->isr };
	tr.after = (struct transition_value){ .n_ids = to.n_isr, .ids = to.isr };
	if (!ids_same_set(pt->isr, pt->n_isr, to.isr, to.n_isr))
		model_note(md, tr);
	tr.kind = TRANSITION_UNCLEAN_ELECTION;
	if (model_is_unclean_election(md, tp, pt, &to))
		model_note_number(md, tr, pt->leader, to.leader);
}

void model_note_assignment(struct model *md, const struct topic *tp, const struct partition *pt,
	const struct assignment *as)
{
	struct transition tr = { TRANSITION_ASSIGNMENT, pt->id, .topic = tp->name,
		.before = { partition_is_moving(pt), pt->n_replicas, .ids = pt->ids },
		.after = { as->adding.n + as->removing.n > 0, as->replicas.n,
			.ids = as->replicas.v } };

	if (tp->n_parts > 0 && tp->node.source == md->source &&
		(tr.before.number != tr.after.number ||
			!ids_same(pt->ids, pt->n_replicas, as->replicas.v, as->replicas.n)))
		model_note(md, tr);
}

void model_note_config(struct model *md, const char *topic, int32_t broker,
	const struct kafka_config *before, const struct kafka_config *after)
{
	struct transition tr = { TRANSITION_CONFIG, .broker = broker, .topic = topic };
	const struct topic *tp = topic ? cluster_topic_find(&md->cl, topic) : NULL;

	if (tp && md->cl.mode != MODE_ZOOKEEPER)
		tr.unseen = mono_since(md->seen_mono, tp->config_fact.seen);
	if (before->bad_key || (after && after->bad_key)) /* its settings are unknown */
		return;
	for (size_t i = 0; i < before->n + (after ? after->n : 0); i++) {
		tr.name = i < before->n ? before->v[i].key : after->v[i - before->n].key;
		tr.before.text = kafka_config_find(before, tr.name);
		tr.after.text = after ? kafka_config_find(after, tr.name) : NULL;
		if (i < before->n ? !str_same(tr.before.text, tr.after.text) : !tr.before.text)
			model_note(md, tr);
	}
}
