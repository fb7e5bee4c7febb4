/* SPDX-License-Identifier: Apache-2.0 */
/* What the codecs of the APIs that change a cluster share. */
#include "wire/change.h"

#include "pass.h"

struct wire_result *wire_result_next(struct wire_pass *ps, struct wire_results *results)
{
	if (results->n++ == 0)
		results->v = wire_pass_here(ps, 0);
	return wire_pass_next(ps, 0);
}

bool wire_change_decode(const struct wire_change *codec, struct wire_reader *rd, int16_t version,
	struct arena *ar, struct wire_results *out, struct err *err)
{
	struct wire_pass ps = { .rd = rd, .ar = ar, .version = version };

	ps.kinds[0].element_bytes = sizeof(struct wire_result);
	return wire_pass_twice(&ps, codec->api, codec->read, out, sizeof(*out), err);
}
