/* SPDX-License-Identifier: Apache-2.0 */
/* Finds an API by its key, for programs that play a broker. */
#ifndef TESTS_LIB_API_FIND_H
#define TESTS_LIB_API_FIND_H

#include "wire/api.h"

static inline const struct wire_api_row *wire_api_find(int16_t key)
{
	for (int api = 0; api < WIRE_APIS; api++)
		if (wire_api_get((enum wire_api)api)->key == key)
			return wire_api_get((enum wire_api)api);
	return NULL;
}

#endif
