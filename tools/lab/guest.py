"""A machine with a kernel of its own, for what namespaces cannot give: its own path to a SCSI disk. It is emulated
by qemu, boots Debian's kernel, sees this computer's files without being able to change them, and runs the daemon of one
node of a Cluster behind a switch. Needs root.
"""
import concurrent.futures
import contextlib
import lzma
import os
import pathlib
import re
import shutil
import subprocess
import threading
import time
from collections.abc import Callable, Iterator

from . import network
from .cluster import Cluster, Node

PORTAL, TARGET = "10.66.0.250", "iqn.2026-01.test.troupe:disk"
LIMIT = 600  # seconds for a step: emulated machines are slow
# The sums come first: the driver of disks asks for them by another name.
MODULES = ("crct10dif_generic", "crc64_rocksoft_generic", "virtio_pci", "virtio_net", "virtio_scsi", "sd_mod",
           "9pnet_virtio", "9p")
SETUP = """#!/busybox sh
set -e
/busybox mkdir /bin /host
/busybox --install -s /bin
for module in /modules/*; do insmod "$module"; done
over="-t 9p -o trans=virtio,version=9p2000.L,msize=512000"
mount $over,ro,cache=loose host /host
mount -t proc proc /host/proc
mount -t sysfs sys /host/sys
mount -t cgroup2 cgroup /host/sys/fs/cgroup
mount -t devtmpfs dev /host/dev
mount -t tmpfs run /host/run
mount $over lab "/host$folder"
mkdir /host/run/troupe
hostname "$name"
ip link set lo up
ip addr add "$address" dev eth0
ip link set eth0 up
"""
INIT = SETUP + """until [ -b /host/dev/sda ]; do sleep 0.1; done
[ ! -e "/host$folder/boot" ] || chroot /host "$folder/boot"
chroot /host "$program" --config "$folder/$name/node.toml"
"""


def debian_kernel(cache: pathlib.Path) -> pathlib.Path:
    """A folder with the files of its package, which is fetched once and not installed."""
    unpacked = cache / "kernel"
    if not unpacked.exists():
        cache.mkdir(parents=True, exist_ok=True)
        depends = subprocess.check_output(["apt-cache", "depends", "linux-image-amd64"], text=True)
        package = re.findall(r"Depends: (\S+)", depends)[0]
        subprocess.run(["apt-get", "download", "-qq", package], check=True, cwd=cache)
        archive = next(cache.glob(f"{package}_*.deb"))
        subprocess.run(["dpkg", "-x", archive, cache / "unpacking"], check=True)
        archive.unlink()
        (cache / "unpacking").rename(unpacked)
    return unpacked


def initramfs(kernel: pathlib.Path, folder: pathlib.Path, more: tuple[str, ...] = (), init: str = INIT) -> pathlib.Path:
    """busybox, `init`, and the modules in the order in which they are loaded."""
    root = folder / "initramfs"
    (root / "modules").mkdir(parents=True)
    known = {path.name.partition(".")[0].replace("-", "_"): path for path in kernel.rglob("*.ko*")}
    taken: list[str] = []

    def take(name: str) -> None:
        if name in taken or name not in known:  # then it is part of the kernel
            return
        code = known[name].read_bytes()
        code = lzma.decompress(code) if known[name].suffix == ".xz" else code
        for needed in re.findall(rb"\0depends=([^\0]*)", code)[0].decode().replace("-", "_").split(","):
            take(needed)
        taken.append(name)
        (root / "modules" / f"{len(taken):02}-{name}.ko").write_bytes(code)

    for name in MODULES + more:
        take(name)
    shutil.copy("/bin/busybox", root)
    (root / "init").write_text(init)
    (root / "init").chmod(0o755)
    packed = folder / "initramfs.cpio"
    subprocess.run(f"find . | cpio --quiet -o -H newc > {packed}", shell=True, check=True, cwd=root)
    return packed


