/* SPDX-License-Identifier: Apache-2.0 */
/* The last step of each command's check. */
#ifndef CORE_CHANGE_CONSENT_H
#define CORE_CHANGE_CONSENT_H

#include "core/change/check.h"

/* Collects the harms of the findings, and marks those that the command's consent doesn't cover. */
void check_consent(struct check *ck);

#endif
