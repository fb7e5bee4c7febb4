/* SPDX-License-Identifier: Apache-2.0 */
#include "io/files/config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "base/ascii.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "io/slurp.h"

enum kind { TEXT, TEXTS, YES_NO, NUMBER, FILE_NAME, SCHEME_FILE, PATTERN, TINT };

static const struct key {
	const char *name;
	enum kind kind;
	int64_t min, max;   /* of a NUMBER */
} keys[] = {
	{ "zookeeper", TEXT, 0, 0 }, { "bootstrap-server", TEXT, 0, 0 }, { "command-config", FILE_NAME, 0, 0 }, { "zk-auth", SCHEME_FILE, 0, 0 },
	{ "cluster-id", TEXT, 0, 0 }, { "operate", YES_NO, 0, 0 }, { "protected", PATTERN, 0, 0 }, { "internal-by-hand", YES_NO, 0, 0 },
	{ "peek", YES_NO, 0, 0 }, { "protect-defaults", YES_NO, 0, 0 }, { "protected-by-hand", YES_NO, 0, 0 }, { "many-topics", NUMBER, 1, 100000 }, { "many-percent", NUMBER, 1, 100 },
	{ "group-topics", NUMBER, 1, 1000 }, { "leftover-minutes", NUMBER, 0, 10080 },
	{ "tint", TINT, 0, 0 }, { "log-file", FILE_NAME, 0, 0 }, { "view", TEXT, 0, 0 },
	{ "log-dir-size", TEXTS, 0, 0 }, { "max-fill", TEXT, 0, 0 }, { "runs-dir", FILE_NAME, 0, 0 },
	{ "proxy", TEXT, 0, 0 }, { "map-address", TEXTS, 0, 0 }, { "zk-tls-config-file", FILE_NAME, 0, 0 }, { "zk-proxy", TEXT, 0, 0 },
	{ "watch", YES_NO, 0, 0 },
};
enum { KEYS = sizeof(keys) / sizeof(keys[0]) };

static const char *const tints[] = { "red", "green", "yellow", "blue", "magenta", "cyan" };

struct config_reader {
	struct config *cf;
	const char *wanted;           /* the profile asked for, NULL: none */
	const char *line;             /* being read */
	size_t len;
	unsigned number;
	bool is_wanted;               /* the section one is in is the one asked for */
	unsigned set_in[KEYS];        /* line of the key in this section, 0: not yet */
	size_t n_patterns;            /* in this section */
	struct err *err;
};

const char *config_key(size_t i)
{
	return i < KEYS ? keys[i].name : NULL;
}

/* From 1, counting characters; `at` is a byte of the line. */
static unsigned column_of(const struct config_reader *rd, size_t at)
{
	unsigned column = 1;
	int32_t cp;

	for (size_t i = 0; i < at; column++)
		i += utf8_decode(rd->line + i, rd->len - i, &cp);
	return column;
}

static bool name_place(const struct config_reader *rd, size_t at)
{
	return err_wrap(rd->err, "%s: line %u, column %u", rd->cf->file, rd->number, column_of(rd, at));
}

/* Always false. */
#define refuse(rd, at, ...) (err_set((rd)->err, ERR_FORMAT, __VA_ARGS__), name_place(rd, at))

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

static size_t past_blanks(const struct config_reader *rd, size_t at)
{
	while (at < rd->len && is_blank(rd->line[at]))
		at++;
	return at;
}

/* ---- [profile NAME] ----------------------------------------------------------------------- */

static bool begin_profile(struct config_reader *rd, size_t at, const char *name)
{
	struct config *cf = rd->cf;

	for (size_t i = 0; i < cf->n_names; i++)
		if (strcmp(cf->names[i], name) == 0)
			return refuse(rd, at, "profile %s is defined twice in this file", name);
	if (cf->n_names == CONFIG_PROFILES_MAX)
		return refuse(rd, at, "more than %d profiles", CONFIG_PROFILES_MAX);
	cf->names = mem_realloc_array(cf->names, cf->n_names + 1, sizeof(*cf->names));
	cf->is_watched = mem_realloc_array(cf->is_watched, cf->n_names + 1, sizeof(*cf->is_watched));
	cf->is_watched[cf->n_names] = true;
	cf->names[cf->n_names++] = mem_strdup(name);
	rd->is_wanted = rd->wanted != NULL && strcmp(rd->wanted, name) == 0;
	if (rd->is_wanted)
		cf->profile = mem_strdup(name);
	memset(rd->set_in, 0, sizeof(rd->set_in));
	rd->n_patterns = 0;
	return true;
}

