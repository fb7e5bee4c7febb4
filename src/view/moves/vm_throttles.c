/* SPDX-License-Identifier: Apache-2.0 */
/* Throttles are few: rows are copied and sorted again whenever something changed that they depend on. */
#include "view/moves/vm_throttles.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/reassign/throttle.h"
#include "core/problems/problems.h"

enum { VM_THROTTLES_MAGIC = 0x766d7468 };

enum { COL_OWNER, COL_VALUE, COL_MOVES, COL_SETTING, COLS };

/* Tools set throttles before the moves start, so one that was just set is not left over yet. */
static const dur_ms settled_ms = 5 * 60 * 1000;

/* What throttles depend on. */
static const uint32_t throttle_bits = CHG_BROKERS | CHG_TOPICS | CHG_TOPIC | CHG_REASSIGN | CHG_DISKS | CHG_METADATA | CHG_CONN;

struct trow {
	struct throttle of;      /* without its moves; texts are in the arena */
	const char *key, *owner, *value;
	size_t at;               /* its place in the own order */
	wall_ms set;             /* of a topic: when its config was written last */
};

struct vm_throttles {
	uint32_t magic;
	const struct cluster *cl;
	const struct problems *problems;
	struct throttles_memo memo; /* without a list of problems to share one with */
	struct query qu;
	wall_ms now;
	bool is_built;
	struct arena *text, *head;
	struct trow *rows;
	size_t n_all, n_left, n_unread;
	struct column cols[COLS];
	struct table tb;
};

static const struct column vm_throttles_columns[COLS] = {
	[COL_OWNER] = { "APPLIES TO", "name", .min = 17, .max = 17, .grows = true },
	[COL_VALUE] = { "VALUE", "value", .right = true, .min = 10, .max = 12 },
	[COL_MOVES] = { "MOVES", "serves", .right = true, .min = 8, .max = 8, .big_first = true },
	[COL_SETTING] = { "SETTING", "setting", .min = 39, .max = 46, .need = 1, .grows = true },
};

/* ---- one throttle --------------------------------------------------------------------- */

static bool is_new(const struct vm_throttles *vm, const struct trow *tr)
{
	return tr->set.ms && vm->now.ms - tr->set.ms < settled_ms;
}

/* "1.0 MiB/s", "2 replicas", "all"; what brokers refuse stays as it is. */
static const char *value_text(const struct throttle *to, struct arena *ar)
{
	char text[UNITS_TEXT_MAX];
	struct throttle_list list;
	const char *out;
	int64_t rate;

	if (to->topic == NULL) {
		if (!str_to_i64(to->value, 0, INT64_MAX, &rate))
			return arena_strdup(ar, to->value);
		return rate == INT64_MAX ? "unlimited" : arena_printf(ar, "%s/s", units_bytes(text, rate));
	}
	if (!throttle_list_parse(to->value, &list))
		return arena_strdup(ar, to->value);
	out = list.is_all ? "all" : arena_printf(ar, "%s replica%s", units_count(text, (int64_t)list.n), list.n == 1 ? "" : "s");
	throttle_list_fini(&list);
	return out;
}

enum { WORD_LEFTOVER, WORD_UNUSED, WORD_TOPIC, WORD_BROKER };

const struct query_own vm_throttles_words[] = {
	[WORD_LEFTOVER] = { "leftover", "was set for moves that are over" },
	[WORD_UNUSED] = { "unused", "used by no move now; it may be set on purpose" },
	[WORD_TOPIC] = { "topic", "applies to a topic" },
	[WORD_BROKER] = { "broker", "applies to a broker" },
};
const size_t vm_throttles_n_words = sizeof(vm_throttles_words) / sizeof(vm_throttles_words[0]);

static enum verdict row_holds(const void *row, size_t word)
{
	const struct trow *tr = row;
	bool holds = false;

	if (word <= WORD_UNUSED && tr->of.use == THROTTLE_UNCERTAIN)
		return VERDICT_UNDECIDED;
	switch (word) {
	case WORD_LEFTOVER: holds = tr->of.use == THROTTLE_LEFT; break;
	case WORD_UNUSED: holds = tr->of.use == THROTTLE_UNUSED; break;
	case WORD_TOPIC: holds = tr->of.topic != NULL; break;
	default: holds = tr->of.topic == NULL; break;
	}
	return holds ? VERDICT_YES : VERDICT_NO;
}

