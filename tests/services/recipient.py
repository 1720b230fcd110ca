"""An alert as in docs/guide/monitor.md, whose program records each call."""
import pathlib
from typing import NamedTuple

from lab import cluster


class Message(NamedTuple):
    sender: str = ""  # the machine and its boot. The other fields are the variables CRM_alert_*
    timestamp: str = ""
    node_sequence: str = ""
    event: str = ""
    severity: str = ""
    node: str = ""
    rsc: str = ""
    task: str = ""
    device: str = ""
    checked_from: str = ""
    finding: str = ""
    name: str = ""
    outage: str = ""
    outage_state: str = ""
    resources: str = ""
    repeats: str = ""
    text: str = ""

    def __str__(self) -> str:
        return f"{self.timestamp} {self.event}: {self.text}"


# One write for each call, so that the calls of several nodes do not mix. The start of process 1 identifies the boot.
PROGRAM = """#!/bin/sh
printf '%s\\0' "$(uname -n) $(cut -d ' ' -f 22 /proc/1/stat)" {variables} >> {log}
"""


class Recipient:
    def __init__(self, directory: pathlib.Path) -> None:
        self.program, self.log = directory / "alert", directory / "alerts"
        variables = " ".join(f'"$CRM_alert_{name}"' for name in Message._fields[1:])
        self.program.write_text(PROGRAM.format(variables=variables, log=self.log))
        self.program.chmod(0o755)
        self.log.touch()

    def config(self) -> str:
        return (f'[alert.pager]\nprogram = {cluster.toml(self.program)}\n'
                'min-severity = "warning"\nfold-repeats = "10m"\n')

    def messages(self) -> list[Message]:
        """In the order of their arrival."""
        fields, size = self.log.read_text(errors="replace").split("\0")[:-1], len(Message._fields)
        return [Message(*fields[at:at + size]) for at in range(0, len(fields) - size + 1, size)]
