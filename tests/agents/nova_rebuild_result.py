"""How nova-evacuate judges a rebuild that has ended while Nova still lists the instance on the fenced host."""
import importlib
from unittest import mock

import pytest

from project import SOURCE


@pytest.mark.parametrize("fault", [{}, {"fault": {"message": "No valid host"}}], ids=["no fault", "fault"])
def test_a_rebuild_without_a_fault_gets_time_to_change_its_host(monkeypatch, fault):
    monkeypatch.setattr("sys.dont_write_bytecode", True)
    monkeypatch.syspath_prepend(SOURCE / "agents/resource.d/troupe/.nova-evacuate")
    recovery = importlib.import_module("host_recovery")
    clock, nova = mock.Mock(), mock.MagicMock()
    monkeypatch.setattr(recovery, "time", clock)
    evacuation = recovery.Evacuation(nova, "compute1", parallel=1, rebuild_timeout=600)

    def problems_at(now, server):
        clock.monotonic.return_value = now
        nova.servers_on.return_value = [{"id": "a", **server}]
        return len(evacuation.step().problems)

    assert (problems_at(100, {}), nova.evacuate.call_count) == (0, 1)
    assert (problems_at(110, fault), nova.evacuate.call_count) == (len(fault), 1)
    assert (problems_at(110 + recovery.FIRST_PAUSE, fault), nova.evacuate.call_count) == (1, 2)
