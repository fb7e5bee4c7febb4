/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Reading a trace (trace_write.c writes it). Each line is parsed twice: once when
 * the file is opened, to say which line is bad and to have the times, and once for
 * each event made. The events themselves are not kept: they are made anew, by
 * today's decoders.
 */
#include "io/files/trace.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/array.h"
#include "base/base64.h"
#include "base/err.h"
#include "base/fd.h"
#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/zookeeper/zkpath.h"
#include "trace_parts.h"
#include "wording.h"

enum { CHUNK_BYTES = 64 * 1024 };

struct trace_line {
	off_t at;
	size_t len;
	dur_ms t;
};

struct trace {
	uint32_t magic;
	int fd;
	const char *text; /* instead of a file */
	bool is_torn;
	char *zookeeper;
	wall_ms started_at;
	struct trace_line *lines;
	size_t n, cap;
};

bool trace_need_word(const json_t *obj, const char *key, const char *const *words, size_t n, size_t *out, struct err *err)
{
	const char *s;

	if (!json_need_str(obj, key, &s, err))
		return false;
	for (*out = 0; *out < n; ++*out)
		if (strcmp(words[*out], s) == 0)
			return true;
	return err_set(err, ERR_FORMAT, "%s: unknown value \"%s\"", key, STR_QUOTE(s, 40));
}

static bool get_stat(const json_t *obj, struct znode_stat *st, struct err *err)
{
	json_t *v = NULL;

	memset(st, 0, sizeof(*st));
	if (!json_opt_obj(obj, "stat", &v, err))
		return false;
	if (v == NULL)
		return true;
	st->n_children = -1;
	if (!json_opt_i64(v, "czxid", INT64_MIN, INT64_MAX, &st->czxid, err) ||
	    !json_opt_i64(v, "mzxid", INT64_MIN, INT64_MAX, &st->mzxid, err) ||
	    !json_opt_i64(v, "ctime", INT64_MIN, INT64_MAX, &st->ctime.ms, err) ||
	    !json_opt_i64(v, "mtime", INT64_MIN, INT64_MAX, &st->mtime.ms, err) ||
	    !json_opt_i32(v, "version", INT32_MIN, &st->version, err) ||
	    !json_opt_i32(v, "cversion", INT32_MIN, &st->cversion, err) ||
	    !json_opt_i32(v, "n_children", 0, &st->n_children, err) ||
	    !json_opt_i64(v, "ephemeral_owner", INT64_MIN, INT64_MAX, &st->ephemeral_owner, err))
		return err_wrap(err, "stat");
	return true;
}

/* The names of a children line; `names` owns what it holds, also after a failure. */
static bool get_children(const json_t *obj, struct strset *names, struct err *err)
{
	json_t *arr = NULL, *arr64 = NULL, *use;

	if (!json_opt_arr(obj, "children", &arr, err) || !json_opt_arr(obj, "children64", &arr64, err))
		return false;
	use = arr != NULL ? arr : arr64;
	if (use == NULL)
		return err_set(err, ERR_FORMAT, "children: missing");
	if (json_array_size(use) > 0)
		names->v = mem_array(json_array_size(use), sizeof(*names->v));
	for (size_t i = 0; i < json_array_size(use); i++) {
		const char *s = json_string_value(json_array_get(use, i));
		SCOPED_STRBUF(sb);

		if (s == NULL)
			return err_set(err, ERR_FORMAT, "children[%zu]: expected a string", i);
		if (use == arr)
			strbuf_put(&sb, s);
		else if (!base64_read(&sb, s) || memchr(sb.s, '\0', sb.len) != NULL) {
			return err_set(err, ERR_FORMAT, "children64[%zu]: is not base64 of a name", i);
		}
		names->v[names->n++] = strbuf_take(&sb);
	}
	return true;
}

/* The epoch of an event, and its times on the trace's clock. */
struct when {
	uint32_t epoch;
	mono_ms seen;
	wall_ms wall;
};

