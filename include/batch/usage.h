/* SPDX-License-Identifier: Apache-2.0 */
/* Prints --help, from batch/commands.def and app/options.def. */
#ifndef BATCH_USAGE_H
#define BATCH_USAGE_H

#include <stdio.h>

/* `name` is that of a command or page, or NULL for the overview. */
void usage_print(FILE *out, const char *name);

#endif
