/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/status.h"

#include <string.h>

#include "app/session/session.h"
#include "core/change/address_map.h"
#include "base/str.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/groups/groups.h"
#include "core/pattern/policy.h"
#include "core/rates/rates.h"
#include "core/settings/servers.h"
#include "view/text/broker_facts.h"
#include "view/overview/overview_facts.h"
#include "view/polled/polled_text.h"

enum { STATUS_NAME_BRIEF = 10, STATUS_DIRS_OLD_MS = 70000, STATUS_RECENT_MS = 150000 };

/* ---- line 1 ------------------------------------------------------------------ */

void status_name(const struct cluster *cl, const struct policy *po, char out[STATUS_WORD_MAX], char brief[STATUS_WORD_MAX])
{
	if (po->profile)
		str_printf(out, STATUS_WORD_MAX, "%s", po->profile);
	else if (cl->cluster_id_fact.know == KNOW_PRESENT && cl->cluster_id)
		str_printf(out, STATUS_WORD_MAX, "%.*s", CLUSTER_SHORT_ID, cluster_id_distinct(cl->cluster_id));
	else
		str_printf(out, STATUS_WORD_MAX, "%s", cl->cluster_id_fact.know == KNOW_ABSENT ? "-" : "?");
	if (strlen(out) > STATUS_NAME_BRIEF)
		str_printf(brief, STATUS_WORD_MAX, "%.*s…", STATUS_NAME_BRIEF - 1, out);
	else
		str_printf(brief, STATUS_WORD_MAX, "%s", out);
}

void status_server(const char *address, char out[STATUS_TEXT_MAX])
{
	struct zkserver first;

	if (strstr(address, "://"))
		address = strstr(address, "://") + strlen("://");
	int length = (int)strcspn(address, ",/");

	if (zkserver_parse(address, (size_t)length, &first) && !host_is_loopback(first.host))
		str_printf(out, STATUS_TEXT_MAX, "%s", first.host);
	else /* only the port tells two tunnels apart */
		str_printf(out, STATUS_TEXT_MAX, "%.*s", length, address);
}

static bool status_is_expected(const struct cluster *cl, const struct policy *po)
{
	if (!po->expected_cluster_id)
		return true;
	return cl->cluster_id_fact.know == KNOW_PRESENT && cl->cluster_id && !strcmp(cl->cluster_id, po->expected_cluster_id);
}

bool status_operates(const struct cluster *cl, const struct policy *po)
{
	return po->operate && status_is_expected(cl, po);
}

enum cell_style status_brokers(const struct cluster *cl, char out[STATUS_WORD_MAX], char brief[STATUS_WORD_MAX])
{
	size_t up = cluster_brokers_up(cl), all = cluster_brokers_expected(cl), silent = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		silent += cluster_broker_is_silent(cl, cl->brokers[i]);
	if (silent > 0 && cluster_brokers_are_known(cl)) {
		str_printf(out, STATUS_WORD_MAX, "%zu/%zu up, %zu unreachable", up, all, silent);
		str_printf(brief, STATUS_WORD_MAX, "%zu?/%zu", up - silent, all);
		return CELL_WRONG;
	}
	if (cluster_brokers_are_known(cl))
		str_printf(brief, STATUS_WORD_MAX, "%zu/%zu", up, all);
	else if (all)
		str_printf(brief, STATUS_WORD_MAX, "?/%zu", all);
	else
		str_printf(brief, STATUS_WORD_MAX, "?/?");
	str_printf(out, STATUS_WORD_MAX, "%s broker%s", brief, all == 1 ? "" : "s");
	return cluster_brokers_are_known(cl) && up < all ? CELL_WRONG : CELL_NORMAL;
}

void status_outage(const struct cluster *cl, char out[STATUS_WORD_MAX])
{
	int64_t n_offline = topic_count(&cl->totals, PT_OFFLINE), n_under_min = topic_count(&cl->totals, PT_UNDER_MIN);

	out[0] = '\0';
	if (n_offline > 0)
		str_printf(out, STATUS_WORD_MAX, "%s offline", UNITS_COUNT(n_offline));
	else if (n_under_min > 0)
		str_printf(out, STATUS_WORD_MAX, "%s under min ISR", UNITS_COUNT(n_under_min));
}

static bool is_recent(wall_ms seen, wall_ms now)
{
	return now.ms - seen.ms < STATUS_RECENT_MS;
}

void status_traffic(const struct cluster *cl, wall_ms now, char out[STATUS_WORD_MAX])
{
	double per_s = cluster_inflow(cl);

	out[0] = '\0';
	if (per_s >= 0 && is_recent(rates_seen(cl), now))
		str_printf(out, STATUS_WORD_MAX, "in %s/s", UNITS_BYTES(rate_whole(per_s)));
}

void status_groups(const struct cluster *cl, wall_ms now, char out[STATUS_WORD_MAX], char brief[STATUS_WORD_MAX])
{
	size_t n = traffic_in_trouble(cl->traffic);

	out[0] = brief[0] = '\0';
	if (n == 0 || !is_recent(cl->traffic->seen, now))
		return;
	str_printf(out, STATUS_WORD_MAX, "%s group%s in trouble", UNITS_COUNT((int64_t)n), n == 1 ? "" : "s");
	str_printf(brief, STATUS_WORD_MAX, "%s group%s!", UNITS_COUNT((int64_t)n), n == 1 ? "" : "s");
}

