/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Searches and grows plain arrays: a pointer `v`, a count `n` and a capacity `cap`.
 * The macros keep the element's type. They evaluate `v`, `n` and `cap` more than once.
 */
#ifndef BASE_ARRAY_H
#define BASE_ARRAY_H

#include <stddef.h>

#include "base/mem.h"

/*
 * The first index below `n` for which `is_before` is false, or `n`. `is_before` is an expression
 * in `i`, true for a leading part of the array: lower_bound(i, n, v[i].id < id).
 */
#define lower_bound(i, n, is_before) \
	__extension__({ \
		size_t low_ = 0, high_ = (n); \
		while (low_ < high_) { \
			size_t i = low_ + (high_ - low_) / 2; \
			if (is_before) \
				low_ = i + 1; \
			else \
				high_ = i; \
		} \
		low_; \
	})

/* Makes room for `need` elements. The array may move. */
#define array_reserve(v, cap, need) \
	((need) > (cap) ? (void)((v) = array_grow_(v, &(cap), need, sizeof(*(v)))) : (void)0)

/* Appends an element that isn't cleared, and returns its address. */
#define array_push(v, n, cap) (array_reserve(v, cap, (n) + 1), &(v)[(n)++])

/* Inserts a cleared element before index `at`, into an array that has no capacity field. */
#define array_insert(v, n, at) ((v) = array_insert_(v, n, at, sizeof(*(v))), (void)(n)++)

/* Removes the element at index `at`. The others keep their order. */
#define array_remove(v, n, at) (array_remove_(v, n, at, sizeof(*(v))), (void)(n)--)

void *array_grow_(void *v, size_t *cap, size_t need, size_t size);
void *array_insert_(void *v, size_t n, size_t at, size_t size);
void array_remove_(void *v, size_t n, size_t at, size_t size);

/* The number of elements of a fixed array. The compiler warns if `v` is a pointer. */
#define array_length(v) (sizeof(v) / sizeof(*(v)))

#endif
