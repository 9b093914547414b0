"""What people create and end at a hub, and how they see whether it holds. All of them are samples."""

import itertools
import os
import time
from abc import ABC, abstractmethod
from typing import NamedTuple

from harness import Home, until
from homes import PASSWORD
from hubs import Hub
from members import Member, Record, ask, exchange
from vaults import Vault

FIRST_AID = "http://data.europa.eu/esco/skill/f7464f30-662b-4177-85a0-3df9693e9e58"
OPEN_JOB = "Welder"
_numbers = itertools.count(1000)


class Fact(NamedTuple):
    """A step that the hub has confirmed."""

    name: str
    asked: float
    confirmed: float
    is_ending: bool


class Subject(ABC):
    """Goes through its steps in order, so its state is the number of steps that hold."""

    # Names of methods.
    STEPS: tuple[str, ...]
    ENDING = "end"
    # Between two steps of this kind under load, on average.
    PAUSE_S = 2.0
    # It keeps the load below the limits on sessions and saved jobs.
    UNFINISHED_MAX = 6

    def __init__(self, hub: Hub) -> None:
        self.hub, self.name = hub, f"{type(self).__name__}{next(_numbers)}"
        self.facts: list[Fact] = []
        self.begun = 0

    def next_step(self) -> str | None:
        """None also after a step that was interrupted or lost."""
        return self.STEPS[self.begun] if len(self.facts) == self.begun < len(self.STEPS) else None

    def advance(self) -> None:
        step, asked = self.STEPS[self.begun], time.time()
        self.begun += 1
        getattr(self, step)()
        if not self.hub.killed.is_set():
            self.facts.append(Fact(f"{self.name}: {step}", asked, time.time(), step == self.ENDING))

    def absent(self) -> int:
        """The state of a subject that leaves no trace when it ends."""
        return self.begun if self.begun == len(self.STEPS) else 0

    @abstractmethod
    def state(self) -> int:
        """As its owner sees it."""

    def is_shown(self, state: int) -> bool:
        """Whether other people see this state too."""
        return True


class Job(Subject):
    STEPS = ("save", "post", "end")
    PAUSE_S = 1.5

    def save(self) -> None:
        self.advert = f"{self.name}\nLocation: Bremen, Germany\n\nRequirements:\n- first aid\n"
        self.number = self.hub.api(self.hub.employer, "/saved-jobs", {"advert": self.advert})["number"]

    def post(self) -> None:
        self.hub.staff(self.hub.employer).post(f"/hire/{self.number}/post", text=self.advert, board="on")

    def end(self) -> None:
        self.hub.api(self.hub.employer, f"/saved-jobs/{self.number}/delete", {})

    def state(self) -> int:
        saved = [job for job in self.hub.api(self.hub.employer, "/saved-jobs") if job["title"] == self.name]
        if not saved:
            return self.absent()
        # A deletion begins with the posting.
        return 2 if saved[0]["posting"] or self.begun == 3 else 1

    def is_shown(self, state: int) -> bool:
        return any(job["title"] == self.name and job["is_on_board"] for job in self.hub.ask("jobs")) == (state == 2)


class Application(Subject):
    STEPS = ("send",)
    PAUSE_S = 6.0

    def send(self) -> None:
        hub, home = self.hub, Home(self.hub.case, self.name).init(self.hub.ca)
        hub.run(home, "join", hub.link)
        hub.run(home, "profile", "--claim", "first aid=3")
        until("the job is listed", lambda: OPEN_JOB in hub.run(home, "job", "list"))
        hub.run(home, "job", "apply", OPEN_JOB, "--send", "--bare", "--name", self.name, "--contact", "dana@example.org")
        until("the employer has it", lambda: hub.run(home, "--json", "inquiry", "inbox") and self.state())

    def state(self) -> int:
        return sum(one["name"] == self.name for one in self.hub.api(self.hub.employer, "/conversations"))


class Certificate(Subject):
    STEPS = ("issue", "end")

    def issue(self) -> None:
        row = {"name": self.name, "email": f"{self.name}@example.org", "achievement": "Sample Course", "skills": ["first aid"]}
        [self.pickup] = self.hub.api(self.hub.school, "/pickups", {"certificates": [row | {"level": 3}]})

    def end(self) -> None:
        self.hub.api(self.hub.school, f"/pickups/{self.pickup['number']}/revoke", {})

    def state(self) -> int:
        rows = self.hub.api(self.hub.school, "/pickups")["rows"]
        return next((2 if row["state"] == "revoked" else 1 for row in rows if row["name"] == self.name), 0)

    def is_shown(self, state: int) -> bool:
        page = self.hub.site().send(self.pickup["check"]["url"])[1].decode()
        return ("Not revoked" if state == 1 else "Its issuer has withdrawn it") in page


