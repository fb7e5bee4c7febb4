/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the summary, the findings and the forecast of a plan as lines. */
#include "view/plans/forecast_text.h"

#include <string.h>

#include "base/array.h"
#include "base/minmax.h"
#include "base/shorten.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/reassign/plan_harms.h"
#include "core/reassign/plan_loss.h"
#include "core/reassign/plan_outage.h"
#include "core/throttles/throttle_advice.h"
#include "view/list/table.h"
#include "view/text/disk_text.h"
#include "view/text/load_table.h"

enum {
	LABEL_COLUMNS = PLAN_LABEL_COLUMNS,
	TEXT_COLUMNS_MIN = 20,
	FORECAST_COLUMNS = 78,
	ID_COLUMNS = 6,
	DIR_COLUMNS = 17,
	DIR_COLUMNS_MAX = 41 /* at FORECAST_COLUMNS */
};
enum { OUTAGES_SHOWN = 20, LOSSES_SHOWN = 3, WHOLE_WARNINGS_SHOWN = 4 };

struct writer {
	struct arena *ar;
	int width;
	struct plan_line *v;
	size_t n, cap;
};

static const char no_throttle[] = "unknown without a throttle";
static const struct plan_line plain = { .partition = -1 };

static void add_line(struct writer *wr, struct plan_line line, const char *text)
{
	line.text = text;
	*array_push(wr->v, wr->n, wr->cap) = line;
}

static void add_wrapped(
	struct writer *wr, struct plan_line line, const char *label, const char *text)
{
	int room = wr->width - LABEL_COLUMNS;
	size_t columns = (size_t)(room > TEXT_COLUMNS_MIN ? room : TEXT_COLUMNS_MIN);

	for (; *text; label = "") {
		size_t n = utf8_fit_words(text, columns), most = utf8_fit(text, columns);

		n = n < most ? n : most;
		add_line(wr, line,
			arena_printf(wr->ar, "%-*s%.*s", LABEL_COLUMNS, label, (int)n, text));
		text += n + strspn(text + n, " ");
	}
}

static struct plan_lines take_lines(struct writer *wr)
{
	struct plan_lines lines = { NULL, wr->n };

	if (wr->n > 0)
		lines.v = memcpy(
			arena_alloc(wr->ar, wr->n * sizeof(*wr->v)), wr->v, wr->n * sizeof(*wr->v));
	mem_free(&wr->v);
	return lines;
}

const char *plan_summary_text(const struct plan_totals *totals, struct arena *ar)
{
	const char *copy = totals->n_unsized ? "size unknown" : "no data to copy";

	/* The errors may be the reason why the plan has no changes. */
	if (totals->n_changed == 0 && totals->n_errors > 0)
		return arena_printf(ar, "%s, %s", str_counted(ar, totals->n_errors, "error"),
			str_counted(ar, totals->n_warnings, "warning"));
	if (totals->bytes > 0)
		copy = arena_printf(ar, "%s%s to copy", totals->n_unsized ? "at least " : "",
			UNITS_BYTES(totals->bytes));
	return arena_printf(ar, "%s change%s, %s; %s, %s",
		str_counted(ar, totals->n_changed, "partition"), totals->n_changed == 1 ? "s" : "",
		copy, str_counted(ar, totals->n_errors, "error"),
		str_counted(ar, totals->n_warnings, "warning"));
}

/* The findings of one kind. */
struct group {
	const char *kind;
	enum severity severity;
	size_t n_shown, n_folded;
	struct writer lines;
};

struct groups {
	struct group *v;
	size_t n, cap, per_kind;
	struct writer empty;
};

