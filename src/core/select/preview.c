/* SPDX-License-Identifier: Apache-2.0 */
#include "core/select/preview.h"

#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/model/model.h"
#include "core/pattern/pattern.h"
#include "core/pattern/policy.h"

/* Each name is bounded by itself (core/pattern/pattern): the clock need not be asked for each. */
enum { NAMES_PER_ASK = 4 };

/* Copied out of the cluster, for what matters is to walk over it fast. */
struct preview_entry {
	const char *name;
	uint32_t partitions, replicas;
	int64_t bytes;
	uint8_t why;         /* enum choice_why, were it not protected */
	uint8_t protection;  /* enum protection; looked up once, when the name first matches what is typed */
	bool is_whole;
	bool is_selected;
};

struct previewer {
	const struct cluster *cl;
	const struct policy *po;
	const struct choice *before;
	struct arena *names;
	struct preview_entry *v;     /* by name, as in the cluster; NULL before the first load */
	size_t n;
	uint64_t gen;        /* of the list of topics */
	uint8_t *roles;      /* of the last look */
	uint64_t version;
	bool is_whole;       /* that look went to the end */
};

struct previewer *previewer_new(const struct cluster *cl, const struct policy *po, const struct choice *before)
{
	struct previewer *pv = mem_zalloc(sizeof(*pv));

	pv->cl = cl;
	pv->po = po;
	pv->before = before;
	return pv;
}

void previewer_free(struct previewer **pp)
{
	struct previewer *pv = *pp;

	if (!pv)
		return;
	arena_free(&pv->names);
	mem_free(&pv->v);
	mem_free(&pv->roles);
	mem_free(pp);
}

/* ---- what there is ---------------------------------------------------------------- */

static void fill(const struct previewer *pv, struct preview_entry *en, const struct topic *tp)
{
	en->why = (uint8_t)choice_judge(pv->po, tp, false, PROTECTION_NONE);
	en->partitions = (uint32_t)tp->n_parts;
	en->replicas = 0;
	for (size_t i = 0; i < tp->n_parts; i++)
		en->replicas += tp->parts[i].n_replicas;
	en->bytes = tp->size_bytes;
	en->is_selected = pv->before != NULL && choice_has(pv->before, tp);
	/* Where all were found nothing needs looking up. */
	en->is_whole = tp->node.know == KNOW_PRESENT && pv->cl->n_disks > 0 &&
		       (tp->n_sized == en->replicas || cluster_size_is_whole(pv->cl, tp));
}

/* Both lists are by name. */
static void keep_protection(struct preview_entry *now, size_t n_now, const struct preview_entry *before, size_t n_before)
{
	for (size_t i = 0, j = 0; i < n_now && j < n_before;) {
		int order = topic_name_cmp(now[i].name, before[j].name);

		if (order == 0)
			now[i].protection = before[j].protection;
		i += order <= 0;
		j += order >= 0;
	}
}

static void load(struct previewer *pv)
{
	struct arena *names = arena_new(0);
	size_t n = pv->cl->n_topics;
	struct preview_entry *v = mem_array(n + 1, sizeof(*v));

	for (size_t i = 0; i < n; i++) {
		const struct topic *tp = pv->cl->topics[i];

		v[i].name = arena_strdup(names, tp->name);
		fill(pv, &v[i], tp);
	}
	keep_protection(v, n, pv->v, pv->n);
	arena_free(&pv->names);
	mem_free(&pv->v);
	mem_free(&pv->roles);
	*pv = (struct previewer){ .cl = pv->cl, .po = pv->po, .before = pv->before, .names = names, .v = v, .n = n, .gen = pv->cl->topics_gen, .version = pv->version };
	pv->roles = mem_array(n + 1, sizeof(*pv->roles));
}

bool previewer_update(struct previewer *pv, const struct changes *changes)
{
	if (pv->v == NULL || pv->gen != pv->cl->topics_gen || pv->n != pv->cl->n_topics) {
		load(pv);
		return true;
	}
	if (changes == NULL || (changes->bits & CHG_DISKS)) {
		for (size_t i = 0; i < pv->n; i++)
			fill(pv, &pv->v[i], pv->cl->topics[i]);
		return true;
	}
	for (size_t i = 0; i < changes->n_topics; i++) {
		bool is_there;
		size_t at = cluster_topic_place(pv->cl, changes->topics[i]->name, &is_there);

		if (is_there)
			fill(pv, &pv->v[at], pv->cl->topics[at]);
	}
	return changes->n_topics > 0;
}

static enum choice_why why_not(const struct previewer *pv, struct preview_entry *en)
{
	if (en->why == CHOICE_INTERNAL || en->why == CHOICE_UNREAD)
		return (enum choice_why)en->why;
	if (en->protection == PROTECTION_UNKNOWN)
		en->protection = (uint8_t)policy_protection(pv->po, en->name, NULL);
	return en->protection > PROTECTION_NONE ? CHOICE_PROTECTED : (enum choice_why)en->why;
}

