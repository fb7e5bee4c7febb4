/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the static program (`make release`) from loading the host's code, which needs the host's C
 * library and can crash next to ours. Linked into that program only, with io/net/portable.c.
 */
#include <nss.h>
#include <openssl/crypto.h>
#include <stddef.h>

#include "io/linkage.h"

#if !__GLIBC_PREREQ(2, 34)
#error "make release needs glibc 2.34 or later, which has the NSS services files and dns built in"
#endif

bool linkage_is_static(void)
{
	return true;
}

/*
 * The linker's --wrap sends all calls here. The libraries call dlopen. glibc has a function of its
 * own, with which it also loads the character set of a locale such as de_DE.ISO-8859-1.
 */
void *refuse_library(const char *file, int mode) __asm__("__wrap_dlopen");
void *refuse_module(const char *file, int mode) __asm__("__wrap___libc_dlopen_mode");

void *refuse_library(const char *file, int mode)
{
	return NULL;
}

void *refuse_module(const char *file, int mode)
{
	return NULL;
}

__attribute__((constructor)) static void ignore_host_settings(void)
{
	/* The host's nsswitch.conf may name only modules, such as resolve, sss or compat. */
	__nss_configure_lookup("hosts", "files dns");
	__nss_configure_lookup("passwd", "files");
	/* If the host's openssl.cnf names a provider that can't be loaded, TLS may not start. */
	OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL);
}
