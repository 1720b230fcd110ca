"""`troupe import-keepalived` with real files, and `troupe apply --add`."""
import subprocess
import tomllib

from project import TROUPE

INSTANCE = "vrrp_instance vip {\ninterface eth0\nvirtual_router_id 1\nvirtual_ipaddress { 192.0.2.9/24 }\n%s\n}\n"
ADDITION = """[resource.extra]
agent = "ocf:heartbeat:Dummy"
target = "stopped"
[[location]]
resource = "extra"
node = "%s"
score = 5
"""


def run(folder, *args):
    return subprocess.run([TROUPE, "import-keepalived", *args], cwd=folder, capture_output=True, text=True, timeout=60)


def test_each_node_gets_its_own_includes(folder):
    for node, priority in ("n1", 7), ("n2", 9):
        (folder / node / "d/directory.conf").mkdir(parents=True)
        (folder / node / "d/priority.conf").write_text(f"priority {priority}\n")
        (folder / node / "keepalived.conf").write_text(INSTANCE % "include /etc/keepalived/{d,e}/*.conf\nuse_vmac")
    done = run(folder, "n1/keepalived.conf", "other=n2/keepalived.conf", "-o", "out.toml")
    assert (done.returncode, done.stdout) == (0, "")
    assert "1 item may behave differently" in done.stderr and "`troupe apply --add out.toml`" in done.stderr
    text = (folder / "out.toml").read_text()
    assert "# differs: use_vmac: n1/keepalived.conf:6, n2/keepalived.conf:6: " in text
    assert "# note: two nodes: " in text
    result = tomllib.loads(text)
    assert set(result) == {"resource", "location"}
    assert result["resource"]["vip"]["pair-failover"] is True
    assert [(each["node"], each["score"]) for each in result["location"][:2]] == [("n1", 70), ("other", 90)]


def test_bad_input_writes_nothing(folder):
    (folder / "n1.conf").write_text(INSTANCE % "priority high")
    for argument, status, words in (("n1.conf", 1, "n1.conf:5: priority: invalid value 'high'"),
                                    ("n2.conf", 1, "n2.conf: cannot be opened"), ("keepalived.conf", 2, "NODE=FILE")):
        done = run(folder, argument, "-o", "out.toml")
        assert done.returncode == status and words in done.stderr, done
    assert not (folder / "out.toml").exists()


def test_apply_add_keeps_the_active_configuration(c):
    c.form()
    n1, file = c["n1"], c.folder / "more.toml"

    def add(text):
        file.write_text(text)
        return n1.troupe("apply", "--add", file, "--no-agents")

    def active():
        return tomllib.loads(n1.troupe("config").out)

    before = active()
    refused = add(ADDITION % "n9")
    assert refused.status == 1 and "more.toml:6:" in refused.err, refused
    assert add(ADDITION % "n2").status == 0
    refused = add(ADDITION % "n3")
    assert refused.status == 1 and "more.toml:1:" in refused.err and "resource.extra" in refused.err, refused
    assert add(ADDITION.replace("extra", "later") % "n3").status == 0
    after = active()
    assert [each["resource"] for each in after["location"][-2:]] == ["extra", "later"]
    assert set(after["resource"]) == {"extra", "later", *before.get("resource", {})}
    assert (after["cluster"], after["node"]) == (before["cluster"], before["node"])
