#include "tools/pacemaker/import/command.hpp"

#include "conf/timers.hpp"
#include "conf/toml/units.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "tools/pacemaker/import/agent_data.hpp"
#include "tools/pacemaker/import/cluster_toml.hpp"
#include "tools/pacemaker/import/corosync.hpp"
#include "tools/pacemaker/import/defaults.hpp"
#include "tools/pacemaker/simulate/cib_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iostream>
#include <set>
#include <sys/stat.h>

namespace troupe::pacemaker::import_cib {

namespace {

int fail(const std::string& sentence) {
  std::cerr << "troupe import-cib: " << printable(sentence, "\n") << "\n";
  return 1;
}

bool has_device(const std::vector<cib::resource>& resources) {
  return std::ranges::any_of(resources, [](auto& r) { return r.standard == "stonith" || has_device(r.children); });
}

// A missing file has no nodes, and nothing to say.
result<corosync> corosync_of(const arguments& args) {
  if (args.corosync.empty()) return corosync{};
  std::ifstream in{args.corosync, std::ios::binary};
  std::string text(max_corosync_bytes + 1, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(in.gcount()));
  if (text.size() > max_corosync_bytes)
    return failure(fmt::format("{}: too large for a corosync.conf: more than {} bytes", args.corosync, max_corosync_bytes));
  if (!in.is_open() || in.bad()) return failure(fmt::format("{}: cannot be read", args.corosync));
  auto read = read_corosync(text);
  return read ? std::move(read) : failure(fmt::format("{}: {}", args.corosync, read.error().text));
}

// A CIB that was written before there was a cluster names no nodes; what is said of them may. Else some stand for them.
std::vector<cib::text> nodes_spoken_of(const cib::contents& c, const corosync& known) {
  std::set<cib::text> names;
  for (auto& n : known.nodes)
    if (!n.name.empty()) names.insert(n.name);
  if (!names.empty()) return {names.begin(), names.end()};
  for (auto& l : c.locations) names.insert(l["node"]);
  for (auto& l : c.fencing_levels) names.insert(l.target);
  names.erase(cib::text{});
  if (names.empty()) return {"node1", "node2", "node3"};
  return {names.begin(), names.end()};
}

// They end with their node's boot. As configured values they would outlive it, and a stale replica could be promoted.
void note_transient(const cib::node_state& state, std::vector<note>& to) {
  for (auto& [name, value] : cib::evaluate(state.transient, {}))
    if (!is_internal_attribute(name))
      to.push_back({true, "transient attribute",
                    fmt::format("{}={} on {}: not stored in this file. If the resources keep running, use `troupe "
                                "takeover`, or `troupe attribute set --until-reboot`", name, value, state.uname)});
}

result<draft> read(const arguments& args) {
  auto beside = corosync_of(args);
  if (!beside) return std::unexpected(beside.error());
  auto opened = simulate::open_cib(args.cib);
  if (!opened) return std::unexpected(opened.error());
  std::vector<note> transient;
  for (;;) {
    auto state = (*opened)->next();
    if (!state) return failure(fmt::format("{}: {}", args.cib, state.error().text));
    if (!*state) break;
    note_transient(**state, transient);
  }
  return convert((*opened)->head(), *beside, args, std::move(transient));
}

void assume_default_token(draft& d) {
  const auto full_nodes = std::ranges::count(d.cluster.nodes, false, &config::node::light);
  d.cluster.tolerate = std::min(tolerated_silence({}, static_cast<std::size_t>(full_nodes)), conf::max_tolerate);
  d.notes.push_back({false, "token",
                     fmt::format("tolerate: {} assumes Corosync's default timeouts; add --corosync to use yours",
                                 conf::text_of(d.cluster.tolerate))});
}

// The written text is checked, so the result holds for whatever any part of the import has put there.
void report_errors(const arguments& args, draft& d) {
  const auto checked = conf::check_text(cluster_toml(d, args.cib), conf::file_kind::cluster, {}, args.check_here);
  for (const auto& each : checked.found.sorted()) {
    const auto& f = each.found;
    if (f.level != conf::severity::error) continue;
    const auto key = f.key.text();
    d.notes.push_back({true, "check",
                       fmt::format("{}: `troupe check` refuses this: {}; {}", key.empty() ? "the file" : key, f.what,
                                   f.fix)});
  }
}

} // namespace

result<draft> convert(cib::contents head, const corosync& beside, const arguments& args, std::vector<note> more) {
  bool unnamed = head.nodes.empty();
  if (unnamed)
    for (auto name : nodes_spoken_of(head, beside)) head.nodes.push_back({name, name, {}, {}, {}, {}});
  auto imported = simulate::from_cib(head, args.clock(), {.at = args.now, .all_reported = true});
  auto can = args.all ? all_abilities(head) : conf::abilities{};
  auto d = draft_of(head, imported.input, can, args.no_proof ? args.no_proof : known_by_name, args.find_service);
  if (args.corosync.empty())
    assume_default_token(d);
  else
    add_corosync(beside, head.nodes, d);
  add_pacemaker_defaults(head, imported.input.now, d);
  if (unnamed && beside.nodes.empty())
    d.notes.push_back({false, "nodes", "the CIB has no nodes: the nodes in this file are placeholders"});
  bool guarded = std::ranges::any_of(d.cluster.resources,
                                     [](auto& r) { return r.accepts.contains(config::proof_kind::watchdog); });
  if (d.cluster.fencing == config::fencing_policy::none) // if it had none before, that is no news
    d.notes.push_back(
        {has_device(head.resources), "no fence device",
         guarded ? "failover from a lost node depends on its watchdog alone"
                 : "the resources of a lost node stay down until you confirm that it is off; Pacemaker starts "
                   "nothing without a fence device"});
  bool two = std::ranges::count(d.cluster.nodes, false, &config::node::light) == 2;
  if (auto voters = config::electors(d.cluster); two && voters.size() == 1 && args.corosync.empty())
    d.notes.push_back(
        {true, "two nodes",
         fmt::format("only {} votes, so the other node loses quorum if it fails; add power fencing or SBD for both "
                     "nodes, or add a witness",
                     voters.front().text)});
  for (auto& w : imported.warnings) d.notes.push_back({false, "warning", w});
  if (d.cluster.nodes.empty()) return failure(fmt::format("{}: the CIB has no usable node", args.cib));
  report_errors(args, d);
  std::ranges::move(more, std::back_inserter(d.notes));
  d.notes = merged(d.notes);
  return d;
}

int import(const arguments& args) {
  auto d = read(args);
  if (!d) return fail(d.error().text);
  auto text = cluster_toml(*d, args.cib);
  if (args.output.empty() || args.output == "-") {
    std::cout << text;
  } else {
    ::umask(077); // fence devices have passwords
    std::ofstream out{args.output, std::ios::binary};
    out << text;
    if (!out.flush()) return fail(fmt::format("cannot write {}", args.output));
  }
  auto& c = d->cluster;
  const auto defaults = static_cast<std::size_t>(std::ranges::count(d->notes, true, &note::of_defaults));
  const auto differ = static_cast<std::size_t>(std::ranges::count(d->notes, true, &note::differs)) - defaults;
  std::cerr << fmt::format("{}, {}, {}, {}, {}; ", counted(c.nodes.size(), "node"),
                           counted(c.resources.size(), "resource"), counted(c.groups.size(), "group"),
                           counted(c.locations.size() + c.tickets.size() + c.colocations.size() + c.orders.size(),
                                   "constraint"),
                           counted(c.devices.size(), "fence device"))
            << (differ == 0 ? "no setting of this file behaves differently"
                            : fmt::format("{} may behave differently: see the comments at the top of the file",
                                          counted(differ, "item")))
            << (defaults == 0 ? "" : fmt::format("; the file also lists {} of the defaults", counted(defaults, "difference")))
            << "\n";
  return 0;
}

} // namespace troupe::pacemaker::import_cib
