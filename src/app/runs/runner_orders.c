/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Gives orders to a run. Those for another process are files in the run's work folder. The holder
 * removes such a file after it has saved the run, and leaves a second file if it refuses.
 * The sender withdraws an order that isn't taken in time, so that it can't act hours later.
 *
 * An order is not a command. It changes the goal in the run file, and the holder derives commands
 * from that goal: none, or many over hours. Each passes the gate without a question.
 */
#include "runner_parts.h"

#include <string.h>
#include <unistd.h>

#include "core/run/aftermath.h"

enum { ORDERS_VERSION = 3 };

static const char *const verbs[] = {
	[ORDER_THROTTLE] = "throttle",
	[ORDER_DIR_THROTTLE] = "dir-throttle",
	[ORDER_PAUSE] = "pause",
	[ORDER_CONTINUE] = "continue",
	[ORDER_STOP] = "stop",
	[ORDER_CANCEL] = "cancel",
	[ORDER_CANCEL_FULL] = "cancel-full",
	[ORDER_CLOSE] = "close",
	[ORDER_SAME_TOPICS] = "same-topics",
	[ORDER_TIMETABLE] = "timetable",
	[ORDER_GIVE_WAY] = "give-way",
};

/* ---- the file ---- */

static void write_orders(const struct run_order *orders, size_t n, struct strbuf *out)
{
	json_t *doc = json_object(), *list = json_array();

	for (size_t i = 0; i < n; i++) {
		json_t *item = json_object();

		json_put(item, "verb", json_text(verbs[orders[i].verb]));
		json_put(item, "rate", json_integer(orders[i].rate));
		json_put(item, "topic", json_text(orders[i].topic));
		json_put(item, "partition", json_integer(orders[i].partition));
		if (orders[i].verb >= ORDER_TIMETABLE)
			json_put(item, "text", json_text(orders[i].text));
		if (orders[i].user != NULL) {
			json_put(item, "user", json_text(orders[i].user));
			json_put(item, "host", json_text(orders[i].host));
		}
		json_push(list, item);
	}
	json_put(doc, "version", json_integer(ORDERS_VERSION));
	json_put(doc, "orders", list);
	json_write(out, doc);
	json_decref(doc);
}

bool orders_read_one(const json_t *item, struct run_order *order, struct err *err)
{
	const char *verb;
	int64_t partition;

	if (!json_is_object(item))
		return err_set(err, ERR_FORMAT, "an order must be a JSON object");
	if (!json_need_str(item, "verb", &verb, err) ||
		!json_need_i64(item, "rate", 0, INT64_MAX, &order->rate, err) ||
		!json_opt_str(item, "topic", &order->topic, err) ||
		!json_opt_str(item, "text", &order->text, err) ||
		!json_opt_str(item, "user", &order->user, err) ||
		!json_opt_str(item, "host", &order->host, err) ||
		!json_need_i64(item, "partition", -1, INT32_MAX, &partition, err))
		return false;
	order->partition = (int32_t)partition;
	for (size_t i = 0; i < sizeof(verbs) / sizeof(*verbs); i++) {
		order->verb = (enum run_verb)i;
		if (str_same(verb, verbs[i]))
			return true;
	}
	return err_set(err, ERR_FORMAT, "the kafops that drives the run has no order \"%s\"", verb);
}

json_t *orders_read_file(const char *path, struct err *err)
{
	json_t *doc = NULL, *list = NULL;
	SCOPED_STRBUF(text);
	int64_t version;

	if (teamfile_read_whole(path, JSON_INPUT_MAX_BYTES, &text, err))
		doc = json_read_object(text.s, text.len, err);
	if (doc != NULL && json_need_i64(doc, "version", 1, ORDERS_VERSION, &version, err) &&
		json_need_arr(doc, "orders", &list, err))
		json_incref(list);
	else
		err_wrap(err, "the kafops that drives the run can't read the order");
	json_decref(doc);
	return list;
}

static const char *refusal_path(const char *order_path, char out[PATH_MAX])
{
	str_printf(out, PATH_MAX, "%s.refused", order_path);
	return out;
}

/* ---- the journal ---- */

