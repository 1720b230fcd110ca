"""Steps and checks for the tests of services that are promoted by position."""
import contextlib
import os
import time
from typing import Any, Iterator

import pytest

from lab import network
from project import BIN

from . import advice, manager, trial
from .service import Service
from .trial import Trial, wait


def require(service: Service) -> None:
    if reason := network.check_possible() or (not os.path.exists(service.needs[0]) and f"needs {service.needs[0]}"):
        pytest.skip(reason)


@contextlib.contextmanager
def running(service: Service) -> Iterator[Trial]:
    require(service)
    with trial.of(service, manager.Troupe, BIN) as t:
        try:
            yield t
        except AssertionError:
            print(t.manager.story(), service.logs(t.c))
            raise


def roles(t: Trial) -> tuple[Any, ...]:
    primary = t.serving()
    return primary, *(n for n in t.nodes if n is not primary)


def await_members(t: Any, *nodes: Any) -> None:
    names = sorted(n.name for n in nodes)
    wait(f"the synchronous set is {names}", lambda: t.service.members(nodes[0]) == names)


def await_primary(t: Any, *nodes: Any) -> None:
    names = [n.name for n in nodes]
    wait(f"the primary is one of {names}", lambda: t.service.record(nodes[0])["primary"] in names)


def await_backlog(t: Trial, stale: Any, primary: Any) -> None:
    since = time.monotonic()
    wait(f"{stale.name} lacks confirmed writes",
         lambda: t.service.backlog(stale, primary, t.client.acknowledged(since)) >= trial.ENOUGH)


def assert_waits_for(t: Trial, node: Any) -> None:
    wait(f"status names {node.name}", lambda: advice.asks_back(t.status(), node))
    assert not t.primary.nodes()


def assert_recovers(t: Trial) -> None:
    """With all nodes back, and without a command, the copies become equal and have each confirmed write."""
    t.become_whole()
    confirmed = t.client.acknowledged()
    wait("no confirmed write is missing", lambda: not t.service.lost(t.nodes, confirmed))
    wait("the copies are equal", lambda: not t.service.difference(t.nodes, max(confirmed)))
    assert not (t.by_hand or t.primary.twice or t.address.twice)
