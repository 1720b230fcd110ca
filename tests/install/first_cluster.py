"""docs/guide/getting-started.md, word for word: each of its blocks is typed on three machines that have a small Debian
and the packages, and nothing of the source. The guide's steps for alerts, changes and the live views follow. Then the
packages are upgraded and removed below the web server.

Needs root, loop devices, openipmi, socat, and the packages in build-package or in TROUPE_PACKAGES.
TROUPE_RELEASE selects another Debian release. With --pdb the machines stay on after a failure.
"""
import concurrent.futures
import contextlib
import json
import os
import platform
import re
import shutil
import stat
import subprocess
import textwrap
import threading
import time

import pytest

from lab import bmc, network, power, systemd_machine
from lab.debian_machine import DebianMachine, wait
from project import PACKAGES, SOURCE
from services.manual import page_blocks

pytestmark = [pytest.mark.manual, pytest.mark.timeout(3600)]

DEBS = [p.resolve() for p in PACKAGES.glob("*.deb") if "dbgsym" not in p.name]
RELEASE = os.environ.get("TROUPE_RELEASE") or platform.freedesktop_os_release().get("VERSION_CODENAME")
BASE = SOURCE / f"build-other/machine-{RELEASE}"
GUIDE = SOURCE / "docs/guide"
PAGE = (GUIDE / "getting-started.md").read_text()
BLOCKS = [textwrap.dedent(b).strip("\n") + "\n" for b in re.findall(r"(?<=\n\n)(?: {4}.*\n|\n(?= {4}))+", PAGE)]
BLOCKS += [block for page, heading in (("monitor.md", "Run a program"), ("resources.md", "Change the configuration"),
                                       ("resources.md", "Undo a change"),
                                       ("resources.md", "Keep the configuration in a file"),
                                       ("monitor.md", "Watch the cluster live"))
           for block in page_blocks(GUIDE / page, heading)]
DISK = "/dev/disk/by-id/scsi-shared"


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
                    "apt-get -qq install e2fsprogs >/dev/null; "
                    "apt-get -qq --download-only install /root/*.deb nginx ipmitool psmisc kmod tmux >/dev/null"],
                   check=True)
    (BASE / "etc/dpkg/dpkg.cfg.d/unsafe-io").write_text("force-unsafe-io\n")


def type_at(machine, lines, statuses=(0,)):
    shown = ""
    for line in lines.splitlines():
        began = time.monotonic()
        status, told = machine.type(line, {"Value of secret ipmi: ": bmc.PASSWORD, "name to fence it: ": "n2"})
        brief = told if not line.startswith("apt") else "".join(re.findall(r".*(?:newly|troupe-server: ).*\n", told))
        print(f"{machine.name}# {line}\n{brief}({time.monotonic() - began:.0f}s)", flush=True)
        assert status in statuses, f"exit status {status}\n{told}"
        shown += told
    return shown


def at_once(machines, do):
    with concurrent.futures.ThreadPoolExecutor(len(machines)) as pool:
        list(pool.map(do, machines.values()))


def server_of(machine, text="Hello from the shared disk"):
    """Where the web server runs, if it does and answers with the text."""
    cluster = json.loads(machine.run("troupe status --json").stdout).get("cluster") or {"holders": []}
    there = [h["node"] for h in cluster["holders"] if h["resource"] == "site" and h["phase"] == "running"]
    return there and text in machine.run("curl -sm 2 http://10.0.0.10/").stdout and there[0]


def form(machines):
    n1, n2, n3 = machines.values()
    install, setup, join = (BLOCKS.pop(0) for _ in range(3))
    at_once(machines, lambda m: type_at(m, install))
    for m in machines.values():
        assert m.run("pidof trouped nginx").stdout == "", "nothing runs yet"
    printed = re.search(re.escape(join.rstrip(".\n")) + r"\S+", type_at(n1, setup))[0]
    for m in (n2, n3):
        type_at(m, printed)
    wait("three nodes vote", lambda: json.loads(n1.run("troupe status --json").stdout)["quorum"]["votes"] == 3)
    assert json.loads(n3.run("systemctl restart trouped && troupe status --json").stdout)["cluster"]
    wait("n3 is online", lambda: json.loads(n3.run("troupe status --json").stdout)["session"])
    n1.run("troupe config | sed s/10.0.0.1:5410/n1/ >named.toml")
    assert n1.run("troupe diff named.toml").returncode == 0, "the name n1 must not mean 127.0.1.1"


