/* SPDX-License-Identifier: Apache-2.0 */
/* Sets what ps shows for this process, by overwriting its arguments. */
#ifndef BASE_PROCTITLE_H
#define BASE_PROCTITLE_H

/* Call it first in main. It points `argv` to copies, which stay valid. */
void proctitle_init(int argc, char **argv);
/* The title is `name` and `detail`, which may be NULL. It is cut to the length of the arguments. */
void proctitle_set(const char *name, const char *detail);

#endif
