/* SPDX-License-Identifier: Apache-2.0 */
#include "base/typed.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/secret.h"
#include "tests/lib/unit.h"

#define COUNT(v) (sizeof(v) / sizeof((v)[0]))

static void assert_typed(const char *data, size_t n, bool blanks_too, const char *expected)
{
	struct secret out;

	secret_init(&out);
	typed_text(data, n, blanks_too, &out);
	assert_string_equal(secret_reveal(&out), expected);
	assert_int_equal(out.n, strlen(expected));
	secret_fini(&out);
}

static void line_ends_and_encodings_of_all_editors_give_the_same_text(void **state)
{
	static const struct { const char *data; size_t n; } same[] = {
#define DATA(s) { s, sizeof(s) - 1 }
		DATA("a\n\nb\xc3\xa9\n"), DATA("a\r\n\r\nb\xc3\xa9\r\n"), DATA("a\r\rb\xc3\xa9\r"), DATA("\xef\xbb\xbf" "a\n\nb\xc3\xa9\n"),
		DATA("\xff\xfe" "a\0\n\0\n\0b\0\xe9\0\n\0"), DATA("\xfe\xff" "\0a\0\r\0\n\0\r\0\n\0b\0\xe9\0\r\0\n"),
	};

	for (size_t i = 0; i < COUNT(same); i++) {
		assert_typed(same[i].data, same[i].n, false, "a\n\nb\xc3\xa9\n");
		assert_typed(same[i].data, same[i].n, true, "a\n\nb\xc3\xa9\n");
	}
	assert_typed("", 0, true, "");
	assert_typed("\xff\xfe\x3d\xd8\x00\xde", 6, true, "\xf0\x9f\x98\x80");
}

static void what_looks_like_a_blank_is_one_but_not_in_a_password(void **state)
{
	static const char data[] = "a\xc2\xa0=\xe2\x80\xaf\xe2\x80\x9cx\xe2\x80\x9d\xe2\x80\x8b\xe3\x80\x80" "b";

	assert_typed(data, sizeof(data) - 1, true, "a = \"x\" b");
	assert_typed(data, sizeof(data) - 1, false, data);
}

static void bytes_that_are_no_text_stay(void **state)
{
	assert_typed("f\xfcr\n", 4, true, "f\xfcr\n");
	assert_typed("\xff\xfe\x3d\xd8x\0", 6, true, "\xffx");
	assert_typed("\xff\xfex\0y", 5, true, "x\xff");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(line_ends_and_encodings_of_all_editors_give_the_same_text),
		cmocka_unit_test(what_looks_like_a_blank_is_one_but_not_in_a_password),
		cmocka_unit_test(bytes_that_are_no_text_stay),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
