/* SPDX-License-Identifier: Apache-2.0 */
/* The text of a memory file, both ways. What is read is checked as anything from outside: it may be damaged, or edited. */
#include "memory_parts.h"
#include "wording.h"

#include <string.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/json.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/record.h"
#include "core/cluster/event.h"
#include "core/cluster/history.h"
#include "core/strays/strays.h"

/* Version 2 adds `request`, version 3 `stray`, `deleted` and `dismissed`, and version 4 `reassigned`. A file gets the lowest version that fits. */
enum { MEMORY_VERSION = 4, WORDS = 5 };

static const char *const trigger_words[WORDS] = {
	[HISTORY_MARKED] = "marked", [HISTORY_BROKER_STARTED] = "broker started", [HISTORY_CONTROLLER] = "controller elected",
	[HISTORY_REASSIGNED] = "reassigned", [HISTORY_FOUND] = "found",
};

void history_list_fini(struct history_list *l)
{
	for (size_t i = 0; i < l->n; i++)
		history_free(&l->v[i]);
	mem_free(&l->v);
	l->n = 0;
}

/* ---- writing ------------------------------------------------------------------------------ */

/* Nothing for `none`. */
static void put_number(json_t *obj, const char *key, int64_t v, int64_t none)
{
	if (v != none)
		json_put(obj, key, json_integer(v));
}

static void put_true(json_t *obj, const char *key, bool v)
{
	if (v)
		json_put(obj, key, json_true());
}

static json_t *replica_object(const struct history_replica *wr)
{
	json_t *obj = json_object();

	json_put(obj, "partition", json_integer(wr->partition));
	json_put(obj, "broker", json_integer(wr->broker));
	if (wr->dir != NULL)
		base64_put_field(obj, "dir", wr->dir, strlen(wr->dir));
	put_number(obj, "size", wr->size_bytes, -1);
	put_number(obj, "listed", wr->listed.ms, 0);
	put_number(obj, "gone", wr->gone.ms, 0);
	put_number(obj, "gone_epoch", wr->gone_epoch, -1);
	put_number(obj, "failed", wr->dir_failed.ms, 0);
	put_number(obj, "failed_epoch", wr->dir_failed_epoch, -1);
	put_number(obj, "registration", wr->broker_czxid, 0);
	put_true(obj, "refilled", wr->refilled);
	if (wr->stray)
		json_put(obj, "stray", json_text(stray_cause_name(wr->stray)));
	return obj;
}

static json_t *attempt_object(const struct history_attempt *at)
{
	json_t *obj = json_object();

	json_put(obj, "trigger", json_text(trigger_words[at->trigger]));
	put_number(obj, "broker", at->id, BROKER_NONE);
	put_number(obj, "epoch", at->epoch, -1);
	json_put(obj, "at", json_integer(at->at.ms));
	put_true(obj, "effect", at->effect_seen);
	put_number(obj, "done", at->done, 0);
	put_number(obj, "left", at->left, 0);
	put_number(obj, "rested", at->rested.ms, 0);
	if (at->why[0] != '\0')
		base64_put_field(obj, "why", at->why, strlen(at->why));
	return obj;
}

static void put_controller(json_t *obj, const struct deletion_history *wi)
{
	json_t *word;

	if (wi->ctrl_lists != KNOW_PRESENT && wi->ctrl_lists != KNOW_ABSENT)
		return;
	word = json_object();
	json_put(word, "lists", json_boolean(wi->ctrl_lists == KNOW_PRESENT));
	put_number(word, "since", wi->ctrl_since.ms, 0);
	json_put(word, "polls", json_integer(wi->ctrl_polls));
	put_number(word, "epoch", wi->ctrl_epoch, -1);
	json_put(obj, "controller", word);
}