static struct event *read_children(const json_t *obj, const char *path, enum znode_rc rc, const char *why,
	const struct znode_stat *st, const struct when *w, struct err *err)
{
	struct strset names = { NULL, 0 };
	struct event *ev = NULL;

	if (rc != ZNODE_OK || get_children(obj, &names, err)) {
		ev = event_from_children(path, rc, why, (const char *const *)names.v, names.n, st, w->epoch, w->seen, w->wall);
		if (ev != NULL)
			event_keep_raw(ev, path, rc, NULL, 0, (const char *const *)names.v, names.n);
	}
	strset_fini(&names);
	return ev;
}

static struct event *read_data(const json_t *obj, const char *path, enum znode_rc rc, const char *why,
	const struct znode_stat *st, const struct when *w, struct err *err)
{
	struct event *ev = NULL;
	SCOPED_STRBUF(data);
	bool found;

	if (base64_get_field(obj, "data", &data, &found, err)) {
		const char *bytes = found ? data.s : NULL;
		ev = event_from_znode(path, rc, why, bytes, data.len, st, w->epoch, w->seen, w->wall);
		if (ev != NULL)
			event_keep_raw(ev, path, rc, bytes, data.len, NULL, 0);
	}
	return ev;
}

static struct event *read_znode(const json_t *obj, bool is_list, const struct when *w, struct err *err)
{
	struct event *ev = NULL;
	struct znode_stat st;
	SCOPED_STRBUF(path);
	const char *why = NULL;
	bool found = false;
	size_t rc;

	if (base64_get_field(obj, "path", &path, &found, err) && trace_need_word(obj, "rc", trace_rc_words, TRACE_N_WORDS(trace_rc_words), &rc, err) &&
	    json_opt_str(obj, "why", &why, err) && get_stat(obj, &st, err)) {
		if (!found || is_list != zkpath_is_list(zkpath_parse(path.s).kind))
			err_set(err, ERR_FORMAT, "path: does not fit this kind of line");
		else if (is_list)
			ev = read_children(obj, path.s, (enum znode_rc)rc, why, &st, w, err);
		else
			ev = read_data(obj, path.s, (enum znode_rc)rc, why, &st, w, err);
		if (ev == NULL) /* unless there is an earlier error */
			err_set(err, ERR_FORMAT, "path: \"%s\" is not a path that kafops reads", STR_QUOTE(path.s, 80));
	}
	return ev;
}

static bool get_text(const json_t *obj, const char *key, char *out, size_t size, struct err *err)
{
	const char *s = "";

	if (!json_opt_str(obj, key, &s, err))
		return false;
	if (!str_copy(out, size, s))
		return err_set(err, ERR_LIMIT, "%s: longer than %zu bytes", key, size - 1);
	return true;
}

static bool get_session_id(const json_t *obj, int64_t *out, struct err *err)
{
	const char *s = "0x0";
	unsigned long long id;
	char *end;

	if (!json_opt_str(obj, "session_id", &s, err))
		return false;
	errno = 0;
	id = strtoull(s, &end, 16);
	if (*s == '\0' || *end != '\0' || errno != 0)
		return err_set(err, ERR_FORMAT, "session_id: expected 0x and hex digits");
	*out = (int64_t)id;
	return true;
}

static struct event *read_conn(const json_t *obj, const struct when *w, struct err *err)
{
	struct conn_info ci = { .latency = -1 };
	int64_t age = -1;
	size_t state, loss, cause;

