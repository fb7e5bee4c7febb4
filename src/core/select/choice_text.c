/* SPDX-License-Identifier: Apache-2.0 */
/* The selection of topics as text: writing it and reading it. */
#include "core/select/choice.h"

#include <string.h>

#include "base/err.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/tsv.h"
#include "base/typed.h"

static const char cluster_words[] = "# cluster ";

/* ---- written ------------------------------------------------------------------------- */

void choice_put_text(const struct choice *ch, const struct cluster *cl, const char *profile, wall_ms now, struct strbuf *out,
	size_t *n_left_out)
{
	size_t n;
	struct choice_mark *list = choice_list(ch, &n);

	*n_left_out = 0;
	strbuf_put(out, "# topics selected in kafops, one per line\n");
	strbuf_printf(out, "%s%s\n", cluster_words, cl->cluster_id != NULL && topic_name_is_legal(cl->cluster_id) ? cl->cluster_id : "?");
	if (profile != NULL)
		strbuf_printf(out, "# profile %s\n", profile);
	strbuf_printf(out, "# saved %s\n", UNITS_RFC3339(now));
	for (size_t i = 0; i < n; i++) {
		if (topic_name_is_legal(list[i].name))
			strbuf_printf(out, "%s\n", list[i].name);
		else
			++*n_left_out;
	}
	mem_free(&list);
}

/* ---- read ------------------------------------------------------------------------------ */

struct chosen_names {
	struct map *seen;    /* of the names; the values mean nothing */
	char cluster_id[64];
};

static void take_comment(struct chosen_names *nm, const char *line, size_t n)
{
	size_t head = sizeof(cluster_words) - 1;

	if (n <= head || memcmp(line, cluster_words, head) != 0 || nm->cluster_id[0])
		return;
	if (!str_copyn(nm->cluster_id, sizeof(nm->cluster_id), line + head, n - head) || strcmp(nm->cluster_id, "?") == 0)
		nm->cluster_id[0] = '\0';
}

static bool take_line(struct chosen_names *nm, const char *line, size_t n, size_t number, struct err *err)
{
	char name[TOPIC_NAME_MAX + 1];
	const char *begin = line;
	size_t column;

	while (n > 0 && (line[n - 1] == ' ' || line[n - 1] == '\t'))
		n--;
	for (; n > 0 && (*line == ' ' || *line == '\t'); n--)
		line++;
	if (n > 0 && *line == '#')
		take_comment(nm, line, n);
	if (n == 0 || *line == '#')
		return true;
	if (n > 1 && *line == '"' && line[n - 1] == '"') { /* as spreadsheets save it */
		line++;
		n -= 2;
	}
	column = (size_t)(line - begin) + 1;
	SCOPED_STRBUF(cell);

	tsv_read_cell(&cell, line, n); /* the list may be a column of kafops's TSV */
	if (!str_copy(name, sizeof(name), cell.s) || !topic_name_is_legal(name))
		return err_set(err, ERR_FORMAT, "line %zu, column %zu: \"%s\" can't be a topic's name. Write one name per line", number, column,
			       STR_QUOTEN(line, n, 40));
	map_set(nm->seen, name, nm);
	return true;
}

static bool take_lines(struct chosen_names *nm, const char *text, size_t n, struct err *err)
{
	size_t number = 1;

	for (size_t at = 0; at < n; number++) {
		const char *end = memchr(text + at, '\n', n - at);
		size_t len = end != NULL ? (size_t)(end - text) - at : n - at;

		if (!take_line(nm, text + at, len, number, err))
			return false;
		at += len + 1;
	}
	return true;
}

static void mark_names(struct choice *ch, const struct cluster *cl, const struct policy *po, const struct chosen_names *nm, struct choice_loaded *out)
{
	struct map_iter it = map_iter(nm->seen);
	const char *name;

	while (map_next(&it, &name, NULL)) {
		const struct topic *tp = cluster_topic_find(cl, name);

		out->n_names++;
		if (tp == NULL) {
			if (out->n_gone < CHOICE_NAMES_SHOWN && !str_copy(out->gone[out->n_gone], sizeof(out->gone[0]), name))
				out->gone[out->n_gone][0] = '\0';
			out->n_gone++;
		} else if (choice_has(ch, tp)) {
			out->n_already++;
		} else {
			choice_mark_counted(ch, po, tp, &out->tally);
		}
	}
}

bool choice_take_text(struct choice *ch, const struct cluster *cl, const struct policy *po, const char *text, size_t n,
	struct choice_loaded *out, struct err *err)
{
	struct chosen_names nm = { .seen = map_new() };
	struct secret plain;
	bool is_ok = n <= CHOICE_FILE_MAX_BYTES ||
		     err_set(err, ERR_LIMIT, "the file has more than %d bytes, too many for a list of topics", CHOICE_FILE_MAX_BYTES);

	secret_init(&plain);
	typed_text(text, is_ok ? n : 0, true, &plain);
	is_ok = is_ok && typed_check(&plain, err) && take_lines(&nm, secret_reveal(&plain), plain.n, err);
	secret_fini(&plain);

	*out = (struct choice_loaded){ 0 };
	if (is_ok) {
		memcpy(out->cluster_id, nm.cluster_id, sizeof(out->cluster_id));
		mark_names(ch, cl, po, &nm, out);
	}
	map_free(&nm.seen, NULL);
	return is_ok;
}
