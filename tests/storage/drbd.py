"""docs/recipes/drbd.md and its example on two emulated machines, with an NFS client that appends and syncs numbers."""
import concurrent.futures
import contextlib
import json
import pathlib
import re
import signal
import subprocess
import time
from collections.abc import Callable

from lab import bmc, debian_root, guest, network, power
from lab.cluster import SOURCE
from lab.waiting import wait_for
from services import manual

from . import vm

PAGE = SOURCE / "docs/recipes/drbd.md"
PACKAGES, DISABLE, RESOURCE, NFS_CONF, CREATE = manual.page_blocks(PAGE, "Prepare both nodes")
FORMAT, = manual.page_blocks(PAGE, "Create the filesystem")
SETUP, JOIN, APPLY, MOUNT = manual.page_blocks(PAGE, "Form the cluster")
PORT = 7788  # of the mirror
LATE = 20  # seconds by which the second node follows the first after a power cut
# One open file for the whole test, so a failover that loses the client's state ends the writer.
WRITER = """import itertools, os, time
file = os.open("/mnt/numbers", os.O_CREAT | os.O_WRONLY | os.O_APPEND)
for number in itertools.count():
    os.write(file, b"%d\\n" % number)
    os.fsync(file)
    print("acknowledged", number, flush=True)
    time.sleep(0.5)
"""


def prepare_root(root: pathlib.Path) -> None:
    debian_root.prepare(root, [*PACKAGES.split(), "kmod", "udev", "socat"])


class Pair:
    def __init__(self, image: vm.Image, switch: network.Switch, cleanup: contextlib.ExitStack) -> None:
        self.switch, self.began = switch, time.monotonic()
        self.nodes = [vm.Machine(f"n{i}", f"10.0.0.{i}", image, switch) for i in (1, 2)]
        self.client = vm.Machine("client", "10.0.0.100", image, switch)
        for machine in (*self.nodes, self.client):
            cleanup.callback(machine.crash)
        self.strip = power.PowerStrip(image.folder / "power.sock", {n.name: n for n in self.nodes})
        cleanup.callback(self.strip.end)
        switch.ip("addr add 10.0.0.250/24 dev br0")
        for i, node in enumerate(self.nodes, 1):
            switch.ip(f"addr add 10.0.2.{i}/32 dev br0")
            cleanup.enter_context(bmc.serving(node.name, f"10.0.2.{i}", self.strip, image.folder / f"bmc{i}"))

    def wait(self, what: str, condition: Callable[[], object], interval: float = 3) -> None:
        wait_for(what, condition, guest.LIMIT, interval, self.diagnostics)
        print(f"{time.monotonic() - self.began:6.1f} s  {what}", flush=True)

    def diagnostics(self) -> str:
        return "\n".join(f"--- {m.name}\n" + "".join(f"{line}\n" for _, line in m.console[-20:]) +
                         m.ask("troupe status; cat /proc/drbd; journalctl -n 40 -u trouped")
                         for m in (*self.nodes, self.client))

    def set_up(self) -> None:
        def prepare(node: vm.Machine) -> None:
            self.wait(f"{node.name} has booted", lambda: node.ask("echo up"))
            node.run(CREATE)

        for machine in (*self.nodes, self.client):
            machine.boot()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(prepare, self.nodes))
        first, second = self.nodes
        first.run(FORMAT)
        second.run(manual.join_command(JOIN, first.run(SETUP)))
        for node in self.nodes:
            node.run("sync")
        first.write("cluster.toml", (SOURCE / "conf/examples/drbd-nfs.toml").read_text())
        first.write("password", bmc.PASSWORD)
        first.run(APPLY)
        self.wait("the cluster is healthy", self.healthy, 10)
        self.client.write("writer.py", WRITER)
        self.client.run(f"{MOUNT}\nsetsid -f python3 writer.py >/dev/console 2>&1")
        self.wait_for_writes()

    def healthy(self) -> bool:
        answer = self.nodes[0].ask("grep -q 'Connected.*UpToDate/UpToDate' /proc/drbd 2>&- && troupe status --json")
        return bool(answer) and json.loads(answer).get("pending") == []

    def acknowledged(self) -> list[tuple[float, int]]:
        return [(at, int(found[1])) for at, line in self.client.console
                if (found := re.fullmatch(r"acknowledged (\d+)", line or ""))]

    def wait_for_writes(self) -> None:
        before = len(self.acknowledged())
        self.wait("the client writes", lambda: len(self.acknowledged()) >= before + 5, 0.5)

    def primary(self) -> vm.Machine:
        """Replays the kernels' messages, and checks that there were never two primaries."""
        primaries = set()
        for _, node, line in sorted(((at, n, line) for n in self.nodes for at, line in n.console), key=lambda e: e[0]):
            assert "Split-Brain" not in (line or ""), line
            if line is None or "role( Primary -> Secondary )" in line:
                primaries.discard(node)
            elif "role( Secondary -> Primary )" in line:
                primaries.add(node)
            assert len(primaries) <= 1, "both nodes were primary"
        return primaries.pop()

    def check_data(self) -> None:
        last = self.acknowledged()[-1][1]
        stored = self.primary().run("cat /srv/data/export/numbers").split()
        assert stored[:last + 1] == [str(n) for n in range(last + 1)], f"acknowledged 0 to {last}, stored {stored}"

    def check_copies(self) -> None:
        """DRBD's online verification compares all blocks."""
        primary = self.primary()
        start = len(primary.console)

        def said(words: str) -> list[str]:
            return [line for _, line in primary.console[start:] if line and words in line]

        for node in self.nodes:
            node.run("drbdadm net-options --verify-alg=crc32c data")
        primary.run("drbdadm verify data")
        self.wait("the copies are compared", lambda: said("Online verify done"))
        assert not said("Out of sync"), said("Out of sync")

    def filter(self, rules: str) -> None:
        subprocess.run(["nsenter", "-t", str(self.switch.holder.pid), "--net", "nft", rules], check=True)

    def fenced(self) -> set[str]:
        return {name for _, action, name in self.strip.acts if action == "off"}


