/* SPDX-License-Identifier: Apache-2.0 */
#include "io/files/config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "core/pattern/policy.h"
#include "tests/lib/unit.h"

static void parse(const char *text, const char *profile, struct config *cf)
{
	struct err err;

	err_init(&err);
	if (!config_parse(text, strlen(text), "/etc/c", profile, cf, &err))
		fail_msg("%s", err.text);
}

static void assert_refused_n(const char *text, size_t n, const char *profile, const char *why)
{
	struct config cf;
	struct err err;

	err_init(&err);
	if (config_parse(text, n, "/etc/c", profile, &cf, &err))
		fail_msg("taken: %s", text);
	assert_string_equal(err.text, why);
	assert_null(cf.file);
	assert_int_equal(cf.n, 0);
}

static void assert_refused(const char *text, const char *why)
{
	assert_refused_n(text, strlen(text), NULL, why);
}

/* The text of `key` in profile a whose only line that is. */
static void assert_value(const char *line, const char *key, const char *expected)
{
	const struct config_value *cv;
	struct strbuf sb;
	struct config cf;

	strbuf_init(&sb);
	strbuf_printf(&sb, "[profile a]\n%s\n", line);
	parse(sb.s, "a", &cf);
	cv = config_find(&cf, key);
	assert_non_null(cv);
	assert_string_equal(cv->text, expected);
	assert_string_equal(cv->place, "/etc/c:2");
	config_fini(&cf);
	strbuf_fini(&sb);
}

/* ---- what is read -------------------------------------------------------------------- */

static void a_profile_has_its_own_keys(void **state)
{
	static const char text[] = "\xef\xbb\xbf# clusters\r\n\r\n[profile a]\r\nzookeeper = a:1\r\n  ; also one\r\n[ profile b.c-d_2 ]  # x\n\tzookeeper=b:1\nview = topics";
	struct config cf;

	parse(text, "b.c-d_2", &cf);
	assert_string_equal(cf.profile, "b.c-d_2");
	assert_int_equal(cf.n_names, 2);
	assert_string_equal(cf.names[0], "a");
	assert_int_equal(cf.n, 2);
	assert_string_equal(config_find(&cf, "zookeeper")->text, "b:1");
	assert_string_equal(config_find(&cf, "view")->place, "/etc/c:8");
	assert_null(config_find(&cf, "operate"));
	config_fini(&cf);
}

static void without_a_profile_only_names_are_told(void **state)
{
	struct config cf;

	parse("[profile a]\nview = topics\n", NULL, &cf);
	assert_int_equal(cf.n_names, 1);
	assert_int_equal(cf.n, 0);
	assert_null(cf.profile);
	config_fini(&cf);
	parse("", NULL, &cf);
	assert_int_equal(cf.n_names, 0);
	config_fini(&cf);
}

static void a_value_ends_at_a_comment_and_quotes_keep_what_they_hold(void **state)
{
	assert_value("zookeeper = a:1   # the one", "zookeeper", "a:1");
	assert_value("zookeeper = a:1/k#1", "zookeeper", "a:1/k#1");
	assert_value("zookeeper = \"a:1 # b\" # c", "zookeeper", "a:1 # b");
	assert_value("protected = \" gold.* \"", "protected", " gold.* ");
	assert_value("zookeeper=a=b", "zookeeper", "a=b");
	assert_value("zookeeper\t=\ta b", "zookeeper", "a b");
}

static void files_are_looked_for_beside_the_file_or_at_home(void **state)
{
	setenv("HOME", "/home/ops", 1);
	assert_value("command-config = client.properties", "command-config", "/etc/client.properties");
	assert_value("command-config = /x/c", "command-config", "/x/c");
	assert_value("command-config = ~/c", "command-config", "/home/ops/c");
	assert_value("zk-auth = digest:zk", "zk-auth", "digest:/etc/zk");
	assert_value("zk-auth = digest:~/zk", "zk-auth", "digest:/home/ops/zk");
	assert_value("zk-auth = sasl:zk", "zk-auth", "sasl:/etc/zk");
	assert_value("log-file = log/k", "log-file", "/etc/log/k");
}

static void a_key_may_be_protected_more_than_once(void **state)
{
	struct config cf;
	struct policy po;
	struct err err;

	err_init(&err);
	policy_init(&po);
	parse("[profile a]\nprotected = gold\\..*\nprotected = x,y\n", "a", &cf);
	assert_true(config_policy(&cf, &po, &err));
	assert_int_equal(po.n_protected, 2);
	assert_true(policy_protection(&po, "gold.a", NULL) == PROTECTION_PROFILE);
	assert_true(policy_protection(&po, "y", NULL) == PROTECTION_PROFILE);
	assert_int_equal(policy_protection(&po, "z", NULL), PROTECTION_NONE);
	policy_fini(&po);
	config_fini(&cf);
}

