/* SPDX-License-Identifier: Apache-2.0 */
/*
 * In order: the file's lines (core/settings/properties), what they mean (core/settings/client_config), the places they point to (stores, by
 * io/net/net), the brokers to begin with, ZooKeeper's files. The first error ends it; what can be shown of the file is kept.
 */
#include "app/reach.h"

#include <errno.h>
#include <limits.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "app/options.h"
#include "base/err.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/settings/client_config.h"
#include "core/settings/login_expand.h"
#include "core/settings/properties.h"
#include "core/settings/servers.h"
#include "io/files/userfile.h"
#include "io/net/net.h"
#include "io/net/stores.h"
#include "io/slurp.h"
#include "io/token/child.h"
#include "io/token/http.h"
#include "io/zookeeper/zk.h"

enum { NOTES_MAX = 512, DIGEST_FILE_MAX_BYTES = 4096 };

struct reach_texts {
	char *v[NOTES_MAX];
	size_t n;
};

struct reach {
	const char *file;            /* borrowed from the options */
	struct client_config config;
	struct net_tls *tls;
	struct bootstrap bootstrap;
	const char *bootstrap_text;
	struct secret digest;
	struct client_config zk_config; /* of --zk-tls-config-file, with the route of --zk-proxy */
	struct client_login zk_login;
	struct zk_access zk_access;
	char zk_warning[ERR_TEXT_MAX]; /* about a weak certificate, once it was taken */
	struct err err;
	struct reach_texts notes, warnings;
	size_t n_taken;              /* of the warnings */
	bool is_left;
};