	if (!trace_need_word(obj, "state", trace_state_words, TRACE_N_WORDS(trace_state_words), &state, err) ||
	    !trace_need_word(obj, "loss", trace_loss_words, TRACE_N_WORDS(trace_loss_words), &loss, err) ||
	    !json_opt_i32(obj, "tries", 0, &ci.tries, err) ||
	    !json_opt_i64(obj, "last_answer_age", 0, INT64_MAX / 2, &age, err) ||
	    !json_opt_i64(obj, "latency", -1, INT32_MAX, &ci.latency, err) ||
	    !json_opt_i64(obj, "session_timeout", 0, INT32_MAX, &ci.session_timeout, err) ||
	    !get_session_id(obj, &ci.session_id, err) ||
	    !get_text(obj, "server", ci.server, sizeof(ci.server), err) ||
	    !get_text(obj, "chroot", ci.chroot, sizeof(ci.chroot), err) ||
	    !get_text(obj, "error", ci.error, sizeof(ci.error), err))
		return NULL;
	ci.state = (uint8_t)state;
	ci.loss = (uint8_t)loss;
	ci.readonly_server = json_is_true(json_object_get(obj, "readonly_server"));
	if (age >= 0)
		ci.last_answer.ms = age < w->seen.ms ? w->seen.ms - age : 1;
	if (!json_object_get(obj, "cause"))
		wording_explain_conn(&ci);
	else if (trace_need_word(obj, "cause", trace_cause_words, TRACE_N_WORDS(trace_cause_words), &cause, err))
		ci.cause = (uint8_t)cause;
	else
		return NULL;
	return event_conn(w->epoch, w->seen, w->wall, &ci);
}

static struct event *read_progress(const json_t *obj, const struct when *w, struct err *err)
{
	struct event *ev;
	int64_t done, total;

	if (!json_need_i64(obj, "done", 0, UINT32_MAX, &done, err) ||
	    !json_need_i64(obj, "total", 0, UINT32_MAX, &total, err))
		return NULL;
	ev = event_new(EV_PROGRESS, w->epoch, w->seen, w->wall);
	ev->u.progress.done = (uint32_t)done;
	ev->u.progress.total = (uint32_t)total;
	return ev;
}

static struct event *read_root(const json_t *obj, const struct when *w, struct err *err)
{
	struct event *ev;
	SCOPED_STRBUF(missing);
	const char *why = NULL;
	bool found;
	size_t rc;

	if (!trace_need_word(obj, "rc", trace_rc_words, TRACE_N_WORDS(trace_rc_words), &rc, err) ||
	    !json_opt_str(obj, "why", &why, err) || !base64_get_field(obj, "missing", &missing, &found, err)) {
		return NULL;
	}
	ev = event_new(EV_ROOT, w->epoch, w->seen, w->wall);
	ev->know = rc == ZNODE_ABSENT ? KNOW_ABSENT : rc == ZNODE_OK ? KNOW_PRESENT : KNOW_UNREADABLE;
	ev->why = mem_strdup_or_null(why);
	if (found)
		ev->name = strbuf_take(&missing);
	return ev;
}

/* The event of one line. NULL with `err` set when the line is bad, NULL without
 * when its kind is not known. */
static struct event *event_of_line(const struct trace *tr, const json_t *obj, dur_ms t, struct err *err)
{
	struct when w = { .seen = { 1 + t }, .wall = { tr->started_at.ms + t } };
	const char *kind;
	int64_t epoch = 0;

	if (!json_need_str(obj, "ev", &kind, err) || !json_opt_i64(obj, "epoch", 0, UINT32_MAX, &epoch, err))
		return NULL;
	w.epoch = (uint32_t)epoch;
	if (strcmp(kind, "znode") == 0)
		return read_znode(obj, false, &w, err);
	if (strcmp(kind, "children") == 0)
		return read_znode(obj, true, &w, err);
	if (strcmp(kind, "conn") == 0)
		return read_conn(obj, &w, err);
	if (strcmp(kind, "progress") == 0)
		return read_progress(obj, &w, err);
	if (strcmp(kind, "loaded") == 0)
		return event_new(EV_LOADED, w.epoch, w.seen, w.wall);
	if (strcmp(kind, "root") == 0)
		return read_root(obj, &w, err);
	return trace_brokers_read(kind, obj, w.seen, w.wall, err);
}

/* "2026-01-02T03:04:05.678Z", the milliseconds may be missing. */
static bool read_rfc3339(const char *s, wall_ms *out)
{
	size_t n = strlen(s);

	return (n == sizeof("2026-01-02T03:04:05Z") - 1 || n == sizeof("2026-01-02T03:04:05.678Z") - 1) && s[10] == 'T' && s[n - 1] == 'Z' &&
	       units_parse_moment(s, (wall_ms){ 0 }, out) && out->ms >= 0;
}

