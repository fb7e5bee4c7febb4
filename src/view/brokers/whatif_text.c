/* SPDX-License-Identifier: Apache-2.0 */
#include "view/brokers/whatif_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/cluster/unlisted.h"
#include "core/health/restart.h"
#include "core/pattern/pattern.h"
#include "core/problems/problems.h"
#include "core/rescue/offline.h"
#include "view/polled/quorum_text.h"
#include "view/text/full_dir_text.h"

enum { NODES_SHOWN = 8, TOPICS_SHOWN = 2 };

static const struct {
	const char *noun, *text;
} effect_texts[EFFECT_KINDS] = {
	[EFFECT_UNCLEAN_LEADER] = { "partition",
		"would get an out-of-sync leader and lose records" },
	[EFFECT_DATA_LOSS] = { "partition", "would lose records" },
	[EFFECT_OFFLINE] = { "partition", "would be offline" },
	/* The overview also counts the offline partitions as under min ISR. */
	[EFFECT_UNDER_MIN_ISR] = { "partition", "would be online but under min ISR" },
	[EFFECT_NO_LISTENER] = { "partition", "would get a leader that lacks a listener" },
	[EFFECT_AT_MIN_ISR] = { "partition", "would be at min ISR" },
	[EFFECT_MOVE_STALLS] = { "move", "would stall" },
	[EFFECT_DELETION_STALLS] = { "partition", "would stall a deletion" },
	[EFFECT_LEADER_MOVES] = { "leader", "would move" },
};

/* "brokers 3, 4", "controller 101" or "nodes 3, 101" */
static const char *nodes_text(const struct cluster *cl, const struct ids *nodes, struct arena *ar)
{
	size_t n_controllers = 0;
	const char *noun;

	for (size_t i = 0; i < nodes->n; i++)
		n_controllers += !cluster_broker_find(cl, nodes->v[i]) &&
			quorum_voter_find(&cl->kraft.quorum, nodes->v[i]);
	noun = n_controllers == 0 ? "broker" : n_controllers == nodes->n ? "controller" : "node";
	return arena_printf(
		ar, "%s%s %s", noun, nodes->n == 1 ? "" : "s", ids_listed(nodes, NODES_SHOWN, ar));
}

static void begin_sentence(struct strbuf *sb)
{
	strbuf_put(sb, sb->len > 0 ? " " : "");
}

/* ---- effects ---- */

/* "2 partitions would be offline: solo, tmp." */
static void put_harm(struct strbuf *sb, const struct whatif *wi, enum effect_kind kind,
	bool is_accepted, struct arena *ar)
{
	const char *topics = "", *last = NULL;
	size_t n = 0, n_topics = 0;

	for (const struct effect *effect = wi->effects; effect && effect < wi->effects + wi->n;
		effect++) {
		if (effect->kind != kind || effect->is_accepted != is_accepted)
			continue;
		n++;
		if (effect->topic != last && n_topics++ < TOPICS_SHOWN)
			topics =
				arena_printf(ar, "%s%s%s", topics, last ? ", " : "", effect->topic);
		last = effect->topic;
	}
	if (n == 0)
		return;
	begin_sentence(sb);
	strbuf_put(sb, is_accepted ? "You accept that " : "");
	strbuf_printf(sb, "%s %s: %s", str_counted(ar, n, effect_texts[kind].noun),
		effect_texts[kind].text, topics);
	if (n_topics > TOPICS_SHOWN)
		strbuf_printf(
			sb, " and %s", str_counted(ar, n_topics - TOPICS_SHOWN, "more topic"));
	strbuf_putc(sb, '.');
}

static const struct effect *find_blocker(const struct whatif *wi, const char *topic)
{
	for (size_t i = 0; i < wi->n; i++)
		if (effect_blocks(&wi->effects[i]) && !effect_is_of_next_leader(&wi->effects[i]) &&
			str_same(wi->effects[i].topic, topic))
			return &wi->effects[i];
	return NULL;
}

/* Of the blocking effects of this kind, the first with the most lost records. NULL: none. */
static const struct effect *find_worst(const struct whatif *wi, enum effect_kind kind)
{
	const struct effect *worst = NULL;

	for (size_t i = 0; i < wi->n; i++) {
		const struct effect *effect = &wi->effects[i];

		if (effect->kind != kind || !effect_blocks(effect))
			continue;
		if (!worst || effect->lost_records > worst->lost_records)
			worst = effect;
	}
	return worst;
}

