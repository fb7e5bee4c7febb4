/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the values of the page Goal into a goal, and a goal into values. */
#include "view/plans/goal_form.h"

#include <string.h>

#include "base/array.h"
#include "base/oddchar.h"
#include "base/typed.h"
#include "core/pattern/pattern.h"
#include "view/plans/plan_input.h"

void goal_form_init(struct goal_form *gf)
{
	*gf = (struct goal_form){ .job = goal_job_of(GOAL_REBALANCE, false),
		.dir_broker = BROKER_NONE,
		.is_outdated = true,
		.is_stale = true };
	for (enum goal_field id = TEXT_AMOUNT; id < GOAL_TEXTS_END; id++)
		strbuf_init(&gf->texts[id].typed);
	strbuf_init(&gf->result);
}

void goal_form_fini(struct goal_form *gf)
{
	for (size_t i = 0; i < GOAL_SETS; i++)
		ids_fini(&gf->sets[i]);
	for (enum goal_field id = TEXT_AMOUNT; id < GOAL_TEXTS_END; id++)
		strbuf_fini(&gf->texts[id].typed);
	strset_fini(&gf->scope.topics);
	mem_free(&gf->scope.replicas);
	strset_fini(&gf->topics);
	strbuf_fini(&gf->result);
}

void goal_form_type(struct goal_form *gf, enum goal_field id, const char *text)
{
	strbuf_clear(&gf->texts[id].typed);
	strbuf_put(&gf->texts[id].typed, text);
}

const char *goal_form_blank(enum goal_field id)
{
	static const char *const blanks[GOAL_TEXTS_END] = { [TEXT_AMOUNT] = "all",
		[TEXT_TOPICS] = "all",
		[TEXT_EXCEPT] = "none",
		[TEXT_AVOIDED_DIRS] = "none",
		[TEXT_REPLICAS] = "as they are",
		[TEXT_TOLERANCE] = "5 %",
		[TEXT_MAX_BYTES] = "no limit" };

	return blanks[id];
}

void goal_form_select(struct goal_form *gf, const struct replica_name *replicas, size_t n)
{
	struct plan_scope *scope = &gf->scope;
	const char **names = mem_array(n + 1, sizeof(*names));

	for (size_t i = 0; i < n; i++)
		names[i] = replicas[i].topic;
	strset_fill(&scope->topics, names, n);
	scope->replicas = mem_array(n + 1, sizeof(*scope->replicas));
	scope->n_replicas = n;
	for (size_t i = 0; i < n; i++) {
		scope->replicas[i] = replicas[i];
		scope->replicas[i].topic = *strset_find(&scope->topics, names[i]);
	}
	mem_free(&names);
}

bool goal_form_has_selection(const struct goal_form *gf)
{
	return gf->scope.topics.n > 0 && !gf->ignores_scope;
}

/* ---- the check boxes ---- */

static bool holds_unchecked(enum goal_field set)
{
	return set == SET_RESTING || set == SET_BARRED;
}

/* Another job's column doesn't count. */
static bool is_in(const struct goal_form *gf, enum goal_field set, int32_t broker)
{
	return goal_job_has(gf->job, set) && ids_has(gf->sets[set].v, gf->sets[set].n, broker);
}

bool goal_form_is_checked(const struct goal_form *gf, enum goal_field set, int32_t broker)
{
	return is_in(gf, set, broker) != holds_unchecked(set);
}

void goal_form_check(struct goal_form *gf, enum goal_field set, int32_t broker, bool is_checked)
{
	struct ids others = { 0 };

	for (uint32_t i = 0; i < gf->sets[set].n; i++)
		if (gf->sets[set].v[i] != broker)
			ids_push(&others, gf->sets[set].v[i]);
	if (is_checked != holds_unchecked(set))
		ids_push(&others, broker);
	ids_fini(&gf->sets[set]);
	gf->sets[set] = others;
}

/* A checked target keeps its box when it dies, so that the goal fails instead of changing. */
const char *goal_form_barrier(
	const struct goal_form *gf, enum goal_field set, const struct broker *br)
{
	bool is_target = is_in(gf, SET_TARGETS, br->id);

	if (set == SET_SOURCES)
		return NULL;
	if (is_in(gf, SET_SOURCES, br->id))
		return "The goal moves replicas or leaders off this broker.";
	if (!br->up && !is_target)
		return "The broker is down.";
	if (set != SET_BARRED)
		return NULL;
	if (is_target)
		return "A new broker always receives replicas.";
	if (is_in(gf, SET_RESTING, br->id))
		return "The broker is excluded.";
	if (goal_job_has(gf->job, BOX_DIR) && br->id == gf->dir_broker)
		return "The other log dirs of this broker always come first.";
	if (!goal_only_reorders(gf->job->kind) && br->disks && disks_offline(br->disks))
		return "The broker has an offline log dir.";
	if (disks_are_cordoned(br->disks))
		return "All log dirs of the broker are cordoned.";
	return NULL;
}

