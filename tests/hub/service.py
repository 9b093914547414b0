"""`knack hub set-up --service`, with stand-ins for sudo, install and systemctl that change nothing outside the test."""

import json
import os
import shlex
import shutil
import socket
import subprocess
import unittest
from pathlib import Path

from harness import KNACK, PATIENCE_S, Case, Home, free_port, until

CONTACT = "office@guild.example"
SUDO = '#!/bin/sh\nexec "$@"\n'
INSTALL = '#!/bin/sh\n[ "$1 $4" = "-m /etc/systemd/system/" ] && /usr/bin/install -m "$2" "$3" "$SYSTEM"\n'
SYSTEMCTL = """#!/bin/sh
cd "$SYSTEM"
main=$(cat pid 2>/dev/null)
runs() { [ -n "$main" ] && grep -qs . "/proc/$main/cmdline"; }
stop() { runs && kill "$main"; while runs; do sleep 0.1; done; }
case $1 in
    show) if runs; then echo "$main"; else echo 0; fi ;;
    daemon-reload)
        sed -n 's/^ExecStart=/exec /p' knackmesh-hub.service > loaded
        mkdir -p credentials
        cp "$(sed -n 's|^LoadCredential=server-key:/etc/systemd/system/||p' knackmesh-hub.service)" credentials/server-key ;;
    enable) touch enabled ;;
    stop) stop ;;
    restart) stop; CREDENTIALS_DIRECTORY=$SYSTEM/credentials sh loaded > journal 2>&1 < /dev/null & echo $! > pid ;;
    *) exit 1 ;;
esac
"""


class Service(Case):
    def setUp(self) -> None:
        super().setUp()
        self.system = self.folder / "system"
        self.system.mkdir()
        for name, script in (("sudo", SUDO), ("install", INSTALL), ("systemctl", SYSTEMCTL)):
            (self.system / name).write_text(script)
            (self.system / name).chmod(0o755)
        self.addCleanup(self.shell, "systemctl stop")
        self.hub, self.port = Home(self, "the hub's home"), free_port()
        self.domain = f"localhost:{self.port}"
        self.options = f"--contact {CONTACT} --port {free_port()} --behind-proxy --listen 127.0.0.1:{self.port}"

    def shell(self, line: str, code: int = 0) -> subprocess.CompletedProcess[str]:
        env = {**os.environ, "SYSTEM": str(self.system), "PATH": f"{self.system}:{os.environ['PATH']}"}
        done = subprocess.run(line, shell=True, env=env, check=False, input="", capture_output=True, text=True, timeout=PATIENCE_S)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def line(self, more: str, home: Home | None = None) -> str:
        return f"{shlex.join((home or self.hub).command('hub', 'set-up', self.domain))} {self.options} {more}"

    def main(self) -> str:
        return self.shell("systemctl show").stdout.strip()

    def test_one_command_starts_the_hub_and_ends_with_the_console(self) -> None:
        last = self.shell(self.line("--workspaces work.localhost --service")).stderr.splitlines()[-1]
        self.assertRegex(last, rf"^open its console: https://work\.{self.domain}/\S+$")
        self.assertTrue(self.hub.json("hub", "status")["running"] and (self.system / "enabled").exists())

        before = self.main()
        said = self.shell(self.line(f"--smtp smtp://127.0.0.1:{free_port()} --mail-from {CONTACT} --service")).stderr
        self.assertIn("warning: mail: ", said)
        self.assertNotIn(self.main(), (before, "0"))

    def test_the_printed_command_starts_it_and_a_replaced_program_is_run_after_a_restart(self) -> None:
        self.hub.program = program = str(shutil.copy(KNACK, self.folder / "knack"))
        said = self.shell(self.line("")).stderr.splitlines()
        self.assertIn("--workspaces work.localhost", said[-1])
        self.shell(next(line for line in said if line.endswith(" --service")))

        os.replace(shutil.copy(KNACK, self.folder / "next"), program)
        self.assertEqual(os.readlink(f"/proc/{self.main()}/exe"), f"{program} (deleted)")
        self.shell(self.line("--service"))
        self.assertEqual(os.readlink(f"/proc/{self.main()}/exe"), program)

    def test_the_service_gets_the_token_command_the_proxy_and_the_authorities_of_the_shell(self) -> None:
        unit, variables = self.system / "knackmesh-hub.service", self.system / "knackmesh-hub.env"
        self.shell(self.line(""))
        self.assertIn("\nMemoryDenyWriteExecute=yes\n", (self.hub.path / unit.name).read_text())
        mail = f"--smtp smtp://hub@127.0.0.1:{free_port()} --mail-from {CONTACT} --smtp-token-command sample-token"
        self.assertIn("is not found", self.shell(self.line(mail), code=2).stderr)
        (self.system / "sample-token").touch(mode=0o755)
        proxy = f"http://hub:hunter2@127.0.0.1:{free_port()}"
        self.shell(f"cd {self.folder} && HTTPS_PROXY={proxy} SSL_CERT_FILE=ca.pem {self.line(mail)}")
        self.assertIn(f'token_command = ["{self.system}/sample-token"]', (self.hub.path / "hub.toml").read_text())

        self.shell(f"env -u SSL_CERT_FILE {self.line('--service')}")
        self.assertIn(f"\nEnvironmentFile=/etc/systemd/system/{variables.name}\n", unit.read_text())
        self.assertNotRegex(unit.read_text(), "MemoryDenyWriteExecute|hunter2")
        self.assertEqual(variables.stat().st_mode & 0o777, 0o600)
        for line in f'HTTPS_PROXY="{proxy}"\n', f'SSL_CERT_FILE="{self.folder}/ca.pem"\n', f'PATH="{self.system}:':
            self.assertIn(line, variables.read_text())
        self.assertEqual([file for file in self.hub.path.rglob("*") if file.is_file() and b"hunter2" in file.read_bytes()], [])
        self.shell(f"HTTPS_PROXY= {self.line('--service')}")
        self.assertNotIn("HTTPS_PROXY", variables.read_text())

    def test_the_service_starts_with_its_credential_alone(self) -> None:
        self.shell(self.line("--service"))
        [key] = self.hub.path.parent.glob(".knack-server-key-" + "?" * 16)
        self.assertEqual((self.system / key.name).stat().st_mode & 0o777, 0o600)
        self.shell("systemctl stop")
        key.unlink()
        self.assertIn("server key was not found", self.hub.run("hub", "status", code=1).stderr)
        self.shell("systemctl restart")
        until("the hub is ready", lambda: "ready" in (self.system / "journal").read_text())
        self.assertFalse(key.exists(), "the hub has written the credential to the disk")

    def test_a_failed_start_is_reported_and_costs_no_secret(self) -> None:
        with socket.create_server(("127.0.0.1", self.port)):
            done = self.shell(self.line("--workspaces work.localhost --service --json"), code=1)
        self.assertIn("the hub has stopped", done.stderr)
        self.assertLessEqual({"invitation", "console"}, set(json.loads(done.stdout)))

    def test_it_replaces_no_hub_that_runs(self) -> None:
        self.shell(self.line(""))
        node = self.hub.up()
        self.assertIn("runs outside the service", self.shell(self.line("--service"), code=1).stderr)
        node.stop()
        self.shell(self.line("--service"))
        self.assertIn("not with this home", self.shell(self.line("--service", Home(self, "other")), code=1).stderr)
        self.assertIn(str(self.hub.path), Path(self.system, "knackmesh-hub.service").read_text())


if __name__ == "__main__":
    unittest.main(verbosity=2)
