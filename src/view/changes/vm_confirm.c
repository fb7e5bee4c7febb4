/* SPDX-License-Identifier: Apache-2.0 */
#include "view/changes/vm_confirm.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/cluster/appraisal.h"
#include "core/cluster/cluster.h"
#include "core/change/command.h"
#include "core/cluster/outcome.h"
#include "core/pattern/policy.h"
#include "view/changes/appraisal_text.h"
#include "view/changes/finding_text.h"
#include "view/list/page.h"

enum { VM_CONFIRM_MAGIC = 0x766d636f, LABEL_COLUMNS = 1, FIRST_SHOWN = 5, FOUND_SHOWN = 4, NAME_MAX_COLUMNS = 40 };

struct vm_confirm {
	uint32_t magic;
	uint64_t made_of;      /* print of the facts that the page was made of; 0: it was not made yet */
	struct page page;
};

/* ---- words --------------------------------------------------------------------------------------- */

static const char *counted(struct arena *ar, uint64_t n, const char *one, const char *more)
{
	char count[UNITS_TEXT_MAX];

	return arena_printf(ar, "%s %s", units_count(count, (int64_t)n), n == 1 ? one : more);
}

static const char *sized(struct arena *ar, int64_t bytes, bool is_whole)
{
	char text[UNITS_TEXT_MAX];

	return bytes < 0 || (bytes == 0 && !is_whole) ? "size unknown" : arena_strdup(ar, units_bytes_so_far(text, bytes, is_whole));
}

/* "Delete 2 topics", "Write the deletion markers of 2 topics", "Move the controller" */
static const char *verb_of(struct arena *ar, const struct command *cm)
{
	switch (cm->kind) {
	case COMMAND_DELETE_TOPICS: return arena_printf(ar, "Delete %s", counted(ar, cm->n_topics, "topic", "topics"));
	case COMMAND_MARK_TOPICS:
		return arena_printf(ar, "Write the deletion marker%s of %s", cm->n_topics == 1 ? "" : "s", counted(ar, cm->n_topics, "topic", "topics"));
	default: return "Move the controller";
	}
}

static const char *where_of(struct arena *ar, const struct confirm_facts *fa)
{
	struct strbuf name;
	const char *text;

	strbuf_init(&name);
	command_cluster_name(fa->cl, fa->po, &name);
	text = name.len > 0 ? arena_printf(ar, " in %s", name.s) : "";
	strbuf_fini(&name);
	return text;
}

/* ---- topics ---------------------------------------------------------------------------------------- */

/* The widest name, at most `most`: a longer one gets a line of its own, for names are shown whole where they are confirmed. */
static size_t name_columns(const struct command *cm, size_t most)
{
	size_t widest = 0;

	for (size_t i = 0; i < cm->n_topics; i++) {
		size_t w = utf8_columns(cm->topics[i].name);

		widest = w > widest && w <= most ? w : widest;
	}
	return widest;
}

static void put_topics(struct page *pg, const struct command *cm)
{
	enum { NUMBERS_COLUMNS = 46 };
	size_t room = page_columns(pg), columns = name_columns(cm, room > NUMBERS_COLUMNS ? room - NUMBERS_COLUMNS : 0);

	for (size_t i = 0; i < cm->n_topics; i++) {
		const struct command_topic *ct = &cm->topics[i];
		size_t w = utf8_columns(ct->name);
		char a[UNITS_TEXT_MAX], b[UNITS_TEXT_MAX];
		const char *name = ct->name;

		if (w > columns) {
			page_text(pg, "", name, CELL_NORMAL);
			name = "";
			w = 0;
		}
		page_row(pg, "", "", arena_printf(pg->text, "%s%*s  %5s partition%s %6s replica%s  %s", name, (int)(columns - w), "",
						  units_count(a, ct->n_partitions), ct->n_partitions == 1 ? " " : "s", units_count(b, ct->n_replicas),
						  ct->n_replicas == 1 ? " " : "s", ct->size_bytes < 0 || (ct->size_bytes == 0 && !ct->size_is_whole) ? "?" : sized(pg->text, ct->size_bytes, ct->size_is_whole)), CELL_NORMAL);
	}
}

