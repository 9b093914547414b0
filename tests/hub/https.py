"""`knack hub set-up` and the hub's web site: with ACME, with an own certificate, and behind a proxy.

Every hub that is started is called `localhost`, so nothing here reaches beyond loopback. All people are samples.
"""

import http.client
import json
import re
import shutil
import socket
import ssl
import subprocess
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any, NamedTuple

from harness import KNACK, PATIENCE_S, Case, Home, Process, free_port, until

CONTACT = "office@guild.example"
INFO = b"\x64info"  # CBOR


class Response(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes


class Site:
    """A web server on loopback; with `ca`, over TLS that this authority must vouch for."""

    def __init__(self, port: int, ca: Path | None = None) -> None:
        self.port = port
        self.context = ssl.create_default_context(cafile=ca) if ca else None

    def ask(self, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> Response:
        if self.context:
            connection: http.client.HTTPConnection = http.client.HTTPSConnection(
                "localhost", self.port, timeout=PATIENCE_S, context=self.context
            )
        else:
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_S)
        try:
            connection.request("GET" if body is None else "POST", path, body, headers or {})
            response = connection.getresponse()
            return Response(response.status, response.headers, response.read())
        finally:
            connection.close()

    def page(self, path: str, language: str = "en") -> str:
        return self.ask(path, headers={"Accept-Language": language}).body.decode()

    def description(self) -> dict[str, Any]:
        return dict(json.loads(self.ask("/.well-known/knack").body))

    def certificate(self) -> bytes | None:
        assert self.context
        tcp = socket.create_connection(("127.0.0.1", self.port), PATIENCE_S)
        with self.context.wrap_socket(tcp, server_hostname="localhost") as tls:
            return tls.getpeercert(binary_form=True)


def openssl(folder: Path, name: str, *args: str) -> tuple[Path, Path]:
    cert, key = folder / f"{name}.pem", folder / f"{name}.key"
    new = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "30"]
    subprocess.run([*new, "-subj", f"/CN={name}", "-out", cert, "-keyout", key, *args], check=True, capture_output=True)
    return cert, key


def checks(home: Home, code: int = 0) -> dict[str, dict[str, str]]:
    return {check["check"]: check for check in home.json("doctor", code=code)["checks"]}


