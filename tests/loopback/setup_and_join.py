"""`troupe setup`, `join`, `token` and `node remove` without systemd. The commands start the daemons themselves."""
import concurrent.futures
import contextlib
import os
import select
import signal
import socket
import struct
import subprocess

import pytest

import real_nodes
from lab.cluster import Answer
from lab.machine import missing
from lab.network import free_ports
from lab.waiting import wait_for
from project import TROUPE, TROUPED


def run(*args, stdin=""):
    return Answer(subprocess.run([TROUPE, *map(str, args)], input=stdin, capture_output=True, text=True, timeout=200))


def succeeded(answer):
    assert answer.status == 0, answer
    return answer.json


class Machine:
    """A directory with a partial node.toml, which only separates the nodes that share this computer."""

    def __init__(self, home, name):
        self.home, self.name, self.port = home, name, free_ports(1)[0]
        home.mkdir()
        (home / "machine-id").write_text(os.urandom(16).hex() + "\n")
        cgroup = real_nodes.cgroup_base()
        (home / "node.toml").write_text(f'machine-id = "{home}/machine-id"\nresource-agents = ["{home.parent}"]\n'
                                        + (f'cgroup = "{cgroup / home.name}"\n' if cgroup else ""))

    def enter(self, *args, stdin=""):
        return run(*args, "--directory", self.home, "--name", self.name, "--address", f"localhost:{self.port}",
                   "--json", stdin=stdin)

    def setup(self, *args):
        return succeeded(self.enter("setup", *args))

    def join(self, token, *args):
        return succeeded(self.enter("join", token, *args))

    def refusal(self, token, *args):
        before = self.files()
        answer = self.enter("join", token, *args)
        assert answer.status == 1, answer
        if answer.json.get("reason") in (None, "no-answer"):  # otherwise the key stays if a reply was slow
            assert self.files() == before
        assert self.files()["node.toml"] == before["node.toml"]
        return answer.json.get("reason")

    @contextlib.contextmanager
    def with_own_boot(self):
        """Runs the daemon in a new PID namespace. Otherwise it would share its boot with a node that was fenced."""
        daemon = subprocess.Popen(["unshare", "--pid", "--fork", "--kill-child", "--mount-proc", TROUPED, "--config",
                                   self.home / "node.toml"], stderr=subprocess.DEVNULL)
        try:
            yield
        finally:
            daemon.kill()
            daemon.wait()

    def files(self):
        return {p.name: p.read_bytes() for p in self.home.iterdir() if p.is_file() and p.suffix != ".log"}

    def troupe(self, *args, stdin=""):
        return run(*args, "--socket", self.home / "control.sock", stdin=stdin)

    def json(self, *args):
        return succeeded(self.troupe(*args, "--json"))

    def cluster(self):
        return self.troupe("status", "--json").json["cluster"]

    def nodes(self):
        return self.json("config")["configuration"]["node"]

    def wait_for_voters(self, *names):
        wait_for(f"{names} vote", lambda: tuple(v["node"] for v in self.cluster()["voters"]) == names)

    def running_on(self):
        return [h["node"] for h in self.cluster()["holders"] if h["phase"] == "running"]

    def extend(self, text):
        path = self.home.parent / "cluster.toml"
        path.write_text(self.troupe("config").out + text)
        self.json("apply", path, "--no-agents")

    def stop(self, how=signal.SIGKILL):
        with socket.socket(socket.AF_UNIX) as s, contextlib.suppress(OSError):
            s.connect(str(self.home / "control.sock"))
            process = os.pidfd_open(struct.unpack("3i", s.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0])
            signal.pidfd_send_signal(process, how)
            assert select.select([process], [], [], real_nodes.DEADLINE)[0]
            os.close(process)


@pytest.fixture
def machines(folder):
    agent = folder / "test/note"
    agent.parent.mkdir()
    agent.write_text(f'#!/bin/sh\nf={folder}/on-$OCF_RESKEY_CRM_meta_on_node\ncase $1 in\n'
                     'start) echo "$OCF_RESKEY_password" >$f;; stop) rm -f $f;; monitor) [ -e $f ] || exit 7;; esac\n')
    agent.chmod(0o755)
    made = []

    def make(*names):
        for name in names:
            made.append(Machine(folder / f"m{len(made)}", name))
        return made[-len(names):]
    yield make
    for m in made:
        m.stop()
        for log in m.home.glob("*.log"):
            print(f"--- {m.name}\n{log.read_text()[-2500:]}")
    real_nodes.clear_cgroup(real_nodes.cgroup_base())


