# SPDX-License-Identifier: Apache-2.0
# The long suites. scripts/check runs none of them.

# What is told of deletions against the controllers' logs, five to ten minutes a version: the table goes to tests/results/truth.txt by hand.
truth: all
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) bash $(srcdir)/tests/e2e/truth-table.sh
.PHONY: truth

# Tests plans against real Kafka. Copy the output to tests/results/plans.txt.
truth-plans: all
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) bash $(srcdir)/tests/plans/run.sh
truth: truth-plans
.PHONY: truth-plans

# Tests runs and moves against real Kafka. Copy the output to tests/results/truth-runs.txt.
truth-runs: all
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) bash $(srcdir)/tests/runs/table.sh
truth: truth-runs
.PHONY: truth-runs

# As many runs as asked for: make sim SIM_RUNS=20000 SIM_SEED=1 SIM_STEPS=200
SIM_RUNS = 20000
SIM_SEED = 1
SIM_STEPS = 200
sim: tests/sim/simmain
	tests/sim/simmain runs $(SIM_RUNS) $(SIM_SEED) $(SIM_STEPS)
.PHONY: sim

sim: sim-runs
sim-runs: tests/sim/runs/simruns
	tests/sim/runs/simruns scenarios 6
	tests/sim/runs/simruns seeds $(SIM_RUNS) $(SIM_SEED)
.PHONY: sim-runs

# A deletion is killed 200 times, about ten minutes: the table goes to tests/results/kill.txt by hand. KILL_RUNS, KILL_REAL, KILL_VERSION, KILL_SEED.
kill: all tests/peer/controller tests/tools/killat tests/tools/slowdisk.so
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) \
		bash -o pipefail -c 'bash $(srcdir)/tests/e2e/kill.sh | tee kill.txt'
	@! grep -E '^(not ok|Bail out|1\.\.0)' kill.txt
.PHONY: kill

# Kills runs on real brokers. Copy kill-runs.txt to tests/results.
kill: kill-runs
kill-runs: all tests/tools/killat
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) \
		bash -o pipefail -c 'bash $(srcdir)/tests/kill/runs.sh | tee kill-runs.txt'
	@! grep -E '^(not ok|Bail out|1\.\.0)' kill-runs.txt
.PHONY: kill-runs
CLEANFILES += kill-runs.txt

# Half an hour: the summary goes to tests/results/soak.txt by hand.
soak: all tests/tools/truthreplay
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) bash $(srcdir)/tests/e2e/soak.sh
.PHONY: soak

fuzz:
	$(top_srcdir)/tests/fuzz/fuzz.sh
.PHONY: fuzz

# The figures: prints them and keeps them.
bench: tests/bench/goalbench tests/bench/formbench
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
