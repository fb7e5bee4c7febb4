/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The Kerberos library of this program. kafops links it (io/net/kerberos.c), and the portable
 * program loads it from the host (io/net/portable_kerberos.c).
 *
 * Thread: any.
 */
#ifndef IO_NET_KERBEROS_H
#define IO_NET_KERBEROS_H

struct err;

/* Fails with ERR_UNSUPPORTED in the static program, or if the host lacks the library. */
bool kerberos_load(struct err *err) __attribute__((warn_unused_result));

/* The line for `kafops --version`. */
const char *kerberos_library(void);

#endif
