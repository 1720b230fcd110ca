"""What is done on, and seen of, a lab's machine from outside."""
import contextlib
import ctypes
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
from typing import Any, BinaryIO, Iterator

OWN_DISK = str(pathlib.Path(__file__).with_name("own-disk"))


def launcher(folder: pathlib.Path) -> tuple[str, str]:
    return OWN_DISK, str(folder / "disk")


def disk(node: Any, path: str = "") -> pathlib.Path:
    """A file of the machine's own folders, whether it is on or off."""
    return pathlib.Path(f"{node.folder}/disk{path}")


def install(c: Any, folders: dict[str, str]) -> None:
    """Empty folders of their own, by their owners. No machine is called as its node: agents must ask for that name."""
    os.chmod(c.folder, 0o755)  # servers run as users of their own
    for n in c:
        disk(n).mkdir()
        for path, owner in folders.items():
            disk(n, path).mkdir(parents=True)
            shutil.chown(disk(n, path), owner)
        disk(n, "/own").write_text("".join(f"{path}\n" for path in folders))
        disk(n, "/hostname").write_text(f"machine-{n.name}\n")
        with open(n.cable.hosts, "a", encoding="ascii") as hosts:
            hosts.write(f"{n.cable.host} machine-{n.name}\n")


def say(*command: str, text: str | None = None) -> str:
    """What must end well."""
    done = subprocess.run(command, input=text, capture_output=True, text=True, timeout=240, cwd="/")
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout


def answer(*command: str, patience: float = 10.0, text: str | None = None) -> list[str] | None:
    """The lines that it prints; None: it has failed, or took too long."""
    try:
        done = subprocess.run(command, input=text, capture_output=True, text=True, timeout=patience, cwd="/")
    except subprocess.TimeoutExpired:
        return None
    return done.stdout.splitlines() if done.returncode == 0 else None


def processes(node: Any, program: str) -> list[int]:
    """Those of this name on the machine, by their numbers out here."""
    found = []
    for path, _, _ in os.walk(node.machine.cgroup):
        for pid in read(f"{path}/cgroup.procs").split():
            if read(f"/proc/{pid}/comm").strip() == program:
                found.append(int(pid))
    return found


def signal_all(node: Any, program: str, number: int = signal.SIGKILL) -> set[int]:
    """Returns the processes that got the signal."""
    pids = processes(node, program)
    assert pids, f"no {program} on {node.name}"
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):  # it served one connection
            os.kill(pid, number)
    return set(pids)


@contextlib.contextmanager
def dropping(node: Any, packets: str) -> Iterator[None]:
    """The machine drops the incoming packets that match this nftables expression."""
    nft = ["nsenter", "-t", str(node.machine.first), "--net", "nft"]
    say(*nft, f"add table ip lag; add chain ip lag in {{ type filter hook input priority 0; }}; "
              f"add rule ip lag in {packets} drop")
    try:
        yield
    finally:
        if node.machine.on():
            say(*nft, "delete table ip lag")


def beside(pid: int) -> list[str]:
    """Before a command: it runs on the machine of that process."""
    return ["nsenter", "-t", str(pid), "--net", "--pid", "--mount", "--uts", "--ipc"]


def has_address(node: Any, address: str) -> bool:
    """Asked of the kernel: proc(5), fib_trie."""
    routes = read(f"/proc/{node.machine.first}/net/fib_trie")
    return node.machine.on() and re.search(rf"\|-- {re.escape(address)}\n\s+/32 host LOCAL", routes) is not None


def serves_address(node: Any, address: str) -> bool:
    """An address stays on its interface for a while after its gate has closed. Linux then refuses to send from it."""
    if not has_address(node, address):
        return False
    try:
        with in_network_of(node.machine.first), socket.socket(type=socket.SOCK_DGRAM) as probe:
            probe.bind((address, 0))
            probe.sendto(b"", probe.getsockname())
    except OSError:
        return False
    return True


@contextlib.contextmanager
def in_network_of(pid: int) -> Iterator[None]:
    """For this thread, and the threads and programs that it starts."""
    def enter(namespace: BinaryIO) -> None:
        if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), 0) != 0:
            raise OSError(ctypes.get_errno(), "setns")

    with open("/proc/thread-self/ns/net", "rb") as ours, open(f"/proc/{pid}/ns/net", "rb") as its:
        enter(its)
        try:
            yield
        finally:
            enter(ours)


def read(path: str) -> str:
    """Nothing, of what has just gone."""
    try:
        return pathlib.Path(path).read_text()
    except OSError:
        return ""
