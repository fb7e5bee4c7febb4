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