void status_dirs_age(const struct cluster *cl, mono_ms now, char out[STATUS_TEXT_MAX], char brief[STATUS_WORD_MAX])
{
	char age[UNITS_TEXT_MAX];
	mono_ms oldest = now;

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.state == LINK_UP && cl->brokers[i]->disks_fact.know == KNOW_PRESENT)
			oldest = mono_earliest(oldest, cl->brokers[i]->disks_fact.seen);
	out[0] = brief[0] = '\0';
	if (mono_since(now, oldest) < STATUS_DIRS_OLD_MS)
		return;
	units_age(age, mono_since(now, oldest));
	str_printf(out, STATUS_TEXT_MAX, "sizes and log dirs %s old", age);
	str_printf(brief, STATUS_WORD_MAX, "sizes %s old", age);
}

/* ---- line 3, when something must be known ------------------------------------------ */

bool status_other_cluster(const struct cluster *cl, const struct policy *po, char out[STATUS_TEXT_MAX])
{
	const char *profile = po->profile ? po->profile : "?";

	if (cl->cluster_id_fact.know == KNOW_UNKNOWN || status_is_expected(cl, po))
		return false;
	if (cl->cluster_id_fact.know == KNOW_PRESENT)
		str_printf(out, STATUS_TEXT_MAX, "WRONG CLUSTER: profile \"%s\" expects %s, but this is %s. Changes are disabled", profile,
			   po->expected_cluster_id, cl->cluster_id);
	else if (cl->cluster_id_fact.know == KNOW_UNREADABLE)
		str_printf(out, STATUS_TEXT_MAX, "WRONG CLUSTER? Can't read its id, which profile \"%s\" names (%s). Changes are disabled", profile, why_text(cl->cluster_id_why));
	else
		str_printf(out, STATUS_TEXT_MAX, "WRONG CLUSTER? It has no id, but profile \"%s\" expects %s. Changes are disabled", profile,
			   po->expected_cluster_id);
	return true;
}

/* The error of a connection that failed, of the first broker that is up; NULL: none did. */
static const char *status_link_error(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (br->link.state == LINK_FAILED && cluster_broker_alive(cl, br->id) != KNOW_ABSENT)
			return br->link.error[0] ? br->link.error : "no reason given";
	}
	return NULL;
}

static void status_wrong_map(const struct cluster *cl, char out[STATUS_TEXT_MAX])
{
	size_t n = 0;
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += cl->brokers[i]->link.map == LINK_MAP_WRONG;
	broker_put_wrong_entry(&sb, map_wrong_link(cl));
	if (n > 1)
		str_printf(out, STATUS_TEXT_MAX, "%s; %zu more in the overview", sb.s, n - 1);
	else
		str_printf(out, STATUS_TEXT_MAX, "%s. Correct --map-address", sb.s);
}

bool status_broker_side(const struct cluster *cl, mono_ms now, wall_ms now_wall, char out[STATUS_TEXT_MAX])
{
	mono_ms from = cl->brokers_seen.ms ? cl->brokers_seen : cl->asked_fact.seen;
	const char *why = status_link_error(cl);

	if (map_error(cl)) {
		status_wrong_map(cl, out);
		return true;
	}
	if (cl->foreign_id && polled_banner(cl, out, STATUS_TEXT_MAX))
		return str_printf(out, STATUS_TEXT_MAX, "kafops ignores the brokers of the other cluster, and changes are disabled");
	if (cl->foreign_id) {
		str_printf(out, STATUS_TEXT_MAX, "BROKERS OF ANOTHER CLUSTER: id %s, in ZooKeeper %s. Their data is ignored", cl->foreign_id,
			   cl->cluster_id ? cl->cluster_id : "?");
		return true;
	}
	if (cl->asked_fact.know == KNOW_UNKNOWN || cl->n_links_up > 0)
		return false;
	if (cluster_cache_doubt(cl) && cl->topics_fact.know == KNOW_UNKNOWN)
		return false; /* the content shows the error */
	if (cl->asked_fact.know == KNOW_UNREADABLE && cl->brokers_seen.ms == 0)
		why = why_text(cl->asked_why);
	if (brokers_address_trouble(cl))
		return str_printf(out, STATUS_TEXT_MAX, "NO BROKER ANSWERS: %s. Run kafops info", brokers_address_trouble(cl));
	if (brokers_tunnel_error(cl))
		why = brokers_tunnel_error(cl);
	if (!why)
		return false; /* connections that nothing is to be asked over are closed */
	str_printf(out, STATUS_TEXT_MAX, "NO BROKER ANSWERS since %s: %s",
		   UNITS_MOMENT((wall_ms){ now_wall.ms - (from.ms ? mono_since(now, from) : 0) }, now_wall), why);
	return true;
}

void status_replay_state(const struct session *ss, const struct cluster *cl, mono_ms now, char out[STATUS_TEXT_MAX], char brief[STATUS_WORD_MAX])
{
	struct replay_info re = session_replay(ss);
	char conn[STATUS_WORD_MAX];

	out[0] = brief[0] = '\0';
	if (!re.is_replay)
		return;
	str_printf(brief, STATUS_WORD_MAX, "%s", re.at_end ? "end of replay" : re.paused ? "paused" : "playing");
	str_printf(out, STATUS_TEXT_MAX, "%s, %s long", brief, UNITS_DUR(re.length));
	if (zktext_state(cl, now, conn) == CELL_NORMAL)
		return;
	str_printf(out, STATUS_TEXT_MAX, "%s, %s", conn, brief);
	str_printf(brief, STATUS_WORD_MAX, "%s", conn);
}
