"""Lab machines that boot systemd, for recipes whose resources are units."""
import pathlib
import re
from typing import Any

from lab import systemd_machine

from . import machines

NODE = str(pathlib.Path(__file__).with_name("systemd-node"))
TARGET = "[Unit]\nDefaultDependencies=no\n"


def install(node: Any, units: dict[str, str]) -> None:
    """From its next boot, the machine runs trouped as a unit. `units` has the text of other units and drop-ins."""
    programs, config = node.cluster.bin, node.folder / "node.toml"
    # systemd sees the machine's cgroup as the root.
    config.write_text(re.sub(r"(?m)^cgroup = .*", 'cgroup = "/sys/fs/cgroup/troupe"', config.read_text()))
    files = {**{f"{name}.target": TARGET for name in systemd_machine.TARGETS},
             "machine.target": f"{TARGET}Wants=trouped.service\n",
             "trouped.service": (programs / "trouped.service").read_text(),
             "trouped.service.d/lab.conf": f"[Service]\nExecStart=\nExecStart={programs}/trouped --config {config}\n"
                                           f"StandardError=append:{node.machine.log}\n",
             **units}
    for name, text in files.items():
        path = node.folder / "units" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    node.machine.program = [*machines.launcher(node.folder), NODE, str(node.machine.cgroup), str(node.folder / "units")]
