/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Once over the entries: each becomes a line to be shown, and the ones with a
 * meaning here a config_value, fetched and trimmed. Then the typed struct is
 * filled from the values: here, for login in client_config_login.c, for TLS in
 * client_config_tls.c.
 */
#include "core/settings/client_config.h"

#include <limits.h>
#include <stdarg.h>
#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "base/utf8.h"
#include "client_config_parts.h"
#include "jaas.h"

#define STRAY_BLANK_TEXT "a blank follows the backslash, so the value doesn't continue on the next line. Remove the blank"

enum { NEAR_LOOKUPS_MAX = 64 }; /* each compares with every known name */

static const char *const protocol_names[] = {
	[CLIENT_PLAINTEXT] = "PLAINTEXT",
	[CLIENT_SSL] = "SSL",
	[CLIENT_SASL_PLAINTEXT] = "SASL_PLAINTEXT",
	[CLIENT_SASL_SSL] = "SASL_SSL",
};

#define N_PROTOCOLS (sizeof(protocol_names) / sizeof(protocol_names[0]))

const char *client_protocol_name(enum client_protocol protocol)
{
	return (size_t)protocol < N_PROTOCOLS ? protocol_names[protocol] : "?";
}

bool client_protocol_has_tls(enum client_protocol protocol)
{
	return protocol == CLIENT_SSL || protocol == CLIENT_SASL_SSL;
}

bool client_protocol_has_sasl(enum client_protocol protocol)
{
	return protocol == CLIENT_SASL_PLAINTEXT || protocol == CLIENT_SASL_SSL;
}

/* ---- for all three files ------------------------------------------------------ */

const char *config_text(const struct config_build *cb, enum setting setting)
{
	return config_has(cb, setting) ? secret_reveal(&cb->values[setting].v) : NULL;
}

char *config_take(const struct config_build *cb, enum setting setting)
{
	const char *text = config_text(cb, setting);

	return text && *text ? mem_strdup(text) : NULL;
}

/* Between quotes: a value from elsewhere may be a password, whatever the setting. */
static void mask_quoted(struct strbuf *text)
{
	char *open = strchr(text->s, '"'), *close = open ? strrchr(text->s, '"') : NULL;
	struct strbuf masked;

	if (open == close)
		return;
	strbuf_init(&masked);
	strbuf_printf(&masked, "%.*s\"***%s", (int)(open - text->s), text->s, close);
	strbuf_fini(text);
	*text = masked;
}

bool config_blame_blank(const struct client_value *cv, struct err *err)
{
	return cv->stray_blank.line > 0 &&
	       err_set(err, ERR_FORMAT, "line %u, column %u: %s: " STRAY_BLANK_TEXT, cv->stray_blank.line, cv->stray_blank.column, cv->key);
}

bool config_fail(const struct config_build *cb, enum setting setting, enum err_code code, struct err *err, const char *fmt, ...)
{
	const struct client_value *cv = config_value(cb, setting);
	SCOPED_STRBUF(text);
	va_list ap;

	va_start(ap, fmt);
	strbuf_vprintf(&text, fmt, ap);
	va_end(ap);
	if (cv->is_fetched)
		mask_quoted(&text);
	config_blame_blank(cv, err);
	if (cv->key)
		err_set(err, code, "line %u, column %u: %s: %s", cv->at.line, cv->at.column, cv->key, text.s);
	else
		err_set(err, code, "%s: %s", config_setting_name(setting), text.s);
	oddchar_explain(text.s, err); /* only what the message quotes, never a secret */
	return err_blame(err, config_setting_name(setting));
}

void config_note(struct client_config *cc, struct properties_place at, const char *fmt, ...)
{
	SCOPED_STRBUF(text);
	va_list ap;

	if (cc->n_notes == CLIENT_NOTES_MAX)
		return;
	va_start(ap, fmt);
	strbuf_vprintf(&text, fmt, ap);
	va_end(ap);
	cc->notes[cc->n_notes++] = (struct client_note){ at, strbuf_take(&text), false };
}

bool config_bool(const struct config_build *cb, enum setting setting, bool otherwise, bool *out, struct err *err)
{
	const char *text = config_text(cb, setting);

	*out = text ? strcasecmp(text, "true") == 0 : otherwise;
	return !text || *out || strcasecmp(text, "false") == 0 ||
	       config_fail(cb, setting, ERR_USAGE, err, "the value must be true or false");
}

