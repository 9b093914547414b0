"""The wallet server and the wallet client under load and over bad connections. All people are samples."""

import json
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer

from harness import Case, Home, free_port, until
from https import Response, Site, checks

FLOOD, CLASS = {"X-Forwarded-For": "203.0.113.9"}, {"X-Forwarded-For": "198.51.100.1"}
PATH = "/.well-known/oauth-authorization-server"


class WalletServer(Case):
    def test_a_flood_is_told_when_to_return_and_counted_and_others_are_served(self) -> None:
        school, port = Home(self, "school").init(), free_port()
        options = ["--public-url", "https://school.example", "--behind-proxy", "--listen", f"127.0.0.1:{port}"]
        self.start("wallets", school.command("node", "serve", "wallets", *options)).wait_for("listening")
        site = Site(port)

        def refusal(headers: dict[str, str]) -> Response:
            answers = (site.ask(PATH, headers={**FLOOD, **headers}) for _ in range(50_000))
            return next(answer for answer in answers if answer.status == 429)

        to_program = refusal({"Accept": "application/json"})
        self.assertEqual(json.loads(to_program.body)["error"], "slow_down")
        to_person = refusal({"Accept": "text/html,*/*", "Accept-Language": "de-DE"})
        self.assertIn("text/html", to_person.headers["Content-Type"])
        self.assertIn("Bitte versuchen Sie es gleich noch einmal", to_person.body.decode())
        self.assertEqual([to_program.headers["Retry-After"], to_person.headers["Retry-After"]], ["10", "10"])
        self.assertEqual(site.ask(PATH, headers=CLASS).status, 200)
        until("both are counted", lambda: " 2 rate_limited" in checks(school).get("turned-away", {}).get("found", ""))

    def test_the_same_wallet_gets_its_credential_again_and_another_does_not(self) -> None:
        school = Home(self, "school").init()
        school.run("node", "config", "set", "issuer.name", "Sample School")
        serve = school.command("node", "serve", "wallets", "--public-url", f"http://127.0.0.1:{free_port()}")
        self.start("wallets", serve).wait_for("listening")
        award = ["--name", "Ada", "--skill", "rust", "--level", "3", "--out", str(self.folder / "out")]
        link = school.json("issue", "--pickup", *award)["wallet"]["url"]
        ada, other = self.wallet("ada"), self.wallet("other")
        for _ in range(2):
            ada.run("import", link)
        self.assertEqual(len(json.loads(ada.run("--json", "credential", "list").stdout)), 1)
        self.assertIn("already collected", other.run("import", link, code=5).stderr)

    def test_the_wallet_client_waits_for_as_long_as_it_is_told(self) -> None:
        asked: list[float] = []

        class Busy(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                asked.append(time.monotonic())
                self.send_response(429)
                self.send_header("Retry-After", "1" if len(asked) == 1 else "3600")
                self.end_headers()

            def log_message(self, *_: object) -> None:
                pass

        server = HTTPServer(("127.0.0.1", 0), Busy)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        link = f"http://127.0.0.1:{server.server_port}/interactions/sample?iuv=1"
        self.assertIn("cannot answer now", self.wallet("ada").run("import", link, code=6).stderr)
        self.assertEqual(len(asked), 2)
        self.assertGreaterEqual(asked[1] - asked[0], 1)

    def wallet(self, name: str) -> Home:
        home = Home(self, name).init()
        home.run("node", "config", "set", "fetch.allow_loopback", "true")
        return home


if __name__ == "__main__":
    unittest.main()
