"""ocf:troupe:redis with real servers, and without a cluster."""
import json
import os
import shutil
import signal
import subprocess

import pytest

from replicated_servers import N1, N2, N3, NODES, PASSWORD, Servers, wait

slow = pytest.mark.slow


class Redis(Servers):
    agent = "redis"

    def __init__(self, folder):
        super().__init__(folder)
        for node in NODES:
            (folder / node / "data").mkdir(parents=True)
            shutil.chown(folder / node / "data", "redis")
            (folder / node / "password.conf").write_text(f"requirepass {json.dumps(PASSWORD)}\n")
            (folder / node / "redis.conf").write_text(
                f"bind {node}\nport {self.port}\ndir {folder / node}/data\nlogfile log\nrepl-diskless-sync-delay 0\n"
                f"include {folder / node}/password.conf\nmasterauth {json.dumps(PASSWORD)}\nappendonly yes\n")

    def params_of(self, node):
        return {"config": self.folder / node / "redis.conf", "rundir": self.folder / node / "run",
                "pidfile_name": "pid", "port": self.port}

    def ask(self, node, commands):
        return subprocess.run(["redis-cli", "-s", self.folder / node / "run/redis.sock"], input=commands, text=True,
                              env={**os.environ, "REDISCLI_AUTH": PASSWORD}, capture_output=True, check=True,
                              timeout=60).stdout.split()

    def write(self, *numbers):
        answers = self.ask(self.primary, "".join(f"SADD t {n}\nWAIT 1 30000\n" for n in numbers))
        assert len(answers) == 2 * len(numbers) and set(answers) <= {"1", "2"}, answers

    def cut_off(self, node):
        self.ask(node, "CONFIG SET masterauth wrong\nCLIENT KILL TYPE master")

    def reconnect(self, node):
        self.ask(node, f"CONFIG SET masterauth {json.dumps(PASSWORD)}")

    def rows(self, node):
        return sorted(int(word) for word in self.ask(node, "SMEMBERS t") if word.isdigit())

    def await_rows(self, rows):
        wait("the copies are equal", lambda: all(self.rows(node) == rows for node in self.instances))


@pytest.fixture
def c(folder):
    if os.geteuid() != 0 or not os.path.exists("/usr/bin/redis-server"):
        pytest.skip("needs root and redis-server")
    servers = Redis(folder)
    yield servers
    servers.end()


def test_the_complete_replica_answers_with_more_and_the_old_primary_saves_its_data(c):
    c.start(*NODES)
    assert [c.position(node) for node in NODES] == [0, 0, 0]
    c.promote(N1)
    c.settle()
    c.cut_off(N2)
    c.write(1, 2)
    assert c.monitor_primary().lags() == {N3: 0}
    c.cut_off(N3)
    c.ask(N1, "SADD t 424242")
    c.crash(N1)
    assert [c.call(node, "monitor").status for node in (N2, N3)] == [0, 0]
    assert c.position(N2) < c.position(N3) == c.position(N3)
    c.reconnect(N2)
    c.promote(N3)
    c.start(N1)
    c.settle()
    c.await_rows([1, 2])
    assert any(b"424242" in file.read_bytes() for file in (c.folder / N1 / "data/appendonlydir.saved").iterdir())


def test_restarted_replica_answers_only_after_it_has_synchronized(c):
    c.form(N1, N2)
    c.write(1)
    c.crash(N2)
    c.send(N1, signal.SIGSTOP)
    c.start(N2)
    assert "has not synchronized" in c.must(N2, "position", status=1).reason
    c.send(N1, signal.SIGCONT)
    c.must(N2, "monitor")
    c.write(2)
    c.crash(N1)
    assert c.position(N2) > 0
    c.crash(N2)
    c.start(N2)
    assert c.rows(N2) == [1, 2]


