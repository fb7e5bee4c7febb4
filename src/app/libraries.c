/* SPDX-License-Identifier: Apache-2.0 */
#include "app/libraries.h"

#include <stdio.h>

#include "base/json.h"
#include "core/pattern/pattern.h"
#include "io/net/kerberos.h"
#include "io/net/net_tls.h"
#include "io/rdk/rdk.h"
#include "io/net/sasl.h"
#include "io/token/http.h"
#include "io/zookeeper/zk.h"

/* ZooKeeper's client can't be asked for its version. The one that runs may be newer than the one that kafops was built with. */
static const char *zk_library_built(void)
{
	static char text[64];

	snprintf(text, sizeof(text), "%s (at build time)", zk_library());
	return text;
}

const char *libraries_get(size_t i)
{
	static const char *(*const all[])(void) = {
		rdk_library, zk_library_built, json_library, pattern_library, net_tls_library, sasl_library, kerberos_library,
		http_library,
	};

	return i < sizeof(all) / sizeof(all[0]) ? all[i]() : NULL;
}