static const char *cause_text(const struct whatif *wi, struct arena *ar)
{
	const struct effect *loss = find_worst(wi, EFFECT_DATA_LOSS);
	const struct effect *unreachable = find_worst(wi, EFFECT_NO_LISTENER);
	SCOPED_STRBUF(sb);

	if (loss)
		strbuf_put(&sb, loss->loss);
	if (unreachable) {
		const char *name = unreachable->listener;

		begin_sentence(&sb);
		strbuf_printf(&sb,
			"Broker %d lacks the listener %s. Its clients couldn't read or write these "
			"partitions.",
			unreachable->next_leader, name ? STR_QUOTE(name, 60) : "that kafops uses");
	}
	return strbuf_to_arena(&sb, ar);
}

/* During an upgrade the leaders differ, and the worse case counts. */
static void put_stopped_clients(
	struct strbuf *sb, const struct cluster *cl, const struct whatif *wi)
{
	const struct effect *worst = NULL;

	for (size_t i = 0; i < wi->n; i++)
		if (wi->effects[i].kind == EFFECT_UNDER_MIN_ISR && !wi->effects[i].is_accepted &&
			(!worst || kafka_caps_min_isr(cl, worst->next_leader) == KNOW_ABSENT))
			worst = &wi->effects[i];
	if (worst)
		strbuf_printf(sb, " That stops %s.", kafka_stopped_clients(cl, worst->next_leader));
}

static const char *harm_text(const struct cluster *cl, const struct whatif *wi, struct arena *ar)
{
	const struct effect *quorum = find_blocker(wi, QUORUM_TOPIC);
	SCOPED_STRBUF(sb);

	if (quorum)
		strbuf_printf(&sb, "The quorum needs %d of %s, and would have %u.", quorum->min_isr,
			str_counted(ar, (uint64_t)quorum->n_replicas, "controller"),
			quorum->isr_after.n);
	for (enum effect_kind kind = EFFECT_UNCLEAN_LEADER; kind < EFFECT_AT_MIN_ISR; kind++)
		put_harm(&sb, wi, kind, false, ar);
	put_stopped_clients(&sb, cl, wi);
	if (find_blocker(wi, "__consumer_offsets"))
		strbuf_put(&sb, " Consumer groups would fail.");
	if (find_blocker(wi, "__transaction_state"))
		strbuf_put(&sb, " Transactions would fail.");
	if (find_blocker(wi, "__share_group_state"))
		strbuf_put(&sb, " Share groups would fail.");
	if (find_blocker(wi, "__remote_log_metadata"))
		strbuf_put(&sb, " Tiered storage would stall.");
	return strbuf_to_arena(&sb, ar);
}

static const char *rest_text(const struct whatif *wi, struct arena *ar)
{
	size_t counts[EFFECT_KINDS] = { 0 };
	SCOPED_STRBUF(sb);

	for (const struct effect *effect = wi->effects; effect && effect < wi->effects + wi->n;
		effect++) {
		if (effect->kind == EFFECT_LEADER_MOVES && effect->next_leader == BROKER_NONE)
			strbuf_put(&sb, "The controllers would elect a new leader.");
		else
			counts[effect->kind]++;
	}
	for (enum effect_kind kind = EFFECT_AT_MIN_ISR; kind < EFFECT_KINDS; kind++) {
		if (counts[kind] == 0)
			continue;
		begin_sentence(&sb);
		strbuf_printf(&sb, "%s %s.", str_counted(ar, counts[kind], effect_texts[kind].noun),
			effect_texts[kind].text);
	}
	for (enum effect_kind kind = EFFECT_UNCLEAN_LEADER; kind < EFFECT_AT_MIN_ISR; kind++)
		put_harm(&sb, wi, kind, true, ar);
	return strbuf_to_arena(&sb, ar);
}

/* ---- advice ---- */

