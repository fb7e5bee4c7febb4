/* SPDX-License-Identifier: Apache-2.0 */
/* The state of one what-if while whatif.c and whatif_leader.c work it out. */
#ifndef CORE_HEALTH_WHATIF_SURVEY_H
#define CORE_HEALTH_WHATIF_SURVEY_H

#include "core/configs/defaults.h"
#include "core/health/whatif.h"

/* The partitions whose next leaders differ in one setting. */
struct differing_leaders {
	size_t n;
	struct newcomer first;
};

struct stop_survey {
	const struct stop_question *question;
	const struct cluster *cl;
	struct whatif *wi;
	const struct whatif *earlier;
	struct broker_defaults *defaults;
	struct differing_leaders differences[DEFAULTS];
	const char *unrecorded; /* the first check for which a recording has no facts */
	bool has_firm_doubt;    /* which neither consent nor the next answer ends */
};

static inline bool survey_stops(const struct stop_survey *su, int32_t id)
{
	return ids_has(su->question->nodes.v, su->question->nodes.n, id);
}

/* ---- whatif.c ---- */

/* The result is valid until the next call. */
struct effect *survey_add(struct stop_survey *su, const struct effect *base, enum effect_kind kind);
void survey_doubt(struct stop_survey *su, struct whatif_doubt doubt);
/* A doubt that the UNCHECKED_ value `name` ends. True: the operator has accepted the gap. */
bool survey_gap(struct stop_survey *su, const char *name, struct whatif_doubt doubt);
/* True: the operator has accepted the harm. */
bool survey_harm(struct stop_survey *su, enum harm harm, const char *name, bool is_lasting);
/* Notes the brokers that must start or catch up for this partition. */
void survey_await_replicas(
	struct stop_survey *su, const struct topic *tp, const struct partition *pt);

/* ---- whatif_leader.c ---- */

void survey_next_leader(struct stop_survey *su, const struct topic *tp, const struct partition *pt,
	const struct effect *base);
/* Call it once, after all partitions. */
void survey_end_next_leaders(struct stop_survey *su);

#endif
