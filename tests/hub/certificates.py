"""A school's e-mails and check links under faults, with a real SMTP server (aiosmtpd). All people are samples."""

import asyncio
import base64
import functools
import http.server
import json
import logging
import ssl
import subprocess
import threading
import unittest
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult, Envelope, LoginPassword, Session
from harness import Case, Home, free_port, until
from https import openssl

logging.getLogger("mail.log").setLevel(logging.ERROR)

PEOPLE = [f"student{number}@example.org" for number in range(1, 7)]


class Relay:
    """An aiosmtpd handler. It takes the message for `silent` and does not answer."""

    def __init__(self) -> None:
        self.received: list[str] = []
        self.replies: dict[str, str] = {}
        self.silent = ""
        self.released = threading.Event()
        self.tokens: list[bytes] = []

    async def auth_XOAUTH2(self, _server: object, words: list[str]) -> AuthResult:
        self.tokens.append(base64.b64decode(words[1]))
        return AuthResult(success=True)

    async def handle_RCPT(self, _server: object, _session: Session, envelope: Envelope, address: str, _options: object) -> str:
        envelope.rcpt_tos.append(address)
        return self.replies.get(address, "250 OK")

    async def handle_DATA(self, _server: object, _session: Session, envelope: Envelope) -> str:
        self.received.extend(envelope.rcpt_tos)
        while self.silent in envelope.rcpt_tos and not self.released.is_set():
            await asyncio.sleep(0.1)
        return "250 OK"


