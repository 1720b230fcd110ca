// What is wrong with a cluster.toml: place, key, fault and way out, to the letter. The tables of a case stand before a
// small good cluster (cluster_text.hpp), so that their lines count from 1.
#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::cluster_faults_test {

using namespace cluster_text;

std::string faults(const std::string& text, const abilities& can = {}) {
  diagnostics d;
  auto read = parse_cluster_file(text, d, can);
  CHECK(read.has_value() == d.good());
  return d.text("f");
}

struct bad_file {
  const char* what;
  std::string text;
  std::string told;
};

template <std::size_t N>
void check(const bad_file (&table)[N], const abilities& can = {}) {
  for (const auto& row : table) {
    INFO(std::string(row.what));
    CHECK(faults(row.text, can) == row.told);
  }
}

const abilities promoting{.standards = {"ocf"}, .promotable = true};
const std::string g_of_a_b = "[group.g]\nmembers = [\"a\", \"b\"]\n";

TEST_CASE("alerts") {
  const bad_file table[] = {
      {"a program, and a web hook",
       "[alert.a]\nprogram = \"/a\"\nrecipients = [\"x\"]\n[alert.b]\nurl = \"https://example.com\"\n" + with_rest(""),
       ""},
      {"neither, and both",
       "[alert.a]\nrecipients = [\"x\", \"x\"]\n[alert.b]\nprogram = \"/b\"\nurl = \"example.com\"\n" + with_rest(""),
       "f:1:8: error: alert.a: has neither program nor url; set one of them: program = \"/usr/local/bin/alert\", or url = "
       "\"https://...\"\n"
       "f:2:20: error: alert.a.recipients[1]: duplicate recipient; remove it\n"
       "f:3:8: error: alert.b: has both program and url; set one of them: program = "
       "\"/usr/local/bin/alert\", or url = \"https://...\"\n"
       "f:5:1: error: alert.b.url: not an HTTP URL; start it with https:// or http://\n"},
      {"a webhook key on a program", "[alert.a]\nprogram = \"/a\"\nformat = \"slack\"\n" + with_rest(""),
       "f:3:1: error: alert.a.format: applies only to webhooks; remove it, or use url instead of program\n"},
      {"a CA file without TLS, and a proxy without a scheme",
       "[alert.a]\nurl = \"http://a\"\nca-file = \"/ca\"\nproxy = \"b:3128\"\n" + with_rest(""),
       "f:3:1: error: alert.a.ca-file: has no effect on an http:// URL; use https://, or remove ca-file\n"
       "f:4:1: error: alert.a.proxy: not a proxy URL; use http://HOST:PORT, or https://, socks5:// or socks5h://\n"},
      {"a header of two lines", "[alert.a]\nurl = \"https://a\"\nparams = { a = \"b\\nc\" }\n" + with_rest(""),
       "f:3:12: error: alert.a.params.a: an HTTP header cannot contain a line break; use one line\n"},
      {"an event that is none", "[alert.a]\nprogram = \"/a\"\nevents = [\"nodes\"]\n" + with_rest(""),
       "f:3:11: error: alert.a.events[0]: 'nodes' is not a valid value; did you mean 'node'?\n"},
  };
  check(table);
}

TEST_CASE("who may do what") {
  const bad_file table[] = {
      {"users, groups, and nobody",
       "[access]\nstandby = [\"alice\", \"%ops\", \"alice\"]\ncleanup = []\nfence = [\"EXAMPLE\\\\domain admins\"]\n" +
           with_rest(""),
       ""},
      {"a right that there is none, names that are none",
       "[access]\nstandbye = [\"alice\"]\nmove = [\"%\", \"a:b\"]\nstart = \"alice\"\n" + with_rest(""),
       "f:2:1: error: access.standbye: unknown key; did you mean 'standby'?\n"
       "f:3:9: error: access.move[0]: invalid user or group name; write \"alice\" for a user or \"%ops\" for a "
       "group\n"
       "f:3:14: error: access.move[1]: invalid user or group name; write \"alice\" for a user or \"%ops\" for a "
       "group\n"
       "f:4:9: error: access.start: must be a list, not a string; write [ ... ]\n"},
  };
  check(table);
}

