/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the times at which throttles were first seen unused, and merges them with those in a file.
 */
#include "core/throttles/throttle_notes.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"

enum {
	KEY_MAX = TOPIC_NAME_MAX + 80,
	SEEN_EVERY_MS = 60 * 60 * 1000,
	REMOVAL_SHOWS_MS = 10000 /* by then, no broker reports a removed throttle any more */
};

struct throttle_note {
	int64_t fingerprint;
	wall_ms since; /* {0}: the note is dropped */
	wall_ms seen;  /* when a process last saw the throttle, to within SEEN_EVERY_MS */
	wall_ms removed_at;
	bool is_news;
};

struct throttle_notes {
	struct map *by_key;
	bool has_news;
};

struct throttle_notes *throttle_notes_new(void)
{
	struct throttle_notes *notes = mem_zalloc(sizeof(*notes));

	notes->by_key = map_new();
	return notes;
}

void throttle_notes_free(struct throttle_notes **pp)
{
	if (*pp)
		map_free(&(*pp)->by_key, map_free_block);
	mem_free(pp);
}

/* ---- one note ---- */

/* "topic/orders/SETTING" or "broker/3/SETTING". */
static const char *key_of(char out[KEY_MAX], const char *topic, int32_t broker, const char *setting)
{
	if (broker == BROKER_NONE)
		str_printf(out, KEY_MAX, "topic/%s/%s", topic ? topic : "", setting);
	else
		str_printf(out, KEY_MAX, "broker/%d/%s", broker, setting);
	return out;
}

static bool knows_config(const struct cluster *cl, const char *key)
{
	const char *name = strchr(key, '/');
	char owner[KEY_MAX];

	if (!name || !str_copyn(owner, sizeof(owner), name + 1, strcspn(name + 1, "/")))
		return false;
	if (str_starts(key, "topic/")) {
		const struct topic *tp = cluster_topic_find(cl, owner);

		return tp && fact_is_known(&tp->config_fact);
	}
	const struct broker *br = cluster_broker_find(cl, str_number(owner, strlen(owner)));

	return br && fact_is_known(&br->config_fact);
}

/* Two plans can have the same list. If the topic's replicas have changed, the list may be new. */
static int64_t fingerprint_of(const struct cluster *cl, const struct throttle *to)
{
	const struct topic *tp = to->topic ? cluster_topic_find(cl, to->topic) : NULL;
	uint64_t hash = hash_text(HASH_START, to->value);

	if (tp)
		hash = hash_text(hash, tp->identity.topic_id);
	for (size_t i = 0; tp && i < tp->n_parts; i++)
		for (size_t k = 0; k < tp->parts[i].n_replicas; k++)
			hash = hash_int(hash, tp->parts[i].ids[k]);
	return (int64_t)(hash >> 11); /* every reader of JSON keeps 53 bits */
}

static struct throttle_note *note_at(struct throttle_notes *notes, const char *key)
{
	struct throttle_note *note = map_find(notes->by_key, key);

	if (!note) {
		note = mem_zalloc(sizeof(*note));
		map_set(notes->by_key, key, note);
	}
	return note;
}

static void mark_news(struct throttle_notes *notes, struct throttle_note *note)
{
	note->is_news = true;
	notes->has_news = true;
}

static void drop(struct throttle_notes *notes, struct throttle_note *note)
{
	if (note->since.ms == 0)
		return;
	note->since = (wall_ms){ 0 };
	mark_news(notes, note);
}

void throttle_notes_add(struct throttle_notes *notes, const struct cluster *cl,
	const struct throttle *to, wall_ms left_at, wall_ms now)
{
	char key[KEY_MAX];
	struct throttle_note *note =
		note_at(notes, key_of(key, to->topic, to->broker, to->setting_name));
	int64_t fingerprint = fingerprint_of(cl, to);
	wall_ms since = now;

	if (llabs(now.ms - note->removed_at.ms) < REMOVAL_SHOWS_MS)
		return;
	if (left_at.ms != 0)
		since.ms = MIN(since.ms, left_at.ms);
	bool is_noted = note->since.ms != 0 && note->fingerprint == fingerprint;

	if (is_noted)
		since.ms = MIN(since.ms, note->since.ms);
	if (is_noted && since.ms == note->since.ms && now.ms - note->seen.ms < SEEN_EVERY_MS)
		return;
	*note = (struct throttle_note){ .fingerprint = fingerprint, .since = since, .seen = now };
	mark_news(notes, note);
}

/* A process that has read only some configs can't tell a leftover rate from an unused one. */
static bool may_be_leftover(const struct throttle *to)
{
	return to->use == THROTTLE_LEFT || to->use == THROTTLE_UNUSED ||
		to->use == THROTTLE_UNCERTAIN;
}

