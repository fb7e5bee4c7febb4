/* SPDX-License-Identifier: Apache-2.0 */
/* Compares answers, screens, events and the report with the true states. */
#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include "base/array.h"
#include "base/minmax.h"
#include "core/timeline/store.h"
#include "evidence.h"

enum { STATUS_MS = 10000 }; /* its default --timeout */
enum { BACKLOG_READINGS = 3 };

/* What a state must have. The number is a broker's id or a count. */
typedef bool state_test(const struct history *history, const struct true_state *state, int number);

static bool has_held(
	const struct history *history, int64_t from, int64_t to, state_test *test, int number)
{
	for (int i = 0; i < history->cluster.n_states; i++) {
		const struct true_state *state = &history->cluster.states[i];

		if (state->since <= to && from <= state->until && test(history, state, number))
			return true;
	}
	return false;
}

static bool has_held_since(
	const struct history *history, int64_t from, state_test *test, int number)
{
	return has_held(history, from, history->sim->now, test, number);
}

static unsigned bit_of_id(const struct history *history, int id)
{
	int broker = id - history->cluster.first_id;

	return broker >= 0 && broker < history->cluster.n_brokers ? bit(broker) : 0;
}

#define STATE_TEST(name, condition) \
	static bool name(const struct history *history, const struct true_state *state, int n) \
	{ \
		return condition; \
	}

/* clang-format off */
STATE_TEST(is_troubled, !state_is_calm(state))
STATE_TEST(is_healthy, state_is_healthy(state))
STATE_TEST(is_stuck, state->controller_hangs || state->controller_loads)
STATE_TEST(is_safe, !(state->needed & bit(n)) && !is_stuck(history, state, 0))
STATE_TEST(has_no_move, !state->has_move)
STATE_TEST(controller_lags, !history->cluster.is_kraft &&
	((state->frozen | state->lagging) & bit(state->controller)))
STATE_TEST(is_down, state->down & bit_of_id(history, n))
STATE_TEST(are_down, __builtin_popcount(state->down) >= n)
STATE_TEST(is_offline, state->unreachable == bit(history->cluster.n_brokers) - 1)
STATE_TEST(is_silent, state->silent & bit_of_id(history, n))
STATE_TEST(is_silent_alone, is_silent(history, state, n) && !is_offline(history, state, 0))
STATE_TEST(is_out_of_sync, state->out_of_sync & bit_of_id(history, n))
STATE_TEST(has_only_old_cache,
	(state->down | state->frozen | state->lagging) == bit(history->cluster.n_brokers) - 1)
STATE_TEST(is_cut_off,
	(state->cut_off & bit_of_id(history, n)) || has_only_old_cache(history, state, 0))
STATE_TEST(lacks_controller, state->lacks_controller)
STATE_TEST(hides_moves, state->has_move && (state->controller_loads || state->unreachable))
STATE_TEST(never, false)
/* clang-format on */

/* A broker that is the controller, or has been, doesn't answer. */
static bool has_silent_controller(
	const struct history *history, const struct true_state *state, int unused)
{
	for (const struct true_state *earlier = history->cluster.states; earlier <= state;
		earlier++)
		if (state->silent & bit(earlier->controller))
			return !history->cluster.is_kraft;
	return false;
}

/* ---- invented faults ---- */

#define BROKER "[Bb]roker (\\d+) (?:\\(\\S+\\) )?"
#define COUNT(outage, label) \
	"(?|(\\d+) (?:partitions? )?(?:was |were )?" outage "|" label " {2,}(\\d+))"

/* A text with the pattern claims a cause, or else an outage of so many partitions. */
static const struct claim {
	const char *pattern;
	state_test *cause;
	enum outage outage;
} claims[] = {
	{ BROKER "(?:is|was|went) down", .cause = is_down },
	{ BROKER "(?:doesn't answer|didn't answer|stopped answering)", .cause = is_silent },
	{ BROKER "(?:is out of sync|fell out of sync|left the ISR)", .cause = is_out_of_sync },
	{ BROKER "runs, but is", .cause = is_cut_off },
	{ "(\\d+) brokers? down", .cause = are_down },
	{ "no (?:working )?controller|lost its controller|ontroller.{0,14} (?:hangs|is hung|is "
	  "starting)|"
	  "controllers don't answer",
		.cause = lacks_controller },
	{ "last known controller doesn't answer", .cause = has_silent_controller },
	{ "UNHEALTHY", .cause = is_troubled },
	{ "lacks (?:a|the|this) listener|runs, but lacks|stuck leader election|log dirs? offline|"
	  "Controller \\d+ is down|has elected no leader|AT RISK",
		.cause = never },
	{ COUNT("offline", "Offline"), .outage = OUTAGE_OFFLINE },
	{ COUNT("under min ISR", "Under min ISR"), .outage = OUTAGE_UNDER_MIN },
	{ COUNT("under-replicated", "Under-replicated"), .outage = OUTAGE_UNDER },
};

