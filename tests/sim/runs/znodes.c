/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the state of the cluster to ZooKeeper's log, in Kafka's formats. */
#include <string.h>

#include "base/array.h"
#include "tests/sim/runs/world.h"

/* Writes only what differs. The texts must live as long as the world. */
static void put(struct world *w, const char *path, const char *data)
{
	int64_t zxid = (int64_t)w->n_writes + 1;
	struct znode_stat stat = { .czxid = zxid, .ctime = world_wall(w) };

	for (size_t i = w->n_writes; i-- > 0;) {
		struct znode_write *last = &w->writes[i];

		if (last->is_outdated || strcmp(last->path, path) != 0)
			continue;
		if (str_same(last->data, data))
			return;
		last->is_outdated = true;
		if (last->data) {
			stat = last->stat;
			stat.version++;
		}
		break;
	}
	stat.mzxid = zxid;
	stat.mtime = world_wall(w);
	stat.ephemeral_owner = str_starts(path, "/brokers/ids/") || str_same(path, "/controller");
	*array_push(w->writes, w->n_writes, w->cap_writes) =
		(struct znode_write){ .at = w->now, .path = path, .data = data, .stat = stat };
	if (w->reached_at[AT_START])
		trace(w, "znode %s %s", path, data ? data : "deleted");
}

static const char *config_json(struct world *w, const char *const *config, bool has_marker)
{
	const char *text = has_marker ? "\"" SETTING_BARRIER "\":\"1\"" : "";

	for (enum throttle_setting s = 0; s < THROTTLE_SETTINGS; s++)
		if (config[s])
			text = arena_printf(w->ar, "%s%s\"%s\":\"%s\"", text, *text ? "," : "",
				throttle_setting_name(s), config[s]);
	return arena_printf(w->ar, "{\"version\":1,\"config\":{%s}}", text);
}

void publish_controller(struct world *w)
{
	const char *data = arena_printf(
		w->ar, "{\"version\":1,\"brokerid\":%d,\"timestamp\":\"1\"}", w->controller);

	put(w, "/controller", w->controller ? data : NULL);
	put(w, "/controller_epoch", arena_printf(w->ar, "%d", w->controller_epoch));
}

void publish_broker(struct world *w, int32_t id)
{
	const char *live = "", *all = "";
	const char *data = arena_printf(
		w->ar, "{\"version\":2,\"endpoints\":[\"PLAINTEXT://kafka%d.example:9092\"]}", id);

	EACH_BROKER (w, other) {
		all = arena_printf(w->ar, "%s%d ", all, other);
		if (w->brokers[other].is_registered)
			live = arena_printf(w->ar, "%s%d ", live, other);
	}
	put(w, "/brokers/ids", live);
	put(w, arena_printf(w->ar, "/brokers/ids/%d", id),
		w->brokers[id].is_registered ? data : NULL);
	put(w, "/config/brokers", all);
	put(w, arena_printf(w->ar, "/config/brokers/%d", id),
		config_json(w, w->brokers[id].config, w->brokers[id].has_marker));
}

static const char *assignment_json(struct world *w, const struct sim_topic *tp)
{
	static const char *const fields[] = { "partitions", "adding_replicas",
		"removing_replicas" };
	struct strbuf out;

	strbuf_init(&out);
	strbuf_put(&out, "{\"version\":2");
	for (size_t f = 0; f < COUNT(fields); f++) {
		const char *comma = "";

		strbuf_printf(&out, ",\"%s\":{", fields[f]);
		EACH_PART (w, pt) {
			unsigned masks[] = { ~0U, pt->adding, pt->removing };
			struct replicas list = replicas_among(&pt->replicas, masks[f]);

			if (pt->topic != tp || !list.n)
				continue;
			strbuf_printf(&out, "%s\"%d\":[%s]", comma, pt->id,
				ids_text(list.v, list.n, w->ar));
			comma = ",";
		}
		strbuf_putc(&out, '}');
	}
	strbuf_putc(&out, '}');
	return strbuf_to_arena(&out, w->ar);
}

void publish_topic(struct world *w, const struct sim_topic *tp)
{
	const char *names = "", *markers = "";

	for (int t = 0; t < TOPICS; t++) {
		if (w->topics[t].n_parts)
			names = arena_printf(w->ar, "%s%s ", names, w->topics[t].name);
		if (w->topics[t].is_deleting)
			markers = arena_printf(w->ar, "%s%s ", markers, w->topics[t].name);
	}
	put(w, "/brokers/topics", names);
	put(w, arena_printf(w->ar, "/brokers/topics/%s", tp->name),
		tp->n_parts ? assignment_json(w, tp) : NULL);
	put(w, "/config/topics", names);
	put(w, arena_printf(w->ar, "/config/topics/%s", tp->name),
		tp->n_parts ? config_json(w, tp->config, false) : NULL);
	put(w, "/admin/delete_topics", markers);
}

void publish_state(struct world *w, const struct sim_part *pt)
{
	struct replicas isr = { 0 };
	const char *data;

	EACH_BROKER (w, id)
		if (pt->isr & BIT(id))
			isr.v[isr.n++] = id;
	data = arena_printf(w->ar,
		"{\"controller_epoch\":%d,\"leader\":%d,\"version\":1,\"leader_epoch\":%d,\"isr\":["
		"%s]}",
		w->controller_epoch, pt->leader ? pt->leader : BROKER_NONE, pt->epoch,
		ids_text(isr.v, isr.n, w->ar));
	put(w,
		arena_printf(
			w->ar, "/brokers/topics/%s/partitions/%d/state", pt->topic->name, pt->id),
		pt->replicas.n ? data : NULL);
}

void publish_cluster(struct world *w)
{
	put(w, "/cluster/id", "{\"version\":\"1\",\"id\":\"simulated\"}");
	put(w, "/admin/reassign_partitions", NULL);
	put(w, "/feature", NULL);
	put(w, "/migration", NULL);
	publish_controller(w);
	EACH_BROKER (w, id)
		publish_broker(w, id);
	for (int t = 0; t < TOPICS; t++)
		publish_topic(w, &w->topics[t]);
	EACH_PART (w, pt)
		publish_state(w, pt);
}
