/* SPDX-License-Identifier: Apache-2.0 */
/* The runs folder, and the requests of the runs that a process drives. */
#include "runner_users.h"

/* ---- the folder ---- */

static void read_only_use_creates_nothing(void **state)
{
	ann.opt.policy.operate = false;
	pass(&ann, 3000);
	assert_refused(&ann, "one", "--operate");
	assert_null(runner_start(ann.rn, new_run("one", 0), NULL));
	assert_false(runner_cancel(ann.rn, NULL, NULL));
	assert_int_equal(access("kafops", F_OK), -1);
}

static void two_runs_never_share_an_id(void **state)
{
	pass(&bob, 0);
	start(&ann, "one", 0);
	struct run *other = new_run("two", 0);

	other->id = "one";
	assert_string_equal(runner_start(bob.rn, other, &err)->id, "one-2");
	assert_refused(&bob, NULL, "one, one-2");
	assert_refused(&bob, "one", "drives run one");
	assert_refused(&bob, "three", "there is no run three");
}

static void files_get_the_permissions_of_the_folder(void **state)
{
	struct strbuf text = { .s = (char[]){ "ok" }, .len = 2 };
	struct stat st;

	assert_true(mkdir("team", 0) == 0 && chmod("team", 0770) == 0);
	ann.opt.runs_dir = "team";
	start(&ann, "one", 0);
	start(&bob, "one", 0);
	assert_true(stat(first(&ann)->path, &st) == 0 && (st.st_mode & 0777) == 0660);
	assert_true(stat("team/fixture/one.json.d", &st) == 0 && (st.st_mode & 0777) == 0770);
	assert_true(stat(first(&bob)->path, &st) == 0 && (st.st_mode & 0777) == 0600);
	assert_true(str_ends(
		runner_save_report(ann.rn, "one", &text, &err), "/team/fixture/one.report.txt"));
	assert_int_equal(teamfile_stamp("team/fixture/one.report.txt").size, 2);
}

static void unusable_files_are_listed_and_refused_with_the_reason(void **state)
{
	struct run *foreign = new_run("two", 0);

	start(&ann, "one", 0);
	foreign->cluster_id = "other";
	write_run(FOLDER "two.json", foreign);
	write_run(FOLDER "copy.json", new_run("one", 0));
	scratch_write(FOLDER "cut.json", "{\"version\":1,\"id\":");
	scratch_write(FOLDER "next.json", "{\"version\":99}");
	assert_int_equal(mkfifo(FOLDER "pipe.json", 0600), 0);
	assert_refused(&bob, "two", "belongs to cluster other");
	assert_refused(&bob, "copy", "copy of run one");
	assert_refused(&bob, "cut", "can't read cut.json");
	assert_refused(&bob, "cut", "then remove the file");
	assert_refused(&bob, "next", "newer kafops");
	assert_refused(&bob, "pipe", "not a regular file");
	assert_int_equal(runner_list(bob.rn)->n, 6);
	assert_int_equal(unlink(FOLDER "cut.json"), 0);
	pass(&bob, 1000);
	assert_int_equal(runner_list(bob.rn)->n, 5);
}

static void old_runs_are_read_only_when_they_are_named(void **state)
{
	start(&ann, "one", 0);
	scratch_age(FOLDER "one.json", 1000);
	for (int i = 1; i <= 20; i++) {
		struct run *run = new_run("two", 0);
		char path[64];

		run->id = arena_printf(run->ar, "old-%d", i);
		run->ended_at.ms = FIXTURE_START - i;
		str_printf(path, sizeof(path), FOLDER "%s.json", run->id);
		write_run(path, run);
		if (i == 19) /* would be listed as damaged */
			assert_int_equal(truncate(path, 100), 0);
		scratch_age(path, 10 * i);
	}
	pass(&bob, 0);
	assert_int_equal(runner_list(bob.rn)->n, 6);
	assert_int_equal(first(&bob)->held, HELD_BY_OTHER);
	assert_string_equal(first(&bob)[1].id, "old-1");
	bob.ss.mono.ms += 5000;
	assert_false(runner_update(bob.rn, NULL));
	assert_refused(&bob, "old-20", "already ended");
}

