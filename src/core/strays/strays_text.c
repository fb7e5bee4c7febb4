/* SPDX-License-Identifier: Apache-2.0 */
/* Describes stray folders, and writes the command that removes them. */
#include "core/strays/strays.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"

/* Kafka shortens a longer topic name, so that the folder's name fits into 255 bytes. */
enum { NAME_KEPT = 200 };

const char *stray_cause_name(enum stray_cause cause)
{
	static const char *const names[STRAY_CAUSES] = { "", "broker-down", "broker-silent",
		"log-dir-offline" };

	return names[cause];
}

static const char *copies_text(struct arena *ar, const struct stray_place *place)
{
	return arena_printf(ar, "%s %s (%s)", UNITS_COUNT((int64_t)place->n),
		place->n == 1 ? "copy" : "copies",
		place->bytes < 0 ? "size unknown" : UNITS_BYTES(place->bytes));
}

const char *stray_place_text(struct arena *ar, const struct stray_place *place)
{
	return arena_printf(ar, "%s on broker %d%s%s", copies_text(ar, place), place->broker,
		place->dir ? " in " : "", place->dir ? place->dir : "");
}

const char *stray_warning(struct arena *ar, const struct stray_place *place)
{
	const char *cause = arena_printf(ar,
		place->cause == STRAY_BROKER_DOWN ? "Broker %d is down, so"
			: place->cause == STRAY_BROKER_SILENT
			? "Broker %d doesn't answer. If it is down,"
			: "A log dir on broker %d is offline, so",
		place->broker);

	if (place->dir)
		cause = arena_printf(
			ar, "Log dir %s on broker %d is offline, so", place->dir, place->broker);
	return arena_printf(ar, "%s %s will stay there as %s, which Kafka never removes.", cause,
		copies_text(ar, place), place->n == 1 ? "a -stray folder" : "-stray folders");
}

/* ---- removal ---- */

/*
 * The name pattern also matches a recreated topic, and "orders-2" for "orders". So the command
 * checks the topic id in partition.metadata. Without known log dirs, it searches ".".
 */
static const char *removal_command(
	struct arena *ar, const struct disks *disks, const char *topic, const char *topic_id)
{
	SCOPED_STRBUF(text);

	strbuf_put(&text, disks ? "find -H" : "find .");
	for (size_t i = 0; disks && i < disks->n_dirs; i++) {
		if (disks->dirs[i].error || disks->dirs[i].path[0] != '/')
			continue;
		strbuf_putc(&text, ' ');
		strbuf_put_shell(&text, disks->dirs[i].path);
	}
	strbuf_put(&text, " -maxdepth 1 -name ");
	strbuf_put_shell(&text, arena_printf(ar, "%.*s*-stray", NAME_KEPT, topic));
	strbuf_put(&text, " -exec grep -qsF ");
	strbuf_put_shell(&text, arena_printf(ar, "topic_id: %s", topic_id));
	strbuf_put(&text, " {}/partition.metadata ';' -print -exec rm -r {} +");
	return strbuf_to_arena(&text, ar);
}

static bool is_still_offline(const struct stray_place *place, const struct disks *disks)
{
	const struct disk_dir *dir = place->dir ? disks_dir(disks, place->dir) : NULL;

	if (place->cause != STRAY_DIR_OFFLINE || !disks)
		return false;
	return place->dir ? dir && disk_dir_is_offline(dir) : disks_offline(disks) > 0;
}

static void advise(struct stray_place *place, struct arena *ar, const struct cluster *cl,
	const char *topic, const char *topic_id)
{
	const struct broker *br = cluster_broker_find(cl, place->broker);
	const struct topic *tp = cluster_topic_find(cl, topic);

	if (!br || !br->up || cluster_broker_is_silent(cl, br)) {
		place->advice = arena_printf(ar,
			"Start broker %d first. It renames the folders to -stray, and kafops then "
			"shows the command that removes them.",
			place->broker);
	} else if (is_still_offline(place, br->disks)) {
		place->advice = arena_printf(ar,
			"Repair the log dir and restart broker %d first. It renames the folders to "
			"-stray, and kafops then shows the command that removes them.",
			place->broker);
	} else if (tp && *topic_id && str_same(tp->identity.topic_id, topic_id) &&
		topic_count(&tp->counts, PT_OFFLINE) > 0) {
		place->advice =
			"Keep these folders while the topic has offline partitions. They may "
			"have the last copy of some records.";
	} else if (!*topic_id) {
		place->advice = arena_printf(ar,
			"Remove this topic's folders that end in -stray from the log dirs of "
			"broker %d.",
			place->broker);
	} else {
		place->advice = arena_printf(ar,
			"Run this %s broker %d, as Kafka's user. It removes only this topic's "
			"-stray folders, and the broker can keep running.",
			br->disks ? "on" : "in each log dir of", place->broker);
		place->command = removal_command(ar, br->disks, topic, topic_id);
	}
}

void strays_advise(struct strays *strays, struct arena *ar, const struct cluster *cl,
	const char *topic, const char *topic_id)
{
	for (size_t i = 0; i < strays->n; i++)
		advise(&strays->v[i], ar, cl, topic, topic_id);
}

json_t *strays_json(const struct strays *strays)
{
	json_t *list = json_array();

	for (size_t i = 0; i < strays->n; i++) {
		const struct stray_place *place = &strays->v[i];
		json_t *one = json_object(), *partitions = json_array();

		for (size_t k = 0; k < place->n; k++)
			json_push(partitions, json_integer(place->partitions[k]));
		json_put(one, "broker", json_integer(place->broker));
		json_put(one, "log_dir", json_text(place->dir));
		json_put(one, "cause", json_text(stray_cause_name(place->cause)));
		json_put(one, "partitions", partitions);
		json_put(one, "size_bytes",
			place->bytes < 0 ? json_null() : json_integer(place->bytes));
		json_put(one, "advice", json_text(place->advice));
		json_put(one, "command", json_text(place->command));
		json_push(list, one);
	}
	return list;
}
