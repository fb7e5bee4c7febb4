/* SPDX-License-Identifier: Apache-2.0 */
/* The release of a broker, by its answer to ApiVersions. */
#include "wire/release.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/releases.h"
#include "tests/lib/unit.h"

enum { PRODUCE = 0, FETCH = 1, ALTER_REASSIGNMENTS = 45, KEYS_MAX = 128 };

/* A line of tests/cases/releases.txt. */
struct offer {
	char release[16];
	struct wire_range apis[KEYS_MAX];
	struct wire_versions vs;
};

static struct arena *ar;
static FILE *cases;

static int begin(void **unused)
{
	const char *top = getenv("top_srcdir");

	ar = arena_new(0);
	cases = fopen(arena_printf(ar, "%s/tests/cases/releases.txt", top ? top : "."), "r");
	return !cases;
}

static int end(void **unused)
{
	arena_free(&ar);
	return fclose(cases);
}

static void support(struct offer *offer, long level)
{
	features_need(&offer->vs.features, METADATA_FEATURE)->supported = (int16_t)level;
}

static void add_api(struct offer *offer, long key, long version)
{
	offer->apis[offer->vs.n++] =
		(struct wire_range){ .key = (int16_t)key, .max = (int16_t)version };
}

static bool read_offer(struct offer *offer)
{
	char line[1024], *at;

	do {
		if (!fgets(line, sizeof(line), cases))
			return false;
	} while (line[0] == '#');
	*offer = (struct offer){ .vs.v = offer->apis };
	at = strchr(strchr(line, ' ') + 1, ' ');
	*strchr(strchr(line, '.') + 1, '.') = '\0';
	assert_true(str_copy(offer->release, sizeof(offer->release), line));
	long level = strtol(at, &at, 10);

	if (level > 0)
		support(offer, level);
	while (*at == ' ') {
		long key = strtol(at, &at, 10);

		add_api(offer, key, strtol(at + 1, &at, 10));
	}
	return true;
}

static void read_newest(struct offer *offer)
{
	while (read_offer(offer))
		continue;
}

static const char *name_of(const struct offer *offer)
{
	struct wire_release found = wire_release_of(&offer->vs);
	const char *name = release_name(
		(struct release){ .version = found.version, .match = found.match }, ar);

	return name ? name : "unknown";
}

static void each_release_is_recognized_in_each_mode(void **unused)
{
	struct offer offer;
	int n = 0;

	for (; read_offer(&offer); n++)
		assert_string_equal(name_of(&offer),
			str_same(offer.release, "1.0") ? "unknown" : offer.release);
	assert_true(n > 60);
}

static void an_unknown_level_means_a_later_release(void **unused)
{
	struct offer offer;

	read_newest(&offer);
	support(&offer, wire_release_of(&offer.vs).metadata_level + 1);
	assert_string_equal(name_of(&offer), "4.4 or later");
}

static void an_unknown_request_means_a_later_release(void **unused)
{
	struct offer offer;

	read_newest(&offer);
	add_api(&offer, 10000, 0); /* of a vendor */
	assert_string_equal(name_of(&offer), "4.4");
	offer.apis[PRODUCE].max++;
	assert_string_equal(name_of(&offer), "4.4 or later");
	offer.apis[PRODUCE].max--;
	add_api(&offer, 120, 0);
	assert_string_equal(name_of(&offer), "4.4 or later");
}

static void a_selection_of_requests_gives_no_exact_release(void **unused)
{
	struct offer offer = { .vs.v = offer.apis };

	add_api(&offer, FETCH, 11);
	assert_string_equal(name_of(&offer), "unknown");
	add_api(&offer, ALTER_REASSIGNMENTS, 0);
	assert_string_equal(name_of(&offer), "2.4 or later");
	support(&offer, 7);
	add_api(&offer, FETCH, 16);
	assert_string_equal(name_of(&offer), "3.7 or later");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			each_release_is_recognized_in_each_mode, begin, end),
		cmocka_unit_test_setup_teardown(an_unknown_level_means_a_later_release, begin, end),
		cmocka_unit_test_setup_teardown(
			an_unknown_request_means_a_later_release, begin, end),
		cmocka_unit_test_setup_teardown(
			a_selection_of_requests_gives_no_exact_release, begin, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
