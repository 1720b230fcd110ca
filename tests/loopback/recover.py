"""A majority of the voters is lost for good: `troupe recover`, with real daemons on loopback."""
import shutil
import subprocess

import pytest

from real_nodes import DEADLINE
from lab.events import events


def recover(node, *args, typed="loopback\n"):
    done = subprocess.run([node.cluster.troupe, "recover", "--config", node.folder / "node.toml", *args], input=typed,
                          capture_output=True, text=True, timeout=DEADLINE)
    return done.returncode, done.stdout + done.stderr


def lineage(node):
    s = node.status()
    return s and s["leader"] and s["cluster"]["lineage"]


def test_one_goes_on_and_who_returns_follows(c):
    c.form()
    old = lineage(c["n1"])
    assert c["n1"].troupe("standby", "n3", "--reason", "kept").status == 0
    status, out = recover(c["n1"])
    assert status == 1 and "stop it first" in out, out
    for n in c:
        n.kill()
    status, out = recover(c["n1"])
    assert status == 1 and "Enough voting nodes remain for quorum: n2, n3 and this node" in out, out
    gone = ("--gone", "n2=its disk burnt", "--gone", "n3=sold")
    status, out = recover(c["n1"], *gone, typed="yes\n")
    assert status == 1 and "nothing was done" in out, out
    status, out = recover(c["n1"], *gone)
    assert status == 0 and "recovered on this node" in out, out
    c["n1"].start()
    c.wait("it leads alone", lambda: lineage(c["n1"]) not in (None, "", old))
    s = c["n1"].status()
    assert c["n1"].findings("cluster-recovered", nodes=["n2", "n3"], cause="n2 (its disk burnt), n3 (sold)"), s
    assert [d["note"] for d in s["cluster"]["directives"]] == ["kept"], s["cluster"]["directives"]
    assert c["n1"].findings("node-given-up", node="n2"), s["pending"]
    assert s["survives"].endswith("quorum is lost: n2 is offline. Replace n2."), s["survives"]
    why = c["n1"].troupe("why", "n2").out
    assert "cluster restored" in why and "n2 (its disk burnt)" in why, why

    c["n3"].start()  # it was not sold after all, and has the old log
    c.wait("it follows", lambda: lineage(c["n3"]) == lineage(c["n1"])
           and "joining the recovered cluster" in c["n3"].log.read_text())


@pytest.mark.slow
def test_who_follows_has_the_history_of_the_new_lineage(c):
    """The old one had gone further, so its commands have the numbers that those of the new one get."""
    c.form()
    c["n1"].kill()
    for number in range(10):
        c.wait("the others go on", lambda: c["n3"].troupe("standby", "n2", "--reason", f"lost {number}").status == 0)
    c.wait("n3 has written it", lambda: "lost 9" in (c["n3"].folder / "data/history").read_text())
    for name in ("n2", "n3"):
        c[name].kill()
    status, out = recover(c["n1"], "--gone", "n2=burnt", "--gone", "n3=burnt, they say")
    assert status == 0, out
    c["n1"].start()
    c.wait("it takes an order", lambda: c["n1"].troupe("standby", "n3", "--reason", "anew").status == 0)
    c["n3"].start()
    c.wait("it follows", lambda: lineage(c["n3"]) == lineage(c["n1"]))
    c.wait("it tells of the order", lambda: events(c["n3"], "standby_on", node="n3", cause="anew"))
    told = c["n3"].troupe("history").out
    assert events(c["n3"], "cluster_recovered") and "lost 9" not in told, told


@pytest.mark.slow
def test_who_runs_something_does_not_follow(c):
    """The new lineage knows nothing of it: nobody would stop it."""
    for n in c:
        n.start()
    config, plate = c.config(**{"no-quorum": '"freeze"'}), c.folder / "plate"
    with open(config, "a") as f:
        f.write(f'[resource.plate]\nagent = "ocf:troupe:nameplate"\nparams = {{ file = "{plate}" }}\n'
                '[[location]]\nresource = "plate"\nnode = "n3"\nscore = 100\n')
    answer = c["n1"].troupe("init", config)
    assert answer.status == 0, answer
    c.wait("the service runs on n3", lambda: plate.exists() and "n3" in plate.read_text())
    for name in ("n1", "n2"):
        c[name].kill()
    status, out = recover(c["n1"], "--gone", "n2=burnt", "--gone", "n3=burnt, they say")
    assert status == 0 and "plate may start elsewhere immediately" in out, out
    c["n1"].start()
    c.wait("n3 has turned it away twice", lambda: c["n3"].log.read_text().count("wrong lineage") >= 2)
    assert "checking whether" not in c["n3"].log.read_text()


@pytest.mark.slow
def test_given_twice(c):
    """Each side says that there is another one."""
    c.form()
    for n in c:
        n.kill()
    for name, others in (("n1", ("n2", "n3")), ("n2", ("n1", "n3"))):
        status, out = recover(c[name], *(word for o in others for word in ("--gone", f"{o}=they say so")))
        assert status == 0, out
        c[name].start()
    for name, other in (("n1", "n2"), ("n2", "n1")):
        c.wait(f"{name} says it", lambda: c[name].findings("second-cluster", node=other))
    c.wait("each leads its own", lambda: lineage(c["n1"]) and lineage(c["n2"]) and lineage(c["n1"]) != lineage(c["n2"]))


def test_from_a_copy(c):
    """All machines are lost. One copy of a data folder is left, and a new machine."""
    c.form()
    for n in c:
        n.kill()
    copy = c.folder / "copy"
    shutil.copytree(c["n2"].folder / "data", copy, ignore=shutil.ignore_patterns(".lock"))
    shutil.rmtree(c["n1"].folder / "data")
    c["n1"].new_machine()
    gone = [word for n in c for word in ("--gone", f"{n.name}=burnt")]
    status, out = recover(c["n1"], "--data", copy, *gone)
    assert status == 0, out
    c["n1"].start()
    c.wait("it leads, and has joined", lambda: lineage(c["n1"]) and c["n1"].session())


def test_who_gives_up_its_own_boot_is_told_to_reboot(c):
    c.form()
    c.wait("n2 knows the boot of n1", lambda: any(
        m["node"] == "n1" and m["state"] == "joined" for m in c["n2"].status()["cluster"]["members"]))
    for n in c:
        n.kill()
    shutil.rmtree(c["n1"].folder / "data")
    gone = [word for n in c for word in ("--gone", f"{n.name}=wiped")]
    status, out = recover(c["n1"], "--data", c["n2"].folder / "data", *gone)
    assert status == 0 and "Reboot this machine" in out, out


def test_from_its_own_backup(c):
    """A copy does not overwrite what is newer. It serves once that is lost."""
    c.form()
    data, copy = c["n1"].folder / "data", c.folder / "copy"
    c["n1"].kill()
    shutil.copytree(data, copy, ignore=shutil.ignore_patterns(".lock"))
    c["n1"].start()
    c.wait("it takes an order", lambda: c["n1"].troupe("standby", "n3").status == 0)
    c.wait("it has applied it", lambda: c["n1"].status()["cluster"]["directives"])
    for n in c:
        n.kill()
    gone = ("--gone", "n2=burnt", "--gone", "n3=burnt")
    status, out = recover(c["n1"], "--data", copy, *gone)
    assert status == 1 and "data directory is newer than the copy" in out, out
    shutil.rmtree(data)
    status, out = recover(c["n1"], "--data", copy, *gone)
    assert status == 0 and "Start trouped" in out, out
    c["n1"].start()
    c.wait("it leads, and has joined", lambda: lineage(c["n1"]) and c["n1"].session())
