"""docs/guide/haproxy-pair.md, word for word, on two machines with a minimal Debian, systemd and HAProxy.
A third machine is the client.

The programs of the build stand in for Troupe's packages, which first_cluster.py installs. Needs root. The first run
installs Debian in build-other/machine-haproxy.
"""
import contextlib
import itertools
import json
import re
import subprocess
import time

import pytest

from lab import debian_root, network, systemd_machine
from lab.debian_machine import ENVIRONMENT, DebianMachine
from lab.waiting import wait_for
from project import BIN, SOURCE
from services.manual import join_command, page_blocks

pytestmark = pytest.mark.manual

BASE = SOURCE / "build-other/machine-haproxy"
PAGE = SOURCE / "docs/guide/haproxy-pair.md"
PATIENCE = 60  # seconds
STEADY_ANSWERS = 10  # of the client's loop: longer than a failback would take


def step(number):
    return page_blocks(PAGE, re.search(rf"(?m)^## ({number}\. .*)", PAGE.read_text())[1])


def type_at(machine, block, statuses=(0,)):
    shown = ""
    for line in block.splitlines():
        status, text = machine.type(line)
        print(f"{machine.name}# {line}\n{text}", flush=True)
        assert status in statuses, f"{line}: exit status {status}\n{text}"
        shown += text
    return shown


def wait(what, so, machine):
    return wait_for(what, so, PATIENCE, details=lambda: machine.run("troupe status").stdout)


class Client:
    """Runs the page's loop until its machine is powered off."""

    def __init__(self, machine, loop):
        self.file = machine.folder / "answers"
        self.file.unlink(missing_ok=True)  # the loop of an earlier client may still write to it
        with self.file.open("w") as answers:
            self.process = subprocess.Popen(machine.entering(loop), stdin=subprocess.DEVNULL, stdout=answers,
                                            env=ENVIRONMENT)

    def answers(self):
        return self.file.read_text().split()

    def await_node(self, node):
        seen = len(self.answers())
        wait(f"{node.name} answers", lambda: node.name in self.answers()[seen:], node)

    def expect_only(self, node):
        seen = len(self.answers())
        wait("the client gets answers", lambda: len(self.answers()) >= seen + STEADY_ANSWERS, node)
        assert set(self.answers()[seen:]) == {node.name}


def await_health(nodes):
    for node in nodes:
        wait(f"{node.name} is healthy", lambda: node.run("troupe status").returncode == 0, node)


@pytest.fixture
def machines(folder):
    """After step 1."""
    if reason := network.check_possible() or systemd_machine.check_possible():
        pytest.skip(reason)
    (install,) = step(1)
    assert install.startswith("apt install ./troupe_*.deb ./troupe-server_*.deb ")
    debian_root.prepare(BASE, install.split()[4:])
    debian_root.install_troupe(BIN.parent, BASE)
    with contextlib.ExitStack() as cleanup:
        switch = network.Switch()
        cleanup.callback(switch.end)
        made = [DebianMachine(name, BASE, folder / name, switch.cable(i), f"10.0.0.{i + 1}")
                for i, name in enumerate(("n1", "n2", "client"))]
        for machine in made:
            cleanup.callback(machine.power_off)
            machine.power_on()
        yield made


def set_up(n1, n2, third):
    frontend, restart = step(2)
    for node in n1, n2:
        with node.path("/etc/haproxy/haproxy.cfg").open("a") as file:
            file.write(frontend)
        type_at(node, restart)
    setup, join = step(3)
    type_at(n2, join_command(join, type_at(n1, setup)))
    add, loop = step(4)
    listed = re.search(r"(?m)^vip .*\b(n[12])\b", type_at(n2, add))
    assert listed, "`address list` names the holder"
    return Client(third, loop), *((n1, n2) if listed[1] == "n1" else (n2, n1))


def test_the_page_can_be_followed(machines):
    client, holder, other = set_up(*machines)
    client.await_node(holder)
    await_health([holder, other])
    assert json.loads(holder.run("troupe status --json").stdout)["quorum"]["total"] == 1

    stop, start = step(5)
    type_at(holder, stop)
    client.await_node(other)
    type_at(holder, start)
    holder, other = other, holder
    await_health([holder, other])
    client.expect_only(holder)

    (status,) = step(6)
    for _ in range(2):
        holder.power_off()
        client.await_node(other)
        assert re.search(rf"(?m)^  vip +{other.name}\b", type_at(other, status, (1,)))
        holder.power_on()
        holder, other = other, holder
        await_health([holder, other])
        client.expect_only(holder)
    assert client.process.poll() is None


FAST_LOOP = "while sleep 0.05; do curl -sfm 0.25 -o /dev/null http://10.0.0.200/ && date +%s.%N; done"
LEAST_GAP = 0.3  # seconds between two answers of that loop


def test_the_availability_report_agrees_with_the_client(machines):
    n1, n2, third = machines
    page_client, holder, other = set_up(n1, n2, third)
    page_client.await_node(holder)
    page_client.process.terminate()
    await_health([n1, n2])
    client = Client(third, FAST_LOOP)
    tolerate = float(re.search(r'tolerate = "(\d+)s"', n1.run("troupe config").stdout + 'tolerate = "2s"')[1])

    def totals():
        seen = len(client.answers())
        wait("the client gets answers", lambda: len(client.answers()) >= seen + 2 * STEADY_ANSWERS, n1)
        times = map(float, client.answers())
        (line,) = json.loads(n1.run("troupe history --availability --json").stdout)["services"]
        return (sum(b - a for a, b in itertools.pairwise(times) if b - a > LEAST_GAP),
                line["unplanned_ms"] / 1000, line["planned_ms"] / 1000)

    @contextlib.contextmanager
    def compared(what, detection):
        before = totals()
        yield
        await_health([n1, n2])
        seen, unplanned, planned = (now - then for now, then in zip(totals(), before, strict=True))
        print(f"{what}: the client saw {seen:.1f} s, and the report has {unplanned:.1f} s", flush=True)
        assert planned == 0 and seen > 0 and abs(unplanned - seen) <= detection + 1, (
            n1.run("troupe history --outages -v").stdout)

    stop, start = step(5)
    with compared("HAProxy stops on the holder", 2):
        type_at(holder, stop)
        wait("the address moves", lambda: re.search(rf"vip .*{other.name}", n1.run("troupe address list").stdout), n1)
        type_at(holder, start)
    with compared("HAProxy stops on both nodes", 2):
        for command in stop, start:
            for node in holder, other:
                type_at(node, command)
            time.sleep(15)  # the outage itself, and then the recovery
    for _ in range(2):
        holder, other = (n1, n2) if re.search(r"vip .*\bn1\b", n1.run("troupe address list").stdout) else (n2, n1)
        with compared(f"{holder.name} crashes", tolerate):
            holder.power_off()
            wait("the peer serves", lambda o=other: re.search(rf"vip +{o.name}", o.run("troupe status").stdout), other)
            holder.power_on()
    with compared("a power cut", 10):
        for node in n1, n2:
            node.power_off()
        time.sleep(20)  # the outage itself
        for node in n1, n2:
            node.power_on()
