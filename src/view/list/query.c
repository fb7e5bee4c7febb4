/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One table holds the words of the filter language: what each means for a
 * topic, and which verdict it names for a partition.
 */
#include "view/list/query.h"

#include <string.h>
#include <strings.h>

#include "base/err.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/cluster/types/ids.h"
#include "core/pattern/pattern.h"
#include "view/list/field.h"
#include "view/text/topic_facts.h"

enum { QUERY_IS_TEXT = 0, QUERY_REPLICA_MAX = 280 };

/* What a replica is in its partition. */
enum query_role { ROLE_NONE, ROLE_LEADER, ROLE_FOLLOWER, ROLE_ADDING, ROLE_REMOVING };

struct query_kind {
	const char *word;
	const char *kafka;   /* Kafka's own word for it, NULL when there is none */
	const char *help;
	unsigned flag;       /* PT_*, 0: decided by `topic` or `role` */
	enum verdict (*topic)(const struct topic *tp);
	enum query_role role;
};

static enum verdict query_verdict(bool holds)
{
	return holds ? VERDICT_YES : VERDICT_NO;
}

static enum verdict query_is_deleting(const struct topic *tp)
{
	return query_verdict(tp->deleting);
}

static enum verdict query_is_internal(const struct topic *tp)
{
	return query_verdict(tp->internal);
}

static enum verdict query_has_overrides(const struct topic *tp)
{
	return fact_is_known(&tp->config_fact) ? query_verdict(tp->config.n > 0) : VERDICT_UNDECIDED;
}

static enum verdict query_is_unreadable(const struct topic *tp)
{
	if (tp->node.know == KNOW_UNREADABLE || topic_config_is_broken(tp) || topic_count(&tp->counts, PT_UNREADABLE) > 0)
		return VERDICT_YES;
	return topic_is_whole(tp) && fact_is_known(&tp->config_fact) ? VERDICT_NO : VERDICT_UNDECIDED;
}

static enum verdict query_state_is_ok(enum topic_state st)
{
	return st == TOPIC_UNKNOWN ? VERDICT_UNDECIDED : query_verdict(st == TOPIC_OK);
}

static enum verdict query_is_ok(const struct topic *tp)
{
	return query_state_is_ok(health_topic(tp));
}

/* A word's place is its query_word.what; place 0 stands for text. */
static const struct query_kind query_kinds[] = {
	{ .word = NULL },
	{ "offline", "unavailable-partitions", "has a partition without a live leader", .flag = PT_OFFLINE },
	{ "under-min", "under-min-isr-partitions", "has a partition below min.insync.replicas", .flag = PT_UNDER_MIN },
	{ "at-min", "at-min-isr-partitions", "has a partition at min.insync.replicas", .flag = PT_AT_MIN },
	{ "under", "under-replicated-partitions", "has a partition with a replica out of sync", .flag = PT_UNDER },
	{ "deleting", NULL, "is queued for deletion", .topic = query_is_deleting },
	{ "moving", NULL, "has a partition that is being reassigned", .flag = PT_MOVING },
	{ "internal", NULL, "is an internal topic of Kafka", .topic = query_is_internal },
	{ "overrides", "topics-with-overrides", "has config overrides", .topic = query_has_overrides },
	{ "unreadable", NULL, "has data in ZooKeeper that can't be read", .flag = PT_UNREADABLE, .topic = query_is_unreadable },
	{ "not-preferred", NULL, "has a partition not led by its preferred leader", .flag = PT_NOT_PREFERRED },
	{ "leader", NULL, "has a leader; on a broker or log dir: leads there", .role = ROLE_LEADER },
	{ "follower", NULL, "has a follower; on a broker or log dir: follows there", .role = ROLE_FOLLOWER },
	{ "adding", NULL, "has a replica that is being added", .role = ROLE_ADDING },
	{ "removing", NULL, "has a replica that is being removed", .role = ROLE_REMOVING },
	{ "ok", NULL, "has no problem", .topic = query_is_ok },
};

enum { QUERY_KINDS = sizeof(query_kinds) / sizeof(query_kinds[0]) };

void query_init(struct query *qu)
{
	memset(qu, 0, sizeof(*qu));
	qu->sort_col = -1;
}

/* ---- parsing ------------------------------------------------------------- */

