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
#include "core/reassign/plan_goal.h"
#include "core/run/part.h"
#include "core/run/run_counts.h"
#include "core/run/run_layout.h"
#include "core/run/unmet.h"
#include "core/throttles/throttle_effect.h"
#include "view/moves/run_text.h"
#include "view/text/load_table.h"

enum { COLUMNS = 78, LISTED_MAX = 50 };

struct run_reporter {
	const struct run_entry *entry;
	const struct run *run;
	struct run_options options;
	bool is_whole;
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
	utf8_put_line(rp->out, text, false);
}

/* Wraps the text to the right of its label. */
__attribute__((format(printf, 3, 4))) static void put(
	struct run_reporter *rp, const char *label, const char *fmt, ...)
{
	int indent = *label ? REPORT_LABEL_COLUMNS : 2;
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
	return rp->is_whole || rp->n_listed++ < LISTED_MAX;
}

static void begin_section(struct run_reporter *rp, const char *heading)
{
	if (rp->n_listed > LISTED_MAX)
		put(rp, "", "and %zu more, which the saved report lists",
			rp->n_listed - LISTED_MAX);
	rp->heading = heading;
	rp->n_listed = 0;
}

static const char *date_text(struct run_reporter *rp, wall_ms at)
{
	return arena_printf(rp->ar, "%.10s", UNITS_RFC3339(at));
}

static const char *clock_text(struct run_reporter *rp, wall_ms at)
{
	char text[UNITS_TEXT_MAX] = "";

	return arena_printf(rp->ar, "%.8s", units_rfc3339(text, at) + strlen("2026-01-02T"));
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

const char *run_command(const struct run_entry *entry, struct run_options options,
	const char *words, struct arena *ar)
{
	SCOPED_STRBUF(line);

	strbuf_printf(&line, "kafops reassign%s%s %s ", options.cluster, options.folder, words);
	strbuf_put_shell(&line, entry->argument);
	return strbuf_to_arena(&line, ar);
}

const char *run_left_text(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	size_t n_open = run_count_started(run) + run->by_state[PART_WAITING];
	struct ids brokers = { 0 };
	SCOPED_STRBUF(text);

	if (n_open > 0)
		strbuf_put(&text, str_counted(ar, n_open, "unfinished partition"));
	for (size_t i = 0; i < run->n_rates; i++)
		if (run_rate_remains(run, &run->rates[i], cl))
			ids_add(&brokers, run->rates[i].broker);
	ids_sort(&brokers);
	if (brokers.n > 0)
		strbuf_printf(&text, "%sthe throttle on broker%s", text.len ? ", and " : "",
			brokers.n > 1 ? "s" : "");
	for (size_t i = 0; i < brokers.n; i++)
		strbuf_printf(&text, "%s %d%s", i ? "," : "", brokers.v[i],
			cluster_broker_alive(cl, brokers.v[i]) == KNOW_ABSENT ? " (down)" : "");
	ids_fini(&brokers);
	if (text.len == 0)
		strbuf_put(&text, run->n_topics > 0 ? "the throttle lists" : "the final check");
	return strbuf_to_arena(&text, ar);
}

const char *run_stalled_text(const struct run_entry *entry, struct arena *ar)
{
	return arena_printf(ar,
		RUN_DRIVER_STALLED ", so no partition starts. "
				   "To take over, use --resume, --control or --cancel.",
		entry->holder);
}

const char *run_finding_text(const struct plan_finding *finding, struct arena *ar)
{
	if (!finding->topic || finding->partition < 0)
		return arena_strdup(ar, finding->text);
	return arena_printf(ar, "%s %d: %s", finding->topic, finding->partition, finding->text);
}

/* The run file has neither the present replicas nor the leaders, so the cluster decides. */
const char *run_restored_text(const struct run *run, const struct cluster *cl, struct arena *ar)
{
	size_t n_cancelled = 0, n = 0, n_not_preferred = 0;
	SCOPED_STRBUF(text);

	if (!cl || cluster_is_stale(cl) || run->only_cancels)
		return NULL;
	for (size_t i = 0; i < run->n_parts; i++) {
		const struct run_part *part = &run->parts[i];

		if (part->state != PART_CANCELLED || part_keeps_replicas(part))
			continue;
		const struct partition *pt = part_lookup(cl, &part->original);

		n_cancelled++;
		if (!pt || !part_is_at(pt, &part->original))
			continue;
		n++;
		n_not_preferred += pt->leader != pt->ids[0];
	}
	if (n == 0)
		return NULL;
	if (n < n_cancelled)
		strbuf_printf(&text, "%s of ", UNITS_COUNT((int64_t)n));
	strbuf_printf(&text, "%s %s original replicas", str_counted(ar, n_cancelled, "partition"),
		n > 1 ? "have their" : "has its");
	if (n_not_preferred == 0 && n > 1)
		strbuf_put(&text, ", and their preferred leaders lead.");
	else if (n_not_preferred == 0)
		strbuf_put(&text, ", and its preferred leader leads.");
	else if (n > 1)
		strbuf_printf(&text, ". In %s of them, the preferred leader doesn't lead.",
			UNITS_COUNT((int64_t)n_not_preferred));
	else
		strbuf_put(&text, ", but its preferred leader doesn't lead.");
	return strbuf_to_arena(&text, ar);
}

/* "orders 3: 1,2 -> 1,4; broker 1: /d1 -> /d2" */
static const char *change_text(struct run_reporter *rp, const struct run_part *part)
{
	const struct plan_entry *from = &part->original, *to = &part->target;
	bool is_cancelled = part->state == PART_CANCELLED;
	const char *arrow = is_cancelled && !part->has_arrived ? ", not moved to" : " ->";
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "%s %d: %s", to->topic, to->partition,
		ids_text(from->replicas, from->n_replicas, rp->ar));
	if (!part_keeps_replicas(part))
		strbuf_printf(
			&text, "%s %s", arrow, ids_text(to->replicas, to->n_replicas, rp->ar));
	for (size_t i = 0; i < to->n_replicas; i++) {
		const char *old_dir = plan_dir_on(from, to->replicas[i]), *dir = plan_dir(to, i);

		if (dir && old_dir && !str_same(dir, old_dir))
			strbuf_printf(&text, "; %sbroker %d: %s -> %s",
				is_cancelled ? "planned for " : "", to->replicas[i], old_dir, dir);
	}
	return strbuf_to_arena(&text, rp->ar);
}