TEST_CASE("keys: unknown, missing, of a wrong kind; tables that are none") {
  const bad_file table[] = {
      {"nothing wrong", with_rest(dummy("a")), ""},
      {"an empty file", "",
       "f:1:1: error: cluster: missing; add a [cluster] section\n"
       "f:1:1: error: node: no nodes are configured; add [node.NAME] with its key and addresses\n"
       "f:1:1: warning: fence: NO FENCING: if a node fails, there is no failover until you confirm that it is off; "
       "add [fence.NAME], or accept the risk of split brain with fencing = \"off\" in [cluster]\n"},
      {"a node.toml: told once, not key by key",
       "name = \"n1\"\nlisten = [\"10.0.0.1:5410\"]\ncgroup = \"/g\"\n[seed.n2]\naddresses = [\"10.0.0.2:5410\"]\n",
       "f:1:1: error: this looks like a node.toml (it has 'name', 'listen', 'seed'), but a cluster.toml is "
       "expected; use the file that has the [cluster] section; see cluster.toml(5)\n"},
      {"a few keys of a node.toml: they were misplaced", with_rest("[seed.n2]\n[data]\n"),
       "f:1:2: error: seed: unknown key; valid keys: cluster, node, resource, group, location, ticket, colocation, "
       "order, fence, alert, access\n"
       "f:2:2: error: data: unknown key; valid keys: cluster, node, resource, group, location, ticket, colocation, "
       "order, fence, alert, access\n"},
      {"unknown keys at every depth",
       with_rest("[resource.a]\nagnet = \"ocf:heartbeat:Dummy\"\nmonitor = { intervall = \"1s\" }\n[resorce.b]\n"),
       "f:1:1: error: resource.a.agent: missing; add it, for example agent = \"ocf:heartbeat:IPaddr2\"\n"
       "f:2:1: error: resource.a.agnet: unknown key; did you mean 'agent'?\n"
       "f:3:11: error: resource.a.monitor.interval: missing; add it, for example interval = \"10s\"\n"
       "f:3:13: error: resource.a.monitor.intervall: unknown key; did you mean 'interval'?\n"
       "f:4:2: error: resorce: unknown key; did you mean 'resource'?\n"},
      {"wrong kinds",
       with_rest(dummy("a", "managed = \"yes\"\nstart = \"60s\"\npriority = 1.5\nclone = true\nparams = "
                            "[1]\nstickiness = 1979-05-27\n")),
       "f:4:11: error: resource.a.managed: must be true or false, not a string; write true or false, without quotes\n"
       "f:5:9: error: resource.a.start: must be a table, not a string; write { key = value } or a [section]\n"
       "f:6:12: error: resource.a.priority: must be an integer, not a fraction; use an integer from -1000000 to "
       "1000000\n"
       "f:7:9: error: resource.a.clone: must be a table, not true or false; write { key = value } or a [section]\n"
       "f:8:10: error: resource.a.params: must be a table, not a list; write { name = value, ... }\n"
       "f:9:14: error: resource.a.stickiness: must be an integer, not a date or time; use an integer from -1000000 "
       "to 1000000\n"},
      {"tables in the wrong brackets",
       "group = 5\norder = { first = \"a\" }\n[[resource]]\nagent = \"x\"\n" + head + nodes + device,
       "f:1:9: error: group: must be named tables, not an integer; write [group.NAME]\n"
       "f:2:9: error: order: must be a list of tables, not a table; write [[order]]\n"
       "f:3:1: error: resource: must be named tables, not a list; write [resource.NAME]\n"},
      {"names", with_rest(dummy("\"a b\"") + dummy(std::string(64, 'x'))),
       "f:1:11: error: resource.\"a b\": a name must start with a letter or digit and contain only letters, digits, "
       "'.', '_' and '-'; rename it\n"
       "f:4:11: error: resource." +
           std::string(64, 'x') + ": the name has 64 bytes, and the limit is 63; rename it\n"},
  };
  check(table);
}

TEST_CASE("words of Pacemaker's: ours instead, or that it is not carried out") {
  const bad_file table[] = {
      {"of the cluster",
       "[cluster]\nname = \"c\"\nno-quorum-policy = \"freeze\"\nstonith_enabled = false\nsymmetric-cluster = false\n" +
           nodes + device,
       "f:3:1: error: cluster.no-quorum-policy: this is a Pacemaker option; use no-quorum = \"stop\" or \"freeze\" "
       "in [cluster]\n"
       "f:4:1: error: cluster.stonith_enabled: this is a Pacemaker option; use a [fence.NAME] for each fence "
       "device, or fencing = \"off\" in [cluster]\n"
       "f:5:1: error: cluster.symmetric-cluster: unsupported Pacemaker option; remove it: a node is allowed unless "
       "a [[location]] with score = \"-infinity\" forbids it\n"},
      {"of a resource",
       with_rest(dummy("a", "target-role = \"Stopped\"\nresource-stickiness = 1\nstart = { on-fail = \"block\" "
                            "}\nclone = { promoted-max = 1, interleave = true }\n"
                            "interleave = true\n")),
       "f:4:1: error: resource.a.target-role: this is a Pacemaker option; use target = \"started\", \"stopped\" or "
       "\"promoted\" in [resource.NAME]\n"
       "f:5:1: error: resource.a.resource-stickiness: this is a Pacemaker option; use stickiness in "
       "[resource.NAME], or for all in [cluster]\n"
       "f:7:11: error: resource.a.clone.promoted-max: this is a Pacemaker option; use promotable = { max = N }\n"
       "f:8:1: error: resource.a.interleave: this is a Pacemaker option; use clone = { interleave = true }\n"},
      {"of rules, and whole tables",
       with_rest("[[colocation]]\nresource = \"a\"\nwith-rsc = \"b\"\n[[ticket]]\nrsc-ticket = 1\n[template.t]\n"
                 "[tag]\n") +
           dummy("a") + dummy("b") + "[resource.b.meta]\n",
       "f:1:1: error: colocation[0].with: missing; add it, for example with = \"db\"\n"
       "f:3:1: error: colocation[0].with-rsc: this is a Pacemaker option; use with = \"NAME\" in [[colocation]]\n"
       "f:4:1: error: ticket[0].name: missing; add it, for example name = \"billing\"\n"
       "f:4:1: error: ticket[0].resource: missing; add it, for example resource = \"web\"\n"
       "f:5:1: error: ticket[0].rsc-ticket: this is a Pacemaker option; use [[ticket]]\n"
       "f:6:2: error: template: unsupported Pacemaker option; remove it: define each resource in full\n"
       "f:7:2: error: tag: unsupported Pacemaker option; remove it: list the resources individually\n"
       "f:28:13: error: resource.b.meta: this is a Pacemaker option; use target, managed, priority, stickiness and "
       "similar keys directly in [resource.NAME]\n"},
  };
  check(table);
}

