/* SPDX-License-Identifier: Apache-2.0 */
/*
 * All settings of a topic as a broker describes them, and edits of them.
 * NEED_TOPIC_SETTINGS requests them. The overrides alone are in struct topic. Pure.
 */
#ifndef CORE_CONFIGS_CONFIGS_H
#define CORE_CONFIGS_CONFIGS_H

#include "base/err.h"
#include "base/mem.h"
#include "core/needs/need.h"
#include "core/traffic/traffic.h"

/* ---- configs.c ---- */

struct described_topic {
	struct described_texts *texts;   /* shared by the topics of one answer */
	const struct reported_config *v; /* sorted by key */
	size_t n;
	const char *failure; /* NULL: the broker has described the topic */
	const char *refusal; /* of the edits, if they were validated in the same round; else NULL */
	mono_ms seen;
	uint32_t round;
};

/* NULL: see why_undescribed. */
const struct described_topic *described_find(const struct cluster *cl, const char *topic);
const char *why_undescribed(const struct cluster *cl, const char *topic);
const struct reported_config *described_config(const struct described_topic *dt, const char *key);
/* The value if it is an override, else NULL. */
const char *described_override(const struct described_topic *dt, const char *key);
const char *config_source_name(enum config_source source); /* NULL: unknown */

/* ---- edits.c ---- */

/*
 * Reads Kafka's lists "a=1,b=[x,y]" and "c,d". Either may be NULL. Times and sizes with a unit
 * become numbers. The edits have no topic.
 */
bool config_edits_parse(const char *added, const char *deleted, struct arena *ar,
	struct config_edits *out, struct err *err) __attribute__((warn_unused_result));
/* The edits of the topic that has edit `at`, from there on. */
struct config_edits config_edits_from(struct config_edits all, size_t at);
/* The value after the edits of one topic. NULL: unknown or not set. */
const char *config_after(
	const struct described_topic *dt, struct config_edits edits, const char *key);
/* A broker reports "compact, delete" without the blank, and "0.50" as "0.5". Either may be NULL. */
bool config_values_same(const char *a, const char *b);
/* `value` may be NULL. */
bool config_has_word(const char *value, const char *word);
/* "7d" or "1 GiB" for a time or a size, else the value. */
const char *config_value_text(const char *key, const char *value, struct arena *ar);

/* ---- for the rounds ---- */

struct next_step;

void query_configs(struct next_step *ns, const struct need *need);
void query_validation(struct next_step *ns, const struct need *need);
void configs_take(const struct cluster *cl, const struct event *ev);
void configs_publish(struct traffic *tr);
void described_free(void *p);
/*
 * A value with a secret (core/settings/secrets.h) becomes SETTING_HIDDEN. Only a round's
 * description and a change keep the real value, to compare and to send it. Both may be NULL.
 */
const char *config_masked(const char *key, const char *value);

#endif
