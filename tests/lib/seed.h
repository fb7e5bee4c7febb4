/* SPDX-License-Identifier: Apache-2.0 */
/* The seed of a test that draws random numbers. It is fixed, so that every run is the same. */
#ifndef TESTS_LIB_SEED_H
#define TESTS_LIB_SEED_H

#include <stdint.h>
#include <stdlib.h>

/* Returns the environment variable SEED, or `fixed` if SEED is not set. */
static inline uint64_t seed_or(uint64_t fixed)
{
	const char *text = getenv("SEED");

	return text != NULL && *text != '\0' ? strtoull(text, NULL, 10) : fixed;
}

/* Returns the first state of an xorshift generator, which must not be 0. */
static inline uint64_t seed_state(void)
{
	return seed_or(1) * UINT64_C(0x9e3779b97f4a7c15) | 1;
}

#endif
