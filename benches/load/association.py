"""A sample association: its hub, members, workspaces, jobs, certificates and applications."""

import json
import re
import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple

import members
from homes import PASSWORD, Browser, Home, until


class Size(NamedTuple):
    name: str
    members: int
    workspaces: int
    jobs: int
    certificates: int
    applications: int
    # Of HTTPS. The node has the next one.
    port: int


SIZES = [Size("usual", 2000, 5, 14, 500, 41, 19_410), Size("large", 20_000, 50, 149, 5000, 401, 19_420)]


def advert(trade: members.Record) -> str:
    skills = "".join(f"- {skill['label']}\n" for skill in trade["essential"][:3])
    return f"{trade['label'].title()}\nLocation: Bremen, Germany\n\nRequirements:\n{skills}"


def certify(folder: Path) -> None:
    for options in (
        "-subj /CN=authority -keyout ca.key -out ca.pem",
        "-subj /CN=localhost -CA ca.pem -CAkey ca.key -keyout key.pem -out cert.pem -addext basicConstraints=CA:FALSE"
        + " -addext subjectAltName=DNS:localhost,DNS:work.localhost",
    ):
        command = f"openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 {options}"
        subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)


class Association:
    """The homes in `folder`. The TLS certificates are in its parent."""

    def __init__(self, program: Path, folder: Path, size: Size) -> None:
        self.program, self.folder, self.size, self.authority = program, folder, size, folder.parent / "ca.pem"
        self.hub, self.applicant = Home(program, folder / "hub"), Home(program, folder / "applicant0")
        self.site = Browser(f"https://localhost:{size.port}", self.authority)

    def staff(self) -> Browser:
        return Browser(f"https://work.localhost:{self.size.port}", self.authority)

    def recruiter(self) -> Browser:
        """The owner of the workspace that has all applications."""
        browser = self.staff()
        assert "Sign out" in browser.post("/sign-in", email="owner0@example.org", password=PASSWORD)
        return browser

    def set_up(self) -> str:
        """Makes the hub's home, and returns an invitation link."""
        size, keys = self.size, self.folder.parent
        self.hub.init(self.authority, size.port + 1).run(
            *("hub", "set-up", f"localhost:{size.port}", "--contact", "office@guild.example", "--name", "Sample Guild"),
            *("--workspaces", "work.localhost", "--listen", f"127.0.0.1:{size.port}", "--port", size.port + 1),
            *("--cert", keys / "cert.pem", "--key", keys / "key.pem", "--without", "backup,mail"),
        )
        self.hub.run("node", "config", "set", "hub.quotas.mailboxes", 2 * size.members)
        return str(re.findall(r"https://\S*join#\S+", self.hub.run("hub", "invite", "--uses", 2 * size.members))[0])

    def build(self) -> list[members.Member]:
        size, link = self.size, self.set_up()
        trades, own = members.occupations(self.hub), len(members.TITLES)
        with self.hub.up() as node:
            joined = members.join(self.site, link.split("#")[1], range(size.members), trades)
            node.settle()
            employer = self.workspace(0)
            for trade in trades[:own]:
                self.post(employer, trade)
            for first in range(0, size.applications, own):
                self.apply(first // own, link, members.TITLES[: size.applications - first])
            until("all applications arrive", lambda: employer.send(f"/inbox/{size.applications}")[0] == 200, 2)
            others = [self.workspace(number) for number in range(1, size.workspaces)]
            for number in range(own, size.jobs):
                self.post(others[number % len(others)], trades[number])
            for first in range(0, size.certificates, 250):
                rows = [{"name": f"Sample Graduate {n}", "email": f"graduate{n}@example.org"} for n in range(first, first + 250)]
                course = {"achievement": "Sample Course", "skills": ["first aid"], "level": 3}
                others[first // 1000].api("/pickups", certificates=[row | course for row in rows])
            until("all jobs are on the board", lambda: f"{size.jobs} open jobs" in self.site.page("/"), 2)
            node.settle()
        return joined

    def workspace(self, number: int) -> Browser:
        made = self.hub.json("hub", "workspace", "new", f"Sample Employer {number}", "--owner", f"owner{number}@example.org")
        owner = self.staff()
        until("the workspace opens", lambda: owner.send(made["invitation"])[0] == 200, 0.5)
        owner.post(made["invitation"], name="Sample Owner", password=PASSWORD, again=PASSWORD)
        return owner

    def post(self, owner: Browser, trade: members.Record) -> None:
        number = json.loads(owner.api("/saved-jobs", advert=advert(trade)))["number"]
        owner.post(f"/hire/{number}/post", text=advert(trade), board="on")

    def apply(self, number: int, link: str, titles: list[str]) -> None:
        person = Home(self.program, self.folder / f"applicant{number}").init(self.authority)
        person.run("join", link)
        person.run("profile", "--claim", "first aid=3")
        for title in titles:
            person.run("job", "apply", title, "--send", "--bare", "--name", "Dana Sample", "--contact", "dana@example.org")
        if person.path != self.applicant.path:
            shutil.rmtree(person.path)