/* A heading for each state, so that many cancels don't hide a failure. */
static void put_partitions(
	struct run_reporter *rp, const char *heading, enum part_state first, enum part_state last)
{
	const char *restored =
		first == PART_CANCELLED ? run_restored_text(rp->run, rp->cl, rp->ar) : NULL;

	begin_section(rp, heading);
	if (restored)
		put(rp, "", "%s", restored);
	for (size_t i = 0; i < rp->run->n_parts; i++) {
		const struct run_part *part = &rp->run->parts[i];

		if (part->state < first || part->state > last || !has_room(rp))
			continue;
		put_line(rp, arena_printf(rp->ar, "  %s", change_text(rp, part)));
		if (part->error)
			put(rp, " ", "%s", part->error);
	}
}

static void put_unmet(struct run_reporter *rp)
{
	struct plan *unmet = run_unmet(rp->run, rp->cl);

	begin_section(rp, "Needs attention");
	for (size_t i = 0; i < unmet->n_findings; i++) {
		const struct plan_finding *fi = &unmet->findings[i];

		if (run_needs_attention(rp->run, fi) && has_room(rp))
			put(rp, "", "%s", run_finding_text(fi, rp->ar));
	}
	plan_free(&unmet);
}

static void put_loads(struct run_reporter *rp, const struct plan_layout *layout)
{
	enum { ID_COLUMNS = 10 };

	put_line(rp, load_table_heading(ID_COLUMNS, rp->ar));
	for (size_t i = 0; i < rp->cl->n_brokers; i++) {
		int32_t id = rp->cl->brokers[i]->id;

		put_line(rp,
			load_table_row(ID_COLUMNS, id, layout_load_of(layout, id, LAYOUT_BEFORE),
				layout_load_of(layout, id, LAYOUT_AFTER), rp->ar));
	}
}

