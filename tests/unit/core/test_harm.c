/* SPDX-License-Identifier: Apache-2.0 */
/* The rule for harm, and the options that give consent. */
#include "core/harm/harm.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "tests/lib/unit.h"

static bool stops(enum harm harm, const char *name, bool accepts_loss, const char *accept)
{
	struct consent consent = { .accepts_loss = accepts_loss };

	consent.pattern = accept ? consent_pattern_new(accept, NULL) : NULL;
	bool result = harm_stops(harm, name, &consent);

	pattern_free(&consent.pattern);
	return result;
}

static void without_consent_each_harm_stops_its_item(void **state)
{
	assert_false(stops(HARM_NONE, "orders", false, NULL));
	for (enum harm harm = HARM_LOSS; harm < HARMS; harm++)
		assert_true(stops(harm, "orders", false, NULL));
}

static void an_option_accepts_only_its_own_kind_of_harm(void **state)
{
	assert_false(stops(HARM_LOSS, "orders", true, NULL));
	assert_true(stops(HARM_LOSS, "orders", false, ".*," UNCHECKED_OFFSETS));
	assert_true(stops(HARM_OUTAGE, "orders", true, "payments"));
	assert_false(stops(HARM_OUTAGE, "orders", false, "payments,ord.*"));
	assert_false(stops(HARM_LESS_PROTECTION, "orders", false, "orders"));
}

static void a_missing_check_is_accepted_only_by_its_own_name(void **state)
{
	assert_true(stops(HARM_UNCHECKED, UNCHECKED_SETTINGS, true, ".*"));
	assert_true(stops(HARM_UNCHECKED, UNCHECKED_SETTINGS, false, UNCHECKED_OFFSETS));
	assert_false(stops(HARM_UNCHECKED, UNCHECKED_SETTINGS, false, "a, " UNCHECKED_SETTINGS));
}

static void a_mistyped_check_is_refused_with_the_right_values(void **state)
{
	struct err err = { 0 };

	assert_null(consent_pattern_new("orders,unchecked:setings", &err));
	assert_non_null(strstr(err.text, "\"unchecked:setings\". Write unchecked:settings,"));
}

static void a_confirmation_covers_only_what_was_shown(void **state)
{
	struct harms shown = { 0 };
	struct consent consent = { .confirmed = &shown };

	harms_add(&shown, HARM_LOSS, "orders");
	assert_false(harm_stops(HARM_LOSS, "orders", &consent));
	assert_true(harm_stops(HARM_LOSS, "payments", &consent));
	assert_true(harm_stops(HARM_OUTAGE, "orders", &consent));
	harms_fini(&shown);
}

static void the_printed_options_have_each_name_once_and_escaped(void **state)
{
	struct harms hs = { 0 };
	SCOPED_STRBUF(text);

	assert_true(harms_put_options(&hs, &text));
	assert_string_equal(text.s, "");
	harms_add(&hs, HARM_LOSS, "logs");
	harms_add(&hs, HARM_OUTAGE, "orders.v2");
	harms_add(&hs, HARM_LESS_PROTECTION, "orders.v2");
	harms_add(&hs, HARM_LESS_PROTECTION, "audit");
	assert_true(harms_put_options(&hs, &text));
	assert_string_equal(text.s, " --accept-data-loss --accept 'orders\\.v2|audit'");
	harms_fini(&hs);
}

static void more_than_twenty_names_are_not_printed(void **state)
{
	struct harms hs = { 0 };
	SCOPED_STRBUF(text);
	char name[16];

	for (int i = 0; i <= HARM_NAMES_LISTED; i++) {
		assert_true(harms_put_options(&hs, &text));
		strbuf_clear(&text);
		str_printf(name, sizeof(name), "t%d", i);
		harms_add(&hs, HARM_OUTAGE, name);
	}
	assert_false(harms_put_options(&hs, &text));
	assert_string_equal(text.s, " --accept PATTERN");
	harms_fini(&hs);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_consent_each_harm_stops_its_item),
		cmocka_unit_test(an_option_accepts_only_its_own_kind_of_harm),
		cmocka_unit_test(a_missing_check_is_accepted_only_by_its_own_name),
		cmocka_unit_test(a_mistyped_check_is_refused_with_the_right_values),
		cmocka_unit_test(a_confirmation_covers_only_what_was_shown),
		cmocka_unit_test(the_printed_options_have_each_name_once_and_escaped),
		cmocka_unit_test(more_than_twenty_names_are_not_printed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
