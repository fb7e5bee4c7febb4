/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_confirm.h"

#include "app/operate.h"
#include "app/session.h"
#include "base/mem.h"
#include "ui/terminal/keymap.h"
#include "view/changes/vm_confirm.h"

struct scr_confirm {
	struct vm_confirm vm;
	const struct operate *op;
};

static void *scr_confirm_open(const struct cluster *cl, const char *arg)
{
	struct scr_confirm *sc = mem_zalloc(sizeof(*sc));

	vm_confirm_init(&sc->vm);
	return sc;
}

static void scr_confirm_close(void **self)
{
	page_fini(&((struct scr_confirm *)*self)->vm.page);
	mem_free(self);
}

static void scr_confirm_take(void *self, const struct operate *op)
{
	((struct scr_confirm *)self)->op = op;
}

static void scr_confirm_resize(void *self, int width)
{
	((struct scr_confirm *)self)->vm.page.width = width;
}

static bool scr_confirm_update(
	void *self, const struct changes *ch, const struct query *qu, wall_ms now)
{
	struct scr_confirm *sc = self;
	struct command_facts fa = operate_facts(sc->op);

	return vm_confirm_update(&sc->vm, sc->op->change, &fa, session_mono(sc->op->ss));
}

static const struct table *scr_confirm_table(const void *self)
{
	return &((const struct scr_confirm *)self)->vm.page.tb;
}

const struct screen_ops scr_confirm = {
	.name = "topics",
	.where = IN_CONFIRM,
	.has_cursor = false,
	.open = scr_confirm_open,
	.close = scr_confirm_close,
	.take_change = scr_confirm_take,
	.resize = scr_confirm_resize,
	.update = scr_confirm_update,
	.table = scr_confirm_table,
};
