/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the releases of the brokers with each other, and with the level that the cluster uses.
 */
#include "core/cluster/releases.h"

#include "base/array.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"

enum { REGISTRATION_WITH_FEATURES = 5 }; /* KIP-584, Kafka 2.7 */
enum { LAST_WITH_ZOOKEEPER = KAFKA_VERSION(3, 9) };

/* From MetadataVersion in kafka-server-common, up to LATEST_PRODUCTION of the newest release. */
static const char *const metadata_levels[] = {
	[1] = "3.0-IV1",
	[2] = "3.1-IV0",
	[3] = "3.2-IV0",
	[4] = "3.3-IV0",
	[5] = "3.3-IV1",
	[6] = "3.3-IV2",
	[7] = "3.3-IV3",
	[8] = "3.4-IV0",
	[9] = "3.5-IV0",
	[10] = "3.5-IV1",
	[11] = "3.5-IV2",
	[12] = "3.6-IV0",
	[13] = "3.6-IV1",
	[14] = "3.6-IV2",
	[15] = "3.7-IV0",
	[16] = "3.7-IV1",
	[17] = "3.7-IV2",
	[18] = "3.7-IV3",
	[19] = "3.7-IV4",
	[20] = "3.8-IV0",
	[21] = "3.9-IV0",
	[22] = "4.0-IV0",
	[23] = "4.0-IV1",
	[24] = "4.0-IV2",
	[25] = "4.0-IV3",
	[26] = "4.1-IV0",
	[27] = "4.1-IV1",
	[28] = "4.2-IV0",
	[29] = "4.2-IV1",
	[30] = "4.3-IV0",
	[31] = "4.4-IV0",
	[32] = "4.4-IV1",
	[33] = "4.4-IV2",
};

static int read_part(const char **text)
{
	int part = 0;

	for (int i = 0; i < 2 && **text >= '0' && **text <= '9'; i++)
		part = part * 10 + *(*text)++ - '0';
	return part;
}

/* `text` is such as "2.8-IV1", or NULL. */
static int read_version(const char *text)
{
	if (!text)
		return 0;
	int major = read_part(&text);

	if (*text++ != '.')
		return 0;
	return KAFKA_VERSION(major, read_part(&text));
}

bool protocol_versions_differ(const char *a, const char *b)
{
	return read_version(a) != read_version(b);
}

/* ---- levels ---- */

static bool is_known_level(int level)
{
	return level > 0 && level < (int)array_length(metadata_levels);
}

const char *feature_level_name(const char *feature, int level, struct arena *ar)
{
	if (!str_same(feature, METADATA_FEATURE))
		return arena_printf(ar, "%d", level);
	if (is_known_level(level))
		return metadata_levels[level];
	return arena_printf(ar, "level %d", level);
}

struct release release_of_level(int level)
{
	if (level <= 0)
		return (struct release){ 0 };
	if (!is_known_level(level))
		return (struct release){ .version = KAFKA_NEWEST, .match = RELEASE_BEYOND };
	return (struct release){ .version = read_version(metadata_levels[level]),
		.match = RELEASE_EXACT };
}

/* ---- one broker ---- */

int broker_protocol_version(const struct broker *br)
{
	return read_version(broker_setting(br, PROTOCOL_SETTING));
}

int broker_least_version(const struct broker *br)
{
	int least = MAX(broker_protocol_version(br), br->link.least_version);

	if (br->has_info && br->info.json_version >= REGISTRATION_WITH_FEATURES)
		return MAX(least, KAFKA_VERSION(2, 7));
	return least;
}

/* A server that isn't in KRaft mode may also be no Kafka at all. */
static bool uses_zookeeper(const struct cluster *cl, const struct broker *br)
{
	if (br->link.is_kraft)
		return false;
	return cl->mode == MODE_ZOOKEEPER || br->link.release_match == RELEASE_EXACT ||
		broker_protocol_version(br) > 0;
}

struct release broker_release(const struct cluster *cl, const struct broker *br)
{
	struct release release = { .version = br->link.least_version,
		.match = br->link.release_match };

	if (cl->is_other_server || cl->foreign_id || release.version == 0)
		return (struct release){ 0 };
	if (release.match != RELEASE_AT_LEAST)
		return release;
	release.version = broker_least_version(br);
	if (release.version == LAST_WITH_ZOOKEEPER && uses_zookeeper(cl, br))
		release.match = RELEASE_EXACT;
	return release;
}

bool broker_release_is_current(const struct broker *br)
{
	return br->up && br->release_since.ms != 0;
}

