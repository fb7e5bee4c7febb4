/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The log dirs of all brokers, and the fields of `kafops dirs`. A row's key is "3:/data/d2".
 * A broker whose log dirs are unknown has one row, "3:", in which it->dir is NULL.
 */
#include <string.h>

#include "base/array.h"
#include "core/rates/full_dirs.h"
#include "dir_fillers.h"
#include "view/list/view.h"
#include "view/list/view_needs.h"
#include "view/polled/polled_text.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"

enum { BAR_COLUMNS = 10, SHORT_PATH = 14 /* leaves room for INCOMING at 80 columns */ };
enum { WIDE = 120 };

struct dir_totals {
	size_t *ends;                /* by broker: the index after its last row */
	size_t n_brokers, n_unknown; /* brokers */
	size_t n_dirs, n_offline, n_errors, n_cordoned, n_orphans, n_future;
	bool has_volumes; /* Kafka reports them since 3.3 */
};

/* A broker doesn't report the content of a log dir that has an error. */
static bool is_read(const struct item *it)
{
	return it->dir && it->dir->error == 0;
}

static struct value is_down(const struct item *it)
{
	return value_of(VALUE_BOOL, cluster_broker_alive(it->cl, it->br->id) == KNOW_ABSENT);
}

static struct value is_old(const struct item *it)
{
	return value_of(VALUE_BOOL, broker_disks_are_old(it->cl, it->br));
}

static struct value is_unknown(const struct item *it)
{
	return value_of(VALUE_BOOL, !it->dir);
}

static struct value has_error(const struct item *it)
{
	return value_if(it->dir, VALUE_BOOL, !is_read(it));
}

static struct value get_path(const struct item *it)
{
	return value_text(it->dir ? it->dir->path : NULL);
}

static struct value get_state(const struct item *it)
{
	if (!it->dir)
		return value_if(it->form == FORM_ORDER, VALUE_NUMBER, 3);
	if (disk_dir_is_offline(it->dir))
		return value_ranked(0, CELL_WRONG, "offline");
	if (it->dir->error)
		return value_ranked(1, CELL_WRONG, item_is_batch(it) ? "unknown" : "error");
	if (is_down(it).n)
		return value_ranked(2, CELL_WRONG, "down");
	/* For scripts, a cordoned log dir stays online. */
	if (it->dir->is_cordoned && it->form != FORM_DATA)
		return value_ranked(4, CELL_DEGRADED, "cordoned");
	return value_ranked(5, CELL_GOOD, "online");
}

static struct value is_online(const struct item *it)
{
	return value_if(it->dir, VALUE_BOOL, is_read(it) && !is_down(it).n);
}

static struct value is_cordoned(const struct item *it)
{
	return value_if(is_read(it), VALUE_BOOL, it->dir && it->dir->is_cordoned);
}

static struct value get_error(const struct item *it)
{
	if (disk_dir_is_offline(it->dir))
		return value_text("KAFKA_STORAGE_ERROR");
	return value_text(it->dir->error ? item_printf(it, "error %d", it->dir->error) : NULL);
}

static int used_of(const struct item *it)
{
	return it->dir ? disk_dir_used(it->dir) : -1;
}

/* "[#########-]  91%" */
static struct value get_used(const struct item *it)
{
	int used = used_of(it);

	if (used < 0)
		return value_unknown();
	if (it->form == FORM_ORDER)
		return value_of(VALUE_NUMBER, used);
	struct cell cell = dir_meter(used, BAR_COLUMNS, it->ar);

	cell_printf(
		&cell, it->ar, used >= DISK_FULL ? CELL_WRONG : CELL_NORMAL, " %3d%%", used / 10);
	return value_cell(it, used, cell);
}

static struct value is_full(const struct item *it)
{
	return value_if(used_of(it) >= 0, VALUE_BOOL, used_of(it) >= DISK_FULL);
}

static struct value get_size(const struct item *it)
{
	return is_read(it) ? value_of(VALUE_BYTES_SHORT, it->dir->size_bytes) : value_unknown();
}

