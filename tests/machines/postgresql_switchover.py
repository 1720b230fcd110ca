"""Switchovers of real PostgreSQL, as in docs/recipes, while a client writes and replicas lag."""
import contextlib
import os
import signal
import threading

import pytest

from lab import network
from project import BIN
from services import machines, manager, trial
from services.paf import Paf
from services.postgres import Postgres
from services.pgsql import Pgsql

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not os.path.exists(Postgres.needs[0]), reason="needs postgresql")]


@contextlib.contextmanager
def running(service):
    if reason := network.check_possible():
        pytest.skip(reason)
    with trial.of(service, manager.Troupe, BIN) as t:
        try:
            yield t
        except AssertionError:
            print(t.manager.story())
            raise


def switchover(t, *args):
    result = t.c["n1"].troupe("switchover", t.service.resource, *args, "--json").json
    print(result)
    return result


def replicas(t):
    """The one with the highest promotion score first."""
    return sorted((n for n in t.c if n is not t.serving()), key=lambda n: -score(t, n))


def score(t, node):
    return float(t.manager.attribute(node, f"master-{t.service.resource}")[node.name])


def delay_replay(t, nodes, delay):
    for n in nodes:
        assert t.service.ask(n, f"ALTER SYSTEM SET recovery_min_apply_delay = '{delay}'")
        assert t.service.ask(n, "SELECT pg_reload_conf()")


def missing_on(t, node):
    acknowledged = t.client.acknowledged()
    return t.service.lost([node], acknowledged)


@contextlib.contextmanager
def without_wal(node, longest):
    """The replica receives nothing, for at most `longest` seconds."""
    (receiver,) = (pid for pid in machines.processes(node, "postgres")
                   if "walreceiver" in machines.read(f"/proc/{pid}/cmdline"))
    handle = os.pidfd_open(receiver)

    def resume():
        with contextlib.suppress(ProcessLookupError):
            signal.pidfd_send_signal(handle, signal.SIGCONT)

    signal.pidfd_send_signal(handle, signal.SIGSTOP)
    timer = threading.Timer(longest, resume)
    timer.start()
    try:
        yield
    finally:
        timer.cancel()
        timer.join()
        resume()
        os.close(handle)


def assert_nothing_lost(t):
    t.writes()
    assert missing_on(t, t.serving()) == set()
    assert not t.primary.twice and not t.address.twice
    assert t.serving().status()["cluster"]["directives"] == []


@pytest.mark.parametrize("service", [Paf, Pgsql])
def test_a_replica_with_delayed_replay_takes_over_all_writes(service):
    with running(service()) as t:
        source, target = t.serving(), replicas(t)[0]
        delay_replay(t, replicas(t), "1h")
        trial.wait("the replica lacks acknowledged rows", lambda: len(missing_on(t, target)) >= trial.ENOUGH)
        result = switchover(t)
        assert (result["result"], result["from"]) == ("succeeded", source.name)
        assert_nothing_lost(t)
        assert t.serving().name == result["to"]


def test_the_asynchronous_replica_is_refused():
    with running(Pgsql()) as t:
        source = t.serving()
        assert switchover(t, "--to", replicas(t)[1].name)["kind"] == "replica-behind"
        assert_nothing_lost(t)
        assert t.serving() is source


def test_a_replica_without_the_newest_wal_is_refused():
    with running(Paf()) as t:
        lagging, current = replicas(t)
        with without_wal(lagging, trial.LIMIT):
            trial.wait("the agent has seen the lag", lambda: score(t, lagging) < 0)
            assert switchover(t, "--to", lagging.name)["kind"] == "replica-behind"
            result = switchover(t)
        assert (result["result"], result["to"]) == ("succeeded", current.name)
        assert_nothing_lost(t)


def test_a_lag_that_the_scores_do_not_show_loses_no_write():
    with running(Paf()) as t:
        lagging = replicas(t)[0]
        with without_wal(lagging, 12):
            trial.wait("the replica lacks acknowledged rows", lambda: missing_on(t, lagging))
            result = switchover(t, "--to", lagging.name)
        assert_nothing_lost(t)
        assert (result["result"] == "succeeded") == (t.serving() is lagging)
