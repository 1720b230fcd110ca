"""Requests between `troupe` and a daemon of the other version."""
import pathlib
from typing import Any

from gated_agent import GatedAgent, resource
from mixed_versions import MARKS, NEW, OLD, form_old_cluster, replace_daemon, troupe

pytestmark = MARKS


def test_requests_across_versions(make_lab: Any, folder: pathlib.Path) -> None:
    c = make_lab(resource_agents=[GatedAgent(folder).folder])
    form_old_cluster(c, c.config(resource("db", "stickiness = 100", prefers="n2"), tolerate="4s"))
    n1 = c["n1"]
    troupe(NEW, n1, "wait")

    for words in (["start", "db"], ["move", "db"], ["ban", "db"]):
        for mode in ([], ["--dry-run"]):
            refused = troupe(NEW, n1, *words, *mode, "--json", status=1).json
            assert refused["kind"] == "version-mismatch" and "restart it first" in refused["error"]
    assert n1.says()["cluster"]["directives"] == [] and c.holders() == {"db": ["n2"]}

    for words, nodes in ((["standby", "n2"], None), (["move", "db", "n3"], ["n3"]), (["unstandby", "n2"], ["n3"]),
                         (["stop", "db"], []), (["start", "db", "--role", "started"], ["n3"]),
                         (["maintenance", "on", "n1"], ["n3"]), (["maintenance", "off", "n1"], ["n3"]),
                         (["restart", "db"], ["n3"]), (["unmove", "db"], ["n3"])):
        troupe(NEW, n1, *words, "--settle")
        found = c.holders(n1).get("db", [])
        assert found == nodes or (nodes is None and found in (["n1"], ["n3"])), words

    replace_daemon(n1)
    troupe(NEW, n1, "wait", "n1")
    for programs in (OLD, NEW):
        for words in (["move", "db"], ["stop", "db"], ["start", "db"], ["unmove", "db"]):
            troupe(programs, n1, *words, "--settle")
        source = c.holders(n1)["db"]
        troupe(programs, n1, "ban", "db", "--settle")
        assert c.holders(n1)["db"] != source
        troupe(programs, n1, "unban", "db", "--settle")
