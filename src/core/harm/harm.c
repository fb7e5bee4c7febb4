/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a harm stops an item, and writes the options that accept it. */
#include "core/harm/harm.h"

#include <string.h>

#include "base/err.h"
#include "base/map.h"
#include "base/str.h"
#include "core/pattern/pattern.h"

const char *const unchecked_values[UNCHECKED_VALUES] = { UNCHECKED_SETTINGS, UNCHECKED_OFFSETS,
	UNCHECKED_LOG_DIRS, UNCHECKED_CONTROLLER, UNCHECKED_TOPICS };

/* ---- the rule ---- */

static bool is_item(const char *item, const char *value)
{
	size_t length = strcspn(item, "|");

	return length == strlen(value) && strncmp(item, value, length) == 0;
}

/* NULL after the last item of a prepared pattern such as "a|b". */
static const char *next_item(const char *item)
{
	const char *bar = strchr(item, '|');

	return bar ? bar + 1 : NULL;
}

/* A wide pattern such as ".*" is meant for topics, so it must not turn a check off. */
static bool spells_out(const struct pattern *pattern, const char *value)
{
	const char *item = pattern ? pattern_prepared(pattern) : NULL;

	while (item && !is_item(item, value))
		item = next_item(item);
	return item != NULL;
}

bool harm_stops(enum harm harm, const char *name, const struct consent *consent)
{
	if (harm == HARM_NONE)
		return false;
	if (consent->confirmed && harms_has(consent->confirmed, harm, name))
		return false;
	if (harm == HARM_LOSS)
		return !consent->accepts_loss;
	if (harm == HARM_UNCHECKED)
		return !spells_out(consent->pattern, name);
	return !pattern_matches(consent->pattern, name);
}

static bool is_unchecked_value(const char *item)
{
	for (size_t i = 0; i < UNCHECKED_VALUES; i++)
		if (is_item(item, unchecked_values[i]))
			return true;
	return false;
}

struct pattern *consent_pattern_new(const char *typed, struct err *err)
{
	struct pattern *pattern = pattern_new(typed, err);
	const char *item = pattern ? pattern_prepared(pattern) : NULL;

	for (; item; item = next_item(item)) {
		if (is_unchecked_value(item) || !str_starts(item, "unchecked:"))
			continue;
		err_set(err, ERR_USAGE, "there is no value \"%s\". Write %s, %s, %s, %s or %s",
			STR_QUOTEN(item, strcspn(item, "|"), 60), UNCHECKED_SETTINGS,
			UNCHECKED_OFFSETS, UNCHECKED_LOG_DIRS, UNCHECKED_CONTROLLER,
			UNCHECKED_TOPICS);
		pattern_free(&pattern);
		break;
	}
	return pattern;
}

/* ---- sets of harms ---- */

const char *harm_name(enum harm harm)
{
	static const char *const names[HARMS] = { [HARM_LOSS] = "loss",
		[HARM_OUTAGE] = "outage",
		[HARM_LESS_PROTECTION] = "less-protection",
		[HARM_UNCHECKED] = "unchecked" };

	return names[harm];
}

void harms_add(struct harms *hs, enum harm harm, const char *name)
{
	if (harm == HARM_NONE)
		return;
	if (!hs->names[harm])
		hs->names[harm] = map_new();
	map_set(hs->names[harm], name, hs->names[harm]); /* any value but NULL */
}

bool harms_has(const struct harms *hs, enum harm harm, const char *name)
{
	return hs->names[harm] && map_find(hs->names[harm], name);
}

size_t harms_count(const struct harms *hs, enum harm harm)
{
	return hs->names[harm] ? map_count(hs->names[harm]) : 0;
}

bool harms_is_empty(const struct harms *hs)
{
	for (enum harm harm = 0; harm < HARMS; harm++)
		if (harms_count(hs, harm) > 0)
			return false;
	return true;
}

void harms_fini(struct harms *hs)
{
	for (enum harm harm = 0; harm < HARMS; harm++)
		map_free(&hs->names[harm], NULL);
}

/* Appends each name that `listed` doesn't have yet. */
static void list_names(const struct map *names, struct map *listed, struct strbuf *pattern)
{
	struct map_iter it = map_iter(names);
	const char *name;

	while (map_next(&it, &name, NULL))
		if (!map_set(listed, name, listed))
			pattern_add_topic(pattern, name);
}

bool harms_put_options(const struct harms *hs, struct strbuf *out)
{
	struct map *listed = map_new();
	SCOPED_STRBUF(pattern);

	for (enum harm harm = 0; harm < HARMS; harm++)
		if (harm != HARM_LOSS && hs->names[harm])
			list_names(hs->names[harm], listed, &pattern);
	bool is_exact = map_count(listed) <= HARM_NAMES_LISTED;

	map_free(&listed, NULL);
	if (harms_count(hs, HARM_LOSS) > 0)
		strbuf_put(out, " --accept-data-loss");
	if (pattern.len > 0)
		strbuf_put_option(out, " --accept", is_exact ? pattern.s : "PATTERN");
	return is_exact;
}