bool release_is_older(struct release a, struct release b)
{
	if (a.match != RELEASE_EXACT)
		return false;
	return a.version < b.version || b.match == RELEASE_BEYOND;
}

const char *release_name(struct release release, struct arena *ar)
{
	if (release.version == 0)
		return NULL;
	return arena_printf(ar, "%d.%d%s", release.version / 100, release.version % 100,
		release.match == RELEASE_EXACT ? "" : " or later");
}

/* ---- the cluster ---- */

static struct release current_release(const struct cluster *cl, const struct broker *br)
{
	if (!broker_release_is_current(br))
		return (struct release){ 0 };
	return broker_release(cl, br);
}

struct release_range cluster_releases(const struct cluster *cl)
{
	struct release_range range = { 0 };
	size_t n_known = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct release release = current_release(cl, cl->brokers[i]);

		if (release.version == 0)
			continue;
		if (n_known == 0 || release.version < range.oldest.version ||
			release_is_older(release, range.oldest))
			range.oldest = release;
		if (release.version > range.newest.version ||
			release_is_older(range.newest, release))
			range.newest = release;
		range.has_zookeeper |= uses_zookeeper(cl, cl->brokers[i]);
		n_known++;
	}
	range.is_mixed = release_is_older(range.oldest, range.newest);
	range.is_whole = n_known > 0 && n_known == cluster_brokers_expected(cl);
	return range;
}

void cluster_older_brokers(const struct cluster *cl, struct release than, struct ids *brokers)
{
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (release_is_older(current_release(cl, cl->brokers[i]), than))
			ids_push(brokers, cl->brokers[i]->id);
}

/* Each handshake has metadata.version. Only the polled broker reports the other features. */
int cluster_supported_level(const struct cluster *cl, const struct feature *feature)
{
	struct release_range range = cluster_releases(cl);
	int level = INT16_MAX;

	if (!range.is_whole)
		return -1;
	if (!str_same(feature->name, METADATA_FEATURE))
		return range.is_mixed ? -1 : feature->supported;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			level = MIN(level, cl->brokers[i]->link.metadata_level);
	return level > 0 ? level : -1;
}

static enum know know_if(bool is_true)
{
	return is_true ? KNOW_PRESENT : KNOW_ABSENT;
}

static struct upgrade upgrade_on_kraft(const struct cluster *cl, struct arena *ar)
{
	const struct feature *feature = features_find(&cl->kraft.features, METADATA_FEATURE);
	struct upgrade upgrade = { 0 };

	if (!feature)
		return upgrade;
	int supported = cluster_supported_level(cl, feature);

	upgrade.name = METADATA_FEATURE;
	upgrade.finalized = feature_level_name(feature->name, feature->finalized, ar);
	if (supported < 0)
		return upgrade;
	upgrade.supported = feature_level_name(feature->name, supported, ar);
	upgrade.is_pending =
		know_if(feature->finalized < supported && !cluster_releases(cl).is_mixed);
	return upgrade;
}

/* Settings from before the connection may be those of the broker's former release. */
static bool has_current_protocol(const struct broker *br)
{
	return broker_release_is_current(br) && !br->link.is_kraft &&
		broker_protocol_version(br) > 0 &&
		br->settings_fact.seen.ms >= br->release_since.ms;
}

static struct upgrade upgrade_with_zookeeper(const struct cluster *cl, struct arena *ar)
{
	struct release_range range = cluster_releases(cl);
	const struct broker *oldest = NULL;
	struct upgrade upgrade = { 0 };
	size_t n_known = 0;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (!has_current_protocol(br))
			continue;
		if (!oldest || broker_protocol_version(br) < broker_protocol_version(oldest))
			oldest = br;
		n_known++;
	}
	if (!oldest)
		return upgrade;
	upgrade.name = PROTOCOL_SETTING;
	upgrade.finalized = arena_strdup(ar, broker_setting(oldest, PROTOCOL_SETTING));
	if (!range.is_whole || range.oldest.match != RELEASE_EXACT)
		return upgrade;
	upgrade.supported = release_name(range.oldest, ar);
	if (n_known == cluster_brokers_expected(cl))
		upgrade.is_pending = know_if(
			broker_protocol_version(oldest) < range.oldest.version && !range.is_mixed);
	return upgrade;
}

struct upgrade cluster_upgrade(const struct cluster *cl, struct arena *ar)
{
	if (cl->is_other_server || cl->foreign_id)
		return (struct upgrade){ 0 };
	if (cl->mode == MODE_KRAFT)
		return upgrade_on_kraft(cl, ar);
	return upgrade_with_zookeeper(cl, ar);
}