static void a_file_from_anywhere_is_locked_and_driven_in_place(void **state)
{
	write_run("mail.txt", new_run("one", 0));
	assert_true(runner_resume(ann.rn, "mail.txt", &err));
	assert_refused(&bob, "./mail.txt", "drives run one");
	pass(&ann, 500);
	pass(&bob, 1000);
	assert_int_equal(first(&bob)->run->by_state[PART_SUBMITTED], 1);
}

static void a_file_in_another_runs_folder_brings_the_runs_there(void **state)
{
	ann.opt.runs_dir = "team";
	start(&ann, "one", 0);
	start(&ann, "two", 0);
	assert_non_null(runner_find(bob.rn, "team/fixture/one.json", &err));
	assert_int_equal(runner_list(bob.rn)->n, 2);
}

static void write_run_with_id(const char *id, bool has_ended)
{
	struct run *run = new_run("two", 0);
	char path[PATH_MAX];

	run->id = id;
	run->ended_at.ms = has_ended ? run->started_at.ms + 1 : 0;
	str_printf(path, sizeof(path), FOLDER "%s.json", id);
	write_run(path, run);
}

static void a_name_finds_a_run_only_if_no_other_run_has_it(void **state)
{
	char id[64];

	start(&ann, "one", 0);
	write_run_with_id("drain-1-20260102-030405", false);
	write_run_with_id("drain-1-2-20260102-030405", true);
	scratch_write("drain-1", "a plan");
	assert_string_equal(runner_find(bob.rn, "drain-1", &err)->id, "drain-1-20260102-030405");
	assert_refused(&bob, "drain", "there is no run drain");
	for (int day = 11; day < 20; day++) {
		str_printf(id, sizeof(id), "drain-1-202601%d-030405", day);
		write_run_with_id(id, true);
	}
	assert_refused(&bob, "drain-1",
		"10 runs have this name. Use an id: drain-1-20260102-030405 (open), "
		"drain-1-20260119-030405, ");
	assert_refused(&bob, "drain-1", "or 4 more in the runs folder");
	pass(&bob, 1000);
	assert_int_equal(runner_list(bob.rn)->n + runner_list(bob.rn)->n_older, 12);
	assert_non_null(runner_find(bob.rn, "drain-1-20260111-030405", &err));
}

static void a_removed_or_damaged_file_is_written_again(void **state)
{
	start(&ann, "one", 0);
	order(&ann, (struct run_order){ .verb = ORDER_PAUSE });
	pass(&ann, 5000);
	assert_int_equal(unlink(FOLDER "one.json"), 0);
	pass(&ann, 2000);
	assert_int_equal(access(FOLDER "one.json", F_OK), 0);
	scratch_write(FOLDER "one.json", "damaged");
	runner_free(&ann.rn);
	assert_true(runner_resume(bob.rn, "one", &err));
}

static void a_file_over_the_limit_is_refused_by_name(void **state)
{
	scratch_write("large.json", "{");
	assert_int_equal(truncate("large.json", (256 << 20) + 1), 0);
	assert_refused(&ann, "./large.json", "large.json: it is larger than 256 MiB, the limit");
}

static void a_removed_folder_is_written_again(void **state)
{
	start(&ann, "one", 0);
	assert_int_equal(scratch_remove("kafops"), 0);
	pass(&ann, 500);
	assert_non_null(ann.saved);
}

static void assert_link_is_refused(const char *folder)
{
	char elsewhere[PATH_MAX];

	str_printf(elsewhere, sizeof(elsewhere), "%s/elsewhere", scratch);
	assert_int_equal(rename(folder, elsewhere), 0);
	assert_int_equal(symlink(elsewhere, folder), 0);
	scratch_write(FOLDER "one.json.d/7.new", "mine");
	assert_refused(&bob, NULL, "the path has a link");
	assert_int_equal(access(FOLDER "one.json.d/7.new", F_OK), 0);
	assert_true(unlink(folder) == 0 && rename(elsewhere, folder) == 0);
}

