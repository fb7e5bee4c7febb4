/* SPDX-License-Identifier: Apache-2.0 */
/* kafops safe-to-stop: one item per effect of stopping some nodes, and the verdict. */
#include "app/exit.h"
#include "base/err.h"
#include "base/hash.h"
#include "base/utf8.h"
#include "batch/job.h"
#include "batch/wait.h"
#include "core/cluster/types/id_list.h"
#include "core/cluster/unlisted.h"
#include "core/health/transients.h"
#include "core/pattern/pattern.h"
#include "core/traffic/traffic.h"
#include "view/brokers/whatif_consent.h"
#include "view/brokers/whatif_text.h"

static const char *const fields[] = { "topic", "partition", "effect", "leader", "next_leader",
	"isr_after", "lasting", "accepted", "min_isr", NULL };
static const char *const table_fields[] = { "topic", "partition=PART", "effect", "leader",
	"next_leader=NEXT", "isr_after", "min_isr=MIN", "lasting", "accepted", NULL };

enum { SCREEN_ROWS = 15 }; /* more rows can scroll the verdict away */
enum { MOST_RECHECKS = 3 };

struct stop_job {
	struct stop_question question;
	struct whatif wi;
	struct whatif_text text;  /* in wi.ar */
	struct effect *rows;      /* those to print; wi owns them */
	mono_ms recheck_at;       /* another answer has contradicted Metadata; {0}: none has */
	uint64_t rechecked_state; /* topic_state, when that was noticed */
	int n_rechecks;
};

static void load(void *ctx, size_t at, struct value *values)
{
	struct batch_job *job = ctx;

	batch_load(job, (struct item){ .of = &job->stop->rows[at] }, values);
}

static void put_line(struct strbuf *out, const char *text)
{
	if (*text)
		utf8_put_line(out, text, false);
}

static void put_verdict(struct strbuf *out, const struct stop_job *stop)
{
	const struct whatif *wi = &stop->wi;

	put_line(out, stop->text.headline);
	if (wi->verdict == STOP_UNKNOWN)
		put_line(out, stop->text.doubt);
	put_line(out, stop->text.harm);
	put_line(out, stop->text.cause);
	if (wi->verdict != STOP_UNKNOWN)
		put_line(out, stop->text.doubt);
	put_line(out, stop->text.advice);
	put_line(out, whatif_unmatched_text(&stop->question, wi, wi->ar));
	put_line(out, whatif_consent_advice(&stop->question, wi, wi->ar));
	put_line(out, whatif_restart_advice(&stop->question, wi, wi->ar));
	put_line(out, stop->text.down);
	put_line(out, stop->text.rest);
	put_line(out, stop->text.skipped);
	for (size_t i = 0; i < wi->n_notes; i++)
		put_line(out, wi->notes[i]);
}

static void warn(struct batch_job *job, const char *text)
{
	if (*text)
		batch_warn(job, "%s", text);
}

/* The items have no field for an amount, a listener, a doubt, an option or a note. */
static void warn_of_verdict(struct batch_job *job)
{
	const struct stop_job *stop = job->stop;
	const struct whatif *wi = &stop->wi;
	bool is_only_outage = !*stop->text.cause && !*stop->text.doubt;

	warn(job, stop->text.cause);
	if (wi->verdict == STOP_UNKNOWN && job->failure && wi->doubt.kind <= STOP_UNREACHED)
		warn(job, job->failure);
	if (wi->verdict == STOP_UNKNOWN)
		batch_warn(job, "%s %s", stop->text.doubt, stop->text.advice);
	else if (wi->verdict != STOP_SAFE)
		warn(job, stop->text.doubt);
	warn(job, whatif_unmatched_text(&stop->question, wi, wi->ar));
	if (!is_only_outage)
		warn(job, whatif_consent_advice(&stop->question, wi, wi->ar));
	warn(job, stop->text.skipped);
	for (size_t i = 0; i < wi->n_notes; i++)
		warn(job, wi->notes[i]);
}

