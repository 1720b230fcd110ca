"""A step of the release check, and its results."""
import dataclasses
import enum

MINUTE, HOUR = 60, 3600


@dataclasses.dataclass(frozen=True)
class Step:
    name: str  # PART/STEP
    command: tuple[str, ...]
    limit: float  # seconds
    # Patterns of tracked files, in which * also matches a slash. The last match decides, and ! excludes.
    subject: tuple[str, ...] = ()
    # Builds. They run once in each check that needs them, and are never skipped: their results may be gone or replaced.
    needs: tuple["Step", ...] = ()
    counts_tests: bool = True  # its output ends with `N passed, N failed[, N skipped]`
    unread: tuple[str, ...] = ()  # pages that its modules name, but that only other steps read
    shares: str = ""  # steps with the same value use the same files or images, and never run at the same time


class State(enum.Enum):
    """In the order of precedence: a part has the first state that one of its steps has."""
    FAILED = "failed"
    SKIPPED = "skipped"
    OUTDATED = "outdated"
    NOT_RUN = "not run"
    PASSED = "passed"


@dataclasses.dataclass(frozen=True)
class Result:
    state: State
    reason: str = ""
    seconds: float = 0
