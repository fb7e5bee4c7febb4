/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Filter words with a value: leader:2, broker:3, rack:a, size>1G and newest>90d.
 *
 * A list offers one with a row in its table of fields, made by a macro below. A getter for brokers
 * returns VALUE_IDS, with `is_bound` if there may be more. A list with broker: also has rack:.
 * A getter for newest> returns milliseconds, as VALUE_NUMBER.
 */
#ifndef VIEW_LIST_CONDITION_H
#define VIEW_LIST_CONDITION_H

#include "view/list/field.h"
#include "view/list/query.h"

/* clang-format off */
#define LEADER_CONDITION(get) { get, .word = "leader:", "leader:2 has a partition that broker 2 leads" }
#define BROKER_CONDITION(get) { get, .word = "broker:", "broker:3,4 is on broker 3 or 4, or has a replica there" }
#define SIZE_CONDITION(get) { get, .word = "size>", "size>1G is larger than 1 GiB; also <, >= and <=" }
#define NEWEST_CONDITION(get) { get, .word = "newest>", "newest>90d has only records that are dated over 90 days ago" }
/* clang-format on */
#define RACK_HELP "rack:a is like broker: with all brokers in rack a"

/* Getters for it->pt, or else for all partitions of it->tp. Unknown without both. */
struct value condition_get_leaders(const struct item *it);
struct value condition_get_replicas(const struct item *it);
/* A list of one broker. It is empty for BROKER_NONE. */
struct value condition_one_broker(const struct item *it, int32_t id);
struct value condition_get_broker(const struct item *it); /* it->br */

/* A filter word, applied to one list and to the brokers of this moment. */
struct condition {
	const struct field *field;     /* NULL: the list lacks it, or the value is bad */
	struct ids brokers, unsure;    /* `unsure`: their rack is unknown */
	int64_t least, most;           /* bytes or milliseconds */
	struct pattern *pattern;       /* of a regular expression */
	char problem[TABLE_TITLE_MAX]; /* why it may match nothing; "" if there is no such reason */
};

/* Takes any word. A plain word can get only a `pattern` and a `problem`. */
void condition_set(struct condition *cond, const struct query_word *word,
	const struct field *fields, const struct cluster *cl);
void condition_fini(struct condition *cond);
enum verdict condition_test(const struct condition *cond, struct item *it);

#endif
