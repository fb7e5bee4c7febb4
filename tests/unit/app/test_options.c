/* SPDX-License-Identifier: Apache-2.0 */
#include "app/options.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "tests/lib/unit.h"

enum { WORDS_MAX = 16 };

/* A command line, split at blanks; "''" is an empty word. */
static bool parse(const char *line, struct options *opt, struct err *err)
{
	static char buf[512], name[] = "kafops", empty[] = "";
	char *argv[WORDS_MAX + 2] = { name }, *save = NULL;
	int argc = 1;

	assert_true(strlen(line) < sizeof(buf));
	memcpy(buf, line, strlen(line) + 1);
	for (char *word = strtok_r(buf, " ", &save); word; word = strtok_r(NULL, " ", &save)) {
		assert_true(argc <= WORDS_MAX);
		argv[argc++] = strcmp(word, "''") == 0 ? empty : word;
	}
	err_init(err);
	return options_parse(argc, argv, opt, err);
}

static void assert_taken(const char *line, struct options *opt)
{
	struct err err;

	if (!parse(line, opt, &err))
		fail_msg("%s: %s", line, err.text);
}

static void assert_refused(const char *line, const char *why)
{
	struct options opt;
	struct err err;

	if (parse(line, &opt, &err))
		fail_msg("taken: %s", line);
	assert_string_equal(err.text, why);
	assert_int_equal(err.code, ERR_USAGE);
}

/* ---- names that are none --------------------------------------------------------- */

static void the_option_that_was_meant_is_offered(void **state)
{
	assert_refused("topics --tpoic x", "unknown option --tpoic; did you mean --topic?");
	assert_refused("topics --tpoic=x", "unknown option --tpoic; did you mean --topic?");
	assert_refused("topics --josn", "unknown option --josn; did you mean --json?");
	assert_refused("topics -json", "unknown option -json; did you mean --json?");
	assert_refused("--zookeper a:1", "unknown option --zookeper; did you mean --zookeeper?");
	assert_refused("--read-onyl", "unknown option --read-onyl; did you mean --read-only?");
	assert_refused("topics --under-replicated", "unknown option --under-replicated; did you mean --under-replicated-partitions?");
}

/* What Kafka's tools and kubectl take is answered by the line to write here. */
static void what_other_tools_take_is_answered_by_the_line_to_write(void **state)
{
	assert_refused("--describe --topic x --zookeeper a:1", "unknown option --describe. The columns differ from those of Kafka's tool, "
		"and only kafops configs shows a topic's configs. Write: kafops describe --zookeeper a:1 --topic x");
	assert_refused("--zookeeper a:1 --list", "--list doesn't work with the console. A script needs set -o pipefail to see a failure. "
		"Write: kafops topics --zookeeper a:1 --output tsv | tail -n +2 | cut -f1");
	assert_refused("list", "unknown command list. Write: kafops topics");
	assert_refused("topics orders", "'orders' is an unexpected argument. Write: kafops topics --topic orders");
	assert_refused("describe orders* --json", "'orders*' is an unexpected argument. Write: kafops describe --json --topic 'orders*'");
	assert_refused("topics it's", "'it's' is an unexpected argument. Write: kafops topics --topic 'it'\\''s'");
	assert_refused("topics -o json", "unknown option -o. Write: kafops topics --output json");
	assert_refused("get topics -o json", "unknown command get. Write: kafops topics --output json");
	assert_refused("describe topic orders", "'topic' is an unexpected argument. Write: kafops describe --topic orders");
	assert_refused("topics --topic a --topic b", "--topic is given twice. Write: kafops topics --topic a,b");
	assert_refused("--delete --topic x --operate", "unknown option --delete. The line only shows the change. "
		"To make it, add --operate --execute --expect-count N. Write: kafops delete --operate --topic x");
	/* Where the rest isn't right either, nothing is offered. */
	assert_refused("topics -o yaml", "unknown option -o; see kafops topics --help");
	assert_refused("delete group orders", "'group' is an unexpected argument; see kafops delete --help");
	assert_refused("delete acl --topic a", "'acl' is an unexpected argument; see kafops delete --help");
	assert_refused("delete topic a b", "'topic' is an unexpected argument. Write: kafops delete --topic a,b");
	assert_refused("brokers orders", "'orders' is an unexpected argument; see kafops brokers --help");
}

