/* SPDX-License-Identifier: Apache-2.0 */
/* Getters for topics and partitions that several lists share, and those that list replicas. */
#include "view/topics/partition_fields.h"

#include <string.h>

#include "view/text/disk_text.h"

struct value state_value(const struct item *it, enum topic_state state)
{
	if (state == TOPIC_UNKNOWN && item_is_batch(it))
		return value_unknown();
	return value_ranked(state, state_style(state), health_topic_word(state));
}

/* The cluster keeps its topics sorted by name. */
struct value topic_get_name(const struct item *it)
{
	return value_ranked((int64_t)it->at, CELL_NORMAL, it->tp->name);
}

struct value topic_get_source(const struct item *it)
{
	return value_text(topic_is_from_brokers(it->tp, it->pt) ? "brokers" : "zookeeper");
}

struct value partition_get_number(const struct item *it)
{
	return value_of(VALUE_NUMBER, it->pt->id);
}

struct value partition_get_under_since(const struct item *it)
{
	if (!(it->pt->flags & PT_KNOWN) || !(it->pt->flags & PT_UNDER))
		return value_none(it->pt->flags & PT_KNOWN);
	return value_since(it->pt->under_since);
}

static const struct disk_replica *replica_on(const struct item *it, int32_t broker)
{
	return cluster_disk_replica(it->cl, broker, it->tp->name, it->pt->id, false, NULL);
}

struct value partition_get_size(const struct item *it)
{
	const struct disk_replica *dr = it->pt->leader >= 0 ? replica_on(it, it->pt->leader) : NULL;
	int64_t most = -1;

	if (dr)
		return value_if(dr->size_bytes >= 0, VALUE_BYTES, dr->size_bytes);
	for (size_t i = 0; i < it->pt->n_replicas; i++) {
		dr = replica_on(it, it->pt->ids[i]);
		most = dr && dr->size_bytes > most ? dr->size_bytes : most;
	}
	return most < 0 ? value_unknown() : value_so_far(false, VALUE_BYTES, most);
}

const char *partition_replicas_text(const struct item *it)
{
	const char *separator = item_is_batch(it) ? "," : " ";
	const struct partition *pt = it->pt;
	SCOPED_STRBUF(sb);

	if (it->form == FORM_ORDER)
		return "";
	for (size_t i = 0; i < pt->n_replicas; i++) {
		if (i > 0)
			strbuf_put(&sb, separator);
		strbuf_put_number(&sb, pt->ids[i]);
		strbuf_put(&sb, health_replica_mark(health_replica(it->cl, pt, pt->ids[i])));
	}
	return strbuf_to_arena(&sb, it->ar);
}

struct value partition_get_isr(const struct item *it)
{
	const struct partition *pt = it->pt;
	SCOPED_STRBUF(sb);

	if (!(pt->flags & PT_KNOWN) || it->form == FORM_ORDER)
		return value_if(pt->flags & PT_KNOWN, VALUE_NUMBER, pt->n_isr);
	if (it->form == FORM_TABLE && pt->n_isr == 0)
		return value_text("none");
	if (item_is_batch(it))
		return value_ids(pt->isr, pt->n_isr);
	strbuf_put_numbers(&sb, pt->isr, pt->n_isr);
	strbuf_put(&sb, pt->n_isr ? "" : "-");
	return value_text(strbuf_to_arena(&sb, it->ar));
}

static void put_where(struct strbuf *sb, const struct item *it, int32_t id)
{
	const struct broker *br = cluster_broker_find(it->cl, id);
	const struct disks *ds = br ? br->disks : NULL;
	const char *topic = it->tp->name;
	const struct disk_replica *now = disks_replica(ds, topic, it->pt->id, false);
	const struct disk_replica *future = disks_replica(ds, topic, it->pt->id, true);
	int percent = disk_future_percent(now, future);

	strbuf_printf(sb, "%s%d:", sb->len ? " " : "", id);
	if (now)
		strbuf_put(sb, disk_dir_label(ds, now->dir, it->ar));
	else if (health_replica(it->cl, it->pt, id) == REPLICA_DIR_OFFLINE)
		strbuf_putc(sb, 'x');
	else
		strbuf_putc(sb, ds && disks_unread(ds) == 0 ? '-' : '?');
	if (future)
		strbuf_printf(sb, ">%s", disk_dir_label(ds, future->dir, it->ar));
	if (percent >= 0)
		strbuf_printf(sb, " %d%%", percent);
}

