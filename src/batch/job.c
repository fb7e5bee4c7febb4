/* SPDX-License-Identifier: Apache-2.0 */
#include "batch/job.h"

#include <stdarg.h>
#include <string.h>

#include "base/array.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/strset.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "batch/reported.h"
#include "core/cluster/health.h"
#include "core/groups/groups.h"
#include "core/pattern/pattern.h"
#include "core/select/preview.h"
#include "core/throttles/throttle.h"
#include "view/text/topic_facts.h"

/* ---- what was asked for --------------------------------------------------------- */

static bool check_delete(const struct options *opt, struct err *err)
{
	if (!opt->topic_pattern)
		return err_set(err, ERR_USAGE, "which topics? Write --topic PATTERN, or --group NAME for a consumer group");
	if (opt->execute && !opt->expect_count)
		return err_set(err, ERR_USAGE, "--execute needs --expect-count N, the number of topics to delete. To see the number, run delete without --execute, which only shows what would be deleted");
	if (opt->wait && !opt->execute)
		return err_set(err, ERR_USAGE, "--wait needs --execute");
	return true;
}

/* Patterns take only ASCII. Any other text is an exact name, which batch_next_group compares by itself. */
static struct pattern *group_pattern(const char *text, struct err *err)
{
	const char *at = text;

	while (*at != '\0' && (unsigned char)*at < 0x80)
		at++;
	if (*at == '\0' || strchr(text, '*') == NULL)
		return pattern_new(*at == '\0' ? text : "(?!)", err);
	err_set(err, ERR_USAGE, "a pattern takes only ASCII. Write .* in place of other letters, or write the exact name");
	return NULL;
}

bool batch_job_init(struct batch_job *job, const struct options *opt, const struct cluster *cl, struct err *err)
{
	memset(job, 0, sizeof(*job));
	job->opt = opt;
	job->cl = cl;
	/* Kafka's tool takes one of these at a time, and so do we: together they could mean "or" as well as "and". */
	if (opt->under_replicated + opt->unavailable + opt->under_min_isr + opt->at_min_isr + opt->with_overrides > 1)
		return err_set(err, ERR_USAGE, "use only one of --under-replicated-partitions, --unavailable-partitions, --under-min-isr-partitions, --at-min-isr-partitions and --topics-with-overrides");
	if (str_same(opt->command, "delete") && !opt->group && !check_delete(opt, err))
		return false;
	if (opt->expect_count && typed_number(opt->expect_count, SIZE_MAX) < 0)
		return err_set(err, ERR_USAGE, "--expect-count %s is not a number", STR_QUOTE(opt->expect_count, 40));
	if (str_same(opt->command, "throttles") && opt->execute && !opt->clear_leftover)
		return err_set(err, ERR_USAGE, "throttles --execute needs --clear-leftover");
	if (str_same(opt->command, "events") && opt->watch_for > 0 && !opt->watch)
		return err_set(err, ERR_USAGE, "--for needs --watch. To list the events of the last TIME, use --since TIME");
	if (opt->dismiss && (!opt->topic_pattern || opt->watch))
		return err_set(err, ERR_USAGE, "--dismiss needs --topic PATTERN, and doesn't work with --watch. Write --topic '.*' for all");
	if (opt->clear_leftover && opt->from == FROM_ZOOKEEPER)
		return err_set(err, ERR_USAGE, "--clear-leftover needs the brokers, so it doesn't work with --from zookeeper");
	if (str_same(opt->command, "dirs") && opt->topic_pattern && !opt->with_replicas)
		return err_set(err, ERR_USAGE, "dirs --topic needs --replicas");
	if (opt->topic_pattern && !(job->pattern = pattern_new(opt->topic_pattern, err)))
		return err_wrap(err, "--topic");
	if (opt->group && !options_names_one_group(opt) && !(job->groups = group_pattern(opt->group, err))) {
		pattern_free(&job->pattern);
		return err_wrap(err, "--group");
	}
	if (opt->exclude_topic && str_same(opt->command, "delete") && !(job->excluded = pattern_new(opt->exclude_topic, err))) {
		pattern_free(&job->pattern);
		return err_wrap(err, "--exclude-topic");
	}
	job->ar = arena_new(0);
	job->items = json_array();
	job->warnings = json_array();
	job->notes = json_array();
	return true;
}

