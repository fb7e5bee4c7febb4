/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzzes the readers of the files that kafops writes for itself, of JKS stores and of prompts. */
#include "fuzz.h"

#include <assert.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <openssl/sha.h>

#include "base/hash.h"
#include "base/mem.h"
#include "core/change/record.h"
#include "core/cluster/event.h"
#include "core/goals/goal.h"
#include "core/reassign/plan_draft.h"
#include "core/settings/client_config.h"
#include "io/files/journal.h"
#include "io/files/lease.h"
#include "io/files/memory.h"
#include "io/files/trace.h"
#include "io/files/unanswered.h"
#include "io/net/stores.h"
#include "src/app/runs/runner_parts.h"
#include "src/io/files/memory_parts.h"
#include "tests/lib/fixture_plan.h"
#include "view/plans/plan_input.h"

const char *const fuzz_words[] = { "{", "}", "[", "]", ",", ":", "\"", "\n", " ", "/", "\\u0000",
	"null", "-", "0", ".5", "2147483648", "9223372036854775807", "\"any\"", "\xc2\xa0", "\xff",
	"set 0 0\n", "remove 0 0\n", "m", "MB" };
const size_t fuzz_n_words = sizeof(fuzz_words) / sizeof(fuzz_words[0]);

static char path[PATH_MAX];

static void remove_file(void)
{
	unlink(path);
}

/* Returns the path of a file with these bytes. Each call replaces the content. */
static const char *as_file(const uint8_t *bytes, size_t n)
{
	static int fd = -1;

	if (fd < 0) {
		const char *tmp = getenv("TMPDIR");

		str_printf(path, sizeof(path), "%s/kafops-fuzz-XXXXXX", tmp ? tmp : "/tmp");
		fd = mkstemp(path);
		atexit(remove_file);
	}
	if (pwrite(fd, bytes, n, 0) != (ssize_t)n || ftruncate(fd, (off_t)n) != 0)
		abort();
	return path;
}

static const struct plan_facts *facts(void)
{
	static struct fixture_plan *fp;
	static struct plan_facts fa;

	if (!fp) {
		fp = fixture_plan_new(5);
		fixture_plan_dirs(fp, 2, 1000000);
		fixture_plan_topic(fp, "a", "1,2 2,3", 1000);
		fa.cl = fixture_plan_apply(fp);
	}
	return &fa;
}

/* Corrects the size and hash of each record, which a mutation would never hit. */
static void put_repaired_draft(struct strbuf *out, const char *text)
{
	strbuf_put(out, "kafops-draft 1\n");
	for (text = strchr(text, '\n'); text && text[1];) {
		const char *kind = text + 1, *body = strchr(kind, '\n');
		size_t size;

		if (!body)
			return;
		text = body;
		while (text && !(text[1] >= 'a' && text[1] <= 'z'))
			text = strchr(text + 1, '\n');
		size = text ? (size_t)(text - body) : strlen(body + 1);
		strbuf_printf(out, "%.*s %zu %" PRIx64 "\n", (int)strcspn(kind, " \n"), kind, size,
			hash_bytes(HASH_START, body + 1, size));
		strbuf_putn(out, body + 1, size);
	}
}

static void fuzz_draft(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct strbuf raw, repaired;
	struct plan_editor *ed;
	bool is_whole;

	strbuf_init(&raw);
	strbuf_init(&repaired);
	strbuf_putn(&raw, (const char *)bytes, n);
	put_repaired_draft(&repaired, raw.s);
	ed = plan_draft_read(way == 0 ? &raw : &repaired, facts(), &is_whole);
	assert(ed || !is_whole);
	while (ed && ed->n_done > 0)
		plan_edit_undo(ed);
	plan_editor_free(&ed);
	strbuf_fini(&raw);
	strbuf_fini(&repaired);
}

static void take_record(void *ctx, struct record *re)
{
	struct strbuf line;

	strbuf_init(&line);
	record_write(re, &line);
	assert(!strchr(line.s, '\n'));
	strbuf_fini(&line);
	record_free(&re);
}

static void take_bad_line(void *ctx, uint64_t offset, const char *why)
{
	assert(why[0]);
}

static void fuzz_journal(int which, size_t way, const uint8_t *bytes, size_t n)
{
	static const struct journal_reader reader = { .record = take_record, .bad = take_bad_line };
	struct journal_place place = { 0 };
	bool is_ok = journal_read(as_file(bytes, n), &place, &reader, NULL, NULL);

	assert(is_ok && place.is_torn == (place.offset < n));
}

static void fuzz_recording(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct err err = { 0 };
	struct trace *tr = trace_open(as_file(bytes, n), &err);

	if (!tr)
		fuzz_check_failure(&err);
	for (size_t i = 0; tr && i < trace_count(tr); i++) {
		struct event *ev = trace_event(tr, i);

		assert(ev && trace_time(tr, i) <= trace_length(tr));
		event_free(&ev);
	}
	trace_free(&tr);
}

static void fuzz_memory(int which, size_t way, const uint8_t *bytes, size_t n)
{
	static const char cluster[] = "mQ4vT1xNSdWkR7c2LhB9eA"; /* of the seed */
	struct history_list list = { 0 };
	struct err err = { 0 };
	struct strbuf text;
	bool is_ok;

	if (!memory_parse((const char *)bytes, n, cluster, &list, &err)) {
		fuzz_check_failure(&err);
		return;
	}
	strbuf_init(&text);
	memory_text(&text, cluster, &list, MEMORY_MAX_BYTES);
	history_list_fini(&list);
	is_ok = memory_parse(text.s, text.len, cluster, &list, &err);
	assert(is_ok);
	history_list_fini(&list);
	strbuf_fini(&text);
}

