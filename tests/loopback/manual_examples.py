"""Examples of the manual that no lab can run, or that only the long manual tests run. No device is contacted."""
import shutil
import subprocess
import tomllib

import pytest

from project import SOURCE
from services import manual
from setup_and_join import machines, run, succeeded  # noqa: F401 (machines is a fixture)


@pytest.mark.parametrize("heading, agent", [("Proxmox VE", "fence_pve"), ("VMware vCenter", "fence_vmware_rest"),
                                            ("libvirt and KVM", "fence_virsh")])
def test_hypervisor_fencing_fits_the_installed_agent(folder, heading, agent):
    if not shutil.which(agent, path="/usr/sbin"):
        pytest.skip(f"needs {agent}")
    devices, = manual.page_blocks(SOURCE / "docs/guide/fencing.md", heading)
    text = '[cluster]\nname = "example"\n'
    for number in (1, 2, 3):
        key = succeeded(run("keygen", folder / f"{number}.key", "--json"))["key"]
        text += f'[node.n{number}]\naddresses = ["10.0.0.{number}"]\nkey = "{key}"\n'
    (folder / "cluster.toml").write_text(text + devices)
    result = succeeded(run("check", folder / "cluster.toml", "--json"))
    assert (result["diagnostics"], result["agents"]["compared"]) == ([], [agent])


def arguments(command):
    program, *words = command.split()
    assert program == "troupe"
    return words


def join(joining, block, invitation):
    assert manual.join_command(block, invitation["join_command"]).strip() == invitation["join_command"]
    for machine in joining:
        succeeded(machine.enter(*arguments(invitation["join_command"])))


def assert_accepted(first, example, block):
    """Runs the block, but only plans its last command, so that no agent runs."""
    edit, secret, apply = block.splitlines()
    path = first.home / "cluster.toml"
    shutil.copy(SOURCE / "conf/examples" / example, path)
    subprocess.run(edit, shell=True, check=True, cwd=first.home)
    succeeded(first.troupe(*arguments(secret.removesuffix("< password")), "--json", stdin="password"))
    # The exit status is 1, because a plan cannot know the promotion scores.
    plan = first.troupe("plan", *arguments(apply)[1:-1], path, "--no-agents", "--json").json
    wanted = tomllib.loads(path.read_text())
    assert (plan["refused"], plan["diagnostics"]) == (None, [])
    assert sorted(first.nodes()) == sorted(wanted["node"])
    added = {change["subject"] for change in plan["changes"] if change["kind"] == "added"}
    assert added >= {f"{section} {name}" for section in ("resource", "fence") for name in wanted[section]}


def test_the_drbd_example_fits_a_cluster_from_setup_and_join(machines):  # noqa: F811
    setup, accept, apply, _ = manual.page_blocks(SOURCE / "docs/recipes/drbd.md", "Form the cluster")
    first, second = machines("n1", "n2")
    join([second], accept, succeeded(first.enter(*arguments(setup))))
    assert_accepted(first, "drbd-nfs.toml", apply)


def test_the_openstack_example_fits_a_cluster_from_setup_and_join(machines):  # noqa: F811
    page = SOURCE / "docs/recipes/openstack.md"
    setup, accept, invite, accept_light, apply = manual.page_blocks(page, "Create the cluster")
    first, *controllers = machines("ctl1", "ctl2", "ctl3")
    join(controllers, accept, succeeded(first.enter(*arguments(setup))))
    join(machines("compute1", "compute2"), accept_light, first.json(*arguments(invite)))
    assert_accepted(first, "control-plane.toml", apply)
