/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the values of topic configs as a starting broker does. */
#include "core/problems/topic_config.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/mem.h"
#include "base/str.h"

enum value_type {
	VALUE_LONG,
	VALUE_INT,
	VALUE_BOOLEAN,
	VALUE_RATIO,
	VALUE_WORD,
	VALUE_POLICY,
	VALUE_VERSION,
	VALUE_REPLICAS
};

/* A setting that isn't listed is never rejected. */
static const struct value_rule {
	const char *key;
	enum value_type type;
	int64_t min;
	const char *words;
} value_rules[] = {
	{ "cleanup.policy", VALUE_POLICY, 0, "compact, delete" },
	{ "compression.type", VALUE_WORD, 0, "producer, uncompressed, gzip, snappy, lz4, zstd" },
	{ "delete.retention.ms", VALUE_LONG, 0, NULL },
	{ "file.delete.delay.ms", VALUE_LONG, 0, NULL },
	{ "flush.messages", VALUE_LONG, 0, NULL },
	{ "flush.ms", VALUE_LONG, 0, NULL },
	{ "follower.replication.throttled.replicas", VALUE_REPLICAS, 0, NULL },
	{ "index.interval.bytes", VALUE_INT, 0, NULL },
	{ "leader.replication.throttled.replicas", VALUE_REPLICAS, 0, NULL },
	{ "max.compaction.lag.ms", VALUE_LONG, 1, NULL },
	{ "max.message.bytes", VALUE_INT, 0, NULL },
	{ "message.downconversion.enable", VALUE_BOOLEAN, 0, NULL },
	{ "message.format.version", VALUE_VERSION, 0, NULL },
	{ "message.timestamp.difference.max.ms", VALUE_LONG, 0, NULL },
	{ "message.timestamp.type", VALUE_WORD, 0, "CreateTime, LogAppendTime" },
	{ "min.cleanable.dirty.ratio", VALUE_RATIO, 0, NULL },
	{ "min.compaction.lag.ms", VALUE_LONG, 0, NULL },
	{ "min.insync.replicas", VALUE_INT, 1, NULL },
	{ "preallocate", VALUE_BOOLEAN, 0, NULL },
	{ "retention.bytes", VALUE_LONG, INT64_MIN, NULL },
	{ "retention.ms", VALUE_LONG, -1, NULL },
	{ "segment.bytes", VALUE_INT, 14, NULL },
	{ "segment.index.bytes", VALUE_INT, 0, NULL },
	{ "segment.jitter.ms", VALUE_LONG, 0, NULL },
	{ "segment.ms", VALUE_LONG, 1, NULL },
	{ "unclean.leader.election.enable", VALUE_BOOLEAN, 0, NULL },
};

static const struct value_rule *rule_of(const char *key)
{
	for (size_t i = 0; i < sizeof(value_rules) / sizeof(value_rules[0]); i++)
		if (strcmp(value_rules[i].key, key) == 0)
			return &value_rules[i];
	return NULL;
}

static bool is_word(const char *s, size_t n, const char *word)
{
	return n == strlen(word) && strncasecmp(s, word, n) == 0;
}

static bool is_number(const char *s, size_t n, const struct value_rule *rule)
{
	char text[32];
	int64_t v;

	if (n > 1 && *s == '+' && s[1] != '-')
		s++, n--;
	while (n > 1 && *s == '0')
		s++, n--;
	return str_printf(
		       text, sizeof(text), "%.*s", (int)(n < sizeof(text) ? n : sizeof(text)), s) &&
		str_to_i64(text, rule->min, rule->type == VALUE_INT ? INT32_MAX : INT64_MAX, &v);
}

/* Java also accepts NaN, and a type suffix as in "0.5f". */
static bool is_ratio(const char *s, size_t n)
{
	char *end;
	double ratio = strtod(s, &end);

	if (end == s || ratio < 0 || ratio > 1)
		return false;
	return end == s + n || (end + 1 == s + n && strchr("fFdD", *end) != NULL);
}

/* Finds `s` in a list such as "a, b", ignoring case. */
static const char *find_word(const char *words, const char *s, size_t n)
{
	while (*words != '\0') {
		size_t len = strcspn(words, ",");

		if (len == n && strncasecmp(words, s, n) == 0)
			return words;
		words += len + strspn(words + len, ", ");
	}
	return NULL;
}

