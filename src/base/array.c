/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the array macros that need no element type. */
#include "base/array.h"

#include <assert.h>
#include <string.h>

enum { FIRST_CAPACITY = 4 };

void *array_grow_(void *v, size_t *cap, size_t need, size_t size)
{
	size_t doubled = *cap > 0 ? *cap * 2 : FIRST_CAPACITY;

	*cap = need > doubled ? need : doubled;
	return mem_realloc_array(v, *cap, size);
}

void *array_insert_(void *v, size_t n, size_t at, size_t size)
{
	char *bytes = mem_realloc_array(v, n + 1, size);

	assert(at <= n);
	memmove(bytes + (at + 1) * size, bytes + at * size, (n - at) * size);
	memset(bytes + at * size, 0, size);
	return bytes;
}

void array_remove_(void *v, size_t n, size_t at, size_t size)
{
	char *bytes = v;

	assert(at < n);
	memmove(bytes + at * size, bytes + (at + 1) * size, (n - at - 1) * size);
}
