/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The replicas in one log dir, and the fields of `kafops dirs --replicas`.
 * The view's argument is "3:/data/d2". A row's key is "orders-3" or "orders-3 future".
 * it->of is a struct disk_replica.
 */
#include <stdlib.h>
#include <string.h>

#include "core/cluster/types/ids.h"
#include "core/rates/full_dirs.h"
#include "dir_fillers.h"
#include "view/list/view_needs.h"
#include "view/polled/polled_text.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"
#include "view/topics/partition_fields.h"

#define MEMBER(name) .arg = offsetof(struct disk_replica, name)

struct opened_dir {
	int32_t broker;
	const char *path;
	/* The report that the rows are made from. Check the pointer before following it. */
	const struct disks *disks;
	mono_ms seen;
	const struct disk_dir *dir; /* in `disks`, or NULL */
	uint32_t n_orphans;
	uint32_t *replicas; /* the log dir's indexes in disks->replicas */
	size_t label_width;
	struct dir_fillers fillers;
};

static const struct disk_replica *replica(const struct item *it)
{
	return it->of;
}

static struct value get_path(const struct item *it)
{
	return value_text(it->br->disks->dirs[replica(it)->dir].path);
}

static struct value get_partition(const struct item *it)
{
	return value_of(VALUE_NUMBER, replica(it)->partition);
}

static struct value get_size(const struct item *it)
{
	return value_if(replica(it)->size_bytes >= 0, VALUE_BYTES, replica(it)->size_bytes);
}

static struct value get_rate(const struct item *it)
{
	return rate_bytes_value(it, rate_of_replica(it->br, replica(it)));
}

static struct value get_peak(const struct item *it)
{
	return replica_peak_value(it, replica(it));
}

static struct value is_idle(const struct item *it)
{
	struct rate rate = rate_of_replica(it->br, replica(it));

	return value_if(rate.per_s >= 0, VALUE_BOOL, rate.per_s <= 0);
}

static struct value is_unlisted(const struct item *it)
{
	return value_of(VALUE_BOOL,
		behaviour_of(it->cl)->hides_topics &&
			topic_is_unlisted(it->cl, replica(it)->topic));
}

static struct value get_role(const struct item *it)
{
	const struct disk_replica *dr = replica(it);
	const struct topic *tp = cluster_topic_find(it->cl, dr->topic);
	const struct partition *pt = topic_partition_find(tp, dr->partition);
	int32_t id = it->br->id;
	bool is_assigned = pt && ids_has(pt->ids, pt->n_replicas, id);

	if (dr->is_orphan)
		return value_ranked(0, CELL_WRONG, "orphan");
	if (dr->is_future)
		return value_ranked(1, CELL_BUSY, "future");
	if (pt && ids_has(partition_adding(pt), pt->n_adding, id))
		return value_ranked(2, CELL_BUSY, "adding");
	if (pt && ids_has(partition_removing(pt), pt->n_removing, id))
		return value_ranked(3, CELL_BUSY, "removing");
	if (is_assigned && (pt->flags & PT_KNOWN))
		return pt->leader == id ? value_ranked(4, CELL_NORMAL, "leader")
					: value_ranked(5, CELL_NORMAL, "follower");
	if (!is_assigned &&
		((tp && tp->deleting) || (!pt && strset_has(&it->cl->zk.markers, dr->topic))))
		return value_ranked(6, CELL_BUSY, "deleting");
	if (is_unlisted(it).n)
		return value_ranked(0, CELL_NORMAL, "not listed");
	return value_if(it->form == FORM_ORDER, VALUE_NUMBER, 7);
}

static size_t role_width(const struct item *it)
{
	return behaviour_of(it->cl)->hides_topics ? strlen("not listed") : 0;
}

static struct value is_deleting(const struct item *it)
{
	const struct topic *tp = cluster_topic_find(it->cl, replica(it)->topic);

	return tp && tp->deleting ? value_of(VALUE_BOOL, true) : get_role(it);
}

/* "to d2 63%" for a replica that moves, "from d1 63%" for its future replica. */
static struct value get_copy(const struct item *it)
{
	const struct disks *ds = it->br->disks;
	const struct disk_replica *dr = replica(it);
	const struct disk_replica *other =
		disks_replica(ds, dr->topic, dr->partition, !dr->is_future);
	int percent =
		dr->is_future ? disk_future_percent(other, dr) : disk_future_percent(dr, other);

	/* The source of a future replica is missing when its log dir is offline. */
	if (!other)
		return dr->is_future ? value_ranked(0, CELL_WRONG, "from ?") : value_none(true);
	return value_printf(it, !dr->is_future, CELL_BUSY, "%s %s%s", dr->is_future ? "from" : "to",
		disk_dir_label(ds, other->dir, it->ar),
		percent >= 0 ? item_printf(it, " %d%%", percent) : "");
}

