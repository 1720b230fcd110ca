#include "tools/troupe/takeover/nodes.hpp"

#include "conf/keys.hpp"
#include "conf/saved_text.hpp"
#include "conf/toml/toml_text.hpp"
#include "conf/toml/units.hpp"
#include "messages/types/assert.hpp"
#include "tools/troupe/takeover/cib_commands.hpp"
#include "tools/troupe/takeover/environment.hpp"
#include "tools/troupe/takeover/units.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::cli::takeover {

namespace nodes_detail {

// The start time of process 1 tells the boots of a container apart.
constexpr const char* boot_script = "echo $(cat /proc/sys/kernel/random/boot_id; cut -d ' ' -f 22 /proc/1/stat)";

// Prints one fact per line, then node.toml.
constexpr const char* facts_script = R"sh(
fail() { echo "$1" >&2; exit 1; }
[ -d /run/systemd/system ] || fail "systemd is not running. Migrate with troupe import-cib"
troupe takeover --help 2>&1 | grep -q -e --node-check ||
  fail "troupe is missing or too old. Install the same version on all nodes"
[ "$(systemctl show --value --property=LoadState trouped)" = loaded ] ||
  fail "trouped.service is missing or masked. Install troupe-server"
echo $(crm_node --name 2>/dev/null)
echo $(for unit in $units; do if systemctl --quiet is-active $unit; then echo $unit; fi; done)
echo $(for unit in $units; do if [ "$(systemctl is-enabled $unit 2>&1)" = enabled ]; then echo $unit; fi; done)
echo $(grep -hsxE 'sbd|dlm_controld|clvmd|cmirrord|boothd' /proc/[0-9]*/comm | sort -u)
[ ! -e /etc/troupe/node.toml ] || cat /etc/troupe/node.toml)sh";

std::string next_line(std::istream& lines, char end = '\n') {
  std::string line;
  std::getline(lines, line, end);
  return line;
}

node_record inspect(session& s, const config::node& wanted, const host& on) {
  std::istringstream facts(
      must(run_script(on, fmt::format("units='{}'\n{}{}", pacemaker_units, boot_script, facts_script))));
  node_record node;
  node.name = on.name;
  node.address = wanted.addresses.front().host;
  node.destination = on.login.destination;
  node.ssh = on.login.program;
  node.witness = wanted.witness;
  node.boot = next_line(facts);
  const auto pacemaker_name = next_line(facts);
  node.active_units = next_line(facts);
  node.enabled_units = next_line(facts);
  std::istringstream daemons(next_line(facts));
  node.node_file = must(conf::normalized_text(next_line(facts, '\0')));
  if (node.witness) return node;
  for (std::string daemon; daemons >> daemon;)
    s.blockers.push_back({"needs-corosync", node.name,
                          fmt::format("{} runs on {}, and depends on Corosync or Pacemaker. Turn it off first, or "
                                      "migrate with `troupe import-cib` and a restart",
                                      daemon, node.name)});
  if (node.active_units.find("pacemaker") == std::string::npos)
    throw step_failure(fmt::format("pacemaker.service is not active on {}. Start it with systemctl", node.name));
  if (pacemaker_name != node.name)
    throw step_failure(fmt::format("{} is Pacemaker's node '{}', not {}. Correct the address with --config",
                                   on.login.destination, pacemaker_name, node.name));
  node.environment = must(run_script(on, environment_script()));
  return node;
}

void describe_environment(session& s, const node_record& node) {
  const auto found = must(parse_environment(node.environment));
  if (const auto text = with_environment(node.node_file, found); !text)
    throw step_failure(node.name + ": " + text.error().text);
  const auto lines = environment_report(node.name, node.node_file, found);
  for (const auto& text : lines.lost) s.add_difference({true, "environment", text});
  for (const auto& text : lines.carried) s.add_difference({false, "environment", text});
}

