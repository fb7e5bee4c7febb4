/* SPDX-License-Identifier: Apache-2.0 */
/* The texts of replica lists, log dirs and throttles in the form. */
#include "view/plans/plan_input.h"

#include <string.h>

#include "base/mem.h"
#include "view/text/disk_text.h"

static const char separators[] = ", []", digits[] = "0123456789";

static const struct disks *disks_of(const struct cluster *cl, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return br ? br->disks : NULL;
}

const char *plan_dirs_text(
	const struct cluster *cl, const struct plan_entry *entry, struct arena *ar)
{
	struct strbuf sb;

	if (!entry->dirs)
		return "any";
	strbuf_init(&sb);
	for (size_t i = 0; i < entry->n_replicas; i++) {
		const struct disks *ds = disks_of(cl, entry->replicas[i]);
		const char *path = entry->dirs[i];
		size_t at;

		if (path)
			strbuf_printf(&sb, "%s%d:%s", sb.len ? " " : "", entry->replicas[i],
				disks_dir_find(ds, path, &at) ? disk_dir_label(ds, at, ar) : path);
	}
	return strbuf_to_arena(&sb, ar);
}

/* ---- reading ---- */

static bool find_entry(
	struct plan_editor *ed, struct plan_key key, struct plan_entry *entry, struct err *err)
{
	if (plan_edit_entry(ed, key, ed->ar, entry))
		return true;
	err_set(err, ERR_NOT_FOUND, "The partition no longer exists. Press Esc.");
	return false;
}

bool plan_input_replicas(
	struct plan_editor *ed, struct plan_key key, const char *text, struct err *err)
{
	int32_t ids[REPLICAS_MAX];
	struct plan_entry entry;
	uint16_t n = 0;

	while (*(text += strspn(text, separators)) && n < REPLICAS_MAX) {
		size_t length = strcspn(text, separators);

		ids[n] = str_number(text, length);
		if (ids[n++] < 0)
			return err_set(err, ERR_USAGE,
				"\"%.*s\" is not a broker id. Type ids with commas: 1,2,3",
				(int)length, text);
		text += length;
	}
	if (n == 0)
		return err_set(err, ERR_USAGE, "Type at least one broker id.");
	if (!find_entry(ed, key, &entry, err))
		return false;
	plan_edit_replicas(ed, key, ids, n);
	return true;
}

static bool starts_dir(const char *text)
{
	size_t n = strspn(text, digits);

	return n > 0 && (text[n] == ':' || text[n] == '\0');
}

/* A path may have blanks, so it ends only where the next "ID:" begins. */
static size_t dir_length(const char *text)
{
	for (size_t n = 0;; n++) {
		size_t gap = strspn(text + n, ", ");

		if (!text[n + gap] || (gap > 0 && starts_dir(text + n + gap)))
			return n;
	}
}

static const char *path_of(const struct disks *ds, const char *name, struct arena *ar)
{
	for (size_t i = 0; ds && i < ds->n_dirs; i++)
		if (str_same(disk_dir_label(ds, i, ar), name))
			return ds->dirs[i].path;
	return str_same(name, "any") ? NULL : name;
}

const char *plan_input_path(const struct cluster *cl, const char *text, struct arena *ar)
{
	size_t colon = strcspn(text, ":");
	int32_t id = str_number(text, colon);
	const char *path;

	if (!text[colon] || id < 0)
		return text;
	path = path_of(disks_of(cl, id), text + colon + 1, ar);
	return path ? arena_printf(ar, "%d:%s", id, path) : text;
}

