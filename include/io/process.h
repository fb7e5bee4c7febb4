/* SPDX-License-Identifier: Apache-2.0 */
/* The state of another process on this host. Thread: any. */
#ifndef IO_PROCESS_H
#define IO_PROCESS_H

/* A zombie isn't alive. In a container without an init process, a zombie can stay for good. */
bool process_is_alive(long pid);
bool process_is_suspended(long pid);

#endif
