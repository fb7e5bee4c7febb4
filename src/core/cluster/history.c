/* SPDX-License-Identifier: Apache-2.0 */
/* A history by itself: made, copied, joined with another one. What is seen is written by core/model/model_history.c and core/model/model_observe.c. */
#include "core/cluster/history.h"

#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"

struct deletion_history *history_new(const char *topic, int64_t czxid)
{
	struct deletion_history *wi = mem_zalloc(sizeof(*wi));

	wi->topic = mem_strdup(topic);
	wi->czxid = czxid;
	wi->n_children = -1;
	wi->epoch_first = wi->ctrl_epoch = -1;
	wi->end_controller = BROKER_NONE;
	wi->end_enabled = -1;
	return wi;
}

struct deletion_history *history_copy(const struct deletion_history *wi)
{
	struct deletion_history *out = mem_dup(wi, sizeof(*wi));

	out->topic = mem_strdup(wi->topic);
	if (wi->n_replicas > 0)
		out->replicas = mem_dup(wi->replicas, wi->n_replicas * sizeof(*wi->replicas));
	for (size_t i = 0; i < wi->n_replicas; i++)
		out->replicas[i].dir = mem_strdup_or_null(wi->replicas[i].dir);
	if (wi->n_attempts > 0)
		out->attempts = mem_dup(wi->attempts, wi->n_attempts * sizeof(*wi->attempts));
	return out;
}

void history_free(struct deletion_history **pp)
{
	struct deletion_history *wi = *pp;

	if (wi == NULL)
		return;
	for (size_t i = 0; i < wi->n_replicas; i++)
		mem_free(&wi->replicas[i].dir);
	mem_free(&wi->replicas);
	mem_free(&wi->attempts);
	mem_free(&wi->topic);
	mem_free(pp);
}

bool history_is_live(const struct deletion_history *wi)
{
	return wi->end == HISTORY_OPEN || wi->end == HISTORY_MARKER_GONE;
}

bool history_has_strays(const struct deletion_history *wi)
{
	if ((wi->end != HISTORY_GONE && wi->end != HISTORY_RECREATED && wi->end != HISTORY_REASSIGNED_AWAY) ||
	    wi->request.id == 0 || wi->request.dismissed.ms != 0)
		return false;
	for (size_t i = 0; i < wi->n_replicas; i++)
		if (wi->replicas[i].stray)
			return true;
	return false;
}

/* Where the replicas of a partition begin, or would. */
static size_t partition_place(const struct deletion_history *wi, int32_t partition)
{
	return lower_bound(i, wi->n_replicas, wi->replicas[i].partition < partition);
}

const struct history_replica *history_replica_find(const struct deletion_history *wi, int32_t partition, int32_t broker)
{
	for (size_t i = partition_place(wi, partition); i < wi->n_replicas && wi->replicas[i].partition == partition; i++)
		if (wi->replicas[i].broker == broker)
			return &wi->replicas[i];
	return NULL;
}

uint32_t history_gone(const struct deletion_history *wi)
{
	uint32_t n = 0;

	for (size_t i = 0; i < wi->n_replicas; i++)
		n += wi->replicas[i].gone.ms != 0;
	return n;
}

/* ---- attempts ------------------------------------------------------------------------- */

/* That the marker came is one attempt, seen or found. */
static bool is_beginning(const struct history_attempt *at)
{
	return at->trigger == HISTORY_MARKED || at->trigger == HISTORY_FOUND;
}

static struct history_attempt *attempt_find(const struct deletion_history *wi, const struct history_attempt *at)
{
	for (size_t i = 0; i < wi->n_attempts; i++) {
		struct history_attempt *is = &wi->attempts[i];

		if (at->trigger == HISTORY_CONTROLLER ? is->trigger == HISTORY_CONTROLLER && is->epoch == at->epoch :
		    is->at.ms == at->at.ms && ((is_beginning(is) && is_beginning(at)) || (is->trigger == at->trigger && is->id == at->id)))
			return is;
	}
	return NULL;
}