TEST_CASE("values: ranges, units, choices") {
  const bad_file table[] = {
      {"the cluster's own",
       "[cluster]\nname = \"\"\ntolerate = \"10ms\"\nrestart-grace = 5\nno-quorum = \"stpo\"\nfencing = "
       "\"on\"\nstickiness = \"inf\"\n" +
           nodes + device,
       "f:2:8: error: cluster.name: the name is empty; rename it\n"
       "f:3:12: error: cluster.tolerate: 10ms is out of range; use a duration from 200ms to 1m\n"
       "f:4:17: error: cluster.restart-grace: must be a string, not an integer; write a duration with a unit, such "
       "as \"10s\"\n"
       "f:5:13: error: cluster.no-quorum: 'stpo' is not a valid value; did you mean 'stop'?\n"
       "f:6:11: error: cluster.fencing: 'on' is not a valid value; use one of: off\n"
       "f:7:14: error: cluster.stickiness: 'inf' is not a valid score; write a number from -1000000 to 1000000, "
       "\"infinity\" or \"-infinity\"\n"},
      {"times and numbers",
       with_rest("[resource.a]\nagent = \"ocf:heartbeat:Dummy\"\nmonitor = { interval = \"20x\", timeout = \"0s\", "
                 "tolerate-failures = -1 }\npriority = 99999999999\nfailure-timeout = \"0s\"\n"),
       "f:3:24: error: resource.a.monitor.interval: invalid duration; write a whole number and ms, s, m, h or d, such "
       "as \"500ms\", \"10s\" or \"2m\"\n"
       "f:3:41: error: resource.a.monitor.timeout: 0s is out of range; use a duration from 100ms to 24h\n"
       "f:3:67: error: resource.a.monitor.tolerate-failures: -1 is out of range; use an integer from 0 to 1000\n"
       "f:4:12: error: resource.a.priority: 99999999999 is out of range; use an integer from -1000000 to 1000000\n"
       "f:5:19: error: resource.a.failure-timeout: 0s is out of range; use a duration from 1s to 168h\n"},
      {"parameters",
       with_rest(
           dummy("a", "params = { a = 1.5, b = [1], c = { sceret = \"x\" }, \"d e\" = \"f\", g = \"\\u0000\" }\n")),
       "f:4:16: error: resource.a.params.a: must be a string, an integer, true or false, not a fraction; write the "
       "text that the agent expects, in quotes\n"
       "f:4:25: error: resource.a.params.b: must be a string, an integer, true or false, not a list; write the text "
       "that the agent expects, in quotes\n"
       "f:4:34: error: resource.a.params.c.secret: missing; write { secret = \"ipmi\" } and set the value with "
       "`troupe secret set ipmi`\n"
       "f:4:36: error: resource.a.params.c.sceret: unknown key; did you mean 'secret'?\n"
       "f:4:52: error: resource.a.params.\"d e\": a name must start with a letter or digit and contain only "
       "letters, digits, '.', '_' and '-'; rename it\n"
       "f:4:69: error: resource.a.params.g: contains a NUL character; remove \\u0000\n"},
      {"a secret, and what looks like one inside of us",
       with_rest(dummy("a", "params = { a = { secret = \"x\" }, b = \"\\u0001secret:x\" }\n")),
       "f:4:38: error: resource.a.params.b: begins with a control character; remove \\u0001\n"},
      {"a URL that looks like a secret",
       "[alert.a]\nurl = { secret = \"x\" }\nproxy = \"\\u0001secret:x\"\n" + with_rest(""),
       "f:3:9: error: alert.a.proxy: begins with a control character; remove \\u0001\n"},
      {"a huge parameter", with_rest(dummy("a", "params = { a = \"" + std::string(65537, 'x') + "\" }\n")),
       "f:4:16: error: resource.a.params.a: 65537 bytes are too many; at most 65536 are allowed\n"},
      {"agents", with_rest("[resource.a]\nagent = \"ocf:../../bin/sh\"\nmonitor = []\naccepts = [\"silence\"]\n"),
       "f:2:9: error: resource.a.agent: invalid agent name; write STANDARD:PROVIDER:TYPE, such as "
       "\"ocf:heartbeat:IPaddr2\"\n"
       "f:3:1: warning: resource.a.monitor: no monitor is configured, so failures are not detected; add monitor = "
       "{ interval = \"10s\" }\n"
       "f:4:12: error: resource.a.accepts[0]: 'silence' is not a valid value; use one of: power, reboot, storage, "
       "watchdog, operator, assumed\n"},
  };
  check(table);
}

TEST_CASE("what this version does not carry out is refused by name") {
  const bad_file table[] = {
      {"many on a node, promoted or not; another standard",
       with_rest("[resource.a]\nagent = \"upstart:keystone\"\nmonitor = { interval = \"10s\" }\nclone = { "
                 "node-max = 2 }\npromotable = { node-max = 2 }\n"),
       "f:2:1: error: resource.a.agent: agent class 'upstart' is not supported; use one of: ocf, systemd, lsb\n"
       "f:4:11: error: resource.a.clone.node-max: only a numbered clone can have several instances on one node; "
       "remove it, or set numbered = true in the clone of a resource\n"
       "f:5:16: error: resource.a.promotable.node-max: more than one promoted instance on a node; remove this key, "
       "which is not supported\n"},
      {"a systemd unit that asks for more than to run",
       with_rest("[resource.a]\nagent = \"systemd:keystone\"\nparams = { port = 1 }\nmonitor = { interval = \"10s\" "
                 "}\nclone = { notify = true }\npromotable = {}\n"),
       "f:3:1: error: resource.a.params: a systemd unit takes no parameters; remove them; settings go into the "
       "unit's own files\n"
       "f:5:11: error: resource.a.clone.notify: a systemd unit does not support notifications; remove it\n"
       "f:6:1: error: resource.a.promotable: a systemd unit cannot be promoted; remove it\n"},
      {"a template", with_rest("[resource.a]\nagent = \"systemd:vm@\"\nmonitor = { interval = \"10s\" }\n"),
       "f:2:1: error: resource.a.agent: a unit template cannot be started; name an instance: \"systemd:vm@one\"\n"},
  };
  check(table);
}