static bool has_copies(const struct view *view)
{
	const struct opened_dir *opened = view->state;

	return disks_have_futures(opened->disks);
}

static size_t copy_width(const struct item *it)
{
	return ((const struct opened_dir *)it->view->state)->label_width + strlen("from  99%");
}

/* The offsets that a future replica has left to copy. It isn't a follower's lag. */
static struct value get_lag(const struct item *it)
{
	const struct disk_replica *dr = replica(it);
	bool has_lag = item_is_batch(it) ? dr->lag >= 0 : dr->is_future && dr->lag > 0;

	return has_lag ? value_of(VALUE_COUNT, dr->lag) : value_none(true);
}

/* `extra` points to a bool: the topic's assignment is known. */
static struct value is_orphan(const struct item *it)
{
	if (it->form == FORM_TABLE && is_unlisted(it).n)
		return value_text("not listed");
	return value_if(*(const bool *)it->extra, VALUE_BOOL, replica(it)->is_orphan);
}

/* Loading the partition of every replica would slow the list. */
static struct item with_partition(const struct item *it)
{
	struct item copy = *it;

	copy.pt = cluster_partition_find(it->cl, replica(it)->topic, replica(it)->partition);
	return copy;
}

static struct value get_leaders(const struct item *it)
{
	struct item loaded = with_partition(it);

	return condition_get_leaders(&loaded);
}

/* An orphan is on this broker too. */
static struct value get_brokers(const struct item *it)
{
	struct item loaded = with_partition(it);

	return loaded.pt && !replica(it)->is_orphan ? condition_get_replicas(&loaded)
						    : condition_get_broker(it);
}

static const struct field fields[] = {
	/* A report is sorted by topic and partition. */
	{ field_text, "TOPIC", "topic", FIELD_NAME, MEMBER(topic), .min = 8, .fit = 40, .max = 256,
		.json = "topic" },
	{ get_partition, "PART", "partition", FIELD_RIGHT, .min = 5, .json = "partition" },
	{ get_size, "SIZE", "bytes", FIELD_AMOUNT, .min = 8, .json = "size_bytes" },
	{ get_rate, "BYTES/S", "bytes_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 8, .need = 1,
		.has_data = view_has_rates, .json = "bytes_per_s" },
	{ get_peak, "GROWS TO", "peak", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 9, .need = 1,
		.has_data = view_has_rates },
	{ get_role, "ROLE", "role", .min = 8, .fit = 10, .width = role_width },
	{ get_copy, "COPY", "copy", FIELD_GROWS | FIELD_NEEDS_DATA, .min = 9, .fit = 16, .max = 60,
		.need = 1, .width = copy_width, .has_data = has_copies },
	{ get_lag, "LAG", "lag", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 11, .has_data = has_copies,
		.need = 2, .json = "offset_lag" },
	{ field_broker_id, .json = "broker" },
	{ get_path, .json = "log_dir" },
	{ field_bool, MEMBER(is_future), .json = "future" },
	{ is_orphan, .json = "orphan" },
	{ get_role, .word = "leader", "leads the partition" },
	{ get_role, .word = "follower", "follows" },
	{ get_role, .word = "adding", "is being added by a reassignment" },
	{ get_role, .word = "removing", "is being removed by a reassignment" },
	{ get_role, .word = "orphan", "is on disk, but in no assignment" },
	{ is_unlisted, .word = "not-listed", "is on disk, but the brokers don't list its topic" },
	{ get_role, .word = "future", "is being copied from another log dir of the broker" },
	{ is_deleting, .word = "deleting", "belongs to a topic that is queued for deletion" },
	{ is_idle, .word = "idle", "hasn't grown in the last samples" },
	LEADER_CONDITION(get_leaders),
	BROKER_CONDITION(get_brokers),
	SIZE_CONDITION(get_size),
	{ 0 },
};

