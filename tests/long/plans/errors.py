# SPDX-License-Identifier: Apache-2.0
"""For each kind of error: kafops reports it, and this is what Kafka does without the check."""

import contextlib
import re
import subprocess

from cluster import HERE, HOME, PLAN, Cluster, disks, entry, log_dir, plan_text, sandbox
from layouts import topics_file
from tap import claim, equal, happens, note, skip, wait

SMALL_DIR = HOME.parent / "small"  # the third log dir of broker 3
SMALL_BYTES = 8 << 20
GOOD = plan_text(entry("t", [2, 1]))

# The kind of error, the file, and a pattern for the answer of Kafka's tool.
REFUSED = [
    ("not-json", GOOD[:-2], "valid JSON|end-of-input"),
    ("not-json", GOOD.replace('"t"', "\u201ct\u201d"), "valid JSON|Unexpected character"),
    ("encoding", GOOD.encode("utf-16-le"), "valid JSON|Illegal character"),
    ("wrong-type", plan_text(entry("t", ["2", "1"])), "Expected `?int"),
    ("missing-field", GOOD.replace("replicas", "replica"), "No such field"),
    ("unknown-version", GOOD.replace(": 1,", ": 2,"), "Not supported version"),
    ("empty-list", plan_text(), "empty"),
    ("wrong-file", '{"version":1,"topics":[{"topic":"t"}]}', "empty"),
    ("duplicate-partition", plan_text(entry("t", [1]), entry("t", [2])), "duplicate topic"),
    ("duplicate-replica", plan_text(entry("t", [2, 2])), "duplicate entries"),
    ("empty-replicas", plan_text(entry("t", [])), "cannot be empty"),
    ("log-dirs-length", plan_text(entry("t", [2, 1], log_dirs=["any"])), "Size of replicas"),
    ("odd-character", plan_text(entry("t\u00a0", [2, 1])), "non-existent|invalid|not found"),
    ("unknown-topic", plan_text(entry("T", [2, 1])), "non-existent|not found|not host"),
    ("unknown-partition", plan_text(entry("t", [2, 1], 7)),
     "non-existent|not exist|Unable to find"),
    ("unknown-broker", plan_text(entry("t", [1, 9])), "non-existent|Unknown broker"),
    ("too-many-replicas", plan_text(entry("t", [*range(999)])), "non-existent|Unknown broker"),
    ("too-long", plan_text(entry("t", [*range(5000)])), "non-existent|Unknown broker"),
]

tested_kinds = set()


def reports(cluster, kind, *args):
    tested_kinds.add(kind)
    status, answer = cluster.kafops(*args)
    kinds = {found["kind"] for found in answer["findings"] if found["severity"] == "error"}
    assert status == 3 and kind in kinds, (status, answer["findings"])


def force(cluster, kind, text, check=(), tool=()):
    """Runs a plan although kafops reports the error. Returns the output of Kafka's tool."""
    PLAN.write_bytes(text if isinstance(text, bytes) else text.encode())
    reports(cluster, kind, "--reassignment-json-file", PLAN, *check)
    return cluster.execute(*tool)


def says(output, pattern):
    found = re.search(f".*({pattern}).*", output, re.IGNORECASE)
    assert found, output
    note("Kafka: " + found[0].replace(f"{HOME.parent}/", "")[:150])


def refused(cluster, kind, text, pattern, check=()):
    with claim(f"{kind}: Kafka refuses the plan"):
        before = cluster.assignment()
        says(force(cluster, kind, text, check), pattern)
        equal(cluster.assignment(), before)


def new_topic(cluster, topic, replicas, records=1):
    cluster.create(topic, [replicas])
    cluster.must("produce", topic, 0, records)


def cancel_moves(cluster):
    cluster.must("cancel")
    cluster.wait_idle()


