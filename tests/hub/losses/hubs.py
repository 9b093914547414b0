"""A hub with a replica, and what its operator does. All people are samples."""

import json
import shutil
import subprocess
import threading
import time
from datetime import datetime
from typing import Any

from association import certify
from harness import PATIENCE_S, Case, Home, free_port, until
from homes import PASSWORD, Browser
from members import Record, ask
from storages import Folder

PASSPHRASE = "insecure passphrase for tests"


def seconds(timestamp: str | None) -> float:
    return datetime.fromisoformat(timestamp).timestamp() if timestamp else 0


class Hub:
    def __init__(self, case: Case, storage: Folder, name: str = "hub") -> None:
        self.case, self.storage, self.home = case, storage, Home(case, name)
        self.port, self.node_port = free_port(storage.PORTS), free_port(storage.PORTS)
        self.ca, self.passphrase = case.folder / "ca.pem", case.folder / "passphrase"
        self.killed = threading.Event()

    def set_up(self, *options: str) -> None:
        folder = self.case.folder
        certify(folder)
        self.home.init(self.ca).run(
            *("hub", "set-up", f"localhost:{self.port}", "--listen", f"127.0.0.1:{self.port}", "--port", str(self.node_port)),
            *("--cert", str(folder / "cert.pem"), "--key", str(folder / "key.pem"), "--contact", "office@guild.example"),
            *("--name", "Sample Guild", "--without", "mail", *options),
        )
        # Otherwise the hub chooses a passphrase, and stretches it.
        with (self.home.path / "hub.toml").open("a") as settings:
            settings.write(f'[backup]\nfolder = "{folder}"\npassphrase = "{PASSPHRASE}"\n')
        self.home.run("hub", "set-up", f"localhost:{self.port}", "--backup-to", self.storage.destination)
        self.passphrase.write_text(PASSPHRASE)
        self.link: str = self.home.json("hub", "invite", "--uses", "5000")["link"]
        self.start()
        until("the first backup ends the trial", lambda: not self.ask("trial")["trial_lacks"])

    def edit(self, name: str, old: str, new: str) -> None:
        file = self.home.path / name
        assert old in file.read_text(), f"no {old} in {name}"
        file.write_text(file.read_text().replace(old, new))

    def start(self) -> None:
        self.killed.clear()
        self.node = self.home.up()
        self.info: Record = until("the site answers", lambda: ask(self.site(), "info"))["info"]
        if "[workspaces]" in (self.home.path / "hub.toml").read_text():
            until("all workspaces run", lambda: all(one["state"] == "running" for one in self.ask("workspace", "list")))

    def kill(self) -> float:
        """Returns when."""
        self.killed.set()
        assert self.node.child.poll() is None, f"the hub has ended:\n{self.node.output()}"
        self.node.child.kill()
        at = time.time()
        self.node.child.wait()
        return at

    def restore(self, *options: str, code: int = 0) -> subprocess.CompletedProcess[str]:
        """Onto an empty disk."""
        if self.home.path.exists():
            shutil.rmtree(self.home.path)
        until("the storage is idle", self.storage.is_idle)
        restore = ("node", "restore", self.storage.destination, "--passphrase-file", str(self.passphrase))
        return self.home.run("--json", *restore, *options, code=code)

    def recover(self, *options: str) -> float:
        """Restores and starts. Returns the last moment that the restore claims to have."""
        report = json.loads(self.restore(*options).stdout)
        self.start()
        return seconds(report.get("journal_until"))

    def replica(self) -> Record:
        """Also while the replica is in trouble."""
        command = self.home.command("--json", "hub", "replica")
        return dict(json.loads(subprocess.run(command, check=False, stdout=subprocess.PIPE, timeout=PATIENCE_S).stdout))

    def ask(self, *args: str) -> Any:  # noqa: ANN401
        return json.loads(self.run(self.home, "--json", "hub", *args))

    def run(self, home: Home, *args: str) -> str:
        """A command that ends when the hub is killed, and so does not wait for it."""
        end, pipe = time.monotonic() + PATIENCE_S, subprocess.PIPE
        with subprocess.Popen(home.command(*args), stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe, text=True) as child:
            while not self.killed.is_set() and time.monotonic() < end:
                try:
                    out, errors = child.communicate(timeout=0.02)
                except subprocess.TimeoutExpired:
                    continue
                assert child.returncode == 0, f"{args} ended with {child.returncode}:\n{out}{errors}"
                return out
            child.kill()
        raise AssertionError(f"{args} did not end")

    def site(self) -> Browser:
        return Browser(f"https://localhost:{self.port}", self.ca)

    def staff(self, cookies: dict[str, str]) -> Browser:
        browser = Browser(f"https://work.localhost:{self.port}", self.ca)
        browser.cookies.update(cookies)
        return browser

    def open_workspaces(self) -> None:
        """Their owners sign in here, and never again."""
        self.employer = self.workspace("Sample Shipyard", "employer@example.org")
        self.school = self.workspace("Sample School", "school@example.org", "--school")

    def workspace(self, name: str, owner: str, *options: str) -> dict[str, str]:
        invitation, browser = self.ask("workspace", "new", name, "--owner", owner, *options)["invitation"], self.staff({})
        until("the workspace opens", lambda: browser.send(invitation)[0] == 200)
        browser.post(invitation, name="Sample Owner", password=PASSWORD, again=PASSWORD)
        return browser.cookies

    def api(self, cookies: dict[str, str], path: str, body: Record | None = None) -> Any:  # noqa: ANN401
        browser = self.staff(cookies)
        return json.loads(browser.page(f"/api/v1{path}") if body is None else browser.api(path, **body))