/* ---- from a goal ---- */

static void fill_set(struct goal_form *gf, enum goal_field set, struct ids brokers)
{
	for (uint32_t i = 0; i < brokers.n; i++)
		ids_add(&gf->sets[set], brokers.v[i]);
}

static void fill_size(struct goal_text *text, int64_t bytes)
{
	char size[UNITS_TEXT_MAX];

	if (bytes > 0)
		strbuf_put(&text->typed, plan_size_text(size, bytes));
}

static void fill_brokers(struct goal_form *gf, const struct goal *goal, const struct cluster *cl)
{
	bool balances = goal_job_has(gf->job, SET_RESTING);

	fill_set(gf, goal_job_has(gf->job, SET_SOURCES) ? SET_SOURCES : SET_TARGETS, goal->brokers);
	fill_set(gf, SET_TARGETS, goal->replacements);
	fill_set(gf, balances ? SET_RESTING : SET_BARRED, goal->excluded);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (goal_names_target(goal, br->id))
			continue;
		if (goal->targets.n > 0)
			goal_form_check(gf, SET_BARRED, br->id, false);
		if (balances && br->replicas == 0)
			goal_form_check(gf, SET_RESTING, br->id, false);
	}
}

void goal_form_fill(struct goal_form *gf, const struct goal *goal, const struct cluster *cl)
{
	int32_t replicas = goal->factor > 0 ? goal->factor : goal->most_replicas;

	gf->job = goal_job_of(goal->kind, goal->by_traffic);
	fill_brokers(gf, goal, cl);
	fill_size(&gf->texts[TEXT_AMOUNT], goal->bytes);
	fill_size(&gf->texts[TEXT_MAX_BYTES], goal->max_bytes);
	if (goal->dir) {
		gf->dir_broker = goal->brokers.v[0];
		str_printf(gf->dir, sizeof(gf->dir), "%s", goal->dir);
	}
	if (replicas > 0)
		strbuf_printf(&gf->texts[TEXT_REPLICAS].typed, "%d", replicas);
	if (goal->tolerance != GOAL_TOLERANCE)
		strbuf_printf(&gf->texts[TEXT_TOLERANCE].typed, "%g", goal->tolerance / 10.0);
	if (goal->excluded_topics)
		goal_form_type(gf, TEXT_EXCEPT, goal->excluded_topics);
	goal_put_excluded_dirs(&gf->texts[TEXT_AVOIDED_DIRS].typed, goal);
}

/* ---- to a goal ---- */

/* Only the first lack is shown. */
static void set_lack(struct goal_form *gf, enum goal_field id, const char *text)
{
	if (gf->lack.code)
		return;
	err_set(&gf->lack, ERR_USAGE, "%s", text);
	gf->lacking = id;
}

/* NULL if the field is empty, or not on the page. */
static const char *typed_in(const struct goal_form *gf, enum goal_field id)
{
	const char *text = oddchar_skip_blanks(gf->texts[id].typed.s);

	return *text && goal_job_has(gf->job, id) ? text : NULL;
}

/* Also NULL if the text says what an empty field means. */
static const char *text_of(const struct goal_form *gf, enum goal_field id)
{
	const char *text = typed_in(gf, id);

	return text && !typed_is(text, SIZE_MAX, goal_form_blank(id)) ? text : NULL;
}

/* A topic may be named "all" or "none". */
static const char *topics_in(
	const struct goal_form *gf, enum goal_field id, const struct cluster *cl)
{
	const char *text = typed_in(gf, id);

	return text && cluster_topic_find(cl, text) ? text : text_of(gf, id);
}

static void refuse(struct goal_form *gf, enum goal_field id, const char *advice)
{
	err_set(&gf->texts[id].error, ERR_USAGE, "%s", advice);
	oddchar_explain(gf->texts[id].typed.s, &gf->texts[id].error);
}

/* Returns the names, and counts them in the field. */
static const char **match_topics(
	struct goal_form *gf, enum goal_field id, const struct cluster *cl, struct arena *ar)
{
	struct goal_text *field = &gf->texts[id];
	SCOPED_STRBUF(item);
	const char **names = arena_alloc(ar, (cl->n_topics + 1) * sizeof(*names));
	struct pattern *pattern = pattern_new(oddchar_skip_blanks(field->typed.s), &field->error);

