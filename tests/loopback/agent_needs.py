"""`check` reports the options that an agent needs, and `resource add` sets them."""
import pathlib
import re
import tomllib

import pytest

from lab.cluster import AGENTS
from project import SOURCE, TROUPE
from real_nodes import cluster_run
from secret_values import executable
from services import manual

HEARTBEAT = pathlib.Path("/usr/lib/ocf/resource.d/heartbeat")
HEAD = ('[cluster]\nname = "needs"\nfencing = "off"\n[node.n1]\naddresses = ["127.0.0.1"]\n'
        'key = "troupe-ed25519:ZXhhbXBsZS1rZXktb2Ytbm9kZS1uMS1ub3QtcmVhbCE="\n')
# Agents that are known only by their metadata.
ACTIONS = {"roles": "promote demote notify", "peers": "notify", "plain": ""}
GALERA = 'params.wsrep_cluster_address = "gcomm://a,b,c?x=1,2"\n'
PROMOTABLE, NOTIFIED = "promotable = {}\n", "clone.notify = true\n"


@pytest.fixture
def agents(folder):
    (folder / "agents/test").mkdir(parents=True)
    for name, more in ACTIONS.items():
        actions = "".join(f"<action name='{action}'/>" for action in f"start stop monitor {more}".split())
        executable(folder / "agents/test" / name, f'#!/bin/sh\n[ "$1" = meta-data ] || exit 7\n'
                   f'echo "<resource-agent name=\'{name}\'><actions>{actions}</actions></resource-agent>"\n')
    return folder / "agents"


def diagnostics(folder, text, *directories):
    (folder / "cluster.toml").write_text(text)
    options = [word for directory in directories for word in ("--resource-agents", directory)]
    return cluster_run(TROUPE, "check", folder / "cluster.toml", "--json", *options).json["diagnostics"]


def resource_keys(found):
    keys = [each["key"] for each in found]
    return sorted(key.removeprefix("resource.db.") for key in keys if key.startswith(("resource", "group")))


@pytest.mark.parametrize("agent, more, keys", [
    ("test:roles", PROMOTABLE, ["clone.notify"]),
    ("test:roles", PROMOTABLE + NOTIFIED, []),
    ("test:roles", "", []),
    ("test:roles", "clone = {}", ["promotable"]),
    ("test:roles", PROMOTABLE + '[group.g]\nmembers = ["db"]\nclone = {}', ["group.g.clone.notify"]),
    ("test:roles", PROMOTABLE + '[group.g]\nmembers = ["db"]\n' + NOTIFIED, []),
    ("test:peers", "clone = {}", ["clone.notify"]),
    ("test:plain", "clone = {}", []),
    ("test:plain", "migrate = {}", ["migrate"]),
    # The others are not installed in these directories, or their metadata does not tell.
    ("heartbeat:redis", PROMOTABLE, ["clone.notify"]),
    ("heartbeat:mariadb", "", ["promotable"]),
    ("heartbeat:galera", GALERA + PROMOTABLE, ["clone.ordered", "promotable.max"]),
    ("heartbeat:galera", GALERA + "promotable.max = 3\nclone.ordered = true", []),
    ("heartbeat:pgsql", "", []),
    ("heartbeat:pgsql", 'params.rep_mode = "sync"', ["promotable"]),
    ("heartbeat:pgsql", PROMOTABLE + NOTIFIED, ["params"]),
    ("heartbeat:pgsqlms", "promotable.max = 2", ["clone.notify", "promotable.max"]),
    ("heartbeat:rabbitmq-cluster", "clone = {}", ["clone.notify", "clone.ordered"]),
    ("heartbeat:Filesystem", 'params.fstype = "ext4"\nclone = {}', ["clone"]),
    ("heartbeat:Filesystem", 'params.fstype = "gfs2"\nclone = {}', []),
    ("heartbeat:nfsserver", 'params.nfs_shared_infodir = "/srv/nfs"\nclone = {}', ["clone"]),
    ("linbit:drbd", PROMOTABLE, ["clone.notify"]),
    ("linbit:drbd", PROMOTABLE + "params.ignore_missing_notifications = true", []),
    ("troupe:dlm", "", ["clone"]),
    ("troupe:galera-evict", "clone = {}", ["clone.notify"]),
    ("troupe:container", 'params.image = "shop"\nclone = {}', []),
    ("troupe:container", 'params = { image = "db", inside = "ocf:heartbeat:redis" }\n' + PROMOTABLE, ["clone.notify"])])
def test_check_warns_of_unmet_needs(folder, agents, agent, more, keys):
    text = f'{HEAD}[resource.db]\nagent = "ocf:{agent}"\nmonitor.interval = "10s"\n{more}\n'
    found = diagnostics(folder, text, agents, AGENTS)
    assert resource_keys(found) == keys and {each["severity"] for each in found} <= {"warning"}, found


def test_recipes_and_examples_meet_the_needs(folder):
    texts = [path.read_text() for path in sorted((SOURCE / "conf/examples").glob("*.toml"))]
    for name in ("galera", "mariadb", "rabbitmq-cluster", "redis", "virtual-machines"):
        texts.append(HEAD + manual.page_blocks(SOURCE / f"docs/recipes/{name}.md", "Set up")[0])
    texts += [HEAD + manual.blocks("postgresql-imported", agent)[0] for agent in ("pgsql", "PAF")]
    for text in texts:
        keys = resource_keys(diagnostics(folder, text, AGENTS, HEARTBEAT.parent))
        assert [key for key in keys if {"clone", "promotable", "migrate"} & set(key.split("."))] == [], text


