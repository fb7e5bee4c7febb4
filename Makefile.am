# SPDX-License-Identifier: Apache-2.0
# One non-recursive makefile. Sources are listed by hand, by layer: a layer is
# a static archive, and a layer's tests link it and those below, nothing more.
ACLOCAL_AMFLAGS = -I m4

AM_CPPFLAGS = -DHAVE_CONFIG_H -I$(top_builddir) -I$(top_srcdir)/include -I$(top_srcdir) \
	-include base/banned.h
AM_CFLAGS = -std=gnu11 $(WARN_CFLAGS) $(SAN_CFLAGS) $(JANSSON_CFLAGS) $(PCRE2_CFLAGS) $(OPENSSL_CFLAGS) $(SASL_CFLAGS) $(RDKAFKA_CFLAGS) $(CMOCKA_CFLAGS)
AM_LDFLAGS = $(SAN_CFLAGS)

# ---- layers, from the bottom up -------------------------------------------
noinst_LIBRARIES = libbase.a libcore.a libwire.a libview.a libio.a libapp.a libbatch.a libui.a

libbase_a_SOURCES = \
	include/base/array.h src/base/array.c \
	include/base/banned.h \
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
	include/core/cluster/appraisal.h src/core/cluster/appraisal.c \
	include/core/select/choice.h src/core/select/choice.c src/core/select/choice_text.c \
	include/core/settings/client_config.h src/core/settings/client_config.c \
	src/core/settings/client_config_parts.h src/core/settings/client_config_login.c src/core/settings/client_config_providers.c src/core/settings/client_config_tls.c \
	include/core/cluster/cluster.h src/core/cluster/cluster.c \
	include/core/change/command.h include/core/change/commands.def src/core/change/command.c \
	src/core/change/command_difference.c \
	include/core/change/change.h include/core/change/request.h \
	src/core/change/check.h src/core/change/check.c \
	src/core/change/deletion_check.h src/core/change/deletion_check.c \
	src/core/change/delete_topics.c \
	src/core/change/mark_topics.c \
	src/core/change/move_controller.c \
	src/core/change/elect_leaders.c \
	src/core/change/clear_throttles.c \
	src/core/settings/config_keys.def include/core/settings/config_keys.h src/core/settings/config_keys.c \
	include/core/deletion/deletion.h src/core/deletion/deletion_parts.h src/core/deletion/deletion.c src/core/deletion/deletion_replica.c src/core/deletion/deletion_topic.c \
	src/core/deletion/deletion_snapshot.c src/core/deletion/deletion_end.c src/core/deletion/deletion_meantime.c src/core/deletion/deletion_words.c src/core/deletion/deletion_advice.c \
	include/core/cluster/disks.h src/core/cluster/disks.c \
	include/core/cluster/event.h src/core/cluster/event.c \
	include/core/cluster/health.h src/core/cluster/health.c \
	include/core/zookeeper/ids.h src/core/zookeeper/ids.c \
	include/core/change/intents.h src/core/change/intents.c \
	src/core/settings/jaas.h src/core/settings/jaas.c \
	include/core/cluster/metadata.h src/core/cluster/metadata.c \
	include/core/model/model.h src/core/model/model.c \
	src/core/model/model_priv.h src/core/model/model_topics.c src/core/model/model_verdicts.c \
	src/core/model/model_configs.c src/core/model/model_forget.c src/core/model/model_metadata.c src/core/model/model_disks.c \
	include/core/cluster/outcome.h src/core/cluster/outcome.c \
	include/core/pattern/pattern.h src/core/pattern/pattern.c \
	src/core/pattern/pattern_read.h src/core/pattern/pattern_read.c src/core/pattern/pattern_typo.c \
	include/core/pattern/policy.h src/core/pattern/policy.c include/core/change/port_write.h \
	include/core/select/preview.h src/core/select/preview.c \
	include/core/settings/properties.h src/core/settings/properties.c \
	include/core/change/record.h src/core/change/record.c \
	include/core/settings/servers.h src/core/settings/span.h src/core/settings/servers.c \
	include/core/cluster/severity.h \
	include/core/reassign/plan.h src/core/reassign/plan.c \
	include/core/reassign/plan_facts.h src/core/reassign/plan_facts.c \
	include/core/reassign/forecast.h src/core/reassign/forecast.c \
	include/core/reassign/growth.h src/core/reassign/growth.c \
	include/core/reassign/plan_check.h src/core/reassign/plan_check.c \
	src/core/reassign/plan_check_impl.h \
	src/core/reassign/plan_check_kinds.def \
	src/core/reassign/plan_check_entry.c \
	src/core/reassign/plan_check_loads.c \
	src/core/reassign/plan_check_report.c \
	src/core/reassign/plan_check_row.c \
	include/core/reassign/plan_moves.h src/core/reassign/plan_moves.c \
	src/core/reassign/plan_check_goal.c \
	src/core/reassign/plan_check_whole.c \
	include/core/reassign/plan_json.h \
	src/core/reassign/plan_json_write.c \
	src/core/reassign/plan_json.c \
	src/core/reassign/plan_json_paste.h src/core/reassign/plan_json_paste.c \
	src/core/reassign/plan_json_reader.h src/core/reassign/plan_json_reader.c \
	include/core/reassign/plan_edit.h src/core/reassign/plan_edit.c \
	include/core/reassign/plan_draft.h src/core/reassign/plan_draft.c \
	include/core/throttles/throttle.h src/core/throttles/throttle.c src/core/throttles/throttle_command.c src/core/throttles/throttle_list.c \
	include/core/throttles/throttle_advice.h src/core/throttles/throttle_advice.c \
	include/core/cluster/tool_command.h src/core/cluster/tool_command.c \
	include/core/problems/problems.h src/core/problems/problems_parts.h src/core/problems/problems.c src/core/problems/problems_rules.c \
	src/core/problems/problems_configs.c src/core/problems/problems_controller.c src/core/problems/problems_disks.c src/core/problems/problems_list.c src/core/problems/problems_lost.c \
	src/core/problems/problems_poison.c src/core/problems/problems_throttles.c src/core/problems/problems_metadata.c \
	include/core/problems/held_replicas.h src/core/problems/held_replicas.c \
	src/core/problems/topic_config.h src/core/problems/topic_config.c \
	include/core/problems/under_cause.h src/core/problems/under_cause.c \
	include/core/cluster/history.h src/core/cluster/history.c src/core/model/model_history.c src/core/model/model_attempts.c src/core/model/model_refuser.c src/core/model/model_observe.c \
	include/core/cluster/kafka_version.h src/core/cluster/kafka_version.c \
	include/core/settings/zkconnect.h src/core/settings/zkconnect.c \
	include/core/zookeeper/zkdata.h src/core/zookeeper/zkdata.c \
	src/core/zookeeper/zkdata_read.h src/core/zookeeper/zkdata_assign.c src/core/zookeeper/zkdata_broker.c src/core/zookeeper/zkdata_secrets.c \
	include/core/zookeeper/zkpath.h src/core/zookeeper/zkpath.c \
	src/core/goals/balance.c \
	src/core/goals/balance_bound.c src/core/goals/balance_bound.h \
	src/core/goals/balance_exact.c \
	src/core/goals/balance_greedy.c \
	src/core/goals/balancer.h \
	src/core/goals/broker_goals.c \
	src/core/goals/broker_placement.c \
	src/core/goals/dir_goals.c \
	src/core/goals/even.c \
	src/core/goals/goal.c \
	src/core/goals/goal_parse.c \
	src/core/goals/leaders.c \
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
	src/core/moves/reassignments.c \
	include/core/change/move_commands.h \
	src/core/change/move_log_dirs.c \
	src/core/change/obstacle.c \
	src/core/change/reassign_partitions.c \
	src/core/change/set_throttles.c \
	src/core/change/throttle_move.c \
	include/core/run/driver.h src/core/run/driver.c \
	include/core/run/run.h src/core/run/run.c \
	include/core/run/run_check.h src/core/run/run_check.c \
	include/core/run/shares.h src/core/run/shares.c \
	src/core/run/dirs.c \
	src/core/run/drive.h src/core/run/drive.c \
	src/core/run/follow.c \
	src/core/run/gates.c \
	src/core/run/goal_result.c \
	src/core/run/lists.c \
	src/core/run/orders.c \
	src/core/run/part.h src/core/run/part.c \
	src/core/run/rates.c \
	src/core/run/requests.c \
	src/core/run/run_format.h \
	src/core/run/run_read.c \
	src/core/run/run_write.c \
	src/core/run/schedule.c \
	src/core/run/settings.c \
	include/core/run/run_list.h src/core/run/run_list.c

libwire_a_SOURCES = \
	include/wire/api.h include/wire/apis.def src/wire/api.c \
	include/wire/buf.h src/wire/buf.c \
	include/wire/code.h src/wire/codes.def src/wire/code.c \
	include/wire/configs.h src/wire/configs.c \
	include/wire/header.h src/wire/header.c \
	include/wire/logdirs.h src/wire/logdirs.c \
	include/wire/metadata.h src/wire/metadata.c \
	src/wire/pass.h src/wire/pass.c \
	include/wire/reassign.h src/wire/reassign.c \
	include/wire/sasl.h src/wire/sasl.c \
	include/wire/change.h src/wire/change.c \
	src/wire/delete_topics.c \
	src/wire/elect_leaders.c \
	src/wire/alter_configs.c \
	include/wire/versions.h src/wire/versions.c \
	src/wire/alter_log_dirs.c \
	src/wire/alter_reassignments.c

