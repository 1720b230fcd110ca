"""`troupe rehearse` and `troupe report` against real daemons on loopback."""
import io
import os
import pathlib
import subprocess
import tarfile

from project import BIN
from real_nodes import DEADLINE

PASSWORD = "correct-horse-battery"


def dummy(c, name):
    """One that no earlier test has left running."""
    return (f'[resource.{name}]\nagent = "ocf:troupe-test:per-node"\nmonitor = {{ interval = "60s" }}\n'
            f'params = {{ state = "{c.folder / name}" }}\n')


def with_services(c, text, **more):
    for node in c:
        node.start()
    path = c.config(**more)
    path.write_text(path.read_text() + text)
    answer = c["n1"].troupe("init", path)
    assert answer.status == 0, answer
    c.settled()
    return path


def all_run(c):
    def so():
        s = c["n1"].status()
        return s["cluster"]["services"] and all(r["state"] == "good" for r in s["cluster"]["services"])
    c.wait("all services run", so)


def test_each_loss_is_gone_through(c):
    only_n1 = "".join(f'[[location]]\nresource = "db"\nnode = "{n}"\nscore = "-infinity"\n' for n in ("n2", "n3"))
    path = with_services(c, dummy(c, "db") + dummy(c, "site"), fencing='"off"')
    all_run(c)
    fine = c["n2"].troupe("rehearse", "--json")
    assert (fine.status, fine.json["bears_each_loss"]) == (1, False)  # the only network is a single thing, too
    losses = {(loss["kind"], loss["name"]): loss for loss in fine.json["losses"]}
    assert sorted(kind for kind, _ in losses) == ["network"] + 3 * ["node"] + 3 * ["pair"]
    site = next(s for s in c["n1"].status()["cluster"]["services"] if s["resource"] == "site")["places"][0]["node"]
    moved = next(s for s in losses["node", site]["services"] if s["resource"] == "site")
    assert (moved["fate"], moved["assumed"], len(moved["to"])) == ("moves", False, 1)
    assert 500 < moved["away_ms"] < 20_000, moved  # `tolerate`, and what its start took
    assert {s["fate"] for s in losses["pair", "n1 and n2"]["services"]} == {"down"}

    path.write_text(path.read_text() + only_n1)
    worse = c["n2"].troupe("rehearse", path, "--no-agents")
    assert worse.status == 1
    assert "down: db" in worse.out and "Nodes\n  n1 " in worse.out, worse
    assert c["n1"].version() == 0  # nothing was applied


def test_a_file_is_rehearsed_as_it_would_have_settled(c):
    with_services(c, dummy(c, "db"), fencing='"off"')
    all_run(c)
    c.add("n4"), c.add("n5")
    path = c.config(fencing='"off"')
    path.write_text(path.read_text() + dummy(c, "db") + dummy(c, "mail") +
                    '[[location]]\nresource = "mail"\nnode = "n5"\nscore = 100\n')
    losses = {loss["name"]: loss for loss in c["n1"].troupe("rehearse", path, "--no-agents", "--json").json["losses"]}
    assert [name for name, loss in losses.items() if loss["not_rehearsed"]] == []
    fates = {name: {s["resource"]: s["fate"] for s in loss["services"]} for name, loss in losses.items()}
    assert {n.name: fates[n.name]["mail"] for n in c if "mail" in fates[n.name]} == {"n5": "moves"}
    assert fates["n1 and n2"].get("mail") is None  # three of five are a majority


def test_storms_blow_through_what_is_in_force(c):
    with_services(c, dummy(c, "db"), fencing='"off"')
    all_run(c)
    told = c["n2"].troupe("rehearse", "--simulate", "--storms", 2, "--json").json["simulated"]
    assert (told["storms"], [(s["resource"], s["ran"], s["not_back_after"]) for s in told["services"]]) == (
        2, [("db", True, 0)])
    text = c["n2"].troupe("rehearse", "--simulate", "--storms", 1).out
    assert text.startswith("Any one node can fail.") and "\n\n1 simulated storm: " in text, text


def test_a_report_has_all_and_no_password(c):
    power = (f'[fence.power]\nagent = "fence_pid"\ntargets = ["n1", "n2", "n3"]\n'
             f'params = {{ ip = "127.0.0.1", password = "{PASSWORD}" }}\n')
    for node in c:
        node.start()
    path = c.config()
    path.write_text(path.read_text() + power)
    answer = c["n1"].troupe("init", path, "--no-agents")
    assert answer.status == 0, answer
    c.settled()
    path.write_text(path.read_text().replace(PASSWORD, f"{PASSWORD}-new"))
    answer = c["n1"].troupe("apply", path, "--no-agents", "-m", f"it was {PASSWORD}")
    assert answer.status == 0, answer
    assert PASSWORD in c["n1"].troupe("config").out
    to = c.folder / "report.tar.gz"
    answer = c["n1"].troupe("report", "--output", to)
    assert (answer.status, answer.out) == (0, f"{to}\n")
    assert os.stat(to).st_mode & 0o777 == 0o600
    again = c["n1"].troupe("report", "--output", to)
    assert again.status == 1
    assert "exists" in again.err, again
    piped = subprocess.run([BIN / "troupe", "report", "--output", "-", "--socket", c["n2"].control],
                           capture_output=True, timeout=DEADLINE, check=True).stdout
    for archive in (to.read_bytes(), piped):
        with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
            parts = {pathlib.Path(m.name).name: tar.extractfile(m).read().decode() for m in tar if m.isfile()}
        assert "Nodes" in parts["status.txt"] and "n1 joined" in parts["history.txt"], parts["status.txt"]
        assert "password = " in parts["cluster.toml"] and "[fence.power]" in parts["cluster.toml"]
        assert "n3" in parts["nodes.txt"] and parts["kernel.txt"].startswith("Linux"), parts["nodes.txt"]
        for name, text in parts.items():
            assert PASSWORD not in text, f"{name}:\n{text}"