/* ---- what is shown -------------------------------------------------------------- */

/* Without what stands before an @, and without a query: either may hold a password, with any characters. */
static char *shown_url(const char *s)
{
	SCOPED_STRBUF(out);

	while (*s) {
		const char *scheme = strstr(s, "://"), *host = scheme && !memchr(s, '@', (size_t)(scheme - s)) ? scheme + 3 : s;
		const char *end = strstr(host, ",http"), *at, *query;

		end = end ? end : host + strlen(host);
		at = memrchr(host, '@', (size_t)(end - host));
		query = memchr(host, '?', (size_t)(end - host));
		strbuf_putn(&out, s, (size_t)(host - s));
		strbuf_put(&out, at ? "***" : "");
		host = at ? at : host;
		if (!query || query >= host)
			strbuf_printf(&out, "%.*s%s", (int)((query ? query : end) - host), host, query ? "?***" : "");
		s = end;
		if (*s == ',')
			strbuf_putc(&out, *s++);
	}
	return strbuf_take(&out);
}

static char *shown_login(const char *s)
{
	SCOPED_STRBUF(out);
	struct jaas ja;

	if (jaas_read(s, &ja, NULL))
		jaas_put_masked(&out, &ja);
	else
		strbuf_put(&out, *s ? "***" : "");
	jaas_fini(&ja);
	return strbuf_take(&out);
}

static bool is_reference(const char *s)
{
	return str_starts(s, "env:") || str_starts(s, "file:");
}

static char *shown_value(const struct properties *pp, const char *key, const struct config_key *row, const struct secret *value)
{
	const char *s = secret_reveal(value);

	if (!(row && row->shown == CONFIG_LOGIN) && !(row && row->shown == CONFIG_URL && strchr(s, '?')) && config_text_has_secret(s))
		return mem_strdup(secret_text(value));
	if (row && row->setting != SETTING_NONE && row->shown != CONFIG_URL && (is_reference(s) || config_is_placeholder(pp, s)))
		return mem_strdup(s);
	if (row ? row->shown == CONFIG_SHOWN : config_is_provider_key(key))
		return mem_strdup(s);
	if (row && row->shown == CONFIG_LOGIN)
		return shown_login(s);
	if (row && row->shown == CONFIG_URL)
		return shown_url(s);
	return mem_strdup(secret_text(value));
}

/* ---- values --------------------------------------------------------------------- */

static bool is_password(enum setting setting)
{
	return setting == SETTING_PASSWORD || setting == SETTING_TRUST_PASSWORD ||
	       setting == SETTING_KEYSTORE_PASSWORD || setting == SETTING_KEY_PASSWORD;
}

static bool is_location(enum setting setting)
{
	return setting == SETTING_TRUST_LOCATION || setting == SETTING_KEYSTORE_LOCATION ||
	       setting == SETTING_KEY_LOCATION || setting == SETTING_CHAIN_LOCATION || setting == SETTING_KRB_KEYTAB ||
	       setting == SETTING_TOKEN_CA;
}

void config_set_trimmed(struct secret *out, const char *text, size_t n)
{
	text = ascii_trim(text, &n);
	secret_setn(out, text, n);
}

void config_drop_line_end(struct secret *sc)
{
	size_t n = sc->n;

	if (n > 0 && sc->bytes[n - 1] == '\n')
		n--;
	if (n > 0 && n < sc->n && sc->bytes[n - 1] == '\r')
		n--;
	secret_setn(sc, secret_reveal(sc), n);
}

/* What came from outside the file must be such as the file could hold. */
static bool check_fetched(const struct config_build *cb, enum setting setting, const char *name, struct err *err)
{
	const struct secret *sc = &cb->values[setting].v;

	if (sc->n > PROPERTIES_INPUT_MAX_BYTES)
		return config_fail(cb, setting, ERR_LIMIT, err, "%s has %zu bytes; the limit is %d", name, sc->n,
				   PROPERTIES_INPUT_MAX_BYTES);
	if (memchr(secret_reveal(sc), '\0', sc->n) || !utf8_is_valid(secret_reveal(sc), sc->n))
		return config_fail(cb, setting, ERR_FORMAT, err, "the value from %s isn't UTF-8 text", name);
	return true;
}

