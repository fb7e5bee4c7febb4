# SPDX-License-Identifier: Apache-2.0
# One program for each layer. `unit test_NAME` runs one file.
unit_programs =
test_programs += $(unit_programs)
unit-programs: $(unit_programs)
.PHONY: unit-programs

unit_programs += tests/unit/base/unit
tests_unit_base_unit_LDADD = $(FIXTURES) $(BASE_LIBS) $(CMOCKA_LIBS)
tests_unit_base_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/base/test_err.c \
	tests/unit/base/test_json.c \
	tests/unit/base/test_kit.c \
	tests/unit/base/test_log.c \
	tests/unit/base/test_map.c \
	tests/unit/base/test_mem.c \
	tests/unit/base/test_secret.c \
	tests/unit/base/test_shorten.c \
	tests/unit/base/test_str.c \
	tests/unit/base/test_thread.c \
	tests/unit/base/test_typed.c \
	tests/unit/base/test_units.c \
	tests/unit/base/test_utf8.c

unit_programs += tests/unit/core/unit
tests_unit_core_unit_LDADD = $(FIXTURES) libview.a $(CORE_LIBS) $(CMOCKA_LIBS)
tests_unit_core_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/core/test_choice.c \
	tests/unit/core/test_client_config.c \
	tests/unit/core/test_client_config_oauth.c \
	tests/unit/core/test_client_config_zookeeper.c \
	tests/unit/core/test_command.c \
	tests/unit/core/test_config_keys.c \
	tests/unit/core/test_deletion.c \
	tests/unit/core/test_deletion_cases.c \
	tests/unit/core/test_deletion_lookalikes.c \
	tests/unit/core/test_deletion_replicas.c \
	tests/unit/core/test_deletion_topics.c \
	tests/unit/core/test_duties.c \
	tests/unit/core/test_filling.c \
	tests/unit/core/test_forecast.c \
	tests/unit/core/test_goals.c \
	tests/unit/core/test_goals_even.c \
	tests/unit/core/test_harm.c \
	tests/unit/core/test_history.c \
	tests/unit/core/test_idle.c \
	tests/unit/core/test_ids.c \
	tests/unit/core/test_jaas.c \
	tests/unit/core/test_next_read.c \
	tests/unit/core/test_kafka_layout.c \
	tests/unit/core/test_model.c \
	tests/unit/core/test_narrow.c \
	tests/unit/core/test_pattern.c \
	tests/unit/core/test_plan_check.c \
	tests/unit/core/test_plan_check_random.c \
	tests/unit/core/test_plan_json.c \
	tests/unit/core/test_policy.c \
	tests/unit/core/test_preview.c \
	tests/unit/core/test_problems.c \
	tests/unit/core/test_properties.c \
	tests/unit/core/test_record.c \
	tests/unit/core/test_released_runs.c \
	tests/unit/core/test_releases.c \
	tests/unit/core/test_run.c \
	tests/unit/core/test_run_alarm.c \
	tests/unit/core/test_run_alone.c \
	tests/unit/core/test_run_goals.c \
	tests/unit/core/test_run_saver.c \
	tests/unit/core/test_servers.c \
	tests/unit/core/test_throttle.c \
	tests/unit/core/test_kraft.c \
	tests/unit/core/test_data_lost.c \
	tests/unit/core/test_timeline.c \
	tests/unit/core/test_timeline_file.c \
	tests/unit/core/test_timeline_gaps.c \
	tests/unit/core/test_transitions.c \
	tests/unit/core/test_health_report.c \
	tests/unit/core/test_under_cause.c \
	tests/unit/core/test_group_states.c \
	tests/unit/core/test_quiet.c \
	tests/unit/core/test_rounds.c \
	tests/unit/core/test_rates.c \
	tests/unit/core/test_plan_layout.c \
	tests/unit/core/test_plan_traffic.c \
	tests/unit/core/test_shares.c \
	tests/unit/core/test_timetable.c \
	tests/unit/core/test_reset.c \
	tests/unit/core/test_whatif.c \
	tests/unit/core/test_route.c \
	tests/unit/core/test_zkconnect.c \
	tests/unit/core/test_zkdata.c \
	tests/unit/core/test_zkdata_nodes.c \
	tests/unit/core/test_zkpath.c

