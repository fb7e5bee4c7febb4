#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What the scripts and the sandbox share: progress lines,
# Debian packages, Kafka's jars, the build, and cleaning up.
# To be sourced, not run. Expects `set -eu`.
# shellcheck disable=SC2034  # the scripts that source this use the variables
#
# Packages and jars are downloaded by apt-get and mvn, as this machine has
# them configured.

kafops_top=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
kafops_cache=${KAFOPS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/kafops}

# The Kafka versions that the sandbox runs with ZooKeeper, and in KRaft mode. The newest is last.
kafka_versions="1.1.1 2.4.1 2.5.1 2.8.2 3.9.1"
kraft_versions="3.3.2 3.7.2 3.9.1 4.0.2 4.1.2 4.4.0"

packages_build="gcc make autoconf automake pkg-config libncurses-dev
    libzookeeper-mt-dev libjansson-dev libpcre2-dev libssl-dev libsasl2-dev libkrb5-dev librdkafka-dev
    libunistring-dev libcurl4-openssl-dev libsasl2-modules libsasl2-modules-gssapi-mit"
packages_sandbox="procps"
packages_check="libcmocka-dev binutils fish zsh git groff-base jq man-db openssl python3 tmux
    libmonitoring-plugin-perl python3-prometheus-client"
packages_deb="build-essential clang-22 debhelper"
packages_release="liblz4-dev libzstd-dev zlib1g-dev"
packages_image="ca-certificates"
# For scripts/arm64. The build runs one of its own programs, so it needs the emulator.
# Debian's cross GCC is too old to compile kafops. Clang uses its linker and its runtime library.
packages_arm64="make autoconf automake pkg-config clang-22 gcc-aarch64-linux-gnu libc6-dev-arm64-cross qemu-user"
# For `scripts/check builds` and `scripts/check matrix`.
packages_builds="$packages_deb $packages_release $packages_image umoci python3-yaml systemd clang-22
    libclang-rt-22-dev clang-format-22 clang-tidy-22 shellcheck flake8 mypy kcat krb5-kdc krb5-admin-server
    openssh-client libwrap0 libnss-wrapper"

# ---- progress and errors ----

# say WORDS...: prints a progress line on standard error, with the seconds
# since the script started.
say()
{
    printf '%4ds  %s\n' "$SECONDS" "$*" >&2
}

# die WORDS...: prints the reason and exits with status 1.
die()
{
    printf '%s: %s\n' "${0##*/}" "$*" >&2
    exit 1
}

# ---- cleaning up ----

# on_exit COMMAND: runs COMMAND (a shell line) when the script exits, also after
# a signal. The newest COMMAND runs first. After a signal the exit status is
# 128 + its number.
kafops_at_exit=()
on_exit()
{
    if [ ${#kafops_at_exit[@]} -eq 0 ]; then
        trap 'kafops_run_at_exit' EXIT
        trap 'exit 130' INT
        trap 'exit 143' TERM
        trap 'exit 129' HUP
    fi
    kafops_at_exit=("$1" "${kafops_at_exit[@]}")
}

kafops_run_at_exit()
{
    local rc=$? line
    trap '' INT TERM HUP    # a second Ctrl-C must not stop the cleaning
    set +e
    for line in "${kafops_at_exit[@]}"; do
        eval "$line"
    done
    exit "$rc"
}

# ---- Debian packages ----

# packages_missing NAME...: prints the names that aren't installed.
packages_missing()
{
    local name
    for name; do
        case $(dpkg-query -W -f='${Status}' "$name" 2>/dev/null) in
        'install ok installed') ;;
        *) printf '%s\n' "$name" ;;
        esac
    done
}

