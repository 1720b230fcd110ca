"""Nodes that the cluster has not heard from: new ones, silent ones at founding, and restored ones that know no peer."""
import shutil
import signal
import subprocess

import pytest

from lab.cluster import toml

TWO = ("n1", "n2")


def config(c, resources, without=(), boot_grace="10m", fencing=None):
    text = "".join(f'[resource.{name}]\nagent = "ocf:troupe-test:volume"\n'
                   f'params = {{ disk = "{name}", log = {toml(c.folder / "actions")} }}\n' for name in resources)
    path = c.config(text, tolerate="2s", boot_grace=boot_grace, fencing=fencing)
    text = path.read_text().replace(toml(list(c.nodes)), toml([n for n in c.nodes if n not in without]))
    for name in without:
        text = text.replace(f"[node.{name}]\naddresses = {toml([c[name].address])}\nkey = {toml(c[name].key)}\n", "")
    path.write_text(text)
    return path


def boot(c, *names):
    for name in names:
        c[name].machine.boot()
        c[name].says()


def shut_down(node):
    node.machine.signal_daemon(signal.SIGTERM)
    node.machine.crash()


def runs_on(c, resource):
    return [n.name for n in c.up() if n.machine.path(f"/run/volume.{resource}").exists()]


def votes(node):
    return len(((node.status() or {}).get("cluster") or {}).get("voters", []))


def replace_data(node, snapshot=None):
    shutil.rmtree(node.folder / "data")
    if snapshot:
        shutil.copytree(snapshot, node.folder / "data")
    else:
        (node.folder / "data").mkdir()


def forget_seeds(node):
    """As after `troupe setup`."""
    path = node.folder / "node.toml"
    path.write_text(path.read_text().split("[seed.")[0])


@pytest.fixture
def grown(make_lab):
    """mail runs in a cluster of three. n4 is on, and runs db but no daemon."""
    c = make_lab(names=("n1", "n2", "n3", "n4"))
    boot(c, *c.nodes)
    c["n4"].machine.signal_daemon(signal.SIGTERM)
    c["n4"].machine.path("/run/volume.db").touch()
    c["n1"].order("init", config(c, ["mail"], without=["n4"]))
    c.wait("mail runs", lambda: c.holders(c["n1"]))
    return c


def test_a_new_node_brings_its_resource_and_delays_no_other(grown):
    c = grown
    c["n1"].order("apply", config(c, ["mail", "db"]))
    c["n1"].order("maintenance", "on")
    c["n1"].order("maintenance", "off")
    failed = c[runs_on(c, "mail")[0]]
    failed.machine.crash()
    c.wait("mail fails over", lambda: runs_on(c, "mail"))
    assert runs_on(c, "db") == ["n4"]
    c["n4"].machine.start_daemon()
    c.wait("db is adopted", lambda: (c.holders(c["n4"]) or {}).get("db") == ["n4"])
    assert " db " not in (c.folder / "actions").read_text()


@pytest.mark.slow
def test_a_new_node_that_never_joins_is_fenced(grown):
    c = grown
    c["n1"].order("apply", config(c, ["mail", "db"], boot_grace="4s"))
    c.wait("db starts", lambda: "start db" in (c.folder / "actions").read_text())
    assert [name for _, action, name in c.power.acts if action == "off"] == ["n4"]
    assert len(runs_on(c, "db")) == 1


@pytest.mark.slow
def test_a_new_node_that_joins_after_boot_grace_keeps_its_resource(grown):
    c = grown
    path = config(c, ["mail", "db"], boot_grace="2s")
    path.write_text(path.read_text().replace(toml(list(c.nodes)), toml(["n1", "n2", "n3"])))  # n4 cannot be fenced
    c["n1"].order("apply", path)
    c.wait("db is blocked", lambda: c["n1"].findings("resources-blocked", node="n4"))
    c["n4"].machine.start_daemon()
    c.wait("db is adopted", lambda: (c.holders(c["n4"]) or {}).get("db") == ["n4"])
    c["n1"].order("wait", "db")
    assert " db " not in (c.folder / "actions").read_text()


@pytest.mark.slow
def test_a_new_node_is_not_fenced_until_its_resource_is_started(grown):
    c = grown
    path = config(c, ["mail", "db"], boot_grace="1s")
    path.write_text(path.read_text().replace("[resource.db]\n", '[resource.db]\ntarget = "stopped"\n'))
    c["n1"].order("apply", path)
    failed = c[runs_on(c, "mail")[0]]
    failed.machine.crash()  # its loss and its reboot take longer than boot-grace
    c.wait("mail fails over", lambda: runs_on(c, "mail"))
    c.wait("the node is back", lambda: (failed.status() or {}).get("session"))
    assert c["n2"].findings("node-never-seen", node="n4") and runs_on(c, "db") == ["n4"]
    c["n2"].order("start", "db")
    c.wait("db starts", lambda: "start db" in (c.folder / "actions").read_text())
    assert len(runs_on(c, "db")) == 1


