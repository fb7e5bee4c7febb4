/* SPDX-License-Identifier: Apache-2.0 */
/* The overview's causes in the overview's words, for a reader that has no screen. */
#ifndef VIEW_OVERVIEW_CAUSE_TITLES_H
#define VIEW_OVERVIEW_CAUSE_TITLES_H

#include "core/health/causes.h"
#include "core/world/world_facts.h"

struct cause_titles {
	struct cause_title {
		enum health_cause_kind kind;
		int32_t broker;
		const char *text; /* "Broker 2 (kafka2) is down", without the local time */
	} *v;
	size_t n;
};

/* Worst first. Reads all topics. The result is in `ar`. */
struct cause_titles cause_titles_of(const struct world_facts *world, const struct health_input *in,
	const struct health_report *report, struct arena *ar);

#endif