static void put_rest(void *ctx, struct printer *pr)
{
	const struct batch_job *job = ctx;
	enum stop_verdict verdict = job->stop->wi.verdict;

	if (job->opt->output == OUTPUT_JSON) {
		print_json(pr,
			",\"safe\":", batch_bool(verdict != STOP_UNKNOWN, verdict == STOP_SAFE));
		print_json(pr, ",\"verdict\":", json_text(stop_verdict_name(verdict)));
	} else if (job->opt->output != OUTPUT_TABLE) {
		put_verdict(&pr->messages, job->stop);
	} else if (job->stream.n_items > SCREEN_ROWS) {
		strbuf_putc(&pr->text, '\n');
		put_line(&pr->text, job->stop->text.headline);
	}
}

/* The verdict comes first. It counts the harmless effects, so they need no rows. */
static void prepare_table(struct batch_job *job)
{
	struct whatif *wi = &job->stop->wi;
	SCOPED_STRBUF(heading);
	size_t n = 0;

	job->stop->rows = arena_alloc(wi->ar, (wi->n + 1) * sizeof(*wi->effects));
	for (size_t i = 0; i < wi->n; i++)
		if (wi->effects[i].kind < EFFECT_AT_MIN_ISR)
			job->stop->rows[n++] = wi->effects[i];
	put_verdict(&heading, job->stop);
	strbuf_put(&heading, n > 0 ? "\n" : "");
	job->stream.heading = strbuf_to_arena(&heading, wi->ar);
	job->stream.n_items = n;
}

static bool prepare(struct batch_job *job, struct err *err)
{
	const struct options *opt = job->opt;
	struct stop_job *stop = job->stop = mem_zalloc(sizeof(*stop));

	stop->question.policy = &opt->policy;
	stop->question.consent.accepts_loss = opt->accepts_loss;
	job->stream = (struct item_stream){
		.ctx = job, .load = load, .put_rest = put_rest, .fields = batch_fields(job)
	};
	if (!opt->nodes)
		return err_set(
			err, ERR_USAGE, "which brokers? Write their ids: kafops safe-to-stop 3,4");
	if (id_list_is_too_long(opt->nodes))
		return err_set(err, ERR_USAGE, "expected " ID_LIST_LIMIT ", but got '%s'",
			STR_QUOTE(opt->nodes, 80));
	if (!whatif_parse_nodes(opt->nodes, &stop->question.nodes))
		return err_set(err, ERR_USAGE, "'%s' is not a list of ids, such as 3,4",
			STR_QUOTE(opt->nodes, 80));
	if (opt->watch_for > 0 && !opt->wait)
		return err_set(err, ERR_USAGE, "--for needs --wait");
	if (!opt->plan.accept)
		return true;
	stop->question.consent.pattern = consent_pattern_new(opt->plan.accept, err);
	return stop->question.consent.pattern != NULL;
}

static void release(struct batch_job *job)
{
	if (!job->stop)
		return;
	ids_fini(&job->stop->question.nodes);
	pattern_free(&job->stop->question.consent.pattern);
	whatif_fini(&job->stop->wi);
	mem_free(&job->stop);
}

/* Metadata lists a topic that the answer about its config doesn't know. */
static bool misses_topic(const struct batch_job *job)
{
	const struct whatif *wi = &job->stop->wi;

	if (wi->doubt.kind != STOP_NO_MIN_ISR)
		return false;
	const struct topic *tp = cluster_topic_find(job->cl, wi->doubt.topic);

	return tp && tp->config_asked.ms && tp->config_fact.know == KNOW_UNKNOWN;
}

/* A cache may not show a new or deleted topic yet. */
static bool awaits_caches(const struct batch_job *job)
{
	return job->mono.ms < job->stop->recheck_at.ms;
}

/* A topic may have been created or deleted between the two answers, so both are read again. */
static bool rechecks_unlisted(const struct batch_job *job)
{
	const struct stop_job *stop = job->stop;
	const struct broker *br = cluster_broker_find(job->cl, stop->wi.doubt.node);
	bool awaits_metadata =
		evidence_since(job->cl, EVIDENCE_SOURCE, stop->recheck_at).gap == GAP_PENDING;

	if (misses_topic(job))
		return awaits_metadata;
	if (stop->wi.doubt.kind != STOP_UNLISTED || !br ||
		cluster_broker_accepts(br) != KNOW_PRESENT)
		return false;
	return br->disks_asked.ms < stop->recheck_at.ms || awaits_metadata;
}

