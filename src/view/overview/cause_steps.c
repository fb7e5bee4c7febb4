/* SPDX-License-Identifier: Apache-2.0 */
/* Puts the steps for several faults in order: first all that stops nothing, then the restarts. */
#include "cause_texts.h"

#include "base/str.h"
#include "core/health/restart.h"

enum {
	BROKERS_NAMED = 8,
	RESTARTS_COUNTED = 4 /* each count is a pass over all partitions */
};

struct step_writer {
	const struct cause_writer *wr;
	const struct health_causes *causes;
	const struct cause_text *texts; /* one for each cause */
	struct cause_steps steps;
	bool awaits_sync; /* an earlier step starts a broker, or waits for one */
};

static void add(struct step_writer *sw, const char *step)
{
	sw->steps.v[sw->steps.n++] = step;
}

static struct ids brokers_of(const struct step_writer *sw, enum step_kind kind)
{
	struct ids brokers = { 0 };

	for (size_t i = 0; i < sw->causes->n; i++)
		if (sw->texts[i].kind == kind)
			ids_push(&brokers, sw->causes->v[i].broker);
	return brokers;
}

/* The causes are sorted, so the broker that most partitions need is first. */
static void add_for_brokers(struct step_writer *sw, enum step_kind kind)
{
	struct arena *ar = sw->wr->ar;
	struct ids brokers = brokers_of(sw, kind);
	const char *ids = ids_listed(&brokers, BROKERS_NAMED, ar);

	if (brokers.n == 1 && kind == STEP_START)
		add(sw, arena_printf(ar, "Start broker %s, and keep its data.", ids));
	else if (brokers.n > 1 && kind == STEP_START)
		add(sw, arena_printf(ar, "Start brokers %s, and keep their data.", ids));
	else if (brokers.n == 1)
		add(sw, arena_printf(ar, "Stop no broker until broker %s is in sync.", ids));
	else if (brokers.n > 1)
		add(sw, arena_printf(ar, "Stop no broker until brokers %s are in sync.", ids));
	sw->awaits_sync |= brokers.n > 0;
	ids_fini(&brokers);
}

static void add_each(struct step_writer *sw, enum step_kind kind)
{
	for (size_t i = 0; i < sw->causes->n; i++) {
		const struct cause_text *text = &sw->texts[i];

		if (text->kind != kind || (!text->listed && !text->step))
			continue;
		add(sw, text->listed ? text->listed : text->step);
		sw->awaits_sync |= sw->causes->v[i].kind == CAUSE_BROKER_DOWN ||
			sw->causes->v[i].kind == CAUSE_BROKER_SILENT;
	}
}

static const char *outage_text(struct restart_outage outage, bool has_waited, struct arena *ar)
{
	size_t n = has_waited ? outage.n_later : outage.n_now;
	const char *partitions = n > 0 ? str_counted(ar, n, "partition") : "no partition";

	if (n == outage.n_now && n == 0)
		return ".";
	if (n == outage.n_now)
		return arena_printf(ar, ": %s offline until it is back.", partitions);
	return arena_printf(ar, ": %s offline, instead of %s now.", partitions,
		UNITS_COUNT((int64_t)outage.n_now));
}

/* The restart with the smallest outage comes first, because it then protects the others. */
static size_t next_restart(
	const struct step_writer *sw, const struct ids *repaired, struct restart_outage *outage)
{
	size_t best = SIZE_MAX, n_counted = 0;

	for (size_t i = 0; i < sw->causes->n && n_counted < RESTARTS_COUNTED; i++) {
		int32_t broker = sw->causes->v[i].broker;

		if (sw->texts[i].kind != STEP_RESTART || ids_has(repaired->v, repaired->n, broker))
			continue;
		if (repaired->n >= RESTARTS_COUNTED) {
			*outage = (struct restart_outage){ 0 };
			return i;
		}
		struct restart_outage own = restart_outage_of(sw->wr->cl, broker, repaired);

		if (n_counted++ == 0 || own.n_later < outage->n_later) {
			best = i;
			*outage = own;
		}
	}
	return best;
}

static void add_restarts(struct step_writer *sw)
{
	struct arena *ar = sw->wr->ar;
	struct restart_outage outage = { 0 };
	struct ids repaired = { 0 };
	size_t at;

	while ((at = next_restart(sw, &repaired, &outage)) != SIZE_MAX) {
		int32_t broker = sw->causes->v[at].broker;

		add(sw,
			arena_printf(ar, "%s\n%s restart broker %d%s", sw->texts[at].listed,
				sw->awaits_sync ? "When the others have caught up," : "Then",
				broker, outage_text(outage, sw->awaits_sync, ar)));
		ids_push(&repaired, broker);
		sw->awaits_sync = true;
	}
	ids_fini(&repaired);
}

struct cause_steps cause_steps_of(const struct cause_writer *wr, const struct health_causes *causes,
	const struct cause_text *texts)
{
	struct step_writer sw = { .wr = wr, .causes = causes, .texts = texts };
	size_t n_faults = 0;

	for (size_t i = 0; i < causes->n; i++)
		n_faults += texts[i].kind != STEP_UNLISTED;
	if (n_faults < 2)
		return sw.steps;
	sw.steps.v = arena_alloc(wr->ar, n_faults * sizeof(*sw.steps.v));
	add_each(&sw, STEP_OF_CONTROLLER);
	add_for_brokers(&sw, STEP_START);
	add_each(&sw, STEP_REPAIR);
	add_for_brokers(&sw, STEP_CATCH_UP);
	add_restarts(&sw);
	add_each(&sw, STEP_STOPS_BROKER);
	return sw.steps;
}
