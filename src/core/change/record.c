/* SPDX-License-Identifier: Apache-2.0 */
/* Writes, reads, copies and frees a journal record, by one table of fields for each struct. */
#include "core/change/record.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/outcome.h"
#include "core/cluster/types/ids.h"
#include "core/settings/secrets.h"

const char *const record_fields[] = { "v", "id", "at", "phase", "user", "pid", "version",
	"cluster_id", "zookeeper", "mode", "command", "danger", "effect", "pattern", "items",
	"findings", "request", "way", "broker", "controller_epoch", "text", NULL };

/* An EXTRA is a text, a LIST the text of a JSON array, an OBJECT that of a JSON object, and a COUNT
 * a size_t. These are written only if they are set. */
enum member_type { TEXT, EXTRA, LIST, OBJECT, INT32, INT64, COUNT, OUTCOME, SEVERITY };

struct record_member {
	const char *key; /* NULL ends a table */
	enum member_type type;
	size_t offset;
	int64_t null;     /* the number that stands for null */
	int32_t min, max; /* of an INT32 */
};

static const struct record_member user_members[] = {
	{ "login", TEXT, .offset = offsetof(struct record_who, login) },
	{ "uid", INT64, .offset = offsetof(struct record_who, uid), -1 },
	{ "host", TEXT, .offset = offsetof(struct record_who, host) },
	{ "ssh_client", TEXT, .offset = offsetof(struct record_who, ssh_client) },
	{ "tty", TEXT, .offset = offsetof(struct record_who, tty) },
	{ 0 },
};

static const struct record_member item_members[] = {
	{ "topic", TEXT, .offset = offsetof(struct record_item, topic) },
	{ "outcome", OUTCOME, .offset = offsetof(struct record_item, outcome) },
	{ "czxid", INT64, .offset = offsetof(struct record_item, identity.czxid), 0 },
	{ "partitions", INT64, .offset = offsetof(struct record_item, partitions), -1 },
	{ "replicas", INT64, .offset = offsetof(struct record_item, replicas), -1 },
	{ "size_bytes", INT64, .offset = offsetof(struct record_item, size_bytes), -1 },
	{ "kafka_error", INT32, .offset = offsetof(struct record_item, kafka_error), 0, INT16_MIN,
		INT16_MAX },
	{ "text", TEXT, .offset = offsetof(struct record_item, text) },
	{ "name", EXTRA, .offset = offsetof(struct record_item, name) },
	{ "before", EXTRA, .offset = offsetof(struct record_item, before) },
	{ "after", EXTRA, .offset = offsetof(struct record_item, after) },
	{ "replication_factor", COUNT, .offset = offsetof(struct record_item, replication_factor) },
	{ "overrides", OBJECT, .offset = offsetof(struct record_item, overrides) },
	{ 0 },
};

static const struct record_member key_members[] = {
	{ "partition", INT32, .offset = offsetof(struct record_item, partition), -1, 0, INT32_MAX },
	{ "broker", INT32, .offset = offsetof(struct record_item, broker), -1, 0, INT32_MAX },
	{ "topic_id", EXTRA, .offset = offsetof(struct record_item, topic_id) },
	{ "setting", EXTRA, .offset = offsetof(struct record_item, setting) },
	{ "group", EXTRA, .offset = offsetof(struct record_item, consumer_group) },
	{ "metadata64", EXTRA, .offset = offsetof(struct record_item, metadata) },
	{ "default", EXTRA, .offset = offsetof(struct record_item, default_value) },
	{ 0 },
};

static const struct record_member log_members[] = {
	{ "end_offset", INT64, .offset = offsetof(struct record_item, end_offset), -1 },
	{ "records_lost_at_least", INT64, .offset = offsetof(struct record_item, n_lost), -1 },
	{ "down", EXTRA, .offset = offsetof(struct record_item, down) },
	{ "commits", LIST, .offset = offsetof(struct record_item, commits) },
	{ 0 },
};

static const struct record_member finding_members[] = {
	{ "severity", SEVERITY, .offset = offsetof(struct finding, severity) },
	{ "kind", TEXT, .offset = offsetof(struct finding, kind) },
	{ "topic", TEXT, .offset = offsetof(struct finding, topic) },
	{ "text", TEXT, .offset = offsetof(struct finding, text) },
	{ "cause", EXTRA, .offset = offsetof(struct finding, cause) },
	{ "replicas", COUNT, .offset = offsetof(struct finding, n_replicas) },
	{ 0 },
};

