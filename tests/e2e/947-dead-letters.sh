#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Kafka knows the setting by which kafops recognises the dead-letter topic of share groups.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=production-lib.sh
. "$(dirname "$0")/production-lib.sh"

production_up "${1:-4.4.0}" 1
printf '%s\n' 'dlq.jobs 2 1 errors.deadletterqueue.group.enable=true' 'jobs 2 1' | must sandbox make
write dlq.jobs 1
write jobs 1
ok 'a share group can name the topic' sandbox kafka configs --alter --entity-type groups --entity-name workers \
    --add-config errors.deadletterqueue.topic.name=dlq.jobs
old_topics() { items .topic topics --older-than 1s; }
poll eval 'old_topics | grep -qx jobs'
is 'only the other topic is old' "$(old_topics)" jobs
is 'a deletion warns only of the dead letters' \
    "$(items 'select(any(.findings[]; .kind == "program-state")).topic' delete --topic '.*jobs')" dlq.jobs
done_testing