/* Both are of one attempt. */
static bool attempt_merge(struct history_attempt *at, const struct history_attempt *other)
{
	struct history_attempt was = *at;

	if (at->trigger == HISTORY_FOUND && other->trigger == HISTORY_MARKED)
		at->trigger = HISTORY_MARKED;
	if (at->id < 0)
		at->id = other->id;
	at->effect_seen |= other->effect_seen;
	if (at->rested.ms == 0 || (other->rested.ms > at->rested.ms && other->done + other->left > 0)) {
		at->rested = other->rested;
		at->done = other->done;
		at->left = other->left;
		at->is_blocked_by_broker = other->is_blocked_by_broker;
		memcpy(at->why, other->why, sizeof(at->why));
	}
	return was.trigger != at->trigger || was.id != at->id || was.effect_seen != at->effect_seen || was.rested.ms != at->rested.ms;
}

bool history_attempt_say(struct history_attempt *at, const char *why)
{
	char was[HISTORY_WHY_MAX];

	memcpy(was, at->why, sizeof(was));
	memset(at->why, 0, sizeof(at->why));
	(void)!str_copy(at->why, sizeof(at->why), why);
	return memcmp(was, at->why, sizeof(was)) != 0;
}

const char *history_dir_name(const char *dir)
{
	const char *slash = dir != NULL ? strrchr(dir, '/') : NULL;

	if (dir == NULL)
		return "a log dir";
	return slash != NULL && slash[1] != '\0' ? slash + 1 : dir;
}

bool history_attempt_add(struct deletion_history *wi, const struct history_attempt *at)
{
	struct history_attempt *is = attempt_find(wi, at);
	size_t i = wi->n_attempts;

	if (is != NULL) {
		if (is->id < 0)
			is->id = at->id;
		return false;
	}
	while (i > 0 && wi->attempts[i - 1].at.ms > at->at.ms)
		i--;
	array_insert(wi->attempts, wi->n_attempts, i);
	wi->attempts[i] = *at;
	for (size_t k = 0; k + 1 < wi->n_attempts; k++)
		if (wi->attempts[k].rested.ms == 0)
			wi->attempts[k].rested = wi->attempts[k + 1].at;
	if (wi->n_attempts > HISTORY_ATTEMPTS_MAX) { /* the first one shows how it began, the last ones how it stands */
		array_remove(wi->attempts, wi->n_attempts, 1);
		wi->n_dropped++;
	}
	return true;
}

/* ---- joining ---------------------------------------------------------------------------- */

/* The earlier of two of which {0} is none. */
static bool is_earlier(wall_ms a, wall_ms b)
{
	return a.ms != 0 && (b.ms == 0 || a.ms < b.ms);
}

/* The last answer of which it has something. */
static wall_ms newest(const struct history_replica *wr)
{
	return wall_latest(wr->listed, wall_latest(wr->gone, wr->dir_failed));
}

/* What happened first is of interest, unless it was listed again after that. */
static bool replica_merge(struct history_replica *wr, const struct history_replica *other)
{
	bool changed = newest(other).ms > newest(wr).ms, refilled = other->refilled || wr->refilled;
	struct history_replica old = *wr, in = *other;

	if (changed) { /* the other is the basis */
		*wr = in;
		wr->dir = mem_strdup_or_null(in.dir);
		in = old;
	}
	if (wr->dir == NULL && in.dir != NULL) {
		wr->dir = mem_strdup(in.dir);
		wr->size_bytes = in.size_bytes;
		wr->listed = in.listed;
		changed = true;
	}
	if (wr->gone.ms != 0 && is_earlier(in.gone, wr->gone) && in.gone.ms > wr->listed.ms) {
		wr->gone = in.gone;
		wr->gone_epoch = in.gone_epoch;
		changed = true;
	}
	if (is_earlier(in.dir_failed, wr->dir_failed) && in.dir_failed.ms > wr->listed.ms) {
		wr->dir_failed = in.dir_failed;
		wr->dir_failed_epoch = in.dir_failed_epoch;
		changed = true;
	}
	if (wr->broker_czxid < in.broker_czxid)
		wr->broker_czxid = in.broker_czxid;
	changed |= refilled != wr->refilled;
	wr->refilled = refilled;
	if (wr->dir != old.dir)
		mem_free(&old.dir);
	return changed;
}

