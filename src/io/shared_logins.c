/* SPDX-License-Identifier: Apache-2.0 */
/* A table in shared memory. It has no lock, because a process may be suspended at any moment. */
#include "io/shared_logins.h"

#include <errno.h>
#include <stdatomic.h>
#include <sys/mman.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/hash.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/clock.h"

enum {
	SLOTS = 8192, /* each profile needs up to four */
	/* After its turn, a login that hangs lets the next process try. */
	TURN_MS = 3000,
	TURN_TIMES_CONNECT = 4
};

/* Each login has a slot, and another one for each profile that uses it. */
struct login_slot {
	_Atomic uint64_t key; /* 0: free */
	atomic_bool is_accepted;
	_Atomic int64_t turn_ends; /* in a profile's slot: a copy, while the profile has the turn */
	_Atomic int64_t refused_at; /* 0: never */
	char refusal[ERR_TEXT_MAX];
};

struct login_slots {
	struct login_slot *all, *own; /* both NULL: the login isn't shared */
};

static struct {
	struct login_slot *table;
	const char *profile; /* NULL: this process hasn't joined */
	mono_ms retried_at;
	atomic_bool awaits_other;
} logins;

bool shared_logins_open(struct err *err)
{
	size_t size = SLOTS * sizeof(*logins.table);

	if (logins.table)
		return true;
	void *table = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (table == MAP_FAILED)
		return err_set(err, ERR_IO, "can't share memory: %s", ERRNO_TEXT(errno));
	madvise(table, size, MADV_DONTDUMP); /* the keys are hashes of passwords */
	logins.table = table;
	return true;
}

void shared_logins_join(const char *profile, bool is_retry)
{
	logins.profile = profile;
	if (is_retry)
		logins.retried_at = clock_mono();
}

bool shared_logins_are_joined(void)
{
	return logins.profile != NULL;
}

bool shared_logins_await_other(void)
{
	return logins.awaits_other;
}

/* 0: the login has no account that failures could lock, as with a ticket or a token's file. */
static uint64_t key_of(const struct client_login *login)
{
	const struct client_token_server *server = &login->server;

	if (server->name) {
		uint64_t client = hash_text(HASH_START, secret_reveal(&server->id));

		return hash_text(hash_text(client, server->name), secret_reveal(&server->secret));
	}
	if (login->use_keytab)
		return hash_text(hash_text(HASH_START, login->principal), login->keytab);
	if (login->username)
		return hash_text(
			hash_text(HASH_START, login->username), secret_reveal(&login->password));
	return 0;
}

/* NULL: the table is full. */
static struct login_slot *find_slot(uint64_t key)
{
	for (size_t i = 0; i < SLOTS; i++) {
		struct login_slot *slot = &logins.table[(key + i) % SLOTS];
		uint64_t found = 0;

		if (atomic_compare_exchange_strong(&slot->key, &found, key) || found == key)
			return slot;
	}
	return NULL;
}

static struct login_slots slots_of(const struct client_login *login)
{
	uint64_t key = logins.profile && login ? key_of(login) : 0;

	if (key == 0)
		return (struct login_slots){ 0 };
	struct login_slots slots = { .all = find_slot(key),
		.own = find_slot(hash_text(key, logins.profile)) };

	return slots.all && slots.own ? slots : (struct login_slots){ 0 };
}

static bool is_paused(const struct login_slot *slot, mono_ms now, struct err *why)
{
	int64_t refused_at = slot->refused_at;

	if (refused_at <= logins.retried_at.ms || now.ms - refused_at >= SHARED_LOGIN_PAUSE_MS)
		return false;
	err_because(why, ERR_REFUSED, BECAUSE_LOGIN_REFUSED | BECAUSE_LOGIN_PAUSED, "%.*s",
		ERR_TEXT_MAX - 1, slot->refusal);
	return true;
}

bool shared_login_is_paused(const struct client_login *login, struct err *why)
{
	struct login_slots slots = slots_of(login);
	mono_ms now = clock_mono();

	if (!slots.all)
		return false;
	if (is_paused(slots.own, now, why))
		return true;
	logins.awaits_other = is_paused(slots.all, now, why);
	return logins.awaits_other;
}

enum login_turn shared_login_take_turn(
	const struct client_login *login, dur_ms connect_time, struct err *why)
{
	struct login_slots slots = slots_of(login);

	if (!slots.all)
		return LOGIN_MAY_TRY;
	/* The turn is read first, because a refusal is noted before the turn ends. */
	int64_t turn_ends = slots.all->turn_ends;
	mono_ms now = clock_mono();
	int64_t own_end = now.ms + TURN_MS + TURN_TIMES_CONNECT * connect_time;

	if (shared_login_is_paused(login, why))
		return LOGIN_IS_PAUSED;
	if (slots.all->is_accepted || slots.own->turn_ends > now.ms)
		return LOGIN_MAY_TRY;
	if (turn_ends > now.ms ||
		!atomic_compare_exchange_strong(&slots.all->turn_ends, &turn_ends, own_end))
		return LOGIN_MUST_WAIT;
	slots.own->turn_ends = own_end;
	return LOGIN_MAY_TRY;
}

/* The end moves into the past, and never back to a value that another process has read. */
static void end_turn(struct login_slots slots)
{
	int64_t turn_ends = atomic_exchange(&slots.own->turn_ends, 0);

	if (turn_ends != 0)
		atomic_compare_exchange_strong(&slots.all->turn_ends, &turn_ends, -turn_ends);
}

void shared_login_accepted(const struct client_login *login)
{
	struct login_slots slots = slots_of(login);

	if (!slots.all)
		return;
	slots.all->is_accepted = slots.own->is_accepted = true;
	slots.all->refused_at = slots.own->refused_at = 0;
	end_turn(slots);
}

void shared_login_refused(const struct client_login *login, const struct err *why)
{
	struct login_slots slots = slots_of(login);

	if (!slots.all)
		return;
	/* Later than a retry, also within the same millisecond. */
	int64_t at = clock_mono().ms + 1;
	/* If this cluster has accepted the login before, the password may have changed for all. */
	bool is_wrong_for_all = !slots.all->is_accepted || slots.own->is_accepted;

	str_copy_message(slots.own->refusal, sizeof(slots.own->refusal), why->text);
	slots.own->refused_at = at;
	slots.own->is_accepted = false;
	if (is_wrong_for_all) {
		str_printf(slots.all->refusal, sizeof(slots.all->refusal),
			"not tried, because %s refused the same login", logins.profile);
		slots.all->refused_at = at;
		slots.all->is_accepted = false;
	}
	end_turn(slots);
}

void shared_login_undecided(const struct client_login *login)
{
	struct login_slots slots = slots_of(login);

	if (slots.all)
		end_turn(slots);
}
