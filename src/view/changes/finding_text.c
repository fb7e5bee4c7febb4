/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/finding_text.h"

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/units.h"
#include "core/change/command.h"
#include "view/list/names.h"
#include "journal_wording.h"

/* What two findings have in common that stand together. */
static void put_key(const struct finding *fi, struct strbuf *key)
{
	const char *text = or_unknown(fi->text);

	if (fi->cause != NULL)
		text = fi->cause;
	else if (fi->text_of_many != NULL && finding_shows_use(fi))
		text = fi->text_of_many; /* each topic has its own rate or owner */
	strbuf_clear(key);
	strbuf_printf(key, "%d %s: %s", (int)fi->severity, or_unknown(fi->kind), text);
}

static void add(struct finding_group *fg, const struct finding *fi)
{
	if (fg->n == 0)
		fg->first = fi;
	fg->n++;
	fg->n_replicas += fi->n_replicas;
	if (fi->topic != NULL && fg->n_names < FINDING_NAMES)
		fg->names[fg->n_names++] = fi->topic;
}

struct finding_group *finding_groups(const struct finding *v, size_t n, size_t *n_groups)
{
	struct finding_group *groups = n > 0 ? mem_array(n, sizeof(*groups)) : NULL;
	struct map *by_key = map_new();
	SCOPED_STRBUF(key);

	*n_groups = 0;
	for (size_t i = 0; i < n; i++) {
		struct finding_group *fg = NULL;

		if (v[i].topic != NULL) {
			put_key(&v[i], &key);
			fg = map_find(by_key, key.s);
		}
		if (fg == NULL) {
			fg = &groups[(*n_groups)++];
			if (v[i].topic != NULL)
				map_set(by_key, key.s, fg);
		}
		add(fg, &v[i]);
	}
	map_free(&by_key, NULL);
	return groups;
}

/* ---- words ------------------------------------------------------------------------------------ */

enum { NAME_COLUMNS = 60 };

/* One name is shown whole; of several, each is short enough to see the others. */
static void put_names(const struct finding_group *fg, const struct cluster *cl, struct strbuf *out)
{
	for (size_t i = 0; i < fg->n_names; i++) {
		strbuf_put(out, i == 0 ? "" : fg->n == fg->n_names && i + 1 == fg->n ? " and " : ", ");
		if (fg->n == 1 || !cl || !cluster_topic_find(cl, fg->names[i]))
			strbuf_put(out, fg->names[i]);
		else
			names_put((struct names){ .cl = cl }, out, fg->names[i], NAME_COLUMNS);
	}
	if (fg->n > fg->n_names)
		strbuf_printf(out, " and %s more", UNITS_COUNT((int64_t)(fg->n - fg->n_names)));
}

void finding_group_text(const struct finding_group *fg, size_t n_topics, const struct cluster *cl, struct strbuf *out)
{
	const struct finding *fi = fg->first;
	bool is_named = fg->n_names > 0 && fg->n != n_topics;

	if (fg->n > 1 && fi->cause != NULL) {
		strbuf_printf(out, "%s The deletion will wait for the %s replicas there", fi->cause, UNITS_COUNT((int64_t)fg->n_replicas));
		if (is_named) {
			strbuf_put(out, " (");
			put_names(fg, cl, out);
			strbuf_putc(out, ')');
		}
		strbuf_putc(out, '.');
		return;
	}
	if (is_named) {
		put_names(fg, cl, out);
		strbuf_put(out, ": ");
	}
	strbuf_put(out, fg->n > 1 && fi->text_of_many != NULL ? fi->text_of_many : or_unknown(fi->text));
}
