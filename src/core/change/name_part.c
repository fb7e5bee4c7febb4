/* SPDX-License-Identifier: Apache-2.0 */
/* Marks the last word of a name, and further words until no other topic has them all. */
#include "core/change/name_part.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"

enum { SHORT_NAME = 40, WORD_MAX = 12, PIECE_BYTES = 6, PIECES_MAX = 64 };

static const char separators[] = "-._";

/* A word, or some letters of a long word. */
struct name_piece {
	const char *text;
	size_t at, len;
	size_t n_zeros; /* leading ones, which aren't typed */
	bool is_word;
};

struct name_pieces {
	struct name_piece v[PIECES_MAX];
	size_t n;
};

/* False: the name has too many words. */
static bool split(const char *name, struct name_pieces *pieces, struct arena *ar)
{
	for (size_t at = strspn(name, separators); name[at]; at += strspn(name + at, separators)) {
		size_t len = strcspn(name + at, separators);
		bool is_first = at == 0 || strchr(separators, name[at - 1]);
		struct name_piece piece = { .at = at, .is_word = is_first && len <= WORD_MAX };

		if (pieces->n == PIECES_MAX)
			return false;
		piece.len = piece.is_word || len < PIECE_BYTES ? len : PIECE_BYTES;
		piece.text = arena_strndup(ar, name + at, piece.len);
		while (piece.n_zeros + 1 < piece.len && piece.text[piece.n_zeros] == '0')
			piece.n_zeros++;
		pieces->v[pieces->n++] = piece;
		at += piece.len;
	}
	return pieces->n > 0;
}

static size_t typed_bytes(const struct name_piece *piece)
{
	return piece->len - piece->n_zeros;
}

static bool begins_word(const char *name, const char *at)
{
	while (at > name && at[-1] == '0')
		at--;
	return at == name || strchr(separators, at[-1]);
}

static bool has_piece(const char *name, const struct name_piece *piece)
{
	const char *typed = piece->text + piece->n_zeros;
	size_t len = typed_bytes(piece);

	for (const char *at = strstr(name, typed); at; at = strstr(at + 1, typed))
		if (!piece->is_word || (begins_word(name, at) && strchr(separators, at[len])))
			return true;
	return false;
}

/* For each topic that has all chosen pieces, a bit for each piece that it lacks. */
struct rivals {
	uint64_t *lacking;
	size_t n;
};

/* False: no piece tells the name from another one. A longer name has pieces of its own. */
static bool find_rivals(const struct cluster *cl, const char *topic,
	const struct name_pieces *pieces, struct rivals *rivals)
{
	for (size_t i = 0; i < cl->n_topics; i++) {
		const char *other = cl->topics[i]->name;
		uint64_t lacking = 0;

		if (!has_piece(other, &pieces->v[pieces->n - 1]) || str_same(other, topic))
			continue;
		for (size_t k = 0; k < pieces->n; k++)
			if (!has_piece(other, &pieces->v[k]))
				lacking |= UINT64_C(1) << k;
		if (lacking)
			rivals->lacking[rivals->n++] = lacking;
		else if (strlen(other) <= strlen(topic))
			return false;
	}
	return true;
}

/* The only piece that some rival lacks, or else the shortest one that most rivals lack. */
static uint64_t next_piece(const struct name_pieces *pieces, const struct rivals *rivals)
{
	size_t counts[PIECES_MAX] = { 0 }, best = 0;

	for (size_t i = 0; i < rivals->n; i++) {
		if (__builtin_popcountll(rivals->lacking[i]) == 1)
			return rivals->lacking[i];
		for (size_t k = 0; k < pieces->n; k++)
			counts[k] += rivals->lacking[i] >> k & 1;
	}
	for (size_t k = 0; k < pieces->n; k++) {
		bool is_shorter = typed_bytes(&pieces->v[k]) < typed_bytes(&pieces->v[best]);

		if (counts[k] > counts[best] || (counts[k] == counts[best] && is_shorter))
			best = k;
	}
	return UINT64_C(1) << best;
}

/* A bit for each piece. 0: only the whole name is unique. */
static uint64_t choose_pieces(const struct cluster *cl, const char *topic,
	const struct name_pieces *pieces, struct arena *ar)
{
	struct rivals rivals = { .lacking =
					 arena_alloc(ar, (cl->n_topics + 1) * sizeof(uint64_t)) };
	uint64_t chosen = UINT64_C(1) << (pieces->n - 1);

	if (!find_rivals(cl, topic, pieces, &rivals))
		return 0;
	while (rivals.n > 0) {
		size_t n_left = 0;

		chosen |= next_piece(pieces, &rivals);
		for (size_t i = 0; i < rivals.n; i++)
			if (!(rivals.lacking[i] & chosen))
				rivals.lacking[n_left++] = rivals.lacking[i];
		rivals.n = n_left;
	}
	return chosen;
}

/* A number would look like the count of topics. */
static bool is_number(const char *text)
{
	return text[strspn(text, "0123456789")] == '\0';
}

struct name_part name_part_of(const struct cluster *cl, const char *topic, struct arena *ar)
{
	struct name_pieces pieces = { .n = 0 };
	size_t done = 0;
	SCOPED_STRBUF(text);
	SCOPED_STRBUF(marked);

	if (strlen(topic) <= SHORT_NAME || !split(topic, &pieces, ar))
		return (struct name_part){ .text = NULL };
	uint64_t chosen = choose_pieces(cl, topic, &pieces, ar);

	for (size_t i = 0; i < pieces.n; i++) {
		struct name_piece piece = pieces.v[i];
		const char *typed = piece.text + piece.n_zeros;

		if (!(chosen >> i & 1))
			continue;
		strbuf_printf(&text, "%s%s", text.len > 0 ? "-" : "", typed);
		strbuf_printf(&marked, "%.*s[%s]", (int)(piece.at + piece.n_zeros - done),
			topic + done, typed);
		done = piece.at + piece.len;
	}
	if (!chosen || is_number(text.s))
		return (struct name_part){ .text = NULL };
	strbuf_put(&marked, topic + done);
	return (struct name_part){ .text = strbuf_to_arena(&text, ar),
		.marked = strbuf_to_arena(&marked, ar) };
}
