/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What happens if some nodes stop now: the verdict, and a row per effect. The view's argument is
 * the list of ids. Also has the fields of `kafops safe-to-stop`.
 */
#include <string.h>

#include "core/run/run_list.h"
#include "view/brokers/whatif_text.h"
#include "view/list/view.h"

#define MEMBER(name) .arg = offsetof(struct effect, name)

enum { LABEL_COLUMNS = 5, NOTES_SHOWN = 2 };

struct opened_whatif {
	struct stop_question question;
	struct whatif wi;
	mono_ms asked;         /* {0} in a replay */
	mono_ms unlisted_at;   /* the log dirs may be older than a deletion, and are read again */
	enum evidence_gap gap; /* at the time of `wi` */
};

static const struct effect *effect_of(const struct item *it)
{
	return it->of;
}

static struct value get_partition(const struct item *it)
{
	return value_of(VALUE_NUMBER, effect_of(it)->partition);
}

static struct value get_effect(const struct item *it)
{
	const struct effect *effect = effect_of(it);
	enum cell_style harm = effect->kind == EFFECT_UNDER_MIN_ISR ? CELL_DEGRADED : CELL_WRONG;

	return value_ranked(effect->kind, effect_blocks(effect) ? harm : CELL_NORMAL,
		effect_name(effect->kind));
}

static struct value leader_value(const struct item *it, int32_t id)
{
	return id == BROKER_NONE && it->form != FORM_DATA ? value_none(true)
							  : value_of(VALUE_NUMBER, id);
}

static struct value get_leader(const struct item *it)
{
	return leader_value(it, effect_of(it)->leader);
}

static struct value get_next_leader(const struct item *it)
{
	const struct effect *effect = effect_of(it);

	if (effect->kind == EFFECT_LEADER_MOVES && effect->next_leader == BROKER_NONE)
		return value_unknown();
	return leader_value(it, effect->next_leader);
}

static struct value get_isr_after(const struct item *it)
{
	const struct ids *isr = &effect_of(it)->isr_after;

	if (item_is_batch(it))
		return value_ids(isr->v, isr->n);
	return value_ranked(isr->n, CELL_NORMAL, isr->n ? ids_text(isr->v, isr->n, it->ar) : "-");
}

static struct value get_min_isr(const struct item *it)
{
	return value_if(effect_of(it)->min_isr >= 0, VALUE_NUMBER, effect_of(it)->min_isr);
}

static struct value get_lasting_sign(const struct item *it)
{
	bool is = effect_of(it)->is_lasting;

	return value_ranked(!is, CELL_NORMAL, is ? "yes" : effect_blocks(it->of) ? "no" : "");
}

static struct value is_unsafe(const struct item *it)
{
	return value_of(VALUE_BOOL, effect_blocks(it->of));
}

static struct value get_order(const struct item *it)
{
	return value_of(VALUE_NUMBER, effect_of(it)->kind * 2 + !effect_of(it)->is_lasting);
}

static struct value get_leaders(const struct item *it)
{
	return condition_one_broker(it, effect_of(it)->leader);
}

static const struct field fields[] = {
	{ field_text, "TOPIC", "topic", FIELD_NAME | FIELD_SEARCH | FIELD_BY_TEXT, MEMBER(topic),
		.min = 10, .fit = 22, .max = 256, .json = "topic" },
	{ get_partition, "PART", "partition", FIELD_RIGHT, .min = 5, .json = "partition" },
	{ get_effect, "EFFECT", "effect", FIELD_SEARCH, .min = 15, .json = "effect" },
	{ get_lasting_sign, "LASTING", "lasting", .min = 7, .need = 1 },
	{ get_leader, "LEADER", "leader", FIELD_RIGHT, .min = 6, .fit = 11, .need = 3,
		.json = "leader" },
	{ get_next_leader, "NEXT", "next_leader", FIELD_RIGHT, .min = 4, .fit = 11, .need = 5,
		.json = "next_leader" },
	{ get_isr_after, "ISR AFTER", "isr_after", FIELD_GROWS, .min = 9, .fit = 12, .max = 256,
		.need = 2, .json = "isr_after" },
	{ get_min_isr, "MIN", "min_isr", FIELD_RIGHT, .min = 3, .need = 4, .json = "min_isr" },
	{ field_bool, MEMBER(is_accepted), .json = "accepted" },
	{ is_unsafe, .word = "unsafe", "makes the stop unsafe" },
	{ field_bool, MEMBER(is_lasting), .json = "lasting", .word = "lasting",
		"doesn't end by waiting" },
	LEADER_CONDITION(get_leaders),
	{ 0 },
};

static void open_view(struct view *view)
{
	struct opened_whatif *opened = view->state;

	whatif_parse_nodes(view->arg, &opened->question.nodes);
	opened->question.is_live = !view->cl->is_replayed;
	if (opened->question.is_live)
		opened->asked = opened->question.since = view->cl->now;
}

static enum evidence_gap gap_of(const struct view *view)
{
	const struct opened_whatif *opened = view->state;
	unsigned needs = EVIDENCE_CURRENT | EVIDENCE_CONTROLLER | EVIDENCE_CONFIRMED;

	return evidence_since(view->cl, needs, opened->question.since).gap;
}

