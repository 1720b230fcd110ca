"""Directories of a machine on filesystems of their own, which can fill up, and lose unsynced writes with the power."""
import fcntl
import os
import struct
from typing import Any

from . import machines
from .trial import wait

EXT4_IOC_SHUTDOWN, WITHOUT_LOG_FLUSH = 0x8004587D, 2


def install(node: Any, paths: list[str], size: str) -> None:
    """Before the first boot. From then on, the files are only in `node.machine.path()`; see own-disk."""
    images = [f"{machines.disk(node, path)}.img" for path in paths]
    for path, image in zip(paths, images):
        owner = machines.disk(node, path).stat()
        machines.say("mkfs.ext4", "-q", "-m", "0", "-E", f"root_owner={owner.st_uid}:{owner.st_gid}",
                     "-d", str(machines.disk(node, path)), image, size)
    crash = node.machine.crash

    def lose_power(silently: bool = True) -> None:
        with node.machine.lock:
            if not node.machine.on():
                return
            if silently:
                node.cable.cut()
            for path in paths:
                cut_off(node, path)
            crash(silently)
            wait("its filesystems are unmounted", lambda: not any(machines.say("losetup", "-j", i) for i in images))

    node.machine.crash = lose_power


def cut_off(node: Any, path: str) -> None:
    """Until the machine has mounted the image, the path is on a filesystem of this computer, which must go on."""
    directory = os.open(node.machine.path(path), os.O_RDONLY)
    try:
        device = os.fstat(directory).st_dev
        image = machines.read(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file")
        if image.strip() == f"{machines.disk(node, path)}.img":
            fcntl.ioctl(directory, EXT4_IOC_SHUTDOWN, struct.pack("I", WITHOUT_LOG_FLUSH))
    finally:
        os.close(directory)
