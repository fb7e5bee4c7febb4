/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The life of a change. [ui] appends it to zk->changes → [owner] asks for what must be known first (the parent's access list; the version of
 * /controller_epoch) → [completion] asks on, makes the change → [completion] its answer is told. It stays in the list until
 * then: those that the library never answers, for it forgets them when it is closed, are told by [owner] when the handle is gone.
 * `is_sent` alone decides what is certain of a failure.
 */
#include "io/zookeeper/zk_write.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "base/err.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/types/ids.h"
#include "core/cluster/outcome.h"
#include "core/cluster/identity.h"
#include "io/clock.h"
#include "zk_parts.h"

enum { CHANGE_MAGIC = 0x7a6b7731, PATH_SIZE = ZKCONNECT_CHROOT_MAX + ZKPATH_MAX };

#define MARKERS "/admin/delete_topics"
#define CONTROLLER "/controller"
#define EPOCH "/controller_epoch"

enum change_kind { CHANGE_MARK, CHANGE_MOVE };

struct zk_change {
	uint32_t magic;
	struct zk_change *next;
	struct zk_handle *h;    /* NULL until it is begun */
	uint8_t kind;           /* enum change_kind */
	bool is_sent;           /* the change itself is with the library */
	uint64_t id;
	char *name;             /* topic; "" */
	int64_t czxid;          /* of /controller */
	int32_t epoch_version;  /* of /controller_epoch */
	char path[PATH_SIZE], other[PATH_SIZE]; /* as the server has them: what is changed; what is looked at first */
	zoo_op_result_t results[2];
};

/* ---- the end of one ---------------------------------------------------------------------------- */

static void change_free(struct zk_change **pp)
{
	(*pp)->magic = 0;
	mem_free(&(*pp)->name);
	mem_free(pp);
}

/* The link of the list that points to `ch`, or with NULL its end. Under zk->lock. */
static struct zk_change **link_to(struct zk *zk, const struct zk_change *ch)
{
	struct zk_change **at = &zk->changes;

	while (*at != ch)
		at = &(*at)->next;
	return at;
}

static void tell(struct zk *zk, struct zk_change *ch, enum outcome_code code, const char *fmt, ...) __attribute__((format(printf, 4, 5)));
static void tell(struct zk *zk, struct zk_change *ch, enum outcome_code code, const char *fmt, ...)
{
	struct outcome *oc = outcome_new(ch->id, 1);
	SCOPED_STRBUF(sb);
	va_list ap;

	pthread_mutex_lock(&zk->lock);
	*link_to(zk, ch) = ch->next;
	pthread_mutex_unlock(&zk->lock);
	va_start(ap, fmt);
	strbuf_vprintf(&sb, fmt, ap);
	va_end(ap);
	log_put(code == OUTCOME_DONE ? LOG_INFO : LOG_WARN, "zk_write", "request %llu: %s: %s", (unsigned long long)ch->id, ch->path, sb.s);
	oc->items[0] = (struct outcome_item){ .name = mem_strdup(ch->name), .code = (uint8_t)code, .is_unsent = code == OUTCOME_REFUSED, .text = strbuf_take(&sb) };
	zk_emit(zk, event_outcome(oc, clock_mono(), clock_wall()));
	change_free(&ch);
}

static void tell_unknown(struct zk *zk, struct zk_change *ch, const char *why)
{
	if (ch->kind == CHANGE_MARK)
		tell(zk, ch, OUTCOME_UNKNOWN, "sent, no answer: %s; if " MARKERS "/%s exists, or the topic no longer does, the marker was written", why, ch->name);
	else
		tell(zk, ch, OUTCOME_UNKNOWN, "sent, no answer: %s; if another controller was elected since, " CONTROLLER " was deleted", why);
}

/* The session went, and whether the change was made with it. */
static void tell_lost(struct zk *zk, struct zk_change *ch)
{
	if (ch->is_sent)
		tell_unknown(zk, ch, "the ZooKeeper session was lost");
	else
		tell(zk, ch, OUTCOME_REFUSED, "nothing was changed: the ZooKeeper session was lost");
}

/* What an answer says against it. What is none of the server's own codes may come from anywhere. */
static void tell_failed(struct zk *zk, struct zk_change *ch, int rc, const char *right)
{
	char why[160];

	if (zk_is_session_gone(rc)) {
		tell_lost(zk, ch);
	} else if (rc == ZNOAUTH) {
		tell(zk, ch, OUTCOME_REFUSED, "nothing was changed: no permission. ZooKeeper's ACL must allow %s%s", right,
		     !zk->has_credentials ? ". Give your credentials by --zk-auth" : " to the user of --zk-auth");
	} else if (rc == ZNOTREADONLY) {
		tell(zk, ch, OUTCOME_REFUSED, "nothing was changed: the ZooKeeper server has lost its quorum and is read-only");
	} else if (rc < ZAPIERROR || !ch->is_sent) {
		tell(zk, ch, OUTCOME_REFUSED, "nothing was changed: ZooKeeper answers \"%s\" (%d)", zerror(rc), rc);
	} else {
		str_printf(why, sizeof(why), "the ZooKeeper client reports \"%s\" (%d)", zerror(rc), rc);
		tell_unknown(zk, ch, why);
	}
}

