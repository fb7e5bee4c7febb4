/* SPDX-License-Identifier: Apache-2.0 */
/* The shared token. Its source is a command that counts its runs and prints the file "next". */
#include "io/token/token.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/str.h"
#include "base/thread.h"
#include "core/settings/client_config.h"
#include "io/token/child.h"
#include "src/io/token/decode.h"
#include "tests/lib/unit.h"

#define COMMAND "sasl.oauthbearer.token.command: "
#define SEE_INFO ". kafops info on a terminal shows its error output"

enum { BROKERS = 50 };

static const int64_t start_ms = 1700000000000;
static char folder[] = "/tmp/kafops-token-XXXXXX";
static struct client_login login;
static struct token got;
static struct err why;

static wall_ms at(int64_t ms)
{
	return (wall_ms){ start_ms + ms };
}

static void offer(const char *text)
{
	FILE *file = fopen("next", "w");

	assert_non_null(file);
	assert_true(fputs(text, file) >= 0);
	assert_int_equal(fclose(file), 0);
}

static const char *jwt(const char *claims)
{
	static char text[256];
	char middle[128];

	assert_true(str_printf(
		text, sizeof(text), "e30.%s.c2ln", base64_url(middle, claims, strlen(claims))));
	return text;
}

static void offer_until(int64_t ms)
{
	char claims[64];

	assert_true(str_printf(claims, sizeof(claims), "{\"exp\":%lld}", at(ms).ms / 1000LL));
	offer(jwt(claims));
}

static int fetches(void)
{
	struct stat st;

	return stat("runs", &st) == 0 ? (int)st.st_size : 0;
}

static bool get(int64_t ms)
{
	err_init(&why);
	return token_get(&login, "b1", at(ms), &got, &why);
}

static void assert_gets(int64_t ms, const char *text)
{
	assert_true(get(ms));
	assert_string_equal(secret_reveal(&got.text), text);
}

static void log_in(void *arg)
{
	struct token token = { 0 };

	*(bool *)arg = token_get(&login, "b1", at(0), &token, NULL);
	secret_fini(&token.text);
}

static int logins_at_once(void)
{
	struct thread *threads[BROKERS];
	bool is_ok[BROKERS];
	int n = 0;

	for (int i = 0; i < BROKERS; i++)
		threads[i] = thread_start(log_in, &is_ok[i]);
	for (int i = 0; i < BROKERS; i++) {
		thread_join(&threads[i]);
		n += is_ok[i];
	}
	return n;
}

static void many_connections_share_one_token(void **state)
{
	offer("opaque");
	assert_int_equal(logins_at_once(), BROKERS);
	assert_int_equal(fetches(), 1);
}

static void many_connections_share_one_failure(void **state)
{
	assert_int_equal(logins_at_once(), 0);
	assert_int_equal(fetches(), 1);
}

/* A session lasts 20 s or until the token's end, and is renewed after 85% of that. */
static void short_sessions_cost_one_request_for_each_token(void **state)
{
	int logins = 0;

	for (int64_t now = 0; now < 300000; logins++) {
		dur_ms session;

		offer_until(now + 30000);
		assert_true(get(now));
		session = dur_sooner(20000, got.end.ms - at(now).ms);
		assert_true(session > 5000);
		now += session * 85 / 100;
	}
	assert_int_equal(logins, 22);
	assert_int_equal(fetches(), 11);
}

static void the_old_token_serves_while_renewals_fail(void **state)
{
	offer_until(100000);
	assert_true(get(0));
	offer("");
	assert_true(get(79000));
	assert_int_equal(fetches(), 1);
	assert_true(get(80000));
	assert_int_equal(fetches(), 2);
	assert_int_equal(got.end.ms, at(100000).ms);
	assert_false(get(99000));
	assert_string_equal(why.text, COMMAND "no token found");
}

static void a_renewal_that_hangs_holds_up_no_login(void **state)
{
	offer("old");
	assert_true(get(0));
	assert_int_equal(unlink("next") + mkfifo("next", 0600), 0);
	assert_gets(61000, "old");
	assert_true(token_is_being_fetched());
	offer("new");
}

static void failures_are_backed_off_until_the_source_returns(void **state)
{
	for (int64_t now = 0; now < 60000; now += 250)
		assert_false(get(now));
	assert_in_range(fetches(), 6, 7);
	offer("back");
	assert_gets(75000, "back");
}

static void the_user_or_a_clock_set_back_ends_the_wait(void **state)
{
	assert_false(get(0));
	token_retry();
	assert_false(get(0));
	assert_false(get(-3600000));
	assert_int_equal(fetches(), 3);
}

