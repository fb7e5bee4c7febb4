/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/terminal/escape.h"

#include <string.h>

#include "base/str.h"
#include "ui/terminal/keymap.h"

void escape_begin(struct escape *es, mono_ms now)
{
	es->is_open = true;
	es->is_spent = false;
	es->n = 0;
	es->last = now;
}

/* ---- what a sequence stands for ------------------------------------------------------ */

/* "5" of "ESC [ 5 ~", also of "5;2" with Shift held. */
static int32_t escape_numbered(const char *text)
{
	static const struct { const char *number; int32_t key; } keys[] = {
		{ "1", KEYS_HOME }, { "7", KEYS_HOME }, { "4", KEYS_END }, { "8", KEYS_END }, { "3", KEYS_DEL }, { "5", KEYS_PGUP },
		{ "6", KEYS_PGDN }, { "11", KEYS_F0 + 1 }, { "12", KEYS_F0 + 2 }, { "13", KEYS_F0 + 3 }, { "14", KEYS_F0 + 4 },
		{ "15", KEYS_F0 + 5 }, { "17", KEYS_F0 + 6 }, { "18", KEYS_F0 + 7 }, { "19", KEYS_F0 + 8 }, { "20", KEYS_F0 + 9 },
		{ "21", KEYS_F0 + 10 }, { "23", KEYS_F0 + 11 }, { "24", KEYS_F0 + 12 },
	};
	size_t n = strspn(text, "0123456789");

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		if (strlen(keys[i].number) == n && !memcmp(keys[i].number, text, n))
			return keys[i].key;
	return KEYS_OTHER;
}

static int32_t escape_key(const struct escape *es)
{
	char last = es->text[es->n - 1];

	if (last == '~')
		return escape_numbered(es->text + 1);
	if (es->text[1] == '[') /* Linux console: F1 to F5 */
		return last >= 'A' && last <= 'E' ? KEYS_F0 + 1 + (last - 'A') : KEYS_OTHER;
	if (es->text[0] == 'O' && last >= 'j' && last <= 'y') /* of the keypad */
		return "*+,-./0123456789"[last - 'j'];
	switch (last) {
	case 'A': return KEYS_UP;
	case 'B': return KEYS_DOWN;
	case 'C': return KEYS_RIGHT;
	case 'D': return KEYS_LEFT;
	case 'F': return KEYS_END;
	case 'H': return KEYS_HOME;
	case 'M': return KEYS_ENTER; /* of the keypad */
	case 'P': case 'Q': case 'R': case 'S':
		if (last != 'R' || es->text[0] == 'O')
			return KEYS_F0 + 1 + (last - 'P');
		return KEYS_NONE;            /* "ESC [ row ; column R" is an answer, no key */
	case 'I': case 'O': case 'c': case 'n': case 't': case 'y':
		return es->text[0] == '[' ? KEYS_NONE : KEYS_OTHER; /* the window got or lost the focus, or an answer */
	default: return KEYS_OTHER;
	}
}

/* ---- bytes ------------------------------------------------------------------------------- */

/* The sequence doesn't go on: a lone "[" or "O" behind Esc was typed, more than that is the rest of a sequence, and dropped. */
static enum escape_result escape_give_up(struct escape *es, int32_t *key)
{
	*key = es->is_spent || es->n > 1 ? KEYS_NONE : KEYS_ESC;
	es->is_open = false;
	if (es->n > 1)
		es->n = 0;
	return ESCAPE_AGAIN;
}

static enum escape_result escape_end(struct escape *es, int32_t *key)
{
	es->is_open = false;
	es->text[es->n] = '\0';
	if (!strcmp(es->text, "[200~"))
		return ESCAPE_PASTE;
	if (!strcmp(es->text, "[M"))
		return ESCAPE_MOUSE_OLD;
	if (!strcmp(es->text, "[<"))
		return ESCAPE_MOUSE_SGR;
	*key = es->is_spent ? KEYS_NONE : escape_key(es);
	es->n = 0;
	return ESCAPE_KEY;
}

enum escape_result escape_take(struct escape *es, int byte, mono_ms now, int32_t *key)
{
	bool is_final = byte >= 0x40 && byte <= 0x7e;

	if (!es->is_open)
		return ESCAPE_NO_PART;
	if (es->n == 0) {
		if ((byte == '[' || byte == 'O') && mono_since(now, es->last) <= ESCAPE_LATE_MS) {
			es->text[es->n++] = (char)byte;
			es->last = now;
			return ESCAPE_MORE;
		}
		if (!es->is_spent)
			return escape_give_up(es, key);
		es->is_open = false;
		return ESCAPE_NO_PART;
	}
	if (byte < 0x20 || byte > 0x7e || es->n + 2 == ESCAPE_MAX)
		return escape_give_up(es, key);
	es->text[es->n++] = (char)byte;
	es->last = now;
	if (es->n == 2 && es->text[0] == '[' && (byte == '[' || byte == '<'))
		return byte == '<' ? escape_end(es, key) : ESCAPE_MORE;
	return is_final ? escape_end(es, key) : ESCAPE_MORE;
}

enum escape_result escape_look(struct escape *es, mono_ms now, int32_t *key)
{
	if (escape_wait(es, now) != 0)
		return ESCAPE_NO_PART;
	if (es->n > 0)
		return escape_give_up(es, key);
	es->is_spent = true; /* the rest may still come */
	es->last = now;
	*key = KEYS_ESC;
	return ESCAPE_KEY;
}

size_t escape_held(struct escape *es, char out[ESCAPE_MAX])
{
	size_t n = es->n;

	memcpy(out, es->text, n);
	es->n = 0;
	return n;
}

dur_ms escape_wait(const struct escape *es, mono_ms now)
{
	dur_ms left;

	if (!es->is_open || (es->is_spent && es->n == 0))
		return -1;
	left = (es->n > 0 ? ESCAPE_LATE_MS : es->delay) - mono_since(now, es->last);
	return left > 0 ? left : 0;
}