/* The most harmful first. All other warnings follow, in the order of the check. */
static const char *const harmful_warnings[] = {
	/* The plan may not be meant for this cluster. */
	"other-cluster",
	/* Records or their copies can be lost. */
	"data-loss", "unclean-election", "old-copy", "less-protection", "fewer-replicas",
	"no-spare-replica", "isr-dropped", "metadata-log", "brokers-differ",
	/* Clients or log dirs can stop. */
	"outage", "below-min-isr", "named-dir-unsafe", "dir-nearly-full", "no-throttle",
	/* A later failure costs more. */
	"rack-spread", "dead-replica", "mixed-replication",
	/* The run can get stuck. */
	"no-controller", "no-leader", "replica-refused", "topic-id-changed", "out-of-sync",
	"throttle-too-low", "dir-move-may-stall",
	/* The goal isn't reached. */
	"goal-missed", "broker-not-empty", "dir-not-empty", NULL
};

static bool is_more_harmful(const struct plan_finding *finding, const struct group *other)
{
	if (finding->severity != SEVERITY_WARNING || other->severity != SEVERITY_WARNING)
		return false;
	for (const char *const *kind = harmful_warnings; *kind; kind++) {
		if (str_same(*kind, other->kind))
			return false;
		if (str_same(*kind, finding->kind))
			return true;
	}
	return false;
}

static struct group *group_of(struct groups *groups, const struct plan_finding *finding)
{
	bool stands_alone = str_same(finding->kind, "brokers-differ"); /* one for each setting */
	struct group *group;

	for (size_t i = groups->n; !stands_alone && i-- > 0;)
		if (groups->v[i].severity == finding->severity &&
			str_same(groups->v[i].kind, finding->kind))
			return &groups->v[i];
	group = array_push(groups->v, groups->n, groups->cap);
	for (; group > groups->v && is_more_harmful(finding, group - 1); group--)
		*group = group[-1];
	*group = (struct group){
		.kind = finding->kind, .severity = finding->severity, .lines = groups->empty
	};
	return group;
}

/* "orders 3 (line 2, column 5): ", or the part of it that the finding has. */
static const char *place_text(const struct plan_finding *finding, struct arena *ar)
{
	const char *name = finding->topic;

	if (name && finding->partition >= 0)
		name = arena_printf(ar, "%s %d", name, finding->partition);
	if (name && finding->line)
		return arena_printf(
			ar, "%s (line %u, column %u): ", name, finding->line, finding->column);
	if (finding->line)
		return arena_printf(ar, "line %u, column %u: ", finding->line, finding->column);
	return name ? arena_printf(ar, "%s: ", name) : "";
}

/* One partition is an example for the others, but one broker or run isn't. */
static size_t most_shown(const struct groups *groups, const struct plan_finding *finding)
{
	if (finding->severity == SEVERITY_WARNING && finding->partition < 0)
		return MAX(groups->per_kind, WHOLE_WARNINGS_SHOWN);
	return groups->per_kind;
}

static bool add_finding(const struct plan_finding *finding, void *ctx)
{
	static const char *const labels[] = {
		[SEVERITY_INFO] = "NOTE", [SEVERITY_WARNING] = "WARNING", [SEVERITY_ERROR] = "ERROR"
	};
	struct groups *groups = ctx;
	struct group *group = group_of(groups, finding);
	struct plan_line line = { .severity = finding->severity, .partition = finding->partition };
	struct arena *ar = group->lines.ar;

	if (group->n_shown >= most_shown(groups, finding)) {
		group->n_folded++;
		return true;
	}
	group->n_shown++;
	line.topic = finding->topic ? arena_strdup(ar, finding->topic) : NULL;
	add_wrapped(&group->lines, line, labels[finding->severity],
		arena_printf(ar, "%s%s", place_text(finding, ar), finding->text));
	return true;
}

static const struct plan_line advice = { .partition = -1, .role = LINE_ADVICE };
static const struct plan_line command = { .partition = -1, .role = LINE_COMMAND };

static void add_more_commands(struct writer *wr, size_t n)
{
	add_wrapped(wr, advice, "",
		arena_printf(wr->ar, "and %s, which kafops plan --json lists",
			str_counted(wr->ar, n, "more command")));
}

