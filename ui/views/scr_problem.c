/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_problem.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "ui/terminal/keymap.h"
#include "ui/views/scr_broker.h"
#include "ui/views/scr_topic.h"
#include "view/overview/vm_problem.h"

enum { SCR_PROBLEM_MAGIC = 0x53545254 };

struct scr_problem {
	uint32_t magic;
	const struct problems *problems;
	struct vm_problem *vm;
};

static struct scr_problem *scr_problem_of(void *self)
{
	struct scr_problem *st = self;

	assert(st->magic == SCR_PROBLEM_MAGIC);
	return st;
}

static void *scr_problem_open(const struct cluster *cl, const char *arg)
{
	struct scr_problem *st = mem_zalloc(sizeof(*st));

	(void)cl;
	st->magic = SCR_PROBLEM_MAGIC;
	st->vm = vm_problem_new(arg);
	return st;
}

static void scr_problem_close(void **self)
{
	struct scr_problem *st = scr_problem_of(*self);

	vm_problem_free(&st->vm);
	st->magic = 0;
	mem_free(self);
}

static void scr_problem_take_problems(void *self, const struct problems *tr)
{
	scr_problem_of(self)->problems = tr;
}

static void scr_problem_resize(void *self, int width)
{
	vm_problem_resize(scr_problem_of(self)->vm, width);
}

static bool scr_problem_update(void *self, const struct changes *ch, const struct query *qu, wall_ms now)
{
	struct scr_problem *st = scr_problem_of(self);

	(void)ch, (void)qu;
	return vm_problem_update(st->vm, st->problems, now);
}

static const struct table *scr_problem_table(const void *self)
{
	return vm_problem_table(((const struct scr_problem *)self)->vm);
}

static bool scr_problem_enter_to(const void *self, const char *key, struct screen_target *to)
{
	const char *what = strchr(key, '/');

	(void)self;
	if (!what)
		return false;
	if (str_starts(what, "/topic:"))
		to->ops = &scr_topic;
	else if (str_starts(what, "/broker:"))
		to->ops = &scr_broker;
	else
		return false;
	return str_copy(to->arg, sizeof(to->arg), strchr(what, ':') + 1);
}

static void scr_problem_copy(const void *self, const char *key, struct strbuf *out)
{
	size_t n;
	const char *command = vm_problem_command(((const struct scr_problem *)self)->vm, key, &n);

	if (command)
		strbuf_putn(out, command, n);
	else
		strbuf_put(out, strchr(key, ':') ? strchr(key, ':') + 1 : key);
}

bool scr_problem_moves_controller(const void *self)
{
	return vm_problem_moves_controller(((const struct scr_problem *)self)->vm);
}

bool scr_problem_has_command(const void *self)
{
	size_t n;
	const char *command = vm_problem_command(((const struct scr_problem *)self)->vm, "0/command:", &n);

	return command && n > 0;
}

const struct screen_ops scr_problem = {
	.name = "overview",
	.where = IN_PROBLEM,
	.has_cursor = true,
	.open = scr_problem_open,
	.close = scr_problem_close,
	.take_problems = scr_problem_take_problems,
	.resize = scr_problem_resize,
	.update = scr_problem_update,
	.table = scr_problem_table,
	.enter_to = scr_problem_enter_to,
	.copy = scr_problem_copy,
};
