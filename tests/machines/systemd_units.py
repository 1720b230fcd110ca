"""Resources that are units of systemd, under a real systemd: the daemon is a unit of it, as on a real machine."""
import json
import os
import pathlib
import re
import subprocess
import tempfile

import pytest

from lab import systemd_machine
from lab.findings import select
from lab.cluster import Answer
from lab.events import events
from lab.network import free_ports
from project import BIN, SOURCE
from suite_plugin import SANITIZER_REPORTS

CONTROL = "/run/troupe/control.sock"
DROP_IN = "/run/systemd/system/web.service.d/zz-troupe.conf"
LATE = "192.0.2.7"  # an address that the machine gets while the daemon runs
UNITS = {
    "web.service": "[Service]\nExecStart=/bin/sleep infinity\nRestart=always\n"
                   "ExecStopPost=/bin/sh -c 'systemctl is-active trouped > /run/daemon-at-stop; true'\n",
    "slow.service": "[Service]\nExecStart=/bin/sh -c 'trap \"sleep 2; exit 0\" TERM; while :; do sleep 0.1; done'\n"
                    "KillMode=mixed\n",
    "warming.service": "[Service]\nRuntimeDirectory=warming\nExecStart=/bin/sleep infinity\n",
    "broken.service": "[Service]\nExecStart=/nonexistent\n",
    "picky.service": "[Service]\nExecStartPre=/bin/sh -c 'echo cannot start: syntax error in line 7; sleep 1; exit 1'\n"
                     "ExecStart=/bin/sleep infinity\nStandardOutput=journal\n",
    "eager.service": "[Service]\nExecStart=/bin/sleep infinity\nTimeoutStopSec=5min\n"
                     "[Install]\nWantedBy=machine.target\n",
    # As Debian's postgresql.service and postfix.service are: the service itself is an instance that is part of it.
    "shell.service": "[Unit]\nWants=shell@main.service\n"
                     "[Service]\nType=oneshot\nExecStart=/bin/true\nRemainAfterExit=on\n",
    "shell@.service": "[Unit]\nPartOf=shell.service\nBefore=shell.service\n"
                      "[Service]\nExecStart=/bin/sleep infinity\n",
    "user.service": "[Unit]\nRequires=shell.service\nAfter=shell.service\n"
                    "[Service]\nExecStart=/bin/sleep infinity\n",
}


# What only looks, where it serves that, and what it tells if the daemon lets it look.
VIEWERS = {"troupe-web": ("7631/live", '"one"'), "troupe-metrics": ("9664/metrics", "troupe_up 1")}
READS_UNTIL = """
import sys, urllib.request
for line in urllib.request.urlopen("http://127.0.0.1:" + sys.argv[1], timeout=10):
    if sys.argv[2] in line.decode():
        sys.exit(0)
sys.exit(1)
"""
AGENTS = {"login": "ocf:troupe-test:login"}  # of resources that are no unit


