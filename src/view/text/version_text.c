/* SPDX-License-Identifier: Apache-2.0 */
/* Names the releases of core/cluster/releases.h. */
#include "view/text/version_text.h"

#include "base/mem.h"
#include "core/cluster/releases.h"

static const char other_server[] = "not Apache Kafka";

const char *cluster_release_text(const struct cluster *cl, struct arena *ar)
{
	struct release_range range = cluster_releases(cl);
	const char *oldest = release_name(range.oldest, ar);

	if (cl->is_other_server)
		return other_server;
	if (range.is_mixed)
		return arena_printf(ar, "%s > %s", oldest, release_name(range.newest, ar));
	return oldest;
}

const char *cluster_version_text(const struct cluster *cl, struct arena *ar)
{
	const char *text = cluster_release_text(cl, ar);

	if (cluster_releases(cl).has_zookeeper)
		return arena_printf(ar, "%s ZK", text);
	return text;
}

const char *broker_version_text(const struct cluster *cl, const struct broker *br, struct arena *ar)
{
	if (cl->is_other_server)
		return other_server;
	return release_name(broker_release(cl, br), ar);
}
