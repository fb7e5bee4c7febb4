# SPDX-License-Identifier: Apache-2.0
"""Histories in which the reader's isolation level decides a result, and their harmless variants."""

from history import History
from program import Answer, confirm, preview_of
from reader import Reader
from topic import Topic

EXIT_REFUSED = 3
LEVELS = ("read_uncommitted", "read_committed")


class FixedHistory(History):
    """Partition 0 has one transaction for each outcome, and the group is before the first of them."""

    def write_and_read(self, *outcomes):
        level = LEVELS[self.number // len(CHANGES) % len(LEVELS)]
        self.traits.add(level)
        self.topic = Topic(f"fixed-topic-{self.number}", "transactional", 1, self.story)
        self.reader = Reader(f"fixed-reader-{self.number}", self.topic, "Java", level)
        self.topic.write(0, 1, age_hours=9, transaction="committed")
        self.run_reader("earliest", reads_all=True)
        self.reader.stop()
        for outcome in outcomes:
            self.topic.write(0, 1, age_hours=7, transaction=outcome)


def names_both_levels(answer):
    return all(f"--isolation-level {level}" in answer.text for level in LEVELS)


def skip_words(history):
    return "reset-offsets", "--group", history.reader.group, "--topic", history.topic.name, "--skip-record"


def skip_without_level(history):
    return Answer(history.story, *skip_words(history), "--operate", "--execute", "--expect-partitions", 1)


def check_one_is_skipped(history, due):
    got = history.deliver().earliest
    history.check("isolation: the reader misses only its next record", got == due - {min(due)}, got)


def skip_behind_aborted(history):
    history.write_and_read("aborted", "committed", "committed")
    due = history.reader.gets("earliest")
    done = skip_without_level(history)
    history.check("isolation: a skip that depends on the level is refused, and names both levels",
                  done.status == EXIT_REFUSED and names_both_levels(done), done.text)
    history.check("isolation: without the level, the reader misses no record",
                  history.deliver().earliest == due)
    peek = Answer(history.story, "peek", "--group", history.reader.group, "--topic", history.topic.name,
                  "--partition", 0)
    history.check("isolation: peek doesn't guess the next record",
                  peek.status == EXIT_REFUSED and names_both_levels(peek), peek.text)
    confirm(history, preview_of(history, *skip_words(history), "--isolation-level", history.reader.isolation))
    check_one_is_skipped(history, due)


def skip_before_aborted(history):
    history.write_and_read("committed", "aborted", "committed")
    due = history.reader.gets("earliest")
    done = skip_without_level(history)
    history.check("isolation: a skip that is the same for both levels needs no option",
                  done.status == 0 and "--isolation-level" not in done.text, done.text)
    check_one_is_skipped(history, due)


def wait_for(history, *options):
    return Answer(history.story, "wait", "--until", "caught-up", "--group", history.reader.group, *options)


def wait_behind_aborted(history):
    history.write_and_read("aborted")
    answer = wait_for(history, "--for", "30s")
    history.check("isolation: a wait that depends on the level is refused, and names both levels",
                  answer.status == EXIT_REFUSED and names_both_levels(answer), answer.text)
    due = history.reader.gets("earliest")
    answer = wait_for(history, "--isolation-level", history.reader.isolation, "--for", "4s" if due else "30s")
    history.check("isolation: with the level, a wait succeeds only if the reader gets nothing more",
                  (answer.status == 0) == (not due), answer.text)


def wait_behind_marker(history):
    history.write_and_read()
    answer = wait_for(history, "--for", "30s")
    history.check("isolation: a wait that is the same for both levels needs no option",
                  answer.status == 0 and not history.reader.gets("earliest"), answer.text)


CHANGES = [skip_behind_aborted, skip_before_aborted, wait_behind_aborted, wait_behind_marker]
