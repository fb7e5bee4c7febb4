/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the AWS credentials and the region for Amazon MSK's IAM login. kafops itself asks no
 * service of AWS: whatever isn't in the environment comes from AWS's command line tool.
 */
#include "msk.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/err.h"
#include "base/json.h"
#include "base/str.h"
#include "io/token/child.h"

/* Version 1 of the tool exits with 2 for a command that it doesn't know, and version 2 with 252. */
enum { USAGE_V1 = 2, USAGE_V2 = 252, LEFT_MIN_MS = 2000 };

/* An empty variable counts as unset, as in AWS's tools. */
static const char *variable(const char *name)
{
	const char *value = getenv(name);

	return value && *value ? value : NULL;
}

/* Runs `aws configure COMMAND ARGUMENT`, and returns its exit status in `status`. */
static bool run_tool(const char *profile, const char *command, const char *argument, int *status,
	struct secret *out, struct err *err)
{
	/* With a profile, no variable may choose another identity. Without one, the list ends
	 * early. */
	const char *env[] = { "AWS_PAGER=", "AWS_CLI_AUTO_PROMPT=off",
		profile ? "AWS_ACCESS_KEY_ID" : NULL, "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN",
		"AWS_SECURITY_TOKEN", "AWS_CREDENTIAL_EXPIRATION", "AWS_PROFILE",
		"AWS_DEFAULT_PROFILE", "AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE", NULL };
	const char *argv[] = { "aws", "configure", command, argument, NULL, NULL, NULL };
	const char **end = argv + (argument ? 4 : 3);
	struct child child = { .argv = argv, .env = env };
	bool is_ok;

	if (profile) {
		end[0] = "--profile";
		end[1] = profile;
	}
	is_ok = child_run(&child, out, err);
	*status = child.status;
	return is_ok;
}

/* ---- credentials ---- */

/* Reads RFC 3339. No text means that the end is unknown. */
static bool read_end(const char *text, wall_ms now, wall_ms *out)
{
	return !text || (strchr(text, 'T') && units_parse_moment(text, now, out) && out->ms > 0);
}

static bool check_end(wall_ms end, wall_ms now, const char *advice, struct err *err)
{
	return end.ms == 0 || end.ms - now.ms >= LEFT_MIN_MS ||
		err_set(err, ERR_REFUSED, "the AWS credentials %s at %s. %s",
			end.ms > now.ms ? "expire" : "expired", UNITS_RFC3339(end), advice);
}

static bool from_environment(wall_ms now, struct msk_credentials *out, struct err *err)
{
	const char *id = variable("AWS_ACCESS_KEY_ID"), *key = variable("AWS_SECRET_ACCESS_KEY");
	const char *session = variable("AWS_SESSION_TOKEN");

	if (!id || !key)
		return err_set(err, ERR_REFUSED,
			"only one of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY is set. Set both, "
			"or unset both to use the credentials of the aws command");
	if (!read_end(variable("AWS_CREDENTIAL_EXPIRATION"), now, &out->end))
		return err_set(err, ERR_REFUSED,
			"AWS_CREDENTIAL_EXPIRATION isn't a time such as 2026-01-02T03:04:05Z. "
			"Correct or unset it");
	secret_set(&out->key_id, id);
	secret_set(&out->key, key);
	secret_set(&out->session, session ? session : "");
	return check_end(out->end, now,
		"Renew AWS_ACCESS_KEY_ID and the other variables, and start kafops again", err);
}

/* Copies an optional string of the answer into a secret. */
static bool take_field(json_t *answer, const char *name, struct secret *out)
{
	const char *text = NULL;

	if (!json_opt_str(answer, name, &text, NULL))
		return false;
	secret_set(out, text ? text : "");
	return true;
}

/* The format is that of credential_process. Jansson's errors are dropped: they quote the input. */
static bool read_answer(const struct secret *text, wall_ms now, struct msk_credentials *out)
{
	json_t *answer = json_read_object(secret_reveal(text), text->n, NULL);
	const char *end = NULL;
	int64_t version;
	bool is_ok = answer && json_need_i64(answer, "Version", 1, 1, &version, NULL) &&
		take_field(answer, "AccessKeyId", &out->key_id) &&
		take_field(answer, "SecretAccessKey", &out->key) &&
		take_field(answer, "SessionToken", &out->session) &&
		json_opt_str(answer, "Expiration", &end, NULL) && read_end(end, now, &out->end);

	json_decref(answer);
	return is_ok && out->key_id.n > 0 && out->key.n > 0;
}

