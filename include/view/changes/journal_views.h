/* SPDX-License-Identifier: Apache-2.0 */
/* What the list of the journal and the page of one command are made from. */
#ifndef VIEW_CHANGES_JOURNAL_VIEWS_H
#define VIEW_CHANGES_JOURNAL_VIEWS_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "core/change/intents.h"
#include "core/change/record.h"
#include "view/list/view.h"

/* What is known of the journal. Borrowed during an update. */
struct journal_facts {
	const struct record *const *records; /* oldest first */
	size_t n, n_left_out;
	const struct intents *open;
	size_t n_bad;                  /* lines that are no records, with the last one when that has no end */
	uint64_t bad_at;               /* where the last of them begins, in bytes */
	const char *error;             /* why it can't be read; NULL: it can */
	uint64_t running;              /* id of the command that this console is carrying out; 0 none */
	/* The open intent is carried out by another program, which is alive: its outcome may still come. NULL: none is. */
	bool (*is_elsewhere)(const struct record *re, wall_ms now);
	uint64_t version;              /* of all before `running`: another number when anything differs; 0: it may differ at any time */
};

/* All records of one command. The argument is the command's id. */
extern const struct view_type record_page;

#endif
