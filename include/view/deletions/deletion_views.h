/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The pages of a deletion, and what they share with the list of deletions.
 * A deletion's key is "topic/identity", because the same name can be deleted twice.
 */
#ifndef VIEW_DELETIONS_DELETION_VIEWS_H
#define VIEW_DELETIONS_DELETION_VIEWS_H

#include "core/deletion/deletion.h"
#include "view/list/view.h"

/* Blockers, advice, partitions and attempts. The argument is a deletion's key. With "#3" after the
 * key, the page shows the evidence for each replica of partition 3. */
extern const struct view_type deletion_page;

/* In KRaft mode, the outcome and the stray folders. The argument is a deletion's key. */
extern const struct view_type stray_page;

enum { DELETION_TOPIC_MAX = VIEW_ARG_MAX };
const char *deletion_key(const struct deletion *dl, struct arena *ar);
bool deletion_key_parse(const char *key, char topic[DELETION_TOPIC_MAX], struct identity *id)
	__attribute__((warn_unused_result));
/* NULL: there is none. `all` may be NULL. */
const struct deletion *deletion_by_key(const struct deletions *all, const char *key);

/* Parts of a batch item that the events of --watch use, too. */
json_t *deletion_replica_json(const struct deletion_replica *re);
json_t *deletion_blockers_json(const struct deletion *dl);

#endif