@pytest.mark.slow
def test_a_restore_names_the_light_node_that_kept_the_old_cluster(make_lab):
    c = make_lab(names=("n1", "n2", "n3", "n4"))
    path = config(c, ["db"])
    path.write_text(path.read_text().replace("[node.n4]\n", "[node.n4]\nlight = true\n"))
    c.form(path)
    c["n1"].order("backup", c.folder / "backup")
    voters = ("n1", "n2", "n3")
    for name in voters:
        c[name].machine.crash()
        replace_data(c[name])
    boot(c, *voters)
    c.wait("n1 has the old cluster again", lambda: c["n1"].says()["cluster"])
    answer = c["n1"].troupe("restore", c.folder / "backup")
    assert answer.status == 1 and "wipe the data directory on every node, including n4" in answer.err, answer


@pytest.mark.slow
def test_a_restore_does_not_wait_for_ever_for_a_missing_node(make_lab):
    c = make_lab(names=("n1", "n2", "n3", "n4"))
    c.form(config(c, ["db"], boot_grace="4s"))
    c["n1"].order("backup", c.folder / "backup")
    for node in c:
        node.machine.crash()
        replace_data(node)
    boot(c, "n1", "n2", "n3")
    c["n1"].order("restore", c.folder / "backup")
    c.wait("db runs", lambda: runs_on(c, "db"))


def test_no_cluster_is_founded_beside_a_live_node(make_lab):
    c = make_lab(names=TWO)
    c.form(config(c, ["db"]))
    c.wait("both vote", lambda: votes(c["n1"]) == 2)
    shut_down(c["n1"])
    replace_data(c["n1"])
    forget_seeds(c["n1"])
    boot(c, "n1")
    answer = c["n1"].troupe("init", config(c, ["db"]))
    assert answer.status == 1 and "n2 already belongs to a cluster" in answer.err, answer
    assert not c["n1"].says()["cluster"]


@pytest.mark.parametrize("change", ["apply", "stop"])
@pytest.mark.slow
def test_the_only_log_with_operator_changes_is_kept(make_lab, change):
    c = make_lab(names=TWO)
    c.form(config(c, ["db"]))
    c.wait("both vote", lambda: votes(c["n1"]) == 2)
    shut_down(c["n2"])
    shut_down(c["n1"])
    snapshot = shutil.copytree(c["n1"].folder / "data", c.folder / "snapshot")
    c.boot()
    c.wait("both vote", lambda: votes(c["n2"]) == 2)
    c["n2"].order(change, config(c, ["db", "added"]) if change == "apply" else "db", "--settle")
    for node in c:
        node.machine.crash()
    replace_data(c["n1"], snapshot)
    boot(c, "n1")
    c.wait("n1 starts db alone", lambda: runs_on(c, "db"))
    boot(c, "n2")
    c.wait("n2 keeps its log", lambda: c["n2"].findings("join-blocked", cause="operator changes that n1 lacks"))

    # As the finding advises.
    for node in c:
        node.machine.signal_daemon(signal.SIGTERM)
    replace_data(c["n1"])
    subprocess.run([c.bin / "troupe", "recover", "--config", c["n2"].folder / "node.toml", "--gone", "n1=wiped"],
                   input=b"lab\n", timeout=60, check=True)
    for node in c:
        node.machine.start_daemon()
    c.settled()
    if change == "apply":
        assert "resource.added" in c["n1"].order("config").out
    else:
        assert "db" in [d["subject"] for d in c["n1"].says()["cluster"]["directives"]]


@pytest.mark.parametrize("peers_reboot", [False, True])
@pytest.mark.slow
def test_a_node_that_is_restored_to_before_the_joins_is_found(make_lab, peers_reboot):
    c = make_lab()
    forget_seeds(c["n1"])
    boot(c, "n1")
    c["n1"].order("init", config(c, ["db"], without=["n2", "n3"], fencing=""), "--settle")
    snapshot = shutil.copytree(c["n1"].folder / "data", c.folder / "snapshot")
    c["n1"].order("apply", config(c, ["db"]))
    boot(c, "n2", "n3")
    c.wait("all vote", lambda: votes(c["n1"]) == 3)
    c.wait("the certificates are stored",
           lambda: all((c[n].folder / "data/certificates").exists() for n in ("n2", "n3")))
    shut_down(c["n1"])
    replace_data(c["n1"], snapshot)
    if peers_reboot:
        for name in ("n2", "n3"):
            c[name].machine.crash()
        boot(c, "n2", "n3")
    boot(c, "n1")
    c.wait("all report the fork", lambda: all(n.findings("log-forked", node="n1") for n in c))
    c.settled()
    c.wait("db runs once", lambda: len(runs_on(c, "db")) == 1)
