/* SPDX-License-Identifier: Apache-2.0 */
/* Says how this program was linked. All programs are built from the same objects. */
#ifndef IO_LINKAGE_H
#define IO_LINKAGE_H

/* True in the program of `make release`, which loads no library or module of the host. */
bool linkage_is_static(void);

#endif