static void a_line_of_a_runbook_gets_its_counterpart_or_a_reason(void **state)
{
	static const char *const cases[][2] = {
		{ "consumer-groups --list", "Write: kafops groups --output tsv | tail -n +2 | cut -f1" },
		{ "kafka-consumer-groups.sh --describe --all-groups", "Write: kafops groups --partitions" },
		{ "--describe --group a --group=b --members --verbose", "Write: kafops groups --partitions --group a,b" },
		{ "--describe --group a.c", "Write: kafops groups --partitions --group 'a\\.c'" },
		{ "groups billing", "Write: kafops groups --group billing" },
		{ "groups --delete --group g --topic t", "reset-offsets --delete-offsets" },
		{ "--reset-offsets --group g --topic a.b:0,1 --shift-by -1 --dry-run",
			"Write: kafops reset-offsets --group g --partition 0,1 --shift-by -1 --topic 'a\\.b'" },
		{ "reset-offsets --group g --to-latest --topic orders:0", "--to-latest --partition 0 --topic orders" },
		{ "reset-offsets --group g --topic a:0 --topic b --to-latest", "one command for each topic" },
		{ "groups --reset-offsets --all-groups --to-latest", "kafops groups lists the names" },
		{ "delete --topic t --execute --dry-run", "Write: kafops delete --topic t" },
		{ "--alter --entity-type topics --entity-name groups --add-config a=1", "Write: kafops configs --add-config a=1 --topic groups" },
		{ "configs --describe --entity-type=topics --all", "Write: kafops configs --all --topic '.*'" },
		{ "add-partitions orders 6", "Write: kafops add-partitions --total 6 --topic orders" },
		{ "peek orders --partition 0 --group g", "--group g --topic orders" },
		{ "configs --describe --entity-type brokers --entity-name 1", "Write: kafops configs --broker 1" },
		{ "kafka-configs --describe --entity-type brokers --all", "Write: kafops configs --all --broker all" },
		{ "configs --alter --broker 1 --add-config a=1", "Use kafka-configs for the rest" },
		{ "configs --topic t --add-config-file f", "--add-config K=V,K=V" },
		{ "topics --alter --topic t --config a=1 --config b=x,y", "Write: kafops configs --add-config 'a=1,b=[x,y]' --topic t" },
		{ "topics --alter --topic t --partitions 6", "Write: kafops add-partitions --total 6 --topic t" },
		{ "add-partitions --topic t --partitions=6", "Write: kafops add-partitions --total 6 --topic t" },
		{ "topics --create --topic t --partitions 6", "Use kafka-topics --create" },
		{ "kafka-acls --list", "see kafops --help" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct options opt;
		struct err err;

		if (parse(cases[i][0], &opt, &err) || !str_ends(err.text, cases[i][1]))
			fail_msg("%s: %s", cases[i][0], err.text);
	}
}

static void what_is_too_far_is_not_offered(void **state)
{
	assert_refused("topics --frobs", "unknown option --frobs; see kafops topics --help");
	assert_refused("topics --ti", "unknown option --ti; see kafops topics --help");
	assert_refused("topics -x", "unknown option -x; see kafops topics --help");
	assert_refused("topics -q x", "unknown option -q; see kafops topics --help");
	assert_refused("--frobnicate", "unknown option --frobnicate; see kafops --help");
	assert_refused("topics ---", "unknown option ---; see kafops topics --help");
}

static void options_of_other_commands_are_not_offered(void **state)
{
	assert_refused("brokers --tpoic x", "unknown option --tpoic; see kafops brokers --help");
	assert_refused("--tpoic x brokers", "unknown option --tpoic; see kafops brokers --help");
	assert_refused("--tpoic x topics", "unknown option --tpoic; did you mean --topic?");
	assert_refused("--timeout 3s --tpoic x topics", "unknown option --tpoic; did you mean --topic?");
	assert_refused("--tpoic x", "unknown option --tpoic; see kafops --help");
	assert_refused("--sped 2", "unknown option --sped; see kafops --help");
	assert_refused("replay f --sped 2", "unknown option --sped; did you mean --speed?");
	assert_refused("topics --asci", "unknown option --asci; see kafops topics --help");
}

static void the_command_that_was_meant_is_offered(void **state)
{
	assert_refused("topcis", "unknown command topcis; did you mean topics?");
	assert_refused("topic", "unknown command topic; did you mean topics?");
	assert_refused("desrcibe --json", "unknown command desrcibe; did you mean describe?");
	assert_refused("relay f", "unknown command relay; did you mean replay?");
	assert_refused("topcis --help", "unknown command topcis; did you mean topics?");
	assert_refused("topcis --frob", "unknown command topcis; did you mean topics?");
	assert_refused("destroy", "unknown command destroy; see kafops --help");
	assert_refused("t", "unknown command t; see kafops --help");
	/* An empty one once was looked for without end. */
	assert_refused("''", "unknown command ''; see kafops --help");
}

/* ---- values ------------------------------------------------------------------------ */

static void an_empty_value_is_none(void **state)
{
	assert_refused("topics --zookeeper ''", "--zookeeper needs a value: --zookeeper HOSTS[/chroot]");
	assert_refused("topics --topic=", "--topic needs a value: --topic PATTERN");
	assert_refused("topics --output=", "--output needs a value: --output FORM");
	assert_refused("topics --log-file ''", "--log-file needs a value: --log-file FILE");
	assert_refused("topics --timeout", "--timeout needs a value: --timeout TIME");
}

/* Else the option would be asked for as if it were a server, and with it the user would wait. */
static void an_option_is_no_value(void **state)
{
	struct options opt;

	assert_refused("topics --zookeeper --json", "--zookeeper needs a value: --zookeeper HOSTS[/chroot]. --json is an option");
	assert_refused("topics --topic --output=json", "--topic needs a value: --topic PATTERN. --output is an option");
	assert_refused("topics --topic -v", "--topic needs a value: --topic PATTERN. -v is an option");
	assert_taken("topics --topic=--json", &opt);
	assert_string_equal(opt.topic_pattern, "--json");
	assert_taken("topics --topic -x", &opt);
	assert_string_equal(opt.topic_pattern, "-x");
}

static void a_value_off_is_named_with_what_to_write(void **state)
{
	assert_refused("topics --timeout 0", "--timeout 0: out of range: between 100ms and 1d");
	assert_refused("topics --timeout -1", "--timeout -1: not a time: write 500ms, 10s, 2m, 1h, 7d, or a number of seconds");
	assert_refused("topics --timeout 99999999999999999999",
		"--timeout 99999999999999999999: not a time: write 500ms, 10s, 2m, 1h, 7d, or a number of seconds");
	assert_refused("topics --output xml", "--output xml: is not one of: table, tsv, json, plan, nagios, prometheus");
	assert_refused("topics --json=yes", "--json takes no value");
	assert_refused("replay f --speed nan", "--speed nan: not 0 and not a number from 0.01 to 10000");
	assert_refused("topics --zookeeper \xff:1", "--zookeeper \\xFF:1: \"\\xFF\" is not a host name; write host:port,host:port/chroot");
}

static void servers_to_begin_with_have_ports(void **state)
{
	struct options opt;

	assert_taken("--bootstrap-server b1:9092,[::1]:9093", &opt);
	assert_int_equal(opt.bootstrap.n, 2);
	assert_string_equal(opt.bootstrap.servers[1].host, "::1");
	assert_int_equal(opt.bootstrap.servers[1].port, 9093);
	assert_refused("topics --bootstrap-server b1", "--bootstrap-server b1: \"b1\" has no port; write host:port,host:port");
	assert_refused("topics --bootstrap-server :9092", "--bootstrap-server :9092: \":9092\" has no host; write host:port,host:port");
	assert_refused("topics --bootstrap-server ::1:9092",
		"--bootstrap-server ::1:9092: \"::1:9092\": write an IPv6 address in brackets: [::1:9092]:9092");
	assert_refused("topics --bootstrap-servers b:1", "unknown option --bootstrap-servers; did you mean --bootstrap-server?");
	assert_refused("replay f --bootstrap-server b:1", "--bootstrap-server doesn't work with kafops replay");
	setenv("KAFOPS_BOOTSTRAP_SERVER", "c", 1);
	assert_refused("topics", "KAFOPS_BOOTSTRAP_SERVER c: \"c\" has no port; write host:port,host:port");
	assert_taken("topics --bootstrap-server d:1", &opt);
	assert_string_equal(opt.bootstrap.servers[0].host, "d");
	unsetenv("KAFOPS_BOOTSTRAP_SERVER");
}

static void client_settings_have_two_names(void **state)
{
	struct options opt;

	assert_taken("topics --command-config a.properties", &opt);
	assert_string_equal(opt.command_config, "a.properties");
	assert_taken("topics --admin.config b.properties", &opt);
	assert_string_equal(opt.command_config, "b.properties");
	setenv("KAFOPS_COMMAND_CONFIG", "c.properties", 1);
	assert_taken("topics", &opt);
	assert_string_equal(opt.command_config, "c.properties");
	unsetenv("KAFOPS_COMMAND_CONFIG");
}

static void a_user_for_zookeeper_is_a_file_never_a_password(void **state)
{
	static const char form[] = "write sasl:JAAS_FILE or digest:FILE, where the first line of FILE is user:password";
	static const char never[] = "--zk-auth: write the name of a file (without a colon) after digest:, never the password. "
		"Other users of this machine could see it. The first line of the file is user:password";
	struct options opt;
	char why[256];

	assert_taken("topics --zk-auth digest:/run/ops", &opt);
	assert_string_equal(opt.zk_auth, "/run/ops");
	assert_refused("topics --zk-auth digest:ops:geheim", never);
	assert_true(str_printf(why, sizeof(why), "--zk-auth: %s", form));
	assert_refused("topics --zk-auth ops:geheim", why);
	assert_refused("topics --zk-auth geheim", why);
	assert_true(str_printf(why, sizeof(why), "--zk-auth: the file is missing; %s", form));
	assert_refused("topics --zk-auth digest:", why);
	assert_refused("topics --zk-auth digest", why);
	assert_refused("topics --zk-auth sasl:ops:geheim", "--zk-auth: write the name of a JAAS file after sasl:, never the password. Other users of this machine could see it");
	assert_refused("topics --zk-auth ip:192.0.2.7", "--zk-auth: ZooKeeper sees your address itself. The scheme ip needs no option");
	setenv("KAFOPS_ZK_AUTH", "digest:ops:geheim", 1);
	assert_true(str_printf(why, sizeof(why), "KAFOPS_ZK_AUTH%s", never + strlen("--zk-auth")));
	assert_refused("topics", why);
	unsetenv("KAFOPS_ZK_AUTH");
}

static void zookeeper_has_a_proxy_of_its_own(void **state)
{
	struct options opt;
	struct err err;

	assert_true(parse("topics --zookeeper zk --zk-proxy socks5://127.0.0.1:1080", &opt, &err));
	assert_true(route_is_set(&opt.zk_route));
	assert_false(route_is_set(&opt.route));
}

static void the_last_of_repeated_options_holds(void **state)
{
	struct options opt;

	assert_taken("--timeout 2s topics --timeout 3s --json --output tsv", &opt);
	assert_int_equal(opt.timeout, 3000);
	assert_int_equal(opt.output, OUTPUT_TSV);
}

static void variables_are_asked_only_where_the_command_line_is_silent(void **state)
{
	struct options opt;

	setenv("KAFOPS_ZOOKEEPER", "a:nonsense", 1);
	assert_refused("topics", "KAFOPS_ZOOKEEPER a:nonsense: \"a:nonsense\": \"nonsense\" is not a port (1 to 65535)");
	assert_taken("topics --help", &opt);
	assert_taken("--version", &opt);
	assert_taken("topics --zookeeper b:1", &opt);
	assert_string_equal(opt.zookeeper, "b:1");
	setenv("KAFOPS_ZOOKEEPER", "c:1", 1);
	assert_taken("topics --zookeeper b:1", &opt);
	assert_string_equal(opt.zookeeper, "b:1");
	assert_taken("topics", &opt);
	assert_string_equal(opt.zookeeper, "c:1");
	setenv("KAFOPS_ZOOKEEPER", "", 1);
	assert_taken("topics", &opt);
	assert_false(opt.has_zookeeper);
	unsetenv("KAFOPS_ZOOKEEPER");
	setenv("NO_COLOR", "1", 1);
	assert_taken("--color always", &opt);
	assert_int_equal(opt.color, COLOR_ALWAYS);
	unsetenv("NO_COLOR");
}

/* ---- words ------------------------------------------------------------------------- */

static void a_word_too_many_is_named(void **state)
{
	assert_refused("topics extra", "'extra' is an unexpected argument. Write: kafops topics --topic extra");
	assert_refused("replay a b", "'b' is an unexpected argument; see kafops replay --help");
	assert_refused("topics -- --json", "'--json' is an unexpected argument (after -- there are no options); see kafops topics --help");
	assert_refused("-- --json", "unknown command --json (after -- there are no options); see kafops --help");
}

static void help_and_version_have_their_other_spellings(void **state)
{
	static const char *const lines[] = { "--help topics", "topics --help", "topics -h", "help topics", "-h topics" };
	struct options opt;

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		assert_taken(lines[i], &opt);
		assert_true(opt.help);
		assert_string_equal(opt.command, "topics");
	}
	assert_taken("help", &opt);
	assert_true(opt.help);
	assert_null(opt.command);
	assert_taken("-V", &opt);
	assert_true(opt.version);
	assert_refused("help topcis", "unknown command topcis; did you mean topics?");
	assert_refused("hlep", "unknown command hlep; did you mean help?");
	assert_refused("topics help", "'help' is an unexpected argument. Write: kafops topics --help");
}

