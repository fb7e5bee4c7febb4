/* SPDX-License-Identifier: Apache-2.0 */
/* Writes an incident report as Markdown, in which no name can become a link, a tag or a format. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "view/incident/incident.h"

static bool is_letter_or_digit(char c)
{
	return (str_lower(c) >= 'a' && str_lower(c) <= 'z') || (c >= '0' && c <= '9');
}

/* A label begins each line with a name, so only inline markup matters. */
static bool is_markup(const char *text, const char *at)
{
	if (*at == '_')
		return at == text || !is_letter_or_digit(at[-1]) || !is_letter_or_digit(at[1]);
	if (*at == '.')
		return at - text >= 3 && str_starts(at - 3, "www");
	return strchr("\\`*[]<>&|~$@#", *at) || str_starts(at, "://");
}

static void put_text(struct strbuf *out, const char *text)
{
	SCOPED_STRBUF(printable);

	utf8_printable(&printable, text, strlen(text), false);
	for (const char *at = printable.s; *at; at++) {
		if (is_markup(printable.s, at))
			strbuf_putc(out, '\\');
		strbuf_putc(out, *at);
	}
}

/* A code span has no escapes. Its fence must be longer than any backticks in it. */
static void put_command(struct strbuf *out, const char *command)
{
	const char *padding = strchr(command, '`') ? " " : "";
	SCOPED_STRBUF(fence);

	do
		strbuf_putc(&fence, '`');
	while (strstr(command, fence.s));
	strbuf_printf(out, " Command: %s%s", fence.s, padding);
	utf8_printable(out, command, strlen(command), false);
	strbuf_printf(out, "%s%s", padding, fence.s);
}

void incident_put_section(
	const struct incident *incident, enum incident_section section, struct strbuf *out)
{
	for (size_t i = 0; i < incident->sections[section].n; i++) {
		const struct incident_line *line = &incident->sections[section].v[i];
		bool is_time = section == INCIDENT_TIMELINE && line->at.ms;

		if (line->is_detail)
			continue;
		strbuf_put(out, "- ");
		if (line->label)
			strbuf_printf(out, "**%s%s** ", line->label, is_time ? "" : ":");
		put_text(out, line->text);
		if (line->command)
			put_command(out, line->command);
		strbuf_putc(out, '\n');
	}
}

void incident_put_markdown(const struct incident *incident, struct strbuf *out)
{
	strbuf_put(out, "# ");
	put_text(out, incident->title);
	strbuf_printf(out, "\n\n%s\n", incident->period);
	for (enum incident_section section = 0; section < INCIDENT_SECTIONS; section++) {
		strbuf_printf(out, "\n## %s\n\n", incident_heading(section));
		incident_put_section(incident, section, out);
	}
}