static const struct record_member top_members[] = {
	{ "pid", INT64, .offset = offsetof(struct record, who.pid), -1 },
	{ "version", TEXT, .offset = offsetof(struct record, who.version) },
	{ "cluster_id", TEXT, .offset = offsetof(struct record, cluster_id) },
	{ "zookeeper", TEXT, .offset = offsetof(struct record, zookeeper) },
	{ "mode", TEXT, .offset = offsetof(struct record, mode) },
	{ "command", TEXT, .offset = offsetof(struct record, command) },
	{ "effect", TEXT, .offset = offsetof(struct record, effect) },
	{ "pattern", TEXT, .offset = offsetof(struct record, pattern) },
	{ "request", TEXT, .offset = offsetof(struct record, request) },
	{ "way", TEXT, .offset = offsetof(struct record, way) },
	{ "text", TEXT, .offset = offsetof(struct record, text) },
	{ "run", EXTRA, .offset = offsetof(struct record, run) },
	{ "cluster_mode", EXTRA, .offset = offsetof(struct record, cluster_mode) },
	{ "duty", EXTRA, .offset = offsetof(struct record, duty) },
	{ "duty_state", EXTRA, .offset = offsetof(struct record, duty_state) },
	{ "danger", INT32, .offset = offsetof(struct record, danger), -1, 0, 3 },
	{ "broker", INT32, .offset = offsetof(struct record, broker), BROKER_NONE, 0, INT32_MAX },
	{ "controller_epoch", INT32, .offset = offsetof(struct record, controller_epoch), -1, 0,
		INT32_MAX },
	{ 0 },
};

struct record *record_new(void)
{
	struct record *re = mem_zalloc(sizeof(*re));

	re->broker = BROKER_NONE;
	re->controller_epoch = -1;
	re->who.uid = -1;
	return re;
}

static void each_text_in(void *base, const struct record_member *m, void (*fn)(const char **))
{
	for (; m->key != NULL; m++)
		if (m->type == TEXT || m->type == EXTRA || m->type == LIST || m->type == OBJECT)
			fn((void *)((char *)base + m->offset));
}

static void each_text_of_item(struct record_item *it, void (*fn)(const char **))
{
	each_text_in(it, item_members, fn);
	each_text_in(it, key_members, fn);
	each_text_in(it, log_members, fn);
}

static void each_text(struct record *re, void (*fn)(const char **))
{
	each_text_in(re, top_members, fn);
	each_text_in(&re->who, user_members, fn);
	for (size_t i = 0; i < re->n_items; i++)
		each_text_of_item(&re->items[i], fn);
	for (size_t i = 0; i < re->n_findings; i++)
		each_text_in(&re->findings[i], finding_members, fn);
}

static void copy_text(const char **text)
{
	*text = mem_strdup_or_null(*text);
}

static void free_text(const char **text)
{
	mem_free(text);
}

void record_who_fini(struct record_who *who)
{
	each_text_in(who, user_members, free_text);
	mem_free(&who->version);
}

const char *record_separator(const struct record *re)
{
	if (re->text == NULL || re->effect == NULL || *re->effect == '\0')
		return "";
	return str_ends(re->text, ".") ? " Refused: " : ": ";
}

void record_append(struct record *re, const struct record *part)
{
	re->items =
		mem_realloc_array(re->items, re->n_items + part->n_items + 1, sizeof(*re->items));
	for (size_t i = 0; i < part->n_items; i++) {
		re->items[re->n_items] = part->items[i];
		each_text_of_item(&re->items[re->n_items++], copy_text);
	}
	re->findings = mem_realloc_array(
		re->findings, re->n_findings + part->n_findings + 1, sizeof(*re->findings));
	for (size_t i = 0; i < part->n_findings; i++) {
		const struct finding *fi = &part->findings[i];

		re->findings[re->n_findings] = (struct finding){ fi->severity, fi->kind, fi->topic,
			fi->text, fi->cause, .n_replicas = fi->n_replicas };
		each_text_in(&re->findings[re->n_findings++], finding_members, copy_text);
	}
}

struct record *record_copy(const struct record *re)
{
	struct record *copy = mem_dup(re, sizeof(*re));

	copy->items = NULL;
	copy->findings = NULL;
	copy->n_items = copy->n_findings = 0;
	each_text(copy, copy_text);
	record_append(copy, re);
	return copy;
}

