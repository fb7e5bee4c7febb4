/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Java: JaasConfig.parseAppConfigurationEntry of kafka-clients 1.1 to 3.9, and
 * StreamTokenizer.nextToken of JDK 17 as JaasConfig sets it up. That one's
 * corners are kept, for what Kafka takes shall work here: a number is no text;
 * a slash alone begins a comment that swallows the next line if it ends this
 * one; an open quote ends with the line.
 */
#include "jaas.h"

#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/settings/config_keys.h"

enum { END = -1 };

enum token_kind { TOKEN_END, TOKEN_TEXT, TOKEN_OTHER };

/* A character of base/oddchar. */
struct odd_place {
	int32_t c;
	unsigned at; /* 0: there is none */
};

struct tokens {
	const char *s;
	size_t n;
	unsigned at;           /* the character that s[0] is, from 1 */
	/* The token read last. */
	enum token_kind kind;
	int32_t c;             /* TOKEN_OTHER: the character, or '0' for a number */
	unsigned begin;
	struct secret text;    /* TOKEN_TEXT */
	/* Of the whole. */
	const char *file;      /* the text of a JAAS file; NULL for the value of a setting */
	unsigned open_quote;   /* where a quote begins that its line doesn't close; 0 for none */
	struct odd_place odd;  /* the first that seems to stand for a plain character */
	struct odd_place curly; /* the first curly quote between plain quotes */
};

/* ---- StreamTokenizer -------------------------------------------------------- */

/* The next character, or END. What is not UTF-8 can't come from core/settings/properties; it stands for itself. */
static int32_t peek(const struct tokens *tk)
{
	int32_t cp;

	if (tk->n == 0)
		return END;
	utf8_decode(tk->s, tk->n, &cp);
	return cp >= 0 ? cp : 0xfffd;
}

static int32_t take(struct tokens *tk)
{
	int32_t ignored, c = peek(tk);
	size_t width = tk->n > 0 ? utf8_decode(tk->s, tk->n, &ignored) : 0;

	tk->s += width;
	tk->n -= width;
	tk->at += width > 0;
	return c;
}

/* Keeps the first character that looks like one of `plain`. */
static void note_odd(const struct tokens *tk, const char *plain, struct odd_place *place)
{
	const struct oddchar *odd = oddchar_of(peek(tk));

	if (place->at == 0 && odd && strchr(plain, odd->plain))
		*place = (struct odd_place){ peek(tk), tk->at };
}

static bool is_blank(int32_t c)
{
	return c >= 0 && c <= ' ';
}

static bool is_numeric(int32_t c)
{
	return (c >= '0' && c <= '9') || c == '.' || c == '-';
}

static bool is_alpha(int32_t c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c >= 0xa0 || c == '-' || c == '_' || c == '$';
}

/* The JDK's reader of JAAS files also takes a star. Kafka's reader of the setting doesn't. */
static bool is_word(const struct tokens *tk)
{
	return is_alpha(peek(tk)) || (tk->file && peek(tk) == '*');
}

static bool is_eol(int32_t c)
{
	return c == '\n' || c == '\r';
}

/* Behind a slash and a star. */
static void skip_block(struct tokens *tk)
{
	int32_t before = 0, c;

	while ((c = take(tk)) != '/' || before != '*') {
		if (c == '\r') {
			c = take(tk);
			if (c == '\n')
				c = take(tk);
		} else if (c == '\n') {
			c = take(tk);
		}
		if (c == END)
			return;
		before = c;
	}
}

/* At a slash, which begins a comment of some kind. */
static void skip_comment(struct tokens *tk)
{
	take(tk);
	if (take(tk) == '*') {
		skip_block(tk);
		return;
	}
	while (peek(tk) != END && !is_eol(peek(tk)))
		take(tk);
}

static void skip_blanks(struct tokens *tk)
{
	for (;;) {
		if (is_blank(peek(tk)))
			take(tk);
		else if (peek(tk) == '/')
			skip_comment(tk);
		else
			return;
	}
}

/* The code point of one to three octal digits, at most \377. */
static int32_t take_octal(struct tokens *tk)
{
	int32_t first = take(tk) - '0', c = first;

	for (int more = first <= 3 ? 2 : 1; more > 0 && peek(tk) >= '0' && peek(tk) <= '7'; more--)
		c = c * 8 + (take(tk) - '0');
	return c;
}

/* Behind a backslash. */
static void take_escape(struct tokens *tk)
{
	static const char names[] = "abfnrtv", values[] = "\a\b\f\n\r\t\v";
	int32_t c = peek(tk);
	const char *s = tk->s, *found = c > 0 && c < 0x80 ? strchr(names, c) : NULL;

	if (c >= '0' && c <= '7') {
		secret_put_utf8(&tk->text, (uint32_t)take_octal(tk));
	} else if (found) {
		take(tk);
		secret_putc(&tk->text, values[found - names]);
	} else if (take(tk) != END) {
		secret_putn(&tk->text, s, (size_t)(tk->s - s));
	}
}

