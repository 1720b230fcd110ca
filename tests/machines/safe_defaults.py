"""With default settings, a fence test, a slow unit and a restart of the daemon cost no data and hide no failure."""
import pytest

from lab.cluster import toml
from lab.events import events
from systemd_cluster import SystemdCluster

DAEMON = "[Service]\nExecStart=/bin/sleep infinity\n"
ON_N1 = '[[location]]\nresource = "db"\nnode = "n1"\nscore = 10\n'


def power_offs(c):
    return [node for _, action, node in c.power.acts if action == "off"]


@pytest.fixture
def c(make_lab):
    c = make_lab()
    c.form(c.config('[resource.db]\nagent = "ocf:troupe:service"\n'
                    f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n' + ON_N1))
    c.wait("db runs on n1", lambda: c.holders() == {"db": ["n1"]})
    return c


@pytest.mark.parametrize("option", [[], pytest.param(["--force"], marks=pytest.mark.slow)])
def test_a_fence_test_drains_its_node_unless_it_is_forced(c, option):
    c["n2"].order("fence", "n1", "--settle", *option)
    assert power_offs(c) == ["n1"]
    assert ("db stopped on n1" in c["n2"].troupe("history", "--last", 200).out) == (not option)


def test_a_failed_fence_test_is_over(c):
    c.power.broken.add("n1")
    answer = c["n2"].troupe("fence", "n1", "--force", "--settle")
    assert answer.status == 1 and "n1 was not fenced" in answer.err and "power" in answer.err, answer
    assert not c["n2"].says()["cluster"]["directives"]
    assert c.run_log.starts("db") == ["n1"]


@pytest.mark.slow
def test_the_request_of_an_agent_does_not_end_with_a_failed_round(c, monkeypatch):
    c.power.broken.add("n1")
    monkeypatch.setenv("OCF_RESOURCE_INSTANCE", "locks")
    c["n2"].order("fence", "n1")
    monkeypatch.delenv("OCF_RESOURCE_INSTANCE")
    c.wait("a second round has failed", lambda: len(events(c["n2"], "fence_failed")) > 2)
    assert c.run_log.starts("db") == ["n1"]


def test_a_machine_that_dies_while_its_daemon_is_down_is_reported(c):
    c["n1"].order("maintenance", "on", "n1")
    c["n1"].machine.signal_daemon(15)
    c.wait("the daemon has announced its restart", lambda: c["n2"].findings("node-restarting", node="n1"))
    c["n1"].machine.crash()
    c.wait("the silence is reported", lambda: c["n2"].findings("restarting-node-silent", node="n1"))
    status = c["n2"].says()
    assert status["health"] == "critical"
    assert [h["phase"] for h in status["cluster"]["holders"]] == ["unknown"]
    assert not power_offs(c)
    c["n2"].order("fence", "n1")
    c.wait("status names the next step", lambda: "troupe maintenance off n1" in c["n2"].troupe("status").out)
    c["n2"].order("maintenance", "off", "n1")
    c.wait("db has failed over", lambda: c.run_log.starts("db")[1:] in (["n2"], ["n3"]))


def test_a_bare_section_recovers_its_unit_and_leaves_a_node_where_it_keeps_crashing(make_lab):
    c = SystemdCluster(make_lab, {"db.service": "[Service]\nExecStart=/bin/sh -c "
                                                "'[ -e /run/bad ] && sleep 2 && exit 1; exec sleep infinity'\n"})
    c.apply('[resource.db]\nagent = "systemd:db"\n' + ON_N1, db="n1")
    c.run("n1", "touch /run/bad && systemctl kill db")
    c.await_holders(db="n2")
    assert c.lab["n2"].findings("crashes-avoided", node="n1")


@pytest.mark.slow
def test_a_unit_gets_its_own_time_to_start_and_to_stop(make_lab):
    """Both take longer than the 100 s that a unit has at least. The slow one is a part, as in Debian's PostgreSQL."""
    slow = "TimeoutSec=900\nExecStop=/bin/sh -c '[ ! -e /run/slow-stop ] || sleep 105'\nExecStop=RECORD flushed\n"
    c = SystemdCluster(make_lab, {
        "db.service": "[Unit]\nWants=part.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n",
        "part.service": "[Unit]\nPartOf=db.service\n" + DAEMON + slow,
        "mail.service": DAEMON + "TimeoutSec=900\nExecStartPre=/bin/sh -c '[ ! -e /run/slow-start ] || sleep 105'\n"})
    c.apply('[resource.db]\nagent = "systemd:db"\n[resource.mail]\nagent = "systemd:mail"\n'
            + ON_N1 + ON_N1.replace("db", "mail"), db="n1", mail="n1")
    c.run("n1", "touch /run/slow-stop")
    c.run("n2", "touch /run/slow-start; troupe standby n1 --no-settle")
    c.lab.wait("both have moved", lambda: c.lab.holders() == {"db": ["n2"], "mail": ["n2"]}, 200)
    assert (c.records(), c.fenced()) == (["flushed"], [])
    assert not c.lab["n2"].says()["cluster"]["failures"]
