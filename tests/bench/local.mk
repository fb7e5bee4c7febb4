# SPDX-License-Identifier: Apache-2.0
# The tests use these programs too.
test_programs += tests/bench/goalbench tests/bench/zkseed
tests_bench_goalbench_SOURCES = tests/bench/goalbench.c tests/bench/goalbench_oracle.c tests/bench/goalbench_traffic.c
tests_bench_goalbench_LDADD = $(FIXTURES) libview.a $(CORE_LIBS) $(CMOCKA_LIBS)
tests_bench_zkseed_CPPFLAGS = $(ZOOKEEPER_TEST_CPPFLAGS)

# Only `make bench` builds these programs.
EXTRA_PROGRAMS += tests/bench/mdserve tests/bench/zkread
tests_bench_mdserve_SOURCES = tests/bench/mdserve.c tests/bench/answers.c tests/bench/answers_configs.c \
	tests/bench/answers_groups.c
tests_bench_zkread_CPPFLAGS = $(ZOOKEEPER_TEST_CPPFLAGS)

# After the result's name come the variables that make a run partial.
bench: all tests/bench/goalbench tests/bench/mdserve tests/bench/zkread tests/bench/zkseed \
		tests/sim/runs/simruns
	KAFOPS=$(abs_builddir)/kafops top_srcdir=$(abs_top_srcdir) top_builddir=$(abs_builddir) \
		bash $(srcdir)/tests/lib/result.sh bench 'BENCH AGAINST AGAINST_PROGRAM ROUNDS SAVES_ROWS' \
		bash $(srcdir)/tests/bench/bench.sh
update-speed:
	cd $(srcdir) && python3 -B tests/bench/publish.py $(abs_builddir)/bench.txt doc/speed.md
.PHONY: bench update-speed
CLEANFILES += bench.txt bench-partial.txt
