"""The drop-in for sbd.service under a real systemd. A sleep replaces sbd, and a default limit of 1 s replaces 90 s."""
import re

import pytest

from lab import systemd_machine
from project import SOURCE

DROP_IN = SOURCE / "conf/systemd/sbd-start-timeout.conf"
UNITS = {"sbd.service": "[Service]\nType=forking\nRemainAfterExit=yes\nExecStart=/bin/sleep 4\n",
         "trouped.service": "[Unit]\nBindsTo=sbd.service\nAfter=sbd.service\n"
                            "[Service]\nExecStart=/bin/sleep infinity\n"}


def test_a_delayed_start_outlasts_the_default_timeout(folder, request):
    if reason := systemd_machine.check_possible():
        pytest.skip(reason)
    machine = systemd_machine.SystemdMachine(folder, UNITS)
    request.addfinalizer(machine.end)
    machine.path("/etc/systemd/system.conf").write_text("[Manager]\nDefaultTimeoutStartSec=1s\n")
    machine.systemctl("daemon-reload")
    assert machine.show("sbd", "TimeoutStartUSec") == "1s"
    directory = machine.path(f"{systemd_machine.UNITS}/sbd.service.d")
    directory.mkdir()
    (directory / "10-troupe.conf").write_text(DROP_IN.read_text())
    machine.systemctl("daemon-reload")
    machine.systemctl("start", "trouped")
    assert machine.show("sbd", "ActiveState") == "active"


def test_the_timeout_exceeds_the_longest_msgwait():
    longest = re.search(r"longest_wait = (\d+)", (SOURCE / "agents/fence/sbd/layout.hpp").read_text())[1]
    assert int(re.search(r"TimeoutStartSec=(\d+)min", DROP_IN.read_text())[1]) * 60 > int(longest)
