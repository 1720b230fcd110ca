"""A lab machine with Docker, whose containers are units as kolla-ansible makes them."""
import dataclasses
import pathlib
import shlex
import subprocess

from lab import debian_root, network
from openstack_lab.node import Node

from . import roots

CONFIG_DIRECTORY = "/var/lib/kolla/config_files"
UNIT = """[Unit]
Requires=docker.service
After=docker.service
[Service]
ExecStart=/usr/bin/docker start -a {name}
ExecStop=/usr/bin/docker stop {name} -t 10
SuccessExitStatus=143
Restart=always
RestartSec=11
[Install]
WantedBy=multi-user.target
"""


@dataclasses.dataclass(frozen=True)
class Container:
    command: str
    files: dict[str, str] = dataclasses.field(default_factory=dict)  # in CONFIG_DIRECTORY
    options: tuple[str, ...] = ()  # of `docker create`


def unit_of(container: str) -> str:
    return f"kolla-{container}-container.service"


class NonlocalBind(network.Cable):
    """Sets kolla's sysctl from outside at each boot, because a machine cannot write to /proc/sys."""

    def connect(self, pid: int) -> None:
        subprocess.run(["nsenter", "-t", str(pid), "-n", "sysctl", "-q", "net.ipv4.ip_nonlocal_bind=1"], check=True)
        super().connect(pid)


class Host(Node):
    def __init__(self, name: str, number: int, directory: pathlib.Path, switch: network.Switch) -> None:
        super().__init__(name, f"{switch.PREFIX}{number}", [roots.HOST], directory, switch)
        self.cable = NonlocalBind(switch, number)
        (directory / "shared").mkdir()
        debian_root.write(directory / "written", "/etc/hosts", f"127.0.0.1 localhost\n{self.address} {name}\n")
        self.deployed: dict[str, Container] = {}

    def import_image(self) -> None:
        with subprocess.Popen(roots.image_archive(), stdout=subprocess.PIPE) as archive:
            subprocess.run(self.entering("/usr/bin/docker import - kolla"), stdin=archive.stdout,
                           stdout=subprocess.DEVNULL, check=True)
        assert archive.returncode == 0, "tar cannot read the image"

    def containers(self) -> set[str]:
        """Including those that are stopped."""
        return set(self.script("docker ps --all --format '{{.Names}}'").split())

    def deploy(self, name: str, container: Container) -> None:
        """Creates the container, unless it exists unchanged."""
        if name in self.containers():
            if self.deployed[name] == container:
                return
            self.script(f"systemctl stop {unit_of(name)}; docker rm {name}")
        directory = f"/etc/kolla/{name.replace('_', '-')}"
        for file, text in container.files.items():
            debian_root.write(self.path(directory), file, text, 0o755)
        debian_root.write(self.path("/etc/systemd/system"), unit_of(name), UNIT.format(name=name))
        self.script(f"docker create --name {name} --network host --volume {directory}:{CONFIG_DIRECTORY}:ro "
                    f"{shlex.join(container.options)} kolla dumb-init --single-child -- {container.command}\n"
                    f"systemctl enable --now {unit_of(name)}")
        self.deployed[name] = container