static void note(struct reach_texts *texts, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
static void note(struct reach_texts *texts, const char *fmt, ...)
{
	SCOPED_STRBUF(text);
	bool is_new = texts->n < NOTES_MAX;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vprintf(&text, fmt, ap);
	va_end(ap);
	for (size_t i = 0; i < texts->n; i++)
		is_new = is_new && strcmp(texts->v[i], text.s) != 0;
	if (is_new) {
		log_put(LOG_WARN, "reach", "%s", text.s);
		texts->v[texts->n++] = strbuf_take(&text);
	}
}

static void note_readable(struct reach *re, const char *path)
{
	note(&re->notes, "%s: every user of this machine can read this file, and it holds a password. Run chmod o-r on it", path);
}

/* ---- the file ------------------------------------------------------------------------ */

static bool fetch_real_path(const char *path, struct secret *out, struct err *err)
{
	char *real = realpath(path, NULL);

	if (!real)
		return err_set(err, ERR_NOT_FOUND, "%s: %s", path, strerror(errno));
	secret_set(out, real);
	free(real);
	return true;
}

/* core/settings/client_config asks for what env:NAME or file:PATH stand for. */
static bool fetch(void *ctx, enum client_value_kind kind, const char *name, struct secret *out, struct err *err)
{
	struct reach *re = ctx;
	const char *value;
	bool others_may_read;

	if (kind == CLIENT_VALUE_REAL_PATH)
		return fetch_real_path(name, out, err);
	if (kind == CLIENT_VALUE_FILE) {
		if (!slurp_file(name, PROPERTIES_INPUT_MAX_BYTES, out, &others_may_read, err))
			return false;
		if (others_may_read)
			note(&re->notes, "%s: every user of this machine can read this file. If it holds a secret, run chmod o-r on it", name);
		return true;
	}
	value = getenv(name);
	if (!value)
		return err_set(err, ERR_NOT_FOUND, "the environment variable %s isn't set", name);
	secret_set(out, value);
	return true;
}

/* A value of the file that is shown as *** and counts, or a login line with such. */
static bool holds_secret(const struct client_config *cc)
{
	for (size_t i = 0; i < cc->n_settings; i++) {
		const struct client_setting *st = &cc->settings[i];

		if (st->use == CLIENT_USED && strstr(st->shown, "***") != NULL)
			return true;
	}
	return false;
}

static bool is_of_security(const struct client_setting *st)
{
	const char *name = st->means ? st->means : st->key;

	return st->use == CLIENT_USED && (str_starts(name, "ssl.") || str_starts(name, "sasl."));
}

/* The line that counts for a setting by Kafka's name; NULL when it is not in the file. */
static const struct client_setting *setting_find(const struct client_config *cc, const char *name)
{
	for (size_t i = 0; i < cc->n_settings; i++) {
		const struct client_setting *st = &cc->settings[i];

		if (st->use == CLIENT_USED && strcmp(st->means ? st->means : st->key, name) == 0)
			return st;
	}
	return NULL;
}

/* A sign of another protocol is a warning, unless the file chooses its protocol. */
static struct reach_texts *protocol_texts(struct reach *re)
{
	return setting_find(&re->config, "security.protocol") ? &re->notes : &re->warnings;
}

/* Kafka's default is PLAINTEXT, whatever else is set; who set it meant otherwise. */
static void note_no_protocol(struct reach *re)
{
	const struct client_config *cc = &re->config;

	for (size_t i = 0; i < cc->n_settings; i++) {
		const struct client_setting *st = &cc->settings[i];

		if (cc->protocol != CLIENT_PLAINTEXT || !is_of_security(st))
			continue;
		note(protocol_texts(re), "%s:%u: %s has no effect because security.protocol is PLAINTEXT. Is SSL, SASL_PLAINTEXT or SASL_SSL meant?",
		     re->file, st->at.line, st->key);
		return;
	}
}

/* One note for all of a kind: a file that serves a producer, too, has many. */
static void note_unused(struct reach *re, enum client_use use, const char *what)
{
	const struct client_config *cc = &re->config;
	SCOPED_STRBUF(list);

	for (size_t i = 0; i < cc->n_settings; i++) {
		const struct client_setting *st = &cc->settings[i];

		if (st->use == use && str_same(st->key, "***"))
			strbuf_printf(&list, "%sline %u", list.len > 0 ? ", " : "", st->at.line);
		else if (st->use == use)
			strbuf_printf(&list, "%s%s (line %u)", list.len > 0 ? ", " : "", st->key, st->at.line);
	}
	if (list.len > 0)
		note(&re->notes, "%s: %s: %s", re->file, what, list.s);
}

static void take_notes(struct reach *re, const char *file, const struct client_config *cc)
{
	for (size_t i = 0; i < cc->n_notes; i++) {
		const struct client_note *cn = &cc->notes[i];

		if (cn->at.line > 0)
			note(cn->is_warning ? &re->warnings : &re->notes, "%s:%u: %s", file, cn->at.line, cn->text);
		else
			note(&re->notes, "%s: %s", file, cn->text);
	}
}

static void note_settings(struct reach *re)
{
	take_notes(re, re->file, &re->config);
	note_unused(re, CLIENT_UNKNOWN, "unknown settings, ignored");
	note_unused(re, CLIENT_NO_MEANING, "settings that kafops ignores");
}

static bool read_settings(struct reach *re, const struct secret *bytes, bool others_may_read, struct err *err)
{
	struct properties pp = { .v = NULL };
	bool is_ok = properties_read(secret_reveal(bytes), bytes->n, &pp, err);

	if (is_ok && !client_config_read(&pp, fetch, re, &re->config, err)) {
		is_ok = false;
		client_config_list(&pp, &re->config);
	}
	properties_fini(&pp);
	note_settings(re);
	if (is_ok)
		note_no_protocol(re);
	if (others_may_read && holds_secret(&re->config))
		note_readable(re, re->file);
	return is_ok || err_wrap(err, "%s", re->file);
}

static bool read_file(struct reach *re, struct err *err)
{
	struct secret bytes;
	bool others_may_read, is_ok;

	if (!re->file)
		return true;
	secret_init(&bytes);
	is_ok = slurp_file(re->file, PROPERTIES_INPUT_MAX_BYTES, &bytes, &others_may_read, err) ||
		err_wrap(err, "--command-config");
	is_ok = is_ok && read_settings(re, &bytes, others_may_read, err);
	secret_fini(&bytes);
	return is_ok;
}

/* ---- places of settings ----------------------------------------------------------------- */

/* Puts the setting with its place before an error that hasn't got it; where there is no room for both, it stays as it is, for
 * it may end in a command to be copied. Always false. */
static bool wrap_setting(const struct reach *re, const char *name, struct err *err)
{
	const struct client_setting *st = name ? setting_find(&re->config, name) : NULL;
	/* An error about a file begins with the path, and any other error with the setting that it blames. */
	bool has_key = st && str_same(st->key, err->setting) && !str_ends(st->key, ".location");
	char place[ERR_TEXT_MAX];
	bool fits;

	if (st)
		fits = str_printf(place, sizeof(place), "%s: line %u, column %u%s%s", re->file, st->at.line, st->at.column,
				  has_key ? "" : ": ", has_key ? "" : st->key);
	else
		fits = str_printf(place, sizeof(place), "%s", re->file ? re->file : "--command-config");
	if (fits && strlen(place) + 2 + strlen(err->text) < sizeof(err->text))
		err_wrap(err, "%s", place);
	return false;
}

/* ---- what it points to -------------------------------------------------------------------- */

static bool open_tls(struct reach *re, wall_ms now, struct err *err)
{
	const char *text;

	if (!client_protocol_has_tls(re->config.protocol))
		return true;
	re->tls = net_tls_new(&re->config.tls, now, err);
	if (!re->tls)
		return wrap_setting(re, err->setting, err);
	for (size_t i = 0; (text = net_tls_note(re->tls, i)) != NULL; i++)
		note(&re->notes, "%s", text);
	return true;
}

/* Opens the stores for the token server now, so that a wrong password fails before any connection. */
static bool open_token_server(struct reach *re, wall_ms now, struct err *err)
{
	struct client_tls *tls = &re->config.login.server.tls;
	struct store_identity identity;
	struct store_trust trust;

	if (re->config.login.server.name && !http_load(err))
		return wrap_setting(re, "sasl.oauthbearer.token.endpoint.url", err);
	if (stores_has_trust(tls)) {
		if (!stores_open_trust(&tls->trust, now, &trust, err))
			return wrap_setting(re, "sasl.jaas.config", err);
		secret_set(&tls->trust.pem, trust.pem);
		store_trust_fini(&trust);
	}
	if (stores_has_identity(tls)) {
		if (!stores_open_identity(tls, now, &identity, err))
			return wrap_setting(re, "sasl.jaas.config", err);
		secret_set(&tls->chain.pem, identity.chain_pem);
		secret_move(&tls->key.pem, &identity.key_pem);
		store_identity_fini(&identity);
	}
	return true;
}

/* "SASL_SSL://host:port" while security.protocol has another value. Kafka silently ignores the protocol in the address. */
static void note_protocols(struct reach *re, const struct client_setting *st)
{
	const char *name = client_protocol_name(re->config.protocol), *end = re->config.bootstrap;

	for (; st && end && (end = strstr(end, "://")) != NULL; end += 3) {
		const char *begin = end;

		while (begin > re->config.bootstrap && begin[-1] != ',' && (unsigned char)begin[-1] > ' ')
			begin--;
		if ((size_t)(end - begin) == strlen(name) && memcmp(begin, name, strlen(name)) == 0)
			continue;
		note(protocol_texts(re), "%s:%u: %s: \"%.*s://\" has no effect. security.protocol is %s", re->file, st->at.line, st->key,
		     (int)(end - begin), begin, name);
		return;
	}
}

/* The option comes before the file, as with Kafka's own tools. */
static bool find_bootstrap(struct reach *re, const struct options *opt, struct err *err)
{
	const struct client_setting *st = setting_find(&re->config, "bootstrap.servers");

	if (opt->bootstrap.n > 0) {
		re->bootstrap = opt->bootstrap;
		re->bootstrap_text = opt->bootstrap_server;
		if (st)
			note(&re->notes, "%s:%u: %s is ignored because %s is given", re->file, st->at.line, st->key,
			     opt->set_by[OPT_BOOTSTRAP_SERVER] ? opt->set_by[OPT_BOOTSTRAP_SERVER] : "--bootstrap-server");
		return true;
	}
	re->bootstrap_text = re->config.bootstrap;
	note_protocols(re, st);
	return !re->config.bootstrap || bootstrap_parse(re->config.bootstrap, &re->bootstrap, err) ||
	       wrap_setting(re, "bootstrap.servers", err);
}

/* ---- ZooKeeper ------------------------------------------------------------------------------- */

static bool is_jaas_file(const struct secret *text)
{
	struct client_login login;

	if (!client_login_read_zookeeper(secret_reveal(text), &login, NULL))
		return false;
	client_login_fini(&login);
	return true;
}

static bool take_first_line(struct reach *re, const struct secret *bytes, struct err *err)
{
	const char *s = secret_reveal(bytes), *end = memchr(s, '\n', bytes->n), *colon;
	size_t n = end ? (size_t)(end - s) : bytes->n;

	if (is_jaas_file(bytes))
		return err_set(err, ERR_FORMAT, "this is a JAAS file. Write sasl: instead of digest: before its name");
	colon = memchr(s, ':', n);
	if (!colon || colon == s || colon == s + n - 1)
		return err_set(err, ERR_FORMAT, "the first line must be user:password");
	secret_setn(&re->digest, s, n);
	return true;
}

static bool take_zk_auth(struct reach *re, const struct options *opt, const struct secret *text, struct err *err)
{
	if (!opt->zk_auth_is_sasl)
		return take_first_line(re, text, err);
	re->zk_access.login = &re->zk_login;
	return client_login_read_zookeeper(secret_reveal(text), &re->zk_login, err) &&
	       login_expand(&re->zk_login, getenv("HOME"), getenv("LOGNAME"), err);
}

static bool read_zk_auth(struct reach *re, const struct options *opt, struct err *err)
{
	size_t max_bytes = opt->zk_auth_is_sasl ? PROPERTIES_INPUT_MAX_BYTES : DIGEST_FILE_MAX_BYTES;
	char path[USERFILE_PATH_MAX];
	struct secret bytes = { 0 }, text = { 0 };
	bool others_may_read = false, is_ok;

	if (!opt->zk_auth)
		return true;
	/* Shells don't expand the ~ in sasl:~/jaas.conf. */
	if (!userfile_path(opt->zk_auth, path, err))
		return err_wrap(err, "--zk-auth");
	is_ok = slurp_file(path, max_bytes, &bytes, &others_may_read, err) || err_wrap(err, "--zk-auth");
	typed_text(secret_reveal(&bytes), bytes.n, false, &text);
	if (is_ok && !(typed_check(&text, err) && take_zk_auth(re, opt, &text, err)))
		is_ok = err_wrap(err, "--zk-auth: %s", path);
	if (is_ok && others_may_read && re->zk_login.mechanism != CLIENT_GSSAPI)
		note_readable(re, path);
	secret_fini(&bytes);
	secret_fini(&text);
	return is_ok;
}

static bool open_zk_stores(struct reach *re, wall_ms now, struct err *err)
{
	char reworded[ERR_TEXT_MAX];
	struct err why = { 0 };
	const char *text;

	re->zk_access.tls = net_tls_new(&re->zk_config.tls, now, &why);
	if (!re->zk_access.tls) {
		zk_reword(reworded, sizeof(reworded), why.text);
		return err_set(err, why.code, "%s", reworded);
	}
	for (size_t i = 0; (text = net_tls_note(re->zk_access.tls, i)) != NULL; i++) {
		zk_reword(reworded, sizeof(reworded), text);
		note(&re->notes, "%s", reworded);
	}
	return true;
}

static bool read_zk_tls(struct reach *re, const char *path, wall_ms now, struct err *err)
{
	struct properties pp = { .v = NULL };
	struct secret bytes = { 0 };
	bool others_may_read, is_ok;

	if (!path)
		return true;
	if (!slurp_file(path, PROPERTIES_INPUT_MAX_BYTES, &bytes, &others_may_read, err)) {
		secret_fini(&bytes);
		return err_wrap(err, "--zk-tls-config-file");
	}
	is_ok = properties_read(secret_reveal(&bytes), bytes.n, &pp, err) &&
		client_config_read_zookeeper(&pp, fetch, re, &re->zk_config, err) && open_zk_stores(re, now, err);
	properties_fini(&pp);
	secret_fini(&bytes);
	take_notes(re, path, &re->zk_config);
	if (others_may_read && holds_secret(&re->zk_config))
		note_readable(re, path);
	return is_ok || err_wrap(err, "--zk-tls-config-file: %s", path);
}

static const char *take_zk_warning(struct reach *re)
{
	const char *text = re->zk_access.tls ? net_tls_warning(re->zk_access.tls) : NULL;

	if (!text || re->zk_warning[0])
		return NULL;
	zk_reword(re->zk_warning, sizeof(re->zk_warning), text);
	return re->zk_warning;
}

/* ---- the whole ---------------------------------------------------------------------------- */

static void note_options(struct reach *re, const struct options *opt)
{
	char text[PATH_MAX + 2 * CONFIG_VALUE_MAX + ERR_TEXT_MAX];

	for (size_t i = 0; options_note(opt, i, text, sizeof(text)); i++)
		note(&re->notes, "%s", text);
	for (size_t i = 0; i < opt->config.n; i++)
		if (config_value_warning(&opt->config.v[i], text, sizeof(text)))
			note(&re->warnings, "%s", text);
}

/* Next to a proxy, ZooKeeper on loopback is probably forwarded already. That is only a note. */
static void note_zookeeper_route(struct reach *re, const struct options *opt)
{
	if (route_is_set(&opt->zk_route))
		return;
	for (size_t i = 0; opt->has_zookeeper && opt->from != FROM_BROKERS && i < opt->connect.n_servers; i++) {
		const struct zkserver *server = &opt->connect.servers[i];
		bool is_mapped = route_find(&opt->route, server->host, server->port) != NULL;

		if (is_mapped || route_proxy(&opt->route))
			note(is_mapped || !host_is_loopback(server->host) ? &re->warnings : &re->notes,
			     "%s doesn't apply to ZooKeeper. Use --zk-proxy, or a port forward (ssh -L) with its local address in --zookeeper",
			     is_mapped ? "--map-address" : "--proxy");
	}
}

struct reach *reach_new(const struct options *opt, wall_ms now)
{
	struct reach *re = mem_zalloc(sizeof(*re));

	re->file = opt->command_config;
	re->config.request_timeout_ms = CLIENT_REQUEST_TIMEOUT_DEFAULT_MS;
	note_options(re, opt);
	note_zookeeper_route(re, opt);
	if (str_same(opt->command, "info") && opt->output == OUTPUT_TABLE && isatty(STDOUT_FILENO))
		child_keep_errors();
	/* The first error ends it, and stays. */
	(void)(read_file(re, &re->err) && open_tls(re, now, &re->err) && open_token_server(re, now, &re->err) &&
	       find_bootstrap(re, opt, &re->err) &&
	       read_zk_auth(re, opt, &re->err) && read_zk_tls(re, opt->zk_tls_config_file, now, &re->err));
	route_copy(&opt->zk_route, &re->zk_config.route);
	if (route_is_set(&opt->zk_route))
		re->zk_access.route = &re->zk_config.route;
	route_copy(&opt->route, &re->config.route);
	return re;
}

void reach_leave(struct reach *re)
{
	re->is_left = true;
}

void reach_free(struct reach **pp)
{
	struct reach *re = *pp;

	if (re == NULL || re->is_left)
		return;
	net_tls_free(&re->tls);
	client_config_fini(&re->config);
	secret_fini(&re->digest);
	net_tls_free(&re->zk_access.tls);
	client_config_fini(&re->zk_config);
	client_login_fini(&re->zk_login);
	for (size_t i = 0; i < NOTES_MAX; i++) {
		mem_free(&re->notes.v[i]);
		mem_free(&re->warnings.v[i]);
	}
	mem_free(pp);
}

const struct err *reach_error(const struct reach *re)
{
	return re->err.code != ERR_NONE ? &re->err : NULL;
}

const char *reach_note(const struct reach *re, size_t i)
{
	return i < re->notes.n ? re->notes.v[i] : NULL;
}

const char *reach_take_warning(struct reach *re)
{
	const char *text = re->n_taken < re->warnings.n ? re->warnings.v[re->n_taken] : NULL;

	if (re->n_taken == re->warnings.n && re->tls)
		text = net_tls_warning(re->tls);
	if (!text)
		return take_zk_warning(re);
	re->n_taken++;
	return text;
}

const char *reach_file(const struct reach *re)
{
	return re->file;
}

const struct client_config *reach_config(const struct reach *re)
{
	return &re->config;
}

struct net_tls *reach_tls(const struct reach *re)
{
	return re->tls;
}

const char *reach_bootstrap_text(const struct reach *re)
{
	return re->bootstrap_text ? re->bootstrap_text : "";
}

const struct bootstrap *reach_bootstrap(const struct reach *re)
{
	return &re->bootstrap;
}

const char *reach_client_id(const struct reach *re)
{
	return re->config.client_id ? re->config.client_id : "kafops";
}

bool reach_put_identity(struct strbuf *out, const struct reach *re)
{
	return re->tls && net_tls_put_identity(out, re->tls);
}

bool reach_put_trust(struct strbuf *out, const struct reach *re)
{
	return re->tls && net_tls_put_trust(out, re->tls);
}

void reach_put_command_errors(struct strbuf *out)
{
	child_put_errors(out);
}

const struct secret *reach_zk_digest(const struct reach *re)
{
	return secret_is_set(&re->digest) ? &re->digest : NULL;
}

const struct zk_access *reach_zk_access(const struct reach *re)
{
	const struct zk_access *access = &re->zk_access;
	bool is_plain = !access->tls && !access->login && !access->route;

	return is_plain ? NULL : access;
}

const struct client_config *reach_zk_config(const struct reach *re)
{
	return &re->zk_config;
}

const char *reach_zk_library(void)
{
	return zk_library();
}

bool reach_zk_has_tls(void)
{
	return zk_library_has_tls();
}

bool reach_zk_has_sasl(void)
{
	return zk_library_has_sasl();
}
