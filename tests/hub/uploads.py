"""The child process that reads a workspace's uploads. All people are samples."""

import os
import shutil
import signal
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from harness import KNACK
from proxies import PASSWORD, Browser, HostingHub

ADVERT = "Night Welder\nLocation: Leeds, United Kingdom\n\nRequirements:\n- operate welding equipment\n"


def upload(browser: Browser, text: str) -> tuple[int, str]:
    fields = {'"name"': "Sample Works", '"contact"': "jobs@example.org", '"file"; filename="sample.txt"': text}
    parts = "".join(f"--part\r\nContent-Disposition: form-data; name={name}\r\n\r\n{value}\r\n" for name, value in fields.items())
    return browser.send("/hire", f"{parts}--part--\r\n".encode(), "multipart/form-data; boundary=part")


class Uploads(HostingHub):
    def setUp(self) -> None:
        super().setUp()
        self.set_up("--listen", f"127.0.0.1:{self.port}", "--cert", str(self.cert), "--key", str(self.key))
        self.program = self.folder / "knack"
        try:
            os.link(KNACK, self.program)
        except OSError:
            shutil.copy(KNACK, self.program)
        arguments = self.hub.command("up", "--no-page", "--listen", "/ip4/127.0.0.1/tcp/0")[1:]
        self.node = self.start("hub", [str(self.program), *arguments])
        self.node.wait_for("ready\n")

    def reader(self) -> int | None:
        """The id of the hub's child that reads an upload."""
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                is_child = f"\nPPid:\t{self.node.child.pid}\n".encode() in (process / "status").read_bytes()
                if is_child and b"--try-upload" in (process / "cmdline").read_bytes():
                    return int(process.name)
        return None

    def test_an_advert_is_read_after_the_program_is_replaced(self) -> None:
        owner = self.owner("works")
        self.program.unlink()
        self.program.write_text("another version")
        self.assertEqual(upload(owner, ADVERT)[0], 303)
        self.assertIn('value="Night Welder"', owner.send(owner.location)[1])

    def test_suggestions_searches_and_sign_ins_wait_behind_no_upload(self) -> None:
        owners = [self.owner("school"), self.owner("works")]

        def look_up() -> None:
            for owner in owners:
                self.assertIn("Leeds", owner.send("/places?q=Leed")[1])
                self.assertIn("weld", owner.send("/suggest?q=weld")[1])
                self.assertLess(owner.post("/find", skill="welder")[0], 400)
            self.assertEqual(Browser(self).post("/sign-in", email="works@example.org", password=PASSWORD)[0], 303)

        # Loads the vocabulary before the reader's time limit begins.
        look_up()
        rows = "".join(f"Sample {number},sample{number}@example.org\n" for number in range(300_000))
        with ThreadPoolExecutor() as pool:
            sending = pool.submit(upload, owners[0], f"name,email\n{rows}")
            while not (reader := self.reader()):
                self.assertFalse(sending.done())
            os.kill(reader, signal.SIGSTOP)
            look_up()
            self.assertEqual(self.reader(), reader, "the upload is still being read")
            os.kill(reader, signal.SIGKILL)
            self.assertIn("takes too long or too much memory", sending.result()[1])


if __name__ == "__main__":
    unittest.main(verbosity=2)
