/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The list of brokers, and the fields of `kafops brokers`. A row's key is the broker's id.
 * A KRaft controller that is no broker has a row too, with its struct voter in it->of.
 */
#include <string.h>

#include "broker_traffic.h"
#include "core/cluster/releases.h"
#include "version_lines.h"
#include "view/list/rate_fields.h"
#include "view/list/view.h"
#include "view/list/view_needs.h"
#include "view/polled/polled_text.h"
#include "view/polled/quorum_text.h"
#include "view/text/broker_facts.h"
#include "view/text/disk_text.h"
#include "view/text/version_text.h"

static enum know alive(const struct item *it)
{
	if (it->of)
		return voter_is_lost(it->of) ? KNOW_ABSENT : KNOW_PRESENT;
	return cluster_broker_alive(it->cl, it->br->id);
}

/* The screen keeps the last registration of a broker that is down. Batch needs a current one. */
static bool has_info(const struct item *it)
{
	return it->br->has_info &&
		(!item_is_batch(it) || it->br->registration == REGISTRATION_FENCED ||
			(it->br->up && it->br->reg.know == KNOW_PRESENT));
}

static struct value get_address(const struct item *it)
{
	if (it->of)
		return value_ranked(0, CELL_DIM, "controller only");
	return value_ranked(0, broker_is_unreadable(it->br) ? CELL_WRONG : CELL_NORMAL,
		broker_address_text(it->br, it->ar));
}

static struct value get_host(const struct item *it)
{
	const struct endpoint *ep = has_info(it) ? broker_main_endpoint(&it->br->info) : NULL;

	return value_text(ep ? ep->host : NULL);
}

static struct value get_port(const struct item *it)
{
	const struct endpoint *ep = has_info(it) ? broker_main_endpoint(&it->br->info) : NULL;

	return ep ? value_of(VALUE_NUMBER, ep->port) : value_unknown();
}

static struct value get_state(const struct item *it)
{
	if (alive(it) == KNOW_ABSENT)
		return value_ranked(0, CELL_WRONG, "down");
	if (!item_is_batch(it) && brokers_are_all_lost(it->cl))
		return value_ranked(1, CELL_NORMAL, NULL);
	return value_ranked(1, CELL_GOOD, alive(it) == KNOW_PRESENT ? "up" : NULL);
}

static struct value get_order(const struct item *it)
{
	return value_of(VALUE_NUMBER, it->of ? 2 : alive(it) != KNOW_ABSENT);
}

static struct value is_controller(const struct item *it)
{
	const struct fact *fact = &it->cl->controller_fact;

	return value_if(item_is_batch(it) ? fact_is_known(fact) : fact->know != KNOW_UNKNOWN,
		VALUE_BOOL, broker_is_controller(it->cl, it->br));
}

static struct value get_controller_sign(const struct item *it)
{
	bool is = broker_is_controller(it->cl, it->br);

	return value_ranked(!is, CELL_NORMAL, is ? "ctrl" : "");
}

static struct value get_since(const struct item *it)
{
	if (alive(it) == KNOW_UNKNOWN && it->form == FORM_SCREEN)
		return value_unknown();
	return value_since(broker_since(it->cl, it->br));
}

static struct value get_leaders(const struct item *it)
{
	return value_so_far(cluster_counts_are_whole(it->cl), VALUE_COUNT, it->br->leaders);
}

static struct value show_leaders(const struct item *it)
{
	if (it->form == FORM_SCREEN && broker_awaits_election(it->cl, it->br))
		return value_ranked(0, CELL_DEGRADED, "0");
	return get_leaders(it);
}

static struct value get_replicas(const struct item *it)
{
	return value_so_far(cluster_assignments_are_whole(it->cl), VALUE_COUNT, it->br->replicas);
}

static struct value get_under(const struct item *it)
{
	return value_so_far(cluster_counts_are_whole(it->cl), VALUE_COUNT, it->br->under_followers);
}

/* Room for all replicas and a "?", so that a change of state moves no column. */
static size_t count_width(const struct item *it)
{
	return table_count_columns(it->br->replicas) + 1u;
}

/* The screen shows the last report while the broker is up. Batch output needs a current one. */
static const struct disks *disks_of(const struct item *it)
{
	if (item_is_batch(it))
		return broker_current_disks(it->cl, it->br);
	return alive(it) == KNOW_ABSENT ? NULL : it->br->disks;
}

static struct value reported(const struct item *it, struct value value)
{
	return broker_disks_are_old(it->cl, it->br) ? value_styled(CELL_OLD, value) : value;
}

