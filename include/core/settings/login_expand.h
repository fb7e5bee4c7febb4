/* SPDX-License-Identifier: Apache-2.0 */
/* Expands Java's system properties in a login from a JAAS file. Thread: any (pure). */
#ifndef CORE_SETTINGS_LOGIN_EXPAND_H
#define CORE_SETTINGS_LOGIN_EXPAND_H

#include "core/settings/client_config.h"

/*
 * Replaces ${user.home}, ${user.name} and ${/}. `home` and `user` are NULL if unknown. A property
 * without a value is ERR_FORMAT, as in Java. The caller still owns `login` after a failure.
 */
bool login_expand(struct client_login *login, const char *home, const char *user, struct err *err)
	__attribute__((warn_unused_result));

#endif
