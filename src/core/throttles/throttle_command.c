/* SPDX-License-Identifier: Apache-2.0 */
/* How a throttle is removed with Kafka's own tool. */
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/throttles/throttle.h"
#include "core/cluster/tool_command.h"

void throttle_put_command(struct strbuf *out, const struct cluster *cl, const struct throttle *to, unsigned settings, const char *before)
{
	SCOPED_STRBUF(next);

	if (before)
		strbuf_printf(&next, " \\\n%s  ", before);
	else
		strbuf_putc(&next, ' ');
	strbuf_printf(out, "%skafka-configs --bootstrap-server ", before ? before : "");
	tool_put_server(out, cl, to->broker);
	strbuf_printf(out, " --alter%s--entity-type ", next.s);
	if (to->topic != NULL) {
		strbuf_put(out, "topics --entity-name ");
		strbuf_put_shell(out, to->topic);
	} else if (to->broker != BROKER_NONE) {
		strbuf_printf(out, "brokers --entity-name %d", to->broker);
	} else {
		strbuf_put(out, "brokers --entity-default");
	}
	for (int st = 0; st < THROTTLE_SETTINGS; st++)
		if (settings & (1u << st))
			strbuf_printf(out, "%s--delete-config %s", next.s, throttle_setting_name((enum throttle_setting)st));
}