static void replay_takes_a_file(void **state)
{
	struct options opt;

	assert_taken("replay f --speed 2", &opt);
	assert_string_equal(opt.replay_file, "f");
	assert_taken("replay -- --json", &opt);
	assert_string_equal(opt.replay_file, "--json");
	assert_refused("replay", "replay needs a file: kafops replay FILE");
	assert_refused("replay ''", "replay needs a file: kafops replay FILE");
	assert_taken("replay --help", &opt);
}

/* ---- info ------------------------------------------------------------------------ */

static void each_put(const char *name, const char *value, const char *set_by, void *ctx)
{
	strbuf_printf(ctx, "%s=%s (%s)\n", name, value, set_by);
}

/* What `info` says of the options, a line each; the caller's to mem_free. */
static char *each_of(const char *line)
{
	struct options opt;
	struct strbuf out;

	assert_taken(line, &opt);
	strbuf_init(&out);
	options_each(&opt, each_put, &out);
	return strbuf_take(&out);
}

static void assert_each(const char *line, const char *expected)
{
	char *text = each_of(line);

	if (!strstr(text, expected))
		fail_msg("%s: no %s in\n%s", line, expected, text);
	mem_free(&text);
}

static void info_lists_what_the_console_and_itself_go_by(void **state)
{
	char *text = each_of("info");

	assert_string_equal(text,
		"zookeeper= (default)\n"
		"zk-session-timeout=10s (default)\n"
		"zk-allow-read-only-server=no (default)\n"
		"zk-auth= (default)\n"
		"zk-tls-config-file= (default)\n"
		"zk-proxy= (default)\n"
		"bootstrap-server= (default)\n"
		"command-config= (default)\n"
		"proxy= (default)\n"
		"map-address= (default)\n"
		"cluster= (default)\n"
		"config= (default)\n"
		"from=both (default)\n"
		"timeout=30s (default)\n"
		"color=auto (default)\n"
		"ascii=no (default)\n"
		"no-panes=no (default)\n"
		"no-mouse=no (default)\n"
		"no-clipboard=no (default)\n"
		"view=overview (default)\n"
		"delay=1s (default)\n"
		"record= (default)\n"
		"operate=no (default)\n"
		"throttle= (default)\nreplica-alter-log-dirs-throttle= (default)\nwithin= (default)\n"
		"reuse-old-copies=no (default)\n"
		"log-dir-size= (default)\nmax-fill=85 (default)\n"
		"runs-dir= (default)\n"
		"all-clusters=no (default)\n"
		"output=table (default)\n"
		"read-only=yes (default)\n"
		"log-file= (default)\n"
		"v=no (default)\n"
		"cluster-id= (default)\n"
		"protected= (default)\n"
		"protect-defaults=yes (default)\n"
		"internal-by-hand=no (default)\n"
		"peek=yes (default)\n"
		"protected-by-hand=no (default)\n"
		"many-topics=20 (default)\n"
		"many-percent=5 (default)\n"
		"group-topics=20 (default)\n"
		"leftover-minutes=5 (default)\n"
		"watch=yes (default)\n"
		"tint= (default)\n");
	mem_free(&text);
}

