"""What `status` and `rehearse` promise, with real daemons and fence devices."""
import pytest

from lab.cluster import toml


def database(c):
    return (f'[resource.db]\nagent = "ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
            '[[location]]\nresource = "db"\nnode = "n1"\nscore = 100\n')


def await_forecast(c, tolerated, obstacle=None):
    def reached():
        forecast = c["n2"].says()["survival"]
        return (forecast and forecast["tolerated_losses"] == tolerated
                and obstacle in (None, forecast["obstacle"]["kind"]))
    c.wait(f"{tolerated} losses are tolerated, obstacle {obstacle}", reached)


def rehearsed(c):
    return {loss["name"]: loss for loss in c["n2"].troupe("rehearse", "--json").json["losses"]}


@pytest.mark.slow
def test_no_promise_without_the_other_node(make_lab):
    c = make_lab(names=("n1", "n2"))
    c.form(c.config(database(c)))
    await_forecast(c, 1)
    for begin, end in (("standby", "unstandby"), ("maintenance on", "maintenance off")):
        kind = begin.split()[0]
        c["n1"].order(*begin.split(), "n2")
        await_forecast(c, 0, kind)
        assert rehearsed(c)["n1"]["obstacle"]["kind"] == kind
        c["n1"].order(*end.split(), "n2")
        await_forecast(c, 1)


def test_failover_depends_on_a_working_fence_device(make_lab):
    c = make_lab()
    path = c.config(database(c))
    c.form(path)
    await_forecast(c, 1)
    losses = rehearsed(c)
    assert [s["fate"] for s in losses["n1"]["services"]] == ["moves"]
    assert (losses["power"]["kind"], losses["power"]["waiting"]) == ("device", ["n1"])
    assert "no automatic failover of db from n1" in c["n2"].troupe("rehearse").out

    working = path.read_text()
    path.write_text(working.replace(toml(c.power.path), toml(c.folder / "missing")))
    c["n1"].order("apply", path)
    await_forecast(c, 0, "fence-device-failing")
    c.wait("rehearse agrees", lambda: [s["fate"] for s in rehearsed(c)["n1"]["services"]] == ["down"])

    path.write_text(working)
    assert c["n2"].troupe("plan", path, "--fail", "n1", "--json").json["obstacle"] is None
    c["n1"].order("apply", path)
    await_forecast(c, 1)


@pytest.mark.parametrize("sbd_disks", [1, 3], indirect=True)
@pytest.mark.slow
def test_the_only_sbd_disk_is_a_single_point_of_failure(sbd_disks, make_lab):
    c = make_lab(disks=sbd_disks.paths)
    device = (f'[fence.disk]\nagent = "sbd"\ntargets = {toml(list(c.nodes))}\n'
              f'params = {{ devices = {toml(",".join(c.disks))} }}\n')
    c.form(c.config(database(c), fencing=device))
    await_forecast(c, 1)
    assert rehearsed(c)["disk"]["resets"] == (len(c.disks) == 1)


@pytest.mark.slow
def test_failed_fencing_of_one_plug_leaves_the_device_usable(make_lab):
    c = make_lab()
    c.form(c.config(database(c)))
    await_forecast(c, 1)
    c.power.broken.add("n1")
    c["n1"].machine.crash()
    [finding] = c.wait("the plug is reported", lambda: c["n2"].findings("fence-target-failing"))
    assert finding["node"] == "n1"
    assert not any(c[n].findings("fence-device-failing") for n in ("n2", "n3"))
