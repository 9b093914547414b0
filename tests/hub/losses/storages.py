"""Where a replica is kept. Both kinds keep plain files in `files`, where a test can damage them."""

import os
import socket
from pathlib import Path

from harness import Case, free_port, until


class Folder:
    # No test that runs beside this one may take a port while its server is down.
    PORTS = range(6100, 6300)

    def __init__(self, case: Case) -> None:
        self.files = case.folder / "storage/bucket/sample"
        self.files.mkdir(parents=True)
        self.destination = str(self.files)

    def segments(self) -> list[Path]:
        return sorted(self.files.glob("*-journal/*.seg"))

    def is_idle(self) -> bool:
        return True

    def reload(self) -> None:
        """After a test has changed the files: rclone caches their list."""
        self.stop()
        self.start()

    def stop(self) -> None:
        self.files.rename(self.files.with_name("unmounted"))

    def start(self) -> None:
        self.files.with_name("unmounted").rename(self.files)


class S3(Folder):
    PORTS = range(6300, 6500)

    def __init__(self, case: Case) -> None:
        super().__init__(case)
        self.case, self.port, self.destination = case, free_port(self.PORTS), "s3://bucket/sample"
        os.environ.update(
            AWS_ENDPOINT_URL=f"http://127.0.0.1:{self.port}", AWS_ACCESS_KEY_ID="sample", AWS_SECRET_ACCESS_KEY="sample-secret"
        )
        self.start()

    def is_idle(self) -> bool:
        """Unlike S3, rclone lists an upload before it is complete. Without a connection, it has finished or deleted each."""
        descriptors = Path(f"/proc/{self.server.child.pid}/fd").iterdir()
        return sum(os.readlink(one).startswith("socket:") for one in descriptors) == 1

    def stop(self) -> None:
        self.server.stop()

    def start(self) -> None:
        command = ["rclone", "serve", "s3", str(self.files.parents[1]), "--addr", f"127.0.0.1:{self.port}", "--config", ""]
        self.server = self.case.start("rclone", [*command, "--auth-key", "sample,sample-secret"])
        until("the S3 server listens", lambda: socket.create_connection(("127.0.0.1", self.port))).close()
