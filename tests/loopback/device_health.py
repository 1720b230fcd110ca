"""The health of a fence device in `status` and `why`, after a failed power-off and after `troupe device test`."""
import pytest

from catalog import add_strip, form, ok
from secret_values import executable

# It never switches. While the file `unreachable` exists, it does not answer either.
STRIP = """#!/bin/sh
eval "$(cat)"
[ $action != metadata ] || exec echo '<resource-agent name="fence_strip"><parameters><parameter name="plug"/>
<parameter name="ip"/></parameters></resource-agent>'
[ ! -e "{folder}/unreachable" ] || {{ echo "no route" >&2; exit 1; }}
case $action in
monitor) ;;
status) echo "Status: ON" ;;
*) echo "insufficient privilege" >&2; exit 1 ;;
esac
"""
DEVICE_FAULTS = ("fence-device-failing", "fence-device-unusable", "fence-target-failing")


@pytest.fixture
def strip(c):
    """The file that makes the device unreachable."""
    form(c)
    for n in c:
        executable(n.folder / "fence/fence_strip", STRIP.format(folder=c.folder))
    add_strip(c, 1, 2, 3)
    ok(c, "set", "fence.strip.retries", "0")
    ok(c, "device", "test")
    return c.folder / "unreachable"


def faults(node):
    return {(kind, f["device"]) for kind in DEVICE_FAULTS for f in node.findings(kind)}


def fail_to_fence(c, target):
    ok(c, "fence", target, "--yes", "--no-settle")
    earlier, = c.wait("the fence test has failed", lambda: c["n1"].findings("fencing-failed-earlier"))
    assert earlier["device"] == "strip"
    c.wait("every node knows", lambda: all(faults(n) for n in c))


def test_status_agrees_with_a_test_as_soon_as_it_ends(c, strip):
    for _ in range(2):
        strip.touch()
        assert c["n1"].troupe("device", "test").status == 1
        assert ("fence-device-unusable", "strip") in faults(c["n1"])
        strip.unlink()
        ok(c, "device", "test")
        assert faults(c["n1"]) == set()
        assert "Fencing: OK" in c["n1"].troupe("status").out


def test_a_passed_test_ends_a_failure_of_an_unreachable_device(c, strip):
    strip.touch()
    fail_to_fence(c, "n3")
    strip.unlink()
    assert "warning" not in ok(c, "device", "test").out
    assert faults(c["n1"]) == set()


def test_a_test_does_not_clear_a_device_that_cannot_switch(c, strip):
    fail_to_fence(c, "n3")
    assert "this test cannot show that the plug switches" in ok(c, "device", "test").out
    assert faults(c["n1"]) == {("fence-target-failing", "strip")}
    assert "fence device strip for n1, n2, n3: warning" in ok(c, "why", "strip").out
