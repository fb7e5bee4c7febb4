/* SPDX-License-Identifier: Apache-2.0 */
/* Amazon MSK's token, region and settings. tests/peer/240-*.sh tests the credentials. */
#include "src/io/token/msk.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/slurp.h"
#include "tests/lib/unit.h"

#define IAM "sasl.mechanism=AWS_MSK_IAM\n"
#define MODULE "sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required"
#define BEARER "sasl.mechanism=OAUTHBEARER\nsasl.jaas.config=a.OAuthBearerLoginModule required"
#define HANDLER \
	".callback.handler.class=software.amazon.msk.auth.iam." \
	"IAMOAuthBearerLoginCallbackHandler\n"

/* AWS's signer puts the session token after SignedHeaders, and names itself as the agent. */
static void put_expected_url(struct strbuf *out, const char *url)
{
	const char *headers = strstr(url, "&X-Amz-SignedHeaders=host");
	const char *session = strchr(headers + 1, '&');
	const char *signature = strstr(url, "&X-Amz-Signature=");

	strbuf_putn(out, url, (size_t)(headers - url));
	strbuf_putn(out, session, (size_t)(signature - session));
	strbuf_putn(out, headers, (size_t)(session - headers));
	strbuf_putn(out, signature, (size_t)(strstr(url, "&User-Agent=") - signature));
	strbuf_put(out, "&User-Agent=kafops");
}

static void check_vector(char *line)
{
	const char *region = strsep(&line, "\t");
	wall_ms now = { strtoll(strsep(&line, "\t"), NULL, 10) * 1000 + 999 };
	struct msk_credentials credentials = { 0 };
	struct token token = { 0 };
	struct strbuf url;
	char *expected;

	secret_set(&credentials.key_id, strsep(&line, "\t"));
	secret_set(&credentials.key, strsep(&line, "\t"));
	secret_set(&credentials.session, strsep(&line, "\t"));
	strbuf_init(&url);
	put_expected_url(&url, line);
	expected = base64_url(mem_alloc(BASE64_SIZE(url.len)), url.s, url.len);
	assert_true(msk_sign(&credentials, region, now, &token));
	assert_string_equal(secret_reveal(&token.text), expected);
	assert_int_equal(token.end.ms, now.ms - 999 + 900000);
	mem_free(&expected);
	strbuf_fini(&url);
	secret_fini(&token.text);
	secret_fini(&credentials.key_id);
	secret_fini(&credentials.key);
	secret_fini(&credentials.session);
}

static void the_token_is_that_of_awss_signer(void **state)
{
	const char *top = getenv("top_srcdir");
	struct secret file = { 0 };
	char path[1024], *rest;
	int n = 0;

	str_printf(path, sizeof(path), "%s/tests/unit/vectors/msk.tsv", top ? top : ".");
	assert_true(slurp_file(path, 100000, &file, NULL, NULL));
	for (rest = strchr(file.bytes, '\n') + 1; *rest; n++)
		check_vector(strsep(&rest, "\n"));
	assert_int_equal(n, 6);
	secret_fini(&file);
}

static void the_token_ends_no_later_than_the_credentials(void **state)
{
	struct msk_credentials credentials = { .end = { 61000 } };
	struct token token = { 0 };

	assert_true(msk_sign(&credentials, "eu-west-1", (wall_ms){ 1000 }, &token));
	assert_int_equal(token.end.ms, 61000);
	credentials.end.ms = 3600000;
	assert_true(msk_sign(&credentials, "eu-west-1", (wall_ms){ 1000 }, &token));
	assert_int_equal(token.end.ms, 901000);
	secret_fini(&token.text);
}

