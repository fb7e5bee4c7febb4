/* SPDX-License-Identifier: Apache-2.0 */
#include "view/polled/polled_text.h"

#include "view/list/view.h"

enum { LATE_MS = 10000 };

/* In KRaft mode, Metadata names a random broker as the controller. */
const char kraft_warning[] =
	"KRaft is not supported: changes are disabled, and the controller is wrong";
const char unlisted_legend[] =
	"not listed: the topic is deleted, being deleted, or hidden from this login";

static const char *connect_error(const struct cluster *cl)
{
	if (cl->metadata_fact.know == KNOW_UNREADABLE)
		return why_text(cl->metadata_why);
	return cl->asked_fact.know == KNOW_UNREADABLE ? why_text(cl->asked_why) : NULL;
}

enum cell_style polled_state(const struct cluster *cl, mono_ms now, char *out, size_t size)
{
	dur_ms age = mono_since(now, cl->topics_fact.seen);
	long long seconds = age > 0 ? age / 1000 : 0;

	if (!cluster_was_read(cl)) {
		str_printf(out, size, "connecting");
		return connect_error(cl) ? CELL_WRONG : CELL_BUSY;
	}
	if (!cluster_is_stale(cl)) {
		str_printf(out, size, "polled %lld s", seconds);
		return age >= LATE_MS ? CELL_BUSY : CELL_NORMAL;
	}
	/* Brokers that still answer repeat their caches, whose age is unknown. */
	if (cl->n_links_up > 0 && cl->metadata_fact.know == KNOW_PRESENT && age < LATE_MS)
		str_printf(out, size, "STALE");
	else
		str_printf(out, size, "STALE %lld s", seconds);
	return CELL_WRONG;
}

bool polled_banner(const struct cluster *cl, char *out, size_t size)
{
	if (!cluster_is_polled(cl) || !cluster_was_read(cl) || !cluster_is_stale(cl))
		return false;
	str_printf(out, size, "STALE: %s. The data may be old.", cluster_stale_reason(cl));
	return true;
}

void polled_put_connecting(struct strbuf *sb, const struct cluster *cl, const char *servers)
{
	if (!cluster_is_polled(cl) || cl->topics_fact.know != KNOW_UNKNOWN)
		return;
	strbuf_printf(sb, "Connecting to Kafka (%s)", servers);
	if (connect_error(cl))
		strbuf_printf(sb, "\n\nlast error  %s\n\nkafops keeps trying. Press q to quit.",
			connect_error(cl));
}

const char *polled_refusal(const struct cluster *cl, enum poll_kind kind)
{
	const char *why = poll_failure(cl, NULL, kind);

	if (!cluster_is_polled(cl) || cluster_is_stale(cl))
		return NULL;
	if (kind == POLL_REASSIGNING && cl->reassigning_fact.know == KNOW_UNREADABLE)
		return why_text(cl->reassigning_why);
	for (size_t i = 0; !why && kind == POLL_TOPIC_CONFIGS && i < cl->n_topics; i++)
		if (cl->topics[i]->config_fact.know == KNOW_UNREADABLE)
			return why_text(cl->topics[i]->config_why);
	for (size_t i = 0; !why && i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (br->up && br->link.state == LINK_UP && !br->link.error[0])
			why = poll_failure(cl, br, kind);
	}
	return why;
}

const char *polled_config_refusal(const struct cluster *cl)
{
	const char *why = polled_refusal(cl, POLL_TOPIC_CONFIGS);

	return why ? why : polled_refusal(cl, POLL_SETTINGS);
}

void polled_explain(struct view *view, enum poll_kind kind, const char *what)
{
	const char *why = polled_refusal(view->cl, kind);

	if (why)
		view_line(view, CELL_DIM, "%s unknown: %s", what, why);
}

void polled_legend(struct view *view, const char *what)
{
	if (cluster_is_polled(view->cl))
		view_legend(
			view, arena_printf(view->page.text, "%s unknown without ZooKeeper", what));
}

bool view_has_zookeeper(const struct view *view)
{
	return !cluster_is_polled(view->cl);
}

bool topic_is_unlisted(const struct cluster *cl, const char *name)
{
	return cluster_is_polled(cl) && cl->topics_fact.know == KNOW_PRESENT &&
		!cluster_topic_find(cl, name);
}

size_t broker_unlisted(const struct cluster *cl, const struct broker *br, uint32_t *by_dir)
{
	const struct disks *ds = cluster_is_polled(cl) && br->up ? br->disks : NULL;
	bool is_unlisted = false;
	size_t n = 0;

	for (size_t i = 0; ds && i < ds->n_replicas; i++) {
		const struct disk_replica *dr = &ds->replicas[i];

		if (i == 0 || dr->topic != dr[-1].topic)
			is_unlisted = topic_is_unlisted(cl, dr->topic);
		if (!is_unlisted || dr->is_future)
			continue;
		n++;
		if (by_dir)
			by_dir[dr->dir]++;
	}
	return n;
}

size_t cluster_unlisted(const struct cluster *cl)
{
	size_t n = 0;

	for (size_t i = 0; i < cl->n_brokers; i++)
		n += broker_unlisted(cl, cl->brokers[i], NULL);
	return n;
}
