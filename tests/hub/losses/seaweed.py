"""A SeaweedFS bucket with versioning, and a bad network before it. Both are on loopback, and the key is a sample."""

import hashlib
import hmac
import http.client
import json
import os
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Literal
from urllib.parse import quote
from xml.etree import ElementTree

from harness import PATIENCE_S, Case, free_port, until
from storages import Folder

KEY, SECRET = "sample", "sample-secret"
Fault = Literal["cut", "busy", "denied"] | None
ERRORS = {"busy": (503, "SlowDown"), "denied": (403, "AccessDenied")}


class Seaweed(Folder):
    """Unlike the other storages, it has no plain files."""

    PORTS = range(6500, 6700)

    def __init__(self, case: Case) -> None:
        self.port, self.destination = free_port(self.PORTS), "s3://bucket/sample"
        data, identities = case.folder / "seaweed", case.folder / "identities.json"
        data.mkdir()
        identity = {"name": KEY, "credentials": [{"accessKey": KEY, "secretKey": SECRET}], "actions": ["Admin"]}
        identities.write_text(json.dumps({"identities": [identity]}))
        ports = [f"{part}.port{kind}" for part in ("master", "volume", "filer") for kind in ("", ".grpc")]
        command = [
            *("weed", "server", f"-dir={data}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"),
            *("-master.volumeSizeLimitMB=64", "-volume.max=32", "-volume.minFreeSpace=0", "-volume.preStopSeconds=0"),
            *("-s3", f"-s3.config={identities}", "-s3.ip.bind=127.0.0.1", f"-s3.port={self.port}", "-s3.port.iceberg=0"),
            *(f"-{part}.localSocket={case.folder}/{part}.sock" for part in ("filer", "s3")),
            *(f"-{name}={free_port(self.PORTS)}" for name in (*ports, "s3.port.grpc")),
        ]
        # It takes long to stop in good order.
        case.addCleanup(case.start("weed", command).child.kill)
        until("the bucket exists", lambda: self.send("PUT", {})[0] in (200, 409), 0.5)
        # Its first writes hang until it has a volume, which takes about 20 seconds.
        until("the bucket stores objects", lambda: self.send("PUT", {}, bytes(100_000), "/bucket/ready")[0] == 200, 0.5)
        enabled = b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
        assert self.send("PUT", {"versioning": ""}, enabled)[0] == 200

    def versions(self) -> list[tuple[str, bool]]:
        """The key of each version and delete marker, and whether that is an object's present content."""
        status, body = self.send("GET", {"versions": ""})
        page = ElementTree.fromstring(body)
        assert status == 200 and page.findtext("{*}IsTruncated") == "false", body
        entries = [(one, one.findtext("{*}IsLatest") == "true") for one in page.findall("{*}Version")]
        entries += [(one, False) for one in page.findall("{*}DeleteMarker")]
        return [(one.findtext("{*}Key", ""), is_current) for one, is_current in entries]

    def send(self, method: str, query: dict[str, str], body: bytes = b"", path: str = "/bucket") -> tuple[int, bytes]:
        """A request with AWS Signature Version 4."""
        date, digest = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), hashlib.sha256(body).hexdigest()
        headers = {"host": f"127.0.0.1:{self.port}", "x-amz-content-sha256": digest, "x-amz-date": date}
        asked = "&".join(f"{name}={quote(value, safe='')}" for name, value in sorted(query.items()))
        names, scope = ";".join(headers), f"{date[:8]}/us-east-1/s3/aws4_request"
        request = "\n".join([method, path, asked, *(f"{name}:{value}" for name, value in headers.items()), "", names, digest])
        signature = f"AWS4{SECRET}".encode()
        for part in [*scope.split("/"), f"AWS4-HMAC-SHA256\n{date}\n{scope}\n{hashlib.sha256(request.encode()).hexdigest()}"]:
            signature = hmac.digest(signature, part.encode(), "sha256")
        headers["authorization"] = f"AWS4-HMAC-SHA256 Credential={KEY}/{scope}, SignedHeaders={names}, Signature={signature.hex()}"
        answer, content = exchange(self.port, method, f"{path}?{asked}", headers, body)
        return answer.status, content


def exchange(port: int, method: str, path: str, headers: dict[str, str], body: bytes) -> tuple[http.client.HTTPResponse, bytes]:
    server = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_S)
    try:
        server.request(method, path, body or None, headers)
        answer = server.getresponse()
        return answer, answer.read()
    finally:
        server.close()


class Proxy(ThreadingHTTPServer):
    """`choose` gives the fault for a request's path. A cut answer has its headers and half of its body."""

    request_queue_size = 64

    def __init__(self, case: Case, storage: Seaweed, choose: Callable[[str], Fault] = lambda _: None) -> None:
        super().__init__(("127.0.0.1", 0), Forwarder)
        self.storage, self.choose = storage, choose
        self.faults: list[Fault] = []
        self.variables = {
            "AWS_ENDPOINT_URL": f"http://127.0.0.1:{self.server_port}",
            "AWS_ACCESS_KEY_ID": KEY,
            "AWS_SECRET_ACCESS_KEY": SECRET,
        }
        threading.Thread(target=self.serve_forever, daemon=True).start()
        case.addCleanup(self.server_close)
        case.addCleanup(self.shutdown)

    def use(self) -> None:
        os.environ.update(self.variables)


class Forwarder(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Proxy

    def handle(self) -> None:
        # A hub that stops resets its connections.
        with suppress(ConnectionError):
            super().handle()

    def forward(self) -> None:
        body, fault = self.rfile.read(int(self.headers.get("content-length", 0))), self.server.choose(self.path)
        self.server.faults.append(fault)
        headers: list[tuple[str, str]] = []
        if fault in ERRORS:
            status, code = ERRORS[fault]
            content = f"<Error><Code>{code}</Code></Error>".encode()
        else:
            answer, content = exchange(self.server.storage.port, self.command, self.path, dict(self.headers), body)
            status, headers = answer.status, answer.getheaders()
        self.send_response_only(status)
        for name, value in headers:
            if name.lower() not in ("connection", "content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("content-length", str(len(content)))
        self.end_headers()
        self.wfile.write(content[: len(content) // 2] if fault == "cut" else content)
        self.close_connection = fault == "cut"

    do_GET = do_PUT = do_POST = do_DELETE = forward
