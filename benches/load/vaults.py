"""A phone's vault, as in `protocol/spec/vault.md`. A hub sees only ciphertext, for which random bytes stand in."""

import os

from blake3 import blake3
from members import Record

BLOCK_BYTES = 131_072


class Vault:
    def __init__(self) -> None:
        self.token = os.urandom(32)
        self.head_id: bytes | None = None

    def action(self, operation: object) -> Record:
        return {"vault": {"token": self.token, "operation": operation}}

    def save(self, head: bytes, blocks: int = 0) -> list[Record]:
        """The actions that replace the last version."""
        parts = [os.urandom(BLOCK_BYTES) for _ in range(blocks)]
        save: Record = {"head": head, "parts": [blake3(part).digest() for part in parts]}
        if self.head_id:
            save["replaces"] = self.head_id
        self.head_id = blake3(head).digest()
        return [*(self.action({"stage": part}) for part in parts), self.action({"save": save})]