void batch_job_fini(struct batch_job *job)
{
	if (job->command && job->command->release)
		job->command->release(job);
	pattern_free(&job->pattern);
	pattern_free(&job->excluded);
	pattern_free(&job->groups);
	arena_free(&job->ar);
	mem_free(&job->closing);
	json_decref(job->items);
	json_decref(job->controllers);
	json_decref(job->warnings);
	json_decref(job->notes);
	memset(job, 0, sizeof(*job));
}

bool batch_wants_text(struct batch_job *job, const char *name)
{
	bool is_excluded = job->opt->exclude_internal && topic_is_internal(name);
	enum pattern_match found;
	struct err err = { 0 };

	if (job->has_given_up)
		return false;
	if (!job->pattern)
		return !is_excluded;
	found = pattern_test(job->pattern, name, &err);
	if (found == PATTERN_GAVE_UP) {
		job->has_given_up = job->is_undecided = true;
		batch_warn(job, "No topic is selected: %s. Write --topic without a repeat inside a repeat, such as (a+)+.", err.text);
	}
	if (job->excluded && pattern_test(job->excluded, name, NULL) != PATTERN_NO) /* in doubt, the topic stays */
		return false;
	job->has_match |= found == PATTERN_YES;
	return found == PATTERN_YES && !is_excluded;
}

bool batch_wants_name(struct batch_job *job, const struct topic *tp)
{
	return batch_wants_text(job, tp->name);
}

void batch_match_topics(struct batch_job *job)
{
	for (size_t i = 0; job->pattern && i < job->cl->n_topics; i++)
		batch_wants_name(job, job->cl->topics[i]);
}

static bool is_topic(const char *name, const void *cl)
{
	return cluster_topic_find(cl, name) != NULL;
}

bool batch_job_decide(struct batch_job *job)
{
	bool had_match = job->has_match;

	if (job->pattern && job->command->takes_exact_names)
		pattern_pin_names(job->pattern, is_topic, job->cl);
	batch_match_topics(job);
	job->has_match = had_match; /* the command says which names count */
	return !job->has_given_up;
}

bool batch_job_found_no_topic(const struct batch_job *job, struct err *err)
{
	if (!job->pattern || job->has_match || job->is_undecided)
		return false;
	err_set(err, ERR_NOT_FOUND, "no topic matches %s", STR_QUOTE(job->opt->topic_pattern, 200));
	return true;
}

/* 0 as well when the pattern can't be used or gives up. */
static size_t count_matches(const struct cluster *cl, const char *typed)
{
	struct pattern *pn = pattern_new(typed, NULL);
	size_t n = 0;

	for (size_t i = 0; pn && i < cl->n_topics; i++) {
		enum pattern_match found = pattern_test(pn, cl->topics[i]->name, NULL);

		if (found == PATTERN_GAVE_UP) {
			n = 0;
			break;
		}
		n += found == PATTERN_YES;
	}
	pattern_free(&pn);
	return n;
}

/* The next entry of a list such as "a|b", or NULL. Inside brackets, the text before a bar is no pattern. */
static struct pattern *next_entry(const char **rest)
{
	const char *begin = *rest += strspn(*rest, "|");
	struct pattern *entry = NULL;

	while (!entry && **rest != '\0') {
		char *text;

		*rest += 1 + strcspn(*rest + 1, "|");
		text = mem_strndup(begin, (size_t)(*rest - begin));
		entry = pattern_new(text, NULL);
		mem_free(&text);
	}
	return entry;
}

/* Quotes and flags reach beyond a bar, so such a pattern is no list. */
static const char *as_list(const struct pattern *pattern)
{
	const char *list = pattern ? pattern_prepared(pattern) : "";

	return strstr(list, "\\Q") || strstr(list, "(?") ? "" : list;
}

