/* SPDX-License-Identifier: Apache-2.0 */
/* Getters for a plan's entries. it->of is the entry or NULL, and it->extra its struct checked. */
#include "view/plans/plan_fields.h"

#include <string.h>

#include "core/reassign/plan_moves.h"
#include "view/plans/plan_form.h"
#include "view/text/disk_text.h"
#include "view/topics/partition_fields.h"

struct checked {
	const struct plan_check *ck;
	size_t at;
};

enum side { NOW, NEW };

void plan_item_load(
	struct item *it, const struct plan *plan, const struct plan_check *ck, size_t at)
{
	const struct plan_entry *entry = &plan->v[at];
	struct checked *checked = arena_alloc(it->ar, sizeof(*checked));

	*checked = (struct checked){ ck, at };
	it->of = entry;
	it->extra = checked;
	if (!it->tp || strcmp(it->tp->name, entry->topic) != 0)
		it->tp = cluster_topic_find(it->cl, entry->topic);
	it->pt = topic_partition_find(it->tp, entry->partition);
}

static struct plan_effect effect_of(const struct item *it)
{
	const struct checked *checked = it->extra;

	return it->of ? plan_check_effect(checked->ck, checked->at) : (struct plan_effect){ 0 };
}

static size_t replicas_of(const struct item *it, enum side side, int32_t ids[REPLICAS_MAX])
{
	const struct plan_entry *entry = it->of;

	if (side == NOW || !entry)
		return it->pt ? partition_target(it->pt, ids) : 0;
	for (size_t i = 0; i < entry->n_replicas; i++)
		ids[i] = entry->replicas[i];
	return entry->n_replicas;
}

static struct value get_topic(const struct item *it)
{
	const struct plan_entry *entry = it->of;

	return value_ranked((int64_t)it->at, CELL_NORMAL, entry ? entry->topic : it->tp->name);
}

static struct value get_partition(const struct item *it)
{
	const struct plan_entry *entry = it->of;

	return value_of(VALUE_NUMBER, entry ? entry->partition : it->pt->id);
}

static struct value value_copied_ids(const struct item *it, const int32_t *ids, size_t n)
{
	int32_t *copy = arena_alloc(it->ar, (n + 1) * sizeof(*ids));

	return value_ids(memcpy(copy, ids, n * sizeof(*ids)), n);
}

/* The brokers that only this side has are red or green. */
static struct cell marked_ids(const struct item *it, const int32_t *ids, size_t n)
{
	int32_t others[REPLICAS_MAX];
	size_t n_others = replicas_of(it, it->arg == NOW ? NEW : NOW, others);
	struct cell cell = cell_of(CELL_NORMAL, ids_text(ids, n, it->ar));
	struct cell_attr *attrs = arena_alloc(it->ar, (strlen(cell.text) + 1) * sizeof(*attrs));

	for (; cell.text[cell.n_attrs]; cell.n_attrs++) {
		if (cell.text[cell.n_attrs] == ',')
			ids++;
		else if (n_others == 0 || !ids_has(others, n_others, *ids))
			attrs[cell.n_attrs].style = it->arg == NOW ? CELL_WRONG : CELL_GOOD;
	}
	cell.attrs = attrs;
	if (it->arg == NEW && effect_of(it).change == PLAN_NONE)
		cell.style = CELL_DIM;
	return cell;
}

static struct value get_replicas(const struct item *it)
{
	int32_t ids[REPLICAS_MAX];
	size_t n = replicas_of(it, it->arg, ids);

	if (it->arg == NOW && !it->pt)
		return value_none(true);
	if (item_is_batch(it))
		return value_copied_ids(it, ids, n);
	if (n == 0 || it->form == FORM_ORDER)
		return value_ranked(n > 0 ? ids[0] : RANK_LAST, CELL_NORMAL, "");
	return value_cell(it, ids[0], marked_ids(it, ids, n));
}

/* The replicas that only the side it->arg has. */
static struct value get_difference(const struct item *it)
{
	int32_t ids[REPLICAS_MAX], others[REPLICAS_MAX];
	size_t n = replicas_of(it, it->arg, ids), n_kept = 0;
	size_t n_others = replicas_of(it, it->arg == NOW ? NEW : NOW, others);

	for (size_t i = 0; i < n; i++)
		if (!ids_has(others, n_others, ids[i]) && !ids_has(ids, n_kept, ids[i]))
			ids[n_kept++] = ids[i];
	return it->pt ? value_copied_ids(it, ids, n_kept) : value_unknown();
}

static struct value get_present_dirs(const struct item *it)
{
	int32_t ids[REPLICAS_MAX];
	size_t n = replicas_of(it, NOW, ids);
	json_t *list = json_array();
	bool is_known = false;

