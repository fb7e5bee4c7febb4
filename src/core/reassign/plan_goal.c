/* SPDX-License-Identifier: Apache-2.0 */
/* The only file that reads and writes the text of goals and of their limits. */
#include "core/reassign/plan_goal.h"

#include <string.h>
#include <strings.h>

#include "base/array.h"
#include "base/ascii.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/cluster/cluster.h"
#include "core/cluster/types/id_list.h"
#include "core/pattern/pattern.h"

#define IGNORES_RACKS "disable-rack-aware"
#define OPTION " --"
#define SELECTED " --selected " /* ends a goal that can't name its selection: "3 replicas" */
#define SEPARATOR " and --"     /* between the goals of a plan that was made in several steps */
#define UNDO "undo "
#define BY_TRAFFIC " --by traffic"

enum { TOLERANCE_MAX = 1000, NAMED_TOPICS_MAX = 3 };
enum {
	TO = 1 << LIMIT_TO,
	BROKERS = 1 << LIMIT_EXCLUDE_BROKERS,
	TOLERANCE = 1 << LIMIT_TOLERANCE,
	MAX_BYTES = 1 << LIMIT_MAX_BYTES,
	TOPICS = 1 << LIMIT_EXCLUDE_TOPIC,
	BY = 1 << LIMIT_BY,
	FACTOR = 1 << LIMIT_FACTOR,
	DIRS = 1 << LIMIT_EXCLUDE_DIRS,
};

static const struct {
	const char *name;
	unsigned limits;
} kinds[GOAL_KINDS] = {
	[GOAL_DRAIN] = { "drain", TO | BROKERS | TOPICS | FACTOR | DIRS },
	[GOAL_REPLACE] = { "replace", TO | BROKERS | TOPICS | DIRS },
	[GOAL_ADD] = { "add", TO | BROKERS | TOLERANCE | MAX_BYTES | TOPICS | BY | DIRS },
	[GOAL_FACTOR] = { "replication-factor", TO | BROKERS | TOPICS | DIRS },
	[GOAL_FIX_RACKS] = { "fix-racks", TO | BROKERS | TOPICS | DIRS },
	[GOAL_SPREAD_LEADERS] = { "spread-leaders", BROKERS | TOLERANCE | TOPICS },
	[GOAL_DRAIN_DIR] = { "drain-dir", TOPICS | DIRS },
	[GOAL_BALANCE_DIRS] = { "balance-dirs", TOLERANCE | TOPICS | DIRS },
	[GOAL_KAFKA_LAYOUT] = { "broker-list", TOPICS },
	[GOAL_REBALANCE] = { "rebalance",
		TO | BROKERS | TOLERANCE | MAX_BYTES | TOPICS | BY | DIRS },
	[GOAL_TO] = { "to", BROKERS | TOPICS | DIRS },
	[GOAL_DEMOTE] = { "demote", BROKERS | TOPICS },
	[GOAL_REPLACE_LOST] = { "replace-lost", TO | BROKERS | TOPICS | DIRS },
	[GOAL_FREE] = { "free", TO | BROKERS | TOPICS | DIRS },
};

static const struct {
	const char *name, *purpose;
} limits[GOAL_LIMITS] = {
	[LIMIT_TO] = { "to", "goals that choose brokers for replicas, such as --drain" },
	[LIMIT_EXCLUDE_BROKERS] = { "exclude-brokers",
		"goals that choose brokers for replicas or leaders, such as --drain" },
	[LIMIT_TOLERANCE] = { "tolerance",
		"--rebalance, --add, --spread-leaders and --balance-dirs" },
	[LIMIT_MAX_BYTES] = { "max-bytes", "--rebalance and --add" },
	[LIMIT_EXCLUDE_TOPIC] = { "exclude-topic", "every goal" },
	[LIMIT_BY] = { "by", "--rebalance and --add" },
	[LIMIT_FACTOR] = { "replication-factor", "--drain, or a goal of its own" },
	[LIMIT_EXCLUDE_DIRS] = { "exclude-log-dirs",
		"goals that choose log dirs, such as --drain" },
};

