/* SPDX-License-Identifier: Apache-2.0 */
/* The values of the page Start, and the settings that they give the plan. Pure. */
#ifndef VIEW_PLANS_START_FORM_H
#define VIEW_PLANS_START_FORM_H

#include "core/harm/harm.h"
#include "view/plans/goal_form.h"

/* The ids of the fields. */
enum start_field {
	TEXT_THROTTLE = GOAL_FIELDS,
	TEXT_DIR_THROTTLE,
	TEXT_TIMETABLE,
	TEXT_GIVE_WAY,
	TEXT_CONFIRM,
	BOX_PROTECTION,
	BOX_LOSS,
	BOX_OUTAGE,
	BOX_ADDITIONAL,
	BUTTON_TOOL
};

enum { START_TEXTS = TEXT_CONFIRM - TEXT_THROTTLE + 1 };

/* A finding's key is "NUMBER:ROW-KEY", or "NUMBER:" if it is about no row. */
#define START_ROW_FIRST_FINDING "0:"

struct start_text {
	char typed[FORM_TEXT_MAX];
	struct err error;
};

/* Cleared for each plan. */
struct start_form {
	struct start_text texts[START_TEXTS];
	bool is_proposed; /* the throttle, from measured copies */
};

/* Fills the empty fields from the plan's settings. */
void start_form_open(struct plan_form *form);
const struct start_text *start_form_text(const struct plan_form *form, enum start_field id);
/* A change of any other field clears the confirmation. */
void start_form_type(struct plan_form *form, enum start_field id, const char *text);
bool start_form_needs_throttle(const struct plan_form *form);
/* The first field that needs a value or a correction. The last one is TEXT_CONFIRM. */
enum start_field start_form_next(const struct plan_form *form);
/* The harm that a box accepts. HARM_NONE for any other field. */
enum harm start_form_harm(int id);

#endif
