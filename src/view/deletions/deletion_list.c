/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The deletions that are queued or have ended recently, and the fields of `kafops deletions`.
 * it->of is a struct deletion.
 */
#include <stdlib.h>
#include <string.h>

#include "view/deletions/deletion_text.h"
#include "view/deletions/deletion_views.h"

enum { BAR_COLUMNS = 10 };

/* A deletion's place in the default order. The view's state points to an array of these. */
struct deletion_place {
	int rank;
	int64_t time;
	const char *key;
	size_t at;
};

static const uint8_t state_ranks[DELETION_STATES] = {
	[DELETION_WAITING] = 0,
	[DELETION_QUEUED] = 1,
	[DELETION_REQUESTED] = 1,
	[DELETION_RUNNING] = 2,
	[DELETION_FINISHING] = 3,
	[DELETION_RESURRECTED] = 4,
	[DELETION_REFUSED] = 4,
	[DELETION_MARKER_REMOVED] = 4,
	[DELETION_RECREATED] = 5,
	[DELETION_DONE] = 5,
	[DELETION_REASSIGNED] = 5,
};

static const struct deletion *deletion(const struct item *it)
{
	return it->of;
}

static struct value get_czxid(const struct item *it)
{
	return value_if(
		deletion(it)->identity.czxid != 0, VALUE_NUMBER, deletion(it)->identity.czxid);
}

static struct value get_state(const struct item *it)
{
	return value_ranked(state_ranks[deletion(it)->state], deletion_state_style(it->of),
		deletion_state_name(deletion(it)->state));
}

/* Scripts get only what is certain. */
static struct value get_ineligible(const struct item *it)
{
	const struct deletion *dl = it->of;
	bool is_certain = dl->ineligible_certainty == CERTAINTY_CERTAIN;

	if (it->form == FORM_DATA)
		return value_if(is_certain, VALUE_BOOL, dl->is_ineligible);
	if (dl->is_ineligible)
		return value_ranked(!is_certain, CELL_WRONG, is_certain ? "yes" : "yes?");
	return value_ranked(2, CELL_DIM, is_certain ? "no" : NULL);
}

static struct value replica_count(const struct item *it, size_t n)
{
	return value_if(
		deletion(it)->n_replicas > 0 || it->form == FORM_ORDER, VALUE_COUNT, (int64_t)n);
}

static struct value get_replicas(const struct item *it)
{
	return replica_count(it, deletion(it)->n_replicas);
}

/* The number of replicas in the phase it->arg. */
static struct value get_in_phase(const struct item *it)
{
	return replica_count(it, deletion(it)->n_by_phase[it->arg]);
}

static struct value get_bar(const struct item *it)
{
	const struct deletion *dl = it->of;
	bool is_deleted = dl->state == DELETION_DONE || dl->state == DELETION_RECREATED;

	if (dl->n_replicas == 0 || (deletion_state_is_end(dl->state) && !is_deleted))
		return value_ranked(RANK_LAST, CELL_NORMAL, "");
	return value_cell(it, disk_percent(dl->n_by_phase[PHASE_DONE], (int64_t)dl->n_replicas),
		deletion_meter(dl, BAR_COLUMNS, it->ar));
}

static size_t phase_width(const struct item *it)
{
	return table_count_columns(deletion(it)->n_replicas);
}

/* In a table "2 done, 1 waiting". */
static struct value get_phases(const struct item *it)
{
	static const uint8_t order[] = { PHASE_DONE, PHASE_WAITING, PHASE_RUNNING, PHASE_NOT_BEGUN,
		PHASE_UNKNOWN };
	const struct deletion *dl = it->of;
	SCOPED_STRBUF(sb);

	if (dl->n_replicas == 0)
		return value_unknown();
	if (it->form == FORM_DATA) {
		json_t *counts = json_object();

		for (int i = 0; i < PHASES; i++)
			json_put(counts, deletion_phase_name(i), json_integer(dl->n_by_phase[i]));
		return value_json(counts);
	}
	for (size_t i = 0; i < sizeof(order); i++)
		if (dl->n_by_phase[order[i]] > 0)
			strbuf_printf(&sb, "%s%u %s", sb.len ? ", " : "", dl->n_by_phase[order[i]],
				order[i] == PHASE_NOT_BEGUN ? "not begun"
							    : deletion_phase_name(order[i]));
	return value_text(strbuf_to_arena(&sb, it->ar));
}

