/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Bounded copies that report truncation, and the growing string buffer.
 *
 * A strbuf always holds a NUL after its `len` bytes and may hold NULs within.
 * Thread: any; a strbuf belongs to its owner.
 */
#ifndef BASE_STR_H
#define BASE_STR_H

#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

/* Copies `src` into dst[size], always terminated. False when it was cut, which never splits a character. */
bool str_copy(char *dst, size_t size, const char *src) __attribute__((warn_unused_result));
/* The same of at most n bytes; stops at a NUL, as strndup(3) does. */
bool str_copyn(char *dst, size_t size, const char *src, size_t n) __attribute__((warn_unused_result));
/* snprintf that says whether all of it fitted. */
bool str_printf(char *dst, size_t size, const char *fmt, ...) __attribute__((format(printf, 3, 4)));
/* Copies a message. If it doesn't fit, "..." replaces the middle of long words, then the middle of the message. The advice at its end stays. */
void str_copy_message(char *dst, size_t size, const char *message);
/* For a value in a message: at most `max` bytes of whole characters, then "..." if there are more. Valid until the block ends. */
#define STR_QUOTE(s, max) STR_QUOTEN(s, SIZE_MAX, max)
#define STR_QUOTEN(s, n, max) str_quote((char[(max) + sizeof("...")]){ 0 }, max, s, n)
const char *str_quote(char *dst, size_t max, const char *s, size_t n);

/* Either may be NULL, which equals NULL alone. */
bool str_same(const char *a, const char *b);
bool str_starts(const char *s, const char *prefix);
bool str_ends(const char *s, const char *suffix);
/* For "%.*s": the length of the first sentence. The period before a second sentence doesn't count. */
int str_sentence(const char *s);
/* Spells a typed path as brokers report theirs: no blanks around it, no double or final slash. */
void str_tidy_path(char *path);
/* The end of a path that tells most: from a '/' on, at most `max` bytes, but its last component at least. `path` itself when all of it fits. */
const char *str_path_tail(const char *path, size_t max);
/* The value of a hexadecimal digit, or -1. */
int str_hex_digit(int32_t c);
/* ASCII only: tolower(3) depends on the locale. */
char str_lower(char c);
/* Finds `needle` in `s` without regard to ASCII case; NULL when absent. An empty needle matches at s. */
const char *str_casefind(const char *s, const char *needle);

/* Letters to change, leave out, add, or swap with a neighbour, to make one of the other; SIZE_MAX where either is longer than
 * STR_DISTANCE_MAX bytes. */
enum { STR_DISTANCE_MAX = 64 };
size_t str_distance(const char *a, const char *b) __attribute__((warn_unused_result));
/* Whether `typed` may be a slip for `meant`: at most a third of its letters (but one in any case) are wrong, missing, too
 * many or have changed places, and not all of them. `distance`, when true: how many. */
bool str_is_near(const char *typed, const char *meant, size_t *distance) __attribute__((warn_unused_result));

/* Whole decimal numbers: the entire string must be a number within [min, max];
 * no sign but '-', no blanks. */
bool str_to_i64(const char *s, int64_t min, int64_t max, int64_t *out) __attribute__((warn_unused_result));
/* The number from 0 to INT32_MAX that the first n bytes of `s` spell, or -1. */
int32_t str_number(const char *s, size_t n);

struct arena;
/* "1 topic", "1,204 topics". A count that isn't whole gives "2? topics". */
const char *str_counted(struct arena *ar, uint64_t n, const char *noun);
const char *str_counted_so_far(struct arena *ar, uint64_t n, bool is_whole, const char *noun);

struct strbuf {
	char *s;     /* never NULL after strbuf_init */
	size_t len;  /* bytes before the NUL */
	size_t cap;
};

/* Declares an empty buffer that is freed when its block ends. Don't copy it by assignment. */
#define SCOPED_STRBUF(name) \
	struct strbuf name __attribute__((cleanup(strbuf_fini))) = { .s = strbuf_nothing }
extern char strbuf_nothing[1];

void strbuf_init(struct strbuf *sb);
void strbuf_fini(struct strbuf *sb);
void strbuf_clear(struct strbuf *sb);
void strbuf_put(struct strbuf *sb, const char *s);
void strbuf_putn(struct strbuf *sb, const char *s, size_t n);
void strbuf_putc(struct strbuf *sb, char c);
void strbuf_put_number(struct strbuf *sb, int64_t n); /* many times faster than printf */
void strbuf_put_numbers(struct strbuf *sb, const int32_t *v, size_t n); /* "1,2,3" */
void strbuf_printf(struct strbuf *sb, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void strbuf_vprintf(struct strbuf *sb, const char *fmt, va_list ap) __attribute__((format(printf, 2, 0)));
/* Appends `s` as one word of a shell command, in quotes where it needs them. */
void strbuf_put_shell(struct strbuf *sb, const char *s);
/* Appends "NAME VALUE" for a shell, or "NAME=VALUE" if the value could be taken for an option. */
void strbuf_put_option(struct strbuf *sb, const char *name, const char *value);
/* Hands over the heap string (free with mem_free); the buffer is as after init. */
char *strbuf_take(struct strbuf *sb);
/* Copies the text into the arena, and frees the buffer. */
const char *strbuf_to_arena(struct strbuf *sb, struct arena *ar);

#endif