void throttle_notes_review(
	struct throttle_notes *notes, const struct cluster *cl, const struct throttles *all)
{
	struct map *current = map_new();
	char own_key[KEY_MAX];
	const char *key;
	void *note;

	for (struct throttle *to = all->v; to && to < all->v + all->n; to++)
		map_set(current, key_of(own_key, to->topic, to->broker, to->setting_name), to);
	for (struct map_iter it = map_iter(notes->by_key); map_next(&it, &key, &note);) {
		const struct throttle *to = map_find(current, key);
		int64_t noted = ((struct throttle_note *)note)->fingerprint;

		if (!knows_config(cl, key))
			continue;
		if (!to || !may_be_leftover(to) || fingerprint_of(cl, to) != noted)
			drop(notes, note);
	}
	map_free(&current, NULL);
}

void throttle_notes_forget(struct throttle_notes *notes, const char *topic, int32_t broker,
	const char *setting, wall_ms now)
{
	char key[KEY_MAX];
	struct throttle_note *note = note_at(notes, key_of(key, topic, broker, setting));

	drop(notes, note);
	if (note->removed_at.ms == 0)
		note->removed_at = now;
}

/* ---- the notes of all processes ---- */

bool throttle_notes_have_news(const struct throttle_notes *notes)
{
	return notes->has_news;
}

/* A damaged entry has no `since`. */
static struct throttle_note note_of_json(const json_t *entry)
{
	struct throttle_note note = {
		.fingerprint = json_integer_value(json_object_get(entry, "fingerprint")),
		.since.ms = json_integer_value(json_object_get(entry, "since_ms")),
		.seen.ms = json_integer_value(json_object_get(entry, "seen_ms")),
	};

	if (note.since.ms < 0 || note.seen.ms < 0)
		return (struct throttle_note){ 0 };
	return note;
}

static void store(json_t *stored, const char *key, const struct throttle_note *note)
{
	struct throttle_note other = note_of_json(json_object_get(stored, key));
	bool is_same = other.since.ms != 0 && other.fingerprint == note->fingerprint;
	int64_t since_ms = note->since.ms;

	if (since_ms == 0) {
		if (is_same)
			json_object_del(stored, key);
		return;
	}
	if (is_same)
		since_ms = MIN(since_ms, other.since.ms);
	json_t *entry = json_object();

	json_put(entry, "fingerprint", json_integer(note->fingerprint));
	json_put(entry, "since_ms", json_integer(since_ms));
	json_put(entry, "seen_ms", json_integer(note->seen.ms));
	json_put(stored, key, entry);
}

static void drop_unseen(json_t *stored, dur_ms kept, wall_ms now)
{
	const char *key;
	json_t *entry;
	void *next;

	json_object_foreach_safe(stored, next, key, entry)
	{
		struct throttle_note note = note_of_json(entry);

		if (note.since.ms == 0 || now.ms - note.seen.ms > kept)
			json_object_del(stored, key);
	}
}

void throttle_notes_merge(struct throttle_notes *notes, json_t *stored, dur_ms kept, wall_ms now)
{
	const char *key;
	json_t *entry;
	void *value;

	drop_unseen(stored, kept, now);
	for (struct map_iter it = map_iter(notes->by_key); map_next(&it, &key, &value);) {
		struct throttle_note *note = value;

		if (note->is_news)
			store(stored, key, note);
		note->is_news = false;
	}
	notes->has_news = false;
	json_object_foreach(stored, key, entry)
	{
		struct throttle_note *note = note_at(notes, key);
		struct throttle_note other = note_of_json(entry);

		other.removed_at = note->removed_at;
		*note = other;
	}
}

/* ---- the age ---- */

/* ZooKeeper has only the time of the last change to the whole config. */
static wall_ms config_changed(const struct cluster *cl, const struct throttle *to)
{
	const struct topic *tp = to->topic ? cluster_topic_find(cl, to->topic) : NULL;
	const struct broker *br = cluster_broker_find(cl, to->broker);

	if (tp)
		return tp->config_changed;
	return br ? br->config_changed : (wall_ms){ 0 };
}

dur_ms throttle_age(const struct cluster *cl, const struct throttle_notes *notes,
	const struct throttle *to, wall_ms now)
{
	char key[KEY_MAX];

	if (behaviour_of(cl)->knows_times) {
		wall_ms changed = config_changed(cl, to);

		return changed.ms == 0 ? -1 : MAX(cluster_age(cl, changed, now), 0);
	}
	if (!notes)
		return -1;
	const struct throttle_note *note =
		map_find(notes->by_key, key_of(key, to->topic, to->broker, to->setting_name));

	if (!note || note->since.ms == 0 || note->fingerprint != fingerprint_of(cl, to))
		return -1;
	return MAX(now.ms - note->since.ms, 0);
}
