/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the brokers' releases and the finalized feature levels, and notes their changes. */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/releases.h"
#include "model_priv.h"

static struct release release_of_link(const struct link_info *link)
{
	return (struct release){ .version = link->least_version, .match = link->release_match };
}

static void note_release(struct model *md, const struct broker *br, const struct link_info *link)
{
	struct release before = release_of_link(&br->link), after = release_of_link(link);
	struct transition tr = { .kind = TRANSITION_RELEASE, .broker = br->id };

	if (before.version == after.version && before.match == after.match)
		return;
	md->bits |= CHG_BROKERS;
	if (before.version == 0 || after.version == 0 || md->cl.is_other_server ||
		md->cl.foreign_id)
		return;
	struct arena *ar = arena_new(0);

	tr.before.text = release_name(before, ar);
	tr.after.text = release_name(after, ar);
	model_note(md, tr);
	arena_free(&ar);
}

void model_take_release(struct model *md, struct broker *br, struct link_info *link)
{
	if (link->state == LINK_FAILED)
		br->release_since = (mono_ms){ 0 };
	if (link->state != LINK_UP) {
		link->least_version = br->link.least_version;
		link->release_match = br->link.release_match;
		link->metadata_level = br->link.metadata_level;
		link->is_kraft = br->link.is_kraft;
		return;
	}
	if (!br->release_since.ms || link->least_version != br->link.least_version)
		br->release_since = md->seen_mono;
	note_release(md, br, link);
}

static void note_level(struct model *md, const char *name, int before, int after)
{
	struct transition tr = { .kind = TRANSITION_FEATURE, .broker = BROKER_NONE, .name = name };

	if (before == after)
		return;
	struct arena *ar = arena_new(0);

	tr.before.text = feature_level_name(name, before, ar);
	tr.after.text = feature_level_name(name, after, ar);
	model_note(md, tr);
	arena_free(&ar);
	md->bits |= CHG_CLUSTER;
}

void model_take_features(struct model *md, const struct features *fresh)
{
	struct features *known = &md->cl.kraft.features;

	if (md->cl.foreign_id)
		return;
	/* The broker's cache lags, or the broker hasn't read the metadata log yet. */
	if (fresh->epoch < known->epoch || features_finalized(fresh, METADATA_FEATURE) <= 0)
		return;
	if (known->n == 0)
		md->bits |= CHG_CLUSTER;
	for (size_t i = 0; i < known->n; i++) {
		const struct feature *old = &known->v[i];

		note_level(md, old->name, old->finalized, features_finalized(fresh, old->name));
	}
	for (size_t i = 0; known->n > 0 && i < fresh->n; i++)
		if (!features_find(known, fresh->v[i].name))
			note_level(md, fresh->v[i].name, 0, fresh->v[i].finalized);
	*known = *fresh;
}

/* Up to Kafka 3.9, a KRaft broker also reports the setting, but doesn't use it. */
void model_note_protocol(
	struct model *md, const struct broker *br, const struct kafka_config *fresh)
{
	struct transition tr = {
		.kind = TRANSITION_FEATURE, .broker = br->id, .name = PROTOCOL_SETTING
	};

	tr.before.text = kafka_config_find(&br->settings, PROTOCOL_SETTING);
	tr.after.text = kafka_config_find(fresh, PROTOCOL_SETTING);
	if (br->link.is_kraft || !tr.before.text || !tr.after.text)
		return;
	if (protocol_versions_differ(tr.before.text, tr.after.text))
		model_note(md, tr);
}
