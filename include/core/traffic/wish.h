/* SPDX-License-Identifier: Apache-2.0 */
/* What the rounds query. */
#ifndef CORE_TRAFFIC_WISH_H
#define CORE_TRAFFIC_WISH_H

#include "base/strset.h"
#include "base/units.h"

struct pattern;

struct config_edit {
	const char *topic, *key, *value; /* `value` NULL: remove the override */
};

/* Sorted by topic and key. The arena that made them owns all. */
struct config_edits {
	struct config_edit *v;
	size_t n;
};

/* Unused names. A refusal shows that the login may not describe all groups or topics. */
#define PROBE_GROUP "__kafops.may-see-groups"
#define PROBE_TOPIC "__kafops.may-see-topics"

enum { CONSOLE_GROUPS_MAX = 5000 };

/* What a round queries, next to the list of all groups. All is borrowed. */
struct traffic_wish {
	dur_ms every;            /* 0: a round begins only on request */
	struct pattern *pattern; /* of groups; NULL: all */
	size_t limit;            /* of groups, those with members first; 0: none */
	const char *focus;       /* this group comes first in each limit; may be NULL */
	struct pattern *watched; /* so do these groups; may be NULL */
	bool is_only_focus;
	struct strset topics;      /* all their partitions are sampled, too */
	dur_ms topics_every;       /* rounds without the groups come in between; 0: none */
	bool skips_groups;         /* in all rounds */
	bool measures_all;         /* each round has new sizes, and samples all logs that grow */
	bool describes;            /* the configs of `topics`, in place of their samples */
	struct config_edits edits; /* that are forecast */
	bool validates;            /* Kafka checks the edits */
	wall_ms time;              /* unless {0}: find its offset in `topics`, and for `focus` */
	bool checks_retention;     /* what it deletes next, in `topics` and for `focus` */
	bool checks_rights;        /* in each round, not only in the first */
	bool wants_ages;           /* of unread records, where the samples don't show them */
	dur_ms ages_for;           /* search the ages of all groups, this long; 0: of a few */
	/* Which tails are read. A suspect has lag and makes no progress. */
	enum { PAST_OF_NONE, PAST_OF_SUSPECTS, PAST_OF_ALL } past;
	size_t past_limit; /* if more groups are due, no tail is read; 0: no limit */
	/* Where the next record is fetched (next.h). ALL: wherever a queried group has lag. */
	enum { RECORDS_OF_NONE, RECORDS_OF_STANDSTILLS, RECORDS_OF_FOCUS, RECORDS_OF_ALL } records;
	/* The last steps of the round: see offline.h and transactions.h. */
	enum survey { SURVEY_NONE, SURVEY_OFFLINE, SURVEY_TRANSACTIONS } survey;
	struct pattern *surveyed; /* topics; NULL: all */
};

#endif
