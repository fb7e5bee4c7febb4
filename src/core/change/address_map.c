/* SPDX-License-Identifier: Apache-2.0 */
#include "core/change/address_map.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/appraisal.h"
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

const struct link_info *map_wrong_link(const struct cluster *cl)
{
	return find_link(cl, LINK_MAP_WRONG);
}

const char *map_error(const struct cluster *cl)
{
	const struct link_info *wrong = map_wrong_link(cl);

	return wrong ? wrong->error : NULL;
}

bool map_lacks(const struct cluster *cl, const struct broker *br)
{
	if (br->link.map != LINK_UNMAPPED || !cluster_broker_is_silent(cl, br) || br->link.is_held ||
		(br->link.step != STEP_NAME && br->link.step != STEP_TCP))
		return false;
	/* If an address without an entry has worked, this may be an outage. */
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct link_info *link = &cl->brokers[i]->link;

		if (link->map == LINK_UNMAPPED && (link->last_answer.ms || link->state == LINK_UP))
			return false;
	}
	return find_link(cl, LINK_MAP_RIGHT) || find_link(cl, LINK_MAP_UNCHECKED);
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
	return arena_printf(ar,
		MAP_UNCHECKED_TEXT ". Grant that right, or use --proxy instead of the map.",
		broker);
}

static bool has_broker(const struct cluster *cl, enum link_map map)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->link.map == map)
			return true;
	return false;
}

static void doubt_list(struct appraisal *ap, const char *why)
{
	ap->lacks_groups = true;
	mem_free(&ap->why_groups);
	ap->why_groups = mem_strdup(why);
}

static void note_lacking(const struct cluster *cl, struct appraisal *ap)
{
	char why[80];

	for (size_t i = 0; ap->groups_known && i < cl->n_brokers; i++) {
		if (!map_lacks(cl, cl->brokers[i]))
			continue;
		str_printf(why, sizeof(why), "the address map lacks broker %d", cl->brokers[i]->id);
		doubt_list(ap, why);
		return;
	}
}

void map_doubt_appraisal(const struct cluster *cl, struct appraisal *ap)
{
	const char *why = map_error(cl) ? "the address map is wrong"
					: "kafops can't check where --map-address leads";
	/* Within the right cluster, only a partition's leader reports its end offset. */
	bool is_right_cluster = !map_error(cl) && !has_broker(cl, LINK_MAP_PENDING) &&
		!has_broker(cl, LINK_MAP_UNREACHED);

	note_lacking(cl, ap);
	if (is_right_cluster && !cluster_has_unchecked_map(cl))
		return;
	for (size_t i = 0; !is_right_cluster && i < ap->n_newest; i++)
		ap->newest[i].record.state = NEWEST_UNKNOWN;
	if (!is_right_cluster && !ap->writes_pending && (ap->writes_known || map_error(cl))) {
		ap->writes_known = false;
		mem_free(&ap->why_writes);
		ap->why_writes = mem_strdup(why);
	}
	if (!ap->groups_pending && (!ap->why_groups || map_error(cl))) {
		ap->groups_known = ap->n_groups > 0;
		doubt_list(ap, why);
	}
}
