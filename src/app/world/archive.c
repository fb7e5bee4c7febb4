/* SPDX-License-Identifier: Apache-2.0 */
/* A new writer replaces the file with its own timeline, so no event can be in it twice. */
#include "archive.h"

#include "base/log.h"
#include "core/timeline/causes.h"
#include "core/timeline/repeats.h"
#include "io/files/events_file.h"

enum {
	WRITE_EVERY_MS = 200,
	LOCK_EVERY_MS = 900,
	RETRY_MS = 10000,
	STATE_EVERY_MS = 5000,
	STATE_BYTES_PER_MS = 100, /* a large state is saved less often */
	PARTITIONS_PER_PAUSE_MS = 100,
	SLACK_BYTES = 1 << 20
};

static void warn(struct archive *ar, const char *what, const char *why)
{
	char text[sizeof(ar->warning)];

	str_printf(text, sizeof(text), "%s: %s.", what, why);
	if (str_same(ar->tl->warning, text))
		return;
	log_put(LOG_WARN, "events", "%s", text);
	str_printf(ar->warning, sizeof(ar->warning), "%s", text);
	ar->tl->warning = ar->warning;
	ar->tl->version++;
}

void archive_open(struct archive *ar, const char *cluster_id)
{
	struct err err = { 0 };

	ar->file = events_file_open(cluster_id, &err);
	if (!ar->file)
		warn(ar, "Events are not saved", err.text);
}

/* ---- reading ---- */

/* kafops must not replace a file that it can't read, unless the file is damaged. */
static void give_up(struct archive *ar, struct err *err)
{
	if (err->code == ERR_UNSUPPORTED)
		err_wrap(err, "can't read %s", events_file_path(ar->file));
	warn(ar, "Events are neither loaded nor saved", err->text);
	events_file_close(&ar->file);
}

void archive_follow(struct archive *ar)
{
	struct timeline_reader *rd = &ar->reader;
	size_t n_damaged = rd->n_damaged;
	uint64_t version = ar->tl->version;
	struct err err = { 0 };
	SCOPED_STRBUF(text);
	bool is_new;

	if (!ar->file)
		return;
	if (events_file_follow(ar->file, rd->offset, &text, &is_new, &err)) {
		if (is_new) {
			timeline_close_saved(ar->tl);
			rd->file++;
			rd->offset = 0;
			rd->from = wall_latest(
				rd->from, (wall_ms){ rd->until.ms - 2 * CAUSE_LONGEST_MS });
		}
		timeline_read(ar->tl, rd, text.s, text.len, &err);
		if (text.len > 0)
			repeats_remove(ar->tl, rd->from, version);
	}
	if (err.code == ERR_FORMAT || rd->n_damaged > n_damaged)
		warn(ar, "Some events are lost, because the history file was damaged",
			events_file_path(ar->file));
	else if (err.code != ERR_NONE && err.code != ERR_NOT_FOUND)
		give_up(ar, &err);
}

void archive_unfollow(struct archive *ar)
{
	timeline_close_saved(ar->tl);
	if (ar->file)
		events_file_unfollow(ar->file);
}

bool archive_has_writer(const struct archive *ar)
{
	return ar->file && events_file_has_writer(ar->file);
}

void archive_read_state(const struct archive *ar, struct saved_state *state)
{
	struct err err = { 0 };
	SCOPED_STRBUF(text);

	if (ar->file && events_file_read_state(ar->file, &text, &err) &&
		!saved_state_read(state, &text, &err))
		log_put(LOG_WARN, "events", "can't use the saved state: %s", err.text);
}

/* ---- writing ---- */

const char *archive_login(const struct archive *ar)
{
	return behaviour_of(ar->cl)->hides_topics ? ar->command_config : NULL;
}

void archive_write_state(const struct archive *ar, wall_ms now, struct strbuf *out)
{
	saved_state_write(ar->cl, archive_login(ar), now, out);
}

static void fail(struct archive *ar, const struct err *err, mono_ms mono)
{
	events_file_unlock(ar->file);
	ar->written = 0;
	if (err->code == ERR_REFUSED || err->code == ERR_NOT_FOUND)
		return; /* another process writes now, or the files were removed */
	ar->next_lock = (mono_ms){ mono.ms + RETRY_MS };
	ar->has_write_warning = true;
	warn(ar, "Events are not saved", err->text);
}

