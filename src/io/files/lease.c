/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The lock file begins with the line "PID TOKEN HOST", and its mtime is the last renewal. The
 * kernel's lock on byte 0 guards each change. The holder also keeps byte TOKEN locked, which shows
 * that it is alive: a process id can't, because of zombies, containers and reuse. From version 2
 * on, the next line is the version. A last line, "TOKEN NOTICE", may follow.
 */
#include "io/files/lease.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/mem.h"
#include "io/clock.h"
#include "io/files/teamfile.h"
#include "io/process.h"

enum { LINE_BYTES = 128, HOST_BYTES = 65, GUARD_WAIT_MS = 200, LATE_MS = 2 * LEASE_RENEW_MS };
enum { LEASE_VERSION = 2, TAKEOVER_BYTE = 1 };
enum { OPEN_FLAGS = O_NOCTTY | O_NONBLOCK };

#define HOLDER_FORMAT "process %ld on %s"

struct lease_claim {
	long pid, token; /* token 0: there is no claim */
	char host[HOST_BYTES];
	long version; /* 0: none, which is version 1 */
};

struct lease {
	char *path;
	int fd;
	long token;
};

static const char *this_host(char out[HOST_BYTES])
{
	return gethostname(out, HOST_BYTES) == 0 ? out : "unknown";
}

static struct lease_claim read_claim(int fd)
{
	struct lease_claim claim = { 0 };
	char line[LINE_BYTES + 1] = "", *rest = line;

	if (pread(fd, line, LINE_BYTES, 0) <= 0)
		return claim;
	claim.pid = strtol(rest, &rest, 10);
	claim.token = strtol(rest, &rest, 10);
	if (*rest != ' ' || !str_copyn(claim.host, HOST_BYTES, rest + 1, strcspn(rest + 1, "\n")))
		claim.token = 0;
	claim.version = strtol(rest + strcspn(rest, "\n"), NULL, 10);
	return claim;
}

/* The size never changes, so that a full disk doesn't block a release. */
static bool write_line(int fd, const char *text)
{
	char line[LINE_BYTES + 1];

	str_printf(line, sizeof(line), "%-*s\n", LINE_BYTES - 1, text);
	return pwrite(fd, line, LINE_BYTES, 0) == LINE_BYTES;
}

static bool lock_byte(int fd, long at, short type)
{
	struct flock range = { .l_type = type, .l_start = at, .l_len = 1 };

	return fcntl(fd, F_OFD_SETLK, &range) == 0;
}

static bool is_locked(int fd, long at)
{
	struct flock range = { .l_type = F_RDLCK, .l_start = at, .l_len = 1 };

	return fcntl(fd, F_OFD_GETLK, &range) != 0 || range.l_type != F_UNLCK;
}

static bool guard(int fd)
{
	for (int waited = 0; !lock_byte(fd, 0, F_WRLCK); waited++) {
		if (errno != EAGAIN || waited == GUARD_WAIT_MS)
			return false;
		nanosleep(&(struct timespec){ .tv_nsec = 1000000 }, NULL);
	}
	return true;
}

static bool is_older(int fd, const char *path, dur_ms age)
{
	struct stat st;

	return fstat(fd, &st) == 0 && st.st_mtime < teamfile_now(path) - age / 1000;
}

/* If the lease isn't free, `err` names the holder. */
static bool is_free(int fd, const char *path, bool expires_here, struct err *err)
{
	struct lease_claim claim = read_claim(fd);
	char host[HOST_BYTES];
	bool is_here = str_same(claim.host, this_host(host));

	if (claim.token <= 0 || (is_here && !is_locked(fd, claim.token)))
		return true;
	if ((expires_here || !is_here) && is_older(fd, path, LEASE_EXPIRY_MS))
		return true;
	return err_set(err, ERR_REFUSED, HOLDER_FORMAT, claim.pid, claim.host);
}

const char *lease_name_of(long pid, char out[LEASE_HOLDER_MAX])
{
	char host[HOST_BYTES];

	str_printf(out, LEASE_HOLDER_MAX, HOLDER_FORMAT, pid, this_host(host));
	return out;
}

