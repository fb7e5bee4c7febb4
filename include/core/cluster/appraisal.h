/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What only brokers know of topics that are to be deleted: whether anything still writes to them, and which consumer groups have committed offsets
 * on them. app/session/operate requests it before a deletion, and core/change/command reads it. It grows as answers arrive, and may be copied.
 * Thread: any (a value); an appraisal belongs to its owner.
 */
#ifndef CORE_CLUSTER_APPRAISAL_H
#define CORE_CLUSTER_APPRAISAL_H

#include <stddef.h>

#include "base/units.h"

struct arena;

/* End offsets that went up in so much time are writes. */
enum { APPRAISAL_APART_S = 10, APPRAISAL_TOTAL_S = 15 };

enum newest_state { NEWEST_UNKNOWN, NEWEST_PENDING, NEWEST_NONE, NEWEST_FOUND };

struct newest_record {
	enum newest_state state; /* NEWEST_NONE: the topic is empty */
	dur_ms age;              /* at the search; up to 1 % too high. Negative: dated in the future */
	wall_ms searched;
};

/* {0}: nobody asked, and nothing is known. Of each half: being asked, known, or neither and why. */
struct appraisal {
	const char *const *active;  /* [n_active] topics that were written to in APPRAISAL_APART_S, sorted; some may be told although not all could be asked */
	size_t n_active;
	bool writes_pending;        /* it is being asked */
	bool writes_known;          /* of all of them */
	mono_ms writes_again;       /* pending: asked once, and again at this time; {0}: not asked yet, or for the second time just now */
	char *why_writes;           /* neither pending nor known: why, a phrase without a full stop; NULL */

	const char *const *groups;  /* [n_groups] with committed offsets on any of them, sorted; while it is pending there is none */
	size_t n_groups;
	size_t groups_seen, groups_total; /* looked at so many of so many */
	bool groups_pending;
	bool groups_known;
	bool lacks_groups;          /* the groups of a broker may be missing from groups_total, because of the address map */
	char *why_groups;           /* not known: why. Known: why there may be more than those; NULL: there are no more */

	struct topic_newest {
		char *topic;
		struct newest_record record;
	} *newest;                  /* [n_newest] sorted by strcmp */
	size_t n_newest;
	bool newest_pending;
};

/* `to` is overwritten. */
void appraisal_copy(const struct appraisal *from, struct appraisal *to);
void appraisal_fini(struct appraisal *ap);
/* Copies the name; only of an appraisal whose lists were made so. */
void appraisal_add_active(struct appraisal *ap, const char *topic);
void appraisal_add_group(struct appraisal *ap, const char *group);
/* `ap` may be NULL. */
struct newest_record appraisal_newest(const struct appraisal *ap, const char *topic);
/* The checks of a command find the same in both: only how far the asking is may differ. */
bool appraisal_says_same(const struct appraisal *a, const struct appraisal *b);
/* Every half that is pending is over, and not known for this reason (copied). */
void appraisal_give_up(struct appraisal *ap, const char *why);

/* Texts about `n` topics, for the findings and the confirmation. A question is a clause. */
const char *appraisal_writes_question(const struct appraisal *ap, size_t n);
const char *appraisal_writes_unknown(struct arena *ar, const struct appraisal *ap, size_t n);
const char *appraisal_no_writes(struct arena *ar, size_t n);
const char *appraisal_groups_question(size_t n);
const char *appraisal_groups_found(struct arena *ar, const struct appraisal *ap, size_t n);
/* NULL: all groups were checked. */
const char *appraisal_groups_unknown(struct arena *ar, const struct appraisal *ap, size_t n);

#endif
