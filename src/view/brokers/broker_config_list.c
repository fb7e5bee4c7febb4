/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The settings of the brokers in the view's argument, and the fields of `kafops configs --broker`.
 * it->of is a struct comparison_row. JSON and TSV have an item for each of its brokers, in it->br.
 */
#include "core/configs/configs.h"
#include "view/brokers/comparison_text.h"
#include "view/list/view.h"

enum { LISTED_MAX = 4, GAPS_MAX = 3, STALE_MS = 30000 };

static const struct comparison_row *row_of(const struct item *it)
{
	return it->of;
}

/* "1,2,3", or "1,2,3,4 +20" */
static const char *brokers_text(const struct item *it, const struct ids *brokers)
{
	if (brokers->n <= LISTED_MAX)
		return ids_text(brokers->v, brokers->n, it->ar);
	return item_printf(
		it, "%s +%u", ids_text(brokers->v, LISTED_MAX, it->ar), brokers->n - LISTED_MAX);
}

/* "604800000 (7d)" */
static const char *readable_value(const struct reported_config *config, struct arena *ar)
{
	const char *with_unit = config_value_text(config->key, config->value, ar);

	if (!config->value)
		return "(not set)";
	if (!config->value[0])
		return "(empty)";
	if (str_same(with_unit, config->value))
		return config->value;
	return arena_printf(ar, "%s (%s)", config->value, with_unit);
}

/* "yes: broker 2 has 16" names the values of the brokers that aren't selected. */
static const char *difference_text(const struct item *it)
{
	const struct comparison_row *row = row_of(it);
	const char *separator = ":";
	SCOPED_STRBUF(text);

	strbuf_put(&text, "yes");
	for (size_t i = 0; i < row->setting->n_variants; i++) {
		const struct setting_variant *other = &row->setting->variants[i];

		if (other->selected.n > 0 || !variants_differ(row->variant, other))
			continue;
		const char *brokers = brokers_text(it, &other->brokers);
		const char *value = readable_value(&other->config, it->ar);

		if (other->brokers.n == 1)
			strbuf_printf(&text, "%s broker %s has %s", separator, brokers, value);
		else
			strbuf_printf(&text, "%s %s have %s", separator, brokers, value);
		separator = ";";
	}
	return strbuf_to_arena(&text, it->ar);
}

/* ---- fields ---- */

static struct value get_name(const struct item *it)
{
	return value_text(row_of(it)->setting->key);
}

static struct value get_brokers(const struct item *it)
{
	const struct ids *brokers = &row_of(it)->variant->selected;

	if (it->form == FORM_DATA)
		return value_of(VALUE_NUMBER, it->br->id);
	if (brokers->n == it->cl->n_brokers)
		return value_ranked(-1, CELL_DIM, "all");
	return value_ranked(brokers->v[0], CELL_NORMAL, brokers_text(it, brokers));
}

static struct value get_value(const struct item *it)
{
	const struct reported_config *config = &row_of(it)->variant->config;

	if (it->form == FORM_DATA)
		return value_text(config->value);
	return value_text(readable_value(config, it->ar));
}

static struct value get_source(const struct item *it)
{
	enum config_source source = row_of(it)->variant->config.source;
	enum cell_style style = source == CONFIG_OF_KAFKA ? CELL_DIM : CELL_NORMAL;

	return value_ranked(source, style, config_source_name(source));
}

static struct value get_differs(const struct item *it)
{
	enum difference difference = row_of(it)->setting->difference;

	return value_if(
		difference != DIFFERENCE_UNKNOWN, VALUE_BOOL, difference == DIFFERENCE_FOUND);
}

static struct value get_difference(const struct item *it)
{
	static const char *const words[] = {
		[DIFFERENCE_UNKNOWN] = "unknown",
		[DIFFERENCE_EXPECTED] = "expected",
		[DIFFERENCE_NONE] = "no",
	};
	enum difference difference = row_of(it)->setting->difference;

	if (it->form == FORM_DATA)
		return get_differs(it);
	if (difference == DIFFERENCE_FOUND)
		return value_ranked(difference, CELL_DEGRADED, difference_text(it));
	return value_ranked(difference, CELL_DIM, words[difference]);
}

static struct value get_is_set(const struct item *it)
{
	return value_of(VALUE_BOOL, row_of(it)->setting->is_set);
}

static bool has_several_brokers(const struct view *view)
{
	const struct broker_comparison *cmp = view->state;

	return cmp->selected.n > 1;
}

static const struct field fields[] = {
	{ get_name, "SETTING", "name", FIELD_NAME | FIELD_BY_TEXT | FIELD_SEARCH, .min = 20,
		.fit = 25, .max = 56, .json = "name" },
	{ get_brokers, "BROKERS", "broker", FIELD_NEEDS_DATA, .min = 7, .fit = 24, .need = 1,
		.has_data = has_several_brokers, .json = "broker" },
	{ get_value, "VALUE", "value", FIELD_GROWS | FIELD_BY_TEXT | FIELD_SEARCH, .min = 10,
		.fit = 21, .max = 60, .json = "value" },
	{ get_source, "SOURCE", "source", .min = 7, .need = 2, .json = "source" },
	{ get_difference, "DIFFERS", "differs", FIELD_GROWS, .min = 8, .fit = 22, .max = 200,
		.json = "differs" },
	{ get_differs, .word = "differs", "differs between brokers" },
	{ get_is_set, .word = "configured", "isn't a default" },
	{ 0 },
};

