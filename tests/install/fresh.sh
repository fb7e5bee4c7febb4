#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# tests/install/fresh.sh ROOT: follows the README and doc/install.md on a fresh Debian, with the last commit.
# Create ROOT with `debootstrap --variant=minbase RELEASE ROOT`; this test changes only copies.
# Needs root and about 30 minutes. Kafka's jars are copied from this machine's cache.
# Writes its result to the current folder, in one file for each Debian release.
# FRESH_PARTS selects from the parts: clone (scripts/install) and packages (the demo, the tests and each package).

if [ -f "${1:-}/etc/debian_version" ] && [ -z "${RESULT_NAME:-}" ]; then
    RESULT_COMMAND='tests/install/fresh.sh ROOT' exec "$(dirname "$0")/../lib/result.sh" \
        "fresh-$(sed 's,[./].*,,' "$1/etc/debian_version")" FRESH_PARTS bash "$0" "$1"
fi

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

[ -f "${1:-}/etc/debian_version" ] || bail_out "usage: $0 ROOT, a folder that debootstrap made"

# inside SYSTEM LINE: runs a shell line in a copy of ROOT. The mounts end with the line.
# Java needs a mount point to report the size of a disk.
# shellcheck disable=SC2016  # the inner shell expands them
inside()
{
    unshare -m sh -c 'mount --bind "$1" "$1" && mount -t proc proc "$1/proc" &&
        mount -t tmpfs -o ro none "$1/sys" &&
        mount -t devpts -o newinstance devpts "$1/dev/pts" &&
        exec env -i PATH=/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive \
            chroot "$1" bash -ec "$2"' _ "$scratch/$1" "$2" >"$scratch/out" 2>&1 </dev/null && return
    tail -n 30 "$scratch/out" | diag
    return 1
}

# kafops_in SYSTEM PROGRAM ARG...
kafops_in() { env -i PATH="$PATH" HOME=/root chroot "$scratch/$1" "${@:2}" --zookeeper "$KAFOPS_ZK" >&2; }

# deletes SYSTEM PROGRAM TOPIC
deletes()
{
    sandbox zk-get "/brokers/topics/$3" >/dev/null &&
        kafops_in "$1" "$2" delete --topic "$3" --operate --execute --expect-count 1 --wait --for 2m &&
        wait_znode "/brokers/topics/$3" absent
}

# moves SYSTEM PROGRAM: moves a new topic from broker 1 to broker 2.
moves()
{
    echo 'moved 1 @1' | sandbox make && sandbox fill moved 1000000 >&2 &&
        kafops_in "$@" plan --topic moved --to 2 --output-file /root/plan.json &&
        kafops_in "$@" reassign --reassignment-json-file /root/plan.json --throttle 10MB \
            --operate --execute --expect-partitions 1 &&
        sandbox kafka topics --describe --topic moved | grep -P 'Leader: 2\tReplicas: 2\t' >&2
}

root=$1
install='apt-get install -qy --no-install-recommends'

# new_system SYSTEM: copies ROOT.
new_system()
{
    cp -a "$root" "$scratch/$1"
    printf '127.0.0.1 localhost %s\n' "$(hostname)" >"$scratch/$1/etc/hosts"
}

part_clone()
{
    new_system cloner
    git clone --quiet --bare --no-local "$top_srcdir" "$scratch/cloner/srv/kafops.git"
    ok 'git clone and scripts/install work' inside cloner \
        "apt-get update; $install git
        git clone file:///srv/kafops.git /root/kafops
        /root/kafops/scripts/install
        rm -r /root/kafops /srv/kafops.git"
    kafka_up 2.8.2 3
    sandbox topics >/dev/null
    ok "without its clone, the program of scripts/install deletes a topic" \
        deletes cloner /usr/local/bin/kafops audit.changes
    ok '... and runs a plan' moves cloner /usr/local/bin/kafops
}

part_packages()
{
    local tree=$scratch/builder/kafops
    new_system builder
    new_system user
    mkdir -p "$tree" "$scratch/builder/root/.cache/kafops/jars" "$scratch"/{bare,static}/root
    git -C "$top_srcdir" archive HEAD | tar -xC "$tree"
    sandbox prepare --kafka 2.8.2
    sandbox prepare --kraft --kafka 4.4.0
    cp -a "${KAFOPS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/kafops}/jars/"{2.8.2,4.4.0} \
        "$scratch/builder/root/.cache/kafops/jars"

    inside builder 'setpriv --reuid 65534 /kafops/scripts/demo --shot' >/dev/null || true
    is 'a user without root gets one command' "$(grep -c 'apt-get install' "$scratch/out")" 1
    ok 'that command works' inside builder "$(grep 'apt-get install' "$scratch/out" || echo false)"
    ok 'scripts/demo --shot then prints its screens without installing more' inside builder \
        '/kafops/scripts/demo --shot >/screens 2>&1 || { cat /screens; exit 1; }
        grep "^help, 160 x 50" /screens && ! grep "installing packages" /screens'
    ok 'scripts/check passes' inside builder /kafops/scripts/check
    echo "scripts/check: $(tail -n 1 "$scratch/out")"
    ok 'make deb, make portable and make release succeed' inside builder \
        "$install build-essential debhelper liblz4-dev libzstd-dev zlib1g-dev
        make -C /kafops/build/demo deb portable release"
    cp "$tree"/build/demo/deb/kafops_*.deb "$scratch/user/kafops.deb"
    ok 'the package installs on another fresh system' inside user "apt-get update; $install /kafops.deb"

    cp "$tree/build/demo/kafops-portable" "$scratch/bare/kafops"
    must inside builder 'ldd /kafops/build/demo/kafops-portable | grep -o "/[^ ]*" | tar -chf /glibc.tar -T -'
    tar -xf "$scratch/builder/glibc.tar" -C "$scratch/bare"
    kafka_up 2.8.2 3
    sandbox topics >/dev/null
    ok "the package's program deletes a topic" deletes user /usr/bin/kafops audit.access
    ok 'the portable program deletes a topic with nothing but glibc' deletes bare /kafops orders.events
    tar -xf "$tree"/build/demo/kafops-*-linux-*.tar.gz -C "$scratch/static" --strip-components=1
    ok 'the static program deletes a topic without any library' deletes static /bin/kafops web.errors
}

echo "Debian $(cat "$root/etc/debian_version"), Kafka 2.8.2"
for part in ${FRESH_PARTS:-clone packages}; do
    case $part in
    clone) part_clone ;;
    packages) part_packages ;;
    *) bail_out "there is no part $part. The parts are: clone packages" ;;
    esac
    cluster_down
done
done_testing
