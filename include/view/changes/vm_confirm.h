/* SPDX-License-Identifier: Apache-2.0 */
/* The page of a change: its findings and effect above the question, then its outcome. Pure. */
#ifndef VIEW_CHANGES_VM_CONFIRM_H
#define VIEW_CHANGES_VM_CONFIRM_H

#include "core/change/change.h"
#include "view/list/page.h"

struct vm_confirm {
	struct page page;
	const char *connection; /* the options that lead a command to this cluster */
	bool shows_command;
	uint64_t digest; /* of all that the page shows */
};

void vm_confirm_init(struct vm_confirm *vm); /* page_fini ends it */
/* `now` is on the clock of the appraisal. False: the page stays as it is. */
bool vm_confirm_update(struct vm_confirm *vm, const struct change *cg,
	const struct command_facts *fa, mono_ms now);

#endif
