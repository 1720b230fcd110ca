"""ocf:troupe:container with the real podman and Docker, on a machine of their own."""
import contextlib
import json
import pathlib
import shlex
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor

import pytest

import container_engines as engines
from container_engines import IMAGE
from lab import network
from lab.systemd_machine import SystemdMachine
from lab.waiting import wait_for
from project import SOURCE

AGENT = SOURCE / "agents/resource.d/troupe/container"
SCRIPTS = {
    "bin/serve": "trap 'sleep ${LINGER:-0}; echo clean >/data/end; exit' TERM\n"
                 "trap 'echo last words; exit 4' USR1\n: >/ready\nsleep 9999 & wait",
    "usr/lib/ocf/resource.d/test/web": """echo "$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_text" >>/data/calls
case $1 in
start) : >/on ;;
stop) rm -f /on ;;
monitor) [ -e /on ] || exit 7 ;;
esac""",
}
PROBE = {"CRM_meta_interval": 0}
only_docker = pytest.mark.parametrize("machine", ["docker"], indirect=True)
only_podman = pytest.mark.parametrize("machine", ["podman"], indirect=True)


class Host:
    def __init__(self, folder, engine):
        self.folder, self.engine = folder, engine
        self.systemd = SystemdMachine(folder, engines.units(engine))

    def try_run(self, command):
        return self.systemd.run("env", "-i", f"PATH={engines.PATH}", "sh", "-c", command)

    def run(self, command):
        done = self.try_run(command)
        assert done.returncode == 0, f"{command}: {done.stderr}"
        return done.stdout.strip()


@pytest.fixture(scope="module")
def hosts():
    """Boots each engine's machine once."""
    with contextlib.ExitStack() as cleanup:
        made = {}

        def host_of(engine):
            if reason := engines.missing(engine):
                return reason
            if engine not in made:
                host = Host(pathlib.Path(tempfile.mkdtemp(prefix="troupe-")), engine)
                cleanup.callback(host.systemd.end)
                made[engine] = prepare(host) or host
            return made[engine]
        yield host_of


def prepare(host):
    """Returns why the engine does not work, if so."""
    for path in engines.DIRECTORIES[host.engine]:
        host.run(f"mount -t tmpfs tmpfs {path}")
    for path, text in engines.FILES[host.engine].items():
        host.systemd.path(path).write_text(text)
    engines.write_image(host.folder / "image", SCRIPTS)
    done = host.try_run(f"systemctl start dbus {'docker' * (host.engine == 'docker')} && "
                        f"{engines.import_command(host.engine, host.folder / 'image')} && "
                        f"{engines.trial_command(host.engine)}")
    return f"{host.engine} cannot run a container here: {done.stderr}" if done.returncode != 0 else ""


@pytest.fixture(params=["podman", "docker"])
def machine(request, hosts):
    host = hosts(request.param)
    if isinstance(host, str):
        pytest.skip(host)
    return host


class Box:
    """The resource web. /data in its container is /run/data on the machine."""

    def __init__(self, host):
        self.host, self.engine, self.run, self.said = host, host.engine, host.run, ""
        self.data = host.systemd.path("/run/data")
        self.params = {"engine": host.engine, "image": IMAGE, "command": "/bin/serve", "network": "none",
                       "storage": "/run/data:/data", "CRM_meta_timeout": 90_000}

    def call(self, action, variables="", **params):
        given = shlex.join(f"OCF_RESKEY_{name}={value}" for name, value in (self.params | params).items())
        done = self.host.try_run(f"env OCF_RESOURCE_INSTANCE=web {variables} {given} {AGENT} {action}")
        self.said = done.stderr
        print(f"{action}: {done.returncode} {done.stderr}")
        return done.returncode

    def reason(self):
        return self.said.rpartition("ocf-exit-reason:")[2]

    def start(self):
        assert self.call("start") == 0
        self.await_ready()

    def start_by_hand(self, options=""):
        self.run(f"{self.engine} run --detach --name web --network none {options} {IMAGE} /bin/serve")
        self.await_ready()

    def await_ready(self):
        wait_for("it handles signals", lambda: self.host.try_run(f"{self.engine} exec web cat /ready").returncode == 0)

    def inspect(self, field, name="web"):
        return self.run(f"{self.engine} container inspect --format '{{{{{field}}}}}' {name}")

    def names(self):
        return self.run(f"{self.engine} ps --all --format '{{{{.Names}}}}'").split()

    def ended_cleanly(self):
        return (self.data / "end").exists()


