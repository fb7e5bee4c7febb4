/* SPDX-License-Identifier: Apache-2.0 */
/* Gives a process's model what its adapters would: znodes in order, polled log dirs, all late. */
#include <string.h>
#include <sys/param.h>

#include "base/mem.h"
#include "core/model/model.h"
#include "core/zookeeper/zkpath.h"
#include "tests/sim/runs/world.h"

enum { POLL_MS = 5000, SETTINGS_MS = 60000, ALONE_MS = 2000, LAG_MS = 300, SLOW_MS = 4000 };
enum { HANG_MS = 10000 }; /* after this time, io/kafka gives a controller up */
enum { STORAGE_ERROR = 56, RECORD_BYTES = 1000 };

/* The two times of an event. */
#define NOW(w) (mono_ms){ (w)->now }, process_wall(w)

int64_t facts_draw_lag(struct process *pr)
{
	return pr->w->now < pr->slow_until ? SLOW_MS : draw(pr->w, -TICK, LAG_MS);
}

static void read_znode(struct process *pr, const struct znode_write *zn)
{
	struct world *w = pr->w;
	const char *names[BROKERS + TOPICS];
	size_t n = 0;

	if (w->locks_broker_configs && str_starts(zn->path, "/config/brokers/")) {
		model_apply(pr->md,
			event_from_znode(zn->path, ZNODE_NO_PERMISSION, "no permission", NULL, 0,
				NULL, pr->session, NOW(w)));
		return;
	}
	if (!zkpath_is_list(zkpath_parse(zn->path).kind)) {
		model_apply(pr->md,
			event_from_znode(zn->path, zn->data ? ZNODE_OK : ZNODE_ABSENT, NULL,
				zn->data, zn->data ? strlen(zn->data) : 0, &zn->stat, pr->session,
				NOW(w)));
		return;
	}
	for (const char *s = zn->data; *s; s += strcspn(s, " ") + 1)
		names[n++] = arena_strndup(w->ar, s, strcspn(s, " "));
	model_apply(pr->md,
		event_from_children(
			zn->path, ZNODE_OK, NULL, names, n, &zn->stat, pr->session, NOW(w)));
}

/* A session reads lists first, and partition states last. */
static int round_of(const char *path)
{
	return str_ends(path, "/state") ? 2 : !zkpath_is_list(zkpath_parse(path).kind);
}

static void set_session(struct process *pr, bool is_up)
{
	struct world *w = pr->w;
	struct conn_info conn = { .state = is_up ? CONN_UP : CONN_CONNECTING,
		.last_answer = { w->now } };

	pr->is_connected = is_up;
	if (w->is_polled)
		return;
	pr->session += is_up || !pr->session;
	model_apply(pr->md, event_conn(pr->session, NOW(w), &conn));
	if (!is_up)
		return;
	for (int round = 0; round < 3; round++)
		for (size_t i = 0; i < w->n_writes; i++)
			if (!w->writes[i].is_outdated && round_of(w->writes[i].path) == round)
				read_znode(pr, &w->writes[i]);
	pr->n_seen = w->n_writes;
	model_apply(pr->md, event_new(EV_LOADED, pr->session, NOW(w)));
}

static int64_t reported_size(const struct world *w, const struct sim_log *log)
{
	return log->is_short && w->defect != HIDES_SHORT_LOG ? log->bytes / 2 : log->bytes;
}

