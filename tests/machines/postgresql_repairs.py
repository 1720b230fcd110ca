"""How Troupe's agent makes a replica of a copy that cannot follow, and what it keeps."""
import shutil
import subprocess
import time

import pytest

from services import machines
from services.postgres import AS_OWNER, BIN, HOME
from services.postgresql import CLIENT, CONFIG, Pair, Postgresql, VolatileDisks, on
from services.scenarios import assert_recovers, await_backlog, await_members, await_primary, roles, running
from services.trial import wait

pytestmark = pytest.mark.slow


def kept(t, node, kind):
    data = node.machine.path(t.service.data)
    return sorted(path.name for path in data.parent.glob(f"{data.name}.{kind}-*"))


def finding(t, kind, node):
    return wait(f"status reports {kind} for {node.name}",
                lambda: [f for f in t.status().of_kind(kind) if f["node"] == node.name])[0]


def test_a_diverged_server_confirms_nothing_and_its_wal_is_kept():
    with running(Postgresql()) as t:
        t.serving().order("set", "resource.db.params.min_copies", "2", "--yes", "--settle")
        diverged = t.service.lose_with_unconfirmed_changes(t)
        t.writes()
        primary = t.serving()
        replica, = (n for n in t.c if n not in (primary, diverged))
        await_members(t, primary, replica)
        blocker = machines.disk(diverged, f"{t.service.data}.wal-new/of-root/file")  # so that the rewind cannot begin
        blocker.parent.mkdir(parents=True)
        blocker.touch()
        with t.service.disconnected(replica, primary):
            since = time.monotonic()
            diverged.machine.boot()
            finding(t, "replica-blocked", diverged)
            assert t.service.ask(diverged, "SELECT pg_is_in_recovery()") == ["t"]
            assert t.client.acknowledged(since) == set()
            machines.say("rm", "-r", str(blocker.parents[1]))
            t.writes()
        assert_recovers(t)
        assert kept(t, diverged, "wal") == ["main.wal-1"]
        assert "main.wal-1" in str(finding(t, "data-kept", diverged))
        files = machines.disk(diverged, f"{t.service.data}.wal-1").iterdir()
        assert any(b"never confirmed" in file.read_bytes() for file in files)


def test_a_reader_does_not_delay_a_failover():
    with running(Postgresql()) as t:
        primary, *replicas = roles(t)
        assert t.service.ask(primary, "CREATE TABLE t ()")
        for n in replicas:
            assert t.service.ask(n, "ALTER SYSTEM SET max_standby_streaming_delay = -1")
            assert t.service.ask(n, "SELECT pg_reload_conf()")
            wait("it has the table", lambda: t.service.ask(n, "SELECT count(*) FROM t"))
            report = f"exec {BIN}/psql -h /run/postgresql -c 'SELECT pg_sleep(3600), count(*) FROM t' >/dev/null 2>&1"
            machines.say(*on(n, *AS_OWNER, "setsid", "--fork", "sh", "-c", report))
            wait("it reads", lambda: t.service.ask(n, "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"))
        assert t.service.ask(primary, "DROP TABLE t")
        for n in replicas:
            await_backlog(t, n, primary)
        primary.machine.crash()
        t.writes()
        assert_recovers(t)


def test_alter_system_does_not_end_the_wait_for_replicas():
    with running(Postgresql()) as t:
        primary = t.serving()
        assert t.service.ask(primary, "ALTER SYSTEM SET synchronous_standby_names = ''")
        assert t.service.ask(primary, "SELECT pg_reload_conf()")
        wait("it is undone", lambda: "standby_names" not in machines.disk(
            primary, f"{t.service.data}/postgresql.auto.conf").read_text())
        assert_recovers(t)


def test_missing_wal_and_a_full_disk_destroy_no_directory():
    with running(VolatileDisks()) as t:
        primary, away, other = roles(t)
        had = t.service.stored(away)
        t.manager.standby(away, True)
        await_members(t, primary, other)
        t.service.remove_old_wal(primary)
        filler = away.machine.path(f"{HOME}/filler")
        room = shutil.disk_usage(filler.parent).free
        machines.say("fallocate", "--length", str(room - (20 << 20)), str(filler))
        before = kept(t, away, "kept")
        t.manager.standby(away, False)
        assert "more free space" in str(finding(t, "replica-blocked", away))
        assert "more free space" in primary.troupe("why", "db").out
        assert kept(t, away, "kept") == before and not t.service.lost([away], had)
        filler.unlink()
        assert_recovers(t)
        new, = set(kept(t, away, "kept")) - set(before)
        assert new in str(finding(t, "data-kept", away))


