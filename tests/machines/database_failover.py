"""The databases of docs/recipes with replicas that lag or are missing, while a client records its writes."""
import pytest

from services import machines
from services.mariadb import Mariadb
from services.postgresql import Postgresql
from services.redis import Redis
from services.scenarios import (assert_recovers, assert_waits_for, await_backlog, await_members, await_primary, roles,
                                running)
from services.trial import wait

pytestmark = pytest.mark.slow
each_service = pytest.mark.parametrize("kind", [Postgresql, Mariadb, Redis])


# Each event takes the role from the primary, and returns what undoes its request.

def power(t, primary, current):
    primary.machine.crash()


def reboot(t, primary, current):
    primary.order("leave", "--no-settle")
    wait("its server has ended", lambda: not machines.processes(primary, t.service.program))
    primary.machine.crash(silently=False)


def standby(t, primary, current):
    primary.order("standby", primary.name, "--no-settle")
    return "unstandby", primary.name


def move(t, primary, current):
    primary.order("move", t.service.resource, current.name, "--no-settle")
    return "unmove", t.service.resource


def switchover(t, primary, current):
    primary.order("switchover", t.service.resource, current.name)


@pytest.mark.parametrize("kind, lag", [(Postgresql, "disconnected"), (Postgresql, "slow_to_apply"),
                                       (Mariadb, "disconnected"), (Mariadb, "slow_to_apply"), (Redis, "disconnected")])
@pytest.mark.parametrize("event", [power, reboot, standby, move, switchover])
def test_either_replica_lags(kind, lag, event):
    with running(kind()) as t:
        for first in (True, False):
            primary, *replicas = roles(t)
            stale, current = replicas if first else reversed(replicas)
            with getattr(t.service, lag)(stale, primary):
                await_backlog(t, stale, primary)
                undo = event(t, primary, current)
                await_primary(t, *replicas)
            t.writes()
            if undo:
                current.order(*undo)
            assert_recovers(t)


@each_service
def test_a_move_to_a_replica_that_lags_loses_nothing(kind):
    with running(kind()) as t:
        primary, stale, _ = roles(t)
        with t.service.disconnected(stale, primary):
            await_backlog(t, stale, primary)
            primary.order("move", t.service.resource, stale.name, "--no-settle")
            t.writes()
            assert t.serving() is not stale
        await_primary(t, stale)
        assert_recovers(t)


@each_service
def test_the_only_complete_replica_fails_and_then_the_primary(kind):
    with running(kind()) as t:
        primary, stale, current = roles(t)
        with t.service.disconnected(stale, primary):
            await_backlog(t, stale, primary)
            current.machine.crash()
            primary.machine.crash()
        current.machine.boot()
        wait("its server runs", lambda: t.service.is_running(current))
        if kind is Postgresql:  # its replicas keep what they have acknowledged
            await_primary(t, current)
        else:
            assert_waits_for(t, primary)
        assert_recovers(t)


@each_service
def test_a_replica_left_earlier(kind):
    with running(kind()) as t:
        primary, left, last = roles(t)
        t.manager.standby(left, True)
        await_members(t, primary, last)
        with t.service.slow_to_apply(last, primary):
            t.writes()
            primary.machine.crash()
        await_primary(t, last)
        t.manager.standby(left, False)
        assert_recovers(t)


@each_service
def test_nobody_replaces_a_primary_that_was_alone(kind):
    with running(kind()) as t:
        primary, *replicas = roles(t)
        with t.service.disconnected(replicas[0], primary), t.service.disconnected(replicas[1], primary):
            await_members(t, primary)
            wait("status warns", lambda: t.status().of_kind("primary-alone"))
            if kind is not Redis:  # a client of Redis waits for a replica itself
                t.writes()
            primary.machine.crash()
        assert_waits_for(t, primary)
        assert_recovers(t)


@each_service
def test_the_new_primary_fails_just_after_its_promotion(kind):
    with running(kind()) as t:
        primary, stale, current = roles(t)
        with t.service.disconnected(stale, primary):
            await_backlog(t, stale, primary)
            primary.machine.crash()
            await_primary(t, current)
            current.machine.crash()
        primary.machine.boot()
        wait("its server runs", lambda: t.service.is_running(primary))
        assert_waits_for(t, current)
        assert_recovers(t)


