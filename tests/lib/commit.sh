# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# Builds the program of another commit, for a comparison.

# shellcheck disable=SC2034  # for the suites
readonly release_commit=4e71ef1e

# program_of COMMIT: prints the path of that commit's program, configured like this build.
# The program is kept in against/ for the next run. A newer compiler may warn about old code.
program_of()
(
    options=$("$top_builddir/config.status" --config)
    program=$top_builddir/against/$1-$(cksum <<<"$options" | cut -d' ' -f1)/kafops
    unset MAKEFLAGS MFLAGS
    [ -x "$program" ] || {
        mkdir "$scratch/source-$1" && cd "$scratch/source-$1" &&
            git -C "$top_srcdir" archive "$1" | tar -x &&
            autoreconf -fi && eval "./configure $options --disable-werror" && make -j"$(nproc)" kafops &&
            install -D kafops "$program"
    } >"$scratch/build.log" 2>&1 || { tail -n 20 "$scratch/build.log" >&2; exit 1; }
    echo "$program"
)
