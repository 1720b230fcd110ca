"""A Keepalived site and a sequence of events. The repr() of a scenario is valid Python."""
from dataclasses import dataclass
from typing import NamedTuple

SERVICE_LINK, TRACKED_LINK = "eth0", "eth1"  # the first one carries the addresses, VRRP and Troupe's own traffic


class Track(NamedTuple):
    name: str  # TRACKED_LINK, or the name of a script
    weight: int = 0


class Instance(NamedTuple):
    name: str
    addresses: tuple[str, ...]


class Service(NamedTuple):
    """One instance, or a sync group of several."""
    instances: tuple[Instance, ...]
    priorities: dict[str, int]
    preempt: bool = True
    state_master: bool = False  # the node with the highest priority has `state MASTER`
    tracks: tuple[Track, ...] = ()
    group_tracks: bool = False  # the sync group has the tracks, instead of each instance
    notify: tuple[str, ...] = ("notify",)  # `notify`, and `notify_states` for the four scripts of the states
    group_notifies: bool = False  # the sync group has notify scripts, besides its first instance
    preempt_delay: int = 0  # seconds

    @property
    def group(self):
        return f"G_{self.instances[0].name}" if len(self.instances) > 1 else None

    @property
    def addresses(self):
        return [ip for each in self.instances for ip in each.addresses]

    @property
    def notifiers(self):
        """(keyword, type, name) of each source of notify calls."""
        owners = [("INSTANCE", self.instances[0].name), *([("GROUP", self.group)] if self.group_notifies else [])]
        return [(keyword, *owner) for owner in owners for keyword in self.notify]

    @property
    def effective_tracks(self):
        """Keepalived ignores a weighted script in a member of a sync group.

        Version 2.2.7 logs that it also ignores the weight of an interface there, but it applies that weight.
        """
        if not self.group or self.group_tracks:
            return self.tracks
        return tuple(each for each in self.tracks if each.name == TRACKED_LINK or not each.weight)


class Event(NamedTuple):
    kind: str  # fail, pass, down, up, stop, start, restart, crash or boot
    node: str
    subject: str = ""  # the script that fails or passes, or the link that goes down or up

    def __str__(self):
        return " ".join(self).strip()


@dataclass(frozen=True)
class Scenario:
    services: tuple[Service, ...]
    events: tuple[Event, ...] = ()

    @classmethod
    def of(cls, service, events):
        """`events` is a text such as "fail n1 web; crash n2"."""
        return cls((service,), tuple(Event(*each.split()) for each in events.split(";")))

    @property
    def nodes(self):
        return sorted(self.services[0].priorities)

    @property
    def scripts(self):
        """Those that Keepalived runs."""
        return sorted({track.name for each in self.services for track in each.effective_tracks} - {TRACKED_LINK})