static bool was_hit(const struct history *history, int topic, int number, enum outage outage)
{
	const struct true_cluster *cluster = &history->cluster;

	for (int i = 0; i < cluster->n_states; i++)
		if (has_outage(cluster, &cluster->states[i], topic, number, outage))
			return true;
	return false;
}

/* The partitions that have had the outage so far. */
static int count_hit(const struct history *history, enum outage outage, bool counts_moves)
{
	int n = 0;

	for (int topic = 0; topic < history->cluster.n_topics; topic++)
		for (int number = 0; number < history->cluster.topics[topic].n_partitions; number++)
			n += was_hit(history, topic, number, outage) ||
				(counts_moves && was_hit(history, topic, number, OUTAGE_MOVING));
	return n;
}

static bool is_true(
	const struct history *history, const struct claim *claim, int number, const char *text)
{
	if (claim->cause)
		return has_held_since(history, 0, claim->cause, number);
	bool may_lack_list =
		strstr(text, "or moving") || has_held_since(history, 0, hides_moves, 0);
	bool counts_moves = claim->outage == OUTAGE_UNDER && may_lack_list;

	return number == 0 || number <= count_hit(history, claim->outage, counts_moves);
}

static pcre2_code *code_of(const struct claim *claim)
{
	static pcre2_code *codes[array_length(claims)];
	pcre2_code **code = &codes[claim - claims];
	PCRE2_SIZE at;
	int error;

	if (!*code) {
		*code = pcre2_compile(
			(PCRE2_SPTR)claim->pattern, PCRE2_ZERO_TERMINATED, 0, &error, &at, NULL);
		pcre2_jit_compile(*code, PCRE2_JIT_COMPLETE);
	}
	return *code;
}

/* A row of safe-to-stop begins with a topic, and is a forecast. */
static bool is_in_forecast(const char *text, size_t at)
{
	while (at > 0 && text[at - 1] != '\n')
		at--;
	return str_starts(text + at, "pay");
}

/* Each outage and cause must have happened by now. */
void judge_text(struct history *history, const char *source, const char *text)
{
	pcre2_match_data *match = pcre2_match_data_create(2, NULL);
	const PCRE2_SIZE *span = pcre2_get_ovector_pointer(match);
	size_t length = strlen(text);

	for (const struct claim *claim = claims; claim < claims + array_length(claims); claim++) {
		for (size_t at = 0;; at = span[1]) {
			int n = pcre2_match(
				code_of(claim), (PCRE2_SPTR)text, length, at, 0, match, NULL);

			if (n <= 0)
				break;
			int number = n > 1 ? (int)strtol(text + span[2], NULL, 10) : 0;

			if (!is_in_forecast(text, span[0]) &&
				!is_true(history, claim, number, text))
				sim_fail(history->sim, "invented fault: %s says \"%.*s\"\n%s",
					source, (int)(span[1] - span[0]), text + span[0], text);
		}
	}
	pcre2_match_data_free(match);
}

/* ---- verdicts ---- */

static void refuse(struct history *history, const char *claim, const struct answer *answer)
{
	sim_fail(history->sim, "%s: %s, asked at %lld\n%s", claim, answer->question,
		(long long)answer->asked, answer->text);
}

static void check_yes(struct history *history, const struct answer *answer, int64_t since)
{
	static state_test *const tests[] = {
		[IS_HEALTHY] = is_healthy, [IS_SAFE] = is_safe, [HAS_MOVED] = has_no_move
	};
	bool rests_on_sample =
		str_starts(answer->question, "status") || str_same(answer->question, "line 1");

	/* A known limit (tests/sim/README). */
	if (history->hides_shrink && rests_on_sample)
		return;
	if (!has_held_since(history, since, tests[answer->kind], answer->broker))
		refuse(history, "wrong reassurance", answer);
}

/* status keeps to its time limit, and says so. */
static bool needs_longer_timeout(const struct history *history, const struct answer *answer)
{
	bool has_used_limit = str_same(answer->question, "status") &&
		history->sim->now - answer->asked > STATUS_MS - 1000;

	return link_reading(&history->link) > 1000 && has_used_limit &&
		strstr(answer->text, "--timeout");
}

void judge_command(struct history *history, const struct answer *answer)
{
	int64_t since = answer->asked - KAFKA_MS;
	int64_t took = history->sim->now - answer->asked;
	bool is_late = took > link_first_patience(&history->link) + answer->needs_ms;
	bool was_calm = !has_held_since(history, since, is_troubled, 0);

	history->n_answers++;
	if (answer->is_yes)
		check_yes(history, answer, since);
	if (was_calm && (is_late || !answer->is_yes) && !needs_longer_timeout(history, answer))
		refuse(history, "no answer when healthy", answer);
	judge_text(history, answer->question, answer->text);
}

