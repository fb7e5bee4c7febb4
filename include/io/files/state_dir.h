/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Where the program keeps what outlives it: $XDG_STATE_HOME/kafops, else ~/.local/state/kafops. One that is not absolute is ignored
 * (XDG Base Directory Specification).
 * Thread: any, as long as nobody changes the environment.
 */
#ifndef IO_FILES_STATE_DIR_H
#define IO_FILES_STATE_DIR_H

#include <stdbool.h>
#include <stddef.h>

struct err;
struct strbuf;

/* The path of `name` there. False (ERR_USAGE): the environment names no folder, or the path does not fit. */
bool state_dir_path(char *out, size_t size, const char *name, struct err *err) __attribute__((warn_unused_result));
/* Appends a cluster id in a form that is safe in a file name. */
void state_dir_put_id(struct strbuf *out, const char *id);
/* Creates the folder and its parents, for the owner only. */
bool state_dir_make(const char *folder, struct err *err);

#endif