const char *goal_name(enum goal_kind kind)
{
	return kinds[kind].name;
}

const char *goal_limit_name(enum goal_limit limit)
{
	return limits[limit].name;
}

bool goal_takes_limit(enum goal_kind kind, enum goal_limit limit)
{
	return kinds[kind].limits >> limit & 1;
}

bool goal_balances_brokers(enum goal_kind kind)
{
	return kind == GOAL_REBALANCE || kind == GOAL_ADD || kind == GOAL_SPREAD_LEADERS;
}

bool goal_drains_brokers(enum goal_kind kind)
{
	return kind == GOAL_DRAIN || kind == GOAL_REPLACE;
}

/* The goal moves replicas onto its `brokers`. */
static bool fills_brokers(enum goal_kind kind)
{
	return kind == GOAL_ADD || kind == GOAL_TO;
}

bool goal_only_reorders(enum goal_kind kind)
{
	return kind == GOAL_SPREAD_LEADERS || kind == GOAL_DEMOTE;
}

bool goal_empties_dir(const struct goal *goal)
{
	return goal->kind == GOAL_DRAIN_DIR || goal->bytes == GOAL_FREE_ALL;
}

bool goal_is_balance(enum goal_kind kind)
{
	return goal_balances_brokers(kind) || kind == GOAL_BALANCE_DIRS;
}

bool goal_balances_disks_of(const struct goal *goal, int32_t broker)
{
	if (goal->kind == GOAL_BALANCE_DIRS)
		return goal_names(goal, broker);
	return goal->kind == GOAL_REBALANCE || goal->kind == GOAL_ADD;
}

bool goal_relieves(const struct goal *goal)
{
	return goal_drains_brokers(goal->kind) || goal->kind == GOAL_DEMOTE || goal->dir;
}

bool goal_names(const struct goal *goal, int32_t broker)
{
	return ids_has(goal->brokers.v, goal->brokers.n, broker);
}

bool goal_excludes(const struct goal *goal, int32_t broker)
{
	return ids_has(goal->excluded.v, goal->excluded.n, broker);
}

bool goal_excludes_dir(const struct goal *goal, int32_t broker, const char *path)
{
	for (size_t i = 0; i < goal->n_excluded_dirs; i++)
		if (goal->excluded_dirs[i].broker == broker &&
			str_same(goal->excluded_dirs[i].path, path))
			return true;
	return false;
}

bool plan_goal_excludes_dir(const struct plan_goal *all, int32_t broker, const char *path)
{
	for (size_t i = 0; i < all->n; i++)
		if (goal_excludes_dir(&all->v[i], broker, path))
			return true;
	return false;
}

void goal_put_excluded_dirs(struct strbuf *out, const struct goal *goal)
{
	for (size_t i = 0; i < goal->n_excluded_dirs; i++)
		strbuf_printf(out, "%s%d:%s", i > 0 ? "," : "", goal->excluded_dirs[i].broker,
			goal->excluded_dirs[i].path);
}

bool goal_names_target(const struct goal *goal, int32_t broker)
{
	return (fills_brokers(goal->kind) && goal_names(goal, broker)) ||
		ids_has(goal->replacements.v, goal->replacements.n, broker) ||
		ids_has(goal->targets.v, goal->targets.n, broker);
}

/* ---- reading ---- */

/* The readers move *s past what they read, and past the blanks around it. */
static bool read_number(const char **s, int32_t *out)
{
	const char *start = oddchar_skip_blanks(*s);
	size_t length = strspn(start, "0123456789");

	*out = str_number(start, length);
	*s = oddchar_skip_blanks(start + length);
	return *out >= 0;
}

static bool read_char(const char **s, char c)
{
	if (**s != c)
		return false;
	++*s;
	return true;
}

/* A list is full when its length is a power of two. */
static void append(struct ids *list, int32_t id, struct arena *ar)
{
	size_t size = list->n * sizeof(id);

	if (list->n == 0)
		list->v = arena_alloc(ar, sizeof(id));
	else if ((list->n & (list->n - 1)) == 0)
		list->v = memcpy(arena_alloc(ar, 2 * size), list->v, size);
	list->v[list->n++] = id;
}