static bool take_section(struct config_reader *rd, size_t open)
{
	static const char word[] = "profile";
	size_t at = past_blanks(rd, open + 1), name_at, n = 0;
	char name[CONFIG_NAME_MAX + 1];

	if (rd->len - at < sizeof(word) || strncasecmp(rd->line + at, word, sizeof(word) - 1) != 0 || !is_blank(rd->line[at + sizeof(word) - 1]))
		return refuse(rd, open, "write [profile NAME] to begin a profile");
	name_at = at = past_blanks(rd, at + sizeof(word) - 1);
	while (at + n < rd->len && ascii_is_alnum_or(rd->line[at + n], "._-"))
		n++;
	if (n == 0)
		return refuse(rd, at, "a profile's name can have letters, digits, \".\", \"_\" and \"-\"");
	if (!str_copyn(name, sizeof(name), rd->line + at, n))
		return refuse(rd, at, "a profile's name has at most %d characters", CONFIG_NAME_MAX);
	at = past_blanks(rd, at + n);
	if (at >= rd->len || rd->line[at] != ']')
		return refuse(rd, at, "expected \"]\" after the profile's name, which can have letters, digits, \".\", \"_\" and \"-\"");
	at = past_blanks(rd, at + 1);
	if (at < rd->len && rd->line[at] != '#')
		return refuse(rd, at, "unexpected text after \"]\". Comments begin with #");
	return begin_profile(rd, name_at, name);
}

/* ---- key = value ---------------------------------------------------------------------------- */

static bool unknown_key(struct config_reader *rd, size_t at, const char *name)
{
	const char *best = NULL;
	size_t least = SIZE_MAX, d;

	for (size_t i = 0; i < KEYS; i++)
		if (str_is_near(name, keys[i].name, &d) && d < least) {
			least = d;
			best = keys[i].name;
		}
	if (best != NULL)
		return refuse(rd, at, "unknown key %s. Did you mean %s?", name, best);
	return refuse(rd, at, "unknown key %s. kafops-config(5) lists all keys", name);
}

static const struct key *key_find(const char *name)
{
	for (size_t i = 0; i < KEYS; i++)
		if (typed_is(name, SIZE_MAX, keys[i].name))
			return &keys[i];
	return NULL;
}

/* The bytes of a value: in quotes, or up to a comment. *at moves to its first byte. */
static bool find_value(struct config_reader *rd, size_t *at, size_t *n)
{
	size_t end, from = past_blanks(rd, *at);

	*at = from;
	if (from < rd->len && rd->line[from] == '"') {
		const char *quote = memchr(rd->line + from + 1, '"', rd->len - from - 1);

		if (quote == NULL)
			return refuse(rd, from, "the closing quote is missing");
		*at = from + 1;
		*n = (size_t)(quote - rd->line) - *at;
		end = past_blanks(rd, *at + *n + 1);
		if (end < rd->len && rd->line[end] != '#')
			return refuse(rd, end, "unexpected text after the closing quote. Comments begin with #");
		return true;
	}
	for (end = from; end < rd->len && !(rd->line[end] == '#' && (end == from || is_blank(rd->line[end - 1]))); end++)
		;
	while (end > from && is_blank(rd->line[end - 1]))
		end--;
	*n = end - from;
	return true;
}

/* The word among `words` that is meant, in whatever case; it takes the place of `text`. */
static bool take_word(char *text, const char *const *words, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (strcasecmp(text, words[i]) == 0)
			return str_copy(text, CONFIG_VALUE_MAX + 1, words[i]);
	return false;
}

static bool take_yes_no(char *text)
{
	static const char *const yes[] = { "yes", "true", "on" }, *const no[] = { "no", "false", "off" };
	bool is_yes = take_word(text, yes, 3);

	return (is_yes || take_word(text, no, 3)) && str_copy(text, CONFIG_VALUE_MAX + 1, is_yes ? "yes" : "no");
}

