# SPDX-License-Identifier: Apache-2.0
# KAFOPS_FIND_COMPILER: sets CC to the first compiler that is new enough, or checks the CC of the user.
AC_DEFUN([KAFOPS_FIND_COMPILER], [
AC_MSG_CHECKING([for GCC 16 or Clang 22])
kafops_cc=
for candidate in "${CC:-gcc}" "${CC:-gcc-16}" "${CC:-clang-22}" "${CC:-clang}"; do
	if printf '#if __GNUC__ < 16 && __clang_major__ < 22\n#error\n#endif\n' | $candidate -E - >/dev/null 2>&1; then
		kafops_cc=$candidate
		break
	fi
done
AC_MSG_RESULT([${kafops_cc:-no}])
AS_IF([test -z "$kafops_cc"],
      [AC_MSG_ERROR([kafops needs GCC 16 or Clang 22, or later. Install one (Debian: clang-22), or set CC.])])
CC=$kafops_cc
])