static void add_loss_advice(struct writer *wr, const struct plan_check *ck)
{
	struct plan_losses losses = plan_losses_of(ck, wr->ar);
	size_t n = 0;

	if (!plan_lacks_consent(ck, HARM_LOSS))
		return;
	for (size_t i = 0; i < losses.n; i++) {
		if (!losses.v[i].keep)
			continue;
		if (n == 0)
			add_wrapped(wr, advice, "DO", "To keep the records, run this first:");
		if (n++ < LOSSES_SHOWN)
			add_line(wr, command, arena_printf(wr->ar, "  %s", losses.v[i].keep));
	}
	if (n > LOSSES_SHOWN)
		add_more_commands(wr, n - LOSSES_SHOWN);
}

static void add_config_commands(struct writer *wr, struct plan_outages outages, bool restores)
{
	size_t n = 0;

	for (const struct plan_outage *it = outages.v; it < outages.v + outages.n; it++)
		if (!it->is_accepted && n++ < OUTAGES_SHOWN)
			add_line(wr, command,
				arena_printf(wr->ar, "  %s", restores ? it->restore : it->lower));
	if (n > OUTAGES_SHOWN)
		add_more_commands(wr, n - OUTAGES_SHOWN);
}

static void add_min_isr_advice(struct writer *wr, struct plan_outages outages)
{
	for (const struct plan_outage *it = outages.v; it < outages.v + outages.n; it++)
		if (!it->is_accepted && !it->lower) {
			add_wrapped(wr, advice, "DO",
				arena_printf(wr->ar,
					"Topic %s has an offline partition, which would stay "
					"offline after a change of min ISR. End that outage first: "
					"see kafops rescue.",
					it->topic));
			return;
		}
	add_wrapped(wr, advice, "DO", "To avoid the outage, lower min ISR before the run:");
	add_config_commands(wr, outages, false);
	add_wrapped(wr, advice, "", "Copy this now, to restore min ISR after the run:");
	add_config_commands(wr, outages, true);
}

static void add_outage_advice(struct writer *wr, const struct plan_check *ck)
{
	struct plan_outages outages = plan_outages_of(ck, wr->ar);

	for (size_t i = 0; i < outages.n; i++)
		if (!outages.v[i].is_accepted) {
			add_min_isr_advice(wr, outages);
			return;
		}
}

struct plan_lines plan_finding_lines(
	const struct plan_check *ck, size_t per_kind, int width, struct arena *ar)
{
	struct writer wr = { .ar = ar, .width = width };
	struct groups groups = { .per_kind = per_kind, .empty = wr };

	plan_check_skim(ck, per_kind, add_finding, &groups);
	for (size_t g = 0; g < groups.n; g++) {
		struct group *group = &groups.v[g];
		struct plan_line more = { .severity = group->severity, .partition = -1 };
		bool is_outdated_by_edit = str_same(group->kind, "nothing-to-do") &&
			plan_check_totals(ck).n_changed > 0;

		for (size_t i = 0; i < group->lines.n && !is_outdated_by_edit; i++)
			*array_push(wr.v, wr.n, wr.cap) = group->lines.v[i];
		if (group->n_folded > 0)
			add_wrapped(&wr, more, "",
				arena_printf(ar, "and %s more like this",
					UNITS_COUNT((int64_t)group->n_folded)));
		if (str_same(group->kind, "data-loss"))
			add_loss_advice(&wr, ck);
		mem_free(&group->lines.v);
		if (group->severity == SEVERITY_ERROR &&
			(g + 1 == groups.n || group[1].severity != SEVERITY_ERROR))
			add_outage_advice(&wr, ck);
	}
	mem_free(&groups.v);
	return take_lines(&wr);
}

static const char *copy_text(const struct forecast *fc, struct arena *ar)
{
	const char *size = fc->bytes < 0 ? "an unknown amount" : UNITS_BYTES(fc->bytes);
	const char *targets;
	size_t n_targets = 0;

	for (size_t i = 0; i < fc->n_brokers; i++)
		n_targets += fc->brokers[i].bytes_in != 0;
	if (fc->bytes == 0)
		return "no data";
	if (n_targets == 0)
		return arena_printf(ar, "%s%s", size, fc->changes_dirs ? " between log dirs" : "");
	targets = arena_printf(ar, "%s to %s%s", size, str_counted(ar, n_targets, "broker"),
		fc->changes_dirs ? " and between log dirs" : "");
	if (fc->throttle <= 0)
		return fc->limit.setting ? targets : arena_printf(ar, "%s, no throttle", targets);
	if (fc->timetable)
		return arena_printf(ar, "%s, by the timetable %s, and at other times at most %s",
			targets, fc->timetable, throttle_rate_text(fc->throttle, ar));
	return arena_printf(ar, "%s, at most %s%s", targets, throttle_rate_text(fc->throttle, ar),
		n_targets > 1 ? " each" : "");
}

