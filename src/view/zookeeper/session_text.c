/* SPDX-License-Identifier: Apache-2.0 */
#include "view/zookeeper/session_text.h"

#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "view/polled/polled_text.h"

/* A probe goes out every 2 s, so silence means that two have had no answer. */
enum { SILENT_MS = 5000, OTHER_CLUSTER_MS = 600000, HOUR_MS = 3600000 };

#define OPEN_BROKERS "Open the cluster with --bootstrap-server, and without --zookeeper"
#define FORWARD "Behind a jump host, use --zk-proxy or a port forward."
#define CLIENT_PORT "Is that ZooKeeper's client port? A TLS port needs --zk-tls-config-file."

static const char *const advice_for[CONN_CAUSES] = {
	[CONN_CAUSE_OTHER] = "",
	[CONN_CAUSE_NAME] = "Check the name. This host can't resolve it. " FORWARD,
	[CONN_CAUSE_REFUSED] = "Does ZooKeeper run there, and is that its client port? " FORWARD,
	[CONN_CAUSE_UNREACHABLE] = FORWARD,
	[CONN_CAUSE_OTHER_SERVICE] = CLIENT_PORT,
	[CONN_CAUSE_CLOSED] = CLIENT_PORT " Is maxClientCnxns reached?",
};

/* Since the last answer, or since the state began if there was none. */
static dur_ms silence(const struct zookeeper_facts *zk, mono_ms now)
{
	mono_ms from = zk->conn.last_answer.ms ? zk->conn.last_answer : zk->conn_seen;

	return from.ms && now.ms > from.ms ? mono_since(now, from) : 0;
}

enum cell_style zktext_state(const struct cluster *cl, mono_ms now, char out[SESSION_WORD_MAX])
{
	const struct zookeeper_facts *zk = &cl->zk;
	long long done = zk->load_done, total = zk->load_total, quiet = silence(zk, now);
	bool is_silent = zk->conn.last_answer.ms && quiet >= SILENT_MS;
	size_t size = SESSION_WORD_MAX;

	if (behaviour_of(cl)->is_polled)
		return polled_state(cl, now, out, size);
	if (zk->conn.state != CONN_UP && !zk->loaded_once)
		str_printf(out, size, zk->conn.state == CONN_CLOSED ? "closed" : "connecting");
	else if (zk->conn.state != CONN_UP && quiet < 1000)
		str_printf(out, size, "STALE");
	else if (zk->conn.state != CONN_UP)
		str_printf(out, size, "STALE %lld s", quiet / 1000);
	else if (!zk->loaded && total == 0)
		str_printf(out, size, "reading");
	else if (!zk->loaded)
		str_printf(out, size, "reading %lld %%", done < total ? done * 100 / total : 100);
	else if (is_silent)
		str_printf(out, size, "silent %lld s", quiet / 1000);
	else if (zk->conn.latency < 0)
		str_printf(out, size, "live");
	else
		str_printf(out, size, "live %lld ms", (long long)zk->conn.latency);
	if (zk->conn.state != CONN_UP)
		return zk->loaded_once || zk->conn.error[0] ? CELL_WRONG : CELL_BUSY;
	return !zk->loaded || is_silent ? CELL_BUSY : CELL_NORMAL;
}

static void put_lost(struct strbuf *sb, const struct zookeeper_facts *zk, mono_ms now, wall_ms wall)
{
	const struct conn_info *co = &zk->conn;
	char clock[UNITS_TEXT_MAX];

	units_moment(clock, (wall_ms){ wall.ms - silence(zk, now) }, wall);
	if (co->loss == CONN_LOSS_EXPIRED)
		strbuf_put(sb, "ZooKeeper session expired, reconnecting");
	else if (co->loss == CONN_LOSS_AUTH)
		strbuf_put(sb, "ZooKeeper rejected the credentials");
	else
		strbuf_printf(sb, "ZooKeeper unreachable since %s", clock);
	strbuf_printf(sb, ": %s%s%s", co->server[0] ? co->server : "no attempt yet",
		co->error[0] ? " " : "", co->error);
	if (co->tries > 0)
		strbuf_printf(sb, " (%d attempt%s)", co->tries, co->tries == 1 ? "" : "s");
}

