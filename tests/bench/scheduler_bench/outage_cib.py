"""A case of `tools/bench outages` as a Pacemaker CIB, and the placement that crm_simulate reaches from it."""
import pathlib
import subprocess
import tempfile
import tomllib
from xml.etree import ElementTree as xml

from . import cluster_cib

MAX_TRANSITIONS = 8
AGENT = {"class": "ocf", "provider": "bench", "type": "Service"}
NOT_RUNNING = 7


def add(parent, tag, attributes):
    return xml.SubElement(parent, tag, {"id": f"{parent.get('id', parent.tag)}-{tag}-{len(parent)}", **attributes})


def add_pairs(parent, tag, values):
    block = add(parent, tag, {})
    for name, value in values.items():
        add(block, "nvpair", {"name": name, "value": str(value).lower() if isinstance(value, bool) else str(value)})


def score_of(constraint):
    return str(constraint.get("score", "infinity")).upper()


class Case:
    """A placement is a list of [active, promoted] bit masks of nodes, for the resources in alphabetical order."""

    def __init__(self, described):
        self.config = tomllib.loads(described["toml"])
        self.standby, self.before = described["standby"], described["before"]
        self.nodes, self.resources = sorted(self.config["node"]), sorted(self.config["resource"])
        groups = self.config.get("group", {})
        members = {member for group in groups.values() for member in group["members"]}
        units = {**groups, **{name: keys for name, keys in self.config["resource"].items() if name not in members}}
        self.units = dict(sorted(units.items()))

    def is_clone(self, name):
        return bool({"clone", "promotable"} & set(self.units[name]))

    def reference(self, value, default):
        """(role or action, Pacemaker's ID) of `name` or `{ role = name }`."""
        how, name = (default, value) if isinstance(value, str) else next(iter(value.items()))
        return how, f"{name}-clone" if self.is_clone(name) else name

    def add_nodes(self, parent):
        scores = {f"master-{name}": keys["promotable"]["score"] for name, keys in self.units.items()
                  if "promotable" in keys}
        for i, name in enumerate(self.nodes):
            node = add(parent, "node", {"id": name, "uname": name})
            add_pairs(node, "instance_attributes", {"standby": bool(self.standby >> i & 1), **scores})
            add_pairs(node, "utilization", self.config["node"][name].get("capacity", {}))

    def add_unit(self, parent, name, keys):
        if self.is_clone(name):
            clone = keys.get("clone", {})
            parent = add(parent, "clone", {"id": f"{name}-clone"})
            add_pairs(parent, "meta_attributes", {"clone-max": clone.get("max", len(self.nodes)),
                                                  "interleave": clone.get("interleave", False),
                                                  "promotable": "promotable" in keys})
        if "members" in keys:
            parent = add(parent, "group", {"id": name})
        for member in keys.get("members", [name]):
            primitive = add(parent, "primitive", {"id": member, **AGENT})
            add_pairs(primitive, "utilization", self.config["resource"][member].get("uses", {}))

    def add_constraints(self, parent):
        for location in self.config.get("location", []):
            role, name = self.reference(location["resource"], "started")
            add(parent, "rsc_location",
                {"rsc": name, "role": role.title(), "node": location["node"], "score": score_of(location)})
        for colocation in self.config.get("colocation", []):
            role, name = self.reference(colocation["resource"], "started")
            other_role, other = self.reference(colocation["with"], "started")
            add(parent, "rsc_colocation", {"rsc": name, "rsc-role": role.title(), "with-rsc": other,
                                           "with-rsc-role": other_role.title(), "score": score_of(colocation)})
        for order in self.config.get("order", []):
            first_action, first = self.reference(order["first"], "start")
            then_action, then = self.reference(order["then"], "start")
            add(parent, "rsc_order",
                {"first": first, "first-action": first_action, "then": then, "then-action": then_action})

    def add_status(self, parent):
        for i, node in enumerate(self.nodes):
            state = add(parent, "node_state", {"id": node, "uname": node, "in_ccm": "true", "crmd": "online",
                                               "join": "member", "expected": "member"})
            history = xml.SubElement(add(state, "lrm", {"id": node}), "lrm_resources")
            for call, (name, (active, promoted)) in enumerate(zip(self.resources, self.before), 1):
                task = "promote" if promoted >> i & 1 else "start" if active >> i & 1 else "monitor"
                code = NOT_RUNNING if task == "monitor" else 0
                record = cluster_cib.record(name, "last_0", task, 0, code, node, call, cluster_cib.STARTED)
                add(history, "lrm_resource", {"id": name, **AGENT}).append(xml.fromstring(record))

    def cib(self):
        cib = xml.Element("cib", {"validate-with": "pacemaker-3.7", "crm_feature_set": "3.16.1", "admin_epoch": "0",
                                  "epoch": "1", "num_updates": "0", "have-quorum": "1", "dc-uuid": self.nodes[0]})
        configuration = xml.SubElement(cib, "configuration")
        has_capacity = any("capacity" in keys for keys in self.config["node"].values())
        add_pairs(xml.SubElement(configuration, "crm_config"), "cluster_property_set",
                  {"stonith-enabled": False, "placement-strategy": "utilization" if has_capacity else "default"})
        self.add_nodes(xml.SubElement(configuration, "nodes"))
        resources = xml.SubElement(configuration, "resources")
        for name, keys in self.units.items():
            self.add_unit(resources, name, keys)
        self.add_constraints(xml.SubElement(configuration, "constraints"))
        add_pairs(xml.SubElement(configuration, "rsc_defaults"), "meta_attributes",
                  {"resource-stickiness": self.config["cluster"].get("stickiness", 1)})
        self.add_status(xml.SubElement(cib, "status"))
        return xml.tostring(cib, encoding="unicode")

    def placement_in(self, status):
        found = {name: [0, 0] for name in self.resources}
        for instance in status.iter("resource"):
            for node in instance.iter("node"):
                masks, bit = found[instance.get("id").partition(":")[0]], 1 << self.nodes.index(node.get("name"))
                masks[0] |= bit
                masks[1] |= bit if instance.get("role") in ("Promoted", "Master") else 0
        return list(found.values())

    def simulate(self, program):
        """Runs transitions until one changes nothing or is invalid. Returns None if they do not end."""
        with tempfile.TemporaryDirectory() as directory:
            path, placement = pathlib.Path(directory, "cib.xml"), self.before
            path.write_text(self.cib())
            for _ in range(MAX_TRANSITIONS):
                command = [program, "--simulate", "--xml-file", path, "--save-output", path, "--output-as=xml"]
                done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=60)
                if "An invalid transition was produced" in done.stdout + done.stderr:
                    return placement
                if done.returncode != 0:
                    raise RuntimeError(f"{program} failed:\n{done.stdout}{done.stderr}\n{self.cib()}")
                status = xml.fromstring(done.stdout).find("revised_cluster_status")
                previous, placement = placement, self.placement_in(status)
                if placement == previous:
                    return placement
        return None