void history_replica_add(struct deletion_history *wi, const struct history_replica *wr)
{
	size_t at = partition_place(wi, wr->partition);

	while (at < wi->n_replicas && wi->replicas[at].partition == wr->partition)
		at++;
	array_insert(wi->replicas, wi->n_replicas, at);
	wi->replicas[at] = *wr;
	wi->replicas[at].dir = mem_strdup_or_null(wr->dir);
}

static bool replicas_merge(struct deletion_history *wi, const struct deletion_history *other)
{
	bool changed = false;

	for (size_t i = 0; i < other->n_replicas; i++) {
		const struct history_replica *wr = &other->replicas[i], *is = history_replica_find(wi, wr->partition, wr->broker);

		if (is != NULL) {
			changed |= replica_merge(&wi->replicas[is - wi->replicas], wr);
			continue;
		}
		history_replica_add(wi, wr);
		changed = true;
	}
	return changed;
}

static bool attempts_merge(struct deletion_history *wi, const struct deletion_history *other)
{
	bool changed = false;

	for (size_t i = 0; i < other->n_attempts; i++) {
		struct history_attempt *is = attempt_find(wi, &other->attempts[i]);

		changed |= is != NULL ? attempt_merge(is, &other->attempts[i]) :
			   wi->n_dropped == 0 && history_attempt_add(wi, &other->attempts[i]);
	}
	if (wi->n_dropped < other->n_dropped)
		wi->n_dropped = other->n_dropped;
	return changed;
}

/* Who the controller was when the marker went. That two were it, and said different things, can't become known again. */
static bool refuser_merge(struct deletion_history *wi, const struct deletion_history *other)
{
	if (wi->end != other->end || wi->end_is_open || (!other->end_is_open && (wi->end_enabled >= 0 || other->end_enabled < 0)))
		return false;
	wi->end_controller = other->end_controller;
	wi->end_enabled = other->end_enabled;
	wi->end_is_open = other->end_is_open;
	return true;
}

static bool head_merge(struct deletion_history *wi, const struct deletion_history *other)
{
	bool changed = false;

	if (wi->marker_czxid == 0 && other->marker_czxid != 0) {
		wi->marker_czxid = other->marker_czxid;
		wi->marked = other->marked;
		changed = true;
	}
	if (is_earlier(other->first_seen, wi->first_seen)) {
		wi->first_seen = other->first_seen;
		wi->epoch_first = other->epoch_first >= 0 ? other->epoch_first : wi->epoch_first;
		changed = true;
	}
	if (is_earlier(other->pass_seen, wi->pass_seen)) {
		wi->pass_seen = other->pass_seen;
		changed = true;
	}
	changed |= wi->is_unmarked && !other->is_unmarked;
	wi->is_unmarked &= other->is_unmarked;
	changed |= other->was_alive && !wi->was_alive;
	wi->was_alive |= other->was_alive;
	if (wi->ctrl_polls == 0 && other->ctrl_polls > 0) {
		wi->ctrl_lists = other->ctrl_lists;
		wi->ctrl_since = other->ctrl_since;
		wi->ctrl_polls = other->ctrl_polls;
		wi->ctrl_epoch = other->ctrl_epoch;
		changed = true;
	}
	changed |= refuser_merge(wi, other);
	wi->changed = wall_latest(wi->changed, other->changed);
	return changed;
}

static bool request_merge(struct history_request *ours, const struct history_request *other)
{
	bool changed = (other->is_accepted && !ours->is_accepted) || (other->was_unlisted && !ours->was_unlisted) ||
		other->answered.ms > ours->answered.ms || other->dismissed.ms > ours->dismissed.ms;

	ours->is_accepted |= other->is_accepted;
	ours->was_unlisted |= other->was_unlisted;
	ours->dismissed = wall_latest(ours->dismissed, other->dismissed);
	ours->answered = wall_latest(ours->answered, other->answered);
	return changed;
}

bool history_merge(struct deletion_history *wi, const struct deletion_history *other)
{
	bool changed = head_merge(wi, other);

	changed |= request_merge(&wi->request, &other->request);
	changed |= replicas_merge(wi, other);
	changed |= attempts_merge(wi, other);
	return changed;
}
