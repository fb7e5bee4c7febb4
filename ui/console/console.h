/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The state of the console, and what all its parts use: messages, screens, questions, the selection and the confirmation of a change.
 * Each file below calls only the files that are listed before it. Thread: UI thread.
 */
#ifndef UI_CONSOLE_CONSOLE_H
#define UI_CONSOLE_CONSOLE_H

#include <stddef.h>
#include <stdint.h>

#include "app/clusters/switching.h"
#include "app/options.h"
#include "app/session/session.h"
#include "app/world/world.h"
#include "core/select/choice.h"
#include "core/select/preview.h"
#include "ui/terminal/keymap.h"
#include "ui/console/prompt.h"
#include "ui/console/tabs.h"
#include "ui/views/screen.h"
#include "ui/views/tablewin.h"
#include "view/list/advice.h"
#include "view/list/form.h"
#include "view/list/selection.h"
#include "view/list/table.h"
#include "view/plans/plan_input.h"

struct console;
struct term_event;

enum { CONSOLE_MESSAGE_MAX = 640 };

struct ui_question {
	const char *label, *help;
	enum plan_input input; /* what Tab completes */
	/* On failure the question stays open. On success it may have asked the next question. */
	bool (*answer)(struct console *co, const char *text, struct err *err);
	/* May be NULL. Gets each key first, and returns true if it has used the key. */
	bool (*take_key)(struct console *co, int32_t key);
	bool must_be_typed; /* it confirms a change, so pasted text is no answer */
	bool is_file;       /* Tab completes the name of a file */
	const char *subject; /* the key of what it is about, for `answer`; may be NULL */
};

/* When the panes' needs are declared: see console_want.c. */
struct want_pace {
	const struct screen *screen; /* whose needs are declared; only to compare */
	unsigned n_details;          /* of struct screens, when the details' needs were declared */
	mono_ms details_at;          /* when other details were last declared */
	mono_ms keyed_at;
	mono_ms due;                 /* console_want has put something off until then; {0}: nothing */
};

/* What the operator saw before a key, or before the open prompt. */
struct seen_row {
	const struct screen *screen; /* only to compare */
	char key[VIEW_ARG_MAX];
	bool has_selection;
	bool is_outdated;            /* the rows have been updated since */
};

/* The cursor within the row of a form. */
struct field_cursor {
	int row_id;         /* of the row's first field, so the rows of a table keep the column; -1: none */
	int column;
	struct prompt line; /* edits a text */
};

/* What a key has done to a field. */
struct form_edit {
	int id;
	int32_t item;
	const char *text; /* the new value of a text */
	bool is_checked;  /* the new value of a box */
	int step;         /* of a choice: -1 or 1, and 0 for Space */
};

/* What a selection can be given to. The selection ends when that job starts. */
enum selection_job { JOB_OF_CHANGE = 1, JOB_OF_RUN = 2 };
/* Where the subjects of a job come from. SELECTED_ROWS are those of the focused pane. */
enum selection_use { NO_SELECTION, SELECTED_TOPICS, SELECTED_ROWS };

typedef void form_edit_fn(struct console *co, struct form_edit edit);
typedef void console_save_fn(struct console *co, const char *path, bool overwrite);
/* Why an action can't be used now, or NULL. The text may name actions, as in view/list/advice.h. */
typedef const char *obstacle_fn(const struct console *co);

