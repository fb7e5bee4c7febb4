/* SPDX-License-Identifier: Apache-2.0 */
/* Enter begins the usual check of a change or a plan, with the items of a duty or a step. */
#include "ui/duties/duty_keys.h"

#include <string.h>

#include "app/world/duty_keeper.h"
#include "base/array.h"
#include "core/change/alter_configs.h"
#include "core/change/rescue.h"
#include "core/change/reset_offsets.h"
#include "ui/plan/planner.h"
#include "view/duties/duty_views.h"

/* ---- duties ---- */

/* The commits are fresh now. A reset only goes back, so that it can't skip a record. */
static enum select_result select_resets(void *ctx, struct command **cm)
{
	struct console *co = ctx;
	const struct cluster *cl = session_cluster(co->ss);
	struct reset reset = *(*cm)->scope.reset;
	const struct duty *duty = duties_of_group(co->world.facts.duties, reset.group);

	if (!console_change_is_awaited(co))
		return SELECT_FAILED;
	for (size_t i = 0; duty && i < duty->debts.n; i++) {
		const struct debt *debt = &duty->debts.v[i];

		reset.target.n = debt->wanted;
		reset.is_unread = debt_commit(debt, cl) == debt->found;
		if (debt_commit(debt, cl) > debt->wanted)
			command_add_reset(*cm, cl, &reset, debt->topic, debt->partition);
	}
	(*cm)->note = "Each target is the end of the rescued log. All later records were written "
		      "after the rescue.";
	if ((*cm)->n_items + (*cm)->n_left_out > 0)
		return SELECT_DONE;
	struct finding obstacle = reset_obstacle(cl, reset.group, co->ar);

	console_say(co, obstacle.kind != NULL, "%s",
		obstacle.kind ? obstacle.text : "The group needs no reset any more.");
	return SELECT_FAILED;
}

static void reset_group(struct console *co, const struct duty *duty)
{
	struct reset reset = { .group = duty->debts.v->name, .target.kind = RESET_OFFSET };
	size_t n;
	const char **topics = duty_topics(duty, &n, co->key_ar);

	console_change_select(
		co, command_reset_new(&reset, topics, n), ACTION_OPEN, NO_SELECTION, select_resets);
}

static void plan_factor(struct console *co, const struct duty *duty)
{
	const struct debt *debts = duty->debts.v;
	struct replica_name *v = arena_alloc(co->key_ar, duty->debts.n * sizeof(*v));

	for (size_t i = 0; i < duty->debts.n; i++)
		v[i] = (struct replica_name){ debts[i].topic, debts[i].partition, BROKER_NONE };
	planner_plan_for(co, GOAL_FACTOR,
		arena_printf(co->key_ar, "%lld", (long long)debts->wanted), v, duty->debts.n);
}

static void restore_setting(struct console *co, const struct duty *duty)
{
	const struct cluster *cl = session_cluster(co->ss);
	struct command *cm = command_new(&command_alter_configs);

	for (size_t i = 0; i < duty->debts.n; i++) {
		const struct debt *debt = &duty->debts.v[i];
		struct config_edit edit = { .key = debt->name, .value = debt->override };
		struct command_subject subject = { .topic = cluster_topic_find(cl, debt->topic),
			.by_hand = true };

		if (subject.topic)
			command_add_edits(cm, cl, &subject, (struct config_edits){ &edit, 1 });
	}
	console_change_begin(co, cm, ACTION_OPEN);
}

static void begin_duty(struct console *co, const struct duty *duty)
{
	const struct debt *first = duty->debts.v;

	if (duty->kind == DUTY_REPLICAS)
		plan_factor(co, duty);
	else if (duty->kind == DUTY_SETTING)
		restore_setting(co, duty);
	else if (duty->kind == DUTY_RESTART)
		console_open(co, &whatif_list, arena_printf(co->key_ar, "%d", first->broker));
	else if (first->name)
		reset_group(co, duty);
	else if (screens_top(&co->st)->type == &duty_page)
		console_open(co, &group_list, first->topic);
	else
		console_open(co, &duty_page, duty->key);
}

static bool dismiss(struct console *co, const char *text, struct err *err)
{
	const struct duty *duty = duties_find(co->world.facts.duties, co->question.subject);

	if (!duty || !console_is_yes(text))
		return true;
	if (!duty_keeper_dismiss(co->world.duty_keeper, duty, err))
		return false;
	console_say(co, false, "Dismissed. The cluster is unchanged.");
	return true;
}

/* ---- the steps of a lost broker ---- */

