/* SPDX-License-Identifier: Apache-2.0 */
/* Declares the lists of views.def, and a bit IN_<ID> for each list and kind of page. */
#ifndef VIEW_LIST_VIEWS_H
#define VIEW_LIST_VIEWS_H

#include <stdint.h>

struct view_type;

#define LIST(id, type, title, words) extern const struct view_type type;
#include "view/list/views.def"

enum {
#define LIST(id, type, title, words) PLACE_##id,
#define PAGE(id, title) PLACE_##id,
#include "view/list/views.def"
	PLACES
};

static_assert(PLACES <= 62, "a set of places is a uint64_t, and ui needs the two highest bits");

enum {
#define LIST(id, type, title, words) IN_##id = UINT64_C(1) << PLACE_##id,
#define PAGE(id, title) IN_##id = UINT64_C(1) << PLACE_##id,
#include "view/list/views.def"
	IN_ALL = (UINT64_C(1) << PLACES) - 1,
	IN_LISTS = IN_OVERVIEW - 1 /* the rows before the first page */
};

#endif
