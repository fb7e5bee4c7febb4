/* SPDX-License-Identifier: Apache-2.0 */
/* The texts about broker settings that console and batch share. The arena owns them. */
#ifndef VIEW_BROKERS_COMPARISON_TEXT_H
#define VIEW_BROKERS_COMPARISON_TEXT_H

#include "core/configs/comparison.h"

/* Reads "3,4", or "all", which gives no ids. */
bool comparison_parse_brokers(const char *text, struct ids *named);
/* "2 settings differ between the 3 brokers" */
const char *comparison_headline(const struct broker_comparison *cmp, struct arena *ar);
const char *comparison_gap_text(const struct comparison_gap *gap, struct arena *ar);
/* These two return NULL if there is no such id or value. */
const char *comparison_unknown_ids_text(const struct broker_comparison *cmp, struct arena *ar);
const char *comparison_hidden_text(const struct broker_comparison *cmp, struct arena *ar);

#endif
