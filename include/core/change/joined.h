/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Reads the journal as changes. A change is its first record, with the items of all its parts, and
 * each item has its outcome. That record is no intent if the command was refused, or if the intent
 * is older than the records that were read. Pure.
 */
#ifndef CORE_CHANGE_JOINED_H
#define CORE_CHANGE_JOINED_H

#include "core/change/record.h"

enum join_texts {
	JOIN_BORROWS,
	JOIN_OWNS /* the change is from record_copy, and doesn't get the texts of its outcomes */
};

/* Adds a later part, an outcome or a note to the change with its id. */
void record_join(struct record *change, const struct record *later, enum join_texts texts);

struct joined_changes {
	struct record **v; /* oldest first */
	size_t n, cap;
	struct map *by_id;
};

/* The changes borrow their texts from the records. */
struct joined_changes joined_of(const struct record *const *records, size_t n);
const struct record *joined_find(const struct joined_changes *all, uint64_t id);
void joined_fini(struct joined_changes *all);

/* Kafka has executed the item, or may have. An item without an outcome may have been sent. */
bool joined_may_be_done(const struct record *change, const struct record_item *it);

#endif
