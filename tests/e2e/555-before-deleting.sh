#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What is asked of brokers before topics are deleted (io/rdk, app/session/operate), on Kafka 2.5.1, 2.8.2 and 3.9.1: a topic under load is told as written to, a
# quiet one as quiet; a consumer group with offsets is named; a user without rights is told as one that may not see groups. In the console it is told
# while the question is open, and an earlier answer waits for the check.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
command -v jq >/dev/null || skip_all "jq is not installed"
export XDG_STATE_HOME=$scratch/.local/state

# look NAME ARG...: a dry run in the background, as JSON.
look()
{
    local name=$1
    shift
    "$KAFOPS" delete --zookeeper "$KAFOPS_ZK" --json --log-file "$scratch/$name.log" "$@" >"$scratch/$name.out" 2>"$scratch/$name.err" &
    looks="$looks $!"
}
looks=
looked()
{
    local pid
    for pid in $looks; do wait "$pid"; done
    looks=
}
# kinds NAME TOPIC: of its findings about writes and groups.
kinds() { jq -ner --arg t "$2" 'input.items[] | select(.topic == $t) | [.findings[].kind | select(test("write|group|auto-create|right"))] | sort | join(" ")' "$scratch/$1.out" || echo 'no such item'; }
warnings() { jq -r '.warnings[]' "$scratch/$1.out" | grep -E 'write|group'; }
# group NAME TOPIC: commits offsets on it.
group() { sandbox kafka consumer-groups --group "$1" --topic "$2" --reset-offsets --to-latest --execute >"$scratch/group.out" 2>&1 || diag <"$scratch/group.out"; }
up()
{
    version=$1
    shift
    kafka_up "$version" 1 --set '*:auto.create.topics.enable=false' --set '*:offsets.topic.num.partitions=3' "$@"
    printf '%s\n' 'team.busy 2 1' 'team.quiet 1 1' 'other.quiet 1 1' | sandbox make
    sandbox produce 50 'team\.busy'
    look without --topic 'other\.quiet'
    group billing team.busy
}
down() { sandbox produce stop; sandbox down 2>&1 | diag; }

# told: what all versions tell alike.
told()
{
    is "$version: before there are consumer groups none is looked for" "$(kinds without other.quiet)" 'no-consumer-groups no-writes'
    is "$version: a topic under load is told as written to" "$(kinds all team.busy)" last-writes
    is "$version: ... a quiet one beside it is not" "$(kinds all team.quiet)" ''
    is "$version: ... a group with offsets on one of them is named" "$(warnings all | grep -v 'receives writes')" 'warning: Consumer groups with offsets on these topics: billing.'
    is "$version: a quiet topic without groups is told as such" "$(kinds quiet other.quiet)" 'no-consumer-groups no-writes'
}

# ---- 2.5.1 and 3.9.1: the same by batch ----

for old in 2.5.1 3.9.1; do
    up "$old"
    look all --topic 'team\..*'
    look quiet --topic 'other\.quiet'
    looked
    told
    down
done

# ---- 2.8.2: who may see what ----

up 2.8.2 --sasl
export KRB5_CONFIG=$KAFOPS_KRB5_CONFIG
look all --topic 'team\..*' --command-config "$KAFOPS_CLIENTS/sasl-scram-512.properties"
look quiet --topic 'other\.quiet' --command-config "$KAFOPS_CLIENTS/sasl-oauth.properties"
look watcher --topic 'team\.quiet' --command-config "$KAFOPS_CLIENTS/sasl-watcher.properties"
look unread --topic 'team\.busy' --command-config "$KAFOPS_CLIENTS/sasl-watcher.properties" --timeout 6s
look nobody --topic 'team\.quiet' --command-config "$KAFOPS_CLIENTS/sasl-nobody.properties"
look wrong --topic 'team\.quiet' --command-config "$KAFOPS_CLIENTS/sasl-scram-wrong-password.properties"
look keytab --topic 'team\.quiet' --command-config "$KAFOPS_CLIENTS/sasl-gssapi.properties"
look short --topic 'team\.quiet' --timeout 6
looked

# ---- in the console ----

