"""The load on a hub, and the record of all that it has confirmed."""

import random
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import TypeVar

from harness import until
from hubs import Hub
from subjects import KINDS, BusyPhone, Certificate, Fact, Job, Subject

S = TypeVar("S", bound=Subject)


class Ledger:
    def __init__(self, hub: Hub) -> None:
        self.hub = hub
        self.subjects: list[Subject] = []

    def add(self, kind: type[S], steps: int) -> S:
        self.subjects.append(subject := kind(self.hub))
        for _ in range(steps):
            subject.advance()
        return subject

    def kill_under_load(self, draw: random.Random, wait: Callable[[], object], has_endings: bool) -> float:
        """Subjects take steps side by side. The hub is killed when `wait` returns, and this returns when."""
        kinds: list[type[Subject]] = [*KINDS, BusyPhone] if has_endings else [Job, Certificate, BusyPhone]
        with ThreadPoolExecutor(len(kinds)) as pool:
            workers = [pool.submit(self.work, kind, random.Random(draw.random()), has_endings) for kind in kinds]
            try:
                wait()
            finally:
                killed = self.hub.kill()
                for worker in workers:
                    worker.result()
        return killed

    def work(self, kind: type[Subject], draw: random.Random, has_endings: bool) -> None:
        while not self.hub.killed.wait(draw.expovariate(1 / kind.PAUSE_S)):
            unfinished = [one for one in self.subjects if type(one) is kind and one.next_step()]
            ready = [one for one in unfinished if has_endings or one.next_step() != kind.ENDING]
            try:
                if ready and draw.random() < 0.8:
                    draw.choice(ready).advance()
                elif len(unfinished) < kind.UNFINISHED_MAX:
                    self.add(kind, 1)
            except Exception:
                if not self.hub.killed.is_set():
                    raise

    def check(self, must_hold: Callable[[Fact], bool] = lambda _: True, since: float = 0) -> list[Fact]:
        """Checks the subjects that are unfinished or have changed `since`. Forgets the lost facts, and returns them."""
        lost = []
        chosen = [one for one in self.subjects if one.facts and (one.next_step() or one.facts[-1].confirmed > since)]
        for subject in chosen:
            state = subject.state()
            assert state <= subject.begun, f"{subject.name} is in state {state} after {subject.begun} steps"
            lost += subject.facts[state:]
            del subject.facts[state:]
        assert not (wrong := [fact for fact in lost if must_hold(fact)]), f"lost: {wrong}"
        # The endings come last: an index that is still empty would hide one that has returned.
        settled = [one for one in chosen if len(one.facts) == one.begun]
        for subject in sorted(settled, key=lambda one: one.facts[-1].is_ending):
            until(f"others see {subject.facts[-1].name}", partial(subject.is_shown, subject.begun))
        return lost
