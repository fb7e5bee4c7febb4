/* SPDX-License-Identifier: Apache-2.0 */
/* Defines the fields of the run file, and writes it with one record per line. */
#include <string.h>

#include "base/array.h"
#include "base/json.h"
#include "base/str.h"
#include "run_format.h"

static const char *const kind_words[] = { "event", "request", "rate", "throttle", "blocked",
	"unblocked" };
static const char *const severity_words[] = { "info", "warning", "error" };

#define MAY(type, member) .offset = offsetof(struct type, member)
#define MUST(type, member) MAY(type, member), .is_required = true
#define SOME_RECORDS(member, count, type, table) \
	FIELD_RECORDS, MAY(run, member), .fields = (table), .size = sizeof(struct type), \
		.count_offset = offsetof(struct run, count)
#define RECORDS(member, count, type, table) \
	SOME_RECORDS(member, count, type, table), .is_required = true

static const struct run_field part_fields[] = {
	{ "topic", FIELD_TEXT, MUST(run_part, target.topic) },
	{ "partition", FIELD_I32, MUST(run_part, target.partition) },
	{ "replicas", FIELD_REPLICAS, MUST(run_part, target) },
	{ "log_dirs", FIELD_DIRS, MAY(run_part, target) },
	{ "from", FIELD_REPLICAS, MUST(run_part, original) },
	{ "from_log_dirs", FIELD_DIRS, MAY(run_part, original) },
	{ "czxid", FIELD_I64, MAY(run_part, identity.czxid) },
	{ "topic_id", FIELD_TOPIC_ID, MAY(run_part, identity.topic_id) },
	{ "bytes", FIELD_I64, MAY(run_part, bytes), .min = -1 },
	{ "copied", FIELD_I64, MAY(run_part, copied) },
	{ "state", FIELD_ENUM, MUST(run_part, state), .max = PART_CANCELLED,
		.words = part_state_names },
	{ "cancelling", FIELD_BOOL, MAY(run_part, is_cancelling) },
	{ "cancel_ordered", FIELD_BOOL, MAY(run_part, is_cancel_ordered) },
	{ "accepted", FIELD_BOOL, MAY(run_part, is_accepted) },
	{ "arrived", FIELD_BOOL, MAY(run_part, has_arrived) },
	{ "moved_leader", FIELD_BOOL, MAY(run_part, has_moved_leader) },
	{ "reuses_old_copy", FIELD_BOOL, MAY(run_part, reuses_old_copy) },
	{ "accepts_loss", FIELD_BOOL, MAY(run_part, accepts_loss) },
	{ "leader_epoch", FIELD_I32, MAY(run_part, epoch), .min = INT32_MIN },
	{ "error", FIELD_TEXT, MAY(run_part, error) },
	{ "journal_id", FIELD_HEX, MAY(run_part, journal_id) },
	{ "sent_at", FIELD_TIME, MAY(run_part, sent_at) },
	{ "dirs_sent_at", FIELD_TIME, MAY(run_part, dirs_sent_at) },
	{ "ended_at", FIELD_TIME, MAY(run_part, ended_at) },
	{ 0 },
};

static const struct run_field rate_fields[] = {
	{ "broker", FIELD_I32, MUST(run_rate, broker) },
	{ "setting", FIELD_ENUM, MUST(run_rate, setting), .min = THROTTLE_FOLLOWER_RATE,
		.max = THROTTLE_DIR_RATE, .words = throttle_setting_names },
	{ "before", FIELD_TEXT, MAY(run_rate, before) },
	{ "borrowed", FIELD_BOOL, MAY(run_rate, is_borrowed) },
	{ "wanted", FIELD_I64, MAY(run_rate, wanted) },
	{ "values", FIELD_VALUES, MUST(run_rate, values) },
	{ "restored", FIELD_BOOL, MAY(run_rate, is_restored) },
	{ "throttle", FIELD_I64, MAY(run_rate, throttle) },
	{ "copied_bytes", FIELD_I64, MAY(run_rate, copied) },
	{ "copy_ms", FIELD_I64, MAY(run_rate, copy_ms) },
	{ "peak", FIELD_I64, MAY(run_rate, peak) },
	{ "excess", FIELD_TEXT, MAY(run_rate, excess) },
	{ 0 },
};

static const struct run_field topic_fields[] = {
	{ "topic", FIELD_TEXT, MUST(run_topic, name) },
	{ "czxid", FIELD_I64, MAY(run_topic, identity.czxid) },
	{ "topic_id", FIELD_TOPIC_ID, MAY(run_topic, identity.topic_id) },
	{ "before", FIELD_TEXT, MAY(run_topic, before) },
	{ 0 },
};