static void no_link_in_the_runs_folder_is_followed(void **state)
{
	start(&ann, "one", 0);
	runner_free(&ann.rn);
	assert_link_is_refused("kafops/runs/fixture");
	assert_link_is_refused(FOLDER "one.json.d");
}

static void the_runs_folder_itself_may_be_a_link(void **state)
{
	assert_true(mkdir("team", 0700) == 0 && symlink("team", "link") == 0);
	ann.opt.runs_dir = "link/runs/";
	start(&ann, "one", 0);
	assert_int_equal(access("team/runs/fixture/one.json", F_OK), 0);
}

static void only_names_that_kafops_makes_are_removed(void **state)
{
	start(&ann, "one", 0);
	runner_free(&ann.rn);
	scratch_write(FOLDER "one.json.d/thesis.new", "mine");
	scratch_write(FOLDER "one.json.d/pizza.order", "mine");
	assert_true(runner_resume(bob.rn, "one", &err));
	assert_int_equal(access(FOLDER "one.json.d/thesis.new", F_OK), 0);
	assert_int_equal(access(FOLDER "one.json.d/pizza.order", F_OK), 0);
}

/* ---- requests ---- */

static void a_run_without_a_journal_does_not_open(void **state)
{
	assert_true(mkdir("kafops", 0700) == 0 && mkdir("kafops/journal", 0700) == 0);
	assert_null(runner_start(ann.rn, new_run("one", 1000000), &err));
	assert_has(err.text, "can't write to the journal");
	assert_int_equal(access(FOLDER "one.json", F_OK), -1);
}

static void a_run_without_a_file_does_not_start(void **state)
{
	scratch_write("team", "");
	ann.opt.runs_dir = "team";
	assert_null(runner_start(ann.rn, new_run("one", 0), &err));
	assert_has(err.text, "Not a directory. Nothing was sent");
	assert_false(runner_is_busy(ann.rn));
}

static void nothing_is_sent_until_the_file_can_be_saved(void **state)
{
	struct rlimit before;

	start(&ann, "one", 0);
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &before);
	setrlimit(RLIMIT_FSIZE, &(struct rlimit){ 200, before.rlim_max });
	pass(&ann, 3000);
	setrlimit(RLIMIT_FSIZE, &before);
	assert_int_equal(teamfile_stamp("kafops/journal").size, 0);
	assert_has(first(&ann)->error, "until the run file can be saved");
	pass(&ann, 10000);
	assert_null(first(&ann)->error);
	assert_int_equal(ann.n_requests, 1);
}

static void a_full_disk_stops_the_timetable_visibly(void **state)
{
	struct run *run = new_run("one", 1000000);
	struct rlimit before;

	run->settings.plan.timetable = "00:00-24:00=2MB";
	assert_non_null(runner_start(ann.rn, run, &err));
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &before);
	setrlimit(RLIMIT_FSIZE, &(struct rlimit){ 200, before.rlim_max });
	pass(&ann, 3000);
	setrlimit(RLIMIT_FSIZE, &before);
	assert_has(run_timetable_text(first(&ann), ann.ss.now, first(&ann)->run->ar),
		"past its hours");
}

static void a_large_run_is_saved_before_its_request(void **state)
{
	fixture_plan_fill(fp, 1, 3000, 1, 1 << 30);
	fixture_plan_apply(fp);
	struct run *run = new_run("t00000", 0);

	run->id = "one";
	assert_non_null(runner_start(ann.rn, run, &err));
	for (time_t end = time(NULL) + 30; ann.n_requests == 0 && time(NULL) < end;)
		pass(&ann, 0);
	assert_int_equal(ann.saved->by_state[PART_SUBMITTED], 1);
	assert_int_equal(runner_find(bob.rn, NULL, &err)->run->by_state[PART_SUBMITTED], 1);
	assert_true(ann.ss.live.needs.often & ASK_DISKS);
}