static void fuzz_orders(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct err err = { 0 };
	json_t *list = orders_read_file(as_file(bytes, n), &err);

	if (!list)
		fuzz_check_failure(&err);
	for (size_t i = 0; i < json_array_size(list); i++) {
		struct run_order order = { 0 };

		if (orders_read_one(json_array_get(list, i), &order, &err))
			assert(order.rate >= 0 && order.partition >= -1);
		else
			fuzz_check_failure(&err);
	}
	json_decref(list);
}

static void fuzz_unanswered(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct unanswered_note note = { .n = 0 };
	char *text = mem_strndup((const char *)bytes, n);

	if (unanswered_parse(&note, text))
		for (size_t i = 0; i < note.n; i++)
			assert(note.v[i].broker >= 0 && note.v[i].sent.ms >= 0);
	mem_free(&text);
}

static void fuzz_lock(int which, size_t way, const uint8_t *bytes, size_t n)
{
	char holder[LEASE_HOLDER_MAX];

	lease_holder(as_file(bytes, n), holder);
	assert(!strchr(holder, '\n') && !strchr(holder, '\033'));
}

static void fuzz_prompt(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct plan_editor *ed = plan_editor_new(plan_new(), facts());
	const char *text = arena_strndup(ed->ar, (const char *)bytes, n);
	struct plan_entry entry = { .replicas = (const int32_t[]){ 1, 2 }, .n_replicas = 2 };
	struct plan_settings settings = { 0 };
	struct err err = { 0 };
	struct goal goal;

	if (plan_input_throttle(&settings, text, &err))
		assert(settings.throttle >= 0 && settings.within >= 0 &&
			!(settings.throttle && settings.within));
	else
		fuzz_check_failure(&err);
	if (!(way == 0 ? plan_input_dirs : plan_input_replicas)(
		    ed, (struct plan_key){ "a", 0 }, text, &err))
		fuzz_check_failure(&err);
	assert(plan_complete(ed->cl, INPUT_DIRS, &entry, text, ed->ar).start <= strlen(text));
	for (enum goal_kind kind = 0; kind < GOAL_KINDS; kind++)
		goal_parse(&goal, kind, text, ed->ar, NULL);
	plan_goal_read(text, ed->ar);
	plan_editor_free(&ed);
}

/* Corrects the checksum for the password "p", which a mutation would never hit. */
static void put_repaired_jks(struct secret *out, const uint8_t *bytes, size_t n)
{
	static const char prefix[] = "\0pMighty Aphrodite";
	unsigned char sum[SHA_DIGEST_LENGTH];

	n -= n < sizeof(sum) ? n : sizeof(sum);
	secret_setn(out, prefix, sizeof(prefix) - 1);
	secret_putn(out, bytes, n);
	SHA1((const unsigned char *)secret_reveal(out), out->n, sum);
	secret_setn(out, bytes, n);
	secret_putn(out, sum, sizeof(sum));
}

/* Opens the bytes as a trust store without a password, or as a key store. */
static void fuzz_jks(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct client_tls tls = { 0 };
	struct store_identity identity = { 0 };
	struct store_trust trust = { 0 };
	const wall_ms now = { 1800000000000 };
	struct err err = { 0 };

	put_repaired_jks(&tls.trust.pem, bytes, n);
	if (way == 1) {
		tls.keystore.location = mem_strdup(
			as_file((const uint8_t *)secret_reveal(&tls.trust.pem), tls.trust.pem.n));
		secret_set(&tls.keystore.password, "p");
	}
	if (way == 0 ? stores_open_trust(&tls.trust, now, &trust, &err)
		     : stores_open_identity(&tls, now, &identity, &err))
		assert(trust.n > 0 || (identity.n_chain > 0 && identity.key_pem.n > 0));
	else
		fuzz_check_failure(&err);
	store_trust_fini(&trust);
	store_identity_fini(&identity);
	client_tls_fini(&tls);
}

/* The name of a seed starts with the name of its target. */
static bool is_seed(int which, size_t way, const char *name)
{
	return str_starts(name, fuzz_targets[which].name);
}

const char fuzz_corpus[] = "tests/fuzz/files";

const struct fuzz_target fuzz_targets[] = {
	{ "draft", 0, 2, fuzz_draft, .is_seed = is_seed },
	{ "journal", 1, 1, fuzz_journal, .is_seed = is_seed },
	{ "recording", 2, 1, fuzz_recording, .is_seed = is_seed },
	{ "memory", 3, 1, fuzz_memory, .is_seed = is_seed },
	{ "order", 4, 1, fuzz_orders, .is_seed = is_seed },
	{ "lock", 5, 1, fuzz_lock, .is_seed = is_seed },
	{ "typed", 6, 2, fuzz_prompt, .is_seed = is_seed },
	{ "unanswered", 7, 1, fuzz_unanswered, .is_seed = is_seed },
	{ "jks", 8, 2, fuzz_jks, .is_seed = is_seed },
};
const size_t fuzz_n_targets = sizeof(fuzz_targets) / sizeof(fuzz_targets[0]);
