/* SPDX-License-Identifier: Apache-2.0 */
/* The lines of a trace for the rows of core/cluster/reads.def: answers, failures and marks. */
#include <string.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/files/trace.h"
#include "trace_parts.h"

static const char *const doubt_words[] = { [DOUBT_NONE] = "none",
	[DOUBT_ZOOKEEPER] = "zookeeper",
	[DOUBT_CONTROLLER] = "controller",
	[DOUBT_NOT_SENT] = "not sent" };

void trace_put_result(json_t *obj, const struct event *ev)
{
	static const enum znode_rc codes[] = { [KNOW_PRESENT] = ZNODE_OK,
		[KNOW_ABSENT] = ZNODE_ABSENT,
		[KNOW_UNREADABLE] = ZNODE_FAILED };

	json_put(obj, "rc", json_text(trace_rc_words[codes[ev->know]]));
	if (ev->why)
		json_put(obj, "why", json_text(ev->why));
	if (ev->doubt != DOUBT_NONE)
		json_put(obj, "doubt", json_text(doubt_words[ev->doubt]));
}

/* What an answer doesn't repeat of its request. */
static void put_subject(json_t *obj, const struct traffic_answer *an)
{
	if (an->time != 0)
		json_put(obj, "time", json_integer(an->time));
	if (an->group)
		base64_put_field(obj, "group", an->group, strlen(an->group));
}

static void put_answer(json_t *obj, const struct event *ev)
{
	const struct event_raw *raw = ev->raw;

	if (ev->kind == EV_TRAFFIC)
		put_subject(obj, ev->u.traffic);
	if (raw->api >= 0)
		json_put(obj, "api", json_integer(raw->api));
	json_put(obj, "version", json_integer(raw->version));
	if (raw->is_all)
		json_put(obj, "all", json_true());
	if (raw->is_alone)
		json_put(obj, "alone", json_true());
	json_put(obj, "body64", base64_json(raw->data, raw->len));
}

void trace_reads_put(json_t *obj, const struct event *ev)
{
	const struct read_row *row = read_of_event(ev);
	bool has_body = ev->raw && ev->raw->data && ev->raw->len <= TRACE_BODY_MAX_BYTES;
	bool is_poll = row->poll != POLL_KINDS;
	bool is_named_by_api = is_poll && has_body && read_find(ev->raw->api, NULL) == row;
	const char *kind = has_body ? "answer" : "unanswered";

	json_put(obj, "ev", json_text(is_poll ? kind : "traffic"));
	if (ev->id != BROKER_NONE)
		json_put(obj, "broker", json_integer(ev->id));
	if (!is_named_by_api)
		json_put(obj, "what", json_text(row->name));
	if (has_body) {
		put_answer(obj, ev);
	} else if (ev->know != KNOW_PRESENT) {
		trace_put_result(obj, ev);
	} else if (row->type->decode) {
		json_put(obj, "rc", json_text(trace_rc_words[ZNODE_FAILED]));
		json_put(obj, "why", json_text(TRACE_TOO_LARGE));
	}
}

static bool read_result(const json_t *obj, struct event *ev, struct err *err)
{
	/* In older traces, the failure of a round has no "rc". */
	bool has_rc = ev->kind != EV_TRAFFIC || json_object_get(obj, "rc");
	size_t rc = ZNODE_FAILED, doubt = DOUBT_NONE;
	const char *why = NULL;

	if (json_object_get(obj, "doubt") &&
		!trace_need_word(
			obj, "doubt", doubt_words, TRACE_N_WORDS(doubt_words), &doubt, err))
		return false;
	if (has_rc &&
		!trace_need_word(
			obj, "rc", trace_rc_words, TRACE_N_WORDS(trace_rc_words), &rc, err))
		return false;
	if (!json_opt_str(obj, "why", &why, err))
		return false;
	ev->doubt = (uint8_t)doubt;
	if (rc == ZNODE_OK)
		return ev->kind == EV_BROKERS_ASKED ||
			err_set(err, ERR_FORMAT, "rc: \"ok\" without an answer");
	ev->know = rc == ZNODE_ABSENT ? KNOW_ABSENT : KNOW_UNREADABLE;
	if (ev->know == KNOW_UNREADABLE || ev->kind == EV_TRAFFIC)
		ev->why = mem_strdup(why ? why : "could not be queried");
	return true;
}

struct event *trace_take_result(const json_t *obj, struct event *ev, struct err *err)
{
	if (!read_result(obj, ev, err))
		event_free(&ev);
	return ev;
}

/* NULL without an error: this kafops doesn't know the version. */
static struct event *read_body(const json_t *obj, struct read_answer answer, struct err *err)
{
	enum wire_api api = answer.row->type->api;
	bool is_local = api == WIRE_APIS, has_group;
	struct traffic_subject first = { 0 };
	SCOPED_STRBUF(group);
	SCOPED_STRBUF(body);
	struct wire_reader rd;
	const char *body64;
	int64_t version;

	if (!json_need_i64(obj, "version", 0, INT16_MAX, &version, err) ||
		!json_need_str(obj, "body64", &body64, err) ||
		!json_opt_i64(obj, "time", 0, INT64_MAX / 4, &first.time, err) ||
		!base64_get_field(obj, "group", &group, &has_group, err))
		return NULL;
	answer.version = (int16_t)version;
	if (!is_local && !wire_api_speaks(api, answer.version))
		return NULL;
	if (!base64_read(&body, body64)) {
		err_set(err, ERR_FORMAT, "body64: is not base64");
		return NULL;
	}
	if (answer.row->poll == POLL_METADATA && !json_is_true(json_object_get(obj, "all")))
		answer.row = read_of_poll(POLL_TOPICS);
	wire_reader_init(
		&rd, body.s, body.len, !is_local && wire_api_is_flexible(api, answer.version));
	first.name = group.s;
	answer.first = &first;
	answer.rd = &rd;
	answer.is_alone = json_is_true(json_object_get(obj, "alone"));
	answer.keeps_raw = true;
	return read_decode(&answer, err);
}

/* NULL without an error: this kafops doesn't know the kind of line, or the read. */
static const struct read_row *row_of(const char *kind, const json_t *obj, struct err *err)
{
	const char *what = NULL;
	bool is_named = false;
	int64_t key = -1;

	if (str_same(kind, "answer"))
		is_named = json_need_i64(obj, "api", 0, INT16_MAX, &key, err) &&
			json_opt_str(obj, "what", &what, err);
	else if (str_same(kind, "unanswered") || str_same(kind, "traffic"))
		is_named = json_need_str(obj, "what", &what, err);
	return is_named ? read_find(key, what) : NULL;
}

struct event *trace_reads_read(
	const char *kind, const json_t *obj, struct read_answer answer, struct err *err)
{
	answer.row = row_of(kind, obj, err);
	if (!answer.row)
		return NULL;
	if (str_same(kind, "unanswered") || json_object_get(obj, "why"))
		return trace_take_result(obj, read_event(&answer, NULL), err);
	if (!answer.row->type->decode)
		return read_event(&answer, NULL);
	return read_body(obj, answer, err);
}
