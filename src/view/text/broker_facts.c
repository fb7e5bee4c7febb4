/* SPDX-License-Identifier: Apache-2.0 */
#include "view/text/broker_facts.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"

enum { ENDPOINT_TEXT_MAX = 320 };

bool broker_is_unreadable(const struct broker *br)
{
	return br->up && br->reg.know == KNOW_UNREADABLE;
}

const char *broker_address_text(const struct broker *br, struct arena *ar)
{
	const struct endpoint *ep = br->has_info ? broker_main_endpoint(&br->info) : NULL;
	char text[ENDPOINT_TEXT_MAX];

	if (broker_is_unreadable(br))
		return arena_printf(ar, "unreadable: %s", why_text(br->why));
	if (!ep)
		return NULL;
	endpoint_text(ep, text, sizeof(text));
	return arena_strdup(ar, text);
}

const char *broker_listeners_text(const struct broker *br, struct arena *ar)
{
	SCOPED_STRBUF(sb);

	if (!br->has_info || broker_is_unreadable(br))
		return NULL;
	for (size_t i = 0; i < br->info.n_endpoints; i++) {
		const struct endpoint *ep = &br->info.endpoints[i];
		char address[ENDPOINT_TEXT_MAX];

		endpoint_text(ep, address, sizeof(address));
		strbuf_printf(&sb, "%s%s %s", i ? ", " : "", ep->listener, address);
		if (ep->protocol && strcmp(ep->protocol, ep->listener) != 0)
			strbuf_printf(&sb, " %s", ep->protocol);
	}
	return strbuf_to_arena(&sb, ar);
}

bool broker_listeners_are_known(const struct cluster *cl, const struct broker *br)
{
	return behaviour_of(cl)->has_znodes || (br->info.n_endpoints > 0 && br->info.endpoints[0].listener[0] != '\0');
}

bool broker_is_controller(const struct cluster *cl, const struct broker *br)
{
	return cl->controller_fact.know == KNOW_PRESENT && cl->controller.broker == br->id;
}

struct since broker_since(const struct cluster *cl, const struct broker *br)
{
	if (broker_known_since(br).at.ms || cluster_broker_alive(cl, br->id) != KNOW_ABSENT)
		return broker_known_since(br);
	return (struct since){ cl->broker_ids_since, false };
}

const char *broker_state_word(enum know alive)
{
	return alive == KNOW_PRESENT ? "up" : alive == KNOW_ABSENT ? "down" : "?";
}

void broker_put_reason(struct strbuf *sb, const struct link_info *link)
{
	strbuf_printf(sb, ": %s", link->error + link->reason_at);
	if (link->reason_at > 0)
		strbuf_printf(sb, " (%.*s)", link->reason_at - (int)strlen(": "), link->error);
}

bool brokers_are_all_lost(const struct cluster *cl)
{
	return cluster_cache_doubt(cl) && cluster_was_read(cl) && cl->n_links_up == 0;
}

const char *brokers_tunnel_error(const struct cluster *cl)
{
	for (size_t i = 0; cl->n_links_up == 0 && i < cl->n_brokers; i++) {
		const struct link_info *link = &cl->brokers[i]->link;

		if (cl->brokers[i]->up && link->has_via)
			return link->error + link->reason_at;
	}
	return NULL;
}

void broker_put_wrong_entry(struct strbuf *sb, const struct link_info *link)
{
	const char *entry = link->error + link->reason_at;

	strbuf_printf(sb, "%.*s", str_sentence(entry), entry);
}

void brokers_put(struct strbuf *sb, const struct ids *l)
{
	enum { NAMED = 4 };

	strbuf_put(sb, l->n == 1 ? "broker " : "brokers ");
	ids_put(sb, l, NAMED);
}

const char *brokers_address_trouble(const struct cluster *cl)
{
	size_t n_closed = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct link_info *link = &cl->brokers[i]->link;

		/* A broker that has answered before had a usable address. */
		if (!cl->brokers[i]->up || !link->error[0] || link->is_held || link->last_answer.ms || link->map != LINK_UNMAPPED)
			continue;
		if (link->step == STEP_NAME)
			return "broker names don't resolve here";
		n_closed += link->step == STEP_TCP;
	}
	return n_closed > 0 && n_closed == cluster_brokers_up(cl) ? "can't reach the brokers' addresses" : NULL;
}

/* As much as fits into `columns`. */
static void put_down_since(struct strbuf *sb, struct since first, wall_ms now, int columns)
{
	char since[2 * UNITS_TEXT_MAX];

	if ((int)(sb->len + sizeof(" since 03:09:51 or earlier")) <= columns)
		str_printf(since, sizeof(since), " since %s%s", UNITS_MOMENT(first.at, now), first.exact ? "" : " or earlier");
	else
		str_printf(since, sizeof(since), " since %s", UNITS_SINCE(first.at, first.exact, now));
	if ((int)(utf8_columns(sb->s) + utf8_columns(since)) <= columns)
		strbuf_put(sb, since);
}

bool brokers_put_down(struct strbuf *sb, const struct cluster *cl, wall_ms now, int columns)
{
	struct since first = { { 0 }, true };
	struct ids down = { NULL, 0 };
	bool is_any;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct since si = broker_since(cl, cl->brokers[i]);

		if (cluster_broker_alive(cl, cl->brokers[i]->id) != KNOW_ABSENT || cluster_broker_has_left(cl, cl->brokers[i]))
			continue;
		ids_push(&down, cl->brokers[i]->id);
		if (si.at.ms && (!first.at.ms || si.at.ms < first.at.ms))
			first = si;
	}
	is_any = down.n > 0;
	if (is_any) {
		brokers_put(sb, &down);
		strbuf_put(sb, " down");
	}
	if (first.at.ms)
		put_down_since(sb, first, now, columns);
	ids_fini(&down);
	return is_any;
}

static bool could_lead_in(const struct topic *tp, int32_t broker)
{
	if (tp->deleting || topic_count(&tp->counts, PT_NOT_PREFERRED) == 0)
		return false;
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
		if ((pt->flags & PT_NOT_PREFERRED) && pt->ids[0] == broker &&
			ids_has(pt->isr, pt->n_isr, broker))
			return true;
	return false;
}

bool broker_awaits_election(const struct cluster *cl, const struct broker *br)
{
	if (!br->up || br->leaders > 0 || br->under_followers >= br->replicas ||
		!cluster_counts_are_whole(cl))
		return false;
	for (size_t i = 0; i < cl->n_topics; i++)
		if (could_lead_in(cl->topics[i], br->id))
			return true;
	return false;
}

bool brokers_put_without_leaders(struct strbuf *out, const struct cluster *cl)
{
	struct ids found = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (broker_awaits_election(cl, cl->brokers[i]))
			ids_push(&found, cl->brokers[i]->id);
	if (found.n == 0)
		return false;
	brokers_put(out, &found);
	strbuf_put(out, found.n == 1 ? " leads nothing" : " lead nothing");
	ids_fini(&found);
	return true;
}
