"""A lab cluster whose machines boot a real systemd, optionally with podman."""
import shutil
import subprocess

import pytest

from lab import systemd_machine
from lab.cluster import Answer
from services import machines, systemd

PODMAN_FILES = {
    "storage.conf": '[storage]\ndriver = "vfs"\nrunroot = "/run/containers/storage"\n'
                    'graphroot = "/var/lib/containers/storage"\n',
    "policy.json": '{"default": [{"type": "insecureAcceptAnything"}]}',
    # The lab's machines have no journal, and may not raise their limits.
    "containers.conf": '[containers]\nlog_driver = "none"\npids_limit = 0\n'
                       'default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]\n'
                       '[engine]\nruntime = "runc"\nevents_logger = "none"\n'
                       '[network]\nnetwork_config_dir = "/run/cni"\n',
}
IMAGE = "localhost/test"


class SystemdCluster:
    """Nodes are given by name. `RECORD WORD` in a unit appends a line to records()."""

    def __init__(self, make_lab, units, names=("n1", "n2"), podman=False):
        if reason := systemd_machine.check_possible():
            pytest.skip(reason)
        if podman and not all(map(shutil.which, ("podman", "runc", "busybox", "dbus-daemon"))):
            pytest.skip("needs podman, runc, busybox-static and dbus")
        self.lab = c = make_lab(names=names)
        self.record_file, self.alert_file = c.folder / "records", c.folder / "alerts"
        self.record_file.touch()
        self.alert_file.touch()
        record = self.script("record", f'echo "$1" >>{self.record_file}')
        self.script("alert", f'echo "$CRM_alert_event $CRM_alert_finding $CRM_alert_node" >>{self.alert_file}')
        units = {name: text.replace("RECORD", str(record)) for name, text in units.items()}
        machines.install(c, dict.fromkeys(("/etc/containers", "/var/lib") if podman else (), "root"))
        if podman:
            units |= {**systemd_machine.units_of_this_computer(["dbus.service", "dbus.socket"]),
                      "machine.slice": "[Slice]\n", "trouped.service.d/dbus.conf": "[Unit]\nWants=dbus.service\n"}
        c.resource_agents.append(c.folder / "agents")
        for n in c:
            n.write_config()
            systemd.install(n, units)
            for name, text in PODMAN_FILES.items() if podman else ():
                machines.disk(n, f"/etc/containers/{name}").write_text(text)
        c.form(self.config(""))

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

    def import_image(self, program):
        """An image with a shell, whose /bin/serve is this script."""
        root = self.script("image/bin/serve", program).parents[1]
        shutil.copy(shutil.which("busybox"), root / "bin")
        for name in ("sh", "sleep"):
            (root / "bin" / name).symlink_to("busybox")
        for n in self.lab:
            self.run(n.name, f"tar -C {root} -c . | podman import --quiet - {IMAGE}")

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

    def shut_down(self, node):
        """What `reboot` does, up to the loss of power."""
        self.run(node, "systemctl start --job-mode=replace-irreversibly shutdown.target")
        self.lab[node].machine.crash()

    def records(self):
        return self.record_file.read_text().split()

    def fenced(self):
        return [node for _, action, node in self.lab.power.acts if action == "off"]
