/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Znode paths, by one table of shapes. In a shape, "%" stands for a name and
 * "#" for a canonical decimal, each a whole path component.
 * Source: the *ZNode objects of kafka.zk.ZkData, 2.5 to 3.9.
 */
#include "core/zookeeper/zkpath.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "core/cluster/types/ids.h"
#include "zkdata_read.h"

static const struct shape {
	const char *path;
	const char *word;
	bool is_list;
} shapes[ZKPATH_KINDS] = {
	[ZKPATH_OTHER] = { NULL, "other", false },
	[ZKPATH_ROOT] = { "/", "root", false },
	[ZKPATH_BROKER_IDS] = { "/brokers/ids", "broker list", true },
	[ZKPATH_BROKER] = { "/brokers/ids/#", "broker", false },
	[ZKPATH_TOPICS] = { "/brokers/topics", "topic list", true },
	[ZKPATH_TOPIC] = { "/brokers/topics/%", "topic", false },
	[ZKPATH_STATE] = { "/brokers/topics/%/partitions/#/state", "partition state", false },
	[ZKPATH_CONTROLLER] = { "/controller", "controller", false },
	[ZKPATH_CONTROLLER_EPOCH] = { "/controller_epoch", "controller epoch", false },
	[ZKPATH_CLUSTER_ID] = { "/cluster/id", "cluster id", false },
	[ZKPATH_DELETE_TOPICS] = { "/admin/delete_topics", "pending deletions", true },
	[ZKPATH_MARKER] = { "/admin/delete_topics/%", "deletion marker", false },
	[ZKPATH_REASSIGN] = { "/admin/reassign_partitions", "pending reassignment", false },
	[ZKPATH_ELECTION] = { "/admin/preferred_replica_election", "preferred leader election", false },
	[ZKPATH_CONFIG_TOPICS] = { "/config/topics", "topic config list", true },
	[ZKPATH_TOPIC_CONFIG] = { "/config/topics/%", "topic config", false },
	[ZKPATH_CONFIG_BROKERS] = { "/config/brokers", "broker config list", true },
	[ZKPATH_BROKER_CONFIG] = { "/config/brokers/%", "broker config", false },
	[ZKPATH_CONFIG_CHANGES] = { "/config/changes", "config changes", true },
	[ZKPATH_FEATURE] = { "/feature", "feature", false },
	[ZKPATH_MIGRATION] = { "/migration", "migration", false }
};

/* A decimal as ZooKeeper children of Kafka have it: no sign, no leading zero, 31 bits. */
static bool read_canonical(const char *s, size_t n, int32_t *out)
{
	return n > 0 && s[0] >= (n > 1 ? '1' : '0') && zkread_parse_int(s, n, out);
}

static bool shape_match(const struct shape *sh, const char *path, struct zkpath *out)
{
	const char *p = path;

	for (const char *q = sh->path; *q != '\0'; q++) {
		if (*q != '%' && *q != '#') {
			if (*p++ != *q)
				return false;
			continue;
		}
		size_t n = strcspn(p, "/");
		if (n == 0)
			return false;
		if (*q == '%') {
			out->name = p;
			out->name_len = n;
		} else if (!read_canonical(p, n, &out->id)) {
			return false;
		}
		p += n;
	}
	return *p == '\0';
}

struct zkpath zkpath_parse(const char *path)
{
	for (size_t i = ZKPATH_OTHER + 1; i < ZKPATH_KINDS; i++) {
		struct zkpath zp = { .kind = (enum zkpath_kind)i, .name = NULL, .name_len = 0, .id = -1 };
		if (shape_match(&shapes[i], path, &zp))
			return zp;
	}
	return (struct zkpath){ .kind = ZKPATH_OTHER, .name = NULL, .name_len = 0, .id = -1 };
}

/* What ZooKeeper takes as one component of a path, within our bound. */
static bool is_name(const char *name)
{
	size_t n = strlen(name);

	return n > 0 && n <= ZNODE_NAME_MAX && strchr(name, '/') == NULL &&
	       strcmp(name, ".") != 0 && strcmp(name, "..") != 0;
}

static_assert(ZKPATH_MAX > ZNODE_NAME_MAX + 100, "every path fits");

bool zkpath_build(char out[ZKPATH_MAX], enum zkpath_kind kind, const char *name, int32_t id)
{
	const char *shape = shapes[kind].path;

	assert(kind != ZKPATH_OTHER);
	*out = '\0';
	if ((strchr(shape, '%') != NULL && !is_name(name)) || (strchr(shape, '#') != NULL && id < 0))
		return false;
	for (const char *end = out + ZKPATH_MAX; *shape != '\0'; shape++) {
		if (*shape == '%')
			out = mempcpy(out, name, strlen(name));
		else if (*shape == '#')
			out += snprintf(out, (size_t)(end - out), "%d", (int)id);
		else
			*out++ = *shape;
	}
	*out = '\0';
	return true;
}

bool zkpath_is_list(enum zkpath_kind kind)
{
	return shapes[kind].is_list;
}

const char *zkpath_kind_name(enum zkpath_kind kind)
{
	return shapes[kind].word;
}
