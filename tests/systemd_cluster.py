"""A lab cluster whose machines boot a real systemd, optionally with podman or Docker."""
import subprocess

import pytest

import container_engines as engines
from lab import systemd_machine
from lab.cluster import Answer
from services import machines, systemd


class SystemdCluster:
    """Nodes are given by name. `RECORD WORD` in a unit appends a line to records()."""

    def __init__(self, make_lab, units, names=("n1", "n2"), engine=None, first=""):
        if reason := systemd_machine.check_possible():
            pytest.skip(reason)
        if reason := engine and engines.missing(engine):
            pytest.skip(reason)
        self.engine = engine
        self.lab = c = make_lab(names=names)
        self.record_file, self.alert_file = c.folder / "records", c.folder / "alerts"
        self.record_file.touch()
        self.alert_file.touch()
        record = self.script("record", f'echo "$1" >>{self.record_file}')
        self.script("alert", f'echo "$CRM_alert_event $CRM_alert_finding $CRM_alert_node" >>{self.alert_file}')
        units = {name: text.replace("RECORD", str(record)) for name, text in units.items()}
        machines.install(c, dict.fromkeys(engines.DIRECTORIES.get(engine, ()), "root"))
        if engine:
            units |= {**engines.units(engine),
                      "machine.target.d/engine.conf": "[Unit]\nWants=dbus.service docker.socket docker.service\n"}
        c.resource_agents.append(c.folder / "agents")
        for n in c:
            n.write_config()
            systemd.install(n, units)
            for path, text in engines.FILES.get(engine, {}).items():
                machines.disk(n, path).write_text(text)
        c.form(self.config(first))

    def script(self, name, text):
        path = self.lab.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/sh\n{text}\n")
        path.chmod(0o755)
        return path

    def config(self, resources):
        path = self.lab.config(f'[alert.file]\nprogram = "{self.lab.folder}/alert"\n{resources}', tolerate="5s")
        path.write_text(path.read_text().replace("[cluster]\n", "[cluster]\nstickiness = 100\n"))
        return path

    def import_image(self, program, more=None):
        """An image with a shell, whose /bin/serve is this script. `more` has other scripts, by their paths."""
        root = self.lab.folder / "image"
        engines.write_image(root, {"bin/serve": program, **(more or {})})
        for n in self.lab:
            tried = self.try_run(n.name, f"{engines.import_command(self.engine, root)} && "
                                         f"{engines.trial_command(self.engine)}")
            if tried.status != 0:
                pytest.skip(f"{self.engine} cannot run a container here: {tried.err}")

    def try_run(self, node, command):
        def init():
            pids = machines.read(f"{self.lab[node].machine.cgroup}/init.scope/cgroup.procs").split()
            return next((pid for pid in pids if machines.read(f"/proc/{pid}/comm") == "systemd\n"), None)
        pid = self.lab.wait(f"systemd runs on {node}", init)
        return Answer(subprocess.run([*machines.beside(pid), "--cgroup", "sh", "-c", command], capture_output=True,
                                     text=True, timeout=120, env={"PATH": f"{self.lab.bin}:/usr/sbin:/usr/bin"}))

    def run(self, node, command):
        answer = self.try_run(node, command)
        assert answer.status == 0, f"{command}: {answer}"
        return answer.out.strip()

    def is_active(self, node, unit):
        return self.try_run(node, f"systemctl is-active '{unit}'").status == 0

    def apply(self, resources, **holders):
        self.run("n1", f"troupe apply {self.config(resources)}")
        self.await_holders(**holders)

    def await_holders(self, **holders):
        expected = {name: [node] for name, node in holders.items()}
        self.lab.wait(f"the holders are {expected}", lambda: self.lab.holders() == expected)

    def await_order(self, units):
        """On n1, of units that the daemon orders only after their start."""
        def are_ordered():
            shown = self.run("n1", f"systemctl show --property=Before '{units}'")
            return all("trouped.service" in each for each in shown.split("\n\n"))
        self.lab.wait(f"{units} stops after the daemon", are_ordered)

    def shut_down(self, node):
        """What `reboot` does, up to the loss of power."""
        self.run(node, "systemctl start --job-mode=replace-irreversibly shutdown.target")
        self.lab[node].machine.crash()

    def records(self):
        return self.record_file.read_text().split()

    def fenced(self):
        return [node for _, action, node in self.lab.power.acts if action == "off"]