static bool read_broker(const char **s, struct ids *list, struct arena *ar)
{
	int32_t id;

	if (!read_number(s, &id))
		return false;
	append(list, id, ar);
	return true;
}

/* Returns what the list should be, or NULL if it is valid. */
static const char *read_list(const char *s, struct ids *brokers, struct arena *ar)
{
	struct ids typed;

	if (id_list_is_too_long(s))
		return ID_LIST_LIMIT;
	if (!id_list_parse(s, &typed))
		return "broker ids separated by commas, such as 8,9";
	for (uint32_t i = 0; i < typed.n; i++)
		append(brokers, typed.v[i], ar);
	ids_fini(&typed);
	return NULL;
}

/* Each item is OLD=NEW. */
static bool read_replacements(struct goal *goal, const char *s)
{
	do {
		if (!read_broker(&s, &goal->brokers, goal->ar) || !read_char(&s, '=') ||
			!read_broker(&s, &goal->replacements, goal->ar))
			return false;
	} while (read_char(&s, ','));
	return !*s;
}

/* Returns goal->dir, or NULL. */
static char *read_dir(struct goal *goal, const char *s)
{
	if (!read_broker(&s, &goal->brokers, goal->ar) || !read_char(&s, ':') ||
		*oddchar_skip_blanks(s) != '/')
		return NULL;
	char *dir = arena_strdup(goal->ar, oddchar_skip_blanks(s));

	str_tidy_path(dir);
	goal->dir = dir;
	return dir;
}

static bool read_size(const char *s, int64_t *out)
{
	return !strchr(s, '/') && units_parse_bytes(oddchar_skip_blanks(s), out) && *out > 0;
}

static bool read_dir_and_size(struct goal *goal, const char *s)
{
	char *dir = read_dir(goal, s), *size = dir ? strrchr(dir, '=') : NULL;

	if (!size)
		return false;
	*size++ = '\0';
	goal->bytes = GOAL_FREE_ALL;
	str_tidy_path(dir);
	return strcasecmp(oddchar_skip_blanks(size), "all") == 0 || read_size(size, &goal->bytes);
}

static bool read_tenths(const char *s, int *out)
{
	int32_t whole;

	if (!read_number(&s, &whole) || whole > TOLERANCE_MAX)
		return false;
	*out = 10 * whole;
	if (read_char(&s, '.') && *s >= '0' && *s <= '9')
		*out += *s++ - '0';
	s = oddchar_skip_blanks(s + strspn(s, "0"));
	read_char(&s, '%');
	return !*oddchar_skip_blanks(s) && *out <= TOLERANCE_MAX;
}

static bool read_factor(const char *s, int32_t *out)
{
	return read_number(&s, out) && !*s && *out >= 1 && *out <= REPLICAS_MAX;
}

static const char replica_count[] = "a number of replicas, such as 3";

/* Returns what the argument should be, or NULL if it is valid. */
static const char *read_argument(struct goal *goal, const char *s)
{
	switch (goal->kind) {
	case GOAL_FIX_RACKS:
	case GOAL_SPREAD_LEADERS:
	case GOAL_REBALANCE:
	case GOAL_REPLACE_LOST:
		return *oddchar_skip_blanks(s) ? "no value" : NULL;
	case GOAL_FACTOR:
		return read_factor(s, &goal->factor) ? NULL : replica_count;
	case GOAL_DRAIN_DIR:
		return read_dir(goal, s) ? NULL
					 : "a broker id and an absolute path, such as 3:/data/d2";
	case GOAL_FREE:
		if (!read_dir_and_size(goal, s))
			return "a broker id, an absolute path and a size above 0, such as "
			       "3:/data/d2=500GB or 3:/data/d2=all";
		return NULL;
	case GOAL_REPLACE:
		if (!read_replacements(goal, s))
			return "broker ids as OLD=NEW, such as 8=11 or 8=11,9=12";
		return NULL;
	default:
		return read_list(s, &goal->brokers, goal->ar);
	}
}

