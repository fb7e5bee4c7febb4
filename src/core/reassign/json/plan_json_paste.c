/* SPDX-License-Identifier: Apache-2.0 */
/* Separates JSON documents from the headings, prompts and other text around them. */
#include "plan_json_paste.h"

#include <string.h>

#include "base/ascii.h"
#include "base/oddchar.h"
#include "base/utf8.h"

enum { USES = PLAN_USE_PROPOSED + 1, DOCUMENTS_NAMED = 3, TITLE_BYTES = 48 };

/* As Kafka's ReassignPartitionsCommand prints them. */
static const char *const headings[USES] = {
	[PLAN_USE_CURRENT] = "Current partition replica assignment",
	[PLAN_USE_PROPOSED] = "Proposed partition reassignment configuration",
};
static const char rollback_hint[] = "Save this to use as the --reassignment-json-file";

struct pasted_document {
	const char *start;
	const char *title, *title_end; /* the last line of words before it, or NULL */
};

/* Each pointer is to the first of its kind, or NULL. */
struct pasted_output {
	const char *documents[USES]; /* by their heading */
	struct pasted_document in_order[DOCUMENTS_NAMED];
	size_t n_documents, n_plans, n_titles;
	bool has_heading[USES];
	const char *known_text, *other_text;
	const char *loose_json; /* a piece of JSON outside the documents */
};

static const char *past_blanks(const char *p, const char *end)
{
	while (p < end && ascii_is_one_of(*p, " \t\r\n"))
		p++;
	return p;
}

static const char *find(const char *p, const char *end, const char *word)
{
	return memmem(p, (size_t)(end - p), word, strlen(word));
}

static bool starts(const char *p, const char *end, const char *word)
{
	return (size_t)(end - p) >= strlen(word) && memcmp(p, word, strlen(word)) == 0;
}

static bool is_followed_by(const char *p, const char *end, const char *set)
{
	p = past_blanks(p + 1, end);
	return p < end && ascii_is_one_of(*p, set);
}

/* As a field of JSON or YAML. `name` may begin with its opening quote. */
static bool has_field(const char *p, const char *end, const char *name)
{
	while ((p = find(p, end, name))) {
		p += strlen(name);
		if (p < end && (*p == ':' || (*p == '"' && is_followed_by(p, end, ":"))))
			return true;
	}
	return false;
}

/* Prompts and log lines begin with a bracket, too. */
static bool starts_document(const char *p, const char *end)
{
	return *p == '{' || (*p == '[' && is_followed_by(p, end, "{[]\""));
}

static const char *end_of_text(const char *p, const char *end)
{
	while (p < end && *p != '\n' && *p != '\r' && !(*p == '{' && is_followed_by(p, end, "\"")))
		p++;
	return p;
}

static bool is_comment(const char *p, const char *end)
{
	return *p == '#' || starts(p, end, "//") || starts(p, end, "/*");
}

static bool is_from_terminal(const char *p, const char *end)
{
	if (is_comment(p, end))
		return starts(p, end, "# cat ");
	return find(p, end, "$ ") || end[-1] == '$' || starts(p, end, "```") ||
		(find(p, end, "@") && (find(p, end, "#") || find(p, end, "%"))) ||
		starts(p, end, rollback_hint) || starts(p, end, "Successfully started");
}

static void keep_first(const char **first, const char *p)
{
	if (!*first)
		*first = p;
}

static void note_title(struct pasted_output *pa, const char *p, const char *end)
{
	const char *letter = p;

	while (letter < end && !ascii_is_letter(*letter) && (unsigned char)*letter < 0x80)
		letter++;
	if (letter == end || pa->n_documents >= DOCUMENTS_NAMED || is_from_terminal(p, end))
		return;
	while (ascii_is_one_of(end[-1], " \t"))
		end--;
	pa->in_order[pa->n_documents] = (struct pasted_document){ .title = p, .title_end = end };
}

/* Returns the heading that applies after the text. */
static enum plan_use note_text(
	struct pasted_output *pa, const char *p, const char *end, enum plan_use heading)
{
	note_title(pa, p, end);
	for (int use = PLAN_USE_CURRENT; use < USES; use++) {
		if (find(p, end, headings[use])) {
			keep_first(&pa->known_text, p);
			pa->has_heading[use] = true;
			return use;
		}
	}
	if (ascii_is_one_of(*p, ",]}\""))
		keep_first(&pa->loose_json, p);
	keep_first(is_from_terminal(p, end) ? &pa->known_text : &pa->other_text, p);
	return heading;
}

static void note_document(struct pasted_output *pa, struct json_walk *wk, enum plan_use heading)
{
	const char *from = wk->at, *next;
	struct walk_value top = json_walk_value(wk);

	if (pa->n_documents < DOCUMENTS_NAMED) {
		pa->in_order[pa->n_documents].start = from;
		pa->n_titles += pa->in_order[pa->n_documents].title != NULL;
	}
	pa->n_documents++;
	keep_first(&pa->documents[heading], from);
	json_walk_skip(wk, &top);
	pa->n_plans += has_field(from, wk->at, "\"partitions");
	if (!wk->is_lost)
		return;
	next = find(from, wk->end, headings[PLAN_USE_PROPOSED]);
	wk->at = next ? next : wk->end;
	wk->is_lost = false;
}

