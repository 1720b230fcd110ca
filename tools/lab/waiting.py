"""Polling with a deadline."""
import time
from collections.abc import Callable
from typing import TypeVar

DEADLINE = 60  # seconds
T = TypeVar("T")


def wait_for(what: str, condition: Callable[[], T], limit: float = DEADLINE, interval: float = 0.1,
             details: Callable[[], str] = str) -> T:
    """Returns the first true result of `condition`. After `limit` seconds, fails with `what` and `details()`."""
    deadline = time.monotonic() + limit
    while not (result := condition()):
        if time.monotonic() >= deadline:
            raise AssertionError(f"not within {limit}s: {what}\n{details()}".rstrip())
        time.sleep(interval)
    return result