void require_unused(const node_record& node) {
  const auto settings = settings_of(node);
  if (settings.name.text != node.name)
    throw step_failure(
        fmt::format("node.toml on {0} names node {1}. Set name = \"{0}\"", node.name, settings.name.text));
  if (!must(run_script(node.machine(), "ls " + shell_quoted(settings.data + "/genesis") + " || true")).empty())
    throw step_failure(fmt::format("{} already belongs to a Troupe cluster. If that cluster is obsolete, stop trouped "
                                   "and empty {}",
                                   node.name, settings.data));
}

std::string address_list(const config::node& node) {
  std::string out;
  for (const auto& a : node.addresses) out += (out.empty() ? "\"" : ", \"") + conf::text_of(a) + "\"";
  return "[" + out + "]";
}

std::string node_file_text(const node_record& node, const config::node& own, const config::cluster& target) {
  auto text = node.node_file.empty() ? fmt::format("name = \"{}\"\nlisten = {}\n", node.name, address_list(own))
                                     : node.node_file;
  const auto seeds = settings_of(node).seeds;
  for (const auto& n : target.nodes)
    if (n.name != own.name && std::ranges::count(seeds, n.name, &conf::seed::name) == 0)
      text += fmt::format("\n[seed.{}]\naddresses = {}\nkey = \"{}\"\n", conf::toml_key(n.name.text), address_list(n),
                          conf::text_of(n.key));
  return must(with_environment(text, must(parse_environment(node.environment))));
}

// A variable may hold a password.
std::string write_node_file_script(const std::string& text, bool has_variables) {
  return fmt::format("mkdir -p /etc/troupe\ncd /etc/troupe\nrm -f node.toml.new\n"
                     "(umask {}; printf %s {} >node.toml.new)\nsync node.toml.new\nmv node.toml.new node.toml\n",
                     has_variables ? "077" : "022", shell_quoted(text));
}

public_key ensure_key(const node_record& node) {
  const auto script = "key=" + shell_quoted(settings_of(node).identity) + R"sh(
mkdir -p "${key%/*}"
[ -e "$key" ] || troupe keygen "$key" >/dev/null
grep '^troupe-ed25519:' "$key" || { echo "$key is not a Troupe key. Move it away" >&2; exit 1; })sh";
  return must(conf::parse_public_key(first_line(must(run_script(node.machine(), script)))));
}

const node_record& record_for(const session& s, const config::node& node) {
  const auto found = std::ranges::find(s.state.nodes, node.name.text, &node_record::name);
  TROUPE_ASSERT(found != s.state.nodes.end(), "every configured node was inspected");
  return *found;
}

} // namespace nodes_detail

std::string boot_of(const node_record& node) {
  return first_line(must(run_script(node.machine(), nodes_detail::boot_script)));
}

conf::node_file settings_of(const node_record& node) {
  conf::node_file defaults;
  defaults.name = node_name{node.name};
  if (node.node_file.empty()) return defaults;
  conf::diagnostics found;
  auto read = conf::parse_node_file(node.node_file, found);
  if (!read) throw step_failure(first_line(found.text(node.name + ":/etc/troupe/node.toml")));
  return *read;
}

void inspect_nodes(session& s, const config::cluster& target) {
  using namespace nodes_detail;
  const auto same_name = [](const auto& a, const auto& b) { return a.name.text == b.name; };
  if (s.recorded && !std::ranges::equal(target.nodes, s.state.nodes, same_name))
    throw step_failure("the nodes have changed since the takeover began. Undo it first");
  const auto self = first_line(must(run_script({}, "crm_node --name")));
  for (const auto& wanted : target.nodes) {
    const auto& name = wanted.name.text;
    if (std::ranges::any_of(s.blockers, [&](const auto& b) { return b.kind == "remote-node" && b.subject == name; }))
      continue;
    const auto on = name == self ? result<host>(host{name}) : reach(s.given.ssh, name, wanted.addresses.front().host);
    try {
      const auto node = inspect(s, wanted, must(on));
      if (s.recorded) continue; // the record has the node as it was before the takeover
      require_unused(node);
      describe_environment(s, node);
      s.state.nodes.push_back(node);
    } catch (const step_failure& e) {
      s.blockers.push_back({on ? "node-not-ready" : "node-unreachable", name, e.what()});
    }
  }
}