/* ---- rows ------------------------------------------------------------------------------- */

static void fill_row(const struct vm_throttles *vm, const struct throttle *to, struct trow *tr)
{
	char name[ZNODE_NAME_MAX + 1];
	const struct topic *tp = to->topic ? cluster_topic_find(vm->cl, to->topic) : NULL;

	throttle_name(to, name, sizeof(name));
	*tr = (struct trow){ .of = *to };
	tr->of.serves = NULL;
	tr->of.topic = to->topic ? arena_strdup(vm->text, to->topic) : NULL;
	tr->of.value = arena_strdup(vm->text, to->value);
	tr->key = arena_printf(vm->text, "%s:%s/%d", throttle_scope(to), name, (int)to->setting);
	tr->owner = to->topic == NULL && to->broker == BROKER_NONE ? "all brokers" : arena_printf(vm->text, "%s %s", throttle_scope(to), name);
	tr->value = value_text(to, vm->text);
	tr->set = tp ? tp->config_changed : (wall_ms){ 0 };
}

/* Leftover ones first, then those that may be, then those in use. */
static int own_rank(const struct trow *tr)
{
	static const int ranks[] = {
		[THROTTLE_LEFT] = 0, [THROTTLE_UNUSED] = 1, [THROTTLE_UNCERTAIN] = 2, [THROTTLE_SERVES] = 3, [THROTTLE_BESIDE] = 4, [THROTTLE_EMPTY] = 5,
	};

	return ranks[tr->of.use];
}

static int by_number(int64_t a, int64_t b)
{
	return (a > b) - (a < b);
}

static int64_t value_number(const struct trow *tr)
{
	int64_t rate;

	return tr->of.topic == NULL && str_to_i64(tr->of.value, 0, INT64_MAX, &rate) ? rate : -1;
}

static int cmp_by(const struct trow *x, const struct trow *y, int col)
{
	switch (col) {
	case COL_OWNER: return 0;
	case COL_VALUE: return by_number(value_number(x), value_number(y));
	case COL_MOVES: return by_number((int64_t)x->of.n_serves, (int64_t)y->of.n_serves);
	case COL_SETTING: return strcmp(throttle_setting_name(x->of.setting), throttle_setting_name(y->of.setting));
	default: return by_number(own_rank(x), own_rank(y));
	}
}

struct order {
	int col;
	bool desc;
};

static int row_cmp(const void *a, const void *b, void *ctx)
{
	const struct trow *x = a, *y = b;
	const struct order *or = ctx;
	int by = cmp_by(x, y, or->col);

	if (by == 0 && or->col != COL_OWNER)
		return by_number((int64_t)x->at, (int64_t)y->at);
	by = by ? by : by_number((int64_t)x->at, (int64_t)y->at);
	return or->desc && or->col >= 0 ? -by : by;
}

static void make_rows(struct vm_throttles *vm)
{
	const struct throttles *th = throttles_memo_of(vm->problems ? problems_throttles(vm->problems) : &vm->memo, vm->cl);
	struct order or = { vm->qu.sort_col, vm->qu.sort_desc };
	size_t n = 0;

	arena_clear(vm->text);
	mem_free(&vm->rows);
	vm->rows = mem_array(th->n + 1, sizeof(*vm->rows));
	vm->n_all = th->n;
	vm->n_left = 0;
	vm->n_unread = th->n_unread;
	for (size_t i = 0; i < th->n; i++) {
		struct trow *tr = &vm->rows[n];

		fill_row(vm, &th->v[i], tr);
		tr->at = i;
		vm->n_left += tr->of.use == THROTTLE_LEFT;
		n += query_row(&vm->qu, vm_throttles_words, vm_throttles_n_words, row_holds, tr,
			arena_printf(vm->text, "%s %s", tr->owner, throttle_setting_name(tr->of.setting))) == VERDICT_YES;
	}
	if (n > 1)
		qsort_r(vm->rows, n, sizeof(*vm->rows), row_cmp, &or);
	vm->tb.n_rows = n;
}