libview_a_SOURCES = \
	src/view/brokers/broker_list.c \
	src/view/brokers/broker_replica_list.c \
	src/view/brokers/dir_list.c \
	src/view/brokers/dir_replica_list.c \
	include/view/changes/appraisal_text.h src/view/changes/appraisal_text.c \
	include/view/changes/finding_text.h src/view/changes/finding_text.c \
	src/view/changes/journal_list.c \
	include/view/changes/journal_views.h \
	include/view/changes/vm_confirm.h src/view/changes/vm_confirm.c \
	src/view/changes/vm_record.c \
	src/view/deletions/deletion_list.c \
	src/view/deletions/deletion_page.c \
	include/view/deletions/deletion_text.h src/view/deletions/deletion_text.c \
	include/view/deletions/deletion_views.h \
	include/view/list/field.h src/view/list/field.c \
	src/view/list/list.h src/view/list/list.c \
	include/view/list/page.h src/view/list/page.c \
	include/view/list/query.h src/view/list/query.c \
	include/view/list/table.h src/view/list/table.c \
	include/view/list/view.h src/view/list/view.c \
	include/view/list/views.h include/view/list/views.def \
	src/view/moves/throttle_list.c \
	include/view/moves/move_text.h src/view/moves/move_text.c \
	src/view/moves/move_list.c \
	src/view/moves/move_page.c \
	include/view/overview/overview_facts.h src/view/overview/overview_facts.c \
	src/view/overview/overview_lines.h src/view/overview/overview_lines.c \
	src/view/overview/overview_page.c \
	src/view/overview/overview_verdict.h src/view/overview/overview_verdict.c \
	include/view/overview/overview_views.h \
	src/view/overview/problem_page.c \
	include/view/text/broker_facts.h src/view/text/broker_facts.c \
	include/view/text/disk_text.h src/view/text/disk_text.c \
	include/view/text/topic_facts.h src/view/text/topic_facts.c \
	include/view/text/under_text.h src/view/text/under_text.c \
	include/view/topics/partition_fields.h src/view/topics/partition_fields.c \
	src/view/topics/partition_list.c \
	include/view/topics/preview_text.h src/view/topics/preview_text.c \
	src/view/topics/topic_head.h src/view/topics/topic_head.c \
	src/view/topics/topic_list.c \
	include/view/plans/forecast_text.h src/view/plans/forecast_text.c \
	include/view/plans/plan_fields.h src/view/plans/plan_fields.c \
	include/view/plans/plan_form.h src/view/plans/plan_form.c \
	include/view/plans/plan_input.h src/view/plans/plan_input.c \
	src/view/plans/goal_page.c \
	include/view/plans/plan_progress.h src/view/plans/plan_progress.c \
	src/view/plans/plan_list.c \
	src/view/plans/check_page.c \
	src/view/plans/commands_page.c \
	include/view/runs/run_report.h src/view/runs/run_report.c \
	include/view/moves/run_text.h src/view/moves/run_text.c \
	include/view/runs/run_views.h \
	src/view/runs/cancel_page.c \
	src/view/runs/progress_page.c \
	src/view/runs/report_page.c \
	src/view/runs/run_findings.c \
	src/view/runs/runs_list.c \
	src/view/runs/start_page.c

libio_a_SOURCES = \
	include/io/net/resolve.h src/io/net/resolve.c \
	src/io/files/trace_parts.h src/io/files/trace_words.h src/io/files/trace_brokers.c src/io/files/trace_write.c \
	src/io/zookeeper/zk_lists.h src/io/zookeeper/zk_lists.c \
	src/io/zookeeper/zk_parts.h src/io/zookeeper/zk_lanes.c src/io/zookeeper/zk_log.c src/io/zookeeper/zk_near.c src/io/zookeeper/zk_reads.c src/io/zookeeper/zk_rounds.c src/io/zookeeper/zk_session.c src/io/zookeeper/zk_tell.c \
	src/io/zookeeper/zk_tree.h src/io/zookeeper/zk_tree.c \
	src/io/files/base64.h src/io/files/base64.c \
	include/io/clock.h src/io/clock.c \
	include/io/files/config.h src/io/files/config.c src/io/files/config_policy.c \
	include/io/evq.h src/io/evq.c \
	include/io/files/journal.h src/io/files/journal.c src/io/files/journal_read.c \
	src/io/kafka/kafka_outcome.h src/io/kafka/kafka_outcome.c \
	include/io/kafka/kafka_write.h src/io/kafka/kafka_write.c \
	include/io/kafka/kanswer.h src/io/kafka/kanswer.c \
	include/io/kafka/kclient.h src/io/kafka/kclient_parts.h src/io/kafka/kclient.c src/io/kafka/kclient_asks.c src/io/kafka/kclient_links.c src/io/kafka/kclient_login.c \
	src/io/kafka/kconn.h src/io/kafka/kconn.c \
	src/io/kafka/kconn_parts.h src/io/kafka/kconn_flights.c src/io/kafka/kconn_login.c src/io/kafka/kconn_who.c \
	src/io/kafka/kpolls.h src/io/kafka/kpolls.c \
	src/io/kafka/kpolls_parts.h src/io/kafka/kpolls_when.c \
	include/io/files/memory.h src/io/files/memory.c \
	src/io/files/memory_parts.h src/io/files/memory_text.c \
	include/io/net/net.h src/io/net/net.c \
	include/io/net/net_tls.h src/io/net/net_tls_parts.h src/io/net/net_tls.c src/io/net/net_tls_check.c src/io/net/net_tls_trust.c src/io/net/net_tls_why.c \
	include/io/write/port_write.h src/io/write/port_write.c \
	include/io/kafka/rdk.h src/io/kafka/rdk_parts.h src/io/kafka/rdk.c src/io/kafka/rdk_config.c src/io/kafka/rdk_groups.c src/io/kafka/rdk_offsets.c \
	include/io/net/sasl.h src/io/net/sasl.c src/io/net/sasl_token.c \
	include/io/net/sasl_first.h src/io/net/sasl_first.c \
	include/io/net/sasl_kerberos.h src/io/net/sasl_kerberos.c \
	include/io/slurp.h src/io/slurp.c \
	include/io/files/state_dir.h src/io/files/state_dir.c \
	include/io/net/stores.h src/io/net/stores.c \
	src/io/net/stores_parts.h src/io/net/stores_p12.c src/io/net/stores_pem.c \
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
	include/app/operate.h src/app/operate.c \
	include/app/libraries.h src/app/libraries.c \
	include/app/loop.h src/app/loop.c \
	include/app/markfile.h src/app/markfile.c \
	include/app/options.def include/app/options.h src/app/options.c \
	src/app/options_parts.h src/app/options_habit.c src/app/options_profile.c \
	include/app/reach.h src/app/reach.c \
	include/app/session.h src/app/session.c \
	src/app/session_parts.h src/app/session_inquiry.c src/app/session_live.c src/app/session_memory.c src/app/session_queue.c src/app/session_replay.c \
	include/app/planfile.h src/app/planfile.c \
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
	src/batch/asking.h src/batch/asking.c \
	include/batch/batch.h include/batch/commands.def src/batch/batch.c \
	src/batch/deletion_item.h src/batch/deletion_item.c \
	include/batch/job.h src/batch/job.c \
	include/batch/print.h src/batch/print.c \
	src/batch/watch.h src/batch/watch.c \
	src/batch/reported.h src/batch/reported.c \
	src/batch/cmd_brokers.c src/batch/cmd_delete.c \
	src/batch/cmd_delete.h src/batch/change.h src/batch/change.c \
	src/batch/cmd_change.c src/batch/cmd_deletions.c src/batch/cmd_describe.c src/batch/cmd_dirs.c src/batch/cmd_info.c src/batch/cmd_journal.c \
	src/batch/cmd_moves.c src/batch/cmd_topics.c \
	src/batch/cmd_plan.c \
	include/batch/plan_request.h src/batch/plan_request.c \
	src/batch/runs/reassign.h \
	src/batch/runs/cmd_reassign.c \
	src/batch/runs/reassign_follow.c \
	src/batch/runs/reassign_items.c \
	src/batch/runs/reassign_show.c \
	src/batch/runs/reassign_start.c \
	src/batch/runs/reassign_steer.c

libui_a_SOURCES = ui/terminal/actions.def \
	ui/terminal/canvas.h ui/terminal/canvas.c \
	ui/console/console.h ui/console/console.c \
	ui/console/console_parts.h ui/console/console_change.c ui/console/console_marks.c ui/console/console_out.c ui/console/console_want.c ui/console/console_keys.c ui/console/console_pattern.c ui/console/console_query.c \
	ui/console/console_told.c \
	ui/console/export.h ui/console/export.c \
	ui/console/frame.h ui/console/frame.c \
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
	ui/plan/planner_edit.c \
	ui/plan/planner_file.c \
	ui/plan/planner_goal.c \
	ui/plan/planner_prompt.c \
	ui/runs/runs.h ui/runs/runs.c \
	ui/runs/runs_parts.h \
	ui/runs/runs_cancel.c \
	ui/runs/runs_keys.c \
	ui/runs/runs_start.c \
	ui/runs/runs_steer.c
libui_a_CFLAGS = $(AM_CFLAGS) $(NCURSES_CFLAGS)

bin_PROGRAMS = kafops
kafops_SOURCES = src/main.c
# The commit is in a header of its own, which changes only with the commit: then main.c alone is compiled again.
src/main.$(OBJEXT): commit.h
commit.h: FORCE
	@printf '#define KAFOPS_COMMIT "%s"\n' "$$(sh $(srcdir)/scripts/commit $(srcdir))" >$@.new
	@if cmp -s $@.new $@; then rm -f $@.new; else mv $@.new $@; fi
FORCE:
.PHONY: FORCE
CLEANFILES = commit.h
# A tarball has no git history, so the commit is in a file there.
dist-hook:
	sh $(srcdir)/scripts/commit $(srcdir) >$(distdir)/COMMIT
# In a git checkout: the tarball has every committed file.
distcheck-hook:
	@test ! -e $(srcdir)/.git || ! git -C $(srcdir) ls-files ':!.git*' | while read -r file; do \
		test -e "$(distdir)/$$file" || echo "$$file is not in the tarball. List it in Makefile.am."; \
	done | grep .
kafops_LDADD = libbatch.a libui.a libapp.a libview.a libio.a libwire.a libcore.a libbase.a \
	$(NCURSES_LIBS) $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)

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
CLEANFILES += kafops-portable$(EXEEXT)

