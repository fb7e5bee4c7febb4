/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the causes of texts in the deletion memory, and in traces up to version 3. These formats
 * have only the text.
 */
#ifndef IO_FILES_WORDING_H
#define IO_FILES_WORDING_H

struct conn_info;
struct link_info;

/* These two set the members that describe `error`. */
void wording_explain_conn(struct conn_info *conn);
void wording_explain_link(struct link_info *link);
/* For history_attempt.why. If you reword such a text, keep its old words in wording.c too. */
bool wording_blames_broker(const char *why);

#endif