/* A broker doesn't report the replicas in a log dir that has an error. */
static struct value get_size(const struct item *it)
{
	const struct disks *ds = disks_of(it);

	if (!ds)
		return value_unknown();
	if (!item_is_batch(it))
		return reported(it, value_of(VALUE_BYTES, disks_size(ds)));
	if (disks_unread(ds) == ds->n_dirs)
		return value_if(ds->n_dirs == 0, VALUE_BYTES, 0);
	return value_size(it, disks_unread(ds) == 0, disks_size(ds));
}

/* "3", or "2/3" if one is offline. Brokers with offline log dirs sort first. */
static struct value get_dirs(const struct item *it)
{
	const struct disks *ds = disks_of(it);
	int64_t n, offline;

	if (!ds)
		return value_unknown();
	n = (int64_t)ds->n_dirs;
	offline = (int64_t)disks_offline(ds);
	if (offline == 0 || item_is_batch(it))
		return reported(it, value_of(VALUE_COUNT, n));
	return reported(it,
		value_printf(it, n - offline * (DISK_DIRS_MAX + 1), CELL_WRONG, "%d/%d",
			(int)(n - offline), (int)n));
}

static struct value get_offline_dirs(const struct item *it)
{
	const struct disks *ds = item_is_batch(it) ? disks_of(it) : it->br->disks;

	return ds ? value_of(VALUE_COUNT, (int64_t)disks_offline(ds)) : value_unknown();
}

static struct value get_led(const struct item *it)
{
	if (it->form == FORM_SCREEN && broker_is_hot(it->cl, it->br))
		return value_styled(CELL_DEGRADED, rate_get_led(it));
	return rate_get_led(it);
}

static struct value get_rack(const struct item *it)
{
	return has_info(it) && it->br->info.rack ? value_text(it->br->info.rack)
						 : value_none(has_info(it));
}

/* The screen keeps the last version of a broker that is down. Batch needs a current one. */
static struct value get_version(const struct item *it)
{
	struct release release = broker_release(it->cl, it->br);
	const char *text = broker_version_text(it->cl, it->br, it->ar);

	if (broker_release_is_current(it->br))
		return value_ranked(release.version, CELL_NORMAL, text);
	if (item_is_batch(it))
		return value_unknown();
	return value_ranked(release.version, CELL_OLD, text);
}

static bool has_versions(const struct view *view)
{
	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (broker_release(view->cl, view->cl->brokers[i]).version > 0)
			return true;
	return view->cl->is_other_server;
}

static struct value get_listeners(const struct item *it)
{
	json_t *list;

	if (!has_info(it) || !broker_listeners_are_known(it->cl, it->br))
		return value_unknown();
	if (!item_is_batch(it))
		return value_text(broker_listeners_text(it->br, it->ar));
	list = json_array();
	for (size_t i = 0; i < it->br->info.n_endpoints; i++) {
		const struct endpoint *ep = &it->br->info.endpoints[i];
		json_t *one = json_object();

		json_put(one, "listener", json_text(ep->listener));
		json_put(one, "protocol", json_text(ep->protocol));
		json_put(one, "host", json_text(ep->host));
		json_put(one, "port", json_integer(ep->port));
		json_push(list, one);
	}
	return value_json(list);
}

static bool has_listeners(const struct view *view)
{
	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (broker_listeners_are_known(view->cl, view->cl->brokers[i]))
			return true;
	return false;
}

static struct value get_overrides(const struct item *it)
{
	return value_if(
		fact_is_known(&it->br->config_fact), VALUE_COUNT, (int64_t)it->br->config.n);
}

static bool has_overrides(const struct view *view)
{
	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (fact_is_known(&view->cl->brokers[i]->config_fact))
			return true;
	return false;
}

static struct value get_epoch(const struct item *it)
{
	return value_if(it->br->identity.czxid != 0, VALUE_NUMBER, it->br->identity.czxid);
}

static struct value get_if_leading(const struct item *it)
{
	struct value value = condition_one_broker(it, it->br->leaders ? it->br->id : BROKER_NONE);

	value.is_bound = value.n == 0 && !cluster_counts_are_whole(it->cl);
	return value;
}

