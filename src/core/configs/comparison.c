/* SPDX-License-Identifier: Apache-2.0 */
#include "core/configs/comparison.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/str.h"
#include "core/configs/configs.h"

/* ---- whether a setting differs ---- */

static bool is_id_address_or_path(const char *key)
{
	static const char *const keys[] = { "broker.id", "node.id", "broker.rack", "listeners",
		"advertised.listeners", "host.name", "advertised.host.name", "port",
		"advertised.port", "log.dirs", NULL };
	static const char *const endings[] = { ".dir", ".file", ".location", ".path", NULL };

	for (size_t i = 0; keys[i]; i++)
		if (str_same(key, keys[i]))
			return true;
	for (size_t i = 0; endings[i]; i++)
		if (str_ends(key, endings[i]))
			return true;
	return false;
}

static bool is_set(const struct reported_config *config)
{
	return config->value && config->source != CONFIG_OF_KAFKA;
}

bool variants_differ(const struct setting_variant *a, const struct setting_variant *b)
{
	if (a->config.is_sensitive || b->config.is_sensitive)
		return is_set(&a->config) != is_set(&b->config);
	return !config_values_same(a->config.value, b->config.value);
}

static bool has_different_values(const struct compared_setting *setting)
{
	for (size_t i = 0; i < setting->n_variants; i++)
		for (size_t j = 0; j < i; j++)
			if (variants_differ(&setting->variants[i], &setting->variants[j]))
				return true;
	return false;
}

static bool has_hidden_value(const struct compared_setting *setting)
{
	for (size_t i = 0; i < setting->n_variants; i++) {
		const struct reported_config *config = &setting->variants[i].config;

		if (config->is_sensitive && is_set(config))
			return true;
	}
	return false;
}

static void judge(struct broker_comparison *cmp, struct compared_setting *setting)
{
	bool differs = has_different_values(setting);

	if (differs && is_id_address_or_path(setting->key)) {
		setting->difference = DIFFERENCE_EXPECTED;
	} else if (differs) {
		setting->difference = DIFFERENCE_FOUND;
		cmp->n_different++;
	} else if (has_hidden_value(setting) && cmp->compared.n > 1) {
		setting->difference = DIFFERENCE_UNKNOWN;
		cmp->n_hidden++;
	} else if (cmp->n_gaps > 0) {
		setting->difference = DIFFERENCE_UNKNOWN;
	} else {
		setting->difference = DIFFERENCE_NONE;
	}
}

/* ---- which brokers are compared ---- */

/* NULL: the settings are known. An earlier answer doesn't count once the broker has failed. */
static const char *why_unknown(const struct cluster *cl, const struct broker *br)
{
	if (cluster_broker_alive(cl, br->id) == KNOW_ABSENT)
		return "the broker is down";
	if (br->description_fact.know == KNOW_UNREADABLE)
		return why_text(br->description_why);
	if (cluster_broker_accepts(br) == KNOW_ABSENT)
		return br->link.error;
	if (br->description_fact.know != KNOW_PRESENT)
		return "no answer yet";
	return NULL;
}

static void add_gap(struct broker_comparison *cmp, int32_t broker, const char *why)
{
	size_t at = 0;

	while (at < cmp->n_gaps && !str_same(cmp->gaps[at].why, why))
		at++;
	if (at == cmp->n_gaps) {
		array_insert(cmp->gaps, cmp->n_gaps, at);
		cmp->gaps[at].why = arena_strdup(cmp->ar, why);
	}
	ids_push(&cmp->gaps[at].brokers, broker);
}

static void add_brokers(
	struct broker_comparison *cmp, const struct cluster *cl, const struct ids *named)
{
	for (size_t i = 0; i < named->n; i++)
		if (!cluster_broker_find(cl, named->v[i]))
			ids_push(&cmp->unknown_ids, named->v[i]);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];
		const char *why = why_unknown(cl, br);

		if (named->n == 0 || ids_has(named->v, named->n, br->id))
			ids_push(&cmp->selected, br->id);
		if (why) {
			add_gap(cmp, br->id, why);
			continue;
		}
		ids_push(&cmp->compared, br->id);
		cmp->oldest = mono_earliest(cmp->oldest, br->description_fact.seen);
	}
}

/* ---- merging the brokers' sorted lists ---- */

struct cursor {
	int32_t broker;
	bool is_selected;
	const struct reported_config *next, *end;
};

/* NULL: all lists have ended. */
static const char *lowest_key(const struct cursor *cursors, size_t n)
{
	const char *lowest = NULL;

	for (const struct cursor *cursor = cursors; cursor < cursors + n; cursor++) {
		if (cursor->next == cursor->end)
			continue;
		if (!lowest || strcmp(cursor->next->key, lowest) < 0)
			lowest = cursor->next->key;
	}
	return lowest;
}

