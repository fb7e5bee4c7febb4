/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Actions and the keys that ask for them, all from ui/terminal/actions.def.
 * A key is a code point (control characters included), or one of enum key.
 * Thread: UI thread; pure.
 */
#ifndef UI_TERMINAL_KEYMAP_H
#define UI_TERMINAL_KEYMAP_H

#include <stddef.h>
#include <stdint.h>

#include "view/list/views.h"

struct arena;

/* Keys that are no characters. Enter, Esc, Tab and Backspace are here too, however the terminal sends them. */
enum key {
	KEYS_NONE = 0,
	KEYS_UP = 0x200000, KEYS_DOWN, KEYS_LEFT, KEYS_RIGHT, KEYS_PGUP, KEYS_PGDN, KEYS_HOME, KEYS_END,
	KEYS_ENTER, KEYS_ESC, KEYS_TAB, KEYS_BACKSPACE, KEYS_DEL,
	KEYS_F0, /* + n is the function key n, up to 12 */
	KEYS_F_LAST = KEYS_F0 + 12,
	KEYS_RESIZE, KEYS_CLICK, KEYS_WHEEL_UP, KEYS_WHEEL_DOWN,
	KEYS_PASTE, /* text that was pasted */
	KEYS_OTHER /* something was pressed that has no name here */
};

/* Where an action works. A screen asks with its own bit (view/list/views.def), and IN_REPLAY besides while a trace is played. */
enum {
	IN_REPLAY = UINT64_C(1) << 62,
	IN_PROMPT = UINT64_C(1) << 63,
	IN_PLANNED = IN_PLAN | IN_START | IN_COMMANDS, /* the screens of an open plan */
	IN_PLANNING = IN_GOALS | IN_PLANNED,
	IN_FORMS = IN_GOALS | IN_START,
	IN_FOLLOWING = IN_MOVES | IN_MOVE,
	IN_ANY_RUN = IN_RUNS | IN_PROGRESS,
	IN_REPORTING = IN_PROGRESS | IN_REPORT,
	IN_ANY_EVENT = IN_EVENTS | IN_EVENT,
	IN_ANY_TOPIC = IN_TOPICS | IN_TOPIC,
	IN_ANY_BROKER = IN_BROKERS | IN_BROKER,
	IN_ANY_GROUP = IN_GROUPS | IN_GROUP,
	IN_PEEKING = IN_ANY_GROUP | IN_PEEK,
	IN_RETAINING = IN_ANY_TOPIC | IN_DIR,
	IN_CONFIGURING = IN_RETAINING | IN_CONFIGS,
	IN_CONFIRMING = IN_CONFIRM | IN_START | IN_CANCEL,
	IN_PANES = IN_ALL & ~IN_CONFIRMING,
	IN_OFFLINE = IN_RESCUE | IN_PARTITION,
	IN_STEERING = IN_FOLLOWING | IN_ANY_RUN,
	IN_WRITING = IN_ALL & ~(IN_PLANNED | IN_PEEK),
	IN_REASSIGNING = IN_TOPICS | IN_TOPIC | IN_BROKERS | IN_BROKER | IN_DIRS | IN_DIR | IN_MOVES,
	IN_SELECTING = IN_TOPIC | IN_BROKER | IN_DIR | IN_MOVES | IN_PLAN | IN_ANY_GROUP,
	IN_CANCELLING = IN_STEERING | IN_TOPIC | IN_BROKER | IN_DIR,
	IN_OPENING = IN_ALL & ~(IN_PLANNING | IN_PARTITION | IN_PEEK | IN_STRAYS | IN_MOVE | IN_PROGRESS | IN_REPORT | IN_CANCEL | IN_CONFIRM | IN_HELP | IN_CONFIGS | IN_BROKER_CONFIG | IN_CLUSTER | IN_WELCOME) /* where a row can be opened */
};

enum action {
	ACTION_NONE = 0,
#define ACTION(id, ...) ACTION_##id,
#include "ui/terminal/actions.def"
	ACTION_COUNT
};

enum action_flag {
	/* An action of every page, or without a label, has these two anyway. */
	WHILE_PAUSED = 1 << 0,    /* works on a paused screen */
	IGNORES_ROW = 1 << 1,     /* works although the row that the operator saw has disappeared */

	/* The common obstacles. */
	NEEDS_ROW = 1 << 2,
	NEEDS_ROWS = 1 << 3,      /* a row or a selection */
	NEEDS_SUBJECT = 1 << 4,   /* a row, a selection, or an opened topic, group or record */
	NEEDS_SELECTION = 1 << 5,
	NEEDS_RUNNER = 1 << 6,    /* kafops may change moves in this cluster */
	STEERS_RUN = 1 << 7,      /* needs the runner and an open run */

	/* The text after `:name`. */
	NEEDS_ARGUMENT = 1 << 8,  /* the menu asks for it */
	TAKES_FILE = 1 << 9,      /* Tab completes it */
	TAKES_BROKERS = 1 << 10,  /* with their ids, the action works everywhere */

	REFRESHES = 1 << 11,      /* the rows are updated at once, for a key that is typed ahead */
	CHOOSES_ACTION = 1 << 12, /* only leads to another action, so it doesn't interrupt "repeat this to confirm" */
	ADVISES_MENU = 1 << 13,   /* advice names the key of the menu instead of `:name` */

	/* Its section of the help screen. The default is the page's own section. */
	HELP_VIEWS = 1 << 14,
	HELP_MOVING = 1 << 15,
	HELP_SELECTING = 1 << 16,
	HELP_SECTIONS = HELP_VIEWS | HELP_MOVING | HELP_SELECTING
};

/* The part of a row that every folder may read. ui/action.h has its functions. */
struct action_row {
	enum action id;
	const char *name, *keys, *label;
	uint64_t where;
	const char *help;
	unsigned flags;
};

/* The row of an action, not of ACTION_NONE. Rows stand in the order of the table. */
const struct action_row *keymap_row(enum action a);
/* ACTION_NONE when the key means nothing there. */
enum action keymap_find(uint64_t where, int32_t key);
/* By the name that `:` takes, among those that work `where`. */
enum action keymap_by_name(uint64_t where, const char *name);

/* Reads the name of a key out of a row's `keys`: moves *at behind it. False at the end of the string. A name
 * that is none gives KEYS_NONE. */
bool keymap_next_key(const char **at, int32_t *key);

/* "x", "F5", "Ctrl-X", "Space"; "This key" for one without a name. */
enum { KEYMAP_KEY_MAX = 16 };
const char *keymap_key_text(int32_t key, char out[KEYMAP_KEY_MAX]);

/* The first key of an action, or ":name" if it has no key `where`. */
const char *keymap_way(uint64_t where, enum action a, struct arena *ar);

/* The title of a place, for help and manual: "Topics". `where` is one bit, or a set that actions.def uses. */
const char *keymap_place(uint64_t where);

#endif
