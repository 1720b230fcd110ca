"""Every command that changes something follows docs/guide/scripting.md.

The commands and their actions are read from the program, so a new one fails here until it is classified.
"""
import dataclasses
import functools
import os
import re
import shlex
import subprocess

import pytest

from catalog import add, append_to_config, form, ok, runs_on
from lab.cluster import Answer
from planned_steps import causing
from project import TROUPE
from real_nodes import DEADLINE, cluster_run

# A command's name stands for all of its actions.
READING = {
    "status", "why", "history", "wait", "rehearse", "drill", "attributes", "agent", "config", "check", "diff", "plan",
    "import-cib", "import-keepalived", "simulate", "trace", "actors", "timers", "completion", "manual", "schema",
    "operation list", "operation wait", "ticket list", "token list", "node list", "node show", "secret list",
    "resource list", "resource show", "group list", "group show", "constraint list", "address list",
    "address show", "device list", "device show", "device test", "alert list", "alert show",
}
EXEMPT = {
    "console": "interactive; it runs the other commands",
    "backup": "only writes a file",
    "report": "only writes a file",
    "alert test": "only sends a message",
}
# They have the common options, but the walk cannot run them.
NOT_WALKED = {
    "setup": "setup_and_join.py starts its daemons",
    "join": "setup_and_join.py starts its daemons",
    "takeover": "needs Pacemaker; see tests/takeover",
}


@dataclasses.dataclass
class Step:
    """One command line. `{a b}` in it is a list of names, to which the walk also adds an unknown one."""
    line: str
    again: int | None = 0  # the exit status of a repetition without --if-needed. None: each run changes something
    real: bool = True  # False: only the dry run
    then: str = ""  # a command that waits for the result

    def words(self, c, more=""):
        def names(found):
            return found[1] + ("," if "," in found[1] else " ") + more if more else found[1]
        return shlex.split(re.sub(r"\{(.*?)\}", names, self.line).replace("DIR", str(c.folder)))


STEPS = [
    Step("standby {n2 n3}"),
    Step("unstandby {n2 n3}", again=1),
    Step("stop {app site}", then="wait"),
    Step("debug-start app", real=False),
    Step("start {app site}", then="wait"),
    Step("maintenance on {app n2}"),
    Step("maintenance off {app n2}", again=1, then="wait"),
    Step("move {app,site} n2", then="wait"),
    Step("unmove {app site}", again=1),
    Step("ban {app,site} n3"),
    Step("unban {app,site} n3", again=1, then="wait"),
    Step("restart {app site}", again=None, then="wait"),
    Step("switchover app --to n1", again=1, then="wait"),
    Step("attribute set {n1,n2} rack 7"),
    Step("attribute unset {n1,n2} rack"),
    Step("ticket grant billing", then="wait"),
    Step("ticket standby billing", then="wait"),
    Step("ticket revoke billing", then="wait"),
    Step("set resource.app.priority 5"),
    Step("rollback", again=None),
    Step("edit", again=1),
    Step("apply DIR/next.toml"),
    Step("apply --add DIR/more.toml", again=1),
    Step("resource add x ocf:test:store port=1 --stopped", again=1),
    Step("group add g x"),
    Step("constraint add location x n1 score=5", again=1),
    Step("constraint remove location x n1", again=1),
    Step("group add g y"),
    Step("group detach g y", again=1),
    Step("group remove g", again=1),
    Step("resource remove {x y}", again=1),
    Step("address add vip 192.0.2.10/24 --stopped", real=False),  # it would need nftables rules
    Step("device add strip fence_strip ip=x --target n1=1 --target n2=2 --target n3=3", again=1),
    Step("fence n3", real=False),
    Step("device remove {strip}", again=1),
    Step("alert add log program=/bin/true", again=1),
    Step("alert remove {log}", again=1),
    Step("secret set ipmi", again=None),
    Step("secret remove ipmi"),
    Step("token create --ttl 1d", again=None),
    Step("restore DIR/saved", then="wait"),
    Step("keygen DIR/new.key", again=1),
    Step("leave", real=False),
    Step("node remove n3", real=False),
    Step("shutdown --all", real=False),
]
# Each with its exit status without --if-needed.
NOTHING_TO_DO = {
    "cleanup app site": 0, "cleanup": 0, "start app --as-configured": 0, "restart app --cancel": 1,
    "fence n3 --take-back": 1, "rolling --cancel": 1, "raise-level": 1, "init DIR/cluster.toml": 1,
    "evacuation abandon n3": 1, "evacuation complete n3": 1, "evacuation clear n3": 1, "address remove vip": 1,
}
# --if-needed does not hide these.
REFUSED = ["unstandby nx", "unmove nx", "unban app nx", "maintenance off nx", "cleanup nx", "fence nx",
           "evacuation start n3", "operation cancel 99999", "ticket grant nx", "set cluster.tolerate never",
           "apply DIR/next.toml --version 99999", "promote app n1 --lose-data",
           "start app --role promoted", "address stand-in vip on"]