struct console {
	struct session *ss;
	const struct options *opt;
	struct screens st;
	struct world world;
	struct advice_guide guide;
	struct choice *marks;            /* topics */
	struct choice_totals marked;     /* what they hold */
	unsigned marks_jobs;             /* the bits of enum selection_job that they were given to */
	char *range_from;                /* the topic where a range begins; NULL: none does */
	struct previewer *previewer;     /* while a pattern is being typed, else NULL */
	struct preview preview;          /* its last look */
	bool asks_cluster;               /* the confirmation is at its second question */
	bool has_lost_question;          /* a change in the cluster closed it, perhaps during the answer */
	bool awaits_verdict;             /* the answer is typed, and the change reads the cluster again */
	const struct screen *change_from; /* the screen that waits for a check, only to compare; NULL: none does */
	const struct command_key *asking; /* the command whose parameter is being typed */
	struct reset_ui *reset;          /* of the last reset of offsets; may be NULL */
	struct peek *peek;               /* the session's; NULL: no page of a record is open */
	struct configs_ui *configs;      /* during the question about an edit; in key_ar */
	struct plan_ui *planner;
	struct run_ui *runs;
	struct prompt pr;
	enum action menu_cursor;         /* while the prompt is PROMPT_MENU */
	struct field_cursor field;
	struct seen_row seen;
	struct ui_question question;        /* while the prompt is PROMPT_QUESTION */
	struct err mistake;              /* in its answer */
	struct query before;             /* the filter before the prompt that changes it, */
	struct tablewin before_tw;       /* and where the cursor was */
	char topic_filter[QUERY_TEXT_MAX]; /* as last typed in the list of topics */
	char file[LINEEDIT_MAX];         /* to be overwritten, if the answer is yes, */
	console_save_fn *save;           /* writes the file that the prompt asks about */
	char message[CONSOLE_MESSAGE_MAX];
	bool is_bad;                     /* the message is about something that failed */
	bool is_until_deleted;           /* the message says that topics are queued: it goes when they are deleted */
	bool is_until_unchanged;         /* the message says what has changed since the check: it goes when that is undone */
	bool is_shown;                   /* it has been on the screen: the next key may take it away */
	uint64_t until_answer;           /* the message is about this request, and ends with its answer; 0: it isn't */
	bool is_hint;                    /* the message answers a key */
	mono_ms shown_at;                /* when the message came onto the screen */
	bool has_said_end;               /* of the demo, since it last played */
	bool dirty;                      /* something typed shows */
	bool is_busy;                    /* a plan is being made or checked, so another frame follows */
	bool is_sorting;                 /* the next key chooses the column to sort by */
	bool quit;
	struct destination destination;  /* with `quit` */
	bool awaits_journal;             /* it is still being read, so `unknown_at` isn't set yet */
	wall_ms unknown_at;              /* the last request that nobody knows the outcome of; {0} none */
	uint64_t quit_told;              /* the request that has no answer yet, of which was said that another q leaves it alone; 0 none */
	int width, height;               /* of the terminal, as last painted */
	struct want_pace pace;
	int tab_ends[N_TABS];            /* the column after each tab of line 2, as last painted */
	struct arena *ar;                /* scratch */
	struct arena *key_ar;            /* cleared before each action, so it lasts as long as a question */
};

/* console_guide.c */
/* For the focused pane, in scratch memory. It keeps printf's conversions, and adds none. */
const char *console_advice(const struct console *co, const char *text) __attribute__((format_arg(2)));
/* For struct advice_guide. */
bool console_put_way(void *ctx, const struct view *view, const char *action, const char *argument, struct strbuf *out);

/* console_message.c */
/* `fmt` may name actions, as in view/list/advice.h. */
void console_say(struct console *co, bool is_bad, const char *fmt, ...) __attribute__((format(printf, 3, 4)));
/* The message was not shown yet, or it reports a failure and no key was pressed since. Automatic messages wait until it is read. */
bool console_is_unread(const struct console *co);
void console_expire_message(struct console *co);
void console_say_end_of_demo(struct console *co); /* once, if `kafops demo` has reached its end */
void console_look_back(struct console *co, bool is_start); /* at the start, and when something was sent: what the journal has */

/* console_query.c: filter and order of the screen on view */
void console_filter(struct console *co, const char *text);
void console_filter_live(struct console *co);
void console_filter_open(struct console *co, const char *typed); /* asks if `typed` is "" */
void console_filter_propose(struct console *co, const char *text); /* asks, with `text` as the answer so far */
void console_filter_cancel(struct console *co);
void console_sort_by(struct console *co, int col);
void console_sort(struct console *co, const char *name); /* asks for the column if `name` is "" */
void console_sort_key(struct console *co, int32_t key); /* a column's letter; any other key leaves the order as it is */
void console_sort_reverse(struct console *co);
/* The letter of each column while one is chosen to sort by: the first of its title that no column before it has. */
void console_sort_letters(const struct table *tb, char out[TABLE_COLUMNS_MAX]);
obstacle_fn console_filter_obstacle, console_reverse_obstacle;

/* console_screens.c */
/* Where keys are looked up now: IN_*. */
uint64_t console_where(const struct console *co);
/* It shows the list of clusters, or the first start, and has no cluster of its own. */
bool console_lists_clusters(const struct console *co);
bool console_lacks_cluster_for(const struct console *co, enum action a);
bool console_is_frozen(struct console *co); /* and says so */
bool console_is_confirming(const struct console *co);
void console_change_leave(struct console *co);
void console_change_away(struct console *co);
void console_open(struct console *co, const struct view_type *type, const char *arg);
void console_view(struct console *co, const struct view_type *type); /* returns to it, if it is open */
struct screen *console_show(struct console *co, const struct view_type *type); /* the same, with its rows up to date */
void console_move(struct console *co, long rows);
void console_move_pages(struct console *co, long pages);
void console_move_to_end(struct console *co, int direction); /* -1: the first row; 1: the last row */
void console_next_pane(struct console *co);
void console_toggle_panes(struct console *co);
bool console_move_to(struct console *co, const char *key); /* false: no row has this key */
obstacle_fn console_pane_obstacle;