/* Kafka's log.dirs has commas too, so no path has one. */
static bool read_excluded_dirs(struct goal *goal, const char *s)
{
	goal->excluded_dirs =
		arena_alloc(goal->ar, (strlen(s) / 2 + 1) * sizeof(*goal->excluded_dirs));
	goal->n_excluded_dirs = 0;
	for (char *rest = arena_strdup(goal->ar, s); rest;) {
		struct goal one = { .ar = goal->ar };

		if (!read_dir(&one, strsep(&rest, ",")))
			return false;
		goal->excluded_dirs[goal->n_excluded_dirs++] =
			(struct goal_dir){ .broker = one.brokers.v[0], .path = one.dir };
	}
	return true;
}

/* Like read_argument. */
static const char *read_limit(struct goal *goal, enum goal_limit limit, const char *s)
{
	switch (limit) {
	case LIMIT_TO:
		return read_list(s, &goal->targets, goal->ar);
	case LIMIT_EXCLUDE_BROKERS:
		return read_list(s, &goal->excluded, goal->ar);
	case LIMIT_EXCLUDE_DIRS:
		if (!read_excluded_dirs(goal, s))
			return "broker ids with absolute paths, such as 3:/data/d2,4:/data/d1";
		return NULL;
	case LIMIT_TOLERANCE:
		if (!read_tenths(s, &goal->tolerance))
			return "a percentage from 0 to 100, such as 10 or 2.5";
		return NULL;
	case LIMIT_MAX_BYTES:
		return read_size(s, &goal->max_bytes) ? NULL : "a size above 0, such as 500GB";
	case LIMIT_FACTOR:
		return read_factor(s, &goal->most_replicas) ? NULL : replica_count;
	case LIMIT_BY:
		goal->by_traffic = typed_is(s, SIZE_MAX, "traffic");
		return goal->by_traffic || typed_is(s, SIZE_MAX, "size") ? NULL : "size or traffic";
	default:
		goal->excluded_topics = arena_strdup(goal->ar, s);
		return NULL;
	}
}

static bool is_as_expected(const char *expected, const char *arg, struct err *err)
{
	if (!expected)
		return true;
	err_set(err, ERR_USAGE, "expected %s, but got '%s'", expected, arg);
	return oddchar_explain(arg, err);
}

static bool has_no_repeat(const struct ids *list, struct err *err)
{
	for (uint32_t i = 0; i < list->n; i++)
		if (ids_has(list->v, i, list->v[i]))
			return err_set(err, ERR_USAGE, "broker %d is listed twice", list->v[i]);
	return true;
}

/* `roles` ends the sentence "broker 8 can't be both". */
static bool are_apart(const struct ids *a, const struct ids *b, const char *roles, struct err *err)
{
	for (uint32_t i = 0; i < a->n; i++)
		if (ids_has(b->v, b->n, a->v[i]))
			return err_set(
				err, ERR_USAGE, "broker %d can't be both %s", a->v[i], roles);
	return true;
}

static bool is_consistent(const struct goal *goal, struct err *err)
{
	const struct ids none = { 0 }, *named = &goal->brokers;
	bool drains = goal_drains_brokers(goal->kind), fills = fills_brokers(goal->kind);
	const char *excluded = "a target and excluded";

	return has_no_repeat(named, err) && has_no_repeat(&goal->targets, err) &&
		has_no_repeat(&goal->excluded, err) &&
		are_apart(named, &goal->replacements, "replaced and a replacement", err) &&
		are_apart(drains ? named : &none, &goal->targets, "drained and a target", err) &&
		are_apart(fills ? named : &goal->replacements, &goal->excluded, excluded, err) &&
		are_apart(&goal->targets, &goal->excluded, excluded, err);
}

