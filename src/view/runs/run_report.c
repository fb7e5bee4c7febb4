/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the report of a run. */
#include "view/runs/run_report.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/cluster/tool_command.h"
#include "core/run/run_counts.h"
#include "view/moves/run_text.h"

enum { COLUMNS = 78, LABEL_COLUMNS = 11, LISTED_MAX = 50, REQUESTS_MAX = 4 };

struct run_reporter {
	const struct run *run;
	const struct cluster *cl;
	struct strbuf *out;
	struct arena *ar;
	const char *heading; /* is written with the first line of its section */
	size_t n_listed;     /* in this section */
};

static void put_line(struct run_reporter *rp, const char *text)
{
	if (rp->heading)
		strbuf_printf(rp->out, "\n%s\n", rp->heading);
	rp->heading = NULL;
	utf8_printable(rp->out, text, strlen(text), false);
	strbuf_putc(rp->out, '\n');
}

/* Wraps the text to the right of its label. */
__attribute__((format(printf, 3, 4))) static void put(
	struct run_reporter *rp, const char *label, const char *fmt, ...)
{
	int indent = *label ? LABEL_COLUMNS : 2;
	const char *text;
	va_list ap;

	va_start(ap, fmt);
	text = arena_vprintf(rp->ar, fmt, ap);
	va_end(ap);
	for (; *text; label = "") {
		size_t n = utf8_fit_words(text, (size_t)(COLUMNS - indent));

		put_line(rp, arena_printf(rp->ar, "%-*s%.*s", indent, label, (int)n, text));
		text += n + strspn(text + n, " ");
	}
}

static bool has_room(struct run_reporter *rp)
{
	return rp->n_listed++ < LISTED_MAX;
}

static void begin_section(struct run_reporter *rp, const char *heading)
{
	if (rp->n_listed > LISTED_MAX)
		put(rp, "", "and %zu more", rp->n_listed - LISTED_MAX);
	rp->heading = heading;
	rp->n_listed = 0;
}

static const char *date_text(struct run_reporter *rp, wall_ms at)
{
	char text[UNITS_TEXT_MAX];

	return arena_printf(rp->ar, "%.10s", units_rfc3339(text, at));
}

static const char *clock_text(struct run_reporter *rp, wall_ms at)
{
	char text[UNITS_TEXT_MAX] = "";

	return arena_printf(rp->ar, "%.8s", units_rfc3339(text, at) + strlen("2026-01-02T"));
}

static const char *or_unknown(const char *text)
{
	return text ? text : "unknown";
}

const char *run_report_counts(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	struct run_counts sent = run_counts_of(run, cl);
	const size_t *n = run->by_state;
	const struct {
		size_t n;
		const char *name;
	} others[] = { { sent.moving, "moving" }, { sent.starting, "starting" },
		{ sent.to_verify, "to verify" }, { sent.cancelling, "being cancelled" },
		{ n[PART_WAITING], "waiting" }, { sent.unknown, "unknown" },
		{ n[PART_CANCELLED], "cancelled" }, { n[PART_REFUSED], "refused" },
		{ n[PART_FAILED], "failed" } };
	const char *text = arena_printf(ar, "%zu done", n[PART_DONE]);

	for (size_t i = 0; i < sizeof(others) / sizeof(*others); i++)
		if (others[i].n > 0)
			text = arena_printf(ar, "%s, %zu %s", text, others[i].n, others[i].name);
	return text;
}

static void put_bytes(struct run_reporter *rp)
{
	char text[UNITS_TEXT_MAX];
	bool is_whole = true;
	int64_t bytes = 0;

	for (size_t i = 0; i < rp->run->n_parts; i++) {
		const struct run_part *part = &rp->run->parts[i];

		if (part->state == PART_DONE && part->bytes < 0)
			is_whole = false;
		else if (part->state == PART_DONE)
			bytes = disk_bytes_plus(bytes, part->bytes);
	}
	if (bytes > 0)
		put(rp, "Moved", "%s%s, by the sizes at the start", is_whole ? "" : "at least ",
			units_bytes(text, bytes));
	else
		put(rp, "Moved", "%s", is_whole ? "no data" : "unknown");
}

/* The run keeps only its latest rates. The earlier ones are in the transcript. */
static bool has_changed_throttle(const struct run *run)
{
	for (size_t i = 0; i < run->n_notes; i++)
		if (run->notes[i].kind == NOTE_THROTTLE)
			return true;
	return false;
}

