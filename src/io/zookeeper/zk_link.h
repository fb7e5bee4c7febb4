/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One connection of the library, carried to a server. It never blocks.
 *
 *   1. Connect, with the proxy and TLS.
 *   2. Forward the library's first frame, which opens the session, and hold back the answer.
 *   3. Log in.
 *   4. Release the answer, and copy bytes both ways.
 *
 * So the library sees no session without a login. Its timeout covers all steps: it hangs up.
 * Thread: the relay's.
 */
#ifndef IO_ZOOKEEPER_ZK_LINK_H
#define IO_ZOOKEEPER_ZK_LINK_H

#include "io/net/net.h"
#include "io/zookeeper/zk.h"

struct zk_link;

enum { ZK_LINK_FDS_MAX = NET_FDS_MAX + 2 };

/* Takes `fd`, which leads to the library, and borrows the rest. `rotation` is for net_rotate. */
struct zk_link *zk_link_new(
	int fd, const struct zkserver *server, const struct zk_access *access, size_t rotation);
void zk_link_free(struct zk_link **pp);

/* Fills up to ZK_LINK_FDS_MAX `fds`, and returns how many. May shorten *wait (-1: no limit). */
size_t zk_link_poll(const struct zk_link *link, struct pollfd *fds, dur_ms *wait);
/* Advances the link. False when it has ended; `err` stays unset if the library hung up. */
bool zk_link_run(struct zk_link *link, struct err *err);
/* The server has closed the connection during the login. zk_link_run reports that as a refusal. */
bool zk_link_was_login_cut(const struct zk_link *link);
/* The step in progress, or the one that failed. */
enum link_step zk_link_step(const struct zk_link *link);

#endif
