/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/vm_confirm.h"

#include "base/hash.h"
#include "base/mem.h"
#include "base/utf8.h"
#include "core/change/unsent.h"
#include "core/cluster/appraisal.h"
#include "core/cluster/outcome.h"
#include "core/cluster/tool_command.h"
#include "journal_wording.h"
#include "view/changes/appraisal_text.h"
#include "view/changes/batch_command.h"
#include "view/changes/finding_text.h"
#include "view/text/share_text.h"

enum { SHORT_LIST = 6, DETAIL_COLUMNS = 16, TOPIC_COLUMNS = 52 };

/* What follows the name of a topic that is to be deleted. */
#define TOPIC_ROW "%5s  %8s %9s %10s  %s"

/* All that one page is made of. */
struct confirm_page {
	struct page *pg;
	struct arena *ar;
	const struct change *cg;
	const struct command *cm;
	const struct command_facts *fa;
	const struct vm_confirm *vm;
	struct finding_group *groups;
	size_t n_groups;
	struct strbuf appraisal[2]; /* consumer groups and writes */
	bool warns[2];
};

#define put(cp, style, ...) page_text((cp)->pg, "", arena_printf((cp)->ar, __VA_ARGS__), style)

/* ---- the items ---- */

/* The widest name, at most `most`: a longer one gets a line of its own, for names are shown whole
 * where they are confirmed. */
static size_t name_columns(const struct command *cm, size_t most)
{
	size_t widest = 0;

	for (size_t i = 0; i < cm->n_items; i++) {
		size_t w = utf8_columns(cm->items[i].name);

		widest = w > widest && w <= most ? w : widest;
	}
	return widest;
}

static const char *detail_of(struct arena *ar, const struct command_item *it)
{
	const char *size = "?", *rate = NULL;

	if (it->detail != NULL)
		return it->detail;
	if (it->size_bytes >= 0)
		size = arena_strdup(ar, UNITS_BYTES_SO_FAR(it->size_bytes, it->size_is_whole));
	if (it->has_rates)
		rate = command_rate_text(ar, it->bytes_per_s, it->records_per_s);
	return arena_printf(ar, TOPIC_ROW, UNITS_COUNT(it->n_partitions),
		UNITS_COUNT(it->n_replicas), size, rate != NULL ? rate : "?",
		newest_record_text(&it->newest, ar));
}

static enum cell_style style_of(const struct command_item *it)
{
	if (it->is_deselected)
		return CELL_DIM;
	if (it->has_rates && (it->bytes_per_s > 0 || it->records_per_s > 0))
		return CELL_WRONG;
	return CELL_NORMAL;
}

static void put_items(struct confirm_page *cp)
{
	bool has_topics = cp->cm->items[0].detail == NULL;
	size_t room = page_columns(cp->pg), rest = has_topics ? TOPIC_COLUMNS : DETAIL_COLUMNS;
	size_t columns;

	if (cp->cm->ops->detail_columns > 0)
		rest = cp->cm->ops->detail_columns;
	columns = name_columns(cp->cm, room > rest ? room - rest : 0);
	if (has_topics)
		page_row(cp->pg, "", "",
			arena_printf(cp->ar, "%*s  " TOPIC_ROW, (int)columns, "", "PARTS",
				"REPLICAS", "SIZE", "WRITES", "NEWEST RECORD"),
			CELL_DIM);

	for (size_t i = 0; i < cp->cm->n_items; i++) {
		const struct command_item *it = &cp->cm->items[i];
		const char *name = it->name, *detail = detail_of(cp->ar, it);
		bool has_key = change_can_deselect(cp->cg);

		if (cp->cg->step == CHANGE_CONFIRMING && cp->cg->findings.words.part.marked)
			name = cp->cg->findings.words.part.marked;
		if (utf8_columns(name) > columns) {
			put(cp, CELL_NORMAL, "%s", name);
			name = "";
		}
		page_row(cp->pg, has_key ? arena_strdup(cp->ar, it->name) : "",
			has_key && !it->is_deselected ? "*" : "",
			arena_printf(cp->ar, "%s%*s  %s%s", name,
				(int)(columns - utf8_columns(name)), "",
				it->is_deselected ? "stays: " : "", detail),
			style_of(it));
	}
}

