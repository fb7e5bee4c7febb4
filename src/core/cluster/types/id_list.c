/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a typed list of broker ids. */
#include "core/cluster/types/id_list.h"

#include <string.h>

#include "base/oddchar.h"
#include "base/str.h"

/* No cluster has so many brokers, so a longer list of ranges is a typing error. */
enum { RANGES_MAX_IDS = 2000 }; /* as in ID_LIST_LIMIT */

enum reading { READ_OK, READ_INVALID, READ_TOO_LONG };

/* Returns -1 if no id is at *s. */
static int32_t read_id(const char **s)
{
	size_t length = strspn(*s, "0123456789");
	int32_t id = str_number(*s, length);

	*s += length;
	return id;
}

static bool read_dash(const char **s)
{
	size_t length = **s == '-' ? 1 : oddchar_length(*s, '-');

	*s += length;
	return length > 0;
}

/* Reads "3" or "3-5". */
static enum reading read_item(const char **s, struct ids *out)
{
	int32_t first = read_id(s);
	int32_t last = first;

	if (first < 0)
		return READ_INVALID;
	if (read_dash(s)) {
		last = read_id(s);
		if (last < first)
			return READ_INVALID;
		if ((int64_t)out->n + last - first >= RANGES_MAX_IDS)
			return READ_TOO_LONG;
	}
	for (int64_t id = first; id <= last; id++)
		ids_push(out, (int32_t)id);
	return READ_OK;
}

static enum reading read_list(const char *text, struct ids *out)
{
	text = oddchar_skip_blanks(text);
	for (;;) {
		enum reading reading = read_item(&text, out);

		text = oddchar_skip_blanks(text);
		if (reading != READ_OK || *text == '\0')
			return reading;
		if (*text == ',')
			text = oddchar_skip_blanks(text + 1);
	}
}

bool id_list_parse(const char *text, struct ids *out)
{
	*out = (struct ids){ 0 };
	if (read_list(text, out) == READ_OK)
		return true;
	ids_fini(out);
	return false;
}

bool id_list_is_too_long(const char *text)
{
	struct ids ids = { 0 };
	enum reading reading = read_list(text, &ids);

	ids_fini(&ids);
	return reading == READ_TOO_LONG;
}
