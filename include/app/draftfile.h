/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps drafts in the state folder, under drafts/CLUSTER-ID. Every plan has its own file, which is
 * locked while it is open. So neither a new plan nor another console can overwrite a draft.
 * Drafts aren't synced: they survive the end of the process, but not always a power failure.
 */
#ifndef APP_DRAFTFILE_H
#define APP_DRAFTFILE_H

#include "core/reassign/plan_draft.h"

/* `name` must be safe in a file name. These two return NULL on failure. */
struct draftfile *draftfile_create(const char *cluster_id, const char *name, struct err *err);
/* Refuses a draft of a later format, so such a draft is never changed or deleted. */
struct draftfile *draftfile_open(const char *path, struct err *err);
/* Only for a created draft. After a failure, the next text must begin with this one. */
bool draftfile_append(struct draftfile *df, const struct strbuf *text, struct err *err);
/* A draft that isn't needed isn't listed, and closing deletes it. A new draft isn't needed. */
bool draftfile_set_needed(struct draftfile *df, bool is_needed, struct err *err);
void draftfile_close(struct draftfile **pp);

/* Replaces the list by the cluster's drafts, except `own` (may be NULL). Texts are in `ar`. */
bool draftfile_list(const char *cluster_id, const struct draftfile *own, struct draft_list *list,
	struct arena *ar, struct err *err);

#endif