/* Starts run "one", which moves a topic from broker 1 to brokers 3 and 4, ten at a time. */
static void start_many(int n_partitions)
{
	fixture_plan_delete(fp, "many");
	for (int i = 0; i < n_partitions; i++)
		*fixture_plan_partition(fp, "many", i) =
			(struct fixture_partition){ .replicas = { 1 }, .n_replicas = 1 };
	fixture_plan_apply(fp);
	struct run *run = new_run("many", 0);

	run->id = "one";
	run->settings.plan.parallel = 10;
	assert_non_null(runner_start(ann.rn, run, &err));
}

/* Answers the next request, and ends its moves. Only the file says which these are. */
static void move_next_batch(void)
{
	for (time_t end = time(NULL) + 30; !ann.answer && time(NULL) < end;)
		pass(&ann, 100);
	assert_int_equal(ann.saved->by_state[PART_SUBMITTED], 10);
	answer(&ann);
	pass(&ann, 0);
	for (size_t i = 0; i < ann.saved->n_parts; i++)
		if (ann.saved->parts[i].state == PART_SUBMITTED)
			*fixture_plan_partition(fp, "many", (int32_t)i) =
				(struct fixture_partition){ .replicas = { 3, 4 }, .n_replicas = 2 };
	fixture_plan_apply(fp);
}

static int64_t bytes_written(void)
{
	FILE *file = fopen("/proc/self/io", "r");
	char line[64] = "";

	if (!file)
		skip();
	while (!str_starts(line, "wchar:"))
		assert_non_null(fgets(line, sizeof(line), file));
	fclose(file);
	return strtoll(line + strlen("wchar:"), NULL, 10);
}

static int64_t bytes_of_run(int n_partitions)
{
	int64_t before = bytes_written();

	start_many(n_partitions);
	for (int i = 0; i < n_partitions / 10; i++)
		move_next_batch();
	log_out(&ann);
	assert_int_equal(scratch_remove("kafops"), 0);
	log_in(&ann);
	return bytes_written() - before;
}

static void ten_times_the_partitions_write_at_most_15_times_the_bytes(void **state)
{
	int64_t few = bytes_of_run(100);

	assert_in_range(bytes_of_run(1000), few, 15 * few);
}

static bool is_one_json_object(const char *path)
{
	SCOPED_STRBUF(text);

	assert_true(teamfile_read(path, SIZE_MAX, &text, NULL));
	json_t *doc = json_read_object(text.s, text.len, NULL);

	json_decref(doc);
	return doc != NULL;
}

static void others_read_appended_changes_and_a_released_file_has_none(void **state)
{
	start_many(200);
	move_next_batch();
	move_next_batch();
	assert_false(is_one_json_object(FOLDER "one.json"));
	assert_int_equal(runner_find(bob.rn, "one", &err)->run->by_state[PART_DONE], 10);
	runner_free(&ann.rn);
	assert_true(is_one_json_object(FOLDER "one.json"));
}

static void nothing_is_appended_to_a_file_that_was_overwritten(void **state)
{
	start_many(200);
	move_next_batch();
	scratch_write(FOLDER "one.json", "damaged");
	move_next_batch();
	assert_int_equal(ann.saved->by_state[PART_DONE], 10);
}

static void nothing_is_appended_to_a_line_that_a_full_disk_has_cut(void **state)
{
	struct rlimit before, limit;

	start_many(200);
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &before);
	limit = before;
	limit.rlim_cur = (rlim_t)teamfile_stamp(FOLDER "one.json").size + 30;
	setrlimit(RLIMIT_FSIZE, &limit);
	pass(&ann, 3000);
	setrlimit(RLIMIT_FSIZE, &before);
	assert_int_equal(ann.n_requests, 0);
	assert_int_equal(runner_find(bob.rn, "one", &err)->run->by_state[PART_WAITING], 200);
	move_next_batch();
}

