"""`troupe resource add --postgresql` on Debian's stock PostgreSQL, and the operations of the recipe."""
import re

import pytest

from project import BIN as PROGRAMS, SOURCE
from services import machines, manager, manual, trial
from services.postgres import AS_OWNER, BIN, HOME, PSQL
from services.postgresql import CONFIG, LOG, VERSION, Pair, PairWithWitness, Postgresql, on
from services.scenarios import assert_recovers, await_members, require, roles, running
from services.service import ADDRESS
from services.trial import wait

pytestmark = pytest.mark.slow


def password_of(node):
    return node.machine.path("/run/resource-agents/troupe-postgresql-db/pgpass").read_text().split(":")[-1].strip()


def test_the_command_makes_a_replicated_service_without_a_visible_password():
    with running(Postgresql()) as t:
        assert t.serving().name == "n1"
        password = password_of(t.c["n1"])
        assert len(password) >= 32
        texts = [t.service.added.out, t.service.added.err]
        for n in t.c:
            access = machines.disk(n, f"{CONFIG}/pg_hba.conf").read_text()
            assert not re.search(r"^[^#]*\btrust\b", access, re.M) and "troupe_replica" in access
            assert "disabled" in machines.disk(n, f"{CONFIG}/start.conf").read_text()
            texts += [n.order(*words).out for words in (["config"], ["status", "--json"], ["history", "--json"])]
            texts += [machines.disk(n, LOG).read_text(), n.machine.log.read_text()]
            texts += t.service.ask(n, "SELECT setting FROM pg_settings")
            texts += [machines.read(f"/proc/{pid}/{file}") for pid in machines.processes(n, "postgres")
                      for file in ("cmdline", "environ")]
        assert not any(password in text for text in texts)
        role = "SELECT rolsuper, left(rolpassword, 13) FROM pg_authid WHERE rolname = 'troupe_replica'"
        assert t.service.ask(t.c["n1"], role) == ["f|SCRAM-SHA-256"]
        assert machines.answer(*PSQL, "--no-password", f"host={ADDRESS} user=troupe_replica dbname=postgres",
                               "--command=SELECT 1") is None
        version = t.c["n1"].order("config").out
        assert t.service.add(t.c["n1"], "--yes", "--if-needed").status == 0
        assert t.c["n1"].order("config").out == version
        refused = t.c["n1"].troupe("set", "resource.db.params.cluster", "99/main", "--yes")
        assert refused.status != 0 and "major upgrade" in refused.err, refused
        assert_recovers(t)


def test_bad_input_changes_nothing():
    require(service := Postgresql())
    with trial.formed(service, manager.Troupe, PROGRAMS) as c:
        service.start_unmanaged(c)

        def state():
            return (c["n1"].order("config").out, c["n1"].order("secret", "list").out,
                    [(service.ask(n, "SELECT pg_postmaster_start_time()"),
                      machines.disk(n, f"{CONFIG}/pg_hba.conf").read_text()) for n in c])

        def assert_refused(node, *words):
            before = state()
            answer = service.add(node, "--yes")
            assert answer.status != 0 and all(word in answer.err for word in words), answer
            assert state() == before

        assert_refused(c["n2"], "n1: ", "has user data")
        other = machines.disk(c["n3"], f"{service.data}/PG_VERSION")
        other.write_text("13\n")
        assert_refused(c["n1"], "n3: ", "has data of PostgreSQL 13")
        other.write_text(f"{VERSION}\n")
        machines.say(*on(c["n2"], "mount", "-t", "tmpfs", "tmpfs", BIN))
        assert_refused(c["n1"], "n2: ", "Install this version")
        machines.say(*on(c["n2"], "umount", "--lazy", BIN))
        with open(large := machines.disk(c["n1"], f"{service.data}/large"), "wb") as sparse:
            sparse.truncate(1 << 42)
        assert_refused(c["n1"], "n2: a copy needs", "n3: a copy needs")
        large.unlink()
        assert service.ask(c["n1"], "CREATE UNLOGGED TABLE cache AS SELECT 1")
        assert_refused(c["n1"], "n1: it has unlogged tables")
        c["n1"].order("apply", c.config("", fencing="", late_margin="1s"), "--yes")
        assert_refused(c["n1"], "has no fence device")


class ByPaths(Pair):
    """As on other systems: the configuration is in the data directory, and only the first node has one."""
    data = f"{HOME}/data"

    def prepare(self, c):
        machines.say(*AS_OWNER, f"{BIN}/initdb", "--no-sync", "--locale=C", "--auth=peer", "--auth-host=scram-sha-256",
                     str(machines.disk(c["n1"], self.data)))
        with open(machines.disk(c["n1"], f"{self.data}/postgresql.conf"), "a") as settings:
            settings.write("unix_socket_directories = '/run/postgresql'\n")
        self.command = [self.data if word.endswith("/main") else word for word in self.command] + [f"bindir={BIN}"]

    def start_by_hand(self, node):
        if node.name == "n1":
            machines.say(*on(node, *AS_OWNER, f"{BIN}/pg_ctl", "start", "-D", self.data, "-l", f"{HOME}/by-hand.log"))


