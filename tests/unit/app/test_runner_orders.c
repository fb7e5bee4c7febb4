/* SPDX-License-Identifier: Apache-2.0 */
/* Orders between processes, and takeovers. */
#include "runner_users.h"

/* ---- orders ---- */

static void an_order_reaches_the_holder_in_100_ms_and_a_refusal_returns(void **state)
{
	start(&ann, "one", 0);
	pass(&ann, 0);
	order(&bob, (struct run_order){ ORDER_THROTTLE, .rate = 5000000 });
	order(&bob, (struct run_order){ ORDER_THROTTLE, .rate = 7000000 });
	order(&bob, (struct run_order){ ORDER_CANCEL, .topic = "two" });
	pass(&bob, 100);
	assert_true(first(&bob)->has_orders);
	pass(&ann, 100);
	pass(&bob, 100);
	assert_false(first(&bob)->has_orders);
	assert_int_equal(first(&bob)->run->settings.plan.throttle, 7000000);
	assert_has(first(&bob)->refusal, "two");
}

static void an_order_outlives_both_processes_and_a_damaged_one_is_skipped(void **state)
{
	start(&ann, "one", 0);
	scratch_write(FOLDER "one.json.d/0.order", "{\"version\":1,\"orders\":[7]}");
	order(&bob, (struct run_order){ .verb = ORDER_PAUSE });
	runner_free(&bob.rn);
	log_out(&ann);
	log_in(&ann);
	assert_true(runner_resume(ann.rn, "one", &err));
	assert_int_equal(first(&ann)->run->mode, RUN_PAUSED);
}

static void a_run_that_has_begun_since_the_check_keeps_its_partitions(void **state)
{
	pass(&bob, 0);
	start(&ann, "one", 0);
	struct run *same = new_run("one", 0);

	same->id = "again";
	assert_null(runner_start(bob.rn, same, &err));
	assert_has(err.text, "has just begun");
	assert_null(read_run(FOLDER "again.json"));
}

static void an_order_that_is_not_taken_in_time_is_withdrawn(void **state)
{
	start(&ann, "one", 0);
	order(&bob, (struct run_order){ .verb = ORDER_CANCEL });
	pass(&bob, 31000);
	assert_has(first(&bob)->refusal, "withdrawn");
	pass(&ann, 200);
	assert_int_equal(first(&ann)->run->mode, RUN_ACTIVE);
}

static void an_order_that_the_holder_is_reading_is_not_called_withdrawn(void **state)
{
	struct strset names = { 0 };
	char path[PATH_MAX];

	start(&ann, "one", 0);
	order(&bob, (struct run_order){ .verb = ORDER_CANCEL });
	teamfile_list(FOLDER "one.json.d", ".order", &names, NULL);
	str_printf(path, sizeof(path), FOLDER "one.json.d/%s", names.v[0]);
	strset_fini(&names);
	int pin = teamfile_pin(path);

	assert_false(runner_withdraw(bob.rn));
	close(pin);
	assert_true(runner_withdraw(bob.rn));
}

static void a_refused_order_does_not_hide_that_the_driver_has_died(void **state)
{
	struct run_order unknown = { ORDER_CANCEL, .topic = "none" };
	struct run *run = new_run("one", 0);

	start(&ann, "one", 0);
	runner_free(&ann.rn);
	pass(&bob, 1000);
	assert_false(run_needs_person(first(&bob)));
	run->process.name = "process 7 on ops1";
	write_run(FOLDER "one.json", run);
	pass(&bob, 1000);
	assert_true(run_needs_person(first(&bob)));
	assert_false(runner_order(bob.rn, "one", &unknown, &err));
	assert_true(run_needs_person(first(&bob)));
	assert_true(runner_resume(bob.rn, "one", NULL));
	assert_false(run_needs_person(first(&bob)));
}

static void the_sender_takes_over_if_the_holder_exits(void **state)
{
	start(&ann, "one", 0);
	order(&bob, (struct run_order){ .verb = ORDER_CANCEL });
	runner_free(&ann.rn);
	pass(&bob, 3000);
	assert_int_equal(first(&bob)->run->by_state[PART_CANCELLED], 2);
	assert_false(runner_is_busy(bob.rn) || first(&bob)->has_orders);
	assert_int_equal(access(FOLDER "one.json.d", F_OK), -1);
}

