# SPDX-License-Identifier: Apache-2.0
"""rules.py TOP [RULE...]: removes each rule from a built copy of the source, and runs its test.

rules.py TOP --find: only prints each rule whose removal or citation isn't in the source.
"""

import functools
import os
import re
import subprocess
import sys
from pathlib import Path

from removals import REMOVALS

TOP = Path(sys.argv[1])
SIMMAIN = "tests/sim/simmain"
SEARCH = int(os.environ.get("LONG_COUNT", 0))


def read_tests():
    """Returns {rule: the last cell of its row}."""
    page = (TOP / "src/core/cluster/rules.md").read_text()
    rows = re.findall(r"^\| ([A-Z]\d+) \|.*\| (.+) \|$", page, re.M)
    return {rule: test.strip("`") for rule, test in rows}


def run(*command):
    return subprocess.run(command, cwd=TOP, capture_output=True, text=True, errors="replace")


def make(target):
    """A removal leaves unused code, so warnings are off."""
    made = run("make", "-C", "build/demo", "-j2", "CFLAGS=-O1 -w", target)
    assert made.returncode == 0, made.stderr[-2000:]


def play(count, seed):
    return run(f"build/demo/{SIMMAIN}", "histories", str(count), str(seed))


def passes(test):
    if test.startswith("history "):
        make(SIMMAIN)
        return play(1, test.split()[1]).returncode == 0
    if test.startswith("test_"):
        source = next(TOP.glob(f"tests/unit/*/{test}")).relative_to(TOP)
        make(f"{source.parent}/unit")
    else:
        source = next(TOP.glob(test)).relative_to(TOP)
        make("kafops")
    name = str(source.relative_to("tests").with_suffix(""))
    return run("tests/run", name).returncode == 0


@functools.cache
def passes_with_all_rules(test):
    return passes(test)


def find_history():
    """Returns the first failure among the first SEARCH histories, or ""."""
    make(SIMMAIN)
    for seed in range(1, SEARCH, 50):
        failure = re.search(r"(?:# history|Bail out!) .*", play(50, seed).stdout)
        if failure:
            return failure[0]
    return ""


def is_tested(rule, test):
    name, text, replacement = REMOVALS[rule]
    path = TOP / name
    source = path.read_text()
    if source.count(text) != 1:
        print(f"# {name} has the text of this removal {source.count(text)} times")
        return False
    if not passes_with_all_rules(test):
        print(f"# {test} also fails with the rule")
        return False
    path.write_text(source.replace(text, replacement))
    try:
        has_failed = not passes(test)
        if not has_failed and SEARCH:
            print(find_history() or "# no history fails without this rule")
        return has_failed
    finally:
        path.write_text(source)


def find_rules():
    for rule, (name, text, _) in REMOVALS.items():
        source = (TOP / name).read_text()
        if source.count(text) != 1:
            print(f"{name} has the text of removal {rule} {source.count(text)} times")
        if not re.search(rf"[Rr]ules? (?:[A-Z]\d+(?:,| and) )*{rule}\b", source):
            print(f"{name} doesn't cite rule {rule}")


def main():
    tests = read_tests()
    assert tests.keys() == REMOVALS.keys(), tests.keys() ^ REMOVALS.keys()
    if sys.argv[2:] == ["--find"]:
        return find_rules()
    rules = sys.argv[2:] or list(tests)
    n_tested = 0
    for number, rule in enumerate(rules, 1):
        has_failed = is_tested(rule, tests[rule])
        n_tested += has_failed
        print(f"{'' if has_failed else 'not '}ok {number} - {tests[rule]} fails without {rule}", flush=True)
    print(f"1..{len(rules)}")
    print(f"rules: {n_tested} of {len(rules)} removals fail their test")
    return n_tested < len(rules)


if __name__ == "__main__":
    sys.exit(main())