static const char *share_of(struct arena *ar, uint64_t part, uint64_t all)
{
	char share[UNITS_TEXT_MAX];

	if (all == 0)
		return "";
	share_text(share, part, all);
	return arena_printf(ar, " (%s)", share);
}

/* "Together 8 of 856 partitions (0.9 %), 105 GiB." */
static void put_totals(struct confirm_page *cp)
{
	struct command_totals sum = command_totals(cp->cm);
	size_t all = cp->fa->cl->n_partitions;

	put(cp, CELL_NORMAL, "%s%s of %s partitions%s, %s.", cp->cm->n_items > 1 ? "Together " : "",
		UNITS_COUNT((int64_t)sum.partitions), UNITS_COUNT((int64_t)all),
		share_of(cp->ar, sum.partitions, all), command_size_text(cp->ar, &sum));
}

/* ---- the findings ---- */

static void put_group(struct page *pg, const char *before, const struct finding_group *fg,
	enum severity sv, size_t n_items)
{
	static const char *const labels[] = { "", "!", "E" };
	static const enum cell_style styles[] = { CELL_DIM, CELL_DEGRADED, CELL_WRONG };
	enum cell_style style = styles[sv];
	SCOPED_STRBUF(text);

	if (finding_shows_use(fg->first))
		style = CELL_WRONG;
	strbuf_put(&text, before);
	finding_group_text(fg, n_items, pg->tb.names.cl, &text);
	page_text(pg, labels[sv], text.s, style);
}

static void put_left_out(struct confirm_page *cp)
{
	struct findings fs = command_left_out(cp->cm);
	size_t n;
	struct finding_group *groups = finding_groups(fs.v, fs.n, &n);

	for (size_t i = 0; i < n; i++)
		put_group(cp->pg, "Left out: ", &groups[i], SEVERITY_WARNING, 0);
	mem_free(&groups);
	findings_fini(&fs);
}

/* False: the item's row, a line of the appraisal or the question says the same. */
static bool is_listed(const struct confirm_page *cp, const struct finding *fi)
{
	if (str_same(fi->kind, "deselected"))
		return false;
	if (str_same(fi->kind, "many-topics"))
		return cp->cg->step == CHANGE_CHECKED && cp->cg->read_only == NULL;
	return fi->severity == SEVERITY_WARNING || !appraisal_text_covers(cp->fa->ap, fi);
}

/* Returns the number of entries. */
static size_t put_findings(struct confirm_page *cp, enum severity sv)
{
	size_t n = 0;

	for (enum warning_rank rank = 0; rank < WARNING_RANKS; rank++) {
		for (size_t i = 0; i < cp->n_groups; i++) {
			const struct finding *fi = cp->groups[i].first;

			if (fi->severity != sv || finding_rank(fi) != rank || !is_listed(cp, fi))
				continue;
			n++;
			put_group(cp->pg, "", &cp->groups[i], sv, cp->cm->n_items);
		}
	}
	if (n > 0 && sv != SEVERITY_INFO)
		page_gap(cp->pg);
	return n;
}

static void put_alert(struct confirm_page *cp, const char *title, const char *lines)
{
	if (lines == NULL || *lines == '\0')
		return;
	page_row(cp->pg, "", "", title, CELL_WRONG);
	while (*lines != '\0') {
		size_t n = strcspn(lines, "\n");

		put(cp, CELL_WRONG, "%.*s", (int)n, lines);
		lines += n + (lines[n] == '\n');
	}
	page_gap(cp->pg);
}