static void a_lost_lock_stops_the_next_request_of_a_command(void **state)
{
	start(&ann, "one", 1000000);
	pass(&ann, 0);
	struct file_stamp stamp = teamfile_stamp(FOLDER "one.json");

	scratch_write(FOLDER "one.json.d/lock", "4711 999 ops-elsewhere\n");
	answer(&ann);
	pass(&ann, 3000);
	assert_int_equal(ann.n_requests, 1);
	assert_int_equal(first(&ann)->held, HELD_BY_OTHER);
	assert_has(first(&ann)->error, "process 4711 on ops-elsewhere has taken over");
	assert_int_equal(teamfile_stamp(FOLDER "one.json").changed_ns, stamp.changed_ns);
}

static void after_a_stop_only_the_last_answer_is_taken(void **state)
{
	start(&ann, "one", 1000000);
	pass(&ann, 0);
	runner_stop(ann.rn);
	assert_true(runner_is_sending(ann.rn));
	answer(&ann);
	pass(&ann, 10000);
	assert_false(runner_is_sending(ann.rn));
	assert_int_equal(ann.n_requests, 1);
}

static void the_model_knows_the_partitions_and_rates_of_open_runs(void **state)
{
	const struct cluster *cl = fixture_cluster(fp->fx);

	start(&ann, "one", 1000000);
	pass(&ann, 0);
	assert_non_null(cluster_run_of(cl, (struct replica_name){ "one", 1, BROKER_NONE }));
	assert_non_null(cluster_run_of(cl, (struct replica_name){ NULL, -1, 3 }));
	assert_null(cluster_run_of(cl, (struct replica_name){ NULL, -1, 1 }));
	assert_true(cl->runs.saw(cl->runs.ctx, (struct replica_name){ "one", 1, 1 },
		&cluster_topic_find(cl, "one")->identity));
	runner_free(&ann.rn);
	assert_null(cl->runs.find);
}

static void the_lock_is_renewed_while_an_answer_is_late(void **state)
{
	start(&ann, "one", 0);
	pass(&ann, 0);
	scratch_age(FOLDER "one.json.d/lock", 1000);
	pass(&ann, 10100);
	assert_true(teamfile_stamp(FOLDER "one.json.d/lock").modified_ns / 1000000000 >
		time(NULL) - 100);
}

static void two_processes_change_throttles_one_after_the_other(void **state)
{
	start(&ann, "one", 1000000);
	start(&bob, "two", 2000000);
	pass(&ann, 200);
	pass(&bob, 6000);
	assert_int_equal(bob.n_requests, 0);
	assert_has(runner_find(bob.rn, "two", &err)->error, "lock of the runs folder: process");
	while (ann.answer != NULL)
		answer(&ann);
	pass(&ann, 0);
	pass(&bob, 200);
	assert_int_equal(bob.n_requests, 1);
	assert_int_equal(first(&bob)->run->n_rates, 2);
}

static void a_run_leaves_the_change_of_the_operator_alone(void **state)
{
	struct command *cm = command_new(&command_move_controller);
	struct command_facts fa = operate_facts(&ann.op);

	cm->ops->select(cm, &fa, &(struct command_subject){ .topic = NULL });
	assert_true(operate_begin(&ann.op, (struct change_order){ .cm = cm }));
	start(&ann, "one", 0);
	pass(&ann, 0);
	struct outcome *of_run = ann.answer;

	ann.answer = NULL;
	assert_int_equal(gate_accept(ann.op.gate), GATE_OK);
	struct command_words words = ann.op.change->findings.words;

	assert_int_equal(gate_confirm(ann.op.gate, words.answer, words.cluster), GATE_OK);
	assert_true(ann.answer->id != of_run->id);
	answer(&ann);
	ann.answer = of_run;
	answer(&ann);
	assert_int_equal(audit_index(ann.op.journal, &err)->n, 0);
}

