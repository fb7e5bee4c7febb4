/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What was seen of deletions, from one run of the program to the next. A failure does no harm to anything else: it is said once, and tried again
 * every minute.
 */
#include <string.h>

#include "session_parts.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/request.h"
#include "core/cluster/health.h"
#include "core/strays/strays.h"
#include "io/clock.h"
#include "io/files/memory.h"

enum { EVERY_MS = 3000, AFTER_FAILURE_MS = 60000, LOOK_MS = 50 /* whether a write is over */ };

static void say(struct session *ss, const char *what, const struct err *err)
{
	log_put(LOG_WARN, "memory", "%s: %s", what, err->text);
	str_printf(ss->message, sizeof(ss->message), "%s: %s", what, err->text);
}

static void remember(void *ctx, struct deletion_history *wi)
{
	struct session *ss = ctx;

	model_remember(ss->model, wi);
}

/* The count changes when a move leaves a stray folder. */
static uint64_t count_away(const struct cluster *cl)
{
	uint64_t n = topic_count(&cl->totals, PT_UNDER);

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += cl->brokers[i]->up ? 0 : cl->brokers[i]->replicas;
	return behaviour_of(cl)->deletes_at_once ? n : 0;
}

static void read_now(struct session *ss)
{
	struct keeper *ke = &ss->live.keeper;
	struct err err = { 0 };

	ke->topics_gen = model_cluster(ss->model)->topics_gen;
	ke->n_away = count_away(model_cluster(ss->model));
	if (memory_read(ke->memory, remember, ss, &err)) {
		model_requests_settle(ss->model);
		return;
	}
	ke->is_unread = true;
	if (err.code == ERR_FORMAT) {
		say(ss, "The saved history of deletions is damaged", &err);
	} else {
		say(ss, "Can't save the history of deletions", &err);
		memory_close(&ke->memory);
	}
}

/* The cluster is known: what was kept of it. */
static void begin(struct session *ss, const char *cluster_id)
{
	struct keeper *ke = &ss->live.keeper;
	struct err err = { 0 };

	memory_close(&ke->memory);
	mem_free(&ke->cluster_id);
	ke->cluster_id = mem_strdup(cluster_id);
	ke->is_due = ke->is_writing = ke->has_failed = ke->is_unread = false;
	ke->memory = (behaviour_of(model_cluster(ss->model))->has_znodes ? memory_open : memory_open_requests)(cluster_id, &err);
	if (ke->memory == NULL)
		say(ss, "Can't save the history of deletions", &err);
	else
		read_now(ss);
}

static bool is_dirty(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_histories; i++)
		if (cl->histories[i]->is_dirty)
			return true;
	return false;
}

static void write_now(struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);
	struct keeper *ke = &ss->live.keeper;

	memory_write(ke->memory, (const struct deletion_history *const *)cl->histories, cl->n_histories);
	model_histories_kept(ss->model);
	ke->is_due = false;
	ke->is_writing = true;
	ke->next = (mono_ms){ clock_mono().ms + EVERY_MS };
}

/* How a write ended. */
static void hear(struct session *ss)
{
	struct keeper *ke = &ss->live.keeper;
	struct err err = { 0 };

	if (!ke->is_writing || memory_is_busy(ke->memory))
		return;
	ke->is_writing = false;
	if (memory_written(ke->memory, &err)) {
		ke->has_failed = false;
		return;
	}
	if (!ke->has_failed)
		say(ss, "Can't save the history of deletions; kafops retries every minute", &err);
	ke->has_failed = ke->is_due = true;
	ke->next = (mono_ms){ clock_mono().ms + AFTER_FAILURE_MS };
}

void keeper_turn(struct session *ss)
{
	const struct cluster *cl = model_cluster(ss->model);
	struct keeper *ke = &ss->live.keeper;

	if (!ke->is_on)
		return;
	if (cl->cluster_id != NULL && fact_is_confirmed(cl, &cl->cluster_id_fact) &&
	    (ke->cluster_id == NULL || strcmp(ke->cluster_id, cl->cluster_id) != 0))
		begin(ss, cl->cluster_id);
	/* Another kafops on this host saves its request before the topic leaves Metadata. */
	if (ke->memory != NULL && !behaviour_of(cl)->has_znodes && (ke->topics_gen != cl->topics_gen || ke->n_away != count_away(cl)))
		read_now(ss);
	if (ke->memory == NULL || ke->only_reads)
		return;
	hear(ss);
	if (!ke->is_due && (model_changes(ss->model).bits & CHG_DELETIONS))
		ke->is_due = is_dirty(cl);
	if (ke->is_due && !ke->is_writing && clock_mono().ms >= ke->next.ms)
		write_now(ss);
}

static void write_and_wait(struct session *ss)
{
	struct keeper *ke = &ss->live.keeper;

	if (ke->memory == NULL)
		return;
	memory_wait(ke->memory);
	write_now(ss);
	memory_wait(ke->memory);
}

void session_note_deletion(struct session *ss, const struct request *rq)
{
	if (behaviour_of(model_cluster(ss->model))->has_znodes)
		return;
	for (size_t i = 0; i < rq->n; i++)
		model_request_deletion(ss->model, rq->items[i].topic, rq->id, clock_wall());
	write_and_wait(ss);
}

void session_note_moves(struct session *ss, const struct request *rq)
{
	const struct cluster *cl = model_cluster(ss->model);
	struct keeper *ke = &ss->live.keeper;

	if (!strays_are_possible(cl))
		return;
	ke->is_on = true; /* kafops reassign needs the file only now */
	keeper_turn(ss);
	if (ke->memory != NULL)
		read_now(ss); /* another kafops may have dismissed earlier strays */
	for (const struct command_item *it = rq->items; it < rq->items + rq->n; it++)
		model_request_move(ss->model, it->topic, it->partition, &it->target, rq->id, clock_wall());
	if (is_dirty(cl))
		write_and_wait(ss);
}

void session_dismiss_strays(struct session *ss, const char *topic, uint64_t request_id)
{
	model_dismiss_strays(ss->model, topic, request_id, clock_wall());
}

bool session_lacks_deletions(const struct session *ss)
{
	return ss->live.keeper.is_unread;
}

bool session_save_deletions(struct session *ss, struct err *err)
{
	struct keeper *ke = &ss->live.keeper;

	if (ke->memory == NULL)
		return err_set(err, ERR_IO, "kafops can't use its file of deletions");
	write_and_wait(ss);
	ke->is_writing = false;
	ke->is_due = !memory_written(ke->memory, err);
	return !ke->is_due;
}

dur_ms keeper_wait(const struct session *ss)
{
	const struct keeper *ke = &ss->live.keeper;

	if (ke->memory == NULL || !(ke->is_due || ke->is_writing))
		return -1;
	return ke->is_writing ? LOOK_MS : dur_longer(mono_since(ke->next, clock_mono()), 0);
}

void keeper_end(struct session *ss)
{
	struct keeper *ke = &ss->live.keeper;

	if (ke->memory != NULL && !ke->only_reads) {
		memory_wait(ke->memory);
		if (is_dirty(model_cluster(ss->model)) || ke->is_due)
			write_now(ss);
	}
	memory_close(&ke->memory);
	mem_free(&ke->cluster_id);
}
