/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the batch command that does what a page confirms, ready to copy into a shell. Pure. */
#ifndef VIEW_CHANGES_BATCH_COMMAND_H
#define VIEW_CHANGES_BATCH_COMMAND_H

#include "core/change/change.h"
#include "view/list/view.h"

/* `connection` has the options that lead to the cluster, as in struct run_options. */
void batch_command_of_change(
	struct page *pg, const struct change *cg, const struct cluster *cl, const char *connection);
/* For the run and for the cancel in the world's run_form. */
void batch_command_of_start(struct view *view);
void batch_command_of_cancel(struct view *view);

#endif
