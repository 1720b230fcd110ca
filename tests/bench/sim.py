#!/usr/bin/env python3
"""The simulator: virtual seconds per wall second, for a fixed cluster of 5 nodes and 20 resources with all judges. Once with
a fixed plan of 22 faults and the operators of seed 1, and once at rest."""
import argparse
import pathlib
import statistics
import subprocess
import sys
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402

INPUT = SOURCE / "tests/bench/sim_input"
VIRTUAL_SECONDS = 300


def main():
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench sim")
    parser.add_argument("--runs", type=int, default=3, help="repetitions")
    parser.add_argument("--bin", default=SOURCE / "build/bin", type=pathlib.Path)
    o = parser.parse_args()
    print(measure.machine_line())
    for what, plan in (("with faults", ["--scenario", INPUT / "faults.toml"]), ("at rest", ["--calm", "--seconds=240"])):
        speeds = [speed(o, plan) for _ in range(o.runs)]
        print(f"5 nodes, 20 resources, {what}: {statistics.median(speeds):.0f} virtual seconds per wall second "
              f"({min(speeds):.0f} to {max(speeds):.0f}, n={len(speeds)})")


def speed(o, plan):
    """A violation ends a run early, so it is an error."""
    began = time.monotonic()
    subprocess.run([o.bin / "troupe-sim", "run", "--seed=1", "--cluster", INPUT / "cluster.toml", *plan], check=True,
                   stdout=subprocess.DEVNULL)
    return VIRTUAL_SECONDS / (time.monotonic() - began)


sys.exit(main())
