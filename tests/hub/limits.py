"""The wallet server's rate limit, behind a proxy that names its clients' addresses. All people are samples."""

import json
import unittest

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


if __name__ == "__main__":
    unittest.main()
