"""A hub changes its node's port, and its web site tells members and employers. All people are samples."""

import unittest

from harness import Case, Home, free_port, until
from https import openssl


class Moving(Case):
    def test_a_member_and_an_employer_connect_to_the_new_port(self) -> None:
        ca, ca_key = openssl(self.folder, "authority")
        names = ["-addext", "subjectAltName=DNS:localhost", "-addext", "basicConstraints=critical,CA:FALSE"]
        cert, key = openssl(self.folder, "own", "-CA", str(ca), "-CAkey", str(ca_key), *names)
        hub, domain, new_port = Home(self, "hub"), f"localhost:{free_port()}", free_port()
        options = ["--contact", "office@guild.example", "--cert", str(cert), "--key", str(key)]
        link = hub.json("hub", "set-up", domain, *options, "--port", str(free_port()))["invitation"]["link"]
        node = hub.up()
        member, employer = Home(self, "member").init(ca), Home(self, "employer").init(ca)
        member.run("hub", "use", link)
        employer.run("join", domain)
        node.stop()

        hub.run("hub", "set-up", domain, "--port", str(new_port))
        node = hub.up()
        member.up()
        employer.up()
        until("the member is connected", lambda: f"/{new_port}" in member.run("--json", "node", "peers").stdout)
        until("the employer is connected", lambda: f"/{new_port}" in employer.run("--json", "node", "peers").stdout)
        self.assertIn(f"/{new_port}/", (employer.path / "config.toml").read_text())
        self.assertNotIn("port has changed", node.output())


if __name__ == "__main__":
    unittest.main()
