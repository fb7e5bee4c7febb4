/* SPDX-License-Identifier: Apache-2.0 */
/* The actions that open a page, for the row under the cursor or for a typed name. */
#include "core/health/whatif.h"
#include "ui/console/console.h"
#include "ui/views/help.h"
#include "view/brokers/comparison_text.h"
#include "view/events/event_views.h"
#include "view/incident/incident.h"

/* The filter outlives the list. The same key once more clears it. */
void console_view_topics(struct console *co)
{
	bool is_shown = screens_top(&co->st)->type == &topic_list;

	console_view(co, &topic_list);
	console_filter(co, is_shown ? "" : co->topic_filter);
}

void console_keep_topic_filter(struct console *co)
{
	const struct screen *sc = screens_main(&co->st);

	if (sc->type == &topic_list && !sc->is_filtered_by_row)
		str_printf(co->topic_filter, sizeof(co->topic_filter), "%s", sc->qu.text);
}

/* A view that is opened from a row gets that row's filter in place of its own. */
void console_enter_to(
	struct console *co, bool (*enter)(const struct view *, const char *, struct view_target *))
{
	const struct screen *sc = screens_top(&co->st);
	struct view_target to = { .type = NULL };

	if (!enter(sc->view, screen_key(sc), &to))
		return;
	if (to.arg[0]) {
		console_open(co, to.type, to.arg);
		if (to.key[0])
			console_move_to(co, to.key);
		return;
	}
	console_view(co, to.type);
	if (to.filter) {
		console_filter(co, to.filter);
		screens_top(&co->st)->is_filtered_by_row = *to.filter != '\0';
	}
	if (to.key[0])
		console_move_to(co, to.key);
}

void console_enter(struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	const char *key = tablewin_key(&sc->tw, screen_table(sc));

	if (key && sc->type->enter)
		console_enter_to(co, sc->type->enter);
	else if (key && sc->type->opens)
		console_open(co, sc->type->opens, key);
}

const char *console_event_topic_obstacle(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	struct view_target to = { .type = NULL };

	if (!event_topic_target(sc->view, screen_key(sc), &to))
		return "This event is not about a single topic.";
	return NULL;
}

const char *console_event_broker_obstacle(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	struct view_target to = { .type = NULL };

	if (!event_broker_target(sc->view, screen_key(sc), &to))
		return "This event is not about a single broker.";
	return NULL;
}

void console_toggle_help(struct console *co)
{
	const char *where = arena_printf(co->key_ar, "%llu", (unsigned long long)console_where(co));

	if (screens_top(&co->st)->type == &help_page) {
		screens_pop(&co->st, session_now(co->ss));
	} else {
		console_change_away(co);
		console_open(co, &help_page, where);
	}
}

void console_open_topic(struct console *co, const char *name)
{
	if (!*name)
		console_say(co, true, "Name a topic, for example :topic orders");
	else if (!cluster_topic_find(session_cluster(co->ss), name))
		console_say(co, true,
			behaviour_of(session_cluster(co->ss))->hides_topics
				? "The brokers list no topic named %s."
				: "No topic is named %s.",
			name);
	else
		console_open(co, &partition_list, name);
}

void console_open_of_topic(struct console *co, const struct view_type *type)
{
	const struct screen *sc = screens_top(&co->st);
	const char *topic = console_where(co) & IN_TOPIC ? sc->view->arg : screen_key(sc);

	if (topic && *topic)
		console_open(co, type, arena_strdup(co->key_ar, topic));
}

void console_open_incident(struct console *co, const char *typed)
{
	wall_ms now = session_now(co->ss), since = { now.ms - INCIDENT_DEFAULT_MS };

	if (!*typed || (units_parse_moment(typed, now, &since) && since.ms < now.ms))
		console_open(co, &incident_page, UNITS_RFC3339(since));
	else
		console_say(co, true, "Name a time in the past, such as 3h or 02:10.");
}

/* Without typed ids, for the row under the cursor. */
void console_open_whatif(struct console *co, const char *typed)
{
	const struct screen *sc = screens_top(&co->st);
	const char *text = *typed ? typed : tablewin_key(&sc->tw, screen_table(sc));
	struct ids nodes = { 0 };

	if (text && whatif_parse_nodes(text, &nodes))
		console_open(co, &whatif_list, text);
	else
		console_say(co, true, "Name brokers by their ids, for example :safe-to-stop 3,4");
	ids_fini(&nodes);
}

/* Without typed ids, for the opened broker or the row under the cursor. */
void console_open_settings(struct console *co, const char *brokers)
{
	const struct screen *sc = screens_top(&co->st);
	struct ids named;

	if (!*brokers)
		brokers = console_where(co) & IN_BROKER ? sc->view->arg : screen_key(sc);
	if (comparison_parse_brokers(brokers, &named))
		console_open(co, &broker_config_list, arena_strdup(co->key_ar, brokers));
	else
		console_say(co, true,
			"Name brokers by their ids, for example :settings 3,4 or :settings all");
	ids_fini(&named);
}

const char *console_all_settings_obstacle(const struct console *co)
{
	if (str_same(screens_top(&co->st)->view->arg, "all"))
		return "All brokers are shown.";
	return NULL;
}
