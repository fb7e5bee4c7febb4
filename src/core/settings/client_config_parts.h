/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of core/settings/client_config share. */
#ifndef CORE_SETTINGS_CLIENT_CONFIG_PARTS_H
#define CORE_SETTINGS_CLIENT_CONFIG_PARTS_H

#include "base/err.h"
#include "core/settings/client_config.h"
#include "core/settings/config_keys.h"

#define OTHER_FLOW_TEXT "kafops supports only client credentials with a secret. Set sasl.oauthbearer.token.command to a command that prints the token"

struct jaas;

/* The value of a setting that has a meaning here. */
struct client_value {
	const char *key;                  /* the name as written; NULL when the setting is not in the file */
	struct properties_place at, value_at;
	size_t entry;                     /* index of its client_setting */
	struct secret v;                  /* fetched and trimmed */
	bool is_fetched;                  /* it did not stand in the file */
	struct properties_place stray_blank; /* as in struct property */
};

struct config_build {
	struct client_config *cc;
	const struct properties *pp;
	struct client_value values[SETTINGS];
	client_fetch *fetch;
	void *ctx;
	bool is_strimzi;                  /* the token is from the options of Strimzi's handler */
};

static inline const struct client_value *config_value(const struct config_build *cb, enum setting setting)
{
	return &cb->values[setting];
}

static inline bool config_has(const struct config_build *cb, enum setting setting)
{
	return cb->values[setting].key != NULL;
}

/* Is it set and not empty? */
static inline bool config_is_given(const struct config_build *cb, enum setting setting)
{
	return config_has(cb, setting) && cb->values[setting].v.n > 0;
}

/* Sets the defaults in `out`, and lets `read` fill it in. On failure `out` is zeroed. */
typedef bool config_reader(struct config_build *cb, const struct properties *pp, struct err *err);
bool config_build(config_reader *read, const struct properties *pp, client_fetch *fetch, void *ctx, struct client_config *out, struct err *err)
	__attribute__((warn_unused_result));
/* Lists an entry and keeps its value, as if it had the name of `row`. */
bool config_read_as(struct config_build *cb, const struct property *pr, const struct config_key *row, struct err *err)
	__attribute__((warn_unused_result));

/* NULL when not set. Borrowed; not for what is secret. */
const char *config_text(const struct config_build *cb, enum setting setting);
/* A copy for the struct client_config; NULL when not set or empty. */
char *config_take(const struct config_build *cb, enum setting setting);
/* "line 3, column 1: KEY: ..."; always false. A setting that is not in the file has no place. */
bool config_fail(const struct config_build *cb, enum setting setting, enum err_code code, struct err *err, const char *fmt, ...)
	__attribute__((format(printf, 5, 6)));
void config_note(struct client_config *cc, struct properties_place at, const char *fmt, ...) __attribute__((format(printf, 3, 4)));
/* Always false. Sets `err` if a blank after a backslash has ended the value early. */
bool config_blame_blank(const struct client_value *cv, struct err *err);
/* "true" or "false", in any case; without the setting, `otherwise`. */
bool config_bool(const struct config_build *cb, enum setting setting, bool otherwise, bool *out, struct err *err)
	__attribute__((warn_unused_result));

/* As String.trim of Java. `text` may be in `out`. */
void config_set_trimmed(struct secret *out, const char *text, size_t n);
/* Without one line end, as a file has it behind a password. */
void config_drop_line_end(struct secret *sc);

/* Replaces ${ALIAS:PATH:KEY} in a value by what it stands for. */
bool config_expand(struct config_build *cb, enum setting setting, bool *is_expanded, struct err *err) __attribute__((warn_unused_result));
/* Is it one placeholder and nothing else, of an alias that is declared? Then it may be shown. */
bool config_is_placeholder(const struct properties *pp, const char *value);
/* config.providers, and what of the names below it is read. Other parameters may be secrets. */
bool config_is_provider_key(const char *key);

/* Is it a file for Amazon MSK's IAM? Then config_read_msk fills in cc->login. */
bool config_is_msk(const struct config_build *cb);
bool config_read_msk(struct config_build *cb, const struct jaas *ja, struct err *err) __attribute__((warn_unused_result));

/* Fill in cc->login and cc->tls; called where the protocol has them. */
bool config_read_login(struct config_build *cb, struct err *err) __attribute__((warn_unused_result));
bool config_read_tls(struct config_build *cb, struct err *err) __attribute__((warn_unused_result));
/* The part of the login for OAUTHBEARER, and the stores of TLS. */
bool config_read_oauth(struct config_build *cb, const struct jaas *ja, struct err *err) __attribute__((warn_unused_result));
bool config_read_stores(const struct config_build *cb, struct client_tls *tls, struct err *err) __attribute__((warn_unused_result));
/* All of cc->login.server but its stores. */
bool config_read_token_server(struct config_build *cb, const struct jaas *ja, struct err *err) __attribute__((warn_unused_result));

/* Other sources of a token. */
bool config_is_strimzi(const struct config_build *cb, const struct jaas *ja);
bool config_read_strimzi(struct config_build *cb, const struct jaas *ja, struct err *err) __attribute__((warn_unused_result));
bool config_is_unsecured(const struct jaas *ja);
bool config_read_unsecured(struct config_build *cb, const struct jaas *ja, struct err *err) __attribute__((warn_unused_result));

#endif
