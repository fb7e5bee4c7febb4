# SPDX-License-Identifier: Apache-2.0
"""Makes plans for all goals, runs them with Kafka's tool, and examines the result."""

import json
import os
import random
import re
import shutil
import time
from collections import Counter
from pathlib import Path

from cluster import HOME, PLAN, Cluster, commas, disks, entry, log_dir, plan_text, sandbox
from layouts import compare_random
from tap import claim, equal, figure, happens, note

READING = {"API_VERSIONS", "METADATA", "DESCRIBE_CONFIGS", "DESCRIBE_LOG_DIRS",
           "LIST_PARTITION_REASSIGNMENTS"}


def fill(cluster, partitions):
    for topic, factor in ("orders", 3), ("clicks", 2), ("logs", 1):
        brokers = list(cluster.racks)
        cluster.create(topic, [random.sample(brokers, factor) for _ in range(partitions)])
    for topic, partition in sorted(cluster.assignment()):
        cluster.must("produce", topic, partition, random.randint(1, 30))


def stored(*dirs):
    return [size for path, size in disks().values() if path in dirs]


def is_balanced(groups):
    """Each group of sizes is within 5 % of the mean, or within one replica of it."""
    mean = sum(map(sum, groups)) / len(groups)
    margin = max(mean * 0.05, *(size for group in groups for size in group))
    return all(group and abs(sum(group) - mean) <= margin for group in groups)


def goals(cluster):
    """Yields each goal's arguments and a test of the result. A goal makes work for the next."""
    racks = cluster.racks
    first, second = random.sample(list(racks), 2)
    dirs = random.sample([log_dir(first, 1), log_dir(first, 2)], 2)

    def lists(only=None):
        return [ids for (topic, _), ids in sorted(cluster.assignment().items())
                if only in (None, topic)]

    def leaders_are_spread():
        counts = [[ids[0] for ids in lists()].count(b) for b in racks]
        return max(counts) - min(counts) <= 1

    yield (["--broker-list", commas(racks), "--topic", ".*", "--disable-rack-aware",
            "--start", first - 1, "--shift", 0], leaders_are_spread)
    by_hand = HOME.parent / "by-hand.json"
    by_hand.write_text(plan_text(*(entry(topic, sorted(ids), partition)
                                   for (topic, partition), ids in cluster.assignment().items())))
    yield ["--reassignment-json-file", by_hand], lambda: all(ids == sorted(ids) for ids in lists())
    yield ["--spread-leaders"], leaders_are_spread
    yield ["--fix-racks"], lambda: all(
        len({racks[b] for b in ids}) == min(len(ids), len(set(racks.values()))) for ids in lists())
    yield ["--drain", first], lambda: all(first not in ids for ids in lists())
    replaced = [[first if b == second else b for b in ids] for ids in lists()]
    yield ["--replace", f"{second}={first}"], lambda: lists() == replaced
    yield ["--add", second], lambda: is_balanced(
        [stored(log_dir(b, 1), log_dir(b, 2)) for b in racks if racks[b] == racks[second]])
    for factor in 3, 2:
        yield (["--replication-factor", factor, "--topic", "clicks"],
               lambda: all(len(ids) == factor for ids in lists("clicks")))
    yield ["--drain-dir", f"{first}:{dirs[0]}"], lambda: not stored(dirs[0])
    yield ["--balance-dirs", first], lambda: is_balanced([stored(path) for path in dirs])


def has_finding(answer, kind):
    return any(finding["kind"] == kind for finding in answer["findings"])


def make_plan(cluster, *args):
    """Follows the advice of the warning about named log dirs."""
    PLAN.unlink(missing_ok=True)
    status, answer = cluster.kafops(*args, "--output-file", PLAN)
    assert status == 0, (status, answer["findings"])
    if has_finding(answer, "named-dir-unsafe") and "--any-log-dir" not in args:
        return make_plan(cluster, *args, "--any-log-dir")
    return answer


def names_all_dirs(answer):
    return all(path != "any" for item in answer["items"]
               for broker, path in zip(item["target_replicas"], item["target_log_dirs"])
               if broker in item["adding"])


def misplaced(wanted):
    """Compares the disks with `wanted`, in which a log dir may be "any"."""
    found = disks()
    return {key: (found.get(key), wanted.get(key)) for key in found.keys() | wanted.keys()
            if key not in found or wanted.get(key) not in (found[key], ("any", found[key][1]))}


def settles(wanted):
    """Waits while the disks change. A throttled copy pauses for up to 11 s."""
    while rest := misplaced(wanted):
        if not happens(lambda: misplaced(wanted) != rest, 15):
            return False
    return True


def retry_stalled_copies(cluster, answer):
    """Follows the advice of the warning, which the check must have given."""
    found, original = disks(), PLAN.read_text()
    stalled = [size for (folder, _), (_, size) in found.items() if folder.endswith("-future")]
    assert stalled and not any(stalled), found
    assert has_finding(answer, "dir-move-may-stall"), found
    note(f"as warned, copies stay at 0 bytes: retrying {len(stalled)}")
    PLAN.write_text(plan_text(*(
        entry(topic, ids, partition, log_dirs=[found[f"{topic}-{partition}", b][0] for b in ids])
        for (topic, partition), ids in cluster.assignment().items())))
    cluster.execute()
    cluster.wait_idle()
    PLAN.write_text(original)
    cluster.execute()
    cluster.wait_idle()


