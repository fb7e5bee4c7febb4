/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/appraisal_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "core/cluster/appraisal.h"
#include "core/change/command.h"
#include "tests/lib/unit.h"

static const char *const three[] = { "orders.a", "orders.b", "orders.c" };
static const char *const groups[] = { "analytics", "audit", "billing", "export", "search", "stock" };
static char why[] = "no permission";

static void assert_writes(const struct appraisal *ap, int64_t now, bool is_warning, const char *expected)
{
	struct strbuf text;

	strbuf_init(&text);
	assert_int_equal(appraisal_text_writes(ap, 3, (mono_ms){ now }, &text), is_warning);
	assert_string_equal(text.s, expected);
	strbuf_fini(&text);
}

static void assert_groups(const struct appraisal *ap, bool is_warning, const char *expected)
{
	struct strbuf text;

	strbuf_init(&text);
	assert_int_equal(appraisal_text_groups(ap, 3, &text), is_warning);
	assert_string_equal(text.s, expected);
	strbuf_fini(&text);
}

static void while_writes_are_asked_for_it_is_told_when_again(void **state)
{
	struct appraisal ap = { .writes_pending = true };

	(void)state;
	assert_writes(&ap, 5000, false, "Checking for writes.");
	ap.writes_again.ms = 12000;
	assert_writes(&ap, 5000, false, "Checking for writes, 7 s left.");
	assert_writes(&ap, 11999, false, "Checking for writes, 1 s left.");
	assert_writes(&ap, 12000, false, "Checking for writes.");
}

static void what_was_written_to_is_named_and_counted(void **state)
{
	struct appraisal ap = { .writes_known = true };

	(void)state;
	assert_writes(&ap, 0, false, "No writes to these topics in the last 10 s.");
	ap.active = three;
	ap.n_active = 1;
	assert_writes(&ap, 0, true, "orders.a received writes in the last 10 s.");
	ap.n_active = 3;
	assert_writes(&ap, 0, true, "orders.a and 2 more received writes in the last 10 s.");
	ap.writes_known = false;
	ap.why_writes = why;
	assert_writes(&ap, 0, true, "orders.a and 2 more received writes in the last 10 s. Can't tell whether the other topics receive writes: no permission.");
	ap.n_active = 0;
	assert_writes(&ap, 0, true, "Can't tell whether these topics receive writes: no permission.");
}

static void groups_are_named_with_how_many_were_looked_at(void **state)
{
	struct appraisal ap = { .groups_pending = true };

	(void)state;
	assert_groups(&ap, false, "Checking consumer groups.");
	ap.groups_total = 5000;
	ap.groups_seen = 900;
	assert_groups(&ap, false, "Checking consumer groups, 900 of 5,000 done.");
	ap.groups_pending = false;
	ap.groups_known = true;
	assert_groups(&ap, true, "Checked 900 of 5,000 consumer groups. Others may have offsets on these topics, too.");
	ap.groups_seen = 5000;
	assert_groups(&ap, false, "No consumer group has offsets on these topics. kafops can't see readers that don't commit.");
	ap.groups = groups;
	ap.n_groups = 2;
	assert_groups(&ap, true, "Consumer groups with offsets on these topics: analytics, audit.");
	ap.n_groups = 6;
	assert_groups(&ap, true, "Consumer groups with offsets on these topics: analytics, audit, billing, export, search, stock.");
	ap.why_groups = why;
	ap.groups_seen = 4999;
	assert_groups(&ap, true, "Consumer groups with offsets on these topics: analytics, audit, billing, export, search, stock. Checked 4,999 of 5,000 consumer groups. Others may have offsets on these topics, too (no permission).");
	ap.groups_known = false;
	assert_groups(&ap, true, "Can't tell which consumer groups have offsets on these topics: no permission.");
}

static void the_lines_cover_what_says_the_same_and_nothing_else(void **state)
{
	struct appraisal ap = { .active = three, .n_active = 1, .writes_known = true };
	char topic[] = "orders.a";
	struct finding of_all = { .kind = "consumer-groups" }, other = { .kind = "many-topics" }, writer = { .kind = "last-writes", .topic = topic },
		       returns = { .kind = "auto-create", .topic = topic };

	(void)state;
	assert_false(appraisal_text_covers(NULL, &of_all));
	assert_true(appraisal_text_covers(&ap, &of_all));
	assert_false(appraisal_text_covers(&ap, &other));
	assert_true(appraisal_text_covers(&ap, &writer));
	assert_false(appraisal_text_covers(&ap, &returns));
	ap.n_active = 3;
	assert_false(appraisal_text_covers(&ap, &writer));
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(while_writes_are_asked_for_it_is_told_when_again),
		cmocka_unit_test(what_was_written_to_is_named_and_counted),
		cmocka_unit_test(groups_are_named_with_how_many_were_looked_at),
		cmocka_unit_test(the_lines_cover_what_says_the_same_and_nothing_else),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
