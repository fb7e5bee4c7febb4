/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the argument of a goal. */
#include <string.h>

#include "base/mem.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "core/goals/goal.h"

/* The readers move *s past what they read, and past the blanks around it. */
static bool read_number(const char **s, int32_t *out)
{
	const char *start = oddchar_skip_blanks(*s);
	size_t length = strspn(start, "0123456789");

	*out = str_number(start, length);
	*s = oddchar_skip_blanks(start + length);
	return *out >= 0;
}

static bool read_char(const char **s, char c)
{
	if (**s != c)
		return false;
	++*s;
	return true;
}

static bool read_broker(const char **s, struct ids *list)
{
	int32_t id;

	if (!read_number(s, &id))
		return false;
	ids_push(list, id);
	return true;
}

static bool read_list(struct goal *goal, const char *s)
{
	do {
		if (!read_broker(&s, &goal->brokers))
			return false;
		if (goal->kind == GOAL_REPLACE &&
			!(read_char(&s, '=') && read_broker(&s, &goal->replacements)))
			return false;
	} while (read_char(&s, ','));
	return !*s;
}

/* Returns what the argument should be, or NULL if it is valid. */
static const char *read_argument(struct goal *goal, const char *s)
{
	switch (goal->kind) {
	case GOAL_FIX_RACKS:
	case GOAL_SPREAD_LEADERS:
		return *s ? "no value" : NULL;
	case GOAL_FACTOR:
		if (!read_number(&s, &goal->factor) || *s || goal->factor < 1 ||
			goal->factor > REPLICAS_MAX)
			return "a number of replicas, such as 3";
		return NULL;
	case GOAL_DRAIN_DIR:
		if (!read_broker(&s, &goal->brokers) || !read_char(&s, ':') ||
			*oddchar_skip_blanks(s) != '/')
			return "a broker id and an absolute path, such as 3:/data/d2";
		goal->dir = mem_strdup(oddchar_skip_blanks(s));
		str_tidy_path(goal->dir);
		return NULL;
	case GOAL_REPLACE:
		return read_list(goal, s) ? NULL
					  : "broker ids as OLD=NEW, such as 8=11 or 8=11,9=12";
	default:
		return read_list(goal, s) ? NULL : "broker ids separated by commas, such as 8,9";
	}
}

static bool parse(struct goal *goal, const char *arg, struct err *err)
{
	const char *expected = read_argument(goal, arg);

	if (expected) {
		err_set(err, ERR_USAGE, "expected %s, but got '%s'", expected, arg);
		return oddchar_explain(arg, err);
	}
	for (uint32_t i = 0; i < goal->brokers.n; i++) {
		int32_t id = goal->brokers.v[i];

		if (ids_has(goal->brokers.v, i, id))
			return err_set(err, ERR_USAGE, "broker %d is listed twice", id);
		if (ids_has(goal->replacements.v, goal->replacements.n, id))
			return err_set(err, ERR_USAGE,
				"broker %d can't be both replaced and a replacement", id);
	}
	return true;
}

bool goal_parse(struct goal *goal, enum goal_kind kind, const char *arg, struct err *err)
{
	*goal = (struct goal){ .kind = kind, .start = -1, .shift = -1 };
	if (parse(goal, arg ? arg : "", err))
		return true;
	goal_fini(goal);
	return false;
}

void goal_fini(struct goal *goal)
{
	ids_fini(&goal->brokers);
	ids_fini(&goal->replacements);
	mem_free(&goal->dir);
}
