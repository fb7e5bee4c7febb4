/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Reads the two usual files for Amazon MSK's IAM login (aws-msk-iam-auth 2.3.6). Both become a
 * login with OAUTHBEARER. Whatever could choose another identity is refused, not ignored.
 */
#include "client_config_parts.h"

#include <string.h>
#include <strings.h>

#include "base/mem.h"
#include "base/str.h"
#include "jaas.h"

static const char token_handler[] = "IAMOAuthBearerLoginCallbackHandler";

/* Ignores the package, because vendors move the classes. */
static bool is_class(const struct config_build *cb, enum setting setting, const char *name)
{
	const char *text = config_text(cb, setting), *dot = text ? strrchr(text, '.') : NULL;

	return text && strcmp(dot ? dot + 1 : text, name) == 0;
}

bool config_is_msk(const struct config_build *cb)
{
	const char *mechanism = config_text(cb, SETTING_MECHANISM);
	const char *url = config_text(cb, SETTING_TOKEN_URL);

	if (!mechanism || strcasecmp(mechanism, "OAUTHBEARER") != 0)
		return mechanism && strcasecmp(mechanism, "AWS_MSK_IAM") == 0;
	/* A token command or a token file wins over AWS's handler. */
	if (config_is_given(cb, SETTING_TOKEN_COMMAND) ||
		(url && strncasecmp(url, "file:", 5) == 0))
		return false;
	return is_class(cb, SETTING_LOGIN_HANDLER, token_handler) ||
		is_class(cb, SETTING_CLIENT_HANDLER, token_handler);
}

static bool check_handler(const struct config_build *cb, enum setting setting, struct err *err)
{
	if (!config_is_given(cb, setting) || is_class(cb, setting, token_handler) ||
		is_class(cb, setting, "IAMClientCallbackHandler") ||
		is_class(cb, setting, "OAuthBearerSaslClientCallbackHandler"))
		return true;
	return config_fail(cb, setting, ERR_UNSUPPORTED, err,
		"kafops can't run this class, which may choose an AWS identity. Remove the "
		"setting, and name an AWS profile with awsProfileName in sasl.jaas.config");
}

static bool check_option(const struct config_build *cb, const char *name, struct err *err)
{
	static const char *const harmless[] = { "awsProfileName", "awsDebugCreds", "awsMaxRetries",
		"awsMaxBackOffTimeMs", "awsStsRegion", "awsAddDefaultProviders" };

	for (size_t i = 0; i < sizeof(harmless) / sizeof(harmless[0]); i++)
		if (strcmp(name, harmless[i]) == 0)
			return true;
	if (str_starts(name, "awsRole"))
		return config_fail(cb, SETTING_JAAS, ERR_UNSUPPORTED, err,
			"kafops can't assume a role (%s). Add a profile with role_arn and "
			"source_profile to ~/.aws/config, and replace the awsRole options with "
			"awsProfileName=\"NAME\"",
			STR_QUOTE(name, 32));
	return strncasecmp(name, "aws", 3) != 0 ||
		config_fail(cb, SETTING_JAAS, ERR_UNSUPPORTED, err,
			"the unknown option %s may choose an AWS identity. Remove it. To choose "
			"an identity, use awsProfileName=\"NAME\"",
			STR_QUOTE(name, 32));
}

bool config_read_msk(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	const struct secret *profile = jaas_find(ja, "awsProfileName");

	if (!ja->module ||
		!(jaas_module_is(ja, "IAMLoginModule") ||
			jaas_module_is(ja, "OAuthBearerLoginModule")))
		return config_fail(cb, SETTING_JAAS, ERR_USAGE, err,
			"Amazon MSK needs the login module of IAM. Write %s required;",
			strcasecmp(config_text(cb, SETTING_MECHANISM), "OAUTHBEARER") == 0
				? "org.apache.kafka.common.security.oauthbearer."
				  "OAuthBearerLoginModule"
				: "software.amazon.msk.auth.iam.IAMLoginModule");
	if (!check_handler(cb, SETTING_LOGIN_HANDLER, err) ||
		!check_handler(cb, SETTING_CLIENT_HANDLER, err))
		return false;
	if (jaas_find(ja, "awsRoleArn"))
		return check_option(cb, "awsRoleArn", err);
	for (size_t i = 0; i < ja->n; i++)
		if (!check_option(cb, ja->v[i].name, err))
			return false;
	if (profile && (profile->n == 0 || secret_reveal(profile)[0] == '-'))
		return config_fail(cb, SETTING_JAAS, ERR_USAGE, err,
			"awsProfileName is empty or starts with a dash. Name a profile that aws "
			"configure list-profiles shows");
	if (config_is_given(cb, SETTING_TOKEN_COMMAND))
		return config_fail(cb, SETTING_TOKEN_COMMAND, ERR_USAGE, err,
			"sasl.mechanism AWS_MSK_IAM uses no token command. Remove this setting");
	cb->cc->login.is_msk = true;
	cb->cc->login.aws_profile = profile ? mem_strdup(secret_reveal(profile)) : NULL;
	return true;
}
