/* SPDX-License-Identifier: Apache-2.0 */
/* Makes problems of findings: joins those with one cause, sorts them, fills in their texts. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/tool_command.h"
#include "problems_parts.h"

/* ---- order ---------------------------------------------------------------------------------- */

static int found_cmp(const void *a, const void *b)
{
	const struct found *p = *(struct found *const *)a, *q = *(struct found *const *)b;
	int by = q->is_poison - p->is_poison;

	if (by == 0)
		by = (int)p->kind - (int)q->kind;
	if (by == 0)
		by = topic_name_cmp(p->topic != NULL ? p->topic : "", q->topic != NULL ? q->topic : "");
	if (by == 0)
		by = ids_cmp(&p->partition, &q->partition);
	if (by == 0)
		by = ids_cmp(&p->broker, &q->broker);
	return by != 0 ? by : strcmp(p->key, q->key);
}

/* ---- which belong together --------------------------------------------------------------------- */

/* Findings in order; those that can cause others first come by themselves, too. */
struct sorted {
	struct found **v, **causes;
	size_t n, n_causes;
};

static struct sorted sorted_new(const struct map *found)
{
	struct sorted so = { .v = mem_array(map_count(found) + 1, sizeof(*so.v)), .causes = mem_array(map_count(found) + 1, sizeof(*so.causes)) };
	struct map_iter it = map_iter(found);
	void *p;

	while (map_next(&it, NULL, &p))
		so.v[so.n++] = p;
	if (so.n > 1)
		qsort(so.v, so.n, sizeof(*so.v), found_cmp);
	for (size_t i = 0; i < so.n; i++)
		if (problem_rules[so.v[i]->kind].causes != 0)
			so.causes[so.n_causes++] = so.v[i];
	return so;
}

/* A cause of a broker causes what is found on that broker. */
static struct found *cause_of(const struct sorted *so, const struct found *fo)
{
	for (size_t i = 0; i < so->n_causes; i++) {
		struct found *by = so->causes[i];
		const struct problem_rule *rule = &problem_rules[by->kind];

		if ((rule->causes & UINT64_C(1) << fo->kind) != 0 && (rule->join != JOIN_BROKER || by->broker == fo->broker))
			return by;
	}
	return NULL;
}

/* The first cause; NULL: a cause may be there, and isn't sure yet. What was listed before stays for so long. */
static struct found *top_of(const struct sorted *so, struct found *fo)
{
	struct found *top = fo, *by;

	while ((by = cause_of(so, top)) != NULL) {
		if (!by->is_ripe)
			return fo->is_listed ? top : NULL;
		top = by;
	}
	return top;
}

/* The same for findings that are one problem. */
static const char *problem_key(struct problem_list *tl, const struct found *fo)
{
	enum problem_join join = problem_rules[fo->kind].join;

	if (join == JOIN_NONE)
		return fo->key;
	return arena_printf(tl->text, "%d/%p/%d", (int)fo->kind, (const void *)fo->advice->mends, join == JOIN_BROKER ? fo->broker : BROKER_NONE);
}

/* ---- texts --------------------------------------------------------------------------------------- */

/* What the findings of a problem share; those of its kind count, not what it causes. */
struct joined {
	const struct found *first;
	struct found **v;       /* all, in order: first those of the problem's kind */
	size_t n, cap, n_own;
	const char *topic, *place;
	int32_t partition, broker;
};

static void join(struct joined *jo, struct found *fo)
{
	*array_push(jo->v, jo->n, jo->cap) = fo;
	fo->is_listed = true;
	if (jo->first == NULL) {
		*jo = (struct joined){ fo, jo->v, jo->n, jo->cap, 1, fo->topic, fo->place, fo->partition, fo->broker };
	} else if (fo->kind == jo->first->kind) {
		jo->n_own++;
		jo->topic = str_same(jo->topic, fo->topic) ? jo->topic : NULL;
		jo->place = str_same(jo->place, fo->place) ? jo->place : NULL;
		jo->partition = jo->partition == fo->partition && jo->topic != NULL ? fo->partition : -1;
		jo->broker = jo->broker == fo->broker ? fo->broker : BROKER_NONE;
	}
}

