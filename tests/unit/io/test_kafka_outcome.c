/* SPDX-License-Identifier: Apache-2.0 */
#include "src/io/kafka/kafka_outcome.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "core/cluster/outcome.h"
#include "wire/change.h"
#include "tests/lib/change.h"
#include "tests/lib/unit.h"

static const char *const names[] = { "t" };

static void assert_says(int16_t error, int16_t version, const char *message, int32_t throttle_ms, enum outcome_code code, const char *text)
{
	struct wire_result de = { "t", error, .message = message };
	struct wire_results ds = { throttle_ms, &de, 1, 0, NULL };
	struct outcome *oc = kafka_outcome_answered(&wire_delete_topics, delete_request(7, names, 1, 1000), 3, version, &ds);

	assert_int_equal(oc->id, 7);
	assert_int_equal(oc->n, 1);
	assert_int_equal(oc->broker, 3);
	assert_string_equal(oc->items[0].name, "t");
	assert_int_equal(oc->items[0].kafka_error, error);
	assert_string_equal(oc->items[0].text, text);
	assert_int_equal(oc->items[0].code, code);
	assert_int_equal(oc->items[0].is_for_all, error == 41 || error == 42 || error == 73 || error == 89);
	outcome_free(&oc);
}

static void what_was_taken_is_queued_not_gone(void **unused)
{
	assert_says(0, 5, NULL, 0, OUTCOME_DONE, "queued for deletion");
	assert_says(7, 5, NULL, 0, OUTCOME_DONE, "queued for deletion, but not started within the time-out");
}

static void what_the_controller_refuses_says_why(void **unused)
{
	assert_says(3, 4, NULL, 0, OUTCOME_REFUSED, "the broker doesn't know this topic: it is deleted, is being deleted, or never had a leader");
	assert_says(29, 4, NULL, 0, OUTCOME_REFUSED, "no permission: the ACL for DELETE on this topic is missing");
	assert_says(41, 4, NULL, 0, OUTCOME_REFUSED, "nothing was done: the controller is moving. Try again in a moment");
	assert_says(44, 4, NULL, 0, OUTCOME_REFUSED, "POLICY_VIOLATION (44): a policy of the cluster forbids this");
}

static void deletion_switched_off_has_another_code_before_v3(void **unused)
{
	static const char off[] = "deletion is disabled: delete.topic.enable is false on the controller. Set it to true there and restart that broker";

	assert_says(73, 3, NULL, 0, OUTCOME_REFUSED, off);
	assert_says(42, 2, NULL, 0, OUTCOME_REFUSED, off);
	assert_says(42, 5, NULL, 0, OUTCOME_REFUSED, "INVALID_REQUEST (42): the broker refuses the request as malformed");
}

static void over_the_quota_says_when_to_ask_again(void **unused)
{
	assert_says(89, 5, NULL, 2300, OUTCOME_REFUSED, "nothing was done: over the quota for topic changes. Try again in 3s");
	assert_says(89, 5, NULL, INT32_MAX, OUTCOME_REFUSED, "nothing was done: over the quota for topic changes. Try again in 24d20h");
	assert_says(89, 5, NULL, 0, OUTCOME_REFUSED, "nothing was done: over the quota for topic changes. Try again in a moment");
}

static void what_may_have_been_done_all_the_same_is_not_known(void **unused)
{
	assert_says(-1, 4, NULL, 0, OUTCOME_UNKNOWN, "UNKNOWN_SERVER_ERROR (-1): the broker failed for an unknown reason; see its log; "
		    "if the topic is queued for deletion or no longer exists, the request was executed");
	assert_says(12345, 4, NULL, 0, OUTCOME_UNKNOWN, "error 12345; if the topic is queued for deletion or no longer exists, the request was executed");
}

static void the_brokers_own_words_are_made_printable(void **unused)
{
	char long_words[1000];
	struct wire_result de = { "t", 29, .message = long_words };
	struct wire_results ds = { 0, &de, 1, 0, NULL };
	struct outcome *oc;

	assert_says(29, 5, "No \x1b[31m.", 0, OUTCOME_REFUSED, "no permission: the ACL for DELETE on this topic is missing (the broker says: No ^[[31m.)");
	assert_says(29, 5, "", 0, OUTCOME_REFUSED, "no permission: the ACL for DELETE on this topic is missing");
	assert_says(29, 5, "Request Request(processor=3", 0, OUTCOME_REFUSED, "no permission: the ACL for DELETE on this topic is missing");
	assert_says(0, 5, "Fine.", 0, OUTCOME_DONE, "queued for deletion");
	memset(long_words, 'w', sizeof(long_words) - 1);
	long_words[sizeof(long_words) - 1] = '\0';
	oc = kafka_outcome_answered(&wire_delete_topics, delete_request(7, names, 1, 1000), 3, 5, &ds);
	assert_true(strlen(oc->items[0].text) < 400);
	outcome_free(&oc);
}

