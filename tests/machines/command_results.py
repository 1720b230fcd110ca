"""What commands report while something fails."""
import subprocess

import pytest

from lab.cluster import toml
from lab.events import events
from planned_steps import causing
from whole_cluster import fill_disk


def db_on(lab, node):
    return (f'[resource.db]\nagent = "ocf:troupe:service"\n'
            f'params = {{ log = {toml(lab.run_log.path)}, run = "/run" }}\n'
            f'[[location]]\nresource = "db"\nnode = "{node}"\nscore = 100\n')


def test_a_script_waits_until_the_node_is_fenced(make_lab):
    lab = make_lab()
    lab.form(lab.config(db_on(lab, "n3")))
    lab.wait("db runs", lambda: lab.holders() == {"db": ["n3"]})
    lab.power.broken.add("n3")
    lab["n3"].machine.crash()
    lab.wait("fencing fails", lambda: events(lab["n1"], "fence_failed", node="n3"))

    def request():  # it is refused while an attempt is open
        answer = lab["n1"].troupe("fence", "n3", "--json")
        return "already being fenced" not in answer.err and answer

    answer = lab.wait("the request is accepted", request)
    assert (answer.status, answer.json.get("result")) == (1, "blocked"), answer
    lab.power.broken.clear()
    lab["n1"].order("fence", "n3", "--if-needed")
    assert events(lab["n1"], "fenced", node="n3")


def test_a_confirmation_succeeds_after_many_failed_attempts(make_lab):
    lab = make_lab()
    lab.form(lab.config(db_on(lab, "n3")))
    lab.wait("db runs", lambda: lab.holders() == {"db": ["n3"]})
    lab.power.broken.add("n3")
    lab["n3"].machine.crash()
    lab.wait("fencing keeps failing", lambda: len(events(lab["n1"], "fence_failed", node="n3")) >= 6)
    answer = lab["n1"].troupe("fence", "n3", "--confirmed-off", "--reason", "unplugged", "--yes", "--settle", "--json")
    assert (answer.status, answer.json["result"]) == (0, "reached"), answer
    assert len(lab.run_log.starts("db")) == 2
    assert not lab["n1"].findings("node-booting")


@pytest.mark.slow
@pytest.mark.parametrize("names", [("n1", "n2"), ("n1", "n2", "n3")], ids=len)
def test_a_fenced_node_is_reported_as_restarting(make_lab, names):
    lab = make_lab(names=names)
    lab.form(lab.config(db_on(lab, "n2")))
    lab.wait("db runs", lambda: lab.holders() == {"db": ["n2"]})
    lab.wait("all nodes vote", lambda: len(lab["n1"].says()["cluster"]["voters"]) == len(names))
    switch = lab.power.act
    lab.power.act = lambda action, plug: (0, "Success: on") if action == "on" else switch(action, plug)  # a slow boot
    lab["n2"].machine.crash()
    lab.wait("n2 is restarting", lambda: lab["n1"].findings("node-booting", node="n2", device="power"))
    print(lab["n1"].troupe("status").out)
    assert lab["n1"].findings("node-fenced", node="n2")
    lab["n2"].machine.boot()
    lab.wait("n2 has rebooted", lambda: events(lab["n1"], "node_joined", node="n2", result="reboot"))
    assert not lab["n1"].findings("node-booting")


@pytest.mark.slow
def test_the_dry_run_of_a_fencing_has_the_real_steps(make_lab):
    lab = make_lab()
    stays_off = (f'[fence.power]\nagent = "fence_pid"\ntargets = ["n1", "n2", "n3"]\naction = "off"\n'
                 f'params = {{ switch = {toml(lab.power.path)} }}\n')
    lab.form(lab.config(db_on(lab, "n3"), fencing=stays_off))
    lab.wait("db runs", lambda: lab.holders() == {"db": ["n3"]})
    tried = lab["n1"].troupe("fence", "n3", "--dry-run", "--json").json
    with causing(lab, tried, "fence n3"):
        lab["n1"].order("fence", "n3", "--yes", "--settle")
    assert len(lab.run_log.starts("db")) == 2


@pytest.mark.slow
def test_the_history_resumes_after_a_full_disk(make_lab):
    lab = make_lab()
    n1 = lab["n1"]
    data = n1.folder / "data"
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=48m", "none", data], check=True)
    lab.undo.callback(subprocess.run, ["umount", "--lazy", data], check=True)
    lab.form(lab.config(db_on(lab, "n2")))
    fill_disk(lab, "n1")
    reasons = []

    def has_failed():
        reasons.append(f"request-{len(reasons)}-" + "x" * 900)
        n1.order("standby", "n3", "--reason", reasons[-1])
        return n1.findings("history-not-written", node="n1")
    lab.wait("the history cannot be written", has_failed)
    (data / "fill").unlink()
    lab.wait("the warning ends", lambda: not n1.findings("history-not-written"))
    assert [(data / "history").read_text().count(each) for each in reasons] == [1] * len(reasons)
