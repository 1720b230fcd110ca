"""What `troupe status` says during an incident: the state, the cause and the next command, as one problem."""
import pytest

from lab.cluster import toml
from lab.findings import problems, select
from stalled_nodes import data_disk

LOGIN_ERROR = "Unable to connect/login to fencing device"
# Its health check passes, so only real attempts show the fault. Each of them takes a while to fail.
FENCE_AGENT = f"""#!/bin/sh
case "$(cat) $*" in
*metadata*) echo '<resource-agent name="fence_denied"><parameters><parameter name="plug"/></parameters><actions>
  <action name="on"/><action name="off"/><action name="status"/><action name="monitor"/></actions></resource-agent>' ;;
*action=off*) sleep 2; echo "ERROR: {LOGIN_ERROR}" >&2; exit 1 ;;
esac
"""


def resources(c, agent="troupe:service", log=None):
    """db prefers the last node. A group and a colocated resource depend on it."""
    def one(name, its_agent="troupe:service", its_log=None):
        return (f'[resource.{name}]\nagent = "ocf:{its_agent}"\n'
                f'params = {{ log = {toml(its_log or c.run_log.path)}, run = "/run" }}\n')
    return (one("db", agent, log) + one("vip") + one("site") + one("backup") +
            '[group.web]\nmembers = ["vip", "site"]\n[[order]]\nfirst = "db"\nthen = "web"\n'
            '[[order]]\nfirst = "db"\nthen = "backup"\n[[colocation]]\nresource = "backup"\nwith = "db"\n'
            f'[[location]]\nresource = "db"\nnode = "{list(c.nodes)[-1]}"\nscore = 100\n')


def form(c, text, **settings):
    c.form(c.config(text, tolerate="3s", **settings))
    c.wait("the cluster is healthy", lambda: all(
        (s := n.says())["health"] == "ok" and s["quorum"]["votes"] == len(c.nodes) for n in c))


def expect(node, kind, *phrases, ignored=()):
    """Waits until `kind` is the only problem, and the first ten lines contain the phrases."""
    def top():
        text = node.troupe("status").out
        return all(phrase in "\n".join(text.splitlines()[:10]) for phrase in phrases) and text

    def alone():
        status = node.says()
        return [each for each in problems(status) if each not in ignored] == [kind] and status
    status = node.cluster.wait(f"{kind} is the only problem", alone)
    print(node.cluster.wait(f"status begins with {phrases}", top))
    assert status["health"] == "critical"
    return status


def running_on(status, node):
    return [h["resource"] for h in status["cluster"]["holders"] if h["node"] == node and h["phase"] == "running"]


def with_broken_fencing(make_lab, folder, names):
    (folder / "fence_denied").write_text(FENCE_AGENT)
    (folder / "fence_denied").chmod(0o755)
    c = make_lab(names=names, fence_agents=[folder])
    form(c, resources(c), fencing=f'[fence.kvm]\nagent = "fence_denied"\ntargets = {toml(list(names))}\n')
    c[names[-1]].machine.crash()
    return c


def test_a_new_cluster_reports_no_outage(make_lab):
    c = make_lab()
    c.boot()
    c["n1"].order("init", c.config(resources(c), tolerate="3s"))

    def healthy():
        status = c["n1"].says()
        assert status["health"] in ("in-progress", "ok"), status["pending"]
        return status["health"] == "ok"
    c.poll_interval = 0.01
    c.wait("the cluster is healthy", healthy)


def test_quorum_is_lost(make_lab):
    c = make_lab()
    form(c, resources(c))
    for name in ("n2", "n3"):
        c.power.broken.add(name)
        c[name].machine.crash()
    # Whether n1 has noticed the broken device depends on the time of its health check.
    status = expect(c["n1"], "no-quorum", "CRITICAL", "1 of 3 votes, 2 needed", "Cannot reach n2, n3",
                    "systemctl start trouped", ignored=["fence-device-failing"])
    assert status["quorum"] == {"quorate": False, "votes": 1, "needed": 2, "total": 3}
    assert running_on(status, "n3") == []


@pytest.mark.slow
def test_fencing_fails(make_lab, folder):
    c = with_broken_fencing(make_lab, folder, ("n1", "n2", "n3"))
    for n in c.up():
        expect(n, "fencing-failed", "Fencing: FAILING", LOGIN_ERROR, "blocked until n3 is fenced",
               "troupe fence n3 --confirmed-off")
    seen_retrying = set()

    def sample(node):
        status = node.says()
        failed = select(status, "fencing-failed", node="n3", device="kvm", cause=LOGIN_ERROR)
        assert failed and running_on(status, "n3") == [], status["pending"]
        if select(status, "fencing-in-progress"):
            seen_retrying.add(node.name)
        return failed[0]["count"]
    c.wait("each node is sampled during a retry", lambda: min(map(sample, c.up())) >= 2 and len(seen_retrying) == 2)


