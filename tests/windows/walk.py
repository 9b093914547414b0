"""The Windows program under wine. What one system sends, the other checks."""

import json
import os
import pty
import re
import select
import shutil
import socket
import subprocess
import tarfile
import tempfile
import unittest
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any
from unittest import mock

from harness import PATIENCE_S, Case, Home, until

PREFIX = Path(os.environ["WINEPREFIX"])
PROFILE = next(user for user in (PREFIX / "drive_c/users").iterdir() if user.name != "Public")
PROGRAM = PREFIX / "drive_c/Outils de Zoë/knack.exe"
FORMER = Path(__file__).parent.parent / "cli/former"
LISTEN = 'listen = ["/ip4/127.0.0.1/udp/0/quic-v1", "/ip4/127.0.0.1/tcp/0"]\n[network]\nupnp = false\n'
RUN_KEY = r"HKCU\Software\Microsoft\Windows\CurrentVersion\Run"
DEMO_S = 600
# See wine8.c. The other tests have TCP alone.
QUIC_ALONE = mock.patch.dict(os.environ, WINE_QUIC="1")


def setUpModule() -> None:
    PROGRAM.parent.mkdir()
    shutil.copy(os.environ["KNACK_EXE"], PROGRAM)


def on_windows(path: Path) -> str:
    drive_c = PREFIX / "drive_c"
    named = f"C:/{path.relative_to(drive_c)}" if path.is_relative_to(drive_c) else f"Z:{path}"
    return named.replace("/", "\\")


def wine(*args: str, code: int = 0, cwd: Path | None = None, timeout: int = PATIENCE_S) -> subprocess.CompletedProcess[str]:
    """Collects the output in files, since a node that a command leaves running would keep a pipe open."""
    with tempfile.TemporaryFile("w+", errors="replace") as out, tempfile.TemporaryFile("w+", errors="replace") as err:
        ended = subprocess.call(["wine", *args], stdin=subprocess.DEVNULL, stdout=out, stderr=err, cwd=cwd, timeout=timeout)
        out.seek(0)
        err.seek(0)
        done = subprocess.CompletedProcess(args, ended, out.read(), err.read())
    assert ended == code, f"{args} ended with {ended}:\n{done.stdout}{done.stderr}"
    return done


def in_console(*args: str, typed: tuple[tuple[str, str], ...] = ()) -> str:
    """Runs a program in a new console, answers its prompts, and returns what it showed."""
    near, far = pty.openpty()
    child = subprocess.Popen(["setsid", "--ctty", "--wait", "wine", *args], stdin=far, stdout=far, stderr=far)
    shown = bytearray()

    def screen() -> str:
        while select.select([near], [], [], 0.1)[0]:
            shown.extend(os.read(near, 4096))
        return re.sub(r"\x1b\[[0-9;?]*[A-Za-z]", lambda code: " " * code[0].endswith("C"), shown.decode(errors="replace"))

    try:
        for prompt, answer in typed:
            until(prompt, lambda prompt=prompt: prompt in screen())  # type: ignore[misc]
            os.write(near, f"{answer}\r".encode())
        until("the program ends", lambda: screen() is not None and child.poll() is not None)
        return screen()
    finally:
        child.kill()
        os.close(near)
        os.close(far)


class WindowsHome(Home):
    """A home in the user's profile, with spaces and accents in its path."""

    def __init__(self, case: Case, name: str, path: Path | None = None) -> None:
        super().__init__(case, name)
        self.path = path or Path(tempfile.mkdtemp(dir=PROFILE)) / "Zoë Müller & fils" / f"données {name} 山田"
        self.path.parent.mkdir(parents=True, exist_ok=True)
        case.addCleanup(shutil.rmtree, self.path, ignore_errors=True)
        case.addCleanup(subprocess.run, self.command("down"), capture_output=True, timeout=PATIENCE_S)

    def init(self, ca: Path | None = None) -> "WindowsHome":
        self.path.mkdir()
        (self.path / "config.toml").write_text(LISTEN)
        self.run("init")
        return self

    def command(self, *args: str) -> list[str]:
        return ["wine", on_windows(PROGRAM), "--home", on_windows(self.path), *args]

    def run(self, *args: str, code: int = 0) -> subprocess.CompletedProcess[str]:
        return wine(*self.command(*args)[1:], code=code)


def rows(home: Home, *args: str) -> list[dict[str, Any]]:
    return list(json.loads(home.run("--json", *args).stdout))


def found(searcher: Home) -> list[dict[str, Any]]:
    return list(searcher.json("query", '"wound care">=3')["results"])