static const struct run_field uncleaned_fields[] = {
	{ "topic", FIELD_TEXT, MUST(run_uncleaned, topic) },
	{ "partition", FIELD_I32, MUST(run_uncleaned, partition) },
	{ "broker", FIELD_I32, MUST(run_uncleaned, broker) },
	{ "czxid", FIELD_I64, MAY(run_uncleaned, identity.czxid) },
	{ 0 },
};

static const struct run_field staying_fields[] = {
	{ "broker", FIELD_I32, MUST(run_staying, broker) },
	{ "replicas", FIELD_I32, MUST(run_staying, n_replicas) },
	{ "czxid", FIELD_I64, MAY(run_staying, identity.czxid) },
	{ 0 },
};

static const struct run_field group_fields[] = {
	{ "group", FIELD_TEXT, MUST(run_group, name) },
	{ "state", FIELD_TEXT, MAY(run_group, state) },
	{ "behind_ms", FIELD_I64, MAY(run_group, behind) },
	{ "falling_behind", FIELD_BOOL, MAY(run_group, is_behind) },
	{ "ignored", FIELD_BOOL, MAY(run_group, is_ignored) },
	{ "failure", FIELD_TEXT, MAY(run_group, failure) },
	{ 0 },
};

static const struct run_field size_fields[] = {
	{ "broker", FIELD_I32, MUST(dir_size, broker), .min = BROKER_NONE },
	{ "log_dir", FIELD_TEXT, MAY(dir_size, path) },
	{ "bytes", FIELD_I64, MUST(dir_size, bytes) },
	{ 0 },
};

static const struct run_field note_fields[] = {
	{ "at", FIELD_TIME, MUST(run_note, at) },
	{ "severity", FIELD_ENUM, MUST(run_note, severity), .max = SEVERITY_ERROR,
		.words = severity_words },
	{ "kind", FIELD_ENUM, MAY(run_note, kind), .max = NOTE_UNBLOCKED, .words = kind_words },
	{ "text", FIELD_TEXT, MUST(run_note, text) },
	{ "user", FIELD_TEXT, MAY(run_note, user) },
	{ 0 },
};

static const char *const limit_words[RUN_LIMITS] = { "none", "fill-limit", "full-disk",
	"throttle-broken", "throttle-refused", "throttle-remains", "topics-unconfirmed" };

