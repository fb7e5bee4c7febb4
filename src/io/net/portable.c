/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the programs of `make portable` and `make release` have instead of system parts: no Kerberos, no plug-ins of Cyrus
 * SASL from the host, and the CA certificates wherever the host has them. Linked into these programs only, before libio.a.
 */
#include <sasl/sasl.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/err.h"
#include "io/linkage.h"
#include "io/net/sasl_kerberos.h"

/* ---- Kerberos: takes the place of io/net/sasl_kerberos.c, because Debian has no static Kerberos libraries ------------- */

bool sasl_kerberos_take(const struct client_login *how, void **cred, struct err *err)
{
	*cred = NULL;
	return err_set(err, ERR_UNSUPPORTED, "GSSAPI: the %s kafops has no Kerberos. Install the Debian package, or build kafops on "
		       "this host", linkage_is_static() ? "static" : "portable");
}

void sasl_kerberos_free(void **cred)
{
	*cred = NULL;
}

bool sasl_kerberos_fails(const struct client_login *how, const char *host, const char *detail, struct err *err)
{
	return err_set(err, ERR_UNSUPPORTED, "GSSAPI: %s", detail);
}

const char *sasl_kerberos_library(void)
{
	if (linkage_is_static())
		return "no Kerberos (GSSAPI) in the static program";
	return "no Kerberos (GSSAPI) in the portable program";
}

/* ---- Cyrus SASL ------------------------------------------------------------------------------ */

/* The static library names these plug-ins too. They would need Kerberos and databases. */
#define NO_PLUG_IN(name)                                                                           \
	int name(const void *utils, int max_version, int *version, void *plug_ins, void *more);    \
	int name(const void *utils, int max_version, int *version, void *plug_ins, void *more)     \
	{                                                                                          \
		return SASL_NOMECH;                                                                \
	}

NO_PLUG_IN(gssapiv2_client_plug_init)
NO_PLUG_IN(gssapiv2_server_plug_init)
NO_PLUG_IN(ldapdb_auxprop_plug_init)
NO_PLUG_IN(sasldb_auxprop_plug_init)
NO_PLUG_IN(sql_auxprop_plug_init)

/* ---- curl ------------------------------------------------------------------------------------ */

/* Debian 13's librdkafka fetches OIDC tokens with curl. kafops supplies tokens itself, so only curl_global_init is ever called.
 * io/token/http doesn't see these: it looks into the host's libcurl. */
int curl_global_init(long flags);
int curl_global_init(long flags)
{
	return 0;
}

#define NO_CURL(name) void name(void); void name(void) { abort(); }

NO_CURL(curl_easy_cleanup)
NO_CURL(curl_easy_getinfo)
NO_CURL(curl_easy_init)
NO_CURL(curl_easy_perform)
NO_CURL(curl_easy_setopt)
NO_CURL(curl_slist_append)
NO_CURL(curl_slist_free_all)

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