/* Puts the value that env:NAME or file:PATH stands for in its place. */
static bool fetch_value(struct config_build *cb, enum setting setting, struct err *err)
{
	struct client_value *cv = &cb->values[setting];
	const char *s = secret_reveal(&cv->v);
	enum client_value_kind kind = str_starts(s, "env:") ? CLIENT_VALUE_ENV : CLIENT_VALUE_FILE;
	char *name;
	bool is_ok;

	if (!is_reference(s) || (kind == CLIENT_VALUE_FILE && setting == SETTING_TOKEN_URL))
		return true;
	if (kind == CLIENT_VALUE_FILE && is_location(setting))
		return config_fail(cb, setting, ERR_USAGE, err, "this setting is a path. Remove \"file:\"");
	name = mem_strdup(s + (kind == CLIENT_VALUE_ENV ? 4 : 5));
	secret_set(&cv->v, "");
	if (*name == '\0')
		is_ok = config_fail(cb, setting, ERR_USAGE, err, "write env:NAME or file:PATH");
	else if (!cb->fetch)
		is_ok = config_fail(cb, setting, ERR_UNSUPPORTED, err, "env: and file: can't be used here");
	else
		is_ok = cb->fetch(cb->ctx, kind, name, &cv->v, err) ||
			err_wrap(err, "line %u, column %u: %s", cv->value_at.line, cv->value_at.column, cv->key);
	if (is_ok && kind == CLIENT_VALUE_FILE)
		config_drop_line_end(&cv->v);
	is_ok = is_ok && check_fetched(cb, setting, name, err);
	mem_free(&name);
	return is_ok;
}

static bool has_blank_ends(const struct secret *sc)
{
	return sc->n > 0 && ((unsigned char)sc->bytes[0] <= ' ' || (unsigned char)sc->bytes[sc->n - 1] <= ' ');
}

/* No error, because Kafka reads the same value, and the first part of a list may work. */
static void warn_stray_blank(struct client_config *cc, struct client_value *cv, struct properties_place at)
{
	cv->stray_blank = at;
	config_note(cc, at, "%s: " STRAY_BLANK_TEXT, cv->key);
	cc->notes[cc->n_notes - 1].is_warning = true;
}

static bool ends_inside_pem(const char *text)
{
	for (; (text = strstr(text, "-----BEGIN")) != NULL; text++)
		if (!strstr(text, "-----END"))
			return true;
	return false;
}

static bool keep_value(struct config_build *cb, const struct config_key *row, const struct property *pr, size_t entry, struct err *err)
{
	enum setting setting = row->setting;
	struct client_value *cv = &cb->values[setting];
	bool is_expanded;

	if (cv->key) {
		config_note(cb->cc, cv->at, "%s is ignored: %s in line %u is the same setting and comes later", cv->key,
			    pr->key, pr->key_at.line);
		cb->cc->settings[cv->entry].use = CLIENT_OVERRIDDEN;
	}
	*cv = (struct client_value){ pr->key, pr->key_at, pr->value_at, entry, cv->v, false, { 0, 0 } };
	if (pr->stray_blank.line > 0 && !is_password(setting))
		warn_stray_blank(cb->cc, cv, pr->stray_blank);
	secret_setn(&cv->v, secret_reveal(&pr->value), pr->value.n);
	if (row->shown == CONFIG_SHOWN && config_text_has_secret(secret_reveal(&cv->v)))
		return config_fail(cb, setting, ERR_FORMAT, err, "the value includes another setting. Write each setting on a line of its own, "
				   "without a backslash at the end");
	if (!is_password(setting))
		config_set_trimmed(&cv->v, secret_reveal(&cv->v), cv->v.n); /* before, for Kafka cuts what stands in the file */
	if (cv->stray_blank.line > 0 && ends_inside_pem(secret_reveal(&cv->v)))
		return config_blame_blank(cv, err);
	if (!config_expand(cb, setting, &is_expanded, err))
		return false;
	if (is_expanded && !is_password(setting))
		config_set_trimmed(&cv->v, secret_reveal(&cv->v), cv->v.n);
	if (is_expanded ? !check_fetched(cb, setting, "the config provider", err) : !fetch_value(cb, setting, err))
		return false;
	cv->is_fetched = is_expanded || is_reference(secret_reveal(&pr->value));
	if (is_password(setting) && has_blank_ends(&cv->v))
		config_note(cb->cc, pr->value_at, "%s begins or ends with a space. kafops keeps the space; Kafka's "
			    "own tools remove it", pr->key);
	return true;
}

/* ---- the entries ------------------------------------------------------------------ */

