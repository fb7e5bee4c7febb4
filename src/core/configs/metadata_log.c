/* SPDX-License-Identifier: Apache-2.0 */
#include "core/configs/metadata_log.h"

#include <string.h>

#include "base/str.h"
#include "core/cluster/behaviour.h"
#include "core/configs/configs.h"

/* As in KafkaConfig.metadataLogDir. NULL: unknown. */
static const char *configured_dir(const struct broker *br, struct arena *ar)
{
	const char *own = broker_setting(br, "metadata.log.dir");
	const char *list = broker_setting(br, "log.dirs");

	if (own && *own)
		return own;
	if (!list || !*list)
		list = broker_setting(br, "log.dir");
	if (!list)
		return NULL;
	list += strspn(list, " \t");
	size_t length = strcspn(list, ",");

	while (length > 0 && list[length - 1] == ' ')
		length--;
	return arena_strndup(ar, list, length);
}

/* With one slash at each end and between the parts. */
static void put_normalised(struct strbuf *out, const char *path)
{
	strbuf_put(out, "/");
	while (*path) {
		size_t length = strcspn(path, "/");
		bool is_dot = length == 1 && *path == '.';

		if (length > 0 && !is_dot)
			strbuf_printf(out, "%.*s/", (int)length, path);
		path += length + strspn(path + length, "/");
	}
}

/* A broker reports a relative log dir below its working directory. */
static bool is_within(const char *configured, const char *dir)
{
	SCOPED_STRBUF(inner);
	SCOPED_STRBUF(outer);

	put_normalised(&inner, configured);
	put_normalised(&outer, dir);
	if (configured[0] != '/')
		return str_ends(outer.s, inner.s);
	return str_starts(inner.s, outer.s);
}

const char *metadata_log_remark(
	const struct cluster *cl, int32_t broker, const char *dir, struct arena *ar)
{
	const struct broker *br = cluster_broker_find(cl, broker);
	bool is_controller = config_has_word(broker_setting(br, "process.roles"), "controller");

	if (!behaviour_of(cl)->has_quorum || (!dir && !is_controller))
		return NULL;
	if (!dir)
		return arena_printf(ar,
			"Node %d stays a controller, with its metadata log. Keep its disks until "
			"it has left the quorum.",
			broker);
	const char *configured = configured_dir(br, ar);

	if (!configured)
		return arena_printf(ar,
			"The KRaft metadata log may stay in %s, because the settings of broker %d "
			"are unknown. Look for __cluster_metadata-0 before you remove the folder.",
			dir, broker);
	if (!is_within(configured, dir))
		return NULL;
	/* meta.properties has the directory id, by which a dynamic quorum knows its voter. */
	return arena_printf(ar,
		"The KRaft metadata log (__cluster_metadata-0) stays in %s.%s To move it, stop "
		"node %d, and move that whole folder with its meta.properties. Then set "
		"metadata.log.dir to the new path, and remove the old path from log.dirs.",
		configured,
		is_controller ? " A controller that loses it can come back without topics." : "",
		broker);
}