struct step_scope {
	const struct cluster *cl;
	int32_t broker;
	const struct lost_step *step;
};

static bool is_of_step(void *ctx, const struct topic *tp, int32_t partition)
{
	const struct step_scope *scope = ctx;
	const struct partition *pt = topic_partition_find(tp, partition);

	if (scope->step->kind == LOST_INTERNAL && !str_same(tp->name, scope->step->topic))
		return false;
	if (!(pt->flags & PT_OFFLINE) && !topic_is_internal(tp->name))
		return true; /* its rescue was interrupted */
	return lost_step_of_partition(scope->cl, scope->broker, tp, pt) == scope->step->kind;
}

/* Other brokers that are down may only be restarting, so they keep their replicas. */
static void plan_replacement(struct console *co, int32_t broker)
{
	const struct cluster *cl = session_cluster(co->ss);
	struct replica_name *v = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		for (size_t k = 0; k < tp->n_parts; k++)
			if (ids_has(tp->parts[k].ids, tp->parts[k].n_replicas, broker))
				*array_push(v, n, cap) =
					(struct replica_name){ tp->name, tp->parts[k].id, broker };
	}
	if (n > 0)
		planner_plan_for(co, GOAL_REPLACE_LOST, "", v, n);
	mem_free(&v);
}

static void unregister(struct console *co, const char *broker)
{
	struct command *cm = command_new(&command_unregister_broker);
	struct command_facts fa = operate_facts(&co->world.op);

	cm->ops->select(cm, &fa, &(struct command_subject){ .name = broker });
	console_change_begin(co, cm, ACTION_OPEN);
}

static void begin_step(struct console *co, const struct view *view, const struct lost_step *step)
{
	int32_t broker = str_number(view->arg, strlen(view->arg));
	struct step_scope scope = { view->cl, broker, step };
	struct rescue_request rescue = { .wants = is_of_step,
		.ctx = &scope,
		.exact = step->topic,
		.recreation = step->kind == LOST_RECREATE ? RECREATE_ALSO : RECREATE_IF_ALONE };

	if (step->kind <= LOST_RECREATE)
		console_begin_rescue(co, &rescue, ACTION_OPEN);
	else if (step->kind == LOST_REPLACE)
		plan_replacement(co, broker);
	else if (behaviour_of(view->cl)->keeps_registrations)
		unregister(co, view->arg);
	else
		model_retire_broker(session_model(co->ss), broker);
}

/* ---- keys ---- */

/* Of the row under the cursor; NULL if it has none. */
static const struct lost_step *step_here(const struct screen *sc)
{
	return sc->type == &lost_broker_page ? lost_page_step(sc->view, screen_key(sc)) : NULL;
}

static const struct duty *duty_here(const struct screen *sc)
{
	const struct lost_step *step = step_here(sc);

	return duties_find(sc->view->world->duties, step ? step->duty : screen_key(sc));
}

const char *duty_keys_begin_obstacle(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct lost_step *step = step_here(sc);

	if (duty_here(sc) || (step && step->opens))
		return NULL;
	if (step && step->state == LOST_WAITING)
		return arena_printf(co->ar, "This step can't begin yet: %s.", step->text);
	if (!step || step->state != LOST_OPEN || step->duty)
		return "This step has nothing to do.";
	return NULL;
}

void duty_keys_begin(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const struct lost_step *step = step_here(sc);
	const struct duty *duty = duty_here(sc);

	if (step && step->opens)
		console_open(co, step->opens, step->arg);
	else if (duty)
		begin_duty(co, duty);
	else if (step)
		begin_step(co, sc->view, step);
}

const char *duty_keys_dismiss_obstacle(const struct console *co)
{
	if (!duty_here(screens_top(&co->st)))
		return "This row has no duty to dismiss.";
	return NULL;
}

void duty_keys_dismiss(struct console *co)
{
	const struct duty *duty = duty_here(screens_top(&co->st));

	console_ask(co,
		(struct ui_question){ .label = "Dismiss this duty? (yes or no) ",
			.help = arena_printf(
				co->key_ar, "%s. kafops won't remind you again.", duty->title),
			.subject = arena_strdup(co->key_ar, duty->key),
			.answer = dismiss },
		"");
}

void duty_keys_update(struct console *co)
{
	struct screen *sc = screens_top(&co->st);

	if (sc->type != &lost_broker_page || sc->frozen)
		return;
	const char *next = lost_page_take_next(sc->view);

	if (next)
		co->dirty |= console_move_to(co, arena_strdup(co->ar, next));
}
