# SPDX-License-Identifier: Apache-2.0
AC_PREREQ([2.71])
AC_INIT([kafops], [1.3.0])
AC_CONFIG_SRCDIR([src/main.c])
AC_CONFIG_AUX_DIR([build-aux])
AC_CONFIG_MACRO_DIRS([m4])
AC_CONFIG_HEADERS([config.h])
KAFOPS_FIND_COMPILER
AC_USE_SYSTEM_EXTENSIONS
AM_INIT_AUTOMAKE([1.16 foreign subdir-objects -Wall tar-pax])
AM_SILENT_RULES([yes])

AC_PROG_CC
AC_PROG_SED
AM_PROG_AR
AC_PROG_RANLIB
AC_SUBST([ARFLAGS], [cr])
PKG_PROG_PKG_CONFIG

AC_ARG_ENABLE([werror], [AS_HELP_STRING([--enable-werror], [treat warnings as errors])])
AC_ARG_ENABLE([asan], [AS_HELP_STRING([--enable-asan], [address and undefined behaviour sanitizers])])
AC_ARG_ENABLE([tsan], [AS_HELP_STRING([--enable-tsan], [thread sanitizer])])
AC_ARG_ENABLE([fuzz], [AS_HELP_STRING([--enable-fuzz], [build the fuzz targets with libFuzzer (clang)])])
AS_IF([test "x$enable_asan" = xyes && test "x$enable_tsan" = xyes],
      [AC_MSG_ERROR([--enable-asan and --enable-tsan exclude each other])])

# Warnings, tried one by one.
KAFOPS_TRY_CFLAGS([WARN_CFLAGS], [-Wall -Wextra -Wshadow -Wpointer-arith -Wcast-qual
	-Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition -Wwrite-strings
	-Wformat=2 -Wundef -Wvla -Wimplicit-fallthrough -Wlogical-op -Wduplicated-cond
	-Wnull-dereference -Wdouble-promotion -Wno-unused-parameter -fstack-protector-strong])
AS_IF([test "x$enable_werror" = xyes], [WARN_CFLAGS="$WARN_CFLAGS -Werror"])
SAN_CFLAGS=
AS_IF([test "x$enable_asan" = xyes],
      [SAN_CFLAGS="-fsanitize=address,undefined -fno-sanitize-recover=undefined -fno-omit-frame-pointer"])
AS_IF([test "x$enable_tsan" = xyes], [SAN_CFLAGS="-fsanitize=thread -fno-omit-frame-pointer"])
# The libraries are watched too, or libFuzzer would see nothing but the target's own lines; but for what would only cost time.
AS_IF([test "x$enable_fuzz" = xyes],
      [FUZZ_CFLAGS="-fsanitize=fuzzer"
       SAN_CFLAGS="$SAN_CFLAGS -fsanitize=fuzzer-no-link -fsanitize-coverage-ignorelist=\$(top_srcdir)/tests/fuzz/unwatched"])
AC_SUBST([WARN_CFLAGS])
AC_SUBST([SAN_CFLAGS])
AC_SUBST([FUZZ_CFLAGS])
AM_CONDITIONAL([FUZZ], [test "x$enable_fuzz" = xyes])

# Libraries.
PKG_CHECK_MODULES([NCURSES], [ncursesw >= 6.1])
PKG_CHECK_MODULES([JANSSON], [jansson >= 2.14])
PKG_CHECK_MODULES([PCRE2], [libpcre2-8 >= 10.40])
PKG_CHECK_MODULES([OPENSSL], [openssl >= 3.0])
PKG_CHECK_MODULES([CRYPTO], [libcrypto])
PKG_CHECK_MODULES([SASL], [libsasl2 >= 2.1.27])
# MIT's: gss_acquire_cred_from with a client keytab.
PKG_CHECK_MODULES([GSSAPI], [krb5-gssapi >= 1.11])
AC_DEFINE_UNQUOTED([KERBEROS_VERSION], ["`$PKG_CONFIG --modversion krb5-gssapi`"], [Version of MIT Kerberos, for --version])
SASL_CFLAGS="$SASL_CFLAGS $GSSAPI_CFLAGS"
SASL_LIBS="$SASL_LIBS $GSSAPI_LIBS"
# 2.0 brought what consumer groups are asked with.
PKG_CHECK_MODULES([RDKAFKA], [rdkafka >= 2.0.2])
# Only its header: src/io/token/http.c loads the library when a token server needs it.
PKG_CHECK_MODULES([CURL], [libcurl >= 7.61])
AC_SEARCH_LIBS([dlopen], [dl])
PKG_CHECK_MODULES([CMOCKA], [cmocka >= 1.1], [have_cmocka=yes], [have_cmocka=no])
AM_CONDITIONAL([HAVE_CMOCKA], [test "x$have_cmocka" = xyes])
AC_SEARCH_LIBS([pthread_create], [pthread], [], [AC_MSG_ERROR([POSIX threads are needed])])
AC_CHECK_LIB([unistring], [uc_width], [UNISTRING_LIBS=-lunistring],
	[AC_MSG_ERROR([libunistring is missing (Debian: libunistring-dev)])])
AC_SUBST([UNISTRING_LIBS])
AC_CHECK_HEADER([zookeeper/zookeeper.h], [],
	[AC_MSG_ERROR([the ZooKeeper C client's header is missing (Debian: libzookeeper-mt-dev)])])
save_LIBS=$LIBS
AC_CHECK_LIB([zookeeper_mt], [zookeeper_init2], [ZOOKEEPER_LIBS=-lzookeeper_mt],
	[AC_MSG_ERROR([libzookeeper_mt is missing (Debian: libzookeeper-mt-dev)])])
# Built with TLS, with SASL? Debian's is not. Only to say so: nothing uses it.
LIBS="$ZOOKEEPER_LIBS $LIBS"
AC_CHECK_FUNCS([zookeeper_init_ssl zookeeper_init_sasl])
LIBS=$save_LIBS
AC_SUBST([ZOOKEEPER_LIBS])
# For `make portable` and `make release`: every library but glibc's as a static one. They refer to each other in circles.
AC_SUBST([PORTABLE_LIBS], ["-Wl,--start-group -l:libncursesw.a -l:libtinfo.a -l:libzookeeper_mt.a -l:librdkafka.a \
-l:libssl.a -l:libcrypto.a -l:libsasl2.a -l:libjansson.a -l:libpcre2-8.a -l:libunistring.a \
-l:liblz4.a -l:libzstd.a -l:libz.a -Wl,--end-group \
-lresolv -lm -lpthread -ldl"])

AC_CONFIG_FILES([Makefile])
AC_OUTPUT