static void put_next_step(struct confirm_page *cp)
{
	const struct change *cg = cp->cg;

	if (cg->read_only != NULL)
		put(cp, CELL_WRONG, "Nothing can be sent in read-only mode.");
	else if (cg->offers_fallback)
		put(cp, CELL_NORMAL,
			"Kafka can't delete this topic on request. Press z to write the deletion "
			"marker in ZooKeeper instead. This bypasses Kafka's ACLs.");
	else if (cg->findings.n_errors > 0)
		put(cp, CELL_NORMAL,
			"Nothing can be sent until the errors are resolved. Press Esc to go back.");
	else
		put(cp, CELL_NORMAL,
			"Nothing has been sent yet. Press Enter to %s, or Esc to cancel.",
			cg->findings.words.answer != NULL ? "continue" : "send it");
}

/* Returns the end of the title: ": 1 error, 2 warnings". */
static const char *put_check(struct confirm_page *cp)
{
	const struct change *cg = cp->cg;
	bool asks = cg->step == CHANGE_CONFIRMING;
	size_t errors, warnings;

	if (!str_same(cg->refused, cg->read_only)) /* put_next_step explains read-only mode */
		put_alert(cp, "NOT SENT", cg->refused);
	put_alert(cp,
		arena_strdup(cp->ar,
			UNSENT(.event = arena_printf(
				       cp->ar, "CHANGED since you pressed %s", cp->cm->key))),
		cg->difference.s);
	errors = put_findings(cp, SEVERITY_ERROR);
	warnings = put_findings(cp, SEVERITY_WARNING);
	cp->pg->tb.title_style = errors > 0 ? CELL_WRONG : CELL_NORMAL;
	if (asks && warnings == 0)
		return "?";
	if (asks)
		return arena_printf(cp->ar, "? %s", str_counted(cp->ar, warnings, "warning"));
	return arena_printf(cp->ar, "%s%s%s%s", errors + warnings > 0 ? ": " : "",
		errors > 0 ? str_counted(cp->ar, errors, "error") : "",
		errors > 0 && warnings > 0 ? ", " : "",
		warnings > 0 ? str_counted(cp->ar, warnings, "warning") : "");
}

static void put_resets(struct confirm_page *cp)
{
	const struct reset_advice *advice = &cp->cg->findings.resets;
	SCOPED_STRBUF(server);

	if (advice->n == 0)
		return;
	page_gap(cp->pg);
	tool_put_server(&server, cp->fa->cl, BROKER_NONE);
	put(cp, CELL_NORMAL, "%s", advice->when);
	for (size_t i = 0; i < advice->n; i++)
		page_command(cp->pg, "",
			arena_printf(cp->ar, "kafops reset-offsets --bootstrap-server %s %s",
				server.s, advice->options[i]),
			"-");
	if (advice->n_omitted > 0)
		put(cp, CELL_DIM, TEXT_MORE_RESETS, advice->n_omitted);
}

/* A long list of items comes last, below what must be read. */
static void put_effect(struct confirm_page *cp)
{
	const struct command *cm = cp->cm;

	if (cm->n_items > 0 && cm->n_items <= SHORT_LIST && *cm->items[0].name != '\0') {
		put_items(cp);
		page_gap(cp->pg);
	}
	if (cm->n_items > 0 && cm->ops->effect == EFFECT_DELETES)
		put_totals(cp);
	page_text(cp->pg, "", cp->cg->findings.words.how, CELL_NORMAL);
	for (size_t i = 0; i < 2; i++)
		if (!cp->warns[i]) /* the warnings are listed together */
			page_text(cp->pg, "", cp->appraisal[i].s, CELL_NORMAL);
	put_left_out(cp);
	put_findings(cp, SEVERITY_INFO);
	put_resets(cp);
	if (cm->n_items <= SHORT_LIST)
		return;
	page_gap(cp->pg);
	put(cp, CELL_NORMAL, "All %zu %ss (PgDn shows more):", cm->n_items, cm->ops->noun);
	put_items(cp);
}

/* The next step comes last, as a question does, unless 80x24 would then hide it. */
static void put_effect_and_next_step(struct confirm_page *cp)
{
	enum { FIRST_SCREEN = 17 };
	struct page *pg = cp->pg;
	size_t start = pg->n_rows;

	if (cp->cm->n_items <= SHORT_LIST) {
		put_effect(cp);
		if (pg->n_rows > start)
			page_gap(pg);
		put_next_step(cp);
		if (pg->n_rows <= FIRST_SCREEN)
			return;
		pg->n_rows = start;
	}
	put_next_step(cp);
	page_gap(pg);
	put_effect(cp);
}

