"""E-mail notifications, through a real SMTP server on loopback (aiosmtpd). All people are samples."""

import asyncio
import email
import email.policy
import os
import re
import socket
import ssl
import threading
import time
import unittest
from email.message import EmailMessage
from pathlib import Path
from unittest import mock

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import Envelope, Session
from harness import Case, Home, Process, free_port, until
from https import Site, checks, openssl

SENDER, MEMBER = "hub@guild.example", "nurse@example.org"


def text(mail: EmailMessage) -> str:
    body = mail.get_body(["plain"])
    assert isinstance(body, EmailMessage)
    return str(body.get_content())


def found(pattern: str, mail: EmailMessage) -> str:
    match = re.search(pattern, text(mail))
    assert match, text(mail)
    return match.group()


class Script:
    """An aiosmtpd handler that refuses or delays some recipients, and records what it was told."""

    def __init__(self) -> None:
        self.unknown: set[str] = set()
        self.slow: set[str] = set()
        self.released = threading.Event()
        self.asked: list[str] = []
        self.senders: list[str] = []
        # The name in EHLO, whether TLS was used, and the message.
        self.received: dict[str, tuple[str, bool, EmailMessage]] = {}

    async def handle_RCPT(self, _server: object, _session: Session, envelope: Envelope, address: str, _options: object) -> str:
        self.asked.append(address)
        while address in self.slow and not self.released.is_set():
            await asyncio.sleep(0.1)
        if address in self.unknown:
            return "550 5.1.1 No such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server: object, session: Session, envelope: Envelope) -> str:
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        assert isinstance(mail, EmailMessage)
        self.senders.append(envelope.mail_from)
        self.received[envelope.rcpt_tos[0]] = (session.host_name, session.ssl is not None, mail)
        return "250 OK"

    def mail_to(self, address: str) -> EmailMessage:
        return until(f"an e-mail to {address}", lambda: self.received.pop(address, None))[2]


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
        self.hub.trust(self.ca)
        self.link = str(report["invitation"]["link"])

    def relay(self, *options: str) -> Process:
        listen = ["-n", "-l", f"127.0.0.1:{self.smtp_port}", "-c", "aiosmtpd.handlers.Mailbox", str(self.maildir)]
        relay = self.start("smtp", ["/usr/bin/python3", "-m", "aiosmtpd", *options, *listen])

        def listens() -> bool:
            with socket.create_connection(("127.0.0.1", self.smtp_port)):
                return True

        until("the SMTP server listens", listens)
        return relay

    def scripted_relay(self, **options: object) -> Script:
        script = Script()
        relay = Controller(script, hostname="127.0.0.1", port=self.smtp_port, enable_SMTPUTF8=False, **options)
        relay.start()
        self.addCleanup(relay.stop)
        self.addCleanup(script.released.set)
        return script

    def notified_member(self, relay: Script, name: str) -> Home:
        member, address = Home(self, name).init(self.ca), f"{name}@example.org"
        member.run("profile", "--claim", "wound care=4")
        member.run("hub", "use", self.link, "--mail", address)
        member.run("hub", "confirm", found(r"\b\d{8}\b", relay.mail_to(address)))
        member.run("publish", "--audience", "everybody")
        return member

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

    def test_a_delivery_over_starttls_with_a_login_and_a_private_authority(self) -> None:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.folder / "own.pem", self.folder / "own.key")
        relay = self.scripted_relay(
            tls_context=context,
            require_starttls=True,
            auth_required=True,
            auth_callback=lambda _mechanism, user, password: (user, password) == (b"hub", b"p#ss+word"),
        )
        url = f"smtp://hub:p%23ss+word@localhost:{self.smtp_port}?tls=required"
        set_up = ["hub", "set-up", f"localhost:{self.port}", "--smtp", url, "--mail-from", SENDER]
        self.hub.run(*set_up)
        self.assertIn("certificate", self.hub.run("hub", "test-mail", MEMBER, code=6).stderr)
        with mock.patch.dict(os.environ, SSL_CERT_FILE=str(self.ca)):
            self.hub.run("hub", "test-mail", MEMBER)
        self.hub.run(*set_up, "--smtp-ca", str(self.folder / "own.key"), code=2)
        self.hub.run(*set_up, "--smtp-ca", str(self.ca))
        self.hub.run("hub", "test-mail", "anna@müller.example")
        self.assertEqual(relay.received["anna@xn--mller-kva.example"][:2], ("localhost", True))
        self.assertIn("refused the address", self.hub.run("hub", "test-mail", "jörg@example.org", code=5).stderr)

    def test_a_password_from_a_file_may_have_any_character(self) -> None:
        password, file = " my#/?@:%56 sécret", self.folder / "password"
        login = (SENDER.encode(), password.encode())
        relay = self.scripted_relay(auth_require_tls=False, auth_callback=lambda _mechanism, *given: given == login)
        set_up = ["hub", "set-up", f"localhost:{self.port}", "--mail-from", SENDER, "--smtp"]
        for user in "hub:my#secret", "hub:HG%5656yt", "hub":
            refused = self.hub.run(*set_up, f"smtp://{user}@127.0.0.1:{self.smtp_port}", code=2)
            self.assertIn("--smtp-password-file", refused.stderr)
        file.write_text(f"{password}\n")
        self.hub.run(*set_up, f"smtp://{SENDER}@127.0.0.1:{self.smtp_port}", "--smtp-password-file", str(file))
        self.hub.run("hub", "test-mail", MEMBER)
        relay.mail_to(MEMBER)
        self.assertNotIn("cret", self.hub.run("node", "config", "show").stdout.replace("secret", ""))

    def test_nothing_is_sent_in_the_clear_where_tls_is_required(self) -> None:
        relay = self.scripted_relay()
        self.hub.run("node", "config", "set", "hub.mail.smtp", f"smtp://localhost:{self.smtp_port}?tls=required")
        self.assertIn("STARTTLS", self.hub.run("hub", "test-mail", MEMBER, code=6).stderr)
        self.assertEqual(relay.asked, [])

    def test_a_slow_mail_holds_up_neither_its_member_nor_others_nor_the_end_of_the_hub(self) -> None:
        relay = self.scripted_relay()
        relay.slow = {"slow@example.org"}
        node = self.hub.up()
        patient = Home(self, "patient").init(self.ca)
        patient.run("hub", "use", self.link, "--mail", "slow@example.org")
        self.notified_member(relay, "other")
        relay.released.set()
        patient.run("hub", "confirm", found(r"\b\d{8}\b", relay.mail_to("slow@example.org")))
        self.assertEqual(relay.asked.count("slow@example.org"), 1)

        relay.released.clear()
        self.start("again", patient.command("hub", "use", self.link, "--mail", "slow@example.org"))
        until("the relay stalls again", lambda: relay.asked.count("slow@example.org") == 2)
        node.stop()

    def test_a_refused_address_is_reported_and_not_tried_again_and_one_click_unsubscribes(self) -> None:
        relay = self.scripted_relay()
        self.hub.trust(self.ca)
        self.hub.up()
        site = Site(self.port, self.ca)
        gone, tired = self.notified_member(relay, "gone"), self.notified_member(relay, "tired")
        relay.unknown = {"gone@example.org", "typo@example.org"}
        refused = gone.run("hub", "use", self.link, "--mail", "typo@example.org", code=5)
        self.assertIn("the address typo@example.org was refused", refused.stderr)

        employer = Home(self, "employer").init()
        employer.up("--bootstrap", site.description()["addresses"][-1])
        until("the employer finds both", lambda: len(employer.json("query", '"wound care"')["results"]) == 2)
        for number in "12":
            employer.run("inquiry", "send", number, "--role", "Night nurse", "--contact", "jobs@hospital.example")
        notification = relay.mail_to("tired@example.org")
        self.assertEqual(notification["List-Unsubscribe-Post"], "List-Unsubscribe=One-Click")
        path = found(r"/unsubscribe/\w+", notification)
        self.assertEqual(notification["List-Unsubscribe"].strip(), f"<https://localhost:{self.port}{path}>")
        self.assertIn("Abbestellen", site.page(path, "de"))
        self.assertEqual([site.ask(path, b"List-Unsubscribe=One-Click").status for _ in range(2)], [200, 404])

        until("both refusals count", lambda: self.hub.json("hub", "status")["mail_failures"] == {"address_refused": 2})
        self.assertIn("2 address_refused", checks(self.hub)["mail"]["found"])
        for member, state in (gone, ", refused by the mail server"), (tired, " was unsubscribed"):
            member.run("publish", "--audience", "everybody")
            self.assertIn(f"{member.name}@example.org{state}", member.run("hub", "list").stdout)
        self.assertEqual([relay.asked.count(f"{name}@example.org") for name in ("typo", "gone")], [1, 2])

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
        member.run("publish", "--audience", "everybody")

        employer = Home(self, "employer").init()
        employer.up("--bootstrap", site.description()["addresses"][-1])
        until("the employer is connected", lambda: employer.json("status")["peers"])
        until("the employer finds her", lambda: employer.json("query", '"wound care"')["results"])
        employer.run("inquiry", "send", "1", "--role", "Night nurse", "--contact", "jobs@hospital.example")
        notification = self.next_mail()
        self.assertEqual(notification["X-RcptTo"], MEMBER)
        self.assertIn("Somebody has contacted you", notification["Subject"])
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
