#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# evidence.sh fixed|named|repaired: a fixed set of histories, those that the rules of evidence name as
# their tests, or those that once failed.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

# failures COUNT SEED: prints each history that fails.
failures()
{
    "$top_builddir/tests/sim/simmain" histories "$@" >"$scratch/histories" 2>&1 || cat "$scratch/histories"
}
story() { "$top_builddir/tests/sim/simmain" story "$1" all | cksum; }

case $1 in
fixed)
    is 'in 200 histories, each verdict has evidence' "$(failures 200 "${SEED:-1}")" ''
    is 'a seed always gives the same history' "$(story 7)" "$(story 7)"
    ;;
named)
    is 'the code cites each rule where truth-rules removes it' \
        "$(python3 -B "$top_srcdir/tests/sim/evidence/rules.py" "$top_srcdir" --find 2>&1)" ''
    while read -r rule seed; do
        is "history $seed keeps rule $rule" "$(failures 1 "$seed")" ''
    done < <(sed -nE 's/^\| ([A-Z][0-9]+) \|.*history ([0-9]+).*/\1 \2/p' "$top_srcdir/src/core/cluster/rules.md")
    ;;
repaired)
    # These failed before their rules were widened.
    for seed in 10698 12489 22211 22798 25293 25855 27649 28516 33458 36074 38401 50128 50330 700087 \
        700955 701877 702450 702870 703312 704938 900498 1103489 1103862 1104281 1204753 1206095 1600882 \
        1605420 1605787 3100810 3101003 3101522 3202257 3301069 3303944 3402353 3403444 3403566 3500533 \
        3504321 3601353 3602360 3801871 3802731 3803025 3804175 3806235 3806242 3807332 3807388 3808010 \
        3808100 3810508 3813303 3814788 4004010 4104311 4107498 4111138 4119834 4121998 4126155 4126171 \
        4131325 4133868 4134376 4134942 4139370 4142046 4142345 4156330 4161101 4162648 4167562 4179651 \
        4183696 4184066 4198931 4203232 4207540 4268731 4510728 4520255 4523295 4532401 4537131 4539833 \
        4543427 4547923 4555183 4562562 4583086 4583809 4591986 4629991 4633488 4682291 5003778 5007519 \
        5504666 5505748 7001280 7004268 7006114 7006304 7009982 7010016 7012348 7017699 7507104 7524423 7531465 \
        7536845 8105861 8153382 8350508 8351433 8503891 8505538 8555641 11001418 11002494; do
        is "history $seed passes" "$(failures 1 "$seed")" ''
    done
    # Moves onto a dead broker end between Metadata and their list, and have no partition to compare with.
    ok 'history 5006739 still counts too many partitions' grep -q '25 under-replicated' <(failures 1 5006739)
    # After a lost network, requests that need ZooKeeper still count as open, so kafops sends no other.
    ok 'history 10033853 still gets its answer late' grep -q 'no answer when healthy' <(failures 1 10033853)
    # On KRaft, an old cache lists only its own broker, and its offset seems to stand still.
    ok 'history 10037390 still blames the controllers' grep -q "controllers don't answer" <(failures 1 10037390)
    # Each request takes a busy source almost 2 s, so its offset comes too late to keep SAFE on the screen.
    for seed in 10051159 10052603; do
        ok "history $seed still withdraws SAFE" grep -q 'no answer when healthy' <(failures 1 "$seed")
    done
    # The causes of these three aren't known. The first two have a busy source on KRaft.
    ok 'history 14000050 still keeps checking' grep -q 'no answer when healthy' <(failures 1 14000050)
    ok 'history 14063942 still ends with UNKNOWN' grep -q 'no answer when healthy' <(failures 1 14063942)
    ok 'history 14073359 still waits after the repair' grep -q 'has none within' <(failures 1 14073359)
    ;;
esac
done_testing