def test_paths_can_be_given():
    with running(ByPaths()) as t:
        t.service.lose_with_unconfirmed_changes(t)
        t.writes()
        assert_recovers(t)


@pytest.mark.parametrize("kind", [Postgresql, Pair, PairWithWitness])
def test_ten_failovers_in_a_row(kind):
    with running(kind()) as t:
        for _ in range(10):
            primary = t.serving()
            primary.machine.crash()
            t.writes()
            assert t.serving() is not primary
            assert_recovers(t)


def test_a_rolling_update_restarts_each_server():
    with running(Postgresql()) as t:
        started = [t.service.ask(n, "SELECT pg_postmaster_start_time()") for n in t.c]
        update = t.c.run("rolling", "--yes", "--socket", t.c["n1"].control, "--ssh", "true", "--", "true")
        assert update.status == 0, update
        assert_recovers(t)
        assert not any(t.service.ask(n, "SELECT pg_postmaster_start_time()") in started for n in t.c)


def test_a_new_password_and_a_node_with_a_new_disk():
    with running(Postgresql()) as t:
        primary, replaced, other = roles(t)
        machines.say(str(PROGRAMS / "troupe"), "secret", "set", "db-replication", "--socket", str(primary.control),
                     text=r"new:pass\word '")
        wait("the replicas have the password", lambda: all("new" in str(n.machine.path(
            "/run/resource-agents/troupe-postgresql-db/pgpass").read_text()) for n in t.c))
        replaced.machine.crash()
        await_members(t, primary, other)
        for path in t.service.folders:
            machines.say("find", str(machines.disk(replaced, path)), "-mindepth", "1", "-delete")
        t.service.create_cluster(replaced)
        assert_recovers(t)
        assert t.serving() is primary
        primary.order("switchover", "db", replaced.name)
        assert_recovers(t)
        assert t.serving() is replaced


class Untidy(Pair):
    """The second node has no cluster of that name. The first rejects some clients, and has a lower limit pending."""

    def prepare(self, c):
        self.create_cluster(c["n1"])
        with open(machines.disk(c["n1"], f"{CONFIG}/pg_hba.conf"), "a") as access:
            access.write("host all postgres all reject\n")

    def start_by_hand(self, node):
        if node.name == "n1":
            super().start_by_hand(node)
            assert self.ask(node, "ALTER SYSTEM SET max_worker_processes = 4")


def test_an_untidy_installation_is_taken_over_and_handed_back():
    with running(Untidy()) as t:
        primary = t.serving()
        assert t.service.ask(primary, "SHOW max_worker_processes") == ["4"]
        primary.order("resource", "remove", "db", "db-address", "--yes")
        steps, = manual.page_blocks(SOURCE / "docs/reference/postgresql.md", "Remove the resource")
        machines.say(*on(primary, "sh", "-ec", steps.replace("15", VERSION)))
        assert t.service.ask(primary, "CREATE TABLE after_troupe ()")
        assert not t.service.lost([primary], t.client.acknowledged())


def test_limits_can_differ_between_nodes():
    with running(Pair()) as t:
        for limit in ("200", "50"):
            _, replica = roles(t)
            assert t.service.ask(replica, f"ALTER SYSTEM SET max_connections = {limit}")
            replica.order("standby", replica.name)
            replica.order("unstandby", replica.name)
            assert_recovers(t)
            replica.order("switchover", "db")
            assert_recovers(t)
            assert t.service.ask(replica, "SHOW max_connections") == [limit]


def test_a_backup_client_that_hangs_does_not_hold_up_a_switchover():
    with running(Pair()) as t:
        primary = t.serving()
        backup = f"mkdir {HOME}/wal; exec {BIN}/pg_receivewal -n -h /run/postgresql -D {HOME}/wal >/dev/null 2>&1"
        machines.say(*on(primary, *AS_OWNER, "setsid", "--fork", "sh", "-c", backup))
        wait("it streams", lambda: t.service.ask(primary, "SELECT count(*) FROM pg_stat_replication") == ["2"])
        machines.say(*on(primary, "pkill", "-STOP", "pg_receivewal"))
        assert t.service.ask(primary, "ALTER SYSTEM SET wal_sender_timeout = 0")
        assert t.service.ask(primary, "SELECT pg_reload_conf()")
        primary.order("switchover", "db", "--timeout", "50s")  # half of the demote's timeout
        assert_recovers(t)