/* Kafka ignores further parts, as in "2.8.2". */
static bool is_version(const char *s, size_t n)
{
	static const char releases[] = "0.8.0, 0.8.1, 0.8.2, 0.9.0, 0.10.0, 0.10.1, 0.10.2, "
				       "0.11.0, 1.0, 1.1, 2.0, 2.1, 2.2, 2.3, 2.4, 2.5, 2.6, 2.7, "
				       "2.8, 3.0, 3.1, 3.2, 3.3, 3.4, 3.5, 3.6, 3.7, 3.8, 3.9, 4.0";

	for (size_t len = 1; len <= n; len++)
		if ((len == n || s[len] == '.' || str_starts(s + len, "-IV")) &&
			find_word(releases, s, len) != NULL)
			return true;
	return false;
}

/* PARTITION:BROKER */
static bool is_replica(const char *s, size_t n)
{
	static const char digits[] = "0123456789";
	size_t colon = strspn(s, digits);

	return colon > 0 && colon + 1 < n && s[colon] == ':' &&
		colon + 1 + strspn(s + colon + 1, digits) == n;
}

static bool is_item(const char *s, size_t n, const struct value_rule *rule)
{
	const char *word;

	if (rule->type == VALUE_REPLICAS)
		return n == 0 || is_replica(s, n);
	word = find_word(rule->words, s, n);
	return word != NULL && memcmp(word, s, n) == 0;
}

static bool is_list(const char *s, const struct value_rule *rule)
{
	do {
		size_t len = strcspn(s, ","), n = len;
		const char *item = ascii_trim(s, &n);

		if (!is_item(item, n, rule))
			return false;
		s += len;
	} while (*s++ == ',');
	return true;
}

bool topic_config_is_valid(const char *key, const char *value)
{
	const struct value_rule *rule = rule_of(key);
	size_t n = strlen(value);
	const char *s = ascii_trim(value, &n);

	if (rule == NULL)
		return true;
	switch (rule->type) {
	case VALUE_BOOLEAN:
		return is_word(s, n, "true") || is_word(s, n, "false");
	case VALUE_RATIO:
		return is_ratio(s, n);
	case VALUE_WORD:
		return is_item(s, n, rule);
	case VALUE_POLICY:
		return n == 0 || is_list(s, rule);
	case VALUE_VERSION:
		return is_version(s, n);
	case VALUE_REPLICAS:
		/* Kafka 2.4 ignores the items after a leading star. */
		n = strcspn(s, ",");
		s = ascii_trim(s, &n);
		return is_word(s, n, "*") || is_list(s, rule);
	default:
		return is_number(s, n, rule);
	}
}

void topic_config_put_expected(struct strbuf *out, const char *key)
{
	static const char *const texts[] = {
		[VALUE_LONG] = "a number",
		[VALUE_BOOLEAN] = "true or false",
		[VALUE_RATIO] = "a number from 0 to 1",
		[VALUE_POLICY] = "compact, delete or both",
		[VALUE_VERSION] = "a Kafka version, such as 2.4",
		[VALUE_REPLICAS] = "a list of PARTITION:BROKER, or *",
	};
	const struct value_rule *rule = rule_of(key);

	if (rule == NULL)
		return;
	if (rule->type == VALUE_WORD)
		strbuf_printf(out, "one of %s", rule->words);
	else if (rule->type == VALUE_INT)
		strbuf_printf(out, "a number from %d to %d", (int)rule->min, INT32_MAX);
	else if (rule->type == VALUE_LONG && rule->min != INT64_MIN)
		strbuf_printf(out, "a number, %d or larger", (int)rule->min);
	else
		strbuf_put(out, texts[rule->type]);
}

char *topic_config_corrected(const char *key, const char *value)
{
	const struct value_rule *rule = rule_of(key);
	char *corrected = mem_strdup(value);

	for (char *s = corrected; rule != NULL && rule->words != NULL && *s != '\0';) {
		size_t n = strcspn(s, ", ");
		const char *word = find_word(rule->words, s, n);

		if (word != NULL)
			memcpy(s, word, n);
		s += n + strspn(s + n, ", ");
	}
	if (!topic_config_is_valid(key, corrected))
		mem_free(&corrected);
	return corrected;
}
