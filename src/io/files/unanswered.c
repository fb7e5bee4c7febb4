/* SPDX-License-Identifier: Apache-2.0 */
#include "io/files/unanswered.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/fd.h"
#include "io/files/statefile.h"

enum { LINE_MAX_BYTES = 64, UNKNOWN_BROKER = INT32_MAX };

static const char header[] = "kafops-unanswered 1\n", footer[] = "end\n";

/* A clock that was set back must not make a request young for ever. */
static dur_ms age(const struct unanswered_entry *entry, wall_ms now)
{
	return llabs(now.ms - entry->sent.ms);
}

static bool parse_entry(char *line, struct unanswered_entry *entry)
{
	static const int64_t most[] = { INT32_MAX, INT64_MAX / 2, INT64_MAX, 1 };
	int64_t fields[4];

	for (size_t i = 0; i < 4; i++) {
		const char *word = strsep(&line, " ");

		if (!word || !str_to_i64(word, 0, most[i], &fields[i]))
			return false;
	}
	*entry = (struct unanswered_entry){ (int32_t)fields[0], { fields[1] }, (uint64_t)fields[2],
		fields[3] };
	return line == NULL;
}

/* Text after the footer is left from a longer note, whose writer was killed. */
bool unanswered_parse(struct unanswered_note *note, char *text)
{
	if (!str_starts(text, header))
		return text[0] == '\0';
	for (text += strlen(header); text && !str_starts(text, footer); note->n++)
		if (note->n == UNANSWERED_MAX ||
			!parse_entry(strsep(&text, "\n"), &note->v[note->n]))
			return false;
	return text != NULL;
}

static bool is_newer(const char *text)
{
	static const char name[] = "kafops-unanswered ";

	return str_starts(text, name) && strtol(text + strlen(name), NULL, 10) > 1;
}

/* The damaged text may have held a request, which was sent no later than the last write. */
static bool replace_damaged(struct unanswered_note *note, struct err *err)
{
	struct stat file;

	if (fstat(note->fd, &file) != 0)
		return statefile_fail(note->path, err);
	note->v[note->n++] = (struct unanswered_entry){ .broker = UNKNOWN_BROKER,
		.sent = { file.st_mtime > 0 ? (int64_t)file.st_mtime * 1000 : 0 } };
	return true;
}

/* Opens, locks and reads the note. ERR_REFUSED: it is locked. Close note->fd in any case. */
static bool load(
	struct unanswered_note *note, const char *cluster_id, bool creates, struct err *err)
{
	const char *id = cluster_id && cluster_id[0] ? cluster_id : "unknown";
	char text[(UNANSWERED_MAX + 1) * LINE_MAX_BYTES];
	ssize_t n;

	note->fd = -1;
	note->n = 0;
	if (!statefile_path(note->path, sizeof(note->path), "unanswered", id, err) ||
		(creates && !statefile_make_parents(note->path, err)))
		return false;
	note->fd =
		open(note->path, O_RDWR | O_CLOEXEC | O_NOFOLLOW | (creates ? O_CREAT : 0), 0600);
	if (note->fd < 0)
		return statefile_fail(note->path, err);
	if (!statefile_lock(note->fd, LOCK_EX, 0))
		return errno == EWOULDBLOCK
			? err_set(err, ERR_REFUSED, "%s is locked by another process", note->path)
			: statefile_fail(note->path, err);
	n = pread(note->fd, text, sizeof(text) - 1, 0);
	if (n < 0)
		return statefile_fail(note->path, err);
	text[n] = '\0';
	if (unanswered_parse(note, text))
		return true;
	note->n = 0;
	if (!is_newer(text))
		return replace_damaged(note, err);
	return err_set(err, ERR_FORMAT,
		"%s is from a newer kafops. Use that version, or remove the file while ZooKeeper "
		"works",
		note->path);
}