static void a_throttle_for_an_undriven_run_starts_no_partition_but_a_resume_does(void **state)
{
	start(&ann, "one", 0);
	runner_free(&ann.rn);
	order(&bob, (struct run_order){ ORDER_THROTTLE, .rate = 5000000 });
	pass(&bob, 5000);
	assert_int_equal(bob.n_requests, 0);
	assert_true(runner_resume(bob.rn, "one", &err));
	pass(&bob, 1000);
	assert_int_equal(bob.saved->settings.plan.throttle, 5000000);
}

static void an_order_is_pending_while_a_resumed_run_waits_for_facts(void **state)
{
	start(&ann, "one", 0);
	pass(&ann, 0);
	answer(&ann);
	runner_free(&ann.rn);
	show_moving("one");
	order(&bob, (struct run_order){ .verb = ORDER_PAUSE });
	for (int i = 0; i < 50 && bob.n_requests == 0; i++) {
		pass(&bob, 100);
		assert_true(first(&bob)->has_orders && runner_is_sending(bob.rn));
	}
	assert_int_equal(bob.n_requests, 1);
}

static void an_order_for_an_undriven_run_fails_if_it_cannot_be_saved(void **state)
{
	struct rlimit before;

	start(&ann, "one", 0);
	runner_free(&ann.rn);
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &before);
	setrlimit(RLIMIT_FSIZE, &(struct rlimit){ 200, before.rlim_max });
	bool is_ok = runner_cancel(bob.rn, NULL, &err);

	setrlimit(RLIMIT_FSIZE, &before);
	assert_false(is_ok);
	assert_has(err.text, "Fix the runs folder");
	assert_false(runner_is_busy(bob.rn));
	assert_int_equal(first(&bob)->run->by_state[PART_WAITING], 2);
}

static void a_cancel_is_saved_first_and_other_moves_get_a_run(void **state)
{
	start(&ann, "one", 0);
	pass(&ann, 0);
	answer(&ann);
	show_moving("one");
	show_moving("two");
	pass(&ann, 100);
	runner_free(&ann.rn);
	pass(&bob, 0);
	assert_true(runner_cancel(bob.rn, NULL, &err));
	assert_true(run_list_owner(runner_list(bob.rn), "two", 0)->run->only_cancels);
	assert_null(run_list_owner(runner_list(bob.rn), "two", 1));
	pass(&bob, 1000);
	assert_true(bob.saved->parts[0].is_cancelling);
}

static void a_new_move_has_its_owner_at_once_although_another_move_ends(void **state)
{
	show_moving("two");
	pass(&bob, 0);
	start(&ann, "one", 0);
	pass(&ann, 0);
	fixture_plan_topic(fp, "two", "3,4 1,2", 1 << 30);
	show_moving("one");
	pass(&bob, 0);
	assert_non_null(run_list_owner(runner_list(bob.rn), "one", 0));
}

static struct plan *check_cancel_of_all(struct user *user)
{
	struct run_facts fa = runner_facts(user->rn);

	return run_check_cancel(NULL, &fa);
}

static void a_new_kind_of_finding_needs_another_confirmation_of_the_cancel(void **state)
{
	show_moving("two");
	pass(&bob, 0);
	struct plan *shown = check_cancel_of_all(&bob);

	assert_int_equal(runner_accept_cancel(bob.rn, &shown), GATE_OK);
	fixture_plan_partition(fp, "two", 0)->out_of_sync = 8;
	fixture_plan_apply(fp);
	assert_int_equal(runner_confirm_cancel(bob.rn, &shown, "", &err), GATE_CHANGED);
	assert_true(plan_has_kind(shown, "out-of-sync"));
	assert_false(runner_is_busy(bob.rn));

	assert_int_equal(runner_confirm_cancel(bob.rn, &shown, "", &err), GATE_OK);
	pass(&bob, 1000);
	assert_int_equal(bob.n_requests, 1);
	plan_free(&shown);
}

static void a_confirmed_cancel_of_a_run_includes_its_waiting_partitions(void **state)
{
	start(&ann, "one", 0);
	struct plan *shown = check_cancel_of_all(&ann);

	assert_int_equal(runner_confirm_cancel(ann.rn, &shown, "none", NULL), GATE_REFUSED);
	assert_int_equal(runner_confirm_cancel(ann.rn, &shown, "one", &err), GATE_OK);
	pass(&ann, 1000);
	assert_int_equal(first(&ann)->run->by_state[PART_CANCELLED], 2);
	plan_free(&shown);
}

/* ---- accounts, and takeovers ---- */

static void rename_user(struct user *user, const char *login)
{
	mem_free(&user->op.who.login);
	user->op.who.login = mem_strdup(login);
}

