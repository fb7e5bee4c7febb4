/* SPDX-License-Identifier: Apache-2.0 */
/* Draws clusters, plans with harms, and consents. Batch and the form must stop the same plans. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "core/pattern/pattern.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"
#include "view/plans/plan_form.h"

enum { SEEDS = 300, TOPICS_MAX = 5, BROKERS = 8, COMPACTING = 6, UNLISTENING = 8 };

/* The odd brokers are in rack a, and the even ones in rack b. Each partition is on 2,1,3. */
static const struct sample {
	int32_t replicas[3];
	uint16_t n;
	bool has_high_min_isr;
	enum harm harm;
	const char *name; /* NULL: the topic */
	bool needs_odd_brokers;
} samples[] = {
	{ .replicas = { 4, 1, 3 }, .n = 3 },
	{ .replicas = { 1, 2, 3 }, .n = 3 },
	{ .replicas = { 2, 1 }, .n = 2 },
	{ .replicas = { 2, 1, UNLISTENING }, .n = 3 },
	{ .replicas = { 3, 2, 1 }, .n = 3, .has_high_min_isr = true },
	{ .replicas = { 1 }, .n = 1, .harm = HARM_LESS_PROTECTION },
	{ .replicas = { 1, 3, 5 }, .n = 3, .harm = HARM_LESS_PROTECTION },
	{ .replicas = { 1, 3 }, .n = 2, .harm = HARM_LESS_PROTECTION },
	{ .replicas = { 2, 1, 4 }, .n = 3, .has_high_min_isr = true, .harm = HARM_OUTAGE },
	{ .replicas = { 2, 1, COMPACTING }, .n = 3, .harm = HARM_LOSS, .needs_odd_brokers = true },
	{ .replicas = { UNLISTENING, 1, 3 },
		.n = 3,
		.harm = HARM_OUTAGE,
		.name = "listener:TLS",
		.needs_odd_brokers = true },
};

/* As a pattern without escapes, the first name would match the second. */
static const char *const topics[TOPICS_MAX] = { "a.b", "aXb", "b", "c.d.e", "d-1" };

struct trial {
	unsigned seed, state;
	struct fixture_plan *fp;
	struct arena *ar;
	const struct sample *rows[TOPICS_MAX];
	size_t n_rows;
	bool has_odd_brokers;
};

static unsigned draw(struct trial *trial, unsigned n)
{
	return ((unsigned)rand_r(&trial->state) >> 4) % n;
}

static void report_settings(struct trial *trial, int id)
{
	bool compacts = trial->has_odd_brokers && id == COMPACTING;
	bool lacks_listener = trial->has_odd_brokers && id == UNLISTENING;

	fixture_said(trial->fp->fx,
		arena_printf(trial->ar,
			"settings %d min.insync.replicas=1 inter.broker.protocol.version=3.9 "
			"log.retention.hours=168 log.retention.bytes=-1 log.cleanup.policy=%s "
			"listeners=PLAIN://a:1%s",
			id, compacts ? "compact" : "delete", lacks_listener ? "" : ",TLS://a:2"));
}

static void trial_init(struct trial *trial, unsigned seed)
{
	*trial = (struct trial){
		.seed = seed, .state = seed, .fp = fixture_plan_new(BROKERS), .ar = arena_new(0)
	};
	trial->has_odd_brokers = draw(trial, 3) > 0;
	trial->n_rows = 1 + draw(trial, TOPICS_MAX);
	for (int id = 1; id <= BROKERS; id++)
		fixture_plan_broker(trial->fp, id)->rack = id % 2 ? "a" : "b";
	for (size_t i = 0; i < trial->n_rows; i++) {
		trial->rows[i] = &samples[draw(trial, sizeof(samples) / sizeof(*samples))];
		fixture_plan_topic(trial->fp, topics[i], "2,1,3", 1000);
	}
	fixture_plan_apply(trial->fp);
	for (int id = 1; id <= BROKERS; id++)
		report_settings(trial, id);
	for (size_t i = 0; i < trial->n_rows; i++)
		fixture_znode(trial->fp->fx,
			arena_printf(trial->ar, "/config/topics/%s", topics[i]),
			arena_printf(trial->ar,
				"{\"version\":1,\"config\":{\"min.insync.replicas\":\"%d\"}}",
				trial->rows[i]->has_high_min_isr ? 4 : 1));
}

