/* SPDX-License-Identifier: Apache-2.0 */
#include "core/settings/config_keys.h"

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/str.h"

static const struct config_key rows[] = {
#define CONFIG_KEY(name, setting, shown) { name, SETTING_##setting, CONFIG_##shown },
#include "config_keys.def"
#undef CONFIG_KEY
};

enum { N_ROWS = sizeof(rows) / sizeof(rows[0]), NEAR_SHORT = 8 };

const struct config_key *config_key_find(const char *name)
{
	for (size_t i = 0; i < N_ROWS; i++)
		if (strcmp(rows[i].name, name) == 0)
			return &rows[i];
	return NULL;
}

const char *config_setting_name(enum setting setting)
{
	for (size_t i = 0; i < N_ROWS; i++)
		if (rows[i].setting == setting)
			return rows[i].name;
	return "?";
}

const char *config_key_without_listener(const char *name)
{
	static const char prefix[] = "listener.name.";
	const char *rest = str_starts(name, prefix) ? strchr(name + sizeof(prefix) - 1, '.') : NULL;

	return rest ? rest + 1 : name;
}

bool config_text_has_secret(const char *text)
{
	static const char *const words[] = { "password", "passphrase", "secret", "Secret", "jaas.config", "keystore.key", "key.pem", "user.info",
					     "access.token", "refresh.token", "client.assertion" };

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		for (const char *at = text; (at = strstr(at, words[i])) != NULL;) {
			at += strlen(words[i]);
			if (at[strspn(at, " \t")] == '=')
				return true;
		}
	return false;
}

/* ---- near misses ------------------------------------------------------------ */

/* Without case, and with a point for _ and -. False for a name too long to be near one. */
static bool plain(char out[STR_DISTANCE_MAX + 1], const char *name)
{
	if (!str_copy(out, STR_DISTANCE_MAX + 1, name))
		return false;
	for (char *c = out; *c; c++)
		*c = *c == '_' || *c == '-' ? '.' : str_lower(*c);
	return true;
}

const char *config_key_near(const char *name)
{
	char typed[STR_DISTANCE_MAX + 1], known[STR_DISTANCE_MAX + 1];
	size_t n = strlen(name), best = n < NEAR_SHORT ? 2 : 3; /* less than this */
	const char *found = NULL;

	if (!plain(typed, name))
		return NULL;
	for (size_t i = 0; i < N_ROWS; i++) {
		size_t m = strlen(rows[i].name), apart = n > m ? n - m : m - n; /* the distance is no less */
		size_t d = apart < best && plain(known, rows[i].name) ? str_distance(typed, known) : SIZE_MAX;

		if (d < best) {
			best = d;
			found = rows[i].name;
		}
	}
	return found;
}
