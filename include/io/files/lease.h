/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A lock file that names its holder, and that works between hosts. It is free as soon as a holder
 * on this host has exited, or when a holder elsewhere hasn't renewed it for LEASE_EXPIRY_MS.
 * The file system's clock measures that time, so the hosts' clocks may differ. Thread: any.
 */
#ifndef IO_FILES_LEASE_H
#define IO_FILES_LEASE_H

#include "base/err.h"

enum { LEASE_RENEW_MS = 10000, LEASE_EXPIRY_MS = 60000, LEASE_HOLDER_MAX = 100 };
enum { LEASE_NOTICE_MAX = 3968 }; /* the file stays in one block, so a full disk takes it */

/*
 * With `expires_here`, a stopped process on this host loses the lease like one on another host.
 * ERR_REFUSED: the lease is held, and the text is only the holder: "process 4711 on ops1".
 */
struct lease *lease_take(const char *path, bool expires_here, struct err *err);
/*
 * Takes the lease from a live holder, who learns that at its next renewal. Of several processes
 * with the same `token`, one succeeds. ERR_REFUSED: the lease has another holder by now.
 */
struct lease *lease_take_from(const char *path, long token, struct err *err);
/* Of the last holder; 0: there is none, or it is an older kafops that expects no takeover. */
long lease_token_at(const char *path);
long lease_token(const struct lease *lease);
/* Waits for no other process. False if the file can't be read. */
bool lease_is_lost(const char *path, long token);
/* Call it right before each act that the lease protects. False: the lease is lost. */
bool lease_renew(const struct lease *lease, struct err *err);
void lease_release(struct lease **pp);
/*
 * Creates nothing. Sets `holder` to "" if the lease is free. Returns true if the holder is stalled:
 * suspended, or late with its renewal.
 */
bool lease_holder(const char *path, char holder[LEASE_HOLDER_MAX]);
/* The text that lease_holder gives for a process of this host. */
const char *lease_name_of(long pid, char out[LEASE_HOLDER_MAX]);

/* The holder can post one line for other processes. A failure leaves the previous line. */
void lease_post(const struct lease *lease, const char *notice);
/* "": the present holder has posted none. */
void lease_notice(const char *path, char out[LEASE_NOTICE_MAX]);

#endif