static struct value get_left(const struct item *it)
{
	return value_if(deletion(it)->bytes_left >= 0, VALUE_BYTES, deletion(it)->bytes_left);
}

static struct value get_left_as_of(const struct item *it)
{
	return value_time(VALUE_TIME, deletion(it)->bytes_as_of);
}

/* The time since the request. In an export, an ended deletion counts from its end. */
static struct value get_age(const struct item *it)
{
	const struct deletion *dl = it->of;
	bool has_ended = deletion_state_is_end(dl->state) && dl->ended_at.ms && dl->marked_at.ms;

	if (has_ended && it->is_for_program)
		return value_time(VALUE_AGE, dl->ended_at);
	return value_time(VALUE_AGE, dl->marked_at);
}

static struct value get_requested(const struct item *it)
{
	wall_ms at = deletion(it)->marked_at;

	if (it->form == FORM_TABLE && at.ms)
		return value_text(units_moment(arena_alloc(it->ar, UNITS_TEXT_MAX), at, it->now));
	return value_time(VALUE_TIME, at);
}

static struct value get_ended(const struct item *it)
{
	return value_time(VALUE_TIME, deletion(it)->ended_at);
}

static struct value get_attempts(const struct item *it)
{
	const struct deletion *dl = it->of;

	if (dl->tries < 0)
		return value_unknown();
	return value_so_far(dl->is_followed || it->form != FORM_SCREEN, VALUE_COUNT, dl->tries);
}

static json_t *certainty_json(uint8_t certainty)
{
	return json_text(certainty == CERTAINTY_NONE ? NULL : certainty_name(certainty));
}

json_t *deletion_blockers_json(const struct deletion *dl)
{
	json_t *list = json_array();

	for (size_t i = 0; i < dl->n_blockers; i++) {
		const struct deletion_blocker *bl = &dl->blockers[i];
		json_t *one = json_object();

		json_put(one, "kind", json_text(blocker_kind_name(bl->kind)));
		json_put(one, "broker",
			bl->broker != BROKER_NONE ? json_integer(bl->broker) : json_null());
		json_put(one, "log_dir", json_text(bl->log_dir));
		json_put(one, "partition",
			bl->partition >= 0 ? json_integer(bl->partition) : json_null());
		json_put(one, "since", value_to_json(value_time(VALUE_TIME, bl->since)));
		json_put(one, "text", json_text(bl->text));
		json_put(one, "certainty", certainty_json(bl->certainty));
		json_push(list, one);
	}
	return list;
}

/* "broker 3 down". A batch table adds the number of blockers of other kinds. */
static struct value get_why(const struct item *it)
{
	const struct deletion *dl = it->of;
	const char *why = deletion_why_text(dl, it->now, it->ar);
	size_t others = 0;

	if (it->form == FORM_DATA)
		return value_json(deletion_blockers_json(dl));
	if (it->form == FORM_TABLE && !*why)
		return value_none(true);
	for (size_t i = 1; it->form == FORM_TABLE && i < dl->n_blockers; i++)
		others += dl->blockers[i].kind != dl->blockers[0].kind;
	return value_text(others > 0 ? item_printf(it, "%s, and %zu more", why, others) : why);
}

static struct value get_next(const struct item *it)
{
	const char *next = deletion(it)->next;

	return value_text(next && *next ? next : item_is_batch(it) ? NULL : "");
}

json_t *deletion_replica_json(const struct deletion_replica *re)
{
	json_t *one = json_object();

	json_put(one, "partition", json_integer(re->partition));
	json_put(one, "broker", json_integer(re->broker));
	json_put(one, "phase", json_text(deletion_phase_name(re->phase)));
	json_put(one, "phase_certainty", certainty_json(re->phase_certainty));
	json_put(one, "state",
		json_text(re->state == RSM_UNKNOWN ? "unknown" : rsm_state_name(re->state)));
	json_put(one, "certainty", certainty_json(re->certainty));
	json_put(one, "evidence", json_text(re->evidence));
	return one;
}

static struct value get_replica_states(const struct item *it)
{
	const struct deletion *dl = it->of;
	json_t *list = dl->n_replicas > 0 ? json_array() : json_null();

