"""`troupe constraint`, `group` and `alert`, and `list` and `show` of all sections. The tests share one cluster."""
import concurrent.futures
import shlex

import pytest

from catalog import add, add_strip, agents_of, configured, form, ok, runs_on
from json_page import assert_documented
from project import BIN, TROUPE, TROUPED
from real_nodes import own_cluster
from secret_values import seal
from web_client import Web


@pytest.fixture(scope="module")
def shared():
    with own_cluster(TROUPE, TROUPED) as cluster:
        form(cluster)
        for name in "abc":
            add(cluster, name)
        add(cluster, "db", "--promotable", "--stopped")
        (cluster.folder / "first.toml").write_text(ok(cluster, "config").out)
        yield cluster


@pytest.fixture
def c(shared):
    yield shared
    ok(shared, "apply", shared.folder / "first.toml", "--version", ok(shared, "config", "--json").json["version"])


def do(c, line):
    return ok(c, *shlex.split(line))


def changed(c, line):
    return do(c, line + " --json").json["changed"]


def refusal(c, line):
    answer = c["n1"].troupe(*shlex.split(line), "--json")
    assert answer.status != 0, answer
    return answer.status, answer.json["kind"]


def constraints(c, selection=""):
    return do(c, "constraint list " + selection).out.splitlines()


def test_listed_constraints_can_be_removed_and_added_as_printed(c):
    lines = ["location a n1 score=100", "location promoted:db where='node == n2 or site == b' score=-infinity",
             "location b where=anywhere score=attribute:pingd", "ticket billing c on-loss=freeze",
             "colocation b promoted:db score=50", "order promote:db start:a symmetrical=false",
             "order start:a start:c or=b"]
    for line in lines:
        assert changed(c, "constraint add " + line)
    now = configured(c)
    assert now["location"][1] == {
        "resource": {"promoted": "db"}, "where": "node == n2 or site == b", "score": "-infinity"}
    assert now["order"] == [{"first": {"promote": "db"}, "then": {"start": "a"}, "symmetrical": False},
                            {"first": {"start": "a"}, "or": ["b"], "then": {"start": "c"}}]
    assert constraints(c) == lines
    assert constraints(c, "b") == [lines[2], lines[4], lines[6]]
    assert constraints(c, "n2") == [lines[1]]
    assert constraints(c, "order db") == [lines[5]]
    first = do(c, "constraint list --json").json["constraints"][0]
    assert_documented("constraint list", first)
    assert first == {"kind": "location", "definition": now["location"][0], "arguments": lines[0]}
    for line in lines:
        assert changed(c, "constraint remove " + line)
    assert do(c, "constraint list --json").json == {"constraints": []}


def test_a_constraint_is_identified_by_what_it_relates(c):
    do(c, "constraint add location a n3 score=infinity")
    c.wait("a obeys it", lambda: runs_on(c, "a") == ["n3"])
    assert refusal(c, "constraint add location a n3 score=infinity") == (1, "already-exists")
    assert not changed(c, "constraint add location a n3 score=infinity --if-needed")
    assert refusal(c, "constraint add location a n3 score=5 --if-needed") == (1, "already-exists")
    assert not changed(c, "constraint add location a n3 score=5 --replace --dry-run")
    assert changed(c, "constraint add location a n3 score=5 --replace")
    assert constraints(c) == ["location a n3 score=5"]
    for line in "order db b", "order promote:db b", "order c b":
        do(c, "constraint add " + line)
    assert [changed(c, "constraint remove order db b --if-needed") for _ in range(2)] == [True, False]
    assert constraints(c, "order") == ["order promote:db start:b", "order start:c start:b"]
    do(c, "constraint remove order then=b --all")
    do(c, "constraint remove location a n3")
    assert constraints(c) == []


