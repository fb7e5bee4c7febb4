/* SPDX-License-Identifier: Apache-2.0 */
/* The texts of replica lists, log dirs and throttles in the form. */
#include "view/plans/plan_input.h"

#include <string.h>

#include "base/mem.h"
#include "base/oddchar.h"
#include "base/typed.h"
#include "core/reassign/plan_cell.h"
#include "view/text/disk_text.h"

static const char separators[] = ", []", digits[] = "0123456789";

const char *plan_input_pacing(const char *text)
{
	text = oddchar_skip_blanks(text);
	return *text && !typed_is(text, SIZE_MAX, "none") ? text : NULL;
}

const char *plan_size_text(char out[UNITS_TEXT_MAX], int64_t bytes)
{
	static const char *const units[] = { "B", "kB", "MB", "GB", "TB", NULL };
	const char *const *unit = units;
	int64_t rounded = 0;

	if (units_parse_bytes(units_bytes(out, bytes), &rounded) && rounded == bytes)
		return out;
	for (; bytes % 1000 == 0 && unit[1]; unit++)
		bytes /= 1000;
	str_printf(out, UNITS_TEXT_MAX, "%lld %s", (long long)bytes, *unit);
	return out;
}

const char *plan_dir_label(
	const struct cluster *cl, int32_t broker, const char *path, struct arena *ar)
{
	const struct disks *ds = plan_disks_of(cl, broker);
	const struct disk_dir *dir = ds ? disks_dir(ds, path) : NULL;

	return dir ? disk_dir_label(ds, (size_t)(dir - ds->dirs), ar) : path;
}

const char *plan_dir_cut(
	const struct view *view, int32_t broker, const char *path, size_t columns, struct arena *ar)
{
	const char *label = plan_dir_label(view->cl, broker, path, ar);

	return disk_label_cut(plan_disks_of(view->cl, broker), label, columns, view->is_ascii, ar);
}