# The producer waits until the answer is typed. Otherwise its writes could be seen first.
read -r producer _ <"$scratch/sandbox/producer/pid"
kill -STOP "$producer"
console_start --zookeeper "$KAFOPS_ZK" --operate
wait_text ' live ' && wait_text -E team.busy
keys '*' && typed 'team\..*' && keys Enter
wait_text '2 topics selected'
typed D
ok 'while the question is open it is told when writes are asked for again' wait_text -E 'Checking for writes, [0-9]+ s left'
ok '... and the group' wait_text -E '! Consumer groups with offsets on these topics: billing\.'
ok '... beside what has to be typed' screen_has 'Type how many topics to delete'
typed 2
kill -CONT "$producer"
ok '... then which topic was written to' wait_text -E '! team\.busy: Still receives writes'
is '... once' "$(screen | grep -c 'receive[sd] writes')" 1
ok '... and the question names the harm, and has to be answered again' wait_text -E '^Clients will stop. Type how many topics to delete: +new warning: type it again$'
wait_text -E 'team\.busy .* [1-9][0-9.]* [A-Za-z]+/s +now'
keys Escape
wait_text '2 topics selected'
typed D
ok 'with a known rate, the first frame has it as the first warning' \
    grep -qE 'team\.busy: Still receives writes .[0-9.]+ [A-Za-z]+/s' <(screen | grep -m1 '^ *! ')
ok '... and in the row' screen_has -E 'team\.busy .* [1-9][0-9.]* [A-Za-z]+/s +now'
screen | diag
keys Escape u
told
is 'a login that may not read records gets their age' "$(jq '.items[0].newest_record_age_ms | numbers < 30000' "$scratch/unread.out")" true
is 'a user without rights on groups is told that they are not known, and why' "$(warnings watcher)" \
    "warning: Can't tell which consumer groups have offsets on this topic: no permission: this user needs DESCRIBE on the groups."
is '... of writes it is told all the same, and of the missing right to delete' "$(kinds watcher team.quiet)" 'no-delete-right no-writes'
ok 'who may not see topics is told so' eval 'warnings nobody | grep -q "tell whether this topic receives writes: .*needs DESCRIBE on the topic"'
ok 'a wrong password is told as the reason' eval 'warnings wrong | grep -q "SCRAM-SHA-256"'
ok '... once for each' test "$(warnings wrong | wc -l)" = 2
is 'a login with a keytab gets both answers' "$(kinds keytab team.quiet)" 'no-consumer-groups no-writes'
ok '... but not the past of a group, which librdkafka reads' grep -q 'the settings name a keytab' \
    <("$KAFOPS" groups --zookeeper "$KAFOPS_ZK" --command-config "$KAFOPS_CLIENTS/sasl-gssapi.properties" 2>&1)
ok '--timeout bounds it' eval 'warnings short | grep -q "tell whether this topic receives writes: --timeout 6s is too short. The check for writes takes 10 s"'
ok 'no password is in a log or a message' eval '! grep -qs -e "-secret" -e guessed "$scratch"/*.log "$scratch"/*.err "$scratch"/*.out'
ok 'none of it was in the way' test "$(jq -rs '[.[].items[].action] | unique | join(" ")' "$scratch"/{all,quiet,watcher,keytab,short}.out)" = would-delete

# ---- an answer before the check has ended ----

cluster=$(sandbox zk-get /cluster/id | jq -r .id | cut -c1-6)
# confirm_at_once TOPIC: in a new console, which has no rates. One topic in four is more than 5 %.
confirm_at_once()
{
    console_also --zookeeper "$KAFOPS_ZK" --operate
    wait_text ' live ' && wait_text "$1"
    keys / && answer "$1"
    wait_text '1 of 4 topics'
    keys D
    wait_gone 'Checking consumer groups'
    answer "$1" && answer "$cluster"
}
exists() { sandbox zk-get "/brokers/topics/$1" >/dev/null 2>&1; }
terminals_stop
# A write between the two answers would start the questions again.
kill -STOP "$producer"
confirm_at_once team.busy
ok 'Enter waits for the check for writes' message_has 'Checking for writes before sending'
kill -CONT "$producer"
confirm_at_once other.quiet
ok '... then deletes a quiet topic' poll eval '! exists other.quiet'
is '... and the journal has the result' "$(journal '[.items[].findings[]?.kind | select(test("writes"))] | join(" ")')" no-writes
console_select 0
ok '... but asks again for a topic with a producer' wait_text -E 'to delete it: +Nothing was sent'
ok '... which still exists' exists team.busy
down
done_testing
