/* SPDX-License-Identifier: Apache-2.0 */
#include "short_isrs.h"

#include <stdlib.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/mem.h"
#include "core/cluster/metadata.h"
#include "core/cluster/types/ids.h"

static int hash_cmp(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

/* The hash of the partition's replica at this place. 0: that replica is in sync. */
static uint64_t hash_if_lagging(
	const struct md_topic *mt, const struct md_partition *mp, uint32_t at)
{
	if (mp->n_isr >= mp->n_replicas || ids_has(mp->isr, mp->n_isr, mp->replicas[at]))
		return 0;
	uint64_t of_partition = hash_int(hash_text(HASH_START, mt->name), mp->partition);

	return hash_term(hash_int(of_partition, mp->replicas[at])) | 1;
}

static void add_topic(struct short_isrs *known, const struct md_topic *mt)
{
	for (uint32_t i = 0; i < mt->n_partitions; i++) {
		for (uint32_t k = 0; k < mt->partitions[i].n_replicas; k++) {
			uint64_t hash = hash_if_lagging(mt, &mt->partitions[i], k);

			if (hash == 0)
				continue;
			*array_push(known->hashes, known->all.n, known->cap) = hash;
			known->all.digest += hash;
		}
	}
}

void short_isrs_take(struct short_isrs *known, const struct metadata *md)
{
	known->all = (struct lag_digest){ 0 };
	for (uint32_t i = 0; i < md->n_topics; i++)
		add_topic(known, &md->topics[i]);
	if (known->all.n > 1)
		qsort(known->hashes, known->all.n, sizeof(*known->hashes), hash_cmp);
}

void short_isrs_fini(struct short_isrs *known)
{
	mem_free(&known->hashes);
	*known = (struct short_isrs){ 0 };
}

static bool is_known(const struct short_isrs *known, uint64_t hash)
{
	size_t at = lower_bound(i, known->all.n, known->hashes[i] < hash);

	return at < known->all.n && known->hashes[at] == hash;
}

void short_isrs_add_unknown(
	const struct short_isrs *known, const struct md_topic *mt, struct lag_digest *unknown)
{
	for (uint32_t i = 0; i < mt->n_partitions; i++) {
		for (uint32_t k = 0; k < mt->partitions[i].n_replicas; k++) {
			uint64_t hash = hash_if_lagging(mt, &mt->partitions[i], k);

			if (hash == 0 || is_known(known, hash))
				continue;
			unknown->n++;
			unknown->digest += hash;
		}
	}
}
