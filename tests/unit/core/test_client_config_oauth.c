/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of OAuth client credentials. */
#include "core/settings/client_config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/str.h"
#include "tests/lib/unit.h"

#define KEY "sasl.oauthbearer."
#define URL KEY "token.endpoint.url="
#define IDP URL "https://idp.example/token\n"
#define JAAS(options) "sasl.jaas.config=a.OAuthBearerLoginModule required " options ";\n"
#define CLIENT "clientId=ops clientSecret=pa55 "
#define HANDLER "sasl.login.callback.handler.class="
#define KAFKA "org.apache.kafka.common.security.oauthbearer."
#define STRIMZI HANDLER "io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler\n"
#define OAUTH "oauth.token.endpoint.uri='https://sso/t' oauth.client.id=a oauth.client.secret=pa55 "
#define SUBJECT "unsecuredLoginStringClaim_sub=x "

static struct client_config config;
static const struct client_token_server *const server = &config.login.server;
static struct err why;

/* Also checks that nothing that may be shown has the secret. */
static bool reads(const char *lines)
{
	struct properties pp;
	char text[1024];
	bool is_ok;

	client_config_fini(&config);
	err_init(&why);
	assert_true(str_printf(text, sizeof(text),
		"security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n%s", lines));
	assert_true(properties_read(text, strlen(text), &pp, &why));
	is_ok = client_config_read(&pp, NULL, NULL, &config, &why);
	if (!is_ok)
		client_config_list(&pp, &config);
	properties_fini(&pp);
	assert_null(strstr(why.text, "pa55"));
	for (size_t i = 0; i < config.n_settings; i++)
		if (strstr(config.settings[i].shown, "pa55"))
			fail_msg("%s", config.settings[i].shown);
	return is_ok;
}

static void assert_client(const char *id, const char *secret, const char *scope)
{
	assert_string_equal(secret_reveal(&server->id), id);
	assert_string_equal(secret_reveal(&server->secret), secret);
	assert_string_equal(secret_reveal(&server->scope), scope);
}

static void jaas_options_are_trimmed(void **state)
{
	assert_true(reads(IDP HANDLER KAFKA "secured.OAuthBearerLoginCallbackHandler \n" JAAS(
		"clientId=\" ops \" clientSecret=\"pa55 \" scope=\"a b\" extension_pool=\"p=1\"")));
	assert_client("ops", "pa55", "a b");
	assert_string_equal(secret_reveal(&config.login.extensions), "pool=p=1\001");
	assert_string_equal(server->name, "token server idp.example");
}

static void the_settings_of_kafka_4_1_win_over_jaas_options(void **state)
{
	assert_true(reads(IDP JAAS(CLIENT "scope=a") KEY
		"client.credentials.client.id=new\n" KEY
		"client.credentials.client.secret=pa552\n" KEY "scope=b\n" KEY
		"jwt.retriever.class=" KAFKA "ClientCredentialsJwtRetriever\n"));
	assert_client("new", "pa552", "b");
}

static void the_names_of_librdkafka_work(void **state)
{
	assert_true(
		reads(IDP KEY "method=oidc\n" KEY "client.id=ops\n" KEY "client.secret=pa55\n" KEY
			      "extensions=a=1, b=2\nhttps.ca.location=/ca.pem\n"));
	assert_client("ops", "pa55", "");
	assert_string_equal(secret_reveal(&config.login.extensions), "a=1\001b=2\001");
	assert_string_equal(server->tls.trust.location, "/ca.pem");
}

static void the_token_server_has_its_own_stores(void **state)
{
	assert_true(reads(IDP "ssl.truststore.location=/brokers\n" JAAS(
		CLIENT "ssl.keystore.location=\"/own\" ssl.keystore.password=pa55")));
	assert_null(server->tls.trust.location);
	assert_string_equal(server->tls.keystore.location, "/own");
	assert_string_equal(secret_reveal(&server->tls.keystore.password), "pa55");
	assert_null(config.tls.keystore.location);
}

