# SPDX-License-Identifier: Apache-2.0
# Each fuzz_NAME.c makes two programs: replay_NAME runs its corpus, and fuzz_NAME needs libFuzzer.
REPLAY_MAIN = tests/fuzz/fuzz.c tests/fuzz/replay.c
EXTRA_PROGRAMS += $(corpus_programs)
corpus-programs: $(corpus_programs)
.PHONY: corpus-programs
corpus_programs = \
	tests/fuzz/replay_events \
	tests/fuzz/replay_files \
	tests/fuzz/replay_polls \
	tests/fuzz/replay_plans \
	tests/fuzz/replay_profiles \
	tests/fuzz/replay_runs \
	tests/fuzz/replay_settings \
	tests/fuzz/replay_token \
	tests/fuzz/replay_typed \
	tests/fuzz/replay_wire \
	tests/fuzz/replay_zkdata \
	tests/fuzz/replay_zookeeper
tests_fuzz_replay_events_SOURCES = tests/fuzz/fuzz_events.c $(REPLAY_MAIN)
tests_fuzz_replay_events_LDADD = $(FIXTURES) libview.a $(CORE_LIBS) $(CMOCKA_LIBS)
tests_fuzz_replay_files_SOURCES = tests/fuzz/fuzz_files.c $(REPLAY_MAIN)
tests_fuzz_replay_files_LDADD = $(FIXTURES) $(APP_LIBS) $(CMOCKA_LIBS)
tests_fuzz_replay_polls_SOURCES = tests/fuzz/fuzz_polls.c $(REPLAY_MAIN)
tests_fuzz_replay_plans_SOURCES = tests/fuzz/fuzz_plans.c $(REPLAY_MAIN)
tests_fuzz_replay_profiles_SOURCES = tests/fuzz/fuzz_profiles.c $(REPLAY_MAIN)
tests_fuzz_replay_runs_SOURCES = tests/fuzz/fuzz_runs.c $(REPLAY_MAIN)
tests_fuzz_replay_settings_SOURCES = tests/fuzz/fuzz_settings.c $(REPLAY_MAIN)
tests_fuzz_replay_token_SOURCES = tests/fuzz/fuzz_token.c $(REPLAY_MAIN)
tests_fuzz_replay_typed_SOURCES = tests/fuzz/fuzz_typed.c $(REPLAY_MAIN)
tests_fuzz_replay_typed_LDADD = $(APP_LIBS)
tests_fuzz_replay_wire_SOURCES = tests/fuzz/fuzz_wire.c $(REPLAY_MAIN)
tests_fuzz_replay_zkdata_SOURCES = tests/fuzz/fuzz_zkdata.c $(REPLAY_MAIN)
tests_fuzz_replay_zookeeper_SOURCES = tests/fuzz/fuzz_zookeeper.c $(REPLAY_MAIN)

if FUZZ
FUZZER_MAIN = tests/fuzz/fuzz.c tests/fuzz/libfuzzer.c
test_programs += \
	tests/fuzz/fuzz_events \
	tests/fuzz/fuzz_files \
	tests/fuzz/fuzz_polls \
	tests/fuzz/fuzz_plans \
	tests/fuzz/fuzz_profiles \
	tests/fuzz/fuzz_runs \
	tests/fuzz/fuzz_settings \
	tests/fuzz/fuzz_token \
	tests/fuzz/fuzz_typed \
	tests/fuzz/fuzz_wire \
	tests/fuzz/fuzz_zkdata \
	tests/fuzz/fuzz_zookeeper
tests_fuzz_fuzz_events_SOURCES = tests/fuzz/fuzz_events.c $(FUZZER_MAIN)
tests_fuzz_fuzz_events_LDADD = $(tests_fuzz_replay_events_LDADD)
tests_fuzz_fuzz_events_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_files_SOURCES = tests/fuzz/fuzz_files.c $(FUZZER_MAIN)
tests_fuzz_fuzz_files_LDADD = $(tests_fuzz_replay_files_LDADD)
tests_fuzz_fuzz_files_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_polls_SOURCES = tests/fuzz/fuzz_polls.c $(FUZZER_MAIN)
tests_fuzz_fuzz_polls_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_plans_SOURCES = tests/fuzz/fuzz_plans.c $(FUZZER_MAIN)
tests_fuzz_fuzz_plans_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_profiles_SOURCES = tests/fuzz/fuzz_profiles.c $(FUZZER_MAIN)
tests_fuzz_fuzz_profiles_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_runs_SOURCES = tests/fuzz/fuzz_runs.c $(FUZZER_MAIN)
tests_fuzz_fuzz_runs_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_settings_SOURCES = tests/fuzz/fuzz_settings.c $(FUZZER_MAIN)
tests_fuzz_fuzz_settings_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_token_SOURCES = tests/fuzz/fuzz_token.c $(FUZZER_MAIN)
tests_fuzz_fuzz_token_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_typed_SOURCES = tests/fuzz/fuzz_typed.c $(FUZZER_MAIN)
tests_fuzz_fuzz_typed_LDADD = $(tests_fuzz_replay_typed_LDADD)
tests_fuzz_fuzz_typed_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_wire_SOURCES = tests/fuzz/fuzz_wire.c $(FUZZER_MAIN)
tests_fuzz_fuzz_wire_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_zkdata_SOURCES = tests/fuzz/fuzz_zkdata.c $(FUZZER_MAIN)
tests_fuzz_fuzz_zkdata_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
tests_fuzz_fuzz_zookeeper_SOURCES = tests/fuzz/fuzz_zookeeper.c $(FUZZER_MAIN)
tests_fuzz_fuzz_zookeeper_LDFLAGS = $(AM_LDFLAGS) $(FUZZ_CFLAGS)
endif
