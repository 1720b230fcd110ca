"""A machine's watchdog, /run/watchdog: a file of FUSE that answers the ioctls of Linux's watchdog devices. Process 1
serves it in a thread, and ends when nobody has fed it in time; that is the reset of a machine here. Needs root and
/dev/fuse.

The kernel's own (softdog) would reset the whole computer. The protocol is that of linux/fuse.h, with a regular file in
the place of the root folder. The behaviour is that of drivers/watchdog/watchdog_dev.c.
"""
import ctypes
import errno
import os
import pathlib
import select
import stat
import struct
import threading
import time
from collections.abc import Callable

DEVICE = pathlib.Path("/run/watchdog")
MODE = stat.S_IFREG | 0o600
USUAL = 60  # seconds, as softdog has it
FORGET, GETATTR, OPEN, WRITE, RELEASE, FLUSH, INIT, INTERRUPT, DESTROY, IOCTL = 2, 3, 14, 16, 18, 25, 26, 36, 38, 39
UNANSWERED = (FORGET, INTERRUPT, DESTROY)
GETSUPPORT, SETOPTIONS, KEEPALIVE, SETTIMEOUT, GETTIMEOUT = 0, 4, 5, 6, 7  # numbers of the ioctls of the type 'W'
CAN_SET_TIMEOUT, MAGIC_CLOSE, CAN_PING = 0x80, 0x100, 0x8000  # WDIOF_*
LONGEST = 65535  # seconds, softdog's limit
# Create these files on a machine, before its daemon opens the device, to get another kind of driver.
NOWAYOUT = pathlib.Path("/run/watchdog.nowayout")
NO_MAGIC_CLOSE = pathlib.Path("/run/watchdog.no-magic-close")
HEAD = struct.Struct("=IIQQIIII")
BUFFER = 1 << 17


def missing() -> str:
    """Why there can be none; empty: there can."""
    return "" if os.geteuid() == 0 and os.path.exists("/dev/fuse") else "a simulated watchdog needs root and /dev/fuse"


class Watchdog:
    def __init__(self, reset: Callable[[], None]) -> None:
        self.reset = reset
        self.timeout = USUAL
        self.due: float | None = None  # armed
        self.may_stop = False          # it was told so before it was closed
        self.is_open = False
        DEVICE.touch()
        self.fuse = os.open("/dev/fuse", os.O_RDWR | os.O_CLOEXEC)
        options = f"fd={self.fuse},rootmode={MODE:o},user_id=0,group_id=0".encode()
        libc = ctypes.CDLL(None, use_errno=True)
        if libc.mount(b"watchdog", bytes(DEVICE), b"fuse", 0, options) != 0:
            raise OSError(ctypes.get_errno(), "the watchdog cannot be mounted")
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self) -> None:
        while True:
            left = None if self.due is None else max(0.0, self.due - time.monotonic())
            if not select.select([self.fuse], [], [], left)[0]:
                self.reset()
                return
            asked = os.read(self.fuse, BUFFER)
            _, what, unique, *_ = HEAD.unpack_from(asked)
            if what in UNANSWERED:
                continue
            said = self.answer(what, asked[HEAD.size:])
            error, body = (-said, b"") if isinstance(said, int) else (0, said)
            os.write(self.fuse, struct.pack("=IiQ", 16 + len(body), error, unique) + body)

    def answer(self, what: int, asked: bytes) -> bytes | int:
        """The answer's body, or an error's number."""
        if what == INIT:
            major, minor = struct.unpack_from("=II", asked)
            return struct.pack("=IIIIHHIIHHI28x", major, min(minor, 31), 0, 0, 1, 1, 4096, 1, 1, 0, 0)
        if what == GETATTR:
            return struct.pack("=QIIQQQQQQIIIIIIIIII", 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, MODE, 1, 0, 0, 0, 512, 0)
        if what == OPEN:
            if self.is_open:
                return errno.EBUSY
            self.is_open = True
            if self.due is None:
                self.due = time.monotonic() + self.timeout
            return struct.pack("=QII", 0, 1, 0)  # what is written comes here at once
        if what == WRITE:
            size, = struct.unpack_from("=I", asked, 16)
            self.may_stop = b"V" in asked[40:40 + size]
            self.feed()
            return struct.pack("=II", size, 0)
        if what == RELEASE:
            self.is_open = False
            self.release()
        if what in (RELEASE, FLUSH):
            return b""
        return self.control(asked) if what == IOCTL else errno.ENOSYS

    def control(self, asked: bytes) -> bytes | int:
        command, = struct.unpack_from("=I", asked, 12)
        number = command & 0xFF
        if number == GETSUPPORT:
            options = CAN_SET_TIMEOUT | CAN_PING | (0 if NO_MAGIC_CLOSE.exists() else MAGIC_CLOSE)
            return struct.pack("=iIIIII32s", 0, 0, 0, 0, options, 0, b"lab")
        if number == SETOPTIONS:  # declared as a read, so FUSE does not pass its argument: assume WDIOS_DISABLECARD
            return struct.pack("=iIII", 0, 0, 0, 0) if self.stop() else errno.EBUSY
        if number not in (KEEPALIVE, SETTIMEOUT, GETTIMEOUT):
            return errno.ENOTTY
        if number == SETTIMEOUT:
            timeout, = struct.unpack_from("=i", asked, 32)
            if not 1 <= timeout <= LONGEST:
                return errno.EINVAL
            self.timeout = timeout
        if number != GETTIMEOUT:
            self.feed()
        return struct.pack("=iIIIi", 0, 0, 0, 0, self.timeout)

    def release(self) -> None:
        """A close that does not stop a running watchdog feeds it."""
        if self.due is None:
            return
        if self.may_stop or NO_MAGIC_CLOSE.exists():
            self.stop()
        self.may_stop = False
        self.feed()

    def stop(self) -> bool:
        if not NOWAYOUT.exists():
            self.due = None
        return self.due is None

    def feed(self) -> None:
        if self.due is not None:
            self.due = time.monotonic() + self.timeout
