/* SPDX-License-Identifier: Apache-2.0 */
/* The wording for throttles: values, moves, advice and totals. */
#include "throttle_text.h"

#include <string.h>

#include "core/problems/held_replicas.h"

enum { ADVICE_LINES = 4, MOVES_NAMED = 3, SETTLED_MS = 5 * 60 * 1000 };

struct value throttle_get_value(const struct item *it)
{
	const struct throttle *to = it->of;
	char text[UNITS_TEXT_MAX];
	struct throttle_list list;
	const char *shown = to->value;
	int64_t rate;

	if (it->form == FORM_DATA)
		return value_text(to->value);
	if (!to->topic && str_to_i64(to->value, 0, INT64_MAX, &rate))
		return rate == INT64_MAX
			? value_ranked(RANK_LAST - 1, CELL_NORMAL, "unlimited")
			: value_printf(it, rate, CELL_NORMAL, "%s/s", units_bytes(text, rate));
	if (it->form == FORM_TABLE)
		return value_text(to->value[0] ? to->value : "none");
	if (to->topic && throttle_list_parse(to->value, &list)) {
		shown = list.is_all
			? "all"
			: item_printf(it, "%s replica%s", units_count(text, (int64_t)list.n),
				  list.n == 1 ? "" : "s");
		throttle_list_fini(&list);
	}
	return value_ranked(-1, CELL_NORMAL, shown);
}

/* Tools set throttles before they start the moves, so a new throttle isn't leftover yet. */
static bool is_new(const struct item *it, dur_ms *age)
{
	const struct throttle *to = it->of;
	const struct topic *tp = to->topic ? cluster_topic_find(it->cl, to->topic) : NULL;

	*age = tp && tp->config_changed.ms ? it->now.ms - tp->config_changed.ms : SETTLED_MS;
	return *age < SETTLED_MS;
}

static void push_replica(const struct throttle_move *replica, void *list)
{
	json_t *one = json_object();

	json_put(one, "topic", json_text(replica->topic));
	json_put(one, "partition", json_integer(replica->partition));
	json_put(one, "broker",
		replica->broker == BROKER_NONE ? json_null() : json_integer(replica->broker));
	json_push(list, one);
}

/* In a table "orders:0 orders:1 orders:2 and 40 more". */
static struct value list_moves(const struct item *it)
{
	const struct throttle *to = it->of;
	struct strbuf sb;

	if (it->form == FORM_DATA) {
		json_t *list = json_array();

		for (size_t i = 0; i < to->n_serves; i++)
			push_replica(&to->serves[i], list);
		return value_json(list);
	}
	if (to->n_serves == 0)
		return value_text("none");
	strbuf_init(&sb);
	for (size_t i = 0; i < to->n_serves && i < MOVES_NAMED; i++)
		strbuf_printf(
			&sb, "%s%s:%d", i ? " " : "", to->serves[i].topic, to->serves[i].partition);
	if (to->n_serves > MOVES_NAMED)
		strbuf_printf(&sb, " and %zu more", to->n_serves - MOVES_NAMED);
	return value_text(item_take(it, &sb));
}

struct value throttle_get_moves(const struct item *it)
{
	const struct throttle *to = it->of;
	dur_ms age;

	if (item_is_batch(it))
		return to->n_serves > 0 || to->is_whole ? list_moves(it) : value_unknown();
	if (it->form == FORM_ORDER || to->use == THROTTLE_UNCERTAIN)
		return value_if(it->form == FORM_ORDER, VALUE_COUNT, (int64_t)to->n_serves);
	if (to->use != THROTTLE_LEFT)
		return value_so_far(to->is_whole, VALUE_COUNT, (int64_t)to->n_serves);
	return is_new(it, &age) ? value_text("new") : value_ranked(0, CELL_DEGRADED, "leftover");
}

struct value throttle_get_held(const struct item *it)
{
	json_t *list = json_array();

	held_replicas_each(it->extra, it->cl, it->of, push_replica, list);
	return value_json(list);
}

static const char *advice(const struct item *it)
{
	const struct throttle *to = it->of;
	bool is_one = to->n_serves == 1;
	char text[UNITS_TEXT_MAX];
	dur_ms age;

	switch (to->use) {
	case THROTTLE_LEFT:
		if (!is_new(it, &age))
			return "Leftover: its moves are over. C clears all leftovers. To remove "
			       "only this one:";
		return item_printf(it,
			"Looks leftover, but was set %s ago: a move may still start. To remove it:",
			units_dur(text, age));
	case THROTTLE_UNUSED:
		if (to->topic)
			return "Not leftover: moves don't throttle all replicas. If unintended, "
			       "remove it:";
		return "Not leftover: no finished move explains it. If unintended, remove it:";
	case THROTTLE_SERVES:
		return item_printf(it,
			"%s running %s it. To remove it and let %s run at full speed:",
			units_count(text, (int64_t)to->n_serves),
			is_one ? "move uses" : "moves use", is_one ? "it" : "them");
	case THROTTLE_BESIDE:
		return "Set together with a throttle that running moves use. To remove it:";
	case THROTTLE_EMPTY:
		return "It limits nothing. To remove it:";
	default:
		return item_printf(
			it, "Unknown whether a move needs it: %s. To remove it:", to->why);
	}
}

static void put_command(struct strbuf *out, const struct item *it, const char *indent)
{
	const struct throttle *to = it->of;

	throttle_put_command(out, it->cl, to, 1u << to->setting, indent);
}

size_t throttle_advice(const struct item *it, struct cell lines[VIEW_HEAD_MAX])
{
	struct strbuf sb;
	const char *rest;

	lines[0] = (struct cell){ advice(it), CELL_NORMAL };
	strbuf_init(&sb);
	put_command(&sb, it, "  ");
	rest = item_take(it, &sb);
	for (size_t i = 1; i < ADVICE_LINES; i++) {
		size_t n = strcspn(rest, "\n");

		lines[i] = (struct cell){ arena_strndup(it->ar, rest, n), CELL_NORMAL };
		rest += n + (rest[n] != '\0');
	}
	return ADVICE_LINES;
}

void throttle_copy_command(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (view_item(view, key, &it))
		put_command(out, &it, NULL);
}

void throttles_describe(struct view *view, const struct throttles *all)
{
	const char *found = view_so_far(view, all->n, all->n_unread == 0, "throttle");
	const char *unread = view_counted(view, all->n_unread, "config");
	size_t n_leftover = 0;

	for (size_t i = 0; i < all->n; i++)
		n_leftover += all->v[i].use == THROTTLE_LEFT;
	view_title(view, "%s, %zu leftover", found, n_leftover);
	if (all->n_unread > 0)
		view_title(view, "; %s not read", unread);
	view_title_style(view, n_leftover > 0 ? CELL_DEGRADED : CELL_NORMAL);
	if (all->n > 0)
		view_no_match(view, found);
	else if (all->n_unread > 0)
		view_empty(view, "No throttle found so far. %s can't be read or %s not read yet.",
			unread, all->n_unread == 1 ? "is" : "are");
	else
		view_empty(view, "No replication throttle is set.");
}
