/* SPDX-License-Identifier: Apache-2.0 */
/* The brokers screen: a row a broker, known or registered. Thread: as view/topics/vm_topics.h. */
#ifndef VIEW_BROKERS_VM_BROKERS_H
#define VIEW_BROKERS_VM_BROKERS_H

#include <stdbool.h>

#include "base/units.h"
#include "core/model/model.h"
#include "view/list/query.h"
#include "view/list/table.h"

struct vm_brokers;

/* The filter words of this view. */
extern const struct query_own vm_brokers_words[];
extern const size_t vm_brokers_n_words;

struct vm_brokers *vm_brokers_new(const struct cluster *cl);
void vm_brokers_free(struct vm_brokers **pp);
bool vm_brokers_update(struct vm_brokers *vm, const struct changes *ch, const struct query *qu, wall_ms now);
const struct table *vm_brokers_table(const struct vm_brokers *vm);

#endif