static const struct field fields[] = {
	{ field_broker_id, "BROKER", "broker", FIELD_RIGHT | FIELD_SEARCH, .min = 6, .fit = 11,
		.json = "broker" },
	{ get_address, "ADDRESS", "address", FIELD_SEARCH | FIELD_NAME | FIELD_BY_TEXT, .min = 10,
		.fit = 15, .max = 270 },
	{ get_state, "STATE", "state", .min = 5, .json = "state" },
	{ get_controller_sign, "CTRL", "controller", .min = 4, .need = 7 },
	{ get_since, "SINCE", "since", .min = 11, .need = 8, .json = "since" },
	{ show_leaders, "LEADERS", "leaders", FIELD_AMOUNT, .min = 7, .fit = 16, .need = 4,
		.width = count_width, .json = "leaders" },
	{ get_replicas, "REPLICAS", "replicas", FIELD_AMOUNT, .min = 8, .fit = 16, .need = 1,
		.width = count_width, .json = "replicas" },
	{ get_under, "UNDER", "under_replicated_followers", FIELD_AMOUNT, .min = 5, .fit = 16,
		.need = 3, .width = count_width, .json = "under_replicated_followers" },
	{ get_size, "SIZE", "bytes", FIELD_AMOUNT, .min = 7, .need = 6, .has_data = view_has_disks,
		.json = "size_bytes" },
	{ get_led, "IN/S", "bytes_in_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 7, .need = 3,
		.has_data = view_has_rates, .json = "bytes_in_per_s" },
	{ rate_get_written, "WRITTEN/S", "bytes_written_per_s", FIELD_AMOUNT | FIELD_NEEDS_DATA,
		.min = 9, .need = 8, .has_data = view_has_rates, .json = "bytes_written_per_s" },
	{ get_dirs, "DIRS", "dirs", FIELD_RIGHT, .min = 5, .need = 5, .has_data = view_has_disks,
		.json = "log_dirs" },
	{ get_rack, "RACK", "rack", FIELD_NEEDS_DATA | FIELD_SEARCH | FIELD_BY_TEXT | FIELD_IF_ANY,
		.min = 4, .fit = 20, .need = 2, .json = "rack" },
	{ get_version, "VERSION", "version", FIELD_NEEDS_DATA, .min = 7, .fit = 16, .need = 8,
		.has_data = has_versions, .json = "version" },
	{ get_listeners, "LISTENERS", "listeners", FIELD_NEEDS_DATA | FIELD_GROWS | FIELD_BY_TEXT,
		.min = 9, .fit = 40, .max = 240, .need = 9, .has_data = has_listeners,
		.json = "endpoints" },
	{ get_overrides, "OVERR", "overrides", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 5,
		.need = 10, .has_data = has_overrides },
	{ get_epoch, "EPOCH", "czxid", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 14, .need = 11,
		.has_data = view_has_registrations },
	{ get_host, .json = "host" },
	{ get_port, .json = "port" },
	{ get_state, .word = "up", "is registered, and not fenced" },
	{ get_state, .word = "down", "is not registered, or is fenced" },
	{ is_controller, .json = "controller", .word = "controller", "is the controller" },
	{ get_leaders, .word = "leader", "leads partitions" },
	{ get_under, .word = "under", "has replicas out of sync" },
	{ get_offline_dirs, .json = "log_dirs_offline", .word = "offline",
		"has an offline log dir" },
	{ get_overrides, .word = "overrides", "has dynamic config overrides" },
	LEADER_CONDITION(get_if_leading),
	BROKER_CONDITION(condition_get_broker),
	SIZE_CONDITION(get_size),
	{ 0 },
};

static bool load_controller(struct item *it, size_t at)
{
	const struct kraft_facts *kraft = &it->cl->kraft;

	for (size_t i = 0; kraft->quorum_fact.know == KNOW_PRESENT && i < kraft->quorum.n_voters;
		i++) {
		const struct voter *voter = &kraft->quorum.voters[i];

		if (cluster_broker_find(it->cl, voter->id) || at-- > 0)
			continue;
		struct broker *empty = arena_alloc(it->ar, sizeof(*empty));

		empty->id = voter->id;
		it->br = empty;
		it->of = voter;
		return true;
	}
	return false;
}

static bool load(struct item *it)
{
	if (it->at >= it->cl->n_brokers)
		return load_controller(it, it->at - it->cl->n_brokers);
	it->br = it->cl->brokers[it->at];
	it->of = NULL;
	return true;
}

/* A controller has no replicas to list. */
static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	struct item it;

	return view_target_set(
		to, view_item(view, key, &it) && it.of ? &whatif_list : &broker_replica_list, key);
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return item_number(it, it->br->id);
}

static void style(const struct item *it, struct row *row)
{
	for (int i = view_column(&broker_list, "since"); it->of && fields[i].title; i++)
		row->cells[i] = cell_of(CELL_NORMAL, "");
	if (fact_is_old(it->cl, &it->br->reg))
		row_set_old(row);
}

