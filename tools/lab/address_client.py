"""A client of a virtual IP that measures gaps in the service, and the wiring that lets it see a partition. Needs root.

The client runs on the switch of a lab. It opens an HTTP connection at a fixed rate, whatever became of earlier ones.
"""
import asyncio
import itertools
import os
import pathlib
import subprocess
import sys
import threading
import time
from typing import TYPE_CHECKING, cast

if TYPE_CHECKING:
    from .cluster import Cluster
    from .network import Switch

CLIENT = "10.66.0.100/24"
INTERVAL = 0.02  # seconds between connections
TIMEOUT = 0.9  # seconds; below TCP's first retransmission, so that an answer is never that of an old attempt
SAMPLE_INTERVAL = 0.01  # seconds between two counts of the holders
REPLY = b"HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n"


def switch_of(cluster: "Cluster") -> "Switch":
    return cast("Switch", cluster.network)


def wire(cluster: "Cluster") -> None:
    """Connects the client."""
    # A bridge without a MAC address of its own would change it when a machine is unplugged.
    switch_of(cluster).ip("link set br0 address 02:00:00:00:00:64", f"address add {CLIENT} dev br0")


def on_switch(cluster: "Cluster") -> list[str]:
    """The prefix of a command that runs in the switch's network namespace."""
    return ["nsenter", "-t", str(switch_of(cluster).holder.pid), "-n"]


def partition(cluster: "Cluster", name: str) -> None:
    """Cuts a machine from all other machines. The client and the observer still reach each of them."""
    port = cluster[name].cable.end
    peers = "{ " + ", ".join(node.cable.end for node in cluster if node.name != name) + " }"
    subprocess.run([*on_switch(cluster), "nft", "-f", "-"], check=True, text=True, input=f"""
        add table bridge partition
        add chain bridge partition cut {{ type filter hook forward priority 0; }}
        add rule bridge partition cut iifname {port} oifname {peers} drop
        add rule bridge partition cut oifname {port} iifname {peers} drop
    """)


def heal(cluster: "Cluster") -> None:
    """Ends all partitions."""
    subprocess.run([*on_switch(cluster), "nft", "delete table bridge partition"], check=True)


def holders(cluster: "Cluster", ip: str) -> list[str]:
    """The machines that have this IPv4 address on an interface. A closed gate does not show here."""
    found = []
    for node in cluster.up():
        try:
            routes = pathlib.Path(f"/proc/{node.machine.first}/net/fib_trie").read_text(encoding="ascii")
        except OSError:  # it has just lost power
            continue
        if f"-- {ip}\n" in routes:
            found.append(node.name)
    return found


def server_command() -> list[str]:
    """A program for a machine that answers the client on port 80."""
    return [sys.executable, "-I", "-S", __file__, "serve"]


class Client:
    """Polls `ip` within a `with` block. Times are those of time.monotonic()."""

    def __init__(self, cluster: "Cluster", ip: str, interval: float = INTERVAL, count_holders: bool = True) -> None:
        self.cluster, self.ip, self.interval = cluster, ip, interval
        self.jobs = [self._collect, self._count_holders] if count_holders else [self._collect]
        self.answers: list[float] = []
        self.duplicates: list[tuple[float, list[str]]] = []  # when several machines had the address
        self.ended = threading.Event()

    def __enter__(self) -> "Client":
        self.process = subprocess.Popen(
            [*on_switch(self.cluster), sys.executable, "-I", "-S", __file__, "poll", self.ip, str(self.interval)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.threads = [threading.Thread(target=work) for work in self.jobs]
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.ended.set()
        self.process.terminate()
        for thread in self.threads:
            thread.join()
        self.process.communicate()

    def _collect(self) -> None:
        assert self.process.stdout
        for line in self.process.stdout:
            self.answers.append(float(line))

    def _count_holders(self) -> None:
        while not self.ended.wait(SAMPLE_INTERVAL):
            # The machines are read one after the other, so one pass can see both ends of a move.
            if len(first := holders(self.cluster, self.ip)) > 1 and holders(self.cluster, self.ip) == first:
                self.duplicates.append((time.monotonic(), first))

    def next_answer(self) -> float:
        """Waits for an answer after this moment, and returns its time."""
        now = time.monotonic()
        self.cluster.wait(f"{self.ip} answers", lambda: self.answers and self.answers[-1] > now)
        return self.answers[-1]

    def longest_gap(self, start: float, end: float) -> float:
        times = [start, *(t for t in self.answers if start < t < end), end]
        return max(later - earlier for earlier, later in itertools.pairwise(times))


async def _request(ip: str) -> None:
    try:
        async with asyncio.timeout(TIMEOUT):
            reader, writer = await asyncio.open_connection(ip, 80)
            try:
                writer.write(b"GET / HTTP/1.0\r\n\r\n")
                if b" 200 " in await reader.readline():
                    print(time.monotonic(), flush=True)
            finally:
                writer.close()
    except OSError:  # includes the timeout; a failure shows as a gap
        pass


async def _poll(ip: str, interval: float) -> None:
    asyncio.get_running_loop().add_reader(0, os._exit, 0)  # ends with its parent
    async with asyncio.TaskGroup() as requests:
        while True:
            requests.create_task(_request(ip))
            await asyncio.sleep(interval)


async def _serve() -> None:
    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            await asyncio.wait_for(reader.readuntil(b"\r\n\r\n"), TIMEOUT)
            writer.write(REPLY)
        except (OSError, asyncio.IncompleteReadError):
            pass
        writer.close()
    await (await asyncio.start_server(answer, "0.0.0.0", 80)).serve_forever()


if __name__ == "__main__":
    asyncio.run(_poll(sys.argv[2], float(sys.argv[3])) if sys.argv[1] == "poll" else _serve())
