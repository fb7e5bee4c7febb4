# SPDX-License-Identifier: Apache-2.0
# Fixtures and fakes. A program links only those that it calls.
FIXTURES = tests/lib/libfixtures.a
EXTRA_LIBRARIES = tests/lib/libfixtures.a
tests_lib_libfixtures_a_SOURCES = \
	tests/lib/answer.c \
	tests/lib/fakezk.c \
	tests/lib/fixture.c \
	tests/lib/fixture_deletion.c \
	tests/lib/fixture_logdirs.c \
	tests/lib/fixture_plan.c \
	tests/lib/fixture_traffic.c \
	tests/lib/said.c \
	tests/lib/scene.c \
	tests/lib/wire_dump.c
