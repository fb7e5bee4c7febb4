# SPDX-License-Identifier: Apache-2.0
# One non-recursive makefile. Sources are listed by hand, by layer: a layer is
# a static archive. Each folder of tests lists its programs in its own local.mk.
ACLOCAL_AMFLAGS = -I m4

AM_CPPFLAGS = -DHAVE_CONFIG_H -I$(top_builddir) -I$(top_srcdir)/include -I$(top_srcdir) \
	-include base/banned.h
AM_CFLAGS = -std=gnu11 $(WARN_CFLAGS) $(SAN_CFLAGS) $(JANSSON_CFLAGS) $(PCRE2_CFLAGS) $(OPENSSL_CFLAGS) $(SASL_CFLAGS) $(CURL_CFLAGS) $(RDKAFKA_CFLAGS) $(CMOCKA_CFLAGS)
AM_LDFLAGS = $(SAN_CFLAGS)

# ---- layers, from the bottom up -------------------------------------------
noinst_LIBRARIES = libbase.a libcore.a libwire.a libview.a libio.a libapp.a libbatch.a libui.a

libbase_a_SOURCES = \
	include/base/array.h src/base/array.c \
	include/base/ascii.h \
	include/base/banned.h \
	include/base/base64.h src/base/base64.c \
	include/base/hash.h \
	include/base/err.h src/base/err.c \
	include/base/fd.h src/base/fd.c \
	include/base/json.h src/base/json.c \
	include/base/log.h src/base/log.c \
	include/base/map.h src/base/map.c \
	include/base/mem.h src/base/mem.c \
	include/base/secret.h src/base/secret.c \
	include/base/str.h src/base/str.c \
	include/base/strset.h src/base/strset.c \
	include/base/thread.h src/base/thread.c \
	include/base/typed.h src/base/typed.c \
	include/base/units.h src/base/units.c \
	include/base/utf8.h src/base/utf8.c src/base/utf8_width.h \
	include/base/json_walk.h src/base/json_walk.c \
	include/base/oddchar.h src/base/oddchar.c