def holders_of_address(machines):
    return [m for m in machines if " 10.0.0.10/24 " in m.run("ip -oneline address").stdout]


def add_address_and_lose_its_node(machines):
    n1 = machines["n1"]
    assert "NO FENCING" not in type_at(n1, BLOCKS.pop(0))
    wait("a node has the address", lambda: holders_of_address(machines.values()))
    wait("the cluster is healthy without fencing", lambda: n1.run("troupe status").returncode == 0)
    lost, = holders_of_address(machines.values())
    others = [m for m in machines.values() if m is not lost]
    lost.power_off()
    wait("another node has the address", lambda: len(holders_of_address(others)) == 1)
    lost.power_on()
    wait("the node has rejoined", lambda: lost.run("troupe status").returncode == 0)
    assert len(holders_of_address(machines.values())) == 1


def attach(machine, disk):
    """A machine's /dev is empty after each boot."""
    machine.path(DISK).parent.mkdir(parents=True)
    os.mknod(machine.path(DISK), stat.S_IFBLK | 0o600, os.stat(disk).st_rdev)


def add_and_test_fencing(machines, strip):
    type_at(machines["n1"], BLOCKS.pop(0))
    fence, await_return = BLOCKS.pop(0).splitlines()
    type_at(machines["n1"], fence)
    wait("its BMC has switched n2 on", lambda: ("on", "n2") in [act[1:] for act in strip.acts])
    assert [act[1:] for act in strip.acts] == [("off", "n2"), ("on", "n2")], strip.acts
    strip.acts.clear()
    machines["n2"].power_on()
    type_at(machines["n1"], await_return)


def add_service(machines, disk):
    n1 = machines["n1"]
    format_disk, service, look, write_page = (BLOCKS.pop(0) for _ in range(4))
    for m in machines.values():
        attach(m, disk)
    type_at(n1, format_disk)
    type_at(n1, service)
    server = server_of(n1, "nginx")
    assert [m.name for m in machines.values() if m.run("mountpoint /var/www/html").returncode == 0] == [server]
    wait("nothing is pending", lambda: n1.run("troupe status").returncode == 0)
    type_at(n1, look)
    type_at(machines[server], write_page)
    assert server_of(n1) == server


def lose_a_machine(machines, strip, disk):
    lost = machines[server_of(machines["n1"])]
    other = next(m for m in machines.values() if m is not lost)
    assert "`reboot -f`" in PAGE
    lost.run("reboot -f")
    wait("another one serves", lambda: server_of(other) not in (lost.name, [], False))
    assert f"{lost.name} is lost" in type_at(other, BLOCKS.pop(0), (0, 1))
    wait("its BMC has switched it on", lambda: ("on", lost.name) in [act[1:] for act in strip.acts])
    assert ("off", lost.name) == strip.acts[0][1:]
    lost.power_on()
    attach(lost, disk)
    wait("it has joined again", lambda: other.run("troupe status").returncode == 0)


def be_told(machines):
    n1 = machines["n1"]
    program, executable, add, trial = (BLOCKS.pop(0) for _ in range(4))
    for m in machines.values():
        m.path("/usr/local/bin/alert").write_text(program)
        type_at(m, executable)
    type_at(n1, add)
    for m in machines.values():
        assert "Test of alert log" in type_at(m, trial)


def change_and_undo(n1):
    before = n1.run("troupe config | grep -v '^#'").stdout
    assert "notice sooner" in type_at(n1, BLOCKS.pop(0))
    assert 'interval = "5s"' in n1.run("troupe config").stdout
    type_at(n1, BLOCKS.pop(0))
    assert n1.run("troupe config | grep -v '^#'").stdout == before


def change_in_a_file(n1):
    save, edit, plan, apply = BLOCKS.pop(0).splitlines()
    type_at(n1, save)
    assert edit == "vi cluster.toml"
    with open(n1.path("/root/cluster.toml"), "a") as file:
        file.write('\n[access]\ncleanup = ["%troupe"]\n')
    type_at(n1, f"{plan}\n{apply}")
    assert "%troupe" in n1.run("troupe config").stdout


