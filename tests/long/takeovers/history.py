# SPDX-License-Identifier: Apache-2.0
"""One run with a few faults of its drivers, the orders during each, and the claims about them."""

import json
import os
import signal
from concurrent.futures import ThreadPoolExecutor

from tap import happens
from team import TARGETS

FAULTS = ("closed", "frozen", "late request", "suspended", "killed", "slow")
PAUSE_RATE = 1000
THROTTLES = (10**6, 16 * 10**6, 256 * 10**6)
PATIENCE_SECONDS = 60
END_SECONDS = 150  # after a takeover, the run watches for a late request for a minute
IN_FORCE, ONLY_SAVED = 0, 4


class Broken(Exception):
    """A claim doesn't hold."""


def require(condition, claim, seconds=PATIENCE_SECONDS):
    if not happens(condition, seconds):
        raise Broken(claim)


class History:
    def __init__(self, team, number, random):
        self.team = team
        self.kafka = team.kafka
        self.random = random
        self.faults = [FAULTS[number % len(FAULTS)], random.choice(FAULTS)]
        self.id = None
        self.throttle = THROTTLES[0]
        self.is_paused = self.is_cancelled = False
        self.n_orders = self.n_takeovers = 0

    # ---- orders ----

    def is_in_force(self):
        rates = self.kafka.rates_of_copies()
        if self.is_cancelled:
            return not rates
        most = PAUSE_RATE if self.is_paused else self.throttle
        return all(rate and most / 8 < rate <= most for rate in rates)

    def new_throttle(self):
        self.throttle = self.random.choice([rate for rate in THROTTLES if rate != self.throttle])
        return ["--control", self.id, "--throttle", str(self.throttle)]

    def next_order(self, may_cancel):
        kind = self.random.choice(["pause", "throttle", "cancel"] if may_cancel else ["pause", "throttle"])
        if kind == "cancel":
            self.is_cancelled = True
            self.kafka.raise_epochs()
            return ["--cancel", self.id]
        if kind == "throttle":
            return self.new_throttle()
        self.is_paused = True
        return ["--control", self.id, "--pause"]

    def give(self, account, order):
        self.n_orders += 1
        status, _ = account.reassign(*order, "--timeout", f"{PATIENCE_SECONDS}s")
        if status != IN_FORCE:
            raise Broken(f"an account that reaches the cluster can steer the run, but the status is {status}")
        if not self.is_in_force():
            raise Broken(f"exit status 0 means in force, but the rates are {self.kafka.rates_of_copies()}")

    def give_at_once(self, accounts, order):
        with ThreadPoolExecutor() as threads:
            for future in [threads.submit(self.give, account, order) for account in accounts]:
                future.result()

    # ---- faults ----

    def hold_a_request(self, owner, colleague):
        owner.tunnel.become("armed")
        status, output = colleague.reassign(*self.new_throttle(), "--timeout", "4s")
        if status != ONLY_SAVED or "isn't in force" not in output:
            raise Broken("an order whose request is held up is reported as not in force")

    def begin(self, fault, driver, owner, colleague):
        self.team.tell(f"{fault}: process {driver} of {owner.name}")
        if fault == "late request":
            self.hold_a_request(owner, colleague)
        elif fault in ("suspended", "killed"):
            os.kill(driver, signal.SIGSTOP if fault == "suspended" else signal.SIGKILL)
        else:
            owner.tunnel.become(fault)
        if fault == "killed":
            require(lambda: not self.team.driver(), "the driver dies")

    def revive(self, fault, driver, owner):
        self.team.tell("the fault ends")
        owner.tunnel.become("open")
        if fault == "suspended":
            os.kill(driver, signal.SIGCONT)
        if fault != "slow":
            require(lambda: driver not in self.team.processes(), "a driver that has lost its run ends")

    def suffer(self, fault, may_cancel):
        driver = self.team.driver()
        owner = self.team.account_of(driver)
        colleague = next(account for account in self.team.accounts if account is not owner)
        self.begin(fault, driver, owner, colleague)
        order = self.next_order(may_cancel)
        is_race = fault in ("suspended", "frozen") and not self.is_cancelled and self.random.random() < 0.5
        self.give_at_once([colleague, colleague] if is_race else [colleague], order)
        if fault == "slow" and not self.is_cancelled and self.team.driver() != driver:
            raise Broken("a driver that is merely slow keeps its run")
        if fault == "slow" and not self.is_cancelled:
            self.go_on()
        if fault not in ("slow", "killed"):
            self.n_takeovers += 1
            if not self.is_cancelled and not self.team.driver():
                raise Broken("after a takeover, the run goes on in a new process")
        n_requests = self.kafka.store.n_requests
        self.revive(fault, driver, owner)
        require(lambda: self.kafka.store.n_requests > n_requests + 20 or not self.team.driver(),
                "the brokers get further requests, after the late ones")
        require(self.is_in_force, "a late request undoes no order")

    # ---- the run ----

    def go_on(self):
        account = self.random.choice(self.team.accounts)
        if not self.team.driver():
            account.reassign("--resume", self.id, "--detach")
        if self.is_paused:
            self.is_paused = False
            self.give(account, ["--control", self.id, "--continue"])
        require(self.kafka.moving, "the run moves a partition")

    def start(self):
        entries = [{"topic": "orders", "partition": number, "replicas": [to]}
                   for number, to in TARGETS.items()]
        plan = self.team.folder / "plan.json"
        plan.write_text(json.dumps({"partitions": entries}))
        self.team.accounts[0].reassign("--reassignment-json-file", str(plan), "--expect-partitions", "4",
                                       "--throttle", str(self.throttle), "--parallel", "2", "--detach")
        self.id = self.team.run_file()["id"]

    def has_ended(self):
        if not self.is_cancelled:
            self.kafka.finish_moves()
        return self.team.run_file()["ended_at"]

    def play(self):
        self.start()
        for index, fault in enumerate(self.faults):
            self.go_on()
            self.suffer(fault, may_cancel=index == len(self.faults) - 1)
        if not self.is_cancelled:
            self.go_on()
        require(self.has_ended, "the run ends by itself", END_SECONDS)
        require(lambda: not self.team.processes(), "no process stays")
        states = {part["state"] for part in self.team.run_file()["partitions"]}
        if states != {"cancelled" if self.is_cancelled else "done"} or self.kafka.moving():
            raise Broken(f"the run ends as ordered, but its partitions are {states}")
        if self.kafka.throttles():
            raise Broken(f"no throttle stays, but the cluster has {self.kafka.throttles()}")