class Windows(Case):
    def award(self, holder: Home) -> Path:
        """A badge that a Linux school issued to the holder."""
        badge = self.folder / f"Prüfung {holder.name}.json"
        school = Home(self, f"school of {holder.name}").init()
        school.run("issue", "--to", holder.json("status")["did"], "--skill", "wound care", "--level", "4", "--out", str(badge))
        return badge

    def hire(self, candidate: Home, employer: Home) -> None:
        candidate.run("publish", "--for", "24h")
        (hit,) = until("the employer finds the candidate", lambda: found(employer))
        self.assertEqual(hit["view"], candidate.json("status")["view"])

        employer.run("inquiry", "send", "1", "--role", "Infirmière de nuit", "--contact", "jobs@hospital.example")
        until("the inquiry arrives", lambda: "Infirmière de nuit" in candidate.run("inquiry", "inbox").stdout)
        candidate.run("inquiry", "accept", "1", "--contact", "zoe@example.org", "--message", "Très volontiers")
        until("the answer arrives", lambda: "Très volontiers" in employer.run("inquiry", "show", "1").stdout)
        answer = employer.run("inquiry", "show", "1").stdout
        self.assertIn("zoe@example.org", answer)
        self.assertRegex(answer, r"verified +yes.*\nproven +carry out wound care 4")

        candidate.run("withdraw")
        until("the employer finds nobody", lambda: not found(employer))

    # Wine 8 peeks at every TCP socket with unread data for each call, and the demo has hundreds.
    @QUIC_ALONE
    def test_the_demo_runs_in_an_empty_folder(self) -> None:
        output = wine(on_windows(PROGRAM), "demo", cwd=self.folder, timeout=DEMO_S).stdout
        self.assertRegex(output, r"PASS +the issuer signed it")
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_candidate_imports_publishes_accepts_and_withdraws_against_linux(self) -> None:
        candidate, employer = WindowsHome(self, "candidate").init(), Home(self, "employer").init()
        candidate.run("import", on_windows(self.award(candidate)))
        notified = self.folder / "was notified"
        address = employer.up().output().splitlines()[0]
        candidate.up("--bootstrap", address, "--notify", f'echo yes> "{on_windows(notified)}"').wait_for("connected with 1")
        self.hire(candidate, employer)
        until("the notifier ran", notified.exists)

    @QUIC_ALONE
    def test_a_candidate_does_the_same_over_quic(self) -> None:
        candidate, employer = WindowsHome(self, "candidate").init(), Home(self, "employer").init()
        candidate.run("import", on_windows(self.award(candidate)))
        address = employer.up("--listen", "/ip4/127.0.0.1/udp/0/quic-v1").output().splitlines()[0]
        candidate.up("--bootstrap", address).wait_for("connected with 1")
        self.hire(candidate, employer)

    def test_an_employer_finds_and_asks_a_linux_node_that_dials_it(self) -> None:
        candidate, employer = Home(self, "candidate").init(), WindowsHome(self, "employer").init()
        candidate.run("import", str(self.award(candidate)))
        address = next(line for line in employer.up().output().splitlines() if re.match(r"/ip4/.*/tcp/", line))
        candidate.up("--bootstrap", address).wait_for("connected with 1")
        self.hire(candidate, employer)
        employer.run("down")
        employer.run("node", "index", "rebuild")

    def test_a_linux_backup_is_restored_and_goes_back(self) -> None:
        linux, windows, again = Home(self, "linux").init(), WindowsHome(self, "restored"), Home(self, "again")
        linux.run("import", str(self.award(linux)))
        there, back, phrase = (self.folder / name for name in ["there.age", "back.age", "phrase.txt"])
        phrase.write_text("sept rivières calmes\n")
        linux.run("node", "backup", str(there), "--passphrase-file", str(phrase))

        shown = in_console(
            *windows.command("node", "restore", on_windows(there))[1:], typed=(("passphrase:", "sept rivières calmes"),)
        )
        self.assertNotIn("calmes", shown)
        windows.up()
        windows.run("node", "backup", on_windows(back), "--passphrase-file", on_windows(phrase))
        again.run("node", "restore", str(back), "--passphrase-file", str(phrase))
        for home in [windows, again]:
            self.assertEqual(home.json("status")["did"], linux.json("status")["did"])
            self.assertEqual(rows(home, "credential", "list"), rows(linux, "credential", "list"))

    def test_homes_of_the_released_formats_open(self) -> None:
        for name in ["home", "format-7"]:
            with self.subTest(name):
                windows, linux = WindowsHome(self, name), Home(self, name)
                for home in [windows, linux]:
                    with tarfile.open(FORMER / f"{name}.tar.gz") as archive:
                        archive.extractall(self.folder)
                    shutil.move(self.folder / "home", home.path.with_name("unpacked"))
                    home.path.with_name("unpacked").rename(home.path)
                held = rows(windows, "credential", "list")
                self.assertTrue(held)
                self.assertEqual(held, rows(linux, "credential", "list"))
                self.assertTrue((windows.path / "store").is_file())

    def test_a_home_has_one_node_and_opens_after_a_kill(self) -> None:
        home = WindowsHome(self, "killed").init()
        node = home.json("open", "--print")["started"]
        self.award(home)
        home.run("import", on_windows(self.folder / "Pr*.json"))
        self.assertIn("a node already runs", home.run("up", code=1).stderr)
        wine("taskkill", "/F", "/PID", str(node))
        until("the node is gone", lambda: not home.json("status")["running"])
        self.assertEqual(len(rows(home, "credential", "list")), 1)
        again = home.up()
        self.assertTrue(home.json("down")["stopped"])
        self.assertEqual(again.child.wait(PATIENCE_S), 0)

    def test_a_class_list_with_a_device_name_is_issued_below_the_profile(self) -> None:
        school, table, template = WindowsHome(self, "school").init(), self.folder / "list.csv", self.folder / "course.toml"
        subject = Home(self, "pupil").init().json("status")["did"]
        table.write_bytes(f"did;email\r\n{subject};con.smith@example.org\r\n".encode())
        template.write_text('achievement = "Wound care"\nskills = ["wound care"]\nlevel = 3\n')
        batch = ["issue", "batch", on_windows(table), "--template", on_windows(template), "--out", "~/Zeugnisse März"]
        school.run(*batch)
        out = PROFILE / "Zeugnisse März"
        Home(self, "verifier").init().run("verify", str(out / "_con.smith@example.org.json"), "--offline")

    def test_the_name_of_the_pipe_does_not_command_the_node(self) -> None:
        home, stranger = WindowsHome(self, "owner").init(), WindowsHome(self, "stranger").init()
        home.up()
        name_and_secret = (home.path / "control.sock").read_bytes()
        (stranger.path / "control.sock").write_bytes(name_and_secret[:32] + bytes(32))
        self.assertFalse(stranger.json("down")["stopped"])
        self.assertTrue(home.json("status")["running"])
        (stranger.path / "control.sock").write_bytes(name_and_secret)
        self.assertTrue(stranger.json("down")["stopped"])

    def test_doctor_warns_of_a_home_outside_the_profile(self) -> None:
        for path, state in [(None, "good"), (PREFIX / "drive_c/shared/knack", "weak")]:
            checks = WindowsHome(self, "doctor", path).init().json("doctor")["checks"]
            states = {check["check"]: check["state"] for check in checks}
            self.assertEqual(states["home"], state, checks)
            self.assertNotEqual(states["disk"], "skipped")

    def test_a_double_click_opens_the_web_ui_and_a_typed_name_does_not(self) -> None:
        home = WindowsHome(self, "default", PROFILE / "AppData/Local/Knackmesh").init()
        browser, opened = self.folder / "browser", self.folder / "opened"
        browser.write_text(f'#!/bin/sh\nprintf %s "$1" >"{opened}"\n')
        browser.chmod(0o755)
        wine("reg", "add", r"HKCU\Software\Wine\WineBrowser", "/v", "Browsers", "/d", str(browser), "/f")

        self.assertIn("knack demo", in_console("cmd", "/c", "echo", "prompt", "&", on_windows(PROGRAM)))
        self.assertFalse(home.json("status")["running"])

        in_console(on_windows(PROGRAM))
        url = until("the browser gets a link", opened.read_text)
        visitor = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())
        # Only browsers resolve the session's host.
        loopback = socket.getaddrinfo("127.0.0.1", urllib.parse.urlsplit(url).port, type=socket.SOCK_STREAM)
        self.enterContext(mock.patch("socket.getaddrinfo", return_value=loopback))
        with visitor.open(url) as first:
            url = first.url
        for path, text in [("/", "What would you like to do?"), ("/settings", "Start when I log in")]:
            with visitor.open(urllib.parse.urljoin(url, path)) as page:
                self.assertIn(text, page.read().decode())

    def test_the_login_entry_starts_the_node(self) -> None:
        home, exported = WindowsHome(self, "login").init(), self.folder / "run.reg"
        name = home.json("node", "autostart", "on")["entry"].rsplit("\\", 1)[1]
        wine("reg", "export", RUN_KEY, on_windows(exported))
        command = json.loads(exported.read_text("utf-16").split(f'"{name}"=')[1].splitlines()[0])
        self.assertEqual(command, f'"{on_windows(PROGRAM)}" --home "{on_windows(home.path)}" open --print')
        wine(*(word.strip('"') for word in re.findall(r'"[^"]*"|\S+', command)))
        self.assertTrue(home.json("status")["running"])
        wine(on_windows(PROGRAM), "--home", on_windows(home.path).upper(), "node", "autostart", "off")
        wine("reg", "query", RUN_KEY, "/v", name, code=1)


if __name__ == "__main__":
    unittest.main()
