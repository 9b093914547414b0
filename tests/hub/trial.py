"""The questions that a set-up and a new member are asked in a terminal. All people are samples."""

import os
import pty
import select
import subprocess
import unittest
from pathlib import Path

from aiosmtpd.controller import Controller
from harness import PATIENCE_S, Case, Home, free_port, until
from mail import Script, found

CONTACT = "office@guild.example"
RECOVERY_SECRET = "type it from your copy"


class Terminal:
    """A command whose streams are a terminal."""

    def __init__(self, case: Case, command: list[str]) -> None:
        self.side, theirs = pty.openpty()
        self.child = subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True)
        os.close(theirs)
        case.addCleanup(os.close, self.side)
        case.addCleanup(self.child.kill)
        self.unread = ""

    def sees(self, words: str) -> None:
        while words not in self.unread:
            assert select.select([self.side], [], [], PATIENCE_S)[0], f"no {words!r} in {self.unread!r}"
            self.unread += os.read(self.side, 4096).decode(errors="replace")
        self.unread = self.unread.split(words, 1)[1]

    def answer(self, question: str, line: str) -> None:
        self.sees(question)
        os.write(self.side, f"{line}\n".encode())

    def ends(self, words: str) -> int:
        self.sees(words)
        return self.child.wait(PATIENCE_S)


class Trial(Case):
    def setUp(self) -> None:
        super().setUp()
        self.hub, port = Home(self, "hub"), free_port()
        options = ["--contact", CONTACT, "--port", str(free_port()), "--behind-proxy", "--listen", f"127.0.0.1:{port}"]
        self.set_up = self.hub.command("hub", "set-up", f"localhost:{port}", *options)

    def test_the_set_up_asks_for_both_and_then_for_the_code(self) -> None:
        script, backups = Script(), self.folder / "backups"
        relay = Controller(script, hostname="127.0.0.1", port=free_port())
        relay.start()
        self.addCleanup(relay.stop)
        backups.mkdir()

        first = Terminal(self, self.set_up)
        first.answer("where do backups go?", str(backups / "mistyped"))
        first.sees("the folder does not exist")
        first.answer("where do backups go?", str(backups))
        first.sees("on the hub's own disk")
        first.answer("use it anyway?", "")
        first.answer("where do backups go?", f"~/{os.path.relpath(backups.resolve(), Path.home().resolve())}")
        first.answer("use it anyway?", "y")
        first.answer("which relay", f"smtp://127.0.0.1:{relay.port}")
        first.answer(f"the sender's address [{CONTACT}]", "")
        first.answer(RECOVERY_SECRET, "")
        first.sees("a trial until a backup has been read back and a test e-mail has arrived")
        self.assertEqual(first.ends("hub trial --code CODE"), 0)

        self.hub.up()
        second = Terminal(self, self.set_up)
        second.answer(RECOVERY_SECRET, "")
        second.answer("its code", "12345678")
        second.answer("that is not the code", found(r"\d{8}", script.mail_to(CONTACT)))
        self.assertEqual(second.ends("for a console"), 0)
        until("the trial ends", lambda: self.hub.json("hub", "trial") == {"trial_lacks": [], "caveats": []})
        self.assertTrue(any(backups.glob("*.age")))

    def test_a_member_reads_what_was_declined_before_she_joins(self) -> None:
        set_up = Terminal(self, self.set_up)
        set_up.answer("where do backups go?", "none")
        set_up.answer("which relay", "")
        set_up.answer(RECOVERY_SECRET, "")
        self.assertEqual(set_up.ends("hub trial --without mail"), 0)

        address = next(line for line in self.hub.up().output().splitlines() if line.startswith("/ip4/"))
        join = Home(self, "nurse").init().command("join", f"{address}#{self.hub.json('hub', 'invite')['code']}")
        for answer, last, code, mailboxes in ("n", "you have not joined", 4, 0), ("y", "is your hub", 0, 1):
            nurse = Terminal(self, join)
            nurse.sees("This hub is a trial for at most 10 accounts")
            nurse.sees("This hub keeps no backups")
            nurse.answer("join it anyway?", answer)
            self.assertEqual((nurse.ends(last), self.hub.json("hub", "status")["mailboxes"]), (code, mailboxes))


if __name__ == "__main__":
    unittest.main(verbosity=2)
