/* SPDX-License-Identifier: Apache-2.0 */
#include "deletion_item.h"

#include <string.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "batch/job.h"
#include "view/deletions/deletion_views.h"

/* ---- the item ------------------------------------------------------------------------------- */

const char *const batch_deletion_fields[] = { "topic", "czxid", "state", "marked_at", "attempts", "replicas_total", "replicas_by_phase",
	"bytes_left", "bytes_left_as_of", "blockers", "next_trigger", "replica_states", "ended_at", "end_reason", "ineligible", NULL };

/* JSON has the end next to the request. TSV has it last, because its columns can't move. */
json_t *batch_deletion_item(const struct deletion *dl)
{
	static const char *const names[] = { "topic", "czxid", "state", "ineligible", "marked_at",
		"ended_at", "end_reason", "attempts", "replicas_total", "replicas_by_phase",
		"bytes_left", "bytes_left_as_of", "blockers", "next_trigger", "replica_states", NULL };
	struct item it = { .of = dl, .form = FORM_DATA, .ar = arena_new(0) };
	struct field_set set;
	json_t *item;

	field_set_init(&set, deletion_list.fields, names);
	item = field_set_json(&set, &it);
	if (dl->is_immediate)
		json_put(item, "strays", strays_json(&dl->strays));
	arena_free(&it.ar);
	return item;
}

/* ---- what changed ------------------------------------------------------------------------------ */

struct told_replica {
	int32_t partition, broker;
	uint8_t phase, phase_certainty, state, certainty;
};

/* A deletion as it was told last. */
struct told {
	enum deletion_state state;
	size_t n_attempts;
	char *blockers;              /* of their kinds, certainties and objects, to compare with */
	struct told_replica *replicas;
	size_t n_replicas;
	bool node_gone, is_ineligible;
};

struct deletion_watch {
	struct map *told;            /* "topic/identity" -> struct told */
	bool is_begun;
	uint64_t position;           /* in the cluster's transitions */
};

struct looking {
	struct deletion_watch *dw;
	struct map *earlier;         /* dw->told of the last look. What stays in it is no longer listed */
	wall_ms now;
	bool (*tell)(void *ctx, json_t *line);
	void *ctx;
	bool is_full;
};

static void told_free(void *p)
{
	struct told *to = p;

	mem_free(&to->blockers);
	mem_free(&to->replicas);
	mem_free(&to);
}

struct deletion_watch *deletion_watch_new(void)
{
	struct deletion_watch *dw = mem_zalloc(sizeof(*dw));

	dw->told = map_new();
	return dw;
}

void deletion_watch_free(struct deletion_watch **pp)
{
	if (!*pp)
		return;
	map_free(&(*pp)->told, told_free);
	mem_free(pp);
}

static json_t *line_new(const struct looking *lk, const char *event, const struct deletion *dl)
{
	json_t *v = json_object();

	json_put(v, "at", batch_time(lk->now));
	json_put(v, "event", json_text(event));
	if (dl) {
		json_put(v, "topic", json_text(dl->topic));
		json_put(v, "czxid", batch_count(dl->identity.czxid != 0, dl->identity.czxid));
		json_put(v, "state", json_text(deletion_state_name(dl->state)));
	}
	return v;
}

static void tell(struct looking *lk, json_t *line)
{
	if (!lk->dw->is_begun || lk->is_full) {
		json_decref(line);
		return;
	}
	lk->is_full = !lk->tell(lk->ctx, line);
}

static void tell_state(struct looking *lk, const struct deletion *dl, const char *event, const char *before)
{
	json_t *line = line_new(lk, event, dl);

	json_put(line, "before", json_text(before));
	if (dl->is_unmarked)
		json_put(line, "text", json_text(dl->end_reason));
	json_put(line, "item", batch_deletion_item(dl));
	tell(lk, line);
}

static char *blockers_key(const struct deletion *dl)
{
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < dl->n_blockers; i++)
		strbuf_printf(&sb, "%d/%d/%d/%d/%s;", (int)dl->blockers[i].kind, (int)dl->blockers[i].certainty, dl->blockers[i].broker,
			      dl->blockers[i].partition, dl->blockers[i].log_dir ? dl->blockers[i].log_dir : "");
	return strbuf_take(&sb);
}

static const struct told_replica *told_find(const struct told *to, const struct deletion_replica *re, size_t hint)
{
	if (hint < to->n_replicas && to->replicas[hint].partition == re->partition && to->replicas[hint].broker == re->broker)
		return &to->replicas[hint];
	for (size_t i = 0; i < to->n_replicas; i++)
		if (to->replicas[i].partition == re->partition && to->replicas[i].broker == re->broker)
			return &to->replicas[i];
	return NULL;
}

static void look_replicas(struct looking *lk, struct told *to, const struct deletion *dl)
{
	for (size_t i = 0; i < dl->n_replicas; i++) {
		const struct deletion_replica *re = &dl->replicas[i];
		const struct told_replica *was = told_find(to, re, i);
		json_t *line;

		if (was && was->phase == re->phase && was->state == re->state && was->phase_certainty == re->phase_certainty && was->certainty == re->certainty)
			continue;
		line = line_new(lk, "replica", dl);
		json_put(line, "before", was ? json_text(deletion_phase_name((enum deletion_phase)was->phase)) : json_null());
		json_put(line, "replica", deletion_replica_json(re));
		tell(lk, line);
	}
	to->replicas = mem_realloc_array(to->replicas, dl->n_replicas + 1, sizeof(*to->replicas));
	to->n_replicas = dl->n_replicas;
	for (size_t i = 0; i < dl->n_replicas; i++) {
		const struct deletion_replica *re = &dl->replicas[i];

		to->replicas[i] = (struct told_replica){ re->partition, re->broker, re->phase, re->phase_certainty, re->state, re->certainty };
	}
}

