/* SPDX-License-Identifier: Apache-2.0 */
/* What the UI thread needs from the brokers: the snapshot that it passes to the kafka thread. */
#ifndef IO_POLLS_NEEDS_H
#define IO_POLLS_NEEDS_H

#include "core/cluster/polls.h"

struct broker_address {
	int32_t id; /* negative for a bootstrap server */
	const char *host;
	int port;
};

/* Owns the hosts. Several entries with one id are the listeners of one broker. */
struct address_list {
	struct broker_address *v;
	size_t n;
};

void address_list_clear(struct address_list *list);
void address_list_add(struct address_list *list, int32_t id, const char *host, int port);
const struct broker_address *address_list_find(const struct address_list *list, int32_t id);
bool address_list_equal(const struct address_list *a, const struct address_list *b);

/* All zero is a valid start: someone is looking, and nothing is known. */
struct needs {
	bool is_idle;                /* no one is looking: only the first round is sent */
	unsigned often;              /* ASK_* of what is on view */
	mono_ms quiet_from;          /* cluster_quiet_from */
	mono_ms sizes_from;          /* log dirs that were requested earlier are due at once */
	mono_ms settings_from;       /* the same for the brokers' settings */
	mono_ms metadata_from;       /* the same for Metadata of all topics */
	mono_ms question;            /* when a verdict was requested; it needs the peers too */
	bool has_controller;         /* ZooKeeper names it, and knows it earlier than Metadata */
	int32_t controller;          /* gets Metadata requests and changes */
	int64_t controller_term;     /* changes with each election that ZooKeeper shows */
	int64_t controller_progress; /* changes while ZooKeeper shows the controller's work */
	char *cluster_id;            /* ZooKeeper's, for the check of the address map; or NULL */
	bool has_brokers;            /* ZooKeeper's list was read */
	struct address_list brokers; /* empty: those that the bootstrap servers name */
	const char *why_no_brokers;  /* static; NULL: none has a listener for the protocol */
	bool has_subjects;           /* `subjects` is complete, so the first round may end */
	struct poll_subjects subjects[POLL_KINDS];
};

void needs_copy(struct needs *to, const struct needs *from); /* replaces the content of `to` */
bool needs_equal(const struct needs *a, const struct needs *b);
void needs_fini(struct needs *needs);

#endif
