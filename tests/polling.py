"""Keeps the polling of test clusters cheap. Most conditions start `troupe` once for each node."""
import time
from collections.abc import Callable
from typing import TypeVar

MAX_POLL_TIME = 0.4  # seconds for a poll and its pause, so that a slow machine polls as often as it can
T = TypeVar("T")


def with_backoff(condition: Callable[[], T]) -> Callable[[], T]:
    """Adds a pause after each false result. It grows with the time waited, and with the cost of the condition."""
    first = time.monotonic()

    def poll() -> T:
        began = time.monotonic()
        if not (result := condition()):
            cost = time.monotonic() - began
            time.sleep(max(0, min((began - first) / 3, 20 * cost, MAX_POLL_TIME - cost)))
        return result
    return poll
