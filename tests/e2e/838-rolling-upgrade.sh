#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# 838-rolling-upgrade.sh [VERSION]: three KRaft nodes go from this version to the newest, one after the
# other. `kafops status` and a console that stays open follow each step.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

old_version=${1:-4.1.2} new_version=4.4.0
old=${old_version%.*} new=${new_version%.*}

findings() { items '.findings[] | select(.kind | test("version|upgrade")).text' status; }
events() { items 'select(.event | test("version|feature")).text' events; }
info() { items "select(.name == \"$1\").value" info; }
features() { sandbox kafka --kafka "$new_version" features "$@"; }

# shows_other_levels: view 3 has each feature as Kafka's tool lists it, such as "share.version 0 of 1".
shows_other_levels()
{
    local line
    features describe | awk '$2 != "metadata.version" { print $2, $8, "of", $6 }' >"$scratch/levels.log"
    while read -r line; do
        wait_text "$line" || return
    done <"$scratch/levels.log"
    [ -s "$scratch/levels.log" ]
}

upgrade()
{
    must sandbox stop-broker "$1"
    must sandbox start-broker "$1" --kafka "$new_version"
    wait_text '3 up, 0 down'
}

need_kafka "$new_version"
kraft_up "$old_version" 3
must sandbox make orders 3 3
level=$(info metadata.version)
console_start 80x24 --bootstrap-server "$KAFOPS_BOOTSTRAP" --view brokers
ok 'view 3 shows the version and the level' wait_text -E "Kafka $old, metadata.version $old-IV[0-9]"
is 'a new cluster has no finding' "$(findings)" ''

upgrade 1
ok 'view 3 shows both versions' wait_text "Kafka $old > $new, metadata.version $level"
ok '... and the brokers that hold the upgrade back' wait_text "Not upgraded to $new: brokers 2, 3"
ok 'status names them too' poll prints "brokers 2, 3 not upgraded to Kafka $new" findings
is 'brokers has the version of each' "$(items .version brokers | xargs)" "$new $old $old"

upgrade 2
upgrade 3
newest=$(features describe | awk '$2 == "metadata.version" { print $6 }')
ok "view 3 says that the upgrade isn't finalized" wait_text "isn't finalized: all brokers support $newest"
ok '... and so does status' poll prints "upgrade to $newest not finalized: metadata.version is $level" findings
ok '... which still exits with 0' poll batch status
resize 160 50
ok "the other levels are those of Kafka's tool" shows_other_levels

must features upgrade --feature "metadata.version=$(info metadata.version_supported)"
ok 'the console notices the new level' wait_text "Kafka $new, metadata.version $newest"
ok '... and the upgrade has ended' screen_lacks -E 'finalized|Not upgraded'
ok '... also for status' poll prints '' findings
ok 'each step is one event' poll prints "$(
    printf "broker %d: Kafka $old to $new\n" 1 2 3
    echo "metadata.version $level to $newest"
)" events
keys 9
ok '... also in view 9' wait_text "metadata.version $level to $newest"
done_testing