static void put_head(struct run_reporter *rp)
{
	const struct run *run = rp->run;
	const char *result = run_goal_text(run, rp->cl, rp->ar);
	char took[UNITS_TEXT_MAX];

	put(rp, "Run", "%s", run->id);
	put(rp, "Cluster", "%s", or_unknown(run->cluster_id));
	put(rp, "Goal", "%s", run->goal ? run->goal : "not stated in the plan");
	put(rp, "Started", "%s %s UTC by %s on %s", date_text(rp, run->started_at),
		clock_text(rp, run->started_at), or_unknown(run->user), or_unknown(run->host));
	if (run->ended_at.ms != 0)
		put(rp, "Ended", "%s %s UTC, after %s", date_text(rp, run->ended_at),
			clock_text(rp, run->ended_at),
			units_dur(took, run->ended_at.ms - run->started_at.ms));
	else
		put(rp, "Ended", "not yet, the run is %s",
			run->mode == RUN_PAUSED ? "paused" : "open");
	put(rp, "Result", "%s: %s.%s%s", str_counted(rp->ar, run->n_parts, "partition"),
		run_report_counts(run, rp->cl, rp->ar), result ? " " : "", result ? result : "");
	if (run->by_state[PART_DONE] > 0 && !run->only_cancels)
		put(rp, "Verified", "%s reached the planned replicas and log dirs.",
			str_counted(rp->ar, run->by_state[PART_DONE], "partition"));
	put_bytes(rp);
	put(rp, "Throttle", "%s%s", run_throttle_text(run, rp->ar),
		has_changed_throttle(run) ? ", after the last change in the timeline" : "");
}

/* "orders 3: 1,2 -> 1,4; broker 1: /d1 -> /d2" */
static const char *change_text(struct run_reporter *rp, const struct run_part *part)
{
	const struct plan_entry *from = &part->original, *to = &part->target;
	struct strbuf text;

	strbuf_init(&text);
	strbuf_printf(&text, "%s %d: %s", to->topic, to->partition,
		ids_text(from->replicas, from->n_replicas, rp->ar));
	if (!ids_same(from->replicas, from->n_replicas, to->replicas, to->n_replicas))
		strbuf_printf(&text, " -> %s", ids_text(to->replicas, to->n_replicas, rp->ar));
	for (size_t i = 0; i < to->n_replicas; i++) {
		const char *old_dir = plan_dir_on(from, to->replicas[i]), *dir = plan_dir(to, i);

		if (dir && old_dir && !str_same(dir, old_dir))
			strbuf_printf(
				&text, "; broker %d: %s -> %s", to->replicas[i], old_dir, dir);
	}
	return strbuf_to_arena(&text, rp->ar);
}

/* A heading for each state, so that many cancels don't hide a failure. */
static void put_partitions(
	struct run_reporter *rp, const char *heading, enum part_state first, enum part_state last)
{
	begin_section(rp, heading);
	for (size_t i = 0; i < rp->run->n_parts; i++) {
		const struct run_part *part = &rp->run->parts[i];

		if (part->state < first || part->state > last || !has_room(rp))
			continue;
		put_line(rp, arena_printf(rp->ar, "  %s", change_text(rp, part)));
		if (part->error)
			put(rp, " ", "%s", part->error);
	}
}

static void put_leftovers_of(
	struct run_reporter *rp, const struct plan_entry *entry, unsigned min_polls)
{
	char size[UNITS_TEXT_MAX];

	for (size_t i = 0; i < entry->n_replicas; i++) {
		int32_t id = entry->replicas[i];
		const struct disk_replica *log = cluster_disk_replica(
			rp->cl, id, entry->topic, entry->partition, false, NULL);

		if (log && log->is_orphan && log->orphan_polls >= min_polls && has_room(rp))
			put(rp, "", "%s %d: %s on broker %d", entry->topic, entry->partition,
				units_bytes(size, log->size_bytes), id);
	}
}

/* Brokers delete the old replicas of a finished move at once, so one report proves nothing. */
static void put_leftovers(struct run_reporter *rp)
{
	begin_section(rp, "Leftover replicas, as the brokers last reported them");
	for (size_t i = 0; i < rp->run->n_parts; i++) {
		const struct run_part *part = &rp->run->parts[i];

		if (part->state == PART_DONE)
			put_leftovers_of(rp, &part->original, 2);
		else if (part->state > PART_DONE)
			put_leftovers_of(rp, &part->target, 0);
	}
	if (rp->n_listed == 0)
		return;
	begin_section(rp, NULL);
	put(rp, "",
		"Check with kafops dirs --replicas whether they still exist. To remove one, "
		"reassign its partition to that broker and back. The check refuses that if the "
		"replica may be of another topic of this name. Don't delete its folder while the "
		"broker runs.");
}

static const char *rate_after(struct run_reporter *rp, const struct run_rate *rate)
{
	const struct broker *br = cluster_broker_find(rp->cl, rate->broker);
	const char *value;

	if (!br || !fact_is_known(&br->config_fact))
		return "unknown";
	value = zk_config_find(&br->config, throttle_setting_name(rate->setting));
	return value ? value : "not set";
}

static void put_throttles(struct run_reporter *rp)
{
	begin_section(rp, "Throttle rates, in bytes per second");
	for (size_t i = 0; i < rp->run->n_rates; i++) {
		const struct run_rate *rate = &rp->run->rates[i];
		const char *remark = rate->is_restored ? "" : " (not restored yet)";

		put(rp, "", "broker %d, %s rate: before %s, now %s%s", rate->broker,
			rate->setting == THROTTLE_DIR_RATE ? "log-dir" : "follower",
			rate->before ? rate->before : "not set", rate_after(rp, rate),
			rp->run->settings.preserves_throttles ? " (--preserve-throttles)" : remark);
	}
}

