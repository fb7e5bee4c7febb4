/* SPDX-License-Identifier: Apache-2.0 */
/* An event's text is its subject, what it did, and then what kafops doesn't know about it. */
#include "view/text/event_text.h"

#include <string.h>
#include <time.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/change/rescue.h"
#include "core/run/run_list.h"
#include "core/timeline/causes.h"

enum { DAY_MS = 86400000, MINUTES_FROM_MS = 600000, VALUES_SHOWN = 3 };

static void put_clause(struct strbuf *out, const char *text)
{
	strbuf_printf(out, "%s%s", out->len > 0 ? ", " : "", text);
}

static const char *leader_text(int32_t leader, struct arena *ar)
{
	return leader == BROKER_NONE ? "none" : arena_printf(ar, "%d", leader);
}

static const char *value_text(const char *value)
{
	return *value ? value : "empty";
}

const char *event_values_text(const char *before, const char *after, struct arena *ar)
{
	if (before && after)
		return arena_printf(ar, "%s to %s", value_text(before), value_text(after));
	if (after)
		return arena_printf(ar, "set to %s", value_text(after));
	return before ? arena_printf(ar, "removed, was %s", value_text(before)) : "removed";
}

static const char *size_text(const char *number, struct arena *ar)
{
	int64_t bytes;

	return number && str_to_i64(number, 0, INT64_MAX, &bytes)
		? units_bytes(arena_alloc(ar, UNITS_TEXT_MAX), bytes)
		: "?";
}

static const char *sizes_text(const char *before, const char *after, struct arena *ar)
{
	return arena_printf(
		ar, "shrank from %s to %s", size_text(before, ar), size_text(after, ar));
}

const char *event_row_text(const struct timeline_row *row, struct arena *ar)
{
	bool is_move = row->kind == TIMELINE_MOVE_STARTED || row->kind == TIMELINE_MOVE_ENDED ||
		row->kind == TIMELINE_PARTITIONS_ADDED;
	bool is_value = row->kind == TIMELINE_CONFIG_CHANGED || row->kind == TIMELINE_KAFOPS_CHANGE;
	const char *list = is_move ? "replicas" : "ISR";
	SCOPED_STRBUF(out);

	if (timeline_row_has_bytes(row))
		return sizes_text(row->before, row->after, ar);
	if (is_value && (row->before || row->after))
		return event_values_text(row->before, row->after, ar);
	if (row->leader_before != LEADER_UNKNOWN && row->leader_before != row->leader_after)
		strbuf_printf(&out, "leader %s to %s", leader_text(row->leader_before, ar),
			leader_text(row->leader_after, ar));
	else if (row->leader_after != LEADER_UNKNOWN)
		strbuf_printf(&out, "leader %s", leader_text(row->leader_after, ar));
	if (row->before && row->after && !str_same(row->before, row->after))
		put_clause(&out,
			arena_printf(ar, "%s %s to %s", list, value_text(row->before),
				value_text(row->after)));
	else if (row->after)
		put_clause(&out, arena_printf(ar, "%s %s", list, value_text(row->after)));
	else if (row->before)
		put_clause(&out, "not moved");
	return strbuf_to_arena(&out, ar);
}

static const char *topics_text(const struct timeline_event *ev, struct arena *ar)
{
	if (ev->topic)
		return ev->topic;
	if (ev->n_rows == 0)
		return str_counted(ar, ev->n_topics, "topic");
	return arena_printf(ar, "%s and %s", ev->rows[0].topic,
		str_counted(ar, ev->n_topics - 1, "more topic"));
}

/* "orders 14", "8 partitions of orders", "212 partitions of 41 topics" */
static const char *partitions_text(const struct timeline_event *ev, struct arena *ar)
{
	if (ev->topic && ev->partition >= 0)
		return arena_printf(ar, "%s %d", ev->topic, ev->partition);
	return arena_printf(ar, "%s of %s", str_counted(ar, ev->n_partitions, "partition"),
		ev->topic ? ev->topic : str_counted(ar, ev->n_topics, "topic"));
}

