/* SPDX-License-Identifier: Apache-2.0 */
/* Adds lines to an incident report, and has the phrases that they share. */
#include <string.h>

#include "core/run/run_list.h"
#include "incident_parts.h"

enum { DAY_MS = 86400000, DATE_BYTES = sizeof("2026-01-02") };

struct incident_line *incident_add(struct incident_draft *dr, enum incident_section section,
	const char *kind, const char *label, const char *fmt, ...)
{
	struct incident_lines *lines = &dr->out->sections[section];
	struct incident_line *line = array_push(lines->v, lines->n, lines->cap);
	va_list ap;

	*line = (struct incident_line){
		.kind = kind, .label = label, .length = -1, .n_partitions = -1, .n_records = -1
	};
	va_start(ap, fmt);
	line->text = arena_vprintf(dr->ar, fmt, ap);
	va_end(ap);
	return line;
}

const char *incident_copy(const struct incident_draft *dr, const char *text)
{
	return text ? arena_strdup(dr->ar, text) : NULL;
}

const char *incident_date(const struct incident_draft *dr, wall_ms at)
{
	char text[UNITS_TEXT_MAX] = "";

	units_rfc3339(text, at);
	return arena_printf(dr->ar, "%-10.10s %.8s", text, text + DATE_BYTES);
}

const char *incident_time(const struct incident_draft *dr, wall_ms at)
{
	const char *date = incident_date(dr, at);

	return at.ms / DAY_MS == dr->until.ms / DAY_MS ? date + DATE_BYTES : date;
}

const char *incident_range(
	const struct incident_draft *dr, wall_ms from, const char *word, wall_ms to)
{
	bool is_one_day = from.ms / DAY_MS == to.ms / DAY_MS;

	return arena_printf(dr->ar, "%s %s %s", incident_time(dr, from), word,
		is_one_day ? incident_time(dr, to) : incident_date(dr, to));
}

const char *incident_names(const struct incident_draft *dr, const struct map *names, size_t max)
{
	struct map_iter it = map_iter(names);
	SCOPED_STRBUF(text);
	const char *name;

	for (size_t i = 0; i < max && map_next(&it, &name, NULL); i++)
		strbuf_printf(&text, "%s%s", i > 0 ? ", " : "", STR_QUOTE(name, 300));
	if (map_count(names) > max)
		strbuf_printf(
			&text, " and %s more", UNITS_COUNT((int64_t)(map_count(names) - max)));
	return strbuf_to_arena(&text, dr->ar);
}

void incident_add_name(struct map *names, const char *name)
{
	if (name)
		map_set(names, name, names);
}

const char *incident_command(const struct incident_draft *dr, const char *command)
{
	const struct run_list *runs = dr->question->world->runs;
	const char *cluster = runs ? runs->options.cluster : NULL;

	return arena_printf(dr->ar, "kafops %s%s", command, cluster ? cluster : "");
}

bool incident_has_time(const struct incident_draft *dr, wall_ms at)
{
	return at.ms >= dr->since.ms && at.ms <= dr->until.ms;
}

bool incident_has_event(const struct incident_draft *dr, const struct timeline_event *ev)
{
	return ev->at.ms >= dr->since.ms && timeline_earliest(ev).ms <= dr->until.ms;
}

bool incident_has_record(const struct incident_draft *dr, const struct record *re)
{
	return dr->cluster_id && str_same(re->cluster_id, dr->cluster_id) &&
		incident_has_time(dr, re->at);
}