void record_free(struct record **pp)
{
	if (*pp == NULL)
		return;
	each_text(*pp, free_text);
	mem_free(&(*pp)->items);
	mem_free(&(*pp)->findings);
	mem_free(pp);
}

const struct command_ops *record_ops(const struct record *re)
{
	static const struct command_ops other = {
		.view = "topics", .noun = "item", .done = "done"
	};
	const struct command_ops *ops =
		re->command ? command_ops_find(re->command) : &command_delete_topics;

	return ops != NULL ? ops : &other;
}

bool record_item_is_offset(const struct record *re, const struct record_item *it)
{
	return it->consumer_group != NULL && it->partition >= 0 && record_ops(re)->journals_offsets;
}

bool record_queues_topics(const struct record *re)
{
	return record_ops(re)->effect == EFFECT_DELETES && !str_same(re->cluster_mode, "kraft");
}

const char *record_done(const struct record *re)
{
	const struct command_ops *ops = record_ops(re);

	return ops->effect == EFFECT_DELETES && !record_queues_topics(re) ? TEXT_DELETED
									  : ops->done;
}

uint64_t record_next_id(uint64_t last, wall_ms now, uint64_t seed)
{
	uint64_t id = (uint64_t)now.ms << 20 | (seed & 0xfffff);

	return id > last ? id : last + 1;
}

const char *record_id_text(char out[RECORD_ID_MAX], uint64_t id)
{
	str_printf(out, RECORD_ID_MAX, "%016llx", (unsigned long long)id);
	return out;
}

const char *record_phase_name(enum record_phase ph)
{
	static const char *const names[] = {
		[RECORD_INTENT] = "intent",
		[RECORD_OUTCOME] = "outcome",
		[RECORD_REFUSED] = "refused",
		[RECORD_NOTE] = "note",
	};

	assert(ph < RECORD_PHASES);
	return names[ph];
}

const char *record_outcome_name(int outcome)
{
	switch (outcome) {
	case OUTCOME_DONE:
		return "taken";
	case OUTCOME_REFUSED:
		return "refused";
	case OUTCOME_UNKNOWN:
		return "unknown";
	default:
		return NULL;
	}
}

/* ---- writing ---- */

static void put_json(json_t *obj, const char *key, const char *text)
{
	json_t *value = text ? json_read(text, strlen(text), NULL) : NULL;

	if (value)
		json_put(obj, key, value);
}

static json_t *put_members(json_t *obj, const void *base, const struct record_member *m)
{
	for (; m->key != NULL; m++) {
		const void *at = (const char *)base + m->offset;

		if (m->type == INT32 || m->type == INT64) {
			int64_t n = m->type == INT32 ? *(const int32_t *)at : *(const int64_t *)at;

			json_put(obj, m->key, n != m->null ? json_integer(n) : json_null());
		} else if (m->type == COUNT) {
			if (*(const size_t *)at > 0)
				json_put(obj, m->key, json_integer((int64_t)*(const size_t *)at));
		} else if (m->type == SEVERITY) {
			json_put(obj, m->key, json_text(severity_name(*(const enum severity *)at)));
		} else if (m->type == OUTCOME) {
			json_put(obj, m->key, json_text(record_outcome_name(*(const int *)at)));
		} else if (m->type == LIST || m->type == OBJECT) {
			put_json(obj, m->key, *(const char *const *)at);
		} else if (m->type == TEXT || *(const char *const *)at != NULL) {
			json_put(obj, m->key, json_text(*(const char *const *)at));
		}
	}
	return obj;
}

json_t *record_json(const struct record *re)
{
	json_t *obj = json_object(), *items = json_array(), *findings = json_array();
	char id[RECORD_ID_MAX];

	for (size_t i = 0; record_fields[i] != NULL; i++) /* fixes the order */
		json_put(obj, record_fields[i], json_null());
	for (size_t i = 0; i < re->n_items; i++) {
		const struct record_item *it = &re->items[i];
		json_t *item = put_members(json_object(), it, item_members);

		if (it->has_key)
			put_members(item, it, key_members);
		if (it->has_log)
			put_members(item, it, log_members);
		json_push(items, item);
	}
	for (size_t i = 0; i < re->n_findings; i++)
		json_push(findings, put_members(json_object(), &re->findings[i], finding_members));
	json_put(obj, "v", json_integer(re->format > 0 ? re->format : RECORD_VERSION));
	json_put(obj, "id", json_text(record_id_text(id, re->id)));
	json_put(obj, "at", json_text(UNITS_RFC3339(re->at)));
	json_put(obj, "phase", json_text(record_phase_name(re->phase)));
	json_put(obj, "user", put_members(json_object(), &re->who, user_members));
	json_put(obj, "items", items);
	json_put(obj, "findings", findings);
	if (re->is_undo)
		json_put(obj, "undo", json_true());
	return put_members(obj, re, top_members);
}

