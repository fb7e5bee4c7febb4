/* SPDX-License-Identifier: Apache-2.0 */
/* The lines of a trace for the rounds about groups. */
#include <string.h>

#include "base/base64.h"
#include "base/str.h"
#include "io/files/trace.h"
#include "io/polls/traffic_request.h"
#include "trace_parts.h"

void trace_traffic_put(json_t *obj, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	bool is_too_large = ev->raw && ev->raw->len > TRACE_BODY_MAX_BYTES;

	json_put(obj, "ev", json_text("traffic"));
	json_put(obj, "what", json_text(traffic_kind_name(an->kind)));
	if (ev->id != BROKER_NONE)
		json_put(obj, "broker", json_integer(ev->id));
	if (ev->why || is_too_large)
		json_put(obj, "why", json_text(ev->why ? ev->why : TRACE_TOO_LARGE));
	if (!ev->raw || is_too_large)
		return;
	if (an->kind == TRAFFIC_BY_TIME)
		json_put(obj, "time", json_integer(an->time));
	if (an->group)
		base64_put_field(obj, "group", an->group, strlen(an->group));
	json_put(obj, "version", json_integer(ev->raw->version));
	json_put(obj, "body64", base64_json(ev->raw->data, ev->raw->len));
}

/* False without an error: this kafops doesn't know the version. */
static bool read_body(const json_t *obj, struct event *ev, struct err *err)
{
	enum wire_api api = traffic_api(ev->u.traffic->kind);
	struct traffic_subject first = { 0 };
	SCOPED_STRBUF(group);
	SCOPED_STRBUF(body);
	struct wire_reader rd;
	int64_t version;
	bool is_found;

	if (!json_need_i64(obj, "version", 0, INT16_MAX, &version, err) ||
		!json_opt_i64(obj, "time", 0, INT64_MAX / 4, &first.time, err) ||
		!base64_get_field(obj, "group", &group, &is_found, err) ||
		!base64_get_field(obj, "body", &body, &is_found, err) ||
		(api != WIRE_APIS && !wire_api_speaks(api, (int16_t)version)))
		return false;
	first.name = group.s;
	wire_reader_init(&rd, body.s, body.len,
		api != WIRE_APIS && wire_api_is_flexible(api, (int16_t)version));
	return traffic_decode(ev, &first, (int16_t)version, &rd, true, err);
}

struct event *trace_traffic_read(const json_t *obj, mono_ms seen, wall_ms wall, struct err *err)
{
	enum traffic_kind kind = 0;
	const char *what, *why = NULL;
	int32_t broker = BROKER_NONE;

	if (!json_need_str(obj, "what", &what, err) || !json_opt_str(obj, "why", &why, err) ||
		!json_opt_i32(obj, "broker", 0, &broker, err))
		return NULL;
	while (kind < TRAFFIC_KINDS && !str_same(what, traffic_kind_name(kind)))
		kind++;
	if (kind == TRAFFIC_KINDS)
		return NULL;
	struct event *ev = event_traffic(kind, broker, why, seen, wall);

	if (!why && kind <= TRAFFIC_RECORDS && !read_body(obj, ev, err))
		event_free(&ev);
	return ev;
}
