/* SPDX-License-Identifier: Apache-2.0 */
/* The command line, driven by app/options.def. */
#include "options_parts.h"

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "app/demo.h"
#include "base/array.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/configs/configs.h"
#include "core/harm/harm.h"
#include "core/settings/secrets.h"
#include "core/pattern/pattern.h"
#include "core/rates/rates.h"
#include "io/clock.h"

enum kind { FLAG, TEXT, TIME, NUMBER, WORD, SHORT_FOR, CUSTOM };
#define DAY_MS 86400000LL

struct option_row {
	const char *name, *arg, *env, *commands;
	size_t offset;
	enum kind kind;
	int64_t min, max;         /* of a TIME or NUMBER; `min` is also the value of the first WORD */
	const char *const *words; /* NULL-terminated */
	enum option_id main;      /* SHORT_FOR sets this option to `value` */
	const char *value;
	bool (*set)(struct options *opt, enum option_id id, const char *value, struct err *err);
};

/* ---- values that are more than a flag or a text ---------------------------------- */

static bool set_zookeeper(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	if (!zkconnect_parse(value, &opt->connect, err))
		return false;
	if (!str_copy(opt->zookeeper, sizeof(opt->zookeeper), value))
		return err_set(err, ERR_USAGE, "too long");
	opt->has_zookeeper = true;
	return true;
}

/* A sentence about how to use one of ZooKeeper's schemes. */
static const char *scheme_text(const char *value, size_t n)
{
	static const struct { const char *name, *text; } schemes[] = {
		{ "sasl", "write sasl:FILE, where FILE is a JAAS file with a Client section" },
		{ "kerberos", "for Kerberos, write sasl:FILE, where FILE is a JAAS file with a Client section" },
		{ "x509", "for a client certificate, use --zk-tls-config-file" },
		{ "ip", "ZooKeeper sees your address itself. The scheme ip needs no option" },
		{ "world", "the scheme world needs no option" },
		{ "auth", "the scheme auth is for access lists only. To log in, write digest:FILE" },
		{ "super", "the superuser also logs in with digest:FILE" },
	};

	for (size_t i = 0; i < sizeof(schemes) / sizeof(schemes[0]); i++)
		if (strlen(schemes[i].name) == n && strncmp(schemes[i].name, value, n) == 0)
			return schemes[i].text;
	return "write sasl:JAAS_FILE or digest:FILE, where the first line of FILE is user:password";
}

/* Nothing of the value is shown in errors: somebody may have written the password itself. */
static bool set_zk_auth(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	size_t n = strcspn(value, ":");
	const char *file = value + n + (value[n] == ':');
	bool is_digest = n == strlen("digest") && str_starts(value, "digest");
	bool is_sasl = n == strlen("sasl") && str_starts(value, "sasl");

	if (!is_digest && !is_sasl)
		return err_set(err, ERR_USAGE, "%s", scheme_text(value, n));
	if (file[0] == '\0')
		return err_set(err, ERR_USAGE, "the file is missing; %s", scheme_text(value, n));
	if (is_sasl && strpbrk(file, ":\";") != NULL)
		return err_set(err, ERR_USAGE, "write the name of a JAAS file after sasl:, never the password. Other users of this machine could see it");
	if (strchr(file, ':') != NULL)
		return err_set(err, ERR_USAGE, "write the name of a file (without a colon) after digest:, never the password. Other users of this machine could see it. The first line of the file is user:password");
	opt->zk_auth = file;
	opt->zk_auth_is_sasl = is_sasl;
	return true;
}

static bool set_bootstrap_server(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	if (!bootstrap_parse(value, &opt->bootstrap, err))
		return false;
	opt->bootstrap_server = value;
	return true;
}

static bool set_route(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	SCOPED_STRBUF(text);

	if (id == OPT_ZK_PROXY)
		return route_set_proxy(&opt->zk_route, value, err);
	if (id == OPT_PROXY)
		return route_set_proxy(&opt->route, value, err);
	if (!route_add_map(&opt->route, value, err))
		return false;
	route_put_map(&opt->route, &text);
	mem_free(&opt->map_text);
	opt->value[id] = opt->map_text = strbuf_take(&text);
	return true;
}

static bool need_duration(const char *value, dur_ms min, dur_ms max, dur_ms *out, struct err *err)
{
	if (!units_parse_dur(value, out))
		return err_set(err, ERR_USAGE, "not a time: write 500ms, 10s, 2m, 1h, 7d, or a number of seconds");
	if (*out < min || *out > max)
		return err_set(err, ERR_USAGE, "out of range: between %s and %s",
			min < 1000 ? "100ms" : UNITS_DUR(min), UNITS_DUR(max));
	return true;
}