static void take_quoted(struct tokens *tk)
{
	int32_t quote = take(tk);

	secret_set(&tk->text, "");
	while (peek(tk) != END && peek(tk) != quote && !is_eol(peek(tk))) {
		const char *s = tk->s;

		note_odd(tk, "\"", &tk->curly);
		if (take(tk) == '\\')
			take_escape(tk);
		else
			secret_putn(&tk->text, s, (size_t)(tk->s - s));
	}
	if (peek(tk) == quote)
		take(tk);
	else if (tk->open_quote == 0)
		tk->open_quote = tk->begin;
	if (tk->open_quote > 0 && tk->odd.at == 0)
		tk->odd = tk->curly;
	tk->kind = TOKEN_TEXT;
}

/* At a digit, point or minus. A minus without a number stands for itself. */
static void take_number(struct tokens *tk)
{
	int32_t c = take(tk);
	bool has_point = c == '.';

	tk->kind = TOKEN_OTHER;
	tk->c = '0';
	if (c == '-' && !(peek(tk) == '.' || (peek(tk) >= '0' && peek(tk) <= '9'))) {
		tk->c = '-';
		return;
	}
	while ((peek(tk) == '.' && !has_point) || (peek(tk) >= '0' && peek(tk) <= '9'))
		has_point = take(tk) == '.' || has_point;
}

static void take_word(struct tokens *tk)
{
	const char *s = tk->s;

	while (is_word(tk) || is_numeric(peek(tk))) {
		note_odd(tk, "\" ", &tk->odd);
		take(tk);
	}
	secret_setn(&tk->text, s, (size_t)(tk->s - s));
	tk->kind = TOKEN_TEXT;
}

static enum token_kind next(struct tokens *tk)
{
	int32_t c;

	skip_blanks(tk);
	tk->begin = tk->at;
	c = peek(tk);
	if (c == END) {
		tk->kind = TOKEN_END;
	} else if (is_numeric(c)) {
		take_number(tk);
	} else if (is_word(tk)) {
		take_word(tk);
	} else if (c == '"' || c == '\'') {
		take_quoted(tk);
	} else {
		tk->kind = TOKEN_OTHER;
		tk->c = take(tk);
	}
	return tk->kind;
}

static bool is_char(const struct tokens *tk, int32_t c)
{
	return tk->kind == TOKEN_OTHER && tk->c == c;
}

/* ---- JaasConfig ------------------------------------------------------------- */

static unsigned line_of(const char *file, unsigned at)
{
	struct tokens tk = { .s = file, .n = strlen(file), .at = 1 };
	unsigned line = 1;

	while (tk.n > 0 && tk.at < at)
		line += take(&tk) == '\n';
	return line;
}

static bool fail_at(const struct tokens *tk, unsigned at, const char *what, struct err *err)
{
	if (tk->file)
		return err_set(err, ERR_FORMAT, "line %u: %s", line_of(tk->file, at), what);
	return err_set(err, ERR_FORMAT, "character %u: %s", at, what);
}

/* Where a quote is open, that is what's wrong, whatever came of it. */
static bool fail_open(const struct tokens *tk, unsigned at, const char *what, struct err *err)
{
	if (tk->open_quote > 0)
		return fail_at(tk, tk->open_quote, "this quote isn't closed on the same line", err);
	return fail_at(tk, at, what, err);
}

static bool has_nul(const struct secret *sc)
{
	return memchr(secret_reveal(sc), '\0', sc->n) != NULL;
}

static bool read_module(struct tokens *tk, struct jaas *ja, struct err *err)
{
	if (next(tk) == TOKEN_END && !tk->file)
		return err_set(err, ERR_FORMAT, "the value is empty. Write MODULE required NAME=\"VALUE\" ... ;");
	if (tk->kind != TOKEN_TEXT || tk->text.n == 0 || has_nul(&tk->text))
		return fail_at(tk, tk->begin, "expected the class name of a login module", err);
	ja->module = mem_strdup(secret_reveal(&tk->text));
	return true;
}

/* The two ways to quote or wrap the whole that come up again and again have a sentence of their own. */
static bool fail_flag(const struct tokens *tk, const struct jaas *ja, struct err *err)
{
	if (!tk->file && strchr(ja->module, ' '))
		return fail_at(tk, 1, "remove the quotes around the whole value. Only the values of options have quotes", err);
	if (!tk->file && is_char(tk, '{'))
		return fail_at(tk, tk->begin, "this is the form of a JAAS file. Write only the part between { and }", err);
	return fail_at(tk, tk->begin, "expected \"required\" after the login module "
		       "(or requisite, sufficient, optional)", err);
}

