/* SPDX-License-Identifier: Apache-2.0 */
#include "kafka_outcome.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "wire/code.h"

enum { MESSAGE_MAX_BYTES = 300 };

struct outcome *kafka_outcome_of_all(
	const struct request *rq, enum outcome_code code, const char *text)
{
	struct outcome *oc = outcome_new(rq->id, rq->n);

	for (size_t i = 0; i < rq->n; i++) {
		oc->items[i].name = mem_strdup(rq->items[i].name);
		oc->items[i].code = (uint8_t)code;
		oc->items[i].is_for_all = oc->items[i].is_unsent = code == OUTCOME_REFUSED;
		oc->items[i].text = mem_strdup_or_null(text);
	}
	return oc;
}

bool kafka_outcome_is_elsewhere(const struct wire_results *results)
{
	for (uint32_t i = 0; i < results->n; i++)
		if (results->v[i].error != ERROR_NOT_CONTROLLER)
			return false;
	return results->n > 0 || results->error == ERROR_NOT_CONTROLLER;
}

bool kafka_outcome_lost_controller(const struct wire_results *results)
{
	for (uint32_t i = 0; i < results->n; i++)
		if (results->v[i].error == ERROR_TIMED_OUT ||
			results->v[i].error == ERROR_NOT_CONTROLLER)
			return true;
	return results->error == ERROR_TIMED_OUT || results->error == ERROR_NOT_CONTROLLER;
}

static enum outcome_code explain(const struct wire_change *codec, int16_t version, int16_t error,
	dur_ms throttle_ms, struct strbuf *out)
{
	char wait[UNITS_TEXT_MAX] = "a moment";
	struct err err = { 0 };

	for (const struct wire_meaning *me = codec->meanings; me->text != NULL; me++)
		if (me->error == error && (!me->before_version || version < me->before_version)) {
			strbuf_put(out, me->text);
			return me->code;
		}
	if (throttle_ms > 0)
		units_dur(wait, (throttle_ms + 999) / 1000 * 1000);
	wire_code_err(error, NULL, &err);
	if (error == ERROR_NOT_CONTROLLER)
		strbuf_put(
			out, "nothing was done: the controller is moving. Try again in a moment");
	else if (error == ERROR_OVER_QUOTA)
		strbuf_printf(out,
			"nothing was done: over the quota for topic changes. Try again in %s",
			wait);
	else
		strbuf_put(out, err.text);
	return outcome_meaning(error) & OUTCOME_NOTHING_DONE ? OUTCOME_REFUSED : OUTCOME_UNKNOWN;
}

/* A request for a broker's own settings names no other broker. */
static const char *topic_of(const struct wire_result *result)
{
	return result->is_broker ? "" : result->name;
}

static int compare_to(const struct wire_result *result, const char *topic, int32_t partition)
{
	int order = strcmp(topic_of(result), topic);

	return order != 0 ? order : ids_cmp(&result->partition, &partition);
}

/* Of two results for one item, the first counts. */
static int compare_results(const void *a, const void *b)
{
	const struct wire_result *x = *(const struct wire_result *const *)a;
	const struct wire_result *y = *(const struct wire_result *const *)b;
	int order = compare_to(x, topic_of(y), y->partition);

	return order != 0 ? order : (x > y) - (x < y);
}

/* Brokers answer in any order. The caller frees the array. */
static const struct wire_result **sort_results(const struct wire_results *results)
{
	const struct wire_result **sorted = mem_array(results->n + 1, sizeof(struct wire_result *));

	for (uint32_t i = 0; i < results->n; i++)
		sorted[i] = &results->v[i];
	qsort(sorted, results->n, sizeof(struct wire_result *), compare_results);
	return sorted;
}

static const struct wire_result *find_result(const struct wire_change *codec,
	const struct wire_result **sorted, size_t n, const struct command_item *it)
{
	const char *name = codec->answers_by_group ? it->consumer_group : it->topic;
	size_t at = lower_bound(i, n, compare_to(sorted[i], name, it->partition) < 0);

	if (at == n || strcmp(topic_of(sorted[at]), name) != 0)
		return NULL;
	return it->partition == PARTITION_NONE || it->partition == sorted[at]->partition
		? sorted[at]
		: NULL;
}

struct outcome *kafka_outcome_answered(const struct wire_change *codec, const struct request *rq,
	int32_t broker, int16_t version, const struct wire_results *results)
{
	struct outcome *oc = kafka_outcome_of_all(rq, OUTCOME_UNKNOWN, NULL);
	const struct wire_result of_all = { .error = results->error, .message = results->message };
	const struct wire_result **sorted = sort_results(results);
	SCOPED_STRBUF(text);

	oc->broker = broker;
	oc->throttle_ms = results->throttle_ms;
	for (size_t i = 0; i < rq->n; i++) {
		const struct wire_result *result =
			results->error != 0 || (codec->has_one_result && results->n > 0)
			? &of_all
			: find_result(codec, sorted, results->n, &rq->items[i]);
		struct outcome_item *it = &oc->items[i];

		if (result != NULL) {
			it->kafka_error = result->error;
			it->code = (uint8_t)explain(
				codec, version, result->error, results->throttle_ms, &text);
			it->is_for_all = result == &of_all ||
				(outcome_meaning(result->error) & OUTCOME_SAME_FOR_ALL);
		} else {
			strbuf_printf(
				&text, "the broker's answer doesn't include this %s", codec->noun);
		}
		if (it->code == OUTCOME_UNKNOWN)
			strbuf_printf(&text, "; %s", codec->find_out);
		if (result != NULL && result->error != 0 && wire_message_helps(result->message)) {
			strbuf_put(&text, " (the broker says: ");
			utf8_printable(&text, result->message,
				strnlen(result->message, MESSAGE_MAX_BYTES), false);
			strbuf_putc(&text, ')');
		}
		it->text = strbuf_take(&text);
	}
	mem_free(&sorted);
	if (codec->conclude != NULL)
		codec->conclude(rq, oc);
	return oc;
}
