/* SPDX-License-Identifier: Apache-2.0 */
/* The codec of SOCKS5. tests/peer has the connections through a proxy. */
#include "src/io/net/socks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "tests/lib/unit.h"

#define BYTES(text) text, sizeof(text) - 1

/* One byte at a time. */
static bool feed(struct socks *sk, const char *bytes, size_t n, struct err *err)
{
	for (size_t i = 0; i < n; i++) {
		assert_true(sk->phase != SOCKS_DONE && sk->n_in < sk->n_wanted);
		assert_true(sk->n_wanted <= sizeof(sk->in));
		sk->in[sk->n_in] = (uint8_t)bytes[i];
		if (!socks_take(sk, 1, err))
			return false;
	}
	return true;
}

static void assert_request(struct zkserver target, const char *expected, size_t n)
{
	struct socks sk;

	socks_init(&sk, &target);
	assert_int_equal(sk.n_out, 3);
	assert_memory_equal(sk.out, "\5\1\0", 3);
	assert_true(feed(&sk, BYTES("\5\0"), NULL));
	assert_int_equal(sk.n_out, n);
	assert_memory_equal(sk.out, expected, n);
}

static void names_and_addresses_are_sent_as_they_are(void **state)
{
	struct zkserver longest = { .port = 0x0102 };
	char request[SOCKS_MESSAGE_MAX] = "\5\1\0\3\xff";

	assert_request((struct zkserver){ "k1", 9092 }, BYTES("\5\1\0\3\2k1\x23\x84"));
	assert_request((struct zkserver){ "10.0.0.1", 1 }, BYTES("\5\1\0\1\12\0\0\1\0\1"));
	assert_request((struct zkserver){ "::1", 1 },
		BYTES("\5\1\0\4\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\1\0\1"));
	memset(longest.host, 'k', 255);
	memset(request + 5, 'k', 255);
	request[260] = 1;
	request[261] = 2;
	assert_request(longest, request, sizeof(request));
}

static void a_reply_is_read_exactly_to_its_end(void **state)
{
	static const struct {
		uint8_t type, length;
		size_t n;
	} replies[] = { { 1, 0, 10 }, { 4, 0, 22 }, { 3, 0, 7 }, { 3, 255, 262 } };
	const struct zkserver target = { "k1", 9092 };
	struct socks sk;

	for (size_t i = 0; i < sizeof(replies) / sizeof(replies[0]); i++) {
		char reply[SOCKS_MESSAGE_MAX] = { 5, 0, 0, (char)replies[i].type,
			(char)replies[i].length };

		socks_init(&sk, &target);
		assert_true(feed(&sk, BYTES("\5\0"), NULL) && feed(&sk, reply, replies[i].n, NULL));
		assert_int_equal(sk.phase, SOCKS_DONE);
	}
}

static void assert_fails(const char *bytes, size_t n, const char *part)
{
	const struct zkserver target = { "k1", 9092 };
	struct err err = { 0 };
	struct socks sk;

	socks_init(&sk, &target);
	if (feed(&sk, bytes, n, &err) || !strstr(err.text, part))
		fail_msg("no \"%s\" in: %s", part, err.text);
}

static void a_refusal_is_explained_from_its_first_bytes(void **state)
{
	assert_fails(BYTES("\5\2"), "requires a login");
	assert_fails(BYTES("\0\x5b"), "not a SOCKS5 proxy");
	assert_fails(BYTES("\5\0\5\2"), "rules forbid");
	assert_fails(BYTES("\5\0\5\4"), "can't resolve or reach");
	assert_fails(BYTES("\5\0\5\xff"), "can't connect");
	assert_fails(BYTES("\5\0\4\0"), "is not SOCKS5");
	assert_fails(BYTES("\5\0\5\0\0\11\0"), "is not SOCKS5");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_and_addresses_are_sent_as_they_are),
		cmocka_unit_test(a_reply_is_read_exactly_to_its_end),
		cmocka_unit_test(a_refusal_is_explained_from_its_first_bytes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