@pytest.fixture
def c(machine):
    machine.run("rm -rf /run/data; mkdir /run/data")
    yield Box(machine)
    if machine.engine == "docker":
        machine.run("systemctl start docker")
    remove = "podman rm --force --time 0" if machine.engine == "podman" else "docker rm --force"
    machine.try_run(f"{machine.engine} ps --all --quiet | xargs -r {remove}")


def test_a_life_with_variables_and_a_limit(c):
    variables = {"KEY": "tiger 'a' \"b\" $c=#", "PEM": "tiger\n lily\n", "DOCKER_HOST": "unix:///none", "EMPTY": ""}
    c.params.update({f"env_{name}": value for name, value in variables.items()}, open_files=900,
                    options=f"-e A=tiger --env=B=tiger -eC=tiger {engines.PROCESS_LIMIT}")
    # Notes the arguments that the process list shows.
    c.params["engine"] = noting = f"/run/data/{c.engine}"
    (c.data / c.engine).write_text(f'#!/bin/sh\necho "$*" >>/run/data/arguments\nexec {c.engine} "$@"\n')
    c.run(f"chmod +x {noting}")
    assert c.call("monitor") == 7
    c.start()
    pid = c.inspect(".State.Pid")
    assert [c.call("start"), c.call("monitor"), c.call("promote")] == [0, 0, 3]
    assert c.inspect(".State.Pid") == pid
    environment = dict(each.split("=", 1) for each in c.run(f"cat /proc/{pid}/environ").split("\0") if each)
    assert environment.items() >= (variables | dict.fromkeys("ABC", "tiger")).items()
    assert c.run(f"prlimit --pid {pid} --nofile --noheadings --output SOFT,HARD").split() == ["900", "900"]
    assert "tiger" not in (c.data / "arguments").read_text() + c.run("ps -eww -o args")
    assert [c.call(action) for action in ("stop", "monitor", "stop")] == [0, 7, 0]
    assert c.ended_cleanly() and c.names() == []


def test_a_drill_needs_the_image_unless_the_options_pull_it(c):
    drill = "OCF_CHECK_LEVEL=10"
    assert c.call("validate-all", drill) == 0
    assert c.call("validate-all", image="localhost/absent") == 0
    assert c.call("validate-all", drill, image="localhost/absent") == 1 and "is not on this node" in c.reason()
    assert c.call("validate-all", drill, image="localhost/absent", options="--pull=missing") == 0


def test_data_is_never_left_in_a_new_or_temporary_place(c):
    for params, text in (({"storage": "/run/data/db:/data"}, "/run/data/db does not exist"),
                         ({"options": "-v /run/data/db:/db"}, "/run/data/db does not exist"),
                         ({"storage": "orders:/data"}, "volume orders does not exist")):
        assert c.call("start", **params) == 5 and text in c.reason()
    assert c.run(f"ls /run/data; {c.engine} volume ls --quiet --filter name=orders") == ""
    c.run(engines.import_command(c.engine, c.host.folder / "image", "localhost/db", "--change 'VOLUME /db'"))
    c.params.update(image="localhost/db")
    assert c.call("start") == 6 and "add SOURCE:/db to storage" in c.reason()
    assert c.names() == []
    for params, code in (({"storage": "/db:/other", "options": "-w /db -e DATA=/db"}, 6),
                         ({"storage": "/db"}, 6), ({"options": "-v /db"}, 6), ({"storage": "/a:/db /logs"}, 6),
                         ({"storage": "/a:/db/:ro"}, 0), ({"options": "-v/a:/db"}, 0),
                         ({"options": "--tmpfs=/db:size=1m"}, 0), ({"options": "--mount type=tmpfs,dst=/db"}, 0)):
        assert c.call("validate-all", **params) == code


@pytest.mark.slow
def test_what_cannot_work_says_why(c):
    for params, code, text in (({"image": ""}, 6, "'image' is missing"), ({"inside": "apache"}, 6, "ocf:PROVIDER:TYPE"),
                               ({"options": "--restart always"}, 6, "outside the cluster's control"),
                               ({"engine": "no-such-engine"}, 5, "no-such-engine is not installed"),
                               ({"commands": "true"}, 5, "agent commands are not installed"),
                               ({"image": "localhost/missing", "options": "--pull=never"}, 1, "localhost/missing"),
                               ({"options": "--no-such-option"}, 1, "no-such-option"),
                               ({"command": "/bin/missing"}, 1, "/bin/missing")):
        assert c.call("start", **params) == code and text in c.reason()
    assert c.call("stop") == 0 and c.names() == []


