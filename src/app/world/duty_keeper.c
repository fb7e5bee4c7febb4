/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the ledger from the journal, derives the duties, and declares what verifies them. */
#include "app/world/duty_keeper.h"

#include "app/audit.h"
#include "app/session/session.h"
#include "base/hash.h"
#include "base/log.h"
#include "core/traffic/traffic.h"
#include "io/files/journal.h"

enum { UPDATE_MS = 1000, LOADING_MS = 20, RETRY_MS = 60000 };

struct duty_keeper {
	const struct world *world;
	struct audit *journal; /* NULL in a replay, and without a state folder */
	struct duties duties;
	mono_ms updated; /* {0}: an update is due */
	mono_ms retry;   /* of notes that couldn't be written */
	wall_ms groups_read;
	bool was_read; /* the cluster, in the last update */
};

struct duty_keeper *duty_keeper_new(const struct world *world)
{
	struct duty_keeper keeper = { .world = world };

	if (!world->op.gate_options.no_journal) {
		keeper.journal = audit_new_ledger();
		keeper.duties.is_loading = true;
		audit_load(keeper.journal);
	}
	return mem_dup(&keeper, sizeof(keeper));
}

void duty_keeper_free(struct duty_keeper **pp)
{
	if (!*pp)
		return;
	session_withdraw((*pp)->world->ss, *pp);
	duties_fini(&(*pp)->duties);
	audit_free(&(*pp)->journal);
	mem_free(pp);
}

const struct duties *duty_keeper_duties(const struct duty_keeper *keeper)
{
	return &keeper->duties;
}

static bool write_notes(const struct duty_keeper *keeper, struct debt_list debts,
	enum duty_state state, struct err *err)
{
	const struct operate *op = &keeper->world->op;

	for (size_t from = 0, n; from < debts.n; from += n) {
		const struct debt *v = &debts.v[from];

		n = 1;
		while (from + n < debts.n && n < RECORD_PART_MAX && v[n].id == v->id)
			n++;
		struct record note = debts_note(v, n, state, keeper->duties.ar);

		note.at = session_now(op->ss);
		note.who = op->who;
		note.mode = op->po->operate ? "operate" : "read-only";
		if (!journal_write(audit_state(keeper->journal).path, &note, err))
			return false;
	}
	return true;
}

bool duty_keeper_dismiss(struct duty_keeper *keeper, const struct duty *duty, struct err *err)
{
	keeper->updated.ms = 0;
	return write_notes(keeper, duty->debts, DUTY_DISMISSED, err);
}

static void note_news(struct duty_keeper *keeper)
{
	struct err err = { 0 };

	if (keeper->updated.ms < keeper->retry.ms)
		return;
	if (write_notes(keeper, keeper->duties.done, DUTY_DONE, &err) &&
		write_notes(keeper, keeper->duties.unjournaled, DUTY_OPEN, &err))
		return;
	log_put(LOG_WARN, "duties", "%s", err.text);
	keeper->retry.ms = keeper->updated.ms + RETRY_MS;
}

static const char *gap_of(const struct audit_state *read, struct arena *ar)
{
	if (read->error)
		return arena_printf(ar, "Duties may be missing: %s.", read->error);
	if (read->n_bad_all == 0)
		return NULL;
	return arena_printf(ar, "Duties may be missing, because the journal has %s.",
		str_counted(ar, read->n_bad_all, "unreadable line"));
}

/* A profile names the cluster even if it can't be reached. */
static void derive(struct duty_keeper *keeper)
{
	const struct world_facts *facts = &keeper->world->facts;
	struct session *ss = keeper->world->ss;
	struct need_list needs = { 0 };

	duties_fini(&keeper->duties);
	audit_refresh(keeper->journal);
	struct audit_state read = audit_state(keeper->journal);
	struct duty_facts fa = { .ledger = read.ledger,
		.runs = facts->runs,
		.cl = facts->cl,
		.cluster_id = facts->cl->cluster_id,
		.groups_read = keeper->groups_read,
		.now = session_now(ss),
		.mono = session_mono(ss) };

	if (!fa.cluster_id)
		fa.cluster_id = facts->policy->expected_cluster_id;
	if (!fa.cluster_id)
		return;
	keeper->duties = duties_derive(&fa);
	keeper->duties.gap = gap_of(&read, keeper->duties.ar);
	if (keeper->duties.gap)
		keeper->duties.digest = hash_text(keeper->duties.digest, keeper->duties.gap);
	duties_add_needs(&keeper->duties, &needs);
	session_declare(ss, keeper, &needs);
	note_news(keeper);
}

bool duty_keeper_update(struct duty_keeper *keeper, bool is_urgent)
{
	const struct traffic *tr = keeper->world->facts.cl->traffic;
	mono_ms now = session_mono(keeper->world->ss);
	bool is_read = cluster_was_read(keeper->world->facts.cl);
	uint64_t digest = keeper->duties.digest;

	if (tr->round == tr->n_rounds && !tr->skips_groups)
		keeper->groups_read = tr->begun;
	if (!keeper->journal || audit_is_loading(keeper->journal))
		return false;
	is_urgent |= is_read != keeper->was_read;
	keeper->was_read = is_read;
	if (!is_urgent && keeper->updated.ms && mono_since(now, keeper->updated) < UPDATE_MS)
		return false;
	keeper->updated = now;
	derive(keeper);
	return keeper->duties.digest != digest;
}

dur_ms duty_keeper_wait(const struct duty_keeper *keeper)
{
	if (!keeper->journal || keeper->updated.ms)
		return -1;
	return keeper->duties.is_loading ? LOADING_MS : 0;
}