struct confirm_sums { uint64_t partitions, replicas, cluster; int64_t bytes; bool is_whole; };

static struct confirm_sums sums_of(const struct confirm_facts *fa)
{
	struct confirm_sums su = { .bytes = -1, .is_whole = true };

	for (size_t i = 0; i < fa->cm->n_topics; i++) {
		const struct command_topic *ct = &fa->cm->topics[i];

		su.partitions += ct->n_partitions;
		su.replicas += ct->n_replicas;
		if (ct->size_bytes >= 0)
			su.bytes = (su.bytes > 0 ? su.bytes : 0) + ct->size_bytes;
		su.is_whole &= ct->size_bytes >= 0 && ct->size_is_whole;
	}
	for (size_t i = 0; i < fa->cl->n_topics; i++)
		su.cluster += fa->cl->topics[i]->n_parts;
	return su;
}

static const char *share_of(struct arena *ar, uint64_t part, uint64_t all)
{
	if (all == 0)
		return "";
	if (part * 1000 < all)
		return " (under 0.1 %)";
	return arena_printf(ar, " (%u.%u %%)", (unsigned)(part * 1000 / all / 10), (unsigned)(part * 1000 / all % 10));
}

/* "Together 8 of 856 partitions (0.9 %), 105 GiB." */
static void put_sums(struct page *pg, const struct confirm_facts *fa)
{
	struct confirm_sums su = sums_of(fa);
	char part[UNITS_TEXT_MAX], all[UNITS_TEXT_MAX];

	page_text(pg, "", arena_printf(pg->text, "%s%s of %s partitions%s, %s.", fa->cm->n_topics > 1 ? "Together " : "", units_count(part, (int64_t)su.partitions),
				       units_count(all, (int64_t)su.cluster), share_of(pg->text, su.partitions, su.cluster), sized(pg->text, su.bytes, su.is_whole)), CELL_NORMAL);
}

/* ---- what was found ---------------------------------------------------------------------------------- */

static void put_group(struct page *pg, const struct finding_group *fg, size_t n_topics)
{
	static const struct { const char *label; enum cell_style style; } looks[] = {
		[SEVERITY_INFO] = { "", CELL_DIM }, [SEVERITY_WARNING] = { "!", CELL_BUSY }, [SEVERITY_ERROR] = { "E", CELL_WRONG },
	};
	struct strbuf text;

	strbuf_init(&text);
	finding_group_text(fg, n_topics, &text);
	page_text(pg, looks[fg->first->severity].label, text.s, looks[fg->first->severity].style);
	strbuf_fini(&text);
}

static void put_line(struct page *pg, const char *text, bool is_warning)
{
	page_text(pg, is_warning ? "!" : "", text, is_warning ? CELL_BUSY : CELL_NORMAL);
}

/* What brokers were asked: writes, consumer groups. The check lists their warnings with the others. */
static void put_appraisal(struct page *pg, const struct confirm_facts *fa)
{
	bool has_warnings = fa->step != CONFIRM_CHECK, is_warning;
	struct strbuf text;

	if (fa->ap == NULL)
		return;
	strbuf_init(&text);
	is_warning = appraisal_text_groups(fa->ap, fa->cm->n_topics, &text);
	if (!is_warning || has_warnings)
		put_line(pg, text.s, is_warning);
	strbuf_clear(&text);
	is_warning = appraisal_text_writes(fa->ap, fa->cm->n_topics, fa->now, &text);
	if (!is_warning || has_warnings)
		put_line(pg, text.s, is_warning);
	strbuf_fini(&text);
}

/* The question itself says that the cluster's name is needed. */
static bool is_asked_below(const struct confirm_facts *fa, const struct finding *fi)
{
	return (fa->step == CONFIRM_TYPE || fa->is_read_only) && strcmp(fi->kind, "many-topics") == 0;
}