static const char *list_of(const struct batch_job *job)
{
	return as_list(job->has_match ? job->pattern : NULL);
}

void batch_warn_unmatched(struct batch_job *job)
{
	const char *rest = list_of(job);

	for (struct pattern *entry; (entry = next_entry(&rest)) != NULL; pattern_free(&entry))
		if (count_matches(job->cl, pattern_prepared(entry)) == 0)
			batch_warn(job, "no topic matches %s", pattern_prepared(entry));
}

void batch_warn_unmatched_groups(struct batch_job *job)
{
	const struct traffic *tr = job->cl->traffic;
	const char *rest = traffic_group(tr, job->opt->group) ? "" : as_list(job->groups);

	for (struct pattern *entry; (entry = next_entry(&rest)) != NULL; pattern_free(&entry)) {
		bool has_match = false;

		for (size_t i = 0; i < tr->n_groups && !has_match; i++)
			has_match = pattern_matches(entry, tr->groups[i]->name);
		if (!has_match)
			batch_warn(job, "no group matches %s", pattern_prepared(entry));
	}
}

void batch_warn_unused_accept(struct batch_job *job, const char *const *topics, size_t n, const char *noun)
{
	if (!job->opt->plan.accept)
		return;
	struct pattern *accepted = pattern_new(job->opt->plan.accept, NULL);
	const char *rest = as_list(accepted);
	struct strset sorted = { 0 };

	strset_fill(&sorted, topics, n);
	for (struct pattern *entry; (entry = next_entry(&rest)) != NULL; pattern_free(&entry)) {
		SCOPED_STRBUF(text);

		/* listener:NAME and unchecked:NAME are no topics. */
		if (strchr(pattern_prepared(entry), ':'))
			continue;
		if (pattern_find_unmatched(entry, (const char *const *)sorted.v, sorted.n, &text))
			batch_warn(job, "warning: --accept %s matches no topic of this %s. Check its spelling.",
				   STR_QUOTE(text.s, 80), noun);
	}
	strset_fini(&sorted);
	pattern_free(&accepted);
}

const char *batch_unmatched(struct batch_job *job, const char *const *names, size_t n)
{
	const char *rest = list_of(job), *found = NULL;

	for (struct pattern *entry; (entry = next_entry(&rest)) != NULL; pattern_free(&entry)) {
		bool has_match = false;

		for (size_t i = 0; i < n && !has_match; i++)
			has_match = pattern_matches(entry, names[i]);
		if (!has_match && count_matches(job->cl, pattern_prepared(entry)) == 0)
			found = arena_printf(job->ar, "%s%s%s", found ? found : "", found ? "," : "", pattern_prepared(entry));
	}
	return found;
}

void batch_hint_star(struct batch_job *job)
{
	SCOPED_STRBUF(meant);
	SCOPED_STRBUF(text);
	size_t n;

	if (!job->pattern || !job->cl)
		return;
	n = pattern_star_meant(pattern_prepared(job->pattern), &meant) ? count_matches(job->cl, meant.s) : 0;
	if (n > count_matches(job->cl, job->opt->topic_pattern)) {
		strbuf_put(&text, "In a pattern, * repeats the character before it. For any text write .* as in --topic ");
		strbuf_put_shell(&text, meant.s);
		strbuf_printf(&text, ", which matches %zu topic%s.", n, n == 1 ? "" : "s");
		batch_warn(job, "%s", text.s);
	}
}

void batch_hint_part(struct batch_job *job)
{
	SCOPED_STRBUF(meant);
	SCOPED_STRBUF(text);
	bool at_start;
	size_t n;

	n = preview_part_meant(job->cl, pattern_prepared(job->pattern), &at_start, &meant);
	if (n > 0) {
		strbuf_printf(&text, "The whole name must match. %zu topic%s %s: --topic ", n,
			      at_start ? n == 1 ? " starts with" : "s start with" : n == 1 ? " contains" : "s contain", job->opt->topic_pattern);
		strbuf_put_shell(&text, meant.s);
		batch_note(job, "%s", text.s);
	}
}

