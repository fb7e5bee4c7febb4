/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The settings of the topic in the view's argument, and the fields of `kafops configs`.
 * A row's key is the setting's name. it->of is a struct reported_config.
 */
#include "core/configs/configs.h"
#include "view/list/duty_lines.h"
#include "view/list/view.h"
#include "view/list/view_needs.h"
#include "view/topics/partition_fields.h"

static const struct reported_config *config(const struct item *it)
{
	return it->of;
}

static bool is_override(const struct item *it)
{
	return config(it)->source == CONFIG_OF_TOPIC;
}

/* "604800000 (7d)" */
static struct value shown(const struct item *it, const char *real)
{
	const char *value = config_masked(config(it)->key, real);
	const char *plain = config_value_text(config(it)->key, value, it->ar);

	if (!value)
		return value_none(!is_override(it));
	return value_text(it->form == FORM_DATA || plain == value
			? value
			: item_printf(it, "%s (%s)", value, plain));
}

static struct value get_value(const struct item *it)
{
	return shown(it, config(it)->value);
}

static struct value get_default(const struct item *it)
{
	return is_override(it) || it->form == FORM_DATA ? shown(it, config(it)->without_override)
							: value_none(true);
}

static struct value get_source(const struct item *it)
{
	return value_ranked(config(it)->source, is_override(it) ? CELL_NORMAL : CELL_DIM,
		config_source_name(config(it)->source));
}

static struct value get_override(const struct item *it)
{
	return value_of(VALUE_BOOL, is_override(it));
}

static const struct field fields[] = {
	{ field_text, "SETTING", "name", FIELD_NAME | FIELD_SEARCH,
		offsetof(struct reported_config, key), .min = 20, .fit = 28, .max = 80,
		.json = "name" },
	{ get_value, "VALUE", "value", FIELD_GROWS | FIELD_BY_TEXT | FIELD_SEARCH, .min = 10,
		.fit = 22, .max = 200, .json = "value" },
	{ get_source, "SOURCE", "source", .min = 7, .json = "source" },
	{ get_default, "WITHOUT OVERRIDE", "without_override", FIELD_GROWS | FIELD_BY_TEXT,
		.min = 16, .fit = 18, .max = 200, .need = 1, .json = "without_override" },
	{ topic_get_name, .json = "topic" },
	{ get_override, .word = "overrides", "is set on the topic" },
	{ 0 },
};

static bool load(struct item *it)
{
	const struct described_topic *dt = described_find(it->cl, it->view->arg);

	it->of = dt && it->at < dt->n ? &dt->v[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return config(it)->key;
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, !is_override(it));
}

static void describe(struct view *view)
{
	const struct described_topic *dt = described_find(view->cl, view->arg);
	size_t n = 0;

	for (size_t i = 0; dt && i < dt->n; i++)
		n += dt->v[i].source == CONFIG_OF_TOPIC;
	view_title(view, "Config of %s", view->arg);
	duty_lines_of_topic(view, view->arg);
	if (dt)
		view_title(view, ": %s", view_counted(view, n, "override"));
	else
		view_empty(
			view, "The config is unknown: %s.", why_undescribed(view->cl, view->arg));
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	need_topic(needs, NEED_TOPIC_SETTINGS, view->arg);
}

const struct view_type config_list = {
	.tab = "topics",
	.where = IN_CONFIGS,
	.rebuild_on = CHG_GROUPS,
	.describe = describe,
	.fields = fields,
	.noun = "setting",
	.load = load,
	.key = key_of,
	.order = order,
	.order_text = "overrides first",
	.tie_text = "name",
	.needs = add_needs,
};
