"""A client that writes one number after the other, and remembers which the service has acknowledged, and when."""
import math
import threading
import time
from typing import Callable, NamedTuple

PATIENCE = 4.0  # seconds that a service gives one write
PAUSE = 0.1     # between two writes
HURRY = 0.2     # then the next write begins beside one that has no answer yet: a dead connection is no part of the gap


class Written(NamedTuple):
    begun: float  # monotonic
    at: float     # when it was acknowledged
    number: int


class Writer:
    def __init__(self, write: Callable[[int], bool]) -> None:
        """`write`: whether the service has acknowledged this number."""
        self.write = write
        self.written: list[Written] = []
        self.ends = threading.Event()
        self.thread = threading.Thread(target=self.work, daemon=True)
        self.thread.start()

    def work(self) -> None:
        number = 0
        while not self.ends.wait(PAUSE):
            number += 1
            one = threading.Thread(target=self.attempt, args=(number,), daemon=True)
            one.start()
            one.join(HURRY)

    def attempt(self, number: int) -> None:
        begun = time.monotonic()
        if self.write(number):
            self.written.append(Written(begun, time.monotonic(), number))

    def count(self, since: float) -> int:
        """Of the acknowledged writes that began after that."""
        return sum(w.begun > since for w in self.written)

    def longest_pause(self, since: float, until: float = math.inf) -> tuple[float, float]:
        """The times of the two acknowledgements around it."""
        times = sorted(w.at for w in self.written)
        times = [t for t in times if t <= since][-1:] + [t for t in times if since < t <= until]
        return max(zip(times, times[1:]), key=lambda pair: pair[1] - pair[0], default=(since, since))

    def longest_gap(self, since: float) -> float:
        began, ended = self.longest_pause(since)
        return ended - began

    def acknowledged(self, since: float = -math.inf) -> set[int]:
        return {w.number for w in list(self.written) if w.begun > since}

    def end(self) -> None:
        self.ends.set()
        self.thread.join()
