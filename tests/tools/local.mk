# SPDX-License-Identifier: Apache-2.0
# Small programs that the test scripts call.
test_programs += \
	tests/tools/change \
	tests/tools/fakeserver \
	tests/tools/killat \
	tests/tools/kprobe \
	tests/tools/kwatch \
	tests/tools/replay \
	tests/tools/storeprint \
	tests/tools/zkstat
tests_tools_replay_LDADD = $(kafops_LDADD)
tests_tools_zkstat_CPPFLAGS = $(ZOOKEEPER_TEST_CPPFLAGS)

# Libraries for LD_PRELOAD, so without the sanitizers.
test_programs += tests/tools/jitter.so tests/tools/slowdisk.so
PRELOAD_CFLAGS = -std=gnu23 $(WARN_CFLAGS) -fPIC
tests_tools_jitter_so_SOURCES = tests/tools/jitter.c
tests_tools_jitter_so_CFLAGS = $(PRELOAD_CFLAGS) -U_FORTIFY_SOURCE
tests_tools_jitter_so_LDFLAGS = -shared
tests_tools_jitter_so_LDADD = -ldl
tests_tools_slowdisk_so_SOURCES = tests/tools/slowdisk.c
tests_tools_slowdisk_so_CFLAGS = $(PRELOAD_CFLAGS)
tests_tools_slowdisk_so_LDFLAGS = -shared
tests_tools_slowdisk_so_LDADD = -ldl
