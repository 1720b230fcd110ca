#!/usr/bin/env python3
"""Growth: what common work costs the leader of three nodes as the number of resources grows.
Each 20 resources are a clone, four groups of four that depend on it, and three single resources.
Times are CPU times of the daemon without its agents. Needs root and a C compiler.

Each node searches for stray instances on a timer, with one agent call for each resource that it does not run. That work
has its own row. The other rows are measured between two searches, and are marked if a search overlaps them."""
import argparse
import pathlib
import statistics
import sys
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402
from lab.metered import BLOCK, PATIENCE, Estate, Figure, compiled_parts  # noqa: E402

MIB = 2**20
BASE_SIZE, TARGET_SIZE = 20, 1000
REPEATS = 3  # of a command; the table has the median
EARLY_SEARCHES = 110  # seconds; a new daemon searches after 5, 25 and 105 s, and then after 425 s
ROWS: dict[str, tuple[str, str, float | None]] = {  # name: (label, unit, target for the growth)
    "apply": ("`apply` until all run, CPU", "s", None),
    "failover": ("failover of a node, CPU", "s", None),
    "change": ("`set`, CPU with the client", "ms", 5),
    "move": ("`move`, CPU with the client", "ms", 5),
    "status": ("`status`, CPU with the client", "ms", None),
    "quorum": ("`crm_node -q`, CPU", "ms", None),
    "search": ("search for stray instances, CPU", "s", None),
    "turn": ("longest turn of the event loop during a change", "ms", None),
    "memory": ("memory (RSS)", "MiB", None),
}


def in_ms(cost: Figure) -> Figure:
    return Figure(1000 * cost.value, cost.searched)


def costs(c: Estate, size: int, calm: int) -> dict[str, Figure]:
    """One value for each of ROWS."""
    leader = c.begin()
    node = leader.node
    path = c.config_of("".join(c.block(i) for i in range(size // BLOCK)), c.tolerate)
    other = next(n for n in c if n is not node)

    def apply() -> None:
        node.order("apply", path, "--wait", PATIENCE)
        c.until_running(leader, size)

    def change(priority: int) -> dict[str, Figure]:
        subject = f"r{BLOCK - 1:05}"
        leader.take_longest_turn()
        cost = leader.command_cost("set", f"resource.{subject}.priority", priority)
        turn = Figure(1000 * leader.take_longest_turn(), cost.searched)
        status = leader.command_cost("status")
        target = next(name for name in c.nodes if [name] != c.holders(node)[subject])
        move = leader.command_cost("move", subject, target)
        return {"change": in_ms(cost), "turn": turn, "status": in_ms(status), "move": in_ms(move)}

    def search() -> None:
        node.order("cleanup", "--wait", PATIENCE)
        c.wait("the search has ended", lambda: not leader.cost(lambda: time.sleep(2)).searched, PATIENCE)

    def fail_over() -> None:
        other.machine.crash()
        c.until_running(leader, size, other.name)

    time.sleep(calm)
    found = {"apply": leader.cost(apply)}
    changes = [change(i + 1) for i in range(REPEATS)]
    found |= {name: sorted(each[name] for each in changes)[REPEATS // 2] for name in changes[0]}
    asked = [leader.cost(lambda: c.ask_quorum(node)) for _ in range(5)]
    found["quorum"] = Figure(1000 * statistics.mean(f.value for f in asked), any(f.searched for f in asked))
    found["memory"] = Figure(leader.memory() / MIB)
    found["failover"] = leader.cost(fail_over)
    searched = leader.cost(search)
    assert searched.searched, "the meter has not seen the search"
    found["search"] = Figure(searched.value)
    assert c.leader() == node.name, "the leader has changed, so the figures are wrong: repeat on an idle machine"
    return found


def growth_cell(columns: dict[int, dict[str, Figure]], name: str, target: float | None) -> str:
    if BASE_SIZE not in columns or TARGET_SIZE not in columns:
        return "-"
    growth = columns[TARGET_SIZE][name].value / columns[BASE_SIZE][name].value
    return f"{growth:5.1f} x" + ("" if target is None else f"   target {target} x{'   MISSED' * (growth > target)}")


def print_table(columns: dict[int, dict[str, Figure]]) -> None:
    sizes = "".join(f"{size:>8,}     " for size in columns)
    print(f"{'The leader, by number of resources':<48}{sizes}  from {BASE_SIZE} to {TARGET_SIZE:,}")
    for name, (label, unit, target) in ROWS.items():
        digits = 2 if unit == "s" else 1
        cells = "".join(f"{each[name].value:8.{digits}f} {unit + '*' * each[name].searched:<4}"
                        for each in columns.values())
        print(f"{label:<48}{cells}  {growth_cell(columns, name, target)}")
    if any(f.searched for found in columns.values() for f in found.values()):
        print("* includes a part of a periodic search for stray instances: repeat on an idle machine", flush=True)


def size_of(text: str) -> int:
    if not text.isdigit() or int(text) == 0 or int(text) % BLOCK != 0:
        raise argparse.ArgumentTypeError(f"{text} is not a positive multiple of {BLOCK}")
    return int(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench growth")
    parser.add_argument("--sizes", type=size_of, nargs="+", default=[BASE_SIZE, 200, TARGET_SIZE],
                        help="resource counts")
    parser.add_argument("--calm", type=int, default=EARLY_SEARCHES,
                        help=f"seconds to wait for the first searches of a new daemon (default: {EARLY_SEARCHES})")
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    o = parser.parse_args()
    print(measure.machine_line(), flush=True)
    columns = {}
    with compiled_parts() as parts:
        for size in o.sizes:
            with Estate(o.bin, parts, "10s") as c:
                columns[size] = costs(c, size, o.calm)
    print_table(columns)


main()