/* The page has a line of its own for it: in the list, and in the count above it. */
static bool is_listed(const struct confirm_facts *fa, const struct finding *fi, enum severity sv)
{
	bool is_in_appraisal = (fa->step != CONFIRM_CHECK || sv != SEVERITY_WARNING) && appraisal_text_covers(fa->ap, fi);

	return fi->severity == sv && !is_in_appraisal && !is_asked_below(fa, fi);
}

/* What is of that severity and not told of by the lines of put_appraisal: at most `most` of them, under a title (NULL: none). Returns how many there are. */
static size_t put_findings(struct page *pg, const struct confirm_facts *fa, enum severity sv, const char *title, size_t most)
{
	size_t n_groups, n = 0;
	struct finding_group *groups = finding_groups(fa->fs->v, fa->fs->n, &n_groups);

	for (size_t i = 0; i < n_groups; i++) {
		if (!is_listed(fa, groups[i].first, sv) || n++ >= most)
			continue;
		if (n == 1 && title != NULL)
			page_row(pg, "", "", title, CELL_NORMAL);
		put_group(pg, &groups[i], fa->cm->n_topics);
	}
	mem_free(&groups);
	return n;
}

static void put_all(struct page *pg, const struct confirm_facts *fa, enum severity sv, const char *title)
{
	if (put_findings(pg, fa, sv, title, SIZE_MAX) > 0)
		page_gap(pg);
}

static void put_difference(struct page *pg, const char *difference)
{
	if (difference == NULL)
		return;
	page_row(pg, "", "", "CHANGED since you pressed D. Nothing was sent.", CELL_WRONG);
	while (*difference) {
		size_t n = strcspn(difference, "\n");

		page_text(pg, "", arena_strndup(pg->text, difference, n), CELL_WRONG);
		difference += n + (difference[n] == '\n');
	}
	page_gap(pg);
}

/* In full: the line for messages may be too short for what is to be done. */
static void put_refused(struct page *pg, const char *refused)
{
	if (refused == NULL)
		return;
	page_row(pg, "", "", "NOT SENT", CELL_WRONG);
	page_text(pg, "", refused, CELL_WRONG);
	page_gap(pg);
}

/* ---- the effect ------------------------------------------------------------------------------------------ */

static void put_way(struct page *pg, const struct command *cm)
{
	if (cm->kind == COMMAND_MARK_TOPICS)
		page_text(pg, "", cm->n_topics == 1 ? "kafops creates the node /admin/delete_topics/NAME in ZooKeeper. The controller then deletes the topic. No broker checks your permissions."
						   : "kafops creates a node /admin/delete_topics/NAME in ZooKeeper for each topic. The controller then deletes the topics. No broker checks your permissions.",
			  CELL_NORMAL);
	else if (cm->kind == COMMAND_MOVE_CONTROLLER)
		page_text(pg, "", "kafops deletes the node /controller, unless another controller was elected meanwhile. The brokers then elect a controller, which reads all "
				  "metadata. Until it is ready, no partition gets a new leader, and no topic is created or deleted. Deletions start again from the beginning: "
				  "replicas that are already deleted are created again, empty, where their broker is up, and then deleted.", CELL_NORMAL);
}

/* What would happen, without what was found. */
static void put_what(struct page *pg, const struct confirm_facts *fa)
{
	const struct command *cm = fa->cm;

	if (cm->n_topics > 0 && cm->n_topics <= FIRST_SHOWN + 1) {
		put_topics(pg, cm);
		page_gap(pg);
	}
	if (cm->n_topics > 0)
		put_sums(pg, fa);
	put_way(pg, cm);
}

/* Below what must be read. */
static void put_long_list(struct page *pg, const struct command *cm)
{
	if (cm->n_topics <= FIRST_SHOWN + 1)
		return;
	page_gap(pg);
	page_row(pg, "", "", arena_printf(pg->text, "All %zu topics (PgDn shows more):", cm->n_topics), CELL_NORMAL);
	put_topics(pg, cm);
}