/* Puts `text` as others read it. */
static bool check_kind(struct config_reader *rd, const struct key *key, size_t at, char *text)
{
	int64_t number;

	switch (key->kind) {
	case YES_NO:
		return take_yes_no(text) || refuse(rd, at, "%s is yes or no, not \"%s\"", key->name, STR_QUOTE(text, 60));
	case NUMBER:
		if (str_ends(key->name, "-percent") && str_ends(text, "%") && (number = typed_number(text, strlen(text) - 1)) >= 0)
			str_printf(text, CONFIG_VALUE_MAX + 1, "%d", (int)number);
		if (!str_to_i64(text, key->min, key->max, &number))
			return refuse(rd, at, "%s is a number from %lld to %lld, not \"%s\"", key->name, (long long)key->min, (long long)key->max, STR_QUOTE(text, 60));
		return true;
	case TINT:
		return take_word(text, tints, sizeof(tints) / sizeof(tints[0])) ||
		       refuse(rd, at, "%s is red, green, yellow, blue, magenta or cyan, not \"%s\"", key->name, STR_QUOTE(text, 60));
	default:
		return true;
	}
}

/* A file that the file names: ~/ is the home folder, and a relative name begins at the file's own folder. */
static void put_resolved(struct strbuf *out, const char *file, const char *name)
{
	const char *home = getenv("HOME"), *slash = strrchr(file, '/');

	if (str_starts(name, "~/") && home != NULL && home[0] != '\0')
		strbuf_printf(out, "%s%s", home, name + 1);
	else if (name[0] != '/' && slash != NULL)
		strbuf_printf(out, "%.*s/%s", (int)(slash - file), file, name);
	else
		strbuf_put(out, name);
}

static void keep_value(struct config_reader *rd, const struct key *key, size_t at, const char *text)
{
	const char *scheme = str_starts(text, "sasl:") ? "sasl:" : "digest:";
	struct config *cf = rd->cf;
	SCOPED_STRBUF(value);
	SCOPED_STRBUF(place);

	if (key->kind == FILE_NAME) {
		put_resolved(&value, cf->file, text);
	} else if (key->kind == SCHEME_FILE && str_starts(text, scheme) && !str_same(text, scheme)) {
		strbuf_put(&value, scheme);
		put_resolved(&value, cf->file, text + strlen(scheme));
	} else {
		strbuf_put(&value, text);
	}
	strbuf_printf(&place, "%s:%u", cf->file, rd->number);
	cf->v = mem_realloc_array(cf->v, cf->n + 1, sizeof(*cf->v));
	cf->v[cf->n++] = (struct config_value){
		.key = key->name, .text = strbuf_take(&value), .place = strbuf_take(&place), .line = rd->number, .column = column_of(rd, at),
	};
}

static bool take_value(struct config_reader *rd, const struct key *key, size_t key_at, size_t at)
{
	unsigned *set_in = &rd->set_in[key - keys];
	char text[CONFIG_VALUE_MAX + 1];
	size_t n = 0;

	if (!find_value(rd, &at, &n))
		return false;
	if (*set_in != 0 && key->kind != PATTERN && key->kind != TEXTS)
		return refuse(rd, key_at, "%s is already set in line %u", key->name, *set_in);
	if (n == 0)
		return refuse(rd, at, "%s needs a value", key->name);
	if (!str_copyn(text, sizeof(text), rd->line + at, n))
		return refuse(rd, at, "a value has at most %d bytes", CONFIG_VALUE_MAX);
	if (key->kind == PATTERN && ++rd->n_patterns > CONFIG_PATTERNS_MAX)
		return refuse(rd, key_at, "more than %d protected patterns. One pattern can have several alternatives, separated by commas", CONFIG_PATTERNS_MAX);
	*set_in = rd->number;
	if (!check_kind(rd, key, at, text))
		return false;
	if (str_same(key->name, "watch"))
		rd->cf->is_watched[rd->cf->n_names - 1] = str_same(text, "yes");
	if (rd->is_wanted)
		keep_value(rd, key, at, text);
	return true;
}

static bool take_setting(struct config_reader *rd, size_t at)
{
	size_t n = 0, equals;
	const struct key *key;
	char name[64];

	while (at + n < rd->len && !is_blank(rd->line[at + n]) && rd->line[at + n] != '=')
		n++;
	equals = past_blanks(rd, at + n);
	if (equals >= rd->len || rd->line[equals] != '=')
		return refuse(rd, at, "expected [profile NAME], KEY = VALUE or a # comment");
	if (rd->cf->n_names == 0)
		return refuse(rd, at, "this key belongs to no profile. Write [profile NAME] above it");
	if (n == 0)
		return refuse(rd, at, "the key before \"=\" is missing");
	if (!str_copyn(name, sizeof(name), rd->line + at, n))
		return refuse(rd, at, "unknown key. kafops-config(5) lists all keys");
	key = key_find(name);
	return key != NULL ? take_value(rd, key, at, equals + 1) : unknown_key(rd, at, name);
}

