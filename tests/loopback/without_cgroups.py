"""A node that cannot confine its resources is named by `status` and `drill`, whose exit status stays 0."""
import pytest

KIND = "cgroups-unavailable"


def test_every_node_names_the_node_without_cgroups(c):
    if not c.cgroup:
        pytest.skip("cgroup2 cannot be written")
    for name in ("n2", "n3"):
        c[name].write_config(cgroup=f'"{c.folder / "no-cgroup"}"')
    config = c.config(tolerate="20s")
    config.write_text(config.read_text().replace("[node.n3]\n", "[node.n3]\nwitness = true\n"))
    for n in c:
        n.start()
    assert c["n1"].troupe("init", config).status == 0
    c.settled()
    for n in c:
        c.wait(f"{n.name} reports n2", lambda: n.findings(KIND, node="n2"))
    status = c["n1"].troupe("status")
    assert status.status == 0 and "n2 runs resources without cgroups" in status.out, status
    drill = c["n1"].troupe("drill", "--no-devices", "--json")
    assert (drill.status, [(x["node"], x["check"], x["result"]) for x in drill.json["checks"]]) == (
        0, [("n2", "node", "warning")])
    assert c["n1"].troupe("drill", "--no-devices", "--node", "n1", "--json").json["checks"] == []

    c["n2"].kill()
    c["n2"].write_config()
    c["n2"].start()
    c.wait("no node is reported, not even the witness", lambda: c["n1"].status() and not c["n1"].findings(KIND))
