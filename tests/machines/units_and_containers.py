"""Only the cluster starts and stops a unit or a container. Each machine boots a real systemd."""
import json

import pytest

from container_engines import IMAGE
from lab.events import events
from lab.findings import problems
from systemd_cluster import SystemdCluster

DAEMON = "[Service]\nExecStart=/bin/sleep infinity\n"
NO_PROCESS = "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n"
UNITS = {
    # Its stop is slow, so that anything which does not wait for it ends first.
    "client.service": DAEMON + "ExecStop=/bin/sleep 2\nExecStopPost=RECORD client\n",
    # Like Docker's units: the socket is not part of the service.
    "api.service": "[Unit]\nRequires=api.socket\nAfter=api.socket\n" + DAEMON + "ExecStopPost=RECORD server\n",
    "api.socket": "[Socket]\nListenStream=/run/api.sock\n[Install]\nWantedBy=machine.target\n",
    "suite.service": "[Unit]\nRequires=core.service\nWants=extra.service\n" + NO_PROCESS,
    "core.service": "[Unit]\nPartOf=suite.service\n" + DAEMON + "ExecStopPost=RECORD server\n",
    "extra.service": "[Unit]\nPartOf=suite.service\n" + DAEMON,
    "job.service": DAEMON,
    "job.timer": "[Timer]\nOnActiveSec=1ms\nAccuracySec=1ms\n[Install]\nWantedBy=machine.target\n",
    "keeper.target": "[Unit]\nUpholds=client.service\n",
    "endless.service": DAEMON + "TimeoutStopSec=infinity\n",
    "shop.target": "[Unit]\nWants=job.service\n",
    "late.service": "[Unit]\nAfter=multi-user.target\n" + DAEMON,
    "report.service": "[Unit]\nRequires=late.service\n" + DAEMON + "TimeoutStopSec=infinity\n",
    "firm.service": "[Unit]\nRefuseManualStop=yes\nWants=firm-part.service\n" + DAEMON,
    "firm-part.service": "[Unit]\nRefuseManualStop=yes\nPartOf=firm.service\n" + DAEMON,
    "a.service": "[Unit]\nWants=ship.service\n" + DAEMON,
    "b.service": "[Unit]\nWants=ship.service\n" + DAEMON,
    "ship.service": "[Unit]\nPartOf=a.service b.service\n" + DAEMON + "ExecStopPost=RECORD ship\n",
    r"run-shop\x2ddata.mount": "[Mount]\nWhat=tmpfs\nWhere=/run/shop-data\nType=tmpfs\n",
    r"shop\x2dindex.service": "[Unit]\nPartOf=run-shop\\x2ddata.mount\n" + DAEMON,
}
CONNECT = "python3 -c \"import socket; socket.socket(socket.AF_UNIX).connect('/run/api.sock')\""
SERVE = "trap 'echo server >>/records; exit' TERM\nsleep 9999 & wait"
# Orders its unit as ocf:heartbeat:podman does.
TRANSIENT_AGENT = r"""case $1 in
start)
  systemd-run --unit=legacy.service --property=ExecStopPost="${0%/agents/*}/record server" /bin/sleep infinity
  mkdir /run/systemd/transient/legacy.service.d
  printf '[Unit]\nBefore=pacemaker.service\n' >/run/systemd/transient/legacy.service.d/order.conf
  systemctl daemon-reload ;;
stop) ! systemctl is-active legacy || systemctl stop --job-mode=ignore-dependencies legacy ;;
monitor) systemctl is-active legacy || exit 7 ;;
*) exit 3 ;;
esac"""


def resource(name, agent, more=""):
    return f'[resource.{name}]\nagent = {json.dumps(agent)}\nmonitor.interval = "1s"\n{more}\n'


def on_n1(name):
    return f'[[location]]\nresource = "{name}"\nnode = "n1"\nscore = 10\n'


def open_gate(unit):
    """For good: outside maintenance, a probe could remove a marker before the unit has started."""
    directory = f"/run/systemd/system/{unit}.d"
    return (f"mkdir -p {directory} && printf '[Unit]\\nAssertPathExists=\\nConditionPathExists=\\n' "
            f">{directory}/zzz-open.conf && systemctl daemon-reload")


def with_client(server):
    return server + resource("client", "systemd:client") + '[group.g]\nmembers = ["server", "client"]\n' + on_n1("g")