static void put_layout(struct run_reporter *rp)
{
	const struct run *run = rp->run;

	if (!rp->cl || !run->ended_at.ms || run->only_cancels || run->by_state[PART_DONE] == 0 ||
		!cluster_assignments_are_whole(rp->cl))
		return;
	struct run_layout *rl = run_layout_new(run, rp->cl);
	struct layout_verdict verdict = layout_verdict(rl->layout);

	if (!rl->has_moved_since) {
		begin_section(rp, "Brokers without and with this run, by the present sizes");
		put_loads(rp, rl->layout);
		for (enum layout_remark remark = 0; remark < LAYOUT_REMARKS; remark++)
			if (verdict.has[remark])
				put(rp, "", "%s", layout_text(rl->layout, remark, NULL, rp->ar));
	}
	run_layout_free(&rl);
}

static const char *rate_after(struct run_reporter *rp, const struct run_rate *rate)
{
	const char *value;

	if (!run_rate_now(rate, rp->cl, &value))
		return "unknown";
	return value ? value : "not set";
}

static void put_throttles(struct run_reporter *rp)
{
	const struct plan_settings *settings = &rp->run->settings.plan;
	struct timetable tt = plan_timetable(settings, rp->run->started_at);

	begin_section(rp, "The throttle varies. The timeline has each change");
	if (settings->timetable)
		put(rp, "", "last timetable %s; by its clock, the run started on %s",
			settings->timetable, timetable_clock(&tt, rp->run->started_at, rp->ar));
	if (settings->give_way)
		put(rp, "", "last gave way to %s", settings->give_way);
	begin_section(rp, "Throttle rates, in bytes per second");
	for (size_t i = 0; i < rp->run->n_rates; i++) {
		const struct run_rate *rate = &rp->run->rates[i];
		const char *remark =
			rp->run->ended_at.ms ? " (not restored)" : " (not restored yet)";

		if (!run_rate_remains(rp->run, rate, rp->cl))
			remark = "";
		put(rp, "", "broker %d, %s rate: before %s, now %s%s", rate->broker,
			rate->setting == THROTTLE_DIR_RATE ? "log-dir" : "follower",
			rate->before ? rate->before : "not set", rate_after(rp, rate),
			rp->run->settings.preserves_throttles ? " (--preserve-throttles)" : remark);
	}
}

static void put_measured(struct run_reporter *rp)
{
	bool has_changed = run_has_changed_throttle(rp->run);
	bool is_at_floor = false;

	begin_section(
		rp, "Measured copy rates. Kafka allows a burst, so a short copy can be faster");
	for (size_t i = 0; i < rp->run->n_rates; i++) {
		const struct run_rate *rate = &rp->run->rates[i];
		const char *verdict = rate->excess ? " (exceeded)" : " (held)";

		if (run_rate_mean(rate) < 0)
			continue;
		put(rp, "", "broker %d%s: %s, %sthrottle %s/s%s", rate->broker,
			rate->setting == THROTTLE_DIR_RATE ? ", log dirs" : "",
			run_measured_text(rp->run, rate, rp->ar), has_changed ? "last " : "",
			UNITS_BYTES(rate->throttle), has_changed && rate->excess ? "" : verdict);
		if (has_changed && rate->excess) /* this text has the throttle of that time */
			put(rp, "", "(exceeded) %s", rate->excess);
		if (!rate->excess && rate->throttle < THROTTLE_FLOOR)
			is_at_floor |= run_rate_mean(rate) > rate->throttle;
	}
	if (is_at_floor)
		put(rp, "", "Kafka can't slow a copy below one fetch (up to 1 MiB) in 11 s.");
}