/* Data grows old and is confirmed without any change. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct opened_whatif *opened = view->state;

	return gap_of(view) != opened->gap;
}

static void close_view(struct view *view)
{
	struct opened_whatif *opened = view->state;

	ids_fini(&opened->question.nodes);
	whatif_fini(&opened->wi);
}

static size_t count(struct view *view)
{
	struct opened_whatif *opened = view->state;

	opened->question.cl = view->cl;
	opened->question.problems = view->world->problems;
	opened->question.policy = view->world->policy;
	/* A replay can go back. */
	if (!opened->asked.ms && opened->question.since.ms > view->cl->brokers_seen.ms)
		opened->question.since = (mono_ms){ 0 };
	opened->gap = gap_of(view);
	whatif_update(&opened->wi, &opened->question);
	if (opened->wi.doubt.kind == STOP_NO_DOUBT)
		opened->unlisted_at.ms = 0;
	else if (opened->wi.doubt.kind == STOP_UNLISTED && !opened->unlisted_at.ms)
		opened->unlisted_at = view->cl->now;
	return opened->wi.n;
}

static bool load(struct item *it)
{
	const struct opened_whatif *opened = it->view->state;

	it->of = it->at < opened->wi.n ? &opened->wi.effects[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	const struct effect *effect = effect_of(it);

	return item_printf(
		it, "topic:%s/%d/%s", effect->topic, effect->partition, effect_name(effect->kind));
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	return !str_starts(key, "topic:" QUORUM_TOPIC "/") && view_enter_named(view, key, to);
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (view_item(view, key, &it))
		strbuf_put(out, effect_of(&it)->topic);
}

static void head_lines(
	struct view *view, enum cell_style style, const char *label, const char *text)
{
	struct page wrapped;

	page_init(&wrapped, LABEL_COLUMNS);
	wrapped.width = view->page.width;
	page_text(&wrapped, label, text, style);
	for (const struct page_row *row = wrapped.rows; row && row < wrapped.rows + wrapped.n_rows;
		row++)
		view_line(view, style, "%-*s %s", LABEL_COLUMNS, row->label, row->text);
	page_fini(&wrapped);
}

static void head_notes(struct view *view, const struct whatif *wi)
{
	for (size_t i = 0; i < wi->n_notes && i < NOTES_SHOWN; i++)
		head_lines(view, CELL_NORMAL, "NOTE", wi->notes[i]);
	if (wi->n_notes > NOTES_SHOWN)
		head_lines(view, CELL_NORMAL, "NOTE",
			"More settings differ. The command kafops safe-to-stop lists them all.");
}

static const char *connection_of(const struct view *view)
{
	const struct run_list *runs = view->world->runs;

	return runs && runs->options.cluster ? runs->options.cluster : "";
}

static void describe(struct view *view)
{
	static const enum cell_style styles[] = { [STOP_SAFE] = CELL_GOOD,
		[STOP_WAIT] = CELL_DEGRADED,
		[STOP_NEVER] = CELL_WRONG,
		[STOP_UNKNOWN] = CELL_DEGRADED };
	const struct opened_whatif *opened = view->state;
	struct whatif_text text = whatif_text_of(
		&opened->question, &opened->wi, connection_of(view), view->page.text);
	enum cell_style style = styles[opened->wi.verdict];

	if (opened->wi.verdict == STOP_UNKNOWN && opened->wi.doubt.kind == STOP_PENDING) {
		text.headline = arena_printf(
			view->page.text, "CHECKING   Is it safe to stop %s?", view->arg);
		text.advice = "";
		style = CELL_BUSY;
	}
	view_title(view, "%s", text.headline);
	size_t verdict_length = (size_t)(strstr(text.headline, "   ") - text.headline);

	view_title_highlight(
		view, style, arena_strndup(view->page.text, text.headline, verdict_length));
	bool is_unknown = opened->wi.verdict == STOP_UNKNOWN;

	if (is_unknown)
		head_lines(view, CELL_HEADING, "WHY", text.doubt);
	head_lines(view, CELL_HEADING, is_unknown ? "ALSO" : "WHY", text.harm);
	head_lines(view, CELL_NORMAL, "", text.cause);
	head_lines(view, CELL_NORMAL, "DO", text.advice);
	if (!is_unknown)
		head_lines(view, CELL_NORMAL, "NOTE", text.doubt);
	head_lines(view, CELL_NORMAL, "NOTE", text.down);
	head_lines(view, CELL_NORMAL, "NOTE", text.rest);
	head_notes(view, &opened->wi);
	view_empty(view, *text.doubt ? "No effect is known." : "No partition would change.");
}

/* The verdict needs the min ISR of each topic on these brokers, not only of those on view. */
static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	struct opened_whatif *opened = view->state;
	mono_ms awaited = whatif_awaits_metadata_from(&opened->wi, &opened->question);
	struct ids nodes = { 0 };
	const char **topics = NULL;
	size_t n = 0;

	if (behaviour_of(view->cl)->is_polled && whatif_parse_nodes(view->arg, &nodes))
		topics = whatif_topics(view->cl, &nodes, &n);
	need_add(needs, (struct need){ .facts = NEED_OVERRIDES, .topics = topics, .n_topics = n });
	need_add(needs,
		(struct need){ .metadata_from = mono_latest(opened->asked, opened->unlisted_at),
			.sizes_from = opened->unlisted_at });
	need_add(needs, (struct need){ .metadata_from = awaited });
	need_add(needs, whatif_offsets_need(&opened->wi, view->cl));
	if (whatif_needs_recent(&opened->wi))
		need_add(needs, (struct need){ .facts = NEED_RECENT });
	mem_free(&topics);
	ids_fini(&nodes);
}

const struct view_type whatif_list = {
	.tab = "brokers",
	.where = IN_WHATIF,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_QUORUM,
	.state_size = sizeof(struct opened_whatif),
	.open = open_view,
	.close = close_view,
	.rebuild_on = VIEW_ANY_CHANGE,
	.is_outdated = is_outdated,
	.describe = describe,
	.enter = enter,
	.copy = copy,
	.fields = fields,
	.noun = "effect",
	.count = count,
	.load = load,
	.key = key_of,
	.order = get_order,
	.order_text = "worst first",
	.tie_text = "topic",
	.needs = add_needs,
};