/* As many as leave room for the rest: the check has shown them all. */
static void put_some(struct page *pg, const struct confirm_facts *fa, enum severity sv)
{
	size_t n = put_findings(pg, fa, sv, NULL, FOUND_SHOWN);

	if (n > FOUND_SHOWN)
		page_text(pg, sv == SEVERITY_WARNING ? "!" : "", arena_printf(pg->text, "%zu more. Press Esc, then D to see all.", n - FOUND_SHOWN), CELL_DIM);
}

static void put_effect(struct page *pg, const struct confirm_facts *fa)
{
	put_what(pg, fa);
	put_appraisal(pg, fa);
	put_some(pg, fa, SEVERITY_WARNING);
	put_some(pg, fa, SEVERITY_INFO);
	page_text(pg, "", fa->confirm, CELL_WRONG);
	put_long_list(pg, fa->cm);
}

/* ---- the check ------------------------------------------------------------------------------------------- */

/* What to do now. */
static void put_next(struct page *pg, const struct confirm_facts *fa)
{
	if (fa->is_read_only)
		page_text(pg, "", "Nothing can be sent in read-only mode.", CELL_WRONG);
	else if (fa->offers_znode)
		page_text(pg, "", "Kafka can't delete this topic on request. Press z to write the deletion marker in ZooKeeper instead. This bypasses Kafka's ACLs.", CELL_NORMAL);
	else if (fa->fs->n_errors > 0)
		page_text(pg, "", "Nothing can be sent until the errors are resolved. Press Esc to go back.", CELL_NORMAL);
	else
		page_text(pg, "", "Nothing has been sent yet. Press Enter to continue, or Esc to cancel.", CELL_NORMAL);
}

static void put_check(struct page *pg, const struct confirm_facts *fa)
{
	put_refused(pg, fa->refused);
	put_difference(pg, fa->difference);
	put_all(pg, fa, SEVERITY_ERROR, "ERRORS");
	put_all(pg, fa, SEVERITY_WARNING, "WARNINGS");
	put_next(pg, fa);
	page_gap(pg);
	put_what(pg, fa);
	put_appraisal(pg, fa);
	put_all(pg, fa, SEVERITY_INFO, NULL);
	put_long_list(pg, fa->cm);
}

/* ---- what came of it ---------------------------------------------------------------------------------------- */

static const char *state_word(const struct command *cm, const struct confirm_item *it, enum cell_style *style)
{
	switch (it->state) {
	case CONFIRM_WAITS: *style = CELL_DIM; return "not sent yet";
	case CONFIRM_OUT: *style = CELL_BUSY; return "sent, no answer yet";
	case CONFIRM_TAKEN: *style = CELL_NORMAL; return cm->kind == COMMAND_MOVE_CONTROLLER ? "done" : "queued for deletion";
	case CONFIRM_REFUSED: *style = CELL_WRONG; return "refused or not sent";
	default: *style = CELL_WRONG; return "OUTCOME UNKNOWN";
	}
}

static size_t count_of(const struct confirm_facts *fa, enum confirm_state st)
{
	size_t n = 0;

	for (size_t i = 0; i < fa->n_items; i++)
		n += fa->items[i].state == st;
	return n;
}