/* Topics matter only to the filter and to the order by role. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct opened_dir *opened = view->state, before = *opened;
	const struct broker *br;
	char *end;

	opened->broker = (int32_t)strtol(view->arg, &end, 10);
	opened->path = end + (*end == ':');
	br = cluster_broker_find(view->cl, opened->broker);
	opened->disks = br ? br->disks : NULL;
	opened->seen = br ? br->disks_fact.seen : (mono_ms){ 0 };
	opened->dir = disks_dir(opened->disks, opened->path);
	opened->n_orphans = opened->dir ? opened->dir->n_orphans : 0;
	if (!ch || opened->disks != before.disks || opened->seen.ms != before.seen.ms ||
		opened->n_orphans != before.n_orphans || (view->reasons & CHG_GROUPS) ||
		view_conditions_changed(view, ch))
		return true;
	return ((ch->bits & CHG_TOPICS) || ch->n_topics > 0) &&
		(view->qu.n_words > 0 || view_is_sorted_by(view, "role"));
}

static size_t count(struct view *view)
{
	struct opened_dir *opened = view->state;
	const struct disks *ds = opened->disks;
	size_t n = 0, most;

	opened->fillers = (struct dir_fillers){ 0 };
	if (!opened->dir)
		return 0;
	opened->fillers =
		dir_fillers_of(view, cluster_broker_find(view->cl, opened->broker), opened->dir);
	most = (size_t)opened->dir->n_replicas + opened->dir->n_future;
	opened->replicas = arena_alloc(view->kept, (most + 1) * sizeof(*opened->replicas));
	opened->label_width = disks_label_columns(ds, view->kept);
	for (size_t i = 0; i < ds->n_replicas; i++)
		if (&ds->dirs[ds->replicas[i].dir] == opened->dir && n < most)
			opened->replicas[n++] = (uint32_t)i;
	return n;
}

static bool load(struct item *it)
{
	const struct opened_dir *opened = it->view->state;
	size_t at = opened->replicas[it->at];

	if (!it->br)
		it->br = cluster_broker_find(it->cl, opened->broker);
	if (!it->br || it->br->disks != opened->disks || at >= opened->disks->n_replicas)
		return false;
	it->of = &opened->disks->replicas[at];
	return true;
}

static const char *search_text(const struct item *it)
{
	return item_printf(it, "%s-%d", replica(it)->topic, replica(it)->partition);
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	if (replica(it)->is_future)
		return item_printf(it, "%s future", search_text(it));
	*partition = replica(it)->partition;
	return replica(it)->topic;
}

static enum verdict topic_word(const struct item *it, const struct query_word *word)
{
	const struct topic *tp = cluster_topic_find(it->cl, replica(it)->topic);
	const struct partition *pt = topic_partition_find(tp, replica(it)->partition);

	return pt ? query_word_replica(word, tp, pt, it->br->id) : VERDICT_UNDECIDED;
}

/* A future replica stands for the replica that it is copied from. */
static bool place(const struct item *it, struct row_place *out)
{
	const struct disks *ds = it->br->disks;
	const struct disk_replica *dr = replica(it);
	const struct partition *pt = with_partition(it).pt;

	*out = (struct row_place){ dr->topic, dr->partition, it->br->id, .size = get_size(it) };
	if (dr->is_future)
		dr = disks_replica(ds, dr->topic, dr->partition, false);
	out->dir = dr ? ds->dirs[dr->dir].path : NULL;
	return pt && ids_has(pt->ids, pt->n_replicas, it->br->id);
}

/* The topics that fill the disk, each with its fastest replica first. Then the largest replicas. */
static struct value order(const struct item *it)
{
	const struct dir_fillers *fillers = &((const struct opened_dir *)it->view->state)->fillers;
	const int64_t step = INT64_C(1) << 36;
	double per_s = rate_of_replica(it->br, replica(it)).per_s;

	if (per_s > 0)
		return value_of(VALUE_NUMBER,
			INT64_MIN + 1 +
				step * (int64_t)(dir_filler_rank(fillers, replica(it)->topic) + 1) -
				(per_s < (double)step ? (int64_t)per_s : step));
	return value_of(VALUE_NUMBER, replica(it)->size_bytes > 0 ? -replica(it)->size_bytes : 0);
}

static void style(const struct item *it, struct row *row)
{
	if (broker_disks_are_old(it->cl, it->br))
		row_set_old(row);
}

static void head_volume(struct view *view, const struct disk_dir *dir)
{
	enum { BAR_COLUMNS = 14 };
	int used = disk_dir_used(dir);

	if (used < 0)
		return;
	struct cell line = dir_meter(used, BAR_COLUMNS, view->page.text);

	cell_printf(&line, view->page.text, CELL_NORMAL, " %d%% full, %s of %s free", used / 10,
		UNITS_BYTES(disk_dir_space(dir).usable), UNITS_BYTES(disk_dir_space(dir).total));
	view_line_cell(view, line);
}

