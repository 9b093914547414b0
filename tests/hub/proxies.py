"""The shipped configurations of nginx and Caddy, each alone and behind the other. All people are samples.

Only names, addresses and the certificate are changed. Caddy has no admin endpoint, and orders and installs no certificate.
"""

import http.client
import re
import socket
import ssl
import unittest
from pathlib import Path
from urllib.parse import urlencode, urlsplit

from harness import PATIENCE_S, Case, Home, Process, free_port, until
from https import openssl

SHIPPED = Path(__file__).parents[2] / "docs/packaging"
WORK = "work.localhost"
PASSWORD = "four sample words here"
BODY_BYTES_MAX = 16 << 20
FAILURES_MAX = 10


def replaced(text: str, changes: dict[str, str]) -> str:
    for old, new in changes.items():
        assert old in text, old
        text = text.replace(old, new)
    return text


class HostingHub(Case):
    """A hub with workspaces and no mail, for a proxy at `self.port`."""

    def setUp(self) -> None:
        super().setUp()
        self.ca, ca_key = openssl(self.folder, "authority")
        names = ["-addext", f"subjectAltName=DNS:localhost,DNS:{WORK}", "-addext", "basicConstraints=critical,CA:FALSE"]
        self.cert, self.key = openssl(self.folder, "site", "-CA", str(self.ca), "-CAkey", str(ca_key), *names)
        self.port, self.backend = free_port(), f"127.0.0.1:{free_port()}"
        self.hub = Home(self, "hub").init()

    def set_up(self, *args: str) -> None:
        options = ["--contact", "office@guild.example", "--workspaces", WORK, "--port", str(free_port())]
        self.hub.run("hub", "set-up", f"localhost:{self.port}", *options, *args)

    def owner(self, name: str) -> "Browser":
        created = self.hub.json("hub", "workspace", "new", f"Sample {name}", "--owner", f"{name}@example.org")
        browser, path = Browser(self), urlsplit(created["invitation"]).path
        until("the workspace opens", lambda: browser.send(path)[0] == 200)
        self.assertEqual(browser.post(path, name=name, password=PASSWORD, again=PASSWORD)[0], 303)
        return browser


class Browser:
    """Keeps cookies, and connects from an address of loopback."""

    def __init__(self, case: HostingHub, source: str = "127.0.0.1", host: str = WORK) -> None:
        self.port, self.source, self.host = case.port, source, host
        self.context = ssl.create_default_context(cafile=case.ca)
        self.headers = {"Origin": f"https://{host}:{case.port}"}

    def send(self, path: str, body: bytes | None = None, kind: str = "application/x-www-form-urlencoded") -> tuple[int, str]:
        connection = http.client.HTTPConnection(self.host, self.port)
        tcp = socket.create_connection(("127.0.0.1", self.port), PATIENCE_S, (self.source, 0))
        with self.context.wrap_socket(tcp, server_hostname=self.host) as connection.sock:
            connection.request("GET" if body is None else "POST", path, body, {**self.headers, "Content-Type": kind})
            response = connection.getresponse()
            if cookie := response.headers["Set-Cookie"]:
                self.headers["Cookie"] = cookie.split(";")[0]
            self.location = response.headers["Location"] or ""
            return response.status, response.read().decode()

    def post(self, path: str, **fields: str) -> tuple[int, str]:
        return self.send(path, urlencode(fields).encode())