class Hub(Case):
    def setUp(self) -> None:
        super().setUp()
        self.ca, self.ca_key = openssl(self.folder, "authority")
        self.hub, self.port, self.node_port = Home(self, "hub"), free_port(), free_port()
        self.domain = f"localhost:{self.port}"

    def certify(self, name: str, domain: str = "localhost") -> tuple[Path, Path]:
        extensions = ["-addext", f"subjectAltName=DNS:{domain}", "-addext", "basicConstraints=critical,CA:FALSE"]
        return openssl(self.folder, name, "-CA", str(self.ca), "-CAkey", str(self.ca_key), *extensions)

    def set_up(self, *args: str) -> dict[str, Any]:
        return self.hub.json("hub", "set-up", self.domain, "--contact", CONTACT, "--port", str(self.node_port), *args)

    def pebble(self) -> tuple[Process, str, Path]:
        """The authority, the URL of its directory, and the root of what it issues."""
        dns, acme, management = (f"127.0.0.1:{free_port()}" for _ in range(3))
        stub = ["pebble-challtestsrv", "-dns01", dns, "-management", f"127.0.0.1:{free_port()}"]
        self.start("dns", [*stub, "-defaultIPv6", "", "-http01", "", "-https01", "", "-tlsalpn01", ""])
        cert, key = self.certify("pebble")
        settings = {
            "listenAddress": acme,
            "managementListenAddress": management,
            "certificate": str(cert),
            "privateKey": str(key),
            "httpPort": free_port(),
            "tlsPort": self.port,
        }
        config = self.folder / "pebble.json"
        config.write_text(json.dumps({"pebble": settings}))
        # Half of all good nonces are rejected, so that nearly every order meets a rejection.
        env = {"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "50"}
        pebble = self.start("pebble", ["pebble", "-config", str(config), "-dnsserver", dns], env)
        acme_port, management_port = (int(address.split(":")[1]) for address in (acme, management))
        root = self.folder / "root.pem"
        root.write_bytes(until("pebble runs", lambda: Site(management_port, self.ca).ask("/roots/0").body))
        until("pebble serves its directory", lambda: Site(acme_port, self.ca).ask("/dir").status == 200)
        return pebble, f"https://localhost:{acme_port}/dir", root

    def test_from_set_up_to_restore_with_acme(self) -> None:
        pebble, directory, root = self.pebble()
        report = self.set_up("--acme-directory", directory, "--acme-ca", str(self.ca), "--name", "Guild <of> nurses")
        link = report["invitation"]["link"]
        self.assertEqual(link, f"https://{self.domain}/join#{report['invitation']['code']}")
        self.assertIn("AmbientCapabilities=CAP_NET_BIND_SERVICE", Path(report["service_file"]).read_text())
        self.hub.trust(root)
        self.assertEqual(checks(self.hub)["certificate"]["state"], "weak")

        node, site = self.hub.up(), Site(self.port, root)
        node.wait_for("obtained a new certificate")
        self.assertNotIn("no new certificate", node.output())
        certificate, description = site.certificate(), site.description()
        self.assertEqual((description["peer_id"], description["contact"]), (report["peer_id"], CONTACT))
        self.assertEqual((self.hub.path / "acme/certificate.pem").stat().st_mode & 0o077, 0)

        # Her node does not run yet, so she joins over HTTPS.
        member = Home(self, "member").init(root)
        member.run("profile", "--claim", "wound care=4")
        self.assertEqual(member.json("hub", "use", f"https://{self.domain}/join#wrong", code=5)["error"]["code"], "hub_code")
        member.run("join", link)
        self.assertEqual(member.json("hub", "status")["hubs"][0]["node"], report["peer_id"])
        her_node = member.up()
        member.run("publish")
        her_node.stop()
        employer = Home(self, "employer").init(root)
        employer.up()
        employer.run("join", f"https://{self.domain}")
        self.assertEqual(employer.json("hub", "list")["hubs"], [], "a link without a code makes nobody a member")
        employer.run("inquiry", "organisation", "--name", "Sample Clinic", "--contact", "jobs@clinic.example")
        self.hub.run("hub", "organisation", employer.json("status")["did"], "--confirm", "--name", "Sample Clinic")
        found = until("the employer finds her", lambda: employer.json("query", '"wound care"')["results"])

        found_by_doctor = checks(self.hub)
        for name in ["hub", "certificate", "https", "node-port"]:
            self.assertEqual(found_by_doctor[name]["state"], "good", found_by_doctor[name])
        self.assertIn("1 code", found_by_doctor["turned-away"]["found"])

        settings = [(self.hub.path / name).read_text() for name in ["hub.toml", "config.toml"]]
        again = self.hub.json("hub", "set-up", self.domain)
        self.assertEqual((again["peer_id"], again["invitation"], again["needs_restart"]), (report["peer_id"], None, True))
        self.assertEqual([(self.hub.path / name).read_text() for name in ["hub.toml", "config.toml"]], settings)

        backup, passphrase = self.folder / "hub.age", self.folder / "passphrase"
        passphrase.write_text("insecure passphrase for tests\n")
        self.hub.run("node", "backup", str(backup), "--passphrase-file", str(passphrase))
        node.stop()
        self.assertNotRegex(node.output().split("\nready\n")[1].replace(f"127.0.0.1:{self.port}", ""), r"127\.0\.0\.1")
        node = self.hub.up()
        node.wait_for("using the saved certificate")
        self.assertEqual(site.certificate(), certificate)
        node.stop()

        restore = ["node", "restore", str(backup), "--passphrase-file", str(passphrase)]
        self.hub.run(*restore, code=1)
        restored = Home(self, "restored")
        restored.run(*restore)
        node = restored.up()
        node.wait_for("using the saved certificate")
        self.assertEqual((site.certificate(), site.description()["peer_id"]), (certificate, report["peer_id"]))
        self.assertEqual(pebble.output().count("Added order"), 1)
        self.assertEqual(restored.json("hub", "status")["mailboxes"], 1)
        restored.run("hub", "remove", found[0]["view"])
        self.assertEqual(restored.json("hub", "status")["mailboxes"], 0)

        # The next order is of the same account.
        node.stop()
        (restored.path / "acme/certificate.pem").unlink()
        restored.up().wait_for("obtained a new certificate")
        self.assertEqual(re.findall(r"There are now (\d+) accounts", pebble.output()), ["1"])

    def test_doctor_says_why_an_order_failed(self) -> None:
        self.set_up("--acme-directory", f"https://localhost:{free_port()}/dir")
        self.hub.up().wait_for("no new certificate")
        until("the reason is saved", lambda: "order" in (self.hub.path / "https.json").read_text())
        found = checks(self.hub, code=1)
        self.assertEqual((found["certificate"]["state"], found["https"]["state"]), ("wrong", "wrong"))
        self.assertIn("refused", found["certificate"]["found"])

    def test_doctor_checks_the_certificate_of_the_workspaces(self) -> None:
        cert, key = self.certify("own", "localhost,DNS:work.localhost")
        self.set_up("--cert", str(cert), "--key", str(key), "--workspaces", "work.localhost")
        self.hub.trust(self.ca)
        node, site = self.hub.up(), Site(self.port, self.ca)
        until("the hub is healthy", lambda: site.ask("/healthz").status == 200)
        self.assertIn("work.localhost", checks(self.hub)["https"]["found"])
        self.certify("own")
        node.wait_for("reloaded the certificate")
        found = checks(self.hub, code=1)
        for name in ("certificate", "https"):
            self.assertEqual(found[name]["state"], "wrong", name)
            self.assertIn("work.localhost", found[name]["found"])

    def test_invalid_options_change_nothing(self) -> None:
        (cert, _), (other_cert, other_key) = self.certify("own"), self.certify("other", "other.localhost")
        contact = ["--contact", CONTACT]
        for code, text, args in [
            (2, "e-mail address", [self.domain]),
            (2, "not a domain", ["localhost/hub", *contact]),
            (2, "loopback", [self.domain, *contact, "--behind-proxy", "--listen", "0.0.0.0:8080"]),
            (2, "not an https URL", [self.domain, *contact, "--acme-directory", "http://localhost:1/dir"]),
            (2, "e-mail address", [self.domain, *contact, "--smtp", "smtp://127.0.0.1:1", "--mail-from", "nobody"]),
            (1, "does not fit", [self.domain, *contact, "--cert", str(cert), "--key", str(other_key)]),
            (1, "not for localhost", [self.domain, *contact, "--cert", str(other_cert), "--key", str(other_key)]),
        ]:
            self.assertIn(text, self.hub.run("hub", "set-up", *args, code=code).stderr)
            self.assertFalse(self.hub.path.exists())

    def test_own_certificate_and_the_public_pages(self) -> None:
        cert, key = self.certify("own")
        self.set_up("--cert", str(cert), "--key", str(key), "--name", "Guild <of> nurses", "--members-only")
        with socket.create_server(("127.0.0.1", self.port)):
            self.assertIn("--behind-proxy", self.hub.run("up", "--no-page", code=1).stderr)
        node, site = self.hub.up(), Site(self.port, self.ca)

        self.assertIn("Guild &lt;of&gt; nurses", site.page("/"))
        self.assertIn("Sie sind eingeladen", site.page("/join", "fr, de-CH;q=0.9, en;q=0.8"))
        self.assertIn("Only confirmed employers", site.page("/privacy"))
        self.assertNotIn("Your e-mail address", site.page("/privacy"))
        self.assertIn("the hub keeps your sign-in key", site.page("/privacy"))
        self.assertIn("verwahrt der Hub Ihren Anmeldeschlüssel", site.page("/privacy", "de"))
        for path, status in [("/", 200), ("/join", 200), ("/style.css", 200), ("/settings", 404), ("/hub/2", 405)]:
            response = site.ask(path)
            self.assertEqual(response.status, status, path)
            self.assertIn("default-src 'none'", response.headers["Content-Security-Policy"])
            self.assertIsNone(response.headers["Set-Cookie"])
            self.assertNotIn(b"<script", response.body)
        self.assertIn(b"illegal", site.ask("/hub/2", b"not CBOR").body)
        self.assertEqual(site.ask("/hub/2", b"", {"Content-Length": str(1024 * 1024 + 1)}).status, 413)

        # A campus: 500 connections of one address are open while others are served.
        for _ in range(500):
            self.addCleanup(socket.create_connection(("127.0.0.1", self.port), PATIENCE_S).close)
        with ThreadPoolExecutor(16) as pool:
            self.assertTrue(all(pool.map(lambda _: b"challenge" in site.ask("/hub/2", INFO).body, range(64))))

        before = site.certificate()
        new_cert, new_key = self.certify("renewed")
        shutil.copy(new_cert, cert)
        node.wait_for("does not fit")
        self.assertEqual(site.certificate(), before)
        shutil.copy(new_key, key)
        node.wait_for("reloaded the certificate")
        self.assertEqual(site.certificate(), ssl.PEM_cert_to_DER_cert(new_cert.read_text()))

        link = self.hub.json("hub", "invite", "--employer", "--uses", "1", "--for", "1d")["link"]
        Home(self, "employer").init(self.ca).run("hub", "join", link)
        self.assertEqual(self.hub.json("hub", "status")["employers"], 1)

    def collect_by_link(self, school: Home, ca: Path) -> None:
        """A student imports a pickup's link, and the school revokes what she collected."""
        person = ["--name", "Sample Student", "--issuer-name", "Sample School", "--out", str(self.folder / "certificates")]
        link = school.json("issue", "--pickup", "--skill", "welding", "--level", "3", *person)["wallet"]["url"]
        self.assertTrue(link.startswith(f"https://{self.domain}/interactions/"), link)
        student = Home(self, "student").init(ca)
        self.assertIn("unrevoked       PASS", student.run("import", link, "--verbose").stdout)
        school.run("issuer", "pickup", "revoke", "1")
        self.assertIn("revoked it", student.run("credential", "list", "--fetch", "--json").stdout)

    def test_a_wallet_server_orders_its_certificate_and_keeps_its_options(self) -> None:
        _, directory, root = self.pebble()
        school = Home(self, "school").init()
        serve = [KNACK, "--home", str(school.path), "node", "serve", "wallets"]
        options = ["--public-url", f"https://{self.domain}", "--acme-directory", directory, "--acme-ca", str(self.ca)]
        first = self.start("first", [*serve, *options])
        first.wait_for("obtained a new certificate")
        first.stop()
        self.start("second", serve).wait_for("using the saved certificate")
        self.collect_by_link(school, root)

    def test_a_hub_serves_wallets_at_its_own_url(self) -> None:
        cert, key = self.certify("own")
        self.set_up("--cert", str(cert), "--key", str(key))
        node, site = self.hub.up(), Site(self.port, self.ca)
        self.assertEqual(site.ask("/.well-known/openid-credential-issuer").status, 404)
        self.hub.run("node", "serve", "wallets", "--public-url", f"https://{self.domain}")
        node.stop()
        self.hub.up()
        self.collect_by_link(self.hub, self.ca)
        self.assertEqual(site.ask("/join").status, 200)

    def test_behind_a_proxy(self) -> None:
        inner = Site(free_port())

        class Proxy(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"])) if self.command == "POST" else None
                response = inner.ask(self.path, body, {"X-Forwarded-For": self.client_address[0]})
                self.send_response_only(response.status)
                self.send_header("Content-Length", str(len(response.body)))
                self.end_headers()
                self.wfile.write(response.body)

            do_POST = do_GET

        proxy, context = HTTPServer(("127.0.0.1", self.port), Proxy), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*self.certify("proxy"))
        proxy.socket = context.wrap_socket(proxy.socket, server_side=True)
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)

        link = self.set_up("--behind-proxy", "--listen", f"127.0.0.1:{inner.port}")["invitation"]["link"]
        self.hub.trust(self.ca)
        self.hub.up()
        self.assertEqual(inner.ask("/hub/2", INFO).status, 400)
        self.assertIn("may keep its own log", inner.page("/privacy"))
        Home(self, "member").init(self.ca).run("hub", "use", link)
        self.assertEqual(self.hub.json("hub", "status")["mailboxes"], 1)
        found = checks(self.hub)
        self.assertEqual((found["https"]["state"], found["certificate"]["state"]), ("good", "skipped"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
