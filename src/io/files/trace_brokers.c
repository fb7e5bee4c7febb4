/* SPDX-License-Identifier: Apache-2.0 */
/* The lines of a trace that come of brokers, written and read. */
#include <assert.h>
#include <string.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "io/polls/poll.h"
#include "io/files/trace.h"
#include "trace_parts.h"
#include "wire/buf.h"
#include "wording.h"

/* The first poll that gives this event; POLL_KINDS: none. */
static enum poll_kind poll_of(const struct event *ev)
{
	enum poll_kind kind = 0;

	while (kind < POLL_KINDS && poll_event_kind(kind) != ev->kind)
		kind++;
	return kind;
}

static const char *const map_words[] = {
	[LINK_UNMAPPED] = "none", [LINK_MAP_PENDING] = "pending", [LINK_MAP_UNREACHED] = "unreached",
	[LINK_MAP_RIGHT] = "right", [LINK_MAP_UNCHECKED] = "unchecked", [LINK_MAP_WRONG] = "wrong"
};
static const char *const doubt_words[] = { [DOUBT_NONE] = "none", [DOUBT_ZOOKEEPER] = "zookeeper", [DOUBT_CONTROLLER] = "controller",
	[DOUBT_NOT_SENT] = "not sent" };

static bool has_body(const struct event *ev)
{
	return ev->raw && ev->raw->data && ev->raw->len <= TRACE_BODY_MAX_BYTES;
}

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
	if (li->is_kraft)
		json_put(obj, "kraft", json_true());
	if (li->step != STEP_NONE && li->error[0] && !li->is_held)
		json_put(obj, "step", json_text(link_step_word(li->step)));
	if (li->map != LINK_UNMAPPED)
		json_put(obj, "map", json_text(map_words[li->map]));
	json_put(obj, "address", json_text(li->address));
	json_put(obj, "error", json_text(li->error));
}

static void put_answer(json_t *obj, const struct event_raw *raw)
{
	json_put(obj, "api", json_integer(raw->api));
	json_put(obj, "version", json_integer(raw->version));
	if (raw->is_all)
		json_put(obj, "all", json_true());
	if (raw->is_alone)
		json_put(obj, "alone", json_true());
	json_put(obj, "body64", base64_json(raw->data, raw->len));
}

static void put_rc(json_t *obj, const struct event *ev)
{
	bool is_lost = ev->know == KNOW_PRESENT && ev->kind != EV_BROKERS_ASKED;
	const char *why = is_lost ? TRACE_TOO_LARGE : ev->why;
	enum znode_rc rc = ev->know == KNOW_ABSENT ? ZNODE_ABSENT : is_lost || ev->know == KNOW_UNREADABLE ? ZNODE_FAILED : ZNODE_OK;

	json_put(obj, "rc", json_text(trace_rc_words[rc]));
	if (why)
		json_put(obj, "why", json_text(why));
	if (ev->doubt != DOUBT_NONE)
		json_put(obj, "doubt", json_text(doubt_words[ev->doubt]));
}

