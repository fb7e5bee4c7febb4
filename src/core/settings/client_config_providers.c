/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ${ALIAS:PATH:KEY} and ${ALIAS:KEY} in values, as Kafka's clients resolve them before they read a
 * setting (ConfigTransformer and AbstractConfig.resolveConfigVariables of kafka-clients 3.9.1;
 * KIP-297, 421, 632, 887, 993). `config.providers` names the aliases,
 * `config.providers.ALIAS.class` says what each is; Kafka's own three classes are known here.
 *
 * Kafka leaves a placeholder that it can't resolve in its place and sends it as the password. Here
 * that is an error.
 */
#include "client_config_parts.h"

#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "span.h"

#define PREFIX "config.providers"
#define CLASSES "org.apache.kafka.common.config.provider."

/* ${alias:path:key}; without a path, path.n is 0. */
struct placeholder {
	struct span alias, path, key;
	const char *begin, *end; /* of the whole, `end` behind the brace */
};

typedef bool resolve_fn(struct config_build *cb, enum setting setting, const struct placeholder *ph,
			struct secret *out, struct err *err);

bool config_is_provider_key(const char *key)
{
	if (!str_starts(key, PREFIX "."))
		return strcmp(key, PREFIX) == 0;
	return str_ends(key, ".class") || str_ends(key, ".param.allowed.paths") ||
	       str_ends(key, ".param.allowlist.pattern");
}

/* The next one from `s` on. */
static bool find_placeholder(const char *s, struct placeholder *ph)
{
	for (const char *at = strstr(s, "${"); at; at = strstr(at + 2, "${")) {
		const char *close = strchr(at, '}');
		struct span inner = { at + 2, close ? (size_t)(close - at - 2) : 0 };

		if (!span_has(inner, ':'))
			continue;
		*ph = (struct placeholder){ .alias = span_until(inner, ':'), .begin = at,
					   .end = close + 1 };
		ph->key = span_behind(inner, ph->alias);
		if (span_has(ph->key, ':')) {
			ph->path = span_until(ph->key, ':');
			ph->key = span_behind(ph->key, ph->path);
		}
		return true;
	}
	return false;
}

/* ---- what is declared ------------------------------------------------------------------ */

/* The value of config.providers.ALIAS<what>; NULL when it is not set. */
static const char *parameter(const struct properties *pp, struct span alias, const char *what)
{
	const struct property *pr;
	SCOPED_STRBUF(key);

	strbuf_printf(&key, PREFIX ".%.*s%s", (int)alias.n, alias.s, what);
	pr = properties_find(pp, key.s);
	return pr ? secret_reveal(&pr->value) : NULL;
}

static bool is_declared(const struct properties *pp, struct span alias)
{
	const struct property *pr = properties_find(pp, PREFIX);
	struct span list = { pr ? secret_reveal(&pr->value) : "", pr ? pr->value.n : 0 };

	while (list.n > 0) {
		struct span entry = span_until(list, ','), name = span_trim(entry);

		if (name.n == alias.n && memcmp(name.s, alias.s, alias.n) == 0)
			return true;
		list = span_behind(list, entry);
	}
	return false;
}

bool config_is_placeholder(const struct properties *pp, const char *value)
{
	struct placeholder ph;

	return find_placeholder(value, &ph) && ph.begin == value && *ph.end == '\0' &&
		is_declared(pp, ph.alias);
}

/* ---- where it may read ------------------------------------------------------------------- */

static bool is_below(const char *path, const char *folder)
{
	size_t n = strlen(folder);

	while (n > 0 && folder[n - 1] == '/')
		n--;
	return strncmp(path, folder, n) == 0 && (path[n] == '/' || path[n] == '\0');
}

/* Kafka compares paths without links, and wants each allowed path to be there (AllowedPaths). */
static bool is_allowed(struct config_build *cb, struct span alias, const char *path, bool *out,
		       struct err *err)
{
	const char *allowed = parameter(cb->pp, alias, ".param.allowed.paths");
	struct span list = { allowed, allowed ? strlen(allowed) : 0 };
	struct secret real = { 0 }, folder = { 0 };
	bool is_ok;