static void put_progress(struct page *pg, const struct confirm_facts *fa)
{
	size_t waits = count_of(fa, CONFIRM_WAITS), out = count_of(fa, CONFIRM_OUT), group = fa->po->group_topics > 0 ? fa->po->group_topics : 1;
	bool in_groups = fa->cm->kind == COMMAND_DELETE_TOPICS && fa->n_items > group;
	const char *of = in_groups ? arena_printf(pg->text, "group %zu of %zu, ", (fa->n_items - waits + group - 1) / group, (fa->n_items + group - 1) / group) : "";

	if (fa->step == CONFIRM_SEND)
		page_text(pg, "", arena_printf(pg->text, "Sending: %s%zu of %zu answered, %zu without an answer yet, %zu not sent yet.%s", of, fa->n_items - waits - out, fa->n_items, out,
					       waits, fa->stopped != NULL ? " kafops stops after this answer." : waits > 0 ? " Press x to stop before the next group." : ""), CELL_BUSY);
	else
		page_text(pg, "", arena_printf(pg->text, "Finished: %zu %s, %zu refused or not sent, %zu with unknown outcome. Press Enter for the deletions.", count_of(fa, CONFIRM_TAKEN),
					       fa->cm->kind == COMMAND_MOVE_CONTROLLER ? "done" : "queued", count_of(fa, CONFIRM_REFUSED) + waits, count_of(fa, CONFIRM_UNKNOWN) + out), CELL_NORMAL);
	if (fa->stopped != NULL)
		page_text(pg, "", arena_printf(pg->text, "Stopped: %s.", fa->stopped), CELL_WRONG);
	page_gap(pg);
}

static void put_items(struct page *pg, const struct confirm_facts *fa)
{
	static const uint8_t order[] = { CONFIRM_UNKNOWN, CONFIRM_REFUSED, CONFIRM_OUT, CONFIRM_TAKEN, CONFIRM_WAITS };
	size_t columns = name_columns(fa->cm, NAME_MAX_COLUMNS);

	for (size_t o = 0; o < sizeof(order); o++)
		for (size_t i = 0; i < fa->n_items; i++) {
			const struct confirm_item *it = &fa->items[i];
			enum cell_style style;
			const char *word = state_word(fa->cm, it, &style);
			bool has_word = it->text != NULL && str_starts(it->text, word);
			size_t w = utf8_columns(it->topic);

			if (it->state == order[o])
				page_text(pg, style == CELL_WRONG ? "E" : "", arena_printf(pg->text, "%s%*s%s%s%s%s", it->topic, w < columns ? (int)(columns - w) : 0, "",
											   *it->topic ? "  " : "", has_word ? "" : word,
											   it->text != NULL && !has_word ? ": " : "", it->text != NULL ? outcome_reason(it->text) : ""), style);
		}
}

/* ---- all ------------------------------------------------------------------------------------------------------ */

/* As many as there are lines: the same finding of several topics is one. */
static size_t count_groups(const struct confirm_facts *fa, enum severity sv)
{
	size_t n_groups, n = 0;
	struct finding_group *groups = finding_groups(fa->fs->v, fa->fs->n, &n_groups);

	for (size_t i = 0; i < n_groups; i++)
		n += is_listed(fa, groups[i].first, sv);
	mem_free(&groups);
	return n;
}

static void set_title(struct page *pg, const struct confirm_facts *fa)
{
	const char *verb = verb_of(pg->text, fa->cm), *where = where_of(pg->text, fa);
	size_t n_errors = count_groups(fa, SEVERITY_ERROR), n_warnings = count_groups(fa, SEVERITY_WARNING);
	struct table *tb = &pg->tb;

	tb->title_style = CELL_NORMAL;
	if (fa->step == CONFIRM_CHECK && fa->fs->n_errors > 0)
		tb->title_style = CELL_WRONG;
	if (fa->step == CONFIRM_CHECK && n_errors + n_warnings > 0)
		str_printf(tb->title, sizeof(tb->title), "%s%s: %s%s%s", verb, where, n_errors > 0 ? counted(pg->text, n_errors, "error", "errors") : "",
			   n_errors > 0 && n_warnings > 0 ? ", " : "", n_warnings > 0 ? counted(pg->text, n_warnings, "warning", "warnings") : "");
	else if (fa->step == CONFIRM_TYPE)
		str_printf(tb->title, sizeof(tb->title), "%s%s?", verb, where);
	else
		str_printf(tb->title, sizeof(tb->title), "%s%s", verb, where);
}

/* ---- whether it is the same page ---------------------------------------------------------------------------------- */

static uint64_t mix(uint64_t h, uint64_t v)
{
	h = (h ^ v) * 0x9e3779b97f4a7c15u;
	return h ^ (h >> 29);
}

