#!/usr/bin/env -S python3 -B
"""Measures programs as the hub of a sample association, at two sizes. It needs Linux, openssl, cbor2 and cryptography.

The first program builds the data in FOLDER unless it is there, so name the oldest first. The data lasts seven days.
Each program runs on a copy. The two sizes run side by side, but only one at a time is sent requests.
"""

import argparse
import json
import shutil
import statistics
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from association import SIZES, Association, Size, advert, certify
from homes import Browser, Node, until
from members import TITLES

Figures = dict[str, float]
TURN = threading.Lock()


def cpu_ms(node: Node, request: Callable[[], str], expected: str, rounds: int = 9) -> float:
    """The hub's median CPU time for a request."""
    times = []
    for _ in range(rounds):
        before = node.cpu_ms()
        assert expected in request(), f"no {expected!r} from {request}"
        times.append(node.cpu_ms() - before)
    return statistics.median(times)


def delay_s(association: Association, recruiter: Browser) -> float:
    """From the applicant's command, given just after the recruiter has opened Messages, until Messages shows her text."""
    with association.applicant.up("ready\n"):
        association.applicant.run("inquiry", "inbox")
        recruiter.page("/inbox")
        time.sleep(1)
        sent = time.monotonic()
        association.applicant.run("inquiry", "message", 1, "A sample question")
        until("the message shows", lambda: "A sample question" in recruiter.page("/inbox"))
        return time.monotonic() - sent


def requests(association: Association, node: Node) -> Figures:
    recruiter, site, jobs = association.recruiter(), association.site, f"{association.size.jobs} open jobs"
    figures = {"delay of a message, s": delay_s(association, recruiter)}
    for name, browser, path, expected in [
        ("a conversation", recruiter, "/inbox/1", "Dana Sample"),
        ("Messages", recruiter, "/inbox", "Dana Sample"),
        ("Jobs", recruiter, "/hire", "Accountant"),
        ("the front page", site, "/", jobs),
        ("the board", site, "/jobs", jobs),
    ]:
        figures[f"{name}, CPU ms"] = cpu_ms(node, partial(browser.page, path), expected)
    figures["the first search for a title in a workspace, CPU ms"] = statistics.median(
        cpu_ms(node, partial(recruiter.post, "/find", skill=title), "Close match", 1) for title in TITLES
    )
    figures["a title search in a workspace, to the page, CPU ms"] = statistics.mean(
        cpu_ms(node, partial(recruiter.post, "/find", skill=title), "Close match", 3) for title in TITLES
    )
    figures["`knack query` for a title at the hub, CPU ms"] = statistics.mean(
        cpu_ms(node, partial(association.hub.run, "query", title), title, 3) for title in TITLES
    )
    text = advert(association.hub.json("skill", "show", TITLES[0]))
    number = json.loads(recruiter.api("/saved-jobs", advert=text, anywhere=True))["number"]
    [job] = [job for job in json.loads(recruiter.page("/api/v1/saved-jobs")) if job["number"] == number]
    return figures | {"matches of a job": job["counts"]["matches"]}


def measure(program: Path, folder: Path, is_upgrade: bool, size: Size) -> Figures:
    with tempfile.TemporaryDirectory(dir=folder) as copy:
        shutil.copytree(folder / size.name, copy, dirs_exist_ok=True)
        association = Association(program, Path(copy), size)
        if is_upgrade:
            with association.hub.up() as node:
                node.settle()
        with association.hub.up() as node:
            node.settle()
            restart = node.cpu_ms()
            time.sleep(60)
            figures = {"a restart, CPU s": restart / 1000, "an idle minute, CPU ms": node.cpu_ms() - restart}
            figures["heap when idle, MB"] = node.megabytes("RssAnon")
            with TURN:
                figures |= requests(association, node)
            figures["peak resident memory, MB"] = node.megabytes("VmHWM")
        return figures | {"disk, MB": sum(file.stat().st_size for file in association.hub.path.rglob("*")) / 1e6}


def build(program: Path, folder: Path) -> None:
    folder.mkdir(exist_ok=True)
    if not (folder / "cert.pem").exists():
        certify(folder)
    for size in SIZES:
        if not (folder / size.name).exists():
            unfinished = Path(tempfile.mkdtemp(dir=folder))
            Association(program, unfinished, size).build()
            unfinished.rename(folder / size.name)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", metavar="FOLDER", type=Path)
    parser.add_argument("programs", metavar="PROGRAM", type=Path, nargs="+")
    arguments = parser.parse_args()
    folder, programs = arguments.folder.resolve(), [program.resolve() for program in arguments.programs]
    build(programs[0], folder)
    for program in programs:
        with ThreadPoolExecutor() as pool:
            columns = list(pool.map(partial(measure, program, folder, program != programs[0]), SIZES))
        print(f"\n| {program} | {' | '.join(size.name for size in SIZES)} |\n|---|{'---|' * len(SIZES)}")
        for name in columns[0]:
            print(f"| {name} | {' | '.join(f'{round(column[name], 2):g}' for column in columns)} |", flush=True)


if __name__ == "__main__":
    main()
