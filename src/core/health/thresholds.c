/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/thresholds.h"

#include <string.h>

#include "base/err.h"
#include "base/typed.h"

/* `text` is the number before the sign. */
static bool parse_percent(
	struct threshold *of, enum health_kind kind, const char *text, size_t len, struct err *err)
{
	if (kind != HEALTH_DIR_FULL)
		return err_set(err, ERR_USAGE,
			"only log-dir-full takes a percentage. Write a count, such as %s=1",
			health_kind_name(kind));
	of[kind] = (struct threshold){ .percent = typed_number(text, len) };
	if (of[kind].percent < 1 || of[kind].percent > 100)
		return err_set(err, ERR_USAGE,
			"write a whole percentage from 1 to 100, such as log-dir-full=80%%");
	return true;
}

static bool parse_one(struct threshold *of, const char *text, size_t len, struct err *err)
{
	size_t at = strcspn(text, "=") + 1;

	for (enum health_kind kind = 0; at <= len && kind < HEALTH_KINDS; kind++) {
		const char *name = health_kind_name(kind);

		if (!typed_is(text, at - 1, name))
			continue;
		if (text[len - 1] == '%')
			return parse_percent(of, kind, text + at, len - at - 1, err);
		of[kind] = (struct threshold){ .is_set = true,
			.from = typed_number(text + at, len - at) };
		if (typed_is(text + at, len - at, "off"))
			of[kind].from = 0;
		if (of[kind].from < 0)
			return err_set(err, ERR_USAGE, "write a number or off, such as %s=1", name);
		if (of[kind].from == 0 && health_kind_level(kind) == HEALTH_UNKNOWN)
			return err_set(err, ERR_USAGE,
				"%s can't be ignored, because an unknown state is never ok", name);
		return true;
	}
	return err_set(err, ERR_USAGE,
		"write KIND=N, such as under-replicated=10. man kafops-output lists the kinds");
}

bool thresholds_parse(struct threshold *of, const char *text, struct err *err)
{
	for (;; text++) {
		size_t len = strcspn(text, ",");

		if (!parse_one(of, text, len, err))
			return false;
		text += len;
		if (*text == '\0')
			return true;
	}
}

struct dir_percents thresholds_dir_percents(const struct thresholds *th)
{
	return (struct dir_percents){ .of[DIR_WARNING] = th->warning[HEALTH_DIR_FULL].percent,
		.of[DIR_CRITICAL] = th->critical[HEALTH_DIR_FULL].percent };
}

static bool is_reached(struct threshold threshold, size_t count)
{
	return threshold.from > 0 && (int64_t)count >= threshold.from;
}

enum health_level thresholds_level(const struct thresholds *th, enum health_kind kind, size_t count)
{
	struct threshold warning = th->warning[kind], critical = th->critical[kind];
	enum health_level usual = count > 0 ? health_kind_level(kind) : HEALTH_OK;

	if (is_reached(critical, count))
		return HEALTH_CRITICAL;
	if (is_reached(warning, count) || (warning.percent > 0 && count > 0))
		return HEALTH_WARNING;
	if (usual == HEALTH_OK || usual == HEALTH_UNKNOWN || (!warning.is_set && !critical.is_set))
		return usual;
	/* An unhealthy finding below --critical stays visible. */
	return !warning.is_set && critical.from > 0 ? HEALTH_WARNING : HEALTH_OK;
}

enum health_level thresholds_level_in(
	const struct thresholds *th, const struct health_report *report, enum health_kind kind)
{
	bool has_threshold = th->warning[kind].is_set || th->critical[kind].is_set;

	if (report->of[kind].is_critical && (!has_threshold || th->critical[kind].percent > 0))
		return HEALTH_CRITICAL;
	return thresholds_level(th, kind, report->of[kind].count);
}

enum health_level thresholds_status(const struct thresholds *th, const struct health_report *report)
{
	static const int ranks[] = {
		[HEALTH_UNKNOWN] = 1, [HEALTH_WARNING] = 2, [HEALTH_CRITICAL] = 3
	};
	enum health_level worst = HEALTH_OK;

	for (enum health_kind kind = 0; kind < HEALTH_KINDS; kind++) {
		enum health_level level = thresholds_level_in(th, report, kind);

		if (health_is_current(report, kind) && ranks[level] > ranks[worst])
			worst = level;
	}
	return worst;
}
