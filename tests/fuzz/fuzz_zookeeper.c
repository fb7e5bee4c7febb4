/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Fuzz target `zookeeper`: a JAAS file, the file of --zk-tls-config-file, and the frames that the
 * relay reads from a server. Seeds are the files in tests/fuzz/zookeeper.
 */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "core/settings/login_expand.h"
#include "src/io/zookeeper/zk_frames.h"

const char *const fuzz_words[] = { "Client", "{", "};", ";", "=", "\"", "\\", "//", "/*", "*/",
	"\n", " required ", "env:X", "${a:b}", "${user.home}", "${/}", "zookeeper.ssl.",
	"\xe2\x80\x9c", "\xff\xff\xff\xff" };
const size_t fuzz_n_words = sizeof(fuzz_words) / sizeof(fuzz_words[0]);

static bool read_jaas(const uint8_t *bytes, size_t n, struct err *err)
{
	char *text = mem_strndup((const char *)bytes, n);
	struct client_login login;
	bool is_ok = client_login_read_zookeeper(text, &login, err);

	assert(is_ok == (login.service != NULL));
	is_ok = is_ok && login_expand(&login, "/home/ops", NULL, err);
	if (is_ok && login.mechanism != CLIENT_GSSAPI)
		assert(login.username && secret_is_set(&login.password));
	client_login_fini(&login);
	mem_free(&text);
	return is_ok;
}

static bool read_tls(const uint8_t *bytes, size_t n, struct err *err)
{
	struct client_config cc;
	struct properties pp;
	bool is_ok;

	if (!properties_read((const char *)bytes, n, &pp, err))
		return false;
	is_ok = client_config_read_zookeeper(&pp, NULL, NULL, &cc, err);
	if (is_ok)
		assert(cc.protocol == CLIENT_SSL && cc.tls.must_verify && cc.tls.versions != 0);
	assert(cc.n_settings <= pp.n);
	client_config_fini(&cc);
	properties_fini(&pp);
	return is_ok;
}

static bool read_length(const uint8_t *bytes, size_t n, struct err *err)
{
	size_t missing;

	if (!zk_frame_missing(bytes, n, &missing, err))
		return false;
	assert(missing <= ZK_FRAME_MAX_BYTES && n + missing <= ZK_FRAME_MAX_BYTES);
	return true;
}

static bool read_sasl(const uint8_t *bytes, size_t n, struct err *err)
{
	struct zk_sasl_answer answer;

	if (!zk_frame_read_sasl(bytes, n, &answer, err))
		return false;
	assert(!answer.token.s || answer.token.s + answer.token.n == (const char *)bytes + n);
	return true;
}

static bool (*const ways[])(const uint8_t *, size_t, struct err *) = { read_jaas, read_tls,
	read_length, zk_frame_check_session, read_sasl };

static void fuzz_way(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct err err = { 0 };

	if (!ways[way](bytes, n, &err))
		fuzz_check_failure(&err);
}

const char fuzz_corpus[] = "tests/fuzz/zookeeper";

const struct fuzz_target fuzz_targets[] = {
	{ .name = "zookeeper", .n_ways = sizeof(ways) / sizeof(ways[0]), .run = fuzz_way },
};
const size_t fuzz_n_targets = sizeof(fuzz_targets) / sizeof(fuzz_targets[0]);
