#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Walks commands.def, and draws a situation for each of three topics, and a consent. A row that
# harms.sh lacks fails. DRAWS=N draws more often, and SEED=N draws other cases.
# unit/app/test_every_change.c draws any harm for each row, but has no real check.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=harms.sh
. "$(dirname "$0")/harms.sh"

RANDOM=${SEED:-4}
readonly topics=(x.1 x_1 y) journal_file=$XDG_STATE_HOME/kafops/journal
readonly profile=(--config "$scratch/config" --cluster p)
printf '[profile p]\nmany-percent = 100\n' >"$scratch/config"

brokers_with '{
    kraft: true,
    brokers: {"1": {}, "2": {settings: {"log.retention.bytes": {value: "200"}}},
        "3": {settings: {"min.insync.replicas": {value: "3"}}}, "4": {}},
    settings: {"log.retention.bytes": {value: "-1"}, "log.retention.hours": {value: "168"},
        "log.cleanup.policy": {value: "delete"}, "min.insync.replicas": {value: "1"}},
    topic_defaults: {"cleanup.policy": "delete", "retention.ms": "604800000", "retention.bytes": "-1"},
    topics: {__consumer_offsets: {partitions: {"0": {}}}}
}'

# Sets `drawn` to the situations of the topics, and `harm` to their harms.
draw()
{
    local i
    for i in "${!topics[@]}"; do
        drawn[i]=${situations[RANDOM % ${#situations[@]}]}
        harm[i]=${drawn[i]%%:*}
    done
}

restore()
{
    local i
    rm -rf "$XDG_STATE_HOME/kafops"
    given '{groups: {"*": null}}'
    for i in "${!topics[@]}"; do
        given "{topics: {\"${topics[i]}\": null}}"
        given "{topics: {\"${topics[i]}\": {partitions: {\"0\": {idle_seconds: 3600}}}}}"
        given "$(sed -e 's/^[a-z]*://' -e "s/\"T\"/T/; s/\bT\b/\"${topics[i]}\"/g" <<<"${drawn[i]}")"
    done
    forget_requests
}

needed_options()
{
    local i names=()
    [[ ${harm[*]} != *loss* ]] || printf ' --accept-data-loss'
    for i in "${!topics[@]}"; do
        [ "${harm[i]}" != outage ] || names+=("${topics[i]/./\\.}")
    done
    [ ${#names[@]} = 0 ] || printf ' --accept %s' "$(IFS='|' && echo "${names[*]}")"
}

consent_in() { grep -o ' --accept.*' <<<"$1" | sed 's/ --operate --execute//' | tr -d "'"; }
change() { run_shown "kafops ${batch[*]} --topic 'x.*,y' ${profile[*]} --bootstrap-server $address $1"; }

# Draws a consent, and sets `expected` to the exit status and the topics that it permits.
draw_consent()
{
    local i permitted=() accepts_loss=$((RANDOM % 2))
    consent=
    ((accepts_loss == 0)) || [ "${batch[0]}" = delete ] || consent=--accept-data-loss
    for i in "${!topics[@]}"; do
        local accepts_topic=$((RANDOM % 3 == 0))
        [ "${batch[0]}" != delete-records ] || accepts_topic=0 # it can cause no outage
        ((accepts_topic == 0)) || consent+=" --accept '${topics[i]/./\\.}'"
        case ${harm[i]}-$accepts_loss-$accepts_topic in
        none-* | loss-1-* | outage-*-1) permitted+=("${topics[i]}") ;;
        esac
    done
    expected='3 '
    [ -z "$separable" ] || [ ${#permitted[@]} = 0 ] || expected="5 ${permitted[*]}"
    [ ${#permitted[@]} != ${#topics[@]} ] || expected="0 ${topics[*]}"
}

has_intent() { grep -qs '"phase":"intent"' "$journal_file"; }

by_keys()
{
    console_start --bootstrap-server "$address" "${profile[@]}" --operate --view topics
    wait_text -E 'x_1 .* [0-9.]+ (KiB|B)'
    keys '*' 'x.*,y' Enter "${keys_of[@]}"
    wait_text -E 'Enter (continue|accept) +.*Tab batch'
    poll has_consent_shown
    is '... the console needs the same consent' "$(shown_consent)" "$(needed_options)"
    screen_has 'Enter accept' || keys Enter
    if [ -n "$(needed_options)" ] || [ -z "$separable" ]; then
        ok '... and sends nothing before the typed answer' eval '! has_intent'
        answer ${#topics[@]}
    fi
    poll has_changed_all
    terminals_stop
}

shown_consent() { consent_in "$(shown_command | tr -d '\n' | sed 's/ \\ */ /g')"; }
has_consent_shown() { [ "$(shown_consent)" = "$(needed_options)" ]; }
has_changed_all() { [ "$(changed)" = "${topics[*]}" ]; }

play()
{
    local printed
    draw
    restore
    change ''
    printed=$(sed -n '$s/.* add: //p' "$scratch/answer.log")
    is "$1 with ${harm[*]}: the preview prints exactly the consent" "$(consent_in "$printed")" "$(needed_options)"
    draw_consent
    change "${printed%% --accept*} $consent"
    is "... a drawn consent sends only what it permits ($consent)" "$? $(changed)" "$expected"
    restore
    change "$printed"
    is '... the printed options send all' "$? $(changed)" "0 ${topics[*]}"
    restore
    by_keys
}

mapfile -t rows < <(sed -n 's/^COMMAND(\(.*\))/\1/p' "$top_srcdir/include/core/change/commands.def")
ok 'the table has rows' test "${#rows[@]}" -gt 0
for id in "${rows[@]}"; do
    elsewhere='' separable=''
    ok "$id has its harms in harms.sh" "harms_$id" || continue
    for ((n = 0; n < ${DRAWS:-1} && ${#elsewhere} == 0; n++)); do
        play "$id"
    done
done
done_testing