static bool is_suspended(struct lease_claim claim)
{
	char host[HOST_BYTES];

	return str_same(claim.host, this_host(host)) && process_is_suspended(claim.pid);
}

static bool is_replaced(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 && st.st_nlink == 0;
}

bool lease_holder(const char *path, char holder[LEASE_HOLDER_MAX])
{
	int fd = teamfile_open(path, O_RDONLY | OPEN_FLAGS);
	struct err who = { 0 };
	bool is_stalled = false, is_outdated = false;

	if (fd >= 0) {
		is_stalled = !is_free(fd, path, false, &who) &&
			(is_suspended(read_claim(fd)) || is_older(fd, path, LATE_MS));
		is_outdated = is_replaced(fd);
		close(fd);
	} else if (errno == EACCES) {
		err_set(&who, ERR_REFUSED, "another user");
	}
	if (is_outdated)
		return lease_holder(path, holder);
	str_printf(holder, LEASE_HOLDER_MAX, "%s", who.text);
	return is_stalled;
}

/* A hard link would make us write to another file. */
static int open_to_write(const char *path)
{
	int fd = teamfile_open(path, O_RDWR | OPEN_FLAGS);
	struct stat st;

	if (fd < 0 || (fstat(fd, &st) == 0 && st.st_nlink <= 1))
		return fd;
	close(fd);
	errno = ELOOP;
	return -1;
}

static long new_token(void)
{
	uint32_t bits;

	if (getrandom(&bits, sizeof(bits), GRND_NONBLOCK) != sizeof(bits))
		bits = (uint32_t)getpid() * 65599 + (uint32_t)clock_wall().ms;
	return LINE_BYTES + (long)(bits % (1U << 30));
}

static bool put_claim(const struct lease *lease, bool expires_here, struct err *err)
{
	char line[LINE_BYTES], host[HOST_BYTES];

	/* The first test keeps those who wait from delaying the holder's renewal. */
	if (!is_free(lease->fd, lease->path, expires_here, err))
		return false;
	if (!guard(lease->fd))
		return teamfile_fail("lock", lease->path, err);
	if (!is_free(lease->fd, lease->path, expires_here, err))
		return false;
	if (is_replaced(lease->fd))
		return err_set(err, ERR_REFUSED, "another process");
	str_printf(line, sizeof(line), "%ld %ld %s\n%d", (long)getpid(), lease->token,
		this_host(host), LEASE_VERSION);
	return (lock_byte(lease->fd, lease->token, F_WRLCK) && write_line(lease->fd, line) &&
		       lock_byte(lease->fd, 0, F_UNLCK)) ||
		teamfile_fail("write", lease->path, err);
}

struct lease *lease_take(const char *path, bool expires_here, struct err *err)
{
	struct lease lease = { .path = mem_strdup(path), .token = new_token() };

	lease.fd = teamfile_create(path);
	if (lease.fd < 0 && errno == EEXIST)
		lease.fd = open_to_write(path);
	if (lease.fd < 0)
		teamfile_fail("write", path, err);
	else if (put_claim(&lease, expires_here, err))
		return mem_dup(&lease, sizeof(lease));
	else
		close(lease.fd);
	mem_free(&lease.path);
	return NULL;
}

/* A new file, because a suspended holder may keep the guard of the old one. */
static struct lease *replace_file(const char *path, struct err *err)
{
	char temporary[PATH_MAX + 32];

	str_printf(temporary, sizeof(temporary), "%s.%ld", path, new_token());
	struct lease *lease = lease_take(temporary, false, err);

	if (lease == NULL || !teamfile_rename(temporary, path, err)) {
		lease_release(&lease);
		teamfile_remove(temporary);
		return NULL;
	}
	mem_free(&lease->path);
	lease->path = mem_strdup(path);
	return lease;
}

struct lease *lease_take_from(const char *path, long token, struct err *err)
{
	struct lease *lease = NULL;
	int fd = open_to_write(path);