/* ": 2 partitions offline, 70 new leaders" */
static const char *effects_text(const struct timeline_event *ev, bool has_total, struct arena *ar)
{
	SCOPED_STRBUF(out);

	if (ev->n_offline > 0)
		strbuf_printf(&out, "%s offline", str_counted(ar, ev->n_offline, "partition"));
	if (ev->n_online > 0)
		put_clause(&out,
			arena_printf(
				ar, "%s online again", str_counted(ar, ev->n_online, "partition")));
	if (has_total && ev->n_partitions > ev->n_offline + ev->n_online)
		put_clause(&out,
			arena_printf(ar, "%s changed",
				out.len ? UNITS_COUNT(ev->n_partitions)
					: str_counted(ar, ev->n_partitions, "partition")));
	if (ev->n_leaders > 0)
		put_clause(&out, str_counted(ar, ev->n_leaders, "new leader"));
	const char *text = strbuf_to_arena(&out, ar);

	return *text ? arena_printf(ar, ": %s", text) : "";
}

/* "left the ISR of 3 partitions of orders" */
static const char *role_change_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *verb = "stopped leading";

	if (ev->kind == TIMELINE_ISR_EXPANDED)
		verb = "joined the ISR of";
	else if (ev->kind == TIMELINE_ISR_SHRUNK)
		verb = "left the ISR of";
	return arena_printf(
		ar, "%s %s%s", verb, partitions_text(ev, ar), effects_text(ev, false, ar));
}

static const char *states_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *what = partitions_text(ev, ar), *effects = effects_text(ev, false, ar);

	if (ev->n_rows == 1 && ev->n_partitions == 1) {
		const char *change = event_row_text(ev->rows, ar);

		return arena_printf(ar, "%s%s%s", what, *change ? ": " : "", change);
	}
	if (ev->broker == BROKER_NONE)
		return arena_printf(
			ar, "%s%s", what, ev->n_leaders < ev->n_partitions ? effects : "");
	if (ev->kind == TIMELINE_PARTITION_CHANGED)
		return arena_printf(ar, "%s, after the start of broker %d", what, ev->broker);
	return arena_printf(ar, "broker %d %s", ev->broker, role_change_text(ev, ar));
}

static const char *loss_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *what = partitions_text(ev, ar);

	if (ev->broker != BROKER_NONE)
		return arena_printf(ar, "%s %s (only in-sync copy, broker %d)", what,
			sizes_text(ev->before, ev->after, ar), ev->broker);
	if (ev->name)
		return arena_printf(ar, "%s: emptied by the election of a new replica", what);
	return arena_printf(ar, "%s: unclean election%s, records may be lost", what,
		ev->n_rows == 1 ? arena_printf(ar, " of broker %d", ev->rows->leader_after) : "");
}

static const char *controller_text(const struct timeline_event *ev, struct arena *ar)
{
	if (!ev->after)
		return arena_printf(ar, "%s to none", ev->before ? ev->before : "unknown");
	if (!ev->before || str_same(ev->before, ev->after))
		return arena_printf(ar, "%s was elected%s", ev->after, ev->before ? " again" : "");
	return arena_printf(ar, "%s to %s", ev->before, ev->after);
}

static const char *config_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *owner = ev->n_topics > 0 ? topics_text(ev, ar)
		: ev->broker == BROKER_NONE  ? "all brokers"
					     : arena_printf(ar, "broker %d", ev->broker);

	if (!ev->name)
		return arena_printf(ar, "%s, values unknown", owner);
	return arena_printf(
		ar, "%s %s: %s", owner, ev->name, event_values_text(ev->before, ev->after, ar));
}

static const char *group_text(const struct timeline_event *ev, struct arena *ar)
{
	SCOPED_STRBUF(out);

	strbuf_printf(&out, "%s: ", ev->name ? ev->name : "?");
	if (ev->before)
		strbuf_printf(&out, "%s to ", ev->before);
	strbuf_put(&out, ev->after ? ev->after : "deleted");
	if (ev->n_unread > 0)
		strbuf_printf(&out, ", %s deleted unread",
			str_counted(ar, (uint64_t)ev->n_unread, "record"));
	return strbuf_to_arena(&out, ar);
}

static const char *by_text(const struct timeline_event *ev, struct arena *ar)
{
	return ev->user ? arena_printf(ar, ", by %s", ev->user) : "";
}

/* An event's text has no full stop at its end. */
static const char *without_stop(const char *sentence, struct arena *ar)
{
	bool has_stop = str_ends(sentence, ".") && !str_ends(sentence, "...");

	return arena_strndup(ar, sentence, strlen(sentence) - has_stop);
}

