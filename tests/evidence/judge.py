# SPDX-License-Identifier: Apache-2.0
"""Compares the answers, the screens, the events and the report of one history with the true states."""

import re
from collections import Counter
from datetime import datetime

from history import COMPARE_SECONDS, KAFKA_SECONDS, PROBE_SECONDS
from kafka import State

UNFOUNDED, INVENTED, WITHHELD = KINDS = ("wrong reassurance", "invented fault", "no answer when healthy")
AGE = re.compile(r"\A.*? (\d+) ?s\b")
FORECAST = re.compile(r"(?m)^>? *pay\S+ +\d+ .*")  # a row of safe-to-stop
STATUS_SECONDS = 10  # its default --timeout
COUNTS = {
    "offline": r"(\d+) (?:partitions? )?(?:was |were )?offline|Offline {2,}(\d+)",
    "under-min-isr": r"(\d+) (?:partitions? )?(?:was |were )?under min ISR|Under min ISR {2,}(\d+)",
    "under-replicated": r"(\d+) (?:partitions? )?(?:was |were )?under-replicated|Under-replicated {2,}(\d+)",
}
BROKER = r"[Bb]roker (\d+) (?:\(\S+\) )?"
# Each function says whether a state has that cause. It gets the numbers of the pattern.
CAUSES = {
    BROKER + "(?:is|was|went) down": lambda state, broker: broker in state.down,
    BROKER + "(?:doesn't answer|didn't answer|stopped answering)":
        lambda state, broker: broker in state.silent,
    BROKER + "(?:is out of sync|fell out of sync|left the ISR)":
        lambda state, broker: broker in state.out_of_sync,
    BROKER + "runs, but is": lambda state, broker: state.cluster.brokers[broker].cut_off,
    r"(\d+) brokers? down": lambda state, count: len(state.down) >= count,
    "no (?:working )?controller|lost its controller|[Cc]ontroller.{0,14} (?:hangs|is hung)":
        lambda state: state.lacks_controller,
    "UNHEALTHY": lambda state: not state.is_calm(),
    r"lacks (?:a|the|this) listener|runs, but lacks": lambda state: False,
    r"stuck leader election|log dirs? offline|Controller \d+ is down|has elected no leader|AT RISK":
        lambda state: False,
}
EVENT_CLAIMS = {"broker-down": "Broker {broker} went down", "broker-up": "Broker {broker} was down",
                "broker-silent": "Broker {broker} stopped answering",
                "isr-shrunk": "Broker {broker} left the ISR: {partitions} under-replicated"}
NEVER = ("data-lost", "dir-offline", "dir-full", "topic-recreated")
# No history does one of these twice to the same broker or topic.
ONCE = ("broker-down", "broker-up", "topic-created", "topic-deleted")