/* ---- one setting, with the whole value of each broker ---- */

static void put_variants(struct page *page, const struct compared_setting *setting)
{
	for (size_t i = 0; i < setting->n_variants; i++) {
		const struct setting_variant *variant = &setting->variants[i];
		const char *brokers = ids_listed(&variant->brokers, UINT32_MAX, page->text);

		page_text(page, "BROKERS", brokers, CELL_HEADING);
		page_text(page, "VALUE", readable_value(&variant->config, page->text), CELL_NORMAL);
		page_text(page, "SOURCE", config_source_name(variant->config.source), CELL_NORMAL);
		page_gap(page);
	}
}

static void describe_setting(struct view *view)
{
	struct page *page = &view->page;
	struct broker_comparison cmp;

	comparison_init(&cmp, view->cl, &(struct ids){ 0 });
	view_title(view, "%s", view->arg);
	view_empty(view, "No broker reports this setting now.");
	for (size_t i = 0; i < cmp.n_settings; i++)
		if (str_same(cmp.settings[i].key, view->arg))
			put_variants(page, &cmp.settings[i]);
	for (size_t i = 0; i < cmp.n_gaps; i++)
		page_text(
			page, "NOTE", comparison_gap_text(&cmp.gaps[i], page->text), CELL_DEGRADED);
	comparison_fini(&cmp);
}

static const struct view_type setting_page = {
	.tab = "brokers",
	.where = IN_BROKER_CONFIG,
	.asks = ASK_BROKER_CONFIGS,
	.is_text = true,
	.describe = describe_setting,
	.label_columns = 8,
};

/* ---- the list ---- */

static void close_view(struct view *view)
{
	comparison_fini(view->state);
}

static size_t count(struct view *view)
{
	struct broker_comparison *cmp = view->state;
	struct ids named;

	comparison_fini(cmp);
	if (comparison_parse_brokers(view->arg, &named))
		comparison_init(cmp, view->cl, &named);
	ids_fini(&named);
	return cmp->n_rows;
}

static bool load(struct item *it)
{
	const struct broker_comparison *cmp = it->view->state;

	if (it->at >= cmp->n_rows)
		return false;
	it->of = &cmp->rows[it->at];
	return true;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	const struct comparison_row *row = row_of(it);

	return item_printf(it, "%s/%d", row->setting->key, row->variant->selected.v[0]);
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	struct item it;

	return view_item(view, key, &it) &&
		view_target_set(to, &setting_page, row_of(&it)->setting->key);
}

/* As a line of server.properties. */
static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	struct item it;

	if (!view_item(view, key, &it))
		return;
	const struct reported_config *config = &row_of(&it)->variant->config;

	strbuf_put(out, config->key);
	if (config->value && !config->is_sensitive)
		strbuf_printf(out, "=%s", config->value);
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, (int64_t)it->at);
}

/* `text` may be NULL. */
static void wrapped_lines(struct view *view, enum cell_style style, const char *text)
{
	struct page wrapped;

	page_init(&wrapped, 0);
	wrapped.width = view->page.width;
	page_text(&wrapped, "", text, style);
	for (size_t i = 0; i < wrapped.n_rows; i++)
		view_line(view, style, "%s", wrapped.rows[i].text);
	page_fini(&wrapped);
}

static void describe_gaps(struct view *view, const struct broker_comparison *cmp)
{
	struct arena *ar = view->page.text;
	size_t n_more = 0;

	wrapped_lines(view, CELL_WRONG, comparison_unknown_ids_text(cmp, ar));
	for (size_t i = 0; i < cmp->n_gaps; i++) {
		if (i < GAPS_MAX)
			wrapped_lines(view, CELL_DEGRADED, comparison_gap_text(&cmp->gaps[i], ar));
		else
			n_more += cmp->gaps[i].brokers.n;
	}
	if (n_more > 0)
		view_line(view, CELL_DEGRADED, "The settings of %s are unknown.",
			view_counted(view, n_more, "more broker"));
}

static void describe(struct view *view)
{
	const struct broker_comparison *cmp = view->state;
	struct arena *ar = view->page.text;

	if (cmp->selected.n == 1)
		view_title(view, "Broker %d: ", cmp->selected.v[0]);
	view_title(view, "%s", comparison_headline(cmp, ar));
	describe_gaps(view, cmp);
	view_empty(view, "There is no setting to show.");
	if (cmp->n_rows == 0)
		return;
	dur_ms age = mono_since(view->cl->brokers_seen, cmp->oldest);

	wrapped_lines(view, CELL_DIM, comparison_hidden_text(cmp, ar));
	if (age > STALE_MS)
		view_line(view, CELL_DEGRADED, "The oldest answer is %s old.", UNITS_DUR(age));
}

const struct view_type broker_config_list = {
	.tab = "brokers",
	.where = IN_BROKER_CONFIGS,
	.asks = ASK_BROKER_CONFIGS,
	.state_size = sizeof(struct broker_comparison),
	.close = close_view,
	.rebuild_on = CHG_BROKERS | CHG_LINKS | CHG_METADATA,
	.describe = describe,
	.enter = enter,
	.copy = copy,
	.fields = fields,
	.noun = "row",
	.count = count,
	.load = load,
	.key = key_of,
	.order = order,
	.order_text = "differences first",
	.tie_text = "differences",
	.fits_shown = true,
};