struct value partition_get_where(const struct item *it)
{
	SCOPED_STRBUF(sb);

	if (it->form == FORM_ORDER)
		return partition_get_number(it);
	for (size_t i = 0; i < it->pt->n_replicas; i++)
		put_where(&sb, it, it->pt->ids[i]);
	return value_text(strbuf_to_arena(&sb, it->ar));
}

/* A replica and its place on disk. */
struct replica_place {
	int32_t broker;
	const char *state;
	const struct disks *ds;        /* NULL if the broker's log dirs are unknown */
	const struct disk_replica *dr; /* NULL if no known log dir has the replica */
	const struct partition *pt;
};

/* The states "adding" and "removing" don't show whether the replica is in sync. */
static json_t *in_sync_json(const struct replica_place *place)
{
	if (!fact_is_known(&place->pt->state))
		return json_null();
	return json_boolean(ids_has(place->pt->isr, place->pt->n_isr, place->broker));
}

/* Appends to `list`, or without a list as "1:in-sync /data/d1 954 MiB" to `sb`. */
static void put_place(const struct replica_place *place, json_t *list, struct strbuf *sb)
{
	const struct disk_replica *dr = place->dr;
	const char *path = dr ? place->ds->dirs[dr->dir].path : NULL;
	int64_t size = dr ? dr->size_bytes : -1, lag = dr ? dr->lag : -1;
	bool is_future = dr && dr->is_future;

	if (list) {
		json_t *one = json_object();

		json_put(one, "broker", json_integer(place->broker));
		json_put(one, "state", json_text(place->state));
		json_put(one, "log_dir", json_text(path));
		json_put(one, "size_bytes", size >= 0 ? json_integer(size) : json_null());
		json_put(one, "offset_lag", lag >= 0 ? json_integer(lag) : json_null());
		json_put(one, "future", place->ds ? json_boolean(is_future) : json_null());
		json_put(one, "in_sync", in_sync_json(place));
		json_push(list, one);
		return;
	}
	strbuf_printf(sb, "%s%d:%s", sb->len ? ", " : "", place->broker,
		is_future ? "copy to" : place->state);
	if (path)
		strbuf_printf(sb, " %s", path);
	if (size >= 0)
		strbuf_printf(sb, " %s", UNITS_BYTES(size));
	if (lag >= 0 && is_future)
		strbuf_printf(sb, " lag %s", UNITS_COUNT(lag));
}

static void put_places(const struct item *it, int32_t id, json_t *list, struct strbuf *sb)
{
	const struct broker *br = cluster_broker_find(it->cl, id);
	const struct disks *ds = br ? broker_current_disks(it->cl, br) : NULL;
	struct replica_place place = { id, health_replica_word(health_replica(it->cl, it->pt, id)),
		ds, NULL, it->pt };
	const struct disk_replica *first = disks_replica(ds, it->tp->name, it->pt->id, false);

	if (!first) {
		put_place(&place, list, sb);
		first = disks_replica(ds, it->tp->name, it->pt->id, true);
	}
	for (place.dr = first; first && place.dr < ds->replicas + ds->n_replicas &&
		place.dr->topic == first->topic && place.dr->partition == first->partition;
		place.dr++)
		put_place(&place, list, sb);
}

struct value partition_get_replica_states(const struct item *it)
{
	json_t *list = it->form == FORM_DATA ? json_array() : NULL;
	const char *text;
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < it->pt->n_replicas; i++)
		put_places(it, it->pt->ids[i], list, &sb);
	text = strbuf_to_arena(&sb, it->ar);
	return list ? value_json(list) : value_text(text);
}

void partition_style(const struct item *it, struct row *row)
{
	if (fact_is_old(it->cl, &it->pt->state))
		row_set_old(row);
	else if (fact_is_provisional(it->cl, &it->pt->state))
		row->style = CELL_DIM;
}

bool partition_enter_topic(const struct view *view, const char *key, struct view_target *to)
{
	const char *dash = strrchr(key, '-');

	to->type = &partition_list;
	return dash && str_copyn(to->arg, sizeof(to->arg), key, (size_t)(dash - key)) &&
		str_copy(to->key, sizeof(to->key), dash + 1);
}