def power_loss(pair: Pair) -> None:
    victim = pair.primary()
    victim.crash()
    pair.wait_for_writes()
    assert pair.fenced() <= {victim.name}
    victim.boot()


def outdated_secondary(pair: Pair) -> None:
    """The secondary misses writes and reboots. Then the primary loses power, and only the primary may serve again."""
    primary = pair.primary()
    secondary, = set(pair.nodes) - {primary}
    pair.filter("add table bridge lag; add chain bridge lag on { type filter hook forward priority 0; }; "
                f"add rule bridge lag on tcp dport {PORT} drop")
    pair.wait_for_writes()
    secondary.crash()
    pair.wait("the secondary runs again", lambda: secondary.on() and "ro:Secondary" in secondary.ask("cat /proc/drbd"))
    pair.wait_for_writes()
    assert re.search(r"oos:[1-9]", primary.run("cat /proc/drbd")), "the secondary has missed nothing"
    primary.crash()
    pair.filter("delete table bridge lag")
    pair.wait_for_writes()
    assert pair.primary() is primary
    primary.run("troupe cleanup")  # with the next fault, a node would count as flapping


def cut_link(pair: Pair) -> None:
    pair.switch.ip(*(f"link set {node.name} type bridge_slave isolated on" for node in pair.nodes))
    pair.wait_for_writes()
    assert len(pair.fenced()) == 1, pair.fenced()
    pair.switch.ip(*(f"link set {node.name} type bridge_slave isolated off" for node in pair.nodes))


def paused_guest(pair: Pair) -> None:
    victim = pair.primary()
    assert victim.process
    victim.process.send_signal(signal.SIGSTOP)
    pair.wait_for_writes()
    assert pair.fenced() == {victim.name}


def power_cut(pair: Pair) -> None:
    primary = pair.primary()
    secondary, = set(pair.nodes) - {primary}
    primary.crash()
    secondary.crash()
    secondary.boot()
    time.sleep(LATE)
    primary.boot()
    pair.wait_for_writes()
    assert not pair.fenced()


FAULTS = (power_loss, outdated_secondary, cut_link, paused_guest, power_cut)


def run(build: pathlib.Path, root: pathlib.Path, kernel: pathlib.Path, folder: pathlib.Path) -> None:
    prepare_root(root)
    debian_root.install_troupe(build, root)
    debian_root.chroot(root, DISABLE)
    debian_root.write(root, "/etc/drbd.d/data.res", RESOURCE)
    debian_root.write(root, "/etc/nfs.conf.d/failover.conf", NFS_CONF)
    debian_root.write(root, "/etc/sysctl.d/lab.conf", "kernel.printk = 7\n")  # DRBD's role changes reach the console
    with vm.private_network() as switch, contextlib.ExitStack() as cleanup:
        pair = Pair(vm.Image(root, kernel, folder), switch, cleanup)
        pair.set_up()
        for fault in FAULTS:
            print(f"{fault.__name__}:", flush=True)
            first = len(pair.acknowledged()) - 1
            pair.strip.acts.clear()
            fault(pair)
            pair.wait("the cluster is healthy", pair.healthy, 10)
            pair.wait_for_writes()
            pair.check_data()
            times = [at for at, _ in pair.acknowledged()[first:]]
            print(f"longest gap {max(b - a for a, b in zip(times, times[1:])):.1f} s; "
                  f"{len(pair.acknowledged())} writes acknowledged, none lost", flush=True)
        pair.check_copies()
