# SPDX-License-Identifier: Apache-2.0
# The long suites. scripts/check runs none of them. Each writes its file in the build folder.
# After the file's name come the variables that make a run partial; the suite's script explains them.
LONG_SUITE = KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) \
	bash $(srcdir)/tests/lib/result.sh
.PHONY: truth truth-plans truth-runs truth-rates truth-kraft sim sim-runs sim-polled kill kill-runs soak fuzz bench

truth: all truth-plans truth-runs truth-rates truth-kraft truth-runs-kraft truth-stop truth-groups truth-records truth-alarms \
		truth-evidence truth-layouts truth-rules truth-takeovers
	$(LONG_SUITE) truth 'TRUTH_VERSIONS TRUTH_SCENARIOS' bash $(srcdir)/tests/e2e/truth-table.sh

truth-plans: all
	$(LONG_SUITE) truth-plans 'TRUTH_VERSIONS TRUTH_PARTS' bash $(srcdir)/tests/plans/run.sh

truth-runs: all
	$(LONG_SUITE) truth-runs TRUTH_VERSIONS bash $(srcdir)/tests/runs/table.sh all

.PHONY: truth-runs-kraft kill-runs-kraft
truth-runs-kraft: all tests/tools/slowdisk.so
	$(LONG_SUITE) truth-runs-kraft '' env TRUTH_VERSIONS=4.4.0 bash $(srcdir)/tests/runs/table.sh all

truth-rates: all
	$(LONG_SUITE) truth-rates TRUTH_VERSIONS bash $(srcdir)/tests/runs/table.sh rates

truth-kraft: all
	$(LONG_SUITE) truth-kraft 'KRAFT_VERSIONS KRAFT_SCENARIOS' bash $(srcdir)/tests/e2e/truth-kraft.sh

.PHONY: truth-stop
truth-stop: all
	$(LONG_SUITE) truth-stop 'STOP_VERSIONS STOP_SCENARIOS SEED' bash $(srcdir)/tests/e2e/truth-stop.sh

.PHONY: truth-groups
truth-groups: all
	$(LONG_SUITE) truth-groups 'GROUPS_VERSIONS GROUPS_SECONDS' bash $(srcdir)/tests/e2e/truth-groups.sh

.PHONY: truth-records
truth-records: all
	$(LONG_SUITE) truth-records 'RECORDS_PROGRAM RECORDS_VERSIONS RECORDS_ONLY SEED' bash $(srcdir)/tests/records/run.sh

.PHONY: truth-alarms
truth-alarms: all
	$(LONG_SUITE) truth-alarms 'ALARMS_PROGRAM ALARMS_SETUPS ALARMS_ONLY SEED' bash $(srcdir)/tests/alarms/run.sh

.PHONY: truth-evidence
truth-evidence: all
	$(LONG_SUITE) truth-evidence 'EVIDENCE_PROGRAM EVIDENCE_ONLY SEED' bash $(srcdir)/tests/evidence/run.sh

.PHONY: truth-rules
truth-rules:
	$(LONG_SUITE) truth-rules 'RULES_ONLY RULES_SEARCH' bash $(srcdir)/tests/sim/evidence/rules.sh

.PHONY: truth-takeovers
truth-takeovers: all
	$(LONG_SUITE) truth-takeovers 'TAKEOVERS_PROGRAM TAKEOVERS_ONLY SEED' bash $(srcdir)/tests/takeovers/run.sh

.PHONY: truth-layouts
truth-layouts: all
	$(LONG_SUITE) truth-layouts 'LAYOUTS_PROGRAM LAYOUTS_SEEDS LAYOUTS_ONLY LAYOUTS_QUICK LAYOUTS_RELEASE' \
		bash $(srcdir)/tests/plans/even/run.sh

sim: tests/sim/simmain tests/sim/runs/simruns
	$(LONG_SUITE) sim 'SIM_PARTS SIM_RUNS SIM_SEED SIM_STEPS' bash $(srcdir)/tests/sim/long

sim-runs:
	$(MAKE) $(AM_MAKEFLAGS) sim SIM_PARTS=runs

sim-polled:
	$(MAKE) $(AM_MAKEFLAGS) sim SIM_PARTS=polled

kill: all kill-runs kill-runs-kraft tests/peer/controller tests/tools/killat tests/tools/slowdisk.so
	$(LONG_SUITE) kill 'KILL_RUNS KILL_REAL KILL_VERSION' bash $(srcdir)/tests/e2e/kill.sh

kill-runs: all tests/tools/killat
	$(LONG_SUITE) kill-runs 'KILL_COUNT KILL_VERSION' bash $(srcdir)/tests/kill/runs.sh

kill-runs-kraft: all tests/tools/killat
	$(LONG_SUITE) kill-runs-kraft KILL_COUNT env KILL_VERSION=4.4.0 bash $(srcdir)/tests/kill/runs.sh

soak: all tests/tools/truthreplay
	$(LONG_SUITE) soak 'SOAK_VERSIONS SOAK_SECONDS' bash $(srcdir)/tests/e2e/soak.sh

fuzz:
	$(LONG_SUITE) fuzz 'FUZZ_TARGETS FUZZ_RUNS' bash $(srcdir)/tests/fuzz/fuzz.sh

bench: all tests/bench/goalbench tests/bench/mdserve tests/bench/zkread tests/bench/zkseed
	$(LONG_SUITE) bench 'BENCH AGAINST AGAINST_PROGRAM ROUNDS SAVES_ROWS' bash $(srcdir)/tests/bench/bench.sh

.PHONY: update-speed
update-speed:
	cd $(srcdir) && python3 -B tests/bench/publish.py $(abs_builddir)/bench.txt doc/speed.md

CLEANFILES += *-partial.txt bench.txt fuzz.txt kill*.txt sim.txt soak.txt truth*.txt