static bool set_moment(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	return units_parse_moment(value, clock_wall(), id == OPT_SINCE ? &opt->since : &opt->until_time) ||
		err_set(err, ERR_USAGE, "\"%s\" is not a time. Write 10m, 02:10 or 2026-01-02T02:10:00Z", STR_QUOTE(value, 40));
}

static bool set_reset(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	if (id == OPT_TO_OFFSET || id == OPT_SHIFT_BY)
		return reset_parse_number(value, id == OPT_SHIFT_BY, &opt->reset, err);
	/* Kafka's tool has no such form, and a date such as 20260102 would be seconds. */
	if (strspn(value, "0123456789. \t") == strlen(value) && (id == OPT_BY_DURATION || !units_parse_epoch(value, &(wall_ms){ 0 })))
		return err_set(err, ERR_USAGE, "%s has no unit. Write 10m, 02:10 or 2026-01-02T02:10:00Z", STR_QUOTE(value, 40));
	if (id == OPT_BY_DURATION)
		return reset_parse_ago(value, clock_wall(), &opt->reset, err);
	return reset_parse_time(value, clock_wall(), &opt->reset, err);
}

static bool set_speed(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	char *end;
	double v = strtod(value, &end);

	if (end == value || !(*end == '\0' || typed_is(end, SIZE_MAX, "x")) || !(v == 0 || (v >= 0.01 && v <= 10000)))
		return err_set(err, ERR_USAGE, "not 0 and not a number from 0.01 to 10000");
	opt->speed = v;
	return true;
}

static bool need_word(const char *value, const struct option_row *row, int *out, struct err *err)
{
	SCOPED_STRBUF(list);

	for (int i = 0; row->words[i] != NULL; i++) {
		if (typed_is(value, SIZE_MAX, row->words[i])) {
			*out = (int)row->min + i;
			return true;
		}
		strbuf_printf(&list, "%s%s", i ? ", " : "", row->words[i]);
	}
	return err_set(err, ERR_USAGE, "is not one of: %s", list.s);
}

static bool set_thresholds(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	return thresholds_parse(id == OPT_WARNING ? opt->thresholds.warning : opt->thresholds.critical, value, err);
}

static bool set_start_offset(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	return str_to_i64(value, 0, INT64_MAX, &opt->start_offset) || err_set(err, ERR_USAGE, "not an offset");
}

static bool need_number(const char *value, int min, int max, int64_t *out, struct err *err)
{
	*out = typed_number(value, SIZE_MAX);
	return (*out >= min && *out <= max) || err_set(err, ERR_USAGE, "not a number from %d to %d", min, max);
}

/* Reads "BROKER:DIR", "BROKER" or "DIR". */
static bool parse_place(const char *text, const char *end, struct dir_size *size)
{
	char *path;

	if (*text != '/') {
		size_t len = strcspn(text, ":=");

		size->broker = typed_number(text, len);
		if (size->broker < 0)
			return false;
		if (text + len == end)
			return true;
		text = oddchar_skip_blanks(text + len + 1);
	}
	if (*text != '/')
		return false;
	path = mem_strndup(text, (size_t)(end - text));
	str_tidy_path(path);
	size->path = path;
	return true;
}

bool options_add_dir_size(struct options *opt, const char *value, struct err *err)
{
	const char *equals = strrchr(value, '=');
	struct dir_size size = { .broker = BROKER_NONE };

	if (!units_parse_bytes(equals ? equals + 1 : value, &size.bytes) || size.bytes == 0 ||
		strchr(equals ? equals : value, '/') || str_ends(value, "ps") || (equals && !parse_place(value, equals, &size)))
		return err_set(err, ERR_USAGE,
			"write a size such as 2TB, or 3:/data/d2=500GiB for one log dir");
	array_insert(opt->dir_sizes, opt->plan.n_sizes, opt->plan.n_sizes);
	opt->dir_sizes[opt->plan.n_sizes - 1] = size;
	opt->plan.sizes = opt->dir_sizes;
	return true;
}

/* The values add up, so that a printed --accept can be appended to any command. */
static bool set_accept(struct options *opt, const char *value, struct err *err)
{
	struct pattern *pattern = consent_pattern_new(value, err);
	SCOPED_STRBUF(all);

	if (pattern && opt->accept_text) {
		strbuf_printf(&all, "%s,%s", opt->accept_text, value);
		pattern_free(&pattern);
		pattern = consent_pattern_new(all.s, err);
	} else {
		strbuf_put(&all, value);
	}
	if (!pattern)
		return false;
	pattern_free(&pattern);
	mem_free(&opt->accept_text);
	opt->plan.accept = opt->accept_text = strbuf_take(&all);
	return true;
}

