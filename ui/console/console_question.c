/* SPDX-License-Identifier: Apache-2.0 */
/* Asks a question in the prompt, and passes the answer to the function that the question names. */
#include "ui/console/console.h"

#include "base/typed.h"
#include "core/change/unsent.h"
#include "ui/terminal/term.h"

void console_ask(struct console *co, struct ui_question question, const char *text)
{
	co->question = question;
	err_init(&co->mistake);
	prompt_open(&co->pr, PROMPT_QUESTION, text);
	str_printf(co->pr.question, sizeof(co->pr.question), "%s", question.label);
}

void console_ask_unless_typed(struct console *co, struct ui_question question, const char *typed)
{
	struct err err = { 0 };

	if (!*typed)
		console_ask(co, question, "");
	else if (!question.answer(co, typed, &err))
		console_say(co, true, "%s", err.text);
}

bool console_is_yes(const char *text)
{
	return typed_is(text, SIZE_MAX, "y") || typed_is(text, SIZE_MAX, "yes");
}

bool console_is_count(const char *text, size_t n, struct err *err)
{
	int64_t typed;

	return str_to_i64(text, (int64_t)n, (int64_t)n, &typed) ||
		str_same(text, UNITS_COUNT((int64_t)n)) ||
		err_set(err, ERR_USAGE, "%s",
			UNSENT(.event = "That isn't the number of partitions",
				.advice = "Try again, or press Esc."));
}

enum prompt_result console_prompt_edit(struct console *co, const struct term_event *ev)
{
	if (ev->key != KEYS_PASTE) {
		enum prompt_result result = prompt_key(&co->pr, ev->key);

		return result == PROMPT_COMPLETE && console_complete_file(co) ? PROMPT_EDITED
									      : result;
	}
	if (ev->text)
		return prompt_paste(&co->pr, ev->text, ev->n);
	prompt_note(&co->pr, "not pasted: the text is too long or incomplete");
	return PROMPT_IGNORED;
}

/* An Enter right behind other keys may be pasted, on a terminal that doesn't mark pasted text. */
bool console_refuse_paste(struct console *co, const struct term_event *ev)
{
	if (ev->key != KEYS_PASTE && !(ev->key == KEYS_ENTER && ev->is_behind))
		return false;
	prompt_note(&co->pr,
		ev->key == KEYS_PASTE ? "type it, don't paste it" : "pasted? Press Enter again");
	return true;
}

static void accept_answer(struct console *co)
{
	const char *text = arena_strdup(co->key_ar, co->pr.le.text);
	struct ui_question question = co->question;
	struct err err = { 0 };

	prompt_close(&co->pr, false);
	if (!question.answer(co, text, &err)) {
		console_ask(co, question, question.must_be_typed ? "" : text);
		co->mistake = err;
	}
	screen_requery(screens_top(&co->st), session_now(co->ss));
}

enum prompt_result console_answer_key(struct console *co, const struct term_event *ev)
{
	enum prompt_result result;

	if (co->question.must_be_typed && console_refuse_paste(co, ev))
		return PROMPT_IGNORED;
	if (co->question.take_key && co->question.take_key(co, ev->key))
		return PROMPT_EDITED;
	result = console_prompt_edit(co, ev);
	if (result == PROMPT_ACCEPTED)
		accept_answer(co);
	else if (result == PROMPT_CANCELLED)
		prompt_close(&co->pr, false);
	else if (result == PROMPT_EDITED || result == PROMPT_COMPLETE)
		err_init(&co->mistake);
	return result;
}