	for (size_t i = 0; i < cl->n_topics && !field->error.code; i++)
		if (pattern_test(pattern, cl->topics[i]->name, &field->error) == PATTERN_YES)
			names[field->n_topics++] = cl->topics[i]->name;
	if (id == TEXT_TOPICS && !field->error.code) {
		if (field->n_topics == 0)
			refuse(gf, id, "No topic matches.");
		else if (pattern_find_unmatched(pattern, names, field->n_topics, &item))
			refuse(gf, id, arena_printf(ar, "No topic matches %s.", item.s));
	}
	if (id == TEXT_EXCEPT && !field->error.code &&
		pattern_find_unmatched(pattern, names, field->n_topics, &item))
		err_set(&field->warning, ERR_USAGE, "No topic matches %s.", item.s);
	pattern_free(&pattern);
	return names;
}

static void select_all_topics(struct goal_form *gf, const struct cluster *cl, struct arena *ar)
{
	const char **names = arena_alloc(ar, (cl->n_topics + 1) * sizeof(*names));

	for (size_t i = 0; i < cl->n_topics; i++)
		names[i] = cl->topics[i]->name;
	strset_fill(&gf->topics, names, cl->n_topics);
	gf->texts[TEXT_TOPICS].n_topics = cl->n_topics;
}

static void read_topics(struct goal_form *gf, const struct cluster *cl, struct goal *goal)
{
	struct goal_text *field = &gf->texts[TEXT_TOPICS];
	const char *typed = topics_in(gf, TEXT_TOPICS, cl);

	strset_fini(&gf->topics);
	if (goal_form_has_selection(gf)) {
		strset_fill(
			&gf->topics, (const char *const *)gf->scope.topics.v, gf->scope.topics.n);
		goal->replicas = gf->scope.replicas;
		goal->n_replicas = gf->scope.n_replicas;
	} else if (typed && cluster_topic_find(cl, typed)) { /* "a.b" must not match "a_b" */
		strset_fill(&gf->topics, &typed, 1);
		field->n_topics = 1;
	} else if (typed) {
		const char **names = match_topics(gf, TEXT_TOPICS, cl, goal->ar);

		strset_fill(&gf->topics, names, field->n_topics);
	} else if (goal->kind == GOAL_TO && typed_in(gf, TEXT_TOPICS)) {
		select_all_topics(gf, cl, goal->ar);
	} else if (goal->kind == GOAL_TO) {
		set_lack(gf, TEXT_TOPICS,
			"The field Topics needs the topics to move. Press Enter to go there.");
	} else {
		field->n_topics = cl->n_topics;
	}
	if (gf->topics.n > 0)
		goal->topics = &gf->topics;
	goal->excluded_topics = topics_in(gf, TEXT_EXCEPT, cl);
	if (goal->excluded_topics)
		match_topics(gf, TEXT_EXCEPT, cl, goal->ar);
}

/* Returns 0 for no limit. A bare number would be bytes, which the operator can't have meant. */
static int64_t read_size(struct goal_form *gf, enum goal_field id)
{
	const char *text = text_of(gf, id);
	int64_t bytes = 0;

	if (!text || typed_is(text, SIZE_MAX, "all"))
		return 0;
	bool has_unit = text[strspn(text, "0123456789. ")] != '\0' && !strchr(text, '/');

	if (!has_unit || !units_parse_bytes(text, &bytes) || bytes <= 0)
		refuse(gf, id, "Type a size with a unit: 500GiB");
	return bytes;
}

static void read_numbers(struct goal_form *gf, struct goal *goal)
{
	const char *tolerance = text_of(gf, TEXT_TOLERANCE), *replicas = text_of(gf, TEXT_REPLICAS);
	int32_t n = replicas ? typed_number(replicas, SIZE_MAX) : 0;

	if (tolerance && !goal_set_limit(goal, LIMIT_TOLERANCE, tolerance, NULL))
		refuse(gf, TEXT_TOLERANCE, "Type a percentage from 0 to 100.");
	if (replicas && (n < 1 || n > REPLICAS_MAX))
		refuse(gf, TEXT_REPLICAS, "Type a number, such as 3.");
	if (goal->kind != GOAL_FACTOR)
		goal->most_replicas = n;
	else if (replicas)
		goal->factor = n;
	else
		set_lack(gf, TEXT_REPLICAS, "Type the number of replicas.");
	goal->max_bytes = read_size(gf, TEXT_MAX_BYTES);
	goal->bytes = read_size(gf, TEXT_AMOUNT);
	if (goal->kind == GOAL_FREE && goal->bytes == 0)
		goal->bytes = GOAL_FREE_ALL;
}

