/* SPDX-License-Identifier: Apache-2.0 */
/* The one answer to "is the cluster healthy?", for the overview, `status` and `wait`. Pure. */
#ifndef CORE_HEALTH_REPORT_H
#define CORE_HEALTH_REPORT_H

#include "base/mem.h"
#include "core/cluster/cluster.h"

struct run_entry;

enum headline { HEADLINE_HEALTHY, HEADLINE_UNHEALTHY, HEADLINE_UNKNOWN, HEADLINE_AT_RISK };

/* AT RISK is a full log dir or a missing listener. It blocks no work, which may be the cure. */
static inline bool headline_is_working(enum headline headline)
{
	return headline == HEADLINE_HEALTHY || headline == HEADLINE_AT_RISK;
}

/* The values are the exit statuses of a monitoring plugin. */
enum health_level { HEALTH_OK, HEALTH_WARNING, HEALTH_CRITICAL, HEALTH_UNKNOWN };

/* In the order of the headline. kafops-output(5) describes each kind. */
enum health_kind {
	HEALTH_STALE,
	HEALTH_NO_BROKERS,
	HEALTH_CRITICAL_PROBLEM,
	HEALTH_INTERNAL_DELETING,
	HEALTH_NO_CONTROLLER,
	HEALTH_CONTROLLER_DOWN,
	HEALTH_BROKER_DOWN,
	HEALTH_BROKER_SILENT,
	HEALTH_OFFLINE,
	HEALTH_DIR_OFFLINE,
	HEALTH_UNDER_MIN_ISR,
	HEALTH_UNDER_REPLICATED,
	HEALTH_DIR_FULL,
	HEALTH_LISTENER_MISSING,
	HEALTH_SUSPECTED_PROBLEM,
	HEALTH_INCOMPLETE,
	HEALTH_CREATING,
	HEALTH_RUN_ATTENTION, /* a warning that doesn't change the headline */
	HEALTH_UNCHECKED,
	HEALTH_BROKER_SLOW,
	HEALTH_DIR_FILLING,
	HEALTH_INTERNAL_DELETED,
	HEALTH_DELETION_WAITING,
	HEALTH_MOVE_STUCK,
	HEALTH_RUN_UNFINISHED,
	HEALTH_LEFTOVER_THROTTLE,
	HEALTH_FEW_REPLICAS,
	HEALTH_LISTENERS_DIFFER,
	HEALTH_VERSIONS_DIFFER,
	HEALTH_NOT_FINALIZED,
	HEALTH_PROBLEM,
	HEALTH_NOT_PREFERRED,
	/* Only status --group finds these, and they don't count for the headline. */
	HEALTH_GROUP_LOSING_DATA,
	HEALTH_GROUP_STUCK,
	HEALTH_GROUP_STOPPED,
	HEALTH_GROUP_BEHIND,
	HEALTH_GROUP_UNKNOWN,
	HEALTH_KINDS
};

struct health_finding {
	size_t count;      /* 0: not found */
	const char *text;  /* "2 partitions offline"; NULL if not found. May be hostile */
	bool is_undecided; /* kafops can't check all of it, so the count may be too low */
	bool is_critical;  /* although its kind is only a warning */
};

struct health_report {
	enum headline headline;
	/* "2 partitions offline; 18 under min ISR". The last findings matter least. May be "". */
	const char *summary;
	struct health_finding of[HEALTH_KINDS];
};

struct health_input {
	const struct cluster *cl;
	/* Each may be NULL. */
	const struct policy *policy;
	const struct problems *problems;
	const struct deletions *deletions;
	const struct moves *moves;
	/* Each costs a pass over the topics, so the caller keeps them. */
	size_t n_leftover; /* throttles.n_leftover */
	size_t n_unlisted; /* unlisted_total */

	const struct run_list *runs; /* may be NULL */
};

/* The texts are in `ar`. */
struct health_report health_report_of(const struct health_input *in, struct arena *ar);

/* A finding is critical unless a threshold says otherwise. */
bool health_is_critical(const struct health_report *report);
/* False: the data is stale, so the count of this kind is an old one. */
bool health_is_current(const struct health_report *report, enum health_kind kind);

/* A summary leaves this kind out, because a worse finding in `of` covers it. */
bool health_is_outranked(const struct health_finding *of, enum health_kind kind);

/* The run is open, and is paused or stalled, or has no working process. */
bool health_run_is_unfinished(const struct run_entry *entry);
/* It has set a rate, and hasn't restored it. */
bool health_run_throttles(const struct run_entry *entry);

const char *headline_word(enum headline headline);   /* "HEALTHY" */
const char *health_kind_name(enum health_kind kind); /* "under-replicated" */
/* The level of a finding if no threshold is set. HEALTH_OK doesn't count for the headline. */
enum health_level health_kind_level(enum health_kind kind);

#endif
