/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The decoders of the small nodes: partition state, controller, cluster id,
 * configs, features, migration; and the reading of JSON that all decoders
 * share. Brokers are in zkdata_broker.c, who holds which partition in
 * zkdata_assign.c. Source of each rule: the *ZNode object of that name in
 * kafka.zk.ZkData, 2.5 to 3.9 (doc/kafka-in-zookeeper.md#znodes).
 */
#include "core/zookeeper/zkdata.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "zkdata_read.h"

/* ---- shared --------------------------------------------------------------- */

/* Jackson's readTree and readValue, as Kafka configures them: the first value
 * counts, FAIL_ON_TRAILING_TOKENS is off. */
json_t *zkread_value(const char *data, size_t n, struct err *err)
{
	size_t bom = utf8_bom_length(data, n);

	if (bom > 0) /* data may be NULL */
		data += bom;
	return json_read(data, json_value_end(data, n - bom), err);
}

json_t *zkread_object(const char *data, size_t n, struct err *err)
{
	json_t *v;

	if (n == 0) {
		err_set(err, ERR_FORMAT, "empty data");
		return NULL;
	}
	v = zkread_value(data, n, err);
	if (v && !json_is_object(v)) {
		err_set(err, ERR_FORMAT, "expected an object, found %s", json_kind(v));
		json_decref(v);
		v = NULL;
	}
	return v;
}

bool zkread_unexpected(const char *what, const char *expected, const json_t *v, struct err *err)
{
	SCOPED_STRBUF(found);

	if (json_is_number(v))
		json_write(&found, v);
	else
		strbuf_put(&found, json_kind(v));
	err_set(err, ERR_FORMAT, "%s: expected %s, found %s", what, expected, found.s);
	return false;
}

bool zkread_is_int32(const json_t *v)
{
	json_int_t n = json_integer_value(v);

	return json_is_integer(v) && n >= INT32_MIN && n <= INT32_MAX;
}

bool zkread_int32(const json_t *v, const char *what, int32_t *out, struct err *err)
{
	if (!zkread_is_int32(v))
		return zkread_unexpected(what, json_is_integer(v) ? "a number of 32 bits" :
					 json_is_real(v) ? "a whole number" : "a number", v, err);
	*out = (int32_t)json_integer_value(v);
	return true;
}

static bool need(const json_t *obj, const char *key, const json_t **out, struct err *err)
{
	*out = json_object_get(obj, key);
	return *out || err_set(err, ERR_FORMAT, "%s: missing", key);
}

bool zkread_need_int32(const json_t *obj, const char *key, int32_t *out, struct err *err)
{
	const json_t *v;

	return need(obj, key, &v, err) && zkread_int32(v, key, out, err);
}

bool zkread_parse_int(const char *s, size_t n, int32_t *out)
{
	bool negative = n > 0 && s[0] == '-';
	size_t i = negative || (n > 0 && s[0] == '+') ? 1 : 0;
	int64_t v = 0;

	if (i == n)
		return false;
	for (; i < n; i++) {
		if (s[i] < '0' || s[i] > '9')
			return false;
		v = v * 10 + (s[i] - '0');
		if (v > (int64_t)INT32_MAX + negative)
			return false;
	}
	*out = (int32_t)(negative ? -v : v);
	return true;
}

bool zkread_id(const json_t *v, bool *quoted, int32_t *out)
{
	if (zkread_is_int32(v)) {
		*out = (int32_t)json_integer_value(v);
		return true;
	}
	if (!quoted || !json_is_string(v) ||
	    !zkread_parse_int(json_string_value(v), json_string_length(v), out))
		return false;
	*quoted = true;
	return true;
}

/* Always false. The path of the field is put together only here, off the hot path. */
static bool bad_ids(const char *field, const char *key, size_t at, const json_t *element,
		    const json_t *list, struct err *err)
{
	SCOPED_STRBUF(what);
	int32_t ignored;

	strbuf_put(&what, field);
	if (key)
		strbuf_printf(&what, ".%s", key);
	if (!json_is_array(list)) {
		zkread_unexpected(what.s, "a list of numbers", list, err);
	} else if (!element) {
		err_set(err, ERR_LIMIT, "%s: %zu brokers, the limit is %d", what.s,
			json_array_size(list), REPLICAS_MAX);
	} else {
		strbuf_printf(&what, "[%zu]", at);
		zkread_int32(element, what.s, &ignored, err);
	}
	return false;
}

bool zkread_ids(const json_t *v, const char *field, const char *key, bool *quoted, struct ids *out,
		struct err *err)
{
	size_t n = json_array_size(v);
	int32_t *ids = NULL;

	if (!json_is_array(v) || n > REPLICAS_MAX)
		return bad_ids(field, key, 0, NULL, v, err);
	if (n > 0)
		ids = mem_array(n, sizeof(*ids));
	for (size_t i = 0; i < n; i++) {
		if (!zkread_id(json_array_get(v, i), quoted, &ids[i])) {
			mem_free(&ids);
			return bad_ids(field, key, i, json_array_get(v, i), v, err);
		}
	}
	out->v = ids;
	out->n = (uint32_t)n;
	return true;
}

char *zkread_text(const json_t *v)
{
	SCOPED_STRBUF(text);

	if (json_is_string(v) && !memchr(json_string_value(v), '\0', json_string_length(v)))
		return mem_strdup(json_string_value(v));
	json_write(&text, v);
	return strbuf_take(&text);
}

/* ---- /brokers/topics/T/partitions/P/state --------------------------------- */

/* LeaderRecoveryState.of: RECOVERED (0) or RECOVERING (1). Not known before 3.2. */
static bool read_recovery(const json_t *obj, bool *out, struct err *err)
{
	const char *key = "leader_recovery_state";
	const json_t *v = json_object_get(obj, key);
	int32_t n = 0;

	if (v && !zkread_int32(v, key, &n, err))
		return false;
	if (n != 0 && n != 1)
		return zkread_unexpected(key, "0 or 1", v, err);
	*out = n == 1;
	return true;
}

/* Moves past `prefix` and a number of up to 9 digits, if both are there. */
static bool take_number(const char **at, const char *end, const char *prefix, int32_t *out)
{
	size_t n = strlen(prefix);
	const char *first, *p;

	if ((size_t)(end - *at) <= n || memcmp(*at, prefix, n) != 0)
		return false;
	*out = 0;
	for (p = first = *at + n; p < end && p - first < 9 && *p >= '0' && *p <= '9'; p++)
		*out = *out * 10 + (*p - '0');
	if (p == first || (*first == '0' && p - first > 1))
		return false;
	*at = p;
	return true;
}

/* Matches the exact text that Kafka writes. Parsing it as JSON took a third of a cluster's load. */
static bool match_usual_state(const char *at, const char *end, struct zk_state *out)
{
	struct zk_state st = { 0 };
	int32_t id;

	if (!take_number(&at, end, "{\"controller_epoch\":", &st.controller_epoch) ||
	    !take_number(&at, end, ",\"leader\":", &st.leader) ||
	    !take_number(&at, end, ",\"version\":1,\"leader_epoch\":", &st.leader_epoch))
		return false;
	while (st.isr.n < REPLICAS_MAX && take_number(&at, end, st.isr.n ? "," : ",\"isr\":[", &id))
		ids_push(&st.isr, id);
	if (st.isr.n == 0 || end - at != 2 || memcmp(at, "]}", 2) != 0) {
		ids_fini(&st.isr);
		return false;
	}
	*out = st;
	return true;
}

bool zk_state_decode(const char *data, size_t n, struct zk_state *out, struct err *err)
{
	if (n > 0 && match_usual_state(data, data + n, out))
		return true;
	json_t *obj = zkread_object(data, n, err);
	struct zk_state st = { .leader = BROKER_NONE };
	const json_t *isr;
	bool ok = obj && zkread_need_int32(obj, "leader", &st.leader, err) &&
		  zkread_need_int32(obj, "leader_epoch", &st.leader_epoch, err) &&
		  zkread_need_int32(obj, "controller_epoch", &st.controller_epoch, err) &&
		  read_recovery(obj, &st.recovering, err) && need(obj, "isr", &isr, err) &&
		  zkread_ids(isr, "isr", NULL, NULL, &st.isr, err);

	json_decref(obj);
	if (ok)
		*out = st;
	return ok;
}

void zk_state_fini(struct zk_state *s)
{
	ids_fini(&s->isr);
}

bool zk_stops_controllers(const char *data, size_t n, const struct err *why)
{
	json_t *v;

	if (why->code != ERR_FORMAT || n == 0)
		return why->code == ERR_FORMAT;
	v = zkread_value(data, n, NULL);
	json_decref(v);
	return v != NULL;
}

/* ---- /controller, /controller_epoch, /cluster/id -------------------------- */

bool zk_controller_decode(const char *data, size_t n, struct zk_controller *out, struct err *err)
{
	static const char epoch_key[] = "kraftControllerEpoch";
	json_t *obj = zkread_object(data, n, err);
	const json_t *epoch = json_object_get(obj, epoch_key);
	int32_t broker = BROKER_NONE, kraft_epoch = -1;
	bool ok = obj && zkread_need_int32(obj, "brokerid", &broker, err) &&
		  (!epoch || zkread_int32(epoch, epoch_key, &kraft_epoch, err));

	if (ok)
		*out = (struct zk_controller){ broker, kraft_epoch };
	json_decref(obj);
	return ok;
}

bool zk_controller_epoch_decode(const char *data, size_t n, int32_t *out, struct err *err)
{
	enum { SHOWN_MAX = 40 };

	if (n == 0)
		return err_set(err, ERR_FORMAT, "empty data");
	if (!zkread_parse_int(data, n, out))
		return err_set(err, ERR_FORMAT, "expected a decimal number of 32 bits, found \"%.*s\"%s",
			       (int)(n < SHOWN_MAX ? n : SHOWN_MAX), data, n > SHOWN_MAX ? "..." : "");
	return true;
}

bool zk_cluster_id_decode(const char *data, size_t n, char **out, struct err *err)
{
	json_t *obj = zkread_object(data, n, err);
	const char *id = NULL;
	bool ok = obj && json_need_str(obj, "id", &id, err);

	if (ok)
		*out = mem_strdup(id);
	json_decref(obj);
	return ok;
}

/* ---- /config/topics/T, /config/brokers/N ---------------------------------- */

/* Returns false if the value has no evident form as a string. */
static bool put_as_string(struct strbuf *out, const json_t *value)
{
	if (json_is_string(value)) {
		char *text = zkread_text(value);

		strbuf_put(out, text);
		mem_free(&text);
	} else if (json_is_integer(value)) {
		strbuf_printf(out, "%lld", (long long)json_integer_value(value));
	} else if (json_is_real(value)) {
		strbuf_printf(out, "%.15g", json_real_value(value));
	} else if (json_is_boolean(value)) {
		strbuf_put(out, json_is_true(value) ? "true" : "false");
	} else {
		for (size_t i = 0; i < json_array_size(value); i++) {
			const json_t *item = json_array_get(value, i);

			strbuf_put(out, i > 0 ? "," : "");
			if (!json_is_string(item) || !put_as_string(out, item))
				return false;
		}
		return json_array_size(value) > 0;
	}
	return true;
}

static void take_setting(struct kafka_config *cfg, enum zk_entity entity, const char *key,
			 const json_t *value)
{
	struct kafka_setting *setting = &cfg->v[cfg->n++];
	SCOPED_STRBUF(text);

	setting->key = mem_strdup(key);
	setting->value = put_as_string(&text, value) ? mem_strdup(zk_setting_shown(entity, key, text.s)) : NULL;
	if (json_is_string(value))
		return;
	cfg->n_bad++;
	if (cfg->bad_key && strcmp(cfg->bad_key, key) < 0)
		return;
	mem_free(&cfg->bad_key);
	cfg->bad_key = mem_strdup(key);
	cfg->bad_kind = json_kind(value);
}

/* ConfigEntityZNode.decode looks for an object in an object and is content with
 * neither; no data is no overrides. Broken JSON is too for Kafka: we say so. */
static bool decode_config(enum zk_entity entity, const char *data, size_t n, struct kafka_config *out,
			  struct err *err)
{
	json_t *top, *config, *value;
	const char *key;
	struct kafka_config cfg = { 0 };

	if (n == 0) {
		*out = cfg;
		return true;
	}
	top = zkread_value(data, n, err);
	if (!top)
		return json_hide_quote(err); /* it may be part of a password */
	config = json_object_get(top, "config");
	if (json_object_size(config) > 0) {
		cfg.v = mem_array(json_object_size(config), sizeof(*cfg.v));
		json_object_foreach(config, key, value)
			take_setting(&cfg, entity, key, value);
		qsort(cfg.v, cfg.n, sizeof(*cfg.v), kafka_setting_cmp);
	}
	if (cfg.n_bad > 0) {
		cfg.intended = cfg.v;
		cfg.n_intended = cfg.n;
		cfg.v = NULL;
		cfg.n = 0;
	}
	json_decref(top);
	*out = cfg;
	return true;
}

bool zk_config_decode(const char *data, size_t n, struct kafka_config *out, struct err *err)
{
	return decode_config(ZK_ENTITY_TOPIC, data, n, out, err);
}

bool zk_broker_config_decode(const char *data, size_t n, struct kafka_config *out, struct err *err)
{
	return decode_config(ZK_ENTITY_BROKER, data, n, out, err);
}

/* ---- /feature, /migration ------------------------------------------------- */

static bool need_version(const json_t *obj, int32_t min, int32_t max, int32_t *out, struct err *err)
{
	if (!zkread_need_int32(obj, "version", out, err))
		return false;
	if (*out < min || *out > max)
		return err_set(err, ERR_UNSUPPORTED, "unknown version %d", (int)*out);
	return true;
}

/* FeatureZNode.decodeFeature: a label to a level, from 1 up. */
static bool check_feature(const char *name, const json_t *levels, int32_t version, struct err *err)
{
	int32_t low = 1, high = 0;

	if (!json_is_object(levels))
		return zkread_unexpected(name, "an object", levels, err);
	if ((version == 1 && !zkread_need_int32(levels, "min_version_level", &low, err)) ||
	    !zkread_need_int32(levels, "max_version_level", &high, err))
		return err_wrap(err, "%s", name);
	if (low < 1 || high < low)
		return err_set(err, ERR_FORMAT, "%s: levels %d to %d are not a valid range", name,
			       (int)low, (int)high);
	return true;
}

bool zk_feature_decode(const char *data, size_t n, struct zk_feature *out, struct err *err)
{
	json_t *obj = zkread_object(data, n, err);
	json_t *features = NULL, *levels;
	struct zk_feature ft = { 0 };
	int32_t status = 0;
	const char *name;
	bool ok = obj && need_version(obj, 1, 2, &ft.json_version, err) &&
		  zkread_need_int32(obj, "status", &status, err) &&
		  json_need_obj(obj, "features", &features, err);

	if (ok && status != 0 && status != 1)
		ok = zkread_unexpected("status", "0 or 1", json_object_get(obj, "status"), err);
	if (ok) {
		json_object_foreach(features, name, levels)
			if (!check_feature(name, levels, ft.json_version, err)) {
				ok = err_wrap(err, "features");
				break;
			}
	}
	if (ok) {
		ft.enabled = status == 1;
		ft.n_features = json_object_size(features);
		*out = ft;
	}
	json_decref(obj);
	return ok;
}

bool zk_migration_decode(const char *data, size_t n, struct zk_migration *out, struct err *err)
{
	json_t *obj = zkread_object(data, n, err);
	struct zk_migration mg = { 0 };
	int32_t version;
	bool ok = obj && need_version(obj, 0, 0, &version, err) &&
		  zkread_need_int32(obj, "kraft_controller_id", &mg.kraft_controller_id, err) &&
		  zkread_need_int32(obj, "kraft_controller_epoch", &mg.kraft_controller_epoch, err) &&
		  json_need_i64(obj, "kraft_metadata_offset", -1, INT64_MAX, &mg.kraft_offset, err);

	json_decref(obj);
	if (ok)
		*out = mg;
	return ok;
}