TEST_CASE("what moves while it runs") {
  const std::string others = "f:4:1: error: resource.a.migrate: clones do not support live migration; remove it\n";
  const bad_file table[] = {
      {"it may", with_rest(dummy("a", "migrate = {}\n")), ""},
      {"a clone", with_rest(dummy("a", "migrate = {}\nclone = {}\n")), others},
      {"a member", with_rest(dummy("a", "migrate = {}\n") + dummy("b") + g_of_a_b), ""},
      {"one of a cloned group", with_rest(dummy("a", "migrate = {}\n") + dummy("b") + g_of_a_b + "clone = {}\n"),
       others},
      {"a unit", with_rest("[resource.a]\nagent = \"systemd:vm\"\nmonitor = { interval = \"10s\" }\nmigrate = {}\n"),
       "f:4:1: error: resource.a.migrate: live migration needs an OCF agent; remove it\n"},
      {"seconds", with_rest(dummy("a", "migrate = { timeout = \"90s\" }\n")), ""},
  };
  check(table);
}

TEST_CASE("nodes and voters") {
  auto node = [](const std::string& name, int n, const std::string& more = {}) {
    auto key = key1;
    key[20] = static_cast<char>('A' + n);
    return "[node." + name + "]\nkey = \"" + key + "\"\naddresses = [\"10.0.1." + std::to_string(n) + ":1\"]\n" + more;
  };
  auto fenced = [](const std::string& targets) {
    return head + "[fence.f]\nagent = \"fence_x\"\ntargets = [" + targets + "]\n";
  };
  auto unfenced = [](int line, const std::string& name) {
    return "f:" + std::to_string(line) + ":7: warning: node." + name +
           ": no fence device: if this node fails, there is no failover until you confirm that it is off; add it to "
           "the targets of a [fence.NAME]\n";
  };
  std::string eight;
  for (int i = 0; i < 8; ++i) eight += node("v" + std::to_string(i), i, "voter = true\n");
  const bad_file table[] = {
      {"one key, one address, for two; a wildcard",
       "[node.n4]\nkey = \"" + key1 + "\"\naddresses = [\"10.0.0.1:5410\", \"[::]:5410\"]\nvoter = false\n" + head +
           nodes + "[fence.f]\nagent = \"fence_x\"\ntargets = [\"n1\", \"n2\", \"n3\", \"n4\"]\n",
       "f:2:1: error: node.n4.key: duplicate of the key of node 'n1'; run `troupe keygen` on each node\n"
       "f:3:14: error: node.n4.addresses[0]: 10.0.0.1:5410 is already an address of node 'n1'; use each address "
       "only once\n"
       "f:3:31: error: node.n4.addresses[1]: other nodes cannot connect to a wildcard address; write the node's "
       "real address\n"},
      {"two nodes that can be proved dead: both vote", node("a", 1) + node("b", 2) + fenced("\"a\", \"b\""), ""},
      {"one cannot", node("a", 1) + node("b", 2) + fenced("\"a\""),
       "f:1:2: warning: node: one voter (a): the cluster loses quorum if it fails; use three voters, one of which "
       "can be a small witness\n" +
           unfenced(4, "b")},
      {"two votes", node("a", 1, "voter = true\n") + node("b", 2, "voter = true\n") + fenced("\"a\""),
       "f:1:2: warning: node: two voters (a, b): the cluster loses quorum if either fails; add a fence device for "
       "each node, or add a witness\n" +
           unfenced(5, "b")},
      {"an even number",
       node("a", 1, "voter = true\n") + node("b", 2, "voter = true\n") + node("c", 3, "voter = true\n") +
           node("d", 4, "voter = true\n") + fenced("\"a\", \"b\", \"c\""),
       "f:1:2: warning: node: 4 voters (a, b, c, d) tolerate the loss of 1, no more than 3 would; use an odd number "
       "of voters\n" +
           unfenced(13, "d")},
      {"too many", eight + fenced("\"v0\", \"v1\", \"v2\", \"v3\", \"v4\", \"v5\", \"v6\", \"v7\""),
       "f:1:2: error: node: 8 voters: v0, v1, v2, v3, v4, v5, v6, v7; at most 7 are allowed, so remove voter = true "
       "from the others\n"},
      {"two nodes and a witness, which nobody has to fence",
       node("a", 1) + node("b", 2) + node("w", 3, "witness = true\n") + fenced("\"a\", \"b\""), ""},
      {"a witness too many; one that is fenced; one that says twice how it votes",
       node("a", 1) + node("b", 2) + node("c", 3) + node("w", 4, "witness = true\n") +
           node("x", 5, "witness = true\nvoter = true\n") + fenced("\"a\", \"b\", \"c\", \"w\""),
       "f:13:1: warning: node.w.witness: the witness has no vote, because the number of voters (a, b, c) is already "
       "odd; remove this node, or keep it until the number is even\n"
       "f:17:1: error: node.x.witness: cannot be combined with `voter`; remove `voter`: a witness votes whenever "
       "that makes the number of voters odd\n"
       "f:23:1: warning: fence.f.targets: 'w' is a witness and needs no fencing; remove it from targets, because "
       "other clusters may depend on that machine\n"},
      {"nothing but witnesses", node("w", 1, "witness = true\n") + fenced("\"w\""),
       "f:1:2: error: node: all nodes are witnesses, so no resource can run; remove witness = true from at least "
       "one node\n"
       "f:9:1: warning: fence.f.targets: 'w' is a witness and needs no fencing; remove it from targets, because "
       "other clusters may depend on that machine\n"},
      {"none", node("a", 1, "voter = false\n") + fenced("\"a\""),
       "f:1:2: error: node: no node may vote; remove voter = false from an odd number of nodes, three for example\n"},
  };
  check(table);
}

