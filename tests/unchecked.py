#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""unchecked.py SCRIPT...: prints each condition of these shell scripts whose result is ignored.

The scripts don't use `set -e`, so a line such as `screen_has X` checks nothing. Put it after `ok`,
`must` or `poll`, or add `|| return`. If both results are fine, add `|| true`.
"""

import re
import subprocess
import sys
from functools import cache
from pathlib import Path

CONDITION = re.compile(r"(!|\[\[?|test|cmp|diff|grep( -\w+)* -\w*q\w*|jq( -\w+)* -\w*e\w*) ")
TOKEN = re.compile(r"\\.|[$<>]\(|\[\[ | \]\]|.")
CLOSERS = {"'": "'", '"': '"', "$(": ")", "<(": ")", ">(": ")", "[[ ": " ]]"}
DEFINITION = re.compile(r"(\s*)(?:function )?([\w-]+) \(\) $")
REPORTS_FAILURE = re.compile(r"(^|[{(&|])\s*(ok|is|harness_result|script_fails|bail_out|fault) ")
REPORTERS = {"harness_result", "script_fails", "done_testing"}


def lines_of(script: Path) -> list[str]:
    """Bash prints one statement per line. The last one of a function or a group has no semicolon."""
    source = f"script() {{\n{script.read_text(encoding='utf-8')}\n}}\n"
    printed = subprocess.run(["bash", "--pretty-print", "-O", "extglob", "/dev/stdin"], input=source,
                             encoding="utf-8", errors="replace", stdout=subprocess.PIPE, check=True)
    return printed.stdout.splitlines()[2:]


def indent(line: str) -> int:
    return len(line) - len(line.lstrip())


def opens(token: str, closer: str) -> bool:
    """Whether the token begins a quotation or a substitution, inside the one that `closer` ends."""
    if closer == "'":
        return False
    if closer == '"':
        return token == "$("
    return token in CLOSERS


def outline(line: str) -> str:
    """The statement without its quoted and substituted texts. Empty if such a text has more lines."""
    kept = ""
    closers = [""]
    for token in TOKEN.findall(line.strip().rstrip(";")):
        if len(closers) == 1:
            kept += token
        if token == closers[-1]:
            closers.pop()
        elif opens(token, closers[-1]):
            closers.append(CLOSERS[token])
        elif token == "(" and closers[-1] == ")":
            closers.append(")")
    return kept if len(closers) == 1 else ""


@cache
def last_command(line: str) -> str:
    """The command that gives a statement its status, without its assignments."""
    pipeline = re.split(r" && | \|\| | & ", outline(line))[-1]
    command = pipeline if pipeline.startswith("! ") else pipeline.split(" | ")[-1]
    return re.sub(r"^(\w+=\S* )+", "", command) + " "


def is_condition(line: str, functions: set[str]) -> bool:
    command = last_command(line)
    return bool(CONDITION.match(command)) or command.partition(" ")[0] in functions


def bodies_of(lines: list[str]) -> dict[str, list[str]]:
    bodies = {}
    for at, line in enumerate(lines):
        if match := DEFINITION.match(line):
            end = next(i for i in range(at + 2, len(lines)) if lines[i].startswith(match[1] + "}"))
            bodies[match[2]] = lines[at + 2:end]
    return bodies


def results_of(body: list[str]) -> list[str]:
    """The statements that can give a function its status: the last one, or the last of each branch."""
    if body[-1].strip() != "fi":
        return body[-1:]
    begin = max(i for i, line in enumerate(body) if line.startswith(body[-1].replace("fi", "if ")))
    return [body[i - 1] for i in range(begin + 1, len(body)) if body[i].strip() in ("else", "fi", "fi;")]


def conditions_among(bodies: dict[str, list[str]]) -> set[str]:
    """The functions that answer only with their status."""
    silent = {name: body for name, body in bodies.items() if not any(map(REPORTS_FAILURE.search, body))}
    found = {name for name, body in silent.items() if any(re.search(r"\breturn 1\b", line) for line in body)}
    results = [(name, line) for name, body in silent.items() for line in results_of(body)]
    while more := {name for name, line in results if is_condition(line, found)} - found:
        found |= more
    return found - REPORTERS


def is_piped_check(line: str) -> bool:
    """In `ok CLAIM A | B`, the claim doesn't depend on B, and B swallows the result."""
    return re.match(r"(ok|is) [^&|]* \| ", outline(line)) is not None


def is_ignored(lines: list[str], at: int) -> bool:
    if not lines[at].endswith(";"):
        return False
    following = lines[at + 1]
    if "$?" in following:
        return False
    if following.strip().rstrip(";") not in ("else", "fi"):
        return True
    end = next(i for i in range(at + 1, len(lines))
               if indent(lines[i]) == indent(following) and lines[i].lstrip().startswith("fi"))
    return is_ignored(lines, end)


def main() -> int:
    scripts = {path: lines_of(path) for path in map(Path, sys.argv[1:])}
    libraries = {path: bodies_of(lines) for path, lines in scripts.items()
                 if path.parent.name == "lib" or path.stem.endswith("lib")}
    status = 0
    for path, lines in scripts.items():
        bodies = {}
        for library in libraries:
            if library.parent.name == "lib" or library.parent == path.parent:
                bodies |= libraries[library]
        functions = conditions_among(bodies | bodies_of(lines))
        for at, line in enumerate(lines):
            is_header = line.split()[:1] in (["if"], ["while"], ["until"])
            is_lost = not is_header and is_condition(line, functions) and is_ignored(lines, at)
            if is_lost or is_piped_check(line):
                print(f"{path}: {line.strip()}")
                status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
