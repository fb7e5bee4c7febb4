/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/types/config.h"

#include <string.h>

#include "base/array.h"
#include "base/mem.h"

static void settings_free(struct kafka_setting **settings, size_t *n)
{
	for (size_t i = 0; i < *n; i++) {
		mem_free(&(*settings)[i].key);
		mem_free(&(*settings)[i].value);
	}
	mem_free(settings);
	*n = 0;
}

int kafka_setting_cmp(const void *a, const void *b)
{
	const struct kafka_setting *x = a, *y = b;

	return strcmp(x->key, y->key);
}

void kafka_config_fini(struct kafka_config *c)
{
	settings_free(&c->v, &c->n);
	settings_free(&c->intended, &c->n_intended);
	mem_free(&c->bad_key);
	c->n_bad = 0;
}

const char *kafka_config_find(const struct kafka_config *c, const char *key)
{
	size_t at = lower_bound(i, c->n, strcmp(c->v[i].key, key) < 0);

	return at < c->n && strcmp(c->v[at].key, key) == 0 ? c->v[at].value : NULL;
}