/* console_form.c: the fields of view/list/form.h */
const struct form_field *console_field(const struct console *co); /* under the cursor, or NULL */
void console_form_follow(struct console *co); /* call it when the cursor or the page may have changed */
void console_form_click(struct console *co, int x);
void console_form_press(struct console *co, form_edit_fn *apply);
void console_form_step(struct console *co, int step, form_edit_fn *apply); /* to the next value of a choice, or the next field of the row */
bool console_field_takes(const struct console *co, int32_t key); /* as text, so the key runs no action */
bool console_form_key(struct console *co, const struct term_event *ev, form_edit_fn *apply); /* false: the field doesn't take it */
void console_form_paint(const struct console *co);
const char *console_press_label(const struct console *co);
obstacle_fn console_press_obstacle;

/* console_open.c: the actions that open a page */
void console_view_topics(struct console *co);
void console_keep_topic_filter(struct console *co); /* after each key */
void console_enter_to(struct console *co, bool (*enter)(const struct view *, const char *, struct view_target *));
void console_enter(struct console *co);
void console_toggle_help(struct console *co);
void console_open_topic(struct console *co, const char *name);
void console_open_of_topic(struct console *co, const struct view_type *type); /* the opened topic, or the one under the cursor */
void console_open_incident(struct console *co, const char *typed);
void console_open_whatif(struct console *co, const char *typed);
void console_open_settings(struct console *co, const char *brokers);
obstacle_fn console_event_topic_obstacle, console_event_broker_obstacle, console_all_settings_obstacle;

/* console_replay.c */
void console_replay_to_event(struct console *co, bool is_next);
void console_replay_step(struct console *co, int steps);
obstacle_fn console_replay_obstacle; /* for an action that needs live brokers */

/* console_file.c */
bool console_complete_file(struct console *co); /* false: the prompt doesn't ask for a file */

/* console_question.c */
void console_ask(struct console *co, struct ui_question question, const char *text);
void console_ask_unless_typed(struct console *co, struct ui_question question, const char *typed); /* else `typed` is the answer */
bool console_is_yes(const char *text);
bool console_is_count(const char *text, size_t n, struct err *err); /* of partitions */
enum prompt_result console_prompt_edit(struct console *co, const struct term_event *ev); /* a key or pasted text */
bool console_refuse_paste(struct console *co, const struct term_event *ev); /* true: it may be pasted, and the prompt says so */
enum prompt_result console_answer_key(struct console *co, const struct term_event *ev);

/* console_out.c: what leaves the program: a row's name, a view as a file */
void console_copy(struct console *co);
/* Both ask for the path if it is empty. */
void console_write(struct console *co, const char *path);
void console_save_value(struct console *co, const char *path);
/* Says why a file wasn't written, or asks whether to overwrite it. */
void console_file_failed(struct console *co, const char *path, console_save_fn *save, const struct err *err);
obstacle_fn console_copy_command_obstacle, console_value_obstacle;

/* console_marks.c: topics marked by hand, and sets of them as files */
void console_mark(struct console *co);
void console_mark_range(struct console *co);
bool console_range_drop(struct console *co); /* true: there was one */
void console_mark_all(struct console *co, bool inverts);
void console_mark_none(struct console *co);
void console_marks_save(struct console *co, const char *path, bool overwrite);
void console_marks_load(struct console *co, const char *path);
/* With every change: marks go with their topics. */
void console_marks_update(struct console *co, const struct changes *ch);
void console_marks_count(struct console *co);
void console_marks_show(struct console *co); /* filters the topics, until none is selected */
/* "marked 2 topics, 8 partitions, 800 GiB; struck out: ..." */
void console_marks_say(struct console *co, const struct choice_tally *tally);
/* What is marked, for the line of messages; "" when there is nothing to say. */
const char *console_marks_text(const struct console *co); /* in scratch memory */

/* console_select.c: selected replicas, partitions and moves; D never sees them */
void console_select_row(struct console *co);
void console_select_all(struct console *co);
void console_select_none(struct console *co);
void console_select_stuck(struct console *co);
size_t console_count_selected(const struct console *co); /* rows, or topics in their list */
/* The selected rows, else the row under the cursor. Valid until the next action. */
struct row_places console_selection(struct console *co);
/* Gives the selection to a job that is being prepared. It stays until the job starts. */
void console_selection_give(struct console *co, enum selection_use use, enum selection_job job);
/* Ends the selections that the job was given. If it hasn't started, they only stop belonging to it. */
void console_selection_release(struct console *co, enum selection_job job, bool has_started);
void console_note_row(struct console *co); /* does nothing while a prompt is open */
/* Moves the cursor back to the noted row. False: that row or the whole selection has disappeared. */
bool console_return_to_row(struct console *co);
obstacle_fn console_stuck_obstacle;

