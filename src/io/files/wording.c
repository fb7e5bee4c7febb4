/* SPDX-License-Identifier: Apache-2.0 */
/* The words of released files. Only this file derives a cause from a text of kafops. */
#include "wording.h"

#include <string.h>

#include "base/err.h"
#include "base/str.h"
#include "core/cluster/event.h"

void wording_explain_conn(struct conn_info *conn)
{
	static const struct {
		const char *words;
		enum conn_cause cause;
	} wordings[] = {
		{ "resolve", CONN_CAUSE_NAME },
		{ "refused", CONN_CAUSE_REFUSED },
		{ "no route", CONN_CAUSE_UNREACHABLE },
		{ "unreachable", CONN_CAUSE_UNREACHABLE },
		{ "no answer", CONN_CAUSE_UNREACHABLE },
		{ "not a ZooKeeper", CONN_CAUSE_OTHER_SERVICE },
		{ "not as ZooKeeper", CONN_CAUSE_OTHER_SERVICE },
		{ "does not answer", CONN_CAUSE_OTHER_SERVICE },
		{ "by the server", CONN_CAUSE_CLOSED },
	};

	if (str_starts(conn->error, "failed at ")) /* the relay's errors include their advice */
		return;
	for (size_t i = 0; i < sizeof(wordings) / sizeof(wordings[0]) && !conn->cause; i++)
		if (strstr(conn->error, wordings[i].words))
			conn->cause = (uint8_t)wordings[i].cause;
}

/* "kafka1:9092 via 127.0.0.1:19001: reason" */
static const char *after_address(const char *error)
{
	const char *end = strstr(error, ": "), *port = end;

	while (port && port > error && port[-1] >= '0' && port[-1] <= '9')
		port--;
	return end && port < end && port > error && port[-1] == ':' ? end + 2 : error;
}

/* "kafka1:9092=127.0.0.1:19001 leads to broker 3, not to broker 1" */
static const char *local_side(const char *error)
{
	const char *at = strstr(error, " leads to ");

	while (at && at > error && at[-1] != '=' && at[-1] != ' ')
		at--;
	return at ? at : error;
}

void wording_explain_link(struct link_info *link)
{
	const char *error = link->error, *via = strstr(error, " via ");
	const char *reason = link->map == LINK_MAP_WRONG ? local_side(error) : after_address(error);

	link->reason_at = (uint8_t)(reason - error);
	link->has_via = via && via < reason;
	link->causes = strstr(error, "Next login in") ? BECAUSE_LOGIN_PAUSED : 0;
	if (strstr(error, "too many open files"))
		link->causes |= BECAUSE_FILE_LIMIT;
}

bool wording_blames_broker(const char *why)
{
	return str_starts(why, "broker");
}