const char *forecast_time_text(const struct forecast *fc, struct arena *ar)
{
	char least[UNITS_TEXT_MAX];

	if (fc->never)
		return arena_printf(ar,
			"never: at %s/s, broker %d can't catch up with the producers. The rate "
			"must be above %s/s.",
			UNITS_BYTES(fc->limit.rate), fc->limit.broker,
			UNITS_BYTES(fc->lowest_rate));
	if (fc->is_blocked)
		return "unknown: a move waits for a replica or a leader";
	if (fc->bytes < 0)
		return "unknown";
	if (fc->bytes == 0 && fc->seconds_min <= 0)
		return "no copy to wait for";
	if (fc->seconds_min < 0)
		return fc->throttle > 0 ? "unknown" : no_throttle;
	units_dur(least, fc->seconds_min * 1000);
	if (fc->seconds_max < 0)
		return arena_printf(ar, "at least %s; the rate of some copies is unknown", least);
	return arena_printf(ar, "%s to %s%s", least, UNITS_DUR(fc->seconds_max * 1000),
		fc->knows_writes ? "" : ", longer if producers write (not measured)");
}

const char *bottleneck_text(const struct bottleneck *slowest, struct arena *ar)
{
	switch (slowest->kind) {
	case BOTTLENECK_TARGET:
		return arena_printf(ar, "broker %d, which has %s to receive", slowest->broker,
			UNITS_BYTES(slowest->amount));
	case BOTTLENECK_SENDER:
		return arena_printf(ar, "broker %d, which has %s to send", slowest->broker,
			UNITS_BYTES(slowest->amount));
	case BOTTLENECK_DIRS:
		return arena_printf(ar, "broker %d, which has %s to copy between its log dirs",
			slowest->broker, UNITS_BYTES(slowest->amount));
	case BOTTLENECK_PARALLEL:
		return arena_printf(ar, "--parallel, which allows %s at once",
			str_counted(ar, (size_t)slowest->amount, "partition"));
	case BOTTLENECK_CONTROLLER:
		return arena_printf(ar, "the controller, which has %s to move",
			str_counted(ar, (size_t)slowest->amount, "partition"));
	default:
		return NULL;
	}
}

/* Of any broker. */
static struct forecast_rate highest_rate(
	const struct forecast *fc, enum broker_rate kind, bool *has_change)
{
	struct forecast_rate most = { 0 };

	*has_change = false;
	for (size_t i = 0; i < fc->n_brokers; i++) {
		struct forecast_rate rate = fc->brokers[i].rates[kind];

		*has_change |= rate.now != rate.final;
		most.now = rate.now > most.now ? rate.now : most.now;
		most.final = rate.final > most.final ? rate.final : most.final;
	}
	return most;
}

static void add_traffic(struct writer *wr, const struct forecast *fc)
{
	bool has_change;
	struct forecast_rate led = highest_rate(fc, RATE_LED, &has_change);

	if (!has_change)
		highest_rate(fc, RATE_WRITTEN, &has_change);
	if (has_change)
		add_wrapped(wr, plain, "Traffic",
			arena_printf(wr->ar, "busiest leader %s/s now, %s/s after; measured for %s",
				UNITS_BYTES(led.now), UNITS_BYTES(led.final),
				UNITS_DUR(fc->measured + 500)));
}