static const char *outage_advice(
	const struct cluster *cl, const struct whatif *wi, size_t n_nodes, struct arena *ar)
{
	const struct effect *worst = NULL;

	for (const struct effect *effect = wi->effects; effect && effect < wi->effects + wi->n;
		effect++)
		if (effect_blocks(effect) && effect->is_lasting &&
			!effect_is_of_next_leader(effect) && (!worst || effect->kind < worst->kind))
			worst = effect;
	if (!worst)
		return "";
	if (worst->kind == EFFECT_QUORUM_LOST)
		return n_nodes > 1 ? "Stop fewer controllers at a time, or add controllers."
				   : "Add controllers, or plan for an outage.";
	if (kafka_pins_min_isr(cl, cluster_topic_find(cl, worst->topic)))
		return arena_printf(ar,
			"Topic %s has an offline partition. End that outage first: see kafops "
			"rescue.",
			worst->topic);
	if (worst->min_isr_setting > worst->n_replicas)
		return arena_printf(ar,
			"Topic %s has %s and min.insync.replicas %d. Give it %lld replicas, "
			"or plan for an outage. During that move, lower the setting to %d.",
			worst->topic, str_counted(ar, (uint64_t)worst->n_replicas, "replica"),
			worst->min_isr_setting, worst->min_isr_setting + (long long)n_nodes,
			(int)worst->n_replicas);
	return arena_printf(ar, "Topic %s has %s%s. %s%s, or plan for an outage.", worst->topic,
		str_counted(ar, (uint64_t)worst->n_replicas, "replica"),
		worst->min_isr > 1 ? arena_printf(ar, " and min ISR %d", worst->min_isr) : "",
		n_nodes > 1 ? "Stop fewer brokers at a time, add replicas" : "Add replicas",
		worst->min_isr > 1 && worst->n_replicas > 1 ? ", lower min.insync.replicas" : "");
}

/* No setting brings back the records that a follower has deleted. */
static void put_loss_advice(struct strbuf *sb, const struct effect *loss, const char *connection)
{
	begin_sentence(sb);
	if (loss->isr_after.n > 1)
		strbuf_printf(sb,
			"To keep the records, first put that broker last: kafops plan%s --demote "
			"%d",
			connection, loss->next_leader);
	else
		strbuf_printf(sb,
			"To keep the records, first replace that replica: kafops plan%s --drain %d",
			connection, loss->next_leader);
	SCOPED_STRBUF(pattern);

	pattern_add_topic(&pattern, loss->topic);
	strbuf_put(sb, " --topic ");
	strbuf_put_shell(sb, pattern.s);
}

static const char *lasting_advice(const struct stop_question *question, const struct whatif *wi,
	const char *connection, struct arena *ar)
{
	const struct effect *loss = find_worst(wi, EFFECT_DATA_LOSS);
	const struct effect *unreachable = find_worst(wi, EFFECT_NO_LISTENER);
	SCOPED_STRBUF(sb);

	strbuf_put(&sb, outage_advice(question->cl, wi, question->nodes.n, ar));
	if (unreachable) {
		begin_sentence(&sb);
		strbuf_printf(
			&sb, "Add the listener to broker %d first.", unreachable->next_leader);
	}
	if (loss)
		put_loss_advice(&sb, loss, connection);
	return strbuf_to_arena(&sb, ar);
}

static const char *wait_advice(const struct cluster *cl, const struct whatif *wi, struct arena *ar)
{
	struct ids to_start = { 0 };
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < wi->to_start.n; i++) {
		const char *advice = quorum_observer_advice(cl, wi->to_start.v[i], ar);

		if (advice)
			strbuf_printf(&sb, "%s%s", sb.len > 0 ? " " : "", advice);
		else
			ids_push(&to_start, wi->to_start.v[i]);
	}
	if (to_start.n > 0) {
		begin_sentence(&sb);
		strbuf_printf(&sb, "Start or repair %s first.", nodes_text(cl, &to_start, ar));
	}
	ids_fini(&to_start);
	if (wi->to_sync.n > 0) {
		begin_sentence(&sb);
		strbuf_printf(&sb, "Wait until %s %s caught up.", nodes_text(cl, &wi->to_sync, ar),
			wi->to_sync.n == 1 ? "has" : "have");
	}
	if (wi->awaits_moves) {
		begin_sentence(&sb);
		strbuf_put(&sb, "Wait for the moves of these partitions.");
	}
	if (wi->awaits_count) {
		begin_sentence(&sb);
		strbuf_put(&sb, "Try again, because the offsets may show that no record is lost.");
	}
	return strbuf_to_arena(&sb, ar);
}

/* ---- doubts ---- */

