"""Uses the watchdog device in argv[1] as the daemon does, and prints each result. It ends with a reset of the machine.

Only watchdog_drivers.py runs it: in an emulated machine, and against the lab's model.
"""
import errno
import fcntl
import os
import struct
import sys
import time

GETSUPPORT, SETOPTIONS, KEEPALIVE, SETTIMEOUT, GETTIMEOUT = 0x80285700, 0x80045704, 0x80045705, 0xC0045706, 0x80045707
DISABLE_CARD = 1
FEATURES = 0x8180  # WDIOF_KEEPALIVEPING, WDIOF_MAGICCLOSE, WDIOF_SETTIMEOUT
TIMEOUT = 6


def report(what, call):
    try:
        result = call()
    except OSError as error:
        result = errno.errorcode[error.errno]
    print(f"probe: {what}: {result}", flush=True)


def ioctl(device, request, value=0):
    return struct.unpack_from("i", fcntl.ioctl(device, request, struct.pack("i36x", value)))[0]


def arm():
    device = os.open(sys.argv[1], os.O_WRONLY)
    report("set the timeout", lambda: ioctl(device, SETTIMEOUT, TIMEOUT))
    return device


def survive(what, timeouts):
    time.sleep(timeouts * TIMEOUT)
    print(f"probe: alive {what}", flush=True)


device = arm()
report("features", lambda: ioctl(device, GETSUPPORT) & FEATURES)
report("set a timeout of 0", lambda: ioctl(device, SETTIMEOUT, 0))
report("get the timeout", lambda: ioctl(device, GETTIMEOUT))
report("open again", lambda: os.open(sys.argv[1], os.O_WRONLY) >= 0)
time.sleep(0.7 * TIMEOUT)
ioctl(device, KEEPALIVE)
survive("after a keepalive", 0.7)
report("disable", lambda: ioctl(device, SETOPTIONS, DISABLE_CARD) is not None)
os.close(device)
survive("after disabling", 1.4)

device = arm()
os.write(device, b"V")
os.close(device)
survive("after a magic close", 1.4)

device = arm()
time.sleep(0.7 * TIMEOUT)
os.close(device)
survive("because a plain close feeds the device", 0.7)
survive("without a reset", 0.7)
