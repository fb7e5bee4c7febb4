/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Fuzz targets for what an operator types or pastes: `values` reads sizes, times and lists of
 * brokers, and `options` reads a command line with one word on each line.
 */
#include "fuzz.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "app/options.h"
#include "base/array.h"
#include "base/err.h"
#include "base/str.h"
#include "base/units.h"
#include "core/cluster/types/id_list.h"

enum { WORDS_MAX = 40 };

const char *const fuzz_words[] = { "\n", ",", "-", "--", "=", " ", ".", ",000", "MB", "GiB/s", "1h",
	"2147483647", "9223372036854775807", "\u2010", "\u2013", "\u201c", "\u201d", "\u00a0",
	"\xe2\x80", "\xff", "\x1b[31m", "\n--execute\n", "\n--drain\n", "\n--topic\n" };
const size_t fuzz_n_words = array_length(fuzz_words);

/* An accepted size must read the same as a plain number. */
static void check_size(const char *text)
{
	int64_t bytes;
	int64_t again;
	SCOPED_STRBUF(plain);

	if (!units_parse_bytes(text, &bytes))
		return;
	strbuf_printf(&plain, "%" PRId64, bytes);
	bool is_read = units_parse_bytes(plain.s, &again);

	assert(bytes >= 0 && is_read && again == bytes);
}

/* An accepted moment must read the same in RFC 3339, where a year has four digits. */
static void check_times(const char *text)
{
	const wall_ms now = { .ms = 1700000000000 };
	const int64_t year_10000_ms = 253402300800000;
	dur_ms duration;
	wall_ms moment;
	wall_ms again;

	if (units_parse_dur(text, &duration))
		assert(duration >= 0);
	if (!units_parse_moment(text, now, &moment) || moment.ms < 0 || moment.ms >= year_10000_ms)
		return;
	assert(units_parse_moment(UNITS_RFC3339(moment), now, &again));
	assert(again.ms == moment.ms);
}

/* An accepted list must read the same with plain commas. */
static void check_brokers(const char *text)
{
	struct ids brokers;
	struct ids again;
	SCOPED_STRBUF(plain);

	if (!id_list_parse(text, &brokers)) {
		assert(brokers.n == 0);
		return;
	}
	for (size_t i = 0; i < brokers.n; i++)
		strbuf_printf(&plain, "%s%" PRId32, i > 0 ? "," : "", brokers.v[i]);
	bool is_read = id_list_parse(plain.s, &again);

	assert(is_read && again.n == brokers.n);
	assert(memcmp(again.v, brokers.v, brokers.n * sizeof(*brokers.v)) == 0);
	ids_fini(&again);
	ids_fini(&brokers);
}

static void fuzz_values(int which, size_t way, const uint8_t *bytes, size_t n)
{
	SCOPED_STRBUF(text);

	strbuf_putn(&text, (const char *)bytes, n);
	for (char *rest = text.s; rest != NULL;) {
		const char *line = strsep(&rest, "\n");

		check_size(line);
		check_times(line);
		check_brokers(line);
	}
}

static void fuzz_options(int which, size_t way, const uint8_t *bytes, size_t n)
{
	char program[] = "kafops";
	char *argv[WORDS_MAX + 1] = { program };
	int argc = 1;
	struct options options;
	struct err err;
	SCOPED_STRBUF(text);

	strbuf_putn(&text, (const char *)bytes, n);
	for (char *rest = text.s; rest != NULL && *rest != '\0' && argc < WORDS_MAX;)
		argv[argc++] = strsep(&rest, "\n");
	err_init(&err);
	if (options_parse(argc, argv, &options, &err))
		options_fini(&options);
	else
		fuzz_check_failure(&err);
}

static bool is_seed(int which, size_t way, const char *name)
{
	return str_starts(name, fuzz_targets[which].name);
}

const char fuzz_corpus[] = "tests/fuzz/typed";

const struct fuzz_target fuzz_targets[] = {
	{ .name = "values", .which = 0, .n_ways = 1, .run = fuzz_values, .is_seed = is_seed },
	{ .name = "options", .which = 1, .n_ways = 1, .run = fuzz_options, .is_seed = is_seed },
};
const size_t fuzz_n_targets = array_length(fuzz_targets);