static bool read_flag(struct tokens *tk, struct jaas *ja, struct err *err)
{
	static const char *const flags[] = { "required", "requisite", "sufficient", "optional" };

	if (next(tk) == TOKEN_TEXT && !has_nul(&tk->text))
		for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++)
			if (strcasecmp(secret_reveal(&tk->text), flags[i]) == 0)
				ja->flag = flags[i];
	return ja->flag || fail_flag(tk, ja, err);
}

static struct jaas_option *find_option(const struct jaas *ja, const char *name)
{
	for (size_t i = 0; i < ja->n; i++)
		if (strcmp(ja->v[i].name, name) == 0)
			return &ja->v[i];
	return NULL;
}

static bool is_shown(const char *name);

/* The value stands in tk->text. */
static bool keep_option(struct tokens *tk, const char *name, struct jaas *ja, struct err *err)
{
	struct jaas_option *op = find_option(ja, name);

	if (has_nul(&tk->text))
		return fail_at(tk, tk->begin, "an option can't contain a NUL character", err);
	/* A name has no curly quote. If one was meant to end the name, the password is in it. */
	if (is_shown(name) && tk->curly.at > tk->begin && tk->odd.at == 0)
		tk->odd = tk->curly;
	if (!op && ja->n == JAAS_OPTIONS_MAX)
		return err_set(err, ERR_LIMIT, "more than %d options", JAAS_OPTIONS_MAX);
	if (!op) {
		op = &ja->v[ja->n++];
		op->name = mem_strdup(name);
	}
	secret_move(&op->value, &tk->text);
	return true;
}

/* The name is the token read last. It may be a piece of a password that wants quotes, so it is wiped too. */
static bool read_option(struct tokens *tk, struct jaas *ja, struct err *err)
{
	const char *need = "write each option as NAME=\"VALUE\" and separate options with spaces";
	unsigned begin = tk->begin;
	struct secret name = { 0 };
	bool is_ok;

	if (tk->kind != TOKEN_TEXT || tk->text.n == 0 || has_nul(&tk->text))
		return fail_open(tk, begin, need, err);
	secret_move(&name, &tk->text);
	next(tk);
	if (!is_char(tk, '='))
		is_ok = fail_open(tk, begin, need, err);
	else if (next(tk) != TOKEN_TEXT)
		is_ok = fail_open(tk, tk->begin, "expected a value. Put it in quotes unless it begins with a letter "
				  "and has only letters, digits and . _ - $", err);
	else
		is_ok = keep_option(tk, secret_reveal(&name), ja, err);
	secret_fini(&name);
	return is_ok;
}

static bool read_entry(struct tokens *tk, struct jaas *ja, struct err *err)
{
	if (!read_module(tk, ja, err) || !read_flag(tk, ja, err))
		return false;
	for (;;) {
		if (next(tk) == TOKEN_END)
			return fail_open(tk, tk->begin, "it must end with ;", err);
		if (tk->file && is_char(tk, '}'))
			return fail_open(tk, tk->begin, "the login module must end with ; before the }", err);
		if (is_char(tk, ';'))
			return true;
		if (!read_option(tk, ja, err))
			return false;
	}
}

static bool read_value(struct tokens *tk, struct jaas *ja, struct err *err)
{
	if (!read_entry(tk, ja, err))
		return false;
	return next(tk) == TOKEN_END || fail_at(tk, tk->begin, "only one login module and one ; are allowed", err);
}

/* ---- a file: sun.security.provider.ConfigFile --------------------------------- */

static bool skip_section(struct tokens *tk, struct err *err)
{
	while (next(tk) != TOKEN_END)
		if (is_char(tk, '}'))
			return true;
	return fail_open(tk, tk->begin, "a section must end with };", err);
}

static bool read_section(struct tokens *tk, const char *section, struct jaas *ja, struct err *err)
{
	while (next(tk) != TOKEN_END) {
		bool is_name = tk->kind == TOKEN_TEXT;
		bool is_wanted = is_name && str_same(secret_reveal(&tk->text), section);

		if (is_char(tk, ';'))
			continue;
		next(tk);
		if (!is_name || !is_char(tk, '{'))
			return fail_at(tk, tk->begin, "expected a section of a JAAS file: NAME { ... };", err);
		if (is_wanted)
			return read_entry(tk, ja, err) && skip_section(tk, err);
		if (!skip_section(tk, err))
			return false;
	}
	return err_set(err, ERR_NOT_FOUND, "the file has no section %s. Add %s { ... }; as in the brokers' JAAS file", section, section);
}

/* ---- both forms --------------------------------------------------------------- */