class Proxies(HostingHub):
    def nginx(self, port: int, upstream: str, is_second: bool = False) -> Process:
        changes = {
            "listen 443": f"listen 127.0.0.1:{port}",
            "listen [::]:443 ssl;": "",
            "/etc/letsencrypt/live/guild.example/fullchain.pem": str(self.cert),
            "/etc/letsencrypt/live/guild.example/privkey.pem": str(self.key),
            "guild.example": "localhost",
            "http://127.0.0.1:8080": upstream,
        }
        if is_second:
            changes["# set_real_ip_from 192.0.2.1"] = "set_real_ip_from 127.0.0.1"
        server = replaced((SHIPPED / "nginx.conf").read_text(), changes)
        folders = "".join(f"{kind}_temp_path {kind};" for kind in ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
        shared = f"{folders} access_log nginx.log; proxy_ssl_server_name on; proxy_ssl_name $host;"
        file = self.folder / "nginx.conf"
        file.write_text(f"daemon off; pid nginx.pid; events {{}} http {{ {shared}\n{server} }}")
        return self.start("nginx", ["nginx", "-e", "stderr", "-p", str(self.folder), "-c", str(file)])

    def caddy(self, port: int, upstream: str, is_second: bool = False) -> Process:
        site = f"https://localhost:{port}, https://{WORK}:{port} {{\nbind 127.0.0.1\ntls {self.cert} {self.key}"
        changes = {
            "\n{\n": "\n{\nadmin off\nauto_https off\nskip_install_trust\nocsp_stapling off\n",
            "guild.example, work.guild.example {": site,
            "127.0.0.1:8080": upstream,
        }
        if upstream.startswith("https:"):
            changes["transport http {"] = (
                f"header_up Host {{hostport}}\ntransport http {{\ntls_server_name localhost\ntls_trusted_ca_certs {self.ca}"
            )
        text = replaced((SHIPPED / "Caddyfile").read_text(), changes)
        if is_second:
            text = re.sub(r"(?s)# @front.*?# }", lambda block: replaced(block[0], {"# ": "", "192.0.2.1": "127.0.0.1"}), text)
        file = self.folder / "Caddyfile"
        file.write_text(text)
        folders = dict.fromkeys(["HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"], str(self.folder))
        return self.start("caddy", ["caddy", "run", "--adapter", "caddyfile", "--config", str(file)], folders)

    def check(self, name: str, last_port: int) -> None:
        """Both names are served, the largest form arrives, and each network has its own rate limit."""
        until("the site answers", lambda: Browser(self, host="localhost").send("/.well-known/knack")[0] == 200)
        owner = self.owner(name)
        self.assertEqual(owner.send("/account", b"&do=name&name=Whole".rjust(BODY_BYTES_MAX, b"x"))[0], 303)
        self.assertIn("Whole", owner.send("/account")[1])

        email, guesser = f"{name}@example.org", Browser(self, "127.1.0.1")
        for _ in range(FAILURES_MAX):
            self.assertIn("password is wrong", guesser.post("/sign-in", email=email, password="wrong")[1])
        # Neither the first proxy nor the last believes a visitor's own header.
        guesser.headers["X-Forwarded-For"] = "203.0.113.9"
        for port in (self.port, last_port):
            guesser.port = port
            self.assertIn("Too many wrong tries", guesser.post("/sign-in", email=email, password=PASSWORD)[1])
        self.assertEqual(Browser(self, "127.2.0.1").post("/sign-in", email=email, password=PASSWORD)[0], 303)

    def test_each_proxy_serves_a_hub_alone_and_behind_the_other(self) -> None:
        self.set_up("--behind-proxy", "--listen", self.backend)
        self.hub.up("--listen", "/ip4/127.0.0.1/tcp/0")
        for first, second in [(self.nginx, self.caddy), (self.caddy, self.nginx)]:
            alone = first(self.port, f"http://{self.backend}")
            self.check(first.__name__, self.port)
            alone.stop()

            port = free_port()
            chain = [first(self.port, f"https://127.0.0.1:{port}"), second(port, f"http://{self.backend}", is_second=True)]
            self.check(f"{first.__name__}-{second.__name__}", port)
            for proxy in chain:
                proxy.stop()

    def test_no_path_is_logged_while_the_hub_is_down(self) -> None:
        for start in (self.nginx, self.caddy):
            proxy = start(self.port, f"http://{self.backend}")
            until("the proxy answers", lambda: Browser(self, host="localhost").send("/c/SAMPLE-KEY")[0] == 502)
            proxy.stop()
            self.assertNotIn("SAMPLE-KEY", proxy.output())


if __name__ == "__main__":
    unittest.main(verbosity=2)
