/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a list of features sorted. */
#include "core/cluster/types/features.h"

#include <string.h>

#include "base/str.h"

const struct feature *features_find(const struct features *features, const char *name)
{
	for (size_t i = 0; i < features->n; i++)
		if (str_same(features->v[i].name, name))
			return &features->v[i];
	return NULL;
}

struct feature *features_need(struct features *features, const char *name)
{
	struct feature fresh = { .supported = -1 };
	size_t at = 0;

	while (at < features->n && strcmp(features->v[at].name, name) < 0)
		at++;
	if (at < features->n && str_same(features->v[at].name, name))
		return &features->v[at];
	if (features->n == FEATURES_MAX || !str_copy(fresh.name, sizeof(fresh.name), name))
		return NULL;
	memmove(&features->v[at + 1], &features->v[at], (features->n - at) * sizeof(fresh));
	features->v[at] = fresh;
	features->n++;
	return &features->v[at];
}

int features_finalized(const struct features *features, const char *name)
{
	const struct feature *feature = features_find(features, name);

	return feature ? feature->finalized : 0;
}
