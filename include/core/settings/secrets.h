/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The rule for secrets in the settings of topics and brokers. It is the same for ZooKeeper's nodes,
 * the brokers' answers, kafops's files, and typed text. Pure. Each argument may be NULL.
 */
#ifndef CORE_SETTINGS_SECRETS_H
#define CORE_SETTINGS_SECRETS_H

/* The text has a login, a private key, or NAME=VALUE with the name of a secret. */
bool text_has_secret(const char *text);
/* By its name or by its value. */
bool setting_is_secret(const char *key, const char *value);

#endif