static struct value volume_bytes(const struct item *it, int64_t bytes)
{
	return value_if(bytes >= 0 && (is_read(it) || item_is_batch(it)), VALUE_BYTES_SHORT, bytes);
}

/* Batch prints what the broker reports, and the screen also counts --log-dir-size. */
static struct disk_space space_of(const struct item *it)
{
	if (!it->dir)
		return (struct disk_space){ -1, -1 };
	return item_is_batch(it) || it->dir->given_bytes <= 0
		? (struct disk_space){ it->dir->total_bytes, it->dir->usable_bytes }
		: disk_dir_space(it->dir);
}

static struct value get_growth(const struct item *it)
{
	return rate_bytes_value(it,
		(struct rate){ is_read(it) && broker_has_rates(it->br) ? it->dir->growth_per_s : -1,
			false });
}

static struct value is_filling(const struct item *it)
{
	return value_if(it->dir && dir_until_full(it->br, it->dir, it->now) >= 0, VALUE_BOOL,
		it->dir && dir_is_filling(it->br, it->dir));
}

static struct value get_until_full(const struct item *it)
{
	dur_ms left = it->dir ? dir_until_full(it->br, it->dir, it->now) : -1;

	if (left < 0 || left == NEVER_MS)
		return value_none(left == NEVER_MS);
	if (it->form == FORM_DATA)
		return value_of(VALUE_NUMBER, left / 1000);
	if (!item_is_batch(it) && !is_within_horizon(left))
		return value_printf(it, left, CELL_DIM, ">%dd", HORIZON_DAYS);
	return value_ranked(
		left, is_filling(it).n ? CELL_DEGRADED : CELL_NORMAL, rate_time_text(left, it->ar));
}

static bool has_forecasts(const struct view *view)
{
	return view_has_rates(view) && ((const struct dir_totals *)view->state)->has_volumes;
}

static struct value get_free(const struct item *it)
{
	return volume_bytes(it, space_of(it).usable);
}

static struct value get_total(const struct item *it)
{
	return volume_bytes(it, space_of(it).total);
}

static bool has_volumes(const struct view *view)
{
	return ((const struct dir_totals *)view->state)->has_volumes;
}

static struct value get_replicas(const struct item *it)
{
	return is_read(it) ? value_of(VALUE_COUNT, it->dir->n_replicas) : value_unknown();
}

static struct value get_future(const struct item *it)
{
	return is_read(it) ? value_of(VALUE_COUNT, it->dir->n_future) : value_unknown();
}

static bool has_futures(const struct view *view)
{
	return ((const struct dir_totals *)view->state)->n_future > 0;
}

/* "63% orders-3 +2": the copy from another log dir that is furthest along, and how many follow. */
static struct value get_incoming(const struct item *it)
{
	const struct disks *ds = it->br->disks;
	const struct disk_replica *first = NULL;
	int most = -1;

	for (size_t i = 0; is_read(it) && it->dir->n_future > 0 && i < ds->n_replicas; i++) {
		const struct disk_replica *dr = &ds->replicas[i];

		if (!dr->is_future || &ds->dirs[dr->dir] != it->dir)
			continue;
		int done =
			disk_future_percent(disks_replica(ds, dr->topic, dr->partition, false), dr);

		if (!first || done > most) {
			first = dr;
			most = done;
		}
	}
	if (!first)
		return value_none(is_read(it));
	return value_printf(it, most, CELL_BUSY, "%s%% %s-%d%s",
		most < 0 ? "?" : item_number(it, most), first->topic, first->partition,
		it->dir->n_future > 1 ? item_printf(it, " +%u", it->dir->n_future - 1) : "");
}

static size_t unlisted_in(const struct item *it)
{
	return it->view && it->dir ? unlisted_last_seen(it->cl, it->br, it->dir->path) : 0;
}

static struct value get_unlisted(const struct item *it)
{
	return value_if(is_read(it), VALUE_COUNT, (int64_t)unlisted_in(it));
}