struct doubt_text {
	const char *what, *advice;
};

[[gnu::format(printf, 3, 4)]]
static struct doubt_text doubt_printf(struct arena *ar, const char *advice, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	const char *what = arena_vprintf(ar, fmt, ap);
	va_end(ap);
	return (struct doubt_text){ .what = what, .advice = advice };
}

/* Says why kafops can't check that a next leader keeps all records. */
static const char *next_leader_doubt(const struct whatif_doubt *doubt, struct arena *ar)
{
	if (doubt->kind == STOP_NO_SETTINGS)
		return arena_printf(ar,
			"A next leader may keep fewer records, and the settings of broker %d are "
			"unknown",
			doubt->node);
	if (doubt->kind == STOP_NO_SIZES)
		return arena_printf(ar,
			"A next leader may have deleted records already, and the log dirs of "
			"broker %d are unknown",
			doubt->node);
	return arena_printf(ar,
		"Broker %d has a smaller replica of topic %s, and kafops can't check whether it "
		"has deleted records",
		doubt->node, doubt->topic);
}

static const char again[] = "Try again in a moment.";

static struct doubt_text pending_text(const struct whatif_doubt *doubt, struct arena *ar)
{
	if (doubt->why)
		return doubt_printf(ar,
			"If that lasts, a broker has old metadata. Check the controller's log.",
			"Broker %d disagrees with the other brokers", doubt->node);
	if (doubt->node != BROKER_NONE)
		return doubt_printf(ar, again, "Broker %d hasn't answered yet", doubt->node);
	return (struct doubt_text){ "kafops is waiting for newer data", again };
}

static struct doubt_text doubt_text(const struct whatif_doubt *doubt, struct arena *ar)
{
	const char *rights = doubt->is_lasting ? "Check the rights of this login." : again;
	int32_t node = doubt->node;

	switch (doubt->kind) {
	case STOP_OTHER_CLUSTER:
		return (struct doubt_text){ "The profile expects another cluster",
			"Check the profile's servers and its cluster-id." };
	case STOP_STALE:
		return (struct doubt_text){ "The data may be old", "Try again when it is live." };
	case STOP_UNREACHED:
		return (struct doubt_text){
			"No broker answers, so a dead broker may still look in sync",
			"Check the connection with kafops info."
		};
	case STOP_NO_QUORUM:
		return (struct doubt_text){ "The controllers are unknown", rights };
	case STOP_UNKNOWN_ID:
		return doubt_printf(ar, "See the ids with kafops brokers.",
			"No broker or controller has the id %d", node);
	case STOP_UNREAD:
		return doubt_printf(ar, doubt->why ? "See kafops status." : again,
			"The state of topic %s is unknown", doubt->topic);
	case STOP_OTHER_SERVER:
		return (struct doubt_text){
			"This server isn't Apache Kafka, so it may report a replica as in sync "
			"that isn't",
			"Check its replicas with the server's own tools."
		};
	case STOP_LATE_ISR:
		return doubt_printf(ar, "Use --zookeeper.",
			"Before Kafka 2.7, brokers report an ISR up to a minute late. The "
			"protocol version of broker %d is %s",
			node, doubt->is_lasting && !doubt->why ? "older" : "unknown");
	case STOP_NO_MIN_ISR:
		return doubt_printf(ar, rights, "The min ISR of topic %s is unknown", doubt->topic);
	case STOP_UNPROBED:
		return (struct doubt_text){ "Can't check whether ZooKeeper works", rights };
	case STOP_NO_DIRS:
		return doubt_printf(ar, rights,
			"Broker %d may have topics that aren't listed, and its log dirs "
			"are unknown",
			node);
	case STOP_UNLISTED:
		return doubt_printf(ar,
			"Use a login that may describe all topics, or wait for the deletions.",
			"Broker %d has replicas of topics that " UNLISTED_WHY, node);
	case STOP_NO_CONTROLLER:
		if (doubt->why)
			return (struct doubt_text){ "Can't read /controller",
				"See kafops status." };
		return (struct doubt_text){ "No controller works, so no leader would move", again };
	case STOP_CRITICAL_PROBLEM:
		return (struct doubt_text){ "The cluster has a critical problem",
			"Read the problem in the overview first. A restart can make it worse." };
	case STOP_UNPROBED_CONTROLLER:
		return (struct doubt_text){ "Can't check whether the controller works", rights };
	case STOP_SHORT_ISR:
		return doubt_printf(ar, again,
			"The min ISR of topic %s is unknown, and not "
			"all of its other replicas are in sync",
			doubt->topic);
	case STOP_NO_SETTINGS:
	case STOP_NO_SIZES:
	case STOP_NO_CONFIG:
	case STOP_NO_OFFSETS:
		return (struct doubt_text){ next_leader_doubt(doubt, ar), rights };
	case STOP_PENDING:
	case STOP_NO_DOUBT:
		break;
	}
	return pending_text(doubt, ar);
}