static void describe_dir(struct world *w, int32_t id, int dir, struct disks *ds)
{
	const struct sim_dir *state = &w->brokers[id].dirs[dir];
	bool has_volume = w->version >= KAFKA_VERSION(3, 3) && !state->is_offline;
	int64_t other = w->defect == HIDES_FULL_DISK ? 0 : state->other_bytes;
	int64_t room = MAX(w->volume - dir_used(w, id, dir) + state->other_bytes - other, 0);
	int at = disks_add_dir(ds, dir_paths[dir], state->is_offline ? STORAGE_ERROR : 0,
		has_volume ? w->volume : -1, has_volume ? room : -1);

	if (state->is_offline)
		return;
	/* Older brokers report only logs, so there the other files are the log of a deleted topic.
	 */
	if (other && !has_volume) {
		disks_add_topic(ds, at, "deleted");
		disks_add_replica(ds, dir, false, other, -1);
	}
	EACH_PART (w, pt) {
		const struct sim_log *log = &pt->logs[id];

		/* A live broker deletes its replicas without waiting for the others. */
		if (w->is_polled && pt->topic->is_deleting && !part_is_moving(pt))
			continue;
		if (log->dir == dir || log->future_dir == dir)
			disks_add_topic(ds, at, pt->topic->name);
		if (log->dir == dir)
			disks_add_replica(ds, pt->id, false, reported_size(w, log), 0);
		else if (log->future_dir == dir)
			disks_add_replica(ds, pt->id, true, log->future_bytes,
				replica_is_online(w, pt, id)
					? (log->bytes - log->future_bytes) / RECORD_BYTES
					: -1);
	}
}

static struct event *describe_dirs(struct world *w, int32_t id)
{
	struct event *ev = event_of_broker(EV_DISKS, id, NULL, NOW(w));

	ev->u.disks = disks_new();
	for (int dir = 1; dir <= DIRS; dir++)
		describe_dir(w, id, dir, ev->u.disks);
	disks_finish(ev->u.disks);
	return ev;
}

static void add_setting(struct kafka_config *config, const char *key, const char *value)
{
	if (value)
		config->v[config->n++] =
			(struct kafka_setting){ mem_strdup(key), mem_strdup(value) };
}

static void add_rate(
	struct world *w, int32_t id, struct kafka_config *config, enum throttle_setting s)
{
	const char *value = w->brokers[id].applied[s];

	add_setting(
		config, throttle_setting_name(s), value && w->hides_rates ? SETTING_HIDDEN : value);
}

static struct event *describe_settings(struct world *w, int32_t id)
{
	struct event *ev = event_of_broker(EV_BROKER_SETTINGS, id, NULL, NOW(w));
	struct kafka_config *config = &ev->u.config;

	config->v = mem_array(7, sizeof(*config->v));
	add_rate(w, id, config, THROTTLE_FOLLOWER_RATE);
	add_setting(config, "inter.broker.protocol.version",
		arena_printf(w->ar, "%d.%d", w->version / 100, w->version % 100));
	add_setting(config, SETTING_BARRIER, w->brokers[id].shows_marker ? SETTING_HIDDEN : NULL);
	add_setting(config, "log.retention.bytes", "-1");
	add_setting(config, "log.retention.ms", "-1");
	add_setting(config, "min.insync.replicas", "1");
	add_rate(w, id, config, THROTTLE_DIR_RATE);
	if (!w->is_polled)
		return ev;
	ev->u.settings.has_defaults = true;
	config = &ev->u.settings.overrides;
	config->v = mem_array(3, sizeof(*config->v));
	add_rate(w, id, config, THROTTLE_FOLLOWER_RATE);
	add_setting(config, SETTING_BARRIER, w->brokers[id].shows_marker ? SETTING_HIDDEN : NULL);
	add_rate(w, id, config, THROTTLE_DIR_RATE);
	return ev;
}

/* At the times of io/polls/schedule. */
static bool poll_settings(struct process *pr, int32_t id)
{
	struct world *w = pr->w;
	struct poll *poll = &pr->polls[id];
	bool is_hastened = poll->settings_sent_at < pr->settings_from.ms;

	if (poll->link != LINK_UP || (w->now < poll->settings_at && !is_hastened))
		return false;
	poll->settings_sent_at = w->now;
	model_apply(pr->md, describe_settings(w, id));
	poll->settings_at =
		w->now + (poll->changed_at ? MIN(w->now - poll->changed_at, POLL_MS) : SETTINGS_MS);
	if (w->is_polled)
		poll->settings_at = MIN(poll->settings_at, w->now + ALONE_MS);
	return true;
}

/* Rule H1 of core/cluster/rules.md. */
static void report_hang(struct process *pr)
{
	struct world *w = pr->w;
	bool is_overdue = pr->list_asked_at && w->now >= pr->list_asked_at + HANG_MS;

	if (is_overdue && !model_cluster(pr->md)->has_stuck_list)
		model_apply(pr->md,
			event_of_broker(
				EV_REASSIGNING, w->controller, CONTROLLER_HANGS_TEXT, NOW(w)));
}