bool record_line_has_run(const char *line)
{
	return strstr(line, "\"run\":\"") != NULL;
}

void record_write(const struct record *re, struct strbuf *out)
{
	json_t *obj = record_json(re);

	json_write(out, obj);
	json_decref(obj);
}

/* ---- reading: the file may be edited, or written by another version ---- */

bool record_id_parse(const char *text, uint64_t *id)
{
	if (strspn(text, "0123456789abcdef") != RECORD_ID_MAX - 1 || text[RECORD_ID_MAX - 1])
		return false;
	*id = strtoull(text, NULL, 16);
	return true;
}

static bool read_id(const json_t *obj, uint64_t *out, struct err *err)
{
	const char *s;

	return json_need_str(obj, "id", &s, err) &&
		(record_id_parse(s, out) ||
			err_set(err, ERR_FORMAT, "id: not 16 hexadecimal digits"));
}

/* "2026-01-02T03:04:05.678Z", as units_rfc3339 writes it. */
static bool read_time(const json_t *obj, wall_ms *out, struct err *err)
{
	struct tm tm = { .tm_isdst = 0 };
	const char *s, *ms;

	if (!json_need_str(obj, "at", &s, err))
		return false;
	ms = strptime(s, "%Y-%m-%dT%H:%M:%S.", &tm);
	if (ms == NULL || strspn(ms, "0123456789") != 3 || strcmp(ms + 3, "Z") != 0)
		return err_set(err, ERR_FORMAT, "at: not a time");
	out->ms = (int64_t)timegm(&tm) * 1000 + strtol(ms, NULL, 10);
	return true;
}

static bool read_phase(const json_t *obj, enum record_phase *out, struct err *err)
{
	const char *s;

	if (!json_need_str(obj, "phase", &s, err))
		return false;
	for (int ph = 0; ph < RECORD_PHASES; ph++)
		if (strcmp(record_phase_name((enum record_phase)ph), s) == 0) {
			*out = (enum record_phase)ph;
			return true;
		}
	return err_set(err, ERR_FORMAT, "phase: unknown value \"%s\"", STR_QUOTE(s, 20));
}

static bool read_outcome(const json_t *obj, int *out, struct err *err)
{
	const char *s = NULL;

	*out = RECORD_NO_OUTCOME;
	if (!json_opt_str(obj, "outcome", &s, err))
		return false;
	for (int i = OUTCOME_DONE; s != NULL && i <= OUTCOME_UNKNOWN; i++)
		if (strcmp(record_outcome_name(i), s) == 0)
			*out = i;
	return s == NULL || *out != RECORD_NO_OUTCOME ||
		err_set(err, ERR_FORMAT, "outcome: unknown value \"%s\"", STR_QUOTE(s, 20));
}

/* An unknown name counts as the worst. */
static enum severity severity_of(const char *name)
{
	enum severity sv = SEVERITY_INFO;

	while (sv < SEVERITY_ERROR && !str_same(name, severity_name(sv)))
		sv++;
	return sv;
}

static bool read_json(
	const json_t *obj, const struct record_member *m, const char **out, struct err *err)
{
	json_t *value = NULL;
	SCOPED_STRBUF(text);

	if (m->type == LIST && !json_opt_arr(obj, m->key, &value, err))
		return false;
	if (m->type == OBJECT && !json_opt_obj(obj, m->key, &value, err))
		return false;
	if (value) {
		json_write(&text, value);
		*out = mem_strdup(text.s);
	}
	return true;
}