static void put_doubt(struct strbuf *sb, const struct whatif_doubt *doubt, struct arena *ar)
{
	begin_sentence(sb);
	strbuf_put(sb, doubt_text(doubt, ar).what);
	if (doubt->why)
		strbuf_printf(sb, ": %s", doubt->why);
	strbuf_putc(sb, '.');
}

static void put_gap(struct strbuf *sb, const struct stop_gap *gap, struct arena *ar)
{
	put_doubt(sb, &gap->doubt, ar);
	if (gap->hides_defaults && gap->doubt.kind != STOP_NO_SETTINGS)
		strbuf_put(sb, " A next leader may also keep fewer records.");
}

/* Each gap that the printed options accept is named. */
static const char *doubts_text(const struct whatif *wi, struct arena *ar)
{
	SCOPED_STRBUF(sb);

	if (wi->verdict == STOP_UNKNOWN && !wi->doubts_only_gaps) {
		put_doubt(&sb, &wi->doubt, ar);
	} else {
		for (size_t i = 0; i < wi->n_gaps; i++)
			if (!wi->gaps[i].is_accepted)
				put_gap(&sb, &wi->gaps[i], ar);
	}
	return strbuf_to_arena(&sb, ar);
}

static const char *skipped_text(const struct whatif *wi, struct arena *ar)
{
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < wi->n_gaps; i++) {
		if (!wi->gaps[i].is_accepted)
			continue;
		begin_sentence(&sb);
		strbuf_printf(&sb, "Not checked, because of --accept %s.", wi->gaps[i].name);
		put_gap(&sb, &wi->gaps[i], ar);
	}
	return strbuf_to_arena(&sb, ar);
}

static const char *down_text(const struct stop_question *question, struct arena *ar)
{
	const struct cluster *cl = question->cl;
	struct ids down = { 0 }, silent = { 0 };
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < cl->n_brokers; i++) {
		int32_t id = cl->brokers[i]->id;

		if (cluster_broker_is_silent(cl, cl->brokers[i]) || cl->brokers[i]->lacks_listener)
			ids_push(&silent, id);
		else if (cluster_broker_alive(cl, id) == KNOW_ABSENT)
			ids_push(&down, id);
	}
	for (size_t i = 0; i < cl->kraft.quorum.n_voters; i++)
		if (voter_is_lost(&cl->kraft.quorum.voters[i]) &&
			!voter_is_observer(&cl->kraft.quorum, &cl->kraft.quorum.voters[i]) &&
			!cluster_broker_find(cl, cl->kraft.quorum.voters[i].id))
			ids_push(&down, cl->kraft.quorum.voters[i].id);
	if (down.n > 0)
		strbuf_printf(&sb, "Down already: %s.", nodes_text(cl, &down, ar));
	if (silent.n > 0) {
		begin_sentence(&sb);
		strbuf_printf(&sb, "Unreachable, so counted as stopped: %s.",
			nodes_text(cl, &silent, ar));
	}
	ids_fini(&down);
	ids_fini(&silent);
	return strbuf_to_arena(&sb, ar);
}

/* NULL: the restart isn't the cure for an outage. */
static const char *offline_dir_advice(const struct stop_question *question, struct arena *ar)
{
	const struct cluster *cl = question->cl;
	size_t n_stopped =
		topic_count(&cl->totals, PT_OFFLINE) + topic_count(&cl->totals, PT_UNDER_MIN);
	const char *step = "Repair the disk or free space, and keep its data.";

	if (question->nodes.n != 1 || n_stopped == 0)
		return NULL;
	const struct broker *br = cluster_broker_find(cl, question->nodes.v[0]);

	if (!br || !br->up || !br->disks || disks_offline(br->disks) == 0 ||
		start_risk_of(cl, br->id).n_cut > 0)
		return NULL;
	if (broker_ran_out_of_space(br))
		step = "It was last seen full. " FREE_SPACE_STEP;
	return arena_printf(ar,
		"Only a restart brings back the offline log dir of broker %d. %s Then restart the "
		"broker, and plan for an outage until it is back.",
		br->id, step);
}