	*out = list.n == 0;
	if (*out)
		return true;
	is_ok = cb->fetch(cb->ctx, CLIENT_VALUE_REAL_PATH, path, &real, err);
	while (is_ok && list.n > 0 && !*out) {
		struct span entry = span_until(list, ','), name = span_trim(entry);
		char *text = mem_strndup(name.s, name.n);

		list = span_behind(list, entry);
		is_ok = name.n == 0 || cb->fetch(cb->ctx, CLIENT_VALUE_REAL_PATH, text, &folder,
						 err);
		*out = is_ok && name.n > 0 && is_below(secret_reveal(&real),
						       secret_reveal(&folder));
		mem_free(&text);
	}
	secret_fini(&folder);
	secret_fini(&real);
	return is_ok;
}

/* A file's bytes, when the alias may read there. `where` is what allowed.paths is compared with. */
static bool read_file(struct config_build *cb, enum setting setting, struct span alias,
		      const char *where, const char *path, struct secret *out,
		      struct err *err)
{
	bool may_read;

	if (!is_allowed(cb, alias, where, &may_read, err))
		return false;
	if (!may_read)
		return config_fail(cb, setting, ERR_REFUSED, err,
				   "%s is outside the folders in "
				   PREFIX ".%.*s.param.allowed.paths", where, (int)alias.n,
				   alias.s);
	return cb->fetch(cb->ctx, CLIENT_VALUE_FILE, path, out, err);
}

/* ---- the three classes ----------------------------------------------------------------------- */

/* A key of a file of settings. */
static bool resolve_file(struct config_build *cb, enum setting setting,
			 const struct placeholder *ph, struct secret *out, struct err *err)
{
	char *path = mem_strndup(ph->path.s, ph->path.n), *key = mem_strndup(ph->key.s, ph->key.n);
	struct properties pp = { .v = NULL };
	const struct property *pr = NULL;
	struct secret bytes = { 0 };
	bool is_ok;

	is_ok = read_file(cb, setting, ph->alias, path, path, &bytes, err) &&
		(properties_read(secret_reveal(&bytes), bytes.n, &pp, err) ||
		 err_wrap(err, "%s", path));
	if (is_ok)
		pr = properties_find(&pp, key);
	if (pr)
		secret_setn(out, secret_reveal(&pr->value), pr->value.n);
	else if (is_ok)
		is_ok = config_fail(cb, setting, ERR_NOT_FOUND, err, "%s has no setting \"%s\"",
				    path, key);
	properties_fini(&pp);
	secret_fini(&bytes);
	mem_free(&key);
	mem_free(&path);
	return is_ok;
}

/* A whole file of a folder, as secrets are mounted into containers. Kafka keeps the line end at
 * its end, which no password has. */
static bool resolve_directory(struct config_build *cb, enum setting setting,
			      const struct placeholder *ph, struct secret *out, struct err *err)
{
	char *folder = mem_strndup(ph->path.s, ph->path.n);
	SCOPED_STRBUF(path);
	bool is_ok;

	if (memchr(ph->key.s, '/', ph->key.n) != NULL || ph->key.n == 0) {
		mem_free(&folder);
		return config_fail(cb, setting, ERR_USAGE, err,
				   "DirectoryConfigProvider needs the name of a file in the "
				   "folder: ${%.*s:/FOLDER:FILE}",
				   (int)ph->alias.n, ph->alias.s);
	}
	strbuf_printf(&path, "%s/%.*s", folder, (int)ph->key.n, ph->key.s);
	is_ok = read_file(cb, setting, ph->alias, folder, path.s, out, err);
	if (is_ok)
		config_drop_line_end(out);
	mem_free(&folder);
	return is_ok;
}

/* Kafka matches the whole name (Matcher.matches). In a topic pattern, a comma would mean "or". */
static bool check_pattern(struct config_build *cb, enum setting setting, struct span alias,
			  const char *name, struct err *err)
{
	const char *allowed = parameter(cb->pp, alias, ".param.allowlist.pattern");
	enum pattern_match match;
	struct pattern *pn;

	if (!allowed)
		return true;
	pn = strpbrk(allowed, ", \"'") ? NULL : pattern_new(allowed, NULL);
	if (!pn)
		return config_fail(cb, setting, ERR_UNSUPPORTED, err,
				   "kafops can't read the pattern in "
				   PREFIX ".%.*s.param.allowlist.pattern; "
				   "simplify it or remove it", (int)alias.n, alias.s);
	match = pattern_test(pn, name, NULL);
	pattern_free(&pn);
	return match == PATTERN_YES ||
	       config_fail(cb, setting, ERR_REFUSED, err,
			   "the whole name %s must match " PREFIX ".%.*s.param.allowlist.pattern",
			   name, (int)alias.n, alias.s);
}