libcore_a_SOURCES = \
	include/core/change/address_map.h src/core/change/address_map.c \
	include/core/change/alter_configs.h \
	include/core/change/abort_transaction.h \
	include/core/change/undo.h src/core/change/undo.c \
	include/core/cluster/appraisal.h src/core/cluster/appraisal.c \
	include/core/cluster/rate_gauge.h \
	include/core/cluster/behaviour.h src/core/cluster/behaviour.c \
	include/core/select/choice.h src/core/select/choice.c src/core/select/choice_text.c \
	include/core/settings/client_config.h src/core/settings/client_config.c \
	src/core/settings/client_config_parts.h src/core/settings/client_config_login.c src/core/settings/client_config_msk.c src/core/settings/client_config_oauth.c src/core/settings/client_config_providers.c src/core/settings/client_config_tls.c \
	src/core/settings/client_config_strimzi.c src/core/settings/client_config_unsecured.c \
	include/core/cluster/assignment.h src/core/cluster/assignment.c \
	include/core/cluster/cluster.h src/core/cluster/cluster.c \
	include/core/change/command.h include/core/change/commands.def src/core/change/command.c \
	src/core/change/commands/clear_throttles.c \
	src/core/change/commands/config_effects.c src/core/change/commands/config_effects.h \
	src/core/change/commands/abort_transaction.c \
	src/core/change/commands/alter_configs.c \
	src/core/change/commands/add_partitions.c \
	src/core/change/commands/unregister_broker.c \
	src/core/change/commands/throttle_move.c \
	src/core/change/commands/set_throttles.c \
	src/core/change/commands/reassign_partitions.c \
	src/core/change/commands/reset_offsets.c src/core/change/commands/reset_parts.h \
	src/core/change/commands/reset_items.c src/core/change/commands/reset_preview.c \
	src/core/change/commands/rescue.c \
	src/core/change/commands/mark_topics.c \
	src/core/change/commands/move_controller.c \
	src/core/change/commands/move_log_dirs.c \
	src/core/change/commands/elect_leaders.c \
	src/core/change/commands/delete_topics.c \
	src/core/change/commands/deletion_check.c src/core/change/commands/deletion_check.h \
	src/core/change/command_difference.c \
	include/core/change/change.h include/core/change/request.h \
	include/core/change/reset_offsets.h \
	include/core/change/rescue.h \
	src/core/change/rescue_choice.c \
	src/core/change/rescue_driver.c \
	src/core/change/check.c include/core/change/check.h \
	src/core/settings/config_keys.def include/core/settings/config_keys.h src/core/settings/config_keys.c \
	include/core/deletion/deletion.h src/core/deletion/deletion_parts.h src/core/deletion/deletion.c src/core/deletion/deletion_replica.c src/core/deletion/deletion_topic.c \
	src/core/deletion/deletion_snapshot.c src/core/deletion/deletion_end.c src/core/deletion/deletion_request.c src/core/deletion/deletion_immediate.c src/core/deletion/deletion_meantime.c src/core/deletion/deletion_words.c src/core/deletion/deletion_advice.c \
	src/core/deletion/deletion_ineligible.c \
	include/core/cluster/disks.h src/core/cluster/disks.c \
	include/core/cluster/event.h src/core/cluster/event.c \
	include/core/cluster/identity.h src/core/cluster/identity.c \
	include/core/cluster/freshness.h src/core/cluster/freshness.c \
	include/core/cluster/health.h src/core/cluster/health.c \
	include/core/cluster/types/step.h include/core/cluster/types/ids.h src/core/cluster/types/ids.c \
	include/core/cluster/types/config.h src/core/cluster/types/config.c \
	include/core/cluster/types/broker_info.h src/core/cluster/types/broker_info.c \
	include/core/change/intents.h src/core/change/intents.c \
	src/core/settings/jaas.h src/core/settings/jaas.c \
	include/core/cluster/metadata.h src/core/cluster/metadata.c \
	include/core/model/model.h src/core/model/model.c \
	src/core/model/model_priv.h src/core/model/model_topics.c src/core/model/model_verdicts.c \
	src/core/model/model_assignments.c src/core/model/model_cold_start.c src/core/model/model_identity.c src/core/model/model_requests.c src/core/model/model_configs.c src/core/model/model_forget.c src/core/model/model_metadata.c src/core/model/model_disks.c \
	include/core/cluster/outcome.h src/core/cluster/outcome.c \
	include/core/cluster/config_answers.h src/core/cluster/config_answers.c \
	include/core/cluster/polls.def include/core/cluster/polls.h src/core/cluster/polls.c \
	include/core/pattern/pattern.h src/core/pattern/pattern.c \
	src/core/pattern/pattern_read.h src/core/pattern/pattern_read.c src/core/pattern/pattern_typo.c \
	include/core/pattern/policy.h src/core/pattern/policy.c include/core/change/port_write.h \
	include/core/world/world_facts.h \
	include/core/timeline/timeline.h include/core/timeline/store.h src/core/timeline/timeline.c src/core/timeline/samples.c \
	include/core/throttles/lag_limit.h src/core/throttles/lag_limit.c \
	include/core/traffic/readers.h src/core/traffic/readers.c \
	src/core/traffic/removal.c \
	src/core/traffic/edits.c \
	include/core/traffic/retention.h src/core/traffic/retention.c \
	include/core/traffic/peek.h \
	include/core/traffic/rates.h src/core/traffic/rates.c \
	include/core/traffic/configs.h src/core/traffic/configs.c \
	src/core/traffic/past.c \
	src/core/traffic/outlook.c \
	include/core/traffic/offline.h src/core/traffic/offline.c \
	src/core/traffic/members.c \
	include/core/traffic/next.h src/core/traffic/next.c \
	src/core/traffic/searches.c src/core/traffic/blockers.c \
	src/core/traffic/logs.c \
	src/core/traffic/judge.c \
	src/core/traffic/groups.c \
	include/core/traffic/traffic.h \
	include/core/traffic/transactions.h src/core/traffic/transactions.c \
	src/core/traffic/traffic_parts.h \
	include/core/traffic/store.h src/core/traffic/store.c \
	include/core/traffic/round.h src/core/traffic/round.c \
	include/core/reset/csv.h src/core/reset/csv.c \
	include/core/reset/target.h src/core/reset/target.c \
	include/core/timeline/causes.h src/core/timeline/causes.c \
	include/core/timeline/own_changes.h src/core/timeline/own_changes.c \
	include/core/timeline/reconstruct.h src/core/timeline/reconstruct.c src/core/timeline/clues.h src/core/timeline/clues.c \
	include/core/timeline/recall.h src/core/timeline/recall.c \
	include/core/timeline/saved_state.h src/core/timeline/saved_state.c \
	include/core/timeline/timeline_text.h src/core/timeline/timeline_text.c \
	src/core/timeline/lines.h src/core/timeline/lines.c src/core/timeline/subjects.h src/core/timeline/subjects.c \
	include/core/select/preview.h src/core/select/preview.c \
	include/core/settings/properties.h src/core/settings/properties.c \
	include/core/change/record.h src/core/change/record.c \
	include/core/settings/route.h src/core/settings/route.c \
	include/core/settings/servers.h src/core/settings/span.h src/core/settings/servers.c \
	include/core/cluster/severity.h \
	include/core/reassign/plan.h src/core/reassign/plan.c \
	src/core/reassign/check/forecast.c \
	src/core/reassign/check/plan_check.c \
	src/core/reassign/check/plan_check_entry.c \
	src/core/reassign/check/plan_check_whole.c \
	src/core/reassign/check/plan_check_throttle.c \
	src/core/reassign/check/plan_check_traffic.c \
	src/core/reassign/check/plan_check_report.c \
	src/core/reassign/check/plan_check_row.c \
	src/core/reassign/check/plan_check_min_isr.c \
	src/core/reassign/check/plan_check_loads.c \
	src/core/reassign/check/plan_check_kinds.def \
	src/core/reassign/check/plan_check_impl.h \
	src/core/reassign/check/plan_check_goal.c \
	include/core/reassign/plan_facts.h src/core/reassign/plan_facts.c \
	include/core/reassign/forecast.h \
	include/core/reassign/growth.h src/core/reassign/growth.c \
	include/core/reassign/plan_check.h \
	include/core/reassign/plan_moves.h src/core/reassign/plan_moves.c \
	include/core/reassign/plan_json.h \
	include/core/reassign/plan_outage.h \
	src/core/reassign/json/plan_json_write.c \
	src/core/reassign/json/plan_json.c \
	src/core/reassign/json/plan_json_paste.h src/core/reassign/json/plan_json_paste.c \
	src/core/reassign/json/plan_json_reader.h src/core/reassign/json/plan_json_reader.c \
	include/core/reassign/plan_edit.h src/core/reassign/plan_edit.c \
	include/core/reassign/plan_draft.h src/core/reassign/plan_draft.c \
	include/core/throttles/held_replicas.h src/core/throttles/held_replicas.c \
	include/core/throttles/throttle.h src/core/throttles/throttle.c src/core/throttles/throttle_command.c src/core/throttles/throttle_list.c \
	include/core/throttles/throttle_effect.h src/core/throttles/throttle_effect.c \
	include/core/throttles/timetable.h src/core/throttles/timetable.c \
	include/core/throttles/throttle_advice.h src/core/throttles/throttle_advice.c \
	include/core/cluster/transitions.h src/core/cluster/transitions.c \
	include/core/cluster/traffic_answer.h \
	src/core/model/model_transitions.h src/core/model/model_transitions.c src/core/model/model_losses.c src/core/model/model_recall.c \
	include/core/cluster/tool_command.h src/core/cluster/tool_command.c \
	include/core/cluster/eligible.h \
	include/core/cluster/quorum.h src/core/cluster/quorum.c src/core/model/model_kraft.c \
	include/core/cluster/offsets.h src/core/cluster/offsets.c \
	include/core/health/whatif.h src/core/health/whatif.c \
	include/core/cluster/unlisted.h src/core/cluster/unlisted.c \
	include/core/strays/strays.h src/core/strays/strays.c src/core/strays/strays_text.c \
	include/core/problems/problems.h src/core/problems/problems_parts.h src/core/problems/problems.c src/core/problems/problems_rules.c \
	src/core/problems/problems_configs.c src/core/problems/problems_controller.c src/core/problems/problems_disks.c src/core/problems/problems_list.c src/core/problems/problems_lost.c \
	src/core/problems/problems_poison.c src/core/problems/problems_throttles.c src/core/problems/problems_metadata.c \
	include/core/health/causes.h src/core/health/causes.c \
	include/core/health/report.h src/core/health/report.c \
	include/core/health/thresholds.h src/core/health/thresholds.c \
	src/core/problems/topic_config.c include/core/problems/topic_config.h \
	include/core/problems/inter_broker.h src/core/problems/inter_broker.c \
	include/core/problems/under_cause.h src/core/problems/under_cause.c \
	include/core/cluster/history.h src/core/cluster/history.c src/core/model/model_history.c src/core/model/model_attempts.c src/core/model/model_clock.c src/core/model/model_refuser.c src/core/model/model_observe.c \
	include/core/settings/zkconnect.h src/core/settings/zkconnect.c \
	include/core/zookeeper/zkdata.h src/core/zookeeper/zkdata.c \
	src/core/zookeeper/zkdata_read.h src/core/zookeeper/zkdata_assign.c src/core/zookeeper/zkdata_broker.c src/core/zookeeper/zkdata_secrets.c \
	include/core/zookeeper/zkpath.h src/core/zookeeper/zkpath.c \
	src/core/goals/balance.c \
	src/core/goals/balance_bound.c src/core/goals/balance_bound.h \
	src/core/goals/balance_exact.c \
	src/core/goals/balance_greedy.c \
	src/core/goals/balance_goals.c src/core/goals/free_goal.c \
	src/core/goals/balancer.h \
	src/core/goals/broker_goals.c \
	src/core/goals/broker_placement.c \
	src/core/goals/dir_goals.c \
	src/core/goals/even.c \
	src/core/goals/goal.c \
	src/core/reassign/plan_goal.c include/core/reassign/plan_goal.h \
	src/core/goals/leaders.c \
	src/core/goals/traffic_balance.c \
	src/core/goals/traffic_goal.c \
	src/core/goals/optimise.h \
	src/core/goals/place.c \
	src/core/goals/placement.c src/core/goals/placement.h \
	src/core/goals/context.c src/core/goals/context.h \
	include/core/goals/goal.h \
	src/core/goals/kafka_layout.c src/core/goals/kafka_layout.h \
	include/core/moves/meter.h src/core/moves/meter.c \
	include/core/moves/moves.h \
	src/core/moves/moves_parts.h \
	src/core/moves/moves.c \
	src/core/moves/copies.c \
	src/core/moves/dir_moves.c \
	src/core/moves/inflows.c \
	include/core/moves/progress.h src/core/moves/progress.c \
	include/core/run/run_counts.h src/core/run/run_counts.c \
	src/core/moves/reassignments.c \
	include/core/change/move_commands.h \
	src/core/change/obstacle.c src/core/change/protection.c src/core/change/reader_check.c \
	include/core/run/driver.h \
	src/core/run/driver/barrier.c src/core/run/driver/barrier.h \
	src/core/run/driver/watch.c \
	src/core/run/driver/schedule.c \
	src/core/run/driver/settings.c \
	src/core/run/driver/rates.c \
	src/core/run/driver/requests.c \
	src/core/run/driver/orders.c \
	src/core/run/driver/needs.c \
	src/core/run/driver/measure.c \
	src/core/run/driver/pace.c \
	src/core/run/driver/lists.c \
	src/core/run/driver/gates.c \
	src/core/run/driver/follow.c \
	src/core/run/driver/dirs.c \
	src/core/run/driver/drive.c src/core/run/driver/drive.h \
	src/core/run/driver/driver.c \
	include/core/run/run.h src/core/run/run.c \
	include/core/run/run_check.h src/core/run/checks/run_check.c \
	include/core/run/shares.h src/core/run/shares.c \
	include/core/run/unmet.h src/core/run/checks/unmet.c \
	include/core/run/reversal.h src/core/run/checks/reversal.c \
	src/core/run/checks/cancel_check.c \
	src/core/run/checks/goal_result.c src/core/run/checks/goal_state.c src/core/run/checks/goal_state.h \
	include/core/run/part.h src/core/run/part.c \
	src/core/run/file/run_format.h \
	src/core/run/file/run_read.c \
	src/core/run/file/run_write.c \
	include/core/run/run_list.h src/core/run/run_list.c