unit_programs += tests/unit/wire/unit
tests_unit_wire_unit_LDADD = $(FIXTURES) libwire.a $(CORE_LIBS) $(CMOCKA_LIBS)
tests_unit_wire_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/wire/test_wire_api.c \
	tests/unit/wire/test_wire_buf.c \
	tests/unit/wire/test_wire_code.c \
	tests/unit/wire/test_wire_configs.c \
	tests/unit/wire/test_wire_header.c \
	tests/unit/wire/test_wire_logdirs.c \
	tests/unit/wire/test_wire_metadata.c \
	tests/unit/wire/test_wire_reassign.c \
	tests/unit/wire/test_wire_release.c \
	tests/unit/wire/test_wire_sasl.c \
	tests/unit/wire/test_wire_topics.c \
	tests/unit/wire/test_wire_vectors.c \
	tests/unit/wire/test_wire_versions.c

unit_programs += tests/unit/view/unit
tests_unit_view_unit_LDADD = $(FIXTURES) libview.a $(CORE_LIBS) $(CMOCKA_LIBS)
tests_unit_view_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/view/test_appraisal_text.c \
	tests/unit/view/test_broker_list.c \
	tests/unit/view/test_broker_replica_list.c \
	tests/unit/view/test_cell.c \
	tests/unit/view/test_conditions.c \
	tests/unit/view/test_deletion_list.c \
	tests/unit/view/test_dir_list.c \
	tests/unit/view/test_dir_replica_list.c \
	tests/unit/view/test_disk_text.c \
	tests/unit/view/test_finding_text.c \
	tests/unit/view/test_group_views.c \
	tests/unit/view/test_journal_list.c \
	tests/unit/view/test_list.c \
	tests/unit/view/test_moves.c \
	tests/unit/view/test_move_blockers.c \
	tests/unit/view/test_move_progress.c \
	tests/unit/view/test_dir_moves.c \
	tests/unit/view/test_run_moves.c \
	tests/unit/view/test_run_time_left.c \
	tests/unit/view/test_run_bytes.c \
	tests/unit/view/test_run_rates.c \
	tests/unit/view/test_run_page.c \
	tests/unit/view/test_causes.c \
	tests/unit/view/test_long_names.c \
	tests/unit/view/test_overview_page.c \
	tests/unit/view/test_overview_panes.c \
	tests/unit/view/test_plan_matrix.c \
	tests/unit/view/test_version_text.c \
	tests/unit/view/test_wall.c \
	tests/unit/view/test_partition_list.c \
	tests/unit/view/test_plan_form.c \
	tests/unit/view/test_plan_harms.c \
	tests/unit/view/test_plan_rows.c \
	tests/unit/view/test_preview_list.c \
	tests/unit/view/test_query.c \
	tests/unit/view/test_run_report.c \
	tests/unit/view/test_selection.c \
	tests/unit/view/test_table.c \
	tests/unit/view/test_throttle_list.c \
	tests/unit/view/test_topic_list.c \
	tests/unit/view/test_work_list.c \
	tests/unit/view/test_vm_confirm.c