static void add_totals(struct writer *wr, const struct forecast *fc, bool shows_time)
{
	const struct plan_line warning = { .severity = SEVERITY_WARNING, .partition = -1 };
	struct arena *ar = wr->ar;

	if (fc->n_left_out > 0)
		add_wrapped(wr, plain, "",
			arena_printf(ar, "not counted: %s with errors",
				str_counted(ar, fc->n_left_out, "partition")));
	if (shows_time)
		add_wrapped(wr, fc->never ? warning : plain, "Time", forecast_time_text(fc, ar));
	if (fc->even)
		add_wrapped(wr, plain, "Result", fc->even);
	/* A run that may end within Kafka's burst has no bottleneck worth naming. */
	if (fc->seconds_min > 0 && fc->bottleneck.kind != BOTTLENECK_NONE)
		add_wrapped(wr, plain, "Limit", bottleneck_text(&fc->bottleneck, ar));
	add_traffic(wr, fc);
	if (fc->limit.setting)
		add_wrapped(wr, warning, "",
			arena_printf(ar,
				"A throttle that is already set limits the copies: %s is %s/s on "
				"broker %d.",
				fc->limit.setting, UNITS_BYTES(fc->limit.rate), fc->limit.broker));
	if (!fc->never && fc->throttle > 0 && fc->rate_at_once >= fc->throttle)
		add_wrapped(wr, warning, "",
			arena_printf(ar,
				"If all partitions start at once, as with "
				"kafka-reassign-partitions, new writes alone need %s/s. Raise the "
				"throttle or split the plan.",
				UNITS_BYTES(fc->rate_at_once)));
}

static const char *short_bytes(struct arena *ar, int64_t bytes)
{
	if (bytes <= 0)
		return bytes < 0 ? "?" : "0";
	return units_bytes_short(arena_alloc(ar, UNITS_TEXT_MAX), bytes);
}

static const char *fill_text(struct arena *ar, int64_t bytes, int64_t total)
{
	if (bytes < 0 || total <= 0)
		return short_bytes(ar, bytes);
	if (bytes / 10 >= total)
		return ">999%";
	return arena_printf(ar, "%d%%", disk_percent(bytes, total));
}

/* Paths that are cut can look the same, so they give way to the short names. */
static const char *dir_name(
	struct arena *ar, const struct forecast_broker *br, size_t at, size_t columns)
{
	struct disks disks = { .n_dirs = br->n_dirs };
	bool all_fit = true;

	for (size_t d = 0; d < br->n_dirs; d++)
		all_fit &= utf8_columns(br->dirs[d].path) <= columns;
	if (all_fit || br->n_dirs == 1)
		return br->dirs[at].path;
	disks.dirs = arena_alloc(ar, br->n_dirs * sizeof(*disks.dirs));
	for (size_t d = 0; d < br->n_dirs; d++)
		disks.dirs[d].path = arena_strdup(ar, br->dirs[d].path);
	return disk_label_cut(&disks, disk_dir_label(&disks, at, ar), columns, false, ar);
}

static const char *dir_text(
	struct arena *ar, const struct forecast_broker *br, size_t at, size_t columns)
{
	const struct forecast_dir *dir = &br->dirs[at];
	SCOPED_STRBUF(path);
	size_t used;

	used = shorten_name(&path, dir_name(ar, br, at, columns), columns, NULL, false);
	return arena_printf(ar, "%s%*s %5s %5s %5s", path.s, (int)(columns - used), "",
		fill_text(ar, dir->now, dir->total), fill_text(ar, dir->peak, dir->total),
		fill_text(ar, dir->final, dir->total));
}

static void add_broker(
	struct writer *wr, const struct forecast_broker *br, int id_columns, size_t dir_columns)
{
	struct arena *ar = wr->ar;
	const char *start = arena_printf(ar, "%*d %5s %5s", id_columns, br->id,
		short_bytes(ar, br->bytes_in), short_bytes(ar, br->bytes_out));
	int length = (int)strlen(start);