static void only_a_name_of_aws_has_a_region(void **state)
{
	static const char *const cases[][2] = {
		{ "b-1.us-east-1.abc123.c2.kafka.us-west-2.amazonaws.com", "us-west-2" },
		{ "boot-abc.c1.kafka-serverless.ap-southeast-2.amazonaws.com", "ap-southeast-2" },
		{ "b-1.x.c2.kafka.cn-north-1.amazonaws.com.cn", "cn-north-1" },
		{ "B-1.X.C2.KAFKA.US-GOV-WEST-1.AMAZONAWS.COM.", "us-gov-west-1" },
		{ "b-1.x.c2.kafka.eusc-de-east-1.amazonaws.eu", "eusc-de-east-1" },
		{ "b-1.x.c2.kafka.eu-west-1.api.aws", "eu-west-1" },
		{ "ec2-1-2-3-4.compute-1.amazonaws.com", "" },
		{ "my-kafka-1.example.com", "" },
		{ "a-b-0123456789012345678901234567890123456789.amazonaws.com", "" },
		{ "a/b-c-1.amazonaws.com", "" },
		{ ".amazonaws.com", "" },
		{ "127.0.0.1", "" },
		{ "", "" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char region[MSK_REGION_MAX];

		assert_string_equal(
			msk_region_of_host(cases[i][0], region) ? region : "", cases[i][1]);
	}
}

/* Appends the error, "other" for another login, or "profile" and its name. */
static void put_outcome(struct strbuf *out, const char *settings)
{
	struct client_config cc = { 0 };
	struct err err = { 0 };
	struct properties pp;

	strbuf_printf(out, "security.protocol=SASL_SSL\n%s", settings);
	assert_true(properties_read(out->s, out->len, &pp, NULL));
	strbuf_clear(out);
	if (!client_config_read(&pp, NULL, NULL, &cc, &err))
		strbuf_put(out, err.text);
	else if (cc.login.is_msk && cc.login.mechanism == CLIENT_OAUTHBEARER)
		strbuf_printf(
			out, "profile <%s>", cc.login.aws_profile ? cc.login.aws_profile : "");
	else
		strbuf_put(out, "other");
	client_config_fini(&cc);
	properties_fini(&pp);
}

static void no_setting_that_chooses_an_identity_is_ignored(void **state)
{
	static const char *const cases[][2] = {
		{ IAM MODULE ";", "profile <>" },
		{ IAM MODULE " awsProfileName=\"a b\" awsDebugCreds=true;", "profile <a b>" },
		{ BEARER " awsProfileName=ops;\nsasl.login" HANDLER, "profile <ops>" },
		{ BEARER ";\nsasl.client" HANDLER, "profile <>" },
		{ BEARER ";\nsasl.login" HANDLER "sasl.oauthbearer.token.command=x", "other" },
		{ BEARER ";\nsasl.login" HANDLER "sasl.oauthbearer.token.endpoint.url=file:/x",
			"other" },
		{ IAM MODULE " awsRoleSessionName=a awsProfileName=b awsRoleArn=\"arn:c\";",
			"(awsRoleArn). Add a profile with role_arn and source_profile to "
			"~/.aws/config, "
			"and replace the awsRole options with awsProfileName=\"NAME\"" },
		{ BEARER " awsRoleAccessKeyId=a;\nsasl.login" HANDLER,
			"a role (awsRoleAccessKeyId)" },
		{ IAM MODULE " awsProfilename=a;", "unknown option awsProfilename" },
		{ IAM MODULE " awsProfileName=\"\";", "awsProfileName is empty" },
		{ IAM MODULE " awsProfileName=\"--debug\";", "starts with a dash" },
		{ IAM MODULE ";\nsasl.client.callback.handler.class=a.AssumeRole",
			"can't run this class" },
		{ BEARER ";\nsasl.client" HANDLER "sasl.login.callback.handler.class=a.B",
			"can't run this class" },
		{ IAM MODULE ";\nsasl.oauthbearer.token.command=x", "uses no token command" },
		{ IAM, "Write software.amazon.msk.auth.iam.IAMLoginModule required;" },
		{ IAM "sasl.jaas.config=a.PlainLoginModule required;",
			"needs the login module of IAM" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct strbuf outcome;

		strbuf_init(&outcome);
		put_outcome(&outcome, cases[i][0]);
		if (!strstr(outcome.s, cases[i][1]))
			fail_msg("%s: %s", cases[i][0], outcome.s);
		strbuf_fini(&outcome);
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_token_is_that_of_awss_signer),
		cmocka_unit_test(the_token_ends_no_later_than_the_credentials),
		cmocka_unit_test(only_a_name_of_aws_has_a_region),
		cmocka_unit_test(no_setting_that_chooses_an_identity_is_ignored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
