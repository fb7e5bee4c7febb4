#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The portable program logs in with the host's Kerberos, in a root that has no other library.
# $1 says whose libraries the root gets: debian, or conda-forge with glibc 2.34 (needs micromamba).

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"
# shellcheck source=../install/root.sh
. "$(dirname "$0")/../install/root.sh"

# A build with sanitizers can't link a portable program.
program=$top_builddir/../demo/kafops-portable
[ -x "$program" ] || bail_out 'the program is missing: make -C build/demo portable'

if [ "${1:-debian}" = conda-forge ]; then
    command -v micromamba >/dev/null || skip_all 'micromamba is not installed'
    must micromamba create --quiet --yes --prefix "$scratch/conda" --channel conda-forge sysroot_linux-64=2.34 krb5
    glibc=$scratch/conda/x86_64-conda-linux-gnu/sysroot/lib64
    kerberos=$scratch/conda/lib/libgssapi_krb5.so.2
else
    glibc=
    kerberos=$(ldd "$KAFOPS" | grep -o '/[^ ]*/libgssapi_krb5\.so\.2')
fi

# log_in OPTIONS: writes the settings for TLS and Krb5LoginModule.
log_in()
{
    printf '%s\n' "$(grep '^bootstrap\.servers=' "$KAFOPS_CLIENTS/sasl-ssl-gssapi.properties")" \
        security.protocol=SASL_SSL ssl.truststore.type=PEM ssl.truststore.location=/ca.pem \
        sasl.mechanism=GSSAPI sasl.kerberos.service.name=kafka \
        "sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required $1;" | put /settings
}

in_root=(env KRB5_CONFIG=/etc/krb5.conf KRB5CCNAME=FILE:/tickets "${bare[@]}")
batch() { isolated timeout 180 "${in_root[@]}" /kafops "$@" --command-config /settings </dev/null; }
version_has() { "${in_root[@]}" /kafops --version | grep -q "$1"; }

kraft_up 4.4.0 2 --tls --sasl
printf '%s\n' 'orders 30 2' 'old 1 2' | must sandbox make
must sandbox sync
must sandbox fill orders 5000
install "$program" "$root/kafops"
put_libraries "$program" "$glibc"
put_hosts localhost # the brokers advertise this name
put /ca.pem <"$KAFOPS_CLIENTS/../certs/ca.pem"
put /etc/krb5.conf <"$KAFOPS_KRB5_CONFIG"
put /admin.keytab <"$KAFOPS_CLIENTS/admin.keytab"
[ -z "$glibc" ] || ok 'the root has glibc 2.34' grep -q 'release version 2\.34' <("${in_root[@]}" /lib64/libc.so.6)

log_in 'useKeyTab=true keyTab="/admin.keytab" principal="admin@SANDBOX.EXAMPLE"'
ok 'without the library, the program starts and says that it has no Kerberos' version_has 'no Kerberos .* on this host'
ok '... a login fails' exits_with 5 topics
ok '... and the message names the package' batch_said 'needs libgssapi_krb5.so.2, .*krb5-libs'

install "$kerberos" "$root/lib64"
put_libraries "$kerberos" "$glibc"
ok 'with the library, --version names it' version_has 'MIT Kerberos of this host'
ok 'with a keytab, the partitions are those of kafka-topics' partitions_agree
ok '... and a topic is deleted' exits_with 0 delete --topic old --operate --execute \
    --expect-count 1 --expect-cluster="$(kraft_cluster_name)" --wait --for 60s
ok '... and kafka-topics agrees' poll prints orders sandbox kafka topics --list

log_in useTicketCache=true
ok 'without a ticket, a login fails' exits_with 5 topics
ok '... and the message says what to do' batch_said 'no Kerberos ticket: .*run kinit'
put /tickets <"$KAFOPS_CLIENTS/admin.ccache"
is 'with a ticket, librdkafka gets a record' "$(items .value_bytes peek --topic orders --partition 0 --offset 0)" 1000
terminal_run "${in_root[@]}" /kafops --command-config /settings
ok '... and the console lists the topic' wait_text -E '^. orders '
keys q
ok '... and q ends it' ended_with 0

must sandbox stop-kdc
log_in 'useKeyTab=true keyTab="/admin.keytab" principal="admin@SANDBOX.EXAMPLE"'
ok 'without a KDC, a login fails' exits_with 5 topics
ok '... and the message names krb5.conf' batch_said 'krb5.conf names the KDCs'
done_testing
