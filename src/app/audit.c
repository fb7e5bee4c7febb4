/* SPDX-License-Identifier: Apache-2.0 */
#include "app/audit.h"

#include <stdatomic.h>
#include <string.h>

#include "base/err.h"
#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/change/command.h"
#include "core/change/joined.h"
#include "core/change/undo.h"
#include "core/cluster/outcome.h"
#include "core/duties/ledger.h"
#include "io/files/journal.h"
#include "io/files/statefile.h"
#include "io/who.h"

enum { SMALL_JOURNAL_BYTES = 128 * 1024 };

struct audit {
	char path[JOURNAL_PATH_MAX];
	struct journal_place place;
	struct record **records;
	size_t n, cap, n_items, n_left_out;
	struct intents open;
	struct audit_unknown unknown; /* the last outcome that is recorded as unknown */
	bool is_index, is_ledger;
	struct ledger ledger;
	struct statefile_task loading; /* owns all other members while it is busy */
	atomic_bool is_cancelled;
	char since[UNITS_TEXT_MAX], until[UNITS_TEXT_MAX]; /* of audit_new_changes, as in a record; "": no limit */
	struct map *topics;       /* of audit_limit_to_deletion, as a set; NULL: no limit */
	struct audit_bad bad[AUDIT_BAD_MAX];
	size_t n_bad, n_bad_all;
	struct err error;         /* code ERR_NONE: none */
	uint64_t version;
};

struct audit *audit_new(void)
{
	return mem_zalloc(sizeof(struct audit));
}

struct audit *audit_new_changes(wall_ms since, wall_ms until)
{
	struct audit *au = audit_new();

	units_rfc3339(au->since, wall_latest(since, (wall_ms){ 1 }));
	if (until.ms != 0) /* an outcome follows its intent */
		units_rfc3339(au->until, (wall_ms){ until.ms + AUDIT_UNKNOWN_MS });
	return au;
}

struct audit *audit_new_index(void)
{
	return mem_dup(&(struct audit){ .is_index = true }, sizeof(struct audit));
}

struct audit *audit_new_ledger(void)
{
	return mem_dup(&(struct audit){ .is_index = true, .is_ledger = true }, sizeof(struct audit));
}

static void forget(struct audit *au)
{
	for (size_t i = 0; i < au->n; i++)
		record_free(&au->records[i]);
	ledger_fini(&au->ledger);
	intents_fini(&au->open);
	intents_init(&au->open);
	au->unknown = (struct audit_unknown){ .id = 0 };
	au->n = au->n_items = au->n_left_out = au->n_bad = au->n_bad_all = 0;
}

void audit_free(struct audit **pp)
{
	struct audit *au = *pp;

	if (au == NULL)
		return;
	au->is_cancelled = true;
	statefile_task_wait(&au->loading);
	forget(au);
	map_free(&au->topics, NULL);
	mem_free(&au->records);
	mem_free(pp);
}

/* A tenth at a time, so that a long journal isn't moved about for each record. */
static void make_room(struct audit *au)
{
	size_t n = 0, target = AUDIT_RECORDS_MAX - AUDIT_RECORDS_MAX / 10;

	while (n < au->n && (au->n - n > target || au->n_items > AUDIT_ITEMS_MAX)) {
		au->n_items -= au->records[n]->n_items;
		record_free(&au->records[n++]);
	}
	memmove(au->records, au->records + n, (au->n - n) * sizeof(*au->records));
	au->n -= n;
	au->n_left_out += n;
}

/* A run reads the outcomes of its requests from the cluster. */
static void keep_later(struct audit_unknown *un, const struct record *re)
{
	if (re->run != NULL || re->at.ms < un->at.ms)
		return;
	un->id = re->id;
	un->at = re->at;
	str_printf(un->command, sizeof(un->command), "%.30s", re->command != NULL ? re->command : "?");
}