	for (size_t i = 0; i < dl->n_replicas; i++)
		json_push(list, deletion_replica_json(&dl->replicas[i]));
	return value_json(list);
}

static struct value is_running(const struct item *it)
{
	return value_of(VALUE_BOOL,
		deletion(it)->state == DELETION_RUNNING ||
			deletion(it)->state == DELETION_FINISHING);
}

static struct value is_ended(const struct item *it)
{
	return value_of(VALUE_BOOL, deletion_state_is_end(deletion(it)->state));
}

static struct value is_unsure(const struct item *it)
{
	bool is = false;

	for (size_t i = 0; i < deletion(it)->n_replicas && !is; i++)
		is = deletion(it)->replicas[i].phase_certainty != CERTAINTY_CERTAIN;
	return value_of(VALUE_BOOL, is && !is_ended(it).n);
}

/* it->arg has a bit for each kind of blocker. */
static struct value is_blocked(const struct item *it)
{
	unsigned kinds = 0;

	for (size_t i = 0; i < deletion(it)->n_blockers; i++)
		kinds |= 1u << deletion(it)->blockers[i].kind;
	return value_of(VALUE_BOOL, kinds & it->arg);
}

static bool can_wait(const struct view *view)
{
	return !behaviour_of(view->cl)->deletes_at_once;
}

static const struct field fields[] = {
	{ field_text, "TOPIC", "topic", FIELD_NAME | FIELD_BY_TEXT, .min = 12, .fit = 30,
		.max = 260, .json = "topic", .arg = offsetof(struct deletion, topic) },
	{ get_state, "STATE", "state", .min = 9, .fit = 24, .json = "state" },
	{ get_bar, "PROGRESS", "progress", FIELD_BIG_FIRST | FIELD_NEEDS_DATA | FIELD_PICTURE,
		.min = BAR_COLUMNS + 2, .need = 6, .has_data = can_wait },
	{ get_in_phase, "DONE", "done", FIELD_AMOUNT | FIELD_NEEDS_DATA, PHASE_DONE, .min = 4,
		.fit = 16, .need = 2, .width = phase_width, .has_data = can_wait },
	{ get_in_phase, "WAIT", "waiting", FIELD_AMOUNT | FIELD_NEEDS_DATA, PHASE_WAITING, .min = 4,
		.fit = 16, .need = 1, .width = phase_width, .has_data = can_wait },
	{ get_left, "ON DISK", "bytes_left", FIELD_AMOUNT, .min = 8, .need = 3,
		.json = "bytes_left" },
	{ get_age, "AGE", "age", FIELD_AMOUNT, .min = 4 },
	{ get_attempts, "TRY", "attempts", FIELD_AMOUNT | FIELD_NEEDS_DATA, .min = 3, .fit = 16,
		.need = 4, .has_data = can_wait, .json = "attempts" },
	{ get_why, "WHY", "why", FIELD_GROWS | FIELD_BY_TEXT, .min = 14, .fit = 40, .max = 120,
		.json = "blockers" },
	{ get_replicas, "REPLICAS", "replicas", FIELD_AMOUNT, .min = 8, .fit = 16, .need = 7,
		.json = "replicas_total" },
	{ get_in_phase, "RUNNING", "running", FIELD_AMOUNT | FIELD_NEEDS_DATA, PHASE_RUNNING,
		.min = 7, .need = 8, .has_data = can_wait },
	{ get_in_phase, "UNKNOWN", "unknown", FIELD_AMOUNT | FIELD_NEEDS_DATA, PHASE_UNKNOWN,
		.min = 7, .fit = 16, .need = 9, .width = phase_width, .has_data = can_wait },
	{ get_requested, "REQUESTED", "marked", .min = 10, .need = 10, .json = "marked_at" },
	{ get_next, "NEXT", "next", FIELD_GROWS | FIELD_BY_TEXT | FIELD_NEEDS_DATA, .min = 20,
		.fit = 60, .max = 160, .need = 11, .has_data = can_wait, .json = "next_trigger" },
	{ get_ineligible, "INELIGIBLE", "ineligible", .min = 10, .need = NEED_NEVER,
		.json = "ineligible" },
	{ get_czxid, .json = "czxid" },
	{ get_phases, .json = "replicas_by_phase" },
	{ get_left_as_of, .json = "bytes_left_as_of" },
	{ get_replica_states, .json = "replica_states" },
	{ get_ended, .json = "ended_at" },
	{ field_text, .json = "end_reason", .arg = offsetof(struct deletion, end_reason) },
	{ get_state, .word = "waiting",
		"a replica is waiting for a broker, a log dir or another event" },
	{ field_bool, .arg = offsetof(struct deletion, is_ineligible), .word = "ineligible",
		"the controller holds the topic as ineligible for deletion "
		"(ReplicaDeletionIneligible), and retries only after certain events" },
	{ get_state, .word = "queued", "the controller has not started the deletion" },
	{ is_running, .word = "running", "the brokers are deleting replicas" },
	{ is_ended, .word = "ended", "the deletion has ended: done, refused or another way" },
	{ is_unsure, .word = "unsure", "kafops isn't certain about some replicas" },
	{ is_blocked, .word = "broker-down", "waiting for a broker that is down or unreachable",
		.arg = 1 << BLOCKER_BROKER_DOWN | 1 << BLOCKER_BROKER_SILENT },
	{ is_blocked, .word = "log-dir-offline", "waiting for an offline log dir",
		.arg = 1 << BLOCKER_LOG_DIR_OFFLINE },
	{ is_blocked, .word = "reassigning", "waiting for a reassignment",
		.arg = 1 << BLOCKER_REASSIGNING },
	{ is_blocked, .word = "controller", "waiting for the controller",
		.arg = 1 << BLOCKER_CONTROLLER_ABSENT | 1 << BLOCKER_CONTROLLER_SILENT |
			1 << BLOCKER_INELIGIBLE_LEFT_OVER | 1 << BLOCKER_NO_TRIGGER },
	SIZE_CONDITION(get_left),
	{ 0 },
};

