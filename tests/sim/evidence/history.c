/* SPDX-License-Identifier: Apache-2.0 */
/* One history: a link, routine work, and a fault with its repair. One cache may be old meanwhile.
 */
#include <fnmatch.h>

#include "base/array.h"
#include "base/minmax.h"
#include "evidence.h"

/* With so many long names, the peers get only a sample, or Metadata is polled more rarely. */
enum { SAMPLED_NAMES = 45, MANY_NAMES = 190 };

int64_t draw(uint64_t *random, int64_t least, int64_t most)
{
	return least + (int64_t)(sim_random(random) % (uint64_t)(most - least + 1));
}

/* ---- the link ---- */

int64_t link_reading(const struct link *link)
{
	return 2 * (link->delay + link->transfer + link->work);
}

int64_t link_most_age(const struct link *link)
{
	return KAFKA_MS + 3000 + 2 * link_reading(link);
}

int64_t link_patience(const struct link *link)
{
	return 6000 + 6 * link_reading(link) + 2 * link->lookup;
}

int64_t link_first_patience(const struct link *link)
{
	return link_patience(link) + 3000 + 5 * link_reading(link) + 2 * link->lookup;
}

static const struct {
	const char *name;
	struct link least, most;
} links[] = {
	{ .name = "fast" },
	{ "near", .most = { .delay = 100, .transfer = 200 } },
	{ "narrow", { .transfer = 500 }, { .delay = 100, .transfer = 1100 } },
	{ "far", { .delay = 100 }, { .delay = 700, .transfer = 300 } },
	{ "busy", { .work = 1000 }, { .work = 2000 } },
	{ "slow names", { .lookup = 1000 }, { .lookup = 6000 } },
};

static const char *choose_link(struct history *history)
{
	uint64_t *random = &history->random;
	int64_t kind = draw(random, 0, array_length(links) - 1);
	struct link least = links[kind].least, most = links[kind].most;

	history->link.delay = draw(random, least.delay, most.delay);
	history->link.transfer = draw(random, least.transfer, most.transfer);
	history->link.work = draw(random, least.work, most.work);
	history->link.lookup = draw(random, least.lookup, most.lookup);
	return links[kind].name;
}

/* ---- steps ---- */

static bool by_chance(struct history *history, int percent)
{
	return draw(&history->random, 0, 99) < percent;
}

static void rest(struct history *history, int64_t least, int64_t most)
{
	task_sleep(draw(&history->random, least, most));
}

static int id_of(const struct history *history, int broker)
{
	return history->cluster.first_id + broker;
}

static int draw_broker(struct history *history, unsigned set)
{
	int broker;

	do
		broker = (int)draw(&history->random, 0, history->cluster.n_brokers - 1);
	while (!(set & bit(broker)));
	return broker;
}

static unsigned all_brokers(const struct history *history)
{
	return bit(history->cluster.n_brokers) - 1;
}

/* A fault lasts until a screen without it is wrong. */
static void last(struct history *history, int64_t longer)
{
	const struct true_state *state = true_now(&history->cluster);

	if (!history->cluster.is_kraft && history->stale == state->controller)
		longer = MAX(longer, COMPARE_MS);
	task_sleep(link_most_age(&history->link) + longer);
	rest(history, 2000, 4000);
}

/* The first replica in sync gets a partition whose leader has left the ISR. */
static void set_isr(struct true_partition *partition, unsigned isr)
{
	partition->isr = (uint8_t)isr;
	partition->epoch++;
	for (int i = 0; !(isr & bit(partition->leader)); i++)
		partition->leader = partition->replicas[i];
}

/* The last replica stays in the ISR. */
static void leave_isrs(struct history *history, struct true_state *next, int broker)
{
	for (int i = 0; i < history->cluster.n_partitions; i++) {
		struct true_partition *partition = &next->partitions[i];

		if (partition->isr == bit(broker) && partition->leader == broker) {
			partition->leader = NOBODY;
			partition->epoch++;
		} else if (partition->isr != bit(broker) && (partition->isr & bit(broker))) {
			set_isr(partition, partition->isr & ~bit(broker));
		}
	}
}

static void unregister(struct history *history, int broker, bool is_cut_off)
{
	struct true_state *next = change_begin(history);

	next->unregistered |= bit(broker);
	if (is_cut_off)
		next->cut_off |= bit(broker);
	else if (!(next->paused & bit(broker)))
		next->dead |= bit(broker);
	leave_isrs(history, next, broker);
	if (next->controller == broker)
		next->controller = draw_broker(history, ~(next->unregistered | next->dead));
	change_end(history, "broker %d is unregistered%s, and the controller is %d",
		id_of(history, broker), is_cut_off ? " but runs" : "",
		id_of(history, next->controller));
}