libwire_a_SOURCES = \
	include/wire/api.h include/wire/apis.def src/wire/api.c \
	include/wire/groups.h \
	src/wire/groups/groups.c \
	src/wire/groups/records.c \
	src/wire/groups/searches.c \
	src/wire/groups/members.c \
	include/wire/buf.h src/wire/buf.c \
	include/wire/cluster.h src/wire/cluster.c \
	include/wire/code.h src/wire/codes.def src/wire/code.c \
	include/wire/configs.h src/wire/configs.c \
	include/wire/validate.h src/wire/validate.c \
	include/wire/header.h src/wire/header.c \
	include/wire/logdirs.h src/wire/logdirs.c \
	include/wire/metadata.h src/wire/metadata.c \
	include/wire/pass.h src/wire/pass.c \
	include/wire/eligible.h src/wire/eligible.c \
	include/wire/quorum.h src/wire/quorum.c \
	include/wire/offsets.h src/wire/offsets.c \
	include/wire/reassign.h src/wire/reassign.c \
	include/wire/sasl.h src/wire/sasl.c \
	include/wire/survey.h \
	src/wire/survey/batches.c \
	src/wire/survey/transactions.c \
	src/wire/survey/topic_configs.c \
	include/wire/change.h src/wire/change.c \
	src/wire/changes/delete_topics.c \
	src/wire/changes/group_offsets.c \
	src/wire/changes/elect_leaders.c src/wire/changes/unregister_broker.c \
	src/wire/changes/alter_configs.c \
	src/wire/changes/add_partitions.c \
	src/wire/changes/abort_transaction.c \
	include/wire/versions.h src/wire/versions.c \
	src/wire/changes/alter_log_dirs.c \
	src/wire/changes/alter_reassignments.c

