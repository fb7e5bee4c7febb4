/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What brokers reported before a deletion (core/cluster/appraisal), as a line for writes and one for consumer groups: "Checking for writes, 7 s left.",
 * "Consumer groups with offsets on these topics: billing, audit." They take the place of the findings that say the same.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_CHANGES_APPRAISAL_TEXT_H
#define VIEW_CHANGES_APPRAISAL_TEXT_H

#include <stddef.h>

#include "base/units.h"

struct appraisal;
struct command;
struct finding;
struct strbuf;

/* True: it is a warning. `now` is on the clock of writes_again; `n_topics` are to be deleted. `out` is appended to. */
bool appraisal_text_writes(const struct appraisal *ap, size_t n_topics, mono_ms now, struct strbuf *out);
bool appraisal_text_groups(const struct appraisal *ap, size_t n_topics, struct strbuf *out);
/* A topic has an old date, which is no proof that nothing writes to it. NULL: none has. */
const char *appraisal_text_dates(const struct command *cm);
/* The lines say what it says. */
bool appraisal_text_covers(const struct appraisal *ap, const struct finding *fi);

#endif
