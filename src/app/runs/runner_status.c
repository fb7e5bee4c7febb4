/* SPDX-License-Identifier: Apache-2.0 */
/* Passes a driver's status to other processes, as the notice of its lease. */
#include "runner_parts.h"

#include <string.h>

enum { STATUS_VERSION = 1 };

static const struct {
	const char *name;
	size_t offset;
} flags[] = {
	{ "full_dir", offsetof(struct driver_status, has_full_dir) },
	{ "closed_gate", offsetof(struct driver_status, has_closed_gate) },
	{ "giving_way", offsetof(struct driver_status, is_giving_way) },
	{ "measuring", offsetof(struct driver_status, is_measuring) },
	{ "reading", offsetof(struct driver_status, is_reading) },
	{ "cannot_act", offsetof(struct driver_status, cannot_act) },
	{ "lacks_access", offsetof(struct driver_status, lacks_access) },
	{ "failed", offsetof(struct driver_status, has_failed) },
	{ "long_stuck", offsetof(struct driver_status, is_long_stuck) },
};

enum { N_FLAGS = sizeof(flags) / sizeof(*flags) };

/* True: the text is new. */
static bool keep_notice(struct run_slot *slot, const char *text)
{
	if (str_same(slot->notice, text))
		return false;
	mem_free(&slot->notice);
	slot->notice = mem_strdup_or_null(text);
	return true;
}

static void write_status(const struct driver_status *status, struct strbuf *out)
{
	json_t *doc = json_object();

	json_put(doc, "version", json_integer(STATUS_VERSION));
	json_put(doc, "verifying", json_boolean(status->phase == DRIVER_VERIFYING));
	json_put(doc, "blocker", json_text(status->blocker));
	json_put(doc, "stuck", json_text(status->stuck));
	json_put(doc, "wait_reason", json_text(status->wait_reason));
	/* It is derived from two clocks, so its milliseconds would change with each step. */
	json_put(doc, "rises_at", json_integer(status->rises_at.ms / 1000 * 1000));
	for (size_t i = 0; i < N_FLAGS; i++)
		json_put(doc, flags[i].name,
			json_boolean(*((const char *)status + flags[i].offset)));
	json_write(out, doc);
	json_decref(doc);
}

void status_post(const struct runner *rn, struct run_slot *slot)
{
	struct driver_status status = *driver_status(slot->driver);
	const char *error = cluster_connect_error(session_cluster(rn->op->ss));
	bool is_reading = slot->hold == HOLD_READING;
	const struct process_fault *fault = is_reading ? NULL : fault_of_driver(rn, slot);
	SCOPED_STRBUF(blocker);
	SCOPED_STRBUF(text);

	status.lacks_access =
		status.lacks_throttle && (slot->is_forbidden || fault_has_lost_broker(rn));
	if (status.blocker && slot->run->mode == RUN_ACTIVE && fault_has_broken_route(rn))
		status.has_failed = true;
	if (fault) {
		strbuf_printf(&blocker, "The run's process %s%s It keeps trying.", fault->why.text,
			str_ends(fault->why.text, ".") ? "" : ".");
		status.blocker = blocker.s;
		status.cannot_act = true;
		status.has_failed = fault_is_alarming(rn, fault);
	}
	if (slot->error.code != ERR_NONE) {
		status.blocker = slot->error.text;
		status.has_failed = true;
	}
	if (is_reading) {
		status.wait_reason = "The run's process is reading the cluster.";
		status.is_reading = true;
	}
	if (is_reading && (error || runner_until(rn, rn->adoption.late_at) == 0)) {
		strbuf_printf(&blocker,
			"The run's process can't read the cluster, and keeps trying: %s",
			error ? error : "no answer yet");
		status.blocker = blocker.s;
		status.cannot_act = status.has_failed = true;
	}
	write_status(&status, &text);
	if (keep_notice(slot, text.s))
		lease_post(slot->lease, text.s);
}

void status_forget(struct run_slot *slot)
{
	json_decref(slot->posted_texts);
	slot->posted_texts = NULL;
	mem_free(&slot->notice);
}

/* The texts of `status` belong to `doc`. */
static bool read_status(const json_t *doc, struct driver_status *status)
{
	bool is_verifying = json_is_true(json_object_get(doc, "verifying"));

	*status =
		(struct driver_status){ .phase = is_verifying ? DRIVER_VERIFYING : DRIVER_MOVING };
	status->blocker = json_string_value(json_object_get(doc, "blocker"));
	status->stuck = json_string_value(json_object_get(doc, "stuck"));
	status->wait_reason = json_string_value(json_object_get(doc, "wait_reason"));
	status->rises_at.ms = json_integer_value(json_object_get(doc, "rises_at"));
	for (size_t i = 0; i < N_FLAGS; i++)
		*(bool *)((char *)status + flags[i].offset) =
			json_is_true(json_object_get(doc, flags[i].name));
	return json_integer_value(json_object_get(doc, "version")) == STATUS_VERSION;
}

void status_refresh(struct runner *rn, struct run_slot *slot)
{
	char path[PATH_MAX], text[LEASE_NOTICE_MAX] = "";
	struct driver_status status;

	if (slot->holder[0] != '\0')
		lease_notice(slot_path(slot, "lock", path), text);
	if (str_same(text, slot->notice ? slot->notice : ""))
		return;
	json_t *doc = json_read_object(text, strlen(text), NULL);

	if (text[0] != '\0' && doc == NULL)
		return; /* the holder is writing it */
	status_forget(slot);
	keep_notice(slot, text);
	rn->has_news = true;
	if (doc == NULL || !read_status(doc, &status)) {
		json_decref(doc);
		return;
	}
	slot->posted = status;
	slot->posted_texts = doc;
}
