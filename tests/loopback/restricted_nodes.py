"""Restricted nodes and the distribution of secrets, with real daemons on loopback."""
from secret_values import VALUE, executable, got, seal

AGENT = """#!/bin/sh
echo "$1 $OCF_RESKEY_password" >>{0}/calls
case $1 in
start) : >{0}/runs ;;
stop) rm -f {0}/runs ;;
monitor) [ -e {0}/runs ] || exit 7 ;;
esac
"""
DB = ('[resource.db]\nagent = "ocf:test:db"\nparams = { password = { secret = "db" } }\n'
      'monitor = { interval = "1s" }\n')
RESTRICTED = "restricted = true\n"


def start(node):
    executable(node.folder / "agents/test/db", AGENT.format(node.folder))
    node.write_config(**{"resource-agents": f'["{node.folder / "agents"}"]'})
    node.start()


def succeeds(node, *words):
    answer = node.troupe(*words)
    assert answer.status == 0, answer
    return answer


def config(c, text="", **node_keys):
    path = c.config(tolerate="3s", fencing='"off"')
    whole = path.read_text() + text
    for name, keys in node_keys.items():
        whole = whole.replace(f"[node.{name}]\n", f"[node.{name}]\n{keys}")
    path.write_text(whole)
    return path


def form(c, **node_keys):
    for node in c:
        start(node)
    succeeds(c["n1"], "init", config(c, **node_keys))
    c.settled()


def apply(c, text="", **node_keys):
    succeeds(c["n1"], "apply", config(c, text, **node_keys), "--no-agents")


def location(node, score):
    return f'[[location]]\nresource = "db"\nnode = "{node}"\nscore = {score}\n'


def readers(c, secret):
    return [a["node"] for a in c["n1"].troupe("attributes", "--json").json["attributes"]
            if a["name"] == "secret/" + secret]


def calls(node):
    return (node.folder / "calls").read_text().splitlines()


def test_a_leader_that_is_restricted_steps_down_and_changes_nothing(c):
    form(c)
    node = c[c.leader()]
    other = next(n for n in c if n is not node)
    apply(c, **{node.name: RESTRICTED})
    c.wait("another node leads", lambda: c.leader_now() not in (None, node.name))
    version = node.version()
    for words in (["apply", config(c)], ["standby", other.name], ["standby", node.name], ["maintenance", "on"],
                  ["cleanup"], ["attribute", "set", other.name, "a", "1"], ["shutdown", "--all", "--force"]):
        answer = node.troupe(*words)
        assert answer.status == 1 and "restricted" in answer.err, answer
    succeeds(node, "attribute", "set", node.name, "a", "1")
    assert node.version() == version
    assert node.status()["cluster"]["directives"] == []
    assert [m["node"] for m in node.status()["cluster"]["members"] if m["restricted"]] == [node.name]


def test_secrets_follow_the_constraints(c):
    form(c, n3=RESTRICTED)
    n3 = c["n3"]
    seal(c["n1"], "db", VALUE, readers=2)
    seal(c["n1"], "ipmi", VALUE, readers=2)
    apply(c, DB + location("n3", 100), n3=RESTRICTED)
    c.wait("db runs on n3", (n3.folder / "runs").exists)
    assert (readers(c, "db"), readers(c, "ipmi")) == (["n1", "n2", "n3"], ["n1", "n2"])
    assert n3.end() == 0
    assert not (n3.folder / "runs").exists()
    n3.start()
    c.wait("db is back on n3", (n3.folder / "runs").exists)
    apply(c, DB + location("n3", '"-infinity"'), n3=RESTRICTED)
    c.wait("n3 has lost the secret", lambda: readers(c, "db") == ["n1", "n2"])
    assert set(calls(n3)) == {f"{action} {VALUE}" for action in ("monitor", "start", "stop")}
    assert not c["n1"].findings("secret-unreadable")


def test_a_new_node_and_a_new_key_get_the_secrets(c):
    form(c)
    seal(c["n1"], "db", VALUE)
    n4 = c.add("n4")
    for _ in range(2):
        apply(c, DB + location("n4", 100))
        start(n4)
        c.wait("db starts on n4 with its password", lambda: got(n4.folder / "calls", f"start {VALUE}"))
        assert n4.end() == 0
        (n4.folder / "calls").unlink()
        n4.key = n4.new_key()