static void put_request(json_t *obj, const struct history_request *rq)
{
	char id[RECORD_ID_MAX];
	json_t *request;

	if (rq->id == 0)
		return;
	request = json_object();
	json_put(request, "journal_id", json_text(record_id_text(id, rq->id)));
	if (rq->topic.topic_id[0] != '\0')
		json_put(request, "topic_id", json_text(rq->topic.topic_id));
	put_number(request, "answered", rq->answered.ms, 0);
	put_number(request, "dismissed", rq->dismissed.ms, 0);
	put_true(request, "accepted", rq->is_accepted);
	put_true(request, "unlisted", rq->was_unlisted);
	json_put(obj, "request", request);
}

static json_t *history_object(const struct deletion_history *wi)
{
	json_t *obj = json_object(), *replicas = json_array(), *attempts = json_array();

	base64_put_field(obj, "topic", wi->topic, strlen(wi->topic));
	put_number(obj, "czxid", wi->czxid, 0);
	put_number(obj, "marker_czxid", wi->marker_czxid, 0);
	put_number(obj, "marked", wi->marked.ms, 0);
	put_number(obj, "first_seen", wi->first_seen.ms, 0);
	put_true(obj, "came", wi->came);
	put_number(obj, "children", wi->n_children, -1);
	put_number(obj, "epoch_first", wi->epoch_first, -1);
	put_request(obj, &wi->request);
	put_controller(obj, wi);
	put_number(obj, "pass_seen", wi->pass_seen.ms, 0);
	put_true(obj, "was_alive", wi->was_alive);
	put_true(obj, "marker_gone", wi->end == HISTORY_MARKER_GONE);
	put_true(obj, "deleted", wi->end == HISTORY_GONE || wi->end == HISTORY_RECREATED);
	put_true(obj, "reassigned", wi->end == HISTORY_REASSIGNED_AWAY);
	put_number(obj, "end_controller", wi->end_controller, BROKER_NONE);
	put_number(obj, "end_enabled", wi->end_enabled, -1);
	put_true(obj, "end_is_open", wi->end_is_open);
	put_number(obj, "ended", wi->ended.ms, 0);
	put_number(obj, "changed", wi->changed.ms, 0);
	put_number(obj, "dropped", wi->n_dropped, 0);
	for (size_t i = 0; i < wi->n_replicas; i++)
		json_push(replicas, replica_object(&wi->replicas[i]));
	json_put(obj, "replicas", replicas);
	for (size_t i = 0; i < wi->n_attempts; i++)
		json_push(attempts, attempt_object(&wi->attempts[i]));
	json_put(obj, "attempts", attempts);
	return obj;
}

static int newest_first(const void *a, const void *b)
{
	const struct deletion_history *wa = *(const struct deletion_history *const *)a, *wb = *(const struct deletion_history *const *)b;

	return wa->changed.ms > wb->changed.ms ? -1 : wa->changed.ms < wb->changed.ms;
}

static int version_of(const struct deletion_history *wi)
{
	if (wi->end == HISTORY_REASSIGNED_AWAY)
		return 4;
	for (size_t i = 0; i < wi->n_replicas; i++)
		if (wi->replicas[i].stray)
			return 3;
	return wi->request.id != 0 ? 2 : 1;
}

void memory_text(struct strbuf *out, const char *cluster_id, const struct history_list *l, size_t max_bytes)
{
	const struct deletion_history **order = mem_array(l->n + 1, sizeof(*order));
	const char *before = "\n";
	int version = 1;

	for (size_t i = 0; i < l->n; i++) {
		order[i] = l->v[i];
		version = version_of(l->v[i]) > version ? version_of(l->v[i]) : version;
	}
	qsort(order, l->n, sizeof(*order), newest_first);
	strbuf_printf(out, "{\"kafops_memory\":%d,\"cluster\":", version);
	json_write_text(out, cluster_id);
	strbuf_put(out, ",\"deletions\":[");
	for (size_t i = 0; i < l->n; i++) {
		json_t *obj = history_object(order[i]);
		SCOPED_STRBUF(line);

		json_write(&line, obj);
		if (out->len + line.len + 8 <= max_bytes) {
			strbuf_put(out, before);
			strbuf_putn(out, line.s, line.len);
			before = ",\n";
		}
		json_decref(obj);
	}
	strbuf_put(out, "\n]}\n");
	mem_free(&order);
}