static void put_timeline(struct run_reporter *rp)
{
	const char *date = date_text(rp, rp->run->started_at);

	begin_section(rp, "Timeline (UTC)");
	for (size_t i = 0; i < rp->run->n_notes; i++) {
		const struct run_note *note = &rp->run->notes[i];

		if (run_note_is_routine(note))
			continue;
		if (!str_same(date, date_text(rp, note->at))) {
			date = date_text(rp, note->at);
			put(rp, "", "%s", date);
		}
		put(rp, arena_printf(rp->ar, "  %s", clock_text(rp, note->at)), "%s", note->text);
	}
	if (rp->run->sent_at.ms)
		put(rp, "", "For the requests, see kafops journal.");
}

static void put_kafops(struct run_reporter *rp, const char *option, const char *rest)
{
	put_line(rp,
		arena_printf(rp->ar, "  %s%s", run_command(rp->entry, rp->options, option, rp->ar),
			rest));
}

static void put_tool(struct run_reporter *rp, const char *tool, const char *rest)
{
	SCOPED_STRBUF(line);

	strbuf_printf(&line, "  kafka-%s.sh --bootstrap-server ", tool);
	if (str_same(tool, "leader-election"))
		tool_put_election_server(&line, rp->cl, BROKER_NONE);
	else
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

static const char *with_option(
	struct run_reporter *rp, const char *text, const char *option, const char *value)
{
	SCOPED_STRBUF(line);

	if (!value)
		return text;
	strbuf_printf(&line, "%s %s ", text, option);
	strbuf_put_shell(&line, value);
	return strbuf_to_arena(&line, rp->ar);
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
		"Unlike kafops, Kafka's tool starts all moves at once, and removes the "
		"throttle rates of all brokers at the end.%s",
		rp->cl && !behaviour_of(rp->cl)->may_break_dir_moves
			? ""
			: " On Kafka 2.6 to 3.8, keep --any-log-dir, or the tool can take "
			  "a log dir offline.");
}

/* Sets cordoned.log.dirs to `dirs`, or removes the setting if `dirs` is empty. */
static void put_cordon_command(struct run_reporter *rp, int32_t broker, const char *dirs)
{
	const char *alter = arena_printf(rp->ar, "--alter --broker %d", broker);
	const char *setting = arena_printf(rp->ar, "cordoned.log.dirs=[%s]", dirs);

	if (*dirs)
		put_tool(rp, "configs", with_option(rp, alter, "--add-config", setting));
	else
		put_tool(rp, "configs",
			with_option(rp, alter, "--delete-config", "cordoned.log.dirs"));
}

/* Without `path`, for the whole broker. Both commands keep the broker's other cordons. */
static void put_cordon(struct run_reporter *rp, const struct broker *br, const char *path)
{
	if (!br || !br->link.has_cordons || !br->disks || (!path && br->replicas > 0))
		return;
	const struct disk_dir *emptied = path ? disks_dir(br->disks, path) : NULL;
	const char *wanted = "*";
	SCOPED_STRBUF(present);

	if (disks_are_cordoned(br->disks) || (emptied && emptied->is_cordoned))
		return;
	for (size_t i = 0; i < br->disks->n_dirs; i++)
		if (br->disks->dirs[i].is_cordoned)
			strbuf_printf(
				&present, "%s%s", present.len ? "," : "", br->disks->dirs[i].path);
	if (path)
		wanted = arena_printf(rp->ar, "%s%s%s", present.s, present.len ? "," : "", path);
	begin_section(rp,
		arena_printf(rp->ar, "To keep new topics off %sbroker %d, cordon it",
			path ? arena_printf(rp->ar, "%s of ", path) : "", br->id));
	put_cordon_command(rp, br->id, wanted);
	put(rp, "", "A cordon blocks an undo, a cancel and a rescue. To lift it:");
	put_cordon_command(rp, br->id, present.s);
}