static bool store(const struct unanswered_note *note, struct err *err)
{
	SCOPED_STRBUF(text);

	strbuf_put(&text, note->n > 0 ? header : "");
	for (const struct unanswered_entry *entry = note->v; entry < note->v + note->n; entry++)
		strbuf_printf(&text, "%" PRId32 " %" PRId64 " %" PRIu64 " %d\n", entry->broker,
			entry->sent.ms, entry->fingerprint, entry->is_excused);
	strbuf_put(&text, note->n > 0 ? footer : "");
	errno = ENOSPC; /* the cause of a short write */
	return (pwrite(note->fd, text.s, text.len, 0) == (ssize_t)text.len &&
		       ftruncate(note->fd, (off_t)text.len) == 0) ||
		statefile_fail(note->path, err);
}

static size_t count_at(const struct unanswered_note *note, int32_t broker)
{
	size_t n = 0;

	for (size_t i = 0; i < note->n; i++)
		n += note->v[i].broker == broker || note->v[i].broker == UNKNOWN_BROKER;
	return n;
}

static void forget_old_excused(struct unanswered_note *note, wall_ms now)
{
	size_t n = 0;

	for (size_t i = 0; i < note->n; i++)
		if (!note->v[i].is_excused || age(&note->v[i], now) < UNANSWERED_LAST_RETRY_MS)
			note->v[n++] = note->v[i];
	note->n = n;
}

/* The first retry comes at once, because a process may have been killed on a healthy cluster. */
static dur_ms retry_wait(size_t n_open, size_t n_at_broker)
{
	dur_ms wait = 0;

	if (n_at_broker >= UNANSWERED_BUDGET)
		return UNANSWERED_LAST_RETRY_MS;
	for (size_t i = 1; i < n_open; i++)
		wait = dur_doubled(wait, UNANSWERED_RETRY_MS, UNANSWERED_LAST_RETRY_MS);
	return wait;
}

static bool is_awaited(
	const struct unanswered_entry *entry, const struct unanswered_request *request)
{
	if (request->is_unreachable && request->is_unreachable(request->ctx, entry->broker))
		return false;
	return age(entry, request->sent) < UNANSWERED_OVERDUE_MS;
}

static enum unanswered_verdict judge(const struct unanswered_note *note,
	const struct unanswered_request *request, int32_t broker, bool may_retry, struct err *err)
{
	size_t n_open = 0, n_at_broker = count_at(note, broker);
	bool has_changed = true;
	dur_ms newest = -1, oldest = 0;

	for (const struct unanswered_entry *entry = note->v; entry < note->v + note->n; entry++) {
		if (entry->is_excused)
			continue;
		if (is_awaited(entry, request))
			return UNANSWERED_WAIT;
		n_open++;
		oldest = age(entry, request->sent) > oldest ? age(entry, request->sent) : oldest;
		newest = dur_sooner(newest, age(entry, request->sent));
		has_changed &= entry->fingerprint != (request->fingerprint & INT64_MAX);
	}
	bool has_room = n_at_broker < UNANSWERED_LIMIT && note->n < UNANSWERED_MAX;
	bool is_retry_due = has_changed || newest >= retry_wait(n_open, n_at_broker);

	if (has_room && (n_open == 0 || (may_retry && is_retry_due)))
		return UNANSWERED_SEND;
	err_set(err, ERR_TIMEOUT,
		"not queried, because a request that needs ZooKeeper has had no answer for %s, "
		"and more would block the brokers. If ZooKeeper works again, remove %s",
		UNITS_DUR(oldest), note->path);
	return UNANSWERED_OVERDUE;
}

static enum unanswered_verdict claim(struct unanswered_note *note,
	struct unanswered_request *request, const int32_t *brokers, size_t n, bool may_retry,
	struct err *err)
{
	enum unanswered_verdict verdict;
	int32_t best = brokers[0];

	forget_old_excused(note, request->sent);
	for (size_t i = 1; i < n; i++)
		if (count_at(note, brokers[i]) < count_at(note, best))
			best = brokers[i];
	verdict = judge(note, request, best, may_retry, err);
	if (verdict != UNANSWERED_SEND)
		return verdict;
	if (best != request->broker) {
		request->broker = best;
		return UNANSWERED_ELSEWHERE;
	}
	note->v[note->n++] = (struct unanswered_entry){ best, request->sent,
		request->fingerprint & INT64_MAX, false };
	return store(note, err) ? UNANSWERED_SEND : UNANSWERED_FAILED;
}

enum folder_age { FOLDER_LASTS, FOLDER_NEW, FOLDER_UNUSABLE };