const char *plan_dirs_text(
	const struct cluster *cl, const struct plan_entry *entry, struct arena *ar)
{
	SCOPED_STRBUF(sb);

	if (!entry->dirs)
		return "any";
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (entry->dirs[i])
			strbuf_printf(&sb, "%s%d:%s", sb.len ? " " : "", entry->replicas[i],
				plan_dir_label(cl, entry->replicas[i], entry->dirs[i], ar));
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
		if (ids[n++] < 0) {
			err_set(err, ERR_USAGE,
				"\"%.*s\" is not a broker id. Type ids with commas: 1,2,3",
				(int)length, text);
			return oddchar_explain(text, err);
		}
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

static const char *path_of(const struct disks *ds, const char *typed, struct arena *ar)
{
	char *name = arena_strdup(ar, typed);

	str_tidy_path(name);
	for (size_t i = 0; ds && i < ds->n_dirs; i++)
		if (str_same(disk_dir_label(ds, i, ar), name))
			return ds->dirs[i].path;
	return typed_is(name, SIZE_MAX, "any") ? NULL : name;
}

/* True if "4:disk 2" is one log dir, and not "4:disk" and the start of "2:d1". */
static bool is_one_dir(struct plan_editor *ed, const char *text)
{
	size_t colon = strcspn(text, ":");
	const struct disks *ds = plan_disks_of(ed->cl, str_number(text, colon));
	const char *path = text[colon] ? path_of(ds, text + colon + 1, ed->ar) : NULL;

	return path && disks_dir(ds, path);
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
	dirs[i] = path_of(plan_disks_of(ed->cl, id), word + colon + 1, ed->ar);
	if (dirs[i] && dirs[i][0] != '/')
		return err_set(err, ERR_USAGE, "Broker %d has not reported a log dir \"%s\".", id,
			dirs[i]);
	return true;
}

/* A log dir alone is for the only replica that the entry adds or moves. */
static const char *with_broker(
	struct plan_editor *ed, const struct plan_entry *entry, const char *text)
{
	const char *whole = text;
	size_t n_changed = 0;

	for (size_t i = 0; i < entry->n_replicas; i++) {
		if (!plan_dir(entry, i) && ids_has(entry->from, entry->n_from, entry->replicas[i]))
			continue;
		whole = arena_printf(ed->ar, "%d:%s", entry->replicas[i], text);
		n_changed++;
	}
	return n_changed == 1 && is_one_dir(ed, whole) ? whole : text;
}

bool plan_input_dirs(struct plan_editor *ed, struct plan_key key, const char *text, struct err *err)
{
	struct plan_entry entry;
	const char **dirs;

	if (!find_entry(ed, key, &entry, err))
		return false;
	text = with_broker(ed, &entry, text);
	dirs = arena_alloc(ed->ar, (entry.n_replicas + 1) * sizeof(*dirs));
	while (*(text += strspn(text, ", "))) {
		const char *word =
			is_one_dir(ed, text) ? text : arena_strndup(ed->ar, text, dir_length(text));

		if (!typed_is(word, SIZE_MAX, "any") && !read_dir(ed, &entry, word, dirs, err))
			return oddchar_explain(word, err);
		text += strlen(word);
	}
	entry.dirs = dirs;
	plan_edit_set(ed, &entry);
	return true;
}

bool plan_input_avoided_dirs(
	struct goal *goal, const struct cluster *cl, const char *text, struct err *err)
{
	goal->excluded_dirs =
		arena_alloc(goal->ar, (strlen(text) / 2 + 1) * sizeof(*goal->excluded_dirs));
	while (*(text += strspn(text, ", "))) {
		const char *word = arena_strndup(goal->ar, text, dir_length(text));
		size_t colon = strcspn(word, ":");
		int32_t id = str_number(word, colon);
		const struct disks *ds = plan_disks_of(cl, id);

		if (!word[colon] || !word[colon + 1] || id < 0)
			return err_set(
				err, ERR_USAGE, "Type a broker, a colon and a log dir: 3:d1");
		const char *path = path_of(ds, word + colon + 1, goal->ar);

		if (!ds || !path || !disks_dir(ds, path))
			return err_set(err, ERR_USAGE,
				"Broker %d has not reported a log dir \"%s\".", id,
				word + colon + 1);
		goal->excluded_dirs[goal->n_excluded_dirs++] =
			(struct goal_dir){ .broker = id, .path = arena_strdup(goal->ar, path) };
		text += strlen(word);
	}
	return true;
}

/* Returns what follows the number, and the blanks around it. */
static const char *unit_of(const char *text)
{
	text = oddchar_skip_blanks(text);
	return oddchar_skip_blanks(text + strspn(text, "0123456789."));
}

bool plan_input_rate(const char *text, int64_t *rate, struct err *err)
{
	const char *unit = unit_of(text);
	/* The other prompt for a throttle takes times, so "90m" may well be one. */
	bool may_be_time = *unit == 'm' && !*oddchar_skip_blanks(unit + 1);

	*rate = 0;
	if (typed_is(text, SIZE_MAX, "none") ||
		(*unit && !may_be_time && units_parse_bytes(text, rate) && *rate > 0))
		return true;
	err_set(err, ERR_USAGE, "Type a rate with a unit (50MiB/s), or none.");
	return oddchar_explain(text, err);
}

bool plan_input_throttle(struct plan_settings *settings, const char *text, struct err *err)
{
	enum { SECOND_MS = 1000, YEAR_SECONDS = 365 * 86400 }; /* the limits of --within */
	const char *number = oddchar_skip_blanks(text);
	int length = (int)strspn(number, "0123456789.");
	int64_t rate = 0;
	dur_ms time = 0;
	bool is_rate = plan_input_rate(text, &rate, NULL);
	bool is_time = !is_rate && *unit_of(text) && units_parse_dur(text, &time) && time > 0;

	if (is_time && units_parse_bytes(text, &rate))
		return err_set(err, ERR_USAGE, "Type %.*smin for a time, or %.*sMiB/s for a rate.",
			length, number, length, number);
	if (is_time && (time < SECOND_MS || time / SECOND_MS > YEAR_SECONDS))
		return err_set(err, ERR_USAGE, "Type a time between 1s and 365d.");
	if (!is_time && !is_rate) {
		err_set(err, ERR_USAGE,
			"Type a rate with a unit (50MiB/s), a time (4h, 90min), or none.");
		return oddchar_explain(text, err);
	}
	settings->throttle = rate;
	settings->within = time;
	return true;
}

/* ---- finding brokers ---- */

/* A whole id finds no other broker, although 1 begins 10. */
static bool has_word(const struct cluster *cl, int32_t id, const char *word)
{
	const struct broker *br = cluster_broker_find(cl, id);
	int32_t number = str_number(word, strlen(word));
	char id_text[UNITS_TEXT_MAX];

	if (number >= 0 && cluster_broker_find(cl, number))
		return id == number;
	str_printf(id_text, sizeof(id_text), "%d", id);
	if (number >= 0)
		return str_starts(id_text, word);
	if (plan_rack(br) && str_casefind(plan_rack(br), word))
		return true;
	const struct endpoint *address =
		br && br->has_info ? broker_main_endpoint(&br->info) : NULL;

	return address && address->host && str_casefind(address->host, word);
}

bool plan_broker_matches(const struct cluster *cl, int32_t id, const char *typed)
{
	char *copy = mem_strdup(typed), *words = copy;
	bool has_only_ids = typed[strspn(typed, "0123456789, ")] == '\0';
	bool matches = true;

	while (words && matches) {
		char *alternatives = strsep(&words, has_only_ids ? "" : " ");

		matches = alternatives[strspn(alternatives, ", ")] == '\0';
		while (alternatives && !matches) {
			const char *word = strsep(&alternatives, ", ");

			matches = *word && has_word(cl, id, word);
		}
	}
	mem_free(&copy);
	return matches;
}

/* ---- completing ---- */

/* True if one of the words before `end` begins with this broker. */
static bool is_named(const char *text, size_t end, int32_t broker, bool needs_colon)
{
	for (size_t at = 0; at < end; at += strcspn(text + at, ", =") + 1) {
		size_t n = strspn(text + at, digits);

		if (str_number(text + at, n) == broker && (!needs_colon || text[at + n] == ':'))
			return true;
	}
	return false;
}

static void offer(struct completions *out, const char *text, const char *word)
{
	if (str_starts(word, text + out->start))
		out->v[out->n++] = word;
}

/* Adds the unit to a number. Without any text, offers the example of the prompt's help. */
static void offer_rates(struct completions *out, const char *text, struct arena *ar)
{
	if (!text[strspn(text, "0123456789.")])
		offer(out, text, arena_printf(ar, "%sMiB/s", *text ? text : "50"));
	else if (out->start == 0)
		offer(out, text, "none");
}

/* Completes the word that includes text[at]. */
static struct completions complete_at(const struct cluster *cl, enum plan_input input,
	const struct plan_entry *entry, const char *text, size_t at, struct arena *ar)
{
	struct completions out = { .start = at };
	size_t most = cl->n_brokers + 1 + (input == INPUT_TOPICS ? cl->n_topics : 0);

	while (out.start > 0 && !strchr(", =", text[out.start - 1]))
		out.start--;
	for (size_t i = 0; i < cl->n_brokers; i++)
		most += cl->brokers[i]->disks ? cl->brokers[i]->disks->n_dirs : 0;
	out.v = arena_alloc(ar, most * sizeof(*out.v));
	if (input == INPUT_RATE)
		offer_rates(&out, text, ar);
	for (size_t i = 0; input == INPUT_TOPICS && i < cl->n_topics; i++)
		offer(&out, text, cl->topics[i]->name);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		bool may_repeat = input == INPUT_DIRS && !entry;

		if (!may_repeat && is_named(text, out.start, br->id, input == INPUT_DIRS))
			continue;
		if (input == INPUT_BROKERS || (input == INPUT_TARGETS && br->up))
			offer(&out, text, arena_printf(ar, "%d", br->id));
		for (size_t k = 0; br->disks && k < br->disks->n_dirs; k++) {
			const struct disk_dir *dir = &br->disks->dirs[k];

			if (input == INPUT_DIRS && !dir->error &&
				(!entry || plan_entry_has(entry, br->id)))
				offer(&out, text,
					arena_printf(ar, "%d:%s", br->id,
						disk_dir_label(br->disks, k, ar)));
		}
	}
	return out;
}

struct completions plan_complete(const struct cluster *cl, enum plan_input input,
	const struct plan_entry *entry, const char *text, struct arena *ar)
{
	const char *colon = input == INPUT_DIRS ? strrchr(text, ':') : NULL;

	if (colon) { /* the name of the last log dir may go on after a blank */
		struct completions words =
			complete_at(cl, input, entry, text, (size_t)(colon - text), ar);

		if (words.n > 0)
			return words;
	}
	return complete_at(cl, input, entry, text, strlen(text), ar);
}
