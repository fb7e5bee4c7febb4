/* SPDX-License-Identifier: Apache-2.0 */
/* Applies the rule for harm (core/harm/harm.h) to the findings of every command. */
#include "consent.h"

struct finding *check_harm(struct check *ck, enum harm harm, const char *kind, const char *text)
{
	struct finding *fi = check_warn(ck, kind, "%s", text);

	fi->harm = harm;
	fi->harmed = ck->item->topic;
	fi->is_volatile = true; /* a count that changes must not ask for a new confirmation */
	return fi;
}

static void judge(struct findings *fs, const struct command *cm)
{
	harms_fini(&fs->refused);
	for (size_t i = 0; i < fs->n; i++) {
		struct finding *fi = &fs->v[i];

		harms_add(&fs->harms, fi->harm, fi->harmed);
		/* A run applies the rule itself, with the consent that its file has. */
		fi->stops = !cm->run && harm_stops(fi->harm, fi->harmed, &cm->consent);
		if (fi->stops)
			harms_add(&fs->refused, fi->harm, fi->harmed);
	}
}

/* In the console, Enter alone is no consent. */
static void require_typed_answer(struct check *ck)
{
	struct command_words *words = &ck->out.words;
	const char *noun = ck->cm->ops->noun;
	size_t n = ck->cm->n_items;

	for (size_t i = 0; i < ck->out.n; i++)
		n -= ck->out.v[i].skips;
	words->answer_name = arena_printf(ck->out.text, "the number of %ss", noun);
	words->question = arena_printf(ck->out.text, "Type %s: ", words->answer_name);
	words->answer = arena_printf(ck->out.text, "%zu", n);
}

/* The answer is often the same as for a harmless change, so the question must stop a habit. */
static void name_harm_in_question(struct findings *fs)
{
	const char *harm = "Clients will stop.";

	if (harms_count(&fs->harms, HARM_LOSS) > 0)
		harm = "Records can be lost.";
	fs->words.question = arena_printf(fs->text, "%s %s", harm, fs->words.question);
}

void check_consent(struct check *ck)
{
	bool is_in_console = ck->cm->key != NULL;

	judge(&ck->out, ck->cm);
	if (!is_in_console || harms_is_empty(&ck->out.harms))
		return;
	if (!ck->out.words.answer)
		require_typed_answer(ck);
	name_harm_in_question(&ck->out);
}

void command_confirm_harms(struct command *cm, struct findings *shown)
{
	harms_fini(&cm->confirmed);
	for (size_t i = 0; i < shown->n; i++)
		harms_add(&cm->confirmed, shown->v[i].harm, shown->v[i].harmed);
	cm->consent.confirmed = &cm->confirmed;
	judge(shown, cm);
}

bool findings_await_commits(const struct findings *fs)
{
	for (size_t i = 0; i < fs->n; i++)
		if (fs->v[i].stops && !fs->v[i].may_pass)
			return false;
	return !harms_is_empty(&fs->refused);
}

const struct finding *findings_first_stop(const struct findings *fs, const char *name)
{
	size_t n = fs->n;
	const struct finding *v = name ? findings_about(fs, SEVERITY_WARNING, name, &n) : fs->v;

	for (size_t i = 0; i < n; i++)
		if (v[i].stops)
			return &v[i];
	return NULL;
}
