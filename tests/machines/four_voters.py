"""Four voters, each with a fence device: half of them goes on, and nothing runs twice. On machines of the lab."""
import re
import subprocess

import pytest

from lab.cluster import toml

NAMES = ["n1", "n2", "n3", "n4"]
SERVICES = {"site": ("n1", 0), "db": ("n4", 5)}  # where each likes to run, and its priority


def voters(node):
    s = node.status()
    return s and s["leader"] and sorted(v["node"] for v in s["cluster"]["voters"] if v["standing"] == "votes")


def start(c, **settings):
    text = "".join(f'[resource.{name}]\nagent = "ocf:troupe:service"\npriority = {priority}\n'
                   f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                   f'[[location]]\nresource = "{name}"\nnode = "{on}"\nscore = 100\n'
                   for name, (on, priority) in SERVICES.items())
    device = (f'[fence.power]\nagent = "fence_pid"\ntargets = {toml(NAMES)}\naction = "off"\n'
              f'params = {{ switch = {toml(c.power.path)} }}\ntimeout = "15s"\n')  # the length of a turn
    path = c.config(text, fencing=device, tolerate="2s", **settings)
    path.write_text(re.sub(r"(\[node\.n\d\]\n)", r"\1voter = true\n", path.read_text()))
    c.form(path)
    c.wait("all vote, and know what runs", lambda: all(
        voters(n) == NAMES and c.holders(n) == {"site": ["n1"], "db": ["n4"]} for n in c))


def all_runs_on(c, *names):
    running = c.run_log.running()
    return set(running) == set(SERVICES) and all(set(where) <= set(names) for where in running.values())


def shot(c):
    return {name for _, action, name in c.power.acts if action == "off"}


@pytest.fixture
def c(make_lab):
    return make_lab(names=NAMES)


@pytest.mark.slow
def test_two_lose_their_power_and_return(c):
    start(c)
    for name in ("n1", "n4"):
        c[name].machine.crash()
    c.wait("the other two have it all", lambda: all_runs_on(c, "n2", "n3"))
    for name in ("n1", "n4"):
        c[name].machine.boot()
    c.wait("all vote again", lambda: voters(c["n2"]) == NAMES)
    assert not shot(c) & {"n2", "n3"}, c.power.acts


def test_the_half_with_the_database_shoots_first(c):
    start(c)
    c.network.split([c["n3"].cable, c["n4"].cable])
    c.wait("it has it all", lambda: all_runs_on(c, "n3", "n4"))
    assert shot(c) == {"n1", "n2"}, c.power.acts


@pytest.mark.slow
def test_a_half_that_a_dead_board_keeps_from_winning_shoots_nobody(c):
    """The first turn is that of n3 and n4. With n1 off, and n2 beyond their reach, neither half could go on."""
    start(c, no_quorum="freeze")
    c.power.broken.add("n2")
    c.network.split([c["n3"].cable, c["n4"].cable])
    c.wait("the other half has it all", lambda: all_runs_on(c, "n1", "n2"))
    assert shot(c) == {"n3", "n4"}, c.power.acts


def vouch(c, name):
    done = subprocess.run([c.bin / "troupe", "fence", name, "--confirmed-off", "--reason", "it is dark", "--socket",
                           c["n2"].control], input=name + "\n", capture_output=True, text=True, timeout=60)
    return done.returncode == 0 and done.stdout


def lose_with_board(c, name):
    c.power.broken.add(name)
    c[name].machine.crash()


@pytest.mark.slow
def test_who_is_lost_with_its_board_does_not_stand_in_the_way_of_the_next_loss(c):
    start(c)
    lose_with_board(c, "n4")
    c.wait("the word is taken", lambda: vouch(c, "n4"))
    c.wait("three vote", lambda: voters(c["n2"]) == NAMES[:3])
    c["n1"].machine.crash()
    c.wait("the other two have it all", lambda: all_runs_on(c, "n2", "n3"))


@pytest.mark.slow
def test_words_for_two_add_up(c):
    """However long the operator takes for the second one. Each is asked for by name."""
    def asks_for(name):
        return c["n2"].findings("quorum-needs-fencing", node=name, nodes=[name])

    def readings():
        return c["n2"].machine.log.read_text().count("n4: power: ")

    start(c)
    for name in ("n1", "n4"):
        lose_with_board(c, name)
    c.wait("both boards have failed", lambda: readings() > 0)
    assert "Fence n4 too" in c.wait("the first word is taken", lambda: vouch(c, "n1"))
    before = readings()
    c.wait("more time has passed than a loss takes", lambda: readings() >= before + 2)
    assert asks_for("n4"), c["n2"].says()["pending"]
    assert "can now regain quorum" in vouch(c, "n4")
    c.wait("the other two have it all", lambda: all_runs_on(c, "n2", "n3"))