static void an_expired_token_is_a_sentence(void **state)
{
	offer_until(-300000);
	assert_false(get(0));
	assert_false(get(100));
	assert_string_equal(why.text,
		COMMAND "the token expired 5m ago. Either it is old, or this machine's clock is "
			"ahead");
	assert_int_equal(fetches(), 1);
}

static void a_refused_token_is_dropped_once(void **state)
{
	struct secret first = { 0 };

	secret_set(&first, "first");
	offer("first");
	assert_true(get(0));
	assert_true(token_refused(&first, at(0)));
	assert_true(token_refused(&first, at(0)));
	offer("second");
	assert_gets(100, "second");
	assert_true(token_refused(&first, at(100)));
	assert_false(token_refused(&got.text, at(100)));
	offer("third");
	assert_gets(200, "second");
	token_retry();
	assert_gets(300, "third");
	secret_fini(&first);
}

static void a_session_shows_the_end_of_an_opaque_token(void **state)
{
	offer("first");
	assert_true(get(0));
	token_ends_by(&got.text, at(30000));
	offer("second");
	assert_gets(23000, "first");
	assert_int_equal(got.end.ms, at(30000).ms);
	assert_gets(24000, "second");
	offer("third");
	assert_gets(83000, "second");
	assert_gets(84000, "third");
}

static void a_rotated_file_is_read_at_once(void **state)
{
	char path[] = "next";

	login.token_file = path;
	offer("  first\n\n");
	assert_gets(0, "first");
	offer("second");
	assert_gets(1, "second");
}

static void a_token_without_a_source_is_unsigned(void **state)
{
	char claims[] = "{\"sub\":\"ops\"}";

	secret_fini(&login.token_command);
	login.unsecured_claims = claims;
	login.unsecured_life_s = 3600;
	/* {"alg":"none"}.{"sub":"ops","iat":1700000000,"exp":1700003600}. */
	assert_gets(0,
		"eyJhbGciOiJub25lIn0.eyJzdWIiOiJvcHMiLCJpYXQiOjE3MDAwMDAwMDAsImV4cCI6MTcwMDAwMzYw"
		"MH0.");
}

static void a_text_that_quotes_the_token_is_hidden(void **state)
{
	offer("0123456789abcdefghijklmnopqrstuvwxyz");
	assert_true(get(0));
	assert_string_equal(token_censor("invalid_token"), "invalid_token");
	assert_null(strstr(token_censor("bad: 56789abcdefghijk..."), "789"));
}

static void a_command_that_gives_no_token_is_a_sentence(void **state)
{
	static const char *const cases[][2] = {
		{ "exit 3", COMMAND "the command exited with status 3" SEE_INFO },
		{ "kill -TERM $$", COMMAND "signal 15 ended the command" },
		{ "echo a b", COMMAND "not a token: it has more than one word" },
		{ "printf 'a\\000b'", COMMAND "not a token: it has more than one word" },
		{ "printf 'a\\001b'",
			COMMAND "not a token: it has a character that isn't allowed" },
		{ "echo a.b.c; exec >&-; exec sleep 1000",
			COMMAND "the command closed its output, but didn't end within 2 s" },
		{ "yes", COMMAND "the command's output has more than 65536 bytes" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		token_forget();
		secret_set(&login.token_command, cases[i][0]);
		assert_false(get(0));
		assert_string_equal(why.text, cases[i][1]);
	}
}

/* As an agent that the command starts. The FIFO holds it back until the token was read. */
static void hidden_error_output_stays_writable_after_the_command(void **state)
{
	char said[8] = "";
	int fd;

	assert_int_equal(mkfifo("next", 0600) + mkfifo("runs", 0600), 0);
	secret_set(&login.token_command,
		"(cat next; exec >runs; echo log >&2; echo alive) >/dev/null & echo token");
	assert_gets(0, "token");
	offer("");
	fd = open("runs", O_RDONLY);
	assert_true(read(fd, said, sizeof(said) - 1) >= 0);
	close(fd);
	assert_string_equal(said, "alive\n");
}

static void a_background_child_may_keep_the_output_open(void **state)
{
	assert_int_equal(mkfifo("next", 0600), 0);
	secret_set(&login.token_command, "cat next & echo token");
	assert_gets(0, "token");
	offer("");
}

static void a_child_gets_a_changed_environment(void **state)
{
	const char *argv[] = { "sh", "-c", "echo $SET-$SETS-$GONE; exit 4", NULL };
	const char *env[] = { "SET=new", "GONE", NULL };
	struct child child = { .argv = argv, .env = env };

	assert_int_equal(
		setenv("SET", "a", 1) + setenv("SETS", "b", 1) + setenv("GONE", "c", 1), 0);
	assert_false(child_run(&child, &got.text, NULL));
	assert_int_equal(child.status, 4);
	assert_string_equal(secret_reveal(&got.text), "new-b-\n");
}

static void a_child_inherits_no_network_socket(void **state)
{
	char path[32];
	const char *argv[] = { "test", "!", "-S", path, NULL };
	struct child child = { .argv = argv };
	int fd = socket(AF_INET, SOCK_STREAM, 0);

	str_printf(path, sizeof(path), "/proc/self/fd/%d", fd);
	assert_int_equal(access(path, F_OK), 0);
	assert_true(child_run(&child, &got.text, NULL));
	close(fd);
}

static bool decode(int status, const char *text)
{
	struct secret body = { 0 };
	bool is_ok;

	err_init(&why);
	secret_set(&body, text);
	is_ok = token_decode_answer("endpoint.url", status, &body, at(0), &got, &why) &&
		token_decode(&got, &why);
	secret_fini(&body);
	return is_ok;
}

static void the_end_is_exp_or_else_expires_in(void **state)
{
	static const struct {
		const char *claims, *expires_in;
		int64_t end;
	} cases[] = {
		{ "{\"exp\":1700000030}", "60", 1700000030000 },
		{ "{\"sub\":\"???~~~\",\"exp\":1700000030.5}", "60", 1700000030500 },
		{ "{\"exp\":1e300}", "60", 253402300799000 },
		{ "{\"exp\":null}", "60", 1700000060000 },
		{ "no JSON", "\"60\"", 1700000060000 },
		{ "{}", "0", 0 },
		{ "{\"exp\":1700000030,\"id\":99999999999999999999}", "60", 1700000030000 },
	};
	char text[512];

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		assert_true(
			str_printf(text, sizeof(text), "{\"id_token\":\"%s\",\"expires_in\":%s}",
				jwt(cases[i].claims), cases[i].expires_in));
		assert_true(decode(201, text));
		assert_int_equal(got.end.ms, cases[i].end);
	}
}