static const struct run_note *last_note(const struct user *user)
{
	const struct run *run = first(user)->run;

	return &run->notes[run->n_notes - 1];
}

static void an_order_names_its_account_in_the_run_and_in_the_journal(void **state)
{
	SCOPED_STRBUF(journal);

	rename_user(&ann, "ann");
	rename_user(&bob, "bob");
	start(&ann, "one", 0);
	pass(&ann, 0);
	order(&bob, (struct run_order){ .verb = ORDER_PAUSE });
	assert_int_equal(unlink("kafops/journal"), 0); /* it is ann's own from here on */
	pass(&ann, 100);
	assert_has(last_note(&ann)->text, "Paused. Requested by bob on ");
	assert_string_equal(last_note(&ann)->user, "bob");
	assert_true(teamfile_read("kafops/journal", SIZE_MAX, &journal, NULL));
	assert_has(journal.s, "\"login\":\"bob\"");
	assert_has(journal.s, "pause the run");
	order(&ann, (struct run_order){ .verb = ORDER_STOP });
	assert_string_equal(
		last_note(&ann)->text, "Stopping after the partitions that are moving.");
}

static void a_new_throttle_leaves_the_alarm_of_a_dead_driver(void **state)
{
	struct run *run = new_run("one", 0);

	start(&ann, "one", 0);
	runner_free(&ann.rn);
	run->process.name = "process 7 on ops1";
	write_run(FOLDER "one.json", run);
	order(&bob, (struct run_order){ ORDER_THROTTLE, .rate = 5000000 });
	pass(&bob, 5000);
	assert_false(runner_is_busy(bob.rn));
	assert_true(run_needs_person(first(&bob)));
	order(&bob, (struct run_order){ ORDER_THROTTLE, .rate = 6000000 });
	pass(&bob, 5000);
	assert_true(run_needs_person(first(&bob)));
	order(&bob, (struct run_order){ .verb = ORDER_STOP });
	pass(&bob, 5000);
	assert_false(run_needs_person(first(&bob)));
}

static void an_order_stays_pending_if_its_giver_loses_the_run(void **state)
{
	start(&ann, "one", 0);
	order(&ann, (struct run_order){ .verb = ORDER_PAUSE });
	scratch_write(FOLDER "one.json.d/lock", "4711 999 ops-elsewhere\n2");
	pass(&ann, 1000);
	assert_int_equal(first(&ann)->held, HELD_BY_OTHER);
	assert_true(first(&ann)->awaits_effect);
	pass(&ann, 30000);
	assert_true(first(&ann)->is_only_saved);
}

static void fail_each_request(struct user *user, dur_ms time, int kafka_error)
{
	for (dur_ms passed = 0; passed < time; passed += 100) {
		pass(user, 100);
		for (size_t i = 0; user->answer && i < user->answer->n; i++) {
			user->answer->items[i].code = OUTCOME_REFUSED;
			user->answer->items[i].text =
				mem_strdup("nothing was sent: no Kerberos ticket");
			user->answer->items[i].is_unsent = true;
			user->answer->items[i].kafka_error = kafka_error;
		}
		if (user->answer)
			answer(user);
	}
	pass(&bob, 1000);
}

static void a_driver_whose_logins_fail_says_so_although_it_still_reads(void **state)
{
	start(&ann, "one", 0);
	fail_each_request(&ann, 3000, 0);
	assert_false(run_entry_allows_takeover(first(&bob)));
	fail_each_request(&ann, 4000, 0);
	assert_true(run_entry_allows_takeover(first(&bob)));
	assert_false(run_needs_person(first(&bob)));
	fail_each_request(&ann, 10000, 0);
	assert_has(run_entry_failure(first(&bob)), "can't send its requests: no Kerberos ticket");
	assert_has(runner_connection_error(ann.rn), "no Kerberos ticket");

	pass(&ann, 3000);
	answer(&ann);
	pass(&ann, 200);
	pass(&bob, 1000);
	assert_false(run_entry_allows_takeover(first(&bob)));
	assert_null(runner_connection_error(ann.rn));
}

static void a_request_that_kafka_lacks_is_no_fault_of_the_driver(void **state)
{
	enum { UNSUPPORTED_VERSION = 35 };

	start(&ann, "one", 0);
	for (int seconds = 0; seconds < 15; seconds++) {
		fail_each_request(&ann, 1000, UNSUPPORTED_VERSION);
		assert_false(run_entry_allows_takeover(first(&bob)));
	}
}

