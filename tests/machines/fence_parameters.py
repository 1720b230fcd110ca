"""Parameters of fence devices that are not honoured, and a node that runs on one of two power supplies."""
from lab.cluster import toml
from lab.events import events

NAMES = ("n1", "n2", "n3")


def device(lab, name, more="", params=""):
    return (f'[fence.{name}]\nagent = "fence_pid"\ntargets = {toml(list(NAMES))}\n{more}'
            f"params = {{ switch = {toml(lab.power.path)}{params} }}\n")


def test_an_overridden_parameter_is_reported_and_still_loads(make_lab):
    lab = make_lab(names=NAMES)
    lab.boot()
    formed = lab["n1"].troupe("init", lab.config("", fencing=device(lab, "pdu", params=', action = "off"')))
    assert formed.status == 0 and "not honoured" in formed.out + formed.err, formed
    lab.wait("status reports it", lambda: lab["n1"].findings("fence-parameter-ignored", device="pdu"))
    assert lab["n1"].troupe("status").status == 1
    lab.wait("the test reports it", lambda: "action is not honoured" in lab["n1"].troupe("device", "test").out)


def test_a_node_on_one_of_two_supplies_is_fenced(make_lab):
    lab = make_lab(names=NAMES)
    act, second_is_on = lab.power.act, {f"second-{name}": True for name in NAMES}

    def two_strips(action, plug):
        if plug not in second_is_on:
            return act(action, plug)
        if action == "status":
            return (0, "Status: ON") if second_is_on[plug] else (2, "Status: OFF")
        second_is_on[plug] = action == "on"
        return 0, "Success"
    lab.power.act = two_strips
    plugs = "plugs = { " + ", ".join(f'{name} = "second-{name}"' for name in NAMES) + " }\n"
    lab.form(lab.config("", fencing=device(lab, "first") + device(lab, "second", plugs)))
    lab.wait("both plugs were seen on", lambda: len(events(lab["n1"], "supply_seen_on", node="n3")) == 2)

    second_is_on["second-n3"] = False
    tested = lab["n1"].troupe("device", "test")
    assert tested.status == 0 and "other power supply" in tested.out, tested
    lab["n3"].cable.cut()
    lab.wait("n3 is fenced", lambda: events(lab["n1"], "fenced", node="n3"))
    assert not events(lab["n1"], "plug_distrusted")