/* A member that is missing or null keeps its value. */
static bool read_members(
	const json_t *obj, void *base, const struct record_member *m, struct err *err)
{
	bool ok = json_is_object(obj) ||
		err_set(err, ERR_FORMAT, "expected an object, found %s", json_kind(obj));

	for (; ok && m->key != NULL; m++) {
		void *at = (char *)base + m->offset;

		if (m->type == INT32) {
			int64_t n = *(int32_t *)at;

			ok = json_opt_i64(obj, m->key, m->min, m->max, &n, err);
			*(int32_t *)at = (int32_t)n;
		} else if (m->type == INT64) {
			ok = json_opt_i64(obj, m->key, INT64_MIN, INT64_MAX, at, err);
		} else if (m->type == COUNT) {
			int64_t n = 0;

			ok = json_opt_i64(obj, m->key, INT64_MIN, INT64_MAX, &n, err);
			*(size_t *)at = n > 0 ? (size_t)n : 0;
		} else if (m->type == SEVERITY) {
			const char *name = NULL;

			ok = json_opt_str(obj, m->key, &name, err);
			*(enum severity *)at = severity_of(name);
		} else if (m->type == OUTCOME) {
			ok = read_outcome(obj, at, err);
		} else if (m->type == LIST || m->type == OBJECT) {
			ok = read_json(obj, m, at, err);
		} else {
			ok = json_opt_str(obj, m->key, at, err);
			copy_text(at);
		}
	}
	return ok;
}

static bool need_list(const json_t *obj, const char *key, json_t **list, struct err *err)
{
	*list = NULL;
	if (!json_opt_arr(obj, key, list, err))
		return false;
	return json_array_size(*list) <= RECORD_ITEMS_MAX ||
		err_set(err, ERR_LIMIT, "%s: more than %d", key, RECORD_ITEMS_MAX);
}

/* An older kafops recognised fewer secrets. */
static void mask_secret(const char *setting, const char **value)
{
	if (!setting || !setting_is_secret(setting, *value))
		return;
	free_text(value);
	*value = mem_strdup(SETTING_HIDDEN);
}

static bool read_parts(const json_t *obj, struct record *re, struct err *err)
{
	json_t *user = NULL, *items, *findings;

	if (!json_opt_obj(obj, "user", &user, err) || !need_list(obj, "items", &items, err) ||
		!need_list(obj, "findings", &findings, err))
		return false;
	re->n_items = json_array_size(items);
	re->items = re->n_items > 0 ? mem_array(re->n_items, sizeof(*re->items)) : NULL;
	for (size_t i = 0; i < re->n_items; i++) {
		struct record_item *it = &re->items[i];
		const json_t *item = json_array_get(items, i);

		it->partitions = it->replicas = it->size_bytes = it->partition = it->broker = -1;
		it->has_key = json_object_get(item, "partition") != NULL;
		it->end_offset = it->n_lost = -1;
		it->has_log = json_object_get(item, "end_offset") != NULL;
		if (!read_members(item, it, item_members, err) ||
			(it->has_log && !read_members(item, it, log_members, err)) ||
			(it->has_key && !read_members(item, it, key_members, err)))
			return err_wrap(err, "items[%zu]", i);
		if (it->topic == NULL)
			it->topic = mem_strdup("");
		mask_secret(it->setting, &it->before);
		mask_secret(it->setting, &it->after);
		mask_secret(it->setting, &it->default_value);
	}
	re->n_findings = json_array_size(findings);
	re->findings = re->n_findings > 0 ? mem_array(re->n_findings, sizeof(*re->findings)) : NULL;
	for (size_t i = 0; i < re->n_findings; i++)
		if (!read_members(
			    json_array_get(findings, i), &re->findings[i], finding_members, err))
			return err_wrap(err, "findings[%zu]", i);
	return user == NULL || read_members(user, &re->who, user_members, err);
}

bool record_read(const char *line, size_t n, struct record **out, struct err *err)
{
	json_t *obj = json_read_object(line, n, err);
	struct record *re = record_new();
	int64_t version = 0;
	bool ok;

	ok = obj != NULL && json_need_i64(obj, "v", 1, INT32_MAX, &version, err);
	if (ok && version > RECORD_VERSION)
		ok = err_set(err, ERR_UNSUPPORTED, "written by a later version of kafops (v %lld)",
			(long long)version);
	re->format = (int)version;
	re->is_undo = json_is_true(json_object_get(obj, "undo"));
	ok = ok && read_id(obj, &re->id, err) && read_time(obj, &re->at, err) &&
		read_phase(obj, &re->phase, err) && read_members(obj, re, top_members, err) &&
		read_parts(obj, re, err);
	json_decref(obj);
	if (!ok)
		record_free(&re);
	*out = re;
	return ok;
}
