/* SPDX-License-Identifier: Apache-2.0 */
#include "io/token/http.h"

#define CURL_DISABLE_TYPECHECK /* its macros would replace the names of our pointers */
#include <curl/curl.h>
#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/clock.h"
#include "io/linkage.h"

enum { PEM_FILES = 3 };

#define CURL_FUNCTIONS(F) \
	F(global_init) \
	F(version_info) \
	F(easy_init) \
	F(easy_setopt) \
	F(easy_perform) \
	F(easy_getinfo) \
	F(easy_strerror) \
	F(easy_cleanup) \
	F(slist_append) \
	F(slist_free_all)
#define DECLARE(name) typeof(curl_##name) *(name);
#define LOAD(name) &&(curl.name = dlsym(library, "curl_" #name))

static struct {
	CURL_FUNCTIONS(DECLARE)
	bool is_loaded;
} curl;

struct http_transfer {
	const struct client_token_server *server;
	CURL *handle;
	struct secret *answer;
	mono_ms connected_at;
	int pem_fds[PEM_FILES];
	size_t n_pem_fds;
	char detail[CURL_ERROR_SIZE];
};

/* ---- the library ---- */

static void load_library(void)
{
	void *library = dlopen("libcurl.so.4", RTLD_NOW);

	if (!library)
		library = dlopen("libcurl-gnutls.so.4", RTLD_NOW);
	curl.is_loaded =
		library CURL_FUNCTIONS(LOAD) && curl.global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
}

bool http_load(struct err *err)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	if (linkage_is_static())
		return err_set(err, ERR_UNSUPPORTED,
			"a token server needs libcurl, which the static kafops can't load. Set "
			"sasl.oauthbearer.token.command, or build kafops on this host");
	pthread_once(&once, load_library);
	return curl.is_loaded ||
		err_set(err, ERR_UNSUPPORTED,
			"a token server needs libcurl.so.4, which this host lacks. Install it "
			"(Debian: libcurl4), or set sasl.oauthbearer.token.command");
}

const char *http_library(void)
{
	static char text[64];

	if (linkage_is_static())
		return "no libcurl in the static program, so no OAuth tokens over HTTPS";
	if (!http_load(NULL))
		return "no libcurl on this host, so no OAuth tokens over HTTPS";
	str_printf(text, sizeof(text), "libcurl %s", curl.version_info(CURLVERSION_FIRST)->version);
	return text;
}

/* ---- the request ---- */

/* For Java, 0 means no limit. */
static long bounded(dur_ms timeout)
{
	return timeout > 0 && timeout < HTTP_TIMEOUT_MAX_MS ? (long)timeout : HTTP_TIMEOUT_MAX_MS;
}

static size_t on_answer(char *bytes, size_t size, size_t n, void *ctx)
{
	struct http_transfer *transfer = ctx;

	if (transfer->answer->n + n > HTTP_ANSWER_MAX_BYTES)
		return 0;
	secret_putn(transfer->answer, bytes, n);
	return n;
}

/* libcurl has no read timeout, but calls this at least once a second. */
static int on_progress(
	void *ctx, curl_off_t to_get, curl_off_t got, curl_off_t to_send, curl_off_t sent)
{
	struct http_transfer *transfer = ctx;

	if (sent > 0 && transfer->connected_at.ms == 0)
		transfer->connected_at = clock_mono();
	return transfer->connected_at.ms != 0 &&
		mono_since(clock_mono(), transfer->connected_at) >=
		bounded(transfer->server->read_ms);
}

/* A file in memory works with every libcurl; the options for blobs need 7.77. */
static bool set_pem(struct http_transfer *transfer, CURLoption option, const struct secret *pem)
{
	char path[40];
	int fd;

	if (pem->n == 0)
		return true;
	fd = memfd_create("kafops-pem", MFD_CLOEXEC);
	if (fd < 0)
		return false;
	transfer->pem_fds[transfer->n_pem_fds++] = fd;
	return fd_write_all(fd, secret_reveal(pem), pem->n) &&
		str_printf(path, sizeof(path), "/proc/self/fd/%d", fd) &&
		curl.easy_setopt(transfer->handle, option, path) == CURLE_OK;
}

static bool set_stores(struct http_transfer *transfer, struct err *err)
{
	const struct client_tls *tls = &transfer->server->tls;

	/* libcurl would trust the system's folder in addition to the trust store. */
	if (tls->trust.pem.n > 0)
		curl.easy_setopt(transfer->handle, CURLOPT_CAPATH, NULL);
	return (set_pem(transfer, CURLOPT_CAINFO, &tls->trust.pem) &&
		       set_pem(transfer, CURLOPT_SSLCERT, &tls->chain.pem) &&
		       set_pem(transfer, CURLOPT_SSLKEY, &tls->key.pem)) ||
		err_set(err, ERR_IO, "can't hand the certificates to libcurl: %s", strerror(errno));
}