def test_existing_resources_are_grouped(c):
    def members():
        return configured(c).get("group", {}).get("g", {}).get("members")
    do(c, "group add g c a")
    assert members() == ["c", "a"]
    c.wait("they share a node", lambda: runs_on(c, "a") == runs_on(c, "c") != [])
    do(c, "group add g b --before a")
    assert members() == ["c", "b", "a"]
    do(c, "group add g c b --after a")
    assert members() == ["a", "c", "b"]
    assert not changed(c, "group add g b")
    assert refusal(c, "group add h b") == refusal(c, "group remove g b") == (1, "invalid-argument")
    do(c, "group detach g c")
    assert members() == ["a", "b"]
    do(c, "constraint add location g n1 score=-infinity")
    assert refusal(c, "group remove g") == refusal(c, "group detach g a b") == (1, "in-use")
    do(c, "constraint remove g --all")
    assert [changed(c, "group remove g --if-needed") for _ in range(2)] == [True, False]
    assert members() is None and set(configured(c)["resource"]) == {"a", "b", "c", "db"}


@pytest.mark.parametrize("restrict, lift", [("constraint add ticket billing g", "constraint remove g --all"),
                                            ("ban g n1", "unban g")])
def test_a_member_does_not_silently_escape_its_group(c, restrict, lift):
    do(c, "group add g a b c")
    do(c, restrict)
    assert refusal(c, "group detach g a") == refusal(c, "group remove g") == (1, "in-use")
    assert changed(c, "group detach g a --force")
    do(c, lift)
    assert changed(c, "group detach g b")


def test_a_member_that_leaves_a_stopped_group_stays_stopped(c):
    do(c, "group add g a b c")
    do(c, "stop g")
    assert changed(c, "group detach g a") and changed(c, "group remove g --force")
    stopped = [d["subject"] for d in c["n1"].status()["cluster"]["directives"]]
    assert stopped == ["a", "b", "c"]
    do(c, "start a b c")
    assert c["n1"].status()["cluster"]["directives"] == []


def test_a_group_does_not_silently_change_its_new_members(c):
    do(c, "group add g a --clone")
    assert refusal(c, "group add g b") == (1, "invalid-argument")
    assert changed(c, "group add g b --clone")
    do(c, "maintenance on g")
    do(c, "group remove g")
    assert refusal(c, "group add g c") == (1, "in-use")
    do(c, "maintenance off g")


def test_a_new_resource_in_a_cloned_group_gets_a_warning(c):
    do(c, "group add g a --clone")
    assert "cloned" in add(c, "d", "--group", "g").err
    assert "cloned" not in add(c, "e", "--group", "g", "--clone").err


@pytest.mark.parametrize("dependency", ["group add g c a", "constraint add colocation a c", "constraint add order c a"])
def test_settle_fails_if_a_new_dependency_stops_a_resource(c, dependency):
    do(c, "wait a")
    do(c, "set resource.c.target stopped --settle")
    assert refusal(c, dependency + " --settle") == (1, "not-settled")
    do(c, "set resource.c.target started --settle")
    do(c, "set resource.c.target stopped --settle")


def test_settle_fails_if_a_new_stopped_member_stops_its_group(c):
    do(c, "group add g a --settle")
    do(c, "wait a")
    line = "resource add {} ocf:test:store port=1 --stopped --group g {} a --settle"
    do(c, line.format("last", "--after"))
    assert refusal(c, line.format("first", "--before")) == (1, "not-settled")


@pytest.mark.parametrize("constraint, status", [
    ('[[order]]\nfirst = "c"\nthen = "a"', 0),
    ('[[order]]\nfirst = "db"\nthen = "a"', 1),
    ('[[colocation]]\nresource = "a"\nwith = "everywhere"\nscore = "-infinity"', 1),
], ids=["dependent", "other-dependency", "no-node"])
def test_a_stop_excuses_only_its_own_dependents(c, constraint, status):
    add(c, "everywhere", "--clone")
    do(c, "wait")
    text = do(c, "config").out.replace("[resource.c]\n", '[resource.c]\ntarget = "stopped"\n')
    (c.folder / "next.toml").write_text(f"{text}\n{constraint}\n")
    answer = c["n1"].troupe("apply", c.folder / "next.toml", "--settle", "--json")
    assert (answer.status, answer.json["settled"]) == (status, status == 0)
    assert not runs_on(c, "a") and not runs_on(c, "c")


@pytest.mark.parametrize("arguments", ["a,b n1", "a n1,n2", "a n1 score=banana", "a,b --all"])
def test_an_invalid_constraint_is_not_absent(c, arguments):
    do(c, "constraint add location a n1 score=5")
    assert refusal(c, f"constraint remove location {arguments} --if-needed") == (1, "invalid-argument")


