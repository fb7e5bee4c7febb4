/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the --offset-json-file of kafka-delete-records, in which -1 is the end of a log. */
#include <stdlib.h>

#include "base/err.h"
#include "base/json.h"
#include "base/str.h"
#include "core/removal/cut.h"
#include "core/traffic/answers.h"

enum { ROWS_MAX = 200000 };

#define EXAMPLE "{\"partitions\": [{\"topic\": \"orders\", \"partition\": 0, \"offset\": 41}]}"

static bool read_row(const json_t *entry, struct arena *ar, struct cut_row *row, struct err *err)
{
	const char *topic;
	int64_t partition, offset;

	if (!json_is_object(entry))
		return err_set(err, ERR_FORMAT, "expected an object, found %s", json_kind(entry));
	if (!json_need_str(entry, "topic", &topic, err) ||
		!json_need_i64(entry, "partition", 0, INT32_MAX, &partition, err) ||
		!json_need_i64(entry, "offset", -1, OFFSET_MAX, &offset, err))
		return false;
	if (!topic_name_is_legal(topic))
		return err_set(
			err, ERR_FORMAT, "\"%s\" is not a topic's name", STR_QUOTE(topic, 80));
	*row = (struct cut_row){ .topic = arena_strdup(ar, topic),
		.partition = (int32_t)partition };
	if (offset >= 0)
		row->target = (struct cut_target){ .kind = CUT_BEFORE_OFFSET, .n = offset };
	return true;
}

static int row_cmp(const void *a, const void *b)
{
	const struct cut_row *x = a, *y = b;
	int order = topic_name_cmp(x->topic, y->topic);

	return order != 0 ? order : ids_cmp(&x->partition, &y->partition);
}

static bool read_rows(const json_t *top, struct arena *ar, struct cut_rows *out, struct err *err)
{
	const json_t *list = json_object_get(top, "partitions");
	size_t n = json_array_size(list);
	int64_t version = 1;

	if (!json_opt_i64(top, "version", 1, 1, &version, err))
		return false;
	if (n == 0)
		return err_set(err, ERR_FORMAT, "it lists no partitions. Write " EXAMPLE);
	if (n > ROWS_MAX)
		return err_set(err, ERR_LIMIT, "it lists more than 200,000 partitions");
	*out = (struct cut_rows){ .v = arena_alloc(ar, n * sizeof(*out->v)), .n = n };
	for (size_t i = 0; i < n; i++)
		if (!read_row(json_array_get(list, i), ar, &out->v[i], err))
			return err_wrap(err, "entry %zu", i + 1);
	qsort(out->v, n, sizeof(*out->v), row_cmp);
	for (size_t i = 1; i < n; i++)
		if (row_cmp(&out->v[i - 1], &out->v[i]) == 0)
			return err_set(err, ERR_FORMAT,
				"it lists partition %d of %s twice. Remove one entry",
				out->v[i].partition, out->v[i].topic);
	return true;
}

bool cut_read_json(
	const char *text, size_t n, struct arena *ar, struct cut_rows *out, struct err *err)
{
	json_t *top = json_read_object(text, n, err);
	bool is_read = top && read_rows(top, ar, out, err);

	json_decref(top);
	return is_read;
}
