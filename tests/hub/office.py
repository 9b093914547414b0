"""An office that reaches nothing but a hub's HTTPS, through a CONNECT proxy that inspects TLS with a private authority.

Only the proxy knows the name `hub.test`. It also replaces the hub's libp2p addresses by a socket of this test that never
answers, as a firewall that drops packets does. Everything listens on loopback, and all people are samples.
"""

import http.client
import json
import os
import socket
import ssl
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from unittest import mock

from harness import PATIENCE_S, Case, Home, free_port, until
from https import openssl

DOMAIN = "hub.test"
ADVERT = "Registered Nurse\n\nYour profile\n- Carry out wound care\n"
CLAIMS = ["--claim", "wound care=4", "--claim", "nurse responsible for general care=3"]


class Office(Case):
    def setUp(self) -> None:
        super().setUp()
        ca, ca_key = openssl(self.folder, "authority")
        extensions = ["-addext", f"subjectAltName=DNS:{DOMAIN}", "-addext", "basicConstraints=critical,CA:FALSE"]
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*openssl(self.folder, "proxy", "-CA", str(ca), "-CAkey", str(ca_key), *extensions))
        silent = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(silent.close)
        self.site_port = site_port = free_port()

        class Tunnel(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"])) if self.command == "POST" else None
                site = http.client.HTTPConnection("127.0.0.1", site_port, timeout=PATIENCE_S)
                site.request(self.command, self.path, body, {"X-Forwarded-For": "127.0.0.1"})
                response = site.getresponse()
                answer = response.read()
                site.close()
                if self.path == "/.well-known/knack":
                    hub = json.loads(answer)
                    hub["addresses"] = [f"/ip4/127.0.0.1/tcp/{silent.getsockname()[1]}/p2p/{hub['peer_id']}"]
                    answer = json.dumps(hub).encode()
                self.send_response_only(response.status)
                self.send_header("Content-Length", str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

            do_POST = do_GET

        class Proxy(BaseHTTPRequestHandler):
            def do_CONNECT(self) -> None:
                self.send_response_only(200 if self.path == f"{DOMAIN}:443" else 403)
                self.end_headers()
                try:
                    with context.wrap_socket(self.connection, server_side=True) as tls:
                        Tunnel(tls, self.client_address, self.server)
                except OSError:
                    pass  # The client tries its built-in authorities first, and nodes are stopped in mid-request.

        proxy = ThreadingHTTPServer(("127.0.0.1", 0), Proxy)
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)
        url = f"http://127.0.0.1:{proxy.server_port}"
        settings = {"HTTPS_PROXY": url, "https_proxy": url, "NO_PROXY": "", "no_proxy": "", "SSL_CERT_FILE": str(ca)}
        environment = mock.patch.dict(os.environ, settings)
        environment.start()
        self.addCleanup(environment.stop)

    def start_hub(self, name: str, settings: str, *args: str) -> tuple[Home, str]:
        """A running hub, and its libp2p address."""
        hub = Home(self, name).init()
        (hub.path / "hub.toml").write_text(f'name = "{name}"\n{settings}')
        lines = hub.up(*args).output().splitlines()
        return hub, next(line for line in lines if line.startswith("/ip4/"))

    def start_site(self, settings: str = "") -> tuple[Home, str]:
        https = f'[https]\nlisten = "127.0.0.1:{self.site_port}"\nbehind_proxy = true\n'
        return self.start_hub("Guild", f'url = "https://{DOMAIN}"\n{settings}{https}')

    def member(self, name: str, invitation: str, audience: str = "employers") -> Home:
        member = Home(self, name).init()
        member.run("profile", *CLAIMS)
        member.up()
        member.run("hub", "use", invitation)
        member.run("publish", "--audience", audience)
        return member

    def search(self, employer: Home, people: int) -> dict[str, Any]:
        # A search that waited for libp2p would outlast the harness's patience.
        query = ["query", '"wound care"', "--deadline", "120s"]
        until("everybody is found", lambda: len(employer.json(*query)["results"]) == people)
        return employer.json(*query)

    def converse(self, employer: Home, member: Home, report: dict[str, Any], number: int) -> None:
        """The employer asks, the member accepts, and the employer answers."""
        view = member.json("status")["view"]
        rank = next(row["rank"] for row in report["results"] if row["view"] == view)
        employer.run("inquiry", "send", str(rank), "--role", "Nurse", "--contact", "jobs@clinic.example")
        until("she is asked", lambda: "Nurse" in member.run("inquiry", "inbox").stdout)
        member.run("inquiry", "accept", "1", "--bare", "--contact", "ada@example.org")
        until("her answer arrives", lambda: "ada@example.org" in employer.run("inquiry", "show", str(number)).stdout)
        employer.run("inquiry", "message", str(number), "Come on Monday")
        until("the reply arrives", lambda: "Come on Monday" in member.run("inquiry", "show", "1").stdout)

    def test_an_employer_joins_by_the_domain_and_reaches_people_with_and_without_hubs(self) -> None:
        hub, address = self.start_site('members = "invited"\n')
        _, other = self.start_hub("Union", "", "--bootstrap", address)
        ada = self.member("ada", f"{address}#{hub.json('hub', 'invite')['code']}")
        ben = self.member("ben", other, "everybody")
        row = ada.json("hub", "status")["hubs"][0]
        self.assertEqual((row["name"], row["label"].split(":")[0]), ("Guild", DOMAIN))

        employer = Home(self, "employer").init()
        self.assertTrue(employer.json("join", f"{DOMAIN}:443")["https_only"])
        employer.run("inquiry", "organisation", "--name", "Sample Clinic", "--contact", "jobs@clinic.example")
        hub.run("hub", "organisation", employer.json("status")["did"], "--confirm", "--name", "Sample Clinic")
        self.search(employer, 2)
        employer.up()
        until("it counts as connected", lambda: employer.json("status")["peers"] == 1)
        self.assertIn("over HTTPS", employer.run("doctor").stdout)
        report = self.search(employer, 2)
        self.assertEqual((report["partial"], report["hubs"][0]["outcome"]), (False, "complete"))
        self.converse(employer, ada, report, 1)
        self.converse(employer, ben, report, 2)

        advert = self.folder / "advert.txt"
        advert.write_text(ADVERT)
        job = employer.json("job", "save", str(advert))
        self.assertEqual((job["counts"]["matches"] + job["counts"]["contacted"], job["partial"]), (2, False))
        ben.run("withdraw")
        self.search(employer, 1)

        cleo = Home(self, "cleo").init()
        cleo.run("profile", *CLAIMS)
        cleo.up("--bootstrap", address)
        cleo.run("publish", "--for", "24h")
        self.converse(employer, cleo, self.search(employer, 2), 3)
        self.assertEqual(json.loads(employer.run("--json", "node", "peers").stdout), [])

    def test_an_invited_employer_reaches_a_member_of_a_members_only_hub(self) -> None:
        hub, address = self.start_site('audience = "members"\n')
        ada = self.member("ada", f"{address}#{hub.json('hub', 'invite')['code']}")
        employer = Home(self, "employer").init()
        employer.up()
        employer.run("join", hub.json("hub", "invite", "--name", "Sample Clinic")["link"])
        self.converse(employer, ada, self.search(employer, 1), 1)
        self.assertEqual(json.loads(employer.run("--json", "node", "peers").stdout), [])

    def test_an_authority_that_the_system_does_not_trust_is_refused(self) -> None:
        self.start_site()
        other, _ = openssl(self.folder, "other")
        with mock.patch.dict(os.environ, {"SSL_CERT_FILE": str(other)}):
            self.assertIn("not trusted", Home(self, "employer").init().run("join", f"https://{DOMAIN}", code=6).stderr)


if __name__ == "__main__":
    unittest.main(verbosity=2)
