/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzzes the reader of run files: what it accepts begins with JSON, and can be written again. */
#include "fuzz.h"

#include <assert.h>

#include "base/json.h"
#include "base/map.h"
#include "base/str.h"
#include "core/run/run.h"

const char *const fuzz_words[] = { "{", "}", "[", "]", ",", ":", "\"", "\\u0000", "null", "-", "0",
	"2147483648", "\"any\",", "\"from\":[],", "\"rates\":[],", "\"version\":2,", "\xff",
	"\"count\":", "\n" };
const size_t fuzz_n_words = sizeof(fuzz_words) / sizeof(fuzz_words[0]);

static void fuzz_run_file(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct err err = { 0 };
	struct run *run = run_read((const char *)bytes, n, &err);
	struct strbuf first, second;

	assert(!run == (err.text[0] != '\0'));
	if (!run)
		return;
	json_t *top = json_loadb((const char *)bytes, n, JSON_DISABLE_EOF_CHECK, NULL);
	struct cluster empty = { .topic_by_name = map_new() };
	struct plan *inverse = run_inverse(run, &empty);

	bool may_have_changes = json_integer_value(json_object_get(top, "version")) >= 9;

	assert(top);
	assert(may_have_changes ||
		json_array_size(json_object_get(top, "partitions")) == run->n_parts);
	json_decref(top);
	plan_free(&inverse);
	map_free(&empty.topic_by_name, NULL);
	strbuf_init(&first);
	strbuf_init(&second);
	run_write(run, &first);
	run_free(&run);
	run = run_read(first.s, first.len, NULL);
	assert(run);
	run_write(run, &second);
	assert(str_same(first.s, second.s));
	strbuf_fini(&first);
	strbuf_fini(&second);
	run_free(&run);
}

const char fuzz_corpus[] = "tests/fuzz/runs";

const struct fuzz_target fuzz_targets[] = {
	{ .name = "run-file", .n_ways = 1, .run = fuzz_run_file }
};
const size_t fuzz_n_targets = sizeof(fuzz_targets) / sizeof(fuzz_targets[0]);
