"""The cluster refuses units that it cannot own, and gates the others. Each machine boots a real systemd.

tests/install/unit_gates_on_debian.py has what needs a whole Debian: the boot, fstab and packages.
"""
import datetime
import re

import pytest

from project import TROUPE
from systemd_cluster import SystemdCluster

DAEMON = "[Service]\nExecStart=/bin/sleep infinity\n"
INSTALL = "[Install]\nWantedBy=machine.target\n"
UNITS = {
    "app.service": DAEMON + "Restart=always\n" + INSTALL,
    "suite.target": "[Unit]\nWants=part.service\n",
    "part.service": "[Unit]\nPartOf=suite.target\n" + DAEMON + INSTALL,
    "shop.target": "[Unit]\nWants=loose.service network-online.target\n",
    "loose.service": DAEMON,
    "network-online.target": "[Unit]\nWants=online.service\n",
    "online.service": "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n",
    "real.service": DAEMON,
    "exporter.service": "[Unit]\nWants=real.service\n" + DAEMON + INSTALL,
    "db.service": "[Unit]\nRequiresMountsFor=/run/data\n" + DAEMON,
    "run-data.mount": "[Mount]\nWhat=tmpfs\nWhere=/run/data\nType=tmpfs\n",
    "web.service": "[Service]\nExecStart=/usr/bin/env docker run --rm web\n",
    "keeper.target": "[Unit]\nUpholds=app.service\n",
    "job.service": "[Service]\nType=oneshot\nExecStart=RECORD job\n",
    "cloud-final.service": "[Unit]\nAfter=multi-user.target\n" + DAEMON,
    "late.service": "[Unit]\nAfter=cloud-final.service\n" + DAEMON,
}
ADD = "troupe resource add {} --settle"


def refusal(c, arguments):
    before = c.run("n1", "troupe config")
    answer = c.try_run("n1", ADD.format(arguments) + " 2>&1")
    assert answer.status == 1 and c.run("n1", "troupe config") == before, answer
    return answer.out[answer.out.index("refused: "):]


def run_printed_fix(c, text):
    nodes, command = re.search(r"On ([\w, ]+): .*[Rr]un `(.*)`", text).groups()
    for node in nodes.split(", "):
        c.run(node, command)


def is_gated(c, node, unit):
    return "zz-troupe-gate.conf" in c.run(node, f"systemctl show --property=DropInPaths {unit}")


def await_gates(c, unit, nodes=("n1", "n2"), present=True):
    c.lab.wait(f"{unit} has a gate: {present}", lambda: all(is_gated(c, node, unit) == present for node in nodes))


def add_on_n1(c, name, unit):
    c.apply(f'[resource.{name}]\nagent = "systemd:{unit}"\n'
            f'[[location]]\nresource = "{name}"\nnode = "n1"\nscore = 10\n', **{name: "n1"})


