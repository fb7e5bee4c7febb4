/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the values of the page Goal as JSON, so that a draft can be planned again. */
#include <string.h>

#include "view/plans/goal_form.h"

/* Drafts have these names, so they stay. */
static const char *const names[GOAL_TEXTS_END] = {
	[SET_SOURCES] = "sources",
	[SET_TARGETS] = "targets",
	[SET_RESTING] = "resting",
	[SET_BARRED] = "barred",
	[TEXT_AMOUNT] = "amount",
	[TEXT_TOPICS] = "topics",
	[TEXT_EXCEPT] = "except",
	[TEXT_AVOIDED_DIRS] = "avoided_dirs",
	[TEXT_REPLICAS] = "replicas",
	[TEXT_TOLERANCE] = "tolerance",
	[TEXT_MAX_BYTES] = "max_bytes",
};

static void put_selection(json_t *object, const struct plan_scope *scope)
{
	json_t *topics = json_array(), *replicas = json_array();

	for (size_t i = 0; i < scope->topics.n; i++)
		json_push(topics, json_text(scope->topics.v[i]));
	for (size_t i = 0; i < scope->n_replicas; i++) {
		json_t *replica = json_array();

		json_push(replica, json_text(scope->replicas[i].topic));
		json_push(replica, json_integer(scope->replicas[i].partition));
		json_push(replica, json_integer(scope->replicas[i].broker));
		json_push(replicas, replica);
	}
	json_put(object, "selected_topics", topics);
	json_put(object, "selected_replicas", replicas);
}

void goal_values_write(const struct goal_form *gf, struct strbuf *out)
{
	json_t *object = json_object();

	json_put(object, "goal", json_text(gf->job->name));
	json_put(object, "broker", json_integer(gf->dir_broker));
	json_put(object, "log_dir", json_text(gf->dir));
	for (enum goal_field id = 0; id < GOAL_SETS; id++)
		json_put(object, names[id],
			value_to_json(value_ids(gf->sets[id].v, gf->sets[id].n)));
	for (enum goal_field id = TEXT_AMOUNT; id < GOAL_TEXTS_END; id++)
		json_put(object, names[id], json_text(gf->texts[id].typed.s));
	if (goal_form_has_selection(gf))
		put_selection(object, &gf->scope);
	json_write(out, object);
	strbuf_putc(out, '\n');
	json_decref(object);
}

static const char *text_of(const json_t *value)
{
	return json_is_string(value) ? json_string_value(value) : "";
}

static int32_t number_of(const json_t *value)
{
	return (int32_t)json_integer_value(value);
}

static void read_selection(struct goal_form *gf, const json_t *topics, const json_t *replicas)
{
	size_t n_topics = json_array_size(topics), n = json_array_size(replicas);
	const char **selected = mem_array(n_topics + 1, sizeof(*selected));
	struct replica_name *v = mem_array(n + 1, sizeof(*v));

	for (size_t i = 0; i < n_topics; i++)
		selected[i] = text_of(json_array_get(topics, i));
	for (size_t i = 0; i < n; i++) {
		const json_t *replica = json_array_get(replicas, i);

		v[i].topic = text_of(json_array_get(replica, 0));
		v[i].partition = number_of(json_array_get(replica, 1));
		v[i].broker = number_of(json_array_get(replica, 2));
	}
	if (n > 0)
		goal_form_select(gf, v, n);
	else
		strset_fill(&gf->scope.topics, selected, n_topics);
	mem_free(&selected);
	mem_free(&v);
}

static void read_values(struct goal_form *gf, const json_t *object)
{
	gf->dir_broker = number_of(json_object_get(object, "broker"));
	str_printf(gf->dir, sizeof(gf->dir), "%s", text_of(json_object_get(object, "log_dir")));
	for (enum goal_field id = 0; id < GOAL_SETS; id++) {
		const json_t *brokers = json_object_get(object, names[id]);

		for (size_t i = 0; i < json_array_size(brokers); i++)
			ids_add(&gf->sets[id], number_of(json_array_get(brokers, i)));
	}
	for (enum goal_field id = TEXT_AMOUNT; id < GOAL_TEXTS_END; id++)
		goal_form_type(gf, id, text_of(json_object_get(object, names[id])));
	read_selection(gf, json_object_get(object, "selected_topics"),
		json_object_get(object, "selected_replicas"));
}

bool goal_values_read(struct goal_form *gf, const char *text)
{
	json_t *object = json_read_object(text, strlen(text), NULL);
	const struct goal_job *job = goal_job_named(text_of(json_object_get(object, "goal")));

	if (job) {
		gf->job = job;
		read_values(gf, object);
	}
	json_decref(object);
	return job != NULL;
}