/* ---- what was meant ------------------------------------------------------------------ */

static bool is_plain(const char *s)
{
	for (; *s; s++)
		if (!ascii_is_alnum_or(*s, "._-|"))
			return false;
	return true;
}

/* Whether `name` stands among alternatives that are plain names. */
static bool is_alternative(const char *prepared, const char *name)
{
	size_t n = strlen(name);

	for (const char *s = prepared;; s++) {
		size_t len = strcspn(s, "|");

		if (len == n && memcmp(s, name, n) == 0)
			return true;
		s += len;
		if (!*s)
			return false;
	}
}

static void put_escaped(struct strbuf *sb, const char *plain)
{
	for (; *plain; plain++)
		strbuf_printf(sb, "%s%c", *plain == '.' ? "\\" : "", *plain == '|' ? ',' : *plain);
}

/* A name may be typed as it stands, and its dots then take any character. */
static void hint_dots(const char *prepared, size_t n_literal, const char *other, struct strbuf *out)
{
	if (n_literal == 0) {
		strbuf_printf(out, "No topic is named `%s`. As a pattern it matches `%s`, because \".\" is any character", prepared, other);
		return;
	}
	strbuf_printf(out, "A dot matches any character, so `%s` also matches `%s`. Type ", prepared, other);
	put_escaped(out, prepared);
	strbuf_put(out, n_literal == 1 ? " for that topic alone" : " for those topics alone");
}

static size_t count_holding(const struct cluster *cl, const char *text, bool at_start)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_topics; i++)
		n += at_start ? str_starts(cl->topics[i]->name, text) : strstr(cl->topics[i]->name, text) != NULL;
	return n;
}

size_t preview_part_meant(const struct cluster *cl, const char *prepared, bool *at_start, struct strbuf *meant)
{
	size_t n;

	if (!is_plain(prepared) || strchr(prepared, '|') != NULL)
		return 0;
	n = count_holding(cl, prepared, true);
	*at_start = n > 0;
	if (n == 0)
		n = count_holding(cl, prepared, false);
	if (n == 0)
		return 0;
	strbuf_put(meant, *at_start ? "" : ".*");
	put_escaped(meant, prepared);
	strbuf_put(meant, ".*");
	return n;
}

static void hint_part(const struct previewer *pv, const char *prepared, struct strbuf *out)
{
	SCOPED_STRBUF(meant);
	bool at_start;
	size_t n;

	n = preview_part_meant(pv->cl, prepared, &at_start, &meant);
	if (n > 0)
		strbuf_printf(out, "The whole name must match. %s %s: type %s", UNITS_COUNT((int64_t)n),
			      at_start ? n == 1 ? "name starts with this" : "names start with this" : n == 1 ? "name contains this" : "names contain this", meant.s);
}

struct literal {
	size_t n;            /* matches that are named as they were typed */
	const char *other;   /* the first that is not; NULL: none */
};

/* How many it would mark; 0, too, where that can't be said in time. */
static size_t count_taken(struct previewer *pv, const char *typed, bool (*is_late)(void *ctx), void *ctx)
{
	struct pattern *pn = pattern_new(typed, NULL);
	size_t n = 0;

	for (size_t i = 0; pn != NULL && i < pv->n; i++) {
		enum pattern_match found = i % NAMES_PER_ASK == 0 && is_late(ctx) ? PATTERN_GAVE_UP : pattern_test(pn, pv->v[i].name, NULL);

		if (found == PATTERN_GAVE_UP) {
			n = 0;
			break;
		}
		n += found == PATTERN_YES && pv->v[i].why != CHOICE_UNREAD;
	}
	pattern_free(&pn);
	return n;
}

static void hint_star(struct previewer *pv, const char *prepared, bool (*is_late)(void *ctx), void *ctx, struct preview *out)
{
	SCOPED_STRBUF(meant);
	size_t n;

	n = pattern_star_meant(prepared, &meant) ? count_taken(pv, meant.s, is_late, ctx) : 0;
	if (n > out->n_match && !str_printf(out->hint, sizeof(out->hint), "`*` repeats the character before it. Any text is `.*`: `%s` matches %s", meant.s,
				 UNITS_COUNT((int64_t)n)))
		out->hint[0] = '\0';
}

static void set_hint(const struct previewer *pv, const char *prepared, const struct literal *li, struct preview *out)
{
	SCOPED_STRBUF(sb);

	if (li->other != NULL && (li->n > 0 || strchr(prepared, '|') == NULL))
		hint_dots(prepared, li->n, li->other, &sb);
	else if (out->n_match == 0)
		hint_part(pv, prepared, &sb);
	if (!str_copy(out->hint, sizeof(out->hint), sb.s))
		out->hint[0] = '\0';
}