static void info_says_the_value_in_use_and_what_set_it(void **state)
{
	assert_each("info --read-only", "read-only=yes (option --read-only)\n");
	assert_each("info --readonly", "read-only=yes (option --read-only)\n");
	assert_each("info --json", "output=json (option --json)\n");
	assert_each("info --json --output tsv", "output=tsv (option --output)\n");
	assert_each("info --output tsv --json", "output=json (option --json)\n");
	assert_each("info --zk-auth digest:/f", "zk-auth=digest:/f (option --zk-auth)\n");
	assert_each("info --admin.config f", "command-config=f (option --command-config)\n");
	assert_each("info --timeout 1 --timeout 500ms", "timeout=500ms (option --timeout)\n");
	setenv("NO_COLOR", "1", 1);
	setenv("KAFOPS_ASCII", "1", 1);
	assert_each("info", "color=never (variable NO_COLOR)\n");
	assert_each("info", "ascii=yes (variable KAFOPS_ASCII)\n");
	unsetenv("NO_COLOR");
	unsetenv("KAFOPS_ASCII");
}

static void another_spelling_is_refused_by_its_own_name(void **state)
{
	assert_refused("replay f --json", "--json doesn't work with kafops replay");
	assert_refused("--no-color topics", "--no-color doesn't work with kafops topics");
	assert_refused("topics --speed 2", "--speed doesn't work with kafops topics");
	assert_refused("--output tsv", "--output doesn't work with the console");
}

