"""Runs a scenario on the real Keepalived, and on the result of `troupe import-keepalived`."""
import re
import shlex

from .accepted import may_have_other_holder_from_now_on, lacks_quorum
from .configuration import ADVERT_INTERVAL
from .differences import Context, compare, describe
from .machines import Machines, Source
from .vrrp import World

KEEPALIVED_QUIET = 4 * ADVERT_INTERVAL  # a backup takes over after less
TOLERATE = 3  # seconds
TROUPE_QUIET, LAST_TROUPE_QUIET = 1, TOLERATE + 1  # no later step would show a late call after the last event
MAX_ATTEMPTS = 3


class Unpredicted(AssertionError):
    """Keepalived did not do what vrrp.py predicts. A stalled process can cause that, by losing an election."""


def keepalived_command(folder):
    file = shlex.quote(str(folder / "keepalived.conf"))
    return "/bin/sh", "-c", f"exec keepalived --dont-fork --log-console --no-syslog --vrrp --use-file {file}"


def is_in_state(step, world):
    return all(step.holders[ip] == ([master] if master else []) and
               all(step.states[Source(node, *each)] == world.state(node, service)
                   for node in world.nodes for each in service.notifiers)
               for service, master in zip(world.services, world.masters) for ip in service.addresses)


def has_extra_election(step, world):
    return any([call.state for call in step.calls[Source(node, *each)]].count("MASTER") >
               ((node, index) in world.promotions)
               for index, service in enumerate(world.services) for node in world.nodes for each in service.notifiers)


def start_keepalived(machines, world):
    """With `nopreempt`, the node that starts first stays the master."""
    first = world.masters[0]
    for name in sorted(world.nodes, key=lambda node: node != first):
        machines.lab[name].machine.boot()
        if name == first and not world.services[0].preempt:
            ip = world.services[0].addresses[0]
            machines.lab.wait(f"{first} is the master", lambda: machines.observe().holders[ip])


def try_keepalived(make_lab, scenario):
    machines = Machines(make_lab, scenario, keepalived_command)
    world, steps = World.initial(scenario.services), []

    def is_disturbed(step):
        return event and has_extra_election(step, world)

    try:
        for event in (None, *scenario.events):
            if event:
                world = world.after(event)
                machines.apply(event, world)
            else:
                start_keepalived(machines, world)
            step = machines.settle(lambda seen: is_in_state(seen, world) or is_disturbed(seen), KEEPALIVED_QUIET)
            print(describe("Keepalived", event, step))
            if not is_in_state(step, world) or is_disturbed(step):
                raise Unpredicted(f"Keepalived differs from vrrp.py after `{event or 'the start'}`")
            steps.append(step)
    finally:
        for node in machines.lab:
            node.machine.crash()
    return steps


def run_keepalived(make_lab, scenario):
    """The step after the start, and one for each event."""
    for _ in range(MAX_ATTEMPTS - 1):
        try:
            return try_keepalived(make_lab, scenario)
        except Unpredicted as error:
            print(f"{error}. Trying again.")
    return try_keepalived(make_lab, scenario)


def start_troupe(lab, edit):
    lab.form(lab.config("", fencing="", tolerate=f"{TOLERATE}s"))
    result = lab.folder / "addresses.toml"
    answer = lab.run("import-keepalived", *(node.folder / "keepalived.conf" for node in lab), "-o", result)
    assert answer.status == 0, answer
    # The time of a failover is not compared.
    assert re.findall(r"(?m)^# differs: (?!advert_int).*", result.read_text()) == []
    result.write_text(edit(result.read_text()))
    lab["n1"].order("apply", "--add", result)


def is_idle(status, world):
    """The node has quorum, knows which nodes are online, and sees no action in progress."""
    cluster = status["cluster"]
    return (status["quorum"]["quorate"] and
            sorted(each["node"] for each in cluster["members"] if each["state"] == "joined") == world.connected and
            not any(each["open_act"] for each in cluster["holders"] if each["node"] in world.connected))


def with_status(context, lab):
    """Adds what the connected nodes report."""
    statuses = [lab[name].status() for name in context.world.connected]
    if not all(each and each["cluster"] for each in statuses):
        return context._replace(settled=False)
    context = context._replace(quorate=any(each["quorum"]["quorate"] for each in statuses),
                               voters=min(each["quorum"]["total"] for each in statuses))
    if context.quorate:
        return context._replace(settled=all(is_idle(each, context.world) for each in statuses))
    return context._replace(settled=len(statuses) == 1 or lacks_quorum(context))


def run_troupe(make_lab, scenario, reference, edit=lambda text: text):
    """Yields the Comparison of each step with that of `reference`. `edit` changes the result of the import."""
    machines = Machines(make_lab, scenario)
    context = Context(None, World.initial(scenario.services))

    def agrees(step):
        nonlocal context
        context = with_status(context, machines.lab)
        return not compare(context, wanted, step).lasting

    start_troupe(machines.lab, edit)
    for event, wanted in zip((None, *scenario.events), reference, strict=True):
        if event:
            context = context.after(event)
            if may_have_other_holder_from_now_on(context):
                return
            machines.apply(event, context.world)
        step = machines.settle(agrees, LAST_TROUPE_QUIET if wanted is reference[-1] else TROUPE_QUIET)
        print(describe("Troupe", event, step))
        yield compare(context, wanted, step)
