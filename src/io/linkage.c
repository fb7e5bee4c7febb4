/* SPDX-License-Identifier: Apache-2.0 */
/* In the static program, io/static.c takes the place of this file. */
#include "io/linkage.h"

bool linkage_is_static(void)
{
	return false;
}
