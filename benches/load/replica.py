#!/usr/bin/env -S python3 -B
"""Measures what `[backup]` costs a hub: write throughput, and memory during a backup.

It needs Linux, openssl, blake3, cbor2 and cryptography, and 4 GB in TMPDIR, which should be on a real disk.
"""

import argparse
import os
import random
import statistics
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import NamedTuple

from association import SIZES, Association, certify
from homes import Browser, Node, until
from members import Member, Record, ask, exchange
from vaults import BLOCK_BYTES, Vault

ROUNDS = 6
CONNECTIONS = 8
# So many that none of them reaches a mailbox's rate limit.
WRITERS = 400
# The bytes of a write, and how often each member writes in a round.
LOADS = [(1024, 12), (BLOCK_BYTES, 3)]


class Round(NamedTuple):
    writes_per_s: float
    cpu_ms_per_write: float
    catching_up_s: float


def turn_backups_on(association: Association) -> None:
    """With the passphrase that the hub chooses."""
    (folder := association.folder / "backups").mkdir()
    association.hub.run("hub", "set-up", f"localhost:{association.size.port}", "--backup-to", folder)


def wait_for_replica(association: Association) -> None:
    def is_current() -> bool:
        status = association.hub.json("hub", "replica")
        assert not status["failure"], status
        return bool(status["backed_up"]) and not status["waiting_bytes"]

    if (association.folder / "backups").exists():
        until("the replica is current", is_current)


class Writers:
    """Members who save their vaults without a pause."""

    def __init__(self, association: Association, node: Node, link: str) -> None:
        self.association, self.node = association, node
        self.members = [(Member(os.urandom(32)), Vault()) for _ in range(WRITERS)]
        info = ask(association.site, "info")["info"]
        for member, _ in self.members:
            ask(association.site, member.order(info, member.opening(info, link.split("#")[1])))
        wait_for_replica(association)

    def send(self, orders: list[Record]) -> None:
        site = Browser(self.association.site.origin, self.association.authority)
        for order in orders:
            answer = exchange(site, order)
            assert "done" in answer, answer

    def measure(self, size: int, times: int) -> Round:
        info = ask(self.association.site, "info")["info"]
        shares = [self.members[first::CONNECTIONS] * times for first in range(CONNECTIONS)]
        signed = [[member.order(info, vault.save(os.urandom(size))[0]) for member, vault in share] for share in shares]
        began, cpu_ms, writes = time.monotonic(), self.node.cpu_ms(), WRITERS * times
        with ThreadPoolExecutor(CONNECTIONS) as pool:
            list(pool.map(self.send, signed))
        ended = time.monotonic()
        wait_for_replica(self.association)
        return Round(writes / (ended - began), (self.node.cpu_ms() - cpu_ms) / writes, time.monotonic() - ended)


def association_in(program: Path, folder: Path, number: int) -> Association:
    (own := folder / str(number)).mkdir()
    return Association(program, own, SIZES[0]._replace(port=19_430 + 2 * number))


