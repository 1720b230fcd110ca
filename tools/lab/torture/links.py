"""Partial network faults, as packet filter rules in the network namespace of the lab's switch."""
import subprocess

from ..cluster import Cluster
from ..network import Switch


class Links:
    def __init__(self, cluster: Cluster) -> None:
        assert isinstance(cluster.network, Switch)
        self.switch = cluster.network.holder.pid
        self.matches: dict[str, list[str]] = {}

    def drop(self, kind: str, *matches: str) -> None:
        """Replaces the rules of this kind of fault. Without matches, the fault ends."""
        self.matches[kind] = list(matches)
        script = ["add table bridge faults", "flush table bridge faults",
                  "add chain bridge faults filter { type filter hook forward priority 0; }",
                  *(f"add rule bridge faults filter {match} drop" for each in self.matches.values() for match in each)]
        subprocess.run(["nsenter", "-t", str(self.switch), "-n", "nft", "-f", "-"], input="\n".join(script) + "\n",
                       text=True, check=True)