static void bring_back(struct history *history, int broker)
{
	struct true_state *next = change_begin(history);

	next->unregistered &= ~bit(broker);
	next->dead &= ~bit(broker);
	next->paused &= ~bit(broker);
	next->cut_off &= ~bit(broker);
	for (int i = 0; i < history->cluster.n_partitions; i++)
		if (next->partitions[i].isr == bit(broker))
			set_isr(&next->partitions[i], bit(broker));
	change_end(history, "broker %d is back", id_of(history, broker));
	rest(history, 300, 2000);
}

/* A leader adds a follower without a new epoch. */
static void catch_up(struct history *history)
{
	struct true_state *next = change_begin(history);

	for (int i = 0; i < history->cluster.n_partitions; i++) {
		struct true_partition *partition = &next->partitions[i];

		partition->isr = (uint8_t)(replicas_of(partition) & ~bit(partition->adding));
	}
	change_end(history, "all replicas are in sync");
}

static void crash_broker(struct history *history, int broker)
{
	change_begin(history)->dead |= bit(broker);
	change_end(history, "broker %d crashes", id_of(history, broker));
	rest(history, 2000, 6000);
	unregister(history, broker, false);
}

/* ---- routine work ---- */

static void start_moves(struct history *history)
{
	struct true_state *next = change_begin(history);

	for (int i = 0; i < history->cluster.n_partitions; i++) {
		struct true_partition *partition = &next->partitions[i];
		unsigned spare = all_brokers(history) & ~replicas_of(partition);

		if (!spare || !by_chance(history, 20))
			continue;
		partition->removing = (int8_t)draw_broker(history, replicas_of(partition));
		partition->adding = (int8_t)draw_broker(history, spare);
		partition->replicas[partition->n_replicas++] = partition->adding;
	}
	change_end(history, "moves start");
}

static void end_moves(struct history *history)
{
	if (!true_now(&history->cluster)->has_move)
		return;
	struct true_state *next = change_begin(history);
	bool is_cancelled = by_chance(history, 30);

	for (int i = 0; i < history->cluster.n_partitions; i++) {
		struct true_partition *partition = &next->partitions[i];
		int leaving = is_cancelled ? partition->adding : partition->removing, n = 0;

		if (leaving == NOBODY)
			continue;
		for (int k = 0; k < partition->n_replicas; k++)
			if (partition->replicas[k] != leaving)
				partition->replicas[n++] = partition->replicas[k];
		partition->n_replicas = (int8_t)n;
		partition->adding = partition->removing = NOBODY;
		set_isr(partition, replicas_of(partition));
	}
	change_end(history, is_cancelled ? "the moves are cancelled" : "the moves end");
	rest(history, 0, 2000);
}

static void elect(struct history *history)
{
	struct true_state *next = change_begin(history);

	for (int i = 0; i < history->cluster.n_partitions; i++) {
		struct true_partition *partition = &next->partitions[i];
		int leader = draw_broker(history, partition->isr);

		partition->epoch += leader != partition->leader;
		partition->leader = (int8_t)leader;
	}
	change_end(history, "leaders are elected");
}

static void create_topic(struct history *history)
{
	const struct true_cluster *cluster = &history->cluster;
	struct true_state *next = change_begin(history);
	int topic = cluster->n_topics - 1;

	next->has_topic[topic] = true;
	for (int i = cluster->topics[topic].first; i < cluster->n_partitions; i++)
		next->partitions[i] = cluster->states[0].partitions[i];
	change_end(history, "a topic is created");
}

static void delete_topic(struct history *history)
{
	int topic = history->cluster.n_topics - (int)draw(&history->random, 2, 10);

	change_begin(history)->has_topic[topic] = false;
	change_end(history, "%s is deleted", history->cluster.topics[topic].name);
}

/* On KRaft, Metadata names any broker. */
static void move_controller(struct history *history)
{
	int broker = draw_broker(history, ~0u);

	change_begin(history)->controller = broker;
	change_end(history, "Metadata names controller %d", id_of(history, broker));
}