class Node(systemd_machine.SystemdMachine):
    """A cluster of one node on such a machine."""

    def __init__(self, programs):
        folder = pathlib.Path(tempfile.mkdtemp(prefix="troupe-systemd-"))
        self.bin, port = pathlib.Path(programs).resolve(), free_ports(1)[0]
        key = subprocess.run([self.bin / "troupe", "keygen", folder / "identity.key"], capture_output=True, text=True,
                             check=True).stdout.strip()
        (folder / "machine-id").write_text(os.urandom(16).hex() + "\n")
        self.port = port
        said = {"name": "n1", "listen": [f"127.0.0.1:{port}"], "control": CONTROL, "cgroup": "/sys/fs/cgroup/troupe",
                **{key: str(folder / key) for key in ("data", "machine-id")}, "identity": str(folder / "identity.key"),
                "resource-agents": [str(SOURCE / "tests/resource.d")]}
        (folder / "node.toml").write_text("".join(f"{key} = {json.dumps(value)}\n" for key, value in said.items()))
        self.head = (f'[cluster]\nname = "one"\ntolerate = "2s"\nfencing = "off"\n[node.n1]\nkey = "{key}"\n'
                     f'addresses = ["127.0.0.1:{port}"]\n')
        # The file that is installed; only where things are differs, and how long a test waits.
        daemon = (self.bin / "trouped.service").read_text()
        daemon = re.sub("ExecStart=.*", f"ExecStart={self.bin / 'trouped'} --config {folder / 'node.toml'}\n"
                        f"StandardError=append:{folder / 'trouped.log'}", daemon)
        daemon = daemon.replace("RestartSec=1s", "RestartSec=100ms")
        logins = systemd_machine.units_of_this_computer(systemd_machine.LOGINS)
        viewers = {f"{name}.service": re.sub("ExecStart=.*", f"ExecStart=/run/{name}",
                                             (self.bin / f"{name}.service").read_text()) for name in VIEWERS}
        super().__init__(folder, {**UNITS, **logins, **viewers, "trouped.service": daemon})

    def install_viewers(self):
        """Their units see neither /tmp nor /home, where a build may lie."""
        assert self.run("install", *(self.bin / name for name in VIEWERS), "/run").returncode == 0

    def config(self, **resources):
        """`resources`: name = more lines of it; without an agent the unit of that name."""
        text = self.head
        for name, more in resources.items():
            agent = "" if "agent = " in more else f'agent = "{AGENTS.get(name, f"systemd:{name}")}"\n'
            text += f'[resource.{name}]\n{agent}monitor = {{ interval = "1s" }}\n{more}'
        path = self.folder / "cluster.toml"
        path.write_text(text)
        return path

    def troupe(self, *words):
        return Answer(self.run(self.bin / "troupe", *words, "--socket", CONTROL))

    def say(self, key, value):
        """In node.toml."""
        path = self.folder / "node.toml"
        others = [line for line in path.read_text().splitlines() if not line.startswith(f"{key} = ")]
        path.write_text("\n".join([f"{key} = {json.dumps(value)}", *others]) + "\n")

    def logged(self):
        log = self.folder / "trouped.log"
        return log.read_text(errors="replace") if log.exists() else ""

    def order(self, *words):
        answer = self.troupe(*words)
        assert answer.status == 0, f"troupe {words}: {answer}"

    def form(self, **resources):
        self.systemctl("start", "trouped")
        self.wait("the daemon answers", lambda: self.troupe("actors").status == 0)
        self.order("init", self.config(**resources))

    def held(self, name):
        answer = self.troupe("status", "--json")
        told = answer.json["cluster"] if answer.status in (0, 1) and answer.out else None
        return told and next((h for h in told["holders"] if h["resource"] == name), {"phase": "none", "open_act": None})

    def is_in(self, name, phase):
        return (h := self.held(name)) and h["phase"] == phase and not h["open_act"]

    def await_phase(self, name, phase):
        self.wait(f"{name} is {phase}: {self.held(name)}", lambda: self.is_in(name, phase))

    def story(self):
        return "\n".join([repr(self.troupe("status")), repr(self.troupe("history", "--last", "40")),
                          *(log.read_text(errors="replace")[-6000:] for log in sorted(self.folder.glob("*.log")))])


@pytest.fixture
def n():
    if reason := systemd_machine.check_possible():
        pytest.skip(reason)
    node = Node(BIN)
    yield node
    try:
        print(node.story())  # shown if the test has failed
    finally:
        node.end()


@pytest.mark.parametrize("during_the_check", [False, True])
def test_a_restart_by_systemd_waits_for_the_health_check(n, during_the_check):
    (n.folder / "check").write_text("if rm /run/restart; then systemctl restart warming; fi\n"
                                    "test -e /run/warming/ready\n")
    n.form(warming=f'check.command = ["/bin/sh", "{n.folder}/check"]\nstart.timeout = "1h"\n')

    def await_check_and_pass():
        n.wait("the check is pending", lambda: select(n.troupe("status", "--json").json, "check-pending"))
        n.run("touch", "/run/warming/ready")
        n.wait("all is well", lambda: not n.troupe("status", "--json").json["pending"])
    await_check_and_pass()
    first = n.show("warming", "InvocationID")
    if during_the_check:
        n.run("touch", "/run/restart")
    else:
        n.systemctl("restart", "warming")  # which empties its directory
    n.wait("it was restarted", lambda: n.show("warming", "InvocationID") not in ("", first))
    invocation = n.show("warming", "InvocationID")
    await_check_and_pass()
    assert n.show("warming", "InvocationID") == invocation
    assert n.troupe("status", "--json").json["cluster"]["failures"] == []


