/* SPDX-License-Identifier: Apache-2.0 */
#include "view/text/share_text.h"

#include "base/str.h"

void share_text(char out[UNITS_TEXT_MAX], uint64_t part, uint64_t all)
{
	unsigned permille = all > 0 ? (unsigned)((part * 1000 + all / 2) / all) : 0;

	if (part > 0 && part * 1000 < all)
		str_printf(out, UNITS_TEXT_MAX, "under 0.1 %%");
	else
		str_printf(out, UNITS_TEXT_MAX, "%u.%u %%", permille / 10, permille % 10);
}