/* The name resembles security.protocol, or the value is a secure protocol. */
static bool is_meant_as_protocol(const struct property *pr, const char *near)
{
	const char *value = secret_reveal(&pr->value);

	if (strcasecmp(value, "PLAINTEXT") == 0)
		return false;
	return str_same(near, "security.protocol") ||
	       (str_casefind(pr->key, "security") && str_casefind(pr->key, "protocol")) ||
	       str_ends(value, "SSL") || str_ends(value, "SASL_PLAINTEXT");
}

/* The known name behind a prefix: of "producer.security.protocol", say. */
static const char *behind_prefix(const char *key)
{
	for (const char *dot = strchr(key, '.'); dot; dot = strchr(dot + 1, '.'))
		if (config_key_find(dot + 1))
			return dot + 1;
	return NULL;
}

/* A password that was wrapped onto a line of its own reads as a name. So an unknown name is shown only if it has a value and looks like Kafka's. */
static const char *shown_key(const struct property *pr, bool is_near)
{
	bool is_dotted = strchr(pr->key, '.') && !pr->key[strspn(pr->key, "abcdefghijklmnopqrstuvwxyz0123456789._-")];

	if (config_key_find(pr->key) || config_is_provider_key(pr->key))
		return pr->key;
	is_near = is_near || str_casefind(pr->key, "protocol") || str_same(pr->key, "export"); /* from a shell script */
	return pr->value.n > 0 && (is_dotted || is_near || behind_prefix(pr->key)) ? pr->key : "***";
}

static void note_unknown(struct client_config *cc, const struct properties *pp, const struct property *pr, const char *near)
{
	const char *key = shown_key(pr, near);

	if (is_meant_as_protocol(pr, near) && !properties_find(pp, "security.protocol")) {
		config_note(cc, pr->key_at, "kafops connects in PLAINTEXT, because \"%s\" is an unknown "
			    "setting%s. Write security.protocol", key,
			    strstr(pr->key, "\xc2\xa0") ? " (it has a no-break space)" : "");
		cc->notes[cc->n_notes - 1].is_warning = true;
	} else if (near) {
		config_note(cc, pr->key_at, "unknown setting %s. Did you mean %s?", key, near);
	} else if (pr->value.n == 0) {
		config_note(cc, pr->key_at, "this line has no value. If it belongs to the line above, join the two lines");
	}
}

static void note_raw(struct client_config *cc, const struct properties *pp, const struct property *pr)
{
	if (pr->is_raw && pp->encoding == PROPERTIES_UTF8)
		config_note(cc, pr->key_at, "kafops reads %s as UTF-8, Kafka's own tools read ISO-8859-1. "
			    "Write special characters as \\uXXXX", pr->key);
}

static void list_entry(struct client_config *cc, const struct properties *pp, const struct property *pr, const struct config_key *row,
		       bool is_near)
{
	struct client_setting *st = &cc->settings[cc->n_settings++];
	bool is_ours = (row && row->setting != SETTING_NONE) || config_is_provider_key(pr->key);

	*st = (struct client_setting){ .key = mem_strdup(shown_key(pr, is_near)), .shown = shown_value(pp, pr->key, row, &pr->value), .at = pr->key_at };
	if (row && row->setting != SETTING_NONE && strcmp(config_setting_name(row->setting), row->name) != 0)
		st->means = config_setting_name(row->setting);
	st->use = pr->later != PROPERTIES_NONE ? CLIENT_OVERRIDDEN : is_ours ? CLIENT_USED : row ? CLIENT_NO_MEANING : CLIENT_UNKNOWN;
}

static bool read_entry(struct config_build *cb, const struct properties *pp, size_t i, unsigned *lookups, struct err *err)
{
	const struct property *pr = &pp->v[i];
	const struct config_key *row = config_key_find(pr->key);
	const char *near = !row && *lookups > 0 ? config_key_near(pr->key) : NULL;

	*lookups -= !row && *lookups > 0;
	list_entry(cb->cc, pp, pr, row, near);
	if (pr->later != PROPERTIES_NONE) {
		config_note(cb->cc, pr->key_at, "%s is ignored: line %u sets it again", shown_key(pr, near),
			    pp->v[pr->later].key_at.line);
		return true;
	}
	if (!row && !config_is_provider_key(pr->key))
		note_unknown(cb->cc, pp, pr, near);
	if (!row || row->setting == SETTING_NONE)
		return true;
	note_raw(cb->cc, pp, pr);
	return keep_value(cb, row, pr, i, err);
}