static uint64_t mix_text(uint64_t h, const char *s)
{
	h = mix(h, s == NULL);
	for (; s != NULL && *s; s++)
		h = (h ^ (unsigned char)*s) * 1099511628211u;
	return h;
}

static uint64_t mix_appraisal(uint64_t h, const struct confirm_facts *fa)
{
	struct strbuf text;

	if (fa->ap == NULL)
		return mix(h, 0);
	strbuf_init(&text);
	h = mix(h, 1 + appraisal_text_writes(fa->ap, fa->cm->n_topics, fa->now, &text));
	h = mix(h, appraisal_text_groups(fa->ap, fa->cm->n_topics, &text));
	h = mix(mix_text(h, text.s), fa->ap->n_active);
	strbuf_fini(&text);
	return h;
}

/* All that is read below; 10,000 topics are printed in a tenth of the time that their page takes. */
static uint64_t print_of(const struct confirm_facts *fa)
{
	const struct command *cm = fa->cm;
	uint64_t h = mix(mix(fa->step, cm->kind), cm->n_topics);

	for (size_t i = 0; i < cm->n_topics; i++) {
		const struct command_topic *ct = &cm->topics[i];

		h = mix_text(mix(mix(h, ct->n_partitions), ct->n_replicas), ct->name);
		h = mix(mix(h, (uint64_t)ct->size_bytes), ct->size_is_whole);
	}
	h = mix(mix(h, fa->fs->n_errors), fa->fs->n_warnings);
	for (size_t i = 0; i < fa->fs->n; i++) {
		const struct finding *fi = &fa->fs->v[i];

		h = mix_text(mix_text(mix_text(mix(h, fi->severity), fi->topic), fi->kind), fi->text);
		h = mix(h, fi->n_replicas);
	}
	h = mix_text(mix(h, fa->cl->n_partitions), fa->cl->cluster_id);
	h = mix(h, fa->is_read_only);
	h = mix_text(mix_text(mix_text(mix_text(h, fa->confirm), fa->difference), fa->refused), fa->stopped);
	h = mix_appraisal(mix(h, fa->offers_znode), fa);
	for (size_t i = 0; i < fa->n_items; i++)
		h = mix_text(mix(h, fa->items[i].state), fa->items[i].text);
	return h;
}

bool vm_confirm_update(struct vm_confirm *vm, const struct confirm_facts *fa)
{
	struct page *pg = &vm->page;
	uint64_t made_of = mix(fa != NULL && fa->cm != NULL ? print_of(fa) : 1, (uint64_t)pg->width) | 1;

	if (made_of == vm->made_of)
		return false;
	vm->made_of = made_of;
	page_begin(pg);
	pg->tb.title[0] = '\0';
	if (fa != NULL && fa->cm != NULL) {
		set_title(pg, fa);
		if (fa->step == CONFIRM_CHECK)
			put_check(pg, fa);
		else if (fa->step == CONFIRM_TYPE)
			put_effect(pg, fa);
		else
			put_progress(pg, fa), put_items(pg, fa);
	}
	page_end(pg);
	return true;
}

struct vm_confirm *vm_confirm_new(void)
{
	struct vm_confirm *vm = mem_zalloc(sizeof(*vm));

	vm->magic = VM_CONFIRM_MAGIC;
	page_init(&vm->page, LABEL_COLUMNS);
	str_printf(vm->page.tb.empty, sizeof(vm->page.tb.empty), "No change is in progress");
	return vm;
}

void vm_confirm_free(struct vm_confirm **pp)
{
	struct vm_confirm *vm = *pp;

	if (vm == NULL)
		return;
	assert(vm->magic == VM_CONFIRM_MAGIC);
	vm->magic = 0;
	page_fini(&vm->page);
	mem_free(pp);
}

void vm_confirm_resize(struct vm_confirm *vm, int width)
{
	vm->page.width = width;
}

const struct table *vm_confirm_table(const struct vm_confirm *vm)
{
	return &vm->page.tb;
}
