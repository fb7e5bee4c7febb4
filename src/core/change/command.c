/* SPDX-License-Identifier: Apache-2.0 */
/* The items of a command. */
#include "core/change/command.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/err.h"
#include "base/str.h"
#include "core/cluster/behaviour.h"
#include "core/pattern/policy.h"

const struct command_ops *command_ops_find(const char *name)
{
	static const struct command_ops *const all[] = {
#define COMMAND(id) &command_##id,
#include "core/change/commands.def"
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++)
		if (str_same(all[i]->name, name))
			return all[i];
	return NULL;
}

struct command *command_new(const struct command_ops *ops)
{
	struct command cm = { .ops = ops, .text = arena_new(0) };

	return mem_dup(&cm, sizeof(cm));
}

void command_free(struct command **pp)
{
	if (*pp == NULL)
		return;
	arena_free(&(*pp)->text);
	arena_free(&(*pp)->forecasts);
	mem_free(&(*pp)->items);
	mem_free(&(*pp)->left_out);
	harms_fini(&(*pp)->confirmed);
	mem_free(pp);
}

int command_item_cmp(const void *a, const void *b)
{
	const struct command_item *x = a, *y = b;
	int order = topic_name_cmp(x->topic, y->topic);

	if (x->broker != y->broker)
		return (uint32_t)x->broker < (uint32_t)y->broker ? -1 : 1;
	if (order == 0)
		order = ids_cmp(&x->partition, &y->partition);
	if (order == 0 && x->setting != NULL)
		order = strcmp(x->setting, y->setting);
	if (order == 0 && x->consumer_group != NULL)
		order = strcmp(x->consumer_group, y->consumer_group);
	return order;
}

struct command_item *command_add(struct command *cm, const char *topic, int32_t partition,
	int32_t broker, const char *setting)
{
	struct command_item it = { .topic = topic,
		.partition = partition,
		.broker = broker,
		.setting = setting,
		.size_bytes = -1,
		.state = ITEM_PENDING };
	size_t at = lower_bound(i, cm->n_items, command_item_cmp(&cm->items[i], &it) < 0);

	if (at == cm->n_items || command_item_cmp(&cm->items[at], &it) != 0) {
		it.name = it.topic = arena_strdup(cm->text, topic);
		array_reserve(cm->items, cm->cap_items, cm->n_items + 1);
		memmove(&cm->items[at + 1], &cm->items[at], (cm->n_items++ - at) * sizeof(it));
		cm->items[at] = it;
	}
	return &cm->items[at];
}

struct command_item *command_add_topic(
	struct command *cm, const struct cluster *cl, const char *name, bool by_hand)
{
	const struct topic *tp = cluster_topic_find(cl, name);
	struct command_item *it;

	if (tp == NULL)
		return NULL;
	it = command_add(cm, name, PARTITION_NONE, BROKER_NONE, NULL);
	it->by_hand |= by_hand;
	if (identity_is_known(&it->identity)) /* added before */
		return it;
	it->identity = tp->identity;
	it->n_partitions = (uint32_t)tp->n_parts;
	for (size_t i = 0; i < tp->n_parts; i++)
		it->n_replicas += tp->parts[i].n_replicas;
	it->size_is_whole = cluster_size_is_whole(cl, tp);
	it->size_bytes = tp->n_sized > 0 || it->size_is_whole ? tp->size_bytes : -1;
	return it;
}

const struct command_item *command_item_find(
	const struct command *cm, const struct command_item *like)
{
	return cm->n_items > 0
		? bsearch(like, cm->items, cm->n_items, sizeof(*like), command_item_cmp)
		: NULL;
}

static size_t keep_partitions(struct command_item *items, size_t n, const struct ids *partitions)
{
	size_t n_kept = 0;

	for (size_t i = 0; i < n; i++)
		if (items[i].partition == PARTITION_NONE ||
			ids_has(partitions->v, partitions->n, items[i].partition))
			items[n_kept++] = items[i];
	return n_kept;
}

void command_keep_partitions(struct command *cm, const struct ids *partitions)
{
	cm->n_items = keep_partitions(cm->items, cm->n_items, partitions);
	cm->n_left_out = keep_partitions(cm->left_out, cm->n_left_out, partitions);
}

static size_t keep_group(struct command_item *items, size_t n, const char *group)
{
	size_t n_kept = 0;

	for (size_t i = 0; i < n; i++)
		if (str_same(items[i].consumer_group, group))
			items[n_kept++] = items[i];
	return n_kept;
}

