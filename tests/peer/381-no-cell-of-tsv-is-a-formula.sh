#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

brokers_with '{kraft: true, brokers: {"1": {}},
    topics: {"-orders": {partitions: {"0": {}}, configs: {"retention.ms": "-1"}}},
    groups: {
        "=1+1": {offsets: {"-orders": {"0": 40}}},
        "\\x3D1+1": {offsets: {"-orders": {"0": 50}}},
        "a=b": {offsets: {"-orders": {"0": 60}}},
        "@all": {offsets: {"-orders": {"0": 70}}, members: {m: {client: "+2", partitions: {"-orders": [0]}}}}}}'
# column NAME FILE: prints the distinct cells of this column.
column() { awk -F '\t' -v name="$1" 'NR == 1 { while ($++i != name); next } $i != "" { print $i }' "$2" | LC_ALL=C sort -u | paste -sd ' '; }
# restored GROUP: the offset that --from-file finds for the group.
restored() { answer_of '.items[] | [.topic, .target]' reset-offsets --group "$1" --from-file backup.tsv; }

alone groups --partitions --output tsv >backup.tsv
is 'a group that begins like a formula is escaped' "$(column group backup.tsv)" '\\x3D1+1 \x3D1+1 \x40all a=b'
is '... and so is a client' "$(column client_id backup.tsv)" '\x2B2'
alone topics --output tsv >topics.tsv
is '... and a topic' "$(column topic topics.tsv)" '\x2Dorders'
alone configs --topic '.*' --output tsv >configs.tsv
is 'a negative number stays' "$(column value configs.tsv)" -1
is "the CSV for Kafka's tool stays" \
    "$(alone reset-offsets --group =1+1 --all-topics --to-current --export 2>/dev/null)" '-orders,0,40'

given '{groups: {"*": {offsets: {"-orders": {"0": 90}}}}}'
is '--from-file reads the escapes back' "$(restored '=1+1')" '0 ["-orders",40]'
is '... and tells a name from its escaped form' "$(restored '\x3D1+1')" '0 ["-orders",50]'
done_testing
