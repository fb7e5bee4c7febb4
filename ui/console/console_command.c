/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that begin a change: finds the subjects on the screen, and asks for the parameter. */
#include "ui/console/console.h"

#include <string.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/typed.h"
#include "core/change/unsent.h"
#include "view/deletions/deletion_views.h"
#include "view/groups/group_text.h"
#include "view/overview/overview_views.h"
#include "view/topics/partition_fields.h"

/* ---- subjects ---- */

struct subject_source {
	/* Fills in the subject under the cursor; false: there is none. NULL: the whole cluster. */
	bool (*find)(const struct console *co, struct command_subject *subject);
	const char *without;   /* the obstacle if there is no subject */
	bool takes_topics;     /* the selected topics replace the subject */
	bool takes_partitions; /* only the items of the selected rows stay */
	bool takes_groups;     /* the selected groups replace the subject */
	bool ends_range;       /* of topics that v has begun */
};

/* NULL: the list is empty. */
static const char *cursor_key(const struct console *co)
{
	return tablewin_key(&screens_top(&co->st)->tw, screen_table(screens_top(&co->st)));
}

/* The list also has rows for controllers. */
static bool find_broker(const struct console *co, struct command_subject *subject)
{
	subject->name = cursor_key(co);
	return subject->name != NULL &&
		cluster_broker_find(
			session_cluster(co->ss), typed_number(subject->name, SIZE_MAX)) != NULL;
}

/* The opened topic, else the topic under the cursor. */
static const char *topic_on_view(const struct console *co)
{
	struct view *view = screens_top(&co->st)->view;
	const char *key = cursor_key(co);
	struct row_place place;
	struct item it;

	if (console_where(co) & IN_TOPIC)
		return view->arg;
	if (!(console_where(co) & IN_DIR))
		return key;
	return key && view_item(view, key, &it) && view->type->place(&it, &place) ? place.topic
										  : NULL;
}

static bool find_topic(const struct console *co, struct command_subject *subject)
{
	const char *name = topic_on_view(co);

	subject->topic = name != NULL ? cluster_topic_find(session_cluster(co->ss), name) : NULL;
	subject->by_hand = subject->is_under_cursor = true;
	return subject->topic != NULL;
}

const char *console_group_on_view(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const char *key = sc->type == &group_page ? sc->view->arg : screen_key(sc);

	return key && str_starts(key, GROUP_KEY) ? key + strlen(GROUP_KEY) : NULL;
}

static bool find_group(const struct console *co, struct command_subject *subject)
{
	subject->name = console_group_on_view(co);
	return subject->name != NULL;
}

static bool has_selected_groups(const struct console *co, const struct subject_source *on)
{
	return on->takes_groups && (console_where(co) & IN_GROUPS) &&
		console_count_selected(co) > 0;
}

/* The overview's line, or a row of its pane of brokers. */
static bool is_on_not_preferred(const struct console *co, struct command_subject *subject)
{
	const char *key = cursor_key(co);

	if (key != NULL && str_starts(key, "broker:"))
		subject->name = key + strlen("broker:");
	return subject->name != NULL || str_same(key, "not-preferred");
}

static bool is_controller_problem(const struct console *co, struct command_subject *subject)
{
	return problem_page_moves_controller(screens_top(&co->st)->view);
}

/* The opened deletion, also on the page of one of its partitions. May be NULL. */
static const struct deletion *opened_deletion(const struct console *co)
{
	return deletion_by_key(co->world.deletions, screens_top(&co->st)->view->arg);
}

static bool deletion_needs(const struct console *co, unsigned act)
{
	const struct deletion *de = opened_deletion(co);

	return de != NULL && !deletion_state_is_end(de->state) && (de->acts & act);
}

static bool is_stalled_deletion(const struct console *co, struct command_subject *subject)
{
	return deletion_needs(co, DELETION_ACT_MOVE_CONTROLLER);
}

#define NO_TOPIC "No topic is under the cursor."

const struct subject_source on_cluster = { .find = NULL };
const struct subject_source on_broker = { find_broker,
	.without = "No broker is under the cursor." };
const struct subject_source on_topics = { find_topic, NO_TOPIC, .takes_topics = true,
	.ends_range = true };
const struct subject_source on_topic = { find_topic, .without = NO_TOPIC };
const struct subject_source on_partitions = { find_topic, NO_TOPIC, .takes_partitions = true,
	.ends_range = true };
const struct subject_source on_groups = { find_group, "No group is under the cursor.",
	.takes_groups = true };
const struct subject_source on_not_preferred = { is_on_not_preferred,
	"This works on a broker, and on the line Not preferred.", .ends_range = true };
const struct subject_source on_controller_problem = { is_controller_problem,
	.without = "A new controller doesn't solve this problem." };
const struct subject_source on_stalled_deletion = { is_stalled_deletion,
	.without = "A new controller doesn't help this deletion." };

/* For selected topics or groups, the subject is the cluster. */
static bool find_subject(
	const struct console *co, const struct subject_source *on, struct command_subject *subject)
{
	if (on->find == NULL || (on->takes_topics && choice_count(co->marks) > 0))
		return true;
	if (has_selected_groups(co, on))
		return true;
	return on->find(co, subject);
}

const char *console_command_obstacle(const struct console *co, const struct command_key *key)
{
	struct command_subject subject = { .topic = NULL };

	if (!find_subject(co, key->on, &subject))
		return key->on->without;
	if (key->ops->unavailable != NULL)
		return key->ops->unavailable(session_cluster(co->ss), &subject);
	return NULL;
}

