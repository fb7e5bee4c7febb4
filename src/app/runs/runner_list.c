/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the list of runs, with the options that lead to them, and shows the model the open ones. */
#include "runner_parts.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/hash.h"
#include "io/files/userfile.h"

/* Links stay, because a path such as /etc/kafka/current should keep its meaning. */
static const char *absolute(const char *given, struct arena *ar)
{
	char path[USERFILE_PATH_MAX], folder[PATH_MAX];

	if (!userfile_path(given, path, NULL))
		return given;
	if (path[0] == '/' || getcwd(folder, sizeof(folder)) == NULL)
		return arena_strdup(ar, path);
	return arena_printf(ar, "%s/%s", folder, path);
}

/* What the profile has set needs no option. */
static void put_option(
	struct strbuf *out, const struct options *opt, enum option_id id, struct arena *ar)
{
	const char *value = opt->value[id];

	if (value == NULL || opt->origin[id] == BY_FILE)
		return;
	if (id == OPT_CONFIG || id == OPT_COMMAND_CONFIG || id == OPT_RUNS_DIR ||
		id == OPT_ZK_TLS_CONFIG_FILE)
		value = absolute(value, ar);
	else if (id == OPT_ZK_AUTH && opt->zk_auth != NULL)
		value = arena_printf(ar, "%s:%s", opt->zk_auth_is_sasl ? "sasl" : "digest",
			absolute(opt->zk_auth, ar));
	strbuf_printf(out, " %s ", options_name(id));
	strbuf_put_shell(out, value);
}

struct run_options runner_options(const struct options *opt, struct arena *ar)
{
	SCOPED_STRBUF(cluster);
	SCOPED_STRBUF(folder);

	for (const enum option_id *id = options_of_connection; *id != OPTIONS_COUNT; id++)
		if (*id != OPT_CONFIG || opt->cluster != NULL)
			put_option(&cluster, opt, *id, ar);
	if (opt->from == FROM_BROKERS)
		put_option(&cluster, opt, OPT_FROM, ar);
	put_option(&folder, opt, OPT_RUNS_DIR, ar);
	return (struct run_options){ strbuf_to_arena(&cluster, ar), strbuf_to_arena(&folder, ar) };
}

static bool uses(const struct run *run, struct replica_name what)
{
	if (what.topic != NULL)
		return run_find(run, what.topic, what.partition) != NULL;
	for (size_t i = 0; i < run->n_rates; i++)
		if (run->rates[i].broker == what.broker && !run->rates[i].is_restored)
			return true;
	return false;
}

static const char *find_user(const void *ctx, struct replica_name what)
{
	const struct runner *rn = ctx;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (slot_is_open(rn->slots[i]) && uses(rn->slots[i]->run, what))
			return rn->slots[i]->id;
	return NULL;
}

static bool saw_replica(const void *ctx, struct replica_name what, const struct identity *topic)
{
	const struct runner *rn = ctx;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->run != NULL && run_saw_replica(rn->slots[i]->run, what, topic))
			return true;
	return false;
}

static void update_model(struct runner *rn)
{
	uint64_t hash = 0;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->run != NULL)
			hash += hash_text(
				HASH_START + slot_is_open(rn->slots[i]), rn->slots[i]->id);
	if (hash != rn->open_runs)
		model_set_runs(session_model(rn->op->ss),
			hash ? (struct run_lookup){ find_user, rn, saw_replica }
			     : (struct run_lookup){ 0 });
	rn->open_runs = hash;
}

/* Open runs by their start, then unreadable files, then the others from the latest. */
static int64_t rank_of(const struct run *run)
{
	if (run == NULL)
		return INT64_MAX / 4;
	return run->ended_at.ms == 0 ? run->started_at.ms : INT64_MAX / 2 - run->ended_at.ms;
}

static int by_rank(const void *a, const void *b)
{
	const struct run_entry *x = a, *y = b;

	if (rank_of(x->run) == rank_of(y->run))
		return strcmp(x->id, y->id);
	return rank_of(x->run) < rank_of(y->run) ? -1 : 1;
}

static const char *text_of(const struct err *err)
{
	return err->code != ERR_NONE ? err->text : NULL;
}

const char *slot_argument(const struct runner *rn, const struct run_slot *slot)
{
	char usual[PATH_MAX];

	str_printf(usual, sizeof(usual), "%s/%s.json", rn->folder, slot->id);
	return !rn->has_left_folder && str_same(slot->path, usual) ? slot->id : slot->path;
}

static struct run_entry entry_of(const struct runner *rn, const struct run_slot *slot)
{
	struct run_entry entry = {
		.id = slot->id,
		.path = slot->path,
		.argument = slot_argument(rn, slot),
		.report_path = slot->report_path,
		.run = slot->run,
		.is_withdrawn = slot->refusal.code == ERR_TIMEOUT && !slot->is_only_saved,
		.is_only_saved = slot->refusal.code == ERR_TIMEOUT && slot->is_only_saved,
		.is_taken_over = slot->reason == HOLD_TO_TAKE_OVER,
		.awaits_effect = slot->wait.state != WAIT_NONE,
		.status = slot->driver != NULL ? driver_status(slot->driver) : NULL,
		.posted = slot->posted_texts != NULL ? &slot->posted : NULL,
		.is_unseen = slot->is_unseen,
		.is_interrupted = slot->is_interrupted,
		.has_orders = slot->n_sent > 0 || slot->is_obeying,
		.refusal = text_of(&slot->refusal),
		.error = text_of(&slot->error),
	};

	if (slot->holder[0] != '\0') {
		bool is_ours = slot->lease != NULL || slot_is_launched(slot);

		entry.held = is_ours ? HELD_BY_US : HELD_BY_OTHER;
		entry.holder = slot->holder;
		entry.is_stalled = slot->is_stalled;
	}
	return entry;
}

const struct run_entry *runner_publish(struct runner *rn, const struct run_slot *wanted)
{
	struct run_list *list = &rn->list;

	update_model(rn);
	list->n = list->n_older = 0;
	list->error = text_of(&rn->error);
	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->run != NULL || rn->slots[i]->error.code != ERR_NONE)
			*array_push(list->v, list->n, rn->cap_list) = entry_of(rn, rn->slots[i]);
		else
			list->n_older += rn->slots[i]->has_ended;
	if (list->n > 1)
		qsort(list->v, list->n, sizeof(*list->v), by_rank);
	for (size_t i = 0; wanted != NULL && i < list->n; i++)
		if (list->v[i].id == wanted->id)
			return &list->v[i];
	return NULL;
}
