# SPDX-License-Identifier: Apache-2.0
# The tests use these programs too.
test_programs += tests/bench/goalbench tests/bench/zkread tests/bench/zkseed
tests_bench_goalbench_SOURCES = tests/bench/goalbench.c tests/bench/goalbench_oracle.c tests/bench/goalbench_speed.c \
	tests/bench/goalbench_traffic.c
tests_bench_goalbench_LDADD = $(FIXTURES) libview.a $(CORE_LIBS) $(CMOCKA_LIBS)
tests_bench_zkread_CPPFLAGS = $(ZOOKEEPER_TEST_CPPFLAGS)
tests_bench_zkseed_CPPFLAGS = $(ZOOKEEPER_TEST_CPPFLAGS)

# Only `make bench` builds these programs.
EXTRA_PROGRAMS += \
	tests/bench/deletionbench \
	tests/bench/eventbench \
	tests/bench/formbench \
	tests/bench/markbench \
	tests/bench/mdserve \
	tests/bench/ptybench \
	tests/bench/ptybench-wall \
	tests/bench/record.so \
	tests/bench/viewbench \
	tests/bench/wirebench \
	tests/bench/wordbench
tests_bench_eventbench_LDADD = $(FIXTURES) libview.a $(CORE_LIBS) $(CMOCKA_LIBS)
tests_bench_formbench_LDADD = $(FIXTURES) $(APP_LIBS) $(CMOCKA_LIBS)
tests_bench_mdserve_SOURCES = tests/bench/mdserve.c tests/bench/answers.c tests/bench/answers_configs.c
tests_bench_ptybench_CPPFLAGS = $(ZOOKEEPER_TEST_CPPFLAGS) $(VTERM_CFLAGS)
tests_bench_ptybench_LDADD = $(VTERM_LIBS) -lutil $(ZOOKEEPER_LIBS)
tests_bench_ptybench_wall_SOURCES = tests/bench/ptybench.c
tests_bench_ptybench_wall_CPPFLAGS = $(tests_bench_ptybench_CPPFLAGS) -DWALL_SCREEN
tests_bench_ptybench_wall_LDADD = $(tests_bench_ptybench_LDADD)
tests_bench_record_so_SOURCES = tests/bench/record.c
tests_bench_record_so_CFLAGS = $(PRELOAD_CFLAGS) -U_FORTIFY_SOURCE
tests_bench_record_so_LDFLAGS = -shared
tests_bench_record_so_LDADD =
tests_bench_viewbench_LDADD = libview.a $(CORE_LIBS)
tests_bench_wordbench_SOURCES = tests/bench/wordbench.c tests/bench/answers.c