static void a_run_that_waits_for_a_broker_which_only_its_driver_lacks_needs_a_person(void **state)
{
	struct link_info up = { .state = LINK_UP, .address = "b:1" };
	struct link_info failed = { .state = LINK_FAILED, .address = "b:3", .error = "refused" };

	model_apply(fp->fx->md, event_link(1, &up, ann.ss.mono, ann.ss.now));
	model_apply(fp->fx->md, event_link(3, &failed, ann.ss.mono, ann.ss.now));
	start(&ann, "one", 1000000);
	fail_each_request(&ann, 20000, 0);
	assert_false(run_needs_person(first(&bob)));
	fail_each_request(&ann, 15000, 0);
	assert_has(run_entry_failure(first(&bob)), "unreachable");
}

static void pause_the_run_of_a_stalled_holder(const char *claim)
{
	start(&ann, "one", 0);
	runner_free(&ann.rn);
	scratch_write(FOLDER "one.json.d/lock", claim);
	scratch_age(FOLDER "one.json.d/lock", 30);
	order(&bob, (struct run_order){ .verb = ORDER_PAUSE });
	pass(&bob, 200);
	model_apply(fp->fx->md,
		event_of_broker(EV_RIGHTS, 1, "not supported", bob.ss.mono, bob.ss.now));
	pass(&bob, 31000);
}

static void a_stalled_holder_on_another_host_loses_its_run_to_an_order(void **state)
{
	pause_the_run_of_a_stalled_holder("4711 999 ops-elsewhere\n2");
	assert_int_equal(first(&bob)->held, HELD_BY_US);
	assert_int_equal(first(&bob)->run->mode, RUN_PAUSED);
}

static void a_stalled_holder_of_a_lock_without_a_version_keeps_its_run(void **state)
{
	pause_the_run_of_a_stalled_holder("4711 999 ops-elsewhere\n");
	assert_int_equal(first(&bob)->held, HELD_BY_OTHER);
	assert_has(first(&bob)->refusal, "can't take over: that process is an older kafops");
}

static void a_stalled_holder_of_the_folder_delays_no_other_run(void **state)
{
	start(&ann, "one", 1000000);
	scratch_write(FOLDER ".lock", "4711 999 ops-elsewhere\n2");
	pass(&ann, 1000);
	assert_int_equal(ann.n_requests, 0);
	scratch_age(FOLDER ".lock", 30);
	pass(&ann, 1000);
	assert_int_equal(ann.n_requests, 1);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(an_order_reaches_the_holder_in_100_ms_and_a_refusal_returns),
		TEST(an_order_outlives_both_processes_and_a_damaged_one_is_skipped),
		TEST(a_run_that_has_begun_since_the_check_keeps_its_partitions),
		TEST(an_order_that_is_not_taken_in_time_is_withdrawn),
		TEST(an_order_that_the_holder_is_reading_is_not_called_withdrawn),
		TEST(a_refused_order_does_not_hide_that_the_driver_has_died),
		TEST(the_sender_takes_over_if_the_holder_exits),
		TEST(a_throttle_for_an_undriven_run_starts_no_partition_but_a_resume_does),
		TEST(an_order_is_pending_while_a_resumed_run_waits_for_facts),
		TEST(an_order_for_an_undriven_run_fails_if_it_cannot_be_saved),
		TEST(a_cancel_is_saved_first_and_other_moves_get_a_run),
		TEST(a_new_move_has_its_owner_at_once_although_another_move_ends),
		TEST(a_new_kind_of_finding_needs_another_confirmation_of_the_cancel),
		TEST(a_confirmed_cancel_of_a_run_includes_its_waiting_partitions),
		TEST(an_order_names_its_account_in_the_run_and_in_the_journal),
		TEST(a_new_throttle_leaves_the_alarm_of_a_dead_driver),
		TEST(an_order_stays_pending_if_its_giver_loses_the_run),
		TEST(a_driver_whose_logins_fail_says_so_although_it_still_reads),
		TEST(a_request_that_kafka_lacks_is_no_fault_of_the_driver),
		TEST(a_run_that_waits_for_a_broker_which_only_its_driver_lacks_needs_a_person),
		TEST(a_stalled_holder_on_another_host_loses_its_run_to_an_order),
		TEST(a_stalled_holder_of_a_lock_without_a_version_keeps_its_run),
		TEST(a_stalled_holder_of_the_folder_delays_no_other_run),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