/* libcurl follows no redirect unless asked to, so it uses only the URL's own protocol. */
static void set_request(struct http_transfer *transfer, const struct http_post *post)
{
	const struct client_token_server *server = post->server;
	CURL *handle = transfer->handle;

	curl.easy_setopt(handle, CURLOPT_URL, secret_reveal(&server->url));
	curl.easy_setopt(handle, CURLOPT_USERNAME, secret_reveal(&post->user));
	curl.easy_setopt(handle, CURLOPT_PASSWORD, secret_reveal(&post->password));
	curl.easy_setopt(handle, CURLOPT_POSTFIELDS, secret_reveal(&post->form));
	curl.easy_setopt(handle, CURLOPT_USERAGENT, "kafops/" PACKAGE_VERSION);
	curl.easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
	curl.easy_setopt(handle, CURLOPT_CONNECTTIMEOUT_MS, bounded(server->connect_ms));
	curl.easy_setopt(
		handle, CURLOPT_TIMEOUT_MS, bounded(server->connect_ms) + bounded(server->read_ms));
	curl.easy_setopt(handle, CURLOPT_WRITEFUNCTION, on_answer);
	curl.easy_setopt(handle, CURLOPT_WRITEDATA, transfer);
	curl.easy_setopt(handle, CURLOPT_XFERINFOFUNCTION, on_progress);
	curl.easy_setopt(handle, CURLOPT_XFERINFODATA, transfer);
	curl.easy_setopt(handle, CURLOPT_NOPROGRESS, 0L);
	curl.easy_setopt(handle, CURLOPT_ERRORBUFFER, transfer->detail);
	if (server->skips_host_check)
		curl.easy_setopt(handle, CURLOPT_SSL_VERIFYHOST, 0L);
	/* A proxy could read the secret in plain HTTP. */
	if (!server->has_tls)
		curl.easy_setopt(handle, CURLOPT_PROXY, "");
}

/* ---- errors ---- */

static const char *proxy_variable(void)
{
	static const char *const names[] = { "https_proxy", "HTTPS_PROXY", "all_proxy",
		"ALL_PROXY" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		const char *value = getenv(names[i]);

		if (value && *value)
			return names[i];
	}
	return NULL;
}

static bool fail_certificate(const struct http_transfer *transfer, struct err *err)
{
	const char *detail = transfer->detail;

	if (str_casefind(detail, "expired") || str_casefind(detail, "not yet valid"))
		return err_set(err, ERR_REFUSED,
			"its certificate has expired or isn't valid yet, by this machine's clock");
	if (str_casefind(detail, "subject name"))
		return err_set(err, ERR_REFUSED, "its certificate is for another host name");
	return err_set(err, ERR_REFUSED,
		"its certificate isn't trusted. Name its CA with the option %s inside "
		"sasl.jaas.config",
		transfer->server->names->trust);
}

/* libcurl's detail is never shown: it may quote the server, or a proxy's password. */
static bool fail_transfer(const struct http_transfer *transfer, CURLcode code, struct err *err)
{
	const struct client_token_server *server = transfer->server;
	const char *proxy = server->has_tls ? proxy_variable() : NULL;
	bool is_late = code == CURLE_OPERATION_TIMEDOUT || code == CURLE_ABORTED_BY_CALLBACK;
	bool wants_certificate =
		strstr(transfer->detail, "alert") && strstr(transfer->detail, "certificate");

	if (code == CURLE_WRITE_ERROR)
		return err_set(err, ERR_LIMIT, "the answer has more than %d KiB. Check the URL",
			HTTP_ANSWER_MAX_BYTES / 1024);
	if (code == CURLE_PEER_FAILED_VERIFICATION)
		fail_certificate(transfer, err);
	else if (is_late && transfer->connected_at.ms != 0)
		err_set(err, ERR_TIMEOUT, "no answer within %s (%s)",
			UNITS_LIMIT(bounded(server->read_ms)), server->names->read);
	else if (is_late)
		err_set(err, ERR_TIMEOUT, "no connection within %s (%s)",
			UNITS_LIMIT(bounded(server->connect_ms)), server->names->connect);
	else if (wants_certificate && !server->names->keystore)
		err_set(err, ERR_REFUSED,
			"it requires a client certificate, and this login handler has no option "
			"for one. Use Kafka's OAuthBearerLoginCallbackHandler");
	else if (wants_certificate)
		err_set(err, ERR_REFUSED,
			"it requires a valid client certificate. Name one with the option "
			"%s inside sasl.jaas.config",
			server->names->keystore);
	else
		err_set(err, ERR_NET, "%s", curl.easy_strerror(code));
	return proxy ? err_wrap(err, "with %s set", proxy) : false;
}

bool http_send(const struct http_post *post, long *status, struct secret *answer, struct err *err)
{
	struct http_transfer transfer = { .server = post->server, .answer = answer };
	struct curl_slist *headers;
	bool is_ok;

	if (!http_load(err))
		return false;
	transfer.handle = curl.easy_init();
	if (!transfer.handle)
		return err_set(err, ERR_IO, "can't start libcurl");
	headers = curl.slist_append(NULL, "Accept: application/json");
	headers = curl.slist_append(headers, "Cache-Control: no-cache");
	curl.easy_setopt(transfer.handle, CURLOPT_HTTPHEADER, headers);
	set_request(&transfer, post);
	is_ok = set_stores(&transfer, err);
	if (is_ok) {
		CURLcode code = curl.easy_perform(transfer.handle);

		is_ok = code == CURLE_OK || fail_transfer(&transfer, code, err);
	}
	curl.easy_getinfo(transfer.handle, CURLINFO_RESPONSE_CODE, status);
	curl.easy_cleanup(transfer.handle);
	curl.slist_free_all(headers);
	for (size_t i = 0; i < transfer.n_pem_fds; i++)
		close(transfer.pem_fds[i]);
	return is_ok;
}