class Files(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def log_in(_server: object, _session: object, _envelope: object, _mechanism: str, login: LoginPassword) -> AuthResult:
    return AuthResult(success=(login.login, login.password) == (b"office", b"p@ss"), handled=False)


def without_passwords(*_: object) -> AuthResult:
    return AuthResult(success=False, handled=False, message="535 5.7.139 Basic authentication is disabled")


class School(Case):
    def issue(self, school: Home, people: list[str]) -> list[dict[str, Any]]:
        school.run("node", "config", "set", "issuer.name", "Sample College")
        command = ["issue", "--pickup", "--achievement", "First aid", "--out", str(self.folder / "out")]
        return [school.json(*command, "--name", f"Sample {address[:8]}", "--email", address) for address in people]

    def restored(self, home: Home, name: str) -> Home:
        """The home as it is now, in another folder."""
        backup, passphrase, copy = self.folder / f"{name}.age", self.folder / "passphrase", Home(self, name)
        passphrase.write_text("insecure passphrase for tests")
        home.run("node", "backup", str(backup), "--passphrase-file", str(passphrase))
        copy.run("node", "restore", str(backup), "--passphrase-file", str(passphrase))
        return copy

    def website(self, cert: Path, key: Path) -> int:
        """Serves the folder `www` over HTTPS, and returns the port."""
        handler = functools.partial(Files, directory=str(self.folder / "www"))
        server, context = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(cert, key)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server.server_port

    def test_nobody_gets_an_e_mail_twice_and_each_has_a_state(self) -> None:
        relay, port = Relay(), free_port()
        server = Controller(relay, hostname="127.0.0.1", port=port, authenticator=log_in, auth_require_tls=False)
        server.start()
        self.addCleanup(server.stop)
        self.addCleanup(relay.released.set)
        school = Home(self, "school").init()
        node = school.up()
        self.issue(school, PEOPLE)
        send = ["issuer", "pickup", "send"]

        def states() -> list[str]:
            rows = json.loads(school.run("--json", "issuer", "pickup", "list").stdout)
            return [row.get("mail", {}).get("state") for row in rows]

        def through(password: str) -> list[str]:
            return [*send, "--smtp", f"smtp://office:{password}@127.0.0.1:{port}", "--from", "office@school.example"]

        refused = school.run(*through("wrong-secret"), code=6)
        self.assertNotIn("wrong-secret", refused.stdout + refused.stderr)
        relay.replies, relay.silent = {PEOPLE[1]: "550 5.1.1 No such user"}, PEOPLE[3]
        sender = self.start("sender", school.command(*through("p%40ss")))
        until("the relay has the fourth e-mail", lambda: relay.silent in relay.received)
        until("the first three are settled", lambda: states()[:3] == ["sent", "failed", "sent"])
        for process in (sender, node):
            process.child.kill()
            process.child.wait()
        school.up()
        until("the outbox is empty", lambda: "queued" not in states())
        said = school.run(*send, code=5).stderr
        self.assertIn("No such user", said)
        self.assertIn("it may have been sent; `knack issuer pickup send --again --number 4`", said)
        self.assertEqual(states()[:4], ["sent", "failed", "sent", "unconfirmed"])
        sent = {address for address, state in zip(PEOPLE, states(), strict=True) if state == "sent"}
        self.assertLessEqual(sent, set(relay.received))
        self.assertEqual(len(relay.received), len(set(relay.received)))

        relay.replies = {"corrected@example.org": "451 4.7.1 Greylisted"}
        school.run("issuer", "pickup", "resend", "2", "--email", "corrected@example.org", "--out", str(self.folder / "out"))
        self.assertIn("Greylisted", school.run(*send, "corrected", code=6).stderr)
        relay.replies = {}
        school.run(*send, "corrected")
        until("the corrected e-mail", lambda: states()[1] == "sent")
        self.assertEqual(relay.received.count("corrected@example.org"), 1)

    def test_a_class_shares_a_login_and_only_a_refused_account_pauses_it(self) -> None:
        relay, port = Relay(), free_port()
        server = Controller(relay, hostname="127.0.0.1", port=port, authenticator=without_passwords, auth_require_tls=False)
        server.start()
        self.addCleanup(server.stop)
        school = Home(self, "school").init()
        school.up()
        self.issue(school, PEOPLE)
        send = ["issuer", "pickup", "send"]
        through = [*send, "--from", "office@school.example", "--smtp"]

        def sent() -> int:
            rows = json.loads(school.run("--json", "issuer", "pickup", "list").stdout)
            return sum(row["mail"]["state"] == "sent" for row in rows)

        refused = school.run(*through, f"smtp://office:secret@127.0.0.1:{port}", code=6).stderr
        self.assertRegex(refused, "(?s)needs OAuth.*--smtp-token-command")

        relay.replies = {PEOPLE[1]: "450 4.2.0 Greylisted"}
        school.run(*through, f"smtp://office@127.0.0.1:{port}", "--smtp-token-command", "echo 'sample-token'", code=6)
        until("all but the deferred one are sent", lambda: sent() == 5)
        self.assertEqual(sorted(relay.received), [PEOPLE[0], *PEOPLE[2:]])
        self.assertEqual(set(relay.tokens), {b"user=office\x01auth=Bearer sample-token\x01\x01"})
        # One login checks the settings, and both the command and the node may send.
        self.assertLess(len(relay.tokens), len(PEOPLE))

        relay.replies = dict.fromkeys([*PEOPLE, "office@school.example"], "550 Outgoing mail has been suspended")
        said = school.run(*send, "--again", code=6).stderr
        self.assertEqual((said.count("refused the account"), said.count("failed")), (1, 0), said)
        relay.replies = {}
        school.run(*send)
        until("all are sent", lambda: sent() == len(PEOPLE))
        school.run(*send, "--again", "--number", "3")
        until("one is sent again", lambda: sent() == len(PEOPLE))
        self.assertEqual((sorted(relay.received[5:11]), relay.received[11:]), (PEOPLE, [PEOPLE[2]]))

    def test_a_school_proves_its_website_and_after_a_restore_takes_its_revocations_from_the_hub(self) -> None:
        ca, ca_key = openssl(self.folder, "authority")
        names = ["-addext", "subjectAltName=DNS:localhost", "-addext", "basicConstraints=critical,CA:FALSE"]
        cert, key = openssl(self.folder, "own", "-CA", str(ca), "-CAkey", str(ca_key), *names)
        hub, school = Home(self, "hub").init(ca), Home(self, "school").init(ca)
        set_up = ["hub", "set-up", f"localhost:{free_port()}", "--contact", "office@guild.example", "--port", str(free_port())]
        link = hub.json(*set_up, "--cert", str(cert), "--key", str(key))["invitation"]["link"]
        node = hub.up()
        school.run("hub", "use", link)
        website = f"localhost:{self.website(cert, key)}"
        organisation = ["inquiry", "organisation", "--name", "Sample College", "--contact", "office@school.example"]
        school.run(*organisation, "--website", website)
        links = [pickup["check"]["url"] for pickup in self.issue(school, PEOPLE[:2])]

        def page() -> str:
            with urllib.request.urlopen(links[1], context=ssl.create_default_context(cafile=ca)) as response:
                return str(response.read().decode())

        self.assertIn("Issuer not verified", page())
        (self.folder / "www/.well-known").mkdir(parents=True)
        school.run("inquiry", "organisation", "--verification-file", str(self.folder / "www/.well-known/did-configuration.json"))
        self.assertIn(f"Website verified: {website}", page())
        copy = self.restored(school, "copy")

        def is_unrevoked(url: str, code: int) -> str:
            return str(hub.json("verify", url, code=code)["unrevoked"])

        self.assertEqual(is_unrevoked(links[0], 0), "PASS")
        node.stop()
        self.assertIn("not published yet", school.run("issuer", "pickup", "revoke", "1").stderr)
        hub.up()
        running = school.up()
        until("the revocation", lambda: '"FAIL"' in self.verdict(hub, links[0]))
        running.stop()

        copy.run("issuer", "pickup", "link", "2")
        rows = json.loads(copy.run("--json", "issuer", "pickup", "list").stdout)
        self.assertEqual([row["state"] for row in rows], ["revoked", "restored"])
        copy.run("issuer", "pickup", "revoke", "2")
        self.assertEqual([is_unrevoked(url, 3) for url in links], ["FAIL", "FAIL"])
        hub.run("hub", "end-link", links[0])
        self.assertIn("this link does not work", hub.run("verify", links[0], code=6).stderr)

    def verdict(self, home: Home, url: str) -> str:
        command = home.command("--json", "verify", url)
        return subprocess.run(command, check=False, capture_output=True, text=True).stdout

    def test_a_school_with_its_own_site_needs_no_node(self) -> None:
        school, origin = Home(self, "school").init(), f"http://127.0.0.1:{free_port()}"
        self.start("site", school.command("node", "serve", "wallets", "--public-url", origin))

        def page(url: str, method: str = "GET") -> str:
            try:
                with urllib.request.urlopen(urllib.request.Request(url, method=method)) as response:
                    return str(response.read().decode())
            except urllib.error.HTTPError as error:
                return str(error.code)

        until("the site", lambda: page(origin) == "404")
        [pickup] = self.issue(school, PEOPLE[:1])
        self.assertIn("Valid certificate", page(pickup["check"]["url"]))
        corrected = school.json("issuer", "pickup", "resend", "1", "--email", PEOPLE[1], "--out", str(self.folder / "out"))
        self.assertEqual([page(pickup["check"]["url"]), page(pickup["personal_link"])], ["404", "404"], "a stranger may have them")

        student = Home(self, "student").init()
        student.run("node", "config", "set", "fetch.allow_loopback", "true")
        student.run("import", str(self.folder / "out" / f"1-{PEOPLE[1]}.eml"))
        school.run("issuer", "suspend", PEOPLE[1])
        self.assertIn("Not currently confirmed", page(corrected["check"]["url"]))
        page(corrected["personal_link"], "POST")
        school.run("issuer", "pickup", "link", "1", code=5)
        renewed = school.json("issuer", "pickup", "link", "1", "--renew")["check"]["url"]
        self.assertIn("Not currently confirmed", page(renewed))
        school.run("issuer", "reinstate", PEOPLE[1])
        self.assertEqual((page(corrected["check"]["url"]), "Valid certificate" in page(renewed)), ("404", True))


if __name__ == "__main__":
    unittest.main()
