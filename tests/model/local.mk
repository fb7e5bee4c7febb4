# SPDX-License-Identifier: Apache-2.0
# The interpreter of the model scripts (README).
test_programs += tests/model/modelscript
tests_model_modelscript_LDADD = $(CORE_LIBS)
tests_model_modelscript_SOURCES = \
	tests/lib/said.c \
	tests/model/deleted.c \
	tests/model/modelscript.c \
	tests/model/told.c \
	tests/model/watched.c