def test_names_may_be_separated_by_commas(c):
    do(c, "group add g a,b")
    assert do(c, "drill a,c --node n1,n2 --verbose").out == do(c, "drill a c --node n1 --node n2 --verbose").out
    assert [len(do(c, line + " --json").json[key]) for line, key in
            (("resource show a,b", "resources"), ("node show n1 n2", "nodes"))] == [2, 2]
    do(c, "stop b")
    assert changed(c, "resource remove a,c --if-needed") and set(configured(c)["resource"]) == {"b", "db"}
    do(c, "start b")
    assert refusal(c, "node remove n2,n3 --if-needed")[0] == refusal(c, "resource remove a/c --if-needed")[0] == 2
    assert refusal(c, "constraint remove locaton --all --if-needed")[0] == 2


def test_another_spelling_is_the_same_constraint(c):
    for one, other in (("location a where='site==b' score=5", "location a where='site == b' score=5"),
                       ("order a b or=c,db", "order a b or=db,c")):
        assert changed(c, "constraint add " + one) and not changed(c, f"constraint add {other} --if-needed")
        assert changed(c, "constraint remove " + other)


def test_the_same_addition_on_all_nodes_at_once(c):
    line = "alert add log program=/bin/true --if-needed --json".split()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda name: c[name].troupe(*line), ("n1", "n2", "n3")))
    assert sorted((each.status, each.json.get("changed")) for each in answers) == [(0, False), (0, False), (0, True)]


def test_an_alert_is_added_and_removed(c):
    line = "alert add log program=/bin/true recipients=a,b events=node params.HOOK=https://chat.invalid/MARK timeout=5s"
    assert "MARK" not in do(c, line).out
    assert configured(c)["alert"] == {"log": {"program": "/bin/true", "recipients": ["a", "b"], "events": ["node"],
                                              "params": {"HOOK": "https://chat.invalid/MARK"}, "timeout": "5s"}}
    assert do(c, "alert test log").out == "log to a: sent\nlog to b: sent\n"
    assert do(c, "alert list").out.splitlines()[1].split() == ["log", "/bin/true", "-", "a,b"]
    assert "MARK" not in do(c, "alert show log").out + do(c, "alert list --json").out
    assert refusal(c, line) == refusal(c, line + " format=json fold-repeats=1m --if-needed") == (1, "already-exists")
    assert not changed(c, line + " --if-needed")
    assert [changed(c, "alert remove log --if-needed") for _ in range(2)] == [True, False]


def test_if_needed_compares_the_definition(c):
    line = "resource add x store port=1 --group g --if-needed"
    assert [changed(c, line) for _ in range(2)] == [True, False]
    assert refusal(c, line + " --set priority=5") == (1, "already-exists")
    line = "device add strip fence_strip ip=x --target n1=1 --if-needed"
    assert [changed(c, line) for _ in range(2)] == [True, False]
    for line in "resource remove x gone --if-needed", "device remove strip gone --if-needed":
        assert [changed(c, line) for _ in range(2)] == [True, False]


def test_sections_are_listed_with_their_state(c):
    do(c, "group add g a b")
    do(c, "constraint add location g n2 score=infinity")
    do(c, "set resource.a.params.login mysql://u:MARK@db/")
    add_strip(c, 1, 2, 3)

    def listed(command):
        return {each["name"]: each for each in do(c, f"{command} list --json").json[command + "s"]}
    c.wait("the group runs on n2",
           lambda: [(g["health"], g["runs_on"]) for g in listed("group").values()] == [("ok", ["n2"])])
    c.wait("the device is checked", lambda: listed("device")["strip"]["health"] == "ok")
    now = configured(c)
    now["resource"]["a"]["params"]["login"] = "mysql://(secret)@db/"
    for command, section in ("resource", "resource"), ("group", "group"), ("device", "fence"), ("node", "node"):
        assert {name: each["definition"] for name, each in listed(command).items()} == now[section]
        assert len(do(c, command + " list").out.splitlines()) == 1 + len(now[section])
    assert (listed("resource")["db"]["health"], listed("node")["n3"]["state"]) == ("inactive", "online")
    [shown] = do(c, "resource show a --json").json["resources"]
    assert_documented("list` and `show", shown)
    assert [each["arguments"] for each in shown["constraints"]] == ["location g n2 score=infinity"]
    assert "location g n2" in do(c, "node show n2").out
    assert do(c, "why a --json").json["definitions"] == {"a": now["resource"]["a"]}
    for line in "resource list", "resource show a", "why a", "why g":
        text = do(c, line).out
        assert "ocf:test:store" in text and "port" in text and "MARK" not in text, line
    with Web(BIN, c["n1"].control) as web, web.live("page=service&subject=a") as page:
        text = page.await_event("why", lambda told: told.get("subject") == "a")["definition"]
        assert 'agent = "ocf:test:store"' in text and "MARK" not in text
        do(c, "set resource.a.priority 7")
        page.await_event("why", lambda told: "priority = 7" in told["definition"])