def grow(first, *others):
    token = first.setup()["token"]
    for m in others:
        m.join(token)
    return token


@pytest.mark.skipif(bool(missing()), reason="needs root with namespaces")
@pytest.mark.parametrize("flags, tolerate_ms", [("fpu hypervisor", 10_000), ("fpu", 2_000)])
def test_a_virtual_machine_may_pause_for_longer(machines, flags, tolerate_ms):
    m, = machines("n1")
    (m.home / "cpuinfo").write_text(f"flags : {flags}\n")
    line = (f"mount --bind {m.home}/cpuinfo /proc/cpuinfo && "
            f"{TROUPE} setup --directory {m.home} --name n1 --address localhost:{m.port}")
    said = subprocess.run(["unshare", "--mount", "sh", "-c", line], capture_output=True, text=True, check=True).stdout
    assert ("`tolerate` is 10s" in said, m.setup()["tolerate_ms"]) == (tolerate_ms == 10_000, tolerate_ms)


def test_a_rollback_keeps_the_nodes(machines):
    n1, n2, n3 = machines("n1", "n2", "n3")
    token = grow(n1, n2)
    earlier = n1.json("config")["version"]
    n1.json("set", "cluster.stickiness", "7")
    n3.join(token)
    n1.wait_for_voters("n1", "n2", "n3")
    n3.troupe("leave", "--settle")
    assert n1.json("rollback", earlier)["changed"]
    assert set(n1.nodes()) == {"n1", "n2", "n3"}
    n1.json("node", "remove", "n3")
    n1.json("rollback")
    assert set(n1.nodes()) == {"n1", "n2"}


def test_three_commands_make_three_voters_and_can_be_repeated(machines):
    c, b, a = machines("c", "b", "a")  # the single vote of two nodes moves to the first by name
    created = c.setup("--cluster", "shop")
    token = created["token"]
    assert (created["changed"], created["join_command"]) == (True, f"troupe join {token}")
    assert succeeded(b.enter("join", "-", stdin=token + "\n"))["changed"]
    (a.home / "token").write_text(token + "\n")
    assert a.join("--token-file", a.home / "token")["addresses"] == [f"127.0.0.1:{a.port}"]
    a.wait_for_voters("a", "b", "c")

    c.json("token", "revoke", token)
    before = [m.files() for m in (a, b, c)], c.nodes()
    assert not c.setup("--no-token")["changed"] and not b.join(token)["changed"]
    assert c.enter("setup", "--cluster", "other").status == 1
    assert b.refusal(token, "--witness") is None
    assert ([m.files() for m in (a, b, c)], c.nodes()) == before
    assert not [p for p in c.home.rglob("*") if p.is_file() and token[8:28].encode() in p.read_bytes()]


def test_simultaneous_joins(machines):
    n1, *others = machines("n1", "n2", "n3", "n3")
    token = grow(n1)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda m: m.enter("join", token), others))
    assert sorted((a.status, a.json.get("reason")) for a in answers) == [(0, None), (0, None), (1, "name-taken")]
    n1.wait_for_voters("n1", "n2", "n3")


def test_invalid_tokens_add_no_node(machines):
    n1, n2 = machines("n1", "n2")
    revoked = grow(n1)
    expired = n1.json("token", "create", "--ttl", "1s")["token"]
    limited = n1.json("token", "create", "--light")["token"]
    assert n2.refusal(revoked[:-3]) is None
    assert [n1.json("token", "revoke", revoked)["changed"] for _ in range(2)] == [True, False]
    assert n1.troupe("token", "revoke", "0123456789").status == 1
    wait_for("a token has expired", lambda: sorted(t["state"] for t in n1.json("token", "list")["tokens"])
             == ["expired", "revoked", "valid"])
    assert [n2.refusal(t) for t in (revoked, expired, limited)] == ["token-revoked", "token-expired", "not-granted"]
    assert list(n1.nodes()) == ["n1"]


def test_a_node_that_lost_its_data_forms_a_new_cluster_only_by_force(machines):
    n1, n2 = machines("n1", "n2")
    token = grow(n1)
    n1.stop()
    (n1.home / "data").rename(n1.home / "lost")
    assert n1.enter("setup").status == 1
    n1.setup("--force")
    assert n2.refusal(token, "--wait", 2) == "no-answer"
    wait_for("the stranger is counted", lambda: n1.troupe("status", "--json").json["refused"])
    assert n1.refusal(token) is None, "the token is for another cluster"