static bool set_plan(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	int64_t *rate = id == OPT_THROTTLE ? &opt->plan.throttle : &opt->plan.dir_throttle;

	if (id == OPT_ACCEPT)
		return set_accept(opt, value, err);
	if (id == OPT_LOG_DIR_SIZE)
		return options_add_dir_size(opt, value, err);
	if (id == OPT_MAX_FILL) {
		opt->plan.fill_percent = typed_number(value, strlen(value) - str_ends(value, "%"));
		return (opt->plan.fill_percent >= 1 && opt->plan.fill_percent <= PLAN_FULL_PERCENT) ||
			err_set(err, ERR_USAGE, "not a number from 1 to %d", PLAN_FULL_PERCENT);
	}
	*rate = 0;
	*(id == OPT_THROTTLE ? &opt->plan.is_throttle_given : &opt->plan.is_dir_throttle_given) = true;
	return typed_is(value, SIZE_MAX, "none") || (units_parse_bytes(value, rate) && *rate > 0) ||
		err_set(err, ERR_USAGE, "write bytes per second above 0, such as 50000000 or 50MB");
}

static bool set_pacing(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	*(id == OPT_TIMETABLE ? &opt->plan.timetable : &opt->plan.give_way) =
		typed_is(value, SIZE_MAX, "none") ? NULL : value;
	return plan_read_pacing(opt->plan.timetable, opt->plan.give_way, err);
}

/* ---- the table ------------------------------------------------------------------------ */