static void put_wrong_root(struct strbuf *sb, const struct cluster *cl)
{
	bool no_root = cl->zk.root.know == KNOW_ABSENT;
	bool no_brokers = cl->broker_ids_fact.know == KNOW_ABSENT;
	const char *missing = cl->zk.root_missing, *path = missing ? missing : "/";

	if (cl->zk.root.know == KNOW_UNREADABLE)
		strbuf_printf(sb, "The chroot can't be read: %s", why_text(cl->zk.root_why));
	else if (cl->zk.root_why && !cl->cluster_id && (no_root || no_brokers))
		strbuf_printf(sb, "No Kafka cluster %s%s. %s", missing ? "at " : "here",
			missing ? missing : "", cl->zk.root_why);
	else if (no_root && cl->cluster_id)
		strbuf_printf(sb, "%s was deleted from ZooKeeper.", path);
	else if (no_root)
		strbuf_printf(sb, "%s doesn't exist in ZooKeeper. Check the chroot.", path);
	else if (no_brokers && cl->topics_fact.know != KNOW_PRESENT)
		strbuf_put(sb,
			"No /brokers here, so no Kafka. Is a chroot missing, as in "
			"zk1:2181/kafka?");
}

static void put_warning(struct strbuf *sb, const struct cluster *cl, wall_ms wall)
{
	const struct zookeeper_facts *zk = &cl->zk;

	if (cl->cluster_id_before && wall.ms - cl->cluster_id_changed.ms < OTHER_CLUSTER_MS)
		strbuf_printf(sb,
			"ANOTHER CLUSTER: %s has id %s, it was %s. Are these servers one ensemble?",
			zk->conn.server, cl->cluster_id ? cl->cluster_id : "?",
			cl->cluster_id_before);
	else if (zk->loaded_once && !zk->loaded)
		strbuf_printf(sb, "ZooKeeper %s. Reading again: dim values are old.",
			zk->conn.loss == CONN_LOSS_EXPIRED ? "session expired" : "connection lost");
	else if (zk->conn.readonly_server)
		strbuf_printf(sb, "READ-ONLY SERVER: %s has lost its quorum, data may be old",
			zk->conn.server);
	else if (zk->reassign_fact.know == KNOW_PRESENT &&
		(zk->reassign.shape == ZK_REASSIGN_NO_LIST ||
			zk->reassign.shape == ZK_REASSIGN_QUOTED_IDS))
		strbuf_put(sb, "The next controller election will fail. See view 1.");
	else if (cluster_has_left_zookeeper(cl))
		strbuf_put(sb,
			"MOVED TO KRAFT: ZooKeeper no longer shows all brokers of this cluster");
	else if (cluster_in_migration(cl))
		strbuf_put(
			sb, "KRaft migration: a KRaft controller is active, ZooKeeper has a copy");
}

bool zktext_banner(const struct cluster *cl, mono_ms now, wall_ms wall, char out[SESSION_TEXT_MAX])
{
	SCOPED_STRBUF(sb);

	if (cl->zk.conn.state == CONN_UP)
		put_wrong_root(&sb, cl);
	else if (cl->zk.loaded_once)
		put_lost(&sb, &cl->zk, now, wall);
	if (sb.len == 0)
		put_warning(&sb, cl, wall);
	str_printf(out, SESSION_TEXT_MAX, "%s", sb.s);
	return out[0] != '\0';
}