# The Debian package, built from the files of the source tarball. Needs debhelper and the packages in debian/control.
# The tests don't run again: that is what `make check` is for.
EXTRA_DIST = debian/changelog debian/control debian/copyright debian/docs debian/rules debian/source/format
deb: distdir
	@grep -q '^kafops ($(PACKAGE_VERSION)' $(srcdir)/debian/changelog || \
		{ echo 'debian/changelog has another version than configure.ac: $(PACKAGE_VERSION)' >&2; exit 1; }
	rm -rf deb && $(MKDIR_P) deb && mv $(distdir) deb/
	cd deb/$(distdir) && env -u MAKEFLAGS -u MFLAGS DEB_BUILD_OPTIONS=nocheck dpkg-buildpackage -Pnocheck -b -us -uc
	@echo "The package is ready. Install it with: apt-get install $$(ls "$$(pwd)"/deb/kafops_*.deb)"
.PHONY: deb

# ---- tests ------------------------------------------------------------------
BASE_TEST_LIBS = libbase.a $(JANSSON_LIBS) $(CMOCKA_LIBS)
CORE_TEST_LIBS = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS) $(CMOCKA_LIBS)
WIRE_TEST_LIBS = libwire.a $(CORE_TEST_LIBS)
VIEW_TEST_LIBS = libview.a $(CORE_TEST_LIBS)
IO_TEST_LIBS = libio.a libwire.a libcore.a libbase.a $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS) $(CMOCKA_LIBS)
APP_TEST_LIBS = libapp.a $(IO_TEST_LIBS)

# Fixtures and fakes. A test links only those that it calls.
FIXTURES = tests/lib/libfixtures.a
check_LIBRARIES = tests/lib/libfixtures.a
tests_lib_libfixtures_a_SOURCES = \
	tests/lib/answer.h tests/lib/answer.c \
	tests/lib/casefile.h \
	tests/lib/fakezk.h tests/lib/fakezk.c \
	tests/lib/fixture.h tests/lib/fixture.c \
	tests/lib/fixture_deletion.h tests/lib/fixture_deletion.c \
	tests/lib/fixture_logdirs.h tests/lib/fixture_logdirs.c \
	tests/lib/groups_broker.h \
	tests/lib/hex.h \
	tests/lib/peer.h \
	tests/lib/said.h tests/lib/said.c \
	tests/lib/scene.h tests/lib/scene.c \
	tests/lib/vectors.h \
	tests/lib/wire_dump.h tests/lib/wire_dump.c \
	tests/lib/wirecase.h \
	tests/lib/change.h \
	tests/lib/zkdata_check.h \
	tests/lib/fixture_plan.h tests/lib/fixture_plan.c

LOG_COMPILER =
TEST_EXTENSIONS = .sh
LOG_DRIVER = env AM_TAP_AWK='$(AWK)' $(SHELL) $(top_srcdir)/build-aux/tap-driver.sh
SH_LOG_DRIVER = $(LOG_DRIVER)
SH_LOG_COMPILER = bash
AM_TESTS_ENVIRONMENT = CMOCKA_MESSAGE_OUTPUT=TAP; export CMOCKA_MESSAGE_OUTPUT; \
	KAFOPS='$(abs_top_builddir)/kafops'; export KAFOPS; \
	top_srcdir='$(abs_top_srcdir)'; export top_srcdir; \
	top_builddir='$(abs_top_builddir)'; export top_builddir; \
	CC='$(CC)'; export CC;

check_PROGRAMS =
TESTS =
test-programs: all-am $(check_PROGRAMS)
.PHONY: test-programs
EXTRA_DIST += README LICENSE include/README .ci/run \
	scripts/check scripts/commit scripts/demo scripts/lib.sh \
	tests/sandbox/sandbox tests/sandbox/security.sh tests/sandbox/Jmx.java tests/sandbox/KafkaTool.java tests/sandbox/ZkTool.java

# base tests
if HAVE_CMOCKA
base_tests = \
	tests/unit/base/test_err \
	tests/unit/base/test_json \
	tests/unit/base/test_log \
	tests/unit/base/test_map \
	tests/unit/base/test_mem \
	tests/unit/base/test_secret \
	tests/unit/base/test_str \
	tests/unit/base/test_kit \
	tests/unit/base/test_thread \
	tests/unit/base/test_typed \
	tests/unit/base/test_units \
	tests/unit/base/test_utf8
check_PROGRAMS += $(base_tests)
TESTS += $(base_tests)
tests_unit_base_test_err_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_json_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_log_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_map_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_mem_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_secret_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_str_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_kit_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_thread_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_typed_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_units_LDADD = $(BASE_TEST_LIBS)
tests_unit_base_test_utf8_LDADD = $(BASE_TEST_LIBS)
endif
base_scripts = tests/listed.sh tests/words.sh tests/headers.sh tests/layers.sh tests/layers-selftest.sh
TESTS += $(base_scripts)
EXTRA_DIST += $(base_scripts)
TESTS += tests/citations.sh
EXTRA_DIST += tests/citations.sh tests/citations.pl

# core tests (znodes, patterns)
if HAVE_CMOCKA
core_tests = \
	tests/unit/core/test_choice \
	tests/unit/core/test_client_config \
	tests/unit/core/test_command \
	tests/unit/core/test_config_keys \
	tests/unit/core/test_ids \
	tests/unit/core/test_jaas \
	tests/unit/core/test_pattern \
	tests/unit/core/test_policy \
	tests/unit/core/test_preview \
	tests/unit/core/test_properties \
	tests/unit/core/test_record \
	tests/unit/core/test_servers \
	tests/unit/core/test_throttle \
	tests/unit/core/test_idle \
	tests/unit/core/test_under_cause \
	tests/unit/core/test_zkconnect \
	tests/unit/core/test_zkdata \
	tests/unit/core/test_zkdata_nodes \
	tests/unit/core/test_zkpath
