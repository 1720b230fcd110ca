"""What the history and the daemon's log record of failures, fencing and quorum."""
import re

from lab.events import events

FENCE_AGENT = r"""#!/bin/sh
case $(sed -n 's/^action=//p') in
metadata) echo '<resource-agent name="fence_kvm"><parameters><parameter name="plug"/></parameters><actions>
<action name="on"/><action name="off"/><action name="status"/><action name="monitor"/></actions></resource-agent>' ;;
off) [ -e "$0.works" ] || { echo "Failed: wrong password" >&2; exit 1; }; touch "$0.off" ;;
status) [ ! -e "$0.off" ] || { echo "Status: OFF"; exit 2; }; echo "Status: ON" ;;
esac
"""


def wait_for_line(node, pattern, times=1):
    node.cluster.wait(f"{node.name} logs {pattern}", lambda: len(re.findall(pattern, node.log.read_text())) >= times)


def nameplate(name, file):
    return f'[resource.{name}]\nagent = "ocf:troupe:nameplate"\nparams = {{ file = "{file}" }}\n'


def apply(c, text):
    path = c.config()
    path.write_text(path.read_text() + text)
    answer = c["n1"].troupe("apply", path)
    assert answer.status == 0, answer


def test_each_loss_and_return_of_quorum_is_logged(c):
    c.form()
    wait_for_line(c["n1"], r"info cluster: quorum reached: [23] of 3 votes, 2 needed")
    c["n3"].kill()
    for times in (1, 2):
        c["n2"].kill()
        wait_for_line(c["n1"], r"error cluster: quorum lost: 1 of 3 votes, 2 needed\. No vote from n2, n3", times)
        c["n2"].start()
        wait_for_line(c["n1"], r"info cluster: quorum regained after \d+ s: 2 of 3 votes", times)


def test_start_stop_and_failure_of_resources(c):
    c.form()
    apply(c, nameplate("site", c.folder / "site") + nameplate("broken", c.folder / "missing/file"))

    def node_of(resource, action, result):
        found = c.wait(f"{action} of {resource} ends", lambda: events(
            c["n1"], "action_result", resource=resource, action=action, result=result))
        return c[found[0]["subjects"]["node"]]

    wait_for_line(node_of("site", "start", "ok"), r"info resource/site: site started on n\d")
    wait_for_line(node_of("broken", "start", "failed"), r"error resource/broken: broken failed to start .*missing")
    assert c["n1"].troupe("stop", "site").status == 0
    wait_for_line(node_of("site", "stop", "ok"), r"info resource/site: site stopped on n\d")
    for subject, field in (("n2", "node"), ("site", "resource")):
        assert c["n1"].troupe("maintenance", "on", subject).status == 0
        c.wait(f"{subject} is a {field}", lambda: events(c["n1"], "maintenance_on", **{field: subject}))


def test_fencing_that_fails_and_then_succeeds(c):
    agent = c.folder / "fence_kvm"
    agent.write_text(FENCE_AGENT)
    agent.chmod(0o755)
    for n in c:
        n.write_config(**{"fence-agents": f'["{c.folder}"]'})
    c.form()
    apply(c, nameplate("site", c.folder / "site")
          + '[fence.kvm]\nagent = "fence_kvm"\ntargets = ["n1", "n2", "n3"]\naction = "off"\ntimeout = "5s"\n')
    started = c.wait("site starts", lambda: events(c["n1"], "action_result", action="start", result="ok"))
    lost = started[0]["subjects"]["node"]
    c[lost].kill()
    rest = [n for n in c if n.name != lost]
    failed = c.wait("fencing fails", lambda: events(rest[0], "fence_failed", node=lost, devices=["kvm"]))
    assert "wrong password" in failed[0]["subjects"]["cause"]
    assert events(rest[0], "node_lost", node=lost)[-1]["subjects"]["time_ms"] >= 500
    assert not events(rest[0], "fenced", node=lost)
    agent.with_suffix(".works").touch()
    c.wait("fencing succeeds", lambda: events(rest[0], "fenced", node=lost, devices=["kvm"], result="power"))
    for n in rest:
        wait_for_line(n, rf"warning .*fencing of {lost} started by n\d using kvm")
        wait_for_line(n, rf"error .*fencing of {lost} failed: .*wrong password")
        wait_for_line(n, rf"warning .*{lost} fenced: kvm confirmed power off")


def test_changes_requests_and_restarts_of_daemons(c):
    c.form(tolerate="20s")
    n1 = c["n1"]
    assert n1.troupe("resource", "add", "site", "ocf:troupe:nameplate", f"file={c.folder / 'site'}").status == 0
    assert n1.troupe("set", "resource.site.priority", 5, "--settle").status == 0
    changes = [e["subjects"] for e in events(n1, "config_changed", resource="site")]
    assert [(each["value"], "priority" in each.get("cause", "")) for each in changes] == [
        ("added", False), ("changed", True)]

    assert n1.troupe("unstandby", "n2").status == 1
    for end, result in ((c["n3"].kill, "failed"), (c["n3"].end, "started")):
        end()
        c["n3"].start()
        c.wait(f"n3 joins with the result {result}", lambda: events(n1, "node_joined", node="n3", result=result))
        c.settled()
    assert [e["subjects"].get("result") for e in events(n1, "node_joined", node="n3")] == [None, "failed", "started"]
    requests = n1.troupe("history", "--requests", "--last", 3, "--json").json
    assert [e["kind"] for e in requests] == ["config_changed", "config_changed", "standby_off"]
