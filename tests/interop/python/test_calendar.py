"""The calendar files of an interview, at each step and from both sides, as Python's icalendar reads them.

All people are sample data.
"""
# mypy: allow-untyped-calls

import os
import subprocess
import tempfile
import time
import unittest
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest import mock

import icalendar
from knack import Home

EMPLOYER = "Sample Clinic; Süd: A, B"
PLACE = "https://call.example/join?a=1,2;b=".ljust(2000, "x")
# The programs' wall clock is ahead by as many seconds as a file has bytes.
CLOCK = """
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
int clock_gettime(clockid_t clock, struct timespec *time) {
    static int (*real)(clockid_t, struct timespec *);
    if (!real) real = dlsym(RTLD_NEXT, "clock_gettime");
    struct stat file;
    int failed = real(clock, time);
    if (!failed && clock == CLOCK_REALTIME && !stat(getenv("CLOCK_FILE"), &file)) time->tv_sec += file.st_size;
    return failed;
}
"""


def until(look: Callable[[], object]) -> None:
    for _ in range(300):
        if look():
            return
        time.sleep(0.1)
    raise AssertionError("waited in vain")


class Interviews(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        library, self.clock = self.folder / "clock.so", self.folder / "ahead"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, "-xc", "-", "-ldl"], input=CLOCK, text=True, check=True)
        self.enterContext(mock.patch.dict(os.environ, LD_PRELOAD=str(library), CLOCK_FILE=str(self.clock)))
        self.clinic, self.nurse = clinic, nurse = Home(), Home()
        addresses: list[str] = []
        for home in (clinic, nurse):
            home.succeed("node", "config", "set", "network.upnp", "false")
            node = home.up(*addresses)
            self.addCleanup(node.stop)
            addresses.append(node.address)
        nurse.succeed("profile", "--claim", "wound care=3")
        nurse.succeed("publish")
        clinic.succeed("inquiry", "organisation", "--name", EMPLOYER, "--contact", "jobs@clinic.example")
        until(lambda: clinic.succeed("query", "wound care")["results"])
        clinic.succeed("inquiry", "send", "1", "--role", "Nurse")
        until(lambda: nurse.succeed("inquiry", "inbox"))
        nurse.succeed("inquiry", "accept", "1", "--bare", "--name", "Sam Example")
        until(lambda: clinic.succeed("inquiry", "show", "1")["letters"])

    def step(self, by: Home, options: list[str], method: str, status: str, start: datetime) -> tuple[str, int]:
        """Takes a step, and checks both parties' files. Returns their UID and SEQUENCE."""
        by.succeed("inquiry", "interview", "1", *options)
        letters = len(by.succeed("inquiry", "show", "1")["letters"])
        other = self.nurse if by is self.clinic else self.clinic
        until(lambda: len(other.succeed("inquiry", "show", "1")["letters"]) == letters)
        versions = set()
        for home in (by, other):
            file = self.folder / "interview.ics"
            home.succeed("inquiry", "interview", "1", "--calendar", file)
            calendar = icalendar.Calendar.from_ical(file.read_bytes())
            [event] = calendar.events
            self.assertEqual((calendar["METHOD"], event["STATUS"], calendar.errors, event.errors), (method, status, [], []))
            self.assertEqual((event.start, event.duration, event.location), (start, timedelta(minutes=45), PLACE))
            self.assertEqual((event["ORGANIZER"], event["ORGANIZER"].name), ("mailto:no-reply@knackmesh.invalid", EMPLOYER))
            self.assertIn("DTSTAMP", event)
            versions.add((event.uid, event.sequence))
        [version] = versions
        return version

    def test_an_interview_is_moved_and_held_and_a_second_one_is_cancelled(self) -> None:
        now = datetime.now(UTC).replace(second=0, microsecond=0)
        planned, moved, second = (now + timedelta(minutes=minutes) for minutes in (3000, 20, 9000))

        def propose(by: Home, start: datetime) -> tuple[str, int]:
            return self.step(by, ["--at", start.isoformat(), "--where", PLACE], "PUBLISH", "TENTATIVE", start)

        def accept(by: Home, start: datetime) -> tuple[str, int]:
            return self.step(by, ["--accept"], "PUBLISH", "CONFIRMED", start)

        clinic, nurse = self.clinic, self.nurse
        first = [propose(clinic, planned), accept(nurse, planned), propose(nurse, moved), accept(clinic, moved)]
        self.clock.write_bytes(bytes(2 * 3600))
        later = [propose(clinic, second), accept(nurse, second), self.step(nurse, ["--cancel"], "CANCEL", "CANCELLED", second)]
        for versions in (first, later):
            uids, sequences = zip(*versions, strict=True)
            self.assertEqual((len(set(uids)), list(sequences)), (1, sorted(set(sequences))))
        self.assertNotEqual(first[0][0], later[0][0])
