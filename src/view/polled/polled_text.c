/* SPDX-License-Identifier: Apache-2.0 */
#include "view/polled/polled_text.h"

#include <string.h>

#include "base/err.h"
#include "view/list/view.h"
#include "view/text/broker_facts.h"

enum { LIVE_MS = 4000, LATE_MS = 10000 };

const char unlisted_legend[] =
	"not listed: the topic is deleted, being deleted, or hidden from this login";

/* The broker that kafops followed has failed, and another one is about to take its place. */
static bool is_switching(const struct cluster *cl)
{
	const struct broker *source = cluster_broker_find(cl, cl->kraft.broker);

	return cl->kraft.has_advanced && cl->kraft.standstill == STANDSTILL_NONE && source &&
		source->link.state == LINK_FAILED && cl->n_links_up > 0 && !cl->foreign_id;
}

static dur_ms age_of_data(const struct cluster *cl, mono_ms now)
{
	/* A recording doesn't have the times of the requests. */
	if (!cluster_is_stale(cl) && !cl->is_replayed)
		return mono_since(now, cluster_confirmed_as_of(cl));
	return mono_since(now, cl->kraft.advanced.ms ? cl->kraft.advanced : cl->topics_fact.seen);
}

/* In KRaft mode, the applied offset shows each change, unless answers are too slow for that. */
static bool is_live(const struct cluster *cl, dur_ms age)
{
	if (!cl->kraft.advanced.ms)
		return false;
	return cl->is_replayed || (age < LIVE_MS && !cl->outdated_at.ms);
}

enum cell_style polled_state(const struct cluster *cl, mono_ms now, char *out, size_t size)
{
	dur_ms age = age_of_data(cl, now);
	long long seconds = age > 0 ? age / 1000 : 0;

	if (!cluster_was_read(cl)) {
		str_printf(out, size, "connecting");
		return cluster_connect_error(cl) ? CELL_WRONG : CELL_BUSY;
	}
	if (!cluster_is_stale(cl) && is_live(cl, age)) {
		str_printf(out, size, "live");
		return CELL_NORMAL;
	}
	if (!cluster_is_stale(cl)) {
		str_printf(out, size, "polled %lld s", seconds);
		return age >= LATE_MS ? CELL_BUSY : CELL_NORMAL;
	}
	if (is_switching(cl) && age < STANDSTILL_MS) {
		str_printf(out, size, "reconnecting");
		return CELL_BUSY;
	}
	/* Brokers that still answer repeat their caches, whose age is unknown. */
	if (seconds == 0 ||
		(cl->n_links_up > 0 && cl->metadata_fact.know == KNOW_PRESENT && age < LATE_MS &&
			!cl->kraft.has_advanced))
		str_printf(out, size, "STALE");
	else
		str_printf(out, size, "STALE %lld s", seconds);
	return CELL_WRONG;
}

bool polled_banner(const struct cluster *cl, char *out, size_t size)
{
	const char *tunnel = brokers_tunnel_error(cl);

	if (!cluster_was_read(cl) || !cluster_cache_doubt(cl) || is_switching(cl))
		return false;
	if (cl->foreign_id)
		str_printf(out, size, "ANOTHER CLUSTER: the brokers have id %s, not %s",
			cl->foreign_id, cl->cluster_id);
	else if (tunnel)
		str_printf(out, size, "STALE: %.*s. The data may be old.", str_sentence(tunnel),
			tunnel);
	else
		str_printf(out, size, "STALE: %s. The data may be old.", cluster_stale_reason(cl));
	return true;
}

static const char *retry_text(const struct cluster *cl)
{
	bool waits = false;

	for (size_t i = 0; i < cl->bootstrap.n; i++)
		waits |= (cl->bootstrap.v[i].causes & BECAUSE_LOGIN_PAUSED) != 0;
	return waits ? "kafops waits 5 minutes or longer before the next login, because refused "
		       "logins can lock the account. :reconnect tries now."
		     : "kafops keeps trying.";
}

void polled_put_connecting(struct strbuf *sb, const struct cluster *cl, const char *servers)
{
	if (!cluster_cache_doubt(cl) || cl->topics_fact.know != KNOW_UNKNOWN)
		return;
	strbuf_printf(sb, "Connecting to Kafka (%s)", servers);
	if (cluster_connect_error(cl))
		strbuf_printf(sb,
			"\n\nlast error  %s\n\n%s\n"
			"kafops info, with the same options, shows where it stops and what to try.",
			cluster_connect_error(cl), retry_text(cl));
}

void polled_explain(struct view *view, enum poll_kind kind, const char *what)
{
	const char *why = poll_refusal(view->cl, kind);

	if (why)
		view_line(view, CELL_DIM, "%s unknown: %s", what, why);
}

bool view_has_times(const struct view *view)
{
	return behaviour_of(view->cl)->knows_times;
}

bool view_has_registrations(const struct view *view)
{
	return behaviour_of(view->cl)->has_znodes;
}