libview_a_SOURCES = \
	src/view/brokers/broker_list.c \
	include/view/groups/group_text.h src/view/groups/group_text.c \
	src/view/groups/peek_page.c \
	include/view/groups/peek_text.h src/view/groups/peek_text.c \
	src/view/groups/group_page.c \
	src/view/groups/group_list.c \
	include/view/brokers/whatif_text.h src/view/brokers/whatif_text.c src/view/brokers/whatif_list.c \
	src/view/brokers/broker_replica_list.c \
	src/view/brokers/dir_list.c \
	src/view/brokers/dir_fillers.c src/view/brokers/dir_fillers.h \
	src/view/brokers/dir_replica_list.c \
	include/view/changes/appraisal_text.h src/view/changes/appraisal_text.c \
	include/view/changes/finding_text.h src/view/changes/finding_text.c \
	src/view/changes/journal_list.c \
	src/view/changes/journal_wording.c src/view/changes/journal_wording.h \
	include/view/changes/journal_views.h \
	include/view/changes/vm_confirm.h src/view/changes/vm_confirm.c \
	src/view/changes/vm_record.c \
	src/view/deletions/deletion_list.c \
	src/view/deletions/deletion_page.c src/view/deletions/stray_page.c \
	include/view/deletions/deletion_text.h src/view/deletions/deletion_text.c \
	include/view/deletions/deletion_views.h \
	include/view/list/condition.h src/view/list/condition.c \
	include/view/list/field.h src/view/list/field.c \
	src/view/list/list.h src/view/list/list.c \
	include/view/list/page.h src/view/list/page.c \
	include/view/list/query.h src/view/list/query.c \
	include/view/list/selection.h src/view/list/selection.c \
	include/view/list/table.h src/view/list/table.c \
	include/view/list/view.h src/view/list/view.c \
	include/view/list/views.h include/view/list/views.def \
	src/view/moves/throttle_list.c \
	include/view/moves/move_text.h src/view/moves/move_text.c \
	src/view/moves/move_list.c \
	src/view/moves/move_page.c \
	include/view/overview/overview_facts.h src/view/overview/overview_facts.c \
	src/view/overview/overview_lines.h src/view/overview/overview_lines.c \
	src/view/overview/cause_rows.h src/view/overview/cause_rows.c \
	src/view/overview/overview_page.c \
	src/view/overview/recent.h src/view/overview/recent.c \
	src/view/overview/wall.h src/view/overview/wall.c \
	include/view/events/event_views.h src/view/events/event_list.c \
	src/view/events/event_row_list.c \
	include/view/overview/overview_views.h \
	src/view/overview/problem_page.c \
	include/view/text/broker_facts.h src/view/text/broker_facts.c \
	include/view/list/rate_fields.h src/view/list/rate_fields.c \
	include/view/text/disk_text.h src/view/text/disk_text.c \
	include/view/polled/eligible_text.h src/view/polled/eligible_text.c \
	include/view/polled/quorum_text.h src/view/polled/quorum_text.c \
	include/view/polled/polled_text.h src/view/polled/polled_text.c \
	include/view/text/sparkline.h src/view/text/sparkline.c \
	include/view/text/topic_facts.h src/view/text/topic_facts.c \
	include/view/text/under_text.h src/view/text/under_text.c \
	include/view/text/event_text.h src/view/text/event_text.c \
	include/view/topics/partition_fields.h src/view/topics/partition_fields.c \
	src/view/topics/config_list.c \
	include/view/topics/rescue_text.h \
	src/view/topics/rescue_list.c \
	src/view/topics/rescue_text.c \
	src/view/topics/partition_list.c \
	src/view/topics/partition_page.c \
	include/view/zookeeper/session_text.h src/view/zookeeper/session_text.c \
	include/view/topics/preview_text.h src/view/topics/preview_text.c \
	src/view/topics/topic_head.h src/view/topics/topic_head.c \
	src/view/topics/topic_list.c \
	include/view/plans/forecast_text.h src/view/plans/forecast_text.c \
	include/view/plans/plan_fields.h src/view/plans/plan_fields.c \
	include/view/plans/plan_form.h src/view/plans/plan_form.c \
	include/view/plans/plan_input.h src/view/plans/plan_input.c \
	include/view/plans/goal_menu.h src/view/plans/goal_page.c src/view/plans/limit_page.c \
	include/view/plans/plan_progress.h src/view/plans/plan_progress.c \
	src/view/plans/plan_list.c \
	src/view/plans/check_page.c \
	src/view/plans/commands_page.c \
	include/view/runs/run_report.h src/view/runs/run_report.c \
	include/view/moves/run_text.h src/view/moves/run_text.c \
	include/view/runs/run_views.h \
	src/view/runs/cancel_page.c \
	src/view/runs/lane_table.c \
	src/view/runs/progress_page.c \
	src/view/runs/report_page.c \
	src/view/runs/run_findings.c \
	src/view/runs/run_ticket.c \
	src/view/runs/runs_list.c \
	src/view/runs/start_page.c

