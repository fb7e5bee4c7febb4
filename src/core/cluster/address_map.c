/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/address_map.h"

#include "base/mem.h"
#include "core/cluster/cluster.h"

static const struct link_info *find_link(const struct cluster *cl, enum link_map map)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.map == map)
			return &cl->brokers[i]->link;
	for (size_t i = 0; i < cl->bootstrap.n; i++)
		if (cl->bootstrap.v[i].map == map)
			return &cl->bootstrap.v[i];
	return NULL;
}

const char *map_error(const struct cluster *cl)
{
	const struct link_info *wrong = find_link(cl, LINK_MAP_WRONG);

	return wrong ? wrong->error : NULL;
}

const char *map_refusal(const struct cluster *cl, struct arena *ar)
{
	const struct link_info *pending = find_link(cl, LINK_MAP_PENDING);

	if (map_error(cl))
		return arena_printf(ar,
			"kafops sends no change while the address map is wrong: %s.",
			map_error(cl));
	if (!pending)
		return NULL;
	return arena_printf(ar,
		"kafops is still checking the address map for %s, and sends no change "
		"until then.",
		pending->address);
}

const char *map_refusal_of_broker(const struct cluster *cl, int32_t broker, struct arena *ar)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	if (!br || br->link.map != LINK_MAP_UNCHECKED)
		return NULL;
	return arena_printf(ar, MAP_UNCHECKED_TEXT ". Grant that right, or use --proxy.", broker);
}