/* ---- steps ---------------------------------------------------------------------------------------- */

static struct zk_change *change_of(const void *data)
{
	/* The library carries a const pointer for us; the change behind it is ours. */
	struct zk_change *ch = (struct zk_change *)(uintptr_t)data;

	assert(ch->magic == CHANGE_MAGIC);
	return ch;
}

/* After a call of the library. With ZOK, its answer may have freed the change already. Otherwise the call has sent nothing. */
static void called(struct zk_change *ch, int rc)
{
	struct zk_handle *h;

	if (rc == ZOK)
		return;
	h = ch->h;
	tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: the ZooKeeper client reports \"%s\" (%d)", zerror(rc), rc);
	zk_out_minus_one(h);
}

/* An answer to what was to be known first: false when it goes no further, which is told. */
static bool goes_on(struct zk_change *ch, int rc)
{
	struct zk_handle *h = ch->h;

	if (zk_answer_begins(h, rc))
		return true;
	tell_lost(h->zk, ch);
	return false;
}

/* ---- a marker --------------------------------------------------------------------------------------- */

static void on_created(int rc, const char *value, const void *data)
{
	struct zk_change *ch = change_of(data);
	struct zk_handle *h = ch->h;

	if (rc == ZOK)
		tell(h->zk, ch, OUTCOME_DONE, "deletion marker written");
	else if (rc == ZNODEEXISTS)
		tell(h->zk, ch, OUTCOME_DONE, "the deletion marker already existed");
	else if (rc == ZNONODE)
		tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: " MARKERS " doesn't exist");
	else
		tell_failed(h->zk, ch, rc, "create (c) on " MARKERS);
	zk_answer_begins(h, rc);
}

/* Who may not administrate a node sees digests as "user:x" (DataTree.getACL since ZooKeeper 3.5.6): a copy would shut everybody out. */
static bool is_whole(const struct ACL_vector *acl)
{
	for (int32_t i = 0; i < acl->count; i++)
		if (strcmp(acl->data[i].id.scheme, "digest") == 0 && str_ends(acl->data[i].id.id, ":x"))
			return false;
	return true;
}

static void on_acl(int rc, struct ACL_vector *acl, struct Stat *st, const void *data)
{
	struct zk_change *ch = change_of(data);
	struct zk_handle *h = ch->h;

	if (!goes_on(ch, rc))
		return;
	if (rc == ZNONODE) {
		tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: " MARKERS " doesn't exist, so no broker ever used this chroot. Check --zookeeper");
	} else if (rc != ZOK) {
		tell_failed(h->zk, ch, rc, "reading the ACL of " MARKERS ", which kafops copies to the marker,");
	} else if (!is_whole(acl)) {
		tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: ZooKeeper hides part of the ACL of " MARKERS
		     ", which kafops copies to the marker. Your user needs admin (a) there");
	} else {
		ch->is_sent = true;
		atomic_fetch_add(&h->out, 1);
		called(ch, zoo_acreate(h->zh, ch->path, NULL, -1, acl, 0, on_created, ch));
	}
}

/* ---- the controller ------------------------------------------------------------------------------------ */

static void on_moved(int rc, const void *data)
{
	struct zk_change *ch = change_of(data);
	struct zk_handle *h = ch->h;

	if (rc == ZOK)
		tell(h->zk, ch, OUTCOME_DONE, CONTROLLER " is deleted, and the brokers elect a controller");
	else if (rc == ZBADVERSION || rc == ZNONODE)
		tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: another controller was elected meanwhile");
	else
		tell_failed(h->zk, ch, rc, "delete (d) on the parent of " CONTROLLER " and read (r) on " EPOCH);
	zk_answer_begins(h, rc);
}

static void move(struct zk_change *ch, int32_t version)
{
	struct zk_handle *h = ch->h;
	zoo_op_t ops[2];

	zoo_check_op_init(&ops[0], ch->other, ch->epoch_version);
	zoo_delete_op_init(&ops[1], ch->path, version);
	ch->is_sent = true;
	atomic_fetch_add(&h->out, 1);
	called(ch, zoo_amulti(h->zh, 2, ops, ch->results, on_moved, ch));
}