/* ---- from a key to the check ---- */

static void say_missing(struct console *co, const char *topic)
{
	console_say(co, true, "%s no longer exists.", console_shortened(co, topic, 50));
}

static void select_topics(struct console *co, struct command *cm, const char *parameter)
{
	struct command_facts fa = operate_facts(&co->world.op);
	size_t n;
	struct choice_mark *marks = choice_list(co->marks, &n);

	for (size_t i = 0; i < n; i++) {
		struct command_subject subject = { cluster_topic_find(fa.cl, marks[i].name),
			.parameter = parameter, .by_hand = marks[i].by_hand };

		if (subject.topic != NULL)
			cm->ops->select(cm, &fa, &subject);
		else
			say_missing(co, marks[i].name);
	}
	mem_free(&marks);
}

static void select_groups(struct console *co, struct command *cm)
{
	struct command_facts fa = operate_facts(&co->world.op);
	struct map_iter selected = map_iter(screens_top(&co->st)->view->selected);
	const char *key;

	while (map_next(&selected, &key, NULL))
		cm->ops->select(
			cm, &fa, &(struct command_subject){ .name = key + strlen(GROUP_KEY) });
}

static void keep_selected_partitions(struct console *co, struct command *cm)
{
	struct row_places rows = console_selection(co);
	struct ids partitions = { 0 };

	for (size_t i = 0; i < rows.n; i++)
		ids_push(&partitions, rows.v[i].partition);
	command_keep_partitions(cm, &partitions);
	ids_fini(&partitions);
}

static void begin(
	struct console *co, const struct command_key *key, const struct command_subject *subject)
{
	struct command_facts fa = operate_facts(&co->world.op);
	struct command *cm = command_new(key->ops);
	enum selection_use use = NO_SELECTION;

	if (key->on->takes_topics && subject->topic == NULL) {
		select_topics(co, cm, subject->parameter);
		use = SELECTED_TOPICS;
	} else if (has_selected_groups(co, key->on)) {
		select_groups(co, cm);
		use = SELECTED_ROWS;
	} else {
		key->ops->select(cm, &fa, subject);
	}
	if (key->on->takes_partitions) {
		keep_selected_partitions(co, cm);
		use = SELECTED_ROWS;
	}
	console_change_select(co, cm, key->action, use, NULL);
}

/* The subject is found again, because its topic may have been deleted while the operator typed. */
static bool take_parameter(struct console *co, const char *text, struct err *err)
{
	struct command_subject subject = { .parameter = text };

	if (!co->asking->ops->parameter->is_valid(text, err))
		return false;
	if (!console_return_to_row(co) || !find_subject(co, co->asking->on, &subject))
		return err_set(err, ERR_NOT_FOUND, "%s",
			UNSENT(.event = "The row no longer exists", .advice = "Press Esc."));
	begin(co, co->asking, &subject);
	return true;
}

/* A command for one topic names it, because the cursor need not be on a selected one. */
static void ask_parameter(struct console *co, const struct command_key *key, const struct topic *tp,
	const char *typed)
{
	const struct command_parameter *parameter = key->ops->parameter;
	const char *question = tp && key->on == &on_topic
		? arena_printf(co->key_ar, "%s has %s. %s", console_shortened(co, tp->name, 30),
			  str_counted(co->key_ar, tp->n_parts, "partition"), parameter->question)
		: parameter->question;

	co->asking = key;
	console_ask_unless_typed(co,
		(struct ui_question){ question, parameter->help, .answer = take_parameter }, typed);
}

void console_command_start(struct console *co, const struct command_key *key, const char *typed)
{
	struct command_subject subject = { .topic = NULL };

	if (key->on->ends_range)
		console_range_drop(co);
	if (!find_subject(co, key->on, &subject))
		return;
	if (key->ops->parameter != NULL)
		ask_parameter(co, key, subject.topic, typed);
	else
		begin(co, key, &subject);
}

/* ---- the actions for an opened deletion ---- */

const char *console_marker_obstacle(const struct console *co)
{
	if (!deletion_needs(co, DELETION_ACT_PUT_MARKER))
		return "This deletion needs no new marker.";
	return NULL;
}

/* For the topic of this deletion, even if another topic has its name now. */
void console_put_marker(struct console *co)
{
	char topic[DELETION_TOPIC_MAX];
	struct identity id;

	if (!deletion_key_parse(screens_top(&co->st)->view->arg, topic, &id))
		return;
	struct command *cm = command_new(&command_mark_topics);
	struct command_item *it = command_add_topic(cm, session_cluster(co->ss), topic, true);

	if (it == NULL) {
		say_missing(co, topic);
		command_free(&cm);
		return;
	}
	it->identity = id;
	console_change_begin(co, cm, ACTION_PUT_MARKER);
}

const char *console_strays_obstacle(const struct console *co)
{
	const struct deletion *de = opened_deletion(co);

	if (de == NULL || de->strays.n == 0)
		return "This deletion has no stray folders.";
	return NULL;
}

void console_dismiss(struct console *co)
{
	const struct deletion *de = opened_deletion(co);
	struct err err = { 0 };

	session_dismiss_strays(co->ss, de->topic, de->request_id);
	screens_pop(&co->st, session_now(co->ss));
	if (session_save_deletions(co->ss, &err))
		console_say(co, false, "Dismissed. kafops removed no folder.");
	else
		console_say(co, true, "Dismissed only in this console: %s", err.text);
}