/* ---- the outcome ---- */

static void put_outcome(struct confirm_page *cp, const struct command_item *it, size_t columns)
{
	const struct {
		const char *word;
		enum cell_style style;
	} states[] = {
		[ITEM_UNKNOWN] = { "OUTCOME UNKNOWN", CELL_WRONG },
		[ITEM_FAILED] = { "refused or not sent", CELL_WRONG },
		[ITEM_NOT_SENT] = { "refused or not sent", CELL_WRONG },
		[ITEM_SENT] = { "sent, no answer yet", CELL_BUSY },
		[ITEM_LOST] = { "sent, checking the outcome", CELL_BUSY },
		[ITEM_DONE] = { command_done(cp->cm->ops, cp->fa->cl, true), CELL_NORMAL },
		[ITEM_PENDING] = { "not sent yet", CELL_DIM },
	};
	const char *text = states[it->state].word;
	size_t width = utf8_columns(it->name), gap = width < columns ? columns - width + 2 : 2;

	if (it->text != NULL)
		text = journal_text_has_state(it->text, text)
			? it->text
			: arena_printf(cp->ar, "%s: %s", text, command_item_why(it));
	text = arena_printf(cp->ar, "%s%*s%s", it->name, width > 0 ? (int)gap : 0, "", text);
	page_text(cp->pg, states[it->state].style == CELL_WRONG ? "E" : "", text,
		states[it->state].style);
}

static void put_progress(struct confirm_page *cp)
{
	const struct command *cm = cp->cm;
	struct command_totals sum = command_totals(cm);
	size_t n = cm->n_items, pending = sum.n[ITEM_PENDING], columns = name_columns(cm, 40);
	size_t group = command_group(cm, cp->fa->po);
	const char *which = "",
		   *hint = pending > 0 ? " Press x to stop before the next group." : "";

	if (cm->ops->group == 0 && n > group)
		which = arena_printf(cp->ar, "group %zu of %zu, ",
			(n - pending + group - 1) / group, (n + group - 1) / group);
	if (change_awaits_quota(cp->cg))
		put(cp, CELL_BUSY,
			"Waiting for " TEXT_QUOTA
			": %zu of %zu %s. kafops continues at %s. Press x to stop.",
			sum.n[ITEM_DONE], n, command_done(cm->ops, cp->fa->cl, false),
			UNITS_MOMENT(cp->cg->retry_at, cp->fa->now));
	else if (cp->cg->step == CHANGE_SENDING)
		put(cp, CELL_BUSY,
			"Sending: %s%zu of %zu answered, %zu without an answer yet, %zu not sent "
			"yet.%s",
			which, n - pending - sum.n_unanswered, n, sum.n_unanswered, pending,
			cp->cg->stopped != NULL ? " kafops stops after this answer." : hint);
	else
		put(cp, CELL_NORMAL,
			"Finished: %zu %s, %zu refused or not sent, %zu with unknown outcome. "
			"Press Enter %s.",
			sum.n[ITEM_DONE], command_done(cm->ops, cp->fa->cl, false), sum.n_refused,
			sum.n[ITEM_UNKNOWN],
			cm->ops->opens_view ? arena_printf(cp->ar, "for the %s", cm->ops->view)
					    : "to go back");
	if (cp->cg->stopped != NULL)
		put(cp, CELL_WRONG, "Stopped: %s.", cp->cg->stopped);
	put_left_out(cp);
	if (sum.n[ITEM_DONE] > 0)
		put_resets(cp);
	page_gap(cp->pg);
	for (enum item_state state = 0; state <= ITEM_PENDING; state++)
		for (size_t i = 0; i < n; i++)
			if (cm->items[i].state == state)
				put_outcome(cp, &cm->items[i], columns);
}

/* ---- the page ---- */