TEST_CASE("resources and groups") {
  const bad_file table[] = {
      {"monitored = false needs no monitor, and allows none",
       with_rest("[resource.a]\nagent = \"ocf:heartbeat:Dummy\"\nmonitored = false\n[resource.b]\n"
                 "agent = \"ocf:heartbeat:Dummy\"\nmonitored = false\nmonitor.interval = \"1s\"\n"),
       "f:6:1: error: resource.b.monitored: the resource has a monitor; remove `monitored = false`\n"},
      {"two monitors at one interval; a role that it cannot have; no promotion",
       with_rest(
           "[resource.a]\nagent = \"ocf:heartbeat:Dummy\"\n[resource.b]\nagent = \"ocf:heartbeat:Dummy\"\nmonitor = [{ "
           "interval = \"1s\" }, { interval = \"1000ms\" }]\ntarget = \"promoted\"\n"),
       "f:5:33: error: resource.b.monitor[1]: another monitor has the interval 1s too; give each monitor a "
       "different interval or role\n"
       "f:6:1: error: resource.b.target: only a promotable resource can be promoted; write \"started\", or add "
       "promotable = {}\n"},
      {"members",
       with_rest(dummy("a") + dummy("c", "clone = {}\n") +
                 "[group.g]\nmembers = [\"a\", \"c\", \"aa\", \"a\"]\n[group.h]\nmembers = [\"a\", "
                 "\"g\"]\n[group.i]\nmembers = []\n"),
       "f:9:17: error: group.g.members[1]: 'c' is a clone and cannot be a group member; remove its clone, or clone "
       "the group: [group.g] clone = {}\n"
       "f:9:22: error: group.g.members[2]: unknown resource or group 'aa'; did you mean 'a'?\n"
       "f:9:28: error: group.g.members[3]: 'a' is already a member of group 'g'; list each resource once, in one "
       "group\n"
       "f:11:12: error: group.h.members[0]: 'a' is already a member of group 'g'; list each resource once, in one "
       "group\n"
       "f:11:17: error: group.h.members[1]: 'g' is a group; list its members instead: groups do not nest\n"
       "f:13:11: error: group.i.members: is empty; list 1 to 20000 entries\n"},
      {"members that cannot be promoted as often as others, or as there are instances",
       with_rest(dummy("a", "promotable = {}\n") + dummy("b", "promotable = { max = 2 }\n") + g_of_a_b +
                 "clone = {}\n" + dummy("c", "promotable = { max = 2 }\n") +
                 "[group.h]\nmembers = [\"c\"]\nclone = { max = 1 }\n"),
       "f:8:16: error: resource.b.promotable.max: 'a' in the same group has max = 1; members are promoted together: "
       "write the same number\n"
       "f:15:16: error: resource.c.promotable.max: more promoted instances than instances (1); lower it, or raise "
       "clone.max of [group.h]\n"},
      {"one name for two", with_rest(dummy("a") + dummy("b") + "[group.a]\nmembers = [\"b\"]\n"),
       "f:7:8: error: group.a: a resource has the same name; rename the resource or the group\n"},
      {"a node's name", with_rest(dummy("n1") + "[group.n2]\nmembers = [\"n1\"]\n"),
       "f:1:11: warning: resource.n1: a node has the same name, and `troupe maintenance` and `troupe why` will not "
       "select the node; rename it\n"
       "f:4:8: warning: group.n2: a node has the same name, and `troupe maintenance` and `troupe why` will not "
       "select the node; rename it\n"},
  };
  check(table);
}

