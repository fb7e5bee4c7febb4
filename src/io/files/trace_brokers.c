/* SPDX-License-Identifier: Apache-2.0 */
/* The lines of a trace about connections to brokers, and the end of the first round. */
#include <assert.h>
#include <string.h>

#include "base/err.h"
#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "io/files/trace.h"
#include "trace_parts.h"
#include "wording.h"

static const char *const map_words[] = {
	[LINK_UNMAPPED] = "none", [LINK_MAP_PENDING] = "pending", [LINK_MAP_UNREACHED] = "unreached",
	[LINK_MAP_RIGHT] = "right", [LINK_MAP_UNCHECKED] = "unchecked", [LINK_MAP_WRONG] = "wrong"
};

static const char *const match_words[] = {
	[RELEASE_AT_LEAST] = "at least", [RELEASE_EXACT] = "exact", [RELEASE_BEYOND] = "beyond"
};

/* In the order of the bits of enum err_cause. */
static const char *const cause_words[] = {
	"connection", "time limit", "tunnel closed", "untrusted", "wrong host", "client certificate",
	"token command", "login refused", "login paused", "file limit"
};

/* ---- writing ------------------------------------------------------------------------- */

static void put_link(json_t *obj, const struct event *ev)
{
	const struct link_info *li = ev->u.link;

	assert(li->state < TRACE_N_WORDS(trace_link_words));
	json_put(obj, "state", json_text(trace_link_words[li->state]));
	json_put(obj, "tries", json_integer(li->tries));
	json_put(obj, "last_answer_age", li->last_answer.ms == 0 ? json_null() : json_integer(mono_since(ev->seen, li->last_answer)));
	json_put(obj, "latency", json_integer(li->latency));
	if (li->least_version)
		json_put(obj, "least_version", json_integer(li->least_version));
	if (li->release_match != RELEASE_AT_LEAST)
		json_put(obj, "release_match", json_text(match_words[li->release_match]));
	if (li->metadata_level)
		json_put(obj, "metadata_level", json_integer(li->metadata_level));
	if (li->is_other_server)
		json_put(obj, "other_server", json_true());
	if (li->is_kraft)
		json_put(obj, "kraft", json_true());
	if (li->step != STEP_NONE && li->error[0] && !li->is_held)
		json_put(obj, "step", json_text(link_step_word(li->step)));
	if (li->map != LINK_UNMAPPED)
		json_put(obj, "map", json_text(map_words[li->map]));
	json_put(obj, "address", json_text(li->address));
	json_put(obj, "error", json_text(li->error));
	json_put(obj, "reason_at", json_integer(li->reason_at));
	if (li->has_via)
		json_put(obj, "via", json_true());
	json_t *causes = json_array();

	for (size_t bit = 0; bit < TRACE_N_WORDS(cause_words); bit++)
		if (li->causes & 1u << bit)
			json_push(causes, json_text(cause_words[bit]));
	json_put(obj, "causes", causes);
}

void trace_brokers_put(json_t *obj, const struct event *ev)
{
	if (ev->kind != EV_LINK && ev->kind != EV_BROKERS_ASKED) {
		trace_reads_put(obj, ev);
		return;
	}
	json_put(obj, "ev", json_text(ev->kind == EV_LINK ? "link" : "asked"));
	if (ev->id != BROKER_NONE)
		json_put(obj, "broker", json_integer(ev->id));
	if (ev->kind == EV_LINK)
		put_link(obj, ev);
	else
		trace_put_result(obj, ev);
}

/* ---- reading ------------------------------------------------------------------------- */

/* Cut to what fits: what is not UTF-8 is longer in its printable form. */
static bool get_cut(const json_t *obj, const char *key, char *out, size_t size, struct err *err)
{
	const char *s = "";

	if (!json_opt_str(obj, key, &s, err))
		return false;
	if (!str_copy(out, size, s))
		out[size - 1] = '\0';
	return true;
}

/* Skips a cause that a newer version has added. */
static bool read_causes(const json_t *obj, struct link_info *li, struct err *err)
{
	json_t *causes = NULL;
	int64_t reason_at = 0;

	if (!json_opt_arr(obj, "causes", &causes, err) || !json_opt_i64(obj, "reason_at", 0, UINT8_MAX, &reason_at, err))
		return false;
	if (!causes) {
		wording_explain_link(li);
		return true;
	}
	li->reason_at = (uint8_t)strnlen(li->error, (size_t)reason_at);
	li->has_via = json_is_true(json_object_get(obj, "via"));
	for (size_t i = 0; i < json_array_size(causes); i++)
		for (size_t bit = 0; bit < TRACE_N_WORDS(cause_words); bit++)
			if (str_same(json_string_value(json_array_get(causes, i)), cause_words[bit]))
				li->causes |= (uint16_t)(1u << bit);
	return true;
}

static struct event *read_link(const json_t *obj, int32_t broker, mono_ms seen, wall_ms wall, struct err *err)
{
	struct link_info li = { .latency = -1 };
	int64_t age = -1, level = 0;
	size_t state, map = LINK_UNMAPPED, match = RELEASE_AT_LEAST;

	if (!trace_need_word(obj, "state", trace_link_words, TRACE_N_WORDS(trace_link_words), &state, err) ||
	    (json_object_get(obj, "map") && !trace_need_word(obj, "map", map_words, TRACE_N_WORDS(map_words), &map, err)) ||
	    !json_opt_i32(obj, "tries", 0, &li.tries, err) ||
	    !json_opt_i64(obj, "last_answer_age", 0, INT64_MAX / 2, &age, err) ||
	    !json_opt_i64(obj, "latency", -1, INT32_MAX, &li.latency, err) ||
	    !json_opt_i32(obj, "least_version", 0, &li.least_version, err) ||
	    (json_object_get(obj, "release_match") &&
	     !trace_need_word(obj, "release_match", match_words, TRACE_N_WORDS(match_words), &match, err)) ||
	    !json_opt_i64(obj, "metadata_level", 0, INT16_MAX, &level, err) ||
	    !get_cut(obj, "address", li.address, sizeof(li.address), err) ||
	    !get_cut(obj, "error", li.error, sizeof(li.error), err))
		return NULL;
	li.state = (uint8_t)state;
	li.map = (uint8_t)map;
	li.release_match = (uint8_t)match;
	li.metadata_level = (int16_t)level;
	li.is_other_server = json_is_true(json_object_get(obj, "other_server"));
	li.is_kraft = json_is_true(json_object_get(obj, "kraft"));
	for (enum link_step step = 0; step < LINK_STEPS; step++)
		if (str_same(json_string_value(json_object_get(obj, "step")), link_step_word(step)))
			li.step = (uint8_t)step;
	if (age >= 0)
		li.last_answer.ms = age < seen.ms ? seen.ms - age : 1;
	if (!read_causes(obj, &li, err))
		return NULL;
	return event_link(broker, &li, seen, wall);
}

struct event *trace_brokers_read(const char *kind, const json_t *obj, mono_ms seen, wall_ms wall, struct err *err)
{
	int32_t broker = BROKER_NONE;

	if (!json_opt_i32(obj, "broker", 0, &broker, err))
		return NULL;
	if (strcmp(kind, "link") == 0)
		return read_link(obj, broker, seen, wall, err);
	if (strcmp(kind, "asked") == 0)
		return trace_take_result(obj, event_of_broker(EV_BROKERS_ASKED, broker, NULL, seen, wall), err);
	return trace_reads_read(kind, obj, (struct read_answer){ .broker = broker, .seen = seen, .seen_wall = wall }, err);
}