static void a_profile_makes_a_policy(void **state)
{
	struct config cf;
	struct policy po;
	struct err err;

	err_init(&err);
	policy_init(&po);
	parse("[profile a]\noperate = yes\ncluster-id = 9lk\ninternal-by-hand = yes\nmany-topics = 7\nmany-percent = 100\ngroup-topics = 3\n", "a", &cf);
	assert_true(config_policy(&cf, &po, &err));
	assert_true(po.operate && po.internal_by_hand && !po.protected_by_hand);
	assert_string_equal(po.profile, "a");
	assert_string_equal(po.expected_cluster_id, "9lk");
	assert_int_equal(po.many_topics, 7);
	assert_int_equal(po.many_percent, 100);
	assert_int_equal(po.group_topics, 3);
	policy_fini(&po);
	config_fini(&cf);
}

static void what_a_profile_does_not_say_stays_as_it_was(void **state)
{
	struct config cf;
	struct policy po;

	policy_init(&po);
	parse("[profile a]\n", "a", &cf);
	assert_true(config_policy(&cf, &po, NULL));
	assert_false(po.operate || po.internal_by_hand || po.protected_by_hand);
	assert_null(po.expected_cluster_id);
	assert_int_equal(po.many_topics, POLICY_MANY_TOPICS);
	policy_fini(&po);
	config_fini(&cf);
}

static void files_are_read_as_any_editor_saves_them(void **state)
{
	static const char *const lines[] = { /* profile a with operate = yes and tint = green */
		"[profile a]\roperate = Yes\rtint = Green\r", "\xef\xbb\xbf[Profile a]\r\nOPERATE = YES \t\r\nTint=GREEN\r\n",
		"[profile\302\240a]\noperate\xc2\xa0=\xc2\xa0yes\xc2\xa0\ntint = \xe2\x80\x9cgreen\xe2\x80\x9d\n",
		"# f\xfcr alle\n[profile a]\noperate = true\ntint = \"Green\" # x\n", "[profile a]\noperate=On\n\ttint\t=\tgreen\t\n",
	};
	char wide[256] = "\xff\xfe";
	struct config cf;

	for (size_t i = 0; i <= sizeof(lines) / sizeof(lines[0]); i++) {
		const char *text = lines[i == sizeof(lines) / sizeof(lines[0]) ? 0 : i];
		size_t n = strlen(text);
		struct err err;

		err_init(&err);
		for (size_t k = 0; k < n && i == sizeof(lines) / sizeof(lines[0]); k++) { /* UTF-16 */
			wide[2 * k + 2] = text[k];
			wide[2 * k + 3] = '\0';
		}
		if (i == sizeof(lines) / sizeof(lines[0]) ? !config_parse(wide, 2 * n + 2, "/etc/c", "a", &cf, &err) : !config_parse(text, n, "/etc/c", "a", &cf, &err))
			fail_msg("%zu: %s", i, err.text);
		assert_true(config_yes(config_find(&cf, "operate")));
		assert_string_equal(config_find(&cf, "tint")->text, "green");
		config_fini(&cf);
	}
	struct err unmarked = { 0 };

	assert_false(config_parse(wide + 2, 2 * strlen(lines[0]), "/etc/c", "a", &cf, &unmarked));
	assert_non_null(strstr(unmarked.text, "Save the file as UTF-8"));
}

/* ---- what is refused --------------------------------------------------------------------- */

