"""Failovers of real PostgreSQL, as in docs/recipes, that tools/test-services does not have."""
import contextlib
import os
import time

import pytest

from lab import network
from project import BIN
from services import faults, machines, manager, trial
from services.paf import Paf
from services.postgres import Postgres
from services.pgsql import Pgsql
from services.service import ADDRESS

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not os.path.exists(Postgres.needs[0]), reason="needs postgresql")]


@pytest.fixture
def t(request):
    if reason := network.check_possible():
        pytest.skip(reason)
    with trial.of(request.param(), manager.Troupe, BIN) as t:
        yield t
        print(t.manager.story())


def diverge(t):
    """The primary goes into standby with WAL that no replica has received. Returns that node."""
    service, old = t.service, t.serving()
    first, second = (n for n in t.c if n is not old)
    # A primary refuses a diverged server by itself if their histories do not end in the same WAL file.
    assert service.ask(old, "SELECT pg_switch_wal()")
    t.writes()
    with service.disconnected(first, old), service.disconnected(second, old), service.disconnected(old, old):
        assert service.ask(old, "SELECT pg_logical_emit_message(false, 'unreplicated', repeat('x', 500000))")
        t.manager.standby(old, True)
        trial.wait("the old primary has shut down",
                   lambda: old.name not in t.manager.holders(old).get(service.resource, [old.name]))
    trial.wait("a replica is promoted", lambda: t.is_at_rest([first, second]))
    t.writes()
    return old


@pytest.mark.parametrize("t", [Paf], indirect=True)
def test_a_diverged_server_confirms_no_commit(t):
    service = t.service
    diverged = diverge(t)
    primary = t.serving()
    replica, = (n for n in t.c if n not in (primary, diverged))
    with service.disconnected(replica, primary):
        since = time.monotonic()
        t.manager.standby(diverged, False)
        trial.wait("the diverged server has connected repeatedly", lambda: service.cannot_follow(diverged) >= 5)
        assert t.client.acknowledged(since) == set()
    t.writes()
    assert service.lost([primary], t.client.acknowledged()) == set()


@pytest.mark.parametrize("kind, missing", [(Pgsql, "recipe_is_installed"), (Paf, "leave_fork")])
@pytest.mark.parametrize("first_skipped", ["CREATE", "ALTER"])
def test_no_server_is_promoted_without_the_sql_of_the_recipe(kind, missing, first_skipped):
    if reason := network.check_possible():
        pytest.skip(reason)
    service = kind()
    service.sql = "SELECT 1;\n" + service.sql[:service.sql.index(first_skipped)]
    with trial.configured(service, manager.Troupe, BIN) as c:
        trial.wait("status names what is missing", lambda: missing in c["n1"].troupe("status").out)
        assert not any(machines.has_address(n, ADDRESS) or service.is_only_primary(n) for n in c)


def assert_no_promotion(t, lost, *findings):
    """`findings`: the kinds by which `troupe status` says why."""
    def is_waiting():
        held = t.manager.holders(t.c.up()[0]).get(t.service.resource, [lost.name])
        return lost.name not in held and t.status().of_kind(*findings)

    trial.wait("the cluster has decided", lambda: t.primary.nodes() or is_waiting())
    assert not t.primary.nodes()


@pytest.mark.parametrize("t", [Paf], indirect=True)
def test_a_lagging_replica_is_not_promoted_while_the_other_is_stopped(t):
    old = t.serving()
    with contextlib.ExitStack() as until_fixed:
        with faults.successor_behind(t, old) as complete:
            until_fixed.enter_context(t.service.broken(complete))
            trial.wait("its start has failed", lambda: t.status().failed_with(t.service.resource, "failed to start"))
            old.machine.crash()
        assert_no_promotion(t, old, "resources-blocked")
    t.manager.cleanup(complete, t.service.resource)
    t.writes()
    assert t.service.lost([t.serving()], t.client.acknowledged()) == set()


@pytest.mark.parametrize("t", [Pgsql], indirect=True)
def test_a_new_synchronous_replica_is_not_promoted_before_it_has_caught_up(t):
    service, old = t.service, t.serving()
    complete = t.successor(old)
    stale, = (n for n in t.c if n not in (old, complete))
    with service.connected_without_wal(stale, old):
        t.writes()
        t.manager.standby(complete, True)
        trial.wait("the agent has seen the new synchronous replica", lambda: t.manager.attribute(
            old, "pgsql-status").get(stale.name) in ("HS:sync", "HS:potential"))
        assert service.backlog(stale, old, t.client.acknowledged()) >= trial.ENOUGH
        old.machine.crash()
    assert_no_promotion(t, old, "primary-undecided", "replicas-lag")
    old.machine.boot()
    t.writes(t.mend)
    assert service.lost([t.serving()], t.client.acknowledged()) == set()
