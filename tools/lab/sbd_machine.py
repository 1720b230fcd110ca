"""Process 1 of a machine that runs only the sbd daemon: python3 -m lab.sbd_machine LOG DISK..."""
import os
import socket
import subprocess
import sys
import threading

from . import sbd


def machine(log: str, disks: list[str]) -> None:
    """Process 1: devices of its own, then the daemon; what that logs goes to a file."""
    subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/run"], check=True)
    sbd.hide_triggers()
    sbd.own_devices(disks)
    messages = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    messages.bind("/dev/log")
    threading.Thread(target=sbd.start, args=("n1", disks)).start()  # it waits until somebody reads what it logs
    with open(log, "ab", buffering=0) as out:
        while True:
            out.write(messages.recv(8192) + b"\n")


if __name__ == "__main__":
    assert os.getpid() == 1, "run this only in new PID and mount namespaces"
    machine(sys.argv[1], sys.argv[2:])