static enum verdict wants_overrides(const struct topic *tp)
{
	if (!fact_is_known(&tp->config_fact))
		return VERDICT_UNDECIDED;
	return tp->config.n > 0 ? VERDICT_YES : VERDICT_NO;
}

/* The verdict that the report filter asks for, 0 when there is none. */
static unsigned wanted_flag(const struct options *opt)
{
	return opt->under_replicated ? PT_UNDER : opt->unavailable ? PT_OFFLINE :
	       opt->under_min_isr ? PT_UNDER_MIN : opt->at_min_isr ? PT_AT_MIN : 0;
}

enum verdict batch_wants_partition(const struct batch_job *job, const struct topic *tp, const struct partition *pt)
{
	const struct options *opt = job->opt;
	unsigned flag = wanted_flag(opt);

	if (flag)
		return health_tool_verdict(pt, flag);
	return opt->with_overrides ? wants_overrides(tp) : VERDICT_YES;
}

enum verdict batch_wants_topic(const struct batch_job *job, const struct topic *tp)
{
	enum verdict worst = VERDICT_NO;

	if (job->opt->with_overrides)
		return wants_overrides(tp);
	if (!wanted_flag(job->opt))
		return VERDICT_YES;
	if (!topic_is_read(tp))
		return VERDICT_UNDECIDED;
	for (size_t i = 0; i < tp->n_parts && worst != VERDICT_YES; i++) {
		enum verdict ve = batch_wants_partition(job, tp, &tp->parts[i]);

		worst = ve == VERDICT_NO ? worst : ve;
	}
	return worst;
}

/* ---- warnings -------------------------------------------------------------------- */

__attribute__((format(printf, 2, 0)))
static void push_printable(json_t *texts, const char *fmt, va_list ap)
{
	SCOPED_STRBUF(text);
	SCOPED_STRBUF(safe);

	strbuf_vprintf(&text, fmt, ap);
	utf8_printable(&safe, text.s, text.len, false);
	json_push(texts, json_text(safe.s));
}

void batch_warn(struct batch_job *job, const char *fmt, ...)
{
	va_list ap;

	if (job->n_warned++ >= BATCH_WARNINGS_MAX)
		return;
	va_start(ap, fmt);
	push_printable(job->warnings, fmt, ap);
	va_end(ap);
}

void batch_note(struct batch_job *job, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	push_printable(job->notes, fmt, ap);
	va_end(ap);
}

void batch_say(const char *text)
{
	SCOPED_STRBUF(safe);

	utf8_printable(&safe, text, strlen(text), false);
	fprintf(stderr, "kafops: %s\n", safe.s);
}

void batch_say_warnings(struct batch_job *job)
{
	while (job->n_printed < json_array_size(job->warnings))
		batch_say(json_string_value(json_array_get(job->warnings, job->n_printed++)));
}

const char *batch_connection(const struct batch_job *job)
{
	SCOPED_STRBUF(out);

	for (const enum option_id *id = options_of_connection; *id != OPTIONS_COUNT; id++) {
		if (job->opt->value[*id] == NULL || job->opt->origin[*id] != BY_OPTION)
			continue;
		strbuf_printf(&out, " %s ", options_name(*id));
		strbuf_put_shell(&out, job->opt->value[*id]);
	}
	return strbuf_to_arena(&out, job->ar);
}

void batch_fail(struct batch_job *job, const char *text)
{
	batch_warn(job, "%s", text);
	job->has_failed = true;
}

static void warn_left_out(struct batch_job *job, size_t partitions, size_t topics, const char *why)
{
	if (topics > 0)
		json_push(job->warnings, json_text(arena_printf(job->ar, "left out %s of %s: %s", str_counted(job->ar, partitions, "partition"),
						      str_counted(job->ar, topics, "topic"), why)));
}

