# SPDX-License-Identifier: Apache-2.0
"""Compares the watchers' samples, the history and the report with what the generator did."""

import re
import statistics
from collections import Counter
from datetime import datetime, timezone

from cluster import HOME
from episodes import APART_SECONDS, SLOW_SECONDS
from tap import figure, note

MOST_LATER_SECONDS = 2
EXAMPLES = 3
KINDS = ("false alarms", "missed alarms", "wrong causes", "late alarms", "wrong events", "wrong reports")
BLAMED = re.compile(r"Broker (\d+) (?:\S+ )?(?:is down|is out of sync|doesn't answer)"
                    r"|of broker (\d+) is offline|Broker (\d+), \S+ is .*full")
SHRINK = re.compile(r"^(\S+ \S+) INFO .* Shrinking ISR from ([\d,]+) to ([\d,]+)", re.MULTILINE)
PROBLEMS = ("broker-down", "broker-silent", "isr-shrunk", "dir-offline", "data-lost")
OUTAGES = ("offline", "under-min-isr", "under-replicated")


def seconds(text):
    return datetime.fromisoformat(text).timestamp()


def moment(at):
    return datetime.fromtimestamp(at, timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def is_problem(event):
    """The events that view 9 marks with `!`."""
    if event["event"] == "controller-changed":
        return event["broker"] is None
    if event["event"] == "group-state-changed":
        return event["after"] in ("losing-data", "blocked", "stuck", "rebalancing")
    if event["event"] == "dir-full":
        return event["after"] is not None
    return event["offline"] or event["event"] in PROBLEMS


def dropped_followers(begin, end):
    """The brokers that fell behind, by the leaders' own logs."""
    dropped = set()
    for log in HOME.glob("broker-*/broker.log"):
        for at, before, after in SHRINK.findall(log.read_text(errors="replace")):
            if begin <= seconds(f"{at}Z") < end:
                dropped |= set(before.split(",")) - set(after.split(","))
    return set(map(int, dropped))


def present(sample):
    """Without the lines about earlier episodes."""
    return re.sub(r"(?m)^.*(\d\d:\d\d:\d\d {2,}| (from|at|until) \d\d:\d\d).*", "", sample.text)


def compared_delays(episode):
    return {name: pair for name, pair in episode.delays.items()
            if name != "console" or not episode.has_head_start}


class Judge:
    def __init__(self, generator):
        self.generator, self.episodes = generator, generator.episodes
        self.faults = [episode for episode in self.episodes if episode.recovered]
        self.watchers = generator.console, generator.status
        self.events = generator.account.items("events")
        self.errors, self.n_quiet = Counter(), Counter()

    def error(self, kind, at, text):
        episode = [episode for episode in self.episodes if episode.begin <= at][-1]
        self.errors[kind, episode.name] += 1
        if self.errors[kind, episode.name] == 1:
            lines = [line.rstrip(" ─") for line in str(text).splitlines()[:8]]
            note("\n".join([f"{kind}: {episode.name}, at {moment(at)}", *lines]))

    def events_between(self, begin, end):
        return [event for event in self.events if begin <= seconds(event["at"]) < end]

    def report(self, begin, end):
        items = self.generator.account.items("report", "--since", moment(begin), "--until", moment(end))
        return {item["kind"]: item["text"] for item in items if item["section"] in ("summary", "impact")}

    def check_quiet(self, begin, end):
        for watcher in self.watchers:
            for sample in watcher.between(begin, end):
                self.n_quiet[watcher.name] += 1
                if sample.is_alarm:
                    self.error("false alarms", sample.at, sample.text)
        for event in self.events_between(begin, end):
            if is_problem(event) or event["event"] == "broker-up":
                self.error("wrong events", seconds(event["at"]), f"{event['event']}: {event['text']}")
        if end - begin <= APART_SECONDS + 1:
            return
        report = self.report(begin, end - APART_SECONDS)
        if not report["cause"].startswith("kafops recorded no") or report.keys() & OUTAGES:
            self.error("wrong reports", begin, "\n".join(report.values()))

    def check_routine(self, begin, end):
        """An alarm is right if a follower has really fallen behind, as it can on a busy machine."""
        for episode, following in zip(self.episodes, self.episodes[1:]):
            if episode.fault or not begin <= following.begin <= end:
                continue
            episode.bystanders = dropped_followers(episode.begin, following.begin)
            if episode.bystanders:
                self.check_quiet(begin, episode.begin)
                begin = following.begin + APART_SECONDS
        self.check_quiet(begin, end)

    def check_alarm(self, episode):
        fault = episode.fault
        for watcher in episode.missed_by:
            self.error("missed alarms", episode.injected, watcher.between(0, episode.repaired)[-1].text)
        for text in episode.wrong_answers:
            self.error("missed alarms", episode.injected, text)
        if episode.known:
            for sample in self.generator.console.between(episode.known + SLOW_SECONDS, episode.repaired):
                if re.match(r" HEALTHY .* live ", sample.text):
                    self.error("late alarms", sample.at, sample.text)
        for watcher in self.watchers:
            for sample in watcher.between(episode.injected, episode.repaired):
                blamed = {int("".join(groups)) for groups in BLAMED.findall(sample.text)}
                if blamed - {fault.broker, *episode.bystanders} or re.search(fault.lie, present(sample)):
                    self.error("wrong causes", sample.at, sample.text)
        for name, (ours, release) in compared_delays(episode).items():
            if release and (not ours or ours > release + MOST_LATER_SECONDS):
                self.error("late alarms", episode.injected, f"{name}: {ours} s, the release {release} s")

    def check_story(self, episode):
        fault = episode.fault
        events = self.events_between(episode.injected, episode.recovered)
        counts = Counter(event["event"] for event in events if event["broker"] == fault.broker)
        for kind in fault.events:
            is_doubled = counts[kind] > 1 and kind != "dir-full"  # which comes once for each level
            if counts[kind] == 0 or is_doubled:
                self.error("wrong events", episode.injected, f"{counts[kind]} times {kind}")
        for event in self.events_between(episode.injected, episode.repaired):
            is_of_other = event["broker"] not in (fault.broker, None, *episode.bystanders)
            if (is_problem(event) and is_of_other) or re.search(fault.lie, event["text"]):
                self.error("wrong events", episode.injected, f"{event['event']}: {event['text']}")
        report = self.report(episode.injected, episode.recovered)
        text = "\n".join(report.values())
        lacks_cause = fault.broke and not re.search(fault.pattern(fault.broke), report["cause"])
        if lacks_cause or re.search(fault.lie, text):
            self.error("wrong reports", episode.injected, text)

    def check_topics(self):
        """Each name is used once, so a second event about it is doubled or invented."""
        operator = self.generator.operator
        expected = {"topic-created": set(operator.created), "topic-deleted": set(operator.deleted),
                    "topic-recreated": set()}
        for row in self.generator.account.items("events", "--partitions"):
            at = seconds(row["at"])
            if row["cause"] not in expected or at < self.episodes[0].begin:
                continue
            if row["topic"] not in expected[row["cause"]]:
                self.error("wrong events", at, f"invented {row['cause']}: {row['topic']}")
            expected[row["cause"]].discard(row["topic"])

    def check(self, watched_until):
        begin = self.episodes[0].begin
        for episode in self.faults:
            dropped = dropped_followers(episode.injected, episode.repaired)
            episode.bystanders = dropped - {episode.fault.broker}
            self.check_routine(begin, episode.injected)
            self.check_alarm(episode)
            self.check_story(episode)
            begin = episode.recovered
        self.check_routine(begin, watched_until)
        self.check_topics()
        return not self.errors

    def print_figures(self, title):
        figure(f"{title}: {len(self.episodes) - len(self.faults)} routine episodes with "
               f"{self.n_quiet['console']} screens and {self.n_quiet['status']} calls of status, "
               f"{len(self.faults)} faults")
        for kind in KINDS:
            found = {name: count for (of, name), count in self.errors.items() if of == kind}
            figure(f"  {sum(found.values()):5}  {kind:15}{'; '.join(list(found)[:EXAMPLES])}")
        for episode in self.episodes:
            for broker in episode.bystanders:
                figure(f"  {episode.name}: by its leader's log, broker {broker} really fell behind")
        if any(episode.delays for episode in self.faults):
            self.print_delays()

    def print_delays(self):
        figure(f"  {'seconds to the alarm':66} console release  status release")
        differences = []
        for episode in filter(lambda episode: episode.delays, self.faults):
            pairs = episode.delays.values()
            cells = [f"{delay:8.1f}" if delay else "    none" for pair in pairs for delay in pair]
            figure(f"  {episode.name:66}{''.join(cells)}")
            if episode.has_head_start:
                figure("    consoles not compared: by chance, only the release's followed that broker")
            pairs = compared_delays(episode).values()
            differences += [ours - release for ours, release in pairs if ours and release]
        if differences:
            figure(f"  later than the release: median {statistics.median(differences):.1f} s, "
                   f"at most {max(differences):.1f} s")
