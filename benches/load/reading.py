#!/usr/bin/env -S python3 -B
"""Measures a confirmed employer's search at a hub whose profiles are for employers, and at one where the same are public.

A tenth of the first hub's members hide from that employer, and a tenth from another. It needs Linux, openssl, cbor2 and
cryptography. The hubs are filled faster if TMPDIR is in memory.
"""

import argparse
import json
import statistics
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import members
from association import Association, Size, certify
from homes import Home, Node

Figures = dict[str, float]
EMPLOYER = "Sample Works"
OCCUPATIONS = 100
TOP = 20


def hidden(number: int) -> list[str]:
    return {0: [EMPLOYER], 1: ["Sample Lakeside"]}.get(number % 10, [])


def search(node: Node, employer: Home, title: str) -> tuple[float, float, int]:
    """The hub's CPU time, the time of the whole command, and how many match."""
    began, before = time.monotonic(), node.cpu_ms()
    report = json.loads(employer.run("query", title, "--top", TOP, "--json"))
    times = node.cpu_ms() - before, (time.monotonic() - began) * 1000
    [hub] = report["hubs"]
    assert hub["profiles"] == "complete" and len(report["results"]) == min(TOP, hub["matched"]) > 0, hub
    return *times, hub["matched"]


def searches(node: Node, employer: Home) -> Figures:
    first = [search(node, employer, title) for title in members.TITLES]
    later = [search(node, employer, title) for title in members.TITLES * 3]
    return {
        "matches of a title": statistics.mean(matched for *_, matched in first),
        "the first search after a start, hub's CPU ms": first[0][0],
        "a new title, hub's CPU ms": statistics.median(cpu for cpu, *_ in first[1:]),
        "a repeated title, hub's CPU ms": statistics.median(cpu for cpu, *_ in later),
        "a repeated title, the whole `knack query`, ms": statistics.median(whole for _, whole, _ in later),
    }


def grow(numbers: range, trades: list[members.Record], association: Association, code: str) -> Home:
    """Adds members, and returns a new employer, which has reached no limit on reading."""
    hub, name = association.hub, f"{EMPLOYER} {numbers.stop}"
    with hub.up() as node:
        hiding: members.Hiding = hidden if association.size.name == "for employers" else lambda _: None
        members.join(association.site, code, numbers, trades, hiding)
        employer = Home(association.program, association.folder / name).init(association.authority)
        employer.run("join", hub.json("hub", "invite", "--name", name)["link"])
        node.settle()
    return employer


def started(node: Node) -> Figures:
    node.settle()
    return {"a start, until idle, hub's CPU s": node.cpu_ms() / 1000, "heap after it, MB": node.megabytes("RssAnon")}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="PROGRAM", type=Path)
    parser.add_argument("sizes", metavar="MEMBERS", type=int, nargs="*", default=[2000, 20_000])
    arguments = parser.parse_args()
    program, sizes = arguments.program.resolve(), sorted(arguments.sizes)
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor() as pool:
        certify(Path(folder))
        hubs = []
        for name, port in [("for employers", 19_470), ("public", 19_480)]:
            (Path(folder) / str(port)).mkdir()
            hubs.append(Association(program, Path(folder) / str(port), Size(name, sizes[-1], 0, 0, 0, 0, port)))
        codes = [hub.set_up().split("#")[1] for hub in hubs]
        trades = members.occupations(hubs[0].hub, OCCUPATIONS)
        columns: dict[str, Figures] = {}
        for start, size in zip([0, *sizes], sizes, strict=False):
            employers = list(pool.map(partial(grow, range(start, size), trades), hubs, codes))
            with hubs[0].hub.up() as one, hubs[1].hub.up() as other:
                starts = list(pool.map(started, (one, other)))
                for hub, node, employer, figures in zip(hubs, (one, other), employers, starts, strict=True):
                    columns[f"{size:,} {hub.size.name}"] = figures | searches(node, employer)
    print(f"| | {' | '.join(columns)} |\n|---|{'---|' * len(columns)}")
    for name in next(iter(columns.values())):
        print(f"| {name} | {' | '.join(f'{round(column[name], 1):g}' for column in columns.values())} |")


if __name__ == "__main__":
    main()
