/* SPDX-License-Identifier: Apache-2.0 */
#include "view/overview/vm_problem.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/problems/problems.h"
#include "view/list/page.h"

enum { VM_PROBLEM_MAGIC = 0x766d7472 };

enum { LABEL_COLUMNS = 6, COMMAND_MIN = 40 };

struct vm_problem {
	uint32_t magic;
	char *problem;          /* its key */
	wall_ms now, over;    /* over {0}: it is not, or was never seen */
	struct arena *was;    /* of the texts in `t` */
	bool is_seen;
	struct problem t;       /* as it was last seen */
	struct page page;
};

/* ---- what it is ----------------------------------------------------------------- */

static const char *copy(struct vm_problem *vm, const char *text)
{
	return text ? arena_strdup(vm->was, text) : NULL;
}

static void take(struct vm_problem *vm, const struct problem *t)
{
	struct problem_part *parts;

	arena_clear(vm->was);
	vm->is_seen = true;
	vm->over = (wall_ms){ 0 };
	vm->t = *t;
	vm->t.key = NULL;
	vm->t.subject = copy(vm, t->subject);
	vm->t.what = copy(vm, t->what);
	vm->t.next = copy(vm, t->next);
	vm->t.mends = copy(vm, t->mends);
	vm->t.command = copy(vm, t->command);
	vm->t.topic = copy(vm, t->topic);
	if (t->n_parts == 0)
		return;
	vm->t.parts = parts = arena_alloc(vm->was, t->n_parts * sizeof(*parts));
	for (size_t i = 0; i < t->n_parts; i++)
		parts[i] = (struct problem_part){ t->parts[i].kind, copy(vm, t->parts[i].subject), copy(vm, t->parts[i].what), copy(vm, t->parts[i].topic), t->parts[i].broker };
}

/* ---- rows ------------------------------------------------------------------------ */

static void push_text(struct vm_problem *vm, const char *label, const char *s, enum cell_style style)
{
	if (!s || !*s)
		return;
	page_text(&vm->page, label, s, style);
	page_gap(&vm->page);
}

static void push_since(struct vm_problem *vm)
{
	char a[UNITS_TEXT_MAX], b[UNITS_TEXT_MAX];
	const char *text;
	dur_ms lasted;

	if (vm->over.ms)
		push_text(vm, "Solved", arena_printf(vm->page.text, "%s. It was:", units_moment(a, vm->over, vm->now)), CELL_BUSY);
	if (vm->t.since.ms == 0)
		return;
	lasted = (vm->over.ms ? vm->over.ms : vm->now.ms) - vm->t.since.ms;
	units_moment(a, vm->t.since, vm->now);
	if (lasted < 1000)
		text = arena_printf(vm->page.text, vm->t.since_exact ? "%s" : "%s or earlier", a);
	else
		text = arena_printf(vm->page.text, vm->t.since_exact ? "%s, for %s" : "%s or earlier, for at least %s", a, units_dur(b, lasted));
	push_text(vm, "Since", text, CELL_NORMAL);
}

/* The bytes of a command that fit in a line, so that the lines together can be copied into a shell: it is split before an argument, with a backslash, or
 * within quotes after a comma, where a line end means nothing to JSON. What has no such place is not split. */
static size_t command_fit(const char *s, size_t width, bool *in_quotes, bool *is_argument)
{
	size_t at = 0;
	bool quoted = *in_quotes, at_quoted = false;

	for (size_t i = 0; s[i] != '\0'; i++) {
		if (i >= width && at > 0) {
			*is_argument = !at_quoted;
			*in_quotes = at_quoted;
			return at;
		}
		if (s[i] == '\'')
			quoted = !quoted;
		if ((quoted && s[i] == ',') || (!quoted && s[i] == ' ' && s[i + 1] == '-')) {
			at = i + 1;
			at_quoted = quoted;
		}
	}
	*is_argument = false;
	return strlen(s);
}

static void push_command(struct vm_problem *vm, size_t at, const char *s)
{
	int room = vm->page.width - LABEL_COLUMNS - 8;
	const char *key = arena_printf(vm->page.text, "%zu/command:", at);
	bool in_quotes = false;

	while (*s) {
		bool is_argument;
		size_t n = command_fit(s, room < COMMAND_MIN ? COMMAND_MIN : (size_t)room, &in_quotes, &is_argument);

		page_row(&vm->page, key, "", arena_printf(vm->page.text, "%.*s%s", (int)n, s, is_argument ? "\\" : ""), CELL_NORMAL);
		s += n;
		key = "";
	}
}

static void push_commands(struct vm_problem *vm)
{
	const char *s = vm->t.command;

	for (size_t i = 0; *s; i++) {
		size_t n = strcspn(s, "\n");

		push_command(vm, i, arena_strndup(vm->page.text, s, n));
		s += n + (s[n] != '\0');
	}
	if (*vm->t.command)
		page_gap(&vm->page);
}