/* ---- a look --------------------------------------------------------------------------- */

static void take(struct previewer *pv, size_t i, enum preview_role role, struct preview *out)
{
	const struct preview_entry *en = &pv->v[i];

	out->takes.topics++;
	out->takes.partitions += en->partitions;
	out->takes.replicas += en->replicas;
	out->takes.bytes += en->bytes;
	out->takes.is_whole = out->takes.is_whole && en->is_whole;
	out->n_new += role == PREVIEW_NEW;
	pv->roles[i] = (uint8_t)role;
}

/* Whatever is typed, these topics stay selected. */
static void take_selected(struct previewer *pv, struct preview *out)
{
	memset(pv->roles, PREVIEW_NONE, pv->n);
	for (size_t i = 0; i < pv->n; i++)
		if (pv->v[i].is_selected)
			take(pv, i, PREVIEW_SELECTED, out);
}

static void take_match(struct previewer *pv, size_t i, struct preview *out)
{
	struct preview_entry *en = &pv->v[i];
	enum choice_why why = why_not(pv, en);

	if (why != CHOICE_OK)
		choice_tally_strike(&out->struck, why, en->name);
	if (en->is_selected)
		return;
	if (why == CHOICE_UNREAD)
		pv->roles[i] = PREVIEW_UNREAD;
	else
		take(pv, i, PREVIEW_NEW, out);
}

static void note_literal(struct literal *li, const char *prepared, const char *name)
{
	if (is_alternative(prepared, name))
		li->n++;
	else if (li->other == NULL)
		li->other = name;
}

/* ---- all ----------------------------------------------------------------------------------- */

static void begin_look(struct previewer *pv, struct preview *out)
{
	*out = (struct preview){ .version = ++pv->version, .roles = pv->roles, .takes.is_whole = true, .n_topics = pv->n };
	pv->is_whole = false;
	take_selected(pv, out);
}

static void walk(struct previewer *pv, struct pattern *pn, bool (*is_late)(void *ctx), void *ctx, struct preview *out)
{
	const char *prepared = pattern_prepared(pn);
	bool plain = is_plain(prepared);
	struct literal li = { 0 };

	for (; out->n_looked < pv->n; out->n_looked++) {
		const char *name = pv->v[out->n_looked].name;
		enum pattern_match found;

		if (out->n_looked % NAMES_PER_ASK == 0 && is_late(ctx)) {
			out->is_late = true;
			return;
		}
		found = pattern_test(pn, name, &out->err);
		if (found == PATTERN_GAVE_UP) {
			struct preview cut_off = *out;

			begin_look(pv, out); /* the matches so far can't be selected */
			out->err = cut_off.err;
			out->n_looked = cut_off.n_looked;
			out->is_too_complex = true;
			return;
		}
		if (found == PATTERN_NO)
			continue;
		out->n_match++;
		if (plain)
			note_literal(&li, prepared, name);
		take_match(pv, out->n_looked, out);
	}
	pv->is_whole = true;
	hint_star(pv, prepared, is_late, ctx, out);
	if (plain)
		set_hint(pv, prepared, &li, out);
}

/* Kafka drops the blanks, so `tmp .*` also matches tmp-1. */
static void hint_blanks(const char *typed, const char *prepared, struct preview *out)
{
	const char *blank = strchr(typed + strspn(typed, " "), ' ');
	char rest[PREVIEW_HINT_MAX];

	if (!blank || !blank[strspn(blank, " ")])
		return;
	memcpy(rest, out->hint, sizeof(rest));
	if (!str_printf(out->hint, sizeof(out->hint), "Blanks don't count, so the pattern is `%s`%s%s", prepared, *rest ? ". " : "", rest))
		memcpy(out->hint, rest, sizeof(rest));
}

void previewer_look(struct previewer *pv, const char *typed, bool (*is_late)(void *ctx), void *ctx, struct preview *out)
{
	struct pattern *pn;

	if (pv->v == NULL)
		load(pv);
	begin_look(pv, out);
	out->is_empty = typed[strspn(typed, " ")] == '\0';
	if (out->is_empty)
		return;
	pn = pattern_new(typed, &out->err);
	if (pn == NULL) {
		out->is_bad = true;
		return;
	}
	walk(pv, pn, is_late, ctx, out);
	hint_blanks(typed, pattern_prepared(pn), out);
	pattern_free(&pn);
}

bool previewer_mark(const struct previewer *pv, struct choice *ch, size_t *n)
{
	*n = 0;
	if (!pv->is_whole || pv->gen != pv->cl->topics_gen)
		return false;
	for (size_t i = 0; i < pv->n; i++) {
		const struct topic *tp = pv->cl->topics[i];

		if (pv->roles[i] == PREVIEW_NEW && identity_is_known(&tp->identity))
			*n += choice_mark(ch, tp, false);
	}
	return true;
}