static int compare_places(const void *a, const void *b)
{
	const struct deletion_place *x = a, *y = b;

	if (x->rank != y->rank)
		return x->rank - y->rank;
	return x->time == y->time ? strcmp(x->key, y->key) : x->time < y->time ? -1 : 1;
}

/* Within a state, the oldest request or the latest end comes first. */
static size_t count(struct view *view)
{
	size_t n = view->world->deletions ? deletions_count(view->world->deletions) : 0;
	struct deletion_place *places = arena_alloc(view->kept, (n + 1) * sizeof(*places));

	for (size_t i = 0; i < n; i++) {
		const struct deletion *dl = deletions_at(view->world->deletions, i);
		int64_t requested = dl->marked_at.ms ? dl->marked_at.ms : INT64_MAX;

		places[i] = (struct deletion_place){ state_ranks[dl->state],
			deletion_state_is_end(dl->state) ? -dl->ended_at.ms : requested,
			deletion_key(dl, view->kept), i };
	}
	qsort(places, n, sizeof(*places), compare_places);
	*(struct deletion_place **)view->state = places;
	return n;
}

static const struct deletion_place *place_of(const struct item *it)
{
	return *(struct deletion_place **)it->view->state + it->at;
}

static bool load(struct item *it)
{
	const struct deletions *all = it->view->world->deletions;
	size_t at = place_of(it)->at;

	it->of = all && at < deletions_count(all) ? deletions_at(all, at) : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return place_of(it)->key;
}

const char *deletion_key(const struct deletion *dl, struct arena *ar)
{
	char id[IDENTITY_TEXT_MAX];

	return arena_printf(ar, "%s/%s", dl->topic, identity_text(&dl->identity, id));
}

bool deletion_key_parse(const char *key, char topic[DELETION_TOPIC_MAX], struct identity *id)
{
	const char *slash = strrchr(key, '/');

	if (!slash)
		return false;
	*id = identity_parse(slash + 1);
	return str_copyn(topic, DELETION_TOPIC_MAX, key, (size_t)(slash - key));
}

static const char *search_text(const struct item *it)
{
	const struct deletion *dl = it->of;

	return item_printf(it, "%s %s %s%s", dl->topic, deletion_state_name(dl->state),
		dl->why ? dl->why : "", dl->is_ineligible ? " ReplicaDeletionIneligible" : "");
}

static void style(const struct item *it, struct row *row)
{
	if (cluster_is_stale(it->cl))
		row_set_old(row);
	else if (deletion(it)->state == DELETION_DONE && deletion(it)->strays.n == 0)
		row->style = CELL_DIM;
}

