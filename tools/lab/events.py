"""Finds history entries by kind and subjects (docs/reference/events.md), so that no test has to match their wording."""
from typing import Any, Optional


def events(asked: Any, kind: str, applied: Optional[bool] = True, **subjects: object) -> list[dict[str, Any]]:
    """The matching entries and parts in the history of the node `asked`, oldest first.

    A part is returned with the index, time and user of its entry. `applied=False` selects rejected entries, and
    None selects both. A node that does not answer has no entries.
    """
    answer = asked.troupe("history", "--json", "--last", 1000)
    return [{**entry, **item}
            for entry in (answer.json if answer.status == 0 else [])
            if applied in (None, entry["outcome"] == "applied")
            for item in (entry, *entry["parts"])
            if item["kind"] == kind and all(item["subjects"].get(key) == value for key, value in subjects.items())]


def indexes(asked: Any, kind: str, **subjects: object) -> list[int]:
    """The numbers of the matching entries that were applied."""
    return [entry["index"] for entry in events(asked, kind, True, **subjects)]


def actions(asked: Any, action: str, resource: str, **subjects: object) -> list[int]:
    """The numbers of the entries that requested this action."""
    return indexes(asked, "action_requested", action=action, resource=resource, **subjects)