static struct pasted_output survey(const char *text, const char *end)
{
	enum plan_use heading = PLAN_USE_NONE;
	struct pasted_output pa = { 0 };
	struct json_walk wk;

	json_walk_init(&wk, text, (size_t)(end - text));
	while ((wk.at = past_blanks(wk.at, end)) < end) {
		const char *from = wk.at;

		if (starts_document(from, end)) {
			note_document(&pa, &wk, heading);
		} else {
			wk.at = end_of_text(from, end);
			heading = note_text(&pa, from, wk.at, heading);
		}
	}
	json_walk_fini(&wk);
	return pa;
}

/* Leaves the walk where it is. */
static struct text_place place_at(const struct json_walk *wk, const char *p)
{
	struct json_walk copy = *wk;

	copy.at = p;
	return json_walk_place(&copy);
}

static void locate(const struct json_walk *wk, const char *p, struct plan_finding *finding)
{
	struct text_place place = place_at(wk, p);

	finding->line = place.line;
	finding->column = place.column;
}

/*
 * Returns NULL for any other text. The names and words are those of Cruise Control's
 * OptimizationResult and ExecutionProposal.
 */
static const char *cruise_control_advice(const char *p, const char *end)
{
	if (has_field(p, end, "\"partitions"))
		return NULL;
	if (has_field(p, end, "\"newReplicas") && has_field(p, end, "\"topicPartition"))
		return "Run them with Cruise Control, or save only the JSON as FILE and convert "
		       "it: jq '{partitions: [.. | objects | select(.newReplicas) | {topic: "
		       ".topicPartition.topic, partition: .topicPartition.partition, replicas: "
		       ".newReplicas, from: .oldReplicas}]}' FILE";
	if (!has_field(p, end, "oldLeader") && !has_field(p, end, "numReplicaMovements") &&
		!has_field(p, end, "goalSummary") && !find(p, end, " leadership moves with "))
		return NULL;
	if (has_field(p, end, "\"proposals"))
		return "They list no replicas, so there is nothing to convert.";
	return "Run them with Cruise Control, or request them with json=true&verbose=true and load "
	       "that answer. kafops then shows how to convert it.";
}

static struct plan_finding *report_text(
	struct plan *plan, const char *p, const char *end, const char *example)
{
	int32_t cp;
	const struct oddchar *odd = oddchar_find(p, end - p < 3 ? (size_t)(end - p) : 3, &cp);

	if (odd)
		return plan_report(plan, NULL, SEVERITY_ERROR, "not-json",
			"Found %s (U+%04X). Remove it.", odd->name, (unsigned)cp);
	if (p < end && is_comment(p, end))
		return plan_report(plan, NULL, SEVERITY_ERROR, "not-json",
			"JSON has no comments. Remove this comment.");
	if (p < end && *p == '\x1b')
		return plan_report(plan, NULL, SEVERITY_ERROR, "not-json",
			"The text has color codes of a terminal. Save it without colors.");
	if (!example && p < end && (unsigned char)*p < ' ')
		return plan_report(plan, NULL, SEVERITY_ERROR, "not-json",
			"Found an invisible control character (U+%04X). Remove it.", (unsigned)*p);
	if (!example)
		return plan_report(plan, NULL, SEVERITY_ERROR, "not-json",
			"This text is outside the JSON object. Remove it, or check the brackets.");
	return plan_report(plan, NULL, SEVERITY_ERROR, "not-json", "The file %s. Expected: %s",
		p == end ? "is empty" : "has no JSON object", example);
}

static struct plan_finding *report_paste(
	struct plan *plan, const struct pasted_output *pa, const char *document, const char *end)
{
	const char *what = "The JSON has other text around it";

	if (document == pa->documents[PLAN_USE_PROPOSED])
		what = "This is the proposed plan, under a heading of Kafka's tool";
	else if (find(document, end, rollback_hint))
		what = "This is the rollback plan that --execute printed, which undoes that move";
	else if (document == pa->documents[PLAN_USE_CURRENT])
		what = "This plan is under the heading \"Current\", so it isn't Kafka's proposal";
	return plan_report(plan, NULL, SEVERITY_WARNING, "pasted-output",
		"%s. kafops reads only the JSON. Remove the other text for Kafka's tool.", what);
}

static bool has_headings(const struct pasted_output *pa)
{
	return pa->has_heading[PLAN_USE_CURRENT] || pa->has_heading[PLAN_USE_PROPOSED];
}

/* Output of --generate. A paste may lack the first heading, but must not have another one. */
static bool is_generated(const struct pasted_output *pa)
{
	const char *proposed = pa->documents[PLAN_USE_PROPOSED];

	if (!pa->has_heading[PLAN_USE_PROPOSED] || pa->n_documents > (proposed ? 2U : 1U))
		return false;
	return pa->documents[PLAN_USE_CURRENT] ||
		(pa->in_order[0].start != proposed && !pa->in_order[0].title);
}

