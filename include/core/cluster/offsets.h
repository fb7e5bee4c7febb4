/* SPDX-License-Identifier: Apache-2.0 */
/*
 * End offsets and first records, as leaders report them. Without a topic id, they are among the few
 * signs of a recreated topic (core/model/model_identity.c).
 */
#ifndef CORE_CLUSTER_OFFSETS_H
#define CORE_CLUSTER_OFFSETS_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

struct topic;

struct log_position {
	int64_t offset, timestamp; /* -1: the log has no record */
};

/* One answer. Owns the names. */
struct offset_list {
	struct listed_offset {
		char *topic;
		int32_t partition;
		struct log_position position;
	} *v;
	size_t n;
};

/* The last answers about one partition. */
struct log_marks {
	struct log_mark {
		struct log_position position;
		int32_t leader_epoch; /* at that time */
		mono_ms asked;        /* {0}: never */
	} end, first;
};

void offset_list_fini(struct offset_list *list);
/* When the older of the partition's two marks was queried; {0}: never. */
mono_ms topic_marks_asked(const struct topic *tp, int32_t partition);

#endif
