/* SPDX-License-Identifier: Apache-2.0 */
/* Checks types as strictly as Kafka's DecodeJson does: neither "1" nor 1.0 is an integer. */
#include "plan_json_reader.h"

#include <string.h>
#include <strings.h>

#include "base/mem.h"
#include "base/oddchar.h"

__attribute__((format(printf, 5, 0))) static void report(struct plan_reader *rd,
	struct text_place place, enum severity severity, const char *kind, const char *fmt,
	va_list ap)
{
	struct plan_entry where = { .partition = -1, .line = place.line, .column = place.column };
	SCOPED_STRBUF(text);

	if (rd->n_found[severity]++ >= READER_FINDINGS_MAX)
		return;
	strbuf_vprintf(&text, fmt, ap);
	plan_report(rd->plan, &where, severity, kind, "%s", text.s);
}

__attribute__((format(printf, 3, 0))) static void report_syntax(
	void *ctx, struct text_place place, const char *fmt, va_list ap)
{
	struct plan_reader *rd = ctx;

	rd->is_not_json = true;
	report(rd, place, SEVERITY_ERROR, "not-json", fmt, ap);
}

void reader_report(struct plan_reader *rd, struct text_place place, enum severity severity,
	const char *kind, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	if (!rd->wk.is_lost)
		report(rd, place, severity, kind, fmt, ap);
	va_end(ap);
}

void reader_init(struct plan_reader *rd, struct plan *plan, const char *text, size_t n)
{
	*rd = (struct plan_reader){ .plan = plan };
	json_walk_init(&rd->wk, text, n);
	rd->wk.on_fault = report_syntax;
	rd->wk.ctx = rd;
}

void reader_fini(struct plan_reader *rd)
{
	for (int severity = SEVERITY_ERROR; severity > SEVERITY_INFO; severity--)
		if (rd->n_found[severity] > READER_FINDINGS_MAX)
			plan_report(rd->plan, NULL, severity, "more-findings",
				"The file has %s %ss in its format. Only the first %d are listed.",
				UNITS_COUNT((int64_t)rd->n_found[severity]),
				severity_name(severity), READER_FINDINGS_MAX);
	json_walk_fini(&rd->wk);
}

static const char *const kind_names[] = {
	[WALK_OBJECT] = "an object { }",
	[WALK_LIST] = "a list [ ]",
	[WALK_STRING] = "a string in quotes",
	[WALK_INTEGER] = "a whole number from 0 to 2147483647",
};

bool reader_value(
	struct plan_reader *rd, enum walk_kind kind, const char *what, struct walk_value *value)
{
	*value = json_walk_value(&rd->wk);
	if (value->kind == kind && value->n >= 0 && value->n <= INT32_MAX)
		return true;
	if (value->kind == WALK_STRING)
		reader_report(rd, value->place, SEVERITY_ERROR, "wrong-type",
			"%s must be %s, not the string \"%s\".", what,
			kind == WALK_INTEGER ? "a number without quotes" : kind_names[kind],
			STR_QUOTE(rd->wk.text.s, 40));
	else if (value->kind != WALK_BROKEN)
		reader_report(rd, value->place, SEVERITY_ERROR, "wrong-type",
			"%s must be %s, not %s.", what, kind_names[kind],
			value->kind < WALK_STRING ? kind_names[value->kind]
						  : STR_QUOTE(rd->wk.text.s, 40));
	json_walk_skip(&rd->wk, value);
	return false;
}

int32_t reader_number(struct plan_reader *rd, const char *what)
{
	struct walk_value value;

	return reader_value(rd, WALK_INTEGER, what, &value) ? (int32_t)value.n : -1;
}

const char *reader_string(
	struct plan_reader *rd, const char *what, enum severity if_odd, struct arena *ar)
{
	const struct strbuf *text = &rd->wk.text;
	const struct oddchar *odd;
	struct walk_value value;
	int32_t cp;

	if (!reader_value(rd, WALK_STRING, what, &value))
		return NULL;
	if (text->len > READER_STRING_MAX) {
		reader_report(rd, value.place, SEVERITY_ERROR, "too-long",
			"%s is longer than %d bytes.", what, READER_STRING_MAX);
		return NULL;
	}
	odd = oddchar_find(text->s, text->len, &cp);
	if (odd)
		reader_report(rd, value.place, if_odd, "odd-character",
			"%s contains %s (U+%04X). Retype it.", what, odd->name, (unsigned)cp);
	return arena_strndup(ar, text->s, text->len);
}

void reader_skip(struct plan_reader *rd)
{
	struct walk_value value = json_walk_value(&rd->wk);

	json_walk_skip(&rd->wk, &value);
}

static const char *nearest_name(const char *typed, const char *const *names)
{
	size_t distance;

	while (*names && strcasecmp(typed, *names) != 0 && !str_is_near(typed, *names, &distance))
		names++;
	return *names;
}

static void report_unknown(struct plan_reader *rd, const char *const *names)
{
	const char *typed = rd->wk.text.s, *meant;
	char hint[64] = "";

	for (size_t i = 0; i < rd->n_unknown; i++)
		if (str_same(rd->unknown[i], typed))
			return;
	if (rd->n_unknown < READER_UNKNOWN_MAX)
		rd->unknown[rd->n_unknown++] =
			arena_strndup(rd->plan->ar, typed, READER_STRING_MAX);
	meant = nearest_name(typed, names);
	if (meant)
		str_printf(hint, sizeof(hint), " Did you mean \"%s\"?", meant);
	reader_report(rd, rd->wk.field_place, SEVERITY_WARNING, "unknown-field",
		"The unknown field \"%s\" is ignored, here and below.%s", STR_QUOTE(typed, 40),
		hint);
}

bool reader_next_field(struct plan_reader *rd, struct reader_object *object)
{
	while (json_walk_next(&rd->wk, &object->value)) {
		int i = 0;

		while (object->names[i] && strcmp(object->names[i], rd->wk.text.s) != 0)
			i++;
		if (!object->names[i]) {
			report_unknown(rd, object->names);
		} else if (object->seen & 1U << i) {
			reader_report(rd, rd->wk.field_place, SEVERITY_ERROR, "duplicate-field",
				"The field \"%s\" is given twice. Kafka's tool would use only the "
				"last one. Remove one.",
				object->names[i]);
		} else {
			object->seen |= 1U << i;
			object->field = i;
			return true;
		}
		reader_skip(rd);
	}
	return false;
}

void reader_require(struct plan_reader *rd, const struct reader_object *object, int field)
{
	if (!(object->seen & 1U << field))
		reader_report(rd, object->value.place, SEVERITY_ERROR, "missing-field",
			"The field \"%s\" is missing in this object.", object->names[field]);
}