def test_the_first_node_returns_with_join_after_losing_its_data(machines):
    n1, n2, n3 = machines("n1", "n2", "n3")
    grow(n1, n2, n3)
    n2.wait_for_voters("n1", "n2", "n3")
    n2.json("set", "cluster.name", "renamed")
    token = n2.json("token", "create")["token"]
    n1.stop()
    (n1.home / "data").rename(n1.home / "lost")
    assert n1.join(token)["cluster"] == "renamed"


def test_an_interrupted_join_is_completed(machines):
    n1, n2 = machines("n1", "n2")
    grow(n1)
    token = n1.json("token", "create", "--uses", 1)["token"]
    with socket.create_server(("127.0.0.1", n2.port)):
        assert n2.refusal(token) is None
    assert list(n1.nodes()) == ["n1"]
    partial = n2.files()["node.toml"]
    key = n2.join(token, "--no-start")["key"]
    (n2.home / "node.toml").write_bytes(partial)
    assert n2.join(token)["key"] == key == n1.nodes()["n2"]["key"]
    n2.stop(signal.SIGTERM)
    assert n2.join(token)["changed"]


def test_witness_and_light_node_are_restricted_and_can_be_removed(machines):
    n1, n2, w, x = machines("n1", "n2", "w", "x")
    token = grow(n1, n2)
    w.join(*n2.json("token", "create", "--witness")["join_command"].split()[2:])
    x.join(token, "--light")
    assert [(n.get("restricted"), n.get("witness"), n.get("light")) for n in x.nodes().values()] == [
        (None, None, None), (None, None, None), (True, True, None), (True, None, True)]
    n1.wait_for_voters("n1", "n2", "w")
    assert w.troupe("token", "create").status == 1
    for name in ("x", "w"):
        n1.json("node", "remove", name)
    assert list(n1.nodes()) == ["n1", "n2"]


def test_a_light_node_gets_only_the_secrets_of_assigned_resources(machines):
    n1, x = machines("n1", "x")
    token = grow(n1)
    for name in ("app", "db"):
        assert n1.troupe("secret", "set", name, stdin="hunter22\n").status == 0
        n1.extend(f'[resource.{name}]\nagent = "ocf:test:note"\ntarget = "stopped"\n'
                  f'params = {{ password = {{ secret = "{name}" }} }}\n')
    x.join(token, "--light")
    n1.json("constraint", "add", "location", "db", "x", "score=0")

    def copies():
        return [a["name"] for a in n1.json("attributes")["attributes"]
                if a["node"] == "x" and a["name"].startswith("secret/")]

    wait_for("x has the secret of db", lambda: "secret/db" in copies())  # copies are made in the order of their names
    assert copies() == ["secret/db"]


def test_a_new_node_gets_the_secrets_and_replaces_the_only_voter(machines, folder):
    n1, n2 = machines("n1", "n2")
    token = grow(n1)
    assert n1.troupe("secret", "set", "db", stdin="hunter22\n").status == 0
    n1.extend('[resource.db]\nagent = "ocf:test:note"\nparams = { password = { secret = "db" } }\n')
    wait_for("db runs", n1.running_on)
    n2.join(token)
    n2.json("node", "remove", "n1")
    wait_for("db has moved", lambda: n2.running_on() == ["n2"])
    assert (folder / "on-n2").read_text() == "hunter22\n" and not (folder / "on-n1").exists()
    n2.wait_for_voters("n2")
    wait_for("n1 has stopped", (n1.home / "data/removed").exists)
    n1.setup("--cluster", "second")
    assert list(n1.nodes()) == ["n1"]


