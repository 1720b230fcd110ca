"""A client that writes numbers to Redis at the virtual IP over one connection, from the switch's network namespace."""
import contextlib
import itertools
import socket
import subprocess
import sys
import time


def write_forever(address, replicas):
    """Prints "safe N" if all replicas have the number, "written N" if fewer do, and "error 0" for a failure."""
    numbers = itertools.count(1)
    while True:
        with contextlib.suppress(OSError), socket.create_connection((address, 6379), 10) as link:
            replies = link.makefile("rb")
            for number in numbers:
                link.sendall(f"SADD written {number}\r\nWAIT {replicas} 300\r\n".encode())
                if replies.readline() != b":1\r\n":
                    break
                print("safe" if replies.readline() == f":{replicas}\r\n".encode() else "written", number, flush=True)
                time.sleep(0.1)
        print("error 0", flush=True)
        time.sleep(0.5)


@contextlib.contextmanager
def writing(c, address):
    """Yields a function that returns the numbers with a given result."""
    log = c.folder / "client.log"
    c.switch.ip("address add 10.66.0.100/24 dev br0")
    with open(log, "w") as output:
        client = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", "nsenter", "-t", str(c.switch.holder.pid), "--net",
                                   sys.executable, __file__, address, str(len(c.nodes) - 1)], stdout=output)
    try:
        yield lambda result: [line.split()[1] for line in log.read_text().split("\n")[:-1] if line.startswith(result)]
    finally:
        client.kill()
        client.wait()


if __name__ == "__main__":
    write_forever(*sys.argv[1:])