void command_keep_group(struct command *cm, const char *group)
{
	cm->n_items = keep_group(cm->items, cm->n_items, group);
	cm->n_left_out = keep_group(cm->left_out, cm->n_left_out, group);
}

void command_address(struct command *cm, const struct cluster *cl)
{
	if (!cm->ops->receiver)
		return;
	for (size_t i = 0; i < cm->n_items; i++)
		cm->items[i].broker = cl ? cm->ops->receiver(&cm->items[i], cl) : BROKER_NONE;
	command_set_aside(cm);
}

bool command_has_topic(const struct command *cm, const char *topic)
{
	const struct command_item *v = cm->items;

	for (size_t left = cm->n_items, n; left > 0; v += n, left -= n) { /* broker by broker */
		size_t at;

		n = lower_bound(i, left, v[i].broker == v->broker);
		at = lower_bound(i, n, topic_name_cmp(v[i].topic, topic) < 0);
		if (at < n && strcmp(v[at].topic, topic) == 0)
			return true;
	}
	return false;
}

bool command_has_settings(const struct command *cm)
{
	const struct command_item *any = cm->n_items > 0 ? cm->items : cm->left_out;

	return any != NULL && any->setting != NULL;
}

void command_leave_out(
	struct command_item *it, enum item_state state, const char *reason, const char *text)
{
	it->state = state;
	it->reason = reason;
	it->text = text;
}

const char *command_item_why(const struct command_item *it)
{
	return it->is_unsent ? err_unwrap(it->text) : it->text;
}

void command_set_aside(struct command *cm)
{
	size_t n = 0;

	for (size_t i = 0; i < cm->n_items; i++)
		if (cm->items[i].reason != NULL)
			*array_push(cm->left_out, cm->n_left_out, cm->cap_left_out) = cm->items[i];
		else
			cm->items[n++] = cm->items[i];
	cm->n_items = n;
	if (n > 1)
		qsort(cm->items, n, sizeof(*cm->items), command_item_cmp);
}

size_t command_group(const struct command *cm, const struct policy *po)
{
	return cm->ops->group > 0 ? cm->ops->group : po->group_topics > 0 ? po->group_topics : 1;
}

struct command_totals command_totals(const struct command *cm)
{
	struct command_totals sum = { .bytes = -1, .is_whole = true };

	for (size_t i = 0; i < cm->n_items; i++) {
		const struct command_item *it = &cm->items[i];

		sum.n[it->state]++;
		sum.partitions += it->n_partitions;
		sum.replicas += it->n_replicas;
		sum.is_whole &= it->size_is_whole;
		if (it->size_bytes >= 0)
			sum.bytes = disk_bytes_plus(it->size_bytes, sum.bytes);
	}
	sum.n_refused = sum.n[ITEM_FAILED] + sum.n[ITEM_NOT_SENT];
	sum.n_unanswered = sum.n[ITEM_SENT] + sum.n[ITEM_LOST];
	return sum;
}

const char *command_size_text(struct arena *ar, const struct command_totals *sum)
{
	if (sum->bytes < 0 || (sum->bytes == 0 && !sum->is_whole))
		return "size unknown";
	return arena_printf(ar, "%s%s", sum->is_whole ? "" : "at least ", UNITS_BYTES(sum->bytes));
}

const char *command_names(struct arena *ar, const struct command *cm)
{
	const char *text = str_counted(ar, cm->n_items, cm->ops->noun);
	char more[UNITS_TEXT_MAX];
	size_t n;

	for (n = 0; n < cm->n_items && n < 10; n++)
		text = arena_printf(ar, "%s%c %s", text, n > 0 ? ',' : ':', cm->items[n].name);
	units_count(more, (int64_t)(cm->n_items - n));
	return n < cm->n_items ? arena_printf(ar, "%s and %s more", text, more) : text;
}

static bool has_profile(const struct command_facts *fa)
{
	return fa->po->profile != NULL && *fa->po->profile != '\0';
}

const char *command_cluster_name(struct arena *ar, const struct command_facts *fa)
{
	if (has_profile(fa))
		return fa->po->profile;
	if (fa->cl->cluster_id == NULL)
		return "";
	return arena_printf(ar, "%.*s", CLUSTER_SHORT_ID, cluster_id_distinct(fa->cl->cluster_id));
}