static enum harm harm_of(const struct trial *trial, size_t i)
{
	if (trial->rows[i]->needs_odd_brokers && !trial->has_odd_brokers)
		return HARM_NONE;
	return trial->rows[i]->harm;
}

static const char *name_of(const struct trial *trial, size_t i)
{
	return trial->rows[i]->name ? trial->rows[i]->name : topics[i];
}

static struct plan *plan_of(const struct trial *trial)
{
	struct plan *plan = plan_new();

	for (size_t i = 0; i < trial->n_rows; i++)
		plan_set(plan,
			&(struct plan_entry){ .topic = topics[i],
				.replicas = trial->rows[i]->replicas,
				.n_replicas = trial->rows[i]->n });
	return plan;
}

static void expect(const struct trial *trial, bool holds, const char *claim)
{
	if (!holds)
		fail_msg("seed %u: %s", trial->seed, claim);
}

static bool is_stopped(const struct plan_check *ck, const struct plan *plan, size_t i)
{
	return plan_check_effect(ck, plan_place(plan, topics[i], 0)).severity == SEVERITY_ERROR;
}

/* Returns a bit for each row that the check stops. Appends the options that the preview prints. */
static unsigned check_in_batch(
	const struct trial *trial, bool accepts_loss, const char *accept, struct strbuf *options)
{
	struct plan_facts fa = { .cl = fixture_cluster(trial->fp->fx),
		.settings.accept = accept && *accept ? accept : NULL,
		.accepts_loss = accepts_loss };
	struct plan *plan = plan_of(trial);
	struct plan_check *ck = plan_check_new(plan, &fa);
	struct harms harms = plan_harms_of(ck);
	unsigned stopped = 0;

	for (size_t i = 0; i < trial->n_rows; i++)
		stopped |= (unsigned)is_stopped(ck, plan, i) << i;
	expect(trial, !plan_has_other_errors(ck), "consent ends each error");
	expect(trial, (plan_check_totals(ck).n_errors > 0) == (stopped != 0),
		"a stopped row stops the plan");
	if (options)
		harms_put_options(&harms, options);
	harms_fini(&harms);
	plan_check_free(&ck);
	plan_free(&plan);
	return stopped;
}

static void harms_need_their_consent(struct trial *trial)
{
	bool accepts_loss = draw(trial, 2);
	bool accepts_listener = draw(trial, 2);
	unsigned expected = 0;
	SCOPED_STRBUF(accept);

	if (accepts_listener)
		strbuf_put(&accept, "listener:TLS");
	for (size_t i = 0; i < trial->n_rows; i++) {
		bool is_accepted = draw(trial, 2);

		if (is_accepted)
			pattern_add_topic(&accept, topics[i]);
		if (trial->rows[i]->name && accepts_listener)
			is_accepted = true;
		if (harm_of(trial, i) == HARM_LOSS)
			is_accepted = accepts_loss;
		if (harm_of(trial, i) != HARM_NONE && !is_accepted)
			expected |= 1u << i;
	}
	expect(trial, check_in_batch(trial, accepts_loss, accept.s, NULL) == expected,
		"exactly the harms without consent stop their rows");
}

/* The value of --accept as a shell passes it on; "" if there is none. */
static const char *printed_pattern(const char *options, struct arena *ar)
{
	const char *value = strstr(options, " --accept ");

	if (!value)
		return "";
	value += strlen(" --accept ");
	value += *value == '\'';
	return arena_strndup(ar, value, strcspn(value, "'"));
}