static void without_its_handler_java_makes_an_unsigned_token(void **state)
{
	assert_true(reads(IDP JAAS(CLIENT "unsecuredLoginStringClaim_sub=x")));
	assert_null(server->name);
	assert_true(reads(IDP JAAS(CLIENT "unsecuredLoginStringClaim_sub=x") HANDLER KAFKA
		"OAuthBearerLoginCallbackHandler\n"));
	assert_null(config.login.unsecured_claims);
}

static void an_unsigned_token_has_all_claims_of_the_options(void **state)
{
	assert_true(reads(JAAS("unsecuredLoginPrincipalClaimName=u unsecuredLoginStringClaim_u=x "
			       "unsecuredLoginListClaim_l='|a|b' unsecuredLoginNumberClaim_n='7' "
			       "unsecuredLoginLifetimeSeconds='60' unsecuredLoginExtension_e=f")));
	assert_string_equal(
		config.login.unsecured_claims, "{\"u\":\"x\",\"l\":[\"a\",\"b\"],\"n\":7}");
	assert_int_equal(config.login.unsecured_life_s, 60);
	assert_string_equal(secret_reveal(&config.login.extensions), "e=f\001");
}

static void the_options_of_strimzi_work(void **state)
{
	assert_true(reads(IDP STRIMZI JAAS(OAUTH
		"oauth.scope=s oauth.read.timeout.seconds='20' "
		"oauth.ssl.truststore.location='/own' oauth.ssl.truststore.password=pa55")));
	assert_client("a", "pa55", "s");
	assert_string_equal(server->name, "token server sso");
	assert_int_equal(config.settings[2].use, CLIENT_NO_MEANING);
	assert_int_equal(server->read_ms, 20000);
	assert_string_equal(server->tls.trust.location, "/own");
	assert_string_equal(secret_reveal(&server->tls.trust.password), "pa55");
	assert_false(server->must_urlencode);
	assert_true(reads(JAAS(OAUTH "oauth.client.secret='pa55+'")) && server->must_urlencode);
	assert_true(reads(STRIMZI JAAS("oauth.access.token.location='/token'")));
	assert_string_equal(config.login.token_file, "/token");
}

static void a_broken_continuation_names_its_line(void **state)
{
	assert_false(reads(IDP JAAS("\\\nclientId=a \\ \t\r\nclientSecret='pa55'")));
	assert_true(str_starts(why.text, "line 5, column 13: sasl.jaas.config: a blank follows"));
	assert_false(reads(JAAS(CLIENT) URL "\\ \nhttps://idp/token"));
	assert_non_null(strstr(why.text, "url: a blank follows the backslash"));
	assert_false(reads("ssl.truststore.certificates=-----BEGIN CERTIFICATE-----\\ \nMIIB"));
	assert_non_null(strstr(why.text, "certificates: a blank follows"));
	assert_false(reads(IDP JAAS("clientId=a\nclientSecret='pa55'")));
	assert_non_null(strstr(why.text, "if line 5 continues the value"));
	assert_true(reads(IDP JAAS(CLIENT) "bootstrap.servers=a:1,\\ \nb:1"));
	assert_true(config.notes[0].is_warning && config.notes[0].at.line == 5);
	assert_true(reads(IDP JAAS(CLIENT) "client.id=a\\\\ \n") && config.n_notes == 0);
}

static void a_command_takes_the_place_of_a_foreign_handler(void **state)
{
	assert_true(reads(IDP HANDLER "com.example.Handler\n" KEY "token.command=get pa55\n"));
	assert_int_equal(config.settings[3].use, CLIENT_NO_MEANING);
}

static void plain_http_gets_a_warning_unless_it_stays_on_this_machine(void **state)
{
	assert_true(reads(JAAS(CLIENT) URL "http://localhost:80/t") && config.n_notes == 0);
	assert_true(reads(JAAS(CLIENT) URL "http://[::1]/t") && config.n_notes == 0);
	assert_true(reads(JAAS(CLIENT) URL "http://u:pa55@127.0.0.1.example/t?k=pa55"));
	assert_true(config.n_notes == 1 && config.notes[0].is_warning);
	assert_string_equal(server->name, "token server 127.0.0.1.example");
}