	for (size_t i = 0; i < n; i++) {
		const char *dir =
			cluster_replica_dir(it->cl, ids[i], it->tp->name, it->pt->id, false);

		json_push(list, json_text(dir));
		is_known |= dir != NULL;
	}
	if (!is_known)
		json_decref(list);
	return is_known ? value_json(list) : value_unknown();
}

static bool is_leaving(const struct plan_entry *entry, int32_t broker, const char *dir)
{
	const char *new_dir = entry ? plan_dir_on(entry, broker) : NULL;

	return entry && (!plan_entry_has(entry, broker) || (new_dir && !str_same(new_dir, dir)));
}

/* "1:d1 3:d2": the brokers and log dirs of the replicas that move. */
static const char *sources_text(const struct item *it)
{
	int32_t ids[REPLICAS_MAX];
	size_t n = replicas_of(it, NOW, ids);
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < n; i++) {
		const struct broker *br = cluster_broker_find(it->cl, ids[i]);
		const struct disk_replica *dr =
			cluster_disk_replica(it->cl, ids[i], it->tp->name, it->pt->id, false, NULL);
		const char *dir = dr ? br->disks->dirs[dr->dir].path : NULL;

		if (is_leaving(it->of, ids[i], dir))
			strbuf_printf(&sb, "%s%d:%s", sb.len ? " " : "", ids[i],
				dr ? disk_dir_label(br->disks, dr->dir, it->ar) : "?");
	}
	return strbuf_to_arena(&sb, it->ar);
}

static struct value get_sources(const struct item *it)
{
	const char *text = sources_text(it);

	return *text ? value_text(text) : value_none(true);
}

static struct value get_new_dirs(const struct item *it)
{
	const struct plan_entry *entry = it->of;

	if (entry && it->form == FORM_DATA) {
		json_t *list = json_array();

		for (size_t i = 0; i < entry->n_replicas; i++)
			json_push(list, json_text(plan_dir(entry, i) ? plan_dir(entry, i) : "any"));
		return value_json(list);
	}
	if (!entry || !entry->dirs)
		return value_ranked(0, CELL_DIM, "any");
	return value_text(plan_dirs_text(it->cl, entry, it->ar));
}

static struct value get_bytes(const struct item *it)
{
	int64_t bytes = effect_of(it).bytes;

	return value_if(bytes >= 0, VALUE_BYTES, bytes);
}

static struct value get_change(const struct item *it)
{
	static const char *const names[] = { [PLAN_NONE] = "none",
		[PLAN_LEADER] = "leader",
		[PLAN_DIR] = "dir",
		[PLAN_ORDER] = "order",
		[PLAN_MOVE] = "move" };

	return value_text(names[effect_of(it).change]);
}

static bool put_first_finding(const struct plan_finding *finding, void *out)
{
	if (finding->severity != SEVERITY_INFO)
		strbuf_printf(out, "%s: ", severity_name(finding->severity));
	strbuf_put(out, finding->brief ? finding->brief : finding->text);
	return false;
}

static bool is_running(const struct item *it)
{
	const struct plan_form *form = it->view ? it->view->world->form : NULL;

	return form && it->of && plan_entry_runs_well(form->ed, it->of);
}

static bool has_pin(const struct item *it)
{
	struct plan_key key = { get_topic(it).text, (int32_t)get_partition(it).n };

	return it->view && plan_edit_is_pinned(it->view->world->form->ed, key);
}

static struct value get_pinned(const struct item *it)
{
	return value_of(VALUE_BOOL, has_pin(it));
}

static struct value get_finding(const struct item *it)
{
	static const enum cell_style styles[] = { CELL_DIM, CELL_DEGRADED, CELL_WRONG };
	const struct checked *checked = it->extra;
	enum severity severity = effect_of(it).severity;
	SCOPED_STRBUF(sb);

	if (is_running(it))
		return value_ranked(SEVERITY_INFO, CELL_BUSY, "moving as planned");
	if (it->of && it->form != FORM_ORDER)
		plan_check_entry(checked->ck, checked->at, put_first_finding, &sb);
	return value_ranked(severity, styles[severity], strbuf_to_arena(&sb, it->ar));
}

static struct value get_severity(const struct item *it)
{
	return value_text(severity_name(is_running(it) ? SEVERITY_INFO : effect_of(it).severity));
}

static struct value is_outdated(const struct item *it)
{
	return value_of(VALUE_BOOL, it->of && plan_entry_is_outdated(it->of, it->pt));
}