static const char *why_no_min_isr(const struct batch_job *job)
{
	if (job->lacks_configs)
		return "min.insync.replicas is unknown without the topics' configs";
	if (batch_brokers_were_asked(job))
		return "min.insync.replicas is unknown. The topics don't set it, and their leaders didn't report it";
	return "min.insync.replicas is unknown. The topics don't set it, and the brokers' default isn't in ZooKeeper";
}

void batch_job_end(struct batch_job *job)
{
	if (job->has_given_up) {
		json_array_clear(job->items);
		job->stream.n_items = 0;
	}
	warn_left_out(job, job->no_brokers.partitions, job->no_brokers.topics,
		      "can't read the list of brokers, so kafops doesn't know whether their leaders are up");
	warn_left_out(job, job->no_min.partitions, job->no_min.topics, why_no_min_isr(job));
	if (job->n_warned > BATCH_WARNINGS_MAX)
		json_push(job->warnings, json_text(arena_printf(job->ar, "and %zu more warnings", job->n_warned - BATCH_WARNINGS_MAX)));
}

void batch_undecided(struct batch_job *job, const struct topic *tp, size_t n)
{
	unsigned doubts = tp->node.know == KNOW_PRESENT ? health_doubts(wanted_flag(job->opt)) : 0;

	job->is_undecided = true;
	if (((doubts & PT_MIN_UNKNOWN) && topic_count(&tp->counts, PT_MIN_UNKNOWN) > 0) ||
	    ((doubts & PT_AT_MIN_OPEN) && topic_count(&tp->counts, PT_AT_MIN_OPEN) > 0)) {
		job->no_min.topics++;
		job->no_min.partitions += n;
	} else if ((doubts & PT_ALIVE_UNKNOWN) && topic_count(&tp->counts, PT_ALIVE_UNKNOWN) > 0) {
		job->no_brokers.topics++;
		job->no_brokers.partitions += n;
	} else if (job->opt->with_overrides) {
		batch_warn(job, "%s: left out, because its overrides are unknown", tp->name);
	} else if (tp->node.know == KNOW_PRESENT) {
		batch_warn(job, "%s: left out %zu partition%s, because their state is unknown", tp->name, n, n == 1 ? "" : "s");
	} else {
		batch_warn(job, "%s: left out, because its partitions are unknown", tp->name);
	}
}

void batch_warn_fact(struct batch_job *job, const struct fact *fact, const char *what, const char *why)
{
	if (fact->know == KNOW_UNREADABLE)
		batch_warn(job, "can't read %s: %s", what, why_text(why));
}

void batch_warn_unreadable(struct batch_job *job, const struct topic *tp)
{
	if (!topic_name_is_legal(tp->name))
		batch_warn(job, "%s: illegal topic name. Kafka allows up to 249 ASCII letters, digits, '.', '_' and '-'", STR_QUOTE(tp->name, 60));
	if (tp->node.know == KNOW_UNREADABLE)
		batch_warn(job, "%s: can't read the topic's node: %s", tp->name, why_text(tp->why));
	else if (tp->node.know == KNOW_UNKNOWN)
		batch_warn(job, "%s: the topic's node was not read in time", tp->name);
	if (topic_config_is_broken(tp))
		batch_warn(job, "%s: can't read the topic's overrides: %s", tp->name, why_text(tp->config_why));
	if (topic_count(&tp->counts, PT_UNREADABLE) == 0)
		return;
	for (size_t i = 0; i < tp->n_parts; i++)
		if (tp->parts[i].flags & PT_UNREADABLE)
			batch_warn(job, "%s partition %d: can't read the partition's state: %s", tp->name, tp->parts[i].id,
				   why_text(tp->parts[i].why));
}

