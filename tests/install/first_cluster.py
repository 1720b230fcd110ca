"""docs/FIRST_CLUSTER.md, word for word: each of its blocks is typed or written on three machines that have a small
Debian and the packages, and nothing of the source. Then the packages are upgraded and removed below the web server.

Needs root and the packages in build-package, or in TROUPE_PACKAGES. TROUPE_RELEASE selects another Debian release.
With --pdb the machines stay on after a failure.
"""
import concurrent.futures
import json
import os
import platform
import re
import shutil
import subprocess
import textwrap
import time

import pytest

from lab import network, systemd_machine
from lab.debian_machine import DebianMachine, wait
from project import PACKAGES, SOURCE

pytestmark = [pytest.mark.manual, pytest.mark.timeout(3600)]

DEBS = [p.resolve() for p in PACKAGES.glob("*.deb") if "dbgsym" not in p.name]
RELEASE = os.environ.get("TROUPE_RELEASE") or platform.freedesktop_os_release().get("VERSION_CODENAME")
BASE = SOURCE / f"build-other/machine-{RELEASE}"
PAGE = (SOURCE / "docs/FIRST_CLUSTER.md").read_text()
BLOCKS = [textwrap.dedent(b).strip("\n") + "\n" for b in re.findall(r"(?<=\n\n)(?: {4}.*\n|\n(?= {4}))+", PAGE)]
KEY = "troupe-ed25519:..."


def fill_base():
    """The machines have no way to Debian's servers: what apt will want lies ready."""
    subprocess.run([SOURCE / "tools/dev/debian-root", RELEASE, BASE, "systemd", "systemd-sysv", "dbus", "iproute2",
                    "procps"], check=True)
    for old in (BASE / "root").glob("*.deb"):
        old.unlink()
    for deb in DEBS:
        shutil.copy(deb, BASE / "root")
    shutil.copy("/etc/resolv.conf", BASE / "etc")
    subprocess.run(["chroot", BASE, "sh", "-ec", "rm -f /etc/apt/apt.conf.d/docker-clean; apt-get -qq update; "
                    "apt-get -qq --download-only install /root/*.deb nginx tmux >/dev/null"], check=True)
    (BASE / "etc/dpkg/dpkg.cfg.d/unsafe-io").write_text("force-unsafe-io\n")


def type_at(machine, lines, statuses=(0,)):
    shown = ""
    for line in lines.splitlines():
        began = time.monotonic()
        status, told = machine.type(line)
        brief = told if not line.startswith("apt") else "".join(re.findall(r".*(?:newly|troupe-server: ).*\n", told))
        print(f"{machine.name}# {line}\n{brief}({time.monotonic() - began:.0f}s)", flush=True)
        assert status in statuses, f"exit status {status}\n{told}"
        shown += told
    return shown


def at_once(machines, do):
    with concurrent.futures.ThreadPoolExecutor(len(machines)) as pool:
        list(pool.map(do, machines.values()))


def with_keys(text, keys):
    for name, key in keys.items():
        text = re.sub(rf"(?s)(\.{name}\]\n.*?){re.escape(KEY)}", lambda found, key=key: found[1] + key, text, count=1)
    assert KEY not in text, text
    return text


def node_toml(of_n1, number, keys):
    """With its own name and address, and the two others as seeds."""
    swap = {"1": str(number), str(number): "1"}
    return with_keys(re.sub(r"(?:(?<=\bn)|(?<=10\.0\.0\.))[123]\b", lambda n: swap.get(n[0], n[0]), of_n1), keys)


def server_of(machine):
    """Where the web server runs, if it does and answers."""
    cluster = json.loads(machine.run("troupe status --json").stdout).get("cluster") or {"holders": []}
    there = [h["node"] for h in cluster["holders"] if h["resource"] == "site" and h["phase"] == "running"]
    return there and "nginx" in machine.run("curl -sm 2 http://10.0.0.10/").stdout and there[0]


def form(machines):
    n1, keys = machines["n1"], {}
    install, keygen, of_n1, start, cluster, init, look = (BLOCKS.pop(0) for _ in range(7))
    at_once(machines, lambda m: type_at(m, install))
    for name, m in machines.items():
        assert m.run("pidof trouped nginx").stdout == "", "nothing runs yet"
        keys[name] = type_at(m, keygen).strip()
    for number, m in enumerate(machines.values(), 1):
        m.path("/etc/troupe/node.toml").write_text(node_toml(of_n1, number, keys))
        type_at(m, start)
    n1.path("/root/cluster.toml").write_text(with_keys(cluster, keys))
    type_at(n1, init)
    wait("the web server answers", lambda: server_of(n1))
    wait("nothing is pending", lambda: n1.run("troupe status").returncode == 0)
    type_at(n1, look)


