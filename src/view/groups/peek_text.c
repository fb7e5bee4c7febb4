/* SPDX-License-Identifier: Apache-2.0 */
#include "view/groups/peek_text.h"

#include <string.h>

#include "base/mem.h"
#include "base/utf8.h"

enum {
	LABEL_COLUMNS = 8,
	HEX_ROW_BYTES = 16,
	VALUE_SHOWN = 16384,
	KEY_SHOWN = 1024,
	HEADERS_SHOWN = 100
};

/* ---- the record ---- */

struct lines {
	struct strbuf *out;
	size_t columns;
	bool is_ascii;
};

bool record_is_text(struct record_bytes bytes)
{
	for (size_t i = 0; i < bytes.n; i++) {
		unsigned char c = (unsigned char)bytes.data[i];
		bool is_layout = c == '\t' || c == '\n' || c == '\r';

		if ((c < ' ' && !is_layout) || c == 0x7f)
			return false;
	}
	return utf8_is_valid(bytes.data, bytes.n);
}

/* Keeps all blanks. The indentation keeps a value from imitating a label. */
static void put_line(const struct lines *li, const char *label, const char *text, size_t n)
{
	SCOPED_STRBUF(safe);

	utf8_printable(&safe, text, n, li->is_ascii);
	const char *rest = safe.s;

	do {
		size_t fit = utf8_fit(rest, li->columns - LABEL_COLUMNS);

		strbuf_printf(li->out, "%-*s%.*s\n", LABEL_COLUMNS, label, (int)fit, rest);
		rest += fit;
		label = "";
	} while (*rest);
}

static void put_text(const struct lines *li, const char *text, size_t n)
{
	for (size_t at = 0; at < n;) {
		const char *end = memchr(text + at, '\n', n - at);
		size_t length = end ? (size_t)(end - text) - at : n - at;

		put_line(li, "", text + at, length);
		at += length + 1;
	}
}

/* The layout of xxd. */
static void put_hex(struct strbuf *out, const unsigned char *bytes, size_t n)
{
	for (size_t at = 0; at < n; at += HEX_ROW_BYTES) {
		strbuf_printf(out, "%*s%04zx:", LABEL_COLUMNS, "", at);
		for (size_t i = at; i < at + HEX_ROW_BYTES; i++) {
			if (i % 2 == 0)
				strbuf_putc(out, ' ');
			if (i < n)
				strbuf_printf(out, "%02x", bytes[i]);
			else
				strbuf_put(out, "  ");
		}
		strbuf_put(out, "  ");
		for (size_t i = at; i < at + HEX_ROW_BYTES && i < n; i++)
			strbuf_printf(
				out, "%c", bytes[i] >= ' ' && bytes[i] <= '~' ? bytes[i] : '.');
		strbuf_putc(out, '\n');
	}
}

/* `name` is that of a header, or NULL. */
static void put_bytes(const struct lines *li, const char *label, const char *name,
	struct record_bytes bytes, size_t most)
{
	bool is_text = bytes.data && record_is_text(bytes);
	size_t shown = bytes.n;
	SCOPED_STRBUF(about);

	if (name)
		strbuf_printf(&about, "%.*s: ", KEY_SHOWN, name);
	if (bytes.data)
		strbuf_printf(&about, "%s byte%s", UNITS_COUNT((int64_t)bytes.n),
			bytes.n == 1 ? "" : "s");
	else
		strbuf_put(&about, "null");
	if (shown > most) {
		shown = is_text ? utf8_begin(bytes.data, most) : most;
		strbuf_printf(&about, "; only the first %s are shown", UNITS_COUNT((int64_t)shown));
	}
	put_line(li, label, about.s, about.len);
	if (is_text)
		put_text(li, bytes.data, shown);
	else if (bytes.data)
		put_hex(li->out, (const unsigned char *)bytes.data, shown);
}

void peek_put_record(struct strbuf *out, const struct peek *pk, size_t columns, bool is_ascii)
{
	const struct found_record *found = &pk->search.found[pk->isolation];
	const struct record_contents *record = pk->contents[pk->isolation];
	struct lines li = { out, columns, is_ascii };

	if (found->kind != FOUND_RECORD)
		return;
	strbuf_printf(out, "OFFSET  %lld\n", (long long)found->offset);
	strbuf_printf(out, "TIME    %s\n",
		found->timestamp.ms ? UNITS_RFC3339(found->timestamp) : "none");
	if (!record)
		return;
	put_bytes(&li, "KEY", NULL, record->key, KEY_SHOWN);
	for (size_t i = 0; i < record->n_headers && i < HEADERS_SHOWN; i++)
		put_bytes(&li, "HEADER", record->headers[i].name, record->headers[i].value,
			KEY_SHOWN);
	if (record->n_headers > HEADERS_SHOWN)
		strbuf_printf(out, "HEADER  and %zu more\n", record->n_headers - HEADERS_SHOWN);
	put_bytes(&li, "VALUE", NULL, record->value, VALUE_SHOWN);
}

