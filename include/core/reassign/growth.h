/* SPDX-License-Identifier: Apache-2.0 */
/* Measures produce rates and copy rates from the sizes that brokers report. Pure. */
#ifndef CORE_REASSIGN_GROWTH_H
#define CORE_REASSIGN_GROWTH_H

#include "core/cluster/cluster.h"

struct growth *growth_new(void);
void growth_free(struct growth **pp);
/* Call it when brokers have reported their log dirs. Reads only the new reports. */
void growth_sample(struct growth *gr, const struct cluster *cl);

#endif
