/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The one rule for harm: a known harm stops an item until the operator accepts it. Pure.
 * A check only names the harms that it finds. It has no rule of its own.
 */
#ifndef CORE_HARM_HARM_H
#define CORE_HARM_HARM_H

#include <stddef.h>

struct err;
struct map;
struct pattern;
struct strbuf;

/* Each harm has a name, which is the harmed topic unless its line says otherwise. */
enum harm {
	HARM_NONE,
	HARM_LOSS,            /* records that the operator hasn't given up can be deleted */
	HARM_OUTAGE,          /* clients that work now would stop; also "listener:NAME" */
	HARM_LESS_PROTECTION, /* one live replica or one rack is left, and there are more today */
	HARM_UNCHECKED,       /* a verdict lacks a check; the name is an UNCHECKED_ value */
	HARMS
};

#define UNCHECKED_SETTINGS "unchecked:settings"
#define UNCHECKED_OFFSETS "unchecked:offsets"
#define UNCHECKED_LOG_DIRS "unchecked:log-dirs"
#define UNCHECKED_CONTROLLER "unchecked:controller"
#define UNCHECKED_TOPICS "unchecked:topics"

enum { UNCHECKED_VALUES = 5 };
extern const char *const unchecked_values[UNCHECKED_VALUES];

/* The pattern of --accept can match a listener's name after this. No topic's name has a colon. */
#define LISTENER_PREFIX "listener:"

/* A printed --accept lists at most this many names. */
enum { HARM_NAMES_LISTED = 20 };

/* A set of harms with their names. A cleared struct is empty. */
struct harms {
	struct map *names[HARMS];
};

void harms_add(struct harms *hs, enum harm harm, const char *name);
bool harms_has(const struct harms *hs, enum harm harm, const char *name);
/* The number of names that have this harm. */
size_t harms_count(const struct harms *hs, enum harm harm);
bool harms_is_empty(const struct harms *hs);
void harms_fini(struct harms *hs);
/*
 * Appends the options that accept exactly these harms, each after a blank. False: there are too
 * many names, so --accept has the placeholder PATTERN, and the caller must say how to list them.
 */
bool harms_put_options(const struct harms *hs, struct strbuf *out);

const char *harm_name(enum harm harm); /* for scripts: "outage" */

/* What the operator has accepted. It borrows its members. A cleared struct accepts nothing. */
struct consent {
	bool accepts_loss;             /* --accept-data-loss */
	struct pattern *pattern;       /* --accept; may be NULL */
	const struct harms *confirmed; /* on a screen that showed them; may be NULL */
};

/* Whether the harm stops its item. */
bool harm_stops(enum harm harm, const char *name, const struct consent *consent);

/* Compiles the value of --accept. A mistyped "unchecked:" value is an error. */
struct pattern *consent_pattern_new(const char *typed, struct err *err);

#endif
