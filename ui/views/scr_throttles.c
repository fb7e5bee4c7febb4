/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_throttles.h"

#include <string.h>

#include "base/str.h"
#include "core/cluster/event.h"
#include "ui/terminal/keymap.h"
#include "ui/views/scr_broker.h"
#include "ui/views/scr_topic.h"
#include "view/moves/vm_throttles.h"

static void *scr_throttles_open(const struct cluster *cl, const char *arg)
{
	(void)arg;
	return vm_throttles_new(cl);
}

static void scr_throttles_close(void **self)
{
	struct vm_throttles *vm = *self;

	vm_throttles_free(&vm);
	*self = NULL;
}

static void scr_throttles_take_problems(void *self, const struct problems *tr)
{
	vm_throttles_take_problems(self, tr);
}

static bool scr_throttles_update(void *self, const struct changes *ch, const struct query *qu, wall_ms now)
{
	return vm_throttles_update(self, ch, qu, now);
}

static const struct table *scr_throttles_table(const void *self)
{
	return vm_throttles_table(self);
}

static size_t scr_throttles_row_head(void *self, const char *key, struct cell *lines)
{
	return vm_throttles_head(self, key, lines);
}

/* The topic or the broker that it applies to. */
static bool scr_throttles_enter_to(const void *self, const char *key, struct screen_target *to)
{
	const char *name = strchr(key, ':') + 1;
	size_t len = (size_t)(strrchr(key, '/') - name);

	(void)self;
	to->ops = str_starts(key, "topic:") ? &scr_topic : &scr_broker;
	return *name != '<' && str_copyn(to->arg, sizeof(to->arg), name, len);
}

static void scr_throttles_copy(const void *self, const char *key, struct strbuf *out)
{
	vm_throttles_put_command(self, key, out);
}

const struct screen_ops scr_throttles = {
	.name = "overview",
	.where = IN_THROTTLES,
	.has_cursor = true,
	.open = scr_throttles_open,
	.close = scr_throttles_close,
	.take_problems = scr_throttles_take_problems,
	.update = scr_throttles_update,
	.table = scr_throttles_table,
	.row_head = scr_throttles_row_head,
	.enter_to = scr_throttles_enter_to,
	.copy = scr_throttles_copy,
	.words = vm_throttles_words,
	.n_words = &vm_throttles_n_words,
	.asks = ASK_REASSIGNING | ASK_DISKS,
};