def test_an_enabled_unit_is_refused_until_the_printed_fix_is_run(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.run("n2", "systemctl enable --runtime app")
    text = refusal(c, "app systemd:app")
    assert "On n2: app.service starts at boot. Run `systemctl disable --runtime app.service`." in text
    whole_file = c.config('[resource.app]\nagent = "systemd:app"\n')
    for options in ("", "--no-agents", "--dry-run"):
        assert "On n2: app.service" in c.try_run("n1", f"troupe apply {options} {whole_file} 2>&1").out
    run_printed_fix(c, text)
    c.run("n1", ADD.format("app systemd:app"))
    await_gates(c, "app")
    c.run("n2", "systemctl enable --runtime app")
    c.run("n1", "troupe set resource.app.priority 5")  # a resource that exists stays changeable


@pytest.mark.slow
def test_each_refusal_and_its_fix(make_lab):
    c = SystemdCluster(make_lab, UNITS)

    def on_both(command):
        for node in ("n1", "n2"):
            c.run(node, f"{command} && systemctl daemon-reload")

    c.run("n2", "systemctl enable --runtime part")
    text = refusal(c, "suite systemd:suite.target")
    assert "part.service, which belongs to suite.target, starts at boot" in text
    run_printed_fix(c, text)
    c.run("n1", ADD.format("suite systemd:suite.target"))

    on_both("cp /run/systemd/system/app.service /run/linked.service && systemctl enable --runtime /run/linked.service")
    run_printed_fix(c, refusal(c, "linked systemd:linked"))
    c.run("n1", ADD.format("linked systemd:linked"))

    on_both("ln -s real.service /run/systemd/system/other.service")
    assert "Use the agent systemd:real.service" in refusal(c, "real systemd:other")
    c.run("n2", "systemctl enable --runtime exporter")
    assert "real.service starts at boot, because exporter.service does" in (text := refusal(c, "a systemd:real"))
    run_printed_fix(c, text)
    c.run("n1", ADD.format("real systemd:real.service"))

    assert "On n1, n2: db.service mounts run-data.mount" in refusal(c, "db systemd:db")
    c.run("n1", ADD.format("data systemd:run-data.mount --group store"))
    c.run("n1", ADD.format("db systemd:db --group store"))

    assert "web.service runs `docker run` and has no ExecStop=" in refusal(c, "web systemd:web")
    on_both("echo ExecStop=/usr/bin/env docker stop web >>/run/systemd/system/web.service")
    c.run("n1", ADD.format("web systemd:web --set target=stopped"))

    assert "Add PartOf=shop.target to loose.service" in (text := refusal(c, "shop systemd:shop.target"))
    assert "online.service" not in text
    on_both(r"printf '[Unit]\nPartOf=shop.target\n' >>/run/systemd/system/loose.service")
    c.run("n1", ADD.format("shop systemd:shop.target"))


@pytest.mark.slow
def test_what_is_accepted(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.run("n2", "systemctl enable --runtime app")
    c.run("n1", ADD.format("app systemd:app --clone"))
    # Each of these is accepted only together with the resource before it.
    together = c.config("""[resource.app]\nagent = "systemd:app"\nclone = {}
        [resource.loose]\nagent = "systemd:loose"\nclone = {}
        [resource.shop]\nagent = "systemd:shop.target"
        [resource.data]\nagent = "ocf:heartbeat:Filesystem"\ntarget = "stopped"
        params = { device = "tmpfs", directory = "/run/data/", fstype = "tmpfs" }
        [resource.db]\nagent = "systemd:db"\ntarget = "stopped"\n""")
    refused = c.try_run("n1", f"troupe apply --no-agents {together}")
    assert refused.status == 1 and "Put data before this resource in a group" in refused.err, refused
    together.write_text(together.read_text() + '[group.g]\nmembers = ["data", "db"]\n')
    c.run("n1", f"troupe apply --no-agents {together}")
    await_gates(c, "db")
    assert not is_gated(c, "n2", "app") and not c.lab["n1"].findings("unit-enabled")


def test_only_the_holder_can_restart_a_unit(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.apply('[resource.data]\nagent = "systemd:run-data.mount"\n[resource.db]\nagent = "systemd:db"\n'
            '[group.g]\nmembers = ["data", "db"]\n[[location]]\nresource = "g"\nnode = "n1"\nscore = 10\n',
            data="n1", db="n1")
    await_gates(c, "db")
    assert c.try_run("n2", "systemctl restart db").status == 1
    assert "Assertion failed" in c.try_run("n2", "systemctl start run-data.mount 2>&1").out
    assert not c.is_active("n2", "db") and c.try_run("n2", "mountpoint /run/data").status != 0
    c.run("n1", "systemctl restart db")
    daemon = c.run("n1", show_daemon := "systemctl show --value --property=MainPID trouped")
    c.run("n1", f"kill -KILL {daemon}")
    c.run("n1", "systemctl restart db")
    c.lab.wait("the daemon is back",
               lambda: c.run("n1", show_daemon) not in ("0", daemon) and c.is_active("n1", "trouped"))
    c.run("n1", "troupe wait && systemctl restart db && troupe standby n1 --settle")
    c.await_holders(data="n2", db="n2")
    assert c.try_run("n1", "systemctl start db").status == 1 and c.fenced() == []


@pytest.mark.slow
@pytest.mark.slow
def test_the_alternatives_of_a_unit_neither_open_its_gate_nor_are_met_by_it(make_lab):
    guard = "[Unit]\nAssertPathExists=|/bin/sh\nConditionPathExists=|/run/a\nConditionPathExists=|/run/b\n"
    c = SystemdCluster(make_lab, {"app.service": guard + DAEMON})
    for node in ("n1", "n2"):
        c.run(node, "touch /run/a")
    c.run("n1", ADD.format("app systemd:app"))
    await_gates(c, "app")
    assert c.try_run("n2", "systemctl start app").status != 0
    c.run("n2", "rm /run/a")
    c.run("n1", "troupe standby n1 --no-settle")
    c.lab.wait("the start fails", lambda: c.lab["n1"].says()["cluster"]["failures"])
    assert not c.is_active("n2", "app")


def test_the_first_configuration_has_gates_and_a_search_for_programs(make_lab):
    by_hand = {"hand.service": "[Unit]\nBefore=trouped.service\n[Service]\nExecStart=/bin/sleep 7777\n",
               "machine.target.d/hand.conf": "[Unit]\nWants=hand.service\n"}
    c = SystemdCluster(make_lab, UNITS | by_hand, first='[resource.app]\nagent = "systemd:app"\n[resource.worker]\n'
                       'agent = "ocf:troupe:command"\nparams.command = "/bin/sleep 7777"\n')
    await_gates(c, "app")
    c.lab.wait("the copies are reported", lambda: c.lab["n1"].findings("command-runs-outside"))
    assert "worker" not in [h["resource"] for h in c.lab["n1"].says()["cluster"]["holders"]]


def test_maintenance_keeps_the_gate_and_the_marker(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.run("n1", "systemctl start app && troupe maintenance on && troupe resource add app systemd:app")
    await_gates(c, "app")
    c.run("n1", "systemctl restart app && systemctl stop app && troupe cleanup app && troupe wait")
    assert c.try_run("n2", "systemctl start app").status == 1
    c.run("n1", "systemctl start app && systemctl stop app")
    c.run("n2", "touch /run/troupe/held/app.service && systemctl start app")
    c.run("n1", "troupe maintenance off")
    c.lab.wait("one node runs it and the other cannot", lambda: sum(
        c.try_run(node, "test -e /run/troupe/held/app.service").status == 0 for node in ("n1", "n2")) == 1
        and c.is_active("n1", "app") != c.is_active("n2", "app"))


@pytest.mark.slow
def test_an_upheld_unit_moves_and_is_removed_without_fencing(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    add_on_n1(c, "app", "app")
    await_gates(c, "app")
    for node in ("n1", "n2"):
        c.run(node, "systemctl start keeper.target")
    assert not c.is_active("n2", "app")
    c.run("n1", "troupe standby n1 --settle")
    c.await_holders(app="n2")
    assert not c.is_active("n1", "app")
    c.run("n1", "systemctl stop keeper.target && troupe resource remove app --settle")
    await_gates(c, "app", present=False)
    assert c.fenced() == []


@pytest.mark.slow
def test_a_released_unit_is_as_it_was(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    add_on_n1(c, "app", "app")
    await_gates(c, "app")
    pid = c.run("n1", show_pid := "systemctl show --value --property=MainPID app")
    c.run("n2", "systemctl stop trouped")
    c.run("n1", "troupe set cluster.on-removal release && troupe resource remove app")
    await_gates(c, "app", ["n1"], present=False)
    assert c.run("n1", "systemctl show --value --property=Restart,DropInPaths app") == "always"
    assert c.run("n1", show_pid) == pid
    c.run("n1", "systemctl restart app")
    assert is_gated(c, "n2", "app")
    c.run("n2", "systemctl start trouped")
    await_gates(c, "app", ["n2"], present=False)
    c.run("n2", "systemctl start app")


@pytest.mark.slow
def test_a_removed_node_has_no_gates(make_lab):
    c = SystemdCluster(make_lab, UNITS, names=("n1", "n2", "n3"))
    add_on_n1(c, "app", "app")
    await_gates(c, "app", ["n3"])
    c.run("n1", "troupe node remove n3")
    await_gates(c, "app", ["n3"], present=False)
    c.run("n3", "systemctl start app")


@pytest.mark.slow
def test_a_persistent_timer_runs_once_across_two_moves(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    for node in ("n1", "n2"):
        c.run(node, "mount -t tmpfs tmpfs /var/lib/systemd")
    due = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=25)
    timer = rf"[Timer]\nOnCalendar=*-*-* {due:%H:%M:%S} UTC\nAccuracySec=1ms\nPersistent=true\n"
    for node in ("n1", "n2"):
        c.run(node, f"printf '{timer}' >/run/systemd/system/job.timer && systemctl daemon-reload")
    add_on_n1(c, "nightly", "job.timer")
    c.run("n1", "troupe switchover nightly")
    c.lab.wait("the job runs", c.records)
    c.run("n1", "troupe switchover nightly")
    c.await_holders(nightly="n1")
    c.lab.wait("the timer waits", lambda: c.run("n1", "systemctl show --value -p SubState job.timer") == "waiting")
    assert c.records() == ["job"]


@pytest.mark.slow
def test_a_unit_that_follows_the_daemon_through_another_forms_no_cycle(make_lab):
    c = SystemdCluster(make_lab, UNITS, names=("n1",))
    added = c.run("n1", ADD.format("late systemd:late") + " 2>&1")
    assert "late.service is ordered after cloud-final.service" in added
    assert "trouped" not in c.run("n1", "systemctl show --property=Before late")


def test_a_unit_does_not_wait_for_its_own_stop(make_lab):
    stop = f"ExecStop=/bin/sh -c '{TROUPE} standby n1 && RECORD accepted'\n"
    c = SystemdCluster(make_lab, {"app.service": DAEMON + stop}, names=("n1",))
    c.run("n1", ADD.format("app systemd:app"))
    c.run("n1", "troupe stop app")
    assert c.records() == ["accepted"]
