/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the texts of the page Start into the plan's settings, and back. */
#include <inttypes.h>
#include <string.h>

#include "base/oddchar.h"
#include "view/plans/plan_form.h"

enum { MINUTE_MS = 60 * 1000, HOUR_MS = 60 * MINUTE_MS };

static struct start_text *text_at(struct plan_form *form, enum start_field id)
{
	return &form->start.texts[id - TEXT_THROTTLE];
}

const struct start_text *start_form_text(const struct plan_form *form, enum start_field id)
{
	return &form->start.texts[id - TEXT_THROTTLE];
}

/* ---- from the settings. The texts are exact, because each edit reads them all. ---- */

static void fill_rate(struct start_text *text, int64_t rate)
{
	char size[UNITS_TEXT_MAX];

	str_printf(text->typed, FORM_TEXT_MAX, "%s/s", plan_size_text(size, rate));
}

static void fill_time(struct start_text *text, int64_t ms)
{
	if (ms % HOUR_MS == 0)
		str_printf(text->typed, FORM_TEXT_MAX, "%" PRId64 "h", ms / HOUR_MS);
	else if (ms % MINUTE_MS == 0)
		str_printf(text->typed, FORM_TEXT_MAX, "%" PRId64 "min", ms / MINUTE_MS);
	else
		str_printf(text->typed, FORM_TEXT_MAX, "%" PRId64 "s", (ms + 999) / 1000);
}

/* Once it is in the field, no new proposal replaces the throttle. */
static void fill_throttle(struct plan_form *form)
{
	const struct plan_settings *settings = &form->fa.settings;
	struct start_text *text = text_at(form, TEXT_THROTTLE);
	char rate[UNITS_TEXT_MAX + sizeof("/s")];

	if (settings->within > 0) {
		fill_time(text, settings->within);
	} else if (form->has_chosen_throttle && settings->throttle > 0) {
		fill_rate(text, settings->throttle);
	} else if (form->has_chosen_throttle) {
		str_printf(text->typed, FORM_TEXT_MAX, "none");
	} else if (settings->throttle > 0) {
		str_printf(rate, sizeof(rate), "%s/s", UNITS_BYTES(settings->throttle));
		start_form_type(form, TEXT_THROTTLE, rate);
		form->start.is_proposed = true;
	}
}

static void fill_as_typed(struct plan_form *form, const char *lines)
{
	char line[FORM_TEXT_MAX];

	for (enum start_field id = TEXT_THROTTLE; id < TEXT_CONFIRM; id++) {
		size_t length = strcspn(lines, "\n");

		str_printf(line, sizeof(line), "%.*s", (int)length, lines);
		start_form_type(form, id, line);
		lines += length + (lines[length] != '\0');
	}
}

void start_form_open(struct plan_form *form)
{
	const struct plan_settings *settings = &form->fa.settings;

	start_form_type(form, TEXT_CONFIRM, "");
	if (form->ed->choices.typed) {
		fill_as_typed(form, form->ed->choices.typed);
		return;
	}
	if (settings->timetable)
		str_printf(text_at(form, TEXT_TIMETABLE)->typed, FORM_TEXT_MAX, "%s",
			settings->timetable);
	if (settings->give_way)
		str_printf(text_at(form, TEXT_GIVE_WAY)->typed, FORM_TEXT_MAX, "%s",
			settings->give_way);
	if (form->ed->choices.dir_throttle > 0 && !text_at(form, TEXT_DIR_THROTTLE)->typed[0])
		fill_rate(text_at(form, TEXT_DIR_THROTTLE), form->ed->choices.dir_throttle);
	if (!text_at(form, TEXT_THROTTLE)->typed[0])
		fill_throttle(form);
}

/* ---- to the settings ---- */

static int64_t read_dir_throttle(struct start_text *text)
{
	int64_t rate = 0;

	if (!text->typed[0] || (plan_input_rate(text->typed, &rate, NULL) && rate > 0))
		return rate;
	err_set(&text->error, ERR_USAGE, "Type a rate with a unit (50MiB/s).");
	return 0;
}

static void read_pacing(struct plan_form *form, enum start_field id)
{
	struct start_text *text = text_at(form, id);
	const char *typed = plan_input_pacing(text->typed);

	if (!typed)
		return;
	if (!form->has_chosen_throttle || form->fa.settings.throttle == 0)
		err_set(&text->error, ERR_USAGE, "This needs a rate as the throttle.");
	else if (!plan_form_set_pacing(form, id == TEXT_TIMETABLE, typed, &text->error))
		oddchar_explain(typed, &text->error);
}

/* The settings can't hold an unfinished text, so the draft gets the texts themselves. */
static void keep_if_invalid(struct plan_form *form)
{
	struct plan_choices choices = form->ed->choices;
	bool has_error = false;
	SCOPED_STRBUF(lines);

	for (enum start_field id = TEXT_THROTTLE; id < TEXT_CONFIRM; id++) {
		has_error |= text_at(form, id)->error.code != 0;
		strbuf_printf(&lines, "%s\n", text_at(form, id)->typed);
	}
	choices.typed = lines.s;
	if (has_error)
		plan_edit_choose(form->ed, choices);
}

void start_form_type(struct plan_form *form, enum start_field id, const char *text)
{
	struct start_text *throttle = text_at(form, TEXT_THROTTLE);

	text_at(form, TEXT_CONFIRM)->typed[0] = '\0';
	str_printf(text_at(form, id)->typed, FORM_TEXT_MAX, "%s", text);
	if (id == TEXT_CONFIRM)
		return;
	for (size_t i = 0; i < START_TEXTS; i++)
		err_init(&form->start.texts[i].error);
	form->start.is_proposed &= id != TEXT_THROTTLE;
	form->ed->choices.typed = NULL;
	plan_form_reset_throttles(form, read_dir_throttle(text_at(form, TEXT_DIR_THROTTLE)));
	if (throttle->typed[0])
		plan_form_set_throttle(form, throttle->typed, &throttle->error);
	read_pacing(form, TEXT_TIMETABLE);
	read_pacing(form, TEXT_GIVE_WAY);
	keep_if_invalid(form);
}

bool start_form_needs_throttle(const struct plan_form *form)
{
	struct plan_totals totals = plan_check_totals(form->ed->check);

	return totals.bytes > 0 || totals.n_unsized > 0;
}

enum start_field start_form_next(const struct plan_form *form)
{
	enum start_field id = TEXT_THROTTLE;

	if (!form->has_chosen_throttle && start_form_needs_throttle(form))
		return id;
	while (id < TEXT_CONFIRM && !start_form_text(form, id)->error.code)
		id++;
	return id;
}

enum harm start_form_harm(int id)
{
	if (id == BOX_LOSS)
		return HARM_LOSS;
	if (id == BOX_OUTAGE)
		return HARM_OUTAGE;
	return id == BOX_PROTECTION ? HARM_LESS_PROTECTION : HARM_NONE;
}
