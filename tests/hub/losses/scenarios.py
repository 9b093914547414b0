"""A hub loses its disk, and its replica is damaged, unreachable or shared. `run` starts this once for each storage."""

import json
import os
import random
import re
import shutil
import time
import unittest
from functools import partial

from harness import Case, Home, until
from hubs import Hub, seconds
from ledgers import Ledger
from storages import S3, Folder
from subjects import KINDS, OPEN_JOB, Certificate, Fact, Job, Mailbox, Organisation, Phone, Profile
from vaults import Vault

STORAGE = os.environ["STORAGE"]
SEED = os.environ.get("SEED", "1")
# Only the long run depends on the speed of the machine.
IS_LONG = bool(os.environ["LONG"])
LOSSES = 20 if IS_LONG else 2
LOAD_S_MAX = 11 if IS_LONG else 2
LOST_S_MAX = 5
# An ending that was answered sooner has not given up waiting for its segment.
ENDING_WAIT_S = 2


def must_hold(restored: float, killed: float, fact: Fact) -> bool:
    if IS_LONG:
        return fact.is_ending or fact.confirmed < max(restored, killed - LOST_S_MAX)
    return fact.confirmed < restored or (fact.is_ending and fact.confirmed - fact.asked < ENDING_WAIT_S)


class Replicated(Case):
    OPTIONS: tuple[str, ...] = ()

    def setUp(self) -> None:
        super().setUp()
        self.storage = {"Folder": Folder, "S3": S3}[STORAGE](self)
        self.hub = Hub(self, self.storage)
        self.ledger = Ledger(self.hub)
        self.hub.set_up(*self.OPTIONS)

    def catch_up(self) -> float:
        """Waits until the hub says that all so far is replicated. A write follows, since an idle hub writes no segment."""
        now = time.time()
        time.sleep(0.002)
        Mailbox(self.hub).advance()
        try:
            until("the replica catches up", lambda: seconds(self.hub.replica()["replicated"]) >= now, 0.5)
        except AssertionError as error:
            error.add_note(f"{self.hub.replica()}\n{self.hub.node.output()}")
            raise
        return now

    def assert_a_loss_costs_nothing(self) -> None:
        self.catch_up()
        self.hub.kill()
        self.hub.recover()
        self.ledger.check()


class Losses(Replicated):
    OPTIONS = ("--workspaces", "work.localhost")

    def test_what_was_confirmed_outlasts_the_disk(self) -> None:
        hub, self.draw = self.hub, random.Random(f"{STORAGE} {SEED}")
        hub.open_workspaces()
        job, certificate, graduate = Job(hub), Certificate(hub), Home(self, "graduate").init(hub.ca)
        job.name = OPEN_JOB
        job.save()
        job.post()
        certificate.issue()
        graduate.run("join", hub.link)
        graduate.run("import", certificate.pickup["code"])
        until("she has collected it", lambda: graduate.run("inquiry", "inbox") and self.unrevoked(graduate) == ["PASS"])
        for kind in KINDS:
            self.ledger.add(kind, len(kind.STEPS) - 1)
            self.ledger.add(kind, len(kind.STEPS))
        self.replicated, self.checked = self.catch_up(), 0.0

        ages = [age for number in range(1, LOSSES + 1) for age in self.lose_disk(number)]

        self.ledger.check()
        self.assertTrue(job.is_shown(2))
        self.assertEqual(self.unrevoked(graduate), ["PASS"])
        certificate.end()
        until("her copy is revoked", lambda: self.unrevoked(graduate) == ["FAIL"])
        facts = [fact for subject in self.ledger.subjects for fact in subject.facts]
        print(f"seed {SEED}, {LOSSES} losses: {len(facts)} facts hold, {sum(fact.is_ending for fact in facts)} of them endings")
        print(f"{len(ages)} were lost, the oldest {max(ages, default=0):.2f} s after it was confirmed")

    def unrevoked(self, holder: Home) -> list[str]:
        shutil.rmtree(holder.path / "cache", ignore_errors=True)
        return [one["unrevoked"] for one in json.loads(holder.run("--json", "credential", "list", "--fetch").stdout)]

    def lose_disk(self, number: int) -> list[float]:
        """Returns the ages of the facts that were lost."""
        if number % 5 == 1:
            self.kill_and_restart()
        load_s, is_in_backup = self.draw.uniform(0.5, LOAD_S_MAX), number % 5 == 2

        def wait() -> None:
            time.sleep(load_s)
            if is_in_backup:
                self.begin_backup()

        # An ending or a new member ships a segment at once, so only rounds without them show the usual lag.
        killed = self.ledger.kill_under_load(self.draw, wait, has_endings=number % 3 != 0)
        if is_in_backup:
            self.backup.stop()
        restored = self.hub.recover()
        self.assertGreaterEqual(restored, self.replicated)
        ages = [killed - fact.confirmed for fact in self.ledger.check(partial(must_hold, restored, killed), self.checked)]
        self.replicated, self.checked = restored, killed
        print(f"loss {number} after {load_s:.1f} s of load: {len(ages)} facts lost, the oldest {max(ages, default=0):.2f} s old")
        return ages

    def kill_and_restart(self) -> None:
        """The disk stays, so nothing may be lost. Meanwhile the operator bars an organisation without a node."""
        self.ledger.kill_under_load(self.draw, partial(time.sleep, self.draw.uniform(0.5, 2)), has_endings=True)
        self.hub.killed.clear()
        self.ledger.add(Organisation, 2)
        self.hub.start()
        self.ledger.check(since=self.checked)
        self.replicated = self.catch_up()

    def begin_backup(self) -> None:
        """Returns when its first bytes are written."""
        shutil.rmtree(folder := self.folder / "manual", ignore_errors=True)
        folder.mkdir()
        command = ("node", "backup", str(folder / "hub.age"), "--passphrase-file", str(self.hub.passphrase))
        self.backup = self.start("backup", self.hub.home.command(*command))
        until("the backup has begun", lambda: any(file.stat().st_size for file in folder.iterdir()), 0.002)