static void what_would_log_in_differently_is_refused(void **state)
{
	static const char *const cases[][2] = {
		{ "", "this setting is missing. Name the token server" },
		{ IDP, "needs the option clientId" },
		{ IDP JAAS("clientId=a clientSecret=\" \""), "needs the option clientSecret" },
		{ IDP JAAS("clientId=\"a clientSecret=pa55\""), "needs the option clientSecret" },
		{ URL "ftp://h/t", "write the URL as" },
		{ URL "https:///t", "write the URL as" },
		{ URL "u:pa55@h/t", "write the URL as" },
		{ URL "https://u:pa55/pa55?pa55,pa55@h/t", "write the URL as" },
		{ STRIMZI, "needs the option oauth.token.endpoint.uri" },
		{ JAAS(OAUTH "oauth.client.secret=''"), "needs the option oauth.client.secret" },
		{ JAAS(OAUTH "oauth.refresh.token=pa55"), "oauth.refresh.token: kafops supports" },
		{ JAAS(OAUTH "oauth.password.grant.username=a"), "supports only" },
		{ JAAS(OAUTH "oauth.read.timeout.seconds='5s'"), "a number of seconds" },
		{ JAAS(SUBJECT "unsecuredLoginLifetime='60'"), "LoginLifetime is unknown" },
		{ JAAS(SUBJECT "unsecuredLoginLifetimeSeconds='1h'"), "must be a whole number" },
		{ JAAS(SUBJECT "unsecuredLoginNumberClaim_n=x"), "Claim_n must be a number" },
		{ JAAS(SUBJECT "unsecuredLoginNumberClaim_exp='1'"), "Claim_exp can't be set" },
		{ JAAS(SUBJECT "unsecuredLoginPrincipalClaimName=uid"), "StringClaim_uid" },
		{ HANDLER "com.example.LoginCallbackHandler",
			"line 3, column 1: sasl."
			"login.callback.handler.class: kafops supports only client credentials" },
		{ IDP KEY "jwt.retriever.class=" KAFKA "JwtBearerJwtRetriever", "supports only" },
		{ IDP KEY "assertion.private.key.passphrase=pa55", "supports only" },
		{ IDP KEY "grant.type=urn:ietf:params:oauth:grant-type:jwt-bearer",
			"supports only" },
		{ IDP JAAS(CLIENT "extension_a_1=x"), "a name of only letters" },
		{ IDP JAAS(CLIENT "extension_auth=pa55"), "other than auth" },
		{ IDP JAAS(CLIENT "extension_a=\"\""), "the extension a needs a value" },
		{ IDP JAAS(CLIENT "extension_a=\"x\\\\001\""), "the extension a needs a value" },
		{ IDP JAAS(CLIENT) "sasl.login.read.timeout.ms=5s", "a number of milliseconds" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
		if (reads(cases[i][0]) || !strstr(why.text, cases[i][1]))
			fail_msg("%s: %s", cases[i][0], why.text);
}

static int tear_down(void **state)
{
	client_config_fini(&config);
	return 0;
}

#define TEST(name) cmocka_unit_test_teardown(name, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(jaas_options_are_trimmed),
		TEST(the_settings_of_kafka_4_1_win_over_jaas_options),
		TEST(the_names_of_librdkafka_work),
		TEST(the_token_server_has_its_own_stores),
		TEST(without_its_handler_java_makes_an_unsigned_token),
		TEST(an_unsigned_token_has_all_claims_of_the_options),
		TEST(the_options_of_strimzi_work),
		TEST(a_broken_continuation_names_its_line),
		TEST(a_command_takes_the_place_of_a_foreign_handler),
		TEST(plain_http_gets_a_warning_unless_it_stays_on_this_machine),
		TEST(what_would_log_in_differently_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