bool goal_set_limit(struct goal *goal, enum goal_limit limit, const char *arg, struct err *err)
{
	if (!goal_takes_limit(goal->kind, limit))
		return err_set(err, ERR_USAGE, "--%s doesn't work with --%s. It is for %s",
			limits[limit].name, goal_name(goal->kind), limits[limit].purpose);
	bool is_ok =
		is_as_expected(read_limit(goal, limit, arg), arg, err) && is_consistent(goal, err);

	goal->has_limit[limit] = true;
	if (is_ok && limit == LIMIT_EXCLUDE_TOPIC) {
		struct pattern *pattern = pattern_new(arg, err);

		is_ok = pattern != NULL;
		pattern_free(&pattern);
	}
	return is_ok || err_wrap(err, "--%s", limits[limit].name);
}

/* Ends `s` before the first `mark`. Returns what follows that mark, or NULL. */
static char *cut_at(char *s, const char *mark)
{
	char *at = strstr(s, mark);

	if (!at)
		return NULL;
	*at = '\0';
	return at + strlen(mark);
}

/* Returns what follows the word, or NULL if `s` doesn't start with it. */
static const char *after_word(const char *s, const char *word)
{
	size_t n = strlen(word);

	return str_starts(s, word) && (!s[n] || s[n] == ' ' || s[n] == '=') ? s + n + !!s[n] : NULL;
}

static bool parse_option(struct goal *goal, const char *option, bool is_stored, struct err *err)
{
	for (enum goal_limit limit = 0; limit < GOAL_LIMITS; limit++)
		if (after_word(option, limits[limit].name))
			return goal_set_limit(
				goal, limit, after_word(option, limits[limit].name), err);
	if (is_stored && after_word(option, IGNORES_RACKS)) {
		goal->ignores_racks = true;
		return true;
	}
	goal->had_selection = after_word(option, "topic") || after_word(option, "selected");
	goal->had_replicas = after_word(option, "selected") && !str_ends(option, "topics");
	return (is_stored && goal->had_selection) ||
		err_set(err, ERR_USAGE,
			"--%s is no limit of a goal. Use --to, --exclude-brokers, "
			"--exclude-topic, --tolerance or --max-bytes",
			STR_QUOTE(option, 40));
}

static bool parse(struct goal *goal, enum goal_kind kind, const char *arg, bool is_stored,
	struct arena *ar, struct err *err)
{
	char *text = arena_printf(ar, " %s", arg ? arg : ""), *next = cut_at(text, OPTION);
	const char *value = text + !!*text;

	*goal = (struct goal){ kind, ar, .tolerance = GOAL_TOLERANCE, .start = -1, .shift = -1 };
	bool is_ok =
		is_as_expected(read_argument(goal, value), value, err) && is_consistent(goal, err);

	while (is_ok && next) {
		const char *option = next;

		next = cut_at(next, OPTION);
		is_ok = parse_option(goal, option, is_stored, err);
	}
	return is_ok;
}

bool goal_parse(
	struct goal *goal, enum goal_kind kind, const char *arg, struct arena *ar, struct err *err)
{
	return parse(goal, kind, arg, false, ar, err);
}

static bool parse_stored(struct goal *goal, const char *text, struct arena *ar)
{
	for (enum goal_kind kind = 0; kind < GOAL_KINDS; kind++)
		if (after_word(text, goal_name(kind)))
			return parse(goal, kind, after_word(text, goal_name(kind)), true, ar, NULL);
	return false;
}

static void add_all(struct ids *to, const struct ids *from, struct arena *ar)
{
	for (uint32_t i = 0; i < from->n; i++)
		if (!ids_has(to->v, to->n, from->v[i]))
			append(to, from->v[i], ar);
}

static void sum_up(struct plan_goal *all, const struct goal *goal)
{
	enum goal_kind kind = goal->kind;
	bool drains = goal_drains_brokers(kind);

	all->chooses_brokers |= drains || kind == GOAL_FACTOR || kind == GOAL_FIX_RACKS ||
		kind == GOAL_REPLACE_LOST || kind == GOAL_FREE;
	all->sets_leaders |= goal_balances_brokers(kind) || kind == GOAL_DEMOTE;
	add_all(&all->targets, &goal->replacements, goal->ar);
	add_all(&all->targets, &goal->targets, goal->ar);
	if (fills_brokers(kind))
		add_all(&all->targets, &goal->brokers, goal->ar);
	if (drains && !goal->had_replicas)
		add_all(&all->drained, &goal->brokers, goal->ar);
	if (kind == GOAL_DEMOTE)
		add_all(&all->demoted, &goal->brokers, goal->ar);
	if (goal_empties_dir(goal) && !goal->had_selection && !all->emptier)
		all->emptier = goal;
}