libio_a_SOURCES = \
	include/io/net/resolve.h src/io/net/resolve.c \
	src/io/files/trace_parts.h src/io/files/trace_brokers.c src/io/files/trace_write.c \
	src/io/files/trace_traffic.c \
	src/io/files/wording.c src/io/files/wording.h \
	src/io/zookeeper/zk_lists.c \
	src/io/zookeeper/zk_parts.h src/io/zookeeper/zk_lanes.c src/io/zookeeper/zk_log.c src/io/zookeeper/zk_near.c src/io/zookeeper/zk_reads.c src/io/zookeeper/zk_rounds.c src/io/zookeeper/zk_session.c src/io/zookeeper/zk_tell.c \
	src/io/zookeeper/zk_tree.h src/io/zookeeper/zk_tree.c \
	include/io/clock.h src/io/clock.c \
	include/io/files/config.h src/io/files/config.c src/io/files/config_policy.c \
	include/io/evq.h src/io/evq.c \
	include/io/files/journal.h src/io/files/journal.c src/io/files/journal_read.c \
	src/io/kafka/kafka_outcome.h src/io/kafka/kafka_outcome.c \
	src/io/kafka/steps.c src/io/kafka/steps.h \
	include/io/kafka/kafka_write.h src/io/kafka/kafka_write.c \
	include/io/kafka/kclient.h src/io/kafka/kclient_parts.h src/io/kafka/kclient.c src/io/kafka/kclient_asks.c src/io/kafka/kclient_links.c src/io/kafka/kclient_login.c src/io/kafka/recheck.h src/io/kafka/recheck.c \
	src/io/kafka/kconn.h src/io/kafka/kconn.c \
	src/io/kafka/kconn_parts.h src/io/kafka/kconn_check.c src/io/kafka/kconn_flights.c src/io/kafka/kconn_login.c src/io/kafka/kconn_who.c \
	src/io/kafka/forwarded.h src/io/kafka/forwarded.c \
	src/io/kafka/guarded.h src/io/kafka/guarded.c \
	src/io/kafka/request.h src/io/kafka/request.c \
	include/io/files/unanswered.h src/io/files/unanswered.c \
	include/io/polls/needs.h src/io/polls/needs.c \
	include/io/polls/traffic_request.h src/io/polls/traffic_request.c \
	include/io/polls/pace.h src/io/polls/pace.c \
	include/io/polls/poll.h src/io/polls/poll.c \
	include/io/polls/schedule.h src/io/polls/schedule.c \
	src/io/polls/schedule_due.c \
	src/io/polls/schedule_target.c \
	src/io/polls/schedule_parts.h \
	src/io/polls/schedule_kraft.c \
	src/io/polls/poll_deletion_queue.c \
	src/io/polls/poll_disks.c src/io/polls/poll_eligible.c \
	include/io/polls/hint.h src/io/polls/hint.c src/io/polls/poll_kraft.c \
	src/io/polls/poll_metadata.c \
	src/io/polls/poll_offsets.c \
	src/io/polls/poll_reassigning.c \
	src/io/polls/poll_configs.c \
	include/io/files/events_file.h src/io/files/events_file.c \
	include/io/files/memory.h src/io/files/memory.c \
	src/io/files/memory_parts.h src/io/files/memory_text.c \
	include/io/net/net.h src/io/net/net.c src/io/net/socks.h src/io/net/socks.c \
	include/io/net/net_tls.h src/io/net/net_tls_parts.h src/io/net/net_tls.c src/io/net/net_tls_check.c src/io/net/net_tls_trust.c src/io/net/net_tls_why.c \
	include/io/write/port_write.h src/io/write/port_write.c \
	include/io/rdk/rdk.h src/io/rdk/rdk_parts.h src/io/rdk/rdk.c src/io/rdk/rdk_config.c src/io/rdk/rdk_route.c \
	src/io/rdk/rdk_search.c \
	src/io/rdk/rdk_tails.c \
	include/io/net/sasl.h src/io/net/sasl.c \
	include/io/net/sasl_first.h src/io/net/sasl_first.c \
	include/io/net/sasl_kerberos.h src/io/net/sasl_kerberos.c \
	include/io/token/child.h src/io/token/child.c \
	src/io/token/decode.h src/io/token/decode.c \
	include/io/token/http.h src/io/token/http.c \
	src/io/token/msk.h src/io/token/msk.c src/io/token/msk_sign.c \
	src/io/token/source.h src/io/token/source.c src/io/token/server.c \
	include/io/token/token.h src/io/token/token.c \
	include/io/slurp.h src/io/slurp.c \
	include/io/files/statefile.h src/io/files/statefile.c \
	include/io/net/stores.h src/io/net/stores.c \
	src/io/net/stores_parts.h src/io/net/stores_jks.c src/io/net/stores_p12.c src/io/net/stores_pem.c \
	include/io/files/trace.h src/io/files/trace.c \
	include/io/files/userfile.h src/io/files/userfile.c \
	include/io/who.h src/io/who.c \
	include/io/zookeeper/zk.h src/io/zookeeper/zk.c \
	src/io/zookeeper/zk_watch.h src/io/zookeeper/zk_watch.c \
	include/io/zookeeper/zk_write.h src/io/zookeeper/zk_write.c \
	include/io/files/lease.h src/io/files/lease.c \
	include/io/files/teamfile.h src/io/files/teamfile.c