def carry_out(cluster, answer, *options):
    """Runs the plan file. Every replica must end where the file says, with all its bytes.

    Returns the number of retries.
    """
    assignment, wanted = cluster.assignment(), disks()
    entries = json.loads(PLAN.read_text())["partitions"]
    for item in entries:
        key = item["topic"], item["partition"]
        folder = "%s-%d" % key
        size = max(wanted.pop((folder, broker), ("lost", 0))[1] for broker in assignment[key])
        assignment[key] = ids = item["replicas"]
        for broker, path in zip(ids, item.get("log_dirs", ["any"] * len(ids))):
            wanted[folder, broker] = path, size

    output = cluster.execute(*options)
    assert "Successfully started" in output and not re.search("Error|Failed", output), output
    for item in entries:
        cluster.wait_moved(item["topic"], item["replicas"], item["partition"])
    equal(cluster.assignment(), assignment)
    retries = 0
    while not settles(wanted):
        assert retries < len(entries), misplaced(wanted)
        retry_stalled_copies(cluster, answer)
        retries += 1
    return retries


def compare_forecast(forecast, before, names_dirs):
    after = disks()
    equal(forecast["bytes_to_copy"], sum(size for _, (_, size) in after.items() - before.items()))
    for broker in forecast["brokers"]:
        equal(broker["bytes_in"], sum(after[key][1] for key in after.keys() - before.keys()
                                      if key[1] == broker["broker"]))
        for path in broker["log_dirs"]:
            # From 3.3 on, the figures are those of the volume, which other programs also use.
            if names_dirs and path["total_bytes"] is None:
                equal(path["final_bytes"], sum(stored(path["log_dir"])))


def run_goals(cluster, rounds, at_least):
    finished = Counter()
    for _ in range(rounds):
        for args, is_reached in goals(cluster):
            name = " ".join(map(str, args)).replace(f"{HOME.parent}/", "")
            with claim(f"Kafka reaches the goal with the forecast bytes: {name}"):
                before = disks()
                answer = make_plan(cluster, *args)
                if any(item["change"] != "none" for item in answer["items"]):
                    carry_out(cluster, answer)
                    compare_forecast(answer["forecast"], before, names_all_dirs(answer))
                    finished[args[0]] += 1
                assert is_reached(), cluster.assignment()
    total = sum(finished.values())
    with claim(f"{total} plans that change something have finished, of all 10 goals"):
        assert total >= at_least and len(finished) == 10, finished


def planning_only_reads(cluster):
    def log_requests(level):
        for broker in cluster.racks:
            cluster.configure("broker-loggers", broker, f"kafka.request.logger={level}")

    with claim("kafops plan sends only reading requests to brokers"):
        log_requests("DEBUG")
        for args, _ in goals(cluster):
            make_plan(cluster, *args, "--throttle", "1MB")
        log_requests("INFO")
        sent = {re.search(r'(?:apiKey=|ApiKeyName":")(\w+)', line)[1]
                for log in HOME.glob("broker-*/broker.log") for line in log.read_text().splitlines()
                if re.search(r'clientId\W+kafops', line)}
        assert "DESCRIBE_LOG_DIRS" in sent and sent <= READING, sent
    with claim("kafops plan writes nothing to ZooKeeper"):
        log = Path(os.environ["KAFOPS_LOG_FILE"]).read_text()
        sessions = set(re.findall(r"session (0x\w+) up", log))
        transactions = map(str.split, sandbox("txnlog").splitlines())
        equal({words[7] for words in transactions if sessions.intersection(words[2:3])},
              {"open-session", "close-session"})


def run_timed(cluster, goal, throttle):
    answer = make_plan(cluster, *goal, *throttle)
    forecast = answer["forecast"]
    begun = time.monotonic()
    if carry_out(cluster, answer, *throttle) > 0:
        return
    seconds = time.monotonic() - begun
    figure(f"{forecast['bytes_to_copy']:,} bytes at {throttle[1]:,} per second: forecast "
           f"{forecast['seconds_min']} to {forecast['seconds_max']} s, measured {seconds:.1f} s")
    assert forecast["seconds_min"] <= seconds <= forecast["seconds_max"]


def run_throttled(version):
    with Cluster(version, "ab") as cluster:
        cluster.create("large", [[1]] * 8)
        for partition in range(6):  # two stay empty
            cluster.must("produce", "large", partition, 1000)
        with claim("a throttled drain of a broker takes the forecast time"):
            run_timed(cluster, ["--drain", 1], ["--throttle", 2000000])
        with claim("a throttled drain of a log dir takes the forecast time, or stalls as warned"):
            run_timed(cluster, ["--drain-dir", f"2:{log_dir(2, 1)}"],
                      ["--replica-alter-log-dirs-throttle", 1500000])


def drain_dead_broker(cluster):
    with claim("Kafka finishes the drain of a broker that is down"):
        dead = next(b for b in cluster.replicas("orders") if b != int(sandbox("controller")))
        sandbox("stop-broker", dead)
        for path in HOME.glob(f"broker-{dead}/d[12]/orders-*"):
            shutil.rmtree(path)
        carry_out(cluster, make_plan(cluster, "--drain", dead, "--topic", "orders"))
        assert not any(topic == "orders" and dead in ids
                       for (topic, _), ids in cluster.assignment().items())


def run(version):
    with Cluster(version, "aabbc") as cluster:
        fill(cluster, 5)
        run_goals(cluster, rounds=6, at_least=60)
        planning_only_reads(cluster)
        drain_dead_broker(cluster)


def run_short(version):
    with Cluster(version, "aabb") as cluster:
        fill(cluster, 4)
        with claim("3 layouts equal Kafka's"):
            compare_random(cluster, list(cluster.racks), 3)
        run_goals(cluster, rounds=1, at_least=10)
        planning_only_reads(cluster)
