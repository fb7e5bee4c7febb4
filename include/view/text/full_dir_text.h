/* SPDX-License-Identifier: Apache-2.0 */
/* Why a log dir is full, and what helps. The texts may be hostile. Pure. */
#ifndef VIEW_TEXT_FULL_DIR_TEXT_H
#define VIEW_TEXT_FULL_DIR_TEXT_H

#include "core/rates/full_dirs.h"

struct world_facts;

#define FREE_SPACE_STEP "Free space on the disk, but delete none of Kafka's files."

/* What doesn't apply is NULL. */
struct full_dir_text {
	const char *culprit; /* "clicks fills it" */
	const char *detail;
	const char *step;                       /* with the actions of view/list/advice.h */
	const char *plan_command, *run_command; /* follow the step in batch */
};

/* Of a log dir that has a level. */
struct full_dir_text full_dir_text_of(const struct world_facts *world, const struct broker *br,
	const struct disk_dir *dir, struct arena *ar);
/* Says that retention doesn't hold a log of this log dir, and what to check. NULL: it holds all. */
const char *dir_retention_text(const struct cluster *cl, const struct broker *br,
	const struct disk_dir *dir, struct arena *ar);

#endif