@contextlib.contextmanager
def served(c: Cluster, file: pathlib.Path) -> Iterator[str]:
    """A disk, by tgt, behind the switch and nowhere else."""
    switch = c.network
    assert isinstance(switch, network.Switch)
    switch.ip(f"addr add {PORTAL}/24 dev br0")
    own = {**os.environ, "TGT_IPC_SOCKET": str(c.folder / "tgt")}
    with subprocess.Popen(["setpriv", "--pdeathsig", "KILL", "nsenter", "-t", str(switch.holder.pid), "-n", "tgtd",
                           "-f", "--iscsi", f"portal={PORTAL}:3260"], env=own, stderr=subprocess.DEVNULL) as daemon:
        def tell(words: str) -> bool:
            done = subprocess.run(["tgtadm", "--lld", "iscsi", *words.split()], env=own, capture_output=True)
            return done.returncode == 0
        try:
            c.wait("tgtd answers", lambda: tell(f"--mode target --op new --tid 1 -T {TARGET}"))
            assert tell(f"--mode logicalunit --op new --tid 1 --lun 1 -b {file}")
            assert tell("--mode target --op bind --tid 1 -I ALL")
            yield f"iscsi://{PORTAL}/{TARGET}/1"
        finally:
            daemon.kill()


class Steps:
    """Waits for each, and tells it with its time."""

    def __init__(self, c: Cluster) -> None:
        self.cluster, self.began = c, time.monotonic()

    def __call__(self, what: str, so: Callable[[], object]) -> None:
        def at_leisure() -> object:  # the emulators need the processors
            time.sleep(0.5)
            return so()
        self.cluster.wait(what, at_leisure, LIMIT)
        print(f"{time.monotonic() - self.began:6.1f} s  {what}", flush=True)


class Guest:
    """Takes the place of the node's own machine, which is never booted. `disk`: iscsi://HOST/TARGET/LUN, or none.
    A program `boot` in the folder of the cluster is run before the daemon."""

    def __init__(self, node: Node, kernel: pathlib.Path, ramdisk: pathlib.Path, disk: str = "") -> None:
        self.node, self.kernel, self.ramdisk, self.disk = node, next(kernel.rglob("vmlinuz-*")), ramdisk, disk
        self.process: subprocess.Popen[bytes] | None = None
        self.lock = threading.RLock()  # of the power strip
        # --pdeathsig ties qemu to the thread that starts it, and a thread of the power strip ends with its request.
        self.starter = concurrent.futures.ThreadPoolExecutor(1)
        node.cluster.power.machines[node.name] = self
        node.machine.cgroup = None
        node.write_config()
        cable = node.cable
        cable.switch.ip(f"tuntap add {cable.end} mode tap", f"link set {cable.end} master br0",
                        f"link set {cable.end} up")
        cable.there = True
        cable.mac = f"52:54:00:00:00:{int(cable.end[1:]):02x}"

    def boot(self) -> None:
        node, cluster = self.node, self.node.cluster
        told = (f"console=ttyS0 quiet panic=-1 no_timer_check name={node.name} address={node.cable.address} "
                f"folder={cluster.folder} program={cluster.bin / 'trouped'}")
        shared = "local,security_model=passthrough,multidevs=remap"
        disk = ["-device", "virtio-scsi-pci",
                "-drive", f"if=none,id=disk,format=raw,werror=report,file={self.disk},"
                          f"file.initiator-name=iqn.2026-01.test.troupe:{node.name}",
                "-device", "scsi-block,drive=disk"]
        with open(node.machine.log, "ab") as log:
            self.process = self.starter.submit(lambda: subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", "nsenter", "-t", str(cluster.network.holder.pid), "-n",
                 "qemu-system-x86_64", "-accel", "tcg", "-cpu", "max", "-m", "512", "-nodefaults", "-no-reboot",
                 "-display", "none", "-serial", "stdio", "-kernel", self.kernel, "-initrd", self.ramdisk,
                 "-append", told,
                 "-virtfs", f"{shared},path=/,mount_tag=host,readonly=on",
                 "-virtfs", f"{shared},path={cluster.folder},mount_tag=lab",
                 "-netdev", f"tap,id=net,ifname={node.cable.end},script=no,downscript=no",
                 "-device", f"virtio-net-pci,netdev=net,romfile=,mac={node.cable.mac}",
                 "-device", "virtio-rng-pci", *(disk if self.disk else [])],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)).result()

    def on(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def crash(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