static bool read_header(struct trace *tr, const json_t *obj, struct err *err)
{
	const char *zookeeper = "", *started_at;
	int64_t version;

	if (json_object_get(obj, "kafops_trace") == NULL)
		return err_set(err, ERR_FORMAT, "this is not a kafops trace");
	if (!json_need_i64(obj, "kafops_trace", 1, INT32_MAX, &version, err) ||
	    !json_opt_str(obj, "zookeeper", &zookeeper, err) ||
	    !json_need_str(obj, "started_at", &started_at, err))
		return false;
	if (!read_rfc3339(started_at, &tr->started_at))
		return err_set(err, ERR_FORMAT, "started_at: expected a time like 2026-01-02T03:04:05.678Z");
	if (version > TRACE_VERSION)
		return err_set(err, ERR_UNSUPPORTED, "the trace has version %lld. This kafops reads up to version %d",
			       (long long)version, TRACE_VERSION);
	tr->zookeeper = mem_strdup(zookeeper);
	return true;
}

/* Checks the line of an event, and adds it to the index unless its kind is unknown. */
static bool index_line(struct trace *tr, const json_t *obj, struct trace_line line, struct err *err)
{
	struct err bad = { 0 };
	struct event *ev;

	if (!json_need_i64(obj, "t", 0, INT64_MAX / 4, &line.t, err))
		return false;
	line.t = dur_longer(line.t, trace_length(tr));
	ev = event_of_line(tr, obj, line.t, &bad);
	if (ev != NULL)
		*array_push(tr->lines, tr->n, tr->cap) = line;
	event_free(&ev);
	return bad.code == ERR_NONE || err_copy(err, &bad);
}

static bool read_line(struct trace *tr, off_t at, const struct strbuf *line, struct err *err)
{
	json_t *obj = json_read_object(line->s, line->len, err);
	bool ok;

	if (obj == NULL)
		return tr->zookeeper == NULL ? err_wrap(err, "this is not a kafops trace") : false;
	ok = tr->zookeeper == NULL ? read_header(tr, obj, err) : index_line(tr, obj, (struct trace_line){ at, line->len, 0 }, err);
	json_decref(obj);
	return ok;
}

/* Whether data[0..n) is a whole JSON value: what a torn line is not. */
static bool is_whole(const char *data, size_t n)
{
	json_t *v = json_read(data, n, NULL);

	json_decref(v);
	return v != NULL;
}

/* A line of the file, as far as it has been read. */
struct trace_scan {
	struct strbuf line;
	off_t at;
	size_t number;
};

static bool scan_chunk(struct trace *tr, struct trace_scan *sc, const char *data, size_t n, struct err *err)
{
	while (n > 0) {
		const char *end = memchr(data, '\n', n);
		size_t part = end != NULL ? (size_t)(end - data) : n;

		if (sc->line.len + part > JSON_INPUT_MAX_BYTES)
			return err_set(err, ERR_LIMIT, "it is longer than 16 MiB, the limit for a line");
		strbuf_putn(&sc->line, data, part);
		if (end == NULL)
			break;
		if (!read_line(tr, sc->at, &sc->line, err))
			return false;
		sc->at += (off_t)sc->line.len + 1;
		sc->number++;
		strbuf_clear(&sc->line);
		data += part + 1;
		n -= part + 1;
	}
	return true;
}

static bool scan(struct trace *tr, struct trace_scan *sc, struct err *err)
{
	char chunk[CHUNK_BYTES];
	ssize_t n;

	if (tr->text != NULL)
		return scan_chunk(tr, sc, tr->text, strlen(tr->text), err);
	while ((n = read(tr->fd, chunk, sizeof(chunk))) != 0) {
		if (n < 0 && errno != EINTR)
			return err_set(err, ERR_IO, "%s", strerror(errno));
		if (n > 0 && !scan_chunk(tr, sc, chunk, (size_t)n, err))
			return false;
	}
	tr->is_torn = sc->line.len > 0 && sc->number > 1 && !is_whole(sc->line.s, sc->line.len);
	return sc->line.len == 0 || tr->is_torn || read_line(tr, sc->at, &sc->line, err);
}