const char *zktext_last_error(const struct cluster *cl, struct arena *ar)
{
	const struct conn_info *co = &cl->zk.conn;

	if (co->state == CONN_UP || !co->error[0])
		return NULL;
	return arena_printf(ar, "ZooKeeper %s: %s", co->server, co->error);
}

void zktext_put_connecting(struct strbuf *sb, const struct cluster *cl, const char *servers)
{
	const struct conn_info *co = &cl->zk.conn;
	const char *advice = advice_for[co->cause];

	if (cluster_has_left_zookeeper(cl))
		strbuf_put(sb,
			"ZooKeeper doesn't show the brokers that run in KRaft mode.\n" OPEN_BROKERS
			".");
	if (cl->zk.loaded_once || co->state == CONN_UP || cl->topics_fact.know != KNOW_UNKNOWN)
		return;
	strbuf_printf(sb, "Connecting to ZooKeeper %s\n", servers);
	if (co->server[0])
		strbuf_printf(sb, "\nserver      %s", co->server);
	if (co->tries > 0)
		strbuf_printf(sb, "\nattempts    %d", co->tries);
	if (co->error[0])
		strbuf_printf(sb, "\nlast error  %s\n\n%s%skafops keeps trying.", co->error, advice,
			*advice ? "\n" : "");
}

enum cell_style zktext_put_session(struct strbuf *sb, const struct cluster *cl, int columns)
{
	const struct conn_info *co = &cl->zk.conn;
	bool is_up = co->state == CONN_UP;

	strbuf_printf(sb, "%-*s%s", columns, is_up ? "connected" : "no session",
		co->server[0] ? co->server : "not tried to connect yet");
	if (is_up && co->latency >= 0)
		strbuf_printf(sb, ", answers in %lld ms", (long long)co->latency);
	if (is_up && co->session_id)
		strbuf_printf(sb, ", session 0x%llx, timeout %s",
			(unsigned long long)co->session_id, UNITS_DUR(co->session_timeout));
	if (!is_up && co->error[0])
		strbuf_printf(sb, ": %s", co->error);
	return is_up ? CELL_NORMAL : CELL_WRONG;
}

void zktext_put_elections(struct strbuf *sb, const struct cluster *cl, wall_ms now)
{
	const wall_ms *rises = cl->zk.epoch_rises, since = cl->zk.controller_since;
	dur_ms age = now.ms > since.ms ? now.ms - since.ms : 0;
	size_t n = 0;

	if (cluster_in_migration(cl)) {
		strbuf_put(sb, "a KRaft controller: the cluster is migrating to KRaft");
		return;
	}
	while (n < EPOCH_RISES && rises[n].ms && now.ms - rises[n].ms < HOUR_MS)
		n++;
	strbuf_printf(sb, "for %s", since.ms ? UNITS_DUR(age) : "?");
	if (n > 0)
		strbuf_printf(sb, ", %s%zu change%s in the last hour",
			n == EPOCH_RISES ? "at least " : "", n, n == 1 ? "" : "s");
	else if (since.ms && age >= HOUR_MS)
		strbuf_put(sb, ", no change in the last hour");
}

json_t *zktext_session_json(const struct cluster *cl)
{
	const struct conn_info *co = &cl->zk.conn;
	json_t *items = json_object();
	char id[SESSION_WORD_MAX];

	str_printf(id, sizeof(id), "0x%llx", (unsigned long long)co->session_id);
	json_put(items, "zookeeper_server", json_text(co->server[0] ? co->server : NULL));
	json_put(items, "zookeeper_server_read_only",
		co->state == CONN_UP ? json_boolean(co->readonly_server) : json_null());
	json_put(items, "zookeeper_session_id", json_text(co->session_id ? id : NULL));
	json_put(items, "zookeeper_session_timeout_ms",
		co->session_timeout > 0 ? json_integer(co->session_timeout) : json_null());
	json_put(items, "zookeeper_latency_ms",
		co->server[0] && co->latency >= 0 ? json_integer(co->latency) : json_null());
	return items;
}