/* ---- reading ------------------------------------------------------------------------------ */

/* NULL without an error where it isn't there. */
static bool get_name(const json_t *obj, const char *key, size_t max, char **out, struct err *err)
{
	SCOPED_STRBUF(sb);
	bool found, ok;

	ok = base64_get_field(obj, key, &sb, &found, err);
	if (ok && strlen(sb.s) != sb.len)
		ok = err_set(err, ERR_FORMAT, "%s64: is not base64 of a name", key);
	if (ok && found && (sb.len == 0 || sb.len > max))
		ok = err_set(err, ERR_FORMAT, "%s: is empty or too long", key);
	*out = ok && found ? strbuf_take(&sb) : NULL;
	return ok;
}

static bool get_time(const json_t *obj, const char *key, wall_ms *out, struct err *err)
{
	return json_opt_i64(obj, key, 0, INT64_MAX / 4, &out->ms, err);
}

static bool get_u32(const json_t *obj, const char *key, uint32_t *out, struct err *err)
{
	int64_t v = 0;

	if (!json_opt_i64(obj, key, 0, UINT32_MAX, &v, err))
		return false;
	*out = (uint32_t)v;
	return true;
}

static bool is_true(const json_t *obj, const char *key)
{
	return json_is_true(json_object_get(obj, key));
}

static bool read_replica(const json_t *obj, struct history_replica *wr, struct err *err)
{
	int64_t partition, broker;

	*wr = (struct history_replica){ .size_bytes = -1, .gone_epoch = -1, .dir_failed_epoch = -1 };
	if (!json_is_object(obj))
		return err_set(err, ERR_FORMAT, "expected an object, found %s", json_kind(obj));
	if (!json_need_i64(obj, "partition", 0, INT32_MAX, &partition, err) || !json_need_i64(obj, "broker", 0, INT32_MAX, &broker, err) ||
	    !json_opt_i64(obj, "size", 0, INT64_MAX, &wr->size_bytes, err) || !get_time(obj, "listed", &wr->listed, err) ||
	    !get_time(obj, "gone", &wr->gone, err) || !json_opt_i32(obj, "gone_epoch", 0, &wr->gone_epoch, err) ||
	    !get_time(obj, "failed", &wr->dir_failed, err) || !json_opt_i32(obj, "failed_epoch", 0, &wr->dir_failed_epoch, err) ||
	    !json_opt_i64(obj, "registration", 0, INT64_MAX, &wr->broker_czxid, err))
		return false;
	wr->partition = (int32_t)partition;
	wr->broker = (int32_t)broker;
	wr->refilled = is_true(obj, "refilled");
	for (uint8_t cause = STRAY_NONE + 1; cause < STRAY_CAUSES; cause++)
		if (str_same(json_string_value(json_object_get(obj, "stray")), stray_cause_name(cause)))
			wr->stray = cause;
	return get_name(obj, "dir", 4096, &wr->dir, err);
}

static bool read_replicas(const json_t *arr, struct deletion_history *wi, struct err *err)
{
	size_t n = json_array_size(arr);

	if (n > 0)
		wi->replicas = mem_array(n, sizeof(*wi->replicas));
	for (size_t i = 0; i < n; i++) {
		struct history_replica *wr = &wi->replicas[wi->n_replicas];

		if (!read_replica(json_array_get(arr, i), wr, err))
			return err_wrap(err, "replicas[%zu]", i);
		wi->n_replicas++;
		if (i > 0 && (wr->partition < wr[-1].partition))
			return err_set(err, ERR_FORMAT, "replicas[%zu]: is not in order of partitions", i);
	}
	return true;
}

