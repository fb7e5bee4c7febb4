/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/terminal/keymap.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"

static const struct action_row keymap_rows[] = {
#define ACTION(id, name, keys, label, where, help, call, flags, ...) { ACTION_##id, name, keys, label, where, help, flags },
#include "ui/terminal/actions.def"
};

enum { KEYMAP_ROWS = sizeof(keymap_rows) / sizeof(keymap_rows[0]) };

static const struct {
	const char *name;
	int32_t key;
} keymap_names[] = {
	{ "Up", KEYS_UP }, { "Down", KEYS_DOWN }, { "Left", KEYS_LEFT }, { "Right", KEYS_RIGHT },
	{ "PgUp", KEYS_PGUP }, { "PgDn", KEYS_PGDN }, { "Home", KEYS_HOME }, { "End", KEYS_END },
	{ "Enter", KEYS_ENTER }, { "Esc", KEYS_ESC }, { "Tab", KEYS_TAB }, { "Backspace", KEYS_BACKSPACE },
	{ "Del", KEYS_DEL }, { "Space", ' ' }, { "F10", KEYS_F0 + 10 }, { "F11", KEYS_F0 + 11 }, { "F12", KEYS_F0 + 12 },
};

const struct action_row *keymap_row(enum action a)
{
	assert(a > ACTION_NONE && a < ACTION_COUNT);
	return &keymap_rows[a - 1];
}

static int32_t keymap_named(const char *name, size_t n)
{
	int32_t cp;

	for (size_t i = 0; i < sizeof(keymap_names) / sizeof(keymap_names[0]); i++)
		if (strlen(keymap_names[i].name) == n && !memcmp(keymap_names[i].name, name, n))
			return keymap_names[i].key;
	if (n == 6 && !memcmp(name, "Ctrl-", 5) && name[5] >= 'A' && name[5] <= 'Z')
		return name[5] - 'A' + 1;
	if (n == 2 && name[0] == 'F' && name[1] >= '1' && name[1] <= '9')
		return KEYS_F0 + (name[1] - '0');
	if (utf8_decode(name, n, &cp) == n)
		return cp;
	return KEYS_NONE;
}

bool keymap_next_key(const char **at, int32_t *key)
{
	const char *s = *at + strspn(*at, " ");
	size_t n = strcspn(s, " ");

	if (!n)
		return false;
	*key = keymap_named(s, n);
	*at = s + n;
	return true;
}

static bool is_key_of(const struct action_row *row, int32_t key)
{
	const char *at = row->keys;
	int32_t k;

	while (keymap_next_key(&at, &k))
		if (k == key && k != KEYS_NONE)
			return true;
	return false;
}

enum action keymap_find(uint64_t where, int32_t key)
{
	for (const struct action_row *row = keymap_rows; row < keymap_rows + KEYMAP_ROWS; row++)
		if ((row->where & where) && is_key_of(row, key))
			return row->id;
	return ACTION_NONE;
}

enum action keymap_by_name(uint64_t where, const char *name)
{
	for (size_t i = 0; i < KEYMAP_ROWS; i++)
		if ((keymap_rows[i].where & where) && *keymap_rows[i].name && !strcmp(keymap_rows[i].name, name))
			return keymap_rows[i].id;
	return ACTION_NONE;
}

const char *keymap_key_text(int32_t key, char out[KEYMAP_KEY_MAX])
{
	out[0] = '\0';
	for (size_t i = 0; i < sizeof(keymap_names) / sizeof(keymap_names[0]); i++)
		if (keymap_names[i].key == key)
			str_printf(out, KEYMAP_KEY_MAX, "%s", keymap_names[i].name);
	if (out[0])
		return out;
	if (key > 0 && key < ' ')
		str_printf(out, KEYMAP_KEY_MAX, "Ctrl-%c", key + '@');
	else if (key > KEYS_F0 && key <= KEYS_F_LAST)
		str_printf(out, KEYMAP_KEY_MAX, "F%d", key - KEYS_F0);
	else if (key < KEYS_UP && utf8_cp_columns(key) >= 0)
		out[utf8_encode_cp(key, out)] = '\0';
	else
		str_printf(out, KEYMAP_KEY_MAX, "This key");
	return out;
}

const char *keymap_way(uint64_t where, enum action a, struct arena *ar)
{
	const struct action_row *row = keymap_row(a);

	if (*row->keys && (row->where & where))
		return arena_strndup(ar, row->keys, strcspn(row->keys, " "));
	return arena_printf(ar, ":%s", row->name);
}

const char *keymap_place(uint64_t where)
{
	switch (where) {
	case IN_ALL: return "Everywhere";
	case IN_LISTS: return "Lists";
	case IN_WRITING: return "Everywhere but in a plan or a record";
	case IN_PLANNED: return "An open plan";
	case IN_FORMS: return "Plan: the goal and the start";
	case IN_FOLLOWING: return "Moves and a move";
	case IN_ANY_RUN: return "Runs and a run";
	case IN_REPORTING: return "A run and its report";
	case IN_ANY_EVENT: return "Events and an event";
	case IN_ANY_TOPIC: return "Topics and a topic";
	case IN_ANY_BROKER: return "Brokers and a broker";
	case IN_ANY_GROUP: return "Groups and a group";
	case IN_PEEKING: return "Groups, a group and a record";
	case IN_RETAINING: return "Topics, a topic and a log dir";
	case IN_CONFIGURING: return "Topics, a topic, its config and a log dir";
	case IN_CONFIRMING: return "Before a change, a run or a cancel";
	case IN_PANES: return "Panes";
	case IN_OFFLINE: return "Rescue and a partition";
	case IN_STEERING: return "Moves and runs";
	case IN_REASSIGNING: return "Topics, brokers, log dirs, replicas and moves";
	case IN_SELECTING: return "Partitions, replicas, moves, groups and the plan";
	case IN_CANCELLING: return "Moves, runs, partitions and replicas";
	case IN_OPENING: return "Rows that can be opened";
#define PAGE(id, title) case IN_##id: return title;
#define LIST(id, type, title, words) PAGE(id, title)
#include "view/list/views.def"
	case IN_REPLAY: return "In a replay";
	case IN_PROMPT: return "While you type a line";
	default: return "In some places";
	}
}
