/* SPDX-License-Identifier: Apache-2.0 */
/* Each line is a subject, a number, a name, a stamp and a value. What isn't known has no line. */
#include "core/timeline/saved_state.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "lines.h"
#include "subjects.h"

#define NAME "kafops-state"
#define FORMAT 1

static const char *const words[SAVED_SUBJECTS] = { "controller", "broker", "dir", "broker-config",
	"topic", "config", "p" };

const char *saved_state_config(const struct kafka_config *config, struct arena *ar)
{
	SCOPED_STRBUF(out);

	if (config->n == 0)
		return "";
	for (size_t i = 0; i < config->n; i++)
		strbuf_printf(&out, "%s=%.*s\n", config->v[i].key,
			(int)strcspn(config->v[i].value, "\n"), config->v[i].value);
	return strbuf_to_arena(&out, ar);
}

const char *saved_state_isr(const struct partition *pt, char *out)
{
	int32_t isr[IDS_MAX / 2];
	size_t n = 0;

	for (; n < pt->n_isr && n < IDS_MAX / 2; n++) {
		size_t at = n;

		for (; at > 0 && isr[at - 1] > pt->isr[n]; at--)
			isr[at] = isr[at - 1];
		isr[at] = pt->isr[n];
	}
	return subject_ids(out, isr, n);
}

static void put_fact(struct strbuf *out, enum saved_subject subject, struct saved_fact fact)
{
	strbuf_put(out, words[subject]);
	line_put_number(out, fact.number);
	line_put_text(out, fact.name);
	line_put_number(out, fact.stamp.ms > 0 ? fact.stamp.ms : 0);
	line_put_text(out, fact.value);
	if (subject == SAVED_PARTITION) {
		line_put_number(out, fact.leader);
		line_put_number(out, fact.leader_epoch);
		line_put_text(out, fact.replicas);
	}
	if (fact.eligible)
		line_put_text(out, fact.eligible);
	strbuf_putc(out, '\n');
}

/* Without ZooKeeper, the model's times only say when kafops saw a change. */
static wall_ms stamp_of(const struct cluster *cl, wall_ms at)
{
	return behaviour_of(cl)->knows_times ? at : (wall_ms){ 0 };
}

static void put_broker(
	struct strbuf *out, const struct cluster *cl, const struct broker *br, struct arena *ar)
{
	put_fact(out, SAVED_BROKER,
		(struct saved_fact){ NULL, br->id,
			br->up ? stamp_of(cl, br->since) : (wall_ms){ 0 },
			.value = br->up ? "up" : "down" });
	for (size_t i = 0; br->disks && i < br->disks->n_dirs; i++)
		put_fact(out, SAVED_DIR,
			(struct saved_fact){ br->disks->dirs[i].path, br->id,
				.value = br->disks->dirs[i].error ? "offline" : "online" });
	if (fact_is_known(&br->config_fact))
		put_fact(out, SAVED_BROKER_CONFIG,
			(struct saved_fact){ NULL, br->id, stamp_of(cl, br->config_changed),
				.value = saved_state_config(&br->config, ar) });
}

static const char *eligible_text(const struct eligible *eligible, struct arena *ar)
{
	char replicas[IDS_MAX], last[IDS_MAX];

	if (!eligible || !eligible->is_known)
		return NULL;
	subject_ids(replicas, eligible->replicas.v, eligible->replicas.n);
	subject_ids(last, eligible->last_known.v, eligible->last_known.n);
	return arena_printf(ar, "%s%s%s", replicas, *replicas && *last ? "," : "", last);
}

/* The lines after that of a topic leave its name out. */
static void put_topic(
	struct strbuf *out, const struct cluster *cl, const struct topic *tp, struct arena *ar)
{
	char isr[IDS_MAX], replicas[IDS_MAX];

	put_fact(out, SAVED_TOPIC,
		(struct saved_fact){ tp->name, -1, tp->created, .value = tp->identity.topic_id });
	if (fact_is_known(&tp->config_fact))
		put_fact(out, SAVED_CONFIG,
			(struct saved_fact){ NULL, -1, stamp_of(cl, tp->config_changed),
				.value = saved_state_config(&tp->config, ar) });
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++)
		put_fact(out, SAVED_PARTITION,
			(struct saved_fact){ NULL, pt->id, pt->changed,
				fact_is_known(&pt->state) ? saved_state_isr(pt, isr) : NULL,
				pt->leader, pt->leader_epoch,
				.replicas = subject_ids(replicas, pt->ids, pt->n_replicas),
				.eligible = eligible_text(pt->eligible, ar) });
}