def watch(n1):
    assert n1.run("apt-get -y install tmux").returncode == 0
    n1.run(f"tmux new-session -d -x 80 -y 24 '{BLOCKS.pop(0).strip()}' >/dev/null 2>&1")
    wait("the console shows it", lambda: "No problems" in n1.run("tmux capture-pane -p").stdout)
    print(n1.run("tmux capture-pane -p").stdout)
    n1.run("tmux send-keys q")
    type_at(n1, BLOCKS.pop(0))
    wait("the page knows the web server", lambda: '"site"' in n1.run("curl -sm 2 http://127.0.0.1:7631/live").stdout)


def add_and_remove_a_witness(n1, host):
    join = json.loads(n1.run("troupe token create --witness --node w --json").stdout)["join_command"]
    state = "systemctl is-active troupe-witness@first"
    for _ in range(2):
        type_at(host, f"{join} --instance first --address {host.address}:5411")
        type_at(n1, "troupe node remove w")
        wait("the witness has stopped", lambda: host.run(state).stdout == "inactive\n")
        type_at(host, "systemctl start troupe-witness@first")
        wait("the witness stays down", lambda: host.run(state).stdout == "inactive\n")


def upgrade_and_remove(machines):
    server = machines[server_of(machines["n1"])]
    other = next(m for m in machines.values() if m is not server)
    processes = "systemctl show --value --property MainPID nginx trouped"
    before = server.run(processes).stdout.split()
    server.run("systemctl enable --now troupe-web troupe-metrics")
    told = type_at(server, "apt install --reinstall ./troupe_*.deb ./troupe-server_*.deb")
    assert server.run(processes).stdout.split() == before, "an upgrade stops nothing"
    assert server.run("systemctl is-active troupe-web troupe-metrics").stdout.split() == ["active", "active"]
    steps = re.findall(r"^ {4}(\S.*?)(?: {3}.*)?$", told.replace("NODE", server.name), re.MULTILINE)
    assert "systemctl restart trouped" in steps, told
    for step in steps:
        type_at(server, step)
    wait("nothing is pending", lambda: server.run("troupe status").returncode == 0)
    web, daemon = server.run(processes).stdout.split()
    assert (web, daemon != before[1]) == (before[0], True), "a new daemon is below the same web server"
    told = type_at(server, "apt remove troupe-server")
    assert "WARNING: this node runs cluster resources: data site vip" in told, told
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
        m.path("/etc/hosts").write_text(f"127.0.0.1 localhost\n127.0.1.1 {m.name}\n")  # as Debian's installer does
        print(f"{m.name}: nsenter -t {m.first} --all")
    return made


@pytest.fixture
def disk(folder):
    """A loop device for all machines."""
    image = folder / "shared-disk"
    with open(image, "wb") as file:
        file.truncate(64 << 20)
    device = subprocess.check_output(["losetup", "--find", "--show", image], text=True).strip()
    yield device
    subprocess.run(["losetup", "--detach", device], check=True)


class Outlet:
    """The power of one machine. The test boots the machine itself, after it has seen the failover."""

    def __init__(self, machine):
        self.machine, self.powered, self.lock = machine, True, threading.Lock()

    def on(self):
        return self.powered

    def crash(self):
        self.machine.power_off()
        self.powered = False

    def boot(self):
        self.powered = True


@pytest.fixture
def strip(machines, folder):
    """One BMC for each machine, in the network namespace of the switch."""
    outlets = power.PowerStrip(folder / "strip", {name: Outlet(m) for name, m in machines.items()})
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(outlets.end)
        switch = machines["n1"].cable.switch
        switch.ip("link set br0 address 02:00:00:00:00:01")  # otherwise it changes when a machine is unplugged
        for number, name in enumerate(machines, 101):
            switch.ip(f"address add 10.0.0.{number}/24 dev br0")
            cleanup.enter_context(bmc.serving(name, f"10.0.0.{number}", outlets, folder / f"bmc-{name}",
                                              ["nsenter", "-t", str(switch.holder.pid), "-n"]))
        yield outlets


def test_the_page_can_be_followed(machines, strip, disk):
    form(machines)
    add_address_and_lose_its_node(machines)
    add_and_test_fencing(machines, strip)
    add_service(machines, disk)
    lose_a_machine(machines, strip, disk)
    be_told(machines)
    change_and_undo(machines["n1"])
    change_in_a_file(machines["n1"])
    watch(machines["n1"])
    assert not BLOCKS, f"not followed: {BLOCKS}"
    add_and_remove_a_witness(machines["n1"], machines["n3"])
    upgrade_and_remove(machines)
