#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 30
console_start --bootstrap-server "$address" --operate
wait_text '30 topics'
state other-cluster
ok 'another cluster id gives a banner' wait_text 'ANOTHER CLUSTER: the brokers have id other, not scripted'
ok '... which does not mention ZooKeeper' screen_lacks ZooKeeper
keys E
ok '... and a change is refused' wait_text 'The brokers that answer belong to another cluster'
keys Escape
state healthy
ok '... until the right brokers answer' wait_gone 'ANOTHER CLUSTER'

keys D
wait_text "Type the topic's name"
state other-cluster
wait_text 'Changed since you pressed D'
keys 0 q 5
ok 'if an error closes a question, the rest of the answer runs no command' \
    wait_message 'The question was withdrawn'
keys Enter q
ok '... and after its Enter, keys work again' wait_gone 'Delete 1 topic'
done_testing