def test_why_explains_a_fence_device(c):
    broken = agents_of(c["n2"]).parents[1] / "fence/no-route"
    broken.touch()
    try:
        do(c, "device add other fence_strip ip=y --target n1=1")
        c.wait("n2 has checked it", lambda: "cannot be used from n2" in do(c, "why other").out)
        assert do(c, "why other --json").json["now"][0] == "fence device other for n1: failing"
        assert do(c, "device show other --json").json["devices"][0]["health"] == "problem"
    finally:
        broken.unlink()


def test_secrets_are_listed_with_their_users(c):
    for name in "used", "spare":
        seal(c["n1"], name, "MARK-value")
    add(c, "x", "--secret", "login=used", "--stopped")
    do(c, "device add strip fence_strip ip=x --secret password=missing --target n1=1")
    listed = do(c, "secret list --json").json
    assert_documented("secret list", listed["secrets"][0])
    assert listed == {"complete": True, "secrets": [
        {"name": "missing", "set": False, "resources": [], "devices": ["strip"]},
        {"name": "spare", "set": True, "resources": [], "devices": []},
        {"name": "used", "set": True, "resources": ["x"], "devices": []}]}
    assert "MARK" not in do(c, "secret list").out
    assert refusal(c, "secret remove spare used") == refusal(c, "secret remove spare used --dry-run") == (1, "in-use")
    assert [changed(c, "secret remove spare --if-needed") for _ in range(2)] == [True, False]


def test_bad_input_changes_nothing(c):
    version = c["n1"].version()
    for expected, lines in {
        (2, "usage"): ["constraint add", "constraint add locaton a n1", "constraint add location a",
                       "constraint add order a b c", "constraint add order a b knid=optional",
                       "constraint add order a b first=c", "constraint remove order a", "constraint remove --all",
                       "constraint list --replace", "group add g", "group add a/b a", "group remove", "alert add x",
                       "alert add x program", "alert remove", "secret list x", "secret set", "secret set x value"],
        (1, "invalid-argument"): ["constraint add location a n1", "constraint add location a n1 score=high",
                                  "constraint add order a b symmetrical=no", "constraint add order promoted:db a",
                                  "group add a b", "group add g a a", "group add g a --after b"],
        (1, "invalid-configuration"): ["constraint add location a n9 score=1", "constraint add colocation a nobody",
                                       "constraint add order a a", "group add g db", "alert add x progam=/bin/true"],
        (1, "unknown-name"): ["constraint remove order a b", "constraint list nobody", "alert remove x", "why nobody"],
        (1, "unknown-resource"): ["group add g nobody", "group remove g", "group detach g a", "resource show nobody"],
        (1, "unknown-device"): ["device show d"],
        (1, "unknown-node"): ["node show n9"],
    }.items():
        for line in lines:
            assert refusal(c, line) == expected, line
    assert c["n1"].version() == version


def test_a_guess_names_the_right_command(c):
    for line, advice in {"resource disable a": "`troupe stop NAME`", "resource create x": "`troupe resource add`",
                         "constraint order a b": "`troupe constraint add order FIRST THEN`",
                         "device lsit": "did you mean 'list'?", "set group.g.members '[]'": "`troupe group add g`",
                         "set location.a.score 5": "`troupe constraint add location --replace`"}.items():
        answer = c["n1"].troupe(*shlex.split(line))
        assert answer.status != 0 and advice in answer.err, answer