void check_nodes(session& s, const std::string& units) {
  for (const auto& node : s.state.nodes) {
    const auto found = run_script(node.machine(), node.witness ? "true" : dependent_units_script(units));
    if (!found) s.blockers.push_back({"node-unreachable", node.name, found.error().text + ". Bring the node online"});
    std::istringstream names(found.value_or(""));
    for (std::string unit; names >> unit;)
      s.blockers.push_back({"dependent-unit", node.name,
                            fmt::format("systemd would stop {0} on {1} together with the cluster manager. Remove the "
                                        "dependency; see `systemctl cat {0}`",
                                        unit, node.name)});
  }
}

// All coordinators go through the nodes in the same order, so the first node decides between them.
void claim_nodes(const session& s) {
  const auto self = s.local_node().name + " " + s.local_node().address;
  for (const auto& node : s.state.nodes)
    change(node.machine(),
           fmt::format("file={} owner={}", coordinator_file, shell_quoted(node.destination.empty() ? "" : self)) + R"sh(
mkdir -p -m 700 "${file%/*}"
[ -e $file ] || { echo "$owner" >$file.new; sync $file.new; mv $file.new $file; sync "${file%/*}"; }
[ "$(cat $file)" = "$owner" ] || { echo "another takeover has begun. Run the command on that node" >&2; exit 1; })sh",
           s.timeout);
}

void unclaim_nodes(const session& s) {
  for (const auto& node : s.state.nodes) change(node.machine(), fmt::format("rm -f {}", coordinator_file), s.timeout);
}

void use_configured_ports(const session& s, config::cluster& target) {
  for (auto& own : target.nodes)
    if (const auto listen = settings_of(nodes_detail::record_for(s, own)).listen; !listen.empty())
      for (auto& address : own.addresses) address.port = listen.front().port;
}

void set_up_nodes(const session& s, config::cluster& target) {
  using namespace nodes_detail;
  for (auto& own : target.nodes) own.key = ensure_key(record_for(s, own));
  for (const auto& own : target.nodes) {
    const auto& node = record_for(s, own);
    s.step("Starting trouped on " + node.name);
    const auto found = must(parse_environment(node.environment));
    const bool has_variables = !found.variables.empty() || !settings_of(node).environment.empty();
    // A daemon that is in no cluster yet has not read the new seeds.
    change(node.machine(),
           install_limits_script(found) + write_node_file_script(node_file_text(node, own, target), has_variables) +
               fmt::format("[ -e {}/genesis ] || systemctl stop trouped\nsystemctl --quiet enable --now trouped\n"
                           "sync . /etc/systemd/system/*.wants",
                           shell_quoted(settings_of(node).data)),
           s.timeout);
  }
}

void tear_down_nodes(const session& s) {
  for (const auto& node : s.state.nodes) {
    s.step("Stopping trouped on " + node.name);
    change(node.machine(), "systemctl --quiet disable trouped\n" + stop_unit_script("trouped"), s.timeout);
  }
  // Only now: a running daemon would pass the cluster on to a node that has lost its data.
  s.step(fmt::format("Moving Troupe's data to {}/old-data", state_directory));
  for (const auto& node : s.state.nodes) {
    auto script = fmt::format("old={}/old-data data={}", state_directory, shell_quoted(settings_of(node).data)) + R"sh(
if [ -e "$data/genesis" ]; then rm -rf $old; fi
mkdir -p $old
for file in "$data/genesis" "$data"/* /etc/troupe/node.toml; do
  if [ -e "$file" ] && [ "${file##*/}" != lost+found ]; then mv "$file" $old; fi
done
rm -f /run/systemd/system/*.d/zz-troupe-gate.conf
systemctl daemon-reload
)sh";
    if (!node.node_file.empty())
      script += nodes_detail::write_node_file_script(node.node_file, !settings_of(node).environment.empty());
    change(node.machine(), script + remove_limits_script(), s.timeout);
  }
}

} // namespace troupe::cli::takeover