check_PROGRAMS += $(core_tests)
TESTS += $(core_tests)
tests_unit_core_test_choice_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_client_config_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_command_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_config_keys_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_ids_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_jaas_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_pattern_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_policy_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_preview_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_properties_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_record_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_servers_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_idle_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_under_cause_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_throttle_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_zkconnect_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_zkdata_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_zkdata_nodes_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
tests_unit_core_test_zkpath_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
endif
FUZZ_PARTS = tests/fuzz/fuzz.h tests/fuzz/fuzz.c
check_PROGRAMS += tests/fuzz/replay_zkdata
TESTS += tests/fuzz/replay_zkdata
tests_fuzz_replay_zkdata_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_zkdata.c tests/fuzz/replay.c
tests_fuzz_replay_zkdata_LDADD = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
check_PROGRAMS += tests/fuzz/replay_settings
TESTS += tests/fuzz/replay_settings
tests_fuzz_replay_settings_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_settings.c tests/fuzz/replay.c
tests_fuzz_replay_settings_CPPFLAGS = $(AM_CPPFLAGS) -DFUZZ_CORPUS='"tests/fuzz/settings"'
tests_fuzz_replay_settings_LDADD = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
check_PROGRAMS += tests/fuzz/replay_profiles
TESTS += tests/fuzz/replay_profiles
tests_fuzz_replay_profiles_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_profiles.c tests/fuzz/replay.c
tests_fuzz_replay_profiles_CPPFLAGS = $(AM_CPPFLAGS) -DFUZZ_CORPUS='"tests/fuzz/profiles"'
tests_fuzz_replay_profiles_LDADD = libio.a libwire.a libcore.a libbase.a $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)
EXTRA_DIST += tests/cases tests/vectors tests/fuzz/settings tests/fuzz/profiles
if FUZZ
check_PROGRAMS += tests/fuzz/fuzz_zkdata
tests_fuzz_fuzz_zkdata_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_zkdata.c tests/fuzz/libfuzzer.c
tests_fuzz_fuzz_zkdata_CFLAGS = $(AM_CFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_zkdata_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_zkdata_LDADD = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
check_PROGRAMS += tests/fuzz/fuzz_profiles
tests_fuzz_fuzz_profiles_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_profiles.c tests/fuzz/libfuzzer.c
tests_fuzz_fuzz_profiles_CFLAGS = $(AM_CFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_profiles_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_profiles_LDADD = libio.a libwire.a libcore.a libbase.a $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)
check_PROGRAMS += tests/fuzz/fuzz_settings
tests_fuzz_fuzz_settings_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_settings.c tests/fuzz/libfuzzer.c
tests_fuzz_fuzz_settings_CFLAGS = $(AM_CFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_settings_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_settings_LDADD = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
endif

# model tests
check_PROGRAMS += tests/model/modelscript
tests_model_modelscript_SOURCES = tests/model/modelscript.c tests/lib/said.h tests/lib/said.c tests/model/told.h tests/model/told.c tests/model/deleted.h tests/model/deleted.c \
	tests/model/watched.h tests/model/watched.c
tests_model_modelscript_LDADD = $(CORE_TEST_LIBS)
tests_model_modelscript_LDFLAGS = $(AM_LDFLAGS)
TESTS += tests/model/run.sh tests/model/deletion-traces.sh tests/model/traces.sh
model_claims = \
	tests/model/001-under-replicated-since-the-write-that-was-seen.t \
	tests/model/002-a-dead-leader-is-offline-before-its-state-node-says-so.t \
	tests/model/003-an-adding-replica-does-not-make-a-partition-under-replicated.t \
	tests/model/004-min-isr-is-known-only-where-the-topic-says-it.t \
	tests/model/005-a-topic-queued-for-deletion-counts-neither-offline-nor-under.t \
	tests/model/006-a-topic-made-again-under-its-name-is-another-topic.t \
	tests/model/007-a-new-connection-keeps-what-was-known-and-says-it-is-old.t \
	tests/model/008-unreadable-is-neither-absent-nor-unknown.t \
	tests/model/009-brokers-named-only-in-assignments-are-down-and-go-with-them.t \
	tests/model/010-a-persistent-controller-node-is-a-migration.t \
	tests/model/011-without-a-list-of-brokers-every-broker-is-down.t \
	tests/model/012-without-knowing-the-brokers-offline-is-not-known.t \
	tests/model/013-under-min-since-the-write-that-made-it-so.t \
	tests/model/014-offline-since-the-last-leader-went.t \
	tests/model/015-what-was-written-while-nobody-looked-begins-anew.t \
	tests/model/016-another-cluster-on-the-same-connect-string-brings-its-own-brokers.t \
	tests/model/017-what-zookeeper-has-not-said-the-brokers-fill-in.t \
	tests/model/018-brokers-that-say-otherwise-are-another-word-not-the-state.t \
	tests/model/019-a-replica-that-living-brokers-call-offline-has-lost-its-dir.t \
	tests/model/020-sizes-are-summed-from-what-brokers-hold.t \
	tests/model/021-an-orphan-is-what-nobody-assigned.t \
	tests/model/022-topics-that-only-the-brokers-list.t \
	tests/model/023-brokers-of-another-cluster-are-not-believed.t \
	tests/model/024-min-isr-without-an-override-is-the-leaders-own.t \
	tests/model/025-a-size-is-not-whole-while-a-dir-that-may-hold-a-part-is-offline.t \
	tests/model/026-settings-of-another-clusters-brokers-decide-nothing.t \
	tests/model/027-an-orphan-is-one-however-late-zookeeper-tells-it.t \
	tests/model/028-an-orphan-is-one-when-the-list-of-topics-comes-last.t \
	tests/model/029-no-leader-and-a-leader-that-is-down-are-one.t \
	tests/model/030-at-min-asks-for-no-leader.t \
	tests/model/040-of-several-brokers-that-are-down-each-is-the-cause.t \
	tests/model/041-a-leftover-throttle-holds-a-replica-back.t \
	tests/model/042-a-replica-in-an-offline-log-dir-is-not-helped-by-a-throttle-removed.t \
	tests/model/043-a-move-that-is-copied-waits-for-the-dead-broker-that-it-keeps.t \
	tests/model/044-a-replica-that-is-up-waits-for-the-broker-that-has-the-records.t \
	tests/model/101-a-reassignment-node-without-a-list-is-poison-at-once.t \
	tests/model/102-quoted-broker-ids-are-poison-at-once.t \
	tests/model/103-an-entry-that-nothing-runs-is-left-over.t \
	tests/model/104-a-request-being-taken-up-is-not-left-over.t \
	tests/model/105-entries-as-wanted-already-move-nothing.t \
	tests/model/106-elections-in-a-row-are-a-storm.t \
	tests/model/107-elections-while-nobody-looked-are-no-storm.t \
	tests/model/108-before-2-4-the-request-node-is-the-move.t \
	tests/model/110-brokers-of-another-cluster-are-told.t \
	tests/model/111-metadata-that-names-another-controller.t \
	tests/model/112-a-move-that-the-controller-does-not-list.t \
	tests/model/113-a-move-that-only-the-controller-lists.t \
	tests/model/114-without-the-controllers-list-there-is-no-zombie.t \
	tests/model/120-an-orphan-is-told-after-two-answers.t \
	tests/model/121-an-answer-from-before-a-deletion-makes-no-orphan.t \
	tests/model/122-replicas-of-a-topic-queued-for-deletion-are-no-orphans.t \
	tests/model/123-a-replica-twice-on-one-broker.t \
	tests/model/124-an-orphan-stays-while-its-broker-is-down.t \
	tests/model/126-a-log-dir-offline.t \
	tests/model/127-a-log-dir-of-which-nothing-is-known-is-not-offline.t \
	tests/model/128-a-broker-that-comes-back-has-no-log-dir-offline-until-it-says-so.t \
	tests/model/130-a-topic-without-state-nodes.t \
	tests/model/131-states-not-read-yet-are-not-missing.t \
	tests/model/132-a-marker-without-a-topic.t \
	tests/model/133-without-the-list-of-topics-no-marker-is-alone.t \
	tests/model/134-metadata-that-lists-a-deleted-topic.t \
	tests/model/135-a-topic-that-metadata-lists-no-more.t \
	tests/model/136-a-topic-that-we-may-not-see-is-not-missing.t \
	tests/model/137-leaders-and-isrs-that-differ-for-long.t \
	tests/model/138-an-isr-that-changes-often-is-not-told.t \
	tests/model/140-a-throttle-that-nobody-moves-by.t \
	tests/model/150-while-the-session-is-lost-nothing-is-cried-out.t \
	tests/model/151-a-migration-to-kraft-has-other-rules.t \
	tests/model/160-a-healthy-cluster-under-load-has-none.t \
	tests/model/170-a-controller-that-does-not-act-as-one.t \
	tests/model/171-without-a-controller-its-work-waits.t \
	tests/model/172-a-partition-that-the-controller-elects-no-leader-for.t \
	tests/model/173-a-config-value-that-is-no-string.t \
	tests/model/174-topics-on-all-disks-and-not-in-zookeeper.t \
	tests/model/175-an-orphan-is-deleted-only-where-the-deletion-was-seen.t \
	tests/model/176-a-broker-that-returned-under-a-new-id.t \
	tests/model/177-a-marker-waits-for-a-controller-that-is-silent.t \
	tests/model/178-without-its-marker-a-deletion-is-no-stuck-election.t \
	tests/model/179-topics-that-brokers-list-and-zookeeper-lost.t \
	tests/model/180-a-config-repair-never-drops-an-override.t \
	tests/model/181-config-values-are-checked-as-kafka-checks-them.t \
	tests/model/182-a-topic-that-brokers-still-store-was-not-deleted.t \
	tests/model/183-a-topic-that-brokers-still-list-was-not-deleted.t \
	tests/model/184-lost-topics-stay-lost-when-clients-create-them-again.t \
	tests/model/185-the-only-in-sync-replica-needs-its-old-broker-id.t \
	tests/model/186-a-topic-with-an-unreadable-config-is-unreadable.t \
	tests/model/200-where-a-replica-lay-is-kept-when-it-goes.t \
	tests/model/201-an-answer-from-before-the-marker-says-not-that-a-replica-is-gone.t \
	tests/model/202-a-failover-that-makes-an-empty-log-again-is-seen.t \
	tests/model/203-a-dir-that-fails-is-told-from-a-replica-that-went.t \
	tests/model/204-gone-from-a-good-dir-is-gone-though-another-one-is-offline.t \
	tests/model/205-a-bad-dir-taken-out-of-the-configuration-leaves-both-marks.t \
	tests/model/206-a-log-being-copied-elsewhere-is-not-gone.t \
	tests/model/207-a-broker-that-refuses-tells-nothing.t \
	tests/model/208-a-replica-in-a-dir-that-failed-before-the-marker-came-is-known-to-lie-there.t \
	tests/model/209-what-lay-in-a-bad-dir-is-not-of-a-topic-that-is-younger.t \
	tests/model/210-the-assignment-is-taken-over-when-the-node-comes-later.t \
	tests/model/211-a-deletion-found-under-way-was-not-seen-to-come.t \
	tests/model/212-a-hosting-brokers-new-registration-is-a-try.t \
	tests/model/213-a-try-is-at-rest-when-nothing-changed-for-three-seconds.t \
	tests/model/214-the-mark-of-a-pass-in-state-nodes.t \
	tests/model/215-one-partition-without-a-leader-that-could-have-one-is-the-mark-of-a-pass.t \
	tests/model/216-a-try-that-another-one-overtakes-is-counted-as-far-as-it-came.t \
	tests/model/217-a-topic-that-lives-on-has-no-effect-of-a-try.t \
	tests/model/218-an-end-after-the-rest-is-counted-to-its-try.t \
	tests/model/220-the-topic-node-goes-then-the-marker.t \
	tests/model/221-the-marker-goes-before-the-topic-node-is-seen-to-go.t \
	tests/model/222-a-name-that-comes-back-is-another-topic.t \
	tests/model/223-a-marker-taken-away-and-put-again.t \
	tests/model/224-a-marker-without-a-topic.t \
	tests/model/225-without-the-list-of-topics-nothing-is-over.t \
	tests/model/226-brokers-that-list-a-topic-no-more-end-nothing.t \
	tests/model/230-only-the-controllers-own-word-counts.t \
	tests/model/231-a-topic-that-we-may-not-see-is-not-missing-at-the-controller.t \
	tests/model/232-while-the-controller-goes-on-a-marker-taken-away-is-not-forgotten.t \
	tests/model/233-another-cluster-has-other-deletions.t \
	tests/model/234-data-that-stops-controllers-is-critical.t \
	tests/model/235-a-config-value-that-no-broker-starts-with-is-critical.t \
	tests/model/236-a-controller-epoch-that-is-no-number-is-critical.t \
	tests/model/237-an-election-request-that-kafka-cannot-read-is-critical.t \
	tests/model/238-a-negative-partition-number-is-critical.t \
	tests/model/301-a-deletion-waits-for-the-broker-that-is-down.t \
	tests/model/302-when-the-broker-registers-the-deletion-goes-on-and-ends.t \
	tests/model/303-an-election-while-it-waits-is-a-step-back.t \
	tests/model/304-a-deletion-waits-for-a-log-dir.t \
	tests/model/305-without-its-marker-a-deletion-goes-on-until-an-election.t \
	tests/model/306-the-controllers-own-broker-tells-whether-it-is-queued.t \
	tests/model/307-a-marker-taken-away-at-once-was-refused.t \
	tests/model/308-a-broker-that-is-back-and-not-read-yet-holds-nothing-up.t \
	tests/model/309-a-marker-without-a-topic-waits-for-a-controller.t
EXTRA_DIST += tests/model/README tests/model/a-on-three-brokers.scene tests/model/three-brokers.scene tests/model/run.sh tests/model/traces.sh tests/model/deletion-traces.sh tests/model/traces $(model_claims)
check_PROGRAMS += tests/unit/core/test_problems
tests_unit_core_test_problems_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
TESTS += tests/unit/core/test_problems
deletion_tests = tests/unit/core/test_deletion tests/unit/core/test_deletion_replicas tests/unit/core/test_deletion_topics tests/unit/core/test_deletion_lookalikes \
	tests/unit/core/test_deletion_cases tests/unit/view/test_deletion_list
check_PROGRAMS += $(deletion_tests)
TESTS += $(deletion_tests)
tests_unit_core_test_deletion_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_deletion_cases_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_deletion_replicas_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_deletion_topics_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_deletion_lookalikes_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_deletion_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
check_PROGRAMS += tests/unit/core/test_model
tests_unit_core_test_model_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
TESTS += tests/unit/core/test_model
check_PROGRAMS += tests/unit/core/test_history
tests_unit_core_test_history_LDADD = $(FIXTURES) $(CORE_TEST_LIBS)
TESTS += tests/unit/core/test_history

# tools of the end-to-end tests
check_PROGRAMS += tests/tools/deletionreplay tests/tools/fakeserver tests/tools/truthprint tests/tools/truthreplay tests/tools/watchreplay tests/tools/zkstat
tests_tools_fakeserver_SOURCES = tests/tools/fakeserver.c
tests_tools_deletionreplay_SOURCES = tests/tools/deletionreplay.c
tests_tools_deletionreplay_LDADD = libio.a libwire.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_tools_watchreplay_SOURCES = tests/tools/watchreplay.c
tests_tools_watchreplay_LDADD = libio.a libwire.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_tools_truthreplay_SOURCES = tests/tools/truthreplay.c
tests_tools_truthreplay_LDADD = libio.a libwire.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_tools_truthprint_SOURCES = tests/tools/truthprint.c
tests_tools_truthprint_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED
tests_tools_truthprint_LDADD = libio.a libwire.a libcore.a libbase.a $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_tools_zkstat_SOURCES = tests/tools/zkstat.c
tests_tools_zkstat_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED
tests_tools_zkstat_LDADD = $(ZOOKEEPER_LIBS)
# Kills at each step of a deletion: make kill
check_PROGRAMS += tests/peer/controller tests/tools/killat tests/tools/slowdisk.so
tests_peer_controller_SOURCES = tests/peer/controller.c tests/bench/answers.c tests/bench/answers.h
tests_peer_controller_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED
tests_peer_controller_LDADD = libwire.a libcore.a libbase.a $(ZOOKEEPER_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_tools_killat_SOURCES = tests/tools/killat.c
tests_tools_killat_LDADD = libbase.a $(JANSSON_LIBS)
# To be preloaded, so without the sanitizers.
tests_tools_slowdisk_so_SOURCES = tests/tools/slowdisk.c
tests_tools_slowdisk_so_CFLAGS = -std=gnu11 $(WARN_CFLAGS) -fPIC
tests_tools_slowdisk_so_LDFLAGS = -shared
tests_tools_slowdisk_so_LDADD = -ldl
check_PROGRAMS += tests/tools/jitter.so
tests_tools_jitter_so_SOURCES = tests/tools/jitter.c
tests_tools_jitter_so_CFLAGS = $(tests_tools_slowdisk_so_CFLAGS) -U_FORTIFY_SOURCE
tests_tools_jitter_so_LDFLAGS = -shared
tests_tools_jitter_so_LDADD = -ldl
check_PROGRAMS += tests/tools/kprobe
tests_tools_kprobe_SOURCES = tests/tools/kprobe.c
tests_tools_kprobe_LDADD = libio.a libwire.a libcore.a libbase.a $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)

# wire tests
if HAVE_CMOCKA
wire_tests = \
	tests/unit/wire/test_wire_api \
	tests/unit/wire/test_wire_buf \
	tests/unit/wire/test_wire_code \
	tests/unit/wire/test_wire_configs \
	tests/unit/wire/test_wire_header \
	tests/unit/wire/test_wire_logdirs \
	tests/unit/wire/test_wire_metadata \
	tests/unit/wire/test_wire_reassign \
	tests/unit/wire/test_wire_sasl \
	tests/unit/wire/test_wire_topics \
	tests/unit/wire/test_wire_vectors \
	tests/unit/wire/test_wire_versions
check_PROGRAMS += $(wire_tests)
TESTS += $(wire_tests)
tests_unit_wire_test_wire_buf_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_api_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_header_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_code_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_versions_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_metadata_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_logdirs_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_reassign_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_configs_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_sasl_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_topics_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
tests_unit_wire_test_wire_vectors_LDADD = $(FIXTURES) $(WIRE_TEST_LIBS)
endif
check_PROGRAMS += tests/fuzz/replay_wire
TESTS += tests/fuzz/replay_wire
tests_fuzz_replay_wire_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_answer.h tests/fuzz/fuzz_wire.c tests/fuzz/replay.c
tests_fuzz_replay_wire_CPPFLAGS = $(AM_CPPFLAGS) -DFUZZ_CORPUS='"tests/wire/vectors"'
tests_fuzz_replay_wire_LDADD = libwire.a libbase.a $(JANSSON_LIBS)
if FUZZ
check_PROGRAMS += tests/fuzz/fuzz_wire
tests_fuzz_fuzz_wire_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_answer.h tests/fuzz/fuzz_wire.c tests/fuzz/libfuzzer.c
tests_fuzz_fuzz_wire_CFLAGS = $(AM_CFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_wire_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_wire_LDADD = libwire.a libbase.a $(JANSSON_LIBS)
endif
check_PROGRAMS += tests/fuzz/replay_kanswer
TESTS += tests/fuzz/replay_kanswer
tests_fuzz_replay_kanswer_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_answer.h tests/fuzz/fuzz_kanswer.c tests/fuzz/replay.c
tests_fuzz_replay_kanswer_CPPFLAGS = $(AM_CPPFLAGS) -DFUZZ_CORPUS='"tests/wire/vectors"'
tests_fuzz_replay_kanswer_LDADD = libio.a libwire.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
if FUZZ
check_PROGRAMS += tests/fuzz/fuzz_kanswer
tests_fuzz_fuzz_kanswer_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_answer.h tests/fuzz/fuzz_kanswer.c tests/fuzz/libfuzzer.c
tests_fuzz_fuzz_kanswer_CFLAGS = $(AM_CFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_kanswer_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_kanswer_LDADD = libio.a libwire.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
endif
EXTRA_DIST += tests/wire/Vectors.java tests/wire/errors.tsv tests/wire/messages.json tests/wire/update tests/wire/vectors
# With Kafka's classes: needs a JDK, and the jars of the sandbox.
update-vectors:
	bash $(srcdir)/tests/wire/update
.PHONY: update-vectors
EXTRA_DIST += tests/fuzz/fuzz.sh tests/fuzz/unwatched
fuzz:
	$(top_srcdir)/tests/fuzz/fuzz.sh
.PHONY: fuzz

# stores, made by keytool and openssl
check_PROGRAMS += tests/tools/storeprint
tests_tools_storeprint_SOURCES = tests/tools/storeprint.c
tests_tools_storeprint_LDADD = libio.a libwire.a libcore.a libbase.a $(OPENSSL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)
TESTS += tests/stores.sh
EXTRA_DIST += tests/stores.sh tests/tools/Trusted.java

# view tests
if HAVE_CMOCKA
view_tests = \
	tests/unit/view/test_disk_text \
	tests/unit/view/test_appraisal_text \
	tests/unit/view/test_finding_text \
	tests/unit/view/test_vm_confirm \
	tests/unit/view/test_preview_text \
	tests/unit/view/test_list \
	tests/unit/view/test_query \
	tests/unit/view/test_table \
	tests/unit/view/test_broker_replica_list \
	tests/unit/view/test_broker_list \
	tests/unit/view/test_dir_replica_list \
	tests/unit/view/test_dir_list \
	tests/unit/view/test_throttle_list \
	tests/unit/view/test_journal_list \
	tests/unit/view/test_overview_page \
	tests/unit/view/test_partition_list \
	tests/unit/view/test_topic_list
check_PROGRAMS += $(view_tests)
TESTS += $(view_tests)
tests_unit_view_test_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_query_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_table_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_broker_replica_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_broker_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_dir_replica_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_journal_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_throttle_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_dir_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_overview_page_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_appraisal_text_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_finding_text_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_vm_confirm_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_preview_text_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_disk_text_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_partition_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_view_test_topic_list_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
endif
EXTRA_PROGRAMS += tests/bench/deletionbench tests/bench/markbench tests/bench/viewbench tests/bench/wirebench
tests_bench_deletionbench_SOURCES = tests/bench/deletionbench.c
tests_bench_deletionbench_LDADD = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_bench_markbench_SOURCES = tests/bench/markbench.c
tests_bench_markbench_LDADD = libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_bench_viewbench_SOURCES = tests/bench/viewbench.c
tests_bench_viewbench_LDADD = libview.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
tests_bench_wirebench_SOURCES = tests/bench/wirebench.c
tests_bench_wirebench_LDADD = libwire.a libbase.a $(JANSSON_LIBS)

# what brokers of a large cluster answer: to decode, and to be served
EXTRA_PROGRAMS += tests/bench/wordbench
tests_bench_wordbench_SOURCES = tests/bench/answers.c tests/bench/answers.h tests/bench/wordbench.c
tests_bench_wordbench_LDADD = libio.a libcore.a libwire.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)

EXTRA_PROGRAMS += tests/bench/mdserve
tests_bench_mdserve_SOURCES = tests/bench/answers.c tests/bench/answers.h tests/bench/mdserve.c
tests_bench_mdserve_LDADD = libwire.a libbase.a $(JANSSON_LIBS)

# the scripted broker
check_PROGRAMS += tests/peer/peer
tests_peer_peer_SOURCES = tests/peer/peer.c
tests_peer_peer_LDADD = libwire.a libbase.a $(OPENSSL_LIBS) $(JANSSON_LIBS)
EXTRA_DIST += tests/peer/certs.sh

# io tests
if HAVE_CMOCKA
io_tests = tests/unit/io/test_config tests/unit/io/test_evq tests/unit/io/test_journal tests/unit/io/test_kafka_outcome tests/unit/io/test_kafka_write tests/unit/io/test_kanswer tests/unit/io/test_kclient tests/unit/io/test_kconn tests/unit/io/test_kpolls tests/unit/io/test_memory tests/unit/io/test_net tests/unit/io/test_net_asked tests/unit/io/test_net_tls tests/unit/io/test_sasl tests/unit/io/test_sasl_first tests/unit/io/test_stores tests/unit/io/test_trace tests/unit/io/test_trace_brokers \
	tests/unit/io/test_zk_watch tests/unit/io/test_zk_watch_chance tests/unit/io/test_zk_watch_topics
check_PROGRAMS += $(io_tests)
TESTS += $(io_tests)
tests_unit_io_test_config_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_evq_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_journal_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_kafka_outcome_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_kafka_write_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_kanswer_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_kclient_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_kconn_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_kpolls_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_net_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=getaddrinfo
tests_unit_io_test_net_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_net_asked_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_sasl_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_sasl_first_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_net_tls_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_stores_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_memory_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_trace_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_trace_brokers_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_zk_watch_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_zk_watch_chance_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_zk_watch_topics_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
endif

# against librdkafka's implementation of a broker, and by itself
if HAVE_CMOCKA
rdkafka_tests = tests/unit/io/test_kclient_mock tests/unit/io/test_rdk
check_PROGRAMS += $(rdkafka_tests)
TESTS += $(rdkafka_tests)
tests_unit_io_test_kclient_mock_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
tests_unit_io_test_rdk_LDADD = $(FIXTURES) $(IO_TEST_LIBS)
endif
check_PROGRAMS += tests/tools/change
tests_tools_change_SOURCES = tests/tools/change.c
tests_tools_change_LDADD = libio.a libwire.a libcore.a libbase.a $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)
check_PROGRAMS += tests/tools/kwatch
tests_tools_kwatch_SOURCES = tests/tools/kwatch.c
tests_tools_kwatch_LDADD = libio.a libwire.a libcore.a libbase.a $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)

# app tests
if HAVE_CMOCKA
app_tests = tests/unit/app/test_commands tests/unit/app/test_gate tests/unit/app/test_markfile tests/unit/app/test_options tests/unit/app/test_profile tests/unit/app/test_reach tests/unit/app/test_session
check_PROGRAMS += $(app_tests)
TESTS += $(app_tests)
tests_unit_app_test_commands_LDADD = $(FIXTURES) libview.a $(APP_TEST_LIBS)
tests_unit_app_test_gate_LDADD = $(FIXTURES) libview.a $(APP_TEST_LIBS)
tests_unit_app_test_markfile_LDADD = $(FIXTURES) $(APP_TEST_LIBS)
tests_unit_app_test_options_LDADD = $(FIXTURES) $(APP_TEST_LIBS)
tests_unit_app_test_profile_LDADD = $(FIXTURES) $(APP_TEST_LIBS)
tests_unit_app_test_reach_LDADD = $(FIXTURES) $(APP_TEST_LIBS)
tests_unit_app_test_session_LDADD = $(FIXTURES) $(APP_TEST_LIBS)
endif

# the simulator: a cluster and a console in one process, on a virtual clock
check_PROGRAMS += tests/sim/simmain
tests_sim_simmain_SOURCES = tests/sim/simmain.c tests/sim/sim.c tests/sim/sim.h tests/sim/actions.def tests/sim/sim_plan.c tests/sim/sim_zk.c \
	tests/sim/sim_broker.c tests/sim/sim_controller.c tests/sim/sim_states.c tests/sim/sim_tdm.c tests/sim/sim_console.c tests/sim/sim_console.h \
	tests/sim/sim_kafka.c tests/sim/sim_answers.c tests/sim/sim_gate.c tests/sim/sim_truth.c tests/sim/sim_check.c tests/sim/sim_recount.c
tests_sim_simmain_LDADD = libview.a libapp.a libio.a libwire.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
sim_scripts = tests/sim/seeds.sh tests/sim/runs.sh tests/sim/selftest.sh
sim_seeds = \
	tests/sim/seeds/a-broker-that-registers-before-a-pass.seed \
	tests/sim/seeds/a-broker-that-registers-just-ahead-of-our-clock.seed \
	tests/sim/seeds/a-console-started-anew-before-any-broker-told.seed \
	tests/sim/seeds/a-controller-whose-id-comes-late.seed \
	tests/sim/seeds/a-dead-broker-at-the-end-of-a-deletion.seed \
	tests/sim/seeds/a-dir-fails-just-after-it-was-emptied.seed \
	tests/sim/seeds/a-leader-that-went-with-its-broker-and-is-back.seed \
	tests/sim/seeds/a-moment-ahead-of-our-clock-is-looked-at-again.seed \
	tests/sim/seeds/a-new-controller-that-may-not-delete-takes-the-marker.seed \
	tests/sim/seeds/a-pass-with-nothing-to-delete-leaves-it-ineligible.seed \
	tests/sim/seeds/a-replica-gone-before-the-pass.seed \
	tests/sim/seeds/a-replica-moved-away-stays-as-last-known.seed \
	tests/sim/seeds/a-retry-of-what-was-gone-before.seed \
	tests/sim/seeds/an-answer-made-before-the-end-makes-no-orphan.seed \
	tests/sim/seeds/an-election-while-the-nodes-go.seed \
	tests/sim/seeds/leaderless-for-want-of-a-dir-beside-others-that-live.seed \
	tests/sim/seeds/the-marker-is-reported-missing-before-its-topic.seed \
	tests/sim/seeds/the-last-state-node-goes-with-its-topic.seed
TESTS += $(sim_scripts)
EXTRA_DIST += tests/results/sim.txt tests/sim/README $(sim_scripts) $(sim_seeds)
# As many runs as asked for: make sim SIM_RUNS=20000 SIM_SEED=1 SIM_STEPS=200
SIM_RUNS = 20000
SIM_SEED = 1
SIM_STEPS = 200
sim: tests/sim/simmain
	tests/sim/simmain runs $(SIM_RUNS) $(SIM_SEED) $(SIM_STEPS)
.PHONY: sim

EXTRA_DIST += tests/e2e/010-zookeeper.sh
# What runs in several threads, under the thread sanitizer, in a build of its own below this one.
thread_tests = tests/unit/io/test_evq tests/unit/io/test_kafka_write tests/unit/io/test_kclient tests/unit/io/test_kconn tests/unit/io/test_memory tests/unit/io/test_net tests/unit/io/test_sasl_first tests/unit/io/test_zk_watch
tsan_tests = tests/e2e/010-zookeeper.sh tests/e2e/275-zookeeper-changes.sh $(thread_tests)
tsan-programs:
	$(MKDIR_P) tsan
	test -f tsan/Makefile || (cd tsan && $(abs_top_srcdir)/configure --enable-tsan CC='$(CC)' CFLAGS='-g -O1' >/dev/null)
	cd tsan && $(MAKE) $(AM_MAKEFLAGS) all-am $(check_LIBRARIES) $(thread_tests) tests/peer/peer tests/e2e/zkdump tests/bench/zkseed tests/tools/change
check-tsan: tsan-programs
	cd tsan && $(MAKE) $(AM_MAKEFLAGS) check TESTS='$(tsan_tests)' check_PROGRAMS=
.PHONY: tsan-programs check-tsan
# The unit tests that have threads, with random pauses: this finds races in the code and in the tests.
JITTER_ROUNDS = 20
jitter: test-programs
	for round in $$(seq $(JITTER_ROUNDS)); do \
		LD_PRELOAD=$(abs_builddir)/tests/tools/jitter.so \
		$(MAKE) $(AM_MAKEFLAGS) check-TESTS TESTS='$(thread_tests)' || exit; \
	done
.PHONY: jitter
check_PROGRAMS += tests/e2e/zkdump
tests_e2e_zkdump_SOURCES = tests/e2e/zkdump.c
tests_e2e_zkdump_LDADD = libio.a libwire.a libcore.a libbase.a $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)

