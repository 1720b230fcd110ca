"""With default settings, a fence test, a slow unit and a restart of the daemon cost no data and hide no failure."""
import pytest

from lab.cluster import toml
from lab.events import events
from project import TROUPE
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
    assert not c["n2"].findings("node-restarting") and "troupe maintenance off n1" in c["n2"].troupe("status").out
    assert c["n2"].troupe("wait", "db", "--timeout", "1s").status == 1
    assert not power_offs(c)
    c["n2"].order("fence", "n1")
    c.wait("status names the next step", lambda: "troupe maintenance off n1" in c["n2"].troupe("status").out)
    c["n2"].order("maintenance", "off", "n1")
    c.wait("db has failed over", lambda: c.run_log.starts("db")[1:] in (["n2"], ["n3"]))


def test_a_half_does_not_show_its_failed_resource_as_running(make_lab):
    c = SystemdCluster(make_lab, {"db.service": DAEMON})
    c.apply('[resource.db]\nagent = "systemd:db"\nmonitor = { interval = "1s" }\n' + ON_N1, db="n1")
    n1 = c.lab["n1"]
    c.lab.power.broken.add("n2")
    c.lab["n2"].machine.crash()
    c.lab.wait("n1 has no quorum", lambda: n1.findings("no-quorum-half"))
    assert c.lab.holders(n1) == {"db": ["n1"]}
    c.run("n1", "systemctl kill db")
    c.lab.wait("db is not running", lambda: [h["phase"] for h in n1.says()["cluster"]["holders"]] == ["unknown"])


def test_a_bare_section_recovers_its_unit_and_leaves_a_node_where_it_keeps_crashing(make_lab):
    c = SystemdCluster(make_lab, {"db.service": "[Service]\nExecStart=/bin/sh -c "
                                                "'[ -e /run/bad ] && sleep 2 && exit 1; exec sleep infinity'\n"})
    c.apply('[resource.db]\nagent = "systemd:db"\n' + ON_N1, db="n1")
    c.run("n1", "touch /run/bad && systemctl kill db")
    c.await_holders(db="n2")
    assert c.lab["n2"].findings("crashes-avoided", node="n1")


@pytest.mark.slow
def test_the_job_of_a_timer_waits_for_a_stop(make_lab):
    c = SystemdCluster(make_lab, {
        "db.service": DAEMON + "ExecStop=/bin/sleep 3\nExecStopPost=RECORD stopped\n",
        "backup.timer": "[Timer]\nOnActiveSec=2s\nAccuracySec=1s\n",
        "backup.service": f"[Service]\nType=oneshot\nExecStart={TROUPE} stop db\nExecStart=RECORD copied\n"},
        names=("n1",))
    c.apply('[resource.db]\nagent = "systemd:db"\n', db="n1")
    c.run("n1", "troupe resource add backup systemd:backup.timer")
    c.lab.wait("the job has ended", lambda: "copied" in c.records())
    assert c.records() == ["stopped", "copied"]


@pytest.mark.slow
@pytest.mark.parametrize("limit, steps", [(900, [105]), (90, [55, 55])], ids=["one-step", "two-steps"])
def test_a_unit_gets_its_own_time_to_start_and_to_stop(make_lab, limit, steps):
    """Both take longer than the 100 s that a unit has at least. The slow one is a part, as in Debian's PostgreSQL."""
    def slowly(keys, file):
        return f"TimeoutSec={limit}\n" + "".join(f"{key}=/bin/sh -c '[ ! -e {file} ] || sleep {seconds}'\n"
                                                 for key, seconds in zip(keys, steps))

    slow = slowly(["ExecStop", "ExecStop"], "/run/slow-stop") + "ExecStop=RECORD flushed\n"
    c = SystemdCluster(make_lab, {
        "db.service": "[Unit]\nWants=part.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n",
        "part.service": "[Unit]\nPartOf=db.service\n" + DAEMON + slow,
        "mail.service": DAEMON + slowly(["ExecStartPre", "ExecStartPost"], "/run/slow-start")})
    c.apply('[resource.db]\nagent = "systemd:db"\n[resource.mail]\nagent = "systemd:mail"\n'
            + ON_N1 + ON_N1.replace("db", "mail"), db="n1", mail="n1")
    c.run("n1", "touch /run/slow-stop")
    c.run("n2", "touch /run/slow-start; troupe standby n1 --no-settle")
    c.lab.wait("both have moved", lambda: c.lab.holders() == {"db": ["n2"], "mail": ["n2"]}, 200)
    assert (c.records(), c.fenced()) == (["flushed"], [])
    assert not c.lab["n2"].says()["cluster"]["failures"]