def test_runs_and_is_recovered(n):
    n.form(web="")
    n.await_phase("web", "running")
    assert (n.show("web", "ActiveState"), n.show("web", "Restart")) == ("active", "no")
    assert "trouped.service" in n.show("web", "Before").split(), n.show("web", "Before")
    first = n.show("web", "MainPID")
    n.run("kill", "-9", first)
    n.wait("it runs again", lambda: n.show("web", "MainPID") not in ("0", first))
    n.await_phase("web", "running")
    history = n.troupe("history").out
    assert "web.service is in the failed state (signal 9)" in history, history


def test_adopted_unit_gets_the_drop_in(n):
    n.systemctl("start", "web")
    pid = n.show("web", "MainPID")
    n.form(web="managed = false\n")
    n.await_phase("web", "running")
    assert not n.path(DROP_IN).exists()
    n.order("apply", n.config(web=""))
    n.wait("systemd leaves restarts to the cluster", lambda: n.show("web", "Restart") == "no")
    assert "trouped.service" in n.show("web", "Before") and n.show("web", "MainPID") == pid


def test_stopped_and_started(n):
    n.form(web="", slow="")
    n.await_phase("slow", "running")
    n.await_phase("web", "running")
    assert n.path(DROP_IN).exists()
    for name in ("web", "slow"):
        n.order("stop", name)
    n.await_phase("slow", "none")
    n.await_phase("web", "none")
    assert [n.show(name, "ActiveState") for name in ("web", "slow")] == ["inactive", "inactive"]
    assert not n.path(DROP_IN).exists()
    assert n.show("web", "Restart") == "always"
    n.order("start", "web")
    n.await_phase("web", "running")
    assert n.show("web", "ActiveState") == "active"


@pytest.mark.slow
def test_what_a_unit_stands_for(n):
    """A stop ends it too, and what has started beside the cluster is found."""
    n.form(shell="")
    n.await_phase("shell", "running")
    n.systemctl("start", "user")
    parts = ("shell", "shell@main", "user")
    assert [n.show(u, "ActiveState") for u in parts] == ["active"] * 3
    n.order("stop", "shell")
    n.await_phase("shell", "none")
    assert [n.show(u, "ActiveState") for u in parts] == ["inactive"] * 3
    n.order("start", "shell")
    n.await_phase("shell", "running")
    n.systemctl("start", "user")
    n.systemctl("stop", "trouped")
    assert [n.show(u, "ActiveState") for u in parts] == ["inactive"] * 3
    assert "shutdown complete" in (n.folder / "trouped.log").read_text(errors="replace")


def test_daemon_killed(n):
    """The unit runs on, and the next daemon finds it."""
    n.form(web="")
    n.await_phase("web", "running")
    unit, daemon = n.show("web", "MainPID"), n.show("trouped", "MainPID")
    n.run("kill", "-9", daemon)
    n.wait("another daemon runs", lambda: n.show("trouped", "MainPID") not in ("0", daemon))
    n.wait("it answers", lambda: n.troupe("actors").status == 0)
    n.wait("it has joined", lambda: n.troupe("status", "--json").json["session"])
    n.await_phase("web", "running")
    assert n.show("web", "MainPID") == unit


def test_what_cannot_start_says_why(n):
    n.form(broken="")
    # On a busy machine, systemd may report a first start as successful, and a monitor then finds the failure.
    n.wait("the reason is told", lambda: "broken.service failed to start (exit code 203)" in n.troupe("status").out)
    assert n.troupe("status", "--json").json["cluster"]["failures"][0]["exit_code"] == 1


