"""A hub with its unit's user, groups and ban on new privileges, and a real Postfix. All people are samples.

Postfix has a folder of its own, and passes every e-mail to aiosmtpd on loopback.
"""

import grp
import os
import pwd
import re
import shutil
import subprocess
import unittest
from pathlib import Path

from aiosmtpd.controller import Controller
from harness import KNACK, Case, Home, Process, free_port, until
from https import Site, checks, openssl
from mail import MEMBER, SENDER, Script, found

OPERATOR = pwd.getpwnam("nobody")
AS_OPERATOR = ["setpriv", f"--reuid={OPERATOR.pw_uid}", f"--regid={OPERATOR.pw_gid}"]
# An unpacked Postfix has no accounts of its own.
OWNER, GROUP = "daemon", "mail"
MAIN = """
compatibility_level = 3.6
queue_directory = {home}/queue
data_directory = {home}/data
command_directory = {home}/sbin
daemon_directory = {libraries}/sbin
shlib_directory = {libraries}
meta_directory = {home}
mail_owner = {owner}
setgid_group = {group}
import_environment = MAIL_CONFIG LD_LIBRARY_PATH={libraries}
export_environment = MAIL_CONFIG LD_LIBRARY_PATH={libraries}
maillog_file = /dev/stdout
myhostname = mail.guild.example
mydestination = guild.example
mynetworks = 192.0.2.0/24
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
alias_maps =
local_recipient_maps =
local_transport = smtp:[127.0.0.1]:{sink}
default_transport = smtp:[127.0.0.1]:{sink}
smtp_dns_support_level = disabled
smtpd_peername_lookup = no
"""
MASTER = """
127.0.0.1:{port} inet n - n - - smtpd
pickup unix n - n 60 1 pickup
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
rewrite unix - - n - - trivial-rewrite
smtp unix - - n - - smtp
anvil unix - - n - 1 anvil
scache unix - - n - 1 scache
postlog unix-dgram n - n - 1 postlogd
"""


class Operated(Home):
    def command(self, *args: str) -> list[str]:
        return [*AS_OPERATOR, "--clear-groups", *super().command(*args)]


