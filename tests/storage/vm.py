"""Emulated machines that boot Debian from their own disk. Killing one loses its page cache, like a power cut."""
import contextlib
import ctypes
import pathlib
import queue
import shutil
import socket
import subprocess
import threading
import time
from collections.abc import Iterator, Sequence

from lab import debian_root, guest, network

SHELL_PORT = 514
INIT = """#!/busybox sh
set -e
/busybox mkdir /bin /new
/busybox --install -s /bin
for module in /modules/*; do insmod "$module"; done
mount -t devtmpfs dev /dev
until [ -b /dev/vda ]; do sleep 0.1; done
mount -t ext4 /dev/vda /new
mount --move /dev /new/dev
echo "$name" > /new/etc/hostname
ip link set lo up
ip addr add "$address/24" dev eth0
ip link set eth0 up
ip route add default dev eth0
exec switch_root /new "$@"
"""
SHELL = f"""[Service]
ExecStart=/usr/bin/socat -t {guest.LIMIT} TCP-LISTEN:{SHELL_PORT},fork,reuseaddr EXEC:/bin/sh,stderr,nofork
[Install]
WantedBy=multi-user.target
"""
SYSTEMD = ("/lib/systemd/systemd",)


@contextlib.contextmanager
def private_network() -> Iterator[network.Switch]:
    """Moves this thread, and the threads and processes that it starts, to the namespace of a new switch."""
    switch = network.Switch()
    setns = ctypes.CDLL(None).setns
    with open("/proc/thread-self/ns/net") as outside, open(f"/proc/{switch.holder.pid}/ns/net") as inside:
        assert setns(inside.fileno(), 0) == 0
        try:
            yield switch
        finally:
            assert setns(outside.fileno(), 0) == 0
            switch.end()


class Image:
    """A disk image of the directory `root`, with the kernel's modules and a remote shell."""

    def __init__(self, root: pathlib.Path, kernel: pathlib.Path, folder: pathlib.Path) -> None:
        self.folder, self.disk, self.kernel = folder, folder / "root.img", next(kernel.rglob("vmlinuz-*"))
        self.ramdisk = guest.initramfs(kernel, folder, ("crc32c_generic", "virtio_blk", "virtio_rng", "ext4"), INIT)
        modules = next(kernel.glob("**/lib/modules/*"))
        if not (root / "usr/lib/modules" / modules.name / "modules.dep").exists():
            shutil.copytree(modules, root / "usr/lib/modules" / modules.name, dirs_exist_ok=True,
                            ignore=shutil.ignore_patterns("gpu", "media", "sound", "ethernet", "wireless", "scsi"))
            debian_root.chroot(root, f"depmod {modules.name}")
        debian_root.write(root, "/etc/systemd/system/lab-shell.service", SHELL)
        debian_root.write(root, "/etc/machine-id", "")
        debian_root.chroot(root, "systemctl enable lab-shell\n"
                                 "systemctl mask getty.target timers.target e2scrub_reap logd systemd-logind")
        subprocess.run(["mkfs.ext4", "-q", "-d", root, self.disk, "2G"], check=True, stdout=subprocess.DEVNULL)


class Machine:
    def __init__(self, name: str, address: str, image: Image, switch: network.Switch,
                 init: Sequence[str] = SYSTEMD, devices: Sequence[str] = ()) -> None:
        self.name, self.address, self.image, self.init, self.devices = name, address, image, init, devices
        self.disks = [image.folder / f"{name}-{kind}.img" for kind in ("root", "data")]
        self.lock = threading.RLock()  # the power strip works from its own threads
        self.process: subprocess.Popen[str] | None = None
        self.console: list[tuple[float, str | None]] = []  # time and line; None marks a power-off
        self.reader = threading.Thread()
        subprocess.run(["cp", "--sparse=always", image.disk, self.disks[0]], check=True)
        subprocess.run(["truncate", "--size=64M", self.disks[1]], check=True)
        switch.ip(f"tuntap add {name} mode tap", f"link set {name} master br0", f"link set {name} up")

    def command(self) -> list[str]:
        arguments = ("console=ttyS0 quiet panic=-1 no_timer_check mitigations=off cryptomgr.notests net.ifnames=0 "
                     f"name={self.name} address={self.address} -- {' '.join(self.init)}")
        mac = f"52:54:00:00:00:{int(self.address.rpartition('.')[2]):02x}"
        return ["setpriv", "--pdeathsig", "KILL", "qemu-system-x86_64", "-accel", "tcg", "-m", "512", "-nodefaults",
                "-no-reboot", "-display", "none", "-serial", "stdio", "-kernel", str(self.image.kernel),
                "-initrd", str(self.image.ramdisk), "-append", f"norandmaps {arguments}",  # reuses translated code
                "-netdev", f"tap,id=net,ifname={self.name},script=no,downscript=no",
                "-device", f"virtio-net-pci,netdev=net,romfile=,mac={mac}", "-device", "virtio-rng-pci", *self.devices,
                *(word for disk in self.disks for word in ("-drive", f"if=virtio,format=raw,cache=unsafe,file={disk}"))]

    def boot(self) -> None:
        started: queue.Queue[subprocess.Popen[str]] = queue.Queue()

        def run() -> None:  # --pdeathsig ties qemu to the thread that starts it
            with subprocess.Popen(self.command(), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT, text=True, errors="replace") as process:
                started.put(process)
                for line in process.stdout or ():
                    self.console.append((time.monotonic(), line.rstrip()))
            self.console.append((time.monotonic(), None))

        with self.lock:
            if not self.on():
                self.reader = threading.Thread(target=run, daemon=True)
                self.reader.start()
                self.process = started.get(timeout=guest.LIMIT)

    def on(self) -> bool:
        return self.reader.is_alive()

    def crash(self) -> None:
        with self.lock:
            if self.process:
                self.process.kill()
                self.reader.join()

    def ask(self, script: str, limit: float = 60) -> str:
        """The output of a shell script, or an empty string if the machine does not answer."""
        try:
            with socket.create_connection((self.address, SHELL_PORT), 5) as shell:
                shell.settimeout(limit)
                shell.sendall(f"cd /root; {{\n{script}\n}} </dev/null; exit\n".encode())
                return shell.makefile(errors="replace").read()
        except OSError:
            return ""

    def run(self, script: str) -> str:
        """The output of a shell script that must succeed."""
        output = self.ask(f"set -e\n{script}\necho SUCCESS", guest.LIMIT)
        assert output.endswith("SUCCESS\n"), f"on {self.name}:\n{script}\n{output}"
        return output.removesuffix("SUCCESS\n")

    def write(self, path: str, text: str) -> None:
        self.run(f"cat > {path} <<'END'\n{text}\nEND")
