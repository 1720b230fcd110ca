"""Compares the lab's watchdog model with Linux's softdog and i6300esb drivers, with and without nowayout."""
import concurrent.futures
import pathlib
import subprocess
import sys

from lab import debian_root, guest
from lab.cluster import SOURCE

from . import drbd, vm

PROBE = pathlib.Path(__file__).with_name("watchdog_probe.py")
DRIVERS = {"softdog": (), "i6300esb": ("-device", "i6300esb")}
INIT = '#!/bin/sh\n/sbin/modprobe "$1" nowayout="$2" && /usr/bin/python3 /probe.py /dev/watchdog\n'
MODEL = """import os, subprocess, sys
from lab import watchdog
subprocess.run(["mount", "-t", "tmpfs", "run", "/run"], check=True)
if sys.argv[2] == "1":
    watchdog.NOWAYOUT.touch()
watchdog.Watchdog(reset=lambda: os._exit(0))
subprocess.run([sys.executable, sys.argv[1], watchdog.DEVICE])
"""
LAST_LINE = {"0": "probe: alive because a plain close feeds the device", "1": "probe: disable: EBUSY"}


def model_results(nowayout: str) -> list[str]:
    return subprocess.check_output(["unshare", "--mount", "--pid", "--fork", "--kill-child", sys.executable, "-c",
                                    MODEL, PROBE, nowayout], cwd=SOURCE / "tools", text=True).splitlines()


def driver_results(machine: vm.Machine) -> list[str]:
    machine.boot()
    machine.reader.join(guest.LIMIT)
    machine.crash()
    return [line for _, line in machine.console if line and line.startswith("probe: ")]


def run(_build: pathlib.Path, root: pathlib.Path, kernel: pathlib.Path, folder: pathlib.Path) -> None:
    drbd.prepare_root(root)
    debian_root.write(root, "/probe.py", PROBE.read_text())
    debian_root.write(root, "/probe", INIT, 0o755)
    image = vm.Image(root, kernel, folder)
    with vm.private_network() as switch, concurrent.futures.ThreadPoolExecutor() as pool:
        for nowayout, last in LAST_LINE.items():
            machines = [vm.Machine(driver + nowayout, f"10.0.0.{i}", image, switch, ("/probe", driver, nowayout), extra)
                        for i, (driver, extra) in enumerate(DRIVERS.items(), 1)]
            results = pool.map(driver_results, machines)
            model = model_results(nowayout)
            assert model[-1] == last, model
            for driver, real in zip(DRIVERS, results):
                assert real == model, f"{driver}: {real}\nthe model: {model}"
                print(f"{driver} with nowayout={nowayout} matches the model in {len(real)} checks", flush=True)