@unittest.skipIf(os.geteuid(), "only root can start Postfix")
class Postfix(Case):
    def setUp(self) -> None:
        super().setUp()
        self.folder.chmod(0o755)
        self.smtp_port, self.port, self.sink = free_port(), free_port(), Script()
        self.start_postfix()
        self.ca, ca_key = openssl(self.folder, "authority")
        names = ["-addext", "subjectAltName=DNS:localhost", "-addext", "basicConstraints=critical,CA:FALSE"]
        cert, key = openssl(self.folder, "own", "-CA", str(self.ca), "-CAkey", str(ca_key), *names)
        self.hub = Operated(self, "hub", str(shutil.copy(KNACK, self.folder / "knack")))
        self.hub.path.mkdir(mode=0o700)
        for path in key, self.hub.path:
            os.chown(path, OPERATOR.pw_uid, OPERATOR.pw_gid)
        self.set_up = ["hub", "set-up", f"localhost:{self.port}"]
        options = ["--contact", "office@guild.example", "--port", str(free_port()), "--cert", str(cert), "--key", str(key)]
        self.link = str(self.hub.json(*self.set_up, *options)["invitation"]["link"])
        self.hub.trust(self.ca)
        self.site, self.member = Site(self.port, self.ca), Home(self, "member").init(self.ca)

    def start_postfix(self) -> None:
        sink = Controller(self.sink, hostname="127.0.0.1", port=free_port())
        sink.start()
        self.addCleanup(sink.stop)
        programs = Path(shutil.which("postfix") or "/usr/sbin/postfix").resolve().parent
        home, libraries = self.folder / "postfix", programs.parent / "lib/postfix"
        for name in "sbin", "queue/pid":
            (home / name).mkdir(parents=True)
        # The operator may be unable to enter the folder into which the package was unpacked.
        libraries = Path(shutil.copytree(libraries, home / "lib"))
        for name in "private", "public", "maildrop", "incoming", "active", "deferred", "hold", "../data":
            (home / "queue" / name).mkdir(mode=0o750)
            shutil.chown(home / "queue" / name, OWNER, GROUP)
        (home / "queue/maildrop").chmod(0o1730)
        self.sendmail, postdrop = (Path(shutil.copy(programs / name, home / "sbin")) for name in ("sendmail", "postdrop"))
        shutil.chown(postdrop, group=GROUP)
        postdrop.chmod(0o2755)
        (home / "main.cf").write_text(MAIN.format(home=home, libraries=libraries, owner=OWNER, group=GROUP, sink=sink.port))
        (home / "master.cf").write_text(MASTER.format(port=self.smtp_port))
        self.env = {"MAIL_CONFIG": str(home), "LD_LIBRARY_PATH": str(libraries)}
        self.start("postfix", [str(libraries / "sbin/master"), "-s"], self.env).wait_for("daemon started")

    def service(self) -> Process:
        unit = dict(re.findall(r"(?m)^(\w+)=(.*)$", (self.hub.path / "knackmesh-hub.service").read_text()))
        self.assertEqual((unit["User"], unit["NoNewPrivileges"]), (str(OPERATOR.pw_uid), "yes"))
        groups = f"--groups={unit.get('SupplementaryGroups', OPERATOR.pw_gid)}"
        start = [*AS_OPERATOR, groups, "--no-new-privs", "sh", "-c", f"umask {unit['UMask']}; exec {unit['ExecStart']}"]
        node = self.start("service", start, self.env)
        node.wait_for("ready\n")
        return node

    def use_sendmail(self) -> None:
        self.hub.run("node", "config", "set", "hub.mail.from", SENDER)
        self.hub.run("node", "config", "set", "hub.mail.command", f'["{self.sendmail}", "-t"]')

    def test_a_code_arrives_through_sendmail_once_set_up_has_seen_the_setting(self) -> None:
        self.use_sendmail()
        node = self.service()
        self.assertIn("needs the group", self.hub.run("hub", "test-mail", MEMBER, code=2).stderr)
        until("the check fails", lambda: self.site.ask("/healthz").status == 503)
        node.stop()

        self.hub.run(*self.set_up)
        self.assertIn(f"SupplementaryGroups={grp.getgrnam(GROUP).gr_gid}\n", (self.hub.path / "knackmesh-hub.service").read_text())
        self.service()
        self.member.run("hub", "use", self.link, "--mail", MEMBER)
        self.member.run("hub", "confirm", found(r"\b\d{8}\b", self.sink.mail_to(MEMBER)))
        self.assertEqual(self.sink.senders, [SENDER])
        until("the checks pass", lambda: self.site.ask("/healthz").status == 200)

    def test_set_up_refuses_a_service_for_a_sendmail_that_changes_its_user(self) -> None:
        self.sendmail.chmod(0o4750)
        self.use_sendmail()
        # No systemctl is in reach, should the refusal fail.
        command = ["env", "PATH=/nonexistent", *Home.command(self.hub, *self.set_up, "--service")]
        done = subprocess.run([*AS_OPERATOR, "--clear-groups", *command], check=False, capture_output=True, text=True)
        self.assertRegex(done.stderr, "(?s)error: the service cannot run .*--smtp smtp://localhost")
        self.assertEqual(done.returncode, 1)

    def test_a_relay_that_defers_all_but_its_own_domain_fails_the_health_check(self) -> None:
        self.hub.run(*self.set_up, "--smtp", f"smtp://127.0.0.1:{self.smtp_port}", "--mail-from", SENDER)
        self.service()
        until("the checks pass", lambda: self.site.ask("/healthz").status == 200)
        self.assertIn("Relay access denied", self.hub.run("hub", "test-mail", MEMBER, code=5).stderr)
        self.hub.run("hub", "test-mail", "office@guild.example")
        self.assertEqual(checks(self.hub, code=1)["mail"]["state"], "wrong")
        until("the check fails", lambda: self.site.ask("/healthz").status == 503)


if __name__ == "__main__":
    unittest.main(verbosity=2)