static void put_id(struct strbuf *sb, int32_t id, int32_t none, const char *word)
{
	if (id == none)
		strbuf_put(sb, word);
	else
		strbuf_printf(sb, "%d", id);
}

/* Names come from outside: a command that is copied must not hold another one. */
static void put_name(struct strbuf *sb, const char *name, const char *word)
{
	if (name != NULL && str_same(name, "/config/brokers/<default>"))
		strbuf_printf(sb, "'%s'", name);
	else
		strbuf_put(sb, name != NULL && tool_word_is_plain(name) ? name : word);
}

static void put_plan(const struct joined *jo, struct strbuf *sb)
{
	size_t n = 0;

	for (size_t i = 0; i < jo->n_own && n < PLANS_MAX; i++)
		if (jo->v[i]->plan != NULL)
			strbuf_printf(sb, "%s%s", n++ > 0 ? "," : "", jo->v[i]->plan);
}

static void put_value(const struct problem_list *tl, const struct joined *jo, const char *name, size_t n, struct strbuf *sb)
{
	if (strncmp(name, "topic", n) == 0)
		put_name(sb, jo->topic, "TOPIC");
	else if (strncmp(name, "place", n) == 0)
		put_name(sb, jo->place, "NAME");
	else if (strncmp(name, "partition", n) == 0)
		put_id(sb, jo->partition, -1, "PARTITION");
	else if (strncmp(name, "broker", n) == 0)
		put_id(sb, jo->broker, BROKER_NONE, "ID");
	else if (strncmp(name, "plan", n) == 0)
		put_plan(jo, sb);
	else if (strncmp(name, "data", n) == 0)
		strbuf_put(sb, jo->first->plan);
	else if (strncmp(name, "kafka", n) == 0)
		strbuf_put(sb, tl->kafka);
	else if (strncmp(name, "zk-shell", n) == 0)
		strbuf_put(sb, tl->zk_shell);
	else
		strbuf_put(sb, UNITS_COUNT((int64_t)jo->n_own));
}

/* Braces in a template are placeholders where a small letter follows; JSON has none there.
 * Braces with a bar name an action, and stay for view/list/advice.h. */
static void fill_into(const struct problem_list *tl, const struct joined *jo, const char *text, struct strbuf *sb)
{
	while (*text != '\0') {
		size_t n = strcspn(text, "{");

		strbuf_printf(sb, "%.*s", (int)n, text);
		text += n;
		if (text[0] == '{' && text[1] >= 'a' && text[1] <= 'z' && text[strcspn(text, "|}")] != '|') {
			n = strcspn(text + 1, "}");
			put_value(tl, jo, text + 1, n, sb);
			text += n + 2;
		} else if (text[0] == '{') {
			strbuf_put(sb, "{");
			text++;
		}
	}
}

static const char *fill(struct problem_list *tl, const struct joined *jo, const char *text)
{
	SCOPED_STRBUF(sb);

	if (text == NULL)
		return "";
	fill_into(tl, jo, text, &sb);
	return strbuf_to_arena(&sb, tl->text);
}

