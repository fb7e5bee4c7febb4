# SPDX-License-Identifier: Apache-2.0
"""The rows of the table. Trial.check runs after each of them."""

import copy
import json
import signal
import subprocess
import time
from datetime import datetime, timezone

import debugger
from cluster import HERE, PLAN, SANDBOX, disks, entry, log_dir, plan_text, sandbox
from judge import judge, seconds
from tap import equal, figure, note, wait
from trial import FAST, FOLLOWER_LIST, FOLLOWER_RATE, SLOW, Run

SCENARIOS = {}
ONE_BY_ONE = (*SLOW, "--parallel", 1)


def scenario(function):
    SCENARIOS[function.__name__.replace("_", "-")] = function
    return function


def copying(t, *targets, options=SLOW):
    run = t.start(*targets, options=options)
    t.shows("copying")
    return run


def kinds(answer):
    return {finding["kind"] for finding in answer["findings"]}


def hold_copies(t, broker):
    """Throttles the topic's copies to a broker as another tool would. Returns what ends that."""
    rates, entries = t.configs["brokers", broker], t.configs["topics", t.topic][FOLLOWER_LIST]
    t.set_rates(broker, {**rates, FOLLOWER_RATE: "20000"})
    t.cluster.configure("topics", t.topic, f"{FOLLOWER_LIST}=*")

    def release():
        t.cluster.configure("topics", t.topic, f"{FOLLOWER_LIST}={entries}")
        t.set_rates(broker, rates)
    return release


# ---- Plans of each kind

@scenario
def normal(t):
    t.create([t.a, t.b])
    run = copying(t, [t.c, t.a])
    equal(t.shown()["owner"], run.id)
    t.has_rate(t.c, 20000)
    t.kafops("reassign", "--verify", *t.plan(*run.entries), status=4)
    run.finish()
    equal(t.cluster.state(t.topic)["leader"], t.c)
    t.kafops("reassign", "--verify", *t.plan(*run.entries))
    assert f"{t.topic} 0: {t.a},{t.b} -> {t.c},{t.a}" in run.report(), run.report()


@scenario
def more_replicas(t):
    t.create([t.a])
    copying(t, [t.a, t.b, t.c]).finish()


@scenario
def fewer_replicas(t):
    t.create([t.a, t.b, t.c], records=10)
    t.start([t.c]).ends(0, "done")


@scenario
def order_only(t):
    t.create([t.a, t.b], records=10)
    t.start([t.b, t.a]).ends(0, "done")
    equal(t.cluster.state(t.topic)["leader"], t.b)


@scenario
def undo(t):
    t.create([t.b, t.a])
    back = entry(t.topic, [t.b, t.a], log_dirs=[t.dir_of(t.b), t.dir_of(t.a)])
    run = copying(t, [t.a, t.c])
    run.finish()
    Run(t, [back], "--undo", run.id, *FAST).ends(0, "done")


@scenario
def no_wait(t):
    t.create([t.a])
    run = copying(t, [t.b], options=(*SLOW, "--no-wait"))
    run.exits(0)
    t.has_rate(t.b, 20000)
    run.resume(*FAST)
    run.ends(0, "done")


@scenario
def new_topic_on_drained(t):
    t.create([t.a])
    t.kafops("plan", "--drain", t.a, "--any-log-dir", "--output-file", PLAN)
    run = Run(t, json.loads(PLAN.read_text())["partitions"], "--reassignment-json-file", PLAN,
              "--expect-partitions", 1, *SLOW)
    t.shows("copying")
    t.create([t.a], records=1, topic="late")
    run.finish(5)
    assert f"Broker {t.a} has 1 new partition" in run.report(), run.report()


# ---- Leaders move first

def leads(t, broker, partition=0):
    wait(f"broker {broker} as the leader", lambda: t.cluster.state(t.topic, partition)["leader"] == broker)


@scenario
def early_leader_cancelled(t):
    t.create([t.a, t.b])
    run = copying(t, [t.b, t.c])
    leads(t, t.b)
    run.process.kill()
    run.process.wait()
    run.resume()
    run.says("Resumed")
    t.change("--cancel", run.id)
    run.ends(5, "cancelled")
    equal(t.cluster.state(t.topic)["leader"], t.a)