def test_add_sets_the_needs(c, agents):
    if not HEARTBEAT.exists():
        pytest.skip("needs resource-agents")
    for node in c:
        node.write_config(**{"resource-agents": f'["{agents}", "{AGENTS}", "{HEARTBEAT.parent}"]'})
    c.form(fencing='"off"')

    def added(*words):
        answer = c["n1"].troupe("resource", "add", "db", *words, "--dry-run")
        assert answer.status == 0 and "otherwise" not in answer.err, answer
        section = tomllib.loads(answer.out.partition("\n\n")[0])["resource"]["db"]
        return {key: section[key] for key in ("clone", "promotable") if key in section}

    assert added("ocf:test:roles") == {}
    assert added("ocf:test:roles", "--promotable") == {"clone": {"notify": True}, "promotable": {"max": 1}}
    assert added("ocf:test:roles", "--set", "promotable={}") == added("ocf:test:roles", "--promotable")
    assert added("ocf:test:peers", "--clone") == {"clone": {"notify": True}}
    assert added("ocf:troupe:galera-evict") == {"clone": {"notify": True}}
    assert added("rabbitmq-cluster", "--clone") == {"clone": {"notify": True, "ordered": True}}
    assert added("galera", "wsrep_cluster_address=gcomm://a,b,c") == {
        "clone": {"ordered": True}, "promotable": {"max": 3}}
    warned = c["n1"].troupe("resource", "add", "db", "ocf:test:roles", "--promotable", "--set", "clone.notify=false",
                            "--dry-run")
    assert warned.status == 0 and "needs notifications" in warned.err, warned
    member = c["n1"].troupe("resource", "add", "db", "ocf:test:roles", "--promotable", "--group", "g", "--stopped")
    assert member.status == 0, member
    assert tomllib.loads(c["n1"].troupe("config").out)["group"]["g"]["clone"] == {"notify": True}


def test_a_wrong_command_is_refused_before_it_is_stored(c):
    c.form(fencing='"off"')
    for words, status, text in [
            (["/usr/bin/worker -f"], 1, "put --command before it"),
            (["--command", "/usr/bin/worker", "mail"], 2, "in one pair of quotes"),
            (["--command", "worker >log"], 1, "runs without a shell"),
            (["--command", ""], 1, "the command is empty"),
            (["--command", "worker", "--env", "QUEUE"], 2, "write --env NAME=VALUE"),
            (["--command", "worker", "--env", "A-B=1"], 1, "'A-B' is not a variable name"),
            (["--command", "worker", "--directory", "data"], 1, "not an absolute path"),
            (["--command", "worker", "--open-files", "many"], 1, "is not a number"),
            (["--command", "sudo docker run shop", "--no-agents"], 1, "use the agent ocf:troupe:container"),
            (["ocf:troupe:container", "image=shop", "--no-agents", "--env", "A-B=1"], 1, "not a variable name"),
            (["systemd:worker", "--no-agents", "--env", "A=1"], 2, "require --command or the agent"),
            (["systemd:worker", "--user", "app"], 2, "--user requires --command"),
            (["ocf:troupe:command", "--secret", "command=key"], 1, "cannot be a secret")]:
        answer = c["n1"].troupe("resource", "add", "worker", *words)
        assert answer.status == status and text in answer.err, (words, answer)
    assert "resource" not in tomllib.loads(c["n1"].troupe("config").out)


def test_only_the_agents_of_changed_sections_are_asked_again(c, agents):
    """The agent's parameters come from a file that it includes, so its own file does not change."""
    calls, included = c.folder / "calls", c.folder / "parameters"
    included.write_text("")
    executable(agents / "test/cached", f'#!/bin/sh\n[ "$1" = meta-data ] || exit 7\necho >>{calls}\n'
               f'echo "<resource-agent name=\'cached\'><parameters>$(cat {included})</parameters></resource-agent>"\n')
    for node in c:
        node.write_config(**{"resource-agents": f'["{agents}"]'})
    c.form(fencing='"off"')
    for name, agent in (("db", "cached"), ("other", "plain")):
        assert c["n1"].troupe("resource", "add", name, f"ocf:test:{agent}", "--stopped").status == 0

    def skips_the_agent():
        before = calls.read_text()
        assert c["n1"].troupe("set", "resource.other.priority", 1, "--dry-run").status == 0
        return calls.read_text() == before

    c.wait("the metadata is cached", skips_the_agent)
    included.write_text("<parameter name='port' required='1'/>")
    answer = c["n1"].troupe("set", "resource.db.priority", 1, "--dry-run", "--verbose")
    assert re.search(r"\bport\b", answer.err), answer
    refused = c["n1"].troupe("set", "resource.db.params.prot", "1", "--dry-run")
    assert refused.status != 0 and re.search(r"\bport\b", refused.err), refused
    assert c["n1"].troupe("set", "resource.db.params.port", "1", "--dry-run").status == 0
    included.write_text("")  # only the cache still requires the parameter
    assert c["n1"].troupe("set", "resource.other.priority", 1, "--dry-run").status == 0
    included.write_text("<broken")
    assert "parameters not checked" in c["n1"].troupe("set", "resource.db.priority", 1, "--dry-run").err