def test_why_shows_the_journal_of_a_failed_unit(n):
    (n.folder / "start-journal").write_text(
        f"mount -t tmpfs tmpfs /var/log; mount --bind {n.folder}/machine-id /etc/machine-id\n"
        "printf '[Journal]\\nReadKMsg=no\\nAudit=\\n' >/etc/systemd/journald.conf\n"
        "setsid /lib/systemd/systemd-journald </dev/null >/dev/null 2>&1 &\n")
    assert n.run("sh", "-e", n.folder / "start-journal").returncode == 0
    n.wait("journald listens", lambda: n.run("test", "-S", "/run/systemd/journal/stdout").returncode == 0)
    n.form(picky="")
    n.wait("why has the journal", lambda: "syntax error in line 7" in n.troupe("why", "picky").out)
    (found,) = n.wait("status has the failure", lambda: select(n.troupe("status", "--json").json, "start-failed"))
    assert found["what"].endswith("(a command of the unit failed): cannot start: syntax error in line 7")


@pytest.mark.slow
def test_systemd_is_executed_anew(n):
    """As by an upgrade: it does not answer meanwhile, and nothing is restarted for that."""
    n.form(web="")
    n.await_phase("web", "running")
    unit = n.show("web", "MainPID")
    for _ in range(5):
        n.run("systemctl", "daemon-reexec")
    n.order("stop", "web")
    n.await_phase("web", "none")
    history = n.troupe("history").out
    assert not events(n, "monitor_result", result="failed") and "failed" not in history, history
    assert unit != "0"


def test_daemon_stopped(n):
    """By systemd, on a machine that goes on: what ran there goes first, and neither waits for the other."""
    n.form(web="", slow="")
    n.await_phase("web", "running")
    n.await_phase("slow", "running")
    n.systemctl("stop", "trouped")
    assert [n.show(u, "ActiveState") for u in ("web", "slow", "trouped")] == ["inactive"] * 3
    log = (n.folder / "trouped.log").read_text(errors="replace")
    assert "shutdown complete" in log, log


@pytest.mark.slow
def test_a_stop_that_outlasts_the_timeout_of_the_daemons_unit(n):
    n.form(slow="")
    n.await_phase("slow", "running")
    drop_in = "/run/systemd/system/trouped.service.d"
    n.run("sh", "-c", f"mkdir -p {drop_in}; printf '[Service]\\nTimeoutStopSec=1s\\n' >{drop_in}/short.conf")
    n.systemctl("daemon-reload")
    assert n.show("trouped", "TimeoutStopUSec") == "1s"
    n.systemctl("stop", "trouped")
    assert (n.show("trouped", "Result"), n.show("slow", "ActiveState")) == ("success", "inactive")


def test_shutdown_of_the_machine(n):
    """systemd has stopped nothing before the daemon has; the daemon is not kept waiting for what waits for it."""
    n.form(web="", slow="")
    n.await_phase("web", "running")
    n.await_phase("slow", "running")
    n.systemctl("start", "--job-mode=replace-irreversibly", "shutdown.target")
    assert [n.show(u, "ActiveState") for u in ("web", "slow", "trouped")] == ["inactive"] * 3
    log = (n.folder / "trouped.log").read_text(errors="replace")
    assert "shutdown complete" in log, log
    assert n.path("/run/daemon-at-stop").read_text() == "deactivating\n"


def of_process(n, pid):
    """What it has of the machine: (locked memory, score for the OOM killer, its threads that run in real time)."""
    process = n.path(f"/proc/{pid}")
    locked = re.search(r"VmLck:\s+(\d+)", (process / "status").read_text())[1]
    policies = [stat.read_text().rpartition(")")[2].split()[38] for stat in process.glob("task/*/stat")]
    return int(locked) > 0, int((process / "oom_score_adj").read_text()), policies.count("2")


def open_files(n, pid):
    return int(re.search(r"Max open files\s+(\d+)", n.path(f"/proc/{pid}/limits").read_text())[1])


