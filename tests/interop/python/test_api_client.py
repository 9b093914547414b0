"""The HTTP API through a client that openapi-python-client generates, and its files through other people's readers.

All people are sample data.
"""
# mypy: allow-untyped-calls

import base64
import csv
import importlib
import io
import json
import re
import subprocess
import sys
import tempfile
import time
import unittest
import zipfile
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx
import icalendar
import openpyxl
from knack import INTEROP, Home

NAME = "=1+1 <b>Sam</b>; Example, Jr"
NOTE = '@SUM(A1) "calm" <script>alert(1)</script>'
PLACE = "Ward 3; ask at the desk, \\n is no line break " + "ü" * 40
CV = "Sam Example\nExperience\nNurse, 2019 - present\nSkills\nWound care, <img src=x>\n"
MAY = "read,query,publish,inquire,issue,profile,verify,trust,team,workforce,demand,profiles,export,erase,board,readers"
OF_HUBS = ("/statistics", "/board/feeds", "/readers")


def upload(name: str, text: str) -> dict[str, str]:
    return {"name": name, "bytes": base64.b64encode(text.encode()).decode()}


def comparable(value: object) -> str:
    """Python writes fractions of a second and UTC in its own way."""
    return re.sub(r'(:\d\d)(\.\d+)?(Z|\+00:00)"', r'\1"', json.dumps(value, sort_keys=True))


def until(look: Callable[[], Any]) -> Any:  # noqa: ANN401
    for _ in range(300):
        if found := look():
            return found
        time.sleep(0.1)
    raise AssertionError("waited in vain")


class Party:
    """A running node, asked through the generated client."""

    def __init__(self, *bootstrap: str, hub: bool = False) -> None:
        self.home = Home()
        self.home.succeed("node", "config", "set", "network.upnp", "false")
        self.node = self.home.up(*bootstrap, hub=hub)
        self.url = self.home.succeed("open", "--print")["url"].split("/open")[0] + "/api/v1"
        self.token = self.home.succeed("node", "token", "new", "--for", "tests", "--may", MAY)["token"]

    def __call__(self, operation: str, *path: int, body: dict[str, Any] | None = None) -> Any:  # noqa: ANN401
        """The response as the client's objects, which must hold all that the JSON does."""
        module = importlib.import_module(f"generated.api.default.{operation}")
        arguments = {}
        if body is not None:
            kind = module.sync_detailed.__annotations__["body"]
            arguments["body"] = getattr(kind, "__args__", [kind])[0].from_dict(body)
        with importlib.import_module("generated").AuthenticatedClient(self.url, self.token) as client:
            response = module.sync_detailed(*path, client=client, **arguments)
        assert response.status_code == 200, f"{operation}: {response.content!r}"
        parsed = response.parsed
        again = [one.to_dict() for one in parsed] if isinstance(parsed, list) else parsed and parsed.to_dict()
        assert comparable(again) == comparable(json.loads(response.content)), operation
        return parsed