static bool resolve_variable(struct config_build *cb, enum setting setting,
			     const struct placeholder *ph, struct secret *out, struct err *err)
{
	char *name = mem_strndup(ph->key.s, ph->key.n);
	bool is_ok = check_pattern(cb, setting, ph->alias, name, err) &&
		cb->fetch(cb->ctx, CLIENT_VALUE_ENV, name, out, err);

	mem_free(&name);
	return is_ok;
}

static const struct provider {
	const char *name;
	resolve_fn *resolve;
	bool has_path;
} known[] = {
	{ "FileConfigProvider", resolve_file, true },
	{ "DirectoryConfigProvider", resolve_directory, true },
	{ "EnvVarConfigProvider", resolve_variable, false },
};

/* ---- one placeholder ------------------------------------------------------------------------- */

static const struct provider *find_provider(const struct config_build *cb, enum setting setting,
					    struct span alias, struct err *err)
{
	const char *class = parameter(cb->pp, alias, ".class");
	struct span name = { class, class ? strlen(class) : 0 };
	int n = (int)alias.n;

	if (!is_declared(cb->pp, alias)) {
		config_fail(cb, setting, ERR_USAGE, err,
			    "can't resolve ${%.*s:...}: " PREFIX " doesn't list \"%.*s\". Declare "
			    "it there, or write the "
			    "value as env:NAME or file:PATH", n, alias.s, n, alias.s);
		return NULL;
	}
	if (!class) {
		config_fail(cb, setting, ERR_USAGE, err,
			    "can't resolve ${%.*s:...}: " PREFIX ".%.*s.class is missing", n,
			    alias.s, n, alias.s);
		return NULL;
	}
	name = span_trim(name);
	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++)
		if (name.n == strlen(CLASSES) + strlen(known[i].name) &&
		    str_starts(name.s, CLASSES) &&
		    str_starts(name.s + strlen(CLASSES), known[i].name))
			return &known[i];
	config_fail(cb, setting, ERR_UNSUPPORTED, err,
		    "can't resolve ${%.*s:...}: kafops has no %.*s, only Kafka's file, directory "
		    "and "
		    "environment providers. Write the value as env:NAME or file:PATH", n, alias.s,
			    (int)name.n, name.s);
	return NULL;
}

static bool resolve(struct config_build *cb, enum setting setting, const struct placeholder *ph,
		    struct secret *out, struct err *err)
{
	const struct provider *pv = find_provider(cb, setting, ph->alias, err);
	const struct client_value *cv = config_value(cb, setting);
	int n = (int)ph->alias.n;

	if (!pv)
		return false;
	if (!cb->fetch)
		return config_fail(cb, setting, ERR_UNSUPPORTED, err,
				   "${%.*s:...} can't be used here", n, ph->alias.s);
	if (pv->has_path && ph->path.n == 0)
		return config_fail(cb, setting, ERR_USAGE, err,
				   "%s needs a path: ${%.*s:/PATH:KEY}", pv->name, n, ph->alias.s);
	if (!pv->has_path && ph->path.n > 0)
		return config_fail(cb, setting, ERR_USAGE, err, "%s takes no path: ${%.*s:NAME}",
				   pv->name, n, ph->alias.s);
	if (pv->resolve(cb, setting, ph, out, err))
		return true;
	if (err && !err->setting) /* config_fail has named the place */
		err_wrap(err, "line %u, column %u: %s", cv->value_at.line, cv->value_at.column,
			 cv->key);
	return false;
}

bool config_expand(struct config_build *cb, enum setting setting, bool *is_expanded,
		   struct err *err)
{
	struct secret *value = &cb->values[setting].v, whole = { 0 }, part = { 0 };
	const char *s = secret_reveal(value);
	struct placeholder ph;
	bool is_ok = true;

	*is_expanded = false;
	while (is_ok && find_placeholder(s, &ph)) {
		secret_putn(&whole, s, (size_t)(ph.begin - s));
		secret_set(&part, "");
		is_ok = resolve(cb, setting, &ph, &part, err);
		secret_putn(&whole, secret_reveal(&part), part.n);
		s = ph.end;
		*is_expanded = true;
	}
	if (is_ok && *is_expanded) {
		secret_putn(&whole, s, strlen(s));
		secret_move(value, &whole);
	}
	secret_fini(&part);
	secret_fini(&whole);
	return is_ok;
}