def may_lower_score(n):
    """Root of a container may lack the right; then the daemon says so in its log."""
    return n.run("sh", "-c", "echo -1000 > /proc/self/oom_score_adj").returncode == 0


def test_service_of_another_user(n):
    """Started by `su`, with this computer's PAM files and a real logind, it stays where the cluster finds it. It has
    nothing of what the daemon has before all others."""
    n.systemctl("start", "dbus.socket", "systemd-logind")
    n.form(login="")
    n.await_phase("login", "running")
    service = n.path("/run/troupe-test-login").read_text().strip()
    where = n.path(f"/proc/{service}/cgroup").read_text()
    assert "/login.slice/" in where, where
    last = -1000 if may_lower_score(n) else 0
    locks = not SANITIZER_REPORTS.exists()  # the address sanitizer ignores mlockall()
    *memory, threads = of_process(n, n.show("trouped", "MainPID"))
    assert memory == [locks, last]
    assert threads >= 8  # loop, its steps, journal, log, two checks, the process runner, and its launches
    assert of_process(n, service) == (False, 0, 0)
    assert open_files(n, n.show("trouped", "MainPID")) > 4096
    n.order("stop", "login")
    n.await_phase("login", "none")
    assert not n.path(f"/proc/{service}").exists()


@pytest.mark.slow
def test_early_start(n):
    """Before its configuration can be used and one of its addresses is there: it does not give up, and ends for neither."""
    n.say("identity", "/run/none/identity.key")
    n.run("systemctl", "start", "trouped")
    n.wait("it has been started often", lambda: int(n.show("trouped", "NRestarts")) > 8)
    n.say("listen", [f"127.0.0.1:{n.port}", f"{LATE}:{n.port}"])
    n.say("agent-commands", "/run/none")
    n.say("identity", str(n.folder / "identity.key"))  # last: with it the next start succeeds
    # An attempt that has read the old file may still fail, and `systemctl start` would report that.
    n.wait("it is active", lambda: n.show("trouped", "ActiveState") == "active")
    n.form()
    daemon = n.show("trouped", "MainPID")
    assert f"{LATE}:{n.port} from node.toml is not configured" in n.logged(), n.logged()
    n.run("ip", "address", "add", f"{LATE}/32", "dev", "lo")
    n.wait("the address is seen", lambda: f"{LATE}:{n.port} is now available" in n.logged())
    call = n.run("python3", "-c", f"import socket; socket.create_connection(('{LATE}', {n.port}), 10)")
    assert (call.stderr, n.show("trouped", "MainPID")) == ("", daemon)
    status = n.troupe("status")
    assert status.status == 1
    assert select(n.troupe("status", "--json").json, "agent-commands-missing") and "/run/none" in status.out, status


def test_who_only_looks(n):
    """The page and the metrics have users that systemd makes for them, with no capability, and see the cluster."""
    groups = n.folder / "group"
    others = [line for line in pathlib.Path("/etc/group").read_text().splitlines() if not line.startswith("troupe:")]
    groups.write_text("\n".join([*others, "troupe:x:47110:\n"]))
    assert n.run("mount", "--bind", groups, "/etc/group").returncode == 0  # of this machine alone
    n.install_viewers()
    n.form()
    for name, (where, told) in VIEWERS.items():
        n.systemctl("start", name)
        n.wait(f"{name} tells {told}", lambda: n.run("python3", "-c", READS_UNTIL, where, told).returncode == 0)
        has = n.path(f"/proc/{n.show(name, 'MainPID')}/status").read_text()
        user, groups = (re.search(rf"^{key}:\t(.*)$", has, re.MULTILINE)[1].split() for key in ("Uid", "Groups"))
        assert "0" not in user and "47110" in groups and re.search("^CapEff:\t0+$", has, re.MULTILINE), has


def test_unit_file(n):
    n.install_viewers()
    for name in ("trouped", *VIEWERS):
        said = n.run("systemd-analyze", "verify", f"{systemd_machine.UNITS}/{name}.service")
        assert (said.returncode, said.stdout, said.stderr) == (0, "", "")


