/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/vm_confirm.h"

#include "base/hash.h"
#include "base/mem.h"
#include "base/utf8.h"
#include "core/change/unsent.h"
#include "core/cluster/appraisal.h"
#include "core/cluster/outcome.h"
#include "core/cluster/tool_command.h"
#include "core/groups/state_owner.h"
#include "journal_wording.h"
#include "view/changes/appraisal_text.h"
#include "view/changes/batch_command.h"
#include "view/changes/finding_text.h"
#include "view/text/share_text.h"

/* All that one page is made of. */
struct confirm_page {
	struct page *pg;
	struct arena *ar;
	const struct change *cg;
	const struct command *cm;
	const struct command_facts *fa;
	struct vm_confirm *vm;
	struct finding_group *groups;
	size_t n_groups;
	struct strbuf appraisal[2]; /* consumer groups and writes */
	bool warns[2];
};

#define put(cp, style, ...) page_text((cp)->pg, "", arena_printf((cp)->ar, __VA_ARGS__), style)

/* ---- the items ---- */

size_t vm_confirm_count_rows(const struct change *cg)
{
	if (!change_is_open(cg) || cg->cm->n_items == 0 || *cg->cm->items[0].name == '\0')
		return 0;
	return cg->cm->n_items;
}

/* The widest name that has at most `most` columns. */
static size_t name_columns(const struct command *cm, size_t most)
{
	size_t widest = 0;

	for (size_t i = 0; i < cm->n_items; i++) {
		size_t w = utf8_columns(cm->items[i].name);

		widest = w > widest && w <= most ? w : widest;
	}
	return widest;
}

static const char *share_of(struct arena *ar, uint64_t part, uint64_t all)
{
	char share[UNITS_TEXT_MAX];

	if (all == 0)
		return "";
	share_text(share, part, all);
	return arena_printf(ar, " (%s)", share);
}

static bool put_right_of_title(struct confirm_page *cp, const char *text)
{
	enum { RULE_COLUMNS = 8 };
	struct table *tb = &cp->pg->tb;
	size_t columns = utf8_columns(tb->title) + strlen(text) + RULE_COLUMNS;

	return columns <= (size_t)cp->pg->width && strlen(text) < sizeof(tb->sort_text) &&
		str_copy(tb->sort_text, sizeof(tb->sort_text), text);
}

/* "8 partitions (0.9 %), 105 GiB" */
static void put_totals(struct confirm_page *cp)
{
	struct command_totals sum = command_totals(cp->cm);
	const char *partitions = str_counted(cp->ar, sum.partitions, "partition");
	const char *share = share_of(cp->ar, sum.partitions, cp->fa->cl->n_partitions);
	const char *size = command_size_text(cp->ar, &sum);

	if (put_right_of_title(cp, arena_printf(cp->ar, "%s%s, %s", partitions, share, size)))
		return;
	if (!put_right_of_title(cp, arena_printf(cp->ar, "%s, %s", partitions, size)))
		put(cp, CELL_NORMAL, "In all %s%s, %s.", partitions, share, size);
}

/* ---- the findings ---- */

/* The notes of the rows then show which topics a finding means. */
static bool has_notes(const struct command *cm)
{
	return cm->ops->effect == EFFECT_DELETES && cm->n_items > 1;
}

/* "Kafka Streams application shop can compute wrong results". NULL: `fi` is about no owner. */
static const char *harm_of(const struct confirm_page *cp, const struct finding *fi)
{
	if (!str_same(fi->kind, "program-state") || fi->text_of_many != NULL)
		return NULL;
	const struct topic *tp = cluster_topic_find(cp->fa->cl, fi->topic);

	if (tp == NULL)
		return NULL;
	struct state_owner owner = state_owner_of(cp->fa->cl, tp, cp->ar);

	return owner.name ? arena_printf(cp->ar, "%s %s", owner.name, owner.harm) : NULL;
}

