# SPDX-License-Identifier: Apache-2.0
# One file per line, sorted.
libbase_a_SOURCES = \
	include/base/array.h \
	include/base/ascii.h \
	include/base/banned.h \
	include/base/base64.h \
	include/base/err.h \
	include/base/fd.h \
	include/base/hash.h \
	include/base/json.h \
	include/base/json_walk.h \
	include/base/log.h \
	include/base/map.h \
	include/base/mem.h \
	include/base/minmax.h \
	include/base/oddchar.h \
	include/base/proctitle.h \
	include/base/secret.h \
	include/base/shorten.h \
	include/base/str.h \
	include/base/strset.h \
	include/base/thread.h \
	include/base/tsv.h \
	include/base/typed.h \
	include/base/units.h \
	include/base/utf8.h \
	src/base/array.c \
	src/base/base64.c \
	src/base/err.c \
	src/base/fd.c \
	src/base/json.c \
	src/base/json_walk.c \
	src/base/log.c \
	src/base/map.c \
	src/base/mem.c \
	src/base/oddchar.c \
	src/base/proctitle.c \
	src/base/secret.c \
	src/base/shorten.c \
	src/base/str.c \
	src/base/strset.c \
	src/base/thread.c \
	src/base/tsv.c \
	src/base/typed.c \
	src/base/units.c \
	src/base/utf8.c
