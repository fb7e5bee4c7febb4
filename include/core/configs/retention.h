/* SPDX-License-Identifier: Apache-2.0 */
/* The limits of a topic's log. Pure. */
#ifndef CORE_CONFIGS_RETENTION_H
#define CORE_CONFIGS_RETENTION_H

#include "core/traffic/traffic.h"

/* -1: unknown. NEVER_MS: no limit, also of bytes. */
struct retention_limits {
	int64_t ms, bytes;
};

struct retention {
	struct retention_limits all, local; /* they differ only for a tiered topic */
	int64_t segment_bytes, segment_ms;
	bool compacts;
};

/* With the defaults of this broker. `tp` and `br` may be NULL. */
struct retention retention_of(const struct topic *tp, const struct broker *br);
/* Any of these settings, if true, keeps a topic's records in remote storage. Ends with NULL. */
extern const char *const tiering_keys[];
/* By its overrides, its described defaults or a remote log dir. Its size is then unknown. */
bool topic_has_remote_data(const struct cluster *cl, const struct topic *tp);
/* The same, but unknown if the brokers have remote storage and the topic's config isn't read. */
enum know topic_remote_data(const struct cluster *cl, const struct topic *tp);
/* A setting in units of `unit`, with the special values of a limit. `text` may be NULL. */
int64_t retention_limit(const char *text, int64_t unit);
/* The broker's value for retention.ms or segment.ms, as a limit. */
int64_t retention_default(const struct broker *br, const char *key);
/* The broker's setting that has this value, such as "log.retention.hours". */
const char *retention_default_key(const struct broker *br, const char *key);
/* For how long the cleaner spares a record (min.compaction.lag.ms). 0 if that is unknown. */
dur_ms compaction_lag(const struct topic *tp, const struct broker *br);
/* Kafka's default if the setting is unknown. */
dur_ms retention_check_interval(const struct broker *br);

#endif
