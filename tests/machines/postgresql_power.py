"""A power loss that drops unsynced writes, just after each step of Troupe's PostgreSQL agent."""
import pytest

from lab.waiting import wait_for
from services import machines, trial
from services.postgresql import VolatileDisks
from services.scenarios import assert_recovers, await_backlog, await_members, roles, running

pytestmark = pytest.mark.slow
RUNTIME = "/run/resource-agents/troupe-postgresql-db"


class Steps:
    """Makes conditions that stay true once the agent on a node has taken a step."""

    def __init__(self, t, node):
        self.node, self.data = node, t.service.data

    def path(self, name):
        return self.node.machine.path(name.replace("DATA", self.data))

    def text(self, name):
        return machines.read(str(self.path(name)))

    def names(self, pattern):
        try:
            return set(self.path(pattern).parent.glob(self.path(pattern).name))
        except OSError:
            return set()

    def changed(self, name):
        before = self.text(name)
        return lambda: self.text(name) != before

    def added(self, pattern):
        before = len(self.names(pattern))
        return lambda: len(self.names(pattern)) > before

    def gone(self, pattern):
        return lambda: not self.names(pattern)

    def cut_after(self, *conditions):
        for condition in conditions:
            wait_for("the agent has taken the step", condition, trial.LIMIT, 0.0005)
        self.node.machine.crash()


PROMOTION = {
    "compared": lambda s: [lambda: "primary_conninfo = ''" in s.text(f"{RUNTIME}/postgresql.conf")],
    "origin": lambda s: [s.changed("DATA/troupe-origin")],
    "timeline": lambda s: [s.added("DATA/pg_wal/*.history")],
    "writable": lambda s: [s.gone("DATA/standby.signal")],
    "followed": lambda s: [s.gone("DATA/standby.signal"),
                           lambda: '"last_position":0' not in s.text(f"{RUNTIME}/state.json")]}


def test_during_a_promotion():
    with running(VolatileDisks()) as t:
        for name, step in PROMOTION.items():
            print(name)
            primary, stale, chosen = roles(t)
            t.successor(primary)  # waits for the mass-loss brake
            steps = Steps(t, chosen)
            conditions = step(steps)
            with t.service.disconnected(stale, primary):
                await_backlog(t, stale, primary)
                primary.machine.crash()
                steps.cut_after(*conditions)
            assert_recovers(t)


@pytest.mark.parametrize("returns", [False, True])
def test_during_a_change_of_the_synchronous_set(returns):
    with running(VolatileDisks()) as t:
        for is_recorded in (False, True):
            primary, changing, other = roles(t)
            if returns:
                t.manager.standby(changing, True)
                await_members(t, primary, other)
            steps = Steps(t, primary)
            names, members = steps.changed(f"{RUNTIME}/postgresql.conf"), t.service.members(primary)
            t.manager.standby(changing, not returns)
            steps.cut_after((lambda: t.service.members(other) != members) if is_recorded else names)
            primary.machine.boot()
            request = "unstandby", changing.name, "--no-settle", "--if-needed"
            trial.wait("it is accepted", lambda: other.troupe(*request).status == 0)
            assert_recovers(t)


REWIND = {
    "saving": lambda s: [lambda: s.names("DATA.wal-new") or s.names("DATA.rewinding")],
    "marked": lambda s: [s.added("DATA.rewinding")],
    "rewriting": lambda s: [s.added("DATA.rewinding"), s.gone("DATA/postmaster.opts")],
    "rewound": lambda s: [s.added("DATA/backup_label")],
    "started": lambda s: [s.added("DATA/backup_label"), s.gone("DATA/backup_label")],
    "done": lambda s: [s.added("DATA.rewinding"), s.gone("DATA.rewinding")]}

COPY = {
    "copying": lambda s: [s.added("DATA.new/base/*")],
    "copied": lambda s: [s.added("DATA.new/standby.signal")],
    "moved": lambda s: [s.added("DATA.kept-*")],
    "replaced": lambda s: [s.added("DATA.kept-*"), s.gone("DATA.new")],
    "started": lambda s: [s.added("DATA.kept-*"), s.gone("DATA.new"), s.gone("DATA/backup_label")]}


def delete_kept(t):
    for n in t.c:
        machines.say("rm", "-rf", *map(str, Steps(t, n).names("DATA.kept-*")))


def test_during_a_rewind():
    with running(VolatileDisks()) as t:
        for name, step in REWIND.items():
            print(name)
            steps = Steps(t, t.serving())
            conditions = step(steps)
            t.service.lose_with_unconfirmed_changes(t)
            t.writes()
            steps.node.machine.boot()
            steps.cut_after(*conditions)
            assert_recovers(t)
            delete_kept(t)


def test_during_a_copy():
    with running(VolatileDisks()) as t:
        for name, step in COPY.items():
            print(name)
            delete_kept(t)
            primary, away, other = roles(t)
            t.manager.standby(away, True)
            await_members(t, primary, other)
            t.service.remove_old_wal(primary)
            steps = Steps(t, away)
            conditions = step(steps)
            t.manager.standby(away, False)
            steps.cut_after(*conditions)
            assert_recovers(t)
            assert len(steps.names("DATA.kept-*")) == 1