TEST_CASE("references and doubles in constraints") {
  const bad_file table[] = {
      {"tickets of what is not there, or has no role; a fencing that nobody can do",
       "[cluster]\nname = \"c\"\n[[ticket]]\nname = \"t\"\nresource = \"b\"\n[[ticket]]\nname = \"t\"\nresource = { "
       "promoted = \"a\" }\non-loss = \"freeze\"\n[[ticket]]\nname = \"t\"\nresource = \"a\"\non-loss = \"fence\"\n" +
           dummy("a") + cluster_text::nodes,
       "f:1:1: warning: fence: NO FENCING: if a node fails, there is no failover until you confirm that it is off; "
       "add [fence.NAME], or accept the risk of split brain with fencing = \"off\" in [cluster]\n"
       "f:5:1: error: ticket[0].resource: unknown resource or group 'b'; configured: a\n"
       "f:8:1: error: ticket[1].resource: 'a' is not promotable; write only the name, or add promotable = {} to the "
       "resource\n"
       "f:13:1: warning: ticket[2].on-loss: there is no fence device; add [fence.NAME], or write \"stop\"\n"},
      {"what is not there",
       with_rest(dummy("vip") +
                 "[[location]]\nresource = \"vpi\"\nnode = \"m1\"\nscore = 5\n[[order]]\nfirst = \"vip\"\nthen = { "
                 "start = \"web\" }\n[[colocation]]\nresource = \"vip\"\nwith = { promted = \"x\" }\n"),
       "f:5:1: error: location[0].resource: unknown resource or group 'vpi'; did you mean 'vip'?\n"
       "f:6:1: error: location[0].node: unknown node 'm1'; did you mean 'n1'?\n"
       "f:10:1: error: order[0].then: unknown resource or group 'web'; configured: vip\n"
       "f:13:8: error: colocation[0].with: must name exactly one resource; write \"NAME\" or { started = \"NAME\" }\n"
       "f:13:10: error: colocation[0].with.promted: unknown key; did you mean 'promoted'?\n"},
      {"conditions",
       with_rest("[[location]]\nresource = \"vip\"\nwhere = \"pingd >\"\nscore = 5\n"
                 "[[location]]\nresource = { promoted = \"vip\" }\nwhere = \"node == n9\"\nnode = \"n1\"\nscore = 5\n"
                 "[[location]]\nresource = \"vip\"\nnode = \"n1\"\nscore = { attribute = \"pingd\" }\n" +
                 dummy("vip", "start = { on-fail = \"ignore\" }\nstop = { on-fail = \"standby\" }\n")),
       "f:3:9: error: location[0].where: invalid condition; nothing to compare 'pingd' with; write a value\n"
       "f:6:1: error: location[1].resource: 'vip' is not promotable; write only the name, or add promotable = {} to "
       "the resource\n"
       "f:7:1: warning: location[1].where: unknown node 'n9'; name a configured node, or remove that comparison\n"
       "f:8:8: error: location[1].node: cannot be combined with `where`; move it into the condition: where = \"node "
       "== n1\"\n"
       "f:13:1: error: location[2].score: a score from an attribute needs `where`; replace `node` with where = "
       "\"anywhere\" or another condition\n"
       "f:17:21: error: resource.vip.start.on-fail: 'ignore' is not a valid value; use one of: restart, block, "
       "stop, standby, fence\n"
       "f:18:20: error: resource.vip.stop.on-fail: 'standby' is not a valid value; use one of: fence, block\n"},
      {"what is missing", with_rest("[[order]]\n[[location]]\n[[colocation]]\n"),
       "f:1:1: error: order[0].first: missing; add it, for example first = \"db\"\n"
       "f:1:1: error: order[0].then: missing; add it, for example then = \"web\"\n"
       "f:2:1: error: location[0].resource: missing; add it, for example resource = \"web\"\n"
       "f:2:1: error: location[0].score: missing; add it, for example score = 50\n"
       "f:2:1: error: location[0].node: missing; add node = \"NAME\" or where = \"CONDITION\"\n"
       "f:3:1: error: colocation[0].resource: missing; add it, for example resource = \"web\"\n"
       "f:3:1: error: colocation[0].with: missing; add it, for example with = \"db\"\n"},
      {"itself, and twice",
       with_rest(dummy("a") + dummy("b") +
                 "[[order]]\nfirst = \"a\"\nthen = \"a\"\n[[order]]\nfirst = \"a\"\nthen = \"b\"\n[[order]]\nfirst = "
                 "\"a\"\nthen = \"b\"\nkind = \"optional\"\n[[colocation]]\nresource = \"a\"\nwith = \"a\"\n"
                 "[[location]]\nresource = \"a\"\nnode = \"n1\"\nscore = 1\n[[location]]\nresource = \"a\"\nnode = "
                 "\"n1\"\nscore = 2\n"),
       "f:9:1: error: order[0].then: 'a' cannot be ordered after itself; name a different resource\n"
       "f:13:1: error: order[2]: duplicate order of 'a' before 'b'; keep one of them\n"
       "f:19:1: error: colocation[0].with: 'a' cannot be colocated with itself; name a different resource\n"
       "f:24:1: error: location[1]: duplicate location for 'a' on 'n1'; keep one of them\n"},
      {"promotions of what is not promotable",
       with_rest(dummy("a") + dummy("b") +
                 "[[order]]\nfirst = { promote = \"a\" }\nthen = { start = \"b\", stop = \"b\" "
                 "}\n[[colocation]]\nresource = \"a\"\nwith = { promoted = \"b\" }\n"),
       "f:8:1: error: order[0].first: 'a' is not promotable; write only the name, or add promotable = {} to the "
       "resource\n"
       "f:9:8: error: order[0].then: must name exactly one resource; write \"NAME\" or { start = \"NAME\" }\n"
       "f:12:1: error: colocation[0].with: 'b' is not promotable; write only the name, or add promotable = {} to "
       "the resource\n"},
  };
  check(table);
}

std::string orders(std::initializer_list<std::pair<const char*, const char*>> pairs, const std::string& more = {}) {
  std::string out;
  for (auto [first, then] : pairs) out += std::string("[[order]]\nfirst = ") + first + "\nthen = " + then + "\n" + more;
  return out;
}

TEST_CASE("orders in a circle, through groups, promotions and stops, also optional ones") {
  auto abc = dummy("a") + dummy("b") + dummy("c");
  auto p = dummy("p", "promotable = {}\n");
  const bad_file table[] = {
      {"none", orders({{"\"a\"", "\"b\""}, {"\"b\"", "\"c\""}, {"\"a\"", "\"c\""}}) + with_rest(abc), ""},
      {"three", orders({{"\"a\"", "\"b\""}, {"\"b\"", "\"c\""}, {"\"c\"", "\"a\""}}) + with_rest(abc),
       "f:7:1: error: order[2]: order constraints form a cycle: a -> b -> c -> a; remove one of them\n"},
      {"optional ones", orders({{"\"a\"", "\"b\""}, {"\"b\"", "\"a\""}}, "kind = \"optional\"\n") + with_rest(abc),
       "f:5:1: error: order[1]: order constraints form a cycle: a -> b -> a; remove one of them\n"},
      {"against a group's own order", orders({{"\"b\"", "\"a\""}}) + with_rest(abc + g_of_a_b),
       "f:1:1: error: order[0]: order constraints form a cycle: a -> b -> a; remove one of them\n"},
      {"after a group, before its member", orders({{"\"g\"", "\"c\""}, {"\"c\"", "\"a\""}}) + with_rest(abc + g_of_a_b),
       "f:4:1: error: order[1]: order constraints form a cycle: a -> b -> g -> c -> a; remove one of them\n"},
      {"a start before a promotion is no circle",
       orders({{"\"p\"", "\"a\""}, {"\"a\"", "{ promote = \"p\" }"}}) + with_rest(abc + p), ""},
      {"a start after a promotion, the start before it",
       orders({{"{ promote = \"p\" }", "\"a\""}, {"\"a\"", "\"p\""}}) + with_rest(abc + p),
       "f:4:1: error: order[1]: order constraints form a cycle: a -> p -> a; remove one of them\n"},
      {"after the promotion of a group, before that of its member",
       orders({{"{ promote = \"g\" }", "\"a\""}, {"\"a\"", "{ promote = \"p\" }"}}) +
           with_rest(abc + p + "[group.g]\nmembers = [\"p\"]\nclone = {}\n"),
       "f:4:1: error: order[1]: order constraints form a cycle: a -> p -> g -> a; remove one of them\n"},
      {"a stop and a start",
       orders({{"{ start = \"a\" }", "{ stop = \"b\" }"}, {"{ stop = \"b\" }", "{ start = \"a\" }"}}) + with_rest(abc),
       "f:4:1: error: order[1]: order constraints form a cycle: a -> b -> a; remove one of them\n"},
  };
  check(table, promoting);
}

