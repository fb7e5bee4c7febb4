/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the rates, sizes and limits that plans use. */
#include "options_parts.h"

#include <string.h>

#include "base/array.h"
#include "base/err.h"
#include "base/str.h"

static bool parse_number(const char *text, size_t len, int min, int max, int32_t *out)
{
	char digits[UNITS_TEXT_MAX];
	int64_t n;

	if (!str_copyn(digits, sizeof(digits), text, len) || !str_to_i64(digits, min, max, &n))
		return false;
	*out = (int32_t)n;
	return true;
}

/* Reads "BROKER:DIR", "BROKER" or "DIR". */
static bool parse_place(const char *text, const char *end, struct dir_size *size)
{
	if (*text != '/') {
		size_t len = strcspn(text, ":=");

		if (!parse_number(text, len, 0, INT32_MAX, &size->broker))
			return false;
		if (text + len == end)
			return true;
		text += len + 1;
	}
	if (*text != '/')
		return false;
	while (end > text + 1 && end[-1] == '/') /* brokers report paths without it */
		end--;
	size->path = mem_strndup(text, (size_t)(end - text));
	return true;
}

static bool add_dir_size(struct options *opt, const char *value, struct err *err)
{
	const char *equals = strrchr(value, '=');
	struct dir_size size = { .broker = BROKER_NONE };

	if (!units_parse_bytes(equals ? equals + 1 : value, &size.bytes) || size.bytes == 0 ||
		str_ends(value, "/s") || (equals && !parse_place(value, equals, &size)))
		return err_set(err, ERR_USAGE,
			"write a size such as 2TB, or 3:/data/d2=500GiB for one log dir");
	array_insert(opt->dir_sizes, opt->plan.n_sizes, opt->plan.n_sizes);
	opt->dir_sizes[opt->plan.n_sizes - 1] = size;
	opt->plan.sizes = opt->dir_sizes;
	return true;
}

bool options_set_plan(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	int64_t *rate = id == OPT_THROTTLE ? &opt->plan.throttle : &opt->plan.dir_throttle;

	if (id == OPT_LOG_DIR_SIZE)
		return add_dir_size(opt, value, err);
	if (id == OPT_MAX_FILL)
		return parse_number(value, strlen(value) - str_ends(value, "%"), 1,
			       PLAN_FULL_PERCENT, &opt->plan.fill_percent) ||
			err_set(err, ERR_USAGE, "not a number from 1 to %d", PLAN_FULL_PERCENT);
	return (units_parse_bytes(value, rate) && *rate > 0) ||
		err_set(err, ERR_USAGE, "write bytes per second above 0, such as 50000000 or 50MB");
}
