/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What held up an attempt when it was at rest. It is noted then, in the words of core/deletion/deletion's short ones: after the next attempt, or the end,
 * nobody can see it any more.
 */
#include <string.h>

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "model_priv.h"

enum { NAMED_MAX = 8 }; /* brokers; more don't fit into the text */

/* Brokers of replicas that are left and not registered. */
static size_t find_down(const struct cluster *cl, const struct deletion_history *wi, int32_t ids[NAMED_MAX])
{
	size_t n = 0;

	for (size_t i = 0; i < wi->n_replicas && n < NAMED_MAX; i++) {
		const struct history_replica *wr = &wi->replicas[i];

		if (wr->gone.ms == 0 && cluster_broker_alive(cl, wr->broker) == KNOW_ABSENT && !ids_has(ids, n, wr->broker))
			ids[n++] = wr->broker;
	}
	return n;
}

static void say_down(struct strbuf *sb, const int32_t *ids, size_t n)
{
	strbuf_put(sb, n > 1 ? "brokers " : "broker ");
	for (size_t i = 0; i < n; i++)
		strbuf_printf(sb, "%s%d", i == 0 ? "" : i + 1 == n ? " and " : ", ", ids[i]);
	strbuf_put(sb, " down");
}

static const struct history_replica *find_failed(const struct deletion_history *wi)
{
	for (size_t i = 0; i < wi->n_replicas; i++)
		if (wi->replicas[i].gone.ms == 0 && wi->replicas[i].dir_failed.ms != 0)
			return &wi->replicas[i];
	return NULL;
}

static bool is_moving(const struct model *md, const struct deletion_history *wi)
{
	const struct topic *tp = map_find(md->cl.topic_by_name, wi->topic);

	return tp != NULL && tp->identity.czxid == wi->czxid && topic_count(&tp->counts, PT_MOVING) > 0;
}

bool model_attempt_note(const struct model *md, struct deletion_history *wi)
{
	struct history_attempt *last = wi->n_attempts > 0 ? &wi->attempts[wi->n_attempts - 1] : NULL;
	const struct history_replica *failed = find_failed(wi);
	int32_t down[NAMED_MAX];
	size_t n = find_down(&md->cl, wi, down);
	SCOPED_STRBUF(sb);

	if (last == NULL || last->left == 0)
		return false;
	if (n > 0)
		say_down(&sb, down, n);
	else if (failed != NULL)
		strbuf_printf(&sb, "broker %d: %s offline", failed->broker, history_dir_name(failed->dir));
	else if (is_moving(md, wi))
		strbuf_put(&sb, "the topic is moving");
	last->is_blocked_by_broker = n > 0 || failed != NULL;
	return history_attempt_say(last, sb.s);
}

void model_attempts_lost(struct model *md)
{
	for (size_t i = 0; i < md->cl.n_histories; i++) {
		struct deletion_history *wi = md->cl.histories[i];
		bool has_result = wi->n_attempts > 0 && wi->attempts[wi->n_attempts - 1].why[0] != '\0';

		if (history_is_live(wi) && !has_result && model_attempt_note(md, wi))
			model_history_touch(md, wi);
	}
}
