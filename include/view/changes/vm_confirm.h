/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The text of a change: its findings and effect between the table of its items
 * (view/changes/confirm_table.h) and the question, then its outcome. Pure.
 */
#ifndef VIEW_CHANGES_VM_CONFIRM_H
#define VIEW_CHANGES_VM_CONFIRM_H

#include "core/change/change.h"
#include "view/list/view.h"

struct vm_confirm {
	struct page page;
	struct view_text below;   /* the page, as the text below the table */
	const struct change *cg;  /* of the last update */
	struct confirm_row *rows; /* the table's own */
	const char *connection;   /* the options that lead a command to this cluster */
	bool shows_command;
	uint64_t digest; /* of all that the page and the table show */
};

void vm_confirm_init(struct vm_confirm *vm); /* page_fini ends it */
/* `now` is on the clock of the appraisal. False: the page and the table stay as they are. */
bool vm_confirm_update(struct vm_confirm *vm, const struct change *cg,
	const struct command_facts *fa, mono_ms now);
/* The items that the table lists. */
size_t vm_confirm_count_rows(const struct change *cg);

#endif
