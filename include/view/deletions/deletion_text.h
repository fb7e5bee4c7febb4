/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What view models say of a deletion beyond its fields (core/deletion/deletion). Texts live in `ar`, or are static; names of topics and dirs come from outside.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_DELETIONS_DELETION_TEXT_H
#define VIEW_DELETIONS_DELETION_TEXT_H

#include "base/units.h"
#include "core/deletion/deletion.h"
#include "view/list/table.h"

struct arena;
struct strbuf;

/* "3 waiting, 1 running (3 ineligible)" behind `lead`, of those that are not ended; nothing when there are none. */
void deletion_put_counts(struct strbuf *sb, const char *lead, const struct deletions *all);
size_t deletions_with_strays(const struct deletions *all); /* `all` may be NULL */
/* The replicas of an ineligible topic that went to ReplicaDeletionIneligible. */
size_t deletion_count_ineligible(const struct deletion *dl);
enum cell_style deletion_state_style(const struct deletion *dl);
struct cell deletion_meter(const struct deletion *dl, int columns, struct arena *ar);
/* In a few words, for a list: what it is waiting for; at the end what is worth knowing of it. "" when it goes on. Never NULL. */
const char *deletion_why_text(const struct deletion *dl, wall_ms now, struct arena *ar);
/* What a person can do, and what the restart of a broker that it advises does to other topics. That is counted now: it changes with every ISR. */
const char *deletion_act_text(const struct cluster *cl, const struct deletion *dl, struct arena *ar);
/* "Offline, waiting", "Successful", "?": of a replica, as short as can be; `?` behind it where its phase is not certain. */
const char *deletion_replica_text(const struct deletion_replica *re, struct arena *ar);
enum cell_style deletion_replica_style(const struct deletion_replica *re);
/* "certain", "likely", "guess"; "unknown" for none. */
const char *deletion_certainty_text(uint8_t certainty);

#endif