/* Stops at the first goal that it can't read. */
static void read_goals(struct plan_goal *all, struct arena *ar)
{
	struct goal *v = NULL, goal;
	size_t cap = 0;

	for (char *text = arena_strdup(ar, all->text), *next; text; text = next) {
		next = cut_at(text, SEPARATOR);
		if (!parse_stored(&goal, text, ar))
			break;
		*array_push(v, all->n, cap) = goal;
	}
	if (v)
		all->v = memcpy(arena_alloc(ar, all->n * sizeof(*v)), v, all->n * sizeof(*v));
	mem_free(&v);
}

static const char *text_after(const char *text, const char *mark)
{
	const char *at = strstr(text, mark);

	return at ? at + strlen(mark) : NULL;
}

struct plan_goal plan_goal_read(const char *text, struct arena *ar)
{
	struct plan_goal all = { 0 };

	if (!text)
		return all;
	const char *option = strstr(text, OPTION);

	if (option && str_starts(option, BY_TRAFFIC)) /* a part of the title */
		option = strstr(option + 1, OPTION);
	all.text = arena_strdup(ar, text);
	all.title = option ? arena_strndup(ar, text, (size_t)(option - text)) : all.text;
	all.later = text_after(all.text, SEPARATOR);
	all.selection = text_after(all.text, SELECTED);
	all.has_options = option && !str_starts(option, SELECTED);
	all.is_undo = str_starts(text, UNDO);
	all.sets_leaders = str_starts(text, UNDO "demote ");
	read_goals(&all, ar);
	all.only = all.later ? NULL : all.v;
	for (size_t i = 0; i < all.n; i++)
		sum_up(&all, &all.v[i]);
	return all;
}

const char *plan_goal_first_text(const struct plan_goal *all, struct arena *ar)
{
	char *text = arena_strdup(ar, all->text);

	cut_at(text, SEPARATOR);
	return text;
}

/* ---- writing ---- */

/* Exact, in the unit that gives the smallest whole number. */
static void put_size(struct strbuf *out, int64_t bytes)
{
	static const char *const units[][2] = { { "B", "B" }, { "kB", "KiB" }, { "MB", "MiB" },
		{ "GB", "GiB" }, { "TB", "TiB" } };
	int64_t least = INT64_MAX;
	const char *unit = NULL;

	for (int is_binary = 0; is_binary < 2; is_binary++) {
		int64_t n = bytes, base = is_binary ? 1024 : 1000;
		size_t power = 0;

		for (; n % base == 0 && power + 1 < sizeof(units) / sizeof(*units); power++)
			n /= base;
		if (!unit || n < least) {
			least = n;
			unit = units[power][is_binary];
		}
	}
	strbuf_put_number(out, least);
	strbuf_put(out, unit);
}