def test_the_number_of_kept_directories_is_limited():
    with running(Postgresql()) as t:
        primary, away, other = roles(t)
        t.manager.standby(away, True)
        await_members(t, primary, other)
        t.service.remove_old_wal(primary)
        for number in (1, 2, 3):
            machines.disk(away, f"{t.service.data}.kept-{number}").mkdir(exist_ok=True)
        t.manager.standby(away, False)
        assert "Delete one" in str(finding(t, "replica-blocked", away))
        machines.disk(away, f"{t.service.data}.kept-2").rmdir()
        assert_recovers(t)
        assert kept(t, away, "kept") == ["main.kept-1", "main.kept-3", "main.kept-4"]


def test_a_foreign_database_is_not_touched():
    with running(Postgresql()) as t:
        primary, node, other = roles(t)
        t.manager.standby(node, True)
        await_members(t, primary, other)
        wait("its server has ended", lambda: not machines.processes(node, "postgres"))
        data = machines.disk(node, t.service.data)
        data.rename(f"{data}.own")
        machines.say(*AS_OWNER, f"{BIN}/initdb", "--no-sync", str(data))
        control = on(node, *AS_OWNER, f"{BIN}/pg_ctl", "-D", t.service.data, "-l", "/dev/null")
        machines.say(*control, "-o", "-k /run/postgresql", "start")
        assert t.service.ask(node, "CREATE TABLE t ()")
        machines.say(*control, "stop")
        files = {path: path.stat().st_mtime_ns for path in data.rglob("*")}
        t.manager.standby(node, False)
        assert "another database" in str(finding(t, "replica-blocked", node))
        assert files == {path: path.stat().st_mtime_ns for path in data.rglob("*")}
        data.rename(f"{data}.foreign")
        assert_recovers(t)


def test_commits_that_were_given_up_stay_in_the_old_directory():
    with running(Postgresql()) as t:
        primary, *replicas = roles(t)
        with t.service.disconnected(replicas[0], primary), t.service.disconnected(replicas[1], primary):
            await_members(t, primary)
            assert t.service.ask(primary, "CREATE TABLE only_copy AS SELECT 'given up' AS text")
            primary.machine.crash()
        wait("the loss is accepted", lambda: t.service.accept_loss(replicas[0]))
        await_primary(t, replicas[0])
        t.become_whole()
        assert kept(t, primary, "kept") == ["main.kept-1"]
        old = machines.disk(primary, f"{t.service.data}.kept-1")
        (old / "standby.signal").unlink()
        assert "given up" in machines.say(*AS_OWNER, f"{BIN}/postgres", "--single", "-D", str(old), "-c",
                                          "config_file=/dev/null", "postgres", text="SELECT * FROM only_copy")


def test_the_last_primary_does_not_start_on_an_empty_directory():
    with running(Postgresql()) as t:
        primary, *replicas = roles(t)
        primary.order("stop", "db")
        data = machines.disk(primary, t.service.data)
        data.rename(f"{data}.unmounted")
        machines.say(*AS_OWNER, f"{BIN}/initdb", "--no-sync", str(data))
        primary.order("start", "db", "--no-settle")
        wait("its start has failed", lambda: t.status().failed_with("db", "is not the directory that it used"))
        await_primary(t, *replicas)
        primary.order("cleanup", "db")
        assert_recovers(t)
        assert machines.disk(primary, f"{CONFIG}/pg_hba.conf").read_text().count("troupe_replica") == 1


def test_a_primary_that_was_started_by_hand_loses_no_commit():
    with running(Postgresql()) as t:
        primary = t.serving()
        primary.order("maintenance", "on", "db")
        control = on(primary, *AS_OWNER, f"{BIN}/pg_ctl", "-l", "/dev/null")
        machines.say(*control, "-D", t.service.data, "stop")
        machines.say(*control, "-D", CONFIG, "-o", "-c listen_addresses=*", "start")
        with t.service.disconnected(roles(t)[1], primary), t.service.disconnected(roles(t)[2], primary):
            t.writes()
            primary.order("maintenance", "off", "db", "--no-settle")
            wait("the agent's server runs again",
                 lambda: "troupe-postgresql" in str(t.service.ask(primary, "SHOW config_file")))
        assert_recovers(t)
        assert t.serving() is primary


def test_a_replica_returns_although_waiting_commits_have_all_connections():
    with running(Pair()) as t:
        primary, replica = roles(t)
        primary.order("set", "resource.db.params.min_copies", "2", "--yes", "--settle")
        assert t.service.ask(primary, "ALTER ROLE troupe_replica PASSWORD 'changed by hand'")
        t.manager.standby(replica, True)
        assert "min_copies" in str(finding(t, "commits-blocked", primary))
        wait("all connections are taken", lambda: "connection slots" in subprocess.run(
            [f"{BIN}/psql", CLIENT, "--command=SELECT 1"], capture_output=True, text=True).stderr)
        t.manager.standby(replica, False)
        assert_recovers(t)
        assert not t.status().of_kind("commits-blocked")
