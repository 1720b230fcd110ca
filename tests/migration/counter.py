"""A guest that counts (counter.s), and what its output proves.

Wherever it runs, it appends to one file. So after each boot that file has all numbers in their order, and nothing else:
a second copy that runs at the same time, booted or migrated, writes between them. Each machine also keeps what was
printed on it, which says where the guest runs.
"""
import pathlib
import uuid

from lab.cluster import Cluster, Node
from services import machines

HERE = pathlib.Path(__file__).parent
BOOT = "*"
MIB = 1 << 20


class Counter:
    def __init__(self, c: Cluster, name: str, ballast: int = 1) -> None:
        """`ballast`: MiB of its memory that are not empty, and take their time to move."""
        self.name, self.local = name, f"/var/log/{name}.serial"
        folder = c.folder / "guests" / name
        folder.mkdir(parents=True)
        self.serial: pathlib.Path = folder / "serial"
        self.serial.touch()
        machines.say("as", "--32", "-o", f"{folder}/counter.o", f"{HERE}/counter.s")
        machines.say("objcopy", "-O", "binary", "-j", ".text", f"--pad-to={MIB}", f"{folder}/counter.o",
                     f"{folder}/disk")
        (folder / "ballast").write_bytes(b"x" * ballast * MIB)
        domain = (HERE / "domain.xml").read_text().format(name=name, uuid=uuid.uuid4(), folder=folder, local=self.local)
        for n in c:
            machines.disk(n, f"/etc/libvirt/{name}.xml").write_text(domain)

    def boots(self) -> int:
        return self.serial.read_text().count(BOOT)

    def ticks_on(self, node: Node) -> int:
        return machines.read(str(machines.disk(node, self.local))).count("\n")


def never_twice(c: Cluster) -> None:
    for serial in c.folder.glob("guests/*/serial"):
        for boot, printed in enumerate(serial.read_text().split(BOOT)):
            for tick, line in enumerate(printed.splitlines(keepends=True)):  # the last one may be cut short
                assert f"{tick:08x}\n".startswith(line), \
                    f"{serial.parent.name} ran twice: {line!r} in the place of {tick:08x}, after boot {boot}"