/* "1.8 TiB in 431 replicas, 2 future, 1 orphan" */
static void head_content(struct view *view, const struct broker *br, const struct disk_dir *dir)
{
	size_t unlisted = unlisted_last_seen(view->cl, br, dir->path);

	view_line(view, CELL_NORMAL, "%s", "");
	if (view->qu.n_words > 0)
		view_append(view, "%s of %s shown%s; ", view_shown(view),
			view_count(view, view->n_all), view_undecided(view));
	view_append(view, "%s in %s", UNITS_BYTES(dir->size_bytes),
		view_counted(view, dir->n_replicas, "replica"));
	if (dir->n_future > 0)
		view_append(view, ", %s future", view_count(view, dir->n_future));
	if (dir->n_orphans > 0)
		view_append(view, ", %s", view_counted(view, dir->n_orphans, "orphan"));
	if (unlisted > 0) {
		view_append(view, ", %s not listed", view_count(view, unlisted));
		view_legend(view, unlisted_legend);
	}
	head_volume(view, dir);
	dir_fillers_describe(view, &((const struct opened_dir *)view->state)->fillers, br, dir);
	if (dir_full_level(br, dir) != DIR_FINE && dir->n_replicas > 0)
		view_line(view, CELL_NORMAL, "To make room, select replicas and {reassign}.");
	view_explain_rates(view);
}

static void describe(struct view *view)
{
	const struct opened_dir *opened = view->state;
	int32_t id = opened->broker;
	const struct broker *br = cluster_broker_find(view->cl, id);
	const struct disk_dir *dir = opened->dir;
	const char *address = br ? broker_address_text(br, view->page.text) : NULL;
	const char *why = br ? broker_disks_why(view->cl, br, view->page.text) : NULL;

	view_title(view, "broker %d   %s", id, opened->path[0] ? opened->path : "log dirs unknown");
	if (dir || opened->path[0])
		view_title(view, "   %s", dir ? disk_dir_word(dir) : "doesn't exist");
	if (dir && dir->is_cordoned)
		view_title(view, ", cordoned");
	if (dir && dir->error && !disk_dir_is_offline(dir))
		view_title(view, " (Kafka error %d)", dir->error);
	if (address)
		view_title(view, "   %s", address);
	if (dir && dir->error)
		view_title_highlight(view, CELL_WRONG, disk_dir_word(dir));

	if (br && dir && !dir->error)
		head_content(view, br, dir);
	if (why && br->disks)
		view_line(view, CELL_DIM, "last known data, as of %s: %s",
			UNITS_MOMENT(br->disks_seen, view->now), why);
	else if (why)
		view_line(view, CELL_DIM, "%s", why);
	if (view->n_all > 0 && view_is_large(view))
		view_line(view, CELL_NORMAL, "%s", "");

	if (!br)
		view_empty(
			view, "Broker %d is not registered, and no topic has a replica on it.", id);
	else if (!br->disks && why)
		view_empty(view, "The log dirs of broker %d are unknown: %s.", id, why);
	else if (!dir)
		view_empty(view, "Broker %d has no such log dir.", id);
	else if (dir->error)
		view_empty(view, "Broker %d doesn't report the replicas of a log dir that %s.", id,
			disk_dir_is_offline(dir) ? "is offline" : "has an error");
	else if (view->n_all > 0)
		view_no_match(view, view->n_all, true, "replica");
	else
		view_empty(view, "This log dir has no replicas.");
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	strbuf_putn(out, key, strlen(key) - (str_ends(key, " future") ? strlen(" future") : 0));
}

/* How far a replica grows depends on its topic's config. */
static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	const struct opened_dir *dir = view->state;
	const struct table *tb = view_table(view);
	const char **topics = mem_array(shown.n + 1, sizeof(*topics));
	struct need need = { .facts = NEEDS_OF_SHOWN_TOPICS, .topics = topics };
	struct item it;

	for (size_t i = 0; i < shown.n; i++)
		if (view_item(view, tb->key(tb, shown.first + i), &it))
			topics[need.n_topics++] = ((const struct disk_replica *)it.of)->topic;
	need_add(needs, need);
	need_broker_sizes(needs, NEED_RATES, &dir->broker, 1);
	mem_free(&topics);
}

const struct view_type dir_replica_list = {
	.tab = "dirs",
	.where = IN_DIR,
	.state_size = sizeof(struct opened_dir),
	.describe_on = VIEW_ANY_CHANGE,
	.is_outdated = is_outdated,
	.describe = describe,
	.enter = partition_enter_topic,
	.copy = copy,
	.fields = fields,
	.count = count,
	.load = load,
	.key = key_of,
	.search_text = search_text,
	.topic_word = topic_word,
	.place = place,
	.unselectable = "A replica that is in no known assignment can't be selected.",
	.order = order,
	.order_text = "by growth, then size",
	.tie_text = "topic",
	.fits_shown = true,
	.style = style,
	.needs = add_needs,
};