static bool explain_failure(const char *profile, int status, const struct err *why, struct err *err)
{
	const char *other_way = profile ? "awsProfileName needs it"
					: "Or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";

	if (status == CHILD_NOT_FOUND)
		return err_set(err, ERR_REFUSED,
			"no AWS credentials: can't run the command aws. Install AWS CLI 2.9 or "
			"later on PATH. %s",
			other_way);
	if (status == USAGE_V1 || status == USAGE_V2)
		return err_set(err, ERR_REFUSED,
			"no AWS credentials: this aws has no command configure export-credentials. "
			"Install AWS CLI 2.9 or later. %s",
			other_way);
	return err_because(err, why->code, why->causes, "aws configure export-credentials%s%s: %s",
		profile ? " --profile " : "", STR_QUOTE(profile ? profile : "", 64), why->text);
}

static bool from_tool(
	const char *profile, wall_ms now, struct msk_credentials *out, struct err *err)
{
	struct secret text = { 0 };
	struct err why = { 0 };
	int status;
	bool is_ok = run_tool(profile, "export-credentials", NULL, &status, &text, &why) &&
		(read_answer(&text, now, out) ||
			err_set(&why, ERR_FORMAT,
				"the output isn't JSON with Version 1, AccessKeyId and "
				"SecretAccessKey, or its Expiration isn't a time")) &&
		check_end(
			out->end, now, "Log in to AWS again, or check this machine's clock", &why);

	secret_fini(&text);
	return is_ok || explain_failure(profile, status, &why, err);
}

/* ---- the region ---- */

/* Copies a name such as eu-west-1 or us-gov-east-1. */
static bool take_region(const char *s, size_t n, char region[MSK_REGION_MAX])
{
	size_t dashes = 0;

	if (n == 0 || n >= MSK_REGION_MAX || !ascii_is_digit(s[n - 1]))
		return false;
	for (size_t i = 0; i < n; i++) {
		if (!ascii_is_alnum_or(s[i], "-"))
			return false;
		dashes += s[i] == '-';
		region[i] = str_lower(s[i]);
	}
	region[n] = '\0';
	return dashes >= 2;
}

bool msk_region_of_host(const char *host, char region[MSK_REGION_MAX])
{
	static const char *const domains[] = { ".amazonaws.", ".api.aws", ".on.aws" };

	for (size_t i = 0; i < sizeof(domains) / sizeof(domains[0]); i++) {
		const char *end = strcasestr(host, domains[i]), *start = end;

		while (start && start > host && start[-1] != '.')
			start--;
		if (end && take_region(start, (size_t)(end - start), region))
			return true;
	}
	return false;
}

static bool find_region(
	const struct token_request *request, char region[MSK_REGION_MAX], struct err *err)
{
	const char *name = variable("AWS_REGION") ? "AWS_REGION" : "AWS_DEFAULT_REGION";
	const char *value = variable(name);
	struct secret text = { 0 };
	bool is_found;
	int status;

	if (msk_region_of_host(request->host, region))
		return true;
	if (value)
		return take_region(value, strlen(value), region) ||
			err_set(err, ERR_REFUSED,
				"%s isn't a region. Set it to the cluster's region, such as "
				"eu-west-1",
				name);
	is_found = run_tool(request->how.aws_profile, "get", "region", &status, &text, NULL) &&
		take_region(secret_reveal(&text), strcspn(secret_reveal(&text), "\r\n"), region);
	secret_fini(&text);
	return is_found ||
		err_set(err, ERR_REFUSED,
			"the AWS region is unknown: it isn't part of the broker's name %s. Set "
			"AWS_REGION to the cluster's region, such as eu-west-1",
			STR_QUOTE(request->host, 80));
}

/* ---- the source ---- */

static bool uses_environment(const struct client_login *how)
{
	return !how->aws_profile &&
		(variable("AWS_ACCESS_KEY_ID") || variable("AWS_SECRET_ACCESS_KEY"));
}

const char *msk_origin(const struct client_login *how)
{
	return uses_environment(how) ? "AWS_ACCESS_KEY_ID" : "aws configure export-credentials";
}

bool msk_fetch(const struct token_request *request, struct token *out, struct err *err)
{
	struct msk_credentials credentials = { 0 };
	char region[MSK_REGION_MAX];
	bool is_ok = uses_environment(&request->how)
		? from_environment(request->now, &credentials, err)
		: from_tool(request->how.aws_profile, request->now, &credentials, err);

	is_ok = is_ok && find_region(request, region, err) &&
		(msk_sign(&credentials, region, request->now, out) ||
			err_set(err, ERR_UNSUPPORTED,
				"OpenSSL can't sign the token for Amazon MSK"));
	secret_fini(&credentials.key_id);
	secret_fini(&credentials.key);
	secret_fini(&credentials.session);
	return is_ok;
}