/* ---- sentences ---- */

const char *peek_failure_text(const struct peek *pk, struct arena *ar)
{
	const char *why = pk->failure;

	if (!why && pk->search.from >= 0)
		why = found_failure(pk->search.found[pk->isolation].kind);
	return why ? arena_printf(ar, "The next record is unknown: %s.", why) : NULL;
}

static const char *why_outside(const struct peek *pk, enum commit_place place, struct arena *ar)
{
	const char *subject = pk->group ? "The group's offset" : "Offset";

	if (place == COMMIT_MISSING)
		return "The group has no offset on this partition.";
	if (place == COMMIT_BELOW_START)
		return arena_printf(ar, "%s %lld is deleted. The log starts at %lld.", subject,
			(long long)pk->offset, (long long)pk->range.start);
	return arena_printf(ar, "%s %lld is beyond the end of the log, %lld.", subject,
		(long long)pk->offset, (long long)pk->range.end);
}

const char *peek_place_text(const struct peek *pk, const struct traffic *tr, struct arena *ar)
{
	struct next_read next = peek_next(pk, pk->isolation);

	if (next.kind == NEXT_UNKNOWN || next.place == COMMIT_INSIDE)
		return NULL;
	const char *why = why_outside(pk, next.place, ar);

	if (!pk->group || next.kind != NEXT_BY_POLICY)
		return why;
	const struct consumer_group *gr = traffic_group(tr, pk->group);
	bool is_share = gr && gr->type == GROUP_SHARE;

	if (is_share && next.place == COMMIT_MISSING)
		return arena_printf(
			ar, "%s The group's share.auto.offset.reset decides where it starts.", why);
	if (is_share)
		return why;
	return arena_printf(ar,
		"%s With auto.offset.reset=latest, Java's default, the group skips up to %s. With "
		"earliest, it starts at offset %lld.",
		why, str_counted(ar, (uint64_t)next.at_stake, "record"), (long long)next.offset);
}

const char *peek_absence_text(const struct peek *pk, struct arena *ar)
{
	const struct found_record *found = &pk->search.found[pk->isolation];

	if (pk->is_fetching || found->kind == FOUND_RECORD || peek_failure_text(pk, ar))
		return NULL;
	if (peek_next(pk, pk->isolation).kind == NEXT_NOTHING)
		return arena_printf(ar, "No record follows. The log ends at offset %lld.",
			(long long)pk->range.end);
	return arena_printf(ar,
		"No record follows until the transaction that is open at offset %lld ends.",
		(long long)found->offset);
}

const char *peek_isolation_text(const struct peek *pk, struct arena *ar)
{
	const struct found_record *any = &pk->search.found[READ_UNCOMMITTED];
	const struct found_record *committed = &pk->search.found[READ_COMMITTED];
	bool is_same = committed->kind == FOUND_RECORD && committed->offset == any->offset;
	bool is_aborted = peek_next(pk, READ_COMMITTED).passes_aborted;
	/* It may have been written between the searches for the two levels. */
	bool is_new = any->offset >= pk->range.end;

	if (any->kind != FOUND_RECORD || is_same || (is_new && !is_aborted))
		return NULL;
	if (committed->kind == FOUND_END && !is_aborted)
		return arena_printf(ar,
			"An open transaction holds back the record at offset %lld, except for "
			"readers with read_uncommitted, Java's default.",
			(long long)any->offset);
	return arena_printf(ar,
		"The record at offset %lld %s aborted. Readers with read_uncommitted, Java's "
		"default, still get it.",
		(long long)any->offset, is_aborted ? "is" : "may be");
}

const char *peek_why_unsaved(const struct peek *pk)
{
	const struct record_contents *record = pk->contents[pk->isolation];

	if (!record)
		return "Nothing was saved, because no value is shown.";
	return record->value.data ? NULL : "Nothing was saved, because the value is null.";
}