static bool fail_odd(const struct tokens *tk, struct err *err)
{
	const struct oddchar *odd = oddchar_of(tk->odd.c);
	char what[ERR_TEXT_MAX];

	str_printf(what, sizeof(what), "replace %s (U+%04X) with %s", odd->name, (unsigned)tk->odd.c, odd->plain == ' ' ? "a space" : "\"");
	return fail_at(tk, tk->odd.at, what, err);
}

/* Without a section, `s` is the value of a setting. */
static bool read_text(const char *s, const char *section, struct jaas *out, struct err *err)
{
	struct tokens tk = { .s = s, .n = strlen(s), .at = 1, .file = section ? s : NULL };
	struct err why = { 0 };
	bool is_ok;

	*out = (struct jaas){ .module = NULL };
	if (!section && tk.n > JAAS_INPUT_MAX_BYTES)
		return err_set(err, ERR_LIMIT, "the value has %zu bytes; the limit is %d", tk.n, JAAS_INPUT_MAX_BYTES);
	out->v = mem_array(JAAS_OPTIONS_MAX, sizeof(*out->v));
	is_ok = section ? read_section(&tk, section, out, &why) : read_value(&tk, out, &why);
	if (tk.odd.at > 0)
		is_ok = fail_odd(&tk, err);
	else if (!is_ok)
		err_copy(err, &why);
	secret_fini(&tk.text);
	if (!is_ok)
		jaas_fini(out);
	return is_ok;
}

bool jaas_read(const char *s, struct jaas *out, struct err *err)
{
	return read_text(s, NULL, out, err);
}

bool jaas_read_file(const char *text, const char *section, struct jaas *out, struct err *err)
{
	return read_text(text, section, out, err);
}

void jaas_fini(struct jaas *ja)
{
	for (size_t i = 0; i < ja->n; i++) {
		secret_free_text(&ja->v[i].name);
		secret_fini(&ja->v[i].value);
	}
	mem_free(&ja->v);
	secret_free_text(&ja->module);
	*ja = (struct jaas){ .module = NULL };
}

/* ---- questions --------------------------------------------------------------- */

const struct secret *jaas_find(const struct jaas *ja, const char *name)
{
	const struct jaas_option *op = find_option(ja, name);

	return op ? &op->value : NULL;
}

bool jaas_module_is(const struct jaas *ja, const char *name)
{
	const char *dot = ja->module ? strrchr(ja->module, '.') : NULL;

	return ja->module && strcmp(dot ? dot + 1 : ja->module, name) == 0;
}

static bool in_list(const char *name, const char *const *list)
{
	for (; *list; list++)
		if (strcmp(name, *list) == 0)
			return true;
	return false;
}

static bool is_shown(const char *name)
{
	/* Krb5LoginModule of JDK 17, and Kafka's own modules. */
	static const char *const list[] = {
		"username", "tokenauth", "serviceName", "principal", "keyTab", "useKeyTab", "storeKey", "useTicketCache",
		"ticketCache", "renewTGT", "doNotPrompt", "refreshKrb5Config", "isInitiator", "debug", "clientId", "scope",
		"unsecuredLoginPrincipalClaimName", "unsecuredLoginLifetimeSeconds", "unsecuredLoginStringClaim_sub",
		"awsProfileName", "awsRoleArn", "awsStsRegion", "awsDebugCreds",
		"oauth.client.id", "oauth.scope", "oauth.audience", "oauth.ssl.truststore.location", "oauth.ssl.truststore.type",
		"oauth.access.token.location", NULL
	};
	const struct config_key *row = config_key_find(name); /* ssl.* for a token server */

	return in_list(name, list) || (row && row->shown == CONFIG_SHOWN);
}

static bool is_name_known(const char *name)
{
	static const char *const list[] = { "password", "clientSecret", "useFirstPass", "tryFirstPass", "storePass",
		"clearPass", NULL };

	return is_shown(name) || in_list(name, list) || config_key_find(name) || str_starts(name, "extension_") ||
	       str_starts(name, "oauth.") || str_starts(name, "unsecuredLogin");
}

static void put_value(struct strbuf *out, const char *s)
{
	strbuf_putc(out, '"');
	for (; *s; s++) {
		if (*s == '"' || *s == '\\')
			strbuf_putc(out, '\\');
		strbuf_putc(out, *s);
	}
	strbuf_putc(out, '"');
}

void jaas_put_masked(struct strbuf *out, const struct jaas *ja)
{
	strbuf_printf(out, "%s %s", ja->module, ja->flag);
	for (size_t i = 0; i < ja->n; i++) {
		const struct jaas_option *op = &ja->v[i];

		strbuf_printf(out, " %s=", is_name_known(op->name) ? op->name : "***");
		if (is_shown(op->name) && !config_text_has_secret(secret_reveal(&op->value)))
			put_value(out, secret_reveal(&op->value));
		else
			strbuf_put(out, "***");
	}
	strbuf_putc(out, ';');
}