static bool read_attempt(const json_t *obj, struct history_attempt *at, struct err *err)
{
	const char *trigger;
	char *why = NULL;
	int64_t when;

	*at = (struct history_attempt){ .id = BROKER_NONE, .epoch = -1 };
	if (!json_is_object(obj))
		return err_set(err, ERR_FORMAT, "expected an object, found %s", json_kind(obj));
	if (!json_need_str(obj, "trigger", &trigger, err) || !json_need_i64(obj, "at", 0, INT64_MAX / 4, &when, err) ||
	    !json_opt_i32(obj, "broker", 0, &at->id, err) || !json_opt_i32(obj, "epoch", 0, &at->epoch, err) ||
	    !get_u32(obj, "done", &at->done, err) || !get_u32(obj, "left", &at->left, err) || !get_time(obj, "rested", &at->rested, err))
		return false;
	if (!get_name(obj, "why", HISTORY_WHY_MAX - 1, &why, err))
		return false;
	if (why != NULL)
		(void)history_attempt_say(at, why);
	at->is_blocked_by_broker = wording_blames_broker(at->why);
	mem_free(&why);
	at->at.ms = when;
	at->effect_seen = is_true(obj, "effect");
	for (uint8_t i = 0; i < WORDS; i++)
		if (strcmp(trigger_words[i], trigger) == 0) {
			at->trigger = i;
			return true;
		}
	return err_set(err, ERR_FORMAT, "trigger: \"%s\" is not known", STR_QUOTE(trigger, 40));
}

static bool read_attempts(const json_t *arr, struct deletion_history *wi, struct err *err)
{
	for (size_t i = 0; i < json_array_size(arr); i++) {
		struct history_attempt at;

		if (!read_attempt(json_array_get(arr, i), &at, err))
			return err_wrap(err, "attempts[%zu]", i);
		history_attempt_add(wi, &at);
	}
	return true;
}

static bool read_controller(const json_t *obj, struct deletion_history *wi, struct err *err)
{
	json_t *word = NULL;
	int64_t polls = 0;

	if (!json_opt_obj(obj, "controller", &word, err))
		return false;
	if (word == NULL)
		return true;
	wi->ctrl_lists = is_true(word, "lists") ? KNOW_PRESENT : KNOW_ABSENT;
	if (!get_time(word, "since", &wi->ctrl_since, err) || !json_opt_i64(word, "polls", 0, UINT16_MAX, &polls, err) ||
	    !json_opt_i32(word, "epoch", 0, &wi->ctrl_epoch, err))
		return err_wrap(err, "controller");
	wi->ctrl_polls = (uint16_t)polls;
	return true;
}

static bool read_request(const json_t *obj, struct deletion_history *wi, struct err *err)
{
	struct history_request *rq = &wi->request;
	json_t *request = NULL;
	char *topic_id = NULL;
	const char *id;

	if (!json_opt_obj(obj, "request", &request, err))
		return false;
	if (request == NULL)
		return true;
	if (!json_need_str(request, "journal_id", &id, err) || !get_time(request, "answered", &rq->answered, err) ||
	    !get_time(request, "dismissed", &rq->dismissed, err) || !get_name(request, "topic_id", TOPIC_ID_LENGTH, &topic_id, err))
		return err_wrap(err, "request");
	str_printf(rq->topic.topic_id, sizeof(rq->topic.topic_id), "%s", topic_id != NULL ? topic_id : "");
	mem_free(&topic_id);
	rq->is_accepted = is_true(request, "accepted");
	rq->was_unlisted = is_true(request, "unlisted");
	if (!record_id_parse(id, &rq->id) || rq->id == 0 || wi->marked.ms == 0 || wi->czxid != 0 || wi->end == HISTORY_MARKER_GONE)
		return err_set(err, ERR_FORMAT, "request: needs journal_id and marked, and no czxid or marker_gone");
	return true;
}