	for (size_t d = 0; d < br->n_dirs; d++) {
		const struct forecast_dir *dir = &br->dirs[d];

		if (dir->peak == dir->now && dir->final == dir->now)
			continue;
		add_line(wr, plain,
			arena_printf(
				ar, "%*s %s", length, start, dir_text(ar, br, d, dir_columns)));
		start = "";
	}
	if (*start)
		add_line(wr, plain,
			arena_printf(ar, "%s %s", start, br->n_dirs ? "no change" : "unknown"));
}

static int id_columns_of(const struct forecast *fc)
{
	int32_t highest = fc->n_brokers > 0 ? fc->brokers[fc->n_brokers - 1].id : 0;

	return MAX(ID_COLUMNS, (int)table_number_columns(highest));
}

static size_t dir_columns_of(const struct forecast *fc, int width)
{
	size_t most =
		DIR_COLUMNS_MAX + (size_t)(width > FORECAST_COLUMNS ? width - FORECAST_COLUMNS : 0);
	size_t columns = DIR_COLUMNS;

	most -= (size_t)(id_columns_of(fc) - ID_COLUMNS);
	for (size_t i = 0; i < fc->n_brokers; i++)
		for (size_t d = 0; d < fc->brokers[i].n_dirs; d++) {
			size_t need = utf8_columns(fc->brokers[i].dirs[d].path);

			columns = need > columns ? need : columns;
		}
	return columns < most ? columns : most;
}

static struct layout_load load_of(const struct forecast_broker *br, enum layout_side side)
{
	bool is_after = side == LAYOUT_AFTER;

	return (struct layout_load){ .bytes = br->bytes[side],
		.led_bytes = br->led_bytes[side],
		.replicas = is_after ? br->replicas_final : br->replicas_now,
		.leaders = is_after ? br->leaders_final : br->leaders_now };
}

/* Also of the brokers that don't change, because the table shows how even the cluster is. */
static void add_loads(struct writer *wr, const struct forecast *fc)
{
	const struct forecast_broker *end = fc->brokers + fc->n_brokers;
	int id_columns = id_columns_of(fc);
	bool has_change = false;

	for (const struct forecast_broker *br = fc->brokers; br < end; br++) {
		has_change |= br->bytes_in != 0 || br->replicas_now != br->replicas_final;
		has_change |= br->leaders_now != br->leaders_final;
		has_change |= br->led_bytes[LAYOUT_BEFORE] != br->led_bytes[LAYOUT_AFTER];
	}
	if (!has_change)
		return;
	add_line(wr, plain, "");
	add_line(wr, plain, load_table_heading(id_columns, wr->ar));
	for (const struct forecast_broker *br = fc->brokers; br < end; br++)
		add_line(wr, plain,
			load_table_row(id_columns, br->id, load_of(br, LAYOUT_BEFORE),
				load_of(br, LAYOUT_AFTER), wr->ar));
}

static bool has_copies(const struct forecast_broker *br)
{
	for (const struct forecast_dir *dir = br->dirs; dir && dir < br->dirs + br->n_dirs; dir++)
		if (br->is_affected && (dir->peak != dir->now || dir->final != dir->now))
			return true;
	return br->is_affected && (br->bytes_in != 0 || br->bytes_out != 0);
}

static void add_table(struct writer *wr, const struct forecast *fc)
{
	size_t dir_columns = dir_columns_of(fc, wr->width);
	int id_columns = id_columns_of(fc);
	bool has_heading = false;

	for (size_t i = 0; i < fc->n_brokers; i++) {
		if (!has_copies(&fc->brokers[i]))
			continue;
		if (!has_heading) {
			add_line(wr, plain, "");
			add_line(wr, plain,
				arena_printf(wr->ar, "%*s %5s %5s %-*s %5s %5s %5s", id_columns,
					"BROKER", "IN", "OUT", (int)dir_columns, "LOG DIR", "NOW",
					"PEAK", "END"));
		}
		has_heading = true;
		add_broker(wr, &fc->brokers[i], id_columns, dir_columns);
	}
}

/* Only an empty broker has an empty bar. */
static void put_bar(
	struct cell *line, struct arena *ar, struct broker_bytes bytes, int64_t most, int columns)
{
	int64_t signs =
		bytes.known > 0 ? (int64_t)((double)bytes.known * columns / (double)most + 0.5) : 0;