@pytest.mark.slow
def test_fencing_fails_with_two_nodes(make_lab, folder):
    c = with_broken_fencing(make_lab, folder, ("n1", "n2"))
    first = expect(c["n1"], "quorum-needs-fencing", "Fencing: FAILING", LOGIN_ERROR, "troupe fence n2 --confirmed-off")

    def sample():
        status = c["n1"].says()
        assert select(status, "quorum-needs-fencing", cause=LOGIN_ERROR), status["pending"]
        return status["unled_ms"] > first["unled_ms"] + 30_000
    c.poll_interval = 0.5
    c.wait("several retries have passed", sample)


def test_a_start_fails(make_lab):
    c = make_lab()
    c.form(c.config(resources(c, log="/nonexistent/log"), tolerate="3s"))
    c.wait("db has failed on all nodes", lambda: len(c["n1"].says()["cluster"]["failures"]) == 3)
    status = expect(c["n1"], "start-failed", "db failed to start on", "/nonexistent", "troupe cleanup db")
    assert sorted(select(status, "resources-blocked", resource="db")[0]["resources"]) == ["backup", "site", "vip"]


@pytest.mark.slow
def test_a_stop_fails(make_lab):
    c = make_lab()
    form(c, resources(c, agent="troupe-test:stubborn"), fencing="")
    refusal = c["n3"].machine.path("/run/refuse-stop")
    refusal.touch()
    c["n1"].order("standby", "n3", "--no-settle")
    status = expect(c["n1"], "stop-failed", "db failed to stop on n3", "it will not stop", "troupe cleanup db")
    assert [f["operation"] for f in status["cluster"]["failures"]] == ["stop"]
    refusal.unlink()
    c["n1"].order(*status["findings"][0]["command"].split()[1:])
    c.wait("the suggested command has helped", lambda: c["n1"].says()["health"] == "ok")


def test_a_disk_hangs(make_lab):
    c = make_lab()
    disk = data_disk(c["n3"])
    form(c, resources(c))
    disk.freeze()
    for name in ("n1", "n3"):
        expect(c[name], "disk-stalled", "n3 is stalled", "data disk", "troupe fence n3")


@pytest.mark.slow
def test_resources_are_listed_under_the_node_or_dependency_they_need(make_lab):
    c = make_lab()
    bans = "".join(f'[[location]]\nresource = "db"\nnode = "{n}"\nscore = "-infinity"\n' for n in ("n1", "n2"))
    form(c, resources(c) + bans)
    c["n1"].order("stop", "db")
    expect(c["n1"], "dependency-stopped", "blocked by db", "troupe start db")
    c["n1"].order("start", "db")
    c["n3"].order("leave")
    status = expect(c["n1"], "node-left", "n3 is offline", "are blocked")
    assert sorted(select(status, "resources-blocked")[0]["resources"]) == ["backup", "db", "site", "vip"]


@pytest.mark.parametrize("policy, kind, undo", [
    ("stop", "stopped-after-failure", ("start", "db")),
    pytest.param("stop", "stopped-after-failure", None, marks=pytest.mark.slow),
    pytest.param("standby", "standby-after-failure", ("unstandby", "n3"), marks=pytest.mark.slow)])
def test_on_fail_is_a_problem_until_an_operator_acts(make_lab, policy, kind, undo):
    c = make_lab()
    form(c, '[resource.db]\nagent = "ocf:troupe:service"\n'
            f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
            f'monitor = {{ interval = "1s", on-fail = "{policy}" }}\n'
            'check = { command = ["/usr/bin/test", "!", "-e", "/run/broken"] }\n'
            '[[location]]\nresource = "db"\nnode = "n3"\nscore = 100\n')
    broken = c["n3"].machine.path("/run/broken")
    broken.touch()
    c.wait("db has left n3", lambda: (held := c.holders()) is not None and held.get("db") != ["n3"])
    status = c.wait(f"{kind} is the only problem", lambda: problems(s := c["n1"].says()) == [kind] and s)
    assert status["health"] == ("critical" if policy == "stop" else "warning")
    broken.unlink()
    c["n1"].order(*(undo or ("apply", c.config("", tolerate="3s"))))  # without `undo`, db is removed
    c.wait("the cluster is healthy", lambda: c["n1"].says()["health"] == "ok")


@pytest.mark.slow
def test_a_minority_does_not_call_its_members_stalled(make_lab):
    c = make_lab(names=("n1", "n2", "n3", "n4", "n5"))
    form(c, "")
    c.network.split([c["n1"].cable, c["n2"].cable])
    c.power.broken.update(c.nodes)
    status = c.wait("quorum has been lost for longer than a stall takes to be reported", lambda: (
        any(f["time_ms"] > 15_000 for f in select(s, "no-quorum")) and s) if (s := c["n1"].says()) else None)
    assert not select(status, "network-stalled")
