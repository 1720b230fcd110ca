#!/usr/bin/env python3
"""How often a scheduler leaves a resource down that could run, or breaks a mandatory rule.

Troupe's live scheduler and Pacemaker's crm_simulate get the same random clusters, and the same exhaustive search judges
both. docs/internals/FIGURES.md describes the inputs.
"""
import argparse
import collections
import json
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE))
from scheduler_bench.outage_cib import Case  # noqa: E402
from scheduler_diff import peers  # noqa: E402

ROWS = {"outage": "avoidable outage", "broken rule": "broken mandatory rule",
        "missing instance": "missing clone instance", "endless": "actions do not end", "good": "none of these"}


def arguments():
    parser = argparse.ArgumentParser(prog="tools/bench outages", description=__doc__)
    parser.add_argument("--seeds", default="1..600", help="FIRST..LAST (default %(default)s)")
    parser.add_argument("--program", default=HERE.parents[1] / "build/tests/bench/bench-outages", type=pathlib.Path)
    parser.add_argument("--peer", metavar="PROGRAM", default=peers.PEER, help="use another crm_simulate")
    parser.add_argument("--alone", action="store_true", help="do not measure Pacemaker")
    parser.add_argument("--keep", type=pathlib.Path, metavar="DIRECTORY",
                        help="save each case with a defect there, as TOML with the verdict and as a CIB")
    return parser.parse_args()


def judge(program, cases, results):
    """One verdict for each case. A result of None stands for actions that do not end."""
    lines = [" ".join(map(str, [case["seed"], case["standby"], *(mask for pair in result for mask in pair)]))
             for case, result in zip(cases, results) if result]
    verdicts = iter(subprocess.check_output([program, "judge"], input="\n".join(lines), text=True).splitlines())
    return [next(verdicts) if result else "endless" for result in results]


def keep(directory, scheduler, cases, verdicts):
    directory.mkdir(parents=True, exist_ok=True)
    for case, verdict in zip(cases, verdicts):
        if verdict != "good":
            event = f"standby-n{case['standby'].bit_length()}" if case["standby"] else "start"
            path = directory / f"{scheduler}-{case['seed']}-{event}"
            path.with_suffix(".toml").write_text(f"# {verdict}\n{case['toml']}")
            path.with_suffix(".xml").write_text(Case(case).cib())


def print_table(total, verdicts):
    counts = [collections.Counter(verdict.partition(":")[0] for verdict in each) for each in verdicts.values()]
    print(f"{f'{total} cases':24}" + "".join(f"{scheduler:>18}" for scheduler in verdicts))
    for kind, title in ROWS.items():
        print(f"{title:24}" + "".join(f"{count[kind]:8} ({100 * count[kind] / total:5.1f} %)" for count in counts))


def main():
    options = arguments()
    if not options.program.exists():
        sys.exit(f"{options.program} does not exist. Run tools/build first.")
    listing = subprocess.check_output([options.program, "cases", *options.seeds.split("..")], text=True)
    cases = [json.loads(line) for line in listing.splitlines()]
    if not cases:
        sys.exit("These seeds give no case. Choose more seeds.")
    results = {"Troupe": [case["troupe"] for case in cases]}
    if options.peer and not options.alone:
        print(subprocess.check_output([options.peer, "--version"], text=True).splitlines()[0], flush=True)
        results["crm_simulate"] = [Case(case).simulate(options.peer) for case in cases]
    elif not options.alone:
        print("crm_simulate is not installed. Install pacemaker-cli-utils to compare with it.")
    verdicts = {scheduler: judge(options.program, cases, each) for scheduler, each in results.items()}
    if options.keep:
        for scheduler, each in verdicts.items():
            keep(options.keep, scheduler, cases, each)
    print_table(len(cases), verdicts)


main()
