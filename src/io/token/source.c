/* SPDX-License-Identifier: Apache-2.0 */
/* The list of sources, and the small ones: a file, a command, and an unsigned token for tests. */
#include "source.h"

#include <string.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/slurp.h"
#include "io/token/child.h"
#include "msk.h"

enum { UNSECURED_LIFE_S = 3600 };

static const char *file_origin(const struct client_login *how)
{
	return how->token_file;
}

static bool file_fetch(const struct token_request *request, struct token *out, struct err *err)
{
	return slurp_file(request->how->token_file, TOKEN_MAX_BYTES, &out->text, NULL, err);
}

static const char *command_origin(const struct client_login *how)
{
	return secret_is_set(&how->token_command) ? "sasl.oauthbearer.token.command" : NULL;
}

static bool command_fetch(const struct token_request *request, struct token *out, struct err *err)
{
	const char *argv[] = { "/bin/sh", "-c", secret_reveal(&request->how->token_command), NULL };
	struct child child = { .argv = argv };

	return child_run(&child, &out->text, err) ||
		err_wrap(err, "%s", command_origin(request->how));
}

static const char *unsecured_origin(const struct client_login *how)
{
	return "sasl.jaas.config";
}

static void put_jwt_part(struct secret *out, const char *json)
{
	char *text = base64_url(mem_alloc(BASE64_SIZE(strlen(json))), json, strlen(json));

	secret_putn(out, text, strlen(text));
	secret_putc(out, '.');
	mem_free(&text);
}

/* As OAuthBearerUnsecuredLoginCallbackHandler makes it. */
static bool unsecured_fetch(const struct token_request *request, struct token *out, struct err *err)
{
	const char *subject = request->how->unsecured_subject;
	json_t *claims = json_object();
	struct strbuf text;

	json_put(claims, "sub", json_text(subject ? subject : ""));
	json_put(claims, "iat", json_integer(request->now.ms / 1000));
	json_put(claims, "exp", json_integer(request->now.ms / 1000 + UNSECURED_LIFE_S));
	strbuf_init(&text);
	json_write(&text, claims);
	put_jwt_part(&out->text, "{\"alg\":\"none\"}");
	put_jwt_part(&out->text, text.s);
	strbuf_fini(&text);
	json_decref(claims);
	return true;
}

static const struct token_source file = { file_origin, file_fetch, true };
static const struct token_source command = { command_origin, command_fetch, false };
static const struct token_source unsecured = { unsecured_origin, unsecured_fetch, false };

const struct token_source *token_source_of(const struct client_login *how)
{
	static const struct token_source *const sources[] = {
		&msk_source,
		&file,
		&command,
		&token_server_source,
	};

	for (size_t i = 0; i < sizeof(sources) / sizeof(sources[0]); i++)
		if (sources[i]->origin(how))
			return sources[i];
	return &unsecured;
}

const char *token_origin(const struct client_login *how)
{
	return token_source_of(how)->origin(how);
}
