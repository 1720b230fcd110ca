"""Two sites and a witness on lab machines. Site a fails together with its power switch."""
import subprocess

import pytest

from lab import findings, watchdog
from lab.cluster import Answer, toml


def form(make_lab, size, watchdogs=False):
    """Node X runs the resource on-X."""
    if watchdogs and (reason := watchdog.missing()):
        pytest.skip(reason)
    sites = {site: [f"{site}{i + 1}" for i in range(size)] for site in "ab"}
    c = make_lab(names=[*sites["a"], *sites["b"], "w"], watchdogs=watchdogs)
    accepts = ["power", "reboot", "operator", *(["watchdog"] if watchdogs else [])]
    resources = "".join(f'[resource.on-{n}]\nagent = "ocf:troupe-test:stubborn"\naccepts = {toml(accepts)}\n'
                        f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\nmonitor.interval = "30s"\n'
                        f'[[location]]\nresource = "on-{n}"\nnode = "{n}"\nscore = 100\n'
                        for n in sites["a"] + sites["b"])
    devices = "".join(f'[fence.power-{site}]\nagent = "fence_pid"\ntargets = {toml(nodes)}\nretries = 0\n'
                      f'params = {{ switch = {toml(c.power.path)} }}\n' for site, nodes in sites.items())
    path = c.config(resources, fencing=devices, tolerate="3s", late_margin="1s")
    text = path.read_text().replace("[node.w]\n", "[node.w]\nwitness = true\n")
    for n in sites["a"] + sites["b"]:
        text = text.replace(f"[node.{n}]\n", f'[node.{n}]\nsite = "{n[0]}"\n')
    path.write_text(text)
    c.poll_interval = 0.5
    c.form(path)
    wait_for_resources(c, a=size, b=size)
    if watchdogs:
        c.wait("the leases cover all resources", lambda: forecast(c).get("survives"))
    return c


def nodes_at(c, site):
    return [n for n in c if n.name[0] == site]


def running_at(c, site):
    return sum(node[0] == site for nodes in c.run_log.running().values() for node in nodes)


def wait_for_resources(c, a, b):
    c.wait(f"{a} resources run at a and {b} at b",
           lambda: (running_at(c, "a"), running_at(c, "b")) == (a, b) and len(c.holders(c["b1"]) or {}) == a + b, 120)


def forecast(c):
    survival = c["b1"].says()["survival"]
    return survival["sites"][0] if survival else {}


def votes(c):
    return " ".join(v["node"] for v in c["b1"].says()["cluster"]["voters"])


def black_out(c):
    for n in nodes_at(c, "a"):
        c.power.broken.add(n.name)
        n.cable.cut()
    for n in nodes_at(c, "a"):
        n.machine.crash()


def confirm(c, site, typed=None, on="b1"):
    command = [c.bin / "troupe", "fence", site, "--confirmed-off", "--reason", "seen", "--json",
               "--socket", c[on].control]
    return Answer(subprocess.run(command, input=f"{typed or site}\n", capture_output=True, text=True, timeout=120))


def rehearsed_fates(c):
    losses = c["b1"].troupe("rehearse", "--json").json["losses"]
    site = next(loss for loss in losses if (loss["kind"], loss["name"]) == ("site", "a"))
    return [s["fate"] for s in site["services"]]


def test_dark_site_waits_for_one_confirmation(make_lab):
    c = form(make_lab, 2)
    b1 = c["b1"]
    assert b1.says()["survival"]["tolerated_losses"] == 1
    assert forecast(c)["obstacle"]["kind"] == "fence-device-lost"
    plan = b1.troupe("plan", "--fail", "a", "--json")
    assert (plan.status, plan.json["obstacle"]["lost_sites"]) == (1, ["a"])
    assert rehearsed_fates(c) == ["down", "down"]
    assert confirm(c, "a").status == 1
    assert b1.troupe("fence", "a").status == 1

    black_out(c)
    c.wait("the site is the only problem", lambda: findings.problems(b1.says()) == ["site-unclean"])
    assert b1.says()["sites"][0] == {"site": "a", "state": "unclean", "nodes": ["a1", "a2"], "online": [], "votes": 2}
    assert confirm(c, "a", typed="a1").status == 1
    assert running_at(c, "b") == 2
    assert confirm(c, "a").json["nodes"] == ["a1", "a2"]
    wait_for_resources(c, a=0, b=4)
    assert b1.findings("site-offline", name="a")


@pytest.mark.slow
def test_standby_of_a_site(make_lab):
    c = form(make_lab, 2)
    c["b1"].order("standby", "a", "--settle")
    assert (running_at(c, "a"), running_at(c, "b")) == (0, 4)
    assert [node[0] for node in c.run_log.starts("on-a1") + c.run_log.starts("on-a2")] == ["a", "b", "a", "b"]
    c["b1"].order("unstandby", "a", "--settle")
    wait_for_resources(c, a=2, b=2)


@pytest.mark.slow
def test_dark_site_fails_over_by_watchdog(make_lab):
    c = form(make_lab, 3, watchdogs=True)
    assert rehearsed_fates(c) == ["moves"] * 3
    c["b1"].order("plan", "--fail", "a")
    black_out(c)
    wait_for_resources(c, a=0, b=6)


@pytest.mark.slow
def test_site_is_cut_off_and_returns(make_lab):
    c = form(make_lab, 3, watchdogs=True)
    cables = [n.cable for n in nodes_at(c, "a")]
    c.power.broken.update(c.nodes)
    c.network.split(cables)
    wait_for_resources(c, a=0, b=6)
    assert confirm(c, "b", on="a1").status == 1
    c.network.ip(*(f"link set {cable.end} master br0" for cable in cables))
    c.power.broken.clear()
    wait_for_resources(c, a=3, b=3)
    assert c.power.acts == []
    assert all(n.machine.boots == 1 for n in c)


@pytest.mark.slow
def test_witness_and_then_a_site_with_a_non_voter(make_lab):
    c = form(make_lab, 4)
    assert votes(c) == "a1 a2 a3 b1 b2 b3 w"
    c["w"].machine.crash()
    c.wait("the witness is voted out", lambda: votes(c) == "a1 a2 a3 b1 b2 b3" and forecast(c))
    assert forecast(c)["obstacle"]["resources"] == []  # quorum would be lost
    black_out(c)
    c.wait("b1 asks for a confirmation", lambda: c["b1"].findings("quorum-needs-site", name="a"))
    answer = confirm(c, "a")
    assert answer.status == 0, answer
    wait_for_resources(c, a=0, b=8)


@pytest.mark.slow
def test_four_and_four_keep_quorum(make_lab):
    c = form(make_lab, 4)
    black_out(c)
    c.wait("the site is lost", lambda: c["b1"].findings("site-unclean", name="a"))
    assert confirm(c, "a").status == 0
    wait_for_resources(c, a=0, b=8)
    assert c.run_log.starts("on-b1") == ["b1"]
