/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The line one types into, above the line of keys: a filter, a command, a file's
 * name, a yes or no, a pattern of topics, what confirms a change; with the history of each kind. What the text means is the caller's affair.
 * Thread: UI thread; pure.
 */
#ifndef UI_CONSOLE_PROMPT_H
#define UI_CONSOLE_PROMPT_H

#include <stddef.h>
#include <stdint.h>

#include "ui/terminal/lineedit.h"

enum prompt_kind { PROMPT_NONE = 0, PROMPT_FILTER, PROMPT_COMMAND, PROMPT_FILE, PROMPT_OVERWRITE, PROMPT_PATTERN, PROMPT_CONFIRM, PROMPT_QUESTION, PROMPT_MENU, PROMPT_KINDS };
enum { PROMPT_HISTORY_MAX = 50, PROMPT_NOTE_MAX = 128, PROMPT_QUESTION_MAX = 96 };

struct prompt_history {
	char *lines[PROMPT_HISTORY_MAX]; /* oldest first */
	size_t n;
};

/* Starts cleared. */
struct prompt {
	enum prompt_kind kind;           /* PROMPT_NONE: not open */
	struct lineedit le;
	bool is_proposed;                /* the text is a proposal: the first character typed replaces it */
	char question[PROMPT_QUESTION_MAX]; /* of PROMPT_CONFIRM and PROMPT_QUESTION, whose lines are not remembered */
	char note[PROMPT_NOTE_MAX];      /* at the right: what is wrong, or could be meant */
	bool keeps_question;             /* the question may be new, so the note must not hide it */
	struct prompt_history history[PROMPT_KINDS];
	size_t at;                       /* in the history; n: the line being typed */
	char typed[LINEEDIT_MAX];        /* that line, while another is shown */
};

enum prompt_result {
	PROMPT_IGNORED, PROMPT_EDITED, PROMPT_MOVED, PROMPT_ACCEPTED, PROMPT_CANCELLED, PROMPT_COMPLETE
};

void prompt_fini(struct prompt *pr);
void prompt_open(struct prompt *pr, enum prompt_kind kind, const char *text);
/* Closes; remembers the line when it was accepted. */
void prompt_close(struct prompt *pr, bool accepted);
enum prompt_result prompt_key(struct prompt *pr, int32_t key);
/* Pasted text as it was sent, without its line ends and what else can't stand in a line. What does not fit is not taken in part: the note says so. */
enum prompt_result prompt_paste(struct prompt *pr, const char *text, size_t n);
/* The same with commas between the lines: "2\n3" must not become broker 23. */
enum prompt_result prompt_paste_list(struct prompt *pr, const char *text, size_t n);
/* Sets the note; a long text is cut. */
void prompt_note(struct prompt *pr, const char *text);
/* Sets a note that says why the empty prompt has opened. It is shown only beside the question. */
void prompt_note_reason(struct prompt *pr, const char *text);
/* "/", ":", "write to: ", ... */
const char *prompt_label(const struct prompt *pr);

/* Completes le->text + from by what candidates have in common behind it. `each` calls `take` with every candidate. Puts what is left
 * open into the note. True when the text grew. */
typedef void prompt_take_fn(void *ctx, const char *candidate);
bool prompt_complete(struct prompt *pr, size_t from, void (*each)(void *ctx, prompt_take_fn *take, void *take_ctx), void *ctx);

#endif