static const char *run_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *n = str_counted(ar, ev->n_partitions, "partition");

	if (ev->kind == TIMELINE_MOVE_STARTED)
		return arena_printf(ar, "run %s: %s%s", ev->run, n, by_text(ev, ar));
	/* On a narrow screen, the date in the id would hide the order. */
	if (ev->kind == TIMELINE_KAFOPS_CHANGE && ev->user && ev->after)
		return arena_printf(ar, "run %.*s: %s", (int)run_name_length(ev->run), ev->run,
			without_stop(ev->after, ar));
	return arena_printf(ar, "run %s: %s", ev->run, ev->after ? without_stop(ev->after, ar) : n);
}

static const char *attention_text(
	const struct timeline_event *ev, const char *noun, struct arena *ar)
{
	const char *state = ev->after ? ev->after : "no longer needs attention";

	return arena_printf(ar, "%s %s %s", noun, ev->run ? ev->run : "?", without_stop(state, ar));
}

/* The values are in the order of the names in the command's effect. */
static const char *command_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *effect = ev->after ? ev->after : ev->name;
	const char *opening = rescue_is_command(ev->name) ? " (replicas " : " (";
	SCOPED_STRBUF(out);

	strbuf_put(&out, effect ? effect : "?");
	for (size_t i = 0; i < ev->n_rows && i < VALUES_SHOWN; i++) {
		strbuf_put(&out, i == 0 ? opening : "; ");
		strbuf_put(&out, event_values_text(ev->rows[i].before, ev->rows[i].after, ar));
	}
	if (ev->n_rows > 0)
		strbuf_put(&out, ev->n_rows > VALUES_SHOWN ? "; ...)" : ")");
	strbuf_put(&out, by_text(ev, ar));
	return strbuf_to_arena(&out, ar);
}

/* Seconds matter only in a short time, and the date only in a long one. */
static const char *time_text(wall_ms at, dur_ms length, struct arena *ar)
{
	time_t seconds = (time_t)(at.ms / 1000);
	char text[UNITS_TEXT_MAX];
	struct tm tm;

	if (length >= DAY_MS / 2 && localtime_r(&seconds, &tm) &&
		strftime(text, sizeof(text), "%Y-%m-%d %H:%M", &tm))
		return arena_strdup(ar, text);
	return arena_strndup(ar, units_clock(text, at), length < MINUTES_FROM_MS ? 8 : 5);
}

static const char *range_text(const struct timeline_event *ev, const char *word, struct arena *ar)
{
	dur_ms length = ev->at.ms - ev->from.ms;

	return arena_printf(ar, "%s %s %s", time_text(ev->from, length, ar), word,
		time_text(ev->at, length, ar));
}

static const char *gap_text(const struct timeline_event *ev, struct arena *ar)
{
	bool is_short = ev->at.ms >= ev->from.ms && ev->at.ms - ev->from.ms < 1000;

	if (!ev->from.ms)
		return arena_printf(ar, "not recorded before %s", time_text(ev->at, 0, ar));
	return arena_printf(ar, "not recorded %s %s%s%s", is_short ? "for" : "from",
		is_short ? "less than a second" : range_text(ev, "to", ar), ev->name ? ": " : "",
		ev->name ? ev->name : "");
}

static const char *upgrade_text(const struct timeline_event *ev, struct arena *ar)
{
	SCOPED_STRBUF(text);

	if (ev->broker != BROKER_NONE)
		strbuf_printf(&text, "broker %d: ", ev->broker);
	strbuf_printf(&text, "%s %s", ev->name ? ev->name : "Kafka",
		event_values_text(ev->before, ev->after, ar));
	return strbuf_to_arena(&text, ar);
}