static uint8_t query_lookup(const char *text)
{
	for (uint8_t i = 1; i < QUERY_KINDS; i++) {
		const struct query_kind *qk = &query_kinds[i];

		if (strcasecmp(qk->word, text) == 0 || (qk->kafka && strcasecmp(qk->kafka, text) == 0))
			return i;
	}
	return QUERY_IS_TEXT;
}

/* Takes "broker:3", "size > 1G" or "leader 2" at `at` as one word. Returns its end, or NULL for other text. */
static const char *query_take_condition(const char *at, struct query_word *qw)
{
	static const char *const names[] = { [QUERY_LEADER] = "leader", [QUERY_BROKER] = "broker", [QUERY_RACK] = "rack", [QUERY_SIZE] = "size", [QUERY_NEWEST] = "newest" };
	size_t name = strcspn(at, QUERY_SIGNS " \t"), n_sign, n_value;
	const char *sign = at + name + strspn(at + name, " \t"), *value;
	enum query_field field = QUERY_NEWEST;

	while (field != QUERY_PLAIN && (strlen(names[field]) != name || strncasecmp(at, names[field], name) != 0))
		field--;
	n_sign = strspn(sign, QUERY_SIGNS);
	value = sign + n_sign + strspn(sign + n_sign, " \t");
	n_value = strcspn(value, " \t");
	if (field == QUERY_PLAIN || (n_sign == 0 && (field != QUERY_LEADER || str_number(value, n_value) < 0)))
		return NULL;
	qw->field = field;
	if (!str_copyn(qw->sign, sizeof(qw->sign), n_sign ? sign : ":", n_sign ? n_sign : 1))
		qw->sign[0] = '\0';
	if (!str_copyn(qw->value, sizeof(qw->value), value, n_value))
		qw->value[0] = '\0';
	str_printf(qw->text, sizeof(qw->text), "%.*s", (int)(value + n_value - at), at);
	return value + n_value;
}

/* Takes one word at *s, which is no blank. An opening quote without its end takes all that is left. */
static void query_take_word(const char **s, struct query_word *qw)
{
	const char *at = *s, *end;
	bool quoted;

	*qw = (struct query_word){ .negated = *at == '!' };
	at += qw->negated;
	*s = query_take_condition(at, qw);
	if (*s)
		return;
	quoted = *at == '"';
	at += quoted;
	end = at + strcspn(at, quoted ? "\"" : " \t");
	*s = end + (quoted && *end);
	qw->quoted = quoted;
	str_printf(qw->text, sizeof(qw->text), "%.*s", (int)(end - at), at); /* fits: the whole text does */
	qw->what = quoted ? QUERY_IS_TEXT : query_lookup(qw->text);
}

bool query_set_text(struct query *qu, const char *text, struct err *err)
{
	struct query fresh = { .sort_col = qu->sort_col, .sort_desc = qu->sort_desc };

	if (!str_copy(fresh.text, sizeof(fresh.text), text))
		return err_set(err, ERR_LIMIT, "the filter is longer than %d bytes", QUERY_TEXT_MAX - 1);
	for (const char *s = text + strspn(text, " \t"); *s; s += strspn(s, " \t")) {
		struct query_word qw;

		query_take_word(&s, &qw);
		if (!qw.text[0])
			continue; /* a lone "!" or quote: about to become something */
		if (fresh.n_words == QUERY_WORDS_MAX)
			return err_set(err, ERR_LIMIT, "the filter has more than %d words", QUERY_WORDS_MAX);
		fresh.words[fresh.n_words++] = qw;
	}
	*qu = fresh;
	return true;
}

void query_sort_by(struct query *qu, int col, bool desc)
{
	qu->sort_col = col;
	qu->sort_desc = desc;
}

/* ---- deciding ------------------------------------------------------------ */

/* Of the partition, or of its replica on a broker. */
static enum verdict query_has_role(const struct partition *pt, enum query_role role, int32_t broker)
{
	bool any = broker == BROKER_NONE;
	bool is_leader = any ? pt->leader >= 0 : pt->leader == broker;

	switch (role) {
	case ROLE_ADDING: return query_verdict(any ? pt->n_adding > 0 : ids_has(partition_adding(pt), pt->n_adding, broker));
	case ROLE_REMOVING: return query_verdict(any ? pt->n_removing > 0 : ids_has(partition_removing(pt), pt->n_removing, broker));
	default: break;
	}
	if (!(pt->flags & PT_KNOWN))
		return VERDICT_UNDECIDED;
	if (role == ROLE_LEADER)
		return query_verdict(is_leader);
	return query_verdict(any ? pt->n_replicas > is_leader : !is_leader && ids_has(pt->ids, pt->n_replicas, broker));
}