@pytest.mark.parametrize("kind", [Postgresql, Mariadb])
def test_a_commit_that_waits_does_not_hold_up_a_standby(kind):
    with running(kind()) as t:
        primary, *replicas = roles(t)
        primary.order("set", f"resource.{t.service.resource}.params.min_copies", "2", "--yes", "--settle")
        assert roles(t)[0] is primary
        with t.service.disconnected(replicas[0], primary), t.service.disconnected(replicas[1], primary):
            t.service.write_alone(primary)
            t.manager.standby(primary, True)
            await_primary(t, *replicas)
        t.writes()
        assert primary.machine.on()
        t.manager.standby(primary, False)
        assert_recovers(t)


class DebianAgent:
    """A service with the resource of Troupe 0.4.0's recipe."""
    section: str

    def __init__(self):
        super().__init__()
        self.resources = self.section + self.resources[self.resources.index("[resource.address]"):]
        self.has_switched = False

    def is_whole(self, nodes):
        return super().is_whole(nodes) if self.has_switched else self.replicates(nodes)


class DebianMariadb(DebianAgent, Mariadb):
    section = """[resource.mariadb]
        agent = "ocf:heartbeat:mariadb"
        params = { node_list = "n1 n2 n3", replication_user = "replica", replication_passwd = "CHANGE-ME" }
        start = { timeout = "2m" }
        monitor = [
          { interval = "2s", timeout = "10s", role = "promoted", tolerate-timeouts = 0 },
          { interval = "1s", timeout = "30s", role = "started", tolerate-failures = 3 },
        ]
        failure-threshold = 1
        failure-timeout = "5s"
        clone = { notify = true }
        promotable = { agent-elects = true }
        """

    def prepare(self, c):
        self.files[0] += ("log_slave_updates = ON\nrpl_semi_sync_master_enabled = ON\n"
                          "rpl_semi_sync_slave_enabled = ON\nrpl_semi_sync_slave_kill_conn_timeout = 1\n"
                          "rpl_semi_sync_master_timeout = 3600000\n")
        self.install(c, """
            CREATE USER replica@'%' IDENTIFIED BY 'CHANGE-ME', replica@localhost IDENTIFIED BY 'CHANGE-ME';
            GRANT REPLICATION SLAVE ON *.* TO replica@'%';
            GRANT SUPER, READ_ONLY ADMIN, PROCESS, RELOAD, SLAVE MONITOR ON *.* TO replica@localhost;
            INSERT INTO mysql.gtid_slave_pos VALUES (0, 1, 9, 1);\n""")


class DebianRedis(DebianAgent, Redis):
    section = """[resource.redis]
        agent = "ocf:heartbeat:redis"
        params = { wait_last_known_master = true }
        start = { timeout = "2m" }
        monitor = [
          { interval = "2s", timeout = "10s", role = "promoted", tolerate-timeouts = 0 },
          { interval = "3s", timeout = "30s", role = "started" },
        ]
        clone = { notify = true }
        promotable = {}
        """


@pytest.mark.parametrize("kind", [DebianMariadb, DebianRedis])
def test_debians_agent_fails_over_and_is_replaced_without_a_restart(kind):
    with running(kind()) as t:
        primary, *replicas = roles(t)
        primary.order("standby", primary.name)
        wait("the others serve", lambda: t.is_at_rest(replicas))
        primary.order("unstandby", primary.name)
        assert_recovers(t)
        primary = t.serving()
        servers = [machines.processes(n, t.service.program) for n in t.c]
        name = t.service.resource
        primary.order("set", f"resource.{name}.agent=ocf:troupe:{name}",
                      f"resource.{name}.promotable={{ by-position = true }}", f"resource.{name}.promote.timeout=2m",
                      f"resource.{name}.clone.notify=false", "--yes", "--settle")
        t.service.has_switched = True
        assert_recovers(t)
        assert t.serving() is primary
        assert all(set(before) & set(machines.processes(n, t.service.program)) for n, before in zip(t.c, servers))
        primary, stale, _ = roles(t)
        with t.service.disconnected(stale, primary):
            await_backlog(t, stale, primary)
            primary.machine.crash()
        t.writes()
        assert_recovers(t)