static bool read_dir(struct plan_editor *ed, const struct plan_entry *entry, const char *word,
	const char **dirs, struct err *err)
{
	size_t colon = strcspn(word, ":"), i = 0;
	int32_t id = str_number(word, colon);

	if (!word[colon] || !word[colon + 1] || id < 0)
		return err_set(err, ERR_USAGE, "Type BROKER:DIR for one or more replicas, or any.");
	while (i < entry->n_replicas && entry->replicas[i] != id)
		i++;
	if (i == entry->n_replicas)
		return err_set(err, ERR_USAGE, "Broker %d is not in the new replica list.", id);
	if (dirs[i])
		return err_set(err, ERR_USAGE, "Name only one log dir for broker %d.", id);
	dirs[i] = path_of(disks_of(ed->cl, id), word + colon + 1, ed->ar);
	if (dirs[i] && dirs[i][0] != '/')
		return err_set(err, ERR_USAGE, "Broker %d has not reported a log dir \"%s\".", id,
			dirs[i]);
	return true;
}

bool plan_input_dirs(struct plan_editor *ed, struct plan_key key, const char *text, struct err *err)
{
	struct plan_entry entry;
	const char **dirs;

	if (!find_entry(ed, key, &entry, err))
		return false;
	dirs = arena_alloc(ed->ar, (entry.n_replicas + 1) * sizeof(*dirs));
	while (*(text += strspn(text, ", "))) {
		const char *word = arena_strndup(ed->ar, text, dir_length(text));

		if (!str_same(word, "any") && !read_dir(ed, &entry, word, dirs, err))
			return false;
		text += strlen(word);
	}
	entry.dirs = dirs;
	plan_edit_set(ed, &entry);
	return true;
}

bool plan_input_throttle(struct plan_settings *settings, const char *text, struct err *err)
{
	bool has_unit = text[strspn(text, "0123456789. ")] != '\0';
	int64_t rate = 0;
	dur_ms time = 0;
	bool is_valid =
		has_unit && (units_parse_dur(text, &time) || units_parse_bytes(text, &rate));

	if (!str_same(text, "none") && (!is_valid || (rate <= 0 && time <= 0)))
		return err_set(err, ERR_USAGE,
			"Type a rate with a unit (50MiB/s), a time (4h, 90m), or none.");
	settings->throttle = rate;
	settings->within = time;
	return true;
}

/* ---- completing ---- */

/* True if one of the words before `end` begins with this broker. */
static bool is_named(const char *text, size_t end, int32_t broker)
{
	for (size_t at = 0; at < end; at += strcspn(text + at, ", =") + 1)
		if (str_number(text + at, strspn(text + at, digits)) == broker)
			return true;
	return false;
}

static void offer(struct completions *out, const char *text, const char *word)
{
	if (str_starts(word, text + out->start))
		out->v[out->n++] = word;
}

struct completions plan_complete(const struct cluster *cl, enum plan_input input,
	const struct plan_entry *entry, const char *text, struct arena *ar)
{
	struct completions out = { .start = input == INPUT_PATH ? 0 : strlen(text) };
	size_t most = cl->n_brokers + 1;

	while (out.start > 0 && !strchr(", =", text[out.start - 1]))
		out.start--;
	for (size_t i = 0; i < cl->n_brokers; i++)
		most += cl->brokers[i]->disks ? cl->brokers[i]->disks->n_dirs : 0;
	out.v = arena_alloc(ar, most * sizeof(*out.v));
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (is_named(text, out.start, br->id))
			continue;
		if (input == INPUT_BROKERS || (input == INPUT_TARGETS && br->up))
			offer(&out, text, arena_printf(ar, "%d", br->id));
		for (size_t k = 0; br->disks && k < br->disks->n_dirs; k++) {
			const struct disk_dir *dir = &br->disks->dirs[k];

			if (input == INPUT_PATH)
				offer(&out, text, arena_printf(ar, "%d:%s", br->id, dir->path));
			if (input == INPUT_DIRS && !dir->error &&
				ids_has(entry->replicas, entry->n_replicas, br->id))
				offer(&out, text,
					arena_printf(ar, "%d:%s", br->id,
						disk_dir_label(br->disks, k, ar)));
		}
	}
	return out;
}