static const char *what_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *name = ev->name ? arena_printf(ar, " (%s)", ev->name) : "";

	switch (ev->kind) {
	case TIMELINE_BROKER_UP:
	case TIMELINE_BROKER_DOWN:
		return arena_printf(ar, "%d%s%s", ev->broker, name, effects_text(ev, true, ar));
	case TIMELINE_BROKER_SILENT:
		return arena_printf(ar, "%d%s: no answer for at least %s", ev->broker, name,
			ev->after ? ev->after : UNITS_DUR(CAUSE_LONGEST_MS));
	case TIMELINE_DIR_FULL:
		return arena_printf(ar, "broker %d %s: %s", ev->broker, ev->name ? ev->name : "?",
			ev->after ? ev->after : "no longer at risk");
	case TIMELINE_DIR_OFFLINE:
	case TIMELINE_DIR_ONLINE:
		return arena_printf(ar, "broker %d %s%s", ev->broker, ev->name ? ev->name : "?",
			effects_text(ev, true, ar));
	case TIMELINE_CONTROLLER_CHANGED:
		if (ev->n_leaders == 0)
			return controller_text(ev, ar);
		return arena_printf(ar, "%s, after %s", controller_text(ev, ar),
			str_counted(ar, ev->n_leaders, "other election"));
	case TIMELINE_TOPIC_CREATED:
	case TIMELINE_TOPIC_DELETED:
	case TIMELINE_TOPIC_RECREATED:
	case TIMELINE_DELETION_STARTED:
		return arena_printf(ar, "%s%s%s%s", topics_text(ev, ar),
			ev->n_partitions ? ", " : "",
			ev->n_partitions ? str_counted(ar, ev->n_partitions, "partition") : "",
			name);
	case TIMELINE_DELETION_ENDED:
		return arena_printf(
			ar, "%s: not deleted, and no longer queued", topics_text(ev, ar));
	case TIMELINE_CONFIG_CHANGED:
		return config_text(ev, ar);
	case TIMELINE_KAFOPS_CHANGE:
		return ev->run ? run_text(ev, ar) : command_text(ev, ar);
	case TIMELINE_RUN_ATTENTION:
		return attention_text(ev, "run", ar);
	case TIMELINE_DATA_LOST:
		return loss_text(ev, ar);
	case TIMELINE_GROUP_STATE:
		return group_text(ev, ar);
	case TIMELINE_VERSION_CHANGED:
	case TIMELINE_FEATURE_CHANGED:
		return upgrade_text(ev, ar);
	case TIMELINE_GAP:
		return gap_text(ev, ar);
	default:
		return ev->run ? run_text(ev, ar) : states_text(ev, ar);
	}
}

const char *event_text(const struct timeline_event *ev, struct arena *ar)
{
	const char *what = what_text(ev, ar);

	if (ev->from.ms && ev->kind != TIMELINE_GAP)
		return arena_printf(ar, "%s (%sbetween %s)", what,
			ev->is_reconstructed ? "reconstructed, " : "", range_text(ev, "and", ar));
	return ev->is_reconstructed ? arena_printf(ar, "%s (reconstructed)", what) : what;
}

/* ---- sentences ---- */

static const char *broker_sentence(
	const struct timeline_event *ev, const char *verb, struct arena *ar)
{
	return arena_printf(ar, "Broker %d %s%s", ev->broker, verb, effects_text(ev, false, ar));
}

static const char *dir_sentence(
	const struct timeline_event *ev, const char *state, struct arena *ar)
{
	return arena_printf(ar, "Log dir %s of broker %d is %s%s", ev->name ? ev->name : "?",
		ev->broker, state, effects_text(ev, false, ar));
}

static const char *topic_sentence(
	const struct timeline_event *ev, const char *done, struct arena *ar)
{
	const char *text = arena_printf(
		ar, "%s %s %s", topics_text(ev, ar), ev->n_topics > 1 ? "were" : "was", done);

	return ev->name ? arena_printf(ar, "%s (%s)", text, ev->name) : text;
}

static const char *group_sentence(const struct timeline_event *ev, struct arena *ar)
{
	if (!ev->name || !ev->after || ev->n_unread > 0)
		return arena_printf(ar, "Group %s", group_text(ev, ar));
	return arena_printf(ar, "Group %s is %s", ev->name, ev->after);
}