@pytest.mark.slow
def test_an_exit_is_a_failure_except_for_a_probe(c):
    c.start()
    c.run(f"{c.engine} kill --signal USR1 web && {c.engine} wait web")
    assert c.call("monitor") == 1 and "Exited (4)" in c.reason() and "last words" in c.reason()
    assert [c.call("monitor", **PROBE), c.call("start"), c.call("monitor")] == [7, 0, 0]


@pytest.mark.slow
def test_a_paused_container_is_found_and_stopped(c):
    c.start()
    c.run(f"{c.engine} pause web")
    assert [c.call("monitor", **PROBE), c.call("monitor", "TROUPE_BACKGROUND_PROBE=1", **PROBE)] == [1, 0]
    assert c.call("stop") == 0 and c.ended_cleanly()


@pytest.mark.slow
def test_an_agent_inside(c):
    c.params.update(command="", inside="ocf:test:web", inside_name="httpd", inside_params="text=a b = c\nodd-name=d")
    assert [c.call(action) for action in ("start", "monitor", "promote")] == [0, 0, 0]
    assert (c.data / "calls").read_text().splitlines()[0] == "start httpd a b = c"
    assert c.call("start", inside_params="text=tiger") == 0
    c.run(f"{c.engine} exec web rm /on")
    assert c.call("monitor") == 1 and "the service inside is not" in c.reason()
    assert c.call("monitor", "TROUPE_BACKGROUND_PROBE=1", **PROBE) == 0
    assert [c.call("stop"), c.call("monitor")] == [0, 7]


@pytest.mark.slow
def test_a_number_gives_it_a_name_and_directories_of_its_own(c):
    (c.data / "2").mkdir()
    c.params.update(CRM_meta_globally_unique="true", CRM_meta_clone=2, storage="/run/data/{n}:/data")
    assert c.call("start") == 0
    assert c.inspect("range .Mounts}}{{.Source}}{{end", "web-2") == "/run/data/2"


@pytest.mark.slow
def test_a_stop_has_the_whole_timeout(c):
    c.params.update(options="--env LINGER=15")
    c.start()
    assert c.call("stop", CRM_meta_timeout=36_000) == 0 and c.ended_cleanly()


@pytest.mark.slow
def test_a_container_that_ignores_sigterm_is_killed_with_a_hint(c):
    c.params.update(command="/bin/sleep 9999", options="--stop-timeout 1")
    assert [c.call("start"), c.call("stop")] == [0, 0]
    assert "killed after 1 s" in c.said and "--init" in c.said and c.names() == []


@pytest.mark.slow
def test_a_container_that_removes_itself(c):
    c.params.update(options="--rm")
    c.start()
    c.run(f"{c.engine} exec web sh -c 'i=0; while [ $i -lt 30000 ]; do : >/f$i; i=$((i+1)); done'")
    assert [c.call("stop"), c.call("monitor", **PROBE), c.call("start"), c.call("monitor")] == [0, 7, 0, 0]


@pytest.mark.slow
@pytest.mark.parametrize("action", ["start", "stop"])
def test_a_container_without_the_label_is_kept(c, action):
    c.start_by_hand()
    saved = "web-saved-" + c.inspect(".Id")[:12]
    if action == "start":
        c.run(f"{c.engine} stop web")
    assert c.call(action) == 0
    assert c.inspect(".State.Running", saved) == "false"


@pytest.mark.slow
@only_docker
@pytest.mark.parametrize("running", [True, False])
def test_a_probe_removes_the_restart_policy(c, running):
    c.start_by_hand("--restart=always")
    if not running:
        c.run("docker stop web")
    pid = c.inspect(".State.Pid")
    assert c.call("monitor", **PROBE) == (0 if running else 7) and "'always'" in c.said
    assert c.inspect(".State.Pid") == pid
    c.run("systemctl restart docker")
    assert c.inspect(".State.Running") == "false"


