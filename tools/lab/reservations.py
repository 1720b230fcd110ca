"""A disk with persistent reservations that machines of the lab share. Debian's fence_scsi and fence_mpath run
unchanged, and call `sg_persist` beside this file in place of the real programs. Needs root, and a switch.
"""
import itertools
import os
import pathlib
import stat

from .cluster import Cluster

STAND_IN = pathlib.Path(__file__).with_name("sg_persist")


def missing() -> str:
    """Why there can be none; empty: there can."""
    if os.geteuid() != 0:
        return "it needs root"
    return "" if os.path.exists("/usr/sbin/fence_scsi") else "fence-agents is not installed"


class Disk:
    def __init__(self, cluster: Cluster) -> None:
        self.path = cluster.folder / "disk"
        os.mknod(self.path, stat.S_IFBLK, os.makedev(0, 0))  # the agents want a block device; this one leads nowhere
        self.state = cluster.folder / "disk.state"
        self.state.mkdir()
        (self.state / "story").touch()
        self.hosts: dict[str, str] = {n.name: n.cable.host for n in cluster}

    def registered(self) -> list[str]:
        return [name for name, host in self.hosts.items() if (self.state / f"key.{host}").exists()]

    def story(self) -> list[tuple[str, str]]:
        """(node, "registers" | "preempts" | "writes" | "refused"), in the order in which the disk saw it."""
        names = {host: name for name, host in self.hosts.items()}
        lines = (line.split() for line in (self.state / "story").read_text().splitlines())
        return [(names[host], what) for host, what in lines]

    def writers(self) -> list[str]:
        """One after the other: two that write at the same time are here again and again."""
        return [node for node, _ in itertools.groupby(node for node, what in self.story() if what == "writes")]

    def forget(self) -> None:
        """All keys and the reservation, as when it has lost its power."""
        for file in [*self.state.glob("key.*"), self.state / "holder"]:
            file.unlink()

    def deaf(self, node: str, so: bool = True) -> None:
        """It takes no key from that node."""
        mark = self.state / f"deaf.{self.hosts[node]}"
        if so:
            mark.touch()
        else:
            mark.unlink()