#define AS_FLAG .kind = FLAG
#define AS_TEXT .kind = TEXT
#define AS_TIME(least, most) .kind = TIME, .min = (least), .max = (most)
#define AS_NUMBER(least, most) .kind = NUMBER, .min = (least), .max = (most)
#define AS_WORD(first, ...) .kind = WORD, .min = (first), .words = (const char *const[]){ __VA_ARGS__, NULL }
#define AS_SHORT_FOR(id, text) .kind = SHORT_FOR, .main = OPT_##id, .value = (text)
#define AS_CUSTOM(fn) .kind = CUSTOM, .set = (fn)
static const struct option_row rows[] = {
#define OPTION(id, name, arg, env, kind, field, commands, help) \
	[OPT_##id] = { name, arg, env, commands, offsetof(struct options, field), AS_##kind },
#include "app/options.def"
};

static const struct { const char *name; enum option_id id; } aliases[] = {
#define OPTION(...)
#define ALIAS(name, id) { name, OPT_##id },
#include "app/options.def"
};

/* `list` is words with one blank between. */
static bool word_in(const char *list, const char *word)
{
	size_t n = strlen(word);

	for (const char *p = list; *p != '\0'; p += strspn(p, " ")) {
		size_t len = strcspn(p, " ");

		if (len == n && memcmp(p, word, n) == 0)
			return true;
		p += len;
	}
	return false;
}

const enum option_id options_of_connection[] = { OPT_CONFIG, OPT_CLUSTER, OPT_ZOOKEEPER, OPT_ZK_AUTH,
	OPT_ZK_TLS_CONFIG_FILE, OPT_ZK_PROXY, OPT_BOOTSTRAP_SERVER, OPT_COMMAND_CONFIG, OPT_PROXY,
	OPT_MAP_ADDRESS, OPTIONS_COUNT };

const char *options_name(enum option_id id)
{
	return rows[id].name;
}

bool options_applies(enum option_id id, const char *command)
{
	return rows[id].commands == NULL || word_in(rows[id].commands, command);
}

void options_note_value(struct options *opt, enum option_id id, const char *value, const char *by, enum options_origin origin)
{
	opt->value[id] = value;
	opt->set_by[id] = by;
	opt->origin[id] = (uint8_t)origin;
}

/* `value` NULL: none, or not to be shown. */
static bool wrap_value(struct err *err, const char *name, const char *value)
{
	return err_wrap(err, "%s%s%s", name, value != NULL ? " " : "", value != NULL ? STR_QUOTE(config_masked(NULL, value), 120) : "");
}

static bool set_field(struct options *opt, enum option_id id, const char *value, struct err *err)
{
	const struct option_row *row = &rows[id];
	void *field = (char *)opt + row->offset;

	switch (row->kind) {
	case FLAG:
		*(bool *)field = true;
		return true;
	case TEXT:
		*(const char **)field = value;
		return true;
	case TIME:
		return need_duration(value, row->min, row->max, field, err);
	case NUMBER:
		return need_number(value, (int)row->min, (int)row->max, field, err);
	case WORD:
		return need_word(value, row, field, err);
	case SHORT_FOR:
		return need_word(row->value, &rows[row->main], field, err);
	default:
		return row->set(opt, id, value, err);
	}
}

bool options_set(struct options *opt, enum option_id id, const char *value, const char *by, enum options_origin origin, struct err *err)
{
	const struct option_row *row = &rows[id];
	/* These may hold a password, or be too long for a message. */
	bool is_quoted = id != OPT_ZK_AUTH && id != OPT_ZK_PROXY && id != OPT_PROXY && id != OPT_MAP_ADDRESS;

	if (opt->ignored != NULL && opt->ignored[id] && origin != BY_FILE)
		return true;
	if (!set_field(opt, id, value, err))
		return wrap_value(err, origin == BY_FILE ? row->name + strspn(row->name, "-") : by, is_quoted ? value : NULL);
	if (id != OPT_MAP_ADDRESS)
		options_note_value(opt, id, value != NULL ? value : "yes", by, origin);
	else if (opt->set_by[id] == NULL)
		options_note_value(opt, id, opt->map_text, by, origin);
	if (row->kind == SHORT_FOR)
		options_note_value(opt, row->main, row->value, by, origin);
	return true;
}

/* ---- names ---------------------------------------------------------------------------- */

/* A word that some option names as a command. */
bool options_is_command(const char *word)
{
	for (int i = 0; i < OPTIONS_COUNT; i++)
		if (rows[i].commands != NULL && word_in(rows[i].commands, word))
			return strcmp(word, "console") != 0;
	return false;
}

/* The command of an option that is not known may stand behind it, and then what the option takes is not known. */
static const char *command_ahead(const struct options *opt, int argc, const char *const *argv, int i)
{
	if (opt->command != NULL)
		return opt->command;
	while (++i < argc)
		if (options_is_command(argv[i]))
			return argv[i];
	return NULL;
}

struct guess {
	const char *typed;
	char best[64];        /* "" while there is none */
	size_t distance;
};

/* `name` of so many bytes. */
static void guess_try(struct guess *gu, const char *name, size_t len)
{
	char meant[sizeof(gu->best)];
	size_t d;

	if (!str_copyn(meant, sizeof(meant), name, len) ||
	    !str_is_near(gu->typed + strspn(gu->typed, "-"), meant + strspn(meant, "-"), &d))
		return;
	if (gu->best[0] == '\0' || d < gu->distance) {
		memcpy(gu->best, meant, sizeof(meant));
		gu->distance = d;
	}
}

/* The one option of the command that begins so; NULL when there is none, or a choice. */
static const char *only_longer(const char *typed, const char *command)
{
	const char *one = NULL;

	if (strlen(typed) < 5)
		return NULL;
	for (int i = 0; i < OPTIONS_COUNT; i++)
		if (options_applies(i, command) && str_starts(rows[i].name, typed)) {
			if (one != NULL)
				return NULL;
			one = rows[i].name;
		}
	return one;
}

static bool unknown_option(const char *arg, const char *command, struct err *err)
{
	char name[64];
	const char *where = command != NULL ? command : "console", *longer;
	struct guess gu = { .typed = name };

	if (!str_copyn(name, sizeof(name), arg, strcspn(arg, "=")))
		return err_set(err, ERR_USAGE, "unknown option %s; see kafops --help", arg);
	for (int i = 0; i < OPTIONS_COUNT; i++)
		if (options_applies(i, where))
			guess_try(&gu, rows[i].name, SIZE_MAX);
	for (size_t i = 0; i < sizeof(aliases) / sizeof(*aliases); i++)
		if (options_applies(aliases[i].id, where))
			guess_try(&gu, aliases[i].name, SIZE_MAX);
	longer = gu.best[0] == '\0' ? only_longer(name, where) : gu.best;
	if (longer != NULL)
		return err_set(err, ERR_USAGE, "unknown option %s; did you mean %s?", name, longer);
	return err_set(err, ERR_USAGE, "unknown option %s; see kafops %s%s--help", name, command != NULL ? command : "", command != NULL ? " " : "");
}

static bool unknown_command(const char *word, struct err *err)
{
	struct guess gu = { .typed = word };

	for (int i = 0; i < OPTIONS_COUNT; i++)
		for (const char *p = rows[i].commands; p != NULL && *p != '\0'; p += strspn(p, " ")) {
			size_t len = strcspn(p, " ");

			if (strncmp(p, "console", len) != 0)
				guess_try(&gu, p, len);
			p += len;
		}
	guess_try(&gu, "help", SIZE_MAX);
	if (gu.best[0] != '\0')
		return err_set(err, ERR_USAGE, "unknown command %s; did you mean %s?", word, gu.best);
	return err_set(err, ERR_USAGE, "unknown command %s; see kafops --help", word[0] != '\0' ? word : "''");
}

/* The option of a name (up to '=' or the end); OPTIONS_COUNT when there is none. */
static enum option_id option_find(const char *name, size_t len)
{
	for (int i = 0; i < OPTIONS_COUNT; i++)
		if (strlen(rows[i].name) == len && strncmp(rows[i].name, name, len) == 0)
			return (enum option_id)i;
	for (size_t i = 0; i < sizeof(aliases) / sizeof(*aliases); i++)
		if (strlen(aliases[i].name) == len && strncmp(aliases[i].name, name, len) == 0)
			return aliases[i].id;
	return OPTIONS_COUNT;
}

const char *options_arg(const char *name)
{
	enum option_id id = option_find(name, strlen(name));

	return id != OPTIONS_COUNT ? rows[id].arg : NULL;
}

bool options_takes_value(const char *name)
{
	return options_arg(name) != NULL;
}

bool options_names_one_group(const struct options *opt)
{
	return str_same(opt->command, "reset-offsets") || str_same(opt->command, "peek") || str_same(opt->command, "delete");
}

/* ---- parsing --------------------------------------------------------------------------- */

static bool is_given_once(const struct option_row *row)
{
	return row->commands != NULL && (str_starts(row->commands, "plan") || str_starts(row->commands, "reassign") || str_starts(row->commands, "reset-offsets") ||
		str_starts(row->commands, "configs") || str_starts(row->commands, "add-partitions") || str_starts(row->commands, "delete-records"));
}

static bool take_option(struct options *opt, int argc, const char *const *argv, int *i, struct err *err)
{
	const char *arg = argv[*i], *eq = strchr(arg, '=');
	enum option_id id = option_find(arg, eq != NULL ? (size_t)(eq - arg) : strlen(arg));
	const char *value = eq != NULL ? eq + 1 : NULL;

	if (id == OPTIONS_COUNT)
		return unknown_option(arg, command_ahead(opt, argc, argv, *i), err);
	if (rows[id].arg == NULL) {
		if (eq != NULL)
			return err_set(err, ERR_USAGE, "%s takes no value", rows[id].name);
		return options_set(opt, id, NULL, rows[id].name, BY_OPTION, err);
	}
	if (value == NULL && str_same(rows[id].arg, "[RUN]") &&
	    (*i + 1 >= argc || argv[*i + 1][0] == '-' || (str_same(argv[*i + 1], "reassign") && opt->command == NULL)))
		return options_set(opt, id, NULL, rows[id].name, BY_OPTION, err);
	if (value == NULL && *i + 1 < argc) {
		size_t len = strcspn(argv[*i + 1], "=");

		if (option_find(argv[*i + 1], len) != OPTIONS_COUNT)
			return err_set(err, ERR_USAGE, "%s needs a value: %s %s. %.*s is an option", rows[id].name, rows[id].name, rows[id].arg,
				(int)len, argv[*i + 1]);
		value = argv[++*i];
	}
	if (value == NULL || value[0] == '\0')
		return err_set(err, ERR_USAGE, "%s needs a value: %s %s", rows[id].name, rows[id].name, rows[id].arg);
	if (id == OPT_GROUP && opt->value[id] != NULL && options_names_one_group(opt))
		return err_set(err, ERR_USAGE, "--group is given twice, but %s takes one group. Write one command for each group", opt->command);
	if (id == OPT_PARTITION && opt->value[id] != NULL)
		return err_set(err, ERR_USAGE, "--partition is given twice; put a comma between the numbers");
	if ((id == OPT_TOPIC || id == OPT_GROUP) && opt->value[id] != NULL)
		return err_set(err, ERR_USAGE, "%s is given twice; put a comma between patterns", rows[id].name);
	if (is_given_once(&rows[id]) && id != OPT_ACCEPT && opt->value[id] != NULL)
		return err_set(err, ERR_USAGE, "%s is given twice%s", rows[id].name,
			str_same(rows[id].arg, "BROKERS") || id == OPT_REPLACE || id == OPT_ADD_CONFIG || id == OPT_DELETE_CONFIG ? "; put a comma between the values" : "");
	if (id == OPT_UNTIL_TIME) { /* take_until parses it */
		opt->value[id] = value;
		return true;
	}
	return options_set(opt, id, value, rows[id].name, BY_OPTION, err);
}

/* --until is a state or a time. That depends on the command, which may follow the option. */
static bool take_until(struct options *opt, struct err *err)
{
	const char *value = opt->value[OPT_UNTIL_TIME];
	bool is_time = opt->command != NULL && options_applies(OPT_UNTIL_TIME, opt->command);
	enum option_id id = is_time ? OPT_UNTIL_TIME : OPT_UNTIL;

	if (value == NULL)
		return true;
	opt->value[OPT_UNTIL_TIME] = NULL;
	if (!options_set(opt, id, value, rows[id].name, BY_OPTION, err))
		return oddchar_explain(value, err);
	if (is_time && opt->until_time.ms <= opt->since.ms)
		return err_set(err, ERR_USAGE, "--until must be later than %s", UNITS_RFC3339(opt->since));
	if (is_time && opt->watch)
		return err_set(err, ERR_USAGE, "--until doesn't work with --watch. To stop watching, use --for TIME");
	return true;
}

static bool take_broker(struct options *opt, const char *word, struct err *err)
{
	opt->subject = word;
	return typed_number(word, SIZE_MAX) >= 0 ||
		err_set(err, ERR_USAGE, "'%s' is not a broker id. Write one id, such as: kafops unregister 4", word);
}

/* A blank in place of the =, or in the value, makes the secret a word of its own. */
bool options_may_be_secret(const char *settings)
{
	return setting_is_secret(settings, settings);
}

static bool take_word(struct options *opt, const char *word, bool only_words, struct err *err)
{
	const char *why = only_words && word[0] == '-' ? " (after -- there are no options)" : "";

	if (opt->command == NULL && !opt->help && strcmp(word, "help") == 0)
		opt->help = true;
	else if (opt->command == NULL && opt->help && word_in("console connect", word))
		opt->command = word;
	else if (opt->command == NULL && !options_is_command(word))
		return why[0] != '\0' ? err_set(err, ERR_USAGE, "unknown command %s%s; see kafops --help", word, why) : unknown_command(config_masked(NULL, word), err);
	else if (opt->command == NULL)
		opt->command = word;
	else if (strcmp(opt->command, "replay") == 0 && opt->replay_file == NULL)
		opt->replay_file = word;
	else if (strcmp(opt->command, "unregister") == 0 && opt->subject == NULL)
		return take_broker(opt, word, err);
	else if (strcmp(opt->command, "safe-to-stop") == 0 && opt->nodes == NULL)
		opt->nodes = word;
	else if (options_may_be_secret(opt->added_configs) || text_has_secret(word))
		return err_set(err, ERR_USAGE, "unexpected argument (not shown, because it may be a secret). Write settings as --add-config 'KEY=VALUE,KEY=VALUE'");
	else
		return err_set(err, ERR_USAGE, "'%s' is an unexpected argument%s; see kafops %s --help", word, why, opt->command);
	return true;
}

/* What the command line has not set. Maps add up. */
static bool take_env(struct options *opt, struct err *err)
{
	const char *no_color = getenv("NO_COLOR");

	route_settle(&opt->route);
	for (int i = 0; i < OPTIONS_COUNT; i++) {
		const char *v = rows[i].env != NULL ? getenv(rows[i].env) : NULL;

		if ((opt->value[i] != NULL && i != OPT_MAP_ADDRESS) || v == NULL || v[0] == '\0')
			continue;
		if (!options_set(opt, (enum option_id)i, rows[i].kind == FLAG ? NULL : v, rows[i].env, BY_VARIABLE, err))
			return false;
	}
	if (opt->value[OPT_COLOR] == NULL && no_color != NULL && no_color[0] != '\0') {
		opt->color = COLOR_NEVER;
		options_note_value(opt, OPT_COLOR, "never", "NO_COLOR", BY_VARIABLE);
	}
	return true;
}

static bool check(const struct options *opt, struct err *err)
{
	const char *command = opt->command != NULL ? opt->command : "console";

	for (int i = 0; i < OPTIONS_COUNT && str_same(command, "reassign"); i++)
		if (opt->value[i] != NULL && str_same(rows[i].commands, "plan"))
			return err_set(err, ERR_USAGE, "%s is an option of kafops plan. Save a plan with kafops plan --output-file FILE, "
				"then run it with kafops reassign --reassignment-json-file FILE", opt->set_by[i]);
	if (options_has_partitions(opt->topic_pattern))
		return err_set(err, ERR_USAGE, "--topic takes no partitions; name only the topic, and see kafops %s --help", command);
	for (int i = 0; i < OPTIONS_COUNT; i++)
		if (opt->value[i] != NULL && !options_applies(i, command))
			return err_set(err, ERR_USAGE, "%s doesn't work with %s%s", opt->set_by[i],
				opt->command != NULL ? "kafops " : "the console", opt->command != NULL ? command : "");
	if (opt->command != NULL && strcmp(opt->command, "replay") == 0 && (opt->replay_file == NULL || opt->replay_file[0] == '\0'))
		return err_set(err, ERR_USAGE, "replay needs a file: kafops replay FILE");
	if (str_same(command, "unregister") && opt->subject == NULL)
		return err_set(err, ERR_USAGE, "which broker? Write its id: kafops unregister BROKER");
	if (opt->output == OUTPUT_PLAN && !word_in("plan reassign", command))
		return err_set(err, ERR_USAGE, "--output plan works only with kafops plan and kafops reassign");
	if ((opt->output == OUTPUT_NAGIOS || opt->output == OUTPUT_PROMETHEUS) && !str_same(command, "status"))
		return err_set(err, ERR_USAGE, "--output %s works only with kafops status", opt->value[OPT_OUTPUT]);
	if (str_same(command, "wait") && opt->value[OPT_UNTIL] == NULL)
		return err_set(err, ERR_USAGE, "wait for what? Write --until healthy, --until deleted, --until moved or --until caught-up");
	if (str_same(command, "wait") && (opt->until == UNTIL_CAUGHT_UP) != (opt->group != NULL))
		return err_set(err, ERR_USAGE, opt->group ? "--group needs --until caught-up" : "which groups? Write --group PATTERN");
	if (opt->value[OPT_RUN] != NULL && opt->until != UNTIL_MOVED)
		return err_set(err, ERR_USAGE, "--run needs --until moved");
	if (opt->value[OPT_RUN] != NULL && opt->topic_pattern != NULL)
		return err_set(err, ERR_USAGE, "--run doesn't work with --topic");
	if (str_same(command, "report") && opt->since.ms > clock_wall().ms)
		return err_set(err, ERR_USAGE, "--since is in the future, so there is nothing to report");
	if (opt->max_behind > 0 && opt->group == NULL)
		return err_set(err, ERR_USAGE, "--max-behind needs --group PATTERN");
	if (str_same(command, "wait") && opt->value[OPT_ISOLATION] != NULL && opt->group == NULL)
		return err_set(err, ERR_USAGE, "--isolation-level needs --until caught-up");
	if (opt->group != NULL && opt->from == FROM_ZOOKEEPER)
		return err_set(err, ERR_USAGE, "only the brokers know groups, so --group doesn't work with --from zookeeper");
	if (opt->sample > 0 && opt->from == FROM_ZOOKEEPER)
		return err_set(err, ERR_USAGE, "only the brokers report sizes and offsets, so --sample doesn't work with --from zookeeper");
	if (str_same(command, "wait") && opt->until == UNTIL_HEALTHY && opt->topic_pattern != NULL)
		return err_set(err, ERR_USAGE, "--until healthy is about the whole cluster, so it doesn't work with --topic");
	if (str_same(command, "wait") && opt->until == UNTIL_HEALTHY && opt->from == FROM_ZOOKEEPER)
		return err_set(err, ERR_USAGE, "--until healthy connects to every broker, so it doesn't work with --from zookeeper");
	if (opt->plan.throttle != 0 && opt->plan.within != 0)
		return err_set(err, ERR_USAGE, "--within chooses the throttle, so it doesn't work with --throttle");
	const char *pacing = opt->plan.timetable ? "--timetable"
		: opt->plan.give_way             ? "--give-way"
						 : NULL;

	if (pacing && opt->no_wait)
		return err_set(err, ERR_USAGE,
			"%s acts only while kafops drives the run, so it doesn't work with "
			"--no-wait",
			pacing);
	if (pacing && opt->plan.throttle == 0 &&
		(opt->value[OPT_THROTTLE] || !(opt->value[OPT_CONTROL] || opt->value[OPT_RESUME])))
		return err_set(err, ERR_USAGE,
			"%s varies the throttle, so it needs --throttle RATE", pacing);
	return true;
}

static void defaults(struct options *opt)
{
	memset(opt, 0, sizeof(*opt));
	opt->zk_session_timeout = 10000;
	opt->delay = 1000;
	opt->timeout = 30000;
	opt->speed = 1;
	opt->at = opt->start = opt->shift = opt->expect_partitions = -1;
	policy_init(&opt->policy);
}

void options_fini(struct options *opt)
{
	while (opt->plan.n_sizes > 0)
		mem_free(&opt->dir_sizes[--opt->plan.n_sizes].path);
	mem_free(&opt->dir_sizes);
	route_fini(&opt->route);
	mem_free(&opt->map_text);
	mem_free(&opt->accept_text);
	strset_fini(&opt->cluster_names);
	config_fini(&opt->config);
	policy_fini(&opt->policy);
}

void options_choose_demo(struct options *opt)
{
	opt->command = "demo";
	opt->is_demo = true;
	opt->demo = &demo_clusters[0];
	opt->replay_file = "the demo";
	opt->has_several = false;
}

static bool take_words(int argc, const char *const *argv, struct options *out, struct err *err)
{
	bool only_words = false;

	for (int i = 1; i < argc; i++) {
		if (!only_words && strcmp(argv[i], "--") == 0) {
			only_words = true;
		} else if (!only_words && argv[i][0] == '-' && argv[i][1] != '\0') {
			if (!take_option(out, argc, argv, &i, err))
				return oddchar_explain(argv[i], err);
		} else if (!take_word(out, argv[i], only_words, err)) {
			return oddchar_explain(argv[i], err);
		}
	}
	if (!take_until(out, err))
		return false;
	if (str_same(out->command, "demo"))
		options_choose_demo(out);
	if (str_same(out->command, "status") && out->value[OPT_TIMEOUT] == NULL)
		out->timeout = 10000; /* a monitoring system expects a quick answer */
	if (out->by != NULL && typed_is(out->by, SIZE_MAX, "traffic") && out->sample == 0)
		out->sample = SAMPLE_DEFAULT_MS;
	return out->help || out->version || check(out, err);
}

bool options_parse_words(int argc, const char *const *argv, struct options *out, struct err *err)
{
	defaults(out);
	return take_words(argc, argv, out, err);
}

/* The user may only want to see the file, so dead hosts in it must not take long. */
static bool is_quick_info(const struct options *opt)
{
	return str_same(opt->command, "info") && opt->output == OUTPUT_TABLE && opt->command_config && !opt->has_zookeeper &&
	       !opt->value[OPT_BOOTSTRAP_SERVER] && !opt->value[OPT_TIMEOUT];
}

static bool take_others(struct options *opt, struct err *err)
{
	if (opt->help || opt->version)
		return true;
	if (!take_env(opt, err) || !options_take_profile(opt, err))
		return false;
	if (is_quick_info(opt))
		opt->timeout = 5000;
	if (opt->verbose && opt->log_file == NULL)
		return err_set(err, ERR_USAGE, "-v needs --log-file FILE, because kafops never logs to the terminal");
	return true;
}

/* The error may have come before these words. */
static void guess_command_and_output(struct options *opt, int argc, const char *const *argv)
{
	opt->command = command_ahead(opt, argc, argv, 0);
	for (int i = 1; i < argc; i++)
		if (typed_is(argv[i], SIZE_MAX, "--output=nagios") || (str_same(argv[i - 1], "--output") && typed_is(argv[i], SIZE_MAX, "nagios")))
			opt->output = OUTPUT_NAGIOS;
}

static bool is_change(const struct options *opt)
{
	return opt->execute || opt->dismiss || opt->dismissed_duty != NULL;
}

bool options_parse(int argc, char **words, struct options *out, struct err *err)
{
	struct pasted_line line;
	bool is_ok;

	options_correct(argc, (const char *const *)words, &line);
	is_ok = options_parse_words(line.argc, line.argv, out, err);
	if (!is_ok) {
		options_offer(line.argc, line.argv, err);
		guess_command_and_output(out, line.argc, line.argv);
	} else if (line.odd_word != NULL && is_change(out)) {
		is_ok = options_offer_corrected(&line, err);
	}
	mem_free(&line.argv);
	is_ok = is_ok && take_others(out, err);
	out->argc = argc;
	out->argv = words;
	if (!is_ok)
		options_fini(out);
	return is_ok;
}

bool options_parse_again(const struct options *parent, const bool *ignored, const char *profile, struct options *out, struct err *err)
{
	struct pasted_line line;

	options_correct(parent->argc, (const char *const *)parent->argv, &line);
	defaults(out);
	out->ignored = ignored;
	out->cluster = profile;
	options_note_value(out, OPT_CLUSTER, profile, rows[OPT_CLUSTER].name, BY_OPTION);
	bool is_ok = take_words(line.argc, line.argv, out, err) && take_others(out, err);

	mem_free(&line.argv);
	out->ignored = NULL;
	if (!is_ok)
		options_fini(out);
	return is_ok;
}

/* ---- info --------------------------------------------------------------------------------- */

static const char *default_text(const struct options *opt, enum option_id id)
{
	static const char *const texts[OPTIONS_COUNT] = {
		[OPT_ZK_SESSION_TIMEOUT] = "10s",
		[OPT_MAX_FILL] = "85",
		[OPT_DELAY] = "1s",
		[OPT_VIEW] = "overview",
		[OPT_READ_ONLY] = "yes",
	};

	if (id == OPT_CONFIG && opt->config.file != NULL)
		return opt->config.file;
	if (id == OPT_TIMEOUT)
		return is_quick_info(opt) ? "5s" : "30s";
	if (rows[id].kind == WORD)
		return rows[id].words[0];
	return texts[id] != NULL ? texts[id] : rows[id].arg == NULL ? "no" : "";
}

void options_each(const struct options *opt, void (*fn)(const char *name, const char *value, const char *set_by, void *ctx), void *ctx)
{
	static const char *const origins[] = { [BY_OPTION] = "option ", [BY_VARIABLE] = "variable ", [BY_FILE] = "" };
	SCOPED_STRBUF(by);

	for (int i = 0; i < OPTIONS_COUNT; i++) {
		const struct option_row *row = &rows[i];

		if (i == OPT_HELP || i == OPT_VERSION || row->kind == SHORT_FOR || !(options_applies(i, "console") || options_applies(i, "info")))
			continue;
		strbuf_clear(&by);
		if (opt->value[i] == NULL)
			strbuf_put(&by, "default");
		else
			strbuf_printf(&by, "%s%s", origins[opt->origin[i]], opt->set_by[i]);
		fn(row->name + strspn(row->name, "-"), opt->value[i] != NULL ? opt->value[i] : default_text(opt, (enum option_id)i), by.s, ctx);
	}
	options_each_policy(opt, fn, ctx);
}
