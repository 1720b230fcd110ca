"""A node loses power together with its BMC. The agent is Debian's fence_ipmilan, and a PDU is on level 2."""
import pytest

from lab import bmc
from lab.cluster import toml
from lab.events import actions, events

pytestmark = pytest.mark.skipif(bool(bmc.missing()), reason=bmc.missing() or "")


@pytest.mark.parametrize("names", [("n1", "n2"), pytest.param(("n1", "n2", "n3"), marks=pytest.mark.slow)], ids=len)
def test_the_pdu_fences_while_the_bmc_is_silent(make_lab, names):
    lab = make_lab(names=names)
    holder, survivor = lab[names[-1]], lab["n1"]
    service = (f'[resource.db]\nagent = "ocf:troupe:service"\n'
               f'params = {{ log = {toml(lab.run_log.path)}, run = "/run" }}\n'
               f'[[location]]\nresource = "db"\nnode = "{names[-1]}"\nscore = 100\n')
    pdu = (f'[fence.pdu]\nagent = "fence_pid"\ntargets = {toml(list(names))}\nlevel = 2\naction = "off"\n'
           f"params = {{ switch = {toml(lab.power.path)} }}\n")
    with bmc.Rack(lab.network, lab.power, lab.folder / "bmc") as bmcs:
        lab.form(lab.config(service, fencing=bmcs.devices('action = "off"\n') + pdu))
        lab.wait("db runs", lambda: lab.holders() == {"db": [names[-1]]})
        lab.wait("all nodes vote", lambda: len(survivor.says()["cluster"]["voters"]) == len(names))
        survivor.order("device", "test")
        bmcs.unplug(names[-1])
        holder.machine.crash()
        lab.wait("db fails over", lambda: len(lab.run_log.starts("db")) == 2)
    assert [each["subjects"]["devices"] for each in events(survivor, "fenced", node=names[-1])] == [["pdu"]]
    failures = events(survivor, "fence_failed", node=names[-1])
    if len(names) == 2 and not failures:  # the log had the fault of the BMC before the attempt, which then skipped it
        assert survivor.findings("fence-device-unusable", device="bmc-n2", cause="no answer within")
        return
    failure, = failures
    assert failure["subjects"]["devices"] == [f"bmc-{names[-1]}"] and "no answer within" in failure["what"], failure


@pytest.mark.slow
def test_a_node_that_returns_before_the_off_keeps_its_resource(make_lab):
    lab = make_lab()
    service = (f'[resource.db]\nagent = "ocf:troupe:service"\n'
               f'params = {{ log = {toml(lab.run_log.path)}, run = "/run" }}\n'
               '[[location]]\nresource = "db"\nnode = "n3"\nscore = 100\n')
    lab.form(lab.config(service, late_margin="5s"))
    lab.wait("db runs", lambda: lab.holders() == {"db": ["n3"]})
    lab.power.broken.add("n3")
    lab["n3"].cable.cut()
    lab.wait("fencing fails", lambda: events(lab["n1"], "fence_failed", node="n3"))
    lab["n3"].cable.mend()
    lab.wait("db is assigned to n3 again",
             lambda: len(events(lab["n1"], "resource_placed", resource="db", nodes=["n3"])) == 2)
    assert not actions(lab["n1"], "stop", "db")
