/* SPDX-License-Identifier: Apache-2.0 */
/* Finds what has changed in a run since its last save, by a hash of the text of each value. */
#include "core/run/run_saver.h"

#include "base/array.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/str.h"
#include "run_format.h"

/* A list has a hash for each record. Any other field has one. */
struct saved_field {
	uint64_t *hashes;
	size_t n, cap;
};

struct change_line {
	const struct run *run;
	struct strbuf *out;
	struct strbuf value; /* that is being compared */
};

static size_t count_fields(void)
{
	size_t n = 0;

	while (run_fields[n].name)
		n++;
	return n;
}

/* Records the value at this index. True: the file has another value there, or none. */
static bool note_value(struct saved_field *saved, size_t index, const struct strbuf *value)
{
	uint64_t hash = hash_bytes(HASH_START, value->s, value->len);

	if (index == saved->n) {
		*array_push(saved->hashes, saved->n, saved->cap) = hash;
		return true;
	}
	bool has_changed = saved->hashes[index] != hash;

	saved->hashes[index] = hash;
	return has_changed;
}

static void put_name(struct strbuf *out, const struct run_field *field)
{
	bool is_first = out->len == strlen("{");

	strbuf_printf(out, "%s\"%s\":", is_first ? "" : ",", field->name);
}

static void put_changed_value(
	struct change_line *line, const struct run_field *field, struct saved_field *saved)
{
	strbuf_clear(&line->value);
	run_write_value(line->run, field, &line->value);
	if (!note_value(saved, 0, &line->value))
		return;
	put_name(line->out, field);
	strbuf_putn(line->out, line->value.s, line->value.len);
}

static void put_changed_records(
	struct change_line *line, const struct run_field *field, struct saved_field *saved)
{
	struct field_records records = field_records_of(line->run, field);
	size_t start = line->out->len;
	bool has_changed = records.n != saved->n;

	put_name(line->out, field);
	strbuf_putc(line->out, '{');
	for (size_t i = 0; i < records.n; i++) {
		strbuf_clear(&line->value);
		run_write_record(field, records.v + i * field->size, &line->value);
		if (!note_value(saved, i, &line->value))
			continue;
		strbuf_printf(line->out, "\"%zu\":%.*s,", i, (int)line->value.len, line->value.s);
		has_changed = true;
	}
	saved->n = records.n;
	strbuf_printf(line->out, "\"count\":%zu}", records.n);
	if (!has_changed)
		line->out->len = start;
}

static void put_changes(struct run_saver *saver, const struct run *run, struct strbuf *out)
{
	struct change_line line = { .run = run, .out = out };

	strbuf_init(&line.value);
	strbuf_putc(out, '{');
	for (size_t i = 0; run_fields[i].name; i++) {
		if (run_fields[i].type == FIELD_RECORDS)
			put_changed_records(&line, &run_fields[i], &saver->fields[i]);
		else
			put_changed_value(&line, &run_fields[i], &saver->fields[i]);
	}
	strbuf_put(out, "}\n");
	strbuf_fini(&line.value);
}

enum run_save_kind run_saver_next(
	struct run_saver *saver, const struct run *run, size_t appends_from, struct strbuf *out)
{
	/* Other processes read only the start of a file to see that its run has ended. */
	bool may_append = run->n_parts >= appends_from && !run->ended_at.ms;

	strbuf_clear(out);
	if (may_append) {
		if (!saver->fields)
			saver->fields = mem_zalloc(count_fields() * sizeof(*saver->fields));
		put_changes(saver, run, out);
		saver->appended_bytes += out->len;
		/* A rewrite at this size at most doubles the bytes written and read. */
		if (saver->appended_bytes <= saver->whole_bytes)
			return RUN_SAVE_CHANGES;
		strbuf_clear(out);
	} else {
		run_saver_fini(saver);
	}
	run_write(run, out);
	saver->whole_bytes = may_append ? out->len : 0;
	saver->appended_bytes = 0;
	return RUN_SAVE_WHOLE;
}

void run_saver_fini(struct run_saver *saver)
{
	for (size_t i = 0; saver->fields && run_fields[i].name; i++)
		mem_free(&saver->fields[i].hashes);
	mem_free(&saver->fields);
	*saver = (struct run_saver){ 0 };
}