static void put_page(struct confirm_page *cp)
{
	const struct change *cg = cp->cg;
	const char *cluster = command_cluster_name(cp->ar, cp->fa), *end = "";

	cp->groups = finding_groups(cg->findings.v, cg->findings.n, &cp->n_groups);
	cp->pg->tb.title_style = CELL_NORMAL;
	if (change_is_open(cg)) {
		if (cp->vm->shows_command)
			batch_command_of_change(cp->pg, cg, cp->fa->cl, cp->vm->connection);
		end = put_check(cp);
		if (cg->step == CHANGE_CONFIRMING)
			put_effect(cp);
		else
			put_effect_and_next_step(cp);
	} else {
		put_progress(cp);
	}
	str_printf(cp->pg->tb.title, sizeof(cp->pg->tb.title), "%s%s%s%s", cg->findings.words.title,
		*cluster != '\0' ? " in " : "", cluster, end);
	mem_free(&cp->groups);
}

/* For 10,000 topics this takes a tenth of the time that their page takes. */
static uint64_t digest_of(const struct confirm_page *cp)
{
	const struct change *cg = cp->cg;
	const char *texts[] = { cg->difference.s, cg->refused, cg->stopped, cg->read_only,
		cp->fa->cl->cluster_id, cp->appraisal[0].s, cp->appraisal[1].s };
	uint64_t numbers[] = { cg->step, cg->offers_fallback, cg->findings.digest,
		cp->cm->n_left_out, cp->fa->cl->n_partitions, (uint64_t)cp->pg->width,
		cp->vm->shows_command };
	uint64_t hash = hash_bytes(HASH_START, numbers, sizeof(numbers));

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		hash = hash_text(hash, texts[i]);
	for (size_t i = 0; i < cp->cm->n_items; i++) {
		hash = hash_int(hash, cp->cm->items[i].state);
		hash = hash_int(hash, cp->cm->items[i].bytes_per_s < 0);
		hash = hash_int(hash, cp->cm->items[i].newest.state);
		hash = hash_int(hash, cp->cm->items[i].newest.age / 1000);
	}
	for (size_t i = 0; i < cg->findings.n; i++)
		hash = hash_text(hash, cg->findings.v[i].text);
	return hash;
}

/* The check has neither of these findings if a warning about a rate answers the question. */
static void describe_writes(struct confirm_page *cp, mono_ms now)
{
	const struct findings *fs = &cp->cg->findings;
	struct strbuf *line = &cp->appraisal[1];

	if (!findings_find(fs, "last-writes-unknown", NULL) &&
		!findings_find(fs, "no-writes", NULL))
		return;
	cp->warns[1] = appraisal_text_writes(cp->fa->ap, cp->cm->n_items, now, line);
	if (fs->awaits_writes && cp->cg->step == CHANGE_CONFIRMING)
		strbuf_put(line, " Enter waits for the result.");
}

bool vm_confirm_update(
	struct vm_confirm *vm, const struct change *cg, const struct command_facts *fa, mono_ms now)
{
	struct confirm_page cp = { &vm->page, vm->page.text, cg, cg->cm, .fa = fa, .vm = vm };
	uint64_t before = vm->digest;

	strbuf_init(&cp.appraisal[0]);
	strbuf_init(&cp.appraisal[1]);
	if (change_is_open(cg) && fa->ap != NULL) {
		cp.warns[0] = appraisal_text_groups(fa->ap, cg->cm->n_items, &cp.appraisal[0]);
		describe_writes(&cp, now);
	}
	vm->digest = cg->step != CHANGE_NONE ? digest_of(&cp) : 1;
	if (vm->digest != before) {
		page_begin(cp.pg);
		cp.pg->tb.title[0] = '\0';
		if (cg->step != CHANGE_NONE)
			put_page(&cp);
		page_end(cp.pg);
	}
	strbuf_fini(&cp.appraisal[0]);
	strbuf_fini(&cp.appraisal[1]);
	return vm->digest != before;
}

void vm_confirm_init(struct vm_confirm *vm)
{
	vm->digest = 0;
	page_init(&vm->page, 1);
	str_printf(vm->page.tb.empty, sizeof(vm->page.tb.empty), "No change is in progress");
}
