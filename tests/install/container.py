"""tools/as-container, and the machines that the demo uses in a container."""
import contextlib
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from lab import machine, power
from lab.plain_machine import PlainMachine
from lab.waiting import wait_for
from project import SOURCE, TROUPED

LAUNCHER = SOURCE / "tools/as-container"
RESTRICTIONS = """
import ctypes, errno
from lab import cluster, machine, network, sbd, systemd_machine
assert "CapEff:\\t00000000a80425fb" in open("/proc/self/status").read()
SYS_CLONE3 = 435
assert ctypes.CDLL(None, use_errno=True).syscall(SYS_CLONE3, None, None) == -1 and ctypes.get_errno() == errno.ENOSYS
assert cluster.cgroup2() is None
assert machine.missing(root=True) and machine.missing(root=False)
assert network.check_possible() and systemd_machine.check_possible() and sbd.missing()
raise SystemExit(42)
"""
# Four processes: an orphan in its own session, its child, a stopped child, and the daemon.
DAEMON = """cd "$0"
(setsid sh -c 'sleep 300 & echo $$ $! >>pids; wait' &)
sleep 300 & kill -STOP $!
echo $$ $! >>pids
exec sleep 300"""


def test_the_probes_of_the_lab_notice_the_restrictions():
    if reason := machine.failure_of([LAUNCHER, "true"]):
        pytest.skip(reason)
    done = subprocess.run([LAUNCHER, sys.executable, "-c", RESTRICTIONS], cwd=SOURCE / "tools", capture_output=True)
    assert done.returncode == 42, done.stderr.decode()


@pytest.fixture
def strip(folder):
    machines = {name: PlainMachine(name, folder / name, ["/bin/sh", "-c", DAEMON, str(folder / name)]) for name in "ab"}
    result = power.PowerStrip(folder / "power", machines)
    yield result
    result.end()
    for each in machines.values():
        each.end()


def processes(m):
    return [int(pid) for pid in (m.folder / "pids").read_text().split() if Path("/proc", pid).exists()]


def boot(m):
    (m.folder / "pids").touch()
    m.boot()
    wait_for("all processes have started", lambda: len(processes(m)) == 4)
    return int((m.folder / "pid").read_text())


def test_power_off_ends_all_processes_of_one_machine(strip):
    for m in strip.machines.values():
        boot(m)
    assert strip.act("off", "a")[0] == 0
    assert [len(processes(m)) for m in strip.machines.values()] == [0, 4]
    assert [strip.act("status", name)[0] for name in "ab"] == [power.OFF, power.ON]
    assert strip.act("on", "a")[0] == power.FAILED


def test_killing_the_daemon_cuts_the_power(strip):
    m = strip.machines["a"]
    os.kill(boot(m), signal.SIGKILL)
    wait_for("the machine is off", lambda: not m.on())
    assert processes(m) == []


def test_a_machine_whose_init_was_killed_is_not_reported_off(strip):
    m = strip.machines["a"]
    init = int(Path(f"/proc/{boot(m)}/stat").read_text().split()[3])
    for pid in [init, *processes(m)]:
        with contextlib.suppress(ProcessLookupError):  # some end with their parent
            os.kill(pid, signal.SIGKILL)
    assert (strip.act("off", "a")[0], strip.act("status", "a")[0]) == (power.FAILED, power.ON)
    del strip.machines["a"]


def test_the_daemon_names_a_filter_that_refuses_threads(folder):
    refuse_clones = """
import ctypes, errno, os, sys
seccomp = ctypes.CDLL("libseccomp.so.2")
seccomp.seccomp_init.restype = ctypes.c_void_p
ALLOW, ERRNO = 0x7fff0000, 0x50000
rules = ctypes.c_void_p(seccomp.seccomp_init(ALLOW))
for call in (b"clone", b"clone3"):
    assert seccomp.seccomp_rule_add(rules, ERRNO | errno.EPERM, seccomp.seccomp_syscall_resolve_name(call), 0) == 0
assert seccomp.seccomp_load(rules) == 0
os.execvp(sys.argv[1], sys.argv[1:])
"""
    launcher = [sys.executable, "-c", refuse_clones]
    if reason := machine.failure_of([*launcher, "true"]):
        pytest.skip(reason)
    done = subprocess.run([*launcher, TROUPED, "--config", folder / "node.toml"], capture_output=True, text=True)
    assert done.returncode == 1 and "seccomp" in done.stderr, done