static void on_controller(int rc, const struct Stat *st, const void *data)
{
	struct zk_change *ch = change_of(data);
	struct zk_handle *h = ch->h;

	if (!goes_on(ch, rc))
		return;
	if (rc == ZNONODE)
		tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: no broker is the controller at the moment");
	else if (rc != ZOK)
		tell_failed(h->zk, ch, rc, "reading " CONTROLLER);
	else if (st->czxid != ch->czxid)
		tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: another controller was elected meanwhile");
	else
		move(ch, st->version);
}

/* First the version that each election raises, then who was elected: an election after either is noticed. */
static void on_epoch(int rc, const struct Stat *st, const void *data)
{
	struct zk_change *ch = change_of(data);
	struct zk_handle *h = ch->h;

	if (!goes_on(ch, rc))
		return;
	if (rc == ZNONODE) {
		tell(h->zk, ch, OUTCOME_REFUSED, "nothing was changed: " EPOCH " doesn't exist, so no controller was ever elected here");
	} else if (rc != ZOK) {
		tell_failed(h->zk, ch, rc, "reading " EPOCH);
	} else {
		ch->epoch_version = st->version;
		atomic_fetch_add(&h->out, 1);
		called(ch, zoo_aexists(h->zh, ch->path, 0, on_controller, ch));
	}
}

/* ---- owner -------------------------------------------------------------------------------------------------- */

struct zk_change *zk_write_next(const struct zk *zk)
{
	struct zk_change *ch = zk->changes;

	while (ch != NULL && ch->h != NULL)
		ch = ch->next;
	return ch;
}

static struct zk_change *take(struct zk *zk, struct zk_handle *h)
{
	struct zk_change *ch;

	pthread_mutex_lock(&zk->lock);
	ch = zk_write_next(zk);
	if (ch != NULL)
		ch->h = h;
	pthread_mutex_unlock(&zk->lock);
	return ch;
}

void zk_write_begin(struct zk_handle *h)
{
	struct zk_change *ch;

	while ((ch = take(h->zk, h)) != NULL) {
		atomic_fetch_add(&h->out, 1);
		called(ch, ch->kind == CHANGE_MARK ? zoo_aget_acl(h->owners_zh, ch->other, on_acl, ch) :
			   zoo_aexists(h->owners_zh, ch->other, 0, on_epoch, ch));
	}
}

/* Without a handle, no other thread uses the list. */
void zk_write_settle(struct zk *zk)
{
	while (zk->changes != NULL)
		tell_lost(zk, zk->changes);
}

/* ---- the UI's side --------------------------------------------------------------------------------------------- */

/* Takes `ch`, unless there is no session. */
static bool put(struct zk *zk, struct zk_change *ch, struct err *err)
{
	bool is_up;

	pthread_mutex_lock(&zk->lock);
	is_up = zk->h != NULL && zk->h->is_up && !zk->is_lost;
	if (is_up) {
		*link_to(zk, NULL) = ch;
		pthread_cond_signal(&zk->changed);
	}
	pthread_mutex_unlock(&zk->lock);
	if (is_up)
		return true;
	change_free(&ch);
	return err_set(err, ERR_NET, "no ZooKeeper session at the moment");
}

static struct zk_change *change_new(struct zk *zk, enum change_kind kind, uint64_t id, const char *name)
{
	struct zk_change *ch = mem_zalloc(sizeof(*ch));
	const char *chroot = zk->opt.connect.chroot;
	bool fits;

	assert(zk->magic == ZK_MAGIC && zk->opt.may_write);
	ch->magic = CHANGE_MAGIC;
	ch->kind = (uint8_t)kind;
	ch->id = id;
	ch->name = mem_strdup(name);
	if (kind == CHANGE_MARK)
		fits = str_printf(ch->path, sizeof(ch->path), "%s" MARKERS "/%s", chroot, name) &&
			str_printf(ch->other, sizeof(ch->other), "%s" MARKERS, chroot);
	else
		fits = str_printf(ch->path, sizeof(ch->path), "%s" CONTROLLER, chroot) && str_printf(ch->other, sizeof(ch->other), "%s" EPOCH, chroot);
	assert(fits); /* PATH_SIZE has room for a chroot and a topic's name */
	return ch;
}

bool zk_write_create_marker(struct zk *zk, uint64_t id, const char *name, struct err *err)
{
	if (!topic_name_is_legal(name))
		return err_set(err, ERR_USAGE, "Kafka doesn't allow the topic name \"%s\"", name);
	return put(zk, change_new(zk, CHANGE_MARK, id, name), err);
}

bool zk_write_move_controller(struct zk *zk, uint64_t id, const struct identity *term, struct err *err)
{
	struct zk_change *ch = change_new(zk, CHANGE_MOVE, id, "");

	ch->czxid = term->czxid;
	return put(zk, ch, err);
}
