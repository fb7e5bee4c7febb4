/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The one error struct: a code and causes to decide by, and a bounded sentence for people.
 * Nothing searches the sentence, so it can be reworded.
 *
 * A function that can fail returns bool, takes `struct err *` last and fills it
 * only on failure; the first failure wins. Callers wrap outward with what they
 * were doing, so that the text reads from the outside in:
 *   "read /brokers/ids/3: bad JSON at line 1 column 7: ..."
 * Thread: any; an err belongs to its caller.
 */
#ifndef BASE_ERR_H
#define BASE_ERR_H

enum { ERR_TEXT_MAX = 512 };

enum err_code {
	ERR_NONE = 0,
	ERR_USAGE,        /* the command line or a value typed is off */
	ERR_FORMAT,       /* bytes from outside that do not read as they should */
	ERR_LIMIT,        /* bytes from outside over a named bound */
	ERR_NOT_FOUND,
	ERR_IO,           /* a file or descriptor of this machine */
	ERR_NET,          /* a peer: unreachable, refused, cut off */
	ERR_TIMEOUT,
	ERR_REFUSED,      /* we may not, or the peer says we may not */
	ERR_UNSUPPORTED
};

/* What went wrong, for callers that give advice. An error can have several causes. */
enum err_cause {
	BECAUSE_CONNECTION = 1 << 0,    /* from io/net/net, which has wrapped it with the address */
	BECAUSE_TIME_LIMIT = 1 << 1,    /* a longer --timeout may help */
	BECAUSE_TUNNEL_CLOSED = 1 << 2, /* before the broker answered */
	BECAUSE_UNTRUSTED = 1 << 3,     /* the broker's certificate isn't in the user's trust store */
	BECAUSE_WRONG_HOST = 1 << 4,    /* the broker's certificate is for other names */
	BECAUSE_CLIENT_CERTIFICATE = 1 << 5, /* the broker requires or refuses one */
	BECAUSE_TOKEN_COMMAND = 1 << 6,
	BECAUSE_LOGIN_REFUSED = 1 << 7,
	BECAUSE_LOGIN_PAUSED = 1 << 8, /* kafops waits before the next login */
	BECAUSE_FILE_LIMIT = 1 << 9    /* kafops has no descriptor left, so the peer may work */
};

#define FILE_LIMIT_TEXT "kafops has too many open files. Raise the limit with ulimit -n"

struct err {
	enum err_code code;
	unsigned causes;         /* bits of enum err_cause */
	const char *setting;     /* the client setting that is at fault, by Kafka's name; static, or NULL */
	char text[ERR_TEXT_MAX]; /* NUL-terminated, printable (base/utf8), shortened by str_copy_message */
};

void err_init(struct err *err);

/* Sets code and text unless `err` is already set. Always returns false, so that
 * `return err_set(err, ...)` reads well. `err` may be NULL. */
bool err_set(struct err *err, enum err_code code, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));

/* As err_set, with bits of enum err_cause. */
bool err_because(struct err *err, enum err_code code, unsigned causes, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
/* As err_set, with everything that `from` has. */
bool err_copy(struct err *err, const struct err *from);

/* Puts "<what>: " before the text of an err that is set. Always returns false. `err` may be NULL. */
bool err_wrap(struct err *err, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));
/* The text of a wrapped error without its first "<what>: ". <what> must have no ": " itself. */
const char *err_unwrap(const char *text);
/* Names the setting of an err that is set. Always returns false. `err` may be NULL. */
bool err_blame(struct err *err, const char *setting);

#endif
