/* SPDX-License-Identifier: Apache-2.0 */
/* DescribeConfigs of topics with synonyms, and IncrementalAlterConfigs that only validates. */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "wire/configs.h"
#include "wire/pass.h"
#include "wire/survey.h"

enum { OPERATION_SET = 0, OPERATION_DELETE = 1 };

void wire_descriptions_encode(struct wire_writer *wr, const struct read_request *request)
{
	const struct traffic_subject *v = request->subjects;
	size_t n = request->n;
	struct wire_config_query *queries = mem_array(n, sizeof(*queries));

	for (size_t i = 0; i < n; i++)
		queries[i] = (struct wire_config_query){ WIRE_RESOURCE_TOPIC, v[i].name, NULL, 0 };
	wire_configs_encode(wr, request->version, queries, n, true);
	mem_free(&queries);
}

/* The broker's setting may count in other units, such as log.retention.hours. */
static const char *in_topic_units(const struct wire_synonym *synonym, struct arena *ar)
{
	int64_t unit = str_ends(synonym->name, ".hours") ? 3600000
		: str_ends(synonym->name, ".minutes")    ? 60000
							 : 1;
	int64_t n;

	if (unit == 1 || !synonym->value || !str_to_i64(synonym->value, INT32_MIN, INT32_MAX, &n))
		return synonym->value;
	return arena_printf(ar, "%lld", n < 0 ? -1LL : (long long)(n * unit));
}

static struct reported_config config_of(const struct wire_config *from, struct arena *ar)
{
	struct reported_config out = { from->name, from->value, from->value, CONFIG_OF_UNKNOWN,
		from->is_sensitive };

	if (from->source >= WIRE_SOURCE_TOPIC && from->source <= WIRE_SOURCE_DEFAULT)
		out.source = (enum config_source)from->source;
	if (out.source == CONFIG_OF_TOPIC)
		out.without_override = NULL;
	for (uint32_t i = from->n_synonyms; out.source == CONFIG_OF_TOPIC && i-- > 0;)
		if (from->synonyms[i].source != WIRE_SOURCE_TOPIC)
			out.without_override = in_topic_units(&from->synonyms[i], ar);
	if (from->is_sensitive) {
		out.value = SETTING_HIDDEN;
		out.without_override = NULL;
	}
	return out;
}

bool wire_descriptions_decode(
	struct wire_reader *rd, int16_t version, struct traffic_answer *an, struct err *err)
{
	struct wire_configs body;

	if (!wire_configs_decode(rd, version, an->ar, &body, err))
		return false;
	an->topics = arena_alloc(an->ar, (body.n_resources + 1) * sizeof(*an->topics));
	for (; an->n_topics < body.n_resources; an->n_topics++) {
		const struct wire_config_resource *from = &body.resources[an->n_topics];
		struct reported_config *configs =
			arena_alloc(an->ar, (from->n_configs + 1) * sizeof(*configs));

		for (uint32_t i = 0; i < from->n_configs; i++)
			configs[i] = config_of(&from->configs[i], an->ar);
		an->topics[an->n_topics] = (struct reported_topic){ from->name, from->message,
			configs, from->n_configs, from->error };
	}
	return true;
}

static size_t topic_end(const struct traffic_subject *v, size_t n, size_t from)
{
	size_t end = from + 1;

	while (end < n && str_same(v[end].name, v[from].name))
		end++;
	return end;
}

void wire_validation_encode(struct wire_writer *wr, const struct read_request *request)
{
	const struct traffic_subject *v = request->subjects;
	size_t n = request->n;
	size_t n_topics = 0;

	for (size_t i = 0; i < n; i = topic_end(v, n, i))
		n_topics++;
	wire_put_count(wr, n_topics, "resources");
	for (size_t i = 0; i < n;) {
		size_t end = topic_end(v, n, i);

		wire_put_i8(wr, WIRE_RESOURCE_TOPIC);
		wire_put_string(wr, v[i].name, "resource");
		wire_put_count(wr, end - i, "settings");
		for (; i < end; i++) {
			wire_put_string(wr, v[i].key, "setting");
			wire_put_i8(wr, v[i].value ? OPERATION_SET : OPERATION_DELETE);
			wire_put_string(wr, v[i].value, "value");
			wire_put_tags(wr);
		}
		wire_put_tags(wr);
	}
	wire_put_bool(wr, true); /* validate only */
	wire_put_tags(wr);
}

struct verdicts {
	struct reported_topic *v;
	uint32_t n;
};

static void read_verdicts(struct wire_pass *ps, void *out)
{
	struct verdicts *verdicts = out;

	verdicts->v = wire_pass_here(ps, 0);
	wire_get_i32(ps->rd, "throttle time");
	verdicts->n = wire_get_count(ps->rd, 7, 6, "resources");
	for (uint32_t i = 0; i < verdicts->n && wire_reader_ok(ps->rd); i++) {
		struct reported_topic *topic = wire_pass_next(ps, 0, sizeof(*topic));

		topic->error = wire_get_i16(ps->rd, "resource's error code");
		topic->message = wire_get_text_or_null(ps->rd, ps->ar, "error message");
		wire_get_i8(ps->rd, "resource type");
		topic->name = wire_get_name(ps->rd, ps->ar, "resource");
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

bool wire_validation_decode(
	struct wire_reader *rd, int16_t version, struct traffic_answer *an, struct err *err)
{
	struct verdicts verdicts;

	if (!wire_pass_twice(rd, version, an->ar, WIRE_VALIDATE_CONFIGS, read_verdicts, &verdicts,
		    sizeof(verdicts), err))
		return false;
	an->topics = verdicts.v;
	an->n_topics = verdicts.n;
	return true;
}