static void options_of_the_first_release_still_work(void **state)
{
	static const char *const lines[] = {
		"--zookeeper zk:1/k --zk-session-timeout 10s --zk-allow-read-only-server --zk-auth digest:F --bootstrap-server b:1 --command-config F",
		"--zookeeper zk:1 --admin.config F --operate --record F --color never --ascii --no-mouse --no-clipboard --view topics --delay 1s",
		"replay F --speed 2 --at 3s --no-color --readonly",
		"topics --zookeeper zk:1 --json --from both --timeout 3s --topic x --exclude-internal --under-replicated-partitions --log-file F -v",
		"topics --zookeeper zk:1 --output tsv --topics-with-overrides",
		"describe --zookeeper zk:1 --replicas --unavailable-partitions",
		"describe --zookeeper zk:1 --under-min-isr-partitions",
		"describe --zookeeper zk:1 --at-min-isr-partitions --read-only",
		"deletions --zookeeper zk:1 --watch --json --for 3s",
		"delete --zookeeper zk:1 --topic x --operate --execute --expect-count 1 --expect-cluster c --wait --for 3s",
		"brokers --zookeeper zk:1", "dirs --zookeeper zk:1 --replicas", "throttles --zookeeper zk:1", "journal", "info --zookeeper zk:1",
	};
	struct options opt;

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		assert_taken(lines[i], &opt);
		options_fini(&opt);
	}
}

