/* SPDX-License-Identifier: Apache-2.0 */
/* What screens and batch commands say about the ZooKeeper session. `servers` is --zookeeper. */
#ifndef VIEW_ZOOKEEPER_SESSION_TEXT_H
#define VIEW_ZOOKEEPER_SESSION_TEXT_H

#include "base/json.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "view/list/table.h"

enum { SESSION_WORD_MAX = 64, SESSION_TEXT_MAX = 256 };

/* "connecting", "reading 43 %", "live 2 ms", "STALE 14 s". Without a session: polled_state. */
enum cell_style zktext_state(const struct cluster *cl, mono_ms now, char out[SESSION_WORD_MAX]);
/* The worst problem for line 3. False: there is none. */
bool zktext_banner(const struct cluster *cl, mono_ms now, wall_ms wall, char out[SESSION_TEXT_MAX]);
/* With the server. NULL: there is a session, or no attempt has failed. */
const char *zktext_last_error(const struct cluster *cl, struct arena *ar);
/* The lines of the screen before the first answer; nothing after it. */
void zktext_put_connecting(struct strbuf *sb, const struct cluster *cl, const char *servers);
/* The overview's line. Its first words take `columns`. */
enum cell_style zktext_put_session(struct strbuf *sb, const struct cluster *cl, int columns);
/* "for 3d2h, no change in the last hour". Before the start, only the last election is known. */
void zktext_put_elections(struct strbuf *sb, const struct cluster *cl, wall_ms now);
/* The items of `kafops info`, by name. The caller owns the object. */
json_t *zktext_session_json(const struct cluster *cl);
/* False: a batch command can't read the cluster. `within` is the timeout once it is over. */
bool zktext_check(
	const struct cluster *cl, const char *servers, const char *within, struct err *err);
/* The first step that the last connection hasn't passed. STEP_NONE for a plain connection. */
enum link_step zktext_step(const struct cluster *cl);
/* The server has answered, and lacks the chroot or the brokers in it. */
bool zktext_lacks_root(const struct cluster *cl);

#endif