static void look_attempts(struct looking *lk, struct told *to, const struct deletion *dl)
{
	for (size_t i = to->n_attempts; i < dl->n_attempts; i++) {
		json_t *line = line_new(lk, "attempt", dl);

		json_put(line, "began", batch_time(dl->attempts[i].began));
		json_put(line, "trigger", json_text(dl->attempts[i].trigger));
		json_put(line, "seen", json_boolean(dl->attempts[i].is_seen));
		tell(lk, line);
	}
	to->n_attempts = dl->n_attempts;
}

static void look_blockers(struct looking *lk, struct told *to, const struct deletion *dl)
{
	char *key = blockers_key(dl);
	bool is_ineligible = dl->is_ineligible && dl->ineligible_certainty == CERTAINTY_CERTAIN;

	if (strcmp(key, to->blockers ? to->blockers : "") != 0 || is_ineligible != to->is_ineligible) {
		json_t *line = line_new(lk, dl->n_blockers > 0 ? "blocked" : "unblocked", dl);

		json_put(line, "ineligible", batch_bool(dl->ineligible_certainty == CERTAINTY_CERTAIN, dl->is_ineligible));
		json_put(line, "blockers", deletion_blockers_json(dl));
		json_put(line, "next_trigger", json_text(dl->next && *dl->next ? dl->next : NULL));
		tell(lk, line);
	}
	mem_free(&to->blockers);
	to->blockers = key;
	to->is_ineligible = is_ineligible;
}

static void look_one(struct looking *lk, const struct cluster *cl, const struct deletion *dl)
{
	char key[1200], id[IDENTITY_TEXT_MAX];
	struct told *to;
	const struct topic *tp = cluster_topic_find(cl, dl->topic);
	bool is_new, is_end = deletion_state_is_end(dl->state), node_gone = !topic_is(tp, &dl->identity);

	str_printf(key, sizeof(key), "%s/%s", dl->topic, identity_text(&dl->identity, id));
	to = map_find(lk->dw->told, key);
	if (to == NULL)
		to = map_remove(lk->earlier, key);
	is_new = to == NULL;
	if (is_new) {
		to = mem_zalloc(sizeof(*to));
		to->state = dl->state;
		if (!dl->is_unmarked && dl->state != DELETION_REASSIGNED)
			tell_state(lk, dl, dl->is_immediate ? "requested" : "queued", NULL);
	} else if (!is_end && deletion_state_is_end(to->state)) { /* its marker was put again */
		tell_state(lk, dl, "queued", deletion_state_name(to->state));
	}
	map_set(lk->dw->told, key, to);
	look_attempts(lk, to, dl);
	if (node_gone && !to->node_gone && dl->identity.czxid != 0)
		tell(lk, line_new(lk, "znode-gone", dl));
	to->node_gone = node_gone;
	if (!is_end) {
		look_blockers(lk, to, dl);
		look_replicas(lk, to, dl);
	}
	if (is_end && (to->state != dl->state || is_new))
		tell_state(lk, dl, deletion_state_name(dl->state), dl->is_unmarked && is_new ? NULL : deletion_state_name(to->state));
	to->state = dl->state;
}

static void look_controller(struct looking *lk, const struct cluster *cl)
{
	int32_t id = cl->controller_fact.know == KNOW_PRESENT ? cl->controller.broker : BROKER_NONE;
	int32_t epoch = cluster_controller_epoch(cl);
	const struct transition *tr;
	bool has_changed = false;
	json_t *line;

	while ((tr = transitions_next(&cl->transitions, &lk->dw->position)) != NULL)
		has_changed |= tr->kind == TRANSITION_CONTROLLER || tr->kind == TRANSITION_CONTROLLER_EPOCH;
	if (!has_changed)
		return;
	line = line_new(lk, "controller-changed", NULL);
	json_put(line, "broker", batch_count(id != BROKER_NONE, id));
	json_put(line, "epoch", batch_count(epoch >= 0, epoch));
	tell(lk, line);
}

bool deletion_watch_look(struct deletion_watch *dw, const struct cluster *cl, const struct deletions *ds, wall_ms now,
	bool (*wants)(void *ctx, const char *topic), bool (*tell_line)(void *ctx, json_t *line), void *ctx)
{
	struct looking lk = { .dw = dw, .earlier = dw->told, .now = now, .tell = tell_line, .ctx = ctx };

	dw->told = map_new();
	look_controller(&lk, cl);
	for (size_t i = 0; i < deletions_count(ds); i++) {
		const struct deletion *dl = deletions_at(ds, i);

		if (wants && !wants(ctx, dl->topic))
			continue;
		look_one(&lk, cl, dl);
	}
	map_free(&lk.earlier, told_free);
	dw->is_begun = true;
	return !lk.is_full;
}
