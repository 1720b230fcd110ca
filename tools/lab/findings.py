"""Selects findings of `troupe status --json` by kind and subjects."""
from typing import Any


def select(status: Any, kind: str, **subjects: Any) -> list[Any]:
    """The findings of this kind with these field values. `cause` matches a part of the cause."""
    def matches(finding: Any, key: str, value: Any) -> bool:
        return bool(value in (finding[key] or "") if key == "cause" else finding[key] == value)

    return [finding for finding in (status or {}).get("findings", [])
            if finding["kind"] == kind and all(matches(finding, *each) for each in subjects.items())]


def problems(status: Any) -> list[str]:
    """The kinds of the causes, without their consequences and without notices."""
    return [f["kind"] for f in status["findings"] if f["caused_by"] is None and f["severity"] != "remark"]