static void of_a_topic_named_twice_the_first_counts(void **unused)
{
	struct wire_result de[] = { { "t", 29, .message = NULL }, { "t", 0, .message = NULL } };
	struct wire_results ds = { 0, de, 2, 0, NULL };
	struct outcome *oc = kafka_outcome_answered(&wire_delete_topics, delete_request(7, names, 1, 1000), 3, 5, &ds);

	assert_int_equal(oc->n, 1);
	assert_int_equal(oc->items[0].kafka_error, 29);
	outcome_free(&oc);
}

static void only_when_every_topic_says_so_is_the_controller_elsewhere(void **unused)
{
	struct wire_result de[] = { { "t", 41, .message = NULL }, { "u", 41, .message = NULL } };

	assert_true(kafka_outcome_is_elsewhere(&(struct wire_results){ 0, de, 2, 0, NULL }));
	de[1].error = 0;
	assert_false(kafka_outcome_is_elsewhere(&(struct wire_results){ 0, de, 2, 0, NULL }));
	assert_false(kafka_outcome_is_elsewhere(&(struct wire_results){ 0, NULL, 0, 0, NULL }));
}

static void each_partition_and_resource_gets_its_own_answer(void **unused)
{
	const struct command_item items[] = { { "3:0", "3", .partition = 0 }, { "3:1", "3", .partition = 1 }, { "rate", "", PARTITION_NONE, .broker = 3 } };
	struct wire_result v[] = { { "3", 80, .partition = 1 }, { "3", 84, .partition = 0 }, { "3", 31, .is_broker = true } };
	struct request rq = { .items = items, .n = 2 };
	struct outcome *oc = kafka_outcome_answered(&wire_elect_leaders, &rq, 3, 2, &(struct wire_results){ 0, v, 2, 0, NULL });

	assert_int_equal(oc->items[0].code, OUTCOME_DONE);
	assert_int_equal(oc->items[1].code, OUTCOME_REFUSED);
	outcome_free(&oc);
	oc = kafka_outcome_answered(&wire_elect_leaders, &rq, 3, 2, &(struct wire_results){ .error = 31 });
	assert_true(oc->items[1].code == OUTCOME_REFUSED && oc->items[1].is_for_all);
	outcome_free(&oc);
	rq = (struct request){ .items = &items[2], .n = 1 };
	oc = kafka_outcome_answered(&wire_alter_configs, &rq, 3, 1, &(struct wire_results){ 0, v, 3, 0, NULL });
	assert_int_equal(oc->items[0].kafka_error, 31);
	outcome_free(&oc);
}

static void a_remembered_dir_is_no_failure_and_keeps_its_code(void **unused)
{
	const struct command_item items[] = { { "t:0", "t", .partition = 0 }, { "t:1", "t", .partition = 1 }, { "t:2", "t", .partition = 2 } };
	struct wire_result v[] = { { "t", 3, .partition = 2 }, { "t", 9, .partition = 0 } };
	struct outcome *oc = kafka_outcome_answered(&wire_alter_log_dirs, &(struct request){ .items = items, .n = 3 }, 3, 2,
		&(struct wire_results){ .v = v, .n = 2 });

	assert_true(oc->items[0].code == OUTCOME_DONE && oc->items[0].kafka_error == 9);
	assert_int_equal(oc->items[1].code, OUTCOME_UNKNOWN);
	assert_true(oc->items[2].code == OUTCOME_DONE && oc->items[2].kafka_error == 3);
	outcome_free(&oc);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_remembered_dir_is_no_failure_and_keeps_its_code),
		cmocka_unit_test(what_was_taken_is_queued_not_gone),
		cmocka_unit_test(what_the_controller_refuses_says_why),
		cmocka_unit_test(deletion_switched_off_has_another_code_before_v3),
		cmocka_unit_test(over_the_quota_says_when_to_ask_again),
		cmocka_unit_test(what_may_have_been_done_all_the_same_is_not_known),
		cmocka_unit_test(the_brokers_own_words_are_made_printable),
		cmocka_unit_test(each_partition_and_resource_gets_its_own_answer),
		cmocka_unit_test(of_a_topic_named_twice_the_first_counts),
		cmocka_unit_test(only_when_every_topic_says_so_is_the_controller_elsewhere),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