/* Each program gets one warning, whatever shows that it owns its topics. */
static void group_findings(struct confirm_page *cp)
{
	const struct findings *fs = &cp->cg->findings;
	struct finding *copies = arena_alloc(cp->ar, (fs->n + 1) * sizeof(*copies));

	for (size_t i = 0; i < fs->n; i++) {
		const char *harm = has_notes(cp->cm) ? harm_of(cp, &fs->v[i]) : NULL;

		copies[i] = fs->v[i];
		if (harm != NULL)
			copies[i].text = harm;
	}
	cp->groups = finding_groups(copies, fs->n, &cp->n_groups);
}

static void describe_briefly(
	const struct confirm_page *cp, const struct finding_group *fg, struct strbuf *out)
{
	enum { NAME_COLUMNS = 30 };
	const struct finding *fi = fg->first;
	const char *topics = str_counted(cp->ar, fg->n, "topic");
	SCOPED_STRBUF(text);

	finding_group_text(fg, fg->n, NULL, &text);
	if (harm_of(cp, fi) != NULL) {
		strbuf_printf(out, "Without its %s, %s.", fg->n == 1 ? "topic" : topics, text.s);
	} else if (fg->n_names == 0 || fg->n == cp->cm->n_items || fi->cause != NULL) {
		strbuf_put(out, text.s);
	} else if (fg->n == 1) {
		names_put((struct names){ .cl = cp->fa->cl }, out, fi->topic, NAME_COLUMNS);
		strbuf_printf(out, ": %s", text.s);
	} else {
		strbuf_printf(out, "%s: %s", topics, text.s);
	}
}

static void put_finding(
	struct page *pg, const struct finding *fi, enum severity sv, const char *text)
{
	static const char *const labels[] = { "", "!", "E" };
	static const enum cell_style styles[] = { CELL_DIM, CELL_DEGRADED, CELL_WRONG };

	page_text(pg, labels[sv], text, finding_shows_use(fi) ? CELL_WRONG : styles[sv]);
}

static void put_group(struct confirm_page *cp, const struct finding_group *fg)
{
	SCOPED_STRBUF(text);

	if (has_notes(cp->cm))
		describe_briefly(cp, fg, &text);
	else
		finding_group_text(fg, cp->cm->n_items, cp->fa->cl, &text);
	put_finding(cp->pg, fg->first, fg->first->severity, text.s);
}

static void put_left_out(struct confirm_page *cp)
{
	struct findings fs = command_left_out(cp->cm);
	size_t n;
	struct finding_group *groups = finding_groups(fs.v, fs.n, &n);

	for (size_t i = 0; i < n; i++) {
		SCOPED_STRBUF(text);

		strbuf_put(&text, "Left out: ");
		finding_group_text(&groups[i], 0, cp->fa->cl, &text);
		put_finding(cp->pg, groups[i].first, SEVERITY_WARNING, text.s);
	}
	mem_free(&groups);
	findings_fini(&fs);
}

/* False: the item's row, a line of the appraisal or the question says the same. */
static bool is_listed(const struct confirm_page *cp, const struct finding *fi)
{
	if (str_same(fi->kind, "deselected") || str_same(fi->kind, GROUPS_WITHOUT_TOPICS))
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
			put_group(cp, &cp->groups[i]);
		}
	}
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

/* The line that stays in sight, below all others. */
static struct cell closing_of(const struct confirm_page *cp)
{
	const struct change *cg = cp->cg;
	const char *warning = cg->findings.words.warning;

	if (cg->step == CHANGE_CONFIRMING)
		return cell_of(CELL_WRONG, warning ? arena_strdup(cp->ar, warning) : NULL);
	if (cg->read_only != NULL)
		return cell_of(CELL_WRONG, "Nothing can be sent in read-only mode.");
	if (cg->offers_fallback)
		return cell_of(CELL_NORMAL,
			"Kafka can't delete this topic on request. Press z to write the deletion "
			"marker in ZooKeeper instead. This bypasses Kafka's ACLs.");
	if (cg->findings.n_errors > 0)
		return cell_of(CELL_NORMAL,
			"Nothing can be sent until the errors are resolved. Press Esc to go back.");
	return cell_of(CELL_NORMAL,
		arena_printf(cp->ar,
			"Nothing has been sent yet. Press Enter to %s, or Esc to cancel.",
			cg->findings.words.answer != NULL ? "continue" : "send it"));
}