	if (fd < 0) {
		teamfile_fail("write", path, err);
		return NULL;
	}
	if (lock_byte(fd, TAKEOVER_BYTE, F_WRLCK) && !lease_is_lost(path, token))
		lease = replace_file(path, err);
	else
		err_set(err, ERR_REFUSED, "another process");
	/* On NFS, the holder can still find the old file under its name. */
	if (lease != NULL)
		write_line(fd, "");
	lock_byte(fd, TAKEOVER_BYTE, F_UNLCK);
	close(fd);
	return lease;
}

long lease_token_at(const char *path)
{
	int fd = teamfile_open(path, O_RDONLY | OPEN_FLAGS);

	if (fd < 0)
		return 0;
	struct lease_claim claim = read_claim(fd);

	close(fd);
	return claim.version >= LEASE_VERSION ? claim.token : 0;
}

long lease_token(const struct lease *lease)
{
	return lease->token;
}

bool lease_is_lost(const char *path, long token)
{
	int fd = teamfile_open(path, O_RDONLY | OPEN_FLAGS);

	if (fd < 0)
		return errno == ENOENT;
	bool is_lost = read_claim(fd).token != token;

	close(fd);
	return is_lost;
}

/* A write gets its time from the file system, whatever this process takes the time to be. */
static bool touch(int fd)
{
	return pwrite(fd, "\n", 1, LINE_BYTES - 1) == 1;
}

/* Opens the path again, because the file may have been replaced. */
static bool update(const struct lease *lease, bool releases, struct err *err)
{
	int fd = teamfile_open(lease->path, O_RDWR | OPEN_FLAGS);
	struct lease_claim claim;
	bool is_ok;

	if (fd < 0) {
		teamfile_fail("renew", lease->path, err);
		/* The holder isn't stalled. It shows that, so that others read its notice. */
		if (!releases && read_claim(lease->fd).token == lease->token)
			touch(lease->fd);
		return false;
	}
	is_ok = guard(fd) || teamfile_fail("lock", lease->path, err);
	claim = read_claim(fd);
	if (claim.token <= 0)
		is_ok = err_set(err, ERR_REFUSED, "another process has taken over the lock");
	else if (claim.token != lease->token)
		is_ok = err_set(err, ERR_REFUSED, "process %ld on %s has taken over the lock",
			claim.pid, claim.host);
	if (is_ok && !(releases ? write_line(fd, "") : touch(fd)))
		is_ok = teamfile_fail("renew", lease->path, err);
	lock_byte(fd, 0, F_UNLCK); /* a child that another thread forks may keep `fd` open */
	close(fd);
	return is_ok;
}

bool lease_renew(const struct lease *lease, struct err *err)
{
	return update(lease, false, err);
}

void lease_release(struct lease **pp)
{
	if (*pp == NULL)
		return;
	update(*pp, true, NULL);
	close((*pp)->fd);
	mem_free(&(*pp)->path);
	mem_free(pp);
}

void lease_post(const struct lease *lease, const char *notice)
{
	SCOPED_STRBUF(line);

	strbuf_printf(&line, "%ld %s\n", lease->token, notice);
	bool is_ours = read_claim(lease->fd).token == lease->token;

	if (is_ours && line.len < LEASE_NOTICE_MAX && lseek(lease->fd, LINE_BYTES, SEEK_SET) >= 0)
		fd_write_all(lease->fd, line.s, line.len);
}

void lease_notice(const char *path, char out[LEASE_NOTICE_MAX])
{
	int fd = teamfile_open(path, O_RDONLY | OPEN_FLAGS);
	char line[LEASE_NOTICE_MAX] = "", *rest = line;

	out[0] = '\0';
	if (fd < 0)
		return;
	bool is_read = pread(fd, line, sizeof(line) - 1, LINE_BYTES) > 0;

	if (is_read && strtol(line, &rest, 10) == read_claim(fd).token && *rest == ' ')
		str_printf(out, LEASE_NOTICE_MAX, "%.*s", (int)strcspn(rest + 1, "\n"), rest + 1);
	close(fd);
}