/* A broker lists a throttle, or the setting of a listener or plug-in, only if it is set. */
static struct reported_config take_config(struct cursor *cursor, const char *key)
{
	struct reported_config config = { .key = key, .source = CONFIG_OF_KAFKA };

	while (cursor->next < cursor->end && str_same(cursor->next->key, key))
		config = *cursor->next++;
	return config;
}

static struct setting_variant *variant_for(
	struct compared_setting *setting, struct reported_config config, struct arena *ar)
{
	size_t n = setting->n_variants;

	for (size_t i = 0; i < n; i++) {
		const struct reported_config *known = &setting->variants[i].config;

		if (known->source == config.source && str_same(known->value, config.value))
			return &setting->variants[i];
	}
	config.key = setting->key;
	if (config.value)
		config.value = arena_strdup(ar, config.value);
	array_insert(setting->variants, setting->n_variants, n);
	setting->variants[n].config = config;
	return &setting->variants[n];
}

static void add_setting(struct broker_comparison *cmp, struct cursor *cursors, const char *key)
{
	struct compared_setting setting = { .key = arena_strdup(cmp->ar, key) };

	for (struct cursor *cursor = cursors; cursor < cursors + cmp->compared.n; cursor++) {
		struct reported_config config = take_config(cursor, key);
		struct setting_variant *variant = variant_for(&setting, config, cmp->ar);

		ids_push(&variant->brokers, cursor->broker);
		if (cursor->is_selected) {
			ids_push(&variant->selected, cursor->broker);
			setting.is_set |= is_set(&config);
		}
	}
	judge(cmp, &setting);
	*array_push(cmp->settings, cmp->n_settings, cmp->cap_settings) = setting;
}

static void add_settings(struct broker_comparison *cmp, const struct cluster *cl)
{
	size_t n = cmp->compared.n;
	struct cursor *cursors = mem_array(n + 1, sizeof(*cursors));

	for (size_t i = 0; i < n; i++) {
		const struct broker *br = cluster_broker_find(cl, cmp->compared.v[i]);

		cursors[i].broker = br->id;
		cursors[i].is_selected = ids_has(cmp->selected.v, cmp->selected.n, br->id);
		cursors[i].next = br->description.v;
		cursors[i].end = br->description.v + br->description.n;
	}
	for (const char *key = lowest_key(cursors, n); key; key = lowest_key(cursors, n))
		add_setting(cmp, cursors, key);
	mem_free(&cursors);
}

/* ---- the result ---- */

static int rank(const struct compared_setting *setting)
{
	if (setting->difference == DIFFERENCE_FOUND)
		return 0;
	if (!setting->is_set)
		return 3;
	return is_id_address_or_path(setting->key) ? 2 : 1;
}

static int setting_cmp(const void *a, const void *b)
{
	const struct compared_setting *x = a, *y = b;
	int order = rank(x) - rank(y);

	return order ? order : strcmp(x->key, y->key);
}

static void add_rows(struct broker_comparison *cmp, const struct compared_setting *setting)
{
	for (size_t i = 0; i < setting->n_variants; i++) {
		struct comparison_row row = { .setting = setting,
			.variant = &setting->variants[i] };

		if (row.variant->selected.n > 0)
			*array_push(cmp->rows, cmp->n_rows, cmp->cap_rows) = row;
	}
}

void comparison_init(
	struct broker_comparison *cmp, const struct cluster *cl, const struct ids *named)
{
	*cmp = (struct broker_comparison){ .ar = arena_new(0) };
	add_brokers(cmp, cl, named);
	add_settings(cmp, cl);
	if (cmp->n_settings > 0)
		qsort(cmp->settings, cmp->n_settings, sizeof(*cmp->settings), setting_cmp);
	for (size_t i = 0; i < cmp->n_settings; i++)
		add_rows(cmp, &cmp->settings[i]);
}

static void setting_fini(struct compared_setting *setting)
{
	for (size_t i = 0; i < setting->n_variants; i++) {
		ids_fini(&setting->variants[i].brokers);
		ids_fini(&setting->variants[i].selected);
	}
	mem_free(&setting->variants);
}

void comparison_fini(struct broker_comparison *cmp)
{
	for (size_t i = 0; i < cmp->n_settings; i++)
		setting_fini(&cmp->settings[i]);
	for (size_t i = 0; i < cmp->n_gaps; i++)
		ids_fini(&cmp->gaps[i].brokers);
	mem_free(&cmp->settings);
	mem_free(&cmp->gaps);
	mem_free(&cmp->rows);
	ids_fini(&cmp->selected);
	ids_fini(&cmp->unknown_ids);
	ids_fini(&cmp->compared);
	arena_free(&cmp->ar);
	*cmp = (struct broker_comparison){ 0 };
}
