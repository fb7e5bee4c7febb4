/* SPDX-License-Identifier: Apache-2.0 */
/* The linked Kerberos library. The portable and the static program have portable_kerberos.c. */
#include "io/net/kerberos.h"

bool kerberos_load(struct err *err)
{
	return true;
}

/* MIT's libraries don't report their version. */
const char *kerberos_library(void)
{
	return "MIT Kerberos " KERBEROS_VERSION " (at build time)";
}
