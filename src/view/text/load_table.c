/* SPDX-License-Identifier: Apache-2.0 */
/* Writes each value of a broker once, or as "before>after" if it changes. */
#include "view/text/load_table.h"

#include <inttypes.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/units.h"

#define CELLS " %11s %11s %11s %11s"

static const char *bytes_text(int64_t bytes, struct arena *ar)
{
	if (bytes <= 0)
		return bytes < 0 ? "?" : "0";
	return units_bytes_short(arena_alloc(ar, UNITS_TEXT_MAX), bytes);
}

static const char *bytes_change(int64_t before, int64_t after, struct arena *ar)
{
	if (before == after)
		return bytes_text(before, ar);
	return arena_printf(ar, "%s>%s", bytes_text(before, ar), bytes_text(after, ar));
}

static const char *count_change(int64_t before, int64_t after, struct arena *ar)
{
	if (before == after)
		return arena_printf(ar, "%" PRId64, before);
	return arena_printf(ar, "%" PRId64 ">%" PRId64, before, after);
}

const char *load_table_heading(int id_columns, struct arena *ar)
{
	return arena_printf(
		ar, "%*s" CELLS, id_columns, "BROKER", "REPLICAS", "LEADERS", "BYTES", "LED BYTES");
}

const char *load_table_row(int id_columns, int32_t broker, struct layout_load before,
	struct layout_load after, struct arena *ar)
{
	return arena_printf(ar, "%*d" CELLS, id_columns, broker,
		count_change(before.replicas, after.replicas, ar),
		count_change(before.leaders, after.leaders, ar),
		bytes_change(before.bytes, after.bytes, ar),
		bytes_change(before.led_bytes, after.led_bytes, ar));
}
