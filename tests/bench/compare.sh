#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Compares the medians of two programs. Reads lines of FIGURE, `old` or `new`, and VALUE,
# separated by tabs. Less is better.
#
# Fails if a figure is worse by more than 5 % and by more than the spread. The spread is how much
# the old program differs from itself: the range of its runs. From five runs on, the best and the
# worst are left out, so that one disturbed run can't hide a regression.

export LC_ALL=C
sort -t $'\t' -k1,1 -k3,3n | awk -F '\t' '
    function median(figure, who, n) {
        n = runs[figure, who]
        return (value[figure, who, int((n + 1) / 2)] + value[figure, who, int(n / 2) + 1]) / 2
    }
    function spread(figure, n, skip) {
        n = runs[figure, "old"]
        skip = n >= 5
        return value[figure, "old", n - skip] - value[figure, "old", 1 + skip]
    }
    function holds(figure, old, new, is_worse) {
        old = median(figure, "old")
        new = median(figure, "new")
        if (old <= 0 || new <= 0) {
            printf "%s: nothing was measured\n", figure
            return 0
        }
        is_worse = new > old * 1.05 && new - old > spread(figure)
        printf "%-52s %9.6g %9.6g %+7.1f%% %6.1f%%  %s\n", figure, old, new,
            (new - old) * 100 / old, spread(figure) * 100 / old, is_worse ? "WORSE" : "ok"
        return !is_worse
    }
    $1 != figures[count] { figures[++count] = $1 }
    { value[$1, $2, ++runs[$1, $2]] = $3 }
    END {
        printf "%-52s %9s %9s %8s %7s\n", "", "old", "new", "change", "spread"
        for (i = 1; i <= count; i++)
            failed += !holds(figures[i])
        printf "\n%d of %d figures failed\n", failed, count
        exit failed > 0 || count == 0
    }'