class GeneratedClient(unittest.TestCase):
    def setUp(self) -> None:
        self.clinic = Party()
        self.addCleanup(self.clinic.node.stop)
        self.nurse = Party(self.clinic.node.address)
        self.addCleanup(self.nurse.node.stop)
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.description = httpx.get(f"{self.clinic.url}/openapi.json", headers={"Authorization": f"Bearer {self.clinic.token}"})
        (self.folder / "openapi.json").write_bytes(self.description.content)
        (self.folder / "config.yml").write_text("post_hooks: []")
        options = "--path openapi.json --config config.yml --meta none --output-path generated --fail-on-warning"
        subprocess.run([sys.executable, "-m", "openapi_python_client", "generate", *options.split()], cwd=self.folder, check=True)
        sys.path.insert(0, str(self.folder))

    def test_from_an_import_to_an_interview_and_the_exports(self) -> None:
        self.hire()
        self.check_calendars()
        self.check_exports()
        hub = Party(hub=True)
        self.addCleanup(hub.node.stop)
        for path, methods in self.description.json()["paths"].items():
            for operation in methods.values():
                importlib.import_module(f"generated.api.default.{operation['operationId']}")
            if "get" in methods and "{" not in path and path not in ("/workforce/map", "/roll", "/demand/trends"):
                with self.subTest(path):
                    (hub if path in OF_HUBS else self.nurse)(methods["get"]["operationId"])
                    if path in ("/shortlist", "/shortlist/exports", "/conversations", "/inquiries", "/saved-jobs", "/events"):
                        self.assertTrue(self.clinic(methods["get"]["operationId"]))

    def hire(self) -> None:
        clinic, nurse = self.clinic, self.nurse
        badge = clinic.home.issue(nurse.home.did, "--skill", "infection control", "--level", "4")
        files = [upload("badge.json", badge), upload("cv.txt", CV), upload("broken.json", "{")]
        outcomes = nurse("post_import", body={"files": files, "claim_all": True})
        self.assertEqual([type(one).__name__ for one in outcomes], [f"ImportOutcome{n}" for n in ("Imported", "Claims", "Refused")])
        self.assertEqual(type(clinic("post_verify", body={"file": files[0]})).__name__, "DocumentReport")
        nurse("post_profile", body={"introduction": "-1 is no formula.", "career": "senior"})
        nurse("post_publish", body={})
        clinic("post_organisation", body={"name": "Sample Clinic", "contact": "jobs@clinic.example"})
        until(lambda: clinic("post_query", body={"query": "infection control"}).results)
        clinic("post_saved_jobs", body={"advert": "Nurse\n\nRequirements\n- Infection control\n"})
        view = clinic("get_saved_jobs_by_number_candidates", 1).candidates[0].view
        clinic("post_saved_jobs_by_number_contact", 1, body={"people": [view]})
        until(lambda: nurse("get_inbox"))
        nurse("post_accept", body={"number": 1, "name": NAME, "contact": "sam@example.org", "cv": files[1]})
        until(lambda: clinic("get_inquiries_by_number", 1).to_dict().get("cv", {}).get("delivery", {}).get("state") == "delivered")
        clinic("post_saved_jobs_by_number_shortlist", 1, body={"person": view, "note": NOTE})
        clinic("post_conversations_by_number_interview", 1, body={"at": "2099-01-14T10:00+01:00", "place": PLACE})
        until(lambda: nurse("get_inbox_by_number", 1).interview)
        nurse("post_conversations_by_number_interview_answer", 1, body={"round": 1, "accept": True})
        until(lambda: clinic("get_conversations")[0].interview.state == "accepted")

    def check_calendars(self) -> None:
        files = [party("post_conversations_by_number_interview_calendar", 1).to_dict() for party in (self.clinic, self.nurse)]
        [theirs], [hers] = (icalendar.Calendar.from_ical(base64.b64decode(file["bytes"])).events for file in files)
        self.assertEqual((theirs.summary, theirs.uid), (f"Interview: {NAME}, Nurse", hers.uid))
        for event in (theirs, hers):
            self.assertEqual((event.start, event.duration.seconds), (datetime(2099, 1, 14, 9, tzinfo=UTC), 45 * 60))
            self.assertEqual((event.location, event["STATUS"], event.errors), (PLACE, "CONFIRMED", []))

    def export(self, form: str) -> bytes:
        return base64.b64decode(self.clinic("post_shortlist_export", body={"format": form}).file.to_dict()["bytes"])

    def check_exports(self) -> None:
        head, cells = openpyxl.load_workbook(io.BytesIO(self.export("xlsx"))).active.rows
        row = {name.value: cell.value for name, cell in zip(head, cells, strict=True)}
        self.assertEqual({cell.data_type for cell in cells if cell.value}, {"s"})
        self.assertEqual((row["Name"], row["Notes"], row["Contact"], row["CV"]), (NAME, NOTE, "sam@example.org", "cv.txt"))
        self.assertIn("infection control", row["Verified by certificate"])
        [line] = csv.DictReader(io.StringIO(self.export("csv").decode("utf-8-sig")))
        self.assertEqual((line["name"], line["note"], line["introduction"]), (f"'{NAME}", f"'{NOTE}", "'-1 is no formula."))
        page = self.export("html").decode()
        self.assertNotRegex(page, "<(b|script|img)[ >]")
        self.assertIn(f"Delete this file and every copy by {row['Delete by']}", page)

        archive = zipfile.ZipFile(io.BytesIO(self.export("json_resume")))
        self.assertEqual(archive.namelist()[1], "01-1-1-b-Sam-b-Example-Jr/resume.json")
        readme, resume, cv = map(archive.read, archive.namelist())
        self.assertEqual((json.loads(resume)["basics"]["name"], cv.decode()), (NAME, CV))
        self.assertIn(row["Delete by"], readme.decode())
        check = "require('@jsonresume/schema').validate(JSON.parse(process.argv[1]), (faults) => { if (faults) throw faults; })"
        subprocess.run(["node", "--input-type=commonjs", "-e", check, resume], cwd=INTEROP, check=True)
