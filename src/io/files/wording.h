/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the causes of texts in traces and in the deletion memory, whose formats have only the text.
 * If you reword such a text, add the new words to wording.c and keep the old ones.
 */
#ifndef IO_FILES_WORDING_H
#define IO_FILES_WORDING_H

struct conn_info;
struct link_info;

/* These two set the members that describe `error`. */
void wording_explain_conn(struct conn_info *conn);
void wording_explain_link(struct link_info *link);
/* For history_attempt.why. */
bool wording_blames_broker(const char *why);

#endif