# bench
check_PROGRAMS += tests/bench/zkseed tests/bench/zkread
tests_bench_zkseed_SOURCES = tests/bench/zkseed.c
tests_bench_zkseed_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED
tests_bench_zkseed_LDADD = libbase.a $(ZOOKEEPER_LIBS) $(JANSSON_LIBS)
tests_bench_zkread_SOURCES = tests/bench/zkread.c
tests_bench_zkread_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED
tests_bench_zkread_LDADD = libbase.a $(ZOOKEEPER_LIBS) $(JANSSON_LIBS)

# ui tests
UI_TEST_LIBS = libui.a libview.a $(APP_TEST_LIBS) $(NCURSES_LIBS)
if HAVE_CMOCKA
ui_tests = \
	tests/unit/ui/test_keymap \
	tests/unit/ui/test_layout \
	tests/unit/ui/test_lineedit \
	tests/unit/ui/test_escape \
	tests/unit/ui/test_mouse \
	tests/unit/ui/test_paste \
	tests/unit/ui/test_journal_source \
	tests/unit/ui/test_screen \
	tests/unit/ui/test_status \
	tests/unit/ui/test_tablewin
check_PROGRAMS += $(ui_tests)
TESTS += $(ui_tests)
tests_unit_ui_test_keymap_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_layout_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_escape_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_mouse_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_paste_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_journal_source_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_screen_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_status_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_lineedit_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
tests_unit_ui_test_tablewin_LDADD = $(FIXTURES) $(UI_TEST_LIBS)
endif