def lose_a_machine(machines):
    lost = machines[server_of(machines["n1"])]
    other = next(m for m in machines.values() if m is not lost)
    assert "`reboot -f`" in PAGE
    lost.run("reboot -f")
    lost.power_off()
    wait("another one serves", lambda: server_of(other) not in (lost.name, [], False))
    assert f"{lost.name} is lost" in type_at(other, BLOCKS.pop(0), (0, 1))
    lost.power_on()
    wait("it has joined again", lambda: other.run("troupe status").returncode == 0)


def be_told(machines):
    n1 = machines["n1"]
    program, executable, section, apply, trial = (BLOCKS.pop(0) for _ in range(5))
    for m in machines.values():
        m.path("/usr/local/bin/alert").write_text(program)
        type_at(m, executable)
    with open(n1.path("/root/cluster.toml"), "a") as file:
        file.write("\n" + section)
    type_at(n1, apply)
    for m in machines.values():
        assert "Test of alert log" in type_at(m, trial)


def change_and_undo(n1):
    before = n1.run("troupe config | grep -v '^#'").stdout
    assert "notice sooner" in type_at(n1, BLOCKS.pop(0))
    assert 'interval = "5s"' in n1.run("troupe config").stdout
    type_at(n1, BLOCKS.pop(0))
    assert n1.run("troupe config | grep -v '^#'").stdout == before


def watch(n1):
    assert n1.run("apt-get -y install tmux").returncode == 0
    n1.run(f"tmux new-session -d -x 80 -y 24 '{BLOCKS.pop(0).strip()}' >/dev/null 2>&1")
    wait("the console shows it", lambda: "No problems" in n1.run("tmux capture-pane -p").stdout)
    print(n1.run("tmux capture-pane -p").stdout)
    n1.run("tmux send-keys q")
    type_at(n1, BLOCKS.pop(0))
    wait("the page knows the web server", lambda: '"site"' in n1.run("curl -sm 2 http://127.0.0.1:7631/live").stdout)


def upgrade_and_remove(machines):
    server = machines[server_of(machines["n1"])]
    other = next(m for m in machines.values() if m is not server)
    processes = "systemctl show --value --property MainPID nginx trouped"
    before = server.run(processes).stdout.split()
    server.run("systemctl enable --now troupe-web troupe-metrics")
    told = type_at(server, "apt install --reinstall ./troupe_*.deb ./troupe-server_*.deb")
    assert server.run(processes).stdout.split() == before, "an upgrade stops nothing"
    assert server.run("systemctl is-active troupe-web troupe-metrics").stdout.split() == ["active", "active"]
    on, restart, off = re.findall(r"^ {4}(\S.*?)(?: {3}.*)?$", told.replace("NODE", server.name), re.MULTILINE)
    type_at(server, f"{on}\n{restart}")
    wait("it has joined", lambda: json.loads(server.run("troupe status --json").stdout).get("session"))
    type_at(server, off)
    wait("nothing is pending", lambda: server.run("troupe status").returncode == 0)
    web, daemon = server.run(processes).stdout.split()
    assert (web, daemon != before[1]) == (before[0], True), "a new daemon is below the same web server"
    told = type_at(server, "apt remove troupe-server")
    assert "WARNING: this node runs cluster resources: address site" in told, told
    wait("another one serves", lambda: server_of(other) not in (server.name, [], False))
    wait("somebody is told", lambda: any(f"node {server.name}: lost" in m.run("cat /var/log/troupe-alerts").stdout
                                         for m in machines.values()))
    told = type_at(other, "apt remove troupe-server")
    assert f"without {other.name} only 1 of 3 votes remain" in told and "WARNING: stopping trouped" in told, told


@pytest.fixture
def machines(folder, request):
    assert DEBS, f"no packages in {PACKAGES}: run tools/package"
    if reason := network.check_possible() or systemd_machine.check_possible():
        pytest.skip(reason)
    fill_base()
    switch = network.Switch()
    request.addfinalizer(switch.end)
    made = {f"n{i}": DebianMachine(f"n{i}", BASE, folder / f"n{i}", switch.cable(i - 1), f"10.0.0.{i}")
            for i in (1, 2, 3)}
    for m in made.values():
        request.addfinalizer(m.power_off)
        m.power_on()
        print(f"{m.name}: nsenter -t {m.first} --all")
    return made


def test_the_page_can_be_followed(machines):
    form(machines)
    lose_a_machine(machines)
    be_told(machines)
    change_and_undo(machines["n1"])
    watch(machines["n1"])
    assert not BLOCKS, f"not followed: {BLOCKS}"
    upgrade_and_remove(machines)