def bad_generate_input(cluster):
    def arguments(topics, brokers):
        return "--topics-to-move-json-file", topics_file(*topics), "--broker-list", brokers

    for kind, topics, brokers, pattern in [("duplicate-topic", ["t", "t"], "1,2", "duplicate"),
                                           ("too-few-brokers", ["t"], "1", "larger than"),
                                           ("mixed-racks", ["t"], "1,2,3", "Not all brokers")]:
        with claim(f"{kind}: --generate refuses the input"):
            reports(cluster, kind, *arguments(topics, brokers))
            says(cluster.reassign_tool("--generate", *arguments(topics, brokers)), pattern)
    pasted = cluster.reassign_tool("--generate", *arguments(["t"], "1,2"))
    refused(cluster, "two-plans", pasted, "valid JSON|Unrecognized token")
    refused(cluster, "missing-plan", pasted.split("Proposed")[0], "valid JSON|Unrecognized token",
            check=["--use", "proposed"])
    with claim("cannot-place: --generate refuses to leave the same brokers out"):
        reports(cluster, "cannot-place", "--drain", "2,3")
        says(cluster.reassign_tool("--generate", *arguments(["t"], "1")), "larger than")


def unintended_results(cluster):
    with claim("several-documents: Kafka silently ignores the second plan"):
        new_topic(cluster, "second", [1, 2])
        force(cluster, "several-documents", GOOD + "\n" + plan_text(entry("second", [2, 1])))
        cluster.wait_moved("t", [2, 1])
        equal(cluster.replicas("second"), [1, 2])
    with claim("duplicate-field: Kafka silently uses the last value, and drops a replica"):
        force(cluster, "duplicate-field", GOOD.replace("]}]", '], "replicas": [1]}]'))
        cluster.wait_moved("t", [1])
    with claim("old-plan: Kafka silently undoes a later increase of the replication factor"):
        cluster.kafops("--replace", "1=2", "--topic", "t", "--output-file", PLAN)
        old = PLAN.read_text()
        PLAN.write_text(GOOD)
        cluster.execute()
        cluster.wait_moved("t", [2, 1])
        force(cluster, "old-plan", old)
        cluster.wait_moved("t", [2])


def too_few_replicas(cluster):
    is_silent = cluster.version >= "3.9"
    result = "silently get a single copy" if is_silent else "fail"
    with claim(f"below-min-isr: Kafka runs the plan, and producers with acks=all {result}"):
        cluster.create("safe", [[1, 2]], "--config", "min.insync.replicas=2")
        cluster.must("produce", "safe", 0, 1)
        force(cluster, "below-min-isr", plan_text(entry("safe", [1])))
        cluster.wait_moved("safe", [1])
        wait("the replica's removal", lambda: ("safe-0", 2) not in disks())
        if is_silent:
            cluster.must("produce", "safe", 0, 1)
        else:
            says(cluster.run("produce", "safe", 0, 1)[1], "NotEnoughReplicas")


def outage(cluster):
    with claim("outage: Kafka runs the plan, and producers with acks=all fail during the copy"):
        cluster.create("single", [[1]], "--config", "min.insync.replicas=2")
        cluster.must("produce", "single", 0, 3000)
        force(cluster, "outage", plan_text(entry("single", [1, 2])), tool=["--throttle", 10000])
        wait("the new replica", lambda: ("single-0", 2) in disks())
        says(cluster.run("produce", "single", 0, 1)[1], "NotEnoughReplicas")
    cancel_moves(cluster)


def bad_dirs(cluster):
    is_old = cluster.version < "2.6"
    result = "Kafka refuses the plan" if is_old else "Kafka's tool fails, but the replica moves"
    for kind, topic, path in [("relative-dir", "relative", "d1"),
                              ("unknown-dir", "slash", log_dir(2, 1) + "/"),
                              ("name-too-long", "n" * 214, log_dir(2, 1))]:
        with claim(f"{kind}: {result}"):
            new_topic(cluster, topic, [1])
            says(force(cluster, kind, plan_text(entry(topic, [2], log_dirs=[path]))),
                 "Failed to alter dir")
            cluster.wait_moved(topic, [1] if is_old else [2])
    with claim("a name that is one character shorter passes the check and moves"):
        new_topic(cluster, "n" * 213, [1])
        move_to_dir(cluster, "n" * 213, 2, log_dir(2, 1))


def move_to_dir(cluster, topic, broker, path):
    PLAN.write_text(plan_text(entry(topic, [broker], log_dirs=[path])))
    equal(cluster.kafops("--reassignment-json-file", PLAN)[0], 0)
    cluster.execute()
    cluster.wait_moved(topic, [broker])
    wait(f"{topic} in {path}", lambda: disks().get((f"{topic}-0", broker), [None])[0] == path)