class Session(Subject):
    STEPS = ("sign_in", "end")
    PAUSE_S = 3.0

    def sign_in(self) -> None:
        browser = self.hub.staff({})
        assert "Sign out" in browser.post("/sign-in", email="school@example.org", password=PASSWORD)
        self.cookies = browser.cookies

    def end(self) -> None:
        self.hub.staff(self.cookies).post("/sign-out")

    def state(self) -> int:
        return 1 if b"Sign out" in self.hub.staff(self.cookies).send("/account")[1] else self.absent()


class Workspace(Subject):
    STEPS = ("open", "end")
    PAUSE_S = 6.0

    def open(self) -> None:
        self.hub.ask("workspace", "new", self.name, "--owner", f"{self.name}@example.org")

    def end(self) -> None:
        [listed] = self.listed()
        self.hub.run(self.hub.home, "hub", "workspace", "close", listed["id"], "--yes")

    def listed(self) -> list[Record]:
        return [one for one in self.hub.ask("workspace", "list") if one["name"] == self.name]

    def state(self) -> int:
        return len(self.listed()) or self.absent()


class Organisation(Subject):
    STEPS = ("confirm", "bar")
    ENDING = "bar"

    def confirm(self) -> None:
        number, digits = int.from_bytes(b"\xed\x01" + Member(os.urandom(32)).view, "big"), ""
        while number:
            number, digit = divmod(number, 58)
            digits = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"[digit] + digits
        self.did = f"did:key:z{digits}"
        self.hub.ask("organisation", self.did, "--confirm", "--name", self.name)

    def bar(self) -> None:
        self.hub.ask("organisation", self.did, "--bar", "--reason", "You asked members for money.")

    def state(self) -> int:
        known = self.hub.ask("organisation")["organisations"]
        return next(({"confirmed": 1, "barred": 2}[one["status"]] for one in known if one["did"] == self.did), 0)


class Mailbox(Subject):
    STEPS: tuple[str, ...] = ("join",)

    def join(self) -> None:
        self.member = Member(os.urandom(32))
        self.order(self.member.opening(self.hub.info, self.hub.link.split("#")[1]))

    def order(self, action: object) -> Record:
        return ask(self.hub.site(), self.member.order(self.hub.info, action))

    def state(self) -> int:
        answer = exchange(self.hub.site(), self.member.order(self.hub.info, "status"))
        if answer == {"denied": "not_member"}:
            return 0
        return 3 if answer["mailbox"]["withdrawn"] else 2 if answer["mailbox"]["series"] else 1


class Profile(Mailbox):
    STEPS = ("join", "publish", "end")
    PAUSE_S = 0.7

    def publish(self) -> None:
        claims, terms = [{"skill": FIRST_AID, "level": 3, "tier": "claimed"}], {"region": "DE", "languages": ["de"]}
        self.order(self.member.deposit(self.hub.info, {"claims": claims, "headline": self.name, "terms": terms}))

    def end(self) -> None:
        self.order({"withdraw": [self.member.tombstone(int(time.time() * 1000))]})

    def is_shown(self, state: int) -> bool:
        found = self.order({"search": {"query": {"text": self.name.lower()}, "top": 10, "deadline_ms": 8000}})["found"]
        return any(self.member.view in summary for summary in found["summaries"]) == (state == 2)


class Phone(Mailbox):
    STEPS = ("join", *["save"] * 4, "end")
    PAUSE_S = 0.4

    def join(self) -> None:
        self.vault = Vault()
        self.heads: list[bytes] = []
        super().join()

    def save(self) -> None:
        self.heads.append(os.urandom(20_000))
        for action in self.vault.save(self.heads[-1]):
            assert "done" in self.order(action)

    def end(self) -> None:
        assert "done" in self.order(self.vault.action("delete"))

    def state(self) -> int:
        if not super().state():
            return 0
        answer = self.order(self.vault.action({"load": {}}))
        return self.absent() or 1 if "absent" in answer else 2 + self.heads.index(answer["vault"]["head"])


class BusyPhone(Phone):
    """Saves so often that the age of its oldest lost version is the replica's lag."""

    STEPS = ("join", *["save"] * 500, "end")
    PAUSE_S = 0.1
    UNFINISHED_MAX = 1


KINDS: list[type[Subject]] = [Job, Application, Certificate, Session, Workspace, Organisation, Profile, Phone]