void saved_state_write(const struct cluster *cl, const char *login, wall_ms now, struct strbuf *out)
{
	struct arena *ar = arena_new(0);
	char controller[IDS_MAX];

	strbuf_printf(out, NAME "\t%d\n", FORMAT);
	if (cl->controller_fact.know == KNOW_PRESENT && !cluster_controller_may_be_random(cl))
		put_fact(out, SAVED_CONTROLLER,
			(struct saved_fact){ NULL, -1, cl->zk.controller_since,
				.value = subject_ids(controller, &cl->controller.broker, 1) });
	for (size_t i = 0; cluster_brokers_are_known(cl) && i < cl->n_brokers; i++)
		put_broker(out, cl, cl->brokers[i], ar);
	for (size_t i = 0; i < cl->n_topics; i++)
		put_topic(out, cl, cl->topics[i], ar);
	strbuf_put(out, "at");
	line_put_number(out, now.ms);
	line_put_text(out, login);
	strbuf_putc(out, '\n');
	arena_free(&ar);
}

struct saved_fact *saved_state_find(const struct saved_state *state, enum saved_subject subject,
	const char *name, int32_t number)
{
	const struct saved_fact *topic = subject == SAVED_PARTITION && state->parts
		? saved_state_find(state, SAVED_TOPIC, name, -1)
		: NULL;
	char key[KEY_MAX];

	if (topic) {
		struct saved_fact *parts = state->parts + topic->first_part;
		size_t at = lower_bound(i, topic->n_parts, parts[i].number < number);

		if (at < topic->n_parts && parts[at].number == number)
			return &parts[at];
	}
	return state->facts[subject]
		? map_find(state->facts[subject], subject_key(key, name, number))
		: NULL;
}

struct saved_fact *saved_state_need(
	struct saved_state *state, enum saved_subject subject, const char *name, int32_t number)
{
	struct saved_fact *fact = saved_state_find(state, subject, name, number);
	char key[KEY_MAX];

	if (fact)
		return fact;
	if (!state->ar)
		state->ar = arena_new(0);
	if (!state->facts[subject])
		state->facts[subject] = map_new();
	fact = arena_alloc(state->ar, sizeof(*fact));
	fact->name = "";
	fact->number = number;
	map_set(state->facts[subject], subject_key(key, name, number), fact);
	return fact;
}

static void take_fact(struct saved_state *state, struct saved_line *line, struct saved_fact **topic)
{
	struct saved_fact fact = { line->fields[2] ? line->fields[2] : "", line_number(line, 1, -1),
		.value = line->fields[4], .replicas = line->fields[7],
		.eligible = line->fields[8] };
	enum saved_subject subject = 0;

	while (subject < SAVED_SUBJECTS && !str_same(words[subject], line->fields[0]))
		subject++;
	fact.stamp = line_time(line, 3);
	fact.first_part = (uint32_t)state->n_parts;
	line->is_damaged |= subject == SAVED_SUBJECTS || (subject > SAVED_TOPIC && !*topic);
	if (line->is_damaged)
		return;
	fact.name = subject > SAVED_TOPIC ? (*topic)->name : fact.name;
	if (subject == SAVED_PARTITION) {
		fact.leader = line_number(line, 5, BROKER_NONE);
		fact.leader_epoch = line_number(line, 6, -1);
		*array_push(state->parts, state->n_parts, state->cap_parts) = fact;
		(*topic)->n_parts++;
		return;
	}
	struct saved_fact *stored = saved_state_need(state, subject, fact.name, fact.number);

	*stored = fact;
	*topic = subject == SAVED_TOPIC ? stored : *topic;
}

bool saved_state_read(struct saved_state *state, struct strbuf *text, struct err *err)
{
	size_t len = text->len;
	char *next = state->text = strbuf_take(text);
	struct saved_line line = { 0 };
	struct saved_fact *topic = NULL;
	bool is_ok = line_header(&next, state->text + len, NAME, FORMAT, err);

	while (is_ok && !line.is_damaged && line_next(&next, state->text + len, &line)) {
		if (str_same(line.fields[0], "at")) {
			state->at = line_time(&line, 1);
			state->login = line.fields[2];
		} else {
			take_fact(state, &line, &topic);
		}
	}
	if (is_ok && !line.is_damaged && state->at.ms)
		return true;
	saved_state_fini(state); /* a missing line would look like a new topic */
	return err_set(err, ERR_FORMAT, "it is damaged");
}

void saved_state_fini(struct saved_state *state)
{
	for (int subject = 0; subject < SAVED_SUBJECTS; subject++)
		map_free(&state->facts[subject], NULL);
	mem_free(&state->parts);
	arena_free(&state->ar);
	mem_free(&state->text);
	*state = (struct saved_state){ 0 };
}