def moving_partition(cluster):
    new_topic(cluster, "moving", [1], records=3000)
    PLAN.write_text(plan_text(entry("moving", [2])))
    cluster.execute("--throttle", 10000)
    wait("the move", lambda: 2 in cluster.replicas("moving"))
    back = plan_text(entry("moving", [1]))
    refused(cluster, "already-moving", back, "existing")
    with claim("already-moving: the check sees the move without ZooKeeper too"):
        status, answer = cluster.kafops("--reassignment-json-file", PLAN, "--from", "brokers",
                                        "--bootstrap-server", cluster.servers)
        equal((status, answer["findings"][0]["kind"]), (3, "already-moving"))
    if cluster.version >= "2.6":
        with claim("already-moving: with --additional, Kafka silently ends the other move"):
            force(cluster, "already-moving", back, tool=["--additional"])
            cluster.wait_moved("moving", [1])
    cancel_moves(cluster)


def records_of(broker, topic):
    return b"".join(log.read_bytes()
                    for log in sorted(HOME.glob(f"broker-{broker}/d[12]/{topic}-0/*.log")))


def old_copy(cluster):
    """The old topic has single-record batches, so that truncation leaves some of them."""
    cluster.create("reused", [[1, 3]])
    for _ in range(8):
        cluster.must("produce", "reused", 0, 1)
    sandbox("stop-broker", 3)
    PLAN.write_text(plan_text(entry("reused", [1, 2])))
    cluster.execute()
    cluster.wait_moved("reused", [1, 2])
    cluster.topics_tool("--delete", "--topic", "reused")
    wait("the deletion", lambda: not cluster.znode("/brokers/topics/reused"))
    new_topic(cluster, "reused", [1, 2])
    for _ in range(3):
        cluster.must("produce", "reused", 0, 1)
    deleted, present = records_of(3, "reused"), records_of(1, "reused")
    sandbox("start-broker", 3)
    wait("the orphan", lambda: cluster.kafops("--replace", "1=3", "--topic", "reused")[0] == 3)
    is_old = cluster.version < "3"
    result = "the new leader has records of the deleted topic" if is_old else "the move hangs"
    with claim(f"old-copy: Kafka accepts the plan, and {result}"):
        force(cluster, "old-copy", plan_text(entry("reused", [3, 2])))
        equal(happens(lambda: cluster.has_moved("reused", [3, 2]), 20), is_old)
        copy = records_of(3, "reused")
        note(f"broker 3 has {len(copy)} bytes, the topic had {len(present)}")
        assert copy and deleted.startswith(copy) and copy != present
    cancel_moves(cluster)


def broken_throttle(cluster):
    rate = "follower.replication.throttled.rate"
    cluster.configure("brokers", 2, f"{rate}=100000")
    for topic, leaders in ("empty-item", ",0:1"), ("blank", "1:1, 1:2"):
        with claim(f"throttle-list-broken: with the leader list '{leaders}', no throttle holds"):
            new_topic(cluster, topic, [1], records=1200)
            cluster.configure("topics", topic, f"leader.replication.throttled.replicas=[{leaders}],"
                              "follower.replication.throttled.replicas=0:2")
            force(cluster, "throttle-list-broken", plan_text(entry(topic, [2])),
                  ["--throttle", "100kB"])
            assert happens(lambda: cluster.has_moved(topic, [2]), 20)
    cluster.configure("brokers", 2, rate, "--delete-config")


def wait_for_failed_dir():
    log = HOME / "broker-3/broker.log"
    wait("the log dir's failure", lambda: "Stopping serving logs in dir" in log.read_text())
    return log.read_text()


def full_disk(cluster):
    text = "dir-full: the copy fills the disk, and the broker takes the log dir offline"
    if not SMALL_DIR.is_mount():
        skip(text, "can't mount a tmpfs")
        SMALL_DIR.rename(SMALL_DIR.with_suffix(".away"))
        return
    with claim(text):
        new_topic(cluster, "large", [1], records=1200)
        size = ["--log-dir-size", f"3:{SMALL_DIR}={SMALL_BYTES}"] if cluster.version < "3.3" else []
        force(cluster, "dir-full", plan_text(entry("large", [3], log_dirs=[str(SMALL_DIR)])), size)
        says(wait_for_failed_dir(), "No space left")
    cancel_moves(cluster)