static void do_routine_work(struct history *history)
{
	void (*work[])(struct history *) = { start_moves, elect, create_topic, delete_topic,
		move_controller };

	for (int n = array_length(work); n > 2; n--) {
		int64_t chosen = draw(&history->random, 0, n - 1);

		work[chosen](history);
		work[chosen] = work[n - 1];
		rest(history, 0, 2000);
	}
}

/* ---- faults ---- */

static void no_fault(struct history *history)
{
	last(history, 0);
}

static void shrunk_isr(struct history *history)
{
	struct true_cluster *cluster = &history->cluster;
	bool is_sampled = !cluster->is_kraft && cluster->n_topics > SAMPLED_NAMES;
	struct true_state *next = change_begin(history);
	int topic = cluster->n_topics - 2;

	while (!next->has_topic[topic])
		topic--;
	struct true_partition *partition = &next->partitions[cluster->topics[topic].first];

	history->partner = partition->leader;
	history->hides_shrink = is_sampled && history->stale == next->controller;
	partition->isr = (uint8_t)bit(partition->leader);
	change_end(history, "the ISR of %s-0 shrinks to %d", cluster->topics[topic].name,
		id_of(history, partition->leader));
	last(history, 0);
	catch_up(history);
}

static void repair(struct history *history)
{
	last(history, 0);
	bring_back(history, history->victim);
	catch_up(history);
}

static void clean_restart(struct history *history)
{
	leave_isrs(history, change_begin(history), history->victim);
	change_end(history, "broker %d shuts down", id_of(history, history->victim));
	rest(history, 100, 2000);
	unregister(history, history->victim, false);
	repair(history);
}

static void crash(struct history *history)
{
	crash_broker(history, history->victim);
	repair(history);
}

static void two_crashes(struct history *history)
{
	crash_broker(history, history->victim);
	crash_broker(history, history->partner);
	last(history, 0);
	bring_back(history, history->victim);
	bring_back(history, history->partner);
	catch_up(history);
}

static void paused_broker(struct history *history)
{
	change_begin(history)->paused = bit(history->victim);
	change_end(history, "broker %d is paused", id_of(history, history->victim));
	rest(history, 6000, 9000);
	unregister(history, history->victim, false);
	repair(history);
}

static void cut_off_broker(struct history *history)
{
	unregister(history, history->victim, true);
	repair(history);
}

static void hung_controller(struct history *history)
{
	change_begin(history)->controller_hangs = true;
	change_end(history, "the controller hangs");
	last(history, PROBE_MS);
	change_begin(history)->controller_hangs = false;
	change_end(history, "the controller works");
}

/* A KRaft controller has its state in memory before it is elected. */
static void loading_controller(struct history *history)
{
	if (history->cluster.is_kraft) {
		hung_controller(history);
		return;
	}
	struct true_state *next = change_begin(history);

	next->controller = draw_broker(history, ~bit(next->controller));
	next->controller_loads = true;
	change_end(history, "controller %d is elected, and loads its state",
		id_of(history, next->controller));
	rest(history, 8000, 40000);
	change_begin(history)->controller_loads = false;
	change_end(history, "the controller works");
}

static void drop_packets(struct history *history, unsigned brokers, int64_t most)
{
	change_begin(history)->unreachable = brokers;
	change_end(history, "the network drops the packets of the brokers 0x%x", brokers);
	rest(history, 8000, most);
	change_begin(history)->unreachable = 0;
	change_end(history, "the network works");
}

static void lost_network(struct history *history)
{
	drop_packets(history, all_brokers(history), 30000);
}

static void unreachable_broker(struct history *history)
{
	drop_packets(history, bit(history->victim), 50000);
}

static void suspended_console(struct history *history)
{
	change_begin(history)->is_suspended = true;
	change_end(history, "the console is suspended");
	rest(history, 1000, 40000);
	change_begin(history)->is_suspended = false;
	change_end(history, "the console continues");
	last(history, 0);
}

static const struct {
	const char *name;
	void (*play)(struct history *history);
} faults[] = {
	{ "no fault", no_fault },
	{ "shrunk ISR", shrunk_isr },
	{ "clean restart", clean_restart },
	{ "crash", crash },
	{ "two crashes", two_crashes },
	{ "paused broker", paused_broker },
	{ "cut-off broker", cut_off_broker },
	{ "hung controller", hung_controller },
	{ "loading controller", loading_controller },
	{ "lost network", lost_network },
	{ "unreachable broker", unreachable_broker },
	{ "suspended console", suspended_console },
};

/* ---- the whole ---- */

