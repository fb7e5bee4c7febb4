#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Each header compiles alone and has a guard of its own; every source names its
# licence; what base/banned.h bans does not compile.
set -u
export LC_ALL=C

top_srcdir=${top_srcdir:-$(cd "$(dirname "$0")/.." && pwd)}
top_builddir=${top_builddir:-.}
read -ra cc <<<"${CC:-cc}"
scratch=$(mktemp -d) || exit 99
trap 'rm -rf "$scratch"' EXIT

tap_count=0
tap_failed=0

# claim NAME FILE: holds when FILE, the list of complaints, is empty.
claim() {
	tap_count=$((tap_count + 1))
	if [ -s "$2" ]; then
		tap_failed=1
		echo "not ok $tap_count - $1"
		sed 's/^/# /' "$2"
	else
		echo "ok $tap_count - $1"
	fi
}

flags=(-std=gnu23 -Wall -Wextra -Wundef -Wno-unused-parameter -Werror
	-I"$top_builddir" -I"$top_srcdir/include" -I"$top_srcdir")
for package in jansson ncursesw libpcre2-8 openssl; do
	read -ra more <<<"$(pkg-config --cflags "$package" 2>/dev/null)"
	flags+=(${more[@]+"${more[@]}"})
done
# What configure found out goes before everything, as in the build.
if [ -e "$top_builddir/config.h" ]; then
	flags+=(-DHAVE_CONFIG_H -include config.h)
else
	flags+=(-D_GNU_SOURCE)
fi

# compiles [FLAG...]: whether the C on standard input does; complaints in $scratch/cc.
compiles() {
	"${cc[@]}" "${flags[@]}" "$@" -fsyntax-only -x c - >"$scratch/cc" 2>&1
}

# ---- headers -----------------------------------------------------------------

(cd "$top_srcdir" && find include src ui -name '*.h' -print) | sort >"$scratch/headers"

: >"$scratch/bad"
grep -qx 'include/base/err\.h' "$scratch/headers" || echo "include/base/err.h was not found" >"$scratch/bad"
claim "looked at $(wc -l <"$scratch/headers") headers" "$scratch/bad"

# Twice: so the guard is tried as well.
while read -r header; do
	name=${header#include/}
	printf '#include "%s"\n#include "%s"\ntypedef int not_empty;\n' "$name" "$name" |
		compiles && : >"$scratch/cc"
	claim "$name stands alone" "$scratch/cc"
done <"$scratch/headers"

printf '#include "no/such.h"\n' | compiles && echo "it compiled" >"$scratch/bad"
claim "a header that is not there does not compile" "$scratch/bad"

# base/x.h has BASE_X_H: the first two directives and the last.
: >"$scratch/bad"
while read -r header; do
	guard=$(echo "$header" | sed -E 's,^(include|src)/,,' | tr 'a-z/.-' 'A-Z___')
	awk -v guard="$guard" '
		/^#/ { n++; last = $1; if (n == 1) first = $1 " " $2; if (n == 2) second = $1 " " $2 }
		END { exit !(first == "#ifndef " guard && second == "#define " guard && last == "#endif") }
	' "$top_srcdir/$header" || echo "$header: no guard $guard" >>"$scratch/bad"
done <"$scratch/headers"
claim "each header has its guard" "$scratch/bad"

# ---- licence -----------------------------------------------------------------

(cd "$top_srcdir" && find src include ui tests scripts \
	\( -name '*.c' -o -name '*.h' -o -name '*.sh' -o -name '*.def' \) -print 2>/dev/null) |
	sort >"$scratch/sources"

: >"$scratch/bad"
grep -qx 'src/base/err\.c' "$scratch/sources" || echo "src/base/err.c was not found" >"$scratch/bad"
while read -r source; do
	head -n 3 "$top_srcdir/$source" | grep -Eq 'SPDX-License-Identifier: (Apache-2\.0|MIT-X11)' ||
		echo "$source" >>"$scratch/bad"
done <"$scratch/sources"
claim "each of $(wc -l <"$scratch/sources") sources names its licence in the first three lines" "$scratch/bad"

# ---- banned calls ------------------------------------------------------------

banned=(-include base/banned.h)

printf '#include <string.h>\nsize_t f(const char *s);\nsize_t f(const char *s) { return strlen(s); }\n' |
	compiles "${banned[@]}" && : >"$scratch/cc"
claim "what is not banned compiles with base/banned.h" "$scratch/cc"

# On purpose not taken from the header: what is dropped there must be missed here.
for call in 'strcpy(a, b)' 'strcat(a, b)' 'strncpy(a, b, 1)' 'strncat(a, b, 1)' 'strtok(a, b)' \
	'sprintf(a, "x")' 'vsprintf(a, b, ap)' 'gets(a)' 'atoi(b)' 'atol(b)' 'atoll(b)' \
	'localtime(t)' 'gmtime(t)' 'ctime(t)' 'asctime(tm)'; do
	name=${call%%(*}
	: >"$scratch/bad"
	{
		printf '#include <stdarg.h>\n#include <stdio.h>\n#include <stdlib.h>\n'
		printf '#include <string.h>\n#include <time.h>\n'
		printf 'void f(char *a, const char *b, va_list ap, const time_t *t, const struct tm *tm);\n'
		printf 'void f(char *a, const char *b, va_list ap, const time_t *t, const struct tm *tm)\n'
		printf '{\n\t(void)%s;\n}\n' "$call"
	} >"$scratch/call.c"
	if compiles "${banned[@]}" <"$scratch/call.c"; then
		echo "it compiled" >"$scratch/bad"
	elif ! grep -q "sorry_${name}_is_banned" "$scratch/cc"; then
		cat "$scratch/cc" >"$scratch/bad"
	fi
	claim "$name does not compile" "$scratch/bad"
done

# Every source of the build gets it: the flag is in the makefile's flags for all.
: >"$scratch/bad"
grep -q -- '-include base/banned\.h' "$top_srcdir/Makefile.am" || echo "it is not in Makefile.am" >"$scratch/bad"
claim "the build includes base/banned.h" "$scratch/bad"

# config.h, which asks for the system's extensions, must come before any system header.
printf '#if !defined(HAVE_CONFIG_H) || !defined(_GNU_SOURCE)\n#error "extensions are off"\n#endif\n%s\n' \
	'#include <string.h>
int f(void); int f(void) { return strverscmp("a", "b"); }' >"$scratch/ext.c"
: >"$scratch/cc"
if [ -e "$top_builddir/config.h" ]; then
	"${cc[@]}" -std=c23 -Wall -Werror -DHAVE_CONFIG_H -I"$top_builddir" -I"$top_srcdir/include" \
		"${banned[@]}" -fsyntax-only "$scratch/ext.c" >"$scratch/cc" 2>&1 && : >"$scratch/cc"
	claim "base/banned.h brings config.h before the system's headers" "$scratch/cc"
else
	tap_count=$((tap_count + 1))
	echo "ok $tap_count # SKIP no config.h in $top_builddir"
fi

echo "1..$tap_count"
exit $tap_failed
