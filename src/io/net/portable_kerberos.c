/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Passes the portable program's GSSAPI calls to the host's MIT Kerberos, because Debian has no
 * static Kerberos libraries. The callers are io/net/sasl_kerberos.c and Cyrus SASL's plug-in.
 */
#include "io/net/kerberos.h"

#include <dlfcn.h>
#include <gssapi/gssapi_ext.h>
#include <gssapi/gssapi_krb5.h>
#include <pthread.h>

#include "base/err.h"
#include "io/linkage.h"

#define LIBRARY_FILE "libgssapi_krb5.so.2"

/* ---- the library ---- */

static void *library;

static void open_library(void)
{
	library = dlopen(LIBRARY_FILE, RTLD_NOW);
}

static bool has_library(void)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	pthread_once(&once, open_library);
	return library != NULL;
}

bool kerberos_load(struct err *err)
{
	if (linkage_is_static())
		return err_set(err, ERR_UNSUPPORTED,
			"GSSAPI: the static kafops has no Kerberos. Install the portable program "
			"(make portable) on a host with glibc 2.34 or later");
	if (!has_library())
		return err_set(err, ERR_UNSUPPORTED,
			"GSSAPI: Kerberos needs " LIBRARY_FILE
			", which this host lacks. Install it "
			"(Red Hat: krb5-libs, Debian: libgssapi-krb5-2)");
	return true;
}

const char *kerberos_library(void)
{
	if (linkage_is_static())
		return "no Kerberos (GSSAPI) in the static program";
	if (!has_library())
		return "no Kerberos (GSSAPI) on this host";
	return "MIT Kerberos of this host";
}

/* ---- object identifiers ---- */

/* A caller reads these before its first call, so they can't come from the library. */
#define OID(name, ...) \
	static unsigned char name##_bytes[] = { __VA_ARGS__ }; \
	static gss_OID_desc name##_oid = { .length = sizeof(name##_bytes), \
		.elements = name##_bytes }; \
	typeof(name) name = &name##_oid

#define MIT_GSSAPI 0x2a, 0x86, 0x48, 0x86, 0xf7, 0x12, 1, 2 /* 1.2.840.113554.1.2 */

OID(GSS_C_NT_USER_NAME, MIT_GSSAPI, 1, 1);                      /* RFC 2744 */
OID(GSS_C_NT_HOSTBASED_SERVICE, MIT_GSSAPI, 1, 4);              /* RFC 2744 */
OID(gss_mech_krb5, MIT_GSSAPI, 2);                              /* RFC 1964 */
OID(GSS_KRB5_NT_PRINCIPAL_NAME, MIT_GSSAPI, 2, 1);              /* RFC 1964 */
OID(GSS_C_SEC_CONTEXT_SASL_SSF, MIT_GSSAPI, 2, 5, 15);          /* MIT only */
OID(GSS_KRB5_CRED_NO_CI_FLAGS_X, 0x2a, 0x85, 0x70, 43, 13, 29); /* 1.2.752.43.13.29 */

/* ---- functions ---- */

static void *find_function(const char *name)
{
	return has_library() ? dlsym(library, name) : NULL;
}

