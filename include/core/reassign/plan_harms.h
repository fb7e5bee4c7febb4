/* SPDX-License-Identifier: Apache-2.0 */
/* The harms that the check of a plan has found. core/harm/harm.h decides which stop it. Pure. */
#ifndef CORE_REASSIGN_PLAN_HARMS_H
#define CORE_REASSIGN_PLAN_HARMS_H

#include "core/harm/harm.h"
#include "core/reassign/plan_check.h"

/* These three include the harms that are accepted. */
size_t plan_harmed_partitions(const struct plan_check *ck, enum harm harm);
void plan_add_harms(const struct plan_check *ck, enum harm harm, struct harms *out);
/* The caller frees the result with harms_fini. */
struct harms plan_harms_of(const struct plan_check *ck);

bool plan_lacks_consent(const struct plan_check *ck, enum harm harm);
/* The plan has an error that no consent ends. */
bool plan_has_other_errors(const struct plan_check *ck);

#endif