/* ---- the file --------------------------------------------------------------------------------- */

static bool check_bytes(struct config_reader *rd)
{
	for (size_t i = 0; i < rd->len;) {
		int32_t cp;
		size_t n = utf8_decode(rd->line + i, rd->len - i, &cp);

		if (cp == 0)
			return refuse(rd, i, "a NUL byte. Save the file as UTF-8 text");
		if (cp < 0)
			return refuse(rd, i, "a character that isn't UTF-8. Save the file as UTF-8");
		if (cp != '\t' && utf8_cp_columns(cp) < 0)
			return refuse(rd, i, "a control character");
		i += n;
	}
	return true;
}

static bool take_line(struct config_reader *rd)
{
	size_t at = past_blanks(rd, 0);

	if (at == rd->len || rd->line[at] == '#' || rd->line[at] == ';')
		return true;
	if (!check_bytes(rd))
		return false;
	return rd->line[at] == '[' ? take_section(rd, at) : take_setting(rd, at);
}

static bool no_such_profile(const struct config *cf, const char *profile, struct err *err)
{
	SCOPED_STRBUF(list);

	for (size_t i = 0; i < cf->n_names; i++)
		strbuf_printf(&list, "%s%s", i == 0 ? ". It has " : i + 1 == cf->n_names ? " and " : ", ", cf->names[i]);
	return err_set(err, ERR_NOT_FOUND, "%s has no profile %s%s", cf->file, profile, list.s);
}

static bool take_all(struct config_reader *rd, const char *data, size_t n)
{
	for (size_t at = 0; at < n;) {
		const char *end = memchr(data + at, '\n', n - at);

		rd->line = data + at;
		rd->len = end != NULL ? (size_t)(end - rd->line) : n - at;
		rd->number++;
		at += rd->len + 1;
		if (!take_line(rd))
			return false;
	}
	return true;
}

bool config_parse(const char *data, size_t n, const char *file, const char *profile, struct config *out, struct err *err)
{
	struct config_reader rd = { .cf = out, .wanted = profile, .err = err };
	struct secret text = { 0 };
	bool is_ok;

	*out = (struct config){ .file = mem_strdup(file) };
	is_ok = n <= CONFIG_MAX_BYTES || err_set(err, ERR_LIMIT, "%s: more than %d bytes", file, CONFIG_MAX_BYTES);
	typed_text(data, is_ok ? n : 0, true, &text);
	is_ok = is_ok && take_all(&rd, secret_reveal(&text), text.n);
	secret_fini(&text);
	is_ok = is_ok && (profile == NULL || out->profile != NULL || no_such_profile(out, profile, err));
	if (!is_ok)
		config_fini(out);
	return is_ok;
}

bool config_read(const char *file, const char *profile, struct config *out, struct err *err)
{
	struct secret data = { 0 };
	struct stat st;
	bool is_ok;

	*out = (struct config){ 0 };
	if (!slurp_file(file, CONFIG_MAX_BYTES, &data, NULL, err))
		return false;
	is_ok = config_parse(secret_reveal(&data), data.n, file, profile, out, err);
	secret_fini(&data);
	if (is_ok && stat(file, &st) == 0 && S_ISREG(st.st_mode)) {
		out->others_may_read = (st.st_mode & (S_IRGRP | S_IROTH)) != 0;
		out->others_may_write = (st.st_mode & (S_IWGRP | S_IWOTH)) != 0;
	}
	return is_ok;
}

void config_fini(struct config *cf)
{
	for (size_t i = 0; i < cf->n; i++) {
		mem_free(&cf->v[i].text);
		mem_free(&cf->v[i].place);
	}
	for (size_t i = 0; i < cf->n_names; i++)
		mem_free(&cf->names[i]);
	mem_free(&cf->v);
	mem_free(&cf->names);
	mem_free(&cf->is_watched);
	mem_free(&cf->profile);
	mem_free(&cf->file);
	*cf = (struct config){ 0 };
}

char *config_default_file(void)
{
	const char *xdg = getenv("XDG_CONFIG_HOME"), *home = getenv("HOME");
	SCOPED_STRBUF(sb);

	if (xdg != NULL && xdg[0] == '/') /* the XDG base directory specification: a relative one is to be ignored */
		strbuf_printf(&sb, "%s/kafops/config", xdg);
	else if (home != NULL && home[0] != '\0')
		strbuf_printf(&sb, "%s/.config/kafops/config", home);
	return sb.len > 0 ? strbuf_take(&sb) : NULL;
}