/* The body of a function that calls the library's function of the same name. */
#define FORWARD(name, ...) \
	typeof(name) *function = find_function(#name); \
	return function ? function(__VA_ARGS__) : GSS_S_UNAVAILABLE

OM_uint32 gss_acquire_cred(OM_uint32 *minor, gss_name_t name, OM_uint32 wanted_time,
	gss_OID_set wanted_mechs, gss_cred_usage_t usage, gss_cred_id_t *cred, gss_OID_set *mechs,
	OM_uint32 *time)
{
	FORWARD(gss_acquire_cred, minor, name, wanted_time, wanted_mechs, usage, cred, mechs, time);
}

OM_uint32 gss_acquire_cred_from(OM_uint32 *minor, gss_name_t name, OM_uint32 wanted_time,
	gss_OID_set wanted_mechs, gss_cred_usage_t usage, gss_const_key_value_set_t store,
	gss_cred_id_t *cred, gss_OID_set *mechs, OM_uint32 *time)
{
	FORWARD(gss_acquire_cred_from, minor, name, wanted_time, wanted_mechs, usage, store, cred,
		mechs, time);
}

OM_uint32 gss_store_cred_into(OM_uint32 *minor, gss_cred_id_t cred, gss_cred_usage_t usage,
	gss_OID mech, OM_uint32 overwrites, OM_uint32 becomes_default,
	gss_const_key_value_set_t store, gss_OID_set *stored, gss_cred_usage_t *stored_usage)
{
	FORWARD(gss_store_cred_into, minor, cred, usage, mech, overwrites, becomes_default, store,
		stored, stored_usage);
}

OM_uint32 gss_set_cred_option(
	OM_uint32 *minor, gss_cred_id_t *cred, gss_OID option, gss_buffer_t value)
{
	FORWARD(gss_set_cred_option, minor, cred, option, value);
}

OM_uint32 gss_release_cred(OM_uint32 *minor, gss_cred_id_t *cred)
{
	FORWARD(gss_release_cred, minor, cred);
}

OM_uint32 gss_import_name(OM_uint32 *minor, gss_buffer_t text, gss_OID type, gss_name_t *name)
{
	FORWARD(gss_import_name, minor, text, type, name);
}

OM_uint32 gss_display_name(OM_uint32 *minor, gss_name_t name, gss_buffer_t text, gss_OID *type)
{
	FORWARD(gss_display_name, minor, name, text, type);
}

OM_uint32 gss_release_name(OM_uint32 *minor, gss_name_t *name)
{
	FORWARD(gss_release_name, minor, name);
}

OM_uint32 gss_init_sec_context(OM_uint32 *minor, gss_cred_id_t cred, gss_ctx_id_t *context,
	gss_name_t target, gss_OID wanted_mech, OM_uint32 wanted_flags, OM_uint32 wanted_time,
	gss_channel_bindings_t bindings, gss_buffer_t input, gss_OID *mech, gss_buffer_t output,
	OM_uint32 *flags, OM_uint32 *time)
{
	FORWARD(gss_init_sec_context, minor, cred, context, target, wanted_mech, wanted_flags,
		wanted_time, bindings, input, mech, output, flags, time);
}

OM_uint32 gss_inquire_context(OM_uint32 *minor, gss_ctx_id_t context, gss_name_t *source,
	gss_name_t *target, OM_uint32 *time, gss_OID *mech, OM_uint32 *flags, int *is_local,
	int *is_open)
{
	FORWARD(gss_inquire_context, minor, context, source, target, time, mech, flags, is_local,
		is_open);
}

OM_uint32 gss_inquire_sec_context_by_oid(
	OM_uint32 *minor, gss_ctx_id_t context, gss_OID option, gss_buffer_set_t *values)
{
	FORWARD(gss_inquire_sec_context_by_oid, minor, context, option, values);
}

OM_uint32 gss_delete_sec_context(OM_uint32 *minor, gss_ctx_id_t *context, gss_buffer_t output)
{
	FORWARD(gss_delete_sec_context, minor, context, output);
}

OM_uint32 gss_wrap(OM_uint32 *minor, gss_ctx_id_t context, int wants_privacy, gss_qop_t quality,
	gss_buffer_t input, int *is_private, gss_buffer_t output)
{
	FORWARD(gss_wrap, minor, context, wants_privacy, quality, input, is_private, output);
}

OM_uint32 gss_wrap_size_limit(OM_uint32 *minor, gss_ctx_id_t context, int wants_privacy,
	gss_qop_t quality, OM_uint32 output_size, OM_uint32 *input_size)
{
	FORWARD(gss_wrap_size_limit, minor, context, wants_privacy, quality, output_size,
		input_size);
}

OM_uint32 gss_unwrap(OM_uint32 *minor, gss_ctx_id_t context, gss_buffer_t input,
	gss_buffer_t output, int *is_private, gss_qop_t *quality)
{
	FORWARD(gss_unwrap, minor, context, input, output, is_private, quality);
}

OM_uint32 gss_display_status(OM_uint32 *minor, OM_uint32 status, int type, gss_OID mech,
	OM_uint32 *more, gss_buffer_t text)
{
	FORWARD(gss_display_status, minor, status, type, mech, more, text);
}

OM_uint32 gss_release_buffer(OM_uint32 *minor, gss_buffer_t buffer)
{
	FORWARD(gss_release_buffer, minor, buffer);
}

OM_uint32 gss_release_buffer_set(OM_uint32 *minor, gss_buffer_set_t *buffers)
{
	FORWARD(gss_release_buffer_set, minor, buffers);
}