/* For the kinds whose text needs only a beginning. */
static const char *opened_text(const struct timeline_event *ev, struct arena *ar)
{
	static const char *const openings[TIMELINE_KINDS] = {
		[TIMELINE_BROKER_SILENT] = "Broker ",
		[TIMELINE_CONTROLLER_CHANGED] = "The controller changed: ",
		[TIMELINE_LEADER_CHANGED] = "The leader changed for ",
		[TIMELINE_ISR_SHRUNK] = "The ISR shrank for ",
		[TIMELINE_ISR_EXPANDED] = "The ISR grew for ",
		[TIMELINE_PARTITION_CHANGED] = "The leader or ISR changed for ",
		[TIMELINE_PARTITIONS_ADDED] = "Partitions were added: ",
		[TIMELINE_CONFIG_CHANGED] = "A config changed: ",
		[TIMELINE_MOVE_STARTED] = "A move started for ",
		[TIMELINE_MOVE_ENDED] = "A move ended for ",
		[TIMELINE_KAFOPS_CHANGE] = "kafops: ",
		[TIMELINE_DATA_LOST] = "Data loss: ",
		[TIMELINE_GAP] = "Events were ",
		[TIMELINE_VERSION_CHANGED] = "The version changed on ",
		[TIMELINE_FEATURE_CHANGED] = "A feature level changed: ",
	};
	bool is_state = ev->kind >= TIMELINE_LEADER_CHANGED && ev->kind <= TIMELINE_ISR_EXPANDED;
	bool is_single = ev->n_rows == 1 && ev->n_partitions == 1;
	bool starts_with_broker = is_state && !is_single && !ev->run && ev->broker != BROKER_NONE;

	if (starts_with_broker)
		return arena_printf(ar, "Broker %d %s", ev->broker, role_change_text(ev, ar));
	const char *text = what_text(ev, ar);

	return openings[ev->kind] ? arena_printf(ar, "%s%s", openings[ev->kind], text) : text;
}

static const char *untimed_sentence(const struct timeline_event *ev, struct arena *ar)
{
	switch (ev->kind) {
	case TIMELINE_BROKER_UP:
		return broker_sentence(ev, "came up", ar);
	case TIMELINE_BROKER_DOWN:
		return broker_sentence(ev, "went down", ar);
	case TIMELINE_DIR_OFFLINE:
		return dir_sentence(ev, "offline", ar);
	case TIMELINE_DIR_ONLINE:
		return dir_sentence(ev, "online", ar);
	case TIMELINE_DIR_FULL:
		return dir_sentence(ev, ev->after ? ev->after : "no longer at risk", ar);
	case TIMELINE_TOPIC_CREATED:
		return topic_sentence(ev, "created", ar);
	case TIMELINE_TOPIC_DELETED:
		return topic_sentence(ev, "deleted", ar);
	case TIMELINE_TOPIC_RECREATED:
		return topic_sentence(ev, "recreated", ar);
	case TIMELINE_DELETION_STARTED:
		return topic_sentence(ev, "queued for deletion", ar);
	case TIMELINE_RUN_ATTENTION:
		return attention_text(ev, "Run", ar);
	case TIMELINE_GROUP_STATE:
		return group_sentence(ev, ar);
	default:
		return opened_text(ev, ar);
	}
}

const char *event_sentence(const struct timeline_event *ev, struct arena *ar)
{
	const char *text = untimed_sentence(ev, ar);

	if (ev->from.ms && ev->kind != TIMELINE_GAP)
		return arena_printf(ar, "%s (between %s)", text, range_text(ev, "and", ar));
	return text;
}

/* A long name comes last, so that a narrow pane still shows the end. */
const char *event_ended_sentence(const struct timeline_event *ev, dur_ms length, struct arena *ar)
{
	const char *name = ev->name ? ev->name : "?", *lasted = "", *ended = "Ended";

	if (length >= 1000) {
		lasted = arena_printf(ar, " for %s", UNITS_DUR(length));
		ended = arena_printf(ar, "Ended after %s", UNITS_DUR(length));
	}
	switch (ev->kind) {
	case TIMELINE_BROKER_DOWN:
		return broker_sentence(ev, arena_printf(ar, "was down%s", lasted), ar);
	case TIMELINE_DIR_OFFLINE:
		return arena_printf(
			ar, "A log dir of broker %d was offline%s: %s", ev->broker, lasted, name);
	case TIMELINE_DIR_FULL:
		return arena_printf(
			ar, "A log dir of broker %d was at risk%s: %s", ev->broker, lasted, name);
	case TIMELINE_GROUP_STATE:
		return arena_printf(ar, "(%s) Group %s was %s", ended, name, ev->after);
	default:
		return arena_printf(ar, "(%s) %s", ended, event_sentence(ev, ar));
	}
}
