#!/usr/bin/env python3
"""The elapsed time of commands, API routes and imports, in milliseconds, as clusters grow. Needs root and a C compiler.

The clusters have three nodes, and either resources as in `tools/bench growth`, or addresses. A request returns when it
is recorded. Each figure is one call on the idle leader.
"""
import argparse
import pathlib
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(SOURCE / "tools"), str(SOURCE / "tests/bench")]
from lab import measure, network  # noqa: E402
from lab.metered import BLOCK, PATIENCE, Daemon, Estate, compiled_parts  # noqa: E402
from scheduler_bench import cluster_cib  # noqa: E402

# R is a resource, N its node, M another node, F the cluster's file and O a new file.
COMMANDS = """status; status --json; why R; history; history --outages; history --availability; wait R; operation list;
    rehearse; drill; resource list; resource show R; group list; constraint list; address list; device list; node list;
    attributes; alert list; ticket list; secret list; token list; evacuation; agent list; timers; actors; config;
    check F; diff F; plan; plan F; backup O; set resource.R.priority 1; apply F; stop R; start R; restart R;
    switchover R M; move R N; unmove R; ban R M; unban R; cleanup R; maintenance on R; maintenance off R;
    attribute set N rack 1; standby M; unstandby M; constraint add location R M score=1; cleanup"""
ROUTES = "status resources resources/R history outages availability why/R wait?name=R"
Column = dict[str, float]


def elapsed(work: Callable[[], object]) -> float:
    began = time.monotonic()
    work()
    return 1000 * (time.monotonic() - began)


def time_commands(leader: Daemon, file: pathlib.Path, subject: str) -> Column:
    node, c = leader.node, leader.node.cluster
    [holder] = c.holders(node)[subject]
    other = next(name for name in c.nodes if name not in (holder, node.name))
    names = {"R": subject, "N": holder, "M": other, "F": str(file), "O": str(c.folder / "backup"),
             "resource.R.priority": f"resource.{subject}.priority"}

    def run(words: list[str]) -> None:
        answer = c.run(*words) if words[0] == "check" else node.troupe(*words)
        assert answer.status == 0 or (answer.status == 1 and words[0] in ("rehearse", "status")), (words, answer)

    times = {}
    for line in (each.strip() for each in COMMANDS.split(";")):
        c.wait("the leader is idle", leader.is_idle, PATIENCE)
        times[line] = elapsed(lambda: run([names.get(word, word) for word in line.split()]))
    return times


def time_routes(leader: Daemon, subject: str) -> Column:
    node = leader.node
    token = node.order("token", "create", "--api", "bench", "--ttl", "1h", "--json").json["token"]
    address = f"127.0.0.1:{network.free_ports(1)[0]}"

    def get(route: str) -> None:
        request = urllib.request.Request(f"http://{address}/v1/{route.replace('R', subject)}",
                                         headers={"Authorization": f"Bearer {token}"})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            response.read()

    with subprocess.Popen([node.cluster.bin / "troupe-web", "--api", "--socket", node.control, "--listen", address],
                          stderr=subprocess.PIPE) as server:
        try:
            assert server.stderr and server.stderr.readline()
            return {f"GET /v1/{route}": elapsed(lambda: get(route)) for route in ROUTES.split()}
        finally:
            server.terminate()


def time_import(c: Estate, command: str, path: pathlib.Path) -> Column:
    def run() -> None:
        answer = c.run(command, path)
        assert answer.status == 0, answer
    return {command: elapsed(run)}


def with_resources(c: Estate, count: int) -> Column:
    leader = c.begin()
    file = c.config_of("".join(c.block(i) for i in range(count // BLOCK)), c.tolerate)
    leader.node.order("apply", file, "--wait", PATIENCE)
    c.until_running(leader, count)
    cluster_cib.write(c.folder / "cib.xml", 3, count, "running")
    subject = f"r{BLOCK - 1:05}"
    return (time_routes(leader, subject) | time_commands(leader, file, subject)
            | time_import(c, "import-cib", c.folder / "cib.xml"))


def with_addresses(c: Estate, count: int) -> Column:
    leader = c.begin()
    ips = [f"10.98.{i // 200}.{i % 200 + 1}/16" for i in range(count)]
    file = c.config_of("".join(f'[resource.vip{i}]\nagent = "troupe:address"\n'
                               f'params = {{ ip = "{ip}", interface = "eth0" }}\n' for i, ip in enumerate(ips)),
                       c.tolerate)
    leader.node.order("apply", file, "--wait", PATIENCE)
    c.quiet(count)
    (c.folder / "keepalived.conf").write_text("".join(
        f"vrrp_instance vip{i} {{\ninterface eth0\nvirtual_router_id {i % 255 + 1}\npriority 100\n"
        f"virtual_ipaddress {{\n{ip}\n}}\n}}\n" for i, ip in enumerate(ips)))
    return (time_routes(leader, "vip0") | time_commands(leader, file, "vip0")
            | time_import(c, "import-keepalived", c.folder / "keepalived.conf"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench commands")
    parser.add_argument("--resources", type=int, nargs="*", default=[BLOCK, 200, 1000], help=f"multiples of {BLOCK}")
    parser.add_argument("--addresses", type=int, nargs="*", default=[1, 100, 256])
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    o = parser.parse_args()
    print(measure.machine_line(), flush=True)
    columns: dict[str, Column] = {}
    with compiled_parts() as parts:
        for kind, counts, column in (("res.", o.resources, with_resources), ("addr.", o.addresses, with_addresses)):
            for count in counts:
                with Estate(o.bin, parts, "10s") as c:
                    columns[f"{count} {kind}"] = column(c, count)
    print(f"{'':44}" + "".join(f"{title:>11}" for title in columns))
    for row in dict.fromkeys(name for column in columns.values() for name in column):
        print(f"{row:44}" + "".join(f"{each[row]:11.0f}" if row in each else " " * 11 for each in columns.values()))


main()