static void a_resume_closes_the_open_intents_of_the_run(void **state)
{
	start(&ann, "one", 0);
	pass(&ann, 0);
	runner_free(&ann.rn);
	assert_int_equal(audit_index(bob.op.journal, &err)->n, 1);
	assert_true(audit_last_unknown(bob.op.journal, ann.ss.now).id == 0);
	assert_true(runner_resume(bob.rn, NULL, &err));
	assert_int_equal(audit_index(bob.op.journal, &err)->n, 0);
}

static void a_run_that_has_ended_elsewhere_leaves_no_open_intent(void **state)
{
	struct run *ended = new_run("one", 0);

	start(&ann, "one", 0);
	pass(&ann, 0);
	runner_free(&ann.rn);
	ended->ended_at.ms = FIXTURE_START;
	write_run(FOLDER "one.json", ended);
	pass(&bob, 1000);
	assert_int_equal(audit_index(bob.op.journal, &err)->n, 0);
}

static void an_intent_is_also_closed_after_a_thread_has_read_a_large_journal(void **state)
{
	struct run *ended = new_run("one", 0);
	SCOPED_STRBUF(journal);

	start(&ann, "one", 0);
	pass(&ann, 0);
	runner_free(&ann.rn);
	assert_true(teamfile_read("kafops/journal", SIZE_MAX, &journal, NULL));
	while (journal.len < 1000000)
		strbuf_putc(&journal, '\n');
	scratch_write("kafops/journal", journal.s);
	ended->ended_at.ms = FIXTURE_START;
	write_run(FOLDER "one.json", ended);
	pass(&bob, 1000);
	audit_refresh(bob.op.journal); /* waits for the thread */
	pass(&bob, 1000);
	assert_int_equal(audit_index(bob.op.journal, &err)->n, 0);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(read_only_use_creates_nothing),
		TEST(two_runs_never_share_an_id),
		TEST(files_get_the_permissions_of_the_folder),
		TEST(unusable_files_are_listed_and_refused_with_the_reason),
		TEST(old_runs_are_read_only_when_they_are_named),
		TEST(a_file_from_anywhere_is_locked_and_driven_in_place),
		TEST(a_name_finds_a_run_only_if_no_other_run_has_it),
		TEST(a_file_in_another_runs_folder_brings_the_runs_there),
		TEST(a_removed_or_damaged_file_is_written_again),
		TEST(a_file_over_the_limit_is_refused_by_name),
		TEST(a_removed_folder_is_written_again),
		TEST(no_link_in_the_runs_folder_is_followed),
		TEST(the_runs_folder_itself_may_be_a_link),
		TEST(only_names_that_kafops_makes_are_removed),
		TEST(a_run_without_a_journal_does_not_open),
		TEST(a_run_without_a_file_does_not_start),
		TEST(nothing_is_sent_until_the_file_can_be_saved),
		TEST(a_full_disk_stops_the_timetable_visibly),
		TEST(a_large_run_is_saved_before_its_request),
		TEST(ten_times_the_partitions_write_at_most_15_times_the_bytes),
		TEST(others_read_appended_changes_and_a_released_file_has_none),
		TEST(nothing_is_appended_to_a_file_that_was_overwritten),
		TEST(nothing_is_appended_to_a_line_that_a_full_disk_has_cut),
		TEST(a_lost_lock_stops_the_next_request_of_a_command),
		TEST(after_a_stop_only_the_last_answer_is_taken),
		TEST(the_model_knows_the_partitions_and_rates_of_open_runs),
		TEST(the_lock_is_renewed_while_an_answer_is_late),
		TEST(two_processes_change_throttles_one_after_the_other),
		TEST(a_run_leaves_the_change_of_the_operator_alone),
		TEST(a_resume_closes_the_open_intents_of_the_run),
		TEST(a_run_that_has_ended_elsewhere_leaves_no_open_intent),
		TEST(an_intent_is_also_closed_after_a_thread_has_read_a_large_journal),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
