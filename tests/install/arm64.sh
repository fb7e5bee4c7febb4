#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The files of scripts/arm64, and their program under qemu-user.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"
cd "$scratch" || exit

version=$("$KAFOPS" --version | sed -n '1s/kafops \(.*\),.*/\1/p')
name=kafops-$version-linux-aarch64
cross=$top_builddir/../arm64
[ -f "$cross/$name.oci.tar" ] || bail_out "$name.oci.tar is missing: scripts/arm64"

arm=(qemu-aarch64 "$scratch/$name/bin/kafops")
emulated() { isolated "${arm[@]}" "$@" --bootstrap-server "$address" --command-config settings </dev/null; }
native() { alone "$@" --command-config settings; }
same_output() { emulated "$@" >emulated.log && native "$@" >native.log && diff native.log emulated.log; }

must tar -xf "$cross/$name.tar.gz"
ok 'the program starts, and is the static one' grep -q 'in the static program' <(isolated "${arm[@]}" --version)
ok 'the archive has the completions' cmp "$top_builddir/completion/kafops" "$name/share/bash-completion/completions/kafops"
ok "... and the libraries' licenses" ls "$name"/share/doc/kafops/licenses/{glibc,librdkafka,openssl,zookeeper}

mkdir layout
must tar -xf "$cross/$name.oci.tar" -C layout
must umoci unpack --rootless --image "layout:$version" image
is 'the image is for arm64' "$(jq -r '.manifests[].platform.architecture' layout/index.json)" arm64
ok '... and has the same program' cmp image/rootfs/usr/bin/kafops "$name/bin/kafops"

terminal_run "${arm[@]}" demo
ok 'kafops demo plays' wait_text audit.archive
keys q
ok '... and q ends it' ended_with 0

must "$top_srcdir/tests/peer/certs.sh" certs
brokers_up 20
state kraft movable groups tls=good oauth
printf '%s\n' security.protocol=SASL_SSL sasl.mechanism=SCRAM-SHA-512 sasl.username=ops sasl.password=secret \
    "ssl.ca.location=$scratch/certs/ca.pem" | install -m 600 /dev/stdin settings
ok 'with TLS and SCRAM, it lists the same partitions as the native program' same_output describe
is '... and the lag of groups' "$(emulated groups --json | jq -c '[.items[].lag] | sort')" '[0,60]'
ok '... and makes the same plan' same_output plan --drain 2
must emulated plan --drain 2 --topic t0 --output-file plan.json
ok 'it runs a plan' emulated reassign --reassignment-json-file plan.json --operate --execute --expect-partitions 1
ok 'it deletes a topic' emulated delete --topic t19 --operate --execute --expect-count 1
is '... as the broker confirms' "$(requests 'delete t19')" 1
done_testing
