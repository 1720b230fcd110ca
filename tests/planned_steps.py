"""Compares the plan of a dry run with the actions in the history of n1."""
import collections
import contextlib


def by_instance(actions):
    """Independent instances can act in any order."""
    out = collections.defaultdict(list)
    for each in actions:
        out[each["resource"], each["node"]].append(each["action"])
    return dict(out)


def planned_actions(answer):
    plans = [each.get("plan", {}) for each in answer.get("results", [answer])]
    return by_instance(step for plan in plans for step in plan.get("steps", []) if step["kind"] == "act")


def wait_until_idle(c):
    def is_idle():
        operations = c["n1"].troupe("operation", "list", "--json").json["operations"]
        return (all(each["state"] != "running" for each in operations)
                and not c["n1"].troupe("plan", "--json").json["steps"])
    c.wait("nothing remains to be done", is_idle)


@contextlib.contextmanager
def causing(c, dry_run, request):
    """The body makes the real request."""
    def history():
        return c["n1"].troupe("history", "--json", "--last", 500).json
    before = history()[-1]["index"]
    yield
    wait_until_idle(c)
    happened = by_instance(e["subjects"] for e in history()
                           if e["index"] > before and (e["kind"], e["outcome"]) == ("action_requested", "applied"))
    assert happened == planned_actions(dry_run), request
