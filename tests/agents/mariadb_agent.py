"""ocf:troupe:mariadb with real servers, and without a cluster."""
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

import pytest

from replicated_servers import AGENTS, N1, N2, N3, NODES, PASSWORD, Servers, wait
from services import manual

NEEDS = ["/usr/sbin/mariadbd", "/usr/lib/ocf/lib/heartbeat/mysql-common.sh"]
SMALL = ["--innodb-log-file-size=8M", "--innodb-buffer-pool-size=16M"]
slow = pytest.mark.slow


class Mariadb(Servers):
    agent = "mariadb"

    def __init__(self, folder, template):
        super().__init__(folder)
        self.clients = []
        for number, node in enumerate(NODES, 1):
            (folder / node).mkdir()
            subprocess.run(["cp", "-a", template, folder / node / "data"], check=True)
            (folder / node / "my.cnf").write_text(
                f"[mysqld]\nserver_id = {number}\nbind-address = {node}\nport = {self.port}\nlog_bin = binlog\n"
                "relay_log = relay\nskip-name-resolve\n" + "".join(f"{option[2:]}\n" for option in SMALL))

    def params_of(self, node):
        home = self.folder / node
        return {"config": home / "my.cnf", "datadir": home / "data", "log": home / "error.log",
                "pid": self.pid_file(node), "socket": home / "run/socket", "replication_user": "replica",
                "replication_passwd": PASSWORD, "replication_port": self.port}

    def begin(self, node, statements, user="app"):
        self.clients.append(subprocess.Popen(
            ["mariadb", "--no-defaults", "--skip-column-names", f"--socket={self.folder / node}/run/socket",
             f"--user={user}", f"--execute={statements}"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        return self.clients[-1]

    def sql(self, node, statements, user="root"):
        client = self.begin(node, statements, user)
        out, _ = client.communicate(timeout=60)
        assert client.returncode == 0, out
        return out.split()

    def write(self, *numbers):
        self.sql(self.primary, "".join(f"INSERT INTO app.t VALUES ({n});" for n in numbers), user="app")

    def stuck_writes(self, *numbers):
        clients = [self.begin(self.primary, f"INSERT INTO app.t VALUES ({n})") for n in numbers]
        running = "SELECT COUNT(*) FROM information_schema.processlist WHERE info LIKE 'INSERT%'"
        wait("the commits wait", lambda: self.sql(self.primary, running) == [str(len(numbers))] and self.sql(
            self.primary, "SHOW STATUS LIKE 'Rpl_semi_sync_master_wait_sessions'")[1] != "0")
        return clients

    def rows(self, node):
        return [int(n) for n in self.sql(node, "SELECT n FROM app.t ORDER BY n")]

    def await_rows(self, rows):
        wait("the copies are equal", lambda: all(self.rows(node) == rows for node in self.instances))

    def end(self):
        super().end()
        for client in self.clients:
            client.kill()
            client.communicate()


@pytest.fixture(scope="module")
def template():
    """A database with the recipe's accounts, and without a GTID."""
    if os.geteuid() != 0 or not all(map(os.path.exists, NEEDS)):
        pytest.skip("needs root, mariadb-server and resource-agents")
    grants = manual.blocks("mariadb")[2].replace("CHANGE-ME", PASSWORD.replace("\\", "\\\\").replace("'", "''"))
    with tempfile.TemporaryDirectory(prefix="troupe-") as name:
        shutil.chown(name, "mysql", "mysql")
        # Each server that starts deletes the temporary tables in its tmpdir, also those of other servers.
        options = ["--no-defaults", f"--datadir={name}", f"--tmpdir={name}", "--user=mysql", *SMALL]
        subprocess.run(["mariadb-install-db", *options, "--skip-test-db"], check=True, capture_output=True)
        subprocess.run([NEEDS[0], *options, "--bootstrap"], check=True, capture_output=True, text=True, input=(
            "FLUSH PRIVILEGES;\nCREATE DATABASE app;\nCREATE TABLE app.t (n INT PRIMARY KEY);\n"
            f"CREATE USER app@localhost;\nGRANT ALL ON app.* TO app@localhost;\n{grants}"))
        yield pathlib.Path(name)


@pytest.fixture
def c(template, folder):
    servers = Mariadb(folder, template)
    yield servers
    servers.end()


@pytest.mark.parametrize("call, result", [
    ("gtid_covers '' ''", True), ("gtid_covers '' 0-1-1", False), ("gtid_covers 0-2-10 0-1-9", True),
    ("gtid_covers 0-1-9,10-1-1 0-1-5,1-1-1", False), ("gtid_covers 1-1-3,0-1-9 0-1-9,1-2-3", True),
    ("gtid_contains 0-1-9,0-2-20 0-1-9", True), ("gtid_contains 0-1-9,0-2-20 0-1-10", False),
    ("gtid_contains 0-1-9 0-1-9,5-1-1", False), ("gtid_contains , ''", True),
    ("gtid_merge '' ''", ""), ("gtid_merge 0-1-9,11-1-4 0-2-10,1-2-3,11-2-4", "0-2-10,11-1-4,1-2-3"),
    ("gtid_sum ''", "0"), ("gtid_sum 0-1-9007199254740993,1-2-2", "9007199254740995")])
def test_gtid_arithmetic(call, result):
    done = subprocess.run(["sh", "-c", f". {AGENTS}/.replication/gtid.sh; {call}"], capture_output=True, text=True)
    assert (done.returncode == 0 if isinstance(result, bool) else done.stdout.strip(), done.stderr) == (result, "")


def test_failover_applies_the_relay_log_and_the_old_primary_drops_its_unconfirmed_commits(c):
    c.start(*NODES)
    assert [c.position(node) for node in NODES] == [0, 0, 0]
    c.promote(N1)
    c.settle()
    c.sql(N2, "STOP SLAVE IO_THREAD")
    c.sql(N3, "STOP SLAVE SQL_THREAD")
    c.write(1, 2)
    c.sql(N1, "SET gtid_domain_id = 7; INSERT INTO app.t VALUES (3)")
    assert c.monitor_primary().lags().keys() == {N3}
    assert c.monitor_primary().lags() == {N3: 3}
    c.sql(N3, "STOP SLAVE IO_THREAD")
    unconfirmed = c.stuck_writes(4, 5, 6)
    c.crash(N1)
    assert all(client.wait() != 0 for client in unconfirmed)
    assert [c.call(node, "monitor").status for node in (N2, N3)] == [0, 0]
    assert [c.position(node) for node in (N2, N3, N3)] == [0, 3, 3]
    c.promote(N3)
    c.settle()
    c.write(7)
    c.start(N1)
    c.settle()
    c.await_rows([1, 2, 3, 7])


def test_restarted_replica_does_not_answer_and_the_last_primary_keeps_its_commits(c):
    c.form(N1, N2)
    c.sql(N2, "STOP SLAVE SQL_THREAD")
    c.write(1, 2, 3)
    c.crash(N2)
    c.crash(N1)
    c.start(N2, N1)
    refused = c.must(N2, "position", status=1)
    assert "has not synchronized" in refused.reason and refused.lines("position") == ["0"]
    assert c.position(N1) == 3
    c.promote(N1)
    c.settle()
    c.await_rows([1, 2, 3])


@slow
def test_replica_whose_relay_log_was_discarded_does_not_answer(c):
    c.form(N1, N2)
    c.sql(N2, "STOP SLAVE SQL_THREAD")
    c.write(1, 2, 3)
    c.crash(N1)
    c.sql(N2, "STOP SLAVE; START SLAVE")
    c.must(N2, "monitor")
    assert "has not synchronized" in c.must(N2, "position", status=1).reason


@slow
def test_replica_answers_again_after_stop_slave_and_start_slave(c):
    c.form(N1, N2)
    c.sql(N2, "STOP SLAVE; START SLAVE")
    c.settle()
    c.write(1)
    c.send(N1, signal.SIGSTOP)
    c.must(N2, "monitor")
    c.crash(N1)
    assert c.position(N2) == 1


@slow
def test_answer_survives_a_crash_of_the_demoted_primary(c):
    c.form(N1, N2)
    c.write(1, 2, 3)
    c.demote()
    assert [c.position(N1), c.position(N2)] == [3, 3]
    c.crash(N1)
    c.promote(N2)
    c.primary = ""
    c.start(N1)
    assert c.rows(N1) == [1, 2, 3]


@slow
def test_primary_continues_alone_only_after_the_cluster_has_recorded_it(c):
    c.form(N1, N2)
    c.sql(N2, "STOP SLAVE")
    clients = c.stuck_writes(1, 2, 3)
    wait("it asks to be alone", lambda: c.call(N1, "monitor").lines("sync-set") == [N1])
    assert c.call(N1, "monitor", TROUPE_SYNC_SET="").lines("sync-set") == [N1]
    c.monitor_primary()
    assert [client.poll() for client in clients] == [None] * 3
    c.monitor_primary()
    assert [client.wait(60) for client in clients] == [0] * 3
    c.sql(N2, "START SLAVE IO_THREAD")
    c.write(4)
    assert c.monitor_primary().lines("sync-set") == [N1]
    c.sql(N2, "START SLAVE SQL_THREAD")
    c.settle()
    c.sql(N2, "STOP SLAVE")
    c.stuck_writes(5)


@slow
def test_two_copies_block_commits_until_a_replica_returns(c):
    c.params["min_copies"] = 2
    c.start(N1)
    c.promote(N1)
    clients = c.stuck_writes(1, 2, 3)
    c.monitor_primary()
    assert [client.poll() for client in clients] == [None] * 3
    c.start(N2)
    assert [client.wait(60) for client in clients] == [0] * 3


@slow
def test_member_leaves_only_when_another_has_what_it_acknowledged(c):
    c.form(*NODES)
    c.sql(N2, "STOP SLAVE IO_THREAD")
    c.write(1)
    c.stop(N3)
    assert c.monitor_primary().lines("sync-set") == []
    c.sql(N2, "START SLAVE IO_THREAD")
    c.settle()
    assert c.members == [N1, N2]


@slow
def test_monitor_restores_changed_settings_and_withdraws_the_set(c):
    c.form(N1, N2)
    c.sql(N2, "STOP SLAVE")
    c.sql(N1, "SET GLOBAL rpl_semi_sync_master_timeout = 1, sync_binlog = 0")
    c.write(1)
    assert c.monitor_primary().lines("sync-set") == [N1]
    assert c.sql(N1, "SELECT @@sync_binlog") == ["1"]
    c.stuck_writes(2)


@slow
@pytest.mark.parametrize("action, status", [("demote", 1), ("stop", 0)])
def test_waiting_commits_are_not_confirmed_by_the_end_of_the_primary(c, action, status):
    c.form(N1, N2)
    c.write(1)
    c.sql(N2, "STOP SLAVE")
    clients = c.stuck_writes(2, 3, 4)
    c.must(N1, action, status)
    assert all(client.wait(60) != 0 for client in clients)
    c.stop(N1)
    assert c.position(N2) == 1
    c.promote(N2)
    c.start(N1)
    c.settle()
    c.await_rows([1])


@slow
def test_demotion_ends_a_long_statement_and_keeps_the_server(c):
    c.form(N1, N2)
    client = c.begin(N1, "INSERT INTO app.t SELECT SLEEP(600)")
    wait("it runs", lambda: "sleep" in c.sql(N1, "SELECT state FROM information_schema.processlist"))
    c.demote()
    assert client.wait(60) != 0
    assert [c.position(N1), c.position(N2)] == [0, 0]


@slow
def test_diverged_server_keeps_its_data_and_acknowledges_nothing(c):
    c.form(*NODES)
    c.sql(N3, "SET gtid_domain_id = 7; INSERT INTO app.t VALUES (9)")
    assert "has diverged" in c.must(N3, "monitor", status=1).reason
    assert "has diverged" in c.must(N3, "position", status=1).reason
    c.stop(N3)
    c.stop(N2)
    wait("it is alone", lambda: c.monitor_primary() and c.members == [N1])
    c.monitor_primary()
    c.write(1)
    c.stop(N1)
    c.start(N2)
    c.promote(N2)
    for node, rows in ((N1, [1]), (N3, [9])):
        reason = c.must(node, "start", status=1).reason
        assert "has diverged" in reason and "troupe cleanup db" in reason
        assert c.rows(node) == rows
    assert c.sql(N2, "SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'")[1] == "0"


def test_used_data_does_not_answer_for_a_new_resource(c):
    c.form(*NODES)
    c.write(1)
    c.await_rows([1])
    c.sql(N3, "SET gtid_domain_id = 7; INSERT INTO app.t VALUES (8); INSERT INTO app.t VALUES (9)")
    for node in NODES:
        c.stop(node)
    c.promotion, c.last_primary = 0, ""
    c.start(*NODES)
    assert "was last a primary" in c.must(N1, "position", status=1).reason
    assert "was last a replica" in c.must(N2, "position", status=1).reason
    refused = c.must(N3, "position", status=1)
    assert "has diverged" in refused.reason and not refused.lines("position")


def test_start_refuses_what_cannot_work(c):
    assert c.call(N1, "monitor", TROUPE_PROMOTION=None).status == 7
    refused = c.call(N1, "start", TROUPE_PROMOTION=None)
    assert refused.status == 6 and "by-position" in refused.reason
    assert c.call(N1, "start", OCF_RESKEY_min_copies=3).status == 6
    assert "ended during its start" in c.call(N1, "start", OCF_RESKEY_additional_parameters="--no-such-option").reason
    refused = c.call(N1, "start", OCF_RESKEY_additional_parameters="--skip-log-bin")
    assert refused.status == 6 and "log_bin" in refused.reason
    assert [c.call(N1, action).status for action in ("stop", "monitor", "stop", "demote")] == [0, 7, 0, 0]


@slow
def test_the_last_primary_does_not_start_on_another_directory(c, template):
    c.form(N1)
    c.stop(N1)
    shutil.rmtree(c.folder / N1 / "data")
    subprocess.run(["cp", "-a", template, c.folder / N1 / "data"], check=True)
    assert "was the last primary" in c.must(N1, "start", status=1).reason