class SocketUnit:
    units = "api.service"

    def __init__(self, make_lab):
        self.c = SystemdCluster(make_lab, UNITS)
        self.resource = resource("server", "systemd:api")

    def runs_on(self, node):
        return self.c.is_active(node, "api.service")

    def start_by_hand(self, node):
        self.c.run(node, f"{open_gate('api.service')} && systemctl start api.socket && {CONNECT}")


class Container:
    engine, units = "podman", "libpod-*.scope"

    def __init__(self, make_lab):
        self.c = SystemdCluster(make_lab, UNITS, engine=self.engine)
        self.c.import_image(SERVE)
        self.resource = resource("server", "ocf:troupe:container",
                                 f'params = {{ image = "{IMAGE}", command = "/bin/serve", network = "none", '
                                 f'engine = "{self.engine}", storage = "{self.c.record_file}:/records" }}')

    def runs_on(self, node):
        return "/bin/sh /bin/serve" in self.c.run(node, "ps -eo args").splitlines()

    def start_by_hand(self, node):
        self.c.run(node, f"{self.engine} run --detach --name server --network none {IMAGE} /bin/serve")


class DockerContainer(Container):
    engine, units = "docker", "docker.service"


@pytest.fixture(params=[SocketUnit, Container, pytest.param(DockerContainer, marks=pytest.mark.slow)],
                ids=["socket", "container", "docker"])
def server(request, make_lab):
    made = request.param(make_lab)
    made.c.apply(with_client(made.resource), server="n1", client="n1")
    return made


@pytest.mark.slow
def test_failover(server):
    c = server.c
    c.lab["n1"].machine.crash()
    c.await_holders(server="n2", client="n2")
    c.lab.settled()  # the fence device has powered n1 on again
    c.lab.wait("nothing is left to do", lambda: not problems(c.lab["n1"].says()))
    assert (server.runs_on("n1"), server.runs_on("n2")) == (False, True)


def test_reboot_without_standby(server):
    c = server.c
    c.await_order(server.units)
    c.shut_down("n1")
    assert c.records() == ["client", "server"]
    c.await_holders(server="n2", client="n2")
    assert (server.runs_on("n2"), c.fenced()) == (True, [])


def test_start_by_hand_on_a_second_node(server):
    c = server.c
    n1, n2 = c.lab
    # The rounds of probes come too seldom to find it three times in time.
    for times in (1, 2, 3):
        server.start_by_hand("n2")
        c.lab.wait("n2 has found it",
                   lambda: len(events(n2, "probe_result", node="n2", resource="server", result="started")) == times, 15)
        c.await_holders(server="n1", client="n1")
        assert (server.runs_on("n1"), server.runs_on("n2")) == (True, False)
    (found,) = c.lab.wait("n1 shows the warning", lambda: n1.findings("ran-twice"))
    assert (found["resource"], found["node"], found["nodes"]) == ("server", "n2", ["n1"])
    c.lab.wait("the alert is sent", lambda: "warning-raised ran-twice n2" in c.alert_file.read_text())
    n1.order("cleanup", "g")
    c.lab.wait("the warning is cleared", lambda: "warning-cleared ran-twice n2" in c.alert_file.read_text())
    assert not problems(n1.says()) and "client" not in c.records()


