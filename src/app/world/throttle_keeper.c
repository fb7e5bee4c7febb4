/* SPDX-License-Identifier: Apache-2.0 */
/* Notes leftover throttles as the cluster changes, and merges the notes with their file. */
#include "app/world/throttle_keeper.h"

#include <fcntl.h>
#include <unistd.h>

#include "app/session/session.h"
#include "base/log.h"
#include "core/change/change.h"
#include "core/pattern/policy.h"
#include "core/problems/problems.h"
#include "core/run/aftermath.h"
#include "core/throttles/throttle_notes.h"
#include "io/files/statefile.h"
#include "io/files/teamfile.h"

enum {
	FORMAT = 1,
	LOCK_MS = 200,
	MINUTE_MS = 60 * 1000,
	/* Meanwhile a tool may have set the throttle again. A daily job still finds its note. */
	UNSEEN_MS = 26 * 60 * MINUTE_MS
};

struct throttle_keeper {
	const struct world *world;
	struct throttle_notes *notes;
	struct throttles_memo memo; /* if the world has no problems, which have their own */
	bool has_loaded;
	uint64_t ended_change; /* the journal id of the last change that was followed to its end */
	uint64_t facts_gen, structure_gen, runs_version; /* of the last review */
};

struct throttle_keeper *throttle_keeper_new(const struct world *world)
{
	struct throttle_keeper *keeper = mem_zalloc(sizeof(*keeper));

	keeper->world = world;
	keeper->notes = throttle_notes_new();
	return keeper;
}

void throttle_keeper_free(struct throttle_keeper **pp)
{
	if (!*pp)
		return;
	throttle_notes_free(&(*pp)->notes);
	throttles_fini(&(*pp)->memo.th);
	mem_free(pp);
}

const struct throttle_notes *throttle_keeper_notes(const struct throttle_keeper *keeper)
{
	return keeper->notes;
}

/* ---- the file ---- */

static bool find_path(const struct throttle_keeper *keeper, char path[PATH_MAX])
{
	const char *cluster_id = keeper->world->facts.cl->cluster_id;
	char stem[PATH_MAX - sizeof(".throttles.json.lock")];

	if (!cluster_id || session_replay(keeper->world->ss).is_replay)
		return false;
	if (!statefile_path(stem, sizeof(stem), "memory", cluster_id, NULL))
		return false;
	str_printf(path, PATH_MAX, "%s.throttles.json", stem);
	return true;
}

/* A missing or damaged file has no notes, which only delays a removal. NULL: its format is newer.
 */
static json_t *read_notes(const char *path)
{
	json_t *file = NULL;
	SCOPED_STRBUF(text);

	if (teamfile_read_whole(path, JSON_INPUT_MAX_BYTES, &text, NULL))
		file = json_read_object(text.s, text.len, NULL);
	json_t *stored = json_object_get(file, "throttles");

	if (json_integer_value(json_object_get(file, "version")) > FORMAT)
		stored = NULL;
	else if (json_is_object(stored))
		json_incref(stored);
	else
		stored = json_object();
	json_decref(file);
	return stored;
}

static void merge(struct throttle_keeper *keeper, json_t *stored)
{
	const struct world *world = keeper->world;
	dur_ms limit = (dur_ms)world->facts.policy->leftover_minutes * MINUTE_MS;

	throttle_notes_merge(keeper->notes, stored, limit + UNSEEN_MS, session_now(world->ss));
}

static void load(struct throttle_keeper *keeper)
{
	char path[PATH_MAX];

	if (!find_path(keeper, path))
		return;
	json_t *stored = read_notes(path);

	if (stored)
		merge(keeper, stored);
	json_decref(stored);
	keeper->has_loaded = true;
}

static bool rewrite(struct throttle_keeper *keeper, const char *path, struct err *err)
{
	json_t *stored = read_notes(path);
	SCOPED_STRBUF(text);

	if (!stored)
		return err_set(err, ERR_FORMAT, "%s has the format of a later kafops", path);
	json_t *file = json_object();

	merge(keeper, stored);
	json_put(file, "version", json_integer(FORMAT));
	json_put(file, "throttles", stored);
	json_write(&text, file);
	strbuf_putc(&text, '\n');
	json_decref(file);
	return statefile_save(path, &text, err);
}

static bool save(struct throttle_keeper *keeper, const char *path, struct err *err)
{
	char lock[PATH_MAX];

	if (!statefile_make_parents(path, err))
		return false;
	str_printf(lock, sizeof(lock), "%s.lock", path);
	int fd = open(lock, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);

	if (fd < 0)
		return statefile_fail(lock, err);
	bool is_saved = false;

	if (statefile_lock(fd, LOCK_EX, LOCK_MS))
		is_saved = rewrite(keeper, path, err);
	else
		statefile_fail(lock, err);
	close(fd);
	return is_saved;
}

static void save_news(struct throttle_keeper *keeper)
{
	struct err err = { 0 };
	char path[PATH_MAX];

	if (!throttle_notes_have_news(keeper->notes) || !find_path(keeper, path))
		return;
	if (!save(keeper, path, &err))
		log_put(LOG_INFO, "throttles", "can't note the leftover throttles: %s", err.text);
}

/* ---- updates ---- */

static bool is_review_due(const struct throttle_keeper *keeper)
{
	const struct world_facts *facts = &keeper->world->facts;

	if (keeper->world->changed & WORLD_GATE)
		return true;
	return keeper->facts_gen != facts->cl->facts_gen ||
		keeper->structure_gen != facts->cl->structure_gen ||
		keeper->runs_version != facts->versions.runs;
}

void throttle_keeper_update(struct throttle_keeper *keeper)
{
	const struct world_facts *facts = &keeper->world->facts;
	const struct cluster *cl = facts->cl;
	wall_ms now = session_now(keeper->world->ss);
	const struct throttles *all;

	if (behaviour_of(cl)->knows_times || !is_review_due(keeper))
		return;
	keeper->facts_gen = cl->facts_gen;
	keeper->structure_gen = cl->structure_gen;
	keeper->runs_version = facts->versions.runs;
	if (!keeper->has_loaded)
		load(keeper);
	if (facts->problems)
		all = problems_throttles_of(facts->problems, cl);
	else
		all = throttles_memo_of(&keeper->memo, cl);
	throttle_notes_review(keeper->notes, cl, all);
	for (size_t i = 0; i < all->n; i++) {
		const struct throttle *to = &all->v[i];

		if (to->use == THROTTLE_LEFT)
			throttle_notes_add(keeper->notes, cl, to,
				run_list_throttle_left_at(facts->runs, to), now);
	}
	save_news(keeper);
}

static bool is_throttle(const char *setting)
{
	for (int i = 0; i < THROTTLE_SETTINGS; i++)
		if (str_same(setting, throttle_setting_names[i]))
			return true;
	return false;
}

void throttle_keeper_follow_gate(struct throttle_keeper *keeper)
{
	const struct world *world = keeper->world;
	const struct change *cg = world->op.change;

	if (!cg || !cg->cm || cg->id == keeper->ended_change)
		return;
	if (behaviour_of(world->facts.cl)->knows_times)
		return;
	for (size_t i = 0; i < cg->cm->n_items; i++) {
		const struct command_item *it = &cg->cm->items[i];

		if (it->state == ITEM_DONE && is_throttle(it->setting))
			throttle_notes_forget(keeper->notes, it->topic, it->broker, it->setting,
				session_now(world->ss));
	}
	if (!change_running(cg))
		keeper->ended_change = cg->id;
	save_news(keeper);
}