# screens in a real terminal: tests/tui
TUI_TESTS = \
	tests/tui/010-the-screens-look-as-they-should.sh \
	tests/tui/015-the-overview-leads-to-what-tells-more.sh \
	tests/tui/020-a-terminal-that-is-not-known-is-a-sentence.sh \
	tests/tui/030-resizing-never-hurts.sh \
	tests/tui/040-colours-are-never-the-only-sign.sh \
	tests/tui/050-suspend-gives-the-terminal-back.sh \
	tests/tui/060-a-line-that-drops-ends-it.sh \
	tests/tui/070-signals-and-crashes-restore-the-terminal.sh \
	tests/tui/080-hostile-names-stay-text.sh \
	tests/tui/090-keys-do-what-the-help-says.sh \
	tests/tui/100-the-cursor-follows-the-thing.sh \
	tests/tui/110-banners-say-what-must-be-known.sh \
	tests/tui/120-little-is-sent.sh \
	tests/tui/130-a-terminal-that-takes-nothing-delays-no-end.sh \
	tests/tui/140-files-that-are-none-are-a-sentence.sh \
	tests/tui/150-an-answer-nobody-reads-is-no-failure.sh \
	tests/tui/160-replay-goes-at-any-speed.sh \
	tests/tui/165-what-was-held-back-is-told-when-it-is-ripe.sh \
	tests/tui/180-a-full-disk-stops-what-is-written-and-no-more.sh \
	tests/tui/190-the-journal-tells-what-was-asked.sh \
	tests/tui/190-the-profile-names-the-cluster.sh \
	tests/tui/200-marks-follow-the-thing.sh \
	tests/tui/210-what-is-typed-confirms-a-change.sh \
	tests/tui/220-pasted-text-is-not-typed.sh \
	tests/tui/230-what-operators-ask-of-a-deletion-is-answered.sh \
	tests/tui/240-getting-around.sh \
	tests/tui/250-a-plan-is-made-by-keys.sh \
	tests/tui/260-moves-are-followed.sh \
	tests/released.sh