static void put_cordons(struct run_reporter *rp)
{
	const struct run *run = rp->run;
	const struct goal *emptier = run->goal.emptier;

	if (!rp->cl || !run->ended_at.ms || run->is_goal_missed ||
		run->by_state[PART_DONE] < run->n_parts)
		return;
	for (size_t i = 0; i < run->goal.drained.n; i++)
		put_cordon(rp, cluster_broker_find(rp->cl, run->goal.drained.v[i]), NULL);
	if (emptier)
		put_cordon(rp, cluster_broker_find(rp->cl, emptier->brokers.v[0]), emptier->dir);
}

bool run_has_emptied(const struct run *run, const struct broker *br)
{
	const struct ids *drained = &run->goal.drained;

	if (!br || br->replicas > 0 || !run->ended_at.ms || run->is_goal_missed)
		return false;
	return ids_has(drained->v, drained->n, br->id);
}

static void put_retirement(struct run_reporter *rp, const struct broker *br)
{
	if (!run_has_emptied(rp->run, br))
		return;
	begin_section(rp, arena_printf(rp->ar, "To retire broker %d", br->id));
	if (br->up) {
		put_line(rp,
			arena_printf(
				rp->ar, "  kafops safe-to-stop%s %d", rp->options.cluster, br->id));
		put(rp, "", "If that says SAFE, stop the broker.");
	}
	if (!behaviour_of(rp->cl)->keeps_registrations) {
		put(rp, "",
			"Kafka forgets a stopped broker. An open console counts it as down, until "
			"you open its line in view 1 and choose \"Forget broker\".");
		return;
	}
	put(rp, "", "A stopped broker counts as down, until you unregister it:");
	put_line(rp,
		arena_printf(rp->ar, "  kafops unregister%s --operate --execute %d",
			rp->options.cluster, br->id));
}

static void put_next_step(struct run_reporter *rp)
{
	const struct run *run = rp->run;

	if (run->ended_at.ms == 0) {
		begin_section(rp, "To resume, if no process drives the run");
		put_kafops(rp, "--resume", run_resume_options(run));
	} else if (run_can_undo(run)) {
		const char *options = with_option(
			rp, with_throttles(rp, ""), "--timetable", run->settings.plan.timetable);

		begin_section(rp, "To undo");
		put_kafops(rp, "--undo",
			with_option(rp, options, "--give-way", run->settings.plan.give_way));
		if (run->settings.plan.timetable)
			put(rp, "", "A new run counts the hours in the time zone of its host.");
	} else {
		return;
	}
	put(rp, "", "This only shows what would happen. To do it, add: --operate --execute");
}

void run_report(const struct run_entry *entry, struct run_options options, const struct cluster *cl,
	bool is_whole, struct strbuf *out)
{
	struct run_reporter rp = { entry, entry->run, options, is_whole, cl, out,
		.ar = arena_new(0) };

	run_ticket(entry, cl, out);
	put_unmet(&rp);
	put_layout(&rp);
	put_partitions(&rp, "Failed or refused", PART_REFUSED, PART_FAILED);
	put_partitions(&rp, "Cancelled", PART_CANCELLED, PART_CANCELLED);
	put_partitions(&rp, "In progress", PART_SUBMITTED, PART_IN_SYNC);
	put_partitions(&rp, "Not started", PART_WAITING, PART_WAITING);
	put_partitions(&rp,
		entry->run->only_cancels
			? "Done"
			: "Done, and verified: replicas and log dirs are as planned",
		PART_DONE, PART_DONE);
	put_measured(&rp);
	put_throttles(&rp);
	put_timeline(&rp);
	put_commands(&rp);
	put_cordons(&rp);
	for (size_t i = 0; cl && i < cl->n_brokers; i++)
		put_retirement(&rp, cl->brokers[i]);
	put_next_step(&rp);
	arena_free(&rp.ar);
}