static bool open_file(struct trace *tr, const char *path, struct err *err)
{
	struct stat st;

	tr->fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (tr->fd < 0)
		return err_set(err, ERR_IO, "%s", strerror(errno));
	if (fstat(tr->fd, &st) != 0 || !S_ISREG(st.st_mode))
		return err_set(err, ERR_IO, "not a regular file");
	if (st.st_size > TRACE_FILE_MAX_BYTES)
		return err_set(err, ERR_LIMIT, "it is larger than 4 GiB, the limit for a recording");
	return true;
}

static bool index_lines(struct trace *tr, struct err *err)
{
	struct trace_scan sc = { .number = 1 };
	bool ok;

	strbuf_init(&sc.line);
	ok = scan(tr, &sc, err) || err_wrap(err, "line %zu", sc.number);
	strbuf_fini(&sc.line);
	return ok && (tr->zookeeper != NULL || err_set(err, ERR_FORMAT, "this is not a kafops trace: it is empty"));
}

struct trace *trace_open(const char *path, struct err *err)
{
	struct trace *tr = mem_zalloc(sizeof(*tr));

	tr->magic = TRACE_MAGIC;
	if (!open_file(tr, path, err) || !index_lines(tr, err)) {
		err_wrap(err, "%s", path);
		trace_free(&tr);
	}
	return tr;
}

struct trace *trace_open_text(const char *text, struct err *err)
{
	struct trace *tr = mem_alloc(sizeof(*tr));

	*tr = (struct trace){ .magic = TRACE_MAGIC, .fd = -1, .text = text };
	if (!index_lines(tr, err))
		trace_free(&tr);
	return tr;
}

void trace_free(struct trace **pp)
{
	struct trace *tr = *pp;

	if (tr == NULL)
		return;
	assert(tr->magic == TRACE_MAGIC);
	fd_close(tr->fd);
	mem_free(&tr->lines);
	mem_free(&tr->zookeeper);
	tr->magic = 0;
	mem_free(pp);
}

bool trace_is_torn(const struct trace *tr)
{
	return tr->is_torn;
}

const char *trace_zookeeper(const struct trace *tr)
{
	return tr->zookeeper;
}

enum cluster_mode trace_mode(const struct trace *tr)
{
	return *tr->zookeeper ? MODE_ZOOKEEPER : MODE_BROKERS;
}

wall_ms trace_started_at(const struct trace *tr)
{
	return tr->started_at;
}

size_t trace_count(const struct trace *tr)
{
	return tr->n;
}

dur_ms trace_length(const struct trace *tr)
{
	return tr->n > 0 ? tr->lines[tr->n - 1].t : 0;
}

dur_ms trace_time(const struct trace *tr, size_t i)
{
	assert(i < tr->n);
	return tr->lines[i].t;
}

/* NULL: the file has changed. */
static json_t *read_again(const struct trace *tr, const struct trace_line *ln)
{
	json_t *obj = NULL;
	char *text;

	if (tr->text != NULL)
		return json_read_object(tr->text + ln->at, ln->len, NULL);
	text = mem_alloc(ln->len);
	if (pread(tr->fd, text, ln->len, ln->at) == (ssize_t)ln->len)
		obj = json_read_object(text, ln->len, NULL);
	mem_free(&text);
	return obj;
}

struct event *trace_event(const struct trace *tr, size_t i)
{
	const struct trace_line *ln;
	struct event *ev;
	json_t *obj;

	assert(i < tr->n);
	ln = &tr->lines[i];
	obj = read_again(tr, ln);
	ev = obj != NULL ? event_of_line(tr, obj, ln->t, NULL) : NULL;
	json_decref(obj);
	return ev;
}
