/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzzes the history file, which survives writing and reading, and the saved state. */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "core/timeline/reconstruct.h"
#include "core/timeline/timeline_text.h"
#include "tests/lib/fixture.h"
#include "view/text/event_text.h"

const char *const fuzz_words[] = { "\t", "\n", "\\", "\\e", "\\n", "-1", "-2", "0", "2147483647",
	"253402300799999", "=", "\nrow\t", "\nuntil\t1\n", "\nat\t1\n", "gap", "\xff" };
const size_t fuzz_n_words = sizeof(fuzz_words) / sizeof(fuzz_words[0]);

static void show(const struct timeline *tl)
{
	struct arena *ar = arena_new(0);
	const struct timeline_event *ev;
	struct timeline_outage outage;

	for (size_t i = 0; (ev = timeline_at(tl, i)); i++) {
		event_text(ev, ar);
		for (size_t r = 0; r < ev->n_rows; r++)
			event_row_text(&ev->rows[r], ar);
	}
	timeline_last_outage(tl, MEASURE_OFFLINE, (wall_ms){ 1 }, &outage);
	arena_free(&ar);
}

static void fuzz_history(int which, size_t way, const uint8_t *bytes, size_t n)
{
	struct timeline_reader first = { 1, .to = { INT64_MAX } }, second = first;
	struct timeline tl = { 0 }, copy = { 0 };
	struct err err = { 0 };
	struct strbuf text;

	strbuf_init(&text);
	strbuf_putn(&text, (const char *)bytes, n);
	if (!timeline_read(&tl, &first, text.s, n, &err))
		fuzz_check_failure(&err);
	assert(first.offset <= n);
	show(&tl);
	strbuf_clear(&text);
	timeline_write(&tl, 0, (wall_ms){ 1 }, &text);
	bool is_read = timeline_read(&copy, &second, text.s, text.len, NULL);

	assert(is_read && second.n_damaged == 0 && copy.n_samples == tl.n_samples);
	timeline_fini(&tl);
	timeline_fini(&copy);
	strbuf_fini(&text);
}

static void fuzz_state(int which, size_t way, const uint8_t *bytes, size_t n)
{
	static struct fixture *fx;
	struct timeline_gap gap = { { 1 }, .to = { FIXTURE_START } };
	struct timeline tl = { 0 };
	struct err err = { 0 };
	struct strbuf text;

	if (!fx) {
		fx = fixture_new();
		model_set_mode(fx->md, MODE_BROKERS);
		fixture_said(fx,
			"lives 1 2\nsays orders 0 leader=1 epoch=9 replicas=1,2,3 isr=1,2\n"
			"says single 0 leader=2 epoch=9 replicas=2 isr=2\n"
			"metadata 1 all controller=1\ntopic-config orders retention.ms=1\n");
	}
	strbuf_init(&text);
	strbuf_putn(&text, (const char *)bytes, n);
	if (!saved_state_read(&gap.before, &text, &err))
		fuzz_check_failure(&err);
	reconstruct_gap(&tl, fx->world, &gap);
	reconstruct_more(&tl, fx->world, &gap, gap.to);
	show(&tl);
	saved_state_fini(&gap.before);
	timeline_fini(&tl);
}

static bool is_seed(int which, size_t way, const char *name)
{
	return str_ends(name, which ? ".state" : ".events");
}

const char fuzz_corpus[] = "tests/released/events-1";

const struct fuzz_target fuzz_targets[] = {
	{ .name = "history", .n_ways = 1, .run = fuzz_history, .is_seed = is_seed },
	{ .name = "saved-state", .which = 1, .n_ways = 1, .run = fuzz_state, .is_seed = is_seed },
};
const size_t fuzz_n_targets = sizeof(fuzz_targets) / sizeof(fuzz_targets[0]);