def test_a_removed_node_stays_down_and_can_join_again(machines):
    n1, n2, n3 = machines("n1", "n2", "n3")
    token = grow(n1, n2, n3)
    n2.extend('[resource.db]\nagent = "ocf:test:note"\n[[location]]\nresource = "db"\nnode = "n1"\nscore = 100\n')
    n2.json("move", "db", "n1")
    wait_for("db runs", lambda: n2.running_on() == ["n1"])
    n2.json("maintenance", "on", "db")
    assert [n2.troupe("node", "remove", name).status for name in ("n1", "n2", "n9")] == [1, 1, 1]
    n2.json("maintenance", "off", "db")

    assert len(n2.json("node", "remove", "n1")["removed_references"]) == 1
    assert list(n2.nodes()) == ["n2", "n3"] and n2.cluster()["directives"] == []
    wait_for("db has moved", n2.running_on)
    wait_for("n1 has stopped", (n1.home / "data/removed").exists)
    assert subprocess.run([TROUPED, "--config", n1.home / "node.toml"], timeout=60).returncode == 0
    assert n1.refusal(token, "--wait", 1) == "no-answer", "the token names only n1"
    n1.join(n3.json("token", "create")["token"])
    n1.wait_for_voters("n1", "n2", "n3")


def test_a_node_is_replaced_and_keeps_its_device_and_locations(machines):
    n1, n2, n3, spare = machines("n1", "n2", "n3", "n3")
    grow(n1, n2, n3)
    n1.wait_for_voters("n1", "n2", "n3")
    n1.extend('[fence.f]\nagent = "fence_absent"\ntargets = ["n3"]\n[resource.note]\nagent = "ocf:test:note"\n'
              '[[location]]\nresource = "note"\nnode = "n3"\nscore = 100\n')
    early = n1.json("token", "create", "--node", "n3")["token"]
    assert spare.refusal(early) == "name-taken"
    before = n1.json("config")["configuration"]
    n3.stop(signal.SIGTERM)
    wait_for("n3 has left", lambda: n1.cluster()["members"][2]["state"] == "left")
    assert spare.refusal(early) == "name-taken"
    token = n1.json("token", "create", "--node", "n3")["token"]
    spare.join(token)
    spare.wait_for_voters("n1", "n2", "n3")
    wait_for("the location applies to the new machine", lambda: spare.running_on() == ["n3"])
    after = spare.json("config")["configuration"]
    assert after["node"].pop("n3")["key"] != before["node"].pop("n3")["key"]
    assert after == before


@pytest.mark.slow
@pytest.mark.skipif(bool(missing()), reason="needs root with PID namespaces")
def test_a_dead_node_is_replaced_only_after_fencing_and_its_machine_stays_out(machines, folder):
    n1, n2, n3, spare = machines("n1", "n2", "n3", "n3")
    ordinary = grow(n1, n2, n3)
    n1.wait_for_voters("n1", "n2", "n3")
    assert n1.troupe("secret", "set", "db", stdin="hunter22\n").status == 0
    n1.extend('[fence.f]\nagent = "fence_absent"\ntargets = ["n3"]\n[[location]]\nresource = "db"\nnode = "n3"\n'
              'score = 100\n[resource.db]\nagent = "ocf:test:note"\nparams = { password = { secret = "db" } }\n')
    wait_for("db runs on n3", lambda: n1.running_on() == ["n3"])

    def refused(node):
        return n1.troupe("token", "create", "--replace", node, "--json").json["kind"]
    assert (refused("n3"), refused("n9")) == ("node-online", "unknown-node")
    n3.stop()
    wait_for("n3 is lost", lambda: n1.cluster()["members"][2]["state"] == "lost")
    assert refused("n3") == "wrong-state"
    assert spare.refusal(n1.json("token", "create", "--node", "n3")["token"]) == "name-taken"
    assert n1.troupe("fence", "n3", "--confirmed-off", "--reason", "killed", stdin="n3\n").status == 0
    wait_for("db has failed over", lambda: n1.running_on() in (["n1"], ["n2"]))
    assert spare.refusal(ordinary) == "name-taken"

    made = n1.json("token", "create", "--replace", "n3")
    assert made["fence_devices"] == ["f"] and made["join_command"].endswith(" --name n3")
    (folder / "on-n3").unlink()  # the new machine has a disk of its own
    key = spare.join(made["token"], "--no-start")["key"]
    with spare.with_own_boot():
        n1.json("wait", "n3")
        n1.json("move", "db", "n3", "--settle")
        assert (folder / "on-n3").read_text() == "hunter22\n"
        spare.wait_for_voters("n1", "n2", "n3")
    assert [n3.refusal(token) for token in (made["token"], ordinary)] == ["token-used", "name-taken"]
    assert n1.nodes()["n3"]["key"] == key


