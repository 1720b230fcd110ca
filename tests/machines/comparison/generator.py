"""Draws a scenario from a seed. Even seeds have two nodes, and odd seeds three.

To add a setting, add a field to Service, draw it in draw_service(), and write it in configuration.py. If it changes
the election, change vrrp.py too. Each choice has its own random numbers, so a new one leaves the others unchanged.
"""
import itertools
import random

from lab.network import Switch

from .scenario import SERVICE_LINK, TRACKED_LINK, Event, Instance, Scenario, Service, Track
from .vrrp import World

EVENTS = 8
PRIORITIES = ((150, 100, 50), (200, 120, 40), (250, 200, 150), (110, 80, 50))
WEIGHTS = (0, 0, 0, 15, 65, 125, -15, -65, -125)  # no change of the order, past one node, and past two
MIN_PRIORITY_GAP = 15  # backups of a similar priority claim the address at almost the same time
MAX_LOSSES = 2  # of one node. After its third loss, Troupe avoids it (`node-flapping`), and no later step would agree
LAYOUTS = ((1,), (1,), (3,), (1, 1), (2, 1))  # the number of addresses of each instance
REPAIRS = ("pass", "up", "start", "boot")


def draw_service(seed, number, nodes):
    def source(choice):
        return random.Random(f"{seed} {number} {choice}")

    layout = source("layout").choice(LAYOUTS)
    addresses = (f"{Switch.PREFIX}{host}" for host in itertools.count(200 + 10 * number))
    instances = tuple(Instance(f"VI_{number + 1}{index + 1}", tuple(itertools.islice(addresses, size)))
                      for index, size in enumerate(layout))
    priorities = source("priorities").choice(PRIORITIES)[:len(nodes)]
    tracks = [Track(name, source(f"weight of {name}").choice(WEIGHTS))
              for name, share in (("web", 0.9), ("db", 0.4), (TRACKED_LINK, 0.4)) if source(name).random() < share]
    preempt = number > 0 or source("preempt").random() < 0.55  # only one service can have its master start first
    grouped = len(instances) > 1
    return Service(instances, dict(zip(nodes, source("order").sample(priorities, len(nodes)))), preempt,
                   state_master=preempt and source("state").random() < 0.3, tracks=tuple(tracks),
                   group_tracks=grouped and source("group tracks").random() < 0.5,
                   notify=source("notify").choice([("notify",), ("notify_states",), ("notify", "notify_states")]),
                   group_notifies=grouped and source("group notifies").random() < 0.7,
                   preempt_delay=2 if source("preempt delay").random() < 0.3 else 0)


def possible_events(world):
    tracked = sorted({track.name for service in world.services for track in service.tracks})
    for node in world.nodes:
        if node in world.crashed:
            yield Event("boot", node)
            continue
        kinds = ["start"] if node in world.stopped else ["stop", "restart", "crash"]
        yield from (Event(kind, node) for kind in kinds)
        for name in (SERVICE_LINK, *tracked):
            fault, repair = ("down", "up") if name in (SERVICE_LINK, TRACKED_LINK) else ("fail", "pass")
            yield Event(repair if (node, name) in world.faults else fault, node, name)


def has_tie(world):
    return any(high - low < MIN_PRIORITY_GAP for service in world.services
               for low, high in itertools.pairwise(sorted(world.candidates(service).values())))


def is_loss(event):
    return event.kind == "crash" or (event.kind, event.subject) == ("down", SERVICE_LINK)


def is_usable(event, world, earlier):
    if is_loss(event) and sum(is_loss(each) and each.node == event.node for each in earlier) == MAX_LOSSES:
        return False
    after = world.after(event)
    return bool(after.connected) and not has_tie(after)


def likelihood(event, world):
    """Prefers repairs and events on a master, so that the addresses move often."""
    if event.kind in REPAIRS:
        return 8
    return (3 if event.node in world.masters else 1) * (2 if event.kind == "fail" else 1)


def draw(seed, length=EVENTS):
    """A shorter scenario is the beginning of a longer one."""
    nodes = ["n1", "n2", "n3"][:2 + seed % 2]
    count = 2 if random.Random(f"{seed} services").random() < 0.2 else 1
    sites = (tuple(draw_service(f"{seed}.{attempt}", number, nodes) for number in range(count))
             for attempt in itertools.count())
    services = next(site for site in sites if not has_tie(World.initial(site)))
    world, events, source = World.initial(services), [], random.Random(f"{seed} events")
    for _ in range(length):
        usable = [each for each in possible_events(world) if is_usable(each, world, events)]
        events += source.choices(usable, [likelihood(each, world) for each in usable])
        world = world.after(events[-1])
    return Scenario(services, tuple(events))