static void describe_hot(struct view *view)
{
	struct cell line = cell_of(CELL_DEGRADED, "Hot:");
	struct ids hot = { 0 };
	SCOPED_STRBUF(names);

	for (size_t i = 0; i < view->cl->n_brokers; i++)
		if (broker_is_hot(view->cl, view->cl->brokers[i]))
			ids_push(&hot, view->cl->brokers[i]->id);
	if (hot.n == 0)
		return;
	brokers_put(&names, &hot);
	cell_printf(&line, view->page.text, CELL_NORMAL, " %s. %s why.", names.s,
		hot.n == 1 ? "Its page says" : "Their pages say");
	view_line_cell(view, line);
	ids_fini(&hot);
}

static void describe_without_leaders(struct view *view)
{
	SCOPED_STRBUF(text);

	if (!brokers_put_without_leaders(&text, view->cl))
		return;
	text.s[0] = 'B';
	view_line(view, CELL_NORMAL, "%s. {Elect-broker on its row} for an election.", text.s);
}

static void describe_cluster(struct view *view)
{
	const struct cluster *cl = view->cl;
	struct arena *ar = view->page.text;
	const char *address = view->world->address;
	struct cell line = { 0 };

	cell_printf(&line, ar, CELL_DIM, "Cluster %s", cl->cluster_id ? cl->cluster_id : "?");
	if (cluster_controller_epoch(cl) >= 0)
		cell_printf(
			&line, ar, CELL_DIM, ", controller epoch %d", cluster_controller_epoch(cl));
	if (address &&
		(int)(strlen(line.text) + strlen(", via ") + strlen(address)) >= view->page.width) {
		view->foot[view->n_foot++] = line;
		line = cell_of(CELL_DIM, arena_printf(ar, "via %s", address));
	} else if (address) {
		cell_printf(&line, ar, CELL_DIM, ", via %s", address);
	}
	view->foot[view->n_foot++] = line;
}

static void describe(struct view *view)
{
	const struct cluster *cl = view->cl;
	size_t up = cluster_brokers_up(cl);

	view_explain_rates(view);
	if (view->qu.n_words > 0)
		view_title(view, "%s of ", view_shown(view));
	view_title(view, "%s",
		view->n_all > cl->n_brokers ? view_counted(view, cl->n_brokers, "broker")
					    : view_all(view));
	if (cluster_brokers_are_known(cl)) {
		view_title(view, ": %zu up, %zu down", up, cl->n_brokers - up);
		if (up < cl->n_brokers)
			view_title_highlight(view, CELL_WRONG, "down");
	}
	if (cl->controller_fact.know == KNOW_PRESENT) {
		view_title(view, "; controller %d", cl->controller.broker);
		if (cl->zk.controller_since.ms)
			view_title(view, " for %s",
				UNITS_DUR(view->now.ms - cl->zk.controller_since.ms));
	} else if (cl->controller_fact.know == KNOW_ABSENT) {
		view_title(view, "; no controller");
		view_title_highlight(view, CELL_WRONG, "no controller");
	} else if (cl->controller_fact.know == KNOW_UNREADABLE) {
		view_title(view, "; controller unreadable: %s", why_text(cl->controller_why));
	}
	describe_cluster(view);
	versions_describe(view);
	quorum_describe(view);
	describe_hot(view);
	describe_without_leaders(view);
	polled_explain(view, POLL_DISKS, "Sizes and log dirs");
	if (view->n_head > 0 && view_is_large(view))
		view_line(view, CELL_NORMAL, "%s", "");

	if (cl->broker_ids_fact.know == KNOW_UNREADABLE)
		view_empty(view, "/brokers/ids can't be read: %s", why_text(cl->broker_ids_why));
	else if (cl->broker_ids_fact.know == KNOW_ABSENT)
		view_empty(view,
			"/brokers/ids doesn't exist: this is not the root of a Kafka cluster.");
	else if (cl->broker_ids_fact.know == KNOW_UNKNOWN)
		view_empty(view, "The list of brokers has not been read yet.");
	else
		view_empty(view, "No broker is registered, and no topic has replicas.");
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	need_facts(needs, NEED_RATES);
}

const struct view_type broker_list = {
	.name = "brokers",
	.tab = "brokers",
	.where = IN_BROKERS,
	.has_details = true,
	.rebuild_on = CHG_BROKERS | CHG_COUNTS | CHG_CLUSTER | CHG_CONN | CHG_DISKS | CHG_LINKS,
	.describe = describe,
	.enter = enter,
	.fields = fields,
	.noun = "broker",
	.load = load,
	.key = key_of,
	.order = get_order,
	.order_text = "by state, then id",
	.tie_text = "broker",
	.style = style,
	.needs = add_needs,
};