static bool read_fields(const json_t *obj, struct deletion_history *wi, struct err *err)
{
	json_t *replicas = NULL, *attempts = NULL;
	int64_t enabled = -1;

	if (!json_opt_i64(obj, "czxid", 0, INT64_MAX, &wi->czxid, err) || !json_opt_i64(obj, "marker_czxid", 0, INT64_MAX, &wi->marker_czxid, err) ||
	    !get_time(obj, "marked", &wi->marked, err) || !get_time(obj, "first_seen", &wi->first_seen, err) ||
	    !json_opt_i32(obj, "children", 0, &wi->n_children, err) || !json_opt_i32(obj, "epoch_first", 0, &wi->epoch_first, err) ||
	    !read_controller(obj, wi, err) || !get_time(obj, "pass_seen", &wi->pass_seen, err) || !get_time(obj, "ended", &wi->ended, err) ||
	    !get_time(obj, "changed", &wi->changed, err) || !get_u32(obj, "dropped", &wi->n_dropped, err) ||
	    !json_opt_arr(obj, "replicas", &replicas, err) || !json_opt_arr(obj, "attempts", &attempts, err))
		return false;
	if (!json_opt_i32(obj, "end_controller", 0, &wi->end_controller, err) || !json_opt_i64(obj, "end_enabled", 0, 1, &enabled, err))
		return false;
	wi->end_enabled = (int8_t)enabled;
	wi->end_is_open = is_true(obj, "end_is_open");
	wi->came = is_true(obj, "came");
	wi->was_alive = is_true(obj, "was_alive");
	wi->end = is_true(obj, "marker_gone") ? HISTORY_MARKER_GONE : HISTORY_OPEN;
	if (is_true(obj, "deleted") && json_object_get(obj, "request") != NULL)
		wi->end = HISTORY_GONE;
	if (is_true(obj, "reassigned") && json_object_get(obj, "request") != NULL)
		wi->end = HISTORY_REASSIGNED_AWAY;
	if ((wi->end == HISTORY_OPEN) != (wi->ended.ms == 0))
		return err_set(err, ERR_FORMAT, "ended: does not go with marker_gone");
	return read_request(obj, wi, err) && read_replicas(replicas, wi, err) && read_attempts(attempts, wi, err);
}

static struct deletion_history *read_history(const json_t *obj, struct err *err)
{
	struct deletion_history *wi;
	char *topic = NULL;

	if (!json_is_object(obj)) {
		err_set(err, ERR_FORMAT, "expected an object, found %s", json_kind(obj));
		return NULL;
	}
	if (!get_name(obj, "topic", ZNODE_NAME_MAX, &topic, err) || topic == NULL) {
		err_set(err, ERR_FORMAT, "topic: missing");
		return NULL;
	}
	wi = history_new(topic, 0);
	mem_free(&topic);
	if (!read_fields(obj, wi, err))
		history_free(&wi);
	return wi;
}

static bool read_head(const json_t *top, const char *cluster_id, struct err *err)
{
	const char *cluster;
	int64_t version;

	if (!json_need_i64(top, "kafops_memory", 1, INT32_MAX, &version, err))
		return false;
	if (version > MEMORY_VERSION)
		return err_set(err, ERR_UNSUPPORTED, "has version %lld. This kafops reads version %d", (long long)version, MEMORY_VERSION);
	if (!json_need_str(top, "cluster", &cluster, err))
		return false;
	return strcmp(cluster, cluster_id) == 0 || err_set(err, ERR_FORMAT, "belongs to another cluster, %s", STR_QUOTE(cluster, 64));
}

bool memory_parse(const char *text, size_t n, const char *cluster_id, struct history_list *out, struct err *err)
{
	json_t *top = json_read_object(text, n, err), *arr = NULL;

	memset(out, 0, sizeof(*out));
	if (top == NULL)
		return false;
	if (read_head(top, cluster_id, err) && json_need_arr(top, "deletions", &arr, err) && json_array_size(arr) > 0)
		out->v = mem_array(json_array_size(arr), sizeof(*out->v));
	for (size_t i = 0; arr != NULL && i < json_array_size(arr) && (err == NULL || err->code == ERR_NONE); i++) {
		struct deletion_history *wi = read_history(json_array_get(arr, i), err);

		if (wi != NULL)
			out->v[out->n++] = wi;
		else
			err_wrap(err, "deletions[%zu]", i);
	}
	json_decref(top);
	if (err->code == ERR_NONE)
		return true;
	history_list_fini(out);
	return false;
}
