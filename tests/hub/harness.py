"""Homes, nodes and other servers for the tests of hubs. All of them listen on loopback and end with their test."""

import json
import os
import socket
import subprocess
import tempfile
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

KNACK = os.environ["KNACK"]
PATIENCE_S = 60
T = TypeVar("T")

_given: set[int] = set()


def free_port(ports: range = range(20_000, 32_000)) -> int:
    """A port that is free for TCP and UDP, below those of outgoing connections."""
    while True:
        port = ports[int.from_bytes(os.urandom(2), "big") % len(ports)]
        with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
            try:
                tcp.bind(("127.0.0.1", port))
                udp.bind(("127.0.0.1", port))
            except OSError:
                continue
        if port not in _given:
            _given.add(port)
            return port


def until(what: str, attempt: Callable[[], T | None], pause_s: float = 0.1) -> T:
    """The first true result. A connection that fails counts as none."""
    end = time.monotonic() + PATIENCE_S
    last: object = None
    while time.monotonic() < end:
        try:
            if result := attempt():
                return result
        except OSError as error:
            last = error
        time.sleep(pause_s)
    raise AssertionError(f"never happened: {what} ({last})")


class Process:
    """A server that a test started, and its output."""

    def __init__(self, log: Path, command: list[str], env: dict[str, str] | None = None) -> None:
        self.log = log
        with log.open("w") as out:
            self.child = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=out, stderr=out, env={**os.environ, **(env or {})}
            )

    def output(self) -> str:
        return self.log.read_text()

    def wait_for(self, text: str) -> None:
        try:
            until(text, lambda: text in self.output() or self.child.poll() is not None)
        finally:
            assert text in self.output(), f"no {text!r} in:\n{self.output()}"

    def stop(self) -> None:
        self.child.terminate()
        try:
            self.child.wait(PATIENCE_S)
        finally:
            self.child.kill()


class Case(unittest.TestCase):
    """A test with a folder of its own."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix="knack-hub-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def start(self, name: str, command: list[str], env: dict[str, str] | None = None) -> Process:
        process = Process(self.folder / f"{name}.log", command, env)
        self.addCleanup(process.stop)
        return process


class Home:
    """A home, which does not exist until a command makes it."""

    def __init__(self, case: Case, name: str, program: str = KNACK) -> None:
        self.case, self.name, self.path, self.program = case, name, case.folder / name, program

    def init(self, ca: Path | None = None) -> "Home":
        """Makes a home that listens on loopback alone."""
        self.path.mkdir(mode=0o700)
        (self.path / "config.toml").write_text('listen = ["/ip4/127.0.0.1/tcp/0"]\n[network]\nupnp = false\n')
        self.run("init")
        if ca:
            self.trust(ca)
        return self

    def trust(self, ca: Path) -> None:
        self.run("node", "config", "set", "fetch.ca", str(ca))
        self.run("node", "config", "set", "fetch.allow_loopback", "true")

    def command(self, *args: str) -> list[str]:
        return [self.program, "--home", str(self.path), *args]

    def run(self, *args: str, code: int = 0) -> subprocess.CompletedProcess[str]:
        command = self.command(*args)
        # Without a terminal, on which it could ask for a secret.
        done = subprocess.run(
            command, check=False, input="", capture_output=True, text=True, timeout=PATIENCE_S, start_new_session=True
        )
        assert done.returncode == code, f"{args} ended with {done.returncode}:\n{done.stdout}{done.stderr}"
        return done

    def json(self, *args: str, code: int = 0) -> dict[str, Any]:
        return dict(json.loads(self.run("--json", *args, code=code).stdout))

    def up(self, *args: str) -> Process:
        node = self.case.start(self.name, self.command("up", "--no-page", *args))
        node.wait_for("ready\n")
        return node
