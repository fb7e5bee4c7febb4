/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and reads the records of a draft. */
#include "core/reassign/plan_draft.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/json.h"
#include "core/reassign/plan_json.h"

#define MAGIC "kafops-draft "
enum { FORMAT = 6 };

struct draft_reader {
	const char *at, *end; /* *end is NUL */
	const char *body;     /* of the last record */
	size_t size;
};

static void put_record(struct strbuf *out, const char *kind, const struct strbuf *body)
{
	strbuf_printf(out, "%s %zu %" PRIx64 "\n", kind, body->len,
		hash_bytes(HASH_START, body->s, body->len));
	strbuf_putn(out, body->s, body->len);
}

static void put_entries(struct strbuf *out, const char *kind, const struct plan *plan)
{
	SCOPED_STRBUF(body);

	plan_write(&body, plan, true);
	put_record(out, kind, &body);
}

/* Takes the object. */
static void put_object(struct strbuf *out, const char *kind, json_t *object)
{
	SCOPED_STRBUF(body);

	json_write(&body, object);
	strbuf_putc(&body, '\n');
	json_decref(object);
	put_record(out, kind, &body);
}

static void put_finding(struct strbuf *out, const struct plan_finding *fi)
{
	json_t *object = json_object();

	json_put(object, "severity", json_integer(fi->severity));
	json_put(object, "kind", json_text(fi->kind));
	json_put(object, "topic", json_text(fi->topic));
	json_put(object, "partition", json_integer(fi->partition));
	json_put(object, "broker", json_integer(fi->broker));
	json_put(object, "line", json_integer(fi->line));
	json_put(object, "column", json_integer(fi->column));
	json_put(object, "text", json_text(fi->text));
	json_put(object, "brief", json_text(fi->brief));
	if (fi->n_staying > 0)
		json_put(object, "staying", json_integer((int64_t)fi->n_staying));
	if (fi->run)
		json_put(object, "run", json_text(fi->run));
	put_object(out, "finding", object);
}

void plan_draft_put_choices(struct strbuf *out, const struct plan_choices *choices)
{
	json_t *object = json_object();

	if (choices->has_throttle)
		json_put(object, "throttle", json_integer(choices->throttle));
	json_put(object, "within_ms", json_integer(choices->within));
	json_put(object, "log_dir_throttle", json_integer(choices->dir_throttle));
	json_put(object, "accept", json_text(choices->accept));
	json_put(object, "timetable", json_text(choices->timetable));
	json_put(object, "give_way", json_text(choices->give_way));
	if (choices->typed)
		json_put(object, "typed", json_text(choices->typed));
	put_object(out, "choices", object);
}

void plan_draft_put_cell(struct strbuf *out, const struct typed_cell *cell)
{
	json_t *object = json_object();

	json_put(object, "topic", json_text(cell->row.topic));
	json_put(object, "partition", json_integer(cell->row.partition));
	json_put(object, "is_log_dirs", json_boolean(cell->is_dirs));
	json_put(object, "typed", json_text(cell->text));
	put_object(out, "cell", object);
}

void plan_draft_put_plan(struct strbuf *out, const struct plan *plan)
{
	strbuf_printf(out, MAGIC "%d\n", FORMAT);
	for (size_t i = 0; i < plan->n_findings; i++)
		put_finding(out, &plan->findings[i]);
	put_entries(out, "plan", plan);
}

void plan_draft_put_goal(struct strbuf *out, const char *values)
{
	SCOPED_STRBUF(body);

	strbuf_put(&body, values);
	put_record(out, "goal", &body);
}

static void put_marks(struct strbuf *out, const char *kind, const struct plan_marks *marks)
{
	SCOPED_STRBUF(body);

	if (marks->n == 0)
		return;
	plan_marks_write(&body, marks);
	put_record(out, kind, &body);
}

void plan_draft_put_marks(
	struct strbuf *out, const struct plan_marks *pins, const struct plan_marks *reasons)
{
	put_marks(out, "pins", pins);
	put_marks(out, "reasons", reasons);
}

void plan_draft_put_patch(struct strbuf *out, const struct plan_patch *patch)
{
	put_marks(out, "flips", &patch->flips);
	put_entries(out, "remove", &(struct plan){ .v = patch->remove.v, .n = patch->remove.n });
	put_entries(out, "set", &(struct plan){ .v = patch->set.v, .n = patch->set.n });
}

/* Advances only over an undamaged record of this kind. */
static bool read_record(struct draft_reader *rd, const char *kind)
{
	uint64_t size, hash;
	char *rest;

	if (!str_starts(rd->at, kind))
		return false;
	size = strtoull(rd->at + strlen(kind), &rest, 10);
	hash = strtoull(rest, &rest, 16);
	if (*rest != '\n' || size >= (uint64_t)(rd->end - rest) ||
		hash != hash_bytes(HASH_START, rest + 1, size))
		return false;
	*rd = (struct draft_reader){ rest + 1 + size, rd->end, rest + 1, size };
	return true;
}

static struct plan *read_entries(struct draft_reader *rd, const char *kind)
{
	struct plan *plan;

	if (!read_record(rd, kind))
		return NULL;
	plan = plan_new();
	plan_read(plan, rd->body, rd->size, PLAN_USE_NONE);
	plan->n_findings = 0;
	for (size_t i = 0; i < plan->n; i++)
		plan->v[i].line = plan->v[i].column = 0;
	return plan;
}