const struct run_field run_fields[] = {
	{ "id", FIELD_TEXT, MUST(run, id) },
	{ "ended_at", FIELD_TIME, MUST(run, ended_at) }, /* early: app/runs peeks at it */
	{ "cluster_id", FIELD_TEXT, MAY(run, cluster_id) },
	{ "goal", FIELD_TEXT, MAY(run, goal.text) },
	{ "user", FIELD_TEXT, MAY(run, user) },
	{ "host", FIELD_TEXT, MAY(run, host) },
	{ "started_at", FIELD_TIME, MUST(run, started_at) },
	{ "sent_at", FIELD_TIME, MAY(run, sent_at) },
	{ "unanswered_at", FIELD_TIME, MAY(run, unanswered_at) },
	{ "mode", FIELD_ENUM, MUST(run, mode), .max = RUN_CANCELLING, .words = run_mode_names },
	{ "driver", FIELD_TEXT, MAY(run, process.name) },
	{ "driver_failure", FIELD_TEXT, MAY(run, process.failure) },
	{ "limit", FIELD_ENUM, MAY(run, limit), .max = RUN_LIMITS - 1, .words = limit_words },
	{ "open_order", FIELD_BOOL, MAY(run, has_open_order) },
	{ "only_cancels", FIELD_BOOL, MAY(run, only_cancels) },
	{ "cancelled_elsewhere", FIELD_BOOL, MAY(run, is_cancelled_elsewhere) },
	{ "throttle_broken", FIELD_BOOL, MAY(run, is_throttle_broken) },
	{ "unconfirmed", FIELD_BOOL, MAY(run, is_unconfirmed) },
	{ "goal_result", FIELD_TEXT, MAY(run, goal_result) },
	{ "goal_missed", FIELD_BOOL, MAY(run, is_goal_missed) },
	{ "closed", FIELD_BOOL, MAY(run, is_closed) },
	{ "watched_until", FIELD_TIME, MAY(run, watched_until) },
	{ "unwatched_ms", FIELD_I64, MAY(run, unwatched) },
	{ "polled", FIELD_BOOL, MAY(run, was_polled) },
	{ "lacked_min_isr", FIELD_BOOL, MAY(run, lacked_min_isr) },
	{ "offline_most", FIELD_I64, MAY(run, offline.most) },
	{ "offline_first", FIELD_TEXT, MAY(run, offline.first) },
	{ "offline_first_at", FIELD_TIME, MAY(run, offline.first_at) },
	{ "offline_last_at", FIELD_TIME, MAY(run, offline.last_at) },
	{ "offline_undecided", FIELD_BOOL, MAY(run, offline.is_undecided) },
	{ "under_min_isr_most", FIELD_I64, MAY(run, under_min.most) },
	{ "under_min_isr_first", FIELD_TEXT, MAY(run, under_min.first) },
	{ "under_min_isr_first_at", FIELD_TIME, MAY(run, under_min.first_at) },
	{ "under_min_isr_last_at", FIELD_TIME, MAY(run, under_min.last_at) },
	{ "under_min_isr_undecided", FIELD_BOOL, MAY(run, under_min.is_undecided) },
	{ "staying", SOME_RECORDS(staying, n_staying, run_staying, staying_fields) },
	{ "cleaning_off", SOME_RECORDS(uncleaned, n_uncleaned, run_uncleaned, uncleaned_fields) },
	{ "throttle", FIELD_I64, MAY(run, settings.plan.throttle) },
	{ "log_dir_throttle", FIELD_I64, MAY(run, settings.plan.dir_throttle) },
	{ "timetable", FIELD_TEXT, MAY(run, settings.plan.timetable) },
	{ "zone", FIELD_TEXT, MAY(run, settings.plan.zone) },
	{ "give_way", FIELD_TEXT, MAY(run, settings.plan.give_way) },
	{ "varied_throttle", FIELD_I64, MAY(run, varied_throttle) },
	{ "lag_throttle", FIELD_I64, MAY(run, lag_throttle) },
	{ "no_group_matches", FIELD_BOOL, MAY(run, lacks_groups) },
	{ "groups", SOME_RECORDS(groups, n_groups, run_group, group_fields) },
	{ "within_ms", FIELD_I64, MAY(run, settings.plan.within) },
	{ "fill_percent", FIELD_I32, MAY(run, settings.plan.fill_percent), .max = 100 },
	{ "refuses_outages", FIELD_BOOL, MAY(run, refuses_outages) },
	{ "refuses_losses", FIELD_BOOL, MAY(run, refuses_losses) },
	{ "refuses_leaders", FIELD_BOOL, MAY(run, refuses_leaders) },
	{ "accept", FIELD_TEXT, MAY(run, settings.plan.accept) },
	{ "parallel", FIELD_I32, MAY(run, settings.plan.parallel) },
	{ "no_wait", FIELD_BOOL, MAY(run, settings.no_wait) },
	{ "no_elect", FIELD_BOOL, MAY(run, settings.no_elect) },
	{ "preserve_throttles", FIELD_BOOL, MAY(run, settings.preserves_throttles) },
	{ "log_dir_sizes",
		RECORDS(settings.plan.sizes, settings.plan.n_sizes, dir_size, size_fields) },
	{ "rates", RECORDS(rates, n_rates, run_rate, rate_fields) },
	{ "lists", RECORDS(topics, n_topics, run_topic, topic_fields) },
	{ "notes", RECORDS(notes, n_notes, run_note, note_fields) },
	{ "partitions", RECORDS(parts, n_parts, run_part, part_fields) },
	{ 0 },
};

static_assert(array_length(run_fields) <= 64, "the reader has one bit for each field");

/*
 * The UI thread writes the file before each request, and calls of strbuf and printf would take most
 * of that time. These leave out the final NUL, which run_write adds.
 */
static inline void put_bytes(struct strbuf *out, const char *bytes, size_t n)
{
	if (out->len + n >= out->cap) {
		strbuf_putn(out, bytes, n);
		return;
	}
	memcpy(out->s + out->len, bytes, n);
	out->len += n;
}

static inline void put_char(struct strbuf *out, char c)
{
	put_bytes(out, &c, 1);
}

static inline void put_plain(struct strbuf *out, const char *text, size_t n)
{
	put_char(out, '"');
	put_bytes(out, text, n);
	put_char(out, '"');
}

static void put_text(struct strbuf *out, const char *text)
{
	size_t n = 0;

	while (text[n] > '"' && text[n] <= '~' && text[n] != '\\')
		n++;
	if (text[n])
		json_write_text(out, text);
	else
		put_plain(out, text, n);
}

static void put_number(struct strbuf *out, int64_t value)
{
	char text[UNITS_TEXT_MAX], *end = text + sizeof(text), *at = end;
	uint64_t rest = value < 0 ? -(uint64_t)value : (uint64_t)value;

	do
		*--at = (char)('0' + rest % 10);
	while (rest /= 10);
	if (value < 0)
		*--at = '-';
	put_bytes(out, at, (size_t)(end - at));
}