static void title(struct view *view)
{
	size_t by_state[DELETION_STATES] = { 0 }, queued = 0, replicas = 0, done = 0;
	size_t more = cluster_unfollowed(view->cl);
	SCOPED_STRBUF(states);
	bool is_whole = true;
	int64_t bytes = 0;

	for (size_t i = 0; i < view->n_all; i++) {
		const struct deletion *dl = deletions_at(view->world->deletions, i);

		by_state[dl->state]++;
		if (deletion_state_is_end(dl->state))
			continue;
		queued++;
		replicas += dl->n_replicas;
		done += dl->n_by_phase[PHASE_DONE];
		bytes = disk_bytes_plus(bytes, dl->bytes_left);
		is_whole &= dl->bytes_left >= 0 && dl->n_replicas > 0;
	}
	if (view->qu.n_words > 0)
		view_title(view, "%s shown; ", view_shown(view));
	deletion_put_counts(&states, ": ", view->world->deletions);
	view_title(view, "%s %s%s", view_counted(view, queued, "topic"),
		behaviour_of(view->cl)->hides_queues ? "queued by kafops" : "queued", states.s);
	strbuf_fini(&states);
	if (replicas > 0)
		view_title(view, "; %s of %s replicas deleted", view_count(view, done),
			view_count(view, replicas));
	if (more > 0)
		view_title(view, "; %s more queued, not shown", view_count(view, more));
	if (view->n_all > queued)
		view_title(view, "; %s ended", view_count(view, view->n_all - queued));
	if (queued > 0 && (bytes > 0 || is_whole))
		view_title(view, "; %s left", UNITS_BYTES_SO_FAR(bytes, is_whole));
	view_title_highlight(view, CELL_WRONG, "waiting");
	view_title_highlight(view, CELL_WRONG, "not shown");
	if (by_state[DELETION_RESURRECTED] > 0)
		view_title_highlight(view, CELL_WRONG, "ended");
}

static void describe_immediate(struct view *view)
{
	size_t n = deletions_with_strays(view->world->deletions);

	if (view->qu.n_words > 0)
		view_title(view, "%s shown; ", view_shown(view));
	view_title(view, "%s deleted or moved by kafops on this host",
		view_counted(view, view->n_all, "topic"));
	if (n > 0)
		view_title(view, ", %s with stray folders", view_count(view, n));
	view_line(view, CELL_DIM,
		n > 0 ? STRAYS_UNSEEN : "In KRaft mode, Kafka deletes a topic at once.");
	view_empty(view, "No stray folders noted from kafops's deletions and runs on this host");
}

static void describe(struct view *view)
{
	const char *why;
	enum know queue = cluster_deletion_queue(view->cl, &why);

	if (!can_wait(view)) {
		describe_immediate(view);
		return;
	}
	title(view);
	if (behaviour_of(view->cl)->hides_queues) {
		view_line(view, CELL_DIM,
			"Only deletions that kafops requested on this host. Others need "
			"ZooKeeper.");
		view_empty(view, "None. Other deletions are unknown");
	} else if (queue == KNOW_UNREADABLE)
		view_empty(view, "Can't read /admin/delete_topics: %s", why);
	else if (queue == KNOW_UNKNOWN)
		view_empty(view, "Reading the queued deletions");
	else
		view_empty(view, "No topic is queued for deletion");
}

static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	return view_target_set(to, can_wait(view) ? &deletion_page : &stray_page, key);
}

static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	strbuf_putn(out, key, strcspn(key, "/"));
}

const struct view_type deletion_list = {
	.name = "deletions",
	.tab = "deletions",
	.where = IN_DELETIONS,
	.has_details = true,
	.asks = ASK_DISKS | ASK_METADATA,
	.state_size = sizeof(struct deletion_place *),
	.rebuild_on = VIEW_ANY_CHANGE & ~(CHG_PROGRESS | CHG_COUNTS | VIEW_PROBLEMS),
	.describe = describe,
	.enter = enter,
	.copy = copy,
	.fields = fields,
	.noun = "deletion",
	.count = count,
	.load = load,
	.key = key_of,
	.search_text = search_text,
	.order_text = "waiting first, then by age",
	.tie_text = "topic",
	.style = style,
};