TEST_CASE("a circle of all resources is found without deep recursion, and told in short") {
  std::string text;
  constexpr int n = 20'000;
  for (int i = 0; i < n; ++i)
    text += "[[order]]\nfirst = \"r" + std::to_string(i) + "\"\nthen = \"r" + std::to_string((i + 1) % n) + "\"\n" +
            dummy("r" + std::to_string(i));
  CHECK(faults(with_rest(text)) ==
        "f:119995:1: error: order[19999]: order constraints form a cycle: r0 -> r1 -> r2 "
        "-> r3 -> r4 -> r5 -> r6 -> r7 -> r8 -> r9 -> r10 -> r11 -> 19988 more -> r0; remove one of "
        "them\n");
}

TEST_CASE("many warnings hide neither a cycle nor a suggestion") {
  auto text = orders({{"\"a\"", "\"b\""}, {"\"b\"", "\"a\""}, {"\"a\"", "\"webb\""}}) + dummy("a") + dummy("b") +
              dummy("web");
  for (std::size_t i = 0; i < max_diagnostics + 50; ++i)
    text += "[resource.r" + std::to_string(i) + "]\nagent = \"ocf:heartbeat:Dummy\"\n";
  auto found = faults(with_rest(text));
  CHECK(found.find("order constraints form a cycle: a -> b -> a") != std::string::npos);
  CHECK(found.find("did you mean 'web'?") != std::string::npos);
}

std::string together(const char* what, const char* with, const char* score = "\"infinity\"") {
  return std::string("[[colocation]]\nresource = \"") + what + "\"\nwith = \"" + with + "\"\nscore = " + score + "\n";
}
std::string never_on(const char* what, const char* node) {
  return std::string("[[location]]\nresource = \"") + what + "\"\nnode = \"" + node + "\"\nscore = \"-infinity\"\n";
}

TEST_CASE("colocations that contradict each other or leave no node") {
  auto abc = dummy("a") + dummy("b") + dummy("c") + dummy("k", "clone = {}\n");
  auto apart = [](const char* line, const char* index, const char* what, const char* with) {
    return std::string("f:") + line + ":1: error: colocation[" + index + "]: '" + what + "' must not run with '" +
           with +
           "', but other constraints keep them together; remove this colocation, or the colocation or group that "
           "joins them\n";
  };
  const bad_file table[] = {
      {"through a third",
       together("a", "b") + together("c", "b") + together("a", "c", "\"-infinity\"") + with_rest(abc),
       apart("9", "2", "a", "c")},
      {"members of a group", together("a", "b", "\"-infinity\"") + with_rest(abc + g_of_a_b),
       apart("1", "0", "a", "b")},
      {"a group and its member's companion",
       together("c", "b") + together("c", "g", "\"-infinity\"") + with_rest(abc + g_of_a_b), apart("5", "1", "c", "g")},
      {"scores are wishes", together("a", "b", "1000") + together("b", "a", "\"-infinity\"") + with_rest(abc), ""},
      {"with one instance of a clone each",
       together("a", "k") + together("b", "k") + together("a", "b", "\"-infinity\"") + with_rest(abc), ""},
      {"no node is left for one", never_on("a", "n1") + never_on("a", "n2") + never_on("a", "n3") + with_rest(abc),
       "f:9:1: error: location[2]: every node is banned for 'a' or for resources colocated with it; allow at least "
       "one node\n"},
      {"no node is left for two together",
       never_on("a", "n1") + never_on("b", "n2") + never_on("g", "n3") + with_rest(abc + g_of_a_b),
       "f:9:1: error: location[2]: every node is banned for 'g' or for resources colocated with it; allow at least "
       "one node\n"},
      {"two of three", never_on("a", "n1") + never_on("a", "n2") + never_on("b", "n3") + with_rest(abc), ""},
  };
  check(table);
}