bool config_read_as(struct config_build *cb, const struct property *pr, const struct config_key *row, struct err *err)
{
	list_entry(cb->cc, cb->pp, pr, row, false);
	return keep_value(cb, row, pr, cb->cc->n_settings - 1, err);
}

static bool is_of_jaas_file(const struct property *pr)
{
	return str_ends(pr->key, "LoginModule") || str_ends(pr->key, "{") || strcmp(secret_reveal(&pr->value), "{") == 0;
}

/* With none it would be PLAINTEXT, which the owner of such a file can't have meant. */
static bool check_some_known(const struct properties *pp, struct err *err)
{
	for (size_t i = 0; i < pp->n; i++)
		if (config_key_find(pp->v[i].key) || config_is_provider_key(pp->v[i].key))
			return true;
	for (size_t i = 0; i < pp->n; i++) {
		const char *key = pp->v[i].key, *near = i < NEAR_LOOKUPS_MAX ? config_key_near(key) : NULL;

		if (is_of_jaas_file(&pp->v[i]))
			return err_set(err, ERR_FORMAT, "this is a JAAS file, not a file of client settings. Write a client.properties, and put the "
				       "login module into its setting sasl.jaas.config");
		if (!near)
			near = behind_prefix(key);
		if (near)
			return err_set(err, ERR_FORMAT, "line %u: unknown setting %s. Did you mean %s? The file has no setting that kafops knows, so kafops doesn't use it",
				       pp->v[i].key_at.line, STR_QUOTE(shown_key(&pp->v[i], true), 80), near);
	}
	return pp->n == 0 || err_set(err, ERR_FORMAT, "the file has no setting of Kafka's clients, such as security.protocol. Is it the right file?");
}

static bool read_entries(struct config_build *cb, const struct properties *pp, struct err *err)
{
	unsigned lookups = NEAR_LOOKUPS_MAX;

	if (pp->has_bom)
		config_note(cb->cc, (struct properties_place){ 0, 0 }, "the file begins with a byte order mark, so Kafka's own "
			    "tools misread it");
	for (size_t i = 0; i < pp->n; i++)
		if (!read_entry(cb, pp, i, &lookups, err))
			return false;
	return true;
}

/* ---- the struct ------------------------------------------------------------------- */

static bool read_protocol(struct config_build *cb, struct err *err)
{
	const char *text = config_text(cb, SETTING_PROTOCOL);

	for (size_t i = 0; text && i < N_PROTOCOLS; i++)
		if (strcasecmp(text, protocol_names[i]) == 0) {
			cb->cc->protocol = (enum client_protocol)i;
			return true;
		}
	return !text || config_fail(cb, SETTING_PROTOCOL, ERR_USAGE, err, "unknown protocol \"%s\". Use PLAINTEXT, SSL, "
				    "SASL_PLAINTEXT or SASL_SSL", STR_QUOTE(text, 64));
}

static bool read_timeout(struct config_build *cb, struct err *err)
{
	const char *text = config_text(cb, SETTING_REQUEST_TIMEOUT);
	int64_t ms = CLIENT_REQUEST_TIMEOUT_DEFAULT_MS;

	if (text && !str_to_i64(text, 1, INT_MAX, &ms))
		return config_fail(cb, SETTING_REQUEST_TIMEOUT, ERR_USAGE, err, "\"%s\" is not a number of milliseconds "
				   "(1 to %d)", STR_QUOTE(text, 32), INT_MAX);
	cb->cc->request_timeout_ms = ms;
	return true;
}

static bool read_all(struct config_build *cb, const struct properties *pp, struct err *err)
{
	struct client_config *cc = cb->cc;

	if (!check_some_known(pp, err) || !read_entries(cb, pp, err) || !read_protocol(cb, err) || !read_timeout(cb, err))
		return false;
	cc->bootstrap = config_take(cb, SETTING_BOOTSTRAP);
	cc->client_id = config_take(cb, SETTING_CLIENT_ID);
	return (!client_protocol_has_sasl(cc->protocol) || config_read_login(cb, err)) &&
	       (!client_protocol_has_tls(cc->protocol) || config_read_tls(cb, err));
}

