"""Partner hubs under separate names, each with a certificate of its own authority. All organisations are samples."""

import json
import unittest
from pathlib import Path

from harness import Case, Home, free_port, until
from https import openssl


def recognised(member: Home) -> set[str]:
    """The issuers that count for a member once she has asked her hub."""
    member.run("hub", "directory")
    return {row["issuer"] for row in json.loads(member.run("--json", "trust", "list").stdout) if not row["distrusted"]}


class Hub(Home):
    """A hub at NAME.localhost that has confirmed one school."""

    def __init__(self, case: Case, name: str, trusted: Path) -> None:
        super().__init__(case, name)
        self.ca, ca_key = openssl(case.folder, f"{name}-authority")
        with trusted.open("a") as file:
            file.write(self.ca.read_text())
        names = ["-addext", f"subjectAltName=DNS:{name}.localhost", "-addext", "basicConstraints=critical,CA:FALSE"]
        cert, key = openssl(case.folder, f"{name}-own", "-CA", str(self.ca), "-CAkey", str(ca_key), *names)
        self.port, node_port = free_port(), free_port()
        self.domain = f"{name}.localhost:{self.port}"
        options = ["--name", name, "--contact", "office@guild.example", "--cert", str(cert), "--key", str(key)]
        ports = ["--listen", f"127.0.0.1:{self.port}", "--port", str(node_port)]
        self.link = self.init(trusted).json("hub", "set-up", self.domain, *options, *ports)["invitation"]["link"]
        for setting in ("listen", "network.announce"):
            self.run("node", "config", "set", setting, json.dumps([f"/ip4/127.0.0.1/tcp/{node_port}"]))
        self.school = str(Home(case, f"{name}-school").init().json("status")["did"])
        self.run("hub", "organisation", self.school, "--confirm", "--school", "--name", f"{name} School")

    def partners(self) -> set[str]:
        return {row["name"] for row in json.loads(self.run("--json", "hub", "partner").stdout)}


class Partners(Case):
    def setUp(self) -> None:
        super().setUp()
        self.north, self.coast = (Hub(self, name, self.folder / "trusted.pem") for name in ("north", "coast"))
        for hub in (self.north, self.coast):
            hub.up().wait_for("web server listens")

    def test_a_member_who_trusts_only_her_hub_recognises_its_partners_school_and_is_found_there(self) -> None:
        north, coast = self.north, self.coast
        member = Home(self, "member").init(north.ca)
        member.run("join", north.link)
        self.assertNotIn(coast.school, recognised(member))
        north.run("hub", "partner", coast.domain)
        coast.run("hub", "partner", north.domain)
        self.assertEqual((north.partners(), coast.partners()), ({"coast"}, {"north"}))
        until("she recognises both schools", lambda: {north.school, coast.school} <= recognised(member))
        member.run("profile", "--claim", "welder")
        member.run("publish")
        employer = Home(self, "employer").init(coast.ca)
        employer.run("join", coast.json("hub", "invite", "--name", "Sample Shipyard")["link"])
        employer.up()
        until("the partner's employer finds her", lambda: len(employer.json("query", "welder")["results"]) == 1)

    def test_a_hub_under_a_name_that_its_certificate_lacks_is_no_partner(self) -> None:
        self.assertIn("certificate", self.north.run("hub", "partner", f"valley.localhost:{self.coast.port}", code=6).stderr)
        self.assertEqual(self.north.partners(), set())


if __name__ == "__main__":
    unittest.main()
