"""Machines of the lab as hosts of guests: each has a libvirtd, with an id and folders of its own."""
import pathlib
import uuid

from lab.cluster import Cluster, Node
from services import machines

RECIPE = "virtual-machines"  # in docs/recipes
AGENTS = pathlib.Path(__file__).with_name("resource.d")
OWN = ("/etc/libvirt", "/etc/ssh", "/var/cache", "/var/lib", "/var/log")
# There is no systemd, udev, polkit or virtlogd on these machines.
LIBVIRTD = 'auth_unix_ro = "none"\nauth_unix_rw = "none"\n'
QEMU = 'user = "root"\ngroup = "root"\nsecurity_driver = "none"\ndynamic_ownership = 0\nnamespaces = []\n' \
       'stdio_handler = "file"\n'
# The machines share root's home with the host, so their keys are in /etc/ssh. One key is that of all hosts and users.
SSH = "IdentityFile /etc/ssh/key\nUserKnownHostsFile /dev/null\n"
SSHD = "HostKey /etc/ssh/key\nAuthorizedKeysFile /etc/ssh/key.pub\nPasswordAuthentication no\nStrictModes no\n"


def launcher(folder: pathlib.Path) -> tuple[str, ...]:
    return *machines.launcher(folder), str(pathlib.Path(__file__).with_name("with-libvirtd"))


def install(c: Cluster) -> None:
    machines.install(c, dict.fromkeys(OWN, "root"))
    key = c.folder / "key"
    machines.say("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key))
    for n in c:
        ssh = machines.disk(n, "/etc/ssh")
        machines.say("cp", "-a", str(key), f"{key}.pub", str(ssh))
        (ssh / "ssh_config").write_text(SSH)
        (ssh / "ssh_known_hosts").write_text("* " + (ssh / "key.pub").read_text())
        machines.disk(n, "/var/log/libvirt").mkdir()
        machines.disk(n, "/var/log/calls").symlink_to(c.folder / "calls")  # one for all, see AGENTS
        etc = machines.disk(n, "/etc/libvirt")
        (etc / "libvirtd.conf").write_text(f'{LIBVIRTD}host_uuid = "{uuid.uuid4()}"\n')
        (etc / "qemu.conf").write_text(QEMU)
        (etc / "passwd").write_text("root:x:0:0::/root:/bin/sh\nlibvirt-qemu:x:64055:64055::/:/bin/false\n")
        (etc / "group").write_text("root:x:0:\nlibvirt-qemu:x:64055:\n")
        listen(n, n.cable.host)


def listen(node: Node, address: str) -> None:
    """From its next boot on."""
    machines.disk(node, "/etc/ssh/sshd_config").write_text(f"{SSHD}ListenAddress {address}\n")


def virsh(node: Node, *words: str) -> list[str] | None:
    """None: it has failed."""
    return machines.answer(*machines.beside(node.machine.first), "env", "LC_ALL=C", "virsh", "--quiet",
                           "--connect=qemu:///system", *words, patience=60)