def throughput(program: Path, folder: Path, has_log: bool = True) -> None:
    plain, journaled = association_in(program, folder, 0), association_in(program, folder, 1)
    links = plain.set_up(), journaled.set_up()
    turn_backups_on(journaled)
    if has_log:
        # One backup begins the log of endings, so the hubs differ by the journal alone.
        (passphrase := folder / "passphrase").write_text("a sample passphrase")
        plain.hub.run("node", "backup", folder / "once.age", "--passphrase-file", passphrase)
    print("\n| bytes | writes a second, without; with | cost (range) | CPU ms a write, without; with | catching up, s |")
    print("|---|---|---|---|---|")
    with plain.hub.up() as first, journaled.hub.up() as second:
        hubs = Writers(plain, first, links[0]), Writers(journaled, second, links[1])
        for size, times in LOADS:
            rounds: dict[Writers, list[Round]] = {hub: [] for hub in hubs}
            # The stores grow to their size before anything counts.
            for hub in hubs:
                hub.measure(size, 1)
            for number in range(ROUNDS):
                for hub in reversed(hubs) if number % 2 else hubs:
                    rounds[hub].append(hub.measure(size, times))
            costs = [100 * (1 - on.writes_per_s / off.writes_per_s) for off, on in zip(*rounds.values(), strict=True)]
            off, on = (Round(*map(statistics.median, zip(*own, strict=True))) for own in rounds.values())
            print(
                f"| {size:,} | {off.writes_per_s:,.0f}; {on.writes_per_s:,.0f}",
                f"| {statistics.median(costs):.0f} % ({min(costs):.0f} to {max(costs):.0f})",
                f"| {off.cpu_ms_per_write:.2f}; {on.cpu_ms_per_write:.2f} | {on.catching_up_s:.1f} |",
                flush=True,
            )
        print(f"\nPeak resident memory: {first.megabytes('VmHWM'):.0f} MB without, {second.megabytes('VmHWM'):.0f} MB with.")


def save_vaults(site: Browser, members: list[Member]) -> None:
    """40 to 100 kB each. Every tenth also has a CV of 512 KiB."""
    draw, info = random.Random(7), ask(site, "info")["info"]
    for number, member in enumerate(members):
        for action in Vault().save(draw.randbytes(draw.randint(40_000, 100_000)), 0 if number % 10 else 4):
            assert "done" in ask(site, member.order(info, action))


def report_peak(name: str, node: Node, work: Callable[[], object]) -> None:
    """Prints the peak since the start or the last report."""
    began = time.monotonic()
    work()
    print(f"| {name} | {node.megabytes('VmHWM'):.0f} | {time.monotonic() - began:.1f} |", flush=True)
    Path(f"/proc/{node.pid}/clear_refs").write_text("5")


def memory(program: Path, folder: Path) -> None:
    association = association_in(program, folder, 2)
    hub, members = association.hub, association.build()
    print(f"\n| {len(members):,} members | peak resident memory, MB | s |\n|---|---|---|")
    with hub.up() as node:
        report_peak("a start without `[backup]`, and saving the vaults", node, lambda: save_vaults(association.site, members))
    turn_backups_on(association)
    file, passphrase = folder / "manual.age", folder / "passphrase"
    passphrase.write_text("a sample passphrase that is stretched")

    def use() -> None:
        node.settle()
        recruiter = association.recruiter()
        until("members are found", lambda: "Close match" in recruiter.post("/find", skill="welder"))
        for path in ("/hire", "/inbox", "/inbox/1"):
            recruiter.page(path)

    def write_base() -> None:
        before = hub.json("hub", "replica")["backed_up"]
        hub.run("hub", "replica", "--restart")
        until("the base is written", lambda: hub.json("hub", "replica")["backed_up"] not in (None, before))

    with hub.up() as node:
        report_peak("a start with its daily backup", node, lambda: wait_for_replica(association))
        report_peak("a recruiter signs in, searches and reads", node, use)
        report_peak("another daily backup, by `knack hub replica --restart`", node, write_base)
        report_peak("`knack node backup`", node, lambda: hub.run("node", "backup", file, "--passphrase-file", passphrase))
    print(f"\nThe backup has {file.stat().st_size / 1e6:.0f} MB.")


def main() -> None:
    parts: dict[str, Callable[[Path, Path], None]] = {
        "journal": throughput,
        "journal-and-log": partial(throughput, has_log=False),
        "memory": memory,
    }
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="PROGRAM", type=Path)
    parser.add_argument("--only", choices=parts)
    arguments = parser.parse_args()
    for name in [arguments.only] if arguments.only else parts:
        with tempfile.TemporaryDirectory() as folder:
            print(f"\n## {name}")
            certify(Path(folder))
            parts[name](arguments.program.resolve(), Path(folder))


if __name__ == "__main__":
    main()