class Faults(Replicated):
    def write(self) -> None:
        self.ledger.add(Phone, 3)
        self.ledger.add(Profile, 3)
        self.ledger.add(Organisation, 2)

    def test_a_damaged_segment_is_named_and_a_cautious_restore_keeps_what_precedes_it(self) -> None:
        hub = self.hub
        self.write()
        self.catch_up()
        good = self.storage.segments()[-1]
        for _ in range(3):
            self.catch_up()
        hub.node.stop()
        middle, *_, last = [file for file in self.storage.segments() if file > good]
        for file in [middle, last] if IS_LONG else [middle]:
            whole = file.read_bytes()
            half = len(whole) // 2
            damages = {
                "truncated": whole[:half],
                "empty": b"",
                "altered": whole[:half] + bytes([whole[half] ^ 1]) + whole[half + 1 :],
                "replaced by an earlier one": good.read_bytes(),
            }
            for name, damaged in damages.items():
                with self.subTest(damage=name, is_last=file == last):
                    file.write_bytes(damaged)
                    self.assert_refused(file.name)
            file.write_bytes(whole)
        middle.unlink()
        self.assert_refused(middle.name)

        self.assertIn(middle.name, hub.restore("--cautious", code=2).stdout)
        hub.recover("--cautious", "--yes")
        self.ledger.check()
        self.write()
        self.assert_a_loss_costs_nothing()

    def assert_refused(self, segment: str) -> None:
        self.storage.reload()
        done = self.hub.restore(code=1)
        self.assertIn(segment, done.stdout + done.stderr)
        self.assertEqual(list(self.hub.home.path.glob("*")), [])

    def test_an_outage_stops_no_request_and_the_replica_catches_up(self) -> None:
        hub = self.hub
        self.catch_up()
        self.storage.stop()
        self.write()
        until("the failure is reported", lambda: hub.replica()["failure"], 0.5)
        until("segments wait", lambda: hub.replica()["waiting_bytes"])
        hub.kill()
        hub.start()
        self.ledger.add(Phone, 3)
        self.storage.start()
        until("the failure is over", lambda: not hub.replica()["failure"], 0.5)
        self.assert_a_loss_costs_nothing()

    def test_a_loss_during_the_daily_backup_costs_nothing(self) -> None:
        hub, files, draw = self.hub, self.storage.files, random.Random(SEED)
        ballast = self.ledger.add(Mailbox, 1)
        for action in Vault().save(b"sample", 96 if IS_LONG else 16):
            ballast.order(action)
        for delay_s in [0, *(draw.uniform(0, 0.5) for _ in range(3 if IS_LONG else 0))]:
            self.write()
            self.catch_up()
            hub.node.stop()
            # Their names say when the next one is due.
            for file in sorted(files.glob("hub-*.age")):
                file.rename(files / re.sub(r"\d{4}(?=-\d\d-\d\dT)", lambda year: str(int(year[0]) - 1), file.name))
            self.storage.reload()
            has_new_file = partial(lambda before: set(files.iterdir()) - before, set(files.iterdir()))
            hub.node = self.start("hub", hub.home.command("up", "--no-page"))
            until("the backup has begun", has_new_file, 0.002)
            time.sleep(delay_s)
            hub.kill()
            hub.recover()
            self.ledger.check()

    def test_a_command_without_a_node_is_replicated(self) -> None:
        self.hub.node.stop()
        self.ledger.add(Organisation, 2)
        self.hub.recover()
        self.ledger.check()

    def test_both_copies_of_a_hub_notice_the_other(self) -> None:
        hub, copy = self.hub, Hub(self, self.storage, "copy")
        self.write()
        self.catch_up()
        hub.node.stop()
        copy.restore()
        hub.start()
        copy.edit("hub.toml", f":{hub.port}", f":{copy.port}")
        copy.edit("config.toml", f"/{hub.node_port}", f"/{copy.node_port}")
        copy.link = hub.link
        copy.start()

        def both_notice() -> bool:
            self.ledger.add(Mailbox, 1)
            Mailbox(copy).advance()
            return all(one.replica()["has_second_copy"] for one in (hub, copy))

        until("both copies notice", both_notice, 3)
        for one in (hub, copy):
            [check] = [row for row in one.home.json("doctor", code=1)["checks"] if row["check"] == "hub-replica"]
            self.assertEqual(check["state"], "wrong")
            self.assertIn("a second copy of this hub", check["found"])

        copy.node.stop()
        hub.ask("replica", "--restart", "--discard-other-copy")
        self.assertFalse(hub.replica()["has_second_copy"])
        self.assert_a_loss_costs_nothing()


if __name__ == "__main__":
    unittest.main()
