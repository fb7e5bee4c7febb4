/* SPDX-License-Identifier: Apache-2.0 */
/* The two files for ZooKeeper: JAAS, and TLS settings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "core/settings/client_config.h"
#include "core/settings/login_expand.h"
#include "tests/lib/unit.h"

#define ENABLED "zookeeper.ssl.client.enable=true\n"

static void only_the_section_client_counts(void **state)
{
	static const char text[] =
		"KafkaClient { a.B required username=\"other\" password=\"}; Client {\"; };\n"
		"/* Client { */ Client { // a comment\n"
		"  a.PlainLoginModule required username=ops password=\"x y\";\n"
		"};\n";
	struct client_login login;

	assert_true(client_login_read_zookeeper(text, &login, NULL));
	assert_int_equal(login.mechanism, CLIENT_DIGEST_MD5);
	assert_string_equal(login.username, "ops");
	assert_string_equal(secret_reveal(&login.password), "x y");
	client_login_fini(&login);
}

static void assert_service(const char *text, const char *service)
{
	struct client_login login;

	assert_true(client_login_read_zookeeper(text, &login, NULL));
	assert_int_equal(login.mechanism, CLIENT_GSSAPI);
	assert_string_equal(login.service, service);
	client_login_fini(&login);
}

static void the_kerberos_service_is_not_that_of_the_brokers(void **state)
{
	assert_service("Client { Krb5LoginModule required serviceName=kafka; };", "zookeeper");
	assert_service(
		"Client { Krb5LoginModule required zookeeper.sasl.client.username=zk; };", "zk");
}

static void a_bad_jaas_file_is_explained_without_its_password(void **state)
{
	static const char *const cases[][2] = {
		{ "", "no section Client" },
		{ "Server { M required password=hidden; };", "no section Client" },
		{ "ops:hidden", "line 1: expected a section" },
		{ "Client {\nM required\npassword=\"hidden;\n};", "line 3: this quote" },
		{ "Client {\nM required password=hidden\n};", "line 3: the login module must end" },
		{ "Client { M required password=hidden;", "a section must end" },
		{ "Client { M required password=hidden; };", "needs the option username" },
		{ "Client { Krb5LoginModule required useKeyTab=true; };", "the option principal" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct client_login login;
		struct err err = { 0 };

		assert_false(client_login_read_zookeeper(cases[i][0], &login, &err));
		assert_non_null(strstr(err.text, cases[i][1]));
		assert_null(strstr(err.text, "hidden"));
	}
}

static void the_users_java_properties_are_expanded(void **state)
{
	static const char text[] = "Client { Krb5LoginModule required principal=\"${user.name}\"\n"
				   "keyTab=\"${user.home}${/}$a${{b}}${c\"; };";
	struct client_login login;

	assert_true(client_login_read_zookeeper(text, &login, NULL));
	assert_true(login_expand(&login, "/home/ann", "ann", NULL));
	assert_string_equal(login.principal, "ann");
	assert_string_equal(login.keytab, "/home/ann/$a${{b}}${c");
	client_login_fini(&login);
}

static void an_unknown_java_property_is_no_password(void **state)
{
	static const char text[] = "Client { M required username=ops password=\"${hidden}\"; };";
	struct client_login login;
	struct err err = { 0 };

	assert_true(client_login_read_zookeeper(text, &login, NULL));
	assert_false(login_expand(&login, "/home/ann", "ann", &err));
	assert_non_null(strstr(err.text, "the option password"));
	assert_null(strstr(err.text, "hidden"));
	client_login_fini(&login);
}

static bool read_tls(const char *text, struct client_config *cc)
{
	struct properties pp;
	bool is_ok;

	assert_true(properties_read(text, strlen(text), &pp, NULL));
	is_ok = client_config_read_zookeeper(&pp, NULL, NULL, cc, NULL);
	properties_fini(&pp);
	return is_ok;
}

static void the_tls_settings_of_a_broker_are_skipped(void **state)
{
	static const char text[] = ENABLED "zookeeper.ssl.truststore.location=/zk\n"
					   "zookeeper.ssl.protocol=TLSv1.3\n"
					   "ssl.truststore.location=/broker\n"
					   "ssl.endpoint.identification.algorithm=\n";
	struct client_config cc;

	assert_true(read_tls(text, &cc));
	assert_string_equal(cc.tls.trust.location, "/zk");
	assert_int_equal(cc.tls.versions, CLIENT_TLS_1_3);
	assert_true(cc.tls.must_check_host);
	assert_int_equal(cc.n_notes, 0);
	client_config_fini(&cc);
}

static void a_file_never_means_plain_text(void **state)
{
	struct client_config cc;

	assert_false(read_tls("zookeeper.ssl.truststore.location=/zk\n", &cc));
	assert_false(read_tls(ENABLED "zookeeper.ssl.client.enable=false\n", &cc));
}

static void a_check_that_kafops_skips_is_a_warning(void **state)
{
	static const char text[] = ENABLED "zookeeper.ssl.endpoint.identification.algorithm=HTTP\n"
					   "zookeeper.ssl.ocsp.enable=true\n";
	struct client_config cc;

	assert_true(read_tls(text, &cc));
	assert_false(cc.tls.must_check_host);
	assert_int_equal(cc.n_notes, 2);
	assert_true(cc.notes[0].is_warning && cc.notes[1].is_warning);
	client_config_fini(&cc);
}

static void zookeepers_own_spelling_is_a_warning(void **state)
{
	struct client_config cc;

	assert_true(read_tls(ENABLED "zookeeper.ssl.trustStore.location=/zk\n", &cc));
	assert_int_equal(cc.n_notes, 1);
	assert_true(cc.notes[0].is_warning);
	assert_non_null(strstr(cc.notes[0].text, "Write zookeeper.ssl.truststore.location"));
	client_config_fini(&cc);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_section_client_counts),
		cmocka_unit_test(the_kerberos_service_is_not_that_of_the_brokers),
		cmocka_unit_test(a_bad_jaas_file_is_explained_without_its_password),
		cmocka_unit_test(the_users_java_properties_are_expanded),
		cmocka_unit_test(an_unknown_java_property_is_no_password),
		cmocka_unit_test(the_tls_settings_of_a_broker_are_skipped),
		cmocka_unit_test(a_file_never_means_plain_text),
		cmocka_unit_test(a_check_that_kafops_skips_is_a_warning),
		cmocka_unit_test(zookeepers_own_spelling_is_a_warning),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
