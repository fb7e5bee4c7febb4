/* SPDX-License-Identifier: Apache-2.0 */
/* How serious a finding of a check is. */
#ifndef CORE_CLUSTER_SEVERITY_H
#define CORE_CLUSTER_SEVERITY_H

enum severity { SEVERITY_INFO, SEVERITY_WARNING, SEVERITY_ERROR };

static inline const char *severity_name(enum severity sv)
{
	return sv == SEVERITY_ERROR ? "error" : sv == SEVERITY_WARNING ? "warning" : "info";
}

#endif