def test_triggers_follow_their_unit_and_cannot_start_it_elsewhere(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    n1 = c.lab["n1"]
    units = resource("api", "systemd:api") + on_n1("api") + resource("job", "systemd:job") + on_n1("job")
    c.run("n1", "systemctl enable --runtime job.timer")
    c.apply(units, api="n1", job="n1")
    assert c.is_active("n1", "job.timer")

    n1.order("standby", "n1")
    c.await_holders(api="n2", job="n2")
    assert not c.is_active("n1", "job.timer") and c.try_run("n1", CONNECT).status != 0
    c.run("n1", f"systemctl start api.socket && {CONNECT}")
    c.lab.wait("the socket gives up", lambda: not c.is_active("n1", "api.socket"))
    assert not c.is_active("n1", "api.service") and not n1.findings("ran-twice")


@pytest.mark.slow
def test_the_job_of_a_timer_stops_with_it(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.apply(resource("nightly", "systemd:job.timer") + on_n1("nightly"), nightly="n1")
    c.lab.wait("the job runs", lambda: c.is_active("n1", "job.service"))
    c.lab["n1"].order("standby", "n1")
    c.await_holders(nightly="n2")
    assert not c.is_active("n1", "job.service")


@pytest.mark.slow
def test_a_socket_that_is_a_resource_is_not_stopped_with_its_service(make_lab):
    c = SystemdCluster(make_lab, UNITS, names=("n1",))
    c.apply(resource("socket", "systemd:api.socket") + resource("api", "systemd:api"), socket="n1", api="n1")
    c.lab["n1"].order("stop", "api")
    c.await_holders(socket="n1")
    assert c.is_active("n1", "api.socket") and c.lab["n1"].says()["cluster"]["failures"] == []


@pytest.mark.slow
def test_the_parts_of_a_unit(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.apply(with_client(resource("server", "systemd:suite")), server="n1", client="n1")
    for part, signal in (("core", "KILL"), ("extra", "KILL"), ("core", "TERM")):
        c.run("n1", f"systemctl kill --signal={signal} {part}")
        c.lab.wait(f"{part} has ended", lambda: not c.is_active("n1", part))
        c.lab.wait(f"{part} runs again", lambda: c.is_active("n1", part))
        c.await_holders(server="n1", client="n1")
        c.lab["n1"].order("cleanup", "server")  # the third failure would move it
    c.run("n2", "systemctl start extra")
    c.lab.wait("a part is stopped on the second node", lambda: not c.is_active("n2", "extra"))
    c.await_holders(server="n1", client="n1")
    c.record_file.write_text("")
    c.shut_down("n1")
    assert c.records() == ["client", "server"]


@pytest.mark.slow
def test_an_agent_that_orders_its_unit_before_pacemaker(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.script("agents/test/legacy", TRANSIENT_AGENT)
    c.apply(with_client(resource("server", "ocf:test:legacy")), server="n1", client="n1")
    c.await_order("legacy")
    c.shut_down("n1")
    assert c.records() == ["client", "server"]


@pytest.mark.slow
def test_a_container_of_debians_podman_agent_keeps_its_turn(make_lab):
    c = Container(make_lab).c
    params = (f'params = {{ image = "{IMAGE}", run_cmd = "/bin/serve", monitor_cmd = "/bin/sleep 0", '
              f'run_opts = "--network none --volume {c.record_file}:/records" }}')
    c.apply(with_client(resource("server", "ocf:heartbeat:podman", params)), server="n1", client="n1")
    c.await_order("libpod-*.scope")
    c.shut_down("n1")
    assert c.records() == ["client", "server"]


@pytest.mark.slow
def test_a_container_that_dies_after_its_conmon_is_restarted(make_lab):
    server = Container(make_lab)
    c = server.c
    c.apply(server.resource + on_n1("server"), server="n1")
    show_pid = "podman inspect --format '{{.State.Pid}}' server"
    pid = c.run("n1", show_pid)
    c.run("n1", f"kill -KILL $(podman inspect --format '{{{{.State.ConmonPid}}}}' server) {pid}")
    c.lab.wait("it runs again", lambda: c.try_run("n1", show_pid).out.strip() not in ("", "0", pid))
    assert server.runs_on("n1")


@pytest.mark.slow
def test_names_with_an_escaped_dash_and_a_stop_without_limit(make_lab):
    c = SystemdCluster(make_lab, UNITS, names=("n1",))
    mount, part = r"run-shop\x2ddata.mount", r"shop\x2dindex.service"
    c.apply(resource("data", f"systemd:{mount}"), data="n1")
    c.run("n1", f"systemctl start '{part}'")
    c.await_order(part)
    c.run("n1", "troupe config >/run/copy.toml && troupe apply /run/copy.toml && troupe stop data --settle")
    assert not c.is_active("n1", mount) and not c.is_active("n1", part)
    limited = resource("db", "systemd:endless", 'stop.timeout = "100s"')
    checked = c.run("n1", f"troupe check {c.config(limited)} 2>&1")
    assert "systemd does not kill endless.service" in checked, checked


@pytest.mark.slow
def test_units_that_do_not_follow_the_cluster_are_reported(make_lab):
    c = SystemdCluster(make_lab, UNITS, names=("n1",))
    n1 = c.lab["n1"]
    units = resource("shop", "systemd:shop.target") + resource("late", "systemd:late", 'stop.timeout = "100s"')
    c.run("n1", "systemctl start report && ln -s late.service /run/systemd/system/other.service")
    c.run("n1", "systemctl daemon-reload")
    checked = c.run("n1", f"troupe check {c.config(units + resource('other', 'systemd:other'))} 2>&1")
    assert "systemd does not kill report.service" in checked and "are the same unit" in checked, checked
    c.run("n1", "mkdir /run/systemd/system/job.service.d && cd /run/systemd/system/job.service.d && "
                r"printf '[Unit]\nPartOf=shop.target\n' >part.conf && systemctl daemon-reload")
    c.apply(units, shop="n1", late="n1")
    c.run("n1", "rm -r /run/systemd/system/job.service.d/part.conf && systemctl daemon-reload")
    for said in (checked, n1.troupe("drill").out):
        assert "dd PartOf=shop.target to job.service" in said, said
        assert "late.service is ordered after multi-user.target" in said, said
    c.lab.wait("the service is reported", lambda: n1.findings("service-not-part", name="job.service"), 120)
    c.lab.wait("late is adopted", lambda: "zz-troupe.conf" in c.run("n1", "systemctl show -p DropInPaths late"))
    assert "trouped" not in c.run("n1", "systemctl show --property=Before late")


@pytest.mark.slow
def test_units_that_refuse_a_manual_stop(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    c.apply(resource("firm", "systemd:firm", 'stop.timeout = "15s"') + on_n1("firm"), firm="n1")
    c.run("n2", f"{open_gate('firm.service')} && systemctl start firm")
    c.lab.wait("it is stopped on the second node", lambda: not c.is_active("n2", "firm-part"))
    c.await_holders(firm="n1")
    assert c.run("n2", "systemctl show --value --property=RefuseManualStop firm") == "yes"
    c.shut_down("n1")
    c.await_holders(firm="n2")
    assert c.fenced() == []


@pytest.mark.slow
def test_a_shared_part_stops_with_its_last_owner(make_lab):
    c = SystemdCluster(make_lab, UNITS, names=("n1",))
    c.apply(resource("a", "systemd:a") + resource("b", "systemd:b"), a="n1", b="n1")
    c.run("n1", "troupe stop a --settle && troupe cleanup a && troupe wait")
    c.await_holders(b="n1")
    assert (c.is_active("n1", "a"), c.is_active("n1", "ship"), c.records()) == (False, True, [])
    c.run("n1", "troupe stop b --settle")
    assert c.records() == ["ship"] and c.lab["n1"].says()["cluster"]["failures"] == []


@pytest.mark.slow
def test_a_resource_that_was_moved_by_hand_in_maintenance_runs_once(make_lab):
    c = SystemdCluster(make_lab, UNITS)
    n1 = c.lab["n1"]
    c.apply(resource("job", "systemd:job") + on_n1("job"), job="n1")
    c.run("n1", "troupe maintenance on job && systemctl stop job")
    c.lab.wait("the monitor has noticed", lambda: "not running" in n1.troupe("status").out)
    c.run("n2", f"{open_gate('job.service')} && systemctl start job")
    c.lab.wait("n2 has found it", lambda: events(n1, "probe_result", node="n2", resource="job", result="started"))
    assert not n1.says()["cluster"]["services"][0]["too_many"]


@pytest.mark.slow
def test_containers_that_the_cluster_has_not_made(make_lab):
    server = Container(make_lab)
    c = server.c
    run = f"podman run --network none --name {{}} {IMAGE}"
    c.run("n1", run.format("shop.v1") + " /bin/sleep 0 && " + run.format("shop-v1 --detach") + " /bin/sleep 9999")
    c.apply(server.resource.replace("{ image", '{ name = "shop.v1", image') + on_n1("server"), server="n1")
    assert server.runs_on("n1")
    c.run("n2", "troupe maintenance on n2")  # or the copy may be stopped before it is paused
    c.run("n2", run.format("shop.v1 --detach") + " /bin/serve && podman pause shop.v1 && troupe maintenance off n2")
    c.lab.wait("the paused copy is stopped", lambda: not server.runs_on("n2"), 30)
    c.run("n1", "troupe stop server --settle")
    names = [sorted(c.run(node, "podman ps --all --format '{{.Names}}'").split()) for node in ("n1", "n2")]
    assert [[name[:13] for name in each] for each in names] == [["shop-v1", "shop.v1-saved"], ["shop.v1-saved"]]