/* In batch, `extra` points to a bool: the assignments of all topics in the log dir are known. */
static struct value get_orphans(const struct item *it)
{
	if (!is_read(it) || (it->extra && !*(const bool *)it->extra) ||
		!cluster_shows_moves(it->cl))
		return value_unknown();
	return value_styled(
		CELL_WRONG, value_so_far(unlisted_in(it) == 0, VALUE_COUNT, it->dir->n_orphans));
}

static struct value get_as_of(const struct item *it)
{
	return it->dir ? value_of(VALUE_TIME, it->br->disks_seen.ms) : value_none(true);
}

static struct value get_host(const struct item *it)
{
	const char *address = broker_address_text(it->br, it->ar);

	return value_text(!address && it->br->link.address[0] ? it->br->link.address : address);
}

static struct value get_why(const struct item *it)
{
	const char *why = broker_disks_why(it->cl, it->br, it->ar);

	/* The page of a log dir has the address. */
	if (str_same(why, it->br->link.error) && str_same(get_host(it).text, it->br->link.address))
		why = it->br->link.error + it->br->link.reason_at;
	/* The head has a refusal once. */
	if (why && str_same(why, poll_refusal(it->cl, POLL_DISKS)))
		why = it->dir
			? item_printf(it, "as of %s", UNITS_MOMENT(it->br->disks_seen, it->now))
			: NULL;
	else if (why && is_old(it).n)
		why = item_printf(
			it, "%s; as of %s", why, UNITS_MOMENT(it->br->disks_seen, it->now));
	else if (!why && it->dir && it->dir->error && !disk_dir_is_offline(it->dir))
		why = item_printf(it, "Kafka error %d", it->dir->error);
	else if (!why && unlisted_in(it) > 0)
		why = item_printf(it, "%zu not listed", unlisted_in(it));
	return why ? value_text(why) : value_ranked(RANK_LAST, CELL_NORMAL, "");
}

static const struct field fields[] = {
	{ field_broker_id, "BROKER", "broker", FIELD_RIGHT, .min = 6, .fit = 11, .json = "broker" },
	{ get_path, "DIR", "dir", FIELD_NAME | FIELD_BY_TEXT, .min = 8, .fit = 24, .max = 200,
		.json = "log_dir" },
	{ get_state, "STATE", "state", .min = 8, .json = "state" },
	{ get_used, "USED", "used", FIELD_BIG_FIRST | FIELD_NEEDS_DATA, .min = 17, .need = 2,
		.has_data = has_volumes },
	{ get_size, "SIZE", "bytes", FIELD_AMOUNT, .min = 6, .json = "size_bytes" },
	{ get_free, "FREE", "free", FIELD_RIGHT | FIELD_NEEDS_DATA, .min = 6, .need = 3,
		.has_data = has_volumes, .json = "usable_bytes" },
	{ get_growth, "GROWTH/S", "growth_bytes_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 8,
		.need = 3, .has_data = view_has_rates, .json = "growth_bytes_per_s" },
	{ get_until_full, "FULL IN", "seconds_until_full", FIELD_RIGHT | FIELD_NEEDS_DATA, .min = 7,
		.need = 2, .has_data = has_forecasts, .json = "seconds_until_full" },
	{ get_replicas, "REPL", "replicas", FIELD_AMOUNT, .min = 4, .fit = 16, .need = 4,
		.json = "replicas" },
	{ get_future, "FUTURE", "future", FIELD_AMOUNT, .min = 6, .need = 5,
		.json = "future_replicas" },
	{ get_orphans, "ORPH", "orphans", FIELD_AMOUNT, .min = 4, .need = 6, .json = "orphans" },
	{ get_total, "TOTAL", "total", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 6, .need = 7,
		.has_data = has_volumes, .json = "total_bytes" },
	/* For :sort and exported files. The page of a log dir has these two. */
	{ get_as_of, "AS OF", "told", .min = 10, .need = NEED_NEVER },
	{ get_host, "HOST", "host", FIELD_NAME | FIELD_BY_TEXT, .min = 9, .need = NEED_NEVER },
	{ get_why, "WHY", "why", FIELD_GROWS | FIELD_BY_TEXT | FIELD_IF_ANY | FIELD_NEEDS_DATA,
		.min = 20, .fit = 56, .max = 240, .need = 1 },
	{ get_incoming, "INCOMING", "incoming", FIELD_GROWS | FIELD_NEEDS_DATA, .min = 15,
		.max = 60, .need = 3, .has_data = has_futures },
	{ get_error, .json = "error" },
	{ is_cordoned, .json = "cordoned" },
	{ has_error, .word = "offline", "is offline, or has another error" },
	{ is_online, .word = "online", "is in use" },
	{ is_down, .word = "down", "is on a broker that is down" },
	{ is_old, .word = "old", "shows last known data: the broker doesn't answer" },
	{ is_unknown, .word = "unknown", "is unknown: the broker hasn't reported its log dirs" },
	{ is_full, .word = "full", "uses 90 % of its volume or more" },
	{ is_filling, .word = "filling", "will be full within a day, at the present rates" },
	{ get_future, .word = "future", "has replicas being copied into it" },
	{ get_orphans, .word = "orphans", "has replicas on disk that no assignment lists" },
	{ get_unlisted, .word = "not-listed",
		"has replicas of topics that the brokers don't list" },
	BROKER_CONDITION(condition_get_broker),
	SIZE_CONDITION(get_size),
	{ 0 },
};