libapp_a_SOURCES = \
	include/app/audit.h src/app/audit.c \
	include/app/exit.h src/app/exit.c \
	include/app/gate.h src/app/gate_parts.h src/app/gate.c \
	src/app/gate_send.c \
	include/app/session/operate.h src/app/session/operate.c \
	src/app/session/operate_rescue.c \
	include/app/libraries.h src/app/libraries.c \
	include/app/world/loop.h src/app/world/loop.c \
	include/app/world/recorder.h src/app/world/recorder.c src/app/world/archive.h src/app/world/archive.c \
	include/app/world/world.h src/app/world/world.c \
	include/app/markfile.h src/app/markfile.c \
	include/app/options.def include/app/options.h src/app/options.c \
	src/app/options_parts.h src/app/options_habit.c src/app/options_profile.c \
	include/app/probe.h src/app/probe.c \
	include/app/reach.h src/app/reach.c \
	include/app/session/session.h src/app/session/session.c \
	src/app/session/session_parts.h src/app/session/session_inquiry.c src/app/session/session_live.c src/app/session/session_memory.c src/app/session/session_needs.c src/app/session/session_configs.c src/app/session/session_peek.c \
	src/app/session/session_replay.c \
	src/app/session/session_traffic.c \
	include/app/planfile.h src/app/planfile.c \
	include/app/file_names.h src/app/file_names.c \
	include/app/draftfile.h src/app/draftfile.c \
	include/app/runs/runner.h src/app/runs/runner.c \
	src/app/runs/runner_file.c \
	src/app/runs/runner_find.c \
	src/app/runs/runner_folder.c \
	src/app/runs/runner_hold.c \
	src/app/runs/runner_list.c \
	src/app/runs/runner_orders.c \
	src/app/runs/runner_parts.h \
	src/app/runs/runner_turn.c

libbatch_a_SOURCES = \
	src/batch/asking.h src/batch/asking.c include/batch/configs.h src/batch/configs.c \
	include/batch/groups.h src/batch/groups.c \
	include/batch/batch.h include/batch/commands.def src/batch/batch.c \
	src/batch/changes/deletion_item.h src/batch/changes/deletion_item.c \
	include/batch/job.h src/batch/job.c \
	include/batch/print.h src/batch/print.c \
	include/batch/usage.h src/batch/usage.c \
	include/batch/watch.h src/batch/watch.c \
	include/batch/wait.h src/batch/wait.c \
	include/batch/diagnosis.h src/batch/diagnosis/diagnosis_parts.h src/batch/diagnosis/diagnosis.c \
	src/batch/diagnosis/advice.c src/batch/diagnosis/replication.c src/batch/diagnosis/rights.c \
	src/batch/diagnosis/steps.c \
	include/batch/reported.h src/batch/reported.c \
	include/batch/rates.h src/batch/rates.c \
	src/batch/commands/cmd_safe_to_stop.c \
	src/batch/changes/cmd_reset_offsets.c \
	src/batch/changes/cmd_configs.c \
	src/batch/changes/cmd_add_partitions.c \
	src/batch/changes/cmd_transactions.c \
	src/batch/changes/cmd_rescue.c \
	src/batch/commands/cmd_groups.c \
	src/batch/commands/cmd_brokers.c src/batch/changes/cmd_delete.c \
	src/batch/changes/cmd_delete.h src/batch/changes/change.h src/batch/changes/change.c \
	src/batch/commands/cmd_events.c \
	src/batch/changes/cmd_change.c src/batch/changes/cmd_deletions.c src/batch/commands/cmd_describe.c src/batch/commands/cmd_dirs.c src/batch/commands/cmd_info.c src/batch/commands/cmd_journal.c \
	include/batch/status_formats.h src/batch/status_formats.c src/batch/status_groups.c \
	src/batch/commands/cmd_status.c src/batch/commands/cmd_wait.c \
	src/batch/commands/cmd_moves.c src/batch/commands/cmd_topics.c \
	src/batch/commands/cmd_peek.c \
	src/batch/commands/cmd_plan.c \
	include/batch/plan_request.h src/batch/plan_request.c \
	src/batch/runs/reassign.h \
	src/batch/runs/cmd_reassign.c \
	src/batch/runs/reassign_follow.c \
	src/batch/runs/reassign_items.c \
	src/batch/runs/reassign_line.c \
	src/batch/runs/reassign_show.c \
	src/batch/runs/reassign_start.c \
	src/batch/runs/reassign_steer.c