/* Changes when a topic is created or deleted, and when a move starts or ends. */
static uint64_t topic_state(const struct batch_job *job)
{
	const struct cluster *cl = job->cl;
	const struct broker *br = cluster_broker_find(cl, job->stop->wi.doubt.node);
	uint64_t state = controller_progress(cl) + topic_count(&cl->totals, PT_MOVING);

	for (size_t i = 0; br && br->disks && i < br->disks->n_names; i++)
		if (topic_is_unlisted(cl, br->disks->names[i]))
			state = hash_text(state, br->disks->names[i]);
	return state;
}

/* The contradiction counts when it has lasted through a recheck, and nothing has changed. */
static bool may_recheck(const struct batch_job *job)
{
	const struct stop_job *stop = job->stop;

	if (stop->n_rechecks == 0)
		return true;
	if (stop->n_rechecks == MOST_RECHECKS || rechecks_unlisted(job))
		return false;
	return topic_state(job) != stop->rechecked_state;
}

static void ask_again(struct batch_job *job)
{
	struct stop_job *stop = job->stop;
	struct need_list needs = { 0 };
	size_t n;

	batch_date_answer(job);
	whatif_update(&stop->wi, &stop->question);
	/* Rule V9. */
	if ((stop->wi.doubt.kind == STOP_UNLISTED || misses_topic(job)) && may_recheck(job)) {
		stop->recheck_at.ms = job->mono.ms + CACHE_LAG_MS;
		stop->rechecked_state = topic_state(job);
		stop->n_rechecks++;
	}
	mono_ms recheck = awaits_caches(job) ? (mono_ms){ 0 } : stop->recheck_at;
	mono_ms awaited = whatif_awaits_metadata_from(&stop->wi, &stop->question);
	bool advises_restart = whatif_offers_consent(&stop->wi) && job->opt->output != OUTPUT_JSON;
	const char **topics =
		whatif_topics(job->cl, advises_restart ? NULL : &stop->question.nodes, &n);

	need_add(&needs, whatif_offsets_need(&stop->wi, job->cl));
	need_add(&needs,
		(struct need){ .facts = NEED_OVERRIDES |
				(whatif_needs_recent(&stop->wi) ? NEED_RECENT : 0),
			.asks = whatif_list.asks,
			.sizes_from = recheck,
			.metadata_from = mono_latest(recheck, awaited),
			.topics = topics,
			.n_topics = n });
	session_declare(job->world.ss, job, &needs);
	mem_free(&topics);
	if (stop->wi.awaits_offsets && job->cl->traffic->round == job->cl->traffic->n_rounds)
		session_refresh_groups(job->world.ss, 0);
}

/* The source may be the only broker that lags, or that names a lost controller. */
static bool may_find_other_source(const struct batch_job *job)
{
	const struct cluster *cl = job->cl;

	if (!behaviour_of(cl)->is_polled || cl->is_replayed || cl->n_links_up < 2)
		return false;
	return mono_since(job->mono, job->begun) < STANDSTILL_MS + TICK_LATE_MS;
}

static bool awaits_configs(const struct batch_job *job)
{
	return session_count_configs(job->world.ss, job).n_unread > 0 &&
		!poll_failure(job->cl, NULL, POLL_TOPIC_CONFIGS);
}

/* Answers that can change the verdict are on their way. */
static bool is_reading(const struct batch_job *job)
{
	const struct whatif *wi = &job->stop->wi;

	if (wi->doubt.kind == STOP_STALE)
		return may_find_other_source(job);
	if (wi->doubt.kind == STOP_UNREACHED)
		return false;
	if (rechecks_unlisted(job) || wi->awaits_offsets)
		return true;
	if (wi->awaits_brokers && whatif_offers_consent(wi))
		return true;
	if (awaits_configs(job))
		return true;
	return wi->verdict == STOP_UNKNOWN && wi->doubt.kind == STOP_PENDING;
}

static bool may_become_safe(const struct whatif *wi)
{
	if (wi->verdict != STOP_UNKNOWN)
		return wi->verdict == STOP_WAIT;
	if (wi->doubts_only_gaps)
		return !whatif_lacks_right(wi);
	return !wi->doubt.is_lasting;
}