static size_t count(struct view *view)
{
	const struct cluster *cl = view->cl;
	struct dir_totals *all = view->state;

	*all = (struct dir_totals){ .n_brokers = cl->n_brokers };
	all->ends = arena_alloc(view->kept, (cl->n_brokers + 1) * sizeof(*all->ends));
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct disks *ds = cl->brokers[i]->disks;

		all->n_unknown += !ds;
		for (size_t j = 0; ds && j < ds->n_dirs; j++) {
			all->n_dirs++;
			all->n_errors += ds->dirs[j].error != 0;
			all->n_offline += disk_dir_is_offline(&ds->dirs[j]);
			all->n_cordoned += ds->dirs[j].is_cordoned;
			all->n_future += ds->dirs[j].n_future;
			all->n_orphans += ds->dirs[j].n_orphans;
			all->has_volumes |= disk_dir_space(&ds->dirs[j]).total > 0;
		}
		all->ends[i] = all->n_dirs + all->n_unknown;
	}
	return all->n_dirs + all->n_unknown;
}

static bool load(struct item *it)
{
	const struct dir_totals *all = it->view->state;
	size_t broker = lower_bound(i, all->n_brokers, all->ends[i] <= it->at);
	size_t dir = it->at - (broker > 0 ? all->ends[broker - 1] : 0);

	if (broker >= it->cl->n_brokers)
		return false;
	it->br = it->cl->brokers[broker];
	it->dir = it->br->disks && dir < it->br->disks->n_dirs ? &it->br->disks->dirs[dir] : NULL;
	return true;
}

/* Without printf, because a cluster can have thousands of log dirs. */
static const char *key_of(const struct item *it, int32_t *partition)
{
	const char *id = item_number(it, it->br->id), *path = it->dir ? it->dir->path : "";
	size_t n_id = strlen(id), n_path = strlen(path);
	char *key = arena_alloc(it->ar, n_id + n_path + 2);

	memcpy(key, id, n_id + 1);
	key[n_id] = ':';
	memcpy(key + n_id + 1, path, n_path + 1);
	return key;
}

static const char *search_text(const struct item *it)
{
	const char *host = get_host(it).text, *state = get_state(it).text;

	return item_printf(it, "%d:%s %s %s", it->br->id, it->dir ? it->dir->path : "?",
		state ? state : "?", host ? host : "?");
}

/* Log dirs with an error, then by alarm. Within a level, those that fill, then the fullest. */
static struct value order(const struct item *it)
{
	if (!it->dir)
		return value_unknown();
	if (it->dir->error)
		return get_state(it);
	dur_ms left = dir_until_full(it->br, it->dir, it->now);
	int64_t first = 3 * HORIZON_MS * (DIR_CRITICAL - dir_full_level(it->br, it->dir));

	if (is_within_horizon(left))
		return value_of(VALUE_NUMBER, first + 2 + left);
	return value_of(VALUE_NUMBER, first + 2 * HORIZON_MS - used_of(it));
}

