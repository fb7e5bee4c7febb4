# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034,SC2154,SC2317  # the test reads and sets the variables
#
# The harms of each change of include/core/change/commands.def, for 355-no-harm-is-sent-without-consent.sh.
# The function harms_ID sets:
#   batch      the arguments, for the topics x.1, x_1 and y
#   keys_of    the keys that begin the change for the selected topics
#   separable  yes, if the harmless topics are changed without the others
#   situations HARM:DATA for a topic, in which T is its name. HARM is loss, outage or none
#   changed    a function that prints the topics that the brokers have changed
# or only `elsewhere`, which says why there is nothing to draw here.

partition() { echo "{topics: {T: {partitions: {\"0\": $1}}}}"; }
group() { echo "{groups: {(\"of-\" + \"T\"): $1}}"; }
readonly member='members: {m: {partitions: {T: [0]}}}'

harms_delete_topics()
{
    batch=(delete)
    keys_of=(D)
    situations=(
        'none:{}'
        "none:$(group '{offsets: {T: {"0": 5}}}')"
        "outage:$(group "{$member}")"
        "outage:$(partition '{is_written: true}')"
    )
    changed() { sed -n 's/^. delete //p' "$scratch/requests" | xargs; }
}

# Broker 2 keeps less, broker 3 has a higher min ISR, and broker 4 is like broker 1.
harms_elect_leaders()
{
    batch=(elect)
    keys_of=(E)
    separable=yes
    situations=(
        "none:$(partition '{replicas: [4, 1], leader: 1}')"
        "none:$(partition '{replicas: [2, 1], leader: 1}') * {topics: {T: {configs: {\"retention.bytes\": \"-1\"}}}}"
        "loss:$(partition '{replicas: [2, 1], leader: 1}')"
        "outage:$(partition '{replicas: [3, 1, 4], isr: [3, 1], leader: 1}')"
    )
    changed() { alone describe --topic 'x.*,y' --json | jq -r '.items[] | select(.leader != 1).topic' | xargs; }
}

harms_alter_configs()
{
    batch=(configs --add-config retention.ms=1min)
    keys_of=(t 1min Enter)
    situations=(
        'none:{}'
        "none:$(group '{offsets: {T: {"0": 100}}}')"
        "loss:$(group '{offsets: {T: {"0": 5}}}')"
        "loss:$(group "{offsets: {T: {\"0\": 5}}, $member}")"
    )
    changed() { alone configs --topic '.*' --json | jq -r '.items[] | select(.name == "retention.ms") | .topic' | xargs; }
}

# A writer does no harm, because the topic stays.
harms_delete_records()
{
    batch=(delete-records --to-offset 50)
    keys_of=(X 50 Enter)
    situations=(
        'none:{}'
        "none:$(partition '{is_written: true}')"
        "none:$(group '{offsets: {T: {"0": 50}}}')"
        "loss:$(group '{offsets: {T: {"0": 49}}}')"
    )
    changed() { alone delete-records --topic 'x.*,y' --to-offset 0 --json | jq -r '.items[] | select(.start == 50).topic' | xargs; }
}

harms_mark_topics() { elsewhere='it has the check of delete_topics, and needs ZooKeeper'; }
harms_reassign_partitions() { elsewhere='test_plan_harms.c draws the harms of a run'; }
harms_move_log_dirs() { harms_reassign_partitions; }
harms_set_throttles() { harms_reassign_partitions; }
harms_rescue() { elsewhere='it always needs its own consent'; }
harms_order_replicas() { harms_rescue; }
harms_elect_unclean() { harms_rescue; }
harms_abort_transaction() { harms_rescue; }
harms_reset_offsets() { elsewhere='skipping records is what it is for'; }
harms_delete_groups() { elsewhere='it refuses a group with members, and has an undo'; }
harms_add_partitions() { elsewhere='what readers miss depends on settings that kafops cannot see'; }
harms_clear_throttles() { elsewhere='it refuses a throttle that is in use'; }
harms_unregister_broker() { elsewhere='it refuses a broker with replicas'; }
harms_move_controller() { elsewhere='it refuses an election that would fail'; }