	if (!bytes.is_whole && bytes.known == 0) {
		cell_printf(line, ar, CELL_NORMAL, "%8s  %*s", "?", columns + 2, "");
		return;
	}
	cell_printf(line, ar, CELL_NORMAL, "%8s%c ", UNITS_BYTES(bytes.known),
		bytes.is_whole ? ' ' : '?');
	cell_append(line, ar,
		cell_meter(
			ar, CELL_CHART, signs + (bytes.known > 0 && signs == 0), columns, columns));
}

/* What a block of bars shows. */
enum { BARS_OF_SIZE = BROKER_RATES };

static struct broker_bytes bar_of(const struct forecast_broker *br, int block, bool is_after)
{
	if (block == BARS_OF_SIZE)
		return forecast_broker_bytes(br, is_after);
	int64_t rate = is_after ? br->rates[block].final : br->rates[block].now;

	return (struct broker_bytes){ rate > 0 ? rate : 0, rate >= 0 };
}

/* Also of the brokers that don't change, because the bars show how even the cluster is. */
static void add_bars(struct writer *wr, const struct forecast *fc, int block)
{
	static const char *const titles[] = { [RATE_LED] = "per second, as leader",
		[RATE_WRITTEN] = "per second, written",
		[BARS_OF_SIZE] = "size" };
	enum { TEXT_COLUMNS = 28, BAR_MAX = 50 };
	int id_columns = id_columns_of(fc);
	int columns = (wr->width - id_columns - TEXT_COLUMNS) / 2;
	bool has_change = false;
	int64_t most = 0;

	for (size_t i = 0; i < fc->n_brokers; i++) {
		int64_t before = bar_of(&fc->brokers[i], block, false).known;
		int64_t after = bar_of(&fc->brokers[i], block, true).known;

		has_change |= before != after;
		most = before > most ? before : most;
		most = after > most ? after : most;
	}
	if (!has_change)
		return;
	columns = columns < 1 ? 1 : columns < BAR_MAX ? columns : BAR_MAX;
	add_line(wr, plain, "");
	add_line(wr, plain,
		arena_printf(wr->ar, "%*s %8s  %-*s  %8s", id_columns, "BROKER", "BEFORE",
			columns + 2, titles[block], "AFTER"));
	for (size_t i = 0; i < fc->n_brokers; i++) {
		struct plan_line line = plain;

		cell_printf(&line.bars, wr->ar, CELL_NORMAL, "%*d ", id_columns, fc->brokers[i].id);
		put_bar(&line.bars, wr->ar, bar_of(&fc->brokers[i], block, false), most, columns);
		cell_printf(&line.bars, wr->ar, CELL_NORMAL, "  ");
		put_bar(&line.bars, wr->ar, bar_of(&fc->brokers[i], block, true), most, columns);
		add_line(wr, line, line.bars.text);
	}
}

struct plan_lines forecast_lines(const struct forecast *fc, struct arena *ar)
{
	struct writer wr = { .ar = ar, .width = FORECAST_COLUMNS };

	add_wrapped(&wr, plain, "Copy", copy_text(fc, ar));
	add_totals(&wr, fc, true);
	for (int block = 0; block < BARS_OF_SIZE; block++)
		add_bars(&wr, fc, block);
	add_loads(&wr, fc);
	add_table(&wr, fc);
	return take_lines(&wr);
}

struct plan_lines forecast_total_lines(const struct forecast *fc, int width, struct arena *ar)
{
	struct writer wr = { .ar = ar, .width = width };

	add_totals(&wr, fc, forecast_time_text(fc, ar) != no_throttle);
	return take_lines(&wr);
}

struct plan_lines forecast_table_lines(
	const struct forecast *fc, int width, bool has_bars, struct arena *ar)
{
	struct writer wr = { .ar = ar, .width = width };

	for (int block = 0; has_bars && block <= BARS_OF_SIZE; block++)
		add_bars(&wr, fc, block);
	add_table(&wr, fc);
	return take_lines(&wr);
}
