/* SPDX-License-Identifier: Apache-2.0 */
#include "core/cluster/identity.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"

bool identity_is_known(const struct identity *id)
{
	return id->czxid || id->topic_id[0] || id->serial;
}

bool identity_same(const struct identity *a, const struct identity *b)
{
	if (a->czxid && b->czxid)
		return a->czxid == b->czxid;
	if (a->topic_id[0] && b->topic_id[0])
		return strcmp(a->topic_id, b->topic_id) == 0;
	return a->serial && a->serial == b->serial;
}

bool identity_differs(const struct identity *a, const struct identity *b)
{
	return !identity_same(a, b) &&
		((a->czxid && b->czxid) || (a->topic_id[0] && b->topic_id[0]) ||
			(a->serial && b->serial));
}

void identity_adopt(struct identity *id, const struct identity *other)
{
	if (!id->czxid)
		id->czxid = other->czxid;
	if (!id->topic_id[0])
		memcpy(id->topic_id, other->topic_id, sizeof(id->topic_id));
	if (!id->serial)
		id->serial = other->serial;
}

bool identity_is_newer(const struct identity *a, const struct identity *b)
{
	return a->czxid && b->czxid ? a->czxid > b->czxid : b->serial && a->serial > b->serial;
}

uint64_t identity_hash(const struct identity *id)
{
	return id->czxid ? (uint64_t)id->czxid : id->serial;
}

const char *identity_text(const struct identity *id, char out[IDENTITY_TEXT_MAX])
{
	if (id->czxid || !id->serial)
		str_printf(out, IDENTITY_TEXT_MAX, "%lld", (long long)id->czxid);
	else
		str_printf(out, IDENTITY_TEXT_MAX, "~%u", id->serial);
	return out;
}

struct identity identity_parse(const char *text)
{
	if (text[0] == '~')
		return (struct identity){ .serial = (uint32_t)strtoul(text + 1, NULL, 10) };
	return (struct identity){ .czxid = strtoll(text, NULL, 10) };
}
