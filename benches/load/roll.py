#!/usr/bin/env -S python3 -B
"""Measures the console's preview of a member list of sample people, at three sizes. It needs what `run.py` needs."""

import argparse
import base64
import hmac
import re
import tempfile
import time
from functools import partial
from pathlib import Path

from association import certify
from homes import PASSWORD, Browser, Home, until
from run import cpu_ms

PORT = 19_430
SIZES = [500, 5000, 50_000]


def totp(secret: str) -> str:
    """RFC 6238."""
    digest = hmac.digest(base64.b32decode(secret), int(time.time() // 30).to_bytes(8, "big"), "sha1")
    return f"{int.from_bytes(digest[digest[-1] % 16 :][:4], 'big') % 2**31 % 10**6:06}"


def sign_up(console: Browser, link: str) -> None:
    until("the console opens", lambda: console.send(link)[0] == 200, 0.5)
    page = console.post(link, name="Sample Owner", password=PASSWORD, again=PASSWORD)
    secret = re.findall(r'id="secret"[^>]*>([^<]+)', page)[0].replace(" ", "")
    console.post("/account", do="authenticator", code=totp(secret), secret=secret)


def upload(console: Browser, size: int) -> str:
    """Returns the address of the preview."""
    rows = "".join(f"{n},Sample Member {n},member{n}@example.org,2099-12-31\n" for n in range(size))
    parts = {'"licence"': "membership", '"list"; filename="members.csv"': f"Member ID,Name,Email,Membership expires\n{rows}"}
    body = "".join(f"--part\r\nContent-Disposition: form-data; name={name}\r\n\r\n{text}\r\n" for name, text in parts.items())
    page = console.page("/console/members/list", f"{body}--part--\r\n", "multipart/form-data; boundary=part")
    return str(re.findall(r"/console/members/list/\d+", page)[0])


def measure(program: Path, folder: Path) -> None:
    certify(folder)
    hub = Home(program, folder / "hub").init(folder / "ca.pem", PORT + 1)
    report = hub.json(
        *("hub", "set-up", f"localhost:{PORT}", "--contact", "office@guild.example", "--name", "Sample Guild"),
        *("--workspaces", "work.localhost", "--listen", f"127.0.0.1:{PORT}", "--port", PORT + 1),
        *("--cert", folder / "cert.pem", "--key", folder / "key.pem", "--without", "backup,mail"),
    )
    with hub.up() as node:
        console = Browser(f"https://work.localhost:{PORT}", folder / "ca.pem")
        sign_up(console, report["console"])
        print("| members | upload, CPU ms | its last page, CPU ms |\n|---|---|---|")
        for size in SIZES:
            node.settle()
            before = node.cpu_ms()
            preview = upload(console, size)
            uploading = node.cpu_ms() - before
            page = cpu_ms(node, partial(console.page, f"{preview}?from={size - 100}"), f"member{size - 1}@")
            print(f"| {size} | {uploading:.0f} | {page:.1f} |", flush=True)
        started, before = time.monotonic(), node.cpu_ms()
        assert "The list is applied" in console.post(preview, do="apply")
        print(f"\nApply answers after {time.monotonic() - started:.1f} s.", flush=True)
        while "Still being processed" in console.page("/console/members"):
            time.sleep(10)
        print(f"Signing takes {(node.cpu_ms() - before) / 1000:.0f} CPU s.", flush=True)
        node.settle()
        print(f"The same list again takes {cpu_ms(node, partial(upload, console, SIZES[-1]), '/list/', 1):.0f} CPU ms.")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="PROGRAM", type=Path)
    with tempfile.TemporaryDirectory() as temporary:
        measure(parser.parse_args().program.resolve(), Path(temporary))