/* "* 3>4": the pin, and a new number of replicas or the worst finding. */
static struct value get_note(const struct item *it)
{
	static const char *const words[] = {
		[SEVERITY_INFO] = "", [SEVERITY_WARNING] = "!", [SEVERITY_ERROR] = "ERR"
	};
	bool is_pinned = has_pin(it);
	enum severity severity = is_running(it) ? SEVERITY_INFO : effect_of(it).severity;
	int32_t ids[REPLICAS_MAX];
	size_t n_now = replicas_of(it, NOW, ids), n_new = replicas_of(it, NEW, ids);
	const char *word = words[severity];

	if (n_now != n_new && severity != SEVERITY_ERROR) {
		word = item_printf(it, "%zu>%zu", n_now, n_new);
		severity = SEVERITY_WARNING;
	}
	return value_printf(it, 2 * severity + is_pinned, plan_severity_style(severity), "%c %s",
		is_pinned ? '*' : ' ', word);
}

/* The replicas now and in the plan. */
static struct value get_brokers(const struct item *it)
{
	int32_t ids[2 * REPLICAS_MAX];
	size_t n = replicas_of(it, NOW, ids);

	return value_copied_ids(it, ids, n + replicas_of(it, NEW, ids + n));
}

static struct value get_leaders(const struct item *it)
{
	return it->pt ? condition_get_leaders(it) : value_none(true);
}

static struct value get_size(const struct item *it)
{
	return it->pt ? partition_get_size(it) : value_none(true);
}

/* clang-format off */
#define FILTER_WORDS \
	LEADER_CONDITION(get_leaders), BROKER_CONDITION(get_brokers), SIZE_CONDITION(get_size), \
	{ get_severity, .word = "error", "has an error" }, \
	{ get_severity, .word = "warning", "has a warning, and no error" }, \
	{ get_pinned, .word = "pinned", "stays as it is if the goal changes" }, \
	{ is_outdated, .word = "outdated", "was reassigned since the plan was made" }
/* clang-format on */

/* The columns after FINDING are shown only while the rows are sorted by them. */
const struct field list_fields[] = {
	{ get_topic, "TOPIC", "topic", FIELD_NAME, .min = 12 },
	{ get_partition, "PART", "partition", FIELD_RIGHT, .min = 4 },
	{ get_note, "NOTE", "note", FIELD_BIG_FIRST, .min = 5 },
	{ get_bytes, "COPY", "copy", FIELD_AMOUNT, .min = 7, .need = 1 },
	{ slots_get_cells, "REPLICAS", "replicas", .min = 9 },
	{ get_finding, "FINDING", "finding", FIELD_GROWS | FIELD_BIG_FIRST, .min = 14, .max = 100,
		.need = 2 },
	{ get_replicas, "NOW", "now", .arg = NOW, .min = 6, .need = NEED_NEVER },
	{ get_replicas, "NEW", "new", .arg = NEW, .min = 7, .need = NEED_NEVER },
	{ get_sources, "FROM", "from", FIELD_BY_TEXT, .min = 12, .need = NEED_NEVER },
	{ get_new_dirs, "LOG DIRS", "dirs", FIELD_BY_TEXT, .min = 12, .need = NEED_NEVER },
	FILTER_WORDS,
	{ 0 },
};

const struct field plan_fields[] = {
	{ get_topic, "TOPIC", .json = "topic" },
	{ get_partition, "PART", .flags = FIELD_RIGHT, .json = "partition" },
	{ get_replicas, "NOW", .arg = NOW, .json = "replicas" },
	{ get_replicas, "NEW", .arg = NEW, .json = "target_replicas" },
	{ get_new_dirs, "LOG DIRS", .json = "target_log_dirs" },
	{ get_bytes, "COPY", .flags = FIELD_AMOUNT, .json = "bytes_to_copy" },
	{ get_present_dirs, .json = "log_dirs" },
	{ get_difference, .arg = NEW, .json = "adding" },
	{ get_difference, .arg = NOW, .json = "removing" },
	{ get_change, .json = "change" },
	{ 0 },
};

#define BROKER(i) { matrix_get_cell, "", "", FIELD_BIG_FIRST, .arg = (i) }
#define BROKERS(i) BROKER(i), BROKER((i) + 1), BROKER((i) + 2)

const struct field matrix_fields[] = {
	{ get_topic, "TOPIC", "topic", FIELD_NAME, .min = 12 },
	{ get_partition, "PART", "partition", FIELD_RIGHT, .min = 4 },
	{ get_note, "NOTE", "finding", FIELD_BIG_FIRST, .min = 5 },
	{ get_bytes, "COPY", "copy", FIELD_AMOUNT, .min = 7, .need = 1 },
	{ get_replicas, "NEW", "new", .arg = NEW, .min = 7, .need = NEED_NEVER },
	BROKERS(0),
	BROKERS(3),
	BROKERS(6),
	BROKERS(9),
	BROKERS(12),
	BROKERS(15),
	BROKER(18),
	FILTER_WORDS,
	{ 0 },
};