/* A command for each finding, without those that say the same as the one before; or one with a plan of all. */
static const char *commands(struct problem_list *tl, const struct joined *jo)
{
	const char *text = jo->first->advice->command;
	SCOPED_STRBUF(sb);
	SCOPED_STRBUF(line);
	size_t last = 0; /* where the last command begins in `sb` */

	if (text == NULL || strstr(text, "{plan}") != NULL)
		return text != NULL && jo->first->plan == NULL ? "" : fill(tl, jo, text);
	for (size_t i = 0; i < jo->n_own && i < PLANS_MAX; i++) {
		struct found *fo = jo->v[i];
		const struct joined one = { fo, &fo, 1, 1, 1, fo->topic, fo->place, fo->partition, fo->broker };

		strbuf_clear(&line);
		if (fo->advice->command != NULL && (fo->plan != NULL || strstr(fo->advice->command, "{data}") == NULL))
			fill_into(tl, &one, fo->advice->command, &line);
		if (line.len == 0 || str_same(sb.s + last, line.s))
			continue;
		strbuf_put(&sb, sb.len > 0 ? "\n" : "");
		last = sb.len;
		strbuf_put(&sb, line.s);
	}
	return strbuf_to_arena(&sb, tl->text);
}

/* Without the broker, where all have the same. */
static void put_short(struct strbuf *sb, const struct joined *jo, const struct found *fo)
{
	if (fo->topic == NULL) {
		strbuf_put(sb, jo->broker != BROKER_NONE && fo->place != NULL ? fo->place : fo->subject);
		return;
	}
	strbuf_put(sb, fo->topic);
	if (fo->partition >= 0)
		strbuf_printf(sb, " %d", fo->partition);
	if (fo->broker != BROKER_NONE && jo->broker == BROKER_NONE)
		strbuf_printf(sb, " on broker %d", fo->broker);
}

/* "pay 0, pay 1 and 7 more on broker 3" */
static const char *subject_of(struct problem_list *tl, const struct joined *jo)
{
	enum { NAMED = 2 };
	SCOPED_STRBUF(sb);

	if (jo->n_own == 1)
		return arena_strdup(tl->text, jo->first->subject);
	for (size_t i = 0; i < jo->n_own && i < NAMED; i++) {
		strbuf_put(&sb, i == 0 ? "" : jo->n_own == NAMED ? " and " : ", ");
		put_short(&sb, jo, jo->v[i]);
	}
	if (jo->n_own > NAMED)
		strbuf_printf(&sb, " and %s more", UNITS_COUNT((int64_t)(jo->n_own - NAMED)));
	if (jo->broker != BROKER_NONE)
		strbuf_printf(&sb, " on broker %d", jo->broker);
	return strbuf_to_arena(&sb, tl->text);
}

static void put_parts(struct problem_list *tl, const struct joined *jo, struct problem *t)
{
	size_t n = jo->n < PROBLEM_PARTS_MAX ? jo->n : PROBLEM_PARTS_MAX;
	struct problem_part *parts;

	t->n = jo->n;
	t->n_own = jo->n_own;
	if (jo->n == 1)
		return;
	parts = arena_alloc(tl->text, n * sizeof(*parts));
	for (size_t i = 0; i < n; i++) {
		const struct found *fo = jo->v[i];

		parts[i] = (struct problem_part){
			.kind = problem_kind_name(fo->kind), .subject = arena_strdup(tl->text, fo->subject), .what = arena_strdup(tl->text, fo->what),
			.topic = fo->topic != NULL ? arena_strdup(tl->text, fo->topic) : NULL, .broker = fo->broker,
		};
	}
	t->parts = parts;
	t->n_parts = n;
}

static void put_since(const struct joined *jo, struct problem *t)
{
	t->since = jo->first->since;
	t->since_exact = jo->first->since_exact;
	for (size_t i = 1; i < jo->n_own; i++)
		if (jo->v[i]->since.ms < t->since.ms) {
			t->since = jo->v[i]->since;
			t->since_exact = jo->v[i]->since_exact;
		}
}