WALKED_ALONE = {"token revoke", "recover"}
# The changing commands that lack an option, as in docs/reference/requests.md#common-options.
SYNCHRONOUS = {"setup", "join", "token", "keygen", "recover", "debug-start", "takeover"}
LACKING = {
    "--dry-run": set(), "--yes": set(), "--if-needed": set(), "--json": set(),
    "--wait": {"keygen", "recover", "takeover"},
    "--settle": SYNCHRONOUS,
    "--timeout": SYNCHRONOUS - {"takeover"},
    "--no-settle": SYNCHRONOUS | {"rolling", "operation"},
    "--verbose": SYNCHRONOUS | {"rolling", "operation", "init"},
    "--reason": SYNCHRONOUS | {"init", "operation", "cleanup", "attribute", "ticket", "evacuation", "secret",
                               "raise-level", "promote"},
}


@functools.cache
def help_of(*words):
    answer = cluster_run(TROUPE, *words, "--help")
    assert answer.status == 0, answer
    return answer.out


def actions_of(command):
    choices = re.search(r"^Positionals:\n  \S+ \S*\{(.*?)\}", help_of(command), re.MULTILINE)
    return choices[1].split(",") if choices else []


def commands():
    return re.findall(r"^  ([a-z][a-z-]+)\s", help_of("--all"), re.MULTILINE)


def name_of(line):
    command, *rest = line.split()
    return f"{command} {rest[0]}" if actions_of(command) else command


def changing():
    return {*map(name_of, [*(step.line for step in STEPS), *NOTHING_TO_DO, *REFUSED]), *WALKED_ALONE, *NOT_WALKED}


def run(c, *words, node="n1"):
    environment = {**os.environ, "TROUPE_SOCKET": str(c[node].control), "TMPDIR": str(c.folder),
                   "VISUAL": "sed -i 's/^tolerate = .*/tolerate = \"21s\"/'"}
    environment.pop("XDG_RUNTIME_DIR", None)
    return Answer(subprocess.run([TROUPE, *map(str, words), "--json"], env=environment, input="a long password\n",
                                 capture_output=True, text=True, timeout=DEADLINE))


def trace(c):
    """What any request would change, even a refused one."""
    history = ok(c, "history", "--json", "--last", 1000).json
    return max(entry["index"] for entry in history if entry["user"]), (c.folder / "new.key").exists()


def dry_run(c, words):
    before = trace(c)
    answer = run(c, *words, "--dry-run", "--yes")
    assert trace(c) == before, (words, answer)
    return answer


def assert_dry_run(c, words, changes):
    answer = dry_run(c, words)
    assert answer.status == 0, (words, answer)
    assert [answer.json[key] for key in ("changed", "dry_run", "would_change")] == [False, True, changes], words
    return answer.json


def assert_refused(c, words, status=1):
    tried, real = dry_run(c, words), run(c, *words, "--yes")
    assert (tried.status, real.status) == (status, status), (words, tried, real)
    assert tried.json["kind"] == real.json["kind"], (words, tried, real)
    assert tried.json["error"] and real.json["error"], (words, tried, real)


def assert_nothing_to_do(c, words, status):
    assert_dry_run(c, [*words, "--if-needed"], changes=False)
    answer = run(c, *words, "--if-needed")
    assert (answer.status, answer.json["changed"]) == (0, False), (words, answer)
    if status != 0:
        return assert_refused(c, words, status)
    assert run(c, *words).json["changed"] is False, words


def walk(c, step):
    words = step.words(c)
    if "{" in step.line:
        before = trace(c)
        assert_refused(c, step.words(c, more="nx"))
        assert trace(c) == before, f"{step.line}: a name was acted on before all were checked"
    tried = assert_dry_run(c, words, changes=True)
    if not step.real:
        return
    with causing(c, tried, words):
        answer = run(c, *words, "--yes")
        assert (answer.status, answer.json["changed"]) == (0, True), (words, answer)
    if step.then:
        ok(c, step.then)
    if step.again is not None:
        assert_nothing_to_do(c, words, step.again)


def form_services(c):
    form(c)
    add(c, "app")
    add(c, "site")
    add(c, "y", "--stopped")
    add(c, "paid", "--stopped")
    append_to_config(c, '[[ticket]]\nname = "billing"\nresource = "paid"\n')
    ok(c, "wait")
    (c.folder / "next.toml").write_text(ok(c, "config").out.replace('"20s"', '"22s"').replace("#:", "# "))
    (c.folder / "more.toml").write_text('[resource.more]\nagent = "ocf:test:store"\nparams = { port = 1 }\n'
                                        '[[location]]\nresource = "more"\nnode = "n1"\nscore = 1\n')
    ok(c, "backup", c.folder / "saved")


def test_every_command_is_classified():
    known = READING | set(EXEMPT) | changing()
    found = {f"{command} {action}".strip() for command in commands() for action in actions_of(command) or [""]}
    assert {name for name in found if name not in known and name.split()[0] not in READING} == set()
    assert known - found - set(commands()) == set()
    assert changing() & (READING | set(EXEMPT)) == set()


