# SPDX-License-Identifier: Apache-2.0
# The simulators of deletions, of evidence and of runs (README).
test_programs += tests/sim/simmain
tests_sim_simmain_LDADD = libbatch.a $(APP_LIBS)
# evidence/system.c and evidence/network.c replace these calls.
tests_sim_simmain_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=pthread_create,--wrap=pthread_join,--wrap=pthread_detach,--wrap=pthread_sigmask \
	-Wl,--wrap=pthread_cond_signal,--wrap=pthread_cond_timedwait,--wrap=exit_signal \
	-Wl,--wrap=clock_gettime,--wrap=nanosleep,--wrap=futimens,--wrap=fsync,--wrap=getrandom \
	-Wl,--wrap=eventfd,--wrap=eventfd_write,--wrap=read,--wrap=write,--wrap=close \
	-Wl,--wrap=poll,--wrap=ppoll,--wrap=__poll_chk,--wrap=__ppoll_chk \
	-Wl,--wrap=socket,--wrap=connect,--wrap=setsockopt,--wrap=getsockopt,--wrap=send,--wrap=recv \
	-Wl,--wrap=getaddrinfo,--wrap=freeaddrinfo
tests_sim_simmain_SOURCES = \
	tests/sim/evidence/answers.c \
	tests/sim/evidence/cluster.c \
	tests/sim/evidence/history.c \
	tests/sim/evidence/judge.c \
	tests/sim/evidence/main.c \
	tests/sim/evidence/network.c \
	tests/sim/evidence/system.c \
	tests/sim/evidence/watchers.c \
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
	tests/sim/runs/drains.c \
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
