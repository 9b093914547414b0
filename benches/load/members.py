"""Seeded sample members. They join over HTTPS as in `protocol/spec/hub.md`, so any release can host them."""

import random
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import cbor2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from homes import Browser, Home

TITLES = ["accountant", "cook", "electrician", "receptionist", "welder"]
OCCUPATIONS = 500
LEASE_MS = 7 * 86_400_000
Record = dict[str, Any]
Hiding = Callable[[int], list[str] | None]


def occupations(home: Home, count: int = OCCUPATIONS) -> list[Record]:
    """ESCO occupations with their skills, the most frequent first."""
    ids = (Path(__file__).parents[2] / "protocol/occupations/ids.txt").read_text().split()
    names = TITLES + [f"http://data.europa.eu/esco/occupation/{one}" for one in ids]
    return [home.json("skill", "show", name) for name in names[:count]]


def content(draw: random.Random, trades: list[Record]) -> Record:
    """An occupation by Zipf's law, 3 to 22 of its skills, and an area near Bremen."""
    [trade] = draw.choices(trades, [1 / (rank + 1.7) for rank in range(len(trades))])
    skills = trade["essential"] + trade["optional"]
    labels = {one["uri"]: one["label"] for one in [trade, *draw.choices(skills, k=draw.randint(3, 22))]}
    levels = {uri: draw.randint(2, 4) for uri in labels}
    return {
        "claims": [{"skill": uri, "level": level, "tier": "claimed"} for uri, level in levels.items()],
        "headline": ", ".join(labels.values()).encode()[:190].decode(errors="ignore").rsplit(", ", 1)[0],
        "terms": {"region": "DE", "languages": ["de"]},
        "area": f"{draw.randint(710, 716)}-{draw.randint(592, 610)}",
    }


def sign(key: Ed25519PrivateKey, domain: str, statement: Record) -> Record:
    body = cbor2.dumps(statement, canonical=True)
    return {"body": body, "signature": key.sign(f"knackmesh/1 {domain}\0".encode() + body)}


def base58(data: bytes) -> str:
    number, digits = int.from_bytes(data, "big"), ""
    while number:
        number, digit = divmod(number, 58)
        digits = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"[digit] + digits
    return "1" * (len(data) - len(data.lstrip(b"\0"))) + digits


def exchange(site: Browser, request: object) -> Record:
    """The hub's response. One without fields, such as `done`, is a key without a value."""
    answer = cbor2.loads(site.send("/hub/2", cbor2.dumps(request, canonical=True), "application/cbor")[1])
    return {answer: None} if isinstance(answer, str) else dict(answer)


def ask(site: Browser, request: object) -> Record:
    while True:
        answer = exchange(site, request)
        if answer != {"denied": "busy"}:
            assert "denied" not in answer, answer
            return answer
        time.sleep(1)


class Member:
    """Signs a member's orders. `info` is the hub's answer to `info`, whose challenge lasts ten minutes."""

    def __init__(self, seed: bytes) -> None:
        self.key = Ed25519PrivateKey.from_private_bytes(seed)
        self.view: bytes = self.key.public_key().public_bytes_raw()

    def order(self, info: Record, action: object) -> Record:
        order = {"signer": self.view, "hub": info["address"]["node"], "challenge": info["challenge"], "action": action}
        return {"order": sign(self.key, "hub", order)}

    def opening(self, info: Record, code: str) -> Record:
        return {"open": {"code": code, "node": info["address"]["node"][:-32] + self.view}}

    def deposit(self, info: Record, profile: Record, hidden: list[str] | None = None) -> Record:
        """For everybody; with `hidden`, for confirmed employers but those of these names."""
        now, reach = int(time.time() * 1000), {"direct": info["address"]["node"]}
        lease = {"view": self.view, "sequence": now - 1, "issued": now, "expires": now + LEASE_MS, "reach": reach}
        lease |= {"format": 2, "content": profile, "present": "ask", "consent": bytes(32)}
        deposit: Record = {"tombstones": [self.tombstone(now)]}
        if hidden is None:
            return {"deposit": deposit | {"leases": [sign(self.key, "summary", lease)]}}
        signed = sign(self.key, f"summary for {base58(info['address']['node'])}", lease) | {"restricted": True}
        if hidden:
            hide_list = {"view": self.view, "issued": now, "entries": [{"name": name} for name in hidden]}
            deposit["hidden"] = sign(self.key, "hub hide list", hide_list | {"allows_agencies": False})
        return {"deposit": deposit | {"leases": [signed], "partners": True}}

    def tombstone(self, now_ms: int) -> Record:
        return sign(self.key, "tombstone", {"view": self.view, "ceiling": now_ms, "issued": now_ms, "until": now_ms + LEASE_MS})


def join(site: Browser, code: str, numbers: range, trades: list[Record], hidden: Hiding = lambda _: None) -> list[Member]:
    """`hidden` gives the argument of `Member.deposit` for each of the members' `numbers`."""
    draw, joined = random.Random(7 + numbers.start), []
    for number in numbers:
        if (number - numbers.start) % 500 == 0:
            # A hub limits the newcomers of one network, and real members come from many.
            site.move(number // 500)
            info = ask(site, "info")["info"]
        joined.append(member := Member(draw.randbytes(32)))
        for action in (member.opening(info, code), member.deposit(info, content(draw, trades), hidden(number))):
            ask(site, member.order(info, action))
    return joined
