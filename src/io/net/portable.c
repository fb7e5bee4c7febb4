/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the programs of `make portable` and `make release` have instead of system parts: no plug-ins of Cyrus
 * SASL from the host, and the CA certificates wherever the host has them. Linked into these programs only, before libio.a.
 */
#include <sasl/sasl.h>
#include <stdlib.h>
#include <unistd.h>

/* ---- Cyrus SASL ------------------------------------------------------------------------------ */

/* The static library names these plug-ins too. They would need databases. */
#define NO_PLUG_IN(name)                                                                           \
	int name(const void *utils, int max_version, int *version, void *plug_ins, void *more);    \
	int name(const void *utils, int max_version, int *version, void *plug_ins, void *more)     \
	{                                                                                          \
		return SASL_NOMECH;                                                                \
	}

NO_PLUG_IN(ldapdb_auxprop_plug_init)
NO_PLUG_IN(sasldb_auxprop_plug_init)
NO_PLUG_IN(sql_auxprop_plug_init)

#define NEVER_CALLED(name) void name(void); void name(void) { abort(); }

/* Only the GSSAPI plug-in's server code calls these. portable_kerberos.c forwards the client's calls. */
NEVER_CALLED(gss_accept_sec_context)
NEVER_CALLED(gss_canonicalize_name)
NEVER_CALLED(gss_compare_name)
NEVER_CALLED(krb5_gss_register_acceptor_identity)

/* ---- curl ------------------------------------------------------------------------------------ */

/* Debian 13's librdkafka fetches OIDC tokens with curl. kafops supplies tokens itself, so only curl_global_init is ever called.
 * io/token/http doesn't see these: it looks into the host's libcurl. */
int curl_global_init(long flags);
int curl_global_init(long flags)
{
	return 0;
}

NEVER_CALLED(curl_easy_cleanup)
NEVER_CALLED(curl_easy_getinfo)
NEVER_CALLED(curl_easy_init)
NEVER_CALLED(curl_easy_perform)
NEVER_CALLED(curl_easy_setopt)
NEVER_CALLED(curl_slist_append)
NEVER_CALLED(curl_slist_free_all)

/* ---- paths ----------------------------------------------------------------------------------- */

/* OpenSSL looks for CA certificates where Debian has them. Other systems have one of these files, or only a folder. */
static void find_certificates(void)
{
	static const char *const files[] = {
		"/etc/ssl/certs/ca-certificates.crt", /* Debian, Arch */
		"/etc/pki/tls/certs/ca-bundle.crt",   /* Red Hat */
		"/etc/ssl/ca-bundle.pem",             /* SUSE */
		"/etc/ssl/cert.pem",                  /* Alpine */
		"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", /* Fedora */
	};

	if (getenv("SSL_CERT_FILE") || getenv("SSL_CERT_DIR") || access("/usr/lib/ssl/certs", F_OK) == 0)
		return;
	for (size_t i = 0; i < sizeof(files) / sizeof(files[0]); i++)
		if (access(files[i], R_OK) == 0) {
			setenv("SSL_CERT_FILE", files[i], 1);
			return;
		}
	if (access("/etc/ssl/certs", R_OK) == 0)
		setenv("SSL_CERT_DIR", "/etc/ssl/certs", 1);
}

__attribute__((constructor)) static void prepare(void)
{
	char none[] = "";

	sasl_set_path(SASL_PATH_TYPE_PLUGIN, none); /* the host's plug-ins may be of another version */
	find_certificates();
}
