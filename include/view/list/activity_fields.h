/* SPDX-License-Identifier: Apache-2.0 */
/* Fields that show whether a topic is in use: its newest record, and its groups. Pure. */
#ifndef VIEW_LIST_ACTIVITY_FIELDS_H
#define VIEW_LIST_ACTIVITY_FIELDS_H

#include "core/cluster/appraisal.h"
#include "view/list/field.h"

#define ACTIVITY_LIMITS \
	"Producers set the dates. Offsets expire. Readers without a group don't show."

/* The columns that the preview of a pattern and the confirmation of a deletion share. */
/* clang-format off */
#define CHOSEN_NAME(get, ...) { get, "TOPIC", "topic", FIELD_NAME, .min = 8, .fit = 35, .max = 256, __VA_ARGS__ }
#define CHOSEN_PARTITIONS(get, ...) { get, "PARTS", "partitions", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 5, .need = 4, __VA_ARGS__ }
#define CHOSEN_SIZE(get, ...) { get, "SIZE", "bytes", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 8, .need = 3, __VA_ARGS__ }
#define CHOSEN_NEWEST(get, ...) { get, "NEWEST RECORD", "newest", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 13, .need = 2, __VA_ARGS__ }
#define CHOSEN_NOTE(get, ...) { get, "NOTE", "note", FIELD_GROWS | FIELD_NEEDS_DATA, .max = 60, .need = 1, __VA_ARGS__ }
/* clang-format on */
enum { CHOSEN_NOTE_COLUMNS = 18 };

/* "400d ago", "now", "none", "pending" or "unknown". */
const char *newest_record_text(const struct newest_record *newest, struct arena *ar);
struct value newest_record_value(const struct item *it, struct newest_record newest);
/* "read by billing" if that fits in `columns`, else "3 readers". NULL: kafops sees no group. */
const char *readers_note(
	const struct cluster *cl, const char *topic, size_t columns, struct arena *ar);

/* Getters for it->tp. They need NEED_ACTIVITY. */
struct value activity_get_newest(const struct item *it);
struct value activity_get_groups(const struct item *it);
struct value activity_has_no_group(const struct item *it);
/* The age for the filter, in milliseconds. Absent if the topic never counts as old. */
struct value activity_get_age(const struct item *it);

#endif