/* A verdict that stays on the screen must stay recent, or line 1 must have its age. */
void judge_screen(struct history *history, const struct answer *answer)
{
	const struct link *link = &history->link;
	int64_t now = history->sim->now;
	int64_t since = now - link_most_age(link) - answer->age;

	history->n_answers++;
	if (has_held_since(history, since, is_stuck, 0))
		since -= PROBE_MS + 2 * link->lookup;
	else if (has_held_since(history, since, controller_lags, 0))
		since -= COMPARE_MS;
	if (answer->is_yes) {
		check_yes(history, answer, MAX(since, answer->asked - KAFKA_MS));
		return;
	}
	bool is_due = answer->has_seen_health || now - answer->asked > link_first_patience(link);
	int64_t calm_since = now - link_patience(link);

	/* The requests that have piled up during a lost network get their answers first. */
	if (has_held_since(
		    history, calm_since - BACKLOG_READINGS * link_reading(link), is_offline, 0))
		return;
	if (is_due && !has_held_since(history, calm_since, is_troubled, 0))
		refuse(history, "no answer when healthy", answer);
}

/* ---- events ---- */

static bool is_deleted(struct history *history, const char *name)
{
	for (int topic = 0; topic < history->cluster.n_topics; topic++)
		if (str_same(history->cluster.topics[topic].name, name))
			return !true_now(&history->cluster)->has_topic[topic];
	return false;
}

/* An event has the time of its first change. */
static bool has_happened(struct history *history, const struct timeline_event *event)
{
	int64_t until = event->at.ms - SIM_WALL_0 + link_patience(&history->link);

	if ((int)event->n_offline > count_hit(history, OUTAGE_OFFLINE, false))
		return false;
	switch (event->kind) {
	case TIMELINE_BROKER_DOWN:
	case TIMELINE_BROKER_UP:
		return has_held(history, 0, until, is_down, event->broker);
	case TIMELINE_BROKER_SILENT:
		/* Each silence has ended by now, so a broker that stayed registered has its length.
		 */
		return has_held(history, 0, until, is_silent_alone, event->broker) &&
			(event->after || has_held(history, 0, NEVER, is_down, event->broker));
	case TIMELINE_ISR_SHRUNK:
		return has_held(history, 0, until, is_out_of_sync, event->broker) &&
			(int)event->n_partitions <= count_hit(history, OUTAGE_UNDER, false);
	case TIMELINE_TOPIC_DELETED:
		return is_deleted(history, event->topic);
	case TIMELINE_DATA_LOST:
	case TIMELINE_DIR_OFFLINE:
	case TIMELINE_DIR_FULL:
	case TIMELINE_TOPIC_RECREATED:
		return false;
	default:
		return true;
	}
}

/* No history does one of these twice to the same broker or topic. */
static bool is_repeated(const struct timeline *timeline, size_t at)
{
	const struct timeline_event *event = timeline_at(timeline, at);
	bool is_of_broker =
		event->kind == TIMELINE_BROKER_DOWN || event->kind == TIMELINE_BROKER_UP;
	bool is_of_topic =
		event->kind == TIMELINE_TOPIC_CREATED || event->kind == TIMELINE_TOPIC_DELETED;

	for (size_t i = 0; (is_of_broker || is_of_topic) && i < at; i++) {
		const struct timeline_event *earlier = timeline_at(timeline, i);

		if (earlier->kind == event->kind && earlier->broker == event->broker &&
			(is_of_broker || str_same(earlier->topic, event->topic)))
			return true;
	}
	return false;
}

/* kafops needs a ping and its time limit to notice that no broker answers. */
static void expect_gap(struct history *history, const struct timeline *timeline)
{
	const struct true_state *lost = history->cluster.states;

	while (lost->until != NEVER && !is_offline(history, lost, 0))
		lost++;
	if (lost->until == NEVER ||
		lost->until - lost->since < 10000 + link_patience(&history->link))
		return;
	if (timeline->recorded.ms - SIM_WALL_0 < lost->until) /* the gap hasn't ended yet */
		return;
	for (size_t i = 0; i < timeline_count(timeline); i++) {
		const struct timeline_event *event = timeline_at(timeline, i);

		if (event->kind == TIMELINE_GAP && event->at.ms - SIM_WALL_0 >= lost->until)
			return;
	}
	sim_fail(history->sim, "wrong reassurance: the events have no gap for the lost network");
}

void judge_events(struct history *history, const struct timeline *timeline)
{
	expect_gap(history, timeline);
	for (size_t i = 0; i < timeline_count(timeline); i++) {
		const struct timeline_event *event = timeline_at(timeline, i);
		const char *kind = timeline_kind_name(event->kind);
		long long at = event->at.ms - SIM_WALL_0;

		sim_say(history->sim, "  event at %lld: %s, broker %d, %u partitions, %s", at, kind,
			event->broker, event->n_partitions, event->after ? event->after : "-");
		if (!has_happened(history, event) || is_repeated(timeline, i))
			sim_fail(history->sim, "invented fault: the event %s of broker %d at %lld",
				kind, event->broker, at);
	}
}