static void age_cache(struct history *history, bool is_frozen)
{
	struct true_state *next = change_begin(history);

	history->cluster.lag = draw(&history->random, 3000, 20000);
	if (is_frozen) {
		next->frozen = bit(history->stale);
		change_end(history, "the cache of %d freezes", id_of(history, history->stale));
	} else {
		next->lagging = bit(history->stale);
		change_end(history, "the cache of %d lags by %lld ms",
			id_of(history, history->stale), (long long)history->cluster.lag);
	}
	rest(history, 0, 2000);
}

static void renew_cache(struct history *history)
{
	rest(history, 0, 3000);
	struct true_state *next = change_begin(history);

	next->frozen = next->lagging = 0;
	change_end(history, "the cache is current");
}

/* The cluster stays healthy meanwhile. A watcher may first have to end its previous question. */
static void expect_answer(const struct watcher *watcher, int64_t since)
{
	struct history *history = watcher->history;
	int64_t limit = 2 * (link_first_patience(&history->link) + HEALTHY_MS) + KAFKA_MS;

	while (watcher->answered < since && history->sim->now < since + limit)
		task_sleep(100);
	if (watcher->answered < since)
		sim_fail(history->sim, "no answer when healthy: %s has none within %lld ms",
			watcher_names[watcher->kind], (long long)limit);
}

static int choose_size(struct history *history)
{
	if (history->link.transfer >= 500 && by_chance(history, 30))
		return MANY_NAMES;
	return by_chance(history, 15) ? SAMPLED_NAMES : 0;
}

static void start_watchers(struct history *history)
{
	static const enum watcher_kind commands[] = { WATCHER_STATUS, WATCHER_STATUS, WATCHER_STOP,
		WATCHER_STOP, WATCHER_WAIT };
	int64_t command = draw(&history->random, 0, array_length(commands) - 1);

	task_sleep(100);
	watcher_start(&history->console, history, WATCHER_CONSOLE);
	watcher_start(&history->command, history, commands[command]);
	expect_answer(&history->console, 0);
}

static void end_watchers(struct history *history)
{
	int64_t since = history->sim->now + KAFKA_MS;

	expect_answer(&history->console, since);
	expect_answer(&history->command, since);
	history->has_ended = true;
	watcher_end(&history->console);
	watcher_end(&history->command);
	history->has_link = false;
	watcher_report(&history->command);
}

static bool is_wanted(const struct history *history)
{
	SCOPED_STRBUF(pattern);

	strbuf_printf(&pattern, "*%s*", history->wanted);
	return fnmatch(pattern.s, history->title, FNM_EXTMATCH) == 0;
}

void history_play(void *arg)
{
	static const char *const caches[] = { "current", "lagging", "frozen" };
	struct history *history = arg;
	int64_t fault = draw(&history->random, 0, array_length(faults) - 1);
	int64_t cache = draw(&history->random, 0, array_length(caches) - 1);
	const char *link = choose_link(history);

	history->cluster.is_kraft = by_chance(history, 50);
	cluster_begin(history, choose_size(history));
	history->metadata_bytes = answer_metadata_bytes(&history->cluster);
	history->victim = draw_broker(history, ~0u);
	history->partner = draw_broker(history, ~bit(history->victim));
	history->stale = draw_broker(history, ~bit(history->victim) & ~bit(history->partner));
	if (cache == 0)
		history->stale = NOBODY;
	history->has_link = by_chance(history, 70);
	str_printf(history->title, sizeof(history->title), "%s, %s, %s link, %s cache",
		history->cluster.is_kraft ? "KRaft" : "ZooKeeper mode", faults[fault].name, link,
		caches[cache]);
	if (!is_wanted(history))
		return;
	sim_say(history->sim,
		"%d brokers, controller %d, %d topics; delay %lld, transfer %lld, work %lld, "
		"lookup %lld",
		history->cluster.n_brokers, id_of(history, true_now(&history->cluster)->controller),
		history->cluster.n_topics, (long long)history->link.delay,
		(long long)history->link.transfer, (long long)history->link.work,
		(long long)history->link.lookup);
	start_watchers(history);
	history->has_link = true;
	do_routine_work(history);
	if (by_chance(history, 70))
		end_moves(history);
	if (history->stale != NOBODY)
		age_cache(history, cache == 2);
	faults[fault].play(history);
	end_moves(history);
	if (history->stale != NOBODY)
		renew_cache(history);
	end_watchers(history);
}