static void a_refusal_names_a_character_that_only_looks_right(void **state)
{
	assert_refused("plan --throttle \xe2\x80\x9c" "50MB", "--throttle \xe2\x80\x9c" "50MB: write bytes per second above 0, such as "
		"50000000 or 50MB. The text has a curly quote (U+201C)");
	assert_refused("elect \xe2\x80\x93" "execute", "The line has a long dash (U+2013), and a change needs the exact text. Write: kafops elect --execute");
}

static void values_may_have_capitals_and_blanks(void **state)
{
	struct options opt;

	assert_taken("wait --until Moved --output JSON", &opt);
	assert_true(opt.until == UNTIL_MOVED && opt.output == OUTPUT_JSON);
	options_fini(&opt);
	assert_taken("reassign --expect-partitions \t12 --max-fill 80\u00a0%", &opt);
	assert_true(opt.expect_partitions == 12 && opt.plan.fill_percent == 80);
	options_fini(&opt);
	assert_taken("replay file --speed 2x", &opt);
	assert_true(opt.speed == 2);
	options_fini(&opt);
}

UNIT_MAIN()
{
	static const char *const variables[] = {
		"KAFOPS_ZOOKEEPER", "KAFOPS_ZK_SESSION_TIMEOUT", "KAFOPS_ASCII", "KAFOPS_NO_MOUSE", "KAFOPS_NO_CLIPBOARD", "KAFOPS_LOG_FILE", "NO_COLOR",
		"KAFOPS_ZK_AUTH", "KAFOPS_ZK_TLS_CONFIG_FILE", "KAFOPS_ZK_PROXY", "KAFOPS_BOOTSTRAP_SERVER", "KAFOPS_COMMAND_CONFIG", "KAFOPS_CLUSTER",
		"KAFOPS_CONFIG", "XDG_CONFIG_HOME",
	};
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(values_may_have_capitals_and_blanks),
		cmocka_unit_test(the_option_that_was_meant_is_offered),
		cmocka_unit_test(what_other_tools_take_is_answered_by_the_line_to_write),
		cmocka_unit_test(a_line_of_a_runbook_gets_its_counterpart_or_a_reason),
		cmocka_unit_test(what_is_too_far_is_not_offered),
		cmocka_unit_test(options_of_other_commands_are_not_offered),
		cmocka_unit_test(the_command_that_was_meant_is_offered),
		cmocka_unit_test(an_empty_value_is_none),
		cmocka_unit_test(an_option_is_no_value),
		cmocka_unit_test(a_value_off_is_named_with_what_to_write),
		cmocka_unit_test(servers_to_begin_with_have_ports),
		cmocka_unit_test(client_settings_have_two_names),
		cmocka_unit_test(a_user_for_zookeeper_is_a_file_never_a_password),
		cmocka_unit_test(zookeeper_has_a_proxy_of_its_own),
		cmocka_unit_test(the_last_of_repeated_options_holds),
		cmocka_unit_test(variables_are_asked_only_where_the_command_line_is_silent),
		cmocka_unit_test(a_word_too_many_is_named),
		cmocka_unit_test(help_and_version_have_their_other_spellings),
		cmocka_unit_test(replay_takes_a_file),
		cmocka_unit_test(info_lists_what_the_console_and_itself_go_by),
		cmocka_unit_test(info_says_the_value_in_use_and_what_set_it),
		cmocka_unit_test(another_spelling_is_refused_by_its_own_name),
		cmocka_unit_test(options_of_the_first_release_still_work),
		cmocka_unit_test(a_refusal_names_a_character_that_only_looks_right),
	};

	/* No variable of who runs this. */
	for (size_t i = 0; i < sizeof(variables) / sizeof(variables[0]); i++)
		unsetenv(variables[i]);
	return cmocka_run_group_tests_name("app/options", tests, NULL, NULL);
}
