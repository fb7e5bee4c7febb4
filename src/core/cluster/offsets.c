/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/offsets.h"

#include "base/mem.h"
#include "core/cluster/cluster.h"

void offset_list_fini(struct offset_list *list)
{
	while (list->n > 0)
		mem_free(&list->v[--list->n].topic);
	mem_free(&list->v);
}

mono_ms topic_marks_asked(const struct topic *tp, int32_t partition)
{
	if (partition < 0 || (size_t)partition >= tp->n_marks)
		return (mono_ms){ 0 };
	const struct log_marks *marks = &tp->marks[partition];

	return marks->end.asked.ms < marks->first.asked.ms ? marks->end.asked : marks->first.asked;
}
