"""Every refusal has a documented `kind` and `subjects` in --json."""
import json
import re
import subprocess

from json_page import fields_under
from project import TROUPE
from restricted_nodes import apply, form, start, succeeds


def refusal(answer):
    assert answer.status != 0, answer
    assert answer.json["error"] and answer.json["kind"] in fields_under("Kinds of refusals"), answer
    return answer.json["kind"], answer.json["subjects"]


def test_every_command_names_a_usage_error():
    listing = subprocess.run([TROUPE, "help", "--all"], capture_output=True, text=True, check=True).stdout
    commands = re.findall(r"^  ([a-z][a-z-]+) +[A-Z]", listing, re.MULTILINE)
    assert len(commands) > 40
    for command in commands:
        done = subprocess.run([TROUPE, command, "--json", "--no-such-option"], capture_output=True, text=True,
                              stdin=subprocess.DEVNULL)
        answer = json.loads(done.stdout)
        assert (done.returncode, answer["kind"], answer["subjects"]) == (2, "usage", {}), command


def test_without_a_daemon_or_a_cluster(c):
    n1 = c["n1"]
    commands = (["standby", "n1"], ["config"], ["why", "db"], ["set", "cluster.tolerate", "3s"], ["rollback"], ["plan"],
                ["backup", c.folder / "backup"], ["shutdown", "--all"], ["fence", "n2"])
    for words in commands:
        assert refusal(n1.troupe(*words, "--json")) == ("unreachable", {}), words
    start(n1)
    c.wait("the daemon answers", lambda: n1.troupe("status").status != 3)
    for words in commands[1:]:
        assert refusal(n1.troupe(*words, "--json")) == ("no-cluster", {}), words


def test_refusals_name_their_subjects(c):
    form(c)
    apply(c, '[resource.db]\nagent = "ocf:test:db"\n')
    n1 = c["n1"]
    succeeds(n1, "wait")
    (c.folder / "bad").write_text("[cluster]\n")
    node, resource = ("unknown-node", {"node": "nx"}), ("unknown-resource", {"resource": "rx"})
    expected = {
        "standby nx": node, "move db nx": node, "ban db nx": node, "fence nx": node, "cleanup db --node nx": node,
        "fence nx --confirmed-off --reason x": node, "attribute set nx a 1": node, "attributes nx": node,
        "status --node nx": node, "debug-start db --node nx": node, "node remove nx --yes": node,
        "start rx": resource, "stop rx": resource, "cleanup rx": resource, "move rx n1": resource, "move rx": resource,
        "resource remove rx": resource, "debug-start rx --node n1": resource, "restart rx": resource,
        "drill rx": resource, "switchover rx": resource,
        "maintenance on x": ("unknown-name", {"name": "x"}),
        "why x": ("unknown-name", {"name": "x"}),
        "status x": ("unknown-name", {"name": "x"}),
        "address show db": ("unknown-resource", {"resource": "db"}),
        f"apply {c.folder}/cluster.toml --version 999": ("conflict", {}),
        "history y": ("unknown-name", {"name": "y"}),
        "unstandby n2": ("no-directive", {"node": "n2"}),
        "start db --role promoted": ("not-promotable", {"resource": "db"}),
        "fence n2": ("cannot-fence", {"node": "n2"}),
        "fence n2 --confirmed-off --reason x": ("node-online", {"node": "n2"}),
        "resource add db ocf:test:db": ("already-exists", {"resource": "db"}),
        "resource add x ocf:test:none": ("unknown-agent", {"agent": "ocf:test:none"}),
        "device remove dx": ("unknown-device", {"device": "dx"}),
        "rollback 999": ("unknown-version", {"version": "999"}),
        "set resource.db.priority x": ("invalid-configuration", {}),
        f"apply {c.folder}/bad": ("invalid-configuration", {}),
        f"restore {c.folder}/bad": ("invalid-backup", {}),
        "token revoke abcdef": ("unknown-token", {}),
        "shutdown --all": ("not-confirmed", {}),
        "wait x": ("not-settled", {}),
    }
    found = {words: refusal(n1.troupe(*words.split(), "--json")) for words in expected}
    assert {words: got for words, got in found.items() if got != expected[words]} == {}