static void warn_unread_configs(struct batch_job *job)
{
	const struct cluster *cl = job->cl;

	if (cl->zk.config_brokers_fact.know == KNOW_UNREADABLE)
		batch_warn(job, "/config/brokers can't be read: %s", why_text(cl->zk.config_brokers_why));
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->config_fact.know == KNOW_UNREADABLE)
			batch_warn(job, behaviour_of(cl)->is_polled ? "can't read the rates of broker %d: %s" : "/config/brokers/%d can't be read: %s",
				cl->brokers[i]->id, why_text(cl->brokers[i]->config_why));
	for (size_t i = 0; i < cl->n_configs_only; i++)
		if (cl->configs_only[i].fact.know == KNOW_UNREADABLE)
			batch_warn(job, "/config/brokers/%d can't be read: %s", cl->configs_only[i].id, why_text(cl->configs_only[i].why));
	for (size_t i = 0; i < cl->n_topics; i++)
		if (topic_config_is_broken(cl->topics[i]))
			batch_warn(job, "/config/topics/%s can't be read: %s", cl->topics[i]->name, why_text(cl->topics[i]->config_why));
}

/* A typing error would turn the alarm off. */
void batch_warn_unused_sizes(struct batch_job *job)
{
	for (size_t i = 0; i < job->cl->n_dir_sizes; i++) {
		const struct dir_size *size = &job->cl->dir_sizes[i];

		if (!cluster_may_use_size(job->cl, size))
			batch_warn(job,
				"the size for %d:%s isn't used, because there is no such log dir. "
				"Correct --log-dir-size or the profile",
				size->broker, size->path ? size->path : "");
	}
}

void batch_warn_throttles(struct batch_job *job, const struct throttles *all)
{
	for (size_t i = 0; i < all->n; i++) {
		const struct throttle *to = &all->v[i];

		if (to->use == THROTTLE_UNCERTAIN)
			batch_warn(job, "%s %s, %s: unknown whether a move needs it: %s", to->scope,
				   to->name, throttle_setting_name(to->setting), to->why);
	}
	warn_unread_configs(job);
	job->is_undecided |= all->n_unread > 0 || job->cl->zk.config_topics_fact.know == KNOW_UNREADABLE;
}

/* ---- items ----------------------------------------------------------------------- */

const struct field_set *batch_fields(struct batch_job *job)
{
	const struct batch_command *command = job->command;

	if (job->fields.n == 0 && job->opt->with_replicas && command->detail_fields)
		field_set_init(&job->fields, command->detail_entity->fields, command->detail_fields);
	else if (job->fields.n == 0)
		field_set_init(&job->fields, command->entity->fields, command->fields);
	return &job->fields;
}

static struct item *completed(const struct batch_job *job, struct item *it)
{
	it->cl = job->cl;
	it->now = job->now;
	it->ar = job->ar;
	if (!item_is_batch(it))
		it->form = job->opt->output == OUTPUT_TABLE ? FORM_TABLE : FORM_DATA;
	return it;
}

void batch_load(struct batch_job *job, struct item it, struct value *values)
{
	field_set_load(batch_fields(job), completed(job, &it), values);
}

json_t *batch_item(struct batch_job *job, struct item it)
{
	json_t *item = field_set_json(batch_fields(job), completed(job, &it));

	arena_clear(job->ar);
	return item;
}

void batch_add(struct batch_job *job, struct item it)
{
	items_push(job->items, batch_item(job, it));
}

/* ---- values ---------------------------------------------------------------------- */

json_t *batch_nulls(const char *const *fields)
{
	json_t *item = json_object();

	for (; *fields; fields++)
		json_put(item, *fields, json_null());
	return item;
}

json_t *batch_time(wall_ms at)
{
	return at.ms ? json_text(UNITS_RFC3339(at)) : json_null();
}

json_t *batch_bool(bool is_known, bool value)
{
	return is_known ? json_boolean(value) : json_null();
}

json_t *batch_count(bool is_known, int64_t n)
{
	return is_known ? json_integer(n) : json_null();
}

void batch_wanted_topics(struct batch_job *job, struct strset *out)
{
	const char **names = mem_array(job->cl->n_topics + 1, sizeof(*names));
	size_t n = 0;

	for (size_t i = 0; i < job->cl->n_topics; i++)
		if (batch_wants_name(job, job->cl->topics[i]))
			names[n++] = job->cl->topics[i]->name;
	strset_fill(out, names, n);
	mem_free(&names);
}