static int32_t number(const json_t *object, const char *key)
{
	return (int32_t)json_integer_value(json_object_get(object, key));
}

static const char *string(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

static void read_findings(struct draft_reader rd, struct plan *plan)
{
	while (read_record(&rd, "finding")) {
		json_t *fi = json_read_object(rd.body, rd.size, NULL);
		uint32_t severity = number(fi, "severity");
		struct plan_finding finding = { .severity = severity,
			.kind = string(fi, "kind"),
			.topic = string(fi, "topic"),
			.partition = number(fi, "partition"),
			.broker = number(fi, "broker"),
			.line = number(fi, "line"),
			.column = number(fi, "column"),
			.text = string(fi, "text"),
			.brief = string(fi, "brief"),
			.n_staying = (uint32_t)number(fi, "staying"),
			.run = string(fi, "run") };

		if (finding.kind && finding.text && severity <= SEVERITY_ERROR)
			plan_add_finding(plan, &finding);
		json_decref(fi);
	}
}

static int64_t amount(const json_t *object, const char *key)
{
	int64_t n = json_integer_value(json_object_get(object, key));

	return n > 0 ? n : 0;
}

static bool read_choices(struct draft_reader *rd, struct plan_editor *ed)
{
	if (!read_record(rd, "choices"))
		return false;
	json_t *object = json_read_object(rd->body, rd->size, NULL);

	plan_edit_choose(ed,
		(struct plan_choices){ json_is_integer(json_object_get(object, "throttle")),
			amount(object, "throttle"), amount(object, "within_ms"),
			amount(object, "log_dir_throttle"), string(object, "accept"),
			string(object, "timetable"), string(object, "give_way"),
			string(object, "typed") });
	json_decref(object);
	return true;
}

static bool read_cell(struct draft_reader *rd, struct plan_editor *ed)
{
	if (!read_record(rd, "cell"))
		return false;
	json_t *object = json_read_object(rd->body, rd->size, NULL);
	const char *topic = string(object, "topic"), *text = string(object, "typed");

	if (topic && text)
		ed->unfinished = (struct typed_cell){
			.row.topic = arena_strdup(ed->plan->ar, topic),
			.row.partition = number(object, "partition"),
			.is_dirs = json_is_true(json_object_get(object, "is_log_dirs")),
			.text = arena_strdup(ed->plan->ar, text),
		};
	json_decref(object);
	return true;
}

static bool read_goal(struct draft_reader *rd, struct plan_editor *ed)
{
	if (!read_record(rd, "goal"))
		return false;
	plan_edit_keep_goal(ed, arena_strndup(ed->ar, rd->body, rd->size));
	return true;
}

static struct plan_marks read_marks(struct draft_reader *rd, const char *kind, struct arena *ar)
{
	json_t *object = read_record(rd, kind) ? json_read_object(rd->body, rd->size, NULL) : NULL;
	struct plan_marks marks = plan_marks_read(object, ar);

	json_decref(object);
	return marks;
}

static bool read_edit(struct draft_reader *rd, struct plan_editor *ed)
{
	struct plan_marks flips = read_marks(rd, "flips", ed->plan->ar);
	struct plan *remove = read_entries(rd, "remove");
	struct plan *set = remove ? read_entries(rd, "set") : NULL;
	struct plan_entries *staged = &ed->staged.set;
	bool is_whole = set != NULL;

	for (size_t i = 0; is_whole && i < remove->n; i++)
		plan_edit_remove(
			ed, (struct plan_key){ remove->v[i].topic, remove->v[i].partition });
	/* Not plan_edit_set: the edit must not depend on how the cluster is now. */
	for (size_t i = 0; is_whole && i < set->n; i++)
		*array_push(staged->v, staged->n, staged->cap) = set->v[i];
	if (is_whole)
		ed->staged.flips = flips;
	else
		mem_free(&flips.v);
	plan_edit_commit_as_staged(ed);
	plan_free(&remove);
	plan_free(&set);
	return is_whole;
}

/* Advances over the first line, and returns its number. Returns 0 if the line is damaged. */
static long read_format(const char **at)
{
	char *rest;
	long format;

	if (!str_starts(*at, MAGIC))
		return 0;
	format = strtol(*at + strlen(MAGIC), &rest, 10);
	if (*rest != '\n')
		return 0;
	*at = rest + 1;
	return format;
}

bool plan_draft_has_later_format(const char *start)
{
	return read_format(&start) > FORMAT;
}

struct plan_editor *plan_draft_read(
	const struct strbuf *text, const struct plan_facts *fa, bool *is_whole)
{
	struct draft_reader start = { .at = text->s, .end = text->s + text->len }, rd;
	struct plan_editor *ed;
	struct plan *plan;
	long format = read_format(&start.at);

	*is_whole = format >= 1 && format <= FORMAT;
	if (!*is_whole)
		return NULL;
	rd = start;
	while (read_record(&rd, "finding"))
		continue;
	plan = read_entries(&rd, "plan");
	*is_whole = plan != NULL;
	if (!plan)
		return NULL;
	read_findings(start, plan);
	ed = plan_editor_new(plan, fa);
	struct plan_marks pins = read_marks(&rd, "pins", plan->ar);

	plan_edit_take_marks(ed, pins, read_marks(&rd, "reasons", plan->ar));
	while (*is_whole && rd.at < rd.end)
		*is_whole = read_choices(&rd, ed) || read_goal(&rd, ed) || read_cell(&rd, ed) ||
			read_edit(&rd, ed);
	return ed;
}
