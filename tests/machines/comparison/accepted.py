"""The differences from Keepalived that the manual names. Each rule changes what is expected of Troupe in one case."""
import itertools
from collections.abc import Callable
from typing import NamedTuple

from .machines import Call


class Rule(NamedTuple):
    name: str
    page: str
    sentence: str
    adjust: Callable  # (Context, the expected Step, Troupe's states before the event) -> the expected Step


RULES = []


def rule(page, sentence):
    def add(function):
        RULES.append(Rule(function.__name__, page, sentence, function))
        return function
    return add


@rule("docs/reference/keepalived-import.md", "The priority is always 0.")
def priority_is_zero(context, expected, before):
    return expected._replace(calls={source: [Call(state, priority and "0") for state, priority in calls]
                                    for source, calls in expected.calls.items()})


def is_minority(context):
    """One node of three is connected. Two graceful shutdowns would have left it the only vote."""
    world = context.world
    return len(world.nodes) == 3 and len(world.connected) == 1 and len(world.stopped) < 2 and not context.quorate


def has_lost_only_voter(context):
    """Two nodes of three are connected again, but their shutdowns had left the only vote to the third."""
    world = context.world
    is_third_lost = len(world.nodes) == 3 and len(world.connected) == 2 and not world.stopped
    return is_third_lost and context.voters == 1 and not context.quorate


def lacks_quorum(context):
    return is_minority(context) or has_lost_only_voter(context)


def as_backup(state):
    return "BACKUP" if state == "MASTER" else state


def calls_through(states, source, first):
    """The calls of a source that goes from the state `first` through `states`."""
    changes = [state for state, _ in itertools.groupby([first, *states])][1:]
    return [Call(state, "0" if source.keyword == "notify" else "") for state in changes]


def without_holder(context, expected, before):
    """A connected node is BACKUP where Keepalived is MASTER."""
    states, calls = dict(expected.states), dict(expected.calls)
    for source in states:
        states[source] = as_backup(states[source])
        if source.node in context.world.connected:
            passed = [as_backup(call.state) for call in calls[source]] + [states[source]]
            calls[source] = calls_through(passed, source, before[source])
    return expected._replace(holders={ip: [] for ip in expected.holders}, states=states, calls=calls)


@rule("docs/guide/from-keepalived.md", "With three or more nodes, only the side with quorum serves the addresses")
def no_holder_in_a_minority(context, expected, before):
    return without_holder(context, expected, before) if is_minority(context) else expected


@rule("docs/reference/addresses.md", "It then has [the only vote](quorum.md#shutdowns), so the address does not "
                                     "survive its crash.")
def no_holder_without_the_only_voter(context, expected, before):
    return without_holder(context, expected, before) if has_lost_only_voter(context) else expected


@rule("docs/guide/hooks.md", "It does not serve the address for another reason, such as another holder, a standby or "
                             "lost quorum.")
def backup_until_quorum_returns(context, expected, before):
    """The node that had no quorum begins this step as BACKUP, and not as MASTER."""
    if not (context.previous and lacks_quorum(context.previous)) or lacks_quorum(context):
        return expected
    calls = dict(expected.calls)
    for source, state in expected.before.items():
        if (state, before[source]) == ("MASTER", "BACKUP"):
            passed = [call.state for call in calls[source]] + [expected.states[source]]
            calls[source] = calls_through(passed, source, "BACKUP")
    return expected._replace(calls=calls)


def silent_nodes(context):
    """Nodes of three whose daemon has started, and has not had quorum since."""
    if context is None or context.event is None or len(context.world.nodes) < 3:
        return set()
    started = {context.event.node} if context.event.kind in ("start", "restart", "boot") else set()
    joined = set() if lacks_quorum(context) else set(context.world.connected)
    return (silent_nodes(context.previous) | started) - joined


@rule("docs/reference/addresses.md", "A daemon that starts without quorum runs no hook until it has joined")
def no_hook_before_joining(context, expected, before):
    states, calls = dict(expected.states), dict(expected.calls)
    was_silent, is_silent = silent_nodes(context.previous), silent_nodes(context)
    for source, state in expected.states.items():
        if source.node in is_silent - was_silent and context.event.kind == "restart":
            states[source], calls[source] = "STOP", calls_through(["STOP"], source, before[source])
        elif source.node in is_silent:
            states[source], calls[source] = None if source.node in context.world.crashed else before[source], []
        elif source.node in was_silent:
            calls[source] = calls_through([as_backup(state), state], source, before[source])
    return expected._replace(states=states, calls=calls)


# No rule can adjust this one, because all later steps would begin with another holder.
NOPREEMPT_AFTER_QUORUM = ("docs/guide/from-keepalived.md",
                          "When quorum returns, `nopreempt` does not decide which node gets them.")


def may_have_other_holder_from_now_on(context):
    """Quorum may return, and the node that gets the addresses then keeps them."""
    world = context.world
    return lacks_quorum(context.previous) and len(world.connected) > 1 and not all(
        service.preempt for service in world.services)


# No rule can adjust this one, because it depends on which node joins first.
FIRST_TO_JOIN = ("docs/reference/addresses.md",
                 "When quorum returns, the first node that has joined may serve an address until a better one has.")


def calls_of_first_to_join(context, keepalived, source, before):
    """The other possible calls of Keepalived's master in the step that restores quorum, or None."""
    if not lacks_quorum(context.previous) or lacks_quorum(context) or keepalived.before[source] != "MASTER":
        return None
    return calls_through(["BACKUP", "MASTER", keepalived.states[source]], source, before[source])