/* ---- the table ---------------------------------------------------------------------------- */

static const struct vm_throttles *vm_throttles_of(const struct table *tb)
{
	const struct vm_throttles *vm = tb->vm;

	assert(vm->magic == VM_THROTTLES_MAGIC);
	return vm;
}

static void vm_throttles_fill(const struct table *tb, size_t i, struct row *out, struct arena *ar)
{
	const struct vm_throttles *vm = vm_throttles_of(tb);
	const struct trow *tr = &vm->rows[i];

	row_put(out, COL_OWNER, tr->owner, CELL_NORMAL);
	row_put(out, COL_VALUE, tr->value, CELL_NORMAL);
	row_put(out, COL_SETTING, throttle_setting_name(tr->of.setting), CELL_NORMAL);
	if (tr->of.use == THROTTLE_UNCERTAIN)
		row_unknown(out, COL_MOVES);
	else if (tr->of.use == THROTTLE_LEFT)
		row_put(out, COL_MOVES, is_new(vm, tr) ? "new" : "leftover", is_new(vm, tr) ? CELL_NORMAL : CELL_DEGRADED);
	else
		row_count_so_far(out, COL_MOVES, (int64_t)tr->of.n_serves, tr->of.is_whole, CELL_NORMAL, ar);
}

static const char *vm_throttles_key(const struct table *tb, size_t i)
{
	return vm_throttles_of(tb)->rows[i].key;
}

static size_t vm_throttles_find(const struct table *tb, const char *key)
{
	const struct vm_throttles *vm = vm_throttles_of(tb);
	size_t i = 0;

	while (i < vm->tb.n_rows && strcmp(vm->rows[i].key, key) != 0)
		i++;
	return i;
}

static void set_titles(struct vm_throttles *vm)
{
	struct table *tb = &vm->tb;
	char a[UNITS_TEXT_MAX], b[UNITS_TEXT_MAX], unread[64] = "";

	if (vm->n_unread > 0)
		str_printf(unread, sizeof(unread), "; %s config%s not read", units_count(b, (int64_t)vm->n_unread), vm->n_unread == 1 ? "" : "s");
	str_printf(tb->title, sizeof(tb->title), "%s throttle%s, %zu leftover%s", units_count_so_far(a, (int64_t)vm->n_all, vm->n_unread == 0),
		vm->n_all == 1 ? "" : "s", vm->n_left, unread);
	tb->title_style = vm->n_left > 0 ? CELL_DEGRADED : CELL_NORMAL;
	if (vm->n_all > 0)
		str_printf(tb->empty, sizeof(tb->empty), "%s throttle%s, none match%s /%s/", a, vm->n_all == 1 ? "" : "s", vm->n_all == 1 ? "es" : "", vm->qu.text);
	else if (vm->n_unread > 0)
		str_printf(tb->empty, sizeof(tb->empty), "No throttle found so far. %s config%s can't be read or %s not read yet.", b,
			vm->n_unread == 1 ? "" : "s", vm->n_unread == 1 ? "is" : "are");
	else
		str_printf(tb->empty, sizeof(tb->empty), "No replication throttle is set.");
}

/* ---- about one row -------------------------------------------------------------------------- */

static const char *advice_of(const struct vm_throttles *vm, const struct trow *tr, struct arena *ar)
{
	char text[UNITS_TEXT_MAX];

	switch (tr->of.use) {
	case THROTTLE_LEFT:
		if (is_new(vm, tr))
			return arena_printf(ar, "Set %s ago, and no move uses it yet. To remove it:", units_dur(text, vm->now.ms - tr->set.ms));
		return "Leftover: the moves it was set for are over. To remove it:";
	case THROTTLE_UNUSED:
		return "No move uses this throttle now. If no one set it on purpose, remove it:";
	case THROTTLE_SERVES:
		return arena_printf(ar, "%s running move%s use%s it. To remove it and let %s run at full speed:", units_count(text, (int64_t)tr->of.n_serves),
			tr->of.n_serves == 1 ? "" : "s", tr->of.n_serves == 1 ? "s" : "", tr->of.n_serves == 1 ? "it" : "them");
	case THROTTLE_BESIDE:
		return "Set together with a throttle that running moves use. To remove it:";
	case THROTTLE_EMPTY:
		return "It limits nothing. To remove it:";
	default:
		return arena_printf(ar, "Unknown whether a move needs it: %s. To remove it:", tr->of.why);
	}
}