@scenario
def drain_with_clients(t):
    """Each partition needs two of Kafka's bursts, so the clients see it move under its new leader."""
    others = [t.b, t.c, t.controller]
    orders = [others[i:] + others[:i] for i in range(3)]
    t.create(*([t.a, *order[:2]] for order in orders))
    command = [SANDBOX, "kafka", HERE.parent / "runs/BusyClients.java", t.cluster.servers, t.topic, "3"]
    clients = subprocess.Popen(command, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    t.processes.append(clients)
    assert "ready\n" in clients.stdout
    run = t.start(*orders, options=("--throttle", "700KB"))
    run.ends(0, *["done"] * 3)
    seen = json.loads(clients.communicate(timeout=60)[0].splitlines()[-1])
    figure(f"{t.cluster.version}: {seen['acknowledged']} records with acks=all, {seen['missed']} missed; "
           f"the slowest write took {seen['slowest_ms']} ms")
    equal((seen["failed"], seen["missed"]), (0, 0))
    assert any(record.get("command") == "elect-leaders" for record in t.journal())


# ---- Brokers and controllers fail

@scenario
def target_dies(t):
    t.create([t.a])
    run = copying(t, [t.b])
    t.kill(t.b)
    t.shows("stuck", t.b)
    t.revive(t.b)
    t.shows("copying")
    run.finish()
    for line in "brokers: 20 kB/s", f"Broker {t.b} went down", f"Broker {t.b} is up again":
        assert line in " ".join(run.report().split()), run.report()
    catches_false_events(t)


def catches_false_events(t):
    """Tests the judge."""
    def is_rejected(phase, falsify):
        events = copy.deepcopy(t.events())
        falsify(next(event for event in events[::-1] if event["item"]["phase"] == phase))
        try:
            judge(sorted(events, key=lambda event: event["at"]), t.logs(), time.time())
        except AssertionError:
            return True
        return False

    t.shows("done")
    early = datetime.fromtimestamp(seconds(t.events()[0]["at"]) - 10, timezone.utc)
    assert not is_rejected("done", lambda event: None)
    assert is_rejected("stuck", lambda event: event["item"].update(waiting_for=t.a))
    assert is_rejected("done", lambda event: event["item"].update(phase="cancelled"))
    assert is_rejected("done", lambda event: event["item"].update(percent=101))
    assert is_rejected("done", lambda event: event.update(at=f"{early:%FT%T}.000Z"))


@scenario
def target_dies_before_its_turn(t):
    t.create([t.a], [t.a])
    run = copying(t, [t.b], [t.c], options=ONE_BY_ONE)
    t.kill(t.c)
    run.control(*FAST)
    t.shows("done")
    run.says(f"Broker {t.c} is down. The run waits")
    run.process.kill()
    run.exits(-9)
    run.resume()
    run.says(f"(?s)Resumed with.*Broker {t.c} is down. The run waits")
    equal(t.cluster.replicas(t.topic, 1), [t.a])
    t.revive(t.c)
    run.ends(0, "done", "done")


@scenario
def target_is_lost(t):
    t.create([t.b, t.a])
    run = copying(t, [t.a, t.c])
    t.kill(t.c)
    t.shows("stuck", t.c)
    t.change("--cancel", *t.plan(*run.entries))
    run.ends(5, "cancelled")
    run.says(f"Broker {t.c} is down, and still has the run's throttle")
    t.revive(t.c)
    run.resume()
    run.ends(5, "cancelled")


@scenario
def leader_dies(t):
    t.create([t.a, t.b])
    run = copying(t, [t.b, t.c])
    t.kill(t.a)
    run.finish()


@scenario
def only_source_dies(t):
    t.create([t.a])
    run = copying(t, [t.b])
    t.kill(t.a)
    t.shows("stuck", t.a)
    assert "no-original" in kinds(t.change("--cancel", *t.plan(*run.entries), status=3))
    t.revive(t.a)
    t.shows("copying")
    run.finish()


@scenario
def kept_replica_lags(t):
    """KRaft waits for a kept replica only if the move leaves fewer replicas."""
    t.create([t.a, t.b, *[t.controller] * t.cluster.is_kraft], records=1)
    release = hold_copies(t, t.b)
    t.suspects.add(t.b)
    t.kill(t.b)
    wait("a smaller ISR", lambda: t.b not in t.cluster.state(t.topic)["isr"])
    t.cluster.must("fill", t.topic, 1, 1200)
    run = t.start([t.b, t.c], options=())
    t.shows("stuck", t.b)
    t.revive(t.b)
    t.shows("waiting-for-replica", t.b)
    release()
    run.ends(0, "done")


@scenario
def controller_moves(t):
    t.create([t.a], [t.a], [t.a])
    run = copying(t, [t.b], [t.c], [t.b], options=ONE_BY_ONE)
    t.elect_controller()
    run.control("--throttle", "8MB")
    for partition in 0, 1:
        t.shows("done", partition=partition)
        t.elect_controller()
    run.ends(0, "done", "done", "done")


@scenario
def controller_dies(t):
    t.create([t.a])
    run = copying(t, [t.b])
    if t.cluster.is_kraft:
        leader = int(sandbox("controller"))
        sandbox("kill-controller", leader)
        run.finish()
        sandbox("start-controller", leader)
    else:
        t.kill(t.controller)
        run.finish()


@scenario
def answer_is_lost(t):
    """The controller stops answering just before the request for partition 1."""
    t.create([t.a], [t.a])
    release = hold_copies(t, t.b)
    run = copying(t, [t.b], [t.b], options=("--parallel", 1))
    run.process.send_signal(signal.SIGSTOP)
    release()
    t.shows("done")
    sandbox("pause-broker", t.controller)
    try:
        run.process.send_signal(signal.SIGCONT)
        wait("another controller",
             lambda: (t.cluster.znode("/controller") or {}).get("brokerid") in (t.a, t.b, t.c))
    finally:
        sandbox("resume-broker", t.controller)
    run.ends(0, "done", "done")
    outcomes = [record["items"][0]["outcome"] for record in t.journal()
                if (record["command"], record["phase"]) == ("reassign-partitions", "outcome")]
    assert set(outcomes) != {"taken"}, "the request was answered"
    equal(t.logs().count_starts((f"{t.topic}-1", None)), 1)


@scenario
def zookeeper_restarts(t):
    t.create([t.a], [t.a])
    run = copying(t, [t.b], [t.c], options=ONE_BY_ONE)
    sandbox("restart-zk")
    # An order would take the run from a driver that hasn't reconnected yet.
    wait("a new session", lambda: "is stale" not in run.said() or "Warning resolved" in run.said())
    run.finish()


# ---- The operator steers

@scenario
def pause(t):
    t.create([t.a], [t.a])
    run = copying(t, [t.b], [t.c], options=ONE_BY_ONE)
    run.control("--pause")
    t.has_rate(t.b, 1000)
    run.control("--continue")
    t.has_rate(t.b, 20000)
    run.control("--throttle", 30000)
    t.has_rate(t.b, 30000)
    run.finish()


@scenario
def stop(t):
    t.create([t.a], [t.a])
    run = copying(t, [t.b], [t.c], options=ONE_BY_ONE)
    run.control("--stop", *FAST)
    run.ends(4, "done", "waiting")
    equal(t.cluster.configs(), t.configs)
    run.resume()
    run.ends(0, "done", "done")


@scenario
def cancel_all(t):
    t.create([t.a, t.b], [t.a, t.c])
    run = copying(t, [t.b, t.c], [t.b, t.c], options=ONE_BY_ONE)
    t.change("--cancel", "--expect-partitions", 1)
    run.ends(5, "cancelled", "cancelled")


@scenario
def cancel_one(t):
    t.create([t.a, t.b], [t.c, t.a])
    run = copying(t, [t.b, t.c], [t.b, t.c])
    t.shows("copying", partition=1)
    t.change("--cancel", *t.plan(run.entries[0]))
    run.control(*FAST)
    run.ends(5, "cancelled", "done")


@scenario
def cancel_with_dead_original(t):
    t.create([t.a, t.b])
    run = copying(t, [t.b, t.c])
    t.kill(t.a)
    wait("a new leader", lambda: t.cluster.state(t.topic)["leader"] == t.b)
    assert "dead-original" in kinds(t.change("--cancel", *t.plan(*run.entries)))
    run.ends(5, "cancelled")


def interrupt(t, number, status):
    t.create([t.a], [t.a])
    run = copying(t, [t.b], [t.c], options=ONE_BY_ONE)
    t.change("--resume", status=3)
    run.process.send_signal(number)
    run.exits(status)
    run.resume(*FAST)
    run.ends(0, "done", "done")


SCENARIOS["sigkill"] = lambda t: interrupt(t, signal.SIGKILL, -signal.SIGKILL)
SCENARIOS["sighup"] = lambda t: interrupt(t, signal.SIGHUP, 129)
SCENARIOS["ctrl-c"] = lambda t: interrupt(t, signal.SIGINT, 130)


@scenario
def source_changes(t):
    """The run is resumed twice: with ZooKeeper if it was started without, and the reverse."""
    t.create([t.a], [t.a], [t.a], records=600)
    run = copying(t, [t.b], [t.b], [t.b], options=ONE_BY_ONE)
    run.process.kill()
    run.exits(-signal.SIGKILL)
    t.is_alone = not t.is_alone
    run.drive("--resume", run.id, "--throttle", 30000)
    t.has_rate(t.b, 30000)
    if t.cluster.version < "2.8":
        run.control(*FAST)
        answer = json.loads(run.exits(4))
        equal([item["state"] for item in answer["items"]], ["done", "waiting", "waiting"])
        equal([unmet["kind"] for unmet in answer["unmet"]], ["topics-unconfirmed"])
        assert "--same-topics" in run.said(), run.said()
    else:
        run.process.kill()
        run.exits(-signal.SIGKILL)
    t.is_alone = not t.is_alone
    run.resume(*FAST)
    run.ends(0, "done", "done", "done")


def hidden_rate(t):
    """For Kafka 2.4.1 without ZooKeeper. Odd brokers have a rate, whose value they hide."""
    source, (odd, *_), (even, *_) = (t.controller, [b for b in (t.a, t.b, t.c) if b % 2],
                                     [b for b in (t.a, t.b, t.c) if not b % 2])
    t.create([source], [source])
    refusal = t.change(*t.plan(*t.entries([odd])), "--expect-partitions", 1, *SLOW, status=3)
    assert "throttle-unreadable" in kinds(refusal), refusal
    run = copying(t, [even], [even], options=ONE_BY_ONE)
    t.has_rate(even, 20000)
    run.control("--throttle", 30000)
    t.has_rate(even, 30000)
    assert disks()[f"{t.topic}-0", even][1] < 5 << 20
    run.process.kill()
    run.exits(-signal.SIGKILL)
    run.resume(*FAST)
    run.ends(0, "done", "done")


@scenario
def two_runs(t):
    t.create([t.a], [t.c])
    first = copying(t, [t.b])
    second = t.start(entry(t.topic, [t.b], 1), options=("--throttle", 10000, "--additional"))
    t.has_rate(t.b, 10000)
    second.control("--throttle", 30000)
    t.has_rate(t.b, 20000)
    t.change("--cancel", *t.plan(*first.entries))
    first.ends(5, "cancelled")
    t.has_rate(t.b, 30000)
    second.finish()


# ---- Kafka is late, or ignores what it has accepted

def stays_throttled(t, run):
    """Without the throttle, the copy would have ended before kafops shows its second size."""
    t.shows("copying")
    time.sleep(4)
    assert disks()[f"{t.topic}-0", t.b][1] < 3 << 20
    run.finish()


@scenario
def configs_are_held(t):
    t.create([t.a])
    with debugger.held(t.b, f"kafka-{t.b}-metadata-loader-event-handler" if t.cluster.is_kraft
                       else "/config/changes-event-process-thread"):
        run = t.start([t.b])
        run.says(f"Broker {t.b} hasn't applied the throttle yet")
        equal(t.cluster.replicas(t.topic), [t.a])
    stays_throttled(t, run)


@scenario
def born_with_list(t):
    t.cluster.create(t.topic, [[t.a]], "--config", f"{FOLLOWER_LIST}=*")
    t.cluster.must("produce", t.topic, 0, 1200)
    t.configs["topics", t.topic] = {FOLLOWER_LIST: "*"}
    stays_throttled(t, t.start([t.b]))


@scenario
def list_with_empty_item(t):
    t.create([t.a])
    t.cluster.configure("topics", t.topic, f"{FOLLOWER_LIST}=[,0:{t.b}]")
    t.configs["topics", t.topic] = {FOLLOWER_LIST: f"0:{t.b}"}
    stays_throttled(t, t.start([t.b]))


@scenario
def throttle_breaks(t):
    """After the check, an empty item in the leader list makes brokers ignore the follower list."""
    t.create(*[[t.a]] * 10, records=2000)
    with debugger.held(t.b, "/config/changes-event-process-thread"):
        run = t.start(*[[t.b]] * 10, options=("--throttle", "200kB"))
        t.has_rate(t.b, 200000)
        t.cluster.configure("topics", t.topic, f"leader.replication.throttled.replicas=[,0:{t.a}]")
    t.configs["topics", t.topic]["leader.replication.throttled.replicas"] = f",0:{t.a}"
    answer = json.loads(run.exits(4))
    assert [item["state"] for item in answer["items"]].count("waiting") >= 4, answer["items"]
    equal([rate["exceeded"] for rate in answer["rates"]], [True])
    assert "--continue" in run.said() and "(exceeded)" in run.report(), run.said()
    run.resume()
    run.exits(4)
    run.resume("--continue")
    run.ends(0, *["done"] * 10)


@scenario
def controller_is_held(t):
    t.create([t.a])
    with debugger.held(t.controller, "controller-event-thread"):
        run = t.start([t.b])
        run.says("It may still execute the last request")
        t.change("--cancel", *t.plan(*run.entries), "--for", "15s", status=4)
        t.has_rate(t.b, 20000)
    run.ends(5, "cancelled")
    assert disks().get((f"{t.topic}-0", t.b), (None, 0))[1] < 3 << 20


@scenario
def topic_node_is_locked(t):
    t.create([t.a], records=10)
    sandbox("zk", "setAcl", f"/brokers/topics/{t.topic}", "world:anyone:ra")
    try:
        run = t.start([t.b], options=())
        run.says("UNKNOWN_SERVER_ERROR")
        assert "UNKNOWN_SERVER_ERROR" in run.ends(5, "failed")[0]["error"]
    finally:
        sandbox("zk", "setAcl", f"/brokers/topics/{t.topic}", "world:anyone:cdrwa")


# ---- Other tools interfere

@scenario
def other_starts(t):
    t.create([t.a], [t.a])
    release = hold_copies(t, t.b)
    PLAN.write_text(plan_text(entry(t.topic, [t.b])))
    t.cluster.execute()
    t.shows("copying")
    equal(t.shown()["owner"], None)
    ours = entry(t.topic, [t.c], 1)
    assert "other-moves" in kinds(t.change(*t.plan(ours), "--expect-partitions", 1, status=3))
    t.start(ours, options=(*FAST, "--additional")).ends(0, "done")
    release()
    t.expected[t.topic, 0] = entry(t.topic, [t.b])


@scenario
def two_accounts(t):
    """The runs don't see each other. The second must not restore the rate of the first."""
    target, source = sorted((t.a, t.b, t.c), key=lambda broker: broker % 2)[:2]
    t.create([source], [source])
    first = copying(t, [target])
    ours = entry(t.topic, [target], 1)
    folder = ("--runs-dir", t.folder / "colleague")
    options = ("--throttle", 30000, "--additional", *folder)
    assert "same --runs-dir" in t.kafops("reassign", "--json", *t.plan(ours), *options).stdout
    second = t.start(ours, options=options)
    t.shows("copying", partition=1)
    t.change("--cancel", first.id)
    first.ends(5, "cancelled")
    second.control(*FAST, *folder)
    second.ends(0, "done")


@scenario
def other_changes(t):
    t.create([t.a])
    run = copying(t, [t.b])
    t.cluster.must("reassign", t.topic, 0, t.c)
    run.ends(5, "failed")
    t.expected[t.topic, 0] = entry(t.topic, [t.c])


@scenario
def other_cancels(t):
    t.create([t.a, t.b], [t.a, t.c])
    run = copying(t, [t.b, t.c], [t.b, t.c], options=ONE_BY_ONE)
    t.cluster.must("cancel")
    run.ends(5, "cancelled", "waiting")


@scenario
def other_removes_throttles(t):
    """Kafka's tool removes the rates of all brokers, also for a plan that has ended."""
    t.create([t.a], records=3000)  # outlasts the moment without a throttle
    t.create([t.c], records=1, topic="unrelated")
    run = copying(t, [t.b])
    PLAN.write_text(plan_text(entry("unrelated", [t.c])))
    t.cluster.reassign_tool("--verify" if t.cluster.version < "2.6" else "--cancel",
                            "--reassignment-json-file", PLAN)
    run.says("was removed outside this run")
    t.has_rate(t.b, 20000)
    for key in t.configs.keys() - {("topics", t.topic)}:
        t.configs[key] = {}
    run.finish()


@scenario
def topic_is_deleted(t):
    t.create([t.a], [t.a])
    run = copying(t, [t.b], [t.c], options=ONE_BY_ONE)
    if t.cluster.is_kraft:
        t.cluster.delete(t.topic)
    else:
        t.cluster.must("put", f"/admin/delete_topics/{t.topic}", "-")
    run.ends(5, "failed", "failed")
    if not t.cluster.is_kraft:
        t.cluster.delete(t.topic)
    t.expected.clear()
    t.cluster.topics.clear()
    del t.configs["topics", t.topic]


@scenario
def topic_is_recreated(t):
    """kafops is stopped meanwhile, so no poll sees the gap. Only the first record differs."""
    again = f"{t.topic}-again"
    t.create([t.a])
    t.create([t.a], records=10, topic=again)
    run = copying(t, [t.b], entry(again, [t.b]), options=ONE_BY_ONE)
    run.process.send_signal(signal.SIGSTOP)
    t.cluster.delete(again)
    t.cluster.topics.remove(again)
    t.create([t.a], records=20, topic=again)
    run.process.send_signal(signal.SIGCONT)
    run.control(*FAST)
    assert "deleted" in run.ends(5, "done", "failed")[1]["error"]


# ---- Log dirs

def moving_dir(t):
    t.create([t.a])
    return copying(t, entry(t.topic, [t.a], log_dirs=[t.other_dir(t.a)]))


@scenario
def dir_move(t):
    run = moving_dir(t)
    lag = t.shown()["offset_lag"]
    wait("a smaller lag", lambda: t.shown()["offset_lag"] < lag)
    run.finish()


@scenario
def dir_and_broker(t):
    t.create([t.a, t.b])
    dirs = [t.other_dir(t.a), log_dir(t.c, 2)]
    run = copying(t, entry(t.topic, [t.a, t.c], log_dirs=dirs))
    run.finish()
    for options, expected in ((), dirs), (("--any-log-dir",), [dirs[0], "any"]):
        plan = json.loads(run.report("--output", "plan", *options))
        equal(plan["partitions"][0]["log_dirs"], expected)


@scenario
def dir_cancel(t):
    run = moving_dir(t)
    home = t.dir_of(t.a)
    t.change("--cancel", *t.plan(*run.entries))
    run.ends(5, "cancelled")
    t.expected[t.topic, 0]["log_dirs"] = [home]


@scenario
def dir_broker_restarts(t):
    run = moving_dir(t)
    t.kill(t.a)
    t.shows("stuck", t.a)
    t.revive(t.a)
    t.shows("copying")
    run.finish()


@scenario
def future_dir_fails(t):
    """No further move can start on the broker. Kafka continues this one after the repair."""
    run = moving_dir(t)
    t.fail_dir(t.a, t.other_dir(t.a))
    t.shows("stuck", t.a)
    run.ends(5, "failed")
    run.says("Kafka may continue the move")
    assert "dir-offline" in kinds(
        t.change(*t.plan(*run.entries), "--expect-partitions", 1, status=3))


def dir_fails(t, broker):
    t.create([t.a])
    run = copying(t, [t.b])
    wait("the new replica", lambda: (f"{t.topic}-0", t.b) in disks())
    t.fail_dir(broker, t.dir_of(broker))
    t.shows("stuck", broker)
    t.repair()
    t.shows("copying")
    run.finish()


SCENARIOS["source-dir-fails"] = lambda t: dir_fails(t, t.a)
SCENARIOS["target-dir-fails"] = lambda t: dir_fails(t, t.b)


@scenario
def disk_fills(t):
    t.create([t.a])
    t.create([t.b], records=1, topic="neighbour")
    path = disks()["neighbour-0", t.b][0]
    used = sum(size for found, size in disks().values() if found == path)
    run = copying(t, entry(t.topic, [t.b], log_dirs=[path]),
                  options=(*SLOW, "--log-dir-size", f"{t.b}:{path}={used + 30_000_000}"))
    t.cluster.must("fill", "neighbour", 1, 2900)
    assert "nearly full" in run.ends(5, "cancelled")[0]["error"]


# ---- The time left

@scenario
def time_left(t):
    t.create([t.a], records=8000)
    t.start([t.b], options=("--throttle", "1MB")).ends(0, "done")
    t.shows("done")
    times = [(seconds(event["at"]), event["item"]) for event in t.events()]
    start, end = times[0][0], times[-1][0]
    assert end - start >= 60, end - start
    readings = [(end - at, item) for at, item in times
                if at >= (start + end) / 2 and item["phase"] == "copying"]
    note(f"{t.cluster.version}: a move of {end - start:.0f} s; seconds shown/taken: " + ", ".join(
        f"{item['seconds_left']}/{taken:.0f}" for taken, item in readings))
    assert len(readings) >= 3
    for taken, item in readings:
        shown = item["seconds_left"]  # in whole seconds
        assert shown is not None and taken / 1.5 - 1 <= shown <= taken * 1.5 + 1, item
