# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034  # the test reads the variables
#
# How to make each change of include/core/change/commands.def, for 300-each-change-has-one-flow.sh.
# The function case_ID sets:
#   peer      the command that starts the brokers
#   batch     the arguments, without --operate --execute
#   console   a view, a text that it shows when it is ready, and the keys up to the check
#   answers   what the console asks for, if anything
#   guarded   yes, if a profile that protects the topic must refuse the change
# or only `single`, which says why there is nothing to compare.

# No group reads t1, so the deletion needs no consent.
case_delete_topics()
{
    peer=(cluster kraft groups)
    batch=(delete --topic t1 --expect-count 1 --expect-cluster lax)
    console=(topics 't1 .* 2.0 KiB' /t1 Enter D)
    answers=(t1 lax)
    guarded=yes
}

case_elect_leaders()
{
    peer=(cluster kraft movable second-leads)
    batch=(elect --topic t0)
    console=(topics 't0 .* 2.0 KiB' /t0 Enter E)
}

case_clear_throttles()
{
    peer=(cluster kraft throttled)
    batch=(throttles --clear-leftover)
    console=(throttles 't2 .*leftover' C)
}

case_unregister_broker()
{
    peer=(cluster kraft fenced)
    batch=(unregister 4)
    console=(brokers '1 down' g U)
}

case_reset_offsets()
{
    peer=(cluster groups)
    batch=(reset-offsets --group billing --all-topics --to-earliest --expect-partitions 1)
    console=(groups billing /billing Enter o earliest Enter)
    answers=(1)
}

case_rescue()
{
    peer=(incident)
    batch=(rescue --topic orders --accept-data-loss --expect-partitions 1)
    console=(rescue 'orders +1 +1 +elect' X)
    answers=(1)
}

case_alter_configs()
{
    peer=(cluster kraft movable groups configurable)
    batch=(configs --topic t0 --add-config retention.ms=1s --accept-data-loss --expect-count 1 --expect-cluster lax)
    console=(topics 't0 .* 2.0 KiB' /t0 Enter t 1s Enter)
    answers=(1 lax)
    guarded=yes
}

case_add_partitions()
{
    peer=(cluster kraft movable groups)
    batch=(add-partitions --topic t0 --total 2)
    console=(topics 't0 .* 2.0 KiB' /t0 Enter + 2 Enter)
    answers=(1)
    guarded=yes
}

case_delete_records()
{
    peer=(cluster kraft groups configurable)
    batch=(delete-records --topic t0 --all --accept-data-loss --expect-count 1 --expect-cluster lax)
    console=(topics 't0 .* 2.0 KiB' /t0 Enter X all Enter)
    answers=(t0 lax)
    guarded=yes
}

case_delete_groups()
{
    peer=(cluster groups)
    batch=(delete --group billing)
    console=(groups billing /billing Enter D)
    answers=(1)
}

case_abort_transaction() { single='only batch has it'; }
case_mark_topics() { single='only the console has it'; }
case_move_controller() { single='only the console has it'; }
case_set_throttles() { single='batch sends it only as a step of a run'; }
case_reassign_partitions() { single='it is a step of a run'; }
case_move_log_dirs() { single='it is a step of a run'; }
case_order_replicas() { single='it is a step of a rescue'; }
case_elect_unclean() { single='it is a step of a rescue'; }