/* Each word begins with a blank. */
static void put_argument(struct strbuf *out, const struct goal *goal, struct arena *ar)
{
	for (uint32_t i = 0; i < goal->brokers.n; i++) {
		strbuf_printf(out, "%c%d", i ? ',' : ' ', goal->brokers.v[i]);
		if (i < goal->replacements.n)
			strbuf_printf(out, "=%d", goal->replacements.v[i]);
	}
	if (goal->dir)
		strbuf_printf(out, ":%s", goal->dir);
	if (goal->bytes)
		strbuf_put(out, goal->bytes == GOAL_FREE_ALL ? "=all" : "=");
	if (goal->bytes > 0)
		put_size(out, goal->bytes);
	if (goal->factor)
		strbuf_printf(out, " %d", goal->factor);
	if (goal->by_traffic)
		strbuf_put(out, BY_TRAFFIC);
	if (goal->ignores_racks)
		strbuf_put(out, OPTION IGNORES_RACKS);
	if (goal->most_replicas)
		strbuf_printf(out, " --replication-factor %d", goal->most_replicas);
	if (goal->targets.n > 0)
		strbuf_printf(out, " --to %s", ids_text(goal->targets.v, goal->targets.n, ar));
	if (goal->excluded.n > 0)
		strbuf_printf(out, " --exclude-brokers %s",
			ids_text(goal->excluded.v, goal->excluded.n, ar));
	if (goal->n_excluded_dirs > 0)
		strbuf_put(out, " --exclude-log-dirs ");
	goal_put_excluded_dirs(out, goal);
	if (kinds[goal->kind].limits & TOLERANCE && goal->tolerance != GOAL_TOLERANCE)
		strbuf_printf(out, " --tolerance %g", goal->tolerance / 10.0);
	if (goal->max_bytes > 0) {
		strbuf_put(out, " --max-bytes ");
		put_size(out, goal->max_bytes);
	}
	if (goal->excluded_topics)
		strbuf_printf(out, " --exclude-topic %s", goal->excluded_topics);
}

/* For these goals, the check or the run's result depends on whether topics were selected. */
static bool names_topics(enum goal_kind kind)
{
	return goal_balances_brokers(kind) || kind == GOAL_TO || kind == GOAL_DEMOTE ||
		kind == GOAL_REPLACE_LOST || kind == GOAL_FREE;
}

static void put_selection(struct strbuf *out, const struct goal *goal, struct arena *ar)
{
	const struct strset *topics = goal->topics;

	if (goal->n_replicas > 0)
		strbuf_printf(out, SELECTED "%s",
			str_counted(ar, goal->n_replicas,
				goal->replicas->broker == BROKER_NONE ? "partition" : "replica"));
	else if (!topics || !names_topics(goal->kind))
		return;
	else if (topics->n > NAMED_TOPICS_MAX)
		strbuf_printf(out, SELECTED "%s", str_counted(ar, topics->n, "topic"));
	else
		for (size_t i = 0; i < topics->n; i++)
			strbuf_printf(out, "%s%s", i ? "," : " --topic ", topics->v[i]);
}

struct plan_goal plan_goal_add(
	const struct plan_goal *earlier, const struct goal *goal, struct arena *ar)
{
	SCOPED_STRBUF(text);

	if (earlier->text)
		strbuf_printf(&text, "%s" SEPARATOR, earlier->text);
	strbuf_put(&text, goal_name(goal->kind));
	put_argument(&text, goal, ar);
	put_selection(&text, goal, ar);
	return plan_goal_read(strbuf_to_arena(&text, ar), ar);
}

struct plan_goal plan_goal_undo(const struct plan_goal *done, struct arena *ar)
{
	return plan_goal_read(arena_printf(ar, UNDO "%s", done->text ? done->text : "plan"), ar);
}

/* Skips all but the last two folders of a log dir, and words that tell no plans apart. */
static const char *skip_filler(const char *text)
{
	if (str_starts(text, SELECTED))
		return text + strlen(SELECTED) - 1;
	if (str_starts(text, "=all"))
		return skip_filler(text + strlen("=all"));
	if (!str_starts(text, ":/"))
		return text;
	const char *end = text + strcspn(text, "= ");

	for (int n_slashes = 0; end > text && n_slashes < 2;)
		n_slashes += *--end == '/';
	return end;
}

void goal_put_short_name(struct strbuf *out, const char *text, size_t max)
{
	size_t start = out->len;
	bool needs_dash = false;

	for (; text && *(text = skip_filler(text)); text++) {
		if (!ascii_is_letter(*text) && !ascii_is_digit(*text)) {
			needs_dash = out->len > start;
			continue;
		}
		if (out->len - start + needs_dash >= max)
			break;
		strbuf_put(out, needs_dash ? "-" : "");
		strbuf_putc(out, *text);
		needs_dash = false;
	}
	strbuf_put(out, out->len == start ? "plan" : "");
}