/* `n` orders of one kind have one record. */
static void note_orders(struct runner *rn, const struct run_slot *slot,
	const struct record_who *who, const struct run_order *first, size_t n)
{
	struct arena *ar = arena_new(0);
	const char *text = run_order_text(first, ar);

	if (n > 1)
		text = arena_printf(ar, "%s, and %zu more", text, n - 1);
	operate_note_order(rn->op, slot->id, who, text);
	arena_free(&ar);
}

/* The holder's journal has the requests that follow, so it names the colleague too. */
static void note_orders_of_other(
	struct runner *rn, const struct run_slot *slot, const struct run_order *first, size_t n)
{
	const struct record_who *own = &rn->op->who;
	struct record_who who = { .login = first->user,
		.uid = -1,
		.host = first->host,
		.pid = own->pid,
		.version = own->version };

	if (who.login != NULL &&
		!(str_same(who.login, own->login) && str_same(who.host, own->host)))
		note_orders(rn, slot, &who, first, n);
}

/* ---- the holder ---- */

static bool obey(
	struct runner *rn, struct run_slot *slot, const struct run_order *order, struct err *err)
{
	struct run_facts fa = turn_facts(rn, slot);

	if (!driver_order(slot->driver, &fa, order, err))
		return false;
	slot->next_step = slot->not_before = runner_after(rn, 0);
	slot->is_obeying = rn->has_news = true;
	return true;
}

static void obey_file(struct runner *rn, struct run_slot *slot, const char *path)
{
	struct err err = { 0 };
	json_t *list = orders_read_file(path, &err);
	char answer[PATH_MAX];

	for (size_t i = 0; i < json_array_size(list); i++) {
		struct run_order order = { 0 };

		if (!orders_read_one(json_array_get(list, i), &order, &err))
			continue;
		if (i == 0)
			note_orders_of_other(rn, slot, &order, json_array_size(list));
		obey(rn, slot, &order, &err);
	}
	json_decref(list);
	if (!slot_save_now(rn, slot))
		return;
	if (err.code != ERR_NONE)
		teamfile_save(refusal_path(path, answer),
			&(struct strbuf){ .s = err.text, .len = strlen(err.text) }, NULL);
	teamfile_remove(path);
}

void orders_take(struct runner *rn, struct run_slot *slot)
{
	struct strset names = { 0 };
	char path[PATH_MAX];

	if (!slot_is_driven(slot))
		return;
	slot_list(slot, ".order", &names);
	for (size_t i = 0; i < names.n; i++) {
		int pin = teamfile_pin(slot_path(slot, names.v[i], path));

		if (pin < 0)
			continue;
		if (slot->error.code == ERR_NONE && lease_renew(slot->lease, NULL))
			obey_file(rn, slot, path);
		close(pin);
	}
	strset_fini(&names);
}

bool order_halts_run(const struct run_order *order)
{
	return order->verb == ORDER_PAUSE || order->verb == ORDER_STOP ||
		order->verb == ORDER_CLOSE || (order->verb == ORDER_CANCEL && order->topic == NULL);
}

void orders_hold_back(struct runner *rn, struct run_slot *slot, bool is_halted)
{
	struct run *run = slot->run;
	enum run_limit limit = run->limit;

	if (run->mode == RUN_ACTIVE && run->by_state[PART_WAITING] > 0)
		obey(rn, slot, &(struct run_order){ .verb = ORDER_STOP }, NULL);
	if (rn->launches || is_halted)
		return;
	slot->reason = HOLD_TO_STEER;
	run->limit = limit;
	if (slot->earlier_process.name != NULL)
		run->process = slot->earlier_process;
}

/* ---- the sender ---- */

static bool send_orders(struct runner *rn, struct run_slot *slot, const struct run_order *orders,
	size_t n, struct err *err)
{
	int64_t now = session_now(rn->op->ss).ms;
	char name[64], path[PATH_MAX];
	struct err why = { 0 };
	SCOPED_STRBUF(text);
	bool is_ok;

	rn->last_order = now > rn->last_order ? now : rn->last_order + 1;
	str_printf(
		name, sizeof(name), "%015lld-%ld.order", (long long)rn->last_order, (long)getpid());
	write_orders(orders, n, &text);
	is_ok = teamfile_save(slot_path(slot, name, path), &text, &why);
	if (!is_ok)
		return folder_fail(&why, err);
	*array_push(slot->sent, slot->n_sent, slot->cap_sent) = mem_strdup(path);
	wait_begin(rn, slot, orders);
	return true;
}