static void an_answer_may_have_a_bom_and_huge_numbers(void **state)
{
	assert_true(decode(200, "\xef\xbb\xbf{\"access_token\":\"t\"}"));
	assert_true(decode(200, "{\"access_token\":\"t\",\"id\":99999999999999999999}"));
}

static void only_known_codes_of_a_server_are_shown(void **state)
{
	assert_false(decode(400, "{\"error\":\"invalid_scope\",\"error_description\":\"pa55\"}"));
	assert_string_equal(why.text, "HTTP status 400, invalid_scope. Check the scope");
	assert_int_equal(why.code, ERR_REFUSED);
	assert_false(decode(429, "{\"error\":\"pa55\"}"));
	assert_string_equal(why.text, "HTTP status 429. Try again later");
	assert_int_equal(why.code, ERR_NET);
}

static int set_up(void **state)
{
	secret_set(&login.token_command, "echo >>runs; cat next");
	return 0;
}

static int tear_down(void **state)
{
	token_forget();
	secret_fini(&login.token_command);
	secret_fini(&got.text);
	login = (struct client_login){ 0 };
	unlink("runs");
	unlink("next");
	return 0;
}

static int enter_folder(void **state)
{
	return mkdtemp(folder) ? chdir(folder) : -1;
}

static int remove_folder(void **state)
{
	return chdir("/") + rmdir(folder);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(many_connections_share_one_token),
		TEST(many_connections_share_one_failure),
		TEST(short_sessions_cost_one_request_for_each_token),
		TEST(the_old_token_serves_while_renewals_fail),
		TEST(a_renewal_that_hangs_holds_up_no_login),
		TEST(failures_are_backed_off_until_the_source_returns),
		TEST(the_user_or_a_clock_set_back_ends_the_wait),
		TEST(an_expired_token_is_a_sentence),
		TEST(a_refused_token_is_dropped_once),
		TEST(a_session_shows_the_end_of_an_opaque_token),
		TEST(a_rotated_file_is_read_at_once),
		TEST(a_token_without_a_source_is_unsigned),
		TEST(a_text_that_quotes_the_token_is_hidden),
		TEST(a_command_that_gives_no_token_is_a_sentence),
		TEST(hidden_error_output_stays_writable_after_the_command),
		TEST(a_background_child_may_keep_the_output_open),
		TEST(a_child_gets_a_changed_environment),
		TEST(a_child_inherits_no_network_socket),
		TEST(the_end_is_exp_or_else_expires_in),
		TEST(an_answer_may_have_a_bom_and_huge_numbers),
		TEST(only_known_codes_of_a_server_are_shown),
	};

	return cmocka_run_group_tests(tests, enter_folder, remove_folder);
}
