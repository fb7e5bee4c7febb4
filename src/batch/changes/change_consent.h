/* SPDX-License-Identifier: Apache-2.0 */
/* What a batch command prints about the harms of its change, and the options that accept them. */
#ifndef BATCH_CHANGES_CHANGE_CONSENT_H
#define BATCH_CHANGES_CHANGE_CONSENT_H

#include "batch/change.h"

/* Appends the options that the command lacks. If the names are too many, a note says how to list
 * them. */
void consent_put_options(
	const struct batch_change *bc, const struct harms *refused, struct strbuf *out);
/* Warns of each part of --accept that matches no topic of the change. */
void consent_warn_unused(const struct batch_change *bc);
/* Sets the field "harms" of an item that has any. */
void consent_put_harms(const struct batch_change *bc, const struct command_item *it, json_t *out);

#endif