def test_a_node_and_a_reason_have_the_same_spellings_everywhere(c):
    do(c, "wait a")
    target = next(name for name in ("n1", "n2") if [name] != runs_on(c, "a"))
    for line in f"switchover a {target}", f"switchover a --to {target}":
        assert do(c, line + " --dry-run --json").json["to"] == target
    for line in "move a --to n2 -m one", "ban b --node n3 --message two", "standby n3 -m three":
        do(c, line)
    assert {(d["kind"], d["subject"], d["to"] or d["node"] or None, d["note"])
            for d in c["n1"].status()["cluster"]["directives"]} == {
        ("move", "a", "n2", "one"), ("ban", "b", "n3", "two"), ("standby", "n3", None, "three")}
    for line in "unmove a", "unban b --node n3", "unstandby n3", "set resource.a.priority 1 --reason four":
        do(c, line)
    assert do(c, "history --versions --json").json["versions"][0]["message"] == "four"
    assert refusal(c, "move a n1 --to n2") == (2, "usage")
    assert refusal(c, "fence n2 --confirmed-off -m x") == (1, "node-online")
    assert refusal(c, "shutdown --all -m x") == (1, "not-confirmed")


def test_set_takes_assignments_and_plain_values(c):
    def versions():
        return [each["version"] for each in do(c, "history --versions --json").json["versions"]]
    active = versions()[0]
    do(c, "set resource.a.priority=5 resource.a.params.login=x=1,y access.cleanup=alice,bob resource.b.target=Stopped "
          "resource.c.stickiness=+INFINITY 'access.standby=[\"carol\", \"dave\"]'")
    assert versions()[1] == active
    now = configured(c)
    assert (now["resource"]["a"]["priority"], now["resource"]["a"]["params"]["login"]) == (5, "x=1,y")
    assert (now["resource"]["b"]["target"], now["resource"]["c"]["stickiness"]) == ("stopped", "infinity")
    assert now["access"] == {"cleanup": ["alice", "bob"], "standby": ["carol", "dave"]}
    do(c, "set access.cleanup erin")
    do(c, "set resource.a.params.login INFINITY")
    do(c, "constraint add location a n1 score=-INFINITY")
    now = configured(c)
    assert (now["access"]["cleanup"], now["resource"]["a"]["params"]["login"]) == (["erin"], "INFINITY")
    assert constraints(c) == ["location a n1 score=-infinity"]

    active = versions()[0]
    for line in ("resource.a.priority=1 resource.b.priority", "resource.a.priority 1 resource.b.priority 2",
                 "resource.a.priority=1 resource.a.priority=2", "resource.a.priority=1 --unset"):
        assert refusal(c, "set " + line) == (2, "usage"), line
    for line in "resource.a.priority=1 cluster.tolerate=never", "resource.a.check.command '/bin/test -d /'":
        assert refusal(c, "set " + line) == (1, "invalid-configuration"), line
    assert versions()[0] == active


def test_status_and_address_show_take_a_name(c):
    def shown(name):
        cluster = c["n1"].troupe("status", name, "--json").json["cluster"]
        return [each["resource"] for each in cluster["services"]], len(cluster["members"])
    do(c, "group add g a b")
    assert [shown("c"), shown("g"), shown("d*"), shown("n2")[1]] == [(["c"], 3), (["a", "b"], 3), (["db"], 3), 1]
    assert do(c, "address show --json").json == {"resources": []}
    for name, ip in ("vip", "192.0.2.10/24"), ("vip2", "192.0.2.11/24"):
        do(c, f"address add {name} {ip} --stopped")
    for line, key, names in (("show vip", "resources", ["vip"]), ("show", "resources", ["vip", "vip2"]),
                             ("list vip2", "addresses", ["vip2"])):
        assert [each["name"] for each in do(c, f"address {line} --json").json[key]] == names


def test_the_history_has_a_secret_once(c):
    seal(c["n1"], "once", "a-long-value")
    assert do(c, "history").out.count("secret once set") == 1
    do(c, "secret remove once")