static void put_problem(struct problem_list *tl, const struct joined *jo, struct problem *t)
{
	const struct found *first = jo->first;
	const struct problem_rule *rule = &problem_rules[first->kind];

	*t = (struct problem){
		.kind = first->kind, .is_poison = first->is_poison, .key = problem_key(tl, first), .subject = subject_of(tl, jo),
		.what = jo->n_own > 1 ? fill(tl, jo, rule->many) : arena_strdup(tl->text, first->what),
		.next = fill(tl, jo, first->advice->next), .mends = fill(tl, jo, first->advice->mends), .command = commands(tl, jo),
		.moves_controller = first->advice->moves_controller, .broker = jo->broker, .partition = jo->partition,
		.topic = jo->topic != NULL ? arena_strdup(tl->text, jo->topic) : NULL,
	};
	if (t->command[0] != '\0' && first->advice->needs_2_6)
		t->mends = arena_printf(tl->text, "%s The command needs the tools of Kafka 2.6 or later.", t->mends);
	put_since(jo, t);
	put_parts(tl, jo, t);
}

/* ---- the list ---------------------------------------------------------------------------------------- */

void problem_list_init(struct problem_list *tl)
{
	*tl = (struct problem_list){ .by_key = map_new(), .text = arena_new(0), .kafka = mem_strdup(""), .zk_shell = mem_strdup("") };
}

void problem_list_fini(struct problem_list *tl)
{
	map_free(&tl->by_key, NULL);
	arena_free(&tl->text);
	mem_free(&tl->kafka);
	mem_free(&tl->zk_shell);
	mem_free(&tl->v);
}

/* The index of the problem with this key, which is made if need be. */
static size_t index_of(struct problem_list *tl, const char *key, size_t *n)
{
	uintptr_t at = (uintptr_t)map_find(tl->by_key, key);

	if (at == 0) {
		at = ++*n;
		map_set(tl->by_key, key, (void *)at);
	}
	return at - 1;
}

/* Problems first, in order, then what they cause. */
static size_t join_all(struct problem_list *tl, const struct sorted *so, struct joined *jos)
{
	size_t n = 0;

	for (size_t i = 0; i < so->n; i++)
		if (so->v[i]->is_ripe && top_of(so, so->v[i]) == so->v[i])
			join(&jos[index_of(tl, problem_key(tl, so->v[i]), &n)], so->v[i]);
	for (size_t i = 0; i < so->n; i++) {
		struct found *top = so->v[i]->is_ripe ? top_of(so, so->v[i]) : NULL;
		size_t at;

		if (top == NULL || top == so->v[i])
			continue;
		at = index_of(tl, problem_key(tl, top), &n);
		join(&jos[at], so->v[i]);
		map_set(tl->by_key, problem_key(tl, so->v[i]), (void *)(uintptr_t)(at + 1));
	}
	return n;
}

void problem_list_make(struct problem_list *tl, const struct map *found)
{
	struct sorted so = sorted_new(found);
	struct joined *jos = mem_zalloc((so.n + 1) * sizeof(*jos));

	map_clear(tl->by_key, NULL);
	arena_clear(tl->text);
	tl->n = join_all(tl, &so, jos);
	array_reserve(tl->v, tl->cap, tl->n);
	for (size_t i = 0; i < tl->n; i++) {
		put_problem(tl, &jos[i], &tl->v[i]);
		mem_free(&jos[i].v);
	}
	mem_free(&jos);
	mem_free(&so.v);
	mem_free(&so.causes);
}

/* Takes what is in `text`. True: it is another address. */
static bool set_address(char **address, struct strbuf *text)
{
	bool is_changed = strcmp(*address, text->s) != 0;

	mem_free(address);
	*address = strbuf_take(text);
	return is_changed;
}

bool problem_list_connect(struct problem_list *tl, const struct cluster *cl)
{
	SCOPED_STRBUF(kafka);
	SCOPED_STRBUF(zk);
	bool is_changed;

	tool_put_server(&kafka, cl, BROKER_NONE);
	tool_put_zookeeper_shell(&zk, cl);
	is_changed = set_address(&tl->kafka, &kafka);
	return set_address(&tl->zk_shell, &zk) || is_changed;
}

const char *problem_kind_name(enum problem_kind kind)
{
	return problem_rules[kind].name;
}

const char *problem_kind_names(enum problem_kind kind)
{
	return problem_rules[kind].names;
}