static void read_avoided_dirs(struct goal_form *gf, const struct cluster *cl, struct goal *goal)
{
	const char *typed = text_of(gf, TEXT_AVOIDED_DIRS);

	if (typed)
		plan_input_avoided_dirs(goal, cl, typed, &gf->texts[TEXT_AVOIDED_DIRS].error);
}

static struct ids room_for_brokers(const struct cluster *cl, struct arena *ar)
{
	return (struct ids){ .v = arena_alloc(ar, (cl->n_brokers + 1) * sizeof(int32_t)) };
}

/* The members of a set that have a box on the page, in the order in which they were checked. */
static struct ids members_of(
	const struct goal_form *gf, enum goal_field set, const struct cluster *cl, struct arena *ar)
{
	struct ids members = room_for_brokers(cl, ar);

	for (uint32_t i = 0; goal_job_has(gf->job, set) && i < gf->sets[set].n; i++) {
		const struct broker *br = cluster_broker_find(cl, gf->sets[set].v[i]);

		if (br && !goal_form_barrier(gf, set, br))
			members.v[members.n++] = br->id;
	}
	if (gf->job->kind != GOAL_REPLACE)
		ids_sort(&members);
	return members;
}

static void read_subjects(struct goal_form *gf, const struct cluster *cl, struct goal *goal)
{
	for (size_t i = 0; gf->job->columns[i] && gf->job->columns[i]->lack; i++) {
		const struct goal_column *column = gf->job->columns[i];
		struct ids *list = i == 0 ? &goal->brokers : &goal->replacements;

		*list = members_of(gf, column->set, cl, goal->ar);
		if (list->n == 0)
			set_lack(gf, column->set, column->lack);
	}
	if (goal->kind == GOAL_REPLACE && goal->brokers.n != goal->replacements.n)
		set_lack(gf, SET_TARGETS, "Check one new broker for each old broker.");
	if (!goal_job_has(gf->job, BOX_DIR))
		return;
	if (gf->dir_broker == BROKER_NONE && cl->n_brokers > 0)
		gf->dir_broker = cl->brokers[0]->id;
	goal->brokers = (struct ids){ .v = &gf->dir_broker, .n = 1 };
	goal->dir = gf->dir;
	if (!gf->dir[0])
		set_lack(gf, BOX_DIR, "Check a log dir.");
}

/* A balance keeps an excluded broker out of the mean. Other goals get the shorter list. */
static void read_receivers(struct goal_form *gf, const struct cluster *cl, struct goal *goal)
{
	struct ids barred = members_of(gf, SET_BARRED, cl, goal->ar);
	struct ids allowed = room_for_brokers(cl, goal->ar), empty = room_for_brokers(cl, goal->ar);
	bool balances = goal_job_has(gf->job, SET_RESTING);

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (goal_form_barrier(gf, SET_BARRED, br) || is_in(gf, SET_BARRED, br->id))
			continue;
		allowed.v[allowed.n++] = br->id;
		if (br->replicas == 0)
			empty.v[empty.n++] = br->id;
	}
	bool has_few = allowed.n > 0 && allowed.n < barred.n && !goal->dir;

	if (!balances) {
		if (has_few && goal_takes_limit(goal->kind, LIMIT_TO))
			goal->targets = allowed;
		else
			goal->excluded = barred;
		return;
	}
	goal->excluded = members_of(gf, SET_RESTING, cl, goal->ar);
	if (barred.n > 0)
		goal->targets = allowed;
	if (allowed.n == 0)
		set_lack(gf, SET_BARRED, "Check a broker that may receive replicas.");
	if (empty.n > 0) {
		goal->kind = GOAL_ADD;
		goal->brokers = empty;
	}
}

bool goal_form_read(
	struct goal_form *gf, const struct cluster *cl, struct goal *goal, struct arena *ar)
{
	*goal = (struct goal){ .kind = gf->job->kind,
		.ar = ar,
		.by_traffic = gf->job->by_traffic,
		.tolerance = GOAL_TOLERANCE,
		.start = -1,
		.shift = -1 };
	err_init(&gf->lack);
	for (enum goal_field id = TEXT_AMOUNT; id < GOAL_TEXTS_END; id++) {
		err_init(&gf->texts[id].error);
		err_init(&gf->texts[id].warning);
		gf->texts[id].n_topics = 0;
	}
	read_subjects(gf, cl, goal);
	read_receivers(gf, cl, goal);
	read_topics(gf, cl, goal);
	read_avoided_dirs(gf, cl, goal);
	read_numbers(gf, goal);
	for (enum goal_field id = TEXT_AMOUNT; id < GOAL_TEXTS_END; id++)
		if (gf->texts[id].error.code)
			set_lack(gf, id, "A field has an invalid value.");
	return !gf->lack.code;
}