bool config_build(config_reader *read, const struct properties *pp, client_fetch *fetch, void *ctx, struct client_config *out, struct err *err)
{
	struct config_build cb = { .cc = out, .pp = pp, .fetch = fetch, .ctx = ctx };
	bool is_ok;

	*out = (struct client_config){ .protocol = CLIENT_PLAINTEXT };
	out->tls.must_verify = out->tls.must_check_host = true;
	out->tls.versions = CLIENT_TLS_1_2 | CLIENT_TLS_1_3;
	out->settings = mem_array(pp->n + 1, sizeof(*out->settings));
	out->notes = mem_array(CLIENT_NOTES_MAX, sizeof(*out->notes));
	is_ok = read(&cb, pp, err);
	for (size_t i = 0; i < SETTINGS; i++)
		secret_fini(&cb.values[i].v);
	if (!is_ok)
		client_config_fini(out);
	return is_ok;
}

bool client_config_read(const struct properties *pp, client_fetch *fetch, void *ctx, struct client_config *out, struct err *err)
{
	return config_build(read_all, pp, fetch, ctx, out, err);
}

void client_config_list(const struct properties *pp, struct client_config *out)
{
	*out = (struct client_config){ .protocol = CLIENT_PLAINTEXT };
	out->settings = mem_array(pp->n + 1, sizeof(*out->settings));
	for (size_t i = 0; i < pp->n; i++)
		list_entry(out, pp, &pp->v[i], config_key_find(pp->v[i].key), i < NEAR_LOOKUPS_MAX && config_key_near(pp->v[i].key));
}

/* ---- copies ----------------------------------------------------------------------- */

/* What to do with each member that owns memory. */
struct owned_ops {
	void (*text)(char **text);
	void (*secret)(struct secret *sc);
};

static void own_text(char **text)
{
	*text = mem_strdup_or_null(*text);
}

static void own_secret(struct secret *sc)
{
	struct secret borrowed = *sc;

	secret_init(sc);
	if (secret_is_set(&borrowed))
		secret_setn(sc, secret_reveal(&borrowed), borrowed.n);
}

static const struct owned_ops copying = { own_text, own_secret }, freeing = { secret_free_text, secret_fini };

static void visit_tls(struct client_tls *tls, const struct owned_ops *ops)
{
	struct client_material *stores[] = { &tls->trust, &tls->keystore, &tls->key, &tls->chain };

	for (size_t i = 0; i < sizeof(stores) / sizeof(stores[0]); i++) {
		ops->text(&stores[i]->location);
		ops->secret(&stores[i]->pem);
		ops->secret(&stores[i]->password);
	}
	ops->secret(&tls->key_password);
	ops->text(&tls->ciphers);
}

static void visit_login(struct client_login *lg, const struct owned_ops *ops)
{
	ops->text(&lg->username);
	ops->secret(&lg->password);
	ops->text(&lg->service);
	ops->text(&lg->principal);
	ops->text(&lg->keytab);
	ops->text(&lg->ticket_cache);
	ops->text(&lg->server.name);
	ops->secret(&lg->server.url);
	ops->secret(&lg->server.id);
	ops->secret(&lg->server.secret);
	ops->secret(&lg->server.scope);
	ops->secret(&lg->server.audience);
	visit_tls(&lg->server.tls, ops);
	ops->text(&lg->token_file);
	ops->secret(&lg->token_command);
	ops->secret(&lg->token);
	ops->text(&lg->unsecured_claims);
	ops->text(&lg->aws_profile);
	ops->secret(&lg->extensions);
}

void client_login_copy(const struct client_login *from, struct client_login *to)
{
	*to = *from;
	visit_login(to, &copying);
}

void client_login_fini(struct client_login *lg)
{
	visit_login(lg, &freeing);
}

void client_tls_copy(const struct client_tls *from, struct client_tls *to)
{
	*to = *from;
	visit_tls(to, &copying);
}

void client_tls_fini(struct client_tls *tls)
{
	visit_tls(tls, &freeing);
}

void client_config_fini(struct client_config *cc)
{
	mem_free(&cc->bootstrap);
	mem_free(&cc->client_id);
	client_login_fini(&cc->login);
	client_tls_fini(&cc->tls);
	route_fini(&cc->route);
	for (size_t i = 0; i < cc->n_settings; i++) {
		mem_free(&cc->settings[i].key);
		mem_free(&cc->settings[i].shown);
	}
	mem_free(&cc->settings);
	for (size_t i = 0; i < cc->n_notes; i++)
		mem_free(&cc->notes[i].text);
	mem_free(&cc->notes);
	*cc = (struct client_config){ .protocol = CLIENT_PLAINTEXT };
}
