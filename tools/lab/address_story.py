"""Addresses on Debian's kernel. n1 is an emulated machine and the preferred holder; n2 and n3 are lab machines."""
import contextlib
import pathlib
import re
import shlex
import subprocess
from collections.abc import Callable

from . import address_client, guest
from .address_observer import IPV4, IPV6, Observer
from .cluster import Cluster
from .events import events

TOLERATE = 6  # seconds; emulation is slow, above all while it loads modules
PROBE_INTERVAL = 0.025  # seconds
SHELL_PORT = 514
RESOURCES = f"""
[resource.vip]
agent = "troupe:address"
params = {{ ip = "{IPV4}/24" }}
[resource.vip6]
agent = "troupe:address"
params = {{ ip = "{IPV6}/64", interface = "eth0" }}
[group.front]
members = ["vip", "vip6"]
[[location]]
resource = "front"
node = "n1"
score = 1000
"""
# The kernel loads the modules of nftables when they are first used, as on an installed system.
INIT = guest.SETUP + """mkdir /sbin
printf '#!/bin/sh\\nexec /bin/chroot /host /sbin/modprobe --dirname {kernel} "$@"\\n' > /sbin/modprobe
chmod +x /sbin/modprobe
mount -t devtmpfs dev /dev
exec nc -ll -p {port} -e /bin/chroot /host /bin/sh
"""


class Story:
    def __init__(self, c: Cluster, wire: Observer) -> None:
        self.c, self.wire, self.step = c, wire, guest.Steps(c)

    def ask(self, script: str) -> str | None:
        """The output of a shell script on n1. None if it fails, or if n1 does not answer."""
        done = subprocess.run(
            [*address_client.on_switch(self.c), "busybox", "nc", self.c["n1"].cable.host, str(SHELL_PORT)],
            input=f"exec 2>&1; PATH=/usr/sbin:/usr/bin; ({script}) </dev/null && echo SUCCESS; exit\n",
            capture_output=True, text=True, timeout=guest.LIMIT)
        return done.stdout.removesuffix("SUCCESS\n") if done.stdout.endswith("SUCCESS\n") else None

    def shell(self, script: str) -> str:
        output = self.ask(script)
        assert output is not None, f"failed on n1: {script}"
        return output

    def start_daemon(self) -> None:
        self.shell(f"{shlex.join(self.c['n1'].machine.program)} >/dev/console 2>&1 & echo $! > /run/trouped.pid")

    def signal_daemon(self, name: str) -> None:
        self.shell(f"kill -{name} $(cat /run/trouped.pid)")

    def rules(self) -> list[str]:
        """Without the contents of the sets, and without the addresses that identify the packets of a renewal."""
        return sorted(re.sub(r"127(\.\d+){3}", "", self.shell("nft --terse list ruleset")).splitlines())

    def n1_serves(self, what: str) -> None:
        self.wire.expect("n1")
        self.step(what, lambda: self.c["n2"].says()["health"] == "ok")
        self.wire.expect("n1")

    def form(self) -> None:
        self.step("n1 has booted", lambda: self.ask("true") is not None)
        self.start_daemon()
        for name in ("n2", "n3"):
            self.c[name].machine.boot()
        empty = self.c.config("", fencing="", tolerate=f"{TOLERATE}s")
        self.step("the cluster is formed", lambda: self.c["n2"].troupe("init", empty).status == 0)
        self.step("all nodes are online", lambda: self.c["n2"].says()["health"] == "ok")
        self.c["n2"].order("apply", self.c.config(RESOURCES, fencing="", tolerate=f"{TOLERATE}s"))
        self.n1_serves(f"n1 serves both addresses on Linux {self.shell('uname -r').strip()}")
        assert "nf_tables " in self.shell("cat /proc/modules")

    def keeps_serving(self, what: str, action: Callable[[], object]) -> None:
        first = self.wire.next_round()
        action()
        self.step(what, lambda: self.wire.rounds[-1] > self.wire.rounds[first] + 2 * TOLERATE)
        self.wire.expect_no_gap(first)

    def flush_firewall(self) -> None:
        before = self.rules()
        self.shell("nft flush ruleset")
        self.step("the firewall is flushed, and the rules are back", lambda: self.rules() == before)

    def fails_over(self, what: str, fault: Callable[[], object], repair: Callable[[], object]) -> None:
        def losses() -> int:
            return len(events(self.c["n2"], "node_lost", node="n1"))
        before = losses()
        self.c["n2"].order("cleanup", "--node", "n1")  # after three losses, n1 would be flapping and get no failback
        fault()
        holder = self.wire.expect("n2", "n3")
        self.step(f"{what}, and only {holder} answers", lambda: losses() > before)
        self.wire.expect(holder)
        repair()
        self.n1_serves("n1 has rejoined, and the addresses have failed back")

    def tell(self) -> None:
        self.form()
        self.keeps_serving("the lease is renewed without a gap", lambda: None)
        self.fails_over("n1 is cut from its peers", lambda: address_client.partition(self.c, "n1"),
                        lambda: address_client.heal(self.c))
        self.fails_over("the daemon is killed", lambda: self.signal_daemon("KILL"), self.start_daemon)
        self.keeps_serving("the repair has caused no gap", self.flush_firewall)
        self.fails_over("the daemon is frozen", lambda: self.signal_daemon("STOP"), lambda: self.signal_daemon("CONT"))


def run(c: Cluster, kernel: pathlib.Path) -> None:
    modules = next(kernel.glob("**/lib/modules/*"))
    base = modules.parents[2]
    if not (modules / "modules.dep").exists():
        subprocess.run(["depmod", "--basedir", base, modules.name], check=True)
    ramdisk = guest.initramfs(kernel, c.folder, init=INIT.format(kernel=base, port=SHELL_PORT))
    c.poll_interval = 0.2
    address_client.wire(c)
    with contextlib.ExitStack() as undo:
        n1 = guest.Guest(c["n1"], kernel, ramdisk)
        undo.callback(n1.crash)
        n1.boot()
        Story(c, undo.enter_context(Observer(c, [IPV4, IPV6], PROBE_INTERVAL, guest.LIMIT))).tell()
