"""Machines of the lab as hosts of guests: each has a libvirtd, with an id and folders of its own."""
import pathlib
import uuid

from lab.cluster import Cluster, Node
from services import machines, manual

RECIPE = "virtual-machines"  # in docs/recipes
AGENTS = pathlib.Path(__file__).with_name("resource.d")
OWN = ("/etc/libvirt", "/var/cache", "/var/lib", "/var/log")
# There is no systemd, udev, polkit or virtlogd on these machines.
LIBVIRTD = 'auth_unix_ro = "none"\nauth_unix_rw = "none"\n'
QEMU = 'user = "root"\ngroup = "root"\nsecurity_driver = "none"\ndynamic_ownership = 0\nnamespaces = []\n' \
       'stdio_handler = "file"\n'


def launcher(folder: pathlib.Path) -> tuple[str, ...]:
    return *machines.launcher(folder), str(pathlib.Path(__file__).with_name("with-libvirtd"))


def install(c: Cluster) -> None:
    machines.install(c, dict.fromkeys(OWN, "root"))
    for n in c:
        machines.disk(n, "/var/log/libvirt").mkdir()
        machines.disk(n, "/var/log/calls").symlink_to(c.folder / "calls")  # one for all, see AGENTS
        etc = machines.disk(n, "/etc/libvirt")
        (etc / "qemu.conf").write_text(QEMU)
        (etc / "passwd").write_text("root:x:0:0::/root:/bin/sh\nlibvirt-qemu:x:64055:64055::/:/bin/false\n")
        (etc / "group").write_text("root:x:0:\nlibvirt-qemu:x:64055:\n")
        listen(n, n.cable.host)


def listen(node: Node, address: str) -> None:
    """From its next boot on."""
    machines.disk(node, "/etc/libvirt/libvirtd.conf").write_text(
        f'{manual.blocks(RECIPE)[1]}{LIBVIRTD}listen_addr = "{address}"\nhost_uuid = "{uuid.uuid4()}"\n')


def virsh(node: Node, *words: str) -> list[str] | None:
    """None: it has failed."""
    return machines.answer(*machines.beside(node.machine.first), "env", "LC_ALL=C", "virsh", "--quiet",
                           "--connect=qemu:///system", *words, patience=60)