/* The answer passes through the controller's queue. The driver needs only its time. */
static void poll_controller(struct process *pr)
{
	struct world *w = pr->w;
	struct event *ev;

	if (pr->polls[w->controller].link != LINK_UP)
		pr->list_asked_at = 0;
	else if (!pr->list_asked_at && w->now >= pr->listed_at + (w->is_polled ? SECOND : POLL_MS))
		pr->list_asked_at = w->now;
	if (w->now < w->held_until)
		report_hang(pr);
	if (!pr->list_asked_at || w->now < w->held_until ||
		requests_are_queued(w, pr->list_asked_at))
		return;
	ev = event_of_broker(EV_REASSIGNING, w->controller, NULL, NOW(w));
	ev->u.reassigning.round_trip = w->now - pr->list_asked_at;
	if (w->is_polled)
		polled_list_moves(w, &ev->u.reassigning);
	model_apply(pr->md, ev);
	pr->listed_at = w->now;
	pr->list_asked_at = 0;
}

static void set_link(struct process *pr, int32_t id, uint8_t state)
{
	struct world *w = pr->w;
	struct link_info link = {
		.state = state, .last_answer = { w->now }, .least_version = w->version
	};

	event_free(&pr->polls[id].answer);
	pr->polls[id] = (struct poll){ .link = state, .changed_at = pr->polls[id].changed_at };
	model_apply(pr->md, event_link(id, &link, NOW(w)));
}

static bool poll_broker(struct process *pr, int32_t id)
{
	struct world *w = pr->w;
	struct poll *poll = &pr->polls[id];
	uint8_t link = pr->is_connected && w->brokers[id].is_running ? LINK_UP : LINK_FAILED;

	if (poll->link != link) {
		set_link(pr, id, link);
		return true;
	}
	bool is_hastened = !poll->answer && poll->sent_at < pr->sizes_from.ms;

	/* Without ZooKeeper, only Metadata names the brokers. */
	if (link != LINK_UP || (w->now < poll->at && !is_hastened) ||
		(w->is_polled && !cluster_brokers_are_known(model_cluster(pr->md))))
		return false;
	if (!poll->answer) {
		poll->answer = describe_dirs(w, id);
		poll->sent_at = w->now;
		poll->at = w->now + facts_draw_lag(pr);
		return false;
	}
	poll->answer->u.disks->round_trip = w->now - poll->answer->seen.ms;
	poll->answer->seen = (mono_ms){ w->now };
	poll->answer->seen_wall = process_wall(w);
	model_apply(pr->md, poll->answer);
	poll->answer = NULL;
	poll->at = w->now + draw(w, POLL_MS, 2 * POLL_MS);
	return true;
}

bool facts_deliver(struct process *pr)
{
	struct world *w = pr->w;
	bool is_up = w->now >= pr->cut_until, has_news = is_up != pr->is_connected;
	bool is_polling = false;

	if (has_news)
		set_session(pr, is_up);
	has_news |= w->is_polled && polled_deliver(pr);
	while (is_up && !w->is_polled && pr->n_seen < w->n_writes &&
		w->writes[pr->n_seen].at + facts_draw_lag(pr) <= w->now) {
		read_znode(pr, &w->writes[pr->n_seen++]);
		has_news = true;
	}
	EACH_BROKER (w, id) {
		has_news |= poll_broker(pr, id);
		has_news |= poll_settings(pr, id);
		is_polling |= pr->polls[id].link == LINK_UP &&
			(pr->polls[id].answer || !pr->polls[id].at);
	}
	poll_controller(pr);
	is_polling |= w->is_polled &&
		(cluster_is_stale(model_cluster(pr->md)) ||
			!fact_is_known(&model_cluster(pr->md)->reassigning_fact));
	if (is_up && !is_polling && !fact_is_known(&model_cluster(pr->md)->asked_fact))
		model_apply(pr->md, event_of_broker(EV_BROKERS_ASKED, BROKER_NONE, NULL, NOW(w)));
	return has_news;
}
