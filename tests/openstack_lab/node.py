"""A Debian machine that the lab's power strip can switch."""
import concurrent.futures
import json
import os
import pathlib
import threading
from typing import Any

from lab import network
from lab.debian_machine import DebianMachine
from services.machines import read

FIRMWARE = 15  # seconds from power-on by the BMC to the boot, so that a failover cannot rely on the node's return


class Node(DebianMachine):
    def __init__(self, name: str, address: str, layers: list[pathlib.Path], directory: pathlib.Path,
                 switch: network.Switch) -> None:
        """`layers`: the read-only directories of the root filesystem, the uppermost first."""
        cable = switch.cable(int(address.rpartition(".")[2]))
        super().__init__(name, pathlib.Path(":".join(map(str, layers))), directory, cable, address)
        self.lock = threading.RLock()
        self.off = threading.Event()
        self.off.set()
        # A machine dies with the thread that started it, so one lasting thread does all the switching.
        self.worker = concurrent.futures.ThreadPoolExecutor(1)

    def on(self) -> bool:
        return not self.off.is_set()

    def boot(self, delay: float = FIRMWARE) -> "concurrent.futures.Future[None]":
        self.off.clear()
        return self.worker.submit(lambda: None if self.off.wait(delay) else self.power_on())

    def crash(self) -> None:
        self.off.set()
        self.worker.submit(self.power_off).result()

    def script(self, text: str) -> str:
        done = self.run(f"set -e\n{text}")
        assert done.returncode == 0, (f"a script failed on {self.name}:\n{done.stdout[-2000:]}{done.stderr[-4000:]}"
                                      f"{self.run('journalctl --lines 40').stdout}")
        return done.stdout

    def troupe(self, command: str) -> Any:
        """The command's JSON output. It is empty while the machine is off or booting."""
        booted = read(f"/proc/{self.first}/comm") == "systemd\n"
        return json.loads(booted and self.run(f"troupe {command} --json").stdout or "{}")

    def has_address(self, address: str) -> bool:
        return f"|-- {address}\n" in read(f"/proc/{self.first}/net/fib_trie")

    def processes(self, resource: str) -> set[int]:
        """The host's process IDs of a service. For a unit, Troupe's own cgroup holds only its systemctl calls."""
        group = f"troupe/{self.name}/galera.slice" if resource == "galera" else f"system.slice/{resource}.service"
        return {int(pid) for path, _, _ in os.walk(self.cgroup / group) for pid in read(f"{path}/cgroup.procs").split()}
