/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_confirm.h"

#include "app/session/operate.h"
#include "app/session/session.h"
#include "base/tsv.h"
#include "core/run/run_list.h"
#include "view/changes/confirm_table.h"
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
static bool scr_confirm_is_outdated(struct view *view, const struct changes *ch)
{
	struct command_facts fa = operate_facts(view->world->operate);
	struct vm_confirm *vm = view->state;

	vm->page.width = view->page.width;
	return vm_confirm_update(
		vm, view->world->operate->change, &fa, session_mono(view->world->operate->ss));
}

static void scr_confirm_write(const struct view *view, struct strbuf *out)
{
	enum { WIDTH = 400 };
	const struct vm_confirm *vm = view->state;
	const struct table *items = view_table(view);
	SCOPED_STRBUF(title);

	tsv_put_text(&title, items->title);
	strbuf_printf(out, "%s\n", title.s);
	if (items->n_rows > 0)
		table_print(items, WIDTH, 0, items->n_rows, false, out);
	table_print(&vm->page.tb, WIDTH, 0, vm->page.tb.n_rows, false, out);
}

const struct view_type scr_confirm = {
	.tab = "topics",
	.where = IN_CONFIRM,
	.fills_screen = true,
	.state_size = sizeof(struct vm_confirm),
	.open = scr_confirm_open,
	.close = scr_confirm_close,
	.is_outdated = scr_confirm_is_outdated,
	.describe = confirm_table_describe,
	.write = scr_confirm_write,
	.fields = confirm_table_fields,
	.count = confirm_table_count,
	.load = confirm_table_load,
	.key = confirm_table_key,
	.order = confirm_table_order,
	.style = confirm_table_style,
};
