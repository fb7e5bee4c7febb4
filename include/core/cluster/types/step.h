/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of a connection to a broker or to ZooKeeper, in their order. */
#ifndef CORE_CLUSTER_TYPES_STEP_H
#define CORE_CLUSTER_TYPES_STEP_H

enum { LINK_ERROR_MAX = 256 }; /* bytes that a link keeps of its error */

enum link_step {
	STEP_NONE,  /* not begun, or unknown */
	STEP_PROXY, /* the proxy's own name, port and greeting */
	STEP_NAME,
	STEP_TCP,
	STEP_TLS,
	STEP_KAFKA, /* the server answers as a broker, or ZooKeeper opens a session */
	STEP_LOGIN,
	STEP_ID, /* a mapped address leads to the broker that was meant */
	STEP_DONE,
	LINK_STEPS
};

/* In traces and in the items of kafops info. */
static inline const char *link_step_word(enum link_step step)
{
	static const char *const words[LINK_STEPS] = { "none", "proxy", "name", "tcp", "tls",
		"kafka", "login", "id", "done" };

	return words[step];
}

#endif
