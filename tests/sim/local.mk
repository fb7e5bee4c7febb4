# SPDX-License-Identifier: Apache-2.0
# The simulators of deletions and of runs (README).
test_programs += tests/sim/simmain
tests_sim_simmain_LDADD = $(APP_LIBS)
tests_sim_simmain_SOURCES = \
	tests/sim/sim.c \
	tests/sim/sim_answers.c \
	tests/sim/sim_broker.c \
	tests/sim/sim_check.c \
	tests/sim/sim_console.c \
	tests/sim/sim_controller.c \
	tests/sim/sim_gate.c \
	tests/sim/sim_kafka.c \
	tests/sim/sim_plan.c \
	tests/sim/sim_recount.c \
	tests/sim/sim_states.c \
	tests/sim/sim_tdm.c \
	tests/sim/sim_truth.c \
	tests/sim/sim_zk.c \
	tests/sim/simmain.c

test_programs += tests/sim/runs/simruns
tests_sim_runs_simruns_LDADD = $(APP_LIBS)
tests_sim_runs_simruns_SOURCES = \
	tests/sim/runs/brokers.c \
	tests/sim/runs/checks.c \
	tests/sim/runs/configs.c \
	tests/sim/runs/controller.c \
	tests/sim/runs/facts.c \
	tests/sim/runs/faults.c \
	tests/sim/runs/layouts.c \
	tests/sim/runs/main.c \
	tests/sim/runs/pacing.c \
	tests/sim/runs/polled.c tests/sim/runs/process.c \
	tests/sim/runs/quota.c \
	tests/sim/runs/requests.c \
	tests/sim/runs/scenarios.c \
	tests/sim/runs/world.c \
	tests/sim/runs/znodes.c
