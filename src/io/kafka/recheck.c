/* SPDX-License-Identifier: Apache-2.0 */
#include "recheck.h"

#include "base/mem.h"
#include "kclient_parts.h"

void recheck_begin(struct kclient *kc)
{
	struct recheck *recheck = &kc->recheck;

	recheck_end(recheck);
	recheck->conns = mem_array(kc->n_links + 1, sizeof(struct kconn *));
	for (size_t i = 0; i < kc->n_links; i++) {
		const struct klink *ln = kc->links[i];
		struct kconn_where where = kclient_where(kc, ln->id, ln->host, ln->port);

		if (ln->id >= 0 && ln->state == LINK_UP && ln->map == LINK_MAP_RIGHT)
			recheck->conns[recheck->n++] = kconn_new(&where, kc->now);
	}
}

void recheck_turn(struct kclient *kc)
{
	struct recheck *recheck = &kc->recheck;

	for (size_t i = recheck->n; i-- > 0;) {
		struct kconn *conn = recheck->conns[i];
		struct err err = { 0 };

		if (!kconn_on_ready(conn, kc->now, &err))
			klinks_take_failure(kc, conn, &err);
		if (kconn_state(conn) == KCONN_OPENING)
			continue;
		kconn_free(&conn);
		recheck->conns[i] = recheck->conns[--recheck->n];
	}
}

void recheck_end(struct recheck *recheck)
{
	while (recheck->n > 0)
		kconn_free(&recheck->conns[--recheck->n]);
	mem_free(&recheck->conns);
}