static void take_record(void *ctx, struct record *re)
{
	struct audit *au = ctx;

	if (au->is_ledger)
		ledger_take(&au->ledger, re);
	else
		intents_take(&au->open, re);
	if (re->phase == RECORD_OUTCOME && record_count(re, OUTCOME_UNKNOWN) > 0)
		keep_later(&au->unknown, re);
	if (au->is_index) {
		record_free(&re);
		return;
	}
	if (au->n == AUDIT_RECORDS_MAX || (au->n > 0 && au->n_items > AUDIT_ITEMS_MAX))
		make_room(au);
	*array_push(au->records, au->n, au->cap) = re;
	au->n_items += re->n_items;
	au->version++;
}

static void take_bad(void *ctx, uint64_t offset, const char *why)
{
	struct audit *au = ctx;

	if (au->n_bad == AUDIT_BAD_MAX)
		memmove(au->bad, au->bad + 1, --au->n_bad * sizeof(au->bad[0]));
	au->bad[au->n_bad].offset = offset;
	str_printf(au->bad[au->n_bad].why, sizeof(au->bad[0].why), "%s", why);
	au->n_bad++;
	au->n_bad_all++;
	au->version++;
}

/* What was read belongs to a file that is no longer there: begun anew, so that it is not told twice. */
static bool read_anew(struct audit *au, const struct journal_reader *rd, struct err *err)
{
	forget(au);
	au->place = (struct journal_place){ .offset = 0 };
	au->version++;
	return journal_read(au->path, &au->place, rd, NULL, err);
}

/* A line without a time is parsed, so that it counts as damaged. */
static bool is_wanted_change(const struct audit *au, const char *line)
{
	static const char key[] = "\"at\":\"";
	const char *at = strstr(line, key);

	if (at == NULL)
		return true;
	at += strlen(key);
	if (strcmp(at, au->since) < 0 || (au->until[0] != '\0' && strcmp(at, au->until) > 0))
		return false;
	return !record_line_has_run(at) || strstr(at, "\"duty\":\"") != NULL;
}

/* An edited line may spell a name in another way, so a line is parsed if in doubt. */
static bool may_name_a_topic(const struct map *topics, const char *line)
{
	static const char key[] = "\"topic\"";
	char name[TOPIC_NAME_MAX + 1];

	for (const char *at = strstr(line, key); at != NULL; at = strstr(at, key)) {
		at += strlen(key);
		if (str_starts(at, ":null"))
			continue;
		if (!str_starts(at, ":\""))
			return true;
		at += strlen(":\"");
		size_t length = strcspn(at, "\"\\");
		bool is_plain = at[length] == '"' && str_copyn(name, sizeof(name), at, length);

		if (!is_plain || map_find(topics, name) != NULL)
			return true;
	}
	return false;
}

static bool wants_line(void *ctx, const char *line)
{
	struct audit *au = ctx;

	if (au->since[0] != '\0')
		return is_wanted_change(au, line);
	if (au->topics != NULL)
		return may_name_a_topic(au->topics, line) && !record_line_has_run(line);
	return !au->is_cancelled && (!au->is_ledger || ledger_wants(&au->ledger, line));
}

static bool read_news(struct audit *au)
{
	struct journal_reader rd = { .ctx = au, .record = take_record, .bad = take_bad, .wants = wants_line };
	uint64_t before = au->version;
	bool was_torn = au->place.is_torn, is_new = false, ok;
	struct err err = { 0 };

	ok = (au->path[0] != '\0' || journal_default_path(au->path, &err)) && journal_read(au->path, &au->place, &rd, &is_new, &err);
	if (ok && is_new)
		ok = read_anew(au, &rd, &err);
	if (au->place.is_torn != was_torn || strcmp(err.text, au->error.text) != 0)
		au->version++;
	au->error = err;
	return au->version != before;
}

bool audit_refresh(struct audit *au)
{
	statefile_task_wait(&au->loading);
	return read_news(au);
}

