#!/usr/bin/env python3
"""Recovery beside 200 hung monitors and 50 waiting health checks on the same node: of a killed service, and of the
service of a lost node. Needs root."""
import argparse
import pathlib
import sys
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402
from lab.cluster import toml  # noqa: E402

TOLERATE = 2


def resource(name, agent, params, more, node):
    return (f'[resource.{name}]\nagent = "ocf:{agent}"\nparams = {{ {params} }}\n{more}\n'
            f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = 1000\n')


def configuration(c, hung, waiting):
    """Everything prefers n1, except r0, which moves there from n3."""
    told = f"told = {toml(c.ear.path)}"
    text = "".join(resource(f"fs{i}", "bench:marker", told, 'monitor = { interval = "3s", timeout = "1h" }', "n1")
                   for i in range(hung))
    text += "".join(resource(f"api{i}", "bench:marker", told, 'check.command = ["/bin/false"]\nstart.timeout = "1h"\n'
                             'monitor.interval = "10s"', "n1") for i in range(waiting))
    text += resource("db", "troupe:service", f'log = {toml(c.run_log.path)}, run = "/run"',
                     'monitor.interval = "1h"', "n1")
    text += c.services(1, on="n3") + '[[location]]\nresource = "r0"\nnode = "n1"\nscore = 500\n'
    return c.config_of(text, f"{TOLERATE}s")


def incident(programs, hung, waiting):
    """Seconds from the kill, and from the loss, to the next start."""
    with measure.Bench(programs) as c:
        c.form(configuration(c, hung, waiting))
        c.started(hung + waiting + 1)
        c.wait("db runs", lambda: c.run_log.starts("db"))
        machine = c["n1"].machine
        for i in range(hung):
            machine.path(f"/run/marker-fs{i}.hangs").touch()
        c.ear.wait("the monitors hang", lambda told: sum(t.what == "hangs" for t in told) == hung)
        pid = machine.path("/run/troupe-service-db").read_text().split()[0]
        killed = time.time()
        machine.kill_inside(pid)
        c.wait("db is restarted", lambda: len(c.run_log.starts("db")) == 2)
        restart = float(c.run_log.lines()[-1][0]) - killed
        lost = time.monotonic()
        c["n3"].machine.crash()
        return restart, c.started(1, since=lost, but="n3") - lost


def main():
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench incident")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--hung", type=int, default=200)
    parser.add_argument("--waiting", type=int, default=50)
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    o = parser.parse_args()
    print(f"{measure.machine_line()}; {o.hung} hung monitors, {o.waiting} waiting checks; agents included")
    runs = [incident(o.bin, o.hung, o.waiting) for _ in range(o.runs)]
    measure.tell("kill -9, until the next start", [r[0] for r in runs], 0, 0.5)
    measure.tell("loss of another node, until the next start", [r[1] for r in runs], 0, TOLERATE + 0.5)


main()