static enum verdict query_topic_has_role(const struct topic *tp, enum query_role role)
{
	/* Who is added or removed is in the assignment, who leads is in the states. */
	bool is_known = role == ROLE_ADDING || role == ROLE_REMOVING ? topic_is_read(tp) : topic_is_whole(tp);
	enum verdict ve = is_known ? VERDICT_NO : VERDICT_UNDECIDED;

	for (size_t i = 0; i < tp->n_parts; i++) {
		enum verdict one = query_has_role(&tp->parts[i], role, BROKER_NONE);

		if (one == VERDICT_YES)
			return VERDICT_YES;
		ve = one == VERDICT_UNDECIDED ? one : ve;
	}
	return ve;
}

/* The name of a group may have the signs of a regular expression, so the plain text counts too. */
enum verdict query_word_text(const struct query_word *qw, const char *text)
{
	if (str_casefind(text, qw->text))
		return VERDICT_YES;
	if (!qw->pattern)
		return VERDICT_NO;
	enum pattern_match match = pattern_search(qw->pattern, text);

	return match == PATTERN_GAVE_UP ? VERDICT_UNDECIDED : query_verdict(match == PATTERN_YES);
}

enum verdict query_word_topic(const struct query_word *qw, const struct topic *tp)
{
	const struct query_kind *qk = &query_kinds[qw->what];

	if (qw->what == QUERY_IS_TEXT)
		return query_word_text(qw, tp->name);
	if (qk->topic)
		return qk->topic(tp);
	if (qk->role)
		return query_topic_has_role(tp, qk->role);
	if (topic_count(&tp->counts, qk->flag) > 0)
		return VERDICT_YES;
	return topic_count_is_whole(tp, qk->flag) ? VERDICT_NO : VERDICT_UNDECIDED;
}

enum verdict query_word_partition(const struct query_word *qw, const struct partition *pt)
{
	const struct query_kind *qk = &query_kinds[qw->what];
	char number[16];

	if (qw->what == QUERY_IS_TEXT) {
		str_printf(number, sizeof(number), "%d", (int)pt->id);
		return query_word_text(qw, number);
	}
	if (qk->flag)
		return health_verdict(pt, qk->flag);
	if (qk->role)
		return query_has_role(pt, qk->role, BROKER_NONE);
	if (qk->topic == query_is_ok)
		return query_state_is_ok(partition_state(pt));
	return query_verdict(!qw->negated);
}

enum verdict query_word_replica(const struct query_word *qw, const struct topic *tp, const struct partition *pt, int32_t broker)
{
	const struct query_kind *qk = &query_kinds[qw->what];
	char name[QUERY_REPLICA_MAX];

	if (qw->what == QUERY_IS_TEXT) {
		str_printf(name, sizeof(name), "%s-%d", tp->name, (int)pt->id);
		return query_word_text(qw, name);
	}
	if (qk->role)
		return query_has_role(pt, qk->role, broker);
	return qk->flag || qk->topic == query_is_ok ? query_word_partition(qw, pt) : qk->topic(tp);
}

/* All words so far, and one more. */
enum verdict query_and(enum verdict all, const struct query_word *qw, enum verdict word)
{
	if (word == VERDICT_UNDECIDED)
		return all == VERDICT_NO ? VERDICT_NO : VERDICT_UNDECIDED;
	return (word == VERDICT_YES) == qw->negated ? VERDICT_NO : all;
}

bool query_equal(const struct query *a, const struct query *b)
{
	return a->sort_col == b->sort_col && a->sort_desc == b->sort_desc && strcmp(a->text, b->text) == 0;
}

void query_each_word(const struct field *own, void (*fn)(const char *word, const char *help, void *ctx), void *ctx)
{
	for (size_t i = 1; i < QUERY_KINDS; i++)
		if (!field_of_word(own, query_kinds[i].word))
			fn(query_kinds[i].word, query_kinds[i].help, ctx);
	for (size_t i = 1; i < QUERY_KINDS; i++) {
		char help[64];

		if (!query_kinds[i].kafka || field_of_word(own, query_kinds[i].kafka))
			continue;
		str_printf(help, sizeof(help), "the same as %s", query_kinds[i].word);
		fn(query_kinds[i].kafka, help, ctx);
	}
}