static void say_waiting(struct batch_job *job)
{
	struct whatif_text text = whatif_text_of(
		&job->stop->question, &job->stop->wi, batch_connection(job), job->ar);
	const char *why = job->stop->wi.verdict == STOP_UNKNOWN ? text.doubt : text.harm;

	batch_say(arena_printf(job->ar, "waiting. %s %s", why, text.advice));
	arena_clear(job->ar);
}

/* On a slow link, the first reading uses much of the default limit. So the limit starts again. */
static mono_ms deadline_of(const struct batch_job *job)
{
	const struct options *opt = job->opt;

	if (opt->wait)
		return batch_deadline_of_for(job, job->begun);
	mono_ms from = opt->value[OPT_TIMEOUT] ? job->begun : job->mono;

	return (mono_ms){ from.ms + opt->timeout };
}

/* Many configs come in hundreds of answers. A survey after each would take most of the time. */
static void collect_configs(struct batch_job *job, dur_ms survey_time, mono_ms deadline)
{
	enum { SLOW_SURVEY_MS = 10, SURVEYS_APART = 4, LONGEST_MS = 1000 };

	if (survey_time < SLOW_SURVEY_MS || !awaits_configs(job))
		return;
	dur_ms pause = dur_sooner(SURVEYS_APART * survey_time, LONGEST_MS);
	mono_ms until = mono_earliest(batch_deadline(job, pause), deadline);

	while (batch_wait(job, until, -1))
		continue;
}

static void await_verdict(struct batch_job *job)
{
	const struct options *opt = job->opt;
	const struct whatif *wi = &job->stop->wi;
	mono_ms deadline = deadline_of(job);
	bool has_said = opt->output == OUTPUT_JSON;

	for (ask_again(job); is_reading(job) || (opt->wait && may_become_safe(wi));
		ask_again(job)) {
		if (!has_said && !is_reading(job)) {
			say_waiting(job);
			has_said = true;
		}
		dur_ms turn = may_find_other_source(job) ? CACHE_LAG_MS : -1;

		if (awaits_caches(job))
			turn = mono_since(job->stop->recheck_at, job->mono);
		dur_ms survey_time = mono_since(batch_deadline(job, 0), job->mono);

		if (!batch_wait(job, deadline, turn) || job->loop.signal)
			return;
		collect_configs(job, survey_time, deadline);
	}
}

static int safe_to_stop(struct batch_job *job)
{
	struct stop_job *stop = job->stop;

	stop->question.cl = job->cl;
	stop->question.since = job->begun;
	stop->question.is_live = !job->cl->is_replayed;
	stop->question.problems = job->world.problems;
	await_verdict(job);
	job->stream.n_items = stop->wi.n;
	stop->text = whatif_text_of(&stop->question, &stop->wi, batch_connection(job), stop->wi.ar);
	stop->rows = stop->wi.effects;
	if (job->opt->output == OUTPUT_TABLE)
		prepare_table(job);
	if (job->opt->output == OUTPUT_JSON)
		warn_of_verdict(job);
	if (job->loop.signal)
		return exit_status_of_signal(job->loop.signal);
	if (stop->wi.verdict == STOP_SAFE)
		return EXIT_DONE;
	if (stop->wi.verdict != STOP_UNKNOWN)
		return stop->wi.verdict == STOP_WAIT && job->opt->wait ? EXIT_IN_PROGRESS
								       : EXIT_REFUSED;
	return stop->wi.doubt.kind == STOP_UNKNOWN_ID ? EXIT_FAILED : EXIT_SOME_FAILED;
}

const struct batch_command cmd_safe_to_stop = { .entity = &whatif_list,
	.fields = fields,
	.table_fields = table_fields,
	.asks = ASK_METADATA | ASK_DISKS | ASK_SETTINGS | ASK_REASSIGNING,
	.asks_alone = ASK_FENCED,
	.needs_brokers = true,
	.outlasts_failures = true,
	.parts = WORLD_PROBLEMS,
	.prepare = prepare,
	.release = release,
	.act = safe_to_stop };