# A sanitizer takes its address space at the start, so a limit on that is no test there: it belongs to `make check` as well.
tui_memory_test = tests/tui/170-out-of-memory-is-a-sentence.sh
if !SANITIZED
TUI_TESTS += $(tui_memory_test)
TESTS += $(tui_memory_test)
endif
EXTRA_DIST += $(TUI_TESTS) $(tui_memory_test) tests/tui/lib.sh tests/tui/mktrace.py tests/tui/traces tests/tui/golden tests/released
check-tui: kafops$(EXEEXT) tests/tools/jitter.so$(EXEEXT)
	@$(MAKE) $(AM_MAKEFLAGS) check-TESTS TESTS='$(TUI_TESTS)' TEST_SUITE_LOG=test-suite-tui.log
.PHONY: check-tui

# completion, made from the program's tables
noinst_PROGRAMS = man/completion
man_completion_SOURCES = man/completion.c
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

# clang-tidy and shellcheck, in a git checkout
check-lint:
	$(srcdir)/scripts/lint
	@$(MAKE) $(AM_MAKEFLAGS) check-TESTS TESTS=tests/lint/selftest.sh TEST_SUITE_LOG=test-suite-lint.log
.PHONY: check-lint
EXTRA_DIST += .clang-format .clang-tidy scripts/lint tests/lint/exempt.txt tests/lint/selftest.sh

# manual
dist_man_MANS = man/kafops.1 man/kafops-config.5 man/kafops-journal.5 man/kafops-output.5 man/kafops-run.5
dist_doc_DATA = doc/deletion-rules.md doc/kafka-in-zookeeper.md doc/reassignment.md doc/runs.md
noinst_PROGRAMS += man/docgen
man_docgen_SOURCES = man/docgen.c
man_docgen_LDADD = libui.a libapp.a libview.a libio.a libwire.a libcore.a libbase.a \
	$(NCURSES_LIBS) $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(OPENSSL_LIBS) $(SASL_LIBS) $(JANSSON_LIBS) $(PCRE2_LIBS)
check-docs: man/docgen$(EXEEXT)
	@man/docgen$(EXEEXT) $(srcdir)/man/kafops.1 | diff -u $(srcdir)/man/kafops.1 - || \
		{ echo "man/kafops.1 is not what the tables say: make update-docs" >&2; exit 1; }
update-docs: man/docgen$(EXEEXT)
	man/docgen$(EXEEXT) $(srcdir)/man/kafops.1 >man/kafops.1.new
	cmp -s man/kafops.1.new $(srcdir)/man/kafops.1 || cp man/kafops.1.new $(srcdir)/man/kafops.1
	rm -f man/kafops.1.new
.PHONY: check-docs update-docs

# installing: what a new user does first
install_tests = tests/install/completion.sh tests/install/version.sh
TESTS += $(install_tests)
check-demo:
	@$(MAKE) $(AM_MAKEFLAGS) check-TESTS TESTS=tests/install/demo.sh TEST_SUITE_LOG=test-suite-demo.log
.PHONY: check-demo
check-packages: kafops$(EXEEXT) deb portable
	@$(MAKE) $(AM_MAKEFLAGS) check-TESTS TESTS='tests/install/deb.sh tests/install/portable.sh' TEST_SUITE_LOG=test-suite-packages.log
.PHONY: check-packages
EXTRA_DIST += $(install_tests) tests/install/deb.sh tests/install/demo.sh tests/install/fresh.sh tests/results/fresh.txt tests/install/portable.sh

# batch tests
if HAVE_CMOCKA
batch_tests = tests/unit/batch/test_batch_items tests/unit/batch/test_batch_print tests/unit/batch/test_batch_reported tests/unit/batch/test_deletion_item
batch_tests += tests/unit/batch/test_output_manual
check_PROGRAMS += $(batch_tests)
TESTS += $(batch_tests)
tests_unit_batch_test_batch_items_LDADD = $(FIXTURES) libbatch.a libview.a $(APP_TEST_LIBS)
tests_unit_batch_test_batch_reported_LDADD = $(FIXTURES) libbatch.a libview.a $(APP_TEST_LIBS)
tests_unit_batch_test_output_manual_LDADD = $(FIXTURES) libbatch.a libview.a $(APP_TEST_LIBS)
tests_unit_batch_test_batch_print_LDADD = $(FIXTURES) libbatch.a libview.a $(APP_TEST_LIBS)
tests_unit_batch_test_deletion_item_LDADD = $(FIXTURES) libbatch.a libapp.a $(VIEW_TEST_LIBS)
endif

# end to end: real ZooKeeper and Kafka. The last tests are short, so that all jobs end together.
# The three two-truths tests mostly wait, for minutes. They are far apart to keep the load even.
E2E_TESTS = \
	tests/e2e/425-two-truths-2.5.1.sh \
	tests/e2e/528-healthy-2.8.2.sh \
	tests/e2e/518-truth-2.8.2.sh \
	tests/e2e/260-not-a-zookeeper.sh \
	tests/e2e/448-whose-word-2.8.2.sh \
	tests/e2e/510-truth-2.5.1.sh \
	tests/e2e/350-secured-console.sh \
	tests/e2e/328-security-2.8.2.sh \
	tests/e2e/439-two-truths-3.9.1.sh \
	tests/e2e/128-kafka-2.8.2.sh \
	tests/e2e/547-no-answer.sh \
	tests/e2e/739-plans-3.9.1.sh \
	tests/e2e/760-moves.sh \
	tests/e2e/770-runs-3.9.1.sh \
	tests/e2e/775-runs-without-rights.sh \
	tests/e2e/750-plan-form.sh \
	tests/e2e/519-truth-3.9.1.sh \
	tests/e2e/360-tls-as-kafkas-tools.sh \
	tests/e2e/010-zookeeper.sh \
	tests/e2e/628-delete-topics-2.8.2.sh \
	tests/e2e/540-delete.sh \
	tests/e2e/639-delete-topics-3.9.1.sh \
	tests/e2e/428-two-truths-2.8.2.sh \
	tests/e2e/645-elect-and-clear-2.5.1.sh \
	tests/e2e/550-question.sh \
	tests/e2e/648-elect-and-clear-2.8.2.sh \
	tests/e2e/275-zookeeper-changes.sh \
	tests/e2e/659-elect-and-clear-3.9.1.sh \
	tests/e2e/546-kill.sh \
	tests/e2e/551-console-delete-2.5.1.sh \
	tests/e2e/555-before-deleting.sh \
	tests/e2e/559-console-delete-3.9.1.sh \
	tests/e2e/625-delete-topics-2.5.1.sh \
	tests/e2e/125-kafka-2.5.1.sh \
	tests/e2e/285-profiles-and-marks.sh \
	tests/e2e/139-kafka-3.9.1.sh \
	tests/e2e/205-zookeeper-refuses.sh \
	tests/e2e/124-kafka-2.4.1.sh \
	tests/e2e/230-servers-that-hold-back.sh \
	tests/e2e/110-kafka-1.1.1.sh \
	tests/e2e/240-storms.sh \
	tests/e2e/325-security-2.5.1.sh \
	tests/e2e/530-deletion-seen-2.8.2.sh \
	tests/e2e/339-security-3.9.1.sh \
	tests/e2e/300-brokers-word.sh \
	tests/e2e/324-security-2.4.1.sh \
	tests/e2e/545-acts.sh \
	tests/e2e/311-security-1.1.1.sh \
	tests/e2e/001-sandbox.sh \
	tests/e2e/200-session-faults.sh \
	tests/e2e/290-throttles.sh \
	tests/e2e/210-bad-znodes.sh \
	tests/e2e/270-zookeeper-user.sh \
	tests/e2e/255-no-broker-answers.sh \
	tests/e2e/220-full-disk.sh \
	tests/e2e/250-batch-answers.sh \
	tests/e2e/280-info-of-settings.sh
EXTRA_DIST += $(E2E_TESTS) tests/e2e/kafka-path.sh tests/e2e/security-path.sh tests/e2e/lib.sh tests/e2e/change.sh tests/e2e/delete-topics.sh tests/e2e/console-delete.sh tests/e2e/elect-and-clear.sh tests/e2e/told.sh tests/e2e/two-truths.sh tests/e2e/whose-word.sh tests/e2e/healthy.sh tests/e2e/soak.sh tests/results/fuzz.txt tests/results/soak.txt
EXTRA_DIST += tests/e2e/truth.sh tests/e2e/truth-scenarios.sh tests/e2e/truth-table.sh tests/e2e/truth-compare.awk tests/e2e/truth.jq tests/truth-selftest.sh tests/results/truth.txt
TESTS += tests/truth-selftest.sh
check-e2e: test-programs
	$(MAKE) $(AM_MAKEFLAGS) check-TESTS TESTS='$(E2E_TESTS)' TEST_SUITE_LOG=test-suite-e2e.log
.PHONY: check-e2e
# Half an hour: the summary goes to tests/results/soak.txt by hand.
soak: all tests/tools/truthreplay
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) bash $(srcdir)/tests/e2e/soak.sh
.PHONY: soak
# What is told of deletions against the controllers' logs, five to ten minutes a version: the table goes to tests/results/truth.txt by hand.
truth: all
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) bash $(srcdir)/tests/e2e/truth-table.sh
.PHONY: truth
# A deletion is killed 200 times, about ten minutes: the table goes to tests/results/kill.txt by hand. KILL_RUNS, KILL_REAL, KILL_VERSION, KILL_SEED.
kill: all tests/peer/controller tests/tools/killat tests/tools/slowdisk.so
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) \
		bash -o pipefail -c 'bash $(srcdir)/tests/e2e/kill.sh | tee kill.txt'
	@! grep -E '^(not ok|Bail out|1\.\.0)' kill.txt
