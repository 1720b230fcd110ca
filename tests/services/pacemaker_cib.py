"""The configurations of docs/recipes as Pacemaker reads them.

What those pages do not use is refused. A monitor's `tolerate-timeouts` and `tolerate-failures` have no counterpart.
Its `on-fail` is left out: with "demote" Pacemaker 2.1.5 did not always bring a killed PostgreSQL back.
A `troupe:address` becomes an IPaddr2.
"""
import tomllib
import xml.etree.ElementTree as tree
from typing import Any

ACTIONS = ("start", "stop", "promote", "demote")
KEYS = {"agent", "params", "monitor", "clone", "promotable", *ACTIONS}
ROLES = {"promoted": "Promoted", "started": "Unpromoted"}
TIMEOUT, MONITOR_TIMEOUT = "60s", "20s"  # Troupe's defaults
SETTINGS = {"stonith-action": "off", "dc-deadtime": "5s"}


def add(to: tree.Element, tag: str, **said: str) -> tree.Element:
    """With an id of its own, unless it is given one."""
    ident = f"{to.get('id', to.tag)}-{tag}-{len(to)}"
    return tree.SubElement(to, tag, {"id": ident, **{key.replace("_", "-"): value for key, value in said.items()}})


def pairs(to: tree.Element, tag: str, values: dict[str, Any]) -> None:
    block = add(to, tag)
    for name, value in values.items():
        add(block, "nvpair", name=name, value=str(value).lower() if isinstance(value, bool) else str(value))


def as_ipaddr2(address: dict[str, Any]) -> dict[str, Any]:
    assert set(address["params"]) == {"ip"}, address
    ip, prefix = address["params"]["ip"].split("/")
    return {"monitor": {"interval": "10s"}, **address, "agent": "ocf:heartbeat:IPaddr2",
            "params": {"ip": ip, "cidr_netmask": prefix}}


def resource(to: tree.Element, name: str, r: dict[str, Any]) -> None:
    assert set(r) <= KEYS, f"resource.{name}: {set(r) - KEYS}"
    if "clone" in r:
        to = add(to, "clone", id=f"{name}-clone")
        promoted = {"promotable": True, "promoted-max": r["promotable"].get("max", 1)} if "promotable" in r else {}
        pairs(to, "meta_attributes", {**r["clone"], **promoted})
    standard, provider, kind = r["agent"].split(":")
    it = add(to, "primitive", id=name, provider=provider, type=kind, **{"class": standard})
    pairs(it, "instance_attributes", r.get("params", {}))
    operations = add(it, "operations")
    for action in ACTIONS:
        add(operations, "op", name=action, interval="0", timeout=r.get(action, {}).get("timeout", TIMEOUT))
    for m in r["monitor"] if isinstance(r["monitor"], list) else [r["monitor"]]:
        role = {"role": ROLES[m["role"]]} if "role" in m else {}
        add(operations, "op", name="monitor", interval=m["interval"], timeout=m.get("timeout", MONITOR_TIMEOUT), **role)


def constraints(to: tree.Element, said: dict[str, Any]) -> None:
    def named(what: str | dict[str, str], usual: str) -> tuple[str, str]:
        how, name = (usual, what) if isinstance(what, str) else next(iter(what.items()))
        return how, name + "-clone" * ("clone" in said["resource"][name])

    for k in said.get("colocation", []):
        role, other = named(k["with"], "started")
        add(to, "rsc_colocation", rsc=k["resource"], with_rsc=other, with_rsc_role=role.title(), score="INFINITY")
    for o in said.get("order", []):
        (first_action, first), (then_action, then) = named(o["first"], "start"), named(o["then"], "start")
        add(to, "rsc_order", first=first, first_action=first_action, then=then, then_action=then_action,
            symmetrical=str(o.get("symmetrical", True)).lower())


def of(resources: str, nodes: list[str], switch: str) -> str:
    said = tomllib.loads(resources)
    assert set(said) <= {"resource", "colocation", "order"}, set(said)
    cib = tree.Element("cib", {"validate-with": "pacemaker-3.7", "admin_epoch": "1", "epoch": "1", "num_updates": "0"})
    whole = tree.SubElement(cib, "configuration")
    part = {tag: tree.SubElement(whole, tag)
            for tag in ("crm_config", "nodes", "resources", "constraints", "rsc_defaults")}
    tree.SubElement(cib, "status")
    pairs(part["crm_config"], "cluster_property_set", SETTINGS)
    pairs(part["rsc_defaults"], "meta_attributes", {"resource-stickiness": 1})
    for number, name in enumerate(nodes, 1):
        add(part["nodes"], "node", id=str(number), uname=name)
    power = add(part["resources"], "primitive", id="power", type="fence_pid", **{"class": "stonith"})
    pairs(power, "instance_attributes", {"switch": switch, "pcmk_host_list": " ".join(nodes)})
    for name, r in said["resource"].items():
        resource(part["resources"], name, as_ipaddr2(r) if r["agent"] == "troupe:address" else r)
    constraints(part["constraints"], said)
    return tree.tostring(cib, encoding="unicode")
