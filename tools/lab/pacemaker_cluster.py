"""Debian machines that run Pacemaker and Corosync under systemd, with sshd. Troupe is installed, but not configured.

The packages are installed once in a cached root directory, never on this computer. All machines share /lab, which has
the power strip's socket and a log of the agents' actions. Needs root.
"""
import concurrent.futures
import contextlib
import fcntl
import os
import pathlib
import shutil
import subprocess
import tempfile
import threading
import xml.etree.ElementTree as tree
from collections.abc import Iterator, Sequence

from . import debian_root, network, power
from .cluster import FENCE_AGENTS, SOURCE
from .debian_machine import DebianMachine
from .debian_root import write
from .waiting import wait_for

ROOT = SOURCE / os.environ.get("TROUPE_PACEMAKER_ROOT", "build-other/pacemaker")
PACKAGES = ("pacemaker", "pacemaker-cli-utils", "corosync", "resource-agents", "redis-server", "openssh-server",
            "python3", "corosync-qdevice", "corosync-qnetd", "sudo")
TIMEOUT = 300  # seconds for anything that is awaited
MASKED = ("redis-server.service", "apt-daily.timer", "apt-daily-upgrade.timer", "dpkg-db-backup.timer", "fstrim.timer",
          "e2scrub_all.timer", "e2scrub_reap.service", "logd.service", "console-getty.service")
COROSYNC = """totem {{
  version: 2
  cluster_name: lab
  token: {token}
}}
system {{
  move_to_root_cgroup: no
  sched_rr: no
}}
quorum {{
  provider: corosync_votequorum
  {quorum}
}}
nodelist {{
{nodes}}}
"""
QDEVICE = """device {
    model: net
    votes: 1
    net {
      host: arbiter
      tls: off
    }
  }"""
CIB = """<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
  <nvpair id="deadtime" name="dc-deadtime" value="8s"/>
  <nvpair id="action" name="stonith-action" value="off"/>
</cluster_property_set></crm_config>
<nodes/>
<resources>
  <primitive id="power" class="stonith" type="fence_pid"><instance_attributes id="power-params">
    <nvpair id="power-switch" name="switch" value="/lab/power.sock"/>
    <nvpair id="power-hosts" name="pcmk_host_list" value="{names}"/>
  </instance_attributes></primitive>
  {resources}
</resources>
<constraints>{constraints}</constraints>
</configuration><status/></cib>
"""
REDIS = """bind 0.0.0.0
dir /var/lib/redis
appendonly yes
replicaof no-such-master 6379
repl-diskless-sync-delay 0
protected-mode no
"""
SHELL_FUNCTIONS = "usr/lib/ocf/lib/heartbeat/ocf-shellfuncs"
LOG_ACTION = """case $__OCF_ACTION in start|stop|promote|demote)
  echo "$__OCF_ACTION $OCF_RESOURCE_INSTANCE $(uname -n)" >>/lab/actions
esac
"""


class Node(DebianMachine):
    """A machine with the interface that the power strip needs."""

    def __init__(self, name: str, image: Sequence[pathlib.Path], folder: pathlib.Path, cable: network.Cable):
        super().__init__(name, pathlib.Path(":".join(map(str, image))), folder, cable, cable.host)
        self.lock = threading.RLock()
        self.starter = concurrent.futures.ThreadPoolExecutor(1)  # a machine dies with the thread that started it

    def on(self) -> bool:
        return self.holder is not None

    def boot(self) -> None:
        with self.lock:
            self.starter.submit(self.power_on).result()

    def crash(self) -> None:
        with self.lock:
            self.cable.cut()
            self.power_off()

    def must(self, line: str) -> str:
        """The output of a shell command that must succeed."""
        done = self.run(line)
        assert done.returncode == 0, f"{self.name}: {line}: status {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout.strip()