def test_check(n):
    answer = Answer(n.run(n.bin / "troupe", "check", n.config(eager='stop.timeout = "100s"\n', wep="")))
    assert answer.status == 0
    for part in ("systemd:wep: wep.service is not known to systemd on this machine", "did you mean 'web'?",
                 "systemd gives eager.service 5m to stop before it kills it; the node would be fenced after 100s"):
        assert part in answer.out, answer
    assert "at boot" not in answer.out, answer
    n.systemctl("enable", "--runtime", "eager")
    answer = Answer(n.run(n.bin / "troupe", "check", n.config(eager="")))
    assert "eager.service starts at boot" in answer.out, answer
    same = 'agent = "ocf:heartbeat:anything"\nparams = { binfile = "/usr/sbin/eager" }\n'
    answer = Answer(n.run(n.bin / "troupe", "check", n.config(site=same)))
    assert "eager.service is enabled: systemd starts it at boot, although the cluster manages it as resource site" in answer.out, answer


def test_started_at_boot(n):
    """The node says so when it has joined, and no more when that is mended."""
    n.systemctl("enable", "--runtime", "eager")
    n.form(eager="", web="")

    def enabled_units():
        return select(n.troupe("status", "--json").json, "unit-enabled")
    (found,) = n.wait("it is told", enabled_units)
    assert (found["resource"], found["command"]) == ("eager", "systemctl disable --runtime eager.service")
    assert found["what"] in (n.folder / "trouped.log").read_text(errors="replace")
    n.await_phase("eager", "running")
    assert [each["severity"] for each in enabled_units()] == ["pending"]
    n.systemctl("disable", "--runtime", "eager")
    n.wait("it is told no more", lambda: not enabled_units())


@pytest.mark.slow
def test_an_enabled_unit_is_shown_on_other_nodes(n):
    """n2 is a second daemon on the same machine."""
    folder, port = n.folder / "n2", n.port + 1
    folder.mkdir()
    key = n.run(n.bin / "troupe", "keygen", folder / "identity.key").stdout.strip()
    (folder / "machine-id").write_text(os.urandom(16).hex() + "\n")
    settings = {"name": "n2", "listen": [f"127.0.0.1:{port}"], "control": "/run/n2/control.sock",
                "identity": str(folder / "identity.key"), **{k: str(folder / k) for k in ("data", "machine-id")}}
    seed = n.head[n.head.index("[node.n1]"):].replace("[node.", "[seed.")
    (folder / "node.toml").write_text("".join(f"{k} = {json.dumps(v)}\n" for k, v in settings.items()) + seed)
    n.head += f'[node.n2]\nkey = "{key}"\naddresses = ["127.0.0.1:{port}"]\nvoter = false\n'
    n.run("mkdir", "/run/n2")
    assert n.run("systemd-run", n.bin / "trouped", "--config", folder / "node.toml").returncode == 0
    n.systemctl("enable", "--runtime", "eager")
    n.form(eager='target = "stopped"\n')

    def shown_on_n2():
        answer = Answer(n.run(n.bin / "troupe", "status", "--json", "--socket", settings["control"]))
        return answer.out and select(answer.json, "unit-enabled", node="n1")
    (found,) = n.wait("n2 shows the unit of n1", shown_on_n2)
    assert (found["resource"], found["command"]) == ("eager", "systemctl disable --runtime eager.service")


def test_units_are_added_drilled_and_debugged(n):
    n.form()
    assert n.troupe("resource", "add", "web", "systemd:wbe").status == 1
    for unit in ("web", "broken", "eager", "picky"):
        n.order("resource", "add", unit, f"systemd:{unit}", "--stopped")
    n.order("resource", "add", "absent", "systemd:absent", "--stopped", "--no-agents")
    assert "stop = " not in n.troupe("config").out  # each unit has its own limit
    checks = n.troupe("drill", "--json").json["checks"]
    assert {(x["resource"], x["check"]) for x in checks if x["result"] == "failed"} == {
        ("absent", "unit"), ("broken", "program")}
    assert n.troupe("debug-start", "picky", "--json").json["started"] is False
    n.order("debug-start", "web")