unit_programs += tests/unit/io/unit
tests_unit_io_unit_LDADD = $(FIXTURES) $(IO_LIBS) $(CMOCKA_LIBS)
# For test_net.c and test_lease.c.
tests_unit_io_unit_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=getaddrinfo -Wl,--wrap=clock_wall
tests_unit_io_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/io/test_config.c \
	tests/unit/io/test_evq.c \
	tests/unit/io/test_journal.c \
	tests/unit/io/test_kafka_outcome.c \
	tests/unit/io/test_kafka_write.c \
	tests/unit/io/test_hint.c \
	tests/unit/io/test_schedule_kraft.c \
	tests/unit/io/test_schedule_source.c \
	tests/unit/io/test_polls.c \
	tests/unit/io/test_kclient.c \
	tests/unit/io/test_kclient_mock.c \
	tests/unit/io/test_steps.c \
	tests/unit/io/test_kconn.c \
	tests/unit/io/test_schedule.c \
	tests/unit/io/test_unanswered.c \
	tests/unit/io/test_wording.c \
	tests/unit/io/test_lease.c \
	tests/unit/io/test_memory.c \
	tests/unit/io/test_msk.c \
	tests/unit/io/test_net.c \
	tests/unit/io/test_net_asked.c \
	tests/unit/io/test_socks.c \
	tests/unit/io/test_net_tls.c \
	tests/unit/io/test_rdk_tails.c \
	tests/unit/io/test_reads.c \
	tests/unit/io/test_sasl.c \
	tests/unit/io/test_sasl_first.c \
	tests/unit/io/test_statefile.c \
	tests/unit/io/test_stores.c \
	tests/unit/io/test_token.c \
	tests/unit/io/test_trace.c \
	tests/unit/io/test_trace_brokers.c \
	tests/unit/io/test_zk_watch.c \
	tests/unit/io/test_zk_watch_chance.c \
	tests/unit/io/test_zk_watch_topics.c

unit_programs += tests/unit/app/unit
tests_unit_app_unit_LDADD = $(FIXTURES) $(APP_LIBS) $(CMOCKA_LIBS)
tests_unit_app_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/app/runner_users.h \
	tests/unit/app/test_background.c \
	tests/unit/app/test_commands.c \
	tests/unit/app/test_every_change.c \
	tests/unit/app/test_gate.c \
	tests/unit/app/test_markfile.c \
	tests/unit/app/test_options.c \
	tests/unit/app/test_profile.c \
	tests/unit/app/test_reach.c \
	tests/unit/app/test_runner.c \
	tests/unit/app/test_runner_orders.c \
	tests/unit/app/test_session.c \
	tests/unit/app/test_world.c

unit_programs += tests/unit/batch/unit
tests_unit_batch_unit_LDADD = $(FIXTURES) libbatch.a $(APP_LIBS) $(CMOCKA_LIBS)
tests_unit_batch_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/batch/test_advice.c \
	tests/unit/batch/test_batch_items.c \
	tests/unit/batch/test_batch_print.c \
	tests/unit/batch/test_batch_reported.c \
	tests/unit/batch/test_batch_wait.c \
	tests/unit/batch/test_cmd_plan.c \
	tests/unit/batch/test_cmd_reassign.c \
	tests/unit/batch/test_deletion_item.c \
	tests/unit/batch/test_output_manual.c

unit_programs += tests/unit/ui/unit
tests_unit_ui_unit_LDADD = $(FIXTURES) libui.a $(APP_LIBS) $(NCURSES_LIBS) $(CMOCKA_LIBS)
tests_unit_ui_unit_SOURCES = \
	tests/lib/unit.c \
	tests/unit/ui/test_console_command.c \
	tests/unit/ui/test_escape.c \
	tests/unit/ui/test_hints.c \
	tests/unit/ui/test_journal_source.c \
	tests/unit/ui/test_keymap.c \
	tests/unit/ui/test_layout.c \
	tests/unit/ui/test_lineedit.c \
	tests/unit/ui/test_mouse.c \
	tests/unit/ui/test_needs.c \
	tests/unit/ui/test_panes.c \
	tests/unit/ui/test_paste.c \
	tests/unit/ui/test_screen.c \
	tests/unit/ui/test_review.c \
	tests/unit/ui/test_seen_row.c \
	tests/unit/ui/test_status.c \
	tests/unit/ui/test_tablewin.c