static void a_complaint_says_line_and_column(void **state)
{
	static const struct { const char *text, *why; } cases[] = {
		{ "[profile a]\n  zookeper = a:1\n", "/etc/c: line 2, column 3: unknown key zookeper. Did you mean zookeeper?" },
		{ "[profile a]\nprotect = a\n", "/etc/c: line 2, column 1: unknown key protect. Did you mean protected?" },
		{ "[profile a]\nfrobnicate = 1\n", "/etc/c: line 2, column 1: unknown key frobnicate. kafops-config(5) lists all keys" },
		{ "[profile a]\nOperat = yes\n", "/etc/c: line 2, column 1: unknown key Operat. Did you mean operate?" },
		{ "view = topics\n", "/etc/c: line 1, column 1: this key belongs to no profile. Write [profile NAME] above it" },
		{ "[profle a]\n", "/etc/c: line 1, column 1: write [profile NAME] to begin a profile" },
		{ "[a]\n", "/etc/c: line 1, column 1: write [profile NAME] to begin a profile" },
		{ "[profile]\n", "/etc/c: line 1, column 1: write [profile NAME] to begin a profile" },
		{ "[profile ]\n", "/etc/c: line 1, column 10: a profile's name can have letters, digits, \".\", \"_\" and \"-\"" },
		{ "[profile a b]\n", "/etc/c: line 1, column 12: expected \"]\" after the profile's name, which can have letters, digits, \".\", \"_\" and \"-\"" },
		{ "[profile a", "/etc/c: line 1, column 11: expected \"]\" after the profile's name, which can have letters, digits, \".\", \"_\" and \"-\"" },
		{ "[profile a] x = y\n", "/etc/c: line 1, column 13: unexpected text after \"]\". Comments begin with #" },
		{ "[profile a]\n[profile a]\n", "/etc/c: line 2, column 10: profile a is defined twice in this file" },
		{ "[profile a]\nview = x\n\nview = y\n", "/etc/c: line 4, column 1: view is already set in line 2" },
		{ "[profile a]\nview\n", "/etc/c: line 2, column 1: expected [profile NAME], KEY = VALUE or a # comment" },
		{ "[profile a]\n= x\n", "/etc/c: line 2, column 1: the key before \"=\" is missing" },
		{ "[profile a]\nview =   # none\n", "/etc/c: line 2, column 10: view needs a value" },
		{ "[profile a]\nview = \"\"\n", "/etc/c: line 2, column 9: view needs a value" },
		{ "[profile a]\nview = \"x\n", "/etc/c: line 2, column 8: the closing quote is missing" },
		{ "[profile a]\nview = \"x\" y\n", "/etc/c: line 2, column 12: unexpected text after the closing quote. Comments begin with #" },
		{ "[profile a]\noperate = maybe\n", "/etc/c: line 2, column 11: operate is yes or no, not \"maybe\"" },
		{ "[profile a]\nmany-topics = 0\n", "/etc/c: line 2, column 15: many-topics is a number from 1 to 100000, not \"0\"" },
		{ "[profile a]\nmany-percent = 101\n", "/etc/c: line 2, column 16: many-percent is a number from 1 to 100, not \"101\"" },
		{ "[profile a]\ngroup-topics = 99999999999999999999\n", "/etc/c: line 2, column 16: group-topics is a number from 1 to 1000, not \"99999999999999999999\"" },
		{ "[profile a]\ntint = pink\n", "/etc/c: line 2, column 8: tint is red, green, yellow, blue, magenta or cyan, not \"pink\"" },
		{ "[profile a]\nview = \xc3\xa9 \x1b[31m\n", "/etc/c: line 2, column 10: a control character" },
		{ "[profile a]\nview = \xff\n", "/etc/c: line 2, column 8: a character that isn't UTF-8. Save the file as UTF-8" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
		assert_refused(cases[i].text, cases[i].why);
	assert_refused_n("[profile a]\nvi\0w = x\n", 20, NULL, "/etc/c: line 2, column 3: a NUL byte. Save the file as UTF-8 text");
}

static void an_error_in_another_profile_is_one(void **state)
{
	static const char text[] = "[profile a]\nview = topics\n[profile b]\noperat = yes\n";

	assert_refused_n(text, strlen(text), "a", "/etc/c: line 4, column 1: unknown key operat. Did you mean operate?");
}

static void a_profile_that_is_none_tells_those_there_are(void **state)
{
	static const char text[] = "[profile a]\n[profile b]\n[profile c]\n";

	assert_refused_n(text, strlen(text), "d", "/etc/c has no profile d. It has a, b and c");
	assert_refused_n("", 0, "d", "/etc/c has no profile d");
}

static void a_bad_protected_pattern_says_where(void **state)
{
	struct config cf;
	struct policy po;
	struct err err;

	err_init(&err);
	policy_init(&po);
	parse("[profile a]\nprotected = ok\nprotected = gold[\n", "a", &cf);
	assert_false(config_policy(&cf, &po, &err));
	assert_string_equal(err.text, "/etc/c: line 3, column 13: protected: pattern \"gold[\", column 5: the bracket is never closed");
	policy_fini(&po);
	config_fini(&cf);
}

static void sizes_are_bounded(void **state)
{
	char *text = mem_alloc(CONFIG_MAX_BYTES + 2);

	memset(text, '#', CONFIG_MAX_BYTES + 1);
	assert_refused_n(text, CONFIG_MAX_BYTES + 1, NULL, "/etc/c: more than 262144 bytes");
	memset(text, 'a', 6000);
	memcpy(text, "[profile a]\nview = ", 19);
	assert_refused_n(text, 6000, NULL, "/etc/c: line 2, column 8: a value has at most 4096 bytes");
	memset(text, 'a', 200);
	memcpy(text, "[profile ", 9);
	assert_refused_n(text, 200, NULL, "/etc/c: line 1, column 10: a profile's name has at most 64 characters");
	memset(text, 'a', 200);
	memcpy(text, "[profile a]\n", 12);
	text[199] = '=';
	assert_refused_n(text, 200, NULL, "/etc/c: line 2, column 1: unknown key. kafops-config(5) lists all keys");
	mem_free(&text);
}

/* ---- files ---------------------------------------------------------------------------------- */

static char folder[] = "/tmp/kafops-config.XXXXXX";

static int make_folder(void **state)
{
	return mkdtemp(folder) ? 0 : -1;
}

static int remove_folder(void **state)
{
	char path[128];

	str_printf(path, sizeof(path), "%s/c", folder);
	unlink(path);
	return rmdir(folder);
}

static const char *put_file(const char *text, mode_t mode)
{
	static char path[128];
	FILE *f;

	str_printf(path, sizeof(path), "%s/c", folder);
	f = fopen(path, "w");
	assert_non_null(f);
	assert_true(fputs(text, f) >= 0);
	fclose(f);
	assert_int_equal(chmod(path, mode), 0);
	return path;
}

/* What is told of a file with these rights, a line each, its name left out. */
static void assert_notes(const char *text, mode_t mode, const char *expected)
{
	const char *path = put_file(text, mode);
	char note[400];
	struct strbuf sb;
	struct config cf;
	struct err err;

	err_init(&err);
	if (!config_read(path, "a", &cf, &err))
		fail_msg("%s", err.text);
	strbuf_init(&sb);
	for (size_t i = 0; config_file_note(&cf, i, note, sizeof(note)), note[0]; i++)
		strbuf_printf(&sb, "%s\n", note + strlen(path));
	assert_string_equal(sb.s, expected);
	strbuf_fini(&sb);
	config_fini(&cf);
}

static void a_file_that_others_may_read_is_told_where_it_names_secrets(void **state)
{
	static const char plain[] = "[profile a]\nzookeeper = a:1\n", secret[] = "[profile a]\nzk-auth = digest:f\n";
	static const char read[] = ": other users can read this file, and its zk-auth names a file with passwords. Run chmod go-r on it\n";
	static const char change[] = ": other users can change this file, and with it the cluster and its safety rules. Run chmod go-w on it\n";
	char both[400];

	str_printf(both, sizeof(both), "%s%s", change, read);
	assert_notes(plain, 0600, "");
	assert_notes(plain, 0644, "");
	assert_notes(secret, 0600, "");
	assert_notes(secret, 0640, read);
	assert_notes(plain, 0666, change);
	assert_notes(secret, 0666, both);
}

static void what_is_no_file_says_so(void **state)
{
	struct config cf;
	struct err err;

	err_init(&err);
	assert_false(config_read("/nowhere/c", "a", &cf, &err));
	assert_string_equal(err.text, "/nowhere/c: No such file or directory");
	assert_int_equal(err.code, ERR_NOT_FOUND);
	err_init(&err);
	assert_false(config_read(folder, "a", &cf, &err));
	assert_non_null(strstr(err.text, "this is a folder. Name a file"));
	config_fini(&cf);
}

static void assert_default(const char *xdg, const char *home, const char *expected)
{
	char *file;

	if (xdg)
		setenv("XDG_CONFIG_HOME", xdg, 1);
	else
		unsetenv("XDG_CONFIG_HOME");
	if (home)
		setenv("HOME", home, 1);
	else
		unsetenv("HOME");
	file = config_default_file();
	if (expected)
		assert_string_equal(file, expected);
	else
		assert_null(file);
	mem_free(&file);
}

static void the_file_is_where_xdg_says_or_below_home(void **state)
{
	assert_default("/x", "/h", "/x/kafops/config");
	assert_default(NULL, "/h", "/h/.config/kafops/config");
	assert_default("", "/h", "/h/.config/kafops/config");
	assert_default("relative", "/h", "/h/.config/kafops/config");
	assert_default(NULL, NULL, NULL);
}

static void the_manual_has_every_key(void **state)
{
	const char *top = getenv("top_srcdir"), *key;
	static char manual[64 * 1024];
	char path[512], entry[64];
	FILE *f;

	str_printf(path, sizeof(path), "%s/man/kafops-config.5", top ? top : ".");
	f = fopen(path, "r");
	assert_non_null(f);
	manual[fread(manual, 1, sizeof(manual) - 1, f)] = '\0';
	fclose(f);
	for (size_t i = 0; (key = config_key(i)) != NULL; i++) {
		str_printf(entry, sizeof(entry), ".TP\n.B %s\n", key);
		if (!strstr(manual, entry))
			fail_msg("the manual has no %s", key);
	}
}

static void a_mistyped_protected_line_gets_a_correction(void **state)
{
	static const char *const cases[][2] = {
		{ "pay*", "pay.*" },
		{ "pay%", "pay.*" },
		{ "pay\\.*", "pay\\..*" },
		{ "pay.a gold.a", "pay.a,gold.a" },
		{ "pay.a ; money", "pay.a,money" },
		{ "pay.a;gold.a", "pay.a,gold.a" },
		{ "pay.a;", "pay.a" },
		{ "/pay.*/", "pay.*" },
		{ "[pay.a, gold.a]", "pay.a,gold.a" },
		{ "[\"pay*\", \"gold.a\"]", "pay.*,gold.a" },
		{ "\"pay\\\\..*\"", "pay\\..*" },
		{ "\"pay\\..*\" # money", NULL },
		{ "pay.a, gold.a | ( x|y )", NULL },
		{ "[a-z]*\\d*x{1, 3}[^/ ]", NULL },
		{ "(?i)pay.*", NULL },
	};
	char text[256];
	struct config cf;

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		str_printf(text, sizeof(text), "[profile a]\nprotected = %s\n", cases[i][0]);
		parse(text, "a", &cf);
		if (config_value_warning(&cf.v[0], text, sizeof(text)) != (cases[i][1] != NULL))
			fail_msg("%s", text);
		if (cases[i][1]) {
			assert_true(str_starts(text, "/etc/c:2: this line may protect nothing. "));
			assert_string_equal(strstr(text, " = ") + 3, cases[i][1]);
		}
		config_fini(&cf);
	}
}

static void assert_schemas_protection(const char *text, enum protection expected)
{
	struct config cf;
	struct policy po;

	policy_init(&po);
	assert_true(config_read(put_file(text, 0600), "a", &cf, NULL));
	assert_true(config_policy(&cf, &po, NULL));
	assert_int_equal(policy_protection(&po, "_schemas", NULL), expected);
	policy_fini(&po);
	config_fini(&cf);
}

static void a_profile_file_can_drop_the_default_protection(void **state)
{
	assert_schemas_protection("[profile a]\n", PROTECTION_DEFAULT);
	assert_schemas_protection("[profile a]\nprotect-defaults = Yes\n", PROTECTION_DEFAULT);
	assert_schemas_protection("[profile a]\nprotect-defaults = no\n", PROTECTION_NONE);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_profile_has_its_own_keys),
		cmocka_unit_test(without_a_profile_only_names_are_told),
		cmocka_unit_test(a_value_ends_at_a_comment_and_quotes_keep_what_they_hold),
		cmocka_unit_test(files_are_looked_for_beside_the_file_or_at_home),
		cmocka_unit_test(a_key_may_be_protected_more_than_once),
		cmocka_unit_test(a_profile_makes_a_policy),
		cmocka_unit_test(what_a_profile_does_not_say_stays_as_it_was),
		cmocka_unit_test(files_are_read_as_any_editor_saves_them),
		cmocka_unit_test(a_complaint_says_line_and_column),
		cmocka_unit_test(an_error_in_another_profile_is_one),
		cmocka_unit_test(a_profile_that_is_none_tells_those_there_are),
		cmocka_unit_test(a_bad_protected_pattern_says_where),
		cmocka_unit_test(sizes_are_bounded),
		cmocka_unit_test(a_file_that_others_may_read_is_told_where_it_names_secrets),
		cmocka_unit_test(what_is_no_file_says_so),
		cmocka_unit_test(the_file_is_where_xdg_says_or_below_home),
		cmocka_unit_test(the_manual_has_every_key),
		cmocka_unit_test(a_mistyped_protected_line_gets_a_correction),
		cmocka_unit_test(a_profile_file_can_drop_the_default_protection),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