/* "topic:" and "broker:" lead to their pages; the number makes the key of each row another one. */
static void push_open(struct vm_problem *vm, size_t at, const char *label, const char *text, const char *topic, int32_t broker)
{
	const char *key = "";

	if (topic)
		key = arena_printf(vm->page.text, "%zu/topic:%s", at, topic);
	else if (broker != BROKER_NONE)
		key = arena_printf(vm->page.text, "%zu/broker:%d", at, broker);
	page_row(&vm->page, key, label, text, CELL_NORMAL);
}

static void push_parts(struct vm_problem *vm)
{
	const struct problem *t = &vm->t;
	char count[UNITS_TEXT_MAX];

	for (size_t i = 0; i < t->n_parts; i++) {
		const struct problem_part *pa = &t->parts[i];
		const char *text = strcmp(pa->kind, problem_kind_name(t->kind)) ? arena_printf(vm->page.text, "%s: %s", pa->kind, pa->subject) : pa->subject;

		push_open(vm, i, i == 0 ? "Open" : "", text, pa->topic, pa->broker);
	}
	if (t->n > t->n_parts)
		page_row(&vm->page, "", "", arena_printf(vm->page.text, "and %s more", units_count(count, (int64_t)(t->n - t->n_parts))), CELL_DIM);
}

static void make_rows(struct vm_problem *vm)
{
	struct table *tb = &vm->page.tb;
	const struct problem *t = &vm->t;

	page_begin(&vm->page);
	if (vm->is_seen) {
		push_since(vm);
		push_text(vm, "What", t->what, t->is_poison ? CELL_WRONG : CELL_NORMAL);
		push_text(vm, "Effect", t->next, CELL_NORMAL);
		push_text(vm, "Do", t->mends, CELL_NORMAL);
		push_commands(vm);
		if (t->n_parts > 0)
			push_parts(vm);
		else if (t->topic)
			push_open(vm, 0, "Open", arena_printf(vm->page.text, "topic %s", t->topic), t->topic, BROKER_NONE);
		if (t->n_parts == 0 && t->broker != BROKER_NONE)
			push_open(vm, 1, t->topic ? "" : "Open", arena_printf(vm->page.text, "broker %d", t->broker), NULL, t->broker);
		str_printf(tb->title, sizeof(tb->title), "%s%s%s%.200s", t->is_poison ? "CRITICAL   " : "", t->n_own > 1 ? problem_kind_names(t->kind) : problem_kind_name(t->kind), *t->subject ? ": " : "", t->subject);
	} else {
		str_printf(tb->title, sizeof(tb->title), "Problem");
	}
	tb->title_style = t->is_poison && !vm->over.ms ? CELL_WRONG : CELL_NORMAL;
	page_end(&vm->page);
}

/* ---- life ------------------------------------------------------------------------ */

struct vm_problem *vm_problem_new(const char *key)
{
	struct vm_problem *vm = mem_zalloc(sizeof(*vm));

	vm->magic = VM_PROBLEM_MAGIC;
	vm->problem = mem_strdup(key);
	vm->was = arena_new(0);
	page_init(&vm->page, LABEL_COLUMNS);
	str_printf(vm->page.tb.empty, sizeof(vm->page.tb.empty), "this problem no longer exists");
	return vm;
}

void vm_problem_free(struct vm_problem **pp)
{
	struct vm_problem *vm = *pp;

	if (!vm)
		return;
	assert(vm->magic == VM_PROBLEM_MAGIC);
	vm->magic = 0;
	arena_free(&vm->was);
	page_fini(&vm->page);
	mem_free(&vm->problem);
	mem_free(pp);
}

void vm_problem_resize(struct vm_problem *vm, int width)
{
	vm->page.width = width;
}

bool vm_problem_update(struct vm_problem *vm, const struct problems *tr, wall_ms now)
{
	const struct problem *t = tr ? problems_find(tr, vm->problem) : NULL;

	vm->now = now;
	if (t)
		take(vm, t);
	else if (vm->is_seen && !vm->over.ms)
		vm->over = now;
	make_rows(vm);
	return true;
}

const struct table *vm_problem_table(const struct vm_problem *vm)
{
	return &vm->page.tb;
}

bool vm_problem_moves_controller(const struct vm_problem *vm)
{
	return vm->is_seen && !vm->over.ms && vm->t.moves_controller;
}

const char *vm_problem_command(const struct vm_problem *vm, const char *key, size_t *n)
{
	const char *s = vm->is_seen ? vm->t.command : "";
	size_t at = strtoul(key, NULL, 10);

	if (!strstr(key, "/command:"))
		return NULL;
	for (; at > 0 && *s; at--)
		s += strcspn(s, "\n") + (s[strcspn(s, "\n")] != '\0');
	*n = strcspn(s, "\n");
	return s;
}