libui_a_SOURCES = \
	ui/terminal/actions.def \
	ui/traffic/console_configs.c \
	ui/traffic/console_want.c \
	ui/traffic/console_peek.c \
	ui/traffic/console_rescue.c \
	ui/traffic/console_groups.c \
	ui/terminal/canvas.h ui/terminal/canvas.c \
	ui/dispatch.h ui/dispatch.c \
	ui/console/console_replay.c ui/console/console_select.c \
	ui/console/tabs.c ui/console/tabs.h \
	ui/console/console_command.c \
	ui/console/console.h ui/console/console_change.c ui/console/console_marks.c ui/console/console_out.c ui/console/console_keys.c ui/console/console_pattern.c ui/console/console_query.c \
	ui/console/console_file.c \
	ui/console/console_message.c ui/console/console_question.c ui/console/console_screens.c \
	ui/console/export.h ui/console/export.c \
	ui/frame.h ui/frame.c \
	ui/views/frozen.h ui/views/frozen.c \
	ui/views/journal_source.h ui/views/journal_source.c \
	ui/views/help.h ui/views/help.c \
	ui/terminal/keymap.h ui/terminal/keymap.c \
	ui/terminal/layout.h ui/terminal/layout.c \
	ui/terminal/lineedit.h ui/terminal/lineedit.c \
	ui/terminal/mouse.h ui/terminal/mouse.c \
	ui/terminal/escape.h ui/terminal/escape.c \
	ui/terminal/terminfo.h ui/terminal/terminfo.c ui/terminal/terminfo.def \
	ui/terminal/paste.h ui/terminal/paste.c \
	ui/console/prompt.h ui/console/prompt.c \
	ui/views/scr_acts.h ui/views/scr_acts.c \
	ui/views/scr_confirm.h ui/views/scr_confirm.c \
	ui/views/screen.h ui/views/screen.c \
	ui/console/status.h ui/console/status.c \
	ui/views/tablewin.h ui/views/tablewin.c \
	ui/terminal/term.h ui/terminal/term.c \
	ui/terminal/term_keys.h ui/terminal/term_keys.c \
	ui/ui.h ui/ui.c \
	ui/plan/planner.h \
	ui/plan/planner_parts.h \
	ui/plan/planner.c \
	ui/plan/planner_draft.c \
	ui/plan/planner_edit.c \
	ui/plan/planner_goal.c \
	ui/plan/planner_load.c \
	ui/plan/planner_menu.c \
	ui/plan/planner_scope.c \
	ui/plan/planner_prompt.c \
	ui/plan/planner_start.c \
	ui/runs/runs.h ui/runs/runs.c \
	ui/runs/runs_parts.h \
	ui/runs/runs_cancel.c \
	ui/runs/runs_keys.c \
	ui/runs/runs_steer.c
libui_a_CFLAGS = $(AM_CFLAGS) $(NCURSES_CFLAGS)

# A layer with the layers and libraries below it.
CORE_LIBS = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
# The loader searches libraries in this order, and at each start it looks up thousands of OpenSSL's symbols.
IO_LIBS = libio.a libwire.a $(OPENSSL_LIBS) $(CORE_LIBS) $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(SASL_LIBS)
APP_LIBS = libapp.a libview.a $(IO_LIBS)

# ---- the program ------------------------------------------------------------
bin_PROGRAMS = kafops
kafops_SOURCES = src/main.c
kafops_LDADD = libbatch.a libui.a $(APP_LIBS) $(NCURSES_LIBS)
# The commit is in a header of its own, which changes only with the commit: then main.c alone is compiled again.
src/main.$(OBJEXT): commit.h
commit.h: FORCE
	@printf '#define KAFOPS_COMMIT "%s"\n' "$$(sh $(srcdir)/scripts/commit $(srcdir))" >$@.new
	@if cmp -s $@.new $@; then rm -f $@.new; else mv $@.new $@; fi
FORCE:
.PHONY: FORCE
CLEANFILES = commit.h $(EXTRA_PROGRAMS) $(EXTRA_LIBRARIES)

# ---- packages ---------------------------------------------------------------
EXTRA_DIST = README LICENSE include/README src/core/deletion/rules.md scripts .ci/run .clang-format .clang-tidy
# A tarball has no git history, so the commit is in a file there.
# The tarball also gets all of tests/, without what a build in the source folder leaves there.
dist-hook:
	sh $(srcdir)/scripts/commit $(srcdir) >$(distdir)/COMMIT
	printf '%s\n' '*.[oa]' .deps .dirstamp __pycache__ $(EXTRA_PROGRAMS) | \
		tar -C $(srcdir) -X - -cf - tests | tar -C $(distdir) -xf -
# In a git checkout: the tarball has every committed file.
distcheck-hook:
	@test ! -e $(srcdir)/.git || ! git -C $(srcdir) ls-files ':!.git*' | while read -r file; do \
		test -e "$(distdir)/$$file" || echo "$$file is not in the tarball. List it in Makefile.am."; \
	done | grep .

