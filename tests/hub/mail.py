"""E-mail notifications, through a real SMTP server on loopback (aiosmtpd). All people are samples."""

import email
import email.policy
import re
import socket
import time
import unittest
from email.message import EmailMessage
from pathlib import Path

from harness import Case, Home, Process, free_port, until
from https import Site, openssl

SENDER, MEMBER = "hub@guild.example", "nurse@example.org"


def text(mail: EmailMessage) -> str:
    return str(mail.get_content())


def found(pattern: str, mail: EmailMessage) -> str:
    match = re.search(pattern, text(mail))
    assert match, text(mail)
    return match.group()


class Notifications(Case):
    def setUp(self) -> None:
        super().setUp()
        self.smtp_port, self.port = free_port(), free_port()
        self.maildir = self.folder / "maildir"
        self.seen: set[Path] = set()
        self.ca, ca_key = openssl(self.folder, "authority")
        names = ["-addext", "subjectAltName=DNS:localhost", "-addext", "basicConstraints=critical,CA:FALSE"]
        cert, key = openssl(self.folder, "own", "-CA", str(self.ca), "-CAkey", str(ca_key), *names)
        self.hub = Home(self, "hub")
        report = self.hub.json(
            *["hub", "set-up", f"localhost:{self.port}", "--contact", "office@guild.example", "--port", str(free_port())],
            *["--cert", str(cert), "--key", str(key), "--smtp", f"smtp://127.0.0.1:{self.smtp_port}", "--mail-from", SENDER],
        )
        self.link = str(report["invitation"]["link"])

    def relay(self, *options: str) -> Process:
        listen = ["-n", "-l", f"127.0.0.1:{self.smtp_port}", "-c", "aiosmtpd.handlers.Mailbox", str(self.maildir)]
        relay = self.start("smtp", ["/usr/bin/python3", "-m", "aiosmtpd", *options, *listen])

        def listens() -> bool:
            with socket.create_connection(("127.0.0.1", self.smtp_port)):
                return True

        until("the SMTP server listens", listens)
        return relay

    def unread(self) -> list[Path]:
        return [path for path in (self.maildir / "new").iterdir() if path not in self.seen]

    def next_mail(self) -> EmailMessage:
        path = until("an e-mail arrives", self.unread)[0]
        self.seen.add(path)
        mail = email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
        assert isinstance(mail, EmailMessage)
        return mail

    def test_the_test_command_sends_or_says_why_not(self) -> None:
        self.assertIn("not reached", self.hub.run("hub", "test-mail", MEMBER, code=6).stderr)
        self.relay()
        self.hub.run("hub", "test-mail", f"{MEMBER}\nBcc: other@example.org", code=2)
        self.hub.run("hub", "test-mail", MEMBER)
        mail = self.next_mail()
        self.assertEqual((mail["X-MailFrom"], mail["X-RcptTo"], self.unread()), (SENDER, MEMBER, []))

    def test_nothing_is_sent_over_tls_that_no_known_authority_vouches_for(self) -> None:
        self.relay("--smtpscert", str(self.folder / "own.pem"), "--smtpskey", str(self.folder / "own.key"))
        self.hub.run("node", "config", "set", "hub.mail.smtp", f"smtps://localhost:{self.smtp_port}")
        self.assertIn("certificate", self.hub.run("hub", "test-mail", MEMBER, code=6).stderr)
        self.assertEqual(self.unread(), [])

    def test_a_member_is_notified_once_without_content_and_hides_by_the_link(self) -> None:
        self.relay()
        node, site = self.hub.up(), Site(self.port, self.ca)
        member = Home(self, "member").init(self.ca)
        member.run("profile", "--claim", "wound care=4")
        member.run("hub", "use", self.link, "--mail", MEMBER)
        confirmation = self.next_mail()
        self.assertNotIn("/hide/", text(confirmation))
        member.run("hub", "confirm", "0", code=5)
        member.run("hub", "confirm", found(r"\b\d{8}\b", confirmation))
        member.run("publish")

        employer = Home(self, "employer").init()
        employer.up("--bootstrap", site.description()["addresses"][-1])
        until("the employer finds her", lambda: employer.json("query", '"wound care"')["results"])
        employer.run("inquiry", "send", "1", "--role", "Night nurse", "--contact", "jobs@hospital.example")
        notification = self.next_mail()
        self.assertEqual(notification["X-RcptTo"], MEMBER)
        self.assertIn("waiting", notification["Subject"])
        self.assertNotRegex(f"{notification['Subject']} {text(notification)}", "Night|hospital")

        other = Home(self, "other").init()
        other.up("--bootstrap", site.description()["addresses"][-1])
        until("another employer finds her", lambda: other.json("query", '"wound care"')["results"])
        other.run("inquiry", "send", "1", "--role", "Day nurse", "--contact", "jobs@clinic.example")
        until("the hub has both inquiries", lambda: self.hub.json("hub", "status")["messages"] == 2)
        # Two rounds of the hub's mail loop.
        time.sleep(2)
        self.assertEqual(self.unread(), [])

        # Her node has never run.
        self.assertRegex(member.run("inquiry", "inbox").stdout, "(?s)Day nurse.*Night nurse|Night nurse.*Day nurse")
        member.run("inquiry", "accept", "1", "--contact", MEMBER)
        member.run("inquiry", "inbox")
        until("the employer has her answer", lambda: MEMBER in employer.run("inquiry", "show", "1").stdout)

        path = found(r"/hide/\w+", notification)
        self.assertIn("Hide me", site.page(path))
        self.assertEqual(self.hub.json("hub", "status")["series"], 1)
        self.assertEqual(site.ask("/hide/" + "0" * 32, b"").status, 404)
        self.assertIn("is hidden", site.ask(path, b"").body.decode())
        until("the employer finds nobody", lambda: not employer.json("query", '"wound care"')["results"])

        member.run("inquiry", "inbox")
        self.assertIsNone(member.json("status")["published_until"])
        self.assertNotIn(MEMBER, node.output())


if __name__ == "__main__":
    unittest.main()