def install_packages(more: Sequence[str] = ()) -> None:
    ROOT.parent.mkdir(parents=True, exist_ok=True)
    with open(f"{ROOT}.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        debian_root.prepare(ROOT, (*PACKAGES, *more))
        for name in ("corosync*", "pacemaker*"):  # start() enables them when all machines have booted
            for link in ROOT.glob(f"etc/systemd/system/*.wants/{name}"):
                link.unlink()


def fill_layer(layer: pathlib.Path, build: pathlib.Path) -> None:
    """The files that all machines have in addition to the packages."""
    libraries = [str(p.relative_to(ROOT)) for p in ROOT.glob("usr/lib/*-linux-*")]
    for directory in (*libraries, "lab", "etc/systemd/system"):
        (layer / directory).mkdir(parents=True)
    (layer / "lib").symlink_to("usr/lib")
    debian_root.install_troupe(build, layer)
    for library in layer.glob("usr/lib/*-linux-*/*"):
        if (ROOT / library.relative_to(layer)).exists():
            library.unlink()
    shutil.copy(FENCE_AGENTS / "fence_pid", layer / "usr/sbin")
    for unit in MASKED:
        (layer / "etc/systemd/system" / unit).symlink_to("/dev/null")
    write(layer, SHELL_FUNCTIONS, (ROOT / SHELL_FUNCTIONS).read_text() + LOG_ACTION)
    write(layer, "etc/redis/redis.conf", REDIS)
    write(layer, "root/.ssh/config", "StrictHostKeyChecking accept-new\nLogLevel error\n"
                                     "KexAlgorithms curve25519-sha256\n")  # the default needs much more CPU time
    key = layer / "root/.ssh/id_ed25519"
    subprocess.run([ROOT / "usr/bin/ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    shutil.copy(f"{key}.pub", layer / "root/.ssh/authorized_keys")


class PacemakerCluster:
    def __init__(self, build: pathlib.Path, names: Sequence[str] = ("n1", "n2", "n3"), qdevice: bool = False):
        """The machines are off. Files that are written to `layer` before start() appear on all of them.
        With `qdevice`, one more machine runs corosync-qnetd. It is in `arbiters`, not in `nodes`."""
        install_packages()
        with contextlib.ExitStack() as undo:
            self.folder = pathlib.Path(undo.enter_context(tempfile.TemporaryDirectory(prefix="troupe-pacemaker-")))
            self.layer, self.shared = self.folder / "layer", self.folder / "shared"
            fill_layer(self.layer, build)
            write(self.shared, "actions", "", 0o666)
            self.switch = network.Switch()
            undo.callback(self.switch.end)
            self.nodes = {name: Node(name, (self.layer, ROOT), self.folder / name, self.switch.cable(i))
                          for i, name in enumerate(names)}
            self.arbiters = [Node("arbiter", (self.layer, ROOT), self.folder / "arbiter",
                                  self.switch.cable(len(names)))] if qdevice else []
            for node in (*self, *self.arbiters):
                (node.folder / "shared").symlink_to(self.shared)
                undo.callback(node.starter.shutdown)
                undo.callback(node.crash)
            self.power = power.PowerStrip(self.shared / "power.sock", self.nodes)
            undo.callback(self.power.end)
            self.undo = undo.pop_all()

    def __iter__(self) -> Iterator[Node]:
        return iter(self.nodes.values())

    def __getitem__(self, name: str) -> Node:
        return self.nodes[name]

    def __enter__(self) -> "PacemakerCluster":
        return self

    def __exit__(self, *_: object) -> None:
        self.undo.close()

    def start(self, resources: str, constraints: str = "", token: int = 8) -> None:
        """Boots the machines with these CIB elements and the fence device `power`, and waits until they settle.
        `token` is in seconds. Its default tolerates a loaded computer."""
        nodes = "".join(f"  node {{\n    name: {n.name}\n    nodeid: {i}\n    ring0_addr: {n.address}\n  }}\n"
                        for i, n in enumerate(self, 1))
        quorum = QDEVICE if self.arbiters else f"two_node: {int(len(self.nodes) == 2)}"
        write(self.layer, "etc/corosync/corosync.conf", COROSYNC.format(nodes=nodes, quorum=quorum, token=1000 * token))
        write(self.layer, "etc/hosts",
              "127.0.0.1 localhost\n" + "".join(f"{n.address} {n.name}\n" for n in (*self, *self.arbiters)))
        write(self.layer, "root/cib.xml", CIB.format(names=" ".join(self.nodes), resources=resources,
                                                     constraints=constraints))
        for node in self.arbiters:
            node.boot()
            node.must("systemd-run -p RuntimeDirectory=corosync-qnetd corosync-qnetd -4 -f -s off")
        for node in self:
            node.boot()
            node.must("install -o hacluster -g haclient -m 600 /root/cib.xml /var/lib/pacemaker/cib")
        for unit in ("corosync", *(["corosync-qdevice"] if self.arbiters else []), "pacemaker"):
            for node in self:
                node.must(f"systemctl enable --now {unit}")
        self.settle()

    def status(self) -> tree.Element:
        """crm_mon's XML, from the first machine that is on."""
        return tree.fromstring(next(n for n in self if n.on()).run("crm_mon --output-as=xml").stdout or "<none/>")

    def settle(self) -> None:
        """Waits until the machines that are on are online, and Pacemaker has nothing left to do."""
        on = [n for n in self if n.on()]
        wait_for("the nodes are online", lambda: len(on) == len(self.status().findall(
            "nodes/node[@online='true'][@pending='false']")), TIMEOUT, 1, self.story)
        on[0].must(f"crm_resource --wait --timeout {TIMEOUT}s")

    def actions(self) -> list[str]:
        """Each start, stop, promote and demote of an OCF shell agent so far: "ACTION RESOURCE NODE"."""
        return (self.shared / "actions").read_text().splitlines()

    def story(self) -> str:
        line = "crm_mon -1rfA; troupe status; journalctl -n 30 -u corosync -u pacemaker -u trouped"
        return "\n".join([*(f"--- {n.name}\n{n.run(line).stdout}" for n in self if n.on()), *self.actions()])