def test_offset_of_an_earlier_promotion_is_no_answer(c):
    c.form(*NODES)
    c.write(*range(20))
    c.await_rows(list(range(20)))  # a write waits for only one replica
    c.cut_off(N3)
    c.crash(N1)
    c.position(N2)  # disconnects it, so that it synchronizes only when its agent tells it to
    c.start(N1)
    c.promote(N1)
    c.must(N2, "monitor")
    c.must(N3, "monitor")
    c.write(20)
    c.crash(N1)
    refused = c.must(N3, "position", status=1)
    assert int(refused.lines("position")[0]) > c.position(N2)


def test_demoted_primary_takes_no_write_and_answers_like_its_replica(c):
    c.form(N1, N2)
    c.ask(N1, "SADD t 1")
    c.demote()
    assert c.ask(N1, "SADD t 2")[0] == "READONLY"
    assert c.position(N1) == c.position(N2) > 0
    c.promote(N2)
    c.settle()
    c.write(3)
    c.await_rows([1, 3])


def test_data_without_a_known_history_is_no_answer(c):
    c.start(N1)
    c.promote(N1)
    c.ask(N1, "SADD t 1")
    c.stop(N1)
    c.promotion, c.last_primary, c.members = 0, "", []
    c.start(N1, N2)
    assert "cannot be compared" in c.must(N1, "position", status=1).reason
    assert c.position(N2) == 0


@slow
def test_no_answer_before_the_data_of_a_full_synchronization_is_on_disk(c):
    c.start(N1, N2)
    c.promote(N1)
    c.ask(N1, "SADD t 1")
    c.ask(N2, "CONFIG SET rdb-key-save-delay 4000000")
    c.must(N2, "monitor")
    c.write(2)
    c.crash(N1)
    assert "append-only file" in c.call(N2, "position", OCF_RESKEY_CRM_meta_timeout=2000).reason
    c.position(N2)
    c.crash(N2)
    c.start(N2)
    assert c.rows(N2) == [1, 2]


@slow
def test_member_leaves_only_when_another_has_what_it_acknowledged(c):
    c.form(*NODES)
    c.cut_off(N2)
    c.write(1)
    c.stop(N3)
    assert c.monitor_primary().lines("sync-set") == []
    wait("it is alone", lambda: c.monitor_primary() and c.members == [N1])
    c.reconnect(N2)
    c.settle()
    assert c.members == [N1, N2]


@slow
def test_primary_that_hangs_is_killed_by_its_demotion(c):
    c.form(N1, N2)
    c.send(N1, signal.SIGSTOP)
    assert "was killed" in c.must(N1, "demote", status=1).reason
    c.must(N1, "monitor", status=7)


def test_settings_are_enforced_or_refused(c):
    refused = c.call(N1, "start", TROUPE_PROMOTION=None)
    assert refused.status == 6 and "by-position" in refused.reason
    c.form(N1)
    c.ask(N1, "CONFIG SET appendfsync no")
    c.monitor_primary()
    assert c.ask(N1, "CONFIG GET appendfsync") == ["appendfsync", "always"]
    for node, line, status, reason in ((N2, "appendonly no", 6, "appendonly yes"), (N3, "typo", 1, "did not start")):
        with open(c.folder / node / "redis.conf", "a", encoding="ascii") as config:
            config.write(f"{line}\n")
        assert reason in c.must(node, "start", status).reason
        c.must(node, "stop")


def test_the_last_primary_does_not_start_on_another_directory(c):
    c.form(N1, N2)
    c.write(1)
    c.crash(N1)
    data = c.folder / N1 / "data"
    data.rename(data.with_name("unmounted"))
    data.mkdir()
    shutil.chown(data, "redis")
    assert "was the last primary" in c.must(N1, "start", status=1).reason
    c.must(N1, "monitor", status=1)
    c.stop(N1)
    c.position(N2)
    c.promote(N2)
    c.start(N1)
    c.settle()
    c.await_rows([1])
