/* SPDX-License-Identifier: Apache-2.0 */
/* Facts that the journal keeps for duties, because the cluster soon stops showing them. Pure. */
#ifndef CORE_CHANGE_AFTERMATH_H
#define CORE_CHANGE_AFTERMATH_H

#include "core/change/record.h"

/* Adds these facts to the item of a record. `ar` owns the new texts. */
void aftermath_put(struct record_item *out, const struct record *re, const struct command_item *it,
	const struct cluster *cl, struct arena *ar);
/* Adds the replication factors and the overrides to the intent of a deletion. */
void aftermath_put_topics(struct record *re, const struct cluster *cl, struct arena *ar);
/* The name of a group in the cluster. The journal has a name with a NUL only in printable form. */
const char *journaled_group(const struct traffic *tr, const char *stored);

bool record_item_is_recreation(const struct record_item *it); /* in a rescue */

#endif
