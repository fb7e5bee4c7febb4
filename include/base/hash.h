/* SPDX-License-Identifier: Apache-2.0 */
/*
 * FNV-1a, to notice that data has changed. Start with HASH_START and add each part.
 * Chosen input can collide, so base/map uses a keyed hash instead.
 */
#ifndef BASE_HASH_H
#define BASE_HASH_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#define HASH_START UINT64_C(14695981039346656037)

static inline uint64_t hash_bytes(uint64_t hash, const void *data, size_t size)
{
	const unsigned char *bytes = data;

	for (size_t i = 0; i < size; i++)
		hash = (hash ^ bytes[i]) * UINT64_C(1099511628211);
	return hash;
}

static inline uint64_t hash_int(uint64_t hash, int64_t value)
{
	return hash_bytes(hash, &value, sizeof(value));
}

/* The end of the text counts: "ab", "c" differs from "a", "bc". NULL differs from "". */
static inline uint64_t hash_text(uint64_t hash, const char *text)
{
	return text != NULL ? hash_bytes(hash, text, strlen(text) + 1) : hash_int(hash, -1);
}

/*
 * Prepares a hash for a sum, which ignores the order of its terms. FNV-1a alone is nearly linear in
 * the last number, so the sums for 1, 2 and for 0, 3 would be equal. This is the end of splitmix64.
 */
static inline uint64_t hash_term(uint64_t hash)
{
	hash = (hash ^ (hash >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
	hash = (hash ^ (hash >> 27)) * UINT64_C(0x94d049bb133111eb);
	return hash ^ (hash >> 31);
}

#endif