size_t vm_throttles_head(struct vm_throttles *vm, const char *key, struct cell lines[VM_THROTTLES_HEAD])
{
	size_t at = vm_throttles_find(&vm->tb, key), n = 1;
	struct strbuf sb;

	if (vm->tb.n_rows == 0)
		return 0;
	at = at < vm->tb.n_rows ? at : 0;
	arena_clear(vm->head);
	for (size_t i = 0; i < VM_THROTTLES_HEAD; i++)
		lines[i] = (struct cell){ "", CELL_NORMAL };
	lines[0].text = advice_of(vm, &vm->rows[at], vm->head);
	strbuf_init(&sb);
	throttle_put_command(&sb, vm->cl, &vm->rows[at].of, 1u << vm->rows[at].of.setting, "  ");
	for (char *line = arena_strdup(vm->head, sb.s), *end; line && n < VM_THROTTLES_HEAD; line = end) {
		end = strchr(line, '\n');
		if (end)
			*end++ = '\0';
		lines[n++].text = line;
	}
	strbuf_fini(&sb);
	return VM_THROTTLES_HEAD;
}

void vm_throttles_put_command(const struct vm_throttles *vm, const char *key, struct strbuf *out)
{
	size_t at = vm_throttles_find(&vm->tb, key);

	if (at < vm->tb.n_rows)
		throttle_put_command(out, vm->cl, &vm->rows[at].of, 1u << vm->rows[at].of.setting, NULL);
}

/* ---- life ----------------------------------------------------------------------------------- */

struct vm_throttles *vm_throttles_new(const struct cluster *cl)
{
	struct vm_throttles *vm = mem_zalloc(sizeof(*vm));

	vm->magic = VM_THROTTLES_MAGIC;
	vm->cl = cl;
	vm->text = arena_new(0);
	vm->head = arena_new(0);
	query_init(&vm->qu);
	memcpy(vm->cols, vm_throttles_columns, sizeof(vm->cols));
	vm->tb.cols = vm->cols;
	vm->tb.n_cols = COLS;
	vm->tb.sort_col = -1;
	vm->tb.fill = vm_throttles_fill;
	vm->tb.key = vm_throttles_key;
	vm->tb.find = vm_throttles_find;
	vm->tb.vm = vm;
	return vm;
}

void vm_throttles_free(struct vm_throttles **pp)
{
	struct vm_throttles *vm = *pp;

	if (!vm)
		return;
	assert(vm->magic == VM_THROTTLES_MAGIC);
	vm->magic = 0;
	throttles_memo_fini(&vm->memo);
	arena_free(&vm->text);
	arena_free(&vm->head);
	mem_free(&vm->rows);
	mem_free(pp);
}

void vm_throttles_take_problems(struct vm_throttles *vm, const struct problems *tr)
{
	vm->problems = tr;
	vm->is_built = false;
}

bool vm_throttles_update(struct vm_throttles *vm, const struct changes *ch, const struct query *qu, wall_ms now)
{
	bool is_touched = !vm->is_built || !ch || (ch->bits & throttle_bits) || !query_equal(&vm->qu, qu);
	bool ticked = now.ms / 1000 != vm->now.ms / 1000;
	size_t longest = 17;

	vm->now = now;
	if (!is_touched)
		return ticked;
	vm->qu = *qu;
	vm->is_built = true;
	make_rows(vm);
	for (size_t i = 0; i < vm->tb.n_rows; i++)
		longest = strlen(vm->rows[i].owner) > longest ? strlen(vm->rows[i].owner) : longest;
	vm->cols[COL_OWNER].max = (uint16_t)(longest < 256 ? longest : 256);
	set_titles(vm);
	table_set_sort(&vm->tb, &vm->qu, "leftover first", COL_OWNER, "name");
	return true;
}

const struct table *vm_throttles_table(const struct vm_throttles *vm)
{
	return &vm->tb;
}