static void put_timeline(struct run_reporter *rp)
{
	const char *date = date_text(rp, rp->run->started_at);
	size_t n_requests = 0;

	begin_section(rp, "Timeline (UTC)");
	for (size_t i = 0; i < rp->run->n_notes; i++) {
		const struct run_note *note = &rp->run->notes[i];

		if (note->kind == NOTE_RATE)
			continue;
		if (note->kind == NOTE_REQUEST && n_requests++ >= REQUESTS_MAX)
			continue;
		if (!str_same(date, date_text(rp, note->at))) {
			date = date_text(rp, note->at);
			put(rp, "", "%s", date);
		}
		put(rp, arena_printf(rp->ar, "  %s", clock_text(rp, note->at)), "%s", note->text);
	}
	if (n_requests > REQUESTS_MAX)
		put(rp, "", "Only the first requests are listed. For all, see kafops journal.");
}

static void put_kafops(struct run_reporter *rp, const char *option, const char *rest)
{
	struct strbuf line;

	strbuf_init(&line);
	strbuf_printf(&line, "  kafops reassign %s ", option);
	strbuf_put_shell(&line, rp->run->id);
	strbuf_put(&line, rest);
	put_line(rp, strbuf_to_arena(&line, rp->ar));
}

static void put_tool(struct run_reporter *rp, const char *tool, const char *rest)
{
	struct strbuf line;

	strbuf_init(&line);
	strbuf_printf(&line, "  kafka-%s.sh --bootstrap-server ", tool);
	tool_put_server(&line, rp->cl, BROKER_NONE);
	strbuf_put(&line, " \\");
	put_line(rp, strbuf_to_arena(&line, rp->ar));
	put_line(rp, arena_printf(rp->ar, "    %s", rest));
}

static bool elects_leaders(const struct run *run)
{
	for (size_t i = 0; i < run->n_parts && !run->settings.no_elect; i++) {
		const struct run_part *part = &run->parts[i];

		if (part->state == PART_DONE && part->original.n_replicas > 0 &&
			part->original.replicas[0] != part->target.replicas[0])
			return true;
	}
	return false;
}

/* kafops and Kafka's tool have the same options. */
static const char *with_throttles(struct run_reporter *rp, const char *text)
{
	const struct plan_settings *rates = &rp->run->settings.plan;

	if (rates->throttle > 0)
		text = arena_printf(rp->ar, "%s --throttle %" PRId64, text, rates->throttle);
	if (rates->dir_throttle > 0)
		text = arena_printf(rp->ar, "%s --replica-alter-log-dirs-throttle %" PRId64, text,
			rates->dir_throttle);
	return text;
}

static void put_commands(struct run_reporter *rp)
{
	const struct run *run = rp->run;

	begin_section(rp, "Equivalent commands of Kafka 2.6 or newer, for the record");
	put_kafops(rp, "--report", " \\");
	put_line(rp, "    --any-log-dir --output plan >plan.json");
	if (!run->only_cancels)
		put_tool(rp, "reassign-partitions",
			with_throttles(rp, "--reassignment-json-file plan.json --execute"));
	put_tool(rp, "reassign-partitions",
		run->by_state[PART_CANCELLED] > 0 ? "--reassignment-json-file plan.json --cancel"
						  : "--reassignment-json-file plan.json --verify");
	if (elects_leaders(run))
		put_tool(rp, "leader-election",
			"--election-type preferred --path-to-json-file plan.json");
	put(rp, "",
		"Unlike kafops, Kafka's tool starts all moves at once, and removes the throttle "
		"rates of all brokers at the end. On Kafka 2.6 to 3.8, keep --any-log-dir, or the "
		"tool can take a log dir offline.");
}

static void put_next_step(struct run_reporter *rp)
{
	const struct run *run = rp->run;

	if (run->ended_at.ms == 0) {
		begin_section(rp, "To resume, if no process drives the run");
		put_kafops(rp, "--resume", "");
	} else if (run->by_state[PART_DONE] + run->by_state[PART_FAILED] > 0) {
		begin_section(rp, "To undo");
		put_kafops(rp, "--undo", with_throttles(rp, ""));
	} else {
		return;
	}
	put(rp, "",
		"Add --cluster or --zookeeper to see what would happen. Then add --operate "
		"--execute.");
}

void run_report(const struct run *run, const struct cluster *cl, struct strbuf *out)
{
	struct run_reporter rp = { .run = run, .cl = cl, .out = out, .ar = arena_new(0) };

	put_head(&rp);
	put_partitions(&rp, "Failed or refused", PART_REFUSED, PART_FAILED);
	put_partitions(&rp, "Cancelled", PART_CANCELLED, PART_CANCELLED);
	put_partitions(&rp, "In progress", PART_SUBMITTED, PART_IN_SYNC);
	put_partitions(&rp, "Not started", PART_WAITING, PART_WAITING);
	put_partitions(&rp, "Done", PART_DONE, PART_DONE);
	put_leftovers(&rp);
	put_throttles(&rp);
	put_timeline(&rp);
	put_commands(&rp);
	put_next_step(&rp);
	arena_free(&rp.ar);
}