enum link_step zktext_step(const struct cluster *cl)
{
	const struct conn_info *co = &cl->zk.conn;
	bool lacks_login = co->state != CONN_UP && co->loss == CONN_LOSS_AUTH;

	if (co->step != STEP_NONE && lacks_login)
		return STEP_LOGIN;
	return (enum link_step)co->step;
}

/* Waiting doesn't help with these. */
static bool check_root(const struct cluster *cl, const char *servers, struct err *err)
{
	bool no_root = cl->zk.root.know == KNOW_ABSENT;
	bool no_kafka =
		cl->broker_ids_fact.know == KNOW_ABSENT && cl->topics_fact.know == KNOW_ABSENT;
	const char *chroot = strchr(servers, '/');

	if (cl->zk.root.know == KNOW_UNREADABLE)
		return err_set(err, ERR_REFUSED, "%s: can't read the chroot: %s", servers,
			why_text(cl->zk.root_why));
	if (cl->zk.root_why && (no_root || no_kafka))
		return err_set(err, ERR_NOT_FOUND, "%s: no Kafka cluster at %s. %s", servers,
			chroot ? chroot : "/", cl->zk.root_why);
	if (no_root)
		return err_set(err, ERR_NOT_FOUND,
			"%s: ZooKeeper has no node %s. Write the chroot once, after the last "
			"server: zk1:2181,zk2:2181/kafka",
			servers, cl->zk.root_missing ? cl->zk.root_missing : "/");
	if (cluster_has_left_zookeeper(cl))
		return err_set(err, ERR_NOT_FOUND,
			"%s: brokers have moved to KRaft, and ZooKeeper doesn't show "
			"them. " OPEN_BROKERS,
			servers);
	if (cluster_was_read(cl) && no_kafka)
		return err_set(err, ERR_NOT_FOUND,
			"%s: no Kafka cluster here (there is no /brokers). If Kafka uses a chroot, "
			"write it after the last server: zk1:2181,zk2:2181/kafka",
			servers);
	return true;
}

bool zktext_lacks_root(const struct cluster *cl)
{
	return cl->zk.root.know == KNOW_ABSENT || cl->broker_ids_fact.know == KNOW_ABSENT;
}

bool zktext_check(
	const struct cluster *cl, const char *servers, const char *within, struct err *err)
{
	const struct conn_info *co = &cl->zk.conn;
	const char *advice = advice_for[co->cause], *stop = *advice ? ". " : "";
	char tries[SESSION_WORD_MAX] = "";

	if (!check_root(cl, servers, err))
		return false;
	if (cluster_was_read(cl) || (!co->is_refused && !within))
		return true;
	if (co->is_refused)
		return err_set(err, ERR_NET, "%s: no ZooKeeper session: %s %s%s%s", servers,
			co->server, co->error, stop, advice);
	if (co->state == CONN_UP)
		return err_set(err, ERR_TIMEOUT,
			"%s: read only %u of %u nodes within %s. Allow more time with --timeout",
			servers, cl->zk.load_done, cl->zk.load_total, within);
	if (!co->error[0] && co->loss != CONN_LOSS_NONE)
		return err_set(err, ERR_TIMEOUT,
			"%s: can't read ZooKeeper within %s: kafops lost its session with %s. "
			"Check the network and the server's log",
			servers, within, co->server);
	if (!co->error[0])
		return err_set(err, ERR_TIMEOUT,
			"%s: no ZooKeeper session within %s: no server answered", servers, within);
	if (co->tries > 0)
		str_printf(tries, sizeof(tries), " (%d %s)", co->tries,
			co->tries == 1 ? "try" : "tries");
	return err_set(err, ERR_TIMEOUT, "%s: no ZooKeeper session within %s: %s %s%s%s%s", servers,
		within, co->server[0] ? co->server : "server", co->error, tries, stop, advice);
}
