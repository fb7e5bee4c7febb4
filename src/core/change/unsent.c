/* SPDX-License-Identifier: Apache-2.0 */
#include "core/change/unsent.h"

#include "base/str.h"

const char *unsent_text(char out[UNSENT_TEXT_MAX], struct unsent parts)
{
	SCOPED_STRBUF(text);

	if (parts.event)
		strbuf_printf(&text, "%s%s ", parts.event, str_ends(parts.event, ".") ? "" : ".");
	strbuf_put(&text, "Nothing was sent");
	if (parts.reason)
		strbuf_printf(&text, ": %s", parts.reason);
	else
		strbuf_put(&text, ".");
	if (parts.advice && *parts.advice)
		strbuf_printf(&text, " %s", parts.advice);
	str_printf(out, UNSENT_TEXT_MAX, "%s", text.s);
	return out;
}