/* Some harm stays, but the brokers that are down make the outage larger. */
static const char *start_first_advice(
	const struct stop_question *question, const struct whatif *wi, struct arena *ar)
{
	const struct cluster *cl = question->cl;
	struct restart_outage outage = { 0 };
	struct ids down = { 0 };
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < wi->to_start.n; i++) {
		int32_t id = wi->to_start.v[i];

		if (cluster_broker_alive(cl, id) == KNOW_ABSENT && start_risk_of(cl, id).n_cut == 0)
			ids_push(&down, id);
	}
	if (question->nodes.n == 1)
		outage = restart_outage_of(cl, question->nodes.v[0], &(struct ids){ 0 });
	if (down.n > 0)
		strbuf_printf(&sb, "First start %s, and let the replicas catch up. ",
			nodes_text(cl, &down, ar));
	else if (outage.n_later < outage.n_now)
		strbuf_put(&sb, "First let the other replicas catch up. ");
	if (outage.n_later < outage.n_now)
		strbuf_printf(&sb, "The stop then leaves %s offline, instead of %s. ",
			str_counted(ar, outage.n_later, "partition"),
			UNITS_COUNT((int64_t)outage.n_now));
	ids_fini(&down);
	return strbuf_to_arena(&sb, ar);
}

struct whatif_text whatif_text_of(const struct stop_question *question, const struct whatif *wi,
	const char *connection, struct arena *ar)
{
	static const char *const headlines[] = { [STOP_SAFE] = "SAFE   You can stop",
		[STOP_WAIT] = "WAIT   It isn't safe yet to stop",
		[STOP_NEVER] = "NEVER SAFE   Waiting won't make it safe to stop",
		[STOP_UNKNOWN] = "UNKNOWN   kafops can't tell whether it is safe to stop" };
	bool has_no_probe = question->cl->reassigning_fact.know == KNOW_ABSENT;
	struct whatif_text text = { .doubt = doubts_text(wi, ar),
		.harm = harm_text(question->cl, wi, ar),
		.cause = cause_text(wi, ar),
		.advice = "",
		.skipped = skipped_text(wi, ar),
		.rest = rest_text(wi, ar),
		.down = down_text(question, ar) };

	text.headline = arena_printf(ar, "%s %s.", headlines[wi->verdict],
		nodes_text(question->cl, &question->nodes, ar));
	if (wi->verdict == STOP_SAFE && has_no_probe && cluster_controller_unchecked(question->cl))
		text.doubt = arena_printf(ar, "Can't check whether the controller works: %s.",
			cluster_controller_unchecked(question->cl));
	if (wi->verdict == STOP_WAIT)
		text.advice = wait_advice(question->cl, wi, ar);
	if (wi->verdict == STOP_NEVER)
		text.advice = offline_dir_advice(question, ar);
	if (!text.advice)
		text.advice = lasting_advice(question, wi, connection, ar);
	if (wi->verdict == STOP_NEVER)
		text.advice =
			arena_printf(ar, "%s%s", start_first_advice(question, wi, ar), text.advice);
	if (wi->verdict == STOP_UNKNOWN && wi->doubt.kind == STOP_SHORT_ISR)
		text.advice = wait_advice(question->cl, wi, ar);
	else if (wi->verdict == STOP_UNKNOWN)
		text.advice = doubt_text(&wi->doubt, ar).advice;
	if (cluster_controller_hangs(question->cl) && wi->doubt.kind != STOP_OTHER_CLUSTER) {
		bool is_new = problems_controller_is_new(question->problems, question->cl);

		text.doubt =
			arena_printf(ar, "The controller %s on broker %d, so no leader would move.",
				is_new ? "is starting" : "hangs", question->cl->controller.broker);
		if (cluster_may_be_migrating(question->cl))
			text.doubt = "No controller answers, so no leader would move.";
		text.advice = problems_hung_controller_advice(question->problems, question->cl, ar);
	}
	return text;
}
