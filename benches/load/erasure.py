#!/usr/bin/env -S python3 -B
"""Measures one erasure among 120 MB of CVs, at a hub with a replica. It fails if the hub writes 5 MB or more.

It needs Linux, openssl, blake3, cbor2 and cryptography.
"""

import argparse
import os
import re
import shutil
import tempfile
from pathlib import Path

import members
from association import SIZES, Association, certify
from homes import Home, Node, until
from replica import turn_backups_on, wait_for_replica

# The one who asks for erasure, and the others.
CV_BYTES = [50_000] + [3_000_000] * 40
WRITTEN_BYTES_MAX = 5_000_000


def written_by(node: Node) -> int:
    """To files and sockets."""
    return int(re.findall(r"wchar: (\d+)", Path(f"/proc/{node.pid}/io").read_text())[0])


def bytes_below(folder: Path) -> int:
    return sum(file.stat().st_size for file in folder.rglob("*") if file.is_file())


def measure(program: Path, folder: Path) -> int:
    association = Association(program, folder, SIZES[0]._replace(port=19_450))
    link, replica, cv = association.set_up(), folder / "backups", folder / "cv.pdf"
    turn_backups_on(association)
    trade = members.occupations(association.hub)[0]
    with association.hub.up() as node:
        employer = association.workspace(0)
        association.post(employer, trade)
        until("the job is on the board", lambda: trade["label"].title() in association.site.page("/"))

        def has_cv(number: int) -> bool:
            return employer.send(f"/api/v1/inquiries/{number}/cv")[0] == 200

        def apply(number: int, size: int) -> Home:
            person = Home(program, folder / f"applicant{number}").init(association.authority)
            person.run("join", link)
            person.run("profile", "--claim", "first aid=3")
            cv.write_bytes(os.urandom(size))
            reply = ("--name", f"Sample Applicant {number}", "--contact", f"applicant{number}@example.org", "--cv", cv)
            person.run("job", "apply", trade["label"], "--send", "--bare", *reply)
            # Each command sends what still waits.
            until("the CV arrives", lambda: has_cv(number) or person.run("inquiry", "inbox") is None)
            return person

        leaver = apply(1, CV_BYTES[0])
        for number, size in enumerate(CV_BYTES[1:], 2):
            shutil.rmtree(apply(number, size).path)
        node.settle()
        wait_for_replica(association)
        stored = bytes_below(association.hub.path / "workspaces")
        before, replicated = written_by(node), bytes_below(replica)
        leaver.run("withdraw", "--all")
        until("her CV is erased", lambda: not has_cv(1))
        node.settle()
        wait_for_replica(association)
        written, added = written_by(node) - before, bytes_below(replica) - replicated
        assert has_cv(2), "another CV was erased"
    print("| the workspace, MB | written, MB | added to the replica, MB |\n|---|---|---|")
    print(f"| {stored / 1e6:.0f} | {written / 1e6:.1f} | {added / 1e6:.2f} |")
    return written


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="PROGRAM", type=Path)
    program = parser.parse_args().program.resolve()
    with tempfile.TemporaryDirectory() as folder:
        certify(Path(folder))
        (own := Path(folder) / "association").mkdir()
        written = measure(program, own)
    assert written < WRITTEN_BYTES_MAX, f"the erasure wrote {written:,} bytes"


if __name__ == "__main__":
    main()
