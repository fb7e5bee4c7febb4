/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Checks who answers at a forwarded port. Metadata gives the cluster. From Kafka 4.4 on,
 * ApiVersions 5 checks the broker's id (KIP-1242), but only after the login. Before 4.4, a broker
 * refuses DescribeConfigs for any id but its own, if the login may ask at all.
 */
#include "kconn_parts.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/metadata.h"
#include "core/settings/route.h"
#include "wire/code.h"
#include "wire/configs.h"
#include "wire/metadata.h"
#include "wire/versions.h"

enum { INVALID_REQUEST = 42 };

static bool choose(const struct kconn *kc, enum wire_api api, int16_t *version, struct err *err)
{
	return wire_api_choose(api, kc->versions->v, kc->versions->n, version, err);
}

/* False: the connection fails, and kconn_check_explain says why. */
static bool end(struct kconn *kc, enum link_map result)
{
	if (kc->map != LINK_MAP_WRONG)
		kc->map = result;
	return kc->map != LINK_MAP_WRONG && kconn_up(kc);
}

bool kconn_check_begin(struct kconn *kc)
{
	int16_t version;

	kc->phase = KCONN_TO_CHECK;
	if (!choose(kc, WIRE_METADATA, &version, &kc->err))
		return false;
	wire_metadata_encode(kconn_begin_own(kc, WIRE_METADATA, version), version,
		(const char *const[]){ NULL }, 0);
	return kconn_put_own(kc);
}

static bool ask_configs(struct kconn *kc)
{
	char name[16];
	struct wire_config_query query = { WIRE_RESOURCE_BROKER, name,
		(const char *const[]){ "broker.id" }, 1 };
	int16_t version;

	if (!choose(kc, WIRE_DESCRIBE_CONFIGS, &version, NULL))
		return end(kc, LINK_MAP_UNCHECKED);
	str_printf(name, sizeof(name), "%d", kc->where.broker);
	wire_configs_encode(
		kconn_begin_own(kc, WIRE_DESCRIBE_CONFIGS, version), version, &query, 1, false);
	return kconn_put_own(kc);
}

static bool on_metadata(struct kconn *kc, const struct metadata *md)
{
	int16_t version;

	if (!*kc->where.cluster_id)
		*kc->where.cluster_id = mem_strdup_or_null(md->cluster_id);
	if (!str_same(*kc->where.cluster_id, md->cluster_id)) {
		kc->found = arena_printf(kc->memory, "cluster %s, not to cluster %s",
			STR_QUOTE(md->cluster_id ? md->cluster_id : "(no id)", 40),
			STR_QUOTE(*kc->where.cluster_id, 40));
		return end(kc, LINK_MAP_WRONG);
	}
	if (kc->where.broker == BROKER_NONE)
		return end(kc, LINK_MAP_RIGHT);
	if (!md->cluster_id || !choose(kc, WIRE_API_VERSIONS, &version, NULL) ||
		version < WIRE_VERSIONS_CHECK)
		return ask_configs(kc);
	wire_versions_encode_check(kconn_begin_own(kc, WIRE_API_VERSIONS, version), "kafops",
		PACKAGE_VERSION, md->cluster_id, kc->where.broker);
	return kconn_put_own(kc);
}

/* BROKER_NONE: it is unknown who answers. */
static void note_other_broker(struct kconn *kc, int64_t other)
{
	kc->map = LINK_MAP_WRONG;
	kc->found = other == BROKER_NONE
		? arena_printf(kc->memory, "another broker, not to broker %d", kc->where.broker)
		: arena_printf(
			  kc->memory, "broker %d, not to broker %d", (int)other, kc->where.broker);
}

static bool on_versions(struct kconn *kc, const struct wire_versions *vs)
{
	if (vs->error == WIRE_NO_ERROR)
		return end(kc, LINK_MAP_RIGHT);
	if (vs->error == WIRE_REBOOTSTRAP_REQUIRED)
		note_other_broker(kc, BROKER_NONE);
	return ask_configs(kc); /* only its answer names the other broker */
}

/* "Unexpected broker id, expected 1 or empty string, but received 2" (ConfigHelper). */
static int64_t id_in_refusal(const char *message)
{
	static const char before[] = ", expected ";
	const char *at = message ? strstr(message, before) : NULL;
	char *rest = NULL;
	long id = at ? strtol(at + strlen(before), &rest, 10) : BROKER_NONE;

	return at && rest > at + strlen(before) && id >= 0 && id <= INT32_MAX ? id : BROKER_NONE;
}

static bool on_configs(struct kconn *kc, const struct wire_configs *configs)
{
	const struct wire_config_resource *own = configs->resources;
	int64_t id;

	if (configs->n_resources != 1)
		return end(kc, LINK_MAP_UNCHECKED);
	if (own->error == INVALID_REQUEST)
		note_other_broker(kc, id_in_refusal(own->message));
	/* A generated id leaves the setting at -1. */
	for (const struct wire_config *it = own->configs; it && it < own->configs + own->n_configs;
		it++)
		if (str_same(it->name, "broker.id") && it->value &&
			str_to_i64(it->value, 0, INT32_MAX, &id) && id != kc->where.broker)
			note_other_broker(kc, id);
	return end(kc, own->error == WIRE_NO_ERROR ? LINK_MAP_RIGHT : LINK_MAP_UNCHECKED);
}

bool kconn_check_on_answer(struct kconn *kc, const struct flight *fl, struct wire_reader *rd)
{
	struct wire_versions vs;
	struct wire_configs configs;
	struct metadata md;

	kc->was_answered = true;
	if (fl->api == WIRE_METADATA)
		return wire_metadata_decode(rd, fl->version, kc->memory, &md, &kc->err) &&
			on_metadata(kc, &md);
	if (fl->api == WIRE_API_VERSIONS)
		return wire_versions_decode(rd, fl->version, kc->memory, &vs, &kc->err) &&
			on_versions(kc, &vs);
	return wire_configs_decode(rd, fl->version, kc->memory, &configs, &kc->err) &&
		on_configs(kc, &configs);
}

void kconn_check_explain(struct kconn *kc)
{
	const struct zkserver *local = route_find(kc->where.route, kc->where.host, kc->where.port);
	char from[ERR_TEXT_MAX], to[ERR_TEXT_MAX] = "";

	servers_text(kc->where.host, kc->where.port, from, sizeof(from));
	if (local)
		servers_text(local->host, local->port, to, sizeof(to));
	err_init(&kc->err);
	err_set(&kc->err, ERR_FORMAT, "%s%s%s leads to %s. Correct --map-address or the tunnel",
		from, local ? "=" : "", to, kc->found);
}
