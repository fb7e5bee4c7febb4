/* SPDX-License-Identifier: Apache-2.0 */
/* The index of the journal: open intents and earlier requests. */
#include "core/change/intents.h"

#include <string.h>

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/change/command.h"
#include "core/change/joined.h"
#include "core/cluster/outcome.h"

void intents_init(struct intents *in)
{
	*in = (struct intents){ .n = 0 };
}

void intents_fini(struct intents *in)
{
	map_free(&in->earlier, map_free_block);
	for (size_t i = 0; i < in->n; i++)
		record_free(&in->v[i]);
	mem_free(&in->v);
	in->n = 0;
}

static size_t place_of(const struct intents *in, uint64_t id)
{
	size_t i = in->n;

	while (i > 0 && in->v[i - 1]->id != id)
		i--;
	return i > 0 ? i - 1 : in->n;
}

static void drop(struct intents *in, size_t at)
{
	record_free(&in->v[at]);
	array_remove(in->v, in->n, at);
}

static void open_one(struct intents *in, const struct record *re)
{
	if (in->n == INTENTS_MAX) {
		drop(in, 0);
		in->n_dropped++;
	}
	in->v = mem_realloc_array(in->v, in->n + 1, sizeof(in->v[0]));
	in->v[in->n++] = record_copy(re);
}

size_t record_count(const struct record *re, int outcome)
{
	size_t n = 0;

	for (size_t i = 0; i < re->n_items; i++)
		if (!record_item_is_offset(re, &re->items[i]))
			n += outcome == RECORD_ANY_OUTCOME || re->items[i].outcome == outcome;
	return n;
}

enum { KEY_MAX = 2 * ZNODE_NAME_MAX };

static const char *key_of(char key[KEY_MAX], const char *cluster, const char *topic, const struct identity *id)
{
	struct identity stored = *id;
	char text[IDENTITY_TEXT_MAX];

	stored.serial = 0; /* means nothing to another process, so without ZooKeeper the name decides */
	str_printf(key, KEY_MAX, "%s/%s/%s", identity_text(&stored, text), topic, cluster);
	return key;
}

/* A request stays open until it is refused, or until any request has queued the topic. */
static void index_deletion(struct intents *in, const struct record *re, const struct record_item *it)
{
	struct earlier_request *er;
	char key[KEY_MAX];

	if (in->earlier == NULL)
		in->earlier = map_new();
	er = map_find(in->earlier, key_of(key, re->cluster_id, it->topic, &it->identity));
	if (er == NULL)
		map_set(in->earlier, key, er = mem_zalloc(sizeof(*er)));
	if (re->phase == RECORD_INTENT) {
		er->id = re->id;
		er->at = re->at;
		er->broker = re->broker;
		er->epoch = re->controller_epoch;
		str_printf(er->by, sizeof(er->by), "%.60s", re->who.login ? re->who.login : "Someone");
	} else if (re->phase == RECORD_OUTCOME && it->outcome != RECORD_NO_OUTCOME) {
		int16_t error = it->outcome == OUTCOME_REFUSED ? (int16_t)it->kafka_error : 0;

		if (it->outcome == OUTCOME_DONE || (it->outcome == OUTCOME_REFUSED && er->id == re->id))
			er->id = 0;
		er->refusal = outcome_meaning(error) & OUTCOME_IS_A_NO ? error : 0;
		er->refused_at = re->at;
	}
	if (er->id == 0 && er->refusal == 0)
		map_free_block(map_remove(in->earlier, key));
}

bool intents_recall(const struct intents *in, struct command *cm, const struct command_facts *fa)
{
	const char *cluster = fa->cl->cluster_id;
	bool differs = false;
	char key[KEY_MAX];

	for (size_t i = 0; i < cm->n_items; i++) {
		struct command_item *it = &cm->items[i];
		const struct earlier_request *er = NULL;
		uint64_t before = it->earlier.id;

		if (in->earlier != NULL && cluster != NULL)
			er = map_find(in->earlier, key_of(key, cluster, it->topic, &it->identity));
		it->earlier = er != NULL ? *er : (struct earlier_request){ .id = 0 };
		if (fa->now.ms - it->earlier.at.ms >= INTENT_HOLDS_MS)
			it->earlier.id = 0;
		differs |= it->earlier.id != before;
	}
	return differs;
}

void intents_take(struct intents *in, const struct record *re)
{
	size_t at = place_of(in, re->id);
	const struct command_ops *ops = command_ops_find(re->command);
	/* Only a broker can execute a request late. */
	bool may_delete_late = ops != NULL && ops->effect == EFFECT_DELETES && !ops->to_zookeeper;

	if (re->cluster_id != NULL && may_delete_late)
		for (size_t i = 0; i < re->n_items; i++)
			index_deletion(in, re, &re->items[i]);
	if (at == in->n) {
		if (re->phase == RECORD_INTENT && record_count(re, RECORD_NO_OUTCOME) > 0)
			open_one(in, re);
		return;
	}
	record_join(in->v[at], re, JOIN_OWNS);
	if (record_count(in->v[at], RECORD_NO_OUTCOME) == 0)
		drop(in, at);
}

const struct record *intents_find(const struct intents *in, uint64_t id)
{
	size_t at = place_of(in, id);

	return at < in->n ? in->v[at] : NULL;
}
