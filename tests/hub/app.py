"""How a hub serves the phone app's files, with a folder that has a sample file in place of the app."""

import gzip
import http.client
import json
import os
import unittest
from functools import partial
from unittest import mock

from harness import PATIENCE_S, Case, Home, free_port, until

SCRIPT = b"// A sample script.\n"
# A Brotli stream of one uncompressed block.
BROTLI = (0x80_000B | (len(SCRIPT) - 1) << 7).to_bytes(3, "little") + SCRIPT + b"\x03"


class App(Case):
    def setUp(self) -> None:
        super().setUp()
        self.port, self.hub, self.app = free_port(), Home(self, "hub").init(), self.folder / "app"
        self.enterContext(mock.patch.dict(os.environ, KNACK_APP_DIR=str(self.app)))

    def set_up(self) -> str:
        """Returns the warnings."""
        options = ["--contact", "office@guild.example", "--behind-proxy", "--listen", f"127.0.0.1:{self.port}"]
        return "\n".join(self.hub.json("hub", "set-up", "localhost", *options, "--port", str(free_port()))["warnings"])

    def get(self, headers: dict[str, str]) -> tuple[int, http.client.HTTPMessage, bytes]:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_S)
        self.addCleanup(connection.close)
        connection.request("GET", "/app/files/sample/app.js", headers={"Host": "localhost", **headers})
        response = connection.getresponse()
        return response.status, response.headers, response.read()

    def test_set_up_says_how_to_get_a_missing_app(self) -> None:
        self.assertRegex(self.set_up(), r"the phone app is not installed.*unset KNACK_APP_DIR, and restart the hub")

    def test_a_download_resumes_with_brotli_and_without(self) -> None:
        (self.app / "files/sample").mkdir(parents=True)
        (self.app / "files/sample/app.js.br").write_bytes(BROTLI)
        version = self.hub.run("--version").stdout.split()[1]
        (self.app / "app.json").write_text(json.dumps({"version": version, "build": "sample"}))
        self.assertNotIn("phone app", self.set_up())
        self.hub.up()

        tags = set()
        for accepted, encoding in [("gzip, br", "br"), ("gzip", "gzip")]:
            asked = {"Accept-Encoding": accepted}
            status, headers, whole = until("the site answers", partial(self.get, asked))
            self.assertEqual((status, headers["Content-Encoding"]), (200, encoding))
            self.assertEqual(*((whole, BROTLI) if encoding == "br" else (gzip.decompress(whole), SCRIPT)))
            status, _, rest = self.get({**asked, "Range": "bytes=5-", "If-Range": headers["ETag"]})
            self.assertEqual((status, rest), (206, whole[5:]))
            tags.add(headers["ETag"])
        self.assertEqual(len(tags), 2)


if __name__ == "__main__":
    unittest.main()