# jdk_present VERSION: succeeds if a Java compiler of that version or later is installed.
jdk_present()
{
    local version
    command -v java >/dev/null || return 1
    version=$(javac -version 2>&1) || return 1
    version=${version#javac }
    version=${version%%[!0-9]*}
    [ -n "$version" ] && [ "$version" -ge "$1" ]
}

# compiler_packages: prints the package of a compiler, unless a GCC that is new enough is installed.
compiler_packages()
{
    local version
    version=$(gcc -dumpversion 2>/dev/null) || version=0
    [ "${version%%.*}" -ge 16 ] || printf 'clang-22\n'
}

# java_packages: prints Debian's JDK, which runs the older Kafka versions, and Maven if none is installed.
java_packages()
{
    printf 'default-jdk-headless\n'
    command -v mvn >/dev/null || printf 'maven\n'
}

# need_packages NAME...: installs the packages that are missing. Call this once
# with all names: a user without root or sudo gets one command for all of them.
need_packages()
{
    local missing as_root=() install
    if ! command -v dpkg-query >/dev/null; then
        say "This isn't Debian. If a program or library is missing, install it: doc/install.md lists them."
        return
    fi
    missing=$(packages_missing "$@" | sort -u | tr '\n' ' ')
    missing=${missing% }
    [ -n "$missing" ] || return 0
    install="apt-get install -y --no-install-recommends $missing"
    if [ "$(id -u)" != 0 ]; then
        if ! command -v sudo >/dev/null || ! sudo true; then
            die "Debian packages are missing. Run this as root, then start ${0##*/} again:

    apt-get update && $install
"
        fi
        as_root=(sudo)
    fi
    say "installing packages: $missing"
    kafops_quietly "${as_root[@]}" apt-get update -q
    # shellcheck disable=SC2086  # a list of names
    kafops_quietly "${as_root[@]}" sh -c "$packages_install" _ $missing
}

# Installing a package must not start its daemon, so invoke-rc.d(8) gets a policy that forbids it, unless the system has a
# policy of its own. The KDC exits at once when the machine boots: it has no realm.
# shellcheck disable=SC2016  # expanded by the inner shell
packages_install='
    policy=/usr/sbin/policy-rc.d
    if [ ! -e $policy ]; then
        trap "rm -f $policy" EXIT
        printf "#!/bin/sh\nexit 101\n" >$policy
        chmod 755 $policy
    fi
    DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@"'

# need_tool PATH PACKAGE...: unpacks a program from the first of these packages that exists into build/tools,
# unless it is installed. For programs in a server's package: an installed server would start at the next boot.
need_tool()
(
    tools=$kafops_top/build/tools
    PATH+=:/usr/sbin:$tools
    ! command -v "${1##*/}" >/dev/null || return 0
    command -v apt-get >/dev/null || return 0
    say "downloading ${1##*/} (only the first time)"
    rm -rf "$tools/new"
    mkdir -p "$tools/new/lists/partial"
    cd "$tools/new" || exit
    # The system's package lists may be old or missing, and only root can update them.
    apt=(apt-get -q -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD")
    kafops_quietly "${apt[@]}" update
    "${apt[@]}" download "$2" >/dev/null 2>&1 || kafops_quietly "${apt[@]}" download "${3:-$2}"
    kafops_quietly dpkg-deb -x ./*.deb .
    mv "$1" "$tools"
    rm -rf "$tools/new"
)

# kafops_quietly COMMAND...: shows the command's output only if it fails.
kafops_quietly()
{
    local log rc=0
    log=$(mktemp)
    "$@" >"$log" 2>&1 </dev/null || rc=$?
    if [ "$rc" != 0 ]; then
        tail -n 40 "$log" >&2
        rm -f "$log"
        die "failed: $*"
    fi
    rm -f "$log"
}

# ---- Kafka's jars ----

# is_among WORD LIST
is_among() { [[ -n $1 && $1 != *' '* && " $2 " == *" $1 "* ]]; }

# choose_kafka KRAFT [VERSION]: prints VERSION, or the default version of the mode. KRAFT is yes or no.
choose_kafka()
{
    local version=${2:-2.8.2}
    if [ "$1" = yes ]; then
        version=${2:-${kraft_versions##* }}
        is_among "$version" "$kraft_versions" ||
            die "Kafka '$version' isn't available with --kraft. Choose one of: $kraft_versions"
    elif ! is_among "$version" "$kafka_versions"; then
        ! is_among "$version" "$kraft_versions" || die "Kafka $version is available only in KRaft mode. Add --kraft."
        die "unknown Kafka version '$version'. Choose one of: $kafka_versions"
    fi
    printf '%s\n' "$version"
}

# jars_pom VERSION: prints a pom that depends on all that a broker, its
# ZooKeeper and its tools need.
jars_pom()
{
    local version=$1 scala=2.13
    [ "$version" != 1.1.1 ] || scala=2.12
    cat <<END
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>kafops</groupId>
  <artifactId>sandbox</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_$scala</artifactId>
      <version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-tools</artifactId>
      <version>$version</version>
      <exclusions>
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-log4j12</artifactId></exclusion>
        <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-log4j-appender</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-reload4j</artifactId>
      <version>1.7.36</version>
    </dependency>
END
    # For Streams applications. Their state is in memory, so they need no RocksDB.
    [ "$version" != 4.4.0 ] || cat <<END
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <version>$version</version>
      <exclusions>
        <exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion>
      </exclusions>
    </dependency>
END
    printf '  </dependencies>\n</project>\n'
}

# jars VERSION: prints the folder with the jars of that Kafka version and
# downloads them first if needed. A folder appears only when it is complete.
jars()
{
    local version=$1 dir=$kafops_cache/jars/$1
    is_among "$version" "$kafka_versions $kraft_versions" ||
        die "unknown Kafka version '$version'. Choose one of: $kafka_versions"
    if ! jars_present "$version"; then
        command -v mvn >/dev/null || die "Maven (mvn) is missing, so Kafka's jars can't be downloaded. Install it: scripts/demo does that on Debian."
        mkdir -p "$kafops_cache/jars"
        # One at a time: two Mavens at once can damage Maven's own folder.
        (
            flock 9
            jars_present "$version" || jars_bring "$version"
        ) 9>"$kafops_cache/jars/.lock" >&2
        jars_present "$version" || die "can't download the jars of Kafka $version"
    fi
    printf '%s\n' "$dir"
}

jars_present()
{
    [ -f "$kafops_cache/jars/$1/pom.xml" ] &&
        [ "$(cat "$kafops_cache/jars/$1/pom.xml")" = "$(jars_pom "$1")" ]
}

jars_bring()
{
    local version=$1 new=$kafops_cache/jars/.new
    say "downloading the jars of Kafka $version (only the first time)"
    rm -rf "$new"    # may be left from an interrupted run; we hold the lock
    mkdir -p "$new"
    jars_pom "$version" >"$new/pom.xml"
    kafops_quietly mvn -B -Dstyle.color=never -f "$new/pom.xml" \
        dependency:copy-dependencies -DoutputDirectory="$new"
    rm -rf "$kafops_cache/jars/$version"
    mv "$new" "$kafops_cache/jars/$version"
}

# tiered_jar VERSION: prints the path of the jar with Kafka's LocalTieredStorage, and downloads it
# first if needed. It is among Kafka's tests, so it stays off the brokers' class path.
tiered_jar()
{
    local classifier=test folder=$kafops_cache/jars/tiered name
    [ "$1" != 4.4.0 ] || classifier=test-fixtures
    name=kafka-storage-$1-$classifier.jar
    if [ ! -f "$folder/$name" ]; then
        say "downloading the tiered storage of Kafka $1 (only the first time)"
        mkdir -p "$folder"
        (
            flock 9
            rm -rf "$folder/.new"
            kafops_quietly mvn -B -Dstyle.color=never -f "$kafops_cache/jars/$1/pom.xml" dependency:copy \
                "-Dartifact=org.apache.kafka:kafka-storage:$1:jar:$classifier" -DoutputDirectory="$folder/.new"
            mv "$folder/.new/$name" "$folder"
        ) 9>"$kafops_cache/jars/.lock" >&2
        [ -f "$folder/$name" ] || die "can't download $name"
    fi
    printf '%s\n' "$folder/$name"
}

# ---- the build ----

# build NAME [CONFIGURE-OPTIONS...]: configures and compiles the program in
# build/NAME, as far as it isn't up to date.
build()
{
    local name=$1 dir=$kafops_top/build/$1
    shift
    build_configure_script
    mkdir -p "$dir"
    if [ ! -f "$dir/Makefile" ] || [ "$(cat "$dir/configure-options" 2>/dev/null)" != "$*" ] ||
        [ "$kafops_top/configure" -nt "$dir/config.status" ]; then
        (cd "$dir" && kafops_quietly "$kafops_top/configure" -q "$@")
        printf '%s' "$*" >"$dir/configure-options"
    fi
    [ -x "$dir/kafops" ] || say "compiling"
    kafops_quietly make -C "$dir" -j"$(nproc)" all
}

build_demo() { build demo CFLAGS=-O2; }

# build_configure_script: creates `configure` if it is missing or older than its
# sources.
build_configure_script()
{
    local from
    for from in configure.ac Makefile.am m4; do
        if [ ! -f "$kafops_top/configure" ] || [ "$kafops_top/$from" -nt "$kafops_top/configure" ]; then
            say "creating configure"
            (cd "$kafops_top" && kafops_quietly autoreconf -i -f)
            touch "$kafops_top/configure"
            return
        fi
    done
}