@pytest.mark.slow
@only_podman
def test_podman_starts_no_adopted_container_at_boot(c):
    c.run("cp /lib/systemd/system/podman-restart.service /run/systemd/system && "
          "systemctl daemon-reload && systemctl enable --runtime podman-restart")
    c.start_by_hand("--restart=always")
    c.run("podman exec web sh -c 'echo order >/orders'")
    image = "localhost/troupe-saved:web-" + c.inspect(".Id")[:12]
    can_update = "--restart" in c.run("podman update --help")
    assert c.call("monitor", **PROBE) == (0 if can_update else 1)
    assert c.call("stop") == 0
    assert c.run("podman ps --all --quiet --filter restart-policy=always || podman ps --all --quiet") == ""
    assert can_update or c.run(f"podman run --rm --network none {image} cat /orders") == "order"


@pytest.fixture
def live_restore(c):
    settings = c.host.systemd.path("/etc/docker/daemon.json")
    before = settings.read_text()
    settings.write_text(json.dumps(json.loads(before) | {"live-restore": True}))
    c.run("systemctl restart docker")
    yield
    settings.write_text(before)
    c.run("systemctl restart docker")


@pytest.mark.slow
@only_docker
@pytest.mark.parametrize("action", ["monitor", "stop"])
def test_an_action_waits_for_an_engine_that_is_down(c, live_restore, action):
    c.start()
    c.run("systemctl stop docker.socket docker")
    assert c.call(action, CRM_meta_timeout=3000) == 1 and "cannot get the state" in c.reason()
    with ThreadPoolExecutor() as pool:
        code = pool.submit(c.call, action)
        wait_for("the agent waits", lambda: code.done() or c.host.try_run("pgrep -fx 'sleep 0.5'").returncode == 0)
        c.run("systemctl start docker")
        assert code.result() == 0
    assert c.ended_cleanly() == (action == "stop")


@pytest.mark.slow
@only_docker
def test_without_dockers_daemon_and_containers_it_is_stopped(c):
    c.run("systemctl stop docker")
    assert [c.call("monitor"), c.call("stop")] == [7, 0]
    assert c.host.try_run("systemctl is-active docker").returncode != 0, "its socket has started it"
    c.run("systemctl stop docker.socket")
    assert [c.call(action) for action in ("monitor", "stop", "start")] == [7, 0, 1]


@pytest.fixture
def neighbour(c):
    """The command prefix of a network namespace at the other end of the machine's eth0."""
    other = network.Switch()
    prefix = ["nsenter", "-t", str(other.holder.pid), "--net"]
    other.ip(f"link add eth0 type veth peer name eth0 address 02:00:00:00:00:01 netns {c.host.systemd.first}",
             "link set eth0 up", "address add 10.9.0.1/24 dev eth0", "address add fd00::1/64 dev eth0 nodad")
    c.run("ip link set eth0 up")
    wait_for("the link is up", lambda: "fe80" in c.run("ip address show eth0") and "fe80" in ip(prefix, "address"))
    yield prefix
    c.run("ip link delete eth0")
    other.end()


def ip(prefix, words):
    return subprocess.check_output([*prefix, "ip", *words.split()], text=True)


@pytest.mark.slow
@only_docker  # podman refuses ports without a network
@pytest.mark.parametrize("address, length", [("10.9.0.5", 24), ("FD00:0::5", 64)])
def test_an_address_is_announced_monitored_and_removed(c, neighbour, address, length):
    ip(neighbour, f"neighbour add {address} lladdr 02:00:00:00:00:99 dev eth0 nud stale")
    c.params.update(PROBE, addresses=f"n1={address}/{length}", CRM_meta_on_node="n1", ports="80 443:8443 3000-3001")
    assert (c.call("start"), c.said) == (0, "")
    c.await_ready()
    wait_for("the neighbour knows", lambda: "02:00:00:00:00:01" in ip(neighbour, f"neighbour show {address}"), 20)
    assert json.loads(c.inspect("json .HostConfig.PortBindings")) == {
        f"{inside}/tcp": [{"HostIp": address, "HostPort": str(port)}]
        for port, inside in ((80, 80), (443, 8443), (3000, 3000), (3001, 3001))}
    c.run(f"ip address delete {address}/{length} dev eth0")
    assert [c.call(action) for action in ("monitor", "start", "monitor")] == [1, 0, 0]
    c.run("docker stop web")
    assert [c.call(action) for action in ("monitor", "stop", "monitor")] == [1, 0, 7]
    assert c.run(f"ip -oneline address show to {address}") == ""