def test_dry_runs_change_nothing(machines):
    n1, n2 = machines("n1", "n2")

    def would_change(result):
        assert (result["changed"], result["dry_run"]) == (False, True)
        return result["would_change"]
    before = n1.files(), n2.files()
    assert would_change(n1.setup("--dry-run")) and n1.files() == before[0]
    token = grow(n1)
    assert would_change(n2.join(token, "--dry-run")) and n2.files() == before[1]
    n2.join(token)
    assert not would_change(n1.setup("--dry-run")) and not would_change(n2.join(token, "--dry-run"))
    for command in (["token", "create"], ["token", "revoke", token], ["node", "remove", "n2"]):
        assert would_change(n1.json(*command, "--dry-run"))
    assert list(n1.nodes()) == ["n1", "n2"]
    assert n1.troupe("token", "revoke", token, "0" * 10).status == 1
    assert [t["state"] for t in n1.json("token", "list")["tokens"]] == ["valid"]
    assert not n1.json("node", "remove", "n9", "--if-needed")["changed"]
    second = n1.json("token", "create")["id"]
    assert n1.json("token", "revoke", token, second, "0" * 10, "--if-needed")["changed"]
    assert [t["state"] for t in n1.json("token", "list")["tokens"]] == ["revoked"] * 2

    build = subprocess.check_output([TROUPED, "--version"], text=True).removeprefix("trouped ").strip()
    assert [m["build"] for m in n1.troupe("status", "--verbose", "--json").json["cluster"]["members"]] == [build] * 2


def test_an_offline_node_is_removed_and_replaced(machines):
    n1, n2, n3, spare = machines("n1", "n2", "n3", "n3")
    token = grow(n1, n2, n3)
    n1.wait_for_voters("n1", "n2", "n3")
    n3.stop(signal.SIGTERM)
    wait_for("n3 has left", lambda: n1.cluster()["members"][2]["state"] == "left")
    assert n1.troupe("node", "remove", "n2").status == 1, "quorum needs n2"
    assert spare.refusal(token) == "name-taken"
    n1.json("node", "remove", "n3")
    spare.join(token)
    spare.wait_for_voters("n1", "n2", "n3")
    assert n3.refusal(token) == "name-taken"


@pytest.mark.parametrize("role", [(), ("--witness",)], ids=["full", "witness"])
def test_a_failed_node_is_removed_after_fencing_and_can_join_again(machines, role):
    n1, n2, n3 = machines("n1", "n2", "n3")
    token = grow(n1, n2)
    n3.join(token, *role)
    n1.wait_for_voters("n1", "n2", "n3")
    n3.stop()
    wait_for("n3 is lost", lambda: n1.cluster()["members"][2]["state"] == "lost")
    assert n1.troupe("node", "remove", "n3").status == 1
    assert n1.troupe("fence", "n3", "--confirmed-off", "--reason", "killed", stdin="n3\n").status == 0
    n1.json("node", "remove", "n3")
    n3.join(token, *role)
    n3.wait_for_voters("n1", "n2", "n3")


def test_one_of_two_voters_is_removed(machines):
    n1, n2 = machines("n1", "n2")
    grow(n1, n2)
    for name in ("n1", "n2"):
        n1.json("set", f"node.{name}.voter", "true")
    n2.wait_for_voters("n1", "n2")
    n2.json("node", "remove", "n1")
    n2.wait_for_voters("n2")


def test_host_names_in_both_files_and_readiness(folder):
    with real_nodes.own_cluster(TROUPE, TROUPED, names=["n1"]) as c, \
            socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        n1 = c["n1"]
        manager.bind(str(folder / "notify"))
        manager.settimeout(real_nodes.DEADLINE)

        def start():
            n1.process = subprocess.Popen([TROUPED, "--config", n1.folder / "node.toml"],
                                          env={**os.environ, "NOTIFY_SOCKET": manager.getsockname()})
            assert manager.recv(100) == b"READY=1"
            return n1.status()

        for path in (n1.folder / "node.toml", c.config()):
            path.write_text(path.read_text().replace("127.0.0.1", "localhost"))
        assert start()["cluster"] is None
        assert n1.troupe("init", c.folder / "cluster.toml").status == 0
        assert f'"127.0.0.1:{n1.port}"' in n1.troupe("config").out
        assert "localhost 127.0.0.1" in (n1.folder / "data/hosts").read_text()
        n1.kill()
        assert start()["cluster"]["name"] == "loopback"