static void put_hex(struct strbuf *out, uint64_t value)
{
	char text[] = "\"0000000000000000\"";

	for (size_t i = 16; value; value >>= 4)
		text[i--] = "0123456789abcdef"[value & 15];
	put_bytes(out, text, sizeof(text) - 1);
}

static void put_entry(struct strbuf *out, const struct plan_entry *entry, enum field_type type)
{
	put_char(out, '[');
	for (size_t i = 0; i < entry->n_replicas; i++) {
		if (i > 0)
			put_char(out, ',');
		if (type == FIELD_REPLICAS)
			put_number(out, entry->replicas[i]);
		else
			put_text(out, entry->dirs[i] ? entry->dirs[i] : "any");
	}
	put_char(out, ']');
}

static void put_values(struct strbuf *out, const int64_t *values)
{
	put_char(out, '[');
	for (size_t i = 0; i < RUN_RATE_VALUES && values[i]; i++) {
		if (i > 0)
			put_char(out, ',');
		put_number(out, values[i]);
	}
	put_char(out, ']');
}

static bool is_set(const struct run_field *field, const void *at)
{
	if (field->type == FIELD_TEXT)
		return *(const char *const *)at != NULL;
	if (field->type == FIELD_TOPIC_ID)
		return *(const char *)at != '\0';
	if (field->type == FIELD_BOOL)
		return *(const bool *)at;
	if (field->type == FIELD_RECORDS)
		return *(const size_t *)((const char *)at - field->offset + field->count_offset) >
			0;
	if (field->type == FIELD_DIRS)
		return ((const struct plan_entry *)at)->dirs != NULL;
	if (field->type == FIELD_I32 || field->type == FIELD_ENUM)
		return *(const int32_t *)at != 0;
	return *(const int64_t *)at != 0;
}

static void put_fields(struct strbuf *out, const struct run_field *fields, const char *record);

void run_write_record(const struct run_field *list, const char *record, struct strbuf *out)
{
	put_char(out, '{');
	put_fields(out, list->fields, record);
	put_char(out, '}');
}

static void put_records(struct strbuf *out, const struct run_field *field, const char *run)
{
	struct field_records records = field_records_of(run, field);

	put_char(out, '[');
	for (size_t i = 0; i < records.n; i++) {
		strbuf_put(out, i ? ",\n " : "\n ");
		run_write_record(field, records.v + i * field->size, out);
	}
	put_char(out, ']');
}

static void put_value(struct strbuf *out, const struct run_field *field, const char *record)
{
	const void *at = record + field->offset;

	switch (field->type) {
	case FIELD_TEXT:
		put_text(out, *(const char *const *)at);
		break;
	case FIELD_TOPIC_ID:
		put_text(out, at);
		break;
	case FIELD_BOOL:
		strbuf_put(out, "true");
		break;
	case FIELD_I32:
		put_number(out, *(const int32_t *)at);
		break;
	case FIELD_I64:
	case FIELD_TIME:
		put_number(out, *(const int64_t *)at);
		break;
	case FIELD_HEX:
		put_hex(out, *(const uint64_t *)at);
		break;
	case FIELD_ENUM:
		put_text(out, field->words[*(const int *)at]);
		break;
	case FIELD_REPLICAS:
	case FIELD_DIRS:
		put_entry(out, at, field->type);
		break;
	case FIELD_VALUES:
		put_values(out, at);
		break;
	case FIELD_RECORDS:
		put_records(out, field, record);
		break;
	}
}

/* The first field of each table is required. */
static void put_fields(struct strbuf *out, const struct run_field *fields, const char *record)
{
	for (const struct run_field *field = fields; field->name; field++) {
		if (!field->is_required && !is_set(field, record + field->offset))
			continue;
		if (fields == run_fields)
			strbuf_put(out, ",\n");
		else if (field != fields)
			put_char(out, ',');
		put_plain(out, field->name, strlen(field->name));
		put_char(out, ':');
		put_value(out, field, record);
	}
}

void run_write_value(const struct run *run, const struct run_field *field, struct strbuf *out)
{
	const char *record = (const char *)run;

	if (field->is_required || is_set(field, record + field->offset))
		put_value(out, field, record);
	else
		strbuf_put(out, "null");
}

void run_write(const struct run *run, struct strbuf *out)
{
	strbuf_printf(out, "{\"version\":%d", RUN_FILE_VERSION);
	put_fields(out, run_fields, (const char *)run);
	strbuf_put(out, "}\n");
}