TEST_CASE("fencing: devices, none, off") {
  const bad_file table[] = {
      {"a device's faults",
       "[fence.f]\nagent = \"ipmilan\"\ntargets = [\"n1\", \"n1\", \"n9\"]\nplugs = { n2 = \"2\" }\ntimeout = "
       "\"2m\"\nlevel = 0\n" +
           head + nodes,
       "f:1:8: error: fence.f.budget: 1m is shorter than the timeout of 2m for one call; raise budget or lower "
       "timeout\n"
       "f:2:9: error: fence.f.agent: invalid fence agent name; name a program in /usr/sbin, such as "
       "\"fence_ipmilan\"\n"
       "f:3:1: error: fence.f.targets: node 'n1' is listed twice; name each node once\n"
       "f:3:1: error: fence.f.targets: unknown node 'n9'; did you mean 'n1'?\n"
       "f:4:11: error: fence.f.plugs.n2: node 'n2' is not a target of this device; add it to targets, or remove it "
       "here\n"
       "f:6:9: error: fence.f.level: 0 is out of range; use an integer from 1 to 9\n"
       "f:12:7: warning: node.n2: no fence device: if this node fails, there is no failover until you confirm that "
       "it is off; add it to the targets of a [fence.NAME]\n"
       "f:15:7: warning: node.n3: no fence device: if this node fails, there is no failover until you confirm that "
       "it is off; add it to the targets of a [fence.NAME]\n"},
      {"what no agent can be told",
       "[fence.f]\nagent = \"fence_x\"\ntargets = [\"n1\", \"n2\", \"n3\"]\nplugs = { n1 = \"7\", n2 = \"7\", n3 = "
       "\"a\\nb\" }\nparams = { password = \"a\\nb\" }\n" +
           head + nodes,
       "f:4:31: error: fence.f.plugs.n3: fence agents do not accept line breaks; write one line; several plugs are "
       "separated by commas\n"
       "f:5:12: error: fence.f.params.password: fence agents do not accept line breaks; write one line, or pass a "
       "key or password in a file if the agent supports that\n"},
      {"a last resort without a lower level",
       "[fence.f]\nagent = \"fence_x\"\ntargets = [\"n1\", \"n2\", \"n3\"]\nlast-resort = true\nlevel = 2\n"
       "[fence.g]\nagent = \"fence_y\"\ntargets = [\"n1\"]\n" +
           head + nodes,
       "f:4:1: error: fence.f.last-resort: node 'n2' has no fence device on a lower level; give this device a higher "
       "level than the node's other devices, or remove the key\n"},
      {"a last resort beside an ordinary device",
       "[fence.f]\nagent = \"fence_x\"\ntargets = [\"n1\"]\nlast-resort = true\n"
       "[fence.g]\nagent = \"fence_y\"\ntargets = [\"n1\", \"n2\", \"n3\"]\n" +
           head + nodes,
       "f:4:1: error: fence.f.last-resort: device 'g' fences node 'n1' on the same level, and is no last resort; the "
       "devices of a level act together: give this one a higher level, or mark both\n"},
      {"sbd to keep a machine off",
       "[fence.f]\nagent = \"sbd\"\ntargets = [\"n1\", \"n2\", \"n3\"]\naction = \"off\"\n" + head + nodes,
       "f:4:1: error: fence.f.action: SBD resets a node and cannot keep it off; remove it, or use a power fence "
       "device\n"},
      {"sbd",
       "[fence.f]\nagent = \"sbd\"\ntargets = [\"n1\", \"n2\", \"n3\"]\nparams = { devices = \"/dev/sdb\" }\n" + head +
           nodes,
       ""},
      {"sbd with the disks of each node's own daemon",
       "[fence.f]\nagent = \"sbd\"\ntargets = [\"n1\", \"n2\", \"n3\"]\n" + head + nodes, ""},
      {"a node without a device", "[fence.f]\nagent = \"fence_x\"\ntargets = [\"n1\", \"n2\"]\n" + head + nodes,
       "f:12:7: warning: node.n3: no fence device: if this node fails, there is no failover until you confirm that "
       "it is off; add it to the targets of a [fence.NAME]\n"},
      {"none at all", head + nodes,
       "f:1:1: warning: fence: NO FENCING: if a node fails, there is no failover until you confirm that it is off; "
       "add [fence.NAME], or accept the risk of split brain with fencing = \"off\" in [cluster]\n"},
      {"watchdogs only", head + dummy("a") + "accepts = [\"reboot\", \"operator\", \"watchdog\"]\n" + nodes,
       "f:1:1: warning: fence: NO FENCING: if a node fails, there is no failover until you confirm that it is off, "
       "except for resources that accept 'watchdog'; add [fence.NAME], or accept the risk of split brain with "
       "fencing = \"off\" in [cluster]\n"},
      {"off", "[cluster]\nname = \"c\"\nfencing = \"off\"\n" + nodes,
       "f:3:1: warning: cluster.fencing: FENCING IS OFF: a lost node is assumed to be off. If it is only "
       "disconnected, its resources run twice (split brain) and data may be lost; remove this key and add a "
       "[fence.NAME]\n"},
      {"off, with a device", "[cluster]\nname = \"c\"\nfencing = \"off\"\n" + nodes + device,
       "f:3:1: error: cluster.fencing: fencing is off, but devices are configured; remove it, or the devices\n"
       "f:3:1: warning: cluster.fencing: FENCING IS OFF: a lost node is assumed to be off. If it is only "
       "disconnected, its resources run twice (split brain) and data may be lost; remove this key and add a "
       "[fence.NAME]\n"},
      {"proofs that the policy does not give", dummy("a", "accepts = [\"assumed\"]\n") + with_rest(""),
       "f:4:1: error: resource.a.accepts: 'assumed' is only allowed when fencing is off; remove \"assumed\" from "
       "the list\n"},
      {"a watchdog where nothing is stopped",
       dummy("a", "accepts = [\"power\", \"watchdog\"]\n") + "[cluster]\nname = \"c\"\nno-quorum = \"freeze\"\n" +
           nodes + device,
       "f:4:1: error: resource.a.accepts: with no-quorum = \"freeze\", a node without quorum keeps its resources, "
       "so its watchdog would reset it; remove \"watchdog\", or write no-quorum = \"stop\"\n"},
      {"proofs that off does not give",
       dummy("a", "accepts = [\"power\"]\n") + "[cluster]\nname = \"c\"\nfencing = \"off\"\n" + nodes,
       "f:4:1: warning: resource.a.accepts: fencing is off and 'assumed' is not accepted, so a failover needs your "
       "confirmation; add \"assumed\", or configure a device\n"
       "f:7:1: warning: cluster.fencing: FENCING IS OFF: a lost node is assumed to be off. If it is only "
       "disconnected, its resources run twice (split brain) and data may be lost; remove this key and add a "
       "[fence.NAME]\n"},
  };
  check(table);
}

} // namespace troupe::conf::cluster_faults_test