def offline_dir(cluster):
    wait_for_failed_dir()
    for kind, path in ("dir-offline", str(SMALL_DIR)), ("dir-move-blocked", log_dir(3, 2)):
        refused(cluster, kind, plan_text(entry("stays", [3], log_dirs=[path])),
                "Failed to alter dir")
    new_topic(cluster, "added", [1])
    text = plan_text(entry("added", [3]))
    if cluster.version < "2.7":
        with claim("new-replica-blocked: Kafka accepts the plan, and the move hangs"):
            says(force(cluster, "new-replica-blocked", text), "Successfully started")
            assert not happens(lambda: ("added-0", 3) in disks(), 10)
            equal(cluster.replicas("added"), [3, 1])
    else:
        with claim("a new replica next to an offline log dir passes the check and is created"):
            PLAN.write_text(text)
            equal(cluster.kafops("--reassignment-json-file", PLAN)[0], 0)
            cluster.execute()
            cluster.wait_moved("added", [3])
    cancel_moves(cluster)


def dead_broker(cluster):
    new_topic(cluster, "deleted", [1, 2])
    sandbox("stop-broker", 2)
    wait("the controller", lambda: cluster.state("t")["leader"] == -1)
    cluster.must("produce", "moving", 0, 1)
    refused(cluster, "broker-down", plan_text(entry("safe", [1, 2])), "non-existent|Unknown broker")
    with claim("topic-deleting: Kafka doesn't move the partition"):
        cluster.must("put", "/admin/delete_topics/deleted", "-")
        says(force(cluster, "topic-deleting", plan_text(entry("deleted", [1]))),
             "Successfully started|not found|not exist|not host")
        assert not happens(lambda: cluster.replicas("deleted") != [1, 2], 5)


@contextlib.contextmanager
def small_disk():
    SMALL_DIR.mkdir()
    subprocess.call(["mount", "-t", "tmpfs", "-o", f"size={SMALL_BYTES}", "tmpfs", SMALL_DIR],
                    stderr=subprocess.DEVNULL)
    try:
        yield
    finally:
        if SMALL_DIR.is_mount():
            subprocess.check_call(["umount", "--lazy", SMALL_DIR])
        subprocess.check_call(["rm", "-rf", SMALL_DIR, SMALL_DIR.with_suffix(".away")])


def run(version):
    dirs = f"3:log.dirs={log_dir(3, 1)},{log_dir(3, 2)},{SMALL_DIR}"
    with small_disk(), Cluster(version, "ab-", "--set", dirs) as cluster:
        new_topic(cluster, "t", [1, 2])
        for case in REFUSED:
            refused(cluster, *case)
        bad_generate_input(cluster)
        unintended_results(cluster)
        too_few_replicas(cluster)
        bad_dirs(cluster)
        moving_partition(cluster)
        if version >= "3.7":
            outage(cluster)
        old_copy(cluster)
        broken_throttle(cluster)
        new_topic(cluster, "stays", [1])
        move_to_dir(cluster, "stays", 3, log_dir(3, 1))
        full_disk(cluster)
        offline_dir(cluster)
        dead_broker(cluster)
    with claim("every kind of error of the check has a test"):
        table = (HERE / "../../../src/core/reassign/check/plan_check_kinds.def").read_text()
        kinds = set(re.findall(r'"(.+)", ERROR', table))
        kinds.remove("new-replica-blocked")  # only up to Kafka 2.6
        kinds.remove("throttle-unreadable")  # a limit of kafops, not of Kafka
        kinds.remove("data-loss")  # see records/moves.py
        kinds -= {"less-protection", "isr-dropped"}  # it takes a further failure to show these
        if version < "3.7":
            kinds.remove("outage")
        kinds -= {"dir-cordoned", "broker-cordoned"}  # only on KRaft, see e2e/850
        equal(kinds - tested_kinds, set())