/* console_pattern.c: marking by a pattern, with what it would take */
void console_pattern_open(struct console *co);
void console_pattern_live(struct console *co);
/* True: it is done, and the prompt may close. */
bool console_pattern_accept(struct console *co);
void console_pattern_close(struct console *co); /* does nothing unless a pattern is being typed */
bool console_pattern_scroll(struct console *co, int32_t key); /* false: the key is for the prompt */
void console_pattern_update(struct console *co, const struct changes *ch);

/* console_change.c: changes of the cluster, through app/session/operate */
struct names console_names(const struct console *co);
const char *console_shortened(struct console *co, const char *text, size_t columns); /* in scratch memory */
void console_change_begin(struct console *co, struct command *cm, enum action a); /* takes `cm`; its pages name the key of `a` */
/* The same for a command whose items come from a selection, or from a round. `select` may be NULL, and gets the console. */
void console_change_select(struct console *co, struct command *cm, enum action a, enum selection_use use, enum select_result (*select)(void *co, struct command **cm));
void console_change_end_selection(struct console *co); /* if the change that uses it has started */
bool console_change_is_awaited(const struct console *co); /* the user hasn't left its screen, or opened a prompt */
bool console_change_cancel(struct console *co); /* false: no change is waiting for its check */
void console_change_go_on(struct console *co);
void console_change_znode(struct console *co);
bool console_change_key(struct console *co, const struct term_event *ev); /* while it is typed; true: nothing else is done */
void console_change_toggle_command(struct console *co);
void console_change_stop(struct console *co);
void console_change_toggle(struct console *co);
void console_change_update(struct console *co); /* what the facts do to it */
obstacle_fn console_go_on_obstacle, console_znode_obstacle, console_stop_obstacle, console_toggle_obstacle;

/* console_command.c: the keys that begin a change */
struct subject_source;
extern const struct subject_source on_cluster, on_broker, on_topics, on_topic, on_partitions, on_not_preferred, on_controller_problem,
	on_stalled_deletion, on_groups;
/* A CHANGE row of actions.def. */
struct command_key {
	enum action action;
	const struct command_ops *ops;
	const struct subject_source *on;
};
const char *console_group_on_view(const struct console *co); /* the opened group, else the group under the cursor, or NULL */
void console_command_start(struct console *co, const struct command_key *key, const char *typed); /* asks for a parameter if `typed` is "" */
const char *console_command_obstacle(const struct console *co, const struct command_key *key);
void console_put_marker(struct console *co);    /* of the opened deletion */
void console_dismiss(struct console *co);       /* the stray folders of the opened deletion */
obstacle_fn console_marker_obstacle, console_strays_obstacle;

/* console_groups.c */
void console_reset(struct console *co, bool is_undo); /* of offsets */
void console_reset_end(struct console *co);
void console_skip(struct console *co, const struct peek *pk); /* only if that record is still the next one */
void console_ask_isolation(struct console *co, bool (*answer)(struct console *co, const char *text, struct err *err));
bool console_parse_isolation(const char *text, enum isolation *out, struct err *err);

/* console_peek.c */
void console_peek(struct console *co, bool is_skipping);
bool console_peek_has_arrived(const struct console *co); /* the model announces no record */
void console_peek_update(struct console *co);
obstacle_fn console_peek_obstacle, console_skip_obstacle;

/* console_configs.c */
void console_configs_update(struct console *co);
void console_edit_retention(struct console *co, const char *typed);
void console_edit_configs(struct console *co, const char *typed);
void console_edit_value(struct console *co, const char *typed);
void console_remove_override(struct console *co);
void console_undo_config(struct console *co);

/* console_rescue.c */
void console_rescue(struct console *co);
void console_begin_rescue(struct console *co, const struct rescue_request *rq, enum action a);
obstacle_fn console_rescue_obstacle;

/* console_keys.c */
/* On the pages of a change, letters are taken for the answer that confirms it: they run no command, except the page's own. */
bool console_key_is_text(const struct console *co, int32_t key);
bool console_say_too_early(struct console *co, const struct term_event *ev); /* true: the key is part of a confirmation that kafops hasn't prompted for yet */
void console_say_elsewhere(struct console *co, int32_t key); /* a key does nothing here: says so, and where it works */

/* console_want.c: declares the console's needs to the session */
void console_want(struct console *co);
void console_look_away(struct console *co); /* in the background, until the next console_want */

#endif
