"""Debian's fence_ipmilan against the lab's simulated BMCs."""
import pytest

from lab import bmc

pytestmark = [pytest.mark.slow, pytest.mark.skipif(bool(bmc.missing()), reason=str(bmc.missing()))]


def test_a_node_that_is_cut_off_is_powered_off_through_its_bmc(make_lab):
    c = make_lab()
    with bmc.Rack(c.network, c.power, c.folder / "bmc") as bmcs:
        db = (f'[resource.db]\nagent = "ocf:troupe:service"\nparams = {{ log = "{c.run_log.path}", run = "/run" }}\n'
              'monitor = { interval = "5s" }\n[[location]]\nresource = "db"\nnode = "n3"\nscore = 100\n')
        c.form(c.config(db, fencing=bmcs.devices('action = "off"\n')))
        c.wait("db runs on n3", lambda: c.holders() == {"db": ["n3"]})
        c["n3"].cable.cut()
        c.wait("db runs elsewhere", lambda: len(c.run_log.starts("db")) == 2)
        assert [(action, node) for _, action, node in c.power.acts] == [("off", "n3")]