# One file for hosts where nothing can be installed. It needs glibc, no older than that of the system it is built on.
EXTRA_PROGRAMS = kafops-portable
kafops_portable_SOURCES = src/main.c src/io/net/portable.c
kafops_portable_LDFLAGS = $(AM_LDFLAGS) -static-libgcc -s
kafops_portable_LDADD = libbatch.a libui.a libapp.a libview.a libio.a libwire.a libcore.a libbase.a $(PORTABLE_LIBS)
portable:
	@$(MAKE) $(AM_MAKEFLAGS) kafops-portable$(EXEEXT) || \
		{ echo 'make portable needs static libraries. Debian: apt-get install liblz4-dev libzstd-dev zlib1g-dev' >&2; exit 1; }
	@echo "kafops-portable is ready. It needs glibc $$(objdump -T kafops-portable$(EXEEXT) | \
		sed -n 's/.*GLIBC_\([0-9.]*\).*/\1/p' | sort -uV | tail -n 1) or later."
.PHONY: portable

# The Debian package, built from the files of the source tarball. Needs debhelper and the packages in debian/control.
# The tests don't run again: that is what `make check` is for.
EXTRA_DIST += debian/changelog debian/control debian/copyright debian/docs debian/rules debian/source/format
deb: distdir
	@grep -q '^kafops ($(PACKAGE_VERSION)' $(srcdir)/debian/changelog || \
		{ echo 'debian/changelog has another version than configure.ac: $(PACKAGE_VERSION)' >&2; exit 1; }
	rm -rf deb && $(MKDIR_P) deb && mv $(distdir) deb/
	cd deb/$(distdir) && env -u MAKEFLAGS -u MFLAGS DEB_BUILD_OPTIONS=nocheck dpkg-buildpackage -Pnocheck -b -us -uc
	@echo "The package is ready. Install it with: apt-get install $$(ls "$$(pwd)"/deb/kafops_*.deb)"
.PHONY: deb

# ---- completion, made from the program's tables -----------------------------
noinst_PROGRAMS = man/completion
man_completion_SOURCES = man/completion.c
man_completion_LDADD =
bashcompletiondir = $(datadir)/bash-completion/completions
zshcompletiondir = $(datadir)/zsh/site-functions
fishcompletiondir = $(datadir)/fish/vendor_completions.d
nodist_bashcompletion_DATA = completion/kafops
nodist_zshcompletion_DATA = completion/_kafops
nodist_fishcompletion_DATA = completion/kafops.fish
CLEANFILES += $(nodist_bashcompletion_DATA) $(nodist_zshcompletion_DATA) $(nodist_fishcompletion_DATA)
completion/kafops: man/completion$(EXEEXT)
	@$(MKDIR_P) completion && man/completion$(EXEEXT) bash >$@.new && mv $@.new $@
completion/_kafops: man/completion$(EXEEXT)
	@$(MKDIR_P) completion && man/completion$(EXEEXT) zsh >$@.new && mv $@.new $@
completion/kafops.fish: man/completion$(EXEEXT)
	@$(MKDIR_P) completion && man/completion$(EXEEXT) fish >$@.new && mv $@.new $@

# ---- manual -----------------------------------------------------------------
dist_man_MANS = man/kafops.1 man/kafops-config.5 man/kafops-events.5 man/kafops-journal.5 man/kafops-output.5 man/kafops-run.5
dist_doc_DATA = doc/deletion-rules.md doc/kafka-in-zookeeper.md doc/kraft.md doc/reassignment.md \
	doc/connecting.md doc/everyday.md doc/groups.md doc/install.md doc/monitoring.md doc/rescue.md doc/disks.md doc/runs.md doc/speed.md doc/without-zookeeper.md
noinst_PROGRAMS += man/docgen
man_docgen_SOURCES = man/docgen.c
man_docgen_LDADD = libui.a $(APP_LIBS) $(NCURSES_LIBS)
check-docs: man/docgen$(EXEEXT)
	@man/docgen$(EXEEXT) $(srcdir)/man/kafops.1 | diff -u $(srcdir)/man/kafops.1 - || \
		{ echo "man/kafops.1 is not what the tables say: make update-docs" >&2; exit 1; }
update-docs: man/docgen$(EXEEXT)
	man/docgen$(EXEEXT) $(srcdir)/man/kafops.1 >man/kafops.1.new
	cmp -s man/kafops.1.new $(srcdir)/man/kafops.1 || cp man/kafops.1.new $(srcdir)/man/kafops.1
	rm -f man/kafops.1.new
.PHONY: check-docs update-docs

# ---- tests ------------------------------------------------------------------
# A program in test_programs needs no more lines if it has one source file of the
# same name and uses only io and the layers below.
test_programs =
EXTRA_PROGRAMS += $(test_programs)
LDADD = $(IO_LIBS)
# For a program that includes ZooKeeper's header itself.
ZOOKEEPER_TEST_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED

include tests/bench/local.mk
include tests/e2e/local.mk
include tests/fuzz/local.mk
include tests/lib/local.mk
include tests/model/local.mk
include tests/peer/local.mk
include tests/sim/local.mk
include tests/tools/local.mk
include tests/unit/local.mk
include tests/long.mk

if HAVE_CMOCKA
test-programs: all-am $(test_programs)
else
test-programs:
	@echo 'The tests need cmocka (Debian: libcmocka-dev). Install it and run configure again.' >&2; exit 1
endif
# The suites or tests of `make check`. scripts/check runs more.
CHECK = sources logic
check-local: test-programs
	$(srcdir)/tests/run --build . $(CHECK)
clean-local:
	rm -rf logs

# With Kafka's classes: needs a JDK, and the jars of the sandbox.
update-vectors:
	bash $(srcdir)/tests/wire/update
.PHONY: test-programs update-vectors
