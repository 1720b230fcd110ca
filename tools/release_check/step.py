"""A step of the release check, and its results."""
import dataclasses
import enum

MINUTE, HOUR = 60, 3600


@dataclasses.dataclass(frozen=True)
class Step:
    name: str  # PART/STEP
    command: tuple[str, ...]
    limit: float  # seconds
    # Builds. They run once in each check that needs them, and are never skipped: their results may be gone or replaced.
    needs: tuple["Step", ...] = ()
    counts_tests: bool = True  # its output ends with `N passed, N failed[, N skipped]`
    may_skip: bool = False  # skipped tests are expected
    shares: str = ""  # steps with the same value use the same files or images, and never run at the same time


class State(enum.Enum):
    """In the order of precedence: a part has the first state that one of its steps has."""
    FAILED = "failed"
    SKIPPED = "skipped"
    NOT_RUN = "not run"
    PASSED = "passed"


@dataclasses.dataclass(frozen=True)
class Result:
    state: State
    reason: str = ""
    seconds: float = 0
    commit: str = ""  # at the start of the step
