/* SPDX-License-Identifier: Apache-2.0 */
/* The key of a rescue. It takes the opened partition, or all that the list shows. */
#include "core/change/rescue.h"
#include "ui/console/console.h"
#include "view/topics/partition_fields.h"

struct rescue_scope {
	struct console *co;
	const struct view *view;
};

/* Without a filter, the list also stands for rescues that have no offline partition any more. */
static bool is_on_view(void *ctx, const struct topic *tp, int32_t partition)
{
	const struct rescue_scope *scope = ctx;
	const struct view *view = scope->view;
	const struct table *tb = view_table(view);
	const char *name = arena_printf(scope->co->key_ar, "%s-%d", tp->name, partition);

	if (view->type == &partition_page)
		return str_same(view->arg, name);
	if (view->arg && !str_same(view->arg, tp->name))
		return false;
	return view->qu.n_words == 0 || tb->find(tb, view->arg ? name : tp->name) < tb->n_rows;
}

void console_begin_rescue(struct console *co, const struct rescue_request *rq, enum action a)
{
	struct err err = { 0 };
	struct command *cm = operate_select_rescue(&co->world.op, *rq, &err);

	if (cm->n_items + cm->n_left_out > 0) {
		console_change_begin(co, cm, a);
	} else {
		console_say(co, false, "No partition here needs a rescue.");
		command_free(&cm);
	}
	if (err.code != ERR_NONE)
		console_say(co, true, "%s", err.text);
}

const char *console_rescue_obstacle(const struct console *co)
{
	const struct view *view = screens_top(&co->st)->view;

	if (view->type == &partition_page && !partition_page_is_offline(view))
		return "This partition isn't offline.";
	return NULL;
}

void console_rescue(struct console *co)
{
	struct rescue_scope scope = { co, screens_top(&co->st)->view };
	struct rescue_request rq = { is_on_view, &scope, .exact = scope.view->arg,
		.recreation = RECREATE_IF_ALONE };
	struct view_target topic = { 0 };

	if (scope.view->type == &partition_page &&
		partition_enter_topic(scope.view, scope.view->arg, &topic))
		rq.exact = topic.arg;
	console_begin_rescue(co, &rq, ACTION_RESCUE);
}
