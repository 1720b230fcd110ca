"""Records which machines answer for virtual IPs on the lab's switch, whatever their interfaces show. Needs root.

The verdicts use the order of frames and the numbers of rounds, not times, so they hold on a busy computer. Two machines
that answer at once take turns in that order: n1, n2, n1, n2. A failover is n1, n2.
"""
import itertools
import pathlib
import subprocess
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from .address_client import switch_of
from .cluster import DEADLINE, Cluster

IPV4, IPV6 = "10.66.0.200", "fd00:66::200"  # free addresses in the observer's networks
INTERVAL = 0.005  # seconds between rounds
CABLE = 100  # gives the observer 10.66.0.101
PROBES = pathlib.Path(__file__).with_name("address_probes.py")
MAX_SHOWN = 12  # items of a list in a failure message


class Claim(NamedTuple):
    """A frame with the virtual IP as its sender."""
    kind: str  # "tcp" or "neighbour" for an answer, "announcement", or "other"
    node: str
    round: int


class Observer:
    """Probes `ips` within a `with` block. expect() is for IPs that move together."""

    def __init__(self, cluster: Cluster, ips: Sequence[str], interval: float = INTERVAL, limit: float = DEADLINE,
                 macs: dict[str, str] | None = None) -> None:
        """`limit`: seconds for each wait. `macs`: by machine, if the IPs are not on its first interface."""
        self.cluster, self.interval, self.limit = cluster, interval, limit
        self.cable = switch_of(cluster).cable(CABLE)
        self.names = {macs[node.name] if macs else node.cable.mac: node.name for node in cluster}
        self.rounds: list[float] = []  # when each began, by time.monotonic()
        self.claims: dict[str, list[Claim]] = {ip: [] for ip in ips}  # in the order of their arrival
        self.expected: list[str] = []  # the holders so far

    def __enter__(self) -> "Observer":
        self.process = subprocess.Popen(
            ["unshare", "--net", sys.executable, "-I", "-S", PROBES, str(self.interval), self.cable.mac,
             self.cable.host, ",".join(self.names), ",".join(self.claims)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert self.process.stdin and self.process.stdout
        assert self.process.stdout.readline() == "unplugged\n", "the observer did not start"
        self.cable.connect(self.process.pid)
        print("plugged", file=self.process.stdin, flush=True)
        self.reader = threading.Thread(target=self._collect, daemon=True)
        self.reader.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.process.terminate()
        self.reader.join()
        self.process.communicate()
        self.cable.remove()

    def _collect(self) -> None:
        assert self.process.stdout
        for line in self.process.stdout:
            kind, *words = line.split()
            if kind == "round":
                self.rounds.append(float(words[0]))
            else:
                self.claims[words[0]].append(Claim(kind, self.names.get(words[1], words[1]), int(words[2])))

    def next_round(self) -> int:
        """Waits for a round that begins after this call, and returns its number."""
        now = time.monotonic()
        self.cluster.wait("the observer probes", lambda: self.rounds and self.rounds[-1] > now, self.limit)
        return len(self.rounds) - 1

    def since(self, ip: str, first_round: int) -> list[Claim]:
        return [claim for claim in self.claims[ip] if claim.round >= first_round]

    def holders(self, ip: str) -> list[str]:
        """The machines that have claimed `ip`, with one entry for each turn."""
        return [node for node, _ in itertools.groupby(claim.node for claim in self.claims[ip])]

    def answering(self, first_round: int) -> set[str]:
        """The machines that have answered both kinds of probe for every IP since that round."""
        seen = [{(claim.node, claim.kind) for claim in self.since(ip, first_round)} for ip in self.claims]
        return {node for node in self.names.values() if all({(node, "tcp"), (node, "neighbour")} <= s for s in seen)}

    def expect(self, *candidates: str) -> str:
        """Waits until one of these machines answers, and returns it.

        Fails unless the results of all calls so far are the only holders that there were, each in one turn.
        """
        first = self.next_round()
        holder: str = min(self.cluster.wait(f"{' or '.join(candidates)} answers for {', '.join(self.claims)}",
                                            lambda: self.answering(first) & set(candidates), self.limit))
        if self.expected[-1:] != [holder]:
            self.expected.append(holder)
        self.next_round()  # a former holder that still answers gets another turn
        for ip in self.claims:
            turns = self.holders(ip)
            assert turns == self.expected, (
                f"{ip} was claimed in {len(turns)} turns, by {turns[:MAX_SHOWN]}; expected {self.expected}")
        return holder

    def expect_silence(self, rounds: int = 20) -> None:
        """Waits until no machine has claimed any IP for this many rounds."""
        self.cluster.wait("no machine answers", lambda: len(self.rounds) > rounds and not any(
            self.since(ip, len(self.rounds) - rounds) for ip in self.claims), self.limit)

    def expect_no_gap(self, first_round: int) -> None:
        """The last holder has answered every SYN since that round."""
        end = self.next_round()
        self.expect(self.expected[-1])
        for ip in self.claims:
            answered = {claim.round for claim in self.since(ip, first_round) if claim.kind == "tcp"}
            missed = [number for number in range(first_round, end) if number not in answered]
            assert not missed, f"{ip} missed {len(missed)} of the rounds {first_round} to {end}: {missed[:MAX_SHOWN]}"

    def announcements(self, ip: str, first_round: int = 0) -> list[int]:
        """The rounds in which `ip` was announced."""
        return sorted({claim.round for claim in self.since(ip, first_round) if claim.kind == "announcement"})

    def shared_rounds(self, ip: str) -> set[int]:
        """The rounds whose SYNs several machines have answered."""
        nodes = defaultdict(set)
        for claim in self.claims[ip]:
            if claim.kind == "tcp":
                nodes[claim.round].add(claim.node)
        return {number for number, names in nodes.items() if len(names) > 1}

    def shared_seconds(self, ip: str) -> float:
        """For how long several machines have answered. A single round does not count: a move can fall into it."""
        shared = self.shared_rounds(ip)
        return sum(self.rounds[number] - self.rounds[number - 1] for number in shared if number - 1 in shared)
