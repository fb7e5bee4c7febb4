/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a selection's share of the cluster, so that all pages round it alike. Pure. */
#ifndef VIEW_TEXT_SHARE_TEXT_H
#define VIEW_TEXT_SHARE_TEXT_H

#include <stdint.h>

#include "base/units.h"

/* "2.6 %", or "under 0.1 %". */
void share_text(char out[UNITS_TEXT_MAX], uint64_t part, uint64_t all);

#endif