static void put_documents(
	struct strbuf *out, const struct json_walk *wk, const struct pasted_output *pa)
{
	for (size_t i = 0; i < pa->n_documents && i < DOCUMENTS_NAMED; i++) {
		const struct pasted_document *doc = &pa->in_order[i];
		size_t len = doc->title ? (size_t)(doc->title_end - doc->title) : 0;

		strbuf_printf(out, "%sline %u", i ? ", " : "", place_at(wk, doc->start).line);
		if (len > TITLE_BYTES)
			strbuf_printf(out, " under \"%.*s...\"",
				(int)utf8_begin(doc->title, TITLE_BYTES), doc->title);
		else if (len > 0)
			strbuf_printf(out, " under \"%.*s\"", (int)len, doc->title);
	}
	if (pa->n_documents > DOCUMENTS_NAMED)
		strbuf_put(out, ", and more");
}

static struct plan_finding *report_several(struct plan *plan, const struct json_walk *wk,
	const struct pasted_output *pa, enum plan_use use)
{
	SCOPED_STRBUF(list);

	if (pa->n_titles == 0 || pa->n_plans < pa->n_documents)
		return plan_report(plan, NULL, SEVERITY_ERROR, "several-documents",
			"A second JSON document begins here. Kafka's tool would ignore it. Keep "
			"one document, or merge their lists.");
	put_documents(&list, wk, pa);
	return plan_report(plan, NULL, SEVERITY_ERROR, "several-documents",
		"The text has %zu plans, and kafops can't tell which one you mean: %s. Keep only "
		"the JSON of one plan, without its heading.%s",
		pa->n_plans, strbuf_to_arena(&list, plan->ar),
		use == PLAN_USE_NONE ? "" : " --use knows only the two headings of --generate.");
}

/* Sets *document, or reports why none can be chosen. */
static enum plan_text choose(struct plan *plan, const struct json_walk *wk,
	const struct pasted_output *pa, enum plan_use use, const char **document)
{
	const char *proposed = pa->documents[PLAN_USE_PROPOSED];

	if (pa->n_documents > 1 && !is_generated(pa)) {
		locate(wk, pa->in_order[1].start, report_several(plan, wk, pa, use));
		return PLAN_TEXT_UNREADABLE;
	}
	if (is_generated(pa) && use == PLAN_USE_NONE) {
		locate(wk, pa->known_text,
			plan_report(plan, NULL, SEVERITY_ERROR, "two-plans",
				"This is output of --generate, which has two plans. Choose one "
				"with --use proposed or --use current."));
		return PLAN_TEXT_TWO_PLANS;
	}
	*document = pa->in_order[0].start;
	if (use == PLAN_USE_PROPOSED && has_headings(pa))
		*document = proposed;
	else if (use == PLAN_USE_CURRENT && *document == proposed)
		*document = pa->documents[PLAN_USE_CURRENT];
	if (*document)
		return PLAN_TEXT_PLAN;
	locate(wk, pa->known_text,
		plan_report(plan, NULL, SEVERITY_ERROR, "missing-plan",
			"The text has no plan under the heading \"%s\". Paste the whole output of "
			"--generate.",
			headings[use]));
	return PLAN_TEXT_UNREADABLE;
}

enum plan_text plan_paste_find(
	struct plan *plan, struct json_walk *wk, enum plan_use use, const char *example)
{
	const char *advice, *stray, *document = NULL;
	enum plan_text found;
	struct pasted_output pa;

	advice = cruise_control_advice(wk->at, wk->end);
	if (advice) {
		locate(wk, wk->at,
			plan_report(plan, NULL, SEVERITY_ERROR, "wrong-file",
				"These are proposals of Cruise Control, not a plan. %s", advice));
		return PLAN_TEXT_UNREADABLE;
	}
	pa = survey(wk->at, wk->end);
	if (pa.n_documents == 0) {
		stray = past_blanks(wk->at, wk->end);
		locate(wk, stray, report_text(plan, stray, wk->end, example));
		return PLAN_TEXT_UNREADABLE;
	}
	/* Next to its headings, Kafka's tool prints warnings and log lines of any form. */
	stray = has_headings(&pa) || !pa.other_text ? pa.loose_json : pa.other_text;
	if (pa.n_plans > 1 && pa.n_plans == pa.n_documents && pa.n_titles > 0 && !is_generated(&pa))
		stray = NULL; /* the headings of another tool */
	if (stray)
		locate(wk, stray, report_text(plan, stray, wk->end, NULL));
	if (stray && pa.n_documents > 1)
		return PLAN_TEXT_UNREADABLE;
	found = choose(plan, wk, &pa, use, &document);
	if (found != PLAN_TEXT_PLAN)
		return found;
	if (pa.known_text)
		locate(wk, pa.known_text, report_paste(plan, &pa, document, wk->end));
	wk->at = document;
	return found;
}