static void style(const struct item *it, struct row *row)
{
	if (is_old(it).n)
		row_set_old(row);
}

static void title_old(struct view *view)
{
	struct ids old = { NULL, 0 };
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (broker_disks_are_old(view->cl, view->cl->brokers[i]))
			ids_push(&old, view->cl->brokers[i]->id);
	if (old.n == 0)
		return;
	brokers_put(&sb, &old);
	view_title(view, "; %s: last known data", sb.s);
	ids_fini(&old);
}

static void describe(struct view *view)
{
	const struct dir_totals *all = view->state;
	const char *dirs = view_counted(view, all->n_dirs, "log dir");
	struct column *path = view_column_at(view, view_column(&dir_list, "dir"));
	int why = view_column(&dir_list, "why");
	size_t n_unlisted = unlisted_total(view->cl);

	/* The numbers of known log dirs matter more. Enter shows the whole reason. */
	if (all->n_dirs > 0 && view->page.width < WIDE)
		view_column_at(view, why)->min = fields[why].min;
	if (all->n_future > 0 && path->min > SHORT_PATH)
		path->min = SHORT_PATH;
	if (view->qu.n_words > 0)
		view_title(view, "%s shown; ", view_shown(view));
	view_title(view, "%s, %s, %s offline", view_counted(view, all->n_brokers, "broker"), dirs,
		view_count(view, all->n_offline));
	if (all->n_errors > all->n_offline)
		view_title(view, ", %s with an error",
			view_count(view, all->n_errors - all->n_offline));
	if (all->n_cordoned > 0)
		view_title(view, ", %s cordoned", view_count(view, all->n_cordoned));
	if (all->n_unknown > 0)
		view_title(view, "; %s unknown", view_counted(view, all->n_unknown, "broker"));
	title_old(view);
	if (all->n_orphans > 0)
		view_title(view, "; %s", view_counted(view, all->n_orphans, "orphan"));
	if (n_unlisted > 0) {
		view_title(view, "; %s not listed", view_counted(view, n_unlisted, "replica"));
		view_legend(view, unlisted_legend);
	}
	view_explain_rates(view);
	polled_explain(view, POLL_DISKS, "Log dirs");
	if (all->n_errors > 0)
		view_title_highlight(view, CELL_WRONG, all->n_offline > 0 ? "offline" : "error");

	if (view->n_all > 0)
		view_no_match(view, all->n_dirs, true, "log dir");
	else if (all->n_brokers > 0)
		view_empty(view, "The brokers report no log dirs.");
	else if (cluster_brokers_are_known(view->cl))
		view_empty(view, "No broker is registered, so there is none to ask for log dirs.");
	else
		view_empty(
			view, "Log dirs are unknown: the list of brokers has not been read yet.");
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	const struct table *tb = view_table(view);
	int32_t *brokers = mem_array(shown.n + 1, sizeof(*brokers));
	size_t n = 0;
	struct item it;

	for (size_t i = 0; i < shown.n; i++)
		if (view_item(view, tb->key(tb, shown.first + i), &it))
			brokers[n++] = it.br->id;
	need_broker_sizes(needs, NEED_RATES, brokers, n);
	mem_free(&brokers);
	if (view->qu.sort_col > 0 || view->qu.n_words > 0) /* any log dir may come into view */
		need_add(needs, (struct need){ .asks = ASK_DISKS });
}

const struct view_type dir_list = {
	.name = "dirs",
	.tab = "dirs",
	.where = IN_DIRS,
	.has_details = true,
	.state_size = sizeof(struct dir_totals),
	.rebuild_on = CHG_BROKERS | CHG_DISKS | CHG_LINKS | CHG_CLUSTER | CHG_CONN | CHG_TOPICS |
		CHG_GROUPS,
	.describe = describe,
	.opens = &dir_replica_list,
	.fields = fields,
	.count = count,
	.load = load,
	.key = key_of,
	.search_text = search_text,
	.order = order,
	.order_text = "by time left, then use",
	.tie_text = "broker",
	.style = style,
	.needs = add_needs,
};