void trace_brokers_put(json_t *obj, const struct event *ev)
{
	const char *of_poll = has_body(ev) ? "answer" : "unanswered";

	assert(ev->kind == EV_LINK || ev->kind == EV_BROKERS_ASKED || poll_of(ev) != POLL_KINDS);
	json_put(obj, "ev", json_text(ev->kind == EV_LINK ? "link" : ev->kind == EV_BROKERS_ASKED ? "asked" : of_poll));
	if (ev->id != BROKER_NONE)
		json_put(obj, "broker", json_integer(ev->id));
	if (ev->kind == EV_LINK) {
		put_link(obj, ev);
	} else if (ev->kind == EV_BROKERS_ASKED) {
		put_rc(obj, ev);
	} else if (has_body(ev)) {
		if (poll_find(ev->raw->api, NULL) != poll_of(ev))
			json_put(obj, "what", json_text(poll_name(poll_of(ev))));
		put_answer(obj, ev->raw);
	} else {
		json_put(obj, "what", json_text(poll_name(poll_of(ev))));
		put_rc(obj, ev);
	}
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

static struct event *read_link(const json_t *obj, int32_t broker, mono_ms seen, wall_ms wall, struct err *err)
{
	struct link_info li = { .latency = -1 };
	int64_t age = -1;
	size_t state, map = LINK_UNMAPPED;

	if (!trace_need_word(obj, "state", trace_link_words, TRACE_N_WORDS(trace_link_words), &state, err) ||
	    (json_object_get(obj, "map") && !trace_need_word(obj, "map", map_words, TRACE_N_WORDS(map_words), &map, err)) ||
	    !json_opt_i32(obj, "tries", 0, &li.tries, err) ||
	    !json_opt_i64(obj, "last_answer_age", 0, INT64_MAX / 2, &age, err) ||
	    !json_opt_i64(obj, "latency", -1, INT32_MAX, &li.latency, err) ||
	    !json_opt_i32(obj, "least_version", 0, &li.least_version, err) ||
	    !get_cut(obj, "address", li.address, sizeof(li.address), err) ||
	    !get_cut(obj, "error", li.error, sizeof(li.error), err))
		return NULL;
	li.state = (uint8_t)state;
	li.map = (uint8_t)map;
	li.is_kraft = json_is_true(json_object_get(obj, "kraft"));
	for (enum link_step step = 0; step < LINK_STEPS; step++)
		if (str_same(json_string_value(json_object_get(obj, "step")), link_step_word(step)))
			li.step = (uint8_t)step;
	if (age >= 0)
		li.last_answer.ms = age < seen.ms ? seen.ms - age : 1;
	wording_explain_link(&li);
	return event_link(broker, &li, seen, wall);
}

static struct event *answer_of(struct poll_answer an, const struct strbuf *body, struct err *err)
{
	enum wire_api api = poll_types[an.poll]->api;
	struct wire_reader rd;
	struct event *ev;

	wire_reader_init(&rd, body->s, body->len, wire_api_is_flexible(api, an.version));
	an.rd = &rd;
	ev = poll_decode(&an, err);
	if (ev)
		event_keep_answer(ev, wire_api_get(api)->key, an.version, an.poll == POLL_METADATA, body->s, body->len);
	if (ev)
		ev->raw->is_alone = an.is_alone;
	return ev;
}

static struct event *read_answer(const json_t *obj, int32_t broker, mono_ms seen, wall_ms wall, struct err *err)
{
	struct poll_answer an = { .broker = broker, .seen = seen, .seen_wall = wall, .is_alone = json_is_true(json_object_get(obj, "alone")) };
	const char *s, *what = NULL;
	struct event *ev = NULL;
	SCOPED_STRBUF(body);
	int64_t key, version;

	if (!json_need_i64(obj, "api", 0, INT16_MAX, &key, err) || !json_need_i64(obj, "version", 0, INT16_MAX, &version, err) ||
	    !json_need_str(obj, "body64", &s, err) || !json_opt_str(obj, "what", &what, err))
		return NULL;
	an.poll = poll_find(key, what);
	an.version = (int16_t)version;
	if (an.poll == POLL_KINDS || !wire_api_speaks(poll_types[an.poll]->api, an.version))
		return NULL;
	if (an.poll == POLL_METADATA && !json_is_true(json_object_get(obj, "all")))
		an.poll = POLL_TOPICS;
	if (base64_read(&body, s))
		ev = answer_of(an, &body, err);
	else
		err_set(err, ERR_FORMAT, "body64: is not base64");
	return ev;
}

/* What "rc" and "why" say. */
static struct event *read_rc(const json_t *obj, enum event_kind kind, int32_t broker, mono_ms seen, wall_ms wall, struct err *err)
{
	const char *why = NULL;
	struct event *ev;
	size_t rc, doubt = DOUBT_NONE;

	if (json_object_get(obj, "doubt") && !trace_need_word(obj, "doubt", doubt_words, TRACE_N_WORDS(doubt_words), &doubt, err))
		return NULL;
	if (!trace_need_word(obj, "rc", trace_rc_words, TRACE_N_WORDS(trace_rc_words), &rc, err) || !json_opt_str(obj, "why", &why, err))
		return NULL;
	if (rc == ZNODE_OK && kind != EV_BROKERS_ASKED) {
		err_set(err, ERR_FORMAT, "rc: \"ok\" without an answer");
		return NULL;
	}
	if (rc != ZNODE_OK && rc != ZNODE_ABSENT && !why)
		why = "could not be queried";
	ev = event_of_broker(kind, broker, rc == ZNODE_OK || rc == ZNODE_ABSENT ? NULL : why, seen, wall);
	ev->doubt = (uint8_t)doubt;
	if (rc == ZNODE_ABSENT)
		ev->know = KNOW_ABSENT;
	return ev;
}

static struct event *read_unanswered(const json_t *obj, int32_t broker, mono_ms seen, wall_ms wall, struct err *err)
{
	const char *what;

	if (!json_need_str(obj, "what", &what, err) || poll_find(-1, what) == POLL_KINDS)
		return NULL;
	return read_rc(obj, poll_event_kind(poll_find(-1, what)), broker, seen, wall, err);
}

struct event *trace_brokers_read(const char *kind, const json_t *obj, mono_ms seen, wall_ms wall, struct err *err)
{
	int32_t broker = BROKER_NONE;

	if (!json_opt_i32(obj, "broker", 0, &broker, err))
		return NULL;
	if (strcmp(kind, "answer") == 0)
		return read_answer(obj, broker, seen, wall, err);
	if (strcmp(kind, "link") == 0)
		return read_link(obj, broker, seen, wall, err);
	if (strcmp(kind, "unanswered") == 0)
		return read_unanswered(obj, broker, seen, wall, err);
	if (strcmp(kind, "asked") == 0)
		return read_rc(obj, EV_BROKERS_ASKED, broker, seen, wall, err);
	return NULL;
}
