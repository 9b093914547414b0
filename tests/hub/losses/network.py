"""A hub's bucket has versioning, and is behind a bad network."""

import json
import os
import random
import subprocess
import time
import unittest
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from harness import PATIENCE_S, Case, Home, until
from hubs import Hub, seconds
from ledgers import Ledger
from seaweed import Fault, Proxy, Seaweed
from subjects import Mailbox, Phone, Profile

SEED = os.environ.get("SEED", "1")
RESTORES = 6
BUSY_S = 60
CUT_SHARE = 0.2
EXIT_USAGE, EXIT_NETWORK = 2, 6


def bad_network(number: int) -> Callable[[str], Fault]:
    """Its busy minute begins at another request for each number: the first listing, the backup, or the journal."""
    draw, requests = random.Random(f"{SEED} {number}"), list[float]()
    first = [0, 1, 2, 4, 8, 16][number]

    def choose(_: str) -> Fault:
        requests.append(time.monotonic())
        if len(requests) > first and requests[-1] - requests[first] < BUSY_S:
            return "busy"
        return "cut" if draw.random() < CUT_SHARE else None

    return choose


class Network(Case):
    def setUp(self) -> None:
        super().setUp()
        self.storage = Seaweed(self)
        self.proxy = Proxy(self, self.storage)
        self.proxy.use()
        self.hub = Hub(self, self.storage)
        self.ledger = Ledger(self.hub)
        self.hub.set_up()

    def catch_up(self) -> None:
        now = time.time()
        time.sleep(0.002)
        Mailbox(self.hub).advance()
        until("the replica catches up", lambda: seconds(self.hub.replica()["replicated"]) >= now)

    def restore(self, name: str, proxy: Proxy, *options: str) -> subprocess.CompletedProcess[str]:
        restore = ("--json", "node", "restore", self.storage.destination, "--passphrase-file", str(self.hub.passphrase))
        command, env = Home(self, name).command(*restore, *options), os.environ | proxy.variables
        return subprocess.run(command, check=False, input="", capture_output=True, text=True, env=env, timeout=4 * PATIENCE_S)

    def assert_nothing_is_restored(self, name: str, done: subprocess.CompletedProcess[str], code: int) -> str:
        self.assertEqual(done.returncode, code, done)
        self.assertEqual(list((self.folder / name).glob("*")), [])
        return done.stdout + done.stderr

    def test_a_network_fault_is_never_taken_for_damage(self) -> None:
        hub = self.hub
        for _ in range(8):
            self.ledger.add(Profile, 2)
            self.ledger.add(Phone, 3)
            self.catch_up()
        self.ledger.add(Profile, 3)
        self.catch_up()
        hub.node.stop()
        whole = json.loads(self.restore("whole", self.proxy).stdout)["journal_until"]
        self.assertTrue(whole)

        bad = [Proxy(self, self.storage, bad_network(number)) for number in range(RESTORES)]
        outages: dict[str, Callable[[str], Fault]] = {
            "listing": lambda _: "busy",
            "backup": lambda path: "busy" if ".age" in path else None,
            "journal": lambda path: "busy" if "-journal" in path else None,
            "segment": lambda path: "cut" if "2.seg" in path else None,
            "log": lambda path: "busy" if "-endings" in path else None,
        }
        with ThreadPoolExecutor(RESTORES + len(outages)) as pool:
            completed = [pool.submit(self.restore, f"bad-{number}", proxy) for number, proxy in enumerate(bad)]
            failed = {
                name: pool.submit(self.restore, name, Proxy(self, self.storage, choose), "--cautious", "--yes")
                for name, choose in outages.items()
            }
        for proxy, restore in zip(bad, completed, strict=True):
            self.assertEqual(restore.result().returncode, 0, restore.result())
            self.assertEqual(json.loads(restore.result().stdout)["journal_until"], whole)
            self.assertIn("busy", proxy.faults)
        self.assertGreater(sum(proxy.faults.count("cut") for proxy in bad), RESTORES)
        for name, restore in failed.items():
            with self.subTest(outage=name):
                said = self.assert_nothing_is_restored(name, restore.result(), EXIT_NETWORK)
                self.assertRegex(said, "the network .* try again")
                self.assertNotRegex(said, "altered|--cautious")

        # A cautious restore asks. With the bucket's log of endings, it keeps the profiles that have not ended.
        said = self.assert_nothing_is_restored("asked", self.restore("asked", self.proxy, "--cautious"), EXIT_USAGE)
        self.assertRegex(said, "(?s)the hub returns to .* add --yes")
        self.assertTrue(json.loads(hub.restore("--cautious", "--yes").stdout)["log_until"])
        hub.start()
        self.ledger.check()

    def test_what_ended_after_a_backup_stays_ended_without_the_journal(self) -> None:
        hub = self.hub
        self.ledger.add(Profile, 2)
        withdrawn = self.ledger.add(Profile, 2)
        hub.ask("replica", "--restart")
        withdrawn.advance()
        hub.node.stop()
        Proxy(self, self.storage, lambda path: "denied" if "-journal" in path else None).use()
        done = hub.restore("--cautious", "--yes")
        self.assertIn("the rest of the journal is dropped", done.stderr)
        self.assertTrue(json.loads(done.stdout).get("log_until"), done)
        hub.start()
        self.ledger.check()

    def test_deleted_objects_are_in_no_version_or_the_check_says_so(self) -> None:
        hub = self.hub
        self.ledger.add(Phone, 6)
        self.catch_up()
        erased = {key for key, _ in self.storage.versions() if key.endswith(".seg")}
        self.assertTrue(erased)

        self.proxy.choose = lambda path: "denied" if "versions" in path else None
        hub.home.run("hub", "replica", "--restart", code=1)
        self.assertLessEqual(erased, {key for key, is_current in self.storage.versions() if not is_current})
        [check] = [row for row in hub.home.json("doctor", code=1)["checks"] if row["check"] == "hub-backup"]
        self.assertEqual(check["state"], "wrong")
        self.assertIn("the bucket keeps old versions", check["found"])

        self.proxy.choose = lambda _: None
        hub.ask("replica", "--restart")
        self.catch_up()
        hub.node.stop()
        self.assertEqual([key for key, is_current in self.storage.versions() if key in erased or not is_current], [])
        hub.recover()
        self.ledger.check()


if __name__ == "__main__":
    unittest.main()