static void the_options_are_exactly_enough(struct trial *trial)
{
	SCOPED_STRBUF(options);
	unsigned stopped = check_in_batch(trial, false, NULL, &options);
	bool accepts_loss = strstr(options.s, " --accept-data-loss") != NULL;
	const char *accept = printed_pattern(options.s, trial->ar);
	struct pattern *pattern = *accept ? pattern_new(accept, NULL) : NULL;
	bool has_loss = false;

	expect(trial, (stopped == 0) == (options.len == 0), "only a harm needs an option");
	expect(trial, check_in_batch(trial, accepts_loss, accept, NULL) == 0,
		"the printed options are enough");
	for (size_t i = 0; i < trial->n_rows; i++) {
		enum harm harm = harm_of(trial, i);
		bool needs_name = harm == HARM_OUTAGE || harm == HARM_LESS_PROTECTION;

		has_loss |= harm == HARM_LOSS;
		expect(trial,
			pattern_matches(pattern, topics[i]) ==
				(needs_name && name_of(trial, i) == topics[i]),
			"the pattern matches only the harmed topics");
	}
	expect(trial, accepts_loss == has_loss, "only a loss gets --accept-data-loss");
	pattern_free(&pattern);
}

static void expect_form_stops(
	const struct trial *trial, const struct plan_form *form, const bool is_checked[HARMS])
{
	for (size_t i = 0; i < trial->n_rows; i++) {
		enum harm harm = harm_of(trial, i);

		expect(trial,
			is_stopped(form->ed->check, form->ed->plan, i) ==
				(harm != HARM_NONE && !is_checked[harm]),
			"the form stops exactly the harms whose box is empty");
	}
}

/* A harmless row gets a harm after the operator has checked all boxes. */
static void a_box_covers_no_later_harm(struct trial *trial, struct plan_form *form)
{
	size_t i = draw(trial, (unsigned)trial->n_rows);

	if (trial->rows[i] != &samples[0])
		return;
	for (enum harm harm = HARM_LOSS; harm <= HARM_LESS_PROTECTION; harm++)
		plan_form_confirm(form, harm, true);
	if (draw(trial, 2)) {
		fixture_znode(trial->fp->fx,
			arena_printf(trial->ar, "/config/topics/%s", topics[i]),
			"{\"version\":1,\"config\":{\"min.insync.replicas\":\"4\"}}");
		form->is_stale = true;
		plan_form_check(form);
	} else {
		assert_true(plan_input_replicas(
			form->ed, (struct plan_key){ .topic = topics[i] }, "3", NULL));
		plan_form_edited(form, plan_edit_commit(form->ed));
	}
	expect(trial, is_stopped(form->ed->check, form->ed->plan, i), "a box covers no later harm");
}

static void the_form_agrees(struct trial *trial)
{
	bool is_checked[HARMS] = { false };
	struct plan_form form;

	plan_form_init(&form, fixture_cluster(trial->fp->fx), &(struct plan_settings){ 0 });
	plan_form_take(&form, plan_editor_new(plan_of(trial), &form.fa), "plan");
	expect_form_stops(trial, &form, is_checked);
	for (int step = 0; step < 4; step++) {
		enum harm harm = HARM_LOSS + draw(trial, 3);

		is_checked[harm] = !is_checked[harm];
		plan_form_confirm(&form, harm, is_checked[harm]);
		expect_form_stops(trial, &form, is_checked);
	}
	a_box_covers_no_later_harm(trial, &form);
	plan_form_fini(&form);
}

static void no_harmful_entry_passes_without_its_consent(void **state)
{
	for (unsigned seed = 1; seed <= SEEDS; seed++) {
		struct trial trial;

		trial_init(&trial, seed);
		harms_need_their_consent(&trial);
		the_options_are_exactly_enough(&trial);
		the_form_agrees(&trial);
		fixture_plan_free(&trial.fp);
		arena_free(&trial.ar);
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_harmful_entry_passes_without_its_consent),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