class Judge:
    def __init__(self, history):
        self.kafka, self.link = history.kafka, history.link
        self.errors = {}  # the first time and text, by kind and subject
        self.counts = Counter()

    def error(self, kind, subject, at, text):
        self.errors.setdefault((kind, re.sub(r"(?<!line )\b\d+", "N", subject)), (at, text))

    def was_calm(self, begin, end):
        return all(map(State.is_calm, self.kafka.between(begin, end)))

    def check_yes(self, answer, since):
        self.counts["reassuring answers and screens"] += 1
        if not any(map(answer.holds, self.kafka.between(since, answer.at))):
            self.refuse(UNFOUNDED, answer)

    def refuse(self, kind, answer):
        text = f"asked {answer.at - answer.asked:.1f} s before\n{answer.text}"
        self.error(kind, answer.question, answer.at, text)

    def needs_longer_timeout(self, answer):
        """status keeps to its time limit, and says so."""
        has_used_limit = answer.question == "status" and answer.at - answer.asked > STATUS_SECONDS - 1
        return self.link.is_slow() and has_used_limit and "--timeout" in answer.text

    def check_command(self, answer):
        since = answer.asked - KAFKA_SECONDS
        if answer.is_yes:
            self.check_yes(answer, since)
        if self.was_calm(since, answer.at) and not self.needs_longer_timeout(answer):
            self.counts["commands on a healthy cluster"] += 1
            is_late = answer.at - answer.asked > self.link.first_patience() + answer.needs_seconds
            if is_late or not answer.is_yes:
                self.refuse(WITHHELD, answer)
        self.check_text(answer.question, answer.at, answer.text)

    def check_screen(self, answer, has_loaded):
        """A verdict that stays on the screen must stay recent, or line 1 must have its age."""
        if answer.is_yes:
            since = answer.at - self.link.most_age()
            if age := AGE.search(answer.text):
                since -= int(age[1])
            if any(state.cluster.controller_hangs for state in self.kafka.between(since, answer.at)):
                since -= PROBE_SECONDS
            elif any(state.controller_lags for state in self.kafka.between(since, answer.at)):
                since -= COMPARE_SECONDS
            self.check_yes(answer, max(since, answer.asked - KAFKA_SECONDS))
        since = answer.at - self.link.patience()
        is_due = has_loaded or answer.at - answer.asked > self.link.first_patience()
        if is_due and self.was_calm(since, answer.at):
            self.counts["screens of a healthy cluster"] += 1
            if not answer.is_yes:
                self.refuse(WITHHELD, answer)

    def check_screens(self, answers):
        seen, was_healthy = set(), False
        for answer in answers:
            self.check_screen(answer, has_loaded=was_healthy and answer.question == "line 1")
            was_healthy |= answer.is_yes
            for line in set(answer.text.splitlines()) - seen:
                seen.add(line)
                self.check_text("screen", answer.at, line, answer.text)

    def check_count(self, source, at, outage, count, text):
        self.counts["outages and causes"] += 1
        past = self.kafka.between(0, at)
        affected = set().union(*(state.outages[outage] for state in past))
        if outage == "under-replicated" and "or moving" in text:
            affected.update(*(state.moving for state in past))
        if count > len(affected):
            self.error(INVENTED, f"{source}: {outage}", at, f"{count} instead of {len(affected)}\n{text}")

    def check_text(self, source, at, text, context=None):
        """Each outage and cause must have happened by then."""
        text = FORECAST.sub("", text)
        for outage, pattern in COUNTS.items():
            for numbers in re.findall(pattern, text):
                if count := int("".join(numbers)):
                    self.check_count(source, at, outage, count, context or text)
        past = self.kafka.between(0, at)
        for pattern, has_cause in CAUSES.items():
            for match in re.finditer(pattern, text):
                self.counts["outages and causes"] += 1
                if not any(has_cause(state, *map(int, match.groups())) for state in past):
                    self.error(INVENTED, f"{source}: {match[0]}", at, context or text)

    def check_events(self, events):
        seen = set()
        for event in events:
            self.counts["events"] += 1
            kind, at = event["event"], datetime.fromisoformat(event["at"]).timestamp()
            # An event has the time of its first change.
            claim = EVENT_CLAIMS.get(kind, "").format(**event)
            self.check_text("events", at + self.link.patience(), f"{claim}\n{event['offline'] or 0} offline",
                            f"{kind}: {event['text']}")
            key = kind, event["broker"], event["topic"]
            topic = self.kafka.cluster.topics.get(event["topic"])
            still_exists = kind == "topic-deleted" and not (topic and topic.deleted)
            if kind in NEVER or still_exists or (kind in ONCE and key in seen):
                self.error(INVENTED, f"events: {kind}", at, event["text"])
            seen.add(key)

    def check_report(self, lines, at):
        for line in lines:
            kind = line["kind"]
            self.check_text("report", at, line["text"])
            if line["section"] != "impact" or kind not in COUNTS or not line["partitions"]:
                continue
            self.check_count("report", at, kind, line["partitions"], line["text"])
            lasted = sum(state.until - state.since for state in self.kafka.states if not state.is_calm())
            if (line["duration_ms"] or 0) / 1000 > lasted + self.link.patience():
                self.error(INVENTED, "report: duration", at, f"at most {lasted:.0f} s\n{line['text']}")