def test_changing_commands_have_the_common_options():
    def has(command, option):
        return re.search(rf"^  (\S+,)?{option}[, \n]", help_of(command), re.MULTILINE)
    names = {name.split()[0] for name in changing()}
    assert {option: {name for name in names if not has(name, option)} for option in LACKING} == LACKING


@pytest.mark.slow
def test_all_times_have_one_syntax(folder):
    options = {(command, option) for command in commands()
               for option in re.findall(r"^  (--\S+) (?:TIME|INTERVAL)\b", help_of(command), re.MULTILINE)}
    assert {("stop", "--expires"), ("stop", "--wait"), ("rolling", "--pause")} <= options
    assert [command for command in commands() if re.search(r"^  --(wait|timeout) U?INT", help_of(command), re.M)] == []
    for command, option in sorted(options):
        for value, valid in (("30s", True), ("1h" if option == "--wait" else "1d", True), ("soon", False)):
            # The unknown option ends the command after its values were checked.
            answer = subprocess.run([TROUPE, command, option, value, "--no-such-option"], capture_output=True,
                                    text=True, env={"TROUPE_SOCKET": str(folder / "none")}, timeout=DEADLINE)
            assert (answer.returncode, answer.stderr.startswith(f"{option}: ")) == (2, not valid), answer


@pytest.mark.slow
def test_walk_through_all_changing_commands(c):
    form_services(c)
    for line, status in NOTHING_TO_DO.items():
        assert_nothing_to_do(c, Step(line).words(c), status)
    for line in REFUSED:
        assert_refused(c, [*Step(line).words(c), "--if-needed"])
    for step in STEPS:
        walk(c, step)
    walk(c, Step("token revoke " + run(c, "token", "create").json["id"]))

    assert run(c, "shutdown", "--all", "--yes").json["changed"] is True
    assert [n.process.wait(DEADLINE) for n in c] == [0, 0, 0]
    recover = ["recover", "--config", c["n1"].folder / "node.toml", "--gone", "n2=wiped", "--gone", "n3=wiped"]

    def files():
        return {path: path.read_bytes() for path in (c["n1"].folder / "data").rglob("*") if path.is_file()}
    before = files()
    assert run(c, *recover, "--dry-run").json["would_change"] is True
    assert files() == before
    assert run(c, *recover, "--yes").json["changed"] is True
    assert files() != before


def test_several_names_and_other_spellings(c):
    form(c)
    add(c, "app")
    add(c, "site")
    ok(c, "wait")
    steps = ok(c, "stop", "app", "site", "--dry-run", "--json").json["plan"]["steps"]
    assert sorted(step["resource"] for step in steps if step["action"] == "stop") == ["app", "site"]
    assert runs_on(c, "app") and runs_on(c, "site")

    ok(c, "resource", "stop", "app", "--wait", "30s", "--expires", "1d")
    ok(c, "stop", "site")
    results = ok(c, "stop", "app", "site", "--settle", "--json").json["results"]
    assert [(each["name"], each["changed"]) for each in results] == [("app", True), ("site", False)]
    assert (runs_on(c, "app"), runs_on(c, "site")) == ([], [])

    assert [ok(c, "node", "standby", "n3", "--json").json["changed"] for _ in range(2)] == [True, False]
    assert c["n2"].troupe("unstandby", "n3", "--json").json["changed"] is True
    assert ok(c, "standby", "n3", "--json").json["changed"] is True

    for words in (["cleanup", "app", "n1"], ["maintenance", "on", "app", ""], ["node", "start", "n1"]):
        assert c["n1"].troupe(*words).status == 2, words
    refused = c["n1"].troupe("set", "cluster.tolerate", "never")
    assert "troupe: error: cluster.tolerate: " in refused.err and ":1:" not in refused.err, refused


def test_help_is_a_command(folder):
    assert cluster_run(TROUPE, "help").out == help_of()
    assert cluster_run(TROUPE, "help", "--all").out == help_of("--all")
    assert cluster_run(TROUPE, "help", "move").out == help_of("move")
    assert cluster_run(TROUPE, "help", "node", "standby").out == help_of("standby")
    assert "did you mean 'move'?" in cluster_run(TROUPE, "help", "mvoe").err
    assert [command for command in commands() if "(0x)" in help_of(command)] == []
    assert "`troupe setup`" in cluster_run(TROUPE, "status", "--socket", folder / "none").err


@pytest.mark.parametrize("ip, fix", [("10.0.0.300", "write an address"), ("10.0.0.10/24", "cidr_netmask"),
                                     ("10.0.0.10", None), ("fd00::10", None)])
def test_check_warns_of_a_malformed_address(c, ip, fix):
    path = c.config()
    path.write_text(path.read_text() + f'[resource.vip]\nagent = "ocf:heartbeat:IPaddr2"\nparams = {{ ip = "{ip}" }}\n')
    answer = cluster_run(TROUPE, "check", path, "--json")
    fixes = [d["fix"] for d in answer.json["diagnostics"] if d["key"] == "resource.vip.params.ip"]
    assert (answer.status, [fix in text for text in fixes]) == (0, [True] if fix else []), answer
