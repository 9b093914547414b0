"""Homes, a hub's process and a browser, all on loopback."""

import http.client
import json
import socket
import ssl
import subprocess
import time
import urllib.parse
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

PATIENCE_S = 400
PASSWORD = "nine slow sample boats"
FORM = "application/x-www-form-urlencoded"


def until(what: str, is_done: Callable[[], object], pause_s: float = 0.2) -> None:
    end = time.monotonic() + PATIENCE_S
    while not is_done():
        assert time.monotonic() < end, f"never happened: {what}"
        time.sleep(pause_s)


class Node:
    def __init__(self, pid: int) -> None:
        self.pid = pid

    def cpu_ms(self) -> float:
        # The clock id that `clock_getcpuclockid` returns on Linux.
        return time.clock_gettime_ns((~self.pid << 3) | 2) / 1e6

    def megabytes(self, field: str) -> float:
        return int(Path(f"/proc/{self.pid}/status").read_text().split(f"{field}:")[1].split()[0]) * 1024 / 1e6

    def settle(self) -> None:
        """Waits for five seconds in which it uses less than a tenth of a core."""
        used: list[float] = []

        def is_quiet() -> bool:
            used.append(self.cpu_ms())
            return len(used) > 5 and used[-1] - used[-6] < 500

        until("the hub becomes idle", is_quiet, 1)


class Home:
    def __init__(self, program: Path, path: Path) -> None:
        self.path, self.command = path, [str(program), "--home", str(path)]

    def init(self, authority: Path, port: int = 0) -> "Home":
        self.path.mkdir(0o700)
        (self.path / "config.toml").write_text(
            f'listen = ["/ip4/127.0.0.1/tcp/{port}"]\n[network]\nupnp = false\n'
            f'[fetch]\nallow_loopback = true\nca = "{authority}"\n'
        )
        self.run("init")
        return self

    def run(self, *args: object) -> str:
        done = subprocess.run([*self.command, *map(str, args)], input="", capture_output=True, text=True, check=False)
        # A node without peers answers from its own index, and exits with 6.
        assert done.returncode == 0 or (args[0], done.returncode) == ("query", 6), f"{args}: {done.stdout}{done.stderr}"
        return done.stdout

    def json(self, *args: object) -> dict[str, Any]:
        return dict(json.loads(self.run("--json", *args)))

    @contextmanager
    def up(self, ready: str = "web server listens") -> Iterator[Node]:
        log = self.path.with_suffix(".log")
        command = [*self.command, "up", "--no-page"]
        with log.open("w") as out, subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=out, stderr=out) as child:
            try:
                until("the node starts", lambda: ready in log.read_text() or child.poll() is not None)
                assert child.poll() is None, log.read_text()
                yield Node(child.pid)
            finally:
                child.terminate()


class Browser:
    """Cookies, forms and redirects, without scripts. It reuses its connection between requests that follow closely."""

    def __init__(self, origin: str, authority: Path) -> None:
        self.origin, self.used, self.source = origin, 0.0, "127.0.0.1"
        self.cookies: dict[str, str] = {}
        self.link = http.client.HTTPConnection(urllib.parse.urlsplit(origin).netloc)
        self.tls = ssl.create_default_context(cafile=authority)
        self.tls.verify_flags &= ~ssl.VERIFY_X509_STRICT

    def move(self, network: int) -> None:
        """Comes from another /24 of the loopback range from now on."""
        self.source = f"127.0.{network % 256}.1"
        self.link.close()

    def send(self, path: str, body: bytes | None = None, kind: str = FORM) -> tuple[int, bytes]:
        if self.link.sock is None or time.monotonic() > self.used + 2:
            self.link.close()
            plain = socket.create_connection(("127.0.0.1", self.link.port), PATIENCE_S, (self.source, 0))
            plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.link.sock = self.tls.wrap_socket(plain, server_hostname=self.link.host)
        headers = {"Cookie": "; ".join(self.cookies.values()), "Accept": "text/html"}
        if body is not None:
            headers |= {"Origin": self.origin, "Content-Type": kind}
        self.link.request("GET" if body is None else "POST", path.removeprefix(self.origin).split("#")[0], body, headers)
        answer = self.link.getresponse()
        content, self.used = answer.read(), time.monotonic()
        for line in answer.headers.get_all("set-cookie") or []:
            self.cookies[line.split("=")[0]] = line.split(";")[0]
        return self.send(answer.headers["location"]) if answer.status == 303 else (answer.status, content)

    def page(self, path: str, body: str | None = None, kind: str = FORM) -> str:
        status, content = self.send(path, None if body is None else body.encode(), kind)
        assert status == 200, f"{path}: {status} {content.decode()[-3000:]}"
        return content.decode()

    def post(self, path: str, **fields: str) -> str:
        return self.page(path, urllib.parse.urlencode(fields))

    def api(self, path: str, **body: object) -> str:
        return self.page(f"/api/v1{path}", json.dumps(body), "application/json")