void audit_limit_to_deletion(struct audit *au, const struct command *cm)
{
	statefile_task_wait(&au->loading);
	forget(au);
	au->place = (struct journal_place){ .offset = 0 };
	map_free(&au->topics, NULL);
	au->topics = map_new();
	for (size_t i = 0; i < cm->n_items; i++)
		map_set(au->topics, cm->items[i].topic, au);
}

static void load(void *au)
{
	read_news(au);
}

void audit_load(struct audit *au)
{
	if (audit_is_loading(au))
		return;
	statefile_task_wait(&au->loading);
	if (journal_default_path(au->path, NULL) && journal_tail(au->path, SMALL_JOURNAL_BYTES).offset > au->place.offset)
		statefile_task_start(&au->loading, load, au);
}

bool audit_is_loading(const struct audit *au)
{
	return statefile_task_is_busy(&au->loading);
}

/* ---- what is not known ------------------------------------------------------------------------------ */

bool audit_is_under_way(const struct record *re, wall_ms now)
{
	return now.ms - re->at.ms < AUDIT_UNKNOWN_MS && who_is_alive(&re->who);
}

const struct intents *audit_index(struct audit *au, struct err *err)
{
	audit_refresh(au);
	if (au->error.code == ERR_NONE)
		return &au->open;
	err_copy(err, &au->error);
	return NULL;
}

struct audit_unknown audit_last_unknown(struct audit *au, wall_ms now)
{
	struct audit_unknown un;

	audit_refresh(au);
	un = au->unknown;
	for (size_t i = 0; i < au->open.n; i++)
		if (!audit_is_under_way(au->open.v[i], now))
			keep_later(&un, au->open.v[i]);
	return now.ms - un.at.ms <= AUDIT_UNKNOWN_MS ? un : (struct audit_unknown){ .id = 0 };
}

struct audit_state audit_state(const struct audit *au)
{
	return (struct audit_state){
		.path = au->path, .records = (const struct record *const *)au->records, .n = au->n, .n_left_out = au->n_left_out, .open = &au->open, .ledger = &au->ledger,
		.bad = au->bad, .n_bad = au->n_bad, .n_bad_all = au->n_bad_all, .is_torn = au->place.is_torn, .torn_at = au->place.offset,
		.error = au->error.code != ERR_NONE ? au->error.text : NULL, .version = au->version,
	};
}

static bool may_have_changed(const struct record *change, const char *subject)
{
	for (size_t i = 0; i < change->n_items; i++) {
		const struct record_item *it = &change->items[i];

		if (joined_may_be_done(change, it) && json_text_is(it->consumer_group ? it->consumer_group : it->topic, subject))
			return true;
	}
	return false;
}

static uint64_t last_change_of(const struct audit_state *read, const struct command_ops *ops, const char *subject, const struct cluster *cl)
{
	struct joined_changes all = joined_of(read->records, read->n);
	uint64_t id = 0;

	for (size_t i = all.n; id == 0 && i-- > 0;)
		if (record_ops(all.v[i]) == ops && str_same(all.v[i]->cluster_id, cl->cluster_id) && may_have_changed(all.v[i], subject))
			id = all.v[i]->id;
	joined_fini(&all);
	return id;
}

struct command *audit_undo(const struct command_ops *inverse, uint64_t id, const char *subject, const struct cluster *cl, struct err *err)
{
	struct audit *journal = audit_new();
	struct command *cm = NULL;

	audit_refresh(journal);
	struct audit_state read = audit_state(journal);

	if (read.error != NULL)
		err_set(err, ERR_IO, "%s", read.error);
	else if (id == 0 && subject != NULL && (id = last_change_of(&read, inverse, subject, cl)) == 0)
		err_set(err, ERR_NOT_FOUND, "Your journal has no %s.", inverse->undo_subject);
	else
		cm = command_undo(inverse, read.records, read.n, id, cl, err);
	audit_free(&journal);
	return cm;
}
