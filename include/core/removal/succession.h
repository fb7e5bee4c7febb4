/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a run may elect a replica at a time when no operator reads the election's check. Pure. */
#ifndef CORE_REMOVAL_SUCCESSION_H
#define CORE_REMOVAL_SUCCESSION_H

#include "core/configs/defaults.h"

enum succession {
	SUCCESSION_SAFE,      /* the check of an election would have no finding */
	SUCCESSION_UNCHECKED, /* the replica is smaller; a round with NEED_NEWCOMERS shows why */
	SUCCESSION_UNSAFE     /* also if a fact is unknown */
};

enum succession succession_of(const struct newcomer *nc);

#endif