.PHONY: kill
EXTRA_DIST += tests/e2e/kill.sh tests/e2e/kill_judge.py tests/results/kill.txt

# tests of plans and moves
EXTRA_DIST += tests/unit/core/plan_world.h
if HAVE_CMOCKA
plan_check_tests = tests/unit/core/test_plan_check tests/unit/core/test_plan_check_random \
	tests/unit/core/test_forecast
check_PROGRAMS += $(plan_check_tests)
TESTS += $(plan_check_tests)
tests_unit_core_test_plan_check_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_plan_check_random_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
tests_unit_core_test_forecast_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
endif

if HAVE_CMOCKA
check_PROGRAMS += tests/unit/core/test_plan_json tests/unit/batch/test_cmd_plan
TESTS += tests/unit/core/test_plan_json tests/unit/batch/test_cmd_plan
tests_unit_core_test_plan_json_LDADD = $(CORE_TEST_LIBS)
tests_unit_batch_test_cmd_plan_LDADD = $(FIXTURES) libbatch.a libview.a $(APP_TEST_LIBS)
endif

check_PROGRAMS += tests/fuzz/replay_plans
TESTS += tests/fuzz/replay_plans
tests_fuzz_replay_plans_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_plans.c tests/fuzz/replay.c
tests_fuzz_replay_plans_CPPFLAGS = $(AM_CPPFLAGS) -DFUZZ_CORPUS='"tests/fuzz/plans"'
tests_fuzz_replay_plans_LDADD = libcore.a libbase.a $(JANSSON_LIBS)
EXTRA_DIST += tests/fuzz/plans
if FUZZ
check_PROGRAMS += tests/fuzz/fuzz_plans
tests_fuzz_fuzz_plans_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_plans.c tests/fuzz/libfuzzer.c
tests_fuzz_fuzz_plans_CFLAGS = $(AM_CFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_plans_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_plans_LDADD = libcore.a libbase.a $(JANSSON_LIBS)
endif
if HAVE_CMOCKA
check_PROGRAMS += tests/unit/view/test_plan_form
TESTS += tests/unit/view/test_plan_form
tests_unit_view_test_plan_form_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
endif
EXTRA_PROGRAMS += tests/bench/formbench
tests_bench_formbench_LDADD = $(FIXTURES) libview.a $(APP_TEST_LIBS)
if HAVE_CMOCKA
check_PROGRAMS += tests/bench/goalbench
tests_bench_goalbench_SOURCES = tests/bench/goalbench.h tests/bench/goalbench.c \
	tests/bench/goalbench_oracle.c tests/bench/goalbench_speed.c
tests_bench_goalbench_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
check_PROGRAMS += tests/unit/core/test_goals
tests_unit_core_test_goals_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
TESTS += tests/unit/core/test_goals tests/bench/goalbench-test.sh
endif
EXTRA_DIST += tests/bench/goalbench-test.sh
if HAVE_CMOCKA
check_PROGRAMS += tests/unit/view/test_moves
TESTS += tests/unit/view/test_moves
tests_unit_view_test_moves_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
endif
if HAVE_CMOCKA
check_PROGRAMS += tests/unit/core/test_kafka_layout
TESTS += tests/unit/core/test_kafka_layout
tests_unit_core_test_kafka_layout_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
endif
EXTRA_DIST += \
	tests/plans/ToolLoop.java \
	tests/plans/cluster.py \
	tests/plans/errors.py \
	tests/plans/goals.py \
	tests/plans/layouts.py \
	tests/plans/main.py \
	tests/plans/run.sh \
	tests/plans/tap.py \
	tests/results/plans.txt
# Tests plans against real Kafka. Copy the output to tests/results/plans.txt.
truth-plans: all
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) bash $(srcdir)/tests/plans/run.sh
truth: truth-plans
.PHONY: truth-plans
if HAVE_CMOCKA
plan_benches = tests/bench/goalbench tests/bench/formbench
endif
bench: $(plan_benches)

# tests of runs
check_PROGRAMS += tests/fuzz/replay_runs
TESTS += tests/fuzz/replay_runs
tests_fuzz_replay_runs_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_runs.c tests/fuzz/replay.c
tests_fuzz_replay_runs_CPPFLAGS = $(AM_CPPFLAGS) -DFUZZ_CORPUS='"tests/fuzz/runs"'
tests_fuzz_replay_runs_LDADD = libcore.a libbase.a $(JANSSON_LIBS)
EXTRA_DIST += tests/fuzz/runs
if FUZZ
check_PROGRAMS += tests/fuzz/fuzz_runs
tests_fuzz_fuzz_runs_SOURCES = $(FUZZ_PARTS) tests/fuzz/fuzz_runs.c tests/fuzz/libfuzzer.c
tests_fuzz_fuzz_runs_CFLAGS = $(AM_CFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_runs_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_runs_LDADD = libcore.a libbase.a $(JANSSON_LIBS)
endif
if HAVE_CMOCKA
check_PROGRAMS += tests/unit/core/test_run
TESTS += tests/unit/core/test_run
tests_unit_core_test_run_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
endif

EXTRA_DIST += tests/lib/scratch.h
check_PROGRAMS += tests/unit/app/test_runner tests/unit/io/test_lease
TESTS += tests/unit/app/test_runner tests/unit/io/test_lease
tests_unit_app_test_runner_LDADD = $(FIXTURES) libview.a $(APP_TEST_LIBS)
tests_unit_io_test_lease_LDADD = $(IO_TEST_LIBS)

if HAVE_CMOCKA
check_PROGRAMS += tests/unit/batch/test_cmd_reassign tests/unit/view/test_run_report
TESTS += tests/unit/batch/test_cmd_reassign tests/unit/view/test_run_report
tests_unit_batch_test_cmd_reassign_LDADD = libbatch.a libview.a $(APP_TEST_LIBS)
tests_unit_view_test_run_report_LDADD = $(FIXTURES) $(VIEW_TEST_LIBS)
endif

# The simulator of runs (tests/sim/README).
check_PROGRAMS += tests/sim/runs/simruns
tests_sim_runs_simruns_SOURCES = \
	tests/sim/runs/brokers.c \
	tests/sim/runs/checks.c \
	tests/sim/runs/controller.c \
	tests/sim/runs/facts.c \
	tests/sim/runs/faults.c \
	tests/sim/runs/faults.def \
	tests/sim/runs/layouts.c \
	tests/sim/runs/main.c \
	tests/sim/runs/process.c \
	tests/sim/runs/requests.c \
	tests/sim/runs/scenarios.c \
	tests/sim/runs/world.c \
	tests/sim/runs/world.h \
	tests/sim/runs/znodes.c
tests_sim_runs_simruns_LDADD = libapp.a libio.a libwire.a libcore.a libbase.a $(JANSSON_LIBS) $(PCRE2_LIBS)
sim_run_scripts = tests/sim/runs/scenarios.sh tests/sim/runs/random.sh
TESTS += $(sim_run_scripts)
EXTRA_DIST += $(sim_run_scripts) tests/sim/runs/.clang-format
sim: sim-runs
sim-runs: tests/sim/runs/simruns
	tests/sim/runs/simruns scenarios 6
	tests/sim/runs/simruns seeds $(SIM_RUNS) $(SIM_SEED)
.PHONY: sim-runs

# Kills runs on real brokers. Copy kill-runs.txt to tests/results.
kill: kill-runs
kill-runs: all tests/tools/killat
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) \
		bash -o pipefail -c 'bash $(srcdir)/tests/kill/runs.sh | tee kill-runs.txt'
	@! grep -E '^(not ok|Bail out|1\.\.0)' kill-runs.txt
.PHONY: kill-runs
EXTRA_DIST += tests/kill/runs.py tests/kill/runs.sh tests/results/kill-runs.txt
CLEANFILES += kill-runs.txt

EXTRA_DIST += tests/runs/judge.py tests/runs/main.py tests/runs/run.sh tests/runs/scenarios.py \
	tests/runs/table.sh tests/runs/trial.py tests/results/truth-runs.txt
# Tests runs and moves against real Kafka. Copy the output to tests/results/truth-runs.txt.
truth-runs: all
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) bash $(srcdir)/tests/runs/table.sh
truth: truth-runs
.PHONY: truth-runs

# The figures: prints them and keeps them.
EXTRA_PROGRAMS += tests/bench/ptybench
tests_bench_ptybench_SOURCES = tests/bench/ptybench.c
tests_bench_ptybench_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED
tests_bench_ptybench_CFLAGS = $(AM_CFLAGS) $(VTERM_CFLAGS)
tests_bench_ptybench_LDADD = $(VTERM_LIBS) -lutil $(ZOOKEEPER_LIBS)
bench: all tests/bench/zkseed tests/bench/zkread tests/bench/deletionbench tests/bench/markbench tests/bench/viewbench tests/bench/wirebench tests/bench/wordbench tests/bench/mdserve
if HAVE_VTERM
	$(MAKE) $(AM_MAKEFLAGS) tests/bench/ptybench
	KAFOPS=$(abs_top_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_top_builddir) \
		bash -o pipefail -c 'if [ -n "$(AGAINST)" ]; \
			then bash $(srcdir)/tests/bench/against.sh "$(AGAINST)" | tee bench-against.txt; \
			else bash $(srcdir)/tests/bench/bench.sh $(BENCH) | tee bench.txt; fi'
else
	@echo 'make bench needs libvterm (Debian: libvterm-dev), and configure run again'; exit 1
endif
.PHONY: bench
TESTS += tests/bench/compare-test.sh
EXTRA_DIST += tests/bench/against.sh tests/bench/bench.sh tests/bench/compare.sh tests/bench/compare-test.sh \
	tests/bench/lib.sh tests/bench/runs.py tests/results/bench.txt tests/results/bench-against.txt