/* Returns the end of the title: ": 1 error, 2 warnings". */
static const char *put_check(struct confirm_page *cp)
{
	const struct change *cg = cp->cg;
	bool asks = cg->step == CHANGE_CONFIRMING;
	size_t errors, warnings;

	if (!str_same(cg->refused, cg->read_only)) /* closing_of explains read-only mode */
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

/* What is only good to know comes last, because many rows may push it out of sight. */
static void put_effect(struct confirm_page *cp)
{
	const struct command *cm = cp->cm;
	bool deletes = cm->n_items > 0 && cm->ops->effect == EFFECT_DELETES;

	put_left_out(cp);
	if (deletes)
		put_totals(cp);
	page_text(cp->pg, "", cp->cg->findings.words.how, CELL_NORMAL);
	put_resets(cp);
	cp->vm->below.n_vital = cp->pg->n_rows;
	for (size_t i = 0; i < 2; i++)
		if (!cp->warns[i]) /* the warnings are listed together */
			page_text(cp->pg, "", cp->appraisal[i].s, CELL_NORMAL);
	if (deletes)
		page_text(cp->pg, "", appraisal_text_dates(cm), CELL_DIM);
	put_findings(cp, SEVERITY_INFO);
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
	else if (change_awaits_brokers(cp->cg, cp->fa->cl))
		put(cp, CELL_BUSY, "%zu of %zu %s. Waiting for current data: %s. Press x to stop.",
			sum.n[ITEM_DONE], n, command_done(cm->ops, cp->fa->cl, false),
			cluster_stale_reason(cp->fa->cl));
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

static void put_title(struct confirm_page *cp, const char *end)
{
	const char *cluster = command_cluster_name(cp->ar, cp->fa);

	str_printf(cp->pg->tb.title, sizeof(cp->pg->tb.title), "%s%s%s%s",
		cp->cg->findings.words.title, *cluster != '\0' ? " in " : "", cluster, end);
}

static void put_page(struct confirm_page *cp)
{
	const struct change *cg = cp->cg;

	cp->vm->below = (struct view_text){ .lines = &cp->pg->tb, .noun = cp->cm->ops->noun };
	cp->pg->tb.title_style = CELL_NORMAL;
	if (!change_is_open(cg)) {
		put_title(cp, "");
		put_progress(cp);
		return;
	}
	group_findings(cp);
	if (cp->vm->shows_command)
		batch_command_of_change(cp->pg, cg, cp->fa->cl, cp->vm->connection);
	put_title(cp, put_check(cp));
	put_effect(cp);
	cp->vm->below.closing = closing_of(cp);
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
		cp->vm->shows_command, cp->fa->ap_gen };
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

/* The check has neither of these findings if it knows a group, also one that has started since. */
static void describe_groups(struct confirm_page *cp)
{
	const struct findings *fs = &cp->cg->findings;

	if (findings_find(fs, "consumer-groups-unknown", NULL) ||
		findings_find(fs, "no-consumer-groups", NULL))
		cp->warns[0] =
			appraisal_text_groups(cp->fa->ap, cp->cm->n_items, &cp->appraisal[0]);
}

bool vm_confirm_update(
	struct vm_confirm *vm, const struct change *cg, const struct command_facts *fa, mono_ms now)
{
	struct confirm_page cp = { &vm->page, vm->page.text, cg, cg->cm, .fa = fa, .vm = vm };
	uint64_t before = vm->digest;

	vm->cg = cg;
	strbuf_init(&cp.appraisal[0]);
	strbuf_init(&cp.appraisal[1]);
	if (change_is_open(cg) && fa->ap != NULL) {
		describe_groups(&cp);
		describe_writes(&cp, now);
	}
	vm->digest = cg->step != CHANGE_NONE ? digest_of(&cp) : 1;
	if (vm->digest != before) {
		page_begin(cp.pg);
		cp.pg->tb.title[0] = cp.pg->tb.sort_text[0] = '\0';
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
}