/* A newer kafops may have written the file since this process read it. */
static void check_head(struct archive *ar)
{
	struct timeline_reader nothing = { .file = 1 };
	struct err err = { 0 };
	SCOPED_STRBUF(head);

	if (events_file_read_head(ar->file, &head, &err))
		timeline_read(ar->tl, &nothing, head.s, head.len, &err);
	if (err.code == ERR_FORMAT)
		events_file_set_aside(ar->file);
	else if (err.code != ERR_NONE && err.code != ERR_NOT_FOUND)
		give_up(ar, &err);
}

/*
 * In a large cluster, the events of a gap, the whole history and the state each take a noticeable
 * time. Pauses between them let the console answer keys.
 */
static void schedule_first_writes(struct archive *ar, mono_ms mono)
{
	dur_ms pause = (dur_ms)ar->cl->n_partitions / PARTITIONS_PER_PAUSE_MS;

	ar->first_write = (mono_ms){ mono.ms + pause };
	ar->next_state = (mono_ms){ mono.ms + 2 * pause };
}

static bool take_over(struct archive *ar, mono_ms mono)
{
	struct err err = { 0 };

	if (mono.ms < ar->next_lock.ms)
		return false;
	ar->next_lock = (mono_ms){ mono.ms + LOCK_EVERY_MS };
	if (!events_file_lock(ar->file, &err)) {
		fail(ar, &err, mono);
		return false;
	}
	ar->written = ar->saved = 0;
	schedule_first_writes(ar, mono);
	check_head(ar);
	return ar->file != NULL;
}

static uint64_t state_version(const struct archive *ar)
{
	return ar->tl->version + ar->cl->structure_gen;
}

static void start_write(struct archive *ar, wall_ms until, bool saves_state, mono_ms mono)
{
	bool has_stepped_back = until.ms < ar->until.ms - TIMELINE_SKEW_MS;
	struct events_write write = { .is_whole = ar->written == 0 || has_stepped_back ||
			ar->size > ar->whole_size * 3 / 2 + SLACK_BYTES };

	strbuf_init(&write.history);
	strbuf_init(&write.state);
	timeline_write(ar->tl, write.is_whole ? 0 : ar->written, until, &write.history);
	ar->size = (write.is_whole ? 0 : ar->size) + write.history.len;
	ar->whole_size = write.is_whole ? ar->size : ar->whole_size;
	ar->written = ar->tl->version;
	ar->until = until;
	ar->last_write = mono;
	if (saves_state) {
		archive_write_state(ar, until, &write.state);
		ar->saved = state_version(ar);
		ar->next_state.ms =
			mono.ms + STATE_EVERY_MS + (dur_ms)write.state.len / STATE_BYTES_PER_MS;
	}
	events_file_write(ar->file, &write);
}

/* False: the last write has failed. */
static bool finish_write(struct archive *ar, mono_ms mono)
{
	struct err err = { 0 };

	if (!events_file_finish(ar->file, &err)) {
		fail(ar, &err, mono);
		return false;
	}
	if (ar->has_write_warning && ar->written) {
		ar->has_write_warning = false;
		ar->tl->warning = NULL;
		ar->tl->version++;
	}
	return true;
}

void archive_save(struct archive *ar, wall_ms now, mono_ms mono)
{
	if (!ar->file || events_file_is_busy(ar->file) ||
		!(events_file_is_locked(ar->file) ? finish_write(ar, mono) : take_over(ar, mono)))
		return;
	if (mono.ms < ar->first_write.ms)
		return;
	bool saves_state = ar->saved != state_version(ar) && mono.ms >= ar->next_state.ms;
	bool has_news = saves_state || ar->written != ar->tl->version;

	if (mono_since(mono, ar->last_write) >= (has_news ? WRITE_EVERY_MS : ARCHIVE_HEARTBEAT_MS))
		start_write(ar, now, saves_state, mono);
}

dur_ms archive_wait(const struct archive *ar, mono_ms mono)
{
	dur_ms left = WRITE_EVERY_MS - mono_since(mono, ar->last_write);

	if (!ar->file || !events_file_is_locked(ar->file) || ar->written == ar->tl->version)
		return -1;
	return left > 0 ? left : WRITE_EVERY_MS;
}

void archive_leave(struct archive *ar, wall_ms until, bool saves_state)
{
	if (!ar->file || !events_file_is_locked(ar->file) || !finish_write(ar, ar->last_write))
		return;
	start_write(ar, until, saves_state, ar->last_write);
	finish_write(ar, ar->last_write);
	events_file_unlock(ar->file);
}
