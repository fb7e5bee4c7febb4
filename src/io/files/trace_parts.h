/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of io/files/trace share. Nobody else includes this. */
#ifndef IO_FILES_TRACE_PARTS_H
#define IO_FILES_TRACE_PARTS_H

#include <stddef.h>

#include "base/json.h"
#include "base/units.h"
#include "io/polls/read.h"

enum { TRACE_MAGIC = 0x74726331, TRACE_VERSION = 4 };

/* A day of a busy cluster has a tenth of this. */
#define TRACE_FILE_MAX_BYTES ((int64_t)4 * 1024 * 1024 * 1024)

static const char *const trace_rc_words[] = {
	[ZNODE_OK] = "ok", [ZNODE_ABSENT] = "absent", [ZNODE_NO_PERMISSION] = "no permission", [ZNODE_FAILED] = "failed"
};
static const char *const trace_state_words[] = {
	[CONN_STARTING] = "starting", [CONN_CONNECTING] = "connecting", [CONN_UP] = "up", [CONN_CLOSED] = "closed"
};
static const char *const trace_loss_words[] = {
	[CONN_LOSS_NONE] = "none", [CONN_LOSS_DROPPED] = "dropped", [CONN_LOSS_EXPIRED] = "expired", [CONN_LOSS_AUTH] = "auth"
};
static const char *const trace_cause_words[] = {
	[CONN_CAUSE_OTHER] = "other", [CONN_CAUSE_NAME] = "name", [CONN_CAUSE_REFUSED] = "refused",
	[CONN_CAUSE_UNREACHABLE] = "unreachable", [CONN_CAUSE_OTHER_SERVICE] = "other service", [CONN_CAUSE_CLOSED] = "closed"
};
static const char *const trace_link_words[] = {
	[LINK_NONE] = "none", [LINK_CONNECTING] = "connecting", [LINK_UP] = "up", [LINK_FAILED] = "failed"
};

#define TRACE_TOO_LARGE "the answer was too large for a trace"
#define TRACE_N_WORDS(words) (sizeof(words) / sizeof((words)[0]))

/* ---- trace ---- */
/* The index of the word under `key` among `words`. */
bool trace_need_word(const json_t *obj, const char *key, const char *const *words, size_t n, size_t *out, struct err *err)
	__attribute__((warn_unused_result));

/* ---- trace_brokers ---- */
/* Puts all but "t". */
void trace_brokers_put(json_t *obj, const struct event *ev);
/* NULL with `err` for a bad line, NULL without for a kind (or an API) that is not known. */
struct event *trace_brokers_read(const char *kind, const json_t *obj, mono_ms seen, wall_ms wall, struct err *err);

/* ---- trace_reads: the same for the events of reads. `answer` has the broker and the times ---- */
void trace_reads_put(json_t *obj, const struct event *ev);
struct event *trace_reads_read(const char *kind, const json_t *obj, struct read_answer answer, struct err *err);
/* The fields "rc", "why" and "doubt". trace_take_result returns `ev`, or frees it after an error. */
void trace_put_result(json_t *obj, const struct event *ev);
struct event *trace_take_result(const json_t *obj, struct event *ev, struct err *err);

#endif