/* These orders accept risks, and only the driver's memory records that. */
static bool needs_its_driver(const struct run_order *order)
{
	return order->verb == ORDER_CONTINUE || order->verb == ORDER_SAME_TOPICS;
}

static bool obey_own(struct runner *rn, struct run_slot *slot, const struct run_order *orders,
	size_t n, bool is_new_hold, struct err *err)
{
	size_t n_taken = 0;

	orders_take(rn, slot); /* they are older */
	for (size_t i = 0; i < n; i++)
		n_taken += obey(rn, slot, &orders[i], err);
	if (is_new_hold && n_taken == 0) {
		hold_drop(rn, slot);
		return false;
	}
	if (is_new_hold && orders[0].verb != ORDER_CONTINUE)
		orders_hold_back(rn, slot, order_halts_run(orders));
	else if (slot->reason == HOLD_TO_STEER && order_halts_run(orders))
		hold_record_process(slot);
	/* A process that already drives the run shows the failure, and retries with each turn. */
	if (!slot_save_now(rn, slot) && is_new_hold) {
		err_set(err, ERR_IO, "%s. Fix the runs folder, and try again", slot->error.text);
		hold_drop(rn, slot);
		return false;
	}
	if (rn->launches)
		wait_begin(rn, slot, orders);
	return n_taken == n;
}

static void sign(const struct runner *rn, struct run_order *orders, size_t n)
{
	if (orders[0].is_automatic)
		return;
	for (size_t i = 0; i < n; i++) {
		orders[i].user = runner_user(rn);
		orders[i].host = rn->op->who.host;
	}
}

bool orders_give(struct runner *rn, struct run_slot *slot, struct run_order *orders, size_t n,
	struct err *err)
{
	bool is_new_hold = slot->lease == NULL;
	struct err why = { 0 };

	err_init(&slot->refusal);
	rn->has_news = true;
	if (orders[0].verb == ORDER_CLOSE && is_new_hold && run_has_open_failure(slot->run))
		return hold_close_ended(rn, slot, err);
	if (slot->holder[0] == '\0' && !hold_check_journal(err))
		return false;
	if (!hold_take(rn, slot, 0, &why) && why.code != ERR_REFUSED)
		return err_copy(err, &why);
	if (slot->lease != NULL && !lease_renew(slot->lease, err))
		return false;
	sign(rn, orders, n);
	if (!orders[0].is_automatic)
		note_orders(rn, slot, &rn->op->who, orders, n);
	bool awaits_process = rn->launches && (needs_its_driver(orders) || slot->n_sent > 0);

	if (slot->lease == NULL || awaits_process)
		return send_orders(rn, slot, orders, n, err);
	return obey_own(rn, slot, orders, n, is_new_hold, err);
}

void orders_take_answers(struct runner *rn, struct run_slot *slot)
{
	char path[PATH_MAX];

	while (slot->n_sent > 0 && teamfile_stamp(slot->sent[0]).inode == 0) {
		SCOPED_STRBUF(text);

		if (teamfile_read(refusal_path(slot->sent[0], path), ERR_TEXT_MAX, &text, NULL))
			err_set(&slot->refusal, ERR_REFUSED, "%s", text.s);
		teamfile_remove(path);
		mem_free(&slot->sent[0]);
		array_remove(slot->sent, slot->n_sent, 0);
		rn->has_news = true;
	}
}

/* The latest first: the holder takes them in order, and may have begun. */
bool orders_withdraw(struct runner *rn, struct run_slot *slot)
{
	size_t n_before = slot->n_sent;

	while (slot->n_sent > 0 && teamfile_withdraw(slot->sent[slot->n_sent - 1]))
		mem_free(&slot->sent[--slot->n_sent]);
	rn->has_news |= slot->n_sent < n_before;
	return slot->n_sent < n_before;
}