/* The file gets the time of our own clock, because a file server's clock can differ. */
static enum folder_age note_first_use(wall_ms started, struct err *err)
{
	const struct timespec times[2] = { { .tv_sec = started.ms / 1000 },
		{ .tv_sec = started.ms / 1000 } };
	char path[PATH_MAX];
	struct stat file;

	if (!statefile_path(path, sizeof(path), "first-use", NULL, err))
		return FOLDER_UNUSABLE;
	if (stat(path, &file) == 0) {
		dur_ms since_first_use = llabs(started.ms - (int64_t)file.st_mtime * 1000);

		return since_first_use >= UNANSWERED_LASTING_MS ? FOLDER_LASTS : FOLDER_NEW;
	}
	if (!statefile_make_parents(path, err))
		return FOLDER_UNUSABLE;
	int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);

	if (fd < 0) {
		statefile_fail(path, err);
		return FOLDER_UNUSABLE;
	}
	futimens(fd, times); /* after a failure, the file system's time counts */
	fd_close(fd);
	return FOLDER_NEW;
}

static enum unanswered_verdict refuse_new_folder(struct err *err)
{
	err_init(err);
	err_set(err, ERR_REFUSED,
		"not queried, because the state folder is new, and the request can block a broker "
		"while ZooKeeper is down. Keep XDG_STATE_HOME or ~/.local/state for %d minutes, or "
		"run kafops configs --topic NAME once",
		UNANSWERED_LASTING_MS / 60000);
	return UNANSWERED_NEW_FOLDER;
}

enum unanswered_verdict unanswered_claim(
	struct unanswered_request *request, const int32_t *brokers, size_t n, struct err *err)
{
	enum unanswered_verdict verdict;
	struct unanswered_note note;
	enum folder_age folder = FOLDER_LASTS;

	if (request->only_looks)
		folder = note_first_use(request->started, err);
	if (folder == FOLDER_UNUSABLE)
		return UNANSWERED_FAILED;
	if (load(&note, request->cluster_id, folder == FOLDER_LASTS, err))
		verdict = claim(&note, request, brokers, n, folder == FOLDER_LASTS, err);
	else if (folder == FOLDER_NEW && err->code == ERR_IO && errno == ENOENT)
		verdict = refuse_new_folder(err);
	else
		verdict = err->code == ERR_REFUSED ? UNANSWERED_LOCKED : UNANSWERED_FAILED;
	fd_close(note.fd);
	return verdict;
}

bool unanswered_clear(const struct unanswered_request *request, bool has_read_zookeeper)
{
	struct unanswered_note note;
	struct err err = { 0 };
	size_t n = 0;

	if (load(&note, request->cluster_id, false, &err)) {
		for (size_t i = 0; i < note.n; i++) {
			struct unanswered_entry entry = note.v[i];

			entry.is_excused |= has_read_zookeeper;
			if (entry.broker != request->broker ||
				(entry.sent.ms != request->sent.ms && !has_read_zookeeper))
				note.v[n++] = entry;
		}
		note.n = n;
		store(&note, &err); /* after a failure, the next claim reports the cause */
	}
	fd_close(note.fd);
	return err.code != ERR_REFUSED;
}

bool unanswered_is_open(const struct unanswered_request *request)
{
	struct unanswered_note note;
	struct err err = { 0 };
	bool is_open = !load(&note, request->cluster_id, false, &err) && err.code == ERR_REFUSED;

	for (size_t i = 0; i < note.n; i++)
		is_open |= !note.v[i].is_excused && note.v[i].sent.ms == request->sent.ms;
	fd_close(note.fd);
	return is_open;
}

bool unanswered_is_overdue(const char *cluster_id, wall_ms now)
{
	struct unanswered_note note;
	struct err err = { 0 };
	/* A locked note can't be read, so assume the worst. */
	bool is_overdue = !load(&note, cluster_id, false, &err) && err.code == ERR_REFUSED;

	for (size_t i = 0; i < note.n; i++)
		is_overdue |=
			!note.v[i].is_excused && age(&note.v[i], now) >= UNANSWERED_OVERDUE_MS;
	fd_close(note.fd);
	return is_overdue;
}
