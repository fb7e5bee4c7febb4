/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_truth.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "ui/terminal/keymap.h"
#include "ui/views/scr_broker.h"
#include "ui/views/scr_topic.h"
#include "view/overview/vm_truth.h"

enum { SCR_TRUTH_MAGIC = 0x53545254 };

struct scr_truth {
	uint32_t magic;
	const struct truths *truths;
	struct vm_truth *vm;
};

static struct scr_truth *scr_truth_of(void *self)
{
	struct scr_truth *st = self;

	assert(st->magic == SCR_TRUTH_MAGIC);
	return st;
}

static void *scr_truth_open(const struct cluster *cl, const char *arg)
{
	struct scr_truth *st = mem_zalloc(sizeof(*st));

	(void)cl;
	st->magic = SCR_TRUTH_MAGIC;
	st->vm = vm_truth_new(arg);
	return st;
}

static void scr_truth_close(void **self)
{
	struct scr_truth *st = scr_truth_of(*self);

	vm_truth_free(&st->vm);
	st->magic = 0;
	mem_free(self);
}

static void scr_truth_take_truths(void *self, const struct truths *tr)
{
	scr_truth_of(self)->truths = tr;
}

static void scr_truth_resize(void *self, int width)
{
	vm_truth_resize(scr_truth_of(self)->vm, width);
}

static bool scr_truth_update(void *self, const struct changes *ch, const struct query *qu, wall_ms now)
{
	struct scr_truth *st = scr_truth_of(self);

	(void)ch, (void)qu;
	return vm_truth_update(st->vm, st->truths, now);
}

static const struct table *scr_truth_table(const void *self)
{
	return vm_truth_table(((const struct scr_truth *)self)->vm);
}

static bool scr_truth_enter_to(const void *self, const char *key, struct screen_target *to)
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

static void scr_truth_copy(const void *self, const char *key, struct strbuf *out)
{
	size_t n;
	const char *command = vm_truth_command(((const struct scr_truth *)self)->vm, key, &n);

	if (command)
		strbuf_putn(out, command, n);
	else
		strbuf_put(out, strchr(key, ':') ? strchr(key, ':') + 1 : key);
}

bool scr_truth_moves_controller(const void *self)
{
	return vm_truth_moves_controller(((const struct scr_truth *)self)->vm);
}

bool scr_truth_has_command(const void *self)
{
	size_t n;
	const char *command = vm_truth_command(((const struct scr_truth *)self)->vm, "0/command:", &n);

	return command && n > 0;
}

const struct screen_ops scr_truth = {
	.name = "overview",
	.where = IN_TRUTH,
	.has_cursor = true,
	.open = scr_truth_open,
	.close = scr_truth_close,
	.take_truths = scr_truth_take_truths,
	.resize = scr_truth_resize,
	.update = scr_truth_update,
	.table = scr_truth_table,
	.enter_to = scr_truth_enter_to,
	.copy = scr_truth_copy,
};
