"""BMCs for lab machines: OpenIPMI's ipmi_sim, wired to the lab's power strip."""
import contextlib
import pathlib
import shutil
import subprocess
import uuid
from collections.abc import Iterator, Sequence

from . import debian_root, network, power
from .cluster import toml

USER, PASSWORD = "troupe", "lab-password"
PACKAGES = {"ipmi_sim": "openipmi", "socat": "socat", "ipmitool": "ipmitool", "fence_ipmilan": "fence-agents"}
FIRST_HOST = 201  # of the BMCs' addresses in the network of a switch
CONFIG = """name "bmc"
set_working_mc 0x20
startlan 1
  addr {address} 623
  priv_limit admin
  allowed_auths_admin md5
  guid {guid}
endlan
chassis_control "{control}"
user 2 true "{user}" "{password}" admin 10 md5
"""
COMMANDS = "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 1 1 0 0x80 0 0\nmc_enable 0x20\n"
CONTROL = """#!/bin/sh
strip() {{ printf '%s\\n{name}\\n' "$1" | socat -t 60 - UNIX-CONNECT:{strip}; }}
case "$*" in
  "get power") strip status | sed -n 's/^Status: ON/power:1\\n/p; s/^Status: OFF/power:0\\n/p' ;;
  "set power 0") strip off >/dev/null ;;
  "set power 1") strip on >/dev/null ;;
  *) exit 1 ;;
esac
"""


@contextlib.contextmanager
def serving(name: str, address: str, strip: power.PowerStrip, folder: pathlib.Path,
            wrapper: Sequence[str] = ()) -> Iterator[None]:
    debian_root.write(folder, "control", CONTROL.format(name=name, strip=strip.path), 0o755)
    debian_root.write(folder, "commands", COMMANDS)
    debian_root.write(folder, "lan.conf", CONFIG.format(address=address, guid=uuid.uuid4().hex, user=USER,
                                                        password=PASSWORD, control=folder / "control"))
    with subprocess.Popen([*wrapper, "setpriv", "--pdeathsig", "KILL", "ipmi_sim", "-n", "-c", folder / "lan.conf",
                           "-f", folder / "commands", "-s", folder], stdout=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.kill()


def missing() -> str | None:
    """Why machines that use this computer's programs cannot fence each other with a Rack. None if they can."""
    absent = [package for program, package in PACKAGES.items()
              if not shutil.which(program) and not shutil.which(program, path="/usr/sbin")]
    return f"needs the packages {', '.join(absent)}" if absent else None


class Rack(contextlib.ExitStack):
    """A BMC for each machine of the power strip. The BMCs listen inside the switch, which has no route to elsewhere."""

    def __init__(self, switch: network.Switch, strip: power.PowerStrip, folder: pathlib.Path):
        super().__init__()
        self.switch = switch
        self.addresses = {name: f"{switch.PREFIX}{i}" for i, name in enumerate(strip.machines, FIRST_HOST)}
        switch.ip("link set br0 address 02:00:00:00:00:fb")  # it would otherwise change with each cable
        with contextlib.ExitStack() as undo:
            for name, address in self.addresses.items():
                self.plug_in(name)
                undo.enter_context(serving(name, address, strip, folder / name,
                                           ["nsenter", "-t", str(switch.holder.pid), "-n"]))
            self.push(undo.pop_all())

    def __enter__(self) -> "Rack":
        return self

    def plug_in(self, name: str) -> None:
        self.switch.ip(f"addr add {self.addresses[name]}/32 dev br0", f"route replace {self.switch.PREFIX}0/24 dev br0")

    def unplug(self, name: str) -> None:
        """The BMC of this machine answers nothing any more, not even ARP."""
        self.switch.ip(f"addr del {self.addresses[name]}/32 dev br0")

    def params(self, name: str) -> dict[str, str]:
        """Of fence_ipmilan."""
        return {"ip": self.addresses[name], "username": USER, "password": PASSWORD, "lanplus": "1", "cipher": "3"}

    def devices(self, keys: str = "") -> str:
        """The sections [fence.bmc-NODE] for cluster.toml, each with these further lines."""
        return "".join(f'[fence.bmc-{name}]\nagent = "fence_ipmilan"\ntargets = ["{name}"]\n{keys}'
                       + "".join(f"params.{key} = {toml(value)}\n" for key, value in self.params(name).items())
                       for name in self.addresses)
