"""A BMC for one machine: OpenIPMI's ipmi_sim, wired to the lab's power strip."""
import contextlib
import pathlib
import subprocess
import uuid
from collections.abc import Iterator, Sequence

from lab import debian_root, power

USER, PASSWORD = "troupe", "lab-password"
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
