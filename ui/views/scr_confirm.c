/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_confirm.h"

#include "app/session/operate.h"
#include "app/session/session.h"
#include "core/run/run_list.h"
#include "view/changes/vm_confirm.h"

static void scr_confirm_open(struct view *view)
{
	struct vm_confirm *vm = view->state;

	vm_confirm_init(vm);
	vm->connection = view->world->runs->options.cluster;
}

void scr_confirm_toggle_command(struct view *view)
{
	struct vm_confirm *vm = view->state;

	vm->shows_command = !vm->shows_command;
}

static void scr_confirm_close(struct view *view)
{
	page_fini(&((struct vm_confirm *)view->state)->page);
}

/* A change can have very many lines, so vm_confirm keeps its page while nothing differs. */
static void scr_confirm_describe(struct view *view)
{
	struct command_facts fa = operate_facts(view->world->operate);
	struct vm_confirm *vm = view->state;

	vm->page.width = view->page.width;
	vm_confirm_update(
		vm, view->world->operate->change, &fa, session_mono(view->world->operate->ss));
	view->page.tb = vm->page.tb;
}

const struct view_type scr_confirm = {
	.tab = "topics",
	.where = IN_CONFIRM,
	.fills_screen = true,
	.is_text = true,
	.state_size = sizeof(struct vm_confirm),
	.open = scr_confirm_open,
	.close = scr_confirm_close,
	.describe_on = VIEW_ALWAYS,
	.describe = scr_confirm_describe,
};
