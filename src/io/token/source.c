/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the source, and has the small ones: a file, a command, and an unsigned token. */
#include "source.h"

#include <string.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/slurp.h"
#include "io/token/child.h"

static const char command_setting[] = "sasl.oauthbearer.token.command";

static bool run_command(const struct secret *line, struct token *out, struct err *err)
{
	const char *argv[] = { "/bin/sh", "-c", secret_reveal(line), NULL };
	struct child child = { .argv = argv };

	return child_run(&child, &out->text, err) || err_wrap(err, "%s", command_setting);
}

static void put_jwt_part(struct secret *out, const char *json)
{
	char *text = base64_url(mem_alloc(BASE64_SIZE(strlen(json))), json, strlen(json));

	secret_putn(out, text, strlen(text));
	secret_putc(out, '.');
	mem_free(&text);
}

/* As OAuthBearerUnsecuredLoginCallbackHandler makes it. */
static void make_unsecured(const struct client_login *how, wall_ms now, struct token *out)
{
	json_t *claims = json_read(how->unsecured_claims, strlen(how->unsecured_claims), NULL);
	SCOPED_STRBUF(text);

	json_put(claims, "iat", json_integer(now.ms / 1000));
	json_put(claims, "exp", json_integer(now.ms / 1000 + how->unsecured_life_s));
	json_write(&text, claims);
	put_jwt_part(&out->text, "{\"alg\":\"none\"}");
	put_jwt_part(&out->text, text.s);
	json_decref(claims);
}

bool token_fetch(const struct token_request *request, struct token *out, struct err *err)
{
	const struct client_login *how = &request->how;

	if (how->is_msk)
		return msk_fetch(request, out, err);
	if (how->token_file)
		return slurp_file(how->token_file, TOKEN_MAX_BYTES, &out->text, NULL, err);
	if (secret_is_set(&how->token_command))
		return run_command(&how->token_command, out, err);
	if (how->server.name)
		return token_server_fetch(request, out, err);
	if (how->unsecured_claims)
		make_unsecured(how, request->now, out);
	else
		secret_set(&out->text, secret_reveal(&how->token));
	return true;
}

const char *token_origin(const struct client_login *how)
{
	if (how->is_msk)
		return msk_origin(how);
	if (how->token_file)
		return how->token_file;
	if (secret_is_set(&how->token_command))
		return command_setting;
	return how->server.name ? how->server.name : "sasl.jaas.config";
}

unsigned token_causes(const struct client_login *how)
{
	return token_origin(how) == command_setting ? BECAUSE_TOKEN_COMMAND : 0;
}
